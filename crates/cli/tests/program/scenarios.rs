//! Runs every file of `tests/scenarios` strictly, in each release that it names.
//! `SCENARIOS=tiup` selects the files whose path contains that word.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use anyhow::Result;
use scenario::Scenario;

use crate::shell::{CAPS, regionscope};
use crate::{PROGRAM, TESTS, outcome};

fn releases(scenario: &Scenario) -> BTreeSet<&'static str> {
    let lines = scenario.steps.iter().flat_map(|step| &step.lines);
    let checked = lines.flat_map(|line| &line.checks).flat_map(|check| &check.releases);
    let expected = scenario.expectations.iter().map(|expected| &expected.release);
    scenario.releases.iter().chain(checked).chain(expected).map(|release| release.name()).collect()
}

/// The output of `run` for a cluster with one table, after these lines.
fn summary_after(lines: &str) -> Result<String> {
    let folder = tempfile::tempdir()?;
    let cluster = "store 1,2,3 tikv\nstore 4,5 tiflash\ntable a.b regions 1 tiflash 2 available";
    let file = format!("scenario x\nreleases 8.5.8\nend 0s\n{cluster}\nstep\nwait 20s\n{lines}\n");
    fs::write(folder.path().join("x.scn"), file)?;

    let (status, text) = outcome(&mut crate::command(folder.path(), "run x.scn --strict"));
    assert_eq!(status, Some(0), "{text}");
    Ok(text)
}

#[test]
fn the_summary_counts_the_same_dead_peers_as_the_condition() -> Result<()> {
    for (stores, count) in [("1", 4), ("1,2", 8), ("1,2,3", 12)] {
        let checks = format!(
            "check dead peers at least {count}\ncheck not dead peers at least {}",
            count + 1
        );
        let summary = summary_after(&format!("stop store {stores}\n{checks}"))?;
        assert!(summary.contains(&format!(" {count} (on store")), "{summary}");
    }
    Ok(())
}

#[test]
fn the_summary_does_not_call_stopped_tiflash_replicas_available() -> Result<()> {
    for (line, expected) in [
        ("wait 1s", "2 TiFlash replicas available"),
        ("stop store 4", "TiDB's outdated status, but one Region has only 1 working"),
        ("stop store 4,5", "TiDB's outdated status, but one Region has only 0 working"),
    ] {
        let summary = summary_after(line)?;
        assert!(summary.contains(expected), "{summary}");
    }
    Ok(())
}

#[test]
fn checks_and_strictness_decide_the_exit_status() {
    for (lines, plain, strict) in [
        ("start store 1", 0, 1),
        ("start store 1\ncheck refused already   running", 0, 0),
        ("start store 1\ncheck refused tombstone", 1, 1),
        ("start store 1\ncheck running 1", 0, 1),
        ("stop store 1\ncheck refused", 1, 1),
        ("pd-ctl store 9", 0, 1),
        ("pd-ctl store 1\ncheck answer has Offline", 1, 1),
        ("wait until down 1 for at most 1s", 0, 1),
        ("wait until down 1 for at most 1s\ncheck not down 1", 0, 0),
        ("wait until down 1 for at most 1s\ncheck not down 2", 0, 1),
        ("stop store 1\ncheck running 1\nstart store 1", 1, 1),
        ("wait 1s\ncheck leaders on 9 at most 0", 1, 1),
        ("wait 1s\ncheck log of 1 has became leader", 0, 0),
        ("wait 1s\ncheck log of pd has became leader", 1, 1),
        ("wait 1s\ncheck in 6.1.0 down 1", 0, 1),
        ("wait 1s\nexpect 6.1.0\nall regions led", 0, 1),
        ("check all regions led", 64, 64),
        ("wait 1s\ncheck refused", 64, 64),
    ] {
        let file = format!("scenario x\nend 0s\nstore 1,2,3 tikv\nstep\n{lines}\n");
        for (arguments, expected) in [("run -", plain), ("run - --strict", strict)] {
            let (status, text) = outcome(&mut regionscope(CAPS, arguments, &file));
            assert_eq!(status, Some(expected), "{arguments}\n{lines}\n{text}");
        }
    }
}

#[test]
fn a_strict_run_warns_of_keys_without_a_region() {
    let manual = include_str!("../../../../docs/scenario-format.md");
    let (_, from_example) = manual.split_once("scenario own-regions").expect("it is there");
    let (cluster, _) = from_example.split_once("```").expect("the example ends");
    let example = format!("scenario x\nend 0s{cluster}");
    let without_index = example.replace("region 15 ", "# ");
    let generated = "scenario x\nend 0s\nstore 1,2,3 tikv\ntable a.b\n".to_owned();
    for (file, warns) in [(example, false), (generated, false), (without_index, true)] {
        let (status, text) = outcome(&mut regionscope(CAPS, "run - --strict", &file));
        assert_eq!((status, text.contains("No Region has the keys")), (Some(0), warns), "{text}");
    }
}

#[test]
fn an_outage_at_the_end_gets_a_warning_unless_the_file_expects_it() {
    for (lines, warns) in [
        ("stop store 1\nwait 1m", false),
        ("stop store 1,2\nwait 1m", true),
        ("stop store 1,2\nwait 1m\ncheck not writable a.b", false),
        ("stop store 1,2\nwait 1m\nexpect 8.5.8\nnot writable a.b", false),
    ] {
        let file = format!(
            "scenario x\nend 0s\nreleases 8.5.8\nstore 1,2,3 tikv\ntable a.b\nstep\n{lines}"
        );
        let (status, text) = outcome(&mut regionscope(CAPS, "run - --strict", &file));
        assert_eq!((status, text.contains("ends in an outage")), (Some(0), warns), "{text}");
    }
}

#[test]
fn a_wait_in_vain_says_what_it_found_and_why() {
    let run = |regions: u32| {
        let file = format!(
            "scenario x\nend 0s\nstore 1,2,3 tikv\ntable a.b regions {regions}\nstep\nwait 20s\n\
             pd-ctl scheduler add evict-leader-scheduler 2\nwait until leaders on 2 at most 0\n\
             pd-ctl scheduler remove evict-leader-scheduler-2\n\
             wait until leaders on 2 at least 1 for at most 1m"
        );
        outcome(&mut regionscope(CAPS, "run -", &file)).1
    };
    let (few, many) = (run(6), run(22));
    assert!(few.contains("Found 0. PD balances leaders only"), "{few}");
    assert!(!many.contains("not reached"), "{many}");
}

#[test]
fn a_split_brain_is_explained_once() {
    let arguments = "run ../../../tests/scenarios/reports/tikv-8685.scn";
    let (_, text) = outcome(&mut regionscope(CAPS, arguments, ""));
    assert_eq!(text.matches("had two leaders").count(), 1, "{text}");
    assert!(!text.contains("defect"), "{text}");
}

#[test]
fn verify_waits_for_the_effect_of_the_last_command() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("answer.scn");
    let story = "scenario tikv-18872\nrun\ncluster 8.5.2\nat 0s step 1\nat 0s step 2";
    for (command, expected) in [("tiup cluster upgrade demo v8.5.5", 0), ("heal", 1)] {
        fs::write(&path, format!("{story}\nat 9m {command}\nuntil 9m\n"))?;
        let (status, text) = outcome(Command::new(PROGRAM).arg("verify").arg(&path));
        assert_eq!(status, Some(expected), "{text}");
    }
    Ok(())
}

mod slow {
    use super::*;

    #[test]
    fn scenario_files_pass_strictly() -> Result<()> {
        let wanted = env::var("SCENARIOS").unwrap_or_default();
        let (mut runs, mut failures) = (0, String::new());
        for topic in Path::new(TESTS).join("scenarios").read_dir()? {
            for file in topic?.path().read_dir()? {
                let path = file?.path().display().to_string();
                if !path.ends_with(".scn") || !path.contains(&wanted) {
                    continue;
                }
                let scenario = Scenario::parse(&path, &fs::read_to_string(&path)?)?;
                let printed = scenario.to_string();
                assert_eq!(Scenario::parse(&path, &printed)?.to_string(), printed);
                for release in releases(&scenario) {
                    let arguments = ["run", "--strict", &path, "--tikv", release];
                    let (status, text) = outcome(Command::new(PROGRAM).args(arguments));
                    runs += 1;
                    if status != Some(0) {
                        let reason = text.rsplit("\n\n").next().unwrap_or_default();
                        failures += &format!("{path} in {release}: {reason}");
                    }
                }
            }
        }
        assert!(runs > 0 && failures.is_empty(), "{runs} runs\n{failures}");
        Ok(())
    }
}
