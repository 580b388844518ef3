//! Undo, Redo and branches. An input at an earlier moment begins a *branch*, a new run of the same
//! scenario, and the run so far is saved. Undo begins a branch before the last *action*: one step,
//! or the commands of one click. Start at [`BranchHistory`].

use scenario::{
    ConsoleOutcome, RecordedInput, Request, RequestOrigin, Run, RunInput, RunRecord, SavedRun,
};
use sim::Millis;
use sim::sorted::StableSort;
use view::Lang;

use super::actions::continues_action;
use super::{Runs, StoredRun};

/// One row in the list of branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchRow {
    pub number: u32,
    pub is_shown: bool,
    /// The moment at which it leaves the branch that it has most in common with.
    pub forks_at: Millis,
    pub ends_at: Millis,
    /// The input that sets it apart.
    pub name: String,
}

/// The run to which Undo or Redo leads.
pub enum UndoTarget {
    /// The saved run of this number.
    Saved(u32),
    /// A new branch that has the first `inputs` of a record, and ends at `until`.
    Branch { record: RunRecord, inputs: usize, until: Millis },
    /// The current run.
    Stay,
}

/// A view of the current run and its saved branches, which finds the targets of Undo and Redo.
pub struct BranchHistory<'a> {
    pub runs: &'a Runs,
    /// The run that an embed was opened with.
    pub(crate) embedded_run: Option<&'a SavedRun>,
    pub is_in_course: bool,
}

impl BranchHistory<'_> {
    pub fn can_undo(&self) -> bool {
        self.last_action_start(&self.runs.current.record().inputs).is_some()
    }

    /// Whether Undo would take back a command, and not a step or a change of the release.
    pub(crate) fn undoes_command(&self) -> bool {
        let inputs = &self.runs.current.record().inputs;
        let start = self.last_action_start(inputs);
        start.is_some_and(|start| matches!(inputs[start].action, RunInput::Issue { .. }))
    }

    pub fn can_redo(&self) -> bool {
        self.redo_branch().is_some()
    }

    /// The target of Undo: a branch that ends just before the last action. `None` if no action can
    /// be undone.
    pub fn undo(&self) -> Option<UndoTarget> {
        let record = self.runs.current.record().into_owned();
        let kept_inputs = self.last_action_start(&record.inputs)?;
        let until = self.runs.current.run().begun_at(&record.inputs[kept_inputs]);
        Some(UndoTarget::Branch { record, inputs: kept_inputs, until })
    }

    /// The run that has one more action than the current one, taken from the branch that Undo has
    /// left. `None` if there is no such branch.
    pub fn redo(&self) -> Option<UndoTarget> {
        let current = self.runs.current.record();
        let StoredRun { number, record, .. } = self.redo_branch()?;

        // Find the last input of each action that the saved branch has beyond the current run.
        // Queries are no actions, and an input ends its action unless the next one continues it.
        let mut action_ends = (current.inputs.len()..record.inputs.len())
            .filter(|index| !is_query(&record.inputs[*index].action))
            .filter(|index| !continues_action(&record.inputs, index + 1));
        // If no whole action is left, there is nothing to add to the current run.
        let Some(first_end) = action_ends.next() else { return Some(UndoTarget::Stay) };
        if action_ends.next().is_none() {
            // Only one action is left, so the saved branch is the result.
            return Some(UndoTarget::Saved(*number));
        }

        // Several actions are left: redo the first, in a branch that does not go back in time.
        let until = record.inputs[first_end].at.max(current.until);
        Some(UndoTarget::Branch { record: record.clone(), inputs: first_end + 1, until })
    }

    /// How many of the first `inputs` come from the author of an embedded cluster.
    fn embedded_input_count(&self, inputs: &[RecordedInput]) -> usize {
        let authored = self.embedded_run.iter().flat_map(|saved| &saved.record.inputs);
        authored.zip(inputs).take_while(|(authored, input)| authored.action == input.action).count()
    }

    /// How many of the first `inputs` cannot be undone: the steps of a lesson, the playground's
    /// warm-up, or the inputs that the author of an embedded cluster has prepared.
    fn fixed_input_count(&self, inputs: &[RecordedInput]) -> usize {
        let scenario = self.runs.current.run().scenario();
        if !self.is_in_course {
            // The warm-up is a single input: the start of the first step.
            let warm_up_inputs = usize::from(scenario.warm_up_end().is_some());
            return warm_up_inputs.max(self.embedded_input_count(inputs));
        }
        let is_lesson_step = |input: &RecordedInput| match input.action {
            RunInput::StartStep(step) => !scenario.steps[step].optional,
            RunInput::Issue { .. } | RunInput::SetBehaviors { .. } | RunInput::NameCause(_) => {
                false
            }
        };
        inputs.iter().rposition(is_lesson_step).map_or(0, |last| last + 1)
    }

    /// The index of the first input of the last action that can be undone. Queries and refused
    /// actions are skipped, because undoing them would change nothing.
    fn last_action_start(&self, inputs: &[RecordedInput]) -> Option<usize> {
        let undoable = self.fixed_input_count(inputs)..inputs.len();
        let results = command_results(self.runs.current.run(), inputs);

        // Go through the actions from the last to the first. Each has the inputs `start..end`.
        let mut end = inputs.len();
        for start in undoable.rev().filter(|index| !continues_action(inputs, *index)) {
            let action = &results[start..end];
            let is_refused = action.contains(&InputResult::Refused)
                && !action.contains(&InputResult::CarriedOut);
            if !is_refused && !is_query(&inputs[start].action) {
                return Some(start);
            }
            end = start;
        }
        None
    }

    /// The saved branch that begins like the current run, and continues with more than queries. Of
    /// several, the one that was shown last.
    fn redo_branch(&self) -> Option<&StoredRun> {
        let current = self.runs.current.record();
        self.runs.branches().rfind(|branch| {
            let record = &branch.record;
            let has_same_start = record.seed == current.seed && record.clusters == current.clusters;
            let Some(further_inputs) = record.inputs.strip_prefix(current.inputs.as_slice()) else {
                return false;
            };
            has_same_start && further_inputs.iter().any(|input| !is_query(&input.action))
        })
    }

    /// The rows of the list of branches, ordered by number. Empty while there is only one run.
    pub fn rows(&self, lang: Lang) -> Vec<BranchRow> {
        let current = self.runs.current.record();
        let mut branches: Vec<(u32, &RunRecord)> =
            self.runs.branches().map(|run| (run.number, &run.record)).collect();
        if branches.is_empty() {
            return Vec::new();
        }
        branches.push((self.runs.current.number, &current));
        branches.stable_sort_by_key(|(number, _)| *number);

        let mut rows = Vec::new();
        for &(number, record) in &branches {
            // A branch is described by how it differs from the one that it shares most inputs with.
            let others = branches.iter().filter(|(other_number, _)| *other_number != number);
            let nearest = others
                .map(|(_, other)| *other)
                .max_by_key(|other| record.common_input_count(other));
            let (forks_at, name) = self.fork(record, nearest, lang);
            rows.push(BranchRow {
                number,
                is_shown: number == self.runs.current.number,
                // A branch may end before the input at which the other one leaves it.
                forks_at: forks_at.min(record.until),
                ends_at: record.until,
                name,
            });
        }
        rows
    }

    /// The moment at which the branch of `record` leaves the `nearest` one, and a name for the
    /// branch: its first input that the other does not have. A branch that begins with several
    /// steps is named after the last, because a step's title says how things stand after it.
    fn fork(
        &self,
        record: &RunRecord,
        nearest: Option<&RunRecord>,
        lang: Lang,
    ) -> (Millis, String) {
        if let Some(nearest) = nearest
            && let own_inputs @ [first, ..] = &record.inputs[record.common_input_count(nearest)..]
        {
            let is_step = |input: &&RecordedInput| matches!(input.action, RunInput::StartStep(_));
            let named = own_inputs.iter().take_while(is_step).last().unwrap_or(first);
            return (first.at, self.input_name(&named.action, lang));
        }
        // The branch has no input of its own, so it forks where the other one has its next.
        let omitted = nearest.and_then(|nearest| nearest.first_differing_input(record));
        let moment = omitted.map_or(record.until, |input| input.at);
        (moment, lang.text("branch-without-commands").to_owned())
    }

    /// The label of an input in the list of branches.
    fn input_name(&self, input: &RunInput, lang: Lang) -> String {
        match input {
            RunInput::StartStep(step) => {
                let title = self.runs.current.scenario.steps.get(*step).map(|step| &step.title);
                title.map_or("", |title| title.get(lang)).to_owned()
            }
            RunInput::Issue { request, target: _ } => self.runs.run().command_text(request),
            RunInput::NameCause(_) => lang.text("oncall-cause").to_owned(),
            RunInput::SetBehaviors { .. } => lang.text("behaviors").to_owned(),
        }
    }
}

/// The result of a recorded input.
#[derive(Clone, Copy, PartialEq, Eq)]
enum InputResult {
    /// A command that at least one cluster has carried out.
    CarriedOut,
    /// A command that no cluster has carried out.
    Refused,
    /// The input is no command, or the replay has not reached it.
    Unknown,
}

/// The result of each of the run's `inputs`.
fn command_results(run: &Run, inputs: &[RecordedInput]) -> Vec<InputResult> {
    // A command is issued as soon as its input is performed. So the n-th command that was issued
    // from the console belongs to the n-th input that is a command.
    let mut commands = run.issued().iter().filter(|issued| {
        issued.origin == RequestOrigin::Console && matches!(issued.request, Request::Command(_))
    });
    let result_of = |input: &RecordedInput| {
        let RunInput::Issue { request: Request::Command(_), .. } = input.action else {
            return InputResult::Unknown;
        };
        let Some(issued) = commands.next() else { return InputResult::Unknown };
        if issued.outcomes.contains(&Some(ConsoleOutcome::Done)) {
            InputResult::CarriedOut
        } else {
            InputResult::Refused
        }
    };
    inputs.iter().map(result_of).collect()
}

/// Whether an input is a query, which changes nothing.
pub(crate) fn is_query(input: &RunInput) -> bool {
    matches!(input, RunInput::Issue { request: Request::Query(_), .. })
}
