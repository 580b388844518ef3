//! The cures and stories that the library has withdrawn as harmful or untrue. Saved runs still
//! play them, with a warning. Start at [`Withdrawals`].
//!
//! A run file holds its whole scenario, without a revision, and its owner may have edited it. So a
//! cure is recognized by the scenario's ID and its whole list of commands, and a story likewise.

use text::{Lang, text};

use crate::release_note::with_simulated_release;
use crate::story::StepRole;
use crate::{Request, RunInput, RunRecord, Scenario, Step, library, revision};

/// Each withdrawn cure: the scenario, a revision that has it, its number among that revision's
/// optional steps and solutions, and the text key of the reason. One row covers all revisions in
/// which the cure has the same commands.
const CURES: &[(&str, u64, usize, &str)] = &[
    ("cache-masks-the-change", 2, 2, "withdrawn-faulty-release"),
    ("cache-masks-the-change", 3, 2, "withdrawn-lost-nodes"),
    ("live-store-tombstone", 2, 1, "withdrawn-split-brain"),
    ("live-store-tombstone", 3, 1, "withdrawn-deletes-early"),
    ("pd-6107", 2, 2, "withdrawn-lost-nodes"),
    ("pd-6107", 3, 2, "withdrawn-lost-nodes"),
    ("recovered-region-refused", 2, 1, "withdrawn-fault-returns"),
    ("tikv-9590", 2, 2, "withdrawn-lost-nodes"),
    ("tikv-17875", 2, 2, "withdrawn-faulty-release"),
    ("tikv-17875", 3, 2, "withdrawn-lost-nodes"),
    ("tikv-18197", 2, 3, "withdrawn-lost-nodes"),
    ("tikv-18197", 3, 3, "withdrawn-lost-nodes"),
    ("tikv-18197", 4, 3, "withdrawn-lost-nodes"),
    ("tikv-18440", 1, 3, "withdrawn-stops-all"),
    ("tikv-18440", 2, 4, "withdrawn-lost-nodes"),
    ("tikv-18872", 2, 2, "withdrawn-pending-peers"),
    ("tikv-19980", 2, 2, "withdrawn-lost-nodes"),
    // The solutions of lessons and drills.
    ("convergence", 2, 1, "withdrawn-nodes-remain"),
    ("drill-disks-full", 5, 2, "withdrawn-no-wait"),
    ("drill-disks-lost", 2, 1, "withdrawn-disks-unchecked"),
    ("drill-partition", 4, 2, "withdrawn-no-wait"),
    ("rolling-restart", 2, 1, "withdrawn-no-wait"),
    ("tiflash-learners", 2, 1, "withdrawn-no-wait"),
    ("unsafe-recovery", 2, 1, "withdrawn-disks-unchecked"),
];

/// Each withdrawn story: the scenario, its revision, and the text key of the reason.
const STORIES: &[(&str, u64, &str)] = &[
    ("pd-5044", 1, "withdrawn-both-write"),
    ("pd-5044", 2, "withdrawn-both-write"),
    ("pd-10350", 1, "withdrawn-never-refused"),
];

/// A withdrawn cure or story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Withdrawal {
    /// The index of the cure's step; `None` for the story.
    pub step: Option<usize>,
    reason_key: &'static str,
}

impl Withdrawal {
    pub fn headline(self, lang: Lang) -> &'static str {
        lang.text(if self.step.is_some() { "withdrawn-cure" } else { "withdrawn-story" })
    }

    pub fn reason(self, lang: Lang) -> &'static str {
        lang.text(self.reason_key)
    }

    /// The headline, followed by the reason.
    pub fn warning(self, lang: Lang) -> String {
        text!(lang, "withdrawn-warning", headline = self.headline(lang), reason = self.reason(lang))
    }
}

/// All that is withdrawn of one scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Withdrawals(Vec<Withdrawal>);

impl Withdrawals {
    /// Compares `scenario` with its earlier revisions. Parsing them is too slow for every frame.
    pub fn from_scenario(scenario: &Scenario) -> Withdrawals {
        let load = |id, number| {
            if id != scenario.id || library::contains(scenario) {
                return None;
            }
            revision::load_variant(id, number, scenario.variant)
        };

        let mut found = Vec::new();
        for &(id, number, reason_key) in STORIES {
            let Some(earlier) = load(id, number) else { continue };
            if story_requests(&earlier).eq(story_requests(scenario)) {
                found.push(Withdrawal { step: None, reason_key });
            }
        }
        for &(id, number, cure_number, reason_key) in CURES {
            let Some(earlier) = load(id, number) else { continue };
            let mut cures = earlier.steps.iter().filter(|step| is_offered(step));
            let cure = cures.nth(cure_number - 1).expect("a kept revision never changes");
            for (index, step) in scenario.steps.iter().enumerate() {
                let is_same = requests(step).eq(requests(cure))
                    && step.manual_commands == cure.manual_commands;
                if is_same && step.role != StepRole::Mistake {
                    found.push(Withdrawal { step: Some(index), reason_key });
                }
            }
        }
        Withdrawals(found)
    }

    pub fn all(&self) -> impl Iterator<Item = Withdrawal> {
        self.0.iter().copied()
    }

    pub fn story(&self) -> Option<Withdrawal> {
        self.all().find(|withdrawal| withdrawal.step.is_none())
    }

    /// The withdrawal of the step with this index.
    pub fn cure(&self, step: usize) -> Option<Withdrawal> {
        self.all().find(|withdrawal| withdrawal.step == Some(step))
    }

    /// Those that concern a run: that of the story, and those of the cures that it has started.
    pub fn played_in(&self, record: &RunRecord) -> Vec<Withdrawal> {
        let is_started =
            |step| record.inputs.iter().any(|input| input.action == RunInput::StartStep(step));
        self.all().filter(|withdrawal| withdrawal.step.is_none_or(is_started)).collect()
    }
}

fn is_offered(step: &Step) -> bool {
    step.optional && step.role != StepRole::Mistake
}

fn requests(step: &Step) -> impl Iterator<Item = Request> {
    step.lines.iter().map(|line| with_simulated_release(&line.request))
}

fn story_requests(scenario: &Scenario) -> impl Iterator<Item = Request> {
    scenario.steps.iter().filter(|step| !step.optional).flat_map(requests)
}
