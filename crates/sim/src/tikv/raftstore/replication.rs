//! TiKV's side of DR Auto-Sync. PD's status decides to which stores messages are sent, and where an
//! entry has to be before it counts as committed. TiKV:
//! `fsm/store.rs:on_update_replication_mode`, `peer.rs:switch_replication_mode`,
//! `replication_mode.rs`.
//!
//! The stores of one data centre, identified by a label, form a commit group. In state sync an
//! entry needs a majority and a voter in each group. While the second data centre catches up, a
//! region switches to that rule as soon as its leader sees that nothing is missing there.

use crate::base::sorted::{SortedMap, SortedSet};
use std::sync::Arc;

use super::peer::Outbox;
use super::{PeerFsm, Store};
use crate::base::ids::RegionId;
use crate::base::region::Peer;
use crate::proto::event::EventKind;
use crate::proto::message::{Integrity, RegionReplication};
use crate::proto::replication::{DrState, DrStatus};
use crate::runtime::context::Context;

/// A peer's view of DR Auto-Sync.
#[derive(Debug, Default)]
pub(super) struct PeerReplication {
    /// The status that PD last sent to its store; `None` in mode majority.
    status: Option<Arc<DrStatus>>,
    /// Whether its leader has seen since then that each data centre has all that is committed.
    in_sync: bool,
}

impl Store {
    /// The id of the DR Auto-Sync state that the store is in, for its heartbeats; 0 for none.
    pub(crate) fn replication_state(&self) -> u64 {
        self.replication.as_ref().map_or(0, |status| status.state_id)
    }

    /// Handles PD's DR Auto-Sync status. A new state limits messages to its available stores,
    /// switches every peer's commit rule, and makes every leader report to PD.
    pub(crate) fn on_replication(&mut self, status: Option<Arc<DrStatus>>, ctx: &mut Context) {
        // PD repeats the status with every heartbeat. State id 0 stands for no DR Auto-Sync.
        if self.replication_state() == status.as_ref().map_or(0, |status| status.state_id) {
            return;
        }

        let available =
            status.as_ref().map_or(Vec::new(), |status| status.available_stores.clone());
        self.client.set_store_allowlist(available.iter().copied());
        let cause = status.as_ref().map(|status| status.cause);
        let store = self.id();
        let state = status.as_ref().map(|status| status.state);
        ctx.emit(EventKind::ReplicationUpdated { store, state, available }, cause);

        self.replication.clone_from(&status);
        let regions: Vec<RegionId> = self.peers.keys().copied().collect();
        for region in regions {
            self.with_peer(region, ctx, |peer, ctx, out| {
                peer.switch_replication(status.clone(), ctx, out);
            });
        }
    }
}

impl PeerFsm {
    /// Adopts a new status. A leader reports at once, because PD waits for every region.
    fn switch_replication(
        &mut self,
        status: Option<Arc<DrStatus>>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        self.adopt_replication(status, ctx);
        self.handle_ready(ctx, out);
        if self.is_leader() {
            self.wake(ctx);
            self.heartbeat_pd(ctx, out);
        }
    }

    /// Stores PD's status, and turns raft-rs's group commit on or off as the state requires.
    pub(super) fn adopt_replication(&mut self, status: Option<Arc<DrStatus>>, ctx: &mut Context) {
        // DR Auto-Sync was off and stays off.
        if status.is_none() && self.replication.status.is_none() {
            return;
        }
        // With group commit, an entry commits only once each data centre has it.
        let uses_group_commit = match status.as_ref().map(|status| status.state) {
            Some(DrState::Sync | DrState::AsyncWait) => true,
            Some(DrState::Async | DrState::SyncRecover) | None => false,
        };
        self.replication = PeerReplication { status, in_sync: false };
        self.assign_commit_groups(ctx);
        self.with_raft(ctx, |node| node.raft.enable_group_commit(uses_group_commit));
    }

    /// Tells raft-rs the data centre of each member. This is repeated after a snapshot, which
    /// resets the groups, and after a change of members.
    pub(super) fn assign_commit_groups(&mut self, ctx: &mut Context) {
        let Some(status) = &self.replication.status else { return };

        // Each distinct value of the label is a data centre, and its position gives the group id.
        let data_centre =
            |labels: &SortedMap<String, String>| labels.get(&status.label_key).cloned();
        let data_centres: SortedSet<String> = ctx.labels.values().filter_map(data_centre).collect();
        let peer_and_group = |peer: &Peer| {
            let peer_centre = data_centre(ctx.labels.get(&peer.store)?)?;
            let index = data_centres.iter().position(|centre| *centre == peer_centre)?;
            // Group ids start at 1: for raft-rs, 0 means no group.
            Some((peer.id.0, index as u64 + 1))
        };
        let groups: Vec<(u64, u64)> =
            self.region().peers.iter().filter_map(peer_and_group).collect();
        self.with_raft(ctx, |node| {
            node.raft.clear_commit_group();
            node.raft.assign_commit_groups(&groups);
        });
    }

    /// Whether an entry needs a voter in a second data centre, besides a majority.
    pub(crate) fn uses_group_commit(&self) -> bool {
        self.node.raft.group_commit()
    }

    /// The data centre in which raft-rs counts a member; `None` if its store lacks the label.
    pub(crate) fn commit_group(&self, peer: Peer) -> Option<u64> {
        let group = self.node.raft.prs().get(peer.id.0)?.commit_group_id;
        if group == 0 { None } else { Some(group) }
    }

    /// Whether PD's status forbids messages to a member's store.
    pub(crate) fn is_paused_by_dr(&self, peer: Peer) -> bool {
        let Some(status) = &self.replication.status else { return false };
        !status.available_stores.is_empty() && !status.available_stores.contains(&peer.store)
    }

    /// Whether the leader has yet to see that each data centre has all committed entries. It does
    /// not hibernate until then. TiKV: `peer.rs:replication_mode_need_catch_up`.
    pub(super) fn awaits_integrity(&self) -> bool {
        let is_caught_up = |status: &Arc<DrStatus>| match status.state {
            DrState::Async => true,
            DrState::Sync | DrState::AsyncWait | DrState::SyncRecover => self.replication.in_sync,
        };
        self.replication.status.as_ref().is_some_and(|status| !is_caught_up(status))
    }

    /// Updates and returns the region's replication status, for the heartbeat to PD.
    /// TiKV: `peer.rs:region_replication_status`.
    pub(super) fn region_replication(&mut self) -> Option<RegionReplication> {
        let status = self.replication.status.clone()?;
        if self.awaits_integrity() && self.is_consistent_over_groups() {
            self.replication.in_sync = true;
            // From here on nothing is committed that the second data centre lacks.
            if status.state == DrState::SyncRecover {
                self.node.raft.enable_group_commit(true);
            }
        }
        let state = if self.replication.in_sync {
            Integrity::IntegrityOverLabel
        } else {
            Integrity::SimpleMajority
        };
        Some(RegionReplication { state_id: status.state_id, state })
    }

    /// Whether each data centre has all committed entries. raft-rs answers this only under group
    /// commit, which is therefore turned on for the check.
    fn is_consistent_over_groups(&mut self) -> bool {
        let raft = &mut self.node.raft;
        let was_enabled = raft.group_commit();
        raft.enable_group_commit(true);
        let is_consistent = raft.check_group_commit_consistent() == Some(true);
        if !was_enabled {
            raft.enable_group_commit(false);
        }
        is_consistent
    }
}
