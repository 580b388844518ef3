//! The recovery plan as a page of text, in the order in which an operator has to know it.

pub mod advice;

use std::collections::BTreeSet;

use sim::event::RecoveryStage;
use sim::sorted::Order;
use sim::store::Engine;
use sim::{StoreId, TableId};
use text::{Lang, list, text};
use unicode_width::UnicodeWidthStr;

use crate::cure::commands::{self, API, ListedCommand, PlannedCommand};
use crate::cure::shell;
use crate::recovery::bring_back::BringBack;
use crate::recovery::forecast::{Forecast, Frequency};
use crate::recovery::rehearsal::{Chance, TiflashRepair};
use crate::recovery::steps::{after_failure, is_repeat};
use crate::recovery::tables::TableLoss;
use crate::recovery::tiflash::Resets;
use crate::recovery::tolerance::{self, Level, Loss, Mislabeled};
use crate::recovery::warning::Warning;
use crate::{Majorities, Plan, Progress, Report};
use cluster_files::{Problem, Snapshot};

/// How many rows of a list are shown at once.
const ROWS: usize = 20;

/// How many possible failures are listed at each level.
const WORST: usize = 5;

/// The page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    /// What was read, and what is not known.
    pub facts: Vec<Section>,
    /// What follows from it.
    pub sections: Vec<Section>,
    pub commands_heading: &'static str,
    pub commands: Vec<ListedCommand>,
    /// What to know once these commands are done.
    pub afterwards: Option<Section>,
}

/// Lines below a heading.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Section {
    pub heading: String,
    pub lines: Vec<Entry>,
}

/// A line of a section. The page can unfold it if it stands for the rest of a list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    pub text: String,
    /// The rest of a list, where the line only says how long that is.
    pub rest: Vec<String>,
    /// The command that the line leads up to. It deletes something, so the page sets it apart.
    pub command: Option<String>,
}

impl Entry {
    /// Its text for a terminal or a ticket, where nobody can unfold the rest of a list.
    pub fn folded(&self, lang: Lang) -> String {
        match &self.command {
            Some(command) => text!(lang, "report-with-command", line = self.text, command),
            None if self.rest.is_empty() => self.text.clone(),
            None => text!(lang, "report-rest-in-json", line = self.text),
        }
    }
}

impl Section {
    /// The same with its heading in capitals, as a terminal shows it.
    fn in_capitals(self) -> Section {
        Section { heading: self.heading.to_uppercase(), ..self }
    }
}

impl From<String> for Entry {
    fn from(text: String) -> Entry {
        Entry { text, ..Entry::default() }
    }
}

impl Sheet {
    pub fn of(report: &Report<'_>) -> Sheet {
        let Report { input: snapshot, plan, forecasts, recovery: steps, .. } = report;
        let lang = report.lang;
        let page = Page { snapshot, plan, forecasts, lang };
        let mut facts = vec![page.read()];
        let has_log = |store: &StoreId| snapshot.logs.keys().any(|(_, of)| of == store);
        if 0 < plan.regions.lost() && !plan.failed.iter().all(has_log) {
            facts.insert(
                0,
                page.section(
                    "report-cannot-know",
                    vec![lang.text("report-log-positions").to_owned()],
                ),
            );
        }
        let warnings = Warning::all(snapshot, plan);
        let problems = report.problems.iter().cloned();
        let lines = problems.chain(warnings.iter().map(|warning| warning.text(lang)));
        let lines: Vec<Entry> = lines.map(Entry::from).collect();
        if !lines.is_empty() {
            // Where harm may be hidden, that is what has to be known first.
            let is_first = plan.verdict(snapshot) == Majorities::NotEnoughData
                || snapshot.problems.len() < report.problems.len();
            let at = if is_first { 0 } else { facts.len() };
            facts.insert(at, Section { heading: lang.text("report-problems").to_owned(), lines });
        }
        let progress = Progress::of(snapshot).filter(|shown| shown.stage != RecoveryStage::Idle);
        let way_on = after_failure(snapshot, steps).map(|step| step.note(lang));
        let progress = progress.map(|shown| {
            page.section("report-progress", shown.lines(lang).into_iter().chain(way_on).collect())
        });
        let what_if = what_if(report).map(Section::in_capitals);
        let (follows, afterwards) = match plan.regions.lost() {
            0 => (page.healthy(), None),
            _ if advice::is_only_what_if(report) => (vec![page.recovered()], None),
            _ => (page.recovery(), Some(page.afterwards().in_capitals())),
        };
        let sections = progress.into_iter().chain(what_if).chain(follows).collect();
        let commands = commands::listed(steps, lang);
        let gives_up = steps.iter().any(PlannedCommand::gives_up) && !is_repeat(snapshot, plan);
        let commands_heading =
            lang.text(if gives_up { "report-commands-if-lost" } else { "report-commands" });
        Sheet { facts, sections, commands_heading, commands, afterwards }
    }
}

/// What was read, the stores first.
pub fn read(snapshot: &Snapshot, plan: &Plan, lang: Lang) -> Vec<String> {
    let logs: BTreeSet<StoreId> = snapshot.logs.keys().map(|(_, store)| *store).collect();
    let [rules, replicas] = [snapshot.rules.len(), snapshot.tiflash_replicas.len()];
    let found = [
        Some(text!(lang, "report-read-stores", count = snapshot.stores.len())),
        Some(text!(lang, "report-read-regions", count = snapshot.regions.len())),
        Some(text!(lang, "report-read-tables", count = plan.tables.len())),
        (0 < rules).then(|| text!(lang, "report-read-rules", count = rules)),
        (0 < replicas).then(|| text!(lang, "report-read-replicas", count = replicas)),
        (!logs.is_empty()).then(|| text!(lang, "report-read-logs", count = logs.len())),
    ];
    found.into_iter().flatten().collect()
}

/// How many failures the cluster can take, in a line for stores and one for each label.
pub fn tolerance(report: &Report<'_>) -> Vec<String> {
    let Report { input: snapshot, plan, forecasts, lang, .. } = report;
    let page = Page { snapshot, plan, forecasts, lang: *lang };
    let worst = |level: &Level| page.level(level).swap_remove(0).text;
    plan.tolerance(snapshot).iter().map(worst).collect()
}

/// The remarks on TiFlash replicas that stand beside a recovery's losses. Where no Region has
/// lost its majority, the cost of further failures.
pub fn remarks(report: &Report<'_>) -> Vec<Section> {
    let Report { input: snapshot, plan, forecasts, lang, .. } = report;
    let page = Page { snapshot, plan, forecasts, lang: *lang };
    let rest: Vec<Section> = match plan.regions.lost() {
        0 => page.risks(),
        _ if advice::is_only_what_if(report) => Vec::new(),
        _ => Vec::from_iter(page.tiflash(Vec::new())),
    };
    what_if(report).into_iter().chain(rest).collect()
}

/// The advice for after the recovery that is planned, or that PD shows as finished.
pub fn afterwards(report: &Report<'_>) -> Option<Section> {
    let Report { input: snapshot, plan, forecasts, lang, .. } = report;
    let page = Page { snapshot, plan, forecasts, lang: *lang };
    let is_due = match plan.regions.lost() {
        0 => page.finished().is_some(),
        _ => !advice::is_only_what_if(report),
    };
    is_due.then(|| page.afterwards())
}

/// The note on a step that starts stores instead of a recovery.
pub fn how_to_start(step: &PlannedCommand, lang: Lang) -> String {
    if step.is_for_operator() { step.note(lang) } else { text!(lang, "plan-start-again") }
}

/// Says that living stores were named as failed, so that the plan does not read as an outage.
fn what_if(report: &Report<'_>) -> Option<Section> {
    let (lang, living) = (report.lang, advice::living(report));
    let count = report.plan.regions.lost();
    let is_known = 0 < count || report.plan_verdict() == Majorities::NoMajorityLost;
    let cost = is_known.then(|| text!(lang, "report-what-if-alive", count));
    let lines = cost.into_iter().chain([text!(lang, "report-what-if-scope")]);
    (!living.is_empty()).then(|| Section {
        heading: text!(lang, "report-what-if", stores = list(lang, &living)),
        lines: lines.map(Entry::from).collect(),
    })
}

/// How the recovery as a whole goes on each release, and what decides that.
pub fn course(snapshot: &Snapshot, plan: &Plan, forecasts: &[Forecast], lang: Lang) -> Vec<String> {
    let page = Page { snapshot, plan, forecasts, lang };
    forecasts.iter().flat_map(|forecast| page.course(forecast)).collect()
}

/// What the words mean that tell how TiFlash replicas come back, and which logs decide it.
pub fn repairs(snapshot: &Snapshot, forecasts: &[Forecast], lang: Lang) -> Vec<String> {
    let meanings = tiflash_repairs(forecasts).into_iter().filter_map(|repair| match repair {
        TiflashRepair::Nothing => None,
        TiflashRepair::Reset => Some("report-tiflash-reset-means"),
        TiflashRepair::ResetAndWait => Some("report-tiflash-wait-means"),
        TiflashRepair::Unknown => Some("report-tiflash-stuck-means"),
        TiflashRepair::NotSimulated => Some("report-tiflash-rules-means"),
    });
    let decides: BTreeSet<StoreId> =
        forecasts.iter().flat_map(|forecast| &forecast.tiflash_decides).copied().collect();
    let first = decides.first().and_then(|store| snapshot.stores.get(store));
    let depends = first.map(|first| {
        let stores: Vec<String> = decides.iter().map(|store| format!("TiFlash {store}")).collect();
        let command = shell::dump_logs(snapshot, &first.meta);
        text!(lang, "report-tiflash-depends", stores = list(lang, &stores), command)
    });
    let mut lines: Vec<String> = meanings.map(|key| lang.text(key).to_owned()).collect();
    // The sentence on logs chooses among these repairs.
    lines.extend(depends.filter(|_| !lines.is_empty()));
    lines
}

fn tiflash_repairs(forecasts: &[Forecast]) -> BTreeSet<TiflashRepair> {
    let tables = forecasts.iter().flat_map(|forecast| forecast.tables.values());
    tables.filter_map(|table| table.tiflash).collect()
}

/// How TiFlash replicas come back, in a word or two.
pub fn repair(repair: TiflashRepair, lang: Lang) -> &'static str {
    lang.text(match repair {
        TiflashRepair::Nothing => "report-tiflash-back",
        TiflashRepair::Reset => "report-tiflash-reset",
        TiflashRepair::ResetAndWait => "report-tiflash-wait",
        TiflashRepair::Unknown => "report-tiflash-stuck",
        TiflashRepair::NotSimulated => "report-tiflash-rules",
    })
}

/// What the sections are made of.
struct Page<'a> {
    snapshot: &'a Snapshot,
    plan: &'a Plan,
    forecasts: &'a [Forecast],
    lang: Lang,
}

impl Page<'_> {
    fn section(&self, heading: &'static str, lines: Vec<String>) -> Section {
        let lines = lines.into_iter().map(Entry::from).collect();
        Section { heading: self.lang.text(heading).to_owned(), lines }
    }

    /// What was read.
    fn read(&self) -> Section {
        let Page { snapshot, plan, lang, .. } = *self;
        let mut found = read(snapshot, plan, lang);
        if !plan.failed.is_empty() {
            let failed: Vec<String> = plan.failed.iter().map(|id| self.store(*id)).collect();
            found[0] =
                text!(lang, "report-failed", stores = found[0], failed = list(lang, &failed));
        }
        let mut lines = vec![found.join(" · ")];
        lines
            .extend(plan.next_command(snapshot).map(|command| text!(lang, "report-next", command)));
        self.section("report-read", lines)
    }

    /// `TiKV 4`, or `store 4` where nobody said what it is.
    fn store(&self, id: StoreId) -> String {
        match self.snapshot.stores.get(&id) {
            Some(store) => format!("{} {id}", store.meta.engine.name()),
            None => text!(self.lang, "report-store", id),
        }
    }

    fn table(&self, id: TableId) -> String {
        self.snapshot.name_of_table(id, self.lang)
    }

    fn recovery(&self) -> Vec<Section> {
        let is_decided = self.has_begun() || is_repeat(self.snapshot, self.plan);
        let bring_back = (!is_decided).then(|| self.bring_back());
        let mut sections: Vec<Section> = bring_back.into_iter().chain([self.recovered()]).collect();
        let tiflash = self.tiflash(repairs(self.snapshot, self.forecasts, self.lang));
        sections.extend(tiflash.map(Section::in_capitals));
        for (section, number) in sections.iter_mut().zip(1..) {
            section.heading = format!("{number}. {}", section.heading);
        }
        sections
    }

    /// What is left to do after a recovery. If PD shows that it has finished, the files tell more.
    fn afterwards(&self) -> Section {
        let Page { snapshot, plan, lang, .. } = *self;
        let mut lines = Vec::new();
        let finished = self.finished().filter(|_| plan.regions.lost() == 0);
        if let Some(Progress { affected, .. }) = finished
            && !affected.is_empty()
        {
            lines.push(text!(lang, "report-check", tables = self.tables_named(&affected)));
        }
        // Where the names are known, the commands check the tables.
        if snapshot.table_names.is_empty() || !plan.unnamed(snapshot).is_empty() {
            lines.push(text!(lang, "report-check-all"));
        }
        lines.push(text!(lang, "report-remove-tombstone"));
        lines.push(text!(lang, "report-restart"));
        let mut section = self.section("report-afterwards", lines);

        // The route that deletes a Region from storage came with 7.3. PD: `server/api/router.go`.
        // The knobs cannot tell, because 7.1 stands for 7.2 to 7.4.
        let is_old = snapshot.is_before((7, 3));
        let mut delete = |key, place: &str| {
            let command = format!("curl -X DELETE {API}/admin/{place}/region/REGION_ID");
            section
                .lines
                .push(Entry { command: Some(command), ..lang.text(key).to_owned().into() });
        };
        if is_old != Some(true) {
            delete("report-delete-from-storage", "storage");
        }
        if is_old != Some(false) {
            delete("report-delete-from-cache", "cache");
        }
        section
    }

    /// Whether PD has carried out the command already that the plan is about.
    fn has_begun(&self) -> bool {
        Progress::of(self.snapshot).is_some_and(|shown| shown.has_given_up)
    }

    /// The recovery that PD shows, if it has finished.
    fn finished(&self) -> Option<Progress> {
        Progress::of(self.snapshot).filter(|shown| shown.stage == RecoveryStage::Finished)
    }

    /// Which stores to bring back instead.
    fn bring_back(&self) -> Section {
        let Page { plan, lang, .. } = *self;
        let all = plan.regions.lost();
        let BringBack { sets, alone, .. } = &plan.bring_back;
        let mut alone = alone.clone();
        alone.order_by_key(|(_, regained)| std::cmp::Reverse(*regained));
        let heading = match sets.first().map(Vec::len) {
            _ if !plan.may_return.is_empty() => "report-bring-back-unlisted",
            None if alone.iter().any(|(_, regained)| 0 < *regained) => "report-bring-back-some",
            None => "report-bring-back-none",
            Some(1) => "report-bring-back-one",
            Some(_) => "report-bring-back-group",
        };
        let mut lines: Vec<Entry> = Vec::new();
        for group in sets.iter().filter(|group| 1 < group.len()) {
            let names: Vec<String> = group.iter().map(|id| self.store(*id)).collect();
            lines.push(names.join(" + ").into());
        }
        if !lines.is_empty() {
            lines.push(lang.text("report-alone").to_owned().into());
        }
        let rows = alone.into_iter().map(|(id, count)| {
            let address = self.snapshot.stores.get(&id).map(|store| store.meta.address.clone());
            let regained = text!(lang, "report-regained", count, all);
            vec![self.store(id), address.unwrap_or_default(), regained]
        });
        lines.extend(self.rows(rows.collect()));
        let start_again = crate::start_again(self.snapshot, plan);
        if !start_again.is_empty() {
            lines.extend([Entry::default(), how_to_start(&start_again[0], lang).into()]);
            lines.extend(start_again.into_iter().map(|start| Entry::from(start.command())));
        }
        Section { heading: lang.text(heading).to_owned(), lines }
    }

    /// What a recovery does to the Regions and the tables.
    fn recovered(&self) -> Section {
        let Page { plan, lang, .. } = *self;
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
        let counts = counts.into_iter().filter(|(count, _)| 0 < *count);
        let mut lines: Vec<String> = counts.map(|(_, line)| line).collect();
        lines.extend(course(self.snapshot, plan, self.forecasts, lang));
        let steps = PlannedCommand::all(self.snapshot, plan, None);
        if steps.contains(&PlannedCommand::AutoDetect) {
            lines.push(lang.text("report-auto-detect").to_owned());
        }
        let mut lines: Vec<Entry> = lines.into_iter().map(Entry::from).collect();
        let rows = self.tables();
        if 1 < rows.len() {
            lines.push(Entry::default());
            lines.extend(self.rows(rows));
        }
        let mut commands = steps.iter().filter(|step| step.gives_up()).map(PlannedCommand::command);
        let command = commands.next().unwrap_or_else(|| "unsafe remove-failed-stores".to_owned());
        let heading = match self.has_begun() {
            true => lang.text("report-recovery-begun").to_owned(),
            false if !Warning::against_recovery(plan).is_empty() => {
                lang.text("report-recovery-withheld").to_owned()
            }
            false if is_repeat(self.snapshot, plan) => {
                text!(lang, "report-recovery-again", command)
            }
            false => text!(lang, "report-recovery", command),
        };
        Section { heading, lines }
    }

    /// How the recovery as a whole goes on a release.
    fn course(&self, forecast: &Forecast) -> Vec<String> {
        let Forecast { fails, takes_s, unusual, tables, .. } = forecast;
        let (lang, release) = (self.lang, self.snapshot.name_of(forecast.release));
        let mut lines = vec![match forecast.risk(self.snapshot) {
            Some(risk) => risk.text(lang),
            None if *fails == Chance::Always => {
                text!(lang, "report-fails", release, seconds = takes_s)
            }
            None => text!(lang, "report-finishes", release, seconds = takes_s),
        }];
        let unavailable = tables.iter().filter(|(_, table)| Frequency::Never < table.unavailable);
        let unavailable: Vec<TableId> = unavailable.map(|(id, _)| *id).collect();
        if !unavailable.is_empty() {
            let tables = self.tables_named(&unavailable);
            lines.push(text!(lang, "report-unavailable", release, tables));
        }
        if !unusual.is_empty() {
            let (count, regions) = (unusual.len(), list(lang, unusual));
            lines.push(text!(lang, "report-not-simulated", release, count, regions));
        }
        lines
    }

    /// The tables that lose something, or whose TiFlash replicas need help, the worst first.
    fn tables(&self) -> Vec<Vec<String>> {
        let lang = self.lang;
        let with_tiflash = Vec::from_iter(self.forecasts.iter().filter(|it| it.has_tiflash()));
        let forecasts = || with_tiflash.iter().copied();
        let titles = ["report-column-table", "report-column-hit", "report-column-emptied"];
        let mut titles: Vec<String> = titles.map(|key| lang.text(key).to_owned()).into();
        titles.extend(forecasts().map(|forecast| {
            text!(lang, "report-column-tiflash", release = self.snapshot.name_of(forecast.release))
        }));
        let of_table = |table: &TableLoss, forecast: &Forecast| {
            forecast.tables.get(&table.id).and_then(|table| table.tiflash)
        };
        let needs_help = |table: &TableLoss| {
            let repairs = forecasts().filter_map(|forecast| of_table(table, forecast));
            repairs.max().is_some_and(|repair| TiflashRepair::Nothing < repair)
        };
        let tables = self.plan.tables.iter();
        let mut hit: Vec<&TableLoss> =
            tables.filter(|table| 0 < table.hit || needs_help(table)).collect();
        hit.order_by_key(|table| std::cmp::Reverse((table.emptied, table.hit)));
        let rows = hit.into_iter().map(|table| {
            let TableLoss { id, regions, hit, emptied, .. } = table;
            let hit = text!(lang, "report-of", count = hit, all = regions);
            let mut row = vec![self.table(*id), hit, emptied.to_string()];
            row.extend(forecasts().map(|forecast| {
                of_table(table, forecast).map_or("–", |found| repair(found, lang)).to_owned()
            }));
            row
        });
        let outside = self.plan.outside_tables;
        let outside = (0 < outside.hit).then(|| {
            let hit = text!(lang, "report-of", count = outside.hit, all = outside.regions);
            let name = lang.text("report-outside-tables").to_owned();
            let mut row = vec![name, hit, outside.emptied.to_string()];
            row.extend(forecasts().map(|_| "–".to_owned()));
            row
        });
        [titles].into_iter().chain(rows).chain(outside).collect()
    }

    /// What the TiFlash replicas need: how they come back, and which tables want more of them than
    /// there will be stores for.
    fn tiflash(&self, repairs: Vec<String>) -> Option<Section> {
        let Page { snapshot, plan, lang, .. } = *self;
        let left = plan.left(Engine::TiFlash);
        let wanting = snapshot.tiflash_replicas.iter().filter(|(_, wanted)| left < **wanted);
        let tables: Vec<TableId> = wanting.map(|(table, _)| *table).collect();
        let mut lines = Vec::new();
        if !tables.is_empty() {
            lines.push(text!(
                lang,
                "report-tiflash-left",
                left,
                tables = self.tables_named(&tables)
            ));
        }
        lines.extend(repairs);
        let found = tiflash_repairs(self.forecasts);
        let resets = match plan.regions.lost() {
            0 => Resets::default(),
            _ => Resets::of(snapshot, plan, self.forecasts.first()),
        };
        let assumed = Vec::from_iter(resets.assumed);
        if !assumed.is_empty() {
            lines.push(text!(lang, "report-tiflash-assumed", tables = self.tables_named(&assumed)));
        }
        let is_reset = [TiflashRepair::Reset, TiflashRepair::ResetAndWait];
        let needs_reset = !assumed.is_empty() || is_reset.iter().any(|one| found.contains(one));
        if snapshot.tiflash_replicas.is_empty() && needs_reset {
            lines.push(lang.text("report-tiflash-add-numbers").to_owned());
        }
        if snapshot.rules.is_empty() && !found.is_empty() {
            lines.push(lang.text("report-tiflash-add-rules").to_owned());
        }
        (!lines.is_empty()).then(|| self.section("report-tiflash", lines))
    }

    fn tables_named(&self, tables: &[TableId]) -> String {
        let names: Vec<String> = tables.iter().map(|id| self.table(*id)).collect();
        list(self.lang, &names)
    }

    /// What the loss of something else would cost a cluster in which every Region has its majority.
    fn healthy(&self) -> Vec<Section> {
        let Page { snapshot, plan, lang, .. } = *self;
        if snapshot.stores.is_empty() || snapshot.regions.is_empty() {
            let no_data = self.section("report-no-data", Vec::new());
            let afterwards = self.finished().map(|_| self.afterwards().in_capitals());
            return [no_data].into_iter().chain(afterwards).collect();
        }
        let heading = match plan.verdict(snapshot) {
            _ if !plan.majority_in_doubt.is_empty() => "report-loss-in-doubt",
            _ if plan.has_majorities_after_return(snapshot) => "report-no-loss-then",
            Majorities::NoMajorityLost => "report-no-loss",
            _ if !plan.without_leader.is_empty() => "report-no-leader",
            _ if snapshot.is_complete() || snapshot.problems.iter().any(Problem::hides_stores) => {
                "report-loss-in-doubt"
            }
            Majorities::MajorityLost | Majorities::NotEnoughData => "report-no-loss-seen",
        };
        let is_afterwards = self.finished().is_some();
        let lines = match plan.regions.degraded {
            count @ 1.. if !is_afterwards => vec![text!(lang, "report-degraded", count)],
            _ => Vec::new(),
        };
        let mut sections = vec![self.section(heading, lines)];
        if is_afterwards {
            sections.push(self.afterwards().in_capitals());
        }
        sections.extend(self.tiflash(Vec::new()).map(Section::in_capitals));
        sections.extend(self.risks().into_iter().map(Section::in_capitals));
        sections
    }

    /// The cost of further failures, and the labels that do not fit.
    fn risks(&self) -> Vec<Section> {
        let Page { snapshot, plan, lang, .. } = *self;
        let mut sections = Vec::new();
        let levels = plan.tolerance(snapshot);
        if !levels.is_empty() {
            let (down, pending) = (&plan.with_down_voter, &plan.with_pending_voter);
            let down = (!down.is_empty())
                .then(|| text!(lang, "report-down-voters", regions = list(lang, down)));
            let pending = (!pending.is_empty())
                .then(|| text!(lang, "report-pending-voters", regions = list(lang, pending)));
            let late = down.into_iter().chain(pending).map(Entry::from);
            let lines = late.chain(levels.iter().flat_map(|level| self.level(level))).collect();
            sections.push(Section { heading: lang.text("report-tolerance").to_owned(), lines });
        }
        let labels = tolerance::mislabeled(snapshot);
        if !labels.is_empty() {
            let lines = labels.iter().map(|label| label.text(lang)).collect();
            sections.push(self.section("report-labels", lines));
        }
        sections
    }

    fn level(&self, level: &Level) -> Vec<Entry> {
        let lang = self.lang;
        let label = match level.label.as_deref() {
            None => lang.text("report-one-store"),
            Some(tolerance::MACHINE) => lang.text("report-machine"),
            Some(label) => label,
        };
        let loss = |Loss { groups, regions, tables }: &Loss| {
            let tables = match tables.is_empty() {
                true => String::new(),
                false => format!(" ({})", self.tables_named(tables)),
            };
            text!(lang, "report-would-lose", label, groups = groups.join(" + "), regions, tables)
        };
        let mut lines = self.first(WORST, level.one.iter().map(loss).collect());
        if lines.is_empty() {
            lines.push(text!(lang, "report-any-one", label, count = level.groups).into());
        }
        lines.extend(level.two.first().map(|worst| {
            let worst = loss(worst);
            Entry::from(text!(lang, "report-worst-two", pairs = level.two.len(), worst))
        }));
        lines
    }

    /// So many lines, and one that stands for the rest.
    fn first(&self, count: usize, mut lines: Vec<String>) -> Vec<Entry> {
        let rest = lines.split_off(count.min(lines.len()));
        let more = rest.len();
        let text = text!(self.lang, "report-more", more);
        let last = (0 < more).then_some(Entry { text, rest, command: None });
        lines.into_iter().map(Entry::from).chain(last).collect()
    }

    /// The rows with their columns below each other.
    fn rows(&self, rows: Vec<Vec<String>>) -> Vec<Entry> {
        let widest = |column: usize| rows.iter().map(|row| row[column].width()).max().unwrap_or(0);
        let widths: Vec<usize> = (0..rows.first().map_or(0, Vec::len)).map(widest).collect();
        let line = |row: &Vec<String>| {
            let cells = row.iter().zip(&widths);
            let cells =
                cells.map(|(cell, widest)| format!("{cell}{}", " ".repeat(widest - cell.width())));
            cells.collect::<Vec<_>>().join("   ").trim_end().to_owned()
        };
        self.first(ROWS, rows.iter().map(line).collect())
    }
}

impl Mislabeled {
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Mislabeled::Missing { label, stores } => {
                text!(lang, "report-label-missing", label, stores = list(lang, stores))
            }
            Mislabeled::OneMachine { label, machine, stores } => {
                text!(lang, "report-one-machine", label, machine, stores = list(lang, stores))
            }
        }
    }
}
