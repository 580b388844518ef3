//! The mechanisms of TiKV and PD with which the answer to the narrator's *Why?* begins.

use sim::health::Code;

use crate::Lang;
use crate::judgement::LeadingFinding;

/// A mechanism that a newcomer has to know in order to understand a headline. The narrator names
/// one only if the run shows it at work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mechanism {
    /// A write is committed by a majority of the voters.
    Majority,
    Election,
    /// Each Region has its replicas on only a few of the stores.
    Spread,
    /// A replica that has missed writes gets them from its leader.
    CatchUp,
    /// PD replaces the replicas of a store that stays silent.
    Replacement,
    /// Such a replacement needs a majority of the Region's voters.
    DownWithoutMajority,
    /// PD keeps the wanted number of replicas, and changes members through operators.
    ReplicaCount,
    /// A Region changes its members through its own log.
    MemberChange,
    /// PD's placement rules say which replicas a Region has.
    Rules,
    /// PD spreads replicas over the stores.
    Balance,
    ScaleIn,
    /// Analytics read from TiFlash, whose replicas are learners.
    TiflashLearners,
    /// PD builds a TiFlash replica by adding learners.
    TiflashReplica,
    DeadLearner,
    UnsafeRecovery,
    /// Unsafe recovery gives up stores, and leaves a Region with a majority alone.
    GiveUp,
    /// Unsafe recovery needs a report from every store that it keeps.
    RecoveryReports,
    /// Unsafe recovery destroys only the learners that are ahead of the forced leader.
    LearnerAhead,
    DiskSpace,
    /// TiDB needs timestamps from PD's leader.
    Timestamps,
    /// PD's records of the stores.
    StoreRecords,
    /// A starting store registers with PD.
    Registration,
    AddressLookup,
    /// A store connects to none that it takes for removed, until it restarts.
    Blacklist,
    /// Clients back off after a failed write.
    Retries,
    SplitAndMerge,
    LeaderTransfer,
    /// PD knows the cluster only from heartbeats.
    Heartbeats,
    /// A write takes effect only when the leader has applied it.
    Apply,
    /// A PD with empty disks belongs to another cluster.
    ClusterId,
    /// TiDB polls the TiFlash stores for a replica's progress.
    Progress,
    /// PD's settings and schedulers decide which changes it orders.
    Scheduling,
    /// A leader answers reads without the log.
    Reads,
    /// TiDB deletes a dropped table's data later.
    GarbageCollection,
}

impl Mechanism {
    /// The mechanism in two plain sentences.
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Mechanism::Majority => "mechanism-majority",
            Mechanism::Election => "mechanism-election",
            Mechanism::Spread => "mechanism-spread",
            Mechanism::CatchUp => "mechanism-catch-up",
            Mechanism::Replacement => "mechanism-replacement",
            Mechanism::DownWithoutMajority => "mechanism-down-without-majority",
            Mechanism::ReplicaCount => "mechanism-replica-count",
            Mechanism::MemberChange => "mechanism-member-change",
            Mechanism::Rules => "mechanism-rules",
            Mechanism::Registration => "mechanism-registration",
            Mechanism::Balance => "mechanism-balance",
            Mechanism::ScaleIn => "mechanism-scale-in",
            Mechanism::TiflashLearners => "mechanism-tiflash-learners",
            Mechanism::TiflashReplica => "mechanism-tiflash-replica",
            Mechanism::DeadLearner => "mechanism-dead-learner",
            Mechanism::UnsafeRecovery => "mechanism-unsafe-recovery",
            Mechanism::GiveUp => "mechanism-give-up",
            Mechanism::RecoveryReports => "mechanism-recovery-reports",
            Mechanism::LearnerAhead => "mechanism-learner-ahead",
            Mechanism::DiskSpace => "mechanism-disk-space",
            Mechanism::Timestamps => "mechanism-timestamps",
            Mechanism::StoreRecords => "mechanism-store-records",
            Mechanism::AddressLookup => "mechanism-address-lookup",
            Mechanism::Blacklist => "mechanism-blacklist",
            Mechanism::Retries => "mechanism-retries",
            Mechanism::SplitAndMerge => "mechanism-split-and-merge",
            Mechanism::LeaderTransfer => "mechanism-leader-transfer",
            Mechanism::Heartbeats => "mechanism-heartbeats",
            Mechanism::Apply => "mechanism-apply",
            Mechanism::ClusterId => "mechanism-cluster-id",
            Mechanism::Progress => "mechanism-progress",
            Mechanism::Scheduling => "mechanism-scheduling",
            Mechanism::Reads => "mechanism-reads",
            Mechanism::GarbageCollection => "mechanism-garbage-collection",
        })
    }

    /// The mechanism behind the finding that the screen reports. `None` if the finding alone does
    /// not show one.
    pub(super) fn for_finding(finding: &LeadingFinding) -> Option<Mechanism> {
        use LeadingFinding as F;
        Some(match finding {
            F::Hopeless | F::Recovering => Mechanism::UnsafeRecovery,
            F::NoMajority { .. } | F::Cut | F::None => Mechanism::Majority,
            F::NoLeader { .. } => Mechanism::Election,
            F::NoSpace { .. } | F::DiskFull(_) | F::LowSpace(_) => Mechanism::DiskSpace,
            F::PdUnavailable => Mechanism::Timestamps,
            F::Unregistered(_) => Mechanism::StoreRecords,
            F::DeadLearners { .. } => Mechanism::DeadLearner,
            F::TiflashMissing { .. } => Mechanism::TiflashReplica,
            F::FewReplicas { .. } | F::DeadMembers { .. } => Mechanism::ReplicaCount,
            F::StoppedMembers { .. } | F::OutOfService(_) => Mechanism::Replacement,
            F::Offline(_) | F::OfflineStuck(_) => Mechanism::ScaleIn,
            F::Behind { .. } => Mechanism::CatchUp,
            F::FailingLookups { .. } => Mechanism::AddressLookup,
            F::Blacklisted { .. } => Mechanism::Blacklist,
            F::Unheard(_) | F::Unreported { .. } => Mechanism::Heartbeats,
            F::Other(Code::PdNoMajority | Code::PdMemberDown) => Mechanism::Timestamps,
            F::Other(Code::RuleUnmet) => Mechanism::Rules,
            F::Other(Code::SchedulingHalted | Code::LimitZero | Code::EvictLeader) => {
                Mechanism::Scheduling
            }
            F::RowsWithoutRegion | F::Other(_) => return None,
        })
    }
}
