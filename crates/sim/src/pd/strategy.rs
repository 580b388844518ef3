//! Where a new peer may go. PD: `checker/replica_strategy.go` and the filters of
//! `pkg/schedule/filter`.
//!
//! Left out: snapshot and pending-peer counts.

use super::limits::StoreLimits;
use super::region_tree::{RegionInfo, RegionTree};
use super::rules::RuleSet;
use super::schedulers::Schedulers;
use super::store_load::Score;
use super::stores::{StoreRecord, StoreTable};
use crate::base::ids::{Millis, StoreId};
use crate::base::reading::KnobReader;
use crate::base::store::{StoreMeta, StoreState};
use crate::proto::command::Load;
use crate::proto::placement::Rule;
use crate::proto::setting::ScheduleConfig;

/// The answer to the question where a peer may go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StoreChoice {
    Store(StoreId),
    /// On some store that has taken enough for now; not before this moment.
    Deferred(Millis),
    Nowhere,
}

/// What PD looks at when it decides about a region. PD: `CheckerCluster`.
pub(super) struct ClusterInfo<'a> {
    pub(super) now: Millis,
    pub(super) stores: &'a StoreTable,
    pub(super) regions: &'a RegionTree,
    pub(super) rules: &'a RuleSet,
    pub(super) limits: &'a StoreLimits,
    pub(super) knobs: &'a KnobReader,
    pub(super) schedulers: &'a Schedulers,
    pub(super) config: &'a ScheduleConfig,
}

impl ClusterInfo<'_> {
    /// The store for one more peer of the region under `rule`, whose other peers are `beside` it.
    ///
    /// Of the stores that hold no peer of the region, suit the rule and stay in service, those
    /// farthest from the others are candidates. Only then does it count whether they are connected
    /// and have room now: PD rather waits than to place a peer badly. Of several the one with the
    /// lowest score is taken. PD: `SelectStoreToAdd`.
    pub(super) fn target(
        &self,
        info: &RegionInfo,
        rule: &Rule,
        beside: &[&StoreMeta],
    ) -> StoreChoice {
        self.farther_target(info, rule, beside, 0)
    }

    /// The same, `at_least` so far from the others: for a peer that moves to a better place.
    /// PD: `SelectStoreToImprove`.
    pub(super) fn farther_target(
        &self,
        info: &RegionInfo,
        rule: &Rule,
        beside: &[&StoreMeta],
        at_least: u64,
    ) -> StoreChoice {
        let mut farthest = at_least;
        let mut best: Option<(Score, StoreId)> = None;
        let mut later: Option<Millis> = None;
        for (id, store) in self.stores {
            let is_open = store.state == StoreState::Up
                && !store.is_down(self.now)
                && info.region.peer_on(*id).is_none()
                && rule.admits(&store.meta)
                && !store.is_low_space(|| self.regions.count_on(*id), self.config)
                && is_isolated(&store.meta, rule, beside);
            let distance = distance_of(&store.meta, rule, beside);
            if !is_open || distance < farthest {
                continue;
            }
            if farthest < distance {
                (farthest, best, later) = (distance, None, None);
            }
            if store.is_disconnected(self.now) {
                continue;
            }
            let (engine, size) = (store.meta.engine, info.approximate_size_mib);
            let room_at = self.limits.available_at(self.now, *id, engine, Load::Add, size);
            if self.now < room_at {
                later = Some(later.map_or(room_at, |at| at.min(room_at)));
                continue;
            }
            let candidate = (self.region_score(store), *id);
            best = Some(best.map_or(candidate, |known| known.min(candidate)));
        }
        match (best, later) {
            (Some((_, store)), _) => StoreChoice::Store(store),
            (None, Some(at)) => StoreChoice::Deferred(at),
            (None, None) => StoreChoice::Nowhere,
        }
    }

    pub(super) fn region_score(&self, store: &StoreRecord) -> Score {
        store.region_score(self.regions.size_on(store.meta.id), self.config)
    }

    /// Whether leadership may be transferred to the store.
    /// PD: `builder.go:allowLeader`, `StoreStateFilter.Target`.
    pub(super) fn allows_leader(&self, info: &RegionInfo, store: StoreId) -> bool {
        let is_in_service = |store: &&StoreRecord| {
            store.state == StoreState::Up && !store.is_disconnected(self.now)
        };
        let store = self.stores.get(&store).filter(is_in_service);
        let store = store.filter(|store| !self.schedulers.evicts(store.meta.id));
        let rules = self.rules.for_region(&info.region).unwrap_or_default();
        store.is_some_and(|store| {
            rules.iter().any(|rule| rule.role.allows_leader() && rule.admits(&store.meta))
        })
    }
}

/// How far the store is from those of the other peers, all in all. PD: `DistinctScore`.
pub(super) fn distance_of(store: &StoreMeta, rule: &Rule, beside: &[&StoreMeta]) -> u64 {
    let others = beside.iter().filter(|other| other.id != store.id);
    others.map(|other| store.distance(other, &rule.location_labels)).sum()
}

/// Whether the rule's isolation level, if it has one, allows the store beside the others: it has
/// to differ from each in some label down to that level. Without others PD takes none.
/// PD: `isolationFilter`.
pub(super) fn is_isolated(store: &StoreMeta, rule: &Rule, beside: &[&StoreMeta]) -> bool {
    let labels = &rule.location_labels;
    if labels.is_empty() || rule.isolation_level.is_empty() {
        return true;
    }
    let level = labels.iter().position(|label| *label == rule.isolation_level).unwrap_or(0);
    let is_apart = |other: &&StoreMeta| {
        labels[..=level].iter().any(|label| store.label(label) != other.label(label))
    };
    !beside.is_empty() && beside.iter().all(is_apart)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::store::Engine;
    use crate::pd::testing::{heartbeat, info, region, store_table};

    fn find(stores: &StoreTable, limits: &StoreLimits, rule: &Rule) -> StoreChoice {
        let mut regions = RegionTree::default();
        let other = region(9, "x", "y", &[(91, 4)]);
        regions.put(RegionInfo::reported(heartbeat(&other, 5), Millis(0))).expect("new");
        let rules = RuleSet::new(vec![rule.clone()]);
        let (now, regions, rules) = (Millis(0), &regions, &rules);
        let (knobs, config) = (
            &KnobReader::new(crate::base::release::Release::Master.knobs()),
            &ScheduleConfig::default(),
        );
        let cluster = ClusterInfo {
            now,
            stores,
            regions,
            rules,
            limits,
            knobs,
            config,
            schedulers: &Default::default(),
        };
        let beside = [1, 2].map(|id| &stores[&StoreId(id)].meta);
        cluster.target(&info(&[(11, 1), (12, 2)]), rule, &beside)
    }

    #[test]
    fn the_emptiest_store_in_service_without_a_peer_is_chosen() {
        let mut stores = store_table(&[1, 2, 3, 4, 5], &[503]);
        let mut limits = StoreLimits::default();
        let rule = Rule::default_of(3);
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(3)));
        stores.get_mut(&StoreId(3)).expect("known").state = StoreState::Offline;
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(5)));
        limits.take(Millis(0), StoreId(5), Engine::TiKv, Load::Add, 96);
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(4)));
        limits.take(Millis(0), StoreId(4), Engine::TiKv, Load::Add, 96);
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Deferred(Millis(4_000)));
        stores.get_mut(&StoreId(4)).expect("known").last_heartbeat = None;
        stores.get_mut(&StoreId(5)).expect("known").state = StoreState::Tombstone;
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Nowhere);
    }

    #[test]
    fn the_farthest_store_is_waited_for_and_an_isolation_level_is_kept() {
        let mut stores = store_table(&[1, 2, 3, 4], &[]);
        for (id, zone) in [(1, "z1"), (2, "z2"), (3, "z1"), (4, "z3")] {
            let labels = &mut stores.get_mut(&StoreId(id)).expect("known").meta.labels;
            labels.insert("zone".to_owned(), zone.to_owned());
        }
        let mut limits = StoreLimits::default();
        let zones = vec!["zone".to_owned()];
        let mut rule = Rule { location_labels: zones, ..Rule::default_of(3) };
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(4)));
        limits.take(Millis(0), StoreId(4), Engine::TiKv, Load::Add, 96);
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Deferred(Millis(4_000)));
        stores.remove(&StoreId(4));
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(3)));
        rule.isolation_level = "zone".to_owned();
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Nowhere);
    }
}
