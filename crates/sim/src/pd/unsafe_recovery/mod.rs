//! PD's online unsafe recovery: a region that has lost its quorum for good gets a leader by force,
//! which demotes the lost voters, so that the remaining ones are a quorum again.
//!
//! The controller, [`UnsafeRecovery`], runs in rounds, which PD calls steps. In each it sends every
//! alive store a plan, in the response to that store's heartbeat, and waits until all of them have
//! reported the state of their peers. From those reports alone it plans the next round (`plan`).
//! It does no IO, so no cluster is needed to drive it. Start at `on_store_heartbeat`.
//!
//! The stages, of which any is skipped if it has nothing to do:
//!
//! ```text
//! CollectReport → TombstoneTiFlashLearner → ForceLeaderForCommitMerge → ForceLeader
//!     → DemoteFailedVoter → (those four once more)
//!     → CreateEmptyRegion → ExitForceLeader → Finished
//! any error: → ExitForceLeader → Failed
//! ```
//!
//! A stage is entered again as long as it has something to do. After an error the force leaders are
//! asked to step down, and nothing else is done.
//!
//! It follows PD's `pkg/unsaferecovery/unsafe_recovery_controller.go`. Where PD iterates a Go map,
//! whose order is random, this goes by ascending store and region id.

mod error;
mod holes;
mod lost;
mod plan;
mod select;
mod show;
mod survey;
#[cfg(test)]
mod tests;

pub use error::RecoveryError;

use std::sync::Arc;

use crate::base::sorted::{SortedMap, SortedSet};

use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{EventId, Millis, RegionId, SECOND, StoreId, WALL_CLOCK_START_MS};
use crate::base::region::Peer;
use crate::base::release::{
    DetectedStores, FailedStoresFrom, OnlineRecovery, OrphanedPeers, PlanResend, RecoveryAbort,
    RecoveryFlags, RecoveryTimeout, TiflashReports,
};
use crate::base::store::{Engine, StoreState, StoreStatus};
use crate::pd::records::stores::{IdAllocator, StoreTable};
use crate::proto::command::RecoveryOptions;
use crate::proto::decision::{Choice, DecisionSubject};
use crate::proto::event::{EventKind, EventLog, EventSubject, RecoveryStage, StageOutput};
use crate::proto::fault::Node;
use crate::proto::message::{RecoveryPlan, StoreReport};
use crate::proto::refusal::Refusal;

use lost::{Detection, RecoveryStores};
use plan::{Affected, Draft, Planner};
use survey::Survey;

/// Seconds until a recovery gives up when no other time was asked for. PD: the HTTP API's default.
pub const DEFAULT_TIMEOUT_S: u64 = 600;

/// PD's unsafe recovery controller. Its state is in memory only.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnsafeRecovery {
    behaviors: BehaviorReader,
    stage: RecoveryStage,
    /// The round. Every plan carries it and every report repeats it.
    step: u64,
    /// The value of `step` before this recovery's first round.
    base_step: u64,
    options: RecoveryOptions,
    recovery_stores: RecoveryStores,
    /// When the recovery gives up; after an error, when it stops waiting for force leaders to go.
    deadline: Millis,
    /// The first error.
    error: Option<RecoveryError>,

    /// This round's plans. A store without one gets an empty plan.
    plans: SortedMap<StoreId, RecoveryPlan>,
    /// The stores that were sent their plan in this round.
    sent: SortedMap<StoreId, SentPlan>,
    /// The reports of this round.
    reports: SortedMap<StoreId, StoreReport>,

    /// The output of `show`.
    outputs: Vec<StageOutput>,
    affected: Affected,
    created: SortedSet<RegionId>,
    /// Set on Finished, until PD has reset its region cache.
    cache_reset_due: bool,

    /// The event of entering the current stage.
    stage_event: Option<EventId>,
    /// For each destroyed TiFlash learner, the event of the stage that ordered its destruction.
    tombstoned: SortedMap<(RegionId, StoreId), EventId>,
}

/// A plan that was sent to a store, and the time after which it is sent again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct SentPlan {
    event: EventId,
    expires: Millis,
}

/// The request that `unsafe remove-failed-stores` makes.
#[derive(Clone, Copy, Debug, Default)]
pub struct RecoveryRequest<'a> {
    pub failed: &'a [StoreId],
    /// As in PD, `failed` is then ignored and no store is made a Tombstone: any peer on a store
    /// that is not alive counts as failed.
    pub auto_detect: bool,
    /// Seconds until it gives up; [`DEFAULT_TIMEOUT_S`] if absent.
    pub timeout_s: Option<u64>,
    /// The flags of newer releases.
    pub options: RecoveryOptions,
}

/// The parts of PD that the controller uses during a call.
pub struct RecoveryEnv<'a> {
    pub stores: &'a StoreTable,
    /// Ids for empty regions and their peers.
    pub ids: &'a mut IdAllocator,
    pub events: &'a mut EventLog,
}

/// How far an alive store is in the current round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StoreProgress {
    /// It has not sent a heartbeat yet that its plan could answer.
    NotDispatched,
    /// It has its plan and has not reported.
    Dispatched,
    Reported,
}

/// An error and the events that led to it.
struct RecoveryFailure {
    error: RecoveryError,
    triggers: Vec<EventId>,
}

impl UnsafeRecovery {
    pub fn new(behaviors: BehaviorReader) -> UnsafeRecovery {
        UnsafeRecovery {
            behaviors,
            stage: RecoveryStage::Idle,
            step: 0,
            base_step: 0,
            options: RecoveryOptions::default(),
            recovery_stores: RecoveryStores::default(),
            deadline: Millis::ZERO,
            error: None,
            plans: SortedMap::new(),
            sent: SortedMap::new(),
            reports: SortedMap::new(),
            outputs: Vec::new(),
            affected: Affected::default(),
            created: SortedSet::new(),
            cache_reset_due: false,
            stage_event: None,
            tombstoned: SortedMap::new(),
        }
    }

    /// Behaves like another release from now on.
    pub fn set_behaviors(&mut self, behaviors: BehaviorReader) {
        self.behaviors = behaviors;
    }

    pub fn stage(&self) -> RecoveryStage {
        self.stage
    }

    /// The current round; 0 before the first recovery. Up to 8.5 each recovery starts at 1; on
    /// master no number comes twice.
    pub fn step(&self) -> u64 {
        self.step
    }

    /// The first error of this recovery.
    pub fn error(&self) -> Option<&RecoveryError> {
        self.error.as_ref()
    }

    /// When the recovery gives up.
    pub fn deadline(&self) -> Millis {
        self.deadline
    }

    /// The plans of this round. A store that is not there gets an empty plan.
    pub fn plans(&self) -> &SortedMap<StoreId, RecoveryPlan> {
        &self.plans
    }

    /// How far each alive store is in this round, by ascending id.
    pub fn progress(&self) -> impl Iterator<Item = (StoreId, StoreProgress)> {
        self.recovery_stores.alive.iter().map(|store| {
            let progress = if self.reports.contains_key(store) {
                StoreProgress::Reported
            } else if self.sent.contains_key(store) {
                StoreProgress::Dispatched
            } else {
                StoreProgress::NotDispatched
            };
            (*store, progress)
        })
    }

    /// The failed stores that the command has named.
    pub fn failed_stores(&self) -> impl Iterator<Item = StoreId> {
        self.recovery_stores.named_failed.iter().copied()
    }

    /// Whether PD has to reset its region cache now. True once, after a recovery has finished that
    /// did more than collect reports. PD: `ResetRegionCache`.
    pub fn take_region_cache_reset(&mut self) -> bool {
        std::mem::take(&mut self.cache_reset_due)
    }

    /// Whether a recovery could be started. PD: `RemoveFailedStores`.
    ///
    /// # Errors
    /// The first refusal of pd-ctl or PD.
    pub fn check_start(
        &self,
        now: Millis,
        stores: &StoreTable,
        request: RecoveryRequest<'_>,
    ) -> Result<(), Refusal> {
        self.check_flags(request)?;
        if request.failed.is_empty() && !request.auto_detect {
            return Err(Refusal::NoStoreSpecified);
        }
        if self.stage.is_running() {
            return Err(Refusal::RecoveryRunning);
        }
        if request.auto_detect {
            return Ok(());
        }

        // Each named store must be known, and must not be sending heartbeats.
        for store in request.failed.iter().copied().collect::<SortedSet<_>>() {
            let record = stores.get(&store).ok_or(Refusal::FailedStoreUnknown(store))?;
            // An Offline store may be given up at any time.
            if record.state == StoreState::Up && !record.is_disconnected(now) {
                return Err(Refusal::FailedStoreConnected(store));
            }
        }
        Ok(())
    }

    /// Checks that this release's pd-ctl knows the command and its flags.
    fn check_flags(&self, request: RecoveryRequest<'_>) -> Result<(), Refusal> {
        self.check_online()?;
        if request.auto_detect && self.behaviors.is(FailedStoresFrom::Command) {
            return Err(Refusal::UnknownFlag("--auto-detect"));
        }

        // The other two flags were added in the same release. The error names the first one given.
        let RecoveryOptions { plan_timeout_s, disable_paranoid_check } = request.options;
        let flag = if plan_timeout_s.is_some() {
            "--plan-execution-timeout"
        } else if disable_paranoid_check {
            "--disable-paranoid-check"
        } else {
            return Ok(());
        };
        match self.behaviors.read() {
            RecoveryFlags::Absent => Err(Refusal::UnknownFlag(flag)),
            RecoveryFlags::Offered => Ok(()),
        }
    }

    /// Checks that this release has online unsafe recovery, to start, abort or show.
    ///
    /// # Errors
    /// pd-ctl knows no such command, or it does something else that is not modelled.
    pub fn check_online(&self) -> Result<(), Refusal> {
        match self.behaviors.read() {
            OnlineRecovery::Absent => Err(Refusal::NoOnlineRecovery),
            OnlineRecovery::Experiment => Err(Refusal::RecoveryNotModelled),
            OnlineRecovery::Staged => Ok(()),
        }
    }

    /// Starts a recovery: makes the failed stores Tombstones and asks all others to report. Returns
    /// the new Tombstones, each with its event. PD: `RemoveFailedStores`.
    pub fn start(
        &mut self,
        now: Millis,
        stores: &mut StoreTable,
        request: RecoveryRequest<'_>,
        cause: Option<EventId>,
        events: &mut EventLog,
    ) -> Vec<(StoreId, EventId)> {
        assert!(self.check_start(now, stores, request).is_ok(), "the command was checked");

        // With `--auto-detect` no store is named, and so none becomes a Tombstone.
        let (named, detection) = if request.auto_detect {
            (SortedSet::new(), Detection::Auto)
        } else {
            (request.failed.iter().copied().collect::<SortedSet<_>>(), Detection::Named)
        };
        let mut tombstones = Vec::new();
        for store in &named {
            if let Some(event) = make_tombstone(now, *store, stores, cause, events) {
                tombstones.push((*store, event));
            }
        }

        // Nothing of an earlier recovery is kept, except that `step` may count on.
        let alive = self.reporting_stores(stores);
        let timeout_ms = request.timeout_s.unwrap_or(DEFAULT_TIMEOUT_S).saturating_mul(SECOND);
        let base = self.next_base_step(now);
        *self = UnsafeRecovery {
            step: base,
            base_step: base,
            options: request.options,
            recovery_stores: RecoveryStores { named_failed: named, alive, detection },
            deadline: Millis(now.0.saturating_add(timeout_ms)),
            ..UnsafeRecovery::new(self.behaviors.clone())
        };
        self.enter_stage(now, RecoveryStage::CollectReport, SortedMap::new(), cause, events);
        for (store, record) in stores.iter() {
            let is_given_up = record.state == StoreState::Tombstone || record.physically_destroyed;
            if record.meta.engine == Engine::TiFlash && !is_given_up {
                self.record_tiflash(now, *store, Choice::AskedTiflash, events);
            }
        }
        tombstones
    }

    /// The stores whose reports this recovery waits for: all that are not given up. Some releases
    /// leave out TiFlash.
    fn reporting_stores(&self, stores: &StoreTable) -> SortedSet<StoreId> {
        let must_report = |engine| match self.behaviors.read() {
            TiflashReports::Skipped => engine == Engine::TiKv,
            TiflashReports::Collected => true,
        };
        let alive = stores.iter().filter(|(_, record)| {
            record.state != StoreState::Tombstone
                && !record.physically_destroyed
                && must_report(record.meta.engine)
        });
        alive.map(|(id, _)| *id).collect()
    }

    /// The value of `step` before a new recovery's first round. Older releases restart at 0, so
    /// they can mistake a late report of an earlier recovery for a current one. The change that
    /// added `abort` avoids that by counting on from the wall clock in nanoseconds.
    /// PD (pd#10641): `nextRecoveryStep`.
    fn next_base_step(&self, now: Millis) -> u64 {
        const NANOS_PER_MS: u64 = 1_000_000;
        match self.behaviors.read() {
            RecoveryAbort::Absent => 0,
            RecoveryAbort::Offered => self.step.max((WALL_CLOCK_START_MS + now.0) * NANOS_PER_MS),
        }
    }

    /// Whether a recovery could be aborted.
    ///
    /// # Errors
    /// This release's pd-ctl cannot, or nothing runs.
    pub fn check_abort(&self) -> Result<(), Refusal> {
        self.check_online()?;
        match self.behaviors.read() {
            RecoveryAbort::Absent => Err(Refusal::NoAbort),
            RecoveryAbort::Offered if self.stage.is_running() => Ok(()),
            RecoveryAbort::Offered => Err(Refusal::NoRecoveryRunning),
        }
    }

    /// Aborts a running recovery: its force leaders are asked to step down, which ends it. Plans
    /// that were sent are still carried out. PD (pd#10641): `AbortFailedStoresRemoval`.
    pub fn abort(&mut self, now: Millis, cause: EventId, events: &mut EventLog) {
        assert!(self.check_abort().is_ok(), "the command was checked");
        if self.stage != RecoveryStage::ExitForceLeader {
            let failure = RecoveryFailure { error: RecoveryError::Aborted, triggers: vec![cause] };
            self.fail(now, failure, events);
        }
    }

    /// Milliseconds after which a plan is sent again to a store that has not reported.
    fn plan_timeout_ms(&self) -> u64 {
        let chosen = self.options.plan_timeout_s.map(|seconds| seconds.saturating_mul(SECOND));
        chosen.unwrap_or_else(|| self.behaviors.decide(PlanResend::interval_ms))
    }

    /// Handles a store heartbeat and its report. Returns the plan for the response, if any, and the
    /// event of sending it.
    pub fn on_store_heartbeat(
        &mut self,
        now: Millis,
        store: StoreId,
        report: Option<StoreReport>,
        mut env: RecoveryEnv<'_>,
    ) -> (Option<RecoveryPlan>, Option<EventId>) {
        if !self.stage.is_running() {
            return (None, None);
        }

        // The report comes first: the last one of a round produces the next round's plans, and this
        // store then gets its plan at once.
        let has_reported = report.is_some();
        if let Err(failure) = self.collect_report(now, store, report, &mut env) {
            self.fail(now, failure, env.events);
        }
        // If TiKV refuses every plan, answering a report at once would start an endless, rapid
        // series of rounds. Leave the next plan to the store's next periodic heartbeat.
        if has_reported && self.is_refused_in_each_round() {
            return (None, None);
        }
        match self.dispatch_plan(now, store, env.events) {
            Some((plan, event)) => (Some(plan), Some(event)),
            None => (None, None),
        }
    }

    /// Whether TiKV will refuse every plan, because this release does not tell it which stores
    /// `--auto-detect` has found to be failed. PD then makes the same plan again and again until
    /// the timeout (pd#5753).
    fn is_refused_in_each_round(&self) -> bool {
        self.recovery_stores.detection == Detection::Auto
            && self.stage != RecoveryStage::ExitForceLeader
            && self.behaviors.is(DetectedStores::Withheld)
    }

    /// Records a heartbeat's report, and plans the next round once all stores have reported. Fails
    /// on a timeout, or on a heartbeat from a failed store.
    /// PD: `HandleStoreHeartbeat`, `CollectReport`.
    fn collect_report(
        &mut self,
        now: Millis,
        store: StoreId,
        report: Option<StoreReport>,
        env: &mut RecoveryEnv<'_>,
    ) -> Result<(), RecoveryFailure> {
        if self.is_overdue(now) {
            let error = RecoveryError::Timeout { deadline: self.deadline };
            self.record_timeout(now, env.events);
            if self.ends_at_error() {
                return Err(RecoveryFailure { error, triggers: self.unanswered_plans() });
            }
            // This release only notes the timeout, and goes on waiting with a new deadline.
            self.error.get_or_insert(error);
            self.deadline = now.after(self.plan_timeout_ms().saturating_mul(2));
        }

        // A store that was declared failed is alive. Its peers may hold newer data than the
        // recovery has kept, so the recovery stops.
        if self.recovery_stores.named_failed.contains(&store) {
            let error = RecoveryError::FailedStoreHeard(store);
            if !self.ends_at_error() {
                self.error.get_or_insert(error);
                return Ok(());
            }
            let last_event = env.stores.get(&store).and_then(|record| record.last_event);
            return Err(RecoveryFailure { error, triggers: last_event.into_iter().collect() });
        }

        // Only a report for the current round, from a store that has to report, is recorded.
        let Some(report) = report else { return Ok(()) };
        // One for an earlier round shows a state that a plan has since changed.
        if report.step != self.step {
            return Ok(());
        }
        if !self.recovery_stores.alive.contains(&store) {
            return Ok(());
        }
        // Of two reports for one round the later counts; only the first may complete the round.
        let is_repeated = self.reports.insert(store, report).is_some();
        if is_repeated {
            return Ok(());
        }

        let cause = self.sent.get(&store).map(|sent| sent.event).or(self.stage_event);
        let kind = EventKind::StoreReported { store, step: self.step };
        let reported = env.events.emit(now, kind, cause);
        if self.reports.len() < self.recovery_stores.alive.len() {
            return Ok(());
        }
        self.plan_next_round(now, reported, env)
    }

    /// Plans the next round from all stores' reports, and enters its stage. `reported` is the event
    /// of the last report.
    fn plan_next_round(
        &mut self,
        now: Millis,
        reported: EventId,
        env: &mut RecoveryEnv<'_>,
    ) -> Result<(), RecoveryFailure> {
        assert!(
            self.recovery_stores.alive.iter().all(|store| self.reports.contains_key(store)),
            "round {} is planned before all stores have reported",
            self.step
        );
        // Of each region the report with the newest epoch counts, and of overlapping regions the
        // newest. PD: `buildUpFromReports`.
        let survey = Survey::from_reports(&self.reports, &self.recovery_stores);
        let mut planner = Planner {
            reports: &self.reports,
            survey: &survey,
            recovery_stores: &self.recovery_stores,
            stores: env.stores,
            behaviors: &self.behaviors,
            paranoid: !self.options.disable_paranoid_check,
            draft: Draft::default(),
        };

        // Find the first stage that has something to do. After an error, all that is left to do is
        // ExitForceLeader. PD: `generatePlan`.
        let from = if self.error.is_some() { RecoveryStage::ExitForceLeader } else { self.stage };
        let next = planner.next_stage(from, env.ids);
        let Draft { plans, affected, created, orphaned_learners } = planner.draft;
        self.affected.extend(affected);
        self.created.extend(created);

        let stage = match next {
            Ok(Some(stage)) => stage,
            Ok(None) if self.error.is_some() => RecoveryStage::Failed,
            Ok(None) => RecoveryStage::Finished,
            Err(error) => return Err(RecoveryFailure { error, triggers: vec![reported] }),
        };
        self.enter_stage(now, stage, plans, [reported], env.events);

        self.record_orphans(now, &orphaned_learners, env.events);
        self.announce_ignored_orphans(now, orphaned_learners, env.events);
        Ok(())
    }

    /// Records what PD does with a TiFlash store: `collected` if it collects that store's reports.
    fn record_tiflash(
        &self,
        now: Millis,
        store: StoreId,
        collected: Choice,
        events: &mut EventLog,
    ) {
        let subject = DecisionSubject::Store(store);
        events.decisions.record(now, &self.behaviors, Node::Pd, subject, |reports| match reports {
            TiflashReports::Skipped => Choice::SkippedTiflash,
            TiflashReports::Collected => collected,
        });
    }

    /// Records whether the plans name these orphaned learners.
    fn record_orphans(&self, now: Millis, orphans: &[(RegionId, Peer)], events: &mut EventLog) {
        // A release that lists only voters omits them in any case.
        let lists_learners =
            self.behaviors.for_display().failed_stores_from == FailedStoresFrom::AllPeers;
        let choose = |orphans| match orphans {
            OrphanedPeers::List if lists_learners => Choice::NamedOrphan,
            OrphanedPeers::List | OrphanedPeers::Ignore => Choice::OmittedOrphan,
        };
        for (region, _) in orphans {
            let subject = DecisionSubject::Region(*region);
            events.decisions.record(now, &self.behaviors, Node::Pd, subject, choose);
        }
    }

    /// Emits an event for each destroyed TiFlash learner that this release leaves as a member of
    /// its region. Its causes are the current stage, the destruction, and the order to destroy it.
    fn announce_ignored_orphans(
        &self,
        now: Millis,
        orphans: Vec<(RegionId, Peer)>,
        events: &mut EventLog,
    ) {
        if orphans.is_empty() || self.behaviors.is(OrphanedPeers::List) {
            return;
        }
        for (region, peer) in orphans {
            let destruction = events.latest(EventSubject::Peer(region, peer.id));
            let order = self.tombstoned(region, peer.store);
            let causes = self.stage_event.into_iter().chain(destruction).chain(order);
            events.emit(now, EventKind::OrphanIgnored { region, peer }, causes);
        }
    }

    /// Handles an error. First it asks all force leaders to step down, since they block reads and
    /// writes; if that fails too, the recovery is Failed, and TiKV's force leaders expire later.
    /// PD: `handleErr`.
    fn fail(&mut self, now: Millis, failure: RecoveryFailure, events: &mut EventLog) {
        let RecoveryFailure { error, triggers } = failure;
        self.error.get_or_insert(error);
        let stage = match self.stage {
            RecoveryStage::ExitForceLeader => RecoveryStage::Failed,
            RecoveryStage::Idle
            | RecoveryStage::CollectReport
            | RecoveryStage::TombstoneTiFlashLearner
            | RecoveryStage::ForceLeaderForCommitMerge
            | RecoveryStage::ForceLeader
            | RecoveryStage::DemoteFailedVoter
            | RecoveryStage::CreateEmptyRegion
            | RecoveryStage::Finished
            | RecoveryStage::Failed => {
                // The force leaders get two plan timeouts to step down.
                self.deadline = now.after(self.plan_timeout_ms().saturating_mul(2));
                RecoveryStage::ExitForceLeader
            }
        };
        self.enter_stage(now, stage, SortedMap::new(), triggers, events);
    }

    /// Enters a stage and starts its round with these `plans`. `triggers` are the events that led
    /// to it. PD: `changeStage`.
    fn enter_stage(
        &mut self,
        now: Millis,
        stage: RecoveryStage,
        plans: SortedMap<StoreId, RecoveryPlan>,
        triggers: impl IntoIterator<Item = EventId>,
        events: &mut EventLog,
    ) {
        // CollectReport starts a recovery, and every other stage continues a running one.
        let is_first = stage == RecoveryStage::CollectReport;
        assert!(
            is_first != self.stage.is_running(),
            "{} after {}",
            stage.name(),
            self.stage.name()
        );
        self.plans = plans;
        let output = self.describe(stage, self.error.as_ref(), now);
        self.outputs.push(output.clone());

        // A finished recovery resets PD's region cache, unless it has ended after its first round,
        // which only collects reports. PD: `u.step > 1`.
        self.cache_reset_due = stage == RecoveryStage::Finished && self.step > self.base_step + 1;
        self.stage = stage;
        // Each round has a number of its own, so that a late report is not taken for one of this
        // round.
        self.step += 1;
        self.sent.clear();
        self.reports.clear();

        let causes: Vec<EventId> = triggers.into_iter().chain(self.stage_event).collect();
        let output = Some(Arc::new(output));
        let kind = EventKind::RecoveryStage { stage, step: self.step, output };
        let event = events.emit(now, kind, causes);
        self.stage_event = Some(event);

        // This stage orders TiFlash learners to be destroyed, and up to 8.5.4 they stay members of
        // their regions (pd#9624). Remember this event as the cause of that later fault.
        if stage == RecoveryStage::TombstoneTiFlashLearner {
            for (store, plan) in &self.plans {
                let peers = plan.tombstones.iter().map(|region| (*region, *store));
                self.tombstoned.extend(peers.map(|peer| (peer, event)));
                self.record_tiflash(now, *store, Choice::ClearedTiflash, events);
            }
        }
    }

    /// The plan to send to a store that has not reported: once, and again after each plan timeout.
    /// An empty plan asks for a report and ends force leader. PD: `dispatchPlan`.
    fn dispatch_plan(
        &mut self,
        now: Millis,
        store: StoreId,
        events: &mut EventLog,
    ) -> Option<(RecoveryPlan, EventId)> {
        let awaited =
            self.recovery_stores.alive.contains(&store) && !self.reports.contains_key(&store);
        if !self.stage.is_running() || !awaited {
            return None;
        }
        let previous = self.sent.get(&store).copied();
        if previous.is_some_and(|sent| now <= sent.expires) {
            return None;
        }

        let causes = self.stage_event.into_iter().chain(previous.map(|sent| sent.event));
        let event = events.emit(now, EventKind::PlanSent { store, step: self.step }, causes);
        let expires = now.after(self.plan_timeout_ms());
        self.sent.insert(store, SentPlan { event, expires });
        let plan = self.plans.get(&store).cloned().unwrap_or_default();
        Some((RecoveryPlan { step: self.step, ..plan }, event))
    }

    /// Whether a missed deadline, or a heartbeat from a failed store, ends the current stage. Some
    /// releases heed these errors only in ExitForceLeader; in other stages they record the error
    /// and keep waiting for the missing reports (pd#6107). PD 6.5.0: `HandleErr`.
    fn ends_at_error(&self) -> bool {
        self.behaviors.decide(|timeout| self.heeds_error(timeout))
    }

    fn heeds_error(&self, timeout: RecoveryTimeout) -> bool {
        match timeout {
            RecoveryTimeout::Ignored => self.stage == RecoveryStage::ExitForceLeader,
            RecoveryTimeout::Kept => true,
        }
    }

    /// Records what PD does about the first store whose report is missing at the deadline.
    fn record_timeout(&self, now: Millis, events: &mut EventLog) {
        let mut alive = self.recovery_stores.alive.iter();
        let Some(silent) = alive.find(|store| !self.reports.contains_key(store)) else { return };
        let choose = |timeout| {
            if self.heeds_error(timeout) {
                Choice::GaveUpAtTimeout
            } else {
                Choice::WaitedPastTimeout
            }
        };
        let subject = DecisionSubject::Store(*silent);
        events.decisions.record(now, &self.behaviors, Node::Pd, subject, choose);
    }

    /// Whether the time is up. PD: `checkTimeout`.
    fn is_overdue(&self, now: Millis) -> bool {
        now > self.deadline
    }

    /// The events of the plans that were sent and not answered, as the causes of a timeout.
    fn unanswered_plans(&self) -> Vec<EventId> {
        let unanswered = self.sent.iter().filter(|(store, _)| !self.reports.contains_key(store));
        unanswered.map(|(_, sent)| sent.event).collect()
    }

    fn tombstoned(&self, region: RegionId, store: StoreId) -> Option<EventId> {
        self.tombstoned.get(&(region, store)).copied()
    }
}

/// Makes a store a Tombstone at once. Returns the event, or `None` if it was one already.
/// PD: `BuryStore` with force.
fn make_tombstone(
    now: Millis,
    store: StoreId,
    stores: &mut StoreTable,
    cause: Option<EventId>,
    events: &mut EventLog,
) -> Option<EventId> {
    let record = stores.get_mut(&store).expect("check_start found its record");
    if record.state == StoreState::Tombstone {
        return None;
    }
    let kind = EventKind::StoreStatusChanged {
        store,
        from: record.status(now),
        to: StoreStatus::Tombstone,
    };
    record.state = StoreState::Tombstone;
    record.last_event = Some(events.emit(now, kind, cause));
    record.last_event
}
