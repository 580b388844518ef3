//! How a replay of a drill has ended, so that a review can compare replays with and without a
//! command.

use scenario::{Attempt, PdSettings, Run};
use sim::fault::Fault;
use sim::store::StoreState;
use sim::{PdMemberId, StoreId};

use crate::verdict::warnings;

pub(super) struct ReplayEnding {
    attempt: Attempt,
    warning_count: usize,
    settings: PdSettings,
    faults: Vec<Fault>,
    /// The stores that run, each with its state in PD.
    running_stores: Vec<(StoreId, Option<StoreState>)>,
    running_pd_members: Vec<PdMemberId>,
    /// For each table, the number of TiFlash replicas that is set.
    tiflash_replicas: Vec<u64>,
}

impl ReplayEnding {
    /// `None` if the drill has not begun.
    pub(super) fn from_run(run: &Run) -> Option<ReplayEnding> {
        let cluster = &run.clusters()[0].cluster;
        let pd = cluster.pd();
        let running = cluster.stores().filter(|store| store.is_running()).map(|store| store.id());
        let with_state = |id| (id, pd.stores().get(&id).map(|record| record.state));
        Some(ReplayEnding {
            attempt: run.attempt(0)?,
            warning_count: warnings(run).len(),
            settings: PdSettings::from_cluster(cluster),
            faults: cluster.faults(),
            running_stores: running.map(with_state).collect(),
            running_pd_members: pd.members().running().collect(),
            tiflash_replicas: cluster.tidb().tables().map(|table| table.replica_count).collect(),
        })
    }

    pub(super) fn meets_goal(&self, index: usize) -> bool {
        self.attempt.goals_met[index]
    }

    /// Whether it misses a goal that `other` meets, has another harm, or has more warnings.
    pub(super) fn is_worse_than(&self, other: &ReplayEnding) -> bool {
        let mut goals = self.attempt.goals_met.iter().zip(&other.attempt.goals_met);
        goals.any(|(is_met, is_met_in_other)| *is_met_in_other && !is_met)
            || self.attempt.harms.iter().any(|harm| !other.attempt.harms.contains(harm))
            || self.warning_count > other.warning_count
    }

    /// Whether the command that the replay `without` has omitted is shown to have done no harm.
    pub(super) fn shows_no_harm(&self, without: &ReplayEnding) -> bool {
        !self.is_worse_than(without)
            && self.attempt.downtime_ms <= without.attempt.downtime_ms
            && self.attempt.lost_writes <= without.attempt.lost_writes
            && self.has_same_state(without)
    }

    /// Whether both replays leave the same nodes, settings and faults.
    pub(super) fn has_same_state(&self, other: &ReplayEnding) -> bool {
        self.settings == other.settings
            && self.faults == other.faults
            && self.running_stores == other.running_stores
            && self.running_pd_members == other.running_pd_members
            && self.tiflash_replicas == other.tiflash_replicas
    }
}
