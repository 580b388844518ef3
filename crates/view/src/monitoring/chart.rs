//! The layout of one chart: its scale, the paths of its lines, its legend and its text alternative.

use std::cmp::Reverse;
use std::fmt::Write as _;

use sim::monitor::Reading;
use sim::sorted::Order;
use text::text;
use tool_output::alerts::with_unit;

use super::Window;
use crate::Lang;

/// The width of a chart's drawing.
pub const WIDTH: u64 = 480;
/// Its height.
pub const HEIGHT: u64 = 100;
/// The number of line styles. A chart has no more lines, so that each can be told from the others.
const STYLES: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    /// The title of the panel in Grafana, which is not translated.
    pub title: &'static str,
    /// Its subject, in a few words.
    pub meaning: &'static str,
    /// The value at its upper edge. The lower edge is 0.
    pub top: String,
    /// Its lines, in the order of the legend.
    pub lines: Vec<Line>,
    /// An addition to the legend: that there are no data, or how many lines are left out.
    pub note: Option<String>,
    /// The chart in words, for those who cannot see it.
    pub alternative: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub label: String,
    /// Its last value; a dash if the last sample has none.
    pub now: String,
    /// An SVG path within [`WIDTH`] and [`HEIGHT`], with gaps where samples have no value.
    pub path: String,
    /// The number of its color and dashes, below 8.
    pub style: usize,
}

/// The values of one metric, one for each sample of a window.
pub(super) struct Series {
    pub(super) label: String,
    pub(super) values: Vec<Option<u64>>,
    /// Whether it is left out as long as it has never been above 0.
    pub(super) hides_zero: bool,
}

impl Series {
    pub(super) fn hiding_zero(self) -> Series {
        Series { hides_zero: true, ..self }
    }

    fn highest(&self) -> Option<u64> {
        self.values.iter().flatten().copied().max()
    }

    fn lowest(&self) -> Option<u64> {
        self.values.iter().flatten().copied().min()
    }

    fn last(&self) -> Option<u64> {
        self.values.last().copied().flatten()
    }

    fn is_shown(&self) -> bool {
        self.highest().is_some_and(|highest| 0 < highest || !self.hides_zero)
    }
}

/// A chart before its layout.
pub(super) struct Panel {
    pub(super) title: &'static str,
    /// The key of [`Chart::meaning`].
    pub(super) meaning: &'static str,
    pub(super) unit: fn(u64) -> Reading,
    pub(super) series: Vec<Series>,
}

impl Panel {
    pub(super) fn draw(self, window: &Window, lang: Lang) -> Chart {
        let value =
            |value: Option<u64>| value.map_or("–".into(), |it| with_unit((self.unit)(it)));
        let (shown, left_out) = self.shown();
        let top = round_up(shown.iter().filter_map(|(_, it)| it.highest()).max().unwrap_or(0));
        let (mut lines, mut sentences) = (Vec::new(), Vec::new());
        for (style, series) in shown {
            let (label, now) = (series.label.clone(), value(series.last()));
            let (lowest, highest) = (value(series.lowest()), value(series.highest()));
            sentences.push(text!(lang, "chart-line", label, now, lowest, highest));
            lines.push(Line { label, now, path: path(window, series, top), style });
        }
        // A metric that nobody exports must not look like a count of 0.
        let note = if self.series.iter().all(|series| series.last().is_none()) {
            Some(lang.text("chart-no-data").to_owned())
        } else if lines.is_empty() {
            Some(lang.text("chart-all-zero").to_owned())
        } else if 0 < left_out {
            Some(text!(lang, "monitoring-more", more = left_out))
        } else {
            None
        };
        sentences.extend(note.clone());
        Chart {
            title: self.title,
            meaning: lang.text(self.meaning),
            top: value(Some(top)),
            lines,
            note,
            alternative: format!("{}: {}", self.title, sentences.join("; ")),
        }
    }

    /// The series that get a line, each with its style, and the number of those left out.
    fn shown(&self) -> (Vec<(usize, &Series)>, usize) {
        let mut shown: Vec<(usize, &Series)> =
            self.series.iter().enumerate().filter(|(_, series)| series.is_shown()).collect();
        if self.series.len() <= STYLES {
            return (shown, 0);
        }
        // Of many stores, those stay that have been furthest from what is usual now.
        let lasts = shown.iter().filter_map(|(_, series)| series.last());
        let usual = lasts.clone().sum::<u64>() / lasts.count().max(1) as u64;
        let distance = |series: &Series| {
            series.values.iter().flatten().map(|value| value.abs_diff(usual)).max()
        };
        shown.order_by_cached_key(|(_, series)| Reverse(distance(series)));
        let left_out = shown.len().saturating_sub(STYLES);
        (shown.into_iter().map(|(_, series)| series).take(STYLES).enumerate().collect(), left_out)
    }
}

/// The next round number, for the upper edge of a chart.
fn round_up(highest: u64) -> u64 {
    let highest = highest.max(1);
    let power = 10_u64.pow(highest.ilog10());
    highest.next_multiple_of(if highest < 3 * power { power.div_ceil(2) } else { power })
}

/// The line through a series' values. A single value between two gaps is drawn as a dot.
fn path(window: &Window, series: &Series, top: u64) -> String {
    let (from, to) = window.span();
    let (mut path, mut is_in_gap) = (String::new(), true);
    for (sample, value) in window.samples.iter().zip(&series.values) {
        if let Some(value) = value {
            let x = sample.at.since(from) * WIDTH / to.since(from);
            let y = HEIGHT - value * HEIGHT / top;
            let _ = if is_in_gap { write!(path, "M{x} {y}h0") } else { write!(path, "L{x} {y}") };
        }
        is_in_gap = value.is_none();
    }
    path
}
