//! The lists beside the picture: the recent events, the logs, and the labels of the timeline's
//! markers. A *frame* holds the views of all clusters at the shown moment.

use std::mem::discriminant;
use std::rc::Rc;

use sim::ids::SECOND;
use sim::sorted::StableSort;
use sim::{Event, EventId, EventKind, Millis, StoreId};
use tool_output::log::{self, Level, RepeatedLine};
use view::Lang;
use view::state::timeline::{Frame, MarkerKind, TimelineMarker};
use view::why::Question;
use view::words::narration::{Importance, TableNames, describe};
use view::words::phrases;

use crate::choices::settings::LogFilter;
use crate::runs::Runs;
use crate::runs::advice::WhyQuestion;
use crate::runs::session::Session;
use crate::shown::cache::Cached;
use crate::shown::events::with_refusals;

/// The number of rows in the list of events.
const MAX_EVENT_ITEMS: usize = 14;
/// Events of one kind share a row if they happen within this time.
const SAME_ROW_MS: u64 = 5 * SECOND;
/// The number of log entries that are shown for each cluster.
const MAX_LOG_ENTRIES: usize = 16;

/// An event as a sentence, and the indices of the clusters in which it happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventItem {
    /// Its ID in the first of `clusters`.
    pub id: EventId,
    pub at: Millis,
    pub clusters: Vec<usize>,
    pub text: String,
    pub importance: Importance,
    /// The question of its *Why?* button; `None` for an event without a cause.
    pub why: Option<WhyQuestion>,
    /// The earlier events that share its row.
    pub similar: Vec<EventItem>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkerLabel {
    pub at: Millis,
    pub kind: MarkerKind,
    pub text: String,
}

/// A cluster's log, newest first.
pub type ClusterLog = Vec<LogEntry>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogEntry {
    pub file: String,
    pub level: Level,
    pub text: String,
    /// A note on how often the line repeats, if it does.
    pub repeats: Option<String>,
}

/// Derives the three lists, each again only if its inputs have changed.
#[derive(Default)]
pub(super) struct TextCaches {
    /// By the index of each cluster's newest listed event.
    events: Cached<ListInputs<Vec<Option<usize>>>, Vec<EventItem>>,
    /// By the filter, and by how much each cluster has logged.
    logs: Cached<ListInputs<(LogFilter, Vec<usize>)>, Vec<ClusterLog>>,
    /// By their number.
    markers: Cached<ListInputs<usize>, Vec<MarkerLabel>>,
}

/// The `serial` of the session, the language, and what the list itself depends on.
type ListInputs<Own> = (u32, Lang, Own);

impl TextCaches {
    /// The recent listed events, newest first.
    pub(super) fn events(&mut self, runs: &Runs, lang: Lang) -> Rc<Vec<EventItem>> {
        let session = runs.on_screen();
        let views = runs.frame.clusters.iter().enumerate();
        let newest =
            views.map(|(cluster, view)| session.listed(cluster, view.event_count).last().copied());
        let inputs = (session.serial, lang, newest.collect());
        self.events.get(inputs, || recent_events(session, &runs.frame, lang))
    }

    pub(super) fn logs(
        &mut self,
        runs: &Runs,
        filter: LogFilter,
        lang: Lang,
    ) -> Rc<Vec<ClusterLog>> {
        let session = runs.on_screen();
        let event_counts = || runs.frame.clusters.iter().map(|view| view.event_count).enumerate();
        let logged = event_counts().map(|(cluster, count)| session.log(cluster).printed(count));
        self.logs.get((session.serial, lang, (filter, logged.collect())), || {
            let is_wanted =
                |line: &RepeatedLine| filter == LogFilter::All || line.level >= Level::Warn;
            let log = |(cluster, count)| cluster_log(session, cluster, count, lang, is_wanted);
            event_counts().map(log).collect()
        })
    }

    /// The labels of the timeline's markers, by time.
    pub(super) fn markers(&mut self, runs: &Runs, lang: Lang) -> Rc<Vec<MarkerLabel>> {
        let session = runs.on_screen();
        let markers = session.timeline().markers();
        self.markers.get((session.serial, lang, markers.len()), || {
            markers.iter().map(|marker| marker_label(session, &runs.frame, marker, lang)).collect()
        })
    }
}

/// The label of a marker on the timeline: its command, or a sentence about its event.
fn marker_label(
    session: &Session,
    frame: &Frame,
    marker: &TimelineMarker,
    lang: Lang,
) -> MarkerLabel {
    let text = match marker.kind {
        MarkerKind::Command | MarkerKind::Refusal => marker.label.clone(),
        MarkerKind::Divergence => lang.text("clusters-diverge").to_owned(),
        MarkerKind::Failure => failure_text(session, frame, marker, lang).unwrap_or_default(),
    };
    MarkerLabel { at: marker.at, kind: marker.kind, text }
}

/// The sentence about the event of a failure's marker.
fn failure_text(
    session: &Session,
    frame: &Frame,
    marker: &TimelineMarker,
    lang: Lang,
) -> Option<String> {
    let (cluster, index) = marker.event?;
    let names = TableNames::from_view(&frame.clusters[cluster]);
    Some(describe(session.events(cluster).get(index)?, &names, lang).text)
}

/// An event, and all the clusters in which it happened at the same moment.
struct SharedEvent<'a> {
    event: &'a Event,
    /// Its ID in the first of `clusters`.
    id: EventId,
    clusters: Vec<usize>,
}

impl SharedEvent<'_> {
    /// Whether an `earlier` event belongs in this one's row. Each command has a row of its own.
    fn shares_row_with(&self, earlier: &SharedEvent<'_>) -> bool {
        discriminant(&self.event.kind) == discriminant(&earlier.event.kind)
            && !matches!(self.event.kind, EventKind::Commanded(_))
            && self.clusters == earlier.clusters
            && self.event.at.since(earlier.event.at) <= SAME_ROW_MS
    }

    fn to_item(&self, session: &Session, frame: &Frame, lang: Lang) -> EventItem {
        let cluster = self.clusters[0];
        let names = TableNames::from_view(&frame.clusters[cluster]);
        let sentence = describe(self.event, &names, lang);
        let why = WhyQuestion { cluster, question: Question::Event(self.id) };
        EventItem {
            id: self.id,
            at: self.event.at,
            clusters: self.clusters.clone(),
            text: with_refusals(sentence.text, self.event, session.run(), lang),
            importance: sentence.importance,
            why: (!self.event.causes.is_empty()).then_some(why),
            similar: Vec::new(),
        }
    }
}

/// The rows of the list of events, newest first.
fn recent_events(session: &Session, frame: &Frame, lang: Lang) -> Vec<EventItem> {
    let mut rows: Vec<(SharedEvent<'_>, EventItem)> = Vec::new();
    for event in shared_events(session, frame) {
        if let Some((_, row)) = rows.iter_mut().find(|(newest, _)| newest.shares_row_with(&event)) {
            row.similar.push(event.to_item(session, frame, lang));
        } else if rows.len() < MAX_EVENT_ITEMS {
            let item = event.to_item(session, frame, lang);
            rows.push((event, item));
        }
    }
    rows.into_iter().map(|(_, item)| item).collect()
}

/// The most recent listed events of all clusters, newest first.
fn shared_events<'a>(session: &'a Session, frame: &Frame) -> Vec<SharedEvent<'a>> {
    let mut listed: Vec<SharedEvent<'a>> = Vec::new();
    for (cluster, view) in frame.clusters.iter().enumerate() {
        for index in listable_events(session, cluster, view.event_count) {
            let event = &session.events(cluster)[index];
            let same = listed
                .iter_mut()
                .find(|other| other.event.at == event.at && other.event.kind == event.kind);
            match same {
                Some(same) if same.clusters.contains(&cluster) => {}
                Some(same) => same.clusters.push(cluster),
                None => listed.push(SharedEvent {
                    event,
                    id: EventId(index as u64),
                    clusters: vec![cluster],
                }),
            }
        }
    }
    listed.stable_sort_by_key(|shared| std::cmp::Reverse(shared.event.at));
    listed
}

/// The indices of the newest listed events among a cluster's first `event_count`, newest first.
/// Events that only repeat a command are left out.
fn listable_events(
    session: &Session,
    cluster: usize,
    event_count: usize,
) -> impl Iterator<Item = usize> {
    // Many events can share a row, so a cluster supplies more events than the list has rows.
    const MAX_EVENTS_PER_CLUSTER: usize = 10 * MAX_EVENT_ITEMS;
    let events = session.events(cluster);
    let newest_first = session.listed(cluster, event_count).iter().rev().copied();
    newest_first.filter(move |index| !repeats_command(events, *index)).take(MAX_EVENTS_PER_CLUSTER)
}

/// Whether the event at `index` only repeats the command that has just caused it, as "store
/// stopped" does after `stop store`.
fn repeats_command(events: &[Event], index: usize) -> bool {
    let effect = &events[index];
    let is_command = |cause: &EventId| {
        let cause = event_by_id(events, *cause);
        cause.is_some_and(|cause| {
            cause.at == effect.at && matches!(cause.kind, EventKind::Commanded(_))
        })
    };
    let is_about_store = matches!(
        effect.kind,
        EventKind::StoreStarted(_)
            | EventKind::StoreStopped(..)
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

fn event_by_id(events: &[Event], EventId(index): EventId) -> Option<&Event> {
    events.get(usize::try_from(index).ok()?)
}

/// The lines that the first of two `stores` has logged about the second one's address and the
/// connection to it, within a cluster's first `event_count` events.
pub(crate) fn connection_log(
    session: &Session,
    cluster: usize,
    event_count: usize,
    stores: (StoreId, StoreId),
    lang: Lang,
) -> Vec<LogEntry> {
    let is_about_connection = |line: &RepeatedLine| {
        matches!(
            session.events(cluster)[line.first].kind,
            EventKind::Resolved { store, target, .. }
            | EventKind::ResolveFailed { store, target, .. }
            | EventKind::PdRequestFailed { store, target, .. }
            | EventKind::ConnectTimedOut { store, target, .. }
            | EventKind::ConnectionAborted { store, target, .. } if (store, target) == stores
        )
    };
    cluster_log(session, cluster, event_count, lang, is_about_connection)
}

/// The newest log lines for which `is_wanted` holds, newest first, within a cluster's first
/// `event_count` events. A line that repeats is listed once, with a note.
fn cluster_log(
    session: &Session,
    cluster_index: usize,
    event_count: usize,
    lang: Lang,
    is_wanted: impl Fn(&RepeatedLine) -> bool,
) -> Vec<LogEntry> {
    let events = session.events(cluster_index);
    let behaviors = session.behaviors()[cluster_index].behaviors;
    let cluster = &session.run().clusters()[cluster_index].cluster;
    let to_entry = |line: RepeatedLine| {
        // The text comes from the first event that has logged this line. An event may print two
        // lines, of which the last is shown.
        let first_event = &events[line.first];
        let printed_line = log::lines(first_event, &behaviors).pop()?;
        let text = printed_line.with_clock_skew(cluster).to_string();
        let repeats =
            line.interval_ms().map(|ms| phrases::describe_repeats(line.count - 1, ms, lang));
        Some(LogEntry { file: line.file.to_string(), level: line.level, text, repeats })
    };
    let oldest_first =
        session.log(cluster_index).newest_entries(event_count, MAX_LOG_ENTRIES, is_wanted);
    oldest_first.into_iter().rev().filter_map(to_entry).collect()
}
