//! Turns the [`Repair`]s of an explanation into commands, for the filled button and for the trial
//! behind "What helps".

use commands::{Request, Wait};
use diagnosis::simulated::{Advisor, CureGoal, PlayableCure};
use sim::command::MachineCommand;
use sim::health::{Code, HealthScope};
use sim::ids::SECOND;
use sim::pd::membership::identity::CLUSTER_ID;
use sim::pd::membership::leader::LEASE_MS;
use sim::sorted::StableSort;
use sim::{Cluster, Command, PdCommand, StoreId};

use super::cures::action_for_cure;
use super::quick_action::{self, QuickAction, command_request, pd_recover_requests};
use crate::judgement::{Explanation, Repair, Subject};
use crate::state::flags::StoreFault;
use crate::{ClusterView, Lang};

/// The `--alloc-id` for `pd-recover`, which has to be above every ID in the cluster.
const SAFE_ALLOC_ID: u64 = 100_000_000;

/// Starts the search for what helps a `subject`. It tries the repairs of that subject's
/// explanations first, in the order of the filled button. `scope` is the part that has to become
/// healthy, if the harm lies in one. `view` shows the `cluster` as it is now.
pub fn advisor(
    cluster: &Cluster,
    view: &ClusterView,
    subject: Subject,
    scope: Option<HealthScope>,
) -> Advisor {
    let mut repairs = Explanation::all_repairs(view, subject);
    // The advisor tries by itself what giving stores up would cost.
    repairs.retain(|repair| !repair.gives_up());
    repairs.stable_sort_by_key(|repair| !repair.comes_first());
    bring_each_store_back_once(&mut repairs);
    let cures = repairs.iter().filter_map(|repair| cure(repair, view)).collect();

    let health_goal = scope.and_then(|scope| CureGoal::new(cluster, scope));
    Advisor::with_repairs(cluster, health_goal.or_else(|| finding_goal(view, subject)), cures)
}

/// Removes from each repair the stores that an earlier one starts or resumes. Two harms can share
/// such a store, and the second command for it would be refused.
fn bring_each_store_back_once(repairs: &mut Vec<Repair>) {
    let mut covered = Vec::new();
    repairs.retain_mut(|repair| {
        let (Repair::Start(stores) | Repair::Resume(stores)) = repair else { return true };
        stores.retain(|store| !covered.contains(store));
        covered.extend_from_slice(stores);
        !stores.is_empty()
    });
}

/// The goal for a harm that the health check misses, such as a slow link: the end of the finding
/// that names one of its causes. If no cause has a finding, as with dropped messages, it is the end
/// of the cluster's first finding.
fn finding_goal(view: &ClusterView, subject: Subject) -> Option<CureGoal> {
    let causes = Explanation::gravest(view, subject)?.causes;
    let own_finding = causes.iter().find_map(|cause| view.findings.get(cause.code()));
    let finding = own_finding.or(view.findings.faults.first())?;
    Some(CureGoal::EndsFinding(finding.code))
}

/// The one-click action that carries out a repair.
pub(super) fn action_for_repair(
    repair: &Repair,
    view: &ClusterView,
    lang: Lang,
) -> Option<QuickAction> {
    match repair {
        Repair::Recover => quick_action::unsafe_recovery(view, lang),
        Repair::LowerTiflashReplicas => quick_action::reset_tiflash(view, lang),
        _ => Some(action_for_cure(&cure(repair, view)?, view, lang)),
    }
}

/// A repair that gives nothing up, in the form of the diagnosis's cures. It then gets the same
/// label on the button and in "What helps".
fn cure(repair: &Repair, view: &ClusterView) -> Option<PlayableCure> {
    let machine = |command: MachineCommand| vec![command_request(Command::Machine(command))];
    let requests = match repair {
        Repair::StartPd => vec![command_request(PdCommand::StartPd)],
        Repair::RebuildPd => {
            let command = PdCommand::RebuildPd { cluster_id: CLUSTER_ID, alloc_id: SAFE_ALLOC_ID };
            pd_recover_requests(view, command, None)?
        }
        Repair::RestartPdFromSurvivor => survivor_requests(view)?,
        Repair::Start(stores) => start_requests(stores, view),
        Repair::Resume(stores) => machine(MachineCommand::Resume(stores.clone())),
        Repair::ResumeApply(store) => machine(MachineCommand::ResumeApply(*store)),
        Repair::FreeDisks(stores) => stores
            .iter()
            .flat_map(|&store| machine(MachineCommand::FillDisk { store, percent: 0 }))
            .collect(),
        Repair::SpeedUpDisk(store) => machine(MachineCommand::SlowDisk { store: *store, by_ms: 0 }),
        Repair::Reconnect => quick_action::reconnect(view, Lang::En)?.requests,
        Repair::RestoreLinks(links) => quick_action::heal_requests(view, vec![links.clone()]),
        Repair::AddStores(engine, count) => {
            quick_action::add_stores(view, *engine, *count, Lang::En).requests
        }
        Repair::Recover | Repair::LowerTiflashReplicas => return None,
    };
    // No label depends on the finding of such a cure, only on its commands.
    Some(PlayableCure::from_requests(Code::StoreDown, Vec::new(), requests))
}

fn start_requests(stores: &[StoreId], view: &ClusterView) -> Vec<Request> {
    let mut unmounted = stores.to_vec();
    unmounted.retain(|id| {
        view.matrix.store(*id).is_some_and(|store| store.faults.contains(&StoreFault::Unmounted))
    });

    let mut requests = Vec::new();
    if !unmounted.is_empty() {
        requests.push(command_request(Command::Machine(MachineCommand::MountDisks(unmounted))));
    }
    requests.push(command_request(Command::StartStores(stores.to_vec())));
    requests
}

/// The first method of TiDB's "PD Recover User Guide". The survivor may lack the latest IDs that PD
/// has handed out, so `pd-recover` has to follow.
fn survivor_requests(view: &ClusterView) -> Option<Vec<Request>> {
    let running: Vec<_> = view.pd.running_members().map(|member| member.id).collect();
    let mut requests = Vec::new();
    if !running.is_empty() {
        requests.push(command_request(PdCommand::StopMembers(running)));
    }
    requests.push(command_request(PdCommand::ForceNewPdCluster));
    requests.push(Request::Wait(Wait::For(LEASE_MS + SECOND)));
    requests.extend(pd_recover_requests(view, PdCommand::RecoverPd, None)?);
    Some(requests)
}
