//! Says whether analytics still have a TiFlash replica to read from, while writes go on.

use std::rc::Rc;

use sim::store::Engine;
use text::text;

use super::{Episode, Mechanism, Statement};
use crate::judgement::table_names;
use crate::state::cluster_view::RegionRow;
use crate::state::participation::Participation;

/// The outcome in which a Region's TiFlash replicas have stopped answering since the action.
pub(super) fn broken_stage(episode: &Episode<'_>) -> Option<Statement> {
    let before = episode.cluster.view_before_action?;
    let has_broken = episode.subject_rows().iter().any(|row| {
        episode.view.matrix.is_tiflash_unresponsive(row)
            && episode
                .earlier_row(row.region)
                .is_some_and(|row| !before.matrix.is_tiflash_unresponsive(row))
    });
    if !has_broken {
        return None;
    }
    failed_stage(episode).map(Statement::repeating_action)
}

/// The outcome in which a Region's TiFlash replicas do not answer. `None` if the subject has no
/// such Region.
pub(super) fn failed_stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    let unserved: Vec<_> = episode
        .subject_rows()
        .iter()
        .filter(|row| view.matrix.is_tiflash_unresponsive(row))
        .collect();
    let first = unserved.first()?;
    let mut names: Vec<Rc<str>> = unserved.iter().filter_map(|row| row.table.clone()).collect();
    names.dedup();
    let tables = table_names(&names, lang);

    let has_failed_before = episode.cluster.view_before_action.is_some_and(|before| {
        let mut earlier =
            unserved.iter().filter_map(|row| episode.earlier_row(row.region)).peekable();
        earlier.peek().is_some() && earlier.all(|row| before.can_query(row) == Some(false))
    });
    let clause = if has_failed_before {
        text!(lang, "episode-analytics-still-fail", done = action_clause)
    } else {
        text!(lang, "episode-analytics-fail", done = action_clause, tables)
    };
    let cut_off = view.matrix.members(first).find(|(cell, store)| {
        store.engine == Engine::TiFlash && cell.participation == Participation::CutOff
    });
    let sentence = if let Some(store) = view.matrix.lagging_tiflash_store(first) {
        text!(lang, "episode-tiflash-lags", store = episode.store_name(store.id))
    } else if let Some((_, store)) = cut_off {
        text!(lang, "episode-tiflash-cut", store = episode.store_name(store.id))
    } else {
        text!(lang, "episode-no-tiflash")
    };
    Some(Statement::stuck(clause, sentence, Mechanism::TiflashLearners))
}

/// The outcome in which the `affected` Regions have another TiFlash replica that serves.
pub(super) fn served_stage(episode: &Episode<'_>, affected: &[&RegionRow]) -> Option<Statement> {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    if episode.situation.can_query != Some(true) {
        return None;
    }
    let other = affected.iter().find_map(|row| view.matrix.serving_tiflash_stores(row).next())?.id;
    Some(Statement::outcome(
        text!(lang, "episode-analytics-go-on", done = action_clause),
        text!(lang, "episode-other-tiflash", store = episode.store_name(other)),
        Mechanism::TiflashLearners,
    ))
}
