//! A yes-or-no question about a run, and the releases' answers, as translated sentences.
//!
//! Yes is always the good answer. A reader may not have the question in sight, so the words begin
//! with "Affected", "Not affected" or "Not known". `present` is the release that the reader runs,
//! and a *fact* is one statement about how the run ends.

use sim::Release;
use text::{Lang, text};

use super::question::upgrade_candidates;
use super::{Boundary, Comparison, HarmQuestion, ReleaseAnswer};
use crate::{HarmKind, OutcomeFact, RunOutcome};

impl ReleaseAnswer {
    /// A few words, such as "Affected. In addition, writes fail".
    pub fn text(self, lang: Lang) -> String {
        match self {
            ReleaseAnswer::Yes => text!(lang, "answer-not-affected"),
            ReleaseAnswer::YesBut(worse) => {
                text!(lang, "answer-not-affected-but", harm = worse.short_text(lang))
            }
            ReleaseAnswer::Reverted => text!(lang, "answer-taken-back"),
            ReleaseAnswer::Sometimes => text!(lang, "answer-sometimes"),
            ReleaseAnswer::No => text!(lang, "answer-affected"),
            ReleaseAnswer::NoAnd(worse) => {
                text!(lang, "answer-affected-and", harm = worse.short_text(lang))
            }
            ReleaseAnswer::NotPlayable => text!(lang, "answer-not-known"),
        }
    }

    /// The symbol that shows the answer without relying on color.
    pub fn sign(self) -> &'static str {
        match self {
            ReleaseAnswer::Yes => "✓",
            ReleaseAnswer::YesBut(_) | ReleaseAnswer::Reverted | ReleaseAnswer::Sometimes => "!",
            ReleaseAnswer::No | ReleaseAnswer::NoAnd(_) => "✗",
            ReleaseAnswer::NotPlayable => "–",
        }
    }
}

impl HarmQuestion<'_> {
    /// The question, with the tables that it is about.
    pub fn text(&self, lang: Lang) -> String {
        let facts: Vec<_> = self.asked_facts.iter().copied().collect();
        let subject = OutcomeFact::list_subjects(&facts, lang);
        // If the tables had their TiFlash replicas at the start, the question is whether those come
        // back. Otherwise it is whether they get built.
        let had_replica = |fact: &&OutcomeFact| {
            self.scenario
                .setup
                .tables
                .iter()
                .any(|table| table.name == fact.subject && table.available)
        };
        match self.harm_kind {
            Some(HarmKind::LostWrites) => text!(lang, "ask-lost-writes", subject),
            Some(HarmKind::Unavailable) => text!(lang, "ask-unavailable", subject),
            Some(HarmKind::RecoveryStuck) => text!(lang, "ask-recovery-stuck"),
            Some(HarmKind::RecoveryFailed) => text!(lang, "ask-recovery-failed"),
            Some(HarmKind::TiflashMissing) if facts.iter().all(had_replica) => {
                text!(lang, "ask-tiflash-back", count = facts.len())
            }
            Some(HarmKind::TiflashMissing) => text!(lang, "ask-tiflash-missing", subject),
            Some(HarmKind::StuckStore) => text!(lang, "ask-stuck-store"),
            Some(HarmKind::LaggingMembers) => text!(lang, "ask-lagging-members"),
            // Members on lost stores, as opposed to replicas that are missing from a running store.
            Some(HarmKind::DeadMembers)
                if facts.iter().any(|fact| fact.is_about_members_on_lost_stores()) =>
            {
                text!(lang, "ask-dead-members")
            }
            Some(HarmKind::DeadMembers) => text!(lang, "ask-destroyed-members", subject),
            Some(HarmKind::Lookups) => text!(lang, "ask-failing-lookups"),
            Some(HarmKind::Refused) | None => text!(lang, "ask-no-harm"),
        }
    }

    /// A sentence with the answer of the release that the reader runs, named as in the scenario.
    pub(super) fn answer_sentence(&self, present: Release, lang: Lang) -> String {
        self.named_answer(present, &self.scenario.release_name(present), lang)
    }

    /// A sentence with the answer of `present`, which the reader calls `name`.
    pub fn named_answer(&self, present: Release, name: &str, lang: Lang) -> String {
        let release = release_name(name, lang);
        let outcome = self.comparison.group(present).map(|group| &group.outcome);
        let mut asked = self.asked_facts.iter();
        let harm = asked.find(|fact| outcome.is_some_and(|outcome| outcome.has(fact)));
        let harm = harm.map_or("", |fact| fact.kind.short_text(lang));
        match self.answer(present) {
            ReleaseAnswer::Yes if self.asked_facts.is_empty() => {
                text!(lang, "releases-no-harm", release)
            }
            ReleaseAnswer::Yes => {
                // Warn if an upgrade would bring the harm.
                let affected_later: Vec<_> = later_production_releases(present)
                    .filter(|later| self.answer(*later).is_affected())
                    .collect();
                if affected_later.is_empty() {
                    text!(lang, "releases-yes", release)
                } else {
                    let later = Comparison::format_ranges(&affected_later, lang);
                    text!(lang, "releases-yes-not-later", release, later)
                }
            }
            ReleaseAnswer::YesBut(worse) => {
                text!(lang, "releases-yes-but", release, harm = worse.short_text(lang))
            }
            ReleaseAnswer::Reverted => text!(lang, "releases-yes-unsafely", release),
            ReleaseAnswer::Sometimes => text!(lang, "releases-sometimes", release, harm),
            ReleaseAnswer::No => text!(lang, "releases-no", release, harm),
            ReleaseAnswer::NoAnd(worse) => {
                text!(lang, "releases-no-and", release, harm, worse = worse.short_text(lang))
            }
            ReleaseAnswer::NotPlayable => {
                let command = match outcome {
                    Some(RunOutcome::NotApplicable(command)) => command.as_str(),
                    Some(RunOutcome::Ends(_)) | None => "",
                };
                text!(lang, "releases-not-playable", release, command)
            }
        }
    }

    /// The answer for somebody who runs `present`, and what to install.
    pub fn summary(&self, present: Release, lang: Lang) -> String {
        let mut sentences = vec![self.answer_sentence(present, lang)];
        sentences.extend(self.advice(present, lang));
        sentences.join(if lang == Lang::Zh { "" } else { " " })
    }

    /// A sentence that names the release to replace `present`, or says why no upgrade helps.
    pub fn advice(&self, present: Release, lang: Lang) -> Option<String> {
        if let Some(advised) = self.advised_upgrade(present) {
            let yes = self.yes_range_text(advised, lang);
            return Some(text!(lang, "releases-install", yes, advised = advised.last_patch()));
        }
        if let Some((early, _)) = self.reverted_fix() {
            // `early` is the release that had a fix, which a later one of its series reverted.
            let newest = early.newest_of_line().unwrap_or(early).last_patch();
            return Some(text!(lang, "releases-taken-back", early, newest));
        }
        self.answer(present).is_affected().then(|| self.why_no_upgrade(present, lang))
    }

    /// "The bug is fixed in 8.5.5 and later": the releases up to `newest` that share its answer.
    fn yes_range_text(&self, newest: Release, lang: Lang) -> String {
        let has_same_answer = |release: &Release| self.answer(*release) == self.answer(newest);
        let first = self.first_with_same_answer(newest);

        // "From X on" is only true if all later lines agree. One may not, because its first
        // releases came out before a fix that was backported to this line.
        if later_production_releases(newest).all(|release| has_same_answer(&release)) {
            text!(lang, "releases-yes-from", first)
        } else {
            text!(lang, "releases-yes-in", releases = format_span(first, newest, lang))
        }
    }

    /// Explains why no upgrade is advised: it brings a worse harm, or the fix is not released.
    fn why_no_upgrade(&self, present: Release, lang: Lang) -> String {
        for release in upgrade_candidates(present) {
            if let ReleaseAnswer::YesBut(worse) = self.answer(release) {
                let yes = self.yes_range_text(release, lang);
                return text!(lang, "releases-at-a-price", yes, harm = worse.short_text(lang));
            }
        }

        // If no production release answers Yes, master or the proposed patch still may.
        let says_yes = |release| self.answer(release) == ReleaseAnswer::Yes;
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
    pub fn common_facts_sentence(&self, lang: Lang) -> Option<String> {
        let common = self.common_facts.difference(&self.asked_facts).copied();
        let depends_on_seed = |fact: &&OutcomeFact| {
            self.comparison.groups.iter().any(|group| group.seed_dependent_facts.contains(*fact))
        };
        let (seed_dependent, certain): (Vec<&OutcomeFact>, Vec<&OutcomeFact>) =
            common.partition(depends_on_seed);
        let mut clauses = OutcomeFact::clauses(certain, lang);
        for fact in OutcomeFact::clauses(seed_dependent, lang) {
            clauses.push(text!(lang, "fact-by-luck", fact));
        }

        // The last clause is passed separately, so that the text can put "and" before it.
        let last = clauses.pop()?;
        if clauses.is_empty() {
            return Some(text!(lang, "releases-common", fact = last));
        }
        let facts = clauses.join(if lang == Lang::Zh { "，" } else { ", " });
        Some(text!(lang, "releases-common-several", facts, last))
    }

    /// Sentences for the facts that end at a boundary between two releases, and those that begin.
    pub fn describe_change(&self, boundary: &Boundary, lang: Lang) -> Vec<String> {
        let is_in_newer_release = |fact: &&OutcomeFact| {
            self.comparison.group(boundary.to).is_some_and(|group| group.outcome.has(fact))
        };
        let (new, ended): (Vec<&OutcomeFact>, Vec<&OutcomeFact>) =
            boundary.facts.iter().partition(is_in_newer_release);
        let older = boundary.from.last_patch();
        let newer = boundary.to;
        let ended = OutcomeFact::clauses(ended, lang)
            .into_iter()
            .map(|fact| text!(lang, "releases-ends", fact, older, newer));
        let new = OutcomeFact::clauses(new, lang)
            .into_iter()
            .map(|fact| text!(lang, "releases-begins", fact, older, newer));
        ended.chain(new).collect()
    }
}

impl Comparison {
    /// Lists sorted releases briefly: consecutive releases of one line become "8.5.5 to 8.5.8".
    pub fn format_ranges(releases: &[Release], lang: Lang) -> String {
        let are_consecutive = |release: &Release, next: &Release| {
            let are_neighbors = Release::ALL.windows(2).any(|pair| pair == [*release, *next]);
            are_neighbors && release.line().is_some() && release.line() == next.line()
        };
        let spans = releases
            .chunk_by(are_consecutive)
            .map(|chunk| format_span(chunk[0], chunk[chunk.len() - 1], lang));
        lang.list(&spans.collect::<Vec<_>>())
    }
}

fn later_production_releases(release: Release) -> impl Iterator<Item = Release> {
    Release::ALL.into_iter().filter(move |later| *later > release && !later.is_interim())
}

/// "8.5.5 to 8.5.8", up to the last patch release that `last` stands for.
pub(super) fn format_span(first: Release, last: Release, lang: Lang) -> String {
    if first.name() == last.last_patch() {
        return first.name().to_owned();
    }
    text!(lang, "releases-span", first, last = last.last_patch())
}

/// The name of a release within a sentence. A name such as `before-X` is translated.
fn release_name(name: &str, lang: Lang) -> String {
    match name.strip_prefix("before-") {
        Some(next) => text!(lang, "releases-before", next),
        None => name.to_owned(),
    }
}
