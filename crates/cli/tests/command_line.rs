//! What the program prints and how it exits, for each call in `calls.golden`.
//!
//! A call is a line that begins with `$`. It may have variables before the program's name and a
//! file of standard input after `<`, as in a shell. With `UPDATE_EXPECT` the answers are recorded
//! anew.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, Stdio};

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
    let (call, input) = call.split_once(" < ").unwrap_or((call, ""));
    let words: Vec<&str> = call.split_whitespace().collect();
    let program = words.iter().position(|word| *word == "regionscope").expect("it is called");
    let mut command = Command::new(env!("CARGO_BIN_EXE_regionscope"));
    command.args(&words[program + 1..]).current_dir(folder);
    // Not those of the terminal in which the test runs.
    for variable in ["COLUMNS", "NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
        command.env_remove(variable);
    }
    command.envs(words[..program].iter().filter_map(|word| word.split_once('=')));
    command.stdin(match input {
        "" => Stdio::null(),
        file => File::open(folder.join(file)).expect("the input is there").into(),
    });
    let output = command.output().expect("the program starts");
    let text = [output.stdout, output.stderr].concat();
    let text = String::from_utf8(text).expect("it prints text").replace('\x1b', "ESC");
    format!("{text}[exit {}]", output.status.code().expect("it exits by itself"))
}
