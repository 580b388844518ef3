//! A report on a recorded cluster neither contradicts nor repeats itself.

use cluster_files::{Reader, Snapshot};
use diagnosis::report::summary::summary;
use tests::{exam, operator};

use super::recorded_steps::{files, texts};

fn short(snapshot: &Snapshot) -> String {
    summary(&exam::report(snapshot)).iter().map(|line| format!("{line}\n")).collect()
}

#[test]
fn stores_that_a_new_leader_has_not_heard_are_not_said_to_run() {
    let report = short(&files("offline-new-leader-pd2630", 3));
    assert!(report.contains("Keep the data of TiKV 6"), "{report}");
    assert!(report.contains("PD has not heard from the stores that lead 3 of 4"), "{report}");
    assert!(!report.contains("network-fault"), "{report}");

    let report = short(&operator::read(&texts("tiup/machine-lost")));
    assert!(
        !report.contains("not given")
            && !report.contains("do not include")
            && !report.contains("node-down"),
        "{report}"
    );
}

#[test]
fn the_opening_says_where_pd_knows_no_leader() {
    for (recording, words) in
        [("tikv-19980-857-cure1", "8 of 8 Regions"), ("live-store-tombstone-852-early", "of keys")]
    {
        let report = short(&files(recording, 4));
        let mut opening = report.lines().take(3);
        let start = "PD does not know the leader";
        assert!(opening.any(|line| line.starts_with(start) && line.contains(words)));
    }
}

#[test]
fn next_asks_only_for_the_file_that_is_damaged() {
    let cut_archive = &include_bytes!("../../reported/store-down.tar.gz")[..20];
    for (name, content) in [("tikv.log.gz", cut_archive), ("operators.json", b"")] {
        let mut reader = Reader::default();
        for (name, text) in texts("tiup/healthy") {
            reader.read(&name, text.as_bytes()).expect("a text can be read");
        }
        reader.read(name, content).expect("bytes can be read");
        let report = short(&reader.finish());
        assert!(report.contains(&format!("readable copy of {name}")), "{report}");
        assert!(!report.contains("pd-ctl region") && !report.contains("other Regions"), "{report}");
    }
}

mod slow {
    use std::collections::BTreeSet;

    use sim::health::{Code, Health};
    use sim::store::StoreStatus;

    use super::super::recorded_steps::folders;
    use super::*;

    #[test]
    fn every_recorded_step_has_a_consistent_report() {
        assert!(folders().len() > 40);
        for folder in folders() {
            let snapshot = operator::read(&texts(folder));
            let text = format!("{folder}\n{}", short(&snapshot));
            check_liveness(&snapshot, &text);
            check_opening(&snapshot, &text);
            check_offers(&text);

            // Each recording has PD's whole answers.
            for request in ["Save more output", "Next: Add the output", "> region.json", "cut off"]
            {
                assert!(!text.contains(request), "{text}");
            }
        }
    }

    fn check_liveness(snapshot: &Snapshot, text: &str) {
        let facts = diagnosis::facts::from_snapshot(snapshot);
        for finding in exam::report(snapshot).findings {
            let mut states = finding.stores.iter().map(|id| facts.is_running(*id));
            if finding.meaning.contains("The target store is running") {
                assert!(states.all(|runs| runs == Some(true)), "{text}");
            } else if finding.code == Code::StoreDown {
                assert!(states.all(|runs| runs == Some(false)), "{text}");
            }
        }
    }

    fn check_opening(snapshot: &Snapshot, text: &str) {
        let (opening, _) = text.split_once("\n\n").expect("it has several paragraphs");
        let is_outage = exam::report(snapshot).health == Health::Unavailable;
        let has_gaps = snapshot.regions.windows(2).any(|pair| pair[0].end != pair[1].start);
        if has_gaps || snapshot.leaders.len() < snapshot.regions.len() {
            assert!(is_outage || opening.contains("PD does not know the leader"), "{text}");
        }
        if opening.contains("Keep the data") {
            let mut stores = snapshot.stores.values();
            assert!(stores.any(|store| store.status == Some(StoreStatus::Tombstone)), "{text}");
            assert!(
                !text.contains("scale in the node") && !text.contains("node-to-prune"),
                "{text}"
            );
        }
    }

    /// No two offers of a cure have the same words, apart from their labels and flags.
    fn check_offers(text: &str) {
        let mut offers = BTreeSet::new();
        for line in
            text.lines().filter(|line| line.starts_with("Next") || line.contains(" (`--cure"))
        {
            let offer = line.split(" (`--cure").next().expect("a split has a first part");
            let words = offer.split_once(": ").map_or(offer, |(_label, words)| words);
            assert!(offers.insert(words.trim().trim_end_matches('.')), "{text}");
        }
    }
}
