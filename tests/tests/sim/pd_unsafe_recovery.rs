//! The model of unsafe recovery agrees with the recordings of PD in `recorded/`, and with our own
//! cases in `cases/`.

use std::fs;

use sim_checks::conform::{CaseStatus, conform};
use tests::cases::{assert_all_pass, assert_stated, recorded};
use tests::project::root;

#[test]
fn every_recorded_recovery_ends_as_in_the_pd_of_its_release() {
    let passed =
        ["recoveries_8.5.7", "recoveries_8.5.2"].map(|name| assert_all_pass(&recorded(name)));
    assert_eq!(passed, [300, 100]);
    let files = ["FIDELITY.md", "crates/text/en/health.ftl", "crates/text/zh-CN/health.ftl"];
    assert_stated(passed.iter().sum(), &files);
}

#[test]
fn the_rules_hold_where_they_meet() {
    let text =
        fs::read_to_string(root().join("tests/cases/recovery_rules.json")).expect("it is here");
    assert_eq!(assert_all_pass(&text), 25, "22 cases, a script and two variants");
}

#[test]
fn cases_of_tikv_are_accepted_and_name_the_test_that_has_them() {
    let text = r#"{"meta": {}, "unsafe_recovery_cases": [
        {"name": "test_force_leader_three_nodes", "setup": {}},
        {"name": "test_unsafe_recovery_apply_before_persist"}],
        "raft_client_and_resolver_cases": [{"name": "test_tombstone_block_list"}]}"#;
    let outcomes = conform(text).expect("it is such a file");
    let places = [
        "tests/tests/sim/tikv_force_leader.rs",
        "raft 0.7.0",
        "tests/tests/sim/tikv_raft_client.rs",
    ];
    assert_eq!(outcomes.len(), places.len());
    for (outcome, place) in outcomes.iter().zip(places) {
        let CaseStatus::Skipped(why) = &outcome.status else { panic!("{outcome:?}") };
        assert!(why.contains(place), "{outcome:?}");
        let test = format!("#[test]\nfn {}()", outcome.name);
        let source = fs::read_to_string(root().join(place)).unwrap_or_default();
        assert_eq!(source.contains(&test), place.ends_with(".rs"), "{place}: {test}");
    }
}

/// One case of region 1 with voters on 1, 2 and 3; `with` changes the text.
fn changed(with: impl Fn(&str) -> String) -> String {
    let text = r#"{"cases": [{"name": "a", "kind": "end_to_end",
"stores": [{"id": 1, "engine": "tikv"}, {"id": 2, "engine": "tikv"}, {"id": 3, "engine": "tikv"}],
"command": {"failed_stores": [2, 3]},
"initial_reports": {"1": [{"region_id": 7, "start_key": "", "end_key": "", "peers": [
{"id": 11, "store_id": 1}, {"id": 12, "store_id": 2}, {"id": 13, "store_id": 3}],
"raft": {"term": 1, "last_index": 10, "commit": 10}}]},
"expected": {"stage_sequence": ["CollectReport", "ForceLeader", "DemoteFailedVoter", "Finished"],
"plans_by_stage": [
{"stage": "ForceLeader", "store_plans": {"1": {"force_leader":
{"failed_stores": [3, 2], "enter_force_leaders": [7]}}}},
{"stage": "DemoteFailedVoter", "store_plans": {"1": {"demotes": [{"region_id": 7,
"failed_voters": [{"id": 12, "store_id": 2}, {"id": 13, "store_id": 3}]}]}}}],
"final_reports": {}}}]}"#;
    let new = with(text);
    assert!(new != text || new == with(&new), "the change takes effect");
    new
}

fn differences(text: &str) -> String {
    let outcomes = conform(text).expect("a file of cases");
    match &outcomes[0].status {
        CaseStatus::Failed(all) => all.iter().map(|d| format!("{d}\n")).collect(),
        CaseStatus::Passed | CaseStatus::Skipped(_) => String::new(),
    }
}

#[test]
fn a_difference_is_reported_by_stage_and_store_in_words() {
    assert_eq!(differences(&changed(str::to_owned)), "");
    let other_plan = changed(|text| text.replace(r#"{"id": 13, "store_id": 3}]}]}}}]"#, "]}]}}}]"));
    let other_plan = other_plan.replace(r#""store_id": 2}, ]}"#, r#""store_id": 2}]}"#);
    assert_eq!(
        differences(&other_plan),
        "DemoteFailedVoter, plan for store 1\n\
        \x20 expected  region 7 demotes peers { id:12 store_id:2 }\n\
        \x20 got       region 7 demotes peers { id:12 store_id:2 }, { id:13 store_id:3 }\n"
    );
    let other_stages = changed(|text| text.replace(r#""DemoteFailedVoter", "Fin"#, r#""Fin"#));
    assert_eq!(
        differences(&other_stages),
        "stages\n\
        \x20 expected  CollectReport, ForceLeader, Finished\n\
        \x20 got       CollectReport, ForceLeader, DemoteFailedVoter, Finished\n"
    );
    let other_end =
        changed(|text| text.replace(r#""final_reports": {}"#, r#""final_reports": {"2": []}"#));
    assert_eq!(differences(&other_end), "", "store 2 reports nothing, as expected");
    let refused = changed(|text| text.replace("[2, 3]}", "[4]}"));
    assert_eq!(
        differences(&refused),
        "the command\n\
        \x20 expected  it is accepted\n\
        \x20 got       refused: Failed! [500] \"[PD:unsaferecovery:ErrUnsafeRecoveryInvalidInput]\
         invalid input store 4 doesn't exist\"\n"
    );
}

#[test]
fn bad_input_is_reported_with_its_line_and_what_was_expected() {
    let error = |from: &str, to: &str| {
        let text = changed(|text| text.replacen(from, to, 1));
        conform(&text).expect_err("it is not in the form").to_string()
    };
    assert_eq!(error(r#""cases""#, r#""case""#), "missing field `cases` at line 13 column 23");
    assert_eq!(error(r#""kind": "end_to_end","#, ""), "missing field `kind` at line 13 column 21");
    let stage = error(r#""Finished""#, r#""Done""#);
    assert!(stage.starts_with("`Done` is no stage; those are Idle, CollectReport, "), "{stage}");
    assert!(stage.contains(" at line 7 "), "{stage}");
    let kind = error("end_to_end", "unity");
    assert!(kind.contains("expected one of `end_to_end`, `scripted`, `unit` at line 1"), "{kind}");
    let engine = error("tikv", "TiKV");
    assert!(engine.contains("expected `tikv` or `tiflash` at line 2"), "{engine}");
    let term = error(r#""term": 1"#, r#""term": "one""#);
    assert!(term.contains("invalid type: string \"one\", expected u64 at line 6"), "{term}");
    let slip = error(r#""term": 1"#, r#""aplied": 9, "term": 1"#);
    let names = "expected one of `term`, `last_index`, `commit`, `applied` at line 6";
    assert!(slip.contains("unknown field `aplied`") && slip.contains(names), "{slip}");
    let member = error(r#""store_id": 2"#, r#""stoer_id": 2"#);
    assert!(member.contains("unknown field `stoer_id`"), "{member}");
    let cut = error("\"Finished\"", "");
    assert!(cut.contains("at line 7"), "{cut}");
    let range = error(r#""start_key": "", "end_key": """#, r#""start_key": "m", "end_key": "a""#);
    assert!(range.contains("region 7 begins at \"m\" and ends at \"a\""), "{range}");
    let key = error(r#""start_key": """#, r#""start_key": "hex:7""#);
    assert!(key.contains("hex:7 is not hexadecimal"), "{key}");
}
