//! The rule checker: decides which change a region needs to meet its placement rules.
//! PD: `pkg/schedule/checker/rule_checker.go`, `joint_state_checker.go`.
//!
//! The order is PD's: first a left-over joint state, then members that no rule wants (orphans),
//! then each rule. A `Repair` is a change that PD wants to make. Where PD cannot make one, it only
//! logs at debug level; here the reason is returned as a `Blockage`, so that it can be shown.
//! A "fit" assigns a region's members to its rules. `behaviors` tells how the simulated PD release
//! acts where releases differ. A `rule_set_by` is the event that wrote a rule, shown as the cause.
//! Reading a behavior records that it mattered, so conditions test the behavior last.

use std::cmp::Reverse;

use super::strategy::{StoreChoice, distinct_score};
use crate::base::ids::{EventId, Millis, PeerId};
use crate::base::region::{Key, Peer, PeerRole};
use crate::base::release::{
    DisconnectedPeers, MissingLearner, OrphanRules, RuleSwap, SecondOrphan, SingleReplica,
};
use crate::base::store::{Engine, StoreMeta, StoreState, StoreStatus};
use crate::pd::operators::builder::build_steps;
use crate::pd::operators::change::Change;
use crate::pd::operators::cluster_info::ClusterInfo;
use crate::pd::placement::fit::{RegionFit, RuleFit, fit};
use crate::pd::records::region_tree::RegionInfo;
use crate::pd::records::stores::StoreRecord;
use crate::proto::command::StoreLimitType;
use crate::proto::event::{BlockedReason, OperatorName};
use crate::proto::placement::RuleRole;

/// A change that PD wants, with the name of its operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::pd) struct Repair {
    pub(in crate::pd) name: OperatorName,
    pub(in crate::pd) change: Change,
    /// The event that wrote the rule which requires the change.
    pub(in crate::pd) rule_set_by: Option<EventId>,
}

/// Why PD cannot repair one member of a region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::pd) struct Blockage {
    pub(in crate::pd) peer: Peer,
    pub(in crate::pd) why: BlockedReason,
    /// The event that wrote the rule that is not met.
    pub(in crate::pd) rule_set_by: Option<EventId>,
}

#[derive(Debug, PartialEq, Eq)]
pub(in crate::pd) enum CheckResult {
    /// Nothing to do, or no leader that could do it.
    NothingToDo,
    /// The region crosses the boundaries of rules, and has to be split at these keys.
    Split(Vec<Key>),
    Repair(Repair),
    /// A store limit delays the repair until this time.
    Deferred(Millis),
    /// Something is wrong and PD may do nothing about it.
    Blocked(Vec<Blockage>),
}

/// The state of checking one region.
struct RuleChecker<'a> {
    cluster: &'a ClusterInfo<'a>,
    info: &'a RegionInfo,
    fit: &'a RegionFit<'a>,
    blockages: Vec<Blockage>,
    /// The earliest time at which the store limits allow a repair that they delay now.
    deferred_until: Option<Millis>,
}

/// Checks a region against its rules. PD: `rule_checker.go:CheckWithFit`.
pub(in crate::pd) fn check(cluster: &ClusterInfo<'_>, info: &RegionInfo) -> CheckResult {
    // Only a leader can change its region's members.
    if info.leader.is_none() {
        return CheckResult::NothingToDo;
    }
    // An operator ended between two steps. TiKV refuses any other change until the joint state is
    // left. PD: `joint_state_checker.go`.
    if info.region.in_joint_state() {
        return CheckResult::Repair(Repair {
            name: OperatorName::LeaveJointState,
            change: Change::LeaveJoint,
            rule_set_by: None,
        });
    }
    // No single list of rules covers the region: it has keys on both sides of a rule's boundary.
    let Some(fit) = fit(cluster.rules, cluster.stores, info) else {
        return CheckResult::Split(cluster.rules.split_keys(&info.region));
    };
    // No rule here allows a leader, as when custom rules left these keys to a placement policy that
    // TiDB has since deleted. Leave the region alone, or every voter would be removed as an orphan.
    if !fit.rule_fits.iter().any(|fit| fit.rule.role.allows_leader()) {
        return CheckResult::NothingToDo;
    }

    let mut checker =
        RuleChecker { cluster, info, fit: &fit, blockages: Vec::new(), deferred_until: None };
    if let Some(repair) = checker.fix_orphans() {
        return CheckResult::Repair(repair);
    }
    for rule_fit in &fit.rule_fits {
        if let Some(repair) = checker.fix_rule(rule_fit) {
            return CheckResult::Repair(repair);
        }
    }

    // No repair is possible now. Report a wait for a store limit before any blockage.
    match checker.deferred_until {
        Some(until) => CheckResult::Deferred(until),
        None if checker.blockages.is_empty() => CheckResult::NothingToDo,
        None => CheckResult::Blocked(checker.blockages),
    }
}

/// The health of the members that count for a region's rules.
enum FitHealth {
    /// All there, in the right roles, and healthy.
    Healthy,
    /// The first problem is this member, which is down or on a disconnected store.
    /// PD: `pinDownPeer`.
    Pinned(Peer),
    /// Otherwise not healthy.
    Unhealthy,
}

impl<'a> RuleChecker<'a> {
    /// The repair that removes an orphan, a member that no rule wants. While another member is
    /// unhealthy, the last orphan is kept, since it may hold the only live copy of the data.
    /// PD: `fixOrphanPeers`.
    fn fix_orphans(&mut self) -> Option<Repair> {
        let first_orphan = *self.fit.orphans.first()?;
        let behaviors = self.cluster.behaviors;
        match self.fit_health() {
            FitHealth::Healthy => {
                return self.remove_member(OperatorName::RemoveOrphanPeer, first_orphan);
            }
            // A healthy orphan can take the place of a lost member, which saves copying the data.
            // Only releases with `SurplusToo` do that (pd#6831).
            FitHealth::Pinned(lost) if self.is_lost(&lost) => {
                if let Some(repair) = self.replace_with_orphan(lost)
                    && behaviors.is(OrphanRules::SurplusToo)
                {
                    return Some(repair);
                }
            }
            FitHealth::Pinned(_) | FitHealth::Unhealthy => {}
        }

        // With several orphans, one can go even now. The oldest releases wait for health instead.
        if self.fit.orphans.len() >= 2
            && let Some(repair) = self.remove_surplus_orphan()
            && !behaviors.is(OrphanRules::WhenHealthy)
        {
            return Some(repair);
        }

        // No orphan can be removed: record that each is kept.
        let why = BlockedReason::OrphanKeptWhileUnhealthy;
        for peer in &self.fit.orphans {
            let rule_set_by = self.rule_that_left_out(*peer);
            self.blockages.push(Blockage { peer: *peer, why, rule_set_by });
        }
        None
    }

    /// The first problem among the members that count for the rules, in the order of the rules.
    fn fit_health(&self) -> FitHealth {
        for rule_fit in &self.fit.rule_fits {
            if !rule_fit.is_satisfied() {
                return FitHealth::Unhealthy;
            }
            for peer in &rule_fit.peers {
                if self.info.is_down(peer.id) || self.is_pinned_for_silent_store(peer) {
                    return FitHealth::Pinned(*peer);
                }
                if self.info.is_pending(peer.id) {
                    return FitHealth::Unhealthy;
                }
            }
        }
        FitHealth::Healthy
    }

    /// Whether PD pins a member because its store is disconnected. Before 8.0, PD pins a pending
    /// member only once it is down. PD: `checkDownPeer`.
    fn is_pinned_for_silent_store(&self, peer: &Peer) -> bool {
        self.is_disconnected(peer)
            && self.cluster.behaviors.decide(|peers| match peers {
                DisconnectedPeers::Healthy => false,
                DisconnectedPeers::Unhealthy => !self.info.is_pending(peer.id),
                DisconnectedPeers::ReplacedIfPending => true,
            })
    }

    /// Lets a healthy orphan take the place of a lost member, which saves copying the data. `None`
    /// if no orphan is healthy and on a store that the member's rule allows.
    fn replace_with_orphan(&self, lost: Peer) -> Option<Repair> {
        for orphan in &self.fit.orphans {
            let is_unhealthy = self.is_unhealthy(orphan) || self.is_on_silent_store(orphan);
            let fits = |store: &StoreRecord| self.fit.can_replace(lost.store, &store.meta);
            if is_unhealthy || !self.store(orphan).is_some_and(fits) {
                continue;
            }
            let takes_over = Change::TakeOver { orphan: *orphan, old: lost };
            return match (orphan.role, lost.role) {
                // The orphan needs the other role: one operator changes it and removes the member.
                (PeerRole::Learner, PeerRole::Voter) | (PeerRole::Voter, PeerRole::Learner) => self
                    .buildable_repair(
                        OperatorName::ReplaceDownPeerWithOrphanPeer,
                        takes_over,
                        None,
                    ),
                // The orphan has the right role already, so removing the lost member is enough.
                // Only releases that look at disconnected stores have this shortcut.
                _ if orphan.role == lost.role && self.sees_disconnected() => {
                    self.remove_member(OperatorName::RemoveReplacedOrphanPeer, lost)
                }
                _ => continue,
            };
        }
        None
    }

    /// Of two or more orphans, removes an unhealthy one even though the Region is not healthy.
    /// Later releases also remove a second healthy one.
    fn remove_surplus_orphan(&self) -> Option<Repair> {
        // These are closures so that a behavior is read only where it decides something.
        let behaviors = self.cluster.behaviors;
        let counts_surplus = || behaviors.is(OrphanRules::SurplusToo);
        // Whether this release removes a second healthy orphan: always, or if the region has more
        // members than its rules want in all.
        let removes_healthy = || {
            let has_surplus = self.fit.extra_count(self.info.region.peers.len()) > 0;
            (has_surplus && counts_surplus()) || behaviors.is(SecondOrphan::Removed)
        };

        let mut has_kept_healthy_orphan = false;
        for orphan in &self.fit.orphans {
            if self.is_unhealthy(orphan) {
                // The same removal either way: only the operator's name depends on the release.
                let name = if counts_surplus() && self.sees_disconnected() {
                    OperatorName::RemoveUnhealthyOrphanPeer
                } else {
                    OperatorName::RemoveOrphanPeer
                };
                return self.remove_member(name, *orphan);
            }
            // One healthy orphan is kept: it can take the place of a lost member.
            // Of the others, one on a disconnected store goes first.
            if has_kept_healthy_orphan && removes_healthy() {
                let silent = self.fit.orphans.iter().find(|peer| self.is_on_silent_store(peer));
                let surplus = *silent.unwrap_or(orphan);
                return self.remove_member(OperatorName::RemoveOrphanPeer, surplus);
            }
            has_kept_healthy_orphan = true;
        }
        None
    }

    /// The next repair for one rule: first missing members, then those on lost stores, then wrong
    /// roles, then better locations. Only the first is returned, as a region has one operator at a
    /// time. PD: `fixRulePeer`.
    fn fix_rule(&mut self, rule_fit: &RuleFit<'_>) -> Option<Repair> {
        if (rule_fit.peers.len() as u64) < rule_fit.rule.count {
            return self.add_rule_peer(rule_fit);
        }
        for peer in &rule_fit.peers {
            // If PD has no record of the store, the member counts as neither down nor offline and
            // is left alone. That is how a dead member stays after `store remove-tombstone`.
            let Some(store) = self.store(peer) else {
                continue;
            };
            let is_down = self.info.is_down(peer.id);
            // Replace a down peer only once its store has also been silent for 30 minutes, so that
            // a short restart does not cause the data to be copied.
            if is_down && store.is_down(self.cluster.now) {
                return self.replace_member(OperatorName::ReplaceRuleDownPeer, rule_fit, *peer);
            }
            // The store is being drained or is given up: the member moves without waiting.
            if store.state != StoreState::Up {
                if let Some(repair) = self.add_missing_learner() {
                    return Some(repair);
                }
                return self.replace_member(OperatorName::ReplaceRuleOfflinePeer, rule_fit, *peer);
            }
            // The peer is down although its store is Up, as after unsafe recovery has destroyed a
            // TiFlash learner. PD waits for the store to go down too, which never happens.
            if is_down && store.status(self.cluster.now) == StoreStatus::Up {
                let why = BlockedReason::PeerDownStoreUp;
                self.blockages.push(Blockage { peer: *peer, why, rule_set_by: None });
            }
        }

        // All members are there and stay: fix their roles, and then their locations.
        match rule_fit.different_role.first() {
            Some(peer) => self.fix_role(rule_fit, *peer),
            None => self.improve_location(rule_fit),
        }
    }

    /// Adds a missing TiFlash learner before a peer is moved off an Offline store, since draining
    /// a store may take hours. PD: `fixMissingTiFlashLearnerPeer`.
    fn add_missing_learner(&self) -> Option<Repair> {
        let lacks_learner = |fit: &&RuleFit<'_>| {
            fit.rule.engine() == Engine::TiFlash && (fit.peers.len() as u64) < fit.rule.count
        };
        let rule_fit = self.fit.rule_fits.iter().find(lacks_learner)?;
        // Releases without this fix add the learner only once the Offline peer has moved.
        if self.cluster.behaviors.is(MissingLearner::AfterOfflinePeer) {
            return None;
        }
        let rule = rule_fit.rule;
        match self.cluster.select_store_to_add(self.info, rule, &rule_fit.stores) {
            StoreChoice::Store(store) => {
                let change = Change::Add { store, role: rule.role.peer_role() };
                self.buildable_repair(OperatorName::AddRulePeer, change, rule.set_by)
            }
            StoreChoice::Deferred(_) | StoreChoice::Nowhere => None,
        }
    }

    /// Adds a member for a rule that has too few. If no store can take one, frees a member that
    /// counts for another rule, waits for a store limit, or records a blockage. PD: `addRulePeer`.
    fn add_rule_peer(&mut self, rule_fit: &RuleFit<'_>) -> Option<Repair> {
        let rule = rule_fit.rule;
        let target = self.cluster.select_store_to_add(self.info, rule, &rule_fit.stores);
        if let StoreChoice::Store(store) = target {
            let change = Change::Add { store, role: rule.role.peer_role() };
            return self.buildable_repair(OperatorName::AddRulePeer, change, rule.set_by);
        }
        // No store can take a new peer now. Move another rule's member instead, so that its store
        // becomes free for this rule.
        if let Some((other, peer)) = self.member_of_other_rule(rule_fit)
            && self.cluster.behaviors.is(RuleSwap::Swaps)
        {
            return self.replace_member(OperatorName::ReplaceRuleSwapFitPeer, other, peer);
        }
        if let StoreChoice::Deferred(until) = target {
            return self.wait_until(until);
        }

        // A blockage is shown on a peer. The missing member has none, so an orphan stands in for
        // it, or else the leader.
        let orphan = self.fit.orphans.first().copied();
        if let Some(peer) = orphan.or(self.info.leader) {
            let why = BlockedReason::NoStoreToAdd;
            self.blockages.push(Blockage { peer, why, rule_set_by: rule.set_by });
        }
        None
    }

    /// Finds a member whose store suits `rule_fit`'s rule, but which counts for another, satisfied
    /// rule. Returns that other rule's fit and the member. Moving the member elsewhere frees its
    /// store for `rule_fit`'s rule (pd#7185).
    fn member_of_other_rule(&self, rule_fit: &RuleFit<'_>) -> Option<(&'a RuleFit<'a>, Peer)> {
        for peer in &self.info.region.peers {
            let suits = self.store(peer).is_some_and(|store| rule_fit.rule.admits(&store.meta));
            if suits
                && let Some(other) = self.fit.rule_on(peer.store)
                && other.is_satisfied()
                && !std::ptr::eq(other.rule, rule_fit.rule)
            {
                return Some((other, *peer));
            }
        }
        None
    }

    /// Moves the member `old` to another store, or records why that is not possible now.
    fn replace_member(
        &mut self,
        name: OperatorName,
        rule_fit: &RuleFit<'_>,
        old: Peer,
    ) -> Option<Repair> {
        let rule = rule_fit.rule;
        let mut other_stores = rule_fit.stores.clone();
        // The new store has to be isolated from the stores that stay, so leave out the old one.
        // But since 6.2 the isolation filter accepts no store if the list is empty, so the fix
        // (pd#7996) keeps a rule's only store in it. PD: `SelectStoreToFix`.
        if other_stores.len() > 1 || !self.cluster.behaviors.is(SingleReplica::Replaced) {
            other_stores.retain(|store| store.id != old.store);
        }
        match self.cluster.select_store_to_add(self.info, rule, &other_stores) {
            StoreChoice::Store(store) => {
                let change = Change::Replace { old, store, role: rule.role.peer_role() };
                self.buildable_repair(name, change, None)
            }
            StoreChoice::Deferred(until) => self.wait_until(until),
            StoreChoice::Nowhere => {
                let why = BlockedReason::NoStoreToReplace;
                self.blockages.push(Blockage { peer: old, why, rule_set_by: None });
                None
            }
        }
    }

    /// Gives a member the role that its rule asks for, by a promotion, a demotion or a leader
    /// transfer. `None` if the member to promote is unhealthy, or no peer can take the leadership.
    /// PD: `fixLooseMatchPeer`.
    fn fix_role(&self, rule_fit: &RuleFit<'_>, peer: Peer) -> Option<Repair> {
        let rule = rule_fit.rule;
        let can_lead = |peer: &&Peer| {
            peer.role == PeerRole::Voter
                && !self.is_unhealthy(peer)
                && self.cluster.allows_leader(self.info, peer.store)
        };
        let (name, change) = match rule.role {
            // A voter that should be a learner.
            RuleRole::Learner => {
                (OperatorName::FixDemoteVoter, Change::SetRole(peer, PeerRole::Learner))
            }
            // A learner that should vote.
            RuleRole::Voter | RuleRole::Leader | RuleRole::Follower
                if peer.role == PeerRole::Learner =>
            {
                if self.is_unhealthy(&peer) {
                    return None;
                }
                (OperatorName::FixPeerRole, Change::SetRole(peer, PeerRole::Voter))
            }
            // A follower that should lead.
            RuleRole::Leader => {
                if !can_lead(&&peer) {
                    return None;
                }
                (OperatorName::FixLeaderRole, Change::TransferLeader(peer.store))
            }
            // The leader should be a follower: any voter that may lead takes over.
            RuleRole::Voter | RuleRole::Follower => {
                let to = self.info.region.peers.iter().find(can_lead)?.store;
                (OperatorName::FixFollowerRole, Change::TransferLeader(to))
            }
        };
        self.buildable_repair(name, change, rule.set_by)
    }

    /// Moves the least isolated member, by location labels, to a store that is farther from the
    /// others, if there is one. PD: `fixBetterLocation`, `getBetterLocation`.
    fn improve_location(&mut self, rule_fit: &RuleFit<'_>) -> Option<Repair> {
        let rule = rule_fit.rule;
        if rule.location_labels.is_empty() {
            return None;
        }
        let least_isolated = self.least_isolated_store(rule_fit)?;
        let other_stores = self.stores_to_keep_apart(rule_fit, least_isolated)?;
        // The new store must be strictly better isolated than the old one.
        let min_distance = 1 + distinct_score(least_isolated, rule, &other_stores);

        match self.cluster.select_distant_store(self.info, rule, &other_stores, min_distance) {
            StoreChoice::Store(store) => {
                let old = self.info.region.peer_on(least_isolated.id)?;
                let change = Change::Replace { old, store, role: rule.role.peer_role() };
                self.buildable_repair(OperatorName::MoveToBetterLocation, change, rule.set_by)
            }
            StoreChoice::Deferred(until) => self.wait_until(until),
            StoreChoice::Nowhere => None,
        }
    }

    /// The store of the rule's member that is closest to the others, by location labels. Of equally
    /// close ones it prefers a store whose limit allows a removal now, then the fullest.
    fn least_isolated_store<'f>(&self, rule_fit: &RuleFit<'f>) -> Option<&'f StoreMeta> {
        let ClusterInfo { now, limits, stores, .. } = *self.cluster;
        let size = self.info.approximate_size_mib;
        rule_fit.stores.iter().copied().min_by_key(|store| {
            let removable_at =
                limits.available_at(now, store.id, store.engine, StoreLimitType::Remove, size);
            let distance = distinct_score(store, rule_fit.rule, &rule_fit.stores);
            let score = self.cluster.region_score(&stores[&store.id]);
            (distance, now < removable_at, Reverse(score), store.id)
        })
    }

    /// The stores from which a replacement for the member on `old` should be far away: those of the
    /// other members with the same engine that suit a rule of the same role as `rule_fit`'s.
    /// `None` if no list of rules covers the region.
    fn stores_to_keep_apart(
        &self,
        rule_fit: &RuleFit<'_>,
        old: &StoreMeta,
    ) -> Option<Vec<&'a StoreMeta>> {
        let rules = self.cluster.rules.for_region(&self.info.region)?;
        let is_comparable = |store: &&StoreMeta| {
            let mut same_role = rules.iter().filter(|other| other.role == rule_fit.rule.role);
            store.engine == old.engine
                && store.id != old.id
                && same_role.any(|other| other.admits(store))
        };
        let members = self.info.region.peers.iter().filter_map(|peer| self.store(peer));
        Some(members.map(|store| &store.meta).filter(is_comparable).collect())
    }

    /// Notes that a store limit delays a repair until `until`. There is no repair now.
    fn wait_until(&mut self, until: Millis) -> Option<Repair> {
        self.deferred_until = Some(self.deferred_until.map_or(until, |earlier| earlier.min(until)));
        None
    }

    fn remove_member(&self, name: OperatorName, peer: Peer) -> Option<Repair> {
        self.buildable_repair(name, Change::Remove(peer), self.rule_that_left_out(peer))
    }

    /// The repair, or `None` if no operator can be built for it; the checker then goes on looking.
    fn buildable_repair(
        &self,
        name: OperatorName,
        change: Change,
        rule_set_by: Option<EventId>,
    ) -> Option<Repair> {
        // The steps are discarded, so a new peer needs no real id yet.
        let placeholder_id = PeerId(0);
        build_steps(self.cluster, self.info, change, placeholder_id)?;
        Some(Repair { name, change, rule_set_by })
    }

    /// The latest write of a rule that admits this member's store: it made the member an orphan.
    fn rule_that_left_out(&self, peer: Peer) -> Option<EventId> {
        let store = self.store(&peer)?;
        let rules = self.fit.rule_fits.iter().map(|fit| fit.rule);
        rules.filter(|rule| rule.admits(&store.meta)).filter_map(|rule| rule.set_by).max()
    }

    fn store(&self, peer: &Peer) -> Option<&'a StoreRecord> {
        self.cluster.stores.get(&peer.store)
    }

    fn is_unhealthy(&self, peer: &Peer) -> bool {
        self.info.is_down(peer.id) || self.info.is_pending(peer.id)
    }

    /// Whether this release treats a peer on a disconnected store as unhealthy.
    fn sees_disconnected(&self) -> bool {
        !self.cluster.behaviors.is(DisconnectedPeers::Healthy)
    }

    /// Whether this member counts as lost, so that an orphan may take its place. Depending on the
    /// release, its store has to be disconnected (silent for 20 s) or down (for 30 minutes).
    fn is_lost(&self, peer: &Peer) -> bool {
        self.cluster.behaviors.decide(|peers| match peers {
            DisconnectedPeers::Unhealthy | DisconnectedPeers::ReplacedIfPending => {
                self.is_disconnected(peer)
            }
            DisconnectedPeers::Healthy => {
                self.store(peer).is_some_and(|store| store.is_down(self.cluster.now))
            }
        })
    }

    /// Whether the peer's store has been silent for 20 s, or has no record.
    fn is_disconnected(&self, peer: &Peer) -> bool {
        self.store(peer).is_none_or(|store| store.is_disconnected(self.cluster.now))
    }

    /// Whether PD sees that the peer is disconnected. Old releases do not look at that (pd#7249).
    fn is_on_silent_store(&self, peer: &Peer) -> bool {
        self.is_disconnected(peer) && self.sees_disconnected()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::StoreId;
    use crate::pd::placement::rules::RuleSet;
    use crate::pd::records::stores::StoreTable;
    use crate::pd::testing::{info, look_at, store_table};
    use crate::proto::placement::Rule;
    use std::sync::Arc;

    /// Voters on 1, 2, 3, which suffice, and learners on 4, 5, 6; the member on 3 is down.
    /// PD: `rule_checker_test.go`, the case of several orphans.
    fn three_orphans() -> (StoreTable, RegionInfo) {
        let mut info = info(&[(11, 1), (12, 2), (13, 3), (14, 4), (15, 5), (16, 6)]);
        let region = Arc::make_mut(&mut info.region);
        region.peers[3..].iter_mut().for_each(|peer| peer.role = PeerRole::Learner);
        info.down_peers = vec![(info.region.peers[2], 60_000)];
        (store_table(&[1, 2, 3, 4, 5, 6], &[]), info)
    }

    fn repair(stores: &StoreTable, info: &RegionInfo) -> Option<(OperatorName, Change)> {
        repair_under(OrphanRules::SurplusToo, stores, info)
    }

    fn repair_under(
        orphan_rules: OrphanRules,
        stores: &StoreTable,
        info: &RegionInfo,
    ) -> Option<(OperatorName, Change)> {
        let rules = RuleSet::new(vec![Rule::pd_default(3)]);
        match look_at(stores, &rules, |cluster| {
            let behaviors = &crate::base::behavior_reader::BehaviorReader::new(
                crate::base::release::ReleaseBehaviors {
                    orphan_rules,
                    ..cluster.behaviors.for_display()
                },
            );
            check(&ClusterInfo { behaviors, ..*cluster }, info)
        }) {
            CheckResult::Repair(repair) => Some((repair.name, repair.change)),
            CheckResult::NothingToDo
            | CheckResult::Split(_)
            | CheckResult::Deferred(_)
            | CheckResult::Blocked(_) => None,
        }
    }

    fn silence(stores: &mut StoreTable, store: u64) {
        stores.get_mut(&StoreId(store)).expect("known").last_heartbeat = None;
    }

    #[test]
    fn of_several_healthy_orphans_one_is_kept() {
        let (mut stores, info) = three_orphans();
        let removed = |peer: usize| {
            Some((OperatorName::RemoveOrphanPeer, Change::Remove(info.region.peers[peer])))
        };
        assert_eq!(repair(&stores, &info), removed(4));
        silence(&mut stores, 6);
        assert_eq!(repair(&stores, &info), removed(5), "the one on a silent store goes first");
    }

    #[test]
    fn unhealthy_orphans_go_first_and_the_last_stays() {
        let (stores, mut info) = three_orphans();
        info.pending_peers = vec![info.region.peers[3], info.region.peers[4]];
        let fourth = Change::Remove(info.region.peers[3]);
        let name = OperatorName::RemoveUnhealthyOrphanPeer;
        assert_eq!(repair(&stores, &info), Some((name, fourth)));
        Arc::make_mut(&mut info.region).peers.truncate(4);
        assert_eq!(repair(&stores, &info), None);
    }

    #[test]
    fn a_healthy_orphan_takes_the_place_of_a_member_on_a_silent_store() {
        let (mut stores, info) = three_orphans();
        silence(&mut stores, 3);
        let change = Change::TakeOver { orphan: info.region.peers[3], old: info.region.peers[2] };
        let name = OperatorName::ReplaceDownPeerWithOrphanPeer;
        assert_eq!(repair(&stores, &info), Some((name, change)));
    }

    #[test]
    fn up_to_6_5_no_orphan_goes_while_a_member_is_down_and_none_takes_its_place() {
        let (mut stores, mut info) = three_orphans();
        silence(&mut stores, 3);
        assert_eq!(repair_under(OrphanRules::WhenHealthy, &stores, &info), None);
        info.down_peers.clear();
        let (stores, _) = three_orphans();
        let first = Change::Remove(info.region.peers[3]);
        assert_eq!(
            repair_under(OrphanRules::WhenHealthy, &stores, &info),
            Some((OperatorName::RemoveOrphanPeer, first))
        );
    }

    /// PD 6.1.4, 6.5.2 and 7.1.0: `fixOrphanPeers`.
    #[test]
    fn from_6_1_4_an_unhealthy_orphan_goes_and_healthy_ones_stay() {
        let (mut stores, mut info) = three_orphans();
        silence(&mut stores, 3);
        let rules = OrphanRules::UnhealthyToo;
        assert_eq!(repair_under(rules, &stores, &info), None, "none takes the place of the lost");
        info.pending_peers = vec![info.region.peers[4]];
        let goes = (OperatorName::RemoveOrphanPeer, Change::Remove(info.region.peers[4]));
        assert_eq!(repair_under(rules, &stores, &info), Some(goes));
    }

    #[test]
    fn a_joint_state_is_left_before_anything_else() {
        let (stores, mut info) = three_orphans();
        Arc::make_mut(&mut info.region).peers[4].role = PeerRole::IncomingVoter;
        let leave = (OperatorName::LeaveJointState, Change::LeaveJoint);
        assert_eq!(repair(&stores, &info), Some(leave));
        info.leader = None;
        assert_eq!(repair(&stores, &info), None, "nobody could carry it out");
    }

    #[test]
    fn a_learner_is_promoted_where_a_voter_is_wanted() {
        let (stores, mut info) = three_orphans();
        info.down_peers.clear();
        let members = &mut Arc::make_mut(&mut info.region).peers;
        members.remove(2);
        members.truncate(3);
        let (name, change) = repair(&stores, &info).expect("a role is wrong");
        assert_eq!(name, OperatorName::FixPeerRole);
        assert_eq!(change, Change::SetRole(info.region.peers[2], PeerRole::Voter));
    }
}
