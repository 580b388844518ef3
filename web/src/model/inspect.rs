//! The lab's side panel: which inspector (tab) is open, its content, and the answer to *Why?*.
//! Only the open inspector is built, and not in every frame.

use std::rc::Rc;

use sim::{EventId, Millis};
use view::inspect::{self, Focus, SharedBlock, Tab};
use view::why::{Path, Question, Summary};
use view::words::narration::Names;
use view::{EntityRef, Lang};

use super::advice::Fix;
use super::refresh::Derived;
use super::side_texts::{LogEntry, connection_log};
use super::{Effect, Mode, Model, Seek, Update};

/// How often an inspector is rebuilt while time passes, in wall-clock milliseconds.
const EVERY_MS: f64 = 200.0;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SideMsg {
    Open(Tab),
    ToggleTools,
    /// Keep the inspector open whatever is selected, or stop doing so.
    Pin,
    /// Ask *Why?*. The string is the ID of the element to which the focus returns afterwards.
    RequestKind(Asked, String),
    /// Ask the same question about the cluster at this index.
    AskIn(usize),
    Close,
    /// Go to a moment, and select the entity that it is about.
    Visit(Millis, Option<EntityRef>),
}

/// A *Why?* question about one of the clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Asked {
    pub(crate) world: usize,
    pub(crate) question: Question,
}

/// The content of the *Why?* panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Answer {
    pub(crate) asked: Asked,
    /// The event that was asked about; `None` if it has not happened in this cluster.
    event: Option<EventId>,
    /// The state and its cause, in two sentences.
    pub(crate) summary: Option<Summary>,
    /// The chain of events that led to it.
    pub(crate) path: Option<Path>,
    pub(crate) fix: Option<Fix>,
    /// The log lines about the address, if the question is about an address cache.
    pub(crate) log: Option<Vec<LogEntry>>,
    lang: Lang,
    /// The element to which the focus returns.
    opener: String,
}

#[derive(Default)]
pub(crate) struct Side {
    pub(crate) tab: Tab,
    pub(crate) pinned: bool,
    /// Whether the lab shows its further tools: behaviors, views, the filter and those of time.
    pub(crate) shows_tools: bool,
    /// The inspector's content, for all clusters.
    pub(crate) blocks: Rc<Vec<SharedBlock>>,
    /// The moment that the content describes.
    pub(crate) of: Millis,
    pub(crate) answer: Option<Rc<Answer>>,
    /// The inspector that was open before an entity was selected.
    before: Option<Tab>,
    /// What the content was built from. The numbers are the clusters' fingerprints.
    made_from: Option<(Tab, Focus, Lang, Vec<u64>)>,
    /// The wall-clock time since the content was built.
    waited_ms: f64,
}

impl Side {
    /// Drops the answer and the cache key, which belonged to another run.
    pub(super) fn renew(&mut self) {
        self.answer = None;
        self.made_from = None;
    }

    /// Lets the next refresh rebuild the inspector, however recently that was done.
    pub(super) fn skip_throttle(&mut self) {
        self.waited_ms = EVERY_MS;
    }

    pub(super) fn add_time(&mut self, elapsed_ms: f64) {
        self.waited_ms += elapsed_ms;
    }

    /// Closes the *Why?* panel. Returns the effect that restores the focus.
    pub(super) fn close_answer(&mut self) -> Option<Effect> {
        let answer = self.answer.take()?;
        Some(Effect::Focus(answer.opener.clone()))
    }

    /// Opens an inspector that the visitor has chosen, in place of the *Why?* panel.
    fn open(&mut self, tab: Tab) {
        self.tab = tab;
        self.before = None;
        self.answer = None;
    }

    /// Opens the inspector of the selected entity. After a deselection, returns to the one before.
    pub(super) fn follow(&mut self, selected: Option<EntityRef>) {
        if self.pinned {
            return;
        }
        match selected {
            Some(entity) => {
                self.before = self.before.or(Some(self.tab));
                self.tab = Tab::of(entity);
            }
            None => self.tab = self.before.take().unwrap_or(self.tab),
        }
    }
}

impl Model {
    /// Handles the side panel's tabs and buttons, and the questions of *Why?*.
    pub(crate) fn use_side(&mut self, msg: SideMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            SideMsg::Open(tab) => {
                self.side.open(tab);
                self.side.skip_throttle();
                self.invalidate(Derived::Inspector);
            }
            SideMsg::ToggleTools => self.side.shows_tools = !self.side.shows_tools,
            SideMsg::Pin => self.side.pinned = !self.side.pinned,
            SideMsg::RequestKind(asked, opener) => {
                self.answer(asked, opener);
                effects.push(Effect::Focus("why-close".to_owned()));
            }
            SideMsg::AskIn(cluster) => {
                if let Some(answer) = self.side.answer.clone() {
                    let asked = Asked { world: cluster, ..answer.asked };
                    self.answer(asked, answer.opener.clone());
                }
            }
            SideMsg::Close => effects.extend(self.side.close_answer()),
            SideMsg::Visit(moment, entity) => {
                effects.extend(self.seek(Seek::Moment(moment)).effects);
                if entity.is_some() {
                    self.select(entity);
                }
            }
        }
        Update { redraw: true, effects }
    }

    /// Opens *Why?* for a question that was asked in the picture, to which the focus will return.
    pub(super) fn explain(&mut self, asked: Asked) -> Update {
        self.use_side(SideMsg::RequestKind(asked, "worlds".into()))
    }

    /// The Region, store and table that the inspectors show. Each follows the selected or hovered
    /// entity, and otherwise is the one that is most likely to be in trouble.
    fn inspected(&self) -> Focus {
        let view = self.world(0);
        let entity = self.selected.or(self.hovered);

        let most_lookups = view.matrix.arcs.iter().max_by_key(|arc| arc.count).map(|arc| arc.from);
        let first_store = view.matrix.lanes.first().map(|store| store.store);
        let store = entity.and_then(EntityRef::store).or(most_lookups).or(first_store);

        let table = match entity {
            Some(EntityRef::Table(table)) => Some(table),
            Some(EntityRef::Region(_) | EntityRef::Peer(..)) => self.table_of_focus(),
            Some(EntityRef::Store(_) | EntityRef::Pd) | None => None,
        };
        let with_tiflash = || view.tables.iter().filter(|table| table.is_wanted());
        let fallback = with_tiflash().find(|table| !table.is_ready()).or(with_tiflash().next());
        Focus { region: self.focus(), store, table: table.or(fallback.map(|table| table.id)) }
    }

    fn table_of_focus(&self) -> Option<sim::TableId> {
        let view = self.world(0);
        let name = view.matrix.row(self.focus()?)?.table.clone()?;
        view.tables.iter().find(|table| table.name == name).map(|table| table.id)
    }

    /// Brings the side panel up to date, unless the visitor is dragging the timeline. The story and
    /// log tabs are drawn from the recorded views, and need no inspector.
    pub(super) fn inspect(&mut self) {
        if self.playback.is_scrubbing() {
            return;
        }
        self.answer_again();
        self.follow_past();
        if self.mode == Mode::Lab && !matches!(self.side.tab, Tab::Story | Tab::Log) {
            self.make_inspector();
        }
    }

    /// Rebuilds the open inspector if its inputs have changed. While time passes, this is
    /// throttled.
    fn make_inspector(&mut self) {
        if self.playback.clock.is_playing() && self.side.waited_ms < EVERY_MS {
            return;
        }
        self.side.waited_ms = 0.0;
        // The old content stays until the replay has reached the shown moment.
        if self.past.is_under_way() {
            return;
        }

        let tab = self.side.tab;
        let focus = self.inspected();
        let run = self.past.ready().unwrap_or(self.runs.on_screen().run());
        let clusters = || run.worlds().iter().map(|simulated| &simulated.cluster);
        let fingerprints = clusters().map(|cluster| cluster.fingerprint()).collect();
        let inputs = Some((tab, focus, self.lang, fingerprints));
        if self.side.made_from == inputs {
            return;
        }
        let blocks: Vec<_> =
            clusters().map(|cluster| inspect::inspect(tab, cluster, focus, self.lang)).collect();
        self.side.blocks = Rc::new(inspect::share(&blocks));
        self.side.of = run.now();
        self.side.made_from = inputs;
    }

    /// Answers *Why?* from the events up to the shown moment, and starts the search for a fix.
    /// `opener` is the ID of the element to which the focus returns.
    fn answer(&mut self, asked: Asked, opener: String) {
        let Some(view) = self.frame.worlds.get(asked.world) else { return };
        let events = self.runs.on_screen().events(asked.world);
        let event = asked.question.answer(&events[..view.events.min(events.len())]);
        let run = match self.playback.cursor {
            None => Some(self.runs.on_screen().run()),
            Some(_) => self.past.ready(),
        };
        let fix = self.advice.begin_fix(asked, run);
        self.tell_causes(asked, event, fix, opener);
    }

    /// Rebuilds the answer to *Why?* if the language has changed.
    fn answer_again(&mut self) {
        let lang = self.lang;
        if let Some(answer) = self.side.answer.clone().filter(|answer| answer.lang != lang) {
            let Answer { asked, event, fix, opener, .. } = &*answer;
            self.tell_causes(*asked, *event, fix.clone(), opener.clone());
        }
    }

    /// Builds the *Why?* panel for `event`, which is what the question asks about.
    fn tell_causes(
        &mut self,
        asked: Asked,
        event: Option<EventId>,
        fix: Option<Fix>,
        opener: String,
    ) {
        let lang = self.lang;
        let names = Names::of(&self.frame.worlds[asked.world].tables);
        let behaviors = self.runs.on_screen().knobs()[asked.world].behaviors;
        let events = self.runs.on_screen().events(asked.world);
        let path = event.map(|event| Path::to(events, event, &behaviors, &names, lang));
        let summary =
            path.as_ref().map(|path| Summary::of(asked.question, path, events, &names, lang));

        let event_count = self.world(asked.world).events;
        let log = if let Question::Resolve(from, to) = asked.question {
            Some(connection_log(self.runs.on_screen(), asked.world, event_count, (from, to), lang))
        } else {
            None
        };
        self.side.answer =
            Some(Rc::new(Answer { asked, event, summary, path, fix, log, lang, opener }));
    }
}
