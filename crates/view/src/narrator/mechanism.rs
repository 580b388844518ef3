//! The mechanisms of TiKV and PD with which the answer to the narrator's *Why?* begins.

use sim::health::Code;

use crate::Lang;
use crate::judgement::{Cause, Explanation, Harm, Outage, OutageKind, StoreTrouble, TiflashHarm};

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
    /// A TiKV store with a full disk refuses writes.
    DiskSpace,
    /// PD avoids a store that is short of space. That is all that a full TiFlash store causes.
    LowSpace,
    /// A replica confirms a write only after it has saved it.
    SlowDisk,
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
            Mechanism::LowSpace => "mechanism-low-space",
            Mechanism::SlowDisk => "mechanism-slow-disk",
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

    /// The mechanism behind an explanation's gravest cause, or else behind its harm.
    pub(super) fn for_explanation(found: &Explanation) -> Option<Mechanism> {
        let of_cause = found.causes.first().and_then(Mechanism::for_cause);
        Some(match &found.harm {
            Harm::DataLost | Harm::Recovering => Mechanism::UnsafeRecovery,
            Harm::Tiflash(TiflashHarm::QueriesFail, _) => Mechanism::TiflashLearners,
            Harm::Outage(Outage::Regions(failing)) => match failing.kind {
                OutageKind::NoMajority | OutageKind::Stalled => {
                    of_cause.unwrap_or(Mechanism::Majority)
                }
                OutageKind::NoSpace => Mechanism::DiskSpace,
                OutageKind::Election => Mechanism::Election,
                OutageKind::Unreported => Mechanism::Heartbeats,
                OutageKind::AwaitsOtherSite | OutageKind::Other(_) => return None,
            },
            _ if of_cause.is_some() => return of_cause,
            Harm::Outage(Outage::NoTimestamps) => Mechanism::Timestamps,
            Harm::Tiflash(..) => Mechanism::TiflashReplica,
            Harm::AbsentReplicas { are_dead: false, .. } => Mechanism::Replacement,
            Harm::FewVoters { .. } | Harm::AbsentReplicas { .. } => Mechanism::ReplicaCount,
            Harm::Behind(_) => Mechanism::CatchUp,
            Harm::Unreported(_) | Harm::Degraded(Code::StoreDown) => Mechanism::Heartbeats,
            Harm::ScaleIn { .. } => Mechanism::ScaleIn,
            Harm::Degraded(Code::NetworkFault) => Mechanism::Majority,
            Harm::Outage(Outage::Other(_)) | Harm::Degraded(_) => return None,
        })
    }

    /// `None` for a cause that works through the mechanism of its harm, as a stopped store does.
    pub(super) fn for_cause(cause: &Cause) -> Option<Mechanism> {
        use StoreTrouble as T;
        Some(match cause {
            _ if cause.is_cut_from_pd() => Mechanism::Heartbeats,
            Cause::PdLostIdentity => Mechanism::ClusterId,
            Cause::PdMembersLost(_) | Cause::PdMembersStopped(_) => Mechanism::Timestamps,
            Cause::Store(T::DeadLearners, _) => Mechanism::DeadLearner,
            Cause::Store(T::WaitsForPd, _) => Mechanism::Registration,
            Cause::Store(T::ApplyPaused, _) => Mechanism::Apply,
            Cause::Store(T::DiskFull, _) => Mechanism::DiskSpace,
            Cause::Store(T::TiflashDiskFull | T::LowSpace, _) => Mechanism::LowSpace,
            Cause::Store(T::SlowDisk, _) => Mechanism::SlowDisk,
            Cause::Store(T::Unregistered, _) => Mechanism::StoreRecords,
            Cause::Blacklisted { .. } => Mechanism::Blacklist,
            Cause::LookupFails { .. } => Mechanism::AddressLookup,
            Cause::Setting(_) | Cause::Finding(Code::LimitZero | Code::EvictLeader) => {
                Mechanism::Scheduling
            }
            Cause::UnmetRule(_) | Cause::Finding(Code::RuleUnmet) => Mechanism::Rules,
            Cause::Store(..) | Cause::Link(..) | Cause::StoredRegion(_) => return None,
            Cause::TooFewStores { .. } | Cause::NoSpareStore(_) => return None,
            Cause::NoLocationLabels { .. } | Cause::Stage(_) | Cause::Finding(_) => return None,
        })
    }
}
