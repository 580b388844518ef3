//! Animates the picture. A `Picture` is the layout of a scene, and a `Drawing` its shapes. When the
//! drawing changes, a `Movement` leads from the old one to the new, while messages fly over both as
//! dots. A movement may have *tracks*, with which the browser plays it without further frames. A
//! *panel* is one cluster's part of the picture. Start at [`Model::draw_scene`].

use std::rc::Rc;

use figure::drawing::{Drawing, DrawnMessage, MOVEMENT_MS, Movement, Track};
use figure::staging::{self, ShownPanels};
use scenario::Run;
use sim::{Millis, RegionId, StoreId};
use view::picture::{
    Arrangement, ClickTarget, Dot, PanelInput, Picture, PictureFocus, RaftDetail, Size, Traffic,
    recompose,
};
use view::scene::Scene;
use view::state::timeline::Frame;
use view::words::narration::{Importance, significance};
use view::{EntityRef, Lang};

use super::focus::SceneStep;
use crate::model::choices::screen::LayoutMode;
use crate::model::update::clusters::cluster_suffix;
use crate::model::{Model, RegionDisplay};

/// One frame of the picture, as the component draws it.
#[derive(Clone, Default)]
pub(crate) struct SceneFrame {
    pub(crate) drawing: Rc<Drawing>,
    /// The movement that the browser plays, if `drawing` is its first frame.
    pub(crate) tracks: Option<Rc<[Track]>>,
    pub(crate) messages: Vec<Rc<DrawnMessage>>,
}

impl PartialEq for SceneFrame {
    fn eq(&self, other: &SceneFrame) -> bool {
        // The browser animates the messages. A message that has only moved along its path
        // therefore counts as equal, and causes no redraw.
        Rc::ptr_eq(&self.drawing, &other.drawing)
            && self.messages.len() == other.messages.len()
            && self
                .messages
                .iter()
                .zip(&other.messages)
                .all(|(message, other_message)| message.is_same_flight(other_message))
    }
}

#[derive(Default)]
pub(crate) struct PictureAnimator {
    picture: Option<Picture>,
    /// The places of the cards and rows, which the next picture keeps.
    arrangement: Option<Rc<Arrangement>>,
    /// Whether `arrangement` was made for another run of the scenario, such as the one before Undo.
    is_arrangement_of_other_run: bool,
    /// The drawing of `picture`, at which the movement ends.
    target: Rc<Drawing>,
    movement: Option<ActiveMovement>,
    /// The messages in flight, for each panel.
    traffic: Vec<Traffic>,
    source: Option<PictureSource>,
}

/// A movement in progress.
struct ActiveMovement {
    path: Movement,
    /// The movement's first frame and its tracks, if the browser can play it.
    glide: Option<(Rc<Drawing>, Rc<[Track]>)>,
    age_ms: f64,
    /// Whether events caused it. It then ends before the next begins, so that it can be followed.
    is_eventful: bool,
}

/// Everything that the picture was made from. It is composed again only if some of this changes.
struct PictureSource {
    frame: Rc<Frame>,
    options: PictureOptions,
    /// Whether the simulation at the shown moment was available, and not only its recorded views.
    has_detail: bool,
    /// For each panel, the Raft entries that are still flying to a store.
    in_flight: Vec<Vec<(StoreId, u64)>>,
    /// The narrator's headline and sentence at that time.
    narration: [String; 2],
}

/// The picture's inputs that only the visitor changes. They take effect even during a movement.
#[derive(PartialEq)]
struct PictureOptions {
    scene: Scene,
    sides: ShownPanels,
    headline_step: Option<SceneStep>,
    clusters: Vec<usize>,
    focus: PictureFocus,
    size: Size,
    lang: Lang,
    request_count: usize,
    is_scrubbing: bool,
    /// The control that a lesson's step asks the learner to use.
    pointed: Option<ClickTarget>,
}

impl PictureAnimator {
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

    /// Lets the next picture arrange its cards and rows anew, as for another scenario.
    pub(crate) fn forget_arrangement(&mut self) {
        self.arrangement = None;
    }

    /// Notes that another run of the same scenario takes the place of the one on the screen.
    pub(crate) fn forget_run(&mut self) {
        self.is_arrangement_of_other_run = true;
    }

    /// Makes `drawing` the target. With `may_move` a movement leads there, and otherwise the
    /// picture jumps. `is_eventful` means that events have caused the change.
    fn show(&mut self, drawing: Drawing, may_move: bool, is_eventful: bool) {
        if !may_move {
            self.movement = None;
        } else if self.target.needs_movement_to(&drawing) {
            // A movement that is interrupted continues from where it is.
            let current = self.movement.as_ref().map(ActiveMovement::frame);
            let path = Movement::between(current.as_ref().unwrap_or(&self.target), &drawing);
            let first_frame = || Rc::new(path.frame(0.0));
            let glide = path.tracks().map(|tracks| (first_frame(), tracks.into()));
            self.movement = Some(ActiveMovement { path, glide, age_ms: 0.0, is_eventful });
        }
        // Keep the `Rc` of an equal drawing: the component compares by pointer to skip a redraw.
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

    /// The drawing to show now. If the browser can play the movement, this is the movement's first
    /// frame with its tracks.
    fn frame(&self) -> (Rc<Drawing>, Option<Rc<[Track]>>) {
        match &self.movement {
            Some(ActiveMovement { glide: Some((first, tracks)), .. }) => {
                (first.clone(), Some(tracks.clone()))
            }
            Some(movement) => (Rc::new(movement.frame()), None),
            None => (self.target.clone(), None),
        }
    }
}

impl ActiveMovement {
    fn frame(&self) -> Drawing {
        self.path.frame(self.age_ms / MOVEMENT_MS)
    }
}

impl Model {
    /// Advances the picture by `wall_ms`, and returns what to draw. Without `has_motion`, one still
    /// picture follows another.
    pub(crate) fn draw_scene(&mut self, wall_ms: f64, has_motion: bool) -> SceneFrame {
        let size = if self.shows_scene() { self.screen.scene_size() } else { None };
        let Some(size) = size else {
            // The picture is hidden or not laid out yet, so there is nothing to animate.
            self.pictures = PictureAnimator::default();
            return SceneFrame::default();
        };
        let is_flying = has_motion && self.fly_messages(wall_ms);
        if !is_flying {
            self.pictures.traffic.clear();
        }
        // Advance the old movement before composing, so that a new one starts at its beginning.
        self.pictures.advance(wall_ms);
        // After a drag on the timeline, the picture jumps to the chosen moment.
        let may_move = has_motion && !self.playback.is_scrubbed;
        self.compose_picture(size, may_move);
        let (drawing, tracks) = self.pictures.frame();
        let messages = self.message_dots(has_motion);
        SceneFrame { drawing, tracks, messages }
    }

    /// The dots of the messages in the picture: flying while time passes, and otherwise still.
    fn message_dots(&self, has_motion: bool) -> Vec<Rc<DrawnMessage>> {
        let Some(picture) = self.pictures.picture() else { return Vec::new() };
        let is_playing = self.playback.clock.is_playing();
        // A panel has `Traffic` only while its messages fly.
        let dots_of = |(index, panel)| match self.pictures.traffic.get(index) {
            Some(traffic) => Traffic::dots(traffic, panel, picture.scene.layers),
            // With reduced motion, no dots are drawn during play. They would jump from one still
            // picture to the next, which looks like motion, too.
            None if is_playing && !has_motion => Vec::new(),
            None => panel.messages.clone(),
        };
        let dots: Vec<Vec<Dot>> = picture.panels.iter().enumerate().map(dots_of).collect();
        let dots: Vec<&[Dot]> = dots.iter().map(Vec::as_slice).collect();
        self.pictures.target.draw_messages(&dots, self.lang).into_iter().map(Rc::new).collect()
    }

    fn shows_scene(&self) -> bool {
        let activity = self.activity();
        self.region_display() == RegionDisplay::Picture
            && activity.shows_run()
            && !activity.hides_cluster()
    }

    /// Advances the dots of the messages by `wall_ms`. Returns whether the dots are flying, which
    /// they do only while time passes and the shown moment's simulation is available.
    fn fly_messages(&mut self, wall_ms: f64) -> bool {
        // The traffic is taken out while `self` is borrowed. An early return drops its dots.
        let mut traffic = std::mem::take(&mut self.pictures.traffic);
        if !self.playback.clock.is_playing() || self.runs.current.is_replaying() {
            return false;
        }
        let Some(run) = self.run_at(self.frame.at) else { return false };
        let Some(picture) = self.pictures.picture() else { return false };

        traffic.resize_with(picture.panels.len(), Traffic::default);
        for (traffic, panel) in traffic.iter_mut().zip(&picture.panels) {
            if let Some(simulated) = run.clusters().get(panel.cluster) {
                traffic.advance(&simulated.cluster, wall_ms, panel, picture.scene.layers);
            }
        }
        self.pictures.traffic = traffic;
        true
    }

    /// Composes the picture again if anything that it shows has changed. With `may_move`, the
    /// change is animated.
    fn compose_picture(&mut self, size: Size, may_move: bool) {
        let run = self.run_at(self.frame.at);
        // Only an enlarged Region shows Raft logs, and so needs the entries that are in flight.
        // During a fast-forward, entries appear at once, before their messages arrive.
        let is_fast_forwarding = self.is_fast_forwarding();
        let mut in_flight = Vec::new();
        if self.focus.scene.region().is_some() && !is_fast_forwarding {
            in_flight.extend(self.pictures.traffic.iter().map(Traffic::entries_in_flight));
        }
        let options = self.picture_options(size);

        if self.keeps_picture(&options, run.is_some(), &in_flight, may_move) {
            return;
        }

        let compose = |previous| {
            self.compose(previous, &options.clusters, &options.focus, size, run, &in_flight)
        };
        let mut picture = compose(self.pictures.arrangement.as_deref());
        // After Undo, a store that was added never returns, so its card must not wait for it.
        let is_replaying = self.runs.current.is_replaying();
        if self.pictures.is_arrangement_of_other_run && !is_replaying && picture.has_vacant_place()
        {
            picture = compose(None);
        }
        let mut drawing = Drawing::from_picture(&picture, self.lang);
        if let Some(target) = &options.pointed {
            drawing.point_at(target, self.lang);
        }
        if options.is_scrubbing {
            // Reuse the controls: they are half the elements, and nobody clicks them while dragging
            // the timeline.
            drawing.controls = self.pictures.target.controls.clone();
        }

        // A movement that events have caused is played to its end before the next one begins.
        let old = self.pictures.source.as_ref();
        let event_count =
            |frame: &Frame| frame.clusters.iter().map(|view| view.event_count).sum::<usize>();
        let has_new_events =
            old.is_some_and(|old| event_count(&old.frame) != event_count(&self.frame));
        // A change of size or language is not animated.
        let has_same_layout =
            old.is_some_and(|old| old.options.size == size && old.options.lang == self.lang);

        let is_animated =
            may_move && has_same_layout && (!is_fast_forwarding || self.is_major_change(&options));

        let source = PictureSource {
            frame: self.frame.clone(),
            options,
            has_detail: run.is_some(),
            in_flight,
            narration: [self.guide.headline.clone(), self.guide.sentence.clone()],
        };
        self.pictures.show(drawing, is_animated, has_new_events);
        // A replay hurries through moments that depend on the machine's speed. The rows that they
        // need must not stay.
        if !is_replaying {
            self.pictures.arrangement.clone_from(&picture.arrangement);
            self.pictures.is_arrangement_of_other_run = false;
        }
        self.pictures.picture = Some(picture);
        self.pictures.source = Some(source);
    }

    /// Whether a change is animated even during a fast-forward, when ordinary writes would keep the
    /// logs sliding without end. That takes another zoom level, other panels, or a major event.
    fn is_major_change(&self, options: &PictureOptions) -> bool {
        let Some(old) = &self.pictures.source else { return false };
        if old.options.scene.zoom != options.scene.zoom || old.options.clusters != options.clusters
        {
            return true;
        }
        options.clusters.iter().any(|&cluster| {
            let new =
                old.frame.clusters[cluster].event_count..self.cluster_view(cluster).event_count;
            let events = self.runs.on_screen().events(cluster).get(new).unwrap_or_default();
            events.iter().any(|event| significance(&event.kind).importance == Importance::Major)
        })
    }

    /// Whether the last picture can stay: the visitor's `options` are the same, and either nothing
    /// else has changed, or a movement that events have caused has to end first. `has_detail` means
    /// that the simulation at the shown moment is available.
    fn keeps_picture(
        &self,
        options: &PictureOptions,
        has_detail: bool,
        in_flight: &[Vec<(StoreId, u64)>],
        may_move: bool,
    ) -> bool {
        let Some(old) = &self.pictures.source else { return false };
        if old.options != *options {
            return false;
        }
        let has_same_state = Rc::ptr_eq(&old.frame, &self.frame)
            && old.has_detail == has_detail
            && old.in_flight == in_flight;
        let is_showing_events =
            self.pictures.movement.as_ref().is_some_and(|movement| movement.is_eventful);
        // The picture must not lag behind the narrator, whose new words would contradict it.
        let [headline, sentence] = &old.narration;
        let has_same_words = *headline == self.guide.headline && *sentence == self.guide.sentence;
        has_same_state || (may_move && is_showing_events && has_same_words)
    }

    /// Collects the visitor's current settings for a picture of this size.
    fn picture_options(&self, size: Size) -> PictureOptions {
        // The replicas that an exercise has to fix take long to find, so the last result is reused
        // while the frame is the same. Only the first cluster has an exercise.
        let is_reusable = |old: &&PictureSource| {
            Rc::ptr_eq(&old.frame, &self.frame)
                && self.shows_exercise()
                && !old.options.focus.replicas_to_fix.is_empty()
        };
        let replicas_to_fix = match self.pictures.source.as_ref().filter(is_reusable) {
            Some(old) => old.options.focus.replicas_to_fix.clone(),
            None => self.replicas_to_fix(0),
        };
        PictureOptions {
            scene: self.focus.scene.clone(),
            sides: self.focus.sides,
            headline_step: self.focus.headline_step(),
            clusters: self.shown_clusters(),
            focus: PictureFocus { replicas_to_fix, ..self.picture_focus() },
            size,
            lang: self.lang,
            request_count: self.runs.on_screen().run().issued().len(),
            is_scrubbing: self.playback.is_scrubbing(),
            pointed: self.lesson_click_target(),
        }
    }

    /// Lays out the scene for these clusters, continuing the `previous` arrangement. `run` is the
    /// simulation at the shown moment, if there is one. The Raft entries that are `in_flight` are
    /// left out of the logs until they arrive.
    fn compose(
        &self,
        previous: Option<&Arrangement>,
        clusters: &[usize],
        focus: &PictureFocus,
        size: Size,
        run: Option<&Run>,
        in_flight: &[Vec<(StoreId, u64)>],
    ) -> Picture {
        let scene = &self.focus.scene;
        let details = self.raft_details(clusters, run, in_flight);

        // A step that has ended gives each cluster its heading.
        let session = self.runs.on_screen();
        let scenario = session.run().scenario();
        let releases = session.releases();
        let ended_step =
            self.focus.headline_step().filter(|step| step.is_done && !self.is_scenario_altered());
        let ended_step = ended_step.map(|step| step.step_in(session));
        let panel_input = |(&cluster, detail)| {
            let release = releases[cluster];
            let spec = ended_step.and_then(|step| staging::spec_for_release(step, release));
            let mut heading = staging::panel_heading(scenario, spec, release, self.lang);
            heading.release += &cluster_suffix(&releases, cluster);
            if !scene.compares_releases {
                heading.role = self.lang.text("cluster-own-commands").to_owned();
            }
            // A panel that stands for all clusters names no release.
            let heading = (self.focus.sides != ShownPanels::Shared).then_some(heading);
            PanelInput { cluster, view: self.cluster_view(cluster), detail, heading }
        };
        let panels: Vec<_> = clusters.iter().zip(&details).map(panel_input).collect();
        recompose(previous, &panels, scene, focus, size)
    }

    /// The Raft logs and messages for the panel of each of these `clusters`, without the entries
    /// that are still `in_flight`. The recorded views lack them, so they are empty without a `run`.
    fn raft_details(
        &self,
        clusters: &[usize],
        run: Option<&Run>,
        in_flight: &[Vec<(StoreId, u64)>],
    ) -> Vec<RaftDetail> {
        let scene = &self.focus.scene;
        let mut details = vec![RaftDetail::default(); clusters.len()];
        for (panel, (detail, cluster)) in details.iter_mut().zip(clusters).enumerate() {
            if let Some(run) = run {
                let simulated = &run.clusters()[*cluster].cluster;
                *detail = RaftDetail::from_cluster(simulated, self.cluster_view(*cluster), scene);
            }
            if let Some((region, in_flight)) = scene.region().zip(in_flight.get(panel)) {
                detail.hide_entries_in_flight(region, in_flight);
            }
        }
        details
    }

    /// The current scene in another size, for a file. It shows one cluster unless all fit.
    pub(crate) fn still_drawing(&self, size: Size) -> Drawing {
        let count = self.frame.clusters.len();
        let fits_all = self.focus.sides == ShownPanels::All && size.fits_panels(count);
        let clusters =
            if fits_all { (0..count).collect() } else { self.shown_clusters()[..1].to_vec() };
        let no_entries_in_flight = &[];
        let run = self.run_at(self.frame.at);
        let picture = self.compose(
            None,
            &clusters,
            &PictureFocus::default(),
            size,
            run,
            no_entries_in_flight,
        );
        Drawing::with_still_messages(&picture, self.lang)
    }

    /// The picture's focus: the parts that it highlights, filters and keeps unfolded.
    fn picture_focus(&self) -> PictureFocus {
        let is_lab = self.mode == LayoutMode::Lab;
        let mut focus = PictureFocus::default();
        // Outside the lab, a selection matters only while its menu is open.
        if is_lab || self.overlays.menu.is_some() {
            // An enlarged Region needs no outline to be recognized as the subject.
            let enlarged = self.focus.scene.region().map(EntityRef::Region);
            let subject = self.focus.subject.filter(|subject| Some(*subject) != enlarged);
            focus.selected = self.selected.or(subject);
            focus.hovered = self.hovered;
        }
        if is_lab {
            focus.filtered_regions = self.filter.shown_regions.clone();
            focus.filter_query = self.filter.query();
        }
        if let Some(step) = self.focus.step {
            focus.look = staging::scene_from_looks(&step.step_in(self.runs.on_screen()).scenes);
        }
        focus.headline_region = self.headline_region();
        PictureFocus { shows_all_regions: self.viewing.shows_all_regions, ..focus }
    }

    /// The Region that the headline is about, if the headline names it. For a Region outside the
    /// scene, the guide offers a link instead.
    fn headline_region(&self) -> Option<RegionId> {
        let asked = self.guide.why?.asked;
        let region = asked.question.subject(self.events_so_far(asked.cluster))?.region()?;
        let mut numbers = self.guide.headline.split(|c: char| !c.is_ascii_digit());
        let is_named = numbers.any(|number| number.parse() == Ok(region.0));
        (is_named && self.link_to_subject(asked).is_none()).then_some(region)
    }

    /// The simulation at the shown moment. An earlier moment has one only after a replay.
    pub(crate) fn run_at(&self, moment: Millis) -> Option<&Run> {
        match self.playback.cursor {
            None => Some(self.runs.on_screen().run()),
            Some(_) => self.past_replay.ready_run().filter(|run| run.now() == moment),
        }
    }
}
