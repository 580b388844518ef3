//! Which releases are better off in a comparison, and which upgrades help.

use std::collections::BTreeSet;

use sim::Release;
use text::{Lang, text};

use super::{Boundary, Comparison, Group};
use crate::{Fact, Outcome};

/// How a group stands among the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It has a harm that applications notice, and that some release is spared.
    Broken,
    /// It has such a harm that only operators notice.
    Flawed,
    /// It has no harm, or only those of all releases while others have more.
    Spared,
    /// All releases have the same harms.
    Alike,
    NotApplicable,
}

impl Standing {
    /// Whether it has a harm that some release is spared.
    pub fn is_affected(self) -> bool {
        matches!(self, Standing::Broken | Standing::Flawed)
    }
}

impl Comparison {
    pub fn standing(&self, group: &Group) -> Standing {
        let common = self.common();
        let worst = |group: &Group| {
            let mut own = group.outcome.facts()?.iter();
            own.find(|fact| fact.is_harm() && !common.contains(fact)).map(|fact| fact.aspect)
        };
        let has_common_harm = common.iter().any(|fact| fact.is_harm());
        match worst(group) {
            _ if group.outcome.facts().is_none() => Standing::NotApplicable,
            Some(aspect) if aspect.is_felt() => Standing::Broken,
            Some(_) => Standing::Flawed,
            None if has_common_harm && self.groups.iter().all(|it| worst(it).is_none()) => {
                Standing::Alike
            }
            None => Standing::Spared,
        }
    }

    /// The outcome of a group in clauses, without the facts of all releases.
    pub fn describe(&self, group: &Group, lang: Lang) -> Vec<String> {
        let facts = match &group.outcome {
            Outcome::Ends(facts) => facts,
            Outcome::NotApplicable(command) => return vec![text!(lang, "releases-lacks", command)],
        };
        let common = self.common();
        let own = facts.iter().filter(|fact| !common.contains(fact));
        let mut clauses = clauses(own, &group.by_luck, lang);
        if clauses.is_empty() {
            let has_harm = common.iter().any(|fact| fact.is_harm());
            clauses.push(
                lang.text(if has_harm { "releases-no-more" } else { "releases-no-harm" }).into(),
            );
        }
        clauses
    }

    /// The facts of all releases, in clauses.
    pub fn describe_common(&self, lang: Lang) -> Vec<String> {
        let by_luck = self.groups.iter().flat_map(|group| group.by_luck.clone()).collect();
        clauses(self.common().into_iter(), &by_luck, lang)
    }

    /// The facts that end at a boundary, and those that begin there, in clauses.
    pub fn describe_change(&self, boundary: &Boundary, lang: Lang) -> Vec<String> {
        let has = |fact: &&Fact| self.group(boundary.to).is_some_and(|it| it.outcome.has(fact));
        let (new, ended): (Vec<&Fact>, Vec<&Fact>) = boundary.facts.iter().partition(has);
        let ended =
            Fact::texts(ended, lang).into_iter().map(|fact| text!(lang, "releases-ends", fact));
        let new =
            Fact::texts(new, lang).into_iter().map(|fact| text!(lang, "releases-begins", fact));
        ended.chain(new).collect()
    }

    /// Whether a release is affected, and what an upgrade changes. `None` until it is played.
    pub fn advice(&self, present: Release, lang: Lang) -> Option<String> {
        let group = self.group(present)?;
        let release = present.range();
        let later = Release::ALL.into_iter().filter(|it| present < *it && !it.is_interim());
        let sentences = match self.standing(group) {
            Standing::NotApplicable => vec![text!(lang, "releases-not-applicable", release)],
            Standing::Alike => vec![text!(lang, "releases-alike", release)],
            Standing::Spared => {
                let has_harm = self.common().iter().any(|fact| fact.is_harm());
                let mut sentences = vec![match has_harm {
                    true => text!(lang, "releases-best", release),
                    false => text!(lang, "releases-unaffected", release),
                }];
                let worse = Vec::from_iter(later.filter(|it| self.is_affected(*it)));
                if !worse.is_empty() {
                    let releases = Comparison::ranges(&worse, lang);
                    sentences.push(text!(lang, "releases-worse", releases));
                }
                sentences
            }
            Standing::Broken | Standing::Flawed => self.upgrade_advice(present, lang),
        };
        Some(sentences.join(if lang == Lang::Zh { "" } else { " " }))
    }

    /// Sentences on the upgrades from an affected release: the harm that they prevent, and those of
    /// them that leave another.
    fn upgrade_advice(&self, present: Release, lang: Lang) -> Vec<String> {
        let (release, better) = (present.range(), self.upgrades(present));
        if better.is_empty() {
            return vec![text!(lang, "releases-no-upgrade", release)];
        }
        let is_prevented = |fact: &&Fact| {
            better.iter().filter_map(|it| self.group(*it)).all(|it| !it.outcome.has(fact))
        };
        let own = self.harms(present).unwrap_or_default();
        let prevented = Fact::texts(own.into_iter().filter(is_prevented), lang);
        let releases = Comparison::ranges(&better, lang);
        let mut sentences = vec![match prevented.first() {
            Some(fact) => text!(lang, "releases-upgrade", release, releases, fact),
            None => text!(lang, "releases-upgrade-some", release, releases),
        }];
        let partial = Vec::from_iter(better.into_iter().filter(|it| self.is_broken(*it)));
        if !partial.is_empty() {
            let releases = Comparison::ranges(&partial, lang);
            sentences.push(text!(lang, "releases-partly", releases));
        }
        sentences.push(text!(lang, "releases-no-repair"));
        sentences
    }

    /// The production releases after this one that end without its worst avoidable harm, and bring
    /// none that is as bad.
    pub fn upgrades(&self, present: Release) -> Vec<Release> {
        let Some(own) = self.harms(present) else { return Vec::new() };
        let better = |release: Release| {
            let other = self.harms(release)?;
            let ended = own.difference(&other).next()?.aspect;
            let is_gain = other.difference(&own).all(|new| ended < new.aspect);
            is_gain.then_some((ended, release))
        };
        let later = Release::ALL.into_iter().filter(|it| present < *it && !it.is_interim());
        let helping = Vec::from_iter(later.filter_map(better));
        let best = helping.iter().map(|(ended, _)| *ended).min();
        helping.into_iter().filter(|(ended, _)| Some(*ended) == best).map(|it| it.1).collect()
    }

    /// Whether a release is the first of its line that helps against the one before it, and has no
    /// avoidable harm left that applications notice.
    pub fn is_fix(&self, release: Release) -> bool {
        let helps = |later: &Release| {
            let before =
                Release::ALL.into_iter().rfind(|it| it < later && it.line() == later.line());
            before.is_some_and(|before| {
                self.upgrades(before).contains(later) || self.is_broken(before)
            }) && self.group(*later).is_some_and(|group| group.outcome.facts().is_some())
                && !self.is_broken(*later)
        };
        let mut line = Release::ALL.into_iter().filter(|it| it.line() == release.line());
        !release.is_interim() && line.find(helps) == Some(release)
    }

    fn is_affected(&self, release: Release) -> bool {
        self.group(release).is_some_and(|group| self.standing(group).is_affected())
    }

    fn is_broken(&self, release: Release) -> bool {
        self.group(release).is_some_and(|group| self.standing(group) == Standing::Broken)
    }

    fn harms(&self, release: Release) -> Option<BTreeSet<&Fact>> {
        Some(self.group(release)?.outcome.facts()?.iter().filter(|fact| fact.is_harm()).collect())
    }

    /// Sorted releases in few words, with the patch releases that they stand for: `6.5.0–6.5.12`.
    pub fn ranges(releases: &[Release], lang: Lang) -> String {
        let follows = |one: &Release, next: &Release| {
            let are_neighbors = Release::ALL.windows(2).any(|pair| pair == [*one, *next]);
            are_neighbors && one.line().is_some() && one.line() == next.line()
        };
        let range = |run: &[Release]| match run {
            [first, .., last] => format!("{first}–{}", last.last_alike().unwrap_or(last.name())),
            one => one[0].range(),
        };
        lang.list(&Vec::from_iter(releases.chunk_by(follows).map(range)))
    }
}

/// Facts in clauses, the certain ones first.
fn clauses<'a>(
    facts: impl Iterator<Item = &'a Fact>,
    by_luck: &BTreeSet<Fact>,
    lang: Lang,
) -> Vec<String> {
    let (lucky, certain): (Vec<&Fact>, Vec<&Fact>) = facts.partition(|it| by_luck.contains(it));
    let lucky = Fact::texts(lucky, lang).into_iter().map(|fact| text!(lang, "fact-by-luck", fact));
    Fact::texts(certain, lang).into_iter().chain(lucky).collect()
}
