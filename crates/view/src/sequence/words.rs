//! The words for the rows, which the picture, its list and the exported diagram share.

use std::fmt::Display;

use commands::Request;
use sim::fault::Node;
use sim::message::GetStoreError;
use sim::recorded::DropReason;
use sim::refusal::StoreStateError;
use sim::{Command, Refusal};
use text::text;

use super::{Arrow, Gist, MemberChanges, PlanTask, RowItem, Sequence, SequenceSide, Topic};
use crate::Lang;
use crate::words::clock::format_minutes;
use crate::words::names::Naming;

/// What an arrow's messages say, and how often.
pub fn label(arrow: &Arrow, naming: Naming<'_>) -> String {
    let label = gist_label(&arrow.gist, naming);
    match arrow.count() {
        count if arrow.is_ongoing => text!(naming, "message-count-ongoing", label, count),
        count @ 2.. => text!(naming, "message-count", label, count),
        _ => label,
    }
}

/// Why an arrow does not reach its receivers; `None` if it reaches one.
pub fn fate(arrow: &Arrow, lang: Lang) -> Option<&'static str> {
    if arrow.is_underway() {
        return Some(lang.text("message-underway"));
    }
    arrow.drop_reason.map(|reason| drop_reason(reason, lang))
}

/// Whether an arrow's message is repeated, and its [`fate`]. `None` if neither is worth saying.
pub fn remark(arrow: &Arrow, lang: Lang) -> Option<String> {
    match (arrow.is_repeated, fate(arrow, lang)) {
        (false, fate) => fate.map(str::to_owned),
        (true, None) => Some(text!(lang, "message-repeated")),
        (true, Some(fate)) => Some(text!(lang, "message-repeated-with-fate", fate)),
    }
}

pub fn label_with_fate(arrow: &Arrow, naming: Naming<'_>) -> String {
    let label = label(arrow, naming);
    match remark(arrow, naming.lang) {
        Some(fate) => text!(naming, "sequence-with-fate", label, fate),
        None => label,
    }
}

/// The names of an arrow's senders, and those of its receivers.
pub fn ends(arrow: &Arrow, sequence: &Sequence, lang: Lang) -> [String; 2] {
    let senders = arrow.legs.iter().map(|leg| leg.from).collect();
    let receivers = arrow.legs.iter().map(|leg| leg.to).collect();
    [senders, receivers].map(|mut nodes: Vec<Node>| {
        nodes.dedup();
        lang.list(&nodes.iter().map(|node| sequence.name_of(*node)).collect::<Vec<_>>())
    })
}

/// A whole row as one text, for screen readers.
pub fn spoken(arrow: &Arrow, sequence: &Sequence, lang: Lang) -> String {
    let [from, to] = ends(arrow, sequence, lang);
    let time = format_minutes(arrow.at.0);
    let label = label_with_fate(arrow, sequence.hosts.naming(lang));
    let message = text!(lang, "sequence-spoken", time, from, to, label);
    if arrow.differs { text!(lang, "sequence-spoken-differs", message) } else { message }
}

/// The one or two lines of an item. Arrows and decisions have none.
pub fn note(item: &RowItem, sequence: &Sequence, lang: Lang) -> Vec<String> {
    let typed = |command: &Command| Request::Command(command.clone()).to_string();
    match item {
        RowItem::Arrow(_) | RowItem::Decision { .. } => Vec::new(),
        RowItem::Command { command, .. } => vec![text!(lang, "sequence-command"), typed(command)],
        RowItem::Answer { command, refusal, .. } => vec![
            text!(lang, "sequence-answer-to", command = typed(command)),
            answer(refusal.as_ref(), lang).to_owned(),
        ],
        RowItem::Unsent { arrow, was_sent_before } => {
            let [sender, _] = ends(arrow, sequence, lang);
            let silence = if *was_sent_before {
                text!(lang, "sequence-not-sent-again", sender)
            } else {
                text!(lang, "sequence-not-sent", sender)
            };
            let label = gist_label(&arrow.gist, sequence.hosts.naming(lang));
            vec![silence, text!(lang, "sequence-quoted", label)]
        }
        RowItem::Undecided(actor) => {
            vec![text!(lang, "sequence-undecided", actor = sequence.name_of(*actor))]
        }
    }
}

/// Whether a command was accepted. The tools' own errors are too long for a row.
fn answer(refusal: Option<&Refusal>, lang: Lang) -> &'static str {
    lang.text(match refusal {
        None => "sequence-accepted",
        Some(Refusal::RecoveryRunning) => "sequence-refused-recovering",
        Some(Refusal::StoreBuried(_)) => "sequence-refused-tombstone",
        Some(Refusal::StoreDelete { fault: StoreStateError::NotEnough { .. }, .. }) => {
            "sequence-refused-few-stores"
        }
        Some(_) => "sequence-refused",
    })
}

/// The row that stands for a side's routine messages: with their kinds, and without.
pub fn routine(side: &SequenceSide, lang: Lang) -> [String; 2] {
    let messages = text!(lang, "sequence-routine", count = side.routine);
    let topics = topic_list(&side.routine_topics, lang);
    [text!(lang, "sequence-routine-with-topics", messages, topics), messages]
}

fn gist_label(gist: &Gist, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    let plain = |key| lang.text(key).to_owned();
    match gist {
        Gist::PreVoteRequest { term } => text!(lang, "message-pre-vote-request", term),
        Gist::PreVote { is_granted: true } => plain("message-pre-vote-granted"),
        Gist::PreVote { is_granted: false } => plain("message-pre-vote-refused"),
        Gist::VoteRequest { term } => text!(lang, "message-vote-request", term),
        Gist::Vote { is_granted: true } => plain("message-vote-granted"),
        Gist::Vote { is_granted: false } => plain("message-vote-refused"),
        Gist::FirstEntry { term } => text!(lang, "message-first-entry", term),
        Gist::Write { index } => text!(lang, "message-write", index),
        Gist::Entries { first, last } => text!(lang, "message-entries", first, last),
        Gist::Commit { index } => text!(lang, "message-commit", index),
        Gist::ChangeEntry(changes) => {
            text!(lang, "message-change-entry", changes = change_list(changes, naming))
        }
        Gist::SplitEntry(regions) => {
            text!(lang, "message-split-entry", regions = ids(regions, lang))
        }
        Gist::PrepareMerge(region) => text!(lang, "message-prepare-merge", region),
        Gist::CommitMerge(region) => text!(lang, "message-commit-merge", region),
        Gist::RollbackMerge => plain("message-rollback-merge"),
        Gist::CompactLog => plain("message-compact-log"),
        Gist::Appended { index } => text!(lang, "message-appended", index),
        Gist::AppendRefused => plain("message-append-refused"),
        Gist::NewerTerm { term } => text!(lang, "message-newer-term", term),
        Gist::Heartbeat => plain("message-heartbeat"),
        Gist::HeartbeatAnswer => plain("message-heartbeat-answer"),
        Gist::Snapshot { index } => text!(lang, "message-snapshot", index),
        Gist::TimeoutNow => plain("message-timeout-now"),
        Gist::HibernateRequest => plain("message-hibernate-request"),
        Gist::HibernateAnswer => plain("message-hibernate-answer"),
        Gist::WantRollback => plain("message-want-rollback"),
        Gist::CheckStale => plain("message-check-stale"),
        Gist::MergedInto(region) => text!(lang, "message-merged-into", region),
        Gist::Tombstone => plain("message-tombstone"),
        Gist::OtherRaft => plain("message-other"),
        Gist::Several(topics) => lang.capitalized(topic_list(topics, lang)),

        Gist::Leads { term } => text!(lang, "message-leads", term),
        Gist::Members { voters, is_joint: true, .. } => {
            text!(naming, "message-joint", voters = ids(voters, lang))
        }
        Gist::Members { voters, learners, .. } if learners.is_empty() => {
            text!(naming, "message-voters", voters = ids(voters, lang))
        }
        Gist::Members { voters, learners, .. } => {
            text!(
                naming,
                "message-voters-and-learners",
                voters = ids(voters, lang),
                learners = ids(learners, lang)
            )
        }
        Gist::NewRange { version } => text!(lang, "message-new-range", version),
        Gist::DownPeers(stores) => text!(naming, "message-down-peers", stores = ids(stores, lang)),
        Gist::RegionHeartbeat { version } => text!(lang, "message-region-heartbeat", version),
        Gist::AddLearner(store) => text!(naming, "message-add-learner", store),
        Gist::ChangeOrder(changes) => {
            text!(lang, "message-change-order", changes = change_list(changes, naming))
        }
        Gist::TransferOrder(store) => text!(naming, "message-transfer-order", store),
        Gist::SplitOrder => plain("message-split-order"),
        Gist::MergeOrder(region) => text!(lang, "message-merge-order", region),
        Gist::AskSplit => plain("message-ask-split"),
        Gist::SplitIds(regions) if regions.is_empty() => plain("message-split-refused"),
        Gist::SplitIds(regions) => text!(lang, "message-split-ids", regions = ids(regions, lang)),

        Gist::Report { last_index: index, is_forced: false } => {
            text!(lang, "message-report", index)
        }
        Gist::Report { last_index: index, is_forced: true } => {
            text!(lang, "message-forced-report", index)
        }
        Gist::NoReplica => plain("message-no-replica"),
        Gist::Plan(PlanTask::Report) => plain("message-plan-report"),
        Gist::Plan(PlanTask::ForceLeader) => plain("message-plan-force"),
        Gist::Plan(PlanTask::ExitForceLeader) => plain("message-plan-exit"),
        Gist::Plan(PlanTask::Destroy) => plain("message-plan-destroy"),
        Gist::Plan(PlanTask::Demote(stores)) if stores.is_empty() => {
            plain("message-plan-demote-none")
        }
        Gist::Plan(PlanTask::Demote(stores)) => {
            text!(naming, "message-plan-demote", stores = ids(stores, lang))
        }
        Gist::Plan(PlanTask::Create) => plain("message-plan-create"),

        Gist::Lookup(stores) => {
            text!(naming, "message-lookup", stores = ids(stores, lang), count = stores.len())
        }
        Gist::Address(stores, None) => {
            text!(naming, "message-address", stores = ids(stores, lang), count = stores.len())
        }
        Gist::Address(stores, Some(GetStoreError::Tombstone)) => {
            text!(naming, "message-is-tombstone", stores = ids(stores, lang), count = stores.len())
        }
        // A PD that cannot be reached sends no answer, so the only other error is an unknown store.
        Gist::Address(stores, Some(_)) => {
            text!(naming, "message-not-found", stores = ids(stores, lang), count = stores.len())
        }
        Gist::AskStores => plain("message-ask-stores"),
        Gist::AllStores => plain("message-all-stores"),
        Gist::AskMember(store) => text!(naming, "message-ask-member", store),
    }
}

pub(super) fn drop_reason(reason: DropReason, lang: Lang) -> &'static str {
    lang.text(match reason {
        DropReason::LinkCut => "message-drop-link-cut",
        DropReason::InjectedFault => "message-drop-fault",
        DropReason::StoreStopped => "message-drop-stopped",
        DropReason::SenderStopped => "message-drop-sender-stopped",
        DropReason::NoConnection => "message-drop-no-connection",
        DropReason::NoAddress => "message-drop-no-address",
        DropReason::Blacklisted => "message-drop-blacklisted",
        DropReason::QueueFull => "message-drop-queue-full",
        DropReason::ReplicationPaused => "message-drop-paused",
        DropReason::Canceled => "message-drop-canceled",
        DropReason::PeerDestroyed => "message-drop-destroyed",
        DropReason::NoPeer => "message-drop-no-peer",
        DropReason::SenderRemoved => "message-drop-sender-removed",
        DropReason::RangeOverlaps => "message-drop-overlap",
        DropReason::OutdatedOrder => "message-drop-outdated",
        DropReason::BusyWithPlan => "message-drop-busy",
        DropReason::PdUnavailable => "message-drop-pd-unavailable",
        DropReason::StoreUnknownToPd => "message-drop-unknown-store",
        DropReason::StaleHeartbeat => "message-drop-stale",
    })
}

fn topic_list(topics: &[Topic], lang: Lang) -> String {
    let name = |topic: &Topic| {
        lang.text(match topic {
            Topic::Heartbeats => "message-topic-heartbeats",
            Topic::Entries => "message-topic-entries",
            Topic::Votes => "message-topic-votes",
            Topic::Snapshots => "message-topic-snapshots",
            Topic::Lookups => "message-topic-lookups",
            Topic::Recovery => "message-topic-recovery",
            Topic::Others => "message-topic-others",
        })
        .to_owned()
    };
    lang.list(&topics.iter().map(name).collect::<Vec<_>>())
}

fn change_list(changes: &MemberChanges, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    let mut parts = Vec::new();
    for (key, stores) in [
        ("message-change-voter", &changes.voters),
        ("message-change-learner", &changes.learners),
        ("message-change-remove", &changes.removed),
    ] {
        if !stores.is_empty() {
            parts.push(naming.format(key, &[("stores", &ids(stores, lang))]));
        }
    }
    if parts.is_empty() {
        lang.text("message-change-leave-joint").to_owned()
    } else {
        parts.join(" · ")
    }
}

fn ids(ids: &[impl Display], lang: Lang) -> String {
    lang.list(&ids.iter().map(ToString::to_string).collect::<Vec<_>>())
}
