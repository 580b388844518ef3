//! `regionscope verify`: whether a run solves the exercise of its incident.

use std::io::Write as _;

use anyhow::{Result, ensure};
use clap::Args;
use scenario::{Attempt, MAX_LINK_CHARS, Opened, Run, revision};
use sim::Release;
use view::Lang;

use crate::Ending;
use crate::source::{self, Playback, Played};
use crate::terminal::{self, BAD, GOOD};

/// The runs to check.
#[derive(Args)]
pub(crate) struct Options {
    /// Links or files of runs, as the page gives them; `-` reads one a line from standard input
    #[arg(required = true)]
    runs: Vec<String>,
}

/// Replays each run and prints whether it solves its exercise.
pub(crate) fn verify(options: &Options) -> Result<Ending> {
    let mut names = Vec::new();
    for run in &options.runs {
        match run.as_str() {
            "-" => names.extend(listed(&source::standard_input()?)),
            _ => names.push(run.clone()),
        }
    }
    ensure!(!names.is_empty(), "standard input has no link");
    let (mut out, mut all_solved) = (terminal::stdout(), true);
    for name in names {
        let Opened { saved, outcome, .. } = source::open(&name)?;
        let title = saved.scenario.title.get(Lang::En).to_owned();
        let Played { mut run, cut_short } = Playback::begin(saved, None)?.finish(|_| {});
        out.flush()?;
        source::compare_outcome(outcome.as_ref(), &run);
        run.settle_attempt(0);
        let stopped = cut_short.map(|_| "the run has stopped at a limit".to_owned());
        match stopped.or_else(|| fault(&run)) {
            None => {
                let commands = run.attempt(0).map_or(0, |attempt| attempt.commands);
                writeln!(out, "{GOOD}solved{GOOD:#}      {title}, {commands} commands")?;
            }
            Some(fault) => {
                all_solved = false;
                writeln!(out, "{BAD}not solved{BAD:#}  {title}: {fault}")?;
            }
        }
    }
    Ok(Ending::of(all_solved))
}

/// The names in a list. White space separates them, except within a link that a mail program has
/// broken into pieces: a link that does not open takes in the words up to the next link.
fn listed(text: &str) -> Vec<String> {
    let is_cut = |name: &str| {
        name.len() < MAX_LINK_CHARS && matches!(Opened::from_address(name), Some(Err(_)))
    };
    let mut names: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match names.last_mut() {
            Some(last) if Opened::from_address(word).is_none() && is_cut(last) => *last += word,
            _ => names.push(word.to_owned()),
        }
    }
    names
}

/// What is missing; `None` where the exercise is solved.
fn fault(run: &Run) -> Option<String> {
    let scenario = run.scenario();
    let Some(exercise) = &scenario.exercise else {
        return Some("this incident has no exercise".to_owned());
    };
    if !revision::is_in_library(scenario) {
        return Some("the scenario was changed".to_owned());
    }
    let release = scenario.releases[0];
    if run.worlds()[0].release.is_none_or(|of| of != release && !is_upgrade(run, of)) {
        return Some(format!("it has to be done in {release}"));
    }
    let Some(attempt) = run.attempt(0) else {
        return Some("the exercise has not begun: an earlier step is missing".to_owned());
    };
    let Attempt { met, stopped, has_lost_writes, has_stopped_writes, .. } = attempt;
    let mut goals = exercise.goals.iter().zip(met);
    if let Some((goal, _)) = goals.find(|(_, met)| !met) {
        return Some(format!("`{goal}` is not so"));
    }
    if let Some(store) = stopped.first() {
        return Some(format!("store {store} is stopped"));
    }
    match (has_lost_writes, has_stopped_writes) {
        (true, _) => Some("acknowledged writes were lost".to_owned()),
        (false, true) => Some("clients have stopped writing".to_owned()),
        (false, false) => None,
    }
}

/// Whether the run came to this release by a command.
fn is_upgrade(run: &Run, release: Release) -> bool {
    run.issued().iter().any(|issued| {
        let scenario::Request::Command(command) = &issued.request else { return false };
        command.upgraded_to() == Some(release)
    })
}
