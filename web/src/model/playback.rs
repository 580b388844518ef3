//! Time: frames, play and pause, and going to a moment.

use figure::drawing::MOVEMENT_MS;
use std::rc::Rc;

use figure::action_bar::SUGGESTION;
use scenario::RunInput;
use sim::Millis;
use view::state::timeline::{Frame, MarkKind};

use super::clock::{Clock, LONGEST_FRAME_MS, Playing};
use super::exercise::turn_start;
use super::guide::GuideMsg;
use super::{Model, NEXT_EVENT_LIMIT_MS, Notice, Seek, Unit, Update, Way};

/// With more regions than this a view is not made for every frame of the page, but so many of the
/// watcher's milliseconds apart for each thousand of them: a frame is for the hand that pans.
const REGIONS_A_FRAME: usize = 500;
const VIEW_EVERY_MS: f64 = 40.0;

/// How often a long replay shows how far it is, in the watcher's milliseconds: to draw takes time.
const REPLAY_VIEW_EVERY_MS: f64 = 250.0;

/// How often the kept run is brought up to date while time passes, in the watcher's milliseconds.
const KEEP_EVERY_MS: f64 = 3_000.0;
/// How often a running cluster is drawn anew at most. Messages move without that.
const VIEWS_APART_MS: f64 = 80.0;

/// How long the page sleeps between two looks at a cluster in which time passes no faster than
/// outside. A dot sets out at most this late.
const DOZE_MS: f64 = 85.0;

/// Whether time passes, how fast, and which moment is looked at.
#[derive(Default)]
pub(crate) struct Playback {
    pub(crate) clock: Clock,
    /// The moment looked at; `None` for the newest.
    pub(crate) cursor: Option<Millis>,
    /// Whether it was last changed by a hand on the time line, which may move on.
    pub(crate) is_scrubbed: bool,
    /// How much longer that hand has to rest before its moment is replayed, in the viewer's time.
    pub(super) rest_due_ms: f64,
    /// The step that was asked for again, while the cursor is there: some take no time, and share
    /// their moment with others.
    pub(super) step: Option<usize>,
    pub(crate) unit: Unit,
    /// How far the frame under way goes.
    pub(super) goal: Millis,
    /// How long ago the run was looked at, in milliseconds of the page.
    pub(super) unseen_ms: f64,
    /// The number of notable events then.
    seen_events: usize,
    /// Whether the run on the screen was being replayed at the end of the last frame.
    was_replaying: bool,
    /// What was shown then.
    drawn: Option<Rc<Frame>>,
}

impl Playback {
    /// Whether a hand moves over the time line, and has not come to rest.
    pub(crate) fn is_scrubbing(&self) -> bool {
        0.0 < self.rest_due_ms
    }

    /// Has the page drawn at the end of this frame, though the moment looked at is the same.
    pub(super) fn redraw(&mut self) {
        self.drawn = None;
    }
}

impl Model {
    /// Whether the run on the screen is being replayed, or an earlier moment of it.
    pub(crate) fn is_replaying(&self) -> bool {
        self.runs.shown.is_replaying() || self.is_replaying_past()
    }

    pub(crate) fn wants_frames(&self) -> bool {
        self.has_work() || self.pictures.is_moving()
    }

    /// The time until the page has to work again, if that is later than the next frame. It is so
    /// while the browser plays all that moves.
    pub(crate) fn doze_ms(&self) -> Option<f64> {
        let (clock, run) = (&self.playback.clock, self.run());
        let is_slow = clock.playing == Playing::Freely && clock.last_speed <= 1.0;
        let is_acting =
            !run.is_idle() || self.guide.acting.is_pending() || self.guide.pace.is_urgent();
        let is_calm =
            self.is_at_rest() && self.is_live() && !run.is_under_way() && !self.is_large();
        if is_slow && is_calm && !is_acting { Some(DOZE_MS) } else { None }
    }

    /// Whether no movement, replay, scrub or search for advice is under way. The clock may run, and
    /// with it the glides of the Raft logs, which follow each other without a break.
    pub(crate) fn is_at_rest(&self) -> bool {
        let is_playing = self.playback.clock.is_playing();
        let is_moving =
            if is_playing { self.pictures.needs_frames() } else { self.pictures.is_moving() };
        !is_moving && !self.has_unfinished_work()
    }

    pub(crate) fn has_work(&self) -> bool {
        self.playback.clock.is_playing() || self.has_unfinished_work()
    }

    fn has_unfinished_work(&self) -> bool {
        self.is_replaying() || self.advice.is_at_work() || self.playback.is_scrubbing()
    }

    /// Sets how far this frame goes, and starts the next step where all are played through.
    pub(super) fn begin_frame(&mut self, ms: f64) -> Update {
        self.runs.unkept_ms += ms;
        self.playback.unseen_ms += ms;
        self.pass_at_side(ms);
        if self.is_replaying() || !self.playback.clock.is_playing() {
            self.playback.goal = self.run().now();
            return Update::nothing();
        }
        let has_played_step = self.is_story_player() && self.run().is_idle();
        if self.playback.cursor.is_none() && (self.is_between_steps() || has_played_step) {
            return self.pause();
        }
        self.guide.pace.pass(ms.min(LONGEST_FRAME_MS), self.run().now());
        if let Some(update) = self.continue_action() {
            self.playback.goal = self.run().now();
            return update;
        }
        let passed = self.time_of_frame(ms);
        if let Some(cursor) = self.playback.cursor {
            return self.play_back(cursor, passed);
        }
        self.playback.goal = self.run().now().after(passed);
        let run = self.run();
        let end = run.scenario().end;
        match self.playback.clock.playing {
            Playing::Step if run.is_idle() && self.is_settling() => {
                self.play_freely();
                Update::nothing()
            }
            Playing::Step if run.is_idle() => self.pause(),
            Playing::Freely if self.is_unattended() => {
                self.guide.pace.is_resting = true;
                self.pause()
            }
            Playing::Freely if self.follows_events() => Update::nothing(),
            Playing::Through if run.is_idle() && end <= run.now() => self.pause(),
            Playing::Through if run.now() < end => {
                self.playback.goal = self.playback.goal.min(end);
                Update::nothing()
            }
            Playing::Freely if self.runs.shown.play_until() <= run.now() => {
                self.notice = Some(Notice::Quiet);
                self.pause()
            }
            Playing::Freely => {
                self.playback.goal = self.playback.goal.min(self.runs.shown.play_until());
                Update::nothing()
            }
            Playing::Step | Playing::Through | Playing::Paused => Update::nothing(),
        }
    }

    /// Whether what the worlds are now is to be shown at the end of this frame.
    fn is_view_due(&self) -> bool {
        let Playback { clock, unseen_ms, seen_events, .. } = &self.playback;
        if !clock.is_playing() {
            return true;
        }
        if self.is_large() {
            let every = VIEW_EVERY_MS * self.world(0).matrix.rows.len() as f64 / 1_000.0;
            if *unseen_ms < every || self.run().is_under_way() {
                return false;
            }
        }
        // The end of a story begins its exercise, which decides where the next command goes.
        let has_story_ended = self.run().story_end().is_some_and(|end| self.frame.at < end);
        if self.guide.pace.is_urgent() || has_story_ended {
            return true;
        }
        // A movement needs its frames, and the words keep to the picture meanwhile.
        if *unseen_ms < VIEWS_APART_MS || self.pictures.needs_frames() && *unseen_ms < MOVEMENT_MS {
            return false;
        }
        // In real time, a view changes with its events and with the seconds of the clock. The Raft
        // logs in the picture follow the messages instead.
        let second = |moment: Millis| moment.0 / sim::ids::SECOND;
        clock.last_speed != 1.0
            || second(self.frame.at) != second(self.run().now())
            || *seen_events != self.runs.shown.noticed()
    }

    /// Whether there are too many regions for a view in every frame.
    fn is_large(&self) -> bool {
        REGIONS_A_FRAME < self.world(0).matrix.rows.len()
    }

    /// Shows what the worlds are now.
    fn see_newest(&mut self) {
        self.playback.unseen_ms = 0.0;
        self.playback.seen_events = self.runs.shown.noticed();
        self.runs.shown.capture_to_show();
        self.look();
    }

    pub(super) fn pause(&mut self) -> Update {
        self.playback.clock.playing = Playing::Paused;
        self.playback.goal = self.run().now();
        if self.playback.cursor.is_none() && !self.runs.shown.is_replaying() {
            self.see_newest();
            self.refresh_guide();
        }
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// Queues every step that is left: each begins at the very moment the one before it is done,
    /// however long a frame takes.
    pub(super) fn play_all(&mut self) -> Update {
        if self.runs.shown.is_replaying() {
            return Update::nothing();
        }
        self.playback.cursor = None;
        self.playback.clock.playing = Playing::Through;
        self.playback.clock.notice();
        let run = self.run();
        let steps = run.scenario().steps.iter().enumerate();
        let left: Vec<RunInput> = steps
            .filter(|(at, step)| !step.optional && !run.is_started(*at))
            .map(|(at, _)| RunInput::StartStep(at))
            .collect();
        self.perform_now(left)
    }

    /// Goes on through what was recorded, and into the present at its end.
    fn play_back(&mut self, from: Millis, passed: u64) -> Update {
        let (to, now) = (from.after(passed), self.run().now());
        self.playback.step = None;
        if self.runs.shown.timeline().next_stop(from).is_some_and(|stop| stop <= to) {
            self.playback.clock.notice();
        }
        self.playback.cursor = if to < now { Some(to) } else { None };
        self.playback.goal = now;
        self.look();
        Update::redraw()
    }

    /// Does a slice of the frame's work. Returns whether there is more.
    pub(crate) fn work(&mut self) -> bool {
        if self.runs.shown.is_replaying() {
            self.echo_steps();
            return self.replay();
        }
        if self.is_replaying_past() {
            // The next move of the hand would throw the replay away.
            return !self.playback.is_scrubbing() && self.work_on_past();
        }
        let before = self.runs.shown.noticed();
        // The next command of an action runs at the very moment at which its wait ends.
        // A lesson's step ends at such a moment, too.
        let is_pending = self.guide.acting.is_pending() || self.is_in_step() || self.is_in_beat();
        let was_in_beat = self.is_in_beat();
        let playing = if is_pending { Playing::Step } else { self.playback.clock.playing };
        let more = match self.follows_events() && !self.is_large() {
            true => self.work_to_highlight(playing),
            false => self.runs.shown.work(self.playback.goal, playing),
        };
        self.console.follow_wait(self.runs.shown.run(), self.lang);
        if was_in_beat && self.run().is_idle() {
            // The view of this very moment decides the step's sides.
            self.runs.shown.capture();
        }
        if self.echo_steps() || self.is_between_steps() || was_in_beat && self.run().is_idle() {
            self.playback.goal = self.run().now();
            return self.work_on_advice();
        }
        if before < self.runs.shown.noticed() {
            self.playback.clock.notice();
        }
        if self.playback.clock.is_playing() && self.is_large() && self.is_view_due() {
            return false;
        }
        more || self.work_on_advice()
    }

    fn work_on_advice(&mut self) -> bool {
        if self.advice.work(&mut self.console, self.side.answer.as_mut(), self.lang) {
            self.playback.redraw();
        }
        self.advice.is_at_work()
    }

    /// Ends a frame: shows what came of it. What was not done in time is not owed.
    pub(crate) fn end_frame(&mut self) -> Update {
        let mut update = self.show_frame();
        let mut effects = self.follow_lesson();
        effects.extend(self.follow_strip());
        update.redraw |= !effects.is_empty();
        update.effects.extend(effects);
        if update.redraw {
            self.fill_panels();
        }
        update
    }

    fn show_frame(&mut self) -> Update {
        self.playback.goal = self.run().now();
        if self.runs.shown.is_replaying() {
            self.playback.was_replaying = true;
            let redraw = REPLAY_VIEW_EVERY_MS <= self.playback.unseen_ms;
            if redraw {
                self.playback.unseen_ms = 0.0;
                self.leave_screen();
                self.look();
            }
            return Update { redraw, effects: Vec::new() };
        }
        if self.playback.cursor.is_none() && self.is_view_due() {
            self.see_newest();
        }
        if self.playback.clock.is_playing() && self.playback.cursor.is_none() && self.report_limit()
        {
            return self.pause();
        }
        let is_free = self.playback.clock.playing == Playing::Freely || self.run().is_idle();
        if is_free && self.exercise.is_awaited && self.is_solved() && self.has_leaders() {
            self.exercise.is_awaited = false;
            let mut update = self.pause();
            update.effects.extend(self.note_solved());
            return update;
        }
        let is_ready = std::mem::take(&mut self.playback.was_replaying);
        let is_due = self.playback.clock.is_playing() && KEEP_EVERY_MS <= self.runs.unkept_ms;
        let effects = if is_due || is_ready { vec![self.kept()] } else { Vec::new() };
        let drawn = self.playback.drawn.replace(self.frame.clone());
        let is_other = !drawn.is_some_and(|drawn| Rc::ptr_eq(&drawn, &self.frame));
        Update { redraw: is_ready || is_other, effects }
    }

    /// Whether no election is outstanding. The clock does not halt on "Solved" before that.
    fn has_leaders(&mut self) -> bool {
        self.playback.cursor.is_none() && {
            self.see_newest();
            !self.guide.verdict(0).is_electing()
        }
    }

    /// Shows a notice if the run has reached a limit. Returns whether it has.
    pub(super) fn report_limit(&mut self) -> bool {
        let limit = self.run().limit();
        self.notice = limit.map(Notice::Limit).or(self.notice);
        limit.is_some()
    }

    pub(super) fn toggle_play(&mut self) -> Update {
        self.playback.clock.notice();
        if self.playback.clock.is_playing() {
            return self.pause();
        }
        // Before its first step an incident is a healthy cluster, in which nothing happens.
        if self.run().record().inputs.is_empty() && self.has_steps() && !self.is_in_course() {
            return self.step(None);
        }
        self.play_freely();
        Update::redraw()
    }

    pub(super) fn play_freely(&mut self) {
        self.guide.pace.attend();
        self.playback.clock.playing = Playing::Freely;
        self.exercise.is_awaited = !self.is_solved() || self.guide.verdict(0).is_electing();
        self.runs.shown.play_on();
        self.notice = self.notice.filter(|notice| *notice != Notice::Quiet);
    }

    /// Lets time pass, so that one sees what a command leads to. In a story in the lab, the steps
    /// decide when time passes.
    pub(super) fn show_effect(&mut self) {
        let is_write = self.guide.pace.is_slowed(self.run().now());
        if self.runs_by_itself() || self.is_in_exercise() || !self.has_steps() || is_write {
            self.play_freely();
        }
    }

    pub(super) fn seek(&mut self, seek: Seek) -> Update {
        let (now, shown) = (self.run().now(), self.shown_at());
        let to = match seek {
            Seek::Place(place) => self.runs.shown.timeline().at_place(place).unwrap_or(now),
            Seek::Moment(moment) => moment,
            Seek::Now => now,
            Seek::Divergence => self.runs.shown.diverged_at().unwrap_or(shown),
            Seek::Go(unit, way) => self.moment(unit, way),
        };
        self.playback.step = None;
        if seek != Seek::Now {
            self.playback.clock.playing = Playing::Paused;
        }
        self.playback.cursor = if to < self.run().now() { Some(to) } else { None };
        self.look();
        // A step forth from the newest moment has let time pass.
        let has_passed = now < self.run().now();
        let mut effects = if has_passed { vec![self.kept()] } else { Vec::new() };
        if has_passed && self.is_solved() {
            effects.extend(self.note_solved());
        }
        Update { redraw: true, effects }
    }

    /// The moment that is a step away. At the newest moment a step forth lets time pass.
    fn moment(&mut self, unit: Unit, way: Way) -> Millis {
        let (now, shown) = (self.run().now(), self.shown_at());
        match (self.recorded(unit, way), way) {
            (Some(moment), _) => moment,
            (None, Way::Back) => shown,
            (None, Way::Forth) if shown < now || self.runs.shown.is_replaying() => now,
            (None, Way::Forth) if self.is_between_steps() || self.is_in_step() => now,
            (None, Way::Forth) => {
                self.let_pass(unit);
                self.report_limit();
                self.run().now()
            }
        }
    }

    /// The recorded moment that is a step away, if there is one.
    pub(crate) fn recorded(&self, unit: Unit, way: Way) -> Option<Millis> {
        let (shown, timeline) = (self.shown_at(), self.runs.shown.timeline());
        let now = self.run().now();
        let mark = |wanted: fn(MarkKind) -> bool| match way {
            Way::Back => timeline.last_mark(shown, wanted),
            Way::Forth => timeline.next_mark(shown, wanted),
        };
        match unit {
            Unit::Event => match way {
                Way::Back => {
                    timeline.last_stop(shown).or((Millis::ZERO < shown).then_some(Millis::ZERO))
                }
                Way::Forth => timeline.next_stop(shown),
            },
            Unit::Tick => match way {
                Way::Back => {
                    (Millis::ZERO < shown).then(|| Millis(shown.0.saturating_sub(sim::ids::SECOND)))
                }
                Way::Forth => Some(shown.after(sim::ids::SECOND)).filter(|to| *to < now),
            },
            Unit::Command => mark(|kind| match kind {
                MarkKind::Command | MarkKind::Refusal => true,
                MarkKind::Failure | MarkKind::Divergence => false,
            }),
            Unit::Failure => mark(|kind| match kind {
                MarkKind::Failure | MarkKind::Refusal => true,
                MarkKind::Command | MarkKind::Divergence => false,
            }),
            Unit::Divergence => mark(|kind| kind == MarkKind::Divergence),
            Unit::Bookmark => {
                let mut moments = self.runs.shown.bookmarks.iter().map(|bookmark| bookmark.at);
                match way {
                    Way::Back => moments.rfind(|at| *at < shown),
                    Way::Forth => moments.find(|at| shown < *at),
                }
            }
        }
    }

    /// Lets time pass in the present until there is another event or tick.
    fn let_pass(&mut self, unit: Unit) {
        match unit {
            Unit::Event => self.runs.shown.go_to_next_event(NEXT_EVENT_LIMIT_MS),
            Unit::Tick => {
                let goal = self.run().now().after(sim::ids::SECOND);
                while self.runs.shown.work(goal, Playing::Freely) {}
                self.runs.shown.capture();
            }
            Unit::Command => {
                let (asked, limit) = (self.run().issued().len(), NEXT_EVENT_LIMIT_MS);
                let limit = self.run().now().after(limit);
                while !self.run().is_idle()
                    && self.run().issued().len() == asked
                    && self.runs.shown.can_advance_to(limit)
                {
                    self.runs.shown.work(limit, Playing::Step);
                }
                self.runs.shown.capture();
            }
            Unit::Failure | Unit::Divergence | Unit::Bookmark => {}
        }
    }

    /// Goes on with a step of the script. Its steps follow one another: to take the next one while
    /// looking back is to see again what came of it, or else to go on from the newest moment. A
    /// step beside the order begins where the exercise does, so that each finds the same.
    pub(super) fn step(&mut self, step: Option<usize>) -> Update {
        let steps = &self.run().scenario().steps;
        if let Some(beside) = step.filter(|step| steps.get(*step).is_some_and(|s| s.optional)) {
            let input = RunInput::StartStep(beside);
            let has_steps = self.has_steps() || self.run().scenario().exercise.is_some();
            if turn_start(self.run()).is_none() {
                return Update::nothing();
            }
            self.playback.clock.playing = Playing::Step;
            self.playback.clock.notice();
            self.exercise.is_awaited = true;
            return match has_steps {
                true => self.go_on_from_turn(vec![input]),
                false => self.perform(input),
            };
        }
        let done = step.or_else(|| self.next_done());
        if let Some(moment) = done.and_then(|step| self.run().last_moment(step)) {
            let update = self.seek(Seek::Moment(moment));
            self.playback.step = done;
            return update;
        }
        let Some(step) = step.or_else(|| self.run().next_step()) else {
            return self.use_guide(GuideMsg::Press(SUGGESTION.to_owned(), None));
        };
        self.playback.cursor = None;
        self.playback.clock.playing = Playing::Step;
        self.playback.clock.notice();
        self.perform(RunInput::StartStep(step))
    }

    /// The step that follows the moment looked at, if it is done already.
    pub(crate) fn next_done(&self) -> Option<usize> {
        let (run, cursor) = (self.run(), self.playback.cursor?);
        let shown = self.shown_step();
        let is_next = |step: &usize| {
            let end = run.last_moment(*step);
            end.is_some_and(|end| shown < Some(*step) || shown == Some(*step) && cursor < end)
        };
        let steps = run.scenario().steps.iter().enumerate();
        steps.filter(|(_, step)| !step.optional).map(|(at, _)| at).find(is_next)
    }
}
