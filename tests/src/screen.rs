//! The live page without a browser. A test acts and lets time pass, and reads what the page's own
//! model shows, so it cannot pass on words that no visitor would get.

use page_model::Model;
use page_model::choices::action::InputSubmission;
use page_model::choices::panel::SidePanelMsg;
use page_model::messages::{Effect, Msg, SeekTarget, Update};
use page_model::runs::advice::WhyQuestion;
use page_model::runs::clock::PlayMode;
use scenario::{ClusterConfig, ClusterTarget, Request, Run, RunInput, SavedRun, Scenario, library};
use sim::{Cluster, Millis, RegionId, Release, StoreId};
use view::guide::{QuickAction, Remedy, Suggestion};
use view::narrator::Narration;
use view::scene::{Scene, ZoomLevel};
use view::why::Question;
use view::{ClusterView, EntityRef, Lang};

use crate::console;

/// A page whose clock runs only in [`Screen::wait`] and in the waits that are typed.
pub struct Screen {
    pub model: Model,
}

impl Screen {
    /// Shows the newest moment of a run.
    pub fn showing(run: &Run) -> Screen {
        Screen { model: Model::replayed(run.scenario().clone(), run.record().clone()) }
    }

    /// Opens a scenario in these releases, after its warm-up.
    pub fn opening(scenario: Scenario, releases: &[Release]) -> Screen {
        let SavedRun { scenario, mut record, .. } = SavedRun::at_start(scenario);
        record.clusters = releases.iter().copied().map(ClusterConfig::from_release).collect();
        Screen { model: Model::replayed(scenario, record) }
    }

    /// Opens the playground in its release with the bug.
    pub fn playground() -> Screen {
        let scenario = library::load(library::PLAYGROUND).expect("it is in the library");
        let release = scenario.releases[0];
        Screen::opening(scenario, &[release])
    }

    pub fn run(&self) -> &Run {
        self.model.runs.run()
    }

    pub fn cluster(&self, index: usize) -> &Cluster {
        &self.run().clusters()[index].cluster
    }

    pub fn view(&self, index: usize) -> &ClusterView {
        &self.views()[index]
    }

    pub fn views(&self) -> &[ClusterView] {
        &self.model.runs.frame.clusters
    }

    /// Types lines as [`console::enter`] does, and panics in the same cases.
    #[track_caller]
    pub fn enter(&mut self, lines: &str) {
        console::enter_with(lines, |request| self.issue([request], ClusterTarget::All));
    }

    /// Issues requests, each once the one before is done. Returns each refusal with its line.
    pub fn issue(
        &mut self,
        requests: impl IntoIterator<Item = Request>,
        target: ClusterTarget,
    ) -> Vec<String> {
        let first_new = self.run().issued().len();
        for request in requests {
            let inputs = vec![RunInput::Issue { request, target }];
            let update = self.model.submit(InputSubmission::Inputs(inputs));
            self.carry_out(update);
            self.advance(Millis(u64::MAX), PlayMode::UntilStepEnd);
        }
        console::refusals_since(self.run(), first_new)
    }

    /// Issues the requests of a menu's item or of the filled button. Returns the refusals.
    pub fn choose(&mut self, action: &QuickAction) -> Vec<String> {
        let target = action.only_cluster.map_or(ClusterTarget::All, ClusterTarget::One);
        self.issue(action.requests.clone(), target)
    }

    pub fn wait(&mut self, ms: u64) {
        self.advance(self.run().now().after(ms), PlayMode::Freely);
    }

    /// The narrator's account of some clusters, with a Region enlarged or else the whole cluster.
    pub fn narrate(&self, clusters: &[usize], open_region: Option<RegionId>) -> Narration {
        let zoom = open_region.map_or(ZoomLevel::Cluster, ZoomLevel::Region);
        self.narrate_in(clusters, Scene::with_zoom(zoom))
    }

    /// Like [`Screen::narrate`]. A scene with a story's large value also gets the story's symptom.
    pub fn narrate_in(&self, clusters: &[usize], scene: Scene) -> Narration {
        self.model.shown.narration_in(self.model.state(), clusters, scene)
    }

    /// The headline and the sentence below it.
    pub fn words(&self) -> String {
        let narration = self.model.shown.narration();
        format!("{} {}", narration.headline, narration.sentence)
    }

    /// What the filled button does.
    pub fn suggestion(&self) -> Option<Suggestion> {
        self.model.shown.action_bar().suggestion.clone()
    }

    /// Clicks the narrator's *Why?*, and returns the harms that its answer lists.
    pub fn ask_why(&mut self) -> String {
        if self.model.shown.panel().why.is_none() {
            self.send(Msg::SidePanel(SidePanelMsg::AskNarrator));
        }
        let answer = self.model.shown.panel().why.as_ref();
        answer.map(|answer| answer.harms.join(" ")).unwrap_or_default()
    }

    /// Clicks the narrator's *Why?*, and returns the titles under "What helps".
    pub fn what_helps(&mut self) -> Vec<String> {
        self.ask_why();
        self.advice_titles()
    }

    /// Asks what the tab *Why?* asks about a selected store, and returns the titles under
    /// "What helps".
    pub fn what_helps_for_store(&mut self, store: StoreId) -> Vec<String> {
        let question = Question::about(EntityRef::Store(store), self.view(0));
        let asked = WhyQuestion { cluster: 0, question };
        self.send(Msg::SidePanel(SidePanelMsg::AskWhy(asked, String::new())));
        self.advice_titles()
    }

    fn advice_titles(&mut self) -> Vec<String> {
        while self.model.work_slice() {}
        let Some(fix) = self.model.runs.advice.fix() else { return Vec::new() };
        let advice = fix.advice.as_deref().expect("the search has ended");
        let remedies =
            Remedy::all(advice, &self.model.state().cluster_names(), &fix.view, Lang::En);
        remedies.into_iter().map(|remedy| remedy.title).collect()
    }

    pub fn send(&mut self, msg: Msg) {
        let update = self.model.update(msg);
        self.carry_out(update);
    }

    /// Sends back the messages that an update asks for, as the browser does.
    fn carry_out(&mut self, update: Update) {
        for effect in update.effects {
            if let Effect::Send(msg) | Effect::SendNextTurn(msg) = effect {
                self.send(msg);
            }
        }
    }

    /// Simulates and shows the result. The clock is paused, or the page would keep the old words
    /// until they can have been read.
    fn advance(&mut self, goal: Millis, mode: PlayMode) {
        self.model.pause();
        while self.model.runs.current.work_slice(goal, mode) {}
        self.model.runs.current.capture();
        self.send(Msg::Seek(SeekTarget::Newest));
    }
}
