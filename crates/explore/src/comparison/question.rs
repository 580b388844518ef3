//! One question about a run, each release's answer to it, and the release to install.

use scenario::Scenario;
use sim::Release;
use sim::release::{Knob, NotFound};
use sim::sorted::SortedSet;

use super::{Boundary, Comparison, Group};
use crate::{Aspect, Fact};

/// The incident that shows why the only fix that was ever taken back had to go.
const WHY_TAKEN_BACK: &str = "tikv-19980";

/// Asks whether a release ends a run without one kind of harm, so Yes is always the good answer.
#[derive(Clone, Debug)]
pub struct Question<'a> {
    pub(super) comparison: &'a Comparison,
    pub(super) scenario: &'a Scenario,
    /// The kind of harm; `None` if the run harms no release.
    pub aspect: Option<Aspect>,
    /// Each of these makes the answer No.
    pub(super) facts: SortedSet<&'a Fact>,
    /// The facts of all releases.
    pub(super) common: SortedSet<&'a Fact>,
}

/// One release's answer to a [`Question`], in the order from good to bad.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Answer {
    Yes,
    /// Yes, but at the price of a worse harm that other releases are spared.
    YesBut(Aspect),
    /// Yes, by a change that a later release has taken back.
    TakenBack,
    /// It depends on the seed.
    Sometimes,
    No,
    /// No, and applications notice a worse harm that other releases are spared.
    NoAnd(Aspect),
    /// The release lacks a command of the run.
    NotPlayable,
}

impl Answer {
    /// Whether the release has the harm that was asked about.
    pub fn is_affected(self) -> bool {
        match self {
            Answer::Sometimes | Answer::No | Answer::NoAnd(_) => true,
            Answer::Yes | Answer::YesBut(_) | Answer::TakenBack | Answer::NotPlayable => false,
        }
    }
}

impl Comparison {
    /// The question to ask about a run of this scenario. A story asks about the harm in which its
    /// two releases differ, and any other run about the worst harm in which any releases do.
    pub fn question<'a>(&'a self, scenario: &'a Scenario) -> Question<'a> {
        self.questions(scenario).remove(0)
    }

    /// That question, and then the others that releases answer differently, the worst harm first.
    pub fn questions<'a>(&'a self, scenario: &'a Scenario) -> Vec<Question<'a>> {
        let all = self.groups.iter().filter_map(|group| group.outcome.facts()).flatten();
        let harms = SortedSet::from_iter(all.filter(|fact| fact.is_harm()));
        let common = self.common();
        let differing = SortedSet::from_iter(harms.difference(&common).copied());
        let about = |aspect: Aspect, among: &SortedSet<&'a Fact>| {
            // A recovery that never ends does not succeed either.
            let counts = |fact: &&Fact| {
                fact.aspect == aspect
                    || (fact.aspect, aspect) == (Aspect::RecoveryStuck, Aspect::RecoveryFailed)
            };
            let facts = among.iter().copied().filter(counts).collect();
            Question {
                comparison: self,
                scenario,
                aspect: Some(aspect),
                facts,
                common: common.clone(),
            }
        };

        let aspects = SortedSet::from_iter(differing.iter().map(|fact| fact.aspect));
        let mut questions = Vec::from_iter(aspects.into_iter().map(|it| about(it, &differing)));
        questions.retain(|question| {
            let mut playable = self.groups.iter().filter(|it| it.outcome.facts().is_some());
            playable.any(|group| !question.answer_of(group).is_affected())
        });
        if let Some([faulty, fixed]) = scenario.releases.pair()
            && !scenario.causes.is_empty()
            && let Some(own) = questions
                .iter()
                .position(|it| it.answer(faulty).is_affected() && !it.answer(fixed).is_affected())
        {
            questions[..=own].rotate_right(1);
        }

        // If all releases answer alike, the reader still wants to know of the worst harm.
        if questions.is_empty() {
            questions.push(match harms.first() {
                Some(worst) => about(worst.aspect, &harms),
                None => Question { comparison: self, scenario, aspect: None, facts: harms, common },
            });
        }
        questions
    }

    /// The first release with the fix of a story's own harm, in the line of the advised release.
    pub fn first_fixed(&self, story: &Scenario) -> Option<Release> {
        let question = self.question(story);
        question.fixed_in(question.advised(story.releases[0])?)
    }
}

impl<'a> Question<'a> {
    pub fn answer(&self, release: Release) -> Answer {
        let Some(group) = self.comparison.group(release) else { return Answer::NotPlayable };
        let answer = self.answer_of(group);
        if answer == Answer::Yes && gives_up_early(release) && self.taken_back().is_some() {
            return Answer::TakenBack;
        }
        answer
    }

    fn answer_of(&self, group: &Group) -> Answer {
        let Some(facts) = group.outcome.facts() else { return Answer::NotPlayable };
        let (asked, others): (Vec<&Fact>, Vec<&Fact>) =
            facts.iter().partition(|fact| self.facts.contains(fact));
        let worst = others.into_iter().find(|fact| !self.common.contains(fact));
        // A recovery that ends by failing is no plain Yes either.
        let worse = worst.map(|fact| fact.aspect).filter(|aspect| {
            Some(*aspect) < self.aspect
                || (*aspect, self.aspect) == (Aspect::RecoveryFailed, Some(Aspect::RecoveryStuck))
        });
        if asked.is_empty() {
            worse.map_or(Answer::Yes, Answer::YesBut)
        } else if asked.iter().all(|fact| group.by_luck.contains(*fact)) {
            Answer::Sometimes
        } else {
            worse.filter(|aspect| aspect.is_felt()).map_or(Answer::No, Answer::NoAnd)
        }
    }

    /// The release that has fixed the harm in the line of `release`: it and all later ones of the
    /// line say Yes, and the one before it has the harm.
    pub fn fixed_in(&self, release: Release) -> Option<Release> {
        let line = release.line()?;
        let releases =
            Vec::from_iter(Release::ALL.into_iter().filter(|it| it.line() == Some(line)));
        let last_bad = releases.iter().rposition(|it| self.answer(*it) != Answer::Yes)?;
        if !self.answer(releases[last_bad]).is_affected() {
            return None;
        }
        releases.get(last_bad + 1).copied()
    }

    /// The release to install in place of an affected one: the newest of its line, or else of the
    /// newest line that helps. It says Yes, and brings no new harm that is as bad.
    pub fn advised(&self, present: Release) -> Option<Release> {
        if !self.answer(present).is_affected() {
            return None;
        }
        let own = &self.comparison.group(present)?.outcome;
        let helps = |release: &Release| {
            let facts = self.comparison.group(*release).and_then(|it| it.outcome.facts());
            let mut new = facts.into_iter().flatten().filter(|fact| !own.has(fact));
            matches!(self.answer(*release), Answer::Yes | Answer::YesBut(_))
                && new.all(|fact| self.aspect < Some(fact.aspect))
        };
        upgrades_of(present).find(helps)
    }

    /// The release whose fix of this harm was taken back, and the ID of the incident that says why.
    pub fn taken_back(&self) -> Option<(Release, &'static str)> {
        let is_that_fix = |it: &&Boundary| {
            it.to.line().is_some()
                && gives_up_early(it.to)
                && it.behaviors.knobs.contains(&Knob::NotFound)
                && self.comparison.group(it.to).is_some_and(|to| !self.answer_of(to).is_affected())
        };
        self.boundaries().find(is_that_fix).map(|it| (it.to, WHY_TAKEN_BACK))
    }

    /// The places at which the harm begins or ends.
    pub(super) fn boundaries(&self) -> impl Iterator<Item = &'a Boundary> {
        let is_affected =
            |release| self.comparison.group(release).map(|it| self.answer_of(it).is_affected());
        self.comparison.boundaries.iter().filter(move |it| {
            it.facts.iter().any(|fact| self.facts.contains(fact))
                && is_affected(it.from) != is_affected(it.to)
        })
    }
}

/// The releases that may be advised in place of one, in the order of preference.
pub(super) fn upgrades_of(present: Release) -> impl Iterator<Item = Release> {
    let newest = Release::ALL.into_iter().rev().filter(|it| it.newest_of_line() == Some(*it));
    present.newest_of_line().into_iter().chain(newest).filter(move |it| present < *it)
}

/// Whether a release takes a store that PD does not know yet for a removed one (tikv#19980).
fn gives_up_early(release: Release) -> bool {
    release.knobs().not_found == NotFound::Blacklist
}
