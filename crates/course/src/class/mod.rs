//! The answers of a class: found in pasted text, replayed, and listed in a table.
//!
//! An answer is replayed in the trainer's or the library's scenario, never in its own copy. That
//! checks the work; it cannot tell who did it.

mod chat;
mod export;

use scenario::{
    HandIn, Opened, Outcome, Record, Run, Saved, Scenario, Text, library, revision, variant,
};
use text::{Lang, text};
use view::words::phrases;

use crate::{Lesson, drill, variant_of};
pub use chat::split;
pub use export::{COLUMNS, headings};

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
        let opened = Opened::from_address(text).unwrap_or_else(|| {
            Opened::from_file(name, text).map_err(|file| {
                let (line, problem) = (file.error.line, file.error.problem);
                Text::of(|lang| text!(lang, "class-bad-line", line, problem = problem.text(lang)))
            })
        });
        let is_signed = opened.as_ref().is_ok_and(|opened| !opened.hand_in.learner.is_empty());
        Submission { line: 0, sender: if is_signed { "" } else { name }.to_owned(), opened }
    }
}

/// The result of an answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Assessment {
    /// The learner's commands solve the exercise.
    Solved,
    /// The exercise is solved by its own solution, which was played.
    Played,
    /// The exercise is not solved.
    #[default]
    NotSolved,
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
    /// The result.
    pub result: Assessment,
    /// Why it is not solved, or that the solution was shown.
    pub reason: Text,
    /// The commands that were carried out.
    pub commands: Vec<String>,
    /// The damage beyond what the exercise allows.
    pub harms: Vec<Text>,
    /// The number of hints that the learner asked for.
    pub hints: usize,
    /// The number of the first row with the same commands at the same times.
    pub duplicate_of: Option<usize>,
    /// A link to the run, from `v2.` on.
    pub replay: Option<String>,
    /// Notices on the format or an outcome that has changed.
    pub notices: Vec<Text>,
}

/// The results of a class.
#[derive(Clone, Debug, Default)]
pub struct Table {
    exercise: Option<Lesson>,
    rows: Vec<Row>,
    /// The variant and record of each answer, with the number of its row.
    seen: Vec<(u32, Record, usize)>,
}

impl Table {
    /// An empty table for answers to this exercise, or else to any of the library.
    pub fn new(exercise: Option<Lesson>) -> Table {
        Table { exercise, ..Table::default() }
    }

    /// The answers so far.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Replays an answer and adds its row.
    pub fn add(&mut self, submission: &Submission) {
        let (number, line) = (self.rows.len() + 1, submission.line);
        let mut row = Row { number, line, name: submission.sender.clone(), ..Row::default() };
        match &submission.opened {
            Ok(opened) => self.judge(opened, &mut row),
            Err(reason) => (row.result, row.reason) = (Assessment::Unreadable, reason.clone()),
        }
        self.rows.push(row);
    }

    fn judge(&mut self, opened: &Opened, row: &mut Row) {
        let Opened { saved, hand_in, .. } = opened;
        row.name = name(&hand_in.learner, &row.name);
        row.exercise = saved.scenario.title.clone();
        row.hints = hand_in.hints;
        row.notices.clone_from(&opened.notices);
        row.duplicate_of = self.first_with(saved, row.number);
        row.replay = scenario::link_of_file(&saved.short_file()).ok();
        let run = self.original(&saved.scenario, hand_in).and_then(|original| {
            let shown = Saved { scenario: original.clone(), ..saved.clone() };
            row.replay = scenario::link_of_file(&shown.short_file()).ok().or(row.replay.take());
            replay(original, &saved.record)
        });
        let mut run = match run {
            Ok(run) => run,
            Err(reason) => return row.reason = reason,
        };
        row.notices.extend(opened.outcome.as_ref().and_then(|outcome| outcome.notice(&run)));
        run.settle_attempt(0);
        let done = run.tried(0).filter(|issued| issued.outcomes[0] == Some(Outcome::Done));
        row.commands = done.map(|issued| issued.request.to_string()).collect();
        let attempt = run.attempt(0);
        let harms = attempt.iter().flat_map(|attempt| &attempt.harms);
        row.harms = harms.map(|harm| Text::of(|lang| harm.text(lang))).collect();
        (row.result, row.reason) = match shortcoming(&run) {
            Some(reason) => (Assessment::NotSolved, reason),
            None if attempt.is_some_and(|it| it.is_played) => (Assessment::Played, Text::default()),
            None if hand_in.saw_solution => {
                (Assessment::Solved, Text::of(|lang| text!(lang, "class-saw-solution")))
            }
            None => (Assessment::Solved, Text::default()),
        };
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

    /// The scenario in which an answer has to be replayed.
    fn original(&self, own: &Scenario, hand_in: &HandIn) -> Result<Scenario, Text> {
        let say = |key| Text::of(|lang| lang.text(key).to_owned());
        let built_in = library::text(&own.id);
        let (source, original) = match &self.exercise {
            Some(lesson) if lesson.id() != own.id => return Err(say("class-other-exercise")),
            Some(lesson) if Some(lesson.source()) != built_in => {
                let is_same =
                    |it: &Scenario| revision::script(it.clone()) == revision::script(own.clone());
                (lesson.source(), lesson.scenario(own.variant).ok().filter(is_same))
            }
            Some(_) | None => {
                (built_in.ok_or_else(|| say("class-unknown-exercise"))?, revision::original(own))
            }
        };
        let original = original.ok_or_else(|| say("class-changed"))?;
        let is_personal = variant::varies(source) && !drill::is_drill(&own.id);
        let is_signed = !hand_in.learner.is_empty();
        if is_personal && is_signed && own.variant != variant_of(&hand_in.learner) {
            return Err(say("class-other-variant"));
        }
        Ok(original)
    }
}

fn replay(scenario: Scenario, record: &Record) -> Result<Run, Text> {
    if record.inputs.is_empty() && record.until == scenario.opens_at() {
        return Ok(Run::at_task(scenario));
    }
    let run = Run::replay(scenario, record);
    let run = run.map_err(|problem| Text::of(|lang| problem.text(lang)))?;
    match run.limit().filter(|_| run.now() < record.until) {
        Some(limit) => Err(Text::of(|lang| limit.text(lang))),
        None => Ok(run),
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

/// The first reason why a run does not solve its exercise; `None` if it does.
pub(crate) fn shortcoming(run: &Run) -> Option<Text> {
    let Some(exercise) = &run.scenario().exercise else {
        return Some(Text::of(|lang| text!(lang, "class-no-exercise")));
    };
    let Some(attempt) = run.attempt(0) else {
        return Some(Text::of(|lang| text!(lang, "class-not-begun")));
    };
    let open = attempt.met.iter().position(|met| !met);
    let harm = attempt.harms.first().filter(|harm| harm.is_final() || open.is_none());
    let reason = |lang| match (&attempt.foul, harm, open) {
        (Some(foul), ..) => foul.text(lang),
        (None, Some(harm), _) => harm.text(lang),
        (None, None, Some(open)) => {
            let check = &exercise.goals[open];
            let goal = exercise.wording(open).map(|wording| wording.get(lang).to_owned());
            let goal = goal.unwrap_or_else(|| phrases::goal(&check.condition, check.holds, lang));
            text!(lang, "class-open-goal", goal)
        }
        (None, None, None) => text!(lang, "class-not-held"),
    };
    (!attempt.is_solved()).then(|| Text::of(reason))
}
