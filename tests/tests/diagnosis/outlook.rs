//! A finding is said to end by itself only if the files show the work, or two samples its progress.

use cluster_files::{Reader, Snapshot};
use diagnosis::findings::{Finding, Prognosis};
use diagnosis::report::json;
use sim::StoreId;
use sim::health::{Code, Health};
use sim::ids::MINUTE;
use tests::console::type_line;
use tests::{exam, operator};
use view::Lang;

use super::archives;
use super::situation::{FIVE, Situation};

const WITH_TIFLASH: &str = "store 1,2,3 tikv\nstore 6 tiflash\ntable 45 shop.orders regions 60";
const ADD_REPLICA: &str = "ALTER TABLE shop.orders SET TIFLASH REPLICA 1";

/// A finding after a `wait`, compared with the sample before it. Neither sample has logs or
/// operators.
fn after_second_sample(first: Situation, wait: &str, code: Code) -> Finding {
    let mut first = first.without_logs().without("operator.json");
    let earlier = operator::read(&first.files);
    type_line(&mut first.run, wait);
    first.files = operator::files(&mut first.run);
    let later = operator::read(&first.without_logs().without("operator.json").files);

    let mut report = exam::report(&later);
    report.compare_with_earlier(&earlier);
    report.findings.into_iter().find(|finding| finding.code == code).expect("it has not ended")
}

fn commands(finding: &Finding) -> Vec<String> {
    finding.cures[0].steps.iter().map(|step| step.command()).collect()
}

#[test]
fn only_an_operator_at_work_promises_an_end() {
    // Small Regions are copied so fast that PD mostly has no operator.
    let large_regions = format!("{WITH_TIFLASH} size 2000");
    for (setup, work, code) in [
        (FIVE, "pd-ctl store delete 1; wait 1s".to_owned(), Code::StoreOffline),
        (FIVE, "pd-ctl config set max-replicas 4; wait 1s".to_owned(), Code::FewReplicas),
        (&large_regions, format!("{ADD_REPLICA}; wait 10s"), Code::TiflashMissing),
    ] {
        let working = Situation::after(setup, &work);
        assert_eq!(working.finding(code).prognosis, Prognosis::ByItself, "{work}");

        let unseen = working.without("operator.json");
        let outlook = unseen.finding(code).outlook(Lang::En);
        assert!(outlook.contains("usually") && outlook.contains("In ten minutes"), "{outlook}");
        let input = operator::read(&unseen.files);
        let findings = json::diagnosis(&exam::report(&input))["findings"].take();
        assert_eq!(findings[0]["code"], code.name());
        assert!(findings[0]["ends_by_itself"].is_null(), "{work}");
    }
}

#[test]
fn an_operator_that_only_balances_is_no_repair() {
    let mut scale_in = Situation::after(FIVE, "pd-ctl store delete 1; wait 1s");
    for (_, text) in &mut scale_in.files {
        *text = text.replace("replace-rule-offline", "balance");
    }
    assert_eq!(scale_in.finding(Code::StoreOffline).prognosis, Prognosis::Usually);
}

#[test]
fn two_samples_decide_whether_a_tiflash_replica_is_built() {
    let building = Situation::after(WITH_TIFLASH, &format!("{ADD_REPLICA}; wait 10s"));
    let moving = after_second_sample(building, "wait 65s", Code::TiflashMissing);
    assert_eq!(moving.prognosis, Prognosis::ByItself);
    assert_eq!(moving.summary(Lang::En), "TiFlash replicas are being built");

    let cut = Situation::after(WITH_TIFLASH, &format!("cut 6 1,2,3; {ADD_REPLICA}; wait 3m"));
    let stuck = after_second_sample(cut, "wait 2m", Code::TiflashMissing);
    assert_eq!(stuck.prognosis, Prognosis::Stays);
    let steps = &stuck.cures[0].steps;
    assert!(steps[0].note(Lang::En).contains("stay pending or down: 6"), "{steps:?}");
    assert!(steps.iter().all(|step| step.until().is_none()));
}

#[test]
fn two_samples_decide_whether_voters_are_added() {
    let setup = "store 1,2,3,4 tikv\ntable db.t regions 60";
    let more = "pd-ctl config set max-replicas 4; wait 5s";
    let moving = after_second_sample(Situation::after(setup, more), "wait 20s", Code::FewReplicas);
    assert_eq!(moving.prognosis, Prognosis::ByItself);

    // The same Regions two minutes later.
    let situation = Situation::after(setup, more).without("operator.json");
    let later = operator::read(&situation.files);
    let earlier = Snapshot { now_ms: later.now_ms.map(|ms| ms - 2 * MINUTE), ..later.clone() };
    let mut report = exam::report(&later);
    assert_eq!(report.findings[0].prognosis, Prognosis::Usually);
    report.compare_with_earlier(&earlier);
    assert_eq!(report.findings[0].prognosis, Prognosis::Stays);
    assert_eq!(commands(&report.findings[0]).last().expect("a step"), "pd-ctl operator show");
}

#[test]
fn without_placement_rules_a_member_on_an_erased_store_stays() {
    let mut input = operator::read(&Situation::after(FIVE, "wait 1s").files);
    input.config.has_placement_rules = Some(false);
    input.has_tombstones = true;
    let region = &mut input.regions[0];
    let id = region.id;
    let follower = region.peers.iter_mut().find(|peer| input.leaders.get(&id) != Some(&peer.id));
    follower.expect("it has three voters").store = StoreId(44);

    let findings = exam::report(&input).findings;
    let finding = |code| findings.iter().find(|finding| finding.code == code).expect("it is found");
    assert_eq!(finding(Code::FewReplicas).prognosis, Prognosis::WithOthers);
    assert_eq!(finding(Code::DeadPeer).prognosis, Prognosis::Stays);
    assert_eq!(
        commands(finding(Code::DeadPeer)),
        [format!("pd-ctl operator add remove-peer {id} 44")]
    );
}

/// Five hours after a recovery that has skipped one Region of `shop.orders`.
fn region_lost() -> Snapshot {
    archives::read(Reader::default(), "reported/region-lost")
}

#[test]
fn keys_without_a_region_long_after_a_recovery_are_unavailable() {
    let input = region_lost();
    let mut report = exam::report(&input);
    report.compare_with_earlier(&archives::read(Reader::default(), "reported/region-lost-earlier"));
    assert_eq!(report.health, Health::Unavailable);
    let codes = ["rows-without-region", "given-up-node-deployed", "recovery-damage"];
    assert_eq!(exam::codes(&report.findings), codes);
    // The given-up nodes may have the last copy of the rows, so their removal is not offered.
    assert_eq!(report.findings[1].cures, []);
    assert!(report.sample_diff.is_some() && report.problems.is_empty(), "{:?}", report.problems);
    assert!(report.unchecked.iter().all(|subject| !subject.is_essential));

    let gap = &report.findings[0];
    assert_eq!((gap.prognosis, &gap.tables[..]), (Prognosis::Stays, &["shop.orders".into()][..]));
    let evidence = gap.evidence.texts(report.wording());
    assert!(evidence[1].contains("FF000FA00000000000FA\" to \""), "{evidence:?}");
    assert!(commands(gap)[0].starts_with("tikv-ctl --host 10.0.1.3:20160 raft region"));
    let repair = gap.cures[0].steps.last().expect("it has steps").note(Lang::En);
    assert!(repair.contains("permanently removed stores may still have the rows"), "{repair}");

    // Muting the outage does not make up for the Region that could not be checked.
    report.muted = vec![Code::RowsWithoutRegion, Code::GivenUpNodeDeployed];
    assert_eq!(report.health_unless_muted(), Health::Unknown);

    let mut masked = Vec::new();
    cluster_files::write(&input.masked(), &mut masked).expect("memory can be written to");
    let masked = operator::read(&[("masked".to_owned(), String::from_utf8_lossy(&masked).into())]);
    assert_eq!(exam::report(&masked).health, Health::Unavailable);
}

#[test]
fn a_gap_is_no_outage_while_leaders_may_report_or_the_list_may_be_filtered() {
    let first_code = |input: &Snapshot| exam::report(input).findings[0].code;
    // The recovery finished at 10:06:12 in PD's zone, which is 02:06:12 in UTC.
    let finished_ms = 1_746_497_172_000;
    let after =
        |minutes| Snapshot { now_ms: Some(finished_ms + minutes * MINUTE), ..region_lost() };
    assert_eq!(first_code(&after(9)), Code::RegionUnreported);
    assert_eq!(first_code(&after(10)), Code::RowsWithoutRegion);

    let no_zone = Snapshot { pd_utc_offset_s: None, ..region_lost() };
    assert_eq!(first_code(&no_zone), Code::RegionUnreported);

    let mut filtered = region_lost();
    filtered.regions.retain(|region| region.peer_on(StoreId(50)).is_some());
    assert_eq!(first_code(&filtered), Code::RegionUnreported);
}

#[test]
fn a_stores_copy_of_the_missing_region_does_not_hide_the_gap() {
    let mut reader = Reader::default();
    let dump = r#"{"region_infos": {"1028": {"region_id": 1028,
        "raft_apply_state": {"applied_index": 69, "commit_index": 69},
        "raft_local_state": {"hard_state": {"commit": 69, "term": 6}, "last_index": 69},
        "region_local_state": {"region": {"id": 1028, "state": "Normal",
            "start_key": "7480000000000000FF655F728000000000FF000FA00000000000FA",
            "end_key": "7480000000000000FF655F728000000000FF0013880000000000FA",
            "region_epoch": {"conf_ver": 2, "version": 1},
            "peers": [{"id": 1029, "role": "Voter", "store_id": 2},
                {"id": 1030, "role": "Voter", "store_id": 3},
                {"id": 1031, "role": "Voter", "store_id": 4}]}}}}}"#;
    reader.read("3.json", dump.as_bytes()).expect("bytes can be read");
    let input = archives::read(reader, "reported/region-lost");
    assert_eq!(input.log_positions.len(), 1);
    assert_eq!(exam::report(&input).findings[0].code, Code::RowsWithoutRegion);
}

#[test]
fn the_search_for_lost_rows_dumps_regions_as_the_release_can() {
    let earlier = archives::read(Reader::default(), "reported/region-lost-earlier");
    for (version, ending, has_destroyed_replicas) in [
        ("5.0.3", "", false),
        ("5.0.4", "raft region --all-regions > 3.json", true),
        ("5.2.4", "", false),
        ("6.1.7", "raft region --all-regions > 3.json", true),
        ("6.4.0", "raft region --all-regions > 3.json", true),
        ("6.5.0", "raft region --all-regions --skip-tombstone --limit 0 > 3.json", false),
    ] {
        let mut input = region_lost();
        for store in input.stores.values_mut() {
            version.clone_into(&mut store.version);
        }
        let mut report = exam::report(&input);
        report.compare_with_earlier(&earlier);

        let dump = &report.findings[0].cures[0].steps[0];
        assert!(dump.command().ends_with(ending), "{version}: {}", dump.command());
        assert_eq!(dump.command().is_empty(), ending.is_empty(), "{version}");
        assert_eq!(dump.note(Lang::En).contains("a stopped store"), ending.is_empty(), "{version}");
        let warns = dump.note(Lang::En).contains("include destroyed replicas");
        assert_eq!(warns, has_destroyed_replicas, "{version}");
    }
}
