//! What a snapshot writes is read as the same snapshot, also with stand-ins.

use cluster_files::Snapshot;

use crate::samples::shapes::{self, PEERS, REGIONS, RULES, SHOW, STORES, TABLES};
use crate::samples::{facts, logs, read, written};
use crate::shapes::{WITNESS, region};
use crate::summary;

#[test]
fn a_snapshot_is_read_again_as_it_was_written() {
    let every = shapes::all().join("\n");
    for text in [format!("{STORES}{REGIONS}"), every, region(WITNESS)] {
        let mut snapshot = read(&[("store-2.txt", text.as_bytes())]);
        let mut again = read(&[("again", written(&snapshot).as_bytes())]);
        // What was left out is not missing from what is left.
        snapshot.problems.clear();
        again.problems.clear();
        // The name of the cluster, the list of logs and their lines are never written.
        snapshot.cluster_name = None;
        snapshot.last_errors.clear();
        snapshot.log_paths.clear();
        snapshot.log_matches.iter_mut().for_each(|log_match| log_match.quote = None);
        assert_eq!(again, snapshot);
    }
}

#[test]
fn stand_ins_hide_addresses_keys_and_names_and_keep_the_rest() {
    // A key of an index has the values of its columns: here `BANK`.
    let key = "7480000000000000FF2D5F698000000000FF0000010142414E4BFF";
    let secrets = ["10.0.1.", "pd-host", "z1", "shop", "orders", "carts", "bank", "42414E4B"];
    let regions = REGIONS.replace("7480000000000000FF2D00000000000000F8", key);
    let show = SHOW.replace("54, 64", &format!("54, start_key:\\\"{key}\\\" on 10.0.1.2:20160"));
    let more = [&facts::ALL[..], &logs::ALL].concat().join("\n");
    let text = [STORES, &regions, PEERS, TABLES, RULES, &show, &more].join("\n");
    let snapshot = read(&[("/home/bank/it", text.as_bytes()), ("/home/bank-log", b"what?")]);
    let masked = snapshot.clone().masked();
    let all = format!("{}{}", written(&masked), summary(&masked));
    for secret in secrets {
        assert!(!all.contains(secret), "{secret} is in\n{all}");
    }
    let ranges = |snapshot: &Snapshot| -> Vec<_> {
        snapshot.regions.iter().map(|region| (region.id, region.start.table())).collect()
    };
    assert_eq!(ranges(&masked), ranges(&snapshot));
    assert_eq!(masked.regions[0].end, masked.regions[1].start);
    assert_eq!(masked.clone().masked(), masked, "stand-ins have themselves as stand-ins");
}

#[test]
fn a_masked_file_keeps_its_notices_and_facts() {
    let text = shapes::all().join("\n") + "\nTABLE_ID,REPLICA_COUNT\n1E+5,1\n";
    let files =
        [("it", text.as_bytes()), ("cut", &REGIONS.as_bytes()[..300]), ("a.gz", b"\x1F\x8B")];
    let masked = read(&files).masked();
    assert!(masked.problems.len() > 5 && !masked.log_matches.is_empty(), "{masked:#?}");
    let mut expected = masked.clone();
    expected.problems.sort();
    assert_eq!(read(&[("ticket", written(&masked).as_bytes())]), expected);
}

#[test]
fn a_masked_file_that_is_cut_is_never_complete() {
    let whole = read(&[("it", [STORES, REGIONS, TABLES, facts::CONFIG].concat().as_bytes())]);
    assert!(whole.is_complete() && whole.has_tiflash_replicas);
    let text = written(&whole);
    for (at, _) in text.match_indices('\n').filter(|(at, _)| at + 1 < text.len()) {
        for part in [&text[..at], &text[at..]] {
            let cut = read(&[("ticket", part.as_bytes())]);
            assert!(!cut.is_complete() && !cut.has_tiflash_replicas, "{part}");
        }
    }
}

/// As when it was saved into the folder that is read.
#[test]
fn the_originals_outrank_their_masked_file() {
    let row_key = "7480000000000000FF2D5F728000000000FF0000000000000000FA";
    let regions = REGIONS.replace("7480000000000000FF2D00000000000000F8", row_key);
    let text = [STORES, &regions, TABLES].concat();
    let alone = read(&[("it", text.as_bytes())]);
    let masked = written(&alone.clone().masked());
    let both = read(&[("it", text.as_bytes()), ("ticket", masked.as_bytes())]);
    assert_eq!((both.stores, both.regions), (alone.stores, alone.regions));
    assert_eq!(both.table_names, alone.table_names);
}
