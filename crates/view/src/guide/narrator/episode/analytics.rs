//! Says whether analytics still have a TiFlash replica to read from, while writes go on.

use std::rc::Rc;

use text::text;

use super::{Episode, Mechanism, Statement};
use crate::guide::verdict::table_names;
use crate::state::cluster_view::RegionRow;

/// The outcome in which none of a Region's TiFlash replicas serves. `None` if the subject has no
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
        before
            .matrix
            .row(first.region)
            .is_some_and(|row| before.matrix.is_tiflash_unresponsive(row))
    });
    let clause = if has_failed_before {
        text!(lang, "episode-analytics-still-fail", done = action_clause)
    } else {
        text!(lang, "episode-analytics-fail", done = action_clause, tables)
    };
    Some(Statement::stuck(clause, text!(lang, "episode-no-tiflash"), Mechanism::TiflashLearners))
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
