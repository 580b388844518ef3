//! The heatmap: a grid in which each cell stands for one or more neighboring Regions, and has the
//! color of their worst flag (such as leaderless or pending). Zooming in shows a range of the
//! Regions. All cells of a kind are one SVG path, so 10,000 Regions need about 30 elements.

use std::rc::Rc;

use sim::RegionId;
use sim::sorted::SortedSet;
use text::text;
use view::picture::heat::{HeatCell, HeatLayout, RowRange, cells};
use view::state::cluster_view::RegionRow;
use view::state::flags::RegionFlag;
use view::{EntityRef, Lang};
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use super::heatmap_symbols::{flag_class, flag_symbol};
use crate::components::{has_browser_modifier, send_on_event};
use crate::effects;
use page_model::choices::filter::FilterMsg;
use page_model::messages::Msg;

/// The pixels reserved for the line above the grid, with its gaps.
const HEADER_HEIGHT: f64 = 40.0;
/// The pixels of the available width that the grid leaves free.
const SIDE_MARGIN: f64 = 12.0;
/// The pixels between two cells.
const CELL_GAP: f64 = 1.5;
/// In a smaller cell, a flag's symbol would be a blur.
const MIN_SIDE_FOR_SYMBOL: f64 = 11.0;
const MIN_SIDE_FOR_REGION_ID: f64 = 44.0;
const MIN_SIDE_FOR_TABLE_NAME: f64 = 60.0;
/// The factor by which a click shrinks the shown range of Regions.
const CLICK_ZOOM: f64 = 0.1;
/// The factor by which one step of the mouse wheel shrinks the shown range.
const WHEEL_ZOOM: f64 = 0.7;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The cluster's index.
    pub(crate) index: usize,
    pub(crate) lang: Lang,
    /// The shown Regions.
    pub(crate) rows: Rc<[Rc<RegionRow>]>,
    /// The range that `rows` covers, if the heatmap is zoomed in.
    pub(crate) stretch: Option<RowRange>,
    /// The number of Regions without the zoom.
    pub(crate) all: usize,
    pub(crate) differing: Rc<SortedSet<RegionId>>,
    pub(crate) selected: Option<EntityRef>,
    pub(crate) size: (f64, f64),
    pub(crate) send: Callback<Msg>,
}

pub(crate) enum HeatmapMsg {
    /// The mouse is over this cell, or over none.
    Hover(Option<usize>),
    /// Move the cursor by this many columns and rows.
    MoveCursor(i64, i64),
    /// Select the Region under the cursor, or zoom in if the cell has several.
    Activate,
}

pub(crate) struct Heatmap {
    cells: Vec<HeatCell>,
    layout: HeatLayout,
    /// The cell that the keyboard acts on. It also follows the mouse.
    cursor: usize,
    hovered: Option<usize>,
}

impl Component for Heatmap {
    type Message = HeatmapMsg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Heatmap {
        let mut heatmap = Heatmap {
            cells: Vec::new(),
            // A placeholder, which `lay_out` replaces.
            layout: HeatLayout::new(1.0, 1.0, 1),
            cursor: 0,
            hovered: None,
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

    fn update(&mut self, ctx: &Context<Self>, msg: HeatmapMsg) -> bool {
        match msg {
            HeatmapMsg::Hover(cell) => {
                let redraw = self.hovered != cell;
                self.hovered = cell;
                self.cursor = cell.unwrap_or(self.cursor);
                redraw
            }
            HeatmapMsg::MoveCursor(dx, dy) => {
                // The cells are numbered row by row, so the cursor wraps at the end of a row.
                let offset = dx + dy * self.layout.columns as i64;
                let last = self.cells.len().saturating_sub(1) as i64;
                self.cursor = (self.cursor as i64 + offset).clamp(0, last) as usize;
                self.hovered = None;
                true
            }
            HeatmapMsg::Activate => {
                self.activate_cell(ctx.props(), self.cursor);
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
                { self.header(props) }
                <svg class="heat-art" id={id.clone()} width={px(width)} height={px(height)}
                    viewBox={format!("0 0 {} {}", px(width), px(height))} tabindex="0"
                    role="listbox" aria-label={props.lang.text("heat-keys")}
                    aria-activedescendant={format!("{id}-cursor")}
                    data-testid={id.clone()}
                    onkeydown={on_key_down(ctx)} onclick={self.on_click(ctx, &id)}
                    onmousemove={on_mouse_move(ctx, &id, self.layout)}
                    onmouseleave={ctx.link().callback(|_| HeatmapMsg::Hover(None))}
                    onwheel={self.on_wheel(ctx, &id)}>
                    { for (0..2).map(|hue| self.table_background(hue)) }
                    { for RegionFlag::ALL.into_iter().map(|flag| self.flagged_cells(flag)) }
                    <path class="heat-differs" d={self.left_edges_path(|cell| cell.differs)} />
                    { self.cell_labels(props) }
                    { self.cursor(props, &id) }
                </svg>
            </div>
        }
    }
}

impl Heatmap {
    fn lay_out(&mut self, props: &Props) {
        self.cells = cells(&props.rows, &props.differing);
        let (width, height) = props.size;
        self.layout =
            HeatLayout::new(width - SIDE_MARGIN, height - HEADER_HEIGHT, self.cells.len());
        self.cursor = self.cursor.min(self.cells.len().saturating_sub(1));
        self.hovered = None;
    }

    /// The line above the grid: the Region count, the zoomed range with a button to zoom out, and a
    /// description of the hovered cell or the cursor's.
    fn header(&self, props: &Props) -> Html {
        let shown = self.hovered.unwrap_or(self.cursor);
        let description = self.cells.get(shown).map(|cell| cell.text(&props.rows, props.lang));
        // The range counts from 0 and excludes its end. Readers count from 1.
        let range =
            props.stretch.map_or(String::new(), |(start, end)| format!("{} – {end}", start + 1));
        let zoom_out = send_on_event(&props.send, Msg::Filter(FilterMsg::SetRange(None)));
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
    fn table_background(&self, hue: usize) -> Html {
        let d = self.squares_path(|cell| cell.table_index % 2 == hue);
        html! { <path class={classes!("heat-table", (hue == 1).then_some("odd"))} key={hue} {d} /> }
    }

    /// The cells whose worst flag is `flag`, with its symbol if the cells are large enough.
    fn flagged_cells(&self, flag: RegionFlag) -> Html {
        let has_flag = |cell: &HeatCell| cell.worst == Some(flag);
        let name = flag.name();
        html! {
            <g key={name} class={classes!("heat-state", flag_class(flag))}>
                <path class="heat-fill" d={self.squares_path(has_flag)} />
                <path class="heat-sign" d={self.symbols_path(flag)} />
            </g>
        }
    }

    /// SVG path data with a square for each cell that `includes` accepts.
    fn squares_path(&self, includes: impl Fn(&HeatCell) -> bool) -> String {
        let side = px(self.layout.side - CELL_GAP);
        let mut path = String::new();
        for (index, _) in self.cells.iter().enumerate().filter(|(_, cell)| includes(cell)) {
            let (x, y) = self.layout.corner(index);
            path.push_str(&format!("M{} {}h{side}v{side}h-{side}Z", px(x), px(y)));
        }
        path
    }

    /// SVG path data with a line just inside the left edge of each cell that `includes` accepts.
    fn left_edges_path(&self, includes: impl Fn(&HeatCell) -> bool) -> String {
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
    fn symbols_path(&self, flag: RegionFlag) -> String {
        let mut path = String::new();
        if self.layout.side < MIN_SIDE_FOR_SYMBOL {
            return path;
        }
        let half = (self.layout.side - CELL_GAP) / 2.0;
        let cells = self.cells.iter().enumerate();
        for (index, _) in cells.filter(|(_, cell)| cell.worst == Some(flag)) {
            let (x, y) = self.layout.corner(index);
            // A symbol's strokes are relative, so move to the cell's center first.
            path.push_str(&format!("M{} {}{}", px(x + half), px(y + half), flag_symbol(flag)));
        }
        path
    }

    /// Each cell's Region ID and table name, as far as they fit. They are hidden from screen
    /// readers, which get the cursor's label instead.
    fn cell_labels(&self, props: &Props) -> Html {
        let side = self.layout.side;
        if side < MIN_SIDE_FOR_REGION_ID {
            return Html::default();
        }
        // Pixels from the cell's left edge, and of the baselines from its top and its bottom.
        const LEFT: f64 = 5.0;
        const TOP: f64 = 15.0;
        const BOTTOM: f64 = 8.0;
        let label = |(index, cell): (usize, &HeatCell)| {
            let (region, table) = cell.name(&props.rows)?;
            let (x, y) = self.layout.corner(index);
            let is_colored = cell.worst.is_some_and(|flag| flag_class(flag) != "plain");
            Some(html! {
                <g class={classes!("heat-name", is_colored.then_some("on-fill"))}>
                    <text x={px(x + LEFT)} y={px(y + TOP)}>{ region.to_string() }</text>
                    if side >= MIN_SIDE_FOR_TABLE_NAME {
                        <text x={px(x + LEFT)} y={px(y + side - BOTTOM)}>{ table }</text>
                    }
                </g>
            })
        };
        html! {
            <g aria-hidden="true">{ for self.cells.iter().enumerate().filter_map(label) }</g>
        }
    }

    /// The outline around the cursor's cell. For screen readers it is the listbox's active option.
    fn cursor(&self, props: &Props, id: &str) -> Html {
        // The outline lies half a pixel outside the cell's square, on each side.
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
    fn activate_cell(&self, props: &Props, cell_index: usize) {
        let Some(cell) = self.cells.get(cell_index) else { return };
        if cell.count == 1 {
            let region = props.rows.get(cell.first).map(|row| EntityRef::Region(row.region));
            props.send.emit(Msg::Select(region));
        } else {
            // Zoom around the cell's middle Region. `cell.first` is an index into the zoomed range,
            // so add the range's start to get the index among all Regions.
            let range_start = props.stretch.map_or(0, |(first, _)| first);
            let center = range_start + cell.first + cell.count / 2;
            props.send.emit(Msg::Filter(FilterMsg::ZoomHeatmap(center, CLICK_ZOOM)));
        }
    }

    /// Activates the clicked cell. The mouse has already moved the cursor there.
    fn on_click(&self, ctx: &Context<Heatmap>, id: &str) -> Callback<yew::MouseEvent> {
        let id = id.to_owned();
        let layout = self.layout;
        ctx.link().batch_callback(move |event: yew::MouseEvent| {
            let (x, y) = effects::pointer_position_in(&event, &id)?;
            layout.cell_at(x, y).map(|_| HeatmapMsg::Activate)
        })
    }

    /// Zooms in or out around the cell under the mouse.
    fn on_wheel(&self, ctx: &Context<Heatmap>, id: &str) -> Callback<yew::WheelEvent> {
        let props = ctx.props();
        let id = id.to_owned();
        let layout = self.layout;
        let send = props.send.clone();
        let first_rows: Vec<usize> = self.cells.iter().map(|cell| cell.first).collect();
        // `cell.first` is an index into the zoomed range. Adding the range's start gives the index
        // among all Regions, which the model expects.
        let range_start = props.stretch.map_or(0, |(first, _)| first);
        let is_zoomed_in = props.stretch.is_some();

        Callback::from(move |event: yew::WheelEvent| {
            let delta = event.delta_y();
            if delta == 0.0 {
                return;
            }
            let Some((x, y)) = effects::pointer_position_in(&event, &id) else { return };
            let Some(first_row) = layout.cell_at(x, y).and_then(|cell| first_rows.get(cell)) else {
                return;
            };
            // Zooming out of a heatmap that is not zoomed in lets the page scroll as usual.
            let zooms_in = delta < 0.0;
            if zooms_in || is_zoomed_in {
                event.prevent_default();
                let factor = if zooms_in { WHEEL_ZOOM } else { 1.0 / WHEEL_ZOOM };
                send.emit(Msg::Filter(FilterMsg::ZoomHeatmap(range_start + first_row, factor)));
            }
        })
    }
}

/// Reports which cell the mouse is over.
fn on_mouse_move(
    ctx: &Context<Heatmap>,
    id: &str,
    layout: HeatLayout,
) -> Callback<yew::MouseEvent> {
    let id = id.to_owned();
    ctx.link().callback(move |event: yew::MouseEvent| {
        let point = effects::pointer_position_in(&event, &id);
        HeatmapMsg::Hover(point.and_then(|(x, y)| layout.cell_at(x, y)))
    })
}

/// Handles the heatmap's keys. The component moves its own cursor; the model keeps the shown range.
fn on_key_down(ctx: &Context<Heatmap>) -> Callback<yew::KeyboardEvent> {
    let send = ctx.props().send.clone();
    // A page key pans by a quarter of the shown Regions.
    let pan_step = (ctx.props().rows.len() / 4).max(1) as i64;
    ctx.link().batch_callback(move |event: yew::KeyboardEvent| {
        if has_browser_modifier(&event) {
            return None;
        }
        let (cursor_msg, range_msg) = match event.key().as_str() {
            "ArrowLeft" => (Some(HeatmapMsg::MoveCursor(-1, 0)), None),
            "ArrowRight" => (Some(HeatmapMsg::MoveCursor(1, 0)), None),
            "ArrowUp" => (Some(HeatmapMsg::MoveCursor(0, -1)), None),
            "ArrowDown" => (Some(HeatmapMsg::MoveCursor(0, 1)), None),
            "Enter" | "+" | "=" => (Some(HeatmapMsg::Activate), None),
            // Without a range, the heatmap zooms out completely.
            "Escape" | "0" | "Backspace" | "-" => (None, Some(FilterMsg::SetRange(None))),
            "PageUp" => (None, Some(FilterMsg::PanHeatmap(-pan_step))),
            "PageDown" => (None, Some(FilterMsg::PanHeatmap(pan_step))),
            _ => return None,
        };
        event.prevent_default();
        event.stop_propagation();
        if let Some(msg) = range_msg {
            send.emit(Msg::Filter(msg));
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
    let item = |flag: RegionFlag| {
        html! {
            <li class={classes!("heat-state", flag_class(flag))}>
                <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
                    <path class="heat-fill" d="M-7 -7h14v14h-14z" />
                    <path class="heat-sign" d={format!("M0 0{}", flag_symbol(flag))} />
                </svg>
                { view::words::flags::region_flag_name(flag, lang) }
            </li>
        }
    };
    // Having a learner is ordinary, so that flag has no color to explain.
    let flags = RegionFlag::ALL.into_iter().filter(|flag| *flag != RegionFlag::Learner);
    html! { <ul class="heat-legend">{ for flags.map(item) }</ul> }
}
