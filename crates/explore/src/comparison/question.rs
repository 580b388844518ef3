//! A yes-or-no question about a run, such as "Does the table stay writable?", each release's
//! answer, and the release to install.
//!
//! A *line* is a release series, such as 8.5. Kinds of harm are ordered worst first, so `a < b`
//! means that `a` is the worse harm.

use scenario::Scenario;
use sim::Release;
use sim::release::ReleaseBehavior;
use sim::sorted::SortedSet;
use view::releases::has_reverted_fix;

use super::{Boundary, Comparison, ReleaseGroup};
use crate::{Fix, HarmKind, OutcomeFact};

/// The incident that shows why a fix was reverted. There is only one such fix.
const REVERT_INCIDENT_ID: &str = "tikv-19980";

/// Asks whether a release ends a run without one kind of harm, so Yes is always the good answer.
#[derive(Clone, Debug)]
pub struct HarmQuestion<'a> {
    pub(super) comparison: &'a Comparison,
    pub(super) scenario: &'a Scenario,
    /// The kind of harm; `None` if the run harms no release.
    pub harm_kind: Option<HarmKind>,
    /// The facts that make the answer No.
    pub(super) asked_facts: SortedSet<&'a OutcomeFact>,
    /// The facts that all releases share.
    pub(super) common_facts: SortedSet<&'a OutcomeFact>,
    /// Whether the comparison is unfinished. It then has no boundaries, and may lack releases.
    pub(super) is_provisional: bool,
}

/// One release's answer to a [`HarmQuestion`], in the order from good to bad.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReleaseAnswer {
    Yes,
    /// Yes, but with a worse harm that other releases do not have.
    YesBut(HarmKind),
    /// Yes, but thanks to a change that a later release reverted.
    Reverted,
    /// It depends on the seed.
    Sometimes,
    No,
    /// No, and applications notice a worse harm that other releases do not have.
    NoAnd(HarmKind),
    /// The release lacks a command of the run.
    NotPlayable,
}

impl ReleaseAnswer {
    /// Whether the release has the harm that was asked about.
    pub fn is_affected(self) -> bool {
        match self {
            ReleaseAnswer::Sometimes | ReleaseAnswer::No | ReleaseAnswer::NoAnd(_) => true,
            ReleaseAnswer::Yes
            | ReleaseAnswer::YesBut(_)
            | ReleaseAnswer::Reverted
            | ReleaseAnswer::NotPlayable => false,
        }
    }
}

impl Comparison {
    /// The main question about a run of this scenario. For a story, it is about the harm in which
    /// the story's two releases differ; otherwise, about the worst harm in which any releases do.
    pub fn question<'a>(&'a self, scenario: &'a Scenario) -> HarmQuestion<'a> {
        self.questions(scenario).remove(0)
    }

    /// The main question, then the others that releases answer differently, the worst harm first.
    /// There is always at least one.
    pub fn questions<'a>(&'a self, scenario: &'a Scenario) -> Vec<HarmQuestion<'a>> {
        let harms = self.harms();
        let common = self.common_facts();
        let differing: SortedSet<_> = harms.difference(&common).copied().collect();
        let question_about =
            |kind: HarmKind, candidates: &SortedSet<&'a OutcomeFact>| HarmQuestion {
                comparison: self,
                scenario,
                harm_kind: Some(kind),
                asked_facts: facts_asked_about(kind, candidates),
                common_facts: common.clone(),
                is_provisional: false,
            };

        // Ask about each kind of harm that some release avoids.
        let kinds: SortedSet<_> = differing.iter().map(|fact| fact.kind).collect();
        let mut questions: Vec<_> =
            kinds.into_iter().map(|kind| question_about(kind, &differing)).collect();
        questions.retain(HarmQuestion::has_unaffected_release);
        move_story_question_first(&mut questions, scenario);

        // If all releases answer alike, the reader still wants to know about the worst harm.
        if questions.is_empty() {
            questions.push(match harms.first() {
                Some(worst) => question_about(worst.kind, &harms),
                None => HarmQuestion {
                    comparison: self,
                    scenario,
                    harm_kind: None,
                    asked_facts: harms,
                    common_facts: common,
                    is_provisional: false,
                },
            });
        }
        questions
    }

    /// The harms that any release has.
    pub(super) fn harms(&self) -> SortedSet<&OutcomeFact> {
        let all_facts = self.groups.iter().filter_map(|group| group.outcome.facts()).flatten();
        all_facts.filter(|fact| fact.is_harm()).collect()
    }

    /// The first release with the fix of a story's own harm, in the line of the advised release.
    pub fn first_fixed(&self, story: &Scenario) -> Option<Release> {
        let question = self.question(story);
        question.fixed_in(question.advised_upgrade(story.releases[0])?)
    }

    /// The behaviors that end a story's own harm in its second release. `None` unless its first
    /// release has that harm, and its second has not.
    pub fn fix(&self, story: &Scenario) -> Option<Fix> {
        let [faulty, fixed] = story.releases.pair()?;
        let question = self.question(story);
        if !question.answer(faulty).is_affected() || question.answer(fixed).is_affected() {
            return None;
        }
        // The harm can end several times between the two releases. In tikv-17875, 8.5.7 ends it,
        // 8.5.8 brings it back, and the proposed fix ends it again. The last change is the one
        // that the second release has.
        let is_between = |boundary: &&Boundary| boundary.from >= faulty && boundary.to <= fixed;
        let boundary = question.boundaries().filter(is_between).last()?;
        Some(Fix { faulty, fixed, behaviors: boundary.behaviors.behaviors.clone() })
    }
}

/// The facts among `candidates` that make the answer No to a question about one kind of harm.
pub(super) fn facts_asked_about<'a>(
    kind: HarmKind,
    candidates: &SortedSet<&'a OutcomeFact>,
) -> SortedSet<&'a OutcomeFact> {
    let is_asked = |fact: &&OutcomeFact| {
        // "Does the recovery succeed?" is also answered with No if the recovery never ends.
        fact.kind == kind
            || (kind == HarmKind::RecoveryFailed && fact.kind == HarmKind::RecoveryStuck)
    };
    candidates.iter().copied().filter(is_asked).collect()
}

/// Moves the question that tells a story's faulty release from its fixed one to the front. Only a
/// story with two releases and a stated cause has such a question.
fn move_story_question_first(questions: &mut [HarmQuestion<'_>], story: &Scenario) {
    let Some([faulty, fixed]) = story.releases.pair() else { return };
    if story.causes.is_empty() {
        return;
    }
    let tells_apart = |question: &HarmQuestion<'_>| {
        question.answer(faulty).is_affected() && !question.answer(fixed).is_affected()
    };
    if let Some(index) = questions.iter().position(tells_apart) {
        questions[..=index].rotate_right(1);
    }
}

impl<'a> HarmQuestion<'a> {
    /// The answer of one release. A Yes does not count if it is owed to the one fix that was later
    /// reverted: blacklisting the stores that PD does not know.
    pub fn answer(&self, release: Release) -> ReleaseAnswer {
        let Some(group) = self.comparison.group(release) else { return ReleaseAnswer::NotPlayable };
        let answer = self.group_answer(group);
        if answer == ReleaseAnswer::Yes
            && has_reverted_fix(&release.behaviors())
            && self.is_about_reverted_fix()
        {
            return ReleaseAnswer::Reverted;
        }
        answer
    }

    /// Whether the reverted fix ends the harm in question. Until the deciding behaviors are known,
    /// that is assumed of the harm that the fix was made for.
    fn is_about_reverted_fix(&self) -> bool {
        if self.is_provisional {
            return self.harm_kind == Some(HarmKind::Lookups);
        }
        self.reverted_fix().is_some()
    }

    /// Whether some release can play the run, and ends it without the harm in question.
    fn has_unaffected_release(&self) -> bool {
        let groups = &self.comparison.groups;
        let mut playable = groups.iter().filter(|group| group.outcome.facts().is_some());
        playable.any(|group| !self.group_answer(group).is_affected())
    }

    /// The answer of a group of releases, judged by its outcome alone.
    fn group_answer(&self, group: &ReleaseGroup) -> ReleaseAnswer {
        let Some(facts) = group.outcome.facts() else { return ReleaseAnswer::NotPlayable };
        let (asked, others): (Vec<&OutcomeFact>, Vec<&OutcomeFact>) =
            facts.iter().partition(|fact| self.asked_facts.contains(fact));
        // A harm that is worse than the one in question qualifies the answer.
        let worse_harm = self.worse_harm_among(&others);

        if asked.is_empty() {
            return worse_harm.map_or(ReleaseAnswer::Yes, ReleaseAnswer::YesBut);
        }
        if asked.iter().all(|fact| group.seed_dependent_facts.contains(*fact)) {
            return ReleaseAnswer::Sometimes;
        }
        match worse_harm {
            Some(kind) if kind.affects_applications() => ReleaseAnswer::NoAnd(kind),
            Some(_) | None => ReleaseAnswer::No,
        }
    }

    /// The worst kind of harm in `sorted_facts` that not all releases have, if it is at least as
    /// bad as the harm in question.
    fn worse_harm_among(&self, sorted_facts: &[&OutcomeFact]) -> Option<HarmKind> {
        let asked_kind = self.harm_kind?;
        let worst = sorted_facts.iter().copied().find(|fact| !self.common_facts.contains(fact))?;

        // When asking whether a recovery ends, one that ends by failing is no plain Yes either.
        let ends_by_failing =
            asked_kind == HarmKind::RecoveryStuck && worst.kind == HarmKind::RecoveryFailed;
        (worst.kind <= asked_kind || ends_by_failing).then_some(worst.kind)
    }

    /// The release that fixed the harm in the line of `release`: the one before it has the harm,
    /// and from it on, the whole line answers Yes.
    pub fn fixed_in(&self, release: Release) -> Option<Release> {
        let line = release.line()?;
        let releases: Vec<_> =
            Release::ALL.into_iter().filter(|release| release.line() == Some(line)).collect();
        let last_without_yes =
            releases.iter().rposition(|release| self.answer(*release) != ReleaseAnswer::Yes)?;
        // If that release is merely unplayable, or answers "Yes, but", there was nothing to fix.
        if !self.answer(releases[last_without_yes]).is_affected() {
            return None;
        }
        releases.get(last_without_yes + 1).copied()
    }

    /// The start of the range of releases up to `newest` that share its answer.
    pub(crate) fn first_with_same_answer(&self, newest: Release) -> Release {
        let backwards = Release::ALL.into_iter().rev().skip_while(|release| *release != newest);
        let range = backwards.take_while(|release| self.answer(*release) == self.answer(newest));
        // Interim builds are not for production, so the range does not start at one.
        range.filter(|release| !release.is_interim()).last().unwrap_or(newest)
    }

    /// The release to install in place of an affected one: the newest of its line, or else of the
    /// newest line that helps. To help, a release must answer Yes and add no harm that is as bad.
    pub fn advised_upgrade(&self, present: Release) -> Option<Release> {
        if !self.answer(present).is_affected() {
            return None;
        }
        let present_outcome = &self.comparison.group(present)?.outcome;
        let helps = |release: &Release| {
            let facts = self.comparison.group(*release).and_then(|group| group.outcome.facts());
            let mut new_facts =
                facts.into_iter().flatten().filter(|fact| !present_outcome.has(fact));
            let says_yes =
                matches!(self.answer(*release), ReleaseAnswer::Yes | ReleaseAnswer::YesBut(_));
            let is_milder_than_asked = |fact: &OutcomeFact| Some(fact.kind) > self.harm_kind;
            says_yes && new_facts.all(is_milder_than_asked)
        };
        upgrade_candidates(present).find(helps)
    }

    /// The release whose fix of this harm was later reverted, and the ID of the incident that shows
    /// why. Only one fix was: treating a store that PD does not know as removed (tikv#19980).
    pub fn reverted_fix(&self) -> Option<(Release, &'static str)> {
        let is_reverted_fix = |boundary: &&Boundary| {
            // A build outside the release series, such as master, is not a released fix.
            let is_in_a_line = boundary.to.line().is_some();
            let starts_blacklisting = has_reverted_fix(&boundary.to.behaviors())
                && boundary.behaviors.behaviors.contains(&ReleaseBehavior::NotFound);
            let ends_harm = |group: &ReleaseGroup| !self.group_answer(group).is_affected();
            is_in_a_line
                && starts_blacklisting
                && self.comparison.group(boundary.to).is_some_and(ends_harm)
        };
        self.boundaries().find(is_reverted_fix).map(|boundary| (boundary.to, REVERT_INCIDENT_ID))
    }

    /// The boundaries (changes of outcome from one release to the next) at which the harm in
    /// question begins or ends.
    pub(super) fn boundaries(&self) -> impl Iterator<Item = &'a Boundary> {
        let is_affected = |release| {
            self.comparison.group(release).map(|group| self.group_answer(group).is_affected())
        };
        self.comparison.boundaries.iter().filter(move |boundary| {
            boundary.facts.iter().any(|fact| self.asked_facts.contains(fact))
                && is_affected(boundary.from) != is_affected(boundary.to)
        })
    }
}

/// The releases that may be advised in place of `present`, in order of preference: the newest of
/// its own line, then the newest of each later line, from the latest line down.
pub(super) fn upgrade_candidates(present: Release) -> impl Iterator<Item = Release> {
    let is_newest_of_line = |release: &Release| release.newest_of_line() == Some(*release);
    let newest_of_lines = Release::ALL.into_iter().rev().filter(is_newest_of_line);
    let candidates = present.newest_of_line().into_iter().chain(newest_of_lines);
    candidates.filter(move |release| *release > present)
}

/// The release of `first`'s line, from `first` on, whose own bug can cause an outage, and the ID of
/// the incident that shows it.
pub(super) fn avoided_from(first: Release) -> Option<(Release, &'static str)> {
    let mut releases = Release::ALL.into_iter();
    let avoided = releases.find(|release| {
        *release >= first
            && release.line() == first.line()
            && has_reverted_fix(&release.behaviors())
    })?;
    Some((avoided, REVERT_INCIDENT_ID))
}
