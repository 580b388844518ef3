//! The page's logic: what a message changes, and what the browser has to do for it. Nothing here
//! calls the browser, so all of it is tested natively.
//!
//! It has four layers. Each uses only those above it, which `tests/repository/tidy.rs` checks.
//!
//! | Layer | Holds |
//! |---|---|
//! | [`runs`] | The simulations, the clock, the branches, and their storage |
//! | [`choices`] | All that the visitor has asked for, opened or typed |
//! | [`shown`] | The screen, as a function of those two |
//! | [`update`] | The handlers, which change the runs and the choices |
//!
//! [`messages`] are the words in which the page and the browser talk. Only `choices` and `update`
//! use them. Start at [`Model::update`].
//!
//! A *run* is a scenario with the visitor's inputs, simulated in one to four clusters that differ
//! in their release. A *frame* holds the views of all these clusters at one moment.

pub mod runs;
pub mod choices;
pub mod shown;
pub mod update;
pub mod messages;

use std::rc::Rc;

use scenario::{RunRecord, Scenario};

use choices::Choices;
use choices::state::State;
use messages::Msg;
use runs::Runs;
use runs::session::{AfterReplay, Session};
use shown::Shown;

/// The whole state of the page. The components draw nothing else.
pub struct Model {
    pub runs: Runs,
    pub choices: Choices,
    pub shown: Shown,
    /// The messages that wait for the library's download; `None` once it has arrived.
    pub awaiting_library: Option<Vec<Msg>>,
    /// Whether something that the components draw has changed: a derived part of the screen, or a
    /// choice such as the console's answers. [`Model::update`] or [`Model::end_frame`] then asks
    /// for a redraw.
    needs_redraw: bool,
    /// The runs that the story editor plays behind the screen.
    editor_runs: update::editor::EditorRuns,
    /// The page with the renamed run, while the share dialog takes its pictures from there.
    renamed_page: Option<Box<Model>>,
}

impl Model {
    /// A page that shows the beginning of a scenario in these releases.
    #[cfg(test)]
    pub fn new(scenario: Scenario, releases: &[sim::Release]) -> Model {
        let mut saved = scenario::SavedRun::at_start(scenario);
        saved.record.clusters =
            releases.iter().copied().map(scenario::ClusterConfig::from_release).collect();
        Model::from_session(Session::open(
            Rc::new(saved.scenario),
            saved.record,
            AfterReplay::default(),
        ))
    }

    /// A page that has replayed a run to its end at once, for callers that have no frames.
    pub fn replayed(scenario: Scenario, record: RunRecord) -> Model {
        let session = Session::open(Rc::new(scenario), record, AfterReplay::default());
        let mut model = Model::from_session(session);
        while model.is_replaying() {
            model.work_slice();
        }
        model.end_frame();
        model
    }

    /// A page that shows the run of `session`, with every choice in its default state.
    pub fn from_session(session: Session) -> Model {
        let mut model = Model {
            runs: Runs::new(session),
            choices: Choices::default(),
            shown: Shown::default(),
            awaiting_library: None,
            needs_redraw: false,
            editor_runs: Default::default(),
            renamed_page: None,
        };
        model.list_incidents();
        model.refresh();
        model
    }

    pub fn state(&self) -> State<'_> {
        State { runs: &self.runs, choices: &self.choices }
    }
}

#[cfg(test)]
mod tests;
