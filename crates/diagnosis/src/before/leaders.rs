//! Checks that a rolling restart can move the leaders off each TiKV store. TiUP does that with
//! PD's evict-leader scheduler. If leaders stay, it times out and restarts the store with them.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Store;
use cluster_snapshot::errors::REJECT_LEADER;
use sim::health::log::LogMessage;
use sim::health::{Code, LeaderState};
use sim::placement::{Rule, RuleRole};
use sim::region::Peer;
use sim::store::{Engine, StoreStatus};
use sim::tiup::Rolling;
use sim::{RegionId, StoreId};
use text::{short_list, text};

use super::last_copies::with_removal_hint;
use super::selection::{NodeSelection, tiup_node_id};
use super::{NO_REGIONS, Safety, SafetyCheck, Unchecked, topology};
use crate::facts::{regions_on, slow_eviction, stop_harm};

/// Why a leader may be unable to leave its store.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Obstacle {
    /// No other voter is allowed to lead.
    NoCandidate,
    /// All other candidates stay evicted.
    Evicted,
    /// No other candidate is sure to be ready.
    InDoubt,
}

/// The Regions whose leaders may be unable to leave one store.
#[derive(Default)]
struct StuckLeaders {
    regions: Vec<RegionId>,
    /// The stores that would have to take the leaders.
    other_stores: BTreeSet<StoreId>,
}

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
        let nodes: Vec<_> = silent.iter().map(|id| tiup_node_id(&snapshot.stores[id])).collect();
        let text = with_removal_hint(check, &text, lang.text("before-hint-remove-nodes"), &nodes);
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
        check.not_checked.insert(Unchecked::Settings);
    }
    if facts.scheduling.has_evict_leader.is_none() {
        check.not_checked.insert(Unchecked::Schedulers);
    }
    if snapshot.paused_schedulers.is_none() {
        check.not_checked.insert(Unchecked::PausedSchedulers);
    }
    if slow_eviction::is_unchecked(snapshot) {
        check.not_checked.insert(Unchecked::SlowStoreEviction);
    }

    // All stores share one evict-leader scheduler, so a pause also blocks TiUP's evictions.
    if facts.scheduling.paused_schedulers.iter().any(|name| name.starts_with("evict-leader")) {
        check.add_reason(Safety::Unsafe, text!(lang, "before-eviction-paused"));
    }

    // The stores that `grant-leader` and `reject-leader` apply to are not read from the files.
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
/// PD gives none to an evicted, Offline or unhealthy store. PD: `filter/filters.go:leaderTarget`.
fn check_successors(check: &mut SafetyCheck<'_>, restarted: &[StoreId]) {
    let facts = check.facts;
    let evicted = &facts.scheduling.evicted_stores;
    let likely_evicted = likely_evicted_stores(check);
    let can_take_over = |peer: &Peer| {
        stop_harm::is_healthy(facts, *peer)
            && !likely_evicted.contains(&peer.store)
            && !facts.scheduling.slow_evicted_stores.contains(&peer.store)
            && facts.stores[&peer.store].status() != Some(StoreStatus::Offline)
    };
    // Only an evicted store that is not restarted is sure to refuse leaders. TiUP ends the eviction
    // of each store that it restarts, in an order that no file shows.
    let stays_evicted =
        |peer: &Peer| evicted.contains(&peer.store) && !restarted.contains(&peer.store);

    let mut stuck: BTreeMap<(StoreId, Obstacle), StuckLeaders> = BTreeMap::new();
    for listed in regions_on(facts, restarted) {
        let mut candidates = topology::peers_for_rules(facts, listed, allows_leaders);
        // A witness votes, but has no data to serve as a leader.
        candidates.retain(|peer| !facts.peer_facts(peer.id).is_witness);
        for peer in listed.region.peers.iter().filter(|peer| restarted.contains(&peer.store)) {
            let leads = listed.leader == LeaderState::Reported(peer.store);
            let may_lead_at_restart = leads || (candidates.contains(peer) && can_take_over(peer));
            let others = || candidates.iter().filter(|other| other.store != peer.store);
            if !may_lead_at_restart || others().any(can_take_over) {
                continue;
            }
            let obstacle = if others().next().is_none() {
                Obstacle::NoCandidate
            } else if others().all(stays_evicted) {
                Obstacle::Evicted
            } else {
                Obstacle::InDoubt
            };
            let leaders = stuck.entry((peer.store, obstacle)).or_default();
            leaders.regions.push(listed.region.id);
            leaders.other_stores.extend(others().map(|other| other.store));
        }
    }

    for ((store, obstacle), leaders) in stuck {
        report_stuck_leaders(check, store, obstacle, leaders);
    }
}

/// Whether PD may move a leader to the stores that this rule admits.
/// PD: `operator/builder.go:allowLeader`.
fn allows_leaders(rule: &Rule) -> bool {
    matches!(rule.role, RuleRole::Leader | RuleRole::Voter)
}

fn report_stuck_leaders(
    check: &mut SafetyCheck<'_>,
    id: StoreId,
    obstacle: Obstacle,
    leaders: StuckLeaders,
) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let other_stores: Vec<_> = leaders.other_stores.into_iter().collect();
    let store = check.describe_stores(&[id]);
    let others = check.describe_stores(&other_stores);
    let (safety, text, stores) = match obstacle {
        Obstacle::NoCandidate => {
            // A rule or a label that the files lack may admit another voter.
            let is_certain =
                facts.knows_rules && snapshot.stores.values().all(|store| store.has_labels);
            let safety = if is_certain { Safety::Unsafe } else { Safety::Unknown };
            let regions = short_list(lang, &leaders.regions);
            (safety, text!(lang, "before-only-leader", store, regions), vec![id])
        }
        Obstacle::Evicted => {
            (Safety::Unsafe, text!(lang, "before-no-successor", store, others), other_stores)
        }
        Obstacle::InDoubt => {
            (Safety::Unknown, text!(lang, "before-maybe-no-successor", store, others), other_stores)
        }
    };
    check.add_reason_about(safety, text, &stores, &leaders.regions);
}

/// The stores that the files show as evicted, or whose lack of leaders suggests that they are.
fn likely_evicted_stores(check: &SafetyCheck<'_>) -> BTreeSet<StoreId> {
    let SafetyCheck { facts, findings, .. } = *check;
    let has_scheduler = facts.scheduling.has_evict_leader == Some(true);
    // A store with few Regions can lack leaders by chance, and then has no such finding.
    let without_leaders = findings.iter().find(|finding| finding.code == Code::StoreWithoutLeaders);
    let is_suspect = |id: &StoreId| {
        let has_finding = without_leaders.is_some_and(|finding| finding.stores.contains(id));
        (has_scheduler || has_finding) && is_eviction_unknown(check, *id)
    };
    let suspects = facts.stores.keys().copied().filter(is_suspect);
    suspects.chain(facts.scheduling.evicted_stores.iter().copied()).collect()
}

/// After it has restarted a `store`, TiUP removes its evict-leader scheduler, whoever has added it.
/// For a slow store, that scheduler is the cure. TiUP: `spec/tikv.go:PostRestart`.
fn check_end_of_eviction(check: &mut SafetyCheck<'_>, store: StoreId) {
    let SafetyCheck { facts, findings, lang, .. } = *check;
    let is_slow = findings
        .iter()
        .any(|finding| finding.code == Code::StoreSlow && finding.stores.contains(&store));
    let is_evicted = facts.scheduling.evicted_stores.contains(&store);
    let may_be_evicted = is_eviction_unknown(check, store);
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
fn is_eviction_unknown(check: &SafetyCheck<'_>, store: StoreId) -> bool {
    let SafetyCheck { snapshot, facts, .. } = *check;
    snapshot.evicted_stores.is_none()
        && facts.scheduling.has_evict_leader != Some(false)
        && facts.regions.iter().all(|region| region.leader != LeaderState::Reported(store))
}
