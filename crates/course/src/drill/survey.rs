//! Tries every drill on a cluster once, to find the causes that a course can ask its students to
//! pass there. A cause that fails its trial would put the pass mark out of their reach.

use std::collections::VecDeque;

use scenario::deal::DrillCluster;
use scenario::library;

use super::{DealStatus, Dealer, SkippedDrill};
use crate::Lesson;

/// The number with which each drill is tried. A cause of a course can always be dealt with it.
pub const SURVEY_NUMBER: u32 = 1;

pub struct CauseSurvey {
    cluster: DrillCluster,
    /// A dealer for each drill that has no result yet.
    dealers: VecDeque<(&'static str, Dealer)>,
    causes: Vec<&'static str>,
    skipped: Vec<SkippedDrill>,
}

impl CauseSurvey {
    pub fn new(cluster: DrillCluster) -> CauseSurvey {
        let dealers = library::DRILLS
            .iter()
            .map(|id| (*id, Dealer::new(cluster.clone(), SURVEY_NUMBER, &[*id])))
            .collect();
        CauseSurvey { cluster, dealers, causes: Vec::new(), skipped: Vec::new() }
    }

    /// Does about one frame of work.
    pub fn work_slice(&mut self) {
        let Some((id, dealer)) = self.dealers.front_mut() else { return };
        match dealer.work_slice() {
            DealStatus::Working | DealStatus::AtStart(_) => return,
            DealStatus::Dealt(_) => self.causes.push(id),
            DealStatus::NoDrill => self.skipped.extend_from_slice(dealer.skipped()),
        }
        self.dealers.pop_front();
    }

    pub fn is_done(&self) -> bool {
        self.dealers.is_empty()
    }

    /// The number of drills that have a result.
    pub fn tried_count(&self) -> usize {
        self.causes.len() + self.skipped.len()
    }

    pub fn skipped(&self) -> &[SkippedDrill] {
        &self.skipped
    }

    /// "Drills on this cluster", with the causes that have passed. `None` if there are none.
    pub fn to_lesson(&self) -> Option<Lesson> {
        if self.causes.is_empty() {
            return None;
        }
        Some(Lesson::from_drill_cluster(&self.cluster).with_causes(self.causes.clone()))
    }
}
