//! The action bar below the picture: its buttons, and the action that it suggests. A *cure* is a
//! repair that the diagnosis proposes. Start at [`build_action_bar`].

use scenario::library::TOPOLOGY;
use scenario::{ClusterTarget, ConsoleOutcome};
use sim::Millis;
use view::Lang;
use view::guide::{
    ActionBar, ActionKind, AllowedActions, BarButton, CureCache, Experiment, ExperimentKind,
    QuickAction, Suggestion,
};

use super::Shown;
use super::focus::Focus;
use super::inputs::FocusInputs;
use super::narration::ShownNarration;
use crate::choices::state::State;
use crate::runs::actions::PastAction;
use crate::runs::pace::MAX_OPEN_WAIT_MS;

impl Shown {
    /// The buttons beside the filled one. `None` while one button stands for them.
    pub fn unfolded_buttons(&self, state: State<'_>) -> Option<&[BarButton]> {
        if state.has_folded_actions() { None } else { Some(&self.action_bar().buttons) }
    }
}

/// All that [`build_action_bar`] reads.
#[derive(Clone, PartialEq)]
pub(super) struct ActionBarInputs {
    focus: FocusInputs,
    lang: Lang,
    allowed: AllowedActions,
    target: ClusterTarget,
    is_live: bool,
    /// Whether the clusters do something that is worth watching.
    is_busy: bool,
    is_action_pending: bool,
}

impl ActionBarInputs {
    pub(super) fn new(
        state: State<'_>,
        focus: &FocusInputs,
        narration: &ShownNarration,
    ) -> ActionBarInputs {
        ActionBarInputs {
            focus: focus.clone(),
            lang: state.choices.lang,
            allowed: state.choices.allowed_actions,
            target: state.target_clusters(),
            is_live: state.runs.is_live(),
            is_busy: state.runs.pace.is_busy() || is_outcome_expected(state, narration),
            is_action_pending: state.choices.action.is_pending(),
        }
    }
}

/// Builds the action bar for the shown moment, with its suggestion.
pub(super) fn build_action_bar(
    state: State<'_>,
    focus: &Focus,
    inputs: &ActionBarInputs,
    cures: &mut Vec<CureCache>,
) -> ActionBar {
    update_cures(state, cures);
    let views: Vec<_> = state.runs.frame.clusters.iter().collect();
    let mut bar = ActionBar::new(&views, state.choices.allowed_actions);
    if has_suggestions(state) {
        bar.suggestion = suggestion(state, focus, inputs, cures);
    }
    bar
}

fn suggestion(
    state: State<'_>,
    focus: &Focus,
    inputs: &ActionBarInputs,
    cures: &[CureCache],
) -> Option<Suggestion> {
    let State { runs, choices } = state;
    // A clicked action that still has commands to issue is watched to its end first.
    if inputs.is_action_pending {
        return Some(Suggestion::Watch);
    }

    if let Some(action) = failure_to_try(state) {
        return Some(Suggestion::Do(action));
    }

    // With "Run in" after a story, only the chosen cluster counts. Commands go there by themselves.
    let targeted = match inputs.target {
        ClusterTarget::One(cluster) if runs.has_steps() => cluster..cluster + 1,
        ClusterTarget::One(_) | ClusterTarget::All => 0..runs.frame.clusters.len(),
    };
    let now = runs.frame.clusters.get(targeted.clone())?;

    // The simulated clusters are at the newest moment, and say nothing about an earlier one.
    let live = if runs.is_live() { &runs.run().clusters()[targeted.clone()] } else { &[] };
    let clusters: Vec<_> = live.iter().map(|simulated| &simulated.cluster).collect();
    let views: Vec<_> = now.iter().collect();
    let suggestion = Suggestion::new(
        &views,
        &clusters,
        cures.get(targeted.clone()).unwrap_or_default(),
        choices.allowed_actions,
        inputs.is_busy || views.iter().any(|view| view.is_recovering()),
        &runs.setbacks(targeted),
        choices.lang,
    )
    .or_experiment(&views, || experiments(state, focus, focus.panels[0]));

    // Before the first action there is nothing to start over from.
    let is_pointless = matches!(suggestion, Suggestion::StartOver | Suggestion::NoRepair)
        && runs.last_action().is_none();
    (!is_pointless).then_some(suggestion)
}

/// The failure that the visitor has chosen in "Which failures can the cluster survive?", until the
/// first action.
fn failure_to_try(state: State<'_>) -> Option<QuickAction> {
    let scenario = state.runs.run().scenario();
    let is_untouched = state.runs.last_action().is_none();
    if scenario.id != TOPOLOGY
        || !is_untouched
        || !state.choices.allowed_actions.contains(ActionKind::Fail)
    {
        return None;
    }
    let step = scenario.steps.iter().find(|step| step.optional)?;
    Some(QuickAction {
        label: step.title.get(state.choices.lang).to_owned(),
        kind: ActionKind::Fail,
        requests: step.lines.iter().map(|line| line.request.clone()).collect(),
        only_cluster: None,
        disabled_reason: None,
    })
}

/// Whether the action bar suggests an action. A story offers its next step instead, and at its end
/// the exercise, until the visitor acts. In an exercise, a suggestion would give the answer away.
fn has_suggestions(state: State<'_>) -> bool {
    let runs = state.runs;
    let is_free_play = if runs.has_steps() {
        runs.run().story_end().is_some()
            && runs.step_before_actions().is_some()
            && !state.shows_exercise()
    } else {
        runs.run().scenario().exercise.is_none()
    };
    is_free_play && state.activity().allows_suggestions()
}

/// Updates the cures from which the suggestion is chosen. The diagnosis needs the simulated cluster
/// itself, so an earlier moment gets none.
fn update_cures(state: State<'_>, cures: &mut Vec<CureCache>) {
    let runs = state.runs;
    if !has_suggestions(state) || !runs.is_live() {
        return cures.clear();
    }
    cures.resize_with(runs.frame.clusters.len(), CureCache::default);
    let clusters = runs.run().clusters().iter().zip(&runs.frame.clusters);
    for (cures, (simulated, view)) in cures.iter_mut().zip(clusters) {
        cures.update(&simulated.cluster, view);
    }
}

/// The experiments for a cluster. Which of them are tried is read from the visitor's own inputs up
/// to the shown moment.
pub(super) fn experiments(state: State<'_>, focus: &Focus, cluster: usize) -> Vec<Experiment> {
    let session = state.runs.on_screen();
    let open_region = focus.scene.region();
    let mut tried = Vec::new();
    for issued in session.run().issued().iter().filter(|issued| {
        issued.origin.step().is_none()
            && issued.at <= state.runs.shown_at()
            && issued.outcomes[cluster] == Some(ConsoleOutcome::Done)
    }) {
        let just_before = Millis(issued.at.0.saturating_sub(1));
        let Some(frame) = session.timeline().frame_at(just_before) else { continue };
        tried.extend(ExperimentKind::from_request(
            &issued.request,
            &frame.clusters[cluster],
            open_region,
        ));
    }
    Experiment::all(
        state.runs.cluster_view(cluster),
        open_region,
        &tried,
        state.choices.allowed_actions,
        state.choices.lang,
    )
}

/// Whether the last action's outcome is still to come. After a long time it is no longer
/// expected, because the cluster may be stuck for good.
fn is_outcome_expected(state: State<'_>, narration: &ShownNarration) -> bool {
    let is_recent = |action: &PastAction| state.runs.frame.at < action.at.after(MAX_OPEN_WAIT_MS);
    narration.is_under_way && state.runs.last_action().is_some_and(is_recent)
}
