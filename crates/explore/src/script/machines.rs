//! Random actions on machines, other than stopping them: stalls, slow or lost disks, and replaced
//! or added machines.

use sim::sorted::SortedMap;

use sim::command::MachineCommand;
use sim::command::MachineCommand::{Pause, PauseApply, Resume, ResumeApply, SkewClock, SlowDisk};
use sim::ids::{MINUTE, SECOND};
use sim::store::{Engine, StoreMeta};
use sim::{Command, PdCommand, StoreId};

use super::ScriptGenerator;

/// The ID of the first added store. All stores of the setup have smaller IDs.
const FIRST_ADDED_STORE_ID: u64 = 201;
/// Limits the added stores, because the cluster has to stay small.
const MAX_ADDED_STORES: usize = 3;

impl ScriptGenerator<'_> {
    /// Pauses a process or its apply thread, slows a disk down, or skews a clock. Three times in
    /// four, the fault is ended after a while.
    pub(super) fn disrupt_machine(&mut self) {
        let store = self.random_store();
        let stores = self.random_stores();
        let by_ms = self.prng.one_of(&[50, 200, 1_000, 5_000]);
        let skew_ms = self.prng.one_of(&[-3_600_000, -30_000, 500, 90_000]);
        // Each choice is a fault and its undoing. A stall is listed twice, to make it likelier.
        let stall = (Pause(stores.clone()), Resume(stores));
        let (fault, undo) = self.prng.one_of(&[
            stall.clone(),
            stall,
            (PauseApply(store), ResumeApply(store)),
            (SlowDisk { store, by_ms }, SlowDisk { store, by_ms: 0 }),
            (SkewClock { store, by_ms: skew_ms }, SkewClock { store, by_ms: 0 }),
        ]);
        self.push_command(Command::Machine(fault));
        if self.prng.once_in(4) {
            return;
        }
        self.wait_between(SECOND, 50 * SECOND);
        self.push_command(Command::Machine(undo));
    }

    /// Loses a machine with its disk, and starts a successor on its address: a new store, or the
    /// same one on an empty disk. PD refuses both unless the old store was destroyed or removed.
    pub(super) fn replace_machine(&mut self) {
        let store = self.random_store();
        let was_running = self.stopped.insert(store);
        if was_running {
            self.push_command(Command::StopStores(vec![store]));
            self.wait_between(SECOND, 30 * SECOND);
        }
        if !self.prng.once_in(4) {
            self.push_command(Command::Pd(PdCommand::DestroyStore(store)));
        }

        // The successor is a new store with the old one's address, or the old one on an empty disk.
        // There is no old store if `random_store` has chosen an ID that does not exist.
        let old = self.known_stores().find(|meta| meta.id == store).cloned();
        if let Some(old) = old
            && self.prng.once_in(2)
        {
            self.try_add_store(old.engine, old.address, old.labels);
        } else {
            self.lose_or_unmount_disk(store);
            self.wait_between(SECOND, MINUTE);
            self.push_command(Command::StartStores(vec![store]));
        }
    }

    /// Destroys a store's disk, or one time in three only unmounts it. Returns whether the disk is
    /// intact.
    pub(super) fn lose_or_unmount_disk(&mut self, store: StoreId) -> bool {
        // The length of the sequence stands in for a random draw. A real draw would change all
        // later actions of the seeds that tests rely on.
        let is_intact = self.actions.len().is_multiple_of(3);
        if is_intact {
            self.push_command(Command::Machine(MachineCommand::UnmountDisk(store)));
        } else {
            self.push_command(Command::LoseDisk(store));
        }
        is_intact
    }

    pub(super) fn add_random_store(&mut self) {
        let engine = self.prng.one_of(&[Engine::TiKv, Engine::TiKv, Engine::TiFlash]);
        let zone = self.prng.one_of(&["dc1", "dc2"]).to_owned();
        let address = format!("10.0.0.{}:20160", self.next_store_id());
        self.try_add_store(engine, address, SortedMap::from([("zone".to_owned(), zone)]));
    }

    fn next_store_id(&self) -> StoreId {
        StoreId(FIRST_ADDED_STORE_ID + self.added.len() as u64)
    }

    /// Adds a store, unless the sequence has already added the maximum.
    fn try_add_store(
        &mut self,
        engine: Engine,
        address: String,
        labels: SortedMap<String, String>,
    ) {
        if self.added.len() >= MAX_ADDED_STORES {
            return;
        }
        let meta = StoreMeta { id: self.next_store_id(), engine, address, labels };
        self.added.push(meta.clone());
        self.push_command(Command::AddStores(vec![meta]));
    }
}
