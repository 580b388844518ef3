//! Shows the answer for the user's own line of releases on the terminal, while the other lines are
//! still being played.

use std::sync::Once;

use explore::{Comparison, ExploreProgress, Host, ProvisionalComparison};
use scenario::Scenario;
use sim::Release;
use view::Lang;

use crate::comparison_output::wrapped;
use crate::cores::ParallelHost;

/// A [`ParallelHost`] that also prints the first provisional answer.
pub(super) struct ComparisonHost<'a> {
    cores: ParallelHost,
    scenario: &'a Scenario,
    user_release: Release,
    first_answer: Once,
}

impl<'a> ComparisonHost<'a> {
    pub(super) fn new(scenario: &'a Scenario, user_release: Release) -> Self {
        ComparisonHost {
            cores: ParallelHost::new(),
            scenario,
            user_release,
            first_answer: Once::new(),
        }
    }

    fn print_answer(&self, own_line: &Comparison) {
        let lang = Lang::En;
        let provisional = ProvisionalComparison::new(own_line.clone());
        let question = provisional.question_view(self.scenario, &[self.user_release], lang);

        let label = lang.text("releases-provisional");
        let mut text = format!("{label} {}\n{}\n", question.text, question.summary);
        for bar in question.rows.iter().flat_map(|row| &row.bars) {
            text += &format!("    {} {}: {}\n", bar.answer.symbol, bar.answer.text, bar.span);
        }
        text += lang.text("releases-provisional-note");
        self.cores.progress_line().print_above(&format!("{}\n", wrapped(&text, "", "")));
    }
}

impl Host for ComparisonHost<'_> {
    fn map<J: Sync, R: Send>(&self, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
        self.cores.map(jobs, work)
    }

    fn report_progress(&self, progress: ExploreProgress<'_>) {
        if let ExploreProgress::LinePlayed(played) = progress {
            self.first_answer.call_once(|| self.print_answer(played));
        }
        self.cores.report_progress(progress);
    }
}
