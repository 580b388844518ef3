//! The picture: tables are rows, stores are columns, and the marks are those of the playground.
//!
//! The playground's own picture also shows PD's work, messages and address caches. Files tell none
//! of these, and drawing them idle would claim that they are well.

use std::collections::BTreeSet;

use figure::drawing::{icon, mark_words};
use plan::sheet::advice;
use sim::StoreId;
use sim::store::StoreStatus;
use text::{Lang, text};
use view::picture::Mark;
use view::words::findings;
use yew::{Html, classes, html};

use super::Page;
use super::rows::{Column, TableGroup};

impl Page<'_> {
    /// Where the tables have their members now.
    pub(super) fn picture(&self) -> Html {
        let Page { plan, rows, lang, .. } = self;
        let lost = plan.regions.lost();
        let is_now = plan.assumed_to_return.is_empty() && advice::living(self.report).is_empty();
        html! {
            <div class="summary members">
                <table>
                    <caption>
                        <span>{ lang.text(match advice::begun(self.report) {
                            Some(_) => "plan-page-before",
                            None if is_now => "plan-page-now",
                            None => "plan-page-then",
                        }) }</span>{ " " }
                        if 0 < lost {
                            <b class="broken">
                                { text!(*lang, "plan-page-unavailable", count = lost) }
                            </b>
                        } else if advice::has_majorities(self.report) {
                            <b>{ lang.text("plan-page-available") }</b>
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
        if !self.rows.has_zones() {
            return html! {};
        }
        let zones = self.rows.columns.chunk_by(|a, b| a.zone == b.zone);
        html! {
            <tr class="zones">
                <td></td>
                { for zones.enumerate().map(|(at, zone)| {
                    let (class, span) = ((0 < at).then_some("zone"), zone.len().to_string());
                    let name = match zone[0].zone.as_str() {
                        "" if zone[0].is_tiflash => "TiFlash",
                        // A header without text means nothing to a screen reader.
                        "" => return html! { <td {class} colspan={span}></td> },
                        name => name,
                    };
                    html! { <th scope="colgroup" {class} colspan={span}>{ name }</th> }
                }) }
            </tr>
        }
    }

    /// The stores. Each can be ticked as failed, or not.
    fn stores(&self) -> Html {
        let columns = &self.rows.columns;
        html! {
            <tr class="ids">
                <th scope="row">{ self.lang.text("plan-page-stores-row") }</th>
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
        let cell = |(at, mark): (usize, &Option<Mark>)| {
            let column = &self.rows.columns[at];
            // Only the members that cost a majority stand out, or else those at fault.
            let is_meant = match self.plan.regions.lost() {
                0 => Some(Mark::Learner) < *mark,
                _ => 0 < row.hit && column.is_failed && !column.is_tiflash,
            };
            html! {
                <td class={classes!(self.column(at), is_meant.then_some("meant"))}>
                    if let Some(mark) = *mark {
                        <span role="img" aria-label={described(mark, self.lang)}
                            data-mark={mark.name()}>{ icon(mark) }</span>
                    }
                </td>
            }
        };
        html! {
            <tr class={classes!((0 < row.hit || row.finding.is_some()).then_some("meant"))}>
                { self.name(row) }
                { for row.marks.iter().enumerate().map(cell) }
            </tr>
        }
    }

    /// The names of a row's tables: the first one, and all of them on demand. Below it stands how
    /// many Regions they have lost, which may be few of many; or else their first finding.
    pub(super) fn name(&self, row: &TableGroup) -> Html {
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
                    } else if let Some(code) = row.finding {
                        <a href={format!("#{}", code.name())}>
                            { findings::name(code, self.lang) }
                        </a>
                    }
                </div>
            </th>
        }
    }

    /// A number of Regions, and whether each of a row's tables has so many or all together.
    pub(super) fn per_table(&self, row: &TableGroup, number: String) -> String {
        match row.tables.len() {
            0 | 1 => number,
            _ if row.is_sum => text!(self.lang, "plan-page-in-total", number),
            _ => text!(self.lang, "plan-page-each", number),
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

    /// The meaning of the marks in the picture, and that stores can be ticked.
    pub(super) fn legend(&self) -> Html {
        let marks = self.rows.rows.iter().flat_map(|row| row.marks.iter().flatten());
        let marks: BTreeSet<Mark> = marks.copied().collect();
        html! {
            <p class="summary-legend">
                { for marks.into_iter().map(|mark| html! {
                    <span>{ icon(mark) }{ described(mark, self.lang) }</span>
                }) }
                <span>{ self.lang.text("plan-page-tick") }</span>
            </p>
        }
    }
}

/// A mark in words. One stands for the replicas of many Regions, so leaders are not told apart.
fn described(mark: Mark, lang: Lang) -> String {
    if mark == Mark::Follower {
        return text!(lang, "plan-page-mark-replica");
    }
    if mark == Mark::Learner {
        return text!(lang, "plan-page-mark-tiflash");
    }
    if mark == Mark::Dead {
        return text!(lang, "plan-page-mark-dead");
    }
    mark_words(mark, lang).join(": ")
}
