//! Where the rule checker would leave a Region if it had all the time it needs, and why it could do
//! no more. Nothing but this one Region changes meanwhile.

use std::sync::Arc;

use super::builder::members_after;
use super::checker::{Change, CheckResult, check};
use super::fit::{RuleFit, fit};
use super::limits::StoreLimits;
use super::region_tree::{RegionInfo, RegionTree};
use super::rules::RuleSet;
use super::schedulers::Schedulers;
use super::stores::{StoreRecord, StoreTable};
use super::strategy::{ClusterInfo, is_isolated};
use crate::base::ids::{HOUR, Millis, PeerId, StoreId};
use crate::base::reading::KnobReader;
use crate::base::region::{Peer, PeerRole, Region};
use crate::base::release::Knobs;
use crate::base::store::{StoreMeta, StoreState};
use crate::proto::placement::Rule;
use crate::proto::setting::ScheduleConfig;

/// The moment of every decision. A store that is alive has sent its heartbeat then.
pub(crate) const NOW: Millis = Millis(HOUR);

/// PD's rule checker with fixed stores and rules.
pub(crate) struct Outlook<'a> {
    knobs: KnobReader,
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

/// The first of PD's filters that no store passes. PD: `replica_strategy.go:SelectStoreToAdd`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hindrance {
    /// Every store of the engine that is in service already has a peer of the Region.
    TooFewStores,
    /// No other store has the labels that the rule asks for.
    Constraints,
    /// Every other store is in the same place as a peer, at the rule's isolation level.
    Isolation,
    /// Only these stores would do, and they are low on space.
    LowSpace(Vec<StoreId>),
    /// A store would do, and the rule checker of this release does not use it.
    Checker,
}

/// One of these stores for each place at the rule's isolation level. PD checks that level only when
/// it adds a peer, so peers share a place if labels or the rule have changed since. A store without
/// the label may be anywhere.
pub(crate) fn apart<'a>(
    rule: &Rule,
    stores: impl IntoIterator<Item = &'a StoreMeta>,
) -> Vec<&'a StoreMeta> {
    let mut apart = Vec::new();
    for store in stores {
        let is_anywhere = store.label(&rule.isolation_level).is_empty();
        if apart.is_empty() || is_anywhere || is_isolated(store, rule, &apart) {
            apart.push(store);
        }
    }
    apart
}

impl<'a> Outlook<'a> {
    pub(crate) fn new(knobs: Knobs, stores: StoreTable, rules: &'a RuleSet) -> Outlook<'a> {
        Outlook {
            knobs: KnobReader::new(knobs),
            stores,
            rules,
            regions: RegionTree::default(),
            limits: StoreLimits::default(),
            schedulers: Schedulers::default(),
            config: ScheduleConfig::default(),
        }
    }

    /// The Region after every operator that PD would make for it. `down` are the peers that never
    /// answer, and the Region must not reach across the edge of a rule.
    pub(crate) fn repaired(&self, region: Region, down: &[Peer]) -> RegionInfo {
        let cluster = ClusterInfo {
            now: NOW,
            stores: &self.stores,
            regions: &self.regions,
            rules: self.rules,
            limits: &self.limits,
            knobs: &self.knobs,
            schedulers: &self.schedulers,
            config: &self.config,
        };
        let rules = self.rules.at(&region.start);
        // Each peer is added or removed once, and may then change its role and its place.
        let most = 3 * (region.peers.len() as u64 + rules.iter().map(|it| it.count).sum::<u64>());
        let mut info = RegionInfo::unreported(Arc::new(region), 0);
        info.down_peers = down.iter().map(|peer| (*peer, HOUR)).collect();
        for new in (0..most).map(|at| PeerId(u64::MAX - most + at)) {
            let stays = |leader: &Peer| info.region.peer(leader.id) == Some(*leader);
            let can_lead = |peer: &Peer| peer.role != PeerRole::Learner && !info.is_down(peer.id);
            let successor = || info.region.peers.iter().copied().find(can_lead);
            info.leader = info.leader.filter(stays).or_else(successor);
            let CheckResult::Repair(repair) = check(&cluster, &info) else { break };
            let mut peers = members_after(&info, repair.change, new);
            if let Change::TransferLeader(to) = repair.change {
                info.leader = info.region.peer_on(to);
            }
            for peer in &mut peers {
                peer.role = match peer.role {
                    PeerRole::Voter | PeerRole::IncomingVoter => PeerRole::Voter,
                    PeerRole::Learner | PeerRole::DemotingVoter => PeerRole::Learner,
                };
            }
            Arc::make_mut(&mut info.region).peers = peers;
        }
        info
    }

    /// The rules that a repaired Region does not meet with stores that stay in service.
    pub(crate) fn shortfalls(&self, info: &RegionInfo) -> Vec<Shortfall> {
        let fits = fit(self.rules, &self.stores, info).map(|fit| fit.rule_fits);
        fits.iter().flatten().filter_map(|fit| self.shortfall(&info.region, fit)).collect()
    }

    /// Whether a store stays in service.
    pub(crate) fn stays(&self, store: StoreId) -> bool {
        self.stores.get(&store).is_some_and(|it| it.state == StoreState::Up && !it.is_down(NOW))
    }

    fn shortfall(&self, region: &Region, fit: &RuleFit<'_>) -> Option<Shortfall> {
        let rule = fit.rule;
        let (beside, leaving): (Vec<&StoreMeta>, Vec<&StoreMeta>) =
            fit.stores.iter().partition(|store| self.stays(store.id));
        let beside = apart(rule, beside);
        let missing = rule.count.checked_sub(beside.len() as u64).filter(|count| *count > 0)?;
        let mut open: Vec<&StoreRecord> = self.stores.values().collect();
        let mut is_none_left = |keeps: &dyn Fn(&StoreMeta) -> bool| {
            open.retain(|store| keeps(&store.meta));
            open.is_empty()
        };
        let is_free = |store: &StoreMeta| {
            store.engine == rule.engine()
                && self.stays(store.id)
                && region.peer_on(store.id).is_none()
        };
        let hindrance = if is_none_left(&is_free) {
            // A new store has to meet the rule, so the rule is the better explanation.
            match (rule.constraints.iter().any(|it| it.key != "engine"), &rule.isolation_level) {
                (true, _) => Hindrance::Constraints,
                (false, level) if !level.is_empty() => Hindrance::Isolation,
                (false, _) => Hindrance::TooFewStores,
            }
        } else if is_none_left(&|store| rule.admits(store)) {
            Hindrance::Constraints
        } else if is_none_left(&|store| beside.is_empty() || is_isolated(store, rule, &beside)) {
            Hindrance::Isolation
        } else if open.iter().all(|store| store.is_low_space(|| 0, &self.config)) {
            Hindrance::LowSpace(open.iter().map(|store| store.meta.id).collect())
        } else {
            Hindrance::Checker
        };
        let leaving = leaving.iter().map(|store| store.id).collect();
        Some(Shortfall { rule: rule.clone(), missing, leaving, hindrance })
    }
}
