//! Going back and doing something else: an input that is given while looking back begins a branch
//! at that moment, and the run so far is kept. To undo an input is to begin a branch before it.

use scenario::{Input, Origin, Outcome, Record, Request, Run, RunInput};
use sim::Millis;

use super::clock::Playing;
use super::guide::history::continues_action;
use super::journal::Section;
use super::runs::SavedRun;
use super::session::{OnReady, Session};
use super::{Effect, Model, Notice, Update};

/// Something about branches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BranchMsg {
    /// Show the run of this number.
    Switch(u32),
    /// Forget the run of this number.
    Delete(u32),
    /// Go back to before the last action.
    Undo,
    /// Do again what was undone last.
    Redo,
}

/// A branch in the list of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BranchRow {
    pub(crate) number: u32,
    /// Whether it is the one on the screen.
    pub(crate) is_shown: bool,
    /// Where it leaves the run that it has most in common with.
    pub(crate) from: Millis,
    /// The input that sets it apart.
    pub(crate) name: String,
}

impl Model {
    /// Takes in what is about branches.
    pub(super) fn branch(&mut self, msg: BranchMsg) -> Update {
        match msg {
            BranchMsg::Switch(number) => {
                self.change_run(|runs| runs.switch(number));
                self.notice = None;
            }
            BranchMsg::Delete(number) => {
                let discard = self.runs.saved(number).map(Section::of).map(Effect::Discard);
                self.runs.delete(number);
                let effects = discard.into_iter().chain([self.kept()]).collect();
                return Update { redraw: true, effects };
            }
            BranchMsg::Undo => {
                if let Some(Notice::Removed(number)) = self.notice {
                    return self.branch(BranchMsg::Switch(number));
                }
                let record = self.runs.shown.record().into_owned();
                let Some(last) = self.last_action(&record.inputs) else {
                    return Update::nothing();
                };
                let until = self.run().begun_at(&record.inputs[last]);
                self.show_branch(&record, last, until, OnReady::default());
            }
            BranchMsg::Redo => {
                let (mine, until) = {
                    let mine = self.runs.shown.record();
                    (mine.inputs.len(), mine.until)
                };
                let Some(ahead) = self.ahead() else { return Update::nothing() };
                let (number, record) = (ahead.number, ahead.record.clone());
                let mut rest = (mine..record.inputs.len())
                    .filter(|at| !is_question(&record.inputs[*at].action))
                    .filter(|at| !continues_action(&record.inputs, at + 1));
                match (rest.next(), rest.next()) {
                    // It is the last one: the run goes on as it did then.
                    (Some(_), None) => self.change_run(|runs| runs.switch(number)),
                    (Some(next), Some(_)) => {
                        let until = record.inputs[next].at.max(until);
                        self.show_branch(&record, next + 1, until, OnReady::default());
                    }
                    (None, _) => {}
                }
            }
        }
        match self.runs_by_itself() {
            true => self.play_freely(),
            false => self.playback.clock.playing = Playing::Paused,
        }
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// Shows the run that has the first `inputs` of a record and ends at `until`.
    pub(super) fn show_branch(
        &mut self,
        record: &Record,
        inputs: usize,
        until: Millis,
        on_ready: OnReady,
    ) {
        let mut record = record.clone();
        record.inputs.truncate(inputs);
        record.until = until;
        let mut session = Session::open(self.runs.shown.scenario.clone(), record, on_ready);
        session.bookmarks = self.runs.shown.bookmarks.clone();
        session.bookmarks.retain(|bookmark| bookmark.at <= until);
        self.change_run(|runs| runs.show(session));
    }

    /// Whether there is an action to be undone.
    pub(crate) fn can_undo(&self) -> bool {
        matches!(self.notice, Some(Notice::Removed(_))) || self.has_actions()
    }

    /// How many of these inputs the author of an embed has given.
    fn set_up_inputs(&self, inputs: &[Input]) -> usize {
        let given = self.share.set_up.iter().flat_map(|saved| &saved.record.inputs);
        given.zip(inputs).take_while(|(given, input)| given.action == input.action).count()
    }

    fn has_actions(&self) -> bool {
        self.last_action(&self.runs.shown.record().inputs).is_some()
    }

    /// The first input of the last action. A warm-up or an embed's set-up is no action, nor are
    /// the steps of a lesson, or commands that were refused: to undo those would change nothing.
    fn last_action(&self, inputs: &[Input]) -> Option<usize> {
        let scenario = self.run().scenario();
        let is_given = |input: &Input| match input.action {
            RunInput::StartStep(step) => !scenario.steps[step].optional,
            RunInput::Issue { .. } | RunInput::SetKnobs { .. } | RunInput::NameCause(_) => false,
        };
        let first = match self.is_in_course() {
            true => inputs.iter().rposition(is_given).map_or(0, |last| last + 1),
            false => usize::from(scenario.warm_up().is_some()).max(self.set_up_inputs(inputs)),
        };
        let carried_out = carried_out(self.run(), inputs);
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

    /// Whether there is an action to be done again.
    pub(crate) fn can_redo(&self) -> bool {
        self.ahead().is_some()
    }

    /// All branches by number; none as long as there is one run only.
    pub(crate) fn branch_rows(&self) -> Vec<BranchRow> {
        let shown = self.runs.shown.record();
        let mut runs: Vec<(u32, &Record)> =
            self.runs.branches().map(|run| (run.number, &run.record)).collect();
        if runs.is_empty() {
            return Vec::new();
        }
        runs.push((self.runs.shown.number, &shown));
        runs.sort_by_key(|(number, _)| *number);
        let row = |(number, own): &(u32, &Record)| {
            let others = runs.iter().filter(|(other, _)| other != number).map(|(_, other)| *other);
            let nearest = others.max_by_key(|other| own.shared(other));
            let (from, name) = match nearest.and_then(|other| own.first_other(other)) {
                Some(input) => (input.at, self.input_name(&input.action)),
                None => {
                    let left = nearest.and_then(|other| other.first_other(own));
                    let from = left.map_or(own.until, |input| input.at);
                    (from, self.lang.text("branch-without-commands").to_owned())
                }
            };
            let is_shown = *number == self.runs.shown.number;
            BranchRow { number: *number, is_shown, from, name }
        };
        runs.iter().map(row).collect()
    }

    /// An input in a few words.
    fn input_name(&self, input: &RunInput) -> String {
        match input {
            RunInput::StartStep(step) => {
                let title = self.runs.shown.scenario.steps.get(*step).map(|step| &step.title);
                title.map_or("", |title| title.get(self.lang)).to_owned()
            }
            RunInput::Issue { request, target: _ } => request.to_string(),
            RunInput::NameCause(_) => self.lang.text("oncall-cause").to_owned(),
            RunInput::SetKnobs { .. } => self.lang.text("behaviors").to_owned(),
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
