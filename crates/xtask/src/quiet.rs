//! Runs a program and hides its output, which matters only if it fails.

use std::fmt::{self, Display};
use std::io::{self, BufRead, BufReader};
use std::process::Command;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::{thread, time::Duration};

use anyhow::{Context, Result, bail};

use crate::{stopwatch::Stopwatch, workspace};

/// How often the progress of a running program is printed.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(30);

/// The first words of Cargo's lines about its progress.
const PROGRESS: [&str; 6] =
    ["Compiling", "Checking", "Documenting", "Downloading", "Downloaded", "Blocking"];

/// A finished program's result, with the lines of its stdout and stderr.
pub(crate) struct CapturedOutput {
    pub(crate) is_success: bool,
    pub(crate) lines: Vec<String>,
}

impl CapturedOutput {
    /// The lines that may explain a failure.
    pub(crate) fn explanation(&self) -> String {
        let mut text = String::new();
        for line in &self.lines {
            if !is_progress(line) && !is_passed_test(line) && !is_cargo_json(line) {
                text += &format!("{line}\n");
            }
        }
        text
    }
}

/// The error of a program that has failed.
#[derive(Debug)]
pub(crate) struct ProgramFailure {
    command_line: String,
    /// Its output, which has been printed already.
    pub(crate) explanation: String,
}

impl Display for ProgramFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} failed", self.command_line)
    }
}

/// Is called with each of Cargo's lines about its progress.
pub(crate) type OnProgress<'a> = &'a dyn Fn(&str);

/// Like [`capture`], but if the program fails, prints its output and returns a [`ProgramFailure`].
pub(crate) fn run(command: &mut Command, activity: &str) -> Result<Vec<String>> {
    run_with_progress(command, activity, &|_| {})
}

/// Like [`run`], for a caller that also shows the progress elsewhere.
pub(crate) fn run_with_progress(
    command: &mut Command,
    activity: &str,
    on_progress: OnProgress,
) -> Result<Vec<String>> {
    let output = capture(command, activity, on_progress)?;
    if !output.is_success {
        let explanation = output.explanation();
        print!("{explanation}");
        bail!(ProgramFailure { command_line: workspace::command_line(command), explanation });
    }
    Ok(output.lines)
}

/// Runs a program to its end and collects its output. Every 30 s, it prints `activity` (such as
/// "linting") with the progress so far.
pub(crate) fn capture(
    command: &mut Command,
    activity: &str,
    on_progress: OnProgress,
) -> Result<CapturedOutput> {
    let (output, writer) = io::pipe()?;
    let child = command.stdout(writer.try_clone()?).stderr(writer).spawn();
    // `command` keeps its copies of the pipe's writer open, so replace them: else there is no EOF.
    command.stdout(io::stdout()).stderr(io::stderr());
    let mut child =
        child.with_context(|| format!("cannot start {}", workspace::command_line(command)))?;

    // A thread reads the lines, so that this one can wait for them with a timeout.
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        for line in BufReader::new(output).split(b'\n').map_while(Result::ok) {
            let _unread = sender.send(String::from_utf8_lossy(&line).into_owned());
        }
    });

    let stopwatch = Stopwatch::start();
    let mut lines = Vec::new();
    let mut next_report = PROGRESS_INTERVAL;
    loop {
        match receiver.recv_timeout(next_report.saturating_sub(stopwatch.elapsed())) {
            Ok(line) => {
                if is_progress(&line) {
                    on_progress(line.trim());
                }
                lines.push(line);
            }
            Err(RecvTimeoutError::Disconnected) => break,
            Err(RecvTimeoutError::Timeout) => {
                println!("   {stopwatch} {activity}{}", progress_suffix(&lines));
                next_report += PROGRESS_INTERVAL;
            }
        }
    }
    Ok(CapturedOutput { is_success: child.wait()?.success(), lines })
}

/// The progress that the output so far shows: the number of passed tests, or else the crate that
/// Cargo is working on. Empty if it shows neither.
fn progress_suffix(lines: &[String]) -> String {
    let passed = lines.iter().filter(|line| is_passed_test(line)).count();
    if passed > 0 {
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
pub(crate) fn is_cargo_json(line: &str) -> bool {
    line.starts_with(r#"{"reason":"#)
}
