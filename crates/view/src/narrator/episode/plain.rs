//! The fallback for an action without stages of its own, such as a setting of PD or a lossy link.
//! The headline says what was done, and the sentence below it says what follows from that.

use sim::command::{Halt, TableCommand};
use sim::{Command, EventKind, PdCommand};
use text::text;

use super::action::Action;
use super::{Episode, Mechanism, Statement, Urgency, analytics, quiet_commands};
use crate::judgement::{Explanation, Harm, Health, Subject};
use crate::state::cluster_view::{TiupState, short_table_name};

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
    let stage = match found {
        Some(found) if episode.has_new_cause(&found.causes) => episode.explained(clause, &found),
        Some(_) | None => unaffected_statement(episode, clause),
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

/// The statement for an action that has brought no new cause of harm. In a healthy cluster, the
/// sentence says what the command is for. Otherwise it names the trouble, and only *Why?* is about
/// the command, as the headline is.
fn unaffected_statement(episode: &Episode<'_>, clause: String) -> Statement {
    let Episode { cluster, lang, .. } = *episode;
    let (purpose, mechanism) = match &episode.action {
        Action::Other(command) => changed_replicas(episode, command)
            .or_else(|| quiet_commands::explain(command, lang))
            .unzip(),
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

/// Says how many replicas PD has added and removed since a `command` that changes its rules or
/// resumes its work. `None` after another command, and while PD has changed none.
fn changed_replicas(episode: &Episode<'_>, command: &Command) -> Option<(String, Mechanism)> {
    let mechanism = match command {
        Command::Pd(PdCommand::Rules(_) | PdCommand::SetMaxReplicas(_)) => Mechanism::Rules,
        Command::Pd(PdCommand::SetHaltScheduling(Halt::Active)) => Mechanism::Scheduling,
        _ => return None,
    };
    let episode = episode.about_all_regions();
    let sentence = match (episode.added_replicas().len(), episode.removed_replicas().len()) {
        (0, 0) => return None,
        (0, count) => text!(episode.lang, "episode-has-removed", count),
        (count, 0) => text!(episode.lang, "episode-has-added", count),
        (added, removed) => text!(episode.lang, "episode-has-added-and-removed", added, removed),
    };
    Some((sentence, mechanism))
}
