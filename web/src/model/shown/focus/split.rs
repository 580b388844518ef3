//! Finds the moment from which free play shows the clusters side by side, and the *measure* in
//! which they differ: the quantity that the picture shows as its large value.

use scenario::{ConsoleOutcome, IssuedRequest};
use sim::Millis;
use sim::ids::SECOND;
use view::ClusterView;
use view::guide::Verdict;
use view::picture::look_alike;
use view::scene::{ContrastMeasure, Scene, contrast_measure, differing_measure};
use view::state::timeline::{Frame, Timeline};

use crate::model::runs::session::Session;

/// Clusters that still change are shown side by side once they have differed for this long.
const LONGEST_UNSETTLED_MS: u64 = 90 * SECOND;

/// The search for the moment from which the clusters are shown side by side: they are at rest, and
/// differ in a measure. They stay apart from then on, so that the layout does not flicker.
#[derive(Debug, Default)]
pub(crate) struct SplitSearch {
    searched_to: Millis,
    differ_since: Option<Millis>,
    split_at: Option<Millis>,
    /// Each change of the measure since the split, oldest first. They come from the recorded
    /// frames, so that a shared link and Undo show the value that the visitor has seen.
    measures: Vec<(Millis, ContrastMeasure)>,
}

impl SplitSearch {
    /// Searches the frames that were recorded since the last call for the first in which the
    /// clusters differ, and either are at rest or have differed for a long time. From there
    /// on, notes the measure in which they differ.
    pub(crate) fn search(&mut self, timeline: &Timeline) {
        let frames = timeline.frames();
        // The moment that was searched last is searched again: a command may have changed its view.
        let first_new = frames.partition_point(|frame| frame.at < self.searched_to);
        for frame in &frames[first_new..] {
            self.searched_to = frame.at;
            let views: Vec<_> = frame.clusters.iter().collect();
            if self.split_at.is_some() {
                if views.iter().all(|view| is_at_rest(view)) {
                    self.note_measure(&views, frame.at);
                }
                continue;
            }

            // A difference counts only if the picture shows it and a measure expresses it.
            if are_alike(frame) || differing_measure(&views, &Scene::default()).is_none() {
                self.differ_since = None;
                continue;
            }

            let differ_since = *self.differ_since.get_or_insert(frame.at);
            if views.iter().all(|view| is_at_rest(view))
                || frame.at.since(differ_since) >= LONGEST_UNSETTLED_MS
            {
                self.split_at = Some(frame.at);
                self.note_measure(&views, frame.at);
            }
        }
    }

    fn note_measure(&mut self, views: &[&ClusterView], at: Millis) {
        let earlier = self.measure_at(at);
        if let Some(measure) = contrast_measure(views, &Scene::default(), earlier)
            && Some(measure) != earlier
        {
            self.measures.push((at, measure));
        }
    }

    pub(crate) fn has_split_by(&self, moment: Millis) -> bool {
        self.split_at.is_some_and(|split_at| split_at <= moment)
    }

    /// The last measure in which the clusters have differed by this moment.
    pub(crate) fn measure_at(&self, moment: Millis) -> Option<ContrastMeasure> {
        self.measures.iter().rfind(|(at, _)| *at <= moment).map(|(_, measure)| *measure)
    }
}

/// Whether, by this moment, a cluster has carried out a command that another has refused or was not
/// sent. One picture would then hide what the command does.
pub(crate) fn has_one_sided_command(session: &Session, moment: Millis) -> bool {
    let is_done = |outcome: &Option<ConsoleOutcome>| *outcome == Some(ConsoleOutcome::Done);
    session.run().issued().iter().any(|IssuedRequest { at, outcomes, .. }| {
        *at <= moment && outcomes.iter().any(is_done) && !outcomes.iter().all(is_done)
    })
}

pub(crate) fn are_alike(frame: &Frame) -> bool {
    frame.clusters.windows(2).all(|pair| look_alike(&pair[0], &pair[1]))
}

/// Whether neither a recovery, an election nor a change of members is under way.
pub(crate) fn is_at_rest(view: &ClusterView) -> bool {
    !view.is_recovering()
        && !Verdict::from_view(view).is_electing()
        && !view.pd.is_changing_regions()
}
