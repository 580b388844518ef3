//! The narrator's sentence: why the cluster is as it is, and what is left to do.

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
use crate::state::cluster_view::{AskState, PlanProgress, Standing};
use crate::state::links::LinkFault;
use crate::why::Question;
use crate::words::narration::{Names, describe};
use crate::{ClusterView, Lang};

/// How long an event counts as recent. A failed address lookup repeats within this time.
const RECENT_MS: u64 = 6 * SECOND;
const MOST_SEARCHED: usize = 500;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    pub text: String,
    /// What "Why?" asks.
    pub why: Option<Question>,
}

impl Sentence {
    /// The sentence for a view. `events` are those of its cluster; later ones are ignored. While a
    /// Region is `shown` from close by, the sentence names no other.
    pub fn of(
        view: &ClusterView,
        verdict: &Verdict,
        events: &[Event],
        shown: Option<RegionId>,
        lang: Lang,
    ) -> Sentence {
        let events = &events[..view.events];
        let newest_first = events.iter().enumerate().rev().take(MOST_SEARCHED);
        let mut recent = newest_first.take_while(|(_, event)| view.at <= event.at.after(RECENT_MS));
        let finding = &verdict.leading;
        let told = if verdict.health == Health::Unavailable || awaits_replica(view, finding) {
            None
        } else if *finding == Trouble::None {
            // Only a healthy cluster has time for news. Any other keeps to its fault.
            recent.find_map(|(at, event)| {
                let why = (!event.causes.is_empty()).then_some(Question::Event(EventId(at as u64)));
                Some(Sentence { text: news(view, event, shown, lang)?, why })
            })
        } else {
            recent.find_map(|(_, event)| lookup(view, event, lang))
        };
        let mut sentence = told.unwrap_or_else(|| explain(view, finding, events, shown, lang));
        // A Region that has just been split off has had no leader to lose.
        sentence
            .why
            .take_if(|why| matches!(why, Question::Leader(_)) && why.answer(events).is_none());
        sentence
    }
}

fn asking(text: String, why: Question) -> Sentence {
    Sentence { text, why: Some(why) }
}

fn plain(text: String) -> Sentence {
    Sentence { text, why: None }
}

/// The Region without a leader that may be named: the one that is shown, or the `first` if the
/// picture shows all.
pub(super) fn leaderless(
    view: &ClusterView,
    first: RegionId,
    shown: Option<RegionId>,
) -> Option<RegionId> {
    let Some(shown) = shown else { return Some(first) };
    (view.matrix.outages.get(&shown) == Some(&Code::NoLeader)).then_some(shown)
}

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

/// A lookup that PD answers with "not found", and how this release reacts.
fn lookup(view: &ClusterView, event: &Event, lang: Lang) -> Option<Sentence> {
    let E::ResolveFailed { store, target, error: GetStoreError::NotFound, verdict, .. } =
        event.kind
    else {
        return None;
    };
    if view.matrix.failing_lookup().is_some_and(|arc| (arc.from, arc.to) != (store, target)) {
        return None;
    }
    let mut arcs = view.matrix.arcs.iter();
    arcs.find(|arc| (arc.from, arc.to) == (store, target) && arc.state != AskState::Over)?;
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
            let is_left = has_destroyed_learners(view) && !awaits_replica(view, finding);
            let tables = table_names(tables, lang);
            let text = match is_left {
                true => text!(lang, "now-learners-left", tables, store),
                false => text!(lang, "now-learners-block", tables, store),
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
        Trouble::None if view.matrix.lanes.iter().any(|lane| lane.is_gone()) => {
            plain(text!(lang, "now-repaired"))
        }
        Trouble::None => plain(text!(lang, "now-healthy")),
    }
}

/// The ways out of a lost majority, which depend on what became of the voters.
fn no_majority(view: &ClusterView, region: RegionId, events: &[Event], lang: Lang) -> Sentence {
    let voters = stopped_voters(view, region);
    let can_start = view.matrix.lanes.iter().any(|lane| {
        voters.contains(&Question::Process(lane.store)) && lane.can_return() && !lane.has_lost_disk
    });
    let text = if can_start {
        text!(lang, "now-no-majority")
    } else if view.matrix.live_links().any(|link| link.fault == LinkFault::Cut) {
        text!(lang, "now-partitioned")
    } else if voters.is_empty() {
        text!(lang, "now-voters-silent")
    } else {
        text!(lang, "now-voters-lost")
    };
    // The voter that stopped last took the majority with it.
    let why = voters.into_iter().max_by_key(|question| question.answer(events));
    Sentence { text, why: why.or(Some(Question::Leader(region))) }
}

/// Whether a replica that dead learners block was set after they died: AVAILABLE never returns to 0
/// by itself.
pub(super) fn awaits_replica(view: &ClusterView, finding: &Trouble) -> bool {
    let Trouble::DeadLearners { tables, .. } = finding else { return false };
    view.tables.iter().any(|table| !table.available && tables.contains(&table.name))
}

fn has_destroyed_learners(view: &ClusterView) -> bool {
    let recovery = &view.pd.recovery;
    recovery.stage == RecoveryStage::Finished
        && recovery.stages.contains(&RecoveryStage::TombstoneTiFlashLearner)
}

fn stage(view: &ClusterView, lang: Lang) -> String {
    let unreported =
        view.pd.recovery.stores.iter().filter(|it| it.progress != PlanProgress::Reported);
    let mut lanes = unreported.filter_map(|it| view.matrix.lane(it.store));
    if let Some(lane) = lanes.find(|lane| lane.is_stopped()) {
        return text!(lang, "now-report-missing", store = lane.store);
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

fn lost_members(view: &ClusterView, lang: Lang) -> Sentence {
    let lanes = &view.matrix.lanes;
    let stopped = lanes.iter().filter(|lane| lane.is_stopped() && !lane.is_gone());
    if let Some(lane) = stopped.min_by_key(|lane| lane.engine) {
        let store = lane.store;
        let text = match lane.standing == Standing::Known(StoreStatus::Down) {
            true => text!(lang, "now-down", store),
            false if lane.engine == Engine::TiFlash => text!(lang, "now-learners-out", store),
            false => text!(lang, "now-store-out", store),
        };
        return asking(text, Question::Process(store));
    }
    let room = usable(view, Engine::TiFlash);
    let mut wanted = view.tables.iter().filter(|table| table.is_wanted());
    if view.matrix.max_replicas <= usable(view, Engine::TiKv) {
        plain(text!(lang, "now-replacing"))
    } else if let Some(table) = wanted.clone().find(|table| room < table.replica_count) {
        asking(missing_tiflash(view, table.id, lang), Question::FewStores)
    } else if let Some(table) = wanted.next_back().filter(|_| has_destroyed_learners(view)) {
        asking(text!(lang, "now-tiflash-back"), Question::Table(table.id))
    } else {
        asking(text!(lang, "now-few-stores"), Question::FewStores)
    }
}
