//! The episodes of a scale-out and of a scale-in: PD moves replicas to or from the stores.

use sim::StoreId;
use sim::event::OperatorName;
use sim::store::{Engine, StoreStatus};
use text::text;

use super::pd_work::{FIRST_MOVE_MS, WorkClauses, held_back_stage};
use super::replicas::{has_member_on, is_being_changed, member_stores, wanted_replicas};
use super::{Episode, Mechanism, Statement};
use crate::ClusterView;
use crate::judgement::{
    Cause, Explanation, Health, StoreTrouble, Subject, WaitReason, has_spare_store,
};
use crate::narrator::explained::after_causes;
use crate::state::cluster_view::{RegionRow, RepairsOff, StatusInPd, StoreView};
use crate::why::Question;

/// The stage for the new `stores`. It is about all Regions, because any of them may move there.
pub(super) fn scale_out_stage(episode: &Episode<'_>, stores: &[StoreId]) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let new_stores = episode.stores(stores);
    let engine = new_stores.first()?.engine;
    if new_stores.iter().any(|store| store.is_stopped()) {
        return None;
    }
    let names = episode.store_names(stores);
    let count = stores.len();

    let members = view.matrix.rows.iter().flat_map(|row| view.matrix.members(row));
    let replicas: Vec<_> = members.filter(|(_, store)| stores.contains(&store.id)).collect();
    let rows: Vec<&RegionRow> = view.matrix.rows.iter().map(|row| &**row).collect();
    let changed_stores = episode.stores_being_changed(&rows, stores);
    let is_receiving = !changed_stores.is_empty();
    let is_needed = rows.iter().any(|row| {
        needs_replica(row, engine, view, StoreView::is_being_emptied)
            && has_spare_store(row, engine, view)
    });

    // Under a limit of 0, a new store may still get replicas from balancing.
    let is_overdue = (is_receiving || is_needed) && episode.elapsed_ms() >= FIRST_MOVE_MS;
    if let Some(WaitReason::Setting(setting)) = episode.situation.waits_for
        && (setting == RepairsOff::Halted || is_overdue)
    {
        return Some(held_back_stage(episode, setting));
    }

    let is_elsewhere = !replicas.is_empty()
        && !rows.iter().any(|row| episode.is_drawn(row) && has_member_on(row, stores, view));
    let stage = if replicas.is_empty() && (episode.has_just_begun() || !is_receiving) {
        let clause = text!(lang, "episode-joined-empty", stores = names, count);
        let sentence = explain_source(episode, engine).unwrap_or_else(|| match engine {
            _ if is_overdue => text!(lang, "episode-needed-but-unused"),
            Engine::TiKv => text!(lang, "episode-gets-replicas-when"),
            Engine::TiFlash => text!(lang, "episode-gets-learners-when"),
        });
        if episode.elapsed_ms() < FIRST_MOVE_MS {
            Statement::under_way(clause, sentence, Mechanism::Balance)
        } else {
            Statement::outcome(clause, sentence, Mechanism::Balance)
        }
    } else if is_receiving {
        let is_repair = has_lacked_replicas(episode, engine) && !is_balancing(view);
        let clause = if is_repair && is_elsewhere {
            text!(lang, "episode-adding-others-on", stores = names)
        } else if is_repair {
            text!(lang, "episode-adding-on", stores = names)
        } else if is_elsewhere {
            text!(lang, "episode-moving-others-to", stores = names)
        } else {
            text!(lang, "episode-moving-to", stores = names)
        };
        let sentence = explain_source(episode, engine).unwrap_or_else(|| match episode.open_row {
            Some(row) if is_elsewhere => {
                let count = replicas.len();
                text!(lang, "episode-other-regions-first", count, region = row.region)
            }
            _ => text!(lang, "episode-rebuild-steps"),
        });
        Statement { changed_stores, ..Statement::under_way(clause, sentence, Mechanism::Balance) }
    } else if is_needed {
        let clause = if is_elsewhere {
            text!(lang, "episode-holds-others", stores = names, replicas = replicas.len())
        } else {
            text!(lang, "episode-holds-so-far", stores = names, replicas = replicas.len())
        };
        let sentence =
            explain_source(episode, engine).unwrap_or_else(|| text!(lang, "episode-rebuild-steps"));
        Statement::under_way(clause, sentence, Mechanism::Balance)
    } else {
        // A replica that has only moved from a running store repairs nothing.
        let removed = episode.about_all_regions().removed_replicas();
        let is_running = |id| view.matrix.store(id).is_some_and(|store| !store.is_stopped());
        let is_awaited = |store: &&StoreView| {
            store.engine == engine
                && store.is_stopped()
                && !store.is_being_emptied()
                && rows.iter().any(|row| has_member_on(row, &[store.id], view))
        };
        let clause = if let Some(awaited) = view.matrix.stores.iter().find(is_awaited)
            && !is_elsewhere
            && removed.iter().any(|(_, store)| is_running(*store))
        {
            text!(lang, "episode-balanced-and-waits", store = episode.store_name(awaited.id))
        } else if is_elsewhere {
            text!(lang, "episode-holds-others", stores = names, replicas = replicas.len())
        } else if !removed.is_empty() && removed.iter().all(|(_, store)| is_running(*store)) {
            text!(lang, "episode-has-moved", stores = names, replicas = replicas.len())
        } else {
            text!(lang, "episode-holds", stores = names, replicas = replicas.len())
        };
        let sentence = explain_outcome(episode, stores, engine);
        Statement::outcome(clause, sentence, Mechanism::Balance)
    };
    Some(stage.with_question(Question::Record(stores[0])))
}

/// The sentence below the outcome of a scale-out to the new `stores`.
fn explain_outcome(episode: &Episode<'_>, stores: &[StoreId], engine: Engine) -> String {
    let Episode { view, lang, .. } = *episode;
    if let Some(change) = episode.recent.finished_scale_in() {
        return text!(lang, "episode-scale-in-finished", change = change.clause(view, lang));
    }
    let is_healthy = view.findings.health == Health::Healthy;
    if is_healthy && view.pd.ignores_zones && is_new_zone_underused(episode, stores) {
        return text!(lang, "episode-ignores-zones");
    }
    match episode.open_row {
        Some(row) if !has_member_on(row, stores, view) => explain_source(episode, engine)
            .unwrap_or_else(|| text!(lang, "episode-region-not-there", region = row.region)),
        _ if is_healthy => text!(lang, "episode-all-replicas"),
        _ => explain_source(episode, engine)
            .unwrap_or_else(|| text!(lang, "episode-copied-from-leaders")),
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

/// Says whether a new store gets the replicas of a store that is leaving or silent, which is what
/// the user has probably added it for. `None` if no such store of this engine has replicas.
fn explain_source(episode: &Episode<'_>, engine: Engine) -> Option<String> {
    let Episode { view, lang, .. } = *episode;
    let members = view.matrix.rows.iter().flat_map(|row| view.matrix.members(row));
    let mut stores = members.map(|(_, store)| store).filter(|store| store.engine == engine);
    let source = stores.find(|store| store.is_being_emptied() || store.is_stopped())?;
    let store = episode.store_name(source.id);
    Some(match source.pd_status {
        StatusInPd::Known(StoreStatus::Offline) => text!(lang, "episode-takes-from-leaving", store),
        _ if source.is_being_emptied() => text!(lang, "episode-takes-from-lost", store),
        _ => {
            // The picture shows a stop, but not all that can be behind it.
            let mut causes = Explanation::all_causes(view, Subject::Store(source.id));
            causes.retain(|cause| matches!(cause, Cause::Store(StoreTrouble::DiskLost, _)));
            after_causes(&causes, &text!(lang, "episode-only-balances", store), view, lang)
        }
    })
}

/// Whether PD is moving a replica only to even out the stores.
fn is_balancing(view: &ClusterView) -> bool {
    view.pd.operators.iter().any(|operator| operator.name == OperatorName::BalanceRegion)
}

/// Whether some Region had too few replicas on this engine before the action. A replica on a
/// stopped store that PD has given up counts as missing.
fn has_lacked_replicas(episode: &Episode<'_>, engine: Engine) -> bool {
    let Some(view) = episode.cluster.view_before_action else { return false };
    let is_lost = |store: &StoreView| store.is_stopped() && store.is_being_emptied();
    view.matrix.rows.iter().any(|row| needs_replica(row, engine, view, is_lost))
}

/// Whether a Region has too few replicas on this engine, or one on a store that `is_leaving`.
fn needs_replica(
    row: &RegionRow,
    engine: Engine,
    view: &ClusterView,
    is_leaving: fn(&StoreView) -> bool,
) -> bool {
    let members = member_stores(row, engine, view);
    let is_tiflash_index = engine == Engine::TiFlash && row.is_index;
    let has_too_few =
        !is_tiflash_index && (members.len() as u64) < wanted_replicas(row.table_id, engine, view);
    has_too_few || members.iter().any(|id| view.matrix.store(*id).is_some_and(is_leaving))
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
    let can_move = remaining
        .iter()
        .any(|row| is_being_changed(row.region, view) || has_spare_store(row, engine, view));

    let is_beginning = episode.has_just_begun() || !leaving.iter().any(is_offline);
    let mut replicas = remaining.iter().flat_map(|row| row.replicas());
    let is_serving = leaving.iter().all(|store| !store.is_stopped())
        && replicas.all(|replica| replica.is_working() || !stores.contains(&replica.store));
    let sentence = if is_serving {
        text!(lang, "episode-leaves-when-empty")
    } else {
        text!(lang, "episode-rebuilt-from-survivors")
    };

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
    } else if can_move {
        let count = remaining.len();
        let clauses = WorkClauses {
            working: text!(lang, "episode-moving-off", stores = names, count),
            waiting: text!(lang, "episode-not-moved-yet", stores = names, count),
        };
        episode.pd_work_stage(&remaining, stores, clauses, sentence, Mechanism::ScaleIn)
    } else {
        let clause = text!(lang, "episode-nowhere-to-put", stores = names);
        let sentence = if is_serving {
            text!(lang, "episode-stays-offline", engine = engine.name())
        } else {
            text!(lang, "episode-needs-own-store", engine = engine.name())
        };
        Statement::stuck(clause, sentence, Mechanism::ScaleIn)
    };
    Some(stage.with_question(Question::Record(stores[0])))
}

pub(super) fn cancelled_stage(episode: &Episode<'_>) -> Statement {
    let sentence = text!(episode.lang, "episode-keeps-replicas");
    Statement::outcome(episode.action_clause.clone(), sentence, Mechanism::ScaleIn)
}
