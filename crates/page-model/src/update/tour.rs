//! Handles the controls of the front page's tour. `choices::tour` explains its terms.

use scenario::{RunInput, RunRecord, library};
use sim::Millis;

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::tour::{ENDING_ID, NEXT_CARD_ID, TourMsg};
use crate::messages::{BranchMsg, Effect, Update};
use crate::runs::clock::PlayMode;
use crate::runs::session::{AfterReplay, compared_clusters};
use crate::shown::filled_button::TourNext;

impl Model {
    /// Shows the other actions. The first one takes the focus of the button that stood for them.
    pub(crate) fn unfold_actions(&mut self) -> Update {
        self.choices.tour.is_unfolded = true;
        let first = self.shown.action_bar().buttons.first();
        let focus = first.map(|button| Effect::Focus(button.name().into()));
        Update { redraw: true, effects: focus.into_iter().collect() }
    }

    /// Remembers the first step or action, so that Undo does not hide the controls again.
    pub(crate) fn mark_tour_begun(&mut self) {
        if !self.choices.tour.has_begun && self.state().can_undo() {
            self.choices.tour.has_begun = true;
        }
    }

    /// Marks the current act as seen once the visitor has reached its end.
    pub(crate) fn mark_act_seen(&mut self) {
        if let (Some(TourNext::Ending), Some(part)) =
            (self.shown.next_on_tour(self.state()), self.runs.tour_part())
        {
            self.choices.tour.mark_seen(self.choices.tour.act_of(part));
        }
    }

    /// Handles a click on the tour's filled button.
    pub(crate) fn continue_tour(&mut self, next: TourNext) -> Update {
        match next {
            TourNext::Skip => {
                self.runs.playback.cursor = None;
                self.play_freely();
                self.runs.pace.hurry();
                Update::redraw()
            }
            TourNext::Step(step) => {
                // A story's words describe the view that its author has chosen.
                if self.runs.is_told_story() {
                    self.choices.viewing.reset_view();
                }
                // From an earlier moment, the tour goes on in a branch.
                let update = self.submit(InputSubmission::Inputs(vec![RunInput::StartStep(step)]));
                self.play_freely();
                update
            }
            TourNext::StartOver => self.go_back_in_told_story(usize::MAX),
            TourNext::Part(part) => self.handle_tour(TourMsg::Open(part)),
            TourNext::Ending => self.handle_tour(TourMsg::ShowEnding),
        }
    }

    /// Simulates the tour's first scenario towards the end of `step`. While the app was loading,
    /// the visitor has clicked through static pictures up to there, and the app has to take over
    /// with the same picture.
    ///
    /// Each call does a short slice of the work, and returns `None` until the end is reached.
    pub fn simulate_tour_to_step(&mut self, step: usize) -> Option<Vec<Effect>> {
        // After a reload, the tab's earlier run is open. If it is another scenario or has passed
        // the step, the tour starts anew, and that run stays among the saved ones.
        let can_reach_step = self.runs.tour_part() == Some(0)
            && self.runs.is_live()
            && self.state().is_on_tour()
            && self.runs.tour_step() <= step;
        if !can_reach_step {
            self.open_part(0);
        }

        // Finish the step that is playing, and then start the next one.
        let session = &mut self.runs.current;
        let next_step = session.run().next_step().filter(|next| *next <= step);
        if !session.run().is_idle() && session.run().limit().is_none() {
            session.work_slice(Millis(u64::MAX), PlayMode::UntilStepEnd);
            return None;
        }
        // The view of the moment at which a step ends decides which clusters it shows.
        session.capture();
        if let Some(next) = next_step {
            session.perform(RunInput::StartStep(next));
            self.select_frame();
            return None;
        }

        // The end of `step` is reached, so the clock may run.
        self.select_frame();
        self.play_freely();
        self.refresh();
        Some(vec![self.persist_runs()])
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
            TourMsg::NextStep => return self.handle_page_down(),
            TourMsg::PreviousStep => return self.go_back_in_told_story(1),
            TourMsg::Open(part) => self.open_part(part),
            TourMsg::Return => match self.state().saved_tour_run() {
                Some(number) => return self.reopen_tour_run(number),
                None => self.return_to_tour(),
            },
            TourMsg::Leave => {
                self.choices.tour.has_left = true;
                Update::redraw()
            }
        };
        self.choices.tour.is_unfolded = false;
        self.play_freely();
        update.effects.extend([
            Effect::ScrollToPicture,
            Effect::Focus(figure::page_parts::action_bar::SUGGESTION_BUTTON.into()),
        ]);
        update
    }

    /// Opens a part at the end of its first step. The visitor's layers and zoom level stay.
    fn open_part(&mut self, part: usize) -> Update {
        let Some(id) = library::tour_ids().nth(part) else { return Update::nothing() };
        let visitor_choices = self.choices.viewing.overrides;
        let update = self.open_scenario(id);
        // The first step is short. Without it the old cluster would stay on the screen for a frame.
        self.finish_replay();
        self.choices.viewing.overrides = visitor_choices;
        self.choices.notice = None;
        update
    }

    /// Shows the tour's saved run again, and its ending if the visitor has got that far.
    fn reopen_tour_run(&mut self, number: u32) -> Update {
        let mut update = self.handle_branch(BranchMsg::Switch(number));
        self.finish_replay();
        self.play_freely();
        if self.state().shows_ending() {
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

        self.choices.tour.has_left = false;
        // A branch is needed only if the visitor has changed the releases or has acted.
        if *current.record() != record || step_count < record.inputs.len() {
            self.show_branch(&record, step_count, until, AfterReplay::default());
        }
        self.runs.playback.cursor = None;
        self.choices.viewing.reset_zoom();
        Update { redraw: true, effects: vec![self.persist_runs()] }
    }
}
