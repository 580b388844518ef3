//! Records a Region's messages for the static picture of a step whose `look` asks for them.

use std::rc::Rc;

use scenario::{Request, Run};
use sim::{MessageReplay, Millis};
use view::scene::{Scene, ZoomLevel};
use view::sequence::{Reading, Sequence, SideInput};

use super::ReleasePanel;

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
    Some(Rc::new(Sequence::new(&inputs, &episode_starts(run), run.now(), Reading::default())))
}
