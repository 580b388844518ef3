//! The name and the fields of a message, as kvproto and raft-rs call them. Only fields that the
//! simulation has are listed. As in protobuf, one that is zero or empty is left out.

use std::fmt::Display;

use sim::message::{
    GetStoreError, PeerChange, PeerReport, RecoveryPlan, RegionHeartbeat, ScheduleRequest,
    ScheduleStep,
};
use sim::recorded::{EntryKind, EntryRun, MessageContent, PeerBody, RaftFields, RecordedMessage};
use sim::region::{Region, RegionEpoch};
use sim::{Event, EventKind, RegionId, Release, StoreId, fault::Node};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// Its path from the top of the message, such as `recovery_plan.step`.
    pub name: String,
    /// Several for a repeated field.
    pub values: Vec<FieldValue>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldValue {
    pub text: String,
    /// Whether the other release's message lacks this value.
    pub differs: bool,
}

/// The type of a message between peers, or the protobuf message of one to or from PD. `None` for
/// the question of the proposed fix, which the protocol does not have.
pub fn protocol_name(content: &MessageContent) -> Option<String> {
    let name = match content {
        MessageContent::Peer { body, .. } => match body {
            PeerBody::Raft(message) => return Some(format!("{:?}", message.msg_type)),
            PeerBody::HibernateRequest => "MsgHibernateRequest",
            PeerBody::HibernateResponse => "MsgHibernateResponse",
            PeerBody::WantRollbackMerge(_) => "MsgWantRollbackMerge",
            PeerBody::CheckStalePeer => "MsgCheckStalePeer",
            PeerBody::MergedInto(_) | PeerBody::Tombstone => "RaftMessage",
        },
        MessageContent::RegionHeartbeat(_) => "RegionHeartbeatRequest",
        MessageContent::OperatorStep(_) => "RegionHeartbeatResponse",
        MessageContent::Report { .. } => "StoreHeartbeatRequest",
        MessageContent::Plan(_) => "StoreHeartbeatResponse",
        MessageContent::AskSplit { .. } => "AskBatchSplitRequest",
        MessageContent::SplitIds(_) => "AskBatchSplitResponse",
        MessageContent::GetStore(_) => "GetStoreRequest",
        MessageContent::StoreAddress(..) => "GetStoreResponse",
        MessageContent::GetAllStores => "GetAllStoresRequest",
        MessageContent::AllStores(_) => "GetAllStoresResponse",
        MessageContent::MemberQuestion(_) => return None,
    };
    Some(name.to_owned())
}

/// The fields of a message about `region`. Those that say most come first. The `events` tell which
/// changes of members a recovery has made.
pub(super) fn fields(message: &RecordedMessage, region: RegionId, events: &[Event]) -> Vec<Field> {
    let mut list = FieldList::default();
    match &message.content {
        MessageContent::Peer { from, to, epoch, body } => {
            list.peer_body(body, message.release, events);
            list.one("region_id", &region);
            list.epoch("region_epoch", *epoch);
            list.one("from_peer", from);
            list.one("to_peer", to);
        }
        MessageContent::RegionHeartbeat(heartbeat) => list.region_heartbeat(heartbeat),
        MessageContent::OperatorStep(order) => list.order(order, message.release),
        MessageContent::Report { step, peer } => {
            if let Node::Store(store) = message.from {
                list.one("stats.store_id", &store);
            }
            list.number("store_report.step", *step);
            peer.iter().for_each(|peer| list.peer_report(peer));
        }
        MessageContent::Plan(plan) => list.plan(plan),
        MessageContent::AskSplit { region, split_count } => {
            list.one("split_count", split_count);
            list.region("region", region);
        }
        MessageContent::SplitIds(ids) => {
            for (index, id) in ids.iter().flatten().enumerate() {
                list.one(&format!("ids[{index}].new_region_id"), &id.region);
                list.repeated(&format!("ids[{index}].new_peer_ids"), &id.peers);
            }
        }
        MessageContent::GetStore(store) => list.one("store_id", store),
        MessageContent::StoreAddress(store, answer) => list.store_address(*store, answer),
        MessageContent::GetAllStores => {}
        MessageContent::AllStores(stores) => list.repeated("stores[].id", stores),
        MessageContent::MemberQuestion(question) => {
            list.one("region_id", &question.region);
            list.epoch("region_epoch", question.epoch);
            list.one("peer", &question.member);
        }
    }
    list.0
}

/// Marks the values that the `other` release's message lacks.
pub(super) fn mark_differences(fields: &mut [Field], other: &[Field]) {
    for field in fields {
        let counterpart = other.iter().find(|other| other.name == field.name);
        for value in &mut field.values {
            value.differs = counterpart
                .is_none_or(|other| other.values.iter().all(|other| other.text != value.text));
        }
    }
}

#[derive(Default)]
struct FieldList(Vec<Field>);

impl FieldList {
    fn repeated(&mut self, name: &str, values: &[impl Display]) {
        let value = |value: &_| FieldValue { text: format!("{value}"), differs: false };
        if !values.is_empty() {
            self.0
                .push(Field { name: name.to_owned(), values: values.iter().map(value).collect() });
        }
    }

    fn one(&mut self, name: &str, value: &dyn Display) {
        self.repeated(name, &[value]);
    }

    fn number(&mut self, name: &str, number: u64) {
        if number != 0 {
            self.one(name, &number);
        }
    }

    fn flag(&mut self, name: &str, is_set: bool) {
        if is_set {
            self.one(name, &true);
        }
    }

    fn epoch(&mut self, name: &str, RegionEpoch { conf_ver, version }: RegionEpoch) {
        self.one(name, &format!("conf_ver:{conf_ver} version:{version}"));
    }

    fn region(&mut self, name: &str, region: &Region) {
        self.one(&format!("{name}.id"), &region.id);
        self.epoch(&format!("{name}.region_epoch"), region.epoch);
        self.repeated(&format!("{name}.peers"), &region.peers);
        for (field, key) in [("start_key", &region.start), ("end_key", &region.end)] {
            if !key.is_empty() {
                self.one(&format!("{name}.{field}"), key);
            }
        }
    }

    /// kvproto: `raft_serverpb.RaftMessage`.
    fn peer_body(&mut self, body: &PeerBody, release: Release, events: &[Event]) {
        match body {
            PeerBody::Raft(message) => self.raft_message(message, release, events),
            PeerBody::WantRollbackMerge(index) => self.number("extra_msg.index", *index),
            PeerBody::MergedInto(target) => self.one("merge_target.id", target),
            PeerBody::Tombstone => self.flag("is_tombstone", true),
            PeerBody::HibernateRequest | PeerBody::HibernateResponse | PeerBody::CheckStalePeer => {
            }
        }
    }

    /// raft-rs: `eraftpb.Message`.
    fn raft_message(&mut self, message: &RaftFields, release: Release, events: &[Event]) {
        self.number("message.term", message.term);
        self.number("message.log_term", message.log_term);
        self.number("message.index", message.index);
        let entries = message.entries.iter().map(|run| entry_run(run, release, events));
        self.repeated("message.entries", &entries.collect::<Vec<_>>());
        self.number("message.commit", message.commit);
        self.number("message.commit_term", message.commit_term);
        self.flag("message.reject", message.reject);
        self.number("message.reject_hint", message.reject_hint);
        if let Some((index, term)) = message.snapshot {
            self.number("message.snapshot.metadata.index", index);
            self.number("message.snapshot.metadata.term", term);
        }
    }

    fn region_heartbeat(&mut self, heartbeat: &RegionHeartbeat) {
        self.one("leader", &heartbeat.leader);
        self.number("term", heartbeat.term);
        self.region("region", &heartbeat.region);
        for (index, (peer, seconds)) in heartbeat.down_peers.iter().enumerate() {
            self.one(&format!("down_peers[{index}].peer"), peer);
            self.number(&format!("down_peers[{index}].down_seconds"), *seconds);
        }
        self.repeated("pending_peers", &heartbeat.pending_peers);
        self.number("approximate_size", heartbeat.approximate_size_mib << 20);
        self.number("approximate_keys", heartbeat.approximate_keys);
        if let Some(replication) = heartbeat.replication {
            self.one("replication_status.state", &replication.state.name());
            self.number("replication_status.state_id", replication.state_id);
        }
    }

    fn order(&mut self, order: &ScheduleRequest, release: Release) {
        match &order.step {
            // PD: `step.go:createResponse`.
            ScheduleStep::ChangePeer(change) if release.orders_every_change_as_v2() => {
                self.change("change_peer_v2.changes[0]", *change);
            }
            ScheduleStep::ChangePeer(change) => self.change("change_peer", *change),
            ScheduleStep::ChangePeerV2(changes) if changes.is_empty() => {
                self.one("change_peer_v2", &"{}")
            }
            ScheduleStep::ChangePeerV2(changes) => {
                for (index, change) in changes.iter().enumerate() {
                    self.change(&format!("change_peer_v2.changes[{index}]"), *change);
                }
            }
            ScheduleStep::TransferLeader(peer) => self.one("transfer_leader.peer", peer),
            ScheduleStep::Split(keys) if keys.is_empty() => self.one("split_region", &"{}"),
            ScheduleStep::Split(keys) => self.repeated("split_region.keys", keys),
            ScheduleStep::Merge(target) => self.region("merge.target", target),
        }
        self.one("region_id", &order.region);
        self.epoch("region_epoch", order.epoch);
        self.one("target_peer", &order.target);
    }

    fn change(&mut self, name: &str, change: PeerChange) {
        self.one(&format!("{name}.change_type"), &change_type(change));
        self.one(&format!("{name}.peer"), &change.peer());
    }

    /// A report and a plan have an element for each Region. `[]` stands for that of this one.
    fn peer_report(&mut self, report: &PeerReport) {
        let path = |field: &str| format!("store_report.peer_reports[].{field}");
        self.number(&path("raft_state.last_index"), report.last_index);
        self.number(&path("raft_state.hard_state.term"), report.term);
        self.number(&path("raft_state.hard_state.commit"), report.commit);
        self.number(&path("applied_index"), report.applied);
        self.flag(&path("is_force_leader"), report.is_force_leader);
        self.flag(&path("has_commit_merge"), report.has_commit_merge);
        self.region(&path("region_state.region"), &report.region);
    }

    fn plan(&mut self, plan: &RecoveryPlan) {
        if let Some(order) = &plan.force_leader {
            self.repeated(
                "recovery_plan.force_leader.enter_force_leaders",
                &order.enter_force_leaders,
            );
            self.repeated("recovery_plan.force_leader.failed_stores", &order.failed_stores);
        }
        for demotion in &plan.demotes {
            self.one("recovery_plan.demotes[].region_id", &demotion.region);
            self.repeated("recovery_plan.demotes[].failed_voters", &demotion.failed_voters);
        }
        self.repeated("recovery_plan.tombstones", &plan.tombstones);
        plan.creates.iter().for_each(|region| self.region("recovery_plan.creates[]", region));
        self.number("recovery_plan.step", plan.step);
    }

    fn store_address(&mut self, store: StoreId, answer: &Result<String, GetStoreError>) {
        match answer {
            Ok(address) => {
                self.one("store.id", &store);
                self.one("store.address", address);
            }
            Err(GetStoreError::Tombstone) => {
                self.one("store.id", &store);
                self.one("store.state", &"Tombstone");
            }
            // PD: `grpc_service.go:GetStore`. Up to 6.1.6, these words were a gRPC error.
            Err(GetStoreError::NotFound | GetStoreError::Unreachable) => {
                self.one("header.error.message", &format!("invalid store ID {store}, not found"));
            }
        }
    }
}

/// Entries with their indexes, their term and their command, such as `index:7..9 term:6 Put`.
fn entry_run(run: &EntryRun, release: Release, events: &[Event]) -> String {
    let command = match &run.kind {
        EntryKind::Empty => String::new(),
        EntryKind::Write => " Put".to_owned(),
        EntryKind::CompactLog => " CompactLog".to_owned(),
        EntryKind::ChangePeer(changes) => {
            let name = change_command(changes, release, events);
            let describe =
                |change: &PeerChange| format!("{} {}", change_type(*change), change.peer().id);
            format!(" {name}({})", changes.iter().map(describe).collect::<Vec<_>>().join(", "))
        }
        EntryKind::BatchSplit(_) => " BatchSplit".to_owned(),
        EntryKind::PrepareMerge(_) => " PrepareMerge".to_owned(),
        EntryKind::CommitMerge(_) => " CommitMerge".to_owned(),
        EntryKind::RollbackMerge => " RollbackMerge".to_owned(),
    };
    let EntryRun { first_index, last_index, term, .. } = *run;
    if first_index == last_index {
        format!("index:{first_index} term:{term}{command}")
    } else {
        format!("index:{first_index}–{last_index} term:{term}{command}")
    }
}

/// The command of an entry that changes members. A leader keeps the form of PD's order, and a
/// recovery always takes the second form. TiKV: `worker/pd.rs:schedule_heartbeat_receiver`,
/// `unsafe_recovery.rs:demote_failed_voters_request`.
fn change_command(changes: &[PeerChange], release: Release, events: &[Event]) -> &'static str {
    let is_demotion = |event: &Event| match &event.kind {
        EventKind::DemotionProposed { changes: demoted, .. } => demoted == changes,
        _ => false,
    };
    if changes.len() != 1 || release.orders_every_change_as_v2() || events.iter().any(is_demotion) {
        "ChangePeerV2"
    } else {
        "ChangePeer"
    }
}

/// raft-rs: `eraftpb.ConfChangeType`.
fn change_type(change: PeerChange) -> &'static str {
    match change {
        PeerChange::AddVoter(_) => "AddNode",
        PeerChange::AddLearner(_) => "AddLearnerNode",
        PeerChange::Remove(_) => "RemoveNode",
    }
}
