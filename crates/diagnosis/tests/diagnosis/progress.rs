//! What is said of a recovery while PD carries it out, on PD's own words.

use diagnosis::RecoveryProgress;
use diagnosis::recovery::progress::Deviation;
use sim::event::RecoveryStage;
use sim::store::StoreStatus;
use sim::{RegionId, StoreId, TableId};
use text::Lang;

use crate::{pasted, recorded, recoveries};

#[test]
fn recorded_recoveries_went_as_planned() {
    for folder in recoveries() {
        let files =
            ["store.json", "region.json", "commands.txt"].map(|file| recorded(&folder, file));
        let progress = RecoveryProgress::from_snapshot(&pasted(&files)).expect("it was shown");
        assert_eq!(progress.stage, RecoveryStage::Finished, "{folder}");
        assert_eq!(progress.deviations, [], "{folder}");
        let save_again = "The other files were saved before the recovery. \
                          To see what is left to do, save them again";
        let lines = progress.lines(Lang::En);
        assert_eq!(lines, ["The recovery has finished", save_again], "{folder}");
    }
}

/// Two stores are dead, and only one is named.
#[test]
fn a_dead_store_that_was_not_named_is_noticed() {
    let stores = r#"{"count":3,"stores":[
        {"store":{"id":1,"address":"a:1","state_name":"Up"},"status":{}},
        {"store":{"id":4,"address":"a:4","state_name":"Tombstone"},"status":{}},
        {"store":{"id":5,"address":"a:5","state_name":"Down"},"status":{}}]}"#;
    let shown = r#"[
        {"info":"Unsafe recovery enters collect report stage","time":"2026-12-17 23:59:50.924",
         "details":["Failed stores 4"]},
        {"info":"Collecting reports from alive stores(0/2)","time":"2026-12-18 00:00:45.596",
         "details":["Stores that have not dispatched plan: 5","Stores that have reported to PD: ",
                    "Stores that have not reported to PD: 1"]}]"#;
    let progress =
        RecoveryProgress::from_snapshot(&pasted(&[stores, shown])).expect("it was shown");
    assert_eq!(progress.stage, RecoveryStage::CollectReport);
    assert_eq!(progress.failed, [StoreId(4)].into());
    assert_eq!(progress.unheard, [StoreId(5)]);
    assert_eq!(progress.busy, [StoreId(1)]);
    assert_eq!(progress.lasted_s, 55);
    let [overlooked, slow] = [vec![StoreId(5)], vec![StoreId(1)]];
    assert_eq!(
        progress.deviations,
        [Deviation::DeadStoresNotNamed(overlooked), Deviation::Slow(slow)]
    );
}

#[test]
fn a_failed_recovery_names_its_error() {
    let shown = r#"[
        {"info":"Unsafe recovery enters collect report stage","time":"2026-12-17 10:45:07.924",
         "details":["Failed stores 4"]},
        {"info":"Unsafe recovery enters exit force leader stage","time":"2026-12-17 10:45:28.666",
         "details":["triggered by error: Exceeds timeout 10:45"]},
        {"info":"Unsafe recovery Failed: Exceeds timeout 10:45","time":"2026-12-17 10:47:29.067",
         "details":["no newly created empty regions"]}]"#;
    let progress = RecoveryProgress::from_snapshot(&pasted(&[shown])).expect("it was shown");
    assert_eq!(
        progress.lines(Lang::En),
        ["The recovery has failed: it did not finish before its timeout"]
    );
}

/// PD 6.1 gives the error without a word before it.
#[test]
fn a_recovery_that_is_being_stopped_is_not_taken_for_a_success() {
    let shown = r#"[
        {"info":"Unsafe recovery enters collect report stage: failed stores 4",
         "time":"2026-12-17 10:45:07.924"},
        {"info":"Unsafe recovery enters exit force leader stage","time":"2026-12-17 10:55:07.924",
         "details":["Exceeds timeout 2026-12-17 10:55"]}]"#;
    let progress = RecoveryProgress::from_snapshot(&pasted(&[shown])).expect("it was shown");
    let stopped = "The recovery did not finish before its timeout, so PD is stopping it";
    assert_eq!(progress.lines(Lang::En), [stopped]);
}

#[test]
fn the_middle_of_a_stage_shows_the_stage() {
    let shown = r#"  "region 10 demotes peers { id:11 store_id:1 }, { id:12 store_id:2 }","#;
    let progress = RecoveryProgress::from_snapshot(&pasted(&[shown])).expect("it was shown");
    assert_eq!(progress.stage, RecoveryStage::DemoteFailedVoter);
}

/// PD has marked the stores as Tombstone, and the Regions have their majority again.
#[test]
fn files_from_after_the_recovery_are_not_compared_with_it() {
    let files = ["store.json", "region.json", "commands.txt"];
    let mut snapshot = pasted(&files.map(|file| recorded("14-8.5.2", file)));
    for &id in &RecoveryProgress::from_snapshot(&snapshot).expect("it was shown").failed {
        let store = snapshot.stores.get_mut(&id).expect("it was recorded");
        store.status = Some(StoreStatus::Tombstone);
        for region in &mut snapshot.regions {
            region.peers.retain(|peer| peer.store != id);
        }
    }
    let progress = RecoveryProgress::from_snapshot(&snapshot).expect("it was shown");
    assert_eq!(progress.deviations, []);
    let recovery = diagnosis::facts::from_snapshot(&snapshot).recovery.expect("it was shown");
    assert!(recovery.affected_tables.contains(&TableId(99)), "{recovery:?}");
}

/// The files say that Region 34 has lost its majority, and PD does not name it.
#[test]
fn regions_without_a_leader_are_missed() {
    let [stores, regions, shown] =
        ["store.json", "region.json", "commands.txt"].map(|file| recorded("14-8.5.2", file));
    let shown = shown.replace("regions: 34, 44", "regions: 44");
    let progress =
        RecoveryProgress::from_snapshot(&pasted(&[stores, regions, shown])).expect("it was shown");
    assert_eq!(progress.deviations, [Deviation::MissingForceLeader(vec![RegionId(34)])]);
}
