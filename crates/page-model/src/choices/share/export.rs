//! Exports one cluster, up to the shown moment, as a file for other programs.

use std::rc::Rc;

use figure::drawing;
use sim::Millis;
use view::export::itf::itf;
use view::export::mermaid::{last_drawn_time, mermaid};
use view::export::shiviz::shiviz;
use view::state::timeline::{Frame, Timeline};
use view::words::narration::TableNames;

use super::{ShareContext, ShareRequest, file_name};
use crate::messages::Effect;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportFormat {
    Svg,
    /// The scene on the screen with the narrator's texts, as a slide.
    Png,
    /// A sequence diagram of the last events.
    Mermaid,
    /// The recorded views as a trace.
    Itf,
    /// The events as a log with vector clocks.
    Shiviz,
}

impl ExportFormat {
    /// All of them, in the order of the buttons.
    pub const ALL: [ExportFormat; 5] = [
        ExportFormat::Svg,
        ExportFormat::Png,
        ExportFormat::Mermaid,
        ExportFormat::Itf,
        ExportFormat::Shiviz,
    ];

    /// Whether only a special tool reads it.
    pub fn is_trace(self) -> bool {
        matches!(self, ExportFormat::Itf | ExportFormat::Shiviz)
    }

    /// The suffix of its file names.
    pub(crate) fn file_suffix(self) -> &'static str {
        match self {
            ExportFormat::Svg => ".svg",
            ExportFormat::Png => ".png",
            ExportFormat::Mermaid => ".mmd",
            ExportFormat::Itf => ".itf.json",
            ExportFormat::Shiviz => ".shiviz.log",
        }
    }
}

/// The simulated time that a sequence diagram covers, before the last event that it draws.
const SEQUENCE_SPAN_MS: u64 = 120_000;

/// The part of a file's name that tells the clusters apart.
const CLUSTER_LETTERS: [&str; 4] = ["-a", "-b", "-c", "-d"];

/// Returns the request that downloads the cluster at index `cluster` in this format.
pub(super) fn export(
    format: ExportFormat,
    cluster: usize,
    context: &ShareContext<'_>,
) -> ShareRequest {
    let session = &context.runs.current;
    let lang = context.lang;
    // The choice may be left over from a run with more clusters.
    let cluster = cluster.min(context.runs.frame.clusters.len() - 1);
    let view = &context.runs.frame.clusters[cluster];
    let shown_at = context.runs.shown_at();

    // The file is named after the cluster's letter. A mixture of behaviors has no release to name.
    let letter = CLUSTER_LETTERS[cluster % CLUSTER_LETTERS.len()];
    let name = file_name(&session.scenario, &format!("{letter}{}", format.file_suffix()));
    let release = session.behaviors()[cluster].release_name(&session.scenario).unwrap_or_default();
    let title = format!("{} · TiKV {release}", session.run().scenario().title.get(lang));

    // A run that is being replayed may not have all of the view's events yet.
    let events = session.events(cluster);
    let events = &events[..view.event_count.min(events.len())];
    let names = TableNames::from_view(view);

    let (media_type, text) = match format {
        ExportFormat::Svg => ("image/svg+xml", drawing::export(view, &title, lang)),
        ExportFormat::Png => return ShareRequest::SaveSlide(name),
        ExportFormat::Mermaid => {
            let Millis(last_event_ms) = last_drawn_time(events).unwrap_or(shown_at);
            let start = Millis(last_event_ms.saturating_sub(SEQUENCE_SPAN_MS));
            let diagram = mermaid(events, start, shown_at, &names, lang);
            ("text/plain", session.run().scenario().with_cluster_name(diagram))
        }
        ExportFormat::Itf => {
            let frames = frames_until(session.timeline(), shown_at);
            ("application/json", itf(&title, frames.map(|frame| &frame.clusters[cluster])))
        }
        ExportFormat::Shiviz => ("text/plain", shiviz(events, shown_at, &names)),
    };
    ShareRequest::Effects(vec![Effect::Download { name, kind: media_type, text }])
}

/// The recorded frames from the beginning up to `end`, one for each moment.
fn frames_until(timeline: &Timeline, end: Millis) -> impl Iterator<Item = &Rc<Frame>> {
    let next = |frame: &&Rc<Frame>| timeline.frame_at(timeline.next_frame_time(frame.at)?);
    let frames = std::iter::successors(timeline.frame_at(Millis::ZERO), next);
    frames.take_while(move |frame| frame.at <= end)
}
