//! The last check of every cure, whichever finding or plan it comes from. Its rules are:
//!
//! - Every step has a subject: none acts on an empty list of stores, nodes or tables.
//! - Without the list of stores, no cure gives up a store or deletes a Region.
//! - No step starts a store that was given up, since the report says that it must stay stopped.
//! - No step adds TiFlash to a disaggregated cluster, whose nodes need settings that no file has.
//! - No step asks for TiUP's list of nodes if the files already have its answer.
//! - A cure that relies on PD's scheduling first makes sure that no setting prevents it.

use std::collections::BTreeSet;
use std::ops::Deref;

use cluster_snapshot::Snapshot;
use cluster_snapshot::topology::TiupNode;
use sim::StoreId;
use sim::health::Facts;
use sim::store::{Engine, StoreStatus};
use text::Lang;

use super::checks::StepCheck;
use super::commands::PlannedCommand;
use super::deploy::DeployTask;
use super::drafts::CureDraft;
use super::settings::SchedulingSetting;
use super::waits::StepWait;
use crate::facts::given_up::GivenUpStores;
use crate::facts::tiup_nodes;

/// One way to end a finding: a draft that has passed [`Cure::check`]. It has at least one step. Its
/// fields can be read, but not changed, so no later code can undo the check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cure(CureDraft);

/// Why a draft is not offered as a cure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CureRefusal {
    /// It has no steps, apart from those that the files already answer.
    NothingToDo,
    /// One of its steps names nothing to act on.
    NoSubject,
    /// It removes a store or a Region, and the files do not show which stores are alive.
    StoresUnknown,
    /// It cannot do without starting a store that was given up.
    StartsGivenUpStore,
    /// It adds a TiFlash node, which would have to be a write node.
    NeedsWriteNode,
}

/// A cure that is not offered. It keeps its number, so that no other cure answers to that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WithheldCure {
    pub number: usize,
    pub refusal: CureRefusal,
}

impl Deref for Cure {
    type Target = CureDraft;

    fn deref(&self) -> &CureDraft {
        &self.0
    }
}

impl Cure {
    /// Makes a draft follow the rules of this module. Checking the result again changes nothing.
    ///
    /// # Errors
    /// The rule that the draft cannot follow.
    pub fn check(
        draft: CureDraft,
        snapshot: &Snapshot,
        facts: &Facts<'_>,
    ) -> Result<Cure, CureRefusal> {
        let mut steps = draft.steps;
        if !steps.iter().all(PlannedCommand::has_subject) {
            return Err(CureRefusal::NoSubject);
        }
        let deletes_region = |step: &_| matches!(step, PlannedCommand::ForgetRegion { .. });
        let removes = steps.iter().any(|step| removes_stores(step) || deletes_region(step));
        if removes && !facts.knows_stores {
            return Err(CureRefusal::StoresUnknown);
        }
        if steps.iter().any(adds_tiflash) && is_disaggregated(snapshot) {
            return Err(CureRefusal::NeedsWriteNode);
        }
        steps.retain(|step| !is_answered(snapshot, step));
        if steps.is_empty() {
            return Err(CureRefusal::NothingToDo);
        }

        let given_up = GivenUpStores::new(snapshot, facts.recovery.as_ref()).certain;
        let steps = allow_scheduling(facts, keep_stopped(snapshot, &given_up, steps)?);
        Ok(Cure(CureDraft { steps, ..draft }))
    }
}

impl CureRefusal {
    /// Tells the operator why a cure is missing; `None` if nothing of use was withheld.
    pub fn text(self, lang: Lang) -> Option<&'static str> {
        match self {
            CureRefusal::NothingToDo => None,
            CureRefusal::NoSubject => Some(lang.text("cause-withheld-without-subject")),
            CureRefusal::StoresUnknown => Some(lang.text("cause-withheld-without-stores")),
            CureRefusal::StartsGivenUpStore => Some(lang.text("cause-withheld-start")),
            CureRefusal::NeedsWriteNode => Some(lang.text("cause-withheld-write-node")),
        }
    }
}

fn adds_tiflash(step: &PlannedCommand) -> bool {
    if let PlannedCommand::DescribeStores(stores) = step {
        return stores.iter().any(|store| store.engine == Engine::TiFlash);
    }
    matches!(step.task(), Some(DeployTask::ScaleOut(Engine::TiFlash, _)))
}

/// Whether TiFlash runs as write nodes and compute nodes, which cannot be mixed with ordinary ones.
/// Tombstones count only if no other TiFlash store is left, since a cluster may have been migrated.
fn is_disaggregated(snapshot: &Snapshot) -> bool {
    let tiflash = snapshot.stores.values().filter(|store| store.meta.engine == Engine::TiFlash);
    let (removed, in_service): (Vec<_>, Vec<_>) =
        tiflash.partition(|store| store.status == Some(StoreStatus::Tombstone));
    let stores = if in_service.is_empty() { removed } else { in_service };
    stores.iter().any(|store| store.is_compute || !store.meta.label("engine_role").is_empty())
}

/// Whether a step only shows TiUP's nodes, and the files have that list. The look for dead machines
/// is settled only if every node in it is Up.
fn is_answered(snapshot: &Snapshot, step: &PlannedCommand) -> bool {
    let Some(task @ (DeployTask::Display | DeployTask::CheckTopology)) = step.task() else {
        return false;
    };
    tiup_nodes::lists_all_nodes(snapshot)
        && (*task == DeployTask::Display || snapshot.topology.nodes.values().all(TiupNode::is_up))
}

/// Takes the `given_up` stores out of each step that starts stores or waits for them.
fn keep_stopped(
    snapshot: &Snapshot,
    given_up: &BTreeSet<StoreId>,
    steps: Vec<PlannedCommand>,
) -> Result<Vec<PlannedCommand>, CureRefusal> {
    // A command for all nodes cannot leave a store out. PD refuses a Tombstone, but no other store.
    let could_rejoin = |id: &StoreId| {
        snapshot.stores.get(id).is_some_and(|store| {
            store.status != Some(StoreStatus::Tombstone) && snapshot.may_have_node(store)
        })
    };
    let mut deployed: Vec<StoreId> = given_up.iter().copied().filter(could_rejoin).collect();
    for task in steps.iter().filter_map(PlannedCommand::task) {
        if let DeployTask::Remove { stores, .. } = task {
            deployed.retain(|id| !stores.contains(id));
        }
        if matches!(task, DeployTask::RestartAll | DeployTask::Upgrade(_)) && !deployed.is_empty() {
            return Err(CureRefusal::StartsGivenUpStore);
        }
    }

    let count = steps.len();
    let kept: Vec<_> =
        steps.into_iter().filter_map(|step| without_stores(snapshot, step, given_up)).collect();
    let has_lost_its_purpose = kept.len() < count && kept.iter().all(PlannedCommand::only_looks);
    if has_lost_its_purpose { Err(CureRefusal::StartsGivenUpStore) } else { Ok(kept) }
}

/// A step that neither starts nor awaits the `excluded` stores; `None` if it has no others.
fn without_stores(
    snapshot: &Snapshot,
    mut step: PlannedCommand,
    excluded: &BTreeSet<StoreId>,
) -> Option<PlannedCommand> {
    let Some(stores) = stores_to_run(&mut step) else { return Some(step) };
    if !stores.iter().any(|id| excluded.contains(id)) {
        return Some(step);
    }
    stores.retain(|id| !excluded.contains(id));
    if stores.is_empty() {
        return None;
    }
    if let PlannedCommand::Await(StepWait::Majority(_, shortages)) = &mut step {
        for shortage in shortages.iter_mut() {
            shortage.dead.retain(|id| !excluded.contains(id));
            shortage.missing = shortage.missing.min(shortage.dead.len());
        }
        shortages.retain(|shortage| shortage.missing > 0);
    }
    // A task's command line names its nodes, and has to be written again.
    Some(match step.task() {
        Some(task) => task.clone().into_step(snapshot),
        None => step,
    })
}

/// The stores that a step starts, restarts, or expects to be Up.
fn stores_to_run(step: &mut PlannedCommand) -> Option<&mut Vec<StoreId>> {
    use DeployTask::{Reload, Restart, Start};
    if let PlannedCommand::Await(StepWait::Up(stores) | StepWait::Majority(stores, _)) = step {
        return Some(stores);
    }
    let PlannedCommand::Deploy(deployed) = step else { return None };
    let (Start(stores) | Restart(stores) | Reload(_, stores)) = &mut deployed.task else {
        return None;
    };
    Some(stores)
}

/// Adds the steps that restore the settings which the files show to hold PD back. If the files lack
/// the settings, adds a check instead.
fn allow_scheduling(facts: &Facts<'_>, mut steps: Vec<PlannedCommand>) -> Vec<PlannedCommand> {
    let waits_for_pd = steps
        .iter()
        .any(|step| matches!(step, PlannedCommand::Await(wait) if wait.needs_scheduling()));
    // PD has to replace the replicas of a removed store, even if no step waits for that.
    if !waits_for_pd && !steps.iter().any(removes_stores) {
        return steps;
    }

    let settings = &facts.scheduling;
    let mut added = Vec::new();
    if settings.is_halted == Some(true) {
        added.push(PlannedCommand::SetConfig(SchedulingSetting::Halt));
    }
    if settings.replica_limit == Some(0) {
        added.push(PlannedCommand::SetConfig(SchedulingSetting::ReplicaLimit));
    }
    // A running recovery halts scheduling by design, which would fail the check.
    let are_unknown = settings.is_halted.is_none() || settings.replica_limit.is_none();
    if waits_for_pd && are_unknown && !facts.is_recovering() {
        added.push(StepCheck::Scheduling.into());
    }
    added.retain(|step| !steps.contains(step));

    let position = opening_step_count(&steps);
    steps.splice(position..position, added);
    steps
}

/// How many steps at the beginning of a cure check its premise, and keep its lost nodes stopped.
/// Nothing may come between those.
fn opening_step_count(steps: &[PlannedCommand]) -> usize {
    let is_opening = |step: &PlannedCommand| {
        matches!(step, PlannedCommand::Check(StepCheck::Silent(_) | StepCheck::MembersDown(_)))
            || matches!(
                step.task(),
                Some(DeployTask::StopLost(_) | DeployTask::StopOnHost(_) | DeployTask::FindLost)
            )
    };
    steps.iter().rposition(is_opening).map_or(0, |last| last + 1)
}

/// Whether a step gives up stores, or removes their nodes or their records.
fn removes_stores(step: &PlannedCommand) -> bool {
    step.gives_up_stores()
        || matches!(step, PlannedCommand::RemoveTombstones(_))
        || matches!(step.task(), Some(DeployTask::Remove { stores, .. }) if !stores.is_empty())
}
