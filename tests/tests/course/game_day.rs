//! Other ways through the game day than its solution, which `regionscope check` plays.
//! In variant 0, stores 1, 2 and 20 are in the lost data center, and store 5 has an unmounted disk.

use scenario::library;

use super::answer;
use super::drills::reason;

const SAVE: &str = "ssh tikv-5 sudo mount -a / tiup cluster start prod -N tikv-5:20160";
const RECOVER: &str = "pd-ctl unsafe remove-failed-stores 1,2,20 / wait until recovery finished";
const RESET: &str = "ALTER TABLE shop.orders SET TIFLASH REPLICA 0; \
                     / wait until no learners shop.orders \
                     / ALTER TABLE shop.orders SET TIFLASH REPLICA 1;";
const REMOVE_LEARNERS: &str = "ALTER TABLE shop.orders SET TIFLASH REPLICA 1; / wait 2m \
                               / pd-ctl operator add remove-peer 110 21 \
                               / pd-ctl operator add remove-peer 120 21";
const REMOVE_NODES: &str =
    "tiup cluster scale-in prod -N tikv-1:20160,tikv-2:20160,tiflash-20:9000 --force";

/// Why these commands fail the task; empty if they solve it.
fn failure(parts: &[&str]) -> String {
    let mut run = answer(library::load("game-day").expect("it is a lesson"), &parts.join(" / "));
    run.settle_attempt(0);
    reason(&run)
}

#[test]
fn a_slow_student_and_other_sound_orders_solve_it() {
    for parts in [
        &["wait 35m", SAVE, RECOVER, RESET, REMOVE_NODES][..],
        &[SAVE, RECOVER, REMOVE_NODES, REMOVE_LEARNERS],
        &["tiup cluster start prod", SAVE, REMOVE_NODES, RECOVER, RESET],
    ] {
        assert_eq!(failure(parts), "", "{parts:?}");
    }
}

#[test]
fn it_is_not_solved_while_tiup_lists_a_lost_node_or_once_their_records_are_erased() {
    let with_nodes = failure(&[SAVE, RECOVER, RESET]);
    assert!(with_nodes.contains("TiKV_server_is_down"), "{with_nodes}");

    let erase = "wait 2m / pd-ctl store remove-tombstone";
    let without_records = failure(&[SAVE, RECOVER, RESET, REMOVE_NODES, erase]);
    assert!(without_records.contains("Only its Tombstone keeps"), "{without_records}");
}
