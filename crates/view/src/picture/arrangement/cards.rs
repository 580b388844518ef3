//! Arranges the cards of all panels from left to right. Each store has a card of its own, wherever
//! the cards fit at the smallest text. Widths are in *ems*, multiples of the font size.

use sim::StoreId;
use sim::sorted::SortedSet;

use super::sharing::{CardSharing, SharingLevel};
use crate::picture::columns::{Card, common_value};
use crate::picture::{Column, Grid, Size};
use crate::scene::{Scene, SceneSubject, ZoomLevel};
use crate::state::cluster_view::ReplicaMatrix;

/// The most cards for which the text shrinks in a close-up.
const MAX_SIZED_CARDS_CLOSE_UP: usize = 8;

/// The comfortable widths of a card in a close-up, of any other card, and of the gutter.
const CLOSE_UP_CARD_WIDTH: f64 = 5.6;
const CARD_WIDTH: f64 = 3.9;
const GUTTER_WIDTH: f64 = 9.0;

/// The gap that is reserved beside each card.
const CARD_GAP: f64 = 0.3;

/// The cards, and the conditions for which they were arranged.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::picture) struct CardArrangement {
    pub(in crate::picture) list: Vec<Card>,
    pub(in crate::picture) grid: Grid,
    size: Size,
    /// The width left of the cards, in pixels.
    gutter_width: f64,
    /// In a scene about lookups, the stores that it names. Their cards are wider.
    cache_owners: Option<Vec<StoreId>>,
    /// In a large cluster, the distance and the Region whose stores have the cards.
    scope: Option<ZoomLevel>,
    /// The level at which the cards fitted. A shared card stays whole while this level allows it.
    level: SharingLevel,
    /// Whether cards show hosts instead of IDs.
    names_hosts: bool,
    /// Whether the text is as small as possible, so that the rows still fit.
    has_smallest_text: bool,
}

impl CardArrangement {
    /// Arranges the cards anew. The text first shrinks as far as `size` allows, and then stores
    /// share cards until they fit.
    pub(in crate::picture) fn new(sharing: &CardSharing<'_>, size: Size) -> CardArrangement {
        let ids: Vec<StoreId> = sharing.on_cards.iter().map(|store| store.id).collect();
        let names_hosts = uses_any_host(sharing);
        let at_level = |level| {
            let groups = sharing.group_stores(&ids, level).into_iter();
            let list = groups.map(|stores| Card::new(stores, sharing, level, names_hosts));
            CardArrangement::from_list(list.collect(), sharing, size, level, names_hosts)
        };
        let levels = [
            SharingLevel::Minimal,
            SharingLevel::LostZones,
            SharingLevel::AlikeBystanders,
            SharingLevel::BystandersByZone,
            SharingLevel::AllBystanders,
            SharingLevel::AlikeSubjects,
        ];
        let fitting = levels.into_iter().map(at_level).find(|cards| cards.fits(sharing.scene));
        fitting.unwrap_or_else(|| at_level(SharingLevel::Engines))
    }

    /// These cards, with more of them if a store is new or has to leave a shared card. `None` if
    /// the cards have to be arranged anew.
    pub(in crate::picture) fn continued(
        &self,
        sharing: &CardSharing<'_>,
        size: Size,
    ) -> Option<CardArrangement> {
        let scene = sharing.scene;
        let has_same_conditions = self.size == size
            && self.grid.corners.len() == sharing.panels.len()
            && self.cache_owners == cache_owners(scene)
            && self.scope == scope(sharing)
            && self.gutter_width == self.grid.gutter_width(scene);
        if !has_same_conditions {
            return None;
        }

        let names_hosts = self.names_hosts || uses_any_host(sharing);
        let mut list = Vec::new();
        for card in &self.list {
            list.extend(card.continued(sharing, self.level, names_hosts)?);
        }
        add_new_stores(&mut list, sharing, names_hosts);

        let has_grown = list.len() > self.list.len() || names_hosts != self.names_hosts;
        let mut cards = CardArrangement::from_list(list, sharing, size, self.level, names_hosts);
        if self.has_smallest_text {
            cards = cards.with_smallest_text(scene);
        }
        (!has_grown || cards.fits(scene)).then_some(cards)
    }

    /// A card outside this arrangement, which names its `stores` as the other cards do.
    pub(in crate::picture) fn card_for(
        &self,
        stores: Vec<StoreId>,
        sharing: &CardSharing<'_>,
    ) -> Card {
        Card { is_lost_zone: false, ..Card::new(stores, sharing, self.level, self.names_hosts) }
    }

    /// Whether the picture has the size and the number of panels that it had `earlier`.
    pub(in crate::picture) fn has_same_room_as(&self, earlier: &CardArrangement) -> bool {
        self.size == earlier.size && self.grid.corners.len() == earlier.grid.corners.len()
    }

    /// Whether these are the `earlier` cards in as many panels, and the picture has not grown.
    pub(super) fn is_as_wide_and_no_higher_than(&self, earlier: &CardArrangement) -> bool {
        self.list == earlier.list
            && self.grid.corners.len() == earlier.grid.corners.len()
            && self.size.height <= earlier.size.height
    }

    pub(super) fn with_smallest_text(&self, scene: &Scene) -> CardArrangement {
        let grid = Grid::new(self.size, self.grid.corners.len(), f64::INFINITY).for_scene(scene);
        let gutter_width = grid.gutter_width(scene);
        CardArrangement { grid, gutter_width, has_smallest_text: true, ..self.clone() }
    }

    fn from_list(
        list: Vec<Card>,
        sharing: &CardSharing<'_>,
        size: Size,
        level: SharingLevel,
        names_hosts: bool,
    ) -> CardArrangement {
        // The text has one size at both distances, so that zooming moves no card. It is sized as
        // if no running stores shared a card. A large cluster has one size for all its Regions.
        let count = if sharing.is_large {
            ReplicaMatrix::MAX_STORES_WITHOUT_MAP
        } else {
            list.iter().map(|card| if card.is_lost_zone { 1 } else { card.stores.len() }).sum()
        };
        let for_close_up = CLOSE_UP_CARD_WIDTH * count.min(MAX_SIZED_CARDS_CLOSE_UP) as f64;
        let for_cluster = GUTTER_WIDTH + CARD_WIDTH * count as f64;
        let grid = Grid::new(size, sharing.panels.len(), for_close_up.max(for_cluster))
            .for_scene(sharing.scene);
        CardArrangement {
            list,
            gutter_width: grid.gutter_width(sharing.scene),
            grid,
            size,
            cache_owners: cache_owners(sharing.scene),
            scope: scope(sharing),
            level,
            names_hosts,
            has_smallest_text: false,
        }
    }

    fn fits(&self, scene: &Scene) -> bool {
        let width = |card| Column::from_card(card, scene).min_width(scene) + CARD_GAP;
        self.list.iter().map(width).sum::<f64>() <= self.grid.room_for_cards(scene)
    }
}

impl Card {
    fn new(
        stores: Vec<StoreId>,
        sharing: &CardSharing<'_>,
        level: SharingLevel,
        names_hosts: bool,
    ) -> Card {
        let states = || stores.iter().flat_map(|id| sharing.states_of(*id));
        let own_label = match states().next().and_then(|store| store.host_name.as_deref()) {
            Some(name) if stores.len() == 1 => Some(name.to_owned()),
            Some(_) => Some(format!("×{}", stores.len())),
            None => None,
        };
        let host = match states().next() {
            Some(store) if names_hosts && stores.len() == 1 && own_label.is_none() => {
                Some(store.host().to_owned())
            }
            Some(_) | None => None,
        };
        Card {
            engine: common_value(states().map(|store| store.engine)),
            zone: common_value(states().map(|store| &store.zone)).cloned().unwrap_or_default(),
            host,
            own_label,
            zone_label: sharing.panels[0].view.matrix.zone_label.clone(),
            is_lost_zone: stores.len() > 1 && sharing.folded_zone(stores[0], level).is_some(),
            stores,
        }
    }

    /// The cards that take this one's place: itself, or several if its stores have begun to differ.
    /// `None` if all cards have to be arranged anew.
    fn continued(
        &self,
        sharing: &CardSharing<'_>,
        level: SharingLevel,
        names_hosts: bool,
    ) -> Option<Vec<Card>> {
        let exists = |id: &StoreId| sharing.states_of(*id).next().is_some();
        // At an earlier moment of the run, a store may not exist yet. Its card waits for it.
        if !self.stores.iter().any(exists) {
            return Some(vec![self.clone()]);
        }
        if self.is_lost_zone {
            let mut stores = self.stores.iter().filter(|id| exists(id));
            let is_still_lost = stores.all(|id| sharing.may_stay_folded(*id, level));
            return is_still_lost.then(|| vec![self.clone()]);
        }

        let mut cards = Vec::new();
        for stores in sharing.group_stores(&self.stores, level) {
            if !stores.iter().any(exists) {
                cards.push(Card { stores, ..self.clone() });
                continue;
            }
            // A zone folds only when all cards are arranged anew. Here, that would change the width
            // of this card.
            let card = Card::new(stores, sharing, level, names_hosts);
            cards.push(Card { is_lost_zone: false, ..card });
        }
        // A store with a new label belongs among the cards of its new zone.
        let is_relabeled = self.stores.len() == 1 && cards[0].zone != self.zone;
        (!is_relabeled).then_some(cards)
    }
}

/// A card for each store of all panels.
pub(super) fn card_per_store(sharing: &CardSharing<'_>) -> Vec<Card> {
    let names_hosts = uses_any_host(sharing);
    let card = |id| Card::new(vec![id], sharing, SharingLevel::Minimal, names_hosts);
    sharing.stores.iter().map(|store| card(store.id)).collect()
}

/// Gives each store that has no card one of its own, after the card of its left neighbor.
fn add_new_stores(list: &mut Vec<Card>, sharing: &CardSharing<'_>, names_hosts: bool) {
    let mut placed = SortedSet::new();
    placed.extend(list.iter().flat_map(|card| card.stores.iter().copied()));

    let mut neighbor = None;
    for store in &sharing.on_cards {
        if !placed.contains(&store.id) {
            let left =
                neighbor.and_then(|id| list.iter().position(|card| card.stores.contains(&id)));
            let card = Card::new(vec![store.id], sharing, SharingLevel::Minimal, names_hosts);
            list.insert(left.map_or(0, |left| left + 1), card);
        }
        neighbor = Some(store.id);
    }
}

/// Whether the scene's commands call any store by its host. All cards then show hosts, because
/// "TiFlash 11" beside "tiflash-12" would look like a mistake.
fn uses_any_host(sharing: &CardSharing<'_>) -> bool {
    sharing.stores.iter().any(|store| sharing.scene.uses_host(store))
}

fn scope(sharing: &CardSharing<'_>) -> Option<ZoomLevel> {
    sharing.is_large.then_some(sharing.scene.zoom)
}

fn cache_owners(scene: &Scene) -> Option<Vec<StoreId>> {
    (scene.subject == SceneSubject::Lookups).then(|| scene.stores.clone())
}
