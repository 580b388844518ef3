//! The simulation and the judge of exercises agree on which stores a recovery has given up.

use scenario::{ClusterTarget, ConsoleOutcome, Harm, Run, Scenario};
use sim::StoreId;

const TWO_STORES_STOPPED: &str = "\
scenario two-stores-stopped
releases 8.5.8
store 1,2,3,4,5 tikv
table 100 shop.orders
region 10 before shop.orders leader 3 voters 3 4 5
region 20 table shop.orders index leader 3 voters 3 4 5
region 30 table shop.orders rows .. leader 1 voters 1 2 3
region 40 after shop.orders leader 3 voters 3 4 5
step
    stop store 1,2
    wait 1m
exercise
title en Repair the table
text en Writes have to succeed again.
    writable shop.orders
keep given-up stores stopped
allow lost writes
";

/// Rebuilds PD, which then has no record of the stopped stores.
const REBUILD_PD: &str = "stop store 3,4,5 / stop pd / pd-server --force-new-cluster / wait 10s / \
    pd-recover --from-old-member / stop pd / start pd / wait 10s / start store 3,4,5 / wait 40s";
const AUTO_DETECT: &str = "unsafe remove-failed-stores --auto-detect";
const FINISH: &str = "wait until recovery finished";

/// Plays the learner's commands, which are separated by slashes.
fn play(commands: &str) -> Run {
    let scenario = Scenario::parse("test.scn", TWO_STORES_STOPPED).expect("it is valid");
    let mut run = Run::at_exercise_start(scenario);
    for line in commands.split(" / ").chain(["wait 5s"]) {
        run.issue(scenario::parse(line).expect(line), ClusterTarget::All);
        run.finish_script();
        let outcome = &run.issued().last().expect("it was issued").outcomes[0];
        let has_worked = matches!(outcome, Some(ConsoleOutcome::Done | ConsoleOutcome::Reached(_)));
        assert!(has_worked, "{line}: {outcome:?}");
    }
    run
}

fn harmful_starts(run: &Run) -> Vec<Harm> {
    let mut harms = run.attempt(0).expect("the exercise has begun").harms;
    harms.retain(|harm| matches!(harm, Harm::StartedGivenUp(_)));
    harms
}

#[test]
fn the_first_start_of_a_given_up_store_is_a_harm_after_any_kind_of_recovery() {
    let tikv_ctl = "ssh tikv-3 tikv-ctl --data-dir /data/deploy unsafe-recover remove-fail-stores";
    for recovery in [
        format!("unsafe remove-failed-stores 1,2 / {FINISH} / store remove-tombstone"),
        format!("{REBUILD_PD} / {AUTO_DETECT} / {FINISH}"),
        format!("stop store 3 / {tikv_ctl} -s 1,2 --all-regions / start store 3"),
    ] {
        let run = play(&format!("{recovery} / start store 1 / restart store 1,4"));
        let given_up: Vec<StoreId> = run.clusters()[0].cluster.given_up_stores().collect();
        assert_eq!(given_up, [StoreId(1), StoreId(2)], "{recovery}");
        assert_eq!(harmful_starts(&run), [Harm::StartedGivenUp(vec![StoreId(1)])], "{recovery}");
    }
}

#[test]
fn a_store_that_no_recovery_has_given_up_may_start() {
    let scale_in = "store delete 5 / wait until store 5 is Tombstone / store remove-tombstone";
    for commands in [
        // With store 1, every Region has a majority, and the recovery changes nothing.
        format!("{REBUILD_PD} / start store 1 / {AUTO_DETECT} / {FINISH} / start store 2"),
        format!("{REBUILD_PD} / {AUTO_DETECT} / add store 6 tikv / {FINISH} / restart store 6"),
        format!("start store 1,2 / {scale_in} / restart store 5"),
    ] {
        assert_eq!(harmful_starts(&play(&commands)), [], "{commands}");
    }
}

#[test]
fn a_start_that_the_tombstone_refuses_is_a_harm_of_that_command() {
    for start in ["start store 1", "tiup cluster start regionscope -N tikv-1:20160"] {
        let mut run = play(&format!("unsafe remove-failed-stores 1,2 / {FINISH}"));
        let start_index = run.issued().len();
        for line in [start, "heal", "wait 5s"] {
            run.issue(scenario::parse(line).expect(line), ClusterTarget::All);
            run.finish_script();
        }

        let harm = Harm::StartedGivenUp(vec![StoreId(1)]);
        assert_eq!(run.blame(0, &harm).map(|blame| blame.request_index), Some(start_index));
        assert_eq!(harmful_starts(&run), [harm], "{start}");
    }
}
