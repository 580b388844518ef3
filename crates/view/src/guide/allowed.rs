//! The kinds of actions, and which of them the author of an embedded cluster allows.

#![warn(clippy::wildcard_enum_match_arm, reason = "authors forbid actions by their kind")]

use commands::Request;
use sim::command::MachineCommand;
use sim::host::HostAction;
use sim::{Command, PdCommand};

/// A category of actions that the author of an embedded cluster can allow or forbid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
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

impl Kind {
    const ALL: [Kind; 8] = [
        Kind::Switch,
        Kind::Fail,
        Kind::Recovery,
        Kind::Tiflash,
        Kind::Scale,
        Kind::Write,
        Kind::Pd,
        Kind::Region,
    ];

    /// The kind's name in the URL parameter `actions`.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Switch => "switch",
            Kind::Fail => "fail",
            Kind::Recovery => "recovery",
            Kind::Tiflash => "tiflash",
            Kind::Scale => "scale",
            Kind::Write => "write",
            Kind::Pd => "pd",
            Kind::Region => "region",
        }
    }

    pub fn from_name(name: &str) -> Option<Kind> {
        Kind::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// The kind of a command; `None` for queries and waits.
    pub fn of(request: &Request) -> Option<Kind> {
        let Request::Command(command) = request else { return None };
        Some(match command {
            Command::StopStores(_)
            | Command::StartStores(_)
            | Command::Machine(
                MachineCommand::Restart(_) | MachineCommand::OnHost(_, HostAction::Systemctl(..)),
            ) => Kind::Switch,
            Command::Machine(MachineCommand::RemoveFailStores(_))
            | Command::Pd(PdCommand::RemoveFailedStores { .. } | PdCommand::AbortRecovery) => {
                Kind::Recovery
            }
            Command::Machine(_)
            | Command::LoseDisk(_)
            | Command::Cut(_)
            | Command::Delay { .. }
            | Command::SetMessageFaults { .. }
            | Command::Heal(_) => Kind::Fail,
            Command::SetTiflashReplica { .. } => Kind::Tiflash,
            Command::AddStores(_)
            | Command::Tiup(_)
            | Command::Pd(
                PdCommand::DeleteStore(_)
                | PdCommand::CancelDeleteStore(_)
                | PdCommand::DestroyStore(_)
                | PdCommand::RemoveTombstone,
            ) => Kind::Scale,
            Command::SetLoad { .. }
            | Command::SetReads { .. }
            | Command::SetQueries { .. }
            | Command::TikvTest(_) => Kind::Write,
            Command::Table(_)
            | Command::Pd(
                PdCommand::AddOperator(_)
                | PdCommand::SplitRegion { .. }
                | PdCommand::RemoveOperator(_),
            ) => Kind::Region,
            Command::Pd(_) | Command::File(_) | Command::SetKnobs(_) => Kind::Pd,
        })
    }
}

/// A bit set of the action kinds that switches, menus and the action bar offer. By default, all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Allowed(u8);

impl Default for Allowed {
    fn default() -> Allowed {
        Allowed::ALL
    }
}

impl Allowed {
    pub const ALL: Allowed = Allowed(u8::MAX);

    /// Parses a list such as `switch,write`. Unknown names are ignored.
    pub fn parse(names: &str) -> Allowed {
        let kinds = names.split(',').filter_map(|name| Kind::from_name(name.trim()));
        Allowed::of(&Vec::from_iter(kinds))
    }

    /// Allows only the given kinds.
    pub fn of(kinds: &[Kind]) -> Allowed {
        Allowed(kinds.iter().fold(0, |bits, kind| bits | 1 << *kind as u8))
    }

    pub fn has(self, kind: Kind) -> bool {
        self.0 >> kind as u8 & 1 == 1
    }
}
