//! A yes-or-no question about a run, and the releases' answers, as translated sentences.
//!
//! Yes is always the good answer. `present` is the release that the reader runs, and a *fact* is
//! one statement about how the run ends.

use sim::Release;
use text::{Lang, text};

use super::question::upgrades_of;
use super::{Answer, Boundary, Comparison, Question};
use crate::{Aspect, Fact, Outcome};

impl Answer {
    /// A few words, such as "No, and writes fail".
    pub fn text(self, lang: Lang) -> String {
        match self {
            Answer::Yes => text!(lang, "answer-yes"),
            Answer::YesBut(worse) => text!(lang, "answer-yes-but", harm = worse.brief(lang)),
            Answer::TakenBack => text!(lang, "answer-taken-back"),
            Answer::Sometimes => text!(lang, "answer-sometimes"),
            Answer::No => text!(lang, "answer-no"),
            Answer::NoAnd(worse) => text!(lang, "answer-no-and", harm = worse.brief(lang)),
            Answer::NotPlayable => text!(lang, "answer-not-playable"),
        }
    }

    /// The symbol that shows the answer without relying on color.
    pub fn sign(self) -> &'static str {
        match self {
            Answer::Yes => "✓",
            Answer::YesBut(_) | Answer::TakenBack | Answer::Sometimes => "!",
            Answer::No | Answer::NoAnd(_) => "✗",
            Answer::NotPlayable => "–",
        }
    }
}

impl Question<'_> {
    /// The question, with the tables that it is about.
    pub fn text(&self, lang: Lang) -> String {
        let facts = Vec::from_iter(self.facts.iter().copied());
        let subject = Fact::subjects(&facts, lang);
        let had_replica = |fact: &&Fact| {
            self.scenario
                .setup
                .tables
                .iter()
                .any(|table| table.name == fact.subject && table.available)
        };
        match self.aspect {
            Some(Aspect::LostWrites) => text!(lang, "ask-lost-writes", subject),
            Some(Aspect::Unavailable) => text!(lang, "ask-unavailable", subject),
            Some(Aspect::RecoveryStuck) => text!(lang, "ask-recovery-stuck"),
            Some(Aspect::RecoveryFailed) => text!(lang, "ask-recovery-failed"),
            Some(Aspect::TiflashMissing) if facts.iter().all(had_replica) => {
                text!(lang, "ask-tiflash-back", count = facts.len())
            }
            Some(Aspect::TiflashMissing) => text!(lang, "ask-tiflash-missing", subject),
            Some(Aspect::StuckStore) => text!(lang, "ask-stuck-store"),
            Some(Aspect::LaggingMembers) => text!(lang, "ask-lagging-members"),
            Some(Aspect::DeadMembers) if facts.iter().any(|fact| fact.subject.is_empty()) => {
                text!(lang, "ask-dead-members")
            }
            Some(Aspect::DeadMembers) => text!(lang, "ask-destroyed-members", subject),
            Some(Aspect::Lookups) => text!(lang, "ask-failing-lookups"),
            Some(Aspect::Refused) | None => text!(lang, "ask-no-harm"),
        }
    }

    /// A sentence with the answer of the release that the reader runs.
    fn own_answer(&self, present: Release, lang: Lang) -> String {
        let release = name(present, lang);
        match self.answer(present) {
            Answer::Yes => {
                // Warn if an upgrade would bring the harm.
                let affected_later: Vec<_> = later_production_releases(present)
                    .filter(|later| self.answer(*later).is_affected())
                    .collect();
                if affected_later.is_empty() {
                    text!(lang, "releases-yes", release)
                } else {
                    let later = Comparison::ranges(&affected_later, lang);
                    text!(lang, "releases-yes-not-later", release, later)
                }
            }
            Answer::YesBut(worse) => {
                text!(lang, "releases-yes-but", release, harm = worse.brief(lang))
            }
            Answer::TakenBack => text!(lang, "releases-yes-unsafely", release),
            Answer::Sometimes => text!(lang, "releases-sometimes", release),
            Answer::No => text!(lang, "releases-no", release),
            Answer::NoAnd(worse) => {
                text!(lang, "releases-no-and", release, harm = worse.brief(lang))
            }
            Answer::NotPlayable => {
                let command = match self.comparison.group(present).map(|group| &group.outcome) {
                    Some(Outcome::NotApplicable(command)) => command.as_str(),
                    Some(Outcome::Ends(_)) | None => "",
                };
                text!(lang, "releases-not-playable", release, command)
            }
        }
    }

    /// The answer for somebody who runs `present`, and what to install.
    pub fn summary(&self, present: Release, lang: Lang) -> String {
        let mut sentences = vec![self.own_answer(present, lang)];
        if let Some(advised) = self.advised(present) {
            let yes = self.where_yes(advised, lang);
            sentences.push(text!(lang, "releases-install", yes, advised = advised.last_patch()));
        } else if let Some((early, _)) = self.taken_back() {
            let newest = early.newest_of_line().unwrap_or(early).last_patch();
            sentences.push(text!(lang, "releases-taken-back", early, newest));
        } else if self.answer(present).is_affected() {
            sentences.push(self.why_no_upgrade(present, lang));
        }
        sentences.join(if lang == Lang::Zh { "" } else { " " })
    }

    /// "Yes from 8.5.5 on": the range of releases up to `newest` that share its answer.
    fn where_yes(&self, newest: Release, lang: Lang) -> String {
        let has_same_answer = |release: &Release| self.answer(*release) == self.answer(newest);
        let backwards = Release::ALL.into_iter().rev().skip_while(|release| *release != newest);
        let range = backwards.take_while(has_same_answer);
        let first = range.filter(|release| !release.is_interim()).last().unwrap_or(newest);

        // A later line can lack a fix that was backported to this one, or begin without it.
        if later_production_releases(newest).all(|release| has_same_answer(&release)) {
            text!(lang, "releases-yes-from", first)
        } else {
            text!(lang, "releases-yes-in", releases = span(first, newest, lang))
        }
    }

    /// Explains why no upgrade is advised: it brings a worse harm, or the fix is not released.
    fn why_no_upgrade(&self, present: Release, lang: Lang) -> String {
        for release in upgrades_of(present) {
            if let Answer::YesBut(worse) = self.answer(release) {
                let yes = self.where_yes(release, lang);
                return text!(lang, "releases-at-a-price", yes, harm = worse.brief(lang));
            }
        }

        let says_yes = |release| self.answer(release) == Answer::Yes;
        let is_unreleased =
            !Release::ALL.into_iter().any(|release| !release.is_interim() && says_yes(release));
        if is_unreleased && says_yes(Release::Master) {
            text!(lang, "releases-only-master")
        } else if is_unreleased && says_yes(Release::Proposed) {
            text!(lang, "releases-only-proposed")
        } else {
            text!(lang, "releases-no-upgrade")
        }
    }

    /// A sentence about the other facts that all releases share, if there are any.
    pub fn common(&self, lang: Lang) -> Option<String> {
        let common = self.common.difference(&self.facts).copied();
        let depends_on_seed =
            |fact: &&Fact| self.comparison.groups.iter().any(|group| group.by_luck.contains(*fact));
        let (seed_dependent, certain): (Vec<&Fact>, Vec<&Fact>) = common.partition(depends_on_seed);
        let mut clauses = Fact::texts(certain, lang);
        for fact in Fact::texts(seed_dependent, lang) {
            clauses.push(text!(lang, "fact-by-luck", fact));
        }

        let last = clauses.pop()?;
        if clauses.is_empty() {
            return Some(text!(lang, "releases-common", fact = last));
        }
        let facts = clauses.join(if lang == Lang::Zh { "，" } else { ", " });
        Some(text!(lang, "releases-common-several", facts, last))
    }

    /// The facts that end at a boundary, and those that begin there, in clauses.
    pub fn describe_change(&self, boundary: &Boundary, lang: Lang) -> Vec<String> {
        let is_in_newer_release = |fact: &&Fact| {
            self.comparison.group(boundary.to).is_some_and(|group| group.outcome.has(fact))
        };
        let (new, ended): (Vec<&Fact>, Vec<&Fact>) =
            boundary.facts.iter().partition(is_in_newer_release);
        let ended =
            Fact::texts(ended, lang).into_iter().map(|fact| text!(lang, "releases-ends", fact));
        let new =
            Fact::texts(new, lang).into_iter().map(|fact| text!(lang, "releases-begins", fact));
        ended.chain(new).collect()
    }
}

impl Comparison {
    /// Lists sorted releases briefly: consecutive releases of one line become "8.5.5 to 8.5.8".
    pub fn ranges(releases: &[Release], lang: Lang) -> String {
        let are_consecutive = |release: &Release, next: &Release| {
            let are_neighbors = Release::ALL.windows(2).any(|pair| pair == [*release, *next]);
            are_neighbors && release.line().is_some() && release.line() == next.line()
        };
        let spans = releases
            .chunk_by(are_consecutive)
            .map(|chunk| span(chunk[0], chunk[chunk.len() - 1], lang));
        lang.list(&Vec::from_iter(spans))
    }
}

fn later_production_releases(release: Release) -> impl Iterator<Item = Release> {
    Release::ALL.into_iter().filter(move |later| *later > release && !later.is_interim())
}

/// "8.5.5 to 8.5.8", up to the last patch release that `last` stands for.
pub(super) fn span(first: Release, last: Release, lang: Lang) -> String {
    if first.name() == last.last_patch() {
        return first.name().to_owned();
    }
    text!(lang, "releases-span", first, last = last.last_patch())
}

/// The name of a release within a sentence.
fn name(release: Release, lang: Lang) -> String {
    match release.name().strip_prefix("before-") {
        Some(next) => text!(lang, "releases-before", next),
        None => release.name().to_owned(),
    }
}
