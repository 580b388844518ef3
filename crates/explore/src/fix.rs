//! The fix of a story: the release behaviors that make its faulty release end like its fixed one.
//!
//! Two releases differ in many behaviors, and only one or two of them decide a story. A story's
//! page and `regionscope contrast` both describe the same [`Fix`], and the lab names a cluster
//! after it.

use scenario::{ClusterConfig, Run, SavedRun, Scenario};
use sim::release::ReleaseBehavior;
use sim::{Release, ReleaseBehaviors};
use text::{Lang, text};
use view::words::behavior;

use crate::deciding::{distinct_pull_requests, pull_requests_gained, switch_behaviors};

/// Some of the behaviors in which a story's two releases differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix {
    pub faulty: Release,
    pub fixed: Release,
    /// The behaviors that change, in the order of the lab's list. Never empty.
    pub behaviors: Vec<ReleaseBehavior>,
}

/// One behavior of a [`Fix`], in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixChange {
    pub behavior: ReleaseBehavior,
    /// The question that the behavior decides.
    pub question: &'static str,
    pub faulty_answer: &'static str,
    pub fixed_answer: &'static str,
    /// Such as `pd#9554`. A proposed fix has none.
    pub pull_requests: Vec<&'static str>,
}

impl Fix {
    /// The fix that a mixture of behaviors adds to the scenario's faulty release. `None` for a real
    /// release, and for a mixture with any change that is neither an upstream pull request nor a
    /// proposal of the scenario's fixed release.
    pub fn from_mixture(config: &ClusterConfig, scenario: &Scenario) -> Option<Fix> {
        if config.release.is_some() {
            return None;
        }
        let [faulty, fixed] = scenario.releases.pair()?;
        let mut behaviors = ReleaseBehavior::ALL.to_vec();
        behaviors.retain(|behavior| {
            behavior.get(&config.behaviors) != behavior.get(&faulty.behaviors())
        });

        let fix = Fix { faulty, fixed, behaviors };
        let is_upstream =
            |behavior: &ReleaseBehavior| !pull_requests_gained(*behavior, faulty, fixed).is_empty();
        let has_sources = fix.is_proposed() || fix.behaviors.iter().all(is_upstream);
        let is_fix = !fix.behaviors.is_empty() && fix.patched_behaviors() == config.behaviors;
        (is_fix && has_sources).then_some(fix)
    }

    /// Whether the fix is this project's own, which no release has.
    pub fn is_proposed(&self) -> bool {
        self.fixed == Release::Proposed
    }

    /// The behaviors of the faulty release with only this fix.
    pub fn patched_behaviors(&self) -> ReleaseBehaviors {
        switch_behaviors(self.faulty, self.fixed, &self.behaviors)
    }

    /// The story's steps in the faulty release, beside that release with only this fix. They are
    /// played here, because their waits can end at other times than in the story's own releases.
    pub fn trial_run(&self, story: &Scenario) -> SavedRun {
        let clusters = [
            ClusterConfig::from_release(self.faulty),
            ClusterConfig::from_behaviors(self.patched_behaviors()),
        ];
        let mut run = Run::new(story.clone(), &clusters, None).expect("a story can be played");
        run.start_all_steps();
        run.finish_script();
        SavedRun { scenario: story.clone(), record: run.record().clone(), viewed_at: None }
    }

    /// Describes each behavior that changes.
    pub fn changes(&self, lang: Lang) -> Vec<FixChange> {
        let describe = |&behavior: &ReleaseBehavior| {
            let answers = behavior::values(behavior, lang);
            let answer_in = |release: Release| answers[behavior.get(&release.behaviors())].label;
            FixChange {
                behavior,
                question: behavior::question(behavior, lang),
                faulty_answer: answer_in(self.faulty),
                fixed_answer: answer_in(self.fixed),
                pull_requests: pull_requests_gained(behavior, self.faulty, self.fixed),
            }
        };
        self.behaviors.iter().map(describe).collect()
    }

    /// The name of the faulty release with this fix, such as "8.5.0 + patch".
    pub fn patched_name(&self, lang: Lang) -> String {
        text!(lang, "release-patched", release = self.faulty)
    }

    /// What the patched release has of the fixed one, such as "with only tikv#18211".
    pub fn patched_role(&self, lang: Lang) -> String {
        if self.is_proposed() {
            return text!(lang, "cluster-with-proposal");
        }
        text!(lang, "cluster-with-only", changes = lang.list(&self.pull_requests()))
    }

    /// The pull requests of all its behaviors, each once. A proposed fix has none.
    pub fn pull_requests(&self) -> Vec<String> {
        let pull_requests = distinct_pull_requests(&self.behaviors, self.faulty, self.fixed);
        pull_requests.into_iter().map(str::to_owned).collect()
    }
}

#[cfg(test)]
mod tests {
    use scenario::library;

    use super::*;

    #[test]
    fn a_mixture_is_a_fix_only_if_each_change_leads_to_the_fixed_release() {
        let story = library::load("tikv-18440").expect("it is in the library");
        let role = |changes: &[(ReleaseBehavior, usize)]| {
            let mut behaviors = Release::V8_5_2.behaviors();
            for (behavior, value) in changes {
                behaviors = behavior.set(behaviors, *value);
            }
            let fix = Fix::from_mixture(&ClusterConfig::from_behaviors(behaviors), &story)?;
            Some(fix.patched_role(Lang::En))
        };
        let orphans = (ReleaseBehavior::OrphanedPeers, 1);
        let learners = (ReleaseBehavior::LearnersOnDemotion, 1);

        assert_eq!(role(&[orphans]).as_deref(), Some("with only pd#9554"));
        assert_eq!(role(&[orphans, learners]).as_deref(), Some("with only tikv#18760, pd#9554"));
        let overlaps = (ReleaseBehavior::OverlapCheck, 1);
        let flags = (ReleaseBehavior::RecoveryFlags, 1);
        assert_eq!(role(&[overlaps, flags]).as_deref(), Some("with only pd#10639"));
        assert_eq!(role(&[]), None);
        // 8.5.7 blacklists an unknown store, but the story's fixed release, 8.5.8, does not.
        assert_eq!(role(&[orphans, (ReleaseBehavior::NotFound, 1)]), None);
        // The texts of this behavior name no pull request.
        assert_eq!(role(&[orphans, (ReleaseBehavior::PlanResend, 1)]), None);
    }
}
