//! A script sees whether its steps have taken effect, although TiUP ignores unknown nodes.

use diagnosis::cure::deploy::DeployTask;
use sim::StoreId;
use sim::health::Code;
use tests::operator::{self, cluster};
use tests::terminal::{Machines, ScriptResult, run_script, run_script_on};

use super::plan_scripts::{cure_of, filled_in};
use super::situation::Situation;

const SETUP: &str = "store 1,2,3,4,5 tikv\ntable db.t regions 4";
const NODE: &str = "tikv-1:20160";
const UNCONFIRMED: &str =
    "The script could not confirm the result of every step, so it exits with status 2.\n";
const DONE: &str = "All steps are done";

/// Store 1 was given up, and runs again.
fn returned() -> Situation {
    Situation::after(
        SETUP,
        "stop store 1; wait 30s; pd-ctl unsafe remove-failed-stores 1; wait 15m; \
         pd-ctl store remove-tombstone; start store 1; wait 30s",
    )
}

fn forgotten(refuses_login: bool) -> Machines {
    Machines { forgotten: [NODE.to_owned()].into(), refuses_login, ..Machines::default() }
}

fn stop_script(situation: &Situation) -> String {
    filled_in(&situation.finding(Code::GivenUpStoreRuns).cures[0])
}

#[track_caller]
fn assert_failed(ended: &ScriptResult, words: &str) {
    let ScriptResult { status, output, .. } = ended;
    assert!(*status == 1 && output.contains("has not taken effect"), "{output}");
    assert!(output.contains(words) && output.contains("Stopped in step"), "{output}");
}

#[test]
fn an_ignored_stop_ends_the_script_with_the_command_for_the_host() {
    let mut situation = returned();
    let script = stop_script(&situation);
    for refuses_login in [false, true] {
        let ended =
            run_script_on(&mut forgotten(refuses_login), &script, &mut situation.run, 1, |_, _| {
                true
            });

        assert_failed(
            &ended,
            "ssh tikv-1 'sudo systemctl disable tikv-20160 && sudo systemctl stop",
        );
    }
}

#[test]
fn a_service_of_the_deploy_user_gets_its_own_command() {
    let mut situation = returned().with_display("").without_lines("display.txt", NODE);
    let script = stop_script(&situation);
    let mut machines = Machines { has_user_units: true, ..forgotten(false) };

    let ended = run_script_on(&mut machines, &script, &mut situation.run, 1, |_, _| true);

    let command = "systemctl --user disable tikv-20160 && systemctl --user stop tikv-20160";
    assert_failed(&ended, &format!("ssh tikv-1 '{command}'"));
}

#[test]
fn a_service_of_the_deploy_user_that_tiup_has_stopped_but_not_disabled_is_noticed() {
    let mut situation = returned().with_display("");
    let script = stop_script(&situation).replace("tiup cluster disable ", "true ");
    let mut machines = Machines { has_user_units: true, ..Machines::default() };

    let ended = run_script_on(&mut machines, &script, &mut situation.run, 1, |_, _| true);

    assert_failed(&ended, "systemctl --user disable tikv-20160");
}

#[test]
fn a_given_up_store_is_stopped_and_disabled_whether_tiup_lists_it_or_not() {
    for (mut situation, mut machines) in [
        (returned().with_display("").without_lines("display.txt", NODE), forgotten(false)),
        (returned().with_display(""), Machines::default()),
        (returned(), Machines { refuses_login: true, ..Machines::default() }),
    ] {
        let script = stop_script(&situation);
        let ended = run_script_on(&mut machines, &script, &mut situation.run, 1, |_, _| true);

        assert!(ended.status == 0 && ended.output.contains(DONE), "{}", ended.output);
        assert!(machines.disabled.contains(NODE));
        assert!(
            cluster(&situation.run).store(StoreId(1)).is_some_and(|store| !store.has_process())
        );
    }
}

#[test]
fn a_command_that_only_claims_success_is_noticed() {
    for (verb, words) in [("disable", "systemctl disable"), ("scale-in", "still lists")] {
        let mut situation = Situation::after(SETUP, "stop store 1; wait 40s");
        let script = filled_in(&situation.finding(Code::StoreDown).cures[1]);
        let script = script.replace(&format!("tiup cluster {verb} "), "true ");

        assert_failed(&run_script(&script, &mut situation.run, 40, |_, _| true), words);
    }
}

#[test]
fn an_ignored_start_or_restart_ends_the_script() {
    let mut situation = Situation::after(SETUP, "wait 1s");
    let files = operator::read(&situation.files);
    for task in [DeployTask::Start, DeployTask::Restart, DeployTask::Enable] {
        let script = filled_in(&cure_of(vec![task(vec![StoreId(1)]).into_step(&files)]));
        let ended =
            run_script_on(&mut forgotten(true), &script, &mut situation.run, 1, |_, _| true);

        assert_failed(&ended, "has ignored it");
    }
}

#[test]
fn a_stop_that_cannot_be_checked_is_asked_about_and_repeated_at_the_end() {
    let mut situation = Situation::after(SETUP, "stop store 1; cut 1 pd; wait 40s");
    let script = filled_in(&situation.finding(Code::StoreDown).cures[1]);

    let declined =
        run_script(&script, &mut situation.run, 40, |_, output| !output.contains("depend on it"));
    assert!(
        declined.status == 1 && !declined.output.contains("store delete"),
        "{}",
        declined.output
    );

    let ScriptResult { status, output, .. } =
        run_script(&script, &mut situation.run, 40, |_, _| true);
    assert!(status == 2 && !output.contains(DONE), "{output}");
    assert!(output.ends_with(&format!("off the network: tikv-1:20160\n{UNCONFIRMED}")), "{output}");
}

#[test]
fn an_upgrade_that_stops_after_tikv_is_left_for_after_the_recovery() {
    let mut run = super::incidents::played("tikv-18197", 0, super::incidents::steps("tikv-18197"));
    let mut situation = Situation { files: operator::files(&mut run), run };
    let cures = situation.finding(Code::NoMajority).cures;
    let script = filled_in(cures.last().expect("a recovery is offered"));
    let script = script.replace("--wait-timeout 600", "--wait-timeout 600 && false");

    let ScriptResult { status, output, .. } =
        run_script(&script, &mut situation.run, 40, |_, _| true);

    assert!(status == 2 && output.contains("The upgrade has stopped"), "{output}");
    assert!(output.ends_with(&format!("the remaining nodes.\n{UNCONFIRMED}")), "{output}");
}
