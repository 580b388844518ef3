//! Random actions on machines, other than stopping them: stalls, slow or lost disks, and replaced
//! or added machines.

use sim::sorted::SortedMap;

use sim::command::MachineCommand;
use sim::command::MachineCommand::{Pause, PauseApply, Resume, ResumeApply, SkewClock, SlowDisk};
use sim::ids::{MINUTE, SECOND};
use sim::store::{Engine, StoreMeta};
use sim::{Command, PdCommand, StoreId};

use super::Script;

/// The ID of the first added store. All stores of the setup have smaller IDs.
const FIRST_ADDED: u64 = 201;
/// Limits the added stores, because the cluster has to stay small.
const MOST_ADDED: usize = 3;

impl Script<'_> {
    /// Pauses a process or its apply thread, slows a disk down, or skews a clock. Three times in
    /// four, the fault is ended after a while.
    pub(super) fn trouble_machine(&mut self) {
        let store = self.store();
        let stores = self.stores();
        let by_ms = self.prng.one_of(&[50, 200, 1_000, 5_000]);
        let skew_ms = self.prng.one_of(&[-3_600_000, -30_000, 500, 90_000]);
        let stall = (Pause(stores.clone()), Resume(stores));
        let (fault, undo) = self.prng.one_of(&[
            stall.clone(),
            stall,
            (PauseApply(store), ResumeApply(store)),
            (SlowDisk { store, by_ms }, SlowDisk { store, by_ms: 0 }),
            (SkewClock { store, by_ms: skew_ms }, SkewClock { store, by_ms: 0 }),
        ]);
        self.ask(Command::Machine(fault));
        if self.prng.once_in(4) {
            return;
        }
        self.pause(SECOND, 50 * SECOND);
        self.ask(Command::Machine(undo));
    }

    /// Loses a machine with its disk, and starts a successor on its address: a new store, or the
    /// same one on an empty disk. PD refuses both unless the old store was destroyed or removed.
    pub(super) fn replace_machine(&mut self) {
        let store = self.store();
        if self.stopped.insert(store) {
            self.ask(Command::StopStores(vec![store]));
            self.pause(SECOND, 30 * SECOND);
        }
        if !self.prng.once_in(4) {
            self.ask(Command::Pd(PdCommand::DestroyStore(store)));
        }

        let old = self.metas().find(|meta| meta.id == store).cloned();
        if let Some(old) = old
            && self.prng.once_in(2)
        {
            self.add(old.engine, old.address, old.labels);
        } else {
            self.empty_directory(store);
            self.pause(SECOND, MINUTE);
            self.ask(Command::StartStores(vec![store]));
        }
    }

    /// Destroys a store's disk, or one time in three only unmounts it. Returns whether it is
    /// intact. The sequence's length decides, so as not to shift the seed's other random draws.
    pub(super) fn empty_directory(&mut self, store: StoreId) -> bool {
        let is_intact = self.actions.len().is_multiple_of(3);
        if is_intact {
            self.ask(Command::Machine(MachineCommand::UnmountDisk(store)));
        } else {
            self.ask(Command::LoseDisk(store));
        }
        is_intact
    }

    pub(super) fn add_store(&mut self) {
        let engine = self.prng.one_of(&[Engine::TiKv, Engine::TiKv, Engine::TiFlash]);
        let zone = self.prng.one_of(&["dc1", "dc2"]).to_owned();
        let address = format!("10.0.0.{}:20160", self.next_id());
        self.add(engine, address, SortedMap::from([("zone".to_owned(), zone)]));
    }

    fn next_id(&self) -> StoreId {
        StoreId(FIRST_ADDED + self.added.len() as u64)
    }

    /// Adds a store, unless the sequence has already added the maximum.
    fn add(&mut self, engine: Engine, address: String, labels: SortedMap<String, String>) {
        if self.added.len() >= MOST_ADDED {
            return;
        }
        let meta = StoreMeta { id: self.next_id(), engine, address, labels };
        self.added.push(meta.clone());
        self.ask(Command::AddStores(vec![meta]));
    }
}
