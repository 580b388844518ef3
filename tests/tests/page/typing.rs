//! The driver that types the commands of these tests fails when a test's setup does.

use scenario::Run;
use sim::Release;
use tests::console::{ask, enter};
use tests::script::cluster_of;

fn three_stores() -> Run {
    let scenario = cluster_of("typing", "store 1,2,3 tikv\ntable shop.orders");
    Run::from_releases(scenario, &[Release::V8_5_2, Release::V8_5_8], None).expect("it is valid")
}

#[test]
#[should_panic(expected = "refused: stop store 99")]
fn an_unexpected_refusal_fails_the_test() {
    enter(&mut three_stores(), "wait 1s; stop store 99; wait 1s");
}

#[test]
#[should_panic(expected = "it was accepted")]
fn a_missing_refusal_fails_the_test() {
    enter(&mut three_stores(), "refused: stop store 1");
}

#[test]
fn an_expected_refusal_can_be_read() {
    let answer = ask(&mut three_stores(), "wait 1s; refused: pd-ctl store delete 99");
    assert!(answer.contains("99") && answer.contains("not found"), "{answer}");
}
