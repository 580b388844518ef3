//! The Tables tab: the TiFlash replicas of all tables as TiDB shows them, and for one table its
//! replicas by Region and by store, its placement rule, and its `precheck`.

use sim::sorted::SortedMap;

use sim::region::{Key, PeerRole};
use sim::store::Engine;
use sim::tidb::Table;
use sim::{Cluster, RegionId, StoreId, TableId};
use text::text;
use tool_output::answer::Precheck;

use super::{
    InspectorBlock, Tone, comma_list, plain_cell, short_store_label, store_label, toned_cell,
};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;

/// A replica's progress is in basis points, so this is a progress of 1.
const FULL_PROGRESS_BP: u64 = 10_000;

/// The tab's blocks: the overview, then the details of the `focus` table or else of the first one.
pub(super) fn blocks(cluster: &Cluster, focus: Option<TableId>, lang: Lang) -> Vec<InspectorBlock> {
    let mut blocks = vec![overview_block(cluster, lang)];
    let table = cluster.tidb().tables().find(|table| focus == Some(table.id));
    let Some(table) = table.or_else(|| cluster.tidb().tables().next()) else { return blocks };

    let learners = learners_by_region(cluster, table);
    let replicas = lang.text("inspect-fold-replicas");
    blocks.push(regions_block(cluster, table, &learners, lang).folded(replicas));
    blocks.push(stores_block(cluster, table, &learners, lang).folded(replicas));
    let rule = lang.text("inspect-fold-rule");
    blocks.push(rule_block(cluster, table, lang).folded(rule));
    blocks.push(precheck_block(cluster, table, lang).folded(rule));
    blocks
}

/// The block that mirrors `information_schema.tiflash_replica`, with an extra column for the number
/// of Regions that lack a replica.
fn overview_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    // The zero-width space lets the long title wrap.
    let columns = ["replica_\u{200b}count", "available", "progress", lang.text("inspect-missing")];
    let mut block = InspectorBlock::with_columns("information_schema.tiflash_replica", &columns);
    for table in cluster.tidb().tables() {
        // A held replica count is a new one that waits for the table's health check to pass.
        let progress_bp = table.progress_bp;
        let is_ready = table.available
            && progress_bp >= FULL_PROGRESS_BP
            && table.held_replica_count.is_none();
        let wants_replicas = table.replica_count > 0 || table.held_replica_count.is_some();
        let tone = match (wants_replicas, is_ready) {
            (false, _) => Tone::Plain,
            (true, true) => Tone::Good,
            (true, false) => Tone::Bad,
        };

        let count = match table.held_replica_count {
            Some(held) => {
                format!("{} → {held} {}", table.replica_count, lang.text("inspect-held-back"))
            }
            None => table.replica_count.to_string(),
        };
        let progress = format_progress(progress_bp);
        let cells = vec![
            plain_cell(count),
            toned_cell(u8::from(table.available), tone),
            plain_cell(progress),
            plain_cell(table.missing_regions.len()),
        ];
        let row = block.add_row(&table.name, cells).link_to(EntityRef::Table(table.id));
        if tone == Tone::Bad {
            row.add_question(Question::Table(table.id));
        }
    }
    block
}

/// Formats a progress in basis points as a fraction with two decimals, rounded down: 9,999 is
/// `0.99`.
fn format_progress(progress_bp: u64) -> String {
    let hundredths = progress_bp % FULL_PROGRESS_BP / 100;
    format!("{}.{hundredths:02}", progress_bp / FULL_PROGRESS_BP)
}

/// A learner in a Region's configuration.
#[derive(PartialEq)]
struct ListedLearner {
    store: StoreId,
    /// Whether the learner will never answer.
    is_dead: bool,
}

type LearnersByRegion = SortedMap<RegionId, Vec<ListedLearner>>;

/// The learners of each Region that overlaps the table's rows.
fn learners_by_region(cluster: &Cluster, table: &Table) -> LearnersByRegion {
    // The rows reach from the table's record prefix to the next table's prefix.
    let (start, end) = Key::row_range(table.id);
    let mut by_region = SortedMap::new();
    for id in cluster.region_ids() {
        let Some(region) = cluster.newest_region(id) else { continue };
        // An empty end key means that the Region is unbounded.
        let overlaps = region.start < end && (region.end.is_empty() || start < region.end);
        if !overlaps {
            continue;
        }
        let learners = region.peers.iter().filter(|peer| peer.role == PeerRole::Learner);
        let learners = learners.map(|peer| ListedLearner {
            store: peer.store,
            is_dead: cluster.dead_reason(id, *peer).is_some(),
        });
        by_region.insert(id, learners.collect());
    }
    by_region
}

/// The block with a row for each of a table's Regions: the stores of its learners, and whether TiDB
/// counts it as lacking a TiFlash replica.
fn regions_block(
    cluster: &Cluster,
    table: &Table,
    by_region: &LearnersByRegion,
    lang: Lang,
) -> InspectorBlock {
    let heading = format!("{} · {}", lang.text("inspect-by-region"), table.name);
    let mut block = InspectorBlock::with_columns(heading, &[lang.text("inspect-on"), "TiDB"]);
    for (id, learners) in by_region {
        let first_dead = learners.iter().find(|learner| learner.is_dead);
        let stores = learners.iter().map(|ListedLearner { store, is_dead }| {
            let store = short_store_label(cluster, *store);
            if *is_dead { format!("{store} (dead)") } else { store }
        });
        let stores_tone = if first_dead.is_some() { Tone::Bad } else { Tone::Plain };

        let lacks_replica = table.missing_regions.contains(id);
        let in_tidb = if lacks_replica {
            toned_cell(lang.text("inspect-missing"), Tone::Bad)
        } else if table.replica_count > 0 {
            // A cell with the good tone shows a tick, so it needs no text.
            toned_cell("", Tone::Good)
        } else {
            plain_cell("–")
        };

        let cells = vec![toned_cell(comma_list(stores), stores_tone), in_tidb];
        let row = block.add_row(id.to_string(), cells).link_to(EntityRef::Region(*id));
        if let Some(dead) = first_dead {
            row.add_question(Question::Member(*id, dead.store));
        } else if lacks_replica {
            row.add_question(Question::Repair(*id));
        }
    }
    super::pd::with_note_if_empty(block.truncated(lang), lang)
}

/// The block with a row for each TiFlash store: how many of the table's Regions have a live learner
/// there, and how many a dead one.
fn stores_block(
    cluster: &Cluster,
    table: &Table,
    by_region: &LearnersByRegion,
    lang: Lang,
) -> InspectorBlock {
    let heading = format!("{} · {}", lang.text("inspect-by-store"), table.name);
    let mut block = InspectorBlock::new(heading);
    let tiflash_stores = cluster.stores().filter(|store| store.meta().engine == Engine::TiFlash);
    for id in tiflash_stores.map(|store| store.id()) {
        let regions_with = |learner: ListedLearner| {
            by_region.values().filter(|learners| learners.contains(&learner)).count()
        };
        let live = regions_with(ListedLearner { store: id, is_dead: false });
        let dead = regions_with(ListedLearner { store: id, is_dead: true });

        let share = format!("{live}/{}", by_region.len());
        let value = if dead == 0 {
            plain_cell(share)
        } else {
            let dead_peers = text!(lang, "headline-dead-peers", count = dead);
            toned_cell(format!("{share} · {dead_peers}"), Tone::Bad)
        };
        block.add_fact(store_label(cluster, id), value).link_to(EntityRef::Store(id));
    }
    super::pd::with_note_if_empty(block, lang)
}

/// The block with PD's placement rule for the table's TiFlash replicas.
fn rule_block(cluster: &Cluster, table: &Table, lang: Lang) -> InspectorBlock {
    let mut block = InspectorBlock::new(format!("{} · {}", lang.text("inspect-rule"), table.name));
    match cluster.pd().tiflash_rule(table.id) {
        Some(rule) => {
            let id = format!("{}/{}", rule.group.id, rule.id);
            block.add_fact("id", plain_cell(id)).add_question(Question::Rule(table.id));
            let requirement = format!("{} {}", rule.count, rule.role.name());
            block.add_fact(lang.text("inspect-wants"), plain_cell(requirement));
            block.add_fact("engine", plain_cell(rule.engine().name()));
            block.add_fact(lang.text("inspect-start-key"), plain_cell(&rule.start));
            block.add_fact(lang.text("inspect-end-key"), plain_cell(&rule.end));
        }
        None => block.note = Some(lang.text("inspect-no-rule").to_owned()),
    }
    block
}

/// The block with a numbered row for each reason against changing the table's replicas.
fn precheck_block(cluster: &Cluster, table: &Table, lang: Lang) -> InspectorBlock {
    let mut block = InspectorBlock::new(lang.text("inspect-precheck"));
    let precheck = Precheck::new(cluster, &table.name, lang).expect("the table exists");
    for finding in precheck.findings {
        let label = format!("{}", block.rows.len() + 1);
        let row = block.add_fact(label, toned_cell(finding.what, Tone::Bad));
        match (finding.region.map(RegionId), finding.store.map(StoreId)) {
            (Some(region), Some(store)) => row.link_to(EntityRef::Peer(region, store)),
            (Some(region), None) => row.link_to(EntityRef::Region(region)),
            (None, Some(store)) => row.link_to(EntityRef::Store(store)),
            (None, None) => row,
        };
    }
    super::pd::with_note_if_empty(block.truncated(lang), lang)
}
