//! PD's own leadership. One of its members leads, and keeps what heartbeats report in its memory.
//! The next leader begins with what is on disk: the records of stores and the regions' ranges,
//! epochs and members, but no region's leader, no operator and no recovery.
//! PD: `server/server.go:campaignLeader`, `server/cluster/cluster.go:LoadClusterInfo`.
//!
//! Left out: a sole surviving member may lag behind the others.

use crate::base::sorted::{SortedMap, SortedSet};
use std::sync::Arc;

use super::identity::{CLUSTER_ID, Identity};
use crate::base::ids::{EventId, MINUTE, Millis, RegionId, SECOND, StoreId};
use crate::base::region::{Peer, Region};
use crate::base::release::{StoreCounting, StoredRegions};
use crate::base::store::StoreState;
use crate::pd::Pd;
use crate::pd::checkers::merge_checker::MergeChecker;
use crate::pd::operators::operator::Operators;
use crate::pd::records::region_tree::{RegionInfo, RegionTree};
use crate::pd::records::stores::StoreTable;
use crate::pd::schedulers::balance_leader::BalanceLeader;
use crate::pd::schedulers::balance_region::BalanceRegion;
use crate::pd::unsafe_recovery::UnsafeRecovery;
use crate::proto::command::PdCommand;
use crate::proto::event::{EventKind, EventLog, RecoveryStage};
use crate::proto::refusal::Refusal;

/// How long PD is without a leader after the leader stops renewing its lease, or after a start:
/// until the old lease is over and another member has it. PD: `leader-lease`.
pub const LEASE_MS: u64 = 5 * SECOND;
/// How long PD is without a leader after the leader's process is killed: etcd has to elect a leader
/// before the lease can run out. PD 8.5.5 took 11 to 12 s in five trials.
pub const FAILOVER_MS: u64 = 11 * SECOND;
/// How long a leader that resigns leaves PD without one: the others need not wait for a lease.
pub const RESIGN_MS: u64 = SECOND;
/// The amount that `pd-recover --from-old-member` adds to the allocator of ids. PD:
/// `allocIDSafeGuard`.
pub const ALLOC_ID_SAFE_GUARD: u64 = 100_000_000;

/// After this long a new leader schedules, however few regions have reported. PD: `collectTimeout`.
const COLLECT_TIMEOUT_MS: u64 = 5 * MINUTE;
/// How often a new leader checks whether enough regions have reported.
/// PD: `runSchedulerCheckInterval`.
const COLLECT_CHECK_MS: u64 = 3 * SECOND;
/// The share of regions that must have reported, in tenths. PD: `CollectFactor`.
const COLLECT_TENTHS: u64 = 9;
/// A store's last heartbeat is written to disk this often. PD: `storePersistInterval`.
const PERSIST_INTERVAL_MS: u64 = 5 * MINUTE;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdState {
    /// It has a leader.
    Serving,
    /// An election is under way, and ends at this time.
    Electing(Millis),
    /// Some members run, but too few to elect a leader.
    NoMajority,
    /// None of its processes runs.
    Stopped,
    /// It runs, with the identity of another cluster: after the loss of its disks.
    ClusterIdMismatch,
}

/// PD's persistent storage. It keeps regions that the cache may have forgotten, and changes by
/// `pd-recover` that the running leader has not read.
#[derive(Clone, Debug, Default)]
pub(in crate::pd) struct PdStorage {
    regions: SortedMap<RegionId, Arc<Region>>,
    /// When stores were last heard from, up to five minutes behind.
    heartbeats: SortedMap<StoreId, Millis>,
    /// The command that has deleted the records of stores, until a new leader reads the disk.
    stores_deleted_by: Option<EventId>,
    /// Which cluster's metadata this is.
    pub(in crate::pd) identity: Identity,
    /// The ids of the clusters that `pd-recover` has replaced.
    pub(in crate::pd) replaced_clusters: Vec<u64>,
}

/// A new leader's wait for the heartbeats of most regions, before it schedules.
#[derive(Clone, Copy, Debug)]
pub(in crate::pd) struct Collecting {
    since: Millis,
    pub(in crate::pd) next_check: Millis,
}

impl PdStorage {
    /// The storage at the start of a run, which equals the cache.
    pub(in crate::pd) fn from_cache(stores: &StoreTable, regions: &RegionTree) -> PdStorage {
        let regions: SortedMap<_, _> =
            regions.iter().map(|info| (info.id(), info.region.clone())).collect();
        let heartbeats = stores.iter().filter_map(|(id, store)| Some((*id, store.last_heartbeat?)));
        PdStorage { regions, heartbeats: heartbeats.collect(), ..PdStorage::default() }
    }

    /// The empty storage of a new PD, after `cause` has destroyed the old one's disks.
    pub(in crate::pd) fn lost_by(cause: EventId) -> PdStorage {
        PdStorage {
            stores_deleted_by: Some(cause),
            identity: Identity::New,
            ..PdStorage::default()
        }
    }

    /// Persists the time of a store's heartbeat, at most every five minutes.
    pub(in crate::pd) fn save_heartbeat(&mut self, now: Millis, store: StoreId) {
        let persisted = self.heartbeats.entry(store).or_insert(now);
        if now.since(*persisted) > PERSIST_INTERVAL_MS {
            *persisted = now;
        }
    }

    /// Saves a region as its leader reported it, and deletes those that it has replaced.
    pub(in crate::pd) fn save_region(&mut self, region: Arc<Region>, evicted: &[RegionId]) {
        for id in evicted {
            self.regions.remove(id);
        }
        self.regions.insert(region.id, region);
    }

    pub(in crate::pd) fn delete_region(&mut self, region: RegionId) {
        self.regions.remove(&region);
    }
}

impl Pd {
    pub fn state(&self) -> PdState {
        self.state
    }

    /// Whether PD has a leader: without one it hears and answers nothing.
    pub fn is_serving(&self) -> bool {
        self.state == PdState::Serving
    }

    /// Whether TiDB gets the timestamps without which no transaction begins or commits. An orderly
    /// change of the leader does not count as an interruption.
    pub fn gives_timestamps(&self) -> bool {
        self.is_serving() || (self.is_handover && self.cluster_id == CLUSTER_ID)
    }

    /// Whether PD has a leader, even one with the ID of another cluster.
    pub(crate) fn has_leader(&self) -> bool {
        matches!(self.state, PdState::Serving | PdState::ClusterIdMismatch)
    }

    /// Whether the present leader has heard from enough regions to schedule.
    pub fn is_prepared(&self) -> bool {
        self.collecting.is_none()
    }

    /// Whether a store has reported to the present leader. Until then, PD shows its disk as `0B`.
    pub fn has_heard(&self, store: StoreId) -> bool {
        // `None` is less than any time. So under the first leader, which has no `elected_at`, every
        // known store counts as heard.
        self.stores.get(&store).is_some_and(|record| record.last_heartbeat >= self.elected_at)
    }

    /// The leader that PD shows for a Region. A running follower keeps the leaders that it knew
    /// when it takes over, and a member that has restarted knows none. PD: `pkg/syncer`.
    pub fn shown_leader(&self, info: &RegionInfo) -> Option<Peer> {
        let inherited = || info.region.peer(self.inherited_leaders.get(&info.region.id)?.id);
        info.leader.or_else(inherited)
    }

    /// Checks that PD can take a command. Those about its processes and disks need no leader.
    pub(in crate::pd) fn check_available(&self, command: &PdCommand) -> Result<(), Refusal> {
        let Some(error) = self.unavailable_reason() else { return Ok(()) };
        let needs_no_leader = matches!(
            command,
            PdCommand::StartPd
                | PdCommand::StartMembers(_)
                | PdCommand::StopMembers(_)
                | PdCommand::ForceNewPdCluster
                | PdCommand::ForceNewPdClusterOn(_)
                | PdCommand::LoseMemberMachines(_)
                | PdCommand::LosePdDisks
                | PdCommand::DeployPd
        );
        let stops_running_pd = *command == PdCommand::StopPd && self.state != PdState::Stopped;
        // `pd-recover` is meant for a leader with the wrong cluster id, which serves nothing else.
        let can_recover = command.is_recovery_tool() && self.has_leader();
        let is_possible = needs_no_leader || stops_running_pd || can_recover;
        if is_possible { Ok(()) } else { Err(Refusal::Pd(error)) }
    }

    /// Puts PD into the leaderless state `next`, and records what the next election needs: its
    /// cause, and the Regions' leaders, which running followers remember.
    pub(in crate::pd) fn lose_leader(
        &mut self,
        now: Millis,
        next: PdState,
        cause: EventId,
        events: &mut EventLog,
    ) {
        // If all members have stopped, nobody remembers the Regions' leaders any more.
        if next == PdState::Stopped {
            self.inherited_leaders = SortedMap::new();
        } else if self.is_serving() {
            let leaders = self.regions().filter_map(|info| Some((info.region.id, info.leader?)));
            self.inherited_leaders = leaders.collect();
        }

        // The next election is caused by the loss of the leader. If PD had none, as when it starts,
        // it is caused by the command itself.
        let election_cause = if self.is_serving() {
            events.emit(now, EventKind::PdLeaderLost, [cause])
        } else {
            cause
        };
        self.election_cause = Some(election_cause);

        self.state = next;
        self.is_synced = false;
        self.is_handover = false;
    }

    /// Lets the member that is being elected know the Regions' leaders, as a follower does that is
    /// fully synchronized. PD: `pkg/syncer`.
    pub(crate) fn sync_next_leader(&mut self) {
        self.is_synced = true;
        self.is_handover = true;
        self.members.choose_next_candidate();
    }

    /// `pd-recover --from-old-member` edits what is on disk; the running leader does not notice.
    /// PD: `tools/pd-recover/main.go:recoverFromOldMember`.
    pub(in crate::pd) fn recover_from_old_member(&mut self, cause: EventId) {
        self.storage.stores_deleted_by = Some(cause);
        self.ids.skip(ALLOC_ID_SAFE_GUARD);
    }

    /// When the election ends, or a new leader next checks whether it is prepared.
    pub(in crate::pd) fn leadership_due(&self) -> Option<Millis> {
        match self.state {
            PdState::Serving => self.collecting.map(|collecting| collecting.next_check),
            PdState::Electing(until) => Some(until),
            PdState::NoMajority | PdState::Stopped | PdState::ClusterIdMismatch => None,
        }
    }

    /// Completes an election that is due: the new leader starts from what is on disk.
    pub(in crate::pd) fn finish_election(&mut self, now: Millis, events: &mut EventLog) {
        let PdState::Electing(until) = self.state else { return };
        if now < until {
            return;
        }
        self.state = PdState::Serving;
        self.elected_at = Some(now);
        self.is_handover = false;
        let elected = events.emit(now, EventKind::PdLeaderElected, self.election_cause.take());

        self.forget_memory(now, elected, events);
        self.load_stores(now, events);
        self.load_regions();
        self.load_identity();
        // The new leader does not schedule until most regions have sent it a heartbeat.
        self.collecting = Some(Collecting { since: now, next_check: now.after(COLLECT_CHECK_MS) });
    }

    /// Drops all that only the last leader's memory held, including a running unsafe recovery.
    /// `elected` is the event of the new leader's election.
    fn forget_memory(&mut self, now: Millis, elected: EventId, events: &mut EventLog) {
        if self.recovery.stage() != RecoveryStage::Idle {
            let stage = RecoveryStage::Idle;
            let idle = EventKind::RecoveryStage { stage, step: 0, output: None };
            events.emit(now, idle, [elected]);
        }
        self.recovery = UnsafeRecovery::new(self.behaviors.clone());
        self.operators = Operators::default();
        self.limits = self.limits.restarted();
        self.schedulers.on_new_leader();
        self.balance_leader = BalanceLeader::new(now);
        self.balance_region = BalanceRegion::new(now);
        self.merge_checker = MergeChecker::for_new_leader(now);
        // The new leader knows of no blocked repair until it has checked the regions itself.
        for region in self.patrol.clear() {
            events.emit(now, EventKind::RepairUnblocked(region), [elected]);
        }
    }

    /// Loads the store records for a new leader. They are gone if `pd-recover` has deleted them, or
    /// the disks were lost.
    fn load_stores(&mut self, now: Millis, events: &mut EventLog) {
        if let Some(deleted_by) = self.storage.stores_deleted_by.take() {
            self.forget_stores(now, deleted_by, events);
        }

        // Some releases count a store's regions again only once a region heartbeat names the store.
        self.last_status.clear();
        self.uncounted = match self.behaviors.read() {
            StoreCounting::OnRegionHeartbeat => self.stores.keys().copied().collect(),
            StoreCounting::Continuous => SortedSet::new(),
        };

        // What the stores' heartbeats had reported is gone, except for the last persisted time.
        for (store, record) in &mut self.stores {
            record.last_heartbeat = self.storage.heartbeats.get(store).copied();
            record.region_count = 0;
            self.last_status.insert(*store, record.status(now));
        }
    }

    /// Drops all store records, which the event `deleted_by` has removed from PD's storage.
    fn forget_stores(&mut self, now: Millis, deleted_by: EventId, events: &mut EventLog) {
        for (store, record) in std::mem::take(&mut self.stores) {
            // The simulator remembers former Tombstones, to notice if one comes back. PD does not.
            if record.state == StoreState::Tombstone {
                self.once_tombstone.insert(store);
            }
            events.emit(now, EventKind::StoreForgotten(store), [deleted_by]);
        }
        self.storage.heartbeats.clear();
    }

    /// Fills a new leader's region cache from storage, or from the last leader if it was in sync.
    fn load_regions(&mut self) {
        let old_cache = std::mem::take(&mut self.regions);
        // Unsafe recovery clears the cache but not the storage, so the regions that it replaced are
        // loaded again here. In some releases any heartbeat may replace such a loaded region; in
        // the others, it makes PD refuse heartbeats with an older version.
        let replaceable = self.behaviors.is(StoredRegions::Replaceable);
        for region in self.storage.regions.values() {
            let info = match old_cache.get(region.id) {
                Some(synced) if self.is_synced => synced.clone(),
                Some(_) | None => {
                    // The storage has no region sizes, hence 0.
                    let stored = RegionInfo::unreported(region.clone(), 0);
                    RegionInfo { is_stored: true, replaceable, ..stored }
                }
            };
            // `put` skips a region that is older than one that it overlaps, as PD does.
            self.regions.put(info);
        }
    }

    /// Ends a new leader's wait for region heartbeats if enough have come, or the wait has timed
    /// out. Scheduling then begins. PD: `prepare_checker.go:check`.
    pub(in crate::pd) fn check_prepared(&mut self, now: Millis) {
        let Some(collecting) = self.collecting else { return };
        if now < collecting.next_check {
            return;
        }
        if now >= collecting.since.after(COLLECT_TIMEOUT_MS) || self.has_heard_enough() {
            self.collecting = None;
            self.patrol.resume(now);
        } else {
            let next_check = now.after(COLLECT_CHECK_MS);
            self.collecting = Some(Collecting { next_check, ..collecting });
        }
    }

    /// Whether nine in ten of all regions, and of those on each Up store, have reported.
    fn has_heard_enough(&self) -> bool {
        let mut reported = 0;
        let mut reported_on: SortedMap<StoreId, u64> = SortedMap::new();
        // PD learns a region's leader only from its heartbeat.
        for info in self.regions.iter().filter(|info| info.leader.is_some()) {
            reported += 1;
            for peer in &info.region.peers {
                *reported_on.entry(peer.store).or_default() += 1;
            }
        }

        let is_enough = |reported: u64, total: u64| reported * 10 >= total * COLLECT_TENTHS;
        let mut up_stores = self.stores.iter().filter(|(_, record)| record.state == StoreState::Up);
        is_enough(reported, self.regions.iter().len() as u64)
            && up_stores.all(|(store, _)| {
                let reported = reported_on.get(store).copied().unwrap_or(0);
                is_enough(reported, self.regions.count_on(*store))
            })
    }

    /// Former Tombstones whose records are gone. A store that comes back under such an id may hold
    /// majorities that a recovery has replaced.
    pub(crate) fn once_tombstone(&self) -> &SortedSet<StoreId> {
        &self.once_tombstone
    }

    /// Feeds PD's leadership, settings and storage into the run's fingerprint, a hash by which two
    /// runs are compared. The numbers and shifts only keep different states apart.
    pub(crate) fn digest_leadership(&self, fold: &mut impl FnMut(u64)) {
        fold(match self.state {
            PdState::Serving => 0,
            PdState::Stopped => 1,
            PdState::Electing(until) => 2 + until.0,
            PdState::NoMajority => u64::MAX - 1,
            PdState::ClusterIdMismatch => u64::MAX,
        });

        // PD's members, identity and settings.
        self.members.digest(fold);
        fold(u64::from(self.storage.stores_deleted_by.is_some()));
        self.digest_identity(fold);
        self.schedulers.digest(fold);
        self.config.digest_limits(fold);
        self.merge_checker.digest(&self.config, fold);
        fold(self.collecting.map_or(0, |collecting| 1 + collecting.since.0));

        // The persisted regions, and the stores' records and heartbeats.
        fold(self.storage.regions.len() as u64);
        for region in self.storage.regions.values() {
            fold(region.epoch.version << 32 ^ region.epoch.conf_ver);
        }
        fold(self.config.max_store_down_ms);
        for record in self.stores.values() {
            fold(u64::from(record.physically_destroyed) << 1 | u64::from(record.preparing));
        }
        for (store, time) in &self.storage.heartbeats {
            fold(store.0 << 40 ^ time.0);
        }
    }
}
