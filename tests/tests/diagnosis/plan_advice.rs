//! The page and the ticket give the same advice as the command line for the files in
//! `tests/plans`, which `crates/cli/tests/program/plan_advice.rs` checks in detail.

use std::fs;

use cluster_files::Reader;
use diagnosis::{Report, ReportOptions};
use diagnosis_page::Planner;
use diagnosis_page::page::ReportPage;
use tests::project;

/// The page and the ticket for a case's `region.json` and these files, each after an edit.
fn outputs(case: &str, files: &str, edit: fn(String) -> String) -> [String; 2] {
    let (mut reader, mut planner) = (Reader::default(), Planner::default());
    for file in ["region.json"].into_iter().chain(files.split(' ')) {
        let text = fs::read_to_string(project::root().join("tests/plans").join(case).join(file));
        let text = edit(text.expect("the case has this file"));
        reader.read(file, text.as_bytes()).expect("memory can be read");
        planner.read(file, text.as_bytes());
    }
    planner.finish();
    let snapshot = reader.finish();
    let report = Report::new(&snapshot, &ReportOptions::default());
    [site::render_html(ReportPage::new(&report).html()), planner.ticket()]
}

#[test]
fn page_and_ticket_give_no_harmful_advice() {
    let after = "store.json tiflash_replica.txt show.json";
    let (available, recover) = ("every region has its majority", "pd-ctl unsafe");
    let mut faults = Vec::new();
    for (case, files, said, omitted) in [
        ("after-pd-recover", "store.json tiflash_replica.txt", "REPLICA 0;", "even if every"),
        ("no-record", "store.json", "start them so that they register again: 1, 2", recover),
        ("healthy-tiflash", after, "Healthy. No fault", "REPLICA 0"),
        ("dead-tiflash", after, "dead TiFlash replicas", "Healthy"),
        ("last-replica-on-tiflash", "stores-jq.json", "to be TiFlash", "writes may be lost"),
        ("dead-offline-stores", "sql_store.txt", "tiup cluster start", available),
        (
            "dead-offline-stores",
            "stores-jq.json",
            "If they are dead, 4 Regions",
            "can the cluster survive",
        ),
        ("down-peer", "store.json", "One Region unavailable", "All rows available"),
        ("no-leaders", "store.json", "no leader for 8 Regions", available),
        ("cut-store-list", "store.json", "may be cut off or filtered", recover),
        ("witness", "store.json store-3.json", "Only witnesses", recover),
        ("short-dump", "store.json 3.json", "only 16 of its 41", "never come back"),
        ("hanging-recovery", "store.json show.json", "never times out", "admin/storage"),
        ("down-and-offline", "store.json", "remove-failed-stores 1,2,6", "cancel-delete"),
        ("unnamed-partition", "store.json names.tsv", "TIDB_PARTITION_ID", "never come back"),
        ("odd-addresses", "store.json names.tsv", "_OF_STORE_3", "--host secret;"),
    ] {
        for output in outputs(case, files, |text| text) {
            let is_said = output.contains(omitted) || output.to_lowercase().contains(omitted);
            if !output.contains(said) || is_said {
                faults.push(format!("{case} must say {said:?}, and not {omitted:?}:\n{output}"));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n\n"));
}

#[test]
fn no_version_with_shell_syntax_reaches_a_command() {
    let files = "store.json tiflash_replica.txt show.json";
    let [page, _] = outputs("healthy-tiflash", files, |text| text);
    assert!(page.contains("tiup ctl:v8.5.2 "), "{page}");
    let [page, _] = outputs("healthy-tiflash", files, |it| it.replace("8.5.2", "8.5.2-$(echo)"));
    assert!(page.contains("TABLE tpcc.item;") && !page.contains("tiup ctl"), "{page}");
}
