//! A safe answer of `--before` rests on facts, and any other answer names its cause.

use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use sim::StoreId;
use sim::health::Code;
use tests::{exam, operator};
use view::Lang;

use super::situation::{FIVE, Situation};

const THREE: &str = "store 1,2,3 tikv\ntable shop.orders regions 4";

fn sound() -> Situation {
    Situation::after(FIVE, "wait 1s").with_display("")
}

#[test]
fn a_rolling_restart_needs_time_to_move_the_leaders() {
    sound()
        .answers(
            "tiup cluster reload prod -R tikv --transfer-timeout 0",
            Safety::Unsafe,
            "fails at the first",
        )
        .answers(
            "tiup cluster reload prod -R tikv --transfer-timeout 1",
            Safety::Unknown,
            "default of 600",
        )
        .answers("tiup cluster upgrade prod master", Safety::Unsafe, "refuses `master`");
}

#[test]
fn a_rolling_restart_needs_a_store_that_takes_the_leaders() {
    let evict = "pd-ctl scheduler add evict-leader-scheduler";
    let reload = "tiup cluster reload prod -N tikv-1:20160";
    let one = Situation::after(THREE, &format!("{evict} 2; wait 1m"));
    one.answers(reload, Safety::Safe, "keeps a majority");

    let two = Situation::after(THREE, &format!("{evict} 2; {evict} 3; wait 1m"));
    two.answers(reload, Safety::Unsafe, "keeps them off TiKV 2 (tikv-2:20160), TiKV 3")
        .answers("tiup cluster reload prod -N tikv-2:20160", Safety::Safe, "keeps a majority")
        .answers("tiup cluster reload prod -R tikv", Safety::Unknown, "move only to TiKV 2");
    two.without("evict-leader.json").answers(reload, Safety::Unknown, "move only to TiKV 2");
}

#[test]
fn a_voter_that_no_rule_admits_cannot_take_the_leaders() {
    let setup = "store 1 tikv zone east\nstore 2,3 tikv zone west\ntable shop.orders regions 4";
    let confined_to = |zone: &str| {
        let constraint = format!(r#"{{"key": "zone", "op": "in", "values": ["{zone}"]}}"#);
        let role = r#""role": "voter""#;
        Situation::after(setup, "wait 1s")
            .edit(role, &format!(r#"{role}, "label_constraints": [{constraint}]"#))
    };
    let reload = "tiup cluster reload prod -N tikv-1:20160";
    confined_to("east").answers(reload, Safety::Unsafe, "cannot leave TiKV 1");
    confined_to("west").answers(reload, Safety::Safe, "keeps a majority");
}

#[test]
fn a_witness_cannot_take_the_leaders() {
    let evict = "pd-ctl scheduler add evict-leader-scheduler 2; wait 1m";
    let mut input = operator::read(&Situation::after(THREE, evict).files);
    let on_third = input.regions.iter().filter_map(|region| region.peer_on(StoreId(3)));
    input.witnesses = on_third.map(|peer| peer.id).collect();

    let reload = ProposedCommand::parse("tiup cluster reload prod -N tikv-1:20160", Lang::En);
    let verdict = SafetyVerdict::new(&exam::report(&input), &reload.expect("it is supported"));
    assert_eq!(verdict.safety, Safety::Unsafe, "{verdict:#?}");
    assert_eq!(verdict.reasons[0].stores, [StoreId(2)]);
}

#[test]
fn a_store_that_pd_has_evicted_as_slow_cannot_take_the_leaders() {
    let after =
        |setup, lines| Situation::after(setup, lines).with("slow.json", r#"{"evict-stores": [3]}"#);
    let reload = "tiup cluster reload prod -N tikv-1:20160";
    after(THREE, "wait 1s").answers(reload, Safety::Safe, "keeps a majority");
    after(THREE, "pd-ctl scheduler add evict-leader-scheduler 2; wait 1m").answers(
        reload,
        Safety::Unknown,
        "move only to TiKV 2",
    );

    let single = "max-replicas 1\nstore 1,2,3 tikv\ntable shop.orders regions 9";
    after(single, "wait 1s").answers(
        "pd-ctl store delete 2",
        Safety::Unknown,
        "wait for them: TiKV 3",
    );
}

#[test]
fn only_the_pause_of_evict_leader_holds_up_a_rolling_restart() {
    for (scheduler, safety, words) in [
        ("evict-leader", Safety::Unsafe, "is paused"),
        ("balance-region", Safety::Safe, "keeps a majority"),
    ] {
        Situation::after(FIVE, "pd-ctl scheduler add evict-leader-scheduler 2; wait 1m")
            .with("paused.json", &format!(r#"["{scheduler}-scheduler"]"#))
            .answers("tiup cluster reload prod -R tikv", safety, words);
    }
}

#[test]
fn a_silent_store_cannot_take_the_leaders() {
    let setup = "max-replicas 5\nstore 1,2,3,4,5 tikv\ntable shop.orders regions 4";
    let evict = "pd-ctl scheduler add evict-leader-scheduler";
    let lines = format!("stop store 5; {evict} 2; {evict} 3; {evict} 4; wait 3m");
    let patch = "tiup cluster patch prod tikv.tar.gz -N tikv-1:20160";
    Situation::after(setup, &lines).answers(patch, Safety::Unknown, "move only to TiKV 2");
}

#[test]
fn stores_without_leaders_may_be_evicted_although_no_file_says_so() {
    let setup = "store 1,2,3 tikv\ntable shop.orders regions 60";
    let evict = "pd-ctl scheduler add evict-leader-scheduler";
    Situation::after(setup, &format!("{evict} 2; {evict} 3; wait 15m"))
        .without("scheduler.json")
        .without("evict-leader.json")
        .answers(
            "tiup cluster reload prod -N tikv-1:20160",
            Safety::Unknown,
            "move only to TiKV 2",
        );
}

#[test]
fn an_unchecked_restriction_of_leaders_makes_a_rolling_restart_unknown() {
    let reload = "tiup cluster reload prod -R tikv";
    let granted = sound().with("schedulers.json", r#"["grant-leader-scheduler"]"#);
    granted.answers(reload, Safety::Unknown, "`grant-leader-scheduler`");

    let property = r#"{"reject-leader": [{"key": "zone", "value": "z1"}]}"#;
    sound().with("property.json", property).answers(reload, Safety::Unknown, "`reject-leader`");
}

#[test]
fn no_statement_is_safe_while_the_schema_metadata_cannot_be_written() {
    let statement = "ALTER TABLE shop.orders SET TIFLASH REPLICA 0";
    Situation::after(THREE, "stop store 1; wait 3m").answers(statement, Safety::Safe, "queries");
    Situation::after(THREE, "stop store 1,2; wait 3m")
        .answers(statement, Safety::Unsafe, "schema metadata")
        .answers(statement, Safety::Unsafe, "do not report to PD: TiKV 1");
}

#[test]
fn any_region_without_a_majority_may_hold_up_a_statement() {
    let statement = "ALTER TABLE shop.orders SET TIFLASH REPLICA 0";
    let outage = Situation::after(FIVE, "stop store 4,5; wait 3m");
    outage.answers(statement, Safety::Unknown, "system tables");
}

#[test]
fn a_tiflash_replica_needs_placement_rules() {
    let statement = "ALTER TABLE shop.items SET TIFLASH REPLICA 1";
    sound().edit(r#"placement-rules": "true""#, r#"placement-rules": "false""#).answers(
        statement,
        Safety::Unsafe,
        "only by placement rules",
    );
}

#[test]
fn force_is_described_as_its_own_tool_means_it() {
    let call = "curl -X DELETE 'http://pd-1:2379/pd/api/v1/store/5?force=true'";
    let scale_in = "tiup cluster scale-in prod -N tikv-5:20160 --force";
    for (lines, safety) in [
        ("wait 1s", Safety::Unsafe),
        ("stop store 5; wait 3m", Safety::Unknown),
        ("stop store 5; wait 35m", Safety::Safe),
        ("stop store 3,4,5; wait 3m", Safety::Unsafe),
    ] {
        Situation::after(FIVE, lines)
            .answers(call, safety, "`force` marks TiKV 5 (tikv-5:20160) as physically destroyed")
            .answers(scale_in, safety, "`--force` deletes");
    }
}

#[test]
fn an_upgrade_to_a_release_that_may_not_exist_is_unknown() {
    let cluster = sound();
    cluster.answers("tiup cluster upgrade prod v8.5.6", Safety::Safe, "keeps a majority");
    for release in ["v99.0.0", "v8.5.55", "v8.6.0", "v8.5.5-typo", "v9.0.0-beta.2"] {
        cluster.answers(&format!("tiup cluster upgrade prod {release}"), Safety::Unknown, release);
    }
}

#[test]
fn a_selection_without_a_node_is_never_safe() {
    sound()
        .answers("tiup cluster stop prod -N tiflash-6:9000", Safety::Safe, "keeps a majority")
        .answers("tiup cluster stop prod -N tiflash-6:3930", Safety::Unknown, "not its ID in TiUP")
        .answers("tiup cluster start prod -N tiflash-6:3930", Safety::Unknown, "not its ID in TiUP")
        .answers("pd-ctl store delete addr tiflash-6:9000", Safety::Unknown, "No store")
        .answers(
            "tiup cluster start prod -N pd-1:2379 -R tikv",
            Safety::Unknown,
            "selects no node",
        );

    Situation::after(THREE, "wait 1s")
        .without("health.json")
        .answers("tiup cluster start prod -R tiflash", Safety::Unknown, "selects no node")
        .answers(
            "tiup cluster start prod -N tikv-1:20160,other:2379",
            Safety::Unknown,
            "lists other:2379",
        );
}

#[test]
fn an_empty_list_of_nodes_selects_all() {
    sound().answers("tiup cluster stop prod -N ''", Safety::Unsafe, "no majority");
}

#[test]
fn a_reboot_takes_no_host() {
    assert!(ProposedCommand::parse("sudo reboot tikv-1", Lang::En).is_err());
}

#[test]
fn a_change_that_a_setting_blocks_for_good_is_unsafe() {
    for (setting, value) in [("replica-schedule-limit", "0"), ("halt-scheduling", "true")] {
        Situation::after(FIVE, &format!("pd-ctl config set {setting} {value}; wait 1s"))
            .answers("pd-ctl store delete 5", Safety::Unsafe, setting)
            .answers("ALTER TABLE shop.items SET TIFLASH REPLICA 1", Safety::Unsafe, setting)
            .answers("stop store 5", Safety::Safe, "keeps a majority");
    }
}

#[test]
fn a_single_replica_cannot_move_to_a_store_that_must_not_lead() {
    let setup = "max-replicas 1\nstore 1,2,3,4 tikv\ntable shop.orders regions 12";
    let evict = "add store 5 tikv; wait 5s; pd-ctl scheduler add evict-leader-scheduler 5; wait 5m";
    Situation::after(setup, evict).answers("pd-ctl store delete 2", Safety::Unsafe, "TiKV 5");

    let stuck = Situation::after(setup, &format!("{evict}; pd-ctl store delete 2; wait 5m"));
    assert_eq!(stuck.finding(Code::StoreOffline).follows_from, Some(Code::EvictLeader));
}

#[test]
fn an_unsafe_answer_names_the_nodes_that_are_missing_already() {
    Situation::after(THREE, "stop store 2; stop pd 3; wait 3m")
        .answers("stop store 3", Safety::Unsafe, "do not report to PD: TiKV 2 (tikv-2:20160)")
        .answers("restart host pd-1", Safety::Unsafe, "are down: pd-3:2379");
}

#[test]
fn a_step_of_a_cure_keeps_its_answer_and_names_the_steps_before_it() {
    let command = "tiup cluster scale-in prod --force --node tikv-3:20160";
    Situation::after(THREE, "stop store 3; wait 35m")
        .with_display("")
        .answers(command, Safety::Unsafe, "of `--cure store-down:2`")
        .answers(command, Safety::Unsafe, "must come first: (1) ");
}

#[test]
fn a_silent_node_may_be_restarted_alone() {
    Situation::after(FIVE, "stop store 2; wait 3m")
        .with_display("")
        .answers("tiup cluster restart prod -N tikv-2:20160", Safety::Safe, "keeps a majority")
        .answers(
            "tiup cluster restart prod -N tikv-2:20160,tiflash-6:9000",
            Safety::Unknown,
            "must reach",
        );
}

#[test]
fn new_location_labels_are_a_change() {
    let statement = "ALTER TABLE shop.orders SET TIFLASH REPLICA 2";
    sound().answers(statement, Safety::Safe, "changes nothing").answers(
        &format!("{statement} LOCATION LABELS \"zone\""),
        Safety::Safe,
        "replicas are healthy",
    );
}

/// The simulation has to fail where `--before` says that the real tool does.
mod simulation {
    use tests::console::type_line;

    use super::*;

    #[test]
    fn a_reload_of_two_members_of_pd_fails_writes() {
        let lines = "tiup cluster scale-in prod -N pd-3:2379; wait 30s; load all 10/s; \
            tiup cluster reload prod -R pd; wait 1m";
        let run = Situation::after(THREE, lines).run;
        let stats = tests::operator::cluster(&run).client_stats();
        let summary = view::words::phrases::describe_client_stats(stats, Lang::En);
        assert!(summary.contains("NoTimestamp"), "{summary}");
    }

    #[test]
    fn a_transfer_timeout_of_zero_ends_a_reload() {
        let mut run = Situation::after(THREE, "wait 1s").run;
        let reload = "tiup cluster reload prod -R tikv --transfer-timeout 0";
        let failure = tests::exam::truth::run_to_end(&mut run, reload);
        assert!(failure.is_some());
    }

    #[test]
    fn tikv_ctl_refuses_the_flag_db() {
        let mut run = Situation::after(THREE, "stop store 1,2,3").run;
        let repair =
            "tikv-ctl --db /tikv/3/db unsafe-recover remove-fail-stores -s 1,2 --all-regions";
        assert!(type_line(&mut run, repair).contains("Use --data-dir"));
    }

    #[test]
    fn a_step_of_a_scenario_may_begin_with_a_prompt() {
        let requests = |line: &str| {
            let text = format!("scenario prompt\n{THREE}\nstep\n    {line}\n");
            let scenario = scenario::Scenario::parse("prompt.scn", &text).expect(line);
            scenario.steps[0].lines[0].request.clone()
        };
        for prompt in ["$", "»", ">>", "mysql>", "[tidb@host ~]$"] {
            assert_eq!(requests(&format!("{prompt} pd-ctl store 1")), requests("pd-ctl store 1"));
        }
    }
}

#[test]
fn a_second_recovery_is_advised_with_the_release_that_it_needs() {
    // Without its record, store 1 cannot be named.
    let lost = || {
        Situation::after(THREE, "stop store 1,2; wait 3m")
            .without_logs()
            .edit("\"id\": 1,", "\"id\": 9,")
    };
    let command = "pd-ctl unsafe remove-failed-stores 2,9";
    lost().answers(command, Safety::Unknown, "a second recovery with `--auto-detect`");
    lost().with_version("6.1.7").answers(command, Safety::Unknown, "only from 6.5 on");
}
