//! One attempt to cure a copy of a cluster: explain it, type the first of its repairs, and explain
//! it again, until its goal is reached or time is up. Then watch how the whole copy ends.

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use commands::{ConditionStatus, Request, Wait, wait_status};
use diagnosis::simulated::{PlayableCure, StoppedStores, playable_cures};
use sim::health::{Code, HealthIssue};
use sim::ids::{MINUTE, SECOND};
use sim::store::StoreState;
use sim::{Cluster, Command, Millis, PdCommand, Replay, StoreId};

use super::Advice;
use super::ending::Ending;
use super::failed_groups::lose_failed_groups;
use super::goal::CureGoal;
use crate::judgement::{Explanation, Priority, Repair, Subject};
use crate::{ClusterView, Projector};

/// How often the copy is diagnosed, in simulated milliseconds.
const DIAGNOSE_EVERY_MS: u64 = 5 * SECOND;
/// Nobody types faster than a command a second: the cluster goes on meanwhile.
const TYPING_MS: u64 = SECOND;
/// The time that a cure gets before the next one. Each leader reports within a minute, and PD
/// refuses an operator for a Region that it has not heard of.
const SETTLE_MS: u64 = 90 * SECOND;
/// An attempt fails after this time. An operator that moves data may take ten minutes.
const LIMIT_MS: u64 = 30 * MINUTE;
/// The time that the rest of the cluster gets to become healthy. A hibernated leader pings its
/// members every five minutes, and reports within another.
const AFTERMATH_MS: u64 = 7 * MINUTE;

/// An attempt, with its own copy of the cluster.
pub(super) struct CureAttempt {
    pub(super) stopped: StoppedStores,
    /// The result, once the goal is reached.
    pub(super) advice: Option<Advice>,
    /// Tracks whether writes work until `advice` is set. From then on, its own `ending` is updated.
    ending: Ending,
    /// The part of the cluster whose repairs are tried.
    pub(super) subject: Subject,
    pub(super) goal: CureGoal,
    replay: Replay,
    cluster: Cluster,
    projector: Projector,
    /// The state before the first step, once the copy has reached it.
    baseline: Option<Baseline>,
    /// The stores that have run since.
    stores_that_ran: BTreeSet<StoreId>,
    /// The commands typed so far, with the waits between them.
    steps: Vec<Request>,
    /// The repairs so far, with their requests. What has not helped once does not a second time.
    tried: Vec<(Repair, Vec<Request>)>,
    /// The rest of the present repair.
    pending_requests: VecDeque<Request>,
    /// When the next step or diagnosis is due.
    next_due: Millis,
    /// When the latest step ended.
    last_step_at: Millis,
    /// When the next cure may begin.
    next_cure_at: Millis,
}

/// The state before the first step, against which the attempt's cost is measured.
struct Baseline {
    at: Millis,
    given_up: BTreeSet<StoreId>,
    /// The running stores that the operator is scaling in.
    leaving: BTreeSet<StoreId>,
    /// The stores whose machines the attempt takes for lost, with the members of PD beside them.
    in_failed_groups: Vec<StoreId>,
    lost_writes: u64,
    /// See [`CureAttempt::empty_region_counts`].
    empty_regions: Vec<usize>,
}

impl CureAttempt {
    pub(super) fn new(
        replay: Replay,
        subject: Subject,
        goal: CureGoal,
        stopped: StoppedStores,
    ) -> CureAttempt {
        CureAttempt {
            stopped,
            advice: None,
            ending: Ending::default(),
            subject,
            goal,
            cluster: replay.start(),
            projector: Projector::default(),
            replay,
            baseline: None,
            stores_that_ran: BTreeSet::new(),
            steps: Vec::new(),
            tried: Vec::new(),
            pending_requests: VecDeque::new(),
            next_due: Millis::ZERO,
            last_step_at: Millis::ZERO,
            next_cure_at: Millis::ZERO,
        }
    }

    /// Continues the attempt, and deducts the simulation events from `budget`. Returns whether the
    /// attempt is over.
    pub(super) fn work(&mut self, budget: &mut usize) -> bool {
        // The copy first has to replay the original's history.
        if !self.replay.catch_up(&mut self.cluster, budget) {
            return false;
        }
        let began = self.start_measuring();

        while self.cluster.advance_bounded(self.next_due, budget) {
            let elapsed_ms = self.cluster.now().since(began);
            let goes_on = if let Some(Advice { ending, takes_ms, .. }) = &mut self.advice {
                ending.sample_writes(&self.cluster, elapsed_ms);
                ending.sample_faults(&self.cluster, elapsed_ms);
                self.next_due = self.cluster.now().after(DIAGNOSE_EVERY_MS);
                ending.healthy_after_ms.is_none() && elapsed_ms < *takes_ms + AFTERMATH_MS
            } else {
                self.ending.sample_writes(&self.cluster, elapsed_ms);
                elapsed_ms <= LIMIT_MS && self.take_step()
            };
            if !goes_on {
                return true;
            }
        }
        false
    }

    /// Types the next request, or checks the goal. Returns `false` if the attempt has failed.
    fn take_step(&mut self) -> bool {
        // Remember which stores ran, to notice at the end if a live one was given up.
        let running = self.cluster.stores().filter(|store| store.is_running());
        self.stores_that_ran.extend(running.map(|store| store.id()));

        // Finish the current cure before diagnosing again.
        if let Some(request) = self.pending_requests.pop_front() {
            return self.carry_out(request);
        }

        // While a recovery makes progress, keep postponing the next repair. The end of a recovery
        // clears PD's Region cache, and the leaders need time to report again.
        let now = self.cluster.now();
        self.next_due = now.after(DIAGNOSE_EVERY_MS);
        if self.cluster.pd().recovery().stage().is_running() && self.awaits_only_running_stores() {
            self.next_cure_at = now.after(SETTLE_MS);
        }

        let issues = self.goal.issues(&self.cluster);
        let fails_extra_check = self.goal.fails_extra_check(&self.cluster);
        if let Some((repair, requests)) = self.next_repair(&issues, fails_extra_check) {
            if self.is_due(&repair) && self.can_begin(&requests) {
                self.begin(repair, requests);
            }
            return true;
        }
        if !issues.is_empty() || fails_extra_check || self.is_about_to_change() {
            return true;
        }

        // Reaching the goal is no success if the cures have cost a live store's data.
        if self.has_lost_a_live_store() {
            return false;
        }
        self.advice = Some(self.current_advice());
        self.next_due = now;
        true
    }

    /// On the first call, records the baseline and makes the first diagnosis due. Returns the time
    /// at which the attempt began.
    fn start_measuring(&mut self) -> Millis {
        if let Some(baseline) = &self.baseline {
            return baseline.at;
        }
        let now = self.cluster.now();
        self.next_due = now;
        self.last_step_at = now;
        let mut in_failed_groups = Vec::new();
        if self.stopped == StoppedStores::Lost {
            let view = self.projector.project(&self.cluster);
            in_failed_groups = lose_failed_groups(&mut self.cluster, &view);
        }
        self.baseline = Some(Baseline {
            at: now,
            in_failed_groups,
            given_up: self.cluster.given_up_stores().collect(),
            leaving: self.leaving_stores(),
            lost_writes: self.cluster.client_stats().lost(),
            empty_regions: self.empty_region_counts().collect(),
        });
        now
    }

    /// The first untried repair of the subject, with its requests. Of the diagnosis's cures, only
    /// those count that are for these issues, or for the goal's
    /// [extra check](CureGoal::fails_extra_check).
    fn next_repair(
        &mut self,
        issues: &[HealthIssue],
        fails_extra_check: bool,
    ) -> Option<(Repair, Vec<Request>)> {
        let mut view = self.projector.project(&self.cluster);
        if self.stopped == StoppedStores::Lost {
            view = assuming_lost(view);
        }
        // The diagnosis lags behind the last repair, and would ask for the same stores again.
        let is_settled = self.cluster.now() >= self.next_cure_at;
        let mut cures = Vec::new();
        if is_settled && (!issues.is_empty() || fails_extra_check) {
            cures = playable_cures(&self.cluster, self.stopped);
            cures.retain(|cure| {
                self.concerns(cure, issues)
                    || (fails_extra_check && self.goal.helps_with_extra_check(cure))
            });
        }

        Explanation::all_repairs(&view, &cures, self.subject).into_iter().find_map(|repair| {
            let requests = repair.requests(&view);
            let is_tried = self.tried.iter().any(|(_, tried)| *tried == requests);
            // A cure or a recovery that is refused now may be accepted later, and is waited for.
            let is_possible =
                matches!(repair, Repair::Cure(_) | Repair::Recover) || self.can_begin(&requests);
            (!requests.is_empty() && !is_tried && is_possible).then_some((repair, requests))
        })
    }

    /// Whether the previous repair has had its time. Faults can be taken back all at once, and
    /// different nodes can be added together.
    fn is_due(&self, repair: &Repair) -> bool {
        let adds_nodes = |repair: &Repair| repair.priority() == Priority::AddNodes;
        let follows_other_nodes =
            self.tried.last().is_some_and(|(last, _)| adds_nodes(last) && last != repair);
        self.cluster.now() >= self.next_cure_at
            || repair.priority() == Priority::Undo
            || (adds_nodes(repair) && follows_other_nodes)
    }

    /// Whether the copy is ready for the first of a repair's requests. Later ones depend on it.
    fn can_begin(&self, requests: &[Request]) -> bool {
        match requests.first() {
            Some(Request::Command(command)) => self.cluster.check_command(command).is_ok(),
            Some(Request::Wait(wait @ Wait::Until { .. })) => {
                wait_status(wait, &self.cluster) == ConditionStatus::Holds
            }
            Some(Request::Wait(Wait::For(_)) | Request::Query(_)) | None => true,
        }
    }

    fn begin(&mut self, repair: Repair, requests: Vec<Request>) {
        // Record the time since the last step as a wait: whoever follows the advice has to let it
        // pass too.
        let now = self.cluster.now();
        if now > self.last_step_at {
            self.steps.push(Request::Wait(Wait::For(now.since(self.last_step_at))));
        }
        self.pending_requests = requests.iter().cloned().collect();
        self.tried.push((repair, requests));
        self.next_due = now;
    }

    /// Whether the running recovery waits for no stopped store. One that does needs a cure itself.
    fn awaits_only_running_stores(&self) -> bool {
        let runs = |id: StoreId| self.cluster.store(id).is_some_and(|store| store.is_running());
        self.cluster.pd().recovery().progress().all(|(store, _)| runs(store))
    }

    /// Whether a cure is for one of the issues, or for a fault that holds the whole cluster back.
    /// Other faults of the cluster are left alone.
    fn concerns(&self, cure: &PlayableCure, issues: &[HealthIssue]) -> bool {
        let is_cluster_wide = matches!(
            cure.code,
            Code::PdUnavailable
                | Code::RecoveryHangs
                | Code::RegionRefused
                | Code::SchedulingHalted
                | Code::LimitZero
        );
        is_cluster_wide || issues.iter().any(|issue| self.is_cure_for(cure, issue))
    }

    /// Whether a cure is likely to help with one particular health issue.
    fn is_cure_for(&self, cure: &PlayableCure, issue: &HealthIssue) -> bool {
        // A store that keeps looking up an unknown address needs the cure for just that, unless the
        // unknown store comes back.
        if let HealthIssue::LookedUpInVain { store, .. } = issue {
            return cure.code == Code::AddressLookup
                || (cure.restores() && cure.stores.contains(store));
        }
        // That cure helps with no other issue, and ending a leader eviction helps with none at all.
        if matches!(cure.code, Code::AddressLookup | Code::EvictLeader) {
            return false;
        }

        // Otherwise the cure has to name the issue's Region or store, or restore a store on which
        // the Region has a peer.
        let region_id = issue.region();
        let names_region = region_id.is_some_and(|id| cure.regions.binary_search(&id).is_ok());
        let names_store = issue.store().is_some_and(|store| cure.stores.contains(&store));
        let region = region_id.and_then(|id| self.cluster.newest_region(id));
        let has_peer =
            |store: &StoreId| region.is_some_and(|region| region.peer_on(*store).is_some());
        names_region || names_store || (cure.restores() && cure.stores.iter().any(has_peer))
    }

    /// Carries out a step, or puts a wait back until its time has come. Returns whether the cure
    /// can go on.
    fn carry_out(&mut self, request: Request) -> bool {
        let now = self.cluster.now();
        let mut ends_at = now;
        match &request {
            Request::Command(command) => {
                // A refused command ends the cure, except for `operator add`. PD runs only one
                // operator for each Region, and may have begun the same repair by itself.
                if self.cluster.apply(command).is_err() {
                    return matches!(command, Command::Pd(PdCommand::AddOperator(_)));
                }
                let is_last = self.pending_requests.is_empty();
                self.next_due = if is_last { now } else { now.after(TYPING_MS) };
            }
            Request::Wait(Wait::For(ms)) => {
                ends_at = now.after(*ms);
                self.next_due = ends_at;
            }
            Request::Wait(wait) => match wait_status(wait, &self.cluster) {
                ConditionStatus::Holds => {}
                ConditionStatus::Never => return false,
                ConditionStatus::NotYet => {
                    self.next_due = now.after(TYPING_MS);
                    self.pending_requests.push_front(request);
                    return true;
                }
            },
            Request::Query(_) => {}
        }
        self.steps.push(request);
        self.last_step_at = ends_at;
        self.next_cure_at = ends_at.after(SETTLE_MS);
        true
    }

    /// Whether PD is about to notice a stopped store, or to make an empty Offline store a
    /// Tombstone. A cluster that is healthy only until then does not count as cured.
    fn is_about_to_change(&self) -> bool {
        let cluster = &self.cluster;
        let pd = cluster.pd();
        pd.stores().values().any(|record| {
            let id = record.meta.id;
            let is_stopped = cluster.store(id).is_some_and(|store| !store.is_running());
            let is_empty = || pd.regions().all(|cached| cached.region.peer_on(id).is_none());
            match record.state {
                StoreState::Up => is_stopped && !record.is_disconnected(cluster.now()),
                StoreState::Offline => is_empty(),
                StoreState::Tombstone => false,
            }
        })
    }

    /// Whether a store that ran during the attempt was given up while it held a Region that now has
    /// no leader.
    fn has_lost_a_live_store(&self) -> bool {
        let stores = self.newly_given_up().filter(|store| self.stores_that_ran.contains(store));
        let mut stores = stores.filter_map(|store| self.cluster.store(store));
        stores.any(|store| store.local_regions().any(|region| !self.cluster.has_leader_in(&region)))
    }

    /// The running stores that are Offline in PD.
    fn leaving_stores(&self) -> BTreeSet<StoreId> {
        let records = self.cluster.pd().stores();
        let running = self.cluster.stores().filter(|store| store.is_running());
        let is_offline =
            |id: &StoreId| records.get(id).is_some_and(|store| store.state == StoreState::Offline);
        running.map(|store| store.id()).filter(is_offline).collect()
    }

    /// The stores that were given up since the first step.
    fn newly_given_up(&self) -> impl Iterator<Item = StoreId> {
        let is_new = |id: &StoreId| self.baseline.iter().all(|start| !start.given_up.contains(id));
        self.cluster.given_up_stores().filter(is_new)
    }

    /// For each table in TiDB's order, how many of its Regions recoveries have created empty.
    fn empty_region_counts(&self) -> impl Iterator<Item = usize> {
        let stats = self.cluster.client_stats();
        self.cluster.tidb().tables().map(|table| stats.created_empty_in(table.id))
    }

    /// The result of an attempt that has helped.
    fn current_advice(&self) -> Advice {
        let start = self.baseline.as_ref().expect("an attempt that has ended has begun");

        // Also list every store that a recovery command names, even one that was a Tombstone
        // before: until the recovery, its data could still have been saved.
        let mut gives_up: BTreeSet<_> = self.newly_given_up().collect();
        gives_up.extend(&start.in_failed_groups);
        for step in &self.steps {
            if let Request::Command(Command::Pd(PdCommand::RemoveFailedStores { stores, .. })) =
                step
            {
                gives_up.extend(stores);
            }
        }

        let counts = self.empty_region_counts().zip(&start.empty_regions);
        let tables = self.cluster.tidb().tables().zip(counts);
        let emptied = tables.filter(|(_, (now, before))| now > *before);

        Advice {
            steps: self.steps.clone(),
            names: commands::NodeNames::for_file(
                self.cluster.setup(),
                self.cluster.name().map(str::to_owned),
            ),
            repairs: self.tried.iter().map(|(repair, _)| repair.clone()).collect(),
            takes_ms: self.cluster.now().since(start.at),
            assumed_lost: gives_up.difference(&start.leaving).copied().collect(),
            gives_up: gives_up.into_iter().collect(),
            lost_writes: self.cluster.client_stats().lost() - start.lost_writes,
            emptied_tables: emptied.map(|(table, _)| table.name.clone()).collect(),
            ending: self.ending.clone(),
        }
    }
}

/// The view as it would be if no stopped store could bring its data back.
fn assuming_lost(mut view: ClusterView) -> ClusterView {
    for store in Rc::make_mut(&mut Rc::make_mut(&mut view.matrix).stores) {
        store.has_lost_disk |= store.is_stopped();
    }
    view
}
