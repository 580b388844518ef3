//! The stages of a TiFlash replica in a report, and the agreement of `precheck` with `--before`.
//! The ordinary causes are tested in `page/causes/stuck_replicas.rs`.

use cluster_files::{Snapshot, TiflashProgress};
use diagnosis::Report;
use diagnosis::before::Safety;
use diagnosis::findings::Prognosis;
use diagnosis::findings::tiflash::stages::StageState::{self, Done, Stuck, UnderWay, Unknown};
use diagnosis::report::summary::summary;
use diagnosis::report::{json, lines};
use sim::TableId;
use sim::health::Code;
use sim::ids::MINUTE;
use tests::operator::{self, cluster};
use tests::{console, exam};
use tool_output::answer::Precheck;
use view::Lang;

use super::situation::{FIVE, Situation};

/// The files of a cluster in which PD has finished, and TiDB shows AVAILABLE 0.
fn unconfirmed(situation: &Situation, progress_bp: u64) -> Snapshot {
    let mut snapshot = operator::read(&situation.files);
    let progress = TiflashProgress { is_available: false, progress_bp };
    snapshot.tiflash_progress.insert(TableId(45), progress);
    snapshot
}

fn compared_with_itself(snapshot: &Snapshot, minutes: u64) -> Report<'_> {
    let now_ms = snapshot.now_ms.map(|ms| ms - minutes * MINUTE);
    let mut report = exam::report(snapshot);
    report.compare_with_earlier(&Snapshot { now_ms, ..snapshot.clone() });
    report
}

fn states(report: &Report<'_>) -> Vec<StageState> {
    let finding = report.findings.iter().find(|finding| finding.code == Code::TiflashMissing);
    let stages = &finding.expect("the replica is missing").replica_stages[0];
    stages.statuses.iter().map(|status| status.state).collect()
}

fn printed(lines: &[lines::Line]) -> String {
    lines.iter().map(|line| format!("{line}\n")).collect()
}

#[test]
fn where_pd_has_finished_the_report_points_to_tidb_and_tiflash() {
    let situation = Situation::after(FIVE, "wait 1s");
    // Any TiDB server can report a full `PROGRESS`, even if the DDL owner does not reach TiFlash.
    for (progress_bp, first_step) in [(10_000, "ADMIN SHOW DDL JOBS"), (0, "status_address")] {
        let snapshot = unconfirmed(&situation, progress_bp);
        let report = compared_with_itself(&snapshot, 35);
        assert_eq!(states(&report), [Done, Done, Done, Done, Stuck]);

        let finding = &report.findings[0];
        assert_eq!(finding.prognosis, Prognosis::Stays);
        let steps = &finding.cures[0].steps;
        assert!(steps[0].note(Lang::En).contains(first_step), "{steps:?}");
        assert!(steps.iter().any(|step| step.note(Lang::En).contains("status_address")));
        assert!(steps.iter().all(|step| step.command().is_empty()), "{steps:?}");

        let text = printed(&summary(&report)) + &printed(&lines::diagnosis(&report));
        assert!(text.contains("PD has added the TiFlash replicas"), "{text}");
        for blame in ["fewer working", "store limit", "operator show", "Wait until"] {
            assert!(!text.contains(blame), "{blame}: {text}");
        }
    }
}

#[test]
fn a_setting_of_pd_is_not_blamed_where_pd_has_finished() {
    let situation = Situation::after(FIVE, "pd-ctl config set replica-schedule-limit 0");
    let snapshot = unconfirmed(&situation, 10_000);
    for report in [exam::report(&snapshot), compared_with_itself(&snapshot, 35)] {
        let finding = report.findings.iter().find(|finding| finding.code == Code::TiflashMissing);
        let finding = finding.expect("the replica is missing");
        assert_eq!((finding.follows_from, &finding.causes[..]), (None, &[][..]));
    }
}

#[test]
fn only_samples_ten_minutes_apart_show_a_stage_without_a_cause_as_stuck() {
    let snapshot = unconfirmed(&Situation::after(FIVE, "wait 1s"), 10_000);
    let single = exam::report(&snapshot);
    assert_eq!(states(&single)[4], UnderWay);
    assert!(single.findings[0].outlook(Lang::En).contains("within a minute"));
    assert_eq!(states(&compared_with_itself(&snapshot, 9))[4], UnderWay);
    assert_eq!(states(&compared_with_itself(&snapshot, 10))[4], Stuck);
}

#[test]
fn a_missing_file_makes_a_stage_unknown() {
    let asked = || {
        let lines = "pd-ctl config set halt-scheduling true; \
                     ALTER TABLE shop.items SET TIFLASH REPLICA 1; wait 5s";
        Situation::after(FIVE, lines)
    };
    let states_of = |situation: Situation| states(&exam::report(&operator::read(&situation.files)));
    assert_eq!(states_of(asked())[..3], [Done, Done, Stuck]);
    assert_eq!(states_of(asked().without("rules.json"))[..3], [Done, Unknown, Stuck]);
    assert_eq!(states_of(asked().without("region.json")), [Done, Done, Unknown, Unknown, Unknown]);
}

#[test]
fn tables_with_the_same_answer_share_their_stages() {
    let setup = "store 1,2,3 tikv\nstore 6 tiflash\ntable db.a regions 2\ntable db.b regions 3";
    let situation = Situation::after(
        setup,
        "pd-ctl config set halt-scheduling true; ALTER TABLE db.a SET TIFLASH REPLICA 1; \
         ALTER TABLE db.b SET TIFLASH REPLICA 1; wait 5s",
    );
    let snapshot = operator::read(&situation.files);
    let output = json::diagnosis(&exam::report(&snapshot));
    let mut findings = output["findings"].as_array().expect("it is a list").iter();
    let finding = findings.find(|finding| finding["code"] == "tiflash-replica-missing");
    let expected = serde_json::json!([{
        "tables": ["db.a", "db.b"],
        "stuck": "learners",
        "stages": [
            {"stage": "request", "state": "done", "cause": null, "replicas": 1},
            {"stage": "rule", "state": "done", "cause": null},
            {"stage": "learners", "state": "stuck", "cause": "scheduling is halted",
             "regions_done": 0, "regions": 5},
            {"stage": "data", "state": "waiting", "cause": null, "regions_done": 0, "regions": 5},
            {"stage": "available", "state": "waiting", "cause": null, "percent": 0},
        ],
    }]);
    assert_eq!(finding.expect("replicas are missing")["replica_stages"], expected);
    let full = situation.printed();
    assert!(full.contains("3. PD adds learners: stuck (0 of 5 Regions). Scheduling is"), "{full}");
}

#[test]
fn precheck_refuses_a_healthy_table_while_a_setting_would_hold_up_a_change() {
    let mut situation = Situation::after(FIVE, "pd-ctl config set replica-schedule-limit 0");
    assert_eq!(cluster(&situation.run).health("shop.items"), Some(Vec::new()));
    assert_eq!(
        console::type_line(&mut situation.run, "precheck shop.items"),
        "The TiFlash replicas of shop.items should not be changed now: 1 finding\n  \
         A change would never finish: the limit for replica scheduling is 0"
    );
    let statement = "ALTER TABLE shop.items SET TIFLASH REPLICA 1";
    situation.answers(statement, Safety::Unsafe, "would never finish");
}

mod random {
    use diagnosis::facts::table_objections::TableObjection;
    use sim::health::{Diagnosis, HealthIssue};
    use tests::exam::cases::Case;

    use super::*;

    /// `precheck` sees the simulation, and `--before` only the files that its operator saves.
    #[test]
    fn precheck_passes_no_table_to_which_before_objects() {
        const SEEDS: u64 = 120;
        let seeds = seeds::sample(20, SEEDS);
        let (mut passed, mut refused) = (0, 0);
        for seed in seeds.clone() {
            let case = Case::from_seed(seed);
            let mut run = case.run();
            let snapshot = operator::read(&operator::files(&mut run));
            let facts = diagnosis::facts::from_snapshot(&snapshot);
            let diagnosis = Diagnosis::from_facts(&facts);

            for table in cluster(&run).tidb().tables() {
                let mut objections =
                    TableObjection::all(&snapshot, &facts, &diagnosis, &[table.id]);
                // `--before` ignores running operators, since a real cluster always has some.
                objections.retain(|objection| {
                    use HealthIssue::OperatorUnderWay;
                    !matches!(objection, TableObjection::Unhealthy(OperatorUnderWay { .. }))
                });
                let precheck = Precheck::new(cluster(&run), &table.name, Lang::En);
                if precheck.expect("the table exists").healthy {
                    assert_eq!(objections, [], "{}: {}", case.name, table.name);
                    passed += 1;
                } else if !objections.is_empty() {
                    refused += 1;
                }
            }
        }
        if seeds::include_all(&seeds, SEEDS) {
            assert!(passed >= 20 && refused >= 20, "{passed} passed, {refused} were refused");
        }
    }
}
