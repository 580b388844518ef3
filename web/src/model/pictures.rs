//! The scene as it moves: the drawing that it is on its way to, and the messages that fly over it.

use std::rc::Rc;

use figure::drawing::{Drawing, MOVEMENT_MS, Message, Movement, Track};
use figure::staging::{self, Sides};
use scenario::Run;
use sim::{Millis, StoreId};
use view::Lang;
use view::picture::{Detail, Dot, Focus, Picture, Side, Size, Traffic, compose};
use view::scene::Scene;
use view::state::timeline::Frame;

use super::{Mode, Model, ViewForm};

#[derive(Clone, Default)]
pub(crate) struct Shown {
    pub(crate) drawing: Rc<Drawing>,
    /// The movement that the browser plays, if `drawing` is its first frame.
    pub(crate) tracks: Option<Rc<[Track]>>,
    pub(crate) messages: Vec<Rc<Message>>,
}

impl PartialEq for Shown {
    fn eq(&self, other: &Shown) -> bool {
        // The browser moves the messages, so one that has only flown on needs no drawing.
        Rc::ptr_eq(&self.drawing, &other.drawing)
            && self.messages.len() == other.messages.len()
            && self.messages.iter().zip(&other.messages).all(|(a, b)| a.is_like(b))
    }
}

#[derive(Default)]
pub(crate) struct Pictures {
    picture: Option<Picture>,
    target: Rc<Drawing>,
    movement: Option<Moving>,
    traffic: Vec<Traffic>,
    source: Option<Source>,
}

struct Moving {
    way: Movement,
    /// Its first frame and its tracks, if the browser can play it.
    glide: Option<(Rc<Drawing>, Rc<[Track]>)>,
    age_ms: f64,
    /// Whether events caused it. It then ends before the next begins, so that it can be followed.
    is_eventful: bool,
}

/// Everything that the picture was made from.
struct Source {
    frame: Rc<Frame>,
    wishes: Wishes,
    has_detail: bool,
    in_flight: Vec<Vec<(StoreId, u64)>>,
}

/// The inputs that only the visitor changes. They take effect at once.
#[derive(PartialEq)]
struct Wishes {
    scene: Scene,
    sides: Sides,
    clusters: Vec<usize>,
    focus: Focus,
    size: Size,
    lang: Lang,
    requests: usize,
    is_scrubbing: bool,
}

impl Pictures {
    /// The picture that the screen shows or is moving to.
    pub(crate) fn picture(&self) -> Option<&Picture> {
        self.picture.as_ref()
    }

    pub(crate) fn is_moving(&self) -> bool {
        self.movement.is_some()
    }

    /// Whether a movement is under way that the browser cannot play by itself.
    pub(crate) fn needs_frames(&self) -> bool {
        self.movement.as_ref().is_some_and(|movement| movement.glide.is_none())
    }

    /// The stores that have a card of their own.
    pub(super) fn single_stores(&self) -> Vec<StoreId> {
        let columns = self.picture.iter().flat_map(|it| &it.panels).flat_map(|it| &it.columns);
        columns.filter(|column| column.stores.len() == 1).map(|column| column.stores[0]).collect()
    }

    /// Moves on to a new drawing, or jumps there.
    fn show(&mut self, drawing: Drawing, may_move: bool, is_eventful: bool) {
        if !may_move {
            self.movement = None;
        } else if self.target.moves_to(&drawing) {
            let half_way = self.movement.as_ref().map(Moving::frame);
            let way = Movement::between(half_way.as_ref().unwrap_or(&self.target), &drawing);
            let glide = way.tracks().map(|tracks| (Rc::new(way.frame(0.0)), tracks.into()));
            self.movement = Some(Moving { way, glide, age_ms: 0.0, is_eventful });
        }
        if drawing != *self.target {
            self.target = Rc::new(drawing);
        }
    }

    fn advance(&mut self, wall_ms: f64) {
        if let Some(movement) = &mut self.movement {
            movement.age_ms += wall_ms;
        }
        self.movement.take_if(|movement| movement.age_ms >= MOVEMENT_MS);
    }

    fn frame(&self) -> (Rc<Drawing>, Option<Rc<[Track]>>) {
        match &self.movement {
            Some(Moving { glide: Some((first, tracks)), .. }) => {
                (first.clone(), Some(tracks.clone()))
            }
            Some(movement) => (Rc::new(movement.frame()), None),
            None => (self.target.clone(), None),
        }
    }
}

impl Moving {
    fn frame(&self) -> Drawing {
        self.way.frame(self.age_ms / MOVEMENT_MS)
    }
}

impl Model {
    /// The frame of the scene, `wall_ms` after the last one. Without `has_motion`, states simply
    /// follow each other.
    pub(crate) fn draw_scene(&mut self, wall_ms: f64, has_motion: bool) -> Shown {
        let Some(size) = self.screen.scene_size().filter(|_| self.shows_scene()) else {
            self.pictures = Pictures::default();
            return Shown::default();
        };
        let is_flying = has_motion && self.fly_messages(wall_ms);
        if !is_flying {
            self.pictures.traffic.clear();
        }
        // The time of this frame belongs to the movement that was under way, not to a new one.
        self.pictures.advance(wall_ms);
        self.compose_picture(size, has_motion && !self.playback.is_scrubbed);
        let (drawing, tracks) = self.pictures.frame();

        let Some(picture) = self.pictures.picture() else { return Shown::default() };
        let is_playing = self.playback.clock.is_playing();
        let dots_of = |(at, panel)| match self.pictures.traffic.get(at) {
            Some(traffic) => Traffic::dots(traffic, panel, picture.scene.layers),
            // The messages of one still picture after another would be a movement too.
            None if is_playing && !has_motion => Vec::new(),
            None => panel.messages.clone(),
        };
        let dots: Vec<Vec<Dot>> = picture.panels.iter().enumerate().map(dots_of).collect();
        let dots: Vec<&[Dot]> = dots.iter().map(Vec::as_slice).collect();
        let messages = self.pictures.target.messages(&dots, self.lang);
        Shown { messages: messages.into_iter().map(Rc::new).collect(), drawing, tracks }
    }

    fn shows_scene(&self) -> bool {
        self.view_form() == ViewForm::Picture && self.shows_run() && !self.is_concealed()
    }

    /// Moves the messages on. Returns whether they fly, which they do while time passes.
    fn fly_messages(&mut self, wall_ms: f64) -> bool {
        let mut traffic = std::mem::take(&mut self.pictures.traffic);
        let is_playing = self.playback.clock.is_playing() && !self.runs.shown.is_replaying();
        let (true, Some(run), Some(picture)) =
            (is_playing, self.run_at(self.frame.at), self.pictures.picture())
        else {
            return false;
        };
        traffic.resize_with(picture.panels.len(), Traffic::default);
        for (traffic, panel) in traffic.iter_mut().zip(&picture.panels) {
            if let Some(world) = run.worlds().get(panel.cluster) {
                traffic.advance(&world.cluster, wall_ms, panel, picture.scene.layers);
            }
        }
        self.pictures.traffic = traffic;
        true
    }

    /// Composes the picture again if anything that it shows has changed.
    fn compose_picture(&mut self, size: Size, may_move: bool) {
        let (scene, old) = (&self.viewing.scene, self.pictures.source.as_ref());
        let run = self.run_at(self.frame.at);
        let mut in_flight = Vec::new();
        if scene.region().is_some() {
            in_flight.extend(self.pictures.traffic.iter().map(Traffic::entries_in_flight));
        }
        let is_same_state = old.is_some_and(|old| Rc::ptr_eq(&old.frame, &self.frame));
        // The goals of an exercise take long to find, and depend on the state alone.
        let wanted = match old {
            Some(old)
                if is_same_state
                    && self.shows_exercise()
                    && !old.wishes.focus.wanted.is_empty() =>
            {
                old.wishes.focus.wanted.clone()
            }
            Some(_) | None => self.wanted(0),
        };
        let wishes = Wishes {
            scene: scene.clone(),
            sides: self.viewing.sides,
            clusters: self.shown_worlds(),
            focus: Focus { wanted, ..self.picture_focus() },
            size,
            lang: self.lang,
            requests: self.runs.on_screen().run().issued().len(),
            is_scrubbing: self.playback.is_scrubbing(),
        };
        if let Some(old) = old.filter(|old| old.wishes == wishes) {
            let is_same =
                is_same_state && old.has_detail == run.is_some() && old.in_flight == in_flight;
            let must_wait =
                may_move && self.pictures.movement.as_ref().is_some_and(|it| it.is_eventful);
            if is_same || must_wait {
                return;
            }
        }

        let picture = self.compose(&wishes.clusters, &wishes.focus, size, run, &in_flight);
        let events = |frame: &Frame| frame.worlds.iter().map(|view| view.events).sum::<usize>();
        let is_eventful = old.is_some_and(|old| events(&old.frame) != events(&self.frame));
        let may_move = may_move
            && old.is_some_and(|old| (old.wishes.size, old.wishes.lang) == (size, self.lang));
        let mut drawing = Drawing::of(&picture, self.lang);
        if wishes.is_scrubbing {
            // The controls are half of the picture's elements, and the hand is elsewhere.
            drawing.controls = self.pictures.target.controls.clone();
        }
        let source =
            Source { frame: self.frame.clone(), wishes, has_detail: run.is_some(), in_flight };
        self.pictures.show(drawing, may_move, is_eventful);
        (self.pictures.picture, self.pictures.source) = (Some(picture), Some(source));
    }

    /// The scene of some clusters. `run` is the simulation at the shown moment, if there is one.
    fn compose(
        &self,
        clusters: &[usize],
        focus: &Focus,
        size: Size,
        run: Option<&Run>,
        in_flight: &[Vec<(StoreId, u64)>],
    ) -> Picture {
        let scene = &self.viewing.scene;
        let mut details = vec![Detail::default(); clusters.len()];
        for (at, (detail, cluster)) in details.iter_mut().zip(clusters).enumerate() {
            if let Some(run) = run {
                *detail = Detail::of(&run.worlds()[*cluster].cluster, self.world(*cluster), scene);
            }
            if let Some((region, in_flight)) = scene.region().zip(in_flight.get(at)) {
                detail.hold_back(region, in_flight);
            }
        }
        let (scenario, releases) =
            (self.runs.on_screen().run().scenario(), self.runs.on_screen().releases());
        let step = self
            .staged()
            .filter(|staged| staged.is_done)
            .map(|staged| staged.step_in(self.runs.on_screen()));
        let side = |(&cluster, detail)| {
            let look = step.and_then(|step| staging::look_for(step, releases[cluster]));
            let mut heading = staging::heading(scenario, look, releases[cluster], self.lang);
            // The console tells the clusters apart by letters.
            if self.mode == Mode::Lab && clusters.len() > 1 {
                heading.release =
                    format!("{} · {}", char::from(b'A' + cluster as u8), heading.release);
            }
            let heading = (self.viewing.sides != Sides::Shared).then_some(heading);
            Side { cluster, view: self.world(cluster), detail, heading }
        };
        compose(&clusters.iter().zip(&details).map(side).collect::<Vec<_>>(), scene, focus, size)
    }

    /// The scene on the screen in another size, for a file.
    pub(super) fn still_drawing(&self, size: Size) -> Drawing {
        let count = self.frame.worlds.len();
        let fits_all = self.viewing.sides == Sides::All && size.holds(count);
        let clusters =
            if fits_all { (0..count).collect() } else { self.shown_worlds()[..1].to_vec() };
        let picture =
            self.compose(&clusters, &Focus::default(), size, self.run_at(self.frame.at), &[]);
        Drawing::still(&picture, self.lang)
    }

    fn picture_focus(&self) -> Focus {
        let (is_lab, mut focus) = (self.mode == Mode::Lab, Focus::default());
        if is_lab || self.overlays.menu.is_some() {
            focus.selected = self.hovered.or(self.selected);
        }
        if is_lab {
            focus.only = self.graph.only.clone();
        }
        if self.staged().is_none() {
            focus.unfolded = self.viewing.pointed.clone().unwrap_or_default();
        }
        Focus { shows_all_regions: self.viewing.shows_all_regions, ..focus }
    }

    /// The simulation at the shown moment. An earlier moment has one only after a replay.
    fn run_at(&self, moment: Millis) -> Option<&Run> {
        match self.playback.cursor {
            None => Some(self.runs.on_screen().run()),
            Some(_) => self.past.ready().filter(|run| run.now() == moment),
        }
    }
}
