//! The tour of the front page. It has several *acts*, each of one or more *parts*; a part is a
//! scenario file. Each click plays the next step. Any other action leaves the tour for free play,
//! and *More* leads back to it. Below the picture, the *ending* sums up the acts that were seen.
//! The *experiment* is a part outside the acts that leaves the bug's trigger out.
//! The *filled button* is the action bar's highlighted one, which continues the tour.
//!
//! A story that arrives as a link is *told* by the same stepping, as a tour of one part.

use std::cell::OnceCell;

use scenario::{Scenario, library};
use view::scene::SceneOverrides;

use super::screen::LayoutMode;
use super::state::State;

/// The ID of the ending's element.
pub const ENDING_ID: &str = "ending";

/// The ID of the ending's card for the act to see next.
pub const NEXT_CARD_ID: &str = "ending-next";

/// A click on a control of the tour, other than the filled button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TourMsg {
    /// Begin the part at this index.
    Open(usize),
    /// Take back everything that was done since the last step, or leave another scenario for the
    /// tour's saved run.
    Return,
    /// Go on from here in free play.
    Leave,
    /// Scroll to the ending.
    ShowEnding,
    /// Play a told story's next step, or end the one that is playing.
    NextStep,
    /// Return to the end of a told story's previous step.
    PreviousStep,
}

pub struct Tour {
    /// Each part's ID and scenario. A part is parsed when first needed, so the page starts sooner.
    parts: Vec<(&'static str, OnceCell<Scenario>)>,
    /// The first part of each act.
    act_starts: Vec<usize>,
    /// The first part of each act whose end the visitor has seen.
    seen_acts: Vec<usize>,
    /// Whether the visitor has chosen free play without having acted yet.
    pub(crate) has_left: bool,
    /// Whether the visitor has asked for the other actions during this act.
    pub(crate) is_unfolded: bool,
    /// Whether the visitor has taken a step or acted, even if that was undone since.
    pub(crate) has_begun: bool,
    /// The number of a told story's steps that the link in the address has played.
    pub(crate) steps_in_address: usize,
}

impl Default for Tour {
    fn default() -> Tour {
        Tour {
            parts: library::tour_ids().map(|id| (id, OnceCell::new())).collect(),
            act_starts: library::tour_act_starts(),
            seen_acts: Vec::new(),
            has_left: false,
            is_unfolded: false,
            has_begun: false,
            steps_in_address: 0,
        }
    }
}

impl Tour {
    pub fn part(&self, index: usize) -> &Scenario {
        let (id, scenario) = &self.parts[index];
        scenario.get_or_init(|| library::load(id).expect("the tour is part of the program"))
    }

    /// The first part of each act, with its index. Only such a part lists causes.
    pub fn acts(&self) -> impl Iterator<Item = (usize, &Scenario)> {
        self.act_starts.iter().map(|&first| (first, self.part(first)))
    }

    /// The index of the experiment.
    pub fn experiment() -> usize {
        let index = library::tour_ids().position(|id| id == library::TOUR_EXPERIMENT);
        index.expect("the experiment is a file of the tour")
    }

    /// The index of the first part of the act that `part` belongs to. The experiment stands alone.
    pub(crate) fn act_of(&self, part: usize) -> usize {
        if part == Tour::experiment() {
            return part;
        }
        self.act_starts.iter().copied().rfind(|first| *first <= part).unwrap_or(0)
    }

    pub fn has_seen(&self, act: usize) -> bool {
        self.seen_acts.contains(&act)
    }

    pub(crate) fn mark_seen(&mut self, act: usize) {
        if !self.has_seen(act) {
            self.seen_acts.push(act);
        }
    }

    /// The scenario IDs of the acts that were seen, for a reload.
    pub(crate) fn seen_act_ids(&self) -> Vec<String> {
        self.seen_acts.iter().map(|act| self.parts[*act].0.to_owned()).collect()
    }

    pub(crate) fn restore_seen_acts(&mut self, ids: &[String]) {
        for id in ids {
            if let Some(part) = self.parts.iter().position(|(part_id, _)| part_id == id) {
                self.mark_seen(self.act_of(part));
            }
        }
    }

    /// The numbers of steps that the act of `part` has before that part, and after it.
    fn steps_around(&self, part: usize) -> (usize, usize) {
        let steps = |index: usize| self.part(index).steps.len();
        let mut last = part;
        while let Some(next) = self.continuation(last) {
            last = next;
        }
        ((self.act_of(part)..part).map(steps).sum(), (part + 1..=last).map(steps).sum())
    }

    /// The index of the next part, if it continues the same act.
    pub fn continuation(&self, part: usize) -> Option<usize> {
        let next = part + 1;
        (next < self.parts.len() && self.act_of(next) == self.act_of(part)).then_some(next)
    }
}

impl State<'_> {
    /// Whether the tour's texts are true of the shown moment: nothing but its steps has happened,
    /// and in its own releases.
    pub fn is_on_tour(self) -> bool {
        if self.choices.tour.has_left
            || !(self.runs.is_tour_scenario() || self.runs.is_told_story())
        {
            return false;
        }
        let actions = self.runs.on_screen().actions().list.iter();
        let mut so_far = actions.take_while(|action| action.at <= self.runs.shown_at());
        so_far.all(|action| action.step.is_some()) && self.runs.on_screen().has_scenario_releases()
    }

    /// Whether a told story is shown, and its reader has not taken over.
    pub fn is_reading_story(self) -> bool {
        self.runs.is_told_story() && self.is_on_tour()
    }

    /// Whether the screen is about the step that was started last: in the editor, and in a told
    /// story until its reader takes over.
    pub(crate) fn follows_started_step(self) -> bool {
        self.choices.classroom.editor().is_some() || self.is_reading_story()
    }

    /// Whether a told story waits for its reader. Its clock stands still then, because the length
    /// of a pause can decide what the next step shows.
    pub(crate) fn is_between_told_steps(self) -> bool {
        self.is_reading_story()
            && self.runs.is_live()
            && self.runs.run().is_idle()
            && !self.choices.action.is_pending()
    }

    /// The index of the current step within its act, and the number of the act's steps.
    pub fn tour_progress(self) -> (usize, usize) {
        if self.runs.is_told_story() {
            // The opening, with the story's title, counts as its first step.
            return (self.runs.told_step_count(), self.runs.published_step_count() + 1);
        }
        let (before, after) =
            self.runs.tour_part().map_or((0, 0), |part| self.choices.tour.steps_around(part));
        let in_part = self.runs.on_screen().run().scenario().steps.len();
        (before + self.runs.tour_step(), before + in_part + after)
    }

    /// Whether one button stands for the other actions and the choice of releases.
    pub fn has_folded_actions(self) -> bool {
        let may_fold = match self.choices.mode {
            LayoutMode::Playground => true,
            LayoutMode::Embed => self.runs.is_told_story(),
            LayoutMode::Lab | LayoutMode::Course => false,
        };
        may_fold && self.is_on_tour() && !self.choices.tour.is_unfolded
    }

    /// Whether the front page still waits for its first click. Until then it hides the controls
    /// that a newcomer has no use for, and offers the introduction.
    pub fn is_before_first_click(self) -> bool {
        !self.choices.tour.has_begun
            && self.runs.tour_part() == Some(0)
            && self.has_folded_actions()
            && self.choices.viewing.overrides == SceneOverrides::default()
    }

    /// Whether the ending stands below the cluster. Once it is there, it stays.
    pub fn shows_ending(self) -> bool {
        self.choices.mode == LayoutMode::Playground
            && self.runs.is_tour_scenario()
            && !self.choices.tour.seen_acts.is_empty()
    }

    /// The number of the tour's saved run, while the front page shows another scenario, such as a
    /// difference that the search has found.
    pub fn saved_tour_run(self) -> Option<u32> {
        let has_own_steps = self.runs.is_tour_scenario() || self.runs.is_told_story();
        if self.choices.mode != LayoutMode::Playground || has_own_steps {
            return None;
        }
        self.runs.find_last_saved(|run| run.scenario.is_tour())
    }

    /// Whether a step of the tour or of a story is playing.
    pub(crate) fn is_presenting_step(self) -> bool {
        !self.runs.run().is_idle() && self.runs.is_live() && self.activity().is_presentation()
    }
}
