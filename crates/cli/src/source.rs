//! Loads the scenario that a command names (an incident, a file or a link), and plays it.
//!
//! All three are loaded as a *saved run*: a scenario, and a *record* of the run's clusters, its
//! seed and its inputs so far. The record of a plain scenario has not played any of it yet.

use std::fs::File;
use std::io;
use std::path::Path;

use anyhow::{Context, Result, anyhow, bail, ensure};
use clap::{Args, ValueEnum};
use clap_complete::engine::ArgValueCompleter;
use cluster_files::to_printable;
use course::FileKind;
use diagnosis::survival::TopologyCheck;
use scenario::withdrawn::{Withdrawal, Withdrawals};
use scenario::{
    ClusterConfig, ConsoleOutcome, FileError, OpenedRun, RecordedInput, RecordedOutcome, Replay,
    Run, RunInput, SavedRun, Scenario, library, release_named, release_note,
};
use sim::ids::SECOND;
use sim::{Millis, Release};
use tiup_topology::{Topology, is_topology};
use view::Lang;

use crate::progress::ProgressLine;
use crate::{ExitReason, help, limited, terminal};

/// A longer line of a file is not quoted in an error message.
const MAX_QUOTED_LINE_BYTES: usize = 200;

/// What to run, and how long.
#[derive(Args)]
pub(crate) struct ScenarioSource {
    /// What to simulate. Name a built-in incident by its ID, number or issue URL (see `regionscope
    /// list`). Or give a scenario file, a saved simulation, a TiUP topology file, or a link shared
    /// from the RegionScope website. `-` reads standard input
    #[arg(add = ArgValueCompleter::new(help::complete_scenario))]
    pub(crate) scenario: String,
    /// The random seed of the simulation [default: the seed of the scenario]
    #[arg(long)]
    pub(crate) seed: Option<u64>,
}

/// The language of what is written.
#[derive(Clone, Copy, ValueEnum)]
pub(crate) enum Language {
    /// English
    En,
    /// 简体中文
    Zh,
}

impl Language {
    /// Converts the option's value into the language type of the texts.
    pub(crate) fn lang(self) -> Lang {
        match self {
            Language::En => Lang::En,
            Language::Zh => Lang::Zh,
        }
    }
}

impl ScenarioSource {
    /// Loads the named scenario or run, and warns if it plays a withdrawn story or cure.
    pub(crate) fn load(&self) -> Result<SavedRun> {
        let saved = self.load_without_warnings()?;
        let played = Withdrawals::from_scenario(&saved.scenario).played_in(&saved.record);
        warn_of_withdrawn(&saved.scenario, played);
        Ok(saved)
    }

    /// Loads the named scenario or run, and applies `--seed`.
    pub(crate) fn load_without_warnings(&self) -> Result<SavedRun> {
        let mut saved = load_saved(&self.scenario)?;
        saved.record.seed = self.seed.unwrap_or(saved.record.seed);
        Ok(saved)
    }

    /// Loads the run with a single cluster: of this release, or else of its first one.
    pub(crate) fn load_single_cluster(&self, release: Option<ClusterConfig>) -> Result<SavedRun> {
        Ok(with_single_cluster(self.load()?, release))
    }

    /// Starts to play `saved`, the run of this source. The short address of a cure names the moment
    /// at which the cure begins. As in the lab, it plays on to the cure's end.
    pub(crate) fn begin_playback(
        &self,
        saved: SavedRun,
        until: Option<Millis>,
    ) -> Result<Playback> {
        let is_cure_address = saved.has_cure() && self.scenario.contains("cure=");
        let mut playback = Playback::begin(saved, until)?;
        playback.awaits_script |= is_cure_address && until.is_none();
        Ok(playback)
    }
}

/// Prints a warning on standard error for each of these withdrawn parts of `scenario`.
pub(crate) fn warn_of_withdrawn(
    scenario: &Scenario,
    withdrawals: impl IntoIterator<Item = Withdrawal>,
) {
    for withdrawal in withdrawals {
        let title = withdrawal.step.map_or(&scenario.title, |step| &scenario.steps[step].title);
        terminal::print_note(&format!(
            "Warning about \"{}\":\n  {}\n  To open the corrected scenario: regionscope console {}",
            title.get(Lang::En),
            withdrawal.warning(Lang::En),
            scenario.id
        ));
    }
}

/// Reduces a run to a single cluster: of this release, or else of its first one.
pub(crate) fn with_single_cluster(mut saved: SavedRun, release: Option<ClusterConfig>) -> SavedRun {
    saved.record.keep_clusters(1);
    if let Some(release) = release {
        saved.record.clusters = vec![release];
    }
    saved
}

/// A saved run that is being replayed.
pub(crate) struct Playback {
    pub(crate) run: Run,
    replay: Replay,
    /// Whether the playback continues past the record's end, until all of the scenario's waits end.
    awaits_script: bool,
}

impl Playback {
    /// Starts a replay. A run that was saved midway plays as far as it had got. A plain scenario
    /// plays all steps that are not optional, up to its stated end. `until` overrides either end.
    pub(crate) fn begin(saved: SavedRun, until: Option<Millis>) -> Result<Playback> {
        let SavedRun { scenario, mut record, .. } = saved;
        let plays_whole_scenario = record.start_all_steps(&scenario);
        if let Some(until) = until {
            record = record.truncated(until);
            record.until = until;
        }
        let (run, replay) = Replay::begin(scenario, record)?;
        Ok(Playback { run, replay, awaits_script: plays_whole_scenario && until.is_none() })
    }

    /// Plays the run to its end, and calls `observe` at least once per simulated second.
    pub(crate) fn play_to_end(mut self, mut observe: impl FnMut(&Run)) -> FinishedRun {
        let mut progress = ProgressLine::new();
        loop {
            let next_input_at = self.replay.perform_due_inputs(&mut self.run);
            observe(&self.run);
            progress.show_run(self.run.now(), self.replay.until());

            // Advance by at most a second: towards the next recorded input or, after the last one,
            // for as long as the scenario's own lines still wait.
            let next_second = self.run.now().after(SECOND);
            match next_input_at {
                Some(time) => self.run.advance(time.min(next_second)),
                None if self.awaits_script && !self.run.is_idle() => self.run.advance(next_second),
                None => break,
            }
        }

        // The simulation has limits, such as a maximum duration. Reaching one cuts the run short
        // only if there was more to play: more time, or a last wait that missed its condition.
        let had_more = self.run.now() < self.replay.until()
            || (self.awaits_script && has_last_wait_failed(&self.run));
        let limit = if had_more { self.run.limit() } else { None };
        // Dropping the progress line erases it, before the note is printed.
        drop(progress);
        if let Some(limit) = limit {
            terminal::print_note(&limit.text(Lang::En));
        }
        FinishedRun { run: self.run, cut_short: limit.map(|_| ExitReason::NotEnoughData) }
    }
}

/// Whether the run's last request is a wait that, in some cluster, did not reach its condition.
fn has_last_wait_failed(run: &Run) -> bool {
    let Some(request) = run.issued().last() else { return false };
    let mut outcomes = request.outcomes.iter().flatten();
    outcomes.any(|outcome| matches!(outcome, ConsoleOutcome::NotReached(_)))
}

/// A run at the end of its playback.
pub(crate) struct FinishedRun {
    pub(crate) run: Run,
    /// Set if a limit has stopped the run early. It then replaces the command's verdict.
    pub(crate) cut_short: Option<ExitReason>,
}

/// Whether a run has played the unchanged scenario to its end. Only then do its `expect` lines
/// apply.
pub(crate) fn has_played_whole_scenario(run: &Run) -> bool {
    let has_ended = run.next_step().is_none() && run.is_idle() && run.now() >= run.scenario().end;
    has_ended && has_only_required_steps(run)
}

/// Whether a run has had no input but the scenario's steps that are not optional.
pub(crate) fn has_only_required_steps(run: &Run) -> bool {
    let scenario = run.scenario();
    let starts_required_step = |input: &RecordedInput| match input.action {
        RunInput::StartStep(step) => !scenario.steps[step].optional,
        RunInput::Issue { .. } | RunInput::SetBehaviors { .. } | RunInput::NameCause(_) => false,
    };
    run.record().inputs.iter().all(starts_required_step)
}

/// Opens a run like [`open()`]. If it is from a link that records an outcome, this also replays it,
/// and prints a notice if it now ends differently.
///
/// The comparison needs a replay of its own, because the subcommand's run may differ from the
/// recorded one in its clusters, its seed or its end. Even dropping one of two clusters matters,
/// because it changes when a wait ends.
pub(crate) fn load_saved(name: &str) -> Result<SavedRun> {
    let OpenedRun { saved, outcome, .. } = open(name)?;
    if outcome.is_some() {
        let (run, replay) = Replay::begin(saved.scenario.clone(), saved.record.clone())?;
        let run = Playback { run, replay, awaits_script: false }.play_to_end(|_| {}).run;
        compare_outcome(outcome.as_ref(), &run);
    }
    Ok(saved)
}

/// Prints a notice if the replay of a link ended differently than the link says.
pub(crate) fn compare_outcome(outcome: Option<&RecordedOutcome>, run: &Run) {
    if let Some(notice) = outcome.and_then(|outcome| outcome.notice(run)) {
        terminal::print_note(&notice.en);
    }
}

/// Opens a scenario of the library, a link or a file, and prints its notices.
pub(crate) fn open(name: &str) -> Result<OpenedRun> {
    let opened = open_without_notices(name)?;
    for notice in opened.notices() {
        terminal::print_note(&notice.en);
    }
    Ok(opened)
}

pub(crate) fn read_standard_input() -> Result<String> {
    read_text(io::stdin()).context("cannot read standard input")
}

/// Reads UTF-8, GBK, or UTF-16, which Windows PowerShell writes for `>`.
fn read_text(input: impl io::Read) -> Result<String> {
    let bytes = limited::read(input)?;
    let is_image = bytes.starts_with(b"\x89PNG") || bytes.starts_with(b"GIF89a");
    ensure!(!is_image, "it is an image and does not contain a run. Open it in a browser");

    // Only the comments of a topology have other characters than ASCII, so their encoding does not
    // matter. A scenario may quote a topology, and has texts of its own.
    let is_topology_file =
        |text: &String| is_topology(text) && FileKind::from_text(text).may_be_cluster_data();
    match cluster_files::decode_ascii(&bytes).filter(is_topology_file) {
        Some(topology) => Ok(topology),
        None => Ok(limited::decode(&bytes)?),
    }
}

/// Whether `name` stands for an existing file. An incident of that name comes first.
pub(crate) fn names_file(name: &str) -> bool {
    let path = Path::new(name);
    path.exists() && !path.is_dir() && load_from_library(name).is_none()
}

/// Opens `name` as standard input (`-`), an incident, a link or a file, in that order.
pub(crate) fn open_without_notices(name: &str) -> Result<OpenedRun> {
    if name == "-" {
        return parse_file("standard input", &read_standard_input()?);
    }
    if let Some(scenario) = load_from_library(name) {
        return Ok(SavedRun::at_start(scenario).into());
    }

    // An existing file wins, because its name may look like a link: `v2.scn`.
    let exists = Path::new(name).exists();
    if !exists && let Some(opened) = OpenedRun::from_address(name) {
        return opened.map_err(|error| anyhow!("the link cannot be opened: {}", error.en));
    }

    ensure!(
        !Path::new(name).is_dir(),
        "{name} is a folder. Give a scenario, a run file or a link. A snapshot opens with \
         `regionscope diagnose FOLDER`"
    );
    // A name that looks like a path gets the error of the missing file, not the list of incidents.
    if exists
        || [".scn", ".yaml", ".yml"].iter().any(|ending| name.ends_with(ending))
        || name.contains(['/', '\\'])
    {
        return parse_file(name, &read_file_text(name)?);
    }

    let known_ids = library::incident_ids().chain(library::cluster_titles().map(|(id, _)| id));
    let known_ids: Vec<&str> = known_ids.collect();
    bail!("there is no incident or file {name}\n\nIncidents: {}", known_ids.join(", "));
}

pub(crate) fn read_file_text(name: &str) -> Result<String> {
    let text = File::open(name).map_err(Into::into).and_then(read_text);
    text.with_context(|| format!("cannot read {name}"))
}

/// Opens the text of a scenario, of a run, or of a file with one link. A syntax error quotes the
/// line that it is in.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other kind of file is refused")]
pub(crate) fn parse_file(name: &str, text: &str) -> Result<OpenedRun> {
    OpenedRun::from_file(name, text).or_else(|error| match FileKind::from_text(text) {
        FileKind::Scenario => {
            let FileError { error: located, .. } = &error;
            let line = text.lines().nth(located.line - 1).unwrap_or_default();
            bail!("{error}{}", line_with_caret(line, located.column))
        }
        FileKind::Link(opened) => {
            opened.map_err(|error| anyhow!("the link cannot be opened: {}", error.en))
        }
        _ if is_topology(text) => open_topology(name, text),
        other => bail!("{name}: {}", other.explanation().en),
    })
}

/// Opens a topology of TiUP as a scenario. Prints what the simulation leaves out of it.
fn open_topology(name: &str, text: &str) -> Result<OpenedRun> {
    let topology = Topology::parse(text)
        .map_err(|error| anyhow!(to_printable(&error.text(name, Lang::En))))?;
    let check = TopologyCheck::from_file(topology);
    let unsimulated = check.unsimulated_texts(Lang::En);
    if !unsimulated.is_empty() {
        terminal::print_note(&to_printable(&format!("Not simulated: {}", unsimulated.join(", "))));
    }
    Ok(OpenedRun::from_file(name, &real_cluster::topology_scenario(&check, None))?)
}

/// The line with a caret below the column, as compilers show it. Empty for a blank or long line.
fn line_with_caret(line: &str, column: usize) -> String {
    if line.trim().is_empty() || line.len() > MAX_QUOTED_LINE_BYTES {
        return String::new();
    }
    // Tabs are kept, so that the caret lines up.
    let before = line.chars().take(column - 1);
    let indent: String = before.map(|c| if c == '\t' { c } else { ' ' }).collect();
    format!("\n\n    {line}\n    {indent}^")
}

/// Loads a scenario of the library by its ID (`tikv-18440`), its number (`18440`), or its issue
/// (`tikv#18440`, or the issue's URL).
fn load_from_library(name: &str) -> Option<Scenario> {
    // Reduce a URL to `…/tikv#18440`, and that to the ID.
    let name = name.split("#issuecomment").next().unwrap_or(name).trim_end_matches('/');
    let name = name.replace("/issues/", "#").replace("/pull/", "#");
    let id = match name.rsplit_once('#') {
        Some((path, number)) => {
            let repository = path.rsplit('/').next().unwrap_or(path);
            format!("{repository}-{number}")
        }
        None => name,
    };
    if let Some(scenario) = library::load(&id) {
        return Some(scenario);
    }

    // Otherwise, the name may be only the number at the end of an ID.
    let ends_in_number =
        |full_id: &&str| full_id.rsplit_once('-').is_some_and(|(_, number)| number == id);
    library::load(library::incident_ids().find(ends_in_number)?)
}

/// Parses a release such as `8.5.2`, for clap. Prints a note if another release is simulated in
/// its place.
pub(crate) fn parse_release(name: &str) -> Result<Release, String> {
    if let Some(note) = release_note(name) {
        terminal::print_note(&note.en);
    }
    let known = || Release::ALL.map(Release::range).join(", ");
    release_named(name).ok_or_else(|| format!("available releases: {}", known()))
}

/// Like [`parse_release`], but keeps the number of a later patch release for the output.
pub(crate) fn parse_typed_release(name: &str) -> Result<ClusterConfig, String> {
    parse_release(name)?;
    Ok(ClusterConfig::from_name(name).expect("it is the name of a release"))
}

/// Like [`parse_typed_release`], and also returns the name, which can be that of no known release.
pub(crate) fn parse_named_release(name: &str) -> Result<(ClusterConfig, String), String> {
    Ok((parse_typed_release(name)?, name.to_owned()))
}

/// Parses a simulated time such as `90s` or `1h30m`, for clap.
pub(crate) fn parse_time(text: &str) -> Result<Millis, String> {
    scenario::parse_moment(text).map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moments_are_read_as_in_scenario_files() {
        assert_eq!(parse_time("90s"), Ok(Millis(90_000)));
        assert_eq!(parse_time("1h30m"), Ok(Millis(5_400_000)));
        assert_eq!(parse_time("30d"), Ok(Millis(30 * 86_400_000)));
        for wrong in ["", "2", "h", "2 h", "-1s", "99999999999999999999h", "1000h"] {
            assert!(parse_time(wrong).is_err(), "{wrong:?} is no moment");
        }
    }

    #[test]
    fn an_incident_is_known_by_its_number_and_by_its_issue() {
        for name in [
            "tikv-18440",
            "18440",
            "tikv#18440",
            "tikv/tikv#18440",
            "https://github.com/tikv/tikv/issues/18440",
            "https://github.com/tikv/tikv/issues/18440#issuecomment-2868171354",
            "github.com/tikv/tikv/issues/18440/",
        ] {
            assert_eq!(
                load_from_library(name).map(|scenario| scenario.id).as_deref(),
                Some("tikv-18440")
            );
        }
        for name in ["1844", "pd#18440", "", "#", "-"] {
            assert!(load_from_library(name).is_none(), "{name:?} is no incident");
        }
    }

    #[test]
    fn an_unknown_incident_is_answered_with_those_there_are() {
        let error = load_saved("tikv-1").expect_err("there is none").to_string();
        assert!(error.contains("tikv-18440"), "{error}");
    }

    #[test]
    fn an_error_in_a_file_is_pointed_at() {
        let error = parse_file("x.scn", "scenario x\nseed one\n").expect_err("`one` is no number");
        let text = error.to_string();
        assert!(text.ends_with("found `one`\n\n    seed one\n         ^"), "{text}");
    }
}
