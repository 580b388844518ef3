//! The causes of harm, as data. The simulation knows the truth, so each is named as what it is: a
//! paused apply is no silent store, and dropped messages are no cut link.

use diagnosis::findings::tiflash::stages::StageStatus;
use sim::fault::{Links, MessageFaults, Node};
use sim::health::Code;
use sim::store::Engine;
use sim::{PdMemberId, RegionId, StoreId};

use super::stores::needs_replacement;
use crate::ClusterView;
use crate::judgement::rules::UnmetRule;
use crate::state::cluster_view::RepairsOff;

/// A fault that is in effect, or a state that the rules of health have found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// PD has lost the cluster's ID, or was given another one.
    PdLostIdentity,
    /// These members of PD cannot be started again.
    PdMembersLost(Vec<PdMemberId>),
    PdMembersStopped(Vec<PdMemberId>),
    Store(StoreTrouble, Vec<StoreId>),
    Link(LinkTrouble, Links),
    /// A store sends nothing to a running one, because it takes that one for a Tombstone.
    Blacklisted {
        from: StoreId,
        to: StoreId,
    },
    /// A store keeps asking PD for the address of a store that PD does not have.
    LookupFails {
        from: StoreId,
        to: StoreId,
    },
    /// PD rejects a leader's reports in favor of this Region from its storage.
    StoredRegion(RegionId),
    Setting(RepairsOff),
    /// Only `count` stores run or can be started, and each of `wanted` replicas needs its own.
    TooFewStores {
        engine: Engine,
        count: u64,
        wanted: u64,
    },
    /// The TiKV stores that run or can be started are in the wrong places for a placement rule.
    UnmetRule(UnmetRule),
    /// Each store of this engine has a replica of the Region already, or cannot take one.
    NoSpareStore(Engine),
    /// PD has no `location-labels`, and so has put too many of a Region's voters into this zone.
    NoLocationLabels {
        zone: String,
    },
    /// A stage of a TiFlash replica is held up by PD or TiDB, as by a missing placement rule.
    Stage(StageStatus),
    /// A finding whose name says all, such as an eviction of leaders.
    Finding(Code),
}

/// What is wrong with a store or with its replicas, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StoreTrouble {
    /// It keeps learners of lost Regions, which overlap the Region that has replaced them.
    OldLearners,
    /// It has destroyed TiFlash learners that their Regions still list.
    DeadLearners,
    MachineLost,
    DiskLost,
    /// It has left the cluster for good, and Regions still list members on it.
    Removed,
    /// It runs without TiKV replicas that their Regions still list.
    DeadReplicas,
    Unmounted,
    Stopped,
    WaitsForPd,
    Paused,
    ApplyPaused,
    DiskFull,
    /// It runs, and PD has no record of it.
    Unregistered,
    /// A force leader commits nothing without the dead learner on this store.
    AwaitedLearner,
    SnapshotsCanceled,
    /// A majority needs its voter, which confirms nothing before its snapshot.
    SnapshotMissing,
    SlowDisk,
    /// Unlike TiKV, it goes on replicating.
    TiflashDiskFull,
    LowSpace,
    /// It is being scaled in, and no other store can take its replicas.
    NoSuccessor,
    /// Unsafe recovery has waited unusually long for its report, and nothing explains that.
    ReportOverdue,
    /// It runs and can reach PD, which has had no heartbeat of it lately.
    Unheard,
}

/// What is wrong with some links, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkTrouble {
    Cut,
    /// This percentage of the selected messages is dropped.
    Dropped(MessageFaults, u64),
    /// Messages take this many milliseconds longer.
    Delayed(u64),
}

impl Cause {
    /// Whether it is about a store or one of its links. A shortage of stores counts if that store
    /// has the same engine, and has to be replaced.
    pub(super) fn concerns(&self, store: StoreId, view: &ClusterView) -> bool {
        let awaits_replacement = |engine| {
            let store = view.matrix.store(store);
            store.is_some_and(|store| store.engine == engine && needs_replacement(store, view))
        };
        match self {
            Cause::Store(_, stores) => stores.contains(&store),
            Cause::Link(_, links) => {
                links.from.iter().chain(&links.to).any(|node| *node == Node::Store(store))
            }
            Cause::Blacklisted { from, to } | Cause::LookupFails { from, to } => {
                *from == store || *to == store
            }
            Cause::TooFewStores { engine, .. } => awaits_replacement(*engine),
            Cause::UnmetRule(_) => awaits_replacement(Engine::TiKv),
            Cause::PdLostIdentity | Cause::PdMembersLost(_) | Cause::PdMembersStopped(_) => false,
            Cause::StoredRegion(_) | Cause::Setting(_) | Cause::Stage(_) | Cause::Finding(_) => {
                false
            }
            Cause::NoSpareStore(_) | Cause::NoLocationLabels { .. } => false,
        }
    }

    /// Whether it only means that PD has no store to put a replica on.
    pub(super) fn is_shortage(&self) -> bool {
        matches!(
            self,
            Cause::TooFewStores { .. }
                | Cause::UnmetRule(_)
                | Cause::Store(StoreTrouble::NoSuccessor, _)
        )
    }

    /// Whether it only takes voters out of their Regions, which an election makes up for.
    pub(crate) fn is_absence(&self) -> bool {
        use StoreTrouble::{DiskLost, MachineLost, Paused, Removed, Stopped};
        if let Cause::Link(LinkTrouble::Dropped(faults, 100), _) = self {
            return faults.kind.is_none();
        }
        matches!(
            self,
            Cause::Store(MachineLost | DiskLost | Removed | Stopped | Paused, _)
                | Cause::Link(LinkTrouble::Cut, _)
        )
    }

    /// Whether it cuts stores off from PD, and from nothing else.
    pub(crate) fn is_cut_from_pd(&self) -> bool {
        matches!(self, Cause::Link(LinkTrouble::Cut, links)
            if links.from == [Node::Pd] || links.to == [Node::Pd])
    }

    /// The finding whose name says this cause in two or three words.
    pub(crate) fn code(&self) -> Code {
        use StoreTrouble as T;
        match self {
            Cause::PdLostIdentity => Code::PdNotBootstrapped,
            Cause::PdMembersLost(_) | Cause::PdMembersStopped(_) => Code::PdMemberDown,
            Cause::Store(trouble, _) => match trouble {
                T::OldLearners | T::DeadLearners | T::AwaitedLearner => Code::DeadLearner,
                T::Removed | T::DeadReplicas => Code::DeadPeer,
                T::MachineLost | T::DiskLost | T::Unmounted | T::Stopped | T::WaitsForPd => {
                    Code::StoreDown
                }
                T::Paused | T::ReportOverdue | T::Unheard => Code::StoreDown,
                T::ApplyPaused | T::SnapshotMissing => Code::PendingPeer,
                T::DiskFull => Code::DiskFull,
                T::Unregistered => Code::StoreUnregistered,
                T::SnapshotsCanceled => Code::SnapshotCanceled,
                T::SlowDisk => Code::StoreSlow,
                T::TiflashDiskFull | T::LowSpace => Code::LowSpace,
                T::NoSuccessor => Code::StoreOffline,
            },
            Cause::Link(..) => Code::NetworkFault,
            Cause::Blacklisted { .. } => Code::StoreBlacklisted,
            Cause::LookupFails { .. } => Code::AddressLookup,
            Cause::StoredRegion(_) => Code::RegionRefused,
            Cause::Setting(RepairsOff::Halted) => Code::SchedulingHalted,
            Cause::Setting(RepairsOff::LimitZero) => Code::LimitZero,
            Cause::TooFewStores { engine: Engine::TiKv, .. } | Cause::NoSpareStore(_) => {
                Code::FewReplicas
            }
            Cause::TooFewStores { .. } | Cause::Stage(_) => Code::TiflashMissing,
            Cause::UnmetRule(_) | Cause::NoLocationLabels { .. } => Code::RuleUnmet,
            Cause::Finding(code) => *code,
        }
    }
}
