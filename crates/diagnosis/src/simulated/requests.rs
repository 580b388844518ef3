//! Translates a cure's steps into *requests*: the commands and waits of a simulated cluster. Manual
//! steps, such as repairing the network, become commands that end the injected fault.

use ::commands::Request;
use cluster_snapshot::{NEW_HOST, Snapshot};
use sim::command::MachineCommand;
use sim::disk::GIB;
use sim::fault::{Fault, Links, Node};
use sim::sorted::{SortedMap, SortedSet};
use sim::tiup::node_id;
use sim::{Cluster, Command, StoreId, TableId};

use super::{PlayableCure, StoppedStores};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::play::{StepTranslator, Translation};
use crate::cure::safeguards::Cure;
use crate::cure::waits::StepWait;
use crate::findings::Finding;

/// Turns cures into requests for one cluster at one moment.
pub(super) struct CureTranslator<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) snapshot: &'a Snapshot,
    pub(super) stopped: StoppedStores,
}

impl CureTranslator<'_> {
    /// `None` if the cure cannot be carried out, would give up a store that runs, or only waits.
    pub(super) fn playable(&self, finding: &Finding, cure: &Cure) -> Option<PlayableCure> {
        let has_process =
            |id: &StoreId| self.cluster.store(*id).is_some_and(|store| store.has_process());
        if cure.gives_up.iter().any(has_process) {
            return None;
        }
        let mut requests = Vec::new();
        let mut commanding_steps = Vec::new();
        let mut starts = Vec::new();
        let mut stopped_by_cure: &[StoreId] = &[];
        for step in &cure.steps {
            // Only the clean-up follows this wait, and the next diagnosis finds what is left of it.
            if matches!(step, PlannedCommand::Await(StepWait::Regions(_))) {
                break;
            }
            if let Some(DeployTask::Stop(stores)) = step.task() {
                stopped_by_cure = stores;
            }
            if let Some(DeployTask::Start(stores)) = step.task() {
                starts.extend(stores.iter().copied().filter(|id| self.can_return(*id)));
            }
            let own_requests = self.step_requests(step, stopped_by_cure)?;
            if own_requests.iter().any(|request| matches!(request, Request::Command(_))) {
                commanding_steps.push(step);
            }
            requests.extend(own_requests);
        }
        if commanding_steps.is_empty() {
            return None;
        }

        // Queries only show something, and neighboring steps may translate to the same request.
        requests.retain(|request| !matches!(request, Request::Query(_)));
        requests.dedup();
        Some(PlayableCure {
            code: finding.code,
            stores: finding.stores.clone(),
            regions: finding.regions.clone(),
            action: self.action(finding.code, &commanding_steps),
            starts,
            gives_up: cure.gives_up.clone(),
            steps: cure.steps.clone(),
            requests,
        })
    }

    /// The requests for one step; `None` if it cannot be carried out.
    fn step_requests(
        &self,
        step: &PlannedCommand,
        stopped_by_cure: &[StoreId],
    ) -> Option<Vec<Request>> {
        // Start and await only the stores that can return. A real operator finds that out by
        // trying.
        let returning = |stores: &[StoreId]| {
            let can_start = |id: &StoreId| stopped_by_cure.contains(id) || self.can_return(*id);
            let stores: Vec<_> = stores.iter().copied().filter(can_start).collect();
            if stores.is_empty() { None } else { Some(stores) }
        };

        if let Some(DeployTask::Start(stores)) = step.task() {
            let stores = returning(stores)?;
            let mut requests = self.mount_requests(&stores);
            requests.extend(self.translate(&DeployTask::Start(stores).into_step(self.snapshot))?);
            return Some(requests);
        }
        if let PlannedCommand::Await(StepWait::Up(stores) | StepWait::Majority(stores, _)) = step {
            return self.translate(&StepWait::Up(returning(stores)?).into());
        }
        if let PlannedCommand::CheckNetwork { stores, .. } = step {
            return Some(self.heal_requests(stores));
        }
        if let PlannedCommand::FreeDisk(stores) | PlannedCommand::EnlargeDisk(stores) = step {
            return stores.iter().map(|store| self.free_disk_request(*store)).collect();
        }
        // A store that is given up keeps its node, so that its return can still be tried out.
        if matches!(step.task(), Some(DeployTask::Remove { .. })) && !step.is_for_tidb_operator() {
            return Some(Vec::new());
        }
        self.translate(step)
    }

    /// The requests for a step as it stands; `None` if the cure cannot be played without it.
    fn translate(&self, step: &PlannedCommand) -> Option<Vec<Request>> {
        let table = |id: TableId| self.snapshot.table_names.get(&id).cloned();
        let node = |id: StoreId| {
            let meta = self.cluster.store(id)?.meta();
            Some(node_id(meta.engine, &meta.address))
        };
        let translator = StepTranslator {
            snapshot: self.snapshot,
            simulated_table_name: &table,
            simulated_node: &node,
            host_prefix: &self.host_prefix(),
        };
        match translator.translate(step).expect("the cure was made for this very cluster") {
            Translation::Requests(requests) => Some(requests),
            Translation::Skipped(_) => Some(Vec::new()),
            Translation::Blocked(_) => None,
        }
    }

    /// How the names of new hosts begin. Those of a second scale-out must differ from the first's.
    pub(super) fn host_prefix(&self) -> String {
        let stores = || self.cluster.stores();
        let is_taken = stores().any(|store| store.meta().address.starts_with(NEW_HOST));
        if is_taken { format!("{NEW_HOST}{}_", stores().count()) } else { NEW_HOST.to_owned() }
    }

    /// Whether injected files fill a store's disk.
    pub(super) fn is_filled(&self, store: StoreId) -> bool {
        let faults = self.cluster.faults();
        faults.iter().any(|fault| matches!(fault, Fault::FilledDisk(id, _) if *id == store))
    }

    /// Whether a stopped store brings its replicas back when it is started.
    fn can_return(&self, id: StoreId) -> bool {
        self.stopped == StoppedStores::Return
            && self
                .cluster
                .store(id)
                .is_some_and(|store| !store.has_process() && !store.has_lost_disk())
            && self.cluster.replaced_stores().all(|replaced| replaced != id)
    }

    /// The commands that mount the unmounted disks of these stores.
    fn mount_requests(&self, stores: &[StoreId]) -> Vec<Request> {
        let stores = stores.iter().filter_map(|id| self.cluster.store(*id));
        let unmounted = stores.filter(|store| store.is_unmounted());
        let commands = unmounted.map(|store| MachineCommand::MountDisks(vec![store.id()]));
        commands.map(|command| Request::Command(Command::Machine(command))).collect()
    }

    /// The commands that heal the cut links of these stores or, if there are none, their delays and
    /// message faults.
    fn heal_requests(&self, stores: &[StoreId]) -> Vec<Request> {
        let mut cuts = Vec::new();
        let mut others = Vec::new();
        for fault in self.cluster.faults() {
            match fault {
                Fault::Cut(links) => cuts.push(links),
                Fault::Delay(links, _) | Fault::MessageFaults(links, ..) => others.push(links),
                Fault::Stall(_)
                | Fault::HeldApplier(_)
                | Fault::SlowDisk(..)
                | Fault::FilledDisk(..)
                | Fault::Unmounted(_)
                | Fault::Clock(..) => {}
            }
        }

        let touches_stores = |links: &Links| {
            let mut nodes = links.from.iter().chain(&links.to);
            nodes.any(|node| matches!(node, Node::Store(store) if stores.contains(store)))
        };
        cuts.retain(touches_stores);
        others.retain(touches_stores);
        let broken = if cuts.is_empty() { others } else { cuts };
        let heal = |links| Request::Command(Command::Heal(Some(links)));
        merge_links(broken).into_iter().map(heal).collect()
    }

    /// The command that frees a disk: it deletes the injected files or, without any, doubles the
    /// disk, to at least 100 GiB.
    fn free_disk_request(&self, store: StoreId) -> Option<Request> {
        let command = if self.is_filled(store) {
            MachineCommand::FillDisk { store, percent: 0 }
        } else {
            let disk = self.cluster.disk(store)?;
            let mib = (2 * disk.capacity_mib.max(disk.used_mib)).max(100 * GIB);
            MachineCommand::ResizeDisk { store, mib }
        };
        Some(Request::Command(Command::Machine(command)))
    }
}

/// Merges links into few groups, so that few `heal` commands cover them. Nodes with the same
/// targets share a group: A→C and B→C become one group from A and B to C. Each goes both ways.
fn merge_links(links_to_merge: Vec<Links>) -> Vec<Links> {
    let mut targets_by_source: SortedMap<Node, SortedSet<Node>> = SortedMap::new();
    for links in links_to_merge {
        for from in links.from {
            targets_by_source.entry(from).or_default().extend(links.to.iter().copied());
        }
    }
    let mut sources_by_targets: SortedMap<SortedSet<Node>, Vec<Node>> = SortedMap::new();
    for (from, to) in targets_by_source {
        sources_by_targets.entry(to).or_default().push(from);
    }
    let links = |(targets, from): (SortedSet<Node>, Vec<Node>)| Links {
        from,
        to: targets.into_iter().collect(),
        both_ways: true,
    };
    sources_by_targets.into_iter().map(links).collect()
}
