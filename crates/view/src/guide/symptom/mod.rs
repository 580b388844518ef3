//! Answers "Did that help?" after an action at an incident's end. The incident's *symptom* is the
//! fault that its large value shows.
//!
//! Start at [`Symptom::for_each_cluster`], which compares that value before and after the action.
//! `extent` says how much of the symptom a value shows, `obstacle` finds what keeps it from ending,
//! and `words` makes a sentence of both.

mod extent;
mod obstacle;
mod words;

use crate::ClusterView;
use crate::scene::{FailedService, Measurement, Scene};
use extent::Extent;
use obstacle::Obstacle;

/// The state of an incident's symptom in one cluster, after the user's last action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Symptom {
    pub trend: Trend,
    extent: Extent,
    /// `None` if the symptom is gone, or if the run shows no reason why it stays.
    obstacle: Option<Obstacle>,
    /// Whether a recovery since the story's end has replaced Regions by empty ones.
    has_cost_data: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trend {
    Gone,
    Smaller,
    Stays,
    /// No TiFlash replica is left, so only a new one can show whether the symptom is gone.
    Unknown,
}

/// The clusters at three moments. Each list has a view for each cluster.
#[derive(Clone, Copy, Debug)]
pub struct SymptomHistory<'a> {
    pub at_story_end: &'a [ClusterView],
    pub before_action: &'a [ClusterView],
    pub now: &'a [ClusterView],
}

impl Symptom {
    /// The symptom of each cluster, by the large value of `scene`. A cluster gets `None` if it did
    /// not have the symptom, or if its value now says nothing about it. So do all clusters while
    /// writes or queries fail because of the user's actions.
    pub fn for_each_cluster(scene: &Scene, history: SymptomHistory<'_>) -> Vec<Option<Symptom>> {
        let moments = [history.at_story_end, history.before_action, history.now]
            .map(|views| views.iter().collect::<Vec<_>>());
        let [at_end, _, now] = &moments;
        let has_new_failure = scene.failed_service.is_some()
            || FailedService::find(at_end, now, scene, None).is_some();
        let measure = match scene.measure {
            Some(measure) if !has_new_failure => measure,
            Some(_) | None => return vec![None; now.len()],
        };

        let values =
            moments.each_ref().map(|views| Measurement::for_each_cluster(measure, views, scene));
        let symptom_of = |cluster: usize| {
            let [original, earlier, extent] = std::array::from_fn(|moment| {
                let view = moments[moment][cluster];
                Extent::new(values[moment][cluster], view, at_end[cluster], scene)
            });
            let extent = extent?;
            let trend = Trend::new(&original?, earlier.as_ref(), &extent)?;
            let obstacle = Obstacle::find(&extent, now[cluster], scene.region());
            let has_cost_data =
                now[cluster].emptied_ranges.len() > at_end[cluster].emptied_ranges.len();
            Some(Symptom { trend, extent, obstacle, has_cost_data })
        };
        (0..now.len()).map(symptom_of).collect()
    }

    /// Whether it still does harm. The mere record of a failed recovery does none.
    pub(super) fn is_harmful(&self) -> bool {
        matches!(self.trend, Trend::Smaller | Trend::Stays)
            && self.obstacle != Some(Obstacle::OldResult)
    }

    pub(super) fn has_obstacle(&self) -> bool {
        self.obstacle.is_some()
    }
}

impl Trend {
    /// `None` if there was nothing to help with.
    fn new(at_story_end: &Extent, before_action: Option<&Extent>, now: &Extent) -> Option<Trend> {
        // Taking one's own failure back is no help with the incident. In tikv#19980, starting PD
        // again lowers the number of unavailable Regions, but only to what the story has left.
        let earlier = at_story_end.size().min(before_action.map_or(usize::MAX, Extent::size));
        match now.size() {
            _ if at_story_end.size() == 0 || *at_story_end == Extent::NoTiflashReplica => None,
            _ if *now == Extent::NoTiflashReplica => Some(Trend::Unknown),
            0 => (earlier > 0).then_some(Trend::Gone),
            size if size < earlier => Some(Trend::Smaller),
            _ => Some(Trend::Stays),
        }
    }
}
