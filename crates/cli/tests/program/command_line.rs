//! What the program prints and how it exits, for each call in `calls.golden`.
//!
//! A call is a line that begins with `$`. It may have variables before the program's name and a
//! file of standard input after `<`, as in a shell. With `UPDATE_EXPECT` the answers are recorded
//! anew.

use std::path::Path;
use std::{fs, io};

use crate::{command, outcome};

#[test]
fn calls_are_answered_as_recorded() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    let path = folder.join("calls.golden");
    let recorded = fs::read_to_string(&path).expect("the calls are there");
    // A comment stands before a call; the titles of steps look alike.
    let next = recorded.lines().skip(1);
    let calls = recorded.lines().zip(next.chain([""])).filter(|(line, next)| {
        line.starts_with("$ ") || line.starts_with("# ") && next.starts_with("$ ")
    });
    let answered: String = calls
        .map(|(line, _)| line)
        .map(|line| match line.strip_prefix("$ ") {
            Some(call) => format!("{line}\n{}\n", answer(call, &folder)),
            None => format!("{line}\n"),
        })
        .collect();
    expect_test::expect_file![path].assert_eq(&answered);
}

/// What the program prints, first to standard output, then to standard error; and its exit code.
fn answer(call: &str, folder: &Path) -> String {
    let (variables, line) = call.split_once("regionscope").expect("it is called");
    let mut command = command(folder, line);
    // Not those of the terminal in which the test runs.
    for variable in ["COLUMNS", "NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
        command.env_remove(variable);
    }
    command.envs(variables.split_whitespace().filter_map(|word| word.split_once('=')));
    let (status, text) = outcome(&mut command);
    // Each system has its own words for a missing file.
    let not_found = io::Error::from_raw_os_error(2).to_string();
    let text = text.replace(&not_found, "No such file or directory (os error 2)");
    format!("{}[exit {}]", text.replace('\x1b', "ESC"), status.expect("it exits by itself"))
}

#[test]
fn run_plays_a_linked_cure_to_its_end_and_says_when_a_link_ends_midway() {
    let run = |query: &str| {
        let line = format!("run https://example.org/lab/?incident=live-store-tombstone&{query}");
        outcome(&mut command(Path::new("."), &line)).1
    };

    let cure = run("a=8.5.2&at=518200&cure=1");
    assert!(cure.contains("> start store 3,4,5,6") && !cure.contains("--until"), "{cure}");

    let midway = run("a=8.5.2&at=1000");
    assert!(midway.contains("--until"), "{midway}");
}
