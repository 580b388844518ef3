//! Faults and files that neither the incidents nor the random clusters have.

use diagnosis::findings::Prognosis;
use sim::health::{Code, Health};
use tests::console::type_line;
use tests::exam::{self, Score};
use tests::operator;

use super::situation::{FIVE, Situation};

#[test]
fn a_table_whose_rule_is_lost_gets_its_tiflash_replica_back() {
    let delete = "curl -X DELETE http://127.0.0.1:2379/pd/api/v1/config/rule/tiflash/table-45-r";
    let mut lost = Situation::after(FIVE, &format!("{delete}; wait 2m"));
    assert_eq!(lost.finding(Code::TiflashMissing).tables, ["shop.orders"]);
    let mut score = Score::default();
    assert_eq!(exam::treat(&mut lost.run, "lost rule", &mut score), Ok(1));
    assert!(score.violations.is_empty(), "{score}");
}

#[test]
fn voters_that_share_a_zone_break_the_isolation_level() {
    let setup = "store 1,2 tikv zone a\nstore 3 tikv zone b\ntable db.t regions 2";
    let isolate = "pd-ctl config set location-labels zone; pd-ctl config set isolation-level zone";
    let mut shared = Situation::after(setup, &format!("{isolate}; wait 2m"));
    let finding = shared.finding(Code::RuleUnmet);
    assert_eq!(finding.prognosis, Prognosis::Stays);
    assert!(shared.causes(Code::RuleUnmet)[0].contains("`isolation-level` zone"), "{finding:?}");
    operator::follow(&mut shared.run, &finding.cures[0].steps).expect("the steps can be typed");
    type_line(&mut shared.run, "wait 5m");
    assert_eq!(exam::diagnose(&mut shared.run).0, Health::Healthy);
}

#[test]
fn silent_tiflash_stores_name_the_tables_that_they_leave_unserved() {
    let losses = |stores| {
        let silent = Situation::after(FIVE, &format!("stop store {stores}; wait 40s"));
        exam::report(&operator::read(&silent.files)).losses
    };
    assert_eq!(losses("6,7"), ["queries on TiFlash fail for shop.orders"]);
    assert_eq!(losses("6"), [""; 0]);
}

#[test]
fn a_slow_store_is_not_healthy() {
    let scored = |score| {
        let score = format!("\"slow_score\": {score}");
        Situation::after(FIVE, "wait 1s").edit("\"slow_score\": 1", &score)
    };
    assert_eq!(scored(79).health(), Health::Healthy);
    assert!(scored(80).evidence(Code::StoreSlow)[0].contains("slow score of 80"));
}

#[test]
fn the_scheduler_that_relieves_a_slow_store_is_not_removed_again() {
    let mut slow = Situation::after(FIVE, "slow disk of 1 by 2s; wait 1m");
    let steps = slow.finding(Code::StoreSlow).cures[0].steps.clone();
    operator::follow(&mut slow.run, &steps).expect("the steps can be typed");
    type_line(&mut slow.run, "wait 2m");
    let cluster = operator::cluster(&slow.run);
    let mut leaders = cluster.region_ids().filter_map(|id| cluster.leader_of(id));
    assert!(leaders.all(|leader| leader.store().0 != 1));
    drop(leaders);
    let (_, findings) = exam::diagnose(&mut slow.run);
    assert_eq!(exam::codes(&findings)[..2], ["store-slow", "evict-leader"]);
    assert!(findings.iter().all(|finding| finding.cures.is_empty()), "{findings:?}");
}

#[test]
fn a_store_that_tiup_shows_as_down_is_not_taken_for_up() {
    let shown = |state| {
        let row = format!("tikv-1:20160  tikv  tikv-1  20160/20180  {state}  /data  /tikv");
        Situation::after(FIVE, "wait 1s").with("nodes", &row).health()
    };
    assert_eq!([shown("Up"), shown("Down")], [Health::Healthy, Health::Degraded]);
}

#[test]
fn an_earlier_save_does_not_bring_back_a_stopped_leader() {
    let mut both = Situation::after(FIVE, "stop store 1; wait 90s");
    both.files.extend(Situation::after(FIVE, "wait 1s").files);
    assert_eq!(both.health(), Health::Degraded);
}

#[test]
fn a_recovery_names_the_tables_that_its_steps_cannot_check() {
    let mut lost = Situation::after(FIVE, "stop store 1,2; wait 1m");
    lost.files.retain(|(_, text)| !text.contains("items"));
    let causes = lost.causes(Code::NoMajority);
    assert!(causes.iter().any(|it| it.contains("have no name") && it.contains("46")), "{causes:?}");
}

#[test]
fn a_scale_in_ends_by_itself_only_among_fit_stores() {
    let course = |before| {
        let commands = format!("{before}; pd-ctl store delete 1; wait 1s");
        Situation::after(FIVE, &commands).finding(Code::StoreOffline).prognosis
    };
    assert_eq!(course("wait 15s"), Prognosis::ByItself);
    let held = "pd-ctl config set replica-schedule-limit 0; pd-ctl store delete 1; wait 1s";
    let stuck = Situation::after(FIVE, held).finding(Code::StoreOffline);
    assert_eq!(stuck.summary(view::Lang::En), "a scale-in is stuck");
    assert_eq!(course("fill disk of 2; wait 15s"), Prognosis::Unknown);
}
