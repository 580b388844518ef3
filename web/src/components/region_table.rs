//! The Regions and the address caches as tables of words.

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

/// More rows than this are left out: nobody reads them, and each is an element a store.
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
        let p = ctx.props();
        let (lang, most) = (p.lang, MOST_ROWS);
        let lanes = lanes(&p.matrix);
        html! {
            <>
            <table class="twin">
                    <caption class="unseen">{ lang.text("matrix") }</caption>
                    <thead>
                        <tr>
                            <th scope="col">{ lang.text("region") }</th>
                            <th scope="col">{ lang.text("table") }</th>
                            { for lanes.iter().map(|at| &p.matrix.lanes[*at]).map(|lane| html! {
                                <th scope="col" key={lane.store.0}>
                                    { lane.store.0 }{ " " }
                                    <small>{ phrases::lane(lane, lang) }</small>
                                </th>
                            }) }
                        </tr>
                    </thead>
                    <tbody>
                        { for p.rows.iter().take(most).map(|row| html! {
                            <TableRow key={row.region.0} {lang} row={row.clone()}
                                lanes={lanes.clone()} held={p.selected == Some(row.region)} />
                        }) }
                    </tbody>
                    if most < p.rows.len() {
                        <tfoot><tr><td colspan={(lanes.len() + 2).to_string()}>
                            { text!(lang, "filter-more", count = p.rows.len() - most) }
                        </td></tr></tfoot>
                    }
            </table>
            { caches(p) }
            </>
        }
    }
}

/// The stores that have a column: all but the lost ones on which no Region has a member.
fn lanes(matrix: &Matrix) -> Rc<[usize]> {
    let has_members = |at: usize| matrix.rows.iter().any(|row| row.cells[at].member.is_some());
    let lanes = matrix.lanes.iter().enumerate();
    lanes.filter(|(at, lane)| !lane.is_stopped() || has_members(*at)).map(|(at, _)| at).collect()
}

#[derive(PartialEq, Properties)]
pub(crate) struct RowProps {
    pub(crate) lang: Lang,
    pub(crate) row: Rc<RegionRow>,
    /// The stores that have a column.
    pub(crate) lanes: Rc<[usize]>,
    pub(crate) held: bool,
}

pub(crate) struct TableRow;

impl Component for TableRow {
    type Message = ();
    type Properties = RowProps;

    fn create(_ctx: &Context<Self>) -> TableRow {
        TableRow
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let RowProps { lang, row, lanes, held } = ctx.props();
        html! {
            <tr class={classes!(held.then_some("held"))}>
                <th scope="row">{ row.region.0 }</th>
                <td>{ row.table.as_deref().unwrap_or("–") }</td>
                { for lanes.iter().map(|lane| (*lane, &row.cells[*lane])).map(|(lane, cell)| {
                    let dead = cell.condition.is_dead() && cell.member.is_some();
                    html! {
                        <td key={lane} class={classes!(dead.then_some("bad"))}>
                            { phrases::cell(cell, *lang) }
                        </td>
                    }
                }) }
            </tr>
        }
    }
}

/// What each store has of the addresses of others; fewer rows, since their cells change more often.
fn caches(p: &Props) -> Html {
    let cell = |panel: &ResolverPanel, lane: &Lane| {
        let line = panel.lines.iter().find(|line| line.target == lane.store);
        html! { <td>{ line.map_or_else(|| "–".to_owned(), |line| cached(line, p.lang)) }</td> }
    };
    html! {
        <table class="twin" data-testid="caches">
            <caption>{ p.lang.text("resolver-caches") }</caption>
            <tbody>
                <tr>
                    <td></td>
                    { for p.matrix.lanes.iter().map(|lane| {
                        html! { <th scope="col">{ lane.store.0 }</th> }
                    }) }
                </tr>
                { for p.resolvers.iter().take(MOST_ROWS / 4).map(|panel| html! {
                    <tr>
                        <th scope="row">{ panel.store.0 }</th>
                        { for p.matrix.lanes.iter().map(|lane| cell(panel, lane)) }
                    </tr>
                }) }
            </tbody>
        </table>
    }
}

/// What a store has of another's address. It has no ages: they would change all the time.
fn cached(line: &ResolverLine, lang: Lang) -> String {
    match line.link {
        Link::Blacklisted => lang.text("resolver-blacklisted").to_owned(),
        Link::BackingOff { failures, error, .. } => {
            format!("{} ×{failures}", phrases::resolve_error(error, lang))
        }
        Link::Resolving => lang.text("resolver-asking-pd").to_owned(),
        Link::Connecting => lang.text("connecting").to_owned(),
        Link::Idle | Link::Established => {
            line.entry.as_ref().map_or_else(|| "–".to_owned(), |(address, _)| address.clone())
        }
    }
}
