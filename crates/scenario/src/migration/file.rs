//! Old words of scenario files and run files.
//!
//! A word is replaced only where the grammar has a keyword, so titles, labels and names stay as
//! they are. Lines keep their numbers, for error messages.

use commands::{Problem, parse};
use text::text;

use super::{knobs, retired_release};
use crate::file::{MAX_FILE_BYTES, Text};

/// The file in today's words, with the notices to show. `None` if it has no old word.
pub(super) fn update(text: &str) -> Option<(String, Vec<Text>)> {
    if MAX_FILE_BYTES < text.len() {
        return None;
    }
    // Knob values look the same in both formats; only `world` tells that they are the old ones.
    let mut run = text.lines().skip_while(|line| line.trim_end() != "run");
    let is_old_run = run.any(|line| line.split_whitespace().next() == Some("world"));
    let mut updater = Updater { is_old_run, release_notice: None };
    let (mut updated, mut is_changed) = (String::new(), false);
    let mut left_out = Vec::new();
    for line in text.lines() {
        let mut words: Vec<&str> = line.split_whitespace().collect();
        updater.line(&mut words);
        if is_old_run && let Some(command) = command_with_id_zero(&words) {
            left_out.push(command);
        } else if words.iter().copied().eq(line.split_whitespace()) {
            updated.push_str(line);
        } else {
            is_changed = true;
            updated.push_str(&line[..line.len() - line.trim_start().len()]);
            updated.push_str(&words.join(" "));
        }
        updated.push('\n');
    }
    let mut notices = vec![Text::of(|lang| lang.text("migration-format").to_owned())];
    notices.extend(updater.release_notice);
    if !left_out.is_empty() {
        let commands = left_out.join("; ");
        notices.push(Text::of(|lang| text!(lang, "migration-id-zero", commands)));
    }
    is_changed.then_some((updated, notices))
}

/// The command of an input such as `stop store 0`. The old parser took any number as an ID, so a
/// run recorded that mistake; today's parser would refuse the whole run for it.
fn command_with_id_zero(words: &[&str]) -> Option<String> {
    let (["at", _, "in", _, command @ ..] | ["at", _, command @ ..]) = words else { return None };
    let command = command.join(" ");
    let Problem::Expected { found, .. } = parse(&command).err()?.problem else { return None };
    found?.split([',', '@']).any(|id| id == "0").then_some(command)
}

struct Updater {
    is_old_run: bool,
    release_notice: Option<Text>,
}

impl Updater {
    fn line(&mut self, words: &mut [&str]) {
        match words {
            ["releases" | "expect", names @ ..] => names.iter_mut().for_each(|n| self.release(n)),
            [keyword @ "world", cluster @ ..] if self.is_old_run => {
                *keyword = "cluster";
                self.cluster(cluster);
            }
            ["at", _, "knobs", "of", _, cluster @ ..] if self.is_old_run => self.cluster(cluster),
            ["at", _, "in", _, rest @ ..] | ["at", _, rest @ ..] | rest => command(rest),
        }
    }

    /// `[like] RELEASE [KNOB VALUE]…`
    fn cluster(&mut self, words: &mut [&str]) {
        let (["like", release, settings @ ..] | [release, settings @ ..]) = words else { return };
        self.release(release);
        for [knob, value] in settings.as_chunks_mut().0 {
            *value = knobs::current_value(knob, value);
        }
    }

    fn release(&mut self, name: &mut &str) {
        if let Some((release, notice)) = retired_release(name) {
            *name = release.name();
            self.release_notice = Some(notice);
        }
    }
}

/// A command, or a condition of an expectation.
fn command(words: &mut [&str]) {
    let (["wait", "until", condition @ ..] | ["not", condition @ ..] | condition) = words;
    match condition {
        [word @ "ghosts", "at", "least", ..] => *word = "dead peers",
        [word @ "needless", "loops", ..] => *word = "orphaned resolve",
        [store, word @ "black-lists", ..] if store.parse::<u64>().is_ok() => *word = "blacklists",
        _ => {}
    }
}
