//! TiUP, the tool that deploys and operates the cluster.
//!
//! [`Tiup`] holds the *topology*, its list of deployed nodes. Each command runs as a [`TiupJob`]:
//! `plan` turns the command into steps, and `steps` runs them. A job that has to wait continues in
//! the background, as in a second terminal.
//!
//! TiUP runs next to PD, so it cannot reach a machine that is cut off from PD.

mod plan;
mod steps;

use std::collections::{BTreeMap, VecDeque};

use super::Cluster;
use crate::base::ids::{EventId, Millis, SECOND, StoreId};
use crate::base::sorted::{Order, SortedSet};
use crate::base::store::{StoreMeta, StoreState};
use crate::pd::stores::StoreRecord;
use crate::proto::command::PdCommand;
use crate::proto::event::EventKind;
use crate::proto::refusal::Refusal;
use crate::proto::setting::Setting;
use crate::proto::tiup::{Nodes, Role, TiupAction, TiupCommand, node_id};
use crate::tikv::raftstore::Store;
use crate::world::event_queue::Scheduled;
use steps::{Progress, Step};

/// How often a waiting job polls. TiUP: `pkg/cluster/spec/tikv.go:PreRestart`.
const POLL_MS: u64 = 2 * SECOND;

#[derive(Debug, Default)]
pub struct Tiup {
    /// Stores that have left the topology. All others are in it.
    removed: SortedSet<StoreId>,
    /// The addresses of nodes that were scaled in and not pruned yet. TiUP: `offline: true`.
    scaled_in: SortedSet<String>,
    /// The running jobs and the latest one, by the event of their command.
    jobs: BTreeMap<EventId, TiupJob>,
}

/// One TiUP command, running or finished.
#[derive(Debug)]
pub struct TiupJob {
    pub action: TiupAction,
    /// The lines that it has printed so far.
    pub output: Vec<String>,
    /// Stores that an upgrade leaves out, although TiUP itself would fail at them.
    pub skipped: Vec<StoreId>,
    /// How it ended; `None` while it runs.
    pub result: Option<Result<(), Refusal>>,
    /// The event of its command.
    cause: EventId,
    steps: VecDeque<Step>,
    /// When the current step began.
    since: Millis,
    /// The settings of PD that it restores when it ends, even after an error.
    restore: Vec<Setting>,
    /// How many leaders the current store had before their eviction.
    leaders: usize,
}

impl Tiup {
    pub fn is_busy(&self) -> bool {
        0 < self.running()
    }

    fn running(&self) -> usize {
        self.jobs.values().filter(|job| job.result.is_none()).count()
    }

    pub fn latest(&self) -> Option<&TiupJob> {
        self.jobs.values().next_back()
    }

    /// Whether the latest command has ended with an error.
    pub fn has_failed(&self) -> bool {
        self.latest().is_some_and(|job| matches!(job.result, Some(Err(_))))
    }

    /// Whether a node was scaled in, and waits for `prune`.
    pub fn is_scaled_in(&self, node: &StoreMeta) -> bool {
        self.scaled_in.contains(&node.address)
    }
}

/// Whether `id`, a value of `-N`, names this node. Saved runs also name TiFlash by its other ports.
fn has_id(node: &StoreMeta, id: &str) -> bool {
    node.listens_at(id) || node_id(node.engine, &node.address) == id
}

impl Cluster {
    pub fn tiup(&self) -> &Tiup {
        &self.tiup
    }

    /// The selected stores of TiUP's topology, by ascending ID.
    pub fn tiup_nodes(&self, nodes: &Nodes) -> Vec<&StoreMeta> {
        let is_deployed = |store: &&Store| {
            store.replaced_by().is_none() && !self.tiup.removed.contains(&store.id())
        };
        let mut stores: Vec<&Store> = self.stores.values().filter(is_deployed).collect();
        // Stores with the same address are one node. The last one inserted into the map wins: the
        // running one, or else the newest.
        stores.order_by_key(|store| store.is_running());
        let by_address: BTreeMap<&str, &StoreMeta> =
            stores.into_iter().map(|store| (store.meta().address.as_str(), store.meta())).collect();

        let mut selected: Vec<&StoreMeta> = by_address.into_values().collect();
        selected.retain(|node| nodes.includes(Role::of(node.engine), |id| has_id(node, id)));
        selected.order_by_key(|node| node.id);
        selected
    }

    /// PD's record of a node, which TiUP finds by its address.
    /// TiUP: `pkg/cluster/api/pdapi.go:GetCurrentStore`.
    ///
    /// # Errors
    /// PD does not answer.
    pub fn record_of_node(&self, node: &StoreMeta) -> Result<Option<&StoreRecord>, Refusal> {
        if let Some(fault) = self.pd.silence() {
            return Err(Refusal::Pd(fault));
        }
        let at_address =
            self.pd.stores().values().filter(|record| record.meta.address == node.address);
        // A store in service is preferred to a Tombstone that had the address before.
        Ok(at_address.max_by_key(|record| record.state != StoreState::Tombstone))
    }

    /// Starts the job of a command that has passed its check, and forgets the finished jobs.
    pub(super) fn begin_tiup(&mut self, command: &TiupCommand, cause: EventId) {
        let plan = self.plan_tiup(command).expect("the command was checked");
        self.tiup.jobs.retain(|_, job| job.result.is_none());
        self.run_job(TiupJob {
            action: command.action.clone(),
            output: Vec::new(),
            skipped: plan.skipped,
            result: None,
            cause,
            steps: plan.steps.into(),
            since: self.ctx.now,
            restore: Vec::new(),
            leaders: 0,
        });
    }

    /// Continues the waiting job that the event `cause` has started. If the job ends, that is
    /// emitted as an event, because its command has already returned.
    pub(super) fn resume_tiup(&mut self, cause: EventId) {
        let Some(job) = self.tiup.jobs.remove(&cause) else { return };
        let action = job.action.name();
        self.run_job(job);
        if let Some(result) = self.tiup.jobs[&cause].result.clone() {
            let error = result.err().map(Box::new);
            self.ctx.emit(EventKind::TiupEnded { action, error }, [cause]);
        }
        self.arm_pd();
    }

    /// Runs a job until it has to wait, and schedules its next poll. If it ends instead, stores its
    /// result and restores PD's settings.
    fn run_job(&mut self, mut job: TiupJob) {
        match self.run_steps(&mut job) {
            Ok(Progress::Waiting) => self.ctx.schedule(POLL_MS, Scheduled::TiupDue(job.cause)),
            ended => {
                job.result = Some(ended.map(drop));
                for setting in std::mem::take(&mut job.restore) {
                    if let Err(error) = self.attempt(PdCommand::Set(setting), job.cause) {
                        job.output.push(format!("failed decreasing schedule limit: {error}"));
                    }
                }
            }
        }
        self.tiup.jobs.insert(job.cause, job);
    }

    /// Runs a job's steps until one has to wait or fails. With `--force`, errors are only printed,
    /// except that of removing Tombstones.
    fn run_steps(&mut self, job: &mut TiupJob) -> Result<Progress, Refusal> {
        while let Some(mut step) = job.steps.pop_front() {
            match self.run_step(&mut step, job) {
                Ok(Progress::Done) => {}
                Ok(Progress::Waiting) => {
                    job.steps.push_front(step);
                    return Ok(Progress::Waiting);
                }
                Err(error) if job.action.is_forced() && step != Step::RemoveTombstone => {
                    job.output.push(format!("Ignored: {error}"));
                }
                Err(error) => return Err(error),
            }
            job.since = self.ctx.now;
        }
        Ok(Progress::Done)
    }
}
