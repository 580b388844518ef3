//! Shell commands on the hosts of TiUP's topology. Each node is a systemd unit, and each store has
//! its own disk, mounted on its data directory. To *resolve* a shell command is to translate it
//! into the simulation's command for the stores that it affects.

use super::Cluster;
use crate::base::ids::{PdMemberId, StoreId};
use crate::proto::command::{Command, MachineCommand};
use crate::proto::event::LogFile;
use crate::proto::host::{HostAction, HostError, HostSelector, ServiceVerb, data_dir};
use crate::proto::refusal::{Refusal, StartError};
use crate::proto::setup::PdPlace;
use crate::proto::tiup::{NodeSelector, TIDB_ID, TiupAction, TiupRole, host_and_port, node_id};
use crate::tikv::raftstore::Store;

/// A machine with the nodes on it.
#[derive(Debug)]
pub struct Host<'a> {
    /// Its name or IP address.
    pub name: String,
    services: Vec<Service<'a>>,
}

/// A node as systemd runs it.
#[derive(Clone, Debug)]
struct Service<'a> {
    /// TiUP's ID of the node. For a member of PD, this is its address if the setup gives it one.
    id: String,
    role: TiupRole,
    is_running: bool,
    /// `None` for PD and TiDB.
    store: Option<&'a Store>,
}

/// The log of a node on a host.
#[derive(Clone, Debug)]
pub struct NodeLog {
    /// The node's systemd unit.
    pub unit: String,
    pub role: TiupRole,
    /// All members of PD share one log.
    pub file: LogFile,
}

impl Service<'_> {
    /// TiUP names a unit after the component and its main port.
    /// TiUP: `spec/instance.go:ServiceName`.
    fn unit(&self) -> String {
        let (_host, port) = host_and_port(&self.id);
        format!("{}-{port}", self.role.name())
    }
}

impl<'a> Host<'a> {
    /// Each store with the name of its disk under `/dev`.
    pub fn disks(&self) -> impl Iterator<Item = (String, &'a Store)> {
        let stores = self.services.iter().filter_map(|service| service.store);
        stores.enumerate().map(|(nth, store)| (format!("nvme{nth}n1"), store))
    }

    pub fn logs(&self) -> impl Iterator<Item = NodeLog> {
        self.services.iter().map(|service| {
            let file = match service.store {
                Some(store) => LogFile::Store(store.id()),
                None if service.role == TiupRole::Pd => LogFile::Pd,
                None => LogFile::TiDb,
            };
            NodeLog { unit: service.unit(), role: service.role, file }
        })
    }

    /// Whether a systemd unit is active; `None` if the host has no such unit.
    pub fn is_active(&self, unit: &str) -> Option<bool> {
        let service = self.services.iter().find(|service| service.unit() == unit)?;
        Some(service.is_running)
    }
}

/// The host of an address, or of a name without a port.
fn host_of(address: &str) -> &str {
    let (host, _port) = host_and_port(address);
    host
}

impl Cluster {
    /// The hosts that a shell command runs on; all of them for [`HostSelector::Unnamed`].
    ///
    /// # Errors
    /// A host is unknown, or SSH does not reach it.
    pub fn hosts(&self, selected: &HostSelector) -> Result<Vec<Host<'_>>, Refusal> {
        let mut hosts = self.all_hosts();
        let selector = match selected {
            HostSelector::Unnamed => return Ok(hosts),
            HostSelector::Ssh(name) => &NodeSelector::At(vec![name.clone()]),
            HostSelector::Exec(nodes) => nodes,
        };

        // Every host that the command names has to exist, and must not be lost.
        let members = self.pd.members();
        let is_gone = |node| !members.is_reachable(node) || members.lost().any(|lost| lost == node);
        let (names, _roles) = selector.filters();
        for name in names {
            if self.pd_member_on(host_of(name)).is_some_and(is_gone) {
                return Err(HostError::Unreachable(name.clone()).into());
            }
            if matches!(selected, HostSelector::Ssh(_)) {
                self.check_machine_exists(name)?;
            }
            if hosts.iter().all(|host| host.name != self.machine_of(name)) {
                return Err(HostError::Unknown(name.clone()).into());
            }
        }

        // A host is selected if any of its nodes matches the selector's names and roles.
        hosts.retain(|host| {
            let mut roles = host.services.iter().map(|service| service.role);
            roles.any(|role| selector.includes(role, |name| self.machine_of(name) == host.name))
        });

        // Every selected host has to be reachable. `ssh` and TiUP word that error differently.
        for host in &hosts {
            members.check_tiup_reaches(self.pd_member_on(&host.name))?;
            let stores: Vec<StoreId> = host.disks().map(|(_, store)| store.id()).collect();
            if let Err(tiup_error) = self.check_ssh_reachable(&stores) {
                if matches!(selected, HostSelector::Ssh(_)) {
                    return Err(HostError::Unreachable(host.name.clone()).into());
                }
                return Err(tiup_error);
            }
        }
        Ok(hosts)
    }

    /// The machine that a host or a node ID names. `pd-N` stands for the machine of that member.
    fn machine_of<'a>(&'a self, name: &'a str) -> &'a str {
        let host = host_of(name);
        let place = self.pd_member_on(host).and_then(|id| self.places.of_pd_member(id));
        place.and_then(PdPlace::host).unwrap_or(host)
    }

    /// The member of PD that the user has put on a host, or else the one of that name.
    fn pd_member_on(&self, host: &str) -> Option<PdMemberId> {
        self.places.pd_names().member_on(host).or_else(|| PdMemberId::from_name(host))
    }

    /// All nodes of the topology, grouped by their host.
    fn all_hosts(&self) -> Vec<Host<'_>> {
        let mut hosts: Vec<Host<'_>> = Vec::new();
        for service in self.services() {
            let name = host_of(&service.id).to_owned();
            match hosts.iter_mut().find(|host| host.name == name) {
                Some(host) => host.services.push(service),
                None => hosts.push(Host { name, services: vec![service] }),
            }
        }
        hosts
    }

    /// Every node of the topology: the stores, then PD's members and TiDB.
    fn services(&self) -> Vec<Service<'_>> {
        let mut services = Vec::new();
        for node in self.tiup_nodes(&NodeSelector::All) {
            let store = &self.stores[&node.id];
            services.push(Service {
                id: node_id(node.engine, &node.address),
                role: TiupRole::from_engine(node.engine),
                is_running: store.has_process(),
                store: Some(store),
            });
        }
        for member in self.pd.members().deployed() {
            let is_running = self.pd.members().is_running(member);
            services.push(Service {
                id: self.pd_address(member),
                role: TiupRole::Pd,
                is_running,
                store: None,
            });
        }
        services.push(Service {
            id: TIDB_ID.to_owned(),
            role: TiupRole::Tidb,
            is_running: true,
            store: None,
        });
        services
    }

    fn services_on(&self, hosts: &HostSelector) -> Result<Vec<Service<'_>>, Refusal> {
        Ok(self.hosts(hosts)?.into_iter().flat_map(|host| host.services).collect())
    }

    /// Finds the store whose data `tikv-ctl` opens at a path that has no store ID in it, such as
    /// `/tidb-data/tikv-20160`.
    ///
    /// # Errors
    /// No store or more than one fits.
    pub fn store_in_directory(&self, hosts: &HostSelector, path: &str) -> Result<StoreId, Refusal> {
        let mut services = self.services_on(hosts)?;
        services.retain(|service| service.role == TiupRole::Tikv);
        // If a directory in the path is named like a unit, such as `tikv-20160`, it means that
        // unit.
        let is_named = |service: &Service<'_>| path.split('/').any(|part| part == service.unit());
        if services.iter().any(is_named) {
            services.retain(is_named);
        }

        let mut stores: Vec<&Store> = services.iter().filter_map(|service| service.store).collect();
        // Among several stores, guess the one that `tikv-ctl` can open: stopped, and with data.
        if stores.len() > 1 {
            stores.retain(|store| !store.has_process() && !store.finds_no_data());
        }
        match stores.as_slice() {
            [store] => Ok(store.id()),
            _ => Err(HostError::AmbiguousDirectory(path.to_owned()).into()),
        }
    }

    /// Translates a shell command into the command for the stores that it affects.
    pub(super) fn resolve_on_hosts(
        &self,
        hosts: &HostSelector,
        action: &HostAction,
    ) -> Result<Command, Refusal> {
        match action {
            HostAction::Mount(names) => self.resolve_mount(hosts, names),
            HostAction::Systemctl(verb, unit) => self.resolve_systemctl(hosts, *verb, unit),
            HostAction::TikvCtl(path, command) => {
                let mut command = MachineCommand::clone(command);
                let target = self.store_in_directory(hosts, path)?;
                // The command was parsed without a store: fill in the one that the path names.
                if let MachineCommand::RemoveFailStores(request) = &mut command {
                    request.store = target;
                } else if let MachineCommand::RecreateRegion { store, .. }
                | MachineCommand::Tombstone { store, .. } = &mut command
                {
                    *store = target;
                }
                Ok(Command::Machine(command))
            }
        }
    }

    /// Translates `mount` into the command that mounts the matching disks. `names` are its
    /// arguments, a device or a directory or both; without any, all disks match.
    fn resolve_mount(&self, hosts: &HostSelector, names: &[String]) -> Result<Command, Refusal> {
        let mut disks = Vec::new();
        for host in self.hosts(hosts)? {
            for (disk, store) in host.disks() {
                let device = format!("/dev/{disk}");
                let directory = data_dir(store.id());
                if names.iter().all(|name| *name == device || *name == directory) {
                    disks.push((host.name.clone(), device, store));
                }
            }
        }

        check_one_host(hosts, disks.iter().map(|(host, ..)| host.as_str()).collect())?;
        match disks.as_slice() {
            // The arguments match no disk.
            [] if !names.is_empty() => Err(HostError::NotInFstab(names.join(" ")).into()),
            // Mounting a mounted disk by name is an error, but `mount -a` skips it.
            [(_, device, store)] if !names.is_empty() && !store.is_unmounted() => {
                Err(HostError::Mounted(device.clone(), data_dir(store.id())).into())
            }
            _ => {
                let stores = disks.iter().map(|(_, _, store)| store.id()).collect();
                Ok(Command::Machine(MachineCommand::MountDisks(stores)))
            }
        }
    }

    /// Translates `systemctl VERB UNIT` into the command that starts, stops or restarts the node.
    fn resolve_systemctl(
        &self,
        hosts: &HostSelector,
        verb: ServiceVerb,
        unit: &str,
    ) -> Result<Command, Refusal> {
        let mut services = self.services_on(hosts)?;
        services.retain(|service| service.unit() == unit);
        if services.is_empty() {
            return Err(HostError::NoUnit(unit.to_owned()).into());
        }

        // systemd starts only what is stopped, and stops only what runs.
        let is_changed = |service: &Service<'_>| match verb {
            ServiceVerb::Start => !service.is_running,
            ServiceVerb::Stop => service.is_running,
            ServiceVerb::Restart => true,
        };
        // So narrow the command to the units that it changes. If it changes none, keep them all:
        // the resulting command then gets the usual answer, such as that the store already runs.
        if services.iter().any(is_changed) {
            services.retain(is_changed);
        }
        check_one_host(hosts, services.iter().map(|service| host_of(&service.id)).collect())?;

        let store_ids: Vec<_> =
            services.iter().filter_map(|service| service.store).map(Store::id).collect();
        let is_for_pd_or_tidb = store_ids.is_empty();
        if is_for_pd_or_tidb {
            let node_ids = services.iter().map(|node| self.resolve_pd_address(&node.id)).collect();
            return Ok(equivalent_tiup_action(verb).on(NodeSelector::At(node_ids)));
        }
        let is_running = services.iter().any(|service| service.is_running);
        Ok(match verb {
            ServiceVerb::Stop => Command::StopStores(store_ids),
            ServiceVerb::Restart if is_running => {
                Command::Machine(MachineCommand::Restart(store_ids))
            }
            // Restarting a stopped unit just starts it.
            ServiceVerb::Start | ServiceVerb::Restart => Command::StartStores(store_ids),
        })
    }

    /// Checks that a store's disk can be unmounted: it is still its own, and no process uses it.
    pub(super) fn check_unmount(&self, id: StoreId) -> Result<(), Refusal> {
        let store = self.require_store(id)?;
        self.check_machine_exists(&store.meta().address)?;
        if let Some(by) = store.replaced_by() {
            return Err(StartError::Replaced { store: id, by }.into());
        }
        if store.has_process() { Err(HostError::Busy(id).into()) } else { Ok(()) }
    }

    pub(super) fn set_mounted(&mut self, id: StoreId, is_mounted: bool) {
        self.stores.get_mut(&id).expect("the command was checked").unmounted = !is_mounted;
    }
}

/// The TiUP action with the same effect on PD or TiDB as a verb of `systemctl`. For those nodes,
/// TiUP does no more than to run that `systemctl`.
fn equivalent_tiup_action(verb: ServiceVerb) -> TiupAction {
    match verb {
        ServiceVerb::Start => TiupAction::Start,
        ServiceVerb::Stop => TiupAction::Stop,
        ServiceVerb::Restart => TiupAction::Restart,
    }
}

/// Refuses a command that was typed without a host, if it matches several hosts.
fn check_one_host(hosts: &HostSelector, mut matching: Vec<&str>) -> Result<(), Refusal> {
    matching.dedup();
    if *hosts == HostSelector::Unnamed && matching.len() > 1 {
        return Err(HostError::Ambiguous(matching.into_iter().map(str::to_owned).collect()).into());
    }
    Ok(())
}
