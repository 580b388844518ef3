//! A cure as commands and waits, with what only the simulation knows of disks and links.

use ::commands::Request;
use cluster_files::Snapshot;
use sim::command::MachineCommand;
use sim::disk::GIB;
use sim::fault::{Fault, Links, Node};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Cluster, Command, StoreId, TableId};

use super::Stopped;
use crate::cure::commands::{NEW_HOST, PlannedCommand};
use crate::cure::deploy::Task;
use crate::cure::play::Stage;
use crate::cure::waits::Wait;
use crate::findings::Cure;

/// Turns cures into requests for one cluster at one moment.
pub(super) struct Player<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) input: &'a Snapshot,
    pub(super) stopped: Stopped,
}

impl Player<'_> {
    /// The commands and waits of a cure. `None` if it cannot be carried out, if it would give up a
    /// store that runs, or if it only waits.
    pub(super) fn requests(&self, cure: &Cure) -> Option<Vec<Request>> {
        let has_process = |id: &StoreId| self.cluster.store(*id).is_some_and(|it| it.has_process());
        if cure.gives_up.iter().any(has_process) {
            return None;
        }
        let mut requests = Vec::new();
        for step in &cure.steps {
            requests.extend(self.of_step(step)?);
        }
        requests.retain(|request| !matches!(request, Request::Query(_)));
        requests.dedup();
        requests.iter().any(|request| matches!(request, Request::Command(_))).then_some(requests)
    }

    fn of_step(&self, step: &PlannedCommand) -> Option<Vec<Request>> {
        // The operator at a real cluster finds out by trying which stores start.
        let returning = |stores: &[StoreId]| {
            let stores = Vec::from_iter(stores.iter().copied().filter(|id| self.can_return(*id)));
            if stores.is_empty() { None } else { Some(stores) }
        };
        if let Some(Task::Start(stores)) = step.task() {
            let stores = returning(stores)?;
            let mut requests = self.mount(&stores);
            requests.extend(self.typed(&Task::Start(stores).on(self.input))?);
            return Some(requests);
        }
        if let PlannedCommand::Await(Wait::Up(stores)) = step {
            return self.typed(&Wait::Up(returning(stores)?).into());
        }
        if let PlannedCommand::CheckNetwork(stores) = step {
            return Some(self.heal(stores));
        }
        if let PlannedCommand::FreeDisk(stores) = step {
            return stores.iter().map(|store| self.free_disk(*store)).collect();
        }
        self.typed(step)
    }

    /// A step as the console reads it.
    fn typed(&self, step: &PlannedCommand) -> Option<Vec<Request>> {
        let table = |id: TableId| self.input.table_names.get(&id).cloned();
        // The hosts of a second scale-out must differ from those of the first.
        let is_taken = self.cluster.stores().any(|it| it.meta().address.starts_with(NEW_HOST));
        let other = format!("{NEW_HOST}{}_", self.cluster.stores().count());
        let host_prefix = if is_taken { other.as_str() } else { NEW_HOST };
        let lines = Stage { input: self.input, table: &table, host_prefix }.lines(step)?;
        lines.iter().map(|line| ::commands::parse(line).ok()).collect()
    }

    /// Whether a stopped store brings its replicas back when it is started.
    fn can_return(&self, id: StoreId) -> bool {
        self.stopped == Stopped::Return
            && self.cluster.store(id).is_some_and(|it| !it.has_process() && !it.has_lost_disk())
            && self.cluster.replaced().all(|replaced| replaced != id)
    }

    /// Mounts those disks of these stores that are not mounted.
    fn mount(&self, stores: &[StoreId]) -> Vec<Request> {
        let stores = stores.iter().filter_map(|id| self.cluster.store(*id));
        let unmounted = stores.filter(|store| store.is_unmounted());
        let commands = unmounted.map(|store| MachineCommand::MountDisks(vec![store.id()]));
        commands.map(|command| Request::Command(Command::Machine(command))).collect()
    }

    /// Ends the cuts at these stores, or without any, their delays and message faults.
    fn heal(&self, stores: &[StoreId]) -> Vec<Request> {
        let (mut cuts, mut others) = (Vec::new(), Vec::new());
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
        let is_theirs = |links: &Links| {
            let mut nodes = links.from.iter().chain(&links.to);
            nodes.any(|node| matches!(node, Node::Store(store) if stores.contains(store)))
        };
        cuts.retain(is_theirs);
        others.retain(is_theirs);
        let broken = if cuts.is_empty() { others } else { cuts };
        let heal = |links| Request::Command(Command::Heal(Some(links)));
        grouped(broken).into_iter().map(heal).collect()
    }

    /// Deletes the other files on a disk. Without any, only a larger disk helps.
    fn free_disk(&self, store: StoreId) -> Option<Request> {
        let is_filled = |fault: &Fault| matches!(fault, Fault::FilledDisk(id, _) if *id == store);
        let command = if self.cluster.faults().iter().any(is_filled) {
            MachineCommand::FillDisk { store, percent: 0 }
        } else {
            let disk = self.cluster.disk(store)?;
            let mib = (2 * disk.capacity_mib.max(disk.used_mib)).max(100 * GIB);
            MachineCommand::ResizeDisk { store, mib }
        };
        Some(Request::Command(Command::Machine(command)))
    }
}

/// The same links in few groups, each in both directions.
fn grouped(all: Vec<Links>) -> Vec<Links> {
    let mut by_start: SortedMap<Node, SortedSet<Node>> = SortedMap::new();
    for links in all {
        for from in links.from {
            by_start.entry(from).or_default().extend(links.to.iter().copied());
        }
    }
    let mut by_ends: SortedMap<SortedSet<Node>, Vec<Node>> = SortedMap::new();
    for (from, to) in by_start {
        by_ends.entry(to).or_default().push(from);
    }
    let links =
        |(to, from)| Links { from, to: Vec::from_iter::<SortedSet<_>>(to), both_ways: true };
    by_ends.into_iter().map(links).collect()
}
