//! The two plain sentences that begin a *Why?* answer: the state that was asked about, and its root
//! cause. They name stores, Regions and tables, which the picture shows, but no peer, term or
//! issue.

use sim::event::ResolveVerdict;
use sim::message::GetStoreError;
use sim::{Event, EventKind as E};
use text::text;

use super::{CausePath, Question, event_index};
use crate::judgement::{Explanation, RecoveryBug};
use crate::words::clock::format_minutes;
use crate::words::names::store_hosts;
use crate::words::narration::{TableNames, describe, describe_blocked_reason};
use crate::{ClusterView, Lang};

/// An answer for somebody who does not know TiKV's internals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhySummary {
    /// The state or event that was asked about.
    pub state: String,
    /// The bug that the chain of causes leads through, or else the command or event at its end.
    pub root_cause: String,
    /// Whether the root cause is a bug of the release.
    pub is_caused_by_bug: bool,
}

impl WhySummary {
    /// Summarizes `path`, the chain of causes that answers `question` at the moment of `view`.
    pub fn new(
        question: Question,
        path: &CausePath,
        events: &[Event],
        view: &ClusterView,
        lang: Lang,
    ) -> WhySummary {
        let names = &TableNames::from_view(view);
        let chain: Vec<_> =
            path.causes.iter().map(|cause| &events[event_index(cause.event)]).collect();
        let answer = chain[0];
        let state = if question.is_about_past(view) {
            let event = past_event_clause(answer, names, lang);
            text!(lang, "why-at", time = format_minutes(answer.at.0), event)
        } else {
            question_clause(question, &answer.kind, view, lang)
                .unwrap_or_else(|| event_clause(answer, names, lang))
        };

        // An event of the chain says which bug has struck. For a question about the present, the
        // explanation decides whether that bug still does harm.
        let bug = chain.iter().find_map(|event| {
            let (bug, store) = RecoveryBug::from_event(&event.kind)?;
            let is_cause =
                question.is_about_past(view) || Explanation::blames_left_learner(view, store);
            is_cause.then_some(bug)
        });
        let last = chain[chain.len() - 1];
        let root = match bug {
            Some(RecoveryBug::KeptDestroyedLearner) => text!(lang, "why-root-destroyed-learner"),
            Some(RecoveryBug::KeptFailedLearner) => text!(lang, "why-root-failed-learner"),
            None if chain.len() > 1 || matches!(last.kind, E::Commanded(_)) => {
                text!(lang, "why-root-event", cause = past_event_clause(last, names, lang))
            }
            None => text!(lang, "why-root-none"),
        };
        WhySummary {
            state: text!(lang, "why-state", state),
            root_cause: root,
            is_caused_by_bug: bug.is_some(),
        }
    }
}

/// An event as a clause in plain words, which does not claim that its state still lasts.
pub fn past_event_clause(event: &Event, names: &TableNames, lang: Lang) -> String {
    let named = names.hosts.naming(lang);
    match &event.kind {
        E::LearnerSkipped { region, peer } | E::OrphanIgnored { region, peer } => {
            text!(named, "why-was-left-listed", region, store = peer.store)
        }
        E::PeerDown { region, peer } => text!(named, "why-was-down", region, store = peer.store),
        E::RepairBlocked { region, .. } => text!(lang, "why-was-blocked", region),
        E::StorePaused(store) => text!(named, "why-was-paused", store),
        E::OperatorCreated { region, name, .. } => {
            text!(lang, "why-was-scheduled", region, name = name.name())
        }
        E::ResolveFailed { store, target, verdict: ResolveVerdict::Blacklisted, .. } => {
            text!(named, "why-was-given-up", store, target)
        }
        E::ResolveFailed { store, target, .. } => text!(named, "why-was-asking", store, target),
        _ => event_clause(event, names, lang),
    }
}

/// States what `question` asks about, in the cases where the event that answers it describes
/// something else, such as a store that stopped. `None` if that event's own clause fits.
fn question_clause(
    question: Question,
    answer: &E,
    view: &ClusterView,
    lang: Lang,
) -> Option<String> {
    Some(match (question, answer) {
        // The Region has a leader, which the election's own clause says.
        (Question::Leader(_), E::BecameLeader { .. } | E::ForceLeaderEntered { .. }) => {
            return None;
        }
        (Question::Leader(region), _) => text!(lang, "why-is-leaderless", region),
        (Question::Member(region, store), _) => {
            text!(store_hosts(view).naming(lang), "why-is-listed", region, store)
        }
        // The event has the progress of its own time.
        (Question::Table(id), E::TableNotReady { .. }) => {
            let table = view.tables.iter().find(|table| table.id == id)?;
            text!(lang, "why-is-counted", table = table.name, percent = table.progress_bp / 100)
        }
        (Question::FewStores, _) => text!(lang, "why-is-few-stores"),
        _ => return None,
    })
}

/// An event as a clause in plain words. Most events reuse their text from the list of events.
fn event_clause(event: &Event, names: &TableNames, lang: Lang) -> String {
    let named = names.hosts.naming(lang);
    match &event.kind {
        E::LearnerSkipped { region, peer }
        | E::OrphanIgnored { region, peer }
        | E::PeerDown { region, peer } => text!(named, "why-is-listed", region, store = peer.store),
        E::BecameLeader { region, peer, .. } => {
            text!(named, "why-is-leader", region, store = peer.store)
        }
        E::ForceLeaderEntered { region, store, .. } => {
            text!(named, "why-is-force-leader", region, store)
        }
        E::PeerCreated { region, store, .. } => text!(named, "why-is-created", region, store),
        E::SnapshotApplied { region, store, .. } => text!(named, "why-is-copied", region, store),
        E::PeerDestroyed { region, store, .. } | E::TombstoneRefused { region, store, .. } => {
            text!(named, "why-is-destroyed", region, store)
        }
        E::MembershipChanged { region, .. } => text!(lang, "why-is-changed", region = region.id),
        E::OperatorCreated { region, .. } => text!(lang, "why-is-changing", region),
        E::OperatorEnded { region, .. } => text!(lang, "why-is-not-changing", region),
        E::EntriesLost { region, .. } => text!(lang, "why-is-lost", region),
        E::RepairBlocked { region, why, .. } => {
            text!(lang, "why-is-blocked", region, reason = describe_blocked_reason(*why, lang))
        }
        E::ResolveFailed { store, target, error: GetStoreError::NotFound, verdict, .. } => {
            if *verdict == ResolveVerdict::Blacklisted {
                text!(named, "why-is-given-up", store, target)
            } else {
                text!(named, "why-is-asking", store, target)
            }
        }
        _ => describe(event, names, lang).text,
    }
}
