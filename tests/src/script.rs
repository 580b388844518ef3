//! Tests of behavior as scripts: the commands to a cluster on top, their recorded results below.
//!
//! A file of `tests/scripts` begins with the lesson as a comment. Then come settings, and the
//! cluster as scenario files describe it. After an empty line follow the commands as an operator
//! types them, and `print …` for a look at the cluster (see [`facts`]). Settings are
//! - `releases 8.5.2 8.5.8`: the script is played under each; 8.5.8 unless told otherwise
//! - `knob not_found of 8.5.2`: it is played under each value of one knob, the others as in 8.5.2
//! - `incident tikv-18440`: the cluster of an incident, after all its steps
//! - `show BecameLeader PeerDestroyed`: the events that are recorded
//! - `seeds 5`: answers and printed facts are the same with each of these seeds
//!
//! A *variant* is one release or knob value in which a script is played. A recorded line that does
//! not hold in all variants lists its own in brackets. Equal events between two commands are one
//! line. `UPDATE_EXPECT=1` records; `SCRIPTS=merge` plays only files whose path contains the word.

use std::fmt::Write as _;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use scenario::{
    ClusterConfig, ClusterTarget, ConsoleOutcome, Request, Run, Scenario, library, parse,
};
use sim::ids::{MINUTE, SECOND};
use sim::release::ReleaseBehavior;
use sim::{Command, Millis, Release, ReleaseBehaviors};
use tool_output::{Answer, AnswerStatus};

use crate::console::last_answer;
use crate::facts::{facts, terse};
use crate::golden;
use crate::project::{self, File};

/// The line that divides a script from its recorded results.
const SEPARATOR: &str = "---\n";

/// All scripts of the project.
///
/// # Panics
/// If they cannot be read.
pub fn all() -> Vec<File> {
    project::files("tests/scripts", ".script").expect("they are part of the project")
}

/// Plays every script, in parallel, and compares the results with the recorded ones.
///
/// # Panics
/// If a script cannot be read, or its results differ.
pub fn check_all() {
    let only = std::env::var("SCRIPTS").unwrap_or_default();
    let chosen: Vec<File> = all().into_iter().filter(|file| file.path.contains(&only)).collect();
    assert!(!chosen.is_empty(), "there is no script of that name");
    let next = AtomicUsize::new(0);
    let work = || {
        while let Some(file) = chosen.get(next.fetch_add(1, Ordering::Relaxed)) {
            check(file);
        }
    };
    thread::scope(|scope| {
        let workers = thread::available_parallelism().map_or(1, usize::from);
        for _ in 0..workers {
            scope.spawn(work);
        }
    });
}

fn check(File { path, text }: &File) {
    let script = text.split_once(SEPARATOR).map_or(text.as_str(), |(script, _)| script);
    assert!(script.starts_with("# "), "{path}: a script begins with what it shows");
    let recorded = Script::parse(path, script).play();
    golden::compare(&format!("../../{path}"), &format!("{script}{SEPARATOR}{recorded}"));
}

/// The length at which a recorded event is cut: an event may name dozens of regions.
const MAX_EVENT_CHARACTERS: usize = 200;

struct Script<'a> {
    path: &'a str,
    /// The variants to play, each with the name that the recorded lines have in brackets.
    variants: Vec<(String, ReleaseBehaviors)>,
    /// The kinds of events that are recorded.
    shown: Vec<&'a str>,
    seeds: u64,
    scenario: Scenario,
    /// Whether the scenario's own steps come first.
    is_incident: bool,
    /// The commands: the lines after the first empty one.
    commands: &'a str,
}

/// A line of the recorded results.
struct Line {
    /// The number of the script's commands that came before it.
    after: usize,
    at: Millis,
    text: String,
    /// The number of equal events that followed, and the time of the last.
    repeats: u64,
    last: Millis,
    /// Whether it is a command, an answer or a printed fact, and not an event.
    is_answer: bool,
}

impl<'a> Script<'a> {
    fn parse(path: &'a str, text: &'a str) -> Script<'a> {
        let (head, commands) = text.split_once("\n\n").unwrap_or((text, ""));
        let mut variants = Vec::new();
        let mut shown = Vec::new();
        let mut seeds = 1;
        let mut incident = None;
        let mut cluster = String::new();
        for line in head.lines() {
            let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
            let mut words = rest.split_whitespace();
            match word {
                "releases" => {
                    variants.extend(words.map(|name| (name.to_owned(), release(name).behaviors())))
                }
                "knob" => {
                    let field = words.next().expect("the knob's name follows");
                    let releases: Vec<&str> = words.skip(1).collect();
                    for name in &releases {
                        let prefix =
                            if releases.len() == 1 { String::new() } else { format!("{name} ") };
                        for (value, behaviors) in behavior_variants(field, release(name)) {
                            variants.push((format!("{prefix}{value}"), behaviors));
                        }
                    }
                }
                "show" => shown.extend(words),
                "seeds" => seeds = rest.parse().expect("a number of seeds"),
                "incident" => incident = Some(rest),
                _ => cluster += &format!("{line}\n"),
            }
        }

        if variants.is_empty() {
            variants.push((String::new(), Release::V8_5_8.behaviors()));
        }
        let scenario = match incident {
            Some(id) => library::load(id).unwrap_or_else(|| panic!("{path}: no incident {id}")),
            None => cluster_of(path, &cluster),
        };
        let is_incident = incident.is_some();
        Script { path, variants, shown, seeds, scenario, is_incident, commands }
    }

    /// Plays the script in every variant and with every seed, and returns the text to record.
    fn play(&self) -> String {
        let mut merged: Vec<(Line, Vec<&str>)> = Vec::new();
        for (name, behaviors) in &self.variants {
            let lines = self.play_in(*behaviors, 1);
            for seed in 2..=self.seeds {
                let again = self.play_in(*behaviors, seed);
                let differs = format!("{} {name}: seed {seed} differs", self.path);
                assert_eq!(answers(&lines), answers(&again), "{differs}");
            }
            merge(&mut merged, lines, name);
        }

        let mut recorded = String::new();
        for (line, variants) in merged {
            let is_everywhere = variants.len() == self.variants.len();
            let brackets =
                if is_everywhere { String::new() } else { format!("[{}] ", variants.join(", ")) };
            let repeats = match line.repeats {
                0 => String::new(),
                repeats => format!(" ({} times until {})", repeats + 1, clock(line.last)),
            };
            let is_detail = line.text.starts_with(' ');
            let at = if is_detail { " ".repeat(9) } else { clock(line.at) };
            writeln!(recorded, "{at} {brackets}{}{repeats}", line.text)
                .expect("a string takes all");
        }
        recorded
    }

    /// Plays the script in one variant with one seed, and returns the lines to record.
    fn play_in(&self, behaviors: ReleaseBehaviors, seed: u64) -> Vec<Line> {
        let run = Run::new(
            self.scenario.clone(),
            &[ClusterConfig::from_behaviors(behaviors)],
            Some(seed),
        );
        let mut run = run.unwrap_or_else(|error| panic!("{}: {error}", self.path));
        let mut lines = Vec::new();
        let mut seen_events = 0;
        if self.is_incident {
            run.run_to_end();
        }

        for (index, line) in self.commands.lines().filter(|line| !line.is_empty()).enumerate() {
            seen_events = self.record_events(&run, index, seen_events, &mut lines);
            let is_wait = line.starts_with("wait ");
            if !is_wait {
                lines.push(Line::answer(index + 1, run.now(), format!("> {line}")));
            }
            let answers = match line.strip_prefix("print ") {
                Some(what) => facts(&run.clusters()[0].cluster, what),
                None => self.ask(&mut run, line),
            };
            // The events during a wait come before the wait's result.
            if is_wait && !answers.is_empty() {
                seen_events = self.record_events(&run, index, seen_events, &mut lines);
            }
            let answers = answers.iter().map(|text| format!("  {text}"));
            lines.extend(answers.map(|text| Line::answer(index + 1, run.now(), text)));
        }

        self.record_events(&run, self.commands.lines().count(), seen_events, &mut lines);
        let broken = run.clusters()[0].cluster.violations();
        assert!(broken.is_empty(), "{}, seed {seed}: {broken:?}", self.path);
        lines
    }

    /// Issues a line and waits until it is done. Returns the tool's answer, unless that only
    /// reports success.
    fn ask(&self, run: &mut Run, line: &str) -> Vec<String> {
        let request = parse(line).unwrap_or_else(|error| panic!("{}: {error}", self.path));
        run.issue(request.clone(), ClusterTarget::All);
        run.finish_script();
        if let Some(ConsoleOutcome::NotReached(_)) =
            run.issued().last().expect("it was issued").outcomes[0]
        {
            return vec![format!("{line}: not reached")];
        }
        let Some(Answer { text, status }) = last_answer(run, &request) else { return Vec::new() };
        // Of the commands that succeed, only those for tables say more than that they did.
        if let (Request::Command(command), AnswerStatus::Done) = (&request, status)
            && !matches!(command, Command::Table(_))
        {
            return Vec::new();
        }
        text.lines().filter(|line| !line.starts_with("Query OK")).map(str::to_owned).collect()
    }

    /// Appends the events after the first `seen` to `lines`, if their kind is shown. Equal events
    /// become one line. Returns the number of all events so far, as `seen` for the next call.
    fn record_events(&self, run: &Run, after: usize, seen: usize, lines: &mut Vec<Line>) -> usize {
        let events = run.clusters()[0].cluster.events();
        let first = lines.len();
        for event in &events[seen..] {
            let mut text = terse(&format!("{:?}", event.kind));
            let end = ONLY_LOGGED.iter().find_map(|field| text.find(field));
            text.truncate(end.unwrap_or(text.len()));
            if let Some((end, _)) = text.char_indices().nth(MAX_EVENT_CHARACTERS) {
                text.replace_range(end.., "…");
            }
            if !self.shown.contains(&text.split(' ').next().unwrap_or_default()) {
                continue;
            }

            match lines[first..].iter_mut().find(|line| line.text == text) {
                Some(line) => {
                    line.repeats += 1;
                    line.last = event.at;
                }
                None => {
                    lines.push(Line { is_answer: false, ..Line::answer(after, event.at, text) })
                }
            }
        }
        events.len()
    }
}

/// The trailing fields of events that are not recorded, because only PD's log prints them: a region
/// as it was before, and PD's output for a stage of recovery.
const ONLY_LOGGED: [&str; 2] = [", before ", ", output "];

impl Line {
    fn answer(after: usize, at: Millis, text: String) -> Line {
        Line { after, at, text, repeats: 0, last: at, is_answer: true }
    }
}

/// Merges the lines of another variant into `merged`, where each line has the names of the variants
/// that printed it. The lines of each variant keep their order.
fn merge<'a>(merged: &mut Vec<(Line, Vec<&'a str>)>, lines: Vec<Line>, variant: &'a str) {
    let mut position = 0;
    for line in lines {
        let is_same = |(other, _): &(Line, Vec<&str>)| {
            let key = |line: &Line| (line.after, line.at, line.repeats, line.last);
            key(other) == key(&line) && other.text == line.text
        };
        if let Some(offset) = merged[position..].iter().position(is_same) {
            position += offset;
            let (_, variants) = &mut merged[position];
            variants.push(variant);
        } else {
            let first_later = merged[position..]
                .iter()
                .position(|(other, _)| (other.after, other.at) > (line.after, line.at));
            position = first_later.map_or(merged.len(), |offset| position + offset);
            merged.insert(position, (line, vec![variant]));
        }
        position += 1;
    }
}

/// The texts that must not depend on the seed: all but the events, and without who leads.
fn answers(lines: &[Line]) -> Vec<&str> {
    let answers = lines.iter().filter(|line| line.is_answer);
    answers.filter_map(|line| line.text.split(", leader ").next()).collect()
}

fn release(name: &str) -> Release {
    Release::from_name(name).unwrap_or_else(|| panic!("there is no release {name}"))
}

/// A release's behaviors with each value of the knob `field`, each with the value's name.
fn behavior_variants(field: &str, release: Release) -> Vec<(String, ReleaseBehaviors)> {
    let behavior = ReleaseBehavior::ALL.iter().find(|behavior| behavior.field() == field);
    let behavior = behavior.unwrap_or_else(|| panic!("there is no knob {field}"));
    let with_value = |value| {
        let behaviors = behavior.set(release.behaviors(), value);
        let text = format!("{behaviors:?}");
        let (_, rest) = text.split_once(&format!("{field}: ")).expect("it is one of its fields");
        let name = rest.split([',', ' ']).next().unwrap_or_default();
        (name.to_owned(), behaviors)
    };
    (0..behavior.values()).map(with_value).collect()
}

/// A minimal scenario around the lines of a cluster, with placeholders for the required texts.
///
/// # Panics
/// If the lines do not describe a cluster.
pub fn cluster_of(path: &str, cluster: &str) -> Scenario {
    let text = format!(
        "scenario script\ntitle en -\ntitle zh -\nopening en -\nopening zh -\nseed 1\nend 1ms\n\
         {cluster}\nstep\ntitle en -\ntitle zh -\ntext en -\ntext zh -\n    wait 1ms\n"
    );
    Scenario::parse(path, &text).unwrap_or_else(|error| panic!("{error}"))
}

/// Minutes, seconds and milliseconds since the start.
fn clock(at: Millis) -> String {
    let Millis(ms) = at;
    format!("{:02}:{:02}.{:03}", ms / MINUTE, ms % MINUTE / SECOND, ms % SECOND)
}
