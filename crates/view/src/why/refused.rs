//! Explains a refused command: the *Why?* question that leads to the cause of the refusal, and the
//! hint that is shown below it.
//!
//! A hint has a fact (the rule that the command ran into), a command to type to learn more, or
//! both. The strings here are keys of translated texts.

use sim::config_fault::ConfigFault;
use sim::fault::FaultRefusal;
use sim::health::Scope;
use sim::host::HostFault;
use sim::refusal::TableFault;
use sim::refusal::{BuildFault, DiskFault, PdFault, StartFault, StoreFault};
use sim::tiup::TiupFault;
use sim::{Event, Refusal};
use text::text;

use super::Question;
use crate::Lang;

/// The *Why?* question that shows the causes of a refusal. `None` if no event led to the refusal.
pub fn question(refusal: &Refusal, events: &[Event]) -> Option<Question> {
    let question = asked(refusal)?;
    question.answer(events).map(|_| question)
}

/// The question about the state that caused a refusal, whether or not an event answers it.
fn asked(refusal: &Refusal) -> Option<Question> {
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
        R::StoreUnhealthy(store) | R::Disk { store, fault: DiskFault::InUse } => {
            Question::Process(*store)
        }
        R::StoreDelete { store, fault } | R::StoreCancelDelete { store, fault } => match fault {
            StoreFault::NotFound
            | StoreFault::Removed
            | StoreFault::Destroyed
            | StoreFault::NotOffline => Question::Record(*store),
            StoreFault::NotEnough { .. } => Question::FewStores,
            StoreFault::NoLeaderStore => return None,
        },
        R::TombstonesHoldRegions(stores) => Question::KeptRecord(*stores.first()?),
        R::Fault(FaultRefusal::StorePaused(store) | FaultRefusal::StoreNotPaused(store)) => {
            Question::Process(*store)
        }
        R::Start(fault) => match fault {
            StartFault::AddressInUse { by: store, .. } | StartFault::Replaced { store, .. } => {
                Question::Process(*store)
            }
            StartFault::Exists(store) | StartFault::DuplicatedAddress { by: store, .. } => {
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
            BuildFault::NoLeader => Question::Leader(*region),
            BuildFault::AlreadyThere { there, .. } => Question::PeerCreated(*region, there.store),
            BuildFault::Unhealthy(store) => Question::Process(*store),
            BuildFault::InJointState | BuildFault::NoVoterLeft | BuildFault::NoStep => return None,
        },
        R::PeerOnStore { region, store } => Question::PeerCreated(*region, *store),
        // Otherwise the command itself is wrong, whatever has happened.
        _ => return None,
    })
}

/// The part of the cluster that has to become healthy before the command is accepted, if its health
/// is the only reason for the refusal.
pub fn unhealthy(refusal: &Refusal) -> Option<Scope> {
    use Refusal as R;
    if let R::NoLeader(region)
    | R::AbnormalPeer(region)
    | R::CannotBuild { region, fault: BuildFault::NoLeader } = refusal
    {
        return Some(Scope::Region(*region));
    }
    None
}

/// The hint below a refusal, as the keys of its texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Instead {
    /// The rule that the command ran into.
    pub fact: Option<&'static str>,
    /// The command to type to learn more. It is shown only where there is a console.
    pub command: Option<&'static str>,
}

impl Instead {
    /// The hint as text: the fact, followed by the command if the user has a console to type it in.
    pub fn text(self, has_console: bool, lang: Lang) -> String {
        let text = |key: Option<&'static str>| key.map_or("", |key| lang.text(key));
        let command = if has_console { text(self.command) } else { "" };
        text!(lang, "fact-and-command", fact = text(self.fact), command).trim().to_owned()
    }
}

/// The hint for an invalid line that contains full-width punctuation, as a Chinese keyboard types
/// it. Such a character looks almost right, and the tool's error message does not point at it.
pub fn full_width(line: &str) -> Option<Instead> {
    let is_full_width =
        |c: char| matches!(c, '\u{ff01}'..='\u{ff5e}' | '、' | '。' | '‘' | '’' | '“' | '”');
    line.contains(is_full_width).then(|| fact("instead-half-width"))
}

fn fact(key: &'static str) -> Instead {
    Instead { fact: Some(key), command: None }
}

/// A hint that only says which command to type.
pub fn command(key: &'static str) -> Instead {
    Instead { fact: None, command: Some(key) }
}

fn both(fact: &'static str, command: &'static str) -> Instead {
    Instead { fact: Some(fact), command: Some(command) }
}

/// The hint to show below a refusal. It does not offer a fix: that is searched for in a copy of the
/// cluster, see `unhealthy_scope`.
pub fn right(refusal: &Refusal) -> Instead {
    use Refusal as R;
    match refusal {
        R::UnknownStore(_)
        | R::FailedStoreUnknown(_)
        | R::StoreNotInPd(_)
        | R::NoStoreToLimit(_) => command("instead-list-stores"),
        R::Tiup(fault) => of_tiup(fault),
        R::Host(fault) => of_host(fault),
        R::NoFile(_) | R::WrongFile(_) => command("instead-write-file"),
        R::Config(fault) => of_config(fault),
        R::UnknownAddress(_) => command("instead-list-addresses"),
        R::Disk { fault: DiskFault::InUse, .. } => {
            both("instead-only-stopped", "instead-only-stopped-command")
        }
        R::Disk { fault: DiskFault::IsFailed, .. } => fact("instead-not-itself"),
        R::Disk { fault: DiskFault::StillExists(_) | DiskFault::Overlap(_), .. } => {
            fact("instead-store-without-keys")
        }
        R::Disk { fault: DiskFault::SameMembers(_) | DiskFault::StillMember(_), .. } => {
            both("instead-remove-peer-first", "instead-remove-peer-first-command")
        }
        R::Disk { .. } => command("instead-members"),
        R::StoreNotRunning(_) | R::StoreRunning(_) | R::DiskInUse(_) => {
            command("instead-see-processes")
        }
        R::StoreBuried(_) => both("instead-tombstone-stays", "instead-tombstone-stays-command"),
        R::Fault(fault) => of_fault(fault),
        R::Start(fault) => of_start(fault),
        R::Pd(fault) => of_pd(*fault),
        R::UnknownTable(_) => command("instead-list-tables"),
        R::Table(fault) => of_table(fault),
        R::LoadTooHigh { .. } => fact("instead-ask-less"),
        R::Limit(_) => fact("instead-within-limits"),
        R::NoStoreSpecified => both("instead-name-stores", "instead-name-stores-command"),
        R::RecoveryRunning | R::RecoveryInProgress(_) => command("instead-await-recovery"),
        R::NoOnlineRecovery | R::RecoveryNotModelled | R::NoAbort | R::UnknownFlag(_) => {
            fact("instead-other-release")
        }
        R::NoRecoveryRunning => fact("instead-begin-recovery"),
        R::FailedStoreConnected(_) => fact("instead-only-silent"),
        R::TombstonesHoldRegions(_) => {
            both("instead-leave-regions", "instead-leave-regions-command")
        }
        R::StoreAlreadyRemoved(_) | R::StoreUnhealthy(_) => {
            both("instead-only-up", "instead-only-up-command")
        }
        R::StoreDelete { fault, .. } => of_store(*fault, fact("instead-gone-already")),
        R::StoreCancelDelete { fault, .. } => {
            of_store(*fault, both("instead-tombstone-stays", "instead-tombstone-stays-command"))
        }
        R::TransferRegionWithoutRoles => fact("instead-roles"),
        R::RegionNotInPd(_) | R::NoRegionToDelete(_) => command("instead-list-regions"),
        R::NoPeerOnStore { .. } | R::PeerOnStore { .. } => command("instead-members"),
        R::OperatorExists(_) => both("instead-await-operator", "instead-await-operator-command"),
        R::NoOperator(_) => command("instead-list-operators"),
        R::SplitInJointState | R::MergeInJointState => {
            both("instead-await-change", "instead-await-change-command")
        }
        R::AbnormalPeer(_) => both("instead-mend-peers", "instead-mend-peers-command"),
        R::NotAdjacent => both("instead-neighbour", "instead-neighbour-command"),
        R::NoVoterOnStore { .. } => both("instead-only-voters", "instead-only-voters-command"),
        R::CannotBuild { fault, .. } => match fault {
            BuildFault::NoLeader => both("instead-quorum", "instead-quorum-command"),
            BuildFault::InJointState => {
                both("instead-await-change", "instead-await-change-command")
            }
            BuildFault::NoVoterLeft => both("instead-only-voters", "instead-only-voters-command"),
            BuildFault::Unhealthy(_) => both("instead-mend-peers", "instead-mend-peers-command"),
            BuildFault::AlreadyThere { .. } | BuildFault::NoStep => command("instead-members"),
        },
        R::SchedulerExists | R::SchedulerNotFound => command("instead-list-schedulers"),
        R::NoLeader(_) => both("instead-quorum", "instead-quorum-command"),
        R::MaxReplicasZero => fact("instead-at-least-one"),
        R::IsolationLevel => both("instead-location-label", "instead-location-label-command"),
        R::TooManyTiflashReplicas { .. } => {
            both("instead-fewer-replicas", "instead-fewer-replicas-command")
        }
        R::VoterOnTiflash(_) => fact("instead-learner-there"),
    }
}

/// The hint for a failed TiUP command.
fn of_tiup(fault: &TiupFault) -> Instead {
    match fault {
        TiupFault::Unreachable(_) => {
            both("instead-tiup-unreachable", "instead-tiup-unreachable-command")
        }
        TiupFault::NotInTopology(_)
        | TiupFault::LastTikv
        | TiupFault::LastPd
        | TiupFault::PortConflict(..) => {
            both("instead-tiup-topology", "instead-tiup-topology-command")
        }
        TiupFault::NoStore(_) => both("instead-tiup-no-record", "instead-tiup-no-record-command"),
        TiupFault::NoLeaderCount(_) | TiupFault::StartTimeout(_) | TiupFault::NotStopped => {
            command("instead-see-processes")
        }
        TiupFault::Busy => command("tiup-running"),
    }
}

/// The hint for a failed shell command on a host.
fn of_host(fault: &HostFault) -> Instead {
    match fault {
        HostFault::Unknown(_) | HostFault::Ambiguous(_) | HostFault::AmbiguousDirectory(_) => {
            command("instead-list-addresses")
        }
        HostFault::Unreachable(_) => {
            both("instead-tiup-unreachable", "instead-tiup-unreachable-command")
        }
        HostFault::NoUnit(_) => fact("instead-unit-names"),
        HostFault::NotInFstab(_) | HostFault::Mounted(..) => command("instead-list-disks"),
        HostFault::Busy(_) => command("instead-see-processes"),
    }
}

/// The hint for a refused change of PD's configuration, labels, schedulers or placement rules.
fn of_config(fault: &ConfigFault) -> Instead {
    use ConfigFault as F;
    match fault {
        F::RatioOutOfRange(_) | F::RatioOrder => command("instead-show-config"),
        F::InvalidStore(_)
        | F::StoreNotFound(_)
        | F::StoreDestroyed(_)
        | F::NoSuchLabel(_)
        | F::LabelKey(_)
        | F::LabelValue(_) => command("instead-list-stores"),
        F::MissingLocationLabel(_) | F::ForeignLabel(_) => {
            both("instead-strict-labels", "instead-strict-labels-command")
        }
        F::StoreRemoved(_) => both("instead-tombstone-stays", "instead-tombstone-stays-command"),
        F::SchedulerNotFound | F::EvictBatch => command("instead-list-schedulers"),
        F::RuleContent(_)
        | F::RuleList(_)
        | F::NoDefaultRule
        | F::DefaultRuleDiffers
        | F::TooManyRules => command("instead-show-rules"),
        F::NoRoute | F::NotInRelease { .. } => fact("instead-other-release"),
        F::NotSimulated(_) => fact("instead-not-simulated"),
    }
}

/// The hint for a refused SQL statement on a table, a schema or a placement policy.
fn of_table(fault: &TableFault) -> Instead {
    match fault {
        TableFault::Exists(_)
        | TableFault::SchemaExists(_)
        | TableFault::Unknown(_)
        | TableFault::UnknownSchema(_) => command("instead-list-tables"),
        TableFault::PolicyExists(_) | TableFault::UnknownPolicy(_) | TableFault::PolicyInUse(_) => {
            command("instead-list-rules")
        }
        TableFault::NoDatabase => fact("instead-use"),
        TableFault::Policy(_) => fact("instead-policy-options"),
        TableFault::NotAscending { .. }
        | TableFault::TooNarrow { .. }
        | TableFault::TooManyRegions
        | TableFault::NoRegions => fact("instead-split-evenly"),
    }
}

/// The hint for a failure that cannot be injected or ended as the user asked.
fn of_fault(fault: &FaultRefusal) -> Instead {
    match fault {
        FaultRefusal::SameNodeOnBothSides(_) => fact("instead-two-groups"),
        FaultRefusal::NoRaftWithPd => fact("instead-link-of-pd"),
        FaultRefusal::RateTooHigh { .. } | FaultRefusal::DiskOverfull(_) => {
            fact("instead-at-most-all")
        }
        FaultRefusal::StorePaused(_)
        | FaultRefusal::StoreNotPaused(_)
        | FaultRefusal::ApplyPaused(_)
        | FaultRefusal::ApplyNotPaused(_) => command("instead-see-faults"),
    }
}

/// The hint for a store that cannot be added or started.
fn of_start(fault: &StartFault) -> Instead {
    match fault {
        StartFault::NoVoter { .. } => fact("instead-voter-needed"),
        StartFault::DuplicatedAddress { .. } => both("instead-empty-dir", "instead-list-disks"),
        StartFault::AddressInUse { .. } => {
            both("instead-other-address", "instead-other-address-command")
        }
        StartFault::Labels(fault) => of_config(fault),
        StartFault::Exists(_) => both("instead-other-id", "instead-other-id-command"),
        StartFault::ClusterIdMismatch { .. } | StartFault::WouldBootstrap(_) => {
            fact("instead-cluster-id")
        }
        StartFault::Replaced { .. } => command("instead-id-now"),
    }
}

/// The hint for a command that PD cannot carry out in its current state.
fn of_pd(fault: PdFault) -> Instead {
    match fault {
        PdFault::NoLeader | PdFault::Stopped | PdFault::UnreachableFromTidb => {
            both("instead-pd-leader", "instead-pd-leader-command")
        }
        PdFault::Running
        | PdFault::MemberRunning(_)
        | PdFault::MemberStopped(_)
        | PdFault::NoSuchMember(_)
        | PdFault::NoMemberToDelete(_)
        | PdFault::MemberNeeded(_)
        | PdFault::DisksInUse => command("instead-see-processes"),
        PdFault::NotBootstrapped | PdFault::OtherCluster => fact("instead-cluster-id"),
        PdFault::AlreadyBootstrapped => fact("instead-empty-pd"),
        PdFault::AllocIdTooSmall { .. } => fact("instead-larger-id"),
    }
}

/// The hint for a refused `store delete` or `store cancel-delete`. The two differ only in the hint
/// for a store that is already gone, which the caller passes as `hint_if_gone`.
fn of_store(fault: StoreFault, hint_if_gone: Instead) -> Instead {
    match fault {
        StoreFault::NotFound => command("instead-list-stores"),
        StoreFault::Removed | StoreFault::Destroyed => hint_if_gone,
        StoreFault::NotOffline => both("instead-only-offline", "instead-only-offline-command"),
        StoreFault::NotEnough { .. } => {
            both("instead-enough-stores", "instead-enough-stores-command")
        }
        StoreFault::NoLeaderStore => command("instead-list-schedulers"),
    }
}
