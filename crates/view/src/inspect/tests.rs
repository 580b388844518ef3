//! What the inspectors say of small clusters.

use sim::{RegionId, StoreId};
use tool_output::test_clusters;

use super::*;
use crate::Projector;

fn focus() -> InspectorFocus {
    InspectorFocus { region: Some(RegionId(20)), store: Some(StoreId(4)), table: Some(TableId(45)) }
}

/// Store 4 stopped an hour ago.
fn hour_later() -> Cluster {
    let mut cluster = test_clusters::learner_lost();
    cluster.advance(sim::Millis(sim::ids::HOUR));
    cluster
}

/// The cells of a row, as text; the label's block is looked for in all blocks.
fn printed(blocks: &[InspectorBlock], heading: &str, label: &str) -> String {
    let block = blocks.iter().find(|block| block.heading.starts_with(heading));
    let block = block.unwrap_or_else(|| panic!("no block {heading}"));
    let row = block.rows.iter().find(|row| row.label == label);
    let row = row.unwrap_or_else(|| panic!("no row {label} in {:?}", block.rows));
    let cells: Vec<String> =
        row.cells.iter().map(|cell| format!("{}{}", cell.tone.symbol(), cell.text)).collect();
    cells.join(" | ")
}

fn of(tab: Tab, cluster: &Cluster) -> Vec<InspectorBlock> {
    inspect(tab, cluster, &Projector::default().project(cluster), focus(), Lang::En)
}

#[test]
fn every_inspector_speaks_both_languages_and_no_row_is_there_twice() {
    for cluster in
        [test_clusters::healthy(), test_clusters::learner_lost(), test_clusters::tombstones()]
    {
        for tab in Tab::ALL {
            for lang in Lang::ALL {
                let blocks =
                    inspect(*tab, &cluster, &Projector::default().project(&cluster), focus(), lang);
                let shown = blocks.iter().filter(|block| block.fold.is_none());
                assert_eq!(shown.count(), blocks.len().min(1), "{tab:?} shows one table");
                assert_eq!(blocks.is_empty(), *tab == Tab::Story, "{tab:?}");
                for block in &blocks {
                    for (at, row) in block.rows.iter().enumerate() {
                        let cells = block.columns.len().max(1);
                        assert_eq!(
                            row.cells.len(),
                            cells,
                            "{tab:?} {} {}",
                            block.heading,
                            row.label
                        );
                        let before = &block.rows[..at];
                        let is_new = before.iter().all(|other| other.label != row.label);
                        assert!(is_new, "{tab:?}: {} twice in {}", row.label, block.heading);
                    }
                }
            }
        }
    }
}

#[test]
fn a_region_shows_raft_and_the_leaders_progress() {
    let blocks = of(Tab::Region, &test_clusters::healthy());
    assert_eq!(printed(&blocks, "Table and key range", "table"), "test.t");
    assert_eq!(printed(&blocks, "Table and key range", "leader"), "TiKV 1 · term 6");
    let leader = printed(&blocks, "Raft state", "TiKV 1");
    assert_eq!(leader, "Leader, hibernated | 6 | TiKV 1 | 6–6 | 6/6");
    assert_eq!(
        printed(&blocks, "Raft state", "TiFlash 4"),
        "Learner, hibernated | 6 | – | 6–6 | 6/6"
    );
    assert_eq!(printed(&blocks, "Each replica's progress", "TiFlash 4"), "6 | 7 | Replicate | ");
    assert_eq!(
        printed(&blocks, "Configuration", "voters"),
        "TiKV 1 (peer 21), TiKV 2 (peer 22), TiKV 3 (peer 23)"
    );
    assert_eq!(printed(&blocks, "Scheduling by PD", "rule table-45-r"), "✓1/1 · TiFlash 4");
}

#[test]
fn a_lost_learner_shows_wherever_it_is_missed() {
    let cluster = hour_later();
    let blocks = of(Tab::Region, &cluster);
    assert!(printed(&blocks, "Raft state", "TiFlash 4").starts_with("✗not running"));
    assert!(printed(&blocks, "Scheduling by PD", "down").starts_with("✗TiFlash 4"));
    assert!(printed(&blocks, "Scheduling by PD", "repair blocked · TiFlash 4").starts_with('✗'));
    let blocks = of(Tab::Store, &cluster);
    assert_eq!(printed(&blocks, "TiFlash 4", "Process"), "✗stopped");
    assert_eq!(printed(&blocks, "State in PD", "state"), "✗Down");
    assert_eq!(printed(&blocks, "Peers", "on disk, not running"), "1 · 20");
    let blocks = of(Tab::Pd, &cluster);
    assert!(printed(&blocks, "Blocked repairs", "Region 20 · TiFlash 4").starts_with("24 | ✗"));
    assert_eq!(printed(&blocks, "Placement rules", "default"), "3 voter · TiKV | ✓2/2");
    let blocks = of(Tab::Tables, &cluster);
    assert!(printed(&blocks, "TiFlash replicas by Region", "20").starts_with("✗4 (dead)"));
    let blocks = of(Tab::Invariants, &cluster);
    assert!(printed(&blocks, "Liveness", "No dead peers").starts_with("…not yet · Region 20"));
    assert!(printed(&blocks, "Safety", "Region epochs never decrease").starts_with("✓holds"));
}

#[test]
fn what_is_asked_about_a_row_is_answered_by_what_happened() {
    let cluster = hour_later();
    for tab in [Tab::Region, Tab::Store, Tab::Pd, Tab::Tables] {
        let rows: Vec<InspectorRow> =
            of(tab, &cluster).into_iter().flat_map(|block| block.rows).collect();
        let asked: Vec<Question> = rows
            .iter()
            .filter(|row| row.cells.iter().any(|cell| cell.tone == Tone::Bad))
            .filter_map(|row| row.why)
            .collect();
        assert!(!asked.is_empty(), "{tab:?} offers no question");
        for question in asked {
            assert!(question.answer(cluster.events()).is_some(), "{tab:?}: {question:?}");
        }
    }
}

#[test]
fn a_recovery_is_shown_stage_by_stage_with_each_stores_plan() {
    let blocks = of(Tab::Recovery, &test_clusters::tombstones());
    assert!(printed(&blocks, "Stages", "state").starts_with("…CollectReport"));
    assert_eq!(printed(&blocks, "Plans", "TiKV 1"), "report only | not sent");
    let shown = blocks.last().and_then(|block| block.tool_output.as_deref()).unwrap_or_default();
    assert!(shown.contains("Unsafe recovery enters collect report stage"), "{shown}");
    let blocks = of(Tab::Recovery, &test_clusters::healthy());
    assert!(printed(&blocks, "Stages", "state").starts_with("Idle"));
}

#[test]
fn a_connection_is_good_only_if_its_link_and_its_target_work() {
    for (fault, tone, text) in [
        ("cut 4 2", Tone::Good, "connected"),
        ("cut 4 1", Tone::Bad, "cut, not noticed yet"),
        ("pause store 1", Tone::Bad, "silent, not noticed yet"),
        ("drop 100% 1 <-> 4", Tone::Bad, "connected, drops messages"),
        ("delay 1 4 2s", Tone::Busy, "connected, slow"),
    ] {
        let mut cluster = test_clusters::healthy();
        let Ok(commands::Request::Command(command)) = commands::parse(fault) else {
            panic!("{fault}")
        };
        cluster.apply(&command).expect(fault);
        let row = printed(&of(Tab::Store, &cluster), "Address cache", "TiKV 1");
        assert!(row.ends_with(&format!("{}{text}", tone.symbol())), "{fault}: {row}");
    }
}
