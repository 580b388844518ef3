//! The tour of the front page. It has several *acts*, each of one or more *parts*; a part is a
//! scenario file. Each click plays the next step. Any other action leaves the tour for free play,
//! and one click returns to it. Below the picture, the *ending* sums up the acts that were seen.
//! It also offers the *experiment*, a part outside the acts that leaves the bug's trigger out.
//! The *filled button* is the action bar's highlighted one, which continues the tour.

use std::cell::OnceCell;

use scenario::{RunInput, RunRecord, Scenario, library};

use super::screen::LayoutMode;
use crate::model::runs::branches::BranchMsg;
use crate::model::runs::session::{AfterReplay, compared_clusters};
use crate::model::update::inputs::InputSubmission;
use crate::model::update::refresh::Derived;
use crate::model::{Effect, Model, Update};

/// The ID of the ending's element.
pub(crate) const ENDING_ID: &str = "ending";

/// The ID of the ending's card for the act to see next.
pub(crate) const NEXT_CARD_ID: &str = "ending-next";

/// A click on a control of the tour, other than the filled button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TourMsg {
    /// Begin the part at this index.
    Open(usize),
    /// Take back everything that was done since the last step, or leave another scenario for the
    /// tour's saved run.
    Return,
    /// Go on from here in free play.
    Leave,
    /// Scroll to the ending.
    ShowEnding,
}

pub(crate) struct Tour {
    /// Each part's ID and scenario. A part is parsed when first needed, so the page starts sooner.
    parts: Vec<(&'static str, OnceCell<Scenario>)>,
    /// The first part of each act.
    act_starts: Vec<usize>,
    /// The first part of each act whose end the visitor has seen.
    seen_acts: Vec<usize>,
    /// Whether the visitor has chosen free play without having acted yet.
    pub(crate) has_left: bool,
    /// Whether the visitor has asked for the other actions during this act.
    is_unfolded: bool,
}

/// The meaning of the filled button on the tour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TourNext {
    /// End the step that is playing at once.
    Skip,
    Step(usize),
    /// Begin the part at this index, which continues the act.
    Part(usize),
    /// Go to the ending below the cluster.
    Ending,
}

impl Default for Tour {
    fn default() -> Tour {
        Tour {
            parts: library::tour_ids().map(|id| (id, OnceCell::new())).collect(),
            act_starts: library::tour_act_starts(),
            seen_acts: Vec::new(),
            has_left: false,
            is_unfolded: false,
        }
    }
}

impl Tour {
    pub(crate) fn part(&self, index: usize) -> &Scenario {
        let (id, scenario) = &self.parts[index];
        scenario.get_or_init(|| library::load(id).expect("the tour is part of the program"))
    }

    /// The first part of each act, with its index. Only such a part lists causes.
    pub(crate) fn acts(&self) -> impl Iterator<Item = (usize, &Scenario)> {
        self.act_starts.iter().map(|&first| (first, self.part(first)))
    }

    /// The index of the experiment.
    pub(crate) fn experiment() -> usize {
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

    pub(crate) fn has_seen(&self, act: usize) -> bool {
        self.seen_acts.contains(&act)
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
    fn continuation(&self, part: usize) -> Option<usize> {
        let next = part + 1;
        (next < self.parts.len() && self.act_of(next) == self.act_of(part)).then_some(next)
    }
}

impl Model {
    /// The index of the part that is on the screen, if the scenario belongs to the tour.
    pub(crate) fn tour_part(&self) -> Option<usize> {
        let scenario = self.runs.on_screen().run().scenario();
        // Every part of the tour has a warm-up, so any other scenario needs no search.
        scenario.warm_up_end()?;
        library::tour_ids().position(|id| id == scenario.id)
    }

    /// Whether the scenario belongs to the tour, even if the visitor has gone over to free play.
    pub(crate) fn is_tour_scenario(&self) -> bool {
        self.tour_part().is_some()
    }

    /// Whether the tour's texts are true of the shown moment: nothing but its steps has happened,
    /// and in its own releases.
    pub(crate) fn is_on_tour(&self) -> bool {
        if self.tour.has_left || !self.is_tour_scenario() {
            return false;
        }
        let actions = self.guide.history.actions.iter();
        let mut so_far = actions.take_while(|action| action.at <= self.shown_at());
        so_far.all(|action| action.step.is_some()) && self.runs.on_screen().has_scenario_releases()
    }

    /// The index of the tour's step at the shown moment, within its part.
    pub(crate) fn tour_step(&self) -> usize {
        self.guide.history.last_step_at(self.shown_at()).unwrap_or(0)
    }

    /// The index of the current step within its act, and the number of the act's steps.
    pub(crate) fn tour_progress(&self) -> (usize, usize) {
        let (before, after) = self.tour_part().map_or((0, 0), |part| self.tour.steps_around(part));
        let in_part = self.runs.on_screen().run().scenario().steps.len();
        (before + self.tour_step(), before + in_part + after)
    }

    /// Whether one button stands for the other actions and the choice of releases.
    pub(crate) fn has_folded_actions(&self) -> bool {
        self.mode == LayoutMode::Playground && self.is_on_tour() && !self.tour.is_unfolded
    }

    /// Shows the other actions. The first one takes the focus of the button that stood for them.
    pub(crate) fn unfold_actions(&mut self) -> Update {
        self.tour.is_unfolded = true;
        let first = self.guide.bar.buttons.first();
        let focus = first.map(|button| Effect::Focus(button.name().into()));
        Update { redraw: true, effects: focus.into_iter().collect() }
    }

    /// The meaning of the filled button, while the visitor is on the tour.
    pub(crate) fn next_on_tour(&self) -> Option<TourNext> {
        let part = self.tour_part()?;
        let scene_step = self.focus.step?;
        Some(if !scene_step.is_done {
            TourNext::Skip
        } else if scene_step.step + 1 < self.runs.on_screen().scenario.steps.len() {
            TourNext::Step(scene_step.step + 1)
        } else {
            self.tour.continuation(part).map_or(TourNext::Ending, TourNext::Part)
        })
    }

    /// Marks the current act as seen once the visitor has reached its end.
    pub(crate) fn mark_act_seen(&mut self) {
        if let (Some(TourNext::Ending), Some(part)) = (self.next_on_tour(), self.tour_part()) {
            let act = self.tour.act_of(part);
            if !self.tour.has_seen(act) {
                self.tour.seen_acts.push(act);
            }
        }
    }

    /// Whether the ending stands below the cluster. Once it is there, it stays.
    pub(crate) fn shows_ending(&self) -> bool {
        self.mode == LayoutMode::Playground
            && self.is_tour_scenario()
            && !self.tour.seen_acts.is_empty()
    }

    /// The number of the tour's saved run, while the front page shows another scenario, such as a
    /// difference that the search has found.
    pub(crate) fn saved_tour_run(&self) -> Option<u32> {
        if self.mode != LayoutMode::Playground || self.is_tour_scenario() {
            return None;
        }
        self.runs.find_last_saved(|run| run.scenario.is_tour())
    }

    /// Handles a click on the tour's filled button.
    pub(crate) fn continue_tour(&mut self, next: TourNext) -> Update {
        match next {
            TourNext::Skip => {
                self.playback.cursor = None;
                self.play_freely();
                self.guide.pace.hurry();
                Update::redraw()
            }
            TourNext::Step(step) => {
                // From an earlier moment, the tour goes on in a branch.
                let update = self.submit(InputSubmission::Inputs(vec![RunInput::StartStep(step)]));
                self.play_freely();
                update
            }
            TourNext::Part(part) => self.handle_tour(TourMsg::Open(part)),
            TourNext::Ending => self.handle_tour(TourMsg::ShowEnding),
        }
    }

    /// Handles a control of the tour. Unless it leads to the ending, it starts the clock and
    /// returns to the picture.
    pub(crate) fn handle_tour(&mut self, msg: TourMsg) -> Update {
        let mut update = match msg {
            TourMsg::ShowEnding => {
                // On a phone, the cards stand in a column, and the next one may be out of sight.
                let effects = vec![Effect::ScrollTo(ENDING_ID), Effect::Reveal(NEXT_CARD_ID)];
                return Update { redraw: true, effects };
            }
            TourMsg::Open(part) => self.open_part(part),
            TourMsg::Return => match self.saved_tour_run() {
                Some(number) => return self.reopen_tour_run(number),
                None => self.return_to_tour(),
            },
            TourMsg::Leave => {
                self.tour.has_left = true;
                self.invalidate(Derived::Guide);
                Update::redraw()
            }
        };
        self.tour.is_unfolded = false;
        self.play_freely();
        update.effects.extend([
            Effect::ScrollToPicture,
            Effect::Focus(figure::action_bar::SUGGESTION_BUTTON.into()),
        ]);
        update
    }

    /// Opens a part at the end of its first step. The visitor's layers and zoom level stay.
    fn open_part(&mut self, part: usize) -> Update {
        let Some(id) = library::tour_ids().nth(part) else { return Update::nothing() };
        let visitor_choices = self.viewing.overrides;
        let update = self.open_scenario(id);
        // The first step is short. Without it the old cluster would stay on the screen for a frame.
        self.finish_replay();
        self.viewing.overrides = visitor_choices;
        self.notice = None;
        self.invalidate(Derived::Guide);
        update
    }

    /// Shows the tour's saved run again, and its ending if the visitor has got that far.
    fn reopen_tour_run(&mut self, number: u32) -> Update {
        let mut update = self.handle_branch(BranchMsg::Switch(number));
        self.finish_replay();
        self.invalidate(Derived::Guide);
        self.play_freely();
        if self.shows_ending() {
            // The ending is in the document only once the page has been drawn again.
            update.effects.push(Effect::SendNextTurn(TourMsg::ShowEnding.into()));
        }
        update
    }

    /// Goes back to the moment before the visitor's first own action, in the tour's own releases.
    /// The run so far stays as a branch.
    fn return_to_tour(&mut self) -> Update {
        let current = &self.runs.current;
        let record = RunRecord {
            clusters: compared_clusters(&current.scenario),
            ..current.record().into_owned()
        };
        // The first inputs are the tour's steps. The next input is the visitor's first action.
        let is_step =
            |input: &&scenario::RecordedInput| matches!(input.action, RunInput::StartStep(_));
        let step_count = record.inputs.iter().take_while(is_step).count();
        let until = record.inputs.get(step_count).map_or(record.until, |input| input.at);

        self.tour.has_left = false;
        // A branch is needed only if the visitor has changed the releases or has acted.
        if *current.record() != record || step_count < record.inputs.len() {
            self.show_branch(&record, step_count, until, AfterReplay::default());
        }
        self.playback.cursor = None;
        self.viewing.reset_zoom();
        self.invalidate(Derived::Guide);
        Update { redraw: true, effects: vec![self.persist_runs()] }
    }
}
