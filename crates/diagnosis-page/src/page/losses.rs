//! The HTML table below the picture: what an unsafe recovery would cost. Each row is a group of
//! database tables, as in the picture.

use diagnosis::Forecast;
use diagnosis::recovery::simulation::TiflashRepair;
use text::text;
use yew::{Html, classes, html};

use super::rows::TableGroup;
use super::{ReportPage, sentence};

impl ReportPage<'_> {
    /// The table of losses, with a column for the data, and one for the TiFlash replicas on each
    /// simulated release.
    pub(super) fn losses_table(&self) -> Html {
        let ReportPage { plan, rows, lang, .. } = self;
        let hit = plan.tables.iter().filter(|table| table.hit > 0).count();
        let forecasts = || self.report.forecasts.iter().filter(|forecast| forecast.has_tiflash());
        let meanings = diagnosis::report::plan_report::explain_tiflash_repairs(
            self.snapshot,
            &self.report.forecasts,
            *lang,
        );
        let release = |forecast: &Forecast| {
            text!(
                *lang,
                "plan-page-column-tiflash",
                release = self.snapshot.release_name(forecast.release)
            )
        };
        html! {
            <div class="losses">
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
                        <tr>
                            <td></td>
                            <th scope="col">{ lang.text("plan-page-column-writes") }</th>
                            { for forecasts().map(|forecast| html! {
                                <th scope="col">
                                    { release(forecast) }
                                </th>
                            }) }
                        </tr>
                    </thead>
                    <tbody>
                        { for rows.rows.iter().map(|row| html! {
                            <tr class={classes!((row.hit > 0).then_some("meant"))}>
                                { self.name_cell(row) }
                                { self.data_cell(row) }
                                { for row.tiflash_repairs.iter().map(|repair| {
                                    self.tiflash_cell(*repair, row.emptied == row.regions)
                                }) }
                            </tr>
                        }) }
                    </tbody>
                </table>
                if !meanings.is_empty() {
                    <ul class="points meanings">
                        { for meanings.iter().map(|meaning| html! {
                            <li>{ sentence(meaning, *lang) }</li>
                        }) }
                    </ul>
                }
            </div>
        }
    }

    /// The cell that names the repair that a row's TiFlash replicas need. It is highlighted if a
    /// plain reset is not enough.
    fn tiflash_cell(&self, repair: Option<TiflashRepair>, is_emptied: bool) -> Html {
        let Some(repair) = repair else { return html! { <td></td> } };
        if is_emptied {
            return html! { <td>{ self.lang.text("plan-page-tiflash-empty") }</td> };
        }
        let is_blocked = matches!(repair, TiflashRepair::ResetAndWait | TiflashRepair::Unknown);
        let class = classes!(is_blocked.then_some("broken"));
        html! {
            <td {class}>{ diagnosis::report::plan_report::repair_label(repair, self.lang) }</td>
        }
    }

    /// The header cell of a row: its first table's name, which unfolds to all of them.
    fn name_cell(&self, row: &TableGroup) -> Html {
        let names: Vec<String> = row.tables.iter().map(|table| self.table_name(*table)).collect();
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
        html! { <th scope="row">{ name }</th> }
    }

    /// The cell that says what a recovery does to the data of a row's tables.
    fn data_cell(&self, row: &TableGroup) -> Html {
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
                if *emptied > 0 {
                    <div>{ self.qualify_count(row, all_lost) }</div>
                }
                if emptied < hit {
                    <div>{ self.lang.text("plan-page-writes-may-be-lost") }</div>
                }
            </td>
        }
    }
}
