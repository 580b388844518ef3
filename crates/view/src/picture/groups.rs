//! The choice of rows: which Regions get one, which share one, and which are only counted. It is
//! made once for all sides, so that they compare row by row.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use sim::sorted::Order;
use sim::{RegionId, TableId};

use super::columns::Columns;
use super::{Condition, Focus, Mark, condition};
use crate::scene::{Scene, Subject};
use crate::state::cluster_view::RegionRow;
use crate::{ClusterView, EntityRef};

/// More rows than this are hard to read, however high the picture is.
const MOST_ROWS: usize = 20;

/// A cluster with no more Regions than this shows all of them.
const FEW_REGIONS: usize = 8;

/// Regions of one table that have the same marks in the same columns, on every side.
#[derive(Clone)]
pub(super) struct Group<'a> {
    /// The Regions, by side. A side may lack them.
    pub(super) regions: Vec<Vec<&'a RegionRow>>,
    /// The worst condition on any side.
    pub(super) condition: Condition,
    pub(super) differs: bool,
    /// Equal for groups that look alike.
    look: usize,
    table: Option<TableId>,
    /// Whether they hold rows of a table, and not only indexes or TiDB's own data.
    has_rows: bool,
    /// Whether the visitor has selected one of them, or an exercise points at it.
    is_held: bool,
    is_named: bool,
}

impl Group<'_> {
    /// The group's claim to a row.
    fn urgency(&self) -> (bool, bool, bool, Condition) {
        (self.is_held, self.condition == Condition::Broken, self.differs, self.condition)
    }
}

/// The rows of all sides.
#[derive(Default)]
pub(super) struct Plan<'a> {
    /// The rows under each name.
    pub(super) blocks: Vec<Vec<Group<'a>>>,
    /// The groups that are only counted.
    pub(super) rest: Vec<Group<'a>>,
}

/// A Region's appearance on one side.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Look {
    marks: Vec<(usize, Mark)>,
    condition: Condition,
}

/// Groups the Regions no further than needed for a body that is `room` ems high.
pub(super) fn plan<'a>(
    views: &[&'a ClusterView],
    columns: &[Columns],
    scene: &Scene,
    focus: &Focus,
    room: f64,
) -> Plan<'a> {
    let regions = aligned(views, scene, focus);
    let grouped = |is_single| groups(&regions, views, columns, scene, focus, is_single);
    if scene.region().is_some() || scene.subject == Subject::Lookups {
        return Plan { blocks: Vec::new(), rest: grouped(false) };
    }
    let shows_all = focus.shows_all_regions || focus.only.is_some();
    let has_few = regions.len() <= FEW_REGIONS && scene.subject == Subject::default();
    let select = |groups| if shows_all || has_few { (groups, Vec::new()) } else { split(groups) };
    // A table needs room for its name and for one line of status, unless the rows are tight.
    let fits = |blocks: &[Vec<Group>], row: f64, least: f64| {
        let heights = blocks.iter().map(|rows| (rows.len() as f64 * row).max(least) + 0.25);
        blocks.iter().map(Vec::len).sum::<usize>() <= MOST_ROWS && heights.sum::<f64>() <= room
    };

    // A row for each Region.
    if regions.len() <= 3 * MOST_ROWS {
        let (shown, rest) = select(grouped(true));
        let blocks = by_table(&shown, |_| true);
        if fits(&blocks, 1.45, 2.3) {
            return Plan { blocks, rest };
        }
    }

    // A row for the Regions of a table that look alike. Then only troubled tables keep their names.
    let (shown, mut rest) = select(grouped(false));
    let keeps_name: [fn(&Group) -> bool; 4] = [
        |_| true,
        |it| it.is_held || it.differs || it.condition > Condition::Healthy,
        |it| it.is_held || it.differs || it.condition == Condition::Broken,
        |it| it.is_held,
    ];
    for keeps_name in keeps_name {
        let blocks = by_table(&shown, keeps_name);
        if fits(&blocks, 1.3, 0.0) {
            return Plan { blocks, rest };
        }
    }

    // The most urgent rows alone.
    let mut rows = across_tables(shown.iter());
    let most = (((room - 0.25) / 1.3) as usize).clamp(1, MOST_ROWS);
    rest.extend(rows.drain(most.min(rows.len())..));
    Plan { blocks: vec![rows], rest }
}

/// The groups that get rows, and those that recede. If the scene names tables, those get the rows.
/// Otherwise indexes and TiDB's own Regions get one only if they are worse off than every table.
fn split(groups: Vec<Group<'_>>) -> (Vec<Group<'_>>, Vec<Group<'_>>) {
    let has_named = groups.iter().any(|group| group.is_named);
    let is_meant = |group: &Group| !has_named || group.is_named;
    let with_rows = groups.iter().filter(|group| group.has_rows && is_meant(group));
    let worst = with_rows.map(|group| (group.condition, group.differs)).max();
    groups.into_iter().partition(|group| {
        let stands_out = Some((group.condition, group.differs)) > worst;
        group.is_held || is_meant(group) && (group.has_rows || stands_out)
    })
}

/// Each Region with its row on each side, in the order of the first side that has it. The Region of
/// a close view is not among them.
fn aligned<'a>(
    views: &[&'a ClusterView],
    scene: &Scene,
    focus: &Focus,
) -> Vec<Vec<Option<&'a RegionRow>>> {
    let mut places: BTreeMap<RegionId, usize> = BTreeMap::new();
    let mut regions = Vec::new();
    let is_shown = |region| {
        scene.region() != Some(region) && focus.only.as_ref().is_none_or(|it| it.contains(&region))
    };
    for (side, view) in views.iter().enumerate() {
        for row in view.matrix.rows.iter().filter(|row| is_shown(row.region)) {
            let at = *places.entry(row.region).or_insert(regions.len());
            if at == regions.len() {
                regions.push(vec![None; views.len()]);
            }
            regions[at][side] = Some(&**row);
        }
    }
    regions
}

fn groups<'a>(
    regions: &[Vec<Option<&'a RegionRow>>],
    views: &[&ClusterView],
    columns: &[Columns],
    scene: &Scene,
    focus: &Focus,
    is_single: bool,
) -> Vec<Group<'a>> {
    let (mut known_looks, mut places) = (BTreeMap::new(), BTreeMap::new());
    let mut groups: Vec<Group> = Vec::new();
    let selected = focus.selected.and_then(EntityRef::region);
    for rows in regions {
        let Some(first) = rows.iter().flatten().next() else { continue };
        let look_in = |at: usize| rows[at].map(|row| look(row, views[at], &columns[at]));
        let looks: Vec<Look> = (0..views.len()).map(|at| look_in(at).unwrap_or_default()).collect();
        let differs = looks.iter().any(|look| look.marks != looks[0].marks);
        let condition = looks.iter().map(|look| look.condition).max().unwrap_or_default();
        let (next, table) = (known_looks.len(), first.table_id);
        let has_rows = table.is_some() && !first.is_index;
        let look = *known_looks.entry((looks, is_single.then_some(first.region))).or_insert(next);
        let at = *places.entry((table, has_rows, look)).or_insert(groups.len());
        if at == groups.len() {
            groups.push(Group {
                regions: vec![Vec::new(); views.len()],
                condition,
                differs,
                look,
                table,
                has_rows,
                is_held: false,
                is_named: scene.names_table(first.table.as_deref()),
            });
        }
        let is_wanted = focus.wanted.iter().any(|(region, _)| *region == first.region);
        groups[at].is_held |= is_wanted || selected == Some(first.region);
        for (list, row) in groups[at].regions.iter_mut().zip(rows) {
            list.extend(row);
        }
    }
    groups
}

fn look(row: &RegionRow, view: &ClusterView, columns: &Columns) -> Look {
    let marks = Mark::all(row, &view.matrix);
    let mut marks: Vec<(usize, Mark)> =
        marks.map(|(lane, mark)| (columns.of_lane[lane], mark.without_leader())).collect();
    marks.order();
    Look { marks, condition: condition(row, &view.matrix) }
}

/// A block for each table that has a group which keeps its name, and one for all other Regions.
fn by_table<'a>(groups: &[Group<'a>], keeps_name: fn(&Group) -> bool) -> Vec<Vec<Group<'a>>> {
    let named = groups.iter().filter(|group| keeps_name(group));
    let mut tables: BTreeMap<TableId, Vec<Group>> =
        named.filter_map(|group| Some((group.table?, Vec::new()))).collect();
    let mut others = Vec::new();
    for group in groups {
        match group.table.and_then(|table| tables.get_mut(&table)) {
            Some(block) => block.push(group.clone()),
            None => others.push(group),
        }
    }
    let mut blocks: Vec<Vec<Group>> = tables.into_values().collect();
    if !others.is_empty() {
        blocks.push(across_tables(others.into_iter()));
    }
    blocks
}

/// Joins the groups that look alike. The most urgent come first, and of those the largest.
fn across_tables<'a: 'b, 'b>(groups: impl Iterator<Item = &'b Group<'a>>) -> Vec<Group<'a>> {
    let mut joined: BTreeMap<usize, Group> = BTreeMap::new();
    for group in groups {
        let join = |all: &mut Group<'a>| {
            all.is_held |= group.is_held;
            for (all, more) in all.regions.iter_mut().zip(&group.regions) {
                all.extend(more);
            }
        };
        joined.entry(group.look).and_modify(join).or_insert_with(|| group.clone());
    }
    let mut joined: Vec<Group> = joined.into_values().collect();
    joined.order_by_key(|group| Reverse((group.urgency(), group.regions[0].len())));
    joined
}
