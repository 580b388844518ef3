//! Finds *advice* for a simulated cluster: commands that have cured one part of a copy. One
//! *attempt* assumes that stopped stores can be started again, and a second that they are lost.

use ::commands::Request;
use sim::health::HealthScope;
use sim::{Cluster, Command, Replay, StoreId};

use super::attempt::CureAttempt;
use super::goal::CureGoal;
use super::{Ending, PlayableCure, StoppedStores};

/// The steps that made a copy of the cluster reach a [`CureGoal`], and their cost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The commands and waits; empty if time alone helps. Typing a command takes a second, which is
    /// not part of any wait.
    pub steps: Vec<Request>,
    /// The name with which the steps' TiUP commands are displayed: see [`Cluster::name`].
    pub cluster_name: Option<String>,
    /// The cures that the steps carry out.
    pub cures: Vec<PlayableCure>,
    /// How long it took until the goal was reached, in simulated milliseconds.
    pub takes_ms: u64,
    /// The stores that can never return afterwards.
    pub gives_up: Vec<StoreId>,
    /// Those of them whose data it takes for lost. The others ran, and were being scaled in.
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
        Advisor::with_repairs(cluster, CureGoal::new(cluster, scope), Vec::new())
    }

    /// Like [`Advisor::new`], for a caller that knows the faults. Its `repairs` are tried first,
    /// and the cures of the diagnosis only for what they leave broken. Without a `goal`, there is
    /// nothing to try.
    pub fn with_repairs(
        cluster: &Cluster,
        goal: Option<CureGoal>,
        repairs: Vec<PlayableCure>,
    ) -> Advisor {
        let replay = Replay::from_cluster(cluster);
        // A stopped store may be lost or not, unless its disk is gone or it was replaced already.
        let is_loss_possible = cluster.stores().any(|store| {
            let is_replaced = cluster.replaced_stores().any(|id| id == store.id());
            !store.has_process() && !store.has_lost_disk() && !is_replaced
        });
        let attempt = goal.map(|goal| {
            CureAttempt::new(replay.clone(), goal, StoppedStores::Return).starting_with(repairs)
        });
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
        let goal = attempt.goal;
        self.attempt = None;
        if is_first && self.is_loss_possible && self.advice.iter().all(Advice::starts_stores) {
            self.attempt = Some(CureAttempt::new(self.replay.clone(), goal, StoppedStores::Lost));
        }
        self.has_more_to_try()
    }
}
