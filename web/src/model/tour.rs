//! The tour of the front page. It has several *acts*, each of one or more *parts*; a part is a
//! scenario file. Each click plays the next step. Any other action leaves the tour for free play,
//! and one click returns to it. Below the picture, the *ending* sums up the acts that were seen.

use std::cell::OnceCell;

use scenario::{Record, RunInput, Scenario, library};
use view::guide::restore_links;
use view::state::links::LinkFault;

use super::menu::Place;
use super::refresh::Derived;
use super::session::{OnReady, contrasted};
use super::{Effect, Mode, Model, Submission, Update};

/// The ID of the ending's element.
pub(crate) const ENDING: &str = "ending";

/// A click on a control of the tour, other than the filled button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TourMsg {
    /// Begin the part at this index.
    Open(usize),
    /// Take back everything that was done since the last step.
    Return,
    /// Go on from here in free play.
    Leave,
    /// Begin the first act in free play, without its slow link.
    WithoutSlowLink,
}

#[derive(Default)]
pub(crate) struct Tour {
    parts: OnceCell<Vec<Scenario>>,
    /// The first part of each act whose end the visitor has seen.
    seen: Vec<usize>,
    /// Whether the visitor has chosen free play without having acted yet.
    pub(super) is_left: bool,
    /// Whether the visitor has asked for the other actions during this act.
    is_unfolded: bool,
}

/// The meaning of the filled button on the tour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Next {
    /// End the step that is playing at once.
    Skip,
    Step(usize),
    /// Begin the part at this index, which continues the act.
    Part(usize),
    /// Go to the ending below the cluster.
    Ending,
}

impl Tour {
    /// The parts, in order. They are parsed when first needed, so that the page starts sooner.
    pub(crate) fn parts(&self) -> &[Scenario] {
        self.parts.get_or_init(|| library::tour().filter_map(library::load).collect())
    }

    /// The first part of each act, with its index. Only such a part lists causes.
    pub(crate) fn acts(&self) -> impl Iterator<Item = (usize, &Scenario)> {
        self.parts().iter().enumerate().filter(|(_, part)| !part.causes.is_empty())
    }

    /// The index of the first part of the act that `part` belongs to.
    pub(crate) fn act_of(&self, part: usize) -> usize {
        self.acts().map(|(first, _)| first).filter(|first| *first <= part).last().unwrap_or(0)
    }

    pub(crate) fn has_seen(&self, act: usize) -> bool {
        self.seen.contains(&act)
    }

    /// The numbers of steps that the act of `part` has before that part, and after it.
    fn steps_around(&self, part: usize) -> (usize, usize) {
        let steps = |parts: &[Scenario]| parts.iter().map(|scenario| scenario.steps.len()).sum();
        let mut last = part;
        while let Some(next) = self.continuation(last) {
            last = next;
        }
        (steps(&self.parts()[self.act_of(part)..part]), steps(&self.parts()[part + 1..=last]))
    }

    /// The index of the next part, if it continues the same act.
    fn continuation(&self, part: usize) -> Option<usize> {
        self.parts().get(part + 1).is_some_and(|next| next.causes.is_empty()).then_some(part + 1)
    }
}

impl Model {
    /// The index of the part that is on the screen, if the scenario belongs to the tour.
    pub(crate) fn tour_part(&self) -> Option<usize> {
        let scenario = self.runs.on_screen().run().scenario();
        scenario.warm_up()?;
        library::tour().position(|id| id == scenario.id)
    }

    /// Whether the scenario belongs to the tour, even if the visitor has gone over to free play.
    pub(crate) fn is_tour(&self) -> bool {
        self.tour_part().is_some()
    }

    /// Whether the tour's texts are true of the shown moment: nothing but its steps has happened,
    /// and in its own releases.
    pub(crate) fn is_on_tour(&self) -> bool {
        if self.tour.is_left || !self.is_tour() {
            return false;
        }
        let actions = self.guide.history.taken.iter();
        let mut so_far = actions.take_while(|action| action.at <= self.shown_at());
        so_far.all(|action| action.step.is_some()) && self.runs.on_screen().has_scenario_releases()
    }

    /// The index of the tour's step at the shown moment, within its part.
    pub(crate) fn beat(&self) -> usize {
        self.guide.history.last_step_at(self.shown_at()).unwrap_or(0)
    }

    /// The index of the current step within its act, and the number of the act's steps.
    pub(crate) fn tour_progress(&self) -> (usize, usize) {
        let (before, after) = self.tour_part().map_or((0, 0), |part| self.tour.steps_around(part));
        let in_part = self.runs.on_screen().run().scenario().steps.len();
        (before + self.beat(), before + in_part + after)
    }

    /// Whether one button stands for the other actions and the choice of releases.
    pub(crate) fn has_folded_actions(&self) -> bool {
        self.mode == Mode::Playground && self.is_on_tour() && !self.tour.is_unfolded
    }

    /// Shows the other actions. The first one takes the focus of the button that stood for them.
    pub(super) fn unfold_actions(&mut self) -> Update {
        self.tour.is_unfolded = true;
        let first = self.guide.bar.buttons.first();
        let focus = first.map(|button| Effect::Focus(button.name().into()));
        Update { redraw: true, effects: focus.into_iter().collect() }
    }

    /// The meaning of the filled button, while the visitor is on the tour.
    pub(crate) fn next_on_tour(&self) -> Option<Next> {
        let part = self.tour_part()?;
        let staged = self.staged()?;
        Some(if !staged.is_done {
            Next::Skip
        } else if staged.step + 1 < self.runs.on_screen().scenario.steps.len() {
            Next::Step(staged.step + 1)
        } else {
            self.tour.continuation(part).map_or(Next::Ending, Next::Part)
        })
    }

    /// Marks the current act as seen once the visitor has reached its end.
    pub(super) fn follow_tour(&mut self) {
        if let (Some(Next::Ending), Some(part)) = (self.next_on_tour(), self.tour_part()) {
            let act = self.tour.act_of(part);
            if !self.tour.has_seen(act) {
                self.tour.seen.push(act);
            }
        }
    }

    /// Whether the ending stands below the cluster. Once it is there, it stays.
    pub(crate) fn shows_ending(&self) -> bool {
        self.mode == Mode::Playground && self.is_tour() && !self.tour.seen.is_empty()
    }

    /// Handles a click on the tour's filled button.
    pub(super) fn go_on_tour(&mut self, next: Next) -> Update {
        match next {
            Next::Skip => {
                self.playback.cursor = None;
                self.play_freely();
                self.guide.pace.hurry();
                Update::redraw()
            }
            Next::Step(step) => {
                // From an earlier moment, the tour goes on in a branch.
                let update = self.submit(Submission::Inputs(vec![RunInput::StartStep(step)]));
                self.play_freely();
                update
            }
            Next::Part(part) => self.use_tour(TourMsg::Open(part)),
            Next::Ending => Update { redraw: true, effects: vec![Effect::ScrollTo(ENDING)] },
        }
    }

    /// Handles a control of the tour. Each starts the clock, and returns to the picture.
    pub(super) fn use_tour(&mut self, msg: TourMsg) -> Update {
        self.tour.is_unfolded = false;
        let mut update = match msg {
            TourMsg::Open(part) => self.open_part(part),
            TourMsg::Return => self.return_to_tour(),
            TourMsg::Leave => {
                self.tour.is_left = true;
                self.invalidate(Derived::Guide);
                Update::redraw()
            }
            TourMsg::WithoutSlowLink => {
                let mut update = self.open_part(0);
                update.effects.extend(self.restore_slow_link().effects);
                update
            }
        };
        self.play_freely();
        update.effects.extend([
            Effect::ScrollToPicture,
            Effect::Focus(figure::action_bar::SUGGESTION.into()),
        ]);
        update
    }

    /// Opens a part at the end of its first step. The visitor's layers and zoom level stay.
    fn open_part(&mut self, part: usize) -> Update {
        let Some(id) = library::tour().nth(part) else { return Update::nothing() };
        let choice = self.viewing.choice;
        let update = self.open(id);
        // The first step is short. Without it the old cluster would stay on the screen for a frame.
        self.finish_replay();
        self.viewing.choice = choice;
        self.notice = None;
        self.invalidate(Derived::Guide);
        update
    }

    /// Restores the slow link with which the first act begins, as a click on that link would.
    fn restore_slow_link(&mut self) -> Update {
        let view = self.world(0);
        let slow = view.matrix.links.iter().find(|link| matches!(link.fault, LinkFault::Slow(_)));
        let Some((_, sim::fault::Node::Store(store))) = slow.map(|link| link.ends) else {
            return Update::nothing();
        };
        let restore = restore_links(view, store, self.lang);
        let requests = restore.map(|action| action.requests).unwrap_or_default();
        self.submit(Submission::Click { requests, only: None, place: Place::default() })
    }

    /// Goes back to the moment before the visitor's first own action, in the tour's own releases.
    /// The run so far stays as a branch.
    fn return_to_tour(&mut self) -> Update {
        let shown = &self.runs.shown;
        let record = Record { worlds: contrasted(&shown.scenario), ..shown.record().into_owned() };
        let is_step = |input: &&scenario::Input| matches!(input.action, RunInput::StartStep(_));
        let step_count = record.inputs.iter().take_while(is_step).count();
        let until = record.inputs.get(step_count).map_or(record.until, |input| input.at);

        self.tour.is_left = false;
        if *shown.record() != record || step_count < record.inputs.len() {
            self.show_branch(&record, step_count, until, OnReady::default());
        }
        self.playback.cursor = None;
        self.viewing.release_distance();
        self.invalidate(Derived::Guide);
        Update { redraw: true, effects: vec![self.kept()] }
    }
}
