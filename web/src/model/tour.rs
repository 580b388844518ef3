//! The tour of the front page. Its acts are scenario files, and each click plays the next step.
//! Any other action leaves the tour for free play, and one click returns to it.

use std::cell::OnceCell;

use scenario::{Record, RunInput, Scenario, library};
use view::guide::restore_links;
use view::state::links::LinkFault;

use super::session::{OnReady, contrasted};
use super::{Effect, Model, Update};

pub(crate) const ENDING: &str = "ending";

/// A click on a control of the tour, other than the filled button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TourMsg {
    /// Begin the file at this place of the tour.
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
    /// The first file of each act whose end the visitor has seen.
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
    /// Begin the file at this place, which continues the act.
    Part(usize),
    /// Go to the ending below the cluster.
    Ending,
}

impl Tour {
    /// The files, in order. They are read when first needed, so that the page starts sooner.
    pub(crate) fn parts(&self) -> &[Scenario] {
        self.parts.get_or_init(|| library::tour().filter_map(library::load).collect())
    }

    /// The first file of each act, with its place.
    pub(crate) fn acts(&self) -> impl Iterator<Item = (usize, &Scenario)> {
        self.parts().iter().enumerate().filter(|(_, part)| !part.causes.is_empty())
    }

    /// The place of the first file of the act that a file belongs to.
    pub(crate) fn act_of(&self, part: usize) -> usize {
        self.acts().map(|(first, _)| first).filter(|first| *first <= part).last().unwrap_or(0)
    }

    pub(crate) fn has_seen(&self, act: usize) -> bool {
        self.seen.contains(&act)
    }

    /// The numbers of steps in the files of the act that a file belongs to: of those before it, and
    /// of those after it.
    fn steps_around(&self, part: usize) -> (usize, usize) {
        let steps = |parts: &[Scenario]| parts.iter().map(|it| it.steps.len()).sum();
        let mut last = part;
        while let Some(next) = self.continuation(last) {
            last = next;
        }
        (steps(&self.parts()[self.act_of(part)..part]), steps(&self.parts()[part + 1..=last]))
    }

    /// The file after this one, if it continues the same act.
    fn continuation(&self, part: usize) -> Option<usize> {
        self.parts().get(part + 1).is_some_and(|next| next.causes.is_empty()).then_some(part + 1)
    }
}

impl Model {
    /// The place of the run's scenario in the tour.
    pub(crate) fn tour_part(&self) -> Option<usize> {
        let scenario = self.runs.on_screen().run().scenario();
        scenario.warm_up()?;
        library::tour().position(|id| id == scenario.id)
    }

    pub(crate) fn is_tour(&self) -> bool {
        self.tour_part().is_some()
    }

    /// Whether the tour's words are true of the moment that is shown: nothing but its steps has
    /// happened, and in its own releases.
    pub(crate) fn is_on_tour(&self) -> bool {
        let session = self.runs.on_screen();
        let mut taken = self.guide.history.taken.iter().take_while(|it| it.at <= self.shown_at());
        self.is_tour()
            && !self.tour.is_left
            && taken.all(|taken| taken.step.is_some())
            && session.knobs() == contrasted(&session.scenario)
    }

    /// The step of the tour that the moment on the screen belongs to.
    pub(crate) fn beat(&self) -> usize {
        self.guide.history.last_step_at(self.shown_at()).unwrap_or(0)
    }

    /// The place of that step in its act, and the number of the act's steps.
    pub(crate) fn tour_progress(&self) -> (usize, usize) {
        let (before, after) = self.tour_part().map_or((0, 0), |it| self.tour.steps_around(it));
        (before + self.beat(), before + self.runs.on_screen().run().scenario().steps.len() + after)
    }

    /// Whether one button stands for the other actions and the choice of releases.
    pub(crate) fn has_folded_actions(&self) -> bool {
        self.mode == super::Mode::Playground && self.is_on_tour() && !self.tour.is_unfolded
    }

    /// Shows the other actions. The first one takes the focus of the button that stood for them.
    pub(super) fn unfold_actions(&mut self) -> Update {
        self.tour.is_unfolded = true;
        let first = self.guide.bar.buttons.first().map(|it| Effect::Focus(it.name().into()));
        Update { redraw: true, effects: Vec::from_iter(first) }
    }

    /// The meaning of the filled button, while the visitor is on the tour.
    pub(crate) fn next_on_tour(&self) -> Option<Next> {
        let (part, staged) = (self.tour_part()?, self.staged()?);
        Some(if !staged.is_done {
            Next::Skip
        } else if staged.step + 1 < self.runs.on_screen().scenario.steps.len() {
            Next::Step(staged.step + 1)
        } else {
            self.tour.continuation(part).map_or(Next::Ending, Next::Part)
        })
    }

    /// Notes that the visitor has reached the end of an act.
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
        self.mode == super::Mode::Playground && self.is_tour() && !self.tour.seen.is_empty()
    }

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
                let update = self.perform(RunInput::StartStep(step));
                self.play_freely();
                update
            }
            Next::Part(part) => self.use_tour(TourMsg::Open(part)),
            Next::Ending => Update { redraw: true, effects: vec![Effect::ScrollTo(ENDING)] },
        }
    }

    pub(super) fn use_tour(&mut self, msg: TourMsg) -> Update {
        self.tour.is_unfolded = false;
        let mut update = match msg {
            TourMsg::Open(part) => self.open_part(part),
            TourMsg::Return => self.return_to_tour(),
            TourMsg::Leave => {
                self.tour.is_left = true;
                self.refresh_guide();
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

    /// Opens a file at the end of its first step. The visitor's layers and distance hold.
    fn open_part(&mut self, part: usize) -> Update {
        let Some(id) = library::tour().nth(part) else { return Update::nothing() };
        let choice = self.viewing.choice;
        let update = self.open(id);
        // The first step is short. Without it the old cluster would stay on the screen for a frame.
        while self.runs.shown.is_replaying() {
            self.replay();
        }
        (self.viewing.choice, self.notice) = (choice, None);
        self.refresh_guide();
        update
    }

    fn restore_slow_link(&mut self) -> Update {
        let view = self.world(0);
        let slow = view.matrix.links.iter().find(|link| matches!(link.fault, LinkFault::Slow(_)));
        let Some(sim::fault::Node::Store(store)) = slow.map(|link| link.ends.1) else {
            return Update::nothing();
        };
        let requests = restore_links(view, store, self.lang).map(|choice| choice.requests);
        self.run_requests(requests.unwrap_or_default(), None, super::menu::Place::default())
    }

    /// Goes back to the moment before the visitor's first own action, in the tour's own releases.
    /// The run so far stays as a branch.
    fn return_to_tour(&mut self) -> Update {
        let shown = &self.runs.shown;
        let record = Record { worlds: contrasted(&shown.scenario), ..shown.record().into_owned() };
        let is_step = |input: &&scenario::Input| matches!(input.action, RunInput::StartStep(_));
        let steps = record.inputs.iter().take_while(is_step).count();
        let until = record.inputs.get(steps).map_or(record.until, |input| input.at);
        self.tour.is_left = false;
        if *shown.record() != record || steps < record.inputs.len() {
            self.show_branch(&record, steps, until, OnReady::default());
        }
        self.playback.cursor = None;
        self.viewing.release_distance();
        self.refresh_guide();
        Update { redraw: true, effects: vec![self.kept()] }
    }
}
