//! Chooses what a course's "Drills on this cluster" deals a student next.
//!
//! The choice depends only on the student's progress, so a student who leaves a drill and comes
//! back gets the same one. Each cause has an entry among the progress's lessons, whose step is the
//! *round* in which the student last finished a drill with that cause. Rounds count from 1.

use sim::sorted::StableSort;

use crate::drill::{Dealer, cause_key};
use crate::{Lesson, Progress, variant_for_name};

/// A deal's number is `series * ROUNDS + round`. A round is stored as a step, and a learning
/// platform's record holds steps below 1,000.
const ROUNDS: u32 = 1_000;
/// The number of series. A student's name selects one, so that students get different drills.
const SERIES: u32 = 100;

/// A student's next round, and the arguments for its [`Dealer`].
#[derive(Debug, PartialEq, Eq)]
pub struct NextDeal {
    pub round: usize,
    pub number: u32,
    /// The causes that the student has not passed, or all for practice once none is left. One that
    /// the student has never had comes first, and the latest one last.
    pub causes: Vec<&'static str>,
}

impl NextDeal {
    /// `None` unless `lesson` is a course's "Drills on this cluster".
    pub fn new(lesson: &Lesson, progress: &Progress) -> Option<NextDeal> {
        let cluster_key = lesson.key();
        let entry = |cause: &str| progress.lesson(&cause_key(&cluster_key, cause));
        let last_round = lesson.causes().iter().map(|cause| entry(cause).step).max()?;
        let round = (last_round as u32).saturating_add(1).min(ROUNDS - 1);
        let number = variant_for_name(&progress.student) % SERIES * ROUNDS + round;

        let mut causes = Dealer::shuffled(lesson.causes(), number);
        if causes.iter().any(|cause| !entry(cause).status.is_solved()) {
            causes.retain(|cause| !entry(cause).status.is_solved());
        }
        causes.stable_sort_by_key(|cause| entry(cause).step);
        Some(NextDeal { round: round as usize, number, causes })
    }
}
