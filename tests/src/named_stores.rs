//! A variant of tikv-18440 in which PD survives: the sites are not switched, recovery names the
//! failed stores, and their records are Tombstone until they are erased.

use scenario::{Scenario, library};

/// The incident without the switch to the second site, with the same timing.
///
/// # Panics
/// If the incident has changed so that its steps are not found.
pub fn tikv_18440() -> Scenario {
    let text = library::source_text("tikv-18440").expect("it is in the library");
    let expectation = "the sites are switched so";
    let (before, rest) = text.split_once("    stop store 5,6,8,503\n").expect(expectation);
    let (_, after) =
        rest.split_once("    start store 5,6,8,503\n    wait 40s\n").expect(expectation);
    let after = after.replace("--auto-detect", "1,2,9,502");
    let erased = "    pd-ctl store remove-tombstone\n    pd-ctl config set max-replicas 3\n";
    let after = after.replacen("    pd-ctl config set max-replicas 3\n", erased, 1);
    let text = format!("{before}    wait 20s\n{after}");
    Scenario::parse("tikv-18440.scn", &text).expect("only steps are left out")
}
