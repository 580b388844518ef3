//! The stage of any episode that waits for PD to place replicas, which a setting may prevent.

use text::text;

use super::action::Action;
use super::outage::removal_clause;
use super::{Episode, Mechanism, Statement};
use crate::guide::situation::WaitReason;
use crate::state::cluster_view::RepairsOff;

impl Episode<'_> {
    /// A stage that ends when PD has added or removed replicas. If a setting keeps PD from that,
    /// the stage says so instead.
    pub(super) fn awaiting_pd(
        &self,
        clause: String,
        sentence: String,
        mechanism: Mechanism,
    ) -> Statement {
        match self.situation.waits_for {
            Some(WaitReason::Setting(setting)) => held_back_stage(self, setting),
            _ => Statement::under_way(clause, sentence, mechanism),
        }
    }
}

/// Says that PD does not act because of a `setting`.
pub(super) fn held_back_stage(episode: &Episode<'_>, setting: RepairsOff) -> Statement {
    let lang = episode.lang;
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
    Statement::stuck(text!(lang, "episode-pd-idle", done), sentence, Mechanism::Scheduling)
}
