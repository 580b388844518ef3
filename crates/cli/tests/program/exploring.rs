//! `regionscope releases`, `list --tikv` and `search`: their JSON, their exit statuses, and real
//! clusters.

use serde_json::Value;

use crate::outcome;
use crate::shell::{CAPS, regionscope};

const SCALE_IN: &str = "scenario three\nend 1m\nstore 1,2,3 tikv\ntable a.b\n\
                        step\n    wait 20s\n    pd-ctl store delete 3\n";

fn json(arguments: &str, input: &str) -> (Option<i32>, Value) {
    let output = regionscope(CAPS, arguments, input).output().expect("the program starts");
    (output.status.code(), serde_json::from_slice(&output.stdout).expect("it prints JSON"))
}

#[test]
fn list_says_which_incidents_affect_a_release() {
    let (status, text) = outcome(&mut regionscope(CAPS, "list --tikv v7.5.6", ""));
    assert!(status == Some(0) && text.starts_with("7.5.6 is affected by 10 of these 16"), "{text}");

    let (_, report) = json("list --tikv 7.5.6 --json", "");
    assert_eq!((&report["release"], &report["affected"]), (&"7.5.6".into(), &10.into()));
    let incident = &report["incidents"][0];
    assert_eq!((&incident["id"], &incident["answer"]), (&"tikv-18440".into(), &"affected".into()));
    assert_eq!(incident["fixed_in"], "8.5.5");
    assert_eq!(incident["other_incidents"][0], "tikv-18197");
    let upgrade = serde_json::json!({ "release": "7.5.8", "fixes": ["tikv-18197"], "brings": [] });
    assert_eq!(report["upgrades"][0], upgrade);
}

#[test]
fn list_does_not_guess_for_an_unknown_release_and_refuses_what_is_none() {
    let (status, report) = json("list --tikv 4.0.16 --json", "");
    assert_eq!((status, &report["incidents"][0]["answer"]), (Some(0), &"not-known".into()));
    assert_eq!(report["affected"], Value::Null);

    let (status, text) = outcome(&mut regionscope(CAPS, "list --tikv 7.5", ""));
    assert!(status == Some(64) && text.contains("such as 7.5.6"), "{text}");
}

mod slow {
    use super::*;

    #[test]
    fn releases_are_grouped_by_outcome() {
        let (status, report) = json("releases - --json --tikv 5.4.3", SCALE_IN);
        assert_eq!((status, &report["format"]), (Some(0), &1.into()));
        let [old, new] = [0, 1].map(|at| &report["groups"][at]);
        assert_eq!(old["releases"], serde_json::json!(["5.0.0-rc", "5.2.4", "5.4.3", "6.0.0"]));
        assert_eq!(old["outcome"]["facts"][0]["kind"], "stuck-store");
        assert_eq!(new["outcome"]["facts"][0]["subject"], "pd-ctl store delete 3");
        assert_eq!(report["boundaries"][0]["behaviors"][0]["name"], "store_delete_check");
        let upgrades = report["upgrades"].as_array().expect("it is a list");
        assert_eq!((&upgrades[0], upgrades.last()), (&"6.1.0".into(), Some(&"8.5.8".into())));
        assert_eq!(
            (&report["advised"], &old["outcome"]["affected"]),
            (&"8.5.8".into(), &true.into())
        );
    }

    #[test]
    fn releases_begins_with_the_answer_for_the_users_release() {
        let (_, text) = outcome(&mut regionscope(CAPS, "releases - --tikv 5.4.3", SCALE_IN));
        let unwrapped = text.replace('\n', " ");
        let start = "Does every scale-in finish? \
                     5.4.3 is affected: in the simulation, a store stays Offline. \
                     The bug is fixed in 6.1.0 and later";
        assert!(unwrapped.starts_with(start), "{text}");
        assert!(!text.contains("Provisional"), "a pipe gets only the final answer: {text}");
    }

    #[test]
    fn releases_answers_for_the_typed_release_and_does_not_guess_for_a_newer_one() {
        let (_, text) = outcome(&mut regionscope(CAPS, "releases - --tikv v7.5.6", SCALE_IN));
        assert!(text.contains("Not affected: 7.5.6 does not have this problem."), "{text}");

        for (name, simulated, is_known) in [("7.5.6", "7.5.5", true), ("7.5.99", "7.5.7", false)] {
            let (_, report) = json(&format!("releases - --json --tikv {name}"), SCALE_IN);
            assert_eq!(report["release"], name);
            assert_eq!(report["simulated_release"], simulated);
            assert_eq!(report["is_known"], is_known);
        }

        let (_, text) = outcome(&mut regionscope(CAPS, "releases - --tikv 7.5.99", SCALE_IN));
        let answer = "finish?\nNot known: there are no simulated results for 7.5.99.\n";
        assert!(text.contains(answer), "{text}");
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn releases_gives_a_terminal_a_provisional_answer_on_standard_error() {
        let call = r#"echo "$SCENARIO" | "$PROGRAM" releases - --tikv 5.4.3 > /dev/null"#;
        let mut terminal = std::process::Command::new("script");
        terminal.args(["--quiet", "--command", &format!("{CAPS}; {call}"), "/dev/null"]);
        terminal.envs([("SHELL", "/bin/sh"), ("PROGRAM", crate::PROGRAM), ("SCENARIO", SCALE_IN)]);

        let (_, screen) = outcome(&mut terminal);

        let answer = "Provisional: Does every scale-in finish?\r\n\
                      5.4.3 is affected: in the simulation, a store stays Offline.\r\n";
        assert_eq!(screen.matches(answer).count(), 1, "{screen}");
        assert!(!screen.contains("8.5"), "{screen}");
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn releases_says_at_once_that_a_long_run_takes_long() {
        let month = SCALE_IN.replace("wait 20s", "load all 10/s\n    wait 720h");
        let output = regionscope("ulimit -c 0; ulimit -t 1", "releases -", &month).output();
        let said =
            String::from_utf8(output.expect("the program starts").stderr).expect("it is text");
        assert!(said.contains("720 simulated hours"), "{said}");
    }

    #[test]
    fn finding_nothing_is_not_called_safe() {
        let call = "search - --a 8.5.8 --b 8.5.8 --tries 3";
        let (status, text) = outcome(&mut regionscope(CAPS, call, SCALE_IN));
        assert!(status == Some(0) && text.contains("nothing found in 3 tries"), "{text}");
        for wrong in ["--tries 0", "--time 0s", "--a 3.0.0"] {
            let call = format!("search playground {wrong}");
            assert_eq!(outcome(&mut regionscope(CAPS, &call, "")).0, Some(64), "{wrong}");
        }
    }

    #[test]
    fn a_finding_is_written_as_a_scenario_that_meets_its_expectations() {
        let folder = tempfile::tempdir().expect("a folder can be made");
        let call =
            format!("search - --a 8.5.8 --tries 8 --json --out '{}'", folder.path().display());
        let (status, report) = json(&call, SCALE_IN);
        assert_eq!((status, &report["tries"]), (Some(1), &8.into()));
        let file =
            std::fs::read_dir(&folder).expect("it exists").flatten().next().expect("it has one");
        let (status, text) =
            outcome(&mut regionscope(CAPS, &format!("run '{}'", file.path().display()), ""));
        assert!(status == Some(0) && text.contains("as expected"), "{text}");

        // The same search keeps an edited file, and writes each finding only once.
        let count = || std::fs::read_dir(&folder).expect("it exists").count();
        let (before, found) = (count(), std::fs::read_to_string(file.path()).expect("it is there"));
        let edited = found + "# Mine\n";
        std::fs::write(file.path(), &edited).expect("it can be written");
        for _ in 0..2 {
            assert_eq!((json(&call, SCALE_IN).0, count()), (Some(1), before + 1));
        }
        assert_eq!(std::fs::read_to_string(file.path()).ok(), Some(edited));
    }

    #[test]
    fn the_files_of_a_real_cluster_are_reduced() {
        let call = "search $CLUSTER --a 8.5.8 --b 8.5.8 --tries 2";
        let (status, text) = outcome(&mut regionscope(CAPS, call, ""));
        assert!(status == Some(0) && text.contains("one Region of each kind"), "{text}");
    }

    #[test]
    fn the_summary_names_a_table_whose_hibernated_leader_has_no_majority() {
        let idle = "scenario idle\nend 4m\nstore 1,2,3 tikv\ntable a.b\n\
                    region 10 before a.b leader 1 voters 1 2 3\n\
                    region 20 table a.b rows .. leader 1 voters 1 2 3\n\
                    region 30 after a.b leader 1 voters 1 2 3\n\
                    step\n    wait 2m\n    cut 1 2\n    stop store 3\n";
        let (_, text) = outcome(&mut regionscope(CAPS, "run -", idle));
        assert!(text.contains("cannot be written"), "{text}");
    }

    #[test]
    fn a_few_tries_find_that_two_of_three_stores_suffice() {
        for seed in 1..=3 {
            let (_, report) =
                json(&format!("search - --a 8.5.8 --tries 5 --seed {seed} --json"), SCALE_IN);
            let mut found = report["found"].as_array().expect("it is a list").iter();
            assert!(found.any(|it| it["fact"]["kind"] == "unavailable"), "seed {seed}");
        }
    }
}
