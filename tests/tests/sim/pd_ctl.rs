//! The console answers as pd-ctl and PD did: the same words, fields and order. What they answered
//! was recorded from PD itself, in five releases, and stands in `tests/recorded/pd-ctl`.
//!
//! A file begins with a comment and the cluster, as scenario files describe it. After `»` follows a
//! command and its answer under 8.5.7; after `--` what the releases named there answer instead. `>`
//! does something without an answer that counts. `…` stands for what differs from run to run. A
//! file with a release in its name was recorded under that one alone.

use std::fmt::Write as _;

use scenario::{ClusterConfig, Run};
use serde_json::Value;
use sim::Release;
use tests::cases::assert_stated;
use tests::console::type_line;
use tests::project;
use tests::script::cluster_of;

/// The recorded releases, and the one here that answers like each.
const RELEASES: [(&str, Release); 5] = [
    ("8.5.7", Release::V8_5_7),
    ("8.5.5", Release::V8_5_5),
    ("8.5.2", Release::V8_5_2),
    ("7.1.6", Release::V7_1_6),
    ("6.5.12", Release::V6_5_11),
];

/// What real stores tell PD, and those that were there when it was recorded did not. They were
/// seconds old: PD leaves out the state of a store that it calls Preparing.
const NOT_RECORDED: [&str; 2] = ["\"slow_score\": ", "\"node_state\": "];

#[test]
fn pd_ctl_is_answered_as_by_pd() {
    let mut differences = String::new();
    let mut answers = 0;
    for file in
        project::files("tests/recorded/pd-ctl", ".txt").expect("they are part of the project")
    {
        let named = RELEASES.iter().find(|(name, _)| file.path.contains(name));
        for (name, release) in named.map_or(&RELEASES[..], std::slice::from_ref) {
            answers += play(&file.path, &file.text, name, *release, &mut differences);
        }
    }
    assert!(differences.is_empty(), "{differences}");
    assert_stated(
        answers,
        &["FIDELITY.md", "crates/text/en/health.ftl", "crates/text/zh-CN/health.ftl"],
    );
}

/// The recording has other hosts and IDs, so members are compared by their number.
#[test]
fn members_are_listed_as_by_pd() {
    let recorded = include_str!("../../recorded/pd-members-8.5.5.txt");
    let scenario = cluster_of("members", "store 1,2,3 tikv");
    let mut run =
        Run::new(scenario, &[ClusterConfig::from_behaviors(Release::V8_5_5.behaviors())], Some(1))
            .expect("whole");
    for (heading, lines) in [
        ("#### Three members; the first leads", ["wait 1s", "wait 1s"]),
        ("#### Twenty seconds later", ["stop pd 1", "wait 20s"]),
    ] {
        for line in lines {
            type_line(&mut run, line);
        }
        let part = recorded.split_once(heading).expect("it was recorded").1;
        for command in ["member", "member leader show", "health"] {
            let answer = part.split_once(&format!(":2379 {command}\n")).expect("it was asked").1;
            let mut real = answer.split_once("\n\n").expect("more follows").0.to_owned();
            for member in 1..=3 {
                let (host, name) = (format!("10.0.1.{member}"), format!("pd-{member}"));
                real = real.replace(&format!("pd-{host}-2379"), &name).replace(&host, &name);
            }
            assert_eq!(comparable(&type_line(&mut run, command)), comparable(&real), "{command}");
        }
    }
}

/// An answer about members as JSON text, with the members in order and without what is random.
fn comparable(answer: &str) -> String {
    fn tidy(value: &mut Value) {
        if let Some(members) = value.as_array_mut() {
            members.iter_mut().for_each(tidy);
            members.sort_by_key(Value::to_string);
        } else if let Some(fields) = value.as_object_mut() {
            fields.shift_remove("git_hash");
            for (name, field) in fields {
                match name.as_str() {
                    "cluster_id" | "member_id" | "deploy_path" => *field = field.is_number().into(),
                    _ => tidy(field),
                }
            }
        }
    }
    let mut value = serde_json::from_str(answer).expect("it is JSON");
    tidy(&mut value);
    value.to_string()
}

/// Types every command of a file and tells which answers differ. Returns how many there were.
fn play(path: &str, text: &str, name: &str, release: Release, differences: &mut String) -> usize {
    let (head, asked) = text.split_once("\n\n").expect("commands follow the cluster");
    let cluster: Vec<&str> = head.lines().filter(|line| !line.starts_with('#')).collect();
    let scenario = cluster_of(path, &cluster.join("\n"));
    let run = Run::new(scenario, &[ClusterConfig::from_behaviors(release.behaviors())], Some(1));
    let mut run = run.unwrap_or_else(|error| panic!("{path}: {error}"));
    let mut compared = 0;
    let mut lines = asked.lines().peekable();
    while let Some(line) = lines.next() {
        if let Some(command) = line.strip_prefix("> ") {
            type_line(&mut run, command);
            continue;
        }
        let Some(command) = line.strip_prefix("» ") else { continue };
        let mut expected: Vec<&str> = Vec::new();
        let mut counts = true;
        while let Some(line) = lines.next_if(|line| !line.starts_with(['»', '>', '#'])) {
            if let Some(releases) = line.strip_prefix("-- ") {
                counts = releases.split(' ').any(|other| other == name);
                if counts {
                    expected.clear();
                }
            } else if counts {
                expected.push(line);
            }
        }
        while expected.pop_if(|line| line.is_empty()).is_some() {}
        let tool = if command.starts_with("curl ") { "" } else { "pd-ctl " };
        let got = type_line(&mut run, &format!("{tool}{command}"));
        compared += 1;
        if !is_same(&expected, &got) {
            let expected = expected.join("\n");
            writeln!(differences, "{path}, {name}\n» {command}\n{expected}\n== here\n{got}\n")
                .expect("a string takes all");
        }
    }
    compared
}

/// Whether an answer is as recorded. Lists of texts come from a Go map, in any order. A last line
/// `…` stands for all that follows.
fn is_same(expected: &[&str], got: &str) -> bool {
    let is_recorded = |line: &&str| !NOT_RECORDED.iter().any(|field| line.contains(field));
    let mut got: Vec<&str> = got.trim_end().lines().filter(is_recorded).collect();
    let mut expected = expected.to_vec();
    if expected.pop_if(|line| *line == "…").is_some() {
        got.truncate(expected.len());
    }
    if expected.first() == Some(&"[") && expected.get(1).is_some_and(|line| line.contains("  \"")) {
        for lines in [&mut expected, &mut got] {
            lines.iter_mut().for_each(|line| *line = line.trim_end_matches(','));
            lines.sort_unstable();
        }
    }
    expected.len() == got.len() && expected.iter().zip(got).all(|(line, got)| fits(line, got))
}

/// Whether a line is the expected one, where `…` is any text.
fn fits(expected: &str, got: &str) -> bool {
    let mut parts = expected.split('…');
    let first = parts.next().unwrap_or_default();
    let Some(mut rest) = got.strip_prefix(first) else { return false };
    let parts: Vec<&str> = parts.collect();
    let Some((last, between)) = parts.split_last() else { return rest.is_empty() };
    for part in between {
        let Some(at) = rest.find(part) else { return false };
        rest = &rest[at + part.len()..];
    }
    rest.ends_with(last)
}
