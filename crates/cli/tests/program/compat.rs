//! Command lines of earlier versions keep their exit statuses and JSON fields, and the program
//! prints the notices about old or altered input. `tests/compat/README.md` describes the fixtures.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};

use crate::{TESTS, call, command, outcome};

pub(crate) fn fixtures(commit: &str) -> PathBuf {
    Path::new(TESTS).join("compat").join(commit)
}

/// Collects `PATH TYPE` for each value. Keys that are data, such as store IDs, become `*`.
fn fields(value: &Value, path: &str, found: &mut BTreeSet<String>) {
    let kind = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(items) => {
            items.iter().for_each(|item| fields(item, &format!("{path}[]"), found));
            "array"
        }
        Value::Object(members) => {
            for (key, member) in members {
                let is_data = key.contains([' ', '.']) || key.parse::<u64>().is_ok();
                fields(member, &format!("{path}.{}", if is_data { "*" } else { key }), found);
            }
            "object"
        }
    };
    found.extend([format!("{path} {kind}"), format!("{path} any")]);
}

/// Collects what has to stay of an output: the fields of JSON, or the heading of a CSV table.
fn shape(output: &[u8], found: &mut BTreeSet<String>) {
    if let Ok(json) = serde_json::from_slice(output) {
        fields(&json, "", found);
    } else if let Some(heading) = String::from_utf8_lossy(output).lines().next() {
        found.insert(heading.to_owned());
    }
}

/// The shape of a recorded output. A field that had no value may have any.
fn recorded_shape(path: &Path) -> Result<BTreeSet<String>> {
    let mut recorded = BTreeSet::new();
    shape(&fs::read(path).with_context(|| path.display().to_string())?, &mut recorded);
    recorded.retain(|field| !field.ends_with(" null"));
    Ok(recorded)
}

/// What `commands.txt` asks of a call. It lists the fields, or names a file with the output.
fn promised<'a>(folder: &Path, lines: impl Iterator<Item = &'a str>) -> Result<BTreeSet<String>> {
    let mut promised = BTreeSet::new();
    for line in lines {
        if let Some((status, file)) = line.split_once(", output in ") {
            promised.insert(status.to_owned());
            promised.extend(recorded_shape(&folder.join(file))?);
        } else {
            promised.insert(line.to_owned());
        }
    }
    Ok(promised)
}

/// Runs a command line, and returns a message for each promised status or field that it lacks.
fn broken_promises(commit: &str, line: &str, promised: &BTreeSet<String>) -> Result<Vec<String>> {
    let output = call(&fixtures(commit), line);
    let status = format!("exit {}", output.status.code().context("it exits by itself")?);
    let mut found = BTreeSet::from([status]);
    shape(&output.stdout, &mut found);
    let missing = promised.difference(&found);
    Ok(missing.map(|missing| format!("{commit}: {line}: no `{missing}`")).collect())
}

fn json_of(folder: &Path, line: &str) -> Result<Value> {
    serde_json::from_slice(&call(folder, line).stdout).with_context(|| line.to_owned())
}

fn finding_codes(report: &Value) -> Vec<&str> {
    let findings = report["findings"].as_array().expect("it lists findings");
    findings.iter().map(|finding| finding["code"].as_str().expect("it has a code")).collect()
}

/// Runs the lines of a commit's `commands.tsv`, which must have `count` of them.
fn check_command_table(commit: &str, count: usize) -> Result<()> {
    let folder = fixtures(commit);
    let table = fs::read_to_string(folder.join("commands.tsv"))?;
    let rows: Vec<Vec<&str>> = table.lines().skip(1).map(|row| row.split('\t').collect()).collect();
    assert_eq!(rows.len(), count);
    let mut faults = Vec::new();
    for row in rows {
        let [command, status, file] = row[..] else { bail!("not three columns: {row:?}") };
        // `figure` needs a built site, so `site.rs` runs it.
        if command.contains("regionscope figure ") {
            continue;
        }
        let mut promised = recorded_shape(&folder.join(file))?;
        // Text for people may change.
        if file.ends_with(".txt") {
            promised.clear();
        }
        promised.insert(format!("exit {status}"));
        let line = command.strip_prefix("regionscope ").context("it calls the program")?;
        faults.extend(broken_promises(commit, line, &promised)?);
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    Ok(())
}

#[test]
fn deprecated_fields_equal_their_replacements() -> Result<()> {
    let loops = ["/resolves/1/needless_loops", "/resolves/1/orphaned_resolve_loops"];
    for (line, [old, new]) in [
        ("contrast pd-9624 --until 1s --json", ["/worlds", "/clusters"]),
        ("run pd-9624 --until 10m --json", ["/ghost_peers", "/dead_peers"]),
        ("run tikv-9590 --until 10m --json", loops),
    ] {
        let json = json_of(&fixtures(""), line)?;
        assert!(json.pointer(&format!("{old}/0")).is_some(), "{line}: {old} is empty");
        assert_eq!(json.pointer(old), json.pointer(new), "{line}");
    }
    Ok(())
}

#[test]
fn notices_go_to_standard_error_once() -> Result<()> {
    let link = include_str!("../../../../tests/inputs/ends-differently.link").trim();
    let differs = "Cluster A, exercise solved: was yes, now no.";
    for (line, status, notice) in [
        ("run scenarios/tikv-9590.scn --until 1s --json", 0, "It opens as 5.0.0-rc"),
        ("run tikv-9590 --tikv 4.0.16 --until 1s", 0, "It opens as 5.0.0-rc"),
        ("run #v1.DQL_CAACKDgAAAD1GgA --until 1s", 0, "revision 1 of tikv-18440"),
        (&format!("verify {link}"), 1, differs),
        (&format!("run {link} --json"), 0, differs),
        (&format!("contrast {link} --until 1s"), 0, differs),
        (&format!("render {link} --format svg"), 0, differs),
    ] {
        let output = call(&fixtures("55eb78a"), line);
        assert_eq!(output.status.code(), Some(status), "{line}");
        assert_eq!(String::from_utf8(output.stderr)?.matches(notice).count(), 1, "{line}");
        assert!(!String::from_utf8(output.stdout)?.contains(notice), "{line}");
    }
    Ok(())
}

#[test]
fn a_list_of_links_may_come_from_mail_or_windows() -> Result<()> {
    let links = fs::read_to_string(fixtures("c5760fc").join("solved-links.txt"))?;
    let (front, back) = links.lines().next().context("a link")?.split_at(72);
    let short = "https://example.org/lab/?lang=en&amp;incident=pd%2D10350&at=700000&cure=2";
    let list = format!("\u{feff}<{front}\r\n{back}>.\r\n{short}\r\n{front} {back}。\r\n");
    let folder = tempfile::tempdir()?;
    let utf16 = |unit: fn(u16) -> [u8; 2]| list.encode_utf16().flat_map(unit).collect();
    for bytes in [list.as_bytes().to_vec(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
        fs::write(folder.path().join("links.txt"), bytes)?;
        let output = call(folder.path(), "verify - < links.txt");
        assert!(output.stderr.is_empty(), "{output:?}");
        let table = String::from_utf8(output.stdout)?;
        assert!(table.lines().count() == 4 && !table.contains("cannot be opened"), "{table}");
    }
    assert_eq!(call(folder.path(), "verify -").status.code(), Some(64), "the list is empty");
    Ok(())
}

#[test]
fn a_file_may_be_named_like_a_link() -> Result<()> {
    let folder = tempfile::tempdir()?;
    fs::write(folder.path().join("v2.scn"), "scenario own-cluster\n")?;
    let output = call(folder.path(), "run v2.scn");
    assert!(output.status.success(), "{output:?}");
    Ok(())
}

#[test]
fn contrast_takes_the_first_two_clusters_of_a_run() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let run = "scenario own-cluster\nrun\ncluster 8.5.2\ncluster 8.5.5\ncluster 8.5.8\n\
               at 0s in c stop store 1\nuntil 1s\n";
    fs::write(folder.path().join("three.scn"), run)?;
    let output = call(folder.path(), "contrast three.scn");
    assert!(output.status.success(), "{output:?}");
    Ok(())
}

#[test]
fn a_masked_file_holds_the_same_cluster() -> Result<()> {
    let plan = json_of(&fixtures("c5760fc"), "plan masked-plan.txt --tikv 8.5.8 --json")?;
    assert_eq!(plan["read"]["stores"], 7);
    assert_eq!(plan["read"]["regions"], 70);
    assert_eq!(plan["failed"], json!([1, 4, 5, 6]));
    assert_eq!(plan["regions"]["majority_lost"], 38);
    Ok(())
}

#[test]
fn a_snapshot_and_its_masked_file_hold_the_same_cluster() -> Result<()> {
    for folder in ["89ff3086", "89868bde", "079480ee"].map(fixtures) {
        for input in ["snapshot", "masked.txt"] {
            let place = folder.join(input).display().to_string();
            let plan = json_of(&folder, &format!("plan {input} --json"))?;
            assert_eq!(plan["read"]["stores"], 5, "{place}");
            assert_eq!(plan["read"]["regions"], 12, "{place}");
            assert_eq!(plan["failed"], json!([4, 5]), "{place}");
            assert_eq!(plan["regions"]["majority_lost"], 4, "{place}");
            let regained = |store| json!({ "store": store, "regions_regained": 4 });
            assert_eq!(plan["alone"], json!([regained(4), regained(5)]), "{place}");

            let output = call(&folder, &format!("diagnose {input} --full"));
            assert_eq!(output.status.code(), Some(1), "{place}");
            let text = String::from_utf8(output.stdout)?;
            let verdict = "Unavailable: 4 of 12 Regions can be neither read nor written";
            let finding = "Regions have lost their majority";
            for part in ["3 tables", "1 placement rule", verdict, finding] {
                assert!(text.contains(part), "{place}: no `{part}` in {text}");
            }
        }
    }
    Ok(())
}

#[test]
fn a_member_of_pd_is_down_in_the_snapshot_and_the_masked_file_of_89868bde() -> Result<()> {
    let folder = fixtures("89868bde");
    for (input, has_addresses) in [("snapshot", true), ("masked.txt", false)] {
        let report = json_of(&folder, &format!("diagnose {input} --json"))?;
        let findings = report["findings"].as_array().context("it lists findings")?;
        assert!(findings.iter().any(|finding| finding["code"] == "pd-member-down"), "{report}");
        assert_eq!(report.to_string().contains("10.0."), has_addresses, "{report}");
    }
    let report = json_of(&folder, "diagnose snapshot --before 'restart host 10.0.1.11' --json")?;
    assert_eq!(report["before"]["answer"], "unsafe");
    assert!(report["before"]["reasons"].to_string().contains("1 of its 3 members"), "{report}");
    Ok(())
}

#[test]
fn the_masked_files_of_079480ee_have_the_findings_of_their_originals() -> Result<()> {
    let all = [
        "no-majority",
        "node-down",
        "pd-member-down",
        "store-down",
        "few-replicas",
        "store-panic",
        "tool-error",
        "out-of-scope",
    ];
    let in_display = ["node-down", "pd-member-down", "store-down"];
    for (input, expected, has_addresses) in [
        ("snapshot tools-output", &all[..], true),
        ("masked.txt", &all, false),
        ("tools-output/display.txt", &in_display, true),
        ("masked-display.txt", &in_display, false),
    ] {
        // Masked files of that format do not hold the TiDB server that is Down.
        let mut expected = expected.to_vec();
        expected.retain(|code| has_addresses || *code != "node-down");

        let report = json_of(&fixtures("079480ee"), &format!("diagnose {input} --json"))?;
        assert_eq!(finding_codes(&report), expected, "{input}");
        assert_eq!(report.to_string().contains("10.0."), has_addresses, "{report}");
    }
    Ok(())
}

#[test]
fn verify_judges_the_answers_of_89868bde_whose_exercise_it_has() -> Result<()> {
    let (own, ticket) = (r#"Retire a store: <old> & ""new"""#, "Data disks are not mounted");
    let answers =
        [("learner-1", own), ("learner-1", ticket), ("learner-2", ticket), ("learner-2", own)];
    let (unchecked, solved) = (r#""not checked","""#, r#""solved",2"#);
    for (flags, results) in [
        ("", [unchecked, r#""not solved",4"#, r#""solved",3"#, unchecked]),
        ("--exercise own-course.txt", [solved, unchecked, unchecked, solved]),
    ] {
        let output = call(&fixtures("89868bde"), &format!("verify {flags} --csv - < hand-ins.txt"));
        let table = String::from_utf8(output.stdout)?;
        for (number, ((name, exercise), result)) in (1..).zip(answers.into_iter().zip(results)) {
            let row = format!(r#"{number},"{name}","{exercise}",{result},"#);
            assert!(table.lines().any(|line| line.starts_with(&row)), "no {row} in {table}");
        }
    }
    Ok(())
}

#[test]
fn masked_files_since_dac5397d_hold_the_same_cluster_as_their_originals() -> Result<()> {
    for (commit, codes, notices) in [
        (
            "dac5397d",
            &[
                "no-majority",
                "pd-member-down",
                "store-down",
                "few-replicas",
                "offline-at-risk",
                "store-offline",
                "tool-error",
            ][..],
            &["scale-in of these stores ended", "name of a known export", "workbook"][..],
        ),
        (
            "bf39e856",
            &[
                "no-majority",
                "node-down",
                "store-down",
                "few-replicas",
                "fatal-error",
                "no-space-left",
            ],
            &[],
        ),
    ] {
        let folder = fixtures(commit);
        for (input, has_addresses) in [("snapshot tools-output", true), ("masked.txt", false)] {
            let place = format!("{commit}: {input}");
            let plan = json_of(&folder, &format!("plan {input} --json"))?;
            assert_eq!(plan["read"]["stores"], 5, "{place}");
            assert_eq!(plan["read"]["regions"], 5, "{place}");
            assert_eq!(plan["failed"], json!([4, 5]), "{place}");
            assert_eq!(plan["regions"]["majority_lost"], 2, "{place}");

            let report = json_of(&folder, &format!("diagnose {input} --json"))?;
            assert_eq!(finding_codes(&report), codes, "{place}");
            assert_eq!(report.to_string().contains("10.0."), has_addresses, "{report}");

            assert_eq!(report["read"]["logs"], 2, "{place}");
            let problems = report["read"]["problems"].to_string();
            for notice in notices {
                assert!(problems.contains(notice), "{place}: no `{notice}` in {problems}");
            }
        }
    }
    Ok(())
}

#[test]
fn the_filtered_masked_file_of_bf39e856_has_stores_and_no_regions() -> Result<()> {
    let report = json_of(&fixtures("bf39e856"), "diagnose masked-filtered.txt --json")?;

    assert_eq!(report["read"]["stores"], 5);
    assert_eq!(report["read"]["regions"], 0);
    assert_eq!(finding_codes(&report), ["store-down"]);
    Ok(())
}

#[test]
fn the_masked_files_of_8ea83bac_have_the_findings_of_their_originals() -> Result<()> {
    let folder = fixtures("8ea83bac");
    let of_cluster = [
        "no-majority",
        "node-down",
        "store-down",
        "few-replicas",
        "removed-store-errors",
        "unexplained-errors",
    ];
    let of_recovery =
        ["no-majority", "given-up-store-runs", "store-down", "few-replicas", "past-errors"];
    for (input, codes, has_addresses) in [
        ("cluster", &of_cluster[..], true),
        ("masked.txt", &of_cluster, false),
        ("cluster/store.json cluster/region.json recovery-tikv.log", &of_recovery, true),
        ("masked-recovery.txt", &of_recovery, false),
    ] {
        let report = json_of(&folder, &format!("diagnose {input} --json"))?;
        assert_eq!(finding_codes(&report), codes, "{input}");
        assert_eq!(report.to_string().contains("10.0."), has_addresses, "{report}");
    }

    for input in ["cluster", "masked.txt"] {
        let plan = json_of(&folder, &format!("plan {input} --json"))?;
        assert_eq!(plan["read"]["stores"], 5, "{input}");
        assert_eq!(plan["read"]["regions"], 5, "{input}");
        assert_eq!(plan["failed"], json!([4, 5]), "{input}");
        assert_eq!(plan["regions"]["majority_lost"], 2, "{input}");
    }
    Ok(())
}

#[test]
fn the_masked_files_since_dd354009_have_the_findings_of_their_originals() -> Result<()> {
    let codes = [
        "no-majority",
        "node-down",
        "store-down",
        "few-replicas",
        "removed-store-errors",
        "unexplained-errors",
    ];
    for commit in ["dd354009", "bf3e6be5"] {
        for (input, has_addresses) in [("cluster", true), ("masked.txt", false)] {
            let report = json_of(&fixtures(commit), &format!("diagnose {input} --json"))?;
            assert_eq!(finding_codes(&report), codes, "{commit}/{input}");
            assert_eq!(report.to_string().contains("10.0."), has_addresses, "{report}");
        }
    }
    Ok(())
}

#[test]
fn the_masked_file_of_bf3e6be5_remembers_that_its_stores_are_filtered() -> Result<()> {
    let report = json_of(&fixtures("bf3e6be5"), "diagnose masked-filtered.txt --json")?;

    assert_eq!(finding_codes(&report), ["down-peer", "few-replicas"]);
    let problems = report["read"]["problems"].to_string();
    assert!(problems.contains("left some out") && problems.contains("4, 5"), "{problems}");
    Ok(())
}

#[test]
fn the_masked_file_of_66e96601_has_the_findings_of_its_original() -> Result<()> {
    let codes = [
        "store-panic",
        "pd-member-down",
        "store-down",
        "few-replicas",
        "store-slow",
        "slow-store-evicted",
        "scheduler-paused",
    ];
    for input in ["cluster", "masked.txt"] {
        let report = json_of(&fixtures("66e96601"), &format!("diagnose {input} --json"))?;
        assert_eq!(finding_codes(&report), codes, "{input}");
    }
    Ok(())
}

#[test]
fn only_the_second_cure_of_dd354009_has_an_unsafe_recovery() -> Result<()> {
    let folder = fixtures("dd354009");
    for (flags, has_recovery) in [
        ("", false),
        ("--full", false),
        ("--cure no-majority", false),
        ("--cure no-majority:2", true),
    ] {
        let report = String::from_utf8(call(&folder, &format!("diagnose cluster {flags}")).stdout)?;
        assert_eq!(report.contains("unsafe remove-failed-stores 4,5"), has_recovery, "{report}");
        assert!(flags.starts_with("--cure") || report.starts_with("Unavailable"), "{report}");
    }
    Ok(())
}

#[test]
fn verify_gives_answers_their_recorded_results() -> Result<()> {
    // The columns up to the number of commands. The later ones have text for people, and links.
    let results = |table: &str| -> Vec<String> {
        let rows = table.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit()));
        rows.map(|row| row.split(',').take(5).collect::<Vec<_>>().join(",")).collect()
    };
    let chat = "- < hand-ins.txt";
    let chat_with_course = "--exercise own-course.txt - < hand-ins.txt";
    let all_of_learner = "--exercise own-course.txt regionscope-answers-learner2.txt";
    let links_and_files = "hand-ins.txt hand-in-convergence.scn hand-in-unsafe-recovery.scn";
    for (commit, arguments, file, answer_count) in [
        ("079480ee", chat, "verify.csv", 4),
        ("079480ee", chat_with_course, "verify-own-course.csv", 4),
        ("dac5397d", chat, "verify.csv", 3),
        ("dac5397d", chat_with_course, "verify-own-course.csv", 3),
        ("bf39e856", chat, "verify.csv", 3),
        ("bf39e856", chat_with_course, "verify-own-course.csv", 3),
        ("bf39e856", all_of_learner, "verify-hand-in-all.csv", 2),
        ("bf39e856", "hand-in-drill.scn", "verify-drill.csv", 1),
        ("8ea83bac", "hand-in.txt hand-in.scn", "verify.csv", 2),
        ("dd354009", "hand-in.txt hand-in.scn", "verify.csv", 2),
        ("dd354009", "exercise-open.scn exercise-closed.scn", "verify-incidents.csv", 2),
        ("bf3e6be5", links_and_files, "verify.csv", 4),
        ("bf3e6be5", "links.txt", "verify-incidents.csv", 3),
        ("66e96601", "hand-in.txt hand-in.scn", "verify.csv", 2),
    ] {
        let folder = fixtures(commit);
        let expected = results(&fs::read_to_string(folder.join("json").join(file))?);
        assert_eq!(expected.len(), answer_count);

        let output = call(&folder, &format!("verify --csv {arguments}"));
        assert_eq!(results(&String::from_utf8(output.stdout)?), expected, "{commit}/{file}");
    }
    Ok(())
}

mod slow {
    use super::*;

    /// A temporary folder with writable copies of a commit's files.
    fn copy_fixtures(commit: &str, files: &[&str]) -> Result<tempfile::TempDir> {
        let folder = tempfile::tempdir()?;
        for file in files {
            fs::write(folder.path().join(file), fs::read(fixtures(commit).join(file))?)?;
        }
        Ok(folder)
    }

    #[test]
    fn command_lines_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        let mut faults = Vec::new();
        for (commit, least) in [("55eb78a", 21), ("c5760fc", 21), ("89ff3086", 10)] {
            let folder = fixtures(commit);
            let recorded = fs::read_to_string(folder.join("commands.txt"))?;
            let calls: Vec<&str> = recorded.split("$ regionscope ").skip(1).collect();
            assert!(calls.len() >= least, "{commit}");
            for recorded in calls {
                let mut lines = recorded.lines().filter(|l| !l.is_empty() && !l.starts_with('#'));
                let line = lines.next().context("a command line")?;
                faults.extend(broken_promises(commit, line, &promised(&folder, lines)?)?);
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
        Ok(())
    }

    #[test]
    fn command_lines_of_89868bde_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        check_command_table("89868bde", 16)
    }

    #[test]
    fn command_lines_of_079480ee_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        check_command_table("079480ee", 22)
    }

    #[test]
    fn command_lines_of_dac5397d_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        check_command_table("dac5397d", 15)
    }

    #[test]
    fn command_lines_of_bf39e856_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        check_command_table("bf39e856", 22)
    }

    #[test]
    fn command_lines_of_8ea83bac_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        check_command_table("8ea83bac", 14)
    }

    #[test]
    fn command_lines_of_dd354009_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        check_command_table("dd354009", 17)
    }

    #[test]
    fn command_lines_of_bf3e6be5_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        check_command_table("bf3e6be5", 15)
    }

    #[test]
    fn command_lines_of_66e96601_keep_their_exit_statuses_and_json_fields() -> Result<()> {
        check_command_table("66e96601", 12)
    }

    #[test]
    fn the_files_of_bf39e856_are_replaced_unless_they_are_edited_or_an_answer() -> Result<()> {
        let folder = copy_fixtures(
            "bf39e856",
            &["talk.scn", "talk.png", "console-run.scn", "hand-in-drill.scn"],
        )?;
        let run = fs::read_to_string(folder.path().join("console-run.scn"))?;
        fs::write(folder.path().join("edited.scn"), run + "# A note\n")?;

        let output = call(folder.path(), "render talk.scn --format png --out talk.png");
        assert!(output.status.success(), "{output:?}");

        for (file, expected_status, words) in [
            ("console-run.scn", 0, "replaced"),
            ("edited.scn", 1, "was edited"),
            ("hand-in-drill.scn", 1, "a learner's answer"),
        ] {
            fs::write(folder.path().join("typed.txt"), format!("save {file}\n"))?;
            let (status, text) = outcome(&mut command(folder.path(), "console < typed.txt"));
            assert!(status == Some(expected_status) && text.contains(words), "{file}: {text}");
        }
        Ok(())
    }

    #[test]
    fn the_files_of_dac5397d_can_be_played_and_overwritten() -> Result<()> {
        let folder = copy_fixtures(
            "dac5397d",
            &["still.scn", "still.gif", "still.png", "hand-in-drill.scn", "dead-learners-run.scn"],
        )?;
        fs::write(folder.path().join("typed.txt"), "save --force hand-in-drill.scn\n")?;

        for line in [
            "run dead-learners-run.scn",
            // Without `--force`, an image is overwritten only if its checksum is recognized.
            "render still.scn --format gif --out still.gif",
            "render still.scn --format png --out still.png",
            "render still.scn --format gif --out still.gif --force",
            "console < typed.txt",
        ] {
            let output = call(folder.path(), line);
            assert!(output.status.success(), "{line}: {output:?}");
        }
        Ok(())
    }

    #[test]
    fn an_own_lesson_passes_its_check_and_judges_its_answer() -> Result<()> {
        let folder = fixtures("89ff3086");
        let link = fs::read_to_string(folder.join("own-lesson-link.txt"))?;
        for line in [
            "check own-lesson.scn",
            &format!("check {}", link.trim()),
            "verify --exercise own-lesson.scn - < own-lesson-hand-in.txt",
        ] {
            let output = call(&folder, line);
            assert!(output.status.success(), "{line}: {output:?}");
        }
        Ok(())
    }

    #[test]
    fn the_own_courses_and_the_drafted_lesson_pass_their_checks() -> Result<()> {
        let files = [
            ("89868bde", "own-course.txt", 3),
            ("89868bde", "lesson-from-run.scn", 1),
            ("079480ee", "own-course.txt", 3),
            ("dac5397d", "own-course.txt", 2),
            ("bf39e856", "own-course.txt", 2),
        ];
        for (commit, file, lessons) in files {
            let output = call(&fixtures(commit), &format!("check {file}"));
            assert!(output.status.success(), "{file}: {output:?}");
            let text = String::from_utf8(output.stdout)?;
            assert_eq!(
                text.lines().filter(|line| line.starts_with("ok ")).count(),
                lessons,
                "{text}"
            );
        }
        Ok(())
    }

    #[test]
    fn the_runbook_of_89868bde_becomes_a_slide_and_an_animation() -> Result<()> {
        let folder = tempfile::tempdir()?;
        fs::copy(fixtures("89868bde").join("runbook.scn"), folder.path().join("runbook.scn"))?;
        for (flags, file, signature) in [
            ("--format png --step 1", "a.png", &b"\x89PNG"[..]),
            ("--format gif", "a.gif", b"GIF89a"),
        ] {
            let output = call(folder.path(), &format!("render runbook.scn {flags} --out {file}"));
            assert!(output.status.success(), "{flags}: {output:?}");
            assert!(fs::read(folder.path().join(file))?.starts_with(signature), "{file}");
        }
        Ok(())
    }
}
