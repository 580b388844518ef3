//! The page and the ticket give the same advice as the command line for the files in
//! `tests/plans`, which `crates/cli/tests/plan_advice.rs` checks in detail.

use std::fs;

use plan::{Forecast, Plan, Reader};
use planner::Planner;
use planner::page::Page;
use tests::project;
use view::Lang;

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
    let plan = Plan::of(&snapshot, None);
    let forecast = Forecast::of(&snapshot, &plan, plan::releases(&snapshot)[0]);
    let page = Page::of(&snapshot, &plan, forecast.as_slice(), Lang::En);
    [site::rendered(page.html()), planner.ticket()]
}

#[test]
fn page_and_ticket_give_no_harmful_advice() {
    let after = "store.json tiflash_replica.txt show.json";
    let (available, recover) = ("every Region is available", "pd-ctl unsafe");
    for (case, files, said, omitted) in [
        ("after-pd-recover", "store.json tiflash_replica.txt", "REPLICA 0;", "even if every"),
        ("no-record", "store.json", "Check first whether stores 1, 2", recover),
        ("healthy-tiflash", after, "Every Region has its majority", "lack TiFlash"),
        ("dead-tiflash", after, "lack TiFlash", available),
        ("last-replica-on-tiflash", "stores-jq.json", "taken for TiFlash", "writes may be lost"),
        ("dead-offline-stores", "sql_store.txt", "Start store 1 or store 2", available),
        ("dead-offline-stores", "stores-jq.json", "If they are dead, 4 Regions", "can fail"),
        ("down-peer", "store.json", "store 2: one Region would lose", "any one of"),
        ("no-leaders", "store.json", "8 Regions have no known leader", available),
        ("cut-store-list", "store.json", "These files are not enough", recover),
        ("witness", "store.json store-3.json", "Only witnesses", recover),
        ("short-dump", "store.json 3.json", "only 16 of its 41", "never come back"),
        ("hanging-recovery", "store.json show.json", "never times out", "admin/storage"),
        ("down-and-offline", "store.json", "remove-failed-stores 1,2,6", "cancel-delete"),
        ("unnamed-partition", "store.json names.tsv", "TIDB_PARTITION_ID", "never come back"),
        ("odd-addresses", "store.json names.tsv", "_OF_STORE_3", "--host secret;"),
    ] {
        for output in outputs(case, files, |text| text) {
            assert!(output.contains(said), "{case} lacks {said:?}:\n{output}");
            assert!(!output.contains(omitted), "{case} has {omitted:?}:\n{output}");
        }
    }
}

#[test]
fn no_version_with_shell_syntax_reaches_a_command() {
    let files = "store.json tiflash_replica.txt show.json";
    let [page, _] = outputs("healthy-tiflash", files, |text| text);
    assert!(page.contains("tiup ctl:v8.5.2 "), "{page}");
    let [page, _] = outputs("healthy-tiflash", files, |it| it.replace("8.5.2", "8.5.2-$(echo)"));
    assert!(page.contains("TABLE tpcc.item;") && !page.contains("tiup ctl"), "{page}");
}
