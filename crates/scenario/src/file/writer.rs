//! Prints a scenario as a scenario file. [`Scenario::parse`] turns the output back into the same
//! scenario, except for line numbers and its dial.

use std::fmt;

use sim::location::Labels;
use sim::region::{Key, Peer, PeerRole};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::store::{Engine, StoreState};
use sim::{Setup, StoreId, TableId};

use super::names::{CLUSTER_NAME, MEMBER_NAME, OTHER_HOST};
use super::{InputMode, Scenario, StatedHealth, Step, StepRole, StoryLayout, lesson};
use crate::bilingual::Text;
use commands::words::{List, Span};

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "scenario {}", self.id)?;
        write_text(f, "title", &self.title)?;
        write_text(f, "opening", &self.opening)?;
        writeln!(f, "seed {}", self.seed)?;
        writeln!(f, "end {}", Span(self.end.0))?;
        writeln!(f, "{}", self.releases_line(self.releases))?;
        // These settings are printed only if they differ from the defaults.
        if self.variant != 0 {
            writeln!(f, "variant {}", self.variant)?;
        }
        if let Some(minutes) = self.minutes {
            writeln!(f, "minutes {minutes}")?;
        }
        if self.input_mode == InputMode::Commands {
            writeln!(f, "input commands")?;
        }
        match self.layout {
            StoryLayout::Automatic => {}
            StoryLayout::Talk => writeln!(f, "layout talk")?,
        }

        writeln!(f)?;
        if let Some(name) = &self.cluster_name
            && !has_name_in_commands(self)
        {
            writeln!(f, "{CLUSTER_NAME} {name}")?;
        }
        for host in &self.other_hosts {
            writeln!(f, "{OTHER_HOST} {host}")?;
        }
        write_setup(f, &self.setup)?;

        // The story's steps and its causes, which name a step by its number from 1.
        for step in self.steps.iter().filter(|step| step.role == StepRole::Plain) {
            writeln!(f)?;
            write_step(f, step, self)?;
        }
        for cause in &self.causes {
            writeln!(f, "\ncause {}", cause.step + 1)?;
            write_text(f, "text", &cause.text)?;
        }

        if let Some(exercise) = &self.exercise {
            write!(f, "\n{exercise}")?;
        }
        // Solutions and mistakes follow the exercise that they belong to.
        for step in self.steps.iter().filter(|step| step.role != StepRole::Plain) {
            writeln!(f)?;
            write_step(f, step, self)?;
        }

        for expectation in &self.expectations {
            writeln!(f, "\nexpect {}", expectation.release.name())?;
            write_text(f, "text", &expectation.text)?;
            for check in &expectation.checks {
                writeln!(f, "    {check}")?;
            }
        }
        Ok(())
    }
}

/// Whether a printed command of a step has the cluster's name, so that no other line needs it.
fn has_name_in_commands(scenario: &Scenario) -> bool {
    let mut lines = scenario.steps.iter().flat_map(|step| &step.lines);
    lines.any(|line| commands::cluster_name(&scenario.with_cluster_name(&line.request)).is_some())
}

/// Prints one line, `KEYWORD LANGUAGE TEXT`, for each language that `text` has.
pub(super) fn write_text(f: &mut fmt::Formatter<'_>, keyword: &str, text: &Text) -> fmt::Result {
    for (language, text) in [("en", &text.en), ("zh", &text.zh)] {
        if !text.is_empty() {
            writeln!(f, "{keyword} {language} {text}")?;
        }
    }
    Ok(())
}

/// Prints a step: its keyword, its texts, the scenes that the figure shows, and then its commands
/// with their checks. `scenario` provides the cluster name for TiUP commands.
fn write_step(f: &mut fmt::Formatter<'_>, step: &Step, scenario: &Scenario) -> fmt::Result {
    f.write_str(match step.role {
        StepRole::Plain if step.optional => "optional step\n",
        StepRole::Plain => "step\n",
        StepRole::Solution => "solution\n",
        StepRole::Mistake => "mistake\n",
    })?;
    write_text(f, "title", &step.title)?;
    write_text(f, "text", &step.text)?;
    lesson::write_lesson_lines(f, step)?;
    for scene in &step.scenes {
        writeln!(f, "{scene}")?;
        match &scene.outcome {
            Some((StatedHealth::Broken, text)) => write_text(f, "broken", text)?,
            Some((StatedHealth::Whole, text)) => write_text(f, "whole", text)?,
            None => {}
        }
        write_text(f, "say", &scene.sentence)?;
    }

    // `manual` commands are shown but not simulated, and go between the lines. The range includes
    // `len()` for those after the last line.
    for index in 0..=step.lines.len() {
        step.manual_before(index).try_for_each(|command| writeln!(f, "    manual {command}"))?;
        let Some(line) = step.lines.get(index) else { break };
        writeln!(f, "    {}", scenario.with_cluster_name(&line.request))?;
        line.checks.iter().try_for_each(|check| writeln!(f, "    {check}"))?;
    }
    Ok(())
}

/// Prints the lines that define the initial cluster.
fn write_setup(f: &mut fmt::Formatter<'_>, setup: &Setup) -> fmt::Result {
    writeln!(f, "max-replicas {}", setup.max_replicas)?;
    if setup.cores != Setup::default().cores {
        writeln!(f, "cores {}", setup.cores)?;
    }
    if let Some(limit) = setup.raft_log_gc_count_limit {
        writeln!(f, "raft-log-gc-count-limit {limit}")?;
    }
    if !setup.location_labels.is_empty() {
        writeln!(f, "location-labels {}", List(&setup.location_labels))?;
    }
    if setup.names_hosts {
        writeln!(f, "names hosts")?;
    }
    if let Some(count) = setup.pd_members {
        writeln!(f, "pd-members {count}")?;
    }
    for (member, place) in &setup.pd_places {
        write!(f, "pd {member}")?;
        write_labels(f, &place.labels)?;
        if let Some(address) = &place.address {
            write!(f, " address {address}")?;
        }
        if let Some(name) = &place.name {
            write!(f, " {MEMBER_NAME} {name}")?;
        }
        writeln!(f)?;
    }
    setup.stores.iter().try_for_each(|store| write_store(f, setup, store))?;
    setup.tables.iter().try_for_each(|table| write_table(f, table))?;
    if setup.is_sample {
        writeln!(f, "sample")?;
    }
    setup.regions.iter().try_for_each(|region| write_region(f, setup, region))
}

/// Prints a `store` line. `setup` provides the store's capacity.
fn write_store(f: &mut fmt::Formatter<'_>, setup: &Setup, store: &StoreSetup) -> fmt::Result {
    let engine = match store.meta.engine {
        Engine::TiKv => "tikv",
        Engine::TiFlash => "tiflash",
    };
    write!(f, "store {} {engine}", store.meta.id)?;
    write_labels(f, &store.meta.labels)?;
    write!(f, " address {}", store.meta.address)?;
    if let Some(phase) = store.heartbeat_phase_ms {
        write!(f, " heartbeat {}", Span(phase))?;
    }
    if let Some(mib) = setup.capacities_mib.get(&store.meta.id) {
        write!(f, " capacity {mib}MiB")?;
    }
    match store.state {
        StoreState::Up => {}
        StoreState::Offline => f.write_str(" offline")?,
        StoreState::Tombstone => f.write_str(" tombstone")?,
    }
    writeln!(f, "{}", if store.running { "" } else { " stopped" })
}

fn write_labels(f: &mut fmt::Formatter<'_>, labels: &Labels) -> fmt::Result {
    for (key, value) in labels {
        match key.as_str() {
            "zone" => write!(f, " zone {value}")?,
            key => write!(f, " label {key} {value}")?,
        }
    }
    Ok(())
}

fn write_table(f: &mut fmt::Formatter<'_>, table: &TableSetup) -> fmt::Result {
    write!(f, "table {} {}", table.id, table.name)?;
    if table.tiflash_replicas > 0 {
        write!(f, " tiflash {}", table.tiflash_replicas)?;
    }
    writeln!(f, "{}", if table.available { " available" } else { "" })
}

/// Prints a `region` definition, which takes two lines. `setup` provides the names of the tables.
fn write_region(f: &mut fmt::Formatter<'_>, setup: &Setup, region: &RegionSetup) -> fmt::Result {
    let RegionSetup { region, leader, missing, tombstones, ahead, size_mib } = region;
    write!(f, "region {} {}", region.id, format_range(setup, &region.start, &region.end))?;
    if let Some(leader) = leader {
        write!(f, " leader {leader}")?;
    }
    let epoch = region.epoch;
    writeln!(f, " version {} conf_ver {} size {size_mib}", epoch.version, epoch.conf_ver)?;

    // The peers go on an indented second line, with `voters` or `learners` where the role changes.
    write!(f, "   ")?;
    let mut previous_keyword = None;
    for peer in &region.peers {
        let keyword = role_keyword(peer);
        if previous_keyword != Some(keyword) {
            write!(f, " {keyword}")?;
            previous_keyword = Some(keyword);
        }
        write!(f, " {}@{}", peer.id, peer.store)?;
    }

    // The stores that lack their peer, keep the tombstone of one, or have a longer Raft log.
    if !missing.is_empty() {
        let missing: Vec<StoreId> = missing.iter().copied().collect();
        write!(f, " missing {}", List(&missing))?;
    }
    for (store, peer) in tombstones {
        write!(f, " destroyed {peer}@{store}")?;
    }
    for (store, writes) in ahead {
        write!(f, " ahead {writes}@{store}")?;
    }
    writeln!(f)
}

/// The file format has no joint consensus, so a peer in a joint state gets its final role.
fn role_keyword(peer: &Peer) -> &'static str {
    match peer.role {
        PeerRole::Voter | PeerRole::IncomingVoter => "voters",
        PeerRole::Learner | PeerRole::DemotingVoter => "learners",
    }
}

/// Formats a key range as a table's index or rows if possible, otherwise as raw keys.
fn format_range(setup: &Setup, start: &Key, end: &Key) -> String {
    for TableSetup { id, name, .. } in &setup.tables {
        let index_start = Key::table_prefix(*id);
        let (rows_start, table_end) = Key::row_range(*id);
        if *start == index_start && *end == rows_start {
            return format!("table {name} index");
        }

        // A bound that is the table's own is omitted.
        let from = if *start == rows_start { Some(String::new()) } else { row_number(*id, start) };
        let to = if *end == table_end { Some(String::new()) } else { row_number(*id, end) };
        if let (Some(from), Some(to)) = (from, to) {
            return format!("table {name} rows {from}..{to}");
        }
    }
    format!("keys {start}..{end}")
}

/// The row number in `key`, if it is the key of a row of `table`.
fn row_number(table: TableId, key: &Key) -> Option<String> {
    // An encoded key has a marker byte after every eight bytes. Without the markers it is `t`, the
    // table ID, `_r`, and the row number in big-endian order with its sign bit flipped.
    const PREFIX_LEN: usize = "t".len() + 8 + "_r".len();
    const SIGN_BIT: u64 = 1 << 63;
    let decoded = key.bytes().chunks(9).flat_map(|group| group.iter().take(8));
    let row_bytes: Vec<u8> = decoded.skip(PREFIX_LEN).take(8).copied().collect();
    let row = u64::from_be_bytes(row_bytes.try_into().ok()?) ^ SIGN_BIT;
    // Encoding the number again verifies the table and the rest of the key.
    (*key == Key::record(table, row)).then(|| row.to_string())
}
