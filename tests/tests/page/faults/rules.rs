//! Where PD's placement rules cannot be met, the screen says which rule and why, and the filled
//! button adds stores where that rule needs them.

use scenario::Scenario;
use sim::ids::MINUTE;
use view::guide::continues_action;
use view::judgement::Health;

use super::*;

/// Two stores in each of the zones a, b and c, each on a host of its own, after these lines.
fn three_zones(lines: &str) -> Screen {
    let mut cluster = "scenario zones\nreleases 8.5.8\n".to_owned();
    for (id, zone) in (1..).zip(["a", "a", "b", "b", "c", "c"]) {
        cluster += &format!("store {id} tikv zone {zone}\n");
    }
    cluster += "table 100 shop.orders\n\
                region 10 before shop.orders leader 5 voters 1 3 5\n\
                region 20 table shop.orders index leader 6 voters 2 4 6\n\
                region 30 table shop.orders rows .. leader 5 voters 1 4 5\n\
                region 40 after shop.orders leader 6 voters 2 3 6";
    let scenario = Scenario::parse("zones", &cluster).expect("it is valid");
    let mut screen = Screen::opening(scenario, &[Release::V8_5_8]);
    for id in 1..=6 {
        screen.enter(&format!("pd-ctl store label {id} host=h{id}"));
    }
    screen.enter(&format!("pd-ctl config set location-labels zone,host; wait 15s; {lines}"));
    screen
}

const ISOLATE_ZONES: &str = "pd-ctl config set isolation-level zone";
const LOSE_TWO_ZONES: &str =
    "stop store 1,2,3,4; wait 30s; pd-ctl unsafe remove-failed-stores 1,2,3,4; wait 5m";

/// Follows the filled button until the cluster is healthy, and returns its labels.
#[track_caller]
fn follow_until_healthy(screen: &mut Screen) -> Vec<String> {
    let mut labels = Vec::new();
    for _ in 0..20 {
        if Verdict::from_view(screen.view(0)).health == Health::Healthy {
            return labels;
        }
        if let Some(Suggestion::Do(action)) = screen.suggestion() {
            assert!(action.requests.is_sorted_by(continues_action), "not one undo: {action:?}");
            for request in &action.requests {
                assert_eq!(scenario::parse(&request.to_string()).as_ref(), Ok(request));
            }
            assert_eq!(screen.choose(&action), [""; 0]);
            labels.push(action.label);
        }
        screen.wait(MINUTE);
    }
    panic!("{} after {labels:?}: {}", verdict(screen), screen.words());
}

#[test]
fn with_one_zone_left_the_isolation_level_is_named_and_new_zones_help() {
    let mut screen = three_zones(&format!("{ISOLATE_ZONES}; {LOSE_TWO_ZONES}"));

    let why = screen.ask_why();
    let cause = "`isolation-level` allows one replica per zone, so only 1 of 3 fits";
    assert!(why.contains(cause), "{why}");
    assert!(screen.words().contains(cause), "{}", screen.words());
    let repair = "Add 2 TiKV stores, each in a new zone";
    assert_eq!(screen.what_helps(), [repair]);
    assert_eq!(follow_until_healthy(&mut screen), [repair]);
}

#[test]
fn without_an_isolation_level_the_remaining_zone_gets_the_store() {
    for setting in ["wait 1s", "pd-ctl config set isolation-level host"] {
        let mut screen = three_zones(&format!("{setting}; {LOSE_TWO_ZONES}"));

        assert_eq!(follow_until_healthy(&mut screen), ["Add a TiKV store"], "{setting}");
        let added = screen.view(0).matrix.store(sim::StoreId(7)).expect("it was added");
        assert_eq!(added.zone, "c");
    }
}

#[test]
fn a_zone_that_is_scaled_in_gets_the_new_store_while_it_runs() {
    let lines = "pd-ctl store delete 1; pd-ctl store delete 2; wait 2m";
    let mut screen = three_zones(&format!("{ISOLATE_ZONES}; {lines}"));

    assert!(screen.words().contains("`isolation-level`"), "{}", screen.words());
    assert_eq!(follow_until_healthy(&mut screen), ["Add a TiKV store"]);
    let added = screen.view(0).matrix.store(sim::StoreId(7)).expect("it was added");
    assert_eq!(added.zone, "a");
}

#[test]
fn a_rule_that_asks_for_a_label_gets_a_store_with_it() {
    let policy = "CREATE PLACEMENT POLICY fast CONSTRAINTS=\"[+disk=ssd]\"; \
                  ALTER TABLE shop.orders PLACEMENT POLICY=fast";
    let labels = "pd-ctl store label 1 disk=ssd; pd-ctl store label 3 disk=ssd";
    let mut screen = three_zones(&format!("{labels}; {policy}; wait 5m"));

    let why = screen.ask_why();
    assert!(why.contains("oo few stores have the labels `disk in ssd`"), "{why}");
    assert_eq!(follow_until_healthy(&mut screen), ["Add a TiKV store"]);
}

#[test]
fn a_policy_with_more_replicas_than_stores_gets_the_missing_ones() {
    let policy = "CREATE PLACEMENT POLICY many FOLLOWERS=6; \
                  ALTER TABLE shop.orders PLACEMENT POLICY=many";
    let mut screen = three_zones(&format!("{policy}; wait 5m"));

    let why = screen.ask_why();
    assert!(why.contains("nly 6 TiKV stores qualify for 7 replicas"), "{why}");
    assert_eq!(follow_until_healthy(&mut screen), ["Add a TiKV store"]);
}

#[test]
fn no_stores_are_offered_for_more_replicas_than_a_region_can_have() {
    let screen = after("pd-ctl config set max-replicas 4000000000; wait 1m");

    assert_eq!(Explanation::all_repairs(screen.view(0), &[], Subject::Cluster), []);
}
