//! The short report, which fits one screen: what users have lost, the cause, and the next command,
//! each once. Start at [`summary`].
//!
//! Each *topic*, a finding with its consequences, gets one paragraph. Only evidence and background
//! are left to the full report: never a warning, a cure's cost or a problem with the files.

use sim::health::{Code, Health, Severity};
use text::{Lang, text};

use super::description::{describe, name_stores, store_evidence};
use super::lines::{
    BODY_INDENT, Line, LineStyle, Lines, NO_INDENT, add_next_step, add_opening, add_sample_diff,
    cure_flag, includes,
};
use super::next_step::{NextStep, cure_condition, cure_purpose, with_cost};
use crate::Report;
use crate::findings::evidence::StoreEvidence;
use crate::findings::{Cure, Finding, Prognosis};
use crate::recovery::warning::PlanWarning;
use crate::words::{join_sentences, sentence};

/// A finding with those that need no paragraph of their own, because they follow from it.
struct Topic<'a> {
    finding: &'a Finding,
    consequences: Vec<&'a Finding>,
}

/// The short report while it is written, with what it has said so far.
struct Summary<'a> {
    report: &'a Report<'a>,
    lang: Lang,
    next: Option<NextStep<'a>>,
    lines: Lines,
    said_evidence: Vec<&'a StoreEvidence>,
    said_remarks: Vec<String>,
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
    if !report.snapshot.stores.is_empty() {
        counts.push(text!(lang, "report-read-stores", count = report.snapshot.stores.len()));
    }
    add_opening(&mut summary.lines, report, counts);

    // The cures of the topic that the next step is for stand below that step.
    let (topics, minor): (Vec<_>, Vec<_>) =
        group_by_cause(report).into_iter().partition(|topic| topic.needs_paragraph(report));
    let next_code = next.and_then(NextStep::finding).map(|finding| finding.code);
    let is_next = |topic: &&Topic<'_>| topic.findings().any(|found| Some(found.code) == next_code);
    for topic in &topics {
        summary.add_paragraph(topic);
        if !is_next(&topic) {
            summary.add_cures(topic);
        }
    }
    add_sample_diff(&mut summary.lines, report);

    if let Some(next) = next {
        let label = match next_code {
            Some(code) if topics.len() > 1 => text!(lang, "next-for", code = code.name()),
            Some(_) | None => text!(lang, "next"),
        };
        summary.lines.blank();
        add_next_step(&mut summary.lines, report, next, &label, NO_INDENT);
    }
    if let Some(topic) = topics.iter().find(is_next) {
        summary.add_cures(topic);
    }
    summary.shorten_log_paths();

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
        let mut remarks = self.causes(topic);

        let mut sentences = describe(finding, report, &self.said_evidence);
        self.said_evidence.extend(store_evidence(finding));
        if sentences.is_empty() || self.needs_meaning(finding, !remarks.is_empty()) {
            sentences.push(finding.meaning.to_owned());
        }
        let opening = sentences.into_iter().reduce(|text, next| join_sentences(&text, &next, lang));
        let opening = sentence(&opening.unwrap_or_default(), lang);
        let opening = format!("{} {opening}", self.tag(finding));
        self.lines.blank();
        self.lines.add(NO_INDENT, LineStyle::Prose, opening);

        if self.needs_outlook(finding) {
            remarks.push(finding.outlook(lang).to_owned());
        }
        remarks.extend(finding.fix.clone());
        for remark in remarks {
            if !self.said_remarks.contains(&remark) {
                self.lines.add(BODY_INDENT, LineStyle::Prose, sentence(&remark, lang));
                self.said_remarks.push(remark);
            }
        }

        if !topic.consequences.is_empty() {
            let findings = self.tags(topic.consequences.iter().copied());
            let line = text!(lang, "summary-consequences", findings);
            self.lines.add(BODY_INDENT, LineStyle::Prose, line);
        }
    }

    /// The causes of a topic's findings, with their warnings, but without general remarks.
    fn causes(&self, topic: &Topic<'_>) -> Vec<String> {
        let Report { snapshot, plan, lang, .. } = self.report;
        let mut causes = Vec::new();

        // The paragraph of a lost majority begins only with the stores that have caused it.
        for down in topic.consequences.iter().filter(|other| other.code == Code::StoreDown) {
            let mut others = down.stores.clone();
            others.retain(|id| !topic.finding.stores.contains(id));
            if !others.is_empty() {
                let stores = name_stores(&others, self.report);
                causes.push(text!(*lang, "summary-also-down", stores, count = others.len()));
            }
        }

        let unnamed_tables = PlanWarning::Unnamed(plan.unnamed_tables(snapshot)).text(*lang);
        let consequences =
            topic.consequences.iter().filter(|other| !only_waits(other, self.report));
        for cause in topic.finding.causes.iter().chain(consequences.flat_map(|other| &other.causes))
        {
            if *cause == unnamed_tables {
                // The two queries in it would fill a quarter of the screen.
                causes.push(text!(*lang, "summary-unnamed-tables"));
            } else if cause == lang.text("cause-may-serve") {
                causes.push(text!(*lang, "summary-may-serve"));
            } else if cause != lang.text("cause-store-limit") {
                causes.push(cause.clone());
            }
        }
        causes
    }

    /// Whether a finding's general meaning has to stand in for its cause, or for advice.
    fn needs_meaning(&self, finding: &Finding, has_cause: bool) -> bool {
        let is_note_beside_fault =
            finding.code.severity() == Severity::Note && self.report.faults().next().is_some();
        // The first line of the report says what a lost majority means.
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
            for (index, cure) in finding.cures.iter().enumerate() {
                if self.offered_cures.iter().any(|offered| includes(offered, cure)) {
                    continue;
                }
                self.offered_cures.push(cure);

                let flag = cure_flag(finding, index);
                let purpose = cure_purpose(cure, lang);
                let offer = if let Some(condition) = cure_condition(cure, lang) {
                    text!(lang, "summary-cure-if", condition, flag)
                } else if index > 0 {
                    text!(lang, "summary-other-cure", purpose, flag)
                } else if finding.is_cure_premature() {
                    text!(lang, "summary-later-cure", purpose, flag)
                } else if finding.code != topic.finding.code {
                    text!(lang, "summary-cure-for", code = finding.code.name(), purpose, flag)
                } else {
                    text!(lang, "summary-cure", purpose, flag)
                };
                let offer = sentence(&with_cost(&offer, cure, lang), lang);
                self.lines.add(BODY_INDENT, LineStyle::Prose, offer);
            }
        }
    }

    /// Calls each log by its base name in the lines so far, unless another log has that name too.
    fn shorten_log_paths(&mut self) {
        let paths = &self.report.snapshot.log_paths;
        for path in paths {
            let name = base_name(path);
            // Replacing a path that is a part of another would garble the longer one.
            let clashes = |other: &String| base_name(other) == name || other.contains(path);
            if paths.iter().any(|other| other != path && clashes(other)) {
                continue;
            }
            for line in self.lines.lines.iter_mut().filter(|line| line.style == LineStyle::Prose) {
                line.text = line.text.replace(path, name);
            }
        }
    }

    /// Adds the problems with the files, but for those that the first two lines have.
    fn add_problems(&mut self) {
        let Summary { report, lang, .. } = *self;
        let mut said = vec![lang.text("diagnosis-old")];
        if report.awaits_new_pd_leader() {
            said.push(lang.text("plan-new-leader"));
        }
        let problems = report.problems.iter().filter(|problem| !said.contains(&problem.as_str()));
        if problems.clone().next().is_some() {
            self.lines.add(NO_INDENT, LineStyle::Prose, lang.text("summary-problems"));
        }
        for problem in problems {
            self.lines.bullet(BODY_INDENT, problem);
        }
    }

    /// Names what only the full report has: the `minor` topics, and the commands for the subjects
    /// that were not checked.
    fn add_omissions(&mut self, minor: &[Topic<'_>]) {
        let Summary { report, lang, .. } = *self;
        if !minor.is_empty() {
            let findings = self.tags(minor.iter().flat_map(Topic::findings));
            self.lines.add(NO_INDENT, LineStyle::Prose, text!(lang, "summary-minor", findings));
        }

        let mut subjects = Vec::new();
        for unchecked in &report.unchecked {
            let subject = unchecked.short_text(lang);
            subjects.push(if unchecked.is_essential && report.health == Health::Unknown {
                text!(lang, "summary-needed", subject)
            } else {
                subject.to_owned()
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

fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}
