//! Checks a scenario before its pictures are written, since a picture of a failed step would
//! mislead. A *flaw* is an unexpected refusal, an unmet `check` or `expect` line, or a `look` line
//! that names a store, table or Region that does not exist.

use anyhow::Result;
use scenario::{Condition, ConsoleOutcome, Request, RequestOrigin, Run, Scenario, Wait};
use sim::{Command, Release};

use crate::checks::unexpected_outage;
use crate::terminal;
use crate::transcript::{Exchange, Transcript};

/// The flaws of a scenario in one release.
#[derive(Default)]
struct Flaws {
    /// A message for each flaw, with its line number.
    messages: Vec<String>,
    /// The messages of the flaws that are refusals, each with the origin of the refused command.
    refusals: Vec<(RequestOrigin, String)>,
}

/// Plays the scenario in each of its releases, and prints its flaws. Returns whether it has none.
pub(crate) fn check(scenario: &Scenario) -> Result<bool> {
    let mut flaws_by_release = Vec::new();
    for release in scenario.releases {
        flaws_by_release.push(find_flaws(scenario, release)?);
    }
    let messages_by_release = without_intended_refusals(scenario, &flaws_by_release);

    // A flaw that all releases share is printed once, without a release.
    let is_shared = |flaw: &String| messages_by_release.iter().all(|others| others.contains(flaw));
    for (index, release) in scenario.releases.into_iter().enumerate() {
        for flaw in &messages_by_release[index] {
            if !is_shared(flaw) {
                terminal::print_error(&format!("{flaw} (in {release})"));
            } else if index == 0 {
                terminal::print_error(flaw);
            }
        }
    }

    let is_sound = messages_by_release.iter().all(Vec::is_empty);
    if !is_sound {
        terminal::print_note("Nothing was written. `regionscope run` shows each answer");
        if flaws_by_release.iter().any(|flaws| !flaws.refusals.is_empty()) {
            terminal::print_note("If a refusal is part of the story, add `check refused` after it");
        }
    }
    Ok(is_sound)
}

/// The messages of each release's flaws, except for intended refusals. A scenario with `expect`
/// lines for two releases is meant to show how they differ. So a command that one release refuses
/// and the other accepts is taken to be intended.
fn without_intended_refusals(scenario: &Scenario, flaws_by_release: &[Flaws]) -> Vec<Vec<String>> {
    let is_intended = |origin: &RequestOrigin| {
        let refuses = |flaws: &Flaws| flaws.refusals.iter().any(|(refused, _)| refused == origin);
        scenario.expectations.len() > 1 && !flaws_by_release.iter().all(refuses)
    };

    let mut messages_by_release = Vec::new();
    for flaws in flaws_by_release {
        let mut messages = flaws.messages.clone();
        for (origin, refusal) in &flaws.refusals {
            if is_intended(origin) {
                messages.retain(|message| message != refusal);
            }
        }
        messages_by_release.push(messages);
    }
    messages_by_release
}

/// Plays the scenario in one release, and collects its flaws. Likely mistakes that are not flaws
/// are printed as warnings.
fn find_flaws(scenario: &Scenario, release: Release) -> Result<Flaws> {
    let mut run = Run::from_releases(scenario.clone(), &[release], None)?;
    let transcript = Transcript::attach(&mut run);
    let mut flaws = Flaws { messages: cluster_name_failures(scenario), refusals: Vec::new() };

    // Play step by step, and check each step's commands and `look` lines when it is done.
    while let Some(step_index) = run.start_next_step() {
        run.finish_script();
        for exchange in transcript.take() {
            flaws.check_exchange(&exchange, &run);
        }
        if scenario.releases.len() == 1 {
            for warning in early_wait_warnings(&run, step_index) {
                terminal::print_note(&format!("warning: {warning}"));
            }
        }

        let specs = scenario.steps[step_index].scenes.iter();
        for spec in specs.filter(|spec| spec.release.is_none_or(|only| only == release)) {
            for problem in spec.missing_subjects(&run.clusters()[0].cluster) {
                flaws.messages.push(format!("line {}: {}", spec.line, problem.en));
            }
        }
    }

    // The `expect` lines apply at the scenario's end, which may be after its last step.
    if !scenario.expectations.is_empty() {
        run.advance(scenario.end.max(run.now()));
    }
    if let Some(warning) = unexpected_outage(&run) {
        terminal::print_note(&format!("{warning} (in {release})"));
    }
    if let Some((expectation, results)) = run.expectation(0) {
        for (check, is_met) in expectation.checks.iter().zip(results) {
            if !is_met {
                flaws.messages.push(format!("line {}: expected {check}", check.line_number));
            }
        }
    }
    Ok(flaws)
}

impl Flaws {
    /// Adds the flaws of one command: an unexpected refusal, and the unmet checks after it.
    ///
    /// Other failures are not flaws: a wait that times out, or a query that finds nothing, is how a
    /// story shows that something does not happen.
    fn check_exchange(&mut self, exchange: &Exchange, run: &Run) {
        let request = run.issued().iter().rfind(|issued| issued.origin == exchange.origin);
        let is_refused = request
            .is_some_and(|issued| matches!(issued.outcomes[0], Some(ConsoleOutcome::Refused(_))));
        // In strict mode, `failed_lines` adds the command's own failure to the unmet checks. That
        // failure is a flaw only if the command was refused.
        let messages = |is_strict| failed_lines(std::slice::from_ref(exchange), is_strict);
        self.messages.extend(messages(is_refused));
        if !exchange.fails_unexpectedly() {
            return;
        }

        // Remember a refusal, because it may turn out to be intended once all releases have run.
        // In strict mode, the first message is the one about the command's own failure.
        let is_strict = true;
        let failure = messages(is_strict).swap_remove(0);
        if is_refused {
            self.refusals.push((exchange.origin, failure));
        } else if run.scenario().releases.len() == 1 {
            // With no second release in which the command succeeds, this is probably a mistake.
            terminal::print_note(&format!("warning: {failure}"));
        }
    }
}

/// A warning for each wait of a step for a TiFlash replica that ended at the very time when that
/// replica was changed. Such a wait saw old values: TiDB keeps `AVAILABLE` and `PROGRESS` until its
/// next poll.
fn early_wait_warnings(run: &Run, step_index: usize) -> Vec<String> {
    let mut warnings = Vec::new();
    // The table and the time of each change of TiFlash replicas so far.
    let mut changes = Vec::new();
    for issued in run.issued() {
        if let Request::Command(Command::SetTiflashReplica { table, .. }) = &issued.request {
            changes.push((table, issued.at));
        }

        // Look only at this step's waits for a TiFlash replica that have reached their condition.
        let Request::Wait(Wait::Until { condition: Condition::Available(table), .. }) =
            &issued.request
        else {
            continue;
        };
        let Some(ConsoleOutcome::Reached(reached_at)) = issued.outcomes[0] else { continue };
        let RequestOrigin::Step { step, line } = issued.origin else { continue };
        if step == step_index && changes.contains(&(table, reached_at)) {
            warnings.push(format!(
                "line {line}: this wait ends at once, because TiDB still shows the PROGRESS from \
                 before the change. Put `wait 5s` before it"
            ));
        }
    }
    warnings
}

/// A failure for each TiUP command that names a different cluster than the scenario's first did.
pub(crate) fn cluster_name_failures(scenario: &Scenario) -> Vec<String> {
    let first = scenario.cluster_name.as_deref().unwrap_or_default();
    let mut failures = Vec::new();
    for (line, name) in scenario.other_cluster_names() {
        failures
            .push(format!("line {line}: earlier commands call the cluster {first}, not {name}"));
    }
    failures
}

/// A message for each check that was not met and, if `strict`, for each request that failed
/// unexpectedly.
pub(crate) fn failed_lines(commands: &[Exchange], strict: bool) -> Vec<String> {
    let mut failures = Vec::new();
    for exchange @ Exchange { command, answer, checks, origin, .. } in commands {
        if strict && exchange.fails_unexpectedly() {
            let answer = answer.lines().next().unwrap_or_default();
            failures.push(match origin {
                RequestOrigin::Step { line, .. } => format!("line {line}: {command}: {answer}"),
                RequestOrigin::Console => format!("{command}: {answer}"),
            });
        }
        let unmet = checks.iter().filter(|check| !check.as_expected);
        failures.extend(unmet.map(|result| format!("line {}: {}", result.line, result.check)));
    }
    failures
}

#[cfg(test)]
mod tests {
    use scenario::library;

    use super::*;

    mod slow {
        use super::*;

        #[test]
        fn a_wait_right_after_more_replicas_are_set_is_early() {
            for (pause, early) in [("", 1), ("wait 5s", 0)] {
                let file = format!(
                    "scenario more\nstore 1,2,3 tikv\nstore 4,5 tiflash\n\
                     table a.t tiflash 1 available\nstep\nwait 1m\n\
                     ALTER TABLE a.t SET TIFLASH REPLICA 2;\n{pause}\nwait until available a.t"
                );
                let scenario = Scenario::parse("more", &file).expect("it is sound");
                let mut run =
                    Run::from_releases(scenario, &[Release::V8_5_8], None).expect("it runs");
                run.run_to_end();
                assert_eq!(early_wait_warnings(&run, 0).len(), early, "{pause}");
            }
        }

        #[test]
        fn the_stories_of_the_library_are_sound() {
            for id in library::incident_ids().chain(library::tour_ids()) {
                let scenario = library::load(id).expect("it is in the library");
                assert!(check(&scenario).expect("it can be run"), "{id}");
            }
        }
    }
}
