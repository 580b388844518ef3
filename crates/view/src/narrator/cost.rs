//! Adds to the outcome of an episode for how long writes have failed in its course.

use sim::WriteOutage;
use text::text;

use super::wording::{MAX_SENTENCE_BYTES, Sentence};
use super::{Account, Writes};
use crate::Lang;
use crate::words::cost;

/// Appends the length of the episode's outages, in the longest wording that fits. Where it does not
/// fit, or the clusters differ in it, the timeline still has it.
pub(super) fn with_outage_length(
    sentence: Sentence,
    accounts: &[Account<'_>],
    lang: Lang,
) -> Sentence {
    let wordings = length_wordings(&accounts[0], lang);
    // After a release's name, the words would seem to be about that release alone.
    let is_shared = sentence.release_labels.is_empty()
        && accounts[1..].iter().all(|other| length_wordings(other, lang) == wordings);
    let mut joined =
        wordings.iter().map(|next| text!(lang, "sentences-joined", first = sentence.text, next));
    match joined.find(|text| is_shared && text.len() <= MAX_SENTENCE_BYTES) {
        Some(text) => Sentence { text, ..sentence },
        None => sentence,
    }
}

/// The wordings from long to short. There are none until writes work again.
fn length_wordings(account: &Account<'_>, lang: Lang) -> Vec<String> {
    let Some(action) = &account.action else { return Vec::new() };
    let view = account.cluster.view;
    let all = view.write_outages_of(account.cluster.open_region).iter();
    let outages: Vec<&WriteOutage> = all.filter(|outage| outage.lasts_beyond(action.at)).collect();
    let is_over = outages.last().is_some_and(|last| last.end.is_some());
    if account.stage.writes != Writes::Work || !is_over {
        return Vec::new();
    }

    let length = cost::length(outages.iter().map(|outage| outage.length_ms(view.at)).sum());
    let clause = match outages[..] {
        [only] => cost::clause(only, view.at, lang),
        _ => text!(lang, "cost-several", count = outages.len(), length),
    };
    if outages.iter().any(|outage| outage.includes_copying) {
        return vec![
            text!(lang, "cost-outcome-copying", clause),
            text!(lang, "cost-outcome-copying", clause = text!(lang, "cost-short", length)),
        ];
    }
    vec![
        text!(lang, "cost-outcome", clause),
        text!(lang, "cost-outcome", clause = text!(lang, "cost-short", length)),
    ]
}
