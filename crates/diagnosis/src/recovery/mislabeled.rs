//! Finds the location labels that make PD misjudge where a store is.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::location::{USUAL_LABELS, group_name, is_host_label, machine_of};
use sim::store::{Engine, StoreMeta};
use text::{Lang, short_list, text};

use super::locations::{Locations, pd_location_labels};

/// A mistake in the stores' location labels.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mislabeled {
    /// These stores lack a location label that others have.
    Missing {
        /// The label's key.
        label: String,
        stores: Vec<StoreId>,
    },
    /// These stores run on the same machine, and a label says otherwise: PD may put two replicas
    /// of a Region on it.
    OneMachine {
        /// The label's key.
        label: String,
        /// The machine's address, without a port.
        machine: String,
        stores: Vec<StoreId>,
    },
}

/// Finds the TiKV stores that lack a location label, or share a machine but differ in one.
pub fn find_mislabeled_stores(snapshot: &Snapshot) -> Vec<Mislabeled> {
    let locations = Locations::from_snapshot(snapshot);
    let mut stores = locations.stores();
    stores.retain(|store| {
        store.engine == Engine::TiKv && snapshot.stores[&store.id].status.is_some()
    });
    let mut machines: BTreeMap<&str, Vec<&StoreMeta>> = BTreeMap::new();
    for store in &stores {
        if let Some(machine) = machine_of(&store.address, &store.labels) {
            machines.entry(machine).or_default().push(store);
        }
    }

    let labels = checked_labels(snapshot);
    let mut mistakes = Vec::new();
    for (depth, label) in labels.iter().enumerate() {
        let unlabeled = stores.iter().filter(|store| store.label(label).is_empty());
        let unlabeled: Vec<StoreId> = unlabeled.map(|store| store.id).collect();
        if !unlabeled.is_empty() {
            mistakes.push(Mislabeled::Missing { label: label.clone(), stores: unlabeled });
        }

        for (machine, on_machine) in &machines {
            let values = on_machine.iter().map(|store| store.label(label));
            let values: BTreeSet<&str> = values.filter(|value| !value.is_empty()).collect();
            // A label such as `disk` may differ on one machine, if wider labels name the machine.
            let is_below_machine =
                || !is_host_label(label) && is_one_group(on_machine, &stores, &labels[..depth]);
            if values.len() > 1 && !is_below_machine() {
                mistakes.push(Mislabeled::OneMachine {
                    label: label.clone(),
                    machine: (*machine).to_owned(),
                    stores: on_machine.iter().map(|store| store.id).collect(),
                });
            }
        }
    }
    mistakes
}

/// PD's location labels or else the usual ones, as far as some store has them. The widest is first.
fn checked_labels(snapshot: &Snapshot) -> Vec<String> {
    let mut labels = pd_location_labels(snapshot).unwrap_or_default();
    if labels.is_empty() {
        labels = USUAL_LABELS.map(str::to_owned).into();
    }
    let is_used =
        |label: &String| snapshot.stores.values().any(|store| !store.meta.label(label).is_empty());
    labels.retain(is_used);
    labels
}

/// Whether the labels of `path` put `some` stores into one group, and no others of `all`.
fn is_one_group(some: &[&StoreMeta], all: &[&StoreMeta], path: &[String]) -> bool {
    let group = group_name(&some[0].labels, path);
    let members = all.iter().filter(|store| group_name(&store.labels, path) == group);
    group.is_some() && members.eq(some)
}

impl Mislabeled {
    /// The sentence that the operator reads.
    pub fn text(&self, lang: Lang) -> String {
        let (Mislabeled::Missing { stores, .. } | Mislabeled::OneMachine { stores, .. }) = self;
        self.text_with_names(&short_list(lang, stores), lang)
    }

    /// The same sentence, with another list in place of the stores' IDs.
    pub(crate) fn text_with_names(&self, stores: &str, lang: Lang) -> String {
        match self {
            Mislabeled::Missing { label, .. } => text!(lang, "report-label-missing", label, stores),
            Mislabeled::OneMachine { label, machine, .. } => {
                text!(lang, "report-one-machine", label, machine, stores)
            }
        }
    }
}
