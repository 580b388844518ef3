//! Runs the steps of TiUP's jobs; a *job* is one running TiUP command. The steps change the cluster
//! only through commands that an operator has, too. A step that has to wait is polled again.

use super::TiupJob;
use crate::base::ids::{EventId, Millis, PdMemberId, SECOND, StoreId};
use crate::base::release::Release;
use crate::base::store::{StoreMeta, StoreState};
use crate::cluster::Cluster;
use crate::proto::command::{Command, MemberKey, PdCommand, Scheduler};
use crate::proto::fault::Node;
use crate::proto::refusal::{Refusal, StartError};
use crate::proto::tiup::{NewNode, TiupError, host_and_port, node_id};
use crate::tikv::raftstore::Store;

/// How long a process may take to open its port. TiUP: `--wait-timeout`.
const START_TIMEOUT_MS: u64 = 120 * SECOND;

/// After a restart, TiUP waits for a store's leaders only if it had at least so many.
const MIN_LEADERS_TO_AWAIT: usize = 200;
/// TiUP stops waiting for them if their number has not changed for so long.
const LEADERS_STALLED_MS: u64 = 10 * SECOND;
/// It stops waiting in any case after so long.
const LEADERS_TIMEOUT_MS: u64 = 400 * SECOND;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum TiupStep {
    Stop(Vec<StoreId>),
    Start(Vec<StoreId>),
    AwaitUp(Vec<StoreId>),
    /// The time that a process needs to restart.
    Pause,
    StopPd(Vec<PdMemberId>),
    StartPd(Vec<PdMemberId>),
    /// Deploys and starts a new member on a host.
    JoinPd(PdMemberId, String),
    /// Asks PD to delete a member, which first hands over if it leads.
    DeletePd(PdMemberId),
    /// Stops a member, deletes its data, and removes it from the topology.
    DestroyPd(PdMemberId),
    /// In a rolling restart, a follower takes over.
    SyncPd,
    /// Waits for an election, if one is under way.
    AwaitPd,
    /// Switches all processes to a release.
    Install(Release),
    /// Runs the operator's script on a node's machine before its restart. TiUP connects even if
    /// there is no script. TiUP: `operation/upgrade.go:upgradeInstance`.
    RunPreRestartScript(StoreId),
    /// Adds an evict-leader scheduler for a store.
    Evict {
        id: StoreId,
        timeout_ms: u64,
    },
    AwaitEvicted {
        id: StoreId,
        timeout_ms: u64,
    },
    EndEviction(StoreId),
    /// Waits for a restarted store to get its leaders back. `last` is the number that it had at the
    /// last poll, and since when.
    AwaitLeaders {
        id: StoreId,
        last: Option<(usize, Millis)>,
    },
    /// Asks PD to take the store offline.
    Delete(StoreId),
    MarkScaledIn(Vec<StoreId>),
    /// Stops the process and deletes its data.
    Destroy(StoreId),
    /// Removes nodes from the topology.
    Forget(Vec<StoreId>),
    RemoveTombstone,
    Deploy(Vec<NewNode>),
    /// Rewrites the configuration of these stores and of PD, which only needs their machines to be
    /// reachable.
    RefreshConfig(Vec<StoreId>),
}

impl TiupStep {
    /// Whether an error in this step ends even a command with `--force`.
    pub(super) fn must_succeed(&self) -> bool {
        matches!(self, TiupStep::RunPreRestartScript(_) | TiupStep::RemoveTombstone)
    }
}

pub(super) enum StepStatus {
    Done,
    Waiting,
}

/// Runs `run` for all items, and returns the first error. TiUP handles the nodes of a component in
/// parallel, so one error does not stop the others.
fn run_in_parallel<T>(
    items: &[T],
    run: impl FnMut(&T) -> Result<(), Refusal>,
) -> Result<(), Refusal> {
    let results: Vec<_> = items.iter().map(run).collect();
    results.into_iter().collect()
}

impl Cluster {
    /// Runs one step of a job, or polls it again. Returns whether it is done, or has to wait.
    pub(super) fn run_step(
        &mut self,
        step: &mut TiupStep,
        job: &mut TiupJob,
    ) -> Result<StepStatus, Refusal> {
        let cause = job.cause;
        let waited_ms = self.ctx.now.since(job.step_started);
        // Waits for a node that is not up yet, if there is one, until the start times out.
        let await_start = |node_not_up: Option<String>| match node_not_up {
            None => Ok(StepStatus::Done),
            Some(_) if waited_ms < START_TIMEOUT_MS => Ok(StepStatus::Waiting),
            Some(node) => Err(TiupError::StartTimeout(node).into()),
        };
        match step {
            TiupStep::Stop(ids) => run_in_parallel(ids, |id| self.stop_node(*id, job))?,
            TiupStep::Start(ids) => run_in_parallel(ids, |id| self.start_node(*id, job))?,
            TiupStep::AwaitUp(ids) => {
                let not_up = ids.iter().find(|id| !self.current_store(**id).is_running());
                return await_start(not_up.map(|id| self.node_id(*id)));
            }
            // Without a majority no election can succeed, so there is nothing to wait for.
            TiupStep::AwaitPd if self.pd.members().has_majority() && !self.pd.has_leader() => {
                let member = self.pd.members().running().next();
                return await_start(member.map(|member| self.pd_address(member)));
            }
            // A pause lasts for one poll.
            TiupStep::Pause if waited_ms == 0 => return Ok(StepStatus::Waiting),
            TiupStep::AwaitPd | TiupStep::Pause => {}
            TiupStep::StopPd(members) => {
                self.stop_pd(members, job)?;
                self.pd.members().check_tiup_reaches(members.iter().copied())?;
            }
            TiupStep::StartPd(members) => self.start_pd(members, job)?,
            TiupStep::JoinPd(member, host) => self.join_pd(*member, host, job),
            TiupStep::DeletePd(member) => return self.delete_pd(*member, waited_ms, cause),
            TiupStep::DestroyPd(member) => self.destroy_pd(*member, job)?,
            TiupStep::SyncPd => self.pd.sync_next_leader(),
            TiupStep::Install(release) => {
                self.run_subcommand(Command::SetBehaviors(release.behaviors()), cause)?
            }
            TiupStep::RunPreRestartScript(id) => self.check_ssh_reachable(&[*id])?,
            // TiUP: `utils/retry.go:Retry`, called by `pdapi.go:WaitLeader`.
            TiupStep::Evict { timeout_ms: 0, .. } => return Err(TiupError::ZeroTimeout.into()),
            // Only PD's leader can add the evict-leader scheduler.
            TiupStep::Evict { timeout_ms, .. }
                if !self.pd.has_leader() && waited_ms < *timeout_ms =>
            {
                return Ok(StepStatus::Waiting);
            }
            TiupStep::Evict { id, .. } => self.evict_leaders(*id, job)?,
            TiupStep::AwaitEvicted { id, timeout_ms } => {
                if job.leaders_before_eviction > 0 && self.leader_count(*id) != Some(0) {
                    if waited_ms < *timeout_ms {
                        return Ok(StepStatus::Waiting);
                    }
                    let node = self.node_id(*id);
                    job.output.push(format!("Ignore evicting store leader from {node}, timed out"));
                }
            }
            TiupStep::EndEviction(id) => self.end_eviction(*id, cause)?,
            TiupStep::AwaitLeaders { id, last } => return Ok(self.await_leaders(*id, last, job)),
            TiupStep::Delete(id) => {
                if let Some(store) = self.id_in_pd(*id)? {
                    self.run_subcommand(PdCommand::DeleteStore(store), cause)?;
                }
            }
            TiupStep::MarkScaledIn(ids) => {
                for id in ids {
                    self.tiup.scaled_in.insert(self.current_store(*id).meta().address.clone());
                }
            }
            TiupStep::Destroy(id) => {
                self.stop_node(*id, job)?;
                job.output.push(format!("Destroying instance {}", self.node_id(*id)));
                self.run_subcommand(Command::LoseDisk(*id), cause)?;
            }
            TiupStep::Forget(ids) => ids.iter().for_each(|id| self.forget_node(*id)),
            TiupStep::RemoveTombstone => self.erase_tombstones(cause)?,
            TiupStep::Deploy(nodes) => run_in_parallel(nodes, |node| self.deploy_node(node, job))?,
            TiupStep::RefreshConfig(ids) => {
                let members = self.pd.members();
                members.check_tiup_reaches(members.listed_by_tiup())?;
                self.check_ssh_reachable(ids)?;
            }
        }
        Ok(StepStatus::Done)
    }

    /// Checks and executes a command like [`Cluster::apply`], but as a part of the TiUP command
    /// `cause`, without an event of its own.
    pub(super) fn run_subcommand(
        &mut self,
        command: impl Into<Command>,
        cause: EventId,
    ) -> Result<(), Refusal> {
        let command = command.into();
        self.admit_command(&command)?;
        self.execute(&command, cause);
        Ok(())
    }

    /// The store that is now on the machine of store `id`. It has another ID after a start on an
    /// empty disk.
    pub(super) fn current_store(&self, id: StoreId) -> &Store {
        let store = self.stores.get(&id).expect("no store leaves the simulation");
        match store.replaced_by() {
            Some(successor) if successor != id => self.current_store(successor),
            Some(_) | None => store,
        }
    }

    fn node_id(&self, id: StoreId) -> String {
        let meta = self.current_store(id).meta();
        node_id(meta.engine, &meta.address)
    }

    fn host_name(&self, id: StoreId) -> String {
        let (host, _port) = host_and_port(&self.current_store(id).meta().address);
        host.to_owned()
    }

    /// The ID under which PD knows the node of store `id`; `None` if it has none at that address.
    fn id_in_pd(&self, id: StoreId) -> Result<Option<StoreId>, Refusal> {
        Ok(self.record_of_node(self.current_store(id).meta())?.map(|record| record.meta.id))
    }

    /// Checks that TiUP reaches the machines of these stores. It runs next to PD.
    pub(in crate::cluster) fn check_ssh_reachable(&self, ids: &[StoreId]) -> Result<(), Refusal> {
        let is_reached = |id: StoreId| {
            !self.current_store(id).has_lost_machine()
                && self.ctx.network.is_open_both_ways(id, Node::Pd)
        };
        match ids.iter().find(|id| !is_reached(**id)) {
            Some(unreached) => Err(TiupError::Unreachable(self.host_name(*unreached)).into()),
            None => Ok(()),
        }
    }

    /// Stops a store over SSH, unless it is already stopped.
    fn stop_node(&mut self, id: StoreId, job: &mut TiupJob) -> Result<(), Refusal> {
        self.check_ssh_reachable(&[id])?;
        if !self.current_store(id).has_process() {
            return Ok(());
        }
        job.output.push(format!("Stopping instance {}", self.node_id(id)));
        self.run_subcommand(Command::StopStores(vec![self.current_store(id).id()]), job.cause)
    }

    /// Starts a store over SSH, unless it already runs. If PD refuses it, this fails at once with
    /// PD's error, and not after TiUP's timeout.
    fn start_node(&mut self, id: StoreId, job: &mut TiupJob) -> Result<(), Refusal> {
        self.check_ssh_reachable(&[id])?;
        // Another command may have destroyed the node since this one began.
        if self.tiup.removed.contains(&id) {
            return Err(Refusal::UnknownAddress(self.node_id(id)));
        }
        if self.current_store(id).has_process() {
            return Ok(());
        }
        job.output.push(format!("Starting instance {}", self.node_id(id)));
        self.run_subcommand(Command::StartStores(vec![self.current_store(id).id()]), job.cause)
    }

    /// Stops members of PD. A leader gives up its lease first, so that another takes over at once.
    /// PD: `server/server.go:campaignLeader`.
    fn stop_pd(&mut self, members: &[PdMemberId], job: &mut TiupJob) -> Result<(), Refusal> {
        let (leaving, staying): (Vec<_>, Vec<_>) =
            self.pd.members().running().partition(|member| members.contains(member));
        if leaving.is_empty() {
            return Ok(());
        }
        let stops_leader = self.pd.leader().is_some_and(|leader| leaving.contains(&leader));
        if stops_leader && self.pd.is_serving() && !staying.is_empty() {
            self.run_subcommand(PdCommand::ResignPdLeader, job.cause)?;
        }
        for member in &leaving {
            job.output.push(format!("Stopping instance {}", self.pd_address(*member)));
        }
        self.run_subcommand(PdCommand::StopMembers(leaving), job.cause)
    }

    /// Starts those of PD's `members` that are stopped. Fails if one does not come up.
    fn start_pd(&mut self, members: &[PdMemberId], job: &mut TiupJob) -> Result<(), Refusal> {
        let mut stopped: Vec<PdMemberId> = self.pd.members().stopped().collect();
        stopped
            .retain(|member| members.contains(member) && self.pd.members().is_reachable(*member));
        for member in &stopped {
            job.output.push(format!("Starting instance {}", self.pd_address(*member)));
        }
        if !stopped.is_empty() {
            self.run_subcommand(PdCommand::StartMembers(stopped), job.cause)?;
        }
        self.pd.members().check_tiup_reaches(members.iter().copied())?;
        // A member that PD has deleted exits at once.
        match members.iter().find(|member| !self.pd.members().is_running(**member)) {
            Some(deleted) => Err(TiupError::StartTimeout(self.pd_address(*deleted)).into()),
            None => Ok(()),
        }
    }

    /// Starts a new member of PD on a `host`. It keeps its usual address if the host is `pd-N`, or
    /// has a member already.
    fn join_pd(&mut self, member: PdMemberId, host: &str, job: &mut TiupJob) {
        let names = self.places.pd_names();
        let has_member = self.pd.members().listed_by_tiup().any(|other| names.host(other) == host);
        if PdMemberId::from_name(host).is_none() && !has_member {
            let stores: Vec<&StoreMeta> = self.stores.values().map(Store::meta).collect();
            self.places.add_pd_member(member, host, &stores);
        }
        job.output.push(format!("Starting instance {}", self.pd_address(member)));
        self.pd.add_member(member, self.places.pd_names().host(member));
    }

    /// Stops a member of PD, and removes it from the topology. If its machine is gone, only
    /// `--force` removes it.
    fn destroy_pd(&mut self, member: PdMemberId, job: &mut TiupJob) -> Result<(), Refusal> {
        if let Err(error) = self.pd.members().check_tiup_reaches([member]) {
            if job.action.is_forced() {
                self.pd.undeploy_member(member);
            }
            return Err(error);
        }
        self.stop_pd(&[member], job)?;
        job.output.push(format!("Destroying instance {}", self.pd_address(member)));
        self.pd.undeploy_member(member);
        Ok(())
    }

    /// Deletes a member of PD, unless it is already gone. A leader resigns at the first call, when
    /// `waited_ms` is 0, and is deleted at the next poll. TiUP: `pdapi.go:DelPD`.
    fn delete_pd(
        &mut self,
        member: PdMemberId,
        waited_ms: u64,
        cause: EventId,
    ) -> Result<StepStatus, Refusal> {
        if self.pd.leader() == Some(member) && waited_ms == 0 {
            self.run_subcommand(PdCommand::ResignPdLeader, cause)?;
            return Ok(StepStatus::Waiting);
        }
        if self.pd.members().all().any(|other| other == member) {
            self.run_subcommand(PdCommand::DeleteMember(MemberKey::Name(member)), cause)?;
        }
        Ok(StepStatus::Done)
    }

    pub(super) fn new_store_meta(&self, node: &NewNode) -> StoreMeta {
        let NewNode { engine, address, labels } = node.clone();
        StoreMeta { id: self.pd.next_store_id(), engine, address, labels }
    }

    /// Adds a store to the topology and starts it. TiUP saves the topology first, so a node that PD
    /// refuses stays in it.
    fn deploy_node(&mut self, node: &NewNode, job: &mut TiupJob) -> Result<(), Refusal> {
        let meta = self.new_store_meta(node);
        if self.stores.contains_key(&meta.id) {
            return Err(StartError::Exists(meta.id).into());
        }
        self.place_store(&meta);
        self.pd.reserve_id(meta.id.0);
        self.start_node(meta.id, job)
    }

    /// Removes a node from the topology, with every store that has had its address.
    fn forget_node(&mut self, id: StoreId) {
        let address = self.current_store(id).meta().address.clone();
        let at_address = self.stores.values().filter(|store| store.meta().address == address);
        self.tiup.removed.extend(at_address.map(Store::id));
        self.tiup.scaled_in.remove(&address);
    }

    /// Runs `store remove-tombstone`, and fails if PD keeps any because they still have Regions.
    fn erase_tombstones(&mut self, cause: EventId) -> Result<(), Refusal> {
        self.run_subcommand(PdCommand::RemoveTombstone, cause)?;
        let remaining =
            self.pd.stores().values().filter(|record| record.state == StoreState::Tombstone);
        let remaining: Vec<StoreId> = remaining.map(|record| record.meta.id).collect();
        if remaining.is_empty() { Ok(()) } else { Err(Refusal::TombstonesHoldRegions(remaining)) }
    }

    /// The number of leaders on a store; `None` if it does not answer. TiUP reads the store's own
    /// metrics, not PD's count. TiUP: `spec/tikv.go:genLeaderCounter`.
    fn leader_count(&self, id: StoreId) -> Option<usize> {
        let store = self.current_store(id);
        let answers =
            store.is_running() && !self.is_paused(id) && self.check_ssh_reachable(&[id]).is_ok();
        answers.then(|| store.peers().filter(|peer| peer.is_leader()).count())
    }

    /// Starts to evict a store's leaders before its restart, and notes in the job how many it had.
    /// TiUP: `spec/tikv.go:PreRestart`, `pdapi.go:EvictStoreLeader`.
    fn evict_leaders(&mut self, id: StoreId, job: &mut TiupJob) -> Result<(), Refusal> {
        let count =
            self.leader_count(id).ok_or_else(|| TiupError::NoLeaderCount(self.host_name(id)))?;
        job.leaders_before_eviction = 0;
        // There is nothing to evict from a store that PD does not know, or that leads no Region.
        let Some(store) = self.id_in_pd(id)? else { return Ok(()) };
        if count == 0 {
            return Ok(());
        }
        job.leaders_before_eviction = count;
        job.output.push(format!("Evicting {count} leaders from store {}...", self.node_id(id)));
        self.run_subcommand(PdCommand::AddScheduler(Scheduler::EvictLeader(store)), job.cause)
    }

    /// Removes a store's evict-leader scheduler, even one that an operator has added.
    /// TiUP: `pdapi.go:RemoveStoreEvict`.
    fn end_eviction(&mut self, id: StoreId, cause: EventId) -> Result<(), Refusal> {
        let store = self.id_in_pd(id)?.ok_or_else(|| TiupError::NoStore(self.node_id(id)))?;
        match self.run_subcommand(PdCommand::RemoveScheduler(Scheduler::EvictLeader(store)), cause)
        {
            Err(Refusal::SchedulerNotFound) => Ok(()),
            other => other,
        }
    }

    /// Polls whether a restarted store has two thirds of its leaders back. The wait also ends if
    /// the number of leaders stops changing, or after a timeout. `last` holds the number at the
    /// previous poll and the time of its last change, and is updated here.
    /// TiUP: `pdapi.go:RecoverStoreLeader`.
    fn await_leaders(
        &self,
        id: StoreId,
        last: &mut Option<(usize, Millis)>,
        job: &TiupJob,
    ) -> StepStatus {
        let now = self.ctx.now;
        let count = self.leader_count(id).unwrap_or_default();
        let changed_at = match *last {
            Some((last_count, changed_at)) if last_count == count => changed_at,
            Some(_) | None => now,
        };
        *last = Some((count, changed_at));

        // TiUP does not wait for a store that had only few leaders.
        let has_enough = job.leaders_before_eviction < MIN_LEADERS_TO_AWAIT
            || count >= job.leaders_before_eviction * 2 / 3;
        let gives_up = now.since(changed_at) >= LEADERS_STALLED_MS
            || now.since(job.step_started) >= LEADERS_TIMEOUT_MS;
        if has_enough || gives_up { StepStatus::Done } else { StepStatus::Waiting }
    }
}
