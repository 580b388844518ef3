//! A scene of one or more clusters as plain data, with room shared out among its parts.
//!
//! [`compose`] decides what fits into a [`Size`]. Stores are cards that keep their order and zones
//! at every distance. Whatever does not fit is folded, and a fold counts the faults that it hides.
//! The crate `figure` draws the result.

mod caches;
mod columns;
mod components;
pub mod files;
pub mod filter;
mod groups;
pub mod heat;
mod layout;
mod mark;
mod opened;
mod pd;
mod rows;
mod signs;
mod target;
#[cfg(test)]
mod tests;
mod traffic;

use std::rc::Rc;

use sim::sorted::{SortedMap, SortedSet};
use sim::traffic::Message;
use sim::{Cluster, Millis, RegionId, StoreId};

use crate::guide::{Health, Verdict};
use crate::scene::{Distance, Layer, Measure, Scene, Subject, Value, differing_measure};
use crate::{ClusterView, EntityRef};
pub use caches::{CacheEntry, CacheState, Lookup, LookupLine};
pub use columns::Column;
pub use components::Components;
pub use layout::{Band, Grid, Layout, NameLayout, Size, Span};
pub use mark::{Condition, Mark, condition};
pub use opened::{Listed, Listing, Opened, ReplicaLog};
pub use pd::PdActivity;
pub use rows::{Block, Member, Rest, Row};
pub use signs::Sign;
pub use target::Target;
pub use traffic::{Dot, Leg, Route, Traffic};

/// A cluster with more Regions has Raft logs only in a close view.
const MOST_REGIONS_WITH_LOGS: usize = 64;

/// The least height of the replicas, in ems.
const LOWEST_BODY: f64 = 2.4;

/// The layers that a low panel leaves out, in this order.
const SPARE_LAYERS: [Layer; 4] = [Layer::Counts, Layer::Caches, Layer::Disks, Layer::Components];

/// A scene at one moment, laid out.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub scene: Scene,
    /// The size of the text, and the place of each panel.
    pub grid: Grid,
    /// One cluster, or the sides of a contrast.
    pub panels: Vec<Panel>,
    pub selected: Option<EntityRef>,
    /// Whether it shows the files of a real cluster, which tell neither leaders nor single Regions.
    pub is_of_files: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Panel {
    /// The cluster's place among those of the run.
    pub cluster: usize,
    /// Its release, unless the panel stands for all clusters.
    pub heading: Option<Heading>,
    /// Its large value, in a contrast.
    pub value: Option<Value>,
    /// The verdict on the whole cluster, where the scene has one.
    pub verdict: Option<Verdict>,
    /// The places of its parts, relative to the panel's corner.
    pub layout: Layout,
    /// TiDB and PD's members, if the scene has them.
    pub components: Option<Components>,
    /// Whether clients get timestamps. Without them, they cannot write to a healthy Region either.
    pub has_timestamps: bool,
    /// PD's work, if that is worth a remark.
    pub pd: Option<PdActivity>,
    /// The stores, from left to right.
    pub columns: Vec<Column>,
    /// The address lookup that is spelled out.
    pub lookup: Option<Lookup>,
    /// The Region that is seen from close by.
    pub opened: Option<Opened>,
    /// The rows of the whole cluster, by table.
    pub blocks: Vec<Block>,
    /// The Regions that are folded away.
    pub rest: Option<Rest>,
    /// The last messages, for a picture that does not move.
    pub messages: Vec<Dot>,
}

/// The words above a side of a contrast.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Heading {
    /// The release, such as `TiKV 8.5.2`.
    pub release: String,
    /// A few words on its role or outcome, such as `with the bug`; may be empty.
    pub role: String,
}

#[derive(Clone, Debug)]
pub struct Side<'a> {
    /// Its place among the clusters of the run.
    pub cluster: usize,
    pub view: &'a ClusterView,
    /// Its Raft logs and messages.
    pub detail: &'a Detail,
    /// Its release, unless it stands for all clusters.
    pub heading: Option<Heading>,
}

/// The visitor's marks on a scene. The default has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// The part that is outlined, and never folded away.
    pub selected: Option<EntityRef>,
    /// The Regions that a filter has found.
    pub only: Option<Rc<SortedSet<RegionId>>>,
    /// The replicas that an exercise wants changed, in the first cluster.
    pub wanted: Vec<(RegionId, StoreId)>,
    /// Stores that keep their own cards, because the pointer is among them.
    pub unfolded: Vec<StoreId>,
    /// Whether quiet Regions get rows too.
    pub shows_all_regions: bool,
}

/// The Raft logs and messages of a cluster. They change too often to be part of a [`ClusterView`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Detail {
    logs: SortedMap<RegionId, Vec<ReplicaLog>>,
    /// The acknowledged writes that the Region of a close view has lost.
    lost_writes: u64,
    messages: Vec<Message>,
    /// The moment of the messages. A live cluster is a little ahead of its last view.
    at: Millis,
}

impl Detail {
    /// Reads what a scene needs of a cluster in the state of `view`.
    pub fn of(cluster: &Cluster, view: &ClusterView, scene: &Scene) -> Detail {
        let rows = &view.matrix.rows;
        let regions = match scene.region() {
            Some(region) => vec![region],
            None if rows.len() > MOST_REGIONS_WITH_LOGS => Vec::new(),
            None => rows.iter().map(|row| row.region).collect(),
        };
        Detail {
            logs: regions.into_iter().map(|it| (it, ReplicaLog::all(cluster, it))).collect(),
            lost_writes: scene.region().map_or(0, |it| cluster.client_stats().lost_of(it)),
            messages: traffic::latest(cluster),
            at: cluster.now(),
        }
    }

    /// Keeps entries off a Region's logs while their blocks are still drawn in flight. Each pair is
    /// a store, and the index that is on its way there.
    pub fn hold_back(&mut self, region: RegionId, in_flight: &[(StoreId, u64)]) {
        for log in self.logs.get_mut(&region).into_iter().flatten() {
            for (_, index) in in_flight.iter().filter(|(store, _)| *store == log.store) {
                log.landed = log.landed.min(index.saturating_sub(1));
            }
        }
    }
}

impl Panel {
    /// All rows from top to bottom; in a close view, that of its Region.
    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        let opened = self.opened.iter().map(|opened| &opened.row);
        opened.chain(self.blocks.iter().flat_map(|block| &block.rows))
    }
}

/// Lays out a scene. With several sides it is a contrast, in which a Region has the same row on
/// each side.
pub fn compose(sides: &[Side<'_>], scene: &Scene, focus: &Focus, size: Size) -> Picture {
    let views: Vec<&ClusterView> = sides.iter().map(|side| side.view).collect();
    compose_fitting(sides, possible(scene, &views), focus, size)
}

/// Lays out a scene that the clusters allow, without the layers for which there is no room.
fn compose_fitting(sides: &[Side<'_>], scene: Scene, focus: &Focus, size: Size) -> Picture {
    let views: Vec<&ClusterView> = sides.iter().map(|side| side.view).collect();

    // The stores decide the size of the text, and that decides how many Regions get a row.
    let (grid, folded) = columns::fit(&views, &scene, focus, size);
    let mut lookups: Vec<Option<Lookup>> =
        views.iter().zip(&folded).map(|(view, it)| Lookup::of(view, &it.list, &scene)).collect();
    let lists: Vec<&[Column]> = folded.iter().map(|columns| &columns.list[..]).collect();
    let mut layouts = Layout::all(&grid, &scene, &lists, lookups.iter().any(Option::is_some));

    // In a low panel the replicas come first. A layer that is left out leaves its signs behind.
    let is_too_low = |layouts: &[Layout]| {
        scene.subject != Subject::Lookups && layouts[0].body.height < LOWEST_BODY * grid.em
    };
    if is_too_low(&layouts) {
        lookups.fill(None);
        layouts = Layout::all(&grid, &scene, &lists, false);
    }
    let spare = SPARE_LAYERS.into_iter().find(|layer| scene.layers.has(*layer));
    if let Some(layer) = spare
        && is_too_low(&layouts)
    {
        let layers = scene.layers.with(layer, false);
        return compose_fitting(sides, Scene { layers, ..scene }, focus, size);
    }
    let plan = groups::plan(&views, &folded, &scene, focus, layouts[0].body.height / grid.em);

    let mut values = Vec::new();
    if sides.len() > 1 {
        let measure = scene.measure.or_else(|| differing_measure(&views, &scene));
        values = Value::of_all(measure.unwrap_or(Measure::Verdict), &views, &scene);
    }
    let mut panels = Vec::new();
    for (at, ((side, layout), lookup)) in sides.iter().zip(layouts).zip(lookups).enumerate() {
        let Side { cluster, view, detail, .. } = *side;
        let source = rows::Source { view, detail, side: at, columns: &folded[at], focus };
        let opened = scene.region().and_then(|region| Opened::of(&source, region, &views));
        let mut panel = Panel {
            cluster,
            heading: side.heading.clone(),
            value: values.get(at).copied(),
            verdict: verdict(view, &scene, grid.is_contrast()),
            layout,
            components: scene.layers.has(Layer::Components).then(|| Components::of(view)),
            has_timestamps: view.pd.gives_timestamps,
            pd: PdActivity::of(view, &scene, opened.as_ref(), grid.is_contrast()),
            columns: folded[at].list.clone(),
            lookup,
            blocks: plan.blocks.iter().map(|groups| source.block(groups)).collect(),
            rest: if scene.counts_rest { source.rest(&plan.rest) } else { None },
            opened,
            messages: Vec::new(),
        };
        panel.messages = traffic::still(&detail.messages, detail.at, &panel, scene.layers);
        panels.push(panel);
    }
    Picture { scene, grid, panels, selected: focus.selected, is_of_files: false }
}

/// The verdict belongs to the rows of the whole cluster. An author's contrast is about one fault,
/// so it does not call a side degraded for another, such as a zone that both sides have lost.
fn verdict(view: &ClusterView, scene: &Scene, is_contrast: bool) -> Option<Verdict> {
    let has_rows = scene.region().is_none() && scene.subject != Subject::Lookups;
    let is_aside = is_contrast && scene.is_staged && view.findings.health == Health::Degraded;
    (has_rows && !is_aside).then(|| Verdict::of(view))
}

/// The scene as far as the clusters allow it. A Region may have been merged away, and a scene about
/// PD's Region cache needs a Region that the cache has wrong. An author's scene also shows trouble
/// with PD's members, which it may not have foreseen.
fn possible(scene: &Scene, views: &[&ClusterView]) -> Scene {
    let mut scene = scene.clone();
    let rows = || views.iter().flat_map(|view| view.matrix.rows.iter());
    if scene.region().is_some_and(|region| rows().all(|row| row.region != region)) {
        scene.distance = Distance::Cluster;
        scene.layers = scene.layers.with(Layer::Logs, false);
    }
    if scene.subject == Subject::Routes && scene.region().is_none() {
        let wrong = rows().find(|row| row.cells.iter().any(|cell| cell.is_misbelieved()));
        scene.distance = wrong.map_or(Distance::Cluster, |row| Distance::Region(row.region));
    }
    if scene.is_staged && views.iter().any(|view| view.pd.is_troubled()) {
        scene.layers = scene.layers.with(Layer::Components, true);
    }
    if scene.subject == Subject::Lookups {
        scene.distance = Distance::Cluster;
        scene.layers = scene.layers.with(Layer::Caches, true);
    }
    scene
}

/// Whether one panel will do for two clusters: they have the same stores, members, tables and
/// failing lookups. Which voter leads is chance, and does not count.
pub fn look_alike(a: &ClusterView, b: &ClusterView) -> bool {
    let tables = |view: &ClusterView| -> Vec<_> {
        view.tables.iter().map(|table| (table.id, table.is_wanted(), table.is_ready())).collect()
    };
    let lookups = |view: &ClusterView| -> Vec<_> {
        view.matrix.arcs.iter().map(|arc| (arc.from, arc.to, arc.state)).collect()
    };
    let (left, right) = (&*a.matrix, &*b.matrix);
    left.lanes == right.lanes
        && a.findings.health == b.findings.health
        && a.pd.recovery.stage == b.pd.recovery.stage
        && a.pd.is_troubled() == b.pd.is_troubled()
        && tables(a) == tables(b)
        && lookups(a) == lookups(b)
        && left.rows.len() == right.rows.len()
        && left.rows.iter().zip(right.rows.iter()).all(|(a, b)| {
            let plain = |(lane, mark): (usize, Mark)| (lane, mark.without_leader());
            Mark::all(a, left).map(plain).eq(Mark::all(b, right).map(plain))
        })
}
