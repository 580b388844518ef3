//! Lays out a scene of one or more clusters as plain data, which the crate `figure` draws.
//!
//! Start with [`compose`], which decides what fits into a [`Size`] and returns a [`Picture`]. It
//! has a [`Panel`] for each cluster; several panels stand *side by side*. In a panel, stores are
//! columns, drawn as *cards*, and Regions are rows. A *close-up* shows a single Region. If space is
//! short, several stores share a card and Regions are hidden, but their faults are still counted.
//! At the distance *Key ranges*, the columns are *lanes* instead: see `key_ranges`.
//! The view *Messages* has lanes too, and arrows in place of rows: see `sequence`.
//! The whole of a large cluster is a *map*, whose columns are tiles: see `map`. At the other
//! distances, such a cluster has columns only for the stores that take part.
//! The next picture of the same clusters comes from [`recompose`], which keeps the [`Arrangement`].
//!
//! Lengths in *ems* are multiples of the font size. A *scene* says what to show: its subject, zoom
//! level and layers. It is *authored* if a scenario prescribes it, and not chosen in free play. A
//! *lookup* is a store's request to PD for another store's address.

mod arrangement;
mod beliefs;
mod caches;
mod columns;
mod components;
mod decisions;
mod differences;
mod excerpt;
pub mod files;
mod groups;
mod key_ranges;
mod layout;
mod map;
mod omissions;
mod participants;
mod range_axis;
mod range_grade;
mod region_detail;
mod pd;
mod rows;
mod sequence;
mod badges;
mod target;
#[cfg(test)]
mod tests;
mod traffic;

use std::rc::Rc;

use sim::sorted::SortedMap;
use sim::traffic::TrafficMessage;
use sim::{Cluster, Millis, RegionId, StoreId};

use crate::judgement::{Health, ReplicaState, Verdict};
use crate::scene::{
    ContrastMeasure, Grade, Layer, Measurement, Omissions, Scene, SceneSubject, ValueSubject,
    ZoomLevel, differing_measure, grade_worse_and_better, panel_grade,
};
use crate::sequence::Sequence;
use crate::state::cluster_view::RepairsOff;
use crate::words::names::{StoreHosts, store_hosts};
use crate::{ClusterView, EntityRef};
pub use arrangement::{Arrangement, FramePlace, MapLayout, TileDetail};
use arrangement::{CardArrangement, CardSharing, CardsAndRows, RowArrangement};
pub(crate) use badges::badges_of;
pub use badges::{FaultBadge, fault_badge};
pub use beliefs::PdBelief;
pub(crate) use caches::drawn_blacklisting;
pub use caches::{CacheEntry, CacheState, LookupLogLine, ShownLookup};
pub use columns::{Column, Presence, UndrawnStore, ids_or_count};
use columns::{PanelColumns, PanelStores};
pub use components::Components;
pub use decisions::DecisionLine;
pub use differences::{Part, Prominence};
pub use excerpt::compose_excerpt;
use groups::RegionGrouper;
use key_ranges::RangeInputs;
pub use key_ranges::{BarNote, HiddenStores, KeyRanges, RangeBar, StoreLane};
use layout::OptionalBands;
pub use layout::{Band, Grid, LayoutRect, NameLayout, PanelLayout, Size, Span};
pub use map::{CellState, ClusterMap, LAYERS_HIDDEN_ON_MAP, MapRegion, Strip, StripCell};
pub use pd::PdActivity;
pub use range_axis::{CutLabel, HiddenParts};
pub use region_detail::{OldLearner, PdEntry, PdEntryStatus, RegionDetail, ReplicaLog};
pub use rows::{Caption, HiddenRegions, RoleLabel, Row, RowMember, TableBlock};
pub use sequence::{Lane, SequencePage, SequencePanel};
pub use target::{ClickTarget, SequenceButton};
pub use traffic::{Dot, DotMotion, DotRoute, ShownMessages, Traffic};

/// How many of a replica's newest log entries may be hidden until their messages' dots arrive.
const MAX_HIDDEN_ENTRIES: u64 = 2;

/// A cluster with more Regions shows Raft logs only in a close-up.
const MAX_REGIONS_WITH_LOGS: usize = 64;

/// The minimum height of the band with the replicas, in ems.
const MIN_BODY_HEIGHT: f64 = 2.4;

/// The layers that are dropped, in this order, if a panel is too low.
const OPTIONAL_LAYERS: [Layer; 4] = [Layer::Counts, Layer::Caches, Layer::Disks, Layer::Components];

/// A scene at one moment, laid out.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub scene: Scene,
    /// The size of the text, and the place of each panel.
    pub grid: Grid,
    /// One panel for each cluster that is shown.
    pub panels: Vec<Panel>,
    pub selected: Option<EntityRef>,
    /// The places of its cards and rows; `None` for a real cluster, whose picture never changes.
    pub arrangement: Option<Rc<Arrangement>>,
    /// Whether it shows the files of a real cluster. It then has no leaders or single Regions.
    pub is_from_files: bool,
    /// Whether its texts are marked as links to other views, such as that of a decision's messages.
    pub has_links: bool,
}

/// The part of a picture that shows one cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Panel {
    /// The cluster's index in the run.
    pub cluster: usize,
    /// Its release, unless the panel stands for all clusters.
    pub heading: Option<Heading>,
    /// The value by which it is compared, if panels stand side by side.
    pub measurement: Option<Measurement>,
    pub value_subject: ValueSubject,
    /// The colour of its background, if panels stand side by side.
    pub tint: Option<Grade>,
    /// The verdict on the whole cluster, where the scene has one.
    pub verdict: Option<Verdict>,
    /// The positions of its parts, relative to the panel's corner.
    pub layout: PanelLayout,
    /// TiDB and PD's members, if the scene has them.
    pub components: Option<Components>,
    /// Whether clients get timestamps. Without them, they cannot write to a healthy Region either.
    pub has_timestamps: bool,
    /// PD's current work, if that is worth showing.
    pub pd_activity: Option<PdActivity>,
    /// The lines below it. Where a fix has changed both programs, a store's follows that of PD.
    pub decisions: Vec<DecisionLine>,
    /// How much each part stands out. Empty unless equal parts recede.
    pub parts: Vec<(Part, Prominence)>,
    pub hosts: StoreHosts,
    /// The stores, from left to right.
    pub columns: Vec<Column>,
    /// The stores of a large cluster that have no card, because they take no part in the scene.
    pub undrawn_stores: Vec<UndrawnStore>,
    /// The address lookup that is drawn with its request and answer.
    pub lookup: Option<ShownLookup>,
    /// The Region of a close-up.
    pub region_detail: Option<RegionDetail>,
    /// The rows of the whole cluster, by table.
    pub blocks: Vec<TableBlock>,
    /// The tiles and strips, in place of the rows of a large cluster.
    pub map: Option<ClusterMap>,
    /// The lanes and bars, at the distance Key ranges.
    pub key_ranges: Option<KeyRanges>,
    /// The lanes and arrows, in the view Messages.
    pub sequence: Option<SequencePanel>,
    /// The count of the Regions that have no row.
    pub hidden_regions: Option<HiddenRegions>,
    /// The kinds of messages that get a dot.
    pub shown_messages: ShownMessages,
    /// The last messages, for a picture that does not move.
    pub messages: Vec<Dot>,
}

/// The heading above one of several panels.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Heading {
    /// The release, such as `TiKV 8.5.2`.
    pub release: String,
    /// A few words on its role or outcome, such as `with the bug`; may be empty.
    pub role: String,
    /// Whether the role is an outcome that its author has marked as `broken`.
    pub is_broken: bool,
}

/// The data from which one panel is laid out.
#[derive(Clone, Debug)]
pub struct PanelInput<'a> {
    /// The cluster's index in the run.
    pub cluster: usize,
    pub view: &'a ClusterView,
    /// Its Raft logs and messages.
    pub detail: &'a RaftDetail,
    /// Its release, unless it stands for all clusters.
    pub heading: Option<Heading>,
}

/// The user's selection and other highlights in a scene. The default has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PictureFocus {
    /// The part that is outlined, and never hidden.
    pub selected: Option<EntityRef>,
    /// The part that is outlined instead, while the mouse is over its name outside the picture.
    pub hovered: Option<EntityRef>,
    /// The Region that the headline names, which is never hidden.
    pub headline_region: Option<RegionId>,
    /// The scene that the current step's `look` lines describe. Another one gets new rows.
    pub look: Option<Scene>,
    /// The replicas that an exercise wants changed, in the first cluster.
    pub replicas_to_fix: Vec<(RegionId, StoreId)>,
    /// Whether quiet Regions get rows too.
    pub shows_all_regions: bool,
    /// The moment of the visitor's last action. Earlier remarks of PD and the stores are hidden,
    /// because they would read as that action's result.
    pub action_at: Option<Millis>,
    /// Whether the clusters have yet to reach the end of the step, or have run on since.
    pub is_in_motion: bool,
    /// The rows of the view Messages; `None` while they are being recorded.
    pub sequence: Option<Rc<Sequence>>,
    /// See [`Picture::has_links`]. Only a live picture can record messages.
    pub has_links: bool,
}

impl PictureFocus {
    /// Whether the visitor has not acted since `moment`.
    fn is_current(&self, moment: Millis) -> bool {
        self.action_at.is_none_or(|action_at| moment >= action_at)
    }
}

/// The Raft logs and messages of a cluster. They change too often to be part of a [`ClusterView`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RaftDetail {
    logs: SortedMap<RegionId, Vec<ReplicaLog>>,
    /// The acknowledged writes that the Region of a close view has lost.
    lost_writes: u64,
    /// See [`RegionDetail::has_unfilled_place`].
    has_unfilled_place: bool,
    /// See [`RegionDetail::old_learners`].
    old_learners: Vec<OldLearner>,
    /// The log index of that Region's last acknowledged write.
    acknowledged_index: Option<u64>,
    /// In a contrast of TiFlash replicas: the store on which unsafe recovery last destroyed a
    /// replica of the close-up's Region.
    destroyed_on: Option<StoreId>,
    messages: Vec<TrafficMessage>,
    /// The time at which the messages were read. A live cluster is a little ahead of its last view.
    at: Millis,
}

impl RaftDetail {
    /// Reads the Raft logs and messages that `scene` shows. `view` must be the cluster's view.
    pub fn from_cluster(cluster: &Cluster, view: &ClusterView, scene: &Scene) -> RaftDetail {
        let rows = &view.matrix.rows;
        // A close-up needs the logs of its Region only. A view of the whole cluster needs all logs,
        // unless there are too many Regions to read them in every frame.
        let regions = match scene.region() {
            Some(region) => vec![region],
            None if rows.len() > MAX_REGIONS_WITH_LOGS => Vec::new(),
            None => rows.iter().map(|row| row.region).collect(),
        };
        RaftDetail {
            logs: regions
                .into_iter()
                .map(|region| (region, ReplicaLog::for_region(cluster, region)))
                .collect(),
            lost_writes: scene
                .region()
                .map_or(0, |region| cluster.client_stats().lost_in_region(region)),
            has_unfilled_place: scene
                .region()
                .and_then(|region| view.matrix.row(region))
                .is_some_and(|row| region_detail::has_unfilled_place(cluster, row)),
            old_learners: scene
                .region()
                .and_then(|region| view.matrix.row(region))
                .map_or_else(Vec::new, |row| OldLearner::all_in_the_way_of(row, cluster)),
            acknowledged_index: scene
                .region()
                .and_then(|region| cluster.client_stats().last_acknowledged_index(region)),
            destroyed_on: match (scene.region(), scene.measure) {
                (Some(region), Some(ContrastMeasure::Tiflash)) => {
                    region_detail::last_destroyed_on(cluster, region)
                }
                _ => None,
            },
            messages: traffic::messages_for_still(cluster),
            at: cluster.now(),
        }
    }

    /// Hides log entries whose messages are still drawn in flight, so that an entry does not appear
    /// before its dot arrives. `in_flight` has the receiving store and the index of each entry.
    pub fn hide_entries_in_flight(&mut self, region: RegionId, in_flight: &[(StoreId, u64)]) {
        for log in self.logs.get_mut(&region).into_iter().flatten() {
            for (_, index) in in_flight.iter().filter(|(store, _)| *store == log.store) {
                // While the clock runs fast, many entries arrive during one flight. Hiding them all
                // would empty the stack.
                let lowest = log.last_index.saturating_sub(MAX_HIDDEN_ENTRIES);
                log.drawn_index = log.drawn_index.min(index.saturating_sub(1)).max(lowest);
            }
        }
    }
}

impl Picture {
    /// The y at which the cards of the last panel begin. All large values and remarks are above it.
    pub fn last_cards_top(&self) -> f64 {
        let last = self.panels.len() - 1;
        let (_, panel_top) = self.grid.corners[last];
        panel_top + self.panels[last].layout.body.top
    }

    /// The Region that is drawn on a map.
    pub fn region_on_map(&self) -> Option<RegionId> {
        let mut maps = self.panels.iter().filter_map(|panel| panel.map.as_ref());
        maps.find_map(|map| Some(map.region.as_ref()?.row.regions[0]))
    }

    fn cards_and_rows(&self) -> Option<&CardsAndRows> {
        self.arrangement.as_ref()?.cards_and_rows()
    }

    /// Whether a card or a row only keeps the place of something that no panel has.
    pub fn has_vacant_place(&self) -> bool {
        let is_vacant_card = |index: usize| {
            !self.scene.omitted.includes_stores(&self.panels[0].columns[index].stores)
                && self.panels.iter().all(|panel| panel.columns[index].presence == Presence::Absent)
        };
        let is_vacant_row = |index: usize| {
            let mut rows = self.panels.iter().filter_map(|panel| panel.rows().nth(index));
            rows.all(|row| row.regions.is_empty())
        };
        let first = &self.panels[0];
        (0..first.columns.len()).any(is_vacant_card) || (0..first.rows().count()).any(is_vacant_row)
    }
}

impl Panel {
    /// The panel of the first cluster, with nothing in it.
    fn blank(layout: PanelLayout, scene: &Scene) -> Panel {
        Panel {
            cluster: 0,
            heading: None,
            measurement: None,
            value_subject: ValueSubject::default(),
            tint: None,
            verdict: None,
            layout,
            components: None,
            has_timestamps: true,
            pd_activity: None,
            decisions: Vec::new(),
            parts: Vec::new(),
            hosts: StoreHosts::default(),
            columns: Vec::new(),
            undrawn_stores: Vec::new(),
            lookup: None,
            region_detail: None,
            blocks: Vec::new(),
            map: None,
            key_ranges: None,
            sequence: None,
            hidden_regions: None,
            shown_messages: ShownMessages::for_scene(scene, None),
            messages: Vec::new(),
        }
    }

    /// All rows from top to bottom. A close-up or a map has only the row of its Region.
    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        let close_up = self.region_detail.iter().map(|detail| &detail.row);
        let in_ranges = self.key_ranges.iter().flat_map(|ranges| &ranges.regions);
        let on_map = self.map.iter().flat_map(|map| &map.region).map(|region| &region.row);
        let in_blocks = self.blocks.iter().flat_map(|block| &block.rows);
        close_up.chain(in_ranges).chain(on_map).chain(in_blocks)
    }
}

/// Lays out a scene with one panel for each input. All panels have the same cards and rows.
pub fn compose(
    inputs: &[PanelInput<'_>],
    scene: &Scene,
    focus: &PictureFocus,
    size: Size,
) -> Picture {
    recompose(None, inputs, scene, focus, size)
}

/// Like [`compose`], but cards and rows keep the places that they had in the `previous` picture.
pub fn recompose(
    previous: Option<&Arrangement>,
    inputs: &[PanelInput<'_>],
    scene: &Scene,
    focus: &PictureFocus,
    size: Size,
) -> Picture {
    // The messages take their panels from the close-up, whose cards so keep their places meanwhile.
    if let ZoomLevel::Messages(region) = scene.zoom {
        let omitted = Omissions::default();
        let close_up = Scene { zoom: ZoomLevel::Region(region), omitted, ..scene.clone() };
        let mut picture = recompose(previous, inputs, &close_up, focus, size);
        picture.scene.zoom = scene.zoom;
        picture.scene.close_layers();
        let shares_lanes = inputs.iter().all(|input| !input.view.matrix.is_large());
        sequence::replace_panels(&mut picture, region, focus.sequence.as_ref(), size, shares_lanes);
        return picture;
    }

    let views: Vec<&ClusterView> = inputs.iter().map(|input| input.view).collect();
    let scene = adapt_scene(scene, &views);
    if scene.is_map(&views) {
        return map::compose(previous.and_then(Arrangement::map), inputs, scene, focus, size);
    }
    let previous = previous.and_then(Arrangement::cards_and_rows);
    let compose =
        |previous: Option<&_>| compose_fitting(previous, inputs, scene.clone(), focus, size);
    let picture = compose(previous);

    // Before a change of the panels' room regroups the rows, the text shrinks. In the same room,
    // the text keeps its size.
    if let (Some(previous), Some(new)) = (previous, picture.cards_and_rows())
        && new.rows.is_replacement
        && !new.cards.has_same_room_as(&previous.cards)
    {
        let smaller = compose(Some(&previous.with_smallest_text(&new.cards, &picture.scene)));
        if smaller.cards_and_rows().is_some_and(|smaller| !smaller.rows.is_replacement) {
            return smaller;
        }
    }
    picture
}

/// Lays out a scene that `adapt_scene` has already adapted. If the replicas get too little height,
/// it drops an optional layer and calls itself again.
fn compose_fitting(
    previous: Option<&CardsAndRows>,
    inputs: &[PanelInput<'_>],
    scene: Scene,
    focus: &PictureFocus,
    size: Size,
) -> Picture {
    let views: Vec<&ClusterView> = inputs.iter().map(|input| input.view).collect();

    // Arrange the cards first. Their number decides the size of the text, and that later decides
    // how many Regions get a row.
    let stores: Vec<PanelStores> =
        views.iter().map(|view| PanelStores::new(view, &scene)).collect();
    let is_large = views.iter().any(|view| view.matrix.is_large());
    let participants = is_large.then(|| participants::find(&views, &scene, focus));
    let sharing = CardSharing::new(&stores, &scene, focus, participants.as_ref());
    let (cards, kept) = match previous.and_then(|previous| previous.cards.continued(&sharing, size))
    {
        Some(cards) => (cards, previous),
        None => {
            let cards = CardArrangement::new(&sharing, size);
            let kept = previous.filter(|previous| previous.has_rows_for(&cards));
            (cards, kept)
        }
    };
    let grid = cards.grid.clone();
    let columns: Vec<PanelColumns> =
        stores.iter().map(|stores| stores.columns(&cards.list)).collect();
    let kept = kept.filter(|kept| kept.rows.suits(&scene, focus));

    // A band that appears would push the rows aside. So the lookup's band is reserved whenever the
    // caches are shown. The badges' band stays after the first badge, and free play reserves it
    // from the start.
    let mut all_columns = columns.iter().flat_map(|columns| &columns.list);
    let has_badge_room = all_columns.any(|column| !column.badges.is_empty())
        || kept.map_or(!scene.is_authored && !grid.is_low(), |kept| kept.has_badge_room);
    let kept_lines = match kept {
        Some(kept) if views.len() > 1 => kept.decision_lines,
        Some(_) | None => 0,
    };
    let mut bands = OptionalBands {
        has_badges: has_badge_room,
        has_lookup: scene.layers.has(Layer::Caches) && scene.region().is_none(),
        decision_lines: decisions::lines_to_reserve(&views, &scene).max(kept_lines),
    };
    let mut layout = PanelLayout::new(&grid, &scene, &columns[0].list, bands);

    // If the replicas have too little height, drop the lookup, and then one layer at a time. The
    // faults of a dropped layer are shown as badges instead. A scene about lookups shows no
    // replicas, so it always fits.
    let is_too_low = |layout: &PanelLayout| {
        scene.subject != SceneSubject::Lookups && layout.body.height < MIN_BODY_HEIGHT * grid.em
    };
    if is_too_low(&layout) {
        bands.has_lookup = false;
        layout = PanelLayout::new(&grid, &scene, &columns[0].list, bands);
    }
    let optional_layer = OPTIONAL_LAYERS.into_iter().find(|layer| scene.layers.has(*layer));
    if let Some(layer) = optional_layer
        && is_too_low(&layout)
    {
        let layers = scene.layers.with(layer, false);
        return compose_fitting(previous, inputs, Scene { layers, ..scene }, focus, size);
    }

    // Arrange the rows once for all panels, so that they line up.
    let grouper = RegionGrouper::new(&views, &cards.list, &columns, &scene, focus);
    let kept_rows = kept.map(|kept| &kept.rows);
    let body_ems = layout.body.height / grid.em;
    let (rows, plan) = RowArrangement::arrange(kept_rows, &grouper, &scene, focus, body_ems);

    // Any other picture reserves the badges' band from the start if all its details still fit.
    if kept.is_none() && shows_all_details_in(body_ems - PanelLayout::BADGE_HEIGHT, &scene, &rows) {
        bands.has_badges = true;
        layout = PanelLayout::new(&grid, &scene, &columns[0].list, bands);
    }

    let mut panels = empty_panels(inputs, &scene, &grid, &layout);
    for (index, panel) in panels.iter_mut().enumerate() {
        let PanelInput { view, detail, .. } = inputs[index];
        let columns = &columns[index];
        panel.columns = columns.list.clone();
        if !scene.zoom.is_key_ranges() {
            panel.undrawn_stores = stores[index].undrawn(columns);
        }
        panel.components = scene.layers.has(Layer::Components).then(|| Components::from_view(view));
        panel.lookup = if bands.has_lookup {
            ShownLookup::for_scene(view, &columns.list, &scene)
        } else {
            ShownLookup::behind_blacklist(view, &columns.list, &scene)
        };

        let source = rows::RowSource { view, detail, panel_index: index, columns, focus };
        panel.blocks = plan.blocks.iter().map(|block| source.block(block)).collect();
        if !scene.is_tour {
            panel.hidden_regions = source.count_hidden(&plan.hidden);
        }

        let region =
            scene.region().map(|region| region_detail::region_in_panel(region, view, &views));
        panel.region_detail = region.and_then(|region| RegionDetail::new(&source, region, &views));
        let close_up = panel.region_detail.as_ref();
        panel.pd_activity =
            PdActivity::for_scene(view, &scene, close_up, grid.is_side_by_side(), focus);
        panel.shown_messages = ShownMessages::for_scene(&scene, close_up);
    }
    let range_inputs = RangeInputs {
        panels: inputs,
        stores: &stores,
        sharing: &sharing,
        cards: &cards,
        scene: &scene,
        focus,
    };
    let previous_ranges = previous.and_then(|previous| previous.ranges.as_ref());
    let ranges = key_ranges::add_to_panels(&mut panels, &range_inputs, previous_ranges);
    let arrangement = Arrangement::Cards(Box::new(CardsAndRows {
        cards,
        rows,
        ranges,
        has_badge_room: bands.has_badges,
        decision_lines: bands.decision_lines,
    }));
    finish_picture(panels, inputs, scene, focus, arrangement)
}

/// A panel for each input, with its heading, its large value and its verdict, and no stores yet.
fn empty_panels(
    inputs: &[PanelInput<'_>],
    scene: &Scene,
    grid: &Grid,
    layout: &PanelLayout,
) -> Vec<Panel> {
    let views: Vec<&ClusterView> = inputs.iter().map(|input| input.view).collect();
    let measurements = measurements(inputs, &views, scene);
    let value_subject =
        measurements.first().map(|value| ValueSubject::new(value.measure, &views, scene));

    let mut panels = Vec::new();
    for (index, PanelInput { cluster, view, heading, .. }) in inputs.iter().enumerate() {
        let measurement = measurements.get(index).copied();
        let tint = match measurement {
            Some(value) => Some(value.panel_grade),
            None => grid.is_side_by_side().then(|| panel_grade(Grade::Neutral, view, scene)),
        };
        panels.push(Panel {
            cluster: *cluster,
            heading: heading.clone(),
            measurement,
            value_subject: value_subject.clone().unwrap_or_default(),
            tint,
            verdict: panel_verdict(view, scene, grid.is_side_by_side()),
            has_timestamps: view.pd.gives_timestamps,
            hosts: store_hosts(view),
            ..Panel::blank(layout.clone(), scene)
        });
    }
    panels
}

/// Applies the scene's omissions to the filled panels, compares them, and adds their messages.
fn finish_picture(
    mut panels: Vec<Panel>,
    inputs: &[PanelInput<'_>],
    scene: Scene,
    focus: &PictureFocus,
    arrangement: Arrangement,
) -> Picture {
    let views: Vec<&ClusterView> = inputs.iter().map(|input| input.view).collect();
    for panel in &mut panels {
        omissions::apply(panel, &scene.omitted);
    }
    hide_shared_halt(&mut panels, &views);
    decisions::add_lines(&mut panels, &views, &scene, focus);
    differences::compare(&mut panels, &scene, focus);
    for (panel, PanelInput { detail, .. }) in panels.iter_mut().zip(inputs) {
        panel.messages = traffic::still_dots(&detail.messages, detail.at, panel, scene.layers);
    }
    Picture {
        scene,
        grid: arrangement.grid().clone(),
        panels,
        selected: focus.hovered.or(focus.selected),
        arrangement: Some(Rc::new(arrangement)),
        is_from_files: false,
        has_links: focus.has_links,
    }
}

/// Removes the remark that scheduling is halted if that holds in all clusters, but some panel has a
/// more important remark. In the others, it would read as the difference between the releases.
fn hide_shared_halt(panels: &mut [Panel], views: &[&ClusterView]) {
    let says_halted = |panel: &Panel| panel.pd_activity == Some(PdActivity::Halted);
    let is_shared = views.iter().all(|view| view.pd.repairs_off == Some(RepairsOff::Halted));
    if !is_shared || panels.iter().all(says_halted) {
        return;
    }
    for panel in panels.iter_mut().filter(|panel| says_halted(panel)) {
        panel.pd_activity = None;
    }
}

/// Whether the band with the replicas needs no more than `height` ems to show all its details.
fn shows_all_details_in(height: f64, scene: &Scene, rows: &RowArrangement) -> bool {
    /// The heights of a replica's symbol, role and note in a close-up, and of its Raft log.
    const REPLICA_HEIGHT: f64 = 8.0;
    const LOG_HEIGHT: f64 = 6.0;
    match scene.zoom {
        // Address caches use all the height that they get.
        _ if scene.subject == SceneSubject::Lookups => false,
        ZoomLevel::Region(_) if scene.layers.has(Layer::Logs) => {
            height >= REPLICA_HEIGHT + LOG_HEIGHT
        }
        ZoomLevel::Region(_) | ZoomLevel::Messages(_) => height >= REPLICA_HEIGHT,
        ZoomLevel::Cluster | ZoomLevel::KeyRanges { .. } => rows.fits_in_full(height),
    }
}

/// The value by which each cluster is compared with the others; empty for a single cluster. It is
/// the measure that the scene names, or else one in which the clusters differ, or else the verdict.
pub fn compared_values(views: &[&ClusterView], scene: &Scene) -> Vec<Measurement> {
    if !scene.has_sides(views.len()) || !scene.has_value || scene.awaits_result {
        return Vec::new();
    }
    let measure = scene.measure.or_else(|| differing_measure(views, scene));
    Measurement::for_each_cluster(measure.unwrap_or(ContrastMeasure::Verdict), views, scene)
}

/// The compared values, in the colors of their panels.
fn measurements(
    inputs: &[PanelInput<'_>],
    views: &[&ClusterView],
    scene: &Scene,
) -> Vec<Measurement> {
    let mut values = compared_values(views, scene);
    for (value, input) in values.iter_mut().zip(inputs) {
        if input.heading.as_ref().is_some_and(|heading| heading.is_broken) {
            *value = value.of_broken_outcome();
        }
    }
    grade_worse_and_better(&mut values, views, scene);
    values
}

/// The verdict on the cluster's health that a panel shows; `None` if it shows no rows of the whole
/// cluster. An authored comparison also omits the verdict "degraded": the comparison is about one
/// fault, and the cluster may be degraded for an unrelated reason, such as a lost zone.
fn panel_verdict(view: &ClusterView, scene: &Scene, is_side_by_side: bool) -> Option<Verdict> {
    let is_off_topic =
        is_side_by_side && scene.is_authored && view.findings.health == Health::Degraded;
    (scene.has_region_rows() && !is_off_topic).then(|| Verdict::from_view(view))
}

/// Adapts a scene to the clusters' state, which its author may not have foreseen.
pub fn adapt_scene(scene: &Scene, views: &[&ClusterView]) -> Scene {
    let mut scene = scene.clone();
    let rows = || views.iter().flat_map(|view| view.matrix.rows.iter());

    // The Region of a close-up may have been merged away.
    if scene.region().is_some_and(|region| rows().all(|row| row.region != region)) {
        scene.zoom = ZoomLevel::Cluster;
        scene.layers = scene.layers.with(Layer::Logs, false);
    }
    // A scene about PD's Region cache zooms in on a Region that is stale there.
    if scene.subject == SceneSubject::Routes && scene.zoom == ZoomLevel::Cluster {
        let stale = rows().find(|row| row.cells.iter().any(|cell| cell.is_stale_in_pd()));
        scene.zoom = stale.map_or(ZoomLevel::Cluster, |row| ZoomLevel::Region(row.region));
    }
    // An author may have left PD's members out, but trouble with them is shown anyway. While a
    // step plays, their row would come and go, and push the cards about.
    if scene.is_authored && !scene.awaits_result && views.iter().any(|view| view.pd.is_troubled()) {
        scene.layers = scene.layers.with(Layer::Components, true);
    }
    // Lookups are drawn between the address caches of the whole cluster.
    if scene.subject == SceneSubject::Lookups {
        scene.zoom = ZoomLevel::Cluster;
        scene.layers = scene.layers.with(Layer::Caches, true);
    }
    scene.resolve_ranges_table(views);
    scene
}

/// Whether one panel can stand for two clusters: they have the same stores, members, tables and
/// failing lookups. Which voter leads is chance, and does not count.
pub fn look_alike(a: &ClusterView, b: &ClusterView) -> bool {
    let tables = |view: &ClusterView| -> Vec<_> {
        view.tables
            .iter()
            .map(|table| (table.id, table.wants_tiflash(), table.is_tiflash_ready()))
            .collect()
    };
    let lookups = |view: &ClusterView| -> Vec<_> {
        view.matrix
            .failed_lookups
            .iter()
            .map(|lookup| (lookup.from, lookup.to, lookup.state))
            .collect()
    };

    let (left, right) = (&*a.matrix, &*b.matrix);
    left.stores == right.stores
        && a.findings.health == b.findings.health
        && a.pd.recovery.stage == b.pd.recovery.stage
        && a.pd.is_troubled() == b.pd.is_troubled()
        && tables(a) == tables(b)
        && lookups(a) == lookups(b)
        && left.rows.len() == right.rows.len()
        && left.rows.iter().zip(right.rows.iter()).all(|(a, b)| {
            let ignore_leader =
                |(index, state): (usize, ReplicaState)| (index, state.without_leader());
            ReplicaState::all_in_row(a, left)
                .map(ignore_leader)
                .eq(ReplicaState::all_in_row(b, right).map(ignore_leader))
        })
}
