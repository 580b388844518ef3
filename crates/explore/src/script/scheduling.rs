//! Random PD commands: splits and merges, schedulers, DR Auto-Sync, settings, and the loss of PD's
//! own data. Also the read load of clients.

use sim::command::SplitPolicy;
use sim::ids::{MINUTE, SECOND};
use sim::pd::membership::identity::CLUSTER_ID;
use sim::region::Key;
use sim::replication::{ReplicationMode, ReplicationOption};
use sim::sorted::StableSort;
use sim::{AddOperator, Command, Halt, PdCommand, RegionId, Scheduler, Setting};

use super::ScriptGenerator;

/// The `--alloc-id` of a rebuilt PD: above any ID that a sequence allocates, and below the gap
/// that `pd-recover --from-old-member` leaves.
const ALLOC_ID: u64 = 50_000_000;

impl ScriptGenerator<'_> {
    fn push_pd_command(&mut self, command: PdCommand) {
        self.push_command(Command::Pd(command));
    }

    /// Splits a Region, merges two, or changes the settings by which PD merges Regions itself.
    pub(super) fn split_or_merge(&mut self) {
        match self.prng.between(1, 5) {
            1 | 2 => {
                let region = self.random_region();
                let (policy, keys) = if self.prng.once_in(2) {
                    (SplitPolicy::UseKey, self.random_split_keys())
                } else {
                    let policies = [SplitPolicy::Scan, SplitPolicy::Approximate];
                    (self.prng.one_of(&policies), Vec::new())
                };
                self.push_pd_command(PdCommand::SplitRegion { region, policy, keys });
            }
            3 | 4 => {
                let (source, target) = self.random_neighbors();
                self.push_pd_command(AddOperator::MergeRegion { source, target }.into());
            }
            _ => {
                // PD merges small Regions itself, once this long has passed since their last split.
                let ms = self.prng.one_of(&[SECOND, MINUTE, 60 * MINUTE]);
                self.push_pd_command(PdCommand::Set(Setting::SplitMergeInterval(ms)));
                let mib = self.prng.one_of(&[0, 20, 54, 200]);
                self.push_pd_command(PdCommand::Set(Setting::MaxMergeRegionSize(mib)));
            }
        }
    }

    /// One or two row keys of a random table, at which no Region of the setup begins.
    fn random_split_keys(&mut self) -> Vec<Key> {
        let tables: Vec<_> = self.setup.tables.iter().map(|table| table.id).collect();
        let table = self.prng.one_of(&tables);
        // The first key is one of the rows 100, 200, …, 900, and the second is 1,000 rows later.
        let first_row = 100 * self.prng.between(1, 9);
        let rows = [first_row, first_row + 1_000];
        let count = self.prng.between(1, 2) as usize;
        rows.iter().take(count).map(|row| Key::record(table, *row)).collect()
    }

    /// Two adjacent Regions in random order, or now and then any two.
    fn random_neighbors(&mut self) -> (RegionId, RegionId) {
        let mut regions: Vec<_> = self.setup.regions.iter().map(|setup| &setup.region).collect();
        regions.stable_sort_by(|a, b| a.start.cmp(&b.start));
        let last = regions.len() - 1;
        if last == 0 || self.prng.once_in(8) {
            return (self.random_region(), self.random_region());
        }
        let index = self.prng.between(1, last as u64) as usize;
        let left = regions[index - 1].id;
        let right = regions[index].id;
        if self.prng.once_in(2) { (left, right) } else { (right, left) }
    }

    /// Randomly adds or removes the evict-leader or balance-leader scheduler.
    pub(super) fn set_schedulers(&mut self) {
        let store = self.random_store();
        let command = self.prng.one_of(&[
            PdCommand::AddScheduler(Scheduler::EvictLeader(store)),
            PdCommand::AddScheduler(Scheduler::EvictLeader(store)),
            PdCommand::RemoveScheduler(Scheduler::EvictLeader(store)),
            PdCommand::RemoveScheduler(Scheduler::BalanceLeader),
            PdCommand::AddScheduler(Scheduler::BalanceLeader),
        ]);
        self.push_pd_command(command);
    }

    /// Switches DR Auto-Sync (PD's synchronous replication from a primary zone to a disaster
    /// recovery zone) on, or one time in four, off.
    pub(super) fn toggle_dr_auto_sync(&mut self) {
        let set = |option| PdCommand::SetReplication(option);
        if self.prng.once_in(4) {
            return self.push_pd_command(set(ReplicationOption::Mode(ReplicationMode::Majority)));
        }
        let (primary, dr) = self.prng.one_of(&[("dc1", "dc2"), ("dc2", "dc1")]);
        let (primary_replicas, dr_replicas) = self.prng.one_of(&[(2, 1), (1, 1), (3, 2)]);
        let wait_ms = self.prng.one_of(&[15 * SECOND, MINUTE]);
        for option in [
            ReplicationOption::LabelKey("zone".to_owned()),
            ReplicationOption::Primary(primary.to_owned()),
            ReplicationOption::Dr(dr.to_owned()),
            ReplicationOption::PrimaryReplicas(primary_replicas),
            ReplicationOption::DrReplicas(dr_replicas),
            ReplicationOption::WaitStoreTimeout(wait_ms),
            ReplicationOption::Mode(ReplicationMode::DrAutoSync),
        ] {
            self.push_pd_command(set(option));
        }
    }

    /// Halts or resumes PD's scheduling, or changes `max-store-down-time`.
    pub(super) fn configure_pd(&mut self) {
        let ms = self.prng.one_of(&[MINUTE, 5 * MINUTE, 30 * MINUTE]);
        let command = self.prng.one_of(&[
            PdCommand::SetHaltScheduling(Halt::Halted),
            PdCommand::SetHaltScheduling(Halt::Active),
            PdCommand::Set(Setting::MaxStoreDownTime(ms)),
        ]);
        self.push_pd_command(command);
    }

    /// Usually aborts an unsafe recovery. Otherwise PD loses all its disks and is rebuilt, with the
    /// right cluster ID or, by mistake, with another.
    pub(super) fn abort_recovery_or_wipe_pd(&mut self) {
        if !self.prng.once_in(4) {
            return self.push_pd_command(PdCommand::AbortRecovery);
        }

        for command in [PdCommand::StopPd, PdCommand::LosePdDisks, PdCommand::StartPd] {
            self.push_pd_command(command);
        }
        self.wait_between(6 * SECOND, 40 * SECOND);
        let wrong_cluster_id = 42;
        let cluster_id = if self.prng.once_in(8) { wrong_cluster_id } else { CLUSTER_ID };
        self.push_pd_command(PdCommand::RebuildPd { cluster_id, alloc_id: ALLOC_ID });
        // `pd-recover` asks for a restart of PD.
        self.push_pd_command(PdCommand::StopPd);
        self.push_pd_command(PdCommand::StartPd);
        self.wait_between(6 * SECOND, 20 * SECOND);

        // A store only registers with PD when it starts.
        for store in self.running_stores() {
            self.push_command(Command::StopStores(vec![store]));
            self.push_command(Command::StartStores(vec![store]));
            self.wait_between(SECOND, 10 * SECOND);
        }
    }

    /// Sets a random rate of reads, or of queries that only TiFlash may answer.
    pub(super) fn set_read_load(&mut self) {
        let table = self.random_table();
        // An empty list means all tables.
        let tables = self.prng.one_of(&[vec![], vec![table]]);
        let per_minute = self.prng.one_of(&[0, 6, 60, 120]);
        let command = self.prng.one_of(&[
            Command::SetReads { tables: tables.clone(), reads_per_minute: per_minute },
            Command::SetQueries { tables, queries_per_minute: per_minute },
        ]);
        self.push_command(command);
    }
}
