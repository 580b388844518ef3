//! The *linked view*: what the sender of a link saw at its moment. It travels as the link's `view`
//! lines, and `update/linked_view.rs` reads it from the screen and restores it.
//!
//! | Words after `view` | Meaning |
//! |---|---|
//! | `open 60`, `open cluster`, `open ranges [TABLE_ID [from ROW]]` | The zoom level |
//! | `with LAYERS`, `with none` | All layers that are shown |
//! | `all regions` | The whole cluster is unfolded |
//! | `both` | The clusters stand side by side |
//! | `cluster INDEX` | The cluster to show where only one fits |
//! | `select store:5` | The selected part of the cluster |
//! | `step NUMBER`, `event CLUSTER ID at MILLISECONDS`, `divergence` | The visited landmark |
//! | `lab` | The lab is open |
//! | `inspector TAG`, `drawer console`, `drawer log`, `drawer monitoring` | Its instruments |
//! | `rows …` | The rows of the view Messages: see `linked_rows.rs` |
//!
//! A line that cannot be read is skipped, so that a view of a later version costs only itself.

use scenario::SavedScreen;
use sim::{EventId, Millis, RegionId, TableId};
use view::EntityRef;
use view::inspect::Tab;
use view::picture::ClickTarget;
use view::scene::{Layer, Layers, ZoomLevel};
use view::sequence::Page;

use super::drawer::DrawerTab;
pub(crate) use super::linked_rows::LinkedRows;
use crate::runs::landmark::ClusterEvent;

/// A landmark as a link names it. The replayed run may lack it, if the simulation has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinkedLandmark {
    /// The scenario's step at this index.
    Step(usize),
    /// An event, with the time by which it is recognized.
    Event(ClusterEvent, Millis),
    Divergence,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct LinkedView {
    pub(crate) zoom: Option<ZoomLevel>,
    pub(crate) layers: Option<Layers>,
    pub(crate) shows_all_regions: bool,
    pub(crate) is_side_by_side: bool,
    pub(crate) single_cluster: Option<usize>,
    pub(crate) selected: Option<EntityRef>,
    pub(crate) landmark: Option<LinkedLandmark>,
    pub(crate) rows: LinkedRows,
    pub(crate) is_lab: bool,
    pub(crate) inspector: Option<Tab>,
    pub(crate) drawer: Option<DrawerTab>,
}

/// The screen that shows the messages about `region` around `moment`, in all clusters.
pub fn messages_around(region: RegionId, moment: Millis) -> SavedScreen {
    let view = LinkedView {
        zoom: Some(ZoomLevel::Messages(region)),
        is_side_by_side: true,
        rows: LinkedRows { page: Page::Around(moment), ..LinkedRows::default() },
        ..LinkedView::default()
    };
    SavedScreen { view: view.to_lines(), waiting: Vec::new() }
}

impl LinkedView {
    pub(crate) fn from_lines(lines: &[String]) -> LinkedView {
        let mut view = LinkedView::default();
        for line in lines {
            view.read_line(line);
        }
        view
    }

    pub(super) fn read_line(&mut self, line: &str) -> Option<()> {
        let words: Vec<&str> = line.split(' ').collect();
        match words[..] {
            ["open", ..] => self.zoom = Some(parse_zoom(&words[1..])?),
            ["with", names] => self.layers = Some(parse_layers(names)),
            ["all", "regions"] => self.shows_all_regions = true,
            ["both"] => self.is_side_by_side = true,
            ["cluster", index] => self.single_cluster = Some(index.parse().ok()?),
            ["select", name] => {
                let ClickTarget::Entity(entity) = ClickTarget::parse(name)? else { return None };
                self.selected = Some(entity);
            }
            ["step", number] => {
                let index = number.parse::<usize>().ok()?.checked_sub(1)?;
                self.landmark = Some(LinkedLandmark::Step(index));
            }
            ["event", cluster, id, "at", ms] => {
                let cluster = cluster.parse().ok()?;
                let event = ClusterEvent { cluster, id: EventId(id.parse().ok()?) };
                self.landmark = Some(LinkedLandmark::Event(event, Millis(ms.parse().ok()?)));
            }
            ["divergence"] => self.landmark = Some(LinkedLandmark::Divergence),
            ["rows", ..] => self.rows.read(&words[1..])?,
            ["lab"] => self.is_lab = true,
            ["inspector", tag] => {
                self.inspector = Tab::ALL.iter().copied().find(|tab| tab.tag() == tag);
            }
            ["drawer", name] => self.drawer = DrawerTab::from_name(name),
            _ => return None,
        }
        Some(())
    }

    pub(crate) fn to_lines(self) -> Vec<String> {
        let mut lines = Vec::new();
        if let Some(zoom) = self.zoom {
            lines.push(format!("open {}", format_zoom(zoom)));
        }
        if let Some(layers) = self.layers {
            lines.push(format!("with {}", format_layers(layers)));
        }
        if self.shows_all_regions {
            lines.push("all regions".to_owned());
        }

        if self.is_side_by_side {
            lines.push("both".to_owned());
        }
        if let Some(index) = self.single_cluster {
            lines.push(format!("cluster {index}"));
        }

        if let Some(entity) = self.selected {
            lines.push(format!("select {}", ClickTarget::Entity(entity)));
        }
        match self.landmark {
            Some(LinkedLandmark::Step(index)) => lines.push(format!("step {}", index + 1)),
            Some(LinkedLandmark::Event(ClusterEvent { cluster, id: EventId(id) }, Millis(ms))) => {
                lines.push(format!("event {cluster} {id} at {ms}"));
            }
            Some(LinkedLandmark::Divergence) => lines.push("divergence".to_owned()),
            None => {}
        }
        lines.extend(self.rows.to_lines().iter().map(|words| format!("rows {words}")));

        if self.is_lab {
            lines.push("lab".to_owned());
        }
        if let Some(tab) = self.inspector {
            lines.push(format!("inspector {}", tab.tag()));
        }
        if let Some(tab) = self.drawer {
            lines.push(format!("drawer {}", tab.name()));
        }
        lines
    }
}

fn format_zoom(zoom: ZoomLevel) -> String {
    match zoom {
        ZoomLevel::Region(RegionId(region)) => region.to_string(),
        ZoomLevel::Messages(RegionId(region)) => format!("{region} sequence"),
        ZoomLevel::Cluster => "cluster".to_owned(),
        ZoomLevel::KeyRanges { table: None, .. } => "ranges".to_owned(),
        ZoomLevel::KeyRanges { table: Some(table), from_row: None } => format!("ranges {table}"),
        ZoomLevel::KeyRanges { table: Some(table), from_row: Some(row) } => {
            format!("ranges {table} from {row}")
        }
    }
}

fn parse_zoom(words: &[&str]) -> Option<ZoomLevel> {
    let key_ranges = |table: &str, from_row: Option<i64>| {
        Some(ZoomLevel::KeyRanges { table: Some(TableId(table.parse().ok()?)), from_row })
    };
    match *words {
        ["cluster"] => Some(ZoomLevel::Cluster),
        ["ranges"] => Some(ZoomLevel::KEY_RANGES),
        ["ranges", table] => key_ranges(table, None),
        ["ranges", table, "from", row] => key_ranges(table, Some(row.parse().ok()?)),
        [region] => Some(ZoomLevel::Region(RegionId(region.parse().ok()?))),
        [region, "sequence"] => Some(ZoomLevel::Messages(RegionId(region.parse().ok()?))),
        _ => None,
    }
}

fn format_layers(layers: Layers) -> String {
    let names: Vec<&str> = layers.iter().map(Layer::name).collect();
    if names.is_empty() { "none".to_owned() } else { names.join(",") }
}

fn parse_layers(names: &str) -> Layers {
    let mut layers = Layers::default();
    for layer in Layer::ALL {
        layers = layers.with(layer, names.split(',').any(|name| name == layer.name()));
    }
    layers
}
