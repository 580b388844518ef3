//! The stories' cures keep the promises of their texts, beyond the goals of their exercises.

use scenario::{Run, Scenario, Step, library};
use serde_json::Value;
use tests::console::{ask, enter, issue};

fn first_cure(scenario: &Scenario) -> &Step {
    scenario.steps.iter().find(|step| step.is_solution()).expect("the story has a cure")
}

/// The Regions in the answer to `pd-ctl region`.
fn listed_regions(run: &mut Run) -> Vec<Value> {
    let answer: Value = serde_json::from_str(&ask(run, "pd-ctl region")).expect("it is JSON");
    answer["regions"].as_array().expect("it is a list").clone()
}

#[test]
fn the_cure_of_a_live_tombstone_goes_on_after_a_refusal() {
    // If store 6 runs for longer after the recovery, some of its Regions report to PD again.
    let story = library::load("live-store-tombstone").expect("it is listed").to_string();
    let story = Scenario::parse("late.scn", &story.replace("wait 15s", "wait 45s")).expect("sound");
    let mut run = Run::at_exercise_start(story.clone());
    let (erasure, later_lines) = first_cure(&story).lines.split_first().expect("it has lines");

    let refusal = ask(&mut run, &format!("refused: {}", erasure.written));
    assert!(refusal.contains("failed stores: 1, 2, 6"), "{refusal}");

    for region in listed_regions(&mut run) {
        let peers = region["peers"].as_array().expect("it has peers");
        if peers.iter().any(|peer| peer["store_id"] == 6) {
            let route = "http://127.0.0.1:2379/pd/api/v1/admin/cache/region";
            enter(&mut run, &format!("curl -X DELETE {route}/{}", region["id"]));
        }
    }
    assert_eq!(ask(&mut run, &erasure.written).trim(), "Success!");

    issue(&mut run, later_lines.iter().map(|line| line.request.clone()));
    assert!(super::settled(run).is_solved());
}

#[test]
fn the_cure_of_a_refused_region_reaches_the_version_of_the_lost_half() {
    let story = library::load("recovered-region-refused").expect("it is listed");
    let mut run = Run::at_exercise_start(story.clone());
    let version = |run: &mut Run, id: u64| {
        let region = listed_regions(run).into_iter().find(|region| region["id"] == id)?;
        region["epoch"]["version"].as_u64()
    };
    assert_eq!([version(&mut run, 1001), version(&mut run, 20)], [Some(51), None]);

    issue(&mut run, first_cure(&story).lines.iter().map(|line| line.request.clone()));
    assert_eq!([version(&mut run, 1001), version(&mut run, 20)], [None, Some(51)]);
}
