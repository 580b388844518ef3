//! Which Regions share a row, and where the rows are. This is decided once for all clusters, so
//! that they compare row by row.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use sim::{RegionId, TableId};

use super::columns::Columns;
use super::mark::is_failing;
use super::{Band, Focus, Layout, Mark};
use crate::state::cluster_view::RegionRow;
use crate::{ClusterView, EntityRef};

/// More rows than this are hard to read, however high the picture is.
const MOST_ROWS: usize = 20;

/// Heights in ems: of the lowest and the highest row, and of the gap between two tables.
const LOWEST_ROW: f64 = 1.25;
const HIGHEST_ROW: f64 = 3.2;
const GAP: f64 = 0.35;

/// Regions of one table that have the same marks in the same columns, in every cluster.
#[derive(Clone)]
pub(super) struct Group<'a> {
    /// The Regions, by cluster. A cluster may lack them.
    pub(super) regions: Vec<Vec<&'a RegionRow>>,
    pub(super) differs: bool,
    pub(super) band: Band,
    /// Equal for groups that look alike.
    look: usize,
    table: Option<TableId>,
    urgency: Urgency,
}

/// The claim of a group to a row, the weakest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Urgency {
    Healthy,
    Degraded,
    Differs,
    Failing,
    Named,
}

/// The rows under one name.
pub(super) struct PlannedBlock<'a> {
    pub(super) groups: Vec<Group<'a>>,
    pub(super) band: Band,
}

/// All rows.
pub(super) struct Plan<'a> {
    pub(super) blocks: Vec<PlannedBlock<'a>>,
    /// The groups without a row, and the line that counts them.
    pub(super) rest: PlannedBlock<'a>,
}

/// What a Region looks like in one cluster.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Look {
    marks: Vec<(usize, Mark)>,
    is_failing: bool,
    is_short: bool,
}

/// Groups the Regions no further than needed for the layout.
pub(super) fn plan<'a>(
    views: &[&'a ClusterView],
    columns: &[Columns],
    focus: &Focus,
    layout: &Layout,
) -> Plan<'a> {
    let room = layout.rows.height / layout.em;
    let fits = |blocks: &Vec<Vec<Group>>| {
        let rows: usize = blocks.iter().map(Vec::len).sum();
        rows <= MOST_ROWS && rows as f64 * LOWEST_ROW + blocks.len() as f64 * GAP <= room
    };
    let regions = aligned(views, focus);
    let grouped = |is_single| groups(&regions, views, columns, focus, is_single);
    let single = (regions.len() <= MOST_ROWS).then(|| by_table(&grouped(true), Urgency::Healthy));
    if let Some(blocks) = single.filter(fits) {
        return place(blocks, Vec::new(), layout);
    }
    let mut groups = grouped(false);
    // A few groups stay in the order of their keys, so that rows keep their places in a story.
    if 3 * MOST_ROWS < regions.len() {
        groups.sort_by_key(|group| Reverse(group.urgency));
    }
    let levels =
        [Urgency::Healthy, Urgency::Degraded, Urgency::Differs, Urgency::Failing, Urgency::Named];
    if let Some(blocks) = levels.into_iter().map(|least| by_table(&groups, least)).find(fits) {
        return place(blocks, Vec::new(), layout);
    }
    for least in [Urgency::Failing, Urgency::Named] {
        // The urgent rows keep the names of their tables, even if the others are only counted.
        let (urgent, rest): (Vec<_>, Vec<_>) =
            groups.iter().cloned().partition(|group| least <= group.urgency);
        let blocks = by_table(&urgent, Urgency::Healthy);
        let rows = urgent.len() + 1;
        let is_low = room < 8.0 * LOWEST_ROW;
        if is_low && 1 < rows && rows as f64 * LOWEST_ROW + blocks.len() as f64 * GAP <= room {
            return place(blocks, rest, layout);
        }
    }
    let mut shown = across_tables(groups.iter());
    let most = (((room - GAP) / LOWEST_ROW) as usize).clamp(1, MOST_ROWS);
    let rest = if shown.len() <= most { Vec::new() } else { shown.split_off(most - 1) };
    place(Vec::from_iter((!shown.is_empty()).then_some(shown)), rest, layout)
}

/// Each Region with its row in each cluster, in the order of the first cluster that has it.
fn aligned<'a>(views: &[&'a ClusterView], focus: &Focus) -> Vec<Vec<Option<&'a RegionRow>>> {
    let mut places: BTreeMap<RegionId, usize> = BTreeMap::new();
    let mut regions = Vec::new();
    let is_shown = |region| {
        focus.open != Some(region) && focus.only.as_ref().is_none_or(|only| only.contains(&region))
    };
    for (cluster, view) in views.iter().enumerate() {
        for row in view.matrix.rows.iter().filter(|row| is_shown(row.region)) {
            let at = *places.entry(row.region).or_insert(regions.len());
            if at == regions.len() {
                regions.push(vec![None; views.len()]);
            }
            regions[at][cluster] = Some(&**row);
        }
    }
    regions
}

fn groups<'a>(
    regions: &[Vec<Option<&'a RegionRow>>],
    views: &[&ClusterView],
    columns: &[Columns],
    focus: &Focus,
    is_single: bool,
) -> Vec<Group<'a>> {
    let (mut known_looks, mut places) = (BTreeMap::new(), BTreeMap::new());
    let mut groups: Vec<Group> = Vec::new();
    for rows in regions {
        let Some(first) = rows.iter().flatten().next() else { continue };
        let look_in = |at: usize| rows[at].map(|row| look(row, views[at], &columns[at]));
        let looks: Vec<Look> = (0..views.len()).map(|at| look_in(at).unwrap_or_default()).collect();
        let differs = looks.iter().any(|look| look.marks != looks[0].marks);
        let is_selected = focus.selected.and_then(EntityRef::region) == Some(first.region);
        let urgency = match is_selected || focus.names_table(first.table.as_deref()) {
            true => Urgency::Named,
            false => urgency(&looks, differs),
        };
        let (next, table) = (known_looks.len(), first.table_id);
        let look = *known_looks.entry((looks, is_single.then_some(first.region))).or_insert(next);
        let at = *places.entry((table, look)).or_insert(groups.len());
        if at == groups.len() {
            let (regions, band) = (vec![Vec::new(); views.len()], Band::default());
            groups.push(Group { regions, differs, band, look, table, urgency });
        }
        groups[at].urgency = groups[at].urgency.max(urgency);
        groups[at].regions.iter_mut().zip(rows).for_each(|(list, row)| list.extend(row));
    }
    groups
}

fn look(row: &RegionRow, view: &ClusterView, columns: &Columns) -> Look {
    let marks = Mark::all(row).map(|(lane, mark)| (columns.of_lane[lane], mark.without_leader()));
    let mut marks: Vec<(usize, Mark)> = marks.collect();
    marks.sort_unstable();
    Look { marks, is_failing: is_failing(row, &view.matrix), is_short: row.short }
}

fn urgency(looks: &[Look], differs: bool) -> Urgency {
    let is_degraded = |look: &Look| look.is_short || look.marks.iter().any(|(_, m)| m.is_silent());
    if looks.iter().any(|look| look.is_failing) {
        Urgency::Failing
    } else if differs {
        Urgency::Differs
    } else if looks.iter().any(is_degraded) {
        Urgency::Degraded
    } else {
        Urgency::Healthy
    }
}

/// A block for each table with at least this urgency, and one for all other Regions.
fn by_table<'a>(groups: &[Group<'a>], least: Urgency) -> Vec<Vec<Group<'a>>> {
    let mut blocks: BTreeMap<Option<TableId>, Vec<Group>> = BTreeMap::new();
    let urgent = groups.iter().filter(|group| least <= group.urgency && group.table.is_some());
    blocks.extend(urgent.map(|group| (group.table, Vec::new())));
    let mut others = Vec::new();
    for group in groups {
        match blocks.get_mut(&group.table) {
            Some(block) => block.push(group.clone()),
            None => others.push(group),
        }
    }
    let others = match least {
        Urgency::Healthy => others.into_iter().cloned().collect(),
        Urgency::Degraded | Urgency::Differs | Urgency::Failing | Urgency::Named => {
            across_tables(others.into_iter())
        }
    };
    blocks.into_values().chain((!others.is_empty()).then_some(others)).collect()
}

/// Joins the groups that look alike. The most urgent come first, and of those the largest.
fn across_tables<'a: 'b, 'b>(groups: impl Iterator<Item = &'b Group<'a>>) -> Vec<Group<'a>> {
    let mut joined: BTreeMap<usize, Group> = BTreeMap::new();
    for group in groups {
        let join = |all: &mut Group<'a>| {
            all.urgency = all.urgency.max(group.urgency);
            all.regions.iter_mut().zip(&group.regions).for_each(|(all, more)| all.extend(more));
        };
        joined.entry(group.look).and_modify(join).or_insert_with(|| group.clone());
    }
    let mut joined: Vec<Group> = joined.into_values().collect();
    joined.sort_by_key(|group| Reverse((group.urgency, group.regions[0].len())));
    joined
}

/// Shares out the height. Tables first get room for their status, then the rows grow.
fn place<'a>(blocks: Vec<Vec<Group<'a>>>, rest: Vec<Group<'a>>, layout: &Layout) -> Plan<'a> {
    let em = layout.em;
    let rest_height = if rest.is_empty() { 0.0 } else { LOWEST_ROW * em };
    let room = (layout.rows.height - rest_height) / em;
    let height = |block: &[Group], row: f64, lines: f64| {
        let has_table = block.iter().any(|group| group.table.is_some());
        (block.len() as f64 * row).max(if has_table { lines * Layout::LINE } else { 0.0 })
    };
    let total = |row, lines| blocks.iter().map(|b| height(b, row, lines) + GAP).sum::<f64>();
    let lines = [3.0, 2.0].into_iter().find(|lines| total(LOWEST_ROW, *lines) <= room);
    let (mut row, lines) = (LOWEST_ROW, lines.unwrap_or(1.0));
    // Higher rows get wider gaps, too.
    let gaps = |row: f64| blocks.len() as f64 * 0.5 * (row - LOWEST_ROW);
    while row < HIGHEST_ROW && total(row + 0.05, lines) + gaps(row + 0.05) <= room {
        row += 0.05;
    }
    let gap = (GAP + (room - total(row, lines)) / blocks.len().max(1) as f64) * em;
    let mut top = layout.rows.top + gap / 2.0;
    let placed = blocks.into_iter().map(|mut groups| {
        let band = Band { top, height: height(&groups, row, lines) * em };
        let first = band.middle() - groups.len() as f64 * row * em / 2.0;
        for (at, group) in groups.iter_mut().enumerate() {
            group.band = Band { top: first + at as f64 * row * em, height: row * em };
        }
        top = band.bottom() + gap;
        PlannedBlock { groups, band }
    });
    let band = Band { top: layout.rows.bottom() - rest_height, height: rest_height };
    Plan { blocks: placed.collect(), rest: PlannedBlock { groups: rest, band } }
}
