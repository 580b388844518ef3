//! Whether PD can move every replica off some stores.

use std::collections::BTreeSet;

use crate::words::list;
use sim::diagnosis::{Leader, RegionFacts, Space, StoreFacts};
use sim::disk::GIB;
use sim::region::{Peer, PeerRole};
use sim::setting::ONE;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};
use text::text;

use super::{Check, Safety, has_healthy_majority, stop};
use crate::findings::placement::{Blockage, with_status};

pub(super) fn drain(check: &mut Check<'_>, stores: &[StoreId]) {
    let (input, lang) = (check.input, check.lang);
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
        room(check, stores);
    }
    let text = text!(lang, "before-drains", stores = check.described(stores));
    check.say_of(Safety::Safe, text, stores, &[]);
    check.mention_settings();
}

/// `--force` is for stores that are dead already.
pub(super) fn destroy(check: &mut Check<'_>, stores: &[StoreId]) {
    let facts = check.facts;
    let has_peers =
        |store: &StoreId| facts.regions.iter().any(|it| it.region.peer_on(*store).is_some());
    let living = stores.iter().copied().filter(|id| facts.runs(*id) == Some(true) && has_peers(id));
    let living: Vec<StoreId> = living.collect();
    if living.is_empty() {
        let is_recent = |id: &StoreId| {
            facts.stores.get(id).is_some_and(|it| it.status() == Some(StoreStatus::Disconnected))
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
        let is_unfit = store.space == Some(Space::Full) || check.unreachable.contains(&id);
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

/// Compares the data that moves with the room on the stores that would take it.
fn room(check: &mut Check<'_>, leaving: &[StoreId]) {
    let (input, facts, lang) = (check.input, check.facts, check.lang);
    let disk = |store: &StoreFacts<'_>| input.stores[&store.meta.id].space;
    let is_leaving = |store: &&StoreFacts<'_>| leaving.contains(&store.meta.id);
    let places: BTreeSet<_> =
        facts.stores.values().filter(is_leaving).map(|it| place(check, it)).collect();
    for at in places {
        let is_there = |store: &&StoreFacts<'_>| place(check, store) == at;
        let from = facts.stores.values().filter(is_leaving).filter(is_there);
        let needed: Option<u64> = from.map(|store| Some(disk(store)?.used_mib)).sum();
        let to = facts.in_service(at.0).filter(|store| !is_leaving(store));
        let to = to.filter(|store| at.1.is_empty() || is_there(store));
        let room = to.map(|store| {
            let disk = disk(store)?;
            let spare =
                disk.capacity_mib / ONE * ONE.saturating_sub(crate::facts::low_space_ratio(input));
            Some(disk.available_mib.saturating_sub(spare))
        });
        match (needed, room.sum::<Option<u64>>()) {
            (Some(needed), Some(room)) if room >= needed => {}
            (Some(needed), Some(room)) => {
                let text =
                    text!(lang, "before-no-room", room = room / GIB, needed = needed.div_ceil(GIB));
                check.say_of(Safety::Unsafe, text, leaving, &[]);
            }
            (None, _) | (_, None) => {
                check.say(Safety::Unknown, text!(lang, "before-space-unknown"))
            }
        }
    }
}

/// The group of stores within which a store's replicas move. With no more zones than replicas, PD
/// keeps each replica in its zone as long as another store is left there.
fn place(check: &Check<'_>, store: &StoreFacts<'_>) -> (Engine, String) {
    let (facts, engine) = (check.facts, store.meta.engine);
    let rule = facts.rules.all().iter().find(|rule| rule.is_default() && engine == Engine::TiKv);
    let zone = rule.and_then(|rule| {
        let key = rule.location_labels.first()?;
        let zones = Vec::from_iter(facts.in_service(engine).map(|store| store.meta.label(key)));
        let own = store.meta.label(key);
        let is_bound = BTreeSet::from_iter(&zones).len() as u64 <= rule.count;
        (is_bound && zones.iter().filter(|zone| **zone == own).count() > 1).then_some(own)
    });
    (engine, zone.unwrap_or_default().to_owned())
}
