//! Classifies what is wrong with a cluster at the end of a random run. Each violated invariant is
//! traced to an [`Anomaly`] that names its cause, so that [`super::limits`] can tell the known
//! limits of TiKV and PD from defects of the simulation.
//!
//! A dead peer is a member that will never answer. A store is given up when it is declared failed
//! for good, and has returned if it runs again afterwards.

use sim::sorted::{SortedMap, SortedSet};
use std::fmt;

use sim::event::{DestroyReason, EventKind, RecoveryStage, ResolveVerdict};
use sim::invariants::{self, Invariant, Violation};
use sim::message::GetStoreError;
use sim::pd::records::stores::StoreRecord;
use sim::raftstore::{PD_HEARTBEAT_MS, STALE_CHECK_MS, Store};
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreState, StoreStatus};
use sim::{Cluster, DeadReason, RegionId, StoreId};

use super::detection::auto_detect_mistake;

/// A kind of failure at the end of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Anomaly {
    /// A safety invariant was broken: a defect of this program.
    BrokenInvariant(Invariant),
    /// A store panicked on a contradictory log, although no given-up store had returned.
    Panicked,
    /// A given-up store returned with its old peers, and panicked on the log of their replacements.
    ReturnedStorePanicked,
    /// A region keeps a TiFlash learner that will never answer.
    DeadLearner,
    /// A recovery that failed had destroyed a TiFlash learner, which stays a member.
    DeadAfterFailedRecovery,
    /// A region keeps another member that will never answer.
    DeadPeer,
    /// A region has more voters than the rules ask for, and the one that will never answer stays.
    DeadSurplusVoter,
    /// A member on a store without a record stays, because PD does not send its removal.
    RemovalNotSent,
    /// A running store stays blacklisted, because PD once did not know it.
    BlacklistedLiveStore,
    /// A running store stays blacklisted, because it once was a Tombstone.
    BuriedStoreReturned,
    /// A recovery failed although every store that it counted on was there, until those that had
    /// not reported were restarted.
    RecoveryNeededRestart,
    /// A recovery failed although every store that it counted on was there and newly started.
    RecoveryFailed,
    /// PD marked a store as Tombstone that was being drained and still had peers.
    DrainedStoreBuried,
    /// PD rejects a region that a recovery has created, as older than the one that it replaced.
    RecreatedRegionIgnored,
    /// An operator that ran on during a recovery gave a region its quorum back, so that the
    /// recovery left the members that it had destroyed.
    OperatorDuringRecovery,
    /// An operator that ran on during a recovery moved a region to a store that had reported
    /// already. No report had the region, and the recovery made an empty one with its keys.
    MovedDuringRecovery,
    /// A learner has a newer member list than any voter, and PD's recovery goes by that.
    JudgedByLearner,
    /// A region's quorum includes a voter that its store has destroyed, and PD counts it as alive.
    CountsOnDestroyed,
    /// A recovery that detects failed stores by itself named none for a region which only has to
    /// leave its joint state, and TiKV saw a quorum there.
    JointUndetected,
    /// A recovery with `--auto-detect` took a live store for failed, since that had yet to create
    /// a peer of another region. The store's vote then fails the force leader's election.
    OrphanCountsAsFailed,
    /// A peer has missed its removal and no store can tell it, so it blocks a new peer's keys.
    LeftoverUntold,
    /// A recovery took a Region back to an epoch before a store's tombstone of it, so that store
    /// refuses a new peer.
    NewerTombstone,
    /// `tikv-ctl` removed a peer that was still a member, or recreated a Region that had replicas.
    TikvCtlMisused,
    /// A recovery never came to its end.
    RecoveryStuck,
    /// A table never got the TiFlash replicas that live stores suffice for.
    TableUnavailable,
    /// Some keys belong to no region that has a leader.
    KeysWithoutLeader,
    /// A store that PD knows is resolved again and again without success.
    KnownStoreUnresolved,
    OperatorStuck,
    /// A region hibernates without a leader.
    RegionAsleep,
    /// A resolve loop still runs for a store whose record was erased.
    LoopForErasedStore,
}

impl Anomaly {
    /// Its name, as the sweep prints it.
    pub fn name(self) -> &'static str {
        match self {
            Anomaly::BrokenInvariant(invariant) => invariant.name(),
            Anomaly::Panicked => "store panicked",
            Anomaly::ReturnedStorePanicked => "returned store panicked",
            Anomaly::DeadLearner => "dead learner",
            Anomaly::DeadAfterFailedRecovery => "dead learner after a failed recovery",
            Anomaly::DeadPeer => "dead peer",
            Anomaly::DeadSurplusVoter => "dead surplus voter",
            Anomaly::RemovalNotSent => "removal of a lost peer not sent",
            Anomaly::BlacklistedLiveStore => "running store blacklisted",
            Anomaly::BuriedStoreReturned => "returned store blacklisted",
            Anomaly::RecoveryNeededRestart => "recovery needed a restart",
            Anomaly::RecoveryFailed => "recovery failed",
            Anomaly::DrainedStoreBuried => "Offline store became Tombstone with peers",
            Anomaly::RecreatedRegionIgnored => "recovered Region rejected by PD",
            Anomaly::OperatorDuringRecovery => "operator finished during recovery",
            Anomaly::MovedDuringRecovery => "Region moved during recovery and replaced",
            Anomaly::JudgedByLearner => "Region judged by a learner",
            Anomaly::CountsOnDestroyed => "destroyed voter counted in the quorum",
            Anomaly::JointUndetected => "joint state not detected",
            Anomaly::OrphanCountsAsFailed => "running store counted as failed",
            Anomaly::LeftoverUntold => "stale peer not removed",
            Anomaly::NewerTombstone => "recovered Region older than a tombstone",
            Anomaly::TikvCtlMisused => "tikv-ctl used on a live Region",
            Anomaly::RecoveryStuck => "recovery stuck",
            Anomaly::TableUnavailable => "table unavailable",
            Anomaly::KeysWithoutLeader => "keys without leader",
            Anomaly::KnownStoreUnresolved => "known store unresolved",
            Anomaly::OperatorStuck => "operator stuck",
            Anomaly::RegionAsleep => "region asleep",
            Anomaly::LoopForErasedStore => "loop for an erased store",
        }
    }
}

/// An anomaly, and where it occurred.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SweepFinding {
    pub anomaly: Anomaly,
    /// The details, e.g. `region 10 keeps 13 on store 4, which is a Tombstone`.
    pub details: String,
}

impl fmt::Display for SweepFinding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.anomaly.name(), self.details)
    }
}

/// How long PD's region cache may stay incomplete after a reset: a hibernated leader reports only
/// after its stale check, every five minutes.
const REFILL_MS: u64 = STALE_CHECK_MS + PD_HEARTBEAT_MS;

/// The anomalies of a cluster that has had time to converge. A violation that only follows from
/// another one is left out.
pub(super) fn find_anomalies(cluster: &Cluster) -> Vec<SweepFinding> {
    let mut findings = Vec::new();
    for violation in cluster.violations() {
        let anomaly = Anomaly::BrokenInvariant(violation.invariant);
        findings.push(SweepFinding { anomaly, details: violation.to_string() });
    }
    findings.extend(panics(cluster));

    let liveness_violations = invariants::liveness_violations(cluster);
    let root_causes = RootCauses::new(cluster, &liveness_violations);
    for violation in &liveness_violations {
        let anomaly = match root_causes.explain(cluster, violation) {
            Some(Explained::By(anomaly)) => anomaly,
            Some(Explained::ByAnother) => continue,
            None => classify_violation(violation, cluster),
        };
        findings.push(SweepFinding { anomaly, details: violation.to_string() });
    }

    findings.extend(tombstone_while_drained(cluster));
    findings.extend(resolve_loops_for_erased_stores(cluster));
    for [a, b] in invariants::replaced_while_moved(cluster) {
        let anomaly = if cluster.is_edited(a) || cluster.is_edited(b) {
            Anomaly::TikvCtlMisused
        } else if root_causes.replaced_while_led.contains(&a)
            || root_causes.replaced_while_led.contains(&b)
        {
            Anomaly::BuriedStoreReturned
        } else {
            Anomaly::MovedDuringRecovery
        };
        findings.push(SweepFinding { anomaly, details: format!("regions {a} and {b} share keys") });
    }
    findings
}

/// Whether the Region's running operator is one that PD did not send.
fn is_removal_unsent(cluster: &Cluster, violation: &Violation) -> bool {
    let operator = violation.region.and_then(|region| cluster.pd().operator(region));
    operator.is_some_and(|operator| {
        cluster.events().iter().any(|event| {
            matches!(event.kind, EventKind::OperatorNotSent { .. })
                && event.causes.contains(&operator.created_by)
        })
    })
}

/// The anomaly for a violation that no root cause explains. For a dead peer it names the reason
/// why PD has not removed it.
fn classify_violation(violation: &Violation, cluster: &Cluster) -> Anomaly {
    match violation.invariant {
        Invariant::NoDeadPeers if was_repaired_by_operator(cluster, violation.region) => {
            Anomaly::OperatorDuringRecovery
        }
        Invariant::NoDeadPeers if is_removal_unsent(cluster, violation) => Anomaly::RemovalNotSent,
        Invariant::NoDeadPeers if has_dead_surplus_voter(cluster, violation.region) => {
            Anomaly::DeadSurplusVoter
        }
        Invariant::NoDeadPeers if is_blocked_by_stale_peer(cluster, violation) => {
            Anomaly::LeftoverUntold
        }
        Invariant::NoDeadPeers if is_tiflash(cluster, violation.store) => {
            if has_any_recovery_failed(cluster) {
                Anomaly::DeadAfterFailedRecovery
            } else {
                Anomaly::DeadLearner
            }
        }
        Invariant::NoDeadPeers if meets_newer_tombstone(cluster, violation.region) => {
            Anomaly::NewerTombstone
        }
        Invariant::NoDeadPeers => Anomaly::DeadPeer,
        Invariant::TablesAvailable => Anomaly::TableUnavailable,
        Invariant::EveryKeyLed => classify_leaderless(cluster, violation.region),
        Invariant::KnownStoresResolve => Anomaly::KnownStoreUnresolved,
        Invariant::NoLiveStoreBlacklisted => match violation.store {
            Some(store) => classify_blacklisted(cluster, store),
            None => Anomaly::BuriedStoreReturned,
        },
        Invariant::OperatorsEnd => Anomaly::OperatorStuck,
        Invariant::SleepersWake => Anomaly::RegionAsleep,
        Invariant::RecoveryEnds => Anomaly::RecoveryStuck,
        Invariant::OneLeaderPerTerm
        | Invariant::LeaderCompleteness
        | Invariant::StateMachineSafety
        | Invariant::EpochMonotone
        | Invariant::CommitMonotone
        | Invariant::OneVoterPerStore
        | Invariant::OneRegionPerKey
        | Invariant::EveryKeyHasRegion
        | Invariant::JointByConfChange
        | Invariant::DestroyedStaysAway
        | Invariant::PdNotAhead
        | Invariant::AcknowledgedKept => Anomaly::BrokenInvariant(violation.invariant),
    }
}

/// The reason why a region has no leader.
fn classify_leaderless(cluster: &Cluster, region: Option<RegionId>) -> Anomaly {
    if is_judged_by_learner(cluster, region) {
        return Anomaly::JudgedByLearner;
    }
    if counts_on_destroyed(cluster, region) {
        return Anomaly::CountsOnDestroyed;
    }
    region.and_then(|id| auto_detect_mistake(cluster, id)).unwrap_or(Anomaly::KeysWithoutLeader)
}

fn is_tiflash(cluster: &Cluster, store: Option<StoreId>) -> bool {
    let store = store.and_then(|id| cluster.store(id));
    store.is_some_and(|store| store.meta().engine == Engine::TiFlash)
}

fn has_any_recovery_failed(cluster: &Cluster) -> bool {
    let failed = RecoveryStage::Failed;
    cluster.events().iter().any(
        |event| matches!(&event.kind, EventKind::RecoveryStage { stage, .. } if *stage == failed),
    )
}

/// Whether the region has more voters than `max-replicas`, and one of them is dead or on an Offline
/// store. PD cannot repair that.
fn has_dead_surplus_voter(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(region) = region.and_then(|id| cluster.newest_region(id)) else { return false };
    let voters = || region.peers.iter().filter(|peer| peer.role == PeerRole::Voter);
    let is_offline = |store: StoreId| {
        let record = cluster.pd().stores().get(&store);
        record.is_some_and(|record| record.state == StoreState::Offline)
    };
    let is_stuck =
        |peer: &Peer| cluster.dead_reason(region.id, *peer).is_some() || is_offline(peer.store);
    voters().count() as u64 > cluster.pd().max_replicas() && voters().any(is_stuck)
}

/// Whether a recovery destroyed a member of the region and proposed no demotion there afterwards,
/// since an operator had changed its members meanwhile.
fn was_repaired_by_operator(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(region) = region.and_then(|id| cluster.newest_region(id)) else { return false };
    let events = cluster.events();
    let destroys_member = |kind: &EventKind| {
        matches!(kind, EventKind::PeerDestroyed { peer, why: DestroyReason::Recovery, .. }
            if region.peer(*peer).is_some())
    };
    let Some(destruction) = events.iter().rposition(|event| destroys_member(&event.kind)) else {
        return false;
    };

    let later_events = || events[destruction..].iter().map(|event| &event.kind);
    let mut during_recovery = later_events().take_while(|kind| !ends_recovery(kind));
    during_recovery.any(|kind| is_member_change_of(kind, region.id))
        && !later_events().any(|kind| is_demotion_of(kind, region.id))
}

fn ends_recovery(kind: &EventKind) -> bool {
    matches!(kind, EventKind::RecoveryStage { stage, .. } if !stage.is_running())
}

fn is_demotion_of(kind: &EventKind, id: RegionId) -> bool {
    matches!(kind, EventKind::DemotionProposed { region, .. } if *region == id)
}

fn is_member_change_of(kind: &EventKind, id: RegionId) -> bool {
    matches!(kind, EventKind::MembershipChanged { region, .. } if region.id == id)
}

/// Whether a running TiFlash learner has a newer epoch of the region than any running TiKV peer.
fn is_judged_by_learner(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(region) = region else { return false };
    let newest_on = |engine| {
        let stores = cluster.stores().filter(|store| store.meta().engine == engine);
        let running = stores.filter(|store| store.is_running());
        running.filter_map(|store| store.peer(region)).map(|peer| peer.region().epoch).max()
    };
    newest_on(Engine::TiFlash) > newest_on(Engine::TiKv)
}

/// Whether a stale peer of another region keeps the dead peer from being created on its store: it
/// has overlapping keys, no leader, and no way to learn of its removal.
fn is_blocked_by_stale_peer(cluster: &Cluster, dead: &Violation) -> bool {
    let region = dead.region.and_then(|id| cluster.newest_region(id));
    let store = dead.store.and_then(|id| cluster.store(id)).filter(|store| store.is_running());
    let (Some(region), Some(store)) = (region, store) else { return false };
    store.peers().any(|peer| {
        let other = peer.region();
        other.id != region.id
            && other.overlaps(region)
            && cluster.leader_of(other.id).is_none()
            && !cluster.would_learn_of_removal(other.id, store.id())
    })
}

/// Whether a member cannot be created, because its store has destroyed an earlier peer at a later
/// epoch than the Region has now. PD keeps the other dead members while it waits for that one.
fn meets_newer_tombstone(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(current) = region.and_then(|id| cluster.newest_region(id)) else { return false };
    let was_member_later = |destroyed| {
        // The current epoch counts only if it no longer lists the peer.
        let is_later = |epoch| {
            epoch > current.epoch || (epoch == current.epoch && current.peer(destroyed).is_none())
        };
        cluster.events().iter().any(|event| {
            matches!(&event.kind, EventKind::MembershipChanged { region, .. }
                if region.id == current.id && is_later(region.epoch)
                    && region.peer(destroyed).is_some())
        })
    };
    current.peers.iter().any(|member| {
        let Some(store) = cluster.store(member.store) else { return false };
        store.is_running()
            && store.peer(current.id).is_none()
            && store.tombstone_of(current.id).is_some_and(was_member_later)
    })
}

/// Whether the live voters are no majority, but would be with those that running stores have
/// destroyed.
fn counts_on_destroyed(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(region) = region.and_then(|id| cluster.newest_region(id)) else { return false };
    let voters = || region.peers.iter().filter(|peer| peer.role == PeerRole::Voter);
    let reason = |peer: &&Peer| cluster.dead_reason(region.id, **peer);
    let live = voters().filter(|peer| reason(peer).is_none()).count();
    let destroyed = voters().filter(|peer| reason(peer) == Some(DeadReason::NoPeerOnStore)).count();
    let is_majority = |count: usize| 2 * count > voters().count();
    !is_majority(live) && is_majority(live + destroyed)
}

/// Whether another store blacklisted this one because PD did not know it.
fn was_unknown(cluster: &Cluster, store: StoreId) -> bool {
    cluster.events().iter().any(|event| {
        matches!(&event.kind, EventKind::ResolveFailed {
            target,
            error: GetStoreError::NotFound,
            verdict: ResolveVerdict::Blacklisted,
            ..
        } if *target == store)
    })
}

/// The reason why a running store is on a blacklist.
fn classify_blacklisted(cluster: &Cluster, store: StoreId) -> Anomaly {
    if was_unknown(cluster, store) {
        Anomaly::BlacklistedLiveStore
    } else {
        Anomaly::BuriedStoreReturned
    }
}

/// The running Offline stores that a store in service has blacklisted.
fn blacklisted_offline_stores(cluster: &Cluster) -> SortedSet<StoreId> {
    let state = |store: StoreId| cluster.pd().stores().get(&store).map(|record| record.state);
    let is_in_service = |store: &&Store| {
        store.is_running() && state(store.id()).is_some_and(|state| state != StoreState::Tombstone)
    };
    let is_running = |id: &StoreId| cluster.store(*id).is_some_and(Store::is_running);
    let in_service = cluster.stores().filter(is_in_service);
    let blacklisted = in_service.flat_map(|store| store.client().blacklist());
    blacklisted.filter(|id| state(*id) == Some(StoreState::Offline) && is_running(id)).collect()
}

/// The conditions in a cluster from which other violations follow.
struct RootCauses {
    /// Running stores that another store has blacklisted.
    blacklisted: SortedSet<StoreId>,
    /// Running Offline stores that another store has blacklisted.
    blacklisted_offline: SortedSet<StoreId>,
    /// Given-up stores that run again, or that PD has admitted again.
    returned: SortedSet<StoreId>,
    /// Whether the last recovery has failed and counted on one of these.
    failed_with_returned: bool,
    /// Regions that PD rejects as stale, and the replaced ones that it keeps instead.
    rejected_by_pd: SortedSet<RegionId>,
    /// Regions that keep a dead peer.
    with_dead_peers: SortedSet<RegionId>,
    /// Those of them with a dead peer on TiFlash.
    with_dead_learners: SortedSet<RegionId>,
    /// Regions without a leader.
    leaderless: SortedSet<RegionId>,
    /// Regions that a recovery has replaced, although they had a leader on a Tombstone store.
    replaced_while_led: SortedSet<RegionId>,
}

/// How a root cause accounts for a violation.
enum Explained {
    /// The violation is a symptom of this anomaly.
    By(Anomaly),
    /// The violation follows from another one, which is reported itself.
    ByAnother,
}

impl RootCauses {
    /// Finds the root causes, given the violated liveness invariants.
    fn new(cluster: &Cluster, violations: &[Violation]) -> RootCauses {
        let violations_of =
            |invariant| violations.iter().filter(move |violation| violation.invariant == invariant);
        let regions_violating =
            |invariant| violations_of(invariant).filter_map(|violation| violation.region).collect();
        let blacklisted = violations_of(Invariant::NoLiveStoreBlacklisted);
        let dead_on_tiflash = violations_of(Invariant::NoDeadPeers)
            .filter(|violation| is_tiflash(cluster, violation.store));
        let has_recovery_failed = cluster.pd().recovery().stage() == RecoveryStage::Failed;
        RootCauses {
            blacklisted: blacklisted.filter_map(|violation| violation.store).collect(),
            blacklisted_offline: blacklisted_offline_stores(cluster),
            returned: returned_stores(cluster),
            failed_with_returned: has_recovery_failed && recovery_hears_replaced_peers(cluster),
            rejected_by_pd: regions_rejected_by_pd(cluster),
            with_dead_peers: regions_violating(Invariant::NoDeadPeers),
            with_dead_learners: dead_on_tiflash.filter_map(|violation| violation.region).collect(),
            leaderless: regions_violating(Invariant::EveryKeyLed),
            replaced_while_led: regions_replaced_while_led(cluster),
        }
    }

    /// How a root cause accounts for a liveness violation; `None` if none does.
    fn explain(&self, cluster: &Cluster, violation: &Violation) -> Option<Explained> {
        let Some(region) = violation.region else {
            return self.explain_without_region(cluster, violation.invariant);
        };
        if cluster.is_edited(region) {
            return Some(Explained::By(Anomaly::TikvCtlMisused));
        }
        let is_about_table = violation.invariant == Invariant::TablesAvailable;
        let is_only_in_pd = is_about_table && cluster.newest_region(region).is_none();
        let lacks_leader = violation.invariant == Invariant::EveryKeyLed;
        if (lacks_leader || is_only_in_pd) && self.failed_with_returned {
            return Some(Explained::By(Anomaly::BuriedStoreReturned));
        }

        // A member is on a blacklisted or returned store.
        let members = cluster.newest_region(region).map_or(&[][..], |region| &region.peers);
        let has_member_on =
            |stores: &SortedSet<StoreId>| members.iter().any(|peer| stores.contains(&peer.store));
        if has_member_on(&self.blacklisted) {
            return Some(Explained::ByAnother);
        }
        if let Some(member) =
            members.iter().find(|member| self.blacklisted_offline.contains(&member.store))
        {
            return Some(Explained::By(classify_blacklisted(cluster, member.store)));
        }
        let is_brought_back = !self.returned.is_empty() && cluster.may_have_two_leaders(region);
        if has_member_on(&self.returned)
            || is_brought_back
            || overlaps_replaced_region(cluster, region)
        {
            return Some(Explained::By(Anomaly::BuriedStoreReturned));
        }

        // The region competes with one from before or after a recovery.
        if self.rejected_by_pd.contains(&region) {
            return Some(Explained::By(Anomaly::RecreatedRegionIgnored));
        }
        if self.replaced_while_led.contains(&region) {
            return Some(Explained::By(Anomaly::BuriedStoreReturned));
        }

        // The region has another violation, which is reported instead.
        if violation.invariant == Invariant::NoDeadPeers
            && self.waits_for_learner(cluster, violation)
        {
            return Some(Explained::ByAnother);
        }
        let is_reported =
            self.with_dead_peers.contains(&region) || self.leaderless.contains(&region);
        if is_about_table && (is_reported || self.is_outdated(cluster, region)) {
            return Some(Explained::ByAnother);
        }
        None
    }

    /// The same for a violation that names no region: PD knows no region of a table, or a failed
    /// recovery has left keys without one.
    fn explain_without_region(&self, cluster: &Cluster, invariant: Invariant) -> Option<Explained> {
        if invariant == Invariant::TablesAvailable {
            if let Some(anomaly) = self.why_missing_from_pd(cluster) {
                return Some(Explained::By(anomaly));
            }
            return (!self.leaderless.is_empty()).then_some(Explained::ByAnother);
        }
        let has_recovery_failed = cluster.pd().recovery().stage() == RecoveryStage::Failed;
        (invariant == Invariant::EveryKeyLed && has_recovery_failed).then_some(Explained::ByAnother)
    }

    /// Whether PD keeps an old Region only because the one that has its keys now has no leader to
    /// report it.
    fn is_outdated(&self, cluster: &Cluster, id: RegionId) -> bool {
        let Some(old) = cluster.pd().region(id) else { return false };
        let mut leaderless = self.leaderless.iter().filter_map(|id| cluster.newest_region(*id));
        cluster.leader_of(id).is_none() && leaderless.any(|new| new.overlaps(&old.region))
    }

    /// Why PD's cache lacks a region that has a leader: PD prefers other regions with the same
    /// keys, which a returned store has brought back, or which PD kept in its storage.
    fn why_missing_from_pd(&self, cluster: &Cluster) -> Option<Anomaly> {
        let with_leader = cluster.region_ids().filter(|id| cluster.leader_of(*id).is_some());
        for id in with_leader.filter(|id| cluster.pd().region(*id).is_none()) {
            let is_rejected = self.rejected_by_pd.contains(&id);
            if is_rejected && self.returned.is_empty() {
                return Some(Anomaly::RecreatedRegionIgnored);
            }
            if is_rejected || overlaps_replaced_region(cluster, id) {
                return Some(Anomaly::BuriedStoreReturned);
            }
        }
        None
    }

    /// Whether a member on TiKV is one too many, and stays since a TiFlash learner of the region is
    /// a dead peer too: PD keeps the last surplus member until all others are healthy.
    /// PD: `rule_checker.go:fixOrphanPeers`.
    fn waits_for_learner(&self, cluster: &Cluster, dead: &Violation) -> bool {
        let has_dead_learner =
            dead.region.is_some_and(|region| self.with_dead_learners.contains(&region));
        has_dead_learner && !is_tiflash(cluster, dead.store)
    }
}

/// Given-up stores that were started again, or that PD has a live record of again.
pub(super) fn returned_stores(cluster: &Cluster) -> SortedSet<StoreId> {
    let records = cluster.pd().stores();
    let is_tombstone = |record: &StoreRecord| record.state == StoreState::Tombstone;
    let is_admitted =
        |store: &StoreId| records.get(store).is_some_and(|record| !is_tombstone(record));
    cluster.given_up_stores().filter(is_admitted).chain(cluster.returned_stores()).collect()
}

/// Whether the recovery takes reports from a store with peers that an earlier one has replaced.
pub(super) fn recovery_hears_replaced_peers(cluster: &Cluster) -> bool {
    let stale_stores = stores_with_replaced_peers(cluster);
    cluster.pd().recovery().progress().any(|(store, _)| stale_stores.contains(&store))
}

/// The stores with peers that a recovery has replaced: those that returned, and all that have
/// received peers of their regions since.
fn stores_with_replaced_peers(cluster: &Cluster) -> SortedSet<StoreId> {
    let mut stores = returned_stores(cluster);
    if !stores.is_empty() {
        let has_replaced_peer = |store: &&Store| {
            store.peers().any(|peer| cluster.may_have_two_leaders(peer.region_id()))
        };
        stores.extend(cluster.stores().filter(has_replaced_peer).map(Store::id));
    }
    stores
}

/// Whether a region that a recovery has replaced is back on some store, and overlaps this one.
fn overlaps_replaced_region(cluster: &Cluster, region: RegionId) -> bool {
    let Some(newest) = cluster.newest_region(region) else { return false };
    let mut peers = cluster.stores().flat_map(|store| store.peers());
    peers.any(|peer| {
        let other = peer.region();
        other.id != region && other.overlaps(newest) && cluster.may_have_two_leaders(other.id)
    })
}

/// The regions whose heartbeats PD rejects, together with the cached regions that cause this: the
/// same region, or overlapping ones without a leader, with a greater version from before a
/// recovery.
/// PD: `PreCheckPutRegion`.
fn regions_rejected_by_pd(cluster: &Cluster) -> SortedSet<RegionId> {
    // An empty region counts too: PD may have lost its leader before the recovery's cache reset.
    let replaces_regions = |kind: &EventKind| {
        matches!(kind, EventKind::RegionCacheReset | EventKind::EmptyRegionCreated(_))
    };
    let mut rejected = SortedSet::new();
    if !cluster.events().iter().any(|event| replaces_regions(&event.kind)) {
        return rejected;
    }

    for leader in cluster.region_ids().filter_map(|id| cluster.leader_of(id)) {
        let new = leader.region();
        let is_replaced = |id: RegionId| id == new.id || cluster.leader_of(id).is_none();
        let overlapping = cluster.pd().regions_in(&new.start, &new.end);
        let replaced: Vec<_> = overlapping.filter(|old| is_replaced(old.id())).collect();
        if replaced.iter().any(|old| old.epoch().version > new.epoch.version) {
            rejected.extend(replaced.iter().map(|old| old.id()));
            rejected.insert(new.id);
        }
    }
    rejected
}

/// One finding for each store panic. These are expected where a recovery has replaced members that
/// still run: the region then has two logs, which may contradict each other.
fn panics(cluster: &Cluster) -> Vec<SweepFinding> {
    let mut findings = Vec::new();
    for event in cluster.events() {
        if let EventKind::StorePanicked { store, region, .. } = &event.kind {
            let anomaly = if !cluster.may_have_two_leaders(*region) {
                Anomaly::Panicked
            } else if cluster.is_edited(*region) {
                Anomaly::TikvCtlMisused
            } else {
                Anomaly::ReturnedStorePanicked
            };
            let details = format!("store {store} ended on the log of region {region}");
            findings.push(SweepFinding { anomaly, details });
        }
    }
    findings
}

/// One finding for each Offline store that became a Tombstone soon after a reset of PD's region
/// cache, when it only looked empty.
fn tombstone_while_drained(cluster: &Cluster) -> Vec<SweepFinding> {
    let mut findings = Vec::new();
    let mut last_reset = None;
    for event in cluster.events() {
        #[expect(clippy::wildcard_enum_match_arm, reason = "two events of many")]
        match &event.kind {
            EventKind::RegionCacheReset => last_reset = Some(event.at),
            EventKind::StoreStatusChanged {
                store,
                from: StoreStatus::Offline,
                to: StoreStatus::Tombstone,
            } if last_reset.is_some_and(|reset| event.at.since(reset) < REFILL_MS) => {
                let details = format!("store {store} became a Tombstone before it was empty");
                findings.push(SweepFinding { anomaly: Anomaly::DrainedStoreBuried, details });
            }
            _ => {}
        }
    }
    findings
}

/// Regions that a recovery has replaced, by an empty region or by destroying their reported peers,
/// although they had a leader on a Tombstone store. That leader keeps running, and PD accepts its
/// heartbeats and moves the region off its store: `grpc_service.go:RegionHeartbeat` does not check
/// the store's state.
fn regions_replaced_while_led(cluster: &Cluster) -> SortedSet<RegionId> {
    let mut leader_stores = SortedMap::new();
    let mut tombstones = SortedSet::new();
    let mut outlived = SortedSet::new();
    for event in cluster.events() {
        #[expect(clippy::wildcard_enum_match_arm, reason = "a few events of many")]
        match &event.kind {
            EventKind::BecameLeader { region, peer, .. } => {
                leader_stores.insert(*region, peer.store);
            }
            EventKind::StoreStatusChanged { store, to: StoreStatus::Tombstone, .. } => {
                tombstones.insert(*store);
            }
            EventKind::StoreStopped(store, _) => leader_stores.retain(|_, leader| leader != store),
            EventKind::PeerDestroyed { region, why: DestroyReason::Recovery, .. }
                if leader_stores.get(region).is_some_and(|store| tombstones.contains(store)) =>
            {
                outlived.insert(*region);
            }
            EventKind::EmptyRegionCreated(new) => {
                for (id, store) in &leader_stores {
                    let overlaps =
                        || cluster.newest_region(*id).is_some_and(|old| old.overlaps(new));
                    if tombstones.contains(store) && overlaps() {
                        // Both suffer: neither gets a peer on a store where the other has one.
                        outlived.extend([new.id, *id]);
                    }
                }
            }
            _ => {}
        }
    }
    outlived
}

/// One finding for each connection that keeps resolving a store which PD has no record of.
fn resolve_loops_for_erased_stores(cluster: &Cluster) -> Vec<SweepFinding> {
    let mut findings = Vec::new();
    for store in cluster.stores().filter(|store| store.is_running()) {
        for (id, connection) in store.client().connections() {
            let target = id.target;
            if connection.failures > 0 && !cluster.pd().stores().contains_key(&target) {
                let details = format!("store {} goes on to resolve {target}", store.id());
                findings.push(SweepFinding { anomaly: Anomaly::LoopForErasedStore, details });
            }
        }
    }
    findings
}
