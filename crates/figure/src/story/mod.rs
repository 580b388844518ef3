//! Plays a scenario's story, and records the clusters at the end of each step, with a panel for
//! each release, and the result of each *cure* (an optional step that tries to repair the failure).
//!
//! A step's `look` line (its *scene spec*) has the narrator's sentence, and names the tables and
//! stores that the sentence *mentions*. A scenario's first release is the *faulty* one, with the
//! bug. The *lab* is the live page, in which a reader can continue from any step.
//!
//! Start at [`Story::from_scenario`], which records a [`PlayedStep`] for each step. [`staging`]
//! decides what the step shows, and [`procedure`] has its commands, waits and answers. [`phases`]
//! and [`step_play`] say what is running while it plays. [`step_view`] renders it as HTML, and
//! [`slides`] as a slide. [`dial`] draws the story at other values of its dial. [`messages`]
//! records the messages that a picture shows, and `fix_picture` explains the fix's decision.
//! [`flaws`] judges a story before it is published.

pub mod dial;
mod earlier_step;
pub(crate) mod fix_picture;
pub mod flaws;
pub(crate) mod frame_heights;
pub(crate) mod large_values;
pub mod line_checks;
pub mod messages;
pub mod phases;
pub mod procedure;
pub mod slides;
pub mod small_scene;
pub mod staging;
pub mod step_play;
pub mod step_view;

use std::ops::RangeInclusive;
use std::rc::Rc;

use scenario::story::{
    Exercise, IncidentCause, SceneSpec, SceneSubject, StatedHealth, StoryLayout,
};
use scenario::withdrawn::{Withdrawal, Withdrawals};
use scenario::{ConsoleOutcome, IssuedRequest, Run, RunRecord, SavedRun, Scenario, Step, Text};
use sim::{Cluster, Millis, RegionId, Release, StoreId};
use text::{Lang, text};
use view::judgement::{Health, Verdict};
use view::picture::{Heading, PanelInput, Picture, PictureFocus, RaftDetail, Size, recompose};
use view::scene::Scene;
use view::sequence::Sequence;
use view::state::replicas::{ReplicaStatus, ReplicasByTable, StoreSummary};
use view::why::{CausePath, Question};
use view::words::names::{Naming, store_hosts};
use view::words::narration::TableNames;
use view::words::phrases;
use view::{ClusterView, Projector};

use crate::drawing::Drawing;
use earlier_step::EarlierStep;
use procedure::{JqFilter, Procedure, ProcedureLine, RecordedAnswers};
use staging::ShownPanels;
use step_play::StepPlay;

/// A chain of causes that is shorter than this says no more than the picture.
const MIN_CAUSES: usize = 3;

/// A played story: what happened step by step, why, and what helps.
#[derive(Clone)]
pub struct Story {
    pub scenario: Scenario,
    pub id: String,
    pub title: Text,
    /// The outcome of the incident, in one sentence.
    pub opening: Text,
    /// The only release, or the release with the bug and the one with the fix.
    pub releases: scenario::Releases,
    /// The number of setup steps, which are played first and are not published.
    pub setup_step_count: usize,
    /// The state just before the story's first event, in the scene of its first published step.
    pub start: Option<PlayedStep>,
    /// The published steps. Unlike `scenario.steps`, they leave out setup and optional steps.
    pub steps: Vec<PlayedStep>,
    /// For the end of each step, the query or fragment that opens it in the lab.
    pub addresses: Vec<String>,
    /// The same for the state before the first published step, from which that step is played.
    /// Unlike `start`, it comes before that step's warm-up.
    pub start_address: String,
    /// The causes of the incident, as the scenario states them.
    pub causes: Vec<IncidentCause>,
    /// The ways to repair or prevent the failure, each tried from the start of the exercise.
    pub cures: Vec<TriedCure>,
    /// The exercise for the reader, if the scenario has one.
    pub task: Option<StoryTask>,
}

/// The exercise of a story: a failure that the reader is asked to repair, or to prevent.
#[derive(Clone)]
pub struct StoryTask {
    /// Whether the exercise begins before the story ends, while the failure can still be prevented.
    pub is_early: bool,
    pub title: Text,
    /// The sentences that say when it is solved.
    pub goals: Text,
    /// The query or fragment that opens the exercise in the lab.
    pub address: String,
}

/// The clusters at the end of a step, with the step's texts. The start of a story is recorded in
/// the same form, so that it is drawn like a step.
#[derive(Clone)]
pub struct PlayedStep {
    pub at: Millis,
    /// The headline: the title of the step, or else of the scenario.
    pub title: Text,
    /// The longer explanation.
    pub explanation: Text,
    /// The step's commands for a real cluster, with its waits and answers.
    pub procedure: Procedure,
    /// The scene that the step's `look` selects.
    pub scene: Scene,
    /// One panel while both releases look the same, then one for each.
    pub panels: Vec<ReleasePanel>,
    /// Whether a single panel stands for all releases, and so needs no heading.
    pub is_shared: bool,
    /// Whether the clusters are in the state that the step claims; `None` if it claims nothing.
    pub is_as_expected: Option<bool>,
    /// The rows of the panels, if the scene shows a Region's messages.
    pub messages: Option<Rc<Sequence>>,
    /// The story's previous step, whose cards and rows keep their places in this one.
    pub(crate) earlier: Option<Rc<EarlierStep>>,
}

/// The panel of one release, or of several that look the same.
#[derive(Clone)]
pub struct ReleasePanel {
    pub releases: Vec<Release>,
    /// The status of each table's replicas on each store.
    pub replicas: Rc<ReplicasByTable>,
    pub view: ClusterView,
    /// The health of the whole cluster.
    pub verdict: Verdict,
    /// The index of the panel's cluster in the run.
    cluster_index: usize,
    /// The panel's heading in each language.
    headings: [(Lang, Heading); 2],
    /// The Raft logs and messages that the view does not record.
    detail: Rc<RaftDetail>,
    /// The step's scene spec for this release.
    pub scene_spec: Option<SceneSpec>,
    /// The chain of causes that led to this state, from the first cause on.
    pub cause_chain: Vec<Text>,
}

/// A cure, and its result in the faulty release.
#[derive(Clone)]
pub struct TriedCure {
    pub title: Text,
    pub text: Text,
    /// The cure's commands, as an operator types them for a real cluster.
    pub procedure: Procedure,
    /// The simulated time from the cure's first command until its last line was done.
    pub duration: Millis,
    /// Whether a command was refused, or a wait timed out.
    pub has_failed: bool,
    /// The query or fragment that plays the cure in the lab.
    pub address: String,
    /// The state of the cluster after the cure.
    pub panel: ReleasePanel,
}

impl Story {
    /// Plays the scenario in each of its releases, and each of its cures in the faulty release.
    /// A query with `--jq` gets no answer.
    pub fn from_scenario(scenario: &Scenario) -> Story {
        Story::play(scenario, None)
    }

    /// Like [`Story::from_scenario`], but `jq` filters the answers to queries with `--jq`.
    pub fn with_jq(scenario: &Scenario, jq: JqFilter) -> Story {
        Story::play(scenario, Some(jq))
    }

    fn play(scenario: &Scenario, jq: Option<JqFilter>) -> Story {
        let (mut steps, mut addresses) = play_steps(scenario, jq);
        let setup_step_count = scenario.setup_steps().len();
        steps.drain(..setup_step_count);
        addresses.drain(..setup_step_count);
        let start_address = addresses.remove(0);

        clear_redundant_causes(&mut steps);
        // Only a talk has the answers of both releases. Those of the first alone would mislead.
        if scenario.layout != StoryLayout::Talk && steps.iter().any(|step| step.panels.len() > 1) {
            for step in &mut steps {
                step.procedure.remove_answers();
            }
        }

        for index in 1..steps.len() {
            steps[index].earlier = Some(Rc::new(EarlierStep::new(steps[index - 1].clone())));
        }

        let withdrawals = Withdrawals::from_scenario(scenario);
        // The optional steps are the cures.
        let cure_steps = (0..scenario.steps.len()).filter(|index| scenario.steps[*index].optional);
        Story {
            scenario: scenario.clone(),
            id: scenario.id.clone(),
            title: scenario.title.clone(),
            opening: warning_or(withdrawals.story(), &scenario.opening),
            releases: scenario.releases,
            causes: scenario.causes.clone(),
            task: scenario.exercise.as_ref().map(|exercise| StoryTask::new(scenario, exercise)),
            cures: cure_steps
                .map(|index| {
                    TriedCure::from_step(scenario, index, steps.last(), withdrawals.cure(index))
                })
                .collect(),
            setup_step_count,
            start: steps.first().map(|first| first.at_story_start(scenario)),
            addresses,
            start_address,
            steps,
        }
    }

    /// The number of each published step in addresses and file names. These count the setup steps
    /// too, while readers see the steps counted from 1.
    pub fn step_numbers(&self) -> RangeInclusive<usize> {
        self.setup_step_count + 1..=self.last_step_number()
    }

    pub fn last_step_number(&self) -> usize {
        self.setup_step_count + self.steps.len()
    }

    /// `number` itself, or for a setup step the number of the first published step.
    pub fn published_number(&self, number: usize) -> usize {
        number.max(self.setup_step_count + 1)
    }

    /// The step that an address with this number opens, if the story has such a step.
    pub fn step_with_number(&self, number: usize) -> Option<&PlayedStep> {
        let index = number.checked_sub(1)?;
        self.steps.get(index.saturating_sub(self.setup_step_count))
    }

    /// The real commands of the setup steps, which readers are not shown.
    pub fn unpublished_commands(&self) -> Vec<String> {
        let mut commands = Vec::new();
        for step in self.scenario.setup_steps() {
            commands.extend(procedure::real_commands(step, &self.scenario));
        }
        commands
    }

    /// Whether the story is a procedure to follow, whose commands matter as much as its pictures.
    pub fn is_runbook(&self) -> bool {
        self.has_commands() && !self.is_comparison() && !self.is_talk()
    }

    /// Whether the author has chosen the layout of a talk.
    pub fn is_talk(&self) -> bool {
        self.scenario.layout == StoryLayout::Talk
    }

    /// Whether any step has a command for a real cluster.
    pub fn has_commands(&self) -> bool {
        self.steps.iter().any(|step| step.procedure.has_commands())
    }

    /// The lines that pages and slides show below a step's scene: a runbook's whole procedure,
    /// or a talk's commands.
    pub fn lines_below_scene(&self, step: &PlayedStep, lang: Lang) -> Vec<ProcedureLine> {
        let lines = step.procedure.lines(lang);
        if self.is_talk() {
            lines.iter().filter(|line| line.is_real_command()).cloned().collect()
        } else if self.is_runbook() {
            lines.to_vec()
        } else {
            Vec::new()
        }
    }

    /// Whether the story shows two releases side by side at some step.
    pub fn is_comparison(&self) -> bool {
        self.steps.iter().any(|step| step.panels.len() > 1)
    }
}

/// The warning of a withdrawn story or cure replaces the `text` that introduces it.
fn warning_or(withdrawal: Option<Withdrawal>, text: &Text) -> Text {
    match withdrawal {
        Some(withdrawal) => Text::from_fn(|lang| withdrawal.warning(lang)),
        None => text.clone(),
    }
}

/// Plays a scenario's steps, except the optional ones, in each of its releases. Returns the played
/// steps, and the addresses that open the run's start and the end of each step in the lab.
fn play_steps(scenario: &Scenario, jq: Option<JqFilter>) -> (Vec<PlayedStep>, Vec<String>) {
    let mut run = new_run(scenario, &scenario.releases);
    let answers = RecordedAnswers::attach(&mut run, jq);
    // A story has at most two releases. Each needs its own projector, which makes its views.
    let mut projectors = [Projector::default(), Projector::default()];
    let mut steps = Vec::new();
    let mut addresses = vec![lab_address(scenario, run.record())];
    while let Some(step_index) = run.start_next_step() {
        run.finish_script();
        let clusters = run.clusters().iter().zip(&mut projectors);
        let views: Vec<ClusterView> =
            clusters.map(|(simulated, projector)| projector.project(&simulated.cluster)).collect();
        steps.push(PlayedStep::after_step(&run, &scenario.steps[step_index], &views, &answers));
        // The record has no later step yet, so the lab continues from exactly this moment.
        addresses.push(lab_address(scenario, run.record()));
    }

    // The last step also has to meet the scenario's `expect` lines.
    if let Some(last) = steps.last_mut() {
        let expectations = (0..run.clusters().len()).filter_map(|index| run.expectation(index));
        let are_all_met = expectations.flat_map(|(_, results)| results).all(|is_met| is_met);
        last.is_as_expected = Some(last.is_as_expected.unwrap_or(true) && are_all_met);
    }
    (steps, addresses)
}

/// Plays the setup steps, and the loads and warm-ups with which the first published step begins.
fn run_to_opening(scenario: &Scenario) -> Run {
    let mut run = new_run(scenario, &scenario.releases);
    for _ in scenario.setup_steps() {
        run.start_next_step();
        run.finish_script();
    }

    let Some(step_index) = run.next_step() else { return run };
    let play = StepPlay::new(scenario, step_index, ShownPanels::Shared);
    if play.begins_before_opening() {
        run.pause_script_before(play.line_after_opening());
        run.start_step(step_index);
        run.finish_script();
    }
    run
}

impl PlayedStep {
    /// Records the end of `step`. `views` has the state of each of the run's clusters.
    fn after_step(
        run: &Run,
        step: &Step,
        views: &[ClusterView],
        answers: &RecordedAnswers,
    ) -> PlayedStep {
        let views: Vec<&ClusterView> = views.iter().collect();
        let releases: Vec<Option<Release>> =
            run.clusters().iter().map(|simulated| simulated.release).collect();
        let scene = staging::story_scene(run.scenario(), step, &views);
        let panel = |index: usize| {
            let spec = staging::spec_for_release(step, releases[index]);
            ReleasePanel::new(run, index, views[index], spec, &scene)
        };
        let mut panels: Vec<ReleasePanel> = (0..views.len()).map(panel).collect();

        // The step may claim that a cluster is broken or healthy. Check these claims in all
        // clusters, including those that are not shown. Without any claim, the result is `None`.
        let results: Vec<bool> = panels.iter().filter_map(ReleasePanel::is_as_expected).collect();
        let is_as_expected = (!results.is_empty()).then(|| !results.contains(&false));

        // Keep only the panels that are shown.
        let shown_panels = staging::sides_for_step(step, &releases, &views);
        match shown_panels {
            ShownPanels::Shared => {
                panels.truncate(1);
                panels[0].releases = releases.into_iter().flatten().collect();
            }
            ShownPanels::One(index) => panels = vec![panels.swap_remove(index)],
            ShownPanels::All => {}
        }

        let title = if step.has_title() { &step.title } else { &run.scenario().title };
        // The introduction's reader presses buttons, and is shown no command.
        let procedure = if run.scenario().is_introduction() {
            Procedure::default()
        } else {
            Procedure::from_step(step, run.scenario(), answers, views[0], &scene)
        };
        PlayedStep {
            at: run.now(),
            title: title.clone(),
            explanation: step.text.clone(),
            procedure,
            messages: messages::for_scene(run, &scene, &panels),
            scene,
            panels,
            is_shared: shown_panels == ShownPanels::Shared,
            is_as_expected,
            earlier: None,
        }
    }

    /// The scene and the panels of the story's first step, just before its first event.
    fn at_story_start(&self, scenario: &Scenario) -> PlayedStep {
        let run = run_to_opening(scenario);
        let scene = Scene { awaits_result: true, ..self.scene.clone() };
        let panel = |at_end: &ReleasePanel| {
            let index = at_end.cluster_index;
            let view = Projector::default().project(&run.clusters()[index].cluster);
            ReleasePanel::new(&run, index, &view, None, &scene)
        };
        let panels: Vec<ReleasePanel> = self.panels.iter().map(panel).collect();
        let messages = messages::for_scene(&run, &scene, &panels);
        PlayedStep { at: run.now(), scene, panels, messages, ..self.clone() }
    }

    /// The clusters that have a panel.
    pub fn shown_panels(&self) -> ShownPanels {
        match &self.panels[..] {
            _ if self.is_shared => ShownPanels::Shared,
            [only] => ShownPanels::One(only.cluster_index),
            _ => ShownPanels::All,
        }
    }

    /// The narrator's sentence; empty if the scenario has none.
    pub fn sentence(&self, lang: Lang) -> String {
        staging::step_sentence(
            self.panels.iter().filter_map(|panel| panel.scene_spec.as_ref()),
            lang,
        )
    }

    /// Lays out the scene of all panels for `size`.
    pub fn picture(&self, size: Size, lang: Lang) -> Picture {
        let mut inputs = Vec::new();
        for ReleasePanel { cluster_index: cluster, view, detail, headings, .. } in &self.panels {
            let (_, heading) = headings
                .iter()
                .find(|(heading_lang, _)| *heading_lang == lang)
                .expect("each language has a heading");
            // A panel that stands for all releases has no heading.
            let heading = (!self.is_shared).then(|| heading.clone());
            inputs.push(PanelInput { cluster: *cluster, view, detail, heading });
        }
        let focus = PictureFocus {
            look: self.scene.is_authored.then(|| self.scene.clone()),
            sequence: self.messages.clone(),
            ..PictureFocus::default()
        };
        let previous = self.earlier.as_ref().and_then(|step| step.arrangement(size));
        recompose(previous.as_deref(), &inputs, &self.scene, &focus, size)
    }

    /// The scene as shapes, including the messages in flight.
    pub fn drawing(&self, size: Size, lang: Lang) -> Drawing {
        Drawing::with_still_messages(&self.picture(size, lang), lang)
    }
}

impl ReleasePanel {
    /// The panel of the run's cluster with the index `cluster_index`, whose state is `view`.
    fn new(
        run: &Run,
        cluster_index: usize,
        view: &ClusterView,
        spec: Option<&SceneSpec>,
        scene: &Scene,
    ) -> ReleasePanel {
        let simulated = &run.clusters()[cluster_index];
        let heading = |lang| staging::panel_heading(run.scenario(), spec, simulated.release, lang);
        let mut panel = ReleasePanel {
            releases: simulated.release.into_iter().collect(),
            replicas: Rc::new(ReplicasByTable::from_view(view)),
            view: view.clone(),
            verdict: Verdict::from_view(view),
            cluster_index,
            headings: Lang::ALL.map(|lang| (lang, heading(lang))),
            detail: Rc::new(RaftDetail::from_cluster(&simulated.cluster, view, scene)),
            scene_spec: spec.cloned(),
            cause_chain: Vec::new(),
        };
        // The causes are derived from the other fields.
        panel.cause_chain = panel.trace_causes(&simulated.cluster);
        panel
    }

    /// Whether the step's sentence mentions this table. An empty list of names means all tables.
    fn mentions_table(&self, table: &str) -> bool {
        let subject = self.scene_spec.as_ref().map(|spec| &spec.subject);
        matches!(subject, Some(SceneSubject::Tables(names))
            if names.is_empty() || names.iter().any(|name| name == table))
    }

    /// The health and the outcome that the scenario states for this release, if it does.
    pub fn stated_outcome(&self) -> Option<(StatedHealth, &Text)> {
        self.scene_spec.as_ref()?.outcome.as_ref().map(|(health, text)| (*health, text))
    }

    /// Whether the cluster is broken or healthy as its scenario claims; `None` without a claim.
    fn is_as_expected(&self) -> Option<bool> {
        let (stated_health, _) = self.stated_outcome()?;
        Some(match stated_health {
            StatedHealth::Broken => self.verdict.health != Health::Healthy,
            StatedHealth::Whole => !self.is_broken(),
        })
    }

    /// Whether any table, lookup or route that the step's sentence mentions is broken.
    pub fn is_broken(&self) -> bool {
        let Some(spec) = &self.scene_spec else { return false };
        let is_mentioned = |summary: &StoreSummary| spec.stores.contains(&summary.store);
        match spec.subject {
            SceneSubject::Tables(_) => {
                self.mentioned_replicas().any(|(.., status)| status.is_broken())
            }
            SceneSubject::Lookups => {
                let mut stores = self.replicas.stores.iter();
                stores.any(|summary| is_mentioned(summary) && !summary.failing_lookups.is_empty())
            }
            // A route is broken if PD's information about a replica is out of date.
            SceneSubject::Routes => self.view.matrix.rows.iter().any(|row| {
                let mut cells = row.cells.iter().zip(&self.replicas.stores);
                cells.any(|(cell, summary)| is_mentioned(summary) && cell.is_stale_in_pd())
            }),
            // A store's state in PD is a fact to show, and not a failure in itself.
            SceneSubject::States => false,
        }
    }

    /// The status of each mentioned Region's replica on each mentioned store.
    pub fn mentioned_replicas(&self) -> impl Iterator<Item = (RegionId, StoreId, ReplicaStatus)> {
        let mentions_store = |store: StoreId| {
            self.scene_spec.as_ref().is_some_and(|spec| spec.stores.contains(&store))
        };
        let tables = self.replicas.tables.iter().filter(|table| self.mentions_table(&table.name));
        let regions = tables.flat_map(|table| &table.regions);
        regions.flat_map(move |(region, statuses)| {
            // A Region has one status for each store, in the order of the stores.
            let by_store = self.replicas.stores.iter().zip(statuses);
            by_store
                .filter(move |(summary, _)| mentions_store(summary.store))
                .map(|(summary, status)| (*region, summary.store, *status))
        })
    }

    /// The question behind the "Why?" link, about the worst problem that the step's sentence
    /// mentions. `None` if it mentions no problem that has such a question.
    fn why_question(&self) -> Option<Question> {
        let spec = self.scene_spec.as_ref()?;
        let store = *spec.stores.first()?;
        match spec.subject {
            SceneSubject::Tables(_) => {
                let drawn = self
                    .mentioned_replicas()
                    .filter(|(region, ..)| spec.open_region.is_none_or(|open| open == *region));
                let (region, store, worst) = drawn.max_by_key(|(.., status)| *status)?;
                Some(match worst {
                    ReplicaStatus::Dead => Question::Member(region, store),
                    // A blacklisted store, if there is one, is the more specific cause to explain.
                    ReplicaStatus::Leaderless => {
                        self.blacklist_question().unwrap_or(Question::Leader(region))
                    }
                    ReplicaStatus::AwaitedTiFlash => Question::Repair(region),
                    ReplicaStatus::Nothing
                    | ReplicaStatus::Replica
                    | ReplicaStatus::Behind
                    | ReplicaStatus::TiFlash => return None,
                })
            }
            SceneSubject::States => Some(Question::Record(store)),
            SceneSubject::Routes => {
                let mut rows = self.view.matrix.rows.iter();
                let unlisted = rows.find(|row| {
                    let is_drawn = spec.opens_ranges || spec.open_region == Some(row.region);
                    is_drawn && self.view.missing_record(row).is_some()
                });
                unlisted.map(|row| Question::NotInPd(row.region))
            }
            SceneSubject::Lookups => {
                let summary = self.replicas.stores.iter().find(|summary| summary.store == store)?;
                match summary.failing_lookups.first() {
                    Some(target) => Some(Question::Resolve(store, *target)),
                    None => self.blacklist_question(),
                }
            }
        }
    }

    /// The "Why?" question for the first running store that has blacklisted a running store.
    fn blacklist_question(&self) -> Option<Question> {
        let stores = &self.replicas.stores;
        let running = || stores.iter().filter(|summary| !summary.is_stopped);
        let is_running = |id: StoreId| running().any(|summary| summary.store == id);
        for summary in running() {
            if let Some(target) = summary.blacklist.iter().find(|target| is_running(**target)) {
                return Some(Question::Resolve(summary.store, *target));
            }
        }
        None
    }

    /// The chain of causes that answers the "Why?" question, first cause first, in both languages.
    fn trace_causes(&self, cluster: &Cluster) -> Vec<Text> {
        let events = cluster.events();
        // The chain explains the picture, so a fault that is over by now has no place in it.
        let question = self.why_question().filter(|question| !question.is_about_past(&self.view));
        let Some(event) = question.and_then(|question| question.answer(events)) else {
            return Vec::new();
        };

        let names = TableNames::from_view(&self.view);
        let causes_in =
            |lang| CausePath::new(events, event, &cluster.behaviors(), &names, lang).causes;
        let translations = causes_in(Lang::En).into_iter().zip(causes_in(Lang::Zh));
        let mut causes: Vec<Text> =
            translations.map(|(en, zh)| Text { en: en.text, zh: zh.text }).collect();
        // A `CausePath` leads from the effect back to the first cause.
        causes.reverse();
        causes
    }
}

impl TriedCure {
    /// Whether the cure's commands worked, and nothing that its sentence mentions is still broken.
    pub fn is_repaired(&self) -> bool {
        !self.has_failed && !self.panel.is_broken()
    }

    /// Plays the faulty release up to the exercise, and then the cure at `step_index`. If that step
    /// has no scene spec, the spec of the story's last step is used.
    fn from_step(
        scenario: &Scenario,
        step_index: usize,
        last_step: Option<&PlayedStep>,
        withdrawal: Option<Withdrawal>,
    ) -> TriedCure {
        let faulty = scenario.releases[0];
        let mut run = new_run(scenario, &[faulty]);
        run.play_to_exercise();
        let answers = RecordedAnswers::attach(&mut run, None);

        // Take the address right after the cure starts, so that the lab plays the cure itself.
        let started_at = run.now();
        let earlier_request_count = run.issued().len();
        run.start_step(step_index);
        let address = lab_address(scenario, run.record());
        run.finish_script();

        // The cure has failed if one of its commands was refused, or one of its waits timed out.
        let is_failure = |outcome: &ConsoleOutcome| {
            matches!(outcome, ConsoleOutcome::Refused(_) | ConsoleOutcome::NotReached(_))
        };
        let has_failed = |issued: &IssuedRequest| issued.outcomes.iter().flatten().any(is_failure);
        let cure_requests = &run.issued()[earlier_request_count..];

        // Record the state after the cure. The run has one cluster, with the index 0.
        let step = &scenario.steps[step_index];
        let last_spec = last_step.and_then(|last| last.panels[0].scene_spec.as_ref());
        let spec = step.scenes.first().or(last_spec);
        let view = Projector::default().project(&run.clusters()[0].cluster);
        let panel = ReleasePanel::new(&run, 0, &view, spec, &Scene::default());
        TriedCure {
            title: step.title.clone(),
            text: warning_or(withdrawal, &step.text),
            procedure: Procedure::from_cure(step, scenario, &answers),
            duration: Millis(run.now().0 - started_at.0),
            has_failed: cure_requests.iter().any(has_failed),
            address,
            panel,
        }
    }
}

impl StoryTask {
    /// Plays the faulty release up to the exercise, for the address of that moment.
    fn new(scenario: &Scenario, exercise: &Exercise) -> StoryTask {
        let mut run = new_run(scenario, &scenario.releases[..1]);
        run.play_to_exercise();
        let hosts = store_hosts(&Projector::default().project(&run.clusters()[0].cluster));

        StoryTask {
            is_early: exercise.before_step.is_some(),
            title: exercise.title.clone(),
            goals: Text::from_fn(|lang| goals_sentence(exercise, hosts.naming(lang))),
            address: lab_address(scenario, run.record()),
        }
    }
}

/// The text that lists an exercise's goals, each as a sentence.
fn goals_sentence(exercise: &Exercise, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    let mut sentences = Vec::new();
    for check in &exercise.goals {
        let goal = phrases::describe_goal(&check.condition, check.holds, naming);
        sentences.push(text!(lang, "exercise-goal-sentence", goal));
    }
    text!(lang, "exercise-goal", goals = sentences.join(" "))
}

/// The query or fragment that opens a recorded run in the lab. The times of its inputs are reset,
/// so that the steps play back to back.
pub(crate) fn lab_address(scenario: &Scenario, record: &RunRecord) -> String {
    let mut record = record.clone();
    for input in &mut record.inputs {
        input.at = Millis::ZERO;
    }
    let saved = SavedRun { scenario: scenario.clone(), record, viewed_at: None };
    // Not every run can be written as a short query. The fragment holds any run in full.
    saved.to_query().unwrap_or_else(|| format!("#{}", saved.to_link()))
}

/// Clears the chains of causes that an earlier panel already has, and those that are too short to
/// add anything to the picture.
fn clear_redundant_causes(steps: &mut [PlayedStep]) {
    let mut seen_chains: Vec<Vec<Text>> = Vec::new();
    for panel in steps.iter_mut().flat_map(|step| &mut step.panels) {
        if panel.cause_chain.len() < MIN_CAUSES || seen_chains.contains(&panel.cause_chain) {
            panel.cause_chain.clear();
        } else {
            seen_chains.push(panel.cause_chain.clone());
        }
    }
}

fn new_run(scenario: &Scenario, releases: &[Release]) -> Run {
    Run::from_releases(scenario.clone(), releases, None)
        .expect("a scenario that was read can be run")
}
