//! The narrator says when a sample of Regions survives a failure only by luck.

use super::*;

/// The Regions are on the stores 1, 3 and 5, or on 2, 4 and 6. Their TiFlash replicas are on the
/// stores 7 and 8, or on 7 and 9.
const SAMPLE: &str = "scenario my-topology
title en Your cluster
releases 8.5.8
location-labels zone
store 1,2 tikv zone a
store 3,4 tikv zone b
store 5,6 tikv zone c
store 7,8,9 tiflash
table shop.orders regions 2 tiflash 2
sample
step
    wait 1s
    load all 1/s
    wait 14s
";

/// The headline and its sentence after the `lines`, each of which gets 45 seconds.
fn narration_after(file: &str, lines: &[&str]) -> String {
    let scenario = scenario::Scenario::parse("my-topology", file).expect("it is valid");
    let mut model = Model::new(scenario, &[Release::V8_5_8]);
    model.choices.mode = LayoutMode::Playground;
    replay(&mut model);
    for line in lines {
        type_line(&mut model, line);
        for _ in 0..45 {
            send(&mut model, TICK);
        }
        frame(&mut model);
    }
    let narration = model.shown.narration();
    format!("{} {}", narration.headline, narration.sentence)
}

#[test]
fn stores_that_could_share_a_region_are_survived_by_luck() {
    for lines in [
        &["stop store 1,4"][..],
        &["stop store 1", "stop store 4"],
        &["stop store 1,3,6", "start store 3"],
    ] {
        let told = narration_after(SAMPLE, lines);
        assert!(told.contains(": writes go on, but only by luck"), "{lines:?}: {told}");
        assert!(told.contains("All 5 Regions here still have a majority."), "{lines:?}: {told}");
    }
    let told = narration_after(SAMPLE, &["stop store 8,9"]);
    assert!(told.contains(": analytics go on, but only by luck"), "{told}");
}

#[test]
fn no_luck_is_claimed_where_a_real_cluster_would_fare_alike() {
    for line in ["stop store 1", "stop store 1,2", "stop store 1,3", "stop store 7,8"] {
        let told = narration_after(SAMPLE, &[line]);
        assert!(!told.contains("luck"), "{line}: {told}");
    }
}

#[test]
fn regions_that_are_no_sample_need_no_luck() {
    let told = narration_after(&SAMPLE.replace("sample\n", ""), &["stop store 1,4"]);
    assert!(told.contains("writes go on") && !told.contains("luck"), "{told}");
}

#[test]
fn a_policy_for_one_table_leaves_the_luck_of_the_other_regions() {
    let lines = [
        "CREATE PLACEMENT POLICY three FOLLOWERS=2;",
        "ALTER TABLE shop.log PLACEMENT POLICY=three;",
        "stop store 1,4",
    ];
    let told = narration_after(&SAMPLE.replace("sample\n", "table shop.log\nsample\n"), &lines);
    assert!(told.contains("only by luck"), "{told}");
}
