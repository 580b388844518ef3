//! Tab completion: the candidates for the word being typed, and the command that the line is.
//!
//! Candidates come from the argument patterns of the grammar, so completion offers what `help`
//! lists. A *slot* is a placeholder in a pattern, such as `STORE`; *fixed words* are the words that
//! name a command, such as `store delete`.

use std::cmp::Reverse;

use sim::fault::MessageKind;
use sim::setting::SchedulerKind;
use sim::store::StoreState;
use sim::{RegionId, StoreId};

use crate::grammar::pattern::{Alternative, ArgWord, DEFAULT_PD_URL, Slot, SlotWord, is_keyword};
use crate::grammar::syntax::{CommandTool, Syntax};
use crate::line::catalog::{all_syntaxes, is_visible_for, patterns};

/// The IDs and names that exist in the cluster now, which completion offers as arguments.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CompletionNames {
    pub stores: Vec<StoreId>,
    pub regions: Vec<RegionId>,
    /// The tables, `db.name`.
    pub tables: Vec<String>,
    pub zones: Vec<String>,
    /// The names of stores that the simulator's own commands take in place of IDs, if any.
    pub store_names: Vec<String>,
    /// The same for the members of PD.
    pub member_names: Vec<String>,
}

/// The result of completing the last word of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completion {
    /// The byte offset at which that word begins.
    pub from: usize,
    /// Its possible replacements, at most `MAX_CANDIDATES`.
    pub words: Vec<Candidate>,
    /// The command that the line is, or the only one that it can become.
    pub syntax: Option<&'static Syntax>,
    /// The next word in the pattern of each command that the line can become, e.g. `STORE`.
    pub next: Vec<&'static str>,
}

/// A possible replacement for the word being typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// The whole word.
    pub text: String,
    /// The command whose last fixed word this is, if any.
    pub syntax: Option<&'static Syntax>,
}

/// A cluster may have thousands of Regions, and a list of them all would be useless.
const MAX_CANDIDATES: usize = 64;

/// Completes the last word of `line`, which is empty if the line ends with a space.
pub fn complete(line: &str, names: &CompletionNames) -> Completion {
    let partial = line.rsplit(char::is_whitespace).next().unwrap_or_default();
    let from = line.len() - partial.len();
    let mut typed: Vec<&str> = line[..from].split_whitespace().collect();
    let is_for_pd_ctl = strip_pd_ctl(&mut typed);
    let is_visible = is_visible_for(line);

    let mut completion = Completion { from, ..Completion::default() };
    // The commands that the line can still become.
    let mut possible: Vec<&'static Syntax> = Vec::new();
    for pattern in patterns() {
        let syntax = pattern.syntax;
        if !is_visible(&syntax) || (is_for_pd_ctl && syntax.tool() != CommandTool::PdCtl) {
            continue;
        }

        // The command stays possible if it offers a candidate, or accepts the word as it is.
        let next_words = pattern.next_words(&typed);
        let mut texts = Vec::new();
        for expected in &next_words {
            add_candidates(expected, syntax.tool(), partial, names, &mut texts);
        }
        let fits = |word: &&ArgWord| partial.is_empty() || word.accepts(partial, syntax.tool());
        if !texts.is_empty() || next_words.iter().any(fits) {
            possible.push(syntax);
            completion.next.extend(next_words.iter().map(|word| word.text));
        }

        // A candidate that completes a command's name carries that command, for its help.
        let is_last_fixed_word = typed.len() + 1 == syntax.words.split_whitespace().count();
        let syntax = if is_last_fixed_word { Some(syntax) } else { None };
        completion.words.extend(texts.into_iter().map(|text| Candidate { text, syntax }));
    }

    // No pattern begins with `pd-ctl`, because it may be left out.
    if typed.is_empty() && !is_for_pd_ctl && "pd-ctl".starts_with(partial) {
        completion.words.push(Candidate { text: "pd-ctl".to_owned(), syntax: None });
    }
    completion.syntax = current_command(&possible, &typed, partial);
    remove_duplicates(&mut completion, partial);
    completion
}

/// Removes `pd-ctl` or `tiup ctl:VERSION pd`, and pd-ctl's own flags, from the front of `typed`.
/// Returns whether the line began that way.
fn strip_pd_ctl(typed: &mut Vec<&str>) -> bool {
    let length = match typed.as_slice() {
        [path, ..] if path.rsplit('/').next() == Some("pd-ctl") => 1,
        ["tiup", _, "pd", ..] => 3,
        _ => return false,
    };
    typed.drain(..length);

    while let Some(flag) = typed.first().filter(|word| word.starts_with('-')) {
        let has_value = matches!(*flag, "-u" | "--pd");
        let length = if has_value { 2 } else { 1 };
        typed.drain(..length.min(typed.len()));
    }
    true
}

/// Adds to `texts` the words that begin with `partial` and can stand where a pattern has
/// `expected`. The case of keywords is ignored.
fn add_candidates(
    expected: &ArgWord,
    tool: CommandTool,
    partial: &str,
    names: &CompletionNames,
    texts: &mut Vec<String>,
) {
    for alternative in &expected.alternatives {
        let text = match alternative {
            Alternative::Literal(keyword) => (*keyword).to_owned(),
            Alternative::Url(path) => format!("{DEFAULT_PD_URL}{path}"),
            Alternative::Anything => continue,
            Alternative::Slot(slot_word) => {
                add_slot_candidates(slot_word, tool, partial, names, texts);
                continue;
            }
        };
        if text.get(..partial.len()).is_some_and(|start| start.eq_ignore_ascii_case(partial)) {
            texts.push(text);
        }
    }
}

/// Adds to `texts` the words that begin with `partial` and have a value in the slot of `expected`.
fn add_slot_candidates(
    expected: &SlotWord,
    tool: CommandTool,
    partial: &str,
    names: &CompletionNames,
    texts: &mut Vec<String>,
) {
    // In a list, only the last item is completed, and the earlier ones are not offered again.
    let (earlier_items, last_item) = match partial.rfind(',') {
        Some(comma) if expected.is_list => partial.split_at(comma + 1),
        Some(_) | None => ("", partial),
    };
    let prefix = expected.prefix.completion();
    let typed_value = last_item.strip_prefix(&prefix).unwrap_or(last_item);

    for value in slot_values(expected.slot, tool, names, typed_value) {
        let text = format!("{earlier_items}{prefix}{value}{}", expected.suffix);
        let is_listed = earlier_items.split(',').any(|item| item == value);
        if text.starts_with(partial) && !is_listed {
            texts.push(text);
        }
    }
}

/// The values to offer for a slot: those that exist in the cluster, or typical ones. Regions are
/// many, so only those whose ID begins with `typed` are returned.
fn slot_values(slot: Slot, tool: CommandTool, names: &CompletionNames, typed: &str) -> Vec<String> {
    let owned = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect();
    let takes_names = tool == CommandTool::Simulator;
    match slot {
        Slot::Store if takes_names && !names.store_names.is_empty() => names.store_names.clone(),
        Slot::Member if takes_names && !names.member_names.is_empty() => names.member_names.clone(),
        Slot::Store | Slot::FromStore | Slot::ToStore => {
            names.stores.iter().map(ToString::to_string).collect()
        }
        Slot::Region => {
            let ids = names.regions.iter().map(ToString::to_string);
            ids.filter(|id| id.starts_with(typed)).take(MAX_CANDIDATES).collect()
        }
        Slot::Table => names.tables.clone(),
        Slot::Zone => names.zones.clone(),
        Slot::Span => owned(&["1s", "10s", "1m", "10m", "1h"]),
        Slot::Rate => owned(&["1/s", "10/s", "30/min"]),
        Slot::Percent => owned(&["10%", "50%", "100%"]),
        Slot::Message => MessageKind::ALL.iter().map(|kind| kind.name().to_owned()).collect(),
        Slot::State => StoreState::ALL.iter().map(|state| state.name().to_owned()).collect(),
        Slot::Seconds => owned(&["60", "600"]),
        Slot::Count => owned(&["0", "1", "2", "3", "5"]),
        Slot::Number => owned(&["1", "10", "100"]),
        // 0 disables merging. PD's default is 20, and 54 since 8.4.
        Slot::Mebibytes => owned(&["0", "20", "54"]),
        Slot::Member => sim::PdMemberId::USUAL.iter().map(ToString::to_string).collect(),
        Slot::Role => owned(&sim::tiup::TiupRole::ALL.map(sim::tiup::TiupRole::name)),
        Slot::Scheduler => owned(&SchedulerKind::ALL.map(SchedulerKind::name)),
        Slot::Ratio => owned(&["0.7", "0.8", "0.9"]),
        Slot::Unit => owned(&["tikv-20160", "tiflash-9000", "pd-2379"]),
        Slot::Size => owned(&["100GiB", "2TiB"]),
        Slot::RuleGroup => owned(&["pd", "tiflash"]),
        Slot::ReplicationOption => owned(&[
            "label-key",
            "primary",
            "dr",
            "primary-replicas",
            "dr-replicas",
            "wait-store-timeout",
        ]),
        Slot::Address
        | Slot::Directory
        | Slot::File
        | Slot::HexKey
        | Slot::Host
        | Slot::Json
        | Slot::Key
        | Slot::Name
        | Slot::Peer
        | Slot::RuleId
        | Slot::Text
        | Slot::Value
        | Slot::Version => Vec::new(),
    }
}

/// The command whose help is shown beside the line. `possible` are the commands that the line can
/// still become.
fn current_command(
    possible: &[&'static Syntax],
    typed: &[&str],
    partial: &str,
) -> Option<&'static Syntax> {
    let mut words = typed.to_vec();
    words.push(partial);
    // If the line names both `store` and `store delete`, it means the longer one.
    let longest_named = |commands: &[&'static Syntax]| {
        let named = commands.iter().copied().filter(|syntax| begins_with_command(&words, syntax));
        named.min_by_key(|syntax| Reverse(syntax.words.split_whitespace().count()))
    };

    match possible {
        [only] => Some(*only),
        // No command fits, so the arguments are wrong. Show the help of the command that the first
        // words name.
        [] => longest_named(&all_syntaxes().collect::<Vec<_>>()),
        several => longest_named(several),
    }
}

/// Whether `typed` begins with all fixed words of the command.
fn begins_with_command(typed: &[&str], syntax: &Syntax) -> bool {
    let mut words = typed.iter();
    let mut fixed_words = syntax.words.split_whitespace();
    fixed_words.all(|fixed| words.next().is_some_and(|word| is_keyword(fixed, word, syntax.tool())))
}

/// Merges equal candidates, drops the one that is already typed, and limits their number.
fn remove_duplicates(completion: &mut Completion, partial: &str) {
    let mut unique: Vec<Candidate> = Vec::new();
    for candidate in completion.words.drain(..) {
        if candidate.text == partial || unique.len() >= MAX_CANDIDATES {
            continue;
        }
        match unique.iter_mut().find(|earlier| earlier.text == candidate.text) {
            // Several commands share this word, so no single help fits it. Keep the first command's
            // only if that command takes no arguments, and so is complete with this word.
            Some(earlier) if earlier.syntax != candidate.syntax => {
                earlier.syntax = earlier.syntax.filter(|syntax| syntax.arguments.is_empty());
            }
            Some(_) => {}
            None => unique.push(candidate),
        }
    }
    completion.words = unique;
    completion.next.dedup();
}

#[cfg(test)]
#[path = "complete_tests.rs"]
mod tests;
