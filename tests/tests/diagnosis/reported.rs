//! Situations that operators and public reports have met, each with its right answer.

use cluster_files::{Reader, Snapshot};
use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use diagnosis::cure::checks::StepCheck;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::drafts::{CureDraft, CureKind};
use diagnosis::cure::gate::with_gates;
use diagnosis::cure::safeguards::Cure;
use diagnosis::report::{json, lines};
use expect_test::expect;
use sim::Release;
use sim::health::{Code, Health};
use tests::console::type_line;
use tests::exam::{self, truth};
use tests::{operator, script};

use super::archives::{self, check_safety};
use super::situation::{FIVE, Situation};

fn case(name: &str) -> Snapshot {
    archives::read(Reader::default(), &format!("reported/{name}"))
}

/// The lines of a report as a terminal has them, followed by those of `--cure` for each folded
/// cure.
fn printed(input: &Snapshot) -> String {
    let report = exam::report(input);
    let mut lines = lines::diagnosis(&report);
    for finding in &report.findings {
        for (index, cure) in finding.cures.iter().enumerate() {
            if cure.loss().is_some() {
                lines.extend(lines::cure(finding, index, report.lang));
            }
        }
    }
    lines.iter().map(|line| format!("{}\n", line.text)).collect()
}

#[test]
fn each_case_has_its_verdict_and_its_cause_first() {
    use Health::{Degraded, Healthy, Unavailable, Unknown};
    for (name, health, first) in [
        ("routine-move", Healthy, Some(Code::OperatorRunning)),
        ("routine-split", Healthy, None),
        ("no-reserve-small-disk", Healthy, None),
        ("disk-freed-then-restarted", Healthy, None),
        ("one-dropped-connection", Healthy, Some(Code::PastErrors)),
        ("same-host", Healthy, Some(Code::SharedMachine)),
        ("recovery-emptied", Healthy, Some(Code::RecoveryDamage)),
        ("unprivileged-sql", Unknown, None),
        ("leader-changed", Unknown, Some(Code::PdLeaderNew)),
        ("store-down", Degraded, Some(Code::StoreDown)),
        ("slow-store", Degraded, Some(Code::StoreSlow)),
        ("pd-member-down", Degraded, Some(Code::PdMemberDown)),
        ("dr-learners-missing", Degraded, Some(Code::RuleUnmet)),
        ("tiflash-cut-off", Degraded, Some(Code::DownPeer)),
        ("tiflash-back-3-minutes", Degraded, Some(Code::DownPeer)),
        ("pd-8480", Degraded, Some(Code::StartRefused)),
        ("tikv-11076", Degraded, Some(Code::StoreUnregistered)),
        ("pd-5753-no-regions", Degraded, Some(Code::RecoveryFailed)),
        ("stale-region", Unavailable, Some(Code::NoLeader)),
        ("drained-disk", Degraded, Some(Code::LowSpace)),
        ("lost-zone", Degraded, Some(Code::StoreDown)),
        ("pd-5417", Healthy, Some(Code::UnevenStores)),
        ("pd-7121", Healthy, Some(Code::IsolationIgnored)),
        ("tidb-17186", Degraded, Some(Code::PdMemberDown)),
        ("tidb-operator-3349", Unavailable, Some(Code::PdNotBootstrapped)),
        ("tiflash-2470", Degraded, Some(Code::TiflashBehind)),
        ("scale-in-ends-between-files", Degraded, Some(Code::StoreOffline)),
        ("peers-on-compute-node", Degraded, Some(Code::DeadPeer)),
        ("shared-pd-url", Degraded, Some(Code::PdMemberDown)),
        ("store-zero", Unknown, Some(Code::ToolError)),
    ] {
        let input = case(name);
        let report = exam::report(&input);
        assert_eq!(
            (report.health, report.findings.first().map(|it| it.code)),
            (health, first),
            "{name}"
        );
    }
}

#[test]
fn each_case_says_what_helps_and_nothing_that_misleads() {
    for (name, said, unsaid) in [
        ("tiflash-cut-off", "store has fallen behind, a network link to it is cut", "REPLICA 0"),
        ("recovery-emptied", "ADMIN CHECK TABLE", "remove-failed-stores 1"),
        ("operator-pod-down", "kubectl describe pod -n db basic-tikv-2", "tiup"),
        ("pd-member-down", "tiup cluster start prod -N", "CLUSTER_NAME"),
        ("erased-store-8.5.8", "tikv#17875 is not fixed in any release", "fixed in 8.5.8"),
        ("pd-5753", "6.5.0 has the fix", "This problem goes away by itself"),
        ("leftover-rule", "config/rule/tiflash/table-101-r", "scale-out"),
        ("stale-region", "raft region -r", "remove-failed-stores 1"),
        ("slow-voter", "scheduler add evict-leader-scheduler 3", "Do not run `unsafe"),
        ("store-cut-off", "lead their Regions (IDs: 1, 2, 4, 5)", "Save both files again"),
        ("lost-zone", "Degraded: zone z1 is down", "Degraded: a member"),
        ("failed-recovery", "Next", "stay Offline"),
        ("forced-scale-in", "remove-failed-stores 4,5", "cluster start CLUSTER_NAME"),
        ("damaged-sst", "000123.sst", "cluster start CLUSTER_NAME"),
        ("damaged-sst", "pd-ctl store delete 12", "damaged in /data/tikv-20160"),
        ("damaged-sst", "if every Region has a majority without it", "Treat its data as lost"),
        ("tiup-881", "look for PD at pd-1:2379", "no heartbeat for"),
        ("tiup-881", "tiup cluster restart", "cluster start CLUSTER_NAME"),
        ("pd-9858", "data takes 0 GiB, and other files take 24 GiB", "DROP TABLE"),
        ("pd-5417", "into each `rack`", "TiKV 7"),
        ("pd-8480", "fixed in 6.5.11, 7.1.6, 7.5.4, 8.1.2 and 8.3", "Before 7.5.4"),
        ("tidb-17186", "7699000000000000001", "pd-5:2379"),
        ("tidb-operator-3349", "the cluster 7300000000000000001", "pd-ctl store"),
        ("scale-in-ends-between-files", "ended while the files were saved: 5", "no longer exist"),
        ("shared-pd-url", "Degraded: members of PD share a client URL", "tiup cluster start"),
        ("store-zero", "fixed in 5.1.5, 5.3.2, 5.4.2 and 6.1.0", "remove-tombstone"),
        ("peers-on-compute-node", "TiDB_DDL_101/table_rule_101_0", "tiup cluster start"),
        ("peers-on-compute-node", "compute node: First reset the placement policy", "store delete"),
        ("learner-in-the-way", "learner on store 1064 to replace a voter", "Too few TiKV stores"),
        (
            "learner-in-the-way",
            "pd-ctl operator add remove-peer 30 1064",
            "This problem goes away by itself",
        ),
        (
            "long-down-learners",
            "replicas are down: Remove the dead replica",
            "This problem goes away by itself",
        ),
    ] {
        let input = case(name);
        let text = printed(&input) + json::diagnosis(&exam::report(&input)).to_string().as_str();
        assert!(
            printed(&input).contains(said) && !text.contains(unsaid),
            "{name}:\n{}",
            printed(&input)
        );
    }
}

/// Every step of every cure in a case's report, under the code of its finding.
fn cure_steps(name: &str) -> String {
    let input = case(name);
    let mut text = String::new();
    for finding in exam::report(&input).findings {
        for cure in &finding.cures {
            text += &format!("{:?}:\n", finding.code);
            for step in &with_gates(&cure.steps) {
                if let PlannedCommand::Check(StepCheck::Silent(silence)) = step {
                    text += &format!("  Silent({:?})\n", silence.stores);
                    continue;
                }
                if let PlannedCommand::Check(StepCheck::AddressesUnused { addresses, .. }) = step {
                    text += &format!("  AddressesUnused({addresses:?})\n");
                    continue;
                }
                text += &match step.task() {
                    _ if step.is_irreversible() => format!("  {}\n", step.command()),
                    Some(task) => format!("  {task:?}\n"),
                    None => format!("  {step:?}\n"),
                };
            }
        }
    }
    text.replace("NewStore ", "").replace("VoterShortage { dead: ", "{ ")
}

/// Starting the node on another port would register an empty store beside the one with the data.
#[test]
fn a_node_with_a_duplicated_address_first_gets_its_disk_back() {
    assert!(printed(&case("duplicated-address")).contains("check that the data disk is mounted"));
    expect![[r#"
        NoMajority:
          CheckMount
          Start([StoreId(2), StoreId(3)])
          Await(Majority([StoreId(2), StoreId(3)], [{ [StoreId(2), StoreId(3)], missing: 1 }]))
        NoMajority:
          Silent([StoreId(2), StoreId(3)])
          AddressesUnused(["10.0.1.2:20160", "10.0.1.3:20160"])
          Disable([StoreId(2), StoreId(3)])
          StopLost([StoreId(2), StoreId(3)])
          ShowOperators
          Silent([StoreId(2), StoreId(3)])
          pd-ctl unsafe remove-failed-stores 2,3
          AwaitRecovery(CreatedRegions)
          Await(Regions(MajorityWithout([StoreId(2), StoreId(3)])))
          Silent([StoreId(2), StoreId(3)])
          AddressesUnused(["10.0.1.2:20160", "10.0.1.3:20160"])
          Check(Regions(MajorityWithout([StoreId(2), StoreId(3)])))
          tiup cluster scale-in CLUSTER_NAME -N 10.0.1.2:20160,10.0.1.3:20160 --force
          DescribeStores([{ engine: TiKv, labels: {} }, { engine: TiKv, labels: {} }])
          ScaleOut(TiKv, 2)
          Await(UpCount(3))
        StoreDown:
          CheckMount
          Start([StoreId(2), StoreId(3)])
          Await(Up([StoreId(2), StoreId(3)]))
        StartRefused:
          CheckMount
    "#]]
    .assert_eq(&cure_steps("duplicated-address"));
}

#[test]
fn a_store_with_an_erased_disk_is_deleted() {
    assert!(printed(&case("erased-disks")).contains("pd-ctl store delete 6"));
    expect![[r#"
        StoreDown:
          CheckMount
          Start([StoreId(1), StoreId(6)])
          Await(Up([StoreId(1), StoreId(6)]))
        StoreDown:
          Silent([StoreId(1), StoreId(6)])
          AddressesUnused(["10.0.1.1:20160", "10.0.1.6:20160"])
          Disable([StoreId(1), StoreId(6)])
          StopLost([StoreId(1), StoreId(6)])
          Check(Scheduling)
          Silent([StoreId(1), StoreId(6)])
          pd-ctl store delete 1
          pd-ctl store delete 6
          Await(Tombstone(StoreId(1)))
          Await(Tombstone(StoreId(6)))
          Await(Regions(NoPeerOn([StoreId(1), StoreId(6)])))
          Silent([StoreId(1), StoreId(6)])
          AddressesUnused(["10.0.1.1:20160", "10.0.1.6:20160"])
          Check(Regions(NoPeerOn([StoreId(1), StoreId(6)])))
          tiup cluster scale-in CLUSTER_NAME -N 10.0.1.1:20160,10.0.1.6:20160 --force
        StartRefused:
          CheckMount
        StartRefused:
          Silent([StoreId(6)])
          AddressesUnused(["10.0.1.6:20160"])
          Disable([StoreId(6)])
          StopLost([StoreId(6)])
          Check(Scheduling)
          Silent([StoreId(6)])
          pd-ctl store delete 6
          Await(Tombstone(StoreId(6)))
          Await(Regions(NoPeerOn([StoreId(6)])))
          Silent([StoreId(6)])
          AddressesUnused(["10.0.1.6:20160"])
          Check(Regions(NoPeerOn([StoreId(6)])))
          tiup cluster scale-in CLUSTER_NAME -N 10.0.1.6:20160 --force
    "#]]
    .assert_eq(&cure_steps("erased-disks"));
}

#[test]
fn a_full_disk_is_freed_before_its_store_starts() {
    assert!(printed(&case("tikv-10708")).contains("space_placeholder_file"));
    expect![[r#"
        DiskFull:
          FreeDisk([StoreId(1), StoreId(4), StoreId(5)])
    "#]]
    .assert_eq(&cure_steps("tikv-10708"));
}

#[test]
fn a_cure_is_printed_whole_or_as_the_command_for_its_script() {
    let input = case("long-cure");
    let mut report = exam::report(&input);
    let steps = report.findings[0].cures[1].steps.clone();
    let text = printed(&input);
    assert!(steps.len() > 30 && steps.iter().all(|step| text.contains(&step.command())), "{text}");
    let draft = CureDraft::new(CureKind::GiveUp, vec![steps; 20].concat());
    let long = Cure::check(draft, &input, &diagnosis::facts::from_snapshot(&input));
    report.findings[0].cures[1] = long.expect("its steps have passed before");
    let lines = lines::findings(&report, lines::PrintedCures::All);
    assert!(lines.iter().any(|it| it.text.contains("--script no-majority:2")));
}

#[test]
fn a_reset_needs_evidence_and_keeps_the_location_labels() {
    assert!(!printed(&case("location-labels")).contains("REPLICA 0"));
    let line = "[2026/01/01 00:00:00.000 +00:00] [INFO] [a.rs:1] \
        [\"tombstone peer receives a stale message\"] [region_id=12] \n";
    let mut reader = Reader::default();
    reader.read("tiflash_tikv.log", line.repeat(2).as_bytes()).expect("a text can be read");
    let text = printed(&archives::read(reader, "reported/location-labels"));
    assert!(text.contains(r#"SET TIFLASH REPLICA 2 LOCATION LABELS "zone";"#), "{text}");
    assert!(!text.contains("REPLICA 2;"), "{text}");
}

#[test]
fn what_is_not_checked_is_not_safe() {
    use Safety::{Safe, Unknown, Unsafe};
    for (name, command, safety, reasons) in [
        ("second-scale-in", "pd-ctl store delete 4", Unsafe, "have to move"),
        ("leader-rule", "tiup cluster reload prod -R tikv", Unsafe, "cannot leave TiKV 1"),
        (
            "routine-split",
            "tiup cluster reload prod -R tikv --force",
            Unsafe,
            "does not move leaders",
        ),
        ("busy-store", "restart store 1", Unknown, "busy"),
        ("compute-node", "stop store 9", Unknown, "compute node"),
        ("dr-auto-sync", "stop store 3", Unknown, "DR Auto-Sync"),
        (
            "force-on-offline",
            "tiup cluster scale-in c -N 10.0.1.3:20160 --force",
            Unknown,
            "not Down",
        ),
        ("routine-split", "restart host 10.0.1.1", Unknown, "pd-ctl health"),
        ("routine-split", "restart store 1", Safe, "keeps a majority"),
        ("one-dropped-connection", "restart store 1", Safe, "keeps a majority"),
        ("slow-voter", "tiup cluster stop prod -N 10.0.1.2:20160", Unsafe, "a store is slow"),
        ("store-cut-off", "restart store 3", Safe, "keeps a majority"),
        ("tidb-17186", "restart host pd-2", Unsafe, "2 of its 4"),
        (
            "failed-recovery",
            "tiup cluster scale-in c -N 10.0.1.1:20160 --force",
            Unknown,
            "Tombstone",
        ),
        ("last-of-zone", "pd-ctl store delete 3", Safe, "only 2 values of `zone`"),
        (
            "location-labels",
            r#"ALTER TABLE shop.orders SET TIFLASH REPLICA 0 LOCATION LABELS "zone""#,
            Safe,
            "the table’s queries run on TiKV and can overload it",
        ),
    ] {
        let input = case(name);
        let verdict = check_safety(&exam::report(&input), command);
        let has_reason = verdict.reasons.iter().any(|reason| reason.text.contains(reasons));
        assert!(verdict.safety == safety && has_reason, "{name}: {verdict:#?}");
    }
}

#[test]
fn dropping_tables_is_named_where_the_stores_own_data_fills_the_disks() {
    let mut input = case("tikv-10708");
    assert!(!printed(&input).contains("DROP TABLE"));
    for disk in input.stores.values_mut().filter_map(|store| store.space.as_mut()) {
        disk.used_mib = disk.capacity_mib - disk.available_mib;
    }
    let text = printed(&input);
    assert!(text.contains("DROP TABLE") && text.contains("half of their reserve"), "{text}");
}

#[test]
fn a_pause_of_tiflash_can_be_accepted_only_for_a_rolling_restart() {
    let input = case("one-tiflash-replica");
    let report = exam::report(&input);
    let upgrade = "tiup cluster upgrade prod v8.5.8";
    let refused = check_safety(&report, upgrade);
    assert_eq!(refused.safety, Safety::Unsafe);
    assert!(refused.reasons.iter().all(|it| it.text.contains("--accept-tiflash-pause")));
    let accepting = |command| {
        let mut intent = ProposedCommand::parse(command, view::Lang::En).expect("it is a command");
        intent.accepts_tiflash_pause = true;
        SafetyVerdict::new(&report, &intent).safety
    };
    assert_eq!(accepting(upgrade), Safety::Safe);
    assert_eq!(accepting("tiup cluster stop prod -R tiflash"), Safety::Unsafe);
}

#[test]
fn the_first_screen_starts_the_stores_and_the_member_of_a_lost_zone() {
    let text = printed(&case("lost-zone"));
    let (first_screen, _) = text.split_once("[store-down]").expect("the finding follows");
    assert!(first_screen.contains("-N 10.0.1.1:20160,10.0.1.4:20160"), "{text}");
    assert!(first_screen.contains("-N pd-1:2379"), "{text}");
}

#[test]
fn a_masked_file_keeps_what_logs_and_members_show() {
    for name in ["tidb-17186", "tidb-operator-3349", "tiup-881", "damaged-sst", "forced-scale-in"] {
        let (input, mut file) = (case(name), Vec::new());
        cluster_files::write(&input.clone().masked(), &mut file).expect("memory can be written to");
        let text = String::from_utf8_lossy(&file).into_owned();
        assert!(!text.contains("pd-1") && !text.contains("10.0.1."), "{text}");
        let outline = |input: &Snapshot| {
            let findings = exam::report(input).findings.into_iter();
            findings.map(|it| (it.code, it.causes.len(), it.cures.len())).collect::<Vec<_>>()
        };
        assert_eq!(outline(&operator::read(&[("masked".to_owned(), text)])), outline(&input));
    }
}

#[test]
fn a_member_that_never_started_counts_against_replacing_another() {
    let mut input = case("tidb-17186");
    *input.pd_members.values_mut().next().expect("PD has members") = false;
    let report = exam::report(&input);
    let cures = &report.findings[0].cures;
    let commands: Vec<_> = cures[0].steps.iter().map(|step| step.command()).collect();
    assert!(commands[0].contains("cluster start") && commands[2].contains("member delete id"));
    // Two of four members cannot remove a third.
    let mut steps = cures.iter().flat_map(|cure| &cure.steps);
    assert!(steps.all(|step| !step.command().contains("scale-in")), "{cures:#?}");
}

#[test]
fn a_slow_store_without_leaders_is_not_evicted_again() {
    let lines = "slow disk of 1 by 600ms; wait 30s; pd-ctl scheduler add evict-leader-scheduler 1";
    let cluster = Situation::after(FIVE, &format!("{lines}; wait 1m"));
    assert_eq!(cluster.without("evict-leader.json").finding(Code::StoreSlow).cures, []);
}

#[test]
fn a_cure_adds_room_before_it_removes_a_store() {
    let input = case("no-room");
    let report = exam::report(&input);
    let steps = &report.findings[0].cures[1].steps;
    let place = |words: &str| steps.iter().position(|step| step.command().contains(words));
    assert!(place("cluster scale-out").is_some_and(|added| Some(added) < place("store delete 4")));
}

#[test]
fn a_muted_code_stays_listed_and_takes_its_consequences_along() {
    let input = case("store-down");
    let mut report = exam::report(&input);
    report.muted = vec![Code::FewReplicas];
    assert_eq!(report.health_unless_muted(), Health::Degraded);
    report.muted = vec![Code::StoreDown];
    assert_eq!((report.health, report.health_unless_muted()), (Health::Degraded, Health::Healthy));
    assert_eq!(json::diagnosis(&report)["findings"][0]["muted"], true);
}

#[test]
fn a_log_past_its_limit_gives_no_all_clear() {
    let line = |table: u64| {
        format!(
            "[2026/01/01 00:00:00.000 +00:00] [INFO] [a.go:1] \
             [\"Tiflash replica is not available\"] [tableID={table}] \n\
             [2026/01/01 00:00:00.000 +00:00] [INFO] [a.go:1] [\"operator timeout\"] \
             [region-id={table}] \n"
        )
    };
    for (count, is_whole) in [(1_000, true), (1_001, false)] {
        let input = operator::read(&[("tidb.log".to_owned(), (1..=count).map(line).collect())]);
        let has_unread_file = input.problems.iter().any(cluster_files::Problem::is_unread_file);
        assert_eq!(has_unread_file, !is_whole, "{count}");
    }
}

#[test]
fn before_6_1_a_lost_majority_is_cured_with_tikv_ctl() {
    let setup = "store 1 tikv\nstore 2 tikv\nstore 3 tikv\ntable db.t regions 2";
    let release = Release::from_name("5.1.1").expect("it is known");
    let configs = [scenario::ClusterConfig::from_release(release)];
    let run = scenario::Run::new(script::cluster_of("old", setup), &configs, Some(1));
    let mut run = run.expect("the cluster is whole");
    for line in ["wait 1m", "stop store 1,2", "lose disk of 1", "lose disk of 2", "wait 1m"] {
        type_line(&mut run, line);
    }
    let (_, findings) = exam::diagnose(&mut run);
    let cure = findings[0].cures.last().expect("there is a cure");
    assert!(cure.steps.iter().any(|step| matches!(step, PlannedCommand::RepairOffline { .. })));
    assert_eq!(operator::follow(&mut run, &cure.steps), Ok(()));
    type_line(&mut run, "wait 1m");
    assert!(truth::Service::from_cluster(operator::cluster(&run)).is_whole);
}
