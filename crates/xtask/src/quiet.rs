//! Runs a program without its output, which matters only if it fails.

use std::io::{self, BufRead, BufReader};
use std::process::Command;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::{thread, time::Duration};

use anyhow::{Context, Result, bail};

use crate::{stopwatch::Stopwatch, workspace};

/// How often a program that still runs says how far it is.
const SIGN_OF_LIFE: Duration = Duration::from_secs(30);

/// The first words of Cargo's lines about its progress.
const PROGRESS: [&str; 6] =
    ["Compiling", "Checking", "Documenting", "Downloading", "Downloaded", "Blocking"];

/// How a program has ended, and the lines of both its outputs.
pub(crate) struct Ended {
    pub(crate) is_success: bool,
    pub(crate) lines: Vec<String>,
}

impl Ended {
    /// Prints the lines that may explain a failure.
    pub(crate) fn print(&self) {
        for line in &self.lines {
            if !is_progress(line) && !is_passed_test(line) && !is_message(line) {
                println!("{line}");
            }
        }
    }
}

/// Like [`capture`], but prints the output and errors if the program fails.
pub(crate) fn run(command: &mut Command, doing: &str) -> Result<Vec<String>> {
    let ended = capture(command, doing)?;
    if !ended.is_success {
        ended.print();
        bail!("{} failed", workspace::words(command));
    }
    Ok(ended.lines)
}

/// Runs a program to its end. Now and then it says what it is `doing`, and how far that is.
pub(crate) fn capture(command: &mut Command, doing: &str) -> Result<Ended> {
    let (output, writer) = io::pipe()?;
    let child = command.stdout(writer.try_clone()?).stderr(writer).spawn();
    // The command holds the pipe open until it gets other outputs.
    command.stdout(io::stdout()).stderr(io::stderr());
    let mut child = child.with_context(|| format!("cannot start {}", workspace::words(command)))?;

    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        for line in BufReader::new(output).split(b'\n').map_while(Result::ok) {
            let _unread = sender.send(String::from_utf8_lossy(&line).into_owned());
        }
    });
    let (watch, mut lines, mut due) = (Stopwatch::start(), Vec::new(), SIGN_OF_LIFE);
    loop {
        match receiver.recv_timeout(due.saturating_sub(watch.elapsed())) {
            Ok(line) => lines.push(line),
            Err(RecvTimeoutError::Disconnected) => break,
            Err(RecvTimeoutError::Timeout) => {
                println!("   {watch} {doing}{}", how_far(&lines));
                due += SIGN_OF_LIFE;
            }
        }
    }
    Ok(Ended { is_success: child.wait()?.success(), lines })
}

fn how_far(lines: &[String]) -> String {
    let passed = lines.iter().filter(|line| is_passed_test(line)).count();
    if 0 < passed {
        return format!(": {passed} have passed");
    }
    let latest = lines.iter().rfind(|line| is_progress(line));
    let name = latest.and_then(|line| line.split_whitespace().nth(1));
    name.map(|name| format!(": at {name}")).unwrap_or_default()
}

fn is_progress(line: &str) -> bool {
    line.split_whitespace().next().is_some_and(|word| PROGRESS.contains(&word))
}

fn is_passed_test(line: &str) -> bool {
    line.starts_with("test ") && line.ends_with("... ok")
}

/// Whether this is one of Cargo's messages in JSON, which are for programs.
pub(crate) fn is_message(line: &str) -> bool {
    line.starts_with(r#"{"reason":"#)
}
