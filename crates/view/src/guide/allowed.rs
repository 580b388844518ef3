//! The kinds of actions, and which of them the author of an embedded cluster allows.

#![warn(clippy::wildcard_enum_match_arm, reason = "authors forbid actions by their kind")]

use commands::Request;
use sim::command::MachineCommand;
use sim::host::HostAction;
use sim::{Command, PdCommand};

/// A category of actions that the author of an embedded cluster can allow or forbid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionKind {
    /// Stop, start or restart a store.
    Switch,
    /// Fail zones, links and disks.
    Fail,
    /// Run unsafe recovery.
    Recovery,
    /// Set TiFlash replicas.
    Tiflash,
    /// Add or remove stores.
    Scale,
    /// Write and read.
    Write,
    /// Stop, start, configure or rebuild PD.
    Pd,
    /// Change the members or ranges of Regions.
    Region,
}

impl ActionKind {
    const ALL: [ActionKind; 8] = [
        ActionKind::Switch,
        ActionKind::Fail,
        ActionKind::Recovery,
        ActionKind::Tiflash,
        ActionKind::Scale,
        ActionKind::Write,
        ActionKind::Pd,
        ActionKind::Region,
    ];

    /// The kind's name in the URL parameter `actions`.
    pub fn name(self) -> &'static str {
        match self {
            ActionKind::Switch => "switch",
            ActionKind::Fail => "fail",
            ActionKind::Recovery => "recovery",
            ActionKind::Tiflash => "tiflash",
            ActionKind::Scale => "scale",
            ActionKind::Write => "write",
            ActionKind::Pd => "pd",
            ActionKind::Region => "region",
        }
    }

    pub fn from_name(name: &str) -> Option<ActionKind> {
        ActionKind::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// The kind of a command; `None` for requests that change nothing. Machine commands that no
    /// earlier arm names count as failures, and the remaining configuration as PD's.
    pub fn from_request(request: &Request) -> Option<ActionKind> {
        let Request::Command(command) = request else { return None };
        Some(match command {
            Command::StopStores(_)
            | Command::StartStores(_)
            | Command::Machine(
                MachineCommand::Restart(_) | MachineCommand::OnHost(_, HostAction::Systemctl(..)),
            ) => ActionKind::Switch,
            Command::Machine(MachineCommand::RemoveFailStores(_))
            | Command::Pd(PdCommand::RemoveFailedStores { .. } | PdCommand::AbortRecovery) => {
                ActionKind::Recovery
            }
            Command::Machine(_)
            | Command::LoseDisk(_)
            | Command::Cut(_)
            | Command::Delay { .. }
            | Command::SetMessageFaults { .. }
            | Command::Heal(_) => ActionKind::Fail,
            Command::SetTiflashReplica { .. } | Command::ChangeTiflashReplicas(_) => {
                ActionKind::Tiflash
            }
            Command::AddStores(_)
            | Command::Tiup(_)
            | Command::Pd(
                PdCommand::DeleteStore(_)
                | PdCommand::CancelDeleteStore(_)
                | PdCommand::DestroyStore(_)
                | PdCommand::RemoveTombstone,
            ) => ActionKind::Scale,
            Command::SetLoad { .. }
            | Command::SetReads { .. }
            | Command::SetQueries { .. }
            | Command::TikvTest(_) => ActionKind::Write,
            Command::Table(_)
            | Command::Pd(
                PdCommand::AddOperator(_)
                | PdCommand::SplitRegion { .. }
                | PdCommand::RemoveOperator(_),
            ) => ActionKind::Region,
            Command::Pd(_) | Command::File(_) | Command::SetBehaviors(_) => ActionKind::Pd,
            Command::Invalid(_) => return None,
        })
    }
}

/// A bit set of the action kinds that switches, menus and the action bar offer. By default, all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AllowedActions(u8);

impl Default for AllowedActions {
    fn default() -> AllowedActions {
        AllowedActions::ALL
    }
}

impl AllowedActions {
    pub const ALL: AllowedActions = AllowedActions(u8::MAX);

    /// Parses a list such as `switch,write`. Unknown names are ignored.
    pub fn parse(names: &str) -> AllowedActions {
        let kinds = names.split(',').filter_map(|name| ActionKind::from_name(name.trim()));
        AllowedActions::from_kinds(&kinds.collect::<Vec<_>>())
    }

    /// Allows only the given kinds.
    pub fn from_kinds(kinds: &[ActionKind]) -> AllowedActions {
        AllowedActions(kinds.iter().fold(0, |bits, kind| bits | 1 << *kind as u8))
    }

    pub fn contains(self, kind: ActionKind) -> bool {
        self.0 >> kind as u8 & 1 == 1
    }
}
