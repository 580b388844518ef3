//! The result of one answer, and which of several results is the best.

use std::cmp::Reverse;

use scenario::{RunRecord, SavedRun, Scenario, Text};
use sim::sorted::SortedMap;
use text::Lang;

use super::RepairTimes;
use crate::student_key;

/// The verdict on an answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Assessment {
    /// The student's commands solve the exercise.
    Solved,
    /// The exercise is solved by its own solution, which was played.
    Played,
    #[default]
    NotSolved,
    /// There is no verdict: the lesson is missing, or the replay did not end.
    NotChecked,
    /// The link or file cannot be opened.
    Unreadable,
    /// The link or file that the trainer handed out. It is no answer, and counts in no total.
    Handout,
}

impl Assessment {
    /// The verdict's label in the table.
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Assessment::Solved => "class-solved",
            Assessment::Played => "class-played",
            Assessment::NotSolved => "class-not-solved",
            Assessment::NotChecked => "class-not-checked",
            Assessment::Unreadable => "class-unreadable",
            Assessment::Handout => "class-handout",
        })
    }
}

/// How good an answer is, from the worst to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AnswerGrade {
    NotSolved,
    Played,
    /// It may be solved, so it ranks above the answers that are known not to be.
    NotChecked,
    Assisted,
    /// Solved alone, but the repair has left a danger behind.
    SolvedWithWarning,
    Solved,
}

impl AnswerGrade {
    pub fn is_solved(self) -> bool {
        self >= AnswerGrade::Assisted
    }
}

/// A judged answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResultRow {
    /// The row's position in the table, from 1.
    pub number: usize,
    /// See [`crate::files::Submission::line`].
    pub line: usize,
    /// The student's name in the answer, followed by the sender's if that is a different person.
    pub name: String,
    /// The student's name in the answer, or else the sender's in a pasted chat. Empty if unknown.
    pub student: String,
    /// The title of the scenario.
    pub exercise: Text,
    /// The same for all answers to one exercise, whatever their variants and revisions.
    pub exercise_key: String,
    /// Whether the run ends in the steps that lead up to the exercise.
    pub ends_before_exercise: bool,
    pub result: Assessment,
    /// Whether it was solved after the solution had been shown, or a drill on a second attempt.
    pub is_assisted: bool,
    /// Whether the answer says that the solution was shown, whatever its result.
    pub saw_solution: bool,
    /// Why the answer is not solved or not checked. For a solved one: the help that was used, and
    /// whether it was solved without a name.
    pub reason: Text,
    /// The dangers that the repair has left behind, whatever the result.
    pub warning: Text,
    /// The commands that were carried out.
    pub commands: Vec<String>,
    /// The damage beyond what the exercise allows.
    pub harms: Vec<Text>,
    /// The cost of the repair. It means nothing unless the answer is solved.
    pub times: RepairTimes,
    /// The number of hints that the student says were used.
    pub hints: usize,
    /// The number of the first row with the same commands at the same times.
    pub duplicate_of: Option<usize>,
    /// A link to the run at the moment of its verdict, starting at `v2.`.
    pub replay_link: Option<String>,
    /// Notices on the format or an outcome that has changed.
    pub notices: Vec<Text>,
    /// The answer up to the first moment at which it was solved, whatever its result. Only the
    /// table of [`super::BestAttempts`] looks for that moment.
    pub solved_prefix: Option<RunRecord>,
}

impl ResultRow {
    /// `None` for a handout, and for a link or file that cannot be opened.
    pub fn grade(&self) -> Option<AnswerGrade> {
        Some(match self.result {
            Assessment::Solved if self.is_assisted => AnswerGrade::Assisted,
            Assessment::Solved if !self.warning.is_empty() => AnswerGrade::SolvedWithWarning,
            Assessment::Solved => AnswerGrade::Solved,
            Assessment::Played => AnswerGrade::Played,
            Assessment::NotSolved => AnswerGrade::NotSolved,
            Assessment::NotChecked => AnswerGrade::NotChecked,
            Assessment::Unreadable | Assessment::Handout => return None,
        })
    }

    /// Sets the row's replay link to this run. Keeps the previous link if the run is too large.
    pub(super) fn set_replay_link(&mut self, scenario: &Scenario, record: &RunRecord) {
        let saved =
            SavedRun { scenario: scenario.clone(), record: record.clone(), viewed_at: None };
        if let Ok(link) = scenario::file_to_link(&saved.to_short_file()) {
            self.replay_link = Some(link);
        }
    }
}

/// The best of a student's answers to one exercise. Of equally good ones, it is the last.
pub(super) fn best_answer<'a>(
    answers: impl Iterator<Item = &'a ResultRow>,
) -> Option<&'a ResultRow> {
    answers.max_by_key(|row| {
        let has_tried = !row.commands.is_empty();
        (row.grade(), has_tried, Reverse(row.hints))
    })
}

/// The answers that count in a class's total: each student's best one to each exercise. Answers
/// without a name may be anybody's, so all of them count.
pub fn counted_answers<'a>(answers: impl Iterator<Item = &'a ResultRow>) -> Vec<&'a ResultRow> {
    let mut counted = Vec::new();
    let mut attempts: SortedMap<_, Vec<&ResultRow>> = SortedMap::new();
    for row in answers {
        if row.student.is_empty() || row.grade().is_none() {
            counted.push(row);
        } else {
            attempts.entry((student_key(&row.student), &row.exercise_key)).or_default().push(row);
        }
    }
    counted.extend(attempts.values().filter_map(|rows| best_answer(rows.iter().copied())));
    counted
}
