//! The timeline, a slider over an SVG track. The track has a row of bars per cluster that show when
//! writes succeeded and failed, and in the lab also markers, bookmarks and branches. Long quiet
//! periods are compressed, so a *position* on the timeline is not proportional to time.

use std::fmt::Write as _;
use std::ops::Range;
use std::rc::Rc;

use text::rough_duration;
use view::Lang;
use view::state::timeline::MarkerKind;
use view::state::write_bars::{WriteBar, do_writes_succeed_at};
use view::words::clock::Elapsed;
use yew::{Callback, Html, classes, html};

use super::outage_labels::outage_labels;
use crate::components::send_if_some;
use crate::components::wrappers::memo::memo;
use crate::effects;
use page_model::Model;
use page_model::choices::screen::LayoutMode;
use page_model::messages::{Msg, SeekTarget};
use page_model::shown::track::{TRACK_WIDTH, TimelineTrack, x_on_track};

/// The track, and over it the range input that moves the shown moment.
pub(crate) fn timeline_slider(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let session = model.runs.on_screen();
    let timeline = session.timeline();
    let track = model.shown.track();
    let moment = model.runs.shown_at();
    let oninput = send_if_some(send, |event: yew::InputEvent| {
        let position = effects::target_value(&event).parse().ok()?;
        Some(Msg::Seek(SeekTarget::SliderPosition(position)))
    });
    let onkeydown = send_if_some(send, |event: yew::KeyboardEvent| {
        (event.key() == "Enter").then_some(Msg::Seek(SeekTarget::PreviousOutage))
    });
    let key_hint = (!track.outages.is_empty()).then(|| lang.text("cost-select-key"));
    // The thumb hides the bar of the shown moment. Just after an outage, that is the only green
    // one, so the thumb is green in its place.
    let mut clusters = track.rows.iter().map(|(cluster, _)| *cluster);
    let do_writes_succeed =
        clusters.all(|cluster| do_writes_succeed_at(timeline, cluster, track.region, moment));

    let mut lab_marks = None;
    if model.choices.mode == LayoutMode::Lab {
        let other_branches = model.state().branch_rows().into_iter().filter(|row| !row.is_shown);
        lab_marks = Some(LabMarks {
            forks: other_branches.map(|row| x_on_track(row.forks_at, timeline)).collect(),
            bookmarks: session.bookmarks.iter().map(|mark| x_on_track(mark.at, timeline)).collect(),
        });
    }
    html! {
        <div class="time-line">
            { memo(draw_track, TrackProps { track: track.clone(), lab_marks, lang }) }
            <input type="range" min="0" max={track.length.max(1).to_string()} step="1"
                value={timeline.position_of(moment).to_string()} {oninput} data-testid="scrubber"
                class={classes!(do_writes_succeed.then_some("writes-succeed"))}
                {onkeydown} aria-description={key_hint}
                aria-label={lang.text("time-line")} aria-valuetext={Elapsed(moment).to_string()} />
            { outage_labels(model, send) }
        </div>
    }
}

/// The x coordinates of the marks that only the lab draws, beside the track's markers.
#[derive(PartialEq)]
struct LabMarks {
    forks: Vec<u64>,
    bookmarks: Vec<u64>,
}

#[derive(PartialEq)]
struct TrackProps {
    track: Rc<TimelineTrack>,
    lab_marks: Option<LabMarks>,
    lang: Lang,
}

/// Each kind of mark has a list of its own, so that a new one replaces no element of another kind.
fn draw_track(TrackProps { track, lab_marks, lang }: &TrackProps) -> Html {
    let rows = track.rows.iter().enumerate();
    let rows = rows.map(|(row, (cluster, bars))| writes_row(*cluster, bars, row, track.rows.len()));
    let quiet_line = |(span, ms): &(Range<u64>, u64)| quiet_period_line(span, *ms, *lang);
    html! {
        <svg class="track" viewBox="0 0 1000 34" preserveAspectRatio="none" aria-hidden="true">
            <>{ for rows }</>
            <>{ for track.quiet_periods.iter().map(quiet_line) }</>
            if let Some(LabMarks { forks, bookmarks }) = lab_marks {
                <>{ for forks.iter().copied().map(branch_fork) }</>
                <>{ for track.markers.iter().enumerate().map(marker_line) }</>
                <>{ for bookmarks.iter().copied().map(bookmark_flag) }</>
            }
        </svg>
    }
}

/// One cluster's row of bars: green while writes succeeded, red while they failed, and gray while
/// there were none. A bar with both is half of each.
/// `row` is the index of this row among the `rows` that are shown.
fn writes_row(cluster: usize, bars: &[WriteBar], row: usize, rows: usize) -> Html {
    const ALL_ROWS_HEIGHT: u64 = 36;
    const ROW_GAP: u64 = 2;
    let height = ALL_ROWS_HEIGHT / rows as u64 - ROW_GAP;
    let top = row as u64 * (height + ROW_GAP);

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

/// An x coordinate of the track in SVG units, which are ten times as large.
fn in_svg_units(x: u64) -> String {
    format!("{}.{}", x / 10, x % 10)
}

/// A vertical line at a marker's moment. Its class and height show the marker's kind.
fn marker_line((index, &(kind, x)): (usize, &(MarkerKind, u64))) -> Html {
    let x = in_svg_units(x);
    // A line starts at `top` and ends at the track's baseline, so a smaller `top` is taller.
    let (class, top) = match kind {
        MarkerKind::Command => ("tick command", "6"),
        MarkerKind::Refusal => ("tick refusal", "6"),
        MarkerKind::Failure => ("tick failure", "10"),
        MarkerKind::Divergence => ("tick divergence", "0"),
    };
    html! { <line key={index} {class} x1={x.clone()} x2={x} y1={top} y2="30" /> }
}

/// A dotted line under a long quiet period, to show that it is not drawn to scale.
fn quiet_period_line(span: &Range<u64>, length_ms: u64, lang: Lang) -> Html {
    let (from_x, to_x) = (in_svg_units(span.start), in_svg_units(span.end));
    let title = format!("{} {}", lang.text("quiet-for"), rough_duration(length_ms));
    html! {
        <line class="wait" x1={from_x} x2={to_x} y1="37" y2="37"><title>{ title }</title></line>
    }
}

/// A small fork at the moment where another branch of the run begins.
fn branch_fork(x: u64) -> Html {
    // The fork is 15 units (150 tenths) wide, so it starts at least that far from the right end.
    let left = x.min(TRACK_WIDTH - 150) / 10;
    let d = format!("M{left} 18 L{} 32 H{}", left + 8, left + 15);
    html! { <path class="fork" {d} /> }
}

/// A small flag at a bookmark's moment.
fn bookmark_flag(x: u64) -> Html {
    // The flag is 8 units wide, so its center stays 4 units from both ends of the 1000-unit track.
    let center = (x / 10).clamp(4, 996);
    let (left, right) = (center - 4, center + 4);
    let d = format!("M{left} 0 H{right} V12 L{center} 8 L{left} 12 Z");
    html! { <path class="flag" {d} /> }
}
