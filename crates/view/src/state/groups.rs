//! The groups in which stores and members of PD fail together.

use sim::location::Labels;
use sim::{Places, StoreId};

use crate::state::cluster_view::ReplicaMatrix;

/// The nodes that agree in a location label and in all wider ones, or that share a machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// `None` for a machine.
    pub label: Option<String>,
    /// The labels' values, such as `bj/bja`, or the name of the machine.
    pub name: String,
}

impl Group {
    pub fn is_machine(&self) -> bool {
        self.label.is_none()
    }

    /// The groups of a node, the widest first. Its machine counts only in a cluster whose nodes are
    /// called by their hosts.
    pub(crate) fn all_of_node(
        places: &Places,
        labels: &Labels,
        address: Option<&str>,
    ) -> Vec<Group> {
        let by_label = places.groups(labels).into_iter();
        let by_label = by_label.map(|(label, name)| Group { label: Some(label.to_owned()), name });
        let machine = address.and_then(|address| places.machine_name(address));
        by_label.chain(machine.map(|name| Group { label: None, name: name.to_owned() })).collect()
    }
}

impl ReplicaMatrix {
    /// The group that is drawn as the frame with this name.
    pub(crate) fn zone_group(&self, zone: &str) -> Group {
        Group { label: Some(self.zone_label.clone()), name: zone.to_owned() }
    }

    /// The widest group that has exactly these stores.
    pub(crate) fn group_of_exactly(&self, ids: &[StoreId]) -> Option<&Group> {
        self.store(*ids.first()?)?.groups.iter().find(|group| {
            self.stores.iter().all(|store| store.groups.contains(group) == ids.contains(&store.id))
        })
    }
}
