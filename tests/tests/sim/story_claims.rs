//! What the stories say about outcomes that they do not play themselves: what happens later, in
//! another cluster, or after another command.

use scenario::{ConsoleOutcome, Run, Scenario, library};
use serde_json::Value;
use sim::{RegionId, StoreId};
use tests::console::type_line;
use tests::operator::{cluster, enter};

/// Plays the first `steps` of a story in one of its two releases, with parts of its file replaced.
fn play(id: &str, side: usize, steps: usize, edits: &[(&str, &str)]) -> Run {
    let mut text = library::source_text(id).expect("it is in the library").to_owned();
    for (from, to) in edits {
        assert!(text.contains(from), "{id}: {from}");
        text = text.replacen(from, to, 1);
    }
    let scenario = Scenario::parse(id, &text).expect("it is still sound");
    let release = scenario.releases[side];
    let mut run = Run::from_releases(scenario, &[release], None).expect("it can be run");
    for _ in 0..steps {
        run.start_next_step().expect("the story has this step");
        run.finish_script();
    }
    run
}

#[track_caller]
fn enter_all(run: &mut Run, lines: &[&str]) {
    for line in lines {
        enter(run, line).expect("it is accepted");
    }
}

/// Waits for a condition, and returns whether it came about within the `limit`.
#[track_caller]
fn comes_about(run: &mut Run, condition: &str, limit: &str) -> bool {
    enter_all(run, &[&format!("wait until {condition} for at most {limit}")]);
    let wait = run.issued().last().expect("the wait was issued");
    matches!(wait.outcomes[0], Some(ConsoleOutcome::Reached(_)))
}

/// The stores on which PD lists a member of a Region. Empty if PD does not list the Region.
fn stores_in_pd(run: &mut Run, region: RegionId) -> Vec<StoreId> {
    let answer = type_line(run, &format!("pd-ctl region {region}"));
    let region: Value = serde_json::from_str(&answer).expect("the answer is JSON");
    let peers = region["peers"].as_array().into_iter().flatten();
    peers.map(|peer| StoreId(peer["store_id"].as_u64().expect("it is an ID"))).collect()
}

#[test]
fn the_rebuilt_pd_of_the_tour_has_its_members_before_any_store_reports() {
    let mut run = play("tour-check", 0, 1, &[]);
    enter_all(&mut run, &["stop store 5,503", "pd-recover --from-old-member"]);
    enter_all(&mut run, &["stop pd", "start pd", "wait 30s"]);

    assert!(cluster(&run).pd().stores().is_empty());
    assert!(stores_in_pd(&mut run, RegionId(60)).contains(&StoreId(502)));
}

#[test]
fn an_address_that_is_older_than_a_minute_is_looked_up_at_once() {
    for (warm_up, asks_at_once) in [("wait 10s", false), ("wait 5m", true)] {
        let mut run = play("tikv-9590", 0, 1, &[("wait 10s", warm_up)]);
        enter_all(&mut run, &["stop store 4"]);
        assert_eq!(comes_about(&mut run, "failed resolves at least 1", "5s"), asks_at_once);
    }
}

mod slow {
    use super::*;

    #[test]
    fn tiflash_waits_until_pd_gives_up_the_slow_move() {
        let mut run = play("pd-10924", 0, 3, &[]);
        assert!(!comes_about(&mut run, "available shop.orders", "16m"));
        assert!(comes_about(&mut run, "available shop.orders", "2m"));
        assert!(!comes_about(&mut run, "store 3 is Tombstone", "1h"));
    }

    #[test]
    fn recovery_turns_the_failed_voters_into_learners_in_both_releases() {
        for (side, learners_on) in [(0, vec![1, 2, 4]), (1, vec![1, 2])] {
            let mut run = play("pd-9624", side, 3, &[]);
            let answer = type_line(&mut run, "tikv-ctl --host 10.0.2.3:20160 raft region -r 50");
            let answer: Value = serde_json::from_str(&answer).expect("the answer is JSON");
            let peers = &answer["region_infos"]["50"]["region_local_state"]["region"]["peers"];
            let peers = peers.as_array().expect("the Region has peers");
            let learners = peers.iter().filter(|peer| peer["role"] == "Learner");
            let stores: Vec<_> = learners.filter_map(|peer| peer["store_id"].as_u64()).collect();
            assert_eq!(stores, learners_on);
        }
    }

    #[test]
    fn setting_0_tiflash_replicas_leaves_a_dead_learner_while_a_voter_is_missing() {
        let keep_six_voters = ("    pd-ctl config set max-replicas 3\n", "");
        let no_spare_store = ("store 6 tikv", "# store 6 tikv");
        for (id, steps, edit, table) in [
            ("tikv-18440", 7, keep_six_voters, "tpcc.stock"),
            ("tikv-18458", 4, keep_six_voters, "tpcc.stock"),
            ("pd-9624", 4, no_spare_store, "test.orders"),
        ] {
            let mut run = play(id, 0, steps, &[edit]);
            let no_learners = format!("no learners {table}");
            enter_all(&mut run, &[&format!("ALTER TABLE {table} SET TIFLASH REPLICA 0;")]);
            assert!(!comes_about(&mut run, &no_learners, "30m"), "{id}");

            let voters = if edit == no_spare_store { 2 } else { 3 };
            enter_all(&mut run, &[&format!("pd-ctl config set max-replicas {voters}")]);
            assert!(comes_about(&mut run, &no_learners, "30m"), "{id}");
        }
    }

    #[test]
    fn the_members_on_store_2_go_once_8_5_8_has_one_tiflash_replica() {
        let mut run = play("tikv-18440", 1, 6, &[]);
        assert!(!comes_about(&mut run, "healthy tpcc.stock", "5m"));
        assert!(stores_in_pd(&mut run, RegionId(52973)).contains(&StoreId(2)));

        enter_all(&mut run, &["ALTER TABLE tpcc.stock SET TIFLASH REPLICA 1;"]);
        assert!(comes_about(&mut run, "healthy tpcc.stock", "5m"));
    }

    #[test]
    fn prune_deletes_the_last_copy_on_a_live_tombstone() {
        let scale_in = "tiup cluster scale-in regionscope -N 10.0.1.6:20160";
        let mut run = play("live-store-tombstone", 0, 3, &[("pd-ctl store delete 6", scale_in)]);
        // It destroys the node, and fails only afterwards, at the records of stores 1 and 2.
        type_line(&mut run, "tiup cluster prune regionscope");
        enter_all(&mut run, &["wait 1m"]);

        assert!(cluster(&run).tiup().has_removed(StoreId(6)));
        assert!(!comes_about(&mut run, "all regions led", "10m"));
    }

    #[test]
    fn erasing_the_tombstones_lets_stores_1_and_2_back_in_unless_their_nodes_are_removed() {
        let remove = "tiup cluster scale-in regionscope -N 10.0.1.1:20160,10.0.1.2:20160 --force";
        for (first, splits) in [("wait 1s", true), (remove, false)] {
            let mut run = play("live-store-tombstone", 0, 4, &[]);
            enter_all(&mut run, &[first, "pd-ctl store remove-tombstone"]);
            enter_all(&mut run, &["restart store 3,4,5", "start store 6", "wait 1m"]);
            type_line(&mut run, "start store 1,2");
            assert_eq!(comes_about(&mut run, "split brain", "5m"), splits, "{first}");
        }
    }

    #[test]
    fn one_more_restart_of_the_live_tombstone_ends_its_lookups() {
        let mut run = play("live-store-tombstone", 0, 4, &[]);
        run.start_step(4);
        run.finish_script();
        enter_all(&mut run, &["restart store 6", "wait 5m"]);
        assert_eq!(cluster(&run).orphaned_resolve_loops(), []);
    }

    #[test]
    fn a_hibernated_region_needs_up_to_six_minutes_to_report_after_a_recovery() {
        let mut run = play("live-store-tombstone", 0, 3, &[("load all 1/s", "wait 11m")]);
        enter_all(&mut run, &["wait 1m"]);
        assert_eq!(stores_in_pd(&mut run, RegionId(20)), []);

        enter_all(&mut run, &["wait 5m"]);
        assert_ne!(stores_in_pd(&mut run, RegionId(20)), []);
    }
}
