//! Updates the old keywords, releases and behavior values in scenario files and run files. Files
//! call a release behavior a "knob", and old run files called a cluster a "world".
//!
//! A word is replaced only where the grammar has a keyword, so titles, labels and names stay as
//! they are. Lines keep their numbers, for error messages.

use commands::{Problem, parse};
use text::text;

use super::{behaviors, retired_release};
use crate::bilingual::Text;
use crate::file_error::MAX_FILE_BYTES;

/// Converts a file to the current format, and returns it with the notices to show. `None` if it has
/// no old word to replace.
pub(super) fn convert_to_current_format(text: &str) -> Option<(String, Vec<Text>)> {
    // The parser would reject such a file in any format.
    if text.len() > MAX_FILE_BYTES {
        return None;
    }

    // Old and current run files write the values of behaviors alike, but number them differently.
    // Only a `world` line, which is `cluster` now, shows that the numbers are the old ones.
    let mut run_section = text.lines().skip_while(|line| line.trim_end() != "run");
    let is_old_run = run_section.any(|line| line.split_whitespace().next() == Some("world"));

    let mut updater = WordUpdater { is_old_run, release_notice: None };
    let mut updated = String::new();
    let mut is_changed = false;
    let mut dropped_commands = Vec::new();
    for line in text.lines() {
        let mut words: Vec<&str> = line.split_whitespace().collect();
        updater.update_line(&mut words);
        let is_line_unchanged = words.iter().copied().eq(line.split_whitespace());
        if is_old_run && let Some(command) = command_with_id_zero(&words) {
            // Leave the line empty: this command would make the whole run unreadable.
            dropped_commands.push(command);
        } else if is_line_unchanged {
            updated.push_str(line);
        } else {
            is_changed = true;
            let indent = &line[..line.len() - line.trim_start().len()];
            updated.push_str(indent);
            updated.push_str(&words.join(" "));
        }
        updated.push('\n');
    }

    is_changed.then(|| (updated, conversion_notices(updater.release_notice, &dropped_commands)))
}

/// The notices for a converted file: that its format was old, and which release was replaced and
/// which commands were dropped, if any.
fn conversion_notices(release_notice: Option<Text>, dropped_commands: &[String]) -> Vec<Text> {
    let mut notices = vec![Text::from_fn(|lang| lang.text("migration-format").to_owned())];
    notices.extend(release_notice);
    if !dropped_commands.is_empty() {
        let commands = dropped_commands.join("; ");
        notices.push(Text::from_fn(|lang| text!(lang, "migration-id-zero", commands)));
    }
    notices
}

/// The command on an input line, if it fails to parse because of the ID 0, as in `stop store 0`.
/// The old parser accepted and recorded any number; the current one would reject the whole run.
fn command_with_id_zero(words: &[&str]) -> Option<String> {
    // An input line is `at TIME [in CLUSTER] COMMAND`.
    let (["at", _, "in", _, command @ ..] | ["at", _, command @ ..]) = words else { return None };
    let command = command.join(" ");

    // `found` is the word that the parser rejected. It may be a list of IDs, or `PEER@STORE`.
    let Problem::Expected { found, .. } = parse(&command).err()?.problem else { return None };
    let has_id_zero = found?.split([',', '@']).any(|id| id == "0");
    has_id_zero.then_some(command)
}

/// Replaces old words, line by line.
struct WordUpdater {
    /// Whether the file has a run section in the old format.
    is_old_run: bool,
    /// Set once a retired release has been replaced.
    release_notice: Option<Text>,
}

impl WordUpdater {
    /// Replaces the old words of one line in place.
    fn update_line(&mut self, words: &mut [&str]) {
        match words {
            ["releases" | "expect", names @ ..] => {
                names.iter_mut().for_each(|name| self.update_release(name))
            }
            [keyword @ "world", cluster @ ..] if self.is_old_run => {
                *keyword = "cluster";
                self.update_cluster(cluster);
            }
            // `at TIME knobs of CLUSTER …` switches a cluster to other behaviors.
            ["at", _, "knobs", "of", _, cluster @ ..] if self.is_old_run => {
                self.update_cluster(cluster)
            }
            // Anything else may be a command or a condition, possibly after `at TIME [in CLUSTER]`.
            ["at", _, "in", _, rest @ ..] | ["at", _, rest @ ..] | rest => update_condition(rest),
        }
    }

    /// Updates the words `[like] RELEASE [BEHAVIOR VALUE]…`.
    fn update_cluster(&mut self, words: &mut [&str]) {
        let (["like", release, settings @ ..] | [release, settings @ ..]) = words else { return };
        self.update_release(release);
        let (pairs, _) = settings.as_chunks_mut();
        for [behavior, value] in pairs {
            *value = behaviors::current_value(behavior, value);
        }
    }

    /// Replaces the name of a retired release.
    fn update_release(&mut self, name: &mut &str) {
        if let Some((release, notice)) = retired_release(name) {
            *name = release.name();
            self.release_notice = Some(notice);
        }
    }
}

/// Replaces the old name of a condition, which stands alone or follows `wait until` or `not`.
fn update_condition(words: &mut [&str]) {
    let (["wait", "until", condition @ ..] | ["not", condition @ ..] | condition) = words;
    // Now `dead peers at least N`, `orphaned resolve loops …` and `STORE blacklists …`.
    match condition {
        [word @ "ghosts", "at", "least", ..] => *word = "dead peers",
        [word @ "needless", "loops", ..] => *word = "orphaned resolve",
        [store, word @ "black-lists", ..] if store.parse::<u64>().is_ok() => *word = "blacklists",
        _ => {}
    }
}
