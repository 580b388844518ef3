//! Forecasts the members that the rule checker would give a Region in the end, and explains the
//! rules that it could not meet. Nothing but this one Region changes meanwhile.

use std::sync::Arc;

use super::checker::{CheckResult, check};
use super::strategy::is_isolated;
use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{HOUR, Millis, PeerId, StoreId};
use crate::base::region::{Peer, PeerRole, Region};
use crate::base::release::ReleaseBehaviors;
use crate::base::store::{StoreMeta, StoreState};
use crate::pd::operators::builder::members_after;
use crate::pd::operators::change::Change;
use crate::pd::operators::cluster_info::ClusterInfo;
use crate::pd::operators::limits::StoreLimits;
use crate::pd::placement::fit::{RuleFit, fit};
use crate::pd::placement::rules::RuleSet;
use crate::pd::records::region_tree::{RegionInfo, RegionTree};
use crate::pd::records::scheduler_config::Schedulers;
use crate::pd::records::stores::{StoreRecord, StoreTable};
use crate::proto::placement::{Rule, RuleRole};
use crate::proto::setting::ScheduleConfig;

/// The time of every decision. A store that is alive has sent its heartbeat then.
pub(crate) const NOW: Millis = Millis(HOUR);

/// PD's rule checker with fixed stores and rules.
pub(crate) struct CheckerForecast<'a> {
    behaviors: BehaviorReader,
    stores: StoreTable,
    rules: &'a RuleSet,
    regions: RegionTree,
    limits: StoreLimits,
    schedulers: Schedulers,
    config: ScheduleConfig,
}

/// A rule for which PD cannot find enough stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shortfall {
    pub rule: Rule,
    /// How many peers it lacks on stores that stay in service, and are far enough apart.
    pub missing: u64,
    /// The stores that have its other peers, and are leaving or dead.
    pub leaving: Vec<StoreId>,
    /// Why no other store takes them.
    pub hindrance: Hindrance,
}

/// Why PD finds no store for a peer: the first of its filters that no store passes.
/// PD: `replica_strategy.go:SelectStoreToAdd`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hindrance {
    /// Every store of the engine that is in service already has a peer of the Region.
    TooFewStores,
    /// The only store that would do has a learner of the Region that is down. PD neither promotes
    /// nor replaces it while that store runs.
    DownLearner(StoreId),
    /// The only store that would do has a working learner of the Region that no rule asks for, as
    /// an operator leaves it when it times out. Older releases neither promote nor remove it.
    LeftoverLearner(StoreId),
    /// No other store has the labels that the rule asks for.
    Constraints,
    /// Every other store is in the same place as a peer, at the rule's isolation level.
    Isolation,
    /// Only these stores would do, and each has a [reserving label](Rule::reserving_label).
    Reserved(Vec<StoreId>),
    /// Only these stores would do, and they are low on space.
    LowSpace(Vec<StoreId>),
    /// A store would do, and the rule checker of this release does not use it.
    Checker,
}

/// Keeps one of these stores for each location at the rule's isolation level, such as one per zone,
/// so that the result counts the distinct locations. A store without the label is always kept, as
/// it may be anywhere. (Peers can share a location because PD checks the level only when it adds a
/// peer, and labels or rules may have changed since.)
pub fn isolated_stores<'a>(
    rule: &Rule,
    stores: impl IntoIterator<Item = &'a StoreMeta>,
) -> Vec<&'a StoreMeta> {
    let mut isolated = Vec::new();
    for store in stores {
        let is_unlabelled = store.label(&rule.isolation_level).is_empty();
        if isolated.is_empty() || is_unlabelled || is_isolated(store, rule, &isolated) {
            isolated.push(store);
        }
    }
    isolated
}

impl<'a> CheckerForecast<'a> {
    pub(crate) fn new(
        behaviors: ReleaseBehaviors,
        stores: StoreTable,
        rules: &'a RuleSet,
    ) -> CheckerForecast<'a> {
        CheckerForecast {
            behaviors: BehaviorReader::new(behaviors),
            stores,
            rules,
            regions: RegionTree::default(),
            limits: StoreLimits::default(),
            schedulers: Schedulers::default(),
            config: ScheduleConfig::default(),
        }
    }

    /// The Region after every operator that PD would make for it. `down` are the peers that never
    /// answer. The Region must not cross the boundary of a rule.
    pub(crate) fn repaired(&self, region: Region, down: &[Peer]) -> RegionInfo {
        let cluster = ClusterInfo {
            now: NOW,
            stores: &self.stores,
            regions: &self.regions,
            rules: self.rules,
            limits: &self.limits,
            behaviors: &self.behaviors,
            schedulers: &self.schedulers,
            config: &self.config,
        };
        // Bound the loop at three repairs for each present or wanted peer: one to add or remove it,
        // one for its role, and one for its location.
        let rules = self.rules.at(&region.start);
        let wanted_peers: u64 = rules.iter().map(|rule| rule.count).sum();
        let max_repairs = 3 * (region.peers.len() as u64 + wanted_peers);

        // With size 0 no store limit delays a repair.
        let mut info = RegionInfo::unreported(Arc::new(region), 0);
        info.down_peers = down.iter().map(|peer| (*peer, HOUR)).collect();

        for round in 0..max_repairs {
            info.leader = working_leader(&info);
            let CheckResult::Repair(repair) = check(&cluster, &info) else { break };
            // A new peer gets an id above all real ones.
            let new_peer = PeerId(u64::MAX - max_repairs + round);
            apply_change(&mut info, repair.change, new_peer);
        }
        info
    }

    /// The rules that a repaired Region does not meet with stores that stay in service.
    pub(crate) fn shortfalls(&self, info: &RegionInfo) -> Vec<Shortfall> {
        let Some(fits) = fit(self.rules, &self.stores, info) else { return Vec::new() };
        fits.rule_fits.iter().filter_map(|fit| self.shortfall(info, fit, &fits.orphans)).collect()
    }

    /// Whether a store stays in service.
    pub(crate) fn stays_in_service(&self, store: StoreId) -> bool {
        self.stores
            .get(&store)
            .is_some_and(|record| record.state == StoreState::Up && !record.is_down(NOW))
    }

    /// How many peers a rule lacks on stores that stay in service, and why; `None` if it lacks
    /// none. `orphans` are the Region's peers that count for no rule.
    fn shortfall(
        &self,
        info: &RegionInfo,
        fit: &RuleFit<'_>,
        orphans: &[Peer],
    ) -> Option<Shortfall> {
        let rule = fit.rule;
        let (staying, leaving): (Vec<&StoreMeta>, Vec<&StoreMeta>) =
            fit.stores.iter().partition(|store| self.stays_in_service(store.id));
        let staying = isolated_stores(rule, staying);
        let missing = rule.count.saturating_sub(staying.len() as u64);
        if missing == 0 {
            return None;
        }

        let in_the_way = |peer: &&Peer| missing == 1 && self.is_in_the_way(**peer, rule, &staying);
        let down = info.region.peers.iter().filter(|peer| info.is_down(peer.id)).find(in_the_way);
        let leftover = orphans.iter().find(in_the_way);
        let hindrance = match (down, leftover, self.hindrance(&info.region, rule, &staying)) {
            (Some(learner), ..) => Hindrance::DownLearner(learner.store),
            (None, Some(learner), Hindrance::TooFewStores | Hindrance::Isolation)
                if !self.stores[&learner.store].is_low_space(|| 0, &self.config) =>
            {
                Hindrance::LeftoverLearner(learner.store)
            }
            (None, _, other) => other,
        };
        let leaving = leaving.iter().map(|store| store.id).collect();
        Some(Shortfall { rule: rule.clone(), missing, leaving, hindrance })
    }

    /// Whether a peer is a learner on a store that could otherwise take a voter of the rule.
    /// `staying` are the stores of the rule's present peers.
    fn is_in_the_way(&self, peer: Peer, rule: &Rule, staying: &[&StoreMeta]) -> bool {
        let Some(store) = self.stores.get(&peer.store) else { return false };
        peer.role == PeerRole::Learner
            && rule.role != RuleRole::Learner
            && self.stays_in_service(peer.store)
            && rule.admits(&store.meta)
            && (staying.is_empty() || is_isolated(&store.meta, rule, staying))
    }

    /// Applies PD's filters in turn, to find the one that leaves no store for another peer of the
    /// rule. `staying` are the stores of its present peers.
    fn hindrance(&self, region: &Region, rule: &Rule, staying: &[&StoreMeta]) -> Hindrance {
        let is_free = |store: &&StoreRecord| {
            store.meta.engine == rule.engine()
                && self.stays_in_service(store.meta.id)
                && region.peer_on(store.meta.id).is_none()
        };
        let is_apart =
            |store: &StoreRecord| staying.is_empty() || is_isolated(&store.meta, rule, staying);
        let mut candidates: Vec<&StoreRecord> = self.stores.values().filter(is_free).collect();

        // A label on a store that would do says more than the filters that the others fail.
        if !candidates.iter().any(|store| rule.admits_new_peer(&store.meta) && is_apart(store)) {
            let mut reserved = self.reserved_stores(region, rule);
            reserved.retain(|id| is_apart(&self.stores[id]));
            if !reserved.is_empty() {
                return Hindrance::Reserved(reserved);
            }
        }
        if candidates.is_empty() {
            // No store is free, so the user has to add one. If the rule restricts where that store
            // may be, the restriction is the more useful explanation.
            return if rule.constraints.iter().any(|constraint| constraint.key != "engine") {
                Hindrance::Constraints
            } else if !rule.isolation_level.is_empty() {
                Hindrance::Isolation
            } else {
                Hindrance::TooFewStores
            };
        }

        candidates.retain(|store| rule.meets_constraints(&store.meta));
        if candidates.is_empty() {
            return Hindrance::Constraints;
        }
        candidates.retain(|store| rule.admits_new_peer(&store.meta) && is_apart(store));
        if candidates.is_empty() {
            return Hindrance::Isolation;
        }
        // The forecast has no region cache, so it counts no regions on any store.
        let no_regions = || 0;
        if candidates.iter().all(|store| store.is_low_space(no_regions, &self.config)) {
            return Hindrance::LowSpace(candidates.iter().map(|store| store.meta.id).collect());
        }
        // A store passes every filter, so it is this release's checker that fails to use it.
        Hindrance::Checker
    }

    /// The stores in service that a label keeps from the rule, unless their peers of the Region
    /// count for a rule already.
    fn reserved_stores(&self, region: &Region, rule: &Rule) -> Vec<StoreId> {
        let has_counted_peer = |store: &StoreMeta| {
            region.peer_on(store.id).is_some()
                && self.rules.at(&region.start).iter().any(|other| other.admits(store))
        };
        let is_reserved = |store: &&StoreMeta| {
            rule.reserving_label(store).is_some()
                && self.stays_in_service(store.id)
                && !has_counted_peer(store)
        };
        let stores = self.stores.values().map(|record| &record.meta);
        stores.filter(is_reserved).map(|store| store.id).collect()
    }
}

/// The leader that the rule checker needs: the present one if it is still a member in the same
/// role, or else the first voter that is not down.
fn working_leader(info: &RegionInfo) -> Option<Peer> {
    let stays = |leader: &Peer| info.region.peer(leader.id) == Some(*leader);
    let can_lead = |peer: &Peer| peer.role != PeerRole::Learner && !info.is_down(peer.id);
    info.leader.filter(stays).or_else(|| info.region.peers.iter().copied().find(can_lead))
}

/// Changes a Region as if the operator for `change` had finished. `new_peer` is the id of a peer
/// that it adds.
fn apply_change(info: &mut RegionInfo, change: Change, new_peer: PeerId) {
    let mut peers = members_after(info, change, new_peer);
    if let Change::TransferLeader(to) = change {
        info.leader = info.region.peer_on(to);
    }

    // Every operator ends outside a joint state.
    for peer in &mut peers {
        peer.role = match peer.role {
            PeerRole::Voter | PeerRole::IncomingVoter => PeerRole::Voter,
            PeerRole::Learner | PeerRole::DemotingVoter => PeerRole::Learner,
        };
    }
    Arc::make_mut(&mut info.region).peers = peers;
}
