//! Exports one cluster, up to the shown moment, as a file for other programs.

use std::rc::Rc;

use figure::drawing;
use sim::Millis;
use view::export::itf::itf;
use view::export::mermaid::{last_drawn, mermaid};
use view::export::shiviz::shiviz;
use view::state::timeline::{Frame, Timeline};
use view::words::narration::Names;

use super::{ShareRequest, Shared, file_name};
use crate::model::Effect;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Export {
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

impl Export {
    /// All of them, in the order of the buttons.
    pub(crate) const ALL: [Export; 5] =
        [Export::Svg, Export::Png, Export::Mermaid, Export::Itf, Export::Shiviz];

    /// The suffix of its file names.
    pub(crate) fn ending(self) -> &'static str {
        match self {
            Export::Svg => ".svg",
            Export::Png => ".png",
            Export::Mermaid => ".mmd",
            Export::Itf => ".itf.json",
            Export::Shiviz => ".shiviz.log",
        }
    }
}

/// The simulated time that a sequence diagram covers, before the last event that it draws.
const STRETCH_MS: u64 = 120_000;

/// Returns the request that downloads the cluster at index `cluster` in this format.
pub(super) fn export(format: Export, cluster: usize, context: &Shared<'_>) -> ShareRequest {
    let session = &context.runs.shown;
    let lang = context.lang;
    let cluster = cluster.min(context.frame.worlds.len() - 1);
    let view = &context.frame.worlds[cluster];
    let shown_at = context.cursor.unwrap_or(context.frame.at);

    let letter = ["-a", "-b", "-c", "-d"][cluster % 4];
    let name = file_name(&session.scenario, &format!("{letter}{}", format.ending()));
    let release = session.knobs()[cluster].release;
    let release = release.map_or("", sim::Release::name);
    let title = format!("{} · TiKV {release}", session.run().scenario().title.get(lang));

    // A run that is being replayed may not have all of the view's events yet.
    let events = session.events(cluster);
    let events = &events[..view.events.min(events.len())];
    let names = Names::of(&view.tables);

    let (media_type, text) = match format {
        Export::Svg => ("image/svg+xml", drawing::export(view, &title, lang)),
        Export::Png => return ShareRequest::SaveSlide(name),
        Export::Mermaid => {
            let Millis(last_event_ms) = last_drawn(events).unwrap_or(shown_at);
            let start = Millis(last_event_ms.saturating_sub(STRETCH_MS));
            let diagram = mermaid(events, start, shown_at, &names, lang);
            ("text/plain", session.run().scenario().named(diagram))
        }
        Export::Itf => {
            let frames = frames_until(session.timeline(), shown_at);
            ("application/json", itf(&title, frames.map(|frame| &frame.worlds[cluster])))
        }
        Export::Shiviz => ("text/plain", shiviz(events, shown_at, &names)),
    };
    ShareRequest::Effects(vec![Effect::Save { name, kind: media_type, text }])
}

/// The recorded frames from the beginning up to `end`, one for each moment.
fn frames_until(timeline: &Timeline, end: Millis) -> impl Iterator<Item = &Rc<Frame>> {
    let next = |frame: &&Rc<Frame>| timeline.seek(timeline.next_after(frame.at)?);
    let frames = std::iter::successors(timeline.seek(Millis::ZERO), next);
    frames.take_while(move |frame| frame.at <= end)
}
