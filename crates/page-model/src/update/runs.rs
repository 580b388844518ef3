//! Opens another run in place of the current one, and resets all that belonged to that.

use std::rc::Rc;

use scenario::{ClusterConfig, ExerciseStatus, RunRecord, SavedRun, Scenario, library};

use crate::Model;
use crate::choices::action::ActionInProgress;
use crate::choices::notice::Notice;
use crate::choices::viewing::WhyTopic;
use crate::messages::Update;
use crate::runs::Runs;
use crate::runs::clock::PlayMode;
use crate::runs::pace::Pace;
use crate::runs::past::PastReplay;
use crate::runs::session::{AfterReplay, Session, compared_clusters};

impl Model {
    /// Lets `change` replace the current run, and resets the state that belonged to the old one.
    pub(crate) fn change_run(&mut self, change: impl FnOnce(&mut Runs)) {
        let old_scenario = self.runs.current.scenario.clone();
        change(&mut self.runs);

        // Show the new run's notices, and drop a notice that the old run has reached a limit.
        self.choices.share.run_notices = std::mem::take(&mut self.runs.current.notices);
        self.choices.notice =
            self.choices.notice.filter(|notice| !matches!(notice, Notice::Limit(_)));

        self.choices.console.forget_run(self.runs.run().clusters().len());
        self.forget_question();
        self.choices.action = ActionInProgress::default();
        self.choices.linked_view = None;
        self.choices.undo_note = None;
        self.choices.earlier_run = None;
        self.choices.tour.has_left = false;
        self.choices.exercise.answer_link = None;
        // The selection and the exercise survive a change to another branch.
        if !Rc::ptr_eq(&old_scenario, &self.runs.current.scenario) {
            self.choices.forget_scenario();
        }

        self.runs.past_replay = PastReplay::default();
        self.runs.pace = Pace::default();
        self.runs.playback.forget_run(self.runs.current.run().now());
        self.select_frame();
    }

    /// Takes the previous run off the screen, where it stayed during the current one's replay.
    pub(crate) fn drop_previous_run(&mut self) {
        if self.runs.previous.take().is_some() {
            self.choices.viewing.why_topic = WhyTopic::Headline;
            self.runs.past_replay = PastReplay::default();
        }
    }

    /// Shows a new run, paused.
    pub(crate) fn open_run(&mut self, session: Session) -> Update {
        self.change_run(|runs| runs.show(session));
        self.choices.notice = None;
        self.runs.playback.clock.mode = PlayMode::Paused;
        Update { redraw: true, effects: vec![self.persist_runs()] }
    }

    /// Opens a scenario at its beginning, in these clusters. If the previous run was of another
    /// scenario, a notice offers the way back to it.
    fn start_scenario(&mut self, scenario: Rc<Scenario>, clusters: Vec<ClusterConfig>) -> Update {
        let mut record = RunRecord { clusters, ..SavedRun::at_start((*scenario).clone()).record };
        // Without this, a single cluster would imply that the exercise is open.
        if scenario.exercise.is_some() {
            record.exercise = Some(ExerciseStatus::Closed);
        }

        let old_scenario = self.runs.current.scenario.clone();
        let update = self.open_run(Session::open(scenario, record, AfterReplay::default()));
        if !Rc::ptr_eq(&old_scenario, &self.runs.current.scenario) {
            let previous =
                self.runs.find_last_saved(|run| Rc::ptr_eq(&run.scenario, &old_scenario));
            self.choices.notice = previous.map(Notice::OtherRunSaved);
        }
        update
    }

    /// Begins the current scenario again, in the same releases.
    pub fn restart(&mut self) -> Update {
        let clusters = self.runs.current.record().clusters.clone();
        self.choices.select(None);
        let update = self.start_scenario(self.runs.current.scenario.clone(), clusters);
        if self.state().plays_automatically() {
            self.play_freely();
        }
        update
    }

    /// Opens the library's scenario with this ID, in the releases that it compares.
    pub(crate) fn open_scenario(&mut self, id: &str) -> Update {
        let Some(scenario) = library::load(id) else {
            return Update::nothing();
        };
        let clusters = compared_clusters(&scenario);
        self.start_scenario(self.runs.intern_scenario(Rc::new(scenario)), clusters)
    }
}
