//! Words what a [`WriteOutage`] has cost. `now` is the moment up to which a lasting one is counted.

use sim::ids::{MINUTE, SECOND};
use sim::{Millis, WriteOutage};
use text::{Lang, rough_duration, text};

use super::clock::format_minutes;

/// A length such as `12 s` or `1 min 30 s`. From ten minutes on, it has no seconds.
pub fn length(ms: u64) -> String {
    let seconds = ms % MINUTE / SECOND;
    if (MINUTE..10 * MINUTE).contains(&ms) && seconds > 0 {
        format!("{} {seconds} s", rough_duration(ms))
    } else {
        rough_duration(ms)
    }
}

/// Says which writes have failed, and for how long. It has no full stop.
pub fn clause(outage: &WriteOutage, now: Millis, lang: Lang) -> String {
    let count = outage.region_count;
    let mut length = length(outage.length_ms(now));
    let regions = if count == 1 {
        text!(lang, "cost-one-region", region = outage.first_region)
    } else {
        text!(lang, "cost-regions", count, total = outage.region_total)
    };
    if count > 1 && (outage.has_late_region || outage.brief_region_count > 0) {
        length = text!(lang, "cost-up-to", length);
    }
    let effect = if !outage.has_clients {
        "impossible"
    } else if outage.errors.is_empty() && !outage.has_timeouts {
        "stalled"
    } else {
        "failed"
    };
    match outage.end {
        Some(_) => text!(lang, "cost-ended", effect, regions, length),
        None => text!(lang, "cost-lasting", effect, regions, length),
    }
}

/// The sentences after the [`clause`]: what clients saw, and what was lost. They do not say that
/// the length is simulated.
pub fn details(outage: &WriteOutage, lang: Lang) -> String {
    let mut sentences = Vec::new();
    let count = outage.brief_region_count;
    if count > 0 {
        let length = length(outage.brief_ms.max(1).next_multiple_of(SECOND));
        sentences.push(text!(lang, "cost-brief", count, length));
    }
    sentences.push(client_sentence(outage, lang));

    if outage.lost_writes > 0 {
        sentences.push(text!(lang, "cost-lost", count = outage.lost_writes));
    }
    if outage.has_empty_region {
        sentences.push(text!(lang, "cost-empty-region"));
    }
    // While the outage lasts, a recovery may yet lose writes.
    let has_loss = outage.lost_writes > 0 || outage.has_empty_region;
    if !has_loss && outage.has_clients && outage.end.is_some() {
        sentences.push(text!(lang, "cost-none-lost"));
    }

    if outage.includes_copying {
        sentences.push(text!(lang, "cost-copying"));
    }
    let join = |first: String, next: String| text!(lang, "sentences-joined", first, next);
    sentences.into_iter().reduce(join).unwrap_or_default()
}

/// An entry of a list whose heading is `cost-heading`: when the outage began, and all that it cost.
pub fn list_entry(outage: &WriteOutage, now: Millis, lang: Lang) -> String {
    let time = format_minutes(outage.start.0);
    let details = details(outage, lang);
    text!(lang, "cost-entry", time, clause = clause(outage, now, lang), details)
}

fn client_sentence(outage: &WriteOutage, lang: Lang) -> String {
    if !outage.has_clients {
        return text!(lang, "cost-no-clients");
    }
    if !outage.errors.is_empty() {
        let errors = outage.errors.iter();
        let errors: Vec<String> =
            errors.map(|error| format!("{} ({})", error.code(), error.message())).collect();
        return text!(lang, "cost-errors", errors = lang.list(&errors));
    }
    if outage.has_timeouts {
        text!(lang, "cost-timeouts")
    } else if outage.end.is_some() {
        text!(lang, "cost-delay")
    } else {
        text!(lang, "cost-delay-so-far")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_length_has_seconds_below_ten_minutes() {
        let lengths = [12_900, 60_500, 119_000, 601_000].map(length);
        assert_eq!(lengths, ["12 s", "1 min", "1 min 59 s", "10 min"]);
    }
}
