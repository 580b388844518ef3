//! The short report, which fits one screen: what users have lost, the cause, and the next command,
//! each once. Start at [`summary`].
//!
//! Each *topic*, a finding with its consequences, gets one paragraph. Only evidence and background
//! are left to the full report: never a warning, a cure's cost or a problem with the files.

use cluster_snapshot::Problem;
use sim::health::{Code, Health, Severity};
use sim::store::StoreStatus;
use text::{Lang, text};

use super::description::{describe, name_stores, store_evidence};
use super::lines::{
    BODY_INDENT, Line, LineStyle, Lines, NO_INDENT, add_next_step, add_opening, add_sample_diff,
    add_second_start, cure_flag, includes,
};
use super::next_step::{NextStep, distinct_purpose, with_cost};
use super::{Report, ReportProblem, replica_stages};
use crate::cure::safeguards::Cure;
use crate::findings::evidence::StoreEvidence;
use crate::findings::{Cause, Finding, Prognosis};
use crate::words::{Wording, join_sentences, sentence};

/// A finding with those that need no paragraph of their own, because they follow from it.
struct Topic<'a> {
    finding: &'a Finding,
    consequences: Vec<&'a Finding>,
}

/// Something that several paragraphs may have to say, and only the first one does.
#[derive(PartialEq)]
enum Remark<'a> {
    Cause(&'a Cause),
    /// A prognosis, by the key of its text.
    Outlook(&'static str),
    /// The release that fixes a bug, by the bug's incident.
    Fix(Option<&'static str>),
}

/// The short report while it is written, with what it has said so far.
struct Summary<'a> {
    report: &'a Report<'a>,
    lang: Lang,
    next: Option<NextStep<'a>>,
    lines: Lines,
    said_evidence: Vec<StoreEvidence>,
    said_remarks: Vec<Remark<'a>>,
    offered_cures: Vec<&'a Cure>,
}

/// The short report.
pub fn summary(report: &Report<'_>) -> Vec<Line> {
    let lang = report.lang;
    let next = NextStep::from_report(report);
    let mut summary = Summary {
        report,
        lang,
        next,
        lines: Lines::default(),
        said_evidence: Vec::new(),
        said_remarks: Vec::new(),
        offered_cures: Vec::new(),
    };
    if let Some(next @ (NextStep::Run(finding) | NextStep::Decide(finding))) = next {
        let offered = &mut summary.offered_cures;
        offered.push(&finding.cures[0]);
        offered.extend(next.cure(report).map(|(owner, index)| &owner.cures[index]));
        offered.extend(next.second_start(report).map(|(other, _)| &other.cures[0]));
    }

    let mut counts = Vec::new();
    let stores = report.snapshot.stores.values();
    if let count @ 1.. = stores.filter(|store| store.status != Some(StoreStatus::Tombstone)).count()
    {
        counts.push(text!(lang, "report-read-stores", count));
    }
    add_opening(&mut summary.lines, report, counts);

    // Each command stands directly below the paragraph that it is for, and above its alternatives.
    let (topics, minor): (Vec<_>, Vec<_>) =
        group_by_cause(report).into_iter().partition(|topic| topic.needs_paragraph(report));
    let next_finding = next.and_then(NextStep::finding);
    let second_start = next.and_then(|next| next.second_start(report));
    let is_next = |topic: &Topic<'_>| next_finding.is_some_and(|finding| topic.has(finding));
    for topic in &topics {
        summary.add_paragraph(topic);
        if is_next(topic) {
            summary.add_progress_and_next_step(topics.len());
        }
        if let Some(start) = second_start.filter(|(finding, _)| topic.has(finding)) {
            add_second_start(&mut summary.lines, report, start, NO_INDENT);
        }
        summary.add_cures(topic);
    }
    if !topics.iter().any(is_next) {
        summary.add_progress_and_next_step(topics.len());
    }

    summary.lines.blank();
    summary.add_problems();
    summary.add_omissions(&minor);
    summary.lines.lines
}

/// Groups the findings into topics, in the order of the report.
fn group_by_cause<'a>(report: &'a Report<'_>) -> Vec<Topic<'a>> {
    let mut topics: Vec<Topic<'a>> = Vec::new();
    for finding in &report.findings {
        let is_cause = |other: &Finding| {
            // The stores that have cost Regions their majority are one fault with that loss.
            let is_same_outage = finding.code == Code::StoreDown
                && other.code == Code::NoMajority
                && finding.stores.iter().any(|store| other.stores.contains(store));
            finding.follows_from == Some(other.code) || is_same_outage
        };
        match topics.iter_mut().find(|topic| topic.findings().any(is_cause)) {
            Some(topic) => topic.consequences.push(finding),
            None => topics.push(Topic { finding, consequences: Vec::new() }),
        }
    }
    topics
}

impl<'a> Topic<'a> {
    fn findings(&self) -> impl Iterator<Item = &'a Finding> {
        std::iter::once(self.finding).chain(self.consequences.iter().copied())
    }

    /// The causes of its findings, with their warnings, but without background.
    fn causes(&self, report: &Report<'_>) -> Vec<&'a Cause> {
        let consequences =
            self.consequences.iter().copied().filter(|other| !only_waits(other, report));
        let causes = consequences.flat_map(|other| &other.causes);
        self.finding.causes.iter().chain(causes).filter(|cause| !cause.is_background()).collect()
    }

    fn has(&self, finding: &Finding) -> bool {
        self.findings().any(|other| other.code == finding.code)
    }

    /// Whether the topic gets a paragraph, and not only its code in the last lines. Beside a fault,
    /// a note gets one only if it has work left or a warning.
    fn needs_paragraph(&self, report: &Report<'_>) -> bool {
        let Finding { code, cures, causes, .. } = self.finding;
        let all_wait = self.findings().all(|finding| only_waits(finding, report));
        if report.health == Health::Unavailable && all_wait {
            return false;
        }
        let is_routine = [Code::OperatorRunning, Code::PastErrors].contains(code);
        code.severity() > Severity::Note
            || !cures.is_empty()
            || !causes.is_empty()
            || has_warning_in_meaning(*code)
            || (report.faults().next().is_none() && !is_routine)
    }
}

/// Whether a finding is about replicas that PD repairs once another finding is cured, or a recovery
/// has ended. Its causes only name that obstacle again.
fn only_waits(finding: &Finding, report: &Report<'_>) -> bool {
    use Code::{DeadPeer, FewReplicas, RuleUnmet, StoreOffline, TiflashMissing};
    let is_recovery =
        |other: &Finding| matches!(other.code, Code::RecoveryHangs | Code::RecoveryRunning);
    [DeadPeer, FewReplicas, RuleUnmet, StoreOffline, TiflashMissing].contains(&finding.code)
        && (finding.prognosis == Prognosis::WithOthers || report.findings.iter().any(is_recovery))
        && finding.cures.is_empty()
}

/// Whether the meaning of a code warns of harm, and so is never left out.
fn has_warning_in_meaning(code: Code) -> bool {
    use Code::{GivenUpStoreRuns, OfflineAtRisk, PdLeaderNew, RecoveryRunning};
    [GivenUpStoreRuns, OfflineAtRisk, PdLeaderNew, RecoveryRunning].contains(&code)
}

impl<'a> Summary<'a> {
    /// Adds a topic's paragraph: what the files show, why that is so, and what follows from it.
    fn add_paragraph(&mut self, topic: &Topic<'a>) {
        let Summary { report, lang, .. } = *self;
        let finding = topic.finding;
        let wording = Wording::brief(report.snapshot, lang);
        let causes = topic.causes(report);
        let mut sentences = describe(finding, report, &self.said_evidence);
        self.said_evidence.extend(store_evidence(finding));
        if sentences.is_empty() || self.needs_meaning(finding, !causes.is_empty()) {
            sentences.push(finding.meaning.to_owned());
        }
        let opening = sentences.into_iter().reduce(|text, next| join_sentences(&text, &next, lang));
        let opening = sentence(&opening.unwrap_or_default(), lang);
        let opening = format!("{} {opening}", self.tag(finding));
        self.lines.blank();
        self.lines.add(NO_INDENT, LineStyle::Prose, opening);

        self.add_other_silent_stores(topic);
        // During an outage, the stage at which a TiFlash replica waits is a detail.
        if report.health != Health::Unavailable {
            for finding in topic.findings() {
                for sentence in replica_stages::brief_sentences(finding, &causes, wording) {
                    self.add_sentence(&sentence);
                }
            }
        }
        for cause in causes {
            self.add_remark(Remark::Cause(cause), &cause.text(wording));
        }
        // After a lost majority, nobody needs to be told that PD cannot rebuild.
        let outlook = topic.findings().find_map(|other| other.rebuild.as_ref());
        if let Some(outlook) = outlook.filter(|_| finding.code != Code::NoMajority) {
            self.add_sentence(&outlook.text(wording));
            self.said_remarks.extend(outlook.causes().iter().map(Remark::Cause));
        }
        if self.needs_outlook(finding) {
            self.add_remark(Remark::Outlook(finding.outlook_key()), finding.outlook(lang));
        }
        if let Some(fix) = &finding.fix {
            self.add_remark(Remark::Fix(finding.incident), fix);
        }
        if !topic.consequences.is_empty() {
            let findings = self.tags(topic.consequences.iter().copied());
            let line = text!(lang, "summary-consequences", findings);
            self.lines.add(BODY_INDENT, LineStyle::Prose, line);
        }
    }

    fn add_sentence(&mut self, text: &str) {
        self.lines.add(BODY_INDENT, LineStyle::Prose, sentence(text, self.lang));
    }

    /// Adds the `text` of a remark, unless the remark was made already.
    fn add_remark(&mut self, remark: Remark<'a>, text: &str) {
        if !self.said_remarks.contains(&remark) {
            self.said_remarks.push(remark);
            self.add_sentence(text);
        }
    }

    /// The paragraph of a lost majority begins only with the stores that have caused it. This names
    /// the other silent ones.
    fn add_other_silent_stores(&mut self, topic: &Topic<'_>) {
        for down in topic.consequences.iter().filter(|other| other.code == Code::StoreDown) {
            let mut others = down.stores.clone();
            others.retain(|id| !topic.finding.stores.contains(id));
            if !others.is_empty() {
                let stores = name_stores(&others, self.report);
                self.add_sentence(&text!(
                    self.lang,
                    "summary-also-down",
                    stores,
                    count = others.len()
                ));
            }
        }
    }

    /// Adds the progress since an earlier sample, and the next step, which may depend on it.
    fn add_progress_and_next_step(&mut self, topic_count: usize) {
        let Summary { report, lang, .. } = *self;
        add_sample_diff(&mut self.lines, report);
        let Some(next) = self.next else { return };
        let label = match next.finding() {
            Some(finding) if topic_count > 1 => text!(lang, "next-for", code = finding.code.name()),
            Some(_) | None => text!(lang, "next"),
        };
        self.lines.blank();
        add_next_step(&mut self.lines, report, next, &label, NO_INDENT);
    }

    /// Whether a finding's general meaning has to stand in for its cause, or for advice.
    fn needs_meaning(&self, finding: &Finding, has_cause: bool) -> bool {
        let is_note_beside_fault =
            finding.code.severity() == Severity::Note && self.report.faults().next().is_some();
        // The first line of the report says what a lost majority means.
        let has_cause =
            has_cause || finding.replica_stages.iter().any(|group| group.stuck().is_some());
        let lacks_cause = !has_cause && !is_note_beside_fault && finding.code != Code::NoMajority;
        let lacks_advice = finding.cures.is_empty() && self.next.is_none();
        lacks_cause || lacks_advice || has_warning_in_meaning(finding.code)
    }

    /// Whether a fault's outlook is its advice: to wait, or to look again.
    fn needs_outlook(&self, finding: &Finding) -> bool {
        if finding.code.severity() == Severity::Note || self.next == Some(NextStep::Wait(finding)) {
            return false;
        }
        let is_passing = matches!(finding.prognosis, Prognosis::ByItself | Prognosis::Usually);
        finding.is_cure_premature()
            || (finding.cures.is_empty() && (is_passing || self.next.is_none()))
    }

    /// Adds a line for each cure of a topic that was not offered yet: its condition or its purpose,
    /// the flag that prints it, and its cost.
    fn add_cures(&mut self, topic: &Topic<'a>) {
        let lang = self.lang;
        for finding in topic.findings() {
            // "Or instead" needs a cure above it. The first one may stand in another paragraph.
            let mut follows_cure =
                self.next.and_then(NextStep::finding).is_some_and(|next| topic.has(next));
            for (index, cure) in finding.cures.iter().enumerate() {
                if self.offered_cures.iter().any(|offered| includes(offered, cure)) {
                    continue;
                }
                self.offered_cures.push(cure);

                let flag = cure_flag(finding, index);
                let purpose = distinct_purpose(cure, &finding.cures[..index], lang);
                let offer = if let Some(condition) = cure.brief_condition(lang) {
                    text!(lang, "summary-cure-if", condition, flag)
                } else if index > 0 && follows_cure {
                    text!(lang, "summary-other-cure", purpose, flag)
                } else if finding.is_cure_premature() {
                    text!(lang, "summary-later-cure", purpose, flag)
                } else if finding.code != topic.finding.code {
                    text!(lang, "summary-cure-for", code = finding.code.name(), purpose, flag)
                } else {
                    text!(lang, "summary-cure", purpose, flag)
                };
                self.add_sentence(&with_cost(&offer, cure, lang));
                follows_cure = true;
            }
        }
    }

    /// Adds the problems with the files, but for those that the opening or a paragraph has.
    fn add_problems(&mut self) {
        let Summary { report, lang, .. } = *self;
        let is_said = |problem: &ReportProblem| {
            let is_new_leader =
                matches!(problem, ReportProblem::InFiles(Problem::NewLeader { .. }));
            *problem == ReportProblem::Old || is_new_leader
        };
        let problems = report.problems.iter().filter(|problem| !is_said(problem));
        if problems.clone().next().is_some() {
            self.lines.add(NO_INDENT, LineStyle::Prose, lang.text("summary-problems"));
        }
        for problem in problems {
            self.lines.bullet(BODY_INDENT, &problem.text(lang));
        }
    }

    /// Names what only the full report has: the `minor` topics, and the commands for the subjects
    /// that were not checked.
    fn add_omissions(&mut self, minor: &[Topic<'_>]) {
        let Summary { report, lang, .. } = *self;
        if !minor.is_empty() {
            // A single finding has room for its name. Several names would not fit the screen.
            let all: Vec<&Finding> = minor.iter().flat_map(Topic::findings).collect();
            let line = if let [only] = all[..] {
                let findings = format!("{} {}", lang.text(only.code.name_key()), self.tag(only));
                text!(lang, "summary-minor", findings)
            } else {
                text!(lang, "summary-minor-codes", findings = self.tags(all.into_iter()))
            };
            self.lines.add(NO_INDENT, LineStyle::Prose, line);
        }

        let mut subjects = Vec::new();
        for unchecked in &report.unchecked {
            let subject = unchecked.short_text(report.snapshot, lang);
            subjects.push(if unchecked.is_essential && report.health == Health::Unknown {
                text!(lang, "summary-needed", subject)
            } else {
                subject
            });
        }
        if subjects.is_empty() {
            return self.lines.add(NO_INDENT, LineStyle::Prose, lang.text("summary-full"));
        }
        let subjects = lang.list(&subjects);
        self.lines.add(NO_INDENT, LineStyle::Prose, text!(lang, "summary-unchecked", subjects));
        self.lines.add(NO_INDENT, LineStyle::Prose, lang.text("summary-full-and-missing"));
    }

    /// A finding's code in brackets, with a mark if it is muted.
    fn tag(&self, finding: &Finding) -> String {
        let code = finding.code.name();
        if self.report.is_muted(finding) {
            text!(self.lang, "summary-muted", code)
        } else {
            format!("[{code}]")
        }
    }

    fn tags<'f>(&self, findings: impl Iterator<Item = &'f Finding>) -> String {
        self.lang.list(&findings.map(|finding| self.tag(finding)).collect::<Vec<_>>())
    }
}
