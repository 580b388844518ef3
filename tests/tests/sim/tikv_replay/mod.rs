//! Plays the scenarios of `tests/recorded/tikv`, and compares the end of each step with what real
//! TiKV and PD did. `tests/recorded/README.md` describes the files, and has the evidence for each
//! known difference.

mod moment;

use std::fs;

use anyhow::{Context, Result, ensure};
use scenario::{Run, Scenario};
use sim::Release;
use tests::project;

use DifferenceCause::{Balancing, Chance, IdleRegions, OperatorRace, SampledLate};
use moment::StepMoment;

const FOLDER: &str = "tests/recorded/tikv";

/// Step 10 of the incident waits for new replicas, which the nearly empty real Regions got at once.
const LAST_STEP_WITH_LOOKUPS: usize = 9;

/// The recordings whose lost writes are compared.
const WITH_LOST_WRITES: [&str; 3] =
    ["recovered-region-refused-852", "tour-replica-852", "tour-replica-fix"];

#[derive(Clone, Copy, PartialEq)]
enum DifferenceCause {
    /// With another seed, the simulation does the same as the real cluster. The test checks that.
    Chance,
    /// The real sample was taken a fraction of a second later, in the middle of an operator.
    SampledLate,
    /// Other Regions have reported since the recovery: the real load left index Regions idle, and
    /// the timers of the real peers had all started together.
    IdleRegions,
    /// The real PD balanced by the free space of one small, shared disk.
    Balancing,
    /// An operator overtook the recovery in some Regions. In the simulation, those are others.
    OperatorRace,
}

/// The known differences: the recording, the step, what differs, and the main cause.
const KNOWN_DIFFERENCES: [(&str, usize, &str, DifferenceCause); 13] = [
    ("forgotten-store-852", 3, "region 20", SampledLate),
    ("idle-recovery-852", 3, "region 60", Chance),
    ("idle-recovery-852", 4, "region 10,50", IdleRegions),
    ("just-died-852", 4, "store 1; region 10,20,30,40,50,60", Chance),
    ("live-store-tombstone-852", 2, "region 20,500", Balancing),
    ("live-store-tombstone-852", 3, "store 6; region 150,160,190,210,500", OperatorRace),
    ("live-store-tombstone-852", 4, "region 10,150,160,190,210", OperatorRace),
    ("recovered-region-refused-852", 2, "region 10,15", IdleRegions),
    ("recovered-region-refused-852", 3, "region 10,15", IdleRegions),
    ("split-brain-852", 2, "region 20", IdleRegions),
    ("split-brain-852", 3, "region 10,20", Balancing),
    ("split-brain-reload-852", 2, "region 20", IdleRegions),
    ("split-brain-reload-852", 3, "region 10,20,40,50", Balancing),
];

/// How a scenario went, on the real cluster or in the simulation.
struct PlayedScenario {
    moments: Vec<StepMoment>,
    lost_writes: u64,
}

fn read_file(recording: &str, file: &str) -> Result<String> {
    let path = project::root().join(FOLDER).join(recording).join(file);
    fs::read_to_string(&path).with_context(|| format!("no {}", path.display()))
}

fn read_observed(recording: &str) -> Result<PlayedScenario> {
    let mut moments = Vec::new();
    let mut lost_writes = None;
    for line in read_file(recording, "observed.txt")?.lines() {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            [] | ["until", ..] => {}
            ["after", "step", ..] => moments.push(StepMoment::default()),
            ["lost", "writes", count, ..] => lost_writes = Some(count.parse()?),
            _ => moments.last_mut().context("a line before the first step")?.read_line(line)?,
        }
    }
    Ok(PlayedScenario { moments, lost_writes: lost_writes.context("no count of lost writes")? })
}

/// Plays a recording's scenario, by default with its own seed.
fn simulate(recording: &str, seed: Option<u64>) -> Result<PlayedScenario> {
    let scenario = Scenario::parse(recording, &read_file(recording, "case.scn")?)?;
    // 8.5.5 is the first release with the fix.
    let release = if recording.ends_with("-fix") { Release::V8_5_5 } else { Release::V8_5_2 };
    let mut run = Run::from_releases(scenario, &[release], seed).expect("the reader checked it");

    let mut moments = Vec::new();
    while run.start_next_step().is_some() {
        run.finish_script();
        moments.push(StepMoment::from_cluster(&run.clusters()[0].cluster));
    }
    Ok(PlayedScenario { moments, lost_writes: run.clusters()[0].cluster.client_stats().lost() })
}

/// Describes each way in which the simulation departs from a recording and its known differences.
fn find_mismatches(recording: &str, real: &PlayedScenario) -> Result<Vec<String>> {
    let simulated = simulate(recording, None)?;
    ensure!(real.moments.len() == simulated.moments.len(), "{recording}: the steps do not match");

    let mut mismatches = Vec::new();
    for (step, (real, simulated)) in (1..).zip(real.moments.iter().zip(&simulated.moments)) {
        let place = format!("{recording}, step {step}");
        let known =
            KNOWN_DIFFERENCES.iter().find(|(name, at, ..)| (*name, *at) == (recording, step));
        let listed = known.map_or("", |(_, _, difference, _)| difference);
        let found = real.difference(simulated);
        if found != listed {
            mismatches.push(format!(
                "{place}: [{found}] differs, but [{listed}] is listed\n  \
                 real: {real:?}\n  simulated: {simulated:?}"
            ));
        }
        if recording.starts_with("tikv-18440")
            && step <= LAST_STEP_WITH_LOOKUPS
            && !are_lookups_close(real, simulated)
        {
            mismatches.push(format!(
                "{place}: the failed lookups were {:?}, but are simulated as {:?}",
                real.failed_lookups, simulated.failed_lookups
            ));
        }
    }

    if WITH_LOST_WRITES.contains(&recording) && real.lost_writes != simulated.lost_writes {
        mismatches.push(format!(
            "{recording}: {} writes were lost, but {} in the simulation",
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
fn matches_with_some_seed(recording: &str, step: usize) -> Result<bool> {
    let real = &read_observed(recording)?.moments[step - 1];
    for seed in 0..20 {
        if real.difference(&simulate(recording, Some(seed))?.moments[step - 1]).is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

#[test]
fn the_simulation_ends_each_step_as_real_tikv_did() -> Result<()> {
    let mut mismatches = Vec::new();
    let mut moment_count = 0;
    for file in project::files(FOLDER, "case.scn")? {
        let recording = file.path.rsplit('/').nth(1).context("a scenario outside a folder")?;
        let real = read_observed(recording)?;
        moment_count += real.moments.len();
        mismatches.extend(find_mismatches(recording, &real)?);
    }
    for (recording, step, _, cause) in KNOWN_DIFFERENCES {
        if cause == Chance && !matches_with_some_seed(recording, step)? {
            mismatches.push(format!("{recording}, step {step}: no seed gives the real moment"));
        }
    }

    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
    assert_eq!(moment_count, 92, "FIDELITY.md states the number of moments");
    let agreement = format!("{} of {moment_count} steps", moment_count - KNOWN_DIFFERENCES.len());
    let readme = include_str!("../../../../README.md");
    assert!(readme.contains(&agreement), "the README does not say {agreement}");
    Ok(())
}
