//! TiUP, the tool that deploys and operates the cluster.
//!
//! [`Tiup`] holds the *topology*, its list of deployed nodes. Each command runs as a [`TiupJob`]:
//! `plan` turns the command into steps, and `steps` runs them. A job that has to wait continues in
//! the background, as in a second terminal.
//!
//! TiUP runs next to PD, so it cannot reach a machine that is cut off from PD.

mod plan;
mod steps;

use std::collections::VecDeque;

use super::Cluster;
use crate::base::ids::{EventId, Millis, PdMemberId, SECOND, StoreId};
use crate::base::sorted::{SortedMap, SortedSet, StableSort};
use crate::base::store::{StoreMeta, StoreState};
use crate::pd::records::stores::StoreRecord;
use crate::proto::event::EventKind;
use crate::proto::refusal::Refusal;
use crate::proto::tiup::{NodeSelector, TiupAction, TiupCommand, TiupRole, has_node_id};
use crate::runtime::event_queue::Scheduled;
use crate::tikv::raftstore::Store;
use steps::{StepStatus, TiupStep};

/// How often a waiting job polls. TiUP: `pkg/cluster/spec/tikv.go:PreRestart`.
const POLL_MS: u64 = 2 * SECOND;

#[derive(Debug, Default)]
pub struct Tiup {
    /// Stores that have left the topology. All others are in it.
    removed: SortedSet<StoreId>,
    /// The addresses of nodes that were scaled in and not pruned yet. TiUP: `offline: true`.
    scaled_in: SortedSet<String>,
    /// The running jobs and the latest one, by the event of their command.
    jobs: SortedMap<EventId, TiupJob>,
}

/// One TiUP command, running or finished.
#[derive(Debug)]
pub struct TiupJob {
    pub action: TiupAction,
    /// The lines that it has printed so far.
    pub output: Vec<String>,
    /// Stores that an upgrade leaves out, although TiUP itself would fail at them.
    pub skipped: Vec<StoreId>,
    /// Lost nodes of PD that the job leaves out, although TiUP itself would contact them.
    pub skipped_pd: Vec<PdMemberId>,
    /// After a failed start, the stores that the job should have started and that are stopped.
    pub left_stopped: Vec<StoreId>,
    /// How it ended; `None` while it runs.
    pub result: Option<Result<(), Refusal>>,
    /// The event of its command.
    cause: EventId,
    steps: VecDeque<TiupStep>,
    /// When the current step began.
    step_started: Millis,
    /// How many leaders the current store had before their eviction.
    leaders_before_eviction: usize,
}

impl Tiup {
    pub fn is_busy(&self) -> bool {
        self.running_jobs() > 0
    }

    fn running_jobs(&self) -> usize {
        self.jobs.values().filter(|job| job.result.is_none()).count()
    }

    pub fn latest_job(&self) -> Option<&TiupJob> {
        self.jobs.values().next_back()
    }

    /// Whether the latest command has ended with an error.
    pub fn has_failed(&self) -> bool {
        self.latest_job().is_some_and(|job| matches!(job.result, Some(Err(_))))
    }

    /// Whether a store's node has left the topology, by `prune` or `scale-in --force`.
    pub fn has_removed(&self, store: StoreId) -> bool {
        self.removed.contains(&store)
    }

    /// Whether a node was scaled in, and waits for `prune`.
    pub fn is_scaled_in(&self, node: &StoreMeta) -> bool {
        self.scaled_in.contains(&node.address)
    }
}

impl Cluster {
    pub fn tiup(&self) -> &Tiup {
        &self.tiup
    }

    /// The selected stores of TiUP's topology, by ascending ID.
    pub fn tiup_nodes(&self, nodes: &NodeSelector) -> Vec<&StoreMeta> {
        let is_deployed = |store: &&Store| {
            store.replaced_by().is_none() && !self.tiup.removed.contains(&store.id())
        };
        let mut stores: Vec<&Store> = self.stores.values().filter(is_deployed).collect();
        // Several stores may have had the same address, but TiUP sees them as one node. The running
        // store represents it, or else the one with the highest ID. The sort puts that store last,
        // so that it overwrites the others in the map.
        stores.stable_sort_by_key(|store| store.is_running());
        let by_address: SortedMap<&str, &StoreMeta> =
            stores.into_iter().map(|store| (store.meta().address.as_str(), store.meta())).collect();

        let mut selected: Vec<&StoreMeta> = by_address.into_values().collect();
        selected.retain(|node| {
            nodes.includes(TiupRole::from_engine(node.engine), |id| has_node_id(node, id))
        });
        selected.stable_sort_by_key(|node| node.id);
        selected
    }

    /// PD's record of a node, which TiUP finds by its address.
    /// TiUP: `pkg/cluster/api/pdapi.go:GetCurrentStore`.
    ///
    /// # Errors
    /// PD does not answer.
    pub fn record_of_node(&self, node: &StoreMeta) -> Result<Option<&StoreRecord>, Refusal> {
        if let Some(fault) = self.pd.unavailable_reason() {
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
            skipped_pd: self.lost_pd_to_skip(command),
            left_stopped: Vec::new(),
            result: None,
            cause,
            steps: plan.steps.into(),
            step_started: self.ctx.now,
            leaders_before_eviction: 0,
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
        self.schedule_pd_timer();
    }

    /// Runs a job until it has to wait, and schedules its next poll. If it ends instead, stores its
    /// result.
    fn run_job(&mut self, mut job: TiupJob) {
        match self.run_steps(&mut job) {
            Ok(StepStatus::Waiting) => self.ctx.schedule(POLL_MS, Scheduled::TiupDue(job.cause)),
            ended => job.result = Some(ended.map(drop)),
        }
        self.tiup.jobs.insert(job.cause, job);
    }

    /// Runs a job's steps until one has to wait or fails. Returns whether the job is done or has to
    /// wait.
    fn run_steps(&mut self, job: &mut TiupJob) -> Result<StepStatus, Refusal> {
        while let Some(mut step) = job.steps.pop_front() {
            match self.run_step(&mut step, job) {
                Ok(StepStatus::Done) => {}
                Ok(StepStatus::Waiting) => {
                    job.steps.push_front(step);
                    return Ok(StepStatus::Waiting);
                }
                // With `--force`, TiUP prints most errors and goes on.
                Err(error) if job.action.is_forced() && !step.must_succeed() => {
                    job.output.push(format!("Ignored: {error}"));
                }
                Err(error) => {
                    if matches!(step, TiupStep::Start(_)) {
                        let unfinished_steps = [&step].into_iter().chain(&job.steps);
                        job.left_stopped = self.stores_left_stopped(unfinished_steps);
                    }
                    return Err(error);
                }
            }
            job.step_started = self.ctx.now;
        }
        Ok(StepStatus::Done)
    }

    /// The stores that these steps should start, but that have no process.
    fn stores_left_stopped<'a>(&self, steps: impl Iterator<Item = &'a TiupStep>) -> Vec<StoreId> {
        let mut stopped = Vec::new();
        for step in steps {
            let TiupStep::Start(ids) = step else { continue };
            let stores = ids.iter().map(|id| self.current_store(*id));
            stopped.extend(stores.filter(|store| !store.has_process()).map(Store::id));
        }
        stopped
    }
}
