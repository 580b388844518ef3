//! Rates one of the student's commands. The rating follows from what the judge has seen, from the
//! exercise's solutions and mistakes, and from the command's trial, which `review` carries out.

use commands::words::List;
use scenario::{
    ConsoleOutcome, Hazard, Request, RequestOrigin, Run, RunInput, Step, Text, changes_cluster,
};
use sim::{Command, Millis, PdCommand};
use text::text;

use super::matching::{is_covered_by, with_file_contents};
use crate::verdict::warnings;

/// The debrief's verdict on a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandRating {
    /// Its trials are not done yet, or took too long.
    Unknown,
    /// The run ends worse without it.
    Useful,
    /// The run ends no worse without it, but a known solution has it, and it did no harm.
    Precaution,
    /// The run ends no worse without it. That does not make it harmless.
    Needless,
    /// It had to be undone, is one of the exercise's `mistake`s, or has a [`Hazard`].
    Mistake,
    /// It was needed, but only to undo a mistake.
    Correction,
    /// It caused a harm.
    Harmful,
    /// It was refused, and changed nothing.
    Refused,
}

/// One of the student's commands, as the debrief shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewedCommand {
    pub at: Millis,
    /// The command, as it is printed.
    pub command: String,
    pub rating: CommandRating,
    /// The sentences that explain the rating.
    pub reasons: Vec<Text>,
    /// Whether it caused a part of the debrief's warning.
    pub has_warning: bool,
}

/// The result of the replays without a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TrialResult {
    Pending,
    /// The run ends worse without it.
    Needed,
    /// The run ends no worse without it.
    Spare {
        /// Whether the run also ends no better, and in the same state.
        is_harmless: bool,
    },
    /// It did not help, and a later command had to undo it.
    Undone,
    /// It was needed only to undo an earlier command.
    Undoing,
    /// It gets no trial, because the judge blames a harm on it.
    Harmful,
    /// It gets no trial, because it changed nothing.
    Refused,
}

/// One of the student's commands, with the facts from which its rating follows.
pub(super) struct StudentCommand {
    /// The command's index in the record's inputs.
    pub(super) input_index: usize,
    pub(super) trial: TrialResult,
    /// Whether a trial has ended worse without it.
    pub(super) was_needed: bool,
    pub(super) is_in_a_solution: bool,
    pub(super) has_warning: bool,
    at: Millis,
    printed: String,
    /// Whether it counts as a precaution if its trial finds it spare and harmless.
    may_be_precaution: bool,
    /// The explanation of each harm that it caused.
    harms: Vec<Text>,
    hazards: Vec<Hazard>,
    /// The explanation of the `mistake` that has it, if no solution does.
    listed_mistake: Option<Text>,
}

impl StudentCommand {
    /// The student's commands in `run`.
    pub(super) fn list(run: &Run) -> Vec<StudentCommand> {
        let scenario = run.scenario();
        let Some(attempt) = run.attempt(0) else { return Vec::new() };
        let are_goals_met = !attempt.goals_met.contains(&false);
        // Each harm that a command caused, with that command's index in `run.issued()`.
        let harms = attempt.harms.iter();
        let blamed_harms: Vec<_> =
            harms.filter_map(|harm| Some((run.blame(0, harm)?.request_index, harm))).collect();
        let warnings = warnings(run);
        let requests = with_file_contents(run.issued().iter().map(|issued| &issued.request));

        // Typed commands are executed at once, so both lists have them in the same order.
        let inputs = run.record().inputs.iter().enumerate().filter(|(_, input)| {
            matches!(input.action, RunInput::Issue { request: Request::Command(_), .. })
        });
        let typed = run.issued().iter().enumerate().filter(|(_, issued)| {
            issued.origin == RequestOrigin::Console && matches!(issued.request, Request::Command(_))
        });

        let mut commands = Vec::new();
        let mut accepted: Vec<&Request> = Vec::new();
        for ((input_index, _), (request_index, issued)) in inputs.zip(typed) {
            let request = &requests[request_index];
            let is_accepted = issued.outcomes[0] == Some(ConsoleOutcome::Done);
            let harms: Vec<Text> = blamed_harms
                .iter()
                .filter(|(blamed_index, _)| *blamed_index == request_index)
                .map(|(_, harm)| Text::from_fn(|lang| run.explain_harm(0, harm, lang)))
                .collect();

            let mut steps = scenario.steps.iter().filter(|step| has_request(step, request));
            let is_in_a_solution = steps.clone().any(Step::is_solution);
            let may_be_mistake = is_accepted && changes_cluster(request) && !is_in_a_solution;
            let mistake = if may_be_mistake { steps.find(|step| step.is_mistake()) } else { None };

            // A spare recovery may have blocked the needed one until it timed out. Its trial cannot
            // show that delay, because the later commands keep their times.
            let may_be_precaution = is_in_a_solution
                && changes_cluster(request)
                && !accepted.contains(&request)
                && !is_recovery(request);

            // A solution may have to remove working replicas, as a TiFlash count of 0 does.
            let mut hazards = run.hazards(0, request_index);
            if is_in_a_solution {
                hazards.retain(|hazard| !matches!(hazard, Hazard::RemovedReplicas(_)));
            }

            let trial = if !harms.is_empty() {
                TrialResult::Harmful
            } else if !is_accepted {
                TrialResult::Refused
            } else if !are_goals_met && is_in_a_solution {
                // The first steps of an unfinished repair reach no goal, so no trial can rate them.
                TrialResult::Needed
            } else {
                TrialResult::Pending
            };
            commands.push(StudentCommand {
                input_index,
                trial,
                was_needed: false,
                is_in_a_solution,
                has_warning: warnings
                    .iter()
                    .any(|warning| warning.request_index == Some(request_index)),
                at: issued.at,
                printed: scenario.with_cluster_name(&issued.request),
                may_be_precaution,
                harms,
                hazards,
                listed_mistake: mistake.map(explanation_of),
            });
            if is_accepted {
                accepted.push(request);
            }
        }
        commands
    }

    /// The command with its rating so far. `are_trials_over` says whether a pending trial will
    /// never have a result.
    pub(super) fn to_reviewed(&self, are_trials_over: bool) -> ReviewedCommand {
        let rating = self.rating(are_trials_over);
        ReviewedCommand {
            at: self.at,
            command: self.printed.clone(),
            rating,
            reasons: self.reasons(rating),
            has_warning: self.has_warning,
        }
    }

    fn rating(&self, are_trials_over: bool) -> CommandRating {
        let is_listed = self.listed_mistake.is_some();
        match self.trial {
            TrialResult::Harmful => CommandRating::Harmful,
            // A hazard is a mistake even if the command also helped, or failed.
            _ if !self.hazards.is_empty() => CommandRating::Mistake,
            TrialResult::Refused => CommandRating::Refused,
            TrialResult::Needed => CommandRating::Useful,
            TrialResult::Undoing => CommandRating::Correction,
            TrialResult::Undone => CommandRating::Mistake,
            TrialResult::Spare { .. } if is_listed => CommandRating::Mistake,
            TrialResult::Spare { is_harmless: true } if self.may_be_precaution => {
                CommandRating::Precaution
            }
            TrialResult::Spare { .. } => CommandRating::Needless,
            TrialResult::Pending if is_listed && are_trials_over => CommandRating::Mistake,
            TrialResult::Pending => CommandRating::Unknown,
        }
    }

    fn reasons(&self, rating: CommandRating) -> Vec<Text> {
        let sentence = |key: &'static str| Text::from_fn(|lang| lang.text(key).to_owned());
        let mut reasons = Vec::new();
        match rating {
            CommandRating::Harmful => {
                reasons.extend(self.harms.iter().chain(&self.listed_mistake).cloned());
            }
            CommandRating::Mistake => {
                reasons.extend(self.hazards.iter().map(explain_hazard));
                reasons.extend(self.listed_mistake.clone());
                if self.trial == TrialResult::Undone {
                    reasons.push(sentence("oncall-mistake-why"));
                }
            }
            CommandRating::Correction => reasons.push(sentence("oncall-correction-why")),
            CommandRating::Precaution => reasons.push(sentence("oncall-precaution-why")),
            // The warning says more than the trial.
            CommandRating::Needless if self.has_warning => {}
            CommandRating::Needless => reasons.push(sentence("oncall-needless-why")),
            CommandRating::Unknown | CommandRating::Useful | CommandRating::Refused => {}
        }
        reasons
    }
}

fn is_recovery(request: &Request) -> bool {
    matches!(request, Request::Command(Command::Pd(PdCommand::RemoveFailedStores { .. })))
}

fn has_request(step: &Step, request: &Request) -> bool {
    let listed = with_file_contents(step.lines.iter().map(|line| &line.request));
    listed.iter().any(|listed| is_covered_by(request, listed))
}

/// The text of a `mistake`. An author may have given it only a title.
fn explanation_of(mistake: &Step) -> Text {
    if mistake.text.is_empty() { mistake.title.clone() } else { mistake.text.clone() }
}

fn explain_hazard(hazard: &Hazard) -> Text {
    Text::from_fn(|lang| match hazard {
        Hazard::TriedGivenUp(stores) => text!(lang, "oncall-tried-given-up", stores = List(stores)),
        Hazard::RemovedReplicas(regions) => {
            text!(lang, "oncall-removed-replicas", count = regions.len())
        }
    })
}
