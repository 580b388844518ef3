//! The result of each student of a class, scored as on a learning platform.

use jiff::Timestamp;
use sim::sorted::SortedMap;
use text::{Lang, text};

use super::export::to_csv_file;
use super::grid::sort_key;
use super::{AnswerGrade, Assessment, Readiness, ResultRow};
use crate::{CourseResult, ProgressStatus, Score, ScoredExercise};

/// The number of columns, without those that only the CSV has.
const COLUMNS: usize = 5;

/// One row for each student who has handed in an answer to the course under a name.
#[derive(Debug)]
pub struct ClassScores {
    /// Sorted by name.
    pub students: Vec<StudentScore>,
    /// The same students in the same order, with their results in the drills on a user's cluster.
    pub readiness: Readiness,
    /// The answers that have no name, cannot be opened, or belong to another course.
    left_out_count: usize,
    exercise_count: usize,
    pass_mark: u8,
    /// When the answers were replayed, in UTC.
    checked_at: String,
}

#[derive(Debug)]
pub struct StudentScore {
    pub name: String,
    pub score: Score,
    pub result: CourseResult,
}

impl ClassScores {
    /// Scores the judged answers to a course with these exercises.
    pub fn new(
        rows: &[ResultRow],
        exercises: &[ScoredExercise],
        pass_mark: u8,
        checked_unix_ms: u64,
    ) -> ClassScores {
        let mut by_student: SortedMap<_, Vec<&ResultRow>> = SortedMap::new();
        let mut left_out_count = 0;
        for row in rows.iter().filter(|row| row.result != Assessment::Handout) {
            if !row.student.is_empty() && exercises.iter().any(|exercise| row.answers(exercise)) {
                by_student.entry(sort_key(&row.student)).or_default().push(row);
            } else {
                left_out_count += 1;
            }
        }

        let students = by_student.values().map(|answers| {
            let score = Score::from_statuses(exercises.iter().map(|exercise| {
                let statuses =
                    answers.iter().filter(|row| row.answers(exercise)).map(|row| row.status());
                statuses.max().unwrap_or_default()
            }));
            StudentScore {
                name: answers[0].student.clone(),
                score,
                result: score.result(pass_mark),
            }
        });
        let checked_at =
            Timestamp::from_second((checked_unix_ms / 1_000) as i64).unwrap_or_default();
        ClassScores {
            students: students.collect(),
            readiness: Readiness::new(by_student.values(), exercises),
            left_out_count,
            exercise_count: exercises.len(),
            pass_mark,
            checked_at: checked_at.to_string(),
        }
    }

    /// The column headings, in the order of [`StudentScore::cells`].
    pub fn headings(lang: Lang) -> [String; COLUMNS] {
        ["class-name", "score-solved", "score-assisted", "score-score", "class-result"]
            .map(|key| lang.text(key).to_owned())
    }

    /// When the answers were checked, and what it takes to pass.
    pub fn summary(&self, lang: Lang) -> String {
        let ClassScores { exercise_count: total, pass_mark: mark, checked_at: time, .. } = self;
        text!(lang, "score-summary", time, total, mark)
    }

    /// Says how many answers count for no student, if any.
    pub fn left_out_notice(&self, lang: Lang) -> Option<String> {
        let count = self.left_out_count;
        (count > 0).then(|| text!(lang, "score-left-out", count))
    }

    /// The table as CSV. Each row also has the facts of the summary, so that it stands alone.
    /// The student's readiness follows.
    pub fn to_csv(&self, lang: Lang) -> String {
        let keys = ["score-exercises", "score-pass-mark", "score-checked"];
        let facts =
            [self.exercise_count.to_string(), self.pass_mark.to_string(), self.checked_at.clone()];

        let extra_headings = keys.map(|key| lang.text(key).to_owned());
        let headings = ClassScores::headings(lang).into_iter().chain(extra_headings);
        let mut records = vec![headings.chain(self.readiness.csv_headings(lang)).collect()];
        for (student, readiness) in self.students.iter().zip(&self.readiness.students) {
            let cells = student.cells(lang).into_iter().chain(facts.clone());
            records.push(cells.chain(readiness.csv_cells(lang)).collect());
        }
        let name_column = 0;
        to_csv_file(records, name_column)
    }
}

impl StudentScore {
    pub fn cells(&self, lang: Lang) -> [String; COLUMNS] {
        [
            self.name.clone(),
            self.score.solved.to_string(),
            self.score.assisted.to_string(),
            format!("{}%", self.score.percent()),
            self.result.text(lang).to_owned(),
        ]
    }
}

impl ResultRow {
    /// Whether this is an answer to the exercise. If a course has a drill among its lessons, the
    /// answer's key also has the variant, after a `/`.
    fn answers(&self, exercise: &ScoredExercise) -> bool {
        match exercise {
            ScoredExercise::Lesson(key) => self.exercise_key.split('/').next() == Some(key),
            ScoredExercise::Drill(key) => self.exercise_key == key.exercise_key(),
            ScoredExercise::Cause { .. } => self.exercise_key == exercise.id(),
        }
    }

    /// The status that this answer has in its student's own progress.
    fn status(&self) -> ProgressStatus {
        match self.grade() {
            Some(AnswerGrade::Solved | AnswerGrade::SolvedWithWarning) => ProgressStatus::Solved,
            Some(AnswerGrade::Assisted) => ProgressStatus::Assisted,
            Some(AnswerGrade::Played) => ProgressStatus::Played,
            Some(AnswerGrade::NotSolved | AnswerGrade::NotChecked) if self.saw_solution => {
                ProgressStatus::Shown
            }
            Some(AnswerGrade::NotSolved | AnswerGrade::NotChecked) | None => ProgressStatus::Begun,
        }
    }
}
