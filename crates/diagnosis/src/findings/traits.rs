//! The properties of each kind of finding that safety checks and simulated cures depend on. The
//! match is exhaustive, so that a new code has to be classified.

use sim::health::Code;

/// The properties of one kind of finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CodeTraits {
    /// Whether `--before` may still count on the running voters of the finding's stores. That holds
    /// for notes, for stores that are only emptied or get nothing new, for faults that hold back PD
    /// or concern no voter, and for silent stores and members of PD, which are counted by their own
    /// state.
    pub voters_can_vote: bool,
    /// Whether a simulation made from the cluster's files always has the fault too.
    pub is_reproducible: bool,
    /// Whether a cure that gives up no store only brings processes, links or disk space back.
    pub cure_restores: bool,
}

impl CodeTraits {
    /// Classifies a code. When in doubt, `false` is the cautious answer for each property.
    pub fn from_code(code: Code) -> CodeTraits {
        match code {
            Code::StoreDown => {
                CodeTraits { voters_can_vote: true, is_reproducible: true, cure_restores: true }
            }
            Code::LowSpace | Code::StoreOffline | Code::SchedulingHalted | Code::LimitZero => {
                CodeTraits { voters_can_vote: true, is_reproducible: true, cure_restores: false }
            }
            Code::PdMemberDown => {
                CodeTraits { voters_can_vote: true, is_reproducible: false, cure_restores: true }
            }
            Code::PdNoMajority
            | Code::RecoveryRunning
            | Code::RecoveryFailed
            | Code::TiflashMissing
            | Code::OfflineAtRisk
            | Code::StartRefused
            | Code::EvictLeader
            | Code::ToolError
            | Code::OperatorRunning
            | Code::PdLeaderNew
            | Code::StoreRestarted
            | Code::MixedReleases
            | Code::SharedMachine
            | Code::IsolationIgnored
            | Code::UnevenStores
            | Code::StoreWithoutLeaders
            | Code::StoreWithoutRule
            | Code::GivenUpNodeDeployed
            | Code::NodeDown
            | Code::OtherNodeDown
            | Code::BalancerMissing
            | Code::SchedulerPaused
            | Code::SlowStoreEvicted
            | Code::WorkStuck
            | Code::PdMembersDiffer
            | Code::SettingsDisagree
            | Code::LeftoverRule
            | Code::NodeToPrune
            | Code::EmptyRegions
            | Code::RecoveryDamage
            | Code::OperatorTimeout
            | Code::TombstoneKept
            | Code::RemovedStoreErrors
            | Code::SurplusPeers
            | Code::UnexplainedErrors
            | Code::PastErrors
            | Code::OutOfScope => {
                CodeTraits { voters_can_vote: true, is_reproducible: false, cure_restores: false }
            }
            Code::NoMajority | Code::DiskFull => {
                CodeTraits { voters_can_vote: false, is_reproducible: true, cure_restores: true }
            }
            Code::DeadLearner | Code::FewReplicas | Code::DeadPeer | Code::RuleUnmet => {
                CodeTraits { voters_can_vote: false, is_reproducible: true, cure_restores: false }
            }
            Code::RecoveryHangs
            | Code::PdUnavailable
            | Code::StoreUnregistered
            | Code::NetworkFault
            | Code::StoreBlacklisted => {
                CodeTraits { voters_can_vote: false, is_reproducible: false, cure_restores: true }
            }
            Code::PdNotBootstrapped
            | Code::WritesRefused
            | Code::NoLeader
            | Code::RowsWithoutRegion
            | Code::RegionRefused
            | Code::AddressUnusable
            | Code::AddressShared
            | Code::TiflashBehind
            | Code::RegionUnreported
            | Code::DownPeer
            | Code::SnapshotCanceled
            | Code::PendingPeer
            | Code::StoreSlow
            | Code::AddressLookup
            | Code::PdNoRegions
            | Code::GivenUpStoreRuns
            | Code::FatalError
            | Code::NoSpaceLeft
            | Code::StorePanic => {
                CodeTraits { voters_can_vote: false, is_reproducible: false, cure_restores: false }
            }
        }
    }
}
