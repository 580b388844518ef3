//! The safety checks for a scale-in: whether PD can move every replica off the leaving stores.

use std::collections::BTreeSet;

use sim::disk::GIB;
use sim::health::{Code, Facts, LeaderState, RegionFacts, SpaceState, StoreFacts};
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::{RegionId, StoreId};
use text::{short_list, text};

use super::{NO_REGIONS, Safety, SafetyCheck, Unchecked, last_copies, stop, versions};
use crate::cure::deploy::is_kubernetes;
use crate::facts::capacity::capacity_by_group;
use crate::facts::given_up::GivenUp;
use crate::facts::last_copies::{LastCopyRisk, last_copy_risk};
use crate::facts::placement::{PlacementBlockers, evicted_targets, with_status};
use crate::facts::stop_harm::has_healthy_majority;
use crate::facts::{regions_on, room, slow_eviction};
use crate::findings::Cause;
use crate::words::Wording;

/// Checks that the `stores` would become Tombstone if they were taken offline.
pub(super) fn check_scale_in(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    last_copies::check_hidden_replicas(check, stores);
    if is_kubernetes(snapshot) {
        check.not_checked.insert(Unchecked::TidbOperator);
    }

    // Stores that are Tombstone already get a check of their own.
    let is_removed = |id: &StoreId| check.facts.stores.get(id).is_some_and(StoreFacts::is_removed);
    let (removed, stores): (Vec<StoreId>, Vec<StoreId>) =
        stores.iter().copied().partition(is_removed);
    if !removed.is_empty() {
        check_tombstones(check, &removed);
    }
    if stores.is_empty() {
        return;
    }
    let stores = &stores[..];

    // Ask PD's rule checker about the cluster as it would be with these stores Offline.
    let facts = with_status(check.facts, stores, StoreStatus::Offline);
    let has_replicas = regions_on(&facts, stores).next().is_some();
    if has_replicas {
        check.check_scheduling_settings();
        // Without placement rules, PD's replica checker does the work. It has switches of its own,
        // such as `enable-replace-offline-replica`, which are not read.
        if snapshot.config.has_placement_rules == Some(false) {
            check.add_reason(Safety::Unknown, text!(lang, "before-replica-checker"));
        }
    }
    if mention_blockers(check, &facts, stores) {
        return;
    }

    // Placement rules that the files do not show could block the scale-in. They can do so only if
    // they can tell stores apart: by their labels, or because TiFlash stores are leaving.
    let may_have_labels =
        snapshot.stores.values().any(|store| !store.has_labels || !store.meta.labels.is_empty());
    let has_tiflash = stores.iter().any(|store| facts.engine(*store) == Some(Engine::TiFlash));
    let may_have_tiflash_rules = has_tiflash && !facts.knows_tiflash;
    if !facts.knows_rules && (may_have_labels || may_have_tiflash_rules) {
        check.add_reason(Safety::Unknown, text!(lang, "before-rules-unknown"));
    }

    versions::check_pd_is_modelled(check);

    // These checks are about moving replicas, which empty stores do not need.
    if has_replicas {
        check.note_placement_limits();
        check_leaders(check, stores);
        check_evicted_targets(check, stores);
        check_target_stores(check, stores);
        check_unfinished_moves(check, stores);
        check_capacity(check, stores);
        check_isolation(check, stores);
    }

    // This reason is dropped from the verdict if there is a worse one.
    let text = text!(lang, "before-drains", stores = check.describe_stores(stores));
    check.add_reason_about(Safety::Safe, text, stores, NO_REGIONS);
}

/// Adds the reasons why the `stores`, which are Offline in `facts`, would stay so for ever. Returns
/// whether there are any.
fn mention_blockers(check: &mut SafetyCheck<'_>, facts: &Facts<'_>, stores: &[StoreId]) -> bool {
    let lang = check.lang;
    let mut causes = Vec::new();

    // PD cannot change the peers of a Region without a working leader.
    let unavailable: Vec<RegionId> = regions_on(facts, stores)
        .filter(|region| {
            region.leader == LeaderState::Unreported || !has_healthy_majority(facts, region, &[])
        })
        .map(|region_facts| region_facts.region.id)
        .collect();
    if !unavailable.is_empty() {
        causes.push(Cause::UnavailableRegions(unavailable.clone()));
    }

    // The rule checker may find no place for a replica, or never remove the old peer.
    if facts.knows_stores {
        let is_leaving = |store: &StoreId| stores.contains(store);
        let blockage = PlacementBlockers::check_regions(facts, regions_on(facts, stores))
            .retain_shortfalls(|shortfall| shortfall.leaving.iter().any(is_leaving));
        causes.extend(blockage.causes(check.snapshot, facts));
        // A peer that PD never removes is named only if nothing else explains the blockage.
        if causes.is_empty() && blockage.kept_peers.iter().any(|(_, store)| is_leaving(store)) {
            causes.push(Cause::PeersKept);
        }
    }

    if causes.is_empty() {
        return false;
    }
    let wording = Wording::full(check.snapshot, lang);
    let text = text!(lang, "before-stays-offline", stores = wording.stores(stores));
    check.add_reason_about(Safety::Unsafe, text, stores, &unavailable);
    for cause in causes {
        check.add_reason_about(Safety::Unsafe, cause.text(wording), stores, NO_REGIONS);
    }
    if !unavailable.is_empty() {
        stop::mention_absent_peers(check, Safety::Unsafe, Engine::TiKv, stores, &unavailable);
    }
    true
}

/// Checks that no eviction of leaders keeps a replica from moving off the `stores`.
fn check_evicted_targets(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let evicted = evicted_targets(facts, stores);
    if !evicted.stores.is_empty() {
        let safety = if evicted.is_chosen { Safety::Unsafe } else { Safety::Unknown };
        let cause =
            Cause::EvictedTargets(evicted.stores.clone()).text(Wording::full(snapshot, lang));
        let text = text!(lang, "before-evicted-target", cause);
        return check.add_reason_about(safety, text, &evicted.stores, NO_REGIONS);
    }

    // `scheduler show` lists the scheduler without its stores.
    let hides_stores =
        facts.scheduling.has_evict_leader == Some(true) && snapshot.evicted_stores.is_none();
    let loses_all_voters = |listed: &RegionFacts<'_>| {
        let mut voters = listed.region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        voters.all(|peer| stores.contains(&peer.store))
    };
    if !regions_on(facts, stores).any(loses_all_voters) {
        return;
    }
    if hides_stores {
        check.add_reason(Safety::Unknown, text!(lang, "before-evicted-unknown"));
    }

    // A new voter has to take the leader, which it cannot on a store that PD has evicted as slow.
    let mut slow = facts.scheduling.slow_evicted_stores.clone();
    slow.retain(|store| !stores.contains(store));
    if !slow.is_empty() {
        let text = text!(lang, "before-doubtful-targets", stores = check.describe_stores(&slow));
        check.add_reason_about(Safety::Unknown, text, &slow, NO_REGIONS);
    } else if slow_eviction::is_unchecked(snapshot) {
        check.not_checked.insert(Unchecked::SlowStoreEviction);
    } else if facts.scheduling.has_evict_leader.is_none() {
        check.not_checked.insert(Unchecked::Schedulers);
    }
}

/// Checks that PD knows a living leader of each Region on the `stores`. An election may be running.
fn check_leaders(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let SafetyCheck { facts, findings, lang, .. } = *check;
    for finding in findings.iter().filter(|finding| finding.code == Code::NoLeader) {
        let moved = regions_on(facts, stores).map(|region_facts| region_facts.region.id);
        let regions: Vec<_> =
            moved.filter(|id| finding.regions.binary_search(id).is_ok()).collect();
        if !regions.is_empty() {
            let text = text!(lang, "before-no-living-leader", regions = short_list(lang, &regions));
            check.add_reason_about(Safety::Unknown, text, stores, &regions);
        }
    }
}

/// Checks the scale-in of stores that are Tombstone already. PD has nothing to move off them. Their
/// data is worth keeping only if they have peers of Regions without a majority, and no recovery has
/// given them up.
fn check_tombstones(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let SafetyCheck { facts, lang, .. } = *check;
    let mut to_keep = stores.to_vec();
    to_keep.retain(|id| check.given_up.judge(*id) != GivenUp::Yes);
    if let Some(LastCopyRisk::Needed(regions)) = last_copy_risk(facts, &to_keep) {
        let text = text!(lang, "before-tombstones-needed", stores = check.describe_stores(stores));
        check.add_reason_about(Safety::Unsafe, text, stores, &regions);
    }
}

/// Names the stores that PD may choose for a moved replica although they cannot take one now: those
/// that are full or unreliable, and silent ones for which PD would wait.
fn check_target_stores(check: &mut SafetyCheck<'_>, leaving: &[StoreId]) {
    let facts = check.facts;
    let is_doubtful = |store: &&StoreFacts<'_>| {
        let StoreMeta { id, engine, .. } = *store.meta;
        let is_candidate =
            matches!(store.status(), Some(StoreStatus::Up | StoreStatus::Disconnected));
        if !is_candidate || leaving.contains(&id) {
            return false;
        }

        // The Regions that need a new replica on this store's engine.
        let must_move =
            |peer: &Peer| leaving.contains(&peer.store) && facts.engine(peer.store) == Some(engine);
        let moving_regions = || {
            facts
                .regions
                .iter()
                .filter(|region_facts| region_facts.region.peers.iter().any(must_move))
        };

        let mut rules = facts.rules.in_force().filter(|rule| rule.engine() == engine);
        let has_location_labels = rules.any(|rule| !rule.location_labels.is_empty());
        let waits_for_store = |region_facts: &RegionFacts<'_>| match region_facts.region.peer_on(id)
        {
            // A learner on TiKV belongs to an unfinished operator, which blocks other changes to
            // the Region until it times out.
            Some(peer) => engine == Engine::TiKv && peer.role != PeerRole::Voter,
            // With location labels, PD waits for the store that isolates the replica best, instead
            // of taking another. PD: `replica_strategy.go:SelectStoreToAdd`.
            None => has_location_labels,
        };
        let is_awaited = store.is_silent() && moving_regions().any(waits_for_store);

        let is_unfit =
            store.space == Some(SpaceState::Full) || check.unreliable_stores.contains_key(&id);
        is_awaited || (is_unfit && moving_regions().next().is_some())
    };

    let stores: Vec<_> =
        facts.stores.values().filter(is_doubtful).map(|store| store.meta.id).collect();
    if !stores.is_empty() {
        let text =
            text!(check.lang, "before-doubtful-targets", stores = check.describe_stores(&stores));
        check.add_reason_about(Safety::Unknown, text, &stores, NO_REGIONS);
    }
}

/// Names the leaving TiKV stores that are silent and have a learner. PD may still be moving a
/// replica there, and that operator holds its Region until it times out.
fn check_unfinished_moves(check: &mut SafetyCheck<'_>, leaving: &[StoreId]) {
    let facts = check.facts;
    let is_awaited = |id: &StoreId| {
        let is_learner = |peer: Peer| peer.role == PeerRole::Learner;
        facts
            .stores
            .get(id)
            .is_some_and(|store| store.meta.engine == Engine::TiKv && store.is_silent())
            && facts
                .regions
                .iter()
                .any(|region_facts| region_facts.region.peer_on(*id).is_some_and(is_learner))
    };
    let stores: Vec<_> = leaving.iter().copied().filter(is_awaited).collect();
    if !stores.is_empty() {
        let text =
            text!(check.lang, "before-unfinished-moves", stores = check.describe_stores(&stores));
        check.add_reason_about(Safety::Unknown, text, &stores, NO_REGIONS);
    }
}

/// Compares the data that has to move with the free space on the stores that would take it:
/// first in sum, and if that is enough, store by store.
fn check_capacity(check: &mut SafetyCheck<'_>, leaving: &[StoreId]) {
    let mut fits_in_sum = true;
    for group in capacity_by_group(check.snapshot, check.facts, leaving) {
        match group.needed_mib.zip(group.free_mib) {
            Some((needed, free)) if free >= needed => {}
            Some((needed, free)) => {
                fits_in_sum = false;
                let text = text!(
                    check.lang,
                    "before-no-room",
                    room = free / GIB,
                    needed = needed.div_ceil(GIB)
                );
                check.add_reason_about(Safety::Unsafe, text, leaving, NO_REGIONS);
            }
            None => check.add_reason(Safety::Unknown, text!(check.lang, "before-space-unknown")),
        }
    }
    if !fits_in_sum {
        return;
    }

    for overflow in room::overflows_after_scale_in(check.snapshot, check.facts, leaving) {
        let store = check.describe_stores(&[overflow.store]);
        let room = overflow.room_mib / GIB;
        let needed = overflow.needed_mib.div_ceil(GIB);
        let text = text!(check.lang, "before-no-room-on-store", store, room, needed);
        let safety = if overflow.is_certain { Safety::Unsafe } else { Safety::Unknown };
        check.add_reason_about(safety, text, &[overflow.store], NO_REGIONS);
    }
}

/// Mentions if a zone loses its last store, so that voters have to share the remaining zones. PD
/// accepts that unless a rule has an isolation level.
fn check_isolation(check: &mut SafetyCheck<'_>, leaving: &[StoreId]) {
    let facts = check.facts;
    let Some(rule) = facts.rules.main_voter_rule() else { return };
    let Some(label) = rule.location_labels.first() else { return };
    let stores = || facts.target_stores(Engine::TiKv).map(|store| store.meta);
    let zones_before = stores().map(|meta| meta.label(label)).collect::<BTreeSet<_>>().len();
    let staying = stores().filter(|meta| !leaving.contains(&meta.id));
    let zones_after = staying.map(|meta| meta.label(label)).collect::<BTreeSet<_>>().len();
    // Voters share a zone if fewer zones are left than the rule has voters.
    if zones_after < zones_before && (zones_after as u64) < rule.count {
        let text = text!(
            check.lang,
            "before-loses-isolation",
            label,
            left = zones_after,
            count = rule.count
        );
        check.add_reason(Safety::Safe, text);
    }
}
