//! The events of a run and their causes. Events are output only: no state is rebuilt from them.
//!
//! Every event lists the events that caused it. A cause is recorded by the code that emits the
//! event; none is guessed afterwards. So the events of a run form a graph, which the page's *Why?*
//! walks. [`EventKind`] lists all events, and [`EventLog`] stores them.

use std::ops::Deref;
use std::sync::Arc;

use crate::base::disk::{DiskSpace, DiskUsage};
use crate::base::ids::{EventId, Millis, PeerId, RegionId, StoreId, TableId};
use crate::base::region::{Peer, Region};
use crate::base::store::StoreStatus;
use crate::proto::command::Command;
use crate::proto::health::HealthIssue;
use crate::proto::invariant::Violation;
use crate::proto::message::{GetStoreError, PeerChange};
use crate::proto::refusal::Refusal;
use crate::proto::replication::DrState;

mod log;
mod log_file;
mod recovery;
mod repairs;
mod routine;

pub use log::{EventLog, EventSubject};
pub use log_file::LogFile;
pub use recovery::{ForceLeaderRefusal, RecoveryStage, StageOutput, VoteError};
pub use repairs::{BlockedReason, OperatorEnd, OperatorName};
pub use routine::RoutineWork;

/// An immutable record of something that happened. Repeated events, such as a failed address lookup
/// every five seconds, share their content and differ only in their time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub at: Millis,
    content: Arc<EventContent>,
}

/// An event without its time.
#[derive(Debug, PartialEq, Eq)]
pub struct EventContent {
    pub kind: EventKind,
    /// The events that caused it, nearest first. Empty for a user's command and for the start of
    /// the run.
    pub causes: Vec<EventId>,
}

impl Event {
    pub fn new(at: Millis, kind: EventKind, causes: Vec<EventId>) -> Event {
        Event { at, content: Arc::new(EventContent { kind, causes }) }
    }

    /// Shares the content of `earlier` if it is equal, to save memory.
    fn share_content(&mut self, earlier: &Event) {
        if self.content == earlier.content {
            self.content = Arc::clone(&earlier.content);
        }
    }
}

impl Deref for Event {
    type Target = EventContent;

    fn deref(&self) -> &EventContent {
        &self.content
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// A user's command was accepted.
    Commanded(Command),
    /// A long-running command of TiUP has ended.
    TiupEnded {
        /// The subcommand.
        action: &'static str,
        /// Why it failed, if it did.
        error: Option<Box<Refusal>>,
    },
    /// A store's process started, with empty caches.
    StoreStarted(StoreId),
    /// A store's process was started and cannot reach a leader of PD. It keeps trying.
    StoreWaitsForPd(StoreId),
    /// A store's process ended before it served, mostly because PD refused it.
    StoreStartFailed { store: StoreId, error: Box<Refusal> },
    /// PD refused a store's heartbeat. The store keeps running, and logs each refusal.
    StoreHeartbeatRefused {
        store: StoreId,
        /// Whether the store is a Tombstone. Otherwise PD has no record of it.
        is_tombstone: bool,
    },
    /// A store's process ended; its memory is gone.
    StoreStopped(StoreId, StopKind),
    /// A store's process panicked, as TiKV does, because a leader contradicts entries that the
    /// store's peer knows to be committed.
    StorePanicked {
        store: StoreId,
        /// The region with the conflicting log.
        region: RegionId,
        message: String,
    },
    /// A store's process stalls.
    StorePaused(StoreId),
    /// A stalled process continues.
    StoreResumed(StoreId),
    /// A stopped store's disk is gone.
    DiskLost(StoreId),

    /// A peer won an election.
    BecameLeader { region: RegionId, peer: Peer, term: u64 },
    /// Two leaders serve the keys of a Region, each with its own majority, because replicas that
    /// an operator has given up are running. Emitted once for each Region.
    SplitBrain { region: RegionId, store: StoreId, other: StoreId },
    /// A leader stepped down: it lost its quorum, or saw a higher term.
    SteppedDown {
        region: RegionId,
        peer: PeerId,
        store: StoreId,
        /// The peer's term afterwards.
        term: u64,
    },
    /// A region's leader applied a change of membership.
    MembershipChanged {
        /// The region afterwards.
        region: Arc<Region>,
        /// The applied changes; empty when a joint configuration was left.
        changes: Vec<PeerChange>,
        /// The region before.
        before: Arc<Region>,
    },
    /// A region's leader applied a split.
    RegionSplit {
        /// The original region, which keeps the last of the ranges.
        region: Arc<Region>,
        /// The regions that were split off, by range.
        new: Vec<Arc<Region>>,
        /// The leader's store.
        store: StoreId,
    },
    /// A region's leader applied a PrepareMerge: the region accepts no more writes.
    MergePrepared {
        /// The source, as it is from now on.
        region: Arc<Region>,
        target: RegionId,
        /// The leader's store.
        store: StoreId,
    },
    /// A region's leader applied a CommitMerge: the region has absorbed `source`.
    RegionsMerged {
        /// The target, afterwards.
        region: Arc<Region>,
        source: RegionId,
        /// The leader's store.
        store: StoreId,
    },
    /// A region's leader applied a RollbackMerge: the merge is cancelled.
    MergeRolledBack {
        /// The source, as it is from now on.
        region: Arc<Region>,
        /// The leader's store.
        store: StoreId,
    },
    /// PD gave a leader no ids for a split, since scheduling is halted while unsafe recovery runs.
    SplitRefused {
        region: RegionId,
        /// The leader's store.
        store: StoreId,
    },
    /// A store created a peer, from a leader's message or by order of unsafe recovery.
    PeerCreated { region: RegionId, peer: PeerId, store: StoreId },
    /// A leader gave up the snapshot that it was still generating for a member.
    SnapshotCanceled {
        region: RegionId,
        /// The leader's store.
        store: StoreId,
        /// The store that needs the snapshot.
        to: StoreId,
    },
    /// A peer received its region's data as a snapshot.
    SnapshotApplied {
        region: RegionId,
        store: StoreId,
        /// The log index the snapshot stands for.
        index: u64,
    },
    /// A peer was destroyed; a tombstone with its id stays on the store's disk.
    PeerDestroyed { region: RegionId, peer: PeerId, store: StoreId, why: DestroyReason },
    /// A leader's message reached a store that had destroyed this very peer, and was dropped for
    /// good: only a peer with a larger id can live here. Emitted once for each peer and term of the
    /// leader. TiKV: `fsm/store.rs:check_msg`.
    TombstoneRefused {
        region: RegionId,
        /// The peer that cannot be revived.
        peer: PeerId,
        store: StoreId,
    },
    /// Entries that had been committed are in no log that survives. Only an unsafe recovery may do
    /// this.
    EntriesLost {
        region: RegionId,
        /// First lost index.
        from: u64,
        /// Last lost index.
        to: u64,
    },

    /// A store learnt another's address.
    Resolved {
        store: StoreId,
        target: StoreId,
        address: String,
        /// Whether the address came from the store's cache instead of PD.
        cached: bool,
    },
    /// A request to PD failed in gRPC. It is retried, and other requests wait.
    /// TiKV: `sync_request`.
    PdRequestFailed {
        store: StoreId,
        target: StoreId,
        error: GetStoreError,
        /// The number of the attempt, out of eleven.
        attempt: u64,
    },
    /// A store asked PD for another's address and got none.
    ResolveFailed {
        store: StoreId,
        target: StoreId,
        /// The index of the connection between the two stores, from 0.
        conn: u8,
        /// PD's answer.
        error: GetStoreError,
        /// The raft client's reaction.
        verdict: ResolveVerdict,
        /// 1 for the first failure in a row on this connection, and 2 for every later one, so that
        /// the later events are equal and share their content.
        attempt: u64,
    },
    /// A connection was made and Raft messages flow.
    Connected { store: StoreId, target: StoreId, address: String },
    /// No process answered at the address within 5 s.
    ConnectTimedOut { store: StoreId, target: StoreId, address: String },
    /// An established connection broke.
    ConnectionAborted { store: StoreId, target: StoreId, address: String },
    /// A store informed its peers that another store cannot be reached.
    UnreachableBroadcast {
        /// The store whose peers were informed.
        store: StoreId,
        unreachable: StoreId,
    },

    /// A store's status in PD changed.
    StoreStatusChanged { store: StoreId, from: StoreStatus, to: StoreStatus },
    /// PD has no leader any more.
    PdLeaderLost,
    /// PD has a leader again. It has the state on disk, and has received no heartbeat yet.
    PdLeaderElected,
    /// PD came back without its record of a store, whatever the store's state was.
    StoreForgotten(StoreId),
    /// PD registered a store.
    StoreRegistered(StoreId),
    /// PD counts a new store as Serving: it has taken its share of regions.
    StoreServing(StoreId),
    /// A TiKV store has found its disk full, or no longer full.
    DiskUsageChanged {
        store: StoreId,
        /// The previous usage level.
        from: DiskUsage,
        space: DiskSpace,
    },
    /// PD has created an operator and does not send it, because it has no record of a store in it.
    OperatorNotSent { region: RegionId, store: StoreId },
    /// A tombstone's record stays: PD's region cache shows regions there.
    TombstoneKept(StoreId),
    /// A store that had lost its disk started as a new one, at the same address.
    StoreReplaced {
        /// The old ID, which is gone with the disk.
        store: StoreId,
        /// The new ID from PD.
        by: StoreId,
    },
    /// A tombstone's record was erased: PD no longer knows the id.
    StoreErased(StoreId),
    /// DR Auto-Sync entered a state. PD: `drSwitchTo…`.
    DrStateSwitched {
        state: DrState,
        /// The stores that may be sent Raft messages; empty means all.
        available: Vec<StoreId>,
    },
    /// A store learnt the new state of DR Auto-Sync, and sends to the available stores only.
    ReplicationUpdated {
        store: StoreId,
        /// The state; `None` in majority mode.
        state: Option<DrState>,
        /// The stores that it sends to; empty for all.
        available: Vec<StoreId>,
    },
    /// PD's `max-replicas` changed.
    MaxReplicasSet(u64),
    /// PD forgot every region; the cache fills again from region heartbeats.
    RegionCacheReset,
    /// PD rejects a region's heartbeats as stale, because it has loaded an overlapping region with
    /// a newer version from its storage. Emitted once for each such region.
    HeartbeatRefused {
        /// The region that reports.
        region: RegionId,
        /// The region that blocks the heartbeats.
        by: RegionId,
    },
    /// PD saw a new leader for a region.
    LeaderKnown {
        region: RegionId,
        /// The store that led before, as far as PD knew.
        from: Option<StoreId>,
        leader: Peer,
    },
    /// PD saw a member go down: its leader has not heard from it for ten minutes.
    PeerDown { region: RegionId, peer: Peer },
    /// PD created an operator for a region.
    OperatorCreated {
        region: RegionId,
        /// PD's description, e.g. `add-rule-peer`.
        name: OperatorName,
        /// Its steps in PD's words, e.g. `add learner peer 60001 on store 503`.
        steps: Vec<String>,
    },
    /// An operator ended.
    OperatorEnded {
        region: RegionId,
        /// PD's description.
        name: OperatorName,
        status: OperatorEnd,
    },
    /// A region does not fit its placement rules, and PD has no permitted way to repair it. Emitted
    /// once for each reason, not at each check.
    RepairBlocked { region: RegionId, peer: Peer, why: BlockedReason },
    /// The repair of a region is no longer blocked.
    RepairUnblocked(RegionId),

    /// Unsafe recovery entered a stage.
    RecoveryStage {
        stage: RecoveryStage,
        /// The round whose reports it waits for.
        step: u64,
        /// PD's output for the stage; `None` if a new leader of PD knows of no recovery.
        output: Option<Arc<StageOutput>>,
    },
    /// PD sent a store its plan for the stage.
    PlanSent {
        store: StoreId,
        /// The round of the plan.
        step: u64,
    },
    /// A store's report for the current round arrived at PD.
    StoreReported {
        store: StoreId,
        /// The round of the report.
        step: u64,
    },
    /// A peer did not become force leader.
    ForceLeaderRefused { region: RegionId, peer: PeerId, store: StoreId, why: ForceLeaderRefusal },
    /// A peer leads its region without a quorum, by order of unsafe recovery.
    ForceLeaderEntered {
        region: RegionId,
        peer: PeerId,
        store: StoreId,
        term: u64,
        /// A voter's store that was declared failed but is running: two leaders may exist then.
        failed_store_runs: Option<StoreId>,
    },
    /// A force leader became an ordinary peer again.
    ForceLeaderExited { region: RegionId, store: StoreId },
    /// A force leader proposed to demote failed members.
    DemotionProposed { region: RegionId, store: StoreId, changes: Vec<PeerChange> },
    /// A learner in the demotion list was passed over and stays a member (tikv#18458).
    LearnerSkipped { region: RegionId, peer: Peer },
    /// A learner sits on a live store that no longer has it, and PD did not list it for the
    /// demotion (pd#9624).
    OrphanIgnored { region: RegionId, peer: Peer },
    /// Unsafe recovery or `tikv-ctl` created an empty Region: the data in its range is lost.
    EmptyRegionCreated(Arc<Region>),

    /// A change of a table's TiFlash replicas was put off until the table's health check passes.
    ReplicaChangeHeld { table: TableId, count: u64, issues: Vec<HealthIssue> },
    /// TiDB created a table.
    TableCreated { table: TableId, name: String },
    /// TiDB dropped a table. Its keys and its TiFlash rule stay until garbage collection.
    TableDropped { table: TableId, name: String },
    /// TiDB requested splits of a table's regions. They take place if PD gives IDs for them.
    TableSplit {
        table: TableId,
        /// How many regions are split off.
        regions: u64,
    },
    /// TiDB's garbage collection deleted a dropped table's keys on every store, and its TiFlash
    /// rule.
    TableDestroyed {
        table: TableId,
        /// How many replicas the rule asked for; 0 where there was none.
        replicas: u64,
    },
    /// A table's TiFlash rule was written (count above 0) or deleted (0).
    ReplicaRuleSet { table: TableId, count: u64 },
    /// TiDB set a table's AVAILABLE to 1.
    TableAvailable(TableId),
    /// TiDB's poll found TiFlash replicas missing. Emitted only when the finding has changed.
    TableNotReady {
        table: TableId,
        /// Whether AVAILABLE is 1 already: it stays so, and queries are answered.
        available: bool,
        /// The replicas found, in basis points (1/10000) of those wanted.
        progress_bp: u64,
        /// The regions short of a replica.
        missing: Vec<RegionId>,
    },
    /// An invariant does not hold: a defect of this program, shown rather than hidden.
    InvariantBroken(Violation),
}

/// How a store's process ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopKind {
    /// It was told to stop, and has logged that.
    Signal,
    /// It crashed, or was killed.
    Abrupt,
}

/// Why a peer was destroyed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DestroyReason {
    /// It applied its own removal.
    Removed,
    /// It learnt from others that it is no longer a member (GC message).
    NotAMember,
    /// Unsafe recovery ordered it (tombstone).
    Recovery,
    /// Its region was merged into another.
    Merged,
}

/// A raft client's reaction to a failed address lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ResolveVerdict {
    /// It will ask again after a pause, and logged an error.
    RetryLoud,
    /// It will ask again after a pause, and logged a warning (the first in 60 s).
    RetryWarned,
    /// It will ask again after a pause, and logged nothing.
    RetryQuiet,
    /// It will not dial the store again until restart.
    Blacklisted,
}
