//! The form in which a fact is given does not change the diagnosis.

use cluster_files::Snapshot;
use diagnosis::before::Safety;
use sim::StoreId;
use sim::health::{Code, Health};
use tests::{exam, operator};

use super::archives::check_safety;
use super::recorded_steps::{files, texts};
use super::situation::{FIVE, Situation};

fn with_json_display(state: &str, json: &str) -> Snapshot {
    let mut files = texts(&format!("tiup/{state}"));
    files.retain(|(name, _)| name != "display.txt");
    files.push(("display.json".to_owned(), json.to_owned()));
    operator::read(&files)
}

#[test]
fn the_json_of_display_gives_what_its_text_gives() {
    for (name, json) in texts("tiup-json") {
        let state = name.trim_end_matches(".json");
        let mut expected = operator::read(&texts(&format!("tiup/{state}")));
        for node in expected.topology.nodes.values_mut() {
            node.is_prunable = false;
        }
        for command in ["", "$ tiup cluster display regionscope --format json\n"] {
            let read = with_json_display(state, &format!("{command}{json}"));
            assert_eq!(read.topology, expected.topology, "{state}");
            assert!(read == expected, "{state}");
        }
        let cut = with_json_display(state, &json[..json.len() / 2]);
        assert!(cut.problems.iter().any(cluster_files::Problem::is_unread_file), "{state}");
    }
}

#[test]
fn a_tombstone_node_that_prune_skips_gets_a_note() {
    for (state, needs_force) in [("tombstone-by-pd-ctl", true), ("tombstone-by-tiup", false)] {
        let snapshot = operator::read(&texts(&format!("tiup/{state}")));
        let findings = exam::report(&snapshot).findings;
        let note = findings.iter().find(|finding| finding.code == Code::NodeToPrune).expect(state);
        assert_eq!(note.meaning.contains("scale-in --force"), needs_force, "{state}");
    }
}

#[test]
fn a_known_error_counts_at_any_level_of_any_log() {
    for level in ["INFO", "WARN", "ERROR"] {
        for source in ["<unknown>", "RegionClient.cpp:50", "kv.rs:9", "region_request.go:9"] {
            let logged = |error: &str| {
                let header = format!("[2025/05/06 10:00:10.000 +08:00] [{level}] [{source}]");
                let line = format!("{header} [\"find error: {error}\"]\n");
                Situation::after(FIVE, "wait 1s").with("node.log", &line.repeat(3))
            };
            let mismatch = logged("to store id 44, mine 5");
            assert_eq!(mismatch.finding(Code::RemovedStoreErrors).stores, [StoreId(44)]);
            assert!(mismatch.evidence(Code::ToolError)[0].contains("StoreNotMatch"));

            let timeout = logged("TiKV server timeout");
            assert!(timeout.printed().contains("TiKV server timeout"), "{level} {source}");
            assert_eq!(timeout.health(), Health::Healthy);
        }
    }
}

#[test]
fn a_masked_file_keeps_the_release_of_pd() {
    let mut bytes = Vec::new();
    let draining = files("offline-new-leader-pd2630", 1).masked();
    cluster_files::write(&draining, &mut bytes).expect("memory takes it");
    let text = String::from_utf8(bytes).expect("it is text");
    let read = operator::read(&[("ticket.txt".to_owned(), text)]);
    assert_eq!(
        check_safety(&exam::report(&read), "pd-ctl member leader resign").safety,
        Safety::Unknown
    );
}
