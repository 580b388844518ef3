//! The lab's side panel: which inspector (tab) is open, its content, and the answer to *Why?*.
//! Only the open inspector is built, and not in every frame.

use std::rc::Rc;

use sim::sorted::SortedSet;
use sim::{EventId, Millis, RegionId};
use view::guide::Mechanism;
use view::inspect::{self, InspectorFocus, MergedBlock, Summary, Tab};
use view::why::{CausePath, Question, WhySummary};
use view::words::narration::TableNames;
use view::{EntityRef, Lang};

use super::advice::SuggestedFix;
use super::panel_tabs::{PanelTab, PanelTabs};
use super::refresh::Derived;
use super::side_texts::{LogEntry, connection_log};
use super::{Effect, LayoutMode, Model, SeekTarget, Update};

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
    /// Ask the same question about the cluster at this index.
    AskInCluster(usize),
    CloseWhy,
    /// Go to a moment, and select the entity that it is about.
    Visit(Millis, Option<EntityRef>),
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

/// The content of the *Why?* panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WhyAnswer {
    pub(crate) asked: WhyQuestion,
    /// The event that was asked about; `None` if it has not happened in this cluster.
    event: Option<EventId>,
    /// The narrator's headline and the mechanism behind it, if the question is about that headline.
    pub(crate) narrated: Option<(String, Mechanism)>,
    /// The state and its cause, in two sentences.
    pub(crate) summary: Option<WhySummary>,
    /// The chain of events that led to it.
    pub(crate) path: Option<CausePath>,
    pub(crate) fix: Option<SuggestedFix>,
    /// The log lines about the address, if the question is about an address cache.
    pub(crate) log: Option<Vec<LogEntry>>,
    lang: Lang,
    /// The element to which the focus returns.
    opener: String,
}

#[derive(Default)]
pub(crate) struct SidePanel {
    pub(super) tabs: PanelTabs,
    pub(crate) pinned: bool,
    /// The Region that was inspected when the inspector was pinned.
    pub(super) pinned_region: Option<RegionId>,
    pub(crate) open_tools: SortedSet<Tool>,
    /// Each version of the inspector's sentence, with the indexes of the clusters that have it.
    pub(crate) summaries: Rc<Vec<(Vec<usize>, Summary)>>,
    /// The inspector's content, for all clusters.
    pub(crate) blocks: Rc<Vec<MergedBlock>>,
    /// The moment that the content describes.
    pub(crate) content_at: Millis,
    pub(crate) why_answer: Option<Rc<WhyAnswer>>,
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

    /// Whether the lab's *Why?* tab is open.
    pub(crate) fn shows_why(&self) -> bool {
        self.tabs.is_why_open
    }

    /// Drops the answer and the cache key, which belonged to another run.
    pub(super) fn forget_run(&mut self) {
        self.why_answer = None;
        self.made_from = None;
    }

    /// Lets the next refresh rebuild the inspector, however recently that was done.
    pub(super) fn skip_throttle(&mut self) {
        self.waited_ms = REBUILD_INTERVAL_MS;
        self.is_behind = false;
    }

    pub(super) fn add_time(&mut self, elapsed_ms: f64) {
        self.waited_ms += elapsed_ms;
    }

    /// Closes the *Why?* panel. Returns the effect that restores the focus.
    pub(super) fn close_why(&mut self) -> Option<Effect> {
        self.tabs.is_why_open = false;
        let answer = self.why_answer.take()?;
        Some(Effect::Focus(answer.opener.clone()))
    }

    /// Closes the *Why?* panel if it answers the narrator's headline, which a new action replaces.
    pub(super) fn close_narrated_why(&mut self) {
        self.why_answer.take_if(|answer| answer.narrated.is_some());
    }

    /// Opens a tab that the visitor has chosen, and drops the answer to an earlier question.
    fn open(&mut self, tab: PanelTab) {
        self.tabs.choose(tab);
        self.why_answer = None;
    }

    /// Opens the inspector of the selected entity, and after a deselection returns to the one that
    /// was open before. A pinned inspector stays open.
    pub(super) fn follow_selection(&mut self, selected: Option<EntityRef>) {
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
                self.side_panel.open(PanelTab::Why);
                self.answer_narrator_why();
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
                self.answer_why(asked, opener);
                effects.push(self.reveal_why());
            }
            SidePanelMsg::AskNarrator => {
                self.answer_narrator_why();
                effects.push(self.reveal_why());
            }
            SidePanelMsg::AskInCluster(cluster) => {
                if let Some(answer) = self.side_panel.why_answer.clone() {
                    let asked = WhyQuestion { cluster, ..answer.asked };
                    self.answer_why(asked, answer.opener.clone());
                }
            }
            SidePanelMsg::CloseWhy => {
                effects.extend(self.side_panel.close_why());
                self.invalidate(Derived::Inspector);
            }
            SidePanelMsg::Visit(moment, entity) => {
                effects.extend(self.seek(SeekTarget::Moment(moment)).effects);
                if entity.is_some() {
                    self.select(entity);
                }
            }
        }
        Update { redraw: true, effects }
    }

    /// Shows the answer to *Why?*, which is a tab in the lab and a card elsewhere. Returns the
    /// effect that gives it the focus.
    fn reveal_why(&mut self) -> Effect {
        if self.mode != LayoutMode::Lab {
            return Effect::Focus("why-close".to_owned());
        }
        self.side_panel.tabs.choose(PanelTab::Why);
        Effect::Focus("sheet".to_owned())
    }

    /// Opens *Why?* for a question that was asked in the picture, to which the focus will return.
    pub(super) fn open_why(&mut self, asked: WhyQuestion) -> Update {
        // "worlds" is the ID of the picture's element.
        self.handle_side_panel(SidePanelMsg::AskWhy(asked, "worlds".into()))
    }

    /// Brings the side panel up to date, unless the visitor is dragging the timeline.
    pub(super) fn refresh_side_panel(&mut self) {
        if self.playback.is_scrubbing() {
            return;
        }
        self.translate_why();
        self.update_past_replay();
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
    pub(super) fn end_panel_frame(&mut self, has_new_view: bool) -> bool {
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
        let clusters =
            || run.clusters().iter().map(|simulated| &simulated.cluster).zip(&self.frame.clusters);

        // A cluster's fingerprint stands for its state, so equal inputs give the same content.
        let fingerprints = clusters()
            .flat_map(|(cluster, view)| [cluster.fingerprint(), view.fingerprint])
            .collect();
        let inputs = Some((tab, focus, self.lang, fingerprints));
        if self.side_panel.made_from == inputs {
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
        self.side_panel.made_from = inputs;
    }

    /// Answers *Why?* from the events up to the shown moment, and starts the search for a fix.
    /// `opener` is the ID of the element to which the focus returns.
    fn answer_why(&mut self, asked: WhyQuestion, opener: String) {
        let Some(view) = self.frame.clusters.get(asked.cluster) else { return };
        let events = self.runs.on_screen().events(asked.cluster);
        let events_so_far = &events[..view.event_count.min(events.len())];
        let event = asked.question.answer(events_so_far);

        // The search for a fix needs the simulation, which an earlier moment gets by a replay.
        let run = match self.playback.cursor {
            None => Some(self.runs.on_screen().run()),
            Some(_) => self.past_replay.ready_run(),
        };
        let fix = self.advice.start_for_question(asked, run);
        self.build_why_answer(asked, event, fix, opener);
    }

    /// Answers *Why?* for the narrator's present headline.
    fn answer_narrator_why(&mut self) {
        let Some(why) = self.guide.why else { return };
        self.answer_why(why.asked, NARRATOR_WHY_ID.to_owned());
        if let (Some(answer), Some(mechanism)) = (&mut self.side_panel.why_answer, why.mechanism) {
            Rc::make_mut(answer).narrated = Some((self.guide.headline.clone(), mechanism));
        }
    }

    /// Rebuilds the answer to *Why?* if the language has changed.
    fn translate_why(&mut self) {
        let lang = self.lang;
        let Some(answer) = self.side_panel.why_answer.clone().filter(|answer| answer.lang != lang)
        else {
            return;
        };
        // Only the present headline exists in the new language.
        if answer.narrated.is_some() && self.guide.why.is_some() {
            self.answer_narrator_why();
        } else {
            let WhyAnswer { asked, event, fix, opener, .. } = &*answer;
            self.build_why_answer(*asked, *event, fix.clone(), opener.clone());
        }
    }

    /// Builds the *Why?* panel for `event`, which is what the question asks about.
    fn build_why_answer(
        &mut self,
        asked: WhyQuestion,
        event: Option<EventId>,
        fix: Option<SuggestedFix>,
        opener: String,
    ) {
        let lang = self.lang;
        let names = TableNames::from_tables(&self.frame.clusters[asked.cluster].tables);
        let behaviors = self.runs.on_screen().behaviors()[asked.cluster].behaviors;
        let events = self.runs.on_screen().events(asked.cluster);
        let path = event.map(|event| CausePath::new(events, event, &behaviors, &names, lang));
        let summary =
            path.as_ref().map(|path| WhySummary::new(asked.question, path, events, &names, lang));

        // A question about an address lookup also shows the store's log lines about it.
        let event_count = self.cluster_view(asked.cluster).event_count;
        let log = if let Question::Resolve(from, to) = asked.question {
            Some(connection_log(
                self.runs.on_screen(),
                asked.cluster,
                event_count,
                (from, to),
                lang,
            ))
        } else {
            None
        };
        let answer =
            WhyAnswer { asked, event, narrated: None, summary, path, fix, log, lang, opener };
        self.side_panel.why_answer = Some(Rc::new(answer));
    }
}
