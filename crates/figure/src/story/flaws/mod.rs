//! Judges a story before it is published. A *flaw* is a line that says something which does not
//! happen. The editor, `figure` and `render` all ask [`StoryCheck`], so they cannot disagree.
//!
//! The check plays the story several times, and `play` is one such play. The parser finds the
//! mistakes of a dial: see [`Scenario::dial_mistake`].

mod play;

use scenario::{Run, Scenario, Step, Text};
use sim::Release;

use super::procedure::JqFilter;
use play::{CheckPlay, PlayPurpose};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryFlaw {
    /// The line number in the file, from 1.
    pub line: usize,
    pub kind: FlawKind,
    /// The release that has the flaw, unless all of the story's releases have it.
    pub only_in: Option<Release>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FlawKind {
    /// A TiUP command names another cluster than the first one did.
    OtherCluster { first: String, name: String },
    /// A command is refused, and no `check` line expects that.
    Refused { command: String, answer: Text },
    /// This `check` line is not met.
    UnmetCheck(String),
    /// This `check` line is about an answer that `--jq` filters, and the check has no jq.
    SkippedCheck(String),
    /// This condition of an `expect` section is not met.
    UnmetExpectation(String),
    /// A `look` line names a store, table or Region that does not exist.
    MissingSubject(Text),
    /// The `broken` or `whole` after a `look` line, with these words, contradicts the cluster.
    FalseVerdict(Text),
}

impl StoryFlaw {
    /// Whether the story cannot be published. A verdict is free text, and may be about something
    /// that the simulation does not judge, so its author has the last word.
    pub fn prevents_publishing(&self) -> bool {
        !matches!(self.kind, FlawKind::FalseVerdict(_) | FlawKind::SkippedCheck(_))
    }
}

/// The check of a story, which can be played in slices.
pub struct StoryCheck {
    /// First one for each release, in the story's order.
    plays: Vec<CheckPlay>,
}

impl StoryCheck {
    /// Without `jq`, the checks of an answer that `--jq` filters are reported as skipped.
    pub fn new(scenario: &Scenario, jq: Option<JqFilter>) -> StoryCheck {
        let mut purposes: Vec<PlayPurpose> =
            scenario.releases.into_iter().map(PlayPurpose::Release).collect();

        let has_verdict = |step: &Step| step.scenes.iter().any(|look| look.outcome.is_some());
        let is_comparison = scenario.releases.len() > 1;
        if is_comparison && scenario.steps.iter().any(|step| !step.optional && has_verdict(step)) {
            purposes.push(PlayPurpose::Comparison);
        }
        for (index, step) in scenario.steps.iter().enumerate() {
            if step.optional && has_verdict(step) {
                purposes.push(PlayPurpose::Cure(index));
            }
        }

        let plays = purposes.into_iter().map(|purpose| CheckPlay::new(scenario, purpose, jq));
        StoryCheck { plays: plays.collect() }
    }

    /// The run of the story in each of its releases, for a caller that observes them too.
    pub fn release_runs(&mut self) -> impl Iterator<Item = &mut Run> {
        let release_count = self.scenario().releases.len();
        self.plays.iter_mut().take(release_count).map(|play| &mut play.run)
    }

    fn scenario(&self) -> &Scenario {
        self.plays[0].run.scenario()
    }

    /// Plays at most `slice_ms` of simulated time. Returns the flaws, once all has been played.
    pub fn work_slice(&mut self, slice_ms: u64) -> Option<Vec<StoryFlaw>> {
        let Some(play) = self.plays.iter_mut().find(|play| !play.is_over) else {
            return Some(self.flaws());
        };
        play.work_slice(slice_ms);
        None
    }

    /// Plays all that is left, and returns the flaws.
    pub fn finish(&mut self) -> Vec<StoryFlaw> {
        loop {
            if let Some(flaws) = self.work_slice(sim::limits::MAX_RUN_MS) {
                return flaws;
            }
        }
    }

    /// The flaws of all plays. One that all releases share is listed once.
    fn flaws(&self) -> Vec<StoryFlaw> {
        let scenario = self.scenario();
        let found: Vec<StoryFlaw> = self.plays.iter().flat_map(CheckPlay::flaws).collect();
        let is_in_all_releases = |is_same: &dyn Fn(&StoryFlaw) -> bool| {
            let has_flaw = |release| {
                found.iter().any(|other| other.only_in == Some(release) && is_same(other))
            };
            scenario.releases.into_iter().all(has_flaw)
        };

        let mut flaws = cluster_name_flaws(scenario);
        for flaw in &found {
            // A story with `expect` lines for two releases is meant to show how they differ. So one
            // of them may refuse a command that the other accepts.
            let is_refusal = matches!(flaw.kind, FlawKind::Refused { .. });
            let is_same_refusal = |other: &StoryFlaw| {
                other.line == flaw.line && matches!(other.kind, FlawKind::Refused { .. })
            };
            if is_refusal
                && scenario.expectations.len() > 1
                && !is_in_all_releases(&is_same_refusal)
            {
                continue;
            }

            let mut listed = flaw.clone();
            if is_in_all_releases(&|other| other.line == flaw.line && other.kind == flaw.kind) {
                listed.only_in = None;
            }
            if !flaws.contains(&listed) {
                flaws.push(listed);
            }
        }
        flaws
    }
}

/// A flaw for each TiUP command that names a different cluster than the scenario's first did.
pub fn cluster_name_flaws(scenario: &Scenario) -> Vec<StoryFlaw> {
    let first = scenario.cluster_name.as_deref().unwrap_or_default();
    let mut flaws = Vec::new();
    for (line, name) in scenario.other_cluster_names() {
        let kind = FlawKind::OtherCluster { first: first.to_owned(), name: name.to_owned() };
        flaws.push(StoryFlaw { line, kind, only_in: None });
    }
    flaws
}
