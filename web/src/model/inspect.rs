//! The side panel: which inspector is open, what it says, and the answer to *Why?*
//! Only the open inspector is made, and not at each frame.

use std::rc::Rc;

use sim::{EventId, Millis};
use view::inspect::{self, Focus, SharedBlock, Tab};
use view::why::{Path, Question, Summary};
use view::words::narration::Names;
use view::{EntityRef, Lang};

use super::advice::Fix;
use super::side_texts::{LogEntry, connection_log};
use super::{Effect, Mode, Model, Seek, Update};

/// How often an inspector is made anew while time passes, in milliseconds of the page.
const EVERY_MS: f64 = 200.0;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SideMsg {
    Open(Tab),
    ToggleTools,
    /// Keep the inspector open whatever is held, or no longer.
    Pin,
    /// Ask why; the name of the element that was used, to return to.
    RequestKind(Asked, String),
    /// Ask the same in another world.
    AskIn(usize),
    Close,
    /// Go to a moment, and hold what it is about.
    Visit(Millis, Option<EntityRef>),
}

/// A question about a world.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Asked {
    pub(crate) world: usize,
    pub(crate) question: Question,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Answer {
    pub(crate) asked: Asked,
    /// The event that was asked about; `None` if it is not so in this world.
    event: Option<EventId>,
    /// What is so and why, in two sentences.
    pub(crate) summary: Option<Summary>,
    /// How it came to be.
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
    /// What it says of all worlds.
    pub(crate) blocks: Rc<Vec<SharedBlock>>,
    /// The moment of which it speaks.
    pub(crate) of: Millis,
    pub(crate) answer: Option<Rc<Answer>>,
    /// The inspector that was open before a thing was held.
    before: Option<Tab>,
    made_from: Option<(Tab, Focus, Lang, Vec<u64>)>,
    waited_ms: f64,
}

impl Side {
    /// Forgets what was said of another run.
    pub(super) fn renew(&mut self) {
        (self.answer, self.made_from) = (None, None);
    }

    /// Closes the causes; the focus returns to where it was.
    pub(super) fn close_answer(&mut self) -> Option<Effect> {
        let answer = self.answer.take()?;
        Some(Effect::Focus(answer.opener.clone()))
    }

    /// Opens an inspector that the user has chosen, in place of the causes.
    fn open(&mut self, tab: Tab) {
        (self.tab, self.before, self.answer) = (tab, None, None);
    }

    /// Opens the inspector of what is held, and the one before when it is let go.
    fn follow(&mut self, held: Option<EntityRef>) {
        if self.pinned {
            return;
        }
        match held {
            Some(thing) => {
                self.before = self.before.or(Some(self.tab));
                self.tab = Tab::of(thing);
            }
            None => self.tab = self.before.take().unwrap_or(self.tab),
        }
    }
}

impl Model {
    pub(crate) fn use_side(&mut self, msg: SideMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            SideMsg::Open(tab) => {
                self.side.open(tab);
                self.inspect_at_once();
            }
            SideMsg::ToggleTools => self.side.shows_tools = !self.side.shows_tools,
            SideMsg::Pin => self.side.pinned = !self.side.pinned,
            SideMsg::RequestKind(asked, opener) => {
                self.answer(asked, opener);
                effects.push(Effect::Focus("why-close".to_owned()));
            }
            SideMsg::AskIn(world) => {
                if let Some(answer) = self.side.answer.clone() {
                    let asked = Asked { world, ..answer.asked };
                    self.answer(asked, answer.opener.clone());
                }
            }
            SideMsg::Close => effects.extend(self.side.close_answer()),
            SideMsg::Visit(at, thing) => {
                let update = self.seek(Seek::Moment(at));
                effects.extend(update.effects);
                if thing.is_some() {
                    self.selected = thing;
                    self.follow();
                }
            }
        }
        Update { redraw: true, effects }
    }

    /// Shows the inspector of what is selected.
    pub(super) fn follow(&mut self) {
        self.side.follow(self.selected);
        self.inspect_at_once();
    }

    /// Makes the open inspector now, however short ago that was done.
    fn inspect_at_once(&mut self) {
        self.side.waited_ms = EVERY_MS;
        self.inspect();
    }

    pub(super) fn pass_at_side(&mut self, ms: f64) {
        self.side.waited_ms += ms;
    }

    /// The things that the inspectors are about: what is held, else what is most in need of it.
    fn inspected(&self) -> Focus {
        let view = self.world(0);
        let held = self.selected.or(self.hovered);
        let asking = view.matrix.arcs.iter().max_by_key(|arc| arc.count).map(|arc| arc.from);
        let lane = view.matrix.lanes.first().map(|lane| lane.store);
        let table = match held {
            Some(EntityRef::Table(table)) => Some(table),
            Some(EntityRef::Region(_) | EntityRef::Peer(..)) => self.table_of_focus(),
            Some(EntityRef::Store(_) | EntityRef::Pd) | None => None,
        };
        let unready = view.tables.iter().find(|table| table.is_wanted() && !table.is_ready());
        let first = unready.or_else(|| view.tables.iter().find(|table| table.is_wanted()));
        Focus {
            region: self.focus(),
            store: held.and_then(EntityRef::store).or(asking).or(lane),
            table: table.or(first.map(|table| table.id)),
        }
    }

    fn table_of_focus(&self) -> Option<sim::TableId> {
        let view = self.world(0);
        let name = view.matrix.row(self.focus()?)?.table.clone()?;
        view.tables.iter().find(|table| table.name == name).map(|table| table.id)
    }

    /// Makes the open inspector. What is drawn from the recorded views needs none.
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

    /// Makes the open inspector, if it has anything new to say and was not made a moment ago.
    fn make_inspector(&mut self) {
        if self.playback.clock.is_playing() && self.side.waited_ms < EVERY_MS {
            return;
        }
        self.side.waited_ms = 0.0;
        let (tab, focus, lang) = (self.side.tab, self.inspected(), self.lang);
        if self.past.is_under_way() {
            // What was said before stays until that moment is there.
            return;
        }
        let run = self.past.ready().unwrap_or(self.runs.on_screen().run());
        let (worlds, of) = (run.worlds(), run.now());
        let prints = worlds.iter().map(|world| world.cluster.fingerprint()).collect();
        let from = Some((tab, focus, lang, prints));
        if self.side.made_from == from {
            return;
        }
        let blocks: Vec<_> =
            worlds.iter().map(|world| inspect::inspect(tab, &world.cluster, focus, lang)).collect();
        self.side.blocks = Rc::new(inspect::share(&blocks));
        (self.side.of, self.side.made_from) = (of, from);
    }

    fn answer(&mut self, asked: Asked, opener: String) {
        if self.frame.worlds.len() <= asked.world {
            return;
        }
        let events = self.runs.on_screen().events(asked.world);
        let upto = self.frame.worlds[asked.world].events.min(events.len());
        let event = asked.question.answer(&events[..upto]);
        let run = match self.playback.cursor {
            None => Some(self.runs.on_screen().run()),
            Some(_) => self.past.ready(),
        };
        let fix = self.advice.begin_fix(asked, run);
        self.tell_causes(asked, event, fix, opener);
    }

    /// Tells the causes in another language.
    fn answer_again(&mut self) {
        let lang = self.lang;
        if let Some(answer) = self.side.answer.clone().filter(|answer| answer.lang != lang) {
            let Answer { asked, event, fix, opener, .. } = &*answer;
            self.tell_causes(*asked, *event, fix.clone(), opener.clone());
        }
    }

    fn tell_causes(
        &mut self,
        asked: Asked,
        event: Option<EventId>,
        fix: Option<Fix>,
        opener: String,
    ) {
        let lang = self.lang;
        let names = Names::of(&self.frame.worlds[asked.world].tables);
        let knobs = self.runs.on_screen().knobs()[asked.world].1;
        let events = self.runs.on_screen().events(asked.world);
        let path = event.map(|event| Path::to(events, event, &knobs, &names, lang));
        let summary =
            path.as_ref().map(|path| Summary::of(asked.question, path, events, &names, lang));
        let upto = self.world(asked.world).events;
        let log = if let Question::Resolve(from, to) = asked.question {
            Some(connection_log(self.runs.on_screen(), asked.world, upto, (from, to), lang))
        } else {
            None
        };
        self.side.answer =
            Some(Rc::new(Answer { asked, event, summary, path, fix, log, lang, opener }));
    }
}
