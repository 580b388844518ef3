//! Replays one unsafe recovery case: fake stores send heartbeats in turn, and carry out at once the
//! plans that PD's controller answers with.

use sim::sorted::SortedMap;

use sim::event::{EventLog, RecoveryStage};
use sim::message::PeerReport;
use sim::pd::records::stores::{IdAllocator, StoreRecord, StoreTable};
use sim::pd::unsafe_recovery::{RecoveryEnv, RecoveryRequest, UnsafeRecovery};
use sim::release::{LearnersOnDemotion, OrphanedPeers};
use sim::store::StoreMeta;
use sim::{EventKind, Millis, RecoveryOptions, ReleaseBehaviors, StoreId};

use super::case::{Case, CaseReport, ScriptStep, Variant};
use super::difference::{self, Difference, Plans};
use super::fake_stores::{FakeStores, members};
use super::{CaseStatus, format};

/// More heartbeats than any recovery of a case needs.
const HEARTBEATS_MAX: usize = 1_000;

/// A fault to inject into a replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InjectedFault {
    None,
    /// The first time it is asked, the store does not become force leader.
    NoForceLeaderAtFirst(StoreId),
}

/// The course of one replay.
struct CaseReplay {
    stages: Vec<RecoveryStage>,
    /// The plans of each stage, by store.
    plans: Vec<(RecoveryStage, Plans)>,
    fake_stores: FakeStores,
}

/// Replays the case, the case with its fault if it has one, and its variants. Returns the name and
/// status of each replay.
pub(super) fn all_runs(case: &Case) -> Vec<(String, CaseStatus)> {
    // The stores of a case carry out whatever PD lists.
    let learners_on_demotion = LearnersOnDemotion::Remove;
    let behaviors = ReleaseBehaviors { learners_on_demotion, ..case.release.0.behaviors() };
    let failed = failed_stores(case);
    let idle = UnsafeRecovery::new(sim::BehaviorReader::new(behaviors));
    if let Err(refusal) = idle.check_start(Millis::ZERO, &store_table(case), request(case, &failed))
    {
        let got = vec![format!("refused: {refusal}")];
        let expected = vec!["it is accepted".to_owned()];
        let difference = Difference { place: "the command".to_owned(), expected, got };
        return vec![(case.name.clone(), CaseStatus::Failed(vec![difference]))];
    }

    let plain = run(case, behaviors, InjectedFault::None);
    let mut runs = vec![(case.name.clone(), status(differences(case, &plain)))];
    if let Some(status) = faulty_run(case, behaviors) {
        runs.push((format!("{}/script", case.name), status));
    }
    for variant in &case.variants_derived_not_in_test {
        let run = run(case, variant_behaviors(variant, behaviors), InjectedFault::None);
        let name = format!("{}/{}", case.name, variant.variant);
        runs.push((name, status(variant_differences(variant, &run))));
    }
    runs
}

fn status(differences: Vec<Difference>) -> CaseStatus {
    if differences.is_empty() { CaseStatus::Passed } else { CaseStatus::Failed(differences) }
}

/// Replays the case with one store that does not become force leader when first asked. `None` if
/// the case describes no such run, by a script or by the stages that must then follow.
fn faulty_run(case: &Case, behaviors: ReleaseBehaviors) -> Option<CaseStatus> {
    let stages = case.expected.stages_with_fault();
    if stages.is_none() && case.script.is_empty() {
        return None;
    }

    // A script names the store; without one it is the last.
    let faulty_store = if case.script.is_empty() {
        case.initial_reports.keys().next_back().map(|store| StoreId(*store))
    } else {
        case.script.iter().find_map(ScriptStep::store_that_does_not_lead)
    };
    let Some(store) = faulty_store else {
        return Some(CaseStatus::Skipped(
            "no step says `store N does not become force leader`".into(),
        ));
    };

    let got = run(case, behaviors, InjectedFault::NoForceLeaderAtFirst(store)).stages;
    let scripted = || {
        let steps = case.script.iter().filter_map(|step| step.expect_stage.map(|stage| stage.0));
        std::iter::once(RecoveryStage::CollectReport).chain(steps).collect()
    };
    let expected: Vec<RecoveryStage> = stages.unwrap_or_else(scripted);
    // PD's test stops before the end.
    let beginning = got.get(..expected.len()).unwrap_or(&got);
    let place = format!("stages when store {store} does not lead at first");
    Some(status(difference::stages(&place, &expected, beginning).into_iter().collect()))
}

/// The behaviors of a variant. Its name lists its fixes by pull request, or starts with "both".
fn variant_behaviors(variant: &Variant, fixed: ReleaseBehaviors) -> ReleaseBehaviors {
    let has = |fix: &str| variant.variant.contains(fix) || variant.variant.starts_with("both");
    let learners_on_demotion =
        if has("#18760") { LearnersOnDemotion::Remove } else { LearnersOnDemotion::Keep };
    let orphaned_peers = if has("#9554") { OrphanedPeers::List } else { OrphanedPeers::Ignore };
    ReleaseBehaviors { learners_on_demotion, orphaned_peers, ..fixed }
}

/// Runs the case's recovery to its end, and records its stages and plans.
fn run(case: &Case, behaviors: ReleaseBehaviors, mut fault: InjectedFault) -> CaseReplay {
    let mut stores = store_table(case);
    let mut ids = IdAllocator::starting_at(1);
    let mut events = EventLog::default();
    let mut recovery = start(case, behaviors, &mut stores, &mut events);
    let learners = behaviors.learners_on_demotion;
    let mut fake_stores = FakeStores::new(initial_reports(case), recovery.step(), learners);
    let mut plans = Vec::new();

    let turns = fake_stores.stores().into_iter().cycle().take(HEARTBEATS_MAX);
    for store in turns {
        if !recovery.stage().is_running() {
            break;
        }
        let step = recovery.step();
        let env = RecoveryEnv { stores: &stores, ids: &mut ids, events: &mut events };
        let report = fake_stores.report(store).cloned();
        let (plan, _) = recovery.on_store_heartbeat(Millis::ZERO, store, report, env);
        // This report has completed a round.
        if recovery.step() != step && !recovery.plans().is_empty() {
            plans.push((recovery.stage(), recovery.plans().clone()));
        }

        let Some(plan) = plan else { continue };
        fake_stores.carry_out(store, &plan);
        if fault == InjectedFault::NoForceLeaderAtFirst(store) && plan.force_leader.is_some() {
            fake_stores.exit_force_leader(store);
            fault = InjectedFault::None;
        }
    }
    CaseReplay { stages: stages(&events), plans, fake_stores }
}

/// A controller on which the case's command has been started.
fn start(
    case: &Case,
    behaviors: ReleaseBehaviors,
    stores: &mut StoreTable,
    events: &mut EventLog,
) -> UnsafeRecovery {
    let failed = failed_stores(case);
    let mut recovery = UnsafeRecovery::new(sim::BehaviorReader::new(behaviors));
    recovery.start(Millis::ZERO, stores, request(case, &failed), None, events);
    recovery
}

fn request<'a>(case: &Case, failed: &'a [StoreId]) -> RecoveryRequest<'a> {
    RecoveryRequest {
        failed,
        auto_detect: case.command.auto_detect,
        timeout_s: case.command.timeout_s,
        options: RecoveryOptions::default(),
    }
}

fn failed_stores(case: &Case) -> Vec<StoreId> {
    case.command.failed_stores.iter().copied().map(StoreId).collect()
}

/// PD's records of the case's stores. One without a heartbeat counts as disconnected.
fn store_table(case: &Case) -> StoreTable {
    let record = |store: &super::case::CaseStore| StoreRecord {
        meta: StoreMeta {
            id: StoreId(store.id),
            engine: store.engine(),
            address: format!("10.0.0.{}:20160", store.id),
            labels: SortedMap::new(),
        },
        state: store.state(),
        preparing: false,
        started: Millis::ZERO,
        physically_destroyed: store.physically_destroyed,
        down_after_ms: sim::store::DOWN_AFTER,
        last_heartbeat: store.last_heartbeat(),
        region_count: 0,
        space: Default::default(),
        weights: Default::default(),
        last_event: None,
    };
    case.stores.iter().map(|store| (StoreId(store.id), record(store))).collect()
}

fn initial_reports(case: &Case) -> SortedMap<StoreId, Vec<PeerReport>> {
    let reports = case.initial_reports.iter();
    reports.map(|(store, reports)| (StoreId(*store), peer_reports(reports))).collect()
}

fn peer_reports(reports: &[CaseReport]) -> Vec<PeerReport> {
    reports.iter().map(CaseReport::report).collect()
}

fn stages(events: &EventLog) -> Vec<RecoveryStage> {
    let mut stages = Vec::new();
    for event in events.all() {
        if let EventKind::RecoveryStage { stage, .. } = event.kind {
            stages.push(stage);
        }
    }
    stages
}

/// Compares a replay with the case's expected stages, plans and final reports.
fn differences(case: &Case, run: &CaseReplay) -> Vec<Difference> {
    let mut differences: Vec<Difference> = Vec::new();
    differences.extend(difference::stages("stages", &case.expected.stages(), &run.stages));
    differences.extend(difference::plans(&case.expected.plans(), &run.plans));
    for (store, expected) in &case.expected.final_reports {
        let report = run.fake_stores.report(StoreId(*store));
        let got = report.map_or(&[][..], |report| &report.peer_reports);
        differences.extend(difference::reports(StoreId(*store), &peer_reports(expected), got));
    }
    differences
}

/// Compares a replay with a variant's expected stages, demotions and final members.
fn variant_differences(variant: &Variant, run: &CaseReplay) -> Vec<Difference> {
    let mut differences: Vec<Difference> = Vec::new();
    differences.extend(difference::stages("stages", &variant.stages(), &run.stages));

    let plans = run.plans.iter().flat_map(|(_, plans)| plans.values());
    let got = plans.flat_map(|plan| plan.demotes.iter().map(format::demote)).collect();
    let expected = variant.demotes().iter().map(format::demote).collect();
    differences.extend(difference::lines("demotions", expected, got));

    for (region, peers) in variant.final_peers() {
        let got = members(&run.fake_stores, region);
        let got = got.map(|got| format::peers(&got)).into_iter().collect();
        let place = format!("members of region {region} in the end");
        differences.extend(difference::lines(place, vec![format::peers(&peers)], got));
    }
    differences
}
