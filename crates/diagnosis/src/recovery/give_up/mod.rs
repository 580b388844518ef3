//! The one procedure that *gives up* stores: takes them out of the cluster for good. Every cure for
//! lost stores uses it, and so does the recovery plan. In order, it:
//!
//! 1. checks that the stores are still lost and the survivors still report, and keeps the lost
//!    nodes stopped;
//! 2. lets PD drain the stores ([`drain_steps`]), or recovers the Regions that have lost their
//!    majority ([`recovery_steps`]). Either way, it adds the stores that the replicas need;
//! 3. removes the nodes from the deployment.
//!
//! Each irreversible step repeats the check as its gate. The stores end as Tombstones, which
//! cannot start. That stops no process which still runs, so step 1 is needed too.
//!
//! A [`GiveUpPlan`] holds all decisions, and [`steps`] lists its steps. [`majority`] plans the two
//! kinds of recovery, [`new_stores`] finds the stores to add, and [`nodes`] has the steps for the
//! stores' nodes.

mod majority;
mod new_stores;
mod nodes;
mod steps;

use cluster_snapshot::{Snapshot, Store};
use sim::health::Facts;
use sim::health::recovery::RecoveryStep;
use sim::store::StoreStatus;
use sim::{Release, StoreId};

pub(crate) use self::majority::{recovery_steps, required_upgrade, steps_until_recovered};
pub(crate) use self::nodes::{keep_stopped_steps, removal_steps};
use crate::cure::commands::{NewStore, PlannedCommand};
use crate::cure::cost::{EmptiedData, FailureRisk};
use crate::cure::deploy::Deployment;
use crate::facts::member_lists;

/// The steps that give up `lost` stores whose Regions have their majority. PD rebuilds their
/// replicas from the others.
pub(crate) fn drain_steps(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    lost: &[StoreId],
) -> Vec<PlannedCommand> {
    if lost.is_empty() {
        return Vec::new();
    }
    let new_stores = new_stores::for_draining(snapshot, facts, lost);
    GiveUpPlan::new(snapshot, lost.to_vec(), GiveUpMethod::Drain, new_stores).steps()
}

/// The decisions on how some stores are given up.
struct GiveUpPlan<'a> {
    snapshot: &'a Snapshot,
    deployment: Deployment,
    /// The stores to give up.
    stores: Vec<StoreId>,
    /// The members of PD that are lost with the stores' machines, and are replaced too.
    members: Vec<String>,
    /// The members that are down elsewhere. The loss of a store says nothing about those.
    other_members: Vec<String>,
    /// The silent stores that are kept. Every such store has to take part in a recovery.
    start_first: Vec<StoreId>,
    method: GiveUpMethod,
    new_stores: Vec<NewStore>,
    /// The SQL that repairs and checks tables after a recovery, with its waits.
    table_repairs: Vec<PlannedCommand>,
    removal: NodeRemovalTime,
}

/// How the Regions get rid of their peers on the stores.
enum GiveUpMethod {
    /// PD replaces the replicas, which takes a majority in every Region.
    Drain,
    Online(OnlineRecovery),
    Offline(OfflineRepair),
}

/// A recovery with `pd-ctl unsafe remove-failed-stores`.
struct OnlineRecovery {
    /// The release to upgrade to first, because a bug holds the recovery up.
    upgrade: Option<Release>,
    /// Whether PD's leader has to resign, to end an earlier recovery.
    must_resign: bool,
    risk: Option<FailureRisk>,
    commands: Vec<RecoveryStep>,
    emptied: EmptiedData,
}

/// A repair with tikv-ctl on each surviving store, while that is stopped.
struct OfflineRepair {
    survivors: Vec<StoreId>,
    /// The living TiFlash stores that stay stopped until PD has removed their learners.
    paused_tiflash: Vec<StoreId>,
}

/// When the nodes leave the deployment. That deletes what is left of their data, so it comes as
/// late as it can.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NodeRemovalTime {
    BeforeUpgrade,
    BeforeNewStores,
    Last,
    /// TiDB Operator v2 removes the node of a Tombstone by itself, before the recovery has
    /// succeeded. tidb-operator v2.0.1: `tikv/builder.go`, `tikv/tasks/finalizer.go`.
    ByOperator,
}

impl<'a> GiveUpPlan<'a> {
    /// A plan that starts no store and repairs no table.
    fn new(
        snapshot: &'a Snapshot,
        stores: Vec<StoreId>,
        method: GiveUpMethod,
        mut new_stores: Vec<NewStore>,
    ) -> GiveUpPlan<'a> {
        let deployment = Deployment::from_snapshot(snapshot);
        // Under TiDB Operator, the members of PD have a cure of their own.
        let (members, other_members) = match deployment {
            Deployment::Tiup => member_lists::split_by_host(snapshot, &stores),
            Deployment::OperatorV1 | Deployment::OperatorV2 => (Vec::new(), Vec::new()),
        };

        // Operator v2 creates an instance for each that is deleted. tidb-operator v2.0.1:
        // `updater/builder.go:split`.
        if deployment == Deployment::OperatorV2 {
            let listed = stores.iter().filter_map(|id| snapshot.stores.get(id));
            for store in listed.filter(|store| is_in_service(store)) {
                let engine = store.meta.engine;
                if let Some(index) = new_stores.iter().position(|new| new.engine == engine) {
                    new_stores.remove(index);
                }
            }
        }

        let scales_out = !new_stores.is_empty() || !members.is_empty();
        GiveUpPlan {
            removal: NodeRemovalTime::choose(deployment, &method, scales_out),
            snapshot,
            deployment,
            stores,
            members,
            other_members,
            start_first: Vec::new(),
            method,
            new_stores,
            table_repairs: Vec::new(),
        }
    }
}

impl NodeRemovalTime {
    fn choose(deployment: Deployment, method: &GiveUpMethod, scales_out: bool) -> NodeRemovalTime {
        let upgrades =
            matches!(method, GiveUpMethod::Online(OnlineRecovery { upgrade: Some(_), .. }));
        match deployment {
            // TiUP's upgrade and scale-out fail unless they reach every machine of the topology.
            Deployment::Tiup if upgrades => NodeRemovalTime::BeforeUpgrade,
            Deployment::Tiup if scales_out => NodeRemovalTime::BeforeNewStores,
            Deployment::Tiup | Deployment::OperatorV1 => NodeRemovalTime::Last,
            // Operator v2 drains a store when its instance is deleted.
            Deployment::OperatorV2 if matches!(method, GiveUpMethod::Drain) => {
                NodeRemovalTime::BeforeNewStores
            }
            Deployment::OperatorV2 => NodeRemovalTime::ByOperator,
        }
    }
}

/// Whether nobody has deleted the store yet.
fn is_in_service(store: &Store) -> bool {
    !matches!(store.status, Some(StoreStatus::Offline | StoreStatus::Tombstone))
}
