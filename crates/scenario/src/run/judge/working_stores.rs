//! Notices when a student destroys the replicas of a *working* store before PD has replaced them.
//!
//! A store counts as working once it has run, within SSH's reach, during the exercise. So a student
//! cannot get around the rule by stopping it first. A store that the exercise's own fault has
//! stopped or cut off does not count until it is back.

use commands::Request;
use sim::command::{MachineCommand, TiupAction, TiupCommand};
use sim::raftstore::Store;
use sim::sorted::SortedSet;
use sim::{Cluster, Command, EventId, PdCommand, StoreId};

use super::copies::is_within_reach;
use crate::Scenario;

/// The stores that have worked so far in one cluster.
pub(super) struct WorkingStores {
    stores: SortedSet<StoreId>,
    /// The stores that a known solution destroys. The student may do the same.
    expendable: Vec<StoreId>,
}

impl WorkingStores {
    pub(super) fn at_start(scenario: &Scenario, cluster: &Cluster) -> WorkingStores {
        let mut expendable = Vec::new();
        for solution in scenario.steps.iter().filter(|step| step.is_solution()) {
            for line in &solution.lines {
                if let Request::Command(command) = &line.request {
                    expendable.extend(Destruction::new(cluster, command).stores);
                }
            }
        }
        WorkingStores { stores: SortedSet::new(), expendable }
    }

    /// Records a command that the cluster is about to get. Returns what it would destroy of the
    /// working stores.
    pub(super) fn record(&mut self, cluster: &Cluster, command: &Command) -> Destruction {
        for store in cluster.stores() {
            if store.is_running() && is_within_reach(cluster, store) {
                self.stores.insert(store.id());
            }
        }

        let mut destruction = Destruction::new(cluster, command);
        destruction.stores.retain(|id| self.stores.contains(id) && !self.expendable.contains(id));
        destruction
    }
}

/// The stores whose replicas a command is meant to destroy, although PD still counts on them.
pub(super) struct Destruction {
    stores: Vec<StoreId>,
    /// The ID of the command's event, if the cluster accepts the command.
    first_event: EventId,
    /// Whether the command takes effect when it is accepted, with no event that says so.
    is_immediate: bool,
}

impl Destruction {
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other command destroys replicas")]
    fn new(cluster: &Cluster, command: &Command) -> Destruction {
        let resolved = cluster.resolve(command);
        let command = resolved.as_deref().unwrap_or(command);

        // `tikv-ctl tombstone` destroys only the replicas that it names.
        let mut named_regions = None;
        let mut stores = match command {
            Command::LoseDisk(store) => vec![*store],
            Command::Tiup(TiupCommand { action: TiupAction::ScaleIn { force: true }, nodes }) => {
                cluster.tiup_nodes(nodes).iter().map(|node| node.id).collect()
            }
            // A store that an unsafe recovery gives up must never run again.
            Command::Pd(PdCommand::RemoveFailedStores { auto_detect: true, .. }) => {
                cluster.stores().filter(|store| !store.is_running()).map(Store::id).collect()
            }
            Command::Pd(PdCommand::RemoveFailedStores { stores, .. }) => stores.clone(),
            Command::Machine(MachineCommand::RemoveFailStores(removal)) => removal.failed.clone(),
            Command::Machine(MachineCommand::Tombstone { store, regions, .. }) => {
                named_regions = Some(regions);
                vec![*store]
            }
            _ => Vec::new(),
        };

        stores.retain(|id| {
            let Some(store) = cluster.store(*id) else { return false };
            cluster.pd().regions().any(|info| {
                info.region.peer_on(*id).is_some()
                    && store.has_peer_on_disk(info.id())
                    && named_regions.is_none_or(|regions| regions.contains(&info.id()))
            })
        });
        Destruction {
            stores,
            first_event: EventId(cluster.events().len() as u64),
            is_immediate: named_regions.is_some(),
        }
    }

    /// The stores on which the accepted command has taken effect by now. `scale-in --force` wipes
    /// nothing on a machine that it cannot reach.
    pub(super) fn destroyed_stores(&self, cluster: &Cluster) -> Vec<StoreId> {
        let since = self.first_event..EventId(cluster.events().len() as u64);
        let is_destroyed = |id: &StoreId| {
            self.is_immediate
                || cluster.store(*id).is_some_and(Store::has_lost_disk)
                || cluster.has_recovery_given_up(*id, since.clone())
        };
        self.stores.iter().copied().filter(is_destroyed).collect()
    }
}
