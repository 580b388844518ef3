//! Converts the runs that the old lab page kept in `sessionStorage`. Their format calls a cluster a
//! "world", and a release behavior a "knob":
//!
//! ```text
//! regionscope 1 SCENARIO SEED UNTIL_MS RUN_NUMBER
//! text LINE                  each line of a non-library scenario; `same` repeats the last run's
//! world 8.5.2 0,0,0,1,…      the release, or `custom`, and the value of every behavior
//! at 0 step 0
//! at 61000 all pd-ctl store
//! at 62000 one 1 stop store 6
//! at 63000 knobs 0 8.5.5 1,1,0,1,…
//! bookmark 62000 before the recovery
//! ```

use super::{behaviors, cluster_letter, library_scenario_line};

/// Converts stored runs to a journal, the format in which the page keeps its runs now: for each run
/// a line `== run NUMBER`, a line `== bookmark MS NAME` per bookmark, and its run file.
///
/// Returns `None` for any other text, including damaged text of this format.
pub fn convert_to_journal(stored: &str) -> Option<String> {
    let mut scenario = String::new();
    let runs = stored.strip_prefix("regionscope 1 ")?.split("\nregionscope 1 ");
    runs.map(|stored| convert_run(stored, &mut scenario)).collect()
}

/// Converts one stored run to an entry of the current format (see `convert_to_journal`). `scenario`
/// carries the scenario's text from one run to the next, for `same`.
fn convert_run(stored: &str, scenario: &mut String) -> Option<String> {
    let mut lines = stored.lines().peekable();
    let header: Vec<&str> = lines.next()?.split(' ').collect();
    let [id, seed, until, number] = header[..] else { return None };
    let mut until: u64 = until.parse().ok()?;

    // Read the scenario, unless a `same` line says that it is the previous run's.
    if lines.next_if_eq(&"same").is_none() {
        scenario.clear();
        while let Some(line) = lines.next_if(|line| line.starts_with("text ")) {
            scenario.extend([&line["text ".len()..], "\n"]);
        }
        // A run without `text` lines is of a library scenario.
        if scenario.is_empty() {
            *scenario = library_scenario_line(id);
        }
    }

    // The remaining lines are the run's clusters, inputs and bookmarks.
    let mut bookmarks = String::new();
    let mut body = format!("seed {seed}\n");
    for line in lines {
        match line.split_once(' ')? {
            ("world", rest) => body += &format!("world {}\n", convert_cluster(rest)?),
            ("bookmark", _) => bookmarks += &format!("== {line}\n"),
            ("at", rest) => {
                let (at, rest) = rest.split_once(' ')?;
                // The old page stored an input before it performed it, so an input can lie
                // after the stored end. Extend the run to include it.
                until = until.max(at.parse().ok()?);
                body += &format!("at {at}ms {}\n", convert_input(rest)?);
            }
            _ => return None,
        }
    }
    Some(format!("== run {number}\n{bookmarks}{scenario}\nrun\n{body}until {until}ms\n"))
}

/// Converts a stored input, without its time, to the words of a run file.
fn convert_input(stored: &str) -> Option<String> {
    let (kind, rest) = stored.split_once(' ')?;
    let split_cluster = || {
        let (index, rest) = rest.split_once(' ')?;
        Some((cluster_letter(index.parse().ok()?)?, rest))
    };
    match kind {
        // Stored steps count from 0, and those in a run file from 1.
        "step" => Some(format!("step {}", rest.parse::<u64>().ok()?.checked_add(1)?)),
        "all" => Some(rest.to_owned()),
        "one" => split_cluster().map(|(letter, command)| format!("in {letter} {command}")),
        "knobs" => {
            let (letter, rest) = split_cluster()?;
            Some(format!("knobs of {letter} {}", convert_cluster(rest)?))
        }
        _ => None,
    }
}

/// Converts a stored cluster to the words of a run file: its release, or the closest one, and the
/// behaviors that differ. That way, later corrections of a release's behaviors apply to stored runs
/// as they do to links.
fn convert_cluster(stored: &str) -> Option<String> {
    let (name, values) = stored.split_once(' ')?;
    let values: Vec<char> =
        values.split(',').map(|digit| digit.parse().ok()).collect::<Option<_>>()?;
    if values.len() != behaviors::NAMES.len() {
        return None;
    }

    let is_mixture = name == "custom";
    // A named release matches only itself. A mixture takes the release with the fewest overrides.
    let (release, overrides) = behaviors::RELEASES
        .iter()
        .filter(|(release, _)| is_mixture || *release == name)
        .map(|(release, defaults)| (release, differing_behaviors(&values, defaults)))
        .min_by_key(|(_, overrides)| overrides.len())?;
    Some(format!("{}{release}{}", if is_mixture { "like " } else { "" }, overrides.concat()))
}

/// The words ` BEHAVIOR VALUE` for each behavior whose digit in `values` differs from its digit in
/// a release's `defaults`.
fn differing_behaviors(values: &[char], defaults: &str) -> Vec<String> {
    let mut overrides = Vec::new();
    for ((behavior, value), default) in behaviors::NAMES.iter().zip(values).zip(defaults.chars()) {
        if *value != default {
            overrides.push(format!(" {behavior} {value}"));
        }
    }
    overrides
}
