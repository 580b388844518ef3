//! Selects the store for a new peer. PD: `checker/replica_strategy.go` and the filters of
//! `pkg/schedule/filter`. Distances between stores are measured by the rule's location labels.
//!
//! Three filters that only delay a peer are left out: `isBusy`, `tooManySnapshots` and
//! `tooManyPendingPeers`.

use crate::base::ids::{Millis, StoreId};
use crate::base::release::SingleReplica;
use crate::base::store::{StoreMeta, StoreState};
use crate::pd::operators::cluster_info::ClusterInfo;
use crate::pd::records::region_tree::RegionInfo;
use crate::pd::records::store_load::Score;
use crate::pd::records::stores::StoreRecord;
use crate::proto::command::StoreLimitType;
use crate::proto::placement::Rule;

/// The result of selecting a store for a new peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::pd) enum StoreChoice {
    Store(StoreId),
    /// A store would do, but its store limit allows no peer before this time.
    Deferred(Millis),
    Nowhere,
}

impl ClusterInfo<'_> {
    /// The store for one more peer of the region under `rule`. `others` hold the rule's other
    /// peers.
    ///
    /// Of the stores that hold no peer of the region, suit the rule and stay in service, those
    /// farthest from the others are candidates. Only then does it count whether they are connected
    /// and have room now: PD would rather wait than place a peer badly. Of several, the one with
    /// the lowest score is taken. PD: `SelectStoreToAdd`.
    pub(in crate::pd) fn select_store_to_add(
        &self,
        info: &RegionInfo,
        rule: &Rule,
        others: &[&StoreMeta],
    ) -> StoreChoice {
        self.select_distant_store(info, rule, others, 0)
    }

    /// The best store for a new peer among those at least `min_distance` from `others`, the stores
    /// of the rule's other peers. The farthest stores win, and of those the one with the lowest
    /// Region score. `Deferred` if their store limits make them all wait.
    /// PD: `SelectStoreToImprove`.
    pub(in crate::pd) fn select_distant_store(
        &self,
        info: &RegionInfo,
        rule: &Rule,
        others: &[&StoreMeta],
        min_distance: u64,
    ) -> StoreChoice {
        let mut farthest = min_distance;
        let mut best: Option<(Score, StoreId)> = None;
        let mut earliest_allowed: Option<Millis> = None;
        for (id, store) in self.stores {
            let is_candidate = self.may_hold_peer(store, info, rule, others);
            let distance = distinct_score(&store.meta, rule, others);
            if !is_candidate || distance < farthest {
                continue;
            }
            // A more distant store outranks all that were found so far, even if it has to wait.
            if distance > farthest {
                farthest = distance;
                best = None;
                earliest_allowed = None;
            }

            // A disconnected or rate-limited store cannot take the peer now. It has still raised
            // `farthest`: PD would rather wait for it than place the peer on a closer store.
            if store.is_disconnected(self.now) {
                continue;
            }
            let engine = store.meta.engine;
            let size = info.approximate_size_mib;
            let allowed_at =
                self.limits.available_at(self.now, *id, engine, StoreLimitType::Add, size);
            if self.now < allowed_at {
                earliest_allowed =
                    Some(earliest_allowed.map_or(allowed_at, |time| time.min(allowed_at)));
                continue;
            }
            let candidate = (self.region_score(store), *id);
            best = Some(best.map_or(candidate, |lowest| lowest.min(candidate)));
        }
        match (best, earliest_allowed) {
            (Some((_, store)), _) => StoreChoice::Store(store),
            (None, Some(time)) => StoreChoice::Deferred(time),
            (None, None) => StoreChoice::Nowhere,
        }
    }

    /// Whether a store could get a new peer of the region under `rule`, now or after a wait: it is
    /// in service, has room and no such peer, suits the rule, and is isolated from the `others`.
    /// These are the first-stage filters of `SelectStoreToAdd`: store state, excluded stores, label
    /// constraints, special use, storage threshold and isolation.
    fn may_hold_peer(
        &self,
        store: &StoreRecord,
        info: &RegionInfo,
        rule: &Rule,
        others: &[&StoreMeta],
    ) -> bool {
        let id = store.meta.id;
        // Before 6.2, the isolation filter accepts every store if there are no others (pd#5135).
        let needs_no_isolation =
            || others.is_empty() && self.behaviors.is(SingleReplica::ReplacedAnywhere);
        store.state == StoreState::Up
            && !store.is_down(self.now)
            && info.region.peer_on(id).is_none()
            && rule.admits_new_peer(&store.meta)
            && !store.is_low_space(|| self.regions.count_on(id), self.config)
            && (is_isolated(&store.meta, rule, others) || needs_no_isolation())
    }
}

/// The sum of the store's distances from the `others`. PD: `DistinctScore`.
pub(in crate::pd) fn distinct_score(store: &StoreMeta, rule: &Rule, others: &[&StoreMeta]) -> u64 {
    let others = others.iter().filter(|other| other.id != store.id);
    others.map(|other| store.distance(other, &rule.location_labels)).sum()
}

/// Whether the store is far enough from the `others` for the rule's isolation level, if it has one.
/// With labels zone, rack, host and level rack, it must differ from each in zone or rack. As in PD
/// from 6.2, no store passes if `others` is empty.
/// PD: `isolationFilter`.
pub(in crate::pd) fn is_isolated(store: &StoreMeta, rule: &Rule, others: &[&StoreMeta]) -> bool {
    let labels = &rule.location_labels;
    if labels.is_empty() || rule.isolation_level.is_empty() {
        return true;
    }
    // A level that is not among the labels counts as the first one.
    let level = labels.iter().position(|label| *label == rule.isolation_level).unwrap_or(0);
    let is_apart = |other: &&StoreMeta| {
        labels[..=level].iter().any(|label| store.label(label) != other.label(label))
    };
    !others.is_empty() && others.iter().all(is_apart)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::behavior_reader::BehaviorReader;
    use crate::base::store::Engine;
    use crate::pd::operators::limits::StoreLimits;
    use crate::pd::placement::rules::RuleSet;
    use crate::pd::records::region_tree::RegionTree;
    use crate::pd::records::stores::StoreTable;
    use crate::pd::testing::{heartbeat, info, region, store_table};
    use crate::proto::setting::ScheduleConfig;

    fn find(stores: &StoreTable, limits: &StoreLimits, rule: &Rule) -> StoreChoice {
        let mut regions = RegionTree::default();
        let other = region(9, "x", "y", &[(91, 4)]);
        regions.put(RegionInfo::reported(heartbeat(&other, 5), Millis(0))).expect("new");
        let rules = RuleSet::new(vec![rule.clone()]);
        let (now, regions, rules) = (Millis(0), &regions, &rules);
        let (behaviors, config) = (
            &BehaviorReader::new(crate::base::release::Release::Master.behaviors()),
            &ScheduleConfig::default(),
        );
        let cluster = ClusterInfo {
            now,
            stores,
            regions,
            rules,
            limits,
            behaviors,
            config,
            schedulers: &Default::default(),
        };
        let beside = [1, 2].map(|id| &stores[&StoreId(id)].meta);
        cluster.select_store_to_add(&info(&[(11, 1), (12, 2)]), rule, &beside)
    }

    #[test]
    fn the_emptiest_store_in_service_without_a_peer_is_chosen() {
        let mut stores = store_table(&[1, 2, 3, 4, 5], &[503]);
        let mut limits = StoreLimits::default();
        let rule = Rule::pd_default(3);
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(3)));
        stores.get_mut(&StoreId(3)).expect("known").state = StoreState::Offline;
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(5)));
        limits.charge(Millis(0), StoreId(5), Engine::TiKv, StoreLimitType::Add, 96);
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(4)));
        limits.charge(Millis(0), StoreId(4), Engine::TiKv, StoreLimitType::Add, 96);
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
        let mut rule = Rule { location_labels: zones, ..Rule::pd_default(3) };
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(4)));
        limits.charge(Millis(0), StoreId(4), Engine::TiKv, StoreLimitType::Add, 96);
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Deferred(Millis(4_000)));
        stores.remove(&StoreId(4));
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Store(StoreId(3)));
        rule.isolation_level = "zone".to_owned();
        assert_eq!(find(&stores, &limits, &rule), StoreChoice::Nowhere);
    }
}
