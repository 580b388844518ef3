//! A yes-or-no question about a run, such as "Does the table stay writable?", each release's
//! answer, and the release to install.
//!
//! A *line* is a release series, such as 8.5. Kinds of harm are ordered worst first, so `a < b`
//! means that `a` is the worse harm.

use scenario::Scenario;
use sim::Release;
use sim::release::{Knob, NotFound};
use sim::sorted::SortedSet;

use super::{Boundary, Comparison, Group};
use crate::{Aspect, Fact};

/// The incident that shows why a fix was reverted. There is only one such fix.
const WHY_TAKEN_BACK: &str = "tikv-19980";

/// Asks whether a release ends a run without one kind of harm, so Yes is always the good answer.
#[derive(Clone, Debug)]
pub struct Question<'a> {
    pub(super) comparison: &'a Comparison,
    pub(super) scenario: &'a Scenario,
    /// The kind of harm; `None` if the run harms no release.
    pub aspect: Option<Aspect>,
    /// The facts that make the answer No.
    pub(super) facts: SortedSet<&'a Fact>,
    /// The facts that all releases share.
    pub(super) common: SortedSet<&'a Fact>,
}

/// One release's answer to a [`Question`], in the order from good to bad.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Answer {
    Yes,
    /// Yes, but with a worse harm that other releases do not have.
    YesBut(Aspect),
    /// Yes, but thanks to a change that a later release reverted.
    TakenBack,
    /// It depends on the seed.
    Sometimes,
    No,
    /// No, and applications notice a worse harm that other releases do not have.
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
    /// The main question about a run of this scenario. For a story, it is about the harm in which
    /// the story's two releases differ; otherwise, about the worst harm in which any releases do.
    pub fn question<'a>(&'a self, scenario: &'a Scenario) -> Question<'a> {
        self.questions(scenario).remove(0)
    }

    /// The main question, then the others that releases answer differently, the worst harm first.
    /// There is always at least one.
    pub fn questions<'a>(&'a self, scenario: &'a Scenario) -> Vec<Question<'a>> {
        let all_facts = self.groups.iter().filter_map(|group| group.outcome.facts()).flatten();
        let harms: SortedSet<_> = all_facts.filter(|fact| fact.is_harm()).collect();
        let common = self.common();
        let differing: SortedSet<_> = harms.difference(&common).copied().collect();
        let question_about = |kind: Aspect, candidates: &SortedSet<&'a Fact>| {
            // A recovery that never ends does not succeed either.
            let is_asked = |fact: &&Fact| {
                fact.aspect == kind
                    || (kind == Aspect::RecoveryFailed && fact.aspect == Aspect::RecoveryStuck)
            };
            let facts = candidates.iter().copied().filter(is_asked).collect();
            Question {
                comparison: self,
                scenario,
                aspect: Some(kind),
                facts,
                common: common.clone(),
            }
        };

        // Ask about each kind of harm that some release avoids.
        let kinds: SortedSet<_> = differing.iter().map(|fact| fact.aspect).collect();
        let mut questions: Vec<_> =
            kinds.into_iter().map(|kind| question_about(kind, &differing)).collect();
        questions.retain(|question| {
            let mut playable = self.groups.iter().filter(|group| group.outcome.facts().is_some());
            playable.any(|group| !question.answer_of(group).is_affected())
        });

        // A story's own harm moves to the front.
        if let Some([faulty, fixed]) = scenario.releases.pair()
            && !scenario.causes.is_empty()
            && let Some(index) = questions.iter().position(|question| {
                question.answer(faulty).is_affected() && !question.answer(fixed).is_affected()
            })
        {
            questions[..=index].rotate_right(1);
        }

        // If all releases answer alike, the reader still wants to know about the worst harm.
        if questions.is_empty() {
            questions.push(match harms.first() {
                Some(worst) => question_about(worst.aspect, &harms),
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

    /// The answer of a group of releases, judged by its outcome alone.
    fn answer_of(&self, group: &Group) -> Answer {
        let Some(facts) = group.outcome.facts() else { return Answer::NotPlayable };
        let (asked, others): (Vec<&Fact>, Vec<&Fact>) =
            facts.iter().partition(|fact| self.facts.contains(fact));
        let worst_other = others.into_iter().find(|fact| !self.common.contains(fact));

        // When asking whether a recovery ends, one that ends by failing is no plain Yes either.
        let is_worse = |kind: &Aspect| {
            Some(*kind) < self.aspect
                || (*kind == Aspect::RecoveryFailed && self.aspect == Some(Aspect::RecoveryStuck))
        };
        let worse_harm = worst_other.map(|fact| fact.aspect).filter(is_worse);

        if asked.is_empty() {
            return worse_harm.map_or(Answer::Yes, Answer::YesBut);
        }
        if asked.iter().all(|fact| group.by_luck.contains(*fact)) {
            return Answer::Sometimes;
        }
        match worse_harm {
            Some(kind) if kind.is_felt() => Answer::NoAnd(kind),
            Some(_) | None => Answer::No,
        }
    }

    /// The release that fixed the harm in the line of `release`: the one before it has the harm,
    /// and from it on, the whole line answers Yes.
    pub fn fixed_in(&self, release: Release) -> Option<Release> {
        let line = release.line()?;
        let releases =
            Vec::from_iter(Release::ALL.into_iter().filter(|release| release.line() == Some(line)));
        let last_bad = releases.iter().rposition(|release| self.answer(*release) != Answer::Yes)?;
        if !self.answer(releases[last_bad]).is_affected() {
            return None;
        }
        releases.get(last_bad + 1).copied()
    }

    /// The release to install in place of an affected one: the newest of its line, or else of the
    /// newest line that helps. To help, a release must answer Yes and add no harm that is as bad.
    pub fn advised(&self, present: Release) -> Option<Release> {
        if !self.answer(present).is_affected() {
            return None;
        }
        let present_outcome = &self.comparison.group(present)?.outcome;
        let helps = |release: &Release| {
            let facts = self.comparison.group(*release).and_then(|group| group.outcome.facts());
            let mut new_facts =
                facts.into_iter().flatten().filter(|fact| !present_outcome.has(fact));
            matches!(self.answer(*release), Answer::Yes | Answer::YesBut(_))
                && new_facts.all(|fact| self.aspect < Some(fact.aspect))
        };
        upgrades_of(present).find(helps)
    }

    /// The release whose fix of this harm was later reverted, and the ID of the incident that shows
    /// why. Only one fix was: treating a store that PD does not know as removed (tikv#19980).
    pub fn taken_back(&self) -> Option<(Release, &'static str)> {
        let is_reverted_fix = |boundary: &&Boundary| {
            boundary.to.line().is_some()
                && gives_up_early(boundary.to)
                && boundary.behaviors.knobs.contains(&Knob::NotFound)
                && self
                    .comparison
                    .group(boundary.to)
                    .is_some_and(|to| !self.answer_of(to).is_affected())
        };
        self.boundaries().find(is_reverted_fix).map(|boundary| (boundary.to, WHY_TAKEN_BACK))
    }

    /// The boundaries at which the harm in question begins or ends.
    pub(super) fn boundaries(&self) -> impl Iterator<Item = &'a Boundary> {
        let is_affected = |release| {
            self.comparison.group(release).map(|group| self.answer_of(group).is_affected())
        };
        self.comparison.boundaries.iter().filter(move |boundary| {
            boundary.facts.iter().any(|fact| self.facts.contains(fact))
                && is_affected(boundary.from) != is_affected(boundary.to)
        })
    }
}

/// The releases that may be advised in place of `present`, in order of preference: the newest of
/// its own line, then the newest of each later line, from the latest line down.
pub(super) fn upgrades_of(present: Release) -> impl Iterator<Item = Release> {
    let is_newest_of_line = |release: &Release| release.newest_of_line() == Some(*release);
    let newest_of_lines = Release::ALL.into_iter().rev().filter(is_newest_of_line);
    let candidates = present.newest_of_line().into_iter().chain(newest_of_lines);
    candidates.filter(move |release| *release > present)
}

/// Whether a release treats a store that PD does not know yet as removed (tikv#19980).
fn gives_up_early(release: Release) -> bool {
    release.knobs().not_found == NotFound::Blacklist
}
