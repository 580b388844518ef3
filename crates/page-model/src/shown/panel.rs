//! The contents of the side panel and the drawer: the open inspector, the answer to *Why?*, and the
//! lists of events, log lines and markers. Only what is on the screen is derived, and while time
//! passes only four times a second, so that it can be read. Start at `PanelMemory::update`.
//!
//! Which tab is open is a choice of the visitor: see `choices::panel`.

pub mod inspector;
pub mod texts;
pub mod why;

use std::ops::Range;
use std::rc::Rc;

use view::inspect::InspectorFocus;
use view::state::timeline::Frame;

use super::cache::Cached;
use super::focus::Focus;
use super::inputs::FocusInputs;
use super::narration::ShownNarration;
use crate::choices::panel::Tool;
use crate::choices::screen::LayoutMode;
use crate::choices::state::State;
use inspector::{InspectorContent, InspectorInputs};
use texts::{ClusterLog, EventItem, MarkerLabel, TextCaches};
use why::{Explainer, WhyAnswer, WhyInputs};

/// How often the panel is updated while time passes, in wall-clock milliseconds.
const UPDATE_INTERVAL_MS: f64 = 250.0;

/// A part that is not on the screen is empty.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Panel {
    /// Whether the contents are of an earlier frame than the picture's, because they are not due or
    /// the timeline is being dragged. The components then leave their panels as they are.
    pub is_held: bool,
    pub inspector: Rc<InspectorContent>,
    pub why: Option<Rc<WhyAnswer>>,
    pub events: Rc<Vec<EventItem>>,
    pub logs: Rc<Vec<ClusterLog>>,
    pub markers: Rc<Vec<MarkerLabel>>,
}

#[derive(Default)]
pub(super) struct PanelCaches {
    inspector: Cached<InspectorInputs, InspectorContent>,
    why: Cached<WhyInputs, Option<Rc<WhyAnswer>>>,
    texts: TextCaches,
}

/// The panel on the screen, and when and for what it was last updated.
#[derive(Default)]
pub(super) struct PanelMemory {
    pub(super) panel: Panel,
    subject: PanelSubject,
    frame: Option<Rc<Frame>>,
    /// The value of `Playback::wall_ms` at that time.
    updated_ms: f64,
}

/// If one of these changes, the panel follows at once.
#[derive(Default, PartialEq)]
struct PanelSubject {
    /// The `serial` of the session on the screen.
    session: u32,
    is_replaying: bool,
    is_replaying_past: bool,
    interaction_count: u32,
    inspected: InspectorFocus,
    clusters: Range<usize>,
}

/// The parts that the panel is derived from.
pub(super) struct PanelSources<'a> {
    pub(super) state: State<'a>,
    pub(super) focus: &'a Focus,
    pub(super) focus_inputs: &'a FocusInputs,
    pub(super) narration: &'a Rc<ShownNarration>,
}

impl PanelSubject {
    fn from_sources(sources: &PanelSources<'_>) -> PanelSubject {
        let State { runs, choices } = sources.state;
        PanelSubject {
            session: runs.on_screen().serial,
            is_replaying: runs.current.is_replaying(),
            is_replaying_past: runs.past_replay.is_under_way(),
            interaction_count: choices.interaction_count,
            inspected: sources.focus.inspected,
            clusters: sources.focus.clusters.clone(),
        }
    }
}

impl PanelMemory {
    /// Brings the panel up to date if it is due, and otherwise holds it.
    pub(super) fn update(&mut self, sources: &PanelSources<'_>, caches: &mut PanelCaches) {
        let runs = sources.state.runs;
        let subject = PanelSubject::from_sources(sources);
        // The contents name events by their numbers, which mean others in another session.
        if subject.session != self.subject.session {
            self.panel = Panel::default();
        }

        if runs.playback.is_scrubbing() {
            self.panel.is_held = true;
            return;
        }
        if !self.is_due(&subject, sources.state) {
            self.panel.is_held = self.is_behind_picture(sources.state);
            return;
        }

        *self = PanelMemory {
            panel: caches.derive(sources, &self.panel),
            subject,
            frame: Some(runs.frame.clone()),
            updated_ms: runs.playback.wall_ms,
        };
    }

    /// Whether the panel has to be derived anew. While time passes and the subject stays, that
    /// takes a new frame, and enough time to read the old contents.
    fn is_due(&self, subject: &PanelSubject, state: State<'_>) -> bool {
        let is_running = state.runs.playback.clock.is_playing() || subject.is_replaying;
        if !is_running || *subject != self.subject {
            return true;
        }
        self.is_behind_picture(state) && !self.is_being_read(state)
    }

    fn is_behind_picture(&self, state: State<'_>) -> bool {
        self.frame.as_ref() != Some(&state.runs.frame)
    }

    /// Whether the last update is too recent for another. A fast-forward has so few frames that the
    /// panel can show each of them.
    fn is_being_read(&self, state: State<'_>) -> bool {
        let has_panel = state.choices.mode == LayoutMode::Lab || state.choices.panel.shows_why();
        let is_recent = state.runs.playback.wall_ms - self.updated_ms < UPDATE_INTERVAL_MS;
        has_panel && is_recent && !state.is_fast_forwarding()
    }
}

impl PanelCaches {
    fn derive(&mut self, sources: &PanelSources<'_>, old: &Panel) -> Panel {
        let PanelSources { state, focus, focus_inputs, narration } = *sources;
        let State { runs, choices } = state;
        let mut panel = Panel::default();

        if let Some(tab) = state.open_inspector() {
            // The old content stays until the replay has reached the shown moment.
            panel.inspector = if runs.past_replay.is_under_way() {
                old.inspector.clone()
            } else {
                let inputs = InspectorInputs::new(state, focus, tab);
                self.inspector.get(inputs.clone(), || InspectorContent::derive(runs, &inputs))
            };
        }
        if choices.panel.shows_why() {
            let inputs = WhyInputs::new(state, focus_inputs, narration);
            let explainer = Explainer { state, focus, narration };
            panel.why.clone_from(&self.why.get(inputs, || explainer.answer().map(Rc::new)));
        }

        if state.shows_events() {
            panel.events = self.texts.events(runs, choices.lang);
        }
        if state.shows_log() {
            panel.logs = self.texts.logs(runs, choices.settings.log_filter, choices.lang);
        }
        if choices.mode == LayoutMode::Lab && choices.panel.shows(Tool::Time) {
            panel.markers = self.texts.markers(runs, choices.lang);
        }
        panel
    }
}
