//! The timeline, a slider over an SVG track. The track has a row of bars per cluster that show when
//! writes succeeded and failed, and in the lab also markers, bookmarks and branches. Long quiet
//! periods are compressed, so a *position* on the timeline is not proportional to time.

use std::fmt::Write as _;

use sim::Millis;
use text::rough_duration;
use view::Lang;
use view::state::timeline::{MarkerKind, Timeline, TimelineMarker};
use view::state::write_bars::{WriteBar, do_writes_succeed_at, write_bars};
use view::words::clock::Elapsed;
use yew::{Callback, Html, Properties, classes, component, html};

use super::send_if_some;
use crate::effects;
use crate::model::choices::screen::LayoutMode;
use crate::model::runs::bookmarks::Bookmark;
use crate::model::runs::branches::BranchRow;
use crate::model::{Model, Msg, SeekTarget};

/// The track's width in tenths of an SVG unit, however long the run is.
const WIDTH_IN_TENTHS: u64 = 10_000;

/// The track, and over it the range input that moves the shown moment.
pub(crate) fn timeline_slider(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let timeline = model.runs.on_screen().timeline();
    let position = timeline.position_of(model.shown_at());
    let length = timeline.length();
    let oninput = send_if_some(send, |event: yew::InputEvent| {
        effects::target_value(&event)
            .parse()
            .ok()
            .map(|position| Msg::Seek(SeekTarget::SliderPosition(position)))
    });
    let shown = model.shown_clusters();
    let region = model.timeline_region();
    let writes_row = |(row, &cluster): (usize, &usize)| {
        let bars = write_bars(timeline, cluster, region);
        html! { <Writes {bars} {cluster} {row} rows={shown.len()} /> }
    };
    // The thumb hides the bar of the shown moment. Just after an outage, that is the only green
    // one, so the thumb is green in its place.
    let do_writes_succeed = shown
        .iter()
        .all(|cluster| do_writes_succeed_at(timeline, *cluster, region, model.shown_at()));
    let bookmarks = &model.runs.on_screen().bookmarks;
    html! {
        <div class="time-line">
            <svg class="track" viewBox="0 0 1000 34" preserveAspectRatio="none" aria-hidden="true">
                { for shown.iter().enumerate().map(writes_row) }
                { for timeline.waits().map(|wait| {
                    quiet_period_line(wait.from, wait.to, timeline, lang)
                }) }
                if model.mode == LayoutMode::Lab {
                    { for model.branch_rows().iter().map(|row| branch_fork(row, timeline)) }
                    { for timeline.markers().iter().map(|mark| marker_line(mark, timeline)) }
                    { for bookmarks.iter().map(|bookmark| bookmark_flag(bookmark, timeline)) }
                }
            </svg>
            <input type="range" min="0" max={length.max(1).to_string()} step="1"
                value={position.to_string()} {oninput} data-testid="scrubber"
                class={classes!(do_writes_succeed.then_some("writes-succeed"))}
                aria-label={lang.text("time-line")}
                aria-valuetext={Elapsed(model.shown_at()).to_string()} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct WritesProps {
    bars: Vec<WriteBar>,
    cluster: usize,
    /// The index of this cluster's row among the `rows` that are shown.
    row: usize,
    rows: usize,
}

/// One cluster's row of bars: green while writes succeeded, red while they failed, and gray while
/// there were none. A bar with both is half of each.
#[component]
fn Writes(WritesProps { bars, cluster, row, rows }: &WritesProps) -> Html {
    const ALL_ROWS_HEIGHT: u64 = 36;
    const ROW_GAP: u64 = 2;
    let height = ALL_ROWS_HEIGHT / *rows as u64 - ROW_GAP;
    let top = *row as u64 * (height + ROW_GAP);

    // All bars of one color are one SVG path.
    let mut succeeded = String::new();
    let mut failed = String::new();
    let mut none = String::new();
    for (index, bar) in (0_u64..).zip(bars) {
        // A bar is 7 units wide, in a slot of 10.
        let add_rect = |path: &mut String, top: u64, height: u64| {
            let _ = write!(path, "M{} {top}h7v{height}h-7z", 10 * index + 1);
        };
        // The height differs, too: full for failures, 3/4 for successes, and 1/4 for no writes.
        match (bar.has_succeeded, bar.has_failed) {
            (true, true) => {
                add_rect(&mut failed, top, height / 2);
                add_rect(&mut succeeded, top + height / 2, height - height / 2);
            }
            (true, false) => add_rect(&mut succeeded, top + height / 4, height - height / 4),
            (false, true) => add_rect(&mut failed, top, height),
            (false, false) => add_rect(&mut none, top + height - height / 4, height / 4),
        }
    }
    html! {
        <g data-testid={format!("writes-{cluster}")}>
            <path class="writes-ok" d={succeeded} />
            <path class="writes-failed" d={failed} />
            <path class="writes-none" d={none} />
        </g>
    }
}

/// A moment's distance from the track's left end, in tenths of an SVG unit.
fn x_in_tenths(moment: Millis, timeline: &Timeline) -> u64 {
    WIDTH_IN_TENTHS * timeline.position_of(moment) / timeline.length().max(1)
}

/// A moment's x coordinate on the track, with one decimal.
fn x_coordinate(moment: Millis, timeline: &Timeline) -> String {
    let tenths = x_in_tenths(moment, timeline);
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// A vertical line at a marker's moment. Its class and height show the marker's kind.
fn marker_line(marker: &TimelineMarker, timeline: &Timeline) -> Html {
    let x = x_coordinate(marker.at, timeline);
    // A line starts at `top` and ends at the track's baseline, so a smaller `top` is taller.
    let (class, top) = match marker.kind {
        MarkerKind::Command => ("tick command", "6"),
        MarkerKind::Refusal => ("tick refusal", "6"),
        MarkerKind::Failure => ("tick failure", "10"),
        MarkerKind::Divergence => ("tick divergence", "0"),
    };
    html! { <line {class} x1={x.clone()} x2={x} y1={top} y2="30" /> }
}

/// A dotted line under a long quiet period, to show that it is not drawn to scale.
fn quiet_period_line(from: Millis, to: Millis, timeline: &Timeline, lang: Lang) -> Html {
    let (from_x, to_x) = (x_coordinate(from, timeline), x_coordinate(to, timeline));
    let title = format!("{} {}", lang.text("quiet-for"), rough_duration(to.since(from)));
    html! {
        <line class="wait" x1={from_x} x2={to_x} y1="37" y2="37"><title>{ title }</title></line>
    }
}

/// A small fork at the moment where another branch of the run begins.
fn branch_fork(row: &BranchRow, timeline: &Timeline) -> Html {
    if row.is_shown {
        return Html::default();
    }
    // The fork is 15 units (150 tenths) wide, so it starts at least that far from the right end.
    let left = x_in_tenths(row.forks_at, timeline).min(WIDTH_IN_TENTHS - 150) / 10;
    let d = format!("M{left} 18 L{} 32 H{}", left + 8, left + 15);
    html! { <path class="fork" {d} /> }
}

/// A small flag at a bookmark's moment.
fn bookmark_flag(bookmark: &Bookmark, timeline: &Timeline) -> Html {
    // The flag is 8 units wide, so its center stays 4 units from both ends of the 1000-unit track.
    let center = (x_in_tenths(bookmark.at, timeline) / 10).clamp(4, 996);
    let (left, right) = (center - 4, center + 4);
    let d = format!("M{left} 0 H{right} V12 L{center} 8 L{left} 12 Z");
    html! { <path class="flag" {d} /> }
}
