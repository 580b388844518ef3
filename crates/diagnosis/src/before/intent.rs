//! Classifies the command that `--before` asks about by its effect on the cluster. The crate
//! `commands` parses the line, and only its fields are judged here.

use ::commands::arguments::GivenArgument;
use ::commands::{Invocation, Problem, Request, TiupCall, TiupVerb};
use sim::command::MachineCommand;
use sim::tiup::{NodeSelector, TiupAction, TiupRole};
use sim::{Command, PdCommand, StoreId};
use text::{Lang, text};

use super::selection::NodeSelection;

/// A command whose safety can be checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProposedCommand {
    /// The command as it was given, only to be printed.
    pub(super) text: String,
    pub(super) invocation: Invocation,
    pub(super) arguments: Vec<GivenArgument>,
    pub(super) effect: CommandEffect,
    /// Whether queries on TiFlash may fail while a rolling restart is at their only replica.
    pub accepts_tiflash_pause: bool,
}

/// The effect of a command without `--force`, as far as it matters for safety.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum CommandEffect {
    /// Stops nodes at the same time.
    Stop(NodeSelection),
    Start(NodeSelection),
    /// Stops nodes at the same time, and then starts them, also those that were stopped before.
    Restart(NodeSelection),
    /// Restarts stores one after the other.
    RollingRestart(NodeSelection),
    /// Takes stores offline, so that PD moves their replicas.
    ScaleIn(NodeSelection),
    /// Begins an unsafe recovery without these stores; none with `--auto-detect`.
    UnsafeRecovery(Vec<StoreId>),
    /// Replaces programs or configuration files, and restarts nothing.
    CopyFiles(NodeSelection),
    RemoveTombstones,
    /// Deletes the Tombstones' nodes that TiUP has scaled in, and erases all Tombstones in PD.
    Prune,
    ResignPdLeader,
    SetTiflashReplica {
        table: String,
        count: u64,
        location_labels: Vec<String>,
    },
}

impl ProposedCommand {
    /// Reads a command of the console, or one of the others that stop a machine or a node.
    ///
    /// # Errors
    /// Returns a translated message if the line is not exactly one supported command.
    pub fn parse(line: &str, lang: Lang) -> Result<ProposedCommand, String> {
        let unsupported = text!(lang, "before-unsupported");
        let (invocation, arguments) = match Invocation::parse_with_arguments(line) {
            Ok((
                Invocation::Console {
                    request: Request::Command(Command::Invalid(command)), ..
                },
                _,
            )) => {
                return Err(format!("{unsupported}\n{}", command.answer));
            }
            Ok(parsed) => parsed,
            // The parser's error would suggest a console command, which cannot be checked either.
            Err(error)
                if matches!(error.problem, Problem::NotModelled(_) | Problem::UnreadSql { .. }) =>
            {
                return Err(unsupported);
            }
            Err(error) => return Err(format!("{unsupported}\n{error}")),
        };

        let effect = effect_of(invocation.clone()).ok_or(unsupported)?;
        let text = line.trim().to_owned();
        Ok(ProposedCommand { text, invocation, arguments, effect, accepts_tiflash_pause: false })
    }

    pub(super) fn tiup_call(&self) -> Option<&TiupCall> {
        if let Invocation::Tiup(call) = &self.invocation { Some(call) } else { None }
    }

    /// The flag or operand that was given under this name.
    pub(super) fn argument(&self, name: &str) -> Option<&GivenArgument> {
        self.arguments.iter().find(|argument| argument.name == name)
    }

    /// Whether it has TiUP's `--force`, or `force` of PD's API.
    pub(super) fn is_forced(&self) -> bool {
        if let Invocation::Console { request, .. } = &self.invocation {
            return matches!(request, Request::Command(Command::Pd(PdCommand::DestroyStore(_))));
        }
        self.tiup_call().is_some_and(|call| call.verb.is_forced())
    }
}

impl CommandEffect {
    /// The nodes that it acts on, if it selects any.
    pub(super) fn nodes(&self) -> Option<&NodeSelection> {
        match self {
            Self::Stop(nodes)
            | Self::Start(nodes)
            | Self::Restart(nodes)
            | Self::RollingRestart(nodes)
            | Self::ScaleIn(nodes)
            | Self::CopyFiles(nodes) => Some(nodes),
            Self::UnsafeRecovery(_)
            | Self::RemoveTombstones
            | Self::Prune
            | Self::ResignPdLeader
            | Self::SetTiflashReplica { .. } => None,
        }
    }
}

/// The effect of a command; `None` if there is no safety check for it.
fn effect_of(invocation: Invocation) -> Option<CommandEffect> {
    Some(match invocation {
        Invocation::Tiup(call) => effect_of_tiup(call)?,
        Invocation::DeleteStoreAt { address, .. } => {
            CommandEffect::ScaleIn(NodeSelection::StoreAt(address))
        }
        Invocation::SetTiflashReplica { table, count, location_labels } => {
            CommandEffect::SetTiflashReplica { table, count, location_labels }
        }
        Invocation::StopHost(host) => CommandEffect::Stop(NodeSelection::Host(host)),
        Invocation::RestartHost(host) | Invocation::DeletePod { pod: host, .. } => {
            CommandEffect::Restart(NodeSelection::Host(host))
        }
        Invocation::Console { request: Request::Command(command), .. } => {
            effect_of_console_command(command)?
        }
        Invocation::Console { request: Request::Query(_) | Request::Wait(_), .. } => return None,
    })
}

fn effect_of_tiup(call: TiupCall) -> Option<CommandEffect> {
    let nodes = NodeSelection::Nodes(call.nodes);
    Some(match call.verb {
        TiupVerb::Patch(rolling)
        | TiupVerb::Action(TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling)) => {
            if rolling.skip_restart {
                CommandEffect::CopyFiles(nodes)
            } else {
                CommandEffect::RollingRestart(nodes)
            }
        }
        TiupVerb::Action(TiupAction::Stop) => CommandEffect::Stop(nodes),
        TiupVerb::Action(TiupAction::Start) => CommandEffect::Start(nodes),
        TiupVerb::Action(TiupAction::Restart) => CommandEffect::Restart(nodes),
        TiupVerb::Action(TiupAction::ScaleIn { .. }) => CommandEffect::ScaleIn(nodes),
        TiupVerb::Action(TiupAction::Prune { .. }) => CommandEffect::Prune,
        TiupVerb::Action(TiupAction::ScaleOut(_) | TiupAction::ScaleOutPd(_)) => return None,
    })
}

#[expect(clippy::wildcard_enum_match_arm, reason = "a few commands out of all")]
fn effect_of_console_command(command: Command) -> Option<CommandEffect> {
    Some(match command {
        Command::StopStores(stores) => CommandEffect::Stop(NodeSelection::Stores(stores)),
        Command::StartStores(stores) => CommandEffect::Start(NodeSelection::Stores(stores)),
        Command::Machine(MachineCommand::Restart(stores)) => {
            CommandEffect::Restart(NodeSelection::Stores(stores))
        }
        Command::Pd(PdCommand::DeleteStore(store) | PdCommand::DestroyStore(store)) => {
            CommandEffect::ScaleIn(NodeSelection::Stores(vec![store]))
        }
        Command::Pd(PdCommand::StopPd) => {
            CommandEffect::Stop(NodeSelection::Nodes(NodeSelector::Roles(vec![TiupRole::Pd])))
        }
        Command::Pd(PdCommand::RemoveFailedStores { stores, .. }) => {
            CommandEffect::UnsafeRecovery(stores)
        }
        Command::Pd(PdCommand::RemoveTombstone) => CommandEffect::RemoveTombstones,
        Command::Pd(PdCommand::ResignPdLeader) => CommandEffect::ResignPdLeader,
        _ => return None,
    })
}
