//! Generates random sequences of actions for a cluster: operations, faults and operators' mistakes.
//!
//! Each method of [`ScriptGenerator`] appends a few [`ScriptAction`]s.
//! [`ScriptGenerator::generate_actions`] makes the sequences of the random tests, in which invalid
//! commands are intended; `ordinary.rs` makes the more realistic ones of a search. The order of the
//! random draws matters, because tests rely on their seeds.

mod action;
mod machines;
mod operations;
mod ordinary;
mod scheduling;

use sim::prng::Prng;
use sim::sorted::SortedSet;

use sim::command::MachineCommand;
use sim::fault::{Links, MessageFault, MessageFaults, MessageKind, Node};
use sim::ids::{MINUTE, SECOND};
use sim::store::{Engine, StoreMeta};
use sim::{AddOperator, Command, PdCommand, RecoveryOptions, RegionId, Release, Setup, StoreId};

pub use action::ScriptAction;
pub(crate) use ordinary::count_failures;

/// Builds a random sequence of actions. It never looks at a running cluster, so the sequence can be
/// printed, shortened and played in any release.
pub struct ScriptGenerator<'a> {
    prng: &'a mut Prng,
    setup: &'a Setup,
    /// Stores that the sequence has stopped and not started again. Unsafe recovery removes these.
    stopped: SortedSet<StoreId>,
    /// Stores that the sequence has added.
    added: Vec<StoreMeta>,
    /// Whether the sequence may switch the whole cluster to another release.
    allows_upgrades: bool,
    actions: Vec<ScriptAction>,
}

/// An ID that no store or Region has, for commands that should be refused.
const UNKNOWN_ID: u64 = 9_999;

impl<'a> ScriptGenerator<'a> {
    /// Generates the actions for a cluster that begins as `setup`. Even seeds mix the faults with
    /// everyday operations; odd seeds keep to faults and recoveries, whose bugs are rarer.
    pub fn generate_actions(
        prng: &'a mut Prng,
        setup: &'a Setup,
        seed: u64,
        allows_upgrades: bool,
    ) -> Vec<ScriptAction> {
        let mut script = ScriptGenerator::new(prng, setup, allows_upgrades);
        let with_everyday_operations = seed.is_multiple_of(2);
        script.push_all_actions(with_everyday_operations);
        script.actions
    }

    fn new(prng: &'a mut Prng, setup: &'a Setup, allows_upgrades: bool) -> ScriptGenerator<'a> {
        ScriptGenerator {
            prng,
            setup,
            stopped: SortedSet::new(),
            added: Vec::new(),
            allows_upgrades,
            actions: Vec::new(),
        }
    }

    /// Appends 10 to 30 random steps, each followed by a wait.
    fn push_all_actions(&mut self, with_everyday_operations: bool) {
        // Two in three sequences begin with a write load.
        if !self.prng.once_in(3) {
            self.set_write_load();
        }
        self.wait_up_to(MINUTE);

        for _ in 0..self.prng.between(10, 30) {
            if self.allows_upgrades && self.prng.once_in(25) {
                let release = self.prng.one_of(&Release::ALL);
                self.actions.push(ScriptAction::Upgrade(release));
            }
            if with_everyday_operations && self.prng.once_in(4) {
                self.push_random_operation()
            } else {
                self.push_random_command()
            }
            self.wait_up_to(MINUTE);
        }

        // Give whatever is under way the time to finish.
        self.actions.push(ScriptAction::Wait(2 * MINUTE));
    }

    /// Waits at least 0.1 s: half of the time up to `longest` milliseconds, otherwise up to 3 s.
    fn wait_up_to(&mut self, longest: u64) {
        let longest = if self.prng.once_in(2) { longest } else { 3 * SECOND };
        let ms = self.prng.between(SECOND / 10, longest);
        self.actions.push(ScriptAction::Wait(ms));
    }

    fn push_command(&mut self, command: Command) {
        self.actions.push(ScriptAction::Command(command));
    }

    /// Appends one random fault or command. The width of each range is its weight.
    fn push_random_command(&mut self) {
        match self.prng.between(1, 40) {
            1..=3 => self.stop_stores(),
            4..=6 => self.start_stores(),
            7 => self.break_network(),
            8 => self.push_command(Command::Heal(None)),
            9 => self.lose_disk(),
            10 => self.set_write_load(),
            11..=13 => self.start_unsafe_recovery(),
            14 | 15 => self.push_command(Command::Pd(PdCommand::RemoveTombstone)),
            16 => {
                let count = self.prng.between(0, 5);
                self.push_command(Command::Pd(PdCommand::SetMaxReplicas(count)));
            }
            17..=19 => self.change_operators(),
            20 | 21 => {
                let table = self.random_table();
                let count = self.prng.between(0, 3);
                self.push_command(Command::SetTiflashReplica { table, count });
            }
            22 | 23 => self.lose_zone(),
            24 | 25 => self.inject_message_faults(),
            26 => self.disrupt_pd(),
            27 => self.start_cold(),
            28..=30 => self.split_or_merge(),
            31 | 32 => self.disrupt_machine(),
            33 => self.replace_machine(),
            34 => self.add_random_store(),
            35 => self.set_read_load(),
            36 => self.set_schedulers(),
            37 => self.toggle_dr_auto_sync(),
            38 => self.configure_pd(),
            39 => self.abort_recovery_or_wipe_pd(),
            _ => self.delete_store_or_cancel(),
        }
    }

    /// Asks PD to scale a random store in, or one time in three, to cancel that.
    fn delete_store_or_cancel(&mut self) {
        let store = self.random_store();
        let delete = Command::Pd(PdCommand::DeleteStore(store));
        let cancel = Command::Pd(PdCommand::CancelDeleteStore(store));
        let command = self.prng.one_of(&[delete.clone(), delete, cancel]);
        self.push_command(command);
    }

    fn stop_stores(&mut self) {
        let stores = self.random_stores();
        self.stopped.extend(stores.iter().copied());
        self.push_command(Command::StopStores(stores));
    }

    /// Starts some of the stopped stores, or now and then any stores.
    fn start_stores(&mut self) {
        let stores = if self.stopped.is_empty() || self.prng.once_in(5) {
            self.random_stores()
        } else {
            let stopped: Vec<StoreId> = self.stopped.iter().copied().collect();
            let count = self.prng.between(1, stopped.len() as u64) as usize;
            self.prng.some_of(&stopped, count)
        };
        self.stopped.retain(|store| !stores.contains(store));
        self.push_command(Command::StartStores(stores));
    }

    /// Cuts or delays the links between the two zones, between random stores, or to PD.
    fn break_network(&mut self) {
        let mut from = self.stores_in_zone("dc1");
        let mut to = self.stores_in_zone("dc2");
        if from.is_empty() || to.is_empty() || self.prng.once_in(2) {
            from = self.random_stores();
            to = self.random_stores();
        }

        let by_ms = self.prng.one_of(&[0, 500, 2_000, 10_000]);
        let from_nodes = Links::one_way(&from, &[]).from;
        let links_to_pd = Links { from: from_nodes, to: vec![Node::Pd], both_ways: true };
        let command = self.prng.one_of(&[
            Command::Cut(Links::between(&from, &to)),
            Command::Cut(Links::one_way(&from, &to)),
            Command::Cut(links_to_pd),
            Command::Delay { links: Links::one_way(&from, &to), by_ms },
            Command::Delay { links: Links::between(&from, &to), by_ms },
        ]);
        self.push_command(command);
    }

    /// Drops, duplicates or reorders a share of the Raft messages between random stores.
    fn inject_message_faults(&mut self) {
        let kinds = [MessageKind::MsgAppend, MessageKind::MsgHeartbeat, MessageKind::MsgSnapshot];
        // A `kind` or `region` of `None` means that the fault applies to all.
        let kind = if self.prng.once_in(2) { None } else { Some(self.prng.one_of(&kinds)) };
        let message_fault =
            self.prng.one_of(&[MessageFault::Drop, MessageFault::Duplicate, MessageFault::Reorder]);
        let region = self.prng.once_in(4).then(|| self.random_region());
        let links = Links::between(&self.random_stores(), &self.random_stores());
        let percent = self.prng.one_of(&[1, 10, 50]);
        let message_faults = MessageFaults { message_fault, kind, region };
        self.push_command(Command::SetMessageFaults { links, message_faults, percent });
    }

    /// Makes PD lose its leader, or stops PD members for a while.
    fn disrupt_pd(&mut self) {
        match self.prng.between(1, 3) {
            1 => self.push_command(Command::Pd(PdCommand::LosePdLeader)),
            2 => self.push_command(Command::Pd(PdCommand::ResignPdLeader)),
            _ => {
                let away_ms = self.prng.between(SECOND, 40 * SECOND);
                self.stop_pd_members(away_ms);
            }
        }
    }

    /// Stops PD members for about `away_ms`: all at once, or some in turn, of which one may stay
    /// down.
    fn stop_pd_members(&mut self, away_ms: u64) {
        // Use a separate generator. Drawing from `self.prng` would change all later actions of the
        // seeds that tests rely on.
        let mut prng = Prng::new(away_ms);
        if prng.once_in(3) {
            self.push_command(Command::Pd(PdCommand::StopPd));
            self.actions.push(ScriptAction::Wait(away_ms));
            return self.push_command(Command::Pd(PdCommand::StartPd));
        }

        let count = prng.between(1, self.setup.pd_member_count());
        let members = prng.some_of(&self.setup.pd_member_ids(), count as usize);
        for member in &members {
            self.push_command(Command::Pd(PdCommand::StopMembers(vec![*member])));
            self.actions.push(ScriptAction::Wait(away_ms / count));
        }
        let count_staying_down = usize::from(prng.once_in(3));
        for member in &members[count_staying_down..] {
            self.push_command(Command::Pd(PdCommand::StartMembers(vec![*member])));
        }
    }

    /// Rebuilds PD (`pd-recover`, then `--force-new-cluster`) while all stores are down, and then
    /// starts the stores one by one.
    fn start_cold(&mut self) {
        let running = self.running_stores();
        for store in &running {
            self.push_command(Command::StopStores(vec![*store]));
        }
        self.push_command(Command::Pd(PdCommand::RecoverPd));
        self.push_command(Command::Pd(PdCommand::StopPd));
        self.push_command(Command::Pd(PdCommand::ForceNewPdCluster));
        self.wait_between(6 * SECOND, 20 * SECOND);
        for store in running {
            self.push_command(Command::StartStores(vec![store]));
            self.wait_between(SECOND, 25 * SECOND);
        }
    }

    /// Empties the data directory of a store, preferably a stopped one.
    fn lose_disk(&mut self) {
        let stopped: Vec<StoreId> = self.stopped.iter().copied().collect();
        let store =
            if stopped.is_empty() { self.random_store() } else { self.prng.one_of(&stopped) };
        let is_only_unmounted = self.lose_or_unmount_disk(store);
        if is_only_unmounted {
            // Try to start on the empty directory before the disk is mounted again.
            self.push_command(Command::StartStores(vec![store]));
            self.push_command(Command::Machine(MachineCommand::MountDisks(vec![store])));
        }
    }

    /// Sets a random write load on one table, or on all tables (an empty list).
    fn set_write_load(&mut self) {
        let table = self.random_table();
        let tables = self.prng.one_of(&[vec![], vec![table]]);
        // The last rate is above the limit, to test that the command is refused.
        let writes_per_minute = self.prng.one_of(&[0, 6, 60, 60, 300, 60_001]);
        self.push_command(Command::SetLoad { tables, writes_per_minute });
    }

    /// Starts an unsafe recovery, mostly as an operator would: for the stopped stores, and after
    /// PD has had time to see them as Disconnected.
    fn start_unsafe_recovery(&mut self) {
        // An operator's mistake, which only the sequences with upgrades include.
        let names_wrong_stores = self.allows_upgrades && self.prng.once_in(6);
        let stores: Vec<StoreId> = if self.stopped.is_empty() || names_wrong_stores {
            self.random_stores()
        } else {
            self.stopped.iter().copied().collect()
        };
        if !self.prng.once_in(4) {
            self.wait_between(20 * SECOND, 40 * SECOND);
        }

        // With `--auto-detect`, PD finds the failed stores itself, so none is named.
        let auto_detect = self.prng.once_in(8);
        let stores = if auto_detect { Vec::new() } else { stores };
        let timeout_s = self.prng.one_of(&[None, None, Some(60), Some(120)]);
        self.push_command(remove_failed_stores(stores, auto_detect, timeout_s));
        if self.prng.once_in(2) {
            self.wait_between(30 * SECOND, 2 * MINUTE);
        }
    }

    /// Fails a zone under load, removes its stores by unsafe recovery, and maybe cleans up. If the
    /// cluster does not have two such zones, it stops random stores instead.
    fn lose_zone(&mut self) {
        let (lost, surviving) = if self.prng.once_in(2) {
            (self.stores_in_zone("dc1"), self.stores_in_zone("dc2"))
        } else {
            (self.stores_in_zone("dc2"), self.stores_in_zone("dc1"))
        };
        let lost: Vec<StoreId> =
            lost.into_iter().filter(|store| !self.stopped.contains(store)).collect();
        if lost.is_empty() || surviving.is_empty() {
            return self.stop_stores();
        }

        // Under load, often delay the lost zone's messages to the surviving TiKV stores first. The
        // surviving TiFlash stores are not delayed, so they may end up with the newer log entries.
        self.push_command(Command::SetLoad { tables: Vec::new(), writes_per_minute: 60 });
        self.wait_between(2 * SECOND, 12 * SECOND);
        let from = self.stores_with_engine(&lost, Engine::TiKv);
        let to = self.stores_with_engine(&surviving, Engine::TiKv);
        if !from.is_empty() && !to.is_empty() && !self.prng.once_in(3) {
            self.push_command(Command::Delay { links: Links::one_way(&from, &to), by_ms: 2_000 });
            self.wait_between(SECOND, 3 * SECOND);
        }
        self.stopped.extend(lost.iter().copied());
        self.push_command(Command::StopStores(lost.clone()));
        self.wait_between(22 * SECOND, 50 * SECOND);

        // The recovery has to name every store that is gone, including those removed earlier.
        let stores = self.stopped.iter().copied().collect();
        self.push_command(recover_without(stores));
        self.wait_between(50 * SECOND, 3 * MINUTE);
        self.follow_up_on_recovery(&lost);
    }

    /// Randomly does some of what operators do after an unsafe recovery: removes the tombstones,
    /// restarts one of the `lost` stores, and rebuilds the TiFlash replicas.
    fn follow_up_on_recovery(&mut self, lost: &[StoreId]) {
        if self.prng.once_in(2) {
            self.push_command(Command::Pd(PdCommand::RemoveTombstone));
            self.wait_between(SECOND, MINUTE);
        }
        if self.prng.once_in(8) {
            let store = self.prng.one_of(lost);
            self.stopped.remove(&store);
            self.push_command(Command::StartStores(vec![store]));
        }
        if self.prng.once_in(2) {
            // Setting the count to 0 and back to 1 builds the TiFlash replicas anew.
            let tables: Vec<String> =
                self.setup.tables.iter().map(|table| table.name.clone()).collect();
            for count in [0, 1] {
                for table in tables.clone() {
                    self.push_command(Command::SetTiflashReplica { table, count });
                }
            }
        }
    }

    /// Waits for a random time between `shortest` and `longest` milliseconds.
    fn wait_between(&mut self, shortest: u64, longest: u64) {
        let ms = self.prng.between(shortest, longest);
        self.actions.push(ScriptAction::Wait(ms));
    }

    fn stores_with_engine(&self, among: &[StoreId], engine: Engine) -> Vec<StoreId> {
        let matching =
            self.known_stores().filter(|meta| meta.engine == engine && among.contains(&meta.id));
        matching.map(|meta| meta.id).collect()
    }

    /// Adds a random PD operator to a Region, or removes the Region's operator.
    fn change_operators(&mut self) {
        let region = self.random_region();
        let from = self.random_store();
        let store = self.random_store();
        let command = self.prng.one_of(&[
            Command::from(AddOperator::RemovePeer { region, store }),
            Command::from(AddOperator::AddLearner { region, store }),
            Command::from(AddOperator::TransferLeader { region, store }),
            Command::from(AddOperator::AddPeer { region, store }),
            Command::from(AddOperator::TransferPeer { region, from, to: store }),
            Command::Pd(PdCommand::RemoveOperator(region)),
        ]);
        self.push_command(command);
    }

    /// The stores of the setup, and those that the sequence has added.
    fn known_stores(&self) -> impl Iterator<Item = &StoreMeta> {
        self.setup.stores.iter().map(|store| &store.meta).chain(&self.added)
    }

    /// The stores that the sequence has not left stopped.
    fn running_stores(&self) -> Vec<StoreId> {
        let stores = self.known_stores().map(|meta| meta.id);
        stores.filter(|store| !self.stopped.contains(store)).collect()
    }

    /// A random store, or now and then one that does not exist.
    fn random_store(&mut self) -> StoreId {
        if self.prng.once_in(15) {
            return StoreId(UNKNOWN_ID);
        }
        let stores: Vec<StoreId> = self.known_stores().map(|meta| meta.id).collect();
        self.prng.one_of(&stores)
    }

    /// One to three distinct random stores.
    fn random_stores(&mut self) -> Vec<StoreId> {
        let count = self.prng.one_of(&[1, 1, 1, 2, 3]);
        let drawn: SortedSet<StoreId> = (0..count).map(|_| self.random_store()).collect();
        drawn.into_iter().collect()
    }

    fn stores_in_zone(&self, name: &str) -> Vec<StoreId> {
        let in_zone = self
            .known_stores()
            .filter(|meta| meta.labels.get("zone").is_some_and(|zone| zone == name));
        in_zone.map(|meta| meta.id).collect()
    }

    /// A random Region, or now and then one that does not exist.
    fn random_region(&mut self) -> RegionId {
        if self.prng.once_in(15) {
            return RegionId(UNKNOWN_ID);
        }
        let regions = &self.setup.regions;
        let regions: Vec<RegionId> = regions.iter().map(|region| region.region.id).collect();
        self.prng.one_of(&regions)
    }

    /// The name of a random table, or now and then of one that does not exist.
    fn random_table(&mut self) -> String {
        if self.prng.once_in(15) {
            return "test.nowhere".to_string();
        }
        let tables: Vec<String> =
            self.setup.tables.iter().map(|table| table.name.clone()).collect();
        self.prng.one_of(&tables)
    }
}

/// The start of an unsafe recovery, without the flags that only newer releases have.
pub fn remove_failed_stores(
    stores: Vec<StoreId>,
    auto_detect: bool,
    timeout_s: Option<u64>,
) -> Command {
    let options = RecoveryOptions::default();
    Command::Pd(PdCommand::RemoveFailedStores { stores, auto_detect, timeout_s, options })
}

/// The start of an unsafe recovery that removes `failed_stores`, with PD's default timeout.
fn recover_without(failed_stores: Vec<StoreId>) -> Command {
    let auto_detect = false;
    remove_failed_stores(failed_stores, auto_detect, None)
}

/// The start of an unsafe recovery in which PD detects the failed stores, with its default timeout.
fn recover_with_auto_detect() -> Command {
    let auto_detect = true;
    remove_failed_stores(Vec::new(), auto_detect, None)
}
