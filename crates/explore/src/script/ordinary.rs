//! Generates the random sequences of a search: failures, and what operators usually do about them.
//!
//! A sequence has one or two *episodes*. Each may begin with a disturbance, has a failure or a
//! scale-in, and may end with follow-up actions. Waits are round, since people read the result.

use sim::command::{MachineCommand, SplitPoints};
use sim::fault::Links;
use sim::ids::{MINUTE, SECOND};
use sim::prng::Prng;
use sim::region::PeerRole;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreMeta, StoreState};
use sim::{Command, PdCommand, PdMemberId, Setup, StoreId, TableCommand};

use super::{ScriptAction, ScriptGenerator, recover_with_auto_detect, recover_without};

const SHORT_WAITS_MS: [u64; 3] = [2 * SECOND, 5 * SECOND, 10 * SECOND];
/// PD sees a store as Disconnected after 20 s, and a Region reports once a minute.
const LONG_WAITS_MS: [u64; 4] = [30 * SECOND, 30 * SECOND, 70 * SECOND, 3 * MINUTE];

impl<'a> ScriptGenerator<'a> {
    /// A generator that treats the setup's stopped and Tombstone stores as stopped.
    fn for_search(prng: &'a mut Prng, setup: &'a Setup) -> ScriptGenerator<'a> {
        let allows_upgrades = false;
        let mut script = ScriptGenerator::new(prng, setup, allows_upgrades);
        let gone = setup
            .stores
            .iter()
            .filter(|store| !store.running || store.state == StoreState::Tombstone);
        script.stopped.extend(gone.map(|store| store.meta.id));
        script
    }

    /// Generates one failure that nobody repairs. Most ordinary sequences repair theirs.
    pub(crate) fn generate_unrepaired_failure(
        prng: &'a mut Prng,
        setup: &'a Setup,
    ) -> Vec<ScriptAction> {
        let mut script = ScriptGenerator::for_search(prng, setup);
        let failed = script.random_failure_domain();
        if !failed.is_empty() {
            script.push_command(Command::StopStores(failed));
        }
        script.actions
    }

    /// Generates a write load and one or two episodes, using only stores and tables that exist.
    pub(crate) fn generate_ordinary(prng: &'a mut Prng, setup: &'a Setup) -> Vec<ScriptAction> {
        let mut script = ScriptGenerator::for_search(prng, setup);
        let writes_per_minute = if script.prng.once_in(24) { 600 } else { 60 };
        let tables: Vec<_> = script.random_existing_table().into_iter().collect();
        script.push_command(Command::SetLoad { tables, writes_per_minute });
        script.wait_one_of(&[5 * SECOND, 5 * SECOND, MINUTE]);
        for _ in 0..script.prng.one_of(&[1, 1, 2]) {
            script.push_episode();
        }
        // Usually stop the load: an idle cluster is much cheaper to simulate while it settles.
        if !script.prng.once_in(4) {
            script.push_command(Command::SetLoad { tables: Vec::new(), writes_per_minute: 0 });
        }
        script.actions
    }

    /// Appends up to two disturbances, one main event, and up to two follow-up actions.
    fn push_episode(&mut self) {
        for _ in 0..self.prng.one_of(&[0, 1, 1, 1, 2]) {
            self.push_disturbance();
        }
        match self.prng.between(1, 24) {
            1..=4 => self.retire_store(),
            5 | 6 => self.rebuild_pd(),
            7 => {
                // Stop one or two of PD's members.
                let all = self.setup.pd_member_ids();
                let count = (self.prng.between(1, 2) as usize).min(all.len());
                let members: SortedSet<_> = self.prng.some_of(&all, count).into_iter().collect();
                self.push_command(PdCommand::StopMembers(members.into_iter().collect()).into());
                self.wait_one_of(&LONG_WAITS_MS);
            }
            _ => self.fail_stores(),
        }
        for _ in 0..self.prng.between(0, 2) {
            self.push_follow_up();
        }
    }

    fn wait_one_of(&mut self, choices: &[u64]) {
        let ms = self.prng.one_of(choices);
        self.actions.push(ScriptAction::Wait(ms));
    }

    /// Makes something slow or unfinished when the failure comes: a link, a disk, a scale-in, a
    /// split or a new TiFlash replica. The width of each range in the `match` is its weight.
    fn push_disturbance(&mut self) {
        let Some(store) = self.random_running_store() else { return };
        let engine = self.engine_of(store);
        let by_ms = self.prng.one_of(&[2 * SECOND, 8 * SECOND]);
        let mut others = self.stores_with_engine(&self.running_stores(), Engine::TiKv);
        others.retain(|other| *other != store);

        match self.prng.between(1, 10) {
            // A disturbance needs another running TiKV store.
            _ if others.is_empty() => return,
            // The store receives its messages late.
            1..=3 => self
                .push_command(Command::Delay { links: Links::one_way(&others, &[store]), by_ms }),
            // The store's own messages arrive late. A TiFlash store is cut off instead.
            4 if engine == Engine::TiKv => {
                self.push_command(Command::Delay {
                    links: Links::one_way(&[store], &others),
                    by_ms,
                });
            }
            4..=6 => self.push_command(Command::Cut(Links::between(&[store], &others))),
            7 => {
                let by_ms = self.prng.one_of(&[SECOND, 20 * MINUTE]);
                self.push_command(Command::Machine(MachineCommand::SlowDisk { store, by_ms }));
            }
            8 => self.push_command(PdCommand::DeleteStore(store).into()),
            9 => {
                let Some(table) = self.random_existing_table() else { return };
                // Split at one of the rows 150, 250, ..., 3050.
                let at = SplitPoints::By(vec![self.prng.between(1, 30) as i64 * 100 + 50]);
                self.push_command(TableCommand::Split { table, at }.into());
            }
            _ => self.change_tiflash_replicas(),
        }
        self.wait_one_of(&[2 * SECOND, 5 * SECOND, 5 * SECOND, 45 * SECOND]);
    }

    /// Stops a group of stores, and then restarts them, scales them in, or runs unsafe recovery.
    fn fail_stores(&mut self) {
        let failed = self.random_failure_domain();
        if failed.is_empty() {
            return;
        }
        self.stopped.extend(failed.iter().copied());

        let failing_tikv = self.stores_with_engine(&failed, Engine::TiKv);
        self.maybe_delay_links_to_survivors(&failing_tikv);

        self.push_command(Command::StopStores(failed.clone()));
        // Usually the network recovers from all earlier faults at this point.
        if !self.prng.once_in(4) {
            self.push_command(Command::Heal(None));
        }
        self.wait_one_of(&LONG_WAITS_MS);

        self.respond_to_failure(failed, failing_tikv.len());
        self.wait_one_of(&LONG_WAITS_MS);
    }

    /// Before a large failure, half of the time, delays the messages of the failing TiKV stores, so
    /// that all survivors lack the latest writes. An ordinary disturbance only makes one store lag,
    /// but with more than three replicas, several voters of a Region survive.
    fn maybe_delay_links_to_survivors(&mut self, failing_tikv: &[StoreId]) {
        let surviving = self.stores_with_engine(&self.running_stores(), Engine::TiKv);
        if failing_tikv.len() > 2 && surviving.len() > 1 && self.prng.once_in(2) {
            let links = Links::one_way(failing_tikv, &surviving);
            self.push_command(Command::Delay { links, by_ms: 8 * SECOND });
            self.wait_one_of(&[5 * SECOND]);
        }
    }

    /// Appends an operator's response to the `failed` stores: a restart, a scale-in, or an unsafe
    /// recovery. `tikv_count` of them are TiKV stores.
    fn respond_to_failure(&mut self, failed: Vec<StoreId>, tikv_count: usize) {
        // Every choice from 4 up is an unsafe recovery. Its chance is 1 in 4, or 7 in 10 if several
        // TiKV stores have failed.
        let max_choice = if tikv_count < 2 { 4 } else { 10 };
        match self.prng.between(1, max_choice) {
            1 | 2 => {
                self.stopped.retain(|store| !failed.contains(store));
                self.push_command(Command::StartStores(failed));
            }
            3 => {
                for store in failed {
                    self.push_command(PdCommand::DeleteStore(store).into());
                }
            }
            _ => self.remove_stopped_stores(),
        }
    }

    /// Picks running stores that fail together: one store, a zone, or voters of one Region.
    fn random_failure_domain(&mut self) -> Vec<StoreId> {
        let Some(store) = self.random_running_store() else { return Vec::new() };
        let meta = self.known_stores().find(|meta| meta.id == store);
        let zone = meta.and_then(|meta| meta.labels.get("zone"));
        let zone_stores = zone.map(|zone| self.stores_in_zone(zone));
        let mut failed = match (self.prng.between(1, 6), zone_stores) {
            (1, _) => vec![store],
            (2 | 3, Some(zone_stores)) => zone_stores,
            _ if self.setup.regions.is_empty() => vec![store],
            _ => {
                let mut stores = self.random_voters_of_one_region();
                // Now and then, an unrelated store fails with them.
                if self.prng.once_in(4) {
                    stores.push(store);
                }
                stores
            }
        };
        failed.retain(|store| !self.stopped.contains(store));
        // Sort the stores, and drop duplicates.
        failed.into_iter().collect::<SortedSet<_>>().into_iter().collect()
    }

    /// The stores of some voters of a random Region: usually just enough for it to lose its
    /// majority, and otherwise all of them.
    fn random_voters_of_one_region(&mut self) -> Vec<StoreId> {
        let region = &self.setup.regions[self.prng.below(self.setup.regions.len())].region;
        let voters = region.peers.iter().filter(|peer| peer.role == PeerRole::Voter);
        let voters: Vec<_> = voters.map(|peer| peer.store).collect();
        let count = if self.prng.once_in(5) { voters.len() } else { voters.len().div_ceil(2) };
        self.prng.some_of(&voters, count)
    }

    /// Runs unsafe recovery for the stopped stores. Now and then the operator adds a new store
    /// first, or forgets to name one of the stopped ones.
    fn remove_stopped_stores(&mut self) {
        if self.prng.once_in(4) {
            self.add_similar_store();
        }
        let mut stores: Vec<_> = self.stopped.iter().copied().collect();
        if stores.len() > 1 && self.prng.once_in(8) {
            stores.remove(self.prng.below(stores.len()));
        }
        self.push_command(recover_without(stores));
        self.wait_one_of(&[70 * SECOND]);
    }

    /// Scales a running store in. Then it may be stopped and its tombstone removed, in any order.
    fn retire_store(&mut self) {
        let Some(store) = self.random_running_store() else { return };
        self.push_command(PdCommand::DeleteStore(store).into());
        self.wait_one_of(&LONG_WAITS_MS);
        // Later actions must not pick this store, even if it is never really stopped.
        self.stopped.insert(store);
        let cleanups = [Command::StopStores(vec![store]), PdCommand::RemoveTombstone.into()];
        let count = self.prng.between(0, 2) as usize;
        for command in self.prng.some_of(&cleanups, count) {
            self.push_command(command);
            self.wait_one_of(&[2 * SECOND, 70 * SECOND]);
        }
    }

    /// Loses PD, perhaps with some stores, and rebuilds it. The surviving stores then start, and
    /// unsafe recovery removes the lost ones.
    fn rebuild_pd(&mut self) {
        let lost = if self.prng.once_in(2) { self.random_failure_domain() } else { Vec::new() };
        self.push_command(Command::StopStores(self.running_stores()));
        // Only the lost stores stay stopped, so from here on `running_stores` are the survivors.
        self.stopped.extend(lost.iter().copied());

        // Start a new PD cluster, run `pd-recover`, and restart PD as that tool requires.
        self.push_command(PdCommand::StopPd.into());
        self.push_command(PdCommand::ForceNewPdCluster.into());
        self.wait_one_of(&[10 * SECOND]);
        for command in [PdCommand::RecoverPd, PdCommand::StopPd, PdCommand::StartPd] {
            self.push_command(command.into());
        }
        self.wait_one_of(&[10 * SECOND]);

        // The survivors start one by one, or all at once.
        let running = self.running_stores();
        let batch_size = if self.prng.once_in(2) { 1 } else { running.len().max(1) };
        for stores in running.chunks(batch_size) {
            self.push_command(Command::StartStores(stores.to_vec()));
            self.wait_one_of(&[20 * SECOND, 40 * SECOND]);
        }
        if !lost.is_empty() {
            self.push_command(recover_with_auto_detect());
            self.wait_one_of(&LONG_WAITS_MS);
        }
    }

    /// Appends an everyday action that may follow a failure, such as adding a store or restarting
    /// PD.
    fn push_follow_up(&mut self) {
        match self.prng.between(1, 8) {
            1 | 2 => self.change_tiflash_replicas(),
            3 => self.push_command(PdCommand::RemoveTombstone.into()),
            4 | 5 => self.add_similar_store(),
            6 => {
                self.push_command(PdCommand::StopPd.into());
                self.wait_one_of(&SHORT_WAITS_MS);
                self.push_command(PdCommand::StartPd.into());
            }
            _ => {
                let Some(store) = self.random_running_store() else { return };
                self.push_command(Command::Machine(MachineCommand::Restart(vec![store])));
            }
        }
        self.wait_one_of(&[10 * SECOND, MINUTE]);
    }

    /// Sets a table's TiFlash replicas to a count that the running stores can hold. Half of the
    /// time it drops the existing replicas first.
    fn change_tiflash_replicas(&mut self) {
        let max_count =
            self.stores_with_engine(&self.running_stores(), Engine::TiFlash).len().min(2) as u64;
        let Some(table) = self.random_existing_table() else { return };
        if max_count == 0 {
            return;
        }

        if self.prng.once_in(2) {
            self.push_command(Command::SetTiflashReplica { table: table.clone(), count: 0 });
        }
        let count = self.prng.between(1, max_count);
        self.push_command(Command::SetTiflashReplica { table, count });
    }

    /// Adds a store with the engine and the labels of a random existing one.
    fn add_similar_store(&mut self) {
        let known: Vec<_> = self.known_stores().cloned().collect();
        let Some(last_id) = known.iter().map(|meta| meta.id.0).max() else { return };
        let id = StoreId(last_id + 1);
        let template = self.prng.one_of(&known);
        let address = StoreMeta::default_address(id, template.engine);
        let meta = StoreMeta { id, address, ..template };
        self.added.push(meta.clone());
        self.push_command(Command::AddStores(vec![meta]));
    }

    fn random_running_store(&mut self) -> Option<StoreId> {
        let running = self.running_stores();
        (!running.is_empty()).then(|| self.prng.one_of(&running))
    }

    fn random_existing_table(&mut self) -> Option<String> {
        let tables = &self.setup.tables;
        (!tables.is_empty()).then(|| tables[self.prng.below(tables.len())].name.clone())
    }

    fn engine_of(&self, store: StoreId) -> Engine {
        self.known_stores().find(|meta| meta.id == store).map_or(Engine::TiKv, |meta| meta.engine)
    }
}

/// The number of machines and links that fail in a sequence; an operator's actions do not count.
/// Cutting or delaying links counts as a failure of each node on the smaller side: isolating one
/// store from five others is one failure. Stopping all of PD counts once for each member.
pub(crate) fn count_failures(actions: &[ScriptAction]) -> usize {
    let count = |action: &ScriptAction| {
        let ScriptAction::Command(command) = action else { return 0 };
        if let Command::StopStores(stores) = command {
            stores.len()
        } else if let Command::Cut(links) | Command::Delay { links, .. } = command {
            links.from.len().min(links.to.len())
        } else if *command == PdCommand::StopPd.into() {
            PdMemberId::USUAL.len()
        } else if let Command::Pd(PdCommand::StopMembers(members)) = command {
            members.len()
        } else if let Command::Machine(MachineCommand::SlowDisk { .. }) = command {
            1
        } else {
            0
        }
    };
    actions.iter().map(count).sum()
}
