//! The columns of a picture: a store each, or all stores of a host or zone that are in one state.

use sim::StoreId;
use sim::fault::Node;
use sim::store::Engine;

use super::{CacheEntry, Focus, Size};
use crate::state::cluster_view::{Lane, Matrix, PlanProgress, Space, Standing};
use crate::state::links::LinkFault;
use crate::state::marks::StoreMark;
use crate::{ClusterView, EntityRef};

/// One card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// Its stores; several if it is folded.
    pub stores: Vec<StoreId>,
    /// Their engine.
    pub engine: Engine,
    /// Their zone; empty if they have none, or several.
    pub zone: String,
    /// Their host; empty if they have several.
    pub host: String,
    /// Whether they run.
    pub is_running: bool,
    /// Their state in PD.
    pub standing: Standing,
    /// The room on their disks.
    pub space: Space,
    /// How full the fullest of them is.
    pub disk_percent: u64,
    /// The faults of their machines, the worst first.
    pub faults: Vec<StoreMark>,
    /// The worst fault of their links to PD.
    pub pd_link: Option<LinkFault>,
    /// Whether unsafe recovery waits for a report from here.
    pub owes_report: bool,
    /// The address cache, failing entries first. A folded card has only those.
    pub cache: Vec<CacheEntry>,
    /// Whether a sentence speaks of it.
    pub is_emphasized: bool,
}

/// A faulty link between two columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ColumnLink {
    /// The fault.
    pub fault: LinkFault,
    /// The left column and the right one.
    pub ends: (usize, usize),
}

/// The columns of a cluster.
pub(super) struct Columns {
    pub(super) list: Vec<Column>,
    /// The column of each lane of the matrix.
    pub(super) of_lane: Vec<usize>,
}

/// Which stores share a card, from the finest to the coarsest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Folding {
    Nothing,
    Hosts,
    /// The stores of a zone that are Up.
    HealthyInZones,
    Zones,
    All,
}

/// Folds the stores no further than needed for this size.
pub(super) fn fold(view: &ClusterView, focus: &Focus, size: Size) -> Columns {
    let lanes = &view.matrix.lanes;
    let mut apart = Vec::from_iter(focus.selected.and_then(EntityRef::store));
    let named = focus.emphasis.iter().flat_map(|emphasis| &emphasis.stores);
    apart.extend(named.take(size.most_columns() - 2));
    if let Some(row) = focus.open.and_then(|region| view.matrix.row(region)) {
        apart.extend(row.occupied.iter().map(|at| lanes[*at].store));
    }
    let finer = [Folding::Nothing, Folding::Hosts, Folding::HealthyInZones, Folding::Zones];
    let mut tries = finer.into_iter().map(|folding| cards(lanes, &apart, folding));
    let cards = tries
        .find(|cards| cards.len() <= size.most_columns())
        .unwrap_or_else(|| cards(lanes, &apart, Folding::All));
    let mut of_lane = vec![0; lanes.len()];
    for (column, card) in cards.iter().enumerate() {
        card.iter().for_each(|lane| of_lane[*lane] = column);
    }
    Columns { list: cards.iter().map(|card| column(view, card, focus)).collect(), of_lane }
}

/// The lanes of each card.
fn cards(lanes: &[Lane], apart: &[StoreId], folding: Folding) -> Vec<Vec<usize>> {
    let can_share = |a: &Lane, b: &Lane| {
        let is_near = match folding {
            Folding::Nothing => false,
            Folding::Hosts => a.zone == b.zone && host(a) == host(b),
            Folding::HealthyInZones => a.zone == b.zone && a.is_up() && a.marks == b.marks,
            Folding::Zones => a.zone == b.zone,
            Folding::All => true,
        };
        is_near
            && (a.engine, a.process, a.standing, a.space)
                == (b.engine, b.process, b.standing, b.space)
            && !apart.contains(&a.store)
            && !apart.contains(&b.store)
    };
    let mut cards: Vec<Vec<usize>> = Vec::new();
    for (at, lane) in lanes.iter().enumerate() {
        match cards.iter_mut().find(|card| can_share(&lanes[card[0]], lane)) {
            Some(card) => card.push(at),
            None => cards.push(vec![at]),
        }
    }
    cards
}

fn host(lane: &Lane) -> &str {
    lane.address.rsplit_once(':').map_or(&lane.address, |(host, _)| host)
}

fn column(view: &ClusterView, card: &[usize], focus: &Focus) -> Column {
    let lanes = || card.iter().map(|at| &view.matrix.lanes[*at]);
    let first = &view.matrix.lanes[card[0]];
    let shared = |name: fn(&Lane) -> &str| match lanes().all(|lane| name(lane) == name(first)) {
        true => name(first).to_owned(),
        false => String::new(),
    };
    let stores: Vec<StoreId> = lanes().map(|lane| lane.store).collect();
    let mut faults: Vec<StoreMark> = lanes().flat_map(|lane| lane.marks.iter().copied()).collect();
    // Faults of the network are drawn as links, except within a folded card.
    faults.retain(|mark| 1 < card.len() || !matches!(mark, StoreMark::Cut | StoreMark::Disturbed));
    faults.sort();
    faults.dedup();
    let mut reports = view.pd.recovery.stores.iter().filter(|one| stores.contains(&one.store));
    Column {
        engine: first.engine,
        zone: shared(|lane| &lane.zone),
        host: shared(host),
        is_running: !first.is_stopped(),
        standing: first.standing,
        space: first.space,
        disk_percent: card.iter().map(|at| view.matrix.disk_percent[*at]).max().unwrap_or(0),
        faults,
        pd_link: stores.iter().filter_map(|store| view.matrix.link(*store, Node::Pd)).min(),
        owes_report: view.is_recovering()
            && reports.any(|one| one.progress != PlanProgress::Reported),
        cache: CacheEntry::all(view, &stores),
        is_emphasized: stores.iter().any(|store| focus.names_store(*store)),
        stores,
    }
}

/// The column of a store, if the store runs.
pub(super) fn running(columns: &[Column], node: Node) -> Option<usize> {
    let Node::Store(store) = node else { return None };
    columns.iter().position(|column| column.is_running && column.stores.contains(&store))
}

impl Columns {
    pub(super) fn links(&self, matrix: &Matrix) -> Vec<ColumnLink> {
        let links = matrix.links.iter().filter_map(|link| {
            let (a, b) = (running(&self.list, link.ends.0)?, running(&self.list, link.ends.1)?);
            (a != b).then_some(ColumnLink { fault: link.fault, ends: (a.min(b), a.max(b)) })
        });
        let mut links: Vec<ColumnLink> = links.collect();
        links.sort();
        links.dedup();
        links
    }
}
