//! What a region needs, by its rules: the rule checker.
//! PD: `pkg/schedule/checker/rule_checker.go`, `joint_state_checker.go`.
//!
//! The order is PD's: first a joint state that was left over, then members no rule wants (orphans),
//! then each rule. Where PD finds nothing it may do, it only logs at debug level; here the reason
//! is returned, because it is what a reader wants to know.

use std::cmp::Reverse;

use super::builder::steps_of;
use super::fit::{RegionFit, RuleFit, fit};
use super::region_tree::RegionInfo;
use super::stores::StoreRecord;
use super::strategy::{ClusterInfo, StoreChoice, distance_of};
use crate::base::ids::{EventId, Millis, PeerId, StoreId};
use crate::base::region::{Key, Peer, PeerRole};
use crate::base::release::{
    DisconnectedPeers, MissingLearner, OrphanRules, RuleSwap, SecondOrphan, SingleReplica,
};
use crate::base::store::{Engine, StoreMeta, StoreState, StoreStatus};
use crate::proto::command::Load;
use crate::proto::event::{BlockedReason, OperatorName};
use crate::proto::placement::RuleRole;

/// The change an operator shall bring about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    /// A new peer.
    Add { store: StoreId, role: PeerRole },
    /// A member goes.
    Remove(Peer),
    /// A new peer takes a member's place.
    Replace {
        old: Peer,
        /// The store of the new one.
        store: StoreId,
        role: PeerRole,
    },
    /// A member's role becomes this one.
    SetRole(Peer, PeerRole),
    /// An orphan takes the place and role of a member that goes.
    TakeOver { orphan: Peer, old: Peer },
    /// The peer on this store leads.
    TransferLeader(StoreId),
    /// The joint configuration is left.
    LeaveJoint,
}

impl Change {
    /// The store that gets a new peer.
    pub(super) fn adds_on(self) -> Option<StoreId> {
        match self {
            Change::Add { store, .. } | Change::Replace { store, .. } => Some(store),
            Change::Remove(_)
            | Change::SetRole(..)
            | Change::TakeOver { .. }
            | Change::TransferLeader(_)
            | Change::LeaveJoint => None,
        }
    }

    pub(super) fn removes(self) -> Option<Peer> {
        match self {
            Change::Remove(peer)
            | Change::Replace { old: peer, .. }
            | Change::TakeOver { old: peer, .. } => Some(peer),
            Change::Add { .. }
            | Change::SetRole(..)
            | Change::TransferLeader(_)
            | Change::LeaveJoint => None,
        }
    }
}

/// A change that PD wants, under PD's name for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Repair {
    pub(super) name: OperatorName,
    pub(super) change: Change,
    /// The event that wrote the rule for whose sake it is done.
    pub(super) rule_set_by: Option<EventId>,
}

/// Why PD leaves one member of a region as it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Blockage {
    pub(super) peer: Peer,
    pub(super) why: BlockedReason,
    /// The event that wrote the rule that is not met.
    pub(super) rule_set_by: Option<EventId>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum CheckResult {
    /// Nothing to do, or no leader that could do it.
    Leave,
    /// The region reaches across the edges of rules, and has to be split there.
    Split(Vec<Key>),
    Repair(Repair),
    /// Something to do when a store has room again.
    Deferred(Millis),
    /// Something is wrong and PD may do nothing about it.
    Blocked(Vec<Blockage>),
}

struct Check<'a> {
    cluster: &'a ClusterInfo<'a>,
    info: &'a RegionInfo,
    fit: &'a RegionFit<'a>,
    blockages: Vec<Blockage>,
    later: Option<Millis>,
}

/// Checks a region against its rules. PD: `rule_checker.go:CheckWithFit`.
pub(super) fn check(cluster: &ClusterInfo<'_>, info: &RegionInfo) -> CheckResult {
    // Only a leader can change its region's members.
    if info.leader.is_none() {
        return CheckResult::Leave;
    }
    // An operator ended between two steps. TiKV refuses any other change until the joint state is
    // left. PD: `joint_state_checker.go`.
    if info.region.in_joint_state() {
        let (name, change) = (OperatorName::LeaveJointState, Change::LeaveJoint);
        return CheckResult::Repair(Repair { name, change, rule_set_by: None });
    }
    // No single list of rules covers the region: it has keys on both sides of a rule's edge.
    let Some(fit) = fit(cluster.rules, cluster.stores, info) else {
        return CheckResult::Split(cluster.rules.edges_inside(&info.region));
    };
    // Custom rules may have left these keys to a placement policy that TiDB has since deleted.
    // Every voter would count as an orphan.
    if !fit.rule_fits.iter().any(|fit| fit.rule.role.allows_leader()) {
        return CheckResult::Leave;
    }
    let mut check = Check { cluster, info, fit: &fit, blockages: Vec::new(), later: None };
    let repair = check.fix_orphans();
    match repair.or_else(|| fit.rule_fits.iter().find_map(|rule_fit| check.fix_rule(rule_fit))) {
        Some(repair) => CheckResult::Repair(repair),
        None => match check.later {
            Some(at) => CheckResult::Deferred(at),
            None if check.blockages.is_empty() => CheckResult::Leave,
            None => CheckResult::Blocked(check.blockages),
        },
    }
}

/// How PD finds the members that the rules selected.
enum FitHealth {
    /// All there, in the right roles, and healthy.
    Healthy,
    /// This one is down or its store is silent, and nothing before it is amiss.
    Pinned(Peer),
    /// Otherwise not healthy.
    Unhealthy,
}

impl<'a> Check<'a> {
    /// Members that no rule wants, the orphans. They go once all others are healthy; until then the
    /// last one is kept, since it may be the only copy that is alive. PD: `fixOrphanPeers`.
    fn fix_orphans(&mut self) -> Option<Repair> {
        let first = *self.fit.orphans.first()?;
        let knobs = self.cluster.knobs;
        match self.fit_health() {
            FitHealth::Healthy => return self.remove(OperatorName::RemoveOrphanPeer, first),
            // A healthy orphan can save a copy: it takes the place of a member that is lost
            // (pd#6831).
            FitHealth::Pinned(lost) if self.is_lost(&lost) => {
                if let Some(repair) = self.replace_with_orphan(lost)
                    && knobs.is(OrphanRules::SurplusToo)
                {
                    return Some(repair);
                }
            }
            FitHealth::Pinned(_) | FitHealth::Unhealthy => {}
        }
        if 2 <= self.fit.orphans.len()
            && let Some(repair) = self.surplus_orphan()
            && !knobs.is(OrphanRules::WhenHealthy)
        {
            return Some(repair);
        }
        let why = BlockedReason::OrphanKeptWhileUnhealthy;
        for peer in &self.fit.orphans {
            let rule_set_by = self.rule_that_left_out(*peer);
            self.blockages.push(Blockage { peer: *peer, why, rule_set_by });
        }
        None
    }

    fn fit_health(&self) -> FitHealth {
        for rule_fit in &self.fit.rule_fits {
            if !rule_fit.is_satisfied() {
                return FitHealth::Unhealthy;
            }
            for peer in &rule_fit.peers {
                if self.is_on_silent_store(peer) || self.info.is_down(peer.id) {
                    return FitHealth::Pinned(*peer);
                }
                if self.info.is_pending(peer.id) {
                    return FitHealth::Unhealthy;
                }
            }
        }
        FitHealth::Healthy
    }

    /// A healthy orphan in the place of a member whose store is silent.
    fn replace_with_orphan(&self, lost: Peer) -> Option<Repair> {
        for orphan in &self.fit.orphans {
            let is_sick = self.is_unhealthy(orphan) || self.is_on_silent_store(orphan);
            let store = self.store(orphan);
            if is_sick || !store.is_some_and(|new| self.fit.can_replace(lost.store, &new.meta)) {
                continue;
            }
            let takes_over = Change::TakeOver { orphan: *orphan, old: lost };
            return match (orphan.role, lost.role) {
                (PeerRole::Learner, PeerRole::Voter) | (PeerRole::Voter, PeerRole::Learner) => {
                    self.repair(OperatorName::ReplaceDownPeerWithOrphanPeer, takes_over, None)
                }
                (now, wanted) if now == wanted && self.sees_disconnected() => {
                    self.remove(OperatorName::RemoveReplacedOrphanPeer, lost)
                }
                (_, _) => continue,
            };
        }
        None
    }

    /// Of two or more orphans, an unhealthy one goes even though the Region is not healthy. In
    /// later releases a second healthy one does, too.
    fn surplus_orphan(&self) -> Option<Repair> {
        let knobs = self.cluster.knobs;
        let counts_surplus = || knobs.is(OrphanRules::SurplusToo);
        let removes_healthy = || {
            0 < self.fit.extra(self.info.region.peers.len()) && counts_surplus()
                || knobs.is(SecondOrphan::Removed)
        };
        let mut has_healthy = false;
        for orphan in &self.fit.orphans {
            if self.is_unhealthy(orphan) {
                let name = if counts_surplus() && self.sees_disconnected() {
                    OperatorName::RemoveUnhealthyOrphanPeer
                } else {
                    OperatorName::RemoveOrphanPeer
                };
                return self.remove(name, *orphan);
            }
            // One healthy orphan is kept: it can take the place of a lost member.
            if has_healthy && removes_healthy() {
                let silent = self.fit.orphans.iter().find(|peer| self.is_on_silent_store(peer));
                return self.remove(OperatorName::RemoveOrphanPeer, *silent.unwrap_or(orphan));
            }
            has_healthy = true;
        }
        None
    }

    /// Makes a region meet one rule: first missing members, then those on lost stores, then wrong
    /// roles, then better places. The first thing to do is all that is done, as a region has one
    /// operator at a time. PD: `fixRulePeer`.
    fn fix_rule(&mut self, rule_fit: &RuleFit<'_>) -> Option<Repair> {
        if (rule_fit.peers.len() as u64) < rule_fit.rule.count {
            return self.add_rule_peer(rule_fit);
        }
        for peer in &rule_fit.peers {
            // PD has no record of the store: it takes the member for neither down nor offline, and
            // leaves it. After a `store remove-tombstone` this is how a dead member stays.
            let Some(store) = self.store(peer) else {
                continue;
            };
            let is_down = self.info.is_down(peer.id);
            // The leader does not hear from the peer, and PD has not heard from its store for 30
            // minutes. One of both is not enough: the data would be copied for a short restart.
            if is_down && store.is_down(self.cluster.now) {
                return self.replace(OperatorName::ReplaceRuleDownPeer, rule_fit, *peer);
            }
            // The store is being drained or is given up: the member moves without waiting.
            if store.state != StoreState::Up {
                if let Some(repair) = self.add_missing_learner() {
                    return Some(repair);
                }
                return self.replace(OperatorName::ReplaceRuleOfflinePeer, rule_fit, *peer);
            }
            // The store is up, but has no such peer, as after unsafe recovery has destroyed a
            // TiFlash learner. PD waits for the store to go down, which it does not.
            if is_down && store.status(self.cluster.now) == StoreStatus::Up {
                let why = BlockedReason::PeerDownStoreUp;
                self.blockages.push(Blockage { peer: *peer, why, rule_set_by: None });
            }
        }
        match rule_fit.different_role.first() {
            Some(peer) => self.fix_role(rule_fit, *peer),
            None => self.improve_location(rule_fit),
        }
    }

    /// A TiFlash learner that the region lacks comes before the peer on an Offline store: to take a
    /// store offline may last hours. PD: `fixMissingTiFlashLearnerPeer`.
    fn add_missing_learner(&self) -> Option<Repair> {
        let lacks = |fit: &&RuleFit<'_>| {
            fit.rule.engine() == Engine::TiFlash && (fit.peers.len() as u64) < fit.rule.count
        };
        let rule_fit = self.fit.rule_fits.iter().find(lacks)?;
        if self.cluster.knobs.is(MissingLearner::AfterOfflinePeer) {
            return None;
        }
        let rule = rule_fit.rule;
        match self.cluster.target(self.info, rule, &rule_fit.stores) {
            StoreChoice::Store(store) => {
                let change = Change::Add { store, role: rule.role.peer_role() };
                self.repair(OperatorName::AddRulePeer, change, rule.set_by)
            }
            StoreChoice::Deferred(_) | StoreChoice::Nowhere => None,
        }
    }

    fn add_rule_peer(&mut self, rule_fit: &RuleFit<'_>) -> Option<Repair> {
        let rule = rule_fit.rule;
        let target = self.cluster.target(self.info, rule, &rule_fit.stores);
        if let StoreChoice::Store(store) = target {
            let change = Change::Add { store, role: rule.role.peer_role() };
            return self.repair(OperatorName::AddRulePeer, change, rule.set_by);
        }
        if let Some((other, peer)) = self.counts_elsewhere(rule_fit)
            && self.cluster.knobs.is(RuleSwap::Swaps)
        {
            return self.replace(OperatorName::ReplaceRuleSwapFitPeer, other, peer);
        }
        if let StoreChoice::Deferred(at) = target {
            return self.wait_until(at);
        }
        // The missing member has no name yet: show the one that is in its way, else the leader.
        let in_the_way = self.fit.orphans.first().copied();
        if let Some(peer) = in_the_way.or(self.info.leader) {
            let why = BlockedReason::NoStoreToAdd;
            self.blockages.push(Blockage { peer, why, rule_set_by: rule.set_by });
        }
        None
    }

    /// A member that the rule could have, but that counts for another, which has all it wants.
    /// Elsewhere it may be replaced more easily than here one is added (pd#7185).
    fn counts_elsewhere(&self, rule_fit: &RuleFit<'_>) -> Option<(&'a RuleFit<'a>, Peer)> {
        self.info.region.peers.iter().find_map(|peer| {
            let suits = self.store(peer).is_some_and(|store| rule_fit.rule.admits(&store.meta));
            let other = self.fit.rule_on(peer.store).filter(|other| {
                suits && other.is_satisfied() && !std::ptr::eq(other.rule, rule_fit.rule)
            });
            Some((other?, *peer))
        })
    }

    fn replace(&mut self, name: OperatorName, rule_fit: &RuleFit<'_>, old: Peer) -> Option<Repair> {
        let rule = rule_fit.rule;
        let mut beside = rule_fit.stores.clone();
        // A single member is compared with itself. PD: `SelectStoreToFix`.
        if 1 < beside.len() || self.cluster.knobs.is(SingleReplica::Stuck) {
            beside.retain(|store| store.id != old.store);
        }
        match self.cluster.target(self.info, rule, &beside) {
            StoreChoice::Store(store) => {
                let change = Change::Replace { old, store, role: rule.role.peer_role() };
                self.repair(name, change, None)
            }
            StoreChoice::Deferred(at) => self.wait_until(at),
            StoreChoice::Nowhere => {
                let why = BlockedReason::NoStoreToReplace;
                self.blockages.push(Blockage { peer: old, why, rule_set_by: None });
                None
            }
        }
    }

    /// PD: `fixLooseMatchPeer`.
    fn fix_role(&self, rule_fit: &RuleFit<'_>, peer: Peer) -> Option<Repair> {
        let rule = rule_fit.rule;
        let can_lead = |peer: &&Peer| {
            peer.role == PeerRole::Voter
                && !self.is_unhealthy(peer)
                && self.cluster.allows_leader(self.info, peer.store)
        };
        let (name, change) = match rule.role {
            RuleRole::Learner => {
                (OperatorName::FixDemoteVoter, Change::SetRole(peer, PeerRole::Learner))
            }
            RuleRole::Voter | RuleRole::Leader | RuleRole::Follower
                if peer.role == PeerRole::Learner =>
            {
                if self.is_unhealthy(&peer) {
                    return None;
                }
                (OperatorName::FixPeerRole, Change::SetRole(peer, PeerRole::Voter))
            }
            RuleRole::Leader => {
                let to = Some(&peer).filter(can_lead)?.store;
                (OperatorName::FixLeaderRole, Change::TransferLeader(to))
            }
            RuleRole::Voter | RuleRole::Follower => {
                let to = self.info.region.peers.iter().find(can_lead)?.store;
                (OperatorName::FixFollowerRole, Change::TransferLeader(to))
            }
        };
        self.repair(name, change, rule.set_by)
    }

    /// Moves the member that is nearest to the others to a place that is farther away, if there is
    /// one. PD: `fixBetterLocation`, `getBetterLocation`.
    fn improve_location(&mut self, rule_fit: &RuleFit<'_>) -> Option<Repair> {
        let rule = rule_fit.rule;
        if rule.location_labels.is_empty() {
            return None;
        }
        let ClusterInfo { now, limits, stores, rules, .. } = *self.cluster;
        let size = self.info.approximate_size_mib;
        let nearest = rule_fit.stores.iter().min_by_key(|store| {
            let room_at = limits.available_at(now, store.id, store.engine, Load::Remove, size);
            let distance = distance_of(store, rule, &rule_fit.stores);
            let score = self.cluster.region_score(&stores[&store.id]);
            (distance, now < room_at, Reverse(score), store.id)
        });
        let nearest = *nearest?;
        let rules = rules.for_region(&self.info.region)?;
        let counts_beside = |store: &&StoreMeta| {
            let mut alike = rules.iter().filter(|other| other.role == rule.role);
            store.engine == nearest.engine
                && store.id != nearest.id
                && alike.any(|other| other.admits(store))
        };
        let members = self.info.region.peers.iter().filter_map(|peer| self.store(peer));
        let beside: Vec<_> = members.map(|store| &store.meta).filter(counts_beside).collect();
        let farther = 1 + distance_of(nearest, rule, &beside);
        match self.cluster.farther_target(self.info, rule, &beside, farther) {
            StoreChoice::Store(store) => {
                let old = self.info.region.peer_on(nearest.id)?;
                let change = Change::Replace { old, store, role: rule.role.peer_role() };
                self.repair(OperatorName::MoveToBetterLocation, change, rule.set_by)
            }
            StoreChoice::Deferred(at) => self.wait_until(at),
            StoreChoice::Nowhere => None,
        }
    }

    fn wait_until(&mut self, at: Millis) -> Option<Repair> {
        self.later = Some(self.later.map_or(at, |known| known.min(at)));
        None
    }

    fn remove(&self, name: OperatorName, peer: Peer) -> Option<Repair> {
        self.repair(name, Change::Remove(peer), self.rule_that_left_out(peer))
    }

    /// The repair, if nothing keeps an operator from being made of it. Otherwise PD goes on.
    fn repair(&self, name: OperatorName, change: Change, rule: Option<EventId>) -> Option<Repair> {
        steps_of(self.cluster, self.info, change, PeerId(0))?;
        Some(Repair { name, change, rule_set_by: rule })
    }

    /// The last writing of the rules that have no place for this member: it made it an orphan.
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

    fn sees_disconnected(&self) -> bool {
        self.cluster.knobs.is(DisconnectedPeers::Unhealthy)
    }

    /// Whether an orphan may take the place of this member.
    fn is_lost(&self, peer: &Peer) -> bool {
        self.cluster.knobs.decide(|peers| match peers {
            DisconnectedPeers::Unhealthy => self.is_disconnected(peer),
            DisconnectedPeers::Healthy => {
                self.store(peer).is_some_and(|store| store.is_down(self.cluster.now))
            }
        })
    }

    /// Not heard from for 20 s, or without record.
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
    use crate::pd::rules::RuleSet;
    use crate::pd::stores::StoreTable;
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
        let rules = RuleSet::new(vec![Rule::default_of(3)]);
        match look_at(stores, &rules, |cluster| {
            let knobs = &crate::base::reading::KnobReader::new(crate::base::release::Knobs {
                orphan_rules,
                ..cluster.knobs.shown()
            });
            check(&ClusterInfo { knobs, ..*cluster }, info)
        }) {
            CheckResult::Repair(repair) => Some((repair.name, repair.change)),
            CheckResult::Leave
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
