//! Plays a scenario's dial for `contrast --dial` and `figure`, and warns its author of marks that
//! may mislead.

use explore::dial::{DialFailure, DialMarks, PlayedDial, RUNS_PER_VALUE, RefusedLine};
use scenario::story::Dial;
use scenario::{ClusterConfig, Scenario};

use crate::cores::ParallelHost;
use crate::terminal;

/// Plays each value on all cores with a progress line, and prints the warnings.
pub(crate) fn play(
    dial: &Dial,
    story: &Scenario,
    clusters: &[ClusterConfig],
    seeds: [u64; RUNS_PER_VALUE],
) -> Result<DialMarks, DialFailure> {
    let PlayedDial { marks, refusals } =
        PlayedDial::simulate(dial, story, clusters, seeds, &ParallelHost::new())?;

    // A refusal that several releases share is printed once.
    let is_same = |a: &RefusedLine, b: &RefusedLine| {
        a.value_index == b.value_index && a.line_number == b.line_number && a.refusal == b.refusal
    };
    for group in refusals.chunk_by(is_same) {
        let RefusedLine { value_index, line_number, cluster_index, refusal } = &group[0];
        let place = match clusters[*cluster_index].release {
            Some(release) if group.len() < clusters.len() => format!(" in {release}"),
            Some(_) | None => String::new(),
        };
        terminal::print_note(&format!(
            "warning: with the value `{}`, line {line_number} is refused{place}: {refusal}",
            dial.values[*value_index]
        ));
    }

    if marks.are_all_alike() {
        terminal::print_note(
            "warning: all values of the dial have the same marks. Check the values, and the lines \
             `dial ends well if`",
        );
    }
    Ok(marks)
}
