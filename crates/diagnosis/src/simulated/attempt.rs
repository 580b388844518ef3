//! One attempt to cure a copy of a simulated cluster: diagnose it, type the whole *cure* (the steps
//! that end one finding), and diagnose again, until it is healthy or time is up.

use std::collections::{BTreeSet, VecDeque};

use ::commands::{ConditionStatus, Request, Wait, status};
use sim::health::{Code, HealthIssue, Scope};
use sim::ids::{MINUTE, SECOND};
use sim::store::StoreState;
use sim::{Cluster, Command, Millis, PdCommand, Replay, StoreId};

use super::{Advice, PlayableCure, Stopped, playable_cures};

/// How often the copy is diagnosed, in simulated milliseconds.
const LOOK_EVERY_MS: u64 = 5 * SECOND;
/// Nobody types faster than a command a second: the cluster goes on meanwhile.
const TYPING_MS: u64 = SECOND;
/// The time that a cure gets before the next one. Each leader reports within a minute, and PD
/// refuses an operator for a Region that it has not heard of.
const SETTLE_MS: u64 = 90 * SECOND;
/// An attempt fails after this time. An operator that moves data may take ten minutes.
const LIMIT_MS: u64 = 30 * MINUTE;

/// An attempt, with its own copy of the cluster.
pub(super) struct Attempt {
    pub(super) stopped: Stopped,
    scope: Scope,
    replay: Replay,
    cluster: Cluster,
    /// The state before the first step, once the copy has reached it.
    start: Option<Start>,
    /// The stores that have run since.
    ran: BTreeSet<StoreId>,
    /// The commands typed so far, with the waits between them.
    steps: Vec<Request>,
    /// The cures so far. One that has not helped once does not help a second time.
    tried: Vec<Vec<Request>>,
    /// The rest of the present cure.
    rest: VecDeque<Request>,
    /// When the next step or diagnosis is due.
    next: Millis,
    /// When the latest step ended.
    last_step: Millis,
    /// When the next cure may begin.
    settled: Millis,
}

/// The state before the first step, against which the attempt's cost is measured.
struct Start {
    at: Millis,
    given_up: BTreeSet<StoreId>,
    lost_writes: u64,
}

impl Attempt {
    pub(super) fn new(replay: Replay, scope: Scope, stopped: Stopped) -> Attempt {
        Attempt {
            stopped,
            scope,
            cluster: replay.start(),
            replay,
            start: None,
            ran: BTreeSet::new(),
            steps: Vec::new(),
            tried: Vec::new(),
            rest: VecDeque::new(),
            next: Millis::ZERO,
            last_step: Millis::ZERO,
            settled: Millis::ZERO,
        }
    }

    /// Continues the attempt, and deducts the simulation events from `budget`. Returns whether the
    /// cluster was cured, or `None` if the budget ran out first.
    pub(super) fn work(&mut self, budget: &mut usize) -> Option<bool> {
        // The copy first has to replay the original's history.
        if !self.replay.catch_up(&mut self.cluster, budget) {
            return None;
        }
        let cluster = &self.cluster;
        if self.start.is_none() {
            self.next = cluster.now();
            self.last_step = cluster.now();
        }
        let start = self.start.get_or_insert_with(|| Start {
            at: cluster.now(),
            given_up: cluster.given_up().collect(),
            lost_writes: cluster.client_stats().lost(),
        });
        let deadline = start.at.after(LIMIT_MS);

        while self.cluster.advance_bounded(self.next, budget) {
            let running = self.cluster.stores().filter(|store| store.is_running());
            self.ran.extend(running.map(|store| store.id()));
            // Finish the current cure before diagnosing again.
            if let Some(request) = self.rest.pop_front() {
                if !self.carry_out(request) {
                    return Some(false);
                }
            } else {
                let issues = self.cluster.health_of(self.scope);
                if issues.is_empty() && !self.is_about_to_change() {
                    return Some(!self.has_lost_a_live_store());
                }
                self.choose(&issues);
            }
            if self.cluster.now() >= deadline {
                return Some(false);
            }
        }
        None
    }

    /// Queues the most urgent untried cure for these issues, unless the previous one still needs
    /// time to take effect.
    fn choose(&mut self, issues: &[HealthIssue]) {
        let now = self.cluster.now();
        self.next = now.after(LOOK_EVERY_MS);
        // The end of a recovery clears PD's Region cache, so the cluster has to settle after it.
        if self.cluster.pd().recovery().stage().is_running() && self.stopped_stores_reported() {
            self.settled = now.after(SETTLE_MS);
        }
        if now < self.settled || issues.is_empty() {
            return;
        }

        let mut cures = playable_cures(&self.cluster, self.stopped).into_iter();
        let is_next = |cure: &PlayableCure| {
            !self.tried.contains(&cure.requests) && self.concerns(cure, issues)
        };
        let Some(PlayableCure { requests, .. }) = cures.find(is_next) else { return };

        // A cure whose first command is refused now may be accepted at a later diagnosis.
        if let Some(Request::Command(first)) = requests.first()
            && self.cluster.check_command(first).is_err()
        {
            return;
        }

        // The advice has to include the time that has passed.
        if now > self.last_step {
            self.steps.push(Request::Wait(Wait::For(now.since(self.last_step))));
        }
        self.rest = requests.iter().cloned().collect();
        self.tried.push(requests);
        self.next = now;
    }

    /// Whether the running recovery waits for no stopped store. One that does needs a cure itself.
    fn stopped_stores_reported(&self) -> bool {
        let runs = |id: StoreId| self.cluster.store(id).is_some_and(|store| store.is_running());
        self.cluster.pd().recovery().progress().all(|(store, _)| runs(store))
    }

    /// Whether a cure is for one of the issues. Other faults of the cluster are left alone.
    fn concerns(&self, cure: &PlayableCure, issues: &[HealthIssue]) -> bool {
        let addresses = |issue: &HealthIssue| {
            if let HealthIssue::LookedUpInVain { .. } = issue {
                return cure.code == Code::AddressLookup;
            }
            if matches!(cure.code, Code::AddressLookup | Code::EvictLeader) {
                return false;
            }

            // Otherwise the cure has to name the issue's Region or store, or restore a store on
            // which the Region has a peer.
            let region_id = issue.region();
            let region = region_id.and_then(|id| self.cluster.newest_region(id));
            let has_peer =
                |store: &StoreId| region.is_some_and(|region| region.peer_on(*store).is_some());
            region_id.is_some_and(|id| cure.regions.binary_search(&id).is_ok())
                || issue.store().is_some_and(|store| cure.stores.contains(&store))
                || cure.restores() && cure.stores.iter().any(has_peer)
        };

        let is_cluster_wide = matches!(
            cure.code,
            Code::PdUnavailable
                | Code::RecoveryHangs
                | Code::RegionRefused
                | Code::SchedulingHalted
                | Code::LimitZero
        );
        is_cluster_wide || issues.iter().any(addresses)
    }

    /// Carries out a step, or puts a wait back until its time has come. Returns whether the cure
    /// can go on.
    fn carry_out(&mut self, request: Request) -> bool {
        let now = self.cluster.now();
        match &request {
            Request::Command(command) => {
                // A refused operator is no failure: PD runs one for each Region, and may have done
                // the same meanwhile.
                if self.cluster.apply(command).is_err() {
                    return matches!(command, Command::Pd(PdCommand::AddOperator(_)));
                }
                let is_last = self.rest.is_empty();
                self.next = if is_last { now } else { now.after(TYPING_MS) };
            }
            Request::Wait(wait) => match status(wait, &self.cluster) {
                ConditionStatus::Holds => {}
                ConditionStatus::Never => return false,
                ConditionStatus::NotYet => {
                    self.next = now.after(TYPING_MS);
                    self.rest.push_front(request);
                    return true;
                }
            },
            Request::Query(_) => {}
        }
        self.steps.push(request);
        self.last_step = now;
        self.settled = now.after(SETTLE_MS);
        true
    }

    /// Whether PD is about to notice a stopped store, or to make an empty one a Tombstone. Advice
    /// has to hold a moment later too.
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
        let stores = self.given_up().filter(|store| self.ran.contains(store));
        let mut stores = stores.filter_map(|store| self.cluster.store(store));
        stores.any(|store| store.regions_here().any(|region| !self.cluster.has_leader_in(&region)))
    }

    /// The stores that were given up since the first step.
    fn given_up(&self) -> impl Iterator<Item = StoreId> {
        let is_new = |id: &StoreId| self.start.iter().all(|start| !start.given_up.contains(id));
        self.cluster.given_up().filter(is_new)
    }

    /// The result of an attempt that has helped.
    pub(super) fn advice(&self) -> Advice {
        let start = self.start.as_ref().expect("an attempt that has ended has begun");

        // A Tombstone that a recovery names may have had data that could still be saved.
        let mut gives_up = BTreeSet::from_iter(self.given_up());
        for step in &self.steps {
            if let Request::Command(Command::Pd(PdCommand::RemoveFailedStores { stores, .. })) =
                step
            {
                gives_up.extend(stores);
            }
        }

        Advice {
            steps: self.steps.clone(),
            takes_ms: self.cluster.now().since(start.at),
            gives_up: gives_up.into_iter().collect(),
            lost_writes: self.cluster.client_stats().lost() - start.lost_writes,
        }
    }
}
