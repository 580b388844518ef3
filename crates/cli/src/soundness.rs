//! Prints the flaws of a scenario before its pictures are written, since a picture of a failed step
//! would mislead. [`StoryCheck`] finds them. Likely mistakes that are no flaws get a warning.

use figure::story::flaws::{FlawKind, StoryCheck, StoryFlaw, cluster_name_flaws};
use scenario::{Condition, ConsoleOutcome, Request, RequestOrigin, Run, Scenario, Wait};
use sim::Command;
use view::Lang;

use crate::checks::unexpected_outage;
use crate::terminal;
use crate::transcript::{self, Exchange, Transcript};

/// Plays the scenario, and prints its flaws. Returns whether it can be published.
pub(crate) fn check(scenario: &Scenario) -> bool {
    let mut check = StoryCheck::new(scenario, Some(transcript::apply_jq_filter));
    // With a second release, in which it succeeds, a failure is probably the point of the story.
    let mut transcript = None;
    if scenario.releases.len() == 1 {
        transcript = check.release_runs().next().map(Transcript::attach);
    }
    let flaws = check.finish();

    for (run, release) in check.release_runs().zip(scenario.releases) {
        if let Some(transcript) = &transcript {
            for warning in likely_mistakes(run, transcript) {
                terminal::print_note(&format!("warning: {warning}"));
            }
        }
        if let Some(warning) = unexpected_outage(run) {
            terminal::print_note(&format!("{warning} (in {release})"));
        }
    }

    for flaw in &flaws {
        if flaw.prevents_publishing() {
            terminal::print_error(&describe_flaw(flaw));
        } else {
            terminal::print_note(&format!("warning: {}", describe_flaw(flaw)));
        }
    }

    let is_sound = !flaws.iter().any(StoryFlaw::prevents_publishing);
    if !is_sound {
        terminal::print_note("Nothing was written. `regionscope run` shows each answer");
        if flaws.iter().any(|flaw| matches!(flaw.kind, FlawKind::Refused { .. })) {
            terminal::print_note("If a refusal is part of the story, add `check refused` after it");
        }
    }
    is_sound
}

fn describe_flaw(StoryFlaw { line, kind, only_in }: &StoryFlaw) -> String {
    let problem = match kind {
        FlawKind::OtherCluster { first, name } => {
            format!("earlier commands call the cluster {first}, not {name}")
        }
        FlawKind::Refused { command, answer } => format!("{command}: {}", answer.en),
        FlawKind::UnmetCheck(check) => check.clone(),
        FlawKind::SkippedCheck(check) => format!("{check} was not checked"),
        FlawKind::UnmetExpectation(condition) => format!("expected {condition}"),
        FlawKind::MissingSubject(message) => message.en.clone(),
        FlawKind::FalseVerdict(words) => {
            format!("the simulation contradicts the verdict \"{}\"", words.get(Lang::En))
        }
    };
    match only_in {
        Some(release) => format!("line {line}: {problem} (in {release})"),
        None => format!("line {line}: {problem}"),
    }
}

/// A warning for each query or wait of a finished `run` that has failed unexpectedly, and for each
/// wait that has ended too early.
fn likely_mistakes(run: &Run, transcript: &Transcript) -> Vec<String> {
    let is_refused = |exchange: &Exchange| {
        let mut requests = run.issued().iter().filter(|issued| issued.origin == exchange.origin);
        requests.any(|issued| matches!(issued.outcomes[0], Some(ConsoleOutcome::Refused(_))))
    };
    let mut warnings = Vec::new();
    for exchange in transcript.take() {
        // A refusal is a flaw, and is printed as such.
        if exchange.fails_unexpectedly() && !is_refused(&exchange) {
            warnings.push(describe_failure(&exchange));
        }
    }
    warnings.extend(early_wait_warnings(run));
    warnings
}

/// A warning for each wait for a TiFlash replica that ended at the very time when that replica was
/// changed. Such a wait saw old values: TiDB keeps `AVAILABLE` and `PROGRESS` until its next poll.
fn early_wait_warnings(run: &Run) -> Vec<String> {
    let mut warnings = Vec::new();
    // The table and the time of each change of TiFlash replicas so far.
    let mut changes = Vec::new();
    for issued in run.issued() {
        if let Request::Command(Command::SetTiflashReplica { table, .. }) = &issued.request {
            changes.push((table, issued.at));
        }

        // Look only at the waits for a TiFlash replica that have reached their condition.
        let Request::Wait(Wait::Until { condition: Condition::Available(table), .. }) =
            &issued.request
        else {
            continue;
        };
        let Some(ConsoleOutcome::Reached(reached_at)) = issued.outcomes[0] else { continue };
        let RequestOrigin::Step { line, .. } = issued.origin else { continue };
        if changes.contains(&(table, reached_at)) {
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
    cluster_name_flaws(scenario).iter().map(describe_flaw).collect()
}

/// A message for each check that was not met and, if `strict`, for each request that failed
/// unexpectedly.
pub(crate) fn failed_lines(commands: &[Exchange], strict: bool) -> Vec<String> {
    let mut failures = Vec::new();
    for exchange in commands {
        if strict && exchange.fails_unexpectedly() {
            failures.push(describe_failure(exchange));
        }
        let unmet = exchange.checks.iter().filter(|check| !check.as_expected);
        failures.extend(unmet.map(|result| format!("line {}: {}", result.line, result.check)));
    }
    failures
}

fn describe_failure(Exchange { command, answer, origin, .. }: &Exchange) -> String {
    let answer = answer.lines().next().unwrap_or_default();
    match origin {
        RequestOrigin::Step { line, .. } => format!("line {line}: {command}: {answer}"),
        RequestOrigin::Console => format!("{command}: {answer}"),
    }
}

#[cfg(test)]
mod tests {
    use scenario::library;
    use sim::Release;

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
                assert_eq!(early_wait_warnings(&run).len(), early, "{pause}");
            }
        }

        #[test]
        fn the_stories_of_the_library_are_sound() {
            for id in library::incident_ids().chain(library::tour_ids()) {
                let scenario = library::load(id).expect("it is in the library");
                let mut check = StoryCheck::new(&scenario, Some(transcript::apply_jq_filter));
                assert_eq!(check.finish(), [], "{id}");
            }
        }
    }
}
