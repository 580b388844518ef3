//! What the page says of clients' requests; what becomes of these is in `scripts/clients`.

use sim::ids::SECOND;
use sim::{RegionId, Release};
use tests::rig::{ONE_REGION, Rig};
use view::Lang;
use view::inspect::{InspectorFocus, Tab, inspect};
use view::words::phrases;

fn started() -> Rig {
    let mut rig = Rig::new(ONE_REGION, Release::V8_5_8.behaviors(), 1);
    rig.wait(5 * SECOND);
    rig
}

#[test]
fn what_clients_feel_is_one_line_in_both_languages() {
    let mut rig = started();
    assert_eq!(phrases::describe_client_stats(rig.cluster.client_stats(), Lang::En), "");
    rig.ask("load test.t 10/s");
    rig.ask("query test.t 1/s");
    rig.wait(10 * SECOND);
    let line = phrases::describe_client_stats(rig.cluster.client_stats(), Lang::En);
    assert!(line.starts_with("writes: 100 succeeded"), "{line}");
    assert!(line.ends_with("TiFlash queries: 10 succeeded, 0 failed"), "{line}");
    let regions: Vec<RegionId> = rig.cluster.client_stats().regions().collect();
    assert_eq!(regions, [RegionId(10)], "the one that was written to");
    let line = phrases::describe_client_stats(rig.cluster.client_stats(), Lang::Zh);
    assert!(line.starts_with("写入：100 成功"), "{line}");
}

#[test]
fn requests_that_were_given_up_are_shown_by_tidb_s_error() {
    let mut rig = started();
    rig.ask("load test.t 10/s");
    rig.ask("read test.t 10/s");
    rig.wait(5 * SECOND);
    rig.ask("stop store 1,2");
    rig.wait(90 * SECOND);
    let view = view::Projector::default().project(&rig.cluster);
    let blocks = inspect(Tab::Metrics, &rig.cluster, &view, InspectorFocus::default(), Lang::En);
    let mut rows = blocks.iter().flat_map(|block| &block.rows);
    let row = rows.find(|row| row.label == "ERROR 9005").expect("it is shown");
    let cells: Vec<&str> = row.cells.iter().map(|cell| cell.text.as_str()).collect();
    assert_eq!(cells, ["1", "2"]);
}
