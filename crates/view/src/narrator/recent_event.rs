//! The sentences that report an event: a routine one in a healthy cluster, or the last attempt of a
//! lookup that keeps failing.

use sim::event::ResolveVerdict;
use sim::ids::SECOND;
use sim::store::StoreStatus;
use sim::{Event, EventId, EventKind as E, RegionId, StoreId};
use text::text;

use super::NarratedCluster;
use crate::why::Question;
use crate::words::names::store_name;
use crate::words::narration::{TableNames, describe};
use crate::{ClusterView, Lang};

/// How long an event counts as recent.
const RECENT_MS: u64 = 6 * SECOND;

/// The most events that are searched for a recent one to report.
const MAX_SEARCHED_EVENTS: usize = 500;

/// The sentence about the latest recent event that is worth reporting, and the question about that
/// event if it has causes.
pub(super) fn routine_sentence(
    cluster: &NarratedCluster<'_>,
    lang: Lang,
) -> Option<(String, Option<Question>)> {
    let view = cluster.view;
    let newest_first = cluster.events[..view.event_count].iter().enumerate().rev();
    let searched = newest_first.take(MAX_SEARCHED_EVENTS);
    let mut recent = searched.take_while(|(_, event)| view.at <= event.at.after(RECENT_MS));
    recent.find_map(|(index, event)| {
        let sentence = describe_routine_event(view, event, cluster.open_region, lang)?;
        let question = Question::Event(EventId(index as u64));
        Some((sentence, (!event.causes.is_empty()).then_some(question)))
    })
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

/// Says how the release has reacted when the store `from` last failed to look up the store `to`.
pub(super) fn lookup_sentence(
    cluster: &NarratedCluster<'_>,
    (from, to): (StoreId, StoreId),
    lang: Lang,
) -> Option<String> {
    let view = cluster.view;
    let mut newest_first = cluster.events[..view.event_count].iter().rev();
    let verdict = newest_first.find_map(|event| match event.kind {
        E::ResolveFailed { store, target, verdict, .. } if (store, target) == (from, to) => {
            Some(verdict)
        }
        _ => None,
    })?;

    let [store, target] = [from, to].map(|id| store_name(view, id, lang));
    Some(match verdict {
        ResolveVerdict::Blacklisted => return None,
        ResolveVerdict::RetryWarned | ResolveVerdict::RetryQuiet => {
            text!(lang, "now-lookup-quiet", store, target)
        }
        // No Region has a dead member any more, and still the store keeps asking.
        ResolveVerdict::RetryLoud if view.totals.dead_peers == 0 => {
            text!(lang, "now-lookup-orphaned", store, target)
        }
        ResolveVerdict::RetryLoud => text!(lang, "now-lookup-loud", store, target),
    })
}
