//! The marks of a story's dial: in which runs its failure happens.
//!
//! Each value takes five runs of the story. That is too slow to repeat for the whole library in
//! each build, so the results are cached in `dials.txt`.

use std::thread;

use explore::OneCore;
use explore::dial::{DialFailure, DialMarks, PlayedDial, RunMarks, seeds};
use figure::story::dial::PicturedRun;
use scenario::story::Dial;
use scenario::{ClusterConfig, Scenario, library};

/// After a line with an incident's ID, each value of its dial with the marks of each release.
const TABLE: &str = include_str!("../../dials.txt");

const ENDS_WELL: char = '.';
const ENDS_BADLY: char = 'x';

/// The message of a test that finds a dial missing from `dials.txt`, or recorded wrongly.
pub const OUTDATED: &str = "dials.txt is outdated: run `cargo xtask dials`";

/// The marks that `dials.txt` has for an incident. `None` unless they are for the dial's values.
pub fn recorded(id: &str, dial: &Dial) -> Option<DialMarks> {
    let (_, rest) = TABLE.split_once(&format!("\n# {id}\n"))?;
    let mut values = Vec::new();
    let mut by_value = Vec::new();
    for line in rest.lines().take_while(|line| !line.is_empty()) {
        let mut words = line.split_whitespace();
        values.push(words.next()?);
        by_value.push(words.map(parse_marks).collect::<Option<_>>()?);
    }
    (values == dial.values).then_some(DialMarks { by_value })
}

fn parse_marks(word: &str) -> Option<RunMarks> {
    let marks: Vec<bool> = word.chars().map(|mark| mark == ENDS_WELL).collect();
    marks.try_into().ok()
}

/// The marks of a story's dial, if it has one: from `dials.txt` if the story is the library's, and
/// otherwise from `play`, which gets the dial and the story's clusters.
///
/// # Errors
/// Those of `play`.
pub fn marks_or_else(
    story: &Scenario,
    play: impl FnOnce(&Dial, &[ClusterConfig]) -> Result<DialMarks, DialFailure>,
) -> Result<Option<DialMarks>, DialFailure> {
    let Some(dial) = story.dial.as_deref() else { return Ok(None) };
    if let Some(recorded) = recorded(&story.id, dial)
        && library::contains(story)
    {
        return Ok(Some(recorded));
    }
    play(dial, &clusters(story)).map(Some)
}

/// Like [`marks_or_else`], but plays an author's dial on one core, and silently.
pub fn marks_for(story: &Scenario) -> Result<Option<DialMarks>, DialFailure> {
    marks_or_else(story, |dial, _| simulate(story, dial))
}

/// For each value of a story's dial, the run that its pictures show.
pub fn pictured_runs(story: &Scenario, marks: &DialMarks) -> Vec<PicturedRun> {
    let mut runs = Vec::new();
    for (index, clusters) in marks.by_value.iter().enumerate() {
        let run = marks.pictured_run(index);
        runs.push(PicturedRun { seed: seeds(story.seed)[run], has_failed: !clusters[0][run] });
    }
    runs
}

fn clusters(story: &Scenario) -> Vec<ClusterConfig> {
    story.releases.into_iter().map(ClusterConfig::from_release).collect()
}

fn simulate(story: &Scenario, dial: &Dial) -> Result<DialMarks, DialFailure> {
    let played = PlayedDial::simulate(dial, story, &clusters(story), seeds(story.seed), &OneCore)?;
    Ok(played.marks)
}

/// Simulates all dials of the library, and returns the content of `dials.txt`.
pub fn generate_table() -> String {
    // One thread per incident.
    let entries: String = thread::scope(|scope| {
        let incidents = library::incident_ids().filter_map(library::load);
        let threads: Vec<_> =
            incidents.map(|story| scope.spawn(move || table_entry(&story))).collect();
        threads.into_iter().map(|thread| thread.join().expect("it does not panic")).collect()
    });
    format!(
        "# Generated: cargo xtask dials\n\
         # A value, and the runs of each release. In a run with `{ENDS_BADLY}`, the bug strikes.\n\
         {entries}"
    )
}

/// The lines of an incident in `dials.txt`; none if it has no dial.
fn table_entry(story: &Scenario) -> String {
    let Some(dial) = &story.dial else { return String::new() };
    let mut entry = format!("\n# {}\n", story.id);
    let simulated = simulate(story, dial).expect("the library stays within the limits");
    for (value, releases) in dial.values.iter().zip(simulated.by_value) {
        entry += &format!("{value:<6}");
        for marks in releases {
            entry.push(' ');
            entry.extend(marks.map(|ends_well| if ends_well { ENDS_WELL } else { ENDS_BADLY }));
        }
        entry.push('\n');
    }
    entry
}
