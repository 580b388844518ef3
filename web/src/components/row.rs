//! One region's row in the picture, but for its peers: its name and how it is lit. It
//! is drawn again only when its own data changes.

use std::rc::Rc;

use view::Lang;
use view::graph::related::{Highlight, Relation};
use view::layout::{Layout, px};
use view::state::cluster_view::RegionRow;
use view::state::marks::State;
use view::words::marks as words;
use view::words::phrases;
use yew::{Component, Context, Html, Properties, classes, html};

use super::hue_class;
use super::matrix::row_id;

/// Where the signs of Regions end, with the gap before the first lane, and how wide a letter of a
/// table's name is.
const SIGNS: f64 = 52.0;
const LETTER: f64 = 5.8;
/// How wide a sign is, and the word that says what a Region has.
const SIGN: f64 = 12.0;
const KIND: f64 = 28.0;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) world: usize,
    pub(crate) at: usize,
    pub(crate) lang: Lang,
    pub(crate) row: Rc<RegionRow>,
    pub(crate) layout: Layout,
    pub(crate) glow: Highlight,
}

/// One region's row.
pub(crate) struct MatrixRow;

impl Component for MatrixRow {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> MatrixRow {
        MatrixRow
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let p = ctx.props();
        let apart = |p: &Props| (p.world, p.at, p.lang, p.layout, p.glow);
        apart(p) != apart(old) || has_title(p) || name(&p.row) != name(&old.row)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let p = ctx.props();
        let (row, layout) = (&p.row, &p.layout);
        let y = layout.row_y(p.at);
        let region = row.region;
        let class = classes!(
            "region",
            hue_class(row.hue),
            tie_class(p.glow.held, ["near-held", "of-held", "held"]),
            tie_class(p.glow.lit, ["near-lit", "of-lit", "lit"]),
        );
        html! {
            <g {class} data-region={region.to_string()} id={row_id(p.world, region)}
                role="option" aria-selected={(p.glow.held == Relation::Itself).to_string()}>
                <rect class="back" x="0" y={px(y - layout.row / 2.0)} width={px(layout.width)}
                    height={px(layout.row)} />
                { self.name(p, y) }
            </g>
        }
    }
}

impl MatrixRow {
    fn name(&self, p: &Props, y: f64) -> Html {
        let row = &p.row;
        let baseline = px(y + 3.4);
        let table = row.table.as_deref().filter(|_| row.part == 0).unwrap_or_default();
        let short = match row.merging_into {
            Some(target) => format!("→ {target}"),
            None => fitting(table.rsplit('.').next().unwrap_or_default(), p.layout.left),
        };
        let left_over = p.layout.left - SIGNS - SIGN - LETTER * short.chars().count() as f64;
        let table_id = row.table_id.filter(|_| row.part == 0).map(|table| table.to_string());
        html! {
            <>
                <text class="region-id" x="8" y={baseline.clone()}>{ row.region.0 }</text>
                if row.is_index && KIND < left_over {
                    <text class="region-kind" x={px(SIGNS + SIGN)} y={baseline.clone()}>
                        { p.lang.text("matrix-index") }
                    </text>
                }
                if !short.is_empty() {
                    <text class="region-table" x={px(p.layout.left - 4.0)} y={baseline}
                        text-anchor="end" data-table-id={table_id}>{ short }</text>
                }
                if has_title(p) {
                    <title>{ title(p) }</title>
                }
            </>
        }
    }
}

/// As much of a table's name as there is room for between a Region's sign and the first lane.
fn fitting(name: &str, left: f64) -> String {
    let most = ((left - SIGNS) / LETTER) as usize;
    match name.char_indices().nth(most) {
        Some(_) => name.chars().take(most - 1).chain(['…']).collect(),
        None => name.to_owned(),
    }
}

/// Whether the row has a title with all of its data, which is only written on demand.
fn has_title(p: &Props) -> bool {
    p.glow.lit == Relation::Itself || p.glow.held == Relation::Itself
}

/// What is seen of a row beside its peers.
fn name(row: &RegionRow) -> impl PartialEq + '_ {
    let table = (&row.table, row.table_id, row.hue, row.part);
    (row.region, table, row.merging_into)
}

/// The class of a tie: for a sibling, for kin, for the thing itself.
pub(crate) fn tie_class(
    tie: Relation,
    [sibling, kin, itself]: [&'static str; 3],
) -> Option<&'static str> {
    match tie {
        Relation::None => None,
        Relation::Sibling => Some(sibling),
        Relation::Related => Some(kin),
        Relation::Itself => Some(itself),
    }
}

fn title(p: &Props) -> String {
    let row = &p.row;
    let table = row.table.as_deref().unwrap_or("–");
    let cells: Vec<String> = row
        .cells
        .iter()
        .filter_map(|cell| cell.member.map(|m| format!("{}: {}", m, phrases::cell(cell, p.lang))))
        .collect();
    let states = State::ALL.into_iter().filter(|state| row.states.has(*state));
    let states: Vec<&str> = states.map(|state| words::state(state, p.lang)).collect();
    format!(
        "Region {} · {table} · conf_ver {} version {}\n{}\n{}",
        row.region,
        row.epoch.conf_ver,
        row.epoch.version,
        states.join(" · "),
        cells.join("\n")
    )
}
