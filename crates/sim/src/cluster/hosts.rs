//! The hosts of TiUP's topology as a shell sees them: each store is a systemd unit, and has a disk
//! of its own that is mounted on its data directory.

use super::Cluster;
use crate::base::ids::StoreId;
use crate::base::store::{Engine, StoreMeta};
use crate::proto::command::{Command, MachineCommand};
use crate::proto::host::{HostAction, HostFault, Hosts, ServiceVerb, data_dir};
use crate::proto::refusal::{Refusal, StartFault};
use crate::proto::tiup::{Nodes, Role, host_and_port, node_id};
use crate::tikv::raftstore::Store;

/// A machine with the stores on it.
#[derive(Debug)]
pub struct Host<'a> {
    /// Its name or IP address.
    pub name: &'a str,
    /// Its stores, by ascending ID.
    pub stores: Vec<&'a Store>,
}

impl<'a> Host<'a> {
    /// Each store with the name of its disk under `/dev`.
    pub fn disks(&self) -> impl Iterator<Item = (String, &'a Store)> {
        self.stores.iter().enumerate().map(|(nth, store)| (format!("nvme{nth}n1"), *store))
    }

    /// The store that a systemd unit runs.
    pub fn service(&self, unit: &str) -> Option<&'a Store> {
        self.stores.iter().copied().find(|store| unit_of(store.meta()) == unit)
    }
}

/// TiUP names a unit after the component and its main port. TiUP: `spec/instance.go:ServiceName`.
fn unit_of(node: &StoreMeta) -> String {
    let id = node_id(node.engine, &node.address);
    format!("{}-{}", Role::of(node.engine).name(), host_and_port(&id).1)
}

/// The host of an address, or of a name without a port.
fn host_of(address: &str) -> &str {
    host_and_port(address).0
}

impl Cluster {
    /// The hosts that a shell command runs on; all of them for [`Hosts::Unnamed`].
    ///
    /// # Errors
    /// A host is unknown, or SSH does not reach it.
    pub fn hosts(&self, selected: &Hosts) -> Result<Vec<Host<'_>>, Refusal> {
        let mut hosts: Vec<Host<'_>> = Vec::new();
        for node in self.tiup_nodes(&Nodes::All) {
            let (name, store) = (host_of(&node.address), &self.stores[&node.id]);
            match hosts.iter_mut().find(|host| host.name == name) {
                Some(host) => host.stores.push(store),
                None => hosts.push(Host { name, stores: vec![store] }),
            }
        }
        let nodes = match selected {
            Hosts::Unnamed => return Ok(hosts),
            Hosts::Ssh(name) => &Nodes::At(vec![name.clone()]),
            Hosts::Exec(nodes) => nodes,
        };
        for name in nodes.filters().0 {
            if hosts.iter().all(|host| host.name != host_of(name)) {
                return Err(HostFault::Unknown(name.clone()).into());
            }
        }
        hosts.retain(|host| {
            let mut roles = host.stores.iter().map(|store| Role::of(store.meta().engine));
            roles.any(|role| nodes.includes(role, |name| host_of(name) == host.name))
        });
        for host in &hosts {
            let reached = self.reach(&[host.stores[0].id()]);
            if reached.is_err() && matches!(selected, Hosts::Ssh(_)) {
                return Err(HostFault::Unreachable(host.name.to_owned()).into());
            }
            reached?;
        }
        Ok(hosts)
    }

    /// The store whose data `tikv-ctl` opens at a path without a store ID, such as
    /// `/tidb-data/tikv-20160`: the only one on the host or with the port in the path, or else the
    /// only stopped one that has data.
    ///
    /// # Errors
    /// No store or more than one fits.
    pub fn store_in_directory(&self, hosts: &Hosts, path: &str) -> Result<StoreId, Refusal> {
        let mut stores: Vec<&Store> =
            self.hosts(hosts)?.into_iter().flat_map(|host| host.stores).collect();
        stores.retain(|store| store.meta().engine == Engine::TiKv);
        let is_named = |store: &&Store| path.split('/').any(|part| part == unit_of(store.meta()));
        if stores.iter().any(is_named) {
            stores.retain(is_named);
        }
        if 1 < stores.len() {
            stores.retain(|store| !store.has_process() && !store.finds_no_data());
        }
        match stores.as_slice() {
            [store] => Ok(store.id()),
            _ => Err(HostFault::AmbiguousDirectory(path.to_owned()).into()),
        }
    }

    /// A shell command as the command for the stores that it names.
    pub(super) fn resolve_on_hosts(
        &self,
        hosts: &Hosts,
        action: &HostAction,
    ) -> Result<Command, Refusal> {
        match action {
            HostAction::Mount(names) => self.resolve_mount(hosts, names),
            HostAction::Systemctl(verb, unit) => self.resolve_service(hosts, *verb, unit),
            HostAction::TikvCtl(path, command) => {
                let mut command = MachineCommand::clone(command);
                let found = self.store_in_directory(hosts, path)?;
                if let MachineCommand::RemoveFailStores(asked) = &mut command {
                    asked.store = found;
                } else if let MachineCommand::RecreateRegion { store, .. }
                | MachineCommand::Tombstone { store, .. } = &mut command
                {
                    *store = found;
                }
                Ok(Command::Machine(command))
            }
        }
    }

    fn resolve_mount(&self, hosts: &Hosts, names: &[String]) -> Result<Command, Refusal> {
        let mut found = Vec::new();
        for host in self.hosts(hosts)? {
            for (disk, store) in host.disks() {
                let (device, directory) = (format!("/dev/{disk}"), data_dir(store.id()));
                if names.iter().all(|name| *name == device || *name == directory) {
                    found.push((host.name, device, store));
                }
            }
        }
        check_one_host(hosts, found.iter().map(|(host, ..)| *host).collect())?;
        match found.as_slice() {
            [] => Err(HostFault::NotInFstab(names.join(" ")).into()),
            // `mount -a` passes over what is mounted.
            [(_, device, store)] if !names.is_empty() && !store.is_unmounted() => {
                Err(HostFault::Mounted(device.clone(), data_dir(store.id())).into())
            }
            _ => {
                let stores = found.iter().map(|(_, _, store)| store.id()).collect();
                Ok(Command::Machine(MachineCommand::MountDisks(stores)))
            }
        }
    }

    fn resolve_service(
        &self,
        hosts: &Hosts,
        verb: ServiceVerb,
        unit: &str,
    ) -> Result<Command, Refusal> {
        let all = self.hosts(hosts)?;
        let mut stores: Vec<&Store> = all.iter().filter_map(|host| host.service(unit)).collect();
        if stores.is_empty() {
            return Err(HostFault::NoUnit(unit.to_owned()).into());
        }
        // systemd starts only what is stopped, and stops only what runs.
        let is_changed = |store: &&Store| match verb {
            ServiceVerb::Start => !store.has_process(),
            ServiceVerb::Stop => store.has_process(),
            ServiceVerb::Restart => true,
        };
        if stores.iter().any(is_changed) {
            stores.retain(is_changed);
        }
        check_one_host(hosts, stores.iter().map(|store| host_of(&store.meta().address)).collect())?;
        let is_running = stores.iter().any(|store| store.has_process());
        let ids = stores.iter().map(|store| store.id()).collect();
        Ok(match verb {
            ServiceVerb::Stop => Command::StopStores(ids),
            ServiceVerb::Restart if is_running => Command::Machine(MachineCommand::Restart(ids)),
            ServiceVerb::Start | ServiceVerb::Restart => Command::StartStores(ids),
        })
    }

    pub(super) fn check_unmount(&self, id: StoreId) -> Result<(), Refusal> {
        let store = self.known(id)?;
        if let Some(by) = store.replaced_by() {
            return Err(StartFault::Replaced { store: id, by }.into());
        }
        if store.has_process() { Err(HostFault::Busy(id).into()) } else { Ok(()) }
    }

    pub(super) fn set_mounted(&mut self, id: StoreId, is_mounted: bool) {
        self.stores.get_mut(&id).expect("the command was checked").unmounted = !is_mounted;
    }
}

/// A command without a host must fit only one.
fn check_one_host(hosts: &Hosts, mut fitting: Vec<&str>) -> Result<(), Refusal> {
    fitting.dedup();
    if *hosts == Hosts::Unnamed && 1 < fitting.len() {
        return Err(HostFault::Ambiguous(fitting.into_iter().map(str::to_owned).collect()).into());
    }
    Ok(())
}
