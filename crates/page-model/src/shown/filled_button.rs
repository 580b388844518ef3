//! The *filled button*: the action bar's highlighted one, which plays the tour's next step or takes
//! the suggested action.

use figure::page_parts::action_bar::SuggestedButton;
use scenario::ClusterTarget;
use text::text;
use view::guide::{QuickAction, Suggestion};

use super::Shown;
use super::narration::release_name;
use crate::choices::screen::LayoutMode;
use crate::choices::state::State;

/// The meaning of the filled button on the tour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TourNext {
    /// End the step that is playing at once.
    Skip,
    Step(usize),
    /// Return to the opening of a told story, after its last step.
    StartOver,
    /// Begin the part at this index, which continues the act.
    Part(usize),
    /// Go to the ending below the cluster.
    Ending,
}

impl Shown {
    /// The filled button as it is drawn. One that only waits for the cluster would wait for ever in
    /// a pause, so there it offers to start the clock.
    pub fn filled_button(&self, state: State<'_>) -> Option<SuggestedButton> {
        let button = self.suggested_button(state)?;
        if button.is_waiting && !state.runs.playback.clock.is_playing() {
            let label = state.choices.lang.text("share-resume").to_owned();
            return Some(SuggestedButton { label, is_waiting: false });
        }
        Some(button)
    }

    /// The filled button regardless of a pause: the tour's next step, or else the bar's suggestion.
    pub(crate) fn suggested_button(&self, state: State<'_>) -> Option<SuggestedButton> {
        let lang = state.choices.lang;
        let steps = &state.runs.on_screen().run().scenario().steps;
        let label_of = |step: &scenario::Step| {
            step.instruction.as_ref().unwrap_or(&step.title).get(lang).to_owned()
        };
        if self.focus.is_looking_back {
            return Some(SuggestedButton {
                label: lang.text("focus-to-end").to_owned(),
                is_waiting: false,
            });
        }
        let label = match (self.next_on_tour(state), &self.action_bar().suggestion) {
            (Some(TourNext::Step(_)), _) if state.runs.is_told_story() => {
                lang.text("figure-next").to_owned()
            }
            (Some(TourNext::StartOver), _) => lang.text("bar-start-over").to_owned(),
            (Some(TourNext::Step(step)), _) => label_of(&steps[step]),
            (Some(TourNext::Part(part)), _) => {
                label_of(state.choices.tour.part(part).steps.first()?)
            }
            (Some(TourNext::Skip), _) => lang.text("tour-skip").to_owned(),
            // Only the front page has the tour's closing section, to which this button leads.
            (Some(TourNext::Ending), _) if state.choices.mode != LayoutMode::Playground => {
                return None;
            }
            // The button's label differs between the tour's first part and the later ones.
            (Some(TourNext::Ending), _) if state.runs.tour_part() == Some(0) => {
                lang.text("tour-to-ending").to_owned()
            }
            (Some(TourNext::Ending), _) => lang.text("tour-to-causes").to_owned(),
            (None, Some(Suggestion::Do(action))) => action_label(action, state),
            (None, Some(Suggestion::Watch)) => lang.text("bar-watch").to_owned(),
            (None, Some(Suggestion::StartOver)) => lang.text("bar-start-over").to_owned(),
            (None, Some(Suggestion::NoRepair)) => lang.text("bar-no-repair").to_owned(),
            (None, None) => return None,
        };
        Some(SuggestedButton {
            label,
            is_waiting: self.action_bar().suggestion == Some(Suggestion::Watch),
        })
    }

    /// The meaning of the filled button, while the visitor is on the tour.
    pub(crate) fn next_on_tour(&self, state: State<'_>) -> Option<TourNext> {
        if state.is_reading_story() {
            return Some(match state.runs.run().next_step() {
                _ if !state.is_between_told_steps() => TourNext::Skip,
                Some(step) => TourNext::Step(step),
                None => TourNext::StartOver,
            });
        }
        let part = state.runs.tour_part()?;
        let scene_step = self.focus.step?;
        Some(if !scene_step.is_done {
            TourNext::Skip
        } else if scene_step.step + 1 < state.runs.on_screen().scenario.steps.len() {
            TourNext::Step(scene_step.step + 1)
        } else {
            state.choices.tour.continuation(part).map_or(TourNext::Ending, TourNext::Part)
        })
    }
}

/// The label of a suggested action, with the name of its release if it goes to only one of several.
fn action_label(action: &QuickAction, state: State<'_>) -> String {
    let cluster = match (action.only_cluster, state.target_clusters()) {
        (Some(cluster), _) | (None, ClusterTarget::One(cluster))
            if state.runs.frame.clusters.len() > 1 =>
        {
            cluster
        }
        _ => return action.label.clone(),
    };
    let release = release_name(state, cluster);
    text!(state.choices.lang, "choice-in-release", action = action.label, release)
}
