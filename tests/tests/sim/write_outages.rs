//! What a failure has cost: the length of each outage of writes, its Regions, what clients saw, and
//! the writes that were lost.

use sim::clients::SqlError;
use sim::ids::{MINUTE, SECOND};
use sim::{Cluster, EventKind, Millis, RegionId, Release, StoreId, WriteOutage};
use tests::rig::{ONE_REGION, Rig};

const MANY_REGIONS: &str = "store 1,2,3,4 tikv\ntable 45 test.t regions 12\n";
/// As seldom as the Regions of a large topology are written.
const RARE_WRITES: &str = "load test.t 9/min";

/// The cluster after its first elections, and 10 s after `load`.
fn started(lines: &str, load: &str, seed: u64) -> Rig {
    let mut rig = Rig::new(lines, Release::V8_5_8.behaviors(), seed);
    rig.wait(30 * SECOND);
    rig.ask(load);
    rig.wait(10 * SECOND);
    rig
}

fn outages(cluster: &Cluster) -> Vec<WriteOutage> {
    cluster.write_outages(None).cloned().collect()
}

#[track_caller]
fn only_outage(rig: &Rig) -> WriteOutage {
    let mut all = outages(&rig.cluster);
    assert_eq!(all.len(), 1, "{all:#?}");
    all.remove(0)
}

/// The Regions with rows of the table that `store` leads.
fn led_by(cluster: &Cluster, store: u64) -> Vec<RegionId> {
    let mut regions: Vec<RegionId> = cluster.client_stats().regions().collect();
    regions.retain(|id| cluster.leader_of(*id).is_some_and(|peer| peer.store() == StoreId(store)));
    regions
}

#[test]
fn elections_are_one_outage_from_the_failure_to_the_last_new_leader_although_writes_are_rare() {
    for (seed, failure) in [(1, "stop store 1"), (2, "stop store 1"), (3, "cut 1 2,3,4")] {
        let mut rig = started(MANY_REGIONS, RARE_WRITES, seed);
        let (failed_at, led) = (rig.cluster.now(), led_by(&rig.cluster, 1));
        assert!(led.len() > 1, "{led:?}");

        rig.ask(failure);
        rig.wait(MINUTE);

        let outage = only_outage(&rig);
        assert_eq!((outage.start, outage.region_count), (failed_at, led.len()), "{outage:#?}");
        assert!(outage.errors.is_empty() && outage.lost_writes == 0, "{outage:#?}");
        // An isolated leader keeps its writes until it steps down, and a client's backoff takes up
        // to 1.5 s for each voter that it tries.
        let last_change = rig.cluster.events().iter().rfind(|event| {
            matches!(event.kind, EventKind::BecameLeader { region, .. }
                | EventKind::SteppedDown { region, .. } if led.contains(&region))
        });
        let latest_end = last_change.expect("they have elected leaders").at.after(3 * SECOND);
        let end = outage.end.expect("it is over");
        assert!(failed_at.after(8 * SECOND) < end && end <= latest_end, "{outage:#?}");
    }
}

#[test]
fn a_short_outage_of_pd_hits_even_the_regions_that_nobody_wrote_to_meanwhile() {
    let mut rig = started(MANY_REGIONS, "load test.t 2/min", 1);
    rig.wait(30 * SECOND);
    let written = rig.cluster.client_stats().regions().count();

    rig.ask("stop pd");
    rig.wait(3 * SECOND);
    rig.ask("start pd");
    rig.wait(12 * SECOND);

    let outage = only_outage(&rig);
    assert!(outage.end.is_some() && outage.region_count == written, "{written}: {outage:#?}");
    assert!((8 * SECOND..11 * SECOND).contains(&outage.length_ms(rig.cluster.now())));
}

#[test]
fn a_lost_majority_lasts_and_ends_statements_with_an_error() {
    let mut rig = started(ONE_REGION, "load test.t 1/s", 1);
    rig.ask("stop store 1,2");
    rig.wait(40 * SECOND);
    let outage = only_outage(&rig);
    assert_eq!((outage.end, outage.length_ms(rig.cluster.now())), (None, 40 * SECOND));
    assert!(outage.errors.is_empty(), "TiDB retries for 80 s: {outage:#?}");

    rig.wait(MINUTE);
    assert_eq!(only_outage(&rig).errors, [SqlError::RegionUnavailable].into());
}

#[test]
fn the_writes_that_a_recovery_loses_belong_to_its_outage() {
    let mut rig = started(ONE_REGION, "load test.t 1/s", 1);
    rig.ask("stop store 3,7");
    rig.wait(10 * SECOND);
    rig.ask("stop store 1,2");
    rig.ask("start store 3");
    rig.wait(30 * SECOND);
    rig.ask("pd-ctl unsafe remove-failed-stores 1,2,7");
    rig.wait(4 * MINUTE);

    let outage = only_outage(&rig);
    assert!(outage.end.is_some() && outage.lost_writes >= 9, "{outage:#?}");
    assert_eq!(outage.lost_writes, rig.cluster.client_stats().lost());
}

#[test]
fn an_outage_that_a_snapshot_ends_includes_copying() {
    let lines = "store 1,2,3 tikv\ntable 45 test.t\n\
        region 20 table test.t rows .. leader 1 size 600 voters 1 2 3\n";
    let mut rig = started(lines, "load test.t 1/s", 1);
    rig.ask("stop store 3");
    rig.wait(10 * SECOND);
    rig.ask("tikv-test compact-log 20");
    rig.wait(SECOND);
    rig.ask("start store 3");
    rig.ask("stop store 2");
    rig.wait(MINUTE);

    let outage = only_outage(&rig);
    assert!(outage.end.is_some() && outage.includes_copying, "{outage:#?}");
}

#[test]
fn a_followers_stop_a_leader_transfer_and_a_slow_link_are_no_outage() {
    let mut rig = started(ONE_REGION, "load test.t 1/s", 1);
    for line in ["pd-ctl operator add transfer-leader 10 2", "delay 2 3 2s", "stop store 1"] {
        rig.ask(line);
        rig.wait(20 * SECOND);
    }
    assert_eq!(outages(&rig.cluster), []);
}

#[test]
fn without_clients_an_outage_ends_with_the_election() {
    let mut rig = started(ONE_REGION, "load test.t off", 1);
    rig.ask("stop store 1");
    rig.wait(MINUTE);

    let outage = only_outage(&rig);
    let mut events = rig.cluster.events().iter();
    let elected = events.rfind(|event| matches!(event.kind, EventKind::BecameLeader { .. }));
    assert_eq!((outage.end, outage.has_clients), (elected.map(|event| event.at), false));
}

#[test]
fn the_outages_do_not_depend_on_the_steps_in_which_time_passes() {
    let [in_small_steps, at_once] = [70, 42 * SECOND].map(|step_ms| {
        let mut rig = started(MANY_REGIONS, RARE_WRITES, 4);
        rig.ask("stop store 2");
        let start = rig.cluster.now().0;
        for step in 1..=42 * SECOND / step_ms {
            rig.cluster.advance(Millis(start + step * step_ms));
        }
        only_outage(&rig)
    });
    assert_eq!(in_small_steps, at_once);
}
