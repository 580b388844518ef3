//! Advice follows from the report's own evidence: the first step of a finding's first cure is the
//! right next thing, and work that goes as intended is no fault.

use cluster_files::Snapshot;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::drafts::CureKind;
use diagnosis::cure::waits::StepWait;
use diagnosis::findings::{Finding, Prognosis};
use diagnosis::report::next_step::NextStep;
use diagnosis::report::plan_report::advice;
use sim::health::log::{LogMatch, LogMessage};
use sim::health::{Code, Health};
use sim::ids::MINUTE;
use sim::placement::Rule;
use sim::region::{Peer, PeerRole};
use sim::{PeerId, RegionId, StoreId};
use tests::console::type_line;
use tests::{exam, operator};
use view::Lang;

use super::situation::Situation;

const THREE: &str = "store 1,2,3 tikv\ntable db.t regions 4";
const FOUR: &str = "store 1,2,3,4 tikv\ntable db.t regions 12";
const FIVE: &str = "store 1,2,3,4,5 tikv\ntable db.t regions 4";
const RECOVER: &str = "stop store 1,2; wait 30s; pd-ctl unsafe remove-failed-stores 1,2";
const DIES_FULL: &str = "fill disk of 2 to 100%; wait 1m; stop store 2; wait 5m";

/// The finding that the report's next step is for, and that step.
#[track_caller]
fn next(situation: &Situation) -> (Finding, PlannedCommand) {
    let input = operator::read(&situation.files);
    let report = exam::report(&input);
    let finding = NextStep::from_report(&report).and_then(NextStep::finding);
    let finding = finding.unwrap_or_else(|| panic!("{:#?}", report.findings));
    (finding.clone(), finding.cures[0].steps[0].clone())
}

fn stores(ids: &[u64]) -> Vec<StoreId> {
    ids.iter().copied().map(StoreId).collect()
}

/// A row of `tiup cluster display`.
fn node_row(role: &str, host: &str, state: &str) -> String {
    format!("{host}:4000  {role}  {host}  4000  linux/x86_64  {state}  -  /deploy\n")
}

/// The last line of a log, which has a `message` at a time.
fn logged(message: LogMessage, time_ms: u64) -> LogMatch {
    LogMatch {
        message,
        file: "node.log".to_owned(),
        count: 1,
        since_ms: Some(time_ms),
        last_ms: Some(time_ms),
        log_end_ms: Some(time_ms),
        details: Vec::new(),
        quote: None,
        has_survived_restart: false,
        role: None,
        frequent_errors: Vec::new(),
    }
}

/// The verdict and the findings if a sample from so many `minutes` before showed the same.
fn unchanged_for(minutes: u64, input: &Snapshot) -> (Health, Vec<Finding>) {
    let earlier =
        Snapshot { now_ms: input.now_ms.map(|ms| ms - minutes * MINUTE), ..input.clone() };
    let mut report = exam::report(input);
    report.compare_with_earlier(&earlier);
    (report.health, report.findings)
}

#[track_caller]
fn with_code(findings: &[Finding], code: Code) -> &Finding {
    let found = findings.iter().find(|finding| finding.code == code);
    found.unwrap_or_else(|| panic!("only {:?}", exam::codes(findings)))
}

/// Gives the first Region a learner on a store, and returns the IDs of both.
fn add_learner(input: &mut Snapshot, store: StoreId) -> (RegionId, PeerId) {
    let id = PeerId(9_000 + store.0);
    input.regions[0].peers.push(Peer { id, store, role: PeerRole::Learner });
    (input.regions[0].id, id)
}

#[test]
fn the_nodes_of_given_up_stores_have_to_be_removed() {
    let mut recovered = Situation::after(FIVE, &format!("{RECOVER}; wait 12m")).with_display("");

    let (finding, step) = next(&recovered);

    assert_eq!((recovered.health(), finding.code), (Health::Degraded, Code::GivenUpNodeDeployed));
    assert!(
        recovered.evidence(finding.code)[0].ends_with("tikv-1:20160, tikv-2:20160"),
        "{finding:?}"
    );
    assert_eq!(
        step.command(),
        "tiup cluster scale-in CLUSTER_NAME -N tikv-1:20160,tikv-2:20160 --force"
    );
    assert!(step.gate().is_some() && finding.cures[0].gives_up == stores(&[1, 2]));

    operator::follow(&mut recovered.run, &finding.cures[0].steps).expect("the cure runs");
    type_line(&mut recovered.run, "wait 1m");
    recovered.files = operator::files(&mut recovered.run);
    assert_eq!(recovered.without_logs().with_display("").health(), Health::Healthy);
}

#[test]
fn no_node_is_removed_while_its_data_may_be_needed_or_its_store_is_unknown() {
    let running = Situation::after(FIVE, &format!("{RECOVER}; wait 1s")).with_display("");
    assert!(!running.printed().contains(Code::GivenUpNodeDeployed.name()));

    let mut recovered = Situation::after(FIVE, &format!("{RECOVER}; wait 12m")).with_display("");
    let listed = type_line(&mut recovered.run, "pd-ctl store");
    let all = std::mem::replace(&mut recovered.files[0].1, listed);
    let (finding, step) = next(&recovered);
    assert_eq!(finding.code, Code::GivenUpNodeDeployed);
    assert_eq!(step.command(), "pd-ctl store --state Tombstone > tombstones.json");

    let without_regions = recovered.with("all.json", &all).without("region.json");
    assert_eq!(without_regions.finding(Code::GivenUpNodeDeployed).cures, []);
}

#[test]
fn a_store_that_died_on_a_full_disk_gets_space_before_its_start() {
    // With its log, the line about the disk is evidence for the same finding.
    for situation in
        [Situation::after(THREE, DIES_FULL), Situation::after(THREE, DIES_FULL).without_logs()]
    {
        let (finding, step) = next(&situation);

        assert_eq!((finding.code, step), (Code::StoreDown, PlannedCommand::FreeDisk(stores(&[2]))));
        assert!(situation.evidence(finding.code)[0].contains("0 GiB of 1024 GiB"), "{finding:?}");
        assert!(situation.causes(finding.code)[0].contains("full disk"), "{finding:?}");
        assert_eq!(finding.cures[0].steps[1].task(), Some(&DeployTask::Start(stores(&[2]))));
    }

    // No logs are deleted if the store's own data fills the disk.
    let mut input = operator::read(&Situation::after(THREE, DIES_FULL).files);
    let store = input.stores.get_mut(&StoreId(2)).expect("PD lists it");
    let disk = store.space.as_mut().expect("PD keeps the figures");
    disk.used_mib = disk.capacity_mib;
    let findings = exam::report(&input).findings;
    let first = &with_code(&findings, Code::StoreDown).cures[0].steps[0];
    assert_eq!(*first, PlannedCommand::EnlargeDisk(stores(&[2])));
}

#[test]
fn stores_with_disk_space_are_started_before_room_is_made_on_others() {
    let mut outage = Situation::after(THREE, &format!("{DIES_FULL}; stop store 3; wait 1m"));
    let start = DeployTask::Start(stores(&[3]));

    let (finding, step) = next(&outage);

    assert_eq!((finding.code, step.task()), (Code::NoMajority, Some(&start)));
    let all = &outage.finding(Code::StoreDown).cures[0].steps;
    assert_eq!((all[0].task(), &all[2]), (Some(&start), &PlannedCommand::FreeDisk(stores(&[2]))));

    // The plan prefers that store too, and warns of the other.
    let input = operator::read(&outage.files);
    let report = exam::report(&input);
    assert_eq!(advice::bring_back_cures(&report)[0].steps[0].task(), Some(&start));
    assert!(advice::warnings(&report).iter().any(|warning| warning.contains("full disk: 2.")));

    operator::follow(&mut outage.run, &finding.cures[0].steps).expect("the majority is back");

    // If every start needs room, that comes first.
    let both = "fill disk of 3 to 100%; fill disk of 2 to 100%; wait 1m; stop store 2,3; wait 1m";
    let (finding, step) = next(&Situation::after(THREE, both));
    assert_eq!((finding.code, step), (Code::NoMajority, PlannedCommand::FreeDisk(stores(&[2, 3]))));
}

#[test]
fn the_fault_that_causes_the_loss_comes_first() {
    let start = DeployTask::Start(stores(&[3]));
    for disk in ["88%", "100%"] {
        let lines = format!("stop store 3; fill disk of 1 to {disk}; wait 3m");
        let mut situation = Situation::after(THREE, &lines);

        let (finding, step) = next(&situation);

        assert_eq!((finding.code, step.task()), (Code::StoreDown, Some(&start)), "{disk}");
        operator::follow(&mut situation.run, &finding.cures[0].steps).expect("the store starts");
        type_line(&mut situation.run, "wait 2m");
        situation.files = operator::files(&mut situation.run);
        assert_eq!(situation.without_logs().health(), Health::Degraded, "{disk}");
    }

    // With two full disks, a start would not end the refusals.
    let lines = "stop store 3; fill disk of 1 to 100%; fill disk of 2 to 100%; wait 3m";
    assert_eq!(next(&Situation::after(THREE, lines)).0.code, Code::DiskFull);

    let stopped = Situation::after(THREE, "stop store 3; wait 1m");
    let without_tidb = stopped.with("nodes.txt", &node_row("tidb", "sql-1", "Down"));
    let (finding, step) = next(&without_tidb);
    assert_eq!(finding.code, Code::NodeDown);
    assert_eq!(step.command(), "tiup cluster start CLUSTER_NAME -N sql-1:4000");
    let with_spare = without_tidb.with("more.txt", &node_row("tidb", "sql-2", "Up"));
    assert_eq!(next(&with_spare).0.code, Code::StoreDown);
}

#[test]
fn a_hanging_recovery_names_the_store_to_start_and_those_to_keep_stopped() {
    let lines = "stop store 1,2,5; wait 3m; pd-ctl unsafe remove-failed-stores 1,2; wait 3m";
    let hanging = Situation::after(FIVE, lines).with_display("");

    let (finding, step) = next(&hanging);

    assert_eq!(step.task(), Some(&DeployTask::Start(stores(&[5]))));
    let causes = hanging.causes(finding.code);
    assert_eq!(causes.len(), 2, "{causes:?}");
    assert!(causes[0].starts_with("The recovery waits for store 5,"));
    assert!(causes[1].contains("stopped: 1, 2."));

    // Every fault lasts until the recovery ends, so a second sample calls none of them stuck.
    let input = operator::read(&hanging.files);
    assert_eq!(unchanged_for(10, &input).1, exam::report(&input).findings);
}

#[test]
fn a_display_that_the_files_have_is_quoted_instead_of_asked_for() {
    let refusal = "[2025/05/06 10:00:30.000 +08:00] [FATAL] [server.rs:1] \
        [\"failed to start node: StoreTombstone(\\\"store is tombstone\\\")\"]\n";
    let refused = Situation::after(THREE, "wait 15s").without_logs().with("new.log", refusal);
    let step =
        |situation: &Situation| situation.finding(Code::StartRefused).cures[0].steps[0].clone();
    assert_eq!(step(&refused).task(), Some(&DeployTask::Display));

    let shown = refused.with_display("");
    assert!(step(&shown).note(Lang::En).contains("shows no node as down"));

    let down = shown.with("more.txt", &node_row("tikv", "new", "Down"));
    assert!(step(&down).note(Lang::En).ends_with("shows as down: new:4000"));
}

#[test]
fn a_report_claims_no_more_about_pd_than_the_files_show() {
    let limited = "pd-ctl config set replica-schedule-limit 0; stop store 1; wait 1m";
    let report = Situation::after(FOUR, limited).short();
    assert!(report.contains("PD cannot rebuild") && !report.contains("30 min"), "{report}");

    let leaderless = Situation::after(THREE, "stop pd 1,2; wait 1m").with_display("");
    let evidence = leaderless.evidence(Code::PdNoMajority);
    assert!(evidence[0].contains("Some may be running"), "{evidence:?}");
}

#[test]
fn stores_that_tiup_cannot_ask_pd_about_are_neither_up_nor_down() {
    let leaderless = Situation::after(THREE, "stop pd 1,2; wait 1m").without_logs();
    let snapshot = operator::read(&leaderless.files);

    let stores = snapshot.topology.nodes.values().filter(|node| node.engine().is_some());
    assert_eq!(stores.map(|node| node.status).collect::<Vec<_>>(), [None; 3]);
    let findings = exam::report(&snapshot).findings;
    let codes: Vec<_> = findings.iter().map(|finding| finding.code).collect();
    assert_eq!(codes, [Code::PdNoMajority, Code::ToolError]);
}

#[test]
fn a_store_that_pd_drained_for_its_full_disk_is_not_taken_for_given_up() {
    let drained = Situation::after(FOUR, "fill disk of 2 to 100%; wait 10m; stop store 2; wait 1m");
    let input = operator::read(&drained.files);
    assert!(input.regions.iter().all(|region| region.peer_on(StoreId(2)).is_none()));

    let start = &drained.finding(Code::StoreDown).cures[0].steps[1];

    assert_eq!(start.note(Lang::En), Lang::En.text("step-start-store"));
}

#[test]
fn the_start_of_a_store_that_pd_does_not_list_has_a_caution() {
    let input = operator::read(&Situation::after(THREE, "wait 1s").files);
    let note = |id| DeployTask::Start(stores(&[id])).into_step(&input).note(Lang::En);

    assert!(note(44).contains("Never start a store that was removed by unsafe recovery"));
    assert!(!note(1).contains("removed by unsafe recovery"));
}

#[test]
fn a_full_disk_that_only_a_log_shows_is_named_by_that_log() {
    let mut logs = Situation::after(THREE, DIES_FULL);
    logs.files.retain(|(name, text)| name.ends_with(".log") && text.contains("AlreadyFull"));

    let step = &logs.finding(Code::DiskFull).cures[0].steps[0];

    assert!(step.note(Lang::En).contains(&format!("({})", logs.files[0].0)), "{step:?}");
}

#[test]
fn disks_that_their_own_data_fills_get_new_stores_and_no_file_is_deleted() {
    let setup = "store 1,2,3 tikv capacity 100GiB\ntable db.t regions 9 size 10000";
    let (finding, step) = next(&Situation::after(setup, "wait 1m"));

    assert_eq!((finding.code, finding.cures[0].kind), (Code::LowSpace, CureKind::AddStores));
    assert!(matches!(step, PlannedCommand::DescribeStores(new) if new.len() == 3));
    assert_eq!(finding.cures[1].steps, [PlannedCommand::EnlargeDisk(stores(&[1, 2, 3]))]);

    let half = setup.replace("10000", "5000");
    let (_, step) = next(&Situation::after(&half, "fill disk of 1 to 90%; wait 1m"));
    assert_eq!(step, PlannedCommand::FreeDisk(stores(&[1])));
}

#[test]
fn the_network_is_tested_on_the_links_that_fail() {
    let cut = Situation::after(FOUR, "load all 2/min; wait 1m; cut 1 2; wait 15m");

    let (finding, _) = next(&cut);

    let steps = &finding.cures[0].steps;
    assert_eq!((finding.code, steps.len()), (Code::NetworkFault, 2));
    for (step, (from, to)) in steps.iter().zip([(1, 2), (2, 1)]) {
        let note = step.note(Lang::En);
        assert!(
            note.contains(&format!("-{from}.log, test the connection to TiKV {to} ")),
            "{note}"
        );
        assert_eq!(step.command(), format!("nc -zv -w 5 tikv-{to} 20160"));
    }

    // Without logs, the leaders that report the down peers are the other ends.
    let (finding, step) = next(&cut.without_logs());
    assert_eq!(
        (finding.code, step.command().as_str()),
        (Code::DownPeer, "nc -zv -w 5 tikv-2 20160")
    );
    let note = step.note(Lang::En);
    assert!(note.contains("their Regions (IDs: 1)") && note.ends_with("tikv-1 20160`"), "{note}");
}

#[test]
fn a_dead_store_that_is_being_scaled_in_is_waited_for() {
    let scale_in = "stop store 4; wait 3m; tiup cluster scale-in prod -N tikv-4:20160; wait 5s";
    let mut leaving = Situation::after(FOUR, scale_in);

    let (finding, step) = next(&leaving);

    assert_eq!((finding.code, step), (Code::StoreOffline, StepWait::Tombstone(StoreId(4)).into()));
    let down = leaving.finding(Code::StoreDown);
    assert_eq!((down.prognosis, down.cures[0].kind), (Prognosis::WithOthers, CureKind::Wait));
    assert_eq!(down.follows_from, Some(Code::StoreOffline));

    // If the scale-in does not advance, the store is a fault of its own again.
    let (_, findings) = unchanged_for(10, &operator::read(&leaving.files));
    let down = with_code(&findings, Code::StoreDown);
    assert_eq!((down.prognosis, down.cures[0].kind), (Prognosis::Stays, CureKind::Start));

    // Without PD's rules and limit, nothing shows that it can do without the store.
    let mut unknown = operator::read(&leaving.files);
    unknown.config = Default::default();
    let findings = exam::report(&unknown).findings;
    let down = with_code(&findings, Code::StoreDown);
    assert_eq!((down.prognosis, down.cures[0].kind), (Prognosis::Unknown, CureKind::Start));

    operator::follow(&mut leaving.run, &finding.cures[0].steps).expect("the scale-in ends");
}

#[test]
fn a_dead_store_explains_only_the_timeouts_just_after_its_death() {
    let lines = "stop store 4; wait 20m; pd-ctl store delete 4; wait 1s";
    let input = operator::read(&Situation::after(FOUR, lines).without_logs().files);
    let died_ms = input.stores[&StoreId(4)].last_heartbeat.expect("it has reported");
    let first_cure = |minutes_later: u64| {
        let mut input = input.clone();
        let timeout = LogMessage::OperatorTimeout(input.regions[0].id);
        input.log_matches.push(logged(timeout, died_ms + minutes_later * MINUTE));
        with_code(&exam::report(&input).findings, Code::StoreDown).cures[0].kind
    };

    assert_eq!((first_cure(10), first_cure(19)), (CureKind::Wait, CureKind::Start));
}

#[test]
fn the_learner_of_a_running_move_does_not_make_a_scale_in_look_stuck() {
    let lines = "stop store 4; wait 40s; pd-ctl store delete 4; wait 1s";
    let mut input = operator::read(&Situation::after(FOUR, lines).with_version("6.5.0").files);
    let mut regions = input.regions.iter_mut().filter(|region| region.peers.len() == 3);
    let region = regions.find(|region| region.peer_on(StoreId(4)).is_some()).expect("most have");
    let free = stores(&[1, 2, 3]).into_iter().find(|store| region.peer_on(*store).is_none());
    let store = free.expect("it has only two of them");
    region.peers.push(Peer { id: PeerId(9_000), store, role: PeerRole::Learner });
    let operators = input.operators.as_mut().expect("they were saved");
    operators.insert(region.id, "replace-rule-offline-peer".to_owned());

    let findings = exam::report(&input).findings;

    assert_eq!(with_code(&findings, Code::StoreOffline).prognosis, Prognosis::ByItself);
}

#[test]
fn a_dead_store_whose_scale_in_is_blocked_is_started() {
    for obstacle in ["pd-ctl config set replica-schedule-limit 0", "stop store 3"] {
        let lines = format!("stop store 4; {obstacle}; wait 1m; pd-ctl store delete 4; wait 5s");
        let down = Situation::after(FOUR, &lines).finding(Code::StoreDown);
        assert_eq!((down.prognosis, down.cures[0].kind), (Prognosis::Stays, CureKind::Start));
    }
}

#[test]
fn harmless_lookups_are_ended_by_a_reload_without_a_look_at_known_nodes() {
    let lines = "load all 2/min; tiup cluster scale-in prod -N tikv-4:20160; \
        wait until store 4 is Tombstone; wait 10m; tiup cluster prune prod; wait 30m";
    let pruned = Situation::after("store 1,2,3,4 tikv\ntable db.t regions 6", lines);
    assert_eq!(next(&pruned).1.task(), Some(&DeployTask::CheckTopology));

    let shown = pruned.with_display("");
    let (finding, step) = next(&shown);

    assert_eq!(finding.summary(Lang::En), Lang::En.text("summary-harmless-lookups"));
    assert_eq!(
        step.command(),
        "tiup cluster reload CLUSTER_NAME -N tikv-1:20160,tikv-2:20160,tikv-3:20160"
    );

    let dead_machine = "monitor:3000  grafana  monitor  3000  Down  -  /grafana\n";
    let finding = shown.with("more.txt", dead_machine).finding(Code::AddressLookup);
    assert_eq!(finding.cures[0].steps[0].task(), Some(&DeployTask::CheckTopology));
}

#[test]
fn a_learner_that_is_being_moved_is_no_fault_unless_it_stays_pending() {
    let mut input = operator::read(&Situation::after(FOUR, "wait 2m").without_logs().files);
    let lacks_peer = |store: &StoreId| input.regions[0].peer_on(*store).is_none();
    let target = stores(&[1, 2, 3, 4]).into_iter().find(lacks_peer).expect("it has three voters");
    let (_, learner) = add_learner(&mut input, target);
    input.pending_peers.insert(learner);
    input.operators = Some(Default::default());

    assert_eq!(exam::report(&input).health, Health::Healthy);
    assert_eq!(unchanged_for(2, &input).0, Health::Healthy);
    let (health, findings) = unchanged_for(10, &input);
    assert_eq!(health, Health::Degraded);
    assert_eq!(with_code(&findings, Code::PendingPeer).prognosis, Prognosis::Stays);

    // One sample is enough if no peer on the store works, or if the learner is down.
    let mut cut_off = input.clone();
    let peers = input.regions.iter().filter_map(|region| region.peer_on(target));
    cut_off.pending_peers.extend(peers.map(|peer| peer.id));
    let findings = exam::report(&cut_off).findings;
    assert!(with_code(&findings, Code::PendingPeer).regions.contains(&input.regions[0].id));
    input.down_peers.insert(learner);
    assert_eq!(exam::report(&input).health, Health::Degraded);
}

#[test]
fn dead_peers_that_pd_leaves_between_two_samples_are_removed_by_hand() {
    let mut whole = operator::read(&Situation::after(THREE, "wait 1m").without_logs().files);
    let (region, _) = add_learner(&mut whole, StoreId(44));
    // PD has no Region for some keys, and does not count one on its stores.
    let mut with_gap = whole.clone();
    with_gap.regions.remove(1);
    with_gap.problems.push(cluster_files::Problem::Gaps { count: 1 });
    let count = with_gap.regions.len() as u64;
    with_gap.stores.values_mut().for_each(|store| store.region_count = Some(count));

    for input in [whole, with_gap] {
        let removal = PlannedCommand::RemovePeer(region, StoreId(44));
        let findings = exam::report(&input).findings;
        let cures = &with_code(&findings, Code::DeadPeer).cures;
        assert!(cures.iter().all(|cure| !cure.steps.contains(&removal)));

        let (_, findings) = unchanged_for(15, &input);

        let stuck = with_code(&findings, Code::DeadPeer);
        assert_eq!((stuck.prognosis, &stuck.cures[0].steps), (Prognosis::Stays, &vec![removal]));
    }
}

#[test]
fn a_second_sample_settles_a_fault_that_has_no_progress_to_measure() {
    let slow = Situation::after(THREE, "slow disk of 1 by 600ms; wait 1m").without_logs();
    let input = operator::read(&slow.files);
    let after = |minutes| with_code(&unchanged_for(minutes, &input).1, Code::StoreSlow).prognosis;

    assert_eq!((after(2), after(10)), (Prognosis::Unknown, Prognosis::Stays));
}

#[test]
fn a_fault_without_stores_has_lasted_only_if_it_is_the_same_and_goes_on() {
    let sound = || Situation::after(THREE, "wait 1s").without_logs();
    let prognosis = |code: Code, mut earlier: Snapshot, later: &Snapshot| {
        earlier.now_ms = later.now_ms.map(|ms| ms - 10 * MINUTE);
        let mut report = exam::report(later);
        report.compare_with_earlier(&earlier);
        with_code(&report.findings, code).prognosis
    };

    let down = |host| operator::read(&sound().with("nodes", &node_row("tidb", host, "Down")).files);
    assert_eq!(prognosis(Code::NodeDown, down("a"), &down("a")), Prognosis::Stays);
    assert_eq!(prognosis(Code::NodeDown, down("b"), &down("a")), Prognosis::Unknown);

    let full = |minutes_ago: u64| {
        let mut input = operator::read(&sound().files);
        let now_ms = input.now_ms.expect("the stores report");
        input.log_matches.push(logged(LogMessage::NoSpaceLeft, now_ms - minutes_ago * MINUTE));
        input
    };
    assert_eq!(prognosis(Code::NoSpaceLeft, full(10), &full(0)), Prognosis::Stays);
    assert_eq!(prognosis(Code::NoSpaceLeft, full(0), &full(0)), Prognosis::Unknown);
}

#[test]
fn a_peer_is_removed_once_although_its_region_spans_two_rules() {
    // PD 5.4 keeps surplus peers while a voter is down.
    let old = Situation::after(THREE, "wait 1m").without_logs().with_version("5.4.3");
    let mut input = operator::read(&old.files);
    let region = input.regions[0].clone();
    let follower = region.peers.iter().find(|peer| input.leaders.get(&region.id) != Some(&peer.id));
    input.down_peers.insert(follower.expect("it has three voters").id);
    for store in stores(&[44, 45]) {
        add_learner(&mut input, store);
    }
    let default = input.rules[0].clone();
    let boundary = sim::region::Key::new(b"m");
    input.rules = vec![
        Rule { end: boundary.clone(), ..default.clone() },
        Rule { id: "rest".to_owned(), start: boundary, ..default },
    ];

    let findings = exam::report(&input).findings;

    let mut steps = with_code(&findings, Code::DeadPeer).cures[0].steps.clone();
    steps.retain(|step| matches!(step, PlannedCommand::RemovePeer(..)));
    assert_eq!(steps, [44, 45].map(|store| PlannedCommand::RemovePeer(region.id, StoreId(store))));
}

#[test]
fn a_store_without_leaders_is_named_and_the_schedulers_are_asked_for() {
    let setup = "store 1,2,3 tikv\ntable db.t regions 32";
    let balanced = Situation::after(setup, "wait 7m");
    assert!(!balanced.printed().contains(Code::StoreWithoutLeaders.name()));

    let evicted = Situation::after(setup, "pd-ctl scheduler add evict-leader-scheduler 1; wait 7m")
        .without("evict-leader.json");
    assert_eq!(evicted.finding(Code::StoreWithoutLeaders).follows_from, Some(Code::EvictLeader));

    let unexplained = evicted.without("scheduler.json");
    let note = unexplained.finding(Code::StoreWithoutLeaders);
    assert_eq!((unexplained.health(), note.stores), (Health::Healthy, stores(&[1])));
    assert_eq!(note.cures[0].steps[0].command(), "pd-ctl scheduler show > scheduler.json");
}

#[test]
fn racks_are_uneven_also_if_there_are_more_racks_than_replicas() {
    let sound = Situation::after("store 1,2,3,4,5,6,7 tikv\ntable db.t", "wait 1s");
    let crowded = |racks: [(&str, u64); 7]| {
        let mut input = operator::read(&sound.files);
        input.rules[0].location_labels = vec!["rack".to_owned()];
        for (store, (rack, replicas)) in input.stores.values_mut().zip(racks) {
            store.meta.labels.insert("rack".to_owned(), rack.to_owned());
            store.region_count = Some(replicas);
        }
        let findings = exam::report(&input).findings;
        findings.into_iter().find(|note| note.code == Code::UnevenStores).map(|note| note.stores)
    };

    let four_in_one = [("a", 40), ("b", 40), ("c", 40), ("d", 15), ("d", 15), ("d", 15), ("d", 15)];
    assert_eq!(crowded(four_in_one), Some(stores(&[1, 2, 3])));
    // No rack has over a third of the stores, so the labels are not to blame for this.
    let pairs = [("a", 40), ("b", 15), ("b", 15), ("c", 15), ("c", 15), ("d", 15), ("d", 15)];
    assert_eq!(crowded(pairs), None);
}
