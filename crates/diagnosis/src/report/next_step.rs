//! The one thing that the operator should do next. The terminal and the page both show it.

use sim::health::{Code, Health};
use text::{Lang, text};

use super::UncheckedSubject;
use super::plan_report::advice;
use crate::Report;
use crate::cure::commands::PlannedCommand;
use crate::cure::cost::describe_cost;
use crate::cure::deploy::DeployTask;
use crate::findings::{Cure, Finding, Prognosis};

/// The most urgent thing to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextStep<'a> {
    /// Add the output that a verdict needs.
    AddOutput(UncheckedSubject),
    /// Give the finding time to end.
    Wait(&'a Finding),
    /// Begin the finding's first cure, all of which can be undone.
    Run(&'a Finding),
    /// Decide whether the finding's first cure applies. It cannot be undone, so none of its
    /// commands is shown unasked.
    Decide(&'a Finding),
}

impl<'a> NextStep<'a> {
    /// Chooses the step; `None` if the report has nothing to advise.
    pub fn from_report(report: &'a Report<'_>) -> Option<NextStep<'a>> {
        // The first line already says to wait for PD's new leader, and more output would not help.
        let is_pd_new = report.findings.iter().any(|finding| finding.code == Code::PdLeaderNew);
        if report.health == Health::Unknown && is_pd_new {
            return None;
        }
        let missing = report.unchecked.iter().find(|unchecked| unchecked.is_essential);
        let add_output = missing.copied().map(NextStep::AddOutput);

        // Stores are given up only if no other cure is left.
        let cures = report.first_cures();
        let harmless = cures.iter().find(|(_, cure)| cure.gives_up.is_empty());
        let cure = harmless.or(cures.first()).map(|(finding, _)| NextStep::from_cure(finding));

        let findings = || report.findings.iter().filter(|finding| !report.is_muted(finding));
        let is_passing = |finding: &&Finding| {
            matches!(finding.prognosis, Prognosis::ByItself | Prognosis::Usually)
        };
        let first_fault = report.faults().find(|finding| !report.is_muted(finding));
        let wait = first_fault.filter(is_passing).map(NextStep::Wait);

        // A note can have work left too, such as the checks after a recovery.
        let remaining_work = findings().find(|finding| !finding.cures.is_empty());
        let remaining_work = remaining_work.map(NextStep::from_cure);

        if report.health == Health::Unknown {
            // The cure of a pasted error names the file that tells most about it.
            let names_file = |step: &NextStep<'_>| {
                matches!(step.first_step(), Some(PlannedCommand::SaveOutput(_)))
            };
            return cure.filter(names_file).or(add_output).or(cure);
        }
        cure.or(add_output).or(wait).or(remaining_work)
    }

    /// The step that begins the first cure of a finding.
    fn from_cure(finding: &'a Finding) -> NextStep<'a> {
        let cure = &finding.cures[0];
        if finding.is_cure_premature() {
            NextStep::Wait(finding)
        } else if cure.loss().is_some() || !cure.gives_up.is_empty() {
            NextStep::Decide(finding)
        } else {
            NextStep::Run(finding)
        }
    }

    /// The finding that the step is for.
    pub fn finding(self) -> Option<&'a Finding> {
        match self {
            NextStep::AddOutput(_) => None,
            NextStep::Wait(finding) | NextStep::Run(finding) | NextStep::Decide(finding) => {
                Some(finding)
            }
        }
    }

    /// The step of a cure that may be shown with its command.
    fn first_step(self) -> Option<&'a PlannedCommand> {
        let NextStep::Run(finding) = self else { return None };
        finding.cures[0].steps.first()
    }

    /// The step in words, without the command of a cure.
    pub fn text(self, report: &Report<'_>) -> String {
        let lang = report.lang;
        match self {
            NextStep::AddOutput(missing) => {
                text!(lang, "plan-page-add-output", command = missing.command())
            }
            NextStep::Wait(finding) if finding.prognosis == Prognosis::ByItself => {
                text!(lang, "next-wait")
            }
            NextStep::Wait(finding) => finding.outlook(lang).to_owned(),
            NextStep::Run(finding) => {
                let step = &finding.cures[0].steps[0];
                start_advice(report, step).unwrap_or_else(|| step.instruction(lang))
            }
            NextStep::Decide(finding) => {
                let cure = &finding.cures[0];
                let mut advice = cure_purpose(cure, lang);
                if let Some(condition) = cure_condition(cure, lang) {
                    // The note on an irreversible step begins with an ordinary word.
                    if let (Lang::En, Some(first)) = (lang, advice.get_mut(..1)) {
                        first.make_ascii_lowercase();
                    }
                    advice = text!(lang, "next-only-if", condition, advice);
                }
                with_cost(&advice, cure, lang)
            }
        }
    }
}

/// The sentence that says which stores to start so that nothing is lost, if the `step` starts all
/// stores that a lost majority may need. A step with a caution keeps its own words.
fn start_advice(report: &Report<'_>, step: &PlannedCommand) -> Option<String> {
    let Some(DeployTask::Start(stores)) = step.task() else { return None };
    let sets = &report.plan.bring_back.sets;
    let can_all_start = sets.iter().flatten().all(|store| stores.contains(store));
    if sets.is_empty() || !can_all_start || caution(step).is_some() {
        return None;
    }
    // During a recovery, the advice on it describes only its stage.
    if advice::ongoing_recovery(report).is_some() {
        return None;
    }

    let advice = advice::headline(report)?;
    // With TiDB Operator no command starts a store, and the step's own words say what to do.
    if step.is_for_tidb_operator() {
        return Some(join_sentences(&advice, &step.note(report.lang), report.lang));
    }
    Some(advice)
}

/// The text key of a step's warning.
fn caution(step: &PlannedCommand) -> Option<&'static str> {
    if let PlannedCommand::Deploy(deployed) = step { deployed.caution } else { None }
}

/// Whether a step only leads up to the one that a cure is about.
pub(super) fn is_preparation(step: &PlannedCommand) -> bool {
    matches!(
        step,
        PlannedCommand::Check(_)
            | PlannedCommand::CheckMount
            | PlannedCommand::DescribeStores(_)
            | PlannedCommand::DescribeMember(_)
    ) || step.task() == Some(&DeployTask::CheckTopology)
}

/// The first sentence of a cure's condition. The rest is printed with the cure's steps.
pub(super) fn cure_condition(cure: &Cure, lang: Lang) -> Option<String> {
    Some(first_sentence(&cure.condition(lang)?).to_owned())
}

/// A cure in a few words: the purpose of its main step.
pub(super) fn cure_purpose(cure: &Cure, lang: Lang) -> String {
    let is_main = |step: &&PlannedCommand| step.loss() == cure.loss() && !is_preparation(step);
    let step = cure.steps.iter().find(is_main).unwrap_or(&cure.steps[0]);
    // The note on this step speaks of a command, which is not shown here.
    if matches!(step, PlannedCommand::SaveOutput(_)) {
        return text!(lang, "summary-save-more");
    }
    first_sentence(&step.note(lang)).to_owned()
}

/// The `opening` words on a cure, followed by what it loses for good, or else by its warning.
pub(super) fn with_cost(opening: &str, cure: &Cure, lang: Lang) -> String {
    let warning = || cure.steps.iter().find_map(caution).map(|key| lang.text(key).to_owned());
    let Some(mut cost) = describe_cost(&cure.steps, lang).or_else(warning) else {
        return opening.to_owned();
    };
    if cure.steps.iter().any(PlannedCommand::is_recovery) {
        cost = join_sentences(&cost, lang.text("summary-plan"), lang);
    }
    join_sentences(opening, &cost, lang)
}

fn first_sentence(text: &str) -> &str {
    let end = [". ", "。"].into_iter().filter_map(|stop| text.find(stop)).min();
    &text[..end.unwrap_or(text.len())]
}

fn join_sentences(first: &str, next: &str, lang: Lang) -> String {
    text!(lang, "step-with-caution", note = first, caution = next)
}
