//! The score of a course: the share of its exercises that a student has solved without seeing the
//! solution. A learning platform, the trainer's table and `verify` all take it from [`Score`].

use scenario::library;
use text::Lang;

use crate::drill::{DrillKey, FINAL_DRILLS, cause_key};
use crate::{Lesson, Progress, ProgressStatus, built_in_parts};

/// The score in percent that passes, unless a trainer or a platform sets another.
pub const DEFAULT_PASS_MARK: u8 = 80;

/// An exercise that counts towards the score.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScoredExercise {
    /// The task of the lesson with this [`Lesson::key`].
    Lesson(String),
    Drill(DrillKey),
    /// Any drill with this cause on the cluster that has this [`Lesson::key`].
    Cause {
        cluster_key: String,
        cause: &'static str,
    },
}

impl ScoredExercise {
    /// The lessons of the built-in course, each of which has a task, and its final drills.
    pub fn from_built_in_course() -> Vec<ScoredExercise> {
        let entries = built_in_parts().into_iter().flat_map(|part| part.lessons);
        let lessons = entries.map(|entry| ScoredExercise::Lesson(entry.id));
        lessons.chain(FINAL_DRILLS.map(ScoredExercise::Drill)).collect()
    }

    /// The tasks of these lessons. A lesson that is given twice counts once.
    pub fn from_lessons(lessons: &[Lesson]) -> Vec<ScoredExercise> {
        let mut exercises = Vec::new();
        for exercise in lessons.iter().flat_map(ScoredExercise::from_lesson) {
            if !exercises.contains(&exercise) {
                exercises.push(exercise);
            }
        }
        exercises
    }

    /// A lesson's task, or the causes of its drills.
    fn from_lesson(lesson: &Lesson) -> Vec<ScoredExercise> {
        let Ok(scenario) = lesson.scenario(0) else { return Vec::new() };
        let (cluster_key, causes) = match &scenario.deal {
            Some(deal) => {
                let cause = library::DRILLS.iter().copied().filter(|id| *id == scenario.id);
                (Lesson::from_drill_cluster(&deal.cluster).key(), cause.collect())
            }
            None if scenario.exercise.is_some() => {
                return vec![ScoredExercise::Lesson(lesson.key())];
            }
            None => (lesson.key(), lesson.causes().to_vec()),
        };
        let exercise = |cause| ScoredExercise::Cause { cluster_key: cluster_key.clone(), cause };
        causes.into_iter().map(exercise).collect()
    }

    /// A name without spaces that stays the same in every version, and reveals no ticket's cause.
    pub fn id(&self) -> String {
        match self {
            ScoredExercise::Lesson(key) => key.clone(),
            ScoredExercise::Drill(key) => key.to_string().replace(' ', "-"),
            ScoredExercise::Cause { cluster_key, cause } => cause_key(cluster_key, cause),
        }
    }

    pub fn status(&self, progress: &Progress) -> ProgressStatus {
        match self {
            ScoredExercise::Lesson(_) | ScoredExercise::Cause { .. } => {
                progress.lesson(&self.id()).status
            }
            ScoredExercise::Drill(key) => progress.drill(*key),
        }
    }
}

/// The result of a course, or of one exercise in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CourseResult {
    /// The pass mark is not reached, but still can be.
    Incomplete,
    Passed,
    /// The student has seen or played so many solutions that the pass mark is out of reach.
    Failed,
}

impl CourseResult {
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            CourseResult::Incomplete => "score-incomplete",
            CourseResult::Passed => "score-passed",
            CourseResult::Failed => "score-failed",
        })
    }
}

/// How many exercises of a course one student has solved.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Score {
    /// Solved without seeing the solution.
    pub solved: usize,
    /// Solved after seeing it.
    pub assisted: usize,
    /// Neither solved nor seen, so that they can still count.
    open: usize,
    pub total: usize,
}

impl Score {
    /// Counts a student's status in each exercise.
    pub fn from_statuses(statuses: impl IntoIterator<Item = ProgressStatus>) -> Score {
        let mut score = Score::default();
        for status in statuses {
            score.total += 1;
            match status {
                ProgressStatus::Solved => score.solved += 1,
                ProgressStatus::Assisted => score.assisted += 1,
                ProgressStatus::New | ProgressStatus::Begun => score.open += 1,
                ProgressStatus::Shown | ProgressStatus::Played => {}
            }
        }
        score
    }

    /// The score, rounded down, so that no student who fails is shown the pass mark.
    pub fn percent(self) -> usize {
        100 * self.solved / self.total.max(1)
    }

    pub fn result(self, pass_mark: u8) -> CourseResult {
        let best_possible = Score { solved: self.solved + self.open, ..self };
        if self.percent() >= pass_mark.into() {
            CourseResult::Passed
        } else if best_possible.percent() < pass_mark.into() {
            CourseResult::Failed
        } else {
            CourseResult::Incomplete
        }
    }
}
