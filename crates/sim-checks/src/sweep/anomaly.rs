//! What a run may find, by name, and what brings it about. Which of it is TiKV's or PD's own
//! known limit is in [`super::limits`].

use sim::sorted::{SortedMap, SortedSet};
use std::fmt;

use sim::event::{DestroyReason, EventKind, RecoveryStage, ResolveVerdict};
use sim::invariants::{self, Broken, Invariant};
use sim::message::GetStoreError;
use sim::pd::stores::StoreRecord;
use sim::raftstore::{PD_HEARTBEAT_MS, STALE_CHECK_MS, Store};
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreState, StoreStatus};
use sim::{Cluster, DeadReason, RegionId, StoreId};

use super::detection::misled;

/// Something that is not as it should be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Anomaly {
    /// A safety invariant was broken: a defect of this program.
    BrokenInvariant(Invariant),
    /// A store's process ended on a log that cannot be right, though nobody had come back.
    Panicked,
    /// A store that had been given up came back with its old peers, and its process ended on what
    /// recovery had put in their place.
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
    /// A store that is alive is never dialled again, since PD once did not know it.
    BlacklistedLiveStore,
    /// A store that is alive is never dialled again, since it once was a Tombstone.
    BuriedStoreReturned,
    /// A recovery failed although every store that it counted on was there, until those that had
    /// not reported were restarted.
    RecoveryNeededRestart,
    /// A recovery failed although every store that it counted on was there and newly started.
    RecoveryFailed,
    /// PD marked a store as Tombstone that was being drained and still had peers.
    DrainedStoreBuried,
    /// A region that a recovery made anew is older to PD than the one it replaced.
    RecreatedRegionIgnored,
    /// An operator that ran on during a recovery gave a region its quorum back, so that the
    /// recovery left the members that it had destroyed.
    OperatorDuringRecovery,
    /// An operator that ran on during a recovery moved a region to a store that had reported
    /// already. No report had the region, and the recovery made an empty one with its keys.
    MovedDuringRecovery,
    /// A learner knows of members that no voter knows of, and PD goes by it.
    JudgedByLearner,
    /// A region counts on a voter that its store has destroyed, and so does PD.
    CountsOnDestroyed,
    /// A recovery that detects failed stores by itself named none for a region which only has to
    /// leave its joint state, and TiKV saw a quorum there.
    JointUndetected,
    /// A recovery that detects failed stores by itself took a live one for failed, since it has yet
    /// to make a peer of another region; its vote is held against whoever asked for it.
    OrphanCountsAsFailed,
    /// A peer that missed its removal, and whom nobody left can tell, keeps a new one away.
    LeftoverUntold,
    /// A recovery took a Region back to an epoch before a store's tombstone of it, so that store
    /// refuses a new peer.
    NewerTombstone,
    /// `tikv-ctl` took a peer that was still a member, or recreated a Region that had replicas.
    TikvCtlMisused,
    /// A recovery never came to its end.
    RecoveryStuck,
    /// A table never got the TiFlash replicas that live stores suffice for.
    TableUnavailable,
    /// Keys that no region with a leader has.
    KeysWithoutLeader,
    /// A store that PD knows is resolved again and again without success.
    KnownStoreUnresolved,
    OperatorStuck,
    /// A region sleeps without a leader.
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

/// A finding and where it was made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    pub finding: Anomaly,
    /// The witness, e.g. `region 10 keeps 13 on store 4, which is a Tombstone`.
    pub what: String,
}

impl fmt::Display for Found {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.finding.name(), self.what)
    }
}

/// Within this time after PD forgot all regions its cache may not be whole again: a sleeping leader
/// reports at its stale check, each five minutes.
const REFILL_MS: u64 = STALE_CHECK_MS + PD_HEARTBEAT_MS;

/// All that is wrong with a cluster that has had its time. What follows from another finding is
/// left to that one.
pub(super) fn judge(cluster: &Cluster) -> Vec<Found> {
    let broken = cluster.broken_invariants().iter();
    let mut found: Vec<Found> = broken
        .map(|broken| Found {
            finding: Anomaly::BrokenInvariant(broken.invariant),
            what: broken.to_string(),
        })
        .collect();
    found.extend(panics(cluster));
    let unmet = invariants::unmet(cluster);
    let roots = Roots::of(cluster, &unmet);
    for broken in &unmet {
        let what = broken.to_string();
        match roots.explain(cluster, broken) {
            Some(Explained::By(finding)) => found.push(Found { finding, what }),
            Some(Explained::ByAnother) => {}
            None => found.push(Found { finding: finding_of(broken, cluster), what }),
        }
    }
    found.extend(tombstone_while_drained(cluster));
    found.extend(loops_for_erased(cluster));
    found.extend(invariants::replaced_while_moved(cluster).into_iter().map(|[a, b]| Found {
        finding: match roots.outlived.contains(&a) || roots.outlived.contains(&b) {
            _ if cluster.is_edited(a) || cluster.is_edited(b) => Anomaly::TikvCtlMisused,
            true => Anomaly::BuriedStoreReturned,
            false => Anomaly::MovedDuringRecovery,
        },
        what: format!("regions {a} and {b} share keys"),
    }));
    found
}

/// Whether the Region's running operator is one that PD did not send.
fn is_removal_unsent(cluster: &Cluster, broken: &Broken) -> bool {
    let operator = broken.region.and_then(|region| cluster.pd().operator(region));
    operator.is_some_and(|operator| {
        cluster.events().iter().any(|event| {
            matches!(event.kind, EventKind::OperatorNotSent { .. })
                && event.causes.contains(&operator.created_by)
        })
    })
}

fn finding_of(broken: &Broken, cluster: &Cluster) -> Anomaly {
    match broken.invariant {
        Invariant::NoDeadPeers if was_repaired_by_operator(cluster, broken.region) => {
            Anomaly::OperatorDuringRecovery
        }
        Invariant::NoDeadPeers if is_removal_unsent(cluster, broken) => Anomaly::RemovalNotSent,
        Invariant::NoDeadPeers if has_dead_surplus_voter(cluster, broken.region) => {
            Anomaly::DeadSurplusVoter
        }
        Invariant::NoDeadPeers if is_kept_away(cluster, broken) => Anomaly::LeftoverUntold,
        Invariant::NoDeadPeers if is_tiflash(cluster, broken.store) => {
            match a_recovery_failed(cluster) {
                true => Anomaly::DeadAfterFailedRecovery,
                false => Anomaly::DeadLearner,
            }
        }
        Invariant::NoDeadPeers if meets_newer_tombstone(cluster, broken.region) => {
            Anomaly::NewerTombstone
        }
        Invariant::NoDeadPeers => Anomaly::DeadPeer,
        Invariant::TablesAvailable => Anomaly::TableUnavailable,
        Invariant::EveryKeyLed => why_unled(cluster, broken.region),
        Invariant::KnownStoresResolve => Anomaly::KnownStoreUnresolved,
        Invariant::NoLiveStoreBlacklisted => match broken.store {
            Some(store) => not_dialled(cluster, store),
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
        | Invariant::AcknowledgedKept => Anomaly::BrokenInvariant(broken.invariant),
    }
}

fn why_unled(cluster: &Cluster, region: Option<RegionId>) -> Anomaly {
    if is_judged_by_learner(cluster, region) {
        return Anomaly::JudgedByLearner;
    }
    if counts_on_destroyed(cluster, region) {
        return Anomaly::CountsOnDestroyed;
    }
    region.and_then(|id| misled(cluster, id)).unwrap_or(Anomaly::KeysWithoutLeader)
}

fn is_tiflash(cluster: &Cluster, store: Option<StoreId>) -> bool {
    let store = store.and_then(|id| cluster.store(id));
    store.is_some_and(|store| store.meta().engine == Engine::TiFlash)
}

fn a_recovery_failed(cluster: &Cluster) -> bool {
    let failed = RecoveryStage::Failed;
    cluster.events().iter().any(
        |event| matches!(&event.kind, EventKind::RecoveryStage { stage, .. } if *stage == failed),
    )
}

/// Whether the region has more voters than the rules ask for, and one of them is dead, or on an
/// Offline store: PD gets no further than that.
fn has_dead_surplus_voter(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(region) = region.and_then(|id| cluster.newest_region(id)) else { return false };
    let voters = || region.peers.iter().filter(|peer| peer.role == PeerRole::Voter);
    let is_offline = |store: StoreId| {
        let record = cluster.pd().stores().get(&store);
        record.is_some_and(|record| record.state == StoreState::Offline)
    };
    let is_stuck =
        |peer: &Peer| cluster.dead_reason(region.id, *peer).is_some() || is_offline(peer.store);
    cluster.pd().max_replicas() < voters().count() as u64 && voters().any(is_stuck)
}

/// Whether a recovery destroyed a member of the region and proposed no demotion there afterwards,
/// since an operator had changed its members meanwhile.
fn was_repaired_by_operator(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(members) = region.and_then(|id| cluster.newest_region(id)) else { return false };
    let events = cluster.events();
    let destroys = |kind: &EventKind| {
        matches!(kind, EventKind::PeerDestroyed { peer, why: DestroyReason::Recovery, .. }
            if members.peer(*peer).is_some())
    };
    let Some(destroyed) = events.iter().rposition(|event| destroys(&event.kind)) else {
        return false;
    };
    let rest = || events[destroyed..].iter().map(|event| &event.kind);
    let mut meanwhile = rest().take_while(|kind| !ends_recovery(kind));
    meanwhile.any(|kind| changes(kind, members.id)) && !rest().any(|kind| demotes(kind, members.id))
}

fn ends_recovery(kind: &EventKind) -> bool {
    matches!(kind, EventKind::RecoveryStage { stage, .. } if !stage.is_running())
}

fn demotes(kind: &EventKind, id: RegionId) -> bool {
    matches!(kind, EventKind::DemotionProposed { region, .. } if *region == id)
}

fn changes(kind: &EventKind, id: RegionId) -> bool {
    matches!(kind, EventKind::MembershipChanged { region, .. } if region.id == id)
}

/// Whether the newest of the region's peers in service is a learner, and no voter knows as much.
fn is_judged_by_learner(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(region) = region else { return false };
    let newest_on = |engine| {
        let stores = cluster.stores().filter(|store| store.meta().engine == engine);
        let running = stores.filter(|store| store.is_running());
        running.filter_map(|store| store.peer(region)).map(|peer| peer.region().epoch).max()
    };
    newest_on(Engine::TiKv) < newest_on(Engine::TiFlash)
}

/// Whether a peer of another region has keys of this one on the store, is led by nobody, and would
/// not be told that it is removed.
fn is_kept_away(cluster: &Cluster, dead: &Broken) -> bool {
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
    let Some(now) = region.and_then(|id| cluster.newest_region(id)) else { return false };
    // A peer that is still listed is in the present epoch in any case.
    let was_member_later = |destroyed| {
        let is_later =
            |epoch| now.epoch < epoch || now.epoch == epoch && now.peer(destroyed).is_none();
        cluster.events().iter().any(|event| {
            matches!(&event.kind, EventKind::MembershipChanged { region, .. }
                if region.id == now.id && is_later(region.epoch)
                    && region.peer(destroyed).is_some())
        })
    };
    now.peers.iter().any(|member| {
        let store = cluster.store(member.store).filter(|store| store.is_running());
        let store = store.filter(|store| store.peer(now.id).is_none());
        let destroyed = store.and_then(|store| store.tombstone_of(now.id));
        destroyed.is_some_and(was_member_later)
    })
}

/// Whether the voters that are there make no majority, but would with those that live stores have
/// destroyed.
fn counts_on_destroyed(cluster: &Cluster, region: Option<RegionId>) -> bool {
    let Some(region) = region.and_then(|id| cluster.newest_region(id)) else { return false };
    let voters = || region.peers.iter().filter(|peer| peer.role == PeerRole::Voter);
    let reason = |peer: &&Peer| cluster.dead_reason(region.id, **peer);
    let here = voters().filter(|peer| reason(peer).is_none()).count();
    let destroyed = voters().filter(|peer| reason(peer) == Some(DeadReason::NoPeerOnStore));
    let all = voters().count();
    2 * here <= all && all < 2 * (here + destroyed.count())
}

/// Whether another store blacklisted this one because PD did not know it.
fn was_unknown(cluster: &Cluster, dead: StoreId) -> bool {
    cluster.events().iter().any(|event| {
        let (verdict, answer) = (ResolveVerdict::Blacklisted, GetStoreError::NotFound);
        matches!(&event.kind, EventKind::ResolveFailed { target, error, verdict: made, .. }
            if *target == dead && *error == answer && *made == verdict)
    })
}

/// Why a store that runs is on a blacklist.
fn not_dialled(cluster: &Cluster, store: StoreId) -> Anomaly {
    match was_unknown(cluster, store) {
        true => Anomaly::BlacklistedLiveStore,
        false => Anomaly::BuriedStoreReturned,
    }
}

/// Stores that are being drained and run, and are on the blacklist of one that PD counts on.
fn fading(cluster: &Cluster) -> SortedSet<StoreId> {
    let state = |store: StoreId| cluster.pd().stores().get(&store).map(|record| record.state);
    let counts = |store: &&Store| {
        store.is_running() && state(store.id()).is_some_and(|at| at != StoreState::Tombstone)
    };
    let runs = |id: &StoreId| cluster.store(*id).is_some_and(Store::is_running);
    let listed = cluster.stores().filter(counts).flat_map(|store| store.client().blacklist());
    listed.filter(|id| state(*id) == Some(StoreState::Offline) && runs(id)).collect()
}

/// What other failures follow from.
struct Roots {
    /// Live stores that somebody never dials again.
    unheard: SortedSet<StoreId>,
    /// Stores that are being drained, which somebody never dials again either.
    fading: SortedSet<StoreId>,
    /// Stores that were let in again after their record had been erased.
    returned: SortedSet<StoreId>,
    /// Whether the last recovery has failed and counted on one of these.
    failed_with_returned: bool,
    /// Regions that PD takes for stale, and those that it takes for newer.
    ignored: SortedSet<RegionId>,
    /// Regions that keep a dead peer.
    with_dead_peers: SortedSet<RegionId>,
    /// Those of them with a dead peer on TiFlash.
    learners: SortedSet<RegionId>,
    /// Regions that nobody leads.
    unled: SortedSet<RegionId>,
    /// Regions that a recovery has replaced, although a store that it did without led them.
    outlived: SortedSet<RegionId>,
}

/// Why a failure needs no name of its own.
enum Explained {
    /// It is one of the ways in which a known limit shows.
    By(Anomaly),
    /// It follows from a failure that is found as well.
    ByAnother,
}

impl Roots {
    fn of(cluster: &Cluster, unmet: &[Broken]) -> Roots {
        let of_invariant =
            |invariant| unmet.iter().filter(move |broken| broken.invariant == invariant);
        let unheard: SortedSet<StoreId> = of_invariant(Invariant::NoLiveStoreBlacklisted)
            .filter_map(|broken| broken.store)
            .collect();
        let regions =
            |invariant| of_invariant(invariant).filter_map(|broken| broken.region).collect();
        let (with_dead_peers, unled) =
            (regions(Invariant::NoDeadPeers), regions(Invariant::EveryKeyLed));
        let (returned, ignored) = (returned(cluster), ignored(cluster));
        let failed_with_returned = cluster.pd().recovery().stage() == RecoveryStage::Failed
            && recovery_counts_on_the_past(cluster);
        let on_tiflash = |dead: &&Broken| is_tiflash(cluster, dead.store);
        let learners = of_invariant(Invariant::NoDeadPeers).filter(on_tiflash);
        let learners = learners.filter_map(|dead| dead.region).collect();
        Roots {
            unheard,
            fading: fading(cluster),
            returned,
            failed_with_returned,
            ignored,
            with_dead_peers,
            learners,
            unled,
            outlived: outlived(cluster),
        }
    }

    fn explain(&self, cluster: &Cluster, broken: &Broken) -> Option<Explained> {
        let is_of_table = broken.invariant == Invariant::TablesAvailable;
        let Some(region) = broken.region else {
            // PD knows no region of the table, or could not make one of the keys.
            if let Some(finding) = self.drives_out(cluster).filter(|_| is_of_table) {
                return Some(Explained::By(finding));
            }
            let has_failed = cluster.pd().recovery().stage() == RecoveryStage::Failed;
            let follows = match is_of_table {
                true => !self.unled.is_empty(),
                false => broken.invariant == Invariant::EveryKeyLed && has_failed,
            };
            return follows.then_some(Explained::ByAnother);
        };
        if cluster.is_edited(region) {
            return Some(Explained::By(Anomaly::TikvCtlMisused));
        }
        // Only PD still has this region of the table.
        let is_lost = is_of_table && cluster.newest_region(region).is_none();
        if (broken.invariant == Invariant::EveryKeyLed || is_lost) && self.failed_with_returned {
            return Some(Explained::By(Anomaly::BuriedStoreReturned));
        }
        let members = cluster.newest_region(region).map(|region| region.peers.clone());
        let members = members.unwrap_or_default();
        let is_on = |stores: &SortedSet<StoreId>| members.iter().any(|p| stores.contains(&p.store));
        if is_on(&self.unheard) {
            return Some(Explained::ByAnother);
        }
        if let Some(member) = members.iter().find(|member| self.fading.contains(&member.store)) {
            return Some(Explained::By(not_dialled(cluster, member.store)));
        }
        let is_brought_back = !self.returned.is_empty() && cluster.may_have_two_leaders(region);
        if is_on(&self.returned) || is_brought_back || is_contested(cluster, region) {
            return Some(Explained::By(Anomaly::BuriedStoreReturned));
        }
        if self.ignored.contains(&region) {
            return Some(Explained::By(Anomaly::RecreatedRegionIgnored));
        }
        if self.outlived.contains(&region) {
            return Some(Explained::By(Anomaly::BuriedStoreReturned));
        }
        if broken.invariant == Invariant::NoDeadPeers && self.waits_for_learner(cluster, broken) {
            return Some(Explained::ByAnother);
        }
        let is_root = self.with_dead_peers.contains(&region) || self.unled.contains(&region);
        (is_of_table && (is_root || self.is_outdated(cluster, region)))
            .then_some(Explained::ByAnother)
    }

    /// Whether PD keeps an old Region only because the one that has its keys now has no leader to
    /// report it.
    fn is_outdated(&self, cluster: &Cluster, id: RegionId) -> bool {
        let Some(old) = cluster.pd().region(id) else { return false };
        let mut unled = self.unled.iter().filter_map(|unled| cluster.newest_region(*unled));
        cluster.leader_of(id).is_none() && unled.any(|new| new.overlaps(&old.region))
    }

    /// Why PD does not know a region that is led: it prefers others of its keys, which were brought
    /// back, be it for a while only, or which it had kept.
    fn drives_out(&self, cluster: &Cluster) -> Option<Anomaly> {
        let led = cluster.region_ids().filter(|id| cluster.leader_of(*id).is_some());
        let mut unknown = led.filter(|id| cluster.pd().region(*id).is_none());
        unknown.find_map(|id| match self.ignored.contains(&id) {
            true if self.returned.is_empty() => Some(Anomaly::RecreatedRegionIgnored),
            true => Some(Anomaly::BuriedStoreReturned),
            false => is_contested(cluster, id).then_some(Anomaly::BuriedStoreReturned),
        })
    }

    /// Whether a member on TiKV is one too many, and stays since a TiFlash learner of the region is
    /// a dead peer too: PD keeps the last surplus member until all others are healthy.
    /// PD: `rule_checker.go:fixOrphanPeers`.
    fn waits_for_learner(&self, cluster: &Cluster, dead: &Broken) -> bool {
        let has_dead_learner = dead.region.is_some_and(|region| self.learners.contains(&region));
        has_dead_learner && !is_tiflash(cluster, dead.store)
    }
}

/// Stores that were given up and were started again, or that PD counts on nevertheless.
pub(super) fn returned(cluster: &Cluster) -> SortedSet<StoreId> {
    let records = cluster.pd().stores();
    let is_tombstone = |record: &StoreRecord| record.state == StoreState::Tombstone;
    let counts = |store: &StoreId| records.get(store).is_some_and(|record| !is_tombstone(record));
    cluster.given_up().filter(counts).chain(cluster.returned()).collect()
}

/// Whether the recovery waits for a store that tells of what was replaced.
pub(super) fn recovery_counts_on_the_past(cluster: &Cluster) -> bool {
    let past = witnesses_of_the_past(cluster);
    cluster.pd().recovery().progress().any(|(store, _)| past.contains(&store))
}

/// Stores that tell a recovery of what was replaced: those that returned, and all that have taken
/// peers of their regions since.
fn witnesses_of_the_past(cluster: &Cluster) -> SortedSet<StoreId> {
    let mut witnesses = returned(cluster);
    if !witnesses.is_empty() {
        let has_one = |store: &&Store| {
            store.peers().any(|peer| cluster.may_have_two_leaders(peer.region_id()))
        };
        witnesses.extend(cluster.stores().filter(has_one).map(Store::id));
    }
    witnesses
}

/// Whether a store has a region of the same keys that a recovery replaced and that came back.
fn is_contested(cluster: &Cluster, region: RegionId) -> bool {
    let Some(newest) = cluster.newest_region(region) else { return false };
    let mut peers = cluster.stores().flat_map(|store| store.peers());
    peers.any(|peer| {
        let other = peer.region();
        other.id != region && other.overlaps(newest) && cluster.may_have_two_leaders(other.id)
    })
}

/// Regions that PD does not take up since it has one of their range with a greater version, which a
/// recovery has replaced and nobody leads, or has it of the same region; and the latter.
/// PD: `PreCheckPutRegion`.
fn ignored(cluster: &Cluster) -> SortedSet<RegionId> {
    // PD may have lost its leader in between: what is made anew is there by then.
    let is_replacing = |kind: &EventKind| {
        matches!(kind, EventKind::RegionCacheReset | EventKind::EmptyRegionCreated(_))
    };
    if !cluster.events().iter().any(|event| is_replacing(&event.kind)) {
        return SortedSet::new();
    }
    let led = cluster.region_ids().filter_map(|id| cluster.leader_of(id));
    led.flat_map(|leader| {
        let new = leader.region();
        let overlapping = cluster.pd().regions_in(&new.start, &new.end);
        let is_replaced = |old: &RegionId| *old == new.id || cluster.leader_of(*old).is_none();
        let old: Vec<_> = overlapping.filter(|old| is_replaced(&old.id())).collect();
        let is_stale = old.iter().any(|old| new.epoch.version < old.epoch().version);
        let ids = old.iter().map(|old| old.id()).chain([new.id]);
        ids.filter(|_| is_stale).collect::<Vec<_>>()
    })
    .collect()
}

/// Stores whose process ended on a contradiction. Where a recovery replaced members that live on,
/// a region has two logs, and whoever has one may well meet the other.
fn panics(cluster: &Cluster) -> Vec<Found> {
    let mut found = Vec::new();
    for event in cluster.events() {
        if let EventKind::StorePanicked { store, region, .. } = &event.kind {
            let finding = match cluster.may_have_two_leaders(*region) {
                true if cluster.is_edited(*region) => Anomaly::TikvCtlMisused,
                true => Anomaly::ReturnedStorePanicked,
                false => Anomaly::Panicked,
            };
            let what = format!("store {store} ended on the log of region {region}");
            found.push(Found { finding, what });
        }
    }
    found
}

/// Stores that were Offline and became Tombstones while they had peers.
fn tombstone_while_drained(cluster: &Cluster) -> Vec<Found> {
    let mut found = Vec::new();
    let mut cache_is_empty_since = None;
    for event in cluster.events() {
        #[expect(clippy::wildcard_enum_match_arm, reason = "two events of many")]
        match &event.kind {
            EventKind::RegionCacheReset => cache_is_empty_since = Some(event.at),
            EventKind::StoreStatusChanged {
                store,
                from: StoreStatus::Offline,
                to: StoreStatus::Tombstone,
            } if cache_is_empty_since.is_some_and(|at| event.at.since(at) < REFILL_MS) => {
                let what = format!("store {store} became a Tombstone before it was empty");
                found.push(Found { finding: Anomaly::DrainedStoreBuried, what });
            }
            _ => {}
        }
    }
    found
}

/// Regions that a recovery has replaced, by an empty region or by destroying what reported of them,
/// although they had a leader on a Tombstone store. That one runs on; PD listens to it, and has the
/// region moved from there. PD: `grpc_service.go:RegionHeartbeat` looks at no store's state.
fn outlived(cluster: &Cluster) -> SortedSet<RegionId> {
    let mut leaders = SortedMap::new();
    let mut tombstones = SortedSet::new();
    let mut outlived = SortedSet::new();
    for event in cluster.events() {
        #[expect(clippy::wildcard_enum_match_arm, reason = "a few events of many")]
        match &event.kind {
            EventKind::BecameLeader { region, peer, .. } => {
                leaders.insert(*region, peer.store);
            }
            EventKind::StoreStatusChanged { store, to: StoreStatus::Tombstone, .. } => {
                tombstones.insert(*store);
            }
            EventKind::StoreStopped(store) => leaders.retain(|_, leads| leads != store),
            EventKind::PeerDestroyed { region, why: DestroyReason::Recovery, .. } => {
                let leader = leaders.get(region);
                outlived
                    .extend(leader.filter(|leader| tombstones.contains(*leader)).map(|_| *region));
            }
            EventKind::EmptyRegionCreated(new) => {
                let led = leaders.iter().filter(|(_, leader)| tombstones.contains(*leader));
                let led = led.filter_map(|(id, _)| cluster.newest_region(*id));
                let replaced = led.filter(|region| region.overlaps(new)).map(|region| region.id);
                let replaced: Vec<RegionId> = replaced.collect();
                // Neither of the two gets a peer where the other has one.
                outlived.extend((!replaced.is_empty()).then_some(new.id));
                outlived.extend(replaced);
            }
            _ => {}
        }
    }
    outlived
}

fn loops_for_erased(cluster: &Cluster) -> Vec<Found> {
    let mut found = Vec::new();
    for store in cluster.stores().filter(|store| store.is_running()) {
        for (id, connection) in store.client().connections() {
            let target = id.target;
            if 0 < connection.failures && !cluster.pd().stores().contains_key(&target) {
                let what = format!("store {} goes on to resolve {target}", store.id());
                found.push(Found { finding: Anomaly::LoopForErasedStore, what });
            }
        }
    }
    found
}
