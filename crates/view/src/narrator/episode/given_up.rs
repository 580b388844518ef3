//! Says what a repair of lost machines has given up, whichever stage its episode is in.

use diagnosis::words::join_sentences;
use sim::event::RecoveryStage;
use sim::{Command, PdCommand};
use text::text;

use super::action::Action;
use super::{Episode, Statement, Urgency};
use crate::judgement::matching_stores;
use crate::state::cluster_view::TiupState;

/// The `stage` with a sentence on what the action has given up. Once the repair has worked, that
/// takes the place of the stage's own sentence.
pub(super) fn with_given_up(episode: &Episode<'_>, stage: Statement) -> Statement {
    let Some(given_up) = given_up_sentence(episode) else { return stage };
    if stage.urgency == Urgency::Healthy {
        return Statement { sentence: given_up, ..stage };
    }
    Statement { sentence: join_sentences(&given_up, &stage.sentence, episode.lang), ..stage }
}

fn given_up_sentence(episode: &Episode<'_>) -> Option<String> {
    let Episode { view, lang, .. } = *episode;
    match episode.action {
        // `pd-recover` deletes the records only after the survivor has become the leader.
        Action::RebuildPdFrom(_) if view.pd.is_serving => Some(text!(lang, "given-up-pd-majority")),
        Action::ReplacePdMembers if view.tiup == TiupState::Finished => {
            Some(text!(lang, "given-up-pd-members"))
        }
        Action::Other(Command::Pd(PdCommand::DeployPd)) => Some(text!(lang, "given-up-pd-data")),
        Action::Recover if view.pd.recovery.stage == RecoveryStage::Finished => {
            recovery_sentence(episode)
        }
        _ => None,
    }
}

/// The stores and writes that this recovery has given up. `None` unless a store's machine is lost:
/// after a mere stop, the recovery's own stages tell more.
fn recovery_sentence(episode: &Episode<'_>) -> Option<String> {
    let Episode { view, lang, .. } = *episode;
    let before = episode.cluster.view_before_action?;
    let was_given_up =
        |id| before.matrix.store(id).is_some_and(|store| store.is_replaced_by_recovery);
    let ids =
        matching_stores(view, |store| store.is_replaced_by_recovery && !was_given_up(store.id))?;
    if !episode.stores(&ids).iter().any(|store| store.has_lost_machine) {
        return None;
    }

    let stores = episode.store_names(&ids);
    Some(match view.totals.lost_writes.saturating_sub(before.totals.lost_writes) {
        0 if view.emptied_ranges.is_empty() => text!(lang, "given-up-stores-only", stores),
        0 => text!(lang, "given-up-stores", stores),
        count => text!(lang, "given-up-stores-and-writes", stores, count),
    })
}
