//! Words the accounts of all clusters on screen as one headline and one sentence. Whatever is true
//! of only some clusters stands under the names of their releases. Start at [`words`].

use std::ops::Range;

use text::text;

use super::comparison::{Advantage, HeadlineKind, indexes_where};
use super::lost_majority::blacklisting_among_voters;
use super::stage::{Writes, service};
use super::{Account, capitalized};
use crate::Lang;
use crate::guide::names::store_name;
use crate::guide::situation::{FailingRegions, Outage, OutageCause};
use crate::guide::verdict::{Health, short_reason};
use crate::state::participation::VoterCount;

/// The length that fits into the two lines below the headline. It is in bytes, because a Chinese
/// character is wider than a letter.
const MAX_SENTENCE_BYTES: usize = 175;

/// The text below the headline.
#[derive(Default)]
pub(super) struct Sentence {
    pub(super) text: String,
    /// The places in `text` that name the releases of the words after them.
    pub(super) release_labels: Vec<Range<usize>>,
}

impl Sentence {
    /// Adds `words` that are true of the clusters at `indexes`, under their names unless they are
    /// all clusters.
    fn push(&mut self, words: &str, indexes: &[usize], accounts: &[Account<'_>], lang: Lang) {
        if !self.text.is_empty() && lang == Lang::En {
            self.text.push(' ');
        }
        if indexes.len() < accounts.len() {
            let start = self.text.len();
            self.text.push_str(&release_label(indexes, accounts, lang));
            self.release_labels.push(start..self.text.len());
        }
        self.text.push_str(words);
    }
}

/// The headline of this `kind`, and the sentence below it. `worst` is the index of the account that
/// *Why?* is about.
pub(super) fn words(
    kind: &HeadlineKind,
    accounts: &[Account<'_>],
    worst: usize,
    lang: Lang,
) -> (String, Sentence) {
    let told = &accounts[worst];
    let done = shared_action_clause(accounts, lang);
    let clause = match kind {
        HeadlineKind::Stage(indexes) if indexes.len() < accounts.len() => {
            let release = release_names(indexes, accounts, lang);
            let headline = text!(lang, "headline-in", release, clause = told.statement.clause);
            return (headline, explanation(accounts, worst, lang));
        }
        HeadlineKind::Stage(_) => told.statement.clause.clone(),
        HeadlineKind::Repaired(index) => {
            text!(lang, "compared-repaired", release = accounts[*index].cluster.release)
        }
        HeadlineKind::BetterOff(advantage, better) => {
            better_off_clause(*advantage, better, accounts, &done, lang)
        }
        HeadlineKind::WritesFail => text!(lang, "episode-writes-fail", done),
        HeadlineKind::Action => done,
    };
    let headline = text!(lang, "headline", clause = capitalized(&clause, told.cluster.view, lang));

    let sentence = match kind {
        HeadlineKind::Stage(_) => below_shared_headline(accounts, worst, lang),
        _ => reactions(kind, accounts, lang),
    };
    (headline, sentence)
}

/// A short sentence on each cluster's reaction. If these agree, although the headline says that one
/// cluster is better off, the state of the writes shows the difference.
fn reactions(kind: &HeadlineKind, accounts: &[Account<'_>], lang: Lang) -> Sentence {
    let reactions = per_release(&short_sentences(accounts, reaction_clause, lang), accounts, lang);
    if reactions.release_labels.is_empty() && matches!(kind, HeadlineKind::BetterOff(..)) {
        return per_release(&short_sentences(accounts, writes_clause, lang), accounts, lang);
    }
    reactions
}

/// The sentence below a headline that is true of all clusters, which may still differ in its cause.
fn below_shared_headline(accounts: &[Account<'_>], worst: usize, lang: Lang) -> Sentence {
    if accounts.iter().any(|account| account.action.is_none()) {
        return explanation(accounts, worst, lang);
    }
    let whole: Vec<String> =
        accounts.iter().map(|account| account.sentence_with_advice(lang)).collect();
    let sentence = per_release(&whole, accounts, lang);
    if sentence.release_labels.is_empty() || sentence.text.len() <= MAX_SENTENCE_BYTES {
        return sentence;
    }

    // The explanations are too long side by side, so each release only gets its state. If that is
    // the same, it would repeat the headline.
    let states = per_release(&short_sentences(accounts, state_clause, lang), accounts, lang);
    if states.release_labels.is_empty() { explanation(accounts, worst, lang) } else { states }
}

/// The label before words that are true only of the clusters at `indexes`, such as `8.5.2: `.
pub(super) fn release_label(indexes: &[usize], accounts: &[Account<'_>], lang: Lang) -> String {
    let names = release_names(indexes, accounts, lang);
    let release = capitalized(&names, accounts[0].cluster.view, lang);
    let label = text!(lang, "compared-label", release);
    if lang == Lang::En { label + " " } else { label }
}

fn release_names(indexes: &[usize], accounts: &[Account<'_>], lang: Lang) -> String {
    let names: Vec<String> =
        indexes.iter().map(|index| accounts[*index].cluster.release.to_owned()).collect();
    match &names[..] {
        [first, second] => text!(lang, "guide-pair", first, second),
        _ => lang.list(&names),
    }
}

/// Says what was done in all clusters. PD may have marked a store as Down in only one so far, and
/// then there is no such action.
fn shared_action_clause(accounts: &[Account<'_>], lang: Lang) -> String {
    let mut clauses = accounts.iter().map(|account| Some(&account.action.as_ref()?.clause));
    match clauses.next().flatten() {
        Some(first) if clauses.all(|other| other == Some(first)) => first.clone(),
        Some(_) | None => text!(lang, "compared-differ"),
    }
}

/// Says what was `done`, and that only the clusters at `better` have the `advantage`. The words
/// tell whether the action has made that difference.
fn better_off_clause(
    advantage: Advantage,
    better: &[usize],
    accounts: &[Account<'_>],
    done: &str,
    lang: Lang,
) -> String {
    let release = release_names(better, accounts, lang);
    let count = better.len();
    let is_about_one_region = accounts[0].cluster.open_region.is_some();
    let works = match (advantage, is_about_one_region) {
        (Advantage::Outcome, _) => return text!(lang, "compared-better", done, release, count),
        (Advantage::Writes, true) => text!(lang, "compared-takes-writes", count),
        (Advantage::Writes, false) => text!(lang, "compared-takes-all-writes", count),
        (Advantage::Queries, true) => text!(lang, "compared-serves-analytics", count),
        (Advantage::Queries, false) => text!(lang, "compared-serves-all-analytics", count),
    };

    let had_advantage = indexes_where(accounts, |account| {
        let Some(before) = account.cluster.view_before_action else { return false };
        let (writes, can_query) = service(before, account.cluster.open_region);
        if advantage == Advantage::Writes {
            writes == Writes::Work
        } else {
            can_query == Some(true)
        }
    });
    if had_advantage == better {
        text!(lang, "compared-as-before", done, release, works)
    } else if had_advantage.len() == accounts.len() {
        text!(lang, "compared-still", done, release, works)
    } else {
        text!(lang, "compared-only", done, release, works)
    }
}

/// The whole sentence of the account at `index`, for all clusters of which it is true.
fn explanation(accounts: &[Account<'_>], index: usize, lang: Lang) -> Sentence {
    let told = accounts[index].sentence_with_advice(lang);
    let alike = indexes_where(accounts, |other| other.sentence_with_advice(lang) == told);
    let mut sentence = Sentence::default();
    sentence.push(&told, &alike, accounts, lang);
    sentence
}

/// The `sentences` of the clusters in their order. Clusters that agree share one.
fn per_release(sentences: &[String], accounts: &[Account<'_>], lang: Lang) -> Sentence {
    let mut joined = Sentence::default();
    for (index, sentence) in sentences.iter().enumerate() {
        let alike: Vec<usize> =
            (0..sentences.len()).filter(|other| sentences[*other] == *sentence).collect();
        if alike[0] == index {
            joined.push(sentence, &alike, accounts, lang);
        }
    }
    joined
}

/// Makes a sentence of each cluster's `clause`.
fn short_sentences(
    accounts: &[Account<'_>],
    clause: fn(&Account<'_>, Lang) -> String,
    lang: Lang,
) -> Vec<String> {
    let sentence = |account: &Account<'_>| {
        let clause = capitalized(&clause(account, lang), account.cluster.view, lang);
        text!(lang, "compared-clause", clause)
    };
    accounts.iter().map(sentence).collect()
}

/// Says how a cluster has reacted, without saying again what was done.
fn reaction_clause(account: &Account<'_>, lang: Lang) -> String {
    if account.statement.repeats_action {
        state_clause(account, lang)
    } else {
        account.statement.clause.clone()
    }
}

/// Says that a recovery is running, or else how the writes fare.
fn state_clause(account: &Account<'_>, lang: Lang) -> String {
    let view = account.cluster.view;
    if view.is_recovering() && view.pd.is_serving {
        return text!(lang, "verdict-recovering");
    }
    writes_clause(account, lang)
}

/// Says whether a cluster's writes work, and what keeps them from working or else is wrong.
fn writes_clause(account: &Account<'_>, lang: Lang) -> String {
    match account.stage.writes {
        Writes::Work => working_clause(account, lang),
        Writes::Unconfirmed { first, count } => {
            text!(lang, "state-first-write", region = first, count)
        }
        Writes::Paused(outage) | Writes::Fail(outage) => match outage {
            Outage::NoTimestamps => text!(lang, "state-pd-silent"),
            Outage::Regions(failing) => failing_regions_clause(account, failing, lang),
            Outage::Other(code) => {
                text!(lang, "compared-writes-fail", reason = short_reason(code, lang))
            }
        },
    }
}

fn working_clause(account: &Account<'_>, lang: Lang) -> String {
    let verdict = account.cluster.verdict;
    if verdict.health == Health::Unavailable
        && let Some(region) = account.cluster.open_region
    {
        return text!(lang, "compared-region-works", region);
    }
    if account.stage.can_query == Some(false) {
        return text!(lang, "compared-analytics-fail");
    }
    match (account.stage.voters, verdict.code) {
        (Some(VoterCount { working, total }), _) if working < total => {
            text!(lang, "compared-fewer-voters", working, total)
        }
        (_, Some(code)) => text!(lang, "compared-degraded", reason = short_reason(code, lang)),
        (_, None) => text!(lang, "state-healthy"),
    }
}

fn failing_regions_clause(account: &Account<'_>, failing: FailingRegions, lang: Lang) -> String {
    let view = account.cluster.view;
    let name = |store| store_name(view, store, lang);
    let FailingRegions { cause, first: region, count } = failing;
    match cause {
        OutageCause::NoMajority => {
            let regions = text!(lang, "compared-no-majority", region, count);
            match view.matrix.row(region).and_then(|row| blacklisting_among_voters(view, row)) {
                Some(lookup) => {
                    let [from, to] = [lookup.from, lookup.to].map(name);
                    text!(lang, "compared-blacklisted", regions, from, to)
                }
                None => regions,
            }
        }
        OutageCause::FullDisks => text!(lang, "compared-full-disks"),
        OutageCause::StalledLeader(leader) => {
            text!(lang, "episode-leads-but-stalled", store = name(leader))
        }
        OutageCause::EntriesDropped => text!(lang, "compared-entries-dropped"),
        OutageCause::MissingSnapshot(voter) => {
            text!(lang, "compared-lacks-snapshot", store = name(voter))
        }
        OutageCause::Election => text!(lang, "compared-electing", region, count),
        OutageCause::Unreported => text!(lang, "compared-unreported", region, count),
        OutageCause::Other(code) => {
            text!(lang, "compared-writes-fail", reason = short_reason(code, lang))
        }
    }
}

impl Account<'_> {
    fn sentence_with_advice(&self, lang: Lang) -> String {
        let sentence = &self.statement.sentence;
        match &self.statement.advice {
            Some(advice) if self.cluster.allows_advice => {
                text!(lang, "advice-after", sentence, advice)
            }
            Some(_) | None => sentence.clone(),
        }
    }
}
