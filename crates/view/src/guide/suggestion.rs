//! Picks the action that free play suggests next. A cluster with a fault gets the first possible
//! one of its explanation's repairs. Only a healthy one gets an [`Experiment`].

use commands::Request;
use sim::Cluster;
use sim::sorted::StableSort;

use super::allowed::AllowedActions;
use super::cures::CureCache;
use super::experiment::Experiment;
use super::quick_action::QuickAction;
use crate::judgement::{Explanation, Health, Setback, Subject, Verdict};
use crate::{ClusterView, Lang};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Suggestion {
    Do(QuickAction),
    /// Nothing yet: the last action is still taking effect.
    Watch,
    /// Nothing is left to show, so the user may reset the cluster.
    StartOver,
    /// Something stays broken, and no action is left that could repair it.
    NoRepair,
}

impl Suggestion {
    /// The suggestion for clusters that receive the same commands. `clusters` and `cures` have an
    /// entry for each view, or none at an earlier moment. While the clusters are busy with
    /// elections or new replicas (`is_busy`), only urgent actions are suggested. None of the
    /// `setbacks` is repeated.
    pub fn new(
        views: &[&ClusterView],
        clusters: &[&Cluster],
        cures: &[CureCache],
        allowed: AllowedActions,
        is_busy: bool,
        setbacks: &[Setback<'_>],
        lang: Lang,
    ) -> Suggestion {
        if views.iter().all(|view| Verdict::from_view(view).is_hopeless()) {
            return Suggestion::StartOver;
        }
        if cures.iter().any(CureCache::is_tiup_busy) {
            return Suggestion::Watch;
        }

        // Each repair of each cluster, with that cluster's index and with its action.
        let mut candidates = Vec::new();
        for (index, view) in views.iter().enumerate() {
            let cures = cures.get(index).map_or(&[][..], CureCache::cures);
            for repair in Explanation::all_repairs(view, cures, Subject::Cluster) {
                let Some(action) = QuickAction::from_repair(&repair, view, lang) else { continue };
                if !setbacks.iter().any(|setback| setback.is_repeated_by(&action.requests, index)) {
                    candidates.push((index, repair, action));
                }
            }
        }
        candidates.stable_sort_by_key(|(_, repair, _)| repair.priority());

        let first_possible = candidates.iter().find(|(index, repair, action)| {
            let must_wait = is_busy && views.iter().any(|view| repair.must_wait_while_busy(view));
            !must_wait
                && allowed.contains(action.kind)
                && clusters.get(*index).is_none_or(|cluster| is_accepted(action, cluster))
        });
        if let Some((index, _, action)) = first_possible {
            // Unless all clusters need the action, apply it only to this one. Another could refuse
            // the same commands, or lose working replicas by them.
            let is_needed_in = |cluster| {
                candidates.iter().any(|(index, _, other)| *index == cluster && other == action)
            };
            let only_cluster = if (0..views.len()).all(is_needed_in) { None } else { Some(*index) };
            return Suggestion::Do(QuickAction { only_cluster, ..action.clone() });
        }

        if is_busy {
            Suggestion::Watch
        } else if are_all_healthy(views) {
            Suggestion::StartOver
        } else {
            Suggestion::NoRepair
        }
    }

    /// Lets healthy clusters go through the `experiments` that are not tried yet, before they start
    /// over.
    pub fn or_experiment(
        self,
        views: &[&ClusterView],
        experiments: impl FnOnce() -> Vec<Experiment>,
    ) -> Suggestion {
        if self != Suggestion::StartOver || !are_all_healthy(views) {
            return self;
        }
        let next = experiments()
            .into_iter()
            .find(|experiment| !experiment.is_tried && experiment.action.disabled_reason.is_none());
        next.map_or(self, |experiment| Suggestion::Do(experiment.action))
    }
}

fn are_all_healthy(views: &[&ClusterView]) -> bool {
    views.iter().all(|view| view.findings.health == Health::Healthy)
}

/// Whether the cluster accepts an action's first command. Later ones depend on its effect.
fn is_accepted(action: &QuickAction, cluster: &Cluster) -> bool {
    let Some(Request::Command(command)) = action.requests.first() else { return true };
    cluster.resolve(command).and_then(|command| cluster.check_command(&command)).is_ok()
}
