//! Finds the place at which a run's clusters diverge: the first command that only one of them got,
//! or the first event in which their releases differ, whichever comes first.
//!
//! Such an event is often a decision that changes nothing in the picture yet. So the place is the
//! moment, soon after it, that shows its effect best.

use scenario::{ConsoleOutcome, IssuedRequest, Request, Run};
use sim::ids::SECOND;
use sim::{EventKind, Millis};
use view::ClusterView;
use view::guide::Verdict;
use view::picture::look_alike;
use view::scene::{Scene, diverging_measure};
use view::state::timeline::Frame;
use view::why::event_subject;
use view::words::narration::significance;

use super::landmark::ClusterEvent;

/// How long after a diverging event its effect is looked for.
const LONGEST_DELAY_MS: u64 = 90 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DivergencePlace {
    /// The time of the cause. Every label of the divergence names this time.
    pub(crate) began_at: Millis,
    /// The moment that shows the effect best.
    pub(crate) at: Millis,
    pub(crate) cause: DivergenceCause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DivergenceCause {
    /// See [`first_targeted_command`].
    Command,
    /// The cluster `other` lacks `event`. It may have had another one `instead`.
    Release { event: ClusterEvent, other: usize, instead: Option<ClusterEvent> },
}

/// How well a frame shows a divergence, from the worst to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Visibility {
    Hidden,
    InPicture,
    InLargeValue,
}

#[derive(Default)]
pub(crate) struct DivergenceSearch {
    /// The best place so far.
    pub(crate) place: Option<DivergencePlace>,
    /// Whether no later frame can give a better place.
    pub(crate) is_finished: bool,
    visibility: Option<Visibility>,
}

impl DivergenceSearch {
    /// Continues the search with the `newest` frame of the run.
    pub(crate) fn advance(&mut self, run: &Run, newest: &Frame) {
        // After a separate command, the frames no longer show what the releases alone have done.
        if let Some((_, command)) = first_targeted_command(run) {
            self.place.get_or_insert(DivergencePlace {
                began_at: command.at,
                at: command.at,
                cause: DivergenceCause::Command,
            });
            self.is_finished = true;
            return;
        }
        let Some(cause @ DivergenceCause::Release { event, other, .. }) = release_cause(run) else {
            return;
        };

        let views = [&newest.clusters[event.cluster], &newest.clusters[other]];
        let event = event.in_run(run);
        let visibility = visibility(&event.kind, views);
        if Some(visibility) > self.visibility {
            self.place = Some(DivergencePlace { began_at: event.at, at: newest.at, cause });
            self.visibility = Some(visibility);
        }
        self.is_finished =
            visibility == Visibility::InLargeValue || newest.at.since(event.at) >= LONGEST_DELAY_MS;
    }
}

/// The first command that one cluster has carried out and another was not sent, with the index of
/// the cluster that got it.
pub(crate) fn first_targeted_command(run: &Run) -> Option<(usize, &IssuedRequest)> {
    let is_done = |outcome: &Option<ConsoleOutcome>| *outcome == Some(ConsoleOutcome::Done);
    run.issued()
        .iter()
        .filter(|issued| {
            matches!(issued.request, Request::Command(_)) && issued.outcomes.contains(&None)
        })
        .find_map(|issued| Some((issued.outcomes.iter().position(is_done)?, issued)))
}

/// The first difference in the events of two clusters. If each has an event there, the more
/// important one is the cause.
fn release_cause(run: &Run) -> Option<DivergenceCause> {
    let (left, right, divergence) = run.first_divergence()?;
    let left_event = divergence.left.map(|id| ClusterEvent { cluster: left, id });
    let right_event = divergence.right.map(|id| ClusterEvent { cluster: right, id });
    let importance = |event: ClusterEvent| significance(&event.in_run(run).kind).importance;
    Some(if left_event.map(importance) >= right_event.map(importance) {
        DivergenceCause::Release { event: left_event?, other: right, instead: right_event }
    } else {
        DivergenceCause::Release { event: right_event?, other: left, instead: left_event }
    })
}

fn visibility(event: &EventKind, views: [&ClusterView; 2]) -> Visibility {
    if look_alike(views[0], views[1]) {
        return Visibility::Hidden;
    }
    // During a recovery and the elections after it, PD's lists are out of date, and it is chance
    // which cluster is ahead.
    let is_unsettled = views.iter().all(|view| view.is_recovering())
        || views.iter().any(|view| Verdict::from_view(view).is_electing());
    let scene = Scene::for_event(event, &views);
    if is_unsettled || diverging_measure(event_subject(event), &views, &scene).is_none() {
        return Visibility::InPicture;
    }
    Visibility::InLargeValue
}
