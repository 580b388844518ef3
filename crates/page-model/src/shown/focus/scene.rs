//! Chooses the picture of the focus: its *scene* (zoom level, layers and large value) and its
//! *sides* (which clusters get a panel). Start at [`choose_scene`].

use figure::story::staging;
use figure::story::staging::ShownPanels;
use scenario::story::InputMode;
use scenario::{Request, Scenario};
use sim::command::MachineCommand;
use sim::{Command, Millis, PdCommand, RegionId};
use view::EntityRef;
use view::picture::adapt_scene;
use view::scene::{
    ContrastMeasure, FAULT_LAYERS, FailedService, Layer, Scene, SceneSubject, ZoomLevel,
    contrast_measure, diverging_measure, worst_region,
};
use view::state::cluster_view::ClusterView;
use view::state::timeline::Frame;

use super::Focus;
use super::step::SceneStep;
use crate::choices::state::State;
use crate::choices::viewing::WhyTopic;
use crate::runs::Runs;
use crate::runs::comparison::{are_alike, is_at_rest};
use crate::runs::landmark::{ClusterEvent, Landmark};

/// The parts of the last scene that the next one keeps, because they would flicker otherwise.
#[derive(Default)]
pub struct SceneMemory {
    /// The zoom level before the visitor's choices. Free play keeps that of the last step or event.
    zoom: Option<ZoomLevel>,
    /// The measure by which the clusters differed when they were last at rest.
    settled_measure: Option<ContrastMeasure>,
    /// The service whose failure has taken the place of an incident's large value.
    failed_service: Option<ShownFailure>,
}

#[derive(Clone, Copy)]
struct ShownFailure {
    service: FailedService,
    /// The `serial` of the session.
    session: u32,
    /// The moment at which it was first shown for its action.
    since: Millis,
    /// The number of actions by then. While the clock is paused, several have the same time.
    action_count: usize,
}

/// The fields of [`Focus`] that describe the picture.
pub(super) struct SceneChoice {
    pub(super) scene: Scene,
    pub(super) sides: ShownPanels,
    pub(super) chosen_region: Option<RegionId>,
    pub(super) suggested_region: Option<RegionId>,
}

impl Focus {
    /// The Region that zooming in shows: that of the scene or step, then the selected one, then one
    /// in which writes can be watched, and then the worst.
    pub(crate) fn region_to_enlarge(&self, frame: &Frame) -> Option<RegionId> {
        let preferred = [
            self.scene.region(),
            self.suggested_region,
            self.subject.and_then(EntityRef::region),
            self.region_in_key_ranges(frame),
            frame.clusters[0].first_written_region(),
        ];
        let region = preferred.into_iter().flatten().find(|id| has_region(frame, *id));
        region.or_else(|| worst_region(&frame.clusters.iter().collect::<Vec<_>>()))
    }

    /// The first Region of the table whose key ranges are shown.
    fn region_in_key_ranges(&self, frame: &Frame) -> Option<RegionId> {
        if !self.scene.zoom.is_key_ranges() {
            return None;
        }
        let mut rows = frame.clusters[0].matrix.rows.iter();
        rows.find(|row| self.scene.is_about(row)).map(|row| row.region)
    }
}

/// Chooses the scene and its sides: first as a visited event, the `step` or free play suggests, and
/// then with the visitor's choices.
pub(super) fn choose_scene(
    state: State<'_>,
    step: Option<SceneStep>,
    memory: &mut SceneMemory,
) -> SceneChoice {
    let State { runs, choices } = state;
    let step_with_look = step.filter(|step| !step.step_in(runs.on_screen()).scenes.is_empty());
    let last_look = if step.is_none() { last_step_scene(state) } else { None };
    // An action leaves the tour, so there the last step's scene only limits the layers.
    let keeps_look = last_look.is_some() && !runs.is_tour_scenario();

    let (mut scene, suggested_sides) = if let Some(event) = runs.visited_event() {
        follow_event(runs, event)
    } else if let Some(step) = step_with_look {
        (follow_step(state, step), sides_of_step(state, step))
    } else if let Some(step) = step
        && choices.screen.story_frame.is_some()
    {
        // The story page's own picture of a step without a `look`, which this frame lies over.
        let session = runs.on_screen();
        let views: Vec<&ClusterView> = runs.frame.clusters.iter().collect();
        let scene = staging::story_scene(session.run().scenario(), step.step_in(session), &views);
        (scene, step.sides_in(session))
    } else {
        let scene = match last_look {
            Some(look) if keeps_look => look,
            tour_look => follow_free_play(state, tour_look, memory.zoom),
        };
        (scene, sides_in_free_play(runs))
    };
    memory.zoom = Some(scene.zoom);
    let suggested_region = scene.region();

    if step_with_look.is_none() && runs.pace.is_showing_write(runs.frame.at) {
        // A single write is shown with the acknowledgements that commit it.
        scene.layers = scene.layers.with(Layer::Raft, true);
    }
    let mut overrides = choices.viewing.overrides;
    let chosen_region = overrides.apply_to(scene.clone()).region();
    if chosen_region.is_some_and(|region| !has_region(&runs.frame, region)) {
        overrides.zoom = Some(ZoomLevel::Cluster);
    }
    let mut scene = overrides.apply_to(scene);
    scene.resolve_ranges_table(&runs.frame.clusters.iter().collect::<Vec<_>>());

    if !scene.zoom.has_layers() {
        scene.close_layers();
    }

    let playing_panels = choices.screen.playing_panels();
    scene.awaits_result = playing_panels.is_some();
    let sides = adjust_sides(state, playing_panels.unwrap_or(suggested_sides));
    // The tour repairs one release as a part of its comparison.
    scene.compares_releases = separated_at(runs).is_none() || state.is_on_tour();
    let is_value_authored = (step_with_look.is_some() || keeps_look) && scene.measure.is_some();
    if sides == ShownPanels::All && !is_value_authored {
        scene.measure = choose_measure(runs, &scene, memory);
        scene.has_value = scene.measure.is_some();
    }

    // The value of an exercise stays, because the student's task is to bring it to its good end.
    let may_replace_value = keeps_look && sides == ShownPanels::All && !state.shows_exercise();
    let failed_service =
        if may_replace_value { failed_service(runs, &scene, memory.failed_service) } else { None };
    memory.failed_service = failed_service;
    if let Some(ShownFailure { service, .. }) = failed_service {
        scene.failed_service = Some(service);
        scene.measure = Some(service.measure());
        scene.has_value = true;
    }
    SceneChoice { scene, sides, chosen_region, suggested_region }
}

/// The service that the visitor's actions since the last step have made fail, if there is one.
///
/// The large value keeps its measure during an episode. So a service stays until the next action,
/// and a repair returns to the incident's measure when it begins, and not when it succeeds.
fn failed_service(runs: &Runs, scene: &Scene, shown: Option<ShownFailure>) -> Option<ShownFailure> {
    let action = runs.last_action()?;
    let session = runs.on_screen().serial;
    let actions = &runs.on_screen().actions().list;
    let action_count = actions.partition_point(|other| other.at <= action.at);
    let kept = shown.filter(|shown| {
        shown.session == session
            && shown.action_count == action_count
            && shown.since <= runs.frame.at
    });
    // Only failing writes may still take over, which queries must not hide.
    if kept.is_some_and(|kept| kept.service != FailedService::Queries) {
        return kept;
    }

    let (_, at_step) = runs.step_before_actions()?;
    let is_repair = action.requests.iter().any(ends_fault);
    let before = if is_repair { runs.frame_before(action)? } else { at_step };
    let before: Vec<&ClusterView> = before.clusters.iter().collect();
    let now: Vec<&ClusterView> = runs.frame.clusters.iter().collect();
    match FailedService::find(&before, &now, scene, None) {
        Some(service) if kept.is_none_or(|kept| kept.service != service) => {
            Some(ShownFailure { service, session, since: runs.frame.at, action_count })
        }
        Some(_) | None => kept,
    }
}

fn ends_fault(request: &Request) -> bool {
    use MachineCommand::{FillDisk, Resume, ResumeApply};
    use PdCommand::{RemoveFailedStores, StartMembers, StartPd};
    matches!(
        request,
        Request::Command(
            Command::StartStores(_)
                | Command::Heal(_)
                | Command::Machine(Resume(_) | ResumeApply(_) | FillDisk { percent: 0, .. })
                | Command::Pd(StartPd | StartMembers(_) | RemoveFailedStores { .. })
        )
    )
}

/// The time of the first command that only one cluster got, if the shown moment has reached it.
fn separated_at(runs: &Runs) -> Option<Millis> {
    let command = runs.on_screen().comparison().separate_command()?;
    (command.at <= runs.shown_at()).then_some(command.at)
}

/// The measure of the large value; `None` if the releases differ in none.
fn choose_measure(runs: &Runs, scene: &Scene, memory: &mut SceneMemory) -> Option<ContrastMeasure> {
    let views: Vec<&ClusterView> = runs.frame.clusters.iter().collect();
    let comparison = runs.on_screen().comparison();
    // After a command for one cluster only, a new difference says nothing about the releases.
    // Keep the earlier measure, so that it shows the repair's progress, unless writes fail.
    if let Some(separated_at) = separated_at(runs) {
        let earlier = comparison.measure_at(Millis(separated_at.0.checked_sub(1)?))?;
        let has_outage = views.iter().any(|view| !view.can_write_everywhere());
        return Some(if has_outage { ContrastMeasure::Unavailable } else { earlier });
    }
    if runs.visited_event().is_some() {
        return diverging_measure(runs.visited_subject(), &views, scene);
    }

    // While time passes, the value must not change with each passing event.
    let is_settled = runs.playback.cursor.is_some() || views.iter().all(|view| is_at_rest(view));
    if is_settled || memory.settled_measure.is_none() {
        let earlier = comparison.measure_at(runs.frame.at);
        memory.settled_measure = contrast_measure(&views, scene, earlier);
    }
    memory.settled_measure
}

/// Adjusts the `suggested` sides to the number of clusters and to the visitor's choices.
fn adjust_sides(state: State<'_>, suggested: ShownPanels) -> ShownPanels {
    let viewing = &state.choices.viewing;
    let cluster_count = state.runs.frame.clusters.len();
    let alone = match suggested {
        _ if cluster_count == 1 => return ShownPanels::Shared,
        _ if viewing.wants_both || cluster_count > 2 => return ShownPanels::All,
        ShownPanels::All => return ShownPanels::All,
        ShownPanels::Shared if are_alike(&state.runs.frame) => return ShownPanels::Shared,
        // One picture cannot stand for clusters that look different.
        ShownPanels::Shared => viewing.single_cluster.min(cluster_count - 1),
        ShownPanels::One(cluster) => cluster.min(cluster_count - 1),
    };
    let asks_about_other =
        matches!(viewing.why_topic, WhyTopic::Asked(asked) if asked.cluster != alone);
    if asks_about_other { ShownPanels::All } else { ShownPanels::One(alone) }
}

/// The scene of a visited event. All clusters are shown if they differ there.
fn follow_event(runs: &Runs, event: ClusterEvent) -> (Scene, ShownPanels) {
    let session = runs.on_screen();
    let views: Vec<&ClusterView> = runs.frame.clusters.iter().collect();
    let scene = Scene::for_event(&event.in_run(session.run()).kind, &views);

    let is_in_all =
        (0..views.len()).all(|cluster| event.counterpart_in(cluster, session).is_some());
    let is_divergence = matches!(runs.playback.visited, Some(Landmark::Divergence(_)));
    let is_shared = is_in_all && !is_divergence && are_alike(&runs.frame);
    (scene, if is_shared { ShownPanels::Shared } else { ShownPanels::All })
}

/// The scene of a step's `look` line.
fn follow_step(state: State<'_>, scene_step: SceneStep) -> Scene {
    let session = state.runs.on_screen();
    let step = scene_step.step_in(session);
    let mut scene = staging::scene_for_step(session.run().scenario(), step).unwrap_or_default();
    let is_in_course = state.activity().is_course();
    if is_in_course && !scene_step.is_done && scene.subject != SceneSubject::Lookups {
        // The scene highlights the stores that the step's result is about. Before the step has
        // ended, that would give away the answer to the lesson's question.
        scene.stores.clear();
    }
    scene.marks_menus = is_in_course && session.scenario.input_mode == InputMode::Clicks;
    if scene.subject == SceneSubject::Routes {
        // Such a `look` names no Region, but enlarges one that PD has wrong.
        scene = adapt_scene(&scene, &state.runs.frame.clusters.iter().collect::<Vec<_>>());
    }
    scene
}

/// The scene of the last step, if the visitor has acted since. An action changes only the cluster,
/// so the picture keeps its subject, its layers and its measure. Only a fault that has
/// begun since then opens a layer.
fn last_step_scene(state: State<'_>) -> Option<Scene> {
    let runs = state.runs;
    // A step's scene would point at the answer to a lesson's task or to an exercise.
    let is_task =
        state.activity().is_course() || (state.shows_exercise() && runs.frame.clusters.len() == 1);
    let has_story = runs.has_steps() || runs.is_tour_scenario();
    if is_task || !has_story || runs.visited_event().is_some() {
        return None;
    }
    let (step, before) = runs.step_before_actions()?;
    let scenario = runs.on_screen().run().scenario();
    let look = staging::scene_for_step(scenario, &scenario.steps[step])?;

    // The earlier views decide which Region a `look` about routes enlarges, so that it stays.
    let before: Vec<&ClusterView> = before.clusters.iter().collect();
    let mut scene = match look.subject {
        SceneSubject::Routes => adapt_scene(&look, &before),
        SceneSubject::Tables(_) | SceneSubject::States | SceneSubject::Lookups => look,
    };
    scene.open_layers_for_faults(&runs.frame.clusters.iter().collect::<Vec<_>>(), &before);
    for (view, before) in runs.frame.clusters.iter().zip(before) {
        scene.reveal_changes(view, before);
    }
    Some(scene)
}

/// The scene that the state of the clusters suggests. `tour_look` is that of the tour's last step,
/// if an action has ended it.
fn follow_free_play(
    state: State<'_>,
    tour_look: Option<Scene>,
    last_zoom: Option<ZoomLevel>,
) -> Scene {
    let views: Vec<&ClusterView> = state.runs.frame.clusters.iter().collect();
    let is_in_course = state.activity().is_course();

    // Free play keeps the last step's zoom level. A lesson's task needs the whole cluster.
    let kept_zoom = if is_in_course { None } else { last_zoom };
    let mut scene = Scene::for_free_play(&views, kept_zoom.unwrap_or(ZoomLevel::Cluster));
    // Failing lookups follow every `prune`, and would take over a lesson on something else.
    if is_in_course && leaves_out_lookups(state.runs.on_screen().run().scenario()) {
        scene.layers = scene.layers.with(Layer::Caches, false);
    }
    // The task needs the counts of leaders and replicas that the steps have taught to watch.
    if is_in_course && adds_layer(state.runs.on_screen().run().scenario(), Layer::Counts) {
        scene.layers = scene.layers.with(Layer::Counts, true);
    }
    // An action ends the tour's scene, but opens no layer for a fault that the tour has caused.
    if let Some(look) = tour_look {
        let shown = adapt_scene(&look, &views).layers;
        for layer in FAULT_LAYERS {
            scene.layers = scene.layers.with(layer, scene.layers.has(layer) && shown.has(layer));
        }
    }
    scene
}

/// A step may show one release alone, where its author knows that the others add nothing. That is
/// no longer known if the releases have diverged in a run that the visitor has changed.
fn sides_of_step(state: State<'_>, step: SceneStep) -> ShownPanels {
    let session = state.runs.on_screen();
    let has_diverged =
        session.divergence().is_some_and(|place| place.began_at <= state.runs.shown_at());
    if has_diverged && state.is_scenario_altered() && !state.runs.is_tour_scenario() {
        return ShownPanels::All;
    }
    step.sides_in(session)
}

/// Clusters that have once been shown side by side stay so.
fn sides_in_free_play(runs: &Runs) -> ShownPanels {
    let session = runs.on_screen();
    let moment = runs.frame.at;
    let last_step_showed_all = session.actions().last_step_at(moment).is_some_and(|step| {
        SceneStep { step, is_done: true }.sides_in(session) == ShownPanels::All
    });
    let have_parted = session.comparison().have_parted_by(moment);
    if have_parted || last_step_showed_all { ShownPanels::All } else { ShownPanels::Shared }
}

fn has_region(frame: &Frame, region: RegionId) -> bool {
    frame.clusters.iter().any(|view| view.matrix.row(region).is_some())
}

fn adds_layer(scenario: &Scenario, layer: Layer) -> bool {
    let mut scenes = scenario.steps.iter().flat_map(|step| &step.scenes);
    scenes.any(|scene| scene.added_layers.has(layer))
}

/// Whether a lesson's author has chosen its scenes, and none of them shows address lookups.
fn leaves_out_lookups(scenario: &Scenario) -> bool {
    let mut scenes = scenario.steps.iter().flat_map(|step| &step.scenes).peekable();
    scenes.peek().is_some()
        && !scenes.any(|scene| {
            scene.subject == SceneSubject::Lookups || scene.added_layers.has(Layer::Caches)
        })
}
