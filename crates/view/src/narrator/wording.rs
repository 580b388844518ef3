//! Words the accounts of all clusters on screen as one headline and one sentence. Whatever is true
//! of only some clusters stands under the names of their releases. Start at [`words`].

use std::ops::Range;

use text::text;

use super::comparison::{Advantage, HeadlineKind, do_writes_fail_everywhere, indexes_where};
use super::fact::Fact;
use super::stage::{Writes, service};
use super::{Account, capitalized, full_sentence};
use crate::Lang;
use crate::releases::has_reverted_fix;

/// The length that fits into the two lines below the headline. It is in bytes, because a Chinese
/// character is wider than a letter.
pub(super) const MAX_SENTENCE_BYTES: usize = 175;

/// The text below the headline.
pub(super) struct Sentence {
    pub(super) text: String,
    /// The places in `text` that name the releases of the words after them.
    pub(super) release_labels: Vec<Range<usize>>,
}

impl Sentence {
    /// The `common` words, and then each cluster's `own`. Clusters that agree share theirs. Once
    /// one release is named, all are: a cluster without words of its own is told by its state.
    fn new(common: &str, own: &[Option<String>], accounts: &[Account<'_>], lang: Lang) -> Sentence {
        let mut sentence =
            Sentence { text: common.trim_end().to_owned(), release_labels: Vec::new() };
        if own.iter().all(Option::is_none) {
            return sentence;
        }
        let or_state = |(words, account): (&Option<String>, &Account<'_>)| {
            let words = words.clone().or_else(|| account.state_sentence(accounts, lang));
            words.unwrap_or_else(|| account.fact_sentence(Fact::Writes(account.stage.writes), lang))
        };
        let own: Vec<String> = own.iter().zip(accounts).map(or_state).collect();
        for (index, words) in own.iter().enumerate() {
            let alike: Vec<usize> = (0..own.len()).filter(|other| own[*other] == *words).collect();
            if alike[0] == index {
                sentence.push(words, &alike, accounts, lang);
            }
        }
        sentence
    }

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
    let is_shared = is_headline_shared(kind, accounts);
    let clause = match kind {
        _ if is_shared => told.statement.clause.clone(),
        HeadlineKind::Uncompared => {
            let clause = &told.statement.clause;
            let alike = indexes_where(accounts, |other| other.statement.clause == *clause);
            let release = release_names(&alike, accounts, lang);
            let sentence =
                symptoms(accounts, lang).unwrap_or_else(|| explanation(accounts, worst, lang));
            return (text!(lang, "headline-in", release, clause), sentence);
        }
        HeadlineKind::Repaired(index) => {
            text!(lang, "compared-repaired", release = accounts[*index].cluster.release)
        }
        HeadlineKind::BetterOff(advantage, better) => {
            better_off_clause(*advantage, better, accounts, &done, lang)
        }
        HeadlineKind::QueriesFailToo(broken) => {
            let release = release_names(broken, accounts, lang);
            text!(lang, "compared-analytics-fail-too", done, release)
        }
        HeadlineKind::Alike if !do_writes_fail_everywhere(accounts) => done,
        HeadlineKind::Alike | HeadlineKind::WritesFail => text!(lang, "episode-writes-fail", done),
        HeadlineKind::Action => done,
    };
    let headline = text!(lang, "headline", clause = capitalized(&clause, told.cluster.view, lang));

    let mut sentence = symptoms(accounts, lang).unwrap_or_else(|| match kind {
        _ if is_shared => below_shared_headline(accounts, worst, lang),
        HeadlineKind::QueriesFailToo(broken) => explanation(accounts, broken[0], lang),
        _ => own_or_shared(Account::reaction_sentence, accounts, lang),
    });
    if let HeadlineKind::BetterOff(_, better) = kind
        && let Some(release) = unsafe_releases(better, accounts, lang)
    {
        sentence.text = text!(lang, "compared-risk", sentence = sentence.text, release);
    }
    (headline, sentence)
}

/// The names of those clusters at `indexes` whose release has a fix that was later reverted.
fn unsafe_releases(indexes: &[usize], accounts: &[Account<'_>], lang: Lang) -> Option<String> {
    let mut risky = indexes.to_vec();
    risky.retain(|index| has_reverted_fix(&accounts[*index].cluster.view.behaviors));
    (!risky.is_empty()).then(|| release_names(&risky, accounts, lang))
}

/// Whether one cluster's own headline can stand for all. Even clusters that react alike can have
/// different headlines, for example if they elect different leaders.
pub(super) fn is_headline_shared(kind: &HeadlineKind, accounts: &[Account<'_>]) -> bool {
    !matches!(kind, HeadlineKind::Repaired(_) | HeadlineKind::BetterOff(..))
        && have_same_clause(accounts)
}

fn have_same_clause(accounts: &[Account<'_>]) -> bool {
    accounts.iter().all(|account| account.statement.clause == accounts[0].statement.clause)
}

/// Says what has become of the incident's symptom, in the longest wording that fits, or else the
/// shortest. `None` if there is nothing to say yet.
fn symptoms(accounts: &[Account<'_>], lang: Lang) -> Option<Sentence> {
    accounts.iter().find_map(Account::symptom_to_tell)?;
    let all: Vec<_> = accounts.iter().map(|other| other.symptom_wordings(accounts, lang)).collect();
    let sentences = (0..all[0].len()).map(|index| {
        let own: Vec<_> = all.iter().map(|wordings| wordings[index].clone()).collect();
        Sentence::new("", &own, accounts, lang)
    });
    // All wordings that fit count as equally long, so the first of them wins.
    sentences.min_by_key(|sentence| sentence.text.len().max(MAX_SENTENCE_BYTES))
}

/// The sentence below a headline that is true of all clusters, which may still differ in its cause.
fn below_shared_headline(accounts: &[Account<'_>], worst: usize, lang: Lang) -> Sentence {
    if accounts.iter().any(|account| account.action.is_none()) {
        return explanation(accounts, worst, lang);
    }
    let (common, rests) = split_explanations(accounts, lang);
    let whole = Sentence::new(&common, &rests, accounts, lang);
    if whole.text.len() <= MAX_SENTENCE_BYTES {
        return whole;
    }

    // The explanations are too long side by side. One of them alone would put a general truth under
    // one release's name, so only their common part is told, or else the state of each cluster.
    if !common.is_empty() {
        return Sentence::new(&common, &[], accounts, lang);
    }
    // A mechanism that only one release shows, such as a cleared blacklist, is no general truth.
    let states = own_or_shared(Account::state_sentence, accounts, lang);
    let mechanism = accounts[worst].statement.mechanism;
    let is_own_mechanism = accounts.iter().any(|other| other.statement.mechanism != mechanism);
    if states.release_labels.is_empty() && is_own_mechanism {
        return explanation(accounts, worst, lang);
    }
    states
}

/// Each cluster's `own_sentence`. If none has one, their shared state is told once.
fn own_or_shared<'a>(
    own_sentence: fn(&Account<'a>, &[Account<'a>], Lang) -> Option<String>,
    accounts: &[Account<'a>],
    lang: Lang,
) -> Sentence {
    let own: Vec<_> = accounts.iter().map(|other| own_sentence(other, accounts, lang)).collect();
    let mut common = String::new();
    if own.iter().all(Option::is_none) {
        common = accounts[0].fact_sentence(Fact::most_important(&accounts[0]), lang);
    }
    Sentence::new(&common, &own, accounts, lang)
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
        (Advantage::Outcome, _) if unsafe_releases(better, accounts, lang).is_some() => {
            return text!(lang, "compared-better-unsafely", done, release, count);
        }
        (Advantage::Outcome, _) => return text!(lang, "compared-better", done, release, count),
        (Advantage::Writes, true) => text!(lang, "compared-takes-writes"),
        (Advantage::Writes, false) => text!(lang, "compared-takes-all-writes"),
        (Advantage::Queries, true) => text!(lang, "compared-serves-analytics"),
        (Advantage::Queries, false) => text!(lang, "compared-serves-all-analytics"),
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

/// The whole sentence of the account at `index`. Its beginning may be true of all clusters, and the
/// rest stands under the names of those that share it.
fn explanation(accounts: &[Account<'_>], index: usize, lang: Lang) -> Sentence {
    let (common, mut rests) = split_explanations(accounts, lang);
    let told = rests[index].clone();
    for rest in &mut rests {
        rest.take_if(|words| Some(&*words) != told.as_ref());
    }
    Sentence::new(&common, &rests, accounts, lang)
}

/// The sentences with which the explanations of all clusters begin, and the rest of each.
fn split_explanations(accounts: &[Account<'_>], lang: Lang) -> (String, Vec<Option<String>>) {
    let (full_stop, space) = if lang == Lang::En { (". ", " ") } else { ("。", "") };
    let mut rests: Vec<String> =
        accounts.iter().map(|account| account.sentence_with_advice(lang) + space).collect();

    let mut common = String::new();
    while let Some(first) = rests[0].split_inclusive(full_stop).next().map(str::to_owned)
        && rests.iter().all(|rest| rest.starts_with(&first))
    {
        for rest in &mut rests {
            rest.drain(..first.len());
        }
        common.push_str(&first);
    }
    let unless_empty = |rest: &String| (!rest.is_empty()).then(|| rest.trim_end().to_owned());
    (common, rests.iter().map(unless_empty).collect())
}

impl Account<'_> {
    /// The words on the symptom, or else on the cluster's reaction, from long to short.
    fn symptom_wordings(&self, accounts: &[Account<'_>], lang: Lang) -> [Option<String>; 3] {
        let Account { cluster, stage, .. } = self;
        if let Some(symptom) = self.symptom_to_tell() {
            let text = |tells_rest| symptom.text(cluster.view, stage.progress, tells_rest, lang);
            return [true, false, false].map(text).map(Some);
        }
        let is_unaffected = cluster.symptom.is_none() && stage.writes == Writes::Work;
        let shortest = is_unaffected.then(|| text!(lang, "symptom-absent"));
        let reaction = self.reaction_sentence(accounts, lang).or(shortest.clone());
        [reaction.clone(), reaction, shortest]
    }

    /// Says how the cluster has reacted, without saying again what was done. `None` if nothing sets
    /// it apart from the other `accounts`.
    fn reaction_sentence(&self, accounts: &[Account<'_>], lang: Lang) -> Option<String> {
        let own_clause = Some(&self.statement.clause);
        let is_true_of_another = have_same_clause(accounts)
            || accounts.iter().any(|other| other.statement.replaced_clause.as_ref() == own_clause);
        if self.action.is_none() || self.statement.repeats_action || is_true_of_another {
            return self.state_sentence(accounts, lang);
        }
        Some(full_sentence(&self.statement.clause, self.cluster.view, lang))
    }

    fn state_sentence(&self, accounts: &[Account<'_>], lang: Lang) -> Option<String> {
        Some(self.fact_sentence(Fact::distinguishing(self, accounts)?, lang))
    }

    fn fact_sentence(&self, fact: Fact, lang: Lang) -> String {
        full_sentence(&fact.clause(self.cluster.view, lang), self.cluster.view, lang)
    }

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
