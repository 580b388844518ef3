//! Command lines of earlier versions keep their exit statuses and JSON fields, and the program
//! prints the notices about old or altered input. `tests/compat/README.md` describes the fixtures.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};

use crate::manifest::{self, ManifestEntry, check_each};
use crate::{call, command, outcome};

/// The JSON fields that 0.15.0 has removed, each with the field that has the same content, if any.
const REMOVED_FIELDS: [(&str, Option<&str>); 4] = [
    (".worlds", Some(".clusters")),
    (".ghost_peers", Some(".dead_peers")),
    (".needless_loops", Some(".orphaned_resolve_loops")),
    (".mend", None),
];

/// The recorded plans that gave good news despite a doubt, each with its folder. In the first, a
/// file is damaged. In the second, a given-up store runs. Both now exit with 2, and have no
/// `tolerance`, which is a field that may be absent.
const PLANS_IN_DOUBT: [(&str, &str); 2] = [
    ("66e96601", "regionscope plan masked.txt --json"),
    ("98c86afc", "regionscope plan masked-named.txt --json"),
];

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

/// A command line after the upgrade step of 0.15.0, without which `--before` refuses old files.
fn as_saved(line: &str) -> String {
    line.replace(" --before ", " --as-saved --before ")
}

/// A recorded field under its present name; `None` if it was removed without a successor.
fn present_name(recorded: &str) -> Option<String> {
    let mut field = recorded.to_owned();
    for (removed, successor) in REMOVED_FIELDS {
        if field.contains(removed) {
            field = field.replace(removed, successor?);
        }
    }
    Some(field)
}

/// Runs a command line, and returns its output. Fails if it lacks a promised status or field.
fn keep_promises(folder: &Path, line: &str, promised: &BTreeSet<String>) -> Result<String> {
    let output = call(folder, &as_saved(line));
    let status = format!("exit {}", output.status.code().context("it exits by itself")?);
    let mut found = BTreeSet::from([status]);
    shape(&output.stdout, &mut found);

    let promised: BTreeSet<_> = promised.iter().filter_map(|field| present_name(field)).collect();
    let missing: Vec<_> = promised.difference(&found).collect();
    ensure!(missing.is_empty(), "`{line}` lacks {missing:?}");
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs the calls of a `commands.txt`, and counts them.
fn run_command_list(folder: &Path, list: &str) -> Result<Value> {
    let calls: Vec<&str> = list.split("$ regionscope ").skip(1).collect();
    for recorded in &calls {
        let mut lines = recorded.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        let line = lines.next().context("a command line")?;
        keep_promises(folder, line, &promised(folder, lines)?)?;
    }
    Ok(json!({ "calls": calls.len() }))
}

/// The rows of `verify --csv`, up to the number of commands. Later columns have text for people.
fn answer_results(table: &str) -> Vec<Vec<&str>> {
    let rows = table.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit()));
    rows.map(|row| row.split(',').take(5).collect()).collect()
}

/// Runs the calls of a `commands.tsv`, and counts them. For each table of `verify` that still has
/// its recorded results, it also counts the answers.
fn run_command_table(folder: &Path, table: &str) -> Result<Value> {
    let rows: Vec<Vec<&str>> = table.lines().skip(1).map(|row| row.split('\t').collect()).collect();
    let mut facts = json!({ "calls": rows.len() });
    for row in rows {
        let [command, mut status, file] = row[..] else { bail!("not three columns: {row:?}") };
        // `figure` needs a built site, so `site.rs` runs it.
        if command.contains("regionscope figure ") {
            continue;
        }
        let mut promised = recorded_shape(&folder.join(file))?;
        // Text for people may change.
        if file.ends_with(".txt") {
            promised.clear();
        }
        if PLANS_IN_DOUBT.iter().any(|(commit, plan)| folder.ends_with(commit) && command == *plan)
        {
            status = "2";
            promised.retain(|field| !field.starts_with(".tolerance"));
        }
        promised.insert(format!("exit {status}"));
        let line = command.strip_prefix("regionscope ").context("it calls the program")?;
        let output = keep_promises(folder, line, &promised)?;

        if file.ends_with(".csv") {
            let results = answer_results(&output);
            let is_same = results == answer_results(&fs::read_to_string(folder.join(file))?);
            facts["same_results"][file] =
                if is_same { json!(results.len()) } else { json!(results) };
        }
    }
    Ok(facts)
}

/// A temporary folder with writable copies of a commit's files.
fn copy_fixtures(commit: &str) -> Result<tempfile::TempDir> {
    let folder = tempfile::tempdir()?;
    for file in manifest::files(commit) {
        let copy = folder.path().join(&file);
        fs::create_dir_all(copy.parent().context("it is in the folder")?)?;
        fs::write(copy, fs::read(manifest::folder(commit).join(file))?)?;
    }
    Ok(folder)
}

/// Runs an entry's `line` in a copy of its folder, and describes the result.
fn call_facts(entry: &ManifestEntry) -> Result<Value> {
    let folder = copy_fixtures(&entry.commit)?;
    let mut line = entry.get("line").context("no `line`")?.replace("FROM", &entry.from);
    if line.contains("LINK") {
        line = line.replace("LINK", entry.text().trim());
    }
    if let Some(typed) = entry.get("typed") {
        fs::write(folder.path().join("typed.txt"), typed.replace("FROM", &entry.from) + "\n")?;
        line += " < typed.txt";
    }

    let output = call(folder.path(), &as_saved(&line));
    let stdout = String::from_utf8(output.stdout)?;
    let report: Value = serde_json::from_str(&stdout).unwrap_or_default();
    let codes: Option<Vec<&Value>> = report["findings"]
        .as_array()
        .map(|findings| findings.iter().map(|finding| &finding["code"]).collect());
    let mut facts = json!({
        "status": output.status.code(),
        "stdout": stdout,
        "messages": stdout.clone() + &String::from_utf8(output.stderr)?,
        "first_word": stdout.split([' ', ':']).next(),
        "passed_lessons": stdout.lines().filter(|line| line.starts_with("ok ")).count(),
        "codes": codes,
        "json": report,
    });
    if let Some(file) = entry.get("writes") {
        let bytes = fs::read(folder.path().join(file))?;
        facts["written"] = json!(String::from_utf8_lossy(&bytes));
        facts["signature"] = json!(bytes[..6].escape_ascii().to_string());
    }
    Ok(facts)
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
        let output = call(&manifest::folder("55eb78a"), line);
        assert_eq!(output.status.code(), Some(status), "{line}");
        assert_eq!(String::from_utf8(output.stderr)?.matches(notice).count(), 1, "{line}");
        assert!(!String::from_utf8(output.stdout)?.contains(notice), "{line}");
    }
    Ok(())
}

#[test]
fn a_list_of_links_may_come_from_mail_or_windows() -> Result<()> {
    let links = fs::read_to_string(manifest::folder("c5760fc").join("solved-links.txt"))?;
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
fn a_run_that_was_edited_after_its_checksum_is_not_replaced() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let run = manifest::fixture("bf39e856", "console-run.scn");
    fs::write(folder.path().join("edited.scn"), run + "# A note\n")?;
    fs::write(folder.path().join("typed.txt"), "save edited.scn\n")?;

    let (status, text) = outcome(&mut command(folder.path(), "console < typed.txt"));
    assert!(status == Some(1) && text.contains("was edited"), "{text}");
    Ok(())
}

mod slow {
    use super::*;

    #[test]
    fn saved_files_can_be_checked_rendered_and_overwritten() {
        check_each("slow_call", call_facts);
    }

    #[test]
    fn command_lines_keep_their_exit_statuses_and_json_fields() {
        check_each("recorded_calls", |entry| {
            let folder = manifest::folder(&entry.commit);
            if entry.from.ends_with(".tsv") {
                run_command_table(&folder, &entry.text())
            } else {
                run_command_list(&folder, &entry.text())
            }
        });
    }

    #[test]
    fn saved_files_give_the_answers_of_their_manifests() {
        check_each("call", call_facts);
    }
}
