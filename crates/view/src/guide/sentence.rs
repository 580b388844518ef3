//! The sentence below the narrator's headline: why the cluster is in its condition, and what the
//! user can do about it. It explains the verdict's leading finding, or reports a recent event.

use sim::event::{RecoveryStage, ResolveVerdict};
use sim::health::Code;
use sim::ids::SECOND;
use sim::message::GetStoreError;
use sim::store::{Engine, StoreStatus};
use sim::{Event, EventId, EventKind as E, RegionId, TableId};
use text::text;

use super::choice::usable;
use super::narrator::stopped_voters;
use super::verdict::{Health, Trouble, Verdict, short_name, table_names};
use crate::state::cluster_view::{AskState, FailedResolves, PlanProgress, Standing};
use crate::state::links::LinkFault;
use crate::why::Question;
use crate::words::narration::{Names, describe};
use crate::{ClusterView, Lang};

/// How long an event counts as recent. A failed address lookup repeats within this time.
const RECENT_MS: u64 = 6 * SECOND;
/// The most events that are searched for a recent one to report.
const MOST_SEARCHED: usize = 500;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    pub text: String,
    /// The question that the *Why?* button next to the sentence asks.
    pub why: Option<Question>,
}

impl Sentence {
    /// The sentence for a cluster. Events after the time of `view` are ignored. If the picture
    /// shows one Region enlarged (`shown`), the sentence names no other Region.
    pub fn of(
        view: &ClusterView,
        verdict: &Verdict,
        events: &[Event],
        shown: Option<RegionId>,
        lang: Lang,
    ) -> Sentence {
        let events = &events[..view.events];
        let finding = &verdict.leading;

        let newest_first = events.iter().enumerate().rev().take(MOST_SEARCHED);
        let mut recent = newest_first.take_while(|(_, event)| view.at <= event.at.after(RECENT_MS));
        let about_recent_event =
            if verdict.health == Health::Unavailable || awaits_replica(view, finding) {
                // A serious finding matters more than any event.
                None
            } else if *finding == Trouble::None {
                // Routine events are reported only in a healthy cluster.
                recent.find_map(|(index, event)| {
                    let text = news(view, event, shown, lang)?;
                    let question = Question::Event(EventId(index as u64));
                    Some(if event.causes.is_empty() { plain(text) } else { asking(text, question) })
                })
            } else {
                recent.find_map(|(_, event)| lookup(view, event, lang))
            };
        let mut sentence =
            about_recent_event.unwrap_or_else(|| explain(view, finding, events, shown, lang));

        // A Region that has just been split off never had a leader, so *Why?* would find no answer.
        if let Some(question @ Question::Leader(_)) = sentence.why
            && question.answer(events).is_none()
        {
            sentence.why = None;
        }
        sentence
    }
}

fn asking(text: String, why: Question) -> Sentence {
    Sentence { text, why: Some(why) }
}

fn plain(text: String) -> Sentence {
    Sentence { text, why: None }
}

/// The leaderless Region that the narrator may name. If the picture shows all Regions, that is
/// `first`. If it shows one Region enlarged (`shown`), it is that one, provided it has no leader.
pub(super) fn leaderless(
    view: &ClusterView,
    first: RegionId,
    shown: Option<RegionId>,
) -> Option<RegionId> {
    let Some(shown) = shown else { return Some(first) };
    (view.matrix.outages.get(&shown) == Some(&Code::NoLeader)).then_some(shown)
}

/// Describes a routine event, such as an election or a new replica. `None` if the event is not
/// worth a sentence, or concerns another Region than the one that is `shown` enlarged.
fn news(view: &ClusterView, event: &Event, shown: Option<RegionId>, lang: Lang) -> Option<String> {
    let is_shown = |region: &RegionId| shown.is_none_or(|shown| shown == *region);
    Some(match &event.kind {
        E::BecameLeader { region, peer, .. } if is_shown(region) => {
            text!(lang, "now-elected", region, store = peer.store)
        }
        E::PeerCreated { region, store, .. } if is_shown(region) => {
            text!(lang, "now-new-replica", region, store)
        }
        E::SnapshotApplied { region, store, .. } if is_shown(region) => {
            text!(lang, "now-snapshot", region, store)
        }
        E::StoreStarted(store) => text!(lang, "now-started", store),
        E::StoreStatusChanged { store, to: StoreStatus::Tombstone, .. } => {
            text!(lang, "now-tombstone", store)
        }
        E::RegionSplit { .. } | E::RegionsMerged { .. } if shown.is_none() => {
            text!(lang, "now-event", event = describe(event, &Names::of(&view.tables), lang).text)
        }
        _ => return None,
    })
}

/// Describes an address lookup that PD answered with "not found", and how the release reacts to it.
/// `None` for any other event.
fn lookup(view: &ClusterView, event: &Event, lang: Lang) -> Option<Sentence> {
    let E::ResolveFailed { store, target, error: GetStoreError::NotFound, verdict, .. } =
        event.kind
    else {
        return None;
    };

    // Describe only the lookup that the picture shows, and only while it is still going on.
    let is_this_lookup = |lookup: &FailedResolves| lookup.from == store && lookup.to == target;
    if view.matrix.failing_lookup().is_some_and(|shown| !is_this_lookup(shown)) {
        return None;
    }
    let mut lookups = view.matrix.arcs.iter();
    if !lookups.any(|lookup| is_this_lookup(lookup) && lookup.state != AskState::Over) {
        return None;
    }

    let text = match verdict {
        ResolveVerdict::Blacklisted => text!(lang, "now-lookup-ended", store, target),
        ResolveVerdict::RetryWarned | ResolveVerdict::RetryQuiet => {
            text!(lang, "now-lookup-quiet", store, target)
        }
        ResolveVerdict::RetryLoud if view.headline.dead_peers == 0 => {
            text!(lang, "now-lookup-orphaned", store, target)
        }
        ResolveVerdict::RetryLoud => text!(lang, "now-lookup-loud", store, target),
    };
    Some(asking(text, Question::Resolve(store, target)))
}

/// The sentence that explains the verdict's leading `finding`, with the *Why?* question that leads
/// to its cause. `shown` is the Region that the picture shows enlarged, if any.
fn explain(
    view: &ClusterView,
    finding: &Trouble,
    events: &[Event],
    shown: Option<RegionId>,
    lang: Lang,
) -> Sentence {
    match finding {
        Trouble::Hopeless => plain(text!(lang, "now-hopeless")),
        Trouble::Recovering => asking(stage(view, lang), Question::Recovery),
        Trouble::NoMajority { .. } if view.pd.recovery.stage == RecoveryStage::Failed => {
            asking(text!(lang, "now-recovery-failed"), Question::Recovery)
        }
        Trouble::NoMajority { region, .. } => no_majority(view, *region, events, lang),
        Trouble::NoLeader { region, .. } => match leaderless(view, *region, shown) {
            Some(region) => asking(text!(lang, "now-no-leader", region), Question::Leader(region)),
            None => asking(text!(lang, "now-election"), Question::Leader(*region)),
        },
        Trouble::NoSpace { .. } => plain(text!(lang, "now-no-space")),
        Trouble::DiskFull(store) => plain(text!(lang, "now-disk-full", store)),
        Trouble::LowSpace(store) => plain(text!(lang, "now-low-space", store)),
        Trouble::Gap => plain(text!(lang, "now-gap")),
        Trouble::PdSilent => asking(text!(lang, "now-pd-silent"), Question::Pd),
        Trouble::DeadLearners { tables, region, store } => {
            let are_left_by_recovery =
                has_destroyed_learners(view) && !awaits_replica(view, finding);
            let tables = table_names(tables, lang);
            let text = if are_left_by_recovery {
                text!(lang, "now-learners-left", tables, store)
            } else {
                text!(lang, "now-learners-block", tables, store)
            };
            asking(text, Question::Member(*region, *store))
        }
        Trouble::TiflashMissing { first, .. } => {
            asking(missing_tiflash(view, *first, lang), Question::Table(*first))
        }
        Trouble::FewReplicas { .. }
        | Trouble::DeadMembers { .. }
        | Trouble::StoppedMembers { .. } => lost_members(view, lang),
        Trouble::Offline(store) => {
            asking(text!(lang, "now-offline", store), Question::Record(*store))
        }
        Trouble::Unregistered(store) => {
            asking(text!(lang, "now-unregistered", store), Question::Record(*store))
        }
        Trouble::OutOfService(store) => plain(text!(lang, "now-store-out", store)),
        Trouble::Cut => plain(text!(lang, "now-cut")),
        Trouble::Behind { .. } => plain(text!(lang, "now-behind")),
        Trouble::Lookups { from, to } => {
            asking(text!(lang, "now-no-address", from, to), Question::Resolve(*from, *to))
        }
        Trouble::Unreported { .. } => plain(text!(lang, "now-unreported")),
        Trouble::Other(code) => plain(diagnosis::words::meaning(*code, lang).to_owned()),
        Trouble::None if view.matrix.lanes.iter().any(|store| store.is_gone()) => {
            plain(text!(lang, "now-repaired"))
        }
        Trouble::None => plain(text!(lang, "now-healthy")),
    }
}

/// Explains how a Region can regain its majority, which depends on what happened to its voters.
fn no_majority(view: &ClusterView, region: RegionId, events: &[Event], lang: Lang) -> Sentence {
    let voter_questions = stopped_voters(view, region);
    let can_start_voter = view.matrix.lanes.iter().any(|store| {
        let is_stopped_voter = voter_questions.contains(&Question::Process(store.store));
        is_stopped_voter && store.can_return() && !store.has_lost_disk
    });
    let text = if can_start_voter {
        text!(lang, "now-no-majority")
    } else if view.matrix.live_links().any(|link| link.fault == LinkFault::Cut) {
        text!(lang, "now-partitioned")
    } else if voter_questions.is_empty() {
        text!(lang, "now-voters-silent")
    } else {
        text!(lang, "now-voters-lost")
    };

    // Ask about the voter that stopped last: it took the majority with it.
    let why = voter_questions.into_iter().max_by_key(|question| question.answer(events));
    Sentence { text, why: why.or(Some(Question::Leader(region))) }
}

/// Whether dead learners block a TiFlash replica that was requested after they died. The table's
/// AVAILABLE flag shows this, because it never returns to 0 unless the replica is set anew.
pub(super) fn awaits_replica(view: &ClusterView, finding: &Trouble) -> bool {
    let Trouble::DeadLearners { tables, .. } = finding else { return false };
    view.tables.iter().any(|table| !table.available && tables.contains(&table.name))
}

/// Whether an unsafe recovery has finished, and had a stage that destroys TiFlash learners.
fn has_destroyed_learners(view: &ClusterView) -> bool {
    let recovery = &view.pd.recovery;
    recovery.stage == RecoveryStage::Finished
        && recovery.stages.contains(&RecoveryStage::TombstoneTiFlashLearner)
}

/// Describes what the running unsafe recovery is doing, or which stopped store it is waiting for.
fn stage(view: &ClusterView, lang: Lang) -> String {
    for participant in view.pd.recovery.stores.iter() {
        if participant.progress != PlanProgress::Reported
            && view.matrix.lane(participant.store).is_some_and(|store| store.is_stopped())
        {
            return text!(lang, "now-report-missing", store = participant.store);
        }
    }
    match view.pd.recovery.stage {
        RecoveryStage::Idle | RecoveryStage::CollectReport => text!(lang, "now-collect"),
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

/// Explains why a table lacks TiFlash replicas: the change is held back, the replicas are still
/// being built, or too few TiFlash stores are left.
fn missing_tiflash(view: &ClusterView, id: TableId, lang: Lang) -> String {
    let row = view.tables.iter().find(|table| table.id == id).expect("a finding names a table");
    let table = short_name(&row.name);
    if row.held.is_some() {
        text!(lang, "now-tiflash-held", table)
    } else if row.replica_count <= usable(view, Engine::TiFlash) {
        text!(lang, "now-tiflash-coming", table)
    } else if has_destroyed_learners(view) {
        text!(lang, "now-learners-removed", table)
    } else {
        text!(lang, "now-tiflash-no-store", table)
    }
}

/// Explains a cluster whose Regions have lost members but still have their majorities.
fn lost_members(view: &ClusterView, lang: Lang) -> Sentence {
    // A stopped store that is still part of the cluster is the first explanation; TiKV goes first.
    let stopped = view.matrix.lanes.iter().filter(|store| store.is_stopped() && !store.is_gone());
    if let Some(stopped_store) = stopped.min_by_key(|store| store.engine) {
        let store = stopped_store.store;
        let text = if stopped_store.standing == Standing::Known(StoreStatus::Down) {
            text!(lang, "now-down", store)
        } else if stopped_store.engine == Engine::TiFlash {
            text!(lang, "now-learners-out", store)
        } else {
            text!(lang, "now-store-out", store)
        };
        return asking(text, Question::Process(store));
    }

    // The stores are gone for good. PD replaces their members if enough stores remain.
    if usable(view, Engine::TiKv) >= view.matrix.max_replicas {
        return plain(text!(lang, "now-replacing"));
    }
    let tiflash_stores = usable(view, Engine::TiFlash);
    let tiflash_tables = || view.tables.iter().filter(|table| table.is_wanted());
    if let Some(table) = tiflash_tables().find(|table| table.replica_count > tiflash_stores) {
        return asking(missing_tiflash(view, table.id, lang), Question::FewStores);
    }
    if has_destroyed_learners(view)
        && let Some(table) = tiflash_tables().next_back()
    {
        return asking(text!(lang, "now-tiflash-back"), Question::Table(table.id));
    }
    asking(text!(lang, "now-few-stores"), Question::FewStores)
}
