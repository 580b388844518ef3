//! The placement rules that the list of stores alone shows to be unmet. Every key is in some
//! Region, so that takes no list of Regions.

use super::facts::Facts;
use crate::base::ids::StoreId;
use crate::base::store::StoreMeta;
use crate::pd::checkers::forecast::{Hindrance, Shortfall, isolated_stores};
use crate::proto::placement::Rule;

impl Facts<'_> {
    /// The rules in force that the stores cannot meet without the `leaving` ones, even if all
    /// silent stores return. An assumed rule proves nothing, and is left out.
    pub fn shortfalls_by_stores(&self, leaving: &[StoreId]) -> Vec<Shortfall> {
        if !self.knows_stores {
            return Vec::new();
        }
        let is_known =
            |rule: &&Rule| self.knows_rules || !rule.is_default() || self.max_replicas.is_some();

        let mut shortfalls: Vec<Shortfall> = Vec::new();
        for rule in self.rules.in_force().filter(is_known) {
            // A rule is in force in each of the key ranges that it covers.
            if shortfalls.last().is_none_or(|last| last.rule != *rule) {
                shortfalls.extend(self.shortfall_by_stores(rule, leaving));
            }
        }
        shortfalls
    }

    fn shortfall_by_stores(&self, rule: &Rule, leaving: &[StoreId]) -> Option<Shortfall> {
        let stores = self.stores.values().filter(|store| !store.is_removed() && !store.is_compute);
        let (sources, staying): (Vec<&StoreMeta>, Vec<&StoreMeta>) = stores
            .map(|store| store.meta)
            .filter(|meta| meta.engine == rule.engine())
            .partition(|meta| leaving.contains(&meta.id));
        let admitted: Vec<_> = staying.iter().copied().filter(|meta| rule.admits(meta)).collect();
        let usable = isolated_stores(rule, admitted.iter().copied()).len() as u64;
        if usable >= rule.count {
            return None;
        }

        let hindrance = if (staying.len() as u64) < rule.count {
            Hindrance::TooFewStores
        } else if admitted.len() as u64 >= rule.count {
            Hindrance::Isolation
        } else {
            let is_reserved = |meta: &&StoreMeta| rule.reserving_label(meta).is_some();
            let reserved: Vec<_> =
                staying.into_iter().filter(is_reserved).map(|meta| meta.id).collect();
            if reserved.is_empty() { Hindrance::Constraints } else { Hindrance::Reserved(reserved) }
        };
        let sources = sources.into_iter().filter(|meta| rule.admits(meta));
        Some(Shortfall {
            rule: rule.clone(),
            missing: rule.count - usable,
            leaving: sources.map(|meta| meta.id).collect(),
            hindrance,
        })
    }
}
