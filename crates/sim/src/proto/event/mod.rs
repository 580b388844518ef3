//! What has happened, and why. Events are output only: nothing is rebuilt from them.
//!
//! Every event names the events it follows from. A cause is recorded where the event is emitted,
//! by the code that knows it; none is guessed afterwards. So the events of a run form a graph,
//! whose walk is the page's *Why?*.

use std::ops::Deref;
use std::sync::Arc;

use crate::base::disk::{DiskSpace, DiskUsage};
use crate::base::ids::{EventId, Millis, PeerId, RegionId, StoreId, TableId};
use crate::base::region::{Peer, Region};
use crate::base::store::StoreStatus;
use crate::proto::command::Command;
use crate::proto::health::HealthIssue;
use crate::proto::invariant::Broken;
use crate::proto::message::{GetStoreError, PeerChange};
use crate::proto::refusal::Refusal;
use crate::proto::replication::DrState;

mod log;
mod log_file;
mod recovery;
mod repairs;

pub use log::{EventLog, Subject};
pub use log_file::LogFile;
pub use recovery::{ForceLeaderRefusal, RecoveryStage, StageOutput, VoteFault};
pub use repairs::{BlockedReason, OperatorEnd, OperatorName};

/// Something that has happened; final. Of events that repeat, such as a failed address lookup every
/// five seconds, only the time is kept for each: they share their content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub at: Millis,
    content: Arc<Content>,
}

/// What an event is, but for its time.
#[derive(Debug, PartialEq, Eq)]
pub struct Content {
    pub kind: EventKind,
    /// The events it follows from, nearest first. Empty for what needs no reason: a person's
    /// command, or the start of the run.
    pub causes: Vec<EventId>,
}

impl Event {
    pub fn new(at: Millis, kind: EventKind, causes: Vec<EventId>) -> Event {
        Event { at, content: Arc::new(Content { kind, causes }) }
    }

    /// Keeps the content once if it is that of an earlier event.
    fn share(&mut self, earlier: &Event) {
        if self.content == earlier.content {
            self.content = Arc::clone(&earlier.content);
        }
    }
}

impl Deref for Event {
    type Target = Content;

    fn deref(&self) -> &Content {
        &self.content
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// A person's command was accepted.
    Commanded(Command),
    /// A command of TiUP that had to wait has ended.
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
    /// PD has refused the heartbeat of a store that runs on, which logs that each time.
    StoreHeartbeatRefused {
        store: StoreId,
        /// Whether it is a Tombstone. Otherwise PD has no record of it.
        is_tombstone: bool,
    },
    /// A store's process ended; its memory is gone.
    StoreStopped(StoreId),
    /// A store's process panicked on a log that cannot be right, as TiKV does: a leader contradicts
    /// what this peer knows to be committed.
    StorePanicked {
        store: StoreId,
        /// The region whose log contradicts.
        region: RegionId,
        message: String,
    },
    /// A store's process stalls.
    StorePaused(StoreId),
    /// A stalled process goes on.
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
        /// The term it is in afterwards.
        term: u64,
    },
    /// A region's leader applied a change of membership.
    MembershipChanged {
        /// The region afterwards.
        region: Arc<Region>,
        /// What was changed; empty when a joint configuration was left.
        changes: Vec<PeerChange>,
        /// The region before.
        before: Arc<Region>,
    },
    /// A region's leader applied a split.
    RegionSplit {
        /// What is left of the region, its last range.
        region: Arc<Region>,
        /// The regions that were split off, by range.
        new: Vec<Arc<Region>>,
        /// The leader's store.
        store: StoreId,
    },
    /// A region's leader applied a PrepareMerge: the region takes nothing any more.
    MergePrepared {
        /// The source, as it is from now on.
        region: Arc<Region>,
        target: RegionId,
        /// The leader's store.
        store: StoreId,
    },
    /// A region's leader applied a CommitMerge: another region is part of it.
    RegionsMerged {
        /// The target, afterwards.
        region: Arc<Region>,
        source: RegionId,
        /// The leader's store.
        store: StoreId,
    },
    /// A region's leader applied a RollbackMerge: the region goes on as before.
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
    /// A leader gave up the snapshot it was making for a member (tikv#18872).
    SnapshotCanceled {
        region: RegionId,
        /// The leader's store.
        store: StoreId,
        /// The store that needs it.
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
        /// Whether it came from the cache, without a question to PD.
        cached: bool,
    },
    /// A question to PD failed in gRPC; it is asked again, and others wait. TiKV: `sync_request`.
    PdRequestFailed {
        store: StoreId,
        target: StoreId,
        error: GetStoreError,
        /// Which try of ten.
        attempt: u64,
    },
    /// A store asked PD for another's address and got none.
    ResolveFailed {
        store: StoreId,
        target: StoreId,
        /// On which of the connections between the two, from 0.
        conn: u8,
        /// PD's answer.
        error: GetStoreError,
        /// What the raft client made of it.
        verdict: ResolveVerdict,
        /// 1 for the first try in a row on this connection, 2 for each later one: these are equal.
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
        /// Whose peers were informed.
        store: StoreId,
        unreachable: StoreId,
    },

    /// The name PD shows for a store changed.
    StoreStatusChanged { store: StoreId, from: StoreStatus, to: StoreStatus },
    /// PD has no leader any more.
    PdLeaderLost,
    /// PD has a leader again, which knows what is on disk and has heard nothing yet.
    PdLeaderElected,
    /// PD came back without a store's record, whatever it said.
    StoreForgotten(StoreId),
    /// PD registered a store.
    StoreRegistered(StoreId),
    /// PD counts a new store in: it has taken its share of regions.
    StoreServing(StoreId),
    /// A TiKV store has found its disk full, or no longer full.
    DiskUsageChanged {
        store: StoreId,
        /// What it had found before.
        from: DiskUsage,
        space: DiskSpace,
    },
    /// PD has created an operator and does not send it, because it has no record of a store in it.
    OperatorNotSent { region: RegionId, store: StoreId },
    /// A tombstone's record stays: PD's region cache shows regions there.
    TombstoneKept(StoreId),
    /// A store that had lost its disk started as a new one, at the same address.
    StoreReplaced {
        /// The id that is gone with the disk.
        store: StoreId,
        /// The id PD gave.
        by: StoreId,
    },
    /// A tombstone's record was erased: PD no longer knows the id.
    StoreErased(StoreId),
    /// DR Auto-Sync entered a state. PD: `drSwitchTo…`.
    DrStateSwitched {
        state: DrState,
        /// The stores that may be talked to; empty for all.
        available: Vec<StoreId>,
    },
    /// A store learnt of that, and sends to the available stores only.
    ReplicationUpdated {
        store: StoreId,
        /// The state; `None` in mode majority.
        state: Option<DrState>,
        /// The stores that it sends to; empty for all.
        available: Vec<StoreId>,
    },
    /// PD's `max-replicas` changed.
    MaxReplicasSet(u64),
    /// PD forgot every region; the cache fills again from region heartbeats.
    RegionCacheReset,
    /// PD takes a region's heartbeats for stale, since it has read another region from its storage
    /// that has some of the keys, and a newer version. Emitted once for each such region.
    HeartbeatRefused {
        /// The region that reports.
        region: RegionId,
        /// The one that is in its way.
        by: RegionId,
    },
    /// PD saw a new leader for a region.
    LeaderKnown {
        region: RegionId,
        /// The store that led before, as far as PD knew.
        from: Option<StoreId>,
        leader: Peer,
    },
    /// PD saw a member go down, that is, unheard of by its leader for ten minutes.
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
    /// PD sees that a region does not fit its rules and finds nothing it may do about it. Emitted
    /// once for each reason, not at each check.
    RepairBlocked { region: RegionId, peer: Peer, why: BlockedReason },
    /// What blocked the repair of a region is no longer so.
    RepairUnblocked(RegionId),

    /// Unsafe recovery entered a stage.
    RecoveryStage {
        stage: RecoveryStage,
        /// The round whose reports it waits for.
        step: u64,
        /// What PD tells of it; nothing where a new leader of PD knows of no recovery.
        output: Option<Arc<StageOutput>>,
    },
    /// PD sent a store its plan for the stage.
    PlanSent {
        store: StoreId,
        /// Of which round.
        step: u64,
    },
    /// A store's report for the current round arrived at PD.
    StoreReported {
        store: StoreId,
        /// For which round.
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
        /// A store with a voter that was declared failed and runs: then two leaders may exist.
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
    /// TiDB made a table.
    TableCreated { table: TableId, name: String },
    /// TiDB forgot a table. Its keys are still there, and so is its TiFlash rule.
    TableDropped { table: TableId, name: String },
    /// TiDB had a table's regions split: so many are to come, if PD gives ids for them.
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
    /// TiDB looked and found replicas missing. Emitted when what is missing has changed.
    TableNotReady {
        table: TableId,
        /// Whether AVAILABLE is 1 already: it stays so, and queries are answered.
        available: bool,
        /// Replicas found in 1/10000 of those wanted.
        progress_bp: u64,
        /// The regions short of a replica.
        missing: Vec<RegionId>,
    },
    /// An invariant does not hold: a defect of this program, shown rather than hidden.
    InvariantBroken(Broken),
}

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

/// What a raft client made of a failed resolve.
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
