//! Machines of stores that are gone for good. A machine is the host of a store's address, so its
//! loss takes every store on that host. PD keeps track of its members' machines itself.

use super::Cluster;
use crate::base::ids::{EventId, StoreId};
use crate::base::location::host_and_port;
use crate::proto::command::Command;
use crate::proto::host::HostError;
use crate::proto::refusal::Refusal;
use crate::tikv::raftstore::Store;

impl Cluster {
    /// Whether the machine at an address is gone.
    pub(super) fn is_machine_lost(&self, address: &str) -> bool {
        self.stores_on_machine(address).any(Store::has_lost_machine)
    }

    /// Checks that the machine at an address still exists.
    pub(super) fn check_machine_exists(&self, address: &str) -> Result<(), Refusal> {
        if self.is_machine_lost(address) {
            let (host, _port) = host_and_port(address);
            return Err(HostError::Unreachable(host.to_owned()).into());
        }
        Ok(())
    }

    /// Checks that the stores exist, and still have their machines.
    pub(super) fn check_lose_machines(&self, stores: &[StoreId]) -> Result<(), Refusal> {
        for store in stores {
            self.check_machine_exists(&self.require_store(*store)?.meta().address)?;
        }
        Ok(())
    }

    /// Ends the processes on the machines of these stores, and takes their disks away.
    pub(super) fn lose_machines(&mut self, named: &[StoreId], cause: EventId) {
        let mut lost = Vec::new();
        for id in named {
            let address = &self.stores[id].meta().address;
            lost.extend(self.stores_on_machine(address).map(Store::id));
        }
        for id in lost {
            self.stop_store(id, Some(cause));
            if !self.stores[&id].has_lost_disk() {
                self.execute(&Command::LoseDisk(id), cause);
            }
            self.stores.get_mut(&id).expect("it was just found").lose_machine();
        }
    }

    fn stores_on_machine(&self, address: &str) -> impl Iterator<Item = &Store> {
        let (host, _port) = host_and_port(address);
        self.stores.values().filter(move |store| host_and_port(&store.meta().address).0 == host)
    }
}
