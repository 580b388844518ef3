//! The incidents of the library, each played under every release that its file says
//! something of: what it expects comes about, whatever the seed, and the course of it is recorded.

use std::fmt::Write as _;

use scenario::story::StatedHealth;
use scenario::{Request, Run, Scenario, Step, StepLine, Wait, library};
use sim::{EventKind, Release};
use tests::golden;

/// The number of seeds that every expectation is held against, beside the scenario's own.
const SEEDS: u64 = 3;

fn scenarios() -> impl Iterator<Item = Scenario> {
    library::incident_ids().map(|id| library::load(id).expect("the id is one of the list"))
}

fn played(scenario: &Scenario, release: Release, seed: Option<u64>) -> Run {
    let mut run = Run::from_releases(scenario.clone(), &[release], seed).expect("it is sound");
    run.run_to_end();
    let broken = run.clusters()[0].cluster.violations();
    assert!(broken.is_empty(), "{}, {release}, seed {}: {broken:?}", scenario.id, run.seed());
    run
}

#[test]
fn every_incident_says_what_it_expects_before_and_after_its_fix() {
    for scenario in scenarios() {
        for release in scenario.releases {
            let says = scenario.expectations.iter().any(|expected| expected.release == release);
            assert!(says, "{}: nothing is expected of {release}", scenario.id);
        }
    }
}

/// A run's commands and refusals, the stages of its recovery, and its final state.
fn tell(run: &Run, printed: &mut String) -> std::fmt::Result {
    let cluster = &run.clusters()[0].cluster;
    writeln!(printed, "{}", run.clusters()[0].release.expect("it was given one"))?;
    let mut lines: Vec<(u64, String)> = Vec::new();
    for issued in run.issued() {
        if let Request::Command(_) | Request::Wait(_) = issued.request {
            let outcome = issued.outcomes[0].as_ref().expect("there is one cluster");
            lines.push((issued.at.0, format!("> {}  {}", issued.request, outcome_word(outcome))));
        }
    }
    for event in cluster.events() {
        if let EventKind::RecoveryStage { stage, .. } = &event.kind {
            lines.push((event.at.0, format!("recovery: {stage:?}")));
        }
    }
    lines.sort_by_key(|(at, _)| *at);
    for (at, line) in lines {
        writeln!(printed, "{at:>9} {}", line.trim_end())?;
    }
    for (region, peer, why) in cluster.dead_peers() {
        writeln!(printed, "  dead: region {region} {peer} {why:?}")?;
    }
    for table in cluster.tidb().tables().filter(|table| table.replica_count > 0) {
        let (name, progress) = (&table.name, table.progress_bp);
        writeln!(printed, "  {name}: available {}, progress {progress} / 10000", table.available)?;
    }
    for store in cluster.stores() {
        let dead: Vec<String> = store.client().blacklist().map(|id| id.to_string()).collect();
        let (id, failed) = (store.id(), store.failed_resolves());
        writeln!(
            printed,
            "  store {id}: failed resolves {failed}, blacklist [{}]",
            dead.join(" ")
        )?;
    }
    Ok(())
}

fn outcome_word(outcome: &scenario::ConsoleOutcome) -> String {
    match outcome {
        scenario::ConsoleOutcome::Refused(refusal) => format!("refused: {refusal}"),
        scenario::ConsoleOutcome::NotReached(_) => "not reached".to_owned(),
        scenario::ConsoleOutcome::Done
        | scenario::ConsoleOutcome::Asked
        | scenario::ConsoleOutcome::Reached(_) => String::new(),
    }
}

mod slow {
    use super::*;

    #[test]
    fn each_cure_helps_where_the_incident_has_happened() {
        let mut cures = 0;
        for scenario in scenarios() {
            let says_it_fails = |step: &Step| {
                let outcomes = step.scenes.iter().filter_map(|look| look.outcome.as_ref());
                outcomes.into_iter().any(|(health, _)| *health == StatedHealth::Broken)
            };
            let is_cure = |step: &usize| {
                let step = &scenario.steps[*step];
                step.optional && !says_it_fails(step)
            };
            for step in (0..scenario.steps.len()).filter(is_cure) {
                let name = format!("{}: {}", scenario.id, scenario.steps[step].title.en);
                let faulty = &scenario.releases[..1];
                let mut run =
                    Run::from_releases(scenario.clone(), faulty, None).expect("it is sound");
                run.play_to_exercise();
                let before = run.issued().len();
                run.start_step(step);
                run.finish_script();
                for issued in &run.issued()[before..] {
                    let failed =
                        outcome_word(issued.outcomes[0].as_ref().expect("there is one cluster"));
                    assert_eq!(failed, "", "{name}: {}", issued.request);
                }
                let waits =
                    |line: &StepLine| matches!(line.request, Request::Wait(Wait::Until { .. }));
                if !scenario.steps[step].lines.iter().any(waits) {
                    // Those that restart stores: no failed lookup is repeated, and all regions are
                    // led.
                    let cluster = &run.clusters()[0].cluster;
                    assert_eq!(cluster.orphaned_resolve_loops(), [], "{name}");
                    let leaderless =
                        cluster.region_ids().find(|id| cluster.leader_of(*id).is_none());
                    assert_eq!(leaderless, None, "{name}");
                }
                cures += 1;
            }
        }
        assert!(cures > 5, "{cures}");
    }

    #[test]
    fn each_course_is_as_recorded() {
        for scenario in scenarios() {
            let mut printed = String::new();
            for expected in &scenario.expectations {
                let run = played(&scenario, expected.release, None);
                tell(&run, &mut printed).expect("a string takes all");
            }
            golden::compare(&format!("{}.course", scenario.id), &printed);
        }
    }
}

mod random {
    use super::*;

    #[test]
    fn what_is_expected_comes_about_whatever_the_seed() {
        for scenario in scenarios() {
            for expected in &scenario.expectations {
                let others = seeds::sample(1, SEEDS).map(|seed| Some(seed + 1));
                for seed in std::iter::once(None).chain(others) {
                    let run = played(&scenario, expected.release, seed);
                    let (_, met) = run.expectation(0).expect("this release is one of them");
                    for (check, met) in expected.checks.iter().zip(met) {
                        let (id, release, seed) = (&scenario.id, expected.release, run.seed());
                        assert!(
                            met,
                            "{id}, {release}, seed {seed}, line {}: {check}",
                            check.line_number
                        );
                    }
                }
            }
        }
    }
}
