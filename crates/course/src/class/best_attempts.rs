//! Chooses what "Submit all answers" hands in: a student's best stored attempt at each exercise of
//! a course. The attempts are judged by a [`ResultsTable`], as the trainer will judge them.
//!
//! A student may go on experimenting after solving a task, and only the longer run is stored. So
//! the run up to the moment of solving counts as an attempt of its own.
//!
//! The progress has the help that was taken up to the first solution, and no later help. So if that
//! solution was unassisted, no later run is handed in: it would get the same credit.

use scenario::{HandIn, SavedRun, Scenario, Text, library};

use super::row::best_answer;
use super::{AcceptedLessons, AnswerGrade, Assessment, ResultRow, ResultsTable};
use crate::drill::{self, DrillKey};
use crate::files::Submission;
use crate::lesson::NAMELESS_VARIANT;
use crate::{Drill, Lesson, OutlineEntry, Progress, ProgressStatus, ScoredExercise, answer_link};

/// One student's stored attempts, while they are judged.
pub struct BestAttempts {
    student: String,
    exercises: Vec<AssignedExercise>,
    /// In the order of the table's rows.
    attempts: Vec<StoredAttempt>,
    table: ResultsTable,
}

/// A stored run, or its beginning.
struct StoredAttempt {
    saved: SavedRun,
    /// The place of that run among the student's runs, oldest first.
    run_index: usize,
}

/// A lesson, a drill or a cause on a user's cluster, as one student gets it.
struct AssignedExercise {
    key: String,
    /// `None` for a lesson or a cause.
    drill: Option<DrillKey>,
    title: Text,
    /// `None` for a cause, which each deal places differently.
    scenario: Option<Scenario>,
    status: ProgressStatus,
}

/// The answers that a student hands in at once.
#[derive(Debug, Default)]
pub struct AnswerBundle {
    /// One for each attempted exercise, in the course's order. Each is the part after `#`.
    pub links: Vec<String>,
    /// How many of the links solve their exercises.
    pub solved_count: usize,
    /// The exercises that the links solve, and the progress lacks. A student may leave a task while
    /// its last command is still taking effect.
    pub new_results: Progress,
    /// The titles of the exercises that the progress calls solved, but no stored run solves.
    pub not_stored: Vec<Text>,
    /// The titles of the exercises whose best attempt does not fit into a link.
    pub too_large: Vec<Text>,
}

impl AssignedExercise {
    fn from_lesson(lesson: &Lesson, progress: &Progress) -> Option<AssignedExercise> {
        let scenario = lesson.scenario_for_student(&progress.student).ok()?;
        if scenario.exercise.is_none() || scenario.deal.is_some() {
            return None;
        }
        let OutlineEntry { id: key, title, .. } = OutlineEntry::from_lesson(lesson)?;
        Some(AssignedExercise {
            status: progress.lesson(&key).status,
            key,
            drill: None,
            title,
            scenario: Some(scenario),
        })
    }

    /// The causes on a cluster in `lesson` of which the student has finished a drill.
    fn from_causes(lesson: &Lesson, progress: &Progress) -> Vec<AssignedExercise> {
        let mut assigned = Vec::new();
        for exercise in ScoredExercise::from_lessons(std::slice::from_ref(lesson)) {
            let status = exercise.status(progress);
            if let ScoredExercise::Cause { cause, .. } = &exercise
                && status != ProgressStatus::New
                && let Some(Scenario { title, .. }) = library::load(cause)
            {
                let key = exercise.id();
                assigned.push(AssignedExercise { key, drill: None, title, scenario: None, status });
            }
        }
        assigned
    }

    /// Whether the trainer would accept a run of `played` as an answer. For a lesson, that takes
    /// the student's own variant or the nameless one.
    fn is_answered_by(&self, played: &Scenario) -> bool {
        match &self.scenario {
            Some(scenario) => {
                scenario.id == played.id
                    && [scenario.variant, NAMELESS_VARIANT].contains(&played.variant)
            }
            // The ID is compared first, because the key takes a parse of the cluster.
            None => {
                self.key.ends_with(&played.id)
                    && drill::dealt_exercise_key(played).is_some_and(|key| key == self.key)
            }
        }
    }

    /// Skips a drill whose first attempt is unfinished: judging it would reveal the cause.
    fn from_drill(key: DrillKey, progress: &Progress) -> Option<AssignedExercise> {
        let status = progress.drill(key);
        if status == ProgressStatus::New {
            return None;
        }
        let scenario = Drill::new(key)?.scenario;
        let title = scenario.exercise.as_ref()?.title.clone();
        Some(AssignedExercise {
            key: key.exercise_key(),
            drill: Some(key),
            title,
            scenario: Some(scenario),
            status,
        })
    }
}

impl BestAttempts {
    /// Queues those of the student's `runs`, oldest first, that belong to these lessons and drills.
    pub fn new(
        lessons: Vec<Lesson>,
        drills: &[DrillKey],
        progress: &Progress,
        mut runs: Vec<SavedRun>,
    ) -> BestAttempts {
        let mut exercises = Vec::new();
        for lesson in &lessons {
            exercises.extend(AssignedExercise::from_lesson(lesson, progress));
            exercises.extend(AssignedExercise::from_causes(lesson, progress));
        }
        // A drill may be listed twice, or under both forms of its link.
        for drill in drills.iter().filter_map(|key| AssignedExercise::from_drill(*key, progress)) {
            if exercises.iter().all(|listed| listed.key != drill.key) {
                exercises.push(drill);
            }
        }
        runs.retain(|run| exercises.iter().any(|exercise| exercise.is_answered_by(&run.scenario)));

        let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(lessons));
        table.finds_solved_prefixes = true;
        let mut attempts = Vec::new();
        for (run_index, saved) in runs.into_iter().enumerate() {
            table.enqueue(Submission::new(Ok(saved.clone().into())));
            attempts.push(StoredAttempt { saved, run_index });
        }
        BestAttempts { student: progress.student.clone(), exercises, attempts, table }
    }

    pub fn table(&self) -> &ResultsTable {
        &self.table
    }

    /// Does a short slice of the judging.
    pub fn work_slice(&mut self) {
        let index = self.table.rows().len();
        self.table.work_slice();

        // The solved prefix is queued last, so it wins a tie. The whole run is handed in only if it
        // is better: for example, if the student went on to reset a leftover setting.
        if let Some(solution) = self.earlier_solution(index) {
            self.table.enqueue(Submission::new(Ok(solution.clone().into())));
            let run_index = self.attempts[index].run_index;
            self.attempts.push(StoredAttempt { saved: solution, run_index });
        }
    }

    /// The solved beginning of a judged attempt, if later inputs or later harm follow it.
    fn earlier_solution(&self, index: usize) -> Option<SavedRun> {
        let row = self.table.rows().get(index)?;
        let prefix = row.solved_prefix.as_ref()?;
        let attempt = &self.attempts[index].saved;

        let has_later_inputs = prefix.inputs.len() < attempt.record.inputs.len();
        let fails_later = prefix.until < attempt.record.until && row.result != Assessment::Solved;
        if !has_later_inputs && !fails_later {
            return None;
        }
        Some(SavedRun { record: prefix.clone(), ..attempt.clone() })
    }

    /// The row of the attempt to hand in for an exercise.
    fn chosen_row(&self, exercise: &AssignedExercise) -> Option<&ResultRow> {
        let mut rows: Vec<&ResultRow> = self.table.answers().collect();
        rows.retain(|row| row.exercise_key == exercise.key && !row.ends_before_exercise);

        let run_index = |row: &ResultRow| self.attempts[row.number - 1].run_index;
        let solved = rows.iter().filter(|row| row.result == Assessment::Solved);
        if exercise.status == ProgressStatus::Solved
            && let Some(first_solved) = solved.map(|row| run_index(row)).min()
        {
            rows.retain(|row| run_index(row) == first_solved);
        }
        best_answer(rows.into_iter())
    }

    /// The best attempts; `None` until all are judged. `hints_taken` gives the student's number of
    /// hints for an exercise's key.
    pub fn to_bundle(&self, hints_taken: impl Fn(&str) -> usize) -> Option<AnswerBundle> {
        if self.table.waiting_count() > 0 {
            return None;
        }

        let mut bundle = AnswerBundle::default();
        for exercise in &self.exercises {
            let AssignedExercise { key, drill, title, status, .. } = exercise;
            let best = self.chosen_row(exercise);
            let grade = best.and_then(ResultRow::grade);
            let may_be_solved = grade.is_some_and(|grade| grade >= AnswerGrade::NotChecked);
            if status.is_solved() && !may_be_solved {
                bundle.not_stored.push(title.clone());
            }

            if grade.is_some_and(AnswerGrade::is_solved) && !status.is_solved() {
                let result = if status.saw_solution() {
                    ProgressStatus::Assisted
                } else {
                    ProgressStatus::Solved
                };
                match drill {
                    Some(drill) => bundle.new_results.finish_drill(*drill, result),
                    None => bundle.new_results.finish_lesson(key, result),
                }
            }

            let Some(best) = best else { continue };
            let hand_in = HandIn {
                student: self.student.clone(),
                hints: hints_taken(key),
                saw_solution: status.saw_solution(),
            };
            match answer_link(&self.attempts[best.number - 1].saved, &hand_in) {
                Ok(link) => {
                    bundle.links.push(link);
                    bundle.solved_count += usize::from(grade.is_some_and(AnswerGrade::is_solved));
                }
                Err(_) => bundle.too_large.push(title.clone()),
            }
        }
        Some(bundle)
    }
}

impl AnswerBundle {
    /// The text to send: a line for each link, in the form of a chat's message.
    pub fn to_text(&self, student: &str, lab_address: &str) -> String {
        self.links.iter().map(|link| format!("{student}: {lab_address}#{link}\n")).collect()
    }
}
