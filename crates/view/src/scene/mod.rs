//! A scene selects the one thing that a picture shows: a subject, a distance and some layers.
//!
//! In a story, a lesson or the tour, a step's `look` line gives the scene. In free play,
//! [`Scene::following`] derives it from the clusters. The visitor's [`Choice`] overrides both.

mod value;

pub use commands::look::{Layer, Layers, Measure, Subject};
use sim::{RegionId, StoreId};

use crate::ClusterView;
use crate::picture::{Condition, condition};
use crate::state::cluster_view::{RegionRow, Space, differing_rows};
pub use value::{Amount, Grade, Value, differing_measure};

/// With more Regions than this, the rows are groups, and do not tell a store's load.
const MANY_REGIONS: usize = 60;

/// The selection that a picture draws. The default is the whole cluster with its messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    /// The part of the cluster that stands in front.
    pub subject: Subject,
    /// The stores that the scene is about. Without any, all stores count alike.
    pub stores: Vec<StoreId>,
    pub distance: Distance,
    /// The instruments that are added.
    pub layers: Layers,
    /// The large value of a contrast. Without one, it is the first in which the clusters differ.
    pub measure: Option<Measure>,
    /// Whether an author has chosen it. It then leaves out more of what it is not about.
    pub is_staged: bool,
    /// Whether the Regions that are left out are counted. The tour speaks of one Region alone.
    pub counts_rest: bool,
}

/// How close the viewer stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Distance {
    /// One Region fills the stores' cards, and PD lists its members.
    Region(RegionId),
    /// Regions are rows. In a large cluster, those that look alike share a row.
    Cluster,
}

impl Default for Scene {
    fn default() -> Scene {
        Scene::at(Distance::Cluster)
    }
}

impl Scene {
    /// All stores from a distance, with the layers that belong to it.
    pub fn at(distance: Distance) -> Scene {
        let layers = Layers::default()
            .with(Layer::Messages, true)
            .with(Layer::Logs, distance != Distance::Cluster);
        Scene {
            subject: Subject::default(),
            stores: Vec::new(),
            distance,
            layers,
            measure: None,
            is_staged: false,
            counts_rest: true,
        }
    }

    /// The scene of free play: an instrument appears while it explains a fault. A close view moves
    /// on to another Region only if that one is worse off.
    pub fn following(views: &[&ClusterView], distance: Distance) -> Scene {
        let distance = match distance {
            Distance::Region(shown) => {
                worst_region(views, Some(shown)).map_or(Distance::Cluster, Distance::Region)
            }
            Distance::Cluster => Distance::Cluster,
        };
        let has_failing_lookup = views.iter().any(|view| view.matrix.failing_lookup().is_some());
        let mut lanes = views.iter().flat_map(|view| view.matrix.lanes.iter());
        let has_full_disk = lanes.any(|lane| lane.space != Space::Enough && !lane.is_stopped());
        let has_groups = views.iter().any(|view| view.matrix.rows.len() > MANY_REGIONS);
        let mut scene = Scene::at(distance);
        scene.layers = scene
            .layers
            .with(Layer::Caches, has_failing_lookup)
            .with(Layer::Disks, has_full_disk)
            .with(Layer::Components, views.iter().any(|view| view.pd.is_troubled()))
            .with(Layer::Counts, has_groups && distance == Distance::Cluster);
        scene
    }

    /// The Region that is seen from close by.
    pub fn region(&self) -> Option<RegionId> {
        match self.distance {
            Distance::Region(region) => Some(region),
            Distance::Cluster => None,
        }
    }

    /// Whether PD's list of a Region's members stands above its list of the stores.
    pub fn has_two_lists(&self) -> bool {
        self.subject == Subject::States && self.region().is_some()
    }

    /// Whether a Region is the one of a close view, or else belongs to the scene's tables.
    pub fn is_about(&self, row: &RegionRow) -> bool {
        match self.region() {
            Some(region) => row.region == region,
            None => self.tables().is_empty() || self.names_table(row.table.as_deref()),
        }
    }

    /// Whether the scene names this table. A scene about all tables names none.
    pub fn names_table(&self, table: Option<&str>) -> bool {
        self.tables().iter().any(|name| Some(name.as_str()) == table)
    }

    /// The tables that the scene names, each as `db.name`.
    pub fn tables(&self) -> &[String] {
        match &self.subject {
            Subject::Tables(names) => names,
            Subject::States | Subject::Routes | Subject::Lookups => &[],
        }
    }
}

/// The distance and layers that the visitor has chosen. They hold from scene to scene.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Choice {
    /// The chosen distance; `None` leaves it to the scene.
    pub distance: Option<Distance>,
    shown: Layers,
    hidden: Layers,
}

impl Choice {
    /// Switches a layer on or off in every scene from now on.
    pub fn set_layer(&mut self, layer: Layer, is_on: bool) {
        self.shown = self.shown.with(layer, is_on);
        self.hidden = self.hidden.with(layer, !is_on);
    }

    /// Leaves a layer to the scenes again.
    pub fn release_layer(&mut self, layer: Layer) {
        self.shown = self.shown.with(layer, false);
        self.hidden = self.hidden.with(layer, false);
    }

    /// A scene as the visitor wants to see it.
    pub fn applied_to(self, mut scene: Scene) -> Scene {
        if let Some(distance) = self.distance.filter(|distance| *distance != scene.distance) {
            scene.distance = distance;
            scene.layers = scene.layers.with(Layer::Logs, distance != Distance::Cluster);
            if distance == Distance::Cluster {
                // The whole cluster includes the tables that the step leaves out.
                (scene.subject, scene.stores) = (Subject::default(), Vec::new());
                (scene.is_staged, scene.counts_rest) = (false, true);
            } else if scene.subject == Subject::Lookups {
                scene.subject = Subject::default();
                scene.layers = scene.layers.with(Layer::Caches, true);
            }
        }
        for layer in Layer::ALL {
            let is_on = self.shown.has(layer) || scene.layers.has(layer) && !self.hidden.has(layer);
            scene.layers = scene.layers.with(layer, is_on);
        }
        scene
    }
}

/// The Region that most deserves a close view: one without writes, then another broken one, then
/// one in which the clusters differ, then one at risk. Among equals, `preferred` wins, and then one
/// with rows of a table.
pub fn worst_region(views: &[&ClusterView], preferred: Option<RegionId>) -> Option<RegionId> {
    let first = views.first()?;
    let differing = views.get(1).map(|other| differing_rows(&first.matrix, &other.matrix));
    let claim = |view: &ClusterView, row: &RegionRow| {
        let condition = condition(row, &view.matrix);
        (
            !view.matrix.accepts_writes(row),
            condition == Condition::Broken,
            differing.as_ref().is_some_and(|differing| differing.contains(&row.region)),
            condition,
            Some(row.region) == preferred,
            row.table.is_some() && !row.is_index,
            std::cmp::Reverse(row.region),
        )
    };
    let claims = views.iter().flat_map(|view| view.matrix.rows.iter().map(|row| claim(view, row)));
    claims.max().map(|(.., region)| region.0)
}
