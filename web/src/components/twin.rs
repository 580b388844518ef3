//! The matrix as a table: the same data for screen readers, and for everybody on request.

use std::rc::Rc;

use gloo::render::AnimationFrame;
use sim::RegionId;
use text::text;
use view::Lang;
use view::state::cluster_view::{Lane, Link, Matrix, RegionRow, ResolverLine, ResolverPanel};
use view::words::phrases;
use yew::{Component, Context, Html, Properties, classes, html};

use crate::effects;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) matrix: Rc<Matrix>,
    /// The regions to be shown.
    pub(crate) rows: Rc<[Rc<RegionRow>]>,
    pub(crate) resolvers: Rc<[Rc<ResolverPanel>]>,
    pub(crate) selected: Option<RegionId>,
    /// Whether everybody sees it.
    pub(crate) is_seen: bool,
}

/// More rows than this are left out: nobody reads them, and each is an element a store.
const MOST_ROWS: usize = 200;
/// A table that nobody sees is made anew while the picture moves: it has no more cells than this,
/// but for so many rows.
const MOST_CELLS_UNSEEN: usize = 2_400;
const LEAST_ROWS: usize = 10;

/// A table that nobody sees gets so many rows a frame.
const ROWS_A_FRAME: usize = 4;

/// The matrix as a table.
pub(crate) struct Twin {
    /// How many rows it may have by now.
    grown: usize,
    frame: Option<AnimationFrame>,
}

impl Component for Twin {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> Twin {
        Twin { grown: ROWS_A_FRAME, frame: None }
    }

    /// It grows.
    fn update(&mut self, _ctx: &Context<Self>, (): ()) -> bool {
        self.frame = None;
        self.grown += ROWS_A_FRAME;
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let p = ctx.props();
        if self.frame.is_none() && self.grown < most_rows(p).min(p.rows.len()) {
            let link = ctx.link().clone();
            self.frame = Some(effects::next_frame(move |_| link.send_message(())));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let p = ctx.props();
        let (lang, most) = (p.lang, most_rows(p));
        let grown = if p.is_seen { most } else { most.min(self.grown) };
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
                        { for p.rows.iter().take(grown).map(|row| html! {
                            <TwinRow key={row.region.0} {lang} row={row.clone()}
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

/// How many rows the table has at most.
fn most_rows(p: &Props) -> usize {
    if p.is_seen {
        return MOST_ROWS;
    }
    (MOST_CELLS_UNSEEN / p.matrix.lanes.len().max(1)).clamp(LEAST_ROWS, MOST_ROWS)
}

#[derive(PartialEq, Properties)]
pub(crate) struct RowProps {
    pub(crate) lang: Lang,
    pub(crate) row: Rc<RegionRow>,
    /// The stores that have a column.
    pub(crate) lanes: Rc<[usize]>,
    pub(crate) held: bool,
}

/// One region's row of the table.
pub(crate) struct TwinRow;

impl Component for TwinRow {
    type Message = ();
    type Properties = RowProps;

    fn create(_ctx: &Context<Self>) -> TwinRow {
        TwinRow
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
                { for p.resolvers.iter().take(most_rows(p) / 4).map(|panel| html! {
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
