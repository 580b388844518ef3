//! Runs the steps of TiUP's jobs; a *job* is one running TiUP command. The steps change the cluster
//! only through commands that an operator has, too. A step that has to wait is polled again.

use super::TiupJob;
use crate::base::ids::{EventId, Millis, PdMemberId, SECOND, StoreId};
use crate::base::release::Release;
use crate::base::store::{StoreMeta, StoreState};
use crate::cluster::Cluster;
use crate::proto::command::{Command, MemberKey, PdCommand, Scheduler};
use crate::proto::fault::Node;
use crate::proto::refusal::{Refusal, StartFault};
use crate::proto::setting::Setting;
use crate::proto::tiup::{NewNode, TiupFault, host_and_port, node_id};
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
pub(super) enum Step {
    Stop(Vec<StoreId>),
    Start(Vec<StoreId>),
    AwaitUp(Vec<StoreId>),
    /// The time that a process needs to restart.
    Pause,
    StopPd(Vec<PdMemberId>),
    StartPd(Vec<PdMemberId>),
    /// Deploys and starts a new member.
    JoinPd(PdMemberId),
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
    /// Raises PD's schedule limits until the job ends.
    RaiseLimits,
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
    /// Rewrites the nodes' configuration, which only needs their machines to be reachable.
    RefreshConfig(Vec<StoreId>),
}

pub(super) enum Progress {
    Done,
    Waiting,
}

/// Runs `run` for all items, and returns the first error. TiUP handles the nodes of a component in
/// parallel, so one error does not stop the others.
fn in_parallel<T>(items: &[T], run: impl FnMut(&T) -> Result<(), Refusal>) -> Result<(), Refusal> {
    let results: Vec<_> = items.iter().map(run).collect();
    results.into_iter().collect()
}

impl Cluster {
    /// Runs one step of a job, or polls it again. Returns whether it is done, or has to wait.
    pub(super) fn run_step(
        &mut self,
        step: &mut Step,
        job: &mut TiupJob,
    ) -> Result<Progress, Refusal> {
        let cause = job.cause;
        let waited = self.ctx.now.since(job.since);
        // `late` is a node that is not up yet.
        let await_start = |late: Option<String>| match late {
            None => Ok(Progress::Done),
            Some(_) if waited < START_TIMEOUT_MS => Ok(Progress::Waiting),
            Some(node) => Err(TiupFault::StartTimeout(node).into()),
        };
        match step {
            Step::Stop(ids) => in_parallel(ids, |id| self.stop_node(*id, job))?,
            Step::Start(ids) => in_parallel(ids, |id| self.start_node(*id, job))?,
            Step::AwaitUp(ids) => {
                let late = ids.iter().find(|id| !self.node(**id).is_running());
                return await_start(late.map(|id| self.node_id(*id)));
            }
            Step::AwaitPd if self.pd.members().has_majority() && !self.pd.has_leader() => {
                return await_start(self.pd.members().running().next().map(PdMemberId::address));
            }
            Step::Pause if waited == 0 => return Ok(Progress::Waiting),
            Step::AwaitPd | Step::Pause => {}
            Step::StopPd(members) => self.stop_pd(members, job)?,
            Step::StartPd(members) => self.start_pd(members, job)?,
            Step::JoinPd(member) => {
                job.output.push(format!("Starting instance {}", member.address()));
                self.pd.add_member(*member);
            }
            Step::DeletePd(member) => return self.delete_pd(*member, waited, cause),
            Step::DestroyPd(member) => {
                self.stop_pd(&[*member], job)?;
                job.output.push(format!("Destroying instance {}", member.address()));
                self.pd.undeploy_member(*member);
            }
            Step::SyncPd => self.pd.sync_next_leader(),
            Step::Install(release) => self.attempt(Command::SetKnobs(release.knobs()), cause)?,
            Step::RaiseLimits => self.raise_limits(job),
            Step::Evict { timeout_ms, .. } if !self.pd.has_leader() && waited < *timeout_ms => {
                return Ok(Progress::Waiting);
            }
            Step::Evict { id, .. } => self.evict(*id, job)?,
            Step::AwaitEvicted { id, timeout_ms } => {
                if 0 < job.leaders && self.leader_count(*id) != Some(0) {
                    if waited < *timeout_ms {
                        return Ok(Progress::Waiting);
                    }
                    let node = self.node_id(*id);
                    job.output.push(format!("Ignore evicting store leader from {node}, timed out"));
                }
            }
            Step::EndEviction(id) => self.end_eviction(*id, cause)?,
            Step::AwaitLeaders { id, last } => return Ok(self.await_leaders(*id, last, job)),
            Step::Delete(id) => {
                if let Some(store) = self.id_in_pd(*id)? {
                    self.attempt(PdCommand::DeleteStore(store), cause)?;
                }
            }
            Step::MarkScaledIn(ids) => {
                for id in ids {
                    self.tiup.scaled_in.insert(self.node(*id).meta().address.clone());
                }
            }
            Step::Destroy(id) => {
                self.stop_node(*id, job)?;
                job.output.push(format!("Destroying instance {}", self.node_id(*id)));
                self.attempt(Command::LoseDisk(*id), cause)?;
            }
            Step::Forget(ids) => ids.iter().for_each(|id| self.forget_node(*id)),
            Step::RemoveTombstone => self.erase_tombstones(cause)?,
            Step::Deploy(nodes) => in_parallel(nodes, |node| self.deploy(node, job))?,
            Step::RefreshConfig(ids) => self.reach(ids)?,
        }
        Ok(Progress::Done)
    }

    /// Checks and executes a command like [`Cluster::apply`], but as a part of the TiUP command
    /// `cause`, without an event of its own.
    pub(super) fn attempt(
        &mut self,
        command: impl Into<Command>,
        cause: EventId,
    ) -> Result<(), Refusal> {
        let command = command.into();
        self.admit(&command)?;
        self.carry_out(&command, cause);
        Ok(())
    }

    /// The store that is now on the machine of store `id`. It has another ID after a start on an
    /// empty disk.
    pub(super) fn node(&self, id: StoreId) -> &Store {
        let store = self.stores.get(&id).expect("no store leaves the simulation");
        match store.replaced_by() {
            Some(successor) if successor != id => self.node(successor),
            Some(_) | None => store,
        }
    }

    fn node_id(&self, id: StoreId) -> String {
        let meta = self.node(id).meta();
        node_id(meta.engine, &meta.address)
    }

    fn host(&self, id: StoreId) -> String {
        let (host, _port) = host_and_port(&self.node(id).meta().address);
        host.to_owned()
    }

    fn id_in_pd(&self, id: StoreId) -> Result<Option<StoreId>, Refusal> {
        Ok(self.record_of_node(self.node(id).meta())?.map(|record| record.meta.id))
    }

    /// Checks that TiUP reaches the machines of these stores. It runs next to PD.
    pub(in crate::cluster) fn reach(&self, ids: &[StoreId]) -> Result<(), Refusal> {
        match ids.iter().find(|id| !self.ctx.network.carries(**id, Node::Pd)) {
            Some(cut_off) => Err(TiupFault::Unreachable(self.host(*cut_off)).into()),
            None => Ok(()),
        }
    }

    /// Stops a store over SSH, unless it is already stopped.
    fn stop_node(&mut self, id: StoreId, job: &mut TiupJob) -> Result<(), Refusal> {
        self.reach(&[id])?;
        if !self.node(id).has_process() {
            return Ok(());
        }
        job.output.push(format!("Stopping instance {}", self.node_id(id)));
        self.attempt(Command::StopStores(vec![self.node(id).id()]), job.cause)
    }

    /// Starts a store over SSH, unless it already runs. If PD refuses it, this fails at once with
    /// PD's error, and not after TiUP's timeout.
    fn start_node(&mut self, id: StoreId, job: &mut TiupJob) -> Result<(), Refusal> {
        self.reach(&[id])?;
        // Another command may have destroyed the node since this one began.
        if self.tiup.removed.contains(&id) {
            return Err(Refusal::UnknownAddress(self.node_id(id)));
        }
        if self.node(id).has_process() {
            return Ok(());
        }
        job.output.push(format!("Starting instance {}", self.node_id(id)));
        self.attempt(Command::StartStores(vec![self.node(id).id()]), job.cause)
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
            self.attempt(PdCommand::ResignPdLeader, job.cause)?;
        }
        for member in &leaving {
            job.output.push(format!("Stopping instance {}", member.address()));
        }
        self.attempt(PdCommand::StopMembers(leaving), job.cause)
    }

    /// Starts those of PD's `members` that are stopped. Fails if one does not come up.
    fn start_pd(&mut self, members: &[PdMemberId], job: &mut TiupJob) -> Result<(), Refusal> {
        let stopped: Vec<PdMemberId> =
            self.pd.members().stopped().filter(|member| members.contains(member)).collect();
        for member in &stopped {
            job.output.push(format!("Starting instance {}", member.address()));
        }
        if !stopped.is_empty() {
            self.attempt(PdCommand::StartMembers(stopped), job.cause)?;
        }
        // A member that PD has deleted exits at once.
        match members.iter().find(|member| !self.pd.members().is_running(**member)) {
            Some(deleted) => Err(TiupFault::StartTimeout(deleted.address()).into()),
            None => Ok(()),
        }
    }

    /// Deletes a member of PD, unless it is already gone. A leader resigns at the first call, when
    /// `waited_ms` is 0, and is deleted at the next poll. TiUP: `pdapi.go:DelPD`.
    fn delete_pd(
        &mut self,
        member: PdMemberId,
        waited_ms: u64,
        cause: EventId,
    ) -> Result<Progress, Refusal> {
        if self.pd.leader() == Some(member) && waited_ms == 0 {
            self.attempt(PdCommand::ResignPdLeader, cause)?;
            return Ok(Progress::Waiting);
        }
        if self.pd.members().all().any(|other| other == member) {
            self.attempt(PdCommand::DeleteMember(MemberKey::Name(member)), cause)?;
        }
        Ok(Progress::Done)
    }

    pub(super) fn new_store(&self, node: &NewNode) -> StoreMeta {
        let NewNode { engine, address, labels } = node.clone();
        StoreMeta { id: self.pd.next_store_id(), engine, address, labels }
    }

    /// Adds a store to the topology and starts it. TiUP saves the topology first, so a node that PD
    /// refuses stays in it.
    fn deploy(&mut self, node: &NewNode, job: &mut TiupJob) -> Result<(), Refusal> {
        let meta = self.new_store(node);
        if self.stores.contains_key(&meta.id) {
            return Err(StartFault::Exists(meta.id).into());
        }
        self.place_store(&meta);
        self.pd.reserve_id(meta.id.0);
        self.start_node(meta.id, job)
    }

    /// Removes a node from the topology, with every store that has had its address.
    fn forget_node(&mut self, id: StoreId) {
        let address = self.node(id).meta().address.clone();
        let at_address = self.stores.values().filter(|store| store.meta().address == address);
        self.tiup.removed.extend(at_address.map(Store::id));
        self.tiup.scaled_in.remove(&address);
    }

    /// Runs `store remove-tombstone`, and fails if PD keeps any because they still have Regions.
    fn erase_tombstones(&mut self, cause: EventId) -> Result<(), Refusal> {
        self.attempt(PdCommand::RemoveTombstone, cause)?;
        let remaining =
            self.pd.stores().values().filter(|record| record.state == StoreState::Tombstone);
        let remaining: Vec<StoreId> = remaining.map(|record| record.meta.id).collect();
        if remaining.is_empty() { Ok(()) } else { Err(Refusal::TombstonesHoldRegions(remaining)) }
    }

    /// Raises PD's leader and Region schedule limits for a rolling restart, and notes the old
    /// values for the end of the job. Even a limit that an operator has set to 0 is raised.
    /// TiUP: `operation/upgrade.go:increaseScheduleLimit`.
    fn raise_limits(&mut self, job: &mut TiupJob) {
        let config = *self.pd.config();
        // A limit grows by `step`, up to twice `step`. A higher limit stays as it is.
        let mut raise = |setting: fn(u64) -> Setting, old: u64, step: u64| {
            let new = old.saturating_add(step).min(2 * step).max(old);
            if self.attempt(PdCommand::Set(setting(new)), job.cause).is_ok() {
                job.restore.push(setting(old));
            }
        };
        raise(Setting::LeaderScheduleLimit, config.leader_schedule_limit, 32);
        raise(Setting::RegionScheduleLimit, config.region_schedule_limit, 512);
    }

    /// The number of leaders on a store; `None` if it does not answer. TiUP reads the store's own
    /// metrics, not PD's count. TiUP: `spec/tikv.go:genLeaderCounter`.
    fn leader_count(&self, id: StoreId) -> Option<usize> {
        let store = self.node(id);
        let answers = store.is_running() && !self.is_paused(id) && self.reach(&[id]).is_ok();
        answers.then(|| store.peers().filter(|peer| peer.is_leader()).count())
    }

    /// Starts to evict a store's leaders before its restart, and notes in the job how many it had.
    /// TiUP: `spec/tikv.go:PreRestart`, `pdapi.go:EvictStoreLeader`.
    fn evict(&mut self, id: StoreId, job: &mut TiupJob) -> Result<(), Refusal> {
        let count = self.leader_count(id).ok_or_else(|| TiupFault::NoLeaderCount(self.host(id)))?;
        job.leaders = 0;
        let Some(store) = self.id_in_pd(id)? else { return Ok(()) };
        if count == 0 {
            return Ok(());
        }
        job.leaders = count;
        job.output.push(format!("Evicting {count} leaders from store {}...", self.node_id(id)));
        self.attempt(PdCommand::AddScheduler(Scheduler::EvictLeader(store)), job.cause)
    }

    /// Removes a store's evict-leader scheduler, even one that an operator has added.
    /// TiUP: `pdapi.go:RemoveStoreEvict`.
    fn end_eviction(&mut self, id: StoreId, cause: EventId) -> Result<(), Refusal> {
        let store = self.id_in_pd(id)?.ok_or_else(|| TiupFault::NoStore(self.node_id(id)))?;
        match self.attempt(PdCommand::RemoveScheduler(Scheduler::EvictLeader(store)), cause) {
            Err(Refusal::SchedulerNotFound) => Ok(()),
            other => other,
        }
    }

    /// Waits until a restarted store has two thirds of its leaders back, as long as they keep
    /// coming.
    /// `last` keeps the count of the previous poll, and when it last changed.
    /// TiUP: `pdapi.go:RecoverStoreLeader`.
    fn await_leaders(
        &self,
        id: StoreId,
        last: &mut Option<(usize, Millis)>,
        job: &TiupJob,
    ) -> Progress {
        let now = self.ctx.now;
        let count = self.leader_count(id).unwrap_or_default();
        let changed_at = match *last {
            Some((last_count, changed_at)) if last_count == count => changed_at,
            Some(_) | None => now,
        };
        *last = Some((count, changed_at));

        let has_enough = job.leaders < MIN_LEADERS_TO_AWAIT || count >= job.leaders * 2 / 3;
        let gives_up = now.since(changed_at) >= LEADERS_STALLED_MS
            || now.since(job.since) >= LEADERS_TIMEOUT_MS;
        if has_enough || gives_up { Progress::Done } else { Progress::Waiting }
    }
}
