//! The columns of a panel. Each is drawn as a *card* for one store. If the width is short, or the
//! stores do not matter to the scene, several stores are *merged* into one card.
//!
//! A *close-up* shows a single Region. A *bystander* is a store that is neither selected, nor named
//! by the scene, nor has a replica of that Region; the other stores are *subjects*. A *lost zone*
//! has several stores, all stopped. A card is *dimmed* if the scene names only other stores. Widths
//! are in *ems*, multiples of the font size.

use commands::words::List;
use sim::StoreId;
use sim::sorted::StableSort;
use sim::store::Engine;

use super::badges::{self, FaultBadge, StoreFaults};
use super::beliefs::outdated_beliefs;
use super::{CacheEntry, Grid, PdBelief, PictureFocus, ReplicaState, Size};
use crate::scene::{Scene, SceneSubject};
use crate::state::cluster_view::{PlanProgress, SpaceState, StatusInPd, StoreView};
use crate::{ClusterView, EntityRef};

/// More cards than this are hard to tell apart, however wide the picture is.
const MAX_CARDS: usize = 16;

/// The most cards for which the text shrinks, in a close-up and in a view of the whole cluster.
const MAX_SIZED_CARDS_CLOSE_UP: usize = 8;
const MAX_SIZED_CARDS: usize = MAX_CARDS - 4;

/// The comfortable widths, in ems: of a card in a close-up, of any other card, and of the gutter.
const CLOSE_UP_CARD_WIDTH: f64 = 5.6;
const CARD_WIDTH: f64 = 3.9;
const GUTTER_WIDTH: f64 = 9.0;

/// The gap that is reserved beside each card, in ems.
const CARD_GAP: f64 = 0.3;

/// Unsafe recovery has waited unusually long for a report after this many milliseconds: stores
/// report with their heartbeats, every ten seconds.
const REPORT_OVERDUE_MS: u64 = 30_000;

/// The card of one store, or of several merged stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// Its stores; several if it is merged.
    pub stores: Vec<StoreId>,
    /// Their engine, if they have the same.
    pub engine: Option<Engine>,
    /// The host of its only store, if the scene's commands use that name.
    pub host: Option<String>,
    /// Their zone; empty if they have none, or several.
    pub zone: String,
    /// Whether they run. Running and stopped stores never share a card.
    pub is_running: bool,
    /// Whether the card is a whole zone of stopped stores.
    pub is_lost_zone: bool,
    /// Their state in PD, if they have the same.
    pub pd_status: Option<StatusInPd>,
    /// The room on the fullest disk.
    pub disk_space: SpaceState,
    /// The used share of the fullest disk.
    pub disk_percent: u64,
    /// The faults of their machines and links, the worst first.
    pub badges: Vec<FaultBadge>,
    /// The group of stores that can talk to each other. The largest group is 0, and so are stopped
    /// stores.
    pub partition: usize,
    /// The belief of PD about one of them that is no longer true, if there is one.
    pub pd_belief: Option<PdBelief>,
    /// Whether unsafe recovery has waited unusually long for a report from here.
    pub is_report_overdue: bool,
    /// The address cache, failing entries first. A merged card has only those.
    pub cache: Vec<CacheEntry>,
    /// Whether the scene is about other stores.
    pub is_dimmed: bool,
    /// Whether this is a close-up, and all its stores are bystanders.
    pub is_bystander: bool,
    pub replicas: usize,
    pub leaders: usize,
}

impl Column {
    /// `TiKV 5` for one store, and `TiKV 1,2`, `TiKV ×4` or `×4` for several. If commands name the
    /// store by its host, this is the host: `tikv-5`. The store's ID follows unless the host ends
    /// with it: `tikv-6 (2001)`.
    pub fn name(&self) -> String {
        if let Some(host) = &self.host {
            let id = self.id_label();
            let has_id = host.ends_with(&format!("-{id}"));
            return if has_id { host.clone() } else { format!("{host} ({id})") };
        }
        match self.engine {
            Some(engine) => format!("{} {}", engine.name(), self.id_label()),
            None => self.id_label(),
        }
    }

    /// The IDs of its stores if they are short. Otherwise their count, which is easily misread as
    /// an ID.
    pub fn id_label(&self) -> String {
        // Four IDs are already too long, so the rest need not be formatted.
        let ids = List(&self.stores[..self.stores.len().min(4)]).to_string();
        if self.stores.len() == 1 || ids.len() <= "5,6,8".len() {
            ids
        } else {
            format!("×{}", self.stores.len())
        }
    }

    /// Whether a network partition separates this card from its neighbor.
    pub fn is_cut_from(&self, neighbor: &Column) -> bool {
        self.partition != neighbor.partition
    }

    /// The narrowest that the card may be, in ems.
    pub(super) fn min_width(&self, scene: &Scene) -> f64 {
        match scene.subject {
            _ if self.is_lost_zone => 2.7,
            // This card has to hold the entries of an address cache.
            SceneSubject::Lookups if self.is_running && !self.is_dimmed => 4.2,
            // This card has to hold half of a host's name, such as "tiflash-".
            _ if self.host.is_some() => 3.1,
            SceneSubject::Tables(_)
            | SceneSubject::States
            | SceneSubject::Routes
            | SceneSubject::Lookups => 2.25,
        }
    }

    /// The card's share of the spare width, once each card has its minimum. An ordinary card weighs
    /// 1, and cards that matter less to the scene weigh less.
    pub(super) fn weight(&self, scene: &Scene) -> f64 {
        match scene.subject {
            _ if self.is_lost_zone => 0.45,
            SceneSubject::Lookups if self.is_dimmed || !self.is_running => 0.35,
            _ if scene.is_authored && self.is_bystander => 0.25,
            _ if scene.region().is_some() && self.is_dimmed => 0.6,
            SceneSubject::States if self.is_dimmed => 0.6,
            SceneSubject::Tables(_)
            | SceneSubject::States
            | SceneSubject::Routes
            | SceneSubject::Lookups => 1.0,
        }
    }
}

/// The cards of a cluster.
pub(super) struct PanelColumns {
    pub(super) list: Vec<Column>,
    /// The index in `list` of each store's card, by store index.
    pub(super) column_of_store: Vec<usize>,
}

/// How far stores are merged into shared cards. Each level includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum MergeLevel {
    None,
    /// A zone whose stores are all stopped is one card.
    LostZones,
    /// Bystanders of one zone share a card if they are in the same state.
    AlikeBystanders,
    /// Bystanders of one zone share a card if they all run, or none does.
    BystandersByZone,
    /// The same across zones.
    AllBystanders,
    /// Subjects of one zone share a card too, if they are in the same state.
    AlikeSubjects,
    /// One card for each engine, and one for the stopped stores.
    Engines,
}

/// Chooses the grid, and each cluster's cards. The text first shrinks as far as `size` allows, and
/// then stores are merged until they fit.
pub(super) fn fit_columns(
    views: &[&ClusterView],
    scene: &Scene,
    focus: &PictureFocus,
    size: Size,
) -> (Grid, Vec<PanelColumns>) {
    let is_side_by_side = views.len() > 1;
    let mergers: Vec<ColumnMerger<'_>> =
        views.iter().map(|view| ColumnMerger::new(view, scene, focus, is_side_by_side)).collect();

    // A comparison or a close-up that names its stores needs no card for each of the others.
    let min_level = if (is_side_by_side || scene.region().is_some()) && !scene.stores.is_empty() {
        MergeLevel::AlikeBystanders
    } else {
        MergeLevel::None
    };

    // Size the text for the panel with the most cards, before any are merged for lack of room.
    let card_count =
        mergers.iter().map(|merger| merger.group_stores(min_level).len()).max().unwrap_or(1);
    // A close-up shows no tables' names, so it asks for no gutter (the margin left of the cards).
    let wanted_ems = match scene.region() {
        Some(_) => CLOSE_UP_CARD_WIDTH * card_count.min(MAX_SIZED_CARDS_CLOSE_UP) as f64,
        None => GUTTER_WIDTH + CARD_WIDTH * card_count.min(MAX_SIZED_CARDS) as f64,
    };
    let grid = Grid::new(size, views.len(), wanted_ems);

    let width = grid.room_for_cards(scene);
    (grid, mergers.iter().map(|merger| merger.merge_to_fit(width, min_level)).collect())
}

/// Decides which stores of a cluster share a card. Its lists are by store index in the matrix.
struct ColumnMerger<'a> {
    view: &'a ClusterView,
    scene: &'a Scene,
    faults: Vec<StoreFaults>,
    pd_beliefs: Vec<Option<PdBelief>>,
    /// Whether each store is a subject, and not a bystander.
    is_subject: Vec<bool>,
    counts: Vec<PeerCounts>,
    /// The zones whose stores are all stopped, each with the level from which it is one card.
    lost_zones: Vec<(&'a str, MergeLevel)>,
}

/// The numbers of members and leaders on one store.
#[derive(Clone, Copy, Default)]
struct PeerCounts {
    members: usize,
    leaders: usize,
}

/// Whether the user has selected a store, or points among its neighbors, so that it keeps its card.
fn is_pinned(store: &StoreView, focus: &PictureFocus) -> bool {
    focus.selected.and_then(EntityRef::store) == Some(store.id)
        || focus.unmerged_stores.contains(&store.id)
}

/// The zones whose stores are all stopped, each with the merge level from which it is one card.
fn lost_zones<'a>(
    stores: &'a [StoreView],
    scene: &Scene,
    focus: &PictureFocus,
    is_side_by_side: bool,
) -> Vec<(&'a str, MergeLevel)> {
    let mut lost_zones = Vec::new();
    for zone in stores.chunk_by(|a, b| a.zone == b.zone) {
        if zone.len() < 2 || zone[0].zone.is_empty() || !zone.iter().all(StoreView::is_stopped) {
            continue;
        }

        let is_named = zone.iter().any(|store| scene.stores.contains(&store.id));
        let is_removed = zone.iter().all(StoreView::is_gone) && !is_named;
        let is_needed = zone.iter().any(|store| is_pinned(store, focus))
            || scene.subject == SceneSubject::States && is_named;
        let level = if is_needed {
            // The user or the scene points at these very stores, so merge them late.
            MergeLevel::BystandersByZone
        } else if is_side_by_side || is_removed {
            // A comparison needs its width for what differs, and a removed zone no longer matters.
            MergeLevel::None
        } else if scene.region().is_some() {
            // A close-up shows each store going dark, as long as there is room.
            MergeLevel::BystandersByZone
        } else {
            MergeLevel::LostZones
        };
        lost_zones.push((zone[0].zone.as_str(), level));
    }
    lost_zones
}

impl<'a> ColumnMerger<'a> {
    /// Collects the facts about each store that are the same at every merge level.
    fn new(
        view: &'a ClusterView,
        scene: &'a Scene,
        focus: &PictureFocus,
        is_side_by_side: bool,
    ) -> Self {
        let matrix = &view.matrix;
        let close_up_row = scene.region().and_then(|region| matrix.row(region));
        let is_subject = |(index, store): (usize, &StoreView)| {
            is_pinned(store, focus)
                || scene.stores.contains(&store.id)
                || scene.uses_host(store)
                || close_up_row.is_some_and(|row| row.occupied_cells.contains(&index))
        };

        let mut counts = vec![PeerCounts::default(); matrix.stores.len()];
        for (index, state) in
            matrix.rows.iter().flat_map(|row| ReplicaState::all_in_row(row, matrix))
        {
            // A stray peer still exists, but is no longer a member of its Region.
            counts[index].members += usize::from(state != ReplicaState::Stray);
            counts[index].leaders += usize::from(state == ReplicaState::Leader);
        }

        ColumnMerger {
            view,
            counts,
            scene,
            faults: badges::store_faults(view, scene),
            pd_beliefs: outdated_beliefs(matrix, scene),
            is_subject: matrix.stores.iter().enumerate().map(is_subject).collect(),
            lost_zones: lost_zones(&matrix.stores, scene, focus, is_side_by_side),
        }
    }

    /// The cards of the lowest merge level, from `min_level` on, that fit into `max_width` ems. If
    /// none fits, the highest level is used anyway.
    fn merge_to_fit(&self, max_width: f64, min_level: MergeLevel) -> PanelColumns {
        let levels = [
            MergeLevel::None,
            MergeLevel::LostZones,
            MergeLevel::AlikeBystanders,
            MergeLevel::BystandersByZone,
            MergeLevel::AllBystanders,
            MergeLevel::AlikeSubjects,
        ];
        for level in levels.into_iter().filter(|level| *level >= min_level) {
            let cards = self.group_stores(level);
            if cards.len() > MAX_CARDS {
                continue;
            }
            let columns = self.build_columns(&cards, level);
            let width: f64 =
                columns.list.iter().map(|column| column.min_width(self.scene) + CARD_GAP).sum();
            if width <= max_width {
                return columns;
            }
        }
        self.build_columns(&self.group_stores(MergeLevel::Engines), MergeLevel::Engines)
    }

    /// Whether the store belongs to a lost zone that is drawn as one card at this level. The
    /// highest level ignores zones, and puts all stopped stores on one card.
    fn is_in_lost_zone(&self, store: &StoreView, level: MergeLevel) -> bool {
        let is_merged =
            |(zone, from_level): &(&str, MergeLevel)| *zone == store.zone && level >= *from_level;
        level < MergeLevel::Engines && self.lost_zones.iter().any(is_merged)
    }

    /// The store indexes of each card at a merge level.
    fn group_stores(&self, level: MergeLevel) -> Vec<Vec<usize>> {
        let mut cards: Vec<Vec<usize>> = Vec::new();
        for index in 0..self.view.matrix.stores.len() {
            // Try only the last cards, or a thousand stores would be compared with each other.
            // A level with more cards than this is rejected anyway.
            let first_candidate = cards.len().saturating_sub(MAX_CARDS + 1);
            match cards[first_candidate..]
                .iter_mut()
                .find(|card| self.can_share_card(card[0], index, level))
            {
                Some(card) => card.push(index),
                None => cards.push(vec![index]),
            }
        }
        cards
    }

    /// Whether the stores with these two indexes share a card at a merge level.
    fn can_share_card(&self, first: usize, second: usize, level: MergeLevel) -> bool {
        let stores = &self.view.matrix.stores;
        let (a, b) = (&stores[first], &stores[second]);
        // The card of a lost zone has all stores of that zone, and no others.
        if self.is_in_lost_zone(a, level) || self.is_in_lost_zone(b, level) {
            return a.zone == b.zone;
        }
        // Running and stopped stores never share a card.
        if a.process != b.process {
            return false;
        }

        // Stores are alike if their cards would look the same, apart from the IDs.
        let badge_kinds =
            |index: usize| self.faults[index].badges.iter().map(std::mem::discriminant);
        let is_alike = a.zone == b.zone
            && (a.engine, a.pd_status) == (b.engine, b.pd_status)
            && self.faults[first].partition == self.faults[second].partition
            && badge_kinds(first).eq(badge_kinds(second));
        let are_bystanders = !self.is_subject[first] && !self.is_subject[second];
        let are_subjects = self.is_subject[first] && self.is_subject[second];
        match level {
            MergeLevel::None | MergeLevel::LostZones => false,
            MergeLevel::AlikeBystanders => are_bystanders && is_alike,
            MergeLevel::BystandersByZone => are_bystanders && a.zone == b.zone,
            MergeLevel::AllBystanders => are_bystanders,
            MergeLevel::AlikeSubjects => are_bystanders || are_subjects && is_alike,
            MergeLevel::Engines => a.is_stopped() || a.engine == b.engine,
        }
    }

    /// Builds a column for each card, which is given as a list of store indexes.
    fn build_columns(&self, cards: &[Vec<usize>], level: MergeLevel) -> PanelColumns {
        let mut column_of_store = vec![0; self.view.matrix.stores.len()];
        for (column, card) in cards.iter().enumerate() {
            for store_index in card {
                column_of_store[*store_index] = column;
            }
        }
        PanelColumns {
            list: cards.iter().map(|card| self.build_column(card, level)).collect(),
            column_of_store,
        }
    }

    /// Summarizes the stores with the indexes in `card` as one column. Where they disagree, the
    /// column has no engine, zone or status in PD, and counts as part of the largest partition (0).
    fn build_column(&self, card: &[usize], level: MergeLevel) -> Column {
        let view = self.view;
        let stores: Vec<&StoreView> =
            card.iter().map(|&index| &view.matrix.stores[index]).collect();
        let ids: Vec<StoreId> = stores.iter().map(|store| store.id).collect();
        let pd_status = common_value(stores.iter().map(|store| store.pd_status));

        let disk_space = stores.iter().map(|store| store.live_disk_space()).max();
        let disk_percent = card.iter().map(|&index| view.matrix.disk_percent[index]).max();
        let named_stores = &self.scene.stores;
        let has_host = stores.len() == 1 && self.scene.uses_host(stores[0]);
        Column {
            host: has_host.then(|| stores[0].host().to_owned()),
            engine: common_value(stores.iter().map(|store| store.engine)),
            zone: common_value(stores.iter().map(|store| &store.zone)).cloned().unwrap_or_default(),
            // Running and stopped stores never share a card, so the first store stands for all.
            is_running: !stores[0].is_stopped(),
            is_lost_zone: self.is_in_lost_zone(stores[0], level),
            pd_status,
            // The card shows the fullest of its disks.
            disk_space: disk_space.unwrap_or(SpaceState::Enough),
            disk_percent: disk_percent.unwrap_or(0),
            badges: self.card_badges(card, &stores, pd_status),
            partition: common_value(card.iter().map(|&index| self.faults[index].partition))
                .unwrap_or(0),
            pd_belief: card.iter().find_map(|&index| self.pd_beliefs[index]),
            is_report_overdue: is_report_overdue(view, &ids),
            cache: CacheEntry::for_stores(view, &ids),
            is_dimmed: !named_stores.is_empty() && !ids.iter().any(|id| named_stores.contains(id)),
            is_bystander: self.scene.region().is_some()
                && !card.iter().any(|&index| self.is_subject[index]),
            replicas: card.iter().map(|&index| self.counts[index].members).sum(),
            leaders: card.iter().map(|&index| self.counts[index].leaders).sum(),
            stores: ids,
        }
    }

    /// The fault badges of all stores on a card, the worst first. `card` has the indexes of
    /// `stores`, and `common_status` is their status in PD if they agree.
    fn card_badges(
        &self,
        card: &[usize],
        stores: &[&StoreView],
        common_status: Option<StatusInPd>,
    ) -> Vec<FaultBadge> {
        let mut badges: Vec<FaultBadge> =
            card.iter().flat_map(|&index| self.faults[index].badges.clone()).collect();
        // PD's bar can show only one status for a card, and in a close-up none for a merged card.
        // Badges then show those that are not Up.
        let is_merged_in_close_up =
            card.len() > 1 && self.scene.region().is_some() && self.view.pd.is_serving;
        if (common_status.is_none() || is_merged_in_close_up) && !stores[0].is_stopped() {
            let not_up = stores.iter().filter(|store| !store.is_up());
            badges.extend(not_up.map(|store| FaultBadge::PdStatus(store.pd_status)));
        }
        badges.stable_sort();
        badges.dedup();

        // Of several failing lookups, show only the last. `dedup_by` keeps the earlier of two
        // neighbors, so the later badge is copied over it.
        badges.dedup_by(|later, earlier| {
            let are_lookups =
                matches!((*later, *earlier), (FaultBadge::NoAddress(_), FaultBadge::NoAddress(_)));
            if are_lookups {
                *earlier = *later;
            }
            are_lookups
        });
        badges
    }
}

/// Whether unsafe recovery has waited unusually long for the report of one of `stores`.
fn is_report_overdue(view: &ClusterView, stores: &[StoreId]) -> bool {
    let recovery = &view.pd.recovery;
    let is_late = view.is_recovering() && view.at.since(recovery.since) > REPORT_OVERDUE_MS;
    let mut reports = recovery.stores.iter().filter(|report| stores.contains(&report.store));
    is_late && reports.any(|report| report.progress != PlanProgress::Reported)
}

/// The value that all items have, if they agree.
fn common_value<T: PartialEq>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.all(|item| item == first).then_some(first)
}

/// The card of a store, if the store runs.
pub(super) fn running_store_column(columns: &[Column], store: StoreId) -> Option<usize> {
    columns.iter().position(|column| column.is_running && column.stores.contains(&store))
}
