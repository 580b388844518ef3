//! Answers "Did that help?" after an action at an incident's end. The incident's *symptom* is the
//! fault that its large value shows.
//!
//! Start at [`Symptom::for_each_cluster`], which compares that value before and after the action.
//! `extent` says how much of the symptom a value shows, and which explanation has its cause.
//! `repair` finds the event that has ended it, and `words` makes sentences of these.

mod extent;
mod repair;
mod words;

use sim::{Event, EventKind, RegionId};

use super::change::{ObservedChange, RecentEvents};
use crate::ClusterView;
use crate::judgement::{Cause, OutageKind};
use crate::scene::{FailedService, Measurement, Scene};
use extent::Extent;
use repair::RepairSearch;

/// The state of an incident's symptom in one cluster, after the user's last action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Symptom {
    pub(super) trend: Trend,
    extent: Extent,
    /// `None` if the symptom is gone, or if the run shows no reason why it stays.
    cause: Option<Cause>,
    /// Whether every Region takes writes, and only the result of a failed recovery is left.
    is_only_on_record: bool,
    cost: Option<RepairCost>,
    /// The number of Regions that still have the symptom.
    remaining_regions: usize,
    /// Whether there are such Regions, and each of them is only electing a leader.
    are_remaining_electing: bool,
    /// Whether the enlarged Region has lost the symptom since the action.
    is_shown_repaired: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Trend {
    Gone(ObservedChange),
    Smaller(ObservedChange),
    Stays,
    /// No event since the action explains the extent, so only the extent is told.
    Unexplained,
    /// No TiFlash replica is left, so only a new one can show whether the symptom is gone.
    Unknown,
}

/// The price of the user's actions since the story's end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RepairCost {
    /// A recovery has replaced Regions by empty ones.
    LostRows,
    /// `max-replicas` was lowered to this number.
    FewerReplicas(u64),
}

impl RepairCost {
    fn find(at_story_end: &ClusterView, now: &ClusterView) -> Option<RepairCost> {
        if now.emptied_ranges.len() > at_story_end.emptied_ranges.len() {
            Some(RepairCost::LostRows)
        } else if now.matrix.max_replicas < at_story_end.matrix.max_replicas {
            Some(RepairCost::FewerReplicas(now.matrix.max_replicas))
        } else {
            None
        }
    }
}

/// The clusters at three moments. Each list has an entry for each cluster.
#[derive(Clone, Copy, Debug)]
pub struct SymptomHistory<'a> {
    pub at_story_end: &'a [ClusterView],
    pub before_action: &'a [ClusterView],
    pub now: &'a [ClusterView],
    pub events: &'a [&'a [Event]],
}

impl Symptom {
    /// The symptom of each cluster, by the large value of `scene`. A cluster gets `None` if it did
    /// not have the symptom, or if its value now says nothing about it. So do all clusters while
    /// writes or queries fail because of the user's actions.
    pub fn for_each_cluster(scene: &Scene, history: SymptomHistory<'_>) -> Vec<Option<Symptom>> {
        let moments = [history.at_story_end, history.before_action, history.now]
            .map(|views| views.iter().collect::<Vec<_>>());
        let [at_end, before, now] = &moments;
        let has_new_failure =
            FailedService::find(at_end, now, scene, scene.failed_service).is_some();
        let scene = &Scene { failed_service: None, ..scene.clone() };
        let measure = match scene.measure {
            Some(measure) if !has_new_failure => measure,
            Some(_) | None => return vec![None; now.len()],
        };

        let values =
            moments.each_ref().map(|views| Measurement::for_each_cluster(measure, views, scene));
        let symptom_of = |cluster: usize| {
            let [original, earlier, extent] = std::array::from_fn(|moment| {
                let view = moments[moment][cluster];
                Extent::new(
                    values[moment][cluster],
                    view,
                    at_end[cluster],
                    history.events[cluster],
                    scene,
                )
            });
            let original = original?;
            let extent = extent?;
            let remaining = original.affected_regions(now[cluster], scene);
            let events = history.events[cluster];
            let mut repaired =
                unrepaired_regions(&original, at_end[cluster], before[cluster], events, scene);
            repaired.retain(|region| !remaining.contains(region));

            // A partial repair is told of the enlarged Region, and so needs that Region's reason.
            let shown = scene.region().filter(|shown| repaired.contains(shown));
            if let Some(shown) = shown
                && !remaining.is_empty()
            {
                repaired = vec![shown];
            }

            let start = before[cluster].event_count;
            let search = RepairSearch {
                events: RecentEvents::new(events, start, now[cluster]),
                before: at_end[cluster],
                now: now[cluster],
                regions: &repaired,
            };
            let trend = Trend::new(&original, earlier.as_ref(), &extent, &search)?;
            Some(Symptom {
                trend,
                cause: extent.cause(now[cluster], scene.region()),
                is_only_on_record: extent == Extent::RecoveryFailed
                    && now[cluster].can_write_everywhere(),
                extent,
                cost: RepairCost::find(at_end[cluster], now[cluster]),
                remaining_regions: remaining.len(),
                are_remaining_electing: matches!(original, Extent::UnavailableRegions(_))
                    && are_electing(&remaining, now[cluster]),
                is_shown_repaired: shown.is_some(),
            })
        };
        (0..now.len()).map(symptom_of).collect()
    }

    /// Whether it still does harm. The mere record of a failed recovery does none.
    pub(super) fn is_harmful(&self) -> bool {
        self.trend != Trend::Unknown && self.extent.size() > 0 && !self.is_only_on_record
    }

    pub(super) fn is_explained(&self) -> bool {
        self.cause.is_some() || self.is_only_on_record
    }
}

/// The Regions that have had the `symptom` from the story's end until the action. One that has
/// elected a leader in between was repaired then, and any later outage is the user's own.
fn unrepaired_regions(
    symptom: &Extent,
    at_story_end: &ClusterView,
    before_action: &ClusterView,
    events: &[Event],
    scene: &Scene,
) -> Vec<RegionId> {
    let mut regions = symptom.affected_regions(at_story_end, scene);
    let affected_before = symptom.affected_regions(before_action, scene);
    regions.retain(|region| affected_before.contains(region));

    if matches!(symptom, Extent::UnavailableRegions(_)) {
        let between = at_story_end.event_count..before_action.event_count;
        for event in events.get(between).unwrap_or_default() {
            if let EventKind::BecameLeader { region: led, .. } = event.kind {
                regions.retain(|region| *region != led);
            }
        }
    }
    regions
}

fn are_electing(regions: &[RegionId], view: &ClusterView) -> bool {
    let mut rows = regions.iter().filter_map(|region| view.matrix.row(*region));
    !regions.is_empty()
        && rows.all(|row| OutageKind::from_row(row, view) == Some(OutageKind::Election))
}

impl Trend {
    /// `None` if there was nothing to help with.
    fn new(
        at_story_end: &Extent,
        before_action: Option<&Extent>,
        now: &Extent,
        search: &RepairSearch<'_>,
    ) -> Option<Trend> {
        // Beside "Offline" in the release with the bug, "Up" for a stopped store must be explained.
        if matches!(now, Extent::SilentStore(_)) && before_action != Some(now) {
            return Some(Trend::Unexplained);
        }
        if at_story_end.size() == 0 || *at_story_end == Extent::NoTiflashReplica {
            return None;
        }
        if *now == Extent::NoTiflashReplica {
            return Some(Trend::Unknown);
        }

        // Taking one's own failure back is no help with the incident. In tikv#19980, starting PD
        // again lowers the number of unavailable Regions, but only to what the story has left.
        let earlier = at_story_end.size().min(before_action.map_or(usize::MAX, Extent::size));
        // TiFlash's progress is that of the worst table, and so hides the repair of another one.
        let has_new_learner = matches!(now, Extent::Tiflash { .. }) && !search.regions.is_empty();
        let repair = || search.find(before_action.unwrap_or(at_story_end));
        match now.size() {
            0 if earlier == 0 => None,
            // Such a symptom has neither a known repair nor words for its extent.
            size if size < earlier && matches!(now, Extent::Other(_)) => None,
            0 => Some(repair().map_or(Trend::Unexplained, Trend::Gone)),
            size if size < earlier || has_new_learner => {
                Some(repair().map_or(Trend::Unexplained, Trend::Smaller))
            }
            _ => Some(Trend::Stays),
        }
    }
}
