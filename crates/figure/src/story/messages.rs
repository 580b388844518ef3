//! Records a Region's messages for static pictures: those of a step whose `look` asks for them, and
//! those around the decision that a story's fix changes.

use std::rc::Rc;

use scenario::{Request, Run};
use sim::decision::Decision;
use sim::release::ReleaseBehavior;
use sim::{MessageReplay, Millis, RegionId};
use text::Lang;
use view::picture::DecisionLine;
use view::scene::{Scene, ZoomLevel};
use view::sequence::{Page, Reading, Sequence, SideInput, region_of_decision, shows_in_messages};
use view::{ClusterView, Projector};

use super::step_view::SceneFormat;
use super::{PlayedStep, ReleasePanel, Story, new_run};

/// With this many rows, a picture of a decision also shows what has followed from it.
const FILLED_ROWS: usize = 5;

/// The moments at which a run's steps have begun, and its other commands were issued.
pub fn episode_starts(run: &Run) -> Vec<Millis> {
    let mut starts = Vec::new();
    let mut last_step = None;
    for issued in run.issued() {
        let step = issued.origin.step();
        let is_start = match step {
            Some(_) => step != last_step,
            None => matches!(issued.request, Request::Command(_)),
        };
        if is_start {
            starts.push(issued.at);
        }
        last_step = step;
    }
    starts
}

/// The rows of a step's `panels` at the end of `run`; `None` unless its `scene` shows messages.
pub(super) fn for_scene(run: &Run, scene: &Scene, panels: &[ReleasePanel]) -> Option<Rc<Sequence>> {
    let ZoomLevel::Messages(region) = scene.zoom else { return None };
    Some(record(run, region, panels, Page::Newest))
}

/// Plays the clusters of `panels` again, and returns their rows at the end of `run`.
fn record(run: &Run, region: RegionId, panels: &[ReleasePanel], page: Page) -> Rc<Sequence> {
    let replay = |panel: &ReleasePanel| {
        MessageReplay::up_to(&run.clusters()[panel.cluster_index].cluster, region, run.now())
    };
    let replays: Vec<MessageReplay> = panels.iter().map(replay).collect();
    let inputs: Vec<SideInput<'_>> = panels
        .iter()
        .zip(&replays)
        .map(|(panel, replay)| SideInput {
            cluster: panel.cluster_index,
            recording: replay.recording(),
            view: &panel.view,
        })
        .collect();
    let reading = Reading { page, ..Reading::default() };
    Rc::new(Sequence::new(&inputs, &episode_starts(run), run.now(), reading))
}

impl Story {
    /// Both releases' messages around the decision that the `behaviors` of the story's fix change.
    /// `None` if neither a message nor its absence shows that decision.
    pub fn messages_of_fix(&self, behaviors: &[ReleaseBehavior]) -> Option<PlayedStep> {
        let (step, decision) = self.decision_of_fix(behaviors)?;
        if !shows_in_messages(decision.choice) {
            return None;
        }

        // The picture goes on from the decision's step until its rows are filled, or up to the
        // comparison that tells the decision.
        let mut run = new_run(&self.scenario, &self.releases);
        let mut found = None;
        while run.now() < step.at && run.start_next_step().is_some() {
            run.finish_script();
            if run.now() < decision.at {
                continue;
            }
            let picture = around_decision(&run, step, &decision)?;
            let sequence = picture.messages.clone()?;
            if sequence.rows.iter().flatten().flatten().any(|arrow| arrow.differs) {
                found = Some(picture);
            }
            if found.is_some() && sequence.rows.len() >= FILLED_ROWS {
                break;
            }
        }
        found
    }

    /// The first step that compares the releases by such a decision, if possible in a Region from
    /// close by, and the faulty release's decision. A story that tells none has its last comparison
    /// and its first decision.
    fn decision_of_fix(&self, behaviors: &[ReleaseBehavior]) -> Option<(&PlayedStep, Decision)> {
        let mut comparisons = self.steps.iter().filter(|step| step.panels.len() == 2);
        let is_of_fix = |decision: &Decision| behaviors.contains(&decision.behavior);
        let close_ups = comparisons.clone().filter(|step| step.scene.region().is_some());
        for step in close_ups.chain(comparisons.clone()) {
            let picture = step.picture(SceneFormat::Wide.size(), Lang::En);
            for line in &picture.panels[0].decisions {
                if let DecisionLine::Recorded(decision) = line
                    && is_of_fix(decision)
                {
                    return Some((step, *decision));
                }
            }
        }
        let last = comparisons.next_back()?;
        Some((last, last.panels[0].view.decisions.iter().copied().find(is_of_fix)?))
    }
}

/// The messages around `decision`, as they are at the end of `run`. `step` is the comparison that
/// tells the decision, and gives each panel the color of its outcome.
fn around_decision(run: &Run, step: &PlayedStep, decision: &Decision) -> Option<PlayedStep> {
    let views: Vec<ClusterView> = run
        .clusters()
        .iter()
        .map(|simulated| Projector::default().project(&simulated.cluster))
        .collect();
    let region =
        region_of_decision(decision, &run.clusters()[0].cluster, &views[0], step.scene.region())?;
    let scene =
        Scene { zoom: ZoomLevel::Messages(region), has_switches: false, ..step.scene.clone() };

    // Without a scene spec, a panel's heading says whether it has the bug or the fix.
    let panels: Vec<ReleasePanel> = views
        .iter()
        .enumerate()
        .map(|(index, view)| ReleasePanel::new(run, index, view, None, &scene))
        .collect();
    let messages = Some(record(run, region, &panels, Page::Around(decision.at)));
    let outcomes = step
        .panels
        .iter()
        .zip(panels)
        .map(|(at_step, panel)| ReleasePanel { headings: panel.headings, ..at_step.clone() });
    Some(PlayedStep { scene, panels: outcomes.collect(), messages, earlier: None, ..step.clone() })
}
