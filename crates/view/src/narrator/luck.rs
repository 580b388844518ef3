//! Words the [`LuckySurvival`](crate::state::luck::LuckySurvival) of a cluster, in place of good
//! news that a real cluster would not give.

use sim::store::Engine;
use text::text;

use super::stage::{Writes, service};
use super::{NarratedCluster, Statement, Urgency};
use crate::Lang;

/// The `statement` about a cluster, unless it is good news that the last action owes to luck.
pub(super) fn with_luck(
    statement: Statement,
    cluster: &NarratedCluster<'_>,
    lang: Lang,
) -> Statement {
    let view = cluster.view;
    let Some(luck) = &view.luck else { return statement };
    // An action that has left the failure as it was keeps its own words.
    let is_old = cluster.action.is_some()
        && cluster.view_before_action.is_some_and(|before| before.luck == view.luck);
    let (writes, _) = service(view, None);
    let is_worse_than_degraded = statement.urgency < Urgency::Degraded;
    if is_old || writes != Writes::Work || is_worse_than_degraded {
        return statement;
    }

    let (outcome, sentence) = match luck.engine {
        Engine::TiKv => (
            text!(lang, "luck-writes"),
            text!(lang, "luck-majorities", count = view.matrix.rows.len()),
        ),
        Engine::TiFlash => (text!(lang, "luck-analytics"), text!(lang, "luck-tiflash-replicas")),
    };
    let done = cluster.action_clause(lang);
    let repeats_action = done.is_some();
    let clause = match done {
        Some(done) => text!(lang, "luck-after-action", done, outcome),
        None => outcome,
    };
    Statement { clause, sentence, repeats_action, ..statement }
}
