//! Alerts and charts: which rule fires when, and what an operator reads from them.

use sim::ids::{HOUR, MINUTE, SECOND};
use sim::monitor::AlertRule;
use sim::{Millis, Release};
use tests::rig::{ONE_REGION, Rig};
use tool_output::answer;
use view::Lang;
use view::monitoring::{Chart, Dashboard, Window};

const SIX_REGIONS: &str = "store 1,2,3 tikv\ntable test.t regions 6\n";

fn started(cluster: &str) -> Rig {
    let mut rig = Rig::new(cluster, Release::V8_5_8.behaviors(), 1);
    rig.wait(5 * SECOND);
    rig
}

/// The firing alerts, each with its node if it has one.
fn firing(rig: &Rig) -> Vec<String> {
    let alerts = rig.cluster.monitor().firing_alerts();
    let named = alerts.map(|it| [it.rule.name(), it.instance.as_deref().unwrap_or("")].join(" "));
    named.map(|line| line.trim_end().to_owned()).collect()
}

fn fires(rig: &Rig, rule: AlertRule) -> bool {
    rig.cluster.monitor().firing_alerts().any(|alert| alert.rule == rule)
}

fn dashboard(rig: &Rig) -> Dashboard {
    Window::until(&rig.cluster, rig.cluster.now()).dashboard(Lang::En)
}

fn legend(chart: &Chart) -> Vec<String> {
    let lines = chart.lines.iter().map(|line| format!("{} {}", line.label, line.last_value));
    lines.chain(chart.note.clone()).collect()
}

fn alerts_answer(rig: &Rig) -> String {
    answer::query(&rig.cluster, &scenario::Query::Alerts, Lang::En).expect("it needs nobody")
}

#[test]
fn an_alert_is_pending_for_a_minute_and_ends_with_its_cause() {
    let mut rig = started(ONE_REGION);
    rig.ask("stop store 7");
    // The evaluations from 00:15 to 01:00 find it pending, and that at 01:15 makes it fire.
    rig.cluster.advance(Millis(75 * SECOND));
    assert_eq!(
        alerts_answer(&rig),
        "No alert is firing.\nPending alerts: \
         TiFlash_server_is_down, PD_cluster_lost_connect_store_nums. \
         Each fires once its condition has lasted a minute."
    );
    rig.wait(1);
    let answer = alerts_answer(&rig);
    let first = "[emergency] TiFlash_server_is_down\n  10.0.0.7:9000 · since 10:00:15\n";
    assert!(answer.starts_with(first), "{answer}");
    rig.ask("start store 7");
    rig.wait(30 * SECOND);
    assert_eq!(alerts_answer(&rig), "No alert is firing.");
}

#[test]
fn a_silent_store_is_counted_in_one_state_at_a_time() {
    let mut rig = started(SIX_REGIONS);
    rig.ask("load all 2/min");
    rig.ask("pause store 3");
    let of_pd =
        |rig: &Rig| firing(rig).into_iter().filter(|it| it.starts_with("PD")).collect::<Vec<_>>();
    rig.wait(2 * MINUTE);
    assert_eq!(of_pd(&rig), ["PD_cluster_lost_connect_store_nums"]);
    assert!(!fires(&rig, AlertRule::TikvIsDown), "the port of a stalled process stays open");
    rig.wait(12 * MINUTE);
    assert_eq!(of_pd(&rig), ["PD_cluster_unhealthy_tikv_nums", "PD_down_peer_region_nums"]);
    rig.wait(18 * MINUTE);
    assert_eq!(of_pd(&rig), ["PD_cluster_down_store_nums", "PD_down_peer_region_nums"]);
    let [stores, regions, leaders] = dashboard(&rig).pd_charts;
    assert_eq!(legend(&stores), ["Disconnect 0", "Unhealth 0", "Down 1"]);
    assert!(legend(&regions).contains(&"down-peer 8".to_owned()), "{regions:?}");
    assert_eq!(legend(&leaders)[2], "store 3 0");
}

#[test]
fn missing_replicas_fire_only_in_more_than_a_hundred_regions() {
    let mut seen = Vec::new();
    // The keys before and after the table have a Region each.
    for regions in [98, 99] {
        let mut rig = started(&format!("store 1,2,3 tikv\ntable test.t regions {regions}\n"));
        rig.ask("pd-ctl config set max-replicas 5");
        rig.wait(90 * SECOND);
        seen.push((legend(&dashboard(&rig).pd_charts[1]).join(", "), firing(&rig).join(", ")));
    }
    let miss = |count, alert: &str| (format!("miss-peer {count}"), alert.to_owned());
    assert_eq!(seen, [miss(100, ""), miss(101, "PD_miss_peer_region_count")]);
}

#[test]
fn a_slow_disk_is_traced_to_its_store_and_eviction_ends_the_slow_writes() {
    let mut rig = started(SIX_REGIONS);
    rig.ask("load all 20/min");
    rig.ask("slow disk of 2 by 300ms");
    rig.wait(2 * MINUTE);
    assert_eq!(
        legend(&dashboard(&rig).latency),
        ["store 1 2 ms", "store 2 302 ms", "store 3 2 ms"]
    );
    assert_eq!(firing(&rig), [""; 0], "each threshold is a second");

    rig.ask("slow disk of 2 by 1200ms");
    rig.wait(90 * SECOND);
    let of_disk = [
        "TiKV_raft_append_log_duration_secs tikv-2:20160",
        "TiKV_raft_apply_log_duration_secs tikv-2:20160",
    ];
    let writes = "TiKV_async_request_write_duration_seconds tikv-2:20160";
    let of_pd = "PD_cluster_slow_tikv_nums";
    assert_eq!(firing(&rig), [of_pd, writes, of_disk[0], of_disk[1], "TiDB_query_duration"]);

    rig.ask("pd-ctl scheduler add evict-leader-scheduler 2");
    rig.wait(2 * MINUTE);
    assert_eq!(firing(&rig)[..3], [of_pd, of_disk[0], of_disk[1]]);
    assert!(!fires(&rig, AlertRule::QueryDuration));
    assert_eq!(legend(&dashboard(&rig).latency)[1], "store 2 –");
}

#[test]
fn other_files_fire_the_alerts_of_a_store_but_not_that_of_the_cluster() {
    let mut rig = started(SIX_REGIONS);
    rig.ask("fill disk of 1 to 79%");
    rig.ask("fill disk of 2 to 81%");
    rig.wait(2 * MINUTE);
    assert_eq!(firing(&rig), ["TiKV_low_space tikv-2:20160"]);
    for store in 1..=3 {
        rig.ask(&format!("fill disk of {store} to 100%"));
    }
    rig.wait(2 * MINUTE);
    assert!(fires(&rig, AlertRule::LowSpaceStores) && !fires(&rig, AlertRule::ClusterSpace));
}

#[test]
fn a_lost_majority_shows_as_errors_and_retries() {
    let mut rig = started("store 1,2,3 tikv\ntable test.t regions 60\n");
    rig.ask("load all 6/min");
    rig.wait(15 * SECOND);
    assert_eq!(legend(&dashboard(&rig).errors), ["None in this period"]);
    rig.ask("stop store 1,2");
    rig.wait(130 * SECOND);
    assert_eq!(legend(&dashboard(&rig).errors), ["ERROR 9005 60"]);
    assert!(fires(&rig, AlertRule::Backoffs) && !fires(&rig, AlertRule::RegionErrors));
    rig.wait(5 * MINUTE);
    assert!(fires(&rig, AlertRule::RegionErrors), "{:?}", rig.cluster.monitor().active_alerts());
}

#[test]
fn without_pd_its_charts_have_no_data_and_its_alerts_end() {
    let mut rig = started(SIX_REGIONS);
    rig.ask("stop store 3");
    rig.wait(2 * MINUTE);
    assert!(fires(&rig, AlertRule::DisconnectedStores));
    rig.ask("stop pd");
    rig.wait(20 * SECOND);
    assert_eq!(firing(&rig), ["TiKV_server_is_down tikv-3:20160"]);
    let [stores, regions, _] = dashboard(&rig).pd_charts;
    assert_eq!(legend(&stores), ["Disconnect –", "No data"]);
    assert_eq!(legend(&regions), ["pending-peer –", "No data"]);
    assert_eq!(
        stores.alt_text,
        "Abnormal stores: Disconnect is now – and has ranged from 0 to 1; No data"
    );
    assert!(stores.lines[0].path.starts_with("M0 100h0L24 100L48 0L"), "{stores:?}");
}

#[test]
fn a_lost_pd_member_is_named_and_a_lost_majority_gives_error_9001() {
    let mut rig = started(SIX_REGIONS);
    rig.ask("stop pd 1");
    rig.wait(2 * MINUTE);
    assert_eq!(firing(&rig), ["PD_server_is_down pd-1:2379", "PD_leader_change"]);
    rig.wait(9 * MINUTE);
    assert_eq!(firing(&rig), ["PD_server_is_down pd-1:2379"]);
    rig.ask("load all 60/min");
    rig.ask("stop pd 3");
    rig.wait(2 * MINUTE);
    assert_eq!(firing(&rig)[..2], ["PD_server_is_down pd-1:2379", "PD_server_is_down pd-3:2379"]);
    assert_eq!(dashboard(&rig).errors.lines[0].label, "ERROR 9001");
    assert!(fires(&rig, AlertRule::QueryDuration), "a statement fails after 30 s");
}

#[test]
fn samples_do_not_depend_on_slices_and_an_earlier_moment_looks_as_it_did() {
    let play = |slice_ms: u64| {
        let mut rig = Rig::new(SIX_REGIONS, Release::V8_5_8.behaviors(), 1);
        let mut windows = Vec::new();
        // Each command comes at the very moment of a scrape.
        for line in ["load all 20/min", "stop store 1", "slow disk of 2 by 2s", "heal"] {
            rig.ask(line);
            (0..45 * SECOND / slice_ms).for_each(|_| rig.wait(slice_ms));
            windows.push((rig.cluster.now(), Window::until(&rig.cluster, rig.cluster.now())));
        }
        assert!(fires(&rig, AlertRule::TikvIsDown));
        for (moment, window) in &windows {
            assert_eq!(Window::until(&rig.cluster, *moment), *window);
        }
        windows
    };
    assert_eq!(play(45 * SECOND), play(125));
}

#[test]
fn old_samples_are_dropped_and_their_moments_are_unknown() {
    let mut rig = started(ONE_REGION);
    rig.wait(7 * HOUR);
    assert_eq!(rig.cluster.monitor().samples().count(), 6 * 60 * 4);
    assert_eq!(dashboard(&rig).edge_times, ["16:00", "17:00"]);
    let early = Window::until(&rig.cluster, Millis(MINUTE)).dashboard(Lang::En);
    assert_eq!(early.alerts.text(), "There is no monitoring data for this moment.");
    assert_eq!(legend(&early.pd_charts[0]), ["No data"]);
}

#[test]
fn among_many_stores_the_slow_one_keeps_its_line() {
    let mut rig = started("store 1,2,3,4,5,6,7,8,9,10,11,12 tikv\ntable test.t regions 12\n");
    rig.ask("load all 20/min");
    rig.ask("slow disk of 11 by 300ms");
    rig.wait(30 * SECOND);
    let legend = legend(&dashboard(&rig).latency);
    assert_eq!([legend[0].as_str(), legend[8].as_str()], ["store 11 302 ms", "4 more"]);
}

#[test]
fn the_manual_lists_each_rule_with_its_level() {
    let manual = include_str!("../../../docs/monitoring.md");
    let (_, table) = manual.split_once("| Level | Rules |\n|---|---|\n").expect("it is there");
    let mut listed = Vec::new();
    for row in table.lines().take_while(|line| !line.is_empty()) {
        let (level, names) = row.trim_matches(['|', ' ']).split_once(" | ").expect("two columns");
        listed.extend(names.split(", ").map(|name| format!("{name} {level}")));
    }
    let rules =
        AlertRule::ALL.iter().map(|rule| format!("`{}` {}", rule.name(), rule.level().name()));
    assert_eq!(listed, rules.collect::<Vec<_>>());
}
