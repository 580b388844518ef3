//! Going back and doing something else: an input that is given while looking back begins a branch
//! at that moment, and the run so far is kept. To undo an input is to begin a branch before it.

mod bookmarks;
mod past;

use scenario::{Input, Origin, Outcome, Record, Request, Run, RunInput, Saved};
use sim::Millis;
use sim::sorted::Order;
use view::Lang;

use super::guide::history::continues_action;
use super::runs::{Runs, SavedRun};
pub(crate) use bookmarks::{Bookmark, BookmarkMsg, Bookmarks};
pub(crate) use past::Past;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BranchMsg {
    Switch(u32),
    Delete(u32),
    Undo,
    Redo,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BranchRow {
    pub(crate) number: u32,
    pub(crate) is_shown: bool,
    /// Where it leaves the run that it has most in common with.
    pub(crate) from: Millis,
    /// The input that sets it apart.
    pub(crate) name: String,
}

/// The run to which Undo or Redo leads.
pub(super) enum Jump {
    /// The saved run of this number.
    Saved(u32),
    /// A new branch that has the first `inputs` of a record, and ends at `until`.
    Branch { record: Record, inputs: usize, until: Millis },
    /// The one on the screen.
    Stay,
}

/// The runs of the scenario on the screen, read as actions and branches.
pub(crate) struct History<'a> {
    pub(super) runs: &'a Runs,
    /// The run that an embed was opened with.
    pub(super) set_up: Option<&'a Saved>,
    pub(super) is_in_course: bool,
}

impl History<'_> {
    pub(super) fn can_undo(&self) -> bool {
        self.last_action(&self.runs.shown.record().inputs).is_some()
    }

    pub(crate) fn can_redo(&self) -> bool {
        self.ahead().is_some()
    }

    /// The run just before the last action.
    pub(super) fn undo(&self) -> Option<Jump> {
        let record = self.runs.shown.record().into_owned();
        let inputs = self.last_action(&record.inputs)?;
        let until = self.runs.shown.run().begun_at(&record.inputs[inputs]);
        Some(Jump::Branch { record, inputs, until })
    }

    /// The run with the action that was undone last.
    pub(super) fn redo(&self) -> Option<Jump> {
        let (mine, SavedRun { number, record, .. }) = (self.runs.shown.record(), self.ahead()?);
        // The last input of each action that is ahead.
        let mut ends = (mine.inputs.len()..record.inputs.len())
            .filter(|at| !is_question(&record.inputs[*at].action))
            .filter(|at| !continues_action(&record.inputs, at + 1));
        Some(match (ends.next(), ends.next()) {
            // It is the last one: the run goes on as it did then.
            (Some(_), None) => Jump::Saved(*number),
            (Some(end), Some(_)) => {
                let until = record.inputs[end].at.max(mine.until);
                Jump::Branch { record: record.clone(), inputs: end + 1, until }
            }
            (None, _) => Jump::Stay,
        })
    }

    /// How many of these inputs the author of an embed has given.
    fn set_up_inputs(&self, inputs: &[Input]) -> usize {
        let given = self.set_up.iter().flat_map(|saved| &saved.record.inputs);
        given.zip(inputs).take_while(|(given, input)| given.action == input.action).count()
    }

    /// The first input of the last action. A warm-up or an embed's set-up is no action, nor are
    /// the steps of a lesson, or commands that were refused: to undo those would change nothing.
    fn last_action(&self, inputs: &[Input]) -> Option<usize> {
        let scenario = self.runs.shown.run().scenario();
        let is_given = |input: &Input| match input.action {
            RunInput::StartStep(step) => !scenario.steps[step].optional,
            RunInput::Issue { .. } | RunInput::SetKnobs { .. } | RunInput::NameCause(_) => false,
        };
        let first = match self.is_in_course {
            true => inputs.iter().rposition(is_given).map_or(0, |last| last + 1),
            false => usize::from(scenario.warm_up().is_some()).max(self.set_up_inputs(inputs)),
        };
        let carried_out = carried_out(self.runs.shown.run(), inputs);
        let mut end = inputs.len();
        for start in (first..inputs.len()).rev().filter(|at| !continues_action(inputs, *at)) {
            let action = &carried_out[start..end];
            let is_refused = action.contains(&Some(false)) && !action.contains(&Some(true));
            if !is_refused && !is_question(&inputs[start].action) {
                return Some(start);
            }
            end = start;
        }
        None
    }

    /// The branch that does more than this one, the one shown last if there are several.
    fn ahead(&self) -> Option<&SavedRun> {
        let shown = self.runs.shown.record();
        self.runs.branches().rfind(|run| {
            let Record { seed, worlds, inputs, .. } = &run.record;
            let rest = inputs.strip_prefix(shown.inputs.as_slice());
            (*seed, worlds) == (shown.seed, &shown.worlds)
                && rest.is_some_and(|rest| rest.iter().any(|input| !is_question(&input.action)))
        })
    }

    /// All branches by number; none as long as there is one run only.
    pub(super) fn rows(&self, lang: Lang) -> Vec<BranchRow> {
        let shown = self.runs.shown.record();
        let mut runs: Vec<(u32, &Record)> =
            self.runs.branches().map(|run| (run.number, &run.record)).collect();
        if runs.is_empty() {
            return Vec::new();
        }
        runs.push((self.runs.shown.number, &shown));
        runs.order_by_key(|(number, _)| *number);
        let row = |(number, own): &(u32, &Record)| {
            let others = runs.iter().filter(|(other, _)| other != number).map(|(_, other)| *other);
            let nearest = others.max_by_key(|other| own.shared(other));
            let (from, name) = match nearest.and_then(|other| own.first_other(other)) {
                Some(input) => (input.at, self.input_name(&input.action, lang)),
                None => {
                    let left = nearest.and_then(|other| other.first_other(own));
                    let from = left.map_or(own.until, |input| input.at);
                    (from, lang.text("branch-without-commands").to_owned())
                }
            };
            let is_shown = *number == self.runs.shown.number;
            BranchRow { number: *number, is_shown, from, name }
        };
        runs.iter().map(row).collect()
    }

    fn input_name(&self, input: &RunInput, lang: Lang) -> String {
        match input {
            RunInput::StartStep(step) => {
                let title = self.runs.shown.scenario.steps.get(*step).map(|step| &step.title);
                title.map_or("", |title| title.get(lang)).to_owned()
            }
            RunInput::Issue { request, target: _ } => request.to_string(),
            RunInput::NameCause(_) => lang.text("oncall-cause").to_owned(),
            RunInput::SetKnobs { .. } => lang.text("behaviors").to_owned(),
        }
    }
}

/// For each input, whether any cluster carried it out. `None` if it is no command, or if the replay
/// has not reached it.
fn carried_out(run: &Run, inputs: &[Input]) -> Vec<Option<bool>> {
    // Commands are issued at once, so they have the order of their inputs.
    let mut commands = run.issued().iter().filter(|issued| {
        issued.origin == Origin::Console && matches!(issued.request, Request::Command(_))
    });
    let outcome = |input: &Input| {
        let RunInput::Issue { request: Request::Command(_), .. } = input.action else {
            return None;
        };
        Some(commands.next()?.outcomes.contains(&Some(Outcome::Done)))
    };
    inputs.iter().map(outcome).collect()
}

/// Whether an input only asks and changes nothing.
pub(super) fn is_question(input: &RunInput) -> bool {
    matches!(input, RunInput::Issue { request: Request::Query(_), .. })
}
