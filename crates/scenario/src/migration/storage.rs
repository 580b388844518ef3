//! The runs that the lab kept in `sessionStorage`.
//!
//! ```text
//! regionscope 1 SCENARIO SEED UNTIL_MS RUN_NUMBER
//! text LINE                  each line of a scenario outside the library; or `same` as before
//! world 8.5.2 0,0,0,1,…      the release, or `custom`, and the value of every knob
//! at 0 step 0
//! at 61000 all pd-ctl store
//! at 62000 one 1 stop store 6
//! at 63000 knobs 0 8.5.5 1,1,0,1,…
//! bookmark 62000 before the recovery
//! ```

use super::{cluster_letter, knobs, library_scenario};

/// Converts stored runs to the lab's journal: for each run a line `== run NUMBER`, a line
/// `== bookmark MS NAME` per bookmark, and its run file.
///
/// Returns `None` for any other text, including damaged text of this format.
pub fn journal(stored: &str) -> Option<String> {
    let mut scenario = String::new();
    let runs = stored.strip_prefix("regionscope 1 ")?.split("\nregionscope 1 ");
    runs.map(|stored| run(stored, &mut scenario)).collect()
}

/// One run. `scenario` carries the scenario's text from one run to the next.
fn run(stored: &str, scenario: &mut String) -> Option<String> {
    let mut lines = stored.lines().peekable();
    let head: Vec<&str> = lines.next()?.split(' ').collect();
    let [id, seed, until, number] = head[..] else { return None };
    let mut until: u64 = until.parse().ok()?;
    if lines.next_if_eq(&"same").is_none() {
        scenario.clear();
        while let Some(line) = lines.next_if(|line| line.starts_with("text ")) {
            scenario.extend([&line["text ".len()..], "\n"]);
        }
        if scenario.is_empty() {
            *scenario = library_scenario(id);
        }
    }
    let (mut bookmarks, mut body) = (String::new(), format!("seed {seed}\n"));
    for line in lines {
        match line.split_once(' ')? {
            ("world", rest) => body += &format!("world {}\n", cluster(rest)?),
            ("bookmark", _) => bookmarks += &format!("== {line}\n"),
            ("at", rest) => {
                let (at, rest) = rest.split_once(' ')?;
                // An input was stored before it was performed, so it can lie after the end.
                until = until.max(at.parse().ok()?);
                body += &format!("at {at}ms {}\n", input(rest)?);
            }
            _ => return None,
        }
    }
    Some(format!("== run {number}\n{bookmarks}{scenario}\nrun\n{body}until {until}ms\n"))
}

fn input(stored: &str) -> Option<String> {
    let (kind, rest) = stored.split_once(' ')?;
    let targeted = || {
        let (index, rest) = rest.split_once(' ')?;
        Some((cluster_letter(index.parse().ok()?)?, rest))
    };
    match kind {
        "step" => Some(format!("step {}", rest.parse::<u64>().ok()?.checked_add(1)?)),
        "all" => Some(rest.to_owned()),
        "one" => targeted().map(|(letter, command)| format!("in {letter} {command}")),
        "knobs" => {
            let (letter, rest) = targeted()?;
            Some(format!("knobs of {letter} {}", cluster(rest)?))
        }
        _ => None,
    }
}

/// A cluster as run files had it: its release, or the closest one, and the knobs that differ. So
/// later corrections of a release's knobs apply to stored runs as they do to links.
fn cluster(stored: &str) -> Option<String> {
    let (name, values) = stored.split_once(' ')?;
    let values: Vec<char> = values.split(',').map(|v| v.parse().ok()).collect::<Option<_>>()?;
    if values.len() != knobs::NAMES.len() {
        return None;
    }
    let differences = |defaults: &str| -> Vec<String> {
        let all = knobs::NAMES.iter().zip(&values).zip(defaults.chars());
        let changed = all.filter(|((_, value), default)| *value != default);
        changed.map(|((knob, value), _)| format!(" {knob} {value}")).collect()
    };
    let is_mixture = name == "custom";
    let (release, changed) = knobs::RELEASES
        .iter()
        .filter(|(release, _)| is_mixture || *release == name)
        .map(|(release, defaults)| (release, differences(defaults)))
        .min_by_key(|(_, changed)| changed.len())?;
    Some(format!("{}{release}{}", if is_mixture { "like " } else { "" }, changed.concat()))
}
