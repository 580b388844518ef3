//! Chooses the rows of a picture: which Regions get a row, which share one as a *group*, and which
//! are hidden and only counted. The choice is made once for all panels (one for each compared
//! cluster), so that their rows line up. A *block* is the rows under one table's name. Heights are
//! in *ems*, multiples of the font size. A group is *pinned* if the user has selected one of its
//! Regions, or an exercise points at one.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use sim::sorted::StableSort;
use sim::{RegionId, TableId};

use super::columns::PanelColumns;
use super::{PictureFocus, RegionHealth, ReplicaState, region_health};
use crate::scene::{Scene, SceneSubject};
use crate::state::cluster_view::RegionRow;
use crate::{ClusterView, EntityRef};

/// More rows than this are hard to read, however high the picture is.
const MAX_ROWS: usize = 20;

/// A cluster with no more Regions than this shows all of them.
const FEW_REGIONS: usize = 8;

/// The same in free play, where no row should disappear because the user has split a table.
const FEW_REGIONS_IN_FREE_PLAY: usize = 12;

/// The height of a row that shows one Region, and of one that shows a group.
const REGION_ROW_HEIGHT: f64 = 1.45;
const GROUP_ROW_HEIGHT: f64 = 1.3;

/// The height that a table needs for its name and one line of status.
const TABLE_LABEL_HEIGHT: f64 = 2.3;

/// The gap below each block.
const BLOCK_GAP: f64 = 0.25;

/// Regions of one table that have the same replica states in the same columns, in every panel.
#[derive(Clone)]
pub(super) struct RegionGroup<'a> {
    /// The Regions, by panel. A panel's cluster may lack them.
    pub(super) regions: Vec<Vec<&'a RegionRow>>,
    /// The worst health in any panel.
    pub(super) health: RegionHealth,
    /// Whether their replicas differ between the panels.
    pub(super) differs: bool,
    /// Equal for groups that look alike.
    appearance_id: usize,
    /// The ID of its only Region, if that must not share a row.
    own_row_of: Option<RegionId>,
    table: Option<TableId>,
    /// Whether they hold rows of a table, and not only indexes or TiDB's own data.
    has_table_data: bool,
    /// Whether the user has selected one of them, or an exercise points at it.
    is_pinned: bool,
    /// Whether the scene names their table.
    is_named: bool,
}

impl RegionGroup<'_> {
    /// A sort key: the greater it is, the more the group deserves a row.
    fn urgency(&self) -> (bool, bool, bool, RegionHealth) {
        (self.is_pinned, self.health == RegionHealth::Broken, self.differs, self.health)
    }
}

/// The rows of all panels.
#[derive(Default)]
pub(super) struct RowPlan<'a> {
    /// The rows of each block.
    pub(super) blocks: Vec<Vec<RegionGroup<'a>>>,
    /// The groups that are only counted.
    pub(super) hidden: Vec<RegionGroup<'a>>,
}

/// A Region's appearance in one panel.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Appearance {
    /// The column and state of each replica.
    replicas: Vec<(usize, ReplicaState)>,
    health: RegionHealth,
}

/// Chooses the most detailed rows that fit into `height` ems.
pub(super) fn plan_rows<'a>(
    views: &[&'a ClusterView],
    columns: &[PanelColumns],
    scene: &Scene,
    focus: &PictureFocus,
    height: f64,
) -> RowPlan<'a> {
    let regions = align_regions(views, scene, focus);
    let grouped =
        |one_per_region| group_regions(&regions, views, columns, scene, focus, one_per_region);
    let single_regions = || grouped(true);
    let alike_regions = || grouped(false);
    // A close-up and a scene about address lookups have no rows, and only count the Regions.
    if scene.region().is_some() || scene.subject == SceneSubject::Lookups {
        return RowPlan { blocks: Vec::new(), hidden: alike_regions() };
    }

    // Hide the less important groups, unless the user wants them all or there are only a few.
    let shows_all = focus.shows_all_regions || focus.filtered_regions.is_some();
    let is_default_subject = scene.subject == SceneSubject::default();
    let few = if scene.is_authored { FEW_REGIONS } else { FEW_REGIONS_IN_FREE_PLAY };
    let has_few = regions.len() <= few && is_default_subject;
    let keeps_unusual = regions.len() <= MAX_ROWS && is_default_subject && !scene.is_authored;
    let select = |groups| {
        if shows_all || has_few {
            (groups, Vec::new())
        } else {
            split_shown_and_hidden(groups, keeps_unusual)
        }
    };

    // First choice: a row for each Region. `select` hides indexes and TiDB's own Regions, so this
    // is worth trying even if there are more Regions than `MAX_ROWS`.
    if regions.len() <= 3 * MAX_ROWS {
        let (shown, hidden) = select(single_regions());
        let blocks = blocks_by_table(&shown, |_| true);
        if blocks_fit(&blocks, REGION_ROW_HEIGHT, TABLE_LABEL_HEIGHT, height) {
            return RowPlan { blocks, hidden };
        }
    }

    // Second choice: a row for each group, with fewer and fewer tables keeping their own block.
    let (shown, mut hidden) = select(alike_regions());
    let block_criteria: [fn(&RegionGroup) -> bool; 4] = [
        |_| true,
        |group| group.is_pinned || group.differs || group.health > RegionHealth::Healthy,
        |group| group.is_pinned || group.differs || group.health == RegionHealth::Broken,
        |group| group.is_pinned,
    ];
    for keeps_block in block_criteria {
        let blocks = blocks_by_table(&shown, keeps_block);
        let min_block_height = 0.0;
        if blocks_fit(&blocks, GROUP_ROW_HEIGHT, min_block_height, height) {
            return RowPlan { blocks, hidden };
        }
    }

    // Last resort: one block with the most urgent groups.
    let mut rows = join_across_tables(shown.iter());
    let max_rows = (((height - BLOCK_GAP) / GROUP_ROW_HEIGHT) as usize).clamp(1, MAX_ROWS);
    hidden.extend(rows.drain(max_rows.min(rows.len())..));
    RowPlan { blocks: vec![rows], hidden }
}

/// Whether the blocks have few enough rows, and fit into `height`.
fn blocks_fit(
    blocks: &[Vec<RegionGroup>],
    row_height: f64,
    min_block_height: f64,
    height: f64,
) -> bool {
    let row_count: usize = blocks.iter().map(Vec::len).sum();
    let heights = blocks
        .iter()
        .map(|rows| (rows.len() as f64 * row_height).max(min_block_height) + BLOCK_GAP);
    row_count <= MAX_ROWS && heights.sum::<f64>() <= height
}

/// Splits the groups into those that get a row, and those that are hidden. If the scene names
/// tables, only those get rows. Indexes and TiDB's own Regions get one only if they are in a worse
/// state than all table data. Pinned groups always get one.
fn split_shown_and_hidden(
    groups: Vec<RegionGroup<'_>>,
    keeps_unusual: bool,
) -> (Vec<RegionGroup<'_>>, Vec<RegionGroup<'_>>) {
    let usual = if keeps_unusual { most_common_appearance(&groups) } else { None };
    let has_named = groups.iter().any(|group| group.is_named);
    let is_in_scene = |group: &RegionGroup| !has_named || group.is_named;
    let table_data = groups.iter().filter(|group| group.has_table_data && is_in_scene(group));
    let worst_table_data = table_data.map(|group| (group.health, group.differs)).max();
    groups.into_iter().partition(|group| {
        // `None` is the smallest value, so without any table data every group counts as worse.
        let is_worse = Some((group.health, group.differs)) > worst_table_data;
        // In a small cluster, the narrator counts every replica that moves and every Region that
        // fails, so the picture must not hide the exceptions.
        let is_unusual = usual.is_some_and(|usual| {
            let is_healthier = worst_table_data.is_some_and(|(health, _)| group.health < health);
            group.appearance_id != usual || is_healthier
        });
        group.is_pinned || is_in_scene(group) && (group.has_table_data || is_worse || is_unusual)
    })
}

/// The `appearance_id` that the most Regions have.
fn most_common_appearance(groups: &[RegionGroup<'_>]) -> Option<usize> {
    let region_count = |id: &usize| {
        let alike = groups.iter().filter(|group| group.appearance_id == *id);
        alike.map(|group| group.regions[0].len()).sum::<usize>()
    };
    groups.iter().map(|group| group.appearance_id).max_by_key(region_count)
}

/// For each Region, its row in each panel's cluster; `None` where the cluster lacks it. Regions are
/// in the order of their first appearance. Filtered Regions and that of a close-up are left out.
fn align_regions<'a>(
    views: &[&'a ClusterView],
    scene: &Scene,
    focus: &PictureFocus,
) -> Vec<Vec<Option<&'a RegionRow>>> {
    let mut indexes: BTreeMap<RegionId, usize> = BTreeMap::new();
    let mut regions = Vec::new();
    let is_shown = |region| {
        scene.region() != Some(region)
            && focus.filtered_regions.as_ref().is_none_or(|matches| matches.contains(&region))
    };

    for (panel, view) in views.iter().enumerate() {
        for row in view.matrix.rows.iter().filter(|row| is_shown(row.region)) {
            let index = *indexes.entry(row.region).or_insert(regions.len());
            if index == regions.len() {
                regions.push(vec![None; views.len()]);
            }
            regions[index][panel] = Some(&**row);
        }
    }
    regions
}

/// Groups the Regions of a table that look alike in every panel. `regions` has each Region's row in
/// each panel. With `one_per_region`, every Region is a group of its own.
fn group_regions<'a>(
    regions: &[Vec<Option<&'a RegionRow>>],
    views: &[&ClusterView],
    columns: &[PanelColumns],
    scene: &Scene,
    focus: &PictureFocus,
    one_per_region: bool,
) -> Vec<RegionGroup<'a>> {
    let mut appearance_ids = BTreeMap::new();
    let mut group_indexes = BTreeMap::new();
    let mut groups: Vec<RegionGroup> = Vec::new();
    let selected = focus.selected.and_then(EntityRef::region);
    for rows in regions {
        let Some(first) = rows.iter().flatten().next() else { continue };
        let appearance_in =
            |panel: usize| rows[panel].map(|row| appearance(row, views[panel], &columns[panel]));
        let appearances: Vec<Appearance> =
            (0..views.len()).map(|panel| appearance_in(panel).unwrap_or_default()).collect();

        // Compare the panels. A cluster that lacks the Region counts as having no replicas of it.
        let differs = appearances.iter().any(|other| other.replicas != appearances[0].replicas);
        let health =
            appearances.iter().map(|appearance| appearance.health).max().unwrap_or_default();

        // Number the distinct appearances, so that groups can be joined across tables later.
        let next_id = appearance_ids.len();
        let appearance_id = *appearance_ids.entry(appearances).or_insert(next_id);
        let own_row_of = one_per_region.then_some(first.region);

        // Join the group of this table and appearance, or begin it.
        let table = first.table_id;
        let has_table_data = table.is_some() && !first.is_index;
        let key = (table, has_table_data, appearance_id, own_row_of);
        let index = *group_indexes.entry(key).or_insert(groups.len());
        if index == groups.len() {
            groups.push(RegionGroup {
                regions: vec![Vec::new(); views.len()],
                health,
                differs,
                appearance_id,
                own_row_of,
                table,
                has_table_data,
                is_pinned: false,
                is_named: scene.names_table(first.table.as_deref()),
            });
        }

        // Add the Region's row in each panel to the group.
        let needs_fix = focus.replicas_to_fix.iter().any(|(region, _)| *region == first.region);
        groups[index].is_pinned |= needs_fix || selected == Some(first.region);
        for (panel_regions, row) in groups[index].regions.iter_mut().zip(rows) {
            panel_regions.extend(row);
        }
    }
    groups
}

/// A Region's replicas by column, and its health. Which voter leads is ignored.
fn appearance(row: &RegionRow, view: &ClusterView, columns: &PanelColumns) -> Appearance {
    let mut replicas: Vec<(usize, ReplicaState)> = ReplicaState::all_in_row(row, &view.matrix)
        .map(|(store_index, state)| (columns.column_of_store[store_index], state.without_leader()))
        .collect();
    replicas.stable_sort();
    Appearance { replicas, health: region_health(row, &view.matrix) }
}

/// A block for each table with a group that satisfies `keeps_block`, and one for all other Regions.
fn blocks_by_table<'a>(
    groups: &[RegionGroup<'a>],
    keeps_block: fn(&RegionGroup) -> bool,
) -> Vec<Vec<RegionGroup<'a>>> {
    let qualifying = groups.iter().filter(|group| keeps_block(group));
    let mut tables: BTreeMap<TableId, Vec<RegionGroup>> =
        qualifying.filter_map(|group| Some((group.table?, Vec::new()))).collect();
    let mut others = Vec::new();
    for group in groups {
        match group.table.and_then(|table| tables.get_mut(&table)) {
            Some(block) => block.push(group.clone()),
            None => others.push(group),
        }
    }

    let mut blocks: Vec<Vec<RegionGroup>> = tables.into_values().collect();
    if !others.is_empty() {
        let mut block = join_across_tables(others.into_iter());
        // Rows with a Region's ID keep their order, or they would swap places at each failure.
        if block.iter().all(|group| group.regions[0].len() == 1) {
            block.stable_sort_by_key(|group| group.regions[0][0].region);
        }
        blocks.push(block);
    }
    blocks
}

/// Joins the groups that look alike. The most urgent come first, and of those the largest.
fn join_across_tables<'a: 'b, 'b>(
    groups: impl Iterator<Item = &'b RegionGroup<'a>>,
) -> Vec<RegionGroup<'a>> {
    let mut joined: BTreeMap<(usize, Option<RegionId>), RegionGroup> = BTreeMap::new();
    for group in groups {
        let join = |target: &mut RegionGroup<'a>| {
            target.is_pinned |= group.is_pinned;
            for (regions, more_regions) in target.regions.iter_mut().zip(&group.regions) {
                regions.extend(more_regions);
            }
        };
        joined
            .entry((group.appearance_id, group.own_row_of))
            .and_modify(join)
            .or_insert_with(|| group.clone());
    }

    let mut joined: Vec<RegionGroup> = joined.into_values().collect();
    joined.stable_sort_by_key(|group| Reverse((group.urgency(), group.regions[0].len())));
    joined
}
