//! The sentence on a Region without a majority: what has happened to its voters, and which repair
//! brings its writes back.

use sim::{Event, RegionId, StoreId};
use text::text;

use super::Mechanism;
use super::sentence::NarratorSentence;
use crate::judgement::Repairs;
use crate::state::cluster_view::{FailedLookups, RegionRow};
use crate::state::participation::Participation;
use crate::why::Question;
use crate::words::names::{listed_stores, store_name};
use crate::{ClusterView, Lang};

pub(super) fn explain_no_majority(
    view: &ClusterView,
    region: RegionId,
    repairs: &Repairs,
    events: &[Event],
    lang: Lang,
) -> NarratorSentence {
    let row = view.matrix.row(region);
    if let Some(sentence) = row.and_then(|row| explain_blacklist(view, row, lang)) {
        return sentence;
    }
    let explained = row.and_then(|row| text_and_advice(view, row, repairs, lang));
    let (text, advice) = explained.unwrap_or_else(|| (text!(lang, "now-voters-silent"), None));

    // Ask about the voter that stopped last, because its failure cost the Region its majority. A
    // question's answer is the ID of an event, and later events have higher IDs.
    let voters = row.into_iter().flat_map(|row| row.voters());
    let stopped = voters.filter(|voter| !voter.participation.is_running());
    let questions = stopped.map(|voter| Question::Process(voter.store));
    let why = questions.max_by_key(|question| question.answer(events));
    NarratorSentence { text, advice, why: why.or(Some(Question::Leader(region))), mechanism: None }
}

/// The lookup by which a voter has blacklisted another one. `None` if none has, or if the running
/// voters would be no majority even without that.
pub(super) fn blacklisting_among_voters(
    view: &ClusterView,
    row: &RegionRow,
) -> Option<FailedLookups> {
    if !row.has_majority(|voter| voter.participation.is_running()) {
        return None;
    }
    let is_running_voter = |store: StoreId| {
        row.voters().any(|voter| voter.store == store && voter.participation.is_running())
    };
    let mut lookups = view.matrix.harmful_blacklistings();
    lookups.find(|lookup| is_running_voter(lookup.from) && is_running_voter(lookup.to)).copied()
}

fn explain_blacklist(view: &ClusterView, row: &RegionRow, lang: Lang) -> Option<NarratorSentence> {
    let lookup = blacklisting_among_voters(view, row)?;
    let [from, to] = [lookup.from, lookup.to].map(|store| store_name(view, store, lang));
    Some(NarratorSentence {
        text: text!(lang, "now-voter-blacklisted", from, to),
        advice: Some(text!(lang, "advice-restart-store", store = from)),
        why: Some(Question::Resolve(lookup.from, lookup.to)),
        mechanism: Some(Mechanism::Blacklist),
    })
}

/// `None` if there is no more to say than that too few voters answer.
fn text_and_advice(
    view: &ClusterView,
    row: &RegionRow,
    repairs: &Repairs,
    lang: Lang,
) -> Option<(String, Option<String>)> {
    if !row.has_majority(|voter| voter.participation != Participation::Gone) {
        let advice = repairs.can_recover.then(|| text!(lang, "advice-recover-or-backup"));
        return Some((text!(lang, "now-voters-lost"), advice));
    }

    let mut stores = row.voters().filter_map(|voter| view.matrix.store(voter.store));
    if let Some(waiting) = stores.find(|store| store.waits_for_pd()) {
        let store = store_name(view, waiting.id, lang);
        return Some((text!(lang, "now-voter-waits-for-pd", store), None));
    }

    // A repair is advised only if it gives the Region its majority back.
    let startable = repairs.voters_to_start(row, view);
    let is_start_enough = has_majority_with(row, &startable);
    let are_links_enough = repairs.can_restore_links
        && row.has_majority(|voter| {
            voter.is_working() || voter.participation == Participation::CutOff
        });

    let (text, advice) = match (is_start_enough, are_links_enough) {
        (true, true) => (text!(lang, "now-stopped-and-cut"), text!(lang, "advice-start-or-links")),
        (true, false) => {
            (text!(lang, "now-no-majority"), start_advice(view, row, &startable, repairs, lang))
        }
        (false, true) => (text!(lang, "now-partitioned"), text!(lang, "advice-links")),
        (false, false) => return None,
    };
    Some((text, Some(advice)))
}

/// Whether a Region would have a majority if its voters on the `started` stores worked.
fn has_majority_with(row: &RegionRow, started: &[StoreId]) -> bool {
    row.has_majority(|voter| voter.is_working() || started.contains(&voter.store))
}

fn start_advice(
    view: &ClusterView,
    row: &RegionRow,
    startable: &[StoreId],
    repairs: &Repairs,
    lang: Lang,
) -> String {
    // More than two stores would only be counted, which does not say which they are.
    let stores = match *startable {
        [first, second]
            if has_majority_with(row, &[first]) && has_majority_with(row, &[second]) =>
        {
            let [first, second] = [first, second].map(|store| store_name(view, store, lang));
            text!(lang, "guide-either", first, second)
        }
        [_] | [_, _] => listed_stores(view, startable, lang),
        _ => text!(lang, "guide-stopped-voters"),
    };
    // Without a voter that survives, a recovery would give up the Region's data.
    if repairs.can_recover && row.voter_count().working > 0 {
        text!(lang, "advice-start-or-recover", stores)
    } else {
        text!(lang, "advice-start", stores)
    }
}
