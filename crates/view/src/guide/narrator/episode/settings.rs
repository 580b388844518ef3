//! What PD's settings mean for an episode: the sentences for commands that only change a setting or
//! the clients' work, and the stage in which a setting keeps PD from doing its part.

use sim::command::TableCommand;
use sim::{Command, PdCommand};
use text::text;

use super::action::Action;
use super::{Episode, Mechanism, Statement, Urgency};
use crate::state::cluster_view::RepairsOff;

/// Replaces a `stage` that waits for PD to place replicas, if a setting keeps PD from that. `None`
/// if the stage stands.
pub(super) fn held_back_stage(episode: &Episode<'_>, stage: &Statement) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let setting = view.pd.repairs_off?;
    let needs_scheduling = match stage.mechanism {
        Mechanism::TiflashReplica
        | Mechanism::Replacement
        | Mechanism::ReplicaCount
        | Mechanism::ScaleIn => stage.urgency == Urgency::UnderWay,
        // A new store also gets replicas from balancing, which has a limit of its own.
        Mechanism::Balance => {
            matches!(episode.action, Action::AddStores(_)) && setting == RepairsOff::Halted
        }
        _ => false,
    };
    // An operator that exists already still runs.
    if !needs_scheduling || !view.pd.operators.is_empty() {
        return None;
    }

    let done = match &episode.action {
        Action::RemoveReplicas(replicas) if episode.removed_replicas().contains(&replicas[0]) => {
            let (_, store) = replicas[0];
            text!(lang, "done-removed", store = episode.store_name(store))
        }
        _ => episode.action_clause.clone(),
    };
    let sentence = match setting {
        RepairsOff::Halted => text!(lang, "episode-scheduling-halted"),
        RepairsOff::LimitZero => text!(lang, "episode-replica-limit-zero"),
    };
    Some(Statement::stuck(text!(lang, "episode-pd-idle", done), sentence, Mechanism::Scheduling))
}

/// The key of the sentence for a command that has no effect on the picture for now, and the
/// mechanism behind it. `None` for other commands.
pub(super) fn explain_quiet_command(command: &Command) -> Option<(&'static str, Mechanism)> {
    Some(match command {
        Command::SetLoad { writes_per_minute: 1.., .. } => {
            ("episode-clients-write", Mechanism::Majority)
        }
        Command::SetReads { .. } => ("episode-clients-read", Mechanism::Reads),
        Command::SetQueries { .. } => ("episode-clients-query", Mechanism::TiflashLearners),
        Command::Table(TableCommand::Create { .. }) => {
            ("episode-table-created", Mechanism::SplitAndMerge)
        }
        Command::Table(TableCommand::Drop { .. }) => {
            ("episode-table-dropped", Mechanism::GarbageCollection)
        }
        Command::Table(
            TableCommand::CreatePolicy { .. }
            | TableCommand::AlterPolicy { .. }
            | TableCommand::DropPolicy { .. }
            | TableCommand::Place { .. },
        ) => ("episode-policy", Mechanism::Rules),
        Command::Pd(PdCommand::SetStoreLabels { .. }) => ("episode-labels", Mechanism::Rules),
        Command::Pd(PdCommand::DeleteMember(_)) => {
            ("episode-pd-member-gone", Mechanism::Timestamps)
        }
        Command::Pd(
            PdCommand::Set(_)
            | PdCommand::SetHaltScheduling(_)
            | PdCommand::SetLocationLabels(_)
            | PdCommand::SetIsolationLevel(_)
            | PdCommand::SetStoreLimit { .. }
            | PdCommand::AddScheduler(_)
            | PdCommand::RemoveScheduler(_)
            | PdCommand::RemoveEvictLeader
            | PdCommand::PauseScheduler { .. },
        ) => ("episode-steers-pd", Mechanism::Scheduling),
        _ => return None,
    })
}
