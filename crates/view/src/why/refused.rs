//! Why a command was refused: the question that finds the event that led to it, and what to know
//! about it.

use sim::config_fault::ConfigFault;
use sim::fault::FaultRefusal;
use sim::health::Scope;
use sim::refusal::TableFault;
use sim::refusal::{BuildFault, DiskFault, PdFault, StartFault, StoreFault};
use sim::tiup::TiupFault;
use sim::{Event, Refusal};

use super::Question;

/// What to ask so that the causes of a refusal are shown. `None` if no event led to it.
pub fn question(refusal: &Refusal, events: &[Event]) -> Option<Question> {
    let question = asked(refusal)?;
    question.answer(events).map(|_| question)
}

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
        R::Fault(fault) => match fault {
            FaultRefusal::StorePaused(store) | FaultRefusal::StoreNotPaused(store) => {
                Question::Process(*store)
            }
            FaultRefusal::SameNodeOnBothSides(_)
            | FaultRefusal::NoRaftWithPd
            | FaultRefusal::RateTooHigh { .. }
            | FaultRefusal::DiskOverfull(_)
            | FaultRefusal::ApplyPaused(_)
            | FaultRefusal::ApplyNotPaused(_) => return None,
        },
        R::Start(fault) => match fault {
            StartFault::AddressInUse { by: store, .. } | StartFault::Replaced { store, .. } => {
                Question::Process(*store)
            }
            StartFault::Exists(store) | StartFault::DuplicatedAddress { by: store, .. } => {
                Question::Record(*store)
            }
            StartFault::ClusterIdMismatch { .. }
            | StartFault::WouldBootstrap(_)
            | StartFault::NoVoter { .. } => return None,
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
        // The command itself is wrong, whatever has happened.
        R::UnknownStore(_)
        | R::UnknownTable(_)
        | R::Table(_)
        | R::LoadTooHigh { .. }
        | R::NoStoreSpecified
        | R::NoOnlineRecovery
        | R::RecoveryNotModelled
        | R::NoAbort
        | R::UnknownFlag(_)
        | R::TransferRegionWithoutRoles
        | R::SplitInJointState
        | R::MergeInJointState
        | R::NotAdjacent
        | R::SchedulerExists
        | R::SchedulerNotFound
        | R::MaxReplicasZero
        | R::IsolationLevel
        | R::TooManyTiflashReplicas { .. }
        | R::Disk { .. }
        | R::Tiup(_)
        | R::NoFile(_)
        | R::WrongFile(_)
        | R::Config(_)
        | R::UnknownAddress(_)
        | R::Limit(_)
        | R::VoterOnTiflash(_) => return None,
    })
}

/// What has to become healthy before the command is accepted, if that is all it lacks.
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

/// What to know about it: a fact, or a command that shows one. What would fix it is looked for in a
/// copy of the cluster, see [`unhealthy`].
pub fn right(refusal: &Refusal) -> &'static str {
    use Refusal as R;
    match refusal {
        R::UnknownStore(_)
        | R::FailedStoreUnknown(_)
        | R::StoreNotInPd(_)
        | R::NoStoreToLimit(_) => "instead-list-stores",
        R::Tiup(fault) => of_tiup(fault),
        R::NoFile(_) | R::WrongFile(_) => "instead-write-file",
        R::Config(fault) => of_config(fault),
        R::UnknownAddress(_) => "instead-list-stores",
        R::Disk { fault: DiskFault::InUse, .. } => "instead-only-stopped",
        R::Disk { fault: DiskFault::IsFailed, .. } => "instead-not-itself",
        R::Disk { fault: DiskFault::StillExists(_) | DiskFault::Overlap(_), .. } => {
            "instead-store-without-keys"
        }
        R::Disk { fault: DiskFault::SameMembers(_) | DiskFault::StillMember(_), .. } => {
            "instead-remove-peer-first"
        }
        R::Disk { .. } => "instead-members",
        R::StoreNotRunning(_) | R::StoreRunning(_) | R::DiskInUse(_) => "instead-see-processes",
        R::StoreBuried(_) => "instead-tombstone-stays",
        R::Fault(fault) => of_fault(fault),
        R::Start(fault) => of_start(fault),
        R::Pd(fault) => of_pd(*fault),
        R::UnknownTable(_) => "instead-list-tables",
        R::Table(fault) => of_table(fault),
        R::LoadTooHigh { .. } => "instead-ask-less",
        R::Limit(_) => "instead-within-limits",
        R::NoStoreSpecified => "instead-name-stores",
        R::RecoveryRunning | R::RecoveryInProgress(_) => "instead-await-recovery",
        R::NoOnlineRecovery | R::RecoveryNotModelled | R::NoAbort | R::UnknownFlag(_) => {
            "instead-other-release"
        }
        R::NoRecoveryRunning => "instead-begin-recovery",
        R::FailedStoreConnected(_) => "instead-only-silent",
        R::TombstonesHoldRegions(_) => "instead-leave-regions",
        R::StoreAlreadyRemoved(_) | R::StoreUnhealthy(_) => "instead-only-up",
        R::StoreDelete { fault, .. } => of_store(*fault, "instead-gone-already"),
        R::StoreCancelDelete { fault, .. } => of_store(*fault, "instead-tombstone-stays"),
        R::TransferRegionWithoutRoles => "instead-roles",
        R::RegionNotInPd(_) | R::NoRegionToDelete(_) => "instead-list-regions",
        R::NoPeerOnStore { .. } | R::PeerOnStore { .. } => "instead-members",
        R::OperatorExists(_) => "instead-await-operator",
        R::NoOperator(_) => "instead-list-operators",
        R::SplitInJointState | R::MergeInJointState => "instead-await-change",
        R::AbnormalPeer(_) => "instead-mend-peers",
        R::NotAdjacent => "instead-neighbour",
        R::NoVoterOnStore { .. } => "instead-only-voters",
        R::CannotBuild { fault, .. } => match fault {
            BuildFault::NoLeader => "instead-quorum",
            BuildFault::InJointState => "instead-await-change",
            BuildFault::NoVoterLeft => "instead-only-voters",
            BuildFault::Unhealthy(_) => "instead-mend-peers",
            BuildFault::AlreadyThere { .. } | BuildFault::NoStep => "instead-members",
        },
        R::SchedulerExists | R::SchedulerNotFound => "instead-list-schedulers",
        R::NoLeader(_) => "instead-quorum",
        R::MaxReplicasZero => "instead-at-least-one",
        R::IsolationLevel => "instead-location-label",
        R::TooManyTiflashReplicas { .. } => "instead-fewer-replicas",
        R::VoterOnTiflash(_) => "instead-learner-there",
    }
}

fn of_tiup(fault: &TiupFault) -> &'static str {
    match fault {
        TiupFault::Unreachable(_) => "instead-tiup-unreachable",
        TiupFault::NotInTopology(_) | TiupFault::LastTikv | TiupFault::PortConflict(..) => {
            "instead-tiup-topology"
        }
        TiupFault::NoStore(_) => "instead-tiup-no-record",
        TiupFault::NoLeaderCount(_) | TiupFault::StartTimeout(_) | TiupFault::NotStopped => {
            "instead-see-processes"
        }
        TiupFault::Busy => "tiup-running",
    }
}

fn of_config(fault: &ConfigFault) -> &'static str {
    use ConfigFault as F;
    match fault {
        F::RatioOutOfRange(_) | F::RatioOrder => "instead-show-config",
        F::InvalidStore(_)
        | F::StoreNotFound(_)
        | F::StoreDestroyed(_)
        | F::NoSuchLabel(_)
        | F::LabelKey(_)
        | F::LabelValue(_) => "instead-list-stores",
        F::StoreRemoved(_) => "instead-tombstone-stays",
        F::SchedulerNotFound | F::EvictBatch => "instead-list-schedulers",
        F::RuleContent(_)
        | F::RuleList(_)
        | F::NoDefaultRule
        | F::DefaultRuleDiffers
        | F::TooManyRules => "instead-show-rules",
        F::NoRoute | F::NotInRelease { .. } => "instead-other-release",
        F::NotSimulated(_) => "instead-not-simulated",
    }
}

fn of_table(fault: &TableFault) -> &'static str {
    match fault {
        TableFault::Exists(_)
        | TableFault::SchemaExists(_)
        | TableFault::Unknown(_)
        | TableFault::UnknownSchema(_) => "instead-list-tables",
        TableFault::PolicyExists(_) | TableFault::UnknownPolicy(_) | TableFault::PolicyInUse(_) => {
            "instead-list-rules"
        }
        TableFault::NoDatabase => "instead-use",
        TableFault::Policy(_) => "instead-policy-options",
        TableFault::NotAscending { .. }
        | TableFault::TooNarrow { .. }
        | TableFault::TooManyRegions
        | TableFault::NoRegions => "instead-split-evenly",
    }
}

fn of_fault(fault: &FaultRefusal) -> &'static str {
    match fault {
        FaultRefusal::SameNodeOnBothSides(_) => "instead-two-groups",
        FaultRefusal::NoRaftWithPd => "instead-link-of-pd",
        FaultRefusal::RateTooHigh { .. } | FaultRefusal::DiskOverfull(_) => "instead-at-most-all",
        FaultRefusal::StorePaused(_)
        | FaultRefusal::StoreNotPaused(_)
        | FaultRefusal::ApplyPaused(_)
        | FaultRefusal::ApplyNotPaused(_) => "instead-see-faults",
    }
}

fn of_start(fault: &StartFault) -> &'static str {
    match fault {
        StartFault::NoVoter { .. } => "instead-voter-needed",
        StartFault::DuplicatedAddress { .. } | StartFault::AddressInUse { .. } => {
            "instead-other-address"
        }
        StartFault::Exists(_) => "instead-other-id",
        StartFault::ClusterIdMismatch { .. } | StartFault::WouldBootstrap(_) => {
            "instead-cluster-id"
        }
        StartFault::Replaced { .. } => "instead-id-now",
    }
}

fn of_pd(fault: PdFault) -> &'static str {
    match fault {
        PdFault::NoLeader | PdFault::Stopped | PdFault::UnreachableFromTidb => "instead-pd-leader",
        PdFault::Running | PdFault::DisksInUse => "instead-see-processes",
        PdFault::NotBootstrapped | PdFault::OtherCluster => "instead-cluster-id",
        PdFault::AlreadyBootstrapped => "instead-empty-pd",
        PdFault::AllocIdTooSmall { .. } => "instead-larger-id",
    }
}

fn of_store(fault: StoreFault, gone: &'static str) -> &'static str {
    match fault {
        StoreFault::NotFound => "instead-list-stores",
        StoreFault::Removed | StoreFault::Destroyed => gone,
        StoreFault::NotOffline => "instead-only-offline",
        StoreFault::NotEnough { .. } => "instead-enough-stores",
        StoreFault::NoLeaderStore => "instead-list-schedulers",
    }
}
