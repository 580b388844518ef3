//! The table view: the Regions' replicas and the stores' address caches, as text.

use std::rc::Rc;

use sim::RegionId;
use text::text;
use view::Lang;
use view::judgement::worst_regions;
use view::state::cluster_view::{
    ConnectionState, RegionRow, ReplicaMatrix, ResolverTarget, ResolverView, StoreView,
};
use view::words::phrases;
use yew::{Component, Context, Html, Properties, classes, html};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) matrix: Rc<ReplicaMatrix>,
    pub(crate) resolvers: Rc<[Rc<ResolverView>]>,
    pub(crate) selected: Option<RegionId>,
}

/// Further rows are left out: nobody would read them, and each costs one element per store.
const MAX_ROWS: usize = 200;

/// The table of address caches has fewer rows, because its cells change more often.
const MAX_CACHE_ROWS: usize = 50;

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
        let columns = store_columns(&props.matrix);
        let stores = columns.iter().map(|index| &props.matrix.stores[*index]);
        let rows = worst_regions(&props.matrix, MAX_ROWS);
        let total = props.matrix.rows.len();
        html! {
            <>
            <table class="twin">
                    if rows.len() < total {
                        <caption>{ text!(lang, "matrix-part", count = rows.len(), total) }</caption>
                    } else {
                        <caption class="unseen">{ lang.text("matrix") }</caption>
                    }
                    <thead>
                        <tr>
                            <th scope="col">{ lang.text("region") }</th>
                            <th scope="col">{ lang.text("table") }</th>
                            { for stores.map(|store| html! {
                                <th scope="col" key={store.id.0}>
                                    { short_name(store) }{ " " }
                                    <small>{ phrases::store_caption(store, lang) }</small>
                                </th>
                            }) }
                        </tr>
                    </thead>
                    <tbody>
                        { for rows.iter().copied().map(|row| html! {
                            <RegionTableRow key={row.region.0} {lang} row={row.clone()}
                                columns={columns.clone()}
                                is_selected={props.selected == Some(row.region)} />
                        }) }
                    </tbody>
            </table>
            { address_cache_table(props) }
            </>
        }
    }
}

/// A store's host if the cluster calls its stores so, and otherwise its ID.
fn short_name(store: &StoreView) -> String {
    store.host_name.as_deref().map_or_else(|| store.id.to_string(), str::to_owned)
}

/// The indices of the stores that get a column: all but the stopped ones without any peer.
fn store_columns(matrix: &ReplicaMatrix) -> Rc<[usize]> {
    let has_peers = |index: usize| matrix.rows.iter().any(|row| row.cells[index].member.is_some());
    let stores = matrix.stores.iter().enumerate();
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
pub(crate) struct RegionTableRow;

impl Component for RegionTableRow {
    type Message = ();
    type Properties = RowProps;

    fn create(_ctx: &Context<Self>) -> RegionTableRow {
        RegionTableRow
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let RowProps { lang, row, columns, is_selected } = ctx.props();
        html! {
            <tr class={classes!(is_selected.then_some("held"))}>
                <th scope="row">{ row.region.0 }</th>
                <td>{ row.table.as_deref().unwrap_or("–") }</td>
                { for columns.iter().copied().map(|store_index| {
                    let cell = &row.cells[store_index];
                    // The Region still lists a member that will never answer.
                    let is_dead_peer = cell.condition.is_dead() && cell.member.is_some();
                    html! {
                        <td key={store_index} class={classes!(is_dead_peer.then_some("bad"))}>
                            { phrases::describe_cell(cell, *lang) }
                        </td>
                    }
                }) }
            </tr>
        }
    }
}

/// The stores' address caches as a table: a cell shows the address that the row's store has cached
/// for the column's store.
fn address_cache_table(props: &Props) -> Html {
    let cell = |resolver: &ResolverView, store: &StoreView| {
        let target = resolver.targets.iter().find(|line| line.target == store.id);
        let text =
            target.map_or_else(|| "–".to_owned(), |target| cache_cell_text(target, props.lang));
        html! { <td>{ text }</td> }
    };
    let row_name = |resolver: &ResolverView| {
        props.matrix.store(resolver.store).map_or_else(|| resolver.store.to_string(), short_name)
    };
    let hidden_count = props.resolvers.len().saturating_sub(MAX_CACHE_ROWS);
    html! {
        <table class="twin" data-testid="caches">
            <caption>{ props.lang.text("resolver-caches") }</caption>
            <tbody>
                <tr>
                    <td></td>
                    { for props.matrix.stores.iter().map(|store| {
                        html! { <th scope="col">{ short_name(store) }</th> }
                    }) }
                </tr>
                { for props.resolvers.iter().take(MAX_CACHE_ROWS).map(|resolver| html! {
                    <tr>
                        <th scope="row">{ row_name(resolver) }</th>
                        { for props.matrix.stores.iter().map(|store| cell(resolver, store)) }
                    </tr>
                }) }
            </tbody>
            if hidden_count > 0 {
                <tfoot><tr><td colspan={(props.matrix.stores.len() + 1).to_string()}>
                    { text!(props.lang, "inspect-more-rows", more = hidden_count) }
                </td></tr></tfoot>
            }
        </table>
    }
}

/// A store's cached address of another store, or what keeps it from connecting. The entry's age is
/// left out, because it would change all the time.
fn cache_cell_text(target: &ResolverTarget, lang: Lang) -> String {
    match target.connection {
        ConnectionState::Blacklisted => lang.text("resolver-blacklisted").to_owned(),
        ConnectionState::BackingOff { failures, error, .. } => {
            format!("{} ×{failures}", phrases::resolve_error(error, lang))
        }
        ConnectionState::Resolving => lang.text("resolver-asking-pd").to_owned(),
        ConnectionState::Connecting => lang.text("connecting").to_owned(),
        ConnectionState::Idle | ConnectionState::Established => target
            .cached_address
            .as_ref()
            .map_or_else(|| "–".to_owned(), |(address, _)| address.clone()),
    }
}
