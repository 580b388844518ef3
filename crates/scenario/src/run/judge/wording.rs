//! Matches a request against the words of a `forbid` rule or a `tried` test.

use commands::Request;
use sim::{Command, TableScope, TiflashChange};

use crate::release_note::with_simulated_release;

/// Whether the printed request starts with these whole words, ignoring case. A `--flag` among the
/// words matches at any position. An upgrade is matched by its simulated release, so that it is
/// judged alike in every version that behaves alike.
pub(super) fn request_starts_with(request: &Request, words: &str) -> bool {
    let request =
        as_change_of_named_table(request, words).unwrap_or_else(|| with_simulated_release(request));
    let line = request.to_string().to_lowercase();
    let words = words.to_lowercase();
    let (flags, prefix): (Vec<&str>, Vec<&str>) =
        words.split(' ').partition(|word| word.starts_with("--"));

    let line = split_words(&line);
    line.starts_with(&split_words(&prefix.join(" ")))
        && flags.iter().all(|flag| line.contains(flag))
}

/// Splits a line at spaces and punctuation. A name such as `orders_old` or `scale-in` is one word.
fn split_words(line: &str) -> Vec<&str> {
    let is_in_word = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '$');
    line.split(|c| !is_in_word(c)).filter(|word| !word.is_empty()).collect()
}

/// Rewrites `ALTER DATABASE`, or a statement with `LOCATION LABELS`, as an `ALTER TABLE` of the
/// table that `words` name, if it changes that table. Otherwise `ALTER DATABASE shop SET TIFLASH
/// REPLICA 0` would get around `forbid ALTER TABLE shop.orders SET TIFLASH REPLICA 0`.
fn as_change_of_named_table(request: &Request, words: &str) -> Option<Request> {
    let Request::Command(Command::ChangeTiflashReplicas(change)) = request else { return None };
    let words = words.to_lowercase();
    let table = match words.strip_prefix("alter table")?.split_whitespace().next() {
        Some(table) if change.scope.contains(table) => table,
        Some(_) => return None,
        // `ALTER TABLE` alone matches any table.
        None => change.scope.name(),
    };
    let scope = TableScope::Table(table.to_owned());
    Some(Request::Command(TiflashChange { scope, ..*change.clone() }.into()))
}
