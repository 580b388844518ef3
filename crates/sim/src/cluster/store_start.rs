//! Starting and adding stores. A store registers with PD before it runs, and waits while it cannot
//! reach PD. One whose disk is empty gets a new ID.
//! TiKV: `src/server/raft_server.rs:MultiRaftServer::start`.
//!
//! A `cause` is the earlier event that a new event names as its reason. A store is *given up* once
//! it was a Tombstone, or was left out of an unsafe recovery.

use super::Cluster;
use crate::base::ids::{EventId, StoreId};
use crate::base::store::StoreMeta;
use crate::proto::command::Command;
use crate::proto::event::{EventKind, EventSubject, StopKind};
use crate::proto::refusal::{Refusal, StartError};
use crate::tikv::raftstore::Store;

impl Cluster {
    /// Checks that each store is stopped, and that neither PD nor its machine would refuse a start.
    pub(super) fn check_start(&self, stores: &[StoreId]) -> Result<(), Refusal> {
        for (index, id) in stores.iter().enumerate() {
            let store = self.require_store(*id)?;
            if store.has_process() {
                return Err(Refusal::StoreRunning(*id));
            }
            if let Some(by) = store.replaced_by() {
                return Err(StartError::Replaced { store: *id, by }.into());
            }
            self.check_machine_exists(&store.meta().address)?;

            let mut meta = store.meta().clone();
            // A store's ID is kept on its disk, so on an empty one it registers under a new ID.
            if store.finds_no_data() {
                meta.id = self.pd.next_store_id();
            }
            // A store that cannot reach PD is not refused: it starts, and waits.
            if self.reaches_pd(*id) {
                self.check_register(&meta)?;
            }
            self.check_listen(&meta)?;
            store.check_voters()?;

            // Of two stores with the same address, the first would take the port.
            for earlier in stores[..index].iter().filter(|other| *other != id) {
                if self.require_store(*earlier)?.meta().address == meta.address {
                    let error = StartError::AddressInUse { address: meta.address, by: *earlier };
                    return Err(error.into());
                }
            }
        }
        Ok(())
    }

    /// Checks that a new store has a free ID and address, and that PD would accept it.
    pub(super) fn check_add_store(&self, meta: &StoreMeta) -> Result<(), Refusal> {
        if self.stores.contains_key(&meta.id) || self.pd.stores().contains_key(&meta.id) {
            return Err(StartError::Exists(meta.id).into());
        }
        self.check_machine_exists(&meta.address)?;
        // A store that cannot reach PD is not refused: it starts, and waits.
        if self.reaches_pd(meta.id) {
            self.check_register(meta)?;
        }
        self.check_listen(meta)
    }

    /// Checks that PD would accept the registration of a store.
    fn check_register(&self, meta: &StoreMeta) -> Result<(), Refusal> {
        self.pd.check_identity(meta.id, self.stores.get(&meta.id).is_none_or(Store::is_new))?;
        self.pd.check_put_store(meta)
    }

    /// Checks that no running store listens at the address in `meta`.
    fn check_listen(&self, meta: &StoreMeta) -> Result<(), Refusal> {
        let listens = |other: &&Store| other.is_running() && other.meta().address == meta.address;
        match self.stores.values().find(listens) {
            Some(by) => {
                Err(StartError::AddressInUse { address: meta.address.clone(), by: by.id() }.into())
            }
            None => Ok(()),
        }
    }

    /// Whether the store can exchange messages with a PD leader.
    fn reaches_pd(&self, id: StoreId) -> bool {
        let network = &self.ctx.network;
        self.pd.has_leader()
            && network.latency_to_pd(id).is_some()
            && network.latency_from_pd(id).is_some()
    }

    /// After a command to start or add stores was refused, emits an event for each store that PD
    /// would not accept. It stands for the error that the real process logs before it exits.
    pub(super) fn log_refused_start(&mut self, command: &Command) {
        // The refusal names only the first failing store, so check each store on its own.
        let mut results = Vec::new();
        if let Command::StartStores(stores) = command {
            results.extend(stores.iter().map(|id| (*id, self.check_start(&[*id]))));
        } else if let Command::AddStores(stores) = command {
            results.extend(stores.iter().map(|meta| (meta.id, self.check_add_store(meta))));
        }

        for (store, result) in results {
            let Err(error) = result else { continue };
            // Only PD's refusals are logged. Their cause is the last change of that part of PD.
            let Some(pd_state) = refusal_subject(&error) else { continue };
            let cause = self.ctx.events.latest(pd_state);
            self.refused_start_events.push(self.events().len());
            self.ctx.emit(EventKind::StoreStartFailed { store, error: Box::new(error) }, cause);
            // Count the event, so that the hash that compares runs can ignore it: it is only a log
            // line, and does not affect the run.
            self.logged_refusals += 1;
        }
    }

    /// Continues the start of each store that has waited for PD and can reach it now. TiKV retries
    /// without limit: `pd_client/src/client.rs:new_async`.
    pub(super) fn start_waiting_stores(&mut self) {
        let waiting = self.stores.values().filter(|store| store.waits_for_pd()).map(Store::id);
        let ready: Vec<StoreId> = waiting.filter(|id| self.reaches_pd(*id)).collect();
        for store in ready {
            let Some(cause) = self.end_wait_for_pd(store) else { continue };
            // The cluster may have changed during the wait, so the checks are repeated.
            let growth = self.check_growth(&Command::StartStores(vec![store]));
            match self.check_start(&[store]).and(growth.map_err(Refusal::Limit)) {
                Ok(_) => self.start_store(store, cause),
                Err(error) => self.fail_start(store, error, cause),
            }
        }
    }

    /// Ends a store's wait for PD. Returns the event that began the wait, if it was waiting.
    pub(super) fn end_wait_for_pd(&mut self, id: StoreId) -> Option<EventId> {
        self.stores.get_mut(&id)?.waiting_for_pd.take()
    }

    /// Records that a store's process has ended with `error` during its start.
    fn fail_start(&mut self, store: StoreId, error: Refusal, cause: EventId) {
        let failed = EventKind::StoreStartFailed { store, error: Box::new(error) };
        let failed = self.ctx.emit(failed, [cause]);
        self.ctx.emit(EventKind::StoreStopped(store, StopKind::Abrupt), [failed]);
    }

    /// Stops all the stores, and then starts them. A store that PD refuses stays stopped.
    pub(super) fn restart_stores(&mut self, stores: &[StoreId], cause: EventId) {
        stores.iter().for_each(|store| self.stop_store(*store, Some(cause)));
        for &id in stores {
            match self.check_register(self.stores[&id].meta()) {
                Err(error) if self.reaches_pd(id) => self.fail_start(id, error, cause),
                // A store that cannot reach PD hears no refusal: it starts, and waits.
                Ok(()) | Err(_) => self.start_store(id, cause),
            }
        }
    }

    /// Starts a store's process, which waits if it cannot reach PD.
    pub(super) fn start_store(&mut self, id: StoreId, cause: EventId) {
        let reaches_pd = self.reaches_pd(id);
        let store = self.stores.get_mut(&id).expect("the command was checked");
        // A command may name a store twice. By the second time, the store has a process, or has
        // started on an empty disk and been replaced by a new store.
        if store.has_process() || store.replaced_by().is_some() {
            return;
        }
        if !reaches_pd {
            store.waiting_for_pd = Some(self.ctx.emit(EventKind::StoreWaitsForPd(id), [cause]));
            return;
        }
        if store.finds_no_data() {
            return self.start_on_empty_disk(id, cause);
        }

        // An unsafe recovery may have rebuilt this store's Regions elsewhere while it was away. Its
        // old peers can then elect a second leader, so warn the invariant checker of their return.
        let was_given_up = self.given_up.contains(id) || self.pd.once_tombstone().contains(&id);
        if was_given_up {
            self.ctx.checker.record_return(id, store.regions_on_disk().into_iter());
        }
        self.register_and_start(id, cause);
    }

    /// Starts the machine of store `old` as a new store, since a store's ID is kept on its disk.
    /// TiKV: `bootstrap_store`.
    fn start_on_empty_disk(&mut self, old: StoreId, cause: EventId) {
        let new_id = self.pd.next_store_id();
        let store = self.stores.get_mut(&old).expect("the command was checked");
        // The old store can never run again, so the data on an unmounted disk counts as lost.
        if store.is_unmounted() {
            store.lose_disk();
            self.ctx.checker.record_disk_lost(old);
        }

        // The new store takes over the machine's disk, address and labels.
        store.replace_by(new_id);
        self.ctx.disks.replace(old, new_id);
        let meta = StoreMeta { id: new_id, ..store.meta().clone() };
        let disk_lost = self.ctx.events.latest(EventSubject::Process(old));
        let replaced = EventKind::StoreReplaced { store: old, by: new_id };
        let cause = self.ctx.emit(replaced, [cause].into_iter().chain(disk_lost));
        self.add_store(&meta, cause);
    }

    pub(super) fn add_store(&mut self, meta: &StoreMeta, cause: EventId) {
        self.place_store(meta);
        self.pd.reserve_id(meta.id.0);
        self.start_store(meta.id, cause);
    }

    /// Creates a stopped store with an empty disk, and tells the network its zone.
    pub(super) fn place_store(&mut self, meta: &StoreMeta) {
        let zone = meta.labels.get("zone").map_or("", String::as_str);
        self.ctx.network.set_zone(meta.id, zone);
        self.ctx.labels.insert(meta.id, meta.labels.clone());
        self.stores.insert(meta.id, Store::new(meta.clone()));
    }

    /// Registers a store with PD and starts its peers, or fails the start if that is refused.
    fn register_and_start(&mut self, id: StoreId, cause: EventId) {
        let store = self.stores.get_mut(&id).expect("the caller knows it");
        // Check the store again. When several stores restart together, an earlier one may have
        // registered the same address since the command was checked.
        let voters_check = store.check_voters().map_err(Refusal::from);
        if let Err(error) = self.pd.check_put_store(store.meta()).and(voters_check) {
            return self.fail_start(id, error, cause);
        }

        let cause = self.ctx.emit(EventKind::StoreStarted(id), [cause]);
        let meta = store.meta().clone();
        self.pd
            .put_store(self.ctx.now, &meta, &mut self.ctx.events, Some(cause))
            .expect("PD was just asked");
        let first_heartbeat_ms = 0;
        store.start(first_heartbeat_ms, Some(cause), &mut self.ctx);
        // PD's answer to the registration carries the status of DR Auto-Sync.
        store.on_replication(self.pd.replication().status().cloned(), &mut self.ctx);
    }
}

/// The part of PD's state that caused a refused start; its latest event explains the refusal.
/// `None` if the refusal does not come from PD.
#[expect(clippy::wildcard_enum_match_arm, reason = "PD refuses a start for few reasons")]
fn refusal_subject(refusal: &Refusal) -> Option<EventSubject> {
    match refusal {
        Refusal::StoreBuried(by) | Refusal::Start(StartError::DuplicatedAddress { by, .. }) => {
            Some(EventSubject::Record(*by))
        }
        Refusal::Start(StartError::ClusterIdMismatch { .. } | StartError::Labels(_)) => {
            Some(EventSubject::PdLeader)
        }
        _ => None,
    }
}
