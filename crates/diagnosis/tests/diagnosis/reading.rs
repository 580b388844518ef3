//! The tables and commands that follow from the samples of the reader.

use cluster_files::Snapshot;
use diagnosis::FailurePlan;
use diagnosis::cure::shell::log_command;
use diagnosis::facts::table_ids::TableIds;
use sim::{StoreId, TableId};

use crate::samples::facts::TIFLASH;
use crate::samples::shapes::{REGIONS, STORES, TABLES};
use crate::samples::{bytes, read, text, written};

#[test]
fn tables_are_known_in_keyspaces_also_when_masked() {
    let one = text("plans/keyspaces/region.json");
    let two = one
        .replace("7800000174800000FF0000000066", "7800000274800000FF0000000065")
        .replace("7800000174800000FF0000000067", "7800000274800000FF0000000067");
    let tables = |snapshot: &Snapshot| -> Vec<_> {
        let ids = TableIds::from_snapshot(snapshot);
        let of_regions = snapshot.regions.iter().map(|region| ids.of_region(region).to_vec());
        of_regions.flatten().map(|id| snapshot.keyspace_of(id)).collect()
    };
    for (regions, second) in [(&one, (Some(1), TableId(102))), (&two, (Some(2), TableId(101)))] {
        let snapshot = read(&[("it", regions.as_bytes())]);
        let found = tables(&snapshot);
        assert_eq!(found[..11], [[(Some(1), TableId(101)); 7].as_slice(), &[second; 4]].concat());
        let again = read(&[("ticket", written(&snapshot.clone().masked()).as_bytes())]);
        assert_eq!((tables(&again), &again.problems), (found, &snapshot.problems));
        assert_eq!(again.table_names, snapshot.table_names);
    }
    let snapshot =
        read(&[("it", two.as_bytes()), ("stores", &bytes("plans/keyspaces/store.json"))]);
    let plan = FailurePlan::new(&snapshot, Some(&[StoreId(1)].into()));
    let names: Vec<_> = plan.tables.iter().map(|table| &snapshot.table_names[&table.id]).collect();
    assert_eq!(
        names,
        ["keyspace 1 / table 101", "keyspace 2 / table 101", "keyspace 2 / table 103"]
    );
}

#[test]
fn one_command_is_named_that_would_help_most() {
    let next = |text: &str| {
        let snapshot = read(&[("it", text.as_bytes())]);
        FailurePlan::new(&snapshot, None).next_command(&snapshot)
    };
    assert_eq!(next(STORES).as_deref(), Some("pd-ctl region"));
    let both = format!("{STORES}{REGIONS}");
    assert!(next(&both).is_some_and(|command| command.starts_with("SELECT TABLE_SCHEMA")));
    let logs = "tikv-ctl --host 10.0.1.2:20160 raft region --all-regions --skip-tombstone \
        --limit 0 > 2.json";
    let whole = format!("{both}{TABLES}");
    assert_eq!(next(&whole).as_deref(), Some(logs));
}

#[test]
fn tikv_ctl_reaches_tiflash_at_its_peer_address() {
    let command = log_command(&read(&[("it", TIFLASH.as_bytes())]));
    assert!(command.is_some_and(|it| it.contains("--host 10.0.1.8:21170 ")));
}
