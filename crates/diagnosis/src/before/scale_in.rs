//! Whether PD can move every replica off some stores.

use std::collections::BTreeSet;

use sim::disk::GIB;
use sim::health::{Leader, RegionFacts, Space, StoreFacts};
use sim::ids::MINUTE;
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};
use text::{list, text};

use super::{Check, Safety, has_healthy_majority, rooms, stop};
use crate::findings::placement::{Blockage, with_status};

pub(super) fn drain(check: &mut Check<'_>, stores: &[StoreId]) {
    let (input, lang) = (check.input, check.lang);
    let is_removed = |id: &StoreId| check.facts.stores.get(id).is_some_and(StoreFacts::is_removed);
    let (removed, stores): (Vec<StoreId>, Vec<StoreId>) =
        stores.iter().copied().partition(is_removed);
    if !removed.is_empty() {
        tombstones(check, &removed);
    }
    if stores.is_empty() {
        return;
    }
    let stores = &stores[..];
    let facts = with_status(check.facts, stores, StoreStatus::Offline);
    let is_there =
        |it: &&RegionFacts<'_>| it.region.peers.iter().any(|peer| stores.contains(&peer.store));
    let regions = || facts.regions.iter().filter(is_there);
    let is_stuck = |it: &&RegionFacts<'_>| {
        it.leader == Leader::Unreported || !has_healthy_majority(&facts, it, &[])
    };
    let stuck: Vec<RegionId> = regions().filter(is_stuck).map(|facts| facts.region.id).collect();
    let mut causes = Vec::new();
    causes.extend(
        (!stuck.is_empty()).then(|| text!(lang, "cause-unavailable", regions = list(lang, &stuck))),
    );
    if facts.knows_stores {
        let is_theirs = |store: &StoreId| stores.contains(store);
        let blockage = Blockage::of(&facts, regions()).only(|it| it.leaving.iter().any(is_theirs));
        let is_kept = blockage.kept.iter().any(|(_, store)| is_theirs(store));
        causes.extend(blockage.causes(&facts, lang));
        causes.extend((is_kept && causes.is_empty()).then(|| text!(lang, "cause-kept")));
    }
    if !causes.is_empty() {
        check.say_of(Safety::Unsafe, text!(lang, "before-stays-offline"), stores, &stuck);
        return causes
            .into_iter()
            .for_each(|cause| check.say_of(Safety::Unsafe, cause, stores, &[]));
    }
    // Without labels no rule can tell stores apart, and without rules any may.
    let has_labels = input.stores.values().any(|it| !it.has_labels || !it.meta.labels.is_empty());
    let has_tiflash = stores.iter().any(|store| facts.engine(*store) == Some(Engine::TiFlash));
    if !facts.knows_rules && (has_labels || has_tiflash && !facts.knows_tiflash) {
        check.say(Safety::Unknown, text!(lang, "before-rules-unknown"));
    }
    if regions().next().is_some() {
        doubtful_targets(check, stores);
        unfinished_moves(check, stores);
        room(check, stores);
        isolation(check, stores);
    }
    let text = text!(lang, "before-drains", stores = check.described(stores));
    check.say_of(Safety::Safe, text, stores, &[]);
    check.mention_settings();
}

/// PD has nothing to move off a Tombstone. Its data is worth keeping only if it has voters of
/// Regions without a majority, and no recovery has given it up.
fn tombstones(check: &mut Check<'_>, stores: &[StoreId]) {
    let (facts, lang) = (check.facts, check.lang);
    let is_given_up = |id: &StoreId| facts.recovery.iter().any(|shown| shown.named.contains(id));
    let is_needed = |it: &&RegionFacts<'_>| {
        it.region.peers.iter().any(|peer| stores.contains(&peer.store) && !is_given_up(&peer.store))
            && !has_healthy_majority(facts, it, &[])
    };
    let needed = Vec::from_iter(facts.regions.iter().filter(is_needed).map(|it| it.region.id));
    let described = check.described(stores);
    if needed.is_empty() {
        let text = text!(lang, "before-tombstones", stores = described);
        check.say_of(Safety::Safe, text, stores, &[]);
    } else {
        let text = text!(lang, "before-tombstones-needed", stores = described);
        check.say_of(Safety::Unsafe, text, stores, &needed);
    }
}

/// `--force` is for stores that are dead already.
pub(super) fn destroy(check: &mut Check<'_>, stores: &[StoreId]) {
    let facts = check.facts;
    let has_peers =
        |store: &StoreId| facts.regions.iter().any(|it| it.region.peer_on(*store).is_some());
    let living = stores.iter().copied().filter(|id| facts.runs(*id) == Some(true) && has_peers(id));
    let living: Vec<StoreId> = living.collect();
    if living.is_empty() {
        // An Offline store never shows Down, so its last heartbeat has to tell.
        let down_ms = check.input.config.max_store_down_ms.unwrap_or(30 * MINUTE);
        let is_recent = |id: &StoreId| match facts.stores.get(id).map(|it| (it.status(), it)) {
            Some((Some(StoreStatus::Disconnected), _)) => true,
            Some((Some(StoreStatus::Offline), store)) => {
                !store.is_destroyed && store.silent_ms.is_none_or(|ms| ms < down_ms)
            }
            Some(_) | None => false,
        };
        let recent = Vec::from_iter(stores.iter().copied().filter(is_recent).filter(has_peers));
        if !recent.is_empty() {
            let text = text!(check.lang, "before-forced-silent", stores = check.described(&recent));
            check.say_of(Safety::Unknown, text, &recent, &[]);
        }
        check.say(Safety::Safe, text!(check.lang, "before-forced-deletes"));
        return drain(check, stores);
    }
    let text = text!(check.lang, "before-forced", stores = check.described(&living));
    check.say_of(Safety::Unsafe, text, &living, &[]);
    stop::together(check, stores);
}

/// Names the stores that PD may choose for a replica or a leader although they cannot take one now.
/// With location labels, it also waits for a silent store that isolates best, instead of taking
/// another. PD: `replica_strategy.go:SelectStoreToAdd`.
fn doubtful_targets(check: &mut Check<'_>, leaving: &[StoreId]) {
    let facts = check.facts;
    let is_doubtful = |store: &&StoreFacts<'_>| {
        let (id, engine) = (store.meta.id, store.meta.engine);
        let moves =
            |peer: &Peer| leaving.contains(&peer.store) && facts.engine(peer.store) == Some(engine);
        let moving = || facts.regions.iter().filter(|it| it.region.peers.iter().any(moves));
        let mut rules = facts.rules.all().iter().filter(|rule| rule.engine() == engine);
        let has_labels = rules.any(|rule| !rule.location_labels.is_empty());
        // An operator that has added a learner there holds its Region until it times out.
        let waits = |it: &RegionFacts<'_>| match it.region.peer_on(id) {
            Some(peer) => engine == Engine::TiKv && peer.role != PeerRole::Voter,
            None => has_labels,
        };
        let is_awaited = store.is_silent() && moving().any(waits);
        let is_unfit = store.space == Some(Space::Full) || check.unfit.contains_key(&id);
        matches!(store.status(), Some(StoreStatus::Up | StoreStatus::Disconnected))
            && !leaving.contains(&id)
            && (is_awaited || is_unfit && moving().next().is_some())
    };
    let stores = Vec::from_iter(facts.stores.values().filter(is_doubtful).map(|it| it.meta.id));
    if !stores.is_empty() {
        let text = text!(check.lang, "before-doubtful-targets", stores = check.described(&stores));
        check.say_of(Safety::Unknown, text, &stores, &[]);
    }
}

/// Names the silent TiKV stores among those that leave to which PD may still be moving a replica.
/// That operator holds its Region until it times out.
fn unfinished_moves(check: &mut Check<'_>, leaving: &[StoreId]) {
    let facts = check.facts;
    let is_awaited = |id: &StoreId| {
        let is_learner = |peer: Peer| peer.role == PeerRole::Learner;
        facts.stores.get(id).is_some_and(|it| it.meta.engine == Engine::TiKv && it.is_silent())
            && facts.regions.iter().any(|it| it.region.peer_on(*id).is_some_and(is_learner))
    };
    let stores = Vec::from_iter(leaving.iter().copied().filter(is_awaited));
    if !stores.is_empty() {
        let text = text!(check.lang, "before-unfinished-moves", stores = check.described(&stores));
        check.say_of(Safety::Unknown, text, &stores, &[]);
    }
}

/// Compares the data that moves with the room on the stores that would take it.
fn room(check: &mut Check<'_>, leaving: &[StoreId]) {
    for room in rooms(check.input, check.facts, leaving) {
        match room.needed_mib.zip(room.free_mib) {
            Some((needed, free)) if free >= needed => {}
            Some((needed, free)) => {
                let (room, needed) = (free / GIB, needed.div_ceil(GIB));
                let text = text!(check.lang, "before-no-room", room, needed);
                check.say_of(Safety::Unsafe, text, leaving, &[]);
            }
            None => check.say(Safety::Unknown, text!(check.lang, "before-space-unknown")),
        }
    }
}

/// Mentions a zone that loses its last store, if voters have to share the others then. PD accepts
/// that unless a rule has an isolation level.
fn isolation(check: &mut Check<'_>, leaving: &[StoreId]) {
    let facts = check.facts;
    let Some(rule) = facts.rules.all().iter().find(|rule| rule.is_default()) else { return };
    let Some(label) = rule.location_labels.first() else { return };
    let stores = || facts.in_service(Engine::TiKv).map(|store| store.meta);
    let before = BTreeSet::from_iter(stores().map(|meta| meta.label(label))).len();
    let staying = stores().filter(|meta| !leaving.contains(&meta.id));
    let left = BTreeSet::from_iter(staying.map(|meta| meta.label(label))).len();
    if left < before && (left as u64) < rule.count {
        let text = text!(check.lang, "before-loses-isolation", label, left, count = rule.count);
        check.say(Safety::Safe, text);
    }
}
