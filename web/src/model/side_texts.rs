//! The texts beside the picture: the recent events, the point at which the clusters diverge, the
//! logs, and the labels of the timeline's markers. They are cached, and rebuilt only when their
//! inputs change. A *frame* holds the views of all clusters at the shown moment.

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
/// The number of log entries that are shown for each cluster.
const LOG_ENTRIES: usize = 16;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SideTexts {
    /// The recent notable events, newest first.
    pub(crate) items: Rc<Vec<Item>>,
    /// Where the clusters diverge, if that is at or before the shown moment.
    pub(crate) divergence: Option<Rc<DivergenceText>>,
    /// Each cluster's log, newest first.
    pub(crate) logs: Rc<Vec<Vec<LogEntry>>>,
    /// The labels of the timeline's markers, by time.
    pub(crate) marks: Rc<Vec<MarkLabel>>,
    /// The number of markers when a frame was last selected; `None` before the first time.
    pub(super) seen_marks: Option<usize>,
    marks_lang: Option<Lang>,
    items_from: Option<ItemsFrom>,
    logs_from: Option<LogsFrom>,
}

/// What the events were built from: the index of each cluster's newest notable event.
type ItemsFrom = (Vec<Option<usize>>, Lang);
/// What the logs were built from: how much each cluster has logged.
type LogsFrom = (Vec<usize>, LogFilter, Lang);

/// An event as a sentence, and the indices of the clusters in which it happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Item {
    pub(crate) at: Millis,
    pub(crate) worlds: Vec<usize>,
    pub(crate) text: String,
    pub(crate) importance: Importance,
    /// The question of its *Why?* button; `None` for an event without a cause.
    pub(crate) asked: Option<Asked>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MarkLabel {
    pub(crate) at: Millis,
    pub(crate) kind: MarkKind,
    pub(crate) text: String,
}

/// The moment at which two clusters diverge, and what each of them did then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DivergenceText {
    pub(crate) at: Millis,
    pub(crate) sides: Vec<Side>,
    lang: Lang,
}

/// What one cluster did at the divergence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Side {
    pub(crate) world: usize,
    pub(crate) text: String,
    /// The question of its *Why?* button.
    pub(crate) asked: Asked,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LogEntry {
    pub(crate) file: String,
    pub(crate) level: Level,
    pub(crate) text: String,
    /// A note on how often the line repeats, if it does.
    pub(crate) repeats: Option<String>,
}

impl SideTexts {
    /// Rebuilds the labels of the timeline's markers, if their number or the language has changed.
    pub(super) fn update_marks(&mut self, session: &Session, frame: &Frame, lang: Lang) {
        let markers = session.timeline().marks();
        if self.marks.len() != markers.len() || self.marks_lang != Some(lang) {
            let label = |marker: &Mark| mark_label(session, frame, marker, lang);
            self.marks = Rc::new(markers.iter().map(label).collect());
            self.marks_lang = Some(lang);
        }
    }

    /// Rebuilds the list of recent events and the text of the divergence, each only if what it was
    /// built from has changed.
    pub(super) fn update_events(&mut self, session: &Session, frame: &Frame, lang: Lang) {
        let views = frame.worlds.iter().enumerate();
        let newest_events =
            views.map(|(cluster, view)| session.notable(cluster, view.events).last().copied());
        let cache_key = Some((newest_events.collect(), lang));
        if self.items_from != cache_key {
            self.items = Rc::new(items(session, frame, lang));
            self.items_from = cache_key;
        }

        let diverged_at = session.diverged_at().filter(|at| *at <= frame.at);
        let cached = self.divergence.as_ref().map(|text| (text.at, text.lang));
        if cached != diverged_at.map(|at| (at, lang)) {
            let text = diverged_at.and_then(|at| divergence_text(session, frame, at, lang));
            self.divergence = text.map(Rc::new);
        }
    }

    /// Rebuilds each cluster's log, if a line was added or the filter or language has changed.
    pub(super) fn update_logs(
        &mut self,
        session: &Session,
        frame: &Frame,
        lang: Lang,
        filter: LogFilter,
    ) {
        let event_counts = || frame.worlds.iter().map(|view| view.events).enumerate();
        let logged = event_counts().map(|(cluster, count)| session.log(cluster).printed(count));
        let cache_key = Some((logged.collect(), filter, lang));
        if self.logs_from == cache_key {
            return;
        }

        let is_wanted = |line: &Repeats| filter == LogFilter::All || line.level >= Level::Warn;
        let logs = event_counts()
            .map(|(cluster, count)| world_log(session, cluster, count, lang, is_wanted));
        self.logs = Rc::new(logs.collect());
        self.logs_from = cache_key;
    }
}

/// The label of a marker on the timeline: its command, or a sentence about its event.
fn mark_label(session: &Session, frame: &Frame, marker: &Mark, lang: Lang) -> MarkLabel {
    let text = match marker.kind {
        MarkKind::Command | MarkKind::Refusal => marker.label.clone(),
        MarkKind::Divergence => lang.text("clusters-diverge").to_owned(),
        MarkKind::Failure => failure(session, frame, marker, lang).unwrap_or_default(),
    };
    MarkLabel { at: marker.at, kind: marker.kind, text }
}

/// The sentence about the event of a failure's marker.
fn failure(session: &Session, frame: &Frame, marker: &Mark, lang: Lang) -> Option<String> {
    let (cluster, index) = marker.event?;
    let names = Names::of(&frame.worlds[cluster].tables);
    Some(describe(session.events(cluster).get(index)?, &names, lang).text)
}

/// The most recent notable events of all clusters, newest first. An event that happened in several
/// clusters at the same moment is listed once.
fn items(session: &Session, frame: &Frame, lang: Lang) -> Vec<Item> {
    let mut listed: Vec<(&Event, Item)> = Vec::new();
    for (cluster, view) in frame.worlds.iter().enumerate() {
        let events = session.events(cluster);
        let names = Names::of(&view.tables);
        let newest_first = session.notable(cluster, view.events).iter().rev().copied();
        for index in newest_first.filter(|index| !repeats_command(events, *index)).take(ITEMS * 2) {
            let event = &events[index];
            let is_same =
                |(other, _): &&mut (&Event, Item)| other.at == event.at && other.kind == event.kind;
            if let Some((_, item)) = listed.iter_mut().find(is_same) {
                if !item.worlds.contains(&cluster) {
                    item.worlds.push(cluster);
                }
                continue;
            }

            let sentence = describe(event, &names, lang);
            let why = Asked { world: cluster, question: Question::Event(EventId(index as u64)) };
            let item = Item {
                at: event.at,
                worlds: vec![cluster],
                text: sentence.text,
                importance: sentence.importance,
                asked: (!event.causes.is_empty()).then_some(why),
            };
            listed.push((event, item));
        }
    }

    let mut items: Vec<Item> = listed.into_iter().map(|(_, item)| item).collect();
    items.order_by_key(|item| std::cmp::Reverse(item.at));
    items.truncate(ITEMS);
    items
}

/// Whether the event at `index` only repeats the command that has just caused it, as "store
/// stopped" does after `stop store`.
fn repeats_command(events: &[Event], index: usize) -> bool {
    let effect = &events[index];
    let is_command = |cause: &EventId| {
        let cause = event(events, *cause);
        cause.is_some_and(|cause| {
            cause.at == effect.at && matches!(cause.kind, EventKind::Commanded(_))
        })
    };
    let is_about_store = matches!(
        effect.kind,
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
    is_about_store && effect.causes.iter().any(is_command)
}

/// Describes what each of the two clusters did when they first diverged. `at` is the moment that
/// the text states. `None` if the clusters have not diverged.
fn divergence_text(
    session: &Session,
    frame: &Frame,
    at: Millis,
    lang: Lang,
) -> Option<DivergenceText> {
    let (left, right, divergence) = session.first_divergence()?;
    let side = |(cluster, event_id): (usize, Option<EventId>),
                (other_cluster, other_id): (usize, Option<EventId>)| {
        let event_id = event_id?;
        let names = Names::of(&frame.worlds[cluster].tables);
        let sentence = describe(event(session.events(cluster), event_id)?, &names, lang);
        let text = if sentence.importance == Importance::Routine {
            // The other cluster left a learner behind. This one has no event for not doing so.
            let other_event = event(session.events(other_cluster), other_id?)?;
            let behaviors = session.knobs()[cluster].behaviors;
            describe_fixed(&other_event.kind, &behaviors, lang)?
        } else {
            sentence.text
        };
        let why = Asked { world: cluster, question: Question::Event(event_id) };
        Some(Side { world: cluster, text, asked: why })
    };

    let left = (left, divergence.left);
    let right = (right, divergence.right);
    let sides = [side(left, right), side(right, left)].into_iter().flatten();
    Some(DivergenceText { at, sides: sides.collect(), lang })
}

fn event(events: &[Event], EventId(index): EventId) -> Option<&Event> {
    events.get(usize::try_from(index).ok()?)
}

/// The lines that the first of two `stores` has logged about the second one's address and the
/// connection to it, within a cluster's first `event_count` events.
pub(super) fn connection_log(
    session: &Session,
    cluster: usize,
    event_count: usize,
    stores: (StoreId, StoreId),
    lang: Lang,
) -> Vec<LogEntry> {
    let is_about_connection = |line: &Repeats| {
        matches!(
            session.events(cluster)[line.first].kind,
            EventKind::Resolved { store, target, .. }
            | EventKind::ResolveFailed { store, target, .. }
            | EventKind::PdRequestFailed { store, target, .. }
            | EventKind::ConnectTimedOut { store, target, .. }
            | EventKind::ConnectionAborted { store, target, .. } if (store, target) == stores
        )
    };
    world_log(session, cluster, event_count, lang, is_about_connection)
}

/// The newest log lines for which `is_wanted` holds, newest first, within a cluster's first
/// `event_count` events. A line that repeats is listed once, with a note.
fn world_log(
    session: &Session,
    cluster_index: usize,
    event_count: usize,
    lang: Lang,
    is_wanted: impl Fn(&Repeats) -> bool,
) -> Vec<LogEntry> {
    let events = session.events(cluster_index);
    let behaviors = session.knobs()[cluster_index].behaviors;
    let cluster = &session.run().worlds()[cluster_index].cluster;
    let to_entry = |line: Repeats| {
        let first_occurrence = log::lines(&events[line.first], &behaviors).pop()?;
        let text = first_occurrence.by_clock_of(cluster).to_string();
        let repeats = line.interval_ms().map(|ms| phrases::repeats(line.count - 1, ms, lang));
        Some(LogEntry { file: line.file.to_string(), level: line.level, text, repeats })
    };
    let lines = session.log(cluster_index).newest(event_count, LOG_ENTRIES, is_wanted);
    lines.into_iter().rev().filter_map(to_entry).collect()
}
