//! The table view: the Regions' replicas and the stores' address caches, as text.

use std::rc::Rc;

use sim::RegionId;
use text::text;
use view::Lang;
use view::state::cluster_view::{Lane, Link, Matrix, RegionRow, ResolverLine, ResolverPanel};
use view::words::phrases;
use yew::{Component, Context, Html, Properties, classes, html};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) matrix: Rc<Matrix>,
    pub(crate) rows: Rc<[Rc<RegionRow>]>,
    pub(crate) resolvers: Rc<[Rc<ResolverPanel>]>,
    pub(crate) selected: Option<RegionId>,
}

/// Further rows are left out: nobody would read them, and each costs one element per store.
const MOST_ROWS: usize = 200;

/// One row for each Region, and one column for each store.
pub(crate) struct RegionTable;

impl Component for RegionTable {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> RegionTable {
        RegionTable
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let lang = props.lang;
        let columns = lanes(&props.matrix);
        let stores = columns.iter().map(|index| &props.matrix.lanes[*index]);
        let hidden_count = props.rows.len().saturating_sub(MOST_ROWS);
        html! {
            <>
            <table class="twin">
                    <caption class="unseen">{ lang.text("matrix") }</caption>
                    <thead>
                        <tr>
                            <th scope="col">{ lang.text("region") }</th>
                            <th scope="col">{ lang.text("table") }</th>
                            { for stores.map(|store| html! {
                                <th scope="col" key={store.store.0}>
                                    { store.store.0 }{ " " }
                                    <small>{ phrases::lane(store, lang) }</small>
                                </th>
                            }) }
                        </tr>
                    </thead>
                    <tbody>
                        { for props.rows.iter().take(MOST_ROWS).map(|row| html! {
                            <TableRow key={row.region.0} {lang} row={row.clone()}
                                columns={columns.clone()}
                                is_selected={props.selected == Some(row.region)} />
                        }) }
                    </tbody>
                    if hidden_count > 0 {
                        <tfoot><tr><td colspan={(columns.len() + 2).to_string()}>
                            { text!(lang, "filter-more", count = hidden_count) }
                        </td></tr></tfoot>
                    }
            </table>
            { caches(props) }
            </>
        }
    }
}

/// The indices of the stores that get a column: all but the stopped ones without any peer.
fn lanes(matrix: &Matrix) -> Rc<[usize]> {
    let has_peers = |index: usize| matrix.rows.iter().any(|row| row.cells[index].member.is_some());
    let stores = matrix.lanes.iter().enumerate();
    stores
        .filter(|(index, store)| !store.is_stopped() || has_peers(*index))
        .map(|(index, _)| index)
        .collect()
}

#[derive(PartialEq, Properties)]
pub(crate) struct RowProps {
    pub(crate) lang: Lang,
    pub(crate) row: Rc<RegionRow>,
    /// The indices of the stores that have a column.
    pub(crate) columns: Rc<[usize]>,
    pub(crate) is_selected: bool,
}

/// One Region's row. As a component, it is rendered only when the Region changes.
pub(crate) struct TableRow;

impl Component for TableRow {
    type Message = ();
    type Properties = RowProps;

    fn create(_ctx: &Context<Self>) -> TableRow {
        TableRow
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let RowProps { lang, row, columns, is_selected } = ctx.props();
        html! {
            <tr class={classes!(is_selected.then_some("held"))}>
                <th scope="row">{ row.region.0 }</th>
                <td>{ row.table.as_deref().unwrap_or("–") }</td>
                { for columns.iter().copied().map(|store_index| {
                    let cell = &row.cells[store_index];
                    let is_dead_peer = cell.condition.is_dead() && cell.member.is_some();
                    html! {
                        <td key={store_index} class={classes!(is_dead_peer.then_some("bad"))}>
                            { phrases::cell(cell, *lang) }
                        </td>
                    }
                }) }
            </tr>
        }
    }
}

/// Each store's (row) cached address of each other store (column). It shows fewer rows than the
/// table of Regions, because its cells change more often.
fn caches(props: &Props) -> Html {
    let cell = |resolver: &ResolverPanel, store: &Lane| {
        let target = resolver.lines.iter().find(|line| line.target == store.store);
        let text = target.map_or_else(|| "–".to_owned(), |target| cached(target, props.lang));
        html! { <td>{ text }</td> }
    };
    html! {
        <table class="twin" data-testid="caches">
            <caption>{ props.lang.text("resolver-caches") }</caption>
            <tbody>
                <tr>
                    <td></td>
                    { for props.matrix.lanes.iter().map(|store| {
                        html! { <th scope="col">{ store.store.0 }</th> }
                    }) }
                </tr>
                { for props.resolvers.iter().take(MOST_ROWS / 4).map(|resolver| html! {
                    <tr>
                        <th scope="row">{ resolver.store.0 }</th>
                        { for props.matrix.lanes.iter().map(|store| cell(resolver, store)) }
                    </tr>
                }) }
            </tbody>
        </table>
    }
}

/// A store's cached address of another store, or what keeps it from connecting. The entry's age is
/// left out, because it would change all the time.
fn cached(target: &ResolverLine, lang: Lang) -> String {
    match target.link {
        Link::Blacklisted => lang.text("resolver-blacklisted").to_owned(),
        Link::BackingOff { failures, error, .. } => {
            format!("{} ×{failures}", phrases::resolve_error(error, lang))
        }
        Link::Resolving => lang.text("resolver-asking-pd").to_owned(),
        Link::Connecting => lang.text("connecting").to_owned(),
        Link::Idle | Link::Established => {
            target.entry.as_ref().map_or_else(|| "–".to_owned(), |(address, _)| address.clone())
        }
    }
}
