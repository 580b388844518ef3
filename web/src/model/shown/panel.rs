//! The lab's side panel: which inspector (tab) is open, its content, and the answer to *Why?*.
//! Only the open inspector is built, and not in every frame.

use std::ops::Range;
use std::rc::Rc;

use sim::sorted::SortedSet;
use sim::{Millis, RegionId};
use view::inspect::{self, InspectorFocus, MergedBlock, Summary, Tab};
use view::why::Question;
use view::{EntityRef, Lang};

use super::focus::WhyTopic;
use super::why::WhyAnswer;
use crate::model::choices::panel::{PanelTab, PanelTabs};
use crate::model::choices::screen::LayoutMode;
use crate::model::update::refresh::Derived;
use crate::model::{Effect, Model, Update};

/// How often the panel is updated while time passes, in wall-clock milliseconds.
const REBUILD_INTERVAL_MS: f64 = 250.0;

/// The ID of the narrator's *Why?* button.
pub(crate) const NARRATOR_WHY_ID: &str = "why-sentence";

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SidePanelMsg {
    Open(Tab),
    OpenSteps,
    /// Open the tab of *Why?*, and leave the keyboard's focus on its button.
    OpenWhy,
    ToggleTool(Tool),
    /// Keep the inspector open whatever is selected, or stop doing so.
    TogglePin,
    /// Ask *Why?*. The string is the ID of the element to which the focus returns afterwards.
    AskWhy(WhyQuestion, String),
    /// Ask *Why?* about the narrator's headline.
    AskNarrator,
    CloseWhy,
}

/// An entry of the lab's menu of tools. A tool takes room only while it is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tool {
    /// The forms that build a cluster, and the palette.
    Build,
    Behaviors,
    /// The filter, the heatmap and the table.
    Filter,
    /// The speed, branches and bookmarks.
    Time,
}

/// A *Why?* question about one of the clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct WhyQuestion {
    pub(crate) cluster: usize,
    pub(crate) question: Question,
}

#[derive(Default)]
pub(crate) struct SidePanel {
    pub(crate) tabs: PanelTabs,
    pub(crate) pinned: bool,
    /// The Region that was inspected when the inspector was pinned.
    pub(crate) pinned_region: Option<RegionId>,
    pub(crate) open_tools: SortedSet<Tool>,
    /// Each version of the inspector's sentence, with the indexes of the clusters that have it.
    pub(crate) summaries: Rc<Vec<(Vec<usize>, Summary)>>,
    /// The inspector's content, for all clusters.
    pub(crate) blocks: Rc<Vec<MergedBlock>>,
    /// The moment that the content describes.
    pub(crate) content_at: Millis,
    /// The clusters that the content describes. Its indexes count from the first of them.
    pub(crate) content_clusters: Range<usize>,
    pub(crate) why_answer: Option<Rc<WhyAnswer>>,
    /// The ID of the element to which the keyboard's focus returns from *Why?*.
    why_opener: String,
    /// The inputs that the content was built from. The numbers are the clusters' fingerprints.
    made_from: Option<(Tab, InspectorFocus, Lang, Vec<u64>)>,
    /// The wall-clock time since a frame has last updated the panel.
    waited_ms: f64,
    /// Whether the panel still shows an earlier view than the picture, because it was not due.
    is_behind: bool,
}

impl SidePanel {
    pub(crate) fn shows(&self, tool: Tool) -> bool {
        self.open_tools.contains(&tool)
    }

    /// Whether *Why?* is open, as the lab's tab or as a card.
    pub(crate) fn shows_why(&self) -> bool {
        self.tabs.is_why_open
    }

    /// Drops the answer and the cache key, which belonged to another run.
    pub(crate) fn forget_run(&mut self) {
        self.why_answer = None;
        self.made_from = None;
    }

    /// Lets the next refresh rebuild the inspector, however recently that was done.
    pub(crate) fn skip_throttle(&mut self) {
        self.waited_ms = REBUILD_INTERVAL_MS;
        self.is_behind = false;
    }

    pub(crate) fn add_time(&mut self, elapsed_ms: f64) {
        self.waited_ms += elapsed_ms;
    }

    /// Closes the *Why?* panel. Returns the effect that restores the focus.
    pub(crate) fn close_why(&mut self) -> Option<Effect> {
        self.why_answer = None;
        let was_open = std::mem::take(&mut self.tabs.is_why_open);
        was_open.then(|| Effect::Focus(self.why_opener.clone()))
    }

    /// Opens a tab that the visitor has chosen, and drops the answer to an earlier question.
    fn open(&mut self, tab: PanelTab) {
        self.tabs.choose(tab);
        self.why_answer = None;
    }

    /// Opens the inspector of the selected entity, and after a deselection returns to the one that
    /// was open before. A pinned inspector stays open.
    pub(crate) fn follow_selection(&mut self, selected: Option<EntityRef>) {
        if !self.pinned {
            self.tabs.follow_selection(selected);
        }
    }
}

impl Model {
    /// Handles the side panel's tabs and buttons, and the questions of *Why?*.
    pub(crate) fn handle_side_panel(&mut self, msg: SidePanelMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            SidePanelMsg::Open(tab) => {
                self.side_panel.open(PanelTab::Inspector(tab));
                self.invalidate(Derived::Inspector);
            }
            SidePanelMsg::OpenSteps => self.side_panel.open(PanelTab::Steps),
            SidePanelMsg::OpenWhy => {
                self.reveal_why("worlds".into());
            }
            SidePanelMsg::ToggleTool(tool) => {
                if !self.side_panel.open_tools.remove(&tool) {
                    self.side_panel.open_tools.insert(tool);
                }
            }
            SidePanelMsg::TogglePin => {
                self.side_panel.pinned = !self.side_panel.pinned;
                self.side_panel.pinned_region =
                    if self.side_panel.pinned { self.focus.inspected.region } else { None };
                self.invalidate(Derived::Texts);
            }
            SidePanelMsg::AskWhy(asked, opener) => {
                self.ask_why(asked);
                effects.push(self.reveal_why(opener));
            }
            SidePanelMsg::AskNarrator => {
                self.viewing.why_topic = WhyTopic::Headline;
                effects.push(self.reveal_why(NARRATOR_WHY_ID.into()));
            }
            SidePanelMsg::CloseWhy => {
                effects.extend(self.side_panel.close_why());
                self.invalidate(Derived::Inspector);
            }
        }
        Update { redraw: true, effects }
    }

    /// Shows the answer to *Why?*, which is a tab in the lab and a card elsewhere. Returns the
    /// effect that gives it the focus.
    fn reveal_why(&mut self, opener: String) -> Effect {
        self.side_panel.open(PanelTab::Why);
        self.side_panel.why_opener = opener;
        self.side_panel.skip_throttle();
        self.invalidate(Derived::Texts);
        Effect::Focus(if self.mode == LayoutMode::Lab { "sheet" } else { "why-close" }.to_owned())
    }

    /// Opens *Why?* for a question that was asked in the picture, to which the focus will return.
    pub(crate) fn open_why(&mut self, asked: WhyQuestion) -> Update {
        // "worlds" is the ID of the picture's element.
        self.handle_side_panel(SidePanelMsg::AskWhy(asked, "worlds".into()))
    }

    /// Brings the side panel up to date, unless the visitor is dragging the timeline.
    pub(crate) fn refresh_side_panel(&mut self) {
        if self.playback.is_scrubbing() {
            return;
        }
        self.update_past_replay();
        if self.side_panel.shows_why() && self.is_panel_due() {
            self.refresh_why();
            // The lab restarts the interval when it draws its panel, but a card has no panel.
            if self.mode != LayoutMode::Lab {
                self.side_panel.waited_ms = 0.0;
            }
        }
        if let Some(tab) = self.open_inspector() {
            self.rebuild_inspector(tab);
        }
    }

    fn is_panel_due(&self) -> bool {
        // A fast-forward has so few views that the panel can show each of them.
        !self.playback.clock.is_playing()
            || self.is_fast_forwarding()
            || self.side_panel.waited_ms >= REBUILD_INTERVAL_MS
    }

    /// Whether the panel keeps its content when the page is drawn.
    pub(crate) fn is_panel_held(&self) -> bool {
        self.playback.is_scrubbing() || self.side_panel.is_behind
    }

    /// Updates the lab's panel if it is due, or else marks it as behind. Returns whether the panel
    /// has to be drawn.
    pub(crate) fn end_panel_frame(&mut self, has_new_view: bool) -> bool {
        if self.mode != LayoutMode::Lab || !(has_new_view || self.side_panel.is_behind) {
            return false;
        }
        let is_due = self.is_panel_due();
        self.side_panel.is_behind = !is_due;
        if is_due {
            self.refresh_side_panel();
            self.side_panel.waited_ms = 0.0;
        }
        is_due
    }

    /// Rebuilds the open inspector if its inputs have changed. While time passes, this is
    /// throttled.
    fn rebuild_inspector(&mut self, tab: Tab) {
        if !self.is_panel_due() {
            return;
        }
        // The old content stays until the replay has reached the shown moment.
        if self.past_replay.is_under_way() {
            return;
        }

        let focus = self.focus.inspected;
        // At an earlier moment, the replayed copy of the run is inspected.
        let run = self.past_replay.ready_run().unwrap_or(self.runs.on_screen().run());
        let clusters = || {
            self.focus
                .clusters
                .clone()
                .map(|index| (&run.clusters()[index].cluster, &self.frame.clusters[index]))
        };

        // A cluster's fingerprint stands for its state, so equal inputs give the same content.
        let fingerprints = clusters()
            .flat_map(|(cluster, view)| [cluster.fingerprint(), view.fingerprint])
            .collect();
        let inputs = Some((tab, focus, self.lang, fingerprints));
        if self.side_panel.made_from == inputs
            && self.side_panel.content_clusters == self.focus.clusters
        {
            return;
        }
        let blocks: Vec<_> = clusters()
            .map(|(cluster, view)| inspect::inspect(tab, cluster, view, focus, self.lang))
            .collect();
        let summaries = clusters()
            .filter_map(|(cluster, view)| Summary::new(tab, cluster, view, focus, self.lang));
        self.side_panel.summaries = Rc::new(inspect::merge_summaries(summaries));
        self.side_panel.blocks = Rc::new(inspect::merge_blocks(&blocks));
        self.side_panel.content_at = run.now();
        self.side_panel.content_clusters = self.focus.clusters.clone();
        self.side_panel.made_from = inputs;
    }
}
