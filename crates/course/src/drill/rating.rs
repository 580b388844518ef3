//! Rates one of the student's commands by its consequences: those that the judge has seen, and
//! those that its trial shows, which `review` carries out. Only a run that passes gets any praise.
//!
//! A [`Harm`] breaks a rule of the exercise. A [`Hazard`] is dangerous, but need not fail the run.
//! A *loss* is a hazard that destroys data.

use std::cell::LazyCell;

use commands::NodeNames;
use scenario::story::Exercise;
use scenario::{
    ClusterTarget, ConsoleOutcome, Harm, Hazard, Request, RequestOrigin, Run, RunInput, Step, Text,
    changes_cluster,
};
use sim::sorted::SortedSet;
use sim::{Command, Millis, PdCommand, RegionId, StoreId};
use text::{Lang, text};

use super::matching::{is_covered_by, with_file_contents};
use super::precedent::{Precedent, solution_commands};
use crate::named_stores::stores_named_by;
use crate::verdict::{describe_goal, passes, warnings};

/// The debrief's verdict on a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandRating {
    /// Its trials are not done yet, or took too long.
    Undecided,
    /// The run fails, so nothing shows whether it would have helped. Nothing is blamed on it.
    Unrated,
    /// The run passes, and ends worse without it.
    Useful,
    /// The run also passes without it, but a known solution has it, and it did no harm.
    Precaution,
    /// The run also passes without it. That does not make it harmless.
    Needless,
    /// It undid a goal, had to be undone, is one of the exercise's `mistake`s, or has a [`Hazard`].
    Mistake,
    /// The run passes, and needed it only to undo a mistake.
    Correction,
    /// It caused a harm, or destroyed data.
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
    /// It is not tried, because the judge blames a harm on it.
    CausedHarm,
    /// It is not tried, because it changed nothing.
    Refused,
    /// Nothing can show that it was needed, because the run fails with it too.
    RunFailed,
}

/// One of the student's commands, with the facts from which its rating follows.
pub(super) struct StudentCommand {
    /// The command's index in the record's inputs.
    pub(super) input_index: usize,
    /// The stores that it names.
    pub(super) stores: Vec<StoreId>,
    pub(super) trial: TrialResult,
    /// Whether a trial has ended worse without it.
    pub(super) was_needed: bool,
    pub(super) is_in_a_solution: bool,
    pub(super) has_warning: bool,
    /// For each goal, whether it was met before the command.
    pub(super) goals_met: Vec<bool>,
    /// The indices of the goals that it undid, and that the run never restored.
    pub(super) undone_goals: Vec<usize>,
    /// The same command in a solution, if the student had come as far as that solution.
    precedent: Option<Precedent>,
    at: Millis,
    printed: String,
    /// Whether it counts as a precaution if its trial finds it spare and harmless.
    may_be_precaution: bool,
    /// Each harm that it caused, with the explanation.
    harms: Vec<(Harm, Text)>,
    hazards: Vec<Hazard>,
    /// The names by which the explanations of its hazards call the stores.
    names: NodeNames,
    /// The author's explanation, if a `mistake` step lists this command and no solution does.
    listed_mistake: Option<Text>,
}

impl StudentCommand {
    /// The student's commands in `run`.
    pub(super) fn list(run: &Run) -> Vec<StudentCommand> {
        let scenario = run.scenario();
        let Some(attempt) = run.attempt(0) else { return Vec::new() };
        let is_passed = passes(run);
        // Each harm that a command caused, with that command's index in `run.issued()`.
        let harms = attempt.harms.iter();
        let blamed_harms: Vec<_> =
            harms.filter_map(|harm| Some((run.blame(0, harm)?.request_index, harm))).collect();
        let warnings = warnings(run);
        let names = run.node_names(ClusterTarget::One(0));
        let requests = with_file_contents(run.issued().iter().map(|issued| &issued.request));
        let precedents = LazyCell::new(|| solution_commands(scenario));

        // Typed commands are executed at once, so both lists have them in the same order.
        let inputs = run.record().inputs.iter().enumerate().filter(|(_, input)| {
            matches!(input.action, RunInput::Issue { request: Request::Command(_), .. })
        });
        let typed = run.issued().iter().enumerate().filter(|(_, issued)| {
            issued.origin == RequestOrigin::Console && matches!(issued.request, Request::Command(_))
        });

        let mut commands: Vec<StudentCommand> = Vec::new();
        let mut accepted: Vec<&Request> = Vec::new();
        for ((input_index, _), (request_index, issued)) in inputs.zip(typed) {
            let request = &requests[request_index];
            let is_accepted = issued.outcomes[0] == Some(ConsoleOutcome::Done);
            let hazards = run.hazards(0, request_index);
            let mut harms = Vec::new();
            for (_, harm) in blamed_harms.iter().filter(|(index, _)| *index == request_index) {
                harms.push(((*harm).clone(), explain_harm(run, harm, &names)));
            }

            let mut steps = scenario.steps.iter().filter(|step| has_request(step, request));
            let is_in_a_solution = steps.clone().any(Step::is_solution);
            // A `mistake` step says what a command does to the exercise's cluster. That need not be
            // true of a cluster that the student has damaged since.
            let may_be_mistake = is_accepted
                && changes_cluster(request)
                && !is_in_a_solution
                && !commands.iter().any(StudentCommand::is_harmful);
            let mistake = if may_be_mistake { steps.find(|step| step.is_mistake()) } else { None };

            // A solution gives each command once, so a repetition is no part of it.
            let follows_solution = is_in_a_solution && !accepted.contains(&request);
            let goals_met = run.goals_met_before(0, request_index);
            let mut precedent = None;
            // Playing the solutions is slow, so it is done only if the command could be blamed.
            if follows_solution && (!is_passed || !hazards.is_empty()) {
                precedent = precedents.iter().find(|known| known.covers(request, goals_met));
            }

            let trial = if !harms.is_empty() {
                TrialResult::CausedHarm
            } else if !is_accepted {
                TrialResult::Refused
            } else if !is_passed {
                TrialResult::RunFailed
            } else {
                TrialResult::Pending
            };
            let resolved = run.resolved_command(0, request_index);
            let stores =
                resolved.map(|command| stores_named_by(command, &run.clusters()[0].cluster));
            commands.push(StudentCommand {
                input_index,
                names: names.clone(),
                stores: stores.unwrap_or_default(),
                trial,
                was_needed: false,
                is_in_a_solution,
                has_warning: warnings
                    .iter()
                    .any(|warning| warning.request_index == Some(request_index)),
                goals_met: goals_met.to_vec(),
                undone_goals: run.goals_broken_by(0, request_index),
                precedent: precedent.cloned(),
                at: issued.at,
                printed: run.command_text(&issued.request),
                // A spare recovery may have blocked the needed one until it timed out. Its trial
                // cannot show that delay, because the later commands keep their times.
                may_be_precaution: follows_solution
                    && changes_cluster(request)
                    && !is_recovery(request),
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

    /// The command with its rating so far. `are_trials_over` says whether no further result will
    /// come.
    pub(super) fn to_reviewed(
        &self,
        exercise: &Exercise,
        are_trials_over: bool,
    ) -> ReviewedCommand {
        let rating = self.rating(are_trials_over);
        ReviewedCommand {
            at: self.at,
            command: self.printed.clone(),
            rating,
            reasons: self.reasons(rating, exercise),
            has_warning: self.has_warning,
        }
    }

    /// Whether a solution gives this command too, and had also met each goal that the student has
    /// undone with it. The solution then gives up those goals as well, for a while.
    fn is_excused_by_precedent(&self) -> bool {
        let Some(precedent) = &self.precedent else { return false };
        self.undone_goals.iter().all(|goal| precedent.goals_met[*goal])
    }

    /// The explanations of the harms that count against the command.
    fn counted_harms(&self) -> impl Iterator<Item = &Text> {
        let counted = self
            .harms
            .iter()
            .filter(|(harm, _)| harm.is_final() || !self.is_excused_by_precedent());
        counted.map(|(_, explanation)| explanation)
    }

    fn counted_hazards(&self) -> impl Iterator<Item = &Hazard> {
        self.hazards.iter().filter(|hazard| !self.is_excused(hazard))
    }

    fn is_excused(&self, hazard: &Hazard) -> bool {
        match hazard {
            // The judge has already excused the stores that a solution destroys.
            Hazard::TriedGivenUp(_) | Hazard::DestroyedReplicas(_) => false,
            Hazard::DestroyedLastCopy(_) | Hazard::DestroyedMajority(_) => {
                self.precedent.as_ref().is_some_and(|precedent| precedent.destroys_data)
            }
            // A solution's command is also excused out of order, if the replicas came back and no
            // trial has found that the run passes without it.
            Hazard::RemovedReplicas { is_restored, .. } => {
                let is_spare = matches!(self.trial, TrialResult::Spare { .. });
                self.is_excused_by_precedent()
                    || (*is_restored && self.is_in_a_solution && !is_spare)
            }
        }
    }

    fn is_harmful(&self) -> bool {
        self.counted_harms().next().is_some() || self.counted_hazards().any(Hazard::is_loss)
    }

    fn rating(&self, are_trials_over: bool) -> CommandRating {
        if self.is_harmful() {
            return CommandRating::Harmful;
        }
        // These are mistakes even if the command also helped, or failed.
        let undoes_goal = !self.undone_goals.is_empty() && !self.is_excused_by_precedent();
        if undoes_goal || self.counted_hazards().next().is_some() {
            return CommandRating::Mistake;
        }

        let is_listed = self.listed_mistake.is_some();
        match self.trial {
            TrialResult::Refused => CommandRating::Refused,
            TrialResult::Needed => CommandRating::Useful,
            TrialResult::Undoing => CommandRating::Correction,
            TrialResult::Undone => CommandRating::Mistake,
            TrialResult::Spare { .. } | TrialResult::RunFailed if is_listed => {
                CommandRating::Mistake
            }
            TrialResult::Spare { is_harmless: true } if self.may_be_precaution => {
                CommandRating::Precaution
            }
            TrialResult::Spare { .. } => CommandRating::Needless,
            TrialResult::Pending if is_listed && are_trials_over => CommandRating::Mistake,
            // A harm that gets here is excused by a precedent.
            TrialResult::RunFailed | TrialResult::CausedHarm if are_trials_over => {
                CommandRating::Unrated
            }
            TrialResult::Pending | TrialResult::RunFailed | TrialResult::CausedHarm => {
                CommandRating::Undecided
            }
        }
    }

    fn reasons(&self, rating: CommandRating, exercise: &Exercise) -> Vec<Text> {
        let sentence = |key: &'static str| Text::from_fn(|lang| lang.text(key).to_owned());
        let explain = |hazard| explain_hazard(hazard, &self.names);
        let mut reasons = Vec::new();
        match rating {
            CommandRating::Harmful => {
                reasons.extend(self.counted_harms().cloned());
                let losses = self.counted_hazards().filter(|hazard| hazard.is_loss());
                reasons.extend(losses.map(explain));
                reasons.extend(self.listed_mistake.clone());
            }
            CommandRating::Mistake => {
                reasons.extend(self.counted_hazards().map(explain));
                if !self.undone_goals.is_empty() {
                    reasons.push(explain_undone_goals(&self.undone_goals, exercise));
                }
                reasons.extend(self.listed_mistake.clone());
                if self.trial == TrialResult::Undone {
                    reasons.push(sentence("oncall-mistake-why"));
                }
            }
            CommandRating::Correction => reasons.push(sentence("oncall-correction-why")),
            CommandRating::Precaution => reasons.push(sentence("oncall-precaution-why")),
            // The warning says more than the trial.
            CommandRating::Needless if self.has_warning => {}
            CommandRating::Needless if self.was_needed => {
                reasons.push(sentence("oncall-needless-together-why"));
            }
            CommandRating::Needless => reasons.push(sentence("oncall-needless-why")),
            CommandRating::Undecided
            | CommandRating::Unrated
            | CommandRating::Useful
            | CommandRating::Refused => {}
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

/// Describes a harm below the command that caused it, which therefore need not be named. Only an
/// outage needs the judge's account of how the command led to it.
fn explain_harm(run: &Run, harm: &Harm, names: &NodeNames) -> Text {
    let is_outage = matches!(harm, Harm::Outage(_));
    Text::from_fn(
        |lang| if is_outage { run.explain_harm(0, harm, lang) } else { harm.text(names, lang) },
    )
}

fn explain_hazard(hazard: &Hazard, names: &NodeNames) -> Text {
    Text::from_fn(|lang| match hazard {
        Hazard::TriedGivenUp(stores) => {
            text!(lang, "oncall-tried-given-up", stores = names.stores_with_ids(stores))
        }
        Hazard::RemovedReplicas { regions, .. } => {
            text!(lang, "oncall-removed-replicas", count = regions.len())
        }
        Hazard::DestroyedReplicas(stores) => {
            Harm::DestroyedReplicas(stores.clone()).text(names, lang)
        }
        Hazard::DestroyedLastCopy(ids) => {
            text!(lang, "oncall-last-copy", count = ids.len(), regions = list_regions(ids, lang))
        }
        Hazard::DestroyedMajority(ids) => {
            text!(lang, "oncall-majority", count = ids.len(), regions = list_regions(ids, lang))
        }
    })
}

fn list_regions(ids: &SortedSet<RegionId>, lang: Lang) -> String {
    lang.list(&ids.iter().map(ToString::to_string).collect::<Vec<_>>())
}

fn explain_undone_goals(indices: &[usize], exercise: &Exercise) -> Text {
    Text::from_fn(|lang| {
        let goals: Vec<String> =
            indices.iter().map(|index| describe_goal(exercise, *index, lang)).collect();
        text!(lang, "oncall-undid-goals", count = goals.len(), goals = goals.join(" · "))
    })
}
