//! The stage of any episode that waits for PD to place replicas. A need is not work: PD may be busy
//! with other operators, or a setting may keep it from starting any.

use sim::StoreId;
use text::text;

use super::replicas::has_data;
use super::{Episode, Mechanism, Statement};
use crate::judgement::{Cause, WaitReason, moves_replicas, setting_cause};
use crate::narrator::explained::{effect, headline_with_cause};
use crate::state::cluster_view::RegionRow;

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
        if changed_stores.is_empty() {
            return self.awaiting_pd(clauses.waiting, sentence, mechanism);
        }
        Statement { changed_stores, ..Statement::under_way(clauses.working, sentence, mechanism) }
    }

    /// A stage that ends when PD has added or removed replicas. If a setting keeps PD from that,
    /// the stage says so instead.
    pub(super) fn awaiting_pd(
        &self,
        clause: String,
        sentence: String,
        mechanism: Mechanism,
    ) -> Statement {
        self.held_back_by_setting(mechanism)
            .unwrap_or_else(|| Statement::under_way(clause, sentence, mechanism))
    }

    /// `None` unless a setting is all that keeps PD from going on.
    pub(super) fn held_back_by_setting(&self, mechanism: Mechanism) -> Option<Statement> {
        let cause = setting_cause(self.view)?;
        let is_awaited = self.situation.waits_for == Some(WaitReason::Setting);
        is_awaited.then(|| self.held_back_stage(&cause, mechanism))
    }

    /// Says what was done, and which `cause` keeps PD from going on. The headline names the cause,
    /// because an incident's symptom can replace the sentence.
    pub(super) fn held_back_stage(&self, cause: &Cause, mechanism: Mechanism) -> Statement {
        let words = |cause| text!(self.lang, "episode-held-back", done = self.action_clause, cause);
        Statement::stuck(
            headline_with_cause(cause, &words, self.view, self.lang),
            effect(cause, self.lang).unwrap_or_default(),
            Mechanism::for_cause(cause).unwrap_or(mechanism),
        )
    }
}
