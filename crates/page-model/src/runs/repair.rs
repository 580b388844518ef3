//! Notices when the visitor's commands have repaired an incident in the release with the bug. It
//! asks the judge of the exercise, whether or not that is open. Nothing of it is stored.

use scenario::{Harm, Run};
use sim::Millis;

/// When an incident was repaired. Like the comparison of the clusters, it follows the recorded
/// frames, so an earlier moment shows what the visitor saw then.
#[derive(Default)]
pub struct RepairHistory {
    /// Whether a goal has been open since the story ended. Otherwise there is nothing to repair.
    was_broken: bool,
    /// Each moment at which the cluster has become repaired or has ceased to be, oldest first.
    changes: Vec<Millis>,
}

impl RepairHistory {
    /// Looks at the newest moment of the run.
    pub(super) fn observe(&mut self, run: &Run) {
        let releases = &run.scenario().releases;
        let has_bug = run.record().clusters[0].release == Some(releases[0]);
        // A lesson or a drill has only one release.
        if releases.len() < 2 || !has_bug || run.story_end().is_none() {
            return;
        }
        let Some(attempt) = run.attempt(0) else { return };
        let are_goals_met = !attempt.goals_met.contains(&false);
        self.was_broken |= !are_goals_met;

        // Stopping a store also ends its failing lookups, and dropping a table ends its wait for
        // TiFlash, but neither is a repair. How long the repair took only matters in the exercise.
        let is_only_slow = |harm: &Harm| {
            matches!(harm, Harm::Late(_) | Harm::Downtime(_) | Harm::Outage(_) | Harm::Failures(_))
        };
        let is_repaired = self.was_broken
            && are_goals_met
            && attempt.command_count > 0
            && attempt.harms.iter().all(is_only_slow);
        if is_repaired != self.is_repaired_at(run.now()) {
            self.changes.push(run.now());
        }
    }

    /// When the incident was first repaired, if it is repaired at `moment`.
    pub(crate) fn repaired_at(&self, moment: Millis) -> Option<Millis> {
        self.is_repaired_at(moment).then(|| self.changes[0])
    }

    fn is_repaired_at(&self, moment: Millis) -> bool {
        self.changes.partition_point(|at| *at <= moment) % 2 == 1
    }
}
