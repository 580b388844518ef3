//! Decides which stores may share a card, if there is no room for a card each.
//!
//! A *subject* is a store that is selected, that the scene names, or that has a replica of the
//! close-up's Region. The other stores are *bystanders*. A *lost zone* has several stores, which
//! are stopped in all panels. It is *folded* if it is drawn as one card.

use sim::StoreId;
use sim::sorted::SortedSet;

use crate::EntityRef;
use crate::picture::PictureFocus;
use crate::picture::columns::PanelStores;
use crate::scene::{Scene, SceneSubject};
use crate::state::cluster_view::StoreView;

/// How far stores share cards. Each level includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SharingLevel {
    /// Lost zones are folded only in a comparison, and in the tour once PD has removed them.
    Minimal,
    /// Any lost zone is folded.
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

/// The facts about the stores of all panels that decide whether they may share a card.
pub(in crate::picture) struct CardSharing<'a> {
    pub(super) panels: &'a [PanelStores<'a>],
    pub(super) scene: &'a Scene,
    /// The stores of all panels, from left to right.
    pub(in crate::picture) stores: Vec<&'a StoreView>,
    /// Those of them that get a card.
    pub(super) on_cards: Vec<&'a StoreView>,
    /// Whether one of the clusters is large. No zone is then folded, because it is not drawn whole.
    pub(in crate::picture) is_large: bool,
    subjects: SortedSet<StoreId>,
    lost_zones: Vec<LostZone<'a>>,
}

struct LostZone<'a> {
    name: &'a str,
    /// The level from which a new arrangement folds it.
    folded_from: SharingLevel,
    /// Whether the user or the scene is looking at its very stores.
    is_pointed_at: bool,
}

impl<'a> CardSharing<'a> {
    /// If there are `participants`, no other store gets a card.
    pub(in crate::picture) fn new(
        panels: &'a [PanelStores<'a>],
        scene: &'a Scene,
        focus: &PictureFocus,
        participants: Option<&SortedSet<StoreId>>,
    ) -> Self {
        let stores = stores_of_all_panels(panels);
        let mut on_cards = stores.clone();
        on_cards.retain(|store| participants.is_none_or(|ids| ids.contains(&store.id)));
        let selected = focus.selected.and_then(EntityRef::store);

        let mut subjects = SortedSet::new();
        subjects.extend(scene.stores.iter().copied().chain(selected));
        subjects.extend(stores.iter().filter(|store| scene.uses_host(store)).map(|store| store.id));
        for panel in panels {
            let matrix = &panel.view.matrix;
            if let Some(row) = scene.region().and_then(|region| matrix.row(region)) {
                subjects.extend(row.occupied_cells.iter().map(|&index| matrix.stores[index].id));
            }
        }

        let is_large = panels.iter().any(|panel| panel.view.matrix.is_large());
        let lost_zones =
            if is_large { Vec::new() } else { lost_zones(&stores, panels, scene, selected) };
        CardSharing { panels, scene, stores, on_cards, is_large, subjects, lost_zones }
    }

    /// The states of a store in the panels whose clusters have it.
    pub(super) fn states_of(&self, id: StoreId) -> impl Iterator<Item = &'a StoreView> {
        self.panels.iter().filter_map(move |panel| panel.store(id))
    }

    /// The store's zone, if that is folded at `level`. The highest level ignores zones, and puts
    /// all stopped stores on one card.
    pub(super) fn folded_zone(&self, id: StoreId, level: SharingLevel) -> Option<&'a str> {
        if level == SharingLevel::Engines {
            return None;
        }
        let zone = self.lost_zone_of(id)?;
        (level >= zone.folded_from).then_some(zone.name)
    }

    /// Whether the store's zone, which is folded, may stay so: its stores are still stopped, and
    /// nobody needs to see them one by one.
    pub(super) fn may_stay_folded(&self, id: StoreId, level: SharingLevel) -> bool {
        self.lost_zone_of(id).is_some_and(|zone| !zone.is_pointed_at || level >= zone.folded_from)
    }

    fn lost_zone_of(&self, id: StoreId) -> Option<&LostZone<'a>> {
        let name = &self.states_of(id).next()?.zone;
        self.lost_zones.iter().find(|zone| zone.name == name)
    }

    /// Divides stores among as few cards as `level` allows, in their order.
    pub(super) fn group_stores(&self, ids: &[StoreId], level: SharingLevel) -> Vec<Vec<StoreId>> {
        let mut cards: Vec<Vec<StoreId>> = Vec::new();
        for &id in ids {
            match cards.iter_mut().find(|card| self.can_share_card(card[0], id, level)) {
                Some(card) => card.push(id),
                None => cards.push(vec![id]),
            }
        }
        cards
    }

    fn can_share_card(&self, first: StoreId, second: StoreId, level: SharingLevel) -> bool {
        // The card of a folded zone has all stores of that zone, and no others.
        let zones = [first, second].map(|id| self.folded_zone(id, level));
        if zones != [None, None] {
            return zones[0] == zones[1];
        }
        if self.scene.omitted.includes_stores(&[first])
            != self.scene.omitted.includes_stores(&[second])
        {
            return false;
        }
        self.panels.iter().all(|panel| match (panel.index_of(first), panel.index_of(second)) {
            (Some(first), Some(second)) => self.can_share_in_panel(panel, first, second, level),
            (first, second) => first.is_none() && second.is_none(),
        })
    }

    /// Whether two stores, given by their indexes in a panel, could share a card in that panel.
    fn can_share_in_panel(
        &self,
        panel: &PanelStores<'_>,
        first: usize,
        second: usize,
        level: SharingLevel,
    ) -> bool {
        let stores = &panel.view.matrix.stores;
        let (a, b) = (&stores[first], &stores[second]);
        // Running and stopped stores never share a card.
        if a.process != b.process {
            return false;
        }

        // Stores are alike if their cards would look the same, apart from the IDs.
        let badge_kinds =
            |index: usize| panel.faults[index].badges.iter().map(std::mem::discriminant);
        let is_alike = a.zone == b.zone
            && (a.engine, a.pd_status) == (b.engine, b.pd_status)
            && panel.faults[first].partition == panel.faults[second].partition
            && badge_kinds(first).eq(badge_kinds(second));
        let is_subject = [a.id, b.id].map(|id| self.subjects.contains(&id));
        let are_bystanders = is_subject == [false, false];
        let are_subjects = is_subject == [true, true];
        match level {
            SharingLevel::Minimal | SharingLevel::LostZones => false,
            SharingLevel::AlikeBystanders => are_bystanders && is_alike,
            SharingLevel::BystandersByZone => are_bystanders && a.zone == b.zone,
            SharingLevel::AllBystanders => are_bystanders,
            SharingLevel::AlikeSubjects => are_bystanders || are_subjects && is_alike,
            SharingLevel::Engines => a.is_stopped() || a.engine == b.engine,
        }
    }
}

/// Each store once, in the order of the first panel. A store that only a later panel has follows
/// its left neighbor there.
fn stores_of_all_panels<'a>(panels: &'a [PanelStores<'a>]) -> Vec<&'a StoreView> {
    let mut stores: Vec<&StoreView> = panels[0].view.matrix.stores.iter().collect();
    for (index, panel) in panels.iter().enumerate().skip(1) {
        let mut neighbor = None;
        for store in panel.view.matrix.stores.iter() {
            if panels[..index].iter().all(|earlier| earlier.store(store.id).is_none()) {
                let left = stores.iter().position(|known| Some(known.id) == neighbor);
                stores.insert(left.map_or(0, |left| left + 1), store);
            }
            neighbor = Some(store.id);
        }
    }
    stores
}

fn lost_zones<'a>(
    stores: &[&'a StoreView],
    panels: &[PanelStores<'_>],
    scene: &Scene,
    selected: Option<StoreId>,
) -> Vec<LostZone<'a>> {
    let is_stopped = |store: &&StoreView| {
        panels.iter().filter_map(|panel| panel.store(store.id)).all(StoreView::is_stopped)
    };
    let is_pointed_at = |store: &&StoreView| {
        selected == Some(store.id)
            || scene.subject == SceneSubject::States && scene.stores.contains(&store.id)
    };

    let mut lost_zones = Vec::new();
    for zone in stores.chunk_by(|a, b| a.zone == b.zone) {
        if zone.len() < 2 || zone[0].zone.is_empty() || !zone.iter().all(is_stopped) {
            continue;
        }
        let is_pointed_at = zone.iter().any(is_pointed_at);
        let folded_from = if is_pointed_at {
            SharingLevel::BystandersByZone
        } else if scene.has_sides(panels.len())
            || scene.is_tour && zone.iter().all(|store| store.is_gone())
        {
            // A comparison needs its width for what differs, and an act of the tour that begins
            // after the zone's removal is about the other stores.
            SharingLevel::Minimal
        } else if scene.region().is_some() {
            // A close-up shows each store going dark, as long as there is room.
            SharingLevel::BystandersByZone
        } else {
            SharingLevel::LostZones
        };
        lost_zones.push(LostZone { name: &zone[0].zone, folded_from, is_pointed_at });
    }
    lost_zones
}
