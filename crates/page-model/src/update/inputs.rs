//! The path of an input into the run. [`Model::submit`] is the one entrance: it asks the activity
//! for permission, and has the input saved in browser storage. Only then does a message come back
//! for [`Model::perform_saved`], so that an input that crashes the page cannot lose the run.
//! The *activity* is what the visitor is doing, such as a lesson. An *action* is the commands of
//! one click, and the *cursor* is the shown moment if that is not the newest.

use scenario::{ClusterTarget, ConsoleOutcome, Request, RunInput, Wait};
use sim::Command;
use text::text;
use view::guide::{Highlight, layer_for_experiment, written_region};
use view::narrator::TrackedWrite;

use crate::Model;
use crate::choices::action::{ActionInProgress, InputSubmission};
use crate::choices::activity::Admission;
use crate::choices::classroom::checklist::CHECKLIST_ID;
use crate::choices::classroom::lesson::LessonMsg;
use crate::choices::console::{
    ConsoleEntry, ConsoleMsg, ConsoleRequest, EntryKind, answer_entries, store_ids,
};
use crate::choices::menu::{MenuAnchor, MenuNote};
use crate::choices::notice::Notice;
use crate::messages::{Effect, Msg, Update};
use crate::runs::branches::is_query;
use crate::runs::clock::PlayMode;
use crate::runs::session::AfterReplay;

impl Model {
    /// Passes a message to the console, and carries out its request, such as to submit a line.
    pub(super) fn handle_console(&mut self, msg: ConsoleMsg) -> Update {
        let cluster_count = self.runs.run().clusters().len();
        match self.choices.console.update(
            msg,
            &self.runs.frame.clusters[0],
            cluster_count,
            self.choices.lang,
        ) {
            Some(ConsoleRequest::Submit(text)) => return self.submit(InputSubmission::Text(text)),
            Some(ConsoleRequest::ReportMissingJq) => self.choices.notice = Some(Notice::JqMissing),
            Some(ConsoleRequest::CloseNotice) => self.choices.notice = None,
            None => {}
        }
        Update::redraw()
    }

    /// Passes a submission on to the run, if the activity admits it. Clicks, keys, menus and the
    /// console all come through here.
    pub fn submit(&mut self, submission: InputSubmission) -> Update {
        let is_typed = matches!(submission, InputSubmission::Text(_) | InputSubmission::Request(_));
        let (inputs, click) = self.convert_to_inputs(submission);
        self.choices.earlier_run = None;
        // An input during the replay of a link leads elsewhere than to its view.
        self.choices.linked_view = None;
        if self.choices.classroom.editor().is_some() {
            return self.insert_step(inputs);
        }

        let mut update = match (self.state().activity().admit(&inputs), click) {
            // The console has already answered the lines that it could not parse.
            _ if is_typed && inputs.is_empty() => Update::redraw(),
            (Admission::Accept, Some(place)) => self.start_action(inputs, place),
            (Admission::Accept, None) => self.schedule_inputs(inputs),
            (Admission::PlayStep, _) => self.handle_lesson(LessonMsg::Continue),
            (Admission::Hold(request), click) => self.ask_for_checklist(request, click),
            (Admission::Refuse(request, reason), click) => {
                self.show_refusal(request, reason, click)
            }
        };
        if is_typed {
            self.reveal_console();
            update.effects.insert(0, self.choices.console.persist_history());
        }
        update
    }

    /// Converts a submission into inputs for the run, and adds typed lines to the console's
    /// history. Also returns where the visitor has clicked, if the submission is a click.
    fn convert_to_inputs(
        &mut self,
        submission: InputSubmission,
    ) -> (Vec<RunInput>, Option<MenuAnchor>) {
        let target = self.state().target_clusters();
        match submission {
            InputSubmission::Click { requests, only, place } => {
                let mut targets: Vec<_> = only.into_iter().map(ClusterTarget::One).collect();
                if targets.is_empty() {
                    targets.push(target);
                }
                let mut inputs = Vec::new();
                for request in requests {
                    for &target in &targets {
                        inputs.push(RunInput::Issue { request: request.clone(), target });
                    }
                }
                (inputs, Some(place))
            }
            InputSubmission::Text(text) => {
                // A lesson's cluster is its author's, so a student does not name it.
                if !self.state().activity().is_course() {
                    self.runs.adopt_cluster_name(&text);
                }
                let (run, names) = (self.runs.current.run(), self.runs.shown_node_names(target));
                let lang = self.choices.lang;
                (self.choices.console.parse_lines(&text, run, target, names, lang), None)
            }
            InputSubmission::Request(request) => {
                self.choices.console.add_to_history(&self.runs.run().command_text(&request));
                (vec![RunInput::Issue { request, target }], None)
            }
            InputSubmission::Inputs(inputs) => (inputs, None),
        }
    }

    /// Shows why a request is refused: at the click if there was one, or else in the console.
    fn show_refusal(
        &mut self,
        request: &Request,
        reason_key: &'static str,
        click: Option<MenuAnchor>,
    ) -> Update {
        let reason = self.choices.lang.text(reason_key);
        match click {
            Some(place) => {
                let title = self.choices.lang.text("lesson-refused").to_owned();
                self.choices.overlays.show_note(title, MenuNote::plain(reason), place);
            }
            None => {
                let line = self.runs.run().command_text(request);
                self.choices.console.refuse(&line, reason);
            }
        }
        Update::redraw()
    }

    /// Refuses a request for now, and leads the student to the lesson's checklist.
    fn ask_for_checklist(&mut self, request: &Request, click: Option<MenuAnchor>) -> Update {
        if let Some(lesson) = self.choices.classroom.lesson_mut() {
            lesson.show_checklist();
        }
        let mut update = self.show_refusal(request, "checklist-first", click);
        update.effects.push(Effect::Focus(CHECKLIST_ID.into()));
        update
    }

    /// Starts a clicked action. Its inputs up to the first wait are scheduled now, and
    /// [`Model::continue_action`] takes up the rest.
    fn start_action(&mut self, mut inputs: Vec<RunInput>, place: MenuAnchor) -> Update {
        // One action at a time: the previous one is still waiting to issue its other commands.
        if self.choices.action.is_pending() && self.runs.is_live() {
            let note = MenuNote::plain(self.choices.lang.text("bar-busy"));
            self.choices.overlays.show_note(text!(self.choices.lang, "guide-refused"), note, place);
            return Update::redraw();
        }

        // If the action writes to a Region, enlarge that Region so that the write can be followed.
        if let Some(region) = inputs.iter().filter_map(request_of).find_map(written_region)
            && self.shown.focus().scene.region() != Some(region)
        {
            self.open_region(region);
        }

        let requests: Vec<&Request> = inputs.iter().filter_map(request_of).collect();
        if let Some(layer) = layer_for_experiment(&requests) {
            self.choices.viewing.overrides.set_layer(layer, true);
        }

        // An exercise drops the action's `wait until` lines: knowing when to wait is part of it.
        if self.state().is_in_exercise() {
            inputs.retain(|input| {
                !matches!(request_of(input), Some(Request::Wait(Wait::Until { .. })))
            });
        }
        for request in inputs.iter().filter_map(request_of) {
            self.choices.console.add_to_history(&self.runs.run().command_text(request));
        }

        let mut action = ActionInProgress::new(inputs, place);
        let mut update = self.schedule_inputs(action.take_batch());
        // Store the action only after scheduling. Scheduling may start a branch, and that resets
        // `choices.action`.
        self.choices.action = action;
        update.effects.insert(0, self.choices.console.persist_history());
        update
    }

    /// Continues a clicked action once its wait is over. Returns `None` if nothing is due.
    pub(super) fn continue_action(&mut self) -> Option<Update> {
        if !self.choices.action.can_continue() || !self.runs.is_live() || !self.runs.run().is_idle()
        {
            return None;
        }
        let batch = self.choices.action.take_batch();
        Some(self.schedule_inputs(batch))
    }

    /// Sends admitted inputs to the run, at the shown moment. At an earlier moment than the newest,
    /// queries are answered by a replay, and anything else starts a branch.
    fn schedule_inputs(&mut self, inputs: Vec<RunInput>) -> Update {
        let are_queries = inputs.iter().all(is_query);
        if self.state().activity().is_course() && !self.state().is_in_exercise() && !are_queries {
            // A lesson has no branches before its task, so the input goes to the newest moment.
            self.runs.playback.cursor = None;
        }

        let mut effects = Vec::new();
        match self.runs.playback.cursor {
            None => effects = self.save_and_send(inputs),
            Some(_) if are_queries => {
                for query in inputs {
                    self.runs.past_replay.queue_query(
                        query,
                        &self.runs.current,
                        self.runs.frame.at,
                    );
                }
            }
            Some(moment) => {
                let record = self.runs.current.record().into_owned();
                let kept_inputs = record.inputs.iter().filter(|input| input.at <= moment).count();
                let is_own_action = inputs.iter().any(|input| request_of(input).is_some());
                self.show_branch(
                    &record,
                    kept_inputs,
                    moment,
                    AfterReplay { inputs, show_at: None },
                );
                if is_own_action {
                    self.offer_earlier_run(&record);
                }
                effects.push(self.persist_runs());
            }
        }
        Update { redraw: true, effects }
    }

    /// Returns the effects that save the runs with these `inputs`, and then send each input back to
    /// be performed at the newest moment. In that order, a crash cannot lose the run.
    fn save_and_send(&mut self, inputs: Vec<RunInput>) -> Vec<Effect> {
        let session = &mut self.runs.current;
        // With an input, a run that was opened from a link becomes the visitor's own.
        session.is_viewed = false;
        // A run that is still being replayed keeps the inputs until its replay ends.
        let due: Vec<RunInput> =
            inputs.into_iter().filter_map(|input| session.queue_if_replaying(input)).collect();

        let mut effects = vec![Effect::PersistRuns(self.runs.journal(&due))];
        effects.extend(due.into_iter().map(|input| Effect::Send(Msg::PerformSaved(input))));
        effects
    }

    /// Performs an input that has already been saved, and shows its result.
    pub(crate) fn perform_saved(&mut self, input: RunInput) -> Update {
        // Another message may have moved the cursor or changed the run since the input was saved.
        if !self.runs.is_live() {
            return self.submit(InputSubmission::Inputs(vec![input]));
        }

        // These notices and links describe the run as it was before this input.
        self.choices.notice.take_if(|notice| notice.ends_with_next_input());
        self.choices.share.copied = None;
        self.choices.exercise.answer_link = None;
        // Print the pending answers of a lesson's steps first, to keep the console in order.
        self.echo_lesson_steps();

        let request = request_of(&input);
        let is_command = matches!(request, Some(Request::Command(_)));
        // `add store` names the new store itself. After any other command, PD assigns its ID.
        let names_new_stores = matches!(request, Some(Request::Command(Command::AddStores(_))));
        let is_wait = matches!(request, Some(Request::Wait(_)));
        if is_wait && let Some(wait) = request {
            self.choices.console.pending_wait = Some(wait.clone());
            // A wait is answered only at its end, so its echo is the sign that it was taken.
            self.choices.console.echo(&self.runs.run().command_text(wait));
        }

        if is_command {
            self.choices.console.report_unfinished_wait(self.runs.current.run(), self.choices.lang);
        }

        let old_stores = store_ids(self.runs.run());
        let issued = self.runs.current.perform(input);
        self.show_answers(issued);
        if is_command && !names_new_stores {
            self.choices.console.note_new_stores(
                &old_stores,
                self.runs.current.run(),
                self.choices.lang,
            );
        }
        self.select_frame();

        let has_succeeded = issued.is_some_and(|index| {
            self.runs.run().issued()[index].outcomes.contains(&Some(ConsoleOutcome::Done))
        });
        if is_command && has_succeeded {
            self.follow_action();
        }
        self.start_clock_after_input(is_wait, is_command && has_succeeded);
        Update::redraw()
    }

    /// Starts the clock if the input that was just performed needs time to pass: it is a wait, a
    /// successful command, or part of a clicked action that has more commands to come.
    fn start_clock_after_input(&mut self, is_wait: bool, is_successful_command: bool) {
        match self.runs.playback.clock.mode {
            PlayMode::Paused | PlayMode::Freely if self.choices.action.is_pending() => {
                self.play_freely();
            }
            // The clock runs until the wait is over. Outside a task, it then stops.
            PlayMode::Paused | PlayMode::Freely if is_wait => {
                self.runs.playback.clock.mode = PlayMode::UntilStepEnd;
            }
            PlayMode::Paused if is_successful_command => self.play_freely(),
            PlayMode::Paused
            | PlayMode::Freely
            | PlayMode::UntilStepEnd
            | PlayMode::UntilScenarioEnd => {}
        }
        // Time passes at the chosen speed again, so that the input's effects can be seen.
        self.runs.playback.clock.end_quiet_stretch();
    }

    /// Shows the answers to an input that was just performed. `issued` is its index among the run's
    /// requests, or `None` if it is no request.
    fn show_answers(&mut self, issued: Option<usize>) {
        // A drill hides the cluster. Its answers get neither a *Why?* button nor advice, because
        // both would reveal the fault.
        let is_hidden = self.state().activity().hides_cluster();
        let mut entries = issued
            .map(|index| answer_entries(self.runs.run(), index, self.choices.lang))
            .unwrap_or_default();
        if is_hidden {
            entries.iter_mut().for_each(|entry| entry.why = None);
        }
        self.update_pace_after_input(issued, &entries);
        self.echo_lesson_steps();

        let Some(issued) = issued else { return };
        self.choices.console.show_answer(entries);
        if !is_hidden {
            let run = self.runs.current.run();
            let clusters = self.runs.advice.start_for_request(run, issued);
            let line = run.command_text(&run.issued()[issued].request);
            self.choices.console.announce_advice(&line, clusters, self.choices.lang);
        }
    }

    /// Restarts the pace after an input, and reports a refusal at the click that caused
    /// it. `issued` is the input's index among the run's requests, if it is a request.
    pub(super) fn update_pace_after_input(
        &mut self,
        issued: Option<usize>,
        answers: &[ConsoleEntry],
    ) {
        let run = self.runs.current.run();
        let issued = issued.map(|index| &run.issued()[index]);

        // The pacing follows a successful write in each cluster, to show it in slow motion.
        let write_in = |cluster: usize| {
            let done =
                issued.filter(|issued| issued.outcomes[cluster] == Some(ConsoleOutcome::Done))?;
            TrackedWrite::from_last_entry(
                &run.clusters()[cluster].cluster,
                written_region(&done.request)?,
            )
        };
        let writes = (0..run.clusters().len()).map(write_in).collect();
        let is_done = |outcome: &ConsoleOutcome| *outcome == ConsoleOutcome::Done;
        let has_effect = issued.is_some_and(|issued| issued.outcomes.iter().flatten().all(is_done));

        // If the input has caused an event worth seeing, time first stands still for it.
        let newest_first = run.clusters()[0].cluster.events().iter().rev();
        let mut new_events = newest_first.take_while(|event| event.at == run.now());
        let has_highlight = new_events.any(|event| Highlight::from_event(&event.kind).is_some());
        let should_pause = has_highlight && !self.state().is_presenting_step();
        let written = issued.and_then(|issued| written_region(&issued.request));
        let view = self.runs.cluster_view(0);
        let is_write_delayed = written
            .and_then(|region| view.matrix.row(region))
            .is_some_and(|row| view.matrix.commits_slowly(row));
        self.runs.pace.begin_action(writes, should_pause);
        self.runs.pace.is_write_delayed = is_write_delayed;
        self.choices.undo_note = None;
        self.runs.playback.clock.align_to_millisecond();

        // `count_answer` returns the place of the click if this input belongs to a clicked action.
        if let Some(place) = self.choices.action.count_answer() {
            self.show_refusal_at(place, answers, has_effect);
        }
    }

    /// If a cluster has refused a clicked action, says so at the click. A refusal by all clusters
    /// also cancels the rest of the action. A command `has_effect` despite its error if the tool
    /// fails halfway, as TiUP's `scale-in` does at a host that it cannot reach.
    fn show_refusal_at(&mut self, place: MenuAnchor, answers: &[ConsoleEntry], has_effect: bool) {
        let is_refused = |entry: &ConsoleEntry| entry.kind == EntryKind::Refused;
        let Some(refusal) = answers.iter().find(|entry| is_refused(entry)) else { return };
        let is_refused_by_all = answers.iter().all(is_refused);
        if is_refused_by_all {
            self.choices.action = ActionInProgress::default();
        }

        let title = if has_effect {
            text!(self.choices.lang, "guide-partly-done")
        } else if is_refused_by_all {
            text!(self.choices.lang, "guide-refused")
        } else {
            let release = self.state().cluster_name(refusal.cluster.unwrap_or_default());
            text!(self.choices.lang, "guide-refused-in", release)
        };
        self.choices.overlays.show_note(
            title,
            MenuNote::from_refusal(refusal, self.choices.lang),
            place,
        );
    }

    /// Replays one more slice of the current run. At the end, performs the inputs that were queued
    /// meanwhile. Returns whether there is more to replay.
    pub(crate) fn replay_slice(&mut self) -> bool {
        let is_cut_short = self.runs.run().limit().is_some()
            && self.runs.run().now() < self.runs.current.record().until;
        if is_cut_short {
            // The replay has hit a limit of the simulator. The next save would store only the
            // replayed part, so a copy keeps the whole record.
            self.runs.save_copy();
            self.report_limit();
        }
        let Some(after_replay) = self.runs.current.replay_slice() else { return true };

        // A link records how its run ended. Say so if this version comes to another end.
        let recorded_outcome = self.runs.current.recorded_outcome.take();
        let difference = recorded_outcome.and_then(|outcome| outcome.notice(self.runs.run()));
        self.choices.share.run_notices.extend(difference);

        self.choices.console.restore_questions(self.runs.run(), self.choices.lang);
        self.record_exercise_status();
        self.drop_previous_run();
        self.resume_after_replay(after_replay);
        self.show_linked_view();
        false
    }

    /// Performs the inputs that were queued during a replay, at the newest moment. Then moves the
    /// cursor to `show_at`, if that is given.
    fn resume_after_replay(&mut self, AfterReplay { inputs, show_at }: AfterReplay) {
        if !inputs.is_empty() || show_at.is_some() {
            self.runs.playback.cursor = None;
        }
        for input in inputs {
            // At the newest moment, the returned update only asks for a redraw.
            drop(self.perform_saved(input));
        }
        self.runs.playback.cursor = show_at.or(self.runs.playback.cursor);
        self.select_frame();
    }

    /// Replays the rest of the current run at once. Only for runs that are known to be short.
    pub(crate) fn finish_replay(&mut self) {
        while self.runs.current.is_replaying() {
            self.replay_slice();
        }
    }
}

fn request_of(input: &RunInput) -> Option<&Request> {
    match input {
        RunInput::Issue { request, .. } => Some(request),
        RunInput::StartStep(_) | RunInput::SetBehaviors { .. } | RunInput::NameCause(_) => None,
    }
}
