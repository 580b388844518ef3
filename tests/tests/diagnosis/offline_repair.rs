//! A transcript of `tikv-ctl unsafe-recover remove-fail-stores` shows stores as given up, and
//! a part of a recovery's output does not show that they were not.

use diagnosis::before::Safety::{Safe, Unknown, Unsafe};
use diagnosis::cure::drafts::CureKind;
use sim::StoreId;
use sim::health::Code;

use super::situation::{FIVE, Situation};

const START: &str = "tiup cluster start prod -N tikv-4:20160";
const COMMAND: &str = "$ tikv-ctl --data-dir /d unsafe-recover remove-fail-stores -s 4,5 -r 20\n";
const OUTPUT: &str = "removing stores [4, 5] from configurations...\n";
const LOG: &str = "[2025/05/06 10:02:00.200 +08:00] [INFO] [debug.rs:586] [\"peers changed\"] \
    [new_peers=\"[id: 21 store_id: 3]\"] \
    [old_peers=\"[id: 21 store_id: 3, id: 22 store_id: 4, id: 23 store_id: 5]\"] [region_id=20]\n";
const JSON_LOG: &str = "{\"level\":\"INFO\",\"caller\":\"debug.rs:586\",\
    \"message\":\"peers changed\",\"time\":\"2025/05/06 10:02:00.200 +08:00\",\
    \"new_peers\":\"[id: 21 store_id: 3]\",\
    \"old_peers\":\"[id: 21 store_id: 3, id: 22 store_id: 4, id: 23 store_id: 5]\"}\n";

fn two_stores_lost() -> Situation {
    Situation::after(FIVE, "stop store 4,5; wait 2m").with_version("5.4.3").without_logs()
}

#[test]
fn no_part_of_a_transcript_lets_the_removed_stores_start() {
    two_stores_lost().answers(START, Safe, "");

    let whole = format!("{COMMAND}{OUTPUT}{LOG}success\n");
    let with_host = format!("tikv-3: {OUTPUT}");
    let of_ansible =
        format!("ok: [tikv-3] => {{\n  \"stdout_lines\": [\n    {OUTPUT:?}\n  ]\n}}\n");
    let second_fails = format!("{OUTPUT}success\nDebugger::remove_fail_stores: no such region\n");
    for transcript in [&whole, OUTPUT, LOG, JSON_LOG, &with_host, &of_ansible, &second_fails] {
        let repaired = two_stores_lost().with("notes.txt", transcript);
        assert!(repaired.short().contains("as notes.txt shows"), "{}", repaired.short());

        for situation in [repaired, two_stores_lost().with("notes.txt", transcript).masked()] {
            situation.answers("start store 4", Unsafe, "was removed by unsafe recovery");
            let cures = situation.finding(Code::NoMajority).cures;
            let kinds: Vec<_> = cures.iter().map(|cure| cure.kind).collect();
            assert_eq!(kinds, [CureKind::Resume], "{transcript}");
        }
    }
}

#[test]
fn a_command_without_a_result_leaves_a_doubt() {
    let failed = format!("{COMMAND}{OUTPUT}Debugger::remove_fail_stores: no such region\n");
    let long_flag = "tiup ctl:v5.4.3 tikv unsafe-recover remove-fail-stores --stores=5,4\n";
    let in_loop = "for h in a b; do ssh $h tikv-ctl unsafe-recover remove-fail-stores -s 4; done\n";
    let continued = COMMAND.replace(" -s ", " \\\n  -s ");
    let with_variable = COMMAND.replace("4,5", "$DEAD");
    for transcript in [COMMAND, &failed, long_flag, in_loop, &continued, &with_variable] {
        let tried = two_stores_lost().with("notes.txt", transcript);

        tried.answers(START, Unknown, "may list this store as failed");
        assert!(tried.short().contains("never start the named store"), "{}", tried.short());
    }
    // The number after `-r` is a Region.
    let other = COMMAND.replace("-s 4,5 -r 20", "-s 5 -r 4");
    two_stores_lost().with("notes.txt", &other).answers(START, Safe, "");
}

#[test]
fn a_removed_store_that_runs_is_reported() {
    let returned = Situation::after(FIVE, "wait 1s").with("notes.txt", OUTPUT);

    assert_eq!(returned.finding(Code::GivenUpStoreRuns).stores, [4, 5].map(StoreId));
    assert!(returned.causes(Code::GivenUpStoreRuns)[0].contains("as notes.txt shows"));
}

#[test]
fn the_end_of_a_recoverys_output_does_not_clear_a_silent_store() {
    let end = r#"[{"info": "Unsafe recovery Finished", "time": "2025-05-06 10:00:00.000"}]"#;
    let filtered = "$ pd-ctl unsafe remove-failed-stores show | grep -c failed\n1\n";
    for output in [end, filtered] {
        let lost = two_stores_lost().without("recovery.json").with("notes.txt", output);

        lost.answers(START, Unknown, "which stores were removed");
        lost.masked().answers("start store 4", Unknown, "which stores were removed");
    }
}
