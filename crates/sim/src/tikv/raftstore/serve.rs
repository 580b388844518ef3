//! Serving clients: what a peer checks before a request, and when it answers.
//! TiKV: `fsm/peer.rs:pre_propose_raft_command`, `peer.rs:{propose_normal, read_index}`.
//!
//! A *force leader* is a peer that PD's unsafe recovery has made leader without a quorum.

use std::collections::VecDeque;

use raft::ReadState;

use super::Store;
use super::membership::has_quorum_without;
use super::peer::{Outbox, PeerFsm};
use super::proposal::Proposal;
use crate::base::ids::{Millis, RegionId, SECOND, StoreId, TableId};
use crate::proto::request::{REQUEST_TIMEOUT_MS, RequestError, RequestKind, RequestOutcome};
use crate::runtime::context::Context;
use crate::runtime::meters::DurationMetric;

/// How long a leader answers reads by itself after it last heard from a quorum.
/// TiKV: `raft-store-max-leader-lease`.
const LEASE_MS: u64 = 9 * SECOND;

/// Requests that clients wait for.
#[derive(Debug, Default)]
pub(super) struct PendingRequests {
    writes: VecDeque<PendingWrite>,
    reads: VecDeque<PendingRead>,
}

#[derive(Debug)]
struct PendingWrite {
    table: TableId,
    index: u64,
    term: u64,
    since: Millis,
    /// When the client first tried it.
    began: Millis,
}

#[derive(Debug)]
struct PendingRead {
    token: u64,
    since: Millis,
    /// When the client first tried it.
    began: Millis,
    /// The index that must be applied before the answer; `None` until raft-rs confirms the read.
    index: Option<u64>,
}

impl Store {
    /// Passes a client's request to the region's peer. `version` is the epoch version in the
    /// client's region cache, and `began` the time of its first try.
    pub(crate) fn serve(
        &mut self,
        kind: RequestKind,
        region: RegionId,
        table: TableId,
        version: u64,
        began: Millis,
        ctx: &mut Context,
    ) -> Result<(), RequestError> {
        let mut answer = Err(RequestError::RegionNotFound);
        self.with_peer(region, ctx, |peer, ctx, out| {
            answer = peer.serve(kind, table, version, began, ctx, out);
        });
        answer
    }
}

impl PeerFsm {
    /// Starts a request, or refuses it if this peer cannot serve the keys that the client expects.
    /// TiKV: `fsm/peer.rs:pre_propose_raft_command`.
    fn serve(
        &mut self,
        kind: RequestKind,
        table: TableId,
        version: u64,
        began: Millis,
        ctx: &mut Context,
        out: &mut Outbox,
    ) -> Result<(), RequestError> {
        // A force leader exists only for unsafe recovery, and serves no clients.
        if self.force_leader.is_some() {
            return Err(RequestError::RecoveryInProgress);
        }
        if !self.is_leader() {
            // The leader of a hibernated region may be gone without anyone having noticed, so this
            // follower wakes up and can campaign.
            self.wake_to_chaos(ctx);
            let leader = self.leader_id().and_then(|id| self.region().peer(id));
            return Err(leader.map_or(RequestError::NoLeader, RequestError::NotLeader));
        }
        if self.region().epoch.version != version {
            return Err(RequestError::EpochNotMatch);
        }

        match kind {
            RequestKind::Write if !self.admit_write(ctx, out) => Err(RequestError::DiskFull),
            // The source of a merge is frozen once it has applied PrepareMerge: its target takes
            // over the data as of that entry, and would miss a later write.
            // TiKV: `peer.rs:propose_normal`.
            RequestKind::Write if self.merge_state().is_some() => Err(RequestError::Merging),
            // A pending split or merge is about to make the client's version stale.
            // TiKV: `peer.rs:CmdEpochChecker`.
            RequestKind::Write if self.awaits_new_version() => Err(RequestError::EpochNotMatch),
            // raft-rs drops proposals while leadership is handed over.
            RequestKind::Write if !self.propose_write(table, began, ctx, out) => {
                Err(RequestError::NoLeader)
            }
            RequestKind::Write => Ok(()),
            RequestKind::Read => {
                self.read(began, ctx, out);
                Ok(())
            }
        }
    }

    /// Proposes one write for a user's command. Does nothing unless the peer can take writes.
    pub(crate) fn put(&mut self, ctx: &mut Context, out: &mut Outbox) {
        if self.is_leader()
            && self.force_leader.is_none()
            && self.merge_state().is_none()
            && self.admit_write(ctx, out)
        {
            // The row goes to the table in which the region starts; table 0 stands for none.
            let table = self.region().start.table().unwrap_or(TableId(0));
            self.propose_write(table, ctx.now, ctx, out);
        }
    }

    /// Proposes a client's write. Returns whether the peer could.
    fn propose_write(
        &mut self,
        table: TableId,
        began: Millis,
        ctx: &mut Context,
        out: &mut Outbox,
    ) -> bool {
        self.wake(ctx);
        let bytes = Proposal::Write(table).encode();
        let proposed = self.with_raft(ctx, |node| node.propose(Vec::new(), bytes)).is_ok();
        if proposed {
            let (index, term, since) = (self.last_index(), self.term(), ctx.now);
            self.pending_requests.writes.push_back(PendingWrite {
                table,
                index,
                term,
                since,
                began,
            });
        }
        self.handle_ready(ctx, out);
        proposed
    }

    /// Serves a read. It needs no log entry, only the certainty that no newer leader has committed
    /// a write. Within the lease there can be none; otherwise a quorum has to confirm that this
    /// peer still leads. TiKV: `peer.rs:{read_local, read_index}`.
    fn read(&mut self, began: Millis, ctx: &mut Context, out: &mut Outbox) {
        // During a split or merge, another region may already serve these keys.
        if self.holds_lease(ctx.now) && !self.awaits_new_version() {
            record_statement_duration(began, ctx);
            return ctx.client_stats.count(
                self.region_id(),
                RequestKind::Read,
                RequestOutcome::Answered,
            );
        }

        self.wake(ctx);
        // raft-rs hands the token back with its confirmation, see `on_read_states`.
        let token = ctx.queue.next_serial();
        self.pending_requests.reads.push_back(PendingRead {
            token,
            since: ctx.now,
            began,
            index: None,
        });
        self.with_raft(ctx, |node| node.read_index(token.to_le_bytes().to_vec()));
        self.handle_ready(ctx, out);
    }

    /// Whether the leader may answer reads by itself: a quorum has answered it within the lease.
    fn holds_lease(&self, now: Millis) -> bool {
        // A member that answered within 9 s has not voted for another since, as its election
        // timeout is at least 10 s. TiKV counts from when it sent the message that was answered.
        let has_answered = |store: StoreId| {
            let peer = self.region().peer_on(store);
            let heard = peer.and_then(|peer| self.last_heard.iter().find(|(id, _)| *id == peer.id));
            store == self.store() || heard.is_some_and(|(_, time)| now.since(*time) < LEASE_MS)
        };
        let members = self.region().peers.iter().map(|peer| peer.store);
        let silent: Vec<StoreId> = members.filter(|store| !has_answered(*store)).collect();
        // A new leader knows the commit index only once it has committed an entry of its own term.
        self.node.raft.commit_to_current_term() && has_quorum_without(self.region(), &silent)
    }

    /// Gives each read that raft-rs has confirmed the index that it has to wait for.
    pub(super) fn on_read_states(&mut self, states: Vec<ReadState>) {
        for state in states {
            let has_token = |read: &&mut PendingRead| {
                state.request_ctx.as_slice() == read.token.to_le_bytes().as_slice()
            };
            if let Some(read) = self.pending_requests.reads.iter_mut().find(has_token) {
                read.index = Some(state.index);
            }
        }
    }

    /// Answers the reads whose index is applied: what was committed when the client asked.
    pub(super) fn answer_reads(&mut self, ctx: &mut Context) {
        let applied = self.applied_index();
        let region = self.region_id();
        while let Some(read) = self.pending_requests.reads.front() {
            if read.index.is_none_or(|index| applied < index) {
                return;
            }
            record_statement_duration(read.began, ctx);
            self.pending_requests.reads.pop_front();
            ctx.client_stats.count(region, RequestKind::Read, RequestOutcome::Answered);
        }
    }

    /// Answers the pending writes up to an applied entry. A write succeeds if it is that entry; if
    /// another leader's entry has taken its index, it is lost, and the client gets StaleCommand.
    pub(super) fn acknowledge(&mut self, index: u64, term: u64, ctx: &mut Context) {
        while let Some(write) = self.pending_requests.writes.front() {
            if index < write.index {
                return;
            }
            record_statement_duration(write.began, ctx);
            if (write.index, write.term) == (index, term) {
                ctx.meters.record_duration(
                    DurationMetric::Write(self.store()),
                    ctx.now.since(write.since),
                );
                ctx.client_stats.record_acknowledged(self.region(), write.table, index);
                ctx.client_stats.outages.record_answer(self.region_id(), write.since, ctx.now);
            } else {
                ctx.client_stats.count(
                    self.region_id(),
                    RequestKind::Write,
                    RequestOutcome::StaleCommand,
                );
            }
            self.pending_requests.writes.pop_front();
        }
    }

    /// Times out the requests whose clients have waited too long.
    pub(super) fn expire_requests(&mut self, ctx: &mut Context) {
        let now = ctx.now;
        let region = self.region_id();
        let is_expired = |since: Millis| now.since(since) >= REQUEST_TIMEOUT_MS;
        while let Some(write) = self.pending_requests.writes.front()
            && is_expired(write.since)
        {
            record_statement_duration(write.began, ctx);
            self.pending_requests.writes.pop_front();
            ctx.client_stats.count(region, RequestKind::Write, RequestOutcome::TimedOut);
            ctx.client_stats.outages.record_timeout(region);
        }
        while let Some(read) = self.pending_requests.reads.front()
            && is_expired(read.since)
        {
            record_statement_duration(read.began, ctx);
            self.pending_requests.reads.pop_front();
            ctx.client_stats.count(region, RequestKind::Read, RequestOutcome::TimedOut);
        }
    }

    /// Fails every request that waits for this peer.
    pub(super) fn fail_requests(&mut self, outcome: RequestOutcome, ctx: &mut Context) {
        let waiting = std::mem::take(&mut self.pending_requests);
        for _ in &waiting.writes {
            ctx.client_stats.count(self.region_id(), RequestKind::Write, outcome);
            ctx.client_stats.outages.record_dropped_writes(self.region_id());
        }
        for _ in &waiting.reads {
            ctx.client_stats.count(self.region_id(), RequestKind::Read, outcome);
        }
    }
}

/// Records the duration of a statement that ends now.
fn record_statement_duration(began: Millis, ctx: &mut Context) {
    ctx.meters.record_duration(DurationMetric::Statement, ctx.now.since(began));
}
