//! Rounds the recorded waits to whole seconds. A pause can decide a bug, so each rounding is
//! played, and is kept only if every step ends as before.

use std::ops::Range;

use scenario::{ClusterTarget, Releases, Run, Scenario};
use sim::ids::SECOND;
use text::Lang;
use view::picture::look_alike;
use view::{ClusterView, Projector};

use super::script::{RecordedStep, is_refusal};
use crate::author::describe_outcome;

/// How much may be simulated to round the waits, in seconds times Regions: thirty plays of four
/// minutes on the playground's cluster. The page is blocked meanwhile.
const ROUNDING_BUDGET: u64 = 60_000;

/// The state after a step, as far as a story may tell of it.
#[derive(PartialEq)]
struct StepEnd {
    outcome: String,
    /// For each request so far and each cluster, whether it was refused.
    refusals: Vec<bool>,
    /// The state of each store and table of each cluster.
    states: Vec<String>,
    /// Whether the clusters have the same picture and the same outcome.
    is_alike: bool,
}

/// Whether the `releases` end any of the `steps` differently.
pub(super) fn releases_differ(steps: &[RecordedStep], run: &Run, releases: Releases) -> bool {
    if steps.iter().any(RecordedStep::is_refused_in_one_release) {
        return true;
    }
    let may_differ = releases.len() > 1 && run.divergence().is_some();
    may_differ && play(steps, run, releases).iter().any(|end| !end.is_alike)
}

/// The `steps` with each wait in whole seconds, except where that would change how a step ends.
pub(super) fn with_whole_seconds(
    mut steps: Vec<RecordedStep>,
    run: &Run,
    releases: Releases,
) -> Vec<RecordedStep> {
    let wait_count = uneven_waits(&mut steps).len();
    if wait_count == 0 {
        return steps;
    }

    let cost_of_play = (run.now().0 / SECOND) * run.scenario().setup.regions.len() as u64;
    let mut search = RoundingSearch {
        run,
        releases,
        ends: play(&steps, run, releases),
        roundings: vec![None; wait_count],
        steps,
        plays_left: (ROUNDING_BUDGET / cost_of_play.max(1)).max(1),
    };
    search.round(0..wait_count);
    search.steps_with(&search.roundings)
}

/// The durations of the waits that are longer than a second, and are not in whole seconds.
fn uneven_waits(steps: &mut [RecordedStep]) -> Vec<&mut u64> {
    let waits = steps.iter_mut().flat_map(RecordedStep::waits_mut);
    waits.filter(|ms| **ms > SECOND && !ms.is_multiple_of(SECOND)).collect()
}

#[derive(Clone, Copy)]
enum RoundingDirection {
    Down,
    Up,
}

struct RoundingSearch<'a> {
    run: &'a Run,
    releases: Releases,
    /// The steps as they were recorded, and how they end.
    steps: Vec<RecordedStep>,
    ends: Vec<StepEnd>,
    /// For each uneven wait, the rounding that is known to change nothing.
    roundings: Vec<Option<RoundingDirection>>,
    plays_left: u64,
}

impl RoundingSearch<'_> {
    /// Rounds these of the uneven waits down. If that changes an ending, each half of them is tried
    /// by itself, and a single wait is rounded up.
    fn round(&mut self, waits: Range<usize>) {
        if self.try_rounding(waits.clone(), RoundingDirection::Down) {
            return;
        }
        if waits.len() == 1 {
            self.try_rounding(waits, RoundingDirection::Up);
        } else {
            let middle = waits.start.midpoint(waits.end);
            self.round(waits.start..middle);
            self.round(middle..waits.end);
        }
    }

    /// Keeps the `rounding` of these waits if every step ends as before. Returns whether it did.
    fn try_rounding(&mut self, waits: Range<usize>, rounding: RoundingDirection) -> bool {
        if self.plays_left == 0 {
            return false;
        }
        self.plays_left -= 1;

        let mut candidate = self.roundings.clone();
        candidate[waits].fill(Some(rounding));
        let is_harmless = play(&self.steps_with(&candidate), self.run, self.releases) == self.ends;
        if is_harmless {
            self.roundings = candidate;
        }
        is_harmless
    }

    fn steps_with(&self, roundings: &[Option<RoundingDirection>]) -> Vec<RecordedStep> {
        let mut steps = self.steps.clone();
        for (ms, rounding) in uneven_waits(&mut steps).into_iter().zip(roundings) {
            match rounding {
                Some(RoundingDirection::Down) => *ms -= *ms % SECOND,
                Some(RoundingDirection::Up) => *ms = ms.next_multiple_of(SECOND),
                None => {}
            }
        }
        steps
    }
}

/// Plays `steps` on the cluster with which `original` began.
fn play(steps: &[RecordedStep], original: &Run, releases: Releases) -> Vec<StepEnd> {
    let scenario = Scenario { steps: Vec::new(), exercise: None, ..original.scenario().clone() };
    let mut run = Run::from_releases(scenario, &releases, Some(original.seed()))
        .expect("the original run has this cluster");
    let mut ends = Vec::new();
    for step in steps {
        for request in step.requests() {
            run.issue(request.clone(), ClusterTarget::All);
            run.finish_script();
        }
        let clusters = run.clusters().iter();
        let views: Vec<ClusterView> =
            clusters.map(|simulated| Projector::default().project(&simulated.cluster)).collect();
        let outcomes = run.issued().iter().flat_map(|issued| &issued.outcomes);
        ends.push(StepEnd {
            outcome: describe_outcome(&views, &releases, Lang::En),
            refusals: outcomes.map(|outcome| is_refusal(outcome.as_ref())).collect(),
            states: views.iter().flat_map(describe_states).collect(),
            is_alike: end_alike(&views, releases),
        });
    }
    ends
}

fn end_alike(views: &[ClusterView], releases: Releases) -> bool {
    let outcome = |view| describe_outcome(std::slice::from_ref(view), &releases, Lang::En);
    views.iter().all(|view| look_alike(view, &views[0]) && outcome(view) == outcome(&views[0]))
}

fn describe_states(view: &ClusterView) -> impl Iterator<Item = String> {
    let stores = view.matrix.stores.iter();
    let stores = stores.map(|store| format!("{:?} {:?}", store.process, store.pd_status));
    stores.chain(view.tables.iter().map(|table| format!("{:?}", table.available)))
}
