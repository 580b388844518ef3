//! `regionscope diagnose` on the files in `tests/plans`: its text, its JSON and its exit status.

use expect_test::expect_file;
use serde_json::{Value, json};
use textwrap::core::display_width;

use crate::shell::regionscope;
use crate::{TESTS, outcome};

const BOTH: &str = "store.json region.json";

struct Answer {
    text: String,
    json: Value,
}

/// Diagnoses in the folder of a case, and returns the full report. The short report, the full one
/// and the JSON must end with the same status.
#[track_caller]
fn diagnose(case: &str, arguments: &str, status: i32) -> Answer {
    let [_, text, json] =
        ["", "--full", "--json"].map(|flag| output(case, &format!("{arguments} {flag}"), status));
    Answer { text, json: serde_json::from_str(&json).unwrap_or_default() }
}

/// The steps that `--cure` prints.
#[track_caller]
fn cure(case: &str, files: &str, cure: &str) -> Answer {
    Answer { text: output(case, &format!("{files} --cure {cure}"), 0), json: Value::Null }
}

#[track_caller]
fn output(case: &str, arguments: &str, status: i32) -> String {
    let (code, text) = on_screen(case, arguments, 1000);
    assert_eq!(code, Some(status), "{arguments}\n{text}");
    text
}

/// The exit status, and the text on a terminal with so many columns.
fn on_screen(case: &str, arguments: &str, columns: usize) -> (Option<i32>, String) {
    let mut diagnose = regionscope("true", &format!("diagnose {arguments}"), "");
    diagnose.current_dir(format!("{TESTS}/plans/{case}")).env("COLUMNS", columns.to_string());
    outcome(&mut diagnose)
}

/// The short report on a terminal of 80 columns.
fn short_report(case: &str, arguments: &str) -> String {
    on_screen(case, arguments, 80).1
}

impl Answer {
    #[track_caller]
    fn says(&self, words: &str) -> &Answer {
        assert!(self.text.contains(words), "{words:?} is not in\n{}", self.text);
        self
    }

    #[track_caller]
    fn omits(&self, words: &str) -> &Answer {
        let all = format!("{}{}", self.text, self.json);
        assert!(!all.contains(words), "{words:?} is in\n{all}");
        self
    }

    #[track_caller]
    fn finding(&self, code: &str) -> &Value {
        let mut findings = self.json["findings"].as_array().expect("it is a list").iter();
        findings.find(|it| it["code"] == code).unwrap_or_else(|| panic!("no {code}\n{}", self.text))
    }
}

#[test]
fn tikv_18440_is_named_and_only_its_tables_are_reset() {
    let answer = diagnose("inside-18440", &format!("{BOTH} tiflash_replica.txt tikv.log"), 1);
    answer.says("Every Region has its majority").says("resolve store address failed");
    assert_eq!((&answer.json["format"], &answer.json["verdict"]), (&json!(1), &json!("degraded")));
    let finding = answer.finding("dead-learner");
    assert_eq!(finding["stores"], json!([503]));
    assert_eq!(finding["tables"], json!(["tpcc.stock", "tpcc.order_line"]));
    assert_eq!(finding["ends_by_itself"], false);
    assert_eq!(finding["incident"], "tikv-18440");
    let commands = finding["commands"].as_array().expect("it is a list").iter();
    let changes: Vec<&str> =
        commands.filter_map(Value::as_str).filter(|it| it.starts_with("ALTER")).collect();
    let expected = [("stock", 0), ("order_line", 0), ("stock", 1), ("order_line", 1)];
    assert_eq!(
        changes,
        expected
            .map(|(table, count)| format!("ALTER TABLE tpcc.{table} SET TIFLASH REPLICA {count};"))
    );
    assert_eq!(answer.finding("address-lookup-fails")["stores"], json!([502]));
}

#[test]
fn a_log_alone_is_explained_and_gets_the_next_command() {
    let answer = diagnose("inside-18440", "tikv.log", 2);
    answer
        .says("PD has no record of store 502")
        .says("pd-ctl region")
        .omits("remove-failed-stores");
    assert_eq!(answer.json["verdict"], "unknown");
    assert_ne!(answer.finding("address-lookup-fails")["commands"], json!([]));
}

#[test]
fn a_stuck_offline_store_gets_its_cause() {
    let answer = diagnose("stuck-offline", &format!("{BOTH} rules.json"), 1);
    answer.says("`isolation-level` zone").says("store cancel-delete");
    assert_eq!(answer.finding("store-offline")["ends_by_itself"], false);
    diagnose("stuck-offline", "store-4.json", 1).omits("Too few").omits("scale-out");
}

#[test]
fn a_failed_recovery_is_not_repeated_on_the_same_release() {
    let files = format!("{BOTH} tiflash_replica.txt show.json");
    let answer = diagnose("repeat-failed-recovery", &files, 1);
    answer.says("The same recovery would fail again");
    assert_eq!(answer.finding("recovery-failed")["fixed_in"], "8.5.2");

    let answer = cure("repeat-failed-recovery", &files, "no-majority:1");
    let [upgrade, again] = ["tiup cluster upgrade", "--auto-detect"].map(|it| answer.text.find(it));
    assert!(upgrade.is_some() && upgrade < again, "{}", answer.text);
}

#[test]
fn a_recovery_adds_the_stores_that_a_placement_policy_needs() {
    let files = format!("{BOTH} tiflash_replica.txt rules.json");
    let answer = diagnose("policy-leaves-one-replica", &files, 1);
    cure("policy-leaves-one-replica", &files, "no-majority:2")
        .says("tiup cluster scale-out")
        .says(r#"zone: "z1""#);
    assert_eq!(answer.json["verdict"], "unavailable");
    // A script that runs `commands` must not give up a store.
    assert!(!answer.finding("no-majority")["commands"].to_string().contains("unsafe"));
}

#[test]
fn a_healthy_cluster_needs_its_stores_and_regions_to_be_called_so() {
    diagnose("restart-or-scale-in", BOTH, 0).says("Healthy").says("Not checked");
    for file in BOTH.split(' ') {
        diagnose("restart-or-scale-in", file, 2).says("needed for a verdict");
    }
    diagnose("restart-or-scale-in", &format!("{BOTH} no-such-file"), 2).says("no-such-file");
    diagnose("restart-or-scale-in", &format!("{BOTH} --lang zh"), 0).says("健康");
}

#[test]
fn a_script_can_ask_before_a_command() {
    let ask = |files: &str, command: &str, status| {
        diagnose("restart-or-scale-in", &format!("{files} --as-saved --before '{command}'"), status)
    };
    let old = diagnose("restart-or-scale-in", &format!("{BOTH} --before 'stop store 1'"), 2);
    assert_eq!(old.json["before"]["answer"], "unknown");
    old.says("--as-saved");
    let answer = ask(BOTH, "restart host 10.0.1.1", 1);
    assert_eq!(answer.json["before"]["answer"], "unsafe");
    assert_eq!(answer.json["before"]["reasons"][0]["regions"].as_array().map(Vec::len), Some(5));
    ask(BOTH, "stop store 1", 0);
    ask(BOTH, "stop store 1,2", 1);
    ask(BOTH, "pd-ctl store delete 1", 0);
    ask(BOTH, "pd-ctl store remove-tombstone", 2).says("display");
    ask(BOTH, "stop store 99", 2).says("99");
    ask("store.json", "stop store 1", 2);
    ask(BOTH, "DROP TABLE t", 64).says("--before");
    diagnose("restart-or-scale-in", "", 64);
    let files = format!("{BOTH} tiflash_replica.txt");
    diagnose(
        "inside-18440",
        &format!("{files} --before 'ALTER TABLE tpcc.stock SET TIFLASH REPLICA 1'"),
        1,
    );
}

#[test]
fn the_example_in_the_manual_is_what_the_program_prints() {
    let recording = "../recorded/in-motion/two-dead-700s.tar.gz";
    for (manual, lang) in [
        (include_str!("../../../../docs/diagnose.md"), "en"),
        (include_str!("../../../../docs/zh/diagnose.md"), "zh"),
    ] {
        let mut examples = manual.split("```").filter_map(|block| block.strip_prefix("text\n"));
        let example = examples.next().expect("the page has an example");
        assert_eq!(examples.next(), None, "a further example needs a check here");
        let printed = short_report("", &format!("{recording} --lang {lang}"));

        let without_spaces = |text: &str| text.split_whitespace().collect::<String>();
        for part in example.split('…').map(without_spaces) {
            assert!(without_spaces(&printed).contains(&part), "{part}\nis not in\n{printed}");
        }
    }
}

#[test]
fn short_reports_are_as_recorded() {
    let mut recorded = String::new();
    for (case, arguments) in [
        ("restart-or-scale-in", BOTH),
        ("restart-or-scale-in", "store.json"),
        ("last-replica-on-tiflash", BOTH),
        ("last-replica-on-tiflash", "store.json region.json --lang zh"),
        ("inside-18440", "."),
        ("stuck-offline", "store.json region.json rules.json"),
        ("repeat-failed-recovery", "."),
    ] {
        let report = short_report(case, arguments);
        recorded += &format!("{case}$ regionscope diagnose {arguments}\n{report}\n");
    }
    expect_file![format!("{TESTS}/plans/short-reports.golden")].assert_eq(&recorded);
}

#[test]
fn one_fault_with_its_consequences_fits_one_screen() {
    for file in [
        "recorded/in-motion/two-dead-700s",
        "recorded/in-motion/stuck-scale-in-720s",
        "reported/store-down",
        "reported/pd-member-down",
        "reported/slow-store",
        "reported/drained-disk",
    ] {
        for lang in ["en", "zh"] {
            let report = short_report("", &format!("../{file}.tar.gz --lang {lang}"));
            assert!(report.contains("\n["), "{file} has no finding:\n{report}");
            // The terminal breaks a command that is too long for one row.
            let rows = report.lines().map(|line| display_width(line).div_ceil(80).max(1));
            assert!(rows.sum::<usize>() <= 24, "{file}:\n{report}");
        }
    }
}
