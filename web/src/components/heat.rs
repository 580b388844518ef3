//! The heatmap: a grid in which each cell stands for one or more neighboring Regions, and has the
//! color of their worst flag (such as leaderless or pending). Zooming in shows a range of the
//! Regions. All cells of a kind are one SVG path, so 10,000 Regions need about 30 elements.

use sim::sorted::SortedSet;
use std::rc::Rc;

use sim::RegionId;
use text::text;
use view::picture::heat::{HeatCell, HeatLayout, Range, cells};
use view::state::cluster_view::RegionRow;
use view::state::marks::State;
use view::{EntityRef, Lang};
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use super::heat_signs::{state_class, state_sign};
use super::is_for_browser;
use super::sends;
use crate::effects;
use crate::model::{GraphMsg, Msg};

/// The pixels reserved for the line above the grid, with its gaps.
const HEAD: f64 = 40.0;
/// The pixels of the available width that the grid leaves free.
const SIDE_MARGIN: f64 = 12.0;
/// The pixels between two cells.
const CELL_GAP: f64 = 1.5;
/// In a smaller cell, a flag's symbol would be a blur.
const LEGIBLE: f64 = 11.0;
const NAMED: f64 = 44.0;
const NAMED_WHOLE: f64 = 60.0;
/// The factor by which a click shrinks the shown range of Regions.
const CLICK: f64 = 0.1;
/// The factor by which one step of the mouse wheel shrinks the shown range.
const TURN: f64 = 0.7;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The cluster's index.
    pub(crate) index: usize,
    pub(crate) lang: Lang,
    /// The shown Regions.
    pub(crate) rows: Rc<[Rc<RegionRow>]>,
    /// The range that `rows` covers, if the heatmap is zoomed in.
    pub(crate) stretch: Option<Range>,
    /// The number of Regions without the zoom.
    pub(crate) all: usize,
    pub(crate) differing: Rc<SortedSet<RegionId>>,
    pub(crate) selected: Option<EntityRef>,
    pub(crate) size: (f64, f64),
    pub(crate) send: Callback<Msg>,
}

pub(crate) enum Pointing {
    /// The mouse is over this cell, or over none.
    At(Option<usize>),
    /// Move the cursor by this many columns and rows.
    Go(i64, i64),
    /// Select the Region under the cursor, or zoom in if the cell has several.
    Enter,
}

pub(crate) struct Heat {
    cells: Vec<HeatCell>,
    layout: HeatLayout,
    /// The cell that the keyboard acts on. It also follows the mouse.
    cursor: usize,
    pointed: Option<usize>,
}

impl Component for Heat {
    type Message = Pointing;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Heat {
        let mut heatmap = Heat {
            cells: Vec::new(),
            layout: HeatLayout::of(1.0, 1.0, 1),
            cursor: 0,
            pointed: None,
        };
        heatmap.lay_out(ctx.props());
        heatmap
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let props = ctx.props();
        if props.rows != old.rows || props.size != old.size || props.differing != old.differing {
            self.lay_out(props);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Pointing) -> bool {
        match msg {
            Pointing::At(cell) => {
                let redraw = self.pointed != cell;
                self.pointed = cell;
                self.cursor = cell.unwrap_or(self.cursor);
                redraw
            }
            Pointing::Go(dx, dy) => {
                let offset = dx + dy * self.layout.columns as i64;
                let last = self.cells.len().saturating_sub(1) as i64;
                self.cursor = (self.cursor as i64 + offset).clamp(0, last) as usize;
                self.pointed = None;
                true
            }
            Pointing::Enter => {
                self.enter(ctx.props(), self.cursor);
                false
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let (width, height) = self.layout.size();
        let id = format!("heat-{}", props.index);
        html! {
            <div class="heat">
                { self.head(props) }
                <svg class="heat-art" id={id.clone()} width={px(width)} height={px(height)}
                    viewBox={format!("0 0 {} {}", px(width), px(height))} tabindex="0"
                    role="listbox" aria-label={props.lang.text("heat-keys")}
                    aria-activedescendant={format!("{id}-cursor")}
                    data-testid={id.clone()}
                    onkeydown={keys(ctx)} onclick={self.click(ctx, &id)}
                    onmousemove={pointing(ctx, &id, self.layout)}
                    onmouseleave={ctx.link().callback(|_| Pointing::At(None))}
                    onwheel={self.wheel(ctx, &id)}>
                    { for (0..2).map(|hue| self.of_table(hue)) }
                    { for State::ALL.into_iter().map(|state| self.of_state(state)) }
                    <path class="heat-differs" d={self.outlines(|cell| cell.differs)} />
                    { self.names(props) }
                    { self.cursor(props, &id) }
                </svg>
            </div>
        }
    }
}

impl Heat {
    fn lay_out(&mut self, props: &Props) {
        self.cells = cells(&props.rows, &props.differing);
        let (width, height) = props.size;
        self.layout = HeatLayout::of(width - SIDE_MARGIN, height - HEAD, self.cells.len());
        self.cursor = self.cursor.min(self.cells.len().saturating_sub(1));
        self.pointed = None;
    }

    /// The line above the grid: the Region count, the zoomed range with a button to zoom out, and a
    /// description of the hovered cell or the cursor's.
    fn head(&self, props: &Props) -> Html {
        let shown = self.pointed.unwrap_or(self.cursor);
        let description = self.cells.get(shown).map(|cell| cell.text(&props.rows, props.lang));
        let range =
            props.stretch.map_or(String::new(), |(first, last)| format!("{} – {last}", first + 1));
        let zoom_out = sends(&props.send, Msg::Graph(GraphMsg::Stretch(None)));
        let shown_count = props.rows.len();
        html! {
            <div class="heat-head">
                <b>{ text!(props.lang, "filter-found", found = shown_count, all = props.all) }</b>
                if props.stretch.is_some() {
                    <span class="mute">{ range }</span>
                    <button type="button" class="quiet" onclick={zoom_out}>
                        { props.lang.text("filter-clear") }
                    </button>
                }
                <span class="heat-said" aria-live="polite">
                    { description.unwrap_or_default() }
                </span>
            </div>
        }
    }

    /// The cells of every second table. Tables alternate between `hue` 0 and 1, to tell them apart.
    fn of_table(&self, hue: usize) -> Html {
        let d = self.squares(|cell| cell.hue % 2 == hue);
        html! { <path class={classes!("heat-table", (hue == 1).then_some("odd"))} key={hue} {d} /> }
    }

    /// The cells whose worst flag is `flag`, with its symbol if the cells are large enough.
    fn of_state(&self, flag: State) -> Html {
        let has_flag = |cell: &HeatCell| cell.worst == Some(flag);
        let name = flag.name();
        html! {
            <g key={name} class={classes!("heat-state", state_class(flag))}>
                <path class="heat-fill" d={self.squares(has_flag)} />
                <path class="heat-sign" d={self.signs(flag)} />
            </g>
        }
    }

    /// SVG path data with a square for each cell that `includes` accepts.
    fn squares(&self, includes: impl Fn(&HeatCell) -> bool) -> String {
        let side = px(self.layout.side - CELL_GAP);
        let mut path = String::new();
        for (index, _) in self.cells.iter().enumerate().filter(|(_, cell)| includes(cell)) {
            let (x, y) = self.layout.corner(index);
            path.push_str(&format!("M{} {}h{side}v{side}h-{side}Z", px(x), px(y)));
        }
        path
    }

    /// SVG path data with a line just inside the left edge of each cell that `includes` accepts.
    fn outlines(&self, includes: impl Fn(&HeatCell) -> bool) -> String {
        const INSET: f64 = 1.0;
        let length = px(self.layout.side - (CELL_GAP + 2.0 * INSET));
        let mut path = String::new();
        for (index, _) in self.cells.iter().enumerate().filter(|(_, cell)| includes(cell)) {
            let (x, y) = self.layout.corner(index);
            path.push_str(&format!("M{} {}v{length}", px(x + INSET), px(y + INSET)));
        }
        path
    }

    /// SVG path data with the symbol of `flag` in each cell whose worst flag it is. Empty if the
    /// cells are too small.
    fn signs(&self, flag: State) -> String {
        let mut path = String::new();
        if self.layout.side < LEGIBLE {
            return path;
        }
        let half = (self.layout.side - CELL_GAP) / 2.0;
        let cells = self.cells.iter().enumerate();
        for (index, _) in cells.filter(|(_, cell)| cell.worst == Some(flag)) {
            let (x, y) = self.layout.corner(index);
            // A symbol's strokes are relative, so move to the cell's center first.
            path.push_str(&format!("M{} {}{}", px(x + half), px(y + half), state_sign(flag)));
        }
        path
    }

    /// Each cell's Region ID and table name, as far as they fit. They are hidden from screen
    /// readers, which get the cursor's label instead.
    fn names(&self, props: &Props) -> Html {
        let side = self.layout.side;
        if side < NAMED {
            return Html::default();
        }
        let name = |(index, cell): (usize, &HeatCell)| {
            let (region, table) = cell.name(&props.rows)?;
            let (x, y) = self.layout.corner(index);
            let is_on_fill = cell.worst.is_some_and(|flag| state_class(flag) != "plain");
            Some(html! {
                <g class={classes!("heat-name", is_on_fill.then_some("on-fill"))}>
                    <text x={px(x + 5.0)} y={px(y + 15.0)}>{ region.to_string() }</text>
                    if NAMED_WHOLE <= side {
                        <text x={px(x + 5.0)} y={px(y + side - 8.0)}>{ table }</text>
                    }
                </g>
            })
        };
        html! {
            <g aria-hidden="true">{ for self.cells.iter().enumerate().filter_map(name) }</g>
        }
    }

    /// The outline around the cursor's cell. For screen readers it is the listbox's active option.
    fn cursor(&self, props: &Props, id: &str) -> Html {
        let (x, y) = self.layout.corner(self.cursor);
        let side = px(self.layout.side - 0.5);
        let cell = self.cells.get(self.cursor);
        let selected_region = props.selected.and_then(EntityRef::region);
        let is_selected = cell.is_some_and(|cell| {
            let mut rows = props.rows.iter().skip(cell.first).take(cell.count);
            rows.any(|row| Some(row.region) == selected_region)
        });
        // `data-target` names the cell's first Region, so that a context menu can find it.
        let first_row = cell.and_then(|cell| props.rows.get(cell.first));
        let target = first_row.map(|row| format!("region:{}", row.region));
        html! {
            <rect class="heat-cursor" id={format!("{id}-cursor")} role="option"
                aria-selected={is_selected.to_string()} data-target={target}
                aria-label={cell.map(|cell| cell.text(&props.rows, props.lang))}
                x={px(x - 0.5)} y={px(y - 0.5)} width={side.clone()} height={side} />
        }
    }

    /// Selects the cell's Region if it has only one, and otherwise zooms in on the cell.
    fn enter(&self, props: &Props, cell_index: usize) {
        let Some(cell) = self.cells.get(cell_index) else { return };
        if cell.count == 1 {
            let region = props.rows.get(cell.first).map(|row| EntityRef::Region(row.region));
            props.send.emit(Msg::Select(region));
        } else {
            let range_start = props.stretch.map_or(0, |(first, _)| first);
            let center = range_start + cell.first + cell.count / 2;
            props.send.emit(Msg::Graph(GraphMsg::ZoomHeat(center, CLICK)));
        }
    }

    /// Activates the clicked cell. The mouse has already moved the cursor there.
    fn click(&self, ctx: &Context<Heat>, id: &str) -> Callback<yew::MouseEvent> {
        let id = id.to_owned();
        let layout = self.layout;
        ctx.link().batch_callback(move |event: yew::MouseEvent| {
            let (x, y) = effects::point_in(&event, &id)?;
            layout.cell_at(x, y).map(|_| Pointing::Enter)
        })
    }

    /// Zooms in or out around the cell under the mouse.
    fn wheel(&self, ctx: &Context<Heat>, id: &str) -> Callback<yew::WheelEvent> {
        let props = ctx.props();
        let id = id.to_owned();
        let layout = self.layout;
        let send = props.send.clone();
        let first_rows: Vec<usize> = self.cells.iter().map(|cell| cell.first).collect();
        let range_start = props.stretch.map_or(0, |(first, _)| first);
        let is_zoomed_in = props.stretch.is_some();

        Callback::from(move |event: yew::WheelEvent| {
            let delta = event.delta_y();
            if delta == 0.0 {
                return;
            }
            let Some((x, y)) = effects::point_in(&event, &id) else { return };
            let Some(first_row) = layout.cell_at(x, y).and_then(|cell| first_rows.get(cell)) else {
                return;
            };
            // If there is nothing to zoom out of, the wheel scrolls the page as usual.
            let zooms_in = delta < 0.0;
            if zooms_in || is_zoomed_in {
                event.prevent_default();
                let factor = if zooms_in { TURN } else { 1.0 / TURN };
                send.emit(Msg::Graph(GraphMsg::ZoomHeat(range_start + first_row, factor)));
            }
        })
    }
}

/// Reports which cell the mouse is over.
fn pointing(ctx: &Context<Heat>, id: &str, layout: HeatLayout) -> Callback<yew::MouseEvent> {
    let id = id.to_owned();
    ctx.link().callback(move |event: yew::MouseEvent| {
        let point = effects::point_in(&event, &id);
        Pointing::At(point.and_then(|(x, y)| layout.cell_at(x, y)))
    })
}

/// Handles the heatmap's keys. The component moves its own cursor; the model keeps the shown range.
fn keys(ctx: &Context<Heat>) -> Callback<yew::KeyboardEvent> {
    let send = ctx.props().send.clone();
    // A page key pans by a quarter of the shown Regions.
    let pan_step = (ctx.props().rows.len() / 4).max(1) as i64;
    ctx.link().batch_callback(move |event: yew::KeyboardEvent| {
        if is_for_browser(&event) {
            return None;
        }
        let (cursor_msg, range_msg) = match event.key().as_str() {
            "ArrowLeft" => (Some(Pointing::Go(-1, 0)), None),
            "ArrowRight" => (Some(Pointing::Go(1, 0)), None),
            "ArrowUp" => (Some(Pointing::Go(0, -1)), None),
            "ArrowDown" => (Some(Pointing::Go(0, 1)), None),
            "Enter" | "+" | "=" => (Some(Pointing::Enter), None),
            "Escape" | "0" | "Backspace" | "-" => (None, Some(GraphMsg::Stretch(None))),
            "PageUp" => (None, Some(GraphMsg::PanHeat(-pan_step))),
            "PageDown" => (None, Some(GraphMsg::PanHeat(pan_step))),
            _ => return None,
        };
        event.prevent_default();
        event.stop_propagation();
        if let Some(msg) = range_msg {
            send.emit(Msg::Graph(msg));
        }
        cursor_msg
    })
}

/// A length with one decimal. Integer formatting keeps the float printer out of the download.
fn px(length: f64) -> String {
    let tenths = (length.abs() * 10.0).round() as u64;
    format!("{}{}.{}", if length < 0.0 { "-" } else { "" }, tenths / 10, tenths % 10)
}

/// The color, symbol and name of each flag.
pub(super) fn legend(lang: Lang) -> Html {
    let item = |flag: State| {
        html! {
            <li class={classes!("heat-state", state_class(flag))}>
                <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
                    <path class="heat-fill" d="M-7 -7h14v14h-14z" />
                    <path class="heat-sign" d={format!("M0 0{}", state_sign(flag))} />
                </svg>
                { view::words::marks::state(flag, lang) }
            </li>
        }
    };
    let flags = State::ALL.into_iter().filter(|flag| *flag != State::Learner);
    html! { <ul class="heat-legend">{ for flags.map(item) }</ul> }
}
