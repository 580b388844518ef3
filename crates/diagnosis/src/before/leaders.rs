//! Checks that a rolling restart can move the leaders off each TiKV store. TiUP does that with
//! PD's evict-leader scheduler. If leaders stay, it times out and restarts the store with them.

use std::collections::BTreeSet;

use cluster_snapshot::Store;
use cluster_snapshot::errors::REJECT_LEADER;
use sim::health::log::LogMessage;
use sim::health::{Code, LeaderState};
use sim::store::{Engine, StoreStatus};
use sim::tiup::Rolling;
use sim::{RegionId, StoreId};
use text::text;

use super::selection::NodeSelection;
use super::{NO_REGIONS, Safety, SafetyCheck, topology};
use crate::facts::regions_on;

/// Checks that TiUP can move the leaders off each TiKV node of a rolling restart.
pub(super) fn check_leader_eviction(
    check: &mut SafetyCheck<'_>,
    nodes: &NodeSelection,
    rolling: Rolling,
) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let is_tikv_node =
        |store: &&Store| store.meta.engine == Engine::TiKv && snapshot.may_have_node(store);
    let deployed = || snapshot.stores.values().filter(is_tikv_node);
    let selected = deployed().filter(|store| nodes.has_store(store)).map(|store| store.meta.id);
    let selected: Vec<_> = selected.collect();
    if selected.is_empty() || !rolling.evicts_leaders(deployed().count()) {
        return;
    }

    check_settings(check);
    // TiUP: `utils/retry.go:Retry` refuses a timeout of 0.
    if rolling.transfer_timeout_s == 0 {
        check.add_reason(Safety::Unsafe, text!(lang, "before-zero-timeout"));
    }

    if !check.intent.is_forced() {
        check_successors(check, &selected);
        for store in &selected {
            check_end_of_eviction(check, *store);
        }
    }

    // TiUP asks each node how many leaders it has. A silent store may run and only be cut off from
    // PD, but then it could not start again.
    let silent: Vec<_> = selected.into_iter().filter(|id| facts.stores[id].is_silent()).collect();
    if !silent.is_empty() {
        let text = text!(lang, "before-ends-at-store", stores = check.describe_stores(&silent));
        check.add_reason_about(Safety::Unsafe, text, &silent, NO_REGIONS);
    }
}

/// Checks the settings and schedulers that decide whether and where PD moves leaders.
fn check_settings(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    if facts.scheduling.is_halted == Some(true) {
        let setting = text!(lang, "evidence-setting", name = "halt-scheduling", value = true);
        check.add_reason(Safety::Unsafe, text!(lang, "before-leaders-stay", setting));
    }
    if facts.scheduling.leader_limit == Some(0) {
        let setting = text!(lang, "evidence-setting", name = "leader-schedule-limit", value = 0);
        check.add_reason(Safety::Unsafe, text!(lang, "before-leaders-stay", setting));
    }
    if facts.scheduling.leader_limit.is_none() {
        check.mention_default_settings();
    }

    // Which stores these two apply to is not read from the files.
    let mut schedulers = snapshot.schedulers.iter().flatten();
    if let Some(name) = schedulers.find(|name| name.starts_with("grant-leader")) {
        check.add_reason(Safety::Unknown, text!(lang, "before-leaders-restricted", name));
    }
    let mut messages = snapshot.log_matches.iter().map(|log_match| log_match.message);
    if messages.any(|message| message == LogMessage::OutOfScope(REJECT_LEADER)) {
        let text = text!(lang, "before-leaders-restricted", name = "reject-leader");
        check.add_reason(Safety::Unknown, text);
    }
}

/// Checks that each Region on the `restarted` stores has another store that can take its leader.
/// PD gives none to a store that is evicted or Offline. PD: `filter/filters.go:leaderTarget`.
fn check_successors(check: &mut SafetyCheck<'_>, restarted: &[StoreId]) {
    let SafetyCheck { facts, lang, .. } = *check;
    let evicted = &facts.scheduling.evicted_stores;
    let has_scheduler = facts.scheduling.has_evict_leader == Some(true);
    let may_refuse_leaders = |id: &StoreId| {
        evicted.contains(id)
            || (has_scheduler && may_be_evicted(check, *id))
            || facts.stores[id].status() == Some(StoreStatus::Offline)
    };
    let tikv = facts.stores.keys().copied().filter(|id| facts.engine(*id) == Some(Engine::TiKv));
    let may_refuse: Vec<_> = tikv.filter(may_refuse_leaders).collect();
    if may_refuse.is_empty() {
        return;
    }
    // TiUP ends the eviction of each store that it restarts, in an order that no file shows. And
    // PD may replace the voters of an Offline store in time. Only the other evictions surely last.
    let refuse: Vec<_> = evicted.iter().copied().filter(|id| !restarted.contains(id)).collect();

    for &id in restarted {
        let store = check.describe_stores(&[id]);
        let stuck = regions_without_successor(check, id, &refuse);
        let maybe_stuck = regions_without_successor(check, id, &may_refuse);
        if !stuck.is_empty() {
            let others = check.describe_stores(&refuse);
            let text = text!(lang, "before-no-successor", store, others);
            check.add_reason_about(Safety::Unsafe, text, &refuse, &stuck);
        } else if !maybe_stuck.is_empty() {
            let ids: Vec<_> = may_refuse.iter().copied().filter(|other| *other != id).collect();
            let others = check.describe_stores(&ids);
            let text = text!(lang, "before-maybe-no-successor", store, others);
            check.add_reason_about(Safety::Unknown, text, &ids, &maybe_stuck);
        }
    }
}

/// The Regions on a `store` that no other store may lead, apart from the `excluded` ones.
fn regions_without_successor(
    check: &SafetyCheck<'_>,
    store: StoreId,
    excluded: &[StoreId],
) -> Vec<RegionId> {
    let on_store: BTreeSet<RegionId> =
        regions_on(check.facts, &[store]).map(|listed| listed.region.id).collect();
    let mut regions = topology::regions_led_only_by(check, &[excluded, &[store]].concat());
    regions.retain(|id| on_store.contains(id));
    regions
}

/// After it has restarted a `store`, TiUP removes its evict-leader scheduler, whoever has added it.
/// For a slow store, that scheduler is the cure. TiUP: `spec/tikv.go:PostRestart`.
fn check_end_of_eviction(check: &mut SafetyCheck<'_>, store: StoreId) {
    let SafetyCheck { facts, findings, lang, .. } = *check;
    let is_slow = findings
        .iter()
        .any(|finding| finding.code == Code::StoreSlow && finding.stores.contains(&store));
    let is_evicted = facts.scheduling.evicted_stores.contains(&store);
    let may_be_evicted = may_be_evicted(check, store);
    let has_scheduler = facts.scheduling.has_evict_leader == Some(true);

    let stores = [store];
    let store = check.describe_stores(&stores);
    let (safety, text) = if is_slow && is_evicted {
        (Safety::Unsafe, text!(lang, "before-ends-needed-eviction", store))
    } else if is_slow && may_be_evicted {
        (Safety::Unknown, text!(lang, "before-may-end-eviction", store))
    } else if is_evicted || (has_scheduler && may_be_evicted) {
        (Safety::Safe, text!(lang, "before-ends-eviction", store))
    } else {
        return;
    };
    check.add_reason_about(safety, text, &stores, NO_REGIONS);
}

/// Whether the files leave open if a store is evicted. Without the scheduler's configuration, only
/// the store's lack of leaders hints at that.
fn may_be_evicted(check: &SafetyCheck<'_>, store: StoreId) -> bool {
    let SafetyCheck { snapshot, facts, .. } = *check;
    snapshot.evicted_stores.is_none()
        && facts.scheduling.has_evict_leader != Some(false)
        && facts.regions.iter().all(|region| region.leader != LeaderState::Reported(store))
}
