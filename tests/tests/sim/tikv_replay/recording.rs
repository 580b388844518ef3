//! Reads the files of a run on real TiKV and PD.

use std::fs;

use anyhow::{Context, Result};
use scenario::Scenario;
use sim::Release;
use tests::project;

use super::moment::StepMoment;

pub(super) const TIKV: &str = "tests/recorded/tikv";
pub(super) const STORIES: &str = "tests/recorded/stories";
pub(super) const TIUP: &str = "tests/recorded/tiup";

/// How a scenario went, on the real cluster or in the simulation.
pub(super) struct PlayedScenario {
    pub(super) moments: Vec<StepMoment>,
    /// `None` if the writes were not read back.
    pub(super) lost_writes: Option<u64>,
}

pub(super) struct Recording {
    pub(super) name: String,
    pub(super) scenario: Scenario,
    pub(super) observed: PlayedScenario,
}

impl Recording {
    pub(super) fn read(name: &str) -> Result<Recording> {
        let scenario = Scenario::parse(name, &read_file(name, "case.scn")?)?;
        let observed = parse_observed(&read_file(name, "observed.txt")?)?;
        Ok(Recording { name: name.to_owned(), scenario, observed })
    }

    pub(super) fn read_all(folder: &str) -> Result<Vec<Recording>> {
        let mut recordings = Vec::new();
        for file in project::files(folder, "case.scn")? {
            let name = file.path.rsplit('/').nth(1).context("a scenario outside a folder")?;
            recordings.push(Recording::read(name)?);
        }
        Ok(recordings)
    }

    /// The simulated release that the real programs stood in for.
    pub(super) fn release(&self) -> Release {
        // 8.5.5 is the first release with the fix of tikv#18440.
        if self.name.ends_with("-fix") { Release::V8_5_5 } else { self.scenario.releases[0] }
    }
}

/// Reads a file of a recording, in whichever of the two folders that is.
pub(super) fn read_file(recording: &str, file: &str) -> Result<String> {
    let paths =
        [TIKV, STORIES].map(|folder| project::root().join(folder).join(recording).join(file));
    let path = paths.iter().find(|path| path.exists());
    Ok(fs::read_to_string(path.with_context(|| format!("no {recording}/{file}"))?)?)
}

/// Reads the transcript of a trial with TiUP.
pub(super) fn read_transcript(trial: &str) -> Result<String> {
    let path = project::root().join(TIUP).join(format!("{trial}.txt"));
    fs::read_to_string(path).with_context(|| format!("no trial {trial}"))
}

/// Whether `observed.txt` has this line for a step. The count of lost writes is the last step's.
pub(super) fn has_line(recording: &str, step: usize, line: &str) -> Result<bool> {
    let observed =
        read_file(recording, "observed.txt")?.replace("\n\nlost writes", "\nlost writes");
    let paragraph = observed.split("\n\n").nth(step - 1);
    Ok(paragraph.is_some_and(|paragraph| paragraph.lines().any(|found| found == line)))
}

fn parse_observed(text: &str) -> Result<PlayedScenario> {
    let mut moments = Vec::new();
    let mut lost_writes = None;
    for line in text.lines() {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            [] | ["until" | "check", ..] | ["no", "reads", ..] | ["failed", "lookups", ..] => {}
            ["after", "step", ..] => moments.push(StepMoment::default()),
            ["lost", "writes", count, ..] => lost_writes = Some(count.parse()?),
            _ => moments.last_mut().context("a line before the first step")?.read_line(line)?,
        }
    }
    Ok(PlayedScenario { moments, lost_writes })
}
