//! The time line, to be scrubbed: the writes that succeeded and failed in each release, and in the
//! lab also its marks, bookmarks and branches.

use std::fmt::Write as _;

use sim::Millis;
use sim::ids::SECOND;
use text::roughly;
use view::Lang;
use view::guide::Health;
use view::state::timeline::{Mark, MarkKind, Timeline};
use view::words::clock::Elapsed;
use yew::{Callback, Html, Properties, component, html};

use super::when;
use crate::effects;
use crate::model::history::{Bookmark, BranchRow};
use crate::model::{Mode, Model, Msg, Seek};

/// The time line is drawn over so many tenths of a unit, whatever its length.
const TENTHS: u64 = 10_000;

/// The number of bars across the line.
const BARS: u64 = 100;

pub(crate) fn time_line(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let timeline = model.runs.on_screen().timeline();
    let place = timeline.place(model.shown_at());
    let length = timeline.length();
    let oninput = when(send, |event: yew::InputEvent| {
        effects::value_of(&event).parse().ok().map(|place| Msg::Seek(Seek::Place(place)))
    });
    let shown = model.shown_worlds();
    let strip = |(row, &world): (usize, &usize)| {
        html! { <Writes bars={bars(timeline, world)} {world} {row} rows={shown.len()} /> }
    };
    let bookmarks = &model.runs.on_screen().bookmarks;
    html! {
        <div class="time-line">
            <svg class="track" viewBox="0 0 1000 34" preserveAspectRatio="none" aria-hidden="true">
                { for shown.iter().enumerate().map(strip) }
                { for timeline.waits().map(|wait| gap(wait.from, wait.to, timeline, lang)) }
                if model.mode == Mode::Lab {
                    { for model.branch_rows().iter().map(|row| fork(row, timeline)) }
                    { for timeline.marks().iter().map(|mark| tick(mark, timeline)) }
                    { for bookmarks.iter().map(|bookmark| flag(bookmark, timeline)) }
                }
            </svg>
            <input type="range" min="0" max={length.max(1).to_string()} step="1"
                value={place.to_string()} {oninput} data-testid="scrubber"
                aria-label={lang.text("time-line")}
                aria-valuetext={Elapsed(model.shown_at()).to_string()} />
        </div>
    }
}

/// Whether any write succeeded in the time of a bar, and whether any failed.
type Bar = (bool, bool);

fn bars(timeline: &Timeline, world: usize) -> Vec<Bar> {
    let frames = timeline.frames();
    // The index of the first recorded view at or after the left edge of a bar.
    let frame_at = |bar: u64| {
        let moment = timeline.at_place(timeline.length() * bar / BARS).unwrap_or_default();
        frames.partition_point(|frame| frame.at < moment).min(frames.len() - 1)
    };
    let bar = |bar: u64| {
        let end = frame_at(bar + 1);
        // A bar covers at least a second, or it could fall between two writes.
        let before = frames.partition_point(|frame| frame.at.after(SECOND) <= frames[end].at);
        let start = frame_at(bar).min(before.saturating_sub(1));
        let [first, last] = [start, end].map(|at| frames[at].worlds[world].requests);
        // A write that waits for a leader has not been counted as refused yet.
        let is_out = frames[end].worlds[world].findings.health == Health::Unavailable;
        let has_succeeded = first.answered < last.answered;
        (has_succeeded, first.refused < last.refused || is_out && !has_succeeded)
    };
    (0..BARS).map(bar).collect()
}

#[derive(PartialEq, Properties)]
struct WritesProps {
    bars: Vec<Bar>,
    world: usize,
    /// Its place among the rows of the clusters that are shown.
    row: usize,
    rows: usize,
}

/// One cluster's row of bars: green while writes succeeded, red while they failed, and gray while
/// there were none. A bar with both is half of each.
#[component]
fn Writes(WritesProps { bars, world, row, rows }: &WritesProps) -> Html {
    let height = 36 / *rows as u64 - 2;
    let top = *row as u64 * (height + 2);
    let mut paths = [String::new(), String::new(), String::new()];
    let mut add = |path: usize, bar: u64, top: u64, height: u64| {
        let _ = write!(paths[path], "M{} {top}h7v{height}h-7z", 10 * bar + 1);
    };
    for (bar, writes) in (0..).zip(bars) {
        match writes {
            (true, true) => {
                add(1, bar, top, height / 2);
                add(0, bar, top + height / 2, height - height / 2);
            }
            (true, false) => add(0, bar, top + height / 4, height - height / 4),
            (false, true) => add(1, bar, top, height),
            (false, false) => add(2, bar, top + height - height / 4, height / 4),
        }
    }
    let [succeeded, failed, none] = paths;
    html! {
        <g data-testid={format!("writes-{world}")}>
            <path class="writes-ok" d={succeeded} />
            <path class="writes-failed" d={failed} />
            <path class="writes-none" d={none} />
        </g>
    }
}

fn share(place: u64, length: u64) -> String {
    let tenths = TENTHS * place / length.max(1);
    format!("{}.{}", tenths / 10, tenths % 10)
}

fn x(moment: Millis, timeline: &Timeline) -> String {
    share(timeline.place(moment), timeline.length())
}

fn tick(mark: &Mark, timeline: &Timeline) -> Html {
    let x = x(mark.at, timeline);
    let (class, top) = match mark.kind {
        MarkKind::Command => ("tick command", "6"),
        MarkKind::Refusal => ("tick refusal", "6"),
        MarkKind::Failure => ("tick failure", "10"),
        MarkKind::Divergence => ("tick divergence", "0"),
    };
    html! { <line {class} x1={x.clone()} x2={x} y1={top} y2="30" /> }
}

/// A long wait is underlined with dots, since it is not drawn to scale.
fn gap(from: Millis, to: Millis, timeline: &Timeline, lang: Lang) -> Html {
    let (from_x, to_x) = (x(from, timeline), x(to, timeline));
    let title = format!("{} {}", lang.text("quiet-for"), roughly(to.since(from)));
    html! {
        <line class="wait" x1={from_x} x2={to_x} y1="37" y2="37"><title>{ title }</title></line>
    }
}

fn fork(row: &BranchRow, timeline: &Timeline) -> Html {
    if row.is_shown {
        return Html::default();
    }
    let tenths = TENTHS * timeline.place(row.from) / timeline.length().max(1);
    let from = tenths.min(TENTHS - 150) / 10;
    let d = format!("M{from} 18 L{} 32 H{}", from + 8, from + 15);
    html! { <path class="fork" {d} /> }
}

fn flag(bookmark: &Bookmark, timeline: &Timeline) -> Html {
    let tenths = TENTHS * timeline.place(bookmark.at) / timeline.length().max(1);
    let left = (tenths / 10).clamp(4, 996);
    let d = format!("M{} 0 H{} V12 L{left} 8 L{} 12 Z", left - 4, left + 4, left - 4);
    html! { <path class="flag" {d} /> }
}
