//! The safety checks for stopping or restarting stores: whether every Region keeps its majority and
//! a TiFlash replica while those stores are away.

use std::collections::{BTreeMap, BTreeSet};

use sim::health::{LeaderState, StoreFacts};
use sim::region::{Peer, PeerRole};
use sim::store::Engine;
use sim::{RegionId, StoreId};
use text::{short_list, text};

use super::{NO_REGIONS, Safety, SafetyCheck, Unchecked};
use crate::facts::stop_harm::{StopHarm, harm_to_region, harms_by_single_store, is_healthy};

/// Checks a command that stops all `stores` at the same time.
pub(super) fn check_stop(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let mut harmed: BTreeMap<StopHarm, Vec<RegionId>> = BTreeMap::new();
    for region in &check.facts.regions {
        if let Some(harm) = harm_to_region(check.facts, region, stores) {
            harmed.entry(harm).or_default().push(region.region.id);
        }
    }
    for (harm, regions) in harmed {
        report_harm(check, harm, stores, &regions);
    }
    check_last_tikv(check, stores);
    check_unreported_regions(check, stores);
    mention_follower_links(check, stores);

    // This reason is dropped from the verdict if there is a worse one.
    let text = text!(check.lang, "before-keeps-majority", stores = check.describe_stores(stores));
    check.add_reason_about(Safety::Safe, text, stores, NO_REGIONS);
}

/// Checks a command that restarts the `stores` one at a time.
pub(super) fn check_rolling_restart(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let mut harmed: BTreeMap<(StopHarm, StoreId), Vec<RegionId>> = BTreeMap::new();
    for (harm, store, region) in harms_by_single_store(check.facts) {
        if !stores.contains(&store) {
            continue;
        }
        // The restart brings the store back by itself, so its TiFlash replicas only pause.
        let harm = if harm == StopHarm::LosesTiflash { StopHarm::PausesTiflash } else { harm };
        harmed.entry((harm, store)).or_default().push(region);
    }
    for ((harm, store), regions) in harmed {
        report_harm(check, harm, &[store], &regions);
    }
    for store in stores {
        check_last_tikv(check, &[*store]);
    }
    check_unreported_regions(check, stores);
    mention_follower_links(check, stores);

    // This reason is dropped from the verdict if there is a worse one.
    let text =
        text!(check.lang, "before-keeps-majority-each", stores = check.describe_stores(stores));
    check.add_reason_about(Safety::Safe, text, stores, NO_REGIONS);
}

/// Checks that some TiKV store runs without the stores `away`, which takes no list of Regions.
/// With that list, the harm to each Region says more.
fn check_last_tikv(check: &mut SafetyCheck<'_>, away: &[StoreId]) {
    let SafetyCheck { facts, lang, .. } = *check;
    if facts.knows_regions || !facts.knows_stores {
        return;
    }
    let tikv = facts.stores.values().filter(|store| store.meta.engine == Engine::TiKv);
    let running = tikv.filter(|store| store.is_running() != Some(false));
    let running: Vec<_> = running.map(|store| store.meta.id).collect();
    if !running.is_empty() && running.iter().all(|store| away.contains(store)) {
        let text = text!(lang, "before-last-tikv", stores = check.describe_stores(&running));
        check.add_reason_about(Safety::Unsafe, text, &running, NO_REGIONS);
    }
}

/// Names the Regions on the `stores` that have not reported to PD's leader: PD shows no down or
/// pending peers for them, even if they have some.
fn check_unreported_regions(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let regions = check
        .snapshot
        .regions
        .iter()
        .filter(|region| check.snapshot.unreported_regions.contains(&region.id));
    let on_stores =
        regions.filter(|region| region.peers.iter().any(|peer| stores.contains(&peer.store)));
    let ids: Vec<_> = on_stores.map(|region| region.id).collect();
    if !ids.is_empty() {
        let text = text!(check.lang, "before-unreported", regions = short_list(check.lang, &ids));
        check.add_reason_about(Safety::Unknown, text, stores, &ids);
    }
}

/// Lists the links between followers as not checked, if one of the `stores` leads a Region.
fn mention_follower_links(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let stops_leader = check.facts.regions.iter().any(
        |region| matches!(region.leader, LeaderState::Reported(store) if stores.contains(&store)),
    );
    if stops_leader {
        check.not_checked.insert(Unchecked::FollowerLinks);
    }
}

/// Adds the reason for one kind of harm that stopping the stores `away` does to the Regions `ids`.
fn report_harm(check: &mut SafetyCheck<'_>, harm: StopHarm, away: &[StoreId], ids: &[RegionId]) {
    let lang = check.lang;
    let count = ids.len();
    let stores = check.describe_stores(away);
    let regions = short_list(lang, ids);
    let (safety, text) = match harm {
        StopHarm::LosesMajority => {
            (Safety::Unsafe, text!(lang, "before-loses-majority", count, stores, regions))
        }
        StopHarm::LosesTiflash => {
            (Safety::Unsafe, text!(lang, "before-last-tiflash", count, stores, regions))
        }
        StopHarm::PausesTiflash if check.intent.accepts_tiflash_pause => {
            (Safety::Safe, text!(lang, "before-pause-accepted", stores))
        }
        StopHarm::PausesTiflash => (Safety::Unsafe, text!(lang, "before-pauses-tiflash", stores)),
        StopHarm::MayLoseMajority | StopHarm::MayLoseTiflash => {
            (Safety::Unknown, text!(lang, "before-may-serve", stores, regions))
        }
        StopHarm::Unsettled => (Safety::Unknown, text!(lang, "before-changing", regions)),
    };
    check.add_reason_about(safety, text, away, ids);
    // The loss may come from not counting on other stores, so name those.
    match harm {
        StopHarm::LosesMajority | StopHarm::MayLoseMajority => {
            mention_absent_peers(check, safety, Engine::TiKv, away, ids);
        }
        StopHarm::LosesTiflash | StopHarm::MayLoseTiflash => {
            mention_absent_peers(check, safety, Engine::TiFlash, away, ids);
        }
        StopHarm::PausesTiflash | StopHarm::Unsettled => {}
    }
}

/// Names the stores of an `engine` whose peers of the Regions `ids` do not count, apart from the
/// stores that go `away`.
pub(super) fn mention_absent_peers(
    check: &mut SafetyCheck<'_>,
    safety: Safety,
    engine: Engine,
    away: &[StoreId],
    ids: &[RegionId],
) {
    let SafetyCheck { facts, lang, .. } = *check;
    let ids: BTreeSet<&RegionId> = ids.iter().collect();
    let regions = facts.regions.iter().filter(|listed| ids.contains(&listed.region.id));
    let is_needed = |peer: &&Peer| match engine {
        Engine::TiKv => peer.role != PeerRole::Learner,
        Engine::TiFlash => facts.engine(peer.store) == Some(Engine::TiFlash),
    };
    let peers = regions.flat_map(|listed| &listed.region.peers).filter(is_needed);
    let absent = peers.filter(|peer| !away.contains(&peer.store) && !is_healthy(facts, **peer));
    let mut stores: BTreeSet<StoreId> = absent.map(|peer| peer.store).collect();
    stores.retain(|id| !check.unreliable_stores.contains_key(id));

    let is_silent = |id: &StoreId| facts.stores.get(id).is_some_and(StoreFacts::is_silent);
    let (silent, others): (Vec<_>, Vec<_>) = stores.into_iter().partition(is_silent);
    if !silent.is_empty() {
        let text = text!(lang, "before-others-silent", stores = check.describe_stores(&silent));
        check.add_reason_about(safety, text, &silent, NO_REGIONS);
    }
    if !others.is_empty() {
        let text = text!(lang, "before-others-behind", stores = check.describe_stores(&others));
        check.add_reason_about(safety, text, &others, NO_REGIONS);
    }
    check.mention_unreliable_stores(safety, away);
}
