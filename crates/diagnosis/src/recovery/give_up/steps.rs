//! Lists the steps of a [`GiveUpPlan`], in the order in which they are carried out.

use cluster_snapshot::Store;
use sim::health::recovery::RecoveryStep;
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreStatus};
use sim::{StoreId, Version};

use super::majority::awaits_learners;
use super::{
    GiveUpMethod, GiveUpPlan, NodeRemovalTime, OfflineRepair, OnlineRecovery, is_in_service, nodes,
};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, Deployment};
use crate::cure::gate::Gate;
use crate::cure::region_list::RegionCondition;
use crate::cure::waits::StepWait;
use crate::cure::{member_steps, shell};
use crate::facts::member_lists::MemberDifferences;
use crate::recovery::failure::check_blockers_step;

impl GiveUpPlan<'_> {
    /// The whole procedure.
    pub(super) fn steps(&self) -> Vec<PlannedCommand> {
        let mut steps = self.steps_until_majority();
        if self.removal == NodeRemovalTime::BeforeNewStores {
            steps.extend(self.removal_steps());
        }
        // PD refuses to delete a store if too few would be left, so the new ones come first.
        steps.extend(self.new_store_steps());
        match self.method {
            GiveUpMethod::Drain => steps.extend(self.drain_steps()),
            GiveUpMethod::Online(_) | GiveUpMethod::Offline(_) => steps.extend(self.table_steps()),
        }
        if self.removal == NodeRemovalTime::Last {
            steps.extend(self.removal_steps());
        }
        steps
    }

    /// The procedure up to the point at which every Region has a majority.
    pub(super) fn steps_until_majority(&self) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        if !self.start_first.is_empty() {
            steps.extend(PlannedCommand::start_stores(self.snapshot, &self.start_first));
        }
        // Where an upgrade is needed, its bug already explains the missing reports.
        if let GiveUpMethod::Online(OnlineRecovery { upgrade: None, .. }) = self.method {
            steps.extend(check_blockers_step(self.snapshot, &self.stores));
        }
        steps.extend(nodes::keep_stopped_steps(
            self.snapshot,
            &self.stores,
            &self.members,
            &self.also_needed(),
        ));
        if self.removal == NodeRemovalTime::BeforeUpgrade {
            // The recovery can still fail, and the removal deletes the data that TiUP reaches.
            steps.push(PlannedCommand::CopyLostData(self.stores.clone()));
            steps.extend(self.removal_steps());
        }
        match &self.method {
            GiveUpMethod::Drain => {}
            GiveUpMethod::Online(recovery) => steps.extend(self.online_steps(recovery)),
            GiveUpMethod::Offline(repair) => steps.extend(self.offline_steps(repair)),
        }
        steps
    }

    fn online_steps(&self, recovery: &OnlineRecovery) -> Vec<PlannedCommand> {
        let snapshot = self.snapshot;
        let mut steps = Vec::new();
        // Both versions of TiDB Operator can delete the volumes of a Tombstone. tidb-operator
        // v1.6.3: `common_store_failover.go`.
        if self.deployment != Deployment::Tiup {
            steps.push(PlannedCommand::RetainVolumes);
        }
        // An upgrade and a resignation change PD's leader, which in 26.3 can make a Tombstone of an
        // Offline store whose Regions have no leader.
        for step in &recovery.commands {
            if let RecoveryStep::CancelDelete(store) = step {
                steps.push(PlannedCommand::cancel_delete(snapshot, *store));
            }
        }
        if let Some(release) = recovery.upgrade {
            // TiDB may not start while Regions have no leader, but TiUP upgrades it after TiKV.
            let mut upgrade = DeployTask::Upgrade(release).into_step(snapshot);
            if let PlannedCommand::Deploy(deployed) = &mut upgrade {
                deployed.may_fail_partly = self.deployment == Deployment::Tiup;
            }
            steps.push(upgrade);
        }
        if recovery.must_resign {
            steps.extend([PlannedCommand::ResignLeader, StepWait::NoRecovery.into()]);
        }

        // The wait looks for PD's words for the end of a recovery, which depend on the release.
        let await_recovery = match recovery.upgrade {
            Some(release) => PlannedCommand::AwaitRecovery(release.behaviors().show_words),
            None => PlannedCommand::await_recovery(snapshot),
        };
        let emptied = || recovery.emptied.clone();
        for step in &recovery.commands {
            let command = match step {
                RecoveryStep::CancelDelete(_) => continue,
                RecoveryStep::RemoveFailedStores(stores) => {
                    PlannedCommand::RemoveFailedStores(stores.clone(), self.gate(), emptied())
                }
                RecoveryStep::AutoDetect => PlannedCommand::AutoDetect(self.gate(), emptied()),
            };
            // PD does not cancel running operators, so look at them before the first recovery.
            if !steps.iter().any(PlannedCommand::is_recovery) {
                steps.push(PlannedCommand::ShowOperators);
                steps.extend(recovery.risk.clone().map(PlannedCommand::MayFail));
            }
            steps.extend([command, await_recovery.clone()]);
        }
        steps
    }

    fn offline_steps(&self, repair: &OfflineRepair) -> Vec<PlannedCommand> {
        let snapshot = self.snapshot;
        let mut steps = Vec::new();
        if !repair.paused_tiflash.is_empty() {
            steps.push(DeployTask::StopTiflash(repair.paused_tiflash.clone()).into_step(snapshot));
        }
        steps.push(DeployTask::Stop(repair.survivors.clone()).into_step(snapshot));
        let gate = Gate::for_offline_repair(snapshot, &self.stores);

        // tikv-ctl does not tell PD of the repair. If the lost stores started again, their peers
        // would form a second majority. So mark them as destroyed before it: then no diagnosis
        // advises starting them, even if the operator stops halfway. That cannot be undone, so it
        // follows the survivors' backup.
        for store in self.store_ids(holds_its_address) {
            let api = shell::pd_api(snapshot);
            steps.push(PlannedCommand::DestroyStore { store, api, gate: gate.clone() });
        }

        // tikv-ctl takes `--data-dir` since 5.1. An unknown release is assumed to be recent.
        let has_data_dir = snapshot.is_older_than(Version::TIKV_CTL_DATA_DIR) != Some(true);
        for &store in &repair.survivors {
            steps.push(PlannedCommand::RepairOffline {
                store,
                failed: self.stores.clone(),
                has_data_dir,
                data_dir: shell::data_dir(snapshot, store),
                address: shell::node_ids(snapshot, &[store], &[]),
                gate: gate.clone(),
            });
        }

        steps.extend(PlannedCommand::start_stores(snapshot, &repair.survivors));
        steps.extend(self.not_tombstones().into_iter().map(|id| StepWait::Repaired(id).into()));
        steps
    }

    fn new_store_steps(&self) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        // A repaired machine may be the only one to spare, and PD refuses a new store at the
        // address of one that is still to be drained. PD: `cluster.go:putStoreImpl`.
        let is_drain = matches!(self.method, GiveUpMethod::Drain);
        if is_drain && self.deployment == Deployment::Tiup && !self.new_stores.is_empty() {
            for store in self.store_ids(holds_its_address) {
                let api = shell::pd_api(self.snapshot);
                steps.push(PlannedCommand::FreeAddress { store, api, gate: self.gate() });
            }
        }

        let new_stores = self.new_stores.clone();
        let stopped = self.paused_tiflash().len();
        steps.extend(PlannedCommand::scale_out_while_stopped(self.snapshot, new_stores, stopped));
        steps
    }

    fn drain_steps(&self) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        // Operator v2 cancels a `store delete` from pd-ctl, and deletes the stores itself.
        // tidb-operator v2.0.1: `common/store_offline.go:TaskOfflineStore`.
        if self.deployment != Deployment::OperatorV2 {
            for store in self.store_ids(is_in_service) {
                steps.push(PlannedCommand::DeleteStore(store, self.gate()));
            }
        }
        // Stores that were Offline before have to be waited for too.
        steps.extend(
            StepWait::drained(&self.not_tombstones()).into_iter().map(PlannedCommand::Await),
        );
        steps
    }

    /// The repairs of tables. Paused TiFlash stores start as soon as their learners are gone.
    fn table_steps(&self) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        for step in &self.table_repairs {
            steps.push(step.clone());
            if awaits_learners(step) && !self.paused_tiflash().is_empty() {
                steps.extend(PlannedCommand::start_stores(self.snapshot, self.paused_tiflash()));
            }
        }
        steps
    }

    /// The steps that remove the nodes, and replace the members of PD among them.
    fn removal_steps(&self) -> Vec<PlannedCommand> {
        let removal = self.remove_nodes_step();
        let has_unnamed_nodes = nodes::may_have_unnamed_nodes(self.snapshot, &self.stores);
        let mut steps = Vec::new();
        if removal.is_some() || has_unnamed_nodes {
            steps.extend(self.await_recovered_regions_step());
        }
        steps.extend(removal);

        // TiUP may still list nodes of PD after PD was rebuilt without them. An upgrade or a
        // scale-out would fail at their machines.
        let former_members = MemberDifferences::from_snapshot(self.snapshot).only_in_tiup.down;
        let upgrade_follows = self.removal == NodeRemovalTime::BeforeUpgrade;
        let scale_out_follows = self.removal == NodeRemovalTime::BeforeNewStores;
        if upgrade_follows && !former_members.is_empty() {
            steps.extend(member_steps::remove_nodes_draft(self.snapshot, &former_members).steps);
        }
        // The check has the operator remove any node that TiUP still lists on a lost machine.
        let would_block_scale_out = scale_out_follows && !former_members.is_empty();
        if has_unnamed_nodes || upgrade_follows || would_block_scale_out {
            steps.push(DeployTask::CheckTopology.into_step(self.snapshot));
        }

        // Only now can TiUP replace the members of PD that are down on other machines, and the next
        // steps may need those machines.
        if !self.other_members.is_empty() {
            steps.push(PlannedCommand::SeeMemberCures(self.other_members.clone()));
        }
        steps.extend(member_steps::add_member_steps(self.snapshot, self.members.len()));
        steps
    }

    /// The step that takes the nodes out of the deployment; `None` if the files name none of them.
    fn remove_nodes_step(&self) -> Option<PlannedCommand> {
        let mut step = nodes::removal_step(
            self.snapshot,
            &self.stores,
            self.members.clone(),
            &self.also_needed(),
            self.removal_condition(),
        )?;
        if let PlannedCommand::Deploy(removal) = &mut step
            && self.is_data_safe_at_removal()
        {
            removal.needs_copy = false;
        }
        Some(step)
    }

    /// Whether the operator need not copy the nodes' data before the removal deletes it.
    fn is_data_safe_at_removal(&self) -> bool {
        // Before an upgrade, the copy is a step of its own.
        let is_copied = self.removal == NodeRemovalTime::BeforeUpgrade;
        // Operator v2 drains a store itself before it removes the node.
        let is_drained = matches!(self.method, GiveUpMethod::Drain)
            && (self.removal == NodeRemovalTime::Last || self.deployment == Deployment::OperatorV2);
        is_copied || is_drained
    }

    /// The wait between a recovery and the removal. A recovery empties PD's list of Regions, so the
    /// removal's gate could not pass at once. `None` if no recovery precedes the removal: a drain
    /// has none, and an upgrade comes before it.
    fn await_recovered_regions_step(&self) -> Option<PlannedCommand> {
        let is_drain = matches!(self.method, GiveUpMethod::Drain);
        if is_drain || self.removal == NodeRemovalTime::BeforeUpgrade {
            return None;
        }
        Some(StepWait::Regions(RegionCondition::MajorityWithout(self.stores.clone())).into())
    }

    /// The condition under which the Regions can do without the nodes' data; `None` if the nodes of
    /// TiFlash stores leave before those are drained, which costs no row.
    fn removal_condition(&self) -> Option<RegionCondition> {
        let stores = self.stores.clone();
        if self.removal == NodeRemovalTime::BeforeUpgrade {
            let is_lost =
                |peer: &Peer| peer.role == PeerRole::Learner || stores.contains(&peer.store);
            let regions = self.snapshot.regions.iter();
            let max_lost = regions.filter(|region| region.peers.iter().all(is_lost)).count();
            return Some(RegionCondition::VoterOutside { stores, max_lost });
        }
        match self.method {
            GiveUpMethod::Drain if self.removal == NodeRemovalTime::Last => {
                Some(RegionCondition::NoPeerOn(stores))
            }
            GiveUpMethod::Drain
                if self.store_ids(|store| store.meta.engine == Engine::TiKv).is_empty() =>
            {
                None
            }
            GiveUpMethod::Drain | GiveUpMethod::Online(_) | GiveUpMethod::Offline(_) => {
                Some(RegionCondition::MajorityWithout(stores))
            }
        }
    }

    fn not_tombstones(&self) -> Vec<StoreId> {
        self.store_ids(|store| store.status != Some(StoreStatus::Tombstone))
    }

    /// The gate covers all stores, whichever a step names: any of them may restore a majority.
    fn gate(&self) -> Gate {
        Gate::for_stores(self.snapshot, &self.stores)
            .also_needing(self.snapshot, &self.also_needed())
    }

    /// The stores that the procedure relies on, besides the TiKV stores that report in the files.
    fn also_needed(&self) -> Vec<StoreId> {
        let needs_tiflash = match self.method {
            // PD waits for a report from every store.
            GiveUpMethod::Online(_) => true,
            GiveUpMethod::Drain => {
                !self.store_ids(|store| store.meta.engine == Engine::TiFlash).is_empty()
            }
            GiveUpMethod::Offline(_) => false,
        };
        let mut stores = self.start_first.clone();
        if needs_tiflash {
            stores.extend(self.snapshot.reporting_stores(Engine::TiFlash));
        }
        stores.retain(|store| !self.paused_tiflash().contains(store));
        stores
    }

    fn paused_tiflash(&self) -> &[StoreId] {
        match &self.method {
            GiveUpMethod::Offline(repair) => &repair.paused_tiflash,
            GiveUpMethod::Drain | GiveUpMethod::Online(_) => &[],
        }
    }

    /// The given-up stores that PD lists and that pass the `test`.
    fn store_ids(&self, test: impl Fn(&Store) -> bool) -> Vec<StoreId> {
        let listed = self.stores.iter().filter_map(|id| self.snapshot.stores.get(id));
        listed.filter(|store| test(store)).map(|store| store.meta.id).collect()
    }
}

/// Whether PD refuses another store at this one's address.
fn holds_its_address(store: &Store) -> bool {
    store.status != Some(StoreStatus::Tombstone) && !store.is_destroyed
}
