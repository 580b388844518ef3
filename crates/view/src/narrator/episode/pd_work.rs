//! The stage of any episode that waits for PD to place replicas. A need is not work: PD may be busy
//! with other operators, or a setting may keep it from starting any.

use sim::StoreId;
use sim::ids::SECOND;
use text::text;

use super::action::Action;
use super::outage::removal_clause;
use super::replicas::{has_data, moves_replicas};
use super::{Episode, Mechanism, Statement};
use crate::judgement::WaitReason;
use crate::state::cluster_view::{RegionRow, RepairsOff};

/// If nothing is in its way, PD has begun to move a replica this long after an action.
pub(super) const FIRST_MOVE_MS: u64 = 15 * SECOND;

/// The headline while PD works on a change of replicas, and while the change only waits for PD.
pub(super) struct WorkClauses {
    pub(super) working: String,
    pub(super) waiting: String,
}

impl Episode<'_> {
    /// Those of the `stores` on which PD is adding or removing a replica of one of the `rows` now:
    /// it has an operator for that, or a new replica there is getting its snapshot.
    pub(super) fn stores_being_changed(
        &self,
        rows: &[&RegionRow],
        stores: &[StoreId],
    ) -> Vec<StoreId> {
        let matrix = &self.view.matrix;
        let mut changed = Vec::new();
        for operator in self.view.pd.operators.iter() {
            let is_about_rows = rows.iter().any(|row| row.region == operator.region);
            if is_about_rows && moves_replicas(operator.name) && matrix.can_proceed(operator) {
                changed.extend(operator.store.into_iter().chain(operator.source));
            }
        }
        for (cell, store) in rows.iter().flat_map(|row| matrix.members(row)) {
            if cell.is_working() && !has_data(cell) {
                changed.push(store.id);
            }
        }
        stores.iter().copied().filter(|store| changed.contains(store)).collect()
    }

    /// The stage of a change to the replicas of `rows` on `stores`. It says that PD works on the
    /// change only while that is so.
    pub(super) fn pd_work_stage(
        &self,
        rows: &[&RegionRow],
        stores: &[StoreId],
        clauses: WorkClauses,
        sentence: String,
        mechanism: Mechanism,
    ) -> Statement {
        let changed_stores = self.stores_being_changed(rows, stores);
        if !changed_stores.is_empty() {
            let stage = Statement::under_way(clauses.working, sentence, mechanism);
            return Statement { changed_stores, ..stage };
        }

        // A pause between two operators needs no explanation, but a change that never begins does.
        let of_all_regions = self.about_all_regions();
        let mut changes =
            of_all_regions.added_replicas().into_iter().chain(of_all_regions.removed_replicas());
        let has_begun = changes.any(|(_, store)| stores.contains(&store));
        if has_begun || self.elapsed_ms() < FIRST_MOVE_MS {
            return self.awaiting_pd(clauses.waiting, sentence, mechanism);
        }
        self.awaiting_pd(clauses.waiting, text!(self.lang, "episode-pd-queues"), mechanism)
    }

    /// A stage that ends when PD has added or removed replicas. If a setting keeps PD from that,
    /// the stage says so instead.
    pub(super) fn awaiting_pd(
        &self,
        clause: String,
        sentence: String,
        mechanism: Mechanism,
    ) -> Statement {
        match self.situation.waits_for {
            Some(WaitReason::Setting(setting)) => held_back_stage(self, setting),
            _ => Statement::under_way(clause, sentence, mechanism),
        }
    }
}

/// Says that PD does not act because of a `setting`.
pub(super) fn held_back_stage(episode: &Episode<'_>, setting: RepairsOff) -> Statement {
    let lang = episode.lang;
    let removal = match &episode.action {
        Action::RemoveReplicas(replicas) => {
            replicas.first().and_then(|(region, _)| removal_clause(episode, *region))
        }
        _ => None,
    };
    let done = removal.as_ref().unwrap_or(&episode.action_clause);
    // The headline names the setting, because an incident's symptom can replace the sentence.
    let (clause, sentence) = match setting {
        RepairsOff::Halted => {
            (text!(lang, "episode-pd-halted", done), text!(lang, "episode-scheduling-halted"))
        }
        RepairsOff::LimitZero => {
            (text!(lang, "episode-pd-limited", done), text!(lang, "episode-replica-limit-zero"))
        }
    };
    Statement::stuck(clause, sentence, Mechanism::Scheduling)
}
