//! The part of `regionscope contrast` that says what an incident's fix changes, and who first acted
//! on the faulty answer in this run.

use std::io::{self, Write};

use explore::{Fix, FixChange};
use scenario::{ClusterConfig, Run};
use sim::decision::{Decision, DecisionSubject};
use sim::fault::Node;
use view::Lang;
use view::words::clock::format_minutes;

use super::names::{ClusterName, line_prefixes};
use crate::source::has_only_required_steps;
use crate::terminal::BOLD;
use crate::wrap::fill;

/// The fix of an incident, in a run that it decides.
pub(super) struct DecidingFix {
    fix: Fix,
    /// The index of the cluster that runs the faulty release.
    faulty_index: usize,
    /// For each behavior of the fix, the first decision that the faulty release made with it.
    /// There may be none: in pd-9624, PD names no learner, so TiKV has none to keep.
    decisions: Vec<Option<Decision>>,
}

impl DecidingFix {
    /// `None` unless the run plays an incident of the library in its faulty release and with its
    /// fix, and has come to a decision that the fix changes. Of any other run, only a search could
    /// tell which behavior decides it.
    pub(super) fn from_run(run: &Run) -> Option<DecidingFix> {
        let fix = site::results::sides::recorded_fix(run.scenario())?;
        let configs = &run.record().clusters;
        let faulty = ClusterConfig::from_release(fix.faulty);
        let faulty_index = configs.iter().position(|config| *config == faulty)?;
        let other = configs[1 - faulty_index].behaviors;
        let has_fix = other == fix.fixed.behaviors() || other == fix.patched_behaviors();
        if !has_fix || !has_only_required_steps(run) {
            return None;
        }

        let made = run.clusters()[faulty_index].cluster.decisions();
        let first_decision = |behavior| {
            let mut changed = made.iter().filter(|decision| decision.differs_in(&other));
            changed.find(|decision| decision.behavior == behavior).copied()
        };
        let decisions: Vec<_> = fix.behaviors.iter().copied().map(first_decision).collect();
        if decisions.iter().all(Option::is_none) {
            return None;
        }
        Some(DecidingFix { fix, faulty_index, decisions })
    }

    /// Prints each behavior's question, the answers in the order of the table's columns, and the
    /// first decision.
    pub(super) fn print(
        &self,
        out: &mut impl Write,
        names: &[ClusterName; 2],
        width: usize,
    ) -> io::Result<()> {
        let changes = self.fix.changes(Lang::En);
        for (index, (change, decision)) in changes.iter().zip(&self.decisions).enumerate() {
            let intro =
                if index == 0 { "What the fix changes" } else { "What the fix also has to change" };
            let question = with_first_letter(change.question, char::to_ascii_lowercase);
            let heading = format!("{BOLD}{intro}:{BOLD:#} {question}{}", self.source(change));
            writeln!(out, "\n{}", fill("", &heading, width))?;

            let mut answers = [change.fixed_answer; 2];
            answers[self.faulty_index] = change.faulty_answer;
            for (prefix, answer) in line_prefixes(names).iter().zip(answers) {
                let answer = with_first_letter(answer, char::to_ascii_uppercase);
                writeln!(out, "{}", fill(prefix, &answer, width))?;
            }
            if let Some(decision) = decision {
                let sentence = describe_decision(decision, &names[self.faulty_index]);
                writeln!(out, "{}", fill("", &sentence, width))?;
            }
        }
        Ok(())
    }

    /// Where a change comes from, in parentheses after a space.
    fn source(&self, change: &FixChange) -> String {
        if self.fix.is_proposed() {
            return " (our proposal, not in any release)".to_owned();
        }
        format!(" ({})", change.pull_requests.join(", "))
    }
}

fn describe_decision(decision: &Decision, cluster: &ClusterName) -> String {
    // Every recorded behavior of a store is one of TiKV.
    let actor = match decision.actor {
        Node::Store(store) => format!("TiKV {store}"),
        Node::Pd => "PD".to_owned(),
    };
    let subject = match decision.subject {
        DecisionSubject::Region(region) => format!("Region {region}"),
        DecisionSubject::Store(store) => format!("store {store}"),
    };
    let place = with_first_letter(&cluster.place, char::to_ascii_uppercase);
    let at = format_minutes(decision.at.0);
    format!("{place}, {actor} first behaved this way for {subject}, {at} into the simulation.")
}

fn with_first_letter(text: &str, change_case: fn(&char) -> char) -> String {
    let mut letters = text.chars();
    letters.next().iter().map(change_case).chain(letters).collect()
}
