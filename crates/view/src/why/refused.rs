//! Explains a refused command: the *Why?* question that leads to the cause of the refusal, and the
//! hint that is shown below it.
//!
//! A hint has a fact (the rule that the command ran into), a command to type to learn more, or
//! both. The strings here are keys of translated texts.

use sim::config_error::ConfigError;
use sim::fault::FaultError;
use sim::health::HealthScope;
use sim::host::HostError;
use sim::refusal::TableError;
use sim::refusal::{OperatorBuildError, PdError, StartError, StoreStateError, TikvCtlError};
use sim::tiup::TiupError;
use sim::{Event, Refusal};
use text::text;

use super::Question;
use crate::Lang;

/// The *Why?* question that shows the causes of a refusal. `None` if no event led to the refusal.
pub fn question(refusal: &Refusal, events: &[Event]) -> Option<Question> {
    let question = question_for_refusal(refusal)?;
    question.answer(events).map(|_| question)
}

/// The question about the state that caused a refusal, whether or not an event answers it.
fn question_for_refusal(refusal: &Refusal) -> Option<Question> {
    use Refusal as R;
    Some(match refusal {
        R::StoreNotRunning(store)
        | R::StoreRunning(store)
        | R::DiskInUse(store)
        | R::FailedStoreConnected(store) => Question::Process(*store),
        R::StoreBuried(store)
        | R::FailedStoreUnknown(store)
        | R::StoreNotInPd(store)
        | R::NoStoreToLimit(store)
        | R::StoreAlreadyRemoved(store) => Question::Record(*store),
        R::StoreUnhealthy(store) | R::Disk { store, fault: TikvCtlError::InUse } => {
            Question::Process(*store)
        }
        R::StoreDelete { store, fault } | R::StoreCancelDelete { store, fault } => match fault {
            StoreStateError::NotFound
            | StoreStateError::Removed
            | StoreStateError::Destroyed
            | StoreStateError::NotOffline => Question::Record(*store),
            StoreStateError::NotEnough { .. } => Question::FewStores,
            StoreStateError::NoLeaderStore => return None,
        },
        R::TombstonesHoldRegions(stores) => Question::KeptRecord(*stores.first()?),
        R::Fault(FaultError::StorePaused(store) | FaultError::StoreNotPaused(store)) => {
            Question::Process(*store)
        }
        R::Start(fault) => match fault {
            StartError::AddressInUse { by: store, .. } | StartError::Replaced { store, .. } => {
                Question::Process(*store)
            }
            StartError::Exists(store) | StartError::DuplicatedAddress { by: store, .. } => {
                Question::Record(*store)
            }
            _ => return None,
        },
        R::Pd(_) => Question::Pd,
        R::RecoveryRunning | R::NoRecoveryRunning | R::RecoveryInProgress(_) => Question::Recovery,
        R::NoLeader(region) => Question::Leader(*region),
        R::OperatorExists(region) => Question::Operator(*region),
        R::NoOperator(region) => Question::NoOperator(*region),
        R::AbnormalPeer(region) => Question::AbnormalPeer(*region),
        R::RegionNotInPd(region) | R::NoRegionToDelete(region) => Question::NotInPd(*region),
        R::NoPeerOnStore { region, store } | R::NoVoterOnStore { region, store } => {
            Question::NoVoter(*region, *store)
        }
        R::CannotBuild { region, fault } => match fault {
            OperatorBuildError::NoLeader => Question::Leader(*region),
            OperatorBuildError::AlreadyThere { there, .. } => {
                Question::PeerCreated(*region, there.store)
            }
            OperatorBuildError::Unhealthy(store) => Question::Process(*store),
            OperatorBuildError::InJointState
            | OperatorBuildError::NoVoterLeft
            | OperatorBuildError::NoStep => return None,
        },
        R::PeerOnStore { region, store } => Question::PeerCreated(*region, *store),
        // Otherwise the command itself is wrong, whatever has happened.
        _ => return None,
    })
}

/// The part of the cluster that has to become healthy before the command is accepted, if its health
/// is the only reason for the refusal.
pub fn unhealthy_scope(refusal: &Refusal) -> Option<HealthScope> {
    use Refusal as R;
    if let R::NoLeader(region)
    | R::AbnormalPeer(region)
    | R::CannotBuild { region, fault: OperatorBuildError::NoLeader } = refusal
    {
        return Some(HealthScope::Region(*region));
    }
    None
}

/// The hint below a refusal, as the keys of its texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RefusalHint {
    /// The rule that the command ran into.
    pub fact: Option<&'static str>,
    /// The command to type to learn more. It is shown only where there is a console.
    pub command: Option<&'static str>,
}

impl RefusalHint {
    /// The hint as text: the fact, followed by the command if the user has a console to type it in.
    pub fn text(self, has_console: bool, lang: Lang) -> String {
        let text = |key: Option<&'static str>| key.map_or("", |key| lang.text(key));
        let command = if has_console { text(self.command) } else { "" };
        text!(lang, "fact-and-command", fact = text(self.fact), command).trim().to_owned()
    }
}

/// The hint for an invalid line that contains full-width punctuation, as a Chinese keyboard types
/// it. Such a character looks almost right, and the tool's error message does not point at it.
pub fn full_width_hint(line: &str) -> Option<RefusalHint> {
    // The Unicode block of full-width ASCII, and the Chinese comma, full stop and quotes.
    let is_full_width =
        |c: char| matches!(c, '\u{ff01}'..='\u{ff5e}' | '、' | '。' | '‘' | '’' | '“' | '”');
    line.contains(is_full_width).then(|| fact_hint("instead-half-width"))
}

fn fact_hint(key: &'static str) -> RefusalHint {
    RefusalHint { fact: Some(key), command: None }
}

/// A hint that only says which command to type.
pub fn command_hint(key: &'static str) -> RefusalHint {
    RefusalHint { fact: None, command: Some(key) }
}

fn fact_and_command(fact: &'static str, command: &'static str) -> RefusalHint {
    RefusalHint { fact: Some(fact), command: Some(command) }
}

/// The hint to show below a refusal. It does not offer a fix: that is searched for in a copy of the
/// cluster, see `unhealthy_scope`.
pub fn refusal_hint(refusal: &Refusal) -> RefusalHint {
    use Refusal as R;
    match refusal {
        R::UnknownStore(_)
        | R::FailedStoreUnknown(_)
        | R::StoreNotInPd(_)
        | R::NoStoreToLimit(_) => command_hint("instead-list-stores"),
        R::Tiup(fault) => tiup_hint(fault),
        R::Host(fault) => host_hint(fault),
        R::NoFile(_) | R::WrongFile(_) => command_hint("instead-write-file"),
        R::Config(fault) => config_hint(fault),
        R::UnknownAddress(_) => command_hint("instead-list-addresses"),
        R::Disk { fault: TikvCtlError::InUse, .. } => {
            fact_and_command("instead-only-stopped", "instead-only-stopped-command")
        }
        R::Disk { fault: TikvCtlError::IsFailed, .. } => fact_hint("instead-not-itself"),
        R::Disk { fault: TikvCtlError::StillExists(_) | TikvCtlError::Overlap(_), .. } => {
            fact_hint("instead-store-without-keys")
        }
        R::Disk { fault: TikvCtlError::SameMembers(_) | TikvCtlError::StillMember(_), .. } => {
            fact_and_command("instead-remove-peer-first", "instead-remove-peer-first-command")
        }
        R::Disk { .. } => command_hint("instead-members"),
        R::StoreNotRunning(_) | R::StoreRunning(_) | R::DiskInUse(_) => {
            command_hint("instead-see-processes")
        }
        R::StoreBuried(_) => {
            fact_and_command("instead-tombstone-stays", "instead-tombstone-stays-command")
        }
        R::Fault(fault) => fault_hint(fault),
        R::Start(fault) => start_hint(fault),
        R::Pd(fault) => pd_hint(*fault),
        R::UnknownTable(_) => command_hint("instead-list-tables"),
        R::Table(fault) => table_hint(fault),
        R::LoadTooHigh { .. } => fact_hint("instead-ask-less"),
        R::InvalidArguments(_) => fact_hint("instead-other-arguments"),
        R::Limit(_) => fact_hint("instead-within-limits"),
        R::NoStoreSpecified => {
            fact_and_command("instead-name-stores", "instead-name-stores-command")
        }
        R::RecoveryRunning | R::RecoveryInProgress(_) => command_hint("instead-await-recovery"),
        R::NoOnlineRecovery | R::RecoveryNotModelled | R::NoAbort | R::UnknownFlag(_) => {
            fact_hint("instead-other-release")
        }
        R::NoRecoveryRunning => fact_hint("instead-begin-recovery"),
        R::FailedStoreConnected(_) => fact_hint("instead-only-silent"),
        R::TombstonesHoldRegions(_) => {
            fact_and_command("instead-leave-regions", "instead-leave-regions-command")
        }
        R::StoreAlreadyRemoved(_) | R::StoreUnhealthy(_) => {
            fact_and_command("instead-only-up", "instead-only-up-command")
        }
        R::StoreDelete { fault, .. } => store_state_hint(*fault, fact_hint("instead-gone-already")),
        R::StoreCancelDelete { fault, .. } => store_state_hint(
            *fault,
            fact_and_command("instead-tombstone-stays", "instead-tombstone-stays-command"),
        ),
        R::TransferRegionWithoutRoles => fact_hint("instead-roles"),
        R::RegionNotInPd(_) | R::NoRegionToDelete(_) => command_hint("instead-list-regions"),
        R::NoPeerOnStore { .. } | R::PeerOnStore { .. } => command_hint("instead-members"),
        R::OperatorExists(_) => {
            fact_and_command("instead-await-operator", "instead-await-operator-command")
        }
        R::NoOperator(_) => command_hint("instead-list-operators"),
        R::SplitInJointState | R::MergeInJointState => {
            fact_and_command("instead-await-change", "instead-await-change-command")
        }
        R::AbnormalPeer(_) => fact_and_command("instead-mend-peers", "instead-mend-peers-command"),
        R::NotAdjacent => fact_and_command("instead-neighbour", "instead-neighbour-command"),
        R::NoVoterOnStore { .. } => {
            fact_and_command("instead-only-voters", "instead-only-voters-command")
        }
        R::CannotBuild { fault, .. } => match fault {
            OperatorBuildError::NoLeader => {
                fact_and_command("instead-no-known-leader", "instead-quorum-command")
            }
            OperatorBuildError::InJointState => {
                fact_and_command("instead-await-change", "instead-await-change-command")
            }
            OperatorBuildError::NoVoterLeft => {
                fact_and_command("instead-only-voters", "instead-only-voters-command")
            }
            OperatorBuildError::Unhealthy(_) => {
                fact_and_command("instead-mend-peers", "instead-mend-peers-command")
            }
            OperatorBuildError::AlreadyThere { .. } | OperatorBuildError::NoStep => {
                command_hint("instead-members")
            }
        },
        R::SchedulerExists => fact_and_command("instead-scheduler-runs", "instead-list-schedulers"),
        R::SchedulerNotFound => {
            fact_and_command("instead-scheduler-absent", "instead-list-schedulers")
        }
        R::NoLeader(_) => fact_and_command("instead-quorum", "instead-quorum-command"),
        R::MaxReplicasZero => fact_hint("instead-at-least-one"),
        R::IsolationLevel => {
            fact_and_command("instead-location-label", "instead-location-label-command")
        }
        R::TooManyTiflashReplicas { .. } => {
            fact_and_command("instead-fewer-replicas", "instead-fewer-replicas-command")
        }
        R::VoterOnTiflash(_) => fact_hint("instead-learner-there"),
    }
}

/// The hint for a failed TiUP command.
fn tiup_hint(fault: &TiupError) -> RefusalHint {
    match fault {
        TiupError::Unreachable(_) => {
            fact_and_command("instead-tiup-unreachable", "instead-tiup-unreachable-command")
        }
        TiupError::NotInTopology(_) => command_hint("instead-tiup-topology-command"),
        TiupError::LastTikv | TiupError::LastPd => {
            fact_and_command("instead-tiup-last-node", "instead-tiup-topology-command")
        }
        TiupError::PortConflict(..) => {
            fact_and_command("instead-tiup-topology", "instead-tiup-topology-command")
        }
        TiupError::NoStore(_) => {
            fact_and_command("instead-tiup-no-record", "instead-tiup-no-record-command")
        }
        TiupError::NoLeaderCount(_)
        | TiupError::StartTimeout(_)
        | TiupError::NotStopped
        | TiupError::ZeroTimeout => command_hint("instead-see-processes"),
        TiupError::Busy => command_hint("tiup-running"),
    }
}

/// The hint for a failed shell command on a host.
fn host_hint(fault: &HostError) -> RefusalHint {
    match fault {
        HostError::Unknown(_) | HostError::Ambiguous(_) | HostError::AmbiguousDirectory(_) => {
            command_hint("instead-list-addresses")
        }
        HostError::Unreachable(_) => {
            fact_and_command("instead-tiup-unreachable", "instead-tiup-unreachable-command")
        }
        HostError::NoUnit(_) => fact_hint("instead-unit-names"),
        HostError::NotInFstab(_) | HostError::Mounted(..) => command_hint("instead-list-disks"),
        HostError::Busy(_) => command_hint("instead-see-processes"),
    }
}

/// The hint for a refused change of PD's configuration, labels, schedulers or placement rules.
fn config_hint(fault: &ConfigError) -> RefusalHint {
    use ConfigError as F;
    match fault {
        F::RatioOutOfRange(_) | F::RatioOrder => command_hint("instead-show-config"),
        F::InvalidStore(_)
        | F::StoreNotFound(_)
        | F::StoreDestroyed(_)
        | F::NoSuchLabel(_)
        | F::LabelKey(_)
        | F::LabelValue(_) => command_hint("instead-list-stores"),
        F::MissingLocationLabel(_) | F::ForeignLabel(_) => {
            fact_and_command("instead-strict-labels", "instead-strict-labels-command")
        }
        F::StoreRemoved(_) => {
            fact_and_command("instead-tombstone-stays", "instead-tombstone-stays-command")
        }
        F::SchedulerNotFound => {
            fact_and_command("instead-scheduler-absent", "instead-list-schedulers")
        }
        F::EvictBatch => command_hint("instead-list-schedulers"),
        F::RuleContent(_)
        | F::DefaultRuleContent(_)
        | F::RuleList(_)
        | F::NoDefaultRule
        | F::DefaultRuleDiffers
        | F::TooManyRules => command_hint("instead-show-rules"),
        F::NoRoute | F::NotInRelease { .. } => fact_hint("instead-other-release"),
        F::NotSimulated(_) => fact_hint("instead-not-simulated"),
    }
}

/// The hint for a refused SQL statement on a table, a schema or a placement policy.
fn table_hint(fault: &TableError) -> RefusalHint {
    match fault {
        TableError::Exists(_)
        | TableError::SchemaExists(_)
        | TableError::Unknown(_)
        | TableError::UnknownSchema(_)
        | TableError::EmptySchema(_)
        | TableError::TiflashForSystemSchema => command_hint("instead-list-tables"),
        TableError::UnknownPolicy(_) => {
            fact_and_command("instead-create-policy", "instead-list-rules")
        }
        TableError::PolicyExists(_) | TableError::PolicyInUse(_) => {
            command_hint("instead-list-rules")
        }
        TableError::RulesRefused(_) => {
            fact_and_command("instead-match-labels", "instead-list-labels")
        }
        TableError::NoDatabase => fact_hint("instead-use"),
        TableError::Policy(_) => fact_hint("instead-policy-options"),
        TableError::NotAscending { .. }
        | TableError::TooNarrow { .. }
        | TableError::TooManyRegions
        | TableError::NoRegions => fact_hint("instead-split-evenly"),
    }
}

/// The hint for a failure that cannot be injected or ended as the user asked.
fn fault_hint(fault: &FaultError) -> RefusalHint {
    match fault {
        FaultError::SameNodeOnBothSides(_) => fact_hint("instead-two-groups"),
        FaultError::NoRaftWithPd => fact_hint("instead-link-of-pd"),
        FaultError::RateTooHigh { .. } | FaultError::DiskOverfull(_) => {
            fact_hint("instead-at-most-all")
        }
        FaultError::StorePaused(_)
        | FaultError::StoreNotPaused(_)
        | FaultError::ApplyPaused(_)
        | FaultError::ApplyNotPaused(_) => command_hint("instead-see-faults"),
    }
}

/// The hint for a store that cannot be added or started.
fn start_hint(fault: &StartError) -> RefusalHint {
    match fault {
        StartError::NoVoter { .. } => fact_hint("instead-voter-needed"),
        StartError::DuplicatedAddress { .. } => {
            fact_and_command("instead-empty-dir", "instead-list-disks")
        }
        StartError::AddressInUse { .. } => {
            fact_and_command("instead-other-address", "instead-other-address-command")
        }
        StartError::Labels(fault) => config_hint(fault),
        StartError::Exists(_) => fact_and_command("instead-other-id", "instead-other-id-command"),
        StartError::ClusterIdMismatch { .. } | StartError::WouldBootstrap(_) => {
            fact_hint("instead-cluster-id")
        }
        StartError::Replaced { .. } => command_hint("instead-id-now"),
    }
}

/// The hint for a command that PD cannot carry out in its current state.
fn pd_hint(fault: PdError) -> RefusalHint {
    match fault {
        PdError::NoLeader | PdError::Stopped | PdError::UnreachableFromTidb => {
            fact_and_command("instead-pd-leader", "instead-pd-leader-command")
        }
        PdError::Running | PdError::DisksInUse => {
            fact_and_command("instead-member-runs", "instead-see-processes")
        }
        PdError::MemberRunning(_)
        | PdError::MemberStopped(_)
        | PdError::NoSuchMember(_)
        | PdError::NoMemberToDelete(_)
        | PdError::MemberNeeded(_) => command_hint("instead-see-processes"),
        PdError::NotBootstrapped | PdError::OtherCluster => fact_hint("instead-cluster-id"),
        PdError::AlreadyBootstrapped => fact_hint("instead-empty-pd"),
        PdError::AllocIdTooSmall { .. } => fact_hint("instead-larger-id"),
    }
}

/// The hint for a refused `store delete` or `store cancel-delete`. The two differ only in the hint
/// for a store that is already gone, which the caller passes as `hint_if_gone`.
fn store_state_hint(fault: StoreStateError, hint_if_gone: RefusalHint) -> RefusalHint {
    match fault {
        StoreStateError::NotFound => command_hint("instead-list-stores"),
        StoreStateError::Removed | StoreStateError::Destroyed => hint_if_gone,
        StoreStateError::NotOffline => {
            fact_and_command("instead-only-offline", "instead-only-offline-command")
        }
        StoreStateError::NotEnough { .. } => {
            fact_and_command("instead-enough-stores", "instead-enough-stores-command")
        }
        StoreStateError::NoLeaderStore => command_hint("instead-list-schedulers"),
    }
}
