//! The layout of one chart: its scale, the paths of its lines, its legend and its text alternative.

use std::cmp::Reverse;
use std::fmt::Write as _;

use sim::monitor::AlertValue;
use sim::sorted::StableSort;
use text::text;
use tool_output::alerts::format_alert_value;

use super::Window;
use crate::Lang;

/// The width of a chart's drawing.
pub const WIDTH: u64 = 480;
/// The height of a chart's drawing.
pub const HEIGHT: u64 = 100;
/// The number of line styles, and so the most lines in a chart: no two lines may look alike.
const MAX_LINES: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    /// The title of the panel in Grafana, which is not translated.
    pub title: &'static str,
    /// The meaning of the chart, in a few translated words.
    pub meaning: &'static str,
    /// The value at its upper edge. The lower edge is 0.
    pub top: String,
    /// Its lines, in the order of the legend.
    pub lines: Vec<ChartLine>,
    /// An addition to the legend: that there are no data, or how many lines are left out.
    pub note: Option<String>,
    /// The text alternative, for screen readers.
    pub alt_text: String,
}

impl Chart {
    /// Whether it has no line, because it has no data or only zeros.
    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChartLine {
    pub label: String,
    /// The line's last value, or a dash if the last sample has none.
    pub last_value: String,
    /// An SVG path within [`WIDTH`] and [`HEIGHT`], with gaps where samples have no value.
    pub path: String,
    /// The index of the line's color and dash pattern, below `MAX_LINES`.
    pub style: usize,
}

/// The values of one metric, one for each sample of a window.
pub(super) struct Series {
    pub(super) label: String,
    pub(super) values: Vec<Option<u64>>,
    /// Whether the series gets no line as long as all its values are 0.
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
        self.highest().is_some_and(|highest| highest > 0 || !self.hides_zero)
    }
}

/// A chart's data, before its layout.
pub(super) struct ChartData {
    pub(super) title: &'static str,
    /// The key of [`Chart::meaning`].
    pub(super) meaning: &'static str,
    pub(super) unit: fn(u64) -> AlertValue,
    pub(super) series: Vec<Series>,
}

impl ChartData {
    /// Lays out the chart: scales its lines, and writes its legend and its text alternative.
    pub(super) fn lay_out(self, window: &Window, lang: Lang) -> Chart {
        let format_value = |value: Option<u64>| {
            value.map_or("–".into(), |value| format_alert_value((self.unit)(value)))
        };
        let (shown, left_out) = self.select_series();
        let highest_value = shown.iter().filter_map(|(_, series)| series.highest()).max();
        let top = round_up(highest_value.unwrap_or(0));

        // Each series becomes a line, and a sentence of the text alternative.
        let mut lines = Vec::new();
        let mut sentences = Vec::new();
        for (style, series) in shown {
            let label = series.label.clone();
            let now = format_value(series.last());
            let lowest = format_value(series.lowest());
            let highest = format_value(series.highest());
            sentences.push(text!(lang, "chart-line", label, now, lowest, highest));
            lines.push(ChartLine {
                label,
                last_value: now,
                path: svg_path(window, series, top),
                style,
            });
        }

        // The note tells "no data" from "all values are 0", which both give an empty chart.
        let note = if self.series.iter().all(|series| series.last().is_none()) {
            Some(lang.text("chart-no-data").to_owned())
        } else if lines.is_empty() {
            Some(lang.text("chart-all-zero").to_owned())
        } else if left_out > 0 {
            Some(text!(lang, "monitoring-more", more = left_out))
        } else {
            None
        };
        sentences.extend(note.clone());

        // The text stands in for an empty chart, whose title alone does not say what it counts.
        let meaning = lang.text(self.meaning);
        let heading = if lines.is_empty() {
            format!("{} ({meaning})", self.title)
        } else {
            self.title.to_owned()
        };

        Chart {
            title: self.title,
            meaning,
            top: format_value(Some(top)),
            lines,
            note,
            alt_text: format!("{heading}: {}", sentences.join("; ")),
        }
    }

    /// Selects the series that get a line. Returns each with the index of its style, and the number
    /// of series that were left out for lack of styles.
    fn select_series(&self) -> (Vec<(usize, &Series)>, usize) {
        let mut shown: Vec<(usize, &Series)> =
            self.series.iter().enumerate().filter(|(_, series)| series.is_shown()).collect();
        // With few series, each keeps its own index as its style, whichever others are hidden.
        if self.series.len() <= MAX_LINES {
            return (shown, 0);
        }

        // With too many series, keep those that have strayed furthest from the current average.
        let last_values = shown.iter().filter_map(|(_, series)| series.last());
        let average = last_values.clone().sum::<u64>() / last_values.count().max(1) as u64;
        let largest_deviation = |series: &Series| {
            series.values.iter().flatten().map(|value| value.abs_diff(average)).max()
        };
        shown.stable_sort_by_cached_key(|(_, series)| Reverse(largest_deviation(series)));

        let left_out = shown.len().saturating_sub(MAX_LINES);
        let selected = shown.into_iter().map(|(_, series)| series).take(MAX_LINES);
        (selected.enumerate().collect(), left_out)
    }
}

/// The next round number, for the upper edge of a chart: 10, 15, 20, 25, 30, 40, 50 and so on.
fn round_up(highest: u64) -> u64 {
    let highest = highest.max(1);
    let power = 10_u64.pow(highest.ilog10());
    highest.next_multiple_of(if highest < 3 * power { power.div_ceil(2) } else { power })
}

/// The SVG path through a series' values, in a chart whose upper edge has the value `top`. A single
/// value between two gaps is drawn as a dot.
fn svg_path(window: &Window, series: &Series, top: u64) -> String {
    let (from, to) = window.span();
    let mut path = String::new();
    let mut is_in_gap = true;
    for (sample, value) in window.samples.iter().zip(&series.values) {
        if let Some(value) = value {
            let x = sample.at.since(from) * WIDTH / to.since(from);
            let y = HEIGHT - value * HEIGHT / top;
            // `h0` is a segment of length 0, which is visible even if no further point follows.
            let _ = if is_in_gap { write!(path, "M{x} {y}h0") } else { write!(path, "L{x} {y}") };
        }
        is_in_gap = value.is_none();
    }
    path
}
