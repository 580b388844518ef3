//! Checks that a story does what it says. A published picture of a failed step would mislead.

use anyhow::Result;
use scenario::story::{Look, Subject};
use scenario::{Condition, Origin, Outcome, Request, Run, Scenario, Wait};
use sim::{Cluster, Command, Release};

use crate::checks::unexpected_outage;
use crate::run::{failed_lines, other_cluster_names};
use crate::terminal;
use crate::transcript::Transcript;

/// The flaws that playing a story in one release has shown.
#[derive(Default)]
struct Flaws {
    /// A sentence for each, with its line.
    all: Vec<String>,
    /// Those that are refusals, by the place of the command.
    refusals: Vec<(Origin, String)>,
}

/// Plays the story in each of its releases, and prints its flaws. Returns whether it has none.
pub(crate) fn check(scenario: &Scenario) -> Result<bool> {
    let mut played = Vec::new();
    for release in scenario.releases {
        played.push(flaws(scenario, release)?);
    }

    // Where the file expects two releases to end differently, a command that only one of them
    // refuses is that difference.
    let is_difference = |origin: &Origin| {
        let refuses = |flaws: &Flaws| flaws.refusals.iter().any(|(other, _)| other == origin);
        scenario.expectations.len() > 1 && !played.iter().all(refuses)
    };
    let mut all: Vec<Vec<String>> = Vec::new();
    for Flaws { all: flaws, refusals } in &played {
        let is_meant =
            |flaw: &String| refusals.iter().any(|(at, it)| it == flaw && is_difference(at));
        all.push(flaws.iter().filter(|flaw| !is_meant(flaw)).cloned().collect());
    }

    // A flaw of all releases is printed once.
    for (at, (release, flaws)) in scenario.releases.into_iter().zip(&all).enumerate() {
        for flaw in flaws {
            if !all.iter().all(|others| others.contains(flaw)) {
                terminal::print_error(&format!("{flaw} (in {release})"));
            } else if at == 0 {
                terminal::print_error(flaw);
            }
        }
    }
    let is_sound = all.iter().all(Vec::is_empty);
    if !is_sound {
        terminal::print_note("Nothing was written. `regionscope run` shows each answer");
        if played.iter().any(|flaws| !flaws.refusals.is_empty()) {
            terminal::print_note("If a refusal is part of the story, add `check refused` after it");
        }
    }
    Ok(is_sound)
}

fn flaws(scenario: &Scenario, release: Release) -> Result<Flaws> {
    let mut run = Run::of_releases(scenario.clone(), &[release], None)?;
    let transcript = Transcript::of(&mut run);
    let mut flaws = Flaws { all: other_cluster_names(scenario), refusals: Vec::new() };
    while let Some(step) = run.start_next_step() {
        run.finish_script();
        for exchange in transcript.take() {
            // A wait in vain, or a query that finds nothing, is how a story shows an absence.
            let issued = run.issued().iter().rfind(|issued| issued.origin == exchange.origin);
            let is_refused = issued
                .is_some_and(|issued| matches!(issued.outcomes[0], Some(Outcome::Refused(_))));
            let failed = failed_lines(std::slice::from_ref(&exchange), is_refused);
            if is_refused && exchange.fails_unexpectedly() {
                flaws.refusals.push((exchange.origin, failed[0].clone()));
            }
            flaws.all.extend(failed);
            // Without a second release that gets there, that is more likely a mistake.
            if !is_refused && exchange.fails_unexpectedly() && scenario.releases.len() == 1 {
                let failed = failed_lines(std::slice::from_ref(&exchange), true);
                terminal::print_note(&format!("warning: {}", failed[0]));
            }
        }
        if scenario.releases.len() == 1 {
            let warnings = early_waits(&run, step).into_iter();
            warnings.for_each(|warning| terminal::print_note(&format!("warning: {warning}")));
        }
        let looks = scenario.steps[step].looks.iter();
        for look in looks.filter(|look| look.release.is_none_or(|own| own == release)) {
            let missing = missing(look, &run.worlds()[0].cluster).into_iter();
            flaws.all.extend(missing.map(|what| format!("line {}: look: {what}", look.line)));
        }
    }
    if !scenario.expectations.is_empty() {
        run.advance(scenario.end.max(run.now()));
    }
    if let Some(warning) = unexpected_outage(&run) {
        terminal::print_note(&format!("{warning} (in {release})"));
    }
    if let Some((expected, met)) = run.expectation(0) {
        for (check, _) in expected.checks.iter().zip(met).filter(|(_, is_met)| !is_met) {
            flaws.all.push(format!("line {}: expected {check}", check.number));
        }
    }
    Ok(flaws)
}

/// A sentence for each of a step's waits for a TiFlash replica that ended at the moment of the
/// change before it. TiDB keeps `AVAILABLE` and `PROGRESS` until its next poll.
fn early_waits(run: &Run, step: usize) -> Vec<String> {
    let mut warnings = Vec::new();
    let mut changes = Vec::new();
    for issued in run.issued() {
        if let Request::Command(Command::SetTiflashReplica { table, .. }) = &issued.request {
            changes.push((table, issued.at));
        }
        if let Request::Wait(Wait::Until { condition, .. }) = &issued.request
            && let Condition::Available(table) = condition
            && let Some(Outcome::Reached(end)) = issued.outcomes[0]
            && let Origin::Step { step: own, line } = issued.origin
            && own == step
            && changes.contains(&(table, end))
        {
            warnings.push(format!(
                "line {line}: this wait ends at once, because TiDB still shows the PROGRESS from \
                 before the change. Put `wait 5s` before it"
            ));
        }
    }
    warnings
}

/// The subjects of a `look` that the cluster does not have, and never had.
fn missing(look: &Look, cluster: &Cluster) -> Vec<String> {
    let mut missing = Vec::new();
    for store in look.stores.iter().filter(|store| cluster.store(**store).is_none()) {
        let known = Vec::from_iter(cluster.stores().map(|store| store.id().to_string()));
        missing.push(format!("there is no store {store}, only {}", known.join(", ")));
    }
    if let Subject::Tables(names) = &look.subject {
        let was_there = |name: &str| cluster.setup().tables.iter().any(|table| table.name == name);
        for name in
            names.iter().filter(|name| cluster.tidb().table(name).is_none() && !was_there(name))
        {
            missing.push(format!("there is no table {name}"));
        }
    }
    if let Some(id) = look.open {
        let was_there = cluster.setup().regions.iter().any(|setup| setup.region.id == id);
        if !was_there && cluster.newest_region(id).is_none() && cluster.pd().region(id).is_none() {
            missing.push(format!("there is no Region {id}"));
        }
    }
    missing
}

#[cfg(test)]
mod tests {
    use scenario::library;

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
            let mut run = Run::of_releases(scenario, &[Release::V8_5_8], None).expect("it runs");
            run.run_to_end();
            assert_eq!(early_waits(&run, 0).len(), early, "{pause}");
        }
    }

    #[test]
    fn the_stories_of_the_library_are_sound() {
        for id in library::ids().chain(library::tour()) {
            let scenario = library::load(id).expect("it is in the library");
            assert!(check(&scenario).expect("it can be run"), "{id}");
        }
    }
}
