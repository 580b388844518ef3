//! Compares a run's clusters frame by frame, and says whether, since when and in what they differ.
//! Start at `ClusterComparison::observe`.
//!
//! A difference has three stages. In tikv-18440, the releases *diverge* when PD makes its plan of
//! the recovery, but both pictures are still the same. Some seconds later, one shows dead learners:
//! that moment is the divergence's *place*. Once both clusters are at rest, the difference is
//! *lasting*, and has a *measure*, such as the number of dead learners.

use scenario::{ConsoleOutcome, Request, Run};
use sim::ids::SECOND;
use sim::sorted::SortedSet;
use sim::{EventKind, Millis, RegionId};
use view::judgement::Verdict;
use view::picture::look_alike;
use view::scene::{ContrastMeasure, Scene, contrast_measure, differing_measure, diverging_measure};
use view::state::cluster_view::{ClusterView, differing_rows};
use view::state::entity::event_subject;
use view::state::timeline::Frame;
use view::words::narration::significance;

use super::landmark::ClusterEvent;

/// How long a difference gets to show its effect. Clusters that still change after that time, such
/// as one that retries for ever, are taken as they are.
const SETTLING_MS: u64 = 90 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DivergencePlace {
    /// The time of the cause. Every label of the divergence names this time.
    pub began_at: Millis,
    /// The moment that shows the effect best.
    pub at: Millis,
    pub cause: DivergenceCause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DivergenceCause {
    /// See `ClusterComparison::separate_command`.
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

/// A command that one cluster has carried out, and another was not sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeparateCommand {
    pub at: Millis,
    /// The index of the cluster that got it.
    pub cluster: usize,
    /// Its index among the run's requests.
    pub request: usize,
}

/// The result of comparing all frames of a run so far. It depends on the recorded frames only, so a
/// shared link and Undo show what the visitor has seen.
#[derive(Default)]
pub struct ClusterComparison {
    /// The number of the run's requests that were looked at.
    request_count: usize,
    separate_command: Option<SeparateCommand>,
    /// When a cluster first carried out a request that another has refused or was not sent.
    one_sided_at: Option<Millis>,
    /// The best place of the divergence so far, and how well it shows it.
    place: Option<(DivergencePlace, Visibility)>,
    /// Whether no later frame can give a better place.
    is_place_final: bool,
    /// Since when the pictures have differed in a measure, without a break.
    differ_since: Option<Millis>,
    /// Since when that difference is a lasting one.
    lasting_since: Option<Millis>,
    /// Each change of the measure since then, oldest first.
    measures: Vec<(Millis, ContrastMeasure)>,
}

impl ClusterComparison {
    /// Continues the comparison with the `newest` frame of the run.
    pub(super) fn observe(&mut self, run: &Run, newest: &Frame) {
        self.note_requests(run);
        if !self.is_place_final {
            self.note_divergence(run, newest);
        }

        let views: Vec<&ClusterView> = newest.clusters.iter().collect();
        let are_at_rest = || views.iter().all(|view| is_at_rest(view));
        if self.lasting_since.is_some() {
            if are_at_rest() {
                self.note_measure(&views, newest.at);
            }
            return;
        }

        // A difference counts only if the picture shows it and a measure expresses it.
        if are_alike(newest) || differing_measure(&views, &Scene::default()).is_none() {
            self.differ_since = None;
            return;
        }
        let differ_since = *self.differ_since.get_or_insert(newest.at);
        if are_at_rest() || newest.at.since(differ_since) >= SETTLING_MS {
            self.lasting_since = Some(newest.at);
            self.note_measure(&views, newest.at);
        }
    }

    /// Whether one picture can no longer stand for all clusters at `moment`. That stays so when the
    /// difference passes, so that the layout does not flicker.
    pub(crate) fn have_parted_by(&self, moment: Millis) -> bool {
        [self.lasting_since, self.one_sided_at].into_iter().flatten().any(|at| at <= moment)
    }

    /// The last measure in which the clusters have differed by `moment`.
    pub(crate) fn measure_at(&self, moment: Millis) -> Option<ContrastMeasure> {
        self.measures.iter().rfind(|(at, _)| *at <= moment).map(|(_, measure)| *measure)
    }

    /// The first command that only some clusters got. From then on, a difference says nothing about
    /// their releases.
    pub(crate) fn separate_command(&self) -> Option<SeparateCommand> {
        self.separate_command
    }

    /// The first separate command, or the first event in which the releases differ, whichever came
    /// first.
    pub fn divergence(&self) -> Option<DivergencePlace> {
        self.place.map(|(place, _)| place)
    }

    /// The divergence, once its place can no longer move.
    pub(super) fn final_divergence(&self) -> Option<DivergencePlace> {
        if self.is_place_final { self.divergence() } else { None }
    }

    /// Looks for requests that not all clusters have carried out, among the new ones.
    fn note_requests(&mut self, run: &Run) {
        let is_done = |outcome: &Option<ConsoleOutcome>| *outcome == Some(ConsoleOutcome::Done);
        for (request, issued) in run.issued().iter().enumerate().skip(self.request_count) {
            let Some(cluster) = issued.outcomes.iter().position(is_done) else { continue };
            if !issued.outcomes.iter().all(is_done) {
                self.one_sided_at.get_or_insert(issued.at);
            }
            if matches!(issued.request, Request::Command(_)) && issued.outcomes.contains(&None) {
                let command = SeparateCommand { at: issued.at, cluster, request };
                self.separate_command.get_or_insert(command);
            }
        }
        self.request_count = run.issued().len();
    }

    /// Moves the place of the divergence to the `newest` frame, if that shows it better.
    fn note_divergence(&mut self, run: &Run, newest: &Frame) {
        // After a separate command, the frames no longer show what the releases alone have done.
        if let Some(SeparateCommand { at, .. }) = self.separate_command {
            let place = DivergencePlace { began_at: at, at, cause: DivergenceCause::Command };
            self.place.get_or_insert((place, Visibility::InPicture));
            self.is_place_final = true;
            return;
        }
        let Some(cause @ DivergenceCause::Release { event, other, .. }) = release_cause(run) else {
            return;
        };

        let views = [&newest.clusters[event.cluster], &newest.clusters[other]];
        let event = event.in_run(run);
        let visibility = visibility(&event.kind, views);
        if self.place.is_none_or(|(_, best)| visibility > best) {
            let place = DivergencePlace { began_at: event.at, at: newest.at, cause };
            self.place = Some((place, visibility));
        }
        self.is_place_final =
            visibility == Visibility::InLargeValue || newest.at.since(event.at) >= SETTLING_MS;
    }

    fn note_measure(&mut self, views: &[&ClusterView], at: Millis) {
        let earlier = self.measure_at(at);
        if let Some(measure) = contrast_measure(views, &Scene::default(), earlier)
            && Some(measure) != earlier
        {
            self.measures.push((at, measure));
        }
    }
}

/// Whether one picture would be true of all clusters of a frame.
pub(crate) fn are_alike(frame: &Frame) -> bool {
    frame.clusters.windows(2).all(|pair| look_alike(&pair[0], &pair[1]))
}

/// The Regions in which some cluster of a frame differs from the first.
pub(crate) fn differing_regions(frame: &Frame) -> SortedSet<RegionId> {
    let mut differing = SortedSet::new();
    for other in &frame.clusters[1..] {
        differing.append(&mut differing_rows(&frame.clusters[0].matrix, &other.matrix));
    }
    differing
}

/// Whether neither a recovery, an election nor a change of members is under way.
pub fn is_at_rest(view: &ClusterView) -> bool {
    !view.is_recovering()
        && !Verdict::from_view(view).is_electing()
        && !view.pd.is_changing_regions()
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
