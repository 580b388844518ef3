//! Can these TiKV stores meet PD's placement rules? That takes more than their number: a rule may
//! ask for labels, and for one replica in each zone.

use std::sync::Arc;

use sim::health::placement::isolated_stores;
use sim::placement::{LabelConstraint, Rule};
use sim::store::{Engine, StoreMeta};

use crate::ClusterView;
use crate::state::cluster_view::StoreView;

/// A rule for which there are too few suitable stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnmetRule {
    pub rule: Arc<Rule>,
    /// How many of its replicas have a place.
    pub placeable: u64,
    /// Whether more stores have the labels that it asks for, and are too close to each other.
    pub lacks_isolation: bool,
}

impl UnmetRule {
    /// The rules that the `stores` cannot meet.
    pub(super) fn all(view: &ClusterView, stores: &[StoreMeta]) -> Vec<UnmetRule> {
        let mut unmet = Vec::new();
        for rule in view.pd.tikv_rules.iter() {
            let placeable = place_count(rule, stores);
            if placeable < rule.count {
                let admitted = stores.iter().filter(|store| rule.admits(store)).count() as u64;
                let lacks_isolation = admitted > placeable;
                unmet.push(UnmetRule { rule: rule.clone(), placeable, lacks_isolation });
            }
        }
        unmet
    }

    pub(super) fn missing(&self) -> u64 {
        self.rule.count - self.placeable
    }

    /// Whether the places or labels of the stores are at fault, and not just their number.
    pub(super) fn is_about_labels(&self) -> bool {
        self.lacks_isolation || self.label_constraints().next().is_some()
    }

    /// The rule's constraints, without the one by which TiDB keeps its rules off TiFlash.
    pub(super) fn label_constraints(&self) -> impl Iterator<Item = &LabelConstraint> {
        self.rule.constraints.iter().filter(|constraint| constraint.key != "engine")
    }
}

/// The TiKV stores that satisfy `predicate`, as placement rules see them.
pub(super) fn tikv_stores(
    view: &ClusterView,
    predicate: impl Fn(&StoreView) -> bool,
) -> Vec<StoreMeta> {
    let stores = view.matrix.stores.iter().filter(|store| store.engine == Engine::TiKv);
    stores.filter(|store| predicate(store)).map(StoreView::meta).collect()
}

/// Whether a `new` store gives a rule a place for one more replica than the `others` do.
pub(super) fn adds_place(rule: &Rule, new: &StoreMeta, others: &[StoreMeta]) -> bool {
    rule.admits_new_peer(new)
        && place_count(rule, others.iter().chain([new])) > place_count(rule, others)
}

/// How many replicas of a rule the `stores` can hold.
fn place_count<'a>(rule: &Rule, stores: impl IntoIterator<Item = &'a StoreMeta>) -> u64 {
    let admitted = stores.into_iter().filter(|store| rule.admits(store));
    if rule.isolation_level.is_empty() {
        return admitted.count() as u64;
    }
    isolated_stores(rule, admitted).len() as u64
}
