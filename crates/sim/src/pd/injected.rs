//! Recovery plans that are injected into PD from outside, as TiKV's tests do with their mock PD,
//! and the stores' reports. TiKV: `components/test_raftstore/src/pd.rs`.

use crate::base::sorted::SortedMap;

use super::Pd;
use crate::base::ids::{EventId, Millis, StoreId};
use crate::base::store::StoreState;
use crate::proto::command::PdCommand;
use crate::proto::event::{EventKind, EventLog};
use crate::proto::message::{RecoveryPlan, StoreReport};
use crate::proto::refusal::Refusal;

#[derive(Debug, Default)]
pub(super) struct InjectedPlans {
    /// Plans that no heartbeat has fetched yet, each with the event of the command.
    waiting: SortedMap<StoreId, (RecoveryPlan, EventId)>,
    reports: SortedMap<StoreId, StoreReport>,
}

impl InjectedPlans {
    /// Queues a plan for the store's next heartbeat.
    pub(super) fn put(&mut self, store: StoreId, plan: RecoveryPlan, cause: EventId) {
        self.waiting.insert(store, (plan, cause));
    }

    /// Takes the store's queued plan for a heartbeat response, with the event of sending it.
    pub(super) fn fetch(
        &mut self,
        now: Millis,
        store: StoreId,
        events: &mut EventLog,
    ) -> (Option<RecoveryPlan>, Option<EventId>) {
        let Some((plan, cause)) = self.waiting.remove(&store) else {
            return (None, None);
        };
        let sent = events.emit(now, EventKind::PlanSent { store, step: plan.step }, [cause]);
        (Some(plan), Some(sent))
    }

    pub(super) fn record_report(&mut self, store: StoreId, report: Option<&StoreReport>) {
        if let Some(report) = report {
            self.reports.insert(store, report.clone());
        }
    }

    pub(super) fn report(&self, store: StoreId) -> Option<&StoreReport> {
        self.reports.get(&store)
    }

    pub(super) fn waiting(&self) -> impl Iterator<Item = (StoreId, &RecoveryPlan)> {
        self.waiting.iter().map(|(store, (plan, _))| (*store, plan))
    }
}

impl Pd {
    /// Checks that a plan can be injected for a store.
    ///
    /// # Errors
    /// PD has no leader or runs a recovery of its own, or the store is unknown or a Tombstone.
    pub(crate) fn check_inject_plan(&self, store: StoreId) -> Result<(), Refusal> {
        // Any command that needs a leader serves to check for one.
        self.check_available(&PdCommand::RemoveTombstone)?;
        if self.recovery.stage().is_running() {
            return Err(Refusal::RecoveryRunning);
        }
        match self.store_record(store)?.state {
            StoreState::Tombstone => Err(Refusal::StoreAlreadyRemoved(store)),
            StoreState::Up | StoreState::Offline => Ok(()),
        }
    }

    /// Queues a plan for the store's next heartbeat.
    pub(crate) fn inject_plan(&mut self, store: StoreId, plan: RecoveryPlan, cause: EventId) {
        self.injected.put(store, plan, cause);
    }

    /// The latest report of a store for unsafe recovery, whether PD's controller had asked for it
    /// or [`TikvTest::HandPlan`](crate::TikvTest::HandPlan).
    pub fn last_report(&self, store: StoreId) -> Option<&StoreReport> {
        self.injected.report(store)
    }

    /// Plans given to PD that no heartbeat has fetched yet, by ascending store.
    pub(crate) fn plans_waiting(&self) -> impl Iterator<Item = (StoreId, &RecoveryPlan)> {
        self.injected.waiting()
    }
}
