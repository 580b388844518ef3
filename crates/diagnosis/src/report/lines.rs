//! The full diagnosis and the recovery plan as lines of text, for a terminal or a ticket. A *fault*
//! is a finding that is more than a note. A *cure* is a list of steps that ends a finding; one that
//! *gives up* stores removes them from the cluster for good.

use std::fmt;

use sim::health::{Code, Health, Severity};
use text::{Lang, rough_duration, short_list, text};
use unicode_width::UnicodeWidthStr;

use crate::cure::commands::{PlannedCommand, StepTool};
use crate::cure::cost::describe_cost;
use crate::cure::drafts::CureKind;
use crate::cure::listing::{ListedCommand, general_notes};
use crate::cure::safeguards::Cure;
use crate::cure::waits::StepWait;
use crate::findings::Finding;
use crate::report::next_step::{
    NextStep, cure_purpose, is_preparation, saves_output, starts_unknown_store, with_cost,
};
use crate::report::plan_report::{PlanReport, PlanSection, advice};
use crate::report::{Report, plan_report, replica_stages, survival};
use crate::words::{Wording, sentence};

/// The most steps of a cure that are printed. A longer one is left to `--script`: a part of it
/// could remove what the rest restores.
const MAX_PRINTED_STEPS: usize = 60;

/// How many stores the line of a finding names.
const MAX_NAMED_STORES: usize = 3;

/// Of more Regions than this, a finding names only the first.
const MAX_NAMED_REGIONS: usize = 5;

// The indentations of lines, in columns.
pub(crate) const NO_INDENT: usize = 0;
/// The body of a section.
pub(crate) const BODY_INDENT: usize = 2;
/// An item below a line of the body.
pub(crate) const ITEM_INDENT: usize = 4;
/// A command below a line of the body.
const COMMAND_INDENT: usize = 6;
/// A command below a numbered step, in line with the step's text.
const STEP_COMMAND_INDENT: usize = 7;
/// A command of the gate of a numbered step.
const CHECK_COMMAND_INDENT: usize = 9;

/// The space between the headings and the text of a table, in columns.
const COLUMN_GAP: usize = 2;

/// A line of text. Its [`fmt::Display`] has neither colors nor line breaks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Its indentation in columns.
    pub indent: usize,
    pub style: LineStyle,
    pub text: String,
}

/// How a line is printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineStyle {
    /// It stands out.
    Heading,
    /// It is wrapped to the width of the screen.
    Prose,
    /// It is prose with a heading in its indentation. The heading is empty after a section's first
    /// line.
    Beside { heading: String },
    /// It is there to be copied, and never wrapped.
    Command,
    /// It is a comment of the shell among commands.
    Comment,
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Line { indent, style, text } = self;
        let margin = " ".repeat(*indent);
        match style {
            LineStyle::Heading | LineStyle::Prose | LineStyle::Command => {
                write!(f, "{margin}{text}")
            }
            LineStyle::Beside { heading } => {
                write!(f, "{heading}{}{text}", &margin[heading.width()..])
            }
            LineStyle::Comment => write!(f, "{margin}# {text}"),
        }
    }
}

/// Which cures are printed with their steps. The others get a summary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PrintedCures {
    All,
    /// Those without an irreversible step.
    Reversible,
}

#[derive(Default)]
pub(crate) struct Lines {
    pub(crate) lines: Vec<Line>,
}

impl Lines {
    pub(crate) fn add(&mut self, indent: usize, style: LineStyle, text: impl Into<String>) {
        self.lines.push(Line { indent, style, text: text.into() });
    }

    pub(crate) fn blank(&mut self) {
        self.add(NO_INDENT, LineStyle::Prose, "");
    }

    fn heading(&mut self, text: impl Into<String>) {
        self.blank();
        self.add(NO_INDENT, LineStyle::Heading, text);
    }

    pub(crate) fn bullet(&mut self, indent: usize, text: &str) {
        self.add(indent, LineStyle::Prose, format!("- {text}"));
    }

    fn labeled(&mut self, label: &str, text: &str) {
        self.add(BODY_INDENT, LineStyle::Prose, format!("{label}: {text}"));
    }

    /// Adds a label with its only item on the same line, or with several items as bullets.
    fn list(&mut self, label: &str, items: &[String]) {
        match items {
            [] => {}
            [only] => self.labeled(label, only),
            _ => {
                self.add(BODY_INDENT, LineStyle::Prose, format!("{label}:"));
                for item in items {
                    self.bullet(ITEM_INDENT, item);
                }
            }
        }
    }
}

/// The full diagnosis: the verdict, the findings with their evidence, and what the files lack.
pub fn diagnosis(report: &Report<'_>) -> Vec<Line> {
    let mut lines = Lines::default();
    let counts = plan_report::input_summary(report.snapshot, &report.plan, report.lang);
    add_opening(&mut lines, report, counts);
    add_contents(&mut lines, report);
    if let Some(next) = NextStep::from_report(report) {
        let lang = report.lang;
        let label = match next.finding() {
            Some(finding) => text!(lang, "next-because", finding = finding.summary(lang)),
            None => text!(lang, "next"),
        };
        add_next_step(&mut lines, report, next, &label, BODY_INDENT);
        if let Some(start) = next.second_start(report) {
            add_second_start(&mut lines, report, start, BODY_INDENT);
        }
    }
    add_sample_diff(&mut lines, report);
    lines.lines.extend(findings(report, PrintedCures::Reversible));
    add_missing_input(&mut lines, report);
    lines.lines
}

/// Adds the first lines of a diagnosis: the verdict, the files' origin with these `counts` of their
/// content, and the warnings that hold for the whole cluster.
pub(super) fn add_opening(lines: &mut Lines, report: &Report<'_>, counts: Vec<String>) {
    lines.add(NO_INDENT, LineStyle::Heading, report.headline());
    if let Some(warning) = report.keep_data_warning() {
        lines.add(NO_INDENT, LineStyle::Heading, warning);
    }
    for warning in &report.leaderless {
        lines.add(NO_INDENT, LineStyle::Heading, warning);
    }
    let sources = [report.origin(), counts].concat();
    if !sources.is_empty() {
        lines.add(NO_INDENT, LineStyle::Prose, sources.join(" · "));
    }
    if let Some(warning) = report.needless_recovery_warning() {
        lines.add(NO_INDENT, LineStyle::Prose, warning);
    }
    if let Some(notice) = report.may_still_run_notice() {
        lines.add(NO_INDENT, LineStyle::Prose, notice);
    }
    if report.health == Health::Healthy {
        for line in plan_report::tolerance_summary(report) {
            lines.add(NO_INDENT, LineStyle::Prose, line);
        }
    }
}

/// Adds the progress since an earlier sample, if there is one.
pub(super) fn add_sample_diff(lines: &mut Lines, report: &Report<'_>) {
    let Some(diff) = &report.sample_diff else { return };
    lines.heading(text!(report.lang, "motion-heading", time = rough_duration(diff.elapsed_ms)));
    for change in &diff.changes {
        lines.bullet(BODY_INDENT, &change.text);
    }
    if diff.changes.is_empty() {
        lines.add(BODY_INDENT, LineStyle::Prose, report.lang.text("motion-nothing"));
    }
}

/// Lists the problems with the files, and the subjects that they do not cover, each with the
/// command that would.
fn add_missing_input(lines: &mut Lines, report: &Report<'_>) {
    let lang = report.lang;
    if !report.problems.is_empty() {
        lines.heading(text!(lang, "diagnosis-problems"));
    }
    for problem in report.problem_texts() {
        lines.bullet(BODY_INDENT, &problem);
    }

    if !report.unchecked.is_empty() {
        lines.heading(text!(lang, "diagnosis-unchecked"));
    }
    for unchecked in &report.unchecked {
        let mut subject = unchecked.text(report.snapshot, lang);
        if unchecked.is_essential {
            subject = format!("{subject} ({})", text!(lang, "diagnosis-needed"));
        }
        lines.bullet(BODY_INDENT, &subject);
        lines.add(COMMAND_INDENT, LineStyle::Command, unchecked.command());
    }
}

/// Adds the full report's table of contents: a line for each fault, with consequences indented
/// below their cause.
fn add_contents(lines: &mut Lines, report: &Report<'_>) {
    let lang = report.lang;
    if report.faults().next().is_some() {
        lines.blank();
    }
    for finding in report.faults() {
        let indent = if finding.follows_from.is_some() { ITEM_INDENT } else { BODY_INDENT };
        let mut line = format!("- {}", finding.summary(lang));
        let mut details = Vec::new();
        // The stores are named in the line of the cause, and not again for its consequences.
        if finding.follows_from.is_none() {
            let stores = finding.stores.iter().take(MAX_NAMED_STORES);
            details.extend(stores.map(|store| report.snapshot.describe_store(*store, lang)));
            if let more @ 1.. = finding.stores.len().saturating_sub(MAX_NAMED_STORES) {
                details.push(format!("+{more}"));
            }
        }
        if !finding.regions.is_empty() {
            details.push(text!(lang, "report-read-regions", count = finding.regions.len()));
        }
        if report.is_muted(finding) {
            details.push(text!(lang, "diagnosis-muted"));
        }
        if !details.is_empty() {
            line = format!("{line}: {}", lang.list(&details));
        }
        lines.add(indent, LineStyle::Prose, line);
    }
}

/// Adds the most urgent thing to do after a `label`, with its command unless that cannot be undone.
pub(super) fn add_next_step<'a>(
    lines: &mut Lines,
    report: &'a Report<'_>,
    next: NextStep<'a>,
    label: &str,
    indent: usize,
) {
    let lang = report.lang;
    let command_indent = indent + ITEM_INDENT;
    let note = sentence(&next.text(report), lang);
    lines.add(indent, LineStyle::Prose, text!(lang, "next-labeled", label, note));

    match next {
        NextStep::Wait(_)
        | NextStep::ReplaceFiles
        | NextStep::CopyLogs
        | NextStep::AwaitReports
        | NextStep::SettleDispute => {}
        NextStep::AddOutput => {
            for command in report.missing_commands() {
                lines.add(command_indent, LineStyle::Command, command);
            }
        }
        NextStep::Run(finding) => add_first_commands(lines, report, finding, command_indent),
        NextStep::Decide(_) => {
            if let Some((finding, index)) = next.cure(report) {
                let pointer = text!(lang, "next-gated-steps", flag = cure_flag(finding, index));
                lines.add(BODY_INDENT, LineStyle::Prose, pointer);
            }
        }
    }
}

/// Adds the start of other nodes, which is as urgent as the next step: see
/// [`NextStep::second_start`].
pub(super) fn add_second_start(
    lines: &mut Lines,
    report: &Report<'_>,
    (finding, start): (&Finding, &PlannedCommand),
    indent: usize,
) {
    let lang = report.lang;
    let cure = &finding.cures[0];
    let purpose = cure_purpose(cure, lang);
    let offer = text!(lang, "summary-cure", purpose, flag = cure_flag(finding, 0));
    let note = sentence(&with_cost(&offer, cure, lang), lang);
    lines.add(BODY_INDENT, LineStyle::Prose, text!(lang, "next-also", note));
    add_command(lines, report, start, indent + ITEM_INDENT);
}

/// Adds a step's command, if it has one that may be shown unasked.
fn add_command(lines: &mut Lines, report: &Report<'_>, step: &PlannedCommand, indent: usize) {
    if step.tool() != StepTool::Manual && !starts_unknown_store(step, report) {
        lines.add(indent, LineStyle::Command, step.command());
    }
}

/// Adds the command that begins a finding's first cure, and says where the other steps are.
fn add_first_commands(lines: &mut Lines, report: &Report<'_>, finding: &Finding, indent: usize) {
    let lang = report.lang;
    let cure = &finding.cures[0];
    let only_look = |steps: &[PlannedCommand]| steps.iter().all(PlannedCommand::only_looks);

    // Several files are saved in one go.
    let save_count = cure.steps.iter().take_while(|step| saves_output(step)).count();
    let (shown, mut rest) = cure.steps.split_at(save_count.max(1));
    for step in shown {
        add_command(lines, report, step, indent);
    }

    // A check or a topology file does not tell what the cure is about, so name the step after it.
    if shown.iter().all(is_preparation)
        && let Some(main) = rest.iter().find(|step| !is_preparation(step))
    {
        // The whole note on a start would ask for the check of the disk again.
        let note = if cure.kind == CureKind::Start {
            with_cost(&cure_purpose(cure, lang), cure, lang)
        } else {
            main.instruction(lang)
        };
        let note = sentence(&note, lang);
        lines.add(BODY_INDENT, LineStyle::Prose, text!(lang, "next-then", note));

        // That step gets its command only if it is the last change: half a TiFlash reset does harm.
        if let Some(after) = rest.strip_prefix(std::slice::from_ref(main))
            && only_look(after)
        {
            add_command(lines, report, main, indent);
            rest = after;
        }
    }

    let flag = cure_flag(finding, 0);
    if !only_look(rest) {
        lines.add(BODY_INDENT, LineStyle::Prose, text!(lang, "next-more-steps", flag));
    } else if !rest.is_empty() {
        lines.add(BODY_INDENT, LineStyle::Prose, text!(lang, "next-all-steps", flag));
    }
}

/// The flag that prints the cure with this `index` among those of a finding.
pub(crate) fn cure_flag(finding: &Finding, index: usize) -> String {
    format!("--cure {}:{}", finding.code.name(), finding.cure_number(index))
}

/// The findings, each after an empty line.
pub fn findings(report: &Report<'_>, printed: PrintedCures) -> Vec<Line> {
    let mut lines = Lines::default();
    for (index, finding) in report.findings.iter().enumerate() {
        // Routine work of PD only distracts during an outage.
        if report.health == Health::Unavailable && finding.code == Code::OperatorRunning {
            continue;
        }
        add_finding(&mut lines, finding, report.wording());
        add_cures(&mut lines, finding, &report.findings[..index], printed, report.lang);
    }

    let cures = report.findings.iter().flat_map(|finding| &finding.cures);
    let cures = cures.filter(|cure| printed == PrintedCures::All || cure.loss().is_none());
    for note in general_notes(cures.flat_map(|cure| &cure.steps), report.lang) {
        lines.blank();
        lines.add(NO_INDENT, LineStyle::Prose, note);
    }
    lines.lines
}

/// The cure with this `index` among those of a finding, with all its steps.
pub fn cure(finding: &Finding, index: usize, lang: Lang) -> Vec<Line> {
    let cure = &finding.cures[index];
    let mut lines = Lines::default();
    let title = format!("[{}] {}", finding.code.name(), finding.summary(lang));
    lines.add(NO_INDENT, LineStyle::Heading, title);
    if let Some(loss) = describe_cost(&cure.steps, lang) {
        lines.add(BODY_INDENT, LineStyle::Prose, loss);
    }
    for note in general_notes(cure.steps.iter(), lang) {
        lines.add(BODY_INDENT, LineStyle::Prose, note);
    }

    lines.add(BODY_INDENT, LineStyle::Heading, format!("{}:", cure.heading(index, lang)));
    add_steps(&mut lines, cure, lang);
    lines.lines
}

/// The recovery plan. Its answer comes first, and the commands last, after their risks.
pub fn plan(report: &Report<'_>) -> Vec<Line> {
    let lang = report.lang;
    let plan_report = PlanReport::from_report(report);
    let mut lines = Lines::default();
    lines.add(NO_INDENT, LineStyle::Heading, advice::answer(report));
    if let Some(warning) = report.keep_data_warning() {
        lines.add(NO_INDENT, LineStyle::Heading, warning);
    }
    if let Some(warning) = advice::running_stores_warning(report) {
        lines.add(NO_INDENT, LineStyle::Heading, warning);
    }
    if let Some(notice) = report.may_still_run_notice() {
        lines.add(NO_INDENT, LineStyle::Prose, notice);
    }
    lines.blank();

    // The opening facts are a table, with their headings in the left column.
    let widest_heading = plan_report.facts.iter().map(|fact| fact.heading.width()).max();
    let column = widest_heading.unwrap_or(0) + COLUMN_GAP;
    for PlanSection { heading, lines: entries } in &plan_report.facts {
        for (index, entry) in entries.iter().enumerate() {
            let heading = if index == 0 { heading.clone() } else { String::new() };
            lines.add(column, LineStyle::Beside { heading }, entry.folded(lang));
        }
    }

    for PlanSection { heading, lines: entries } in
        plan_report.sections.iter().chain(&plan_report.afterwards)
    {
        lines.heading(heading);
        for entry in entries {
            let indent = if entry.text.is_empty() { NO_INDENT } else { BODY_INDENT };
            lines.add(indent, LineStyle::Prose, entry.folded(lang));
        }
    }

    if let Some((table, notes)) = report.survival() {
        survival::add_table(&mut lines, &table, &notes, lang);
    }

    add_plan_commands(&mut lines, plan_report.commands_heading, plan_report.commands, report);
    lines.lines
}

/// Adds the plan's commands so that they can be pasted into a shell as a whole: those that must not
/// run with the others are commented out, and a step without a command is only a comment.
fn add_plan_commands(
    lines: &mut Lines,
    heading: &str,
    commands: Vec<ListedCommand>,
    report: &Report<'_>,
) {
    let lang = report.lang;
    if !commands.is_empty() {
        lines.heading(heading);
    }
    if commands.iter().any(|command| command.is_commented_out) {
        lines.add(BODY_INDENT, LineStyle::Comment, lang.text("commands-wait"));
    }
    for note in general_notes(report.recovery_steps().iter(), lang) {
        lines.add(BODY_INDENT, LineStyle::Comment, note);
    }

    for group in commands.chunk_by(|first, next| first.note == next.note) {
        lines.blank();
        lines.add(BODY_INDENT, LineStyle::Comment, &group[0].note);
        for listed in group.iter().filter(|listed| !listed.command.is_empty()) {
            let mark = if listed.is_commented_out { "#     " } else { "" };
            lines.add(BODY_INDENT, LineStyle::Command, format!("{mark}{}", listed.command));
        }
    }
}

/// Adds what a finding affects, its evidence and its causes.
fn add_finding(lines: &mut Lines, finding: &Finding, wording: Wording<'_>) {
    let lang = wording.lang;
    let Finding { code, stores, regions, tables, .. } = finding;
    let is_note = code.severity() == Severity::Note;
    let note = if is_note { format!("{}: ", text!(lang, "severity-note")) } else { String::new() };
    lines.heading(format!("[{}] {note}{}", code.name(), finding.summary(lang)));
    lines.add(BODY_INDENT, LineStyle::Prose, finding.meaning);

    if !stores.is_empty() {
        lines.labeled(lang.text("diagnosis-stores"), &short_list(lang, stores));
    }
    if !regions.is_empty() {
        let ids = if regions.len() <= MAX_NAMED_REGIONS {
            short_list(lang, regions)
        } else {
            text!(lang, "diagnosis-many-regions", first = regions[0])
        };
        lines.labeled(&text!(lang, "diagnosis-regions", count = regions.len()), &ids);
    }
    if !tables.is_empty() {
        lines.labeled(lang.text("diagnosis-tables"), &short_list(lang, tables));
    }

    for list in finding.stage_lists(wording) {
        lines.add(BODY_INDENT, LineStyle::Prose, &list.title);
        for line in replica_stages::numbered_lines(&list, lang) {
            lines.add(ITEM_INDENT, LineStyle::Prose, line);
        }
    }
    lines.list(lang.text("diagnosis-evidence"), &finding.evidence.texts(wording));
    lines.list(lang.text("diagnosis-why"), &finding.cause_texts(wording));
    if let Some(outlook) = &finding.rebuild {
        lines.labeled(lang.text("diagnosis-rebuild"), &outlook.text(wording));
    }
    if !is_note {
        lines.labeled(lang.text("diagnosis-course"), finding.outlook(lang));
    }
    lines.list(lang.text("diagnosis-release"), finding.fix.as_slice());
    if let Some(incident) = finding.incident {
        lines.labeled(
            lang.text("diagnosis-incident"),
            &format!("`regionscope contrast {incident}`"),
        );
    }
}

/// Adds a finding's cures. One that an `earlier` finding has too is not printed again.
fn add_cures(
    lines: &mut Lines,
    finding: &Finding,
    earlier: &[Finding],
    printed: PrintedCures,
    lang: Lang,
) {
    for (index, cure) in finding.cures.iter().enumerate() {
        let heading = cure.heading(index, lang);
        let is_same = |known: &Cure| includes(known, cure) && includes(cure, known);
        let has_cure = |other: &&Finding| other.cures.iter().any(is_same);
        if let Some(loss) = describe_cost(&cure.steps, lang)
            && printed == PrintedCures::Reversible
        {
            let flag = cure_flag(finding, index);
            lines.add(BODY_INDENT, LineStyle::Heading, format!("{heading}:"));
            lines.add(ITEM_INDENT, LineStyle::Prose, text!(lang, "cure-folded", loss, flag));
        } else if let Some(other) = earlier.iter().find(has_cure) {
            lines.labeled(&heading, &text!(lang, "diagnosis-same-cure", code = other.code.name()));
        } else {
            add_cure(lines, finding, index, lang);
        }
    }
    if finding.code == Code::NoMajority {
        lines.add(BODY_INDENT, LineStyle::Prose, text!(lang, "diagnosis-see-plan"));
    }
}

/// Whether the `whole` cure takes all steps of the `part`, at the same cost. The two may differ in
/// how many of the stores that they start have to return.
pub(super) fn includes(whole: &Cure, part: &Cure) -> bool {
    let awaits_stores = |step: &PlannedCommand| {
        matches!(step, PlannedCommand::Await(StepWait::Up(_) | StepWait::Majority(..)))
    };
    let is_same = |a: &PlannedCommand, b: &PlannedCommand| {
        a == b
            || (a.task().is_some() && a.task() == b.task())
            || (awaits_stores(a) && awaits_stores(b))
    };
    let mut remaining = whole.steps.iter();
    whole.loss() == part.loss()
        && part.steps.iter().all(|step| remaining.any(|other| is_same(other, step)))
}

/// Adds the cure with this `index` among those of a finding.
fn add_cure(lines: &mut Lines, finding: &Finding, index: usize, lang: Lang) {
    let cure = &finding.cures[index];
    lines.add(BODY_INDENT, LineStyle::Heading, format!("{}:", cure.heading(index, lang)));
    // A cure that is too long to print is replaced by the command that writes it as a script.
    if cure.steps.len() > MAX_PRINTED_STEPS {
        lines.add(
            ITEM_INDENT,
            LineStyle::Prose,
            text!(lang, "diagnosis-long-cure", count = cure.steps.len()),
        );
        let script =
            format!("--script {}:{} > cure.sh", finding.code.name(), finding.cure_number(index));
        return lines.add(
            STEP_COMMAND_INDENT,
            LineStyle::Command,
            format!("regionscope diagnose FILES {script}"),
        );
    }
    add_steps(lines, cure, lang);
}

/// Adds a cure's numbered steps, each with its gate. Consecutive commands of one kind share a
/// number.
fn add_steps(lines: &mut Lines, cure: &Cure, lang: Lang) {
    for (steps, number) in cure.numbered_steps().into_iter().zip(1..) {
        let first = &steps[0];
        let tool = match first.tool() {
            StepTool::Shell => "[shell] ",
            StepTool::Sql => "[SQL] ",
            StepTool::Manual => "",
        };
        lines.add(
            ITEM_INDENT,
            LineStyle::Prose,
            format!("{number}. {tool}{}", first.instruction(lang)),
        );
        for check in first.gate_steps() {
            let note = text!(lang, "step-gate", check = check.note(lang));
            lines.add(STEP_COMMAND_INDENT, LineStyle::Prose, note);
            lines.add(CHECK_COMMAND_INDENT, LineStyle::Command, check.command());
        }
        if first.gate().is_some() && first.tool() != StepTool::Manual {
            lines.add(STEP_COMMAND_INDENT, LineStyle::Prose, lang.text("step-after-gate"));
        }
        for command in steps.iter().map(PlannedCommand::command) {
            if !command.is_empty() {
                lines.add(STEP_COMMAND_INDENT, LineStyle::Command, command);
            }
        }
    }
}
