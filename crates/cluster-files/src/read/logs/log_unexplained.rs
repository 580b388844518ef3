//! Collects the errors of one log that no rule explains: how many there are, which are the most
//! frequent, and which stores and Regions they name.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use sim::health::log::FrequentError;
use sim::{RegionId, StoreId};

use super::log::MAX_SUBJECTS;
use super::log_counts::MatchingLines;
use super::log_details::leading_number;
use crate::read::syntax::log_line::LogLine;
use crate::{LogMatch, LogMessage};

/// How many of a log's errors are quoted.
const MAX_QUOTED: usize = 3;

/// How many different errors are counted at a time.
const MAX_PATTERNS: usize = 1_000;

/// Errors count as the same if their messages and their error fields agree in so many letters.
const COMPARED_LETTERS: usize = 40;

#[derive(Default)]
pub(crate) struct UnexplainedErrors {
    all: MatchingLines,
    by_pattern: BTreeMap<String, SimilarLines>,
    by_store: BTreeMap<StoreId, MatchingLines>,
    by_dialed_address: BTreeMap<String, MatchingLines>,
    /// The errors about Regions whose epoch is older than that of a request.
    by_region_with_epoch_behind: BTreeMap<RegionId, MatchingLines>,
}

#[derive(Default)]
struct SimilarLines {
    count: u64,
    /// The position of the last of them among all errors.
    last_position: u64,
    last_quote: String,
}

impl UnexplainedErrors {
    pub(crate) fn add(&mut self, line: &LogLine<'_>) {
        let quote = line.quote();
        self.all.add(line.time_ms, None);
        self.add_named_stores(line, &quote);
        if let Some(address) = line.error_field().and_then(dialed_address) {
            add_bounded(&mut self.by_dialed_address, address.to_owned(), line, &quote);
        }
        if let Some(region) = region_with_epoch_behind(&line.text) {
            add_bounded(&mut self.by_region_with_epoch_behind, region, line, &quote);
        }

        // Forget the rarer half, so that an error which begins late in the log is still counted.
        if self.by_pattern.len() == MAX_PATTERNS {
            let patterns = std::mem::take(&mut self.by_pattern);
            self.by_pattern = most_frequent(patterns, MAX_PATTERNS / 2).collect();
        }
        let similar = self.by_pattern.entry(pattern(line)).or_default();
        similar.count += 1;
        similar.last_position = self.all.count;
        similar.last_quote = quote;
    }

    /// Counts an error for each store that it names, which may turn out to have been removed.
    pub(crate) fn add_named_stores(&mut self, line: &LogLine<'_>, quote: &str) {
        for store in named_stores(&line.text) {
            add_bounded(&mut self.by_store, store, line, quote);
        }
    }

    /// The errors about failed connections, by address. Only PD's files tell whose address it is.
    pub(crate) fn take_failed_dials(
        &mut self,
        file: &str,
        log_end_ms: Option<u64>,
    ) -> Vec<(String, LogMatch)> {
        let mut dials = Vec::new();
        for (address, lines) in std::mem::take(&mut self.by_dialed_address) {
            dials.push((address, lines.into_match(LogMessage::UnexplainedError, file, log_end_ms)));
        }
        dials
    }

    pub(crate) fn finish(self, file: &str, log_end_ms: Option<u64>) -> Vec<LogMatch> {
        let mut all = self.all.into_match(LogMessage::UnexplainedError, file, log_end_ms);
        for (pattern, lines) in most_frequent(self.by_pattern, MAX_QUOTED) {
            let SimilarLines { count, last_quote: quote, .. } = lines;
            all.frequent_errors.push(FrequentError { pattern, count, quote });
        }

        let mut matches = if all.count > 0 { vec![all] } else { Vec::new() };
        for (store, lines) in self.by_store {
            matches.push(lines.into_match(LogMessage::ErrorNamesStore(store), file, log_end_ms));
        }
        for (region, lines) in self.by_region_with_epoch_behind {
            matches.push(lines.into_match(LogMessage::EpochBehind(region), file, log_end_ms));
        }
        matches
    }
}

/// Counts a line for a store, a Region or an address, unless too many others are counted already.
fn add_bounded<Id: Ord>(
    counts: &mut BTreeMap<Id, MatchingLines>,
    id: Id,
    line: &LogLine<'_>,
    quote: &str,
) {
    if counts.len() < MAX_SUBJECTS || counts.contains_key(&id) {
        counts.entry(id).or_default().add(line.time_ms, Some(quote));
    }
}

/// The `limit` most frequent patterns. Of equally frequent ones, the latest comes first.
fn most_frequent(
    patterns: BTreeMap<String, SimilarLines>,
    limit: usize,
) -> impl Iterator<Item = (String, SimilarLines)> {
    let mut patterns: Vec<_> = patterns.into_iter().collect();
    patterns.sort_unstable_by_key(|(_, lines)| Reverse((lines.count, lines.last_position)));
    patterns.into_iter().take(limit)
}

/// The first letters of a line's message and of its error field. They are the same for errors that
/// differ only in their IDs and times.
fn pattern(line: &LogLine<'_>) -> String {
    let letters = |text: &str| -> String {
        text.chars().filter(|c| c.is_alphabetic()).take(COMPARED_LETTERS).collect()
    };
    let rest = line.message_and_fields().unwrap_or(&line.text);
    let message_end = rest.find("] [").or_else(|| rest.find("\",\""));
    letters(&rest[..message_end.unwrap_or(rest.len())]) + &letters(line.error_field().unwrap_or(""))
}

/// The address in Go's error `dial tcp 10.0.1.1:20160: connect: connection refused`.
fn dialed_address(error: &str) -> Option<&str> {
    let (_, rest) = error.split_once("dial tcp ")?;
    rest.split_once(": ").map(|(address, _reason)| address)
}

/// The stores that a line names, as in `store 4 not found`, `store ID 4` or `[to_store_id=4]`.
fn named_stores(line: &str) -> BTreeSet<StoreId> {
    let line = without_user_text(line).to_ascii_lowercase();
    let mut stores = BTreeSet::new();
    for (start, word) in line.match_indices("store") {
        // `restore` and `raftstore` are other words.
        if !line[..start].ends_with(|c: char| c.is_ascii_alphabetic()) {
            stores.extend(store_id_after_word(&line[start + word.len()..]));
        }
    }
    stores
}

/// A line without the user's text that TiDB's errors repeat: after `near` in a syntax error, and in
/// single quotes. That text can contain quotes itself, so it reaches to the last one.
fn without_user_text(line: &str) -> String {
    let line = line.split_once(" near \\\"").map_or(line, |(before, _)| before);
    let Some((before, rest)) = line.split_once(" '") else { return line.to_owned() };
    let after = rest.rsplit_once('\'').map_or("", |(_quoted, after)| after);
    format!("{before} {after}")
}

/// The ID in the text that follows the word `store`. `None` for a name such as `store-4`, for an
/// address such as `store=10.0.1.4:20160`, and for the verb, as in `store 512 bytes`.
fn store_id_after_word(text: &str) -> Option<StoreId> {
    const SEPARATORS: [char; 6] = [' ', ':', '=', '(', '"', '\\'];
    const AFTER_NOUN: [&str; 7] = [" is ", " was ", " has ", " not ", " failed", ",", ":"];
    let after_separators = text.trim_start_matches(['_', '-']).trim_start_matches(SEPARATORS);
    let after_name = after_separators.strip_prefix("id").unwrap_or(text);
    let value = after_name.strip_prefix(SEPARATORS)?.trim_start_matches(SEPARATORS);
    let value = value.trim_start_matches("some(");
    let word = value.split(|c: char| !c.is_ascii_alphanumeric() && !".-".contains(c)).next()?;

    let is_in_sentence = text.strip_prefix(' ') == Some(value);
    let rest = &value[word.len()..];
    let is_noun = rest.starts_with('"') || AFTER_NOUN.iter().any(|next| rest.starts_with(next));
    if is_in_sentence && !is_noun {
        return None;
    }
    word.trim_end_matches('.').parse().ok().filter(|id| *id != 0).map(StoreId)
}

/// The Region of TiKV's error `EpochNotMatch`, if the request had the newer version. Usually the
/// request has the older one. TiKV: `util.rs:compare_region_epoch`.
fn region_with_epoch_behind(line: &str) -> Option<RegionId> {
    let (_, rest) = line.split_once("current epoch of region ")?;
    let (own_epoch, sent_epoch) = rest.split_once("but you sent")?;
    let version = |epoch: &str| leading_number(epoch.split_once("version: ")?.1);
    let region = RegionId(leading_number(rest)?);
    (version(own_epoch)? < version(sent_epoch)?).then_some(region)
}
