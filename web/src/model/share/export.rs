//! One world at the moment that is shown, as a file for other programs.

use std::rc::Rc;

use figure::drawing;
use sim::Millis;
use view::export::itf::itf;
use view::export::mermaid::{last_drawn, mermaid};
use view::export::shiviz::shiviz;
use view::state::timeline::Frame;
use view::words::narration::Names;

use super::{ShareRequest, Shared, file_name};
use crate::model::Effect;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Export {
    Svg,
    /// The scene on the screen with its words, as a slide.
    Png,
    /// A sequence for documents.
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

    /// How its files end.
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

/// How long the stretch of a sequence is, in simulated milliseconds, up to the moment shown.
const STRETCH_MS: u64 = 120_000;

pub(super) fn export(what: Export, world: usize, shared: &Shared<'_>) -> ShareRequest {
    let (session, lang) = (&shared.runs.shown, shared.lang);
    let world = world.min(shared.frame.worlds.len() - 1);
    let letter = ["-a", "-b", "-c", "-d"][world % 4];
    let name = file_name(&session.scenario, &format!("{letter}{}", what.ending()));
    let (view, to) = (&shared.frame.worlds[world], shared.cursor.unwrap_or(shared.frame.at));
    let events = session.events(world);
    // A run that is being replayed has not had all of them yet.
    let events = &events[..view.events.min(events.len())];
    let names = Names::of(&view.tables);
    let title = &session.run().scenario().title;
    let release = session.knobs()[world].0.map_or("", sim::Release::name);
    let title = format!("{} · TiKV {release}", title.get(lang));
    let (kind, text) = match what {
        Export::Svg => ("image/svg+xml", drawing::export(view, &title, lang)),
        Export::Png => return ShareRequest::SaveSlide(name),
        Export::Mermaid => {
            let from = Millis(last_drawn(events).unwrap_or(to).0.saturating_sub(STRETCH_MS));
            let diagram = mermaid(events, from, to, &names, lang);
            ("text/plain", session.run().scenario().named(diagram))
        }
        Export::Itf => {
            let timeline = session.timeline();
            let next = |f: &&Rc<Frame>| timeline.next_after(f.at).and_then(|at| timeline.seek(at));
            let frames = std::iter::successors(timeline.seek(Millis::ZERO), next);
            let until = frames.take_while(|frame| frame.at <= to);
            ("application/json", itf(&title, until.map(|frame| &frame.worlds[world])))
        }
        Export::Shiviz => ("text/plain", shiviz(events, to, &names)),
    };
    ShareRequest::Effects(vec![Effect::Save { name, kind, text }])
}
