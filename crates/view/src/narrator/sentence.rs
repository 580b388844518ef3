//! The sentence on a cluster's condition: why it is so, and what the user can do about it. It
//! explains the verdict's *leading finding* (the most important result of the diagnosis), or
//! reports a recent event. Episodes borrow some of its explanations.

use sim::event::{RecoveryStage, ResolveVerdict};
use sim::health::Code;
use sim::ids::SECOND;
use sim::message::GetStoreError;
use sim::store::{Engine, StoreStatus};
use sim::{Event, EventId, EventKind as E, RegionId, StoreId, TableId};
use text::text;

use super::Mechanism;
use super::lost_majority::explain_no_majority;
use super::stuck_replica::{HeldUpReplicas, has_destroyed_learners};
use crate::judgement::{
    Health, LeadingFinding, OutageCause, Repairs, Verdict, table_names, usable_store_count,
};
use crate::state::cluster_view::{FailedLookups, LookupState, PlanProgress, StatusInPd, StoreView};
use crate::why::Question;
use crate::words::names::store_name;
use crate::words::narration::{TableNames, describe};
use crate::{ClusterView, Lang};

/// How long an event counts as recent. A failed address lookup repeats within this time.
const RECENT_MS: u64 = 6 * SECOND;
/// The most events that are searched for a recent one to report.
const MAX_SEARCHED_EVENTS: usize = 500;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NarratorSentence {
    pub(super) text: String,
    /// The advice to the user, which follows the sentence.
    pub(super) advice: Option<String>,
    /// The question that the *Why?* button next to the sentence asks.
    pub(super) why: Option<Question>,
    /// The mechanism that the sentence names, if it is more specific than the finding's.
    pub(super) mechanism: Option<Mechanism>,
}

impl NarratorSentence {
    fn with_advice(self, advice: Option<String>) -> NarratorSentence {
        NarratorSentence { advice, ..self }
    }

    /// The sentence for a cluster. Events after the time of `view` are ignored. If the picture
    /// shows one Region enlarged (`open_region`), the sentence names no other Region.
    pub(super) fn new(
        view: &ClusterView,
        verdict: &Verdict,
        events: &[Event],
        open_region: Option<RegionId>,
        lang: Lang,
    ) -> NarratorSentence {
        let events = &events[..view.event_count];
        sentence_for_recent_event(view, verdict, events, open_region, lang)
            .unwrap_or_else(|| explain_finding(view, &verdict.leading, events, open_region, lang))
    }
}

/// The sentence about the latest recent event that is worth reporting. `None` if there is no such
/// event, or if the leading finding matters more. `open_region` is the Region shown enlarged.
fn sentence_for_recent_event(
    view: &ClusterView,
    verdict: &Verdict,
    events: &[Event],
    open_region: Option<RegionId>,
    lang: Lang,
) -> Option<NarratorSentence> {
    // An outage or a blocked TiFlash replica matters more than any event.
    let finding = &verdict.leading;
    if verdict.health == Health::Unavailable || blocks_new_tiflash_replica(view, finding) {
        return None;
    }

    let newest_first = events.iter().enumerate().rev().take(MAX_SEARCHED_EVENTS);
    let mut recent = newest_first.take_while(|(_, event)| view.at <= event.at.after(RECENT_MS));
    // A milder finding gives way only to a failed address lookup.
    if *finding != LeadingFinding::None {
        return recent.find_map(|(_, event)| describe_failed_lookup(view, event, lang));
    }

    // A healthy cluster reports routine events. *Why?* is offered only if the event has causes.
    recent.find_map(|(index, event)| {
        let text = describe_routine_event(view, event, open_region, lang)?;
        Some(if event.causes.is_empty() {
            without_question(text)
        } else {
            with_question(text, Question::Event(EventId(index as u64)))
        })
    })
}

fn with_question(text: String, why: Question) -> NarratorSentence {
    NarratorSentence { text, advice: None, why: Some(why), mechanism: None }
}

fn without_question(text: String) -> NarratorSentence {
    NarratorSentence { text, advice: None, why: None, mechanism: None }
}

/// The leaderless Region that the narrator may name. If the picture shows all Regions, that is
/// `first`. If it shows `open_region` enlarged, it is that one, provided it has no leader.
pub(super) fn leaderless_region_to_name(
    view: &ClusterView,
    first: RegionId,
    open_region: Option<RegionId>,
) -> Option<RegionId> {
    let Some(open_region) = open_region else { return Some(first) };
    (view.matrix.outages.get(&open_region) == Some(&Code::NoLeader)).then_some(open_region)
}

/// Describes a routine event, such as an election or a new replica. `None` if the event is not
/// worth a sentence, or concerns another Region than the enlarged `open_region`.
fn describe_routine_event(
    view: &ClusterView,
    event: &Event,
    open_region: Option<RegionId>,
    lang: Lang,
) -> Option<String> {
    let is_shown = |region: &RegionId| open_region.is_none_or(|open| open == *region);
    let name = |store| store_name(view, store, lang);
    Some(match &event.kind {
        E::BecameLeader { region, peer, .. } if is_shown(region) => {
            text!(lang, "now-elected", region, store = name(peer.store))
        }
        E::PeerCreated { region, store, .. } if is_shown(region) => {
            text!(lang, "now-new-replica", region, store = name(*store))
        }
        E::SnapshotApplied { region, store, .. } if is_shown(region) => {
            text!(lang, "now-snapshot", region, store = name(*store))
        }
        E::StoreStarted(store) => text!(lang, "now-started", store = name(*store)),
        E::StoreStatusChanged { store, to: StoreStatus::Tombstone, .. } => {
            text!(lang, "now-tombstone", store = name(*store))
        }
        E::RegionSplit { .. } | E::RegionsMerged { .. } if open_region.is_none() => {
            text!(
                lang,
                "now-event",
                event = describe(event, &TableNames::from_view(view), lang).text
            )
        }
        _ => return None,
    })
}

/// Describes an address lookup that PD answered with "not found", and how the release reacts to it.
/// `None` for any other event.
fn describe_failed_lookup(
    view: &ClusterView,
    event: &Event,
    lang: Lang,
) -> Option<NarratorSentence> {
    let E::ResolveFailed { store, target, error: GetStoreError::NotFound, verdict, .. } =
        event.kind
    else {
        return None;
    };

    // Describe only the lookup that the picture shows, and only while it is still going on.
    let is_this_lookup = |lookup: &FailedLookups| lookup.from == store && lookup.to == target;
    if view.matrix.main_failing_lookup().is_some_and(|shown| !is_this_lookup(shown)) {
        return None;
    }
    let mut lookups = view.matrix.failed_lookups.iter();
    if !lookups.any(|lookup| is_this_lookup(lookup) && lookup.state != LookupState::Ended) {
        return None;
    }

    let question = Question::Resolve(store, target);
    let [store, target] = [store, target].map(|id| store_name(view, id, lang));
    let text = match verdict {
        ResolveVerdict::Blacklisted => text!(lang, "now-lookup-ended", store, target),
        ResolveVerdict::RetryWarned | ResolveVerdict::RetryQuiet => {
            text!(lang, "now-lookup-quiet", store, target)
        }
        // No Region has a dead member any more, and still the store keeps asking.
        ResolveVerdict::RetryLoud if view.totals.dead_peers == 0 => {
            text!(lang, "now-lookup-orphaned", store, target)
        }
        ResolveVerdict::RetryLoud => text!(lang, "now-lookup-loud", store, target),
    };
    Some(with_question(text, question))
}

/// Describes the failing lookup that the picture shows, by its last attempt among `events`.
pub(super) fn explain_lookup(view: &ClusterView, events: &[Event], lang: Lang) -> Option<String> {
    let mut newest_first = events.iter().rev();
    Some(newest_first.find_map(|event| describe_failed_lookup(view, event, lang))?.text)
}

/// Explains what a cluster cannot do without PD.
pub(super) fn explain_pd_outage(view: &ClusterView, lang: Lang) -> String {
    // Raft goes on only in Regions that have their majority.
    if view.matrix.has_majorities() {
        text!(lang, "now-pd-silent")
    } else {
        text!(lang, "now-pd-silent-too")
    }
}

/// The sentence that explains the verdict's leading `finding`, with the *Why?* question that leads
/// to its cause. `open_region` is the Region that the picture shows enlarged, if any.
fn explain_finding(
    view: &ClusterView,
    finding: &LeadingFinding,
    events: &[Event],
    open_region: Option<RegionId>,
    lang: Lang,
) -> NarratorSentence {
    let name = |store: &StoreId| store_name(view, *store, lang);
    let cause = |region: &RegionId| OutageCause::from_row(view.matrix.row(*region)?, view);
    match finding {
        LeadingFinding::Hopeless => without_question(text!(lang, "now-hopeless"))
            .with_advice(Some(text!(lang, "advice-backup"))),
        LeadingFinding::Recovering => {
            with_question(describe_recovery_stage(view, lang), Question::Recovery)
                .with_advice(running_recovery_advice(view, lang))
        }
        LeadingFinding::NoMajority { .. } if view.pd.recovery.stage == RecoveryStage::Failed => {
            with_question(text!(lang, "now-recovery-failed"), Question::Recovery)
                .with_advice(failed_recovery_advice(&Repairs::from_view(view), lang))
        }
        LeadingFinding::NoMajority { region, .. } | LeadingFinding::NoLeader { region, .. }
            if cause(region) == Some(OutageCause::EntriesDropped) =>
        {
            without_question(text!(lang, "now-entries-dropped"))
        }
        LeadingFinding::NoMajority { region, .. } => {
            explain_no_majority(view, *region, &Repairs::from_view(view), events, lang)
        }
        LeadingFinding::NoLeader { region, .. } => {
            if let Some(OutageCause::StalledLeader(leader)) = cause(region) {
                let store = name(&leader);
                return without_question(text!(lang, "episode-leader-not-applying", store));
            }
            match leaderless_region_to_name(view, *region, open_region) {
                Some(region) => {
                    with_question(text!(lang, "now-no-leader", region), Question::Leader(region))
                }
                None => with_question(text!(lang, "now-election"), Question::Leader(*region)),
            }
        }
        LeadingFinding::NoSpace { .. } => without_question(text!(lang, "now-no-space")),
        LeadingFinding::DiskFull(store) => {
            without_question(text!(lang, "now-disk-full", store = name(store)))
        }
        LeadingFinding::LowSpace(store) => {
            without_question(text!(lang, "now-low-space", store = name(store)))
        }
        LeadingFinding::RowsWithoutRegion => without_question(text!(lang, "now-gap")),
        LeadingFinding::PdUnavailable => with_question(explain_pd_outage(view, lang), Question::Pd),
        LeadingFinding::DeadLearners { tables, region, store } => {
            // Unless they already block a new replica, the learners are only left-overs of unsafe
            // recovery.
            let are_left_by_recovery =
                has_destroyed_learners(view) && !blocks_new_tiflash_replica(view, finding);
            let tables = table_names(tables, lang);
            let text = if are_left_by_recovery {
                text!(lang, "now-learners-left", tables, store = name(store))
            } else {
                text!(lang, "now-learners-block", tables, store = name(store))
            };
            with_question(text, Question::Member(*region, *store))
        }
        LeadingFinding::TiflashMissing { first, .. } => {
            with_question(explain_missing_tiflash(view, *first, lang), Question::Table(*first))
        }
        LeadingFinding::FewReplicas { .. }
        | LeadingFinding::DeadMembers { .. }
        | LeadingFinding::StoppedMembers { .. } => explain_lost_members(view, lang),
        LeadingFinding::Offline(store) | LeadingFinding::OfflineStuck(store) => {
            with_question(text!(lang, "now-offline", store = name(store)), Question::Record(*store))
        }
        LeadingFinding::Unregistered(store) => with_question(
            text!(lang, "now-unregistered", store = name(store)),
            Question::Record(*store),
        )
        .with_advice(Some(text!(lang, "advice-restart"))),
        LeadingFinding::OutOfService(store) => {
            without_question(text!(lang, "now-store-out", store = name(store)))
        }
        LeadingFinding::Unheard(store) => {
            with_question(text!(lang, "now-unheard", store = name(store)), Question::Record(*store))
        }
        LeadingFinding::Cut => without_question(text!(lang, "now-cut")),
        LeadingFinding::Behind { .. } => without_question(text!(lang, "now-behind")),
        LeadingFinding::FailingLookups { from, to } => {
            let text = text!(lang, "now-no-address", from = name(from), to = name(to));
            with_question(text, Question::Resolve(*from, *to))
        }
        LeadingFinding::Blacklisted { from, to } => {
            let text = text!(lang, "now-blacklisted", from = name(from), to = name(to));
            with_question(text, Question::Resolve(*from, *to)).with_advice(Some(text!(
                lang,
                "advice-restart-store",
                store = name(from)
            )))
        }
        LeadingFinding::Unreported { .. } => without_question(text!(lang, "now-unreported")),
        LeadingFinding::Other(code) => {
            without_question(diagnosis::words::code_meaning(*code, lang).to_owned())
        }
        // A healthy cluster from which stores were removed for good has been repaired.
        LeadingFinding::None if view.matrix.stores.iter().any(|store| store.is_gone()) => {
            without_question(text!(lang, "now-repaired"))
        }
        LeadingFinding::None => without_question(text!(lang, "now-healthy")),
    }
}

/// Whether dead learners block a TiFlash replica that was requested after they died. Once a table's
/// AVAILABLE flag is 1, it returns to 0 only if the replica is set anew. So a table with dead
/// learners and AVAILABLE = 0 is waiting for a new replica.
fn blocks_new_tiflash_replica(view: &ClusterView, finding: &LeadingFinding) -> bool {
    let LeadingFinding::DeadLearners { tables, .. } = finding else { return false };
    view.tables.iter().any(|table| !table.available && tables.contains(&table.name))
}

/// Describes what the running unsafe recovery is doing, or which stopped store it is waiting for.
pub(super) fn describe_recovery_stage(view: &ClusterView, lang: Lang) -> String {
    if let Some(store) = stopped_participant(view) {
        return text!(lang, "now-report-missing", store = store_name(view, store.id, lang));
    }
    if let Some(store) = view.matrix.store_unreachable_for_pd() {
        return text!(lang, "now-report-blocked", store = store_name(view, store, lang));
    }
    match view.pd.recovery.stage {
        RecoveryStage::Idle | RecoveryStage::CollectReport => {
            if view.pd.recovery.has_named_stores {
                text!(lang, "now-collect")
            } else {
                text!(lang, "now-collect-detected")
            }
        }
        RecoveryStage::TombstoneTiFlashLearner => text!(lang, "now-destroy"),
        RecoveryStage::ForceLeaderForCommitMerge | RecoveryStage::ForceLeader => {
            text!(lang, "now-force")
        }
        RecoveryStage::DemoteFailedVoter => text!(lang, "now-demote"),
        RecoveryStage::CreateEmptyRegion => text!(lang, "now-create-empty"),
        RecoveryStage::ExitForceLeader | RecoveryStage::Finished | RecoveryStage::Failed => {
            text!(lang, "now-exit-force")
        }
    }
}

/// A stopped store for whose report the running unsafe recovery waits.
pub(super) fn stopped_participant(view: &ClusterView) -> Option<&StoreView> {
    let participants = view.pd.recovery.stores.iter();
    let awaited = participants.filter(|participant| participant.progress != PlanProgress::Reported);
    awaited
        .filter_map(|participant| view.matrix.store(participant.store))
        .find(|store| store.is_stopped())
}

pub(super) fn running_recovery_advice(view: &ClusterView, lang: Lang) -> Option<String> {
    stopped_participant(view)?.is_safe_to_start().then(|| text!(lang, "advice-report-needed"))
}

pub(super) fn failed_recovery_advice(repairs: &Repairs, lang: Lang) -> Option<String> {
    repairs.can_recover.then(|| text!(lang, "advice-recover-again"))
}

/// Explains why a table lacks TiFlash replicas: they are held up, or still being built.
fn explain_missing_tiflash(view: &ClusterView, id: TableId, lang: Lang) -> String {
    if let Some(held_up) = HeldUpReplicas::find(view, &|table| table.id == id) {
        return held_up.statement(lang).sentence;
    }
    let table = view.tables.iter().find(|table| table.id == id).expect("a finding names a table");
    text!(lang, "now-tiflash-coming", table = table.short_name())
}

/// Explains a cluster whose Regions have lost members but still have their majorities.
fn explain_lost_members(view: &ClusterView, lang: Lang) -> NarratorSentence {
    // A stopped store that is still part of the cluster is the first explanation. `Engine` sorts
    // TiKV before TiFlash, so a TiKV store is preferred.
    let stopped = view.matrix.stores.iter().filter(|store| store.is_stopped() && !store.is_gone());
    if let Some(stopped_store) = stopped.min_by_key(|store| store.engine) {
        let store = store_name(view, stopped_store.id, lang);
        let text = if stopped_store.pd_status == StatusInPd::Known(StoreStatus::Down) {
            text!(lang, "now-down", store)
        } else if stopped_store.engine == Engine::TiFlash {
            text!(lang, "now-learners-out", store)
        } else {
            text!(lang, "now-store-out", store)
        };
        return with_question(text, Question::Process(stopped_store.id));
    }

    // The stores are gone for good. PD replaces their members if enough stores remain.
    if usable_store_count(view, Engine::TiKv) >= view.matrix.max_replicas {
        return without_question(text!(lang, "now-replacing"));
    }

    // Too few TiKV stores are left. A change in the TiFlash replicas is reported before that.
    if let Some(stuck) = HeldUpReplicas::find_stuck(view, &|_| true) {
        return with_question(stuck.statement(lang).sentence, Question::FewStores);
    }
    with_question(text!(lang, "now-few-stores"), Question::FewStores)
}
