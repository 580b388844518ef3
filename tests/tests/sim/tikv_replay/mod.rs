//! Plays the scenarios that were recorded on real TiKV and PD, and compares the end of each step.
//! `claims` checks what the site says about these recordings. `tests/recorded/README.md` describes
//! the files.

mod claims;
mod differences;
mod moment;
mod recording;
mod trials;

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use scenario::Run;

use differences::{DifferenceCause, KNOWN_DIFFERENCES};
use moment::StepMoment;
use recording::{PlayedScenario, Recording, STORIES, TIKV};

/// The recordings whose failed lookups are compared.
const WITH_LOOKUPS: [&str; 3] =
    ["tikv-18440-852", "tikv-18440-short-fix", "tikv-18440-v8.5.2-cure1"];

/// Step 10 of the incident waits for new replicas, which the nearly empty real Regions got at once.
const LAST_STEP_WITH_LOOKUPS: usize = 9;

/// The recordings whose lost writes are compared.
const WITH_LOST_WRITES: [&str; 3] =
    ["recovered-region-refused-852", "tour-replica-852", "tour-replica-fix"];

/// Plays a recording's scenario, by default with its own seed.
fn simulate(recording: &Recording, seed: Option<u64>) -> PlayedScenario {
    let mut run = Run::from_releases(recording.scenario.clone(), &[recording.release()], seed)
        .expect("the reader checked it");
    let named_regions: BTreeSet<u64> =
        recording.observed.moments.iter().flat_map(StepMoment::region_ids).collect();

    let mut moments = Vec::new();
    while run.start_next_step().is_some() {
        run.finish_script();
        moments.push(StepMoment::from_cluster(&run.clusters()[0].cluster, &named_regions));
    }
    PlayedScenario { moments, lost_writes: Some(run.clusters()[0].cluster.client_stats().lost()) }
}

/// Describes each way in which the simulation departs from a recording and its known differences.
fn find_mismatches(recording: &Recording) -> Result<Vec<String>> {
    let name = recording.name.as_str();
    let real = &recording.observed;
    let simulated = simulate(recording, None);
    ensure!(real.moments.len() == simulated.moments.len(), "{name}: the steps do not match");

    let mut mismatches = Vec::new();
    for (step, (real, simulated)) in (1..).zip(real.moments.iter().zip(&simulated.moments)) {
        let place = format!("{name}, step {step}");
        let known =
            KNOWN_DIFFERENCES.iter().find(|(listed, at, ..)| (*listed, *at) == (name, step));
        let listed = known.map_or("", |(_, _, difference, _)| difference);
        let found = real.difference(simulated);
        if found != listed {
            mismatches.push(format!(
                "{place}: [{found}] differs, but [{listed}] is listed\n  \
                 real: {real:?}\n  simulated: {simulated:?}"
            ));
        }
        if matches!(known, Some((.., DifferenceCause::Chance)))
            && !matches_with_some_seed(recording, step)
        {
            mismatches.push(format!("{place}: no seed gives the real moment"));
        }
        if WITH_LOOKUPS.contains(&name)
            && step <= LAST_STEP_WITH_LOOKUPS
            && !are_lookups_close(real, simulated)
        {
            mismatches.push(format!(
                "{place}: the failed lookups were {:?}, but are simulated as {:?}",
                real.failed_lookups, simulated.failed_lookups
            ));
        }
    }

    if WITH_LOST_WRITES.contains(&name) && real.lost_writes != simulated.lost_writes {
        mismatches.push(format!(
            "{name}: {:?} writes were lost, but {:?} in the simulation",
            real.lost_writes, simulated.lost_writes
        ));
    }
    Ok(mismatches)
}

/// Whether each store's failed lookups are within 5% or five lookups of the real ones.
fn are_lookups_close(real: &StepMoment, simulated: &StepMoment) -> bool {
    real.failed_lookups.iter().all(|(store, real_count)| {
        let simulated_count = simulated.failed_lookups.get(store).copied().unwrap_or(0);
        real_count.abs_diff(simulated_count) <= (real_count / 20).max(5)
    })
}

/// Whether one of 20 seeds ends this step as the real cluster did.
fn matches_with_some_seed(recording: &Recording, step: usize) -> bool {
    let real = &recording.observed.moments[step - 1];
    (0..20)
        .any(|seed| real.difference(&simulate(recording, Some(seed)).moments[step - 1]).is_empty())
}

fn compare_folder(folder: &str) -> Result<()> {
    let mut mismatches = Vec::new();
    for recording in Recording::read_all(folder)? {
        mismatches.extend(find_mismatches(&recording)?);
    }
    ensure!(mismatches.is_empty(), "{}", mismatches.join("\n"));
    Ok(())
}

#[test]
fn the_simulation_ends_each_step_as_real_tikv_did() -> Result<()> {
    compare_folder(TIKV)
}

#[test]
fn the_stated_agreement_counts_every_recording() -> Result<()> {
    let fidelity = include_str!("../../../../FIDELITY.md");
    let mut all_runs = 0;
    let mut all_moments = 0;
    for folder in [TIKV, STORIES] {
        let recordings = Recording::read_all(folder)?;
        let moments: usize = recordings.iter().map(|run| run.observed.moments.len()).sum();
        let is_in_folder = |name: &str| recordings.iter().any(|run| run.name == name);
        let differing = KNOWN_DIFFERENCES.iter().filter(|(name, ..)| is_in_folder(name)).count();
        let row =
            format!("| `{folder}` | {} | {} of {moments} |", recordings.len(), moments - differing);
        assert!(fidelity.contains(&row), "FIDELITY.md lacks {row}");
        all_runs += recordings.len();
        all_moments += moments;
    }

    let same = all_moments - KNOWN_DIFFERENCES.len();
    let row = format!("| {all_runs} | {same} of {all_moments} |");
    assert!(fidelity.contains(&row), "FIDELITY.md lacks {row}");
    Ok(())
}

mod slow {
    use super::*;

    #[test]
    fn the_simulation_ends_each_step_of_the_stories_as_real_tikv_did() -> Result<()> {
        compare_folder(STORIES)
    }
}
