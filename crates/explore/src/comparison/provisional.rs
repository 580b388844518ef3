//! The answer that is shown while a comparison is still running.
//!
//! It rests on one seed and on some of the releases. So it names no fix, advises no upgrade, and
//! says nothing about the releases that are still to be played.

use scenario::Scenario;
use sim::Release;
use text::Lang;
use view::releases::QuestionView;

use super::question::facts_asked_about;
use super::question_views::row_view;
use super::{AnswerRow, Comparison, HarmQuestion};

/// The lines of releases that have been played so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProvisionalComparison {
    /// The user's own line alone decides the question, so that it stays while the chart fills.
    own_line: Comparison,
    played: Comparison,
}

impl ProvisionalComparison {
    /// Begins with the first [`LinePlayed`](crate::ExploreProgress::LinePlayed) report.
    pub fn new(own_line: Comparison) -> ProvisionalComparison {
        ProvisionalComparison { played: own_line.clone(), own_line }
    }

    /// Takes a later report.
    pub fn update(&mut self, played: Comparison) {
        self.played = played;
    }

    /// The question with the answers so far. `shown` are the releases on the screen, and the
    /// summary is about the first.
    pub fn question_view(
        &self,
        scenario: &Scenario,
        shown: &[Release],
        lang: Lang,
    ) -> QuestionView {
        let question = self.question(scenario);
        let summary = match self.played.group(shown[0]) {
            Some(_) => question.answer_sentence(shown[0], lang),
            None => String::new(),
        };
        let rows = question.rows(shown).into_iter();
        QuestionView {
            text: question.text(lang),
            summary,
            rows: rows.map(|row| row_view(AnswerRow { fix: None, ..row }, lang)).collect(),
            revert_incident: None,
            common_harm: None,
            releases_by_answer: Vec::new(),
            changes: Vec::new(),
            advises_upgrade: false,
        }
    }

    /// The question about the user's own line, put to all releases that were played.
    fn question<'a>(&'a self, scenario: &'a Scenario) -> HarmQuestion<'a> {
        let mut question = HarmQuestion {
            comparison: &self.played,
            common_facts: self.played.common_facts(),
            is_provisional: true,
            ..self.own_line.question(scenario)
        };

        // Other lines can have further harms. Those that the question's words cover make the answer
        // No, as any harm does for "Is the cluster unharmed at the end?".
        let mut new_harms =
            self.played.harms().difference(&self.own_line.harms()).copied().collect();
        if let Some(kind) = question.harm_kind {
            new_harms = facts_asked_about(kind, &new_harms);
        }
        for harm in new_harms {
            let mut wider = question.clone();
            wider.asked_facts.insert(harm);
            if wider.text(Lang::En) == question.text(Lang::En) {
                question = wider;
            }
        }
        question
    }
}

#[cfg(test)]
mod tests {
    use scenario::library;

    use super::*;

    /// The question and the answer of each bar, after `own_line` and then `others` were played.
    fn chart(own_line: &str, others: &str) -> Vec<String> {
        let parse = |text: &str| Comparison::parse(text).expect("it is a comparison");
        let mut provisional = ProvisionalComparison::new(parse(own_line));
        provisional.update(parse(&format!("{own_line}\n{others}")));

        let scenario = library::load(library::PLAYGROUND).expect("it is in the library");
        let view = provisional.question_view(&scenario, &[Release::V8_5_2], Lang::En);
        assert!(view.rows.iter().all(|row| row.fix.is_none()));

        let answers = view.rows.into_iter().flat_map(|row| row.bars).map(|bar| bar.answer.text);
        [view.text].into_iter().chain(answers).collect()
    }

    #[test]
    fn a_harm_of_a_later_line_keeps_the_question_and_gets_no_plain_yes() {
        let other = "group 7.5.2\nfact unavailable a.c";
        assert_eq!(
            chart("group 8.5.2", other),
            ["Is the cluster unharmed at the end?", "Not affected", "Affected"]
        );

        let fixed = "group 8.5.2 8.5.4\nfact unavailable a.b\ngroup 8.5.5 8.5.7 8.5.8";
        assert_eq!(
            chart(fixed, other),
            [
                "Do writes to a.b succeed?",
                "Affected",
                "Not affected",
                "Not affected, but writes fail"
            ]
        );
    }

    #[test]
    fn the_reverted_fix_gets_no_plain_yes() {
        let own_line = "group 8.5.2 8.5.8\nfact failing-lookups\ngroup 8.5.7";
        assert_eq!(
            chart(own_line, "")[1..],
            ["Affected", "Not affected, but this release's fix is unsafe", "Affected"]
        );
    }
}
