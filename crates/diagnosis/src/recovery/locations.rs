//! Says where the nodes of a cluster are, in a form in which equal places have equal names.

use cluster_snapshot::Snapshot;
use sim::location::{Labels, Spellings};
use sim::sorted::SortedMap;
use sim::store::{StoreMeta, StoreStatus};
use tiup_topology::Topology;

/// The stores of a cluster, with one spelling of each host and of each label's value. The host in
/// an address is that of the machine, which a topology may name in `manage_host`.
pub(crate) struct Locations {
    stores: Vec<StoreMeta>,
    /// See [`Topology::machines`].
    machines: SortedMap<String, String>,
    spellings: Spellings,
}

impl Locations {
    pub(crate) fn from_topology(topology: &Topology) -> Locations {
        Locations::new(topology.stores.iter(), topology.machines.clone())
    }

    /// The stores that can hold replicas.
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> Locations {
        let stores = snapshot.stores.values();
        let stores = stores
            .filter(|store| store.status != Some(StoreStatus::Tombstone) && !store.is_compute);
        let machines = snapshot.planned_nodes.machines.clone().into_iter().collect();
        Locations::new(stores.map(|store| &store.meta), machines)
    }

    fn new<'a>(
        stores: impl Iterator<Item = &'a StoreMeta>,
        machines: SortedMap<String, String>,
    ) -> Locations {
        let mut locations =
            Locations { stores: Vec::new(), machines, spellings: Spellings::default() };
        for store in stores {
            let (address, labels) = locations.normalize(&store.address, &store.labels);
            locations.stores.push(StoreMeta { address, labels, ..store.clone() });
        }
        locations
    }

    pub(crate) fn stores(&self) -> Vec<&StoreMeta> {
        self.stores.iter().collect()
    }

    /// The address and the labels of a node, in the form that the stores have here.
    pub(crate) fn normalize(&mut self, address: &str, labels: &Labels) -> (String, Labels) {
        let labels = self.spellings.labels(labels);
        let Some((host, port)) = address.rsplit_once(':') else {
            return (address.to_owned(), labels);
        };
        let machine = self.machines.get(address).map_or(host, String::as_str);
        (format!("{}:{port}", self.spellings.host(machine)), labels)
    }
}

/// The labels by which PD keeps replicas apart, the widest first: those of its placement rules, or
/// else of its configuration. `None` if the files have neither.
pub(crate) fn pd_location_labels(snapshot: &Snapshot) -> Option<Vec<String>> {
    if snapshot.rules.is_empty() {
        return snapshot.config.location_labels.clone();
    }
    let mut labels: Vec<String> = Vec::new();
    for label in snapshot.rules.iter().flat_map(|rule| &rule.location_labels) {
        if !labels.contains(label) {
            labels.push(label.clone());
        }
    }
    Some(labels)
}
