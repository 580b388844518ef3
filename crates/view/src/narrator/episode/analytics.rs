//! Says whether analytics still have a TiFlash replica to read from, while writes go on.

use text::text;

use super::{Episode, Mechanism, Statement, Urgency};
use crate::judgement::{Explanation, Harm, TiflashHarm};
use crate::state::cluster_view::RegionRow;
use crate::words::names::table_names;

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
    let Episode { view, lang, action_clause: ref done, .. } = *episode;
    let rows = episode.subject_rows().iter();
    let unserved: Vec<_> = rows.filter(|row| view.matrix.is_tiflash_unresponsive(row)).collect();
    let mut names: Vec<_> = unserved.iter().filter_map(|row| row.table.clone()).collect();
    names.dedup();
    names.first()?;
    let mut explanations = Explanation::all(view, episode.subject());
    let found = explanations.find(|found| matches!(found.harm, Harm::Tiflash(..)))?;

    let has_failed_before = episode.cluster.view_before_action.is_some_and(|before| {
        let mut earlier =
            unserved.iter().filter_map(|row| episode.earlier_row(row.region)).peekable();
        earlier.peek().is_some() && earlier.all(|row| before.can_query(row) == Some(false))
    });
    let clause = if has_failed_before {
        text!(lang, "episode-analytics-still-fail", done)
    } else {
        text!(lang, "episode-analytics-fail", done, tables = table_names(&names, lang))
    };
    // The failing queries are the news, even if TiDB also counts the replicas as incomplete.
    let harm = Harm::Tiflash(TiflashHarm::QueriesFail, names);
    Some(episode.explained(clause, &Explanation { harm, ..found }).with_urgency(Urgency::Stuck))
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
