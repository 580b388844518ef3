//! The sentences for commands whose effect the picture does not show, such as a setting of PD, the
//! clients' reads, or a fault that is too small to do harm. They say what the command is for.

use sim::command::{MachineCommand, TableCommand};
use sim::fault::MessageFault;
use sim::{Command, PdCommand};

use super::Mechanism;
use crate::Lang;

/// The sentence for such a command, and the mechanism behind it. `None` for other commands.
pub(super) fn explain(command: &Command, lang: Lang) -> Option<(String, Mechanism)> {
    let (key, mechanism) = match command {
        Command::Machine(MachineCommand::SkewClock { by_ms, .. }) if *by_ms != 0 => {
            ("episode-clock-unused", Mechanism::Election)
        }
        Command::Machine(MachineCommand::SlowDisk { by_ms: 1.., .. }) => {
            ("episode-slow-disk", Mechanism::SlowDisk)
        }
        Command::Delay { by_ms: 1.., .. } => ("episode-arrive-late", Mechanism::Majority),
        Command::SetMessageFaults { message_faults, percent: 1.., .. } => {
            match message_faults.message_fault {
                MessageFault::Drop => ("episode-raft-resends", Mechanism::CatchUp),
                MessageFault::Duplicate | MessageFault::Reorder => {
                    ("episode-raft-sorts", Mechanism::CatchUp)
                }
            }
        }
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
        Command::Table(TableCommand::Split { .. }) => {
            ("episode-table-split", Mechanism::SplitAndMerge)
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
        Command::Pd(PdCommand::Rules(_) | PdCommand::SetMaxReplicas(_)) => {
            ("episode-rules-checked", Mechanism::Rules)
        }
        Command::Pd(PdCommand::SetStoreWeight { .. }) => ("episode-weights", Mechanism::Balance),
        Command::Pd(PdCommand::ResignPdLeader | PdCommand::LosePdLeader) => {
            ("episode-pd-new-view", Mechanism::Heartbeats)
        }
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
