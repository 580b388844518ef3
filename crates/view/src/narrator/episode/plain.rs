//! The fallback for an action without stages of its own, such as a setting of PD or a lossy link.
//! The headline says what was done, and the sentence below it says what follows from that.

use sim::command::{Halt, MachineCommand, TableCommand};
use sim::event::OperatorName;
use sim::fault::{Links, MessageFault, Node};
use sim::store::Engine;
use sim::{Command, EventKind, PdCommand};
use text::text;

use super::action::Action;
use super::{Episode, Mechanism, Statement, Urgency, analytics, quiet_commands};
use crate::judgement::{Explanation, Harm, Health, Subject, usable_store_count};
use crate::state::cluster_view::{TableView, TiupState, short_table_name};

/// The fallback stage. The subject's writes work here, because `outage.rs` tells of failing ones.
pub(super) fn stage(episode: &Episode<'_>) -> Statement {
    if let Some(stage) = analytics::broken_stage(episode) {
        return stage;
    }

    let clause = finished_split_clause(episode).unwrap_or_else(|| episode.action_clause.clone());
    // A setting or a scheduler degrades the cluster, and no Region in particular.
    let found = Explanation::gravest(episode.view, episode.subject()).or_else(|| {
        Explanation::gravest(episode.view, Subject::Cluster)
            .filter(|found| matches!(found.harm, Harm::Degraded(_)))
    });
    let stage = match (explain_effect(episode), found) {
        // Harm that the action has brought matters more than what such an action usually does.
        (effect, Some(found))
            if episode.has_new_cause(&found)
                && (effect.is_none() || matches!(found.harm, Harm::Tiflash(..))) =>
        {
            episode.explained(clause, &found)
        }
        (Some((sentence, mechanism)), _) => Statement::outcome(clause, sentence, mechanism),
        (None, _) => unaffected_statement(episode, clause),
    };

    let is_running = matches!(episode.action, Action::Tiup { state: TiupState::Running, .. });
    Statement {
        urgency: if is_running { Urgency::UnderWay } else { Urgency::Degraded },
        // The clause of a TiUP command also says how far it has come.
        repeats_action: !matches!(episode.action, Action::Tiup { .. }),
        ..stage
    }
}

/// Says that a table has split, if the action has asked for that and it has happened.
fn finished_split_clause(episode: &Episode<'_>) -> Option<String> {
    let Action::Other(Command::Table(TableCommand::Split { table, .. })) = &episode.action else {
        return None;
    };
    let has_split = episode.event_kinds().any(|kind| matches!(kind, EventKind::RegionSplit { .. }));
    has_split.then(|| text!(episode.lang, "done-table-has-split", table = short_table_name(table)))
}

/// The statement for an action that has no effect of its own to tell. In a healthy cluster, the
/// sentence says what the command is for. Otherwise it names the trouble, and only *Why?* is about
/// the command, as the headline is.
fn unaffected_statement(episode: &Episode<'_>, clause: String) -> Statement {
    let Episode { cluster, lang, .. } = *episode;
    let (purpose, mechanism) = match &episode.action {
        Action::Other(command) => quiet_commands::explain(command, lang).unzip(),
        _ => (None, None),
    };
    let sentence = match (episode.open_row, cluster.verdict.health) {
        (Some(row), _) if row.leader.is_none() => {
            text!(lang, "elsewhere-no-leader", region = row.region, count = 1)
        }
        // The outage is in another Region, which a separate line below the headline reports.
        (Some(row), Health::Unavailable) => {
            text!(lang, "episode-region-works", region = row.region)
        }
        (_, Health::Healthy) => purpose.unwrap_or_else(|| text!(lang, "episode-unharmed")),
        _ => text!(lang, "episode-works-but", finding = cluster.verdict.finding_text(lang)),
    };
    Statement { mechanism, ..Statement::unexplained(clause, sentence) }
}

/// Says what the action does to the cluster. `None` if the cluster's explanation says that better.
fn explain_effect(episode: &Episode<'_>) -> Option<(String, Mechanism)> {
    let lang = episode.lang;
    let command = match &episode.action {
        Action::CutLinks(links) => return Some(explain_cut(episode, links)),
        Action::Other(command) => command,
        _ => return None,
    };
    Some(match command {
        Command::Machine(MachineCommand::PauseApply(store)) => {
            let sentence = match episode.view.matrix.store(*store)?.engine {
                Engine::TiKv => text!(lang, "episode-applies-nothing"),
                Engine::TiFlash => text!(lang, "episode-learner-applies-nothing"),
            };
            (sentence, Mechanism::Apply)
        }
        Command::Machine(MachineCommand::SkewClock { by_ms, .. }) if *by_ms != 0 => {
            (text!(lang, "episode-clock-unused"), Mechanism::Election)
        }
        Command::Machine(MachineCommand::SlowDisk { by_ms: 1.., .. }) => {
            (text!(lang, "episode-slow-disk"), Mechanism::Majority)
        }
        // Raft cannot make up for a link that drops every attempt.
        Command::SetMessageFaults { message_faults, percent: 100, .. }
            if message_faults.message_fault == MessageFault::Drop =>
        {
            (text!(lang, "episode-drops-each-attempt"), Mechanism::Majority)
        }
        Command::Delay { by_ms: 1.., .. } => {
            (text!(lang, "episode-arrive-late"), Mechanism::Majority)
        }
        Command::SetMessageFaults { message_faults, percent: 1.., .. } => {
            let sentence = match message_faults.message_fault {
                MessageFault::Drop => text!(lang, "episode-raft-resends"),
                MessageFault::Duplicate | MessageFault::Reorder => {
                    text!(lang, "episode-raft-sorts")
                }
            };
            (sentence, Mechanism::CatchUp)
        }
        Command::Pd(PdCommand::SetStoreWeight { .. }) => {
            (text!(lang, "episode-weights"), Mechanism::Balance)
        }
        Command::Pd(PdCommand::ResignPdLeader | PdCommand::LosePdLeader) => {
            let change = episode.recent.pd_election(episode.view)?.clause(episode.view, lang);
            (text!(lang, "episode-pd-new-view", change), Mechanism::Heartbeats)
        }
        Command::SetLoad { writes_per_minute: 0, .. } if is_idle_and_writable(episode) => {
            (text!(lang, "episode-clients-idle"), Mechanism::Majority)
        }
        Command::Table(TableCommand::Split { .. }) => {
            (text!(lang, "episode-table-split"), Mechanism::SplitAndMerge)
        }
        Command::Pd(PdCommand::SetHaltScheduling(Halt::Active))
            if has_changed_replicas(episode) =>
        {
            let changes = explain_changed_replicas(episode);
            (text!(lang, "episode-pd-catches-up", changes), Mechanism::Scheduling)
        }
        Command::Pd(PdCommand::SetMaxReplicas(wanted))
            if *wanted > usable_store_count(episode.view, Engine::TiKv) =>
        {
            let count = usable_store_count(episode.view, Engine::TiKv);
            (text!(lang, "episode-too-few-for-replicas", wanted, count), Mechanism::ReplicaCount)
        }
        Command::Pd(PdCommand::Rules(_) | PdCommand::SetMaxReplicas(_)) => {
            (explain_changed_replicas(episode), Mechanism::Rules)
        }
        _ => return None,
    })
}

/// Whether clients write to no table, although every Region would take writes.
fn is_idle_and_writable(episode: &Episode<'_>) -> bool {
    let view = episode.view;
    view.matrix.outages.is_empty() && !view.tables.iter().any(|table| table.is_written)
}

/// Says why writes go on although `links` are cut.
fn explain_cut(episode: &Episode<'_>, links: &Links) -> (String, Mechanism) {
    let lang = episode.lang;
    let is_only_pd = |nodes: &[Node]| nodes == [Node::Pd];
    if is_only_pd(&links.from) || is_only_pd(&links.to) {
        return (text!(lang, "episode-cut-from-pd"), Mechanism::Heartbeats);
    }
    let sentence = match episode.open_row.and_then(|row| Some((row.region, row.leader?))) {
        Some((region, leader)) => {
            text!(lang, "episode-cut-but-led", region, store = episode.store_name(leader))
        }
        None => text!(lang, "now-cut"),
    };
    (sentence, Mechanism::Majority)
}

/// Whether PD has added or removed any replica since the action.
fn has_changed_replicas(episode: &Episode<'_>) -> bool {
    let episode = episode.about_all_regions();
    !episode.added_replicas().is_empty() || !episode.removed_replicas().is_empty()
}

/// Says how many replicas PD has removed or added since its rules changed.
fn explain_changed_replicas(episode: &Episode<'_>) -> String {
    let episode = episode.about_all_regions();
    let added = episode.added_replicas().len();
    let removed = episode.removed_replicas().len();
    let lang = episode.lang;
    if let Some(table) = table_without_wanted_learner(&episode)
        && removed > added
    {
        let (count, table) = (removed, table.short_name());
        return text!(lang, "episode-rules-removed-wanted", count, table);
    }
    // Balancing also adds and removes replicas, whatever the rules say.
    let has_balanced = episode.event_kinds().any(|kind| {
        matches!(kind, EventKind::OperatorCreated { name: OperatorName::BalanceRegion, .. })
    });
    match (added, removed) {
        (0, 0) => text!(lang, "episode-rules-checked"),
        (0, count) if !has_balanced => text!(lang, "episode-rules-removed", count),
        (count, 0) if !has_balanced => text!(lang, "episode-rules-added", count),
        (added, removed) => text!(lang, "episode-rules-both", added, removed),
    }
}

/// A table from which PD has removed a TiFlash learner since the action, although it wants one.
fn table_without_wanted_learner<'a>(episode: &Episode<'a>) -> Option<&'a TableView> {
    let view = episode.view;
    episode.removed_replicas().into_iter().find_map(|(region, store)| {
        let table_id = view.matrix.row(region)?.table_id?;
        let table = view.tables.iter().find(|table| table.id == table_id)?;
        let is_on_tiflash = view.matrix.store(store)?.engine == Engine::TiFlash;
        (is_on_tiflash && table.wants_tiflash()).then_some(table)
    })
}
