//! Converts a comparison of releases into the plain data that pages render.
//!
//! A comparison is presented as yes-or-no *questions*, such as "Does the table stay writable?". A
//! *boundary* lies between two neighboring releases in which the run ends differently.

use scenario::Scenario;
use sim::Release;
use text::Lang;
use view::releases::{AnswerKind, AnswerView, BarView, ChangeView, QuestionView, RowView};

use super::question::avoided_from;
use super::{AnswerRow, Boundary, Comparison, HarmQuestion, ReleaseAnswer};

impl Comparison {
    /// All questions about a run of `scenario`, the main one first. `shown` are the releases on the
    /// screen: each gets a row, and the summaries are about the first.
    pub fn question_views(
        &self,
        scenario: &Scenario,
        shown: &[Release],
        lang: Lang,
    ) -> Vec<QuestionView> {
        let questions = self.questions(scenario);
        let mut views: Vec<QuestionView> =
            questions.iter().map(|question| question_view(question, shown, lang)).collect();

        // Only the main question shows "Fixed in". Under a question about another harm, it could
        // name the very release that has the story's bug, and read as advice to install it.
        for view in views.iter_mut().skip(1) {
            for row in &mut view.rows {
                row.fix = None;
                row.avoided = None;
            }
        }
        views
    }
}

/// One question with its table of answers. `shown` are the releases on the screen, of which the
/// summary and the advice are about the first.
fn question_view(question: &HarmQuestion<'_>, shown: &[Release], lang: Lang) -> QuestionView {
    let main_release = shown[0];
    let rows = question.rows(shown).into_iter().map(|row| row_view(row, lang));
    let groups = question.releases_by_answer().into_iter();
    let groups = groups.map(|(answer, releases)| (answer_view(answer, lang), releases));
    // The places where the answer changes from one release to the next.
    let boundaries = question.deciding_boundaries().into_iter();
    // If a fix of this harm was later reverted, the page links to the incident that shows why.
    let revert_incident = question.reverted_fix().map(|(_release, incident)| incident);

    QuestionView {
        text: question.text(lang),
        summary: question.summary(main_release, lang),
        revert_incident,
        common_harm: question.common_facts_sentence(lang),
        rows: rows.collect(),
        releases_by_answer: groups.collect(),
        changes: boundaries.map(|boundary| change_view(question, boundary, lang)).collect(),
        advises_upgrade: question.advised_upgrade(main_release).is_some(),
    }
}

pub(super) fn row_view(row: AnswerRow, lang: Lang) -> RowView {
    let bars = row.bars.iter().map(|bar| BarView {
        answer: answer_view(bar.answer, lang),
        span: bar.span(lang),
        newest: bar.last,
    });
    let avoided = row.fix.as_ref().and_then(|(fixed, _)| avoided_from(*fixed));
    RowView { name: lang.list(&row.names), bars: bars.collect(), fix: row.fix, avoided }
}

fn answer_view(answer: ReleaseAnswer, lang: Lang) -> AnswerView {
    let kind = match answer {
        ReleaseAnswer::Yes => AnswerKind::Yes,
        ReleaseAnswer::YesBut(_) | ReleaseAnswer::Reverted | ReleaseAnswer::Sometimes => {
            AnswerKind::Mixed
        }
        ReleaseAnswer::No | ReleaseAnswer::NoAnd(_) => AnswerKind::No,
        ReleaseAnswer::NotPlayable => AnswerKind::NotPlayable,
    };
    AnswerView { kind, symbol: answer.sign(), text: answer.text(lang) }
}

fn change_view(question: &HarmQuestion<'_>, boundary: &Boundary, lang: Lang) -> ChangeView {
    ChangeView {
        title: boundary.title(),
        effects: question.describe_change(boundary, lang),
        behaviors_heading: boundary.behaviors.heading(lang),
        behaviors: boundary.behaviors.describe_changes(boundary.from, boundary.to, lang),
    }
}
