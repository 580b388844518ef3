//! The cards of a panel: one for each store, or one for several where room or interest is short.

use commands::words::List;
use sim::StoreId;
use sim::fault::Node;
use sim::sorted::Order;
use sim::store::Engine;

use super::signs::{self, Sign};
use super::{CacheEntry, Focus, Grid, Mark, Size};
use crate::scene::{Scene, Subject};
use crate::state::cluster_view::{Lane, PlanProgress, Space, Standing};
use crate::state::links::LinkFault;
use crate::{ClusterView, EntityRef};

/// More cards than this are hard to tell apart, however wide the picture is.
const MOST_CARDS: usize = 16;

/// Unsafe recovery has waited unusually long for a report after this many milliseconds: stores
/// report with their heartbeats, every ten seconds.
const REPORT_OVERDUE_MS: u64 = 30_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// Its stores; several if it is a fold.
    pub stores: Vec<StoreId>,
    /// Their engine, if they have the same.
    pub engine: Option<Engine>,
    /// Their zone; empty if they have none, or several.
    pub zone: String,
    /// Whether they run. Running and stopped stores never share a card.
    pub is_running: bool,
    /// Whether the card is a whole zone of stopped stores.
    pub is_lost_zone: bool,
    /// Their state in PD, if they have the same.
    pub standing: Option<Standing>,
    /// The room on the fullest disk.
    pub space: Space,
    /// The used share of the fullest disk.
    pub disk_percent: u64,
    /// The faults of their machines and links, the worst first.
    pub signs: Vec<Sign>,
    /// The group of stores that can talk to each other. The largest group is 0, and so are stopped
    /// stores.
    pub partition: usize,
    /// Whether the link of one of them to PD is cut.
    pub is_unheard: bool,
    /// Whether unsafe recovery has waited unusually long for a report from here.
    pub owes_report: bool,
    /// The address cache, failing entries first. A fold has only those.
    pub cache: Vec<CacheEntry>,
    /// Whether the scene is about other stores.
    pub is_dimmed: bool,
    /// Whether a close view has neither a replica nor an interest here.
    pub is_bystander: bool,
    pub replicas: usize,
    pub leaders: usize,
}

impl Column {
    /// `TiKV 5` for one store, and `TiKV 1,2`, `TiKV ×4` or `×4` for a fold.
    pub fn name(&self) -> String {
        match self.engine {
            Some(engine) => format!("{} {}", engine.name(), self.number()),
            None => self.number(),
        }
    }

    /// The IDs of its stores if they are short, or else their count, which is easily misread.
    pub fn number(&self) -> String {
        let ids = List(&self.stores[..self.stores.len().min(4)]).to_string();
        if self.stores.len() == 1 || ids.len() <= "5,6,8".len() {
            ids
        } else {
            format!("×{}", self.stores.len())
        }
    }

    /// Whether a partition runs between this card and its neighbor.
    pub fn is_cut_from(&self, neighbor: &Column) -> bool {
        self.partition != neighbor.partition
    }

    /// The narrowest that the card may be, in ems.
    pub(super) fn least_width(&self, scene: &Scene) -> f64 {
        match scene.subject {
            _ if self.is_lost_zone => 2.7,
            Subject::Lookups if self.is_running && !self.is_dimmed => 4.2,
            Subject::Tables(_) | Subject::States | Subject::Routes | Subject::Lookups => 2.25,
        }
    }

    /// The card's share of the width that is left when each has its least.
    pub(super) fn weight(&self, scene: &Scene) -> f64 {
        match scene.subject {
            _ if self.is_lost_zone => 0.45,
            Subject::Lookups if self.is_dimmed || !self.is_running => 0.35,
            _ if scene.is_staged && self.is_bystander => 0.25,
            _ if scene.region().is_some() && self.is_dimmed => 0.6,
            Subject::States if self.is_dimmed => 0.6,
            Subject::Tables(_) | Subject::States | Subject::Routes | Subject::Lookups => 1.0,
        }
    }
}

/// The cards of a cluster.
pub(super) struct Columns {
    pub(super) list: Vec<Column>,
    /// The card of each lane of the matrix.
    pub(super) of_lane: Vec<usize>,
}

/// The steps of folding. Each includes those before it. A bystander is a store that the scene does
/// not name, and that has no replica of the Region in a close view.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Folding {
    Nothing,
    /// A zone whose stores are all stopped is one card.
    LostZones,
    /// Bystanders of one zone share a card if they are in the same state.
    AlikeBystanders,
    /// Bystanders of one zone share a card if they all run, or none does.
    BystandersByZone,
    /// The same across zones.
    AllBystanders,
    /// The other stores of a zone fold too, if they are in the same state.
    AlikeSubjects,
    /// One card for each engine, and one for the stopped stores.
    Engines,
}

/// The grid, and each cluster's cards. The text first shrinks as far as `size` allows; then stores
/// are folded until they fit.
pub(super) fn fit(
    views: &[&ClusterView],
    scene: &Scene,
    focus: &Focus,
    size: Size,
) -> (Grid, Vec<Columns>) {
    let is_contrast = views.len() > 1;
    let folders: Vec<Folder<'_>> =
        views.iter().map(|view| Folder::new(view, scene, focus, is_contrast)).collect();
    // A contrast or a close view that names its stores needs no card for each of the others.
    let least = if (is_contrast || scene.region().is_some()) && !scene.stores.is_empty() {
        Folding::AlikeBystanders
    } else {
        Folding::Nothing
    };
    let count = folders.iter().map(|it| it.cards(least).len()).max().unwrap_or(1);
    let wanted_ems = match scene.region() {
        Some(_) => 5.6 * count.min(8) as f64,
        None => 9.0 + 3.9 * count.min(MOST_CARDS - 4) as f64,
    };
    let grid = Grid::new(size, views.len(), wanted_ems);
    let room = grid.room_for_cards(scene);
    (grid, folders.iter().map(|folder| folder.fold_into(room, least)).collect())
}

/// The facts that decide which stores of a cluster may share a card.
struct Folder<'a> {
    view: &'a ClusterView,
    scene: &'a Scene,
    /// The signs and the partition of each lane.
    signs: Vec<(Vec<Sign>, usize)>,
    /// Whether each lane is no bystander.
    is_subject: Vec<bool>,
    /// The number of members and of leaders on each lane.
    counts: Vec<(usize, usize)>,
    /// The zones whose stores are all stopped, each with the step from which it is folded.
    lost_zones: Vec<(&'a str, Folding)>,
}

impl<'a> Folder<'a> {
    fn new(view: &'a ClusterView, scene: &'a Scene, focus: &Focus, is_contrast: bool) -> Self {
        let matrix = &view.matrix;
        let row = scene.region().and_then(|region| matrix.row(region));
        let selected = focus.selected.and_then(EntityRef::store);
        let is_held =
            |lane: &Lane| selected == Some(lane.store) || focus.unfolded.contains(&lane.store);
        let is_named = |lane: &Lane| scene.stores.contains(&lane.store);
        let is_subject = |(at, lane): (usize, &Lane)| {
            is_held(lane) || is_named(lane) || row.is_some_and(|row| row.occupied.contains(&at))
        };
        let mut lost_zones = Vec::new();
        for zone in matrix.lanes.chunk_by(|a, b| a.zone == b.zone) {
            if zone.len() < 2 || zone[0].zone.is_empty() || !zone.iter().all(Lane::is_stopped) {
                continue;
            }
            // A contrast needs its room for what differs, and a removed zone is past. But a scene
            // about PD's records of these very stores keeps them.
            let is_past = zone.iter().all(Lane::is_gone) && !zone.iter().any(is_named);
            let is_needed = zone.iter().any(is_held)
                || scene.subject == Subject::States && zone.iter().any(is_named);
            let from = if is_needed {
                Folding::BystandersByZone
            } else if is_contrast || is_past {
                Folding::Nothing
            } else if scene.region().is_some() {
                // A close view shows the zone going dark, as long as there is room for it.
                Folding::BystandersByZone
            } else {
                Folding::LostZones
            };
            lost_zones.push((zone[0].zone.as_str(), from));
        }
        let mut counts = vec![(0, 0); matrix.lanes.len()];
        for (lane, mark) in matrix.rows.iter().flat_map(|row| Mark::all(row, matrix)) {
            counts[lane].0 += usize::from(mark != Mark::Stray);
            counts[lane].1 += usize::from(mark == Mark::Leader);
        }
        Folder {
            view,
            counts,
            scene,
            signs: signs::of_lanes(view, scene),
            is_subject: matrix.lanes.iter().enumerate().map(is_subject).collect(),
            lost_zones,
        }
    }

    /// The cards of the finest folding, from `least` on, that fits into `room` ems.
    fn fold_into(&self, room: f64, least: Folding) -> Columns {
        let steps = [
            Folding::Nothing,
            Folding::LostZones,
            Folding::AlikeBystanders,
            Folding::BystandersByZone,
            Folding::AllBystanders,
            Folding::AlikeSubjects,
        ];
        for folding in steps.into_iter().filter(|folding| *folding >= least) {
            let cards = self.cards(folding);
            if cards.len() > MOST_CARDS {
                continue;
            }
            let folded = self.columns(&cards, folding);
            let width: f64 = folded.list.iter().map(|it| it.least_width(self.scene) + 0.3).sum();
            if width <= room {
                return folded;
            }
        }
        self.columns(&self.cards(Folding::Engines), Folding::Engines)
    }

    fn is_in_lost_zone(&self, lane: &Lane, folding: Folding) -> bool {
        let folds = |(zone, from): &(&str, Folding)| *zone == lane.zone && *from <= folding;
        folding < Folding::Engines && self.lost_zones.iter().any(folds)
    }

    /// The lanes of each card.
    fn cards(&self, folding: Folding) -> Vec<Vec<usize>> {
        let mut cards: Vec<Vec<usize>> = Vec::new();
        for lane in 0..self.view.matrix.lanes.len() {
            // Without folding, a thousand stores would each be compared with all the others.
            let candidates = cards.len().saturating_sub(MOST_CARDS + 1);
            match cards[candidates..].iter_mut().find(|it| self.can_share(it[0], lane, folding)) {
                Some(card) => card.push(lane),
                None => cards.push(vec![lane]),
            }
        }
        cards
    }

    fn can_share(&self, first: usize, second: usize, folding: Folding) -> bool {
        let (a, b) = (&self.view.matrix.lanes[first], &self.view.matrix.lanes[second]);
        if self.is_in_lost_zone(a, folding) || self.is_in_lost_zone(b, folding) {
            return a.zone == b.zone;
        }
        if a.process != b.process {
            return false;
        }
        let kinds = |lane: usize| self.signs[lane].0.iter().map(std::mem::discriminant);
        let is_alike = a.zone == b.zone
            && (a.engine, a.standing) == (b.engine, b.standing)
            && self.signs[first].1 == self.signs[second].1
            && kinds(first).eq(kinds(second));
        let are_bystanders = !self.is_subject[first] && !self.is_subject[second];
        let are_subjects = self.is_subject[first] && self.is_subject[second];
        match folding {
            Folding::Nothing | Folding::LostZones => false,
            Folding::AlikeBystanders => are_bystanders && is_alike,
            Folding::BystandersByZone => are_bystanders && a.zone == b.zone,
            Folding::AllBystanders => are_bystanders,
            Folding::AlikeSubjects => are_bystanders || are_subjects && is_alike,
            Folding::Engines => a.is_stopped() || a.engine == b.engine,
        }
    }

    fn columns(&self, cards: &[Vec<usize>], folding: Folding) -> Columns {
        let mut of_lane = vec![0; self.view.matrix.lanes.len()];
        for (column, card) in cards.iter().enumerate() {
            for lane in card {
                of_lane[*lane] = column;
            }
        }
        Columns { list: cards.iter().map(|card| self.column(card, folding)).collect(), of_lane }
    }

    fn column(&self, card: &[usize], folding: Folding) -> Column {
        let view = self.view;
        let lanes: Vec<&Lane> = card.iter().map(|at| &view.matrix.lanes[*at]).collect();
        let stores: Vec<StoreId> = lanes.iter().map(|lane| lane.store).collect();
        let standing = shared(lanes.iter().map(|lane| lane.standing));
        let mut signs: Vec<Sign> = card.iter().flat_map(|at| self.signs[*at].0.clone()).collect();
        if standing.is_none() && !lanes[0].is_stopped() {
            // PD's bar has one state for a card, so the fold itself names the others.
            signs.extend(lanes.iter().filter(|it| !it.is_up()).map(|it| Sign::Record(it.standing)));
        }
        signs.order();
        signs.dedup();
        // One failing lookup stands for the others.
        signs.dedup_by(|later, kept| {
            let are_lookups = matches!((*later, *kept), (Sign::NoAddress(_), Sign::NoAddress(_)));
            if are_lookups {
                *kept = *later;
            }
            are_lookups
        });
        let recovery = &view.pd.recovery;
        let is_overdue = view.is_recovering() && view.at.since(recovery.since) > REPORT_OVERDUE_MS;
        let mut reports = recovery.stores.iter().filter(|one| stores.contains(&one.store));
        let named = &self.scene.stores;
        Column {
            engine: shared(lanes.iter().map(|lane| lane.engine)),
            zone: shared(lanes.iter().map(|lane| &lane.zone)).cloned().unwrap_or_default(),
            is_running: !lanes[0].is_stopped(),
            is_lost_zone: self.is_in_lost_zone(lanes[0], folding),
            standing,
            space: lanes.iter().map(|lane| lane.space).max().unwrap_or(Space::Enough),
            disk_percent: card.iter().map(|at| view.matrix.disk_percent[*at]).max().unwrap_or(0),
            signs,
            partition: shared(card.iter().map(|at| self.signs[*at].1)).unwrap_or(0),
            is_unheard: stores
                .iter()
                .any(|it| view.matrix.link(*it, Node::Pd) == Some(LinkFault::Cut)),
            owes_report: is_overdue && reports.any(|one| one.progress != PlanProgress::Reported),
            cache: CacheEntry::all(view, &stores),
            is_dimmed: !named.is_empty() && !stores.iter().any(|store| named.contains(store)),
            is_bystander: self.scene.region().is_some()
                && !card.iter().any(|at| self.is_subject[*at]),
            replicas: card.iter().map(|at| self.counts[*at].0).sum(),
            leaders: card.iter().map(|at| self.counts[*at].1).sum(),
            stores,
        }
    }
}

/// The value that all items have, if they agree.
fn shared<T: PartialEq>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.all(|item| item == first).then_some(first)
}

/// The card of a store, if the store runs.
pub(super) fn running(columns: &[Column], store: StoreId) -> Option<usize> {
    columns.iter().position(|column| column.is_running && column.stores.contains(&store))
}
