//! The model places replicas as PD 8.5.7 did in the decisions in `recorded/`.

use sim_checks::conform::{CaseStatus, conform};
use tests::cases::{assert_all_pass, assert_stated, recorded};

#[test]
fn replicas_go_where_pd_places_them() {
    let passed = assert_all_pass(&recorded("placement_8.5.7"));
    assert_eq!(passed, 500);
    assert_stated(passed, &["FIDELITY.md"]);
}

#[test]
fn a_decision_that_differs_is_reported_step_by_step() {
    let text = r#"{"cases":[{"name":"a","stores":[
{"id":1,"engine":"tikv","state":"Up","region_size_mb":1},
{"id":2,"engine":"tikv","state":"Up","region_size_mb":2}],
"rules":[{"group_id":"pd","id":"default","role":"voter","count":2}],
"peers":[{"id":11,"store_id":1,"role":"Voter"}],"leader_store":1,"expected":null}]}"#;
    let [outcome] = &conform(text).expect("a file of cases")[..] else { panic!("one case") };
    let CaseStatus::Failed(differences) = &outcome.status else { panic!("{outcome:?}") };
    assert_eq!(
        differences[0].to_string(),
        "operator\n  expected  nothing\n  got       add-rule-peer\n  got       \
         add learner peer 1 on store 2\n  got       promote learner peer 1 on store 2 to voter"
    );
    let unknown = text.replace("\"voter\"", "\"chief\"");
    let outcome = &conform(&unknown).expect("a file of cases")[0];
    assert_eq!(outcome.status, CaseStatus::Skipped("PD has no role `chief`".to_owned()));
}
