//! A [`Scene`] selects what a picture shows: a subject, a zoom level and optional layers, such as
//! messages or disks. A *close-up* is a scene that is zoomed in on one Region.
//!
//! In a story, a lesson or the tour, a step's `look` line gives the scene. In free play,
//! [`Scene::for_free_play`] derives it from the clusters. The user's [`SceneOverrides`] apply to
//! both. `value.rs` chooses the number by which clusters are compared side by side.

mod failed_service;
mod faults;
mod value;
mod value_subject;

use std::cmp::Reverse;

pub use commands::look::{ContrastMeasure, Layer, Layers, Omission, Omissions, SceneSubject};
use sim::region::Key;
use sim::{EventKind, RegionId, StoreId, TableId};

use crate::judgement::{RegionHealth, region_health};
use crate::state::cluster_view::{RegionRow, StoreView, TableView, differing_rows};
use crate::state::entity::event_subject;
use crate::{ClusterView, EntityRef};
pub use failed_service::FailedService;
pub use faults::FAULT_LAYERS;
pub use value::{
    Amount, Grade, Measurement, contrast_measure, dead_learner_stores, differing_measure,
    diverging_measure,
};
pub(crate) use value::{grade_worse_and_better, is_unavailable, panel_grade, tiflash_tables};
pub use value_subject::{SubjectName, ValueSubject};

/// With more Regions than this, a row stands for a group, so rows no longer show a store's load.
const MANY_REGIONS: usize = 60;

/// The selection that a picture draws. The default is the whole cluster with its messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    /// The part of the cluster that is emphasized.
    pub subject: SceneSubject,
    /// The stores that the scene is about. Without any, all stores count alike.
    pub stores: Vec<StoreId>,
    pub zoom: ZoomLevel,
    /// The optional parts of the picture that are shown.
    pub layers: Layers,
    /// The stores and parts that only keep their place.
    pub omitted: Omissions,
    /// The measure shown above each compared cluster. By default, the first in which they differ.
    pub measure: Option<ContrastMeasure>,
    /// The service that the visitor has made fail. The large value then says whether it works.
    pub failed_service: Option<FailedService>,
    /// Whether compared clusters show a large value at all.
    pub has_value: bool,
    /// Whether a single cluster is drawn like one side of a comparison, with a large value.
    pub has_lone_value: bool,
    /// Whether the stores' cards have power switches. A picture that cannot be operated has none.
    pub has_switches: bool,
    /// Whether its step is still playing. It then has neutral panels without a large value, and
    /// only the messages that belong to its subject.
    pub awaits_result: bool,
    /// Whether the clusters got the same commands, so that a difference is one of their releases.
    pub compares_releases: bool,
    /// Whether a step or an event chose the scene. It then hides more that is not its subject.
    pub is_authored: bool,
    /// Whether it is a step of the tour. That is about one Region alone, so it neither counts the
    /// hidden Regions nor names the subject of its large value.
    pub is_tour: bool,
    /// Whether each side tells what it has decided otherwise than the other release, as in a story.
    /// The tour tells only whether PD has added a learner.
    pub shows_decisions: bool,
    /// Whether its step sets the number of TiFlash replicas, so that the change is drawn.
    pub shows_replica_counts: bool,
    /// Whether its close-up takes the place of another Region's. The name then stands out, or the
    /// replicas would seem to have changed.
    pub is_other_region: bool,
    /// Whether an author has asked for TiDB. It then stands beside the rows with its way to their
    /// leaders, in place of the tables' names. Trouble with PD adds TiDB above PD's bar instead.
    pub shows_data_path: bool,
    /// Whether the stores' names are marked as menus although the scene is authored, because a
    /// lesson has the student use them.
    pub marks_menus: bool,
    /// The words of a runbook's commands. A card shows its store's host if that is among them.
    pub command_words: Vec<String>,
}

/// Whether a picture shows one Region, the key ranges of one table, the whole cluster, or the
/// messages about one Region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZoomLevel {
    /// One Region fills the stores' cards, and PD lists its members.
    Region(RegionId),
    /// Regions are rows, which those that look alike may share. A large cluster is a map instead.
    Cluster,
    /// The rows of a table run from left to right, and each replica is a bar over its range.
    KeyRanges {
        /// `None` stands for the scene's first table, or else the cluster's.
        table: Option<TableId>,
        /// The row at which the picture begins if the table does not fit; by default the first.
        from_row: Option<i64>,
    },
    /// PD and the stores are lanes, between which the messages about one Region are arrows.
    Messages(RegionId),
}

impl ZoomLevel {
    /// The key ranges of the scene's table, from its first row on.
    pub const KEY_RANGES: ZoomLevel = ZoomLevel::KeyRanges { table: None, from_row: None };

    /// The key ranges of a Region's table, from that Region on.
    pub fn key_ranges_around(row: &RegionRow) -> ZoomLevel {
        let from_row = row.configuration.start.row().map(u64::cast_signed);
        ZoomLevel::KeyRanges { table: row.table_id, from_row }
    }

    pub fn is_key_ranges(self) -> bool {
        matches!(self, ZoomLevel::KeyRanges { .. })
    }

    /// The Region whose messages are shown, in that view.
    pub fn messages_region(self) -> Option<RegionId> {
        match self {
            ZoomLevel::Messages(region) => Some(region),
            ZoomLevel::Region(_) | ZoomLevel::Cluster | ZoomLevel::KeyRanges { .. } => None,
        }
    }

    /// Whether the picture can have layers, such as the disks.
    pub fn has_layers(self) -> bool {
        matches!(self, ZoomLevel::Region(_) | ZoomLevel::Cluster)
    }

    pub fn is_close_up(self) -> bool {
        matches!(self, ZoomLevel::Region(_))
    }
}

impl Default for Scene {
    fn default() -> Scene {
        Scene::with_zoom(ZoomLevel::Cluster)
    }
}

impl Scene {
    /// A scene of all stores at a zoom level, with that level's default layers.
    pub fn with_zoom(zoom: ZoomLevel) -> Scene {
        let layers =
            Layers::default().with(Layer::Messages, true).with(Layer::Logs, zoom.is_close_up());
        Scene {
            subject: SceneSubject::default(),
            stores: Vec::new(),
            zoom,
            layers,
            omitted: Omissions::default(),
            measure: None,
            failed_service: None,
            has_value: true,
            has_lone_value: false,
            has_switches: true,
            awaits_result: false,
            compares_releases: true,
            is_authored: false,
            is_tour: false,
            shows_decisions: false,
            shows_replica_counts: false,
            is_other_region: false,
            shows_data_path: false,
            marks_menus: false,
            command_words: Vec::new(),
        }
    }

    /// The scene of free play, in which a layer appears while it explains a fault.
    pub fn for_free_play(views: &[&ClusterView], zoom: ZoomLevel) -> Scene {
        // Where a row stands for many Regions, the stores' replica counts are shown as numbers.
        let mut scene = Scene::with_zoom(zoom);
        let has_groups =
            views.iter().any(|view| view.matrix.rows.len() > MANY_REGIONS) && !scene.is_map(views);
        scene.layers = scene.layers.with(Layer::Counts, has_groups && zoom == ZoomLevel::Cluster);
        scene.open_layers_for_faults(views, &[]);
        scene
    }

    /// Turns on each layer that explains a fault in `views`, unless the clusters had that fault
    /// `before`. The layer would then look like the effect of what was done since.
    pub fn open_layers_for_faults(&mut self, views: &[&ClusterView], before: &[&ClusterView]) {
        for layer in faults::layers_for_new_faults(views, before) {
            self.layers = self.layers.with(layer, true);
        }
    }

    /// Stops hiding a store that has stopped or started since `before`, or has gained or lost a
    /// replica, and PD if it is in trouble. Otherwise an action would seem to have no effect.
    pub fn reveal_changes(&mut self, view: &ClusterView, before: &ClusterView) {
        let state = |view: &ClusterView, id: StoreId| {
            let matrix = &view.matrix;
            let rows = matrix.rows.iter().filter(|row| matrix.has_member(row.region, id));
            (matrix.store(id).map(StoreView::is_stopped), rows.count())
        };
        self.omitted.stores.retain(|id| state(view, *id) == state(before, *id));
        if view.pd.is_troubled() {
            self.omitted.parts.retain(|part| !matches!(part, Omission::Pd | Omission::PdMembers));
        }
    }

    /// The scene that shows an event: its Region from close by, the failing lookups of its store,
    /// its table, or else the whole cluster.
    pub fn for_event(event: &EventKind, views: &[&ClusterView]) -> Scene {
        if let EventKind::ResolveFailed { store, .. } = *event {
            return Scene {
                subject: SceneSubject::Lookups,
                stores: vec![store],
                ..Scene::default()
            };
        }
        let subject = event_subject(event);
        if let Some(region) = subject.and_then(EntityRef::region) {
            return Scene { is_authored: true, ..Scene::with_zoom(ZoomLevel::Region(region)) };
        }
        let mut scene = Scene::default();
        let mut tables = views[0].tables.iter();
        if let Some(table) = tables.find(|table| subject == Some(EntityRef::Table(table.id))) {
            scene.subject = SceneSubject::Tables(vec![table.name.to_string()]);
        }
        scene
    }

    /// The Region to enlarge in order to see `entity`; `None` if the scene includes it already.
    pub fn link_to(&self, entity: EntityRef, view: &ClusterView) -> Option<RegionId> {
        let is_part = |row: &&RegionRow| match entity {
            EntityRef::Region(region) | EntityRef::Peer(region, _) => row.region == region,
            EntityRef::Table(table) => row.table_id == Some(table) && !row.is_index,
            EntityRef::Store(_) | EntityRef::Pd => false,
        };
        self.link_to_rows(view.matrix.rows.iter().map(|row| &**row).filter(is_part))
    }

    /// The first of `rows`, unless the scene includes one of them.
    fn link_to_rows<'a>(&self, rows: impl Iterator<Item = &'a RegionRow>) -> Option<RegionId> {
        let draws_regions = self.subject != SceneSubject::Lookups;
        let mut rows = rows.peekable();
        let first = rows.peek()?.region;
        if draws_regions && rows.any(|row| self.is_about(row)) { None } else { Some(first) }
    }

    /// Whether it is the scene of a step of a story, a lesson or the tour.
    pub(crate) fn is_of_step(&self) -> bool {
        self.is_tour || self.shows_decisions || self.shows_replica_counts
    }

    /// Whether this many panels are drawn as the sides of a comparison.
    pub(crate) fn has_sides(&self, panel_count: usize) -> bool {
        panel_count > 1 || self.has_lone_value
    }

    /// The Region of a close-up, or that whose messages are shown.
    pub fn region(&self) -> Option<RegionId> {
        match self.zoom {
            ZoomLevel::Region(region) | ZoomLevel::Messages(region) => Some(region),
            ZoomLevel::Cluster | ZoomLevel::KeyRanges { .. } => None,
        }
    }

    /// Whether the picture has a row for each Region, or for each group of them.
    pub fn has_region_rows(&self) -> bool {
        self.zoom == ZoomLevel::Cluster && self.subject != SceneSubject::Lookups
    }

    /// Whether the picture of these clusters is a map, in place of those rows.
    pub fn is_map(&self, views: &[&ClusterView]) -> bool {
        self.has_region_rows() && views.iter().any(|view| view.matrix.is_large())
    }

    /// The table whose key ranges are shown. If that was dropped, it is the cluster's first. `None`
    /// at another distance, and in a cluster without tables.
    pub(crate) fn table_of_ranges<'a>(&self, views: &[&'a ClusterView]) -> Option<&'a TableView> {
        let ZoomLevel::KeyRanges { table: chosen, .. } = self.zoom else { return None };
        let is_wanted = |table: &&TableView| match chosen {
            Some(id) => table.id == id,
            None => self.tables().first().is_some_and(|name| **name == *table.name),
        };
        let mut tables = views.iter().flat_map(|view| view.tables.iter());
        tables.clone().find(is_wanted).or_else(|| tables.next())
    }

    /// Decides which table a scene of key ranges shows, and closes the layers, which that distance
    /// does not draw. Without a table, the scene shows the whole cluster.
    pub fn resolve_ranges_table(&mut self, views: &[&ClusterView]) {
        let ZoomLevel::KeyRanges { from_row, .. } = self.zoom else { return };
        let Some(table) = self.table_of_ranges(views) else {
            self.zoom = ZoomLevel::Cluster;
            return;
        };
        self.zoom = ZoomLevel::KeyRanges { table: Some(table.id), from_row };
        self.close_layers();
    }

    /// Closes all layers but the monitoring, which takes the place of the picture.
    pub fn close_layers(&mut self) {
        self.layers = Layers::default().with(Layer::Monitoring, self.layers.has(Layer::Monitoring));
    }

    /// Whether PD's list of a Region's members stands above its list of the stores.
    pub fn shows_both_pd_lists(&self) -> bool {
        self.subject == SceneSubject::States && self.region().is_some()
    }

    /// Whether the scene includes a Region: that of a close-up, or else one of the scene's tables.
    pub fn is_about(&self, row: &RegionRow) -> bool {
        match self.zoom {
            ZoomLevel::Region(region) | ZoomLevel::Messages(region) => row.region == region,
            ZoomLevel::KeyRanges { table: Some(table), .. } => {
                // A Region that was created empty can begin before the table.
                let (start, end) = Key::row_range(table);
                row.configuration.overlaps_range(&start, &end)
            }
            ZoomLevel::Cluster | ZoomLevel::KeyRanges { table: None, .. } => {
                self.tables().is_empty() || self.names_table(row.table.as_deref())
            }
        }
    }

    /// Whether the runbook's commands call this store by its host.
    pub fn uses_host(&self, store: &StoreView) -> bool {
        self.command_words.iter().any(|word| word == store.host())
    }

    /// Whether the scene names this table. A scene about all tables names none.
    pub fn names_table(&self, table: Option<&str>) -> bool {
        self.tables().iter().any(|name| Some(name.as_str()) == table)
    }

    /// The tables that the scene names, each as `db.name`.
    pub fn tables(&self) -> &[String] {
        match &self.subject {
            SceneSubject::Tables(names) => names,
            SceneSubject::States | SceneSubject::Routes | SceneSubject::Lookups => &[],
        }
    }
}

/// The zoom level and layers that the user has chosen. They persist from scene to scene.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SceneOverrides {
    /// `None` leaves the zoom level to the scene.
    pub zoom: Option<ZoomLevel>,
    shown: Layers,
    hidden: Layers,
}

impl SceneOverrides {
    /// Switches a layer on or off in every scene from now on.
    pub fn set_layer(&mut self, layer: Layer, is_on: bool) {
        self.shown = self.shown.with(layer, is_on);
        self.hidden = self.hidden.with(layer, !is_on);
    }

    /// Returns the scene with the user's zoom level and layers.
    pub fn apply_to(self, mut scene: Scene) -> Scene {
        if let Some(zoom) = self.zoom
            && zoom != scene.zoom
        {
            let is_same_distance = zoom.is_key_ranges() && scene.zoom.is_key_ranges();
            scene.zoom = zoom;
            scene.omitted = Omissions::default();
            // Raft logs are shown by default in a close-up only.
            scene.layers = scene.layers.with(Layer::Logs, zoom.is_close_up());
            if scene.region().is_none() && !is_same_distance {
                // Zooming out also shows the tables and stores that the author left out.
                scene.subject = SceneSubject::default();
                scene.stores = Vec::new();
                scene.is_authored = false;
                scene.is_tour = false;
            } else if scene.subject == SceneSubject::Lookups {
                // A scene about lookups has no close-up, so only its address caches remain.
                scene.subject = SceneSubject::default();
                scene.layers = scene.layers.with(Layer::Caches, true);
            }
        }

        for layer in Layer::ALL {
            // The user's choice wins. Without one, the scene decides.
            let is_on =
                self.shown.has(layer) || (scene.layers.has(layer) && !self.hidden.has(layer));
            scene.layers = scene.layers.with(layer, is_on);
        }
        scene
    }
}

/// The Region that most deserves a close-up: one that accepts no writes, then another broken one,
/// then one in which the clusters differ, then one at risk. Among equals, one with table data
/// wins, then the lowest ID.
pub fn worst_region(views: &[&ClusterView]) -> Option<RegionId> {
    let first = views.first()?;
    // Only the first two clusters are compared.
    let differing = views.get(1).map(|other| differing_rows(&first.matrix, &other.matrix));
    // The priority is a tuple in the order given above, so the greatest tuple wins.
    let priority = |view: &ClusterView, row: &RegionRow| {
        let health = region_health(row, &view.matrix);
        (
            !view.matrix.accepts_writes(row),
            health == RegionHealth::Broken,
            differing.as_ref().is_some_and(|differing| differing.contains(&row.region)),
            health,
            row.table.is_some() && !row.is_index,
            Reverse(row.region),
        )
    };
    let priorities =
        views.iter().flat_map(|view| view.matrix.rows.iter().map(|row| priority(view, row)));
    priorities.max().map(|(.., Reverse(region))| region)
}
