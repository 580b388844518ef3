//! The stage of any episode in which a setting keeps PD from placing replicas.

use text::text;

use super::action::Action;
use super::outage::removal_clause;
use super::replicas::has_member_on;
use super::scaling::FIRST_MOVE_MS;
use super::{Episode, Mechanism, Statement, Urgency};
use crate::state::cluster_view::RepairsOff;

/// Replaces a `stage` that waits for PD to place replicas, if a setting keeps PD from that. `None`
/// if the stage stands.
pub(super) fn held_back_stage(episode: &Episode<'_>, stage: &Statement) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let setting = view.pd.repairs_off?;
    let is_waiting = stage.urgency == Urgency::UnderWay;
    let needs_scheduling = match stage.mechanism {
        Mechanism::TiflashReplica | Mechanism::Replacement | Mechanism::ReplicaCount => is_waiting,
        // An empty store leaves without any operator.
        Mechanism::ScaleIn => is_waiting && has_replicas_to_move_off(episode),
        // Under a limit of 0, a new store may still get replicas from balancing.
        Mechanism::Balance if matches!(episode.action, Action::AddStores(_)) => {
            setting == RepairsOff::Halted || (is_waiting && episode.elapsed_ms() >= FIRST_MOVE_MS)
        }
        _ => false,
    };
    // An operator that exists already still runs.
    if !needs_scheduling || view.pd.is_changing_regions() {
        return None;
    }

    let removal = match &episode.action {
        Action::RemoveReplicas(replicas) => {
            replicas.first().and_then(|(region, _)| removal_clause(episode, *region))
        }
        _ => None,
    };
    let done = removal.as_ref().unwrap_or(&episode.action_clause);
    let sentence = match setting {
        RepairsOff::Halted => text!(lang, "episode-scheduling-halted"),
        RepairsOff::LimitZero => text!(lang, "episode-replica-limit-zero"),
    };
    Some(Statement::stuck(text!(lang, "episode-pd-idle", done), sentence, Mechanism::Scheduling))
}

fn has_replicas_to_move_off(episode: &Episode<'_>) -> bool {
    let Action::ScaleIn(stores) = &episode.action else { return false };
    episode.view.matrix.rows.iter().any(|row| has_member_on(row, stores, episode.view))
}
