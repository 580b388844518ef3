//! What differs between releases: each knob alone, turned in an old or a new release, changes what
//! the controller does.

use super::*;
use crate::base::release::{
    LeaderChoice, PlanResend, RecoveryAbort, ReleaseBehaviors, ShowWords, TiflashReports,
};

fn pd_with(behaviors: ReleaseBehaviors, tikv: &[u64], tiflash: &[u64]) -> TestPd {
    let mut pd = TestPd::new(Release::V8_5_8, tikv, tiflash);
    pd.recovery = UnsafeRecovery::new(crate::base::behavior_reader::BehaviorReader::new(behaviors));
    pd
}

#[test]
fn leader_choice_whether_what_is_applied_counts() {
    let chosen = |leader_choice| {
        let behaviors = ReleaseBehaviors { leader_choice, ..Release::V7_5_0.behaviors() };
        let mut pd = pd_with(behaviors, &[1, 2, 3, 4, 5], &[]);
        pd.start(&[3, 4, 5], None);
        let region = peer(7, ALL, &[1, 2, 3, 4, 5], &[]);
        pd.report(1, &[PeerReport { last_index: 10, applied: 12, ..region.clone() }]);
        pd.report(2, &[PeerReport { last_index: 11, applied: 11, ..region }]);
        let leads = |plan: &RecoveryPlan| {
            plan.force_leader.as_ref().is_some_and(|plan| !plan.enter_force_leaders.is_empty())
        };
        let plans = pd.recovery.plans().iter();
        let led = plans.filter(|(_, plan)| leads(plan)).map(|(store, _)| *store).next();
        let led = led.expect("the region has lost its quorum");
        // What the operator is shown.
        let shown = pd.recovery.show(pd.now);
        let shown_for = shown.iter().flat_map(|entry| entry.actions.get(&led)).flatten();
        (led.0, shown_for.cloned().collect::<Vec<String>>().join("; "))
    };
    let (old, shown_old) = chosen(LeaderChoice::Log);
    let (new, shown_new) = chosen(LeaderChoice::AppliedToo);
    assert_eq!((old, new), (2, 1));
    for shown in [shown_old, shown_new] {
        assert!(shown.contains("force leader on regions: 7"), "{shown}");
    }
}

#[test]
fn tiflash_reports_whether_a_last_learner_is_seen() {
    let end = |tiflash_reports| {
        let behaviors = ReleaseBehaviors { tiflash_reports, ..Release::Before6_1_0.behaviors() };
        let mut pd = pd_with(behaviors, &[1, 2], &[4]);
        pd.start(&[1], None);
        let learner = peer(7, ALL, &[1], &[4]);
        pd.report(4, &[learner]);
        pd.report(2, &[]);
        pd.report(4, &[]);
        pd.report(2, &[]);
        pd.stages()
    };
    // Store 2 never reports the new Region, so PD plans it again.
    let skipped = [Stage::CollectReport, Stage::CreateEmptyRegion, Stage::CreateEmptyRegion];
    assert_eq!(end(TiflashReports::Skipped), skipped);
    let seen = [Stage::CollectReport, Stage::TombstoneTiFlashLearner, Stage::CreateEmptyRegion];
    assert_eq!(end(TiflashReports::Collected), seen);
}

#[test]
fn failed_stores_from_which_peers_are_listed() {
    let listed = |failed_stores_from| {
        let behaviors = ReleaseBehaviors { failed_stores_from, ..Release::V8_5_8.behaviors() };
        let mut pd = pd_with(behaviors, &[1], &[]);
        pd.auto_detect();
        pd.report(1, &[peer(7, ALL, &[1, 2, 3], &[8])]);
        let plan = pd.recovery.plans()[&StoreId(1)].force_leader.clone();
        plan.expect("a force leader").failed_stores
    };
    assert_eq!(listed(FailedStoresFrom::Voters), ids(&[2, 3]));
    assert_eq!(listed(FailedStoresFrom::AllPeers), ids(&[2, 3, 8]));

    let behaviors = ReleaseBehaviors {
        failed_stores_from: FailedStoresFrom::Command,
        ..Release::V6_5_0.behaviors()
    };
    let old = pd_with(behaviors, &[1], &[]);
    let request = RecoveryRequest { auto_detect: true, ..RecoveryRequest::default() };
    let answer = old.recovery.check_start(old.now, &old.stores, request);
    assert_eq!(answer.map_err(|no| no.to_string()), Err("unknown flag: --auto-detect".to_owned()));
}

#[test]
fn online_recovery_whether_pd_ctl_knows_the_command() {
    let behaviors =
        ReleaseBehaviors { online_recovery: OnlineRecovery::Absent, ..Release::V8_5_8.behaviors() };
    let pd = pd_with(behaviors, &[1, 2], &[]);
    assert_eq!(pd.check(&[2]), Err(Refusal::NoOnlineRecovery));
    assert_eq!(pd.recovery.check_abort(), Err(Refusal::NoOnlineRecovery));
    let answer = pd.recovery.check_online().map_err(|no| no.to_string());
    assert_eq!(answer, Err("unknown command \"unsafe\" for \"pd-ctl\"".to_owned()));
    // 5.3 to 6.0: `tools/pd-ctl/pdctl/command/unsafe_command.go` is there.
    let pd = pd_with(Release::V5_4_3.behaviors(), &[1, 2], &[]);
    assert_eq!(pd.check(&[2]), Err(Refusal::RecoveryNotModelled));
}

#[test]
fn plan_resend_how_long_pd_waits_for_a_report() {
    let waits = |plan_resend: PlanResend| {
        let behaviors = ReleaseBehaviors { plan_resend, ..Release::V8_5_2.behaviors() };
        let mut pd = pd_with(behaviors, &[1, 2], &[]);
        pd.start(&[2], None);
        pd.heartbeat(1);
        let again = |second: &u64| {
            pd.now = Millis(second * SECOND + 1);
            pd.heartbeat(1).is_some()
        };
        (1..).find(again)
    };
    assert_eq!(waits(PlanResend::After40s), Some(40));
    assert_eq!(waits(PlanResend::After60s), Some(60));
}

#[test]
fn recovery_abort_and_the_reports_of_an_earlier_run() {
    let late_report_counts = |recovery_abort| {
        let behaviors = ReleaseBehaviors { recovery_abort, ..Release::V8_5_8.behaviors() };
        let mut pd = pd_with(behaviors, &[1], &[]);
        pd.auto_detect();
        let late = StoreReport { step: pd.recovery.step(), peer_reports: Vec::new() };
        let well = peer(1, ALL, &[1], &[]);
        pd.report(1, std::slice::from_ref(&well));
        assert_eq!(pd.recovery.stage(), Stage::Finished);
        pd.auto_detect();
        pd.send(1, Some(late));
        pd.recovery.stage() != Stage::CollectReport
    };
    assert!(late_report_counts(RecoveryAbort::Absent), "each run counts from one");
    assert!(!late_report_counts(RecoveryAbort::Offered), "no number comes twice");
    let old = pd_with(Release::V8_5_8.behaviors(), &[1], &[]);
    let answer = old.recovery.check_abort().map_err(|no| no.to_string());
    assert_eq!(answer, Err("strconv.ParseUint: parsing \"abort\": invalid syntax".to_owned()));
}

#[test]
fn a_failure_is_explained_only_from_pd_5045_on() {
    for (release, is_explained) in [(Release::Before6_1_0, false), (Release::V6_1_0, true)] {
        let mut pd = pd_with(release.behaviors(), &[1, 2], &[]);
        pd.start(&[2], None);
        let error = crate::pd::unsafe_recovery::error::RecoveryError::FailedStoreHeard(StoreId(2));
        let details = |stage| pd.recovery.describe(stage, Some(&error), pd.now).details.join("\n");

        let trigger = details(Stage::ExitForceLeader);
        assert!(trigger.ends_with("Receive heartbeat from failed store 2"), "{trigger}");
        assert_eq!(trigger.starts_with("triggered by error: "), is_explained);
        assert_eq!(details(Stage::Failed).contains("have not reported"), is_explained);
    }
}

#[test]
fn show_words_of_four_releases() {
    let shown_for = |show_words| {
        let behaviors = ReleaseBehaviors { show_words, ..Release::V8_5_8.behaviors() };
        let mut pd = pd_with(behaviors, &[1, 2, 4], &[]);
        pd.start(&[2, 4], None);
        let region = peer(7, ALL, &[1, 2, 4], &[]);
        pd.report(1, std::slice::from_ref(&region));
        pd.report(1, &[leading(&region)]);
        pd.heartbeat(2);
        pd.report(1, &[]);
        let output = pd.recovery.show(pd.now);
        let lines = |stage: &StageOutput| {
            let details = stage.details.iter().map(|line| format!("  {line}"));
            std::iter::once(stage.info.clone()).chain(details).collect::<Vec<_>>()
        };
        [0, 2, 3, 4].iter().flat_map(|stage: &usize| lines(&output[*stage])).collect::<Vec<_>>()
    };
    assert_eq!(
        shown_for(ShowWords::OneString),
        [
            "Unsafe recovery enters collect report stage: failed stores 2, 4",
            "Unsafe recovery enters demote failed voter stage",
            "Unsafe recovery enters exit force leader stage",
            "  triggered by error: Receive heartbeat from failed store 2",
            "Unsafe recovery failed: Receive heartbeat from failed store 2",
        ]
    );
    assert_eq!(
        shown_for(ShowWords::Details),
        [
            "Unsafe recovery enters collect report stage",
            "  failed stores 2, 4",
            "Unsafe recovery enters demote failed voter stage",
            "Unsafe recovery enters exit force leader stage",
            "  triggered by error: Receive heartbeat from failed store 2",
            "Unsafe recovery failed: Receive heartbeat from failed store 2",
        ]
    );
    assert_eq!(
        shown_for(ShowWords::Capitals),
        [
            "Unsafe recovery enters collect report stage",
            "  Failed stores 2, 4",
            "Unsafe recovery enters demote Failed voter stage",
            "Unsafe recovery enters exit force leader stage",
            "  triggered by error: Receive heartbeat from Failed store 2",
            "Unsafe recovery Failed: Receive heartbeat from Failed store 2",
        ]
    );
    let mut with_created = shown_for(ShowWords::Capitals);
    with_created.push("  no newly created empty regions".to_owned());
    assert_eq!(shown_for(ShowWords::CreatedRegions), with_created);
}
