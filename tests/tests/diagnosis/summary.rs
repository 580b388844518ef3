//! The first screen of a diagnosis names the next step, and the rest repeats nothing.

use super::situation::{FIVE, Situation};

/// The lines before the first finding.
fn first_screen(situation: &Situation) -> String {
    let text = situation.printed();
    text.split("\n[").next().expect("a split has a first part").to_owned()
}

#[test]
fn a_next_step_in_sql_is_shown() {
    let two_stores =
        "store 1,2,3 tikv\nstore 6,7 tiflash\ntable db.t tiflash 2 available regions 2";
    let mut situation = Situation::after(two_stores, "wait 1s").without("rules.json");
    for (name, text) in &mut situation.files {
        if name == "tiflash_replica.txt" {
            *text = "TABLE_SCHEMA,TABLE_NAME,TABLE_ID,REPLICA_COUNT,AVAILABLE,PROGRESS\n\
                     db,t,101,3,1,0.67\n"
                .to_owned();
        }
    }
    let screen = first_screen(&situation);
    assert!(screen.contains("\n      ALTER TABLE db.t SET TIFLASH REPLICA 2;"), "{screen}");
}

#[test]
fn a_lost_majority_says_which_stores_suffice_and_prints_their_start_once() {
    let lost = Situation::after(FIVE, "stop store 1,2; wait 1m");
    let screen = first_screen(&lost);
    assert!(screen.contains("Start store 1 or store 2, and nothing is lost"), "{screen}");

    let text = lost.printed();
    assert_eq!(text.matches("1. [shell] Start the stores").count(), 1, "{text}");
    assert!(text.contains("The same steps as under [no-majority]"), "{text}");
    assert!(text.contains("and others, which `--json` lists"), "{text}");
}

#[test]
fn routine_operators_are_left_out_during_an_outage() {
    let moving = "pd-ctl store delete 5; wait 1s";
    assert!(Situation::after(FIVE, moving).printed().contains("[operator-running]"));
    let outage = Situation::after(FIVE, &format!("stop store 1,2; wait 1m; {moving}"));
    outage.finding(sim::health::Code::OperatorRunning);
    assert!(!outage.printed().contains("[operator-running]"));
}

#[test]
fn voters_that_fall_behind_on_a_running_store_get_a_next_step() {
    let commands = "wait 6m; load all 10/s; cut 1 2,3,4,5; wait 4m";
    let screen = first_screen(&Situation::after(FIVE, commands).without_logs());
    assert!(screen.contains("in both directions: 1"), "{screen}");
    assert!(screen.contains("tikv-2 20160`\n      nc -zv -w 5 tikv-1 20160"), "{screen}");
}

#[test]
fn an_eviction_during_an_upgrade_is_left_to_tiup() {
    let evicted =
        || Situation::after(FIVE, "pd-ctl scheduler add evict-leader-scheduler 2; wait 9s");
    assert!(first_screen(&evicted()).contains("scheduler remove"));
    let screen = first_screen(&evicted().edit("\"version\": \"8.5.2\"", "\"version\": \"8.5.5\""));
    assert!(screen.contains("Let a running TiUP command finish"), "{screen}");
    assert!(!screen.contains("scheduler remove"), "{screen}");
}

#[test]
fn a_log_without_a_known_message_is_said_to_be_read() {
    let line = "[2025/05/06 10:00:01.000 +08:00] [INFO] [kv.rs:1] [\"something else\"]\n";
    let situation = Situation::after(FIVE, "wait 1s").without_logs().with("tikv.log", line);
    assert!(first_screen(&situation).contains("one log read, with no known fault in it"));
}
