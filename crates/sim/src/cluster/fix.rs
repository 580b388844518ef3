//! What an operator may do about the issues that the health check finds. These are candidates: they
//! become advice once they have helped in a copy of the cluster ([`super::advice`]).
//!
//! They are meant to be typed into a real cluster, so none gives up a copy of the data that can
//! still be reached, or started.

use super::Cluster;
use crate::base::ids::{RegionId, SECOND, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::release::PdCommands;
use crate::base::sorted::SortedSet;
use crate::base::store::{StoreState, StoreStatus};
use crate::diagnosis::recovery::{Recovery, RecoveryStep};
use crate::pd::stores::StoreRecord;
use crate::proto::command::{AddOperator, Command, PdCommand, RecoveryOptions};
use crate::proto::event::Subject;
use crate::proto::fault::{Links, Node};
use crate::proto::health::HealthIssue;
use crate::proto::refusal::PdFault;

/// What a fix may count on, and how far it may go.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Means {
    /// Stores that are stopped and have their disk can be started again. Otherwise they are lost.
    pub(super) stores_return: bool,
    /// What is left to the operator, since PD did not do it in time.
    pub(super) by_hand: SortedSet<Unfinished>,
}

/// Something that PD does by itself if it can.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Unfinished {
    /// Moving the peers of an Offline store elsewhere.
    Drain(StoreId),
    /// Replacing the lost peers of a region.
    Repair(RegionId),
}

/// A step towards a fix. Those that bring something back come first: they may be all that it takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum FixStep {
    StartPd,
    Restart(StoreId),
    Start(StoreId),
    /// Lets a Tombstone store register again: PD made it one although its replicas are needed.
    EraseTombstones,
    Heal(StoreId, Node),
    CancelDelete(StoreId),
    /// The same for a store that PD cannot empty: its peers have no place to go.
    Keep(StoreId),
    /// Deletes a region from PD that no store has any more.
    Forget(RegionId),
    /// Unsafe recovery, of all regions that have lost their majority.
    Recover,
    /// `store delete`: PD replaces the peers of a store that is lost.
    Delete(StoreId),
    RemovePeer(RegionId, StoreId),
}

impl FixStep {
    /// What PD may do by itself, so that the step is needless: it is given the time first.
    fn left_to_pd(self) -> Option<Unfinished> {
        match self {
            FixStep::Keep(store) => Some(Unfinished::Drain(store)),
            FixStep::RemovePeer(region, _) => Some(Unfinished::Repair(region)),
            FixStep::StartPd
            | FixStep::Restart(_)
            | FixStep::Start(_)
            | FixStep::EraseTombstones
            | FixStep::Heal(..)
            | FixStep::CancelDelete(_)
            | FixStep::Forget(_)
            | FixStep::Recover
            | FixStep::Delete(_) => None,
        }
    }
}

impl Cluster {
    /// The next commands that may fix these issues, to be carried out together; none where only
    /// time may help, or nothing.
    pub(super) fn fix(&self, issues: &[HealthIssue], means: &Means) -> Vec<Command> {
        // TiUP stops and starts stores by itself, and a command would race with it.
        if self.tiup().is_busy() {
            return Vec::new();
        }
        let mut steps = self.steps(issues, means.stores_return);
        steps.retain(|step| step.left_to_pd().is_none_or(|left| means.by_hand.contains(&left)));
        let commands = reconnect(&steps, self.ctx.knobs.pd_commands);
        if !commands.is_empty() {
            return commands;
        }
        let commands = self.enlarge_full_disks(issues);
        if !commands.is_empty() {
            return commands;
        }
        let commands = forget(&steps, self.ctx.knobs.pd_commands);
        if !commands.is_empty() {
            return commands;
        }
        if steps.contains(&FixStep::Recover) {
            return self.recover(means.stores_return);
        }
        let mut regions = SortedSet::new();
        let command = |step: FixStep| match step {
            FixStep::Delete(store) => Some(PdCommand::DeleteStore(store)),
            // A region has one operator at a time.
            FixStep::RemovePeer(region, store) => {
                let is_next = self.has_heard_all_leaders()
                    && self.pd.operator(region).is_none()
                    && regions.insert(region);
                is_next.then(|| AddOperator::RemovePeer { region, store }.into())
            }
            FixStep::StartPd
            | FixStep::Restart(_)
            | FixStep::Start(_)
            | FixStep::EraseTombstones
            | FixStep::Heal(..)
            | FixStep::CancelDelete(_)
            | FixStep::Keep(_)
            | FixStep::Forget(_)
            | FixStep::Recover => None,
        };
        let commands = steps.into_iter().filter_map(command).map(Command::Pd);
        // What PD refuses now it may accept at the next look.
        commands.filter(|command| self.check_command(command).is_ok()).collect()
    }

    /// What PD has not done about these issues, and an operator can do.
    pub(super) fn unfinished(
        &self,
        issues: &[HealthIssue],
        means: &Means,
    ) -> SortedSet<Unfinished> {
        let mut unfinished = SortedSet::new();
        let steps = self.steps(issues, means.stores_return);
        unfinished.extend(steps.into_iter().filter_map(FixStep::left_to_pd));
        unfinished
    }

    fn steps(&self, issues: &[HealthIssue], stores_return: bool) -> SortedSet<FixStep> {
        let mut steps = SortedSet::new();
        issues.iter().for_each(|issue| self.add_steps(issue, stores_return, &mut steps));
        // `store delete` does not help a Region that has lost its majority with the store.
        let deletes = |step: &FixStep| matches!(step, FixStep::Delete(_));
        if steps.iter().any(deletes) && self.recovery_of_stopped().is_needed() {
            steps.insert(FixStep::Recover);
        }
        steps
    }

    fn add_steps(&self, issue: &HealthIssue, stores_return: bool, steps: &mut SortedSet<FixStep>) {
        match issue {
            HealthIssue::PdSilent => steps
                .extend((self.pd.silence() == Some(PdFault::Stopped)).then_some(FixStep::StartPd)),
            // PD takes a region that it has read from its disk for newer. PD:
            // `region.go:PreCheckPutRegion`.
            HealthIssue::RefusedByPd { by, .. } => {
                steps.insert(FixStep::Forget(*by));
            }
            HealthIssue::UnknownToPd(_)
            | HealthIssue::DiskFull(_)
            | HealthIssue::RowsWithoutRegion
            | HealthIssue::Disagreement { .. }
            | HealthIssue::RecoveryRuns(_)
            | HealthIssue::OperatorUnderWay { .. } => {}
            // A resolve loop ends with the process only. TiKV: `raft_client.rs:start`.
            HealthIssue::LookedUpInVain { by, .. } => {
                steps.insert(FixStep::Restart(*by));
            }
            // PD marks an Offline store as Tombstone when its cache shows no region there. PD:
            // `cluster.go:checkStores`.
            HealthIssue::OfflineStoreAtRisk(store) => {
                steps.insert(FixStep::CancelDelete(*store));
            }
            HealthIssue::NoLeader { region, quorum_lost: false, .. }
            | HealthIssue::CannotCommit(region) => {
                self.enable_election(*region, steps);
            }
            HealthIssue::NoLeader { stopped, quorum_lost: true, .. } => {
                let stopped = stopped.iter().filter(|_| stores_return);
                let starts: Vec<FixStep> = stopped.filter_map(|store| self.start(*store)).collect();
                steps.extend(starts.is_empty().then_some(FixStep::Recover));
                steps.extend(starts);
            }
            HealthIssue::HeartbeatStale { store, .. } => {
                steps.extend(self.fix_silent_store(*store, stores_return));
            }
            HealthIssue::StoreNotUp { region, peer, status } => match status {
                // PD moves its peers to other stores, if there are any that can take them. PD:
                // `rule_checker.go:fixRulePeer`.
                Some(StoreStatus::Offline) => {
                    let returns = stores_return && self.can_return(peer.store);
                    let can_serve = returns || self.is_running(peer.store);
                    steps.extend(can_serve.then_some(FixStep::Keep(peer.store)));
                }
                Some(StoreStatus::Up | StoreStatus::Disconnected | StoreStatus::Down) => {
                    steps.extend(self.fix_silent_store(peer.store, stores_return));
                }
                // A store registers with PD when it starts. TiKV: `server/raft_server.rs:start`.
                None if self.is_running(peer.store) && !self.is_given_up(peer.store) => {
                    steps.insert(FixStep::Restart(peer.store));
                }
                None if stores_return && self.can_return(peer.store) => {
                    steps.insert(FixStep::Start(peer.store));
                }
                None | Some(StoreStatus::Tombstone) => {
                    steps.extend(self.fix_lost_peer(*region, *peer));
                }
            },
            HealthIssue::PeerDown { region, peer, .. } => {
                if self.is_destroyed(*region, *peer) {
                    return steps.extend(self.fix_lost_peer(*region, *peer));
                }
                // PD does not replace a peer that is down while its store reports.
                // PD: `rule_checker.go:isDownPeer`.
                let leader = self.leader_of(*region).map(|leader| leader.store());
                steps.extend(leader.and_then(|leader| {
                    let heal = FixStep::Heal(leader, Node::Store(peer.store));
                    let has_fault = self.ctx.network.has_fault(leader, peer.store);
                    self.fix_link(leader, peer.store).or(has_fault.then_some(heal))
                }));
            }
            HealthIssue::PeerPending { region, peer } => {
                let leader = self.leader_of(*region).map(|leader| leader.store());
                steps.extend(match self.is_destroyed(*region, *peer) {
                    true => self.fix_lost_peer(*region, *peer),
                    false => leader.and_then(|leader| self.fix_link(leader, peer.store)),
                });
            }
        }
    }

    /// At its end a recovery clears PD's region cache, and each leader reports within a minute. An
    /// operator has to wait for that, also where the recovery takes a little longer than here.
    fn has_heard_all_leaders(&self) -> bool {
        let stage = self.ctx.events.latest(Subject::Recovery);
        let changed = stage.map(|id| self.ctx.events.all()[id.0 as usize].at);
        changed.is_none_or(|at| at.after(90 * SECOND) <= self.ctx.now)
    }

    /// The member's store has destroyed it and refuses its id for good, so that no data is lost
    /// with it; only a peer with a larger id can take its place.
    /// TiKV: `fsm/store.rs:check_msg`.
    fn is_destroyed(&self, region: RegionId, peer: Peer) -> bool {
        self.stores.get(&peer.store).is_some_and(|store| {
            !store.has_peer_on_disk(region) && Some(peer.id) <= store.tombstone_of(region)
        })
    }

    /// A member that will never answer. Only a leader can remove it.
    fn fix_lost_peer(&self, region: RegionId, peer: Peer) -> Option<FixStep> {
        self.leader_of(region).map(|_| FixStep::RemovePeer(region, peer.store))
    }

    /// What brings a stopped store back with its replicas. PD does not let a Tombstone register,
    /// and takes it for a new store once the record is erased. See
    /// `docs/findings/live-store-tombstone.md`.
    fn start(&self, id: StoreId) -> Option<FixStep> {
        match self.can_return(id) {
            true => Some(FixStep::Start(id)),
            false => self.is_tombstone_by_mistake(id).then_some(FixStep::EraseTombstones),
        }
    }

    /// A store that PD has marked as Tombstone, with replicas that no recovery has replaced.
    fn is_tombstone_by_mistake(&self, id: StoreId) -> bool {
        let is_needed = self.stores.get(&id).is_some_and(|store| {
            !store.is_running() && !store.has_lost_disk() && store.replaced_by().is_none()
        });
        let state = self.pd.stores().get(&id).map(|record| record.state);
        is_needed
            && state == Some(StoreState::Tombstone)
            && !self.ctx.checker.replaced().contains(&id)
    }

    /// A store that PD has on record and does not hear.
    fn fix_silent_store(&self, id: StoreId, stores_return: bool) -> Option<FixStep> {
        let step = self.bring_back(id, stores_return);
        if step.is_some() || self.is_running(id) {
            return step;
        }
        let state = self.pd.stores().get(&id).map(|record| record.state);
        (state == Some(StoreState::Up)).then_some(FixStep::Delete(id))
    }

    /// What lets PD hear a store again, and gives up none of its peers.
    fn bring_back(&self, id: StoreId, stores_return: bool) -> Option<FixStep> {
        if self.is_paused(id) {
            return Some(FixStep::Restart(id));
        }
        if self.is_running(id) {
            return self.fix_link_to_pd(id);
        }
        (stores_return && self.can_return(id)).then_some(FixStep::Start(id))
    }

    /// A region without leader although a majority of its voters runs: an election takes seconds,
    /// unless no voter reaches enough others.
    fn enable_election(&self, region: RegionId, steps: &mut SortedSet<FixStep>) {
        let Some(members) = self.newest_region(region) else { return };
        let voters = members.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        let count = voters.clone().count();
        let stores = voters.map(|peer| peer.store);
        let running: Vec<StoreId> = stores.filter(|store| self.is_running(*store)).collect();
        let reached =
            |from: StoreId| running.iter().filter(|to| self.fix_link(from, **to).is_none()).count();
        if running.iter().any(|from| count < 2 * reached(*from)) {
            return;
        }
        let pairs = running.iter().flat_map(|a| running.iter().map(move |b| (*a, *b)));
        steps.extend(pairs.filter(|(a, b)| a <= b).filter_map(|(a, b)| self.fix_link(a, b)));
    }

    /// What keeps two running stores from talking to each other, if anything does.
    fn fix_link(&self, a: StoreId, b: StoreId) -> Option<FixStep> {
        let blacklists = |from: StoreId, to: StoreId| {
            self.stores.get(&from).is_some_and(|s| s.client().blacklist().any(|id| id == to))
        };
        let restart = [(a, b), (b, a)]
            .into_iter()
            .find(|(from, to)| self.is_paused(*from) || blacklists(*from, *to));
        if let Some((store, _)) = restart {
            return Some(FixStep::Restart(store));
        }
        let is_cut = a != b && !self.ctx.network.carries(a, b);
        is_cut.then_some(FixStep::Heal(a, Node::Store(b)))
    }

    fn fix_link_to_pd(&self, store: StoreId) -> Option<FixStep> {
        self.ctx.network.has_fault(store, Node::Pd).then_some(FixStep::Heal(store, Node::Pd))
    }

    /// The unsafe recovery that gives up every store that is stopped now.
    pub fn recovery_of_stopped(&self) -> Recovery {
        let snapshot = self.snapshot();
        Recovery::of(&snapshot, &snapshot.failed_stores())
    }

    /// Unsafe recovery, or what it needs first. PD waits for a report of each store that it has in
    /// service and that is not named, of TiFlash too: it fails at the timeout if one is missing.
    /// PD: `unsafe_recovery_controller.go:RemoveFailedStores`.
    fn recover(&self, stores_return: bool) -> Vec<Command> {
        let is_unheard = |record: &&StoreRecord| {
            record.state != StoreState::Tombstone
                && (!self.is_running(record.meta.id) || record.is_disconnected(self.ctx.now))
        };
        let unheard = self.pd.stores().values().filter(is_unheard).map(|record| record.meta.id);
        let mut steps = SortedSet::new();
        steps.extend(unheard.filter_map(|store| self.bring_back(store, stores_return)));
        if !steps.is_empty() && !self.pd.recovery().stage().is_running() {
            return reconnect(&steps, self.ctx.knobs.pd_commands);
        }
        let command = |step| {
            let (stores, auto_detect) = match step {
                RecoveryStep::CancelDelete(store) => return PdCommand::CancelDeleteStore(store),
                RecoveryStep::RemoveFailedStores(stores) => (stores, false),
                RecoveryStep::AutoDetect => (Vec::new(), true),
            };
            let options = RecoveryOptions::default();
            PdCommand::RemoveFailedStores { stores, auto_detect, timeout_s: None, options }
        };
        self.recovery_of_stopped().steps.into_iter().map(command).map(Command::Pd).collect()
    }

    /// A store that waits for PD is alive: it needs its links back, not a start or a recovery.
    fn is_running(&self, store: StoreId) -> bool {
        self.stores.get(&store).is_some_and(|store| store.has_process())
    }

    /// A recovery has replaced this store's peers: it must not come back with them.
    fn is_given_up(&self, store: StoreId) -> bool {
        self.ctx.checker.replaced().contains(&store)
    }

    /// Whether a stopped store can be started and brings its peers back.
    fn can_return(&self, id: StoreId) -> bool {
        // A store that cannot reach PD starts, and is refused only later.
        let is_fit = self.stores.get(&id).is_some_and(|store| {
            !store.has_lost_disk() && self.pd.check_put_store(store.meta()).is_ok()
        });
        is_fit && !self.is_given_up(id) && self.check_start(&[id]).is_ok()
    }

    /// The stopped stores that could be started again: whether they are lost, only the operator
    /// knows.
    pub(super) fn stopped_stores(&self) -> Vec<StoreId> {
        self.stores.keys().copied().filter(|store| self.start(*store).is_some()).collect()
    }
}

/// The commands that bring processes and links back.
fn reconnect(steps: &SortedSet<FixStep>, offered: PdCommands) -> Vec<Command> {
    let (mut stop, mut start, mut commands) = (Vec::new(), Vec::new(), Vec::new());
    let mut broken = SortedSet::new();
    for step in steps {
        match step {
            FixStep::EraseTombstones => commands.push(Command::Pd(PdCommand::RemoveTombstone)),
            FixStep::StartPd => commands.push(Command::Pd(PdCommand::StartPd)),
            FixStep::Restart(store) => {
                stop.push(*store);
                start.push(*store);
            }
            FixStep::Start(store) => start.push(*store),
            FixStep::Heal(store, node) => {
                broken.extend([(Node::Store(*store), *node), (*node, Node::Store(*store))]);
            }
            FixStep::CancelDelete(store) | FixStep::Keep(store) => {
                commands.push(Command::Pd(match offered < PdCommands::CancelDelete {
                    true => PdCommand::UpStore(*store),
                    false => PdCommand::CancelDeleteStore(*store),
                }));
            }
            FixStep::Forget(_)
            | FixStep::Recover
            | FixStep::Delete(_)
            | FixStep::RemovePeer(..) => {}
        }
    }
    commands.extend((!stop.is_empty()).then_some(Command::StopStores(stop)));
    commands.extend((!start.is_empty()).then_some(Command::StartStores(start)));
    commands.extend(heal(broken));
    commands
}

/// The commands that delete regions from PD: from its storage, or they are back when it starts
/// again, and from its cache. See `docs/findings/recovered-region-refused.md`.
/// Before 7.3 only the cache can be cleared.
fn forget(steps: &SortedSet<FixStep>, offered: PdCommands) -> Vec<Command> {
    let mut commands = Vec::new();
    for step in steps {
        if let FixStep::Forget(region) = step {
            if PdCommands::DeleteStoredRegion <= offered {
                commands.push(Command::Pd(PdCommand::DeleteRegionStorage(*region)));
            }
            commands.push(Command::Pd(PdCommand::DeleteRegionCache(*region)));
        }
    }
    commands
}

/// Heals these links, each of which is there in both directions, group by group.
fn heal(mut broken: SortedSet<(Node, Node)>) -> Vec<Command> {
    let mut commands = Vec::new();
    while let Some((first, _)) = broken.first().copied() {
        let of_first = broken.iter().filter(|(from, _)| *from == first);
        let to: Vec<Node> = of_first.map(|(_, to)| *to).collect();
        let has_all = |from: &Node| to.iter().all(|to| broken.contains(&(*from, *to)));
        let mut from: Vec<Node> = broken.iter().map(|(from, _)| *from).filter(has_all).collect();
        from.dedup();
        let is_healed = |a: &Node, b: &Node| from.contains(a) && to.contains(b);
        broken.retain(|(a, b)| !is_healed(a, b) && !is_healed(b, a));
        commands.push(Command::Heal(Some(Links { from, to, both_ways: true })));
    }
    commands
}
