//! The recovery plan as sections of translated text, in the order in which an operator needs them.
//! The terminal prints them all, and the HTML page takes some. The *plan* says what the failed
//! stores cost; a *forecast* is the simulated recovery on one release. A *what-if* is a plan for
//! stores that the operator named as failed although they are alive.

pub mod advice;

use std::collections::BTreeSet;

use cluster_snapshot::{Problem, Snapshot};
use sim::event::RecoveryStage;
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::{StoreId, TableId, Version};
use text::{Lang, short_list, text};

use super::columns::aligned;
use super::{Report, ReportProblem};
use crate::cure::commands::PlannedCommand;
use crate::cure::listing::{ListedCommand, list_commands};
use crate::cure::shell;
use crate::facts::damage::RecoveryDamage;
use crate::facts::recovery_account::RecoveryAccount;
use crate::facts::recovery_failure::RecoveryFailure;
use crate::recovery::bring_back::BringBack;
use crate::recovery::forecast::{Forecast, Frequency};
use crate::recovery::plan::{FailurePlan, MajorityVerdict};
use crate::recovery::progress::RecoveryProgress;
use crate::recovery::simulation::{Chance, TiflashRepair};
use crate::recovery::steps::{is_retry, retry_step};
use crate::recovery::tables::TableLoss;
use crate::recovery::tiflash::TiflashResets;
use crate::recovery::tolerance;
use crate::recovery::tolerance::{FailureLevel, GroupLoss};
use crate::recovery::warning::PlanWarning;

/// How many rows of a list are shown at once.
const MAX_ROWS: usize = 20;

/// The whole text of `regionscope plan`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlanReport {
    /// The opening sections: which input was read, and which is missing.
    pub facts: Vec<PlanSection>,
    /// The conclusions.
    pub sections: Vec<PlanSection>,
    pub commands_heading: &'static str,
    pub commands: Vec<ListedCommand>,
    /// The advice for the time after these commands.
    pub afterwards: Option<PlanSection>,
}

/// Lines below a heading.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlanSection {
    pub heading: String,
    pub lines: Vec<SectionLine>,
}

/// A line of a section. The HTML page can unfold it if it stands for the rest of a list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SectionLine {
    pub text: String,
    /// The rest of a list, where the line only says how long that is.
    pub rest: Vec<String>,
    /// The command that the line leads up to. It deletes something, so the page sets it apart.
    pub command: Option<String>,
}

impl SectionLine {
    /// Its text for a terminal or a ticket, where nobody can unfold the rest of a list.
    pub fn folded(&self, lang: Lang) -> String {
        match &self.command {
            Some(command) => text!(lang, "report-with-command", line = self.text, command),
            None if self.rest.is_empty() => self.text.clone(),
            None => text!(lang, "report-rest-in-json", line = self.text),
        }
    }
}

impl PlanSection {
    /// The same with its heading in capitals, as a terminal shows it.
    fn in_capitals(self) -> PlanSection {
        PlanSection { heading: self.heading.to_uppercase(), ..self }
    }
}

impl From<String> for SectionLine {
    fn from(text: String) -> SectionLine {
        SectionLine { text, ..SectionLine::default() }
    }
}

impl PlanReport {
    /// Writes the plan of a report as text.
    pub fn from_report(report: &Report<'_>) -> PlanReport {
        let Report { snapshot, plan, .. } = report;
        let steps = report.recovery_steps();
        let lang = report.lang;
        let builder = SectionBuilder::new(report);

        // A recovery that PD shows comes first, with the way to retry it if it has failed.
        let mut sections = Vec::new();
        if let Some(progress) = RecoveryProgress::from_snapshot(snapshot)
            && progress.stage != RecoveryStage::Idle
        {
            let mut lines = progress.lines(lang);
            let failure = RecoveryFailure::from_snapshot(snapshot);
            lines.extend(failure.map(|failure| failure.cause().text(report.wording())));
            for part in RecoveryDamage::from_snapshot(snapshot).parts() {
                let line = part.text(report.wording());
                if !lines.contains(&line) {
                    lines.push(line);
                }
            }
            lines.extend(retry_step(snapshot, steps).map(|step| step.note(lang)));
            sections.push(builder.section("report-progress", lines));
        }
        sections.extend(what_if_section(report).map(PlanSection::in_capitals));

        // The main sections depend on whether a majority is lost, and if so, whether really or only
        // in a what-if.
        let mut afterwards = None;
        if plan.regions.lost() == 0 {
            sections.extend(builder.no_loss_sections(report));
        } else if advice::is_only_what_if(report) {
            sections.push(builder.losses_section());
        } else {
            sections.extend(builder.recovery_sections());
            afterwards = Some(builder.afterwards_section().in_capitals());
        }

        let commands = list_commands(steps, lang);
        // The heading warns that the commands give up stores, unless a failed recovery has given
        // them up already.
        let gives_up =
            steps.iter().any(PlannedCommand::gives_up_stores) && !is_retry(snapshot, plan);
        let commands_heading =
            lang.text(if gives_up { "report-commands-if-lost" } else { "report-commands" });
        PlanReport {
            facts: opening_sections(report),
            sections,
            commands_heading,
            commands,
            afterwards,
        }
    }
}

/// The sections on the input: what it cannot show, what was read, and the problems and warnings.
fn opening_sections(report: &Report<'_>) -> Vec<PlanSection> {
    let Report { snapshot, plan, .. } = report;
    let lang = report.lang;
    let builder = SectionBuilder::new(report);
    let mut sections = Vec::new();

    // Without the failed stores' log positions, nobody can know which writes are lost.
    let has_log = |id: &StoreId| snapshot.log_positions.keys().any(|(_, store)| store == id);
    if plan.regions.lost() > 0 && !plan.failed.iter().all(has_log) {
        let lines = vec![lang.text("report-log-positions").to_owned()];
        sections.push(builder.section("report-cannot-know", lines));
    }
    sections.push(builder.input_section());

    let mut problems = report.problem_texts();
    if plan.needs_possibly_dead_stores {
        problems.push(text!(lang, "plan-stores-may-be-dead"));
    }
    problems.extend(PlanWarning::all(snapshot, plan).iter().map(|warning| warning.text(lang)));
    problems.extend(report.withheld_cures());
    if !problems.is_empty() {
        // Put the problems first if they may hide a failure: if they leave the verdict open, or the
        // report has some that the snapshot lacks, such as a file that could not be read.
        let may_hide_failure = |problem: &&ReportProblem| {
            !matches!(problem, ReportProblem::LowCounts(_) | ReportProblem::TopologyDiffers(_))
        };
        let comes_first = report.plan_verdict() == MajorityVerdict::NotEnoughData
            || report.problems.iter().filter(may_hide_failure).count() > snapshot.problems.len();
        let index = if comes_first { 0 } else { sections.len() };
        sections.insert(index, builder.section("report-problems", problems));
    }
    sections
}

/// Phrases that count what was read, such as `5 stores`. The stores come first.
pub fn input_summary(snapshot: &Snapshot, plan: &FailurePlan, lang: Lang) -> Vec<String> {
    let mut counts = vec![
        text!(lang, "report-read-stores", count = snapshot.stores.len()),
        text!(lang, "report-read-regions", count = snapshot.regions.len()),
        text!(lang, "report-read-tables", count = plan.tables.len()),
    ];
    if !snapshot.rules.is_empty() {
        counts.push(text!(lang, "report-read-rules", count = snapshot.rules.len()));
    }
    if !snapshot.tiflash_replicas.is_empty() {
        counts.push(text!(lang, "report-read-replicas", count = snapshot.tiflash_replicas.len()));
    }
    let stores_with_logs: BTreeSet<StoreId> =
        snapshot.log_positions.keys().map(|(_, store)| *store).collect();
    if !stores_with_logs.is_empty() {
        counts.push(text!(lang, "report-read-logs", count = stores_with_logs.len()));
    }
    counts
}

/// How many failures the cluster can take, in a line for stores and one for each label.
pub fn tolerance_summary(report: &Report<'_>) -> Vec<String> {
    let builder = SectionBuilder::new(report);
    let worst = |level: &FailureLevel| {
        // The plan counts only the stores that it lets fail. Below the count of all stores, that
        // number would read as a mistake.
        if level.label.is_none() && level.single_losses.is_empty() {
            return text!(report.lang, "summary-any-store");
        }
        builder.level_summary(level)
    };
    report.tolerance().iter().map(worst).collect()
}

/// The sections that the HTML page shows beside a recovery's losses: the remarks on TiFlash
/// replicas or, if no Region has lost its majority, the mistakes in the labels.
pub fn remarks(report: &Report<'_>) -> Vec<PlanSection> {
    let builder = SectionBuilder::new(report);
    let mut sections: Vec<_> = what_if_section(report).into_iter().collect();
    if report.plan.regions.lost() == 0 {
        sections.extend(builder.labels_section());
    } else if !advice::is_only_what_if(report) {
        let no_repair_notes = Vec::new();
        sections.extend(builder.tiflash_section(no_repair_notes));
    }
    sections
}

/// The advice for after the recovery that is planned, or that PD shows as finished.
pub fn afterwards(report: &Report<'_>) -> Option<PlanSection> {
    let builder = SectionBuilder::new(report);
    let is_due = if report.plan.regions.lost() == 0 {
        builder.finished_recovery().is_some()
    } else {
        !advice::is_only_what_if(report)
    };
    is_due.then(|| builder.afterwards_section())
}

/// The note on a step that starts stores instead of a recovery.
pub fn how_to_start(step: &PlannedCommand, lang: Lang) -> String {
    if step.is_for_tidb_operator() { step.note(lang) } else { text!(lang, "plan-start-again") }
}

/// The section that says that living stores were named as failed, so that the plan does not read as
/// an outage; `None` if none was.
fn what_if_section(report: &Report<'_>) -> Option<PlanSection> {
    let lang = report.lang;
    let living = advice::live_failed_stores(report);
    if living.is_empty() {
        return None;
    }

    let mut lines = Vec::new();
    let count = report.plan.regions.lost();
    // A count of 0 is given only if the files prove it.
    if count > 0 || report.plan_verdict() == MajorityVerdict::NoMajorityLost {
        lines.push(text!(lang, "report-what-if-alive", count).into());
    }
    lines.push(text!(lang, "report-what-if-scope").into());
    Some(PlanSection {
        heading: text!(lang, "report-what-if", stores = short_list(lang, &living)),
        lines,
    })
}

/// The text key of the heading for a plan without known losses. It says how certain it is that
/// every Region has its majority.
fn no_loss_heading(report: &Report<'_>) -> &'static str {
    let Report { snapshot, plan, .. } = report;
    if report.plan_verdict() == MajorityVerdict::NoMajorityLost {
        "report-no-loss"
    } else if report.has_majorities() {
        "report-no-loss-then"
    } else if !plan.majority_in_doubt.is_empty() {
        "report-loss-in-doubt"
    } else if !plan.without_leader.is_empty() {
        "report-no-leader"
    } else if !report.running_given_up_stores.is_empty() {
        "report-two-majorities"
    } else if snapshot.is_complete()
        || snapshot.problems.iter().any(Problem::may_hide_failed_stores)
    {
        // The verdict is open because it is not certain which stores have failed.
        "report-loss-in-doubt"
    } else {
        // The files are incomplete, and the Regions that they do show have their majority.
        "report-no-loss-seen"
    }
}

/// Sentences on whether the recovery as a whole succeeds on each release, and what decides that.
pub fn forecast_summaries(
    snapshot: &Snapshot,
    plan: &FailurePlan,
    forecasts: &[Forecast],
    lang: Lang,
) -> Vec<String> {
    // The forecasts simulate PD's recovery in a later release, which is another procedure.
    if plan.can_repair_offline {
        return Vec::new();
    }
    let builder = SectionBuilder { snapshot, plan, forecasts, lang };
    forecasts.iter().flat_map(|forecast| builder.forecast_summary(forecast)).collect()
}

/// Explains each repair of TiFlash replicas that the forecasts call for, and whose logs decide
/// between them.
pub fn explain_tiflash_repairs(
    snapshot: &Snapshot,
    forecasts: &[Forecast],
    lang: Lang,
) -> Vec<String> {
    let meanings = tiflash_repairs(forecasts).into_iter().filter_map(|repair| match repair {
        TiflashRepair::Nothing => None,
        TiflashRepair::Reset => Some("report-tiflash-reset-means"),
        TiflashRepair::ResetAndWait => Some("report-tiflash-wait-means"),
        TiflashRepair::Unknown => Some("report-tiflash-stuck-means"),
        TiflashRepair::NotSimulated => Some("report-tiflash-rules-means"),
    });
    let mut lines: Vec<String> = meanings.map(|key| lang.text(key).to_owned()).collect();
    if lines.is_empty() {
        return lines;
    }

    // Name the deciding stores, with the command that dumps the logs of the first.
    let deciding: BTreeSet<StoreId> =
        forecasts.iter().flat_map(|forecast| &forecast.deciding_tiflash_stores).copied().collect();
    if let Some(first) = deciding.first().and_then(|store| snapshot.stores.get(store))
        && let Some(command) = shell::dump_logs_command(snapshot, &first.meta)
    {
        let stores: Vec<String> = deciding.iter().map(|store| format!("TiFlash {store}")).collect();
        lines.push(text!(
            lang,
            "report-tiflash-depends",
            stores = short_list(lang, &stores),
            command
        ));
    }
    lines
}

fn tiflash_repairs(forecasts: &[Forecast]) -> BTreeSet<TiflashRepair> {
    let tables = forecasts.iter().flat_map(|forecast| forecast.tables.values());
    tables.filter_map(|table| table.tiflash).collect()
}

/// A word or two for a repair of TiFlash replicas.
pub fn repair_label(repair: TiflashRepair, lang: Lang) -> &'static str {
    lang.text(match repair {
        TiflashRepair::Nothing => "report-tiflash-back",
        TiflashRepair::Reset => "report-tiflash-reset",
        TiflashRepair::ResetAndWait => "report-tiflash-wait",
        TiflashRepair::Unknown => "report-tiflash-stuck",
        TiflashRepair::NotSimulated => "report-tiflash-rules",
    })
}

/// Writes the sections of one plan.
struct SectionBuilder<'a> {
    snapshot: &'a Snapshot,
    plan: &'a FailurePlan,
    forecasts: &'a [Forecast],
    lang: Lang,
}

impl<'a> SectionBuilder<'a> {
    fn new(report: &'a Report<'_>) -> SectionBuilder<'a> {
        let Report { snapshot, plan, forecasts, lang, .. } = report;
        // No forecast covers an offline repair, nor its effect on TiFlash.
        let forecasts = if plan.can_repair_offline { &[] } else { forecasts.as_slice() };
        SectionBuilder { snapshot, plan, forecasts, lang: *lang }
    }
}

impl SectionBuilder<'_> {
    fn section(&self, heading: &'static str, lines: Vec<String>) -> PlanSection {
        let lines = lines.into_iter().map(SectionLine::from).collect();
        PlanSection { heading: self.lang.text(heading).to_owned(), lines }
    }

    /// The section that counts what was read, names the failed stores, and asks for missing input.
    fn input_section(&self) -> PlanSection {
        let SectionBuilder { snapshot, plan, lang, .. } = *self;
        let mut counts = input_summary(snapshot, plan, lang);
        if !plan.failed.is_empty() {
            let failed: Vec<String> = plan.failed.iter().map(|id| self.store_name(*id)).collect();
            // The first phrase counts the stores.
            counts[0] = text!(
                lang,
                "report-failed",
                stores = counts[0],
                failed = short_list(lang, &failed)
            );
        }
        let mut lines = vec![counts.join(" · ")];
        if let Some(command) = plan.next_command(snapshot) {
            lines.push(text!(lang, "report-next", command));
        }
        self.section("report-read", lines)
    }

    /// `TiKV 4`, or `store 4` if its engine is unknown.
    fn store_name(&self, id: StoreId) -> String {
        match self.snapshot.stores.get(&id) {
            Some(store) => format!("{} {id}", store.meta.engine.name()),
            None => text!(self.lang, "report-store", id),
        }
    }

    fn table_name(&self, id: TableId) -> String {
        self.snapshot.table_label(id, self.lang)
    }

    /// The numbered sections for a lost majority: which stores to bring back, what a recovery
    /// loses, and what TiFlash needs afterwards.
    fn recovery_sections(&self) -> Vec<PlanSection> {
        let mut sections = Vec::new();
        // Once a recovery has made the stores Tombstone, they cannot be brought back.
        if !self.has_begun() && !is_retry(self.snapshot, self.plan) {
            sections.push(self.bring_back_section());
        }
        sections.push(self.losses_section());
        let tiflash =
            self.tiflash_section(explain_tiflash_repairs(self.snapshot, self.forecasts, self.lang));
        sections.extend(tiflash.map(PlanSection::in_capitals));

        for (section, number) in sections.iter_mut().zip(1..) {
            section.heading = format!("{number}. {}", section.heading);
        }
        sections
    }

    /// The section on what is left to do after a recovery.
    fn afterwards_section(&self) -> PlanSection {
        let SectionBuilder { snapshot, plan, lang, .. } = *self;
        let mut lines = Vec::new();
        // A finished recovery names the tables that it has affected.
        let affected = RecoveryDamage::from_snapshot(snapshot).tables();
        if plan.regions.lost() == 0 && self.finished_recovery().is_some() && !affected.is_empty() {
            lines.push(text!(lang, "report-check", tables = self.table_names(&affected)));
        }
        // The plan's commands check the tables with known names. For the others, advise a check.
        if snapshot.table_names.is_empty() || !plan.unnamed_tables(snapshot).is_empty() {
            lines.push(text!(lang, "report-check-all"));
        }
        lines.push(text!(lang, "report-remove-tombstone"));
        lines.push(text!(lang, "report-restart"));
        let mut section = self.section("report-afterwards", lines);
        section.lines.extend(self.delete_region_lines());
        section
    }

    /// The commands that delete a stale Region from PD: from its storage since 7.3, and from its
    /// cache before. If the version is unknown, both are given. PD: `server/api/router.go`.
    fn delete_region_lines(&self) -> Vec<SectionLine> {
        let api = shell::pd_api(self.snapshot).into_string();
        let line = |key, place: &str| SectionLine {
            text: self.lang.text(key).to_owned(),
            rest: Vec::new(),
            command: Some(format!("curl -X DELETE {api}/admin/{place}/region/REGION_ID")),
        };

        // Go by the version number, since the simulation treats 7.2 to 7.4 as the release 7.1.
        let is_old = self.snapshot.is_older_than(Version::DELETE_STORED_REGION);
        let mut lines = Vec::new();
        if is_old != Some(true) {
            lines.push(line("report-delete-from-storage", "storage"));
        }
        if is_old != Some(false) {
            lines.push(line("report-delete-from-cache", "cache"));
        }
        lines
    }

    /// Whether PD has already accepted the plan's recovery command.
    fn has_begun(&self) -> bool {
        RecoveryProgress::from_snapshot(self.snapshot).is_some_and(|progress| progress.has_given_up)
    }

    /// The recovery that PD shows, if it has finished.
    fn finished_recovery(&self) -> Option<RecoveryProgress> {
        RecoveryProgress::from_snapshot(self.snapshot)
            .filter(|progress| progress.stage == RecoveryStage::Finished)
    }

    /// The section on which stores to bring back instead of a recovery.
    fn bring_back_section(&self) -> PlanSection {
        let SectionBuilder { plan, lang, .. } = *self;
        let lost_regions = plan.regions.lost();
        let BringBack { sets, regained_by_store, .. } = &plan.bring_back;
        let mut regained_by_store = regained_by_store.clone();
        regained_by_store.stable_sort_by_key(|(_, regained)| std::cmp::Reverse(*regained));

        // The heading depends on how many stores have to return; `None` if no set is enough.
        let stores_needed = sets.first().map(Vec::len);
        let helps_alone = regained_by_store.iter().any(|(_, regained)| *regained > 0);
        let heading = match stores_needed {
            _ if !plan.may_return.is_empty() => "report-bring-back-unlisted",
            None if helps_alone => "report-bring-back-some",
            None => "report-bring-back-none",
            Some(1) => "report-bring-back-one",
            Some(_) => "report-bring-back-group",
        };

        // First the sets of several stores that suffice together.
        let mut lines: Vec<SectionLine> = Vec::new();
        for group in sets.iter().filter(|group| group.len() > 1) {
            let names: Vec<String> = group.iter().map(|id| self.store_name(*id)).collect();
            lines.push(names.join(" + ").into());
        }
        if !lines.is_empty() {
            lines.push(lang.text("report-alone").to_owned().into());
        }

        // Then a table of how many Regions each store would save alone.
        let rows = regained_by_store.into_iter().map(|(id, count)| {
            let address = self.snapshot.stores.get(&id).map(|store| store.meta.address.clone());
            let regained = text!(lang, "report-regained", count, all = lost_regions);
            vec![self.store_name(id), address.unwrap_or_default(), regained]
        });
        lines.extend(self.align_rows(rows.collect()));
        if !plan.unstartable.is_empty() {
            let stores = short_list(lang, &plan.unstartable);
            lines.push(text!(lang, "report-unstartable", stores).into());
        }

        // Last, after an empty line, the commands that start them.
        let start_again = crate::recovery::steps::bring_back_steps(self.snapshot, plan);
        if !start_again.is_empty() {
            lines.extend([SectionLine::default(), how_to_start(&start_again[0], lang).into()]);
            lines.extend(start_again.into_iter().map(|start| SectionLine::from(start.command())));
        }
        PlanSection { heading: lang.text(heading).to_owned(), lines }
    }

    /// The section on what a recovery does to the Regions and the tables.
    fn losses_section(&self) -> PlanSection {
        let SectionBuilder { plan, lang, .. } = *self;
        // Count the Regions that keep their majority, are emptied, have only witnesses left, or get
        // a force leader.
        let kept = plan.regions.untouched + plan.regions.degraded;
        let emptied = plan.emptied.len();
        let without_data = plan.only_witnesses.len();
        let forced = plan.regions.lost() - emptied - without_data;
        let counts = [
            (kept, text!(lang, "report-kept", count = kept)),
            (forced, text!(lang, "report-forced", count = forced)),
            (emptied, text!(lang, "report-emptied", count = emptied)),
            (without_data, text!(lang, "report-only-witnesses", count = without_data)),
        ];
        let counts = counts.into_iter().filter(|(count, _)| *count > 0);
        let mut lines: Vec<String> = counts.map(|(_, line)| line).collect();

        lines.extend(forecast_summaries(self.snapshot, plan, self.forecasts, lang));
        // Ask for the steps without a forecast. With one, there would be no steps if the simulated
        // recovery always fails, and this section still has to name the command.
        let steps = PlannedCommand::for_recovery(self.snapshot, plan, None);
        if steps.iter().any(|step| matches!(step, PlannedCommand::AutoDetect(..))) {
            lines.push(lang.text("report-auto-detect").to_owned());
        }

        let mut lines: Vec<SectionLine> = lines.into_iter().map(SectionLine::from).collect();
        // The first row holds the column titles.
        let rows = self.table_rows();
        if rows.len() > 1 {
            lines.push(SectionLine::default());
            lines.extend(self.align_rows(rows));
        }
        PlanSection { heading: self.losses_heading(&steps), lines }
    }

    /// The heading for the losses of the recovery with these `steps`, which says whether it has
    /// begun, is not advised, or is a retry.
    fn losses_heading(&self, steps: &[PlannedCommand]) -> String {
        let SectionBuilder { snapshot, plan, lang, .. } = *self;
        if self.has_begun() {
            return lang.text("report-recovery-begun").to_owned();
        }
        if !PlanWarning::blocking_recovery(plan).is_empty() {
            return lang.text("report-recovery-withheld").to_owned();
        }

        let command = match steps.iter().find(|step| step.is_recovery()) {
            // Each surviving store has a command line of its own.
            Some(PlannedCommand::RepairOffline { .. }) => "tikv-ctl unsafe-recover".to_owned(),
            Some(step) => step.command(),
            None => "unsafe remove-failed-stores".to_owned(),
        };
        if is_retry(snapshot, plan) {
            text!(lang, "report-recovery-again", command)
        } else {
            text!(lang, "report-recovery", command)
        }
    }

    /// Says whether the recovery finishes on one release, which tables stay unavailable, and which
    /// Regions were not simulated.
    fn forecast_summary(&self, forecast: &Forecast) -> Vec<String> {
        let Forecast { fails, duration_s, unsimulated_regions, tables, .. } = forecast;
        let lang = self.lang;
        let release = self.snapshot.release_name(forecast.release);
        let mut lines = vec![match forecast.failure_risk(self.snapshot) {
            Some(risk) => risk.note().text(lang),
            None if *fails == Chance::Always => {
                text!(lang, "report-fails", release, seconds = duration_s)
            }
            None => text!(lang, "report-finishes", release, seconds = duration_s),
        }];

        let unavailable = tables.iter().filter(|(_, table)| table.unavailable != Frequency::Never);
        let unavailable: Vec<TableId> = unavailable.map(|(id, _)| *id).collect();
        if !unavailable.is_empty() {
            let tables = self.table_names(&unavailable);
            lines.push(text!(lang, "report-unavailable", release, tables));
        }

        if !unsimulated_regions.is_empty() {
            let count = unsimulated_regions.len();
            let regions = short_list(lang, unsimulated_regions);
            lines.push(text!(lang, "report-not-simulated", release, count, regions));
        }
        lines
    }

    /// The cells of the table of losses: the titles, then a row for each table that loses something
    /// or needs a TiFlash repair, the worst first. Each release with TiFlash results has a column.
    fn table_rows(&self) -> Vec<Vec<String>> {
        let lang = self.lang;
        let with_tiflash: Vec<_> =
            self.forecasts.iter().filter(|forecast| forecast.has_tiflash()).collect();
        let forecasts = || with_tiflash.iter().copied();
        let titles = ["report-column-table", "report-column-hit", "report-column-emptied"];
        let mut titles: Vec<String> = titles.map(|key| lang.text(key).to_owned()).into();
        titles.extend(forecasts().map(|forecast| {
            text!(
                lang,
                "report-column-tiflash",
                release = self.snapshot.release_name(forecast.release)
            )
        }));

        let repair_of = |table: &TableLoss, forecast: &Forecast| {
            forecast.tables.get(&table.id).and_then(|table| table.tiflash)
        };
        let needs_repair = |table: &TableLoss| {
            let mut repairs = forecasts().filter_map(|forecast| repair_of(table, forecast));
            repairs.any(|repair| repair != TiflashRepair::Nothing)
        };
        let tables = self.plan.tables.iter();
        let mut affected: Vec<&TableLoss> =
            tables.filter(|table| table.hit > 0 || needs_repair(table)).collect();
        affected.stable_sort_by_key(|table| std::cmp::Reverse((table.emptied, table.hit)));

        // A Region is *hit* if it cannot elect a leader, and *emptied* if it loses all its data.
        let mut rows = vec![titles];
        for table in affected {
            let hit = text!(lang, "report-of", count = table.hit, all = table.regions);
            let mut row = vec![self.table_name(table.id), hit, table.emptied.to_string()];
            for forecast in forecasts() {
                let label =
                    repair_of(table, forecast).map_or("–", |needed| repair_label(needed, lang));
                row.push(label.to_owned());
            }
            rows.push(row);
        }

        // The last row is for the Regions outside tables, which have no TiFlash replicas.
        let outside = self.plan.outside_tables;
        if outside.hit > 0 {
            let hit = text!(lang, "report-of", count = outside.hit, all = outside.regions);
            let name = lang.text("report-outside-tables").to_owned();
            let mut row = vec![name, hit, outside.emptied.to_string()];
            row.extend(forecasts().map(|_| "–".to_owned()));
            rows.push(row);
        }
        rows
    }

    /// The section on TiFlash: the tables that want more replicas than there will be stores, the
    /// explanations of `repairs`, and the tables that are reset to be safe. `None` if it is empty.
    fn tiflash_section(&self, repairs: Vec<String>) -> Option<PlanSection> {
        let SectionBuilder { snapshot, plan, lang, .. } = *self;
        let left = plan.stores_left(Engine::TiFlash);
        let with_too_many = snapshot.tiflash_replicas.iter().filter(|(_, wanted)| **wanted > left);
        let tables: Vec<TableId> = with_too_many.map(|(table, _)| *table).collect();
        let mut lines = Vec::new();
        if !tables.is_empty() {
            lines.push(text!(
                lang,
                "report-tiflash-left",
                left,
                tables = self.table_names(&tables)
            ));
        }
        lines.extend(repairs);

        // Name the tables that are reset as a precaution, because no simulation covers them. If no
        // Region is lost, there is no recovery, and so no reset.
        let simulated_repairs = tiflash_repairs(self.forecasts);
        let resets = match plan.regions.lost() {
            0 => TiflashResets::default(),
            _ => {
                let earlier = RecoveryAccount::facts(snapshot);
                TiflashResets::new(snapshot, plan, earlier.as_ref(), self.forecasts.first())
            }
        };
        let assumed: Vec<_> = resets.assumed.into_iter().collect();
        if !assumed.is_empty() {
            lines.push(text!(lang, "report-tiflash-assumed", tables = self.table_names(&assumed)));
        }

        // Ask for the input that would make the advice more exact.
        let reset_repairs = [TiflashRepair::Reset, TiflashRepair::ResetAndWait];
        let needs_reset = !assumed.is_empty()
            || reset_repairs.iter().any(|repair| simulated_repairs.contains(repair));
        if snapshot.tiflash_replicas.is_empty() && needs_reset {
            lines.push(lang.text("report-tiflash-add-numbers").to_owned());
        }
        if snapshot.rules.is_empty() && !simulated_repairs.is_empty() {
            lines.push(lang.text("report-tiflash-add-rules").to_owned());
        }
        (!lines.is_empty()).then(|| self.section("report-tiflash", lines))
    }

    fn table_names(&self, tables: &[TableId]) -> String {
        let names: Vec<String> = tables.iter().map(|id| self.table_name(*id)).collect();
        short_list(self.lang, &names)
    }

    /// The sections for a plan in which no Region is known to have lost its majority.
    fn no_loss_sections(&self, report: &Report<'_>) -> Vec<PlanSection> {
        let SectionBuilder { snapshot, plan, lang, .. } = *self;
        if snapshot.stores.is_empty() || snapshot.regions.is_empty() {
            let no_data = self.section("report-no-data", Vec::new());
            let afterwards =
                self.finished_recovery().map(|_| self.afterwards_section().in_capitals());
            return [no_data].into_iter().chain(afterwards).collect();
        }

        let heading = no_loss_heading(report);
        let is_after_recovery = self.finished_recovery().is_some();
        let mut lines = advice::doubts_about_files(report);
        // After a recovery, the advice for afterwards takes the place of this count.
        if plan.regions.degraded > 0 && !is_after_recovery {
            lines.push(text!(lang, "report-degraded", count = plan.regions.degraded));
        }

        let mut sections = vec![self.section(heading, lines)];
        if is_after_recovery {
            sections.push(self.afterwards_section().in_capitals());
        }
        let no_repair_notes = Vec::new();
        sections.extend(self.tiflash_section(no_repair_notes).map(PlanSection::in_capitals));
        sections.extend(self.labels_section().map(PlanSection::in_capitals));
        sections
    }

    /// The section on mistakes in the location labels, if there are any.
    fn labels_section(&self) -> Option<PlanSection> {
        let mistakes = crate::recovery::mislabeled::find_mislabeled_stores(self.snapshot);
        let lines: Vec<String> = mistakes.iter().map(|mistake| mistake.text(self.lang)).collect();
        (!lines.is_empty()).then(|| self.section("report-labels", lines))
    }

    /// The line for one level, such as zones: its costliest single failure, or that it has none.
    fn level_summary(&self, level: &FailureLevel) -> String {
        let lang = self.lang;
        let label = match level.label.as_deref() {
            None => lang.text("report-one-store"),
            Some(tolerance::MACHINE) => lang.text("label-machine"),
            Some(label) => label,
        };
        let Some(GroupLoss { groups, regions, tables }) = level.single_losses.first() else {
            return text!(lang, "report-any-one", label, count = level.groups);
        };

        let tables = if tables.is_empty() {
            String::new()
        } else {
            format!(" ({})", self.table_names(tables))
        };
        let groups = groups.join(" + ");
        if self.snapshot.regions.iter().all(|region| region.peers.len() == 1) {
            text!(lang, "report-would-lose-copy", label, groups, regions, tables)
        } else {
            text!(lang, "report-would-lose", label, groups, regions, tables)
        }
    }

    /// Keeps the first `count` lines, and folds the rest into one more.
    fn fold_after(&self, count: usize, mut lines: Vec<String>) -> Vec<SectionLine> {
        let rest = lines.split_off(count.min(lines.len()));
        let mut entries: Vec<SectionLine> = lines.into_iter().map(SectionLine::from).collect();
        if !rest.is_empty() {
            let text = text!(self.lang, "report-more", more = rest.len());
            entries.push(SectionLine { text, rest, command: None });
        }
        entries
    }

    /// Pads the cells so that the columns line up, and folds the rows beyond the limit.
    fn align_rows(&self, rows: Vec<Vec<String>>) -> Vec<SectionLine> {
        self.fold_after(MAX_ROWS, aligned(&rows))
    }
}
