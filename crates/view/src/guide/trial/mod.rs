//! Finds *advice* for "What helps" and `precheck`: repairs that have cured one part of a copy of
//! the cluster. One `attempt` assumes that stopped stores can be started again, and a second that
//! they are lost. Start at [`Advisor`].

mod attempt;
mod ending;
mod failed_groups;
mod goal;
mod words;

use commands::Request;
use diagnosis::simulated::StoppedStores;
use sim::health::HealthScope;
use sim::{Cluster, Command, Replay, StoreId};
use tool_output::answer::Precheck;

use crate::judgement::{Repair, Subject};
use crate::{ClusterView, Lang};
use attempt::CureAttempt;
use ending::Ending;
use goal::CureGoal;

/// How many items a copy of the cluster simulates between two progress callbacks.
const SLICE_ITEMS: usize = 10_000;

/// The steps that made a copy of the cluster reach its goal, and their cost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The commands and waits; empty if time alone helps. Typing a command takes a second, which is
    /// not part of any wait.
    pub steps: Vec<Request>,
    /// The names of the cluster and of its nodes, with which the steps are displayed.
    pub names: commands::NodeNames,
    /// The repairs that the steps carry out.
    pub repairs: Vec<Repair>,
    /// How long it took until the goal was reached, in simulated milliseconds.
    pub takes_ms: u64,
    /// The stores that can never return afterwards.
    pub gives_up: Vec<StoreId>,
    /// Those whose data it assumes to be lost. The others ran, and were being scaled in.
    pub assumed_lost: Vec<StoreId>,
    /// Acknowledged writes that are lost by it.
    pub lost_writes: u64,
    /// The tables that lose rows by it, because Regions of theirs are created empty.
    pub emptied_tables: Vec<String>,
    /// How the whole cluster ended.
    pub ending: Ending,
}

/// Searches for advice in slices of work, so that a page stays responsive.
pub struct Advisor {
    replay: Replay,
    /// Whether there are stopped stores of which only the operator knows whether they are lost.
    is_loss_possible: bool,
    attempt: Option<CureAttempt>,
    advice: Vec<Advice>,
}

impl Advice {
    /// All advice at once: see [`Advisor`].
    pub fn all(cluster: &Cluster, scope: HealthScope) -> Vec<Advice> {
        let mut advisor = Advisor::new(cluster, scope);
        while advisor.work(usize::MAX) {}
        advisor.advice
    }

    /// Whether it is for the case that stopped stores are not lost.
    fn starts_stores(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, Request::Command(Command::StartStores(_))))
    }
}

impl Advisor {
    /// Starts a search for advice on the issues within `scope` that the cluster has now.
    pub fn new(cluster: &Cluster, scope: HealthScope) -> Advisor {
        Advisor::with_goal(cluster, scope.into(), CureGoal::new(cluster, scope))
    }

    /// Starts a search for what helps a `subject`. `scope` is the part that has to become healthy,
    /// if the harm lies in one. `view` shows the `cluster` as it is now.
    pub fn for_subject(
        cluster: &Cluster,
        view: &ClusterView,
        subject: Subject,
        scope: Option<HealthScope>,
    ) -> Advisor {
        let health_goal = scope.and_then(|scope| CureGoal::new(cluster, scope));
        let goal = health_goal.or_else(|| CureGoal::from_finding(view, subject));
        Advisor::with_goal(cluster, subject, goal)
    }

    /// Without a `goal`, there is nothing to try.
    fn with_goal(cluster: &Cluster, subject: Subject, goal: Option<CureGoal>) -> Advisor {
        let replay = Replay::from_cluster(cluster);
        // A stopped store may be lost or not, unless its disk is gone or it was replaced already.
        let is_loss_possible = cluster.stores().any(|store| {
            let is_replaced = cluster.replaced_stores().any(|id| id == store.id());
            !store.has_process() && !store.has_lost_disk() && !is_replaced
        });
        let attempt =
            goal.map(|goal| CureAttempt::new(replay.clone(), subject, goal, StoppedStores::Return));
        Advisor { replay, is_loss_possible, attempt, advice: Vec::new() }
    }

    /// The advice found so far. Advice that starts stopped stores comes first.
    pub fn advice(&self) -> &[Advice] {
        &self.advice
    }

    /// Whether there is more to try.
    pub fn has_more_to_try(&self) -> bool {
        self.attempt.is_some()
    }

    /// Continues the search for at most `budget` simulation events. Returns whether there is more
    /// to try.
    pub fn work(&mut self, mut budget: usize) -> bool {
        let Some(attempt) = &mut self.attempt else { return false };
        if !attempt.work(&mut budget) {
            return true;
        }
        self.advice.extend(attempt.advice.take());

        // If all advice so far relies on starting stores, or there is none, try again as if they
        // were lost.
        let is_first = attempt.stopped == StoppedStores::Return;
        let (subject, goal) = (attempt.subject, attempt.goal);
        self.attempt = None;
        if is_first && self.is_loss_possible && self.advice.iter().all(Advice::starts_stores) {
            self.attempt =
                Some(CureAttempt::new(self.replay.clone(), subject, goal, StoppedStores::Lost));
        }
        self.has_more_to_try()
    }
}

/// Adds advice to the `precheck` of a table that fails. The trials may take seconds, so
/// `on_progress` is called regularly.
pub fn add_advice(precheck: &mut Precheck, cluster: &Cluster, mut on_progress: impl FnMut()) {
    if precheck.healthy {
        return;
    }
    let Some(table) = cluster.tidb().table(&precheck.table) else { return };
    let mut advisor = Advisor::new(cluster, HealthScope::Table(table.id));
    while advisor.work(SLICE_ITEMS) {
        on_progress();
    }
    precheck.advice = Some(advisor.advice.iter().map(|advice| advice.text(Lang::En)).collect());
}
