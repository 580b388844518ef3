//! Renders the report on a real cluster as HTML: the verdict, the next step and the picture, then
//! the recovery plan and the findings. Start at `ReportPage::html`; each submodule renders one
//! part.

mod file_list;
mod findings;
mod losses;
mod picture;
mod recovery;
mod rows;
mod steps;

use cluster_files::{Problem, Snapshot};
use diagnosis::cure::commands::StepTool;
use diagnosis::recovery::plan::TABLE_NAMES_QUERY;
use diagnosis::report::next_step::NextStep;
use diagnosis::report::plan_report::{self, PlanSection, SectionLine, advice};
use diagnosis::{FailurePlan, RecoveryProgress, Report};
use figure::page_parts::terms;
use sim::health::Health;
use text::{Lang, rough_duration, text};
use yew::{Html, html};

use crate::survival_table::{self, SurvivalTable};
pub use file_list::SampleFiles;
use rows::TableGrid;

/// A report, with the rows of its picture.
pub struct ReportPage<'a> {
    report: &'a Report<'a>,
    snapshot: &'a Snapshot,
    plan: &'a FailurePlan,
    rows: TableGrid,
    /// Whether all tables are in one schema: then the picture leaves its name out.
    has_one_schema: bool,
    files: SampleFiles,
    lang: Lang,
}

impl<'a> ReportPage<'a> {
    pub fn new(report: &'a Report<'a>) -> ReportPage<'a> {
        let Report { snapshot, plan, lang, .. } = report;
        let mut schemas = snapshot.table_names.values().map(|name| name.split('.').next());
        let first = schemas.next();
        let has_one_schema = schemas.all(|schema| Some(schema) == first);
        ReportPage {
            report,
            snapshot,
            plan,
            rows: TableGrid::from_report(report),
            has_one_schema,
            files: SampleFiles::default(),
            lang: *lang,
        }
    }

    /// The same page with a list of its `files`.
    #[must_use]
    pub fn with_files(self, files: SampleFiles) -> ReportPage<'a> {
        ReportPage { files, ..self }
    }

    /// The whole page. The recovery plan appears only if Regions have lost their majority.
    pub fn html(&self) -> Html {
        let is_lost = self.plan.regions.lost() > 0;
        let has_losses = is_lost && !advice::recovery_always_fails(self.report);
        let has_plan = is_lost && !advice::is_only_what_if(self.report);
        let has_picture = !self.snapshot.stores.is_empty() || !self.snapshot.regions.is_empty();
        // With incomplete or damaged files, their problems may hide a failure, so they come right
        // after the verdict. Otherwise they come near the end.
        let is_complete = self.snapshot.is_complete() && self.report.health != Health::Unknown;
        let unused_topologies = self.snapshot.topology_files.unused_texts(self.lang);
        html! {
            <>
                { self.verdict() }
                if let Some(warning) = self.report.keep_data_warning() {
                    <p class="first-step"><b>{ sentence(&warning, self.lang) }</b></p>
                }
                { for self.report.leaderless.iter().map(|warning| html! {
                    <p class="first-step"><b>{ sentence(warning, self.lang) }</b></p>
                }) }
                if let Some(notice) = self.report.may_still_run_notice() {
                    { notices(vec![notice], self.lang) }
                }
                { self.recovery_progress() }
                { self.sample_diff() }
                { notices(advice::warnings(self.report), self.lang) }
                if !is_complete { { notices(self.report.problem_texts(), self.lang) } }
                // The page's script adds its controls for choosing files to this element.
                <div class="report-input">
                    { self.input_summary() }
                    { self.files.html(self.lang) }
                    { for unused_topologies.iter().map(|note| html! {
                        <p class="unused-file">{ sentence(note, self.lang) }</p>
                    }) }
                </div>
                if has_picture {
                    { self.cluster_figure() }
                    if has_losses { { self.losses_table() } }
                }
                { self.action_buttons(has_picture) }
                if has_plan { { self.recovery_plan() } }
                { self.findings() }
                if let Some((survival, notes)) = self.report.survival() {
                    { SurvivalTable {
                        survival: &survival,
                        original: None,
                        advice: Vec::new(),
                        lang: self.lang,
                    }.html() }
                    { survival_table::notes(&notes, self.lang) }
                }
                if !has_plan { { self.good_to_know_section() } }
                if is_complete && !self.report.problems.is_empty() {
                    <section class="part">
                        <h2>{ self.lang.text("diagnosis-problems") }</h2>
                        { notices(self.report.problem_texts(), self.lang) }
                    </section>
                }
                { self.unchecked() }
            </>
        }
    }

    /// Counts of the stores, Regions and other input that was read, and the command whose output
    /// would help most.
    fn input_summary(&self) -> Html {
        let ReportPage { snapshot, plan, lang, .. } = self;
        let add_logs = plan.log_command(snapshot);
        let next = snapshot.problems.iter().find_map(Problem::suggested_command);
        let read =
            [self.report.origin(), plan_report::input_summary(snapshot, plan, *lang)].concat();
        let how_to_add = |command| text!(*lang, "plan-page-how-to-add-logs", command);
        html! {
            <div class="facts">
                { for read.into_iter().map(|read| html! { <span>{ read }</span> }) }
                if let Some(command) = next {
                    <span>{ terms::with_code(&text!(*lang, "plan-page-next", command)) }</span>
                } else if plan.lacks_table_names(snapshot) {
                    <details>
                        <summary>{ lang.text("plan-page-add-names") }</summary>
                        <p>{ terms::with_code(
                            &text!(*lang, "plan-page-how-to-add-names", command = TABLE_NAMES_QUERY)
                        ) }</p>
                    </details>
                } else if let Some(command) = add_logs {
                    <details>
                        <summary>{ lang.text("plan-page-add-logs") }</summary>
                        <p>{ terms::with_code(&how_to_add(command)) }</p>
                    </details>
                }
            </div>
        }
    }

    /// The verdict and the next step, as `regionscope diagnose` gives them. Once the user has
    /// switched a store off or on, the heading says what that would change.
    fn verdict(&self) -> Html {
        let ReportPage { report, lang, .. } = *self;
        let (health, verdict) = (report.health.name(), report.headline());
        if let Some(headline) = advice::answer_for_chosen_stores(report) {
            return html! {
                <>
                    <p class="verdict" data-verdict={health}><strong>{ verdict }</strong></p>
                    <h1>{ headline }</h1>
                    { self.failed_stores() }
                </>
            };
        }
        html! {
            <>
                <h1 class="verdict" data-verdict={health}><strong>{ verdict }</strong></h1>
                if let Some(step) = NextStep::from_report(report) {
                    <p class="first-step">
                        <b>{ lang.text("plan-page-next-step") }</b>{ " " }
                        { sentence(&step.text(report), lang) }{ " " }
                        if step == NextStep::AddOutput {
                            { for report.missing_commands().into_iter().map(|command| html! {
                                <><code>{ command }</code>{ " " }</>
                            }) }
                        }
                        if let Some((finding, _)) = step.cure(report) {
                            <a href={format!("#cure-{}", finding.code.name())}>
                                { lang.text("plan-page-see-steps") }
                            </a>
                        }
                    </p>
                }
                if report.health == Health::Healthy {
                    { for plan_report::tolerance_summary(report).into_iter().map(|line| html! {
                        <p class="aside">{ line }</p>
                    }) }
                }
                if let Some(warning) = report.needless_recovery_warning() {
                    <p class="aside">{ terms::with_code(warning) }</p>
                }
                if self.plan.regions.lost() > 0 { { self.failed_stores() } }
            </>
        }
    }

    /// The failed stores with their addresses.
    fn failed_stores(&self) -> Html {
        let stores = self.plan.failed.iter().map(|id| self.snapshot.describe_store(*id, self.lang));
        html! {
            if !self.plan.failed.is_empty() {
                <p class="facts">
                    <span>{ self.lang.text("plan-page-failed-list") }</span>
                    { for stores.map(|store| html! { <span>{ store }</span> }) }
                </p>
            }
        }
    }

    /// The progress of a recovery that PD shows, unless it is over and no Region is lost.
    fn recovery_progress(&self) -> Html {
        let lines = match advice::ongoing_recovery(self.report) {
            Some(begun) => begun.lines(self.lang),
            None if self.plan.regions.lost() == 0 => Vec::new(),
            None => RecoveryProgress::from_snapshot(self.snapshot)
                .map(|progress| progress.lines(self.lang))
                .unwrap_or_default(),
        };
        html! {
            if !lines.is_empty() {
                <section class="progress">
                    <h2>{ self.lang.text("plan-page-running") }</h2>
                    { notices(lines, self.lang) }
                </section>
            }
        }
    }

    /// The changes since the earlier sample, if there is one.
    fn sample_diff(&self) -> Html {
        let Some(diff) = &self.report.sample_diff else { return Html::default() };
        let mut changes: Vec<_> = diff.changes.iter().map(|change| change.text.clone()).collect();
        if changes.is_empty() {
            changes.push(self.lang.text("motion-nothing").to_owned());
        }
        let time = rough_duration(diff.elapsed_ms);
        html! {
            <section class="progress">
                <h2>{ text!(self.lang, "motion-heading", time) }</h2>
                { notices(changes, self.lang) }
            </section>
        }
    }

    /// The buttons that open the cluster in the simulation, and that give the report as text for a
    /// ticket.
    fn action_buttons(&self, has_picture: bool) -> Html {
        let button = |task: &'static str, text: &'static str| {
            html! { <button type="button" class="second-choice" data-do={task}>{ text }</button> }
        };
        html! {
            <p class="actions">
                if has_picture { { button("live", self.lang.text("plan-page-live")) } }
                if has_picture {
                    <label class="tick">
                        <input type="checkbox" id="keep-names" />
                        { self.lang.text("topology-keep-names") }
                    </label>
                }
                { button("ticket", self.lang.text("plan-page-ticket")) }
                <output></output>
                if has_picture {
                    <span>{ self.lang.text("topology-keep-names-means") }</span>
                }
            </p>
        }
    }
}

/// Sentences as a list.
fn notices(lines: Vec<String>, lang: Lang) -> Html {
    html! {
        if !lines.is_empty() {
            <ul class="problems">
                { for lines.iter().map(|line| html! { <li>{ sentence(line, lang) }</li> }) }
            </ul>
        }
    }
}

/// Renders a line written for a terminal as a sentence.
fn sentence(text: &str, lang: Lang) -> Html {
    terms::with_code(&diagnosis::words::sentence(text, lang))
}

/// A section of the plan under its own heading.
fn section(section: &PlanSection, lang: Lang) -> Html {
    html! {
        <section class="more">
            <h3>{ terms::with_code(&section.heading) }</h3>
            { entries(&section.lines, lang) }
        </section>
    }
}

/// The lines of a section as a list. A long list can be unfolded, and a command has its box.
fn entries(lines: &[SectionLine], lang: Lang) -> Html {
    let entry = |line: &SectionLine| {
        html! {
            <li>
                if let Some(command) = &line.command {
                    <div class="cure gives-up">
                        <p>{ sentence(&line.text, lang) }</p>
                        { steps::command_block(
                            std::slice::from_ref(command),
                            StepTool::Shell,
                            None,
                            lang,
                        ) }
                    </div>
                } else if line.rest.is_empty() {
                    { sentence(&line.text, lang) }
                } else {
                    <details>
                        <summary>{ &line.text }</summary>
                        { for line.rest.iter().map(|line| html! { <p>{ line }</p> }) }
                    </details>
                }
            </li>
        }
    };
    html! { <ul class="points">{ for lines.iter().map(entry) }</ul> }
}
