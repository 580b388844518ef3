//! No command that starts a given-up store, or lets one back in, is called safe.

use diagnosis::before::Safety::{Safe, Unknown, Unsafe};
use sim::StoreId;
use sim::health::Code;
use tests::console::type_line;
use tests::operator::{self, cluster};

use super::situation::Situation;

const SETUP: &str = "store 1,2,3,4,5 tikv\ntable db.t regions 4";
const RECOVER: &str = "stop store 1,2; wait 30s; pd-ctl unsafe remove-failed-stores 1,2; wait 15m";
const ERASE: &str = "pd-ctl store remove-tombstone";
const PRUNE: &str = "tiup cluster prune prod";
const START: &str = "tiup cluster start prod";

fn recovered(then: &str) -> Situation {
    Situation::after(SETUP, &format!("{RECOVER}; {then}")).without_logs()
}

#[test]
fn the_tombstones_of_deployed_nodes_have_to_stay() {
    let shown = recovered("wait 1s").with_display("");
    shown.answers(ERASE, Unsafe, "tikv-1:20160").answers(PRUNE, Unsafe, "scale-in --force");

    let forgotten = shown.without("recovery.json");
    forgotten.answers(ERASE, Unsafe, "split brain").answers(START, Unsafe, "is a Tombstone");
    forgotten.masked().answers(ERASE, Unsafe, "HOST_OF_STORE_1:20160");
}

#[test]
fn after_a_recovery_not_even_the_whole_deployment_clears_the_tombstones() {
    let removed =
        || recovered("tiup cluster scale-in prod -N tikv-1:20160,tikv-2:20160 --force; wait 1m");

    for unclear in [removed(), removed().with_display("-N tikv-3:20160,tikv-4:20160,tikv-5:20160")]
    {
        for command in [ERASE, PRUNE, START] {
            unclear.answers(command, Unknown, "still deployed");
        }
    }

    removed().with_display("--versions").answers(ERASE, Unknown, "stopped and disabled").answers(
        START,
        Safe,
        "stops nothing",
    );
}

#[test]
fn prune_is_the_safe_end_of_an_ordinary_scale_in() {
    let setup = format!("{SETUP}\nstore 6 tiflash");
    let scale_in = "tiup cluster scale-in prod -N tikv-1:20160,tiflash-6:9000; wait 10m";
    let scaled_in = || Situation::after(&setup, scale_in).without_logs();
    scaled_in().with_display("").answers(PRUNE, Unknown, "tikv#17875");

    let fixed = || scaled_in().with_version("8.5.8");
    fixed().answers(PRUNE, Unknown, "cluster display").answers(ERASE, Unknown, "cluster display");
    let cut = fixed().with_display("").without_lines("display.txt", "Nodes: [");
    cut.answers(PRUNE, Unknown, "below its table");

    let shown = fixed().with_display("--versions");
    shown.answers(PRUNE, Safe, "tiflash-6:9000, tikv-1:20160").answers(
        ERASE,
        Unsafe,
        "tiup cluster prune",
    );
    shown.masked().answers(PRUNE, Safe, "HOST_OF_STORE_1:20160");
}

#[test]
fn a_prune_must_leave_no_tombstone_node_behind() {
    let lines = "tiup cluster scale-in prod -N tikv-1:20160; pd-ctl store delete 2; wait 10m";
    let mixed = Situation::after(SETUP, lines).without_logs().with_display("");
    mixed.answers(PRUNE, Unsafe, "to prune: tikv-2:20160.");
    mixed.masked().answers(PRUNE, Unsafe, "to prune: HOST_OF_STORE_2:20160.");
}

#[test]
fn every_way_to_start_a_given_up_store_is_unsafe() {
    let destroy = "curl -X DELETE http://pd-1:2379/pd/api/v1/store/1?force=true";
    let destroyed = Situation::after(SETUP, &format!("stop store 1; wait 1m; {destroy}"));

    for situation in [destroyed, recovered("wait 1s"), recovered(ERASE)] {
        let situation = situation.with_display("");
        for command in [
            START,
            "tiup cluster start prod -R tikv",
            "tiup cluster restart prod -N tikv-1:20160",
            "tiup cluster reload prod -N tikv-1:20160",
            "ssh tikv-1 sudo reboot",
        ] {
            situation.answers(command, Unsafe, "removed by unsafe recovery");
        }
        situation.answers("tiup cluster start prod -N tikv-3:20160", Safe, "stops nothing");
    }
}

#[test]
fn a_silent_store_may_be_started_while_regions_count_on_it() {
    Situation::after(SETUP, "stop store 1,2; wait 1m").answers(START, Safe, "stops nothing");
    Situation::after(SETUP, "stop store 1; wait 45m").answers(
        START,
        Safe,
        "only if nobody has removed",
    );
}

#[test]
fn given_up_stores_that_run_again_are_stopped_and_not_started_again() {
    let mut split = recovered(&format!("{ERASE}; start store 1,2; wait 30s"));
    let finding = split.finding(Code::GivenUpStoreRuns);
    assert_eq!(finding.stores, [StoreId(1), StoreId(2)]);
    assert!(!split.printed().contains("Every Region has its majority"));
    split.answers("stop store 1,2", Unsafe, "must be stopped in any case");

    operator::follow(&mut split.run, &finding.cures[0].steps).expect("the cure runs");
    assert_eq!(cluster(&split.run).stores().filter(|store| store.is_running()).count(), 3);

    type_line(&mut split.run, "wait 1m");
    split.files = operator::files(&mut split.run);
    let printed = split.printed();
    assert!(printed.contains("Never start it") && !printed.contains("cluster start"), "{printed}");
}

#[test]
fn a_list_of_stores_from_before_the_recovery_shows_no_return() {
    let show = type_line(&mut recovered("wait 1s").run, "pd-ctl unsafe remove-failed-stores show");

    let mixed = Situation::after(SETUP, "wait 1s").without("recovery.json").with("show", &show);

    assert!(!mixed.printed().contains(Code::GivenUpStoreRuns.name()));
}

#[test]
fn a_recovery_that_names_no_store_may_have_given_up_any_tombstone() {
    let unnamed = recovered("wait 1s")
        .edit("Failed stores 1, 2", "auto detect mode with no specified Failed stores");
    unnamed.answers(START, Unknown, "still deployed");

    let shown = unnamed.with_display("");
    shown.answers(PRUNE, Unknown, "below its table");
    shown.answers("ssh tikv-1 sudo reboot", Unknown, "may have been removed by unsafe recovery");
}
