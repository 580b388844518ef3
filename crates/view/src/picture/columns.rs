//! The columns of a panel: the state that each *card* of the arrangement shows for one cluster. A
//! card stands for one store, or for several that share it.
//!
//! A *close-up* shows a single Region. A *lost zone* has several stores, all stopped. A card is
//! *dimmed* if the scene names only other stores. Widths are in *ems*, multiples of the font size.

use commands::words::List;
use sim::StoreId;
use sim::sorted::{SortedMap, StableSort};
use sim::store::Engine;

use super::badges::{self, FaultBadge, StoreFaults};
use super::beliefs::outdated_beliefs;
use super::{CacheEntry, PdBelief};
use crate::ClusterView;
use crate::judgement::ReplicaState;
use crate::scene::{Omission, Scene, SceneSubject};
use crate::state::cluster_view::{SpaceState, StatusInPd, StoreView};

/// The facts about a card that are the same in all panels, whatever state its stores are in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Card {
    pub(super) stores: Vec<StoreId>,
    /// Their engine, if they have the same.
    pub(super) engine: Option<Engine>,
    /// Their zone; empty if they have none, or several.
    pub(super) zone: String,
    /// The host of its only store, if the picture names stores by their hosts.
    pub(super) host: Option<String>,
    /// See [`Column::own_label`].
    pub(super) own_label: Option<String>,
    pub(super) zone_label: String,
    pub(super) is_lost_zone: bool,
}

/// The card of one store, or of several merged stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// Its stores; several if it is merged.
    pub stores: Vec<StoreId>,
    /// Their engine, if they have the same.
    pub engine: Option<Engine>,
    /// The host of its only store, if the picture names stores by their hosts.
    pub host: Option<String>,
    /// What stands in place of IDs if the scenario calls its stores by their hosts: the name of the
    /// card's only store, or the number of several.
    pub own_label: Option<String>,
    /// The label of which `zone` is a value.
    pub zone_label: String,
    /// Their zone; empty if they have none, or several.
    pub zone: String,
    pub presence: Presence,
    /// Whether they run. Running and stopped stores never share a card.
    pub is_running: bool,
    /// Whether PD has refused the last start of one of them.
    pub is_start_refused: bool,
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
    pub replicas: usize,
    pub leaders: usize,
}

/// Whether a card has a machine behind it. Without one, it is a faint place without a switch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    Deployed,
    /// TiUP has pruned or destroyed its nodes.
    Destroyed,
    /// Its stores exist only in another panel or at a later moment, or the scene leaves them out.
    Absent,
}

impl Column {
    /// The column of a card whose stores are absent.
    pub(super) fn from_card(card: &Card, scene: &Scene) -> Column {
        let is_named = card.stores.iter().any(|id| scene.stores.contains(id));
        Column {
            stores: card.stores.clone(),
            engine: card.engine,
            host: card.host.clone(),
            own_label: card.own_label.clone(),
            zone_label: card.zone_label.clone(),
            zone: card.zone.clone(),
            presence: Presence::Absent,
            is_running: false,
            is_start_refused: false,
            is_lost_zone: card.is_lost_zone,
            pd_status: None,
            disk_space: SpaceState::Enough,
            disk_percent: 0,
            badges: Vec::new(),
            partition: 0,
            pd_belief: None,
            is_report_overdue: false,
            cache: Vec::new(),
            is_dimmed: !scene.stores.is_empty() && !is_named,
            replicas: 0,
            leaders: 0,
        }
    }

    /// Whether the card is dark, because its machines exist and do not run.
    pub fn is_dark(&self) -> bool {
        self.presence == Presence::Deployed && !self.is_running
    }

    /// Whether the card has a store whose machine is gone. No switch could start it.
    pub fn has_lost_machine(&self) -> bool {
        self.badges.contains(&FaultBadge::MachineLost)
    }

    /// `TiKV 5` for one store, and `TiKV 1,2`, `TiKV ×4` or `×4` for several. If the picture names
    /// stores by their hosts, this is the host: `tikv-5`. The store's ID follows unless the host
    /// ends with it: `tikv-6 (2001)`. A host that does not tell the engine follows the usual name:
    /// `TiKV 6 (10.0.1.6)`.
    pub fn name(&self) -> String {
        let id = self.id_label();
        match &self.host {
            _ if self.has_own_name() => id,
            None => self.engine_and_id(),
            Some(host) if !self.host_names_engine() => {
                format!("{} ({host})", self.engine_and_id())
            }
            Some(host) if host.ends_with(&format!("-{id}")) => host.clone(),
            Some(host) => format!("{host} ({id})"),
        }
    }

    /// Whether it is a single store that the scenario calls by its host.
    pub fn has_own_name(&self) -> bool {
        self.own_label.is_some() && self.stores.len() == 1
    }

    /// The name without a host: `TiKV 5`.
    pub fn engine_and_id(&self) -> String {
        match self.engine {
            Some(engine) => format!("{} {}", engine.name(), self.id_label()),
            None => self.id_label(),
        }
    }

    /// Whether it has a host whose name contains its engine, as `tikv-5` does.
    pub fn host_names_engine(&self) -> bool {
        let Some((host, engine)) = self.host.as_ref().zip(self.engine) else { return false };
        host.to_ascii_lowercase().contains(&engine.name().to_ascii_lowercase())
    }

    /// The IDs of its stores if they are short. Otherwise their count, which is easily misread as
    /// an ID.
    pub fn id_label(&self) -> String {
        self.own_label.clone().unwrap_or_else(|| ids_or_count(&self.stores))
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
            SceneSubject::Lookups if !self.is_dimmed => 4.2,
            // This card has to hold half of a host's name, such as "tiflash-".
            _ if self.host.is_some() || self.has_own_name() => 3.1,
            SceneSubject::Tables(_)
            | SceneSubject::States
            | SceneSubject::Routes
            | SceneSubject::Lookups => 2.25,
        }
    }

    /// Whether the card is narrower than the others: it is a folded zone, or has no address cache
    /// to show in a scene about lookups.
    pub(super) fn is_narrow(&self, scene: &Scene) -> bool {
        self.is_lost_zone || scene.subject == SceneSubject::Lookups && self.is_dimmed
    }
}

/// A store that has no card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UndrawnStore {
    pub id: StoreId,
    pub zone: String,
    pub is_running: bool,
    /// Whether it is stopped or has a fault, and still belongs to the cluster.
    pub is_faulty: bool,
    pub is_destroyed: bool,
}

/// The cards of a cluster.
pub(super) struct PanelColumns {
    pub(super) list: Vec<Column>,
    /// The index in `list` of each store's card, by store index. A store without a card has the
    /// length of `list`.
    pub(super) column_of_store: Vec<usize>,
}

/// The facts about one cluster's stores. Its lists are by store index in the matrix.
pub(super) struct PanelStores<'a> {
    pub(super) view: &'a ClusterView,
    pub(super) faults: Vec<StoreFaults>,
    scene: &'a Scene,
    indexes: SortedMap<StoreId, usize>,
    pd_beliefs: Vec<Option<PdBelief>>,
    counts: Vec<PeerCounts>,
}

/// The numbers of members and leaders on one store.
#[derive(Clone, Copy, Default)]
struct PeerCounts {
    members: usize,
    leaders: usize,
}

impl<'a> PanelStores<'a> {
    pub(super) fn new(view: &'a ClusterView, scene: &'a Scene) -> Self {
        let matrix = &view.matrix;
        let mut counts = vec![PeerCounts::default(); matrix.stores.len()];
        for (index, state) in
            matrix.rows.iter().flat_map(|row| ReplicaState::all_in_row(row, matrix))
        {
            // A stray peer still exists, but is no longer a member of its Region.
            counts[index].members += usize::from(!state.is_stray());
            counts[index].leaders += usize::from(state == ReplicaState::Leader);
        }

        let mut indexes = SortedMap::new();
        indexes.extend(matrix.stores.iter().enumerate().map(|(index, store)| (store.id, index)));
        PanelStores {
            view,
            faults: badges::store_faults(view, scene),
            scene,
            indexes,
            pd_beliefs: outdated_beliefs(matrix, scene),
            counts,
        }
    }

    pub(super) fn index_of(&self, id: StoreId) -> Option<usize> {
        self.indexes.get(&id).copied()
    }

    pub(super) fn store(&self, id: StoreId) -> Option<&'a StoreView> {
        self.index_of(id).map(|index| &self.view.matrix.stores[index])
    }

    /// The stores that none of the `columns` has, unless the scene leaves them out.
    pub(super) fn undrawn(&self, columns: &PanelColumns) -> Vec<UndrawnStore> {
        let mut undrawn = Vec::new();
        for (index, store) in self.view.matrix.stores.iter().enumerate() {
            let has_card = columns.column_of_store[index] < columns.list.len();
            if has_card || self.scene.omitted.includes_stores(&[store.id]) {
                continue;
            }
            let has_badge = !self.faults[index].badges.is_empty();
            undrawn.push(UndrawnStore {
                id: store.id,
                zone: store.zone.clone(),
                is_running: !store.is_stopped(),
                is_faulty: if store.is_stopped() { store.can_return() } else { has_badge },
                is_destroyed: store.is_destroyed,
            });
        }
        undrawn
    }

    /// A column for each card.
    pub(super) fn columns(&self, cards: &[Card]) -> PanelColumns {
        let mut list = Vec::new();
        let mut column_of_store = vec![cards.len(); self.view.matrix.stores.len()];
        for (column, card) in cards.iter().enumerate() {
            let indexes: Vec<usize> =
                card.stores.iter().filter_map(|id| self.index_of(*id)).collect();
            for index in &indexes {
                column_of_store[*index] = column;
            }
            list.push(self.column(card, &indexes));
        }
        PanelColumns { list, column_of_store }
    }

    /// Summarizes a card's stores, which have these `indexes`. Where they disagree, the column has
    /// no status in PD, and counts as part of the largest partition (0).
    fn column(&self, card: &Card, indexes: &[usize]) -> Column {
        let absent = Column::from_card(card, self.scene);
        if indexes.is_empty() || self.scene.omitted.includes_stores(&card.stores) {
            return absent;
        }

        let view = self.view;
        let stores: Vec<&StoreView> =
            indexes.iter().map(|&index| &view.matrix.stores[index]).collect();
        let pd_status = common_value(stores.iter().map(|store| store.pd_status));
        let disk_space = stores.iter().map(|store| store.live_disk_space()).max();
        let disk_percent = indexes.iter().map(|&index| view.matrix.disk_percent[index]).max();
        let is_destroyed = stores.iter().all(|store| store.is_destroyed);
        // A tile has no room for its cache, which in a large cluster takes long to judge.
        let is_tile = self.scene.is_map(&[view]);
        Column {
            presence: if is_destroyed { Presence::Destroyed } else { Presence::Deployed },
            // Running and stopped stores never share a card, so the first store stands for all.
            is_running: !stores[0].is_stopped(),
            is_start_refused: card.stores.iter().any(|id| view.refused_starts.contains(id)),
            pd_status,
            // The card shows the fullest of its disks.
            disk_space: disk_space.unwrap_or(SpaceState::Enough),
            disk_percent: disk_percent.unwrap_or(0),
            badges: self.card_badges(indexes, &stores, pd_status),
            partition: common_value(indexes.iter().map(|&index| self.faults[index].partition))
                .unwrap_or(0),
            pd_belief: indexes.iter().find_map(|&index| self.pd_beliefs[index]),
            is_report_overdue: view.overdue_reports().any(|store| card.stores.contains(&store)),
            cache: if is_tile { Vec::new() } else { CacheEntry::for_stores(view, &card.stores) },
            replicas: indexes.iter().map(|&index| self.counts[index].members).sum(),
            leaders: indexes.iter().map(|&index| self.counts[index].leaders).sum(),
            ..absent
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
        let omitted = &self.scene.omitted;
        if omitted.includes(Omission::Pd) || omitted.includes(Omission::Jargon) {
            badges.retain(|badge| !matches!(badge, FaultBadge::PdStatus(_)));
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

/// The IDs of stores, as in "5,6,8", or their number if that is too long, as in "×4".
pub fn ids_or_count(stores: &[StoreId]) -> String {
    let ids = List(stores).to_string();
    if stores.len() == 1 || ids.len() <= "5,6,8".len() {
        ids
    } else {
        format!("×{}", stores.len())
    }
}

/// The value that all items have, if they agree.
pub(super) fn common_value<T: PartialEq>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.all(|item| item == first).then_some(first)
}

/// The card of a store, if the store runs.
pub(super) fn running_store_column(columns: &[Column], store: StoreId) -> Option<usize> {
    columns.iter().position(|column| column.is_running && column.stores.contains(&store))
}
