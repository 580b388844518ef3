//! The picture of a cluster as plain data: stores are columns, and Regions are rows.
//!
//! [`compose`] decides what fits into a [`Size`]. It has three levels with the same columns and
//! marks: one Region opened, a row for each Region, and a row for each group of Regions that look
//! alike. The crate `figure` draws the result.

mod caches;
mod columns;
pub mod filter;
mod focus;
mod groups;
pub mod heat;
mod layout;
mod mark;
mod opened;
mod pd;
mod rows;
mod target;
mod traffic;
#[cfg(test)]
mod tests;

use sim::traffic::Message;
use sim::{Cluster, RegionId};

use crate::{ClusterView, EntityRef};
pub use caches::{CacheEntry, CacheState, Lookup};
pub use columns::{Column, ColumnLink};
pub use focus::{Emphasis, Focus, Part};
pub use layout::{Band, Layout, Size};
pub use mark::Mark;
pub use opened::{Opened, ReplicaLog};
pub use pd::PdActivity;
pub use rows::{Block, Member, Rest, Row};
pub use target::Target;
pub use traffic::{Dot, Route, Traffic};

/// One cluster at one moment, laid out.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// Where the parts are.
    pub layout: Layout,
    /// What PD is doing.
    pub pd: PdActivity,
    /// The stores, from left to right.
    pub columns: Vec<Column>,
    /// The faulty links between running stores.
    pub links: Vec<ColumnLink>,
    /// The address lookup that is spelled out.
    pub lookup: Option<Lookup>,
    /// The Region that is shown with its Raft state.
    pub opened: Option<Opened>,
    /// The other Regions, by table.
    pub blocks: Vec<Block>,
    /// The Regions for which there is no room.
    pub rest: Option<Rest>,
    /// The last messages, for a picture that does not move.
    pub arrows: Vec<Dot>,
    /// The part that a sentence speaks of.
    pub emphasized: Option<Part>,
    /// What the user has selected.
    pub selected: Option<EntityRef>,
}

/// What a picture needs beyond a [`ClusterView`]. It changes too often to be recorded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Detail {
    logs: Vec<ReplicaLog>,
    messages: Vec<Message>,
}

impl Detail {
    /// Reads the last messages, and the Raft state of the opened Region.
    pub fn of(cluster: &Cluster, open: Option<RegionId>) -> Detail {
        Detail {
            logs: open.map(|region| ReplicaLog::all(cluster, region)).unwrap_or_default(),
            messages: traffic::latest(cluster),
        }
    }
}

impl Picture {
    /// All rows from top to bottom, beginning with that of the opened Region.
    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        let opened = self.opened.iter().map(|opened| &opened.row);
        opened.chain(self.blocks.iter().flat_map(|block| &block.rows))
    }
}

/// Lays out each cluster at the same size. A Region has the same row in all pictures.
pub fn compose(clusters: &[(&ClusterView, &Detail)], focus: &Focus, size: Size) -> Vec<Picture> {
    let views: Vec<&ClusterView> = clusters.iter().map(|(view, _)| *view).collect();
    let exists = |region: &RegionId| views.iter().any(|view| view.matrix.row(*region).is_some());
    let open = focus.open.filter(exists);
    let folded: Vec<_> = views.iter().map(|view| columns::fold(view, focus, size)).collect();
    let layout = Layout::of(size, &folded, focus, open.is_some());
    let plan = groups::plan(&views, &folded, focus, &layout);
    let picture = |(at, columns): (usize, columns::Columns)| {
        let (view, detail) = clusters[at];
        let source = rows::Source { view, cluster: at, columns: &columns, focus };
        let mut picture = Picture {
            layout: layout.with_columns(columns.list.len()),
            pd: PdActivity::of(view),
            links: columns.links(&view.matrix),
            lookup: Lookup::of(view, &columns, focus),
            opened: open.and_then(|region| Opened::of(&source, region, &detail.logs, &layout)),
            blocks: plan.blocks.iter().map(|block| source.block(block)).collect(),
            rest: source.rest(&plan),
            arrows: Vec::new(),
            emphasized: focus.emphasis.as_ref().map(|emphasis| emphasis.part.clone()),
            selected: focus.selected,
            columns: columns.list,
        };
        picture.arrows = traffic::arrows(&detail.messages, &picture);
        picture
    };
    folded.into_iter().enumerate().map(picture).collect()
}

/// Whether one picture will do for two clusters: they have the same stores, members, tables and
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
        && a.pd.recovery.stage == b.pd.recovery.stage
        && tables(a) == tables(b)
        && lookups(a) == lookups(b)
        && left.rows.len() == right.rows.len()
        && left.rows.iter().zip(right.rows.iter()).all(|(a, b)| {
            let plain = |(lane, mark): (usize, Mark)| (lane, mark.without_leader());
            Mark::all(a).map(plain).eq(Mark::all(b).map(plain))
        })
}
