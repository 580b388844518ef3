//! Grades the answers of a class. An *answer* is a student's run of an exercise, as a link or file.
//! A [`ResultsTable`] replays each [`Submission`] and judges it into a [`ResultRow`]. A
//! [`ClassGrid`] arranges the rows by student and exercise, and [`BestAttempts`] chooses what a
//! student hands in. [`ClassScores`] says who has passed, and [`Readiness`] which causes on a
//! user's cluster. Start at [`ResultsTable`].
//!
//! An answer is replayed in the *original* scenario, the trainer's or the library's, and never in
//! the answer's own copy. That verifies the work, but not who did it.

mod best_attempts;
mod export;
mod grid;
mod original;
mod readiness;
mod row;
mod scores;

use std::collections::VecDeque;

use scenario::{ConsoleOutcome, OpenedRun, Run, RunRecord, SavedRun, Text};
use sim::sorted::SortedSet;
use text::{Lang, text};

use crate::files::submission::{self, Submission};
use crate::lesson::NAMELESS_VARIANT;
use crate::replay::{ANSWER_BUDGET, AnswerReplay, ReplayStatus, WORK_PER_SLICE};
use crate::verdict::passes;
use crate::{failure_reason, lesson, repair_warning, variant_for_name};
pub use best_attempts::{AnswerBundle, BestAttempts};
pub use export::{COLUMNS, headings};
pub use grid::{ClassGrid, ExerciseColumn, GridCell, StudentRow};
pub use original::AcceptedLessons;
pub use readiness::{CauseResult, Readiness, RepairTimes, StudentReadiness};
pub use row::{AnswerGrade, Assessment, ResultRow, counted_answers};
pub use scores::{ClassScores, StudentScore};

/// The results of a class.
pub struct ResultsTable {
    lessons: AcceptedLessons,
    /// The [`scenario::Run::work`] after which an answer is given up; `None` for no limit.
    budget: Option<u64>,
    rows: Vec<ResultRow>,
    /// The run of each readable answer so far, for finding duplicates.
    seen_runs: Vec<SeenRun>,
    queue: VecDeque<Submission>,
    /// The answer that is being replayed.
    current: Option<PendingRow>,
    is_over_budget: bool,
    /// Whether the rows get their [`ResultRow::solved_prefix`], which makes a replay slower.
    finds_solved_prefixes: bool,
}

/// The run of an earlier answer.
struct SeenRun {
    variant: u32,
    record: RunRecord,
    row_number: usize,
}

/// A row that waits for its verdict.
struct PendingRow {
    row: ResultRow,
    replay: AnswerReplay,
    /// Whether the answer is signed, but in the variant that a student without a name gets.
    is_begun_without_name: bool,
}

impl ResultsTable {
    /// An empty table for answers to these lessons, each with the usual [`ANSWER_BUDGET`].
    pub fn new(lessons: AcceptedLessons) -> ResultsTable {
        ResultsTable::with_budget(lessons, Some(ANSWER_BUDGET))
    }

    /// Like [`ResultsTable::new`], with another budget or with none.
    pub fn with_budget(lessons: AcceptedLessons, budget: Option<u64>) -> ResultsTable {
        ResultsTable {
            lessons,
            budget,
            rows: Vec::new(),
            seen_runs: Vec::new(),
            queue: VecDeque::new(),
            current: None,
            is_over_budget: false,
            finds_solved_prefixes: false,
        }
    }

    /// The answers that are judged so far.
    pub fn rows(&self) -> &[ResultRow] {
        &self.rows
    }

    /// The rows without those of handouts.
    pub fn answers(&self) -> impl Iterator<Item = &ResultRow> {
        self.rows.iter().filter(|row| row.result != Assessment::Handout)
    }

    /// Warns if handouts come from several senders: a student has probably sent one as an answer.
    pub fn returned_handout_warning(&self, lang: Lang) -> Option<String> {
        let handouts = self.rows.iter().filter(|row| row.result == Assessment::Handout);
        let senders: SortedSet<&str> = handouts.map(|row| row.name.as_str()).collect();
        if senders.len() < 2 {
            return None;
        }
        let names = senders.into_iter().collect::<Vec<_>>().join(", ");
        Some(text!(lang, "class-handout-returned", names))
    }

    /// The number of answers that have no row yet.
    pub fn waiting_count(&self) -> usize {
        self.queue.len() + usize::from(self.current.is_some())
    }

    /// Whether some answer is not checked because it used up its budget.
    pub fn is_over_budget(&self) -> bool {
        self.is_over_budget
    }

    /// Replays an answer to its end, after any that are queued, and adds its row.
    pub fn add(&mut self, submission: &Submission) {
        self.enqueue(submission.clone());
        while self.waiting_count() > 0 {
            self.work_slice();
        }
    }

    /// Queues an answer for [`ResultsTable::work_slice`].
    pub fn enqueue(&mut self, submission: Submission) {
        self.queue.push_back(submission);
    }

    /// Does a short slice of the work on the first waiting answer.
    pub fn work_slice(&mut self) {
        if let Some(pending) = self.current.take() {
            self.continue_replay(pending);
        } else if let Some(submission) = self.queue.pop_front() {
            self.start_replay(submission);
        }
    }

    /// Starts the replay of an answer. An answer that cannot be replayed gets its row at once.
    fn start_replay(&mut self, Submission { line, sender, opened, is_handout }: Submission) {
        let mut row =
            ResultRow { number: self.rows.len() + 1, line, name: sender, ..ResultRow::default() };
        let prepared = match &opened {
            _ if is_handout => Err((Assessment::Handout, submission::handout_remark())),
            Ok(opened) => {
                self.describe_answer(opened, &mut row);
                self.prepare_replay(opened, &mut row)
            }
            Err(reason) => Err((Assessment::Unreadable, reason.clone())),
        };
        match prepared {
            Ok(pending) => self.current = Some(pending),
            Err((result, reason)) => self.rows.push(ResultRow { result, reason, ..row }),
        }
    }

    /// Fills `row` with what an answer states: its student, its exercise and the hints.
    fn describe_answer(&mut self, opened: &OpenedRun, row: &mut ResultRow) {
        let OpenedRun { saved, hand_in, .. } = opened;
        // Outside a pasted chat, the sender may be only the name of a file.
        let is_pasted = row.line != 0;
        if !hand_in.student.is_empty() {
            row.student.clone_from(&hand_in.student);
        } else if is_pasted {
            row.student.clone_from(&row.name);
        }
        row.name = display_name(&hand_in.student, &row.name);
        row.exercise = saved.scenario.title.clone();
        row.hints = hand_in.hints;
        row.saw_solution = hand_in.saw_solution;
        row.notices = opened.notices();
        row.duplicate_of = self.register_run(saved, row.number);
        row.set_replay_link(&saved.scenario, &saved.record);
    }

    /// Prepares an answer's replay in its original scenario, and links `row` to that exercise.
    /// If it cannot be replayed, the error is the row's verdict and the reason.
    fn prepare_replay(
        &self,
        opened: &OpenedRun,
        row: &mut ResultRow,
    ) -> Result<PendingRow, (Assessment, Text)> {
        let OpenedRun { saved, hand_in, outcome, .. } = opened;
        let original = self.lessons.find_original(&saved.scenario);
        row.exercise_key = match &original {
            Ok(original) => original.exercise_key.clone(),
            // Unrelated custom lessons may share an ID, so the title has to tell them apart.
            Err(_) => format!("{} {}", saved.scenario.id, row.exercise.en),
        };
        let original = original.map_err(|reason| (Assessment::NotChecked, reason))?;

        // An answer in another name's variant may have been copied from that student.
        // Anybody may use the nameless variant, because the course can be begun without a name.
        let variant = saved.scenario.variant;
        let is_signed = !hand_in.student.is_empty();
        let has_other_variant =
            original.is_personal && is_signed && variant != variant_for_name(&hand_in.student);
        if has_other_variant && variant != NAMELESS_VARIANT {
            let reason = Text::from_fn(|lang| text!(lang, "class-other-variant"));
            return Err((Assessment::NotSolved, reason));
        }

        row.set_replay_link(&original.scenario, &saved.record);
        let replay = AnswerReplay::new(original.scenario, &saved.record, outcome.clone())
            .map_err(|reason| (Assessment::NotSolved, reason))?;
        Ok(PendingRow { row: row.clone(), replay, is_begun_without_name: has_other_variant })
    }

    /// Continues a replay for one slice of work. Adds the row if the replay ends, reaches a limit
    /// of the simulation, or exceeds the budget.
    fn continue_replay(&mut self, mut pending: PendingRow) {
        let pause_at = pending.replay.run.work() + WORK_PER_SLICE;
        let stop_reason = loop {
            match pending.replay.step() {
                ReplayStatus::Running => {}
                ReplayStatus::Done => return self.rows.push(pending.into_judged_row()),
                ReplayStatus::Stopped(stop_reason) => break stop_reason,
            }

            let run = &pending.replay.run;
            if self.finds_solved_prefixes && pending.row.solved_prefix.is_none() && passes(run) {
                pending.row.solved_prefix = Some(run.record().clone());
            }
            if self.budget.is_some_and(|budget| run.work() > budget) {
                self.is_over_budget = true;
                let minutes = run.now().0 / sim::ids::MINUTE;
                break Text::from_fn(|lang| text!(lang, "class-over-budget", minutes));
            }
            if run.work() >= pause_at {
                self.current = Some(pending);
                return;
            }
        };
        self.rows.push(ResultRow {
            result: Assessment::NotChecked,
            reason: stop_reason,
            ..pending.row
        });
    }

    /// Remembers the run of this row, and returns the number of the first earlier row with the same
    /// inputs. A later end or another student's name does not make a run different.
    fn register_run(&mut self, saved: &SavedRun, row_number: usize) -> Option<usize> {
        let variant = saved.scenario.variant;
        let record = &saved.record;
        let duplicate = self.seen_runs.iter().find(|seen| {
            seen.variant == variant
                && seen.record.scenario_id == record.scenario_id
                && seen.record.inputs == record.inputs
        });
        let first_row = duplicate.map(|seen| seen.row_number);
        self.seen_runs.push(SeenRun { variant, record: record.clone(), row_number });
        first_row
    }
}

impl PendingRow {
    /// Completes the row with the verdict on the finished replay.
    fn into_judged_row(self) -> ResultRow {
        let PendingRow { mut row, replay, is_begun_without_name } = self;
        let AnswerReplay { run, notice, .. } = replay;
        row.notices.extend(notice);
        // The judge may have waited beyond the answer's end.
        row.set_replay_link(run.scenario(), run.record());

        let executed = run
            .student_requests(0)
            .filter(|issued| issued.outcomes[0] == Some(ConsoleOutcome::Done));
        row.commands = executed.map(|issued| issued.request.to_string()).collect();
        let attempt = run.attempt(0);
        row.ends_before_exercise = attempt.is_none();
        if let Some(attempt) = &attempt {
            row.times =
                RepairTimes { repair_ms: attempt.elapsed_ms, downtime_ms: attempt.downtime_ms };
        }
        let harms = attempt.iter().flat_map(|attempt| &attempt.harms);
        row.harms =
            harms.map(|harm| Text::from_fn(|lang| run.explain_harm(0, harm, lang))).collect();
        row.warning = repair_warning(&run).unwrap_or_default();

        if let Some(reason) = failure_reason(&run) {
            row.result = Assessment::NotSolved;
            row.reason = reason;
        } else if attempt.is_some_and(|attempt| attempt.is_solution_played) {
            row.result = Assessment::Played;
        } else {
            row.result = Assessment::Solved;
            row.is_assisted = row.saw_solution;
            row.reason = remark_on_solution(&run, row.saw_solution, is_begun_without_name);
        }
        row
    }
}

/// The remark on a solved answer. Empty if the student has solved their own variant without help.
fn remark_on_solution(run: &Run, saw_solution: bool, is_begun_without_name: bool) -> Text {
    let mut keys = Vec::new();
    if is_begun_without_name {
        keys.push("class-without-name");
    }
    if saw_solution {
        let is_drill = lesson::is_drill(&run.scenario().id);
        keys.push(if is_drill { "class-second-attempt" } else { "class-saw-solution" });
    }
    Text::from_fn(|lang| {
        let remarks: Vec<&str> = keys.iter().map(|key| lang.text(key)).collect();
        remarks.join(if lang == Lang::Zh { "。" } else { ". " })
    })
}

/// The name for a row: the student's, followed by the sender's if that seems to be another person.
/// Two names are the same person's if one has all the words of the other.
fn display_name(student: &str, sender: &str) -> String {
    let words = |name: &str| name.split_whitespace().map(str::to_lowercase).collect::<Vec<_>>();
    let student_words = words(student);
    let sender_words = words(sender);
    let is_subset = |part: &[String], all: &[String]| part.iter().all(|word| all.contains(word));
    if student_words.is_empty() {
        sender.to_owned()
    } else if is_subset(&student_words, &sender_words) || is_subset(&sender_words, &student_words) {
        student.to_owned()
    } else {
        format!("{student} ({sender})")
    }
}
