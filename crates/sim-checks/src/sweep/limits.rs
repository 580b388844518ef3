//! The known limits of TiKV and PD themselves, for which the sweep does not fail. Each comes with
//! the issue that reports it, or the code that has it. A finding is recognised by its cause
//! ([`super::anomaly`]), never by its seed.

use sim::ReleaseBehaviors;
use sim::release::{
    FailedStoresFrom, ForcedCommit, LearnersOnDemotion, LostPeerRemoval, NotFound, OrphanedPeers,
};

use super::anomaly::Anomaly;

/// A known limit of TiKV or PD, and the release behaviors that have it.
pub struct KnownLimit {
    /// The anomaly by which it shows.
    pub anomaly: Anomaly,
    /// Whether these behaviours have it.
    pub applies: fn(&ReleaseBehaviors) -> bool,
    /// How sure it is that real clusters have it.
    pub evidence: Evidence,
    /// Where it is reported, described, or in the code.
    pub source: &'static str,
    /// The explanation that the sweep prints.
    pub sentence: &'static str,
}

/// How a limit is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// An issue of TiKV or PD reports it.
    Reported,
    /// This project found it, and then saw a running PD do so.
    Seen,
    /// The code of TiKV or PD says so. Nobody has seen it in a running cluster.
    Predicted,
}

impl Evidence {
    /// As the sweep prints it.
    pub fn name(self) -> &'static str {
        match self {
            Evidence::Reported => "reported",
            Evidence::Seen => "seen in PD",
            Evidence::Predicted => "predicted from the code",
        }
    }
}

/// Every anomaly that is no defect of the simulation.
pub const KNOWN_LIMITS: [KnownLimit; 21] = [
    KnownLimit {
        anomaly: Anomaly::TikvCtlMisused,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "tikv: src/server/debug.rs:set_region_tombstone_by_id, recreate_region",
        sentence: "tikv-ctl asks no other store. A forced tombstone stays a member that never \
                   answers, and a recreated Region competes with the replicas that are left.",
    },
    KnownLimit {
        anomaly: Anomaly::DeadAfterFailedRecovery,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "pd: unsafe_recovery_controller.go, TombstoneTiFlashLearner",
        sentence: "A recovery that fails after it has destroyed a TiFlash learner leaves it a \
                   member of its region, on a live store that refuses it.",
    },
    KnownLimit {
        anomaly: Anomaly::RemovalNotSent,
        applies: |behaviors| behaviors.lost_peer_removal != LostPeerRemoval::AtOnce,
        evidence: Evidence::Reported,
        source: "pd#5279",
        sentence: "PD sends the removal of a peer on a store without a record only in answer to a \
                   Region heartbeat, and the operator times out before the next one.",
    },
    KnownLimit {
        anomaly: Anomaly::DeadSurplusVoter,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "pd: rule_checker.go:fixOrphanPeers, builder.go:allowLeader; \
                 tikv: store/peer.rs:check_conf_change",
        sentence: "If several voters are surplus, PD can take out a healthy one first. TiKV \
                   refuses, if the quorum would be left with the dead one; and PD itself finds no \
                   leader, if the other is on an Offline store. Dead members stay.",
    },
    KnownLimit {
        anomaly: Anomaly::DrainedStoreBuried,
        applies: |_| true,
        evidence: Evidence::Seen,
        source: "docs/findings/live-store-tombstone.md",
        sentence: "When a recovery has emptied PD's region cache, a store that is being drained \
                   looks empty and becomes a Tombstone with the peers it still has.",
    },
    KnownLimit {
        anomaly: Anomaly::RecreatedRegionIgnored,
        applies: |_| true,
        evidence: Evidence::Seen,
        source: "docs/findings/recovered-region-refused.md",
        sentence: "A recovery empties PD's region cache and not its storage: the next leader of PD \
                   has the old regions again, and takes those that are of a smaller version for \
                   stale: made anew, of version 1, once their members have changed, or if they \
                   hold all keys; or left behind by a split or merge that is lost.",
    },
    KnownLimit {
        anomaly: Anomaly::OperatorDuringRecovery,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "pd: unsafe_recovery_controller.go:canElectLeader; operator_controller.go:Dispatch",
        sentence: "Operators that run already go on during a recovery. Where one gives a region \
                   its quorum back, nothing is demoted there, and the TiFlash learner that \
                   recovery has destroyed stays a member.",
    },
    KnownLimit {
        anomaly: Anomaly::MovedDuringRecovery,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "pd: unsafe_recovery_controller.go:generateCreateEmptyRegionPlan; \
                 operator_controller.go:Dispatch",
        sentence: "Operators that run already go on during a recovery. If one moves the only \
                   replica of a region from a store that has yet to report to one that has \
                   reported, no report has the region: PD creates an empty one with its keys.",
    },
    KnownLimit {
        anomaly: Anomaly::JudgedByLearner,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "pd: unsafe_recovery_controller.go, buildUpFromReports, canElectLeader",
        sentence: "PD judges a region by its newest report. If that is a TiFlash learner's, with a \
                   change of voters that no voter left has heard of, the region looks as if it \
                   could elect a leader, which by what its voters know it cannot.",
    },
    KnownLimit {
        anomaly: Anomaly::CountsOnDestroyed,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "pd: unsafe_recovery_controller.go, canElectLeader; tikv: fsm/store.rs:check_msg",
        sentence: "PD asks whether the stores of a region's voters have failed, not whether the \
                   voters are there. One that was removed, and destroyed, by a change of members \
                   that was lost with the rest counts as alive; it cannot vote, nor come back \
                   under its id, and recovery leaves the region as it is.",
    },
    KnownLimit {
        anomaly: Anomaly::JointUndetected,
        applies: |behaviors| behaviors.failed_stores_from != FailedStoresFrom::Command,
        evidence: Evidence::Predicted,
        source: "pd: unsafe_recovery_controller.go, getFailedPeers; tikv: fsm/peer.rs:\
                 on_enter_pre_force_leader",
        sentence: "With --auto-detect PD tells TiKV that those members have failed which it would \
                   take out: nobody, where leaving a joint state is all there is to do, as after a \
                   recovery that was interrupted. TiKV then sees a quorum and refuses to force a \
                   leader, until the recovery times out. Naming the stores helps.",
    },
    KnownLimit {
        anomaly: Anomaly::OrphanCountsAsFailed,
        applies: |behaviors| behaviors.orphaned_peers == OrphanedPeers::List,
        evidence: Evidence::Predicted,
        source: "pd#9554; pd: unsafe_recovery_controller.go, getFailedPeers; tikv: fsm/peer.rs:\
                 check_force_leader",
        sentence: "With --auto-detect the store of a member that was never made there counts as \
                   failed, for all regions of the plan. Where it has a voter of another region, \
                   that one's vote is unexpected, and no leader is forced. Naming the stores \
                   helps, if PD still knows them.",
    },
    KnownLimit {
        anomaly: Anomaly::LeftoverUntold,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "tikv: fsm/store.rs:{check_msg, maybe_create_peer}, worker/pd.rs:ValidatePeer",
        sentence: "A peer that missed its removal asks those whom it knows as members. If its \
                   region has merged into another, PD cannot tell, and if the stores that could \
                   are Tombstones nobody can: it stays, and no peer of the other region is made \
                   there.",
    },
    KnownLimit {
        anomaly: Anomaly::NewerTombstone,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "tikv: fsm/store.rs:check_msg; pd: rule_checker.go:{fixRulePeer, fixOrphanPeers}",
        sentence: "A recovery goes on from the epoch of the survivor, which may have missed many \
                   changes of members. A store that has destroyed a peer at a later epoch drops \
                   the Region's messages as stale, so a peer listed there is never created.",
    },
    KnownLimit {
        anomaly: Anomaly::RecoveryNeededRestart,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "tikv: fsm/peer.rs:{check_force_leader, on_unsafe_recovery_wait_apply, \
                 on_enter_pre_force_leader}; pd: unsafe_recovery_controller.go:selectLeader",
        sentence: "A peer that waits for the votes of a store that was not named as failed never \
                   applies its log, and its store does not report until it is restarted. And \
                   if only a TiFlash learner still has the data of a region, PD may choose a new \
                   peer as its leader that never got any, and TiKV refuses; a restart removes it.",
    },
    KnownLimit {
        anomaly: Anomaly::DeadLearner,
        applies: |behaviors| {
            behaviors.learners_on_demotion == LearnersOnDemotion::Keep
                || behaviors.orphaned_peers == OrphanedPeers::Ignore
        },
        evidence: Evidence::Reported,
        source: "tikv#18458, pd#9624, tikv#18440",
        sentence: "Recovery leaves TiFlash learners on failed stores, and those it destroyed on \
                   live ones, among the members; PD cannot replace them.",
    },
    KnownLimit {
        anomaly: Anomaly::BlacklistedLiveStore,
        applies: |behaviors| behaviors.not_found == NotFound::Blacklist,
        evidence: Evidence::Reported,
        source: "tikv#19980",
        sentence: "A store that PD does not know yet, or no more, is blacklisted until restart, \
                   also when it registers a moment later.",
    },
    KnownLimit {
        anomaly: Anomaly::BuriedStoreReturned,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "tikv: src/server/raft_client.rs, tombstone_stores only grows",
        sentence: "Whoever has seen a store as a Tombstone never dials it again until restart, \
                   even if it is let in again after its record was erased; and a store that \
                   recovery did without, returned or never stopped, brings back what it had \
                   replaced.",
    },
    KnownLimit {
        anomaly: Anomaly::RecoveryFailed,
        applies: |behaviors| behaviors.forced_commit == ForcedCommit::AllPeers,
        evidence: Evidence::Reported,
        source: "tikv#18197",
        sentence: "A destroyed TiFlash learner holds back what a force leader commits: its store \
                   never reports, and recovery exceeds its timeout.",
    },
    KnownLimit {
        anomaly: Anomaly::LoopForErasedStore,
        applies: |behaviors| behaviors.not_found != NotFound::Blacklist,
        evidence: Evidence::Reported,
        source: "tikv#17875",
        sentence: "A resolve loop does not look at membership: for an erased store it runs until \
                   the process restarts.",
    },
    KnownLimit {
        anomaly: Anomaly::ReturnedStorePanicked,
        applies: |_| true,
        evidence: Evidence::Predicted,
        source: "tikv/raft-rs: raft_log.rs:commit_to",
        sentence: "A store that comes back after recovery has replaced its peers meets leaders \
                   that contradict its log, and its process ends.",
    },
];

/// The known limit that explains an anomaly under these behaviors; `None` means a failure.
pub fn known_limit(anomaly: Anomaly, behaviors: &ReleaseBehaviors) -> Option<&'static KnownLimit> {
    KNOWN_LIMITS.iter().find(|limit| limit.anomaly == anomaly && (limit.applies)(behaviors))
}
