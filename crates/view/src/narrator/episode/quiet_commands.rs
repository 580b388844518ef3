//! The sentences for commands whose effect the picture does not show, such as a setting of PD or
//! the clients' reads. They say what the command is for.

use sim::command::TableCommand;
use sim::{Command, PdCommand};

use super::Mechanism;
use crate::Lang;

/// The sentence for such a command, and the mechanism behind it. `None` for other commands.
pub(super) fn explain(command: &Command, lang: Lang) -> Option<(String, Mechanism)> {
    let (key, mechanism) = match command {
        Command::SetLoad { writes_per_minute: 1.., .. } => {
            ("episode-clients-write", Mechanism::Majority)
        }
        Command::SetReads { reads_per_minute: 1.., .. } => {
            ("episode-clients-read", Mechanism::Reads)
        }
        Command::SetQueries { queries_per_minute: 1.., .. } => {
            ("episode-clients-query", Mechanism::TiflashLearners)
        }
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
    };
    Some((lang.text(key).to_owned(), mechanism))
}
