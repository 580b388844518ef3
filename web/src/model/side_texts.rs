//! The texts at the side of the page: recent events, where the worlds diverge and why, and the
//! logs. They are made again only when they change, not at each frame.

use std::rc::Rc;

use sim::sorted::Order;
use sim::{Event, EventId, EventKind, Millis, StoreId};
use tool_output::log::{self, Level, Repeats};
use view::Lang;
use view::why::Question;
use view::words::narration::{Importance, Names, describe, describe_fixed};
use view::words::phrases;

use super::inspect::Asked;
use super::{LogFilter, Session};
use view::state::timeline::{Frame, Mark, MarkKind};

/// The number of events that are listed.
const ITEMS: usize = 14;
/// The number of log entries of each world.
const LOG_ENTRIES: usize = 16;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SideTexts {
    /// The recent notable events, newest first.
    pub(crate) items: Rc<Vec<Item>>,
    /// Where the worlds diverge.
    pub(crate) divergence: Option<Rc<DivergenceText>>,
    /// Each world's log, newest first.
    pub(crate) logs: Rc<Vec<Vec<LogEntry>>>,
    /// The labels of the time line's marks, by time.
    pub(crate) marks: Rc<Vec<MarkLabel>>,
    /// The number of marks when the run was last looked at; `None` if it never was.
    pub(super) seen_marks: Option<usize>,
    marks_lang: Option<Lang>,
    items_from: Option<ItemsFrom>,
    logs_from: Option<LogsFrom>,
}

type ItemsFrom = (Vec<Option<usize>>, Lang);
type LogsFrom = (Vec<usize>, LogFilter, Lang);

/// An event in a sentence, and the worlds in which it happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Item {
    pub(crate) at: Millis,
    pub(crate) worlds: Vec<usize>,
    pub(crate) text: String,
    pub(crate) importance: Importance,
    /// What “Why?” asks; `None` for an event without a cause.
    pub(crate) asked: Option<Asked>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MarkLabel {
    pub(crate) at: Millis,
    pub(crate) kind: MarkKind,
    pub(crate) text: String,
}

/// Where two worlds diverge, and what each of them did there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DivergenceText {
    pub(crate) at: Millis,
    pub(crate) sides: Vec<Side>,
    lang: Lang,
}

/// What one world did there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Side {
    pub(crate) world: usize,
    pub(crate) text: String,
    /// What “Why?” asks.
    pub(crate) asked: Asked,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LogEntry {
    pub(crate) file: String,
    pub(crate) level: Level,
    pub(crate) text: String,
    pub(crate) repeats: Option<String>,
}

impl SideTexts {
    pub(super) fn update_marks(&mut self, session: &Session, frame: &Frame, lang: Lang) {
        let marks = session.timeline().marks();
        if self.marks.len() != marks.len() || self.marks_lang != Some(lang) {
            let label = |mark: &Mark| mark_label(session, frame, mark, lang);
            self.marks = Rc::new(marks.iter().map(label).collect());
            self.marks_lang = Some(lang);
        }
    }

    pub(super) fn update_events(&mut self, session: &Session, frame: &Frame, lang: Lang) {
        let worlds = frame.worlds.iter().map(|world| world.events).enumerate();
        let newest = worlds.map(|(world, upto)| session.notable(world, upto).last().copied());
        let items_from = Some((newest.collect(), lang));
        if self.items_from != items_from {
            self.items = Rc::new(items(session, frame, lang));
            self.items_from = items_from;
        }
        let at = session.diverged_at().filter(|at| *at <= frame.at);
        let shown = self.divergence.as_ref().map(|text| (text.at, text.lang));
        if shown != at.map(|at| (at, lang)) {
            let text = at.and_then(|at| divergence_text(session, frame, at, lang));
            self.divergence = text.map(Rc::new);
        }
    }

    pub(super) fn update_logs(
        &mut self,
        session: &Session,
        frame: &Frame,
        lang: Lang,
        filter: LogFilter,
    ) {
        let worlds = || frame.worlds.iter().map(|world| world.events).enumerate();
        let printed = worlds().map(|(world, upto)| session.log(world).printed(upto));
        let logs_from = Some((printed.collect(), filter, lang));
        if self.logs_from != logs_from {
            let wanted = |line: &Repeats| filter == LogFilter::All || Level::Warn <= line.level;
            let logs = worlds().map(|(world, upto)| world_log(session, world, upto, lang, wanted));
            self.logs = Rc::new(logs.collect());
            self.logs_from = logs_from;
        }
    }
}

fn mark_label(session: &Session, frame: &Frame, mark: &Mark, lang: Lang) -> MarkLabel {
    let (at, kind) = (mark.at, mark.kind);
    let text = match kind {
        MarkKind::Command | MarkKind::Refusal => mark.label.clone(),
        MarkKind::Divergence => lang.text("clusters-diverge").to_owned(),
        MarkKind::Failure => failure(session, frame, mark, lang).unwrap_or_default(),
    };
    MarkLabel { at, kind, text }
}

fn failure(session: &Session, frame: &Frame, mark: &Mark, lang: Lang) -> Option<String> {
    let (world, index) = mark.event?;
    let names = Names::of(&frame.worlds[world].tables);
    Some(describe(session.events(world).get(index)?, &names, lang).text)
}

/// The newest notable events of all worlds. One that happened in several at once is listed once.
fn items(session: &Session, frame: &Frame, lang: Lang) -> Vec<Item> {
    let mut items: Vec<(&Event, Item)> = Vec::new();
    for (world, view) in frame.worlds.iter().enumerate() {
        let events = session.events(world);
        let names = Names::of(&view.tables);
        let notable = session.notable(world, view.events).iter().rev();
        for index in notable.filter(|at| !repeats_command(events, **at)).take(ITEMS * 2) {
            let event = &events[*index];
            let same =
                |(other, _): &&mut (&Event, Item)| other.at == event.at && other.kind == event.kind;
            if let Some((_, item)) = items.iter_mut().find(same) {
                if !item.worlds.contains(&world) {
                    item.worlds.push(world);
                }
            } else {
                let sentence = describe(event, &names, lang);
                let (at, worlds) = (event.at, vec![world]);
                let question = Question::Event(EventId(*index as u64));
                let asked = (!event.causes.is_empty()).then_some(Asked { world, question });
                let (text, importance) = (sentence.text, sentence.importance);
                items.push((event, Item { at, worlds, text, importance, asked }));
            }
        }
    }
    let mut items: Vec<Item> = items.into_iter().map(|(_, item)| item).collect();
    items.order_by_key(|item| std::cmp::Reverse(item.at));
    items.truncate(ITEMS);
    items
}

/// Whether an event says no more than the command that it follows from, such as to stop a store.
fn repeats_command(events: &[Event], at: usize) -> bool {
    let this = &events[at];
    let is_commanded = |cause: &EventId| {
        let cause = event(events, *cause);
        cause.is_some_and(|cause| {
            cause.at == this.at && matches!(cause.kind, EventKind::Commanded(_))
        })
    };
    let is_process = matches!(
        this.kind,
        EventKind::StoreStarted(_)
            | EventKind::StoreStopped(_)
            | EventKind::StorePaused(_)
            | EventKind::StoreWaitsForPd(_)
            | EventKind::StoreStartFailed { .. }
            | EventKind::StoreHeartbeatRefused { .. }
            | EventKind::SplitBrain { .. }
            | EventKind::StoreResumed(_)
            | EventKind::DiskLost(_)
    );
    is_process && this.causes.iter().any(is_commanded)
}

fn divergence_text(
    session: &Session,
    frame: &Frame,
    at: Millis,
    lang: Lang,
) -> Option<DivergenceText> {
    let (left, right, divergence) = session.first_divergence()?;
    let found = [(left, divergence.left), (right, divergence.right)];
    let sides = (0..found.len()).filter_map(|side| {
        let ((world, own), (other_world, others)) = (found[side], found[1 - side]);
        let names = Names::of(&frame.worlds[world].tables);
        let events = session.events(world);
        let asked = Asked { world, question: Question::Event(own?) };
        let own = describe(event(events, own?)?, &names, lang);
        let text = if own.importance == Importance::Routine {
            // The other world left a learner behind; this one has no event for not doing so.
            let other = event(session.events(other_world), others?)?;
            describe_fixed(&other.kind, &session.knobs()[world].1, lang)?
        } else {
            own.text
        };
        Some(Side { world, text, asked })
    });
    Some(DivergenceText { at, sides: sides.collect(), lang })
}

fn event(events: &[Event], id: EventId) -> Option<&Event> {
    events.get(usize::try_from(id.0).ok()?)
}

/// What one store has logged about the address of another, and its connection to it.
pub(super) fn connection_log(
    session: &Session,
    world: usize,
    upto: usize,
    stores: (StoreId, StoreId),
    lang: Lang,
) -> Vec<LogEntry> {
    let is_about = |line: &Repeats| {
        matches!(
            session.events(world)[line.first].kind,
            EventKind::Resolved { store, target, .. }
            | EventKind::ResolveFailed { store, target, .. }
            | EventKind::PdRequestFailed { store, target, .. }
            | EventKind::ConnectTimedOut { store, target, .. }
            | EventKind::ConnectionAborted { store, target, .. } if (store, target) == stores
        )
    };
    world_log(session, world, upto, lang, is_about)
}

fn world_log(
    session: &Session,
    world: usize,
    upto: usize,
    lang: Lang,
    wanted: impl Fn(&Repeats) -> bool,
) -> Vec<LogEntry> {
    let events = session.events(world);
    let knobs = session.knobs()[world].1;
    let cluster = &session.run().worlds()[world].cluster;
    let entry = |line: Repeats| {
        let text = log::lines(&events[line.first], &knobs).pop()?.by_clock_of(cluster).to_string();
        let repeats = line.interval_ms().map(|ms| phrases::repeats(line.count - 1, ms, lang));
        Some(LogEntry { file: line.file.to_string(), level: line.level, text, repeats })
    };
    let newest = session.log(world).newest(upto, LOG_ENTRIES, wanted);
    newest.into_iter().rev().filter_map(entry).collect()
}
