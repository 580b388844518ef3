//! A fault of stores can harm Regions that keep their majority: through DR Auto-Sync, and through
//! replicas that PD rebuilds in the wrong location.

use sim::Cluster;
use sim::clients::{RequestKind, RequestOutcome};
use sim::health::Code;
use tests::console::type_line;
use tests::operator::cluster;
use view::Projector;
use view::judgement::{Outage, OutageKind, Situation as ShownSituation};

use super::situation::Situation;

const TWO_SITES: &str = "store 1,2 tikv zone north\nstore 3 tikv zone south\ntable db.t regions 2";

const THREE_DATA_CENTERS: &str = "location-labels dc
store 1,2 tikv label dc port capacity 40GiB
store 3,4 tikv label dc hill
store 5,6 tikv label dc lake
table db.t regions 10";

/// A cluster in the state `sync`, under load.
fn in_sync() -> Situation {
    let options = [
        "label-key zone",
        "primary north",
        "dr south",
        "primary-replicas 2",
        "dr-replicas 1",
        "wait-store-timeout 2m",
        "",
    ];
    let commands =
        options.map(|option| format!("config set replication-mode dr-auto-sync {option}"));
    Situation::after(TWO_SITES, &format!("{}; load all 1/s; wait 2m", commands.join("; ")))
}

fn answered_writes(cluster: &Cluster) -> u64 {
    cluster.client_stats().total(RequestKind::Write, RequestOutcome::Answered)
}

/// Whether the table is `writable` after these commands. The clients and the screen have to agree.
#[track_caller]
fn is_writable_after(commands: &str) -> bool {
    let mut run = in_sync().then(commands).run;
    let table = cluster(&run).tidb().table("db.t").expect("the cluster has it").id;
    let is_writable = cluster(&run).is_writable(table);

    let view = Projector::default().project(cluster(&run));
    let awaits_site = matches!(
        ShownSituation::new(&view, None).outage,
        Some(Outage::Regions(failing)) if failing.kind == OutageKind::AwaitsOtherSite
    );
    assert_eq!(awaits_site, !is_writable);

    let before = answered_writes(cluster(&run));
    type_line(&mut run, "wait 10s");
    assert_eq!(answered_writes(cluster(&run)) > before, is_writable);
    is_writable
}

#[test]
fn with_dr_auto_sync_a_write_needs_both_sites_until_pd_gives_one_up() {
    assert!(is_writable_after("wait 1s"));
    assert!(is_writable_after("stop store 2; wait 1m"));
    assert!(!is_writable_after("stop store 3; wait 1m"));
    assert!(!is_writable_after("pause store 3; wait 1m"));
    assert!(is_writable_after("stop store 3; wait 4m"));
}

#[test]
fn a_silent_store_comes_with_a_warning_about_dr_auto_sync() {
    let stalled = || in_sync().then("stop store 3; wait 1m");
    for query in [
        "pd-ctl config show replication-mode",
        "curl http://pd:2379/pd/api/v1/replication_mode/status",
    ] {
        let mut situation = stalled();
        situation.files.retain(|(_, text)| !text.contains("dr-auto-sync"));
        assert!(!situation.printed().contains("DR Auto-Sync"));

        let answer = type_line(&mut situation.run, query);
        let situation = situation.with("paste", &answer);
        assert!(
            situation.causes(Code::StoreDown).concat().contains("a majority may not be enough")
        );
        let report = situation.short();
        let not_checked = report.lines().find(|line| line.starts_with("Not checked: "));
        assert!(not_checked.is_some_and(|line| line.contains("DR Auto-Sync")), "{report}");
    }
}

#[test]
fn replicas_that_were_rebuilt_in_other_data_centers_are_named_with_the_full_disk() {
    let commands = "fill disk of 2 to 85%; stop store 1; wait 50m";
    let report = Situation::after(THREE_DATA_CENTERS, commands).short();

    let loss = "too many voters in one `dc`. If any one of these fails, a Region loses its \
                majority: hill, lake";
    assert!(report.contains(loss), "{report}");
    assert!(report.contains("(past `low-space-ratio`): TiKV 2 (tikv-2:20160)"), "{report}");
}

#[test]
fn data_centers_that_differ_only_in_case_are_one() {
    let setup = THREE_DATA_CENTERS
        .replace("3,4 tikv label dc hill", "3 tikv label dc hill\nstore 4 tikv label dc Hill")
        .replace("5,6 tikv label dc lake", "5 tikv label dc lake\nstore 6 tikv label dc LAKE");
    let commands = "fill disk of 2 to 85%; stop store 1; wait 50m";
    let report = Situation::after(&setup, commands).short();
    assert!(
        report.contains("If any one of these fails, a Region loses its majority: hill, lake"),
        "{report}"
    );
}

#[test]
fn isolation_that_was_kept_or_never_possible_is_not_called_lost() {
    let two_zones = format!("location-labels zone\n{TWO_SITES}");
    for setup in [THREE_DATA_CENTERS, &two_zones] {
        let causes = Situation::after(setup, "stop store 1; wait 50m").causes(Code::StoreDown);
        assert!(!causes.concat().contains("too many voters"), "{causes:?}");
    }
}
