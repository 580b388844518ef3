//! The composed pictures and their moving messages. Most frames only move the messages.

use std::rc::Rc;

use figure::story::focus_of;
use scenario::Run;
use sim::Millis;
use view::picture::{Detail, Dot, Focus, Picture, Size, Traffic, compose};
use view::state::timeline::Frame;

use super::{Mode, Model, ViewForm};

/// The messages in flight in one picture. `None` draws arrows instead.
pub(crate) type Dots = Option<Rc<[Dot]>>;

/// The pictures on the screen, by cluster.
#[derive(Default)]
pub(crate) struct Pictures {
    composed: Vec<Rc<Picture>>,
    traffic: Vec<Traffic>,
    source: Option<(Rc<Frame>, Inputs)>,
}

/// What the pictures depend on besides the recorded views.
#[derive(PartialEq)]
struct Inputs {
    focus: Focus,
    size: Size,
    count: usize,
    has_detail: bool,
}

impl Model {
    /// The picture of a cluster, as of the last [`Model::compose_pictures`].
    pub(crate) fn picture(&self, world: usize) -> Option<&Rc<Picture>> {
        self.pictures.composed.get(world)
    }

    /// Composes the pictures again if anything that they show has changed.
    pub(crate) fn compose_pictures(&mut self) {
        let Some(room) = self.screen.room.filter(|_| self.view_form() == ViewForm::Picture) else {
            self.pictures = Pictures::default();
            return;
        };
        // A cluster behind the switch is composed too, so that switching keeps the rows in place.
        let count = if self.is_merged() { 1 } else { self.frame.worlds.len() };
        let run = self.run_at(self.frame.at);
        let (focus, size) = (self.picture_focus(), room.picture);
        let inputs = Inputs { focus, size, count, has_detail: run.is_some() };
        let source = self.pictures.source.as_ref();
        if source.is_some_and(|(frame, old)| Rc::ptr_eq(frame, &self.frame) && *old == inputs) {
            return;
        }
        let detail = |world: usize| {
            run.map(|run| Detail::of(&run.worlds()[world].cluster, inputs.focus.open))
        };
        let details: Vec<Detail> = (0..count).map(|it| detail(it).unwrap_or_default()).collect();
        let clusters: Vec<_> = self.frame.worlds.iter().zip(&details).collect();
        let mut composed = compose(&clusters, &inputs.focus, size);
        if self.hides_caches() {
            composed.iter_mut().for_each(|picture| picture.layout.cache_lines = 0);
        }
        // An unchanged picture keeps its pointer, by which the drawing skips it.
        let mut old = std::mem::take(&mut self.pictures.composed).into_iter();
        let share = |new| old.next().filter(|old| **old == new).unwrap_or_else(|| Rc::new(new));
        self.pictures.composed = composed.into_iter().map(share).collect();
        self.pictures.source = Some((self.frame.clone(), inputs));
    }

    fn picture_focus(&self) -> Focus {
        let has_selection = self.mode == Mode::Lab || self.overlays.menu.is_some();
        let stores = self.world(0).matrix.lanes.iter().map(|lane| lane.store);
        let look = self.lesson_look();
        let meant = look.map(|look| focus_of(&look.subject, look.stores.clone(), stores));
        let meant = meant.unwrap_or_default();
        Focus {
            open: self.screen.open,
            selected: self.hovered.or(self.selected).filter(|_| has_selection).or(meant.selected),
            only: self.graph.only.clone().filter(|_| self.mode == Mode::Lab),
            wanted: self.wanted(0),
            ..meant
        }
    }

    /// The simulation at the shown moment. An earlier moment has one only after a replay.
    fn run_at(&self, moment: Millis) -> Option<&Run> {
        match self.playback.cursor {
            None => Some(self.runs.on_screen().run()),
            Some(_) => self.side.history.as_ref()?.ready().filter(|run| run.now() == moment),
        }
    }

    /// Moves the messages on by `wall_ms`, and returns those of each picture. There are none while
    /// time stands still.
    pub(crate) fn move_dots(&mut self, wall_ms: f64) -> Vec<Dots> {
        let mut traffic = std::mem::take(&mut self.pictures.traffic);
        let is_moving = self.playback.clock.is_playing() && !self.runs.shown.is_replaying();
        let Some(run) = self.run_at(self.frame.at).filter(|_| is_moving) else { return Vec::new() };
        traffic.resize_with(self.pictures.composed.len(), Traffic::default);
        let clusters = run.worlds().iter().zip(&self.pictures.composed);
        for (traffic, (world, picture)) in traffic.iter_mut().zip(clusters) {
            traffic.advance(&world.cluster, wall_ms, picture);
        }
        self.pictures.traffic = traffic;
        self.pictures.traffic.iter().map(|traffic| Some(traffic.dots())).collect()
    }
}
