//! Turns a message between peers into the plain data that a recording keeps of it.

use raft::eraftpb::{Entry, EntryType, Message, MessageType};

use super::proposal::{Proposal, decode_changes};
use crate::proto::recorded::{EntryKind, EntryRun, MessageContent, PeerBody, RaftFields};
use crate::runtime::context::Context;
use crate::runtime::network::{Envelope, MessageBody};
use crate::runtime::recorder::SentMessage;

/// Records a message that is about to be sent, if its Region is being recorded.
pub(super) fn record_envelope(envelope: &mut Envelope, ctx: &mut Context) {
    if !ctx.recorder.records(envelope.region) {
        return;
    }
    let Envelope { from, to, epoch, cause, .. } = *envelope;
    let content = MessageContent::Peer { from, to, epoch, body: peer_body(&envelope.body) };
    let message = SentMessage { from: from.store.into(), to: to.store.into(), content, cause };
    envelope.recorded_as = ctx.recorder.record(ctx.now, message);
}

fn peer_body(body: &MessageBody) -> PeerBody {
    match body {
        MessageBody::Raft(message) | MessageBody::Snapshot(message, ..) => {
            PeerBody::Raft(raft_fields(message))
        }
        MessageBody::HibernateRequest => PeerBody::HibernateRequest,
        MessageBody::HibernateResponse => PeerBody::HibernateResponse,
        MessageBody::WantRollback(index) => PeerBody::WantRollbackMerge(*index),
        MessageBody::MergedInto(target) => PeerBody::MergedInto(target.id),
        MessageBody::CheckStalePeer => PeerBody::CheckStalePeer,
        MessageBody::Gc => PeerBody::Tombstone,
    }
}

fn raft_fields(message: &Message) -> RaftFields {
    let msg_type = message.get_msg_type();
    let metadata = message.get_snapshot().get_metadata();
    RaftFields {
        msg_type,
        term: message.term,
        log_term: message.log_term,
        index: message.index,
        entries: entry_runs(message.get_entries()),
        commit: message.commit,
        commit_term: message.commit_term,
        reject: message.reject,
        reject_hint: message.reject_hint,
        snapshot: (msg_type == MessageType::MsgSnapshot).then_some((metadata.index, metadata.term)),
    }
}

fn entry_runs(entries: &[Entry]) -> Vec<EntryRun> {
    let mut runs: Vec<EntryRun> = Vec::new();
    for entry in entries {
        let (index, term, kind) = (entry.index, entry.term, entry_kind(entry));
        match runs.last_mut() {
            Some(run) if run.term == term && run.kind == kind => run.last_index = index,
            Some(_) | None => {
                runs.push(EntryRun { first_index: index, last_index: index, term, kind });
            }
        }
    }
    runs.shrink_to_fit();
    runs
}

fn entry_kind(entry: &Entry) -> EntryKind {
    if entry.get_entry_type() != EntryType::EntryNormal {
        let (_conf_ver, changes) = decode_changes(&entry.context);
        return EntryKind::ChangePeer(changes);
    }
    match Proposal::decode(&entry.data) {
        Proposal::Empty => EntryKind::Empty,
        Proposal::Write(_) => EntryKind::Write,
        Proposal::CompactLog(_) => EntryKind::CompactLog,
        Proposal::Split(split) => {
            EntryKind::BatchSplit(split.parts.iter().map(|(_, ids)| ids.region).collect())
        }
        Proposal::PrepareMerge(merge) => EntryKind::PrepareMerge(merge.target.id),
        Proposal::CommitMerge(merge) => EntryKind::CommitMerge(merge.source.id),
        Proposal::RollbackMerge(_) => EntryKind::RollbackMerge,
    }
}
