//! The fallback for an action without stages of its own, such as a setting of PD or a lossy link.
//! The headline says what was done, and the sentence below it says what follows from that.

use sim::command::{Halt, MachineCommand, TableCommand};
use sim::event::OperatorName;
use sim::fault::{Links, MessageFault, Node};
use sim::store::Engine;
use sim::{Command, EventKind, PdCommand};
use text::text;

use super::action::Action;
use super::other_commands::drops_all_messages;
use super::{Episode, Mechanism, Statement, Urgency, analytics, quiet_commands};
use crate::judgement::{Verdict, usable_store_count};
use crate::narrator::condition;
use crate::state::cluster_view::{TableView, TiupState, short_table_name};

/// The fallback stage. The subject's writes work here, because `outage.rs` tells of failing ones.
pub(super) fn stage(episode: &Episode<'_>) -> Statement {
    if let Some(stage) = analytics::broken_stage(episode) {
        return stage;
    }
    let condition = condition::worst_finding(episode.cluster, episode.lang);
    let (sentence, mechanism) = match explain_effect(episode) {
        Some((sentence, mechanism)) => (sentence, Some(mechanism)),
        None => explain_without_effect(episode, &condition),
    };
    let is_running = matches!(episode.action, Action::Tiup { state: TiupState::Running, .. });
    let urgency = if is_running { Urgency::UnderWay } else { Urgency::Degraded };
    let clause = finished_split_clause(episode).unwrap_or_else(|| episode.action_clause.clone());
    // The advice on the condition makes sense only after the sentence on it.
    let advice = if sentence == condition.sentence { condition.advice } else { None };
    Statement {
        advice,
        mechanism,
        urgency,
        question: condition.question,
        // The clause of a TiUP command also says how far it has come.
        repeats_action: !matches!(episode.action, Action::Tiup { .. }),
        ..Statement::unexplained(clause, sentence)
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

/// The sentence and the mechanism for an action that has no effect of its own to tell. In a healthy
/// cluster, the sentence says what the command is for. Otherwise it tells the trouble, and only
/// *Why?* is about the command, as the headline is.
fn explain_without_effect(
    episode: &Episode<'_>,
    condition: &Statement,
) -> (String, Option<Mechanism>) {
    let quiet_command = match &episode.action {
        Action::Other(command) => quiet_commands::explain(command, episode.lang),
        _ => None,
    };
    let Some((sentence, mechanism)) = quiet_command else {
        // The mechanism behind the cluster's condition explains only a sentence that tells it.
        let sentence = explain_condition(episode, condition);
        let mechanism = if sentence == condition.sentence { condition.mechanism } else { None };
        return (sentence, mechanism);
    };
    if condition.urgency == Urgency::Healthy {
        (sentence, Some(mechanism))
    } else {
        (explain_condition(episode, condition), Some(mechanism))
    }
}

/// Describes the cluster's `condition`, as far as it concerns the subject.
fn explain_condition(episode: &Episode<'_>, condition: &Statement) -> String {
    let lang = episode.lang;
    match episode.open_row {
        Some(row) if row.leader.is_none() => {
            text!(lang, "elsewhere-no-leader", region = row.region, count = 1)
        }
        // The outage is in another Region, which a separate line below the headline reports.
        Some(row) if condition.urgency <= Urgency::Outage => {
            text!(lang, "episode-region-works", region = row.region)
        }
        _ if condition.urgency == Urgency::Healthy => text!(lang, "episode-unharmed"),
        // Older trouble is only named. Its explanation would read as that of the headline.
        _ if is_condition_old(episode) => {
            text!(lang, "episode-works-but", finding = episode.cluster.verdict.finding_text(lang))
        }
        _ => condition.sentence.clone(),
    }
}

/// Whether the cluster's leading finding was there before the action.
fn is_condition_old(episode: &Episode<'_>) -> bool {
    let earlier = episode.cluster.view_before_action.map(Verdict::from_view);
    earlier.is_some_and(|earlier| earlier.has_same_kind_of_finding(episode.cluster.verdict))
}

/// Says what the action does to the cluster. `None` if the cluster's condition says that better.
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
        Command::SetMessageFaults { links, message_faults, percent }
            if drops_all_messages(links, *message_faults, *percent) =>
        {
            (text!(lang, "episode-gets-no-messages"), Mechanism::Majority)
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
