//! The answers to a question as a table: a row for each LTS line (a release series, such as 8.5),
//! and in it a bar for consecutive releases with the same answer. A *boundary* lies between two
//! neighboring releases whose outcomes differ.

use sim::Release;
use sim::sorted::SortedMap;
use text::Lang;

use super::words::format_span;
use super::{Boundary, HarmQuestion, ReleaseAnswer};
use crate::DecidingBehaviors;
use crate::deciding::pull_requests_gained;

/// One LTS line, several lines with the same answer, or a single release outside the LTS lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerRow {
    /// Such as `8.5` or `master`, the newest first.
    pub names: Vec<String>,
    pub bars: Vec<AnswerBar>,
    /// The release of [`HarmQuestion::fixed_in`], and the pull requests that are known to be its
    /// fix.
    pub fix: Option<(Release, Vec<&'static str>)>,
}

/// Consecutive releases of a line that give the same answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerBar {
    pub answer: ReleaseAnswer,
    pub first: Release,
    pub last: Release,
}

impl AnswerBar {
    /// Its patch releases: "8.5.5 to 8.5.8".
    pub fn span(&self, lang: Lang) -> String {
        format_span(self.first, self.last, lang)
    }
}

/// Whether a release always has a row. 5.4 counts as a line for upgrades, but long-term support
/// began with 6.1.
pub fn is_lts(release: &Release) -> bool {
    !release.is_interim() && *release != Release::V5_4_3
}

/// Whether all releases in the bars of two rows give the same answer.
fn have_one_answer(bars: &[AnswerBar], other_bars: &[AnswerBar]) -> bool {
    matches!((bars, other_bars), ([bar], [other]) if bar.answer == other.answer)
}

/// Whether the same release behaviors decide both boundaries.
fn have_same_cause(boundary: &Boundary, other: &Boundary) -> bool {
    let DecidingBehaviors { behaviors, .. } = &boundary.behaviors;
    let DecidingBehaviors { behaviors: other_behaviors, .. } = &other.behaviors;
    behaviors == other_behaviors
}

impl<'a> HarmQuestion<'a> {
    /// The rows, newest first. A release outside the LTS lines gets a row only if it is in `shown`.
    pub fn rows(&self, shown: &[Release]) -> Vec<AnswerRow> {
        let mut releases = Release::ALL.to_vec();
        releases.retain(|release| is_lts(release) || shown.contains(release));
        if self.is_provisional {
            releases.retain(|release| self.comparison.group(*release).is_some());
        }

        let is_same_lts_line =
            |release: &Release, next: &Release| is_lts(release) && release.line() == next.line();
        let mut rows: Vec<AnswerRow> = Vec::new();
        let mut is_previous_row_lts = false;
        for line in releases.chunk_by(is_same_lts_line).rev() {
            let oldest = line[0];
            let name = oldest.line().unwrap_or(oldest.name()).to_owned();
            let bars = self.bars(line);

            // Adjacent LTS lines share a row if all of their releases give the same answer.
            let are_both_lts = is_previous_row_lts && is_lts(&oldest);
            if are_both_lts
                && let Some(above) = rows.last_mut()
                && have_one_answer(&above.bars, &bars)
            {
                above.names.push(name);
            } else {
                let fix = self.fixed_in(oldest).map(|fix| (fix, self.pull_requests(fix)));
                rows.push(AnswerRow { names: vec![name], bars, fix });
            }
            is_previous_row_lts = is_lts(&oldest);
        }
        rows
    }

    /// Divides the releases of a line into bars, one for each change of the answer.
    fn bars(&self, line: &[Release]) -> Vec<AnswerBar> {
        let chunks = line.chunk_by(|release, next| self.answer(*release) == self.answer(*next));
        let bar = |releases: &[Release]| AnswerBar {
            answer: self.answer(releases[0]),
            first: releases[0],
            last: releases[releases.len() - 1],
        };
        chunks.map(bar).collect()
    }

    /// All releases by their answer, the good ones first.
    pub fn releases_by_answer(&self) -> SortedMap<ReleaseAnswer, Vec<Release>> {
        let mut releases: SortedMap<ReleaseAnswer, Vec<Release>> = SortedMap::new();
        for release in Release::ALL {
            releases.entry(self.answer(release)).or_default().push(release);
        }
        releases
    }

    /// The boundaries that show which behaviors decide the answer: all within a line, and those
    /// between two lines that have a cause of their own.
    ///
    /// A fix that was backported to an older line can be missing again in the first release of the
    /// next line. That makes a boundary between the lines, which would only repeat the same
    /// behaviors.
    pub fn deciding_boundaries(&self) -> Vec<&'a Boundary> {
        let is_within_line = |boundary: &&Boundary| {
            boundary.from.line().is_some() && boundary.from.line() == boundary.to.line()
        };
        let (mut deciding, between_lines): (Vec<&Boundary>, Vec<&Boundary>) =
            self.boundaries().partition(is_within_line);
        for boundary in between_lines {
            if !deciding.iter().any(|listed| have_same_cause(listed, boundary)) {
                deciding.push(boundary);
            }
        }
        deciding
    }

    /// The pull requests that brought the deciding behaviors into the release `fix`, each once.
    fn pull_requests(&self, fix: Release) -> Vec<&'static str> {
        let mut sources = Vec::new();
        for boundary in self.boundaries().filter(|boundary| boundary.to == fix) {
            let DecidingBehaviors { behaviors, .. } = &boundary.behaviors;
            for behavior in behaviors {
                for source in pull_requests_gained(*behavior, boundary.from, fix) {
                    if !sources.contains(&source) {
                        sources.push(source);
                    }
                }
            }
        }
        sources
    }
}
