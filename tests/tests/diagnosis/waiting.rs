//! Waiting is advised only for work that can end, and work that is stuck is never healthy.

use cluster_files::Snapshot;
use diagnosis::Report;
use diagnosis::cure::drafts::CureKind;
use diagnosis::findings::sample_diff::ChangePace;
use diagnosis::findings::{Cause, Prognosis};
use sim::StoreId;
use sim::health::{Code, Health};
use sim::ids::MINUTE;
use sim::region::{Peer, PeerRole};
use tests::console::type_line;
use tests::{exam, operator};

use super::situation::{FIVE, Situation};

const THREE: &str = "store 1,2,3 tikv\ntable db.t regions 40";
const SHOW_PAUSED: &str = "pd-ctl scheduler show --status paused";

/// A placement policy has begun to move 36 GiB to each of three disks of this size.
fn policy_onto(capacity: &str) -> Situation {
    Situation::after(
        &format!(
            "store 1,2,3 tikv label disk ssd\nstore 4,5,6 tikv label disk hdd capacity {capacity}\n\
            table db.t regions 36 size 1024"
        ),
        "CREATE PLACEMENT POLICY fast CONSTRAINTS=\"[+disk=ssd]\"; \
         CREATE PLACEMENT POLICY slow CONSTRAINTS=\"[+disk=hdd]\"; \
         ALTER TABLE db.t PLACEMENT POLICY = fast; wait 10m; \
         ALTER TABLE db.t PLACEMENT POLICY = slow; wait 20s",
    )
}

fn sample_after(situation: &mut Situation, wait: &str) -> Snapshot {
    type_line(&mut situation.run, wait);
    let mut files = operator::files(&mut situation.run);
    files.push(("schedulers-paused.json".to_owned(), type_line(&mut situation.run, SHOW_PAUSED)));
    operator::read(&files)
}

fn compare<'a>(earlier: &Snapshot, later: &'a Snapshot) -> Report<'a> {
    let mut report = exam::report(later);
    report.compare_with_earlier(earlier);
    report
}

fn paces(report: &Report<'_>) -> Vec<ChangePace> {
    let diff = report.sample_diff.as_ref().expect("both samples are complete");
    diff.changes.iter().map(|change| change.pace).collect()
}

#[test]
fn nobody_is_told_to_wait_for_copies_that_do_not_fit() {
    let scale_in = Situation::after(
        "store 1,2,3 tikv\ntable db.t regions 36 size 1024",
        "add store 4 tikv; resize disk of 4 to 30GiB; wait 15s; pd-ctl store delete 1; wait 15s",
    );
    let tiflash = Situation::after(
        "store 1,2,3 tikv\nstore 4 tiflash capacity 30GiB\ntable db.t regions 90 size 1024",
        "ALTER TABLE db.t SET TIFLASH REPLICA 1; wait 40s",
    );
    for (mut situation, code, full_stores) in [
        (policy_onto("30GiB"), Code::RuleUnmet, 3),
        (scale_in, Code::StoreOffline, 1),
        (tiflash, Code::TiflashMissing, 1),
    ] {
        let finding = situation.finding(code);
        let [Cause::NoRoom(shortage)] = &finding.causes[..] else {
            panic!("{}", situation.short())
        };
        assert_eq!((shortage.stores[0], shortage.stores.len()), (StoreId(4), full_stores));
        assert_eq!(finding.prognosis, Prognosis::Stays);
        assert!(finding.cures.iter().all(|cure| cure.kind != CureKind::Wait));

        operator::follow(&mut situation.run, &finding.cures[0].steps).expect("the cure works");
        let cured = exam::report(&sample_after(&mut situation, "wait 20m")).findings;
        assert!(cured.iter().all(|finding| finding.code != code), "{code:?}");
    }
}

#[test]
fn copies_that_fit_end_by_themselves() {
    assert_eq!(policy_onto("49GiB").finding(Code::RuleUnmet).prognosis, Prognosis::ByItself);
}

#[test]
fn progress_promises_no_end_without_room() {
    let mut moving = policy_onto("30GiB");
    let later = sample_after(&mut moving, "wait 20s");
    let report = compare(&operator::read(&moving.files), &later);

    assert_eq!(report.findings[0].prognosis, Prognosis::Stays);
    assert_eq!(paces(&report), [ChangePace::Unknown; 3]);
    let much_later = exam::report(&sample_after(&mut moving, "wait 20m")).findings;
    assert!(much_later.iter().any(|finding| finding.code == Code::RuleUnmet));
}

#[test]
fn a_scale_out_that_is_stuck_is_a_fault() {
    for (stop, cause) in [
        ("pause balance-region-scheduler 3600", Cause::BalancerPaused),
        ("remove balance-region-scheduler", Cause::BalancerMissing),
    ] {
        let mut stuck =
            Situation::after(THREE, &format!("pd-ctl scheduler {stop}; add store 4 tikv; wait 1m"));
        let later = sample_after(&mut stuck, "wait 2m");
        let report = compare(&operator::read(&stuck.files), &later);
        let finding = &report.findings[0];
        assert_eq!((report.health, finding.code), (Health::Degraded, Code::WorkStuck));
        assert_eq!((&finding.stores[..], &finding.causes[..]), (&[StoreId(4)][..], &[cause][..]));

        type_line(&mut stuck.run, &finding.cures[0].steps[0].command());
        let cured = sample_after(&mut stuck, "wait 5m");
        assert_eq!(compare(&later, &cured).health, Health::Healthy, "{stop}");
    }
}

#[test]
fn a_scale_out_that_was_paused_halfway_is_stuck() {
    let mut paused = Situation::after(
        "store 1,2,3 tikv\ntable db.t regions 90",
        "add store 4 tikv; wait 1m; \
         pd-ctl scheduler pause balance-region-scheduler 3600; wait 1m",
    );
    let later = sample_after(&mut paused, "wait 2m");

    assert!(later.stores[&StoreId(4)].region_count > Some(7));
    assert_eq!(compare(&operator::read(&paused.files), &later).findings[0].code, Code::WorkStuck);
}

#[test]
fn a_store_that_its_weight_keeps_empty_is_not_stuck() {
    let mut weightless = Situation::after(
        THREE,
        "pd-ctl scheduler pause balance-region-scheduler 3600; add store 4 tikv; wait 1m; \
         pd-ctl store weight 4 1 0; wait 1m",
    );
    let earlier = operator::read(&weightless.files);
    let mut later = sample_after(&mut weightless, "wait 2m");
    assert_eq!(compare(&earlier, &later).health, Health::Healthy);

    later.stores.get_mut(&StoreId(4)).expect("it was added").region_weight_percent = None;
    assert_eq!(compare(&earlier, &later).findings[0].code, Code::WorkStuck);
}

#[test]
fn a_move_that_is_stuck_is_a_fault() {
    let mut later = operator::read(&Situation::after(FIVE, "wait 10m").files);
    let region = &mut later.regions[0];
    let store =
        (1..=5).map(StoreId).find(|id| region.peer_on(*id).is_none()).expect("two are free");
    let learner = Peer { id: sim::PeerId(90_000), store, role: PeerRole::Learner };
    region.peers.push(learner);
    later.operators = Some([(region.id, "balance-region".to_owned())].into());
    later.pending_peers.insert(learner.id);
    assert_eq!(exam::report(&later).health, Health::Healthy);

    let earlier_by = |minutes: u64| Snapshot {
        now_ms: later.now_ms.map(|ms| ms - minutes * MINUTE),
        ..later.clone()
    };
    let report = compare(&earlier_by(2), &later);
    assert_eq!((paces(&report), report.health), (vec![ChangePace::Unknown], Health::Healthy));

    let report = compare(&earlier_by(7), &later);
    assert_eq!((paces(&report), report.health), (vec![ChangePace::Stuck], Health::Degraded));
    assert_eq!(report.findings[0].code, Code::WorkStuck);
    assert_eq!(report.findings[0].stores, [store]);
}

#[test]
fn a_store_that_pd_has_no_reason_to_fill_is_not_stuck() {
    let policy = "CREATE PLACEMENT POLICY fast CONSTRAINTS=\"[+disk=ssd]\"; \
        ALTER TABLE db.t PLACEMENT POLICY = fast; wait 1m; add store 4 tikv";
    for (table, commands) in [
        ("regions 120 size 1", "add store 4 tikv"),
        ("regions 60", "add store 4 tikv; resize disk of 4 to 30GiB"),
        ("regions 60", policy),
    ] {
        let setup = format!("store 1,2,3 tikv label disk ssd\ntable db.t {table}");
        let mut idle = Situation::after(&setup, &format!("{commands}; wait 2m"));
        let later = sample_after(&mut idle, "wait 2m");
        assert!(later.stores[&StoreId(4)].region_count < Some(4), "{commands}");
        let report = compare(&operator::read(&idle.files), &later);
        assert_eq!((paces(&report), report.health), (vec![], Health::Healthy), "{commands}");
    }
}

#[test]
fn a_paused_scheduler_is_a_note_that_survives_masking() {
    let answer = format!("$ {SHOW_PAUSED}\n[\"balance-leader-scheduler\", \"scatter-range-bank\"]");
    let paused = Situation::after(FIVE, "wait 1s").with("paste", &answer).masked();

    assert_eq!(paused.health(), Health::Healthy);
    let evidence = paused.evidence(Code::SchedulerPaused).concat();
    assert!(evidence.contains("balance-leader") && !evidence.contains("bank"), "{evidence}");
}

/// Store 3 leads no Region, and the files show no evict-leader scheduler.
fn without_leaders() -> Situation {
    Situation::after(THREE, "pd-ctl scheduler add evict-leader-scheduler 3; wait 10m")
        .without_logs()
        .without("evict-leader.json")
        .edit("evict-leader-scheduler", "label-scheduler")
}

fn pd_line(message: &str) -> String {
    format!("[2025/05/06 10:01:00.000 +08:00] [INFO] [evict.go:1] [\"{message}\"] [store-id=3]\n")
}

#[test]
fn an_eviction_for_slowness_is_read_from_the_scheduler_or_the_log() {
    for (name, text) in [
        ("disk.json", r#"{"recovery-duration":1800,"evict-stores":[3]}"#),
        ("network.json", r#"{"evict-stores":[],"paused-network-slow-stores":[3]}"#),
        ("pd.log", &pd_line("detected slow store, start to evict leaders")),
        ("paused.log", &pd_line("detected network slow store, start to pause scheduler")),
        ("evicted.log", &pd_line("evicted network slow store")),
    ] {
        let evicted = without_leaders().with(name, text).masked();
        assert_eq!(evicted.finding(Code::SlowStoreEvicted).stores, [StoreId(3)], "{name}");
        assert_eq!(evicted.health(), Health::Degraded);
        assert!(!evicted.short().contains(Code::StoreWithoutLeaders.name()));
    }
}

#[test]
fn a_logged_eviction_that_has_ended_is_no_fault() {
    let begins = pd_line("detected slow store, start to evict leaders");
    let ends = pd_line("slow store has been recovered");
    let network = pd_line("evicted network slow store") + &pd_line("deleting network slow store");
    for ended in [
        without_leaders().with("pd.log", &format!("{begins}{ends}")),
        without_leaders().with("pd.log", &network),
        without_leaders().with("pd.log", &begins).with("slow.json", r#"{"evict-stores":[]}"#),
        Situation::after(THREE, "wait 10m").with("old-leader.log", &begins),
    ] {
        assert_eq!(ended.health(), Health::Healthy, "{}", ended.short());
    }
}

#[test]
fn a_store_without_leaders_leads_to_the_source_that_its_release_has() {
    let old = without_leaders()
        .with("evict-slow-store.json", r#"{"recovery-duration":1800,"evict-stores":null}"#);
    assert_eq!(old.health(), Health::Healthy);
    assert!(old.short().contains("Search the logs of all PD members"), "{}", old.short());

    let older = without_leaders()
        .with("evict-slow-store.json", "not implements")
        .with("schedulers-paused.json", "null\n");
    assert_eq!(older.health(), Health::Healthy, "{}", older.short());

    let new = without_leaders().with_version("8.5.5").short();
    assert!(new.contains("pd-ctl scheduler config evict-slow-store-scheduler"), "{new}");
}
