//! A script does not strand its operator: `scale-out` gets its login, and in a terminal a failed
//! command can run again, after its gates.

use diagnosis::cure::commands::PlannedCommand;
use scenario::Run;
use sim::health::Code;
use tests::console::type_line;
use tests::terminal::{Machines, ScriptInput, ScriptResult, run_script_with};

use super::plan_scripts::{cure_of, filled_in};
use super::situation::Situation;

const AGAIN: &str = "Repeat its checks, if it has any, and run it again? [yes/no] ";
const CHECK_AGAIN: &str = "Check again and go on if it passes? [yes/no] ";
const DONE: &str = "All steps are done";
const DELETE: &str = "store delete 1";
const ADDRESS_CHECK: &str = "select(.address ==";

/// A cluster of these stores that has lost store 1, and the script that gives that store up.
fn lost_store(stores: &str) -> (Run, String) {
    let setup = format!("store {stores} tikv\ntable db.t regions 2");
    let situation = Situation::after(&setup, "stop store 1; wait 40s");
    let script = filled_in(&situation.finding(Code::StoreDown).cures[1]);
    (situation.run, script)
}

fn with_login(flags: &str) -> Machines {
    Machines { new_host_login: flags.to_owned(), ..Machines::default() }
}

fn failing(calls: &[&'static str]) -> Machines {
    Machines { failing_calls: calls.to_vec(), ..Machines::default() }
}

fn in_terminal(
    mut machines: Machines,
    (mut run, script): (Run, String),
    agrees: impl FnMut(&mut Run, &str) -> bool,
) -> ScriptResult {
    run_script_with(ScriptInput::Terminal, &mut machines, &script, &mut run, 40, agrees)
}

/// The lines that follow the only offer to run a command again.
#[track_caller]
fn after_offer(output: &str) -> Vec<&str> {
    let parts: Vec<_> = output.split(AGAIN).collect();
    assert_eq!(parts.len(), 2, "{output}");
    parts[1].lines().skip(1).collect()
}

#[test]
fn scale_out_gets_the_login_that_is_shown_before_the_first_step() {
    let (mut run, script) = lost_store("1,2,3");
    let script = format!("HOME=/home/ops SCALE_OUT_LOGIN='-u root -i ~/key'\n{script}");
    let mut machines = with_login("-u root -i /home/ops/key");

    let ScriptResult { status, output, .. } =
        run_script_with(ScriptInput::Pipe, &mut machines, &script, &mut run, 40, |_, _| true);

    assert!(status == 0 && output.contains(DONE), "{output}");
    let (opening, _) = output.split_once("[yes/no]").expect("it asks before its first step");
    assert!(opening.contains("SCALE_OUT_LOGIN='-u root -i /home/ops/key'"), "{output}");
    assert!(!lost_store("1,2,3,4").1.contains("\nshow_login\n"));
}

#[test]
fn a_failed_scale_out_asks_for_its_login_again() {
    let ScriptResult { status, output, .. } =
        in_terminal(with_login("-u root -p"), lost_store("1,2,3"), |_, _| true);

    assert!(status == 0 && output.contains(DONE), "{output}");
    // The gate of the earlier deletion does not belong to this step.
    let lines = after_offer(&output);
    assert!(lines[0].ends_with("They are now []"), "{output}");
    assert_eq!(lines[2], "$ tiup cluster scale-out prod scale-out.yml -u root -p", "{output}");
}

#[test]
fn a_scale_out_that_is_finished_by_hand_leads_to_the_next_step() {
    for (is_finished, expected_status) in [(true, 0), (false, 1)] {
        let (run, script) = lost_store("1,2,3");
        // TiUP adds the node, and fails all the same.
        let script = script.replace("; do prepare_scale_out", " && false; do prepare_scale_out");

        let ScriptResult { status, output, .. } =
            in_terminal(Machines::default(), (run, script), |_, output| {
                !output.ends_with(AGAIN) && (is_finished || !output.contains("start them yourself"))
            });

        assert_eq!(status, expected_status, "{output}");
        assert!(output.contains("start them yourself"), "{output}");
    }
}

#[test]
fn without_a_terminal_nothing_is_offered() {
    for (mut machines, stores) in [
        (with_login("-p"), "1,2,3"),
        (failing(&[DELETE]), "1,2,3,4"),
        (failing(&[ADDRESS_CHECK]), "1,2,3,4"),
    ] {
        let (mut run, script) = lost_store(stores);
        let ScriptResult { status, output, .. } =
            run_script_with(ScriptInput::Pipe, &mut machines, &script, &mut run, 40, |_, _| true);

        assert!(status == 1 && output.contains("Stopped in step"), "{output}");
        assert!(!output.contains(AGAIN) && !output.contains(CHECK_AGAIN), "{output}");
    }
}

#[test]
fn an_irreversible_command_runs_again_only_after_its_gate() {
    let ScriptResult { status, output, .. } =
        in_terminal(failing(&[DELETE]), lost_store("1,2,3,4"), |_, _| true);

    assert!(status == 0 && output.contains(DONE), "{output}");
    let lines = after_offer(&output);
    let checks = lines.iter().take_while(|line| **line == "true").count();
    assert!(checks > 0 && lines[checks] == "$ pd-ctl store delete 1", "{output}");
}

#[test]
fn a_store_that_returns_while_the_offer_waits_is_not_deleted() {
    let ScriptResult { status, output, .. } =
        in_terminal(failing(&[DELETE]), lost_store("1,2,3,4"), |run, output| {
            if output.ends_with(AGAIN) {
                type_line(run, "start store 1");
                type_line(run, "wait 30s");
            }
            true
        });

    assert!(status == 1 && output.contains("have come back or joined"), "{output}");
    assert!(!after_offer(&output).iter().any(|line| line.contains(DELETE)), "{output}");
}

#[test]
fn an_unanswered_check_is_repeated_with_those_before_it() {
    let ScriptResult { status, output, .. } =
        in_terminal(failing(&[ADDRESS_CHECK]), lost_store("1,2,3,4"), |_, _| true);

    assert!(status == 0 && output.contains(DONE), "{output}");
    assert!(output.contains(&format!("{CHECK_AGAIN}\ntrue\ntrue\n\n3. ")), "{output}");
}

#[test]
fn a_check_that_prints_false_is_not_offered_again() {
    let (run, script) = lost_store("1,2,3,4");
    let script = script.replacen("query() {", "query() { echo false; return;", 1);

    let ScriptResult { status, output, .. } =
        in_terminal(Machines::default(), (run, script), |_, output| !output.ends_with(CHECK_AGAIN));

    assert!(status == 1 && !output.contains(CHECK_AGAIN), "{output}");
}

#[test]
fn a_command_runs_until_it_works_or_the_operator_declines() {
    for (accepted_offers, expected_status) in [(1, 1), (2, 0)] {
        let run = Situation::after("store 1 tikv", "wait 1s").run;
        let script = filled_in(&cure_of(vec![PlannedCommand::ShowOperators]));
        let script = script.replace("run pd-ctl operator show", "run tiup cluster display prod");

        let ScriptResult { status, output, calls } =
            in_terminal(failing(&["display", "display"]), (run, script), |_, output| {
                output.matches(AGAIN).count() <= accepted_offers
            });

        assert_eq!((status, calls), (expected_status, accepted_offers + 1), "{output}");
    }
}
