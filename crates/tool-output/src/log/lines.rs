//! Turns each simulated event into the log lines that TiKV, PD or TiDB would print for it.
//!
//! [`lines`] routes an event to the function for its subject. Each line cites the file and line of
//! the real program that prints it. `behaviors` are the ways in which releases differ.

use sim::event::{ForceLeaderRefusal, OperatorEnd, StopKind, VoteError};
use sim::message::PeerChange;
use sim::refusal::{Refusal, StartError};
use sim::region::{Peer, PeerRole, Region};
use sim::release::{AnswerWords, Reconnect, UnknownStoreReply};
use sim::replication::DrState;
use sim::store::StoreStatus;
use sim::{Command, Event, EventKind as E, PeerId, ReleaseBehaviors, StoreId, TableId};

use super::{Fields, Level, LineBuilder, LogFile, LogLine, connections};
use crate::recovery_stage::stage_json;

const BYTES_PER_MIB: u128 = 1 << 20;

/// The log lines of an event: usually one, but two or none where the real program prints that many.
pub fn lines(event: &Event, behaviors: &ReleaseBehaviors) -> Vec<LogLine> {
    // No wildcard here, so that every new kind of event needs a decision.
    match &event.kind {
        E::StoreStarted(_)
        | E::StoreStopped(_, StopKind::Signal)
        | E::StoreWaitsForPd(_)
        | E::StoreStartFailed { .. }
        | E::StoreHeartbeatRefused { .. }
        | E::DiskUsageChanged { .. }
        | E::StorePanicked { .. }
        | E::ReplicationUpdated { .. } => tikv_server_lines(event, behaviors),

        E::BecameLeader { .. }
        | E::SteppedDown { .. }
        | E::PeerCreated { .. }
        | E::SnapshotCanceled { .. }
        | E::SnapshotApplied { .. }
        | E::PeerDestroyed { .. }
        | E::TombstoneRefused { .. } => tikv_peer_lines(event),

        E::RegionSplit { .. }
        | E::MergePrepared { .. }
        | E::RegionsMerged { .. }
        | E::MergeRolledBack { .. }
        | E::SplitRefused { .. } => tikv_split_and_merge_lines(event),

        E::ForceLeaderRefused { .. }
        | E::ForceLeaderEntered { .. }
        | E::ForceLeaderExited { .. }
        | E::DemotionProposed { .. } => tikv_unsafe_recovery_lines(event),

        E::Resolved { .. }
        | E::PdRequestFailed { .. }
        | E::ResolveFailed { .. }
        | E::Connected { .. }
        | E::ConnectTimedOut { .. }
        | E::ConnectionAborted { .. }
        | E::UnreachableBroadcast { .. } => tikv_connection_lines(event, behaviors),

        E::MembershipChanged { .. }
        | E::LeaderKnown { .. }
        | E::OperatorNotSent { .. }
        | E::OperatorCreated { .. }
        | E::OperatorEnded { .. } => pd_region_lines(event),

        E::StoreStatusChanged { .. }
        | E::StoreServing(_)
        | E::TombstoneKept(_)
        | E::StoreErased(_) => pd_store_lines(event),

        E::PdLeaderElected
        | E::PdLeaderLost
        | E::DrStateSwitched { .. }
        | E::MaxReplicasSet(_)
        | E::RecoveryStage { .. } => pd_server_lines(event),

        E::Commanded(Command::SetTiflashReplica { .. } | Command::ChangeTiflashReplicas(_))
        | E::TableCreated { .. }
        | E::TableDropped { .. }
        | E::TableSplit { .. }
        | E::TableDestroyed { .. }
        | E::ReplicaRuleSet { .. }
        | E::TableAvailable(_)
        | E::TableNotReady { .. } => tidb_lines(event),

        // The process is gone or suspended, or the real program logs nothing for the event.
        E::Commanded(_)
        | E::TiupEnded { .. }
        | E::StoreStopped(_, StopKind::Abrupt)
        | E::StorePaused(_)
        | E::SplitBrain { .. }
        | E::StoreResumed(_)
        | E::DiskLost(_)
        | E::EntriesLost { .. }
        | E::StoreForgotten(_)
        | E::StoreRegistered(_)
        | E::StoreReplaced { .. }
        | E::RegionCacheReset
        | E::HeartbeatRefused { .. }
        | E::PeerDown { .. }
        | E::RepairBlocked { .. }
        | E::RepairUnblocked(_)
        | E::PlanSent { .. }
        | E::StoreReported { .. }
        | E::LearnerSkipped { .. }
        | E::OrphanIgnored { .. }
        | E::EmptyRegionCreated(_)
        | E::ReplicaChangeHeld { .. }
        | E::InvariantBroken(_) => Vec::new(),
    }
}

/// TiKV's lines about the store as a whole: its start, heartbeats, disk and replication mode.
fn tikv_server_lines(event: &Event, behaviors: &ReleaseBehaviors) -> Vec<LogLine> {
    let tikv = |store: &StoreId| LineBuilder::new(event, LogFile::Store(*store));
    let line = match &event.kind {
        E::StoreStarted(store) => tikv(store).info("server.rs:1052", "TiKV is ready to serve", &[]),
        E::StoreStopped(store, _) => {
            tikv(store).info("signal_handler.rs:33", "receive signal 15, stopping server...", &[])
        }
        E::StoreWaitsForPd(store) => {
            let error = "Other(\"[components/pd_client/src/util.rs:634]: PD cluster failed to \
                         respond\")";
            let message = "validate PD endpoints failed";
            tikv(store).line(Level::Warn, "client.rs:168", message, &[("err", &error)])
        }
        E::StoreStartFailed { store, error } => {
            return start_failure_line(tikv(store), error, behaviors).into_iter().collect();
        }
        E::StoreHeartbeatRefused { store, is_tombstone } => {
            let error = heartbeat_error(*store, *is_tombstone, behaviors);
            tikv(store).line(
                Level::Error,
                "pd.rs:1351",
                "store heartbeat failed",
                &[("err", &error)],
            )
        }
        E::DiskUsageChanged { store, from, space } => {
            let to = space.usage();
            let available = u128::from(space.available_mib) * BYTES_PER_MIB;
            let capacity = u128::from(space.capacity_mib) * BYTES_PER_MIB;
            let message = format!(
                "disk usage {from:?}->{to:?}, kv available={available}, capacity={capacity}"
            );
            tikv(store).line(Level::Warn, "server.rs:1538", &message, &[])
        }
        E::StorePanicked { store, message, .. } => {
            tikv(store).line(Level::Fatal, "lib.rs:553", message, &[])
        }
        E::ReplicationUpdated { store, state, available } => {
            let mode = if state.is_some() { "DrAutoSync" } else { "Majority" };
            let state = state.map_or("", DrState::name);
            let available: Vec<String> = available.iter().map(StoreId::to_string).collect();
            let available = available.join(", ");
            let status = format!("mode: {mode} state: {state} available_stores: [{available}]");
            tikv(store).info("store.rs:3105", "updating replication mode", &[("status", &status)])
        }
        _ => return Vec::new(),
    };
    vec![line]
}

/// TiKV's lines about the life of a peer: its creation, Raft role, snapshots and destruction.
fn tikv_peer_lines(event: &Event) -> Vec<LogLine> {
    let tikv = |store: &StoreId| LineBuilder::new(event, LogFile::Store(*store));
    let line = match &event.kind {
        E::BecameLeader { region, peer, term } => {
            let fields: Fields<'_> =
                &[("term", term), ("raft_id", &peer.id), ("region_id", region)];
            tikv(&peer.store).info("raft.rs:894", format!("became leader at term {term}"), fields)
        }
        E::SteppedDown { region, peer, store, term } => {
            let fields: Fields<'_> = &[("term", term), ("raft_id", peer), ("region_id", region)];
            tikv(store).info("raft.rs:842", format!("became follower at term {term}"), fields)
        }
        E::PeerCreated { region, peer, store } => {
            let fields: Fields<'_> = &[("peer_id", peer), ("region_id", region)];
            tikv(store).info("peer.rs:358", "replicate peer", fields)
        }
        E::SnapshotCanceled { region, store, .. } => {
            let fields: Fields<'_> = &[("region_id", region)];
            tikv(store).info("peer_storage.rs:913", "canceled generating snap", fields)
        }
        E::SnapshotApplied { region, store, index } => {
            let fields: Fields<'_> = &[("index", index), ("region_id", region)];
            tikv(store).info("peer_storage.rs:684", "apply snapshot with state ok", fields)
        }
        E::PeerDestroyed { region, peer, store, .. } => {
            let fields: Fields<'_> = &[("peer_id", peer), ("region_id", region)];
            tikv(store).info("peer.rs:1301", "starts destroy", fields)
        }
        E::TombstoneRefused { region, peer, store } => tikv(store).info(
            "store.rs:1920",
            "tombstone peer receives a stale message, local_peer_id >= to_peer_id in msg",
            &[("to_peer_id", peer), ("local_peer_id", peer), ("region_id", region)],
        ),
        _ => return Vec::new(),
    };
    vec![line]
}

/// TiKV's lines about Regions that split or merge.
fn tikv_split_and_merge_lines(event: &Event) -> Vec<LogLine> {
    let tikv = |store: &StoreId| LineBuilder::new(event, LogFile::Store(*store));
    let line = match &event.kind {
        E::RegionSplit { region, new, store } => {
            // TiKV counts the original Region, too.
            let fields: Fields<'_> =
                &[("split_count", &(new.len() + 1)), ("region_id", &region.id)];
            tikv(store).info("peer.rs:4138", "notify pd with split", fields)
        }
        E::MergePrepared { region, target, store } => {
            let command =
                format!("cmd_type: PrepareMerge prepare_merge {{ target {{ id: {target} }} }}");
            let fields: Fields<'_> = &[("command", &command), ("region_id", &region.id)];
            tikv(store).info("apply.rs:1687", "execute admin command", fields)
        }
        E::RegionsMerged { region, source, store } => {
            let fields: Fields<'_> = &[("source_region", source), ("region_id", &region.id)];
            tikv(store).info("peer.rs:4731", "notify pd with merge", fields)
        }
        E::MergeRolledBack { region, store } => {
            let message = "notify pd with rollback merge";
            tikv(store).info("peer.rs:4793", message, &[("region_id", &region.id)])
        }
        E::SplitRefused { region, store } => {
            let error = "[PD:cluster:ErrSchedulingIsHalted]scheduling is halted";
            let fields: Fields<'_> = &[("err", &error), ("region_id", region)];
            tikv(store).line(Level::Warn, "pd.rs:1155", "ask batch split failed", fields)
        }
        _ => return Vec::new(),
    };
    vec![line]
}

/// TiKV's lines during an unsafe recovery: forcing a leader, and demoting the failed voters.
fn tikv_unsafe_recovery_lines(event: &Event) -> Vec<LogLine> {
    let tikv = |store: &StoreId| LineBuilder::new(event, LogFile::Store(*store));
    let line = match &event.kind {
        E::ForceLeaderRefused { region, peer, store, why } => {
            force_leader_refusal_line(tikv(store), why, &[("peer_id", peer), ("region_id", region)])
        }
        E::ForceLeaderEntered { region, peer, store, .. } => {
            let fields: Fields<'_> = &[("peer_id", peer), ("region_id", region)];
            tikv(store).info("peer.rs:1640", "Unsafe recovery, enter force leader state", fields)
        }
        E::ForceLeaderExited { region, store } => {
            tikv(store).info("peer.rs:1672", "exit force leader state", &[("region_id", region)])
        }
        E::DemotionProposed { region, store, changes } => {
            let request = format!("admin_request {{ {} }}", change_peer_request(changes));
            let fields: Fields<'_> = &[("req", &request), ("region_id", region)];
            tikv(store).info("peer.rs:935", "Unsafe recovery, demoting failed voters", fields)
        }
        _ => return Vec::new(),
    };
    vec![line]
}

/// TiKV's warning that a peer did not become force leader. `peer_fields` identify the peer.
fn force_leader_refusal_line(
    tikv: LineBuilder,
    refusal: &ForceLeaderRefusal,
    peer_fields: Fields<'_>,
) -> LogLine {
    let message = match refusal {
        ForceLeaderRefusal::NotInitialized => {
            "cannot force leader since this peer is not initialized"
        }
        ForceLeaderRefusal::AlreadyLeader => "reject pre force leader due to already being leader",
        ForceLeaderRefusal::LeaderLease => {
            "reject pre force leader due to leader lease may not expired"
        }
        ForceLeaderRefusal::HasQuorum => "reject pre force leader due to has quorum",
        ForceLeaderRefusal::CannotCampaign => "pre force leader failed to campaign",
        // This check comes after the campaign, and has its own source line and fields.
        ForceLeaderRefusal::VoteFailed { alive, why } => {
            let message = "Unsafe recovery, pre force leader check failed";
            let alive: Vec<String> = alive.iter().map(PeerId::to_string).collect();
            let alive = format!("{{{}}}", alive.join(", "));
            let reason = vote_error_text(*why);
            let vote_fields: Fields<'_> = &[("reason", &reason), ("alive_voter", &alive)];
            let fields = [vote_fields, peer_fields].concat();
            return tikv.line(Level::Warn, "peer.rs:1798", message, &fields);
        }
    };
    tikv.line(Level::Warn, "peer.rs:1480", format!("Unsafe recovery, {message}"), peer_fields)
}

/// TiKV's lines about resolving the address of another store, `target`, and connecting to it.
fn tikv_connection_lines(event: &Event, behaviors: &ReleaseBehaviors) -> Vec<LogLine> {
    let tikv = |store: &StoreId| LineBuilder::new(event, LogFile::Store(*store));
    let line = match &event.kind {
        E::Resolved { store, target, address, .. } => {
            let fields: Fields<'_> = &[("addr", address), ("store_id", target)];
            tikv(store).info("raft_client.rs:806", "resolve store address ok", fields)
        }
        E::PdRequestFailed { store, target, error, .. } => {
            let error = connections::grpc_error(*target, *error);
            let fields: Fields<'_> = &[("err_code", &"KV:PD:gRPC"), ("err", &error)];
            tikv(store).line(Level::Error, "util.rs:460", "request failed", fields)
        }
        E::ResolveFailed { store, target, error, verdict, .. } => {
            return connections::failed_resolve_lines(
                tikv(store),
                *target,
                *error,
                *verdict,
                behaviors,
            );
        }
        E::Connected { store, target, address } => {
            let message = "server: new connection with tikv endpoint";
            let fields: Fields<'_> = &[("store_id", target), ("addr", address)];
            let new_connection = tikv(store).info("raft_client.rs:716", message, fields);
            let fields: Fields<'_> = &[("addr", address), ("store_id", target)];
            return vec![
                new_connection,
                tikv(store).info("raft_client.rs:883", "connection established", fields),
            ];
        }
        E::ConnectTimedOut { store, target, address } => {
            // Before tikv#13677 the client did not wait for its connects, so one that failed looked
            // like a stream that broke.
            let message = match behaviors.reconnect {
                Reconnect::Growing => "connection abort",
                Reconnect::FiveSeconds => "wait connect timeout",
            };
            let fields: Fields<'_> = &[("addr", address), ("store_id", target)];
            tikv(store).line(
                connections::connection_failure_level(behaviors),
                "raft_client.rs:865",
                message,
                fields,
            )
        }
        E::ConnectionAborted { store, target, address } => {
            let level = connections::connection_failure_level(behaviors);
            let fields: Fields<'_> = &[("addr", address), ("store_id", target)];
            return vec![
                tikv(store).line(level, "raft_client.rs:908", "connection aborted", fields),
                tikv(store).line(level, "raft_client.rs:865", "connection abort", fields),
            ];
        }
        E::UnreachableBroadcast { store, unreachable } => {
            let fields: Fields<'_> = &[("unreachable_store_id", unreachable), ("store_id", store)];
            tikv(store).info("store.rs:2947", "broadcasting unreachable", fields)
        }
        _ => return Vec::new(),
    };
    vec![line]
}

/// PD's lines about a Region: changes that its heartbeats report, and its operators.
fn pd_region_lines(event: &Event) -> Vec<LogLine> {
    let pd = LineBuilder::new(event, LogFile::Pd);
    let line = match &event.kind {
        E::MembershipChanged { region, before, .. } => pd.info(
            "region.go:751",
            "region ConfVer changed",
            &[
                ("region-id", &region.id),
                ("detail", &members_diff(before, region)),
                ("old-confver", &before.epoch.conf_ver),
                ("new-confver", &region.epoch.conf_ver),
            ],
        ),
        // PD does not log the first leader that it learns of.
        E::LeaderKnown { from: None, .. } => return Vec::new(),
        E::LeaderKnown { region, from: Some(from), leader } => {
            let fields: Fields<'_> =
                &[("region-id", region), ("from", from), ("to", &leader.store)];
            pd.info("region.go:766", "leader changed", fields)
        }
        E::OperatorNotSent { store, .. } => {
            let fields: Fields<'_> = &[("store-id", store)];
            pd.line(Level::Error, "operator_controller.go:482", "invalid store ID", fields)
        }
        E::OperatorCreated { region, name, steps } => {
            let operator = format!("\"{} (steps:[{}])\"", name.name(), steps.join(", "));
            let fields: Fields<'_> = &[("region-id", region), ("operator", &operator)];
            pd.info("operator_controller.go:543", "add operator", fields)
        }
        E::OperatorEnded { region, name, status } => {
            let message = match status {
                OperatorEnd::Success => "operator finish",
                OperatorEnd::Canceled => "operator canceled",
                OperatorEnd::Replaced => "replace old operator",
                OperatorEnd::Expired => "operator expired",
                OperatorEnd::Timeout => "operator timeout",
            };
            let operator = format!("\"{}\"", name.name());
            let fields: Fields<'_> = &[("region-id", region), ("operator", &operator)];
            pd.info("operator_controller.go:712", message, fields)
        }
        _ => return Vec::new(),
    };
    vec![line]
}

/// PD's lines about the state of its store records.
fn pd_store_lines(event: &Event) -> Vec<LogLine> {
    let pd = LineBuilder::new(event, LogFile::Pd);
    let line = match &event.kind {
        E::StoreStatusChanged { store, to, .. } => {
            let (source, message) = match to {
                StoreStatus::Tombstone => ("cluster.go:1602", "store has been Tombstone"),
                StoreStatus::Offline => ("cluster.go:1545", "store has been offline"),
                StoreStatus::Up | StoreStatus::Disconnected | StoreStatus::Down => {
                    return Vec::new();
                }
            };
            pd.line(Level::Warn, source, message, &[("store-id", store)])
        }
        E::StoreServing(store) => {
            pd.info("cluster.go:1720", "store has changed to serving", &[("store-id", store)])
        }
        E::TombstoneKept(store) => {
            let fields: Fields<'_> = &[("store", &format!("id:{store}"))];
            pd.line(Level::Warn, "cluster.go:1896", "skip removing tombstone", fields)
        }
        E::StoreErased(store) => {
            pd.info("cluster.go:1911", "delete store succeeded", &[("store-id", store)])
        }
        _ => return Vec::new(),
    };
    vec![line]
}

/// PD's lines about its own leadership, its replication settings, and unsafe recovery.
fn pd_server_lines(event: &Event) -> Vec<LogLine> {
    let pd = LineBuilder::new(event, LogFile::Pd);
    let line = match &event.kind {
        E::PdLeaderElected => {
            pd.info("server.go:1776", "PD leader is ready to serve", &[("leader-name", &"pd")])
        }
        E::PdLeaderLost => {
            let message = "no longer a leader because lease has expired, pd leader will step down";
            pd.info("server.go:1800", message, &[])
        }
        E::DrStateSwitched { state, .. } => {
            let message = format!("switched to {} state", state.name());
            pd.info("replication_mode.go:243", message, &[("replicate-mode", &"dr-auto-sync")])
        }
        E::MaxReplicasSet(count) => {
            let new = format!("{{\"max-replicas\":{count}}}");
            pd.info("server.go:1083", "replication config is updated", &[("new", &new)])
        }
        // A new PD leader knows nothing of an ongoing recovery, so it logs nothing.
        E::RecoveryStage { output: None, .. } => return Vec::new(),
        E::RecoveryStage { output: Some(output), .. } => {
            pd.info("unsafe_recovery_controller.go:547", stage_json(output).to_string(), &[])
        }
        _ => return Vec::new(),
    };
    vec![line]
}

/// TiDB's lines about DDL jobs and the TiFlash replicas of tables.
fn tidb_lines(event: &Event) -> Vec<LogLine> {
    let tidb = LineBuilder::new(event, LogFile::TiDb);
    let line = match &event.kind {
        E::Commanded(command) => {
            let statement = commands::Request::Command(command.clone()).to_string();
            let sql = statement.trim_end_matches(';');
            tidb.info("session.go:4544", "CRUCIAL OPERATION", &[("sql", &sql)])
        }
        E::TableCreated { table, .. } => ddl_finished_line(tidb, "create table", "public", *table),
        E::TableDropped { table, .. } => ddl_finished_line(tidb, "drop table", "none", *table),
        E::TableSplit { regions, .. } => {
            let fields: Fields<'_> = &[("split key count", regions)];
            tidb.info("split_region.go:78", "split batch regions request", fields)
        }
        E::TableDestroyed { table, .. } => {
            tidb.info("gc_worker.go:2036", "try delete TiFlash pd rule", &[("tableID", table)])
        }
        E::ReplicaRuleSet { table, count } => {
            let fields: Fields<'_> = &[("tableID", table), ("count", count)];
            return vec![
                tidb.info("table.go:1355", "Set TiFlash replica pd rule", &[("tableID", table)]),
                tidb.info("info.go:1218", "ConfigureTiFlashPDForTable", fields),
            ];
        }
        E::TableAvailable(table) => {
            let fields: Fields<'_> = &[("tableID", table), ("progress", &1)];
            tidb.info("ddl_tiflash_api.go:538", "Tiflash replica is available", fields)
        }
        // Once a replica is available, TiDB updates its progress without logging.
        E::TableNotReady { available: true, .. } => return Vec::new(),
        E::TableNotReady { table, progress_bp, .. } => {
            // From basis points to a fraction.
            let progress = *progress_bp as f64 / 10_000.0;
            let fields: Fields<'_> = &[("tableID", table), ("progress", &progress)];
            tidb.info("ddl_tiflash_api.go:525", "Tiflash replica is not available", fields)
        }
        _ => return Vec::new(),
    };
    vec![line]
}

/// PD's refusal of a store heartbeat, as TiKV prints it. PD: `grpc_service.go:StoreHeartbeat`.
fn heartbeat_error(store: StoreId, is_tombstone: bool, behaviors: &ReleaseBehaviors) -> String {
    if is_tombstone {
        return "StoreTombstone(\"store is tombstone\")".to_owned();
    }
    match behaviors.unknown_store_reply {
        UnknownStoreReply::GrpcError => format!(
            "Grpc(RpcFailure(RpcStatus {{ code: 2-UNKNOWN, message: \"store {store} not found\", \
             details: [] }}))"
        ),
        UnknownStoreReply::Header => {
            format!("Other(\"[components/pd_client/src/util.rs:953]: store {store} not found\")")
        }
    }
}

/// The fatal line of a TiKV that fails to start; `None` for errors that leave no line.
/// TiKV: `components/server/src/server.rs:init_servers`.
fn start_failure_line(
    tikv: LineBuilder,
    error: &Refusal,
    behaviors: &ReleaseBehaviors,
) -> Option<LogLine> {
    // TiKV renamed its `Node` in 8.2, the release in which PD's wording changed too.
    let node = match behaviors.answer_words {
        AnswerWords::Bare | AnswerWords::StrayQuote => "node",
        AnswerWords::Full => "raft_server",
    };
    let (source, message) = match error {
        Refusal::StoreBuried(_) => {
            let error = "StoreTombstone(\"store is tombstone\")";
            ("server.rs:975", format!("failed to start {node}: {error}"))
        }
        Refusal::Start(StartError::DuplicatedAddress { .. } | StartError::Labels(_)) => {
            let error = format!("[components/pd_client/src/util.rs:953]: {error}");
            ("server.rs:975", format!("failed to start {node}: Other({error:?})"))
        }
        Refusal::Start(StartError::ClusterIdMismatch { .. }) => {
            let error = format!("[src/server/{node}.rs:259]: {error}");
            ("server.rs:791", format!("failed to bootstrap {node} id: {error:?}"))
        }
        _ => return None,
    };
    Some(tikv.line(Level::Fatal, source, message, &[]))
}

/// TiKV's reason for abandoning a forced election. TiKV: `fsm/peer.rs:check_force_leader`.
fn vote_error_text(fault: VoteError) -> String {
    match fault {
        VoteError::NotCandidate => "unexpected role Follower".to_owned(),
        VoteError::Rejected(from) => format!("receive reject response from {from}"),
        VoteError::Unexpected { from, granted } => {
            format!("receive unexpected vote from {from} vote {granted}")
        }
    }
}

/// A membership change request in protobuf text format, as TiKV logs it. The format omits fields
/// with default values. TiKV: `util.rs:new_change_peer_v2_request`.
fn change_peer_request(changes: &[PeerChange]) -> String {
    let changes: String = changes
        .iter()
        .map(|change| {
            let kind = match change {
                PeerChange::AddVoter(_) => "",
                PeerChange::AddLearner(_) => "change_type: AddLearnerNode ",
                PeerChange::Remove(_) => "change_type: RemoveNode ",
            };
            let Peer { id, store, role } = change.peer();
            let role = match role {
                PeerRole::Voter => String::new(),
                PeerRole::Learner | PeerRole::IncomingVoter | PeerRole::DemotingVoter => {
                    format!(" role: {}", role.name())
                }
            };
            format!("changes {{ {kind}peer {{ id: {id} store_id: {store}{role} }} }} ")
        })
        .collect();
    format!("cmd_type: ChangePeerV2 change_peer_v2 {{ {changes}}}")
}

/// PD's description of the removed and added peers. PD: `region.go:DiffRegionPeersInfo`.
fn members_diff(before: &Region, after: &Region) -> String {
    let removed = before.peers.iter().filter(|peer| !after.peers.contains(peer));
    let added = after.peers.iter().filter(|peer| !before.peers.contains(peer));
    let removed = removed.map(|peer| format!("Remove peer:{{{peer} }}"));
    let added = added.map(|peer| format!("Add peer:{{{peer} }}"));
    removed.chain(added).collect::<Vec<String>>().join(",")
}

fn ddl_finished_line(tidb: LineBuilder, job: &str, state: &str, table: TableId) -> LogLine {
    let job = format!("Type:{job}, State:synced, SchemaState:{state}, TableID:{table}");
    tidb.info("job_worker.go:580", "finish DDL job", &[("job", &job)])
}

#[cfg(test)]
mod tests {
    use sim::{Millis, RegionId, Release};

    use super::*;

    #[test]
    fn a_failed_vote_says_who_should_have_voted_and_what_was_wrong() {
        let alive = vec![PeerId(11), PeerId(12)];
        let why = VoteError::Unexpected { from: PeerId(13), granted: true };
        let kind = E::ForceLeaderRefused {
            region: RegionId(1),
            peer: PeerId(11),
            store: StoreId(1),
            why: ForceLeaderRefusal::VoteFailed { alive, why },
        };
        let event = Event::new(Millis::ZERO, kind, Vec::new());
        let printed = lines(&event, &Release::V8_5_7.behaviors());
        // TiKV: `fsm/peer.rs:check_force_leader`. It prints the last field first.
        let expected = "[2025/05/06 10:00:00.000 +08:00] [WARN] [peer.rs:1798] [\"Unsafe recovery, \
                        pre force leader check failed\"] [reason=\"receive unexpected vote from 13 \
                        vote true\"] [alive_voter=\"{11, 12}\"] [peer_id=11] [region_id=1]";
        assert_eq!(printed.iter().map(ToString::to_string).collect::<Vec<_>>(), [expected]);
    }
}
