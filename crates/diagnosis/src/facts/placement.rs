//! Asks the model of PD's rule checker why Regions cannot be repaired. A *shortfall* is a placement
//! rule for which PD finds too few stores.

use std::collections::{BTreeMap, BTreeSet};

use sim::health::placement::{Hindrance, RepairForecast, Shortfall};
use sim::health::quorum::has_majority;
use sim::health::{Facts, RegionFacts, StoreRecordState};
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, Release, StoreId};

use super::regions_on;

/// Everything that keeps PD's rule checker from repairing some Regions.
#[derive(Default)]
pub(crate) struct PlacementBlockers {
    /// For each rule that is not met, and each set of stores that leave it, the worst case.
    pub(crate) shortfalls: Vec<Shortfall>,
    /// The dead or leaving peers that PD keeps although every rule is met.
    pub(crate) kept_peers: Vec<(RegionId, StoreId)>,
    /// The dead or leaving peers that remain in the Regions with a shortfall.
    pub(crate) unreplaced_peers: BTreeSet<(RegionId, StoreId)>,
    /// The leftover learners that are the reason for a shortfall.
    pub(crate) leftover_learners: BTreeSet<(RegionId, StoreId)>,
}

impl PlacementBlockers {
    /// Runs the rule checker on the `regions`, as the cluster's release does, or else the latest.
    pub(crate) fn check_regions<'a>(
        facts: &'a Facts<'a>,
        regions: impl Iterator<Item = &'a RegionFacts<'a>>,
    ) -> PlacementBlockers {
        let mut placement =
            RepairForecast::new(facts, facts.behaviors.unwrap_or(Release::latest().behaviors()));
        // The worst shortfall for each rule group, rule ID and set of leaving stores.
        let mut worst: BTreeMap<(String, String, Vec<StoreId>), Shortfall> = BTreeMap::new();
        let mut kept_peers = Vec::new();
        let mut unreplaced_peers = BTreeSet::new();
        let mut leftover_learners = BTreeSet::new();
        for region in regions {
            let can_be_changed = has_majority(region.region, |peer| facts.may_answer(peer));
            // PD splits a Region at the boundaries of rules, and repairs each part by itself.
            // Several parts may keep the same peer, which can be removed only once.
            let mut kept_stores = SortedSet::new();
            let before_move = without_incoming_learners(facts, region);
            let settled =
                RegionFacts { region: before_move.as_ref().unwrap_or(region.region), ..*region };
            for ending in placement.outcomes(&settled) {
                // With every rule met, a dead or leaving peer that remains is one that PD keeps.
                if ending.shortfalls.is_empty() {
                    kept_stores.extend(ending.stuck_stores.iter().copied());
                } else {
                    let stores = ending.stuck_stores.iter();
                    unreplaced_peers.extend(stores.map(|store| (region.region.id, *store)));
                }
                for shortfall in &ending.shortfalls {
                    // No release repairs a Region without a majority, so that is no bug.
                    if shortfall.hindrance == Hindrance::Checker && !can_be_changed {
                        continue;
                    }
                    if let Hindrance::LeftoverLearner(store) = shortfall.hindrance {
                        leftover_learners.insert((region.region.id, store));
                    }
                    let rule = &shortfall.rule;
                    let key = (rule.group.id.clone(), rule.id.clone(), shortfall.leaving.clone());
                    let worst_so_far = worst.entry(key).or_insert_with(|| shortfall.clone());
                    if worst_so_far.missing < shortfall.missing {
                        worst_so_far.clone_from(shortfall);
                    }
                }
            }
            kept_peers.extend(kept_stores.into_iter().map(|store| (region.region.id, store)));
        }
        PlacementBlockers {
            shortfalls: worst.into_values().collect(),
            kept_peers,
            unreplaced_peers,
            leftover_learners,
        }
    }

    /// The shortfalls that the list of stores proves, for files without all Regions.
    pub(crate) fn from_stores(facts: &Facts<'_>, leaving: &[StoreId]) -> PlacementBlockers {
        PlacementBlockers { shortfalls: facts.shortfalls_by_stores(leaving), ..Default::default() }
    }

    /// Only the shortfalls that `keep` accepts.
    pub(crate) fn retain_shortfalls(
        mut self,
        keep: impl FnMut(&Shortfall) -> bool,
    ) -> PlacementBlockers {
        self.shortfalls.retain(keep);
        self
    }

    /// Whether down learners are the only reason for all shortfalls. Those have a finding and a
    /// cure of their own.
    pub(crate) fn wait_for_down_learners(&self) -> bool {
        let is_learner =
            |shortfall: &Shortfall| matches!(shortfall.hindrance, Hindrance::DownLearner(_));
        !self.shortfalls.is_empty() && self.shortfalls.iter().all(is_learner)
    }
}

/// A Region without the TiKV learners that its running operator is about to promote; `None` if it
/// has none, or if the move may fail. The rule checker of older releases would leave such a learner
/// as it is, and then find no store for the voter.
fn without_incoming_learners(facts: &Facts<'_>, listed: &RegionFacts<'_>) -> Option<Region> {
    let is_incoming = |peer: &Peer| {
        let store = facts.stores.get(&peer.store);
        peer.role == PeerRole::Learner
            && facts.peer_facts(peer.id).down_s.is_none()
            && store.is_some_and(|store| store.meta.engine == Engine::TiKv && store.is_up())
    };
    let is_moving = listed.has_operator && listed.region.peers.iter().any(is_incoming);
    if !is_moving || may_hold_up_operator(facts, listed.region) {
        return None;
    }

    let mut region = listed.region.clone();
    region.peers.retain(|peer| !is_incoming(peer));
    Some(region)
}

/// Whether a Region has a dead peer for which its operator may wait. A move that began before the
/// store died may still need it, for example as the next leader. It then times out, and its learner
/// stays. PD's moves away from a store do not need that store.
pub(crate) fn may_hold_up_operator(facts: &Facts<'_>, region: &Region) -> bool {
    region.peers.iter().any(|peer| {
        let status = facts.stores.get(&peer.store).and_then(|store| store.status());
        let is_being_replaced = matches!(status, Some(StoreStatus::Offline | StoreStatus::Down));
        !facts.may_answer(*peer) && !is_being_replaced
    })
}

/// The stores that PD may choose for a replica, although they must not lead.
pub(crate) struct EvictedTargets {
    pub(crate) stores: Vec<StoreId>,
    /// Whether one of them is the emptiest candidate, which PD chooses again and again.
    pub(crate) is_chosen: bool,
}

/// The evicted stores that can hold up the scale-in of the `leaving` stores. If no voter that stays
/// may lead a Region, its new replica has to. PD chooses the store without regard to an eviction,
/// and then cannot build the operator (pd#5129). PD: `operator/builder.go:allowLeader`.
pub(crate) fn evicted_targets(facts: &Facts<'_>, leaving: &[StoreId]) -> EvictedTargets {
    let is_evicted = |id: StoreId| facts.scheduling.evicted_stores.contains(&id);
    let may_lead = |peer: &Peer| {
        peer.role != PeerRole::Learner && !leaving.contains(&peer.store) && !is_evicted(peer.store)
    };

    let mut stores = SortedSet::new();
    let mut is_chosen = false;
    for RegionFacts { region, .. } in regions_on(facts, leaving) {
        let moves = |peer: &&Peer| peer.role != PeerRole::Learner && leaving.contains(&peer.store);
        let moving_voters = region.peers.iter().filter(moves).count();
        if moving_voters == 0 || region.peers.iter().any(may_lead) {
            continue;
        }
        let is_free = |id: StoreId| region.peer_on(id).is_none() && !leaving.contains(&id);
        let candidates =
            || facts.target_stores(Engine::TiKv).filter(|store| is_free(store.meta.id));
        stores.extend(candidates().map(|store| store.meta.id).filter(|id| is_evicted(*id)));
        // Among equally empty stores, one that may lead is taken to be chosen.
        let emptiest =
            candidates().min_by_key(|store| (store.region_count, is_evicted(store.meta.id)));
        // Of several moving voters, an earlier one may reach a store that can take the leader.
        is_chosen |= moving_voters == 1 && emptiest.is_some_and(|store| is_evicted(store.meta.id));
    }
    EvictedTargets { stores: stores.into_iter().collect(), is_chosen }
}

/// A copy of the facts in which the `stores` have another status.
pub(crate) fn with_status<'a>(
    facts: &Facts<'a>,
    stores: &[StoreId],
    status: StoreStatus,
) -> Facts<'a> {
    let mut changed = facts.clone();
    for store in changed.stores.values_mut().filter(|store| stores.contains(&store.meta.id)) {
        store.record = StoreRecordState::Status(status);
    }
    changed
}
