//! Explains why a new store does not end an outage: it has no replica of the failing Region.

use sim::{RegionId, StoreId};
use text::text;

use super::action::Action;
use super::replicas::{has_member_on, is_being_changed};
use super::{Episode, Mechanism, Statement};
use crate::judgement::{FailingRegions, OutageCause};

/// Replaces the explanation of the `outage`, if the action has added stores that cannot help.
pub(super) fn explain(
    episode: &Episode<'_>,
    failing: FailingRegions,
    outage: Statement,
) -> Statement {
    match obstacle(episode, failing) {
        Some((sentence, mechanism)) => Statement { sentence, mechanism: Some(mechanism), ..outage },
        None => outage,
    }
}

/// Says what keeps the first of the `failing` Regions off the new stores. `None` after any other
/// action, if the Region has a replica there, or if the outage ends by itself.
fn obstacle(episode: &Episode<'_>, failing: FailingRegions) -> Option<(String, Mechanism)> {
    let Episode { view, lang, .. } = *episode;
    let Action::AddStores(ids) = &episode.action else { return None };
    let region = failing.first;
    let row = view.matrix.row(region)?;
    if has_member_on(row, ids, view) {
        return None;
    }
    let stores = episode.store_names(ids);

    match failing.cause {
        OutageCause::NoMajority | OutageCause::EntriesDropped => {
            let sentence = text!(lang, "episode-new-store-needs-majority", region, stores);
            Some((sentence, Mechanism::MemberChange))
        }
        OutageCause::FullDisks if is_adding_replica(episode, region, ids) => {
            let sentence = text!(lang, "episode-new-store-uncommitted", region, stores);
            Some((sentence, Mechanism::MemberChange))
        }
        OutageCause::FullDisks => {
            let absent = row.voters().filter(|voter| !voter.is_working());
            let mut absent_stores = absent.filter_map(|voter| view.matrix.store(voter.store));
            let awaited = absent_stores.find(|store| !store.is_being_emptied());
            Some(match awaited {
                Some(store) if !is_being_changed(region, view) => {
                    let store = episode.store_name(store.id);
                    let sentence = text!(lang, "episode-new-store-waits", region, stores, store);
                    (sentence, Mechanism::Replacement)
                }
                Some(_) | None => {
                    (text!(lang, "episode-new-store-unused", region, stores), Mechanism::Balance)
                }
            })
        }
        OutageCause::StalledLeader(_)
        | OutageCause::MissingSnapshot(_)
        | OutageCause::Election
        | OutageCause::Other(_)
        | OutageCause::Unreported => None,
    }
}

/// Whether PD has an operator for a Region that is about one of the `stores`.
fn is_adding_replica(episode: &Episode<'_>, region: RegionId, stores: &[StoreId]) -> bool {
    episode.view.pd.operators.iter().any(|operator| {
        operator.region == region && operator.store.is_some_and(|store| stores.contains(&store))
    })
}
