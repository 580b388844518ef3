//! The way of an input: from the console or a menu into the run, and its answer back.

use scenario::{Outcome, Request, RunInput, Target};

use crate::model::clock::Playing;
use crate::model::console::{ConsoleRequest, answers};
use crate::model::history::is_question;
use crate::model::session::OnReady;
use crate::model::{ConsoleMsg, Effect, Model, Msg, Notice, Update};

impl Model {
    pub(super) fn use_console(&mut self, msg: ConsoleMsg) -> Update {
        let worlds = self.run().worlds().len();
        match self.console.update(msg, &self.frame.worlds[0], worlds, self.lang) {
            Some(ConsoleRequest::Run(text)) => return self.choose_lines(&text),
            Some(ConsoleRequest::ReportMissingJq) => self.notice = Some(Notice::JqMissing),
            Some(ConsoleRequest::CloseNotice) => self.notice = None,
            None => {}
        }
        Update::redraw()
    }

    /// Which worlds a line is for: those that were chosen, or else the one that the exercise has
    /// repaired, or all.
    pub(crate) fn target(&self) -> Target {
        let is_repaired = || 1 < self.frame.worlds.len() && self.is_in_exercise();
        let suggested = || if is_repaired() { Target::One(0) } else { Target::All };
        self.console.target.unwrap_or_else(suggested)
    }

    /// Carries out what was typed or pasted: one command, or several.
    pub(crate) fn choose_lines(&mut self, text: &str) -> Update {
        let inputs = self.console.read(text, self.target(), self.lang);
        let mut update =
            if inputs.is_empty() { Update::redraw() } else { self.perform_all(inputs) };
        update.effects.insert(0, self.console.kept_history());
        update
    }

    /// Carries out what was chosen in a menu, and keeps it among the console's older lines.
    pub(crate) fn choose(&mut self, request: Request) -> Update {
        self.console.remember(&request.to_string());
        let mut update = self.perform(RunInput::Issue { request, target: self.target() });
        update.effects.insert(0, self.console.kept_history());
        update
    }

    /// Performs an input at the moment that is looked at. It is kept outside first: should it break
    /// the page, the run survives.
    pub(crate) fn perform(&mut self, input: RunInput) -> Update {
        self.perform_all(vec![input])
    }

    /// The same for several inputs, one after the other.
    pub(crate) fn perform_all(&mut self, inputs: Vec<RunInput>) -> Update {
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
                for question in inputs {
                    self.past.ask(question, &self.runs.shown, self.frame.at);
                }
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
    pub(crate) fn perform_now(&mut self, inputs: Vec<RunInput>) -> Update {
        let shown = &mut self.runs.shown;
        shown.is_viewed = false;
        let inputs: Vec<RunInput> = inputs.into_iter().filter_map(|it| shown.defer(it)).collect();
        let mut effects = vec![Effect::Keep(self.runs.journal(&inputs))];
        effects.extend(inputs.into_iter().map(|input| Effect::Then(Msg::CarryOut(input))));
        Update { redraw: true, effects }
    }

    /// Performs an input that has already been saved, so that a crash cannot lose it.
    pub(crate) fn carry_out(&mut self, input: RunInput) -> Update {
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
                self.console.echo(request);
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
            self.console.show(entries);
            // Advice would solve a drill.
            if !self.is_concealed() {
                self.advice.begin(self.runs.shown.run(), issued, &mut self.console, self.lang);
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
    pub(crate) fn replay(&mut self) -> bool {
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
}
