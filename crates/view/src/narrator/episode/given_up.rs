//! Says what a repair of lost machines has given up, whichever stage its episode is in.

use diagnosis::words::join_sentences;
use sim::event::RecoveryStage;
use sim::{Command, PdCommand};
use text::text;

use super::action::Action;
use super::{Episode, Statement, Urgency};
use crate::judgement::matching_stores;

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
        Action::ReplacePdMembers => Some(text!(lang, "given-up-pd-members")),
        Action::Other(Command::Pd(PdCommand::DeployPd)) => Some(text!(lang, "given-up-pd-data")),
        Action::Recover if view.pd.recovery.stage == RecoveryStage::Finished => {
            matching_stores(view, |store| store.has_lost_machine && store.is_replaced_by_recovery)?;
            let stores = matching_stores(view, |store| store.is_replaced_by_recovery)?;
            let stores = episode.store_names(&stores);
            Some(match view.totals.lost_writes {
                0 => text!(lang, "given-up-stores", stores),
                count => text!(lang, "given-up-stores-and-writes", stores, count),
            })
        }
        _ => None,
    }
}
