//! Tells that a restart has cleared a store's blacklist. That is why a restart repairs a cluster in
//! which stores take running ones for removed, as in tikv#19980.

use sim::event::ResolveVerdict;
use sim::sorted::SortedSet;
use sim::{EventKind, StoreId};
use text::text;

use super::{Episode, Mechanism, Statement, Urgency};
use crate::state::cluster_view::StoreView;
use crate::why::Question;

/// The running stores that one store had on its blacklist when it was last started.
struct ClearedBlacklist {
    store: StoreId,
    targets: Vec<StoreId>,
}

/// Makes a stage say that the action has cleared a blacklist, if the events show that.
pub(super) fn with_cleared_blacklist(episode: &Episode<'_>, stage: Statement) -> Statement {
    let lang = episode.lang;
    let cleared = cleared_blacklists(episode);
    let Some(first) = cleared.first() else { return stage };
    let ids: Vec<StoreId> = cleared.iter().map(|list| list.store).collect();
    let stores = episode.store_names(&ids);
    let count = ids.len();

    let clause = text!(lang, "episode-blacklist-cleared", stores, count);
    let sentence = text!(
        lang,
        "episode-had-blacklisted",
        store = episode.store_name(first.store),
        targets = episode.store_names(&first.targets)
    );
    let explained = Statement::outcome(clause, sentence, Mechanism::Blacklist)
        .with_question(Question::Resolve(first.store, first.targets[0]))
        .with_urgency(stage.urgency);
    match stage.urgency {
        Urgency::Healthy | Urgency::Degraded => explained,
        Urgency::Electing | Urgency::UnderWay => {
            Statement { clause: stage.clause, repeats_action: stage.repeats_action, ..explained }
        }
        // What is still broken matters more, so it keeps the headline and the answer to *Why?*.
        _ => {
            let sentence =
                text!(lang, "episode-cleared-but", stores, count, sentence = stage.sentence);
            Statement { sentence, ..stage }
        }
    }
}

/// The blacklists that stores have lost by starting since the action.
fn cleared_blacklists(episode: &Episode<'_>) -> Vec<ClearedBlacklist> {
    let matrix = &episode.view.matrix;
    let mut cleared = Vec::new();
    // Most runs have no failed lookup, and need no search of their events.
    if matrix.failed_lookups.is_empty() {
        return cleared;
    }
    for store in matrix.stores.iter().filter(|store| !store.is_stopped()) {
        let store = store.id;
        if !episode.event_kinds().any(|kind| *kind == EventKind::StoreStarted(store)) {
            continue;
        }
        // It makes no difference to forget a store that is really gone, or is blacklisted again.
        let mut targets = blacklist_before_action(episode, store);
        targets.retain(|target| {
            let mut present = matrix.harmful_blacklistings();
            matrix.store(*target).is_some_and(StoreView::is_up)
                && !present.any(|lookup| lookup.from == store && lookup.to == *target)
        });
        if !targets.is_empty() {
            cleared.push(ClearedBlacklist { store, targets });
        }
    }
    cleared
}

/// The stores that `owner` has blacklisted between its previous start and the action, in order.
fn blacklist_before_action(episode: &Episode<'_>, owner: StoreId) -> Vec<StoreId> {
    let mut targets = SortedSet::new();
    for event in episode.earlier_events.iter().rev() {
        match event.kind {
            EventKind::StoreStarted(store) if store == owner => break,
            EventKind::ResolveFailed {
                store,
                target,
                verdict: ResolveVerdict::Blacklisted,
                ..
            } if store == owner => {
                targets.insert(target);
            }
            _ => {}
        }
    }
    targets.into_iter().collect()
}
