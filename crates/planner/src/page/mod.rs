//! The plan of a recovery as a page: what to do first, then what would be lost otherwise, table by
//! table, and what to type.

pub mod live;
mod marks;
mod rows;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use plan::bring_back::BringBack;
use plan::commands::{self, PlannedCommand};
use plan::plan::TABLE_NAMES;
use plan::rehearsal::{Chance, TiflashRepair};
use plan::warning::Warning;
use plan::{Forecast, Plan, Problem, Progress, Snapshot, Verdict};
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};
use text::{Lang, text};
use view::picture::Mark;
use yew::{Html, classes, html};

use figure::{drawing, terms};
use marks::Members;
use rows::{Column, Rows, TableGroup};

/// How many Regions are named on the page. All are in what `regionscope plan --json` prints.
const MOST_IDS: usize = 500;

/// What the page shows.
pub struct Page<'a> {
    snapshot: &'a Snapshot,
    plan: &'a Plan,
    forecasts: &'a [Forecast],
    rows: Rows,
    /// Whether all tables are in one schema: then its name is left out.
    has_one_schema: bool,
    lang: Lang,
}

impl Page<'_> {
    /// The page of this plan, with the recovery simulated on some releases.
    pub fn of<'a>(
        snapshot: &'a Snapshot,
        plan: &'a Plan,
        forecasts: &'a [Forecast],
        lang: Lang,
    ) -> Page<'a> {
        let mut schemas = snapshot.table_names.values().map(|name| name.split('.').next());
        let first = schemas.next();
        let has_one_schema = schemas.all(|schema| Some(schema) == first);
        let rows = Rows::of(snapshot, plan, forecasts);
        Page { snapshot, plan, forecasts, rows, has_one_schema, lang }
    }

    /// Its HTML.
    pub fn html(&self) -> Html {
        let is_lost = 0 < self.plan.regions.lost() && !self.fails();
        let above = html! {
            <>
                { self.facts() }
                <h1>{ self.headline() }</h1>
                { self.failed() }
                { self.progress() }
                { self.problems() }
            </>
        };
        if self.snapshot.stores.is_empty() && self.snapshot.regions.is_empty() {
            return above;
        }
        html! {
            <>
                { above }
                <div class={classes!("summaries", is_lost.then_some("paired"))}>
                    { self.members() }
                    if is_lost { { self.losses() } }
                </div>
                { self.legend() }
                { self.regions() }
                { self.actions() }
                { self.start_again() }
                // What makes it worse has to be known before the commands are typed.
                { self.sections() }
                { self.commands() }
            </>
        }
    }

    /// What was read.
    fn facts(&self) -> Html {
        let Page { snapshot, plan, lang, .. } = self;
        let add_logs = snapshot.log_command().filter(|_| 0 < plan.regions.lost());
        let next = snapshot.problems.iter().find_map(Problem::command);
        let how_to_add = |command| text!(*lang, "plan-page-how-to-add-logs", command);
        html! {
            <div class="facts">
                { for plan::sheet::read(snapshot, plan, *lang).into_iter().map(|read| html! {
                    <span>{ read }</span>
                }) }
                if let Some(command) = next {
                    <span>{ terms::with_code(&text!(*lang, "plan-page-next", command)) }</span>
                } else if plan.lacks_names(snapshot) {
                    <details>
                        <summary>{ lang.text("plan-page-add-names") }</summary>
                        <p>{ terms::with_code(
                            &text!(*lang, "plan-page-how-to-add-names", command = TABLE_NAMES)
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

    /// Whether the recovery fails in any case on the cluster's release.
    fn fails(&self) -> bool {
        self.forecasts.first().is_some_and(|forecast| forecast.fails == Chance::Always)
    }

    /// What to do, in one sentence. It says which dead stores it takes to come back.
    pub fn headline(&self) -> String {
        if let Some(shown) = self.begun() {
            return shown.lines(self.lang).swap_remove(0);
        }
        let advice = match self.snapshot.is_complete() || self.plan.regions.lost() == 0 {
            true => self.advice(),
            false => text!(self.lang, "plan-page-partly", advice = self.advice()),
        };
        match &self.plan.assumed_to_return[..] {
            [] => advice,
            returning => {
                text!(self.lang, "plan-page-with", stores = self.named(returning), advice)
            }
        }
    }

    /// `store 1`, or `stores 1, 2`.
    fn named(&self, stores: &[StoreId]) -> String {
        let ids: Vec<String> = stores.iter().map(StoreId::to_string).collect();
        let ids = self.lang.list(&ids);
        text!(self.lang, "plan-page-stores", count = stores.len(), ids)
    }

    fn advice(&self) -> String {
        let Page { snapshot, plan, lang, .. } = self;
        let sets = &plan.bring_back.sets;
        let any = |texts: Vec<String>| {
            let or = |first, second| text!(*lang, "plan-page-or", first, second);
            texts.into_iter().reduce(or).unwrap_or_default()
        };
        let and = |first, second| text!(*lang, "plan-page-and", first, second);
        let together =
            |set: &Vec<StoreId>| set.iter().map(StoreId::to_string).reduce(and).unwrap_or_default();
        // Whoever unticks a dead store asks what its return would change.
        if plan.has_majorities_after_return(snapshot) {
            return lang.text("plan-page-healthy").to_owned();
        }
        match plan.verdict(snapshot) {
            Verdict::NotEnoughData if snapshot.is_complete() && !plan.without_leader.is_empty() => {
                text!(*lang, "plan-page-no-leader", count = plan.without_leader.len())
            }
            Verdict::NotEnoughData => lang.text("plan-page-not-enough").to_owned(),
            Verdict::NoMajorityLost if plan.failed.is_empty() => {
                lang.text("plan-page-healthy").to_owned()
            }
            Verdict::NoMajorityLost => lang.text("plan-page-no-recovery").to_owned(),
            Verdict::MajorityLost if !plan.may_return.is_empty() => {
                text!(*lang, "plan-page-may-return", stores = self.named(&plan.may_return))
            }
            Verdict::MajorityLost => match sets.first().map(Vec::len) {
                None => text!(*lang, "plan-page-lost", count = plan.regions.lost()),
                Some(1) => {
                    let stores =
                        sets.iter().map(|set| text!(*lang, "plan-page-store", id = set[0]));
                    text!(*lang, "plan-page-start", stores = any(stores.collect()))
                }
                Some(count) if let Some((stores, first)) = self.any_of(count) => {
                    let stores: Vec<String> = stores.iter().map(StoreId::to_string).collect();
                    let stores = lang.list(&stores);
                    match first {
                        Some(first) => {
                            text!(*lang, "plan-page-start-any-first", count, stores, first)
                        }
                        None => text!(*lang, "plan-page-start-any", count, stores),
                    }
                }
                Some(_) => {
                    let sets = sets.iter().take(3).map(together).collect();
                    text!(*lang, "plan-page-start-all", stores = any(sets))
                }
            },
        }
    }

    /// The stores of which any `count` are enough, and the one that gives most Regions their
    /// majority back by itself, if one does; `None` if only some of these sets are enough.
    fn any_of(&self, count: usize) -> Option<(BTreeSet<StoreId>, Option<StoreId>)> {
        let BringBack { sets, alone, .. } = &self.plan.bring_back;
        let stores: BTreeSet<StoreId> = sets.iter().flatten().copied().collect();
        let helps =
            alone.iter().filter(|(store, regained)| 0 < *regained && stores.contains(store));
        let first = helps.min_by_key(|(_, regained)| Reverse(*regained)).map(|(store, _)| *store);
        let all = (0..count).fold(1, |sets, at| sets * (stores.len() - at) / (at + 1));
        let is_any = all == sets.len() && count < stores.len();
        is_any.then_some((stores, first))
    }

    /// The recovery that PD shows, if it runs or the files are from before it.
    fn begun(&self) -> Option<Progress> {
        Progress::of(self.snapshot).filter(|shown| shown.stage.is_running() || shown.has_given_up)
    }

    /// How far the recovery is that PD shows. Its first line may be the headline.
    fn progress(&self) -> Html {
        let Some(progress) = Progress::of(self.snapshot) else { return html! {} };
        let shown = usize::from(self.begun().is_some());
        let lines = progress.lines(self.lang).split_off(shown);
        if lines.is_empty() {
            return html! {};
        }
        html! {
            <section class="progress">
                <h2>{ self.lang.text("plan-page-running") }</h2>
                { for lines.into_iter().map(|line| html! { <p>{ terms::with_code(&line) }</p> }) }
            </section>
        }
    }

    /// The failed stores with their addresses.
    fn failed(&self) -> Html {
        let store = |id: &StoreId| {
            let meta = &self.snapshot.stores.get(id)?.meta;
            let name = match meta.address.as_str() {
                "" => format!("{} {id}", meta.engine.name()),
                address => format!("{} {id} · {address}", meta.engine.name()),
            };
            Some(html! { <span>{ name }</span> })
        };
        let stores: Vec<Html> = self.plan.failed.iter().filter_map(store).collect();
        html! {
            <p class="facts">
                if !stores.is_empty() {
                    <span>{ self.lang.text("plan-page-failed-list") }</span>
                }
                { for stores }
            </p>
        }
    }

    /// What stands in the way, and what the files do not say.
    fn problems(&self) -> Html {
        let problems = self.snapshot.problems.iter().map(|problem| problem.text(self.lang));
        let warnings = Warning::all(self.snapshot, self.plan);
        // On this page a store is left out by unticking it, which is no mistake.
        let warnings = warnings.iter().filter(|one| !matches!(one, Warning::NotNamed(_)));
        let lines = problems.chain(warnings.map(|warning| warning.text(self.lang)));
        html! {
            <ul class="problems">
                { for lines.map(|line| html! { <li>{ terms::with_code(&line) }</li> }) }
            </ul>
        }
    }

    /// Where the tables have their members now.
    fn members(&self) -> Html {
        let Page { plan, rows, lang, .. } = self;
        let lost = plan.regions.lost();
        html! {
            <div class="summary members">
                <table>
                    <caption>
                        <span>{ lang.text(match self.begun() {
                            Some(_) => "plan-page-before",
                            None if plan.assumed_to_return.is_empty() => "plan-page-now",
                            None => "plan-page-then",
                        }) }</span>{ " " }
                        if 0 < lost {
                            <b class="broken">
                                { text!(*lang, "plan-page-unavailable", count = lost) }
                            </b>
                        } else if plan.verdict(self.snapshot) == Verdict::NoMajorityLost
                            || plan.has_majorities_after_return(self.snapshot)
                        {
                            <b class="whole">{ lang.text("plan-page-available") }</b>
                        }
                    </caption>
                    <thead>{ self.zones() }{ self.stores() }</thead>
                    <tbody>{ for rows.rows.iter().map(|row| self.row(row)) }</tbody>
                    { self.bars() }
                </table>
                { self.sentence() }
            </div>
        }
    }

    fn zones(&self) -> Html {
        let columns = &self.rows.columns;
        if columns.iter().all(|column| column.zone.is_empty()) {
            return html! {};
        }
        let zones = columns.chunk_by(|a, b| a.zone == b.zone);
        html! {
            <tr class="zones">
                <td></td>
                { for zones.enumerate().map(|(at, zone)| html! {
                    <th scope="colgroup" class={(0 < at).then_some("zone")}
                        colspan={zone.len().to_string()}>
                        { if zone[0].zone.is_empty() && zone[0].is_tiflash {
                            "TiFlash".to_owned()
                        } else {
                            zone[0].zone.clone()
                        } }
                    </th>
                }) }
            </tr>
        }
    }

    /// The stores. Each can be ticked as failed, or not.
    fn stores(&self) -> Html {
        let columns = &self.rows.columns;
        html! {
            <tr class="ids">
                <th scope="row">{ self.lang.text("plan-page-failed") }</th>
                { for columns.iter().enumerate().map(|(at, column)| html! {
                    <th scope="col" class={self.column(at)}>{ self.store(column) }</th>
                }) }
            </tr>
        }
    }

    fn store(&self, column: &Column) -> Html {
        let [store] = column.stores[..] else {
            return html! { <span>{ format!("+{}", column.stores.len()) }</span> };
        };
        let label = match self.snapshot.stores.get(&store) {
            Some(known) => {
                let status = known.status.map_or("?", StoreStatus::name);
                format!("{} {store}, {}, {status}", known.meta.engine.name(), known.meta.address)
            }
            None => text!(self.lang, "plan-page-no-record", id = store),
        };
        if self.plan.gone.contains(&store) {
            return html! { <span class="gone" title={label}>{ store.0 }</span> };
        }
        html! {
            <label title={label.clone()}>
                <input type="checkbox" name="failed" value={store.to_string()}
                    id={format!("failed-{store}")} checked={column.is_failed} aria-label={label} />
                { store }
            </label>
        }
    }

    fn column(&self, at: usize) -> yew::Classes {
        let columns = &self.rows.columns;
        let begins = 0 < at && columns[at - 1].zone != columns[at].zone;
        classes!(begins.then_some("zone"))
    }

    fn row(&self, row: &TableGroup) -> Html {
        let is_hit = 0 < row.hit;
        html! {
            <tr class={classes!(is_hit.then_some("meant"))}>
                { self.name(row) }
                { for row.marks.iter().enumerate().map(|(at, mark)| {
                    let is_tiflash = self.rows.columns[at].is_tiflash;
                    let is_meant = is_hit && *mark == Members::Dead && !is_tiflash;
                    let class = classes!(self.column(at), is_meant.then_some("meant"));
                    html! { <td {class}>{ mark.in_cell(self.lang) }</td> }
                }) }
            </tr>
        }
    }

    /// The names of a row's tables: the first one, and all of them on demand. Below it stands how
    /// many Regions they have lost: it may be few of many.
    fn name(&self, row: &TableGroup) -> Html {
        let TableGroup { hit, regions, .. } = row;
        let unavailable = text!(self.lang, "plan-page-unavailable-of", hit, all = regions);
        let names: Vec<String> = row.tables.iter().map(|table| self.table(*table)).collect();
        let name = match &names[..] {
            [] => html! { { self.lang.text("report-outside-tables") } },
            [name] => html! { { name } },
            [name, others @ ..] => html! {
                <details>
                    <summary>
                        { text!(self.lang, "plan-page-and-more", name, more = others.len()) }
                    </summary>
                    <p>{ names.join(", ") }</p>
                </details>
            },
        };
        html! {
            <th scope="row">
                <div class="name">
                    { name }
                    if 0 < *hit {
                        <b class="broken">{ self.per_table(row, unavailable) }</b>
                    }
                </div>
            </th>
        }
    }

    /// A number of Regions, and whether each of a row's tables has so many or all together.
    fn per_table(&self, row: &TableGroup, number: String) -> String {
        match row.tables.len() {
            0 | 1 => number,
            _ if row.is_sum => text!(self.lang, "plan-page-in-total", number),
            _ => text!(self.lang, "plan-page-each", number),
        }
    }

    /// What a recovery does to the data of a row's tables.
    fn data(&self, row: &TableGroup) -> Html {
        let TableGroup { hit, emptied, regions, .. } = row;
        if self.plan.loses_metadata && !row.tables.is_empty() {
            return html! { <td>{ self.lang.text("plan-page-definition-lost") }</td> };
        }
        let all_lost = text!(self.lang, "plan-page-rows-are-lost", emptied, all = regions);
        html! {
            <td>
                if *hit == 0 {
                    { self.lang.text("plan-page-writes-safe") }
                }
                if 0 < *emptied {
                    <div>{ self.per_table(row, all_lost) }</div>
                }
                if emptied < hit {
                    <div>{ self.lang.text("plan-page-writes-may-be-lost") }</div>
                }
            </td>
        }
    }

    /// A table's name, without the schema if all have the same.
    fn table(&self, table: sim::TableId) -> String {
        let Some(name) = self.snapshot.table_names.get(&table) else {
            return text!(self.lang, "unnamed-table", id = table);
        };
        name.split_once('.')
            .filter(|_| self.has_one_schema)
            .map_or(name.as_str(), |(_, name)| name)
            .to_owned()
    }

    /// The bars under the stores that would help.
    fn bars(&self) -> Html {
        let helpful = self.helpful();
        html! {
            <tfoot aria-hidden="true"><tr>
                <td></td>
                { for self.rows.columns.iter().enumerate().map(|(at, column)| {
                    let is_meant = column.stores.iter().any(|store| helpful.contains(store));
                    html! { <td class={classes!(self.column(at), is_meant.then_some("bar"))}></td> }
                }) }
            </tr></tfoot>
        }
    }

    /// The stores that are in a smallest set.
    fn helpful(&self) -> BTreeSet<StoreId> {
        plan::sets(self.snapshot, self.plan).iter().flatten().copied().collect()
    }

    fn sentence(&self) -> Html {
        let Page { snapshot, plan, lang, .. } = self;
        let sets = plan::sets(snapshot, plan);
        let count = plan.regions.lost();
        let sentence = match (sets.len(), sets.first().map(Vec::len)) {
            (_, None) => return html! {},
            (1, Some(1)) => text!(*lang, "plan-page-it-gives", count),
            (_, Some(1)) => text!(*lang, "plan-page-either-gives", count),
            (_, Some(_)) => text!(*lang, "plan-page-together-give", count),
        };
        html! { <p class="helpful">{ sentence }</p> }
    }

    /// What a recovery would cost the tables.
    fn losses(&self) -> Html {
        let Page { plan, rows, lang, .. } = self;
        let hit = plan.tables.iter().filter(|table| 0 < table.hit).count();
        let forecasts = || self.forecasts.iter().filter(|forecast| forecast.has_tiflash());
        let release = |one: &Forecast| {
            text!(*lang, "plan-page-column-tiflash", release = self.snapshot.name_of(one.release))
        };
        html! {
            <div class="summary losses">
                <table>
                    <caption>
                        <span>{ lang.text("plan-page-if-gone") }</span>{ " " }
                        <b>{ match self.snapshot.table_names.is_empty() {
                            _ if plan.loses_metadata => lang.text("plan-page-all-lost").to_owned(),
                            _ if hit == 0 => {
                                text!(*lang, "plan-page-regions-hit", count = plan.regions.lost())
                            }
                            // A Region may have several tables, of which its borders show one.
                            true => text!(*lang, "plan-page-tables-hit-at-least", count = hit),
                            false => text!(*lang, "plan-page-tables-hit", count = hit),
                        } }</b>
                    </caption>
                    <thead>
                        // As high as the zones beside it.
                        <tr class="zones">
                            <td></td>
                            <th scope="colgroup" colspan={(1 + forecasts().count()).to_string()}>
                                { lang.text("plan-page-afterwards") }
                            </th>
                        </tr>
                        <tr class="ids">
                            <td></td>
                            <th scope="col">{ lang.text("plan-page-column-writes") }</th>
                            { for forecasts().map(|one| html! {
                                <th scope="col">
                                    { release(one) }
                                </th>
                            }) }
                        </tr>
                    </thead>
                    <tbody>
                        { for rows.rows.iter().map(|row| html! {
                            <tr class={classes!((0 < row.hit).then_some("meant"))}>
                                { self.name(row) }
                                { self.data(row) }
                                { for row.tiflash.iter().map(|repair| {
                                    self.tiflash(*repair, row.emptied == row.regions)
                                }) }
                            </tr>
                        }) }
                    </tbody>
                </table>
                <div class="meanings">
                    { for plan::sheet::repairs(self.snapshot, self.forecasts, *lang).iter().map(
                        |meaning| html! { <p>{ terms::with_code(meaning) }</p> }
                    ) }
                </div>
            </div>
        }
    }

    fn tiflash(&self, repair: Option<TiflashRepair>, is_emptied: bool) -> Html {
        let Some(repair) = repair else { return html! { <td></td> } };
        if is_emptied {
            return html! { <td>{ self.lang.text("plan-page-tiflash-empty") }</td> };
        }
        let mark = match repair {
            TiflashRepair::Nothing | TiflashRepair::Reset => Some(Mark::Learner),
            TiflashRepair::ResetAndWait | TiflashRepair::Unknown => Some(Mark::Dead),
            TiflashRepair::NotSimulated => None,
        };
        html! {
            <td class="tiflash-after">
                { for mark.map(drawing::icon) }
                { plan::sheet::repair(repair, self.lang) }
            </td>
        }
    }

    /// What else there is to say, in the report's words.
    fn sections(&self) -> Html {
        let sections = plan::sheet::remarks(self.snapshot, self.plan, self.forecasts, self.lang);
        html! {
            // What a heading without lines says, the headline has said.
            { for sections.into_iter().filter(|it| !it.lines.is_empty()).map(|section| html! {
                <section class="more">
                    <h2>{ terms::with_code(&section.heading) }</h2>
                    { for section.lines.iter().map(|line| html! {
                        if line.rest.is_empty() {
                            <p>{ terms::with_code(&line.text) }</p>
                        } else {
                            <details>
                                <summary>{ &line.text }</summary>
                                { for line.rest.iter().map(|line| html! { <p>{ line }</p> }) }
                            </details>
                        }
                    }) }
                </section>
            }) }
        }
    }

    /// The meaning of the marks, and that stores can be ticked.
    fn legend(&self) -> Html {
        let lang = self.lang;
        let marks = [Members::Replica, Members::TiFlash, Members::Dead];
        html! {
            <p class="summary-legend">
                { for marks.into_iter().map(|mark| mark.in_legend(lang)) }
                <span>{ lang.text("plan-page-tick") }</span>
            </p>
        }
    }

    /// The ids of the Regions without a majority.
    fn regions(&self) -> Html {
        let Plan { majority_lost, all_voters_lost, .. } = self.plan;
        let mut ids: Vec<RegionId> = majority_lost.iter().chain(all_voters_lost).copied().collect();
        ids.sort_unstable();
        let more = ids.split_off(ids.len().min(MOST_IDS)).len();
        let more = (0 < more).then(|| text!(self.lang, "report-more", more));
        let ids = ids.iter().map(RegionId::to_string).chain(more).collect::<Vec<_>>().join(", ");
        html! {
            if !ids.is_empty() {
                <details class="region-ids">
                    <summary>{ self.lang.text("plan-page-region-ids") }</summary>
                    <p>{ ids }</p>
                </details>
            }
        }
    }

    fn actions(&self) -> Html {
        let lang = self.lang;
        html! {
            <p class="actions">
                { button("go", "live", lang.text("plan-page-live")) }
                { button("second-choice", "ticket", lang.text("plan-page-ticket")) }
                <output></output>
                if 0 < self.plan.regions.lost() {
                    <span>{ lang.text("plan-page-cannot-tell") }</span>
                }
            </p>
        }
    }

    /// What to type, so that the stores come back.
    fn start_again(&self) -> Html {
        let lang = self.lang;
        let commands = plan::start_again(self.snapshot, self.plan).into_iter();
        let commands: Vec<(String, String)> =
            commands.map(|(set, command)| (command, self.named(&set))).collect();
        if commands.is_empty() {
            return html! {};
        }
        let rows = commands.iter().map(|(command, stores)| {
            html! { <tr><td><code>{ command }</code></td><td>{ stores }</td></tr> }
        });
        html! {
            <section class="commands start">
                <h2>{ lang.text("plan-page-start-again") }</h2>
                { copy(&commands, lang) }
                <table>{ for rows }</table>
                <p>{ terms::with_code(lang.text("plan-start-again")) }</p>
            </section>
        }
    }

    /// What to type, if the stores cannot come back; or what is left of it after the recovery.
    fn commands(&self) -> Html {
        let lang = self.lang;
        let course = plan::sheet::course(self.snapshot, self.plan, self.forecasts, lang);
        let course = html! { { for course.into_iter().map(|line| html! { <p>{ line }</p> }) } };
        if self.fails() {
            return html! { <div class="problems">{ course }</div> };
        }
        let steps = PlannedCommand::all(self.snapshot, self.plan, self.forecasts.first());
        if steps.is_empty() {
            return html! {};
        }
        html! {
            <section class="commands">
                <h2>{ lang.text(match steps.iter().any(PlannedCommand::gives_up) {
                    true => "plan-page-only-if",
                    false => "plan-page-to-check",
                }) }</h2>
                { copy(&commands::lines(&steps, lang), lang) }
                { course }
                <table>
                    { for steps.iter().map(|step| html! {
                        <tr>
                            <td><code>{ step.command() }</code></td>
                            <td>{ step.note(lang) }</td>
                        </tr>
                    }) }
                </table>
                if let Some(version) = self.snapshot.version_for_shell() {
                    <p>{ terms::with_code(&text!(lang, "plan-page-tiup-ctl", version)) }</p>
                }
            </section>
        }
    }
}

/// A button for the page's script, which does what `task` names.
fn button(class: &'static str, task: &'static str, text: &'static str) -> Html {
    html! { <button type="button" {class} data-do={task}>{ text }</button> }
}

/// The button that copies these commands with their notes, and the place where that is said.
fn copy(lines: &[(String, String)], lang: Lang) -> Html {
    let note = commands::on_comments(lines, lang).map(|note| format!("# {note}"));
    let lines = lines.iter().map(|(command, note)| format!("{command}  # {note}"));
    let script = note.into_iter().chain(lines).collect::<Vec<_>>().join("\n");
    html! {
        <p class="copy">
            <output></output>
            <button type="button" class="second-choice" data-do="copy" data-script={script}>
                { lang.text("plan-page-copy") }
            </button>
        </p>
    }
}

/// Whether a store is one of TiFlash.
fn is_tiflash(snapshot: &Snapshot, store: StoreId) -> bool {
    snapshot.stores.get(&store).is_some_and(|store| store.meta.engine == Engine::TiFlash)
}
