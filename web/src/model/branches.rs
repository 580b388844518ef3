//! Going back and doing something else: an input that is given while looking back begins a branch
//! at that moment, and the run so far is kept. To undo an input is to begin a branch before it.

use scenario::{Input, Origin, Outcome, Record, Request, Run, RunInput};
use sim::Millis;

use super::advice::Search;
use super::clock::Playing;
use super::console::{Entry, EntryKind, answers};
use super::guide::history::continues_action;
use super::journal::Section;
use super::runs::SavedRun;
use super::session::{OnReady, Session};
use super::{Effect, Model, Msg, Notice, Update};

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

    /// Performs an input at the moment that is looked at. It is kept outside first: should it break
    /// the page, the run survives.
    pub(super) fn perform(&mut self, input: RunInput) -> Update {
        self.perform_all(vec![input])
    }

    /// The same for several inputs, one after the other.
    pub(super) fn perform_all(&mut self, inputs: Vec<RunInput>) -> Update {
        let requests = Vec::from_iter(inputs.iter().filter_map(|input| match input {
            RunInput::Issue { request, .. } => Some(request),
            RunInput::StartStep(_) | RunInput::SetKnobs { .. } | RunInput::NameCause(_) => None,
        }));
        if let Some(update) = self.intercept(&requests, None).or_else(|| self.conceal(&requests)) {
            return update;
        }
        if self.is_in_course() && !self.is_in_exercise() && !inputs.iter().all(is_question) {
            // A lesson has no branches before its task.
            self.playback.cursor = None;
        }
        match self.playback.cursor {
            Some(_) if inputs.iter().all(is_question) => {
                inputs.into_iter().for_each(|input| self.ask_history(input));
                Update::redraw()
            }
            Some(moment) => {
                let record = self.runs.shown.record().into_owned();
                let before = record.inputs.iter().filter(|input| input.at <= moment).count();
                let on_ready = OnReady { inputs, look_at: None };
                self.show_branch(&record, before, moment, on_ready);
                Update { redraw: true, effects: vec![self.kept()] }
            }
            None => self.perform_now(inputs),
        }
    }

    /// Has inputs kept outside, then performed one after the other at the newest moment.
    pub(super) fn perform_now(&mut self, inputs: Vec<RunInput>) -> Update {
        let shown = &mut self.runs.shown;
        shown.is_viewed = false;
        let inputs: Vec<RunInput> = inputs.into_iter().filter_map(|it| shown.defer(it)).collect();
        let mut effects = vec![Effect::Keep(self.runs.journal(&inputs))];
        effects.extend(inputs.into_iter().map(|input| Effect::Then(Msg::CarryOut(input))));
        Update { redraw: true, effects }
    }

    /// Performs an input that has been kept.
    pub(super) fn carry_out(&mut self, input: RunInput) -> Update {
        if self.playback.cursor.is_some() || self.runs.shown.is_replaying() {
            return self.perform(input);
        }
        // That there is a run to go back to was read, and stands in the sheet of branches.
        let is_read = |notice: &Notice| {
            matches!(
                notice,
                Notice::Suspended(_) | Notice::DrillKept | Notice::Removed(_) | Notice::Quiet
            )
        };
        self.notice = self.notice.filter(|notice| !is_read(notice));
        (self.share.copied, self.exercise.answer) = (None, None);
        self.echo_steps();
        let is_wait = matches!(&input, RunInput::Issue { request: Request::Wait(_), .. });
        let is_command = matches!(&input, RunInput::Issue { request: Request::Command(_), .. });
        if let RunInput::Issue { request, .. } = &input
            && is_wait
        {
            self.console.open_wait = Some(request.clone());
            // A wait has no answer, and a learner has no other sign that it was taken.
            if self.is_in_course() {
                let echo =
                    Entry::answered(0, &request.to_string(), (EntryKind::Done, String::new()));
                self.console.answer(Entry { world: None, ..echo });
            }
        }
        let mut is_done = false;
        let issued = self.runs.shown.perform(input);
        let mut entries = issued.map(|at| answers(self.run(), at, self.lang)).unwrap_or_default();
        if self.is_concealed() {
            entries.iter_mut().for_each(|entry| entry.asked = None);
        }
        self.note_outcome(issued, &entries);
        self.echo_steps();
        if let Some(issued) = issued {
            is_done = self.run().issued()[issued].outcomes.contains(&Some(Outcome::Done));
            self.console.begin_answer();
            for entry in entries {
                self.console.answer(entry);
            }
            // Advice would solve a drill.
            if !self.is_concealed() {
                self.begin_searches(Search::after(self.runs.shown.run(), issued, self.lang));
            }
        }
        self.look();
        self.refresh_guide();
        match self.playback.clock.playing {
            Playing::Paused | Playing::Freely if self.guide.acting.is_pending() => {
                self.play_freely()
            }
            // It says itself how long.
            Playing::Paused | Playing::Freely if is_wait => {
                self.playback.clock.playing = Playing::Step;
            }
            Playing::Paused if is_command && is_done => self.show_effect(),
            Playing::Paused | Playing::Freely | Playing::Step | Playing::Through => {}
        }
        self.playback.clock.notice();
        Update::redraw()
    }

    /// Goes on with the replay of the run on the screen by a slice. Returns whether there is more
    /// to do.
    pub(super) fn replay(&mut self) -> bool {
        if self.run().limit().is_some() && self.run().now() < self.runs.shown.record().until {
            // The rest of the record cannot be replayed, and would be lost with the next save.
            self.runs.keep_copy();
            self.report_limit();
        }
        let Some(OnReady { inputs, look_at }) = self.runs.shown.replay() else {
            return true;
        };
        let outcome = self.runs.shown.outcome.take();
        let difference = outcome.and_then(|outcome| outcome.notice(self.run()));
        self.share.notes.extend(difference);
        self.leave_screen();
        if !inputs.is_empty() || look_at.is_some() {
            self.playback.cursor = None;
        }
        for input in inputs {
            drop(self.carry_out(input));
        }
        self.playback.cursor = look_at.or(self.playback.cursor);
        self.look();
        false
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
fn is_question(input: &RunInput) -> bool {
    matches!(input, RunInput::Issue { request: Request::Query(_), .. })
}
