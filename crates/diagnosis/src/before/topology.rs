//! Dependencies on a set of stores, other than the votes and the TiFlash replicas of Regions.

use sim::health::RegionFacts;
use sim::placement::{Rule, RuleRole};
use sim::region::{Peer, PeerRole};
use sim::store::Engine;
use sim::{RegionId, StoreId};
use text::{list, text};

use super::{Check, Safety};

/// The checks for any command that takes these stores away, for a while or for good.
pub(super) fn check(check: &mut Check<'_>, away: &[StoreId]) {
    let (input, facts, lang) = (check.input, check.facts, check.lang);
    let has_tikv = away.iter().any(|store| facts.engine(*store) == Some(Engine::TiKv));
    if has_tikv && input.config.is_dr_auto_sync == Some(true) {
        check.say(Safety::Unknown, text!(lang, "before-dr-auto-sync"));
    }

    // A busy store votes, but may not have applied its logs, and then serves nothing as a leader.
    let busy = input.stores.values().filter(|it| it.is_busy && !away.contains(&it.meta.id));
    let busy = Vec::from_iter(busy.map(|store| store.meta.id));
    if has_tikv && !busy.is_empty() {
        let text = text!(lang, "before-busy", stores = check.described(&busy));
        check.say_of(Safety::Unknown, text, &busy, &[]);
    }

    let compute = facts.stores.values().filter(|it| it.is_compute && it.runs() == Some(true));
    let compute = Vec::from_iter(compute.map(|store| store.meta.id));
    if !compute.is_empty() && compute.iter().all(|store| away.contains(store)) {
        check.say_of(Safety::Unknown, text!(lang, "before-last-compute"), &compute, &[]);
    }

    let is_for_learners = |it: &Rule| it.role == RuleRole::Learner && it.engine() == Engine::TiKv;
    let regions = without_any(check, away, is_for_learners);
    if !regions.is_empty() {
        let text = text!(lang, "before-last-learner", regions = list(lang, &regions));
        check.say_of(Safety::Unknown, text, away, &regions);
    }
}

/// Says so if leaders could not leave a store. PD moves one only to a store that a rule of the role
/// leader or voter admits. PD: `operator/builder.go:allowLeader`.
pub(super) fn leaders(check: &mut Check<'_>, store: StoreId) {
    let may_lead = |rule: &Rule| matches!(rule.role, RuleRole::Leader | RuleRole::Voter);
    if check.facts.rules.all().iter().all(|rule| rule.role != RuleRole::Follower) {
        return;
    }
    let regions = without_any(check, &[store], may_lead);
    if !regions.is_empty() {
        let (stores, ids) = (check.described(&[store]), list(check.lang, &regions));
        let text = text!(check.lang, "before-only-leader", stores, regions = ids);
        check.say_of(Safety::Unsafe, text, &[store], &regions);
    }
}

/// The Regions in which all members that meet such rules are on the stores that go `away`.
fn without_any(check: &Check<'_>, away: &[StoreId], is_meant: fn(&Rule) -> bool) -> Vec<RegionId> {
    let facts = check.facts;
    if !facts.rules.all().iter().any(|rule| is_meant(rule)) {
        return Vec::new();
    }
    let is_left_without = |it: &&RegionFacts<'_>| {
        let rules = facts.rules.at(&it.region.start).iter().filter(|rule| is_meant(rule));
        let is_admitted = |peer: &&Peer| {
            let Some(store) = facts.stores.get(&peer.store) else { return false };
            rules.clone().any(|rule| {
                (rule.role == RuleRole::Learner) == (peer.role == PeerRole::Learner)
                    && rule.admits(store.meta)
            })
        };
        let mut members = it.region.peers.iter().filter(is_admitted).peekable();
        members.peek().is_some() && members.all(|peer| away.contains(&peer.store))
    };
    facts.regions.iter().filter(is_left_without).map(|it| it.region.id).collect()
}
