//! The one thing that the operator should do next. The terminal and the page both show it.

use sim::health::{Code, Health, Severity};
use text::{Lang, short_list, text};

use super::Report;
use super::plan_report::advice;
use crate::cure::commands::PlannedCommand;
use crate::cure::cost::describe_cost;
use crate::cure::deploy::DeployTask;
use crate::cure::drafts::CureKind;
use crate::cure::input_steps::await_reports_step;
use crate::cure::safeguards::Cure;
use crate::cure::traits::PermanentLoss;
use crate::findings::{CodeTraits, Finding, Prognosis};
use crate::words::join_sentences;

/// The most urgent thing to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextStep<'a> {
    /// Add the output that a verdict needs.
    AddOutput,
    /// Give the files again that could not be read whole.
    ReplaceFiles,
    /// Give a newer or whole copy of the logs that end without a stop.
    CopyLogs,
    /// Save the files again when PD has heard from all stores and Regions.
    AwaitReports,
    /// Ask TiUP and PD again, because their answers contradict each other.
    SettleDispute,
    /// Give the finding time to end.
    Wait(&'a Finding),
    /// Begin the finding's first cure, all of which can be undone.
    Run(&'a Finding),
    /// Decide whether the finding's [cure](NextStep::cure) applies. It cannot be undone, so none
    /// of its commands is shown unasked.
    Decide(&'a Finding),
}

impl<'a> NextStep<'a> {
    /// Chooses the step; `None` if the report has nothing to advise.
    pub fn from_report(report: &'a Report<'_>) -> Option<NextStep<'a>> {
        // The first line already says to wait for PD's new leader, and more output would not help.
        if report.awaits_new_pd_leader() {
            return None;
        }
        // More files would not end the contradiction, and PD may be unable to give any.
        if report.health == Health::Unknown && report.is_pd_disputed() {
            return Some(NextStep::SettleDispute);
        }
        let add_output = NextStep::for_missing_input(report);

        // The step is for the gravest fault. But giving up stores waits for any cure that may spare
        // them, or says how to go about it.
        let cures = report.first_cures();
        let may_spare_stores = |(finding, cure): &&(&Finding, &Cure)| {
            let is_relevant = finding.code.severity() == Severity::Unavailable
                || finding.code == Code::RecoveryFailed
                || CodeTraits::from_code(finding.code).cure_restores
                || cure.steps.iter().any(saves_output)
                || cure.steps == [await_reports_step()];
            is_relevant && cure.gives_up.is_empty()
        };
        let most_urgent = match cures.first() {
            Some((_, cure)) if !cure.gives_up.is_empty() => {
                cures.iter().find(may_spare_stores).or(cures.first())
            }
            first => first,
        };
        let cure = most_urgent.map(|(finding, _)| NextStep::from_cure(finding, report));

        let findings = || report.findings.iter().filter(|finding| !report.is_muted(finding));
        let is_passing = |finding: &&Finding| {
            matches!(finding.prognosis, Prognosis::ByItself | Prognosis::Usually)
        };
        let first_fault = report.faults().find(|finding| !report.is_muted(finding));
        let wait = first_fault.filter(is_passing).map(NextStep::Wait);

        // A note can have work left too, such as the checks after a recovery.
        let remaining_work = findings().find(|finding| finding.recommended_cure().is_some());
        let remaining_work = remaining_work.map(|finding| NextStep::from_cure(finding, report));

        if report.health == Health::Unknown {
            // The cure of a pasted error names the file that tells most about it.
            let names_file = most_urgent.is_some_and(|(_, cure)| {
                cure.loss().is_none() && cure.steps.iter().any(saves_output)
            });
            return if names_file { cure } else { add_output.or(cure) };
        }
        cure.or(add_output).or(wait).or(remaining_work)
    }

    /// The step that completes the input, if a verdict needs more of it.
    fn for_missing_input(report: &Report<'_>) -> Option<NextStep<'a>> {
        if report.missing_input.has_unread_archive {
            Some(NextStep::ReplaceFiles)
        } else if !report.missing_commands().is_empty() {
            Some(NextStep::AddOutput)
        } else if report.health == Health::Unknown && !report.damaged_files().is_empty() {
            Some(NextStep::ReplaceFiles)
        } else if report.missing_input.awaits_reports {
            Some(NextStep::AwaitReports)
        } else if !report.logs_without_stop.is_empty() {
            Some(NextStep::CopyLogs)
        } else {
            None
        }
    }

    /// The step that begins the first cure of a finding.
    fn from_cure(finding: &'a Finding, report: &'a Report<'_>) -> NextStep<'a> {
        let (owner, index) = cure_with_steps(finding, report);
        let cure = &owner.cures[index];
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
            NextStep::AddOutput
            | NextStep::ReplaceFiles
            | NextStep::CopyLogs
            | NextStep::AwaitReports
            | NextStep::SettleDispute => None,
            NextStep::Wait(finding) | NextStep::Run(finding) | NextStep::Decide(finding) => {
                Some(finding)
            }
        }
    }

    /// The cure that the step leads to, as its finding and its index among that finding's cures.
    pub fn cure(self, report: &'a Report<'_>) -> Option<(&'a Finding, usize)> {
        let finding = self.finding().filter(|finding| !finding.cures.is_empty())?;
        Some(cure_with_steps(finding, report))
    }

    /// If the step starts stores while members of PD are down too, or the reverse: the finding
    /// whose first cure starts the others, and its step that does.
    pub(super) fn second_start(
        self,
        report: &'a Report<'_>,
    ) -> Option<(&'a Finding, &'a PlannedCommand)> {
        let NextStep::Run(finding) = self else { return None };
        let starts_pd = |step: &PlannedCommand| matches!(step.task(), Some(DeployTask::StartPd(_)));
        let first = plain_start(&finding.cures[0])?;
        let cures = report.first_cures().into_iter();
        let mut starts = cures.filter_map(|(other, cure)| Some((other, plain_start(cure)?)));
        starts.find(|(_, step)| starts_pd(step) != starts_pd(first))
    }

    /// The step in words, without commands.
    pub fn text(self, report: &Report<'_>) -> String {
        let lang = report.lang;
        match self {
            NextStep::AddOutput => {
                text!(lang, "next-add-output", count = report.missing_commands().len())
            }
            NextStep::ReplaceFiles => replacement_advice(report),
            NextStep::SettleDispute => text!(lang, "next-settle-dispute"),
            NextStep::CopyLogs => {
                let mut files: Vec<_> =
                    report.logs_without_stop.iter().map(|log| &log.file).collect();
                files.dedup();
                text!(lang, "next-copy-logs", files = short_list(lang, &files))
            }
            NextStep::AwaitReports => await_reports_step().instruction(lang),
            NextStep::Wait(finding) if finding.prognosis == Prognosis::ByItself => {
                text!(lang, "next-wait")
            }
            NextStep::Wait(finding) => finding.outlook(lang).to_owned(),
            NextStep::Run(finding) => {
                let cure = &finding.cures[0];
                start_advice(report, cure).unwrap_or_else(|| cure.steps[0].instruction(lang))
            }
            NextStep::Decide(finding) => {
                let (owner, index) = cure_with_steps(finding, report);
                let cure = &owner.cures[index];
                let advice = match cure.brief_condition(lang) {
                    Some(condition) => {
                        let advice = decision(&finding.cures[0], lang);
                        text!(lang, "next-only-if", condition, advice)
                    }
                    None => cure_purpose(&finding.cures[0], lang),
                };
                with_cost(&advice, cure, lang)
            }
        }
    }
}

/// Says how to give the files again that could not be read. Another copy does not help an archive
/// that is whole, but past a limit or in an unknown form.
fn replacement_advice(report: &Report<'_>) -> String {
    let lang = report.lang;
    let problems = &report.snapshot.problems;
    let must_unpack =
        |file: &&str| problems.iter().any(|problem| problem.file_to_unpack() == Some(*file));
    let (archives, damaged): (Vec<_>, Vec<_>) =
        report.damaged_files().into_iter().partition(must_unpack);
    if archives.is_empty() {
        text!(lang, "next-replace-files", files = short_list(lang, &damaged))
    } else {
        text!(lang, "next-unpack", files = short_list(lang, &archives))
    }
}

/// The first cure of a finding, as a finding and an index. If it only says to run a recovery again,
/// this is the cure that has the recovery's steps and cost.
fn cure_with_steps<'a>(finding: &'a Finding, report: &'a Report<'_>) -> (&'a Finding, usize) {
    let repeats = |step: &PlannedCommand| matches!(step, PlannedCommand::RecoverAgain(_));
    if !finding.cures[0].steps.iter().all(repeats) {
        return (finding, 0);
    }
    let recovers = |cure: &Cure| cure.steps.iter().any(PlannedCommand::is_recovery);
    let mut owners = std::iter::once(finding).chain(&report.findings);
    let recovery = owners.find_map(|owner| Some((owner, owner.cures.iter().position(recovers)?)));
    recovery.unwrap_or((finding, 0))
}

/// The step that starts stores or members of PD, if a cure does nothing else but wait for them.
fn plain_start(cure: &Cure) -> Option<&PlannedCommand> {
    let is_start = |step: &&PlannedCommand| {
        matches!(step.task(), Some(DeployTask::Start(_) | DeployTask::StartPd(_)))
    };
    let does_more = cure.steps.iter().any(|step| !is_start(&step) && !step.is_wait());
    if does_more { None } else { cure.steps.iter().find(is_start) }
}

/// Whether a step starts a store of which PD has no record. An earlier recovery may have given that
/// store up, so the command is not shown unasked.
pub(super) fn starts_unknown_store(step: &PlannedCommand, report: &Report<'_>) -> bool {
    let Some(DeployTask::Start(stores)) = step.task() else { return false };
    stores.iter().any(|store| report.plan.may_return.contains(store))
}

/// The sentence that says which stores to start so that nothing is lost, if the `cure` starts all
/// stores that a lost majority may need. A step with a caution keeps its own words.
fn start_advice(report: &Report<'_>, cure: &Cure) -> Option<String> {
    // During a recovery, the advice on it describes only its stage.
    if cure.kind != CureKind::Start || advice::ongoing_recovery(report).is_some() {
        return None;
    }
    if cure.steps.iter().any(|step| starts_unknown_store(step, report)) {
        return advice::headline(report);
    }

    let step = plain_start(cure)?;
    let Some(DeployTask::Start(stores)) = step.task() else { return None };
    let sets = &report.plan.bring_back.sets;
    let can_all_start = sets.iter().flatten().all(|store| stores.contains(store));
    if sets.is_empty() || !can_all_start || caution(step).is_some() {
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

pub(super) fn saves_output(step: &PlannedCommand) -> bool {
    matches!(step, PlannedCommand::SaveOutput(_))
}

/// Whether a step only leads up to the one that a cure is about.
pub(super) fn is_preparation(step: &PlannedCommand) -> bool {
    matches!(
        step,
        PlannedCommand::Check(_)
            | PlannedCommand::CheckMount
            | PlannedCommand::ShowObsolete(_)
            | PlannedCommand::DescribeStores(_)
            | PlannedCommand::DescribeMember(_)
    ) || step.task() == Some(&DeployTask::CheckTopology)
}

/// The action of a cure that cannot be undone, as a clause that follows its condition.
fn decision(cure: &Cure, lang: Lang) -> String {
    match (cure.loss(), &cure.steps[0]) {
        (Some(PermanentLoss::Writes), _) => text!(lang, "decide-recover"),
        (Some(PermanentLoss::NodeData), _) => text!(lang, "decide-remove-nodes"),
        (Some(PermanentLoss::PdData), _) => text!(lang, "decide-rebuild-pd"),
        (Some(PermanentLoss::Tombstones), _) => text!(lang, "decide-erase-tombstones"),
        (Some(PermanentLoss::Membership), _) => text!(lang, "decide-delete-member"),
        (None, PlannedCommand::RecoverAgain(Some(release))) => {
            text!(lang, "decide-upgrade-and-recover", release = release.last_patch())
        }
        (None, PlannedCommand::RecoverAgain(None)) => text!(lang, "decide-recover-again"),
        (Some(PermanentLoss::Stores) | None, _) => text!(lang, "decide-give-up"),
    }
}

/// A cure in a few words: the purpose of its main step.
pub(super) fn cure_purpose(cure: &Cure, lang: Lang) -> String {
    distinct_purpose(cure, &[], lang)
}

/// The same for an alternative to `earlier` cures. It may begin like one of them, so its main step
/// is the first that they lack.
pub(super) fn distinct_purpose(cure: &Cure, earlier: &[Cure], lang: Lang) -> String {
    let is_main = |step: &&PlannedCommand| step.loss() == cure.loss() && !is_preparation(step);
    let is_new = |step: &&PlannedCommand| earlier.iter().all(|other| !other.steps.contains(step));
    let mut main_steps = cure.steps.iter().filter(is_main);
    let main = main_steps.clone().find(is_new).or(main_steps.next());
    main.unwrap_or(&cure.steps[0]).purpose(lang)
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
