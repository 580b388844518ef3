//! The *review* of a draft has the flaws that [`StoryCheck`] finds in it. An edit of words moves
//! lines, but changes no flaw, so the review outlasts it.

use course::author::StoryDraft;
use figure::story::flaws::{StoryCheck, StoryFlaw};
use scenario::Scenario;

/// The most simulated time in one slice of the check.
const SLICE_MS: u64 = 500;

pub(super) struct StoryReview {
    /// See [`StoryDraft::behavior_lines`].
    lines: Vec<(usize, String)>,
    progress: ReviewProgress,
}

enum ReviewProgress {
    NotBegun,
    Playing {
        check: StoryCheck,
        line_numbers_at_start: Vec<usize>,
    },
    /// Each flaw with the index of its line in `lines`.
    Done(Vec<(usize, StoryFlaw)>),
}

impl StoryReview {
    pub(super) fn new(draft: &StoryDraft) -> StoryReview {
        StoryReview { lines: draft.behavior_lines(), progress: ReviewProgress::NotBegun }
    }

    /// Follows an edit of the draft. The review begins again unless only words have changed.
    pub(super) fn follow_edit(&mut self, draft: &StoryDraft) {
        let lines = draft.behavior_lines();
        if !lines.iter().map(|(_, line)| line).eq(self.lines.iter().map(|(_, line)| line)) {
            self.progress = ReviewProgress::NotBegun;
        }
        self.lines = lines;
    }

    pub(super) fn is_done(&self) -> bool {
        matches!(self.progress, ReviewProgress::Done(_))
    }

    /// Plays a slice of the check. `scenario` is the parsed draft.
    pub(super) fn work_slice(&mut self, scenario: &Scenario) {
        match &mut self.progress {
            ReviewProgress::NotBegun => {
                let line_numbers_at_start = self.lines.iter().map(|(number, _)| *number).collect();
                // The page loads jq only for the console.
                let check = StoryCheck::new(scenario, None);
                self.progress = ReviewProgress::Playing { check, line_numbers_at_start };
            }
            ReviewProgress::Playing { check, line_numbers_at_start } => {
                let Some(flaws) = check.work_slice(SLICE_MS) else { return };
                let with_index = |flaw: StoryFlaw| {
                    (line_numbers_at_start.partition_point(|number| *number < flaw.line), flaw)
                };
                self.progress = ReviewProgress::Done(flaws.into_iter().map(with_index).collect());
            }
            ReviewProgress::Done(_) => {}
        }
    }

    /// The flaws, with the numbers that their lines have now. Empty until the review is done.
    pub(super) fn flaws(&self) -> Vec<StoryFlaw> {
        let ReviewProgress::Done(flaws) = &self.progress else { return Vec::new() };
        let renumbered = |(index, flaw): &(usize, StoryFlaw)| {
            let line = self.lines.get(*index).map_or(flaw.line, |(number, _)| *number);
            StoryFlaw { line, ..flaw.clone() }
        };
        flaws.iter().map(renumbered).collect()
    }
}
