//! The matrix as a picture: lanes, rows, arcs of failed resolves, and under them what each store
//! has cached of the others' addresses. Nothing moves while a run plays; only classes change.

use sim::sorted::SortedSet;
use std::rc::Rc;

use sim::{Millis, RegionId};
use view::graph::flight::Dot;
use view::graph::related::Lights;
use view::layout::{Layout, px};
use view::state::cluster_view::{Matrix, RegionRow, ResolverPanel};
use view::{EntityRef, Lang};
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use super::deferred::Deferred;
use super::flights::Flights;
use super::lanes::{arcs, lane_id, lanes};
use super::marks::SIGNED;
use super::peers::{MatrixView, Peers};
use super::resolver_row::ResolverRow;
use super::row::MatrixRow;
use super::sends;
use super::{is_for_browser, when};
use crate::effects;
use crate::model::menu::MenuMsg;
use crate::model::{GraphMsg, Msg};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) index: usize,
    pub(crate) lang: Lang,
    pub(crate) now: Millis,
    pub(crate) matrix: Rc<Matrix>,
    /// The regions to be shown.
    pub(crate) rows: Rc<[Rc<RegionRow>]>,
    pub(crate) resolvers: Rc<[Rc<ResolverPanel>]>,
    /// Whether a hand is on the time line: ages in seconds are read, and may wait for it.
    pub(crate) is_scrubbed: bool,
    /// The messages under way.
    pub(crate) dots: Vec<Dot>,
    pub(crate) layout: Layout,
    pub(crate) selected: Option<EntityRef>,
    pub(crate) hovered: Option<EntityRef>,
    pub(crate) differing: Rc<SortedSet<RegionId>>,
    /// The replicas that the exercise is about, by Region and lane.
    pub(crate) wanted: Vec<(RegionId, usize)>,
    pub(crate) send: Callback<Msg>,
}

/// The matrix as a picture.
pub(crate) struct MatrixPicture {
    lights: Lights,
    peers: Peers,
}

impl Component for MatrixPicture {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> MatrixPicture {
        let peers = Peers::of(&ctx.props().layout);
        let mut picture = MatrixPicture { lights: Lights::default(), peers };
        picture.draw(ctx.props());
        picture
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let p = ctx.props();
        if p.layout != old.layout {
            self.peers = Peers::of(&p.layout);
        }
        self.draw(p);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let p = ctx.props();
        let layout = &p.layout;
        let lights = &self.lights;
        let label = format!("{}. {}", p.lang.text("matrix"), p.lang.text("matrix-keys"));
        let onkeydown = when(&p.send, walk);
        let under = pointed(p);
        let onclick = when(&p.send, {
            let under = under.clone();
            move |event: yew::MouseEvent| under(&event).map(|thing| Msg::Select(Some(thing)))
        });
        let onmousemove = p.send.reform(move |event: yew::MouseEvent| Msg::Hover(under(&event)));
        let holds = match p.selected {
            Some(EntityRef::Store(_)) => Some("holds holds-store"),
            _ => is_holding(p.selected).then_some("holds"),
        };
        html! {
            <svg class={classes!("matrix", holds)} id={art_id(p.index)} width={px(layout.width)}
                height={px(layout.height)}
                viewBox={format!("0 0 {} {}", px(layout.width), px(layout.height))}
                role="listbox" aria-label={label} tabindex="0" {onkeydown}
                {onclick} {onmousemove}
                aria-activedescendant={p.selected.and_then(|held| element_id(p, held))}
                onmouseleave={sends(&p.send, Msg::Hover(None))}>
                { hatch(p.index) }
                { lanes(p.index, &p.matrix, lights, layout, p.lang) }
                { self.peers.ground() }
                { for p.rows.iter().enumerate().map(|(at, row)| html! {
                    <MatrixRow key={row.region.0} {at} lang={p.lang} row={row.clone()}
                        world={p.index} layout={*layout} glow={lights.row(row)} />
                }) }
                { self.peers.html() }
                <path class="wanted" d={rings(p)} />
                { arcs(&p.matrix, lights, layout, p.lang) }
                <Deferred may_wait={p.is_scrubbed}>{ caches(p) }</Deferred>
                <Flights dots={flights(p)} />
            </svg>
        }
    }
}

impl MatrixPicture {
    fn draw(&mut self, p: &Props) {
        self.lights = Lights::of(p.selected, p.hovered, &p.matrix);
        self.peers.draw(&MatrixView {
            lanes: &p.matrix.lanes,
            rows: &p.rows,
            layout: &p.layout,
            lights: &self.lights,
            is_holding: is_holding(p.selected),
            differing: &p.differing,
            signed: &SIGNED,
        });
    }
}

/// Whether what does not belong to what is held steps back.
fn is_holding(selected: Option<EntityRef>) -> bool {
    match selected {
        Some(EntityRef::Store(_) | EntityRef::Table(_) | EntityRef::Pd) => true,
        Some(EntityRef::Region(_) | EntityRef::Peer(..)) | None => false,
    }
}

/// A ring around each replica that the exercise is about.
fn rings(p: &Props) -> String {
    let ring = |(region, lane): &(RegionId, usize)| {
        let row = p.rows.iter().position(|row| row.region == *region)?;
        let (x, y, r) = (p.layout.lane_x(*lane), p.layout.row_y(row), p.layout.radius + 3.0);
        let (left, y, r, across) = (px(x - r), px(y), px(r), px(2.0 * r));
        Some(format!("M{left} {y}a{r} {r} 0 1 0 {across} 0a{r} {r} 0 1 0-{across} 0z"))
    };
    p.wanted.iter().filter_map(ring).collect()
}

/// The id of the picture itself.
fn art_id(world: usize) -> String {
    format!("matrix-art-{world}")
}

/// What a pointer is at: what its element says, and where it is at a peer's place, that peer.
fn pointed(p: &Props) -> impl Fn(&yew::MouseEvent) -> Option<EntityRef> + Clone + 'static {
    let (id, layout, lanes) = (art_id(p.index), p.layout, p.matrix.lanes.clone());
    move |event| match effects::thing_under(event)? {
        EntityRef::Region(region) => {
            let point = effects::point_in(event, &id);
            let lane = point.and_then(|(x, _)| layout.lane_near(x)).and_then(|at| lanes.get(at));
            Some(lane.map_or(EntityRef::Region(region), |lane| EntityRef::Peer(region, lane.store)))
        }
        other @ (EntityRef::Peer(..)
        | EntityRef::Store(_)
        | EntityRef::Table(_)
        | EntityRef::Pd) => Some(other),
    }
}

/// Each message on its region's line, from the sender's lane to the receiver's.
fn flights(p: &Props) -> Vec<(Dot, (f64, f64))> {
    let lane = |store| p.matrix.lanes.iter().position(|lane| lane.store == store);
    let place = |dot: &Dot| {
        let row = p.rows.iter().position(|row| row.region == dot.region)?;
        let (from, to) = (p.layout.lane_x(lane(dot.from)?), p.layout.lane_x(lane(dot.to)?));
        Some((*dot, (from + (to - from) * dot.share, p.layout.row_y(row))))
    };
    p.dots.iter().filter_map(place).collect()
}

/// The id of the element of a thing; a peer's is its region's row.
fn element_id(p: &Props, thing: EntityRef) -> Option<String> {
    match thing {
        EntityRef::Region(region) | EntityRef::Peer(region, _) => {
            let is_shown = p.rows.iter().any(|row| row.region == region);
            is_shown.then(|| row_id(p.index, region))
        }
        EntityRef::Store(store) => Some(lane_id(p.index, store)),
        EntityRef::Table(_) | EntityRef::Pd => None,
    }
}

/// The id of a region's row, by which the matrix says which one is held.
pub(crate) fn row_id(world: usize, region: RegionId) -> String {
    format!("row-{world}-{region}")
}

/// More rows than there are.
const FAR: i64 = 1_000_000;

/// What a key means in the matrix: up and down by rows, left and right from the table over the
/// region to its peers.
fn walk(event: yew::KeyboardEvent) -> Option<Msg> {
    if is_for_browser(&event) || event.shift_key() {
        return None;
    }
    let msg = match event.key().as_str() {
        "ArrowUp" => Msg::Graph(GraphMsg::Walk(-1, 0)),
        "ArrowDown" => Msg::Graph(GraphMsg::Walk(1, 0)),
        "ArrowLeft" => Msg::Graph(GraphMsg::Walk(0, -1)),
        "ArrowRight" => Msg::Graph(GraphMsg::Walk(0, 1)),
        "Home" => Msg::Walk(-FAR),
        "End" => Msg::Walk(FAR),
        // To the store's head, from whichever of its peers.
        "PageUp" => Msg::Graph(GraphMsg::Walk(-FAR, 0)),
        "Enter" => MenuMsg::OpenHeld.into(),
        "Escape" => Msg::Select(None),
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    Some(msg)
}

fn hatch(world: usize) -> Html {
    html! {
        <defs aria-hidden="true">
            // Not turned: a browser fills with a turned pattern several times more slowly.
            <pattern id={format!("hatch-{world}")} width="8" height="8"
                patternUnits="userSpaceOnUse">
                <path class="hatch-line" d="M-2 2L2 -2M-2 10L10 -2M6 10L10 6" />
            </pattern>
        </defs>
    }
}

fn caches(p: &Props) -> Html {
    let y = p.layout.bottom() + 15.0;
    html! {
        <g aria-hidden="true">
            <text class="caches-title" x="2" y={px(y)}>{ p.lang.text("resolver-caches") }</text>
            <text class="caches-hint" x={px(p.layout.width - 4.0)} y={px(y)} text-anchor="end">
                { p.lang.text("resolver-columns") }
            </text>
            { for p.matrix.lanes.iter().enumerate().map(|(at, lane)| {
                let panel = p.resolvers.iter().find(|panel| panel.store == lane.store).cloned();
                // Ages are shown in whole seconds: the row is drawn again once a second.
                let now = Millis(p.now.0 / 1_000 * 1_000);
                html! {
                    <ResolverRow key={lane.store.0} {at} lang={p.lang} store={lane.store} {panel}
                        lanes={p.matrix.lanes.clone()} layout={p.layout} {now} />
                }
            }) }
        </g>
    }
}
