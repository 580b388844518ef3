//! Does a cluster survive a failure only by luck?
//!
//! That can be so if its Regions are a [sample](sim::Setup::is_sample) of a real cluster's. None of
//! them is lost, but PD's rules allow a Region that would be.

use std::rc::Rc;

use sim::pd::checkers::settled::SettledPlacer;
use sim::placement::Rule;
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreMeta};
use sim::{Cluster, StoreId};

use crate::state::cluster_view::{RegionRow, ReplicaMatrix, StoreView, TableView};
use crate::state::participation::Replica;

/// A failure that only the sample survives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LuckySurvival {
    /// Whose replicas are spared: TiKV's majorities, or the last copies in TiFlash.
    pub engine: Engine,
    /// The stores of that engine that are stopped or out of reach.
    pub failed: Rc<[StoreId]>,
}

/// Judges one cluster, moment by moment.
#[derive(Clone, Debug, Default)]
pub(super) struct LuckJudge {
    last_placer: Option<Rc<KeptPlacer>>,
}

/// A placer with its inputs. A new one compares every two stores, which is too slow for each view.
#[derive(Debug)]
struct KeptPlacer {
    rule: Rule,
    stores: Vec<StoreMeta>,
    placer: SettledPlacer,
}

impl LuckJudge {
    pub(super) fn judge(
        &mut self,
        cluster: &Cluster,
        matrix: &ReplicaMatrix,
        tables: &[TableView],
    ) -> Option<LuckySurvival> {
        let has_majority = |row: &Rc<RegionRow>| row.has_majority(Replica::is_working);
        if !cluster.setup().is_sample
            || !matrix.rows.iter().all(has_majority)
            || matrix.rows.iter().all(|row| has_custom_rule(row, cluster))
        {
            return None;
        }

        let stores = stores_that_would_hold_replicas(matrix);
        let failed_of = |engine: Engine| -> Rc<[StoreId]> {
            let failed =
                stores.iter().filter(|(store, has_failed)| *has_failed && store.engine == engine);
            failed.map(|(store, _)| store.id).collect()
        };

        let failed = failed_of(Engine::TiKv);
        if !failed.is_empty() {
            let records =
                stores.iter().filter_map(|(store, _)| cluster.pd().stores().get(&store.id));
            let metas: Vec<&StoreMeta> = records.map(|record| &record.meta).collect();
            if self.placer(cluster.pd().default_rule(), &metas).can_lose_region(&failed) {
                return Some(LuckySurvival { engine: Engine::TiKv, failed });
            }
        }

        // TiDB's rule for a table lets any TiFlash stores have its replicas.
        let failed = failed_of(Engine::TiFlash);
        let can_lose_all = |table: &TableView| {
            table.available && (1..=failed.len() as u64).contains(&table.replica_count)
        };
        let is_lucky = tables.iter().any(can_lose_all)
            && !matrix.rows.iter().any(|row| has_lost_tiflash(row, matrix));
        is_lucky.then_some(LuckySurvival { engine: Engine::TiFlash, failed })
    }

    fn placer(&mut self, rule: &Rule, stores: &[&StoreMeta]) -> &SettledPlacer {
        self.last_placer
            .take_if(|kept| kept.rule != *rule || !kept.stores.iter().eq(stores.iter().copied()));
        let kept = self.last_placer.get_or_insert_with(|| {
            Rc::new(KeptPlacer {
                rule: rule.clone(),
                stores: stores.iter().copied().cloned().collect(),
                placer: SettledPlacer::new(rule, stores),
            })
        });
        &kept.placer
    }
}

/// The stores that would have replicas in a real cluster, each with whether it has failed. PD has
/// emptied the others, or has given them up.
fn stores_that_would_hold_replicas(matrix: &ReplicaMatrix) -> Vec<(&StoreView, bool)> {
    // One cut link puts only some of a store's replicas out of reach.
    let mut is_out_of_reach: SortedMap<StoreId, bool> = SortedMap::new();
    for replica in matrix.rows.iter().flat_map(|row| row.replicas()) {
        *is_out_of_reach.entry(replica.store).or_insert(true) &=
            replica.participation.is_out_of_reach();
    }

    let mut stores = Vec::new();
    for store in matrix.stores.iter().filter(|store| !store.is_gone()) {
        let has_replicas = is_out_of_reach.contains_key(&store.id);
        if has_replicas || !store.is_being_emptied() {
            let has_failed = store.is_stopped() || is_out_of_reach.get(&store.id) == Some(&true);
            stores.push((store, has_failed));
        }
    }
    stores
}

/// Whether a user's rule places the Region. It may forbid the stores that PD's own rules allow.
fn has_custom_rule(row: &RegionRow, cluster: &Cluster) -> bool {
    let rules = cluster.pd().rules_for(&row.configuration).unwrap_or_default();
    rules.iter().any(|rule| rule.is_custom())
}

/// Whether the Region has TiFlash replicas, and none of them works.
fn has_lost_tiflash(row: &RegionRow, matrix: &ReplicaMatrix) -> bool {
    let on_tiflash = || matrix.members(row).filter(|(_, store)| store.engine == Engine::TiFlash);
    on_tiflash().next().is_some() && !on_tiflash().any(|(cell, _)| cell.is_working())
}
