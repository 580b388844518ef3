//! The one procedure that *gives up* stores: takes them out of the cluster for good. Every cure for
//! lost stores uses it, and so does the recovery plan. In order, it:
//!
//! 1. keeps the nodes stopped;
//! 2. restores the settings that would keep PD from replacing replicas;
//! 3. lets PD drain the stores ([`drain_steps`]), or recovers the Regions that have lost their
//!    majority ([`recovery_steps`]). Either way, it adds the stores that the replicas need;
//! 4. removes the nodes from the deployment, once PD shows that no living store has their address.
//!
//! The stores end as Tombstones, which PD refuses and no diagnosis starts. Removing a node deletes
//! what is left of its data, so it comes last. It comes earlier before a scale-out or an upgrade
//! with TiUP, which fail at a dead machine, and when TiDB Operator v2 has to drain the store.
//!
//! [`nodes`] has the steps for the stores' nodes, [`new_stores`] finds the stores to add, and
//! [`majority`] has the two kinds of recovery.

mod majority;
mod new_stores;
mod nodes;

use cluster_files::{Snapshot, Store};
use sim::StoreId;
use sim::health::Facts;
use sim::store::StoreStatus;

pub(crate) use self::majority::{recovery_steps, required_upgrade, steps_until_recovered};
pub(super) use self::nodes::{has_left_topology, keep_stopped_steps};
use super::{pd_members, settings};
use crate::cure::commands::{NewStore, PlannedCommand};
use crate::cure::deploy::Deployment;
use crate::cure::waits::StepWait;

/// The steps that give up `lost` stores whose Regions have their majority. PD rebuilds their
/// replicas from the others.
pub(super) fn drain_steps(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    lost: &[StoreId],
) -> Vec<PlannedCommand> {
    if lost.is_empty() {
        return Vec::new();
    }
    let mut procedure = Procedure::begin(snapshot, facts, lost.to_vec());
    let new_stores = new_stores::for_draining(snapshot, facts, lost);

    if procedure.deployment == Deployment::OperatorV2 {
        // Operator v2 cancels a `store delete` from pd-ctl, so let it delete the stores itself.
        // tidb-operator v2.0.1: `common/store_offline.go:TaskOfflineStore`.
        procedure.remove_nodes();
        procedure.add_stores(new_stores, &[]);
    } else {
        // PD refuses to delete a store if too few would be left, so the new ones come first.
        let holding_address = procedure.store_ids(holds_its_address);
        procedure.add_stores(new_stores, &holding_address);
        let in_service = procedure.store_ids(is_in_service);
        procedure.steps.extend(in_service.into_iter().map(PlannedCommand::DeleteStore));
    }
    // Stores that were Offline before have to be waited for too.
    procedure.await_tombstones(StepWait::Tombstone);
    procedure.finish()
}

/// The steps so far, and the stores that they give up.
struct Procedure<'a> {
    snapshot: &'a Snapshot,
    deployment: Deployment,
    stores: Vec<StoreId>,
    steps: Vec<PlannedCommand>,
    /// Whether the nodes still have to be removed from the deployment.
    must_remove_nodes: bool,
    /// The living TiFlash stores that an offline repair stops. They stay stopped until PD has
    /// removed their learners.
    stopped_tiflash: Vec<StoreId>,
}

impl<'a> Procedure<'a> {
    /// Begins with the steps that keep the `stores` stopped, and let PD schedule.
    fn begin(snapshot: &'a Snapshot, facts: &Facts<'_>, stores: Vec<StoreId>) -> Procedure<'a> {
        let mut steps = keep_stopped_steps(snapshot, &stores);
        steps.extend(settings::unblocking_steps(facts));
        let deployment = Deployment::from_snapshot(snapshot);
        Procedure {
            snapshot,
            deployment,
            stores,
            steps,
            must_remove_nodes: true,
            stopped_tiflash: Vec::new(),
        }
    }

    /// The given-up stores that PD lists and that pass the `test`.
    fn store_ids(&self, test: impl Fn(&Store) -> bool) -> Vec<StoreId> {
        let listed = self.stores.iter().filter_map(|id| self.snapshot.stores.get(id));
        listed.filter(|store| test(store)).map(|store| store.meta.id).collect()
    }

    /// Removes the nodes, unless an earlier step has. With TiUP, it also replaces the dead members
    /// of PD, because TiUP's commands would fail at their machines too.
    fn remove_nodes(&mut self) {
        if !std::mem::take(&mut self.must_remove_nodes) {
            return;
        }
        let members = self.dead_pd_members();
        let additions = pd_members::add_member_steps(self.snapshot, members.len());
        self.steps.extend(nodes::removal_steps(self.snapshot, &self.stores, members));
        self.steps.extend(additions);
    }

    /// The members of PD that are replaced together with the stores. Under TiDB Operator they have
    /// a cure of their own.
    fn dead_pd_members(&self) -> Vec<String> {
        match self.deployment {
            Deployment::Tiup => pd_members::replaceable_members(self.snapshot),
            Deployment::OperatorV1 | Deployment::OperatorV2 => Vec::new(),
        }
    }

    /// Prepares for a command of TiUP that fails unless it reaches every machine of its topology.
    fn remove_nodes_if_tiup(&mut self) {
        if self.deployment == Deployment::Tiup {
            self.remove_nodes();
        }
    }

    /// Adds the `new_stores`. `holding_address` lists the lost stores at whose addresses PD still
    /// refuses a new store. PD: `cluster.go:putStoreImpl`.
    fn add_stores(&mut self, mut new_stores: Vec<NewStore>, holding_address: &[StoreId]) {
        if !new_stores.is_empty() || !self.dead_pd_members().is_empty() {
            self.remove_nodes_if_tiup();
        }
        match self.deployment {
            // A repaired machine may be the only one to spare.
            Deployment::Tiup if !new_stores.is_empty() => {
                self.steps.extend(holding_address.iter().copied().map(PlannedCommand::FreeAddress));
            }
            // Operator v2 creates an instance for each that is deleted. tidb-operator v2.0.1:
            // `updater/builder.go:split`.
            Deployment::OperatorV2 => {
                for id in self.store_ids(is_in_service) {
                    let engine = self.snapshot.stores[&id].meta.engine;
                    if let Some(index) = new_stores.iter().position(|new| new.engine == engine) {
                        new_stores.remove(index);
                    }
                }
            }
            Deployment::Tiup | Deployment::OperatorV1 => {}
        }
        let stopped = self.stopped_tiflash.len();
        self.steps.extend(PlannedCommand::scale_out_while_stopped(
            self.snapshot,
            new_stores,
            stopped,
        ));
    }

    /// Adds a `wait` for each store that is not a Tombstone yet.
    fn await_tombstones(&mut self, wait: fn(StoreId) -> StepWait) {
        let draining = self.store_ids(|store| store.status != Some(StoreStatus::Tombstone));
        self.steps.extend(draining.into_iter().map(|store| wait(store).into()));
    }

    /// Ends with the removal of the nodes, if no earlier step needed it.
    fn finish(mut self) -> Vec<PlannedCommand> {
        self.remove_nodes();
        self.steps
    }
}

/// Whether nobody has deleted the store yet.
fn is_in_service(store: &Store) -> bool {
    !matches!(store.status, Some(StoreStatus::Offline | StoreStatus::Tombstone))
}

/// Whether PD refuses another store at this one's address.
fn holds_its_address(store: &Store) -> bool {
    store.status != Some(StoreStatus::Tombstone) && !store.is_destroyed
}
