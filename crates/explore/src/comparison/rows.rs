//! The answers to a question as a table: a row for each LTS line, and a bar for neighbors that
//! answer alike.

use sim::Release;
use sim::sorted::SortedMap;
use text::Lang;
use view::words::knob;

use super::words::span;
use super::{Answer, Boundary, Question};

/// One LTS line, several that are alike, or a single release outside of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Such as `8.5` or `master`, the newest first.
    pub names: Vec<String>,
    pub bars: Vec<Bar>,
    /// The release of [`Question::fixed_in`], and the pull requests that are known to be its fix.
    pub fix: Option<(Release, Vec<&'static str>)>,
}

/// Neighbors in a line that give the same answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    pub answer: Answer,
    pub first: Release,
    pub last: Release,
}

impl Bar {
    /// Its patch releases: "8.5.5 to 8.5.8".
    pub fn span(&self, lang: Lang) -> String {
        span(self.first, self.last, lang)
    }
}

/// Whether a release always has a row. 5.4 counts as a line for upgrades, but long-term support
/// began with 6.1.
pub fn is_lts(release: &Release) -> bool {
    !release.is_interim() && *release != Release::V5_4_3
}

impl<'a> Question<'a> {
    /// The rows, the newest first. A release outside the LTS lines has one only if it is `shown`.
    pub fn rows(&self, shown: &[Release]) -> Vec<Row> {
        let mut releases = Release::ALL.to_vec();
        releases.retain(|release| is_lts(release) || shown.contains(release));

        let mut rows: Vec<Row> = Vec::new();
        let mut was_lts = false;
        for line in releases.chunk_by(|one, next| is_lts(one) && one.line() == next.line()).rev() {
            let name = line[0].line().unwrap_or(line[0].name()).to_owned();
            let alike = line.chunk_by(|one, next| self.answer(*one) == self.answer(*next));
            let bars = Vec::from_iter(alike.map(|releases| Bar {
                answer: self.answer(releases[0]),
                first: releases[0],
                last: releases[releases.len() - 1],
            }));
            if let Some(above) = rows.last_mut()
                && was_lts
                && is_lts(&line[0])
                && let ([theirs], [own]) = (&above.bars[..], &bars[..])
                && theirs.answer == own.answer
            {
                above.names.push(name);
            } else {
                let fix = self.fixed_in(line[0]).map(|fix| (fix, self.pull_requests(fix)));
                rows.push(Row { names: vec![name], bars, fix });
            }
            was_lts = is_lts(&line[0]);
        }
        rows
    }

    /// All releases by their answer, the good ones first.
    pub fn by_answer(&self) -> SortedMap<Answer, Vec<Release>> {
        let mut releases: SortedMap<Answer, Vec<Release>> = SortedMap::new();
        for release in Release::ALL {
            releases.entry(self.answer(release)).or_default().push(release);
        }
        releases
    }

    /// The boundaries that tell which behaviors decide the answer. One between two lines is left
    /// out if another has the same behaviors, since it only shows that a backport is missing.
    pub fn deciding(&self) -> Vec<&'a Boundary> {
        let (mut told, between): (Vec<&Boundary>, Vec<&Boundary>) = self
            .boundaries()
            .partition(|it| it.from.line().is_some() && it.from.line() == it.to.line());
        for boundary in between {
            if told.iter().all(|it| it.behaviors.knobs != boundary.behaviors.knobs) {
                told.push(boundary);
            }
        }
        told
    }

    fn pull_requests(&self, fix: Release) -> Vec<&'static str> {
        let mut sources = Vec::new();
        for Boundary { from, behaviors, .. } in self.boundaries().filter(|it| it.to == fix) {
            for behavior in &behaviors.knobs {
                let [before, after] = [*from, fix].map(|it| behavior.get(&it.knobs()));
                if let Some((source, value)) = knob::pull_request(*behavior, before, after)
                    && value == after
                    && !sources.contains(&source)
                {
                    sources.push(source);
                }
            }
        }
        sources
    }
}
