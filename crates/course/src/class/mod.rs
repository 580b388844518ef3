//! Grades the answers of a class. An *answer* is a learner's run of an exercise, as a link or file.
//! [`find_submissions`] extracts answers from a pasted chat, and a [`ResultsTable`] replays each
//! [`Submission`] and judges it into a [`ResultRow`]. Start reading at [`ResultsTable`].
//!
//! An answer is replayed in the *original* scenario, the trainer's or the library's, and never in
//! the answer's own copy. That verifies the work, but not who did it.

mod chat;
mod export;
mod original;

use std::collections::VecDeque;

use scenario::{Opened, Outcome, Record, Run, Saved, Scenario, Text};
use text::{Lang, text};

use crate::course::at_line;
use crate::replay::{Replaying, Stepped};
use crate::{drill, shortcoming, variant_of, warning};
pub use chat::split;
pub use export::{COLUMNS, headings};
pub use original::Lessons;

/// The [`scenario::Run::work`] that one answer may take. A lesson needs hours to use it up.
pub const BUDGET: u64 = 3_000_000;
/// The [`scenario::Run::work`] of one [`ResultsTable::work_slice`]: about one frame of the page.
pub(crate) const SLICE: u64 = 20_000;

/// One answer, before it is judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// The line number in the pasted text, from 1; 0 if the answer was not pasted.
    pub line: usize,
    /// The sender in the chat, or the name of the file.
    pub sender: String,
    /// The run, or why it cannot be opened.
    pub opened: Result<Opened, Text>,
}

impl Submission {
    /// An answer that was handed in as a file, which holds a run or a link.
    pub fn file(name: &str, text: &str) -> Submission {
        let opened = Opened::from_address(text)
            .unwrap_or_else(|| Opened::from_file(name, text).map_err(|file| at_line(&file.error)));
        // The file name stands in for the sender only if the answer names no learner.
        let is_signed = opened.as_ref().is_ok_and(|opened| !opened.hand_in.learner.is_empty());
        let sender = if is_signed { "" } else { name };
        Submission { line: 0, sender: sender.to_owned(), opened }
    }
}

/// The verdict on an answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Assessment {
    /// The learner's commands solve the exercise.
    Solved,
    /// The exercise is solved by its own solution, which was played.
    Played,
    #[default]
    NotSolved,
    /// There is no verdict: the lesson is missing, or the replay did not end.
    NotChecked,
    /// The link or file cannot be opened.
    Unreadable,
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
        })
    }
}

/// A judged answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// The row's position in the table, from 1.
    pub number: usize,
    /// See [`Submission::line`].
    pub line: usize,
    /// The learner's name in the answer, followed by the sender's if that is a different person.
    pub name: String,
    /// The title of the scenario.
    pub exercise: Text,
    pub result: Assessment,
    /// Whether it was solved after the solution had been shown, or a drill on a second attempt.
    pub is_assisted: bool,
    /// Why the answer is not solved or not checked. For a solved one: a warning about the repair,
    /// and the help that was used.
    pub reason: Text,
    /// The commands that were carried out.
    pub commands: Vec<String>,
    /// The damage beyond what the exercise allows.
    pub harms: Vec<Text>,
    /// The number of hints that the learner says were used.
    pub hints: usize,
    /// The number of the first row with the same commands at the same times.
    pub duplicate_of: Option<usize>,
    /// A link to the run at the moment of its verdict, starting at `v2.`.
    pub replay: Option<String>,
    /// Notices on the format or an outcome that has changed.
    pub notices: Vec<Text>,
}

impl Row {
    /// Sets the row's replay link to this run. Keeps the previous link if the run is too large.
    fn link_to(&mut self, scenario: &Scenario, record: &Record) {
        let saved = Saved { scenario: scenario.clone(), record: record.clone(), looked_at: None };
        if let Ok(link) = scenario::link_of_file(&saved.short_file()) {
            self.replay = Some(link);
        }
    }
}

/// The results of a class.
pub struct Table {
    lessons: Lessons,
    /// The [`scenario::Run::work`] after which an answer is given up; `None` for no limit.
    budget: Option<u64>,
    rows: Vec<Row>,
    /// The run of each readable answer so far, for finding duplicates.
    seen: Vec<SeenRun>,
    queue: VecDeque<Submission>,
    /// The answer that is being replayed.
    current: Option<Pending>,
    is_over_budget: bool,
}

/// The run of an earlier answer.
struct SeenRun {
    variant: u32,
    record: Record,
    row_number: usize,
}

/// A row that waits for its verdict.
struct Pending {
    row: Row,
    replaying: Replaying,
    saw_solution: bool,
}

impl Table {
    /// An empty table for answers to these lessons, each with the usual [`BUDGET`].
    pub fn new(lessons: Lessons) -> Table {
        Table::with_budget(lessons, Some(BUDGET))
    }

    /// Like [`ResultsTable::new`], with another budget or with none.
    pub fn with_budget(lessons: Lessons, budget: Option<u64>) -> Table {
        Table {
            lessons,
            budget,
            rows: Vec::new(),
            seen: Vec::new(),
            queue: VecDeque::new(),
            current: None,
            is_over_budget: false,
        }
    }

    /// The answers that are judged so far.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// The number of answers that have no row yet.
    pub fn waiting(&self) -> usize {
        self.queue.len() + usize::from(self.current.is_some())
    }

    /// Whether some answer is not checked because it used up its budget.
    pub fn is_over_budget(&self) -> bool {
        self.is_over_budget
    }

    /// Replays an answer to its end, after any that are queued, and adds its row.
    pub fn add(&mut self, submission: &Submission) {
        self.enqueue(submission.clone());
        while 0 < self.waiting() {
            self.work();
        }
    }

    /// Queues an answer for [`ResultsTable::work_slice`].
    pub fn enqueue(&mut self, submission: Submission) {
        self.queue.push_back(submission);
    }

    /// Does a short slice of the work on the first waiting answer.
    pub fn work(&mut self) {
        if let Some(pending) = self.current.take() {
            self.go_on(pending);
        } else if let Some(submission) = self.queue.pop_front() {
            self.begin(submission);
        }
    }

    /// Starts the replay of an answer. An answer that cannot be replayed gets its row at once.
    fn begin(&mut self, Submission { line, sender, opened }: Submission) {
        let mut row = Row { number: self.rows.len() + 1, line, name: sender, ..Row::default() };
        let prepared = match &opened {
            Ok(opened) => self.prepare(opened, &mut row),
            Err(reason) => Err((Assessment::Unreadable, reason.clone())),
        };
        match prepared {
            Ok(replay) => {
                let saw_solution = opened.is_ok_and(|opened| opened.hand_in.saw_solution);
                self.current = Some(Pending { row, replaying: replay, saw_solution });
            }
            Err((result, reason)) => self.rows.push(Row { result, reason, ..row }),
        }
    }

    /// Fills `row` with what the answer states, and prepares its replay in the original scenario.
    /// If it cannot be replayed, the error is the row's verdict and the reason.
    fn prepare(&mut self, opened: &Opened, row: &mut Row) -> Result<Replaying, (Assessment, Text)> {
        let Opened { saved, hand_in, notices, outcome } = opened;
        row.name = name(&hand_in.learner, &row.name);
        row.exercise = saved.scenario.title.clone();
        row.hints = hand_in.hints;
        row.notices.clone_from(notices);
        row.duplicate_of = self.first_with(saved, row.number);
        row.link_to(&saved.scenario, &saved.record);

        let original = self.lessons.original(&saved.scenario);
        let original = original.map_err(|reason| (Assessment::NotChecked, reason))?;

        // An answer in another name's variant may have been copied from that learner.
        let is_signed = !hand_in.learner.is_empty();
        let is_own_variant = saved.scenario.variant == variant_of(&hand_in.learner);
        if original.is_personal && is_signed && !is_own_variant {
            let reason = Text::of(|lang| text!(lang, "class-other-variant"));
            return Err((Assessment::NotSolved, reason));
        }

        row.link_to(&original.scenario, &saved.record);
        Replaying::begin(original.scenario, &saved.record, outcome.clone())
            .map_err(|reason| (Assessment::NotSolved, reason))
    }

    /// Continues a replay for one slice of work. Adds the row if the replay ends, reaches a limit
    /// of the simulation, or exceeds the budget.
    fn go_on(&mut self, mut pending: Pending) {
        let pause_at = pending.replaying.run.work() + SLICE;
        let stop_reason = loop {
            match pending.replaying.step() {
                Stepped::Going => {}
                Stepped::Done => return self.rows.push(pending.judged()),
                Stepped::Stopped(stop_reason) => break stop_reason,
            }

            let run = &pending.replaying.run;
            if self.budget.is_some_and(|budget| run.work() > budget) {
                self.is_over_budget = true;
                let minutes = run.now().0 / sim::ids::MINUTE;
                break Text::of(|lang| text!(lang, "class-over-budget", minutes));
            }
            if run.work() >= pause_at {
                self.current = Some(pending);
                return;
            }
        };
        self.rows.push(Row { result: Assessment::NotChecked, reason: stop_reason, ..pending.row });
    }

    /// Remembers the run of this row, and returns the number of the first earlier row with the same
    /// inputs. A later end or another learner's name does not make a run different.
    fn first_with(&mut self, saved: &Saved, row_number: usize) -> Option<usize> {
        let variant = saved.scenario.variant;
        let record = &saved.record;
        let duplicate = self.seen.iter().find(|seen| {
            seen.variant == variant
                && seen.record.scenario == record.scenario
                && seen.record.inputs == record.inputs
        });
        let first_row = duplicate.map(|seen| seen.row_number);
        self.seen.push(SeenRun { variant, record: record.clone(), row_number });
        first_row
    }
}

impl Pending {
    /// Completes the row with the verdict on the finished replay.
    fn judged(self) -> Row {
        let Pending { mut row, replaying: Replaying { run, notice, .. }, saw_solution } = self;
        row.notices.extend(notice);
        // The judge may have waited beyond the answer's end.
        row.link_to(run.scenario(), run.record());

        let executed = run.tried(0).filter(|issued| issued.outcomes[0] == Some(Outcome::Done));
        row.commands = executed.map(|issued| issued.request.to_string()).collect();
        let attempt = run.attempt(0);
        let harms = attempt.iter().flat_map(|attempt| &attempt.harms);
        row.harms = harms.map(|harm| Text::of(|lang| run.explain(0, harm, lang))).collect();

        if let Some(reason) = shortcoming(&run) {
            row.result = Assessment::NotSolved;
            row.reason = reason;
        } else if attempt.is_some_and(|attempt| attempt.is_played) {
            row.result = Assessment::Played;
        } else {
            row.result = Assessment::Solved;
            row.is_assisted = saw_solution;
            row.reason = remarks_on_solved(&run, saw_solution);
        }
        row
    }
}

/// The remarks on a solved answer: a warning about the repair, and the help that the learner had.
fn remarks_on_solved(run: &Run, saw_solution: bool) -> Text {
    let mut remarks: Vec<Text> = warning(run).into_iter().collect();
    if saw_solution {
        let is_drill = drill::is_drill(&run.scenario().id);
        let key = if is_drill { "class-second-attempt" } else { "class-saw-solution" };
        remarks.push(Text::of(|lang| lang.text(key).to_owned()));
    }
    Text::of(|lang| remarks.iter().map(|remark| remark.get(lang)).collect::<Vec<_>>().join(" "))
}

/// The name for a row: the learner's, followed by the sender's if that seems to be another person.
/// Two names are the same person's if one has all the words of the other.
fn name(learner: &str, sender: &str) -> String {
    let words = |name: &str| name.split_whitespace().map(str::to_lowercase).collect::<Vec<_>>();
    let learner_words = words(learner);
    let sender_words = words(sender);
    let is_subset = |part: &[String], all: &[String]| part.iter().all(|word| all.contains(word));
    if learner_words.is_empty() {
        sender.to_owned()
    } else if is_subset(&learner_words, &sender_words) || is_subset(&sender_words, &learner_words) {
        learner.to_owned()
    } else {
        format!("{learner} ({sender})")
    }
}
