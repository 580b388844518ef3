//! Arranges the rows of all panels from top to bottom. A *block* is the rows under one table's
//! name. Heights are in *ems*, multiples of the font size.
//!
//! If there is room, each Region has a row of its own. Otherwise a row stands for a *placement*:
//! the cards that have a Region's members. Regions then move between the rows. If the Regions of a
//! placement come to differ, as during an election, the row shows those in the worst state, and the
//! others are counted as hidden. A row without Regions is *vacant*, and keeps its place.

use std::cmp::Reverse;

use sim::TableId;
use sim::sorted::{SortedMap, SortedSet, StableSort};

use crate::judgement::RegionHealth;
use crate::picture::groups::{RegionGroup, RegionGrouper, RowKey, join_across_tables};
use crate::picture::{PanelLayout, PictureFocus};
use crate::scene::{Scene, SceneSubject};

/// More rows than this are hard to read, however high the picture is.
const MAX_ROWS: usize = 20;

/// A cluster with no more Regions than this shows all of them.
const FEW_REGIONS: usize = 8;

/// The same in free play, where no row should disappear because the user has split a table.
const FEW_REGIONS_IN_FREE_PLAY: usize = 12;

/// The gap below each block.
const BLOCK_GAP: f64 = 0.25;

/// The heights that rows and blocks need.
#[derive(Clone, Copy)]
struct MinHeights {
    row: f64,
    block: f64,
}

/// A block of single Regions has room for its table's name and one line of status.
const FOR_REGIONS: MinHeights = MinHeights { row: 1.45, block: 2.3 };
const FOR_PLACEMENTS: MinHeights = MinHeights { row: 1.3, block: 0.0 };

/// When a layer opens and takes height, rows move this close together before any of them merge.
const SQUEEZED: MinHeights = MinHeights { row: 1.0, block: PanelLayout::LINE_HEIGHT };

/// The rows, and the choices for which they were arranged.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::picture) struct RowArrangement {
    blocks: Vec<Block>,
    mode: RowMode,
    /// Whether indexes and TiDB's own Regions get rows too, and not only the data of tables.
    includes_all: bool,
    choices: RowChoices,
    /// The `look` of the last step that had one.
    look: Option<Scene>,
    /// The height that the rows last had.
    height: f64,
    /// Whether these rows have just taken the place of others that no longer fitted.
    pub(in crate::picture) is_replacement: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RowMode {
    /// Each Region has a row.
    Regions,
    /// Each placement has a row.
    Placements,
    /// There are more placements than rows, so the rows go to those that were the most urgent when
    /// they were arranged. A hidden Region that breaks later is counted in red.
    UrgentPlacements,
}

/// The choices of the visitor and the scene that decide which Regions get rows.
#[derive(Clone, Debug, PartialEq, Eq)]
struct RowChoices {
    /// Only the whole cluster has rows, unless the scene is about address lookups.
    has_region_rows: bool,
    tables: Vec<String>,
    /// Whether the visitor has asked for all Regions.
    wants_all: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Block {
    /// Its tables. `None` stands for TiDB's own Regions. No table is in two blocks.
    tables: SortedSet<Option<TableId>>,
    /// Whether it collects the Regions that have no block of their own. Such a block is the last.
    is_shared: bool,
    rows: Vec<RowKey>,
}

/// The rows of all panels with their present Regions.
#[derive(Default)]
pub(in crate::picture) struct RowPlan<'a> {
    pub(in crate::picture) blocks: Vec<PlannedBlock<'a>>,
    /// The groups that are only counted.
    pub(in crate::picture) hidden: Vec<RegionGroup<'a>>,
}

pub(in crate::picture) struct PlannedBlock<'a> {
    pub(in crate::picture) tables: SortedSet<Option<TableId>>,
    /// The Regions of each row; `None` for a vacant row.
    pub(in crate::picture) rows: Vec<Option<RegionGroup<'a>>>,
}

impl RowArrangement {
    /// Whether these rows were arranged for the same distance and `look`. Free play has no `look`,
    /// so it keeps the rows of the last step.
    pub(in crate::picture) fn suits(&self, scene: &Scene, focus: &PictureFocus) -> bool {
        self.choices == RowChoices::new(scene, focus)
            && (focus.look.is_none() || focus.look == self.look)
    }

    /// Continues the `previous` rows, which have to suit the scene. If there are none, or they no
    /// longer fit into `height`, it arranges the most detailed rows that do. Returns the rows with
    /// the Regions that each has now.
    pub(in crate::picture) fn arrange<'a>(
        previous: Option<&RowArrangement>,
        grouper: &RegionGrouper<'a, '_>,
        scene: &Scene,
        focus: &PictureFocus,
        height: f64,
    ) -> (RowArrangement, RowPlan<'a>) {
        if let Some(previous) = previous {
            let mut rows = RowArrangement { height, is_replacement: false, ..previous.clone() };
            let plan = rows.fill(grouper);
            let still_fits = if rows.row_count() > previous.row_count() {
                blocks_fit(&rows.blocks, rows.mode.min_heights(), height)
            } else {
                height >= previous.height || blocks_fit(&rows.blocks, SQUEEZED, height)
            };
            if still_fits {
                return (rows, plan);
            }
        }

        let choices = RowChoices::new(scene, focus);
        let few = if scene.is_authored { FEW_REGIONS } else { FEW_REGIONS_IN_FREE_PLAY };
        let has_few = grouper.region_count() <= few && scene.subject == SceneSubject::default();
        let includes_all = choices.wants_all || has_few;
        let (mode, blocks) = if choices.has_region_rows {
            choose_blocks(grouper, scene, includes_all, height)
        } else {
            (RowMode::Placements, Vec::new())
        };
        let look = focus.look.clone();
        let is_replacement = previous.is_some();
        let mut rows =
            RowArrangement { blocks, mode, includes_all, choices, look, height, is_replacement };
        let plan = rows.fill(grouper);
        (rows, plan)
    }

    /// Whether all rows, and three lines of text for each table, fit into `height`.
    pub(in crate::picture) fn fits_in_full(&self, height: f64) -> bool {
        let min = MinHeights { block: 3.0 * PanelLayout::LINE_HEIGHT, ..FOR_REGIONS };
        blocks_fit(&self.blocks, min, height)
    }

    pub(super) fn has_row_per_region(&self) -> bool {
        self.mode == RowMode::Regions
    }

    fn row_count(&self) -> usize {
        self.blocks.iter().map(|block| block.rows.len()).sum()
    }

    /// Puts the Regions into their rows, and adds the rows and blocks that are missing.
    fn fill<'a>(&mut self, grouper: &RegionGrouper<'a, '_>) -> RowPlan<'a> {
        let groups = match self.mode {
            RowMode::Regions => grouper.single_regions(),
            RowMode::Placements | RowMode::UrgentPlacements => grouper.alike_regions(),
        };
        if !self.choices.has_region_rows {
            return RowPlan { blocks: Vec::new(), hidden: groups };
        }

        let has_named = groups.iter().any(|group| group.is_named);
        let includes_all = self.includes_all;
        let is_in_scope = |group: &RegionGroup| {
            includes_all || group.has_table_data && (group.is_named || !has_named)
        };
        for group in groups.iter().filter(|group| group.is_pinned || is_in_scope(group)) {
            self.add_table(group.table);
        }

        // Each group can only have a row in the block of its table.
        let mut plan = RowPlan::default();
        let mut candidates = vec![Vec::new(); self.blocks.len()];
        for group in groups {
            match self.blocks.iter().position(|block| block.tables.contains(&group.table)) {
                Some(block) => candidates[block].push(group),
                None => plan.hidden.push(group),
            }
        }

        for (block, mut candidates) in self.blocks.iter_mut().zip(candidates) {
            if self.mode != RowMode::Regions {
                candidates = join_across_tables(candidates);
            }
            let mut rows = block.take_groups(&mut candidates);
            for group in candidates {
                // A second row for one placement would come and go with each election.
                let lacks_row = self.choices.wants_all || !block.rows.contains(&group.key);
                if group.is_pinned || is_in_scope(&group) && lacks_row {
                    plan.hidden.extend(block.add_group(&mut rows, group, self.mode));
                    continue;
                }
                if let Some(shown) = rows.iter_mut().flatten().find(|row| row.key == group.key) {
                    shown.count_hidden_in_row(&group);
                }
                plan.hidden.push(group);
            }
            plan.blocks.push(PlannedBlock { tables: block.tables.clone(), rows });
        }
        plan
    }

    /// Gives a table a block, unless it has one. If tables already share the last block, it joins
    /// them.
    fn add_table(&mut self, table: Option<TableId>) {
        if self.blocks.iter().any(|block| block.tables.contains(&table)) {
            return;
        }
        if let Some(shared) = self.blocks.iter_mut().find(|block| block.is_shared)
            && (table.is_none() || shared.tables.iter().any(Option::is_some))
        {
            shared.tables.insert(table);
            return;
        }

        let mut block = Block { is_shared: table.is_none(), ..Block::default() };
        block.tables.insert(table);
        let comes_before =
            |other: &Block| block.is_shared || !other.is_shared && other.tables < block.tables;
        let position = self.blocks.partition_point(comes_before);
        self.blocks.insert(position, block);
    }
}

impl RowChoices {
    fn new(scene: &Scene, focus: &PictureFocus) -> RowChoices {
        RowChoices {
            has_region_rows: scene.has_region_rows(),
            tables: scene.tables().to_vec(),
            wants_all: focus.shows_all_regions,
        }
    }
}

impl RowMode {
    fn min_heights(self) -> MinHeights {
        match self {
            RowMode::Regions => FOR_REGIONS,
            RowMode::Placements | RowMode::UrgentPlacements => FOR_PLACEMENTS,
        }
    }
}

impl Block {
    /// Removes the worst of `candidates` that belongs into each row, and returns them by row.
    fn take_groups<'a>(
        &self,
        candidates: &mut Vec<RegionGroup<'a>>,
    ) -> Vec<Option<RegionGroup<'a>>> {
        let mut rows = Vec::new();
        for key in &self.rows {
            let matching = (0..candidates.len()).filter(|index| candidates[*index].key == *key);
            let worst = matching.min_by_key(|index| Reverse(candidates[*index].severity()));
            rows.push(worst.map(|index| candidates.remove(index)));
        }
        rows
    }

    /// Finds a row for a group that has none. `rows` has the present group of each row. Returns the
    /// group that is left without a row, if there is one.
    fn add_group<'a>(
        &mut self,
        rows: &mut Vec<Option<RegionGroup<'a>>>,
        group: RegionGroup<'a>,
        mode: RowMode,
    ) -> Option<RegionGroup<'a>> {
        let vacant = rows.iter().position(Option::is_none);
        let is_unpinned =
            |row: &Option<RegionGroup>| row.as_ref().is_some_and(|other| !other.is_pinned);
        let reused = match mode {
            // The row of a Region waits for that Region, which an earlier moment may still have.
            RowMode::Regions => None,
            RowMode::Placements => vacant,
            RowMode::UrgentPlacements if group.is_pinned => {
                vacant.or_else(|| rows.iter().rposition(is_unpinned))
            }
            RowMode::UrgentPlacements => vacant,
        };
        if let Some(index) = reused {
            self.rows[index] = group.key.clone();
            return rows[index].replace(group);
        }

        let index = match mode {
            // After a split, the new Region stands beside the old one.
            RowMode::Regions => {
                let is_above = |row: &Option<RegionGroup>| {
                    row.as_ref().is_some_and(|other| other.position < group.position)
                };
                rows.iter().rposition(is_above).map_or(0, |above| above + 1)
            }
            RowMode::Placements => rows.len(),
            RowMode::UrgentPlacements => return Some(group),
        };
        self.rows.insert(index, group.key.clone());
        rows.insert(index, Some(group));
        None
    }
}

/// Chooses the most detailed rows that fit into `height`.
fn choose_blocks(
    grouper: &RegionGrouper<'_, '_>,
    scene: &Scene,
    includes_all: bool,
    height: f64,
) -> (RowMode, Vec<Block>) {
    let keeps_unusual = grouper.region_count() <= MAX_ROWS
        && scene.subject == SceneSubject::default()
        && !scene.is_authored;
    let select = |groups| if includes_all { groups } else { important(groups, keeps_unusual) };

    // First choice: a row for each Region. `select` hides indexes and TiDB's own Regions, so this
    // is worth trying even if there are more Regions than `MAX_ROWS`.
    if grouper.region_count() <= 3 * MAX_ROWS {
        let blocks = blocks_by_table(&select(grouper.single_regions()), |_| true);
        if blocks_fit(&blocks, FOR_REGIONS, height) {
            return (RowMode::Regions, blocks);
        }
    }

    // Second choice: a row for each group, with fewer and fewer tables keeping their own block.
    let shown = select(grouper.alike_regions());
    let block_criteria: [fn(&RegionGroup) -> bool; 4] = [
        |_| true,
        |group| group.is_pinned || group.differs || group.health > RegionHealth::Healthy,
        |group| group.is_pinned || group.differs || group.health == RegionHealth::Broken,
        |group| group.is_pinned,
    ];
    for keeps_block in block_criteria {
        let blocks = blocks_by_table(&shown, keeps_block);
        if blocks_fit(&blocks, FOR_PLACEMENTS, height) {
            return (RowMode::Placements, blocks);
        }
    }

    // Last resort: one block with the most urgent groups.
    let mut block = shared_block(shown);
    let max_rows = ((height - BLOCK_GAP) / FOR_PLACEMENTS.row) as usize;
    block.rows.truncate(max_rows.clamp(1, MAX_ROWS));
    (RowMode::UrgentPlacements, vec![block])
}

/// Whether the blocks have few enough rows, and fit into `height`.
fn blocks_fit(blocks: &[Block], min: MinHeights, height: f64) -> bool {
    let row_count: usize = blocks.iter().map(|block| block.rows.len()).sum();
    let heights =
        blocks.iter().map(|block| (block.rows.len() as f64 * min.row).max(min.block) + BLOCK_GAP);
    row_count <= MAX_ROWS && heights.sum::<f64>() <= height
}

/// The groups that get a row. If the scene names tables, only those do. Indexes and TiDB's own
/// Regions get one only if they are in a worse state than all table data. Pinned groups always do.
fn important(mut groups: Vec<RegionGroup<'_>>, keeps_unusual: bool) -> Vec<RegionGroup<'_>> {
    let usual = if keeps_unusual { most_common_appearance(&groups) } else { None };
    let has_named = groups.iter().any(|group| group.is_named);
    let is_in_scene = |group: &RegionGroup| !has_named || group.is_named;
    let table_data = groups.iter().filter(|group| group.has_table_data && is_in_scene(group));
    let worst_table_data = table_data.map(|group| (group.health, group.differs)).max();
    groups.retain(|group| {
        // `None` is the smallest value, so without any table data every group counts as worse.
        let is_worse = Some((group.health, group.differs)) > worst_table_data;
        // In a small cluster, the narrator counts every replica that moves and every Region that
        // fails, so the picture must not hide the exceptions.
        let is_unusual = usual.is_some_and(|usual| {
            let is_healthier = worst_table_data.is_some_and(|(health, _)| group.health < health);
            group.appearance_id != usual || is_healthier
        });
        group.is_pinned || is_in_scene(group) && (group.has_table_data || is_worse || is_unusual)
    });
    groups
}

/// The `appearance_id` that the most Regions have.
fn most_common_appearance(groups: &[RegionGroup<'_>]) -> Option<usize> {
    let region_count = |id: &usize| {
        let alike = groups.iter().filter(|group| group.appearance_id == *id);
        alike.map(|group| group.regions[0].len()).sum::<usize>()
    };
    groups.iter().map(|group| group.appearance_id).max_by_key(region_count)
}

/// A block for each table with a group that satisfies `keeps_block`, and one for all other Regions.
fn blocks_by_table(
    groups: &[RegionGroup<'_>],
    keeps_block: fn(&RegionGroup) -> bool,
) -> Vec<Block> {
    let qualifying = groups.iter().filter(|group| keeps_block(group));
    let mut tables: SortedMap<TableId, Block> =
        qualifying.filter_map(|group| Some((group.table?, Block::default()))).collect();
    let mut others = Vec::new();
    for group in groups {
        if let Some(block) = group.table.and_then(|table| tables.get_mut(&table)) {
            block.tables.insert(group.table);
            block.rows.push(group.key.clone());
        } else {
            others.push(group.clone());
        }
    }

    let mut blocks: Vec<Block> = tables.into_values().collect();
    if !others.is_empty() {
        blocks.push(shared_block(others));
    }
    blocks
}

/// One block for the groups of several tables, with the most urgent first.
fn shared_block(groups: Vec<RegionGroup<'_>>) -> Block {
    let mut tables = SortedSet::new();
    tables.extend(groups.iter().map(|group| group.table));

    let mut joined = join_across_tables(groups);
    // Rows that are labeled with a Region's ID are easier to find in the order of their IDs.
    if joined.iter().all(|group| matches!(group.key, RowKey::Region(_))) {
        joined.stable_sort_by_key(|group| group.key.clone());
    }
    Block { tables, is_shared: true, rows: joined.into_iter().map(|group| group.key).collect() }
}
