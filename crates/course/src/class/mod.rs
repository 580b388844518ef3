//! The answers of a class: found in pasted text, replayed, and listed in a table.
//!
//! An answer is replayed in the trainer's or the library's scenario, never in its own copy. That
//! checks the work; it cannot tell who did it.

mod chat;
mod export;
mod original;

use std::collections::VecDeque;

use scenario::{Opened, Outcome, Record, Saved, Scenario, Text};
use text::{Lang, text};

use crate::course::at_line;
use crate::replay::{Replaying, Stepped};
use crate::{drill, shortcoming, variant_of, warning};
pub use chat::split;
pub use export::{COLUMNS, headings};
pub use original::Lessons;

/// The [`scenario::Run::work`] that one answer may take. A lesson needs hours to use it up.
pub const BUDGET: u64 = 3_000_000;
/// The [`scenario::Run::work`] of one call of [`Table::work`]: about a frame of the page.
pub(crate) const SLICE: u64 = 20_000;

/// One answer, before it is judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// Its line in the pasted text, from 1; 0 if it was not pasted.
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
        let is_signed = opened.as_ref().is_ok_and(|opened| !opened.hand_in.learner.is_empty());
        Submission { line: 0, sender: if is_signed { "" } else { name }.to_owned(), opened }
    }
}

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
    /// A few words for a table.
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
    /// Its position in the table, from 1.
    pub number: usize,
    /// See [`Submission::line`].
    pub line: usize,
    /// The name in the answer, followed by the sender's if that is another.
    pub name: String,
    /// The title of the scenario.
    pub exercise: Text,
    pub result: Assessment,
    /// Whether it was solved after the solution had been shown, or a drill on a second attempt.
    pub is_assisted: bool,
    /// Why it is not solved or not checked, or else how it was assisted and what is dangerous.
    pub reason: Text,
    /// The commands that were carried out.
    pub commands: Vec<String>,
    /// The damage beyond what the exercise allows.
    pub harms: Vec<Text>,
    pub hints: usize,
    /// The number of the first row with the same commands at the same times.
    pub duplicate_of: Option<usize>,
    /// A link to the run at the moment of its verdict, from `v2.` on.
    pub replay: Option<String>,
    /// Notices on the format or an outcome that has changed.
    pub notices: Vec<Text>,
}

impl Row {
    /// Makes a run the row's replay, unless it is too large for a link.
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
    /// The variant and record of each answer, with the number of its row.
    seen: Vec<(u32, Record, usize)>,
    queue: VecDeque<Submission>,
    /// The answer that is being replayed.
    current: Option<Pending>,
    is_over_budget: bool,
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

    /// The same with another budget, or with none.
    pub fn with_budget(lessons: Lessons, budget: Option<u64>) -> Table {
        let (rows, seen, queue) = Default::default();
        Table { lessons, budget, rows, seen, queue, current: None, is_over_budget: false }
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

    /// Replays an answer and adds its row.
    pub fn add(&mut self, submission: &Submission) {
        self.enqueue(submission.clone());
        while 0 < self.waiting() {
            self.work();
        }
    }

    /// Leaves an answer to [`Table::work`].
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

    fn begin(&mut self, Submission { line, sender, opened }: Submission) {
        let mut row = Row { number: self.rows.len() + 1, line, name: sender, ..Row::default() };
        let begun = match &opened {
            Ok(opened) => self.prepare(opened, &mut row),
            Err(reason) => Err((Assessment::Unreadable, reason.clone())),
        };
        match begun {
            Ok(replaying) => {
                let saw_solution = opened.is_ok_and(|opened| opened.hand_in.saw_solution);
                self.current = Some(Pending { row, replaying, saw_solution });
            }
            Err((result, reason)) => self.rows.push(Row { result, reason, ..row }),
        }
    }

    /// Fills in what the answer says of itself, and begins its replay.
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
        let is_signed = !hand_in.learner.is_empty();
        let is_own_variant = saved.scenario.variant == variant_of(&hand_in.learner);
        if original.is_personal && is_signed && !is_own_variant {
            let reason = Text::of(|lang| text!(lang, "class-other-variant"));
            return Err((Assessment::NotSolved, reason));
        }
        row.link_to(&original.scenario, &saved.record);
        let replaying = Replaying::begin(original.scenario, &saved.record, outcome.clone());
        replaying.map_err(|reason| (Assessment::NotSolved, reason))
    }

    fn go_on(&mut self, mut pending: Pending) {
        let pause_at = pending.replaying.run.work() + SLICE;
        let reason = loop {
            match pending.replaying.step() {
                Stepped::Going => {}
                Stepped::Done => return self.rows.push(pending.judged()),
                Stepped::Stopped(reason) => break reason,
            }
            let run = &pending.replaying.run;
            if self.budget.is_some_and(|budget| budget < run.work()) {
                self.is_over_budget = true;
                let minutes = run.now().0 / sim::ids::MINUTE;
                break Text::of(|lang| text!(lang, "class-over-budget", minutes));
            }
            if pause_at <= run.work() {
                self.current = Some(pending);
                return;
            }
        };
        self.rows.push(Row { result: Assessment::NotChecked, reason, ..pending.row });
    }

    /// The earlier row with the same run. Waiting longer or signing it does not make it another.
    fn first_with(&mut self, saved: &Saved, number: usize) -> Option<usize> {
        let (variant, record) = (saved.scenario.variant, &saved.record);
        let same = self.seen.iter().find(|(of, seen, _)| {
            (*of, &seen.scenario, &seen.inputs) == (variant, &record.scenario, &record.inputs)
        });
        let first = same.map(|(_, _, number)| *number);
        self.seen.push((variant, record.clone(), number));
        first
    }
}

impl Pending {
    fn judged(self) -> Row {
        let Pending { mut row, replaying: Replaying { run, notice, .. }, saw_solution } = self;
        row.notices.extend(notice);
        // The judge may have waited beyond the answer's end.
        row.link_to(run.scenario(), run.record());
        let done = run.tried(0).filter(|issued| issued.outcomes[0] == Some(Outcome::Done));
        row.commands = done.map(|issued| issued.request.to_string()).collect();
        let attempt = run.attempt(0);
        let harms = attempt.iter().flat_map(|attempt| &attempt.harms);
        row.harms = harms.map(|harm| Text::of(|lang| run.explain(0, harm, lang))).collect();
        (row.result, row.reason) = match shortcoming(&run) {
            Some(reason) => (Assessment::NotSolved, reason),
            None if attempt.is_some_and(|it| it.is_played) => (Assessment::Played, Text::default()),
            None => {
                row.is_assisted = saw_solution;
                let is_drill = drill::is_drill(&run.scenario().id);
                let help = if is_drill { "class-second-attempt" } else { "class-saw-solution" };
                let mut remarks = Vec::from_iter(warning(&run));
                if saw_solution {
                    remarks.push(Text::of(|lang| lang.text(help).to_owned()));
                }
                let joined = |lang| Vec::from_iter(remarks.iter().map(|it| it.get(lang))).join(" ");
                (Assessment::Solved, Text::of(joined))
            }
        };
        row
    }
}

/// The learner's name, and the sender's if it is not the same person by all appearances.
fn name(learner: &str, sender: &str) -> String {
    let words = |name: &str| Vec::from_iter(name.split_whitespace().map(str::to_lowercase));
    let (own, sent) = (words(learner), words(sender));
    let is_part = |part: &[String], all: &[String]| part.iter().all(|word| all.contains(word));
    if own.is_empty() {
        sender.to_owned()
    } else if is_part(&own, &sent) || is_part(&sent, &own) {
        learner.to_owned()
    } else {
        format!("{learner} ({sender})")
    }
}
