//! A finding that the stores, the rules or TiUP's nodes prove is reported without the Regions.

use diagnosis::findings::Prognosis;
use diagnosis::report::lines;
use sim::health::{Code, Health};
use tests::exam::report;
use tests::operator;

use super::recorded_steps::texts;
use super::situation::{FIVE, Situation};

const THREE: &str = "store 1,2,3 tikv\ntable 45 shop.orders regions 4";

fn without_regions(situation: Situation) -> Situation {
    let situation = situation.without("region.json").without_logs();
    assert!(operator::read(&situation.files).regions.is_empty());
    situation
}

/// Three stores, of which the first is Offline.
fn one_of_three_leaves() -> Situation {
    without_regions(Situation::after(THREE, "wait 1s"))
        .edit(r#""state_name": "Up""#, r#""state_name": "Offline""#)
}

#[test]
fn a_scale_in_that_leaves_too_few_stores_is_stuck() {
    let leaving = one_of_three_leaves();
    let finding = leaving.finding(Code::StoreOffline);

    assert_eq!(finding.prognosis, Prognosis::Stays);
    assert!(leaving.causes(Code::StoreOffline)[0].starts_with("Too few TiKV stores"));
    assert_eq!(finding.cures[0].steps[0].command(), "pd-ctl store cancel-delete 1");
    assert!(finding.cures.iter().all(|cure| cure.loss().is_none()));
}

#[test]
fn an_assumed_rule_or_enough_stores_prove_nothing() {
    let assumed = one_of_three_leaves().without("rules.json").without("config.json");
    let enough = without_regions(Situation::after(FIVE, "pd-ctl store delete 1"));
    for leaving in [assumed, enough] {
        assert_eq!(leaving.finding(Code::StoreOffline).prognosis, Prognosis::Unknown);
    }
    assert_eq!(without_regions(Situation::after(THREE, "wait 1s")).health(), Health::Unknown);
}

#[test]
fn a_limit_of_zero_holds_a_scale_in_up() {
    let commands = "pd-ctl config set replica-schedule-limit 0; pd-ctl store delete 1";
    let held = without_regions(Situation::after(FIVE, commands));

    assert_eq!(held.finding(Code::StoreOffline).prognosis, Prognosis::WithOthers);
    assert!(held.causes(Code::StoreOffline)[0].contains("replica-schedule-limit"));
}

#[test]
fn a_rule_for_more_voters_than_stores_is_unmet() {
    let short = without_regions(Situation::after(THREE, "pd-ctl config set max-replicas 5"));

    assert_eq!(short.health(), Health::Degraded);
    assert!(short.causes(Code::RuleUnmet)[0].contains("pd/default is 5"));
}

#[test]
fn a_tiflash_store_without_a_successor_stays_and_no_replica_is_dropped() {
    let leaving = without_regions(Situation::after(FIVE, "pd-ctl store delete 6; wait 1m"));
    let cures = leaving.finding(Code::StoreOffline).cures;

    assert!(leaving.causes(Code::StoreOffline)[0].starts_with("Too few TiFlash stores"));
    let mut steps = cures.iter().flat_map(|cure| &cure.steps);
    assert!(!steps.any(|step| step.command().contains("TIFLASH REPLICA")));
}

#[test]
fn a_tombstones_node_is_named_but_pruned_only_with_the_regions() {
    let mut texts = texts("tiup/tombstone-by-tiup");
    let printed = |texts: &[(String, String)]| -> String {
        let files = operator::read(texts);
        lines::diagnosis(&report(&files)).iter().map(|line| format!("{line}\n")).collect()
    };
    assert!(printed(&texts).contains("tiup cluster prune"));

    texts.retain(|(name, _)| !name.starts_with("region"));
    let text = printed(&texts);
    assert!(text.contains("as Tombstone: 10.0.1.") && text.contains("Keep the data"), "{text}");
    assert!(text.contains("pd-ctl region") && !text.contains("cluster prune"), "{text}");
}

#[test]
fn a_scale_in_names_the_only_target_if_that_is_low_on_space() {
    let report = |command: &str, available: &str| {
        let store = |id: u64, state: &str, available: &str, regions: u64| {
            let address = format!("tikv-{id}:20160");
            serde_json::json!({
                "store": {"id": id, "address": address, "version": "5.4.3", "state_name": state},
                "status": {"capacity": "200GiB", "available": available, "region_count": regions,
                    "last_heartbeat_ts": "2025-03-11T08:00:00Z"},
            })
        };
        let stores = [
            store(1, "Up", "150GiB", 90),
            store(2, "Up", "150GiB", 90),
            store(3, "Up", available, 0),
            store(4, "Offline", "150GiB", 90),
        ];
        let list = serde_json::json!({"count": 4, "stores": stores});
        let mut situation = Situation::after(THREE, "wait 1s");
        situation.files.clear();
        situation.with("stores.txt", &format!("» {command}\n{list:#}\n")).printed()
    };
    let cause = "stuck for lack of space";

    let low = report("store", "30GiB");
    assert!(low.contains(cause), "{low}");
    assert!(!report("store", "150GiB").contains(cause));
    assert_eq!(report("stores show", "30GiB"), low, "both commands list all stores");
}
