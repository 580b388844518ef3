//! The labels of a store's address cache, and of a lookup. *Wordings* are alternative texts,
//! longest first.

use sim::message::GetStoreError;
use text::text;
use view::Lang;
use view::picture::{CacheEntry, CacheState, Column, ShownLookup};
use view::words::faults::texts;
use view::words::names::Naming;

pub(crate) fn cache_name(column: &Column, lang: Lang) -> String {
    text!(lang, "picture-cache-of", store = column.name())
}

/// The wordings of an address cache's entry, from `502 → host` down to `502 ✓`.
pub(crate) fn cache_entry(entry: &CacheEntry, naming: Naming<'_>) -> Vec<String> {
    let lang = naming.lang;
    let target = naming.store(entry.target);
    let host = entry.host.as_str();
    // The state in words, and as a short sign. If room is short, a colored entry drops its
    // address, and keeps the words that explain its color.
    let (long, short) = match entry.state {
        CacheState::Retrying(seconds) => {
            let retry = text!(lang, "picture-cache-retry", seconds);
            let long = text!(lang, "picture-cache-failed-retry", retry);
            (vec![long, retry, text!(lang, "picture-cache-failed")], "?")
        }
        CacheState::Asking => (texts(&["picture-cache-asking"], lang), "?"),
        CacheState::Blacklisted => (texts(&["picture-cache-blacklisted"], lang), "✕"),
        CacheState::GivenUp => (texts(&["picture-cache-given-up"], lang), "✕"),
        CacheState::Dialing => {
            let mut long = vec![text!(lang, "picture-cache-dialing", host)];
            long.extend(texts(&["picture-cache-no-answer", "picture-cache-silent"], lang));
            (long, "…")
        }
        CacheState::Stale => {
            let long = text!(lang, "picture-cache-stale", host);
            (
                vec![long, text!(lang, "picture-cache-outdated")],
                lang.text("picture-cache-stale-short"),
            )
        }
        CacheState::Healthy => (vec![host.to_owned()], "✓"),
    };
    let mut wordings: Vec<String> =
        long.iter().map(|state| format!("{target} → {state}")).collect();
    if let Some(shortest) = long.last()
        && entry.state != CacheState::Healthy
    {
        wordings.push(format!("{target}: {shortest}"));
    }
    wordings.extend([format!("{target} → {short}"), format!("{target} {short}")]);
    wordings
}

/// The wordings of an address lookup's request, and those of PD's response. With `with_count`, a
/// repeated error says how often it came. A request that `is_plain` says "server" for "store".
pub(crate) fn lookup(
    lookup: &ShownLookup,
    with_count: bool,
    is_plain: bool,
    naming: Naming<'_>,
) -> [Vec<String>; 2] {
    let lang = naming.lang;
    let answer = match &lookup.answer {
        Ok(address) => address.clone(),
        Err(_) if lookup.is_answer_outdated => text!(lang, "picture-was-not-found"),
        Err(GetStoreError::NotFound) => text!(lang, "picture-not-found"),
        Err(GetStoreError::Tombstone) => "Tombstone".to_owned(),
        Err(_) => text!(lang, "picture-no-answer"),
    };

    // The longest wording adds that the store has stopped asking, or how often it has failed.
    let mut answers = vec![answer.clone()];
    if let Some(final_state) = lookup.final_state {
        let state = match final_state {
            CacheState::Blacklisted => lang.text("picture-cache-blacklisted"),
            _ => lang.text("picture-cache-given-up"),
        };
        answers.insert(0, text!(lang, "picture-answered-once", answer, state));
    } else if with_count && lookup.answer.is_err() && lookup.failures >= 2 {
        answers.insert(0, text!(lang, "picture-answered-times", answer, count = lookup.failures));
    }

    let in_full = if is_plain {
        text!(naming, "picture-plain-where", store = lookup.target)
    } else {
        text!(naming, "picture-where", store = lookup.target)
    };
    let requests = vec![
        in_full,
        text!(naming, "picture-where-short", store = lookup.target),
        format!("{}?", naming.store(lookup.target)),
    ];
    [requests, answers]
}
