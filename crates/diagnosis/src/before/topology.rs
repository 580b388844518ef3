//! The safety checks for everything that depends on a set of stores besides the Regions' majorities
//! and TiFlash replicas: DR Auto-Sync, busy stores, compute nodes, and placement rules for
//! learners.

use sim::health::{Facts, RegionFacts};
use sim::placement::{Rule, RuleRole};
use sim::region::{Peer, PeerRole};
use sim::store::Engine;
use sim::{RegionId, StoreId};
use text::{short_list, text};

use super::{NO_REGIONS, Safety, SafetyCheck};

/// Checks what else the stores `away` are needed for, whether they go for a while or for good: DR
/// Auto-Sync, leading in place of busy stores, compute nodes, and learners on TiKV.
pub(super) fn check_special_roles(check: &mut SafetyCheck<'_>, away: &[StoreId]) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let has_tikv = away.iter().any(|store| facts.engine(*store) == Some(Engine::TiKv));
    if has_tikv && snapshot.config.is_dr_auto_sync == Some(true) {
        check.add_reason(Safety::Unknown, text!(lang, "before-dr-auto-sync"));
    }

    // A busy store votes, but may not have applied its logs, and then serves nothing as a leader.
    let busy =
        snapshot.stores.values().filter(|store| store.is_busy && !away.contains(&store.meta.id));
    let busy: Vec<_> = busy.map(|store| store.meta.id).collect();
    if has_tikv && !busy.is_empty() {
        let text = text!(lang, "before-busy", stores = check.describe_stores(&busy));
        check.add_reason_about(Safety::Unknown, text, &busy, NO_REGIONS);
    }

    // Queries on TiFlash need at least one compute node, if the cluster has such nodes.
    let compute =
        facts.stores.values().filter(|store| store.is_compute && store.is_running() == Some(true));
    let compute: Vec<_> = compute.map(|store| store.meta.id).collect();
    if !compute.is_empty() && compute.iter().all(|store| away.contains(store)) {
        check.add_reason_about(
            Safety::Unknown,
            text!(lang, "before-last-compute"),
            &compute,
            NO_REGIONS,
        );
    }

    // A placement rule can ask for learners on TiKV.
    let is_for_learners =
        |rule: &Rule| rule.role == RuleRole::Learner && rule.engine() == Engine::TiKv;
    let regions = regions_depending_on(check, away, is_for_learners);
    if !regions.is_empty() {
        let text = text!(lang, "before-last-learner", regions = short_list(lang, &regions));
        check.add_reason_about(Safety::Unknown, text, away, &regions);
    }
}

/// The Regions that have peers for the placement rules that `is_relevant` selects, but only on the
/// stores that go `away`.
fn regions_depending_on(
    check: &SafetyCheck<'_>,
    away: &[StoreId],
    is_relevant: fn(&Rule) -> bool,
) -> Vec<RegionId> {
    let facts = check.facts;
    if !facts.rules.in_force().any(is_relevant) {
        return Vec::new();
    }

    let loses_all = |region: &&RegionFacts<'_>| {
        // The Region needs at least one such peer, and all of them have to be on those stores.
        let peers = peers_for_rules(facts, region, is_relevant);
        !peers.is_empty() && peers.iter().all(|peer| away.contains(&peer.store))
    };
    facts.regions.iter().filter(loses_all).map(|region_facts| region_facts.region.id).collect()
}

/// The peers of a Region that fit one of the placement rules that `is_relevant` selects.
pub(super) fn peers_for_rules(
    facts: &Facts<'_>,
    region: &RegionFacts<'_>,
    is_relevant: fn(&Rule) -> bool,
) -> Vec<Peer> {
    let rules = facts.rules.at(&region.region.start).iter().filter(|rule| is_relevant(rule));
    let fits_a_rule = |peer: &&Peer| {
        let Some(store) = facts.stores.get(&peer.store) else { return false };
        let is_learner = peer.role == PeerRole::Learner;
        rules.clone().any(|rule| {
            let wants_learner = rule.role == RuleRole::Learner;
            wants_learner == is_learner && rule.admits(store.meta)
        })
    };
    region.region.peers.iter().filter(fits_a_rule).copied().collect()
}
