//! The picture, from one animation frame to the next. A `Picture` is the layout of a scene, and a
//! `Drawing` its shapes, over which messages fly as dots.
//!
//! Start at `ShownPicture::draw`. `composer` lays a picture out, and `animator` moves from one
//! drawing to the next.

mod animator;
mod composer;

use std::rc::Rc;

use figure::drawing::{Drawing, DrawnMessage};
use sim::StoreId;
use view::picture::{Arrangement, Dot, Picture, Size, Traffic};
use view::state::timeline::Frame;
use view::words::narration::{Importance, significance};

use crate::choices::settings::RegionDisplay;
use crate::choices::state::State;
use crate::runs::Runs;
use animator::Animator;
pub use animator::SceneFrame;
pub(super) use composer::Composer;
use composer::PictureOptions;

#[derive(Default)]
pub struct ShownPicture {
    /// The picture that the screen shows or is moving to, with its inputs.
    composed: Option<(PictureInputs, Picture)>,
    animator: Animator,
    /// The messages in flight, for each panel.
    traffic: Vec<Traffic>,
}

/// The places of the cards and rows, which the next picture keeps.
pub(super) struct KeptArrangement {
    arrangement: Rc<Arrangement>,
    /// The `serial` of the session that it was made for.
    session: u32,
}

/// Everything that the picture was made from. It is composed again only if some of this changes.
struct PictureInputs {
    frame: Rc<Frame>,
    options: PictureOptions,
    /// Whether the simulation at the shown moment was available, and not only its recorded views.
    has_detail: bool,
    /// For each panel, the Raft entries that are still flying to a store.
    in_flight: Vec<Vec<(StoreId, u64)>>,
    /// The narrator's headline and sentence at that time.
    narration: [String; 2],
}

impl ShownPicture {
    /// The picture that the screen shows or is moving to.
    pub fn picture(&self) -> Option<&Picture> {
        self.composed.as_ref().map(|(_, picture)| picture)
    }

    /// Drops the composed picture, so that the next one is made anew.
    pub(super) fn forget_cache(&mut self) {
        self.composed = None;
    }

    pub(crate) fn is_moving(&self) -> bool {
        self.animator.is_moving()
    }

    /// Whether a movement is under way that the browser cannot play by itself.
    pub(crate) fn needs_frames(&self) -> bool {
        self.animator.needs_frames()
    }

    /// Advances the picture by `wall_ms`, and returns what to draw. Without `has_motion`, one still
    /// picture follows another.
    pub(super) fn draw(
        &mut self,
        composer: &Composer<'_>,
        kept: &mut Option<KeptArrangement>,
        wall_ms: f64,
        has_motion: bool,
    ) -> SceneFrame {
        let state = composer.state;
        let size = if shows_picture(state) { state.choices.screen.scene_size() } else { None };
        let Some(size) = size else {
            // The picture is hidden or not laid out yet, so there is nothing to animate or to keep.
            *self = ShownPicture::default();
            *kept = None;
            return SceneFrame::default();
        };
        let is_flying = has_motion && self.fly_messages(state.runs, wall_ms);
        if !is_flying {
            self.traffic.clear();
        }
        // Advance the old movement before composing, so that a new one starts at its beginning.
        self.animator.advance(wall_ms);

        // After a drag on the timeline, the picture jumps to the chosen moment.
        let may_move = has_motion && !state.runs.playback.is_scrubbed;
        let inputs = self.collect_inputs(composer, size);
        // The picture must not lag behind the line of a story's step.
        let has_new_line =
            state.choices.screen.step_play().is_some_and(|play| play.hold_ms() > 0.0);
        if !self.can_stay(&inputs, may_move && !has_new_line) {
            let picture = compose_in_place(composer, &inputs, kept);
            self.show(state, inputs, picture, may_move);
        }
        let (drawing, tracks) = self.animator.frame();
        SceneFrame { drawing, tracks, messages: self.message_dots(state, has_motion) }
    }

    /// The dots of the messages in the picture: flying while time passes, and otherwise still.
    fn message_dots(&self, state: State<'_>, has_motion: bool) -> Vec<Rc<DrawnMessage>> {
        let Some((_, picture)) = &self.composed else { return Vec::new() };
        let is_playing = state.runs.playback.clock.is_playing();
        // A panel has `Traffic` only while its messages fly.
        let dots_of = |(index, panel)| match self.traffic.get(index) {
            Some(traffic) => Traffic::dots(traffic, panel, picture.scene.layers),
            // With reduced motion, no dots are drawn during play. They would jump from one still
            // picture to the next, which looks like motion, too.
            None if is_playing && !has_motion => Vec::new(),
            None => panel.messages.clone(),
        };
        let dots: Vec<Vec<Dot>> = picture.panels.iter().enumerate().map(dots_of).collect();
        let dots: Vec<&[Dot]> = dots.iter().map(Vec::as_slice).collect();
        let messages = self.animator.target.draw_messages(&dots, state.choices.lang);
        messages.into_iter().map(Rc::new).collect()
    }

    /// Advances the dots of the messages by `wall_ms`. Returns whether the dots are flying, which
    /// they do only while time passes and the shown moment's simulation is available.
    fn fly_messages(&mut self, runs: &Runs, wall_ms: f64) -> bool {
        if !runs.playback.clock.is_playing() || runs.current.is_replaying() {
            return false;
        }
        let Some(run) = runs.run_at_shown_moment() else { return false };
        let Some((_, picture)) = &self.composed else { return false };

        self.traffic.resize_with(picture.panels.len(), Traffic::default);
        for (traffic, panel) in self.traffic.iter_mut().zip(&picture.panels) {
            if let Some(simulated) = run.clusters().get(panel.cluster) {
                traffic.advance(&simulated.cluster, wall_ms, panel, picture.scene.layers);
            }
        }
        true
    }

    fn collect_inputs(&self, composer: &Composer<'_>, size: Size) -> PictureInputs {
        let Composer { state, focus, narration, .. } = *composer;
        let runs = state.runs;
        // Only an enlarged Region shows Raft logs, and so needs the entries that are in flight.
        // During a fast-forward, entries appear at once, before their messages arrive.
        let mut in_flight = Vec::new();
        if focus.scene.region().is_some() && !state.is_fast_forwarding() {
            in_flight.extend(self.traffic.iter().map(Traffic::entries_in_flight));
        }

        // The replicas that an exercise has to fix take long to find, so the last result is reused
        // while the frame is the same. Only the first cluster has an exercise.
        let replicas_to_fix = match &self.composed {
            Some((old, _))
                if Rc::ptr_eq(&old.frame, &runs.frame)
                    && state.shows_exercise()
                    && !old.options.focus.replicas_to_fix.is_empty() =>
            {
                old.options.focus.replicas_to_fix.clone()
            }
            Some(_) | None => state.replicas_to_fix(0),
        };
        PictureInputs {
            frame: runs.frame.clone(),
            options: composer.options(size, replicas_to_fix),
            has_detail: runs.run_at_shown_moment().is_some(),
            in_flight,
            narration: [narration.headline.clone(), narration.sentence.clone()],
        }
    }

    /// Whether the last picture can stay: its options are the same, and either nothing
    /// else has changed, or a movement that events have caused has to end first.
    fn can_stay(&self, new: &PictureInputs, may_move: bool) -> bool {
        let Some((old, _)) = &self.composed else { return false };
        if old.options != new.options {
            return false;
        }
        let has_same_state = Rc::ptr_eq(&old.frame, &new.frame)
            && old.has_detail == new.has_detail
            && old.in_flight == new.in_flight;
        // The picture must not lag behind the narrator, whose new words would contradict it.
        let has_same_words = old.narration == new.narration;
        has_same_state || (may_move && self.animator.is_showing_events() && has_same_words)
    }

    /// Draws a new picture. With `may_move`, a movement leads there from the last one.
    fn show(&mut self, state: State<'_>, new: PictureInputs, picture: Picture, may_move: bool) {
        let options = &new.options;
        let mut drawing = Drawing::from_picture(&picture, options.lang);
        if let Some(target) = &options.pointed {
            drawing.point_at(target, options.lang);
        }
        if options.is_scrubbing {
            // Reuse the controls: they are half the elements, and nobody clicks them while dragging
            // the timeline.
            drawing.controls = self.animator.target.controls.clone();
        }

        // A movement that events have caused is played to its end before the next one begins.
        let old = self.composed.as_ref().map(|(old, _)| old);
        let event_count =
            |frame: &Frame| frame.clusters.iter().map(|view| view.event_count).sum::<usize>();
        let has_new_events =
            old.is_some_and(|old| event_count(&old.frame) != event_count(&new.frame));
        let is_animated = may_move && old.is_some_and(|old| is_worth_animating(state, old, &new));
        self.animator.show(drawing, is_animated, has_new_events);
        self.composed = Some((new, picture));
    }
}

pub(crate) fn shows_picture(state: State<'_>) -> bool {
    let activity = state.activity();
    state.region_display() == RegionDisplay::Picture
        && activity.shows_run()
        && !activity.hides_cluster()
}

/// Composes a picture in which the cards and rows keep their places, and keeps the new ones.
fn compose_in_place(
    composer: &Composer<'_>,
    inputs: &PictureInputs,
    kept: &mut Option<KeptArrangement>,
) -> Picture {
    let runs = composer.state.runs;
    let PictureOptions { clusters, focus, size, cropped_panel, session, .. } = &inputs.options;
    let run = runs.run_at_shown_moment();
    let size = if cropped_panel.is_some() { size.for_stacked_pair() } else { *size };
    let compose = |previous| {
        let mut picture = composer.compose(previous, clusters, focus, size, run, &inputs.in_flight);
        if let Some(index) = *cropped_panel {
            picture.grid.crop_to_panel(index);
        }
        picture
    };
    let mut picture = compose(kept.as_ref().map(|kept| &*kept.arrangement));

    // A replay hurries through moments that depend on the machine's speed. The rows that they need
    // must not stay.
    if runs.current.is_replaying() {
        return picture;
    }
    // After Undo, a store that was added never returns, so its card must not wait for it.
    if kept.as_ref().is_some_and(|kept| kept.session != *session) && picture.has_vacant_place() {
        picture = compose(None);
    }
    let arrangement = picture.arrangement.clone();
    *kept = arrangement.map(|arrangement| KeptArrangement { arrangement, session: *session });
    picture
}

/// A change of size or language is not animated. During a fast-forward, ordinary writes would keep
/// the logs sliding without end, so only another zoom level, other panels or a major event are.
fn is_worth_animating(state: State<'_>, old: &PictureInputs, new: &PictureInputs) -> bool {
    let format = |options: &PictureOptions| (options.size, options.cropped_panel, options.lang);
    if format(&old.options) != format(&new.options) {
        return false;
    }
    // A story page's frame is hidden while it opens a moment, so nobody has seen the old picture.
    let is_opening = old.options.opening_count != new.options.opening_count;
    if is_opening && state.choices.screen.is_driven_by_story() {
        return false;
    }
    // Do not animate into another run's panels: the old values would slide across the picture.
    let is_other_run =
        old.options.session != new.options.session || state.runs.current.is_replaying();
    if is_other_run && old.options.clusters != new.options.clusters {
        return false;
    }
    let has_other_view = old.options.scene.zoom != new.options.scene.zoom
        || old.options.clusters != new.options.clusters;
    let has_major_event = |&cluster: &usize| {
        let added =
            old.frame.clusters[cluster].event_count..new.frame.clusters[cluster].event_count;
        let events = state.runs.on_screen().events(cluster).get(added).unwrap_or_default();
        events.iter().any(|event| significance(&event.kind).importance == Importance::Major)
    };
    !state.is_fast_forwarding()
        || has_other_view
        || new.options.clusters.iter().any(has_major_event)
}
