//! Divides the Regions into *groups*, each of which could fill one row of a picture. This is done
//! once for all panels (one for each compared cluster), so that their rows line up. A group is
//! *pinned* if it must not be hidden: the user has selected one of its Regions, or the headline or
//! an exercise points at one.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::rc::Rc;

use sim::sorted::StableSort;
use sim::{RegionId, StoreId, TableId};

use super::PictureFocus;
use super::columns::{Card, PanelColumns};
use crate::judgement::{RegionHealth, ReplicaState, region_health};
use crate::scene::Scene;
use crate::state::cluster_view::RegionRow;
use crate::{ClusterView, EntityRef};

/// The identity of a row, which stays the same through failures and elections.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RowKey {
    Region(RegionId),
    Placement {
        /// For each member in each panel: the panel's index, and the first store of its card.
        members: Rc<[(usize, StoreId)]>,
        has_table_data: bool,
    },
}

/// Regions of one table that have the same replica states in the same columns, in every panel.
#[derive(Clone)]
pub(super) struct RegionGroup<'a> {
    /// The Regions, by panel. A panel's cluster may lack them.
    pub(super) regions: Vec<Vec<&'a RegionRow>>,
    /// The row that they belong into.
    pub(super) key: RowKey,
    /// The group's position in the order of tables and keys.
    pub(super) position: usize,
    /// The worst health in any panel.
    pub(super) health: RegionHealth,
    /// Whether they take no writes in some panel.
    has_outage: bool,
    /// Whether their replicas differ between the panels.
    pub(super) differs: bool,
    /// Equal for groups that look alike.
    pub(super) appearance_id: usize,
    pub(super) table: Option<TableId>,
    /// Whether they hold rows of a table, and not only indexes or TiDB's own data.
    pub(super) has_table_data: bool,
    pub(super) is_pinned: bool,
    /// Whether the scene names their table.
    pub(super) is_named: bool,
    /// By panel, the number of hidden Regions that belong into the same row and look different.
    pub(super) hidden_in_row: Vec<usize>,
}

impl RegionGroup<'_> {
    /// Notes that `other` belongs into this group's row, and is hidden.
    pub(super) fn count_hidden_in_row(&mut self, other: &RegionGroup<'_>) {
        self.hidden_in_row.resize(other.regions.len(), 0);
        for (count, regions) in self.hidden_in_row.iter_mut().zip(&other.regions) {
            *count += regions.len();
        }
    }

    /// A sort key: the greater it is, the worse the group's state.
    pub(super) fn severity(&self) -> (bool, bool, bool, RegionHealth) {
        (self.has_outage, self.health == RegionHealth::Broken, self.differs, self.health)
    }
}

/// A Region's appearance in one panel.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Appearance {
    /// The column and state of each replica.
    replicas: Vec<(usize, ReplicaState)>,
    health: RegionHealth,
    has_outage: bool,
}

/// The Regions of all panels, and all else that is needed to group them.
pub(super) struct RegionGrouper<'a, 'b> {
    /// For each Region, its row in each panel's cluster; `None` where the cluster lacks it.
    regions: Vec<Vec<Option<&'a RegionRow>>>,
    views: &'b [&'a ClusterView],
    cards: &'b [Card],
    columns: &'b [PanelColumns],
    scene: &'b Scene,
    focus: &'b PictureFocus,
}

impl<'a, 'b> RegionGrouper<'a, 'b> {
    /// Collects the Regions in the order of their first appearance. That of a close-up is left
    /// out.
    pub(super) fn new(
        views: &'b [&'a ClusterView],
        cards: &'b [Card],
        columns: &'b [PanelColumns],
        scene: &'b Scene,
        focus: &'b PictureFocus,
    ) -> Self {
        let mut indexes: BTreeMap<RegionId, usize> = BTreeMap::new();
        let mut regions = Vec::new();
        let is_shown = |region| scene.region() != Some(region);

        for (panel, view) in views.iter().enumerate() {
            for row in view.matrix.rows.iter().filter(|row| is_shown(row.region)) {
                let index = *indexes.entry(row.region).or_insert(regions.len());
                if index == regions.len() {
                    regions.push(vec![None; views.len()]);
                }
                regions[index][panel] = Some(&**row);
            }
        }
        RegionGrouper { regions, views, cards, columns, scene, focus }
    }

    pub(super) fn region_count(&self) -> usize {
        self.regions.len()
    }

    /// A group for each Region.
    pub(super) fn single_regions(&self) -> Vec<RegionGroup<'a>> {
        self.group_regions(true)
    }

    /// A group for the Regions of each table that look alike in every panel.
    pub(super) fn alike_regions(&self) -> Vec<RegionGroup<'a>> {
        self.group_regions(false)
    }

    fn group_regions(&self, one_per_region: bool) -> Vec<RegionGroup<'a>> {
        let panel_count = self.views.len();
        let mut known_appearances = BTreeMap::new();
        let mut group_indexes = BTreeMap::new();
        let mut groups: Vec<RegionGroup> = Vec::new();
        for rows in &self.regions {
            let Some(first) = rows.iter().flatten().next() else { continue };
            let appearance_in = |panel: usize| rows[panel].map(|row| self.appearance(row, panel));
            let appearances: Vec<Appearance> =
                (0..panel_count).map(|panel| appearance_in(panel).unwrap_or_default()).collect();

            // Compare the panels. A cluster that lacks the Region counts as having no replicas.
            let differs = appearances.iter().any(|other| other.replicas != appearances[0].replicas);
            let health =
                appearances.iter().map(|appearance| appearance.health).max().unwrap_or_default();
            let has_outage = appearances.iter().any(|appearance| appearance.has_outage);

            // Number the distinct appearances, so that groups can be joined across tables later.
            let next_id = known_appearances.len();
            let (appearance_id, members) = known_appearances
                .entry(appearances)
                .or_insert_with_key(|appearances| (next_id, self.member_cards(appearances)));

            // Join the group of this table and appearance, or begin it.
            let table = first.table_id;
            let has_table_data = table.is_some() && !first.is_index;
            let own_row_of = one_per_region.then_some(first.region);
            let identity = (table, has_table_data, *appearance_id, own_row_of);
            let position = *group_indexes.entry(identity).or_insert(groups.len());
            if position == groups.len() {
                groups.push(RegionGroup {
                    regions: vec![Vec::new(); panel_count],
                    key: match own_row_of {
                        Some(region) => RowKey::Region(region),
                        None => RowKey::Placement { members: members.clone(), has_table_data },
                    },
                    position,
                    health,
                    has_outage,
                    differs,
                    appearance_id: *appearance_id,
                    table,
                    has_table_data,
                    is_pinned: false,
                    is_named: self.scene.names_table(first.table.as_deref()),
                    hidden_in_row: Vec::new(),
                });
            }

            // Add the Region's row in each panel to the group.
            groups[position].is_pinned |= self.is_pinned(first.region);
            for (panel_regions, row) in groups[position].regions.iter_mut().zip(rows) {
                panel_regions.extend(row);
            }
        }
        groups
    }

    fn is_pinned(&self, region: RegionId) -> bool {
        let focus = self.focus;
        focus.selected.and_then(EntityRef::region) == Some(region)
            || focus.headline_region == Some(region)
            || focus.replicas_to_fix.iter().any(|(to_fix, _)| *to_fix == region)
    }

    /// A Region's replicas by column, and its health. Which voter leads is ignored.
    fn appearance(&self, row: &RegionRow, panel: usize) -> Appearance {
        let matrix = &self.views[panel].matrix;
        let column_of_store = &self.columns[panel].column_of_store;
        let mut replicas: Vec<(usize, ReplicaState)> = ReplicaState::all_in_row(row, matrix)
            .map(|(store_index, state)| (column_of_store[store_index], state.without_leader()))
            .collect();
        replicas.stable_sort();
        Appearance {
            replicas,
            health: region_health(row, matrix),
            has_outage: !matrix.accepts_writes(row),
        }
    }

    /// The cards on which a Region has members, as pairs of a panel's index and a card. A card can
    /// stand for several stores, and is identified by the first of them: unlike its column, that
    /// does not change when other cards come or go.
    fn member_cards(&self, appearance_by_panel: &[Appearance]) -> Rc<[(usize, StoreId)]> {
        let mut members = Vec::new();
        for (panel, appearance) in appearance_by_panel.iter().enumerate() {
            for (column, state) in &appearance.replicas {
                if let Some(card) = self.cards.get(*column)
                    && !state.is_stray()
                {
                    members.push((panel, card.stores[0]));
                }
            }
        }
        members.into()
    }
}

/// Joins the groups that look alike. The pinned ones come first, then the worst, then the largest.
pub(super) fn join_across_tables(groups: Vec<RegionGroup<'_>>) -> Vec<RegionGroup<'_>> {
    let mut joined: BTreeMap<(usize, RowKey), RegionGroup> = BTreeMap::new();
    for group in groups {
        let identity = (group.appearance_id, group.key.clone());
        let Some(target) = joined.get_mut(&identity) else {
            joined.insert(identity, group);
            continue;
        };
        target.is_pinned |= group.is_pinned;
        target.is_named |= group.is_named;
        for (regions, more_regions) in target.regions.iter_mut().zip(group.regions) {
            regions.extend(more_regions);
        }
    }

    let mut joined: Vec<RegionGroup> = joined.into_values().collect();
    joined.stable_sort_by_key(|group| {
        Reverse((group.is_pinned, group.severity(), group.regions[0].len()))
    });
    joined
}
