//! The third layer: what the screen shows. It is a function of the runs, the choices, and a small
//! `Memory` of what must not flicker. It knows nothing of messages and effects.
//!
//! [`Shown::derive`] computes the parts in their order: the focus, the narration, the action bar,
//! the timeline's track, the messages and the panel. [`Shown::draw`] adds the picture
//! for each animation frame. Each part is cached by comparing its inputs, so no handler has to say
//! what it has changed. If a part reads something new, add that to its inputs, and add a message
//! that changes it to `random_choice` in `tests/focus/recomputing.rs`.
//!
//! Start at `focus`, which decides the Region, the clusters and the moment for all other parts.

mod action_bar;
mod cache;
mod events;
pub mod filled_button;
pub mod focus;
mod inputs;
pub mod narration;
pub mod panel;
pub mod picture;
pub mod sequence;
pub mod track;

use std::rc::Rc;

use figure::drawing::Drawing;
use view::guide::{ActionBar, CureCache, Experiment};
use view::narrator::Narration;
use view::picture::Size;
use view::scene::Scene;
use view::state::timeline::Frame;

use crate::choices::state::State;
use action_bar::{ActionBarInputs, build_action_bar, experiments};
use cache::Cached;
use focus::{Focus, SceneMemory};
use inputs::FocusInputs;
use narration::{NarrationInputs, Narrator, Reading, ShownNarration};
use panel::{Panel, PanelCaches, PanelMemory, PanelSources};
use picture::{Composer, KeptArrangement, SceneFrame, ShownPicture};
use sequence::{SequenceInputs, ShownSequence};
use track::{TimelineTrack, TrackInputs};

/// The fields are private, so that only deriving can change them.
#[derive(Default)]
pub struct Shown {
    /// The frame that the parts were derived from.
    frame: Option<Rc<Frame>>,
    focus: Rc<Focus>,
    track: Rc<TimelineTrack>,
    sequence: Rc<ShownSequence>,
    picture: ShownPicture,
    memory: Memory,
    caches: Caches,
}

/// All that depends on what was shown before.
#[derive(Default)]
struct Memory {
    /// The value of `Choices::opening_count` that `scene` and `arrangement` belong to.
    opening_count: u32,
    scene: SceneMemory,
    arrangement: Option<KeptArrangement>,
    reading: Reading,
    /// The action bar stays while the timeline is dragged.
    action_bar: Rc<ActionBar>,
    /// The cures of each cluster stay for some seconds, because they take long to find.
    cures: Vec<CureCache>,
    /// The `serial` of the session that has them.
    cures_session: u32,
    panel: PanelMemory,
}

/// Dropping these changes nothing on the screen.
#[derive(Default)]
struct Caches {
    focus: Cached<FocusInputs, Focus>,
    narration: Cached<NarrationInputs, ShownNarration>,
    action_bar: Cached<ActionBarInputs, ActionBar>,
    track: Cached<TrackInputs, TimelineTrack>,
    sequence: Cached<Option<SequenceInputs>, ShownSequence>,
    panel: PanelCaches,
}

/// The parts of [`Shown`] whose change makes the page draw its components again.
#[derive(Debug, PartialEq)]
pub struct DrawnParts {
    frame: Option<Rc<Frame>>,
    focus: Rc<Focus>,
    narration: Rc<ShownNarration>,
    action_bar: Rc<ActionBar>,
    panel: Panel,
    message_card: Option<Rc<sequence::ShownCard>>,
}

impl Shown {
    /// Brings the focus up to date, which is the first step of [`Shown::derive`].
    pub(crate) fn derive_focus(&mut self, state: State<'_>) -> &Focus {
        self.update_focus(state, FocusInputs::new(state));
        &self.focus
    }

    fn update_focus(&mut self, state: State<'_>, inputs: FocusInputs) {
        let choices = state.choices;
        if self.memory.opening_count != choices.opening_count {
            self.memory.opening_count = choices.opening_count;
            self.memory.scene = SceneMemory::default();
            self.memory.arrangement = None;
        }

        self.focus = self.caches.focus.get(inputs, || Focus::derive(state, &mut self.memory.scene));
    }

    /// Brings all parts but the picture up to date. Later parts depend on earlier ones.
    pub fn derive(&mut self, state: State<'_>) {
        let focus_inputs = FocusInputs::new(state);
        self.update_focus(state, focus_inputs.clone());
        self.frame = Some(state.runs.frame.clone());
        let Shown { focus, memory, caches, .. } = self;

        memory.reading.update(state, focus, focus_inputs.request_count, || {
            let inputs = NarrationInputs::new(state, &focus_inputs);
            caches.narration.get(inputs, || Narrator { state, focus }.narrate())
        });
        let narration = &memory.reading.narration;

        if memory.cures_session != focus_inputs.session {
            memory.cures_session = focus_inputs.session;
            memory.cures.clear();
        }
        if !state.runs.playback.is_scrubbing() {
            let inputs = ActionBarInputs::new(state, &focus_inputs, narration);
            memory.action_bar = caches
                .action_bar
                .get(inputs.clone(), || build_action_bar(state, focus, &inputs, &mut memory.cures));
        }

        self.track = caches
            .track
            .get(TrackInputs::new(state, focus), || TimelineTrack::derive(state, focus));
        let inputs = SequenceInputs::new(state);
        self.sequence =
            caches.sequence.get(inputs.clone(), || ShownSequence::derive(state, inputs.as_ref()));

        let sources = PanelSources { state, focus, focus_inputs: &focus_inputs, narration };
        memory.panel.update(&sources, &mut caches.panel);
    }

    /// Advances the picture by `wall_ms`, and returns what to draw. Without `has_motion`, one still
    /// picture follows another.
    pub fn draw(&mut self, state: State<'_>, wall_ms: f64, has_motion: bool) -> SceneFrame {
        let Shown { focus, sequence, memory, picture, .. } = self;
        let composer = Composer { state, focus, sequence, narration: &memory.reading.narration };
        picture.draw(&composer, &mut memory.arrangement, wall_ms, has_motion)
    }

    /// Lets the next picture be laid out anew, even if its scene is the same.
    pub(crate) fn forget_arrangement(&mut self) {
        self.memory.arrangement = None;
        self.picture.forget_cache();
    }

    /// The current scene in another size, for a file.
    pub(crate) fn still_drawing(&self, state: State<'_>, size: Size) -> Drawing {
        let Shown { focus, sequence, .. } = self;
        Composer { state, focus, sequence, narration: self.narration() }.still_drawing(size)
    }

    /// The experiments that the menu of failures offers for a cluster.
    pub(crate) fn experiments(&self, state: State<'_>, cluster: usize) -> Vec<Experiment> {
        experiments(state, &self.focus, cluster)
    }

    /// The note that says what Undo would take back. `None` if the narrator has no words for it.
    pub fn undo_note(&self, state: State<'_>) -> Option<String> {
        Narrator { state, focus: &self.focus }.undo_note()
    }

    /// The narrator's whole account of the shown moment, if the picture had panels for `clusters`
    /// and showed `scene`. Tests hold it against the simulation, for many scenes of one moment.
    pub fn narration_in(&self, state: State<'_>, clusters: &[usize], scene: Scene) -> Narration {
        let mut focus = Focus::clone(&self.focus);
        focus.panels = clusters.to_vec();
        focus.chosen_region = scene.region();
        focus.scene = scene;
        Narrator { state, focus: &focus }.narration().1
    }

    pub fn focus(&self) -> &Focus {
        &self.focus
    }

    pub fn narration(&self) -> &Rc<ShownNarration> {
        &self.memory.reading.narration
    }

    pub fn action_bar(&self) -> &Rc<ActionBar> {
        &self.memory.action_bar
    }

    pub fn track(&self) -> &Rc<TimelineTrack> {
        &self.track
    }

    pub fn sequence(&self) -> &ShownSequence {
        &self.sequence
    }

    pub fn panel(&self) -> &Panel {
        &self.memory.panel.panel
    }

    pub fn picture(&self) -> &ShownPicture {
        &self.picture
    }

    pub(crate) fn drawn_parts(&self) -> DrawnParts {
        DrawnParts {
            frame: self.frame.clone(),
            focus: self.focus.clone(),
            narration: self.narration().clone(),
            action_bar: self.action_bar().clone(),
            panel: self.panel().clone(),
            message_card: self.sequence.card.clone(),
        }
    }

    /// Drops the caches and keeps the memory, so that all parts are derived anew.
    #[cfg(test)]
    pub(crate) fn forget_caches(&mut self) {
        self.caches = Caches::default();
        self.picture.forget_cache();
    }
}
