//! The episodes of a scale-out and of a scale-in: PD moves replicas to or from the stores.

use sim::StoreId;
use sim::ids::SECOND;
use sim::store::{Engine, StoreStatus};
use text::text;

use super::pd_work::WorkClauses;
use super::replicas::has_member_on;
use super::{Episode, Mechanism, Statement};
use crate::judgement::{Health, can_replace_member, is_placing_replicas, placement_cause};
use crate::state::cluster_view::{RegionRow, StatusInPd, StoreView};
use crate::why::Question;

/// If nothing is in its way, PD has begun to fill a new store this long after the action.
const FIRST_MOVE_MS: u64 = 15 * SECOND;

/// The stage for the new `stores`. It is about all Regions, because any of them may move there.
pub(super) fn scale_out_stage(episode: &Episode<'_>, stores: &[StoreId]) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    if episode.stores(stores).iter().any(|store| store.is_stopped()) {
        return None;
    }
    let rows: Vec<&RegionRow> = view.matrix.rows.iter().map(|row| &**row).collect();
    let members = rows.iter().flat_map(|row| view.matrix.members(row));
    let replicas = members.filter(|(_, store)| stores.contains(&store.id)).count();
    if replicas == 0
        && let Some(stage) = episode.held_back_by_setting(Mechanism::Balance)
    {
        return Some(stage);
    }

    let names = episode.store_names(stores);
    let changed_stores = episode.stores_being_changed(&rows, stores);
    let is_drawn = rows.iter().any(|row| episode.is_drawn(row) && has_member_on(row, stores, view));
    let expects_more =
        is_placing_replicas(view) || rows.iter().any(|row| can_replace_member(row, view));
    let (clause, is_under_way) = match (replicas, changed_stores.is_empty()) {
        (0, is_idle) if is_idle || episode.has_just_begun() => {
            let clause = text!(lang, "episode-joined-empty", stores = names, count = stores.len());
            (clause, episode.elapsed_ms() < FIRST_MOVE_MS)
        }
        (1.., false) if !is_drawn => (text!(lang, "episode-putting-others", stores = names), true),
        (_, false) => (text!(lang, "episode-putting", stores = names), true),
        _ if is_drawn => (text!(lang, "episode-holds", stores = names, replicas), expects_more),
        _ => (text!(lang, "episode-holds-others", stores = names, replicas), expects_more),
    };

    let rule = episode.after_trouble(lang.text("episode-gets-replicas-when"));
    let stage = if is_under_way {
        Statement { changed_stores, ..Statement::under_way(clause, rule, Mechanism::Balance) }
    } else if replicas > 0
        && let Some(sentence) = outcome_sentence(episode, stores)
    {
        Statement::outcome(clause, sentence, Mechanism::Balance)
    } else {
        Statement::outcome(clause, rule, Mechanism::Balance)
    };
    Some(stage.with_question(Question::Record(*stores.first()?)))
}

/// Says what the replicas on the new `stores` have achieved. `None` while the cluster has a fault.
fn outcome_sentence(episode: &Episode<'_>, stores: &[StoreId]) -> Option<String> {
    let Episode { view, lang, .. } = *episode;
    if let Some(change) = episode.recent.finished_scale_in() {
        Some(text!(lang, "episode-scale-in-finished", change = change.clause(view, lang)))
    } else if view.findings.health != Health::Healthy {
        None
    } else if view.pd.ignores_zones && is_new_zone_underused(episode, stores) {
        Some(text!(lang, "episode-ignores-zones"))
    } else {
        Some(text!(lang, "episode-all-replicas"))
    }
}

/// Whether the new `stores` are TiKV stores in a zone of their own, where some Region has no
/// replica.
fn is_new_zone_underused(episode: &Episode<'_>, stores: &[StoreId]) -> bool {
    let view = episode.view;
    let old_stores = || view.matrix.stores.iter().filter(|store| !stores.contains(&store.id));
    let is_in_new_zone = |new: &&StoreView| {
        new.engine == Engine::TiKv
            && !new.zone.is_empty()
            && old_stores().all(|old| old.zone != new.zone)
    };
    episode.stores(stores).iter().all(is_in_new_zone)
        && view.matrix.rows.iter().any(|row| !has_member_on(row, stores, view))
}

/// The stage for the `stores` that are being scaled in. It is about all Regions, because a store
/// leaves only when it is empty.
pub(super) fn scale_in_stage(episode: &Episode<'_>, stores: &[StoreId]) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let leaving = episode.stores(stores);
    let engine = leaving.first()?.engine;
    let names = episode.store_names(stores);
    let is_offline =
        |store: &&StoreView| store.pd_status == StatusInPd::Known(StoreStatus::Offline);

    let rows = view.matrix.rows.iter().filter(|row| has_member_on(row, stores, view));
    let remaining: Vec<&RegionRow> = rows.map(|row| &**row).collect();
    let is_beginning = episode.has_just_begun() || !leaving.iter().any(is_offline);
    let sentence = text!(lang, "episode-leaves-when-empty");

    let stage = if leaving.iter().all(|store| store.is_gone()) {
        let clause = text!(lang, "episode-has-left", stores = names, count = stores.len());
        Statement::outcome(clause, text!(lang, "episode-is-tombstone"), Mechanism::ScaleIn)
    } else if remaining.is_empty() {
        // An empty store leaves without any operator.
        let clause = if is_beginning {
            episode.action_clause.clone()
        } else {
            text!(lang, "episode-about-to-leave", stores = names, count = stores.len())
        };
        Statement::under_way(clause, sentence, Mechanism::ScaleIn)
    } else if is_beginning {
        episode.awaiting_pd(episode.action_clause.clone(), sentence, Mechanism::ScaleIn)
    } else if let Some(cause) = placement_cause(&remaining, engine, view) {
        episode.held_back_stage(&cause, Mechanism::ScaleIn)
    } else {
        let count = remaining.len();
        let clauses = WorkClauses {
            working: text!(lang, "episode-moving-off", stores = names, count),
            waiting: text!(lang, "episode-not-moved-yet", stores = names, count),
        };
        episode.pd_work_stage(&remaining, stores, clauses, sentence, Mechanism::ScaleIn)
    };
    Some(stage.with_question(Question::Record(stores[0])))
}

pub(super) fn cancelled_stage(episode: &Episode<'_>) -> Statement {
    let sentence = text!(episode.lang, "episode-keeps-replicas");
    Statement::outcome(episode.action_clause.clone(), sentence, Mechanism::ScaleIn)
}
