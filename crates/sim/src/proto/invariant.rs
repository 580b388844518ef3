//! Invariants of the cluster, each with its source. A safety invariant holds in every run, with or
//! without faults. A liveness invariant holds once faults have stopped for long enough.
//!
//! A safety violation is a defect of this program, not of a cluster: it is recorded, shown on the
//! page, and fails every test. A liveness violation may be real behavior of TiKV and PD; the sweep
//! calls `liveness_violations` after a cluster has had time to converge.

use std::fmt;

use crate::base::ids::{RegionId, StoreId};

/// Whether an invariant holds at all times or only eventually.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum InvariantKind {
    /// Something bad never happens.
    Safety,
    /// Something good happens in the end.
    Liveness,
}

/// Declares each invariant once, with its variant, name, kind and source.
macro_rules! invariants {
    ($($(#[$doc:meta])* $invariant:ident: $name:literal, $kind:ident, $source:literal;)+) => {
        /// An invariant, by the name that reports of it carry.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Invariant { $($(#[$doc])* $invariant,)+ }

        /// Every invariant, safety first.
        pub const ALL: [Invariant; [$($name),+].len()] = [$(Invariant::$invariant),+];

        impl Invariant {
            /// Its name, e.g. `one leader a term`.
            pub fn name(self) -> &'static str {
                match self { $(Invariant::$invariant => $name,)+ }
            }

            pub fn kind(self) -> InvariantKind {
                match self { $(Invariant::$invariant => InvariantKind::$kind,)+ }
            }

            /// The paper, source file or issue that states the invariant.
            pub fn source(self) -> &'static str {
                match self { $(Invariant::$invariant => $source,)+ }
            }
        }
    };
}

invariants! {
    /// No two peers lead a region in one term; only an unsafe recovery excuses it.
    OneLeaderPerTerm: "one leader a term", Safety, "Raft §5.2";
    /// A leader has every committed entry; a force leader that lacks some says so.
    LeaderCompleteness: "a leader has what is committed", Safety, "Raft §5.4";
    /// All peers apply the same entry at an index.
    StateMachineSafety: "one entry at an index", Safety, "Raft §5.4.3";
    /// A peer's epoch never goes back.
    EpochMonotone: "epochs only grow", Safety, "tikv: store/util.rs:is_epoch_stale";
    /// A peer's commit index never decreases.
    CommitMonotone: "commit never retreats", Safety, "raft-rs: raft_log.rs:commit_to";
    /// No two voters of a region are on one store.
    OneVoterPerStore: "one voter a store", Safety, "tikv: store/util.rs:check_conf_change";
    /// No two leaders of different regions serve a key.
    OneRegionPerKey: "one region a key", Safety, "pd: pkg/core/region_tree.go:overlaps";
    /// When a recovery has finished, every key has a region.
    EveryKeyHasRegion: "every key has a region after recovery", Safety,
        "pd: unsafe_recovery_controller.go:generateCreateEmptyRegionPlan";
    /// Only a change of several members at once makes a joint state, and only an empty one ends it.
    JointByConfChange: "joint states come by conf change", Safety,
        "tikv: fsm/apply.rs:exec_change_peer_v2";
    /// A store never creates a peer again with an ID that it has destroyed.
    DestroyedStaysAway: "a destroyed peer never returns", Safety, "tikv: fsm/store.rs:check_msg";
    /// PD's epoch of a region is one that some peer has reached.
    PdNotAhead: "PD is never ahead of the stores", Safety,
        "pd: pkg/core/region.go:PreCheckPutRegion";
    /// A write that was acknowledged stays, unless a recovery says that it is lost.
    AcknowledgedKept: "acknowledged writes stay", Safety,
        "tikv: fsm/apply.rs answers once an entry is applied; Raft §8";
    /// No region keeps a member that will never answer.
    NoDeadPeers: "no dead peers", Liveness, "tikv#18458, pd#9624, pd: rule_checker.go";
    /// Every table has its TiFlash replicas, as far as live stores suffice.
    TablesAvailable: "tables are available", Liveness, "tidb: ddl_tiflash_api.go; tikv#18440";
    /// Every key is in a region whose leader is on a store in service.
    EveryKeyLed: "every key is led", Liveness, "Raft §5.2; pd: unsafe_recovery_controller.go";
    /// No store that PD knows fails to resolve for longer than `MAX_FAILED_RESOLVES` tries.
    KnownStoresResolve: "known stores are resolved", Liveness, "tikv: raft_client.rs; tikv#17875";
    /// No store in service is on another's blacklist.
    NoLiveStoreBlacklisted: "no live store is blacklisted", Liveness, "tikv#19980, tikv#19993";
    /// No operator runs beyond its timeout.
    OperatorsEnd: "operators end in time", Liveness, "pd: operator.go:CheckTimeout";
    /// No peer hibernates in a region without a leader.
    SleepersWake: "sleeping regions wake", Liveness, "tikv: fsm/peer.rs:on_check_peer_stale_state";
    /// An unsafe recovery finishes or fails.
    RecoveryEnds: "a recovery ends", Liveness, "pd: unsafe_recovery_controller.go:checkTimeout";
}

/// A violation of an invariant, with the region and the store where it was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub invariant: Invariant,
    pub region: Option<RegionId>,
    pub store: Option<StoreId>,
    /// The description, e.g. `region 10 has two leaders in term 7: 12, 13`.
    pub what: String,
}

impl Violation {
    pub(crate) fn in_region(invariant: Invariant, region: RegionId, what: String) -> Violation {
        Violation { invariant, region: Some(region), store: None, what }
    }

    pub(crate) fn on_store(self, store: StoreId) -> Violation {
        Violation { store: Some(store), ..self }
    }

    pub(crate) fn new(invariant: Invariant, what: String) -> Violation {
        Violation { invariant, region: None, store: None, what }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.what)
    }
}

/// Lets tests compare a violation with its description.
impl PartialEq<&str> for Violation {
    fn eq(&self, what: &&str) -> bool {
        self.what == *what
    }
}
