//! What can be typed, what is printed, and what is answered to mistakes.

mod invocations;
mod menus;
mod requests;

use std::iter;

use commands::{CommandTool, Problem, Query, Request, parse, split_pasted};
use requests::requests;

#[test]
fn what_is_printed_is_read_back_as_the_same() {
    for request in requests() {
        let text = request.to_string();
        assert_eq!(parse(&text), Ok(request), "{text}");
    }
}

#[test]
fn the_same_thing_may_be_typed_in_several_ways() {
    let same = [
        ("unsafe remove-failed-stores 1,2", "pd-ctl unsafe remove-failed-stores 1,2"),
        ("unsafe remove-failed-stores 1,2,1", "pd-ctl unsafe remove-failed-stores 1,2"),
        // pd-ctl does not send its own default, so that PD's applies.
        ("unsafe remove-failed-stores 1 --timeout 300", "pd-ctl unsafe remove-failed-stores 1"),
        (
            "pd-ctl unsafe remove-failed-stores --timeout=60 1",
            "unsafe remove-failed-stores 1 --timeout 60",
        ),
        ("tiup ctl:v8.5.2 pd -u http://127.0.0.1:2379 store 502", "store 502"),
        ("pd-ctl --pd=http://pd:2379 operator show", "operator show"),
        ("  store   502  ", "store 502"),
        (
            "curl -XDELETE 'http://pd:2379/pd/api/v1/store/502?force=true'",
            "curl -X DELETE http://127.0.0.1:2379/pd/api/v1/store/502?force",
        ),
        ("curl http://pd:2379/pd/api/v1/store/502 -X DELETE", "store delete 502"),
        (
            "./bin/pd-recover --from-old-member --endpoints=http://127.0.0.1:2379",
            "pd-recover --from-old-member",
        ),
        (
            "pd-recover -endpoints http://127.0.0.1:2379 -cluster-id=7 -alloc-id 4000",
            "pd-recover --cluster-id 7 --alloc-id 4000",
        ),
        ("pd-server --force-new-cluster --name=pd-3", "pd-server --force-new-cluster"),
        (
            "ssh tidb@pd-3 './bin/pd-server --force-new-cluster --name=pd-3'",
            "ssh pd-3 pd-server --force-new-cluster",
        ),
        ("pd-ctl", "help"),
        ("--help", "help"),
        ("pd-ctl -u http://pd:2379 store delete 5 --help", "help pd-ctl store delete"),
        ("tiup ctl:v8.5.2 pd help store", "pd-ctl store -h"),
        ("tiup cluster scale-in prod -h", "help tiup cluster scale-in"),
        ("ssh tikv-1 'df -h | tail -1' | wc -l", "ssh tidb@tikv-1 df | tail -n 1 | wc -l"),
        ("store | jq .count | head -1", "pd-ctl store --jq=.count | head -n 1"),
        (
            "alter table `TPCC`.`Stock` set tiflash replica 2",
            "ALTER TABLE tpcc.stock SET TIFLASH REPLICA 2;",
        ),
        (
            "select  *  from INFORMATION_SCHEMA.TIFLASH_REPLICA ;",
            "SELECT * FROM information_schema.tiflash_replica;",
        ),
        ("cut 1 <-> 5,6", "cut 1 5,6"),
        ("delay 1 -> 5,6 2s", "delay 1 5,6 2000ms"),
        ("drop MsgAppend 1 5", "drop 100% MsgAppend 1 -> 5"),
        ("drop MSGSNAPSHOT region 7 1 <-> 5", "drop 100% MsgSnapshot region 7 1 <-> 5"),
        ("store --state Up,Offline", "pd-ctl store --state=Up,Offline"),
        ("store check Disconnected", "pd-ctl store check disconnected"),
        ("region key 7480ff", "pd-ctl region key 7480FF"),
        (
            "select * from information_schema.tikv_region_peers where region_id=52973",
            "SELECT * FROM information_schema.tikv_region_peers WHERE `REGION_ID` = '52973';",
        ),
        ("show table TPCC.stock regions", "SHOW TABLE tpcc.stock REGIONS;"),
        (
            "select STORE_ID, address from tikv_store_status where store_id<>4 and address \
             like '10.%'\\G",
            "SELECT store_id,address FROM information_schema.tikv_store_status WHERE store_id != 4 \
             AND address LIKE '10.%' \\G",
        ),
        ("region --jq=\".regions[] | {id: .id}\"", "pd-ctl region --jq '.regions[] | {id: .id}'"),
        ("store 5 --jq=.store", "pd-ctl store 5 --jq='.store'"),
        ("store limit all", "pd-ctl store limit"),
        ("region topsize", "pd-ctl region topsize 16"),
        ("tiup cluster stop prod -R pd -y", "stop pd"),
        ("tiup cluster stop prod --node=a:1", "tiup cluster stop regionscope -N a:1"),
        (
            "tiup ctl:v8.5.2 tikv --data-dir /tikv/5/data raft region --all-regions",
            "./tikv-ctl --data-dir=/tikv/5 raft region",
        ),
        ("load tpcc.stock 1/s", "load tpcc.stock 60/min"),
        ("load all off", "load off"),
        ("wait 1m30s", "wait 90s"),
        ("wait until recovery finished for at most 30m", "wait until recovery finished"),
    ];
    for (a, b) in same {
        assert!(parse(a).is_ok(), "{a}: {:?}", parse(a));
        assert_eq!(parse(a), parse(b), "{a} and {b}");
    }
}

#[test]
fn statements_about_tables_may_be_typed_in_several_ways() {
    let same = [
        (
            "create table `Test`.`T1` (id BIGINT PRIMARY KEY, v VARCHAR(10), KEY (v, id))",
            "CREATE TABLE test.t1;",
        ),
        ("create table IF not exists test.t1( a int );", "CREATE TABLE IF NOT EXISTS test.t1;"),
        ("Drop Table If Exists test.t1", "DROP TABLE IF EXISTS test.t1;"),
        (
            "split table test.t1 between(-10)and(10010)regions 5",
            "SPLIT TABLE test.t1 BETWEEN ( -10 ) AND ( 10010 ) REGIONS 5 ;",
        ),
        ("split table test.t1 by (7) , (-8)", "SPLIT TABLE test.t1 BY (7),(-8);"),
        ("select COUNT( 1 ) from TPCC.Stock", "SELECT COUNT(*) FROM tpcc.stock;"),
        (
            "select /*+ read_from_storage( tiflash[ `Stock` ] ) */ count(*) from tpcc.stock",
            "SELECT /*+ READ_FROM_STORAGE(TIFLASH[stock]) */ COUNT(*) FROM tpcc.stock;",
        ),
    ];
    for (a, b) in same {
        assert!(parse(a).is_ok(), "{a}: {:?}", parse(a));
        assert_eq!(parse(a), parse(b), "{a} and {b}");
    }
}

/// The answers to mistakes, recorded: what was typed, a caret below the column, the answer.
#[test]
fn mistakes_are_answered_as_recorded() {
    let recorded = include_str!("mistakes.golden");
    let typed = recorded.lines().filter_map(|line| line.strip_prefix("> "));
    let answered: String = typed
        .map(|line| {
            let error = parse(line).expect_err(line);
            let caret = " ".repeat(error.column + 1);
            format!("> {line}\n{caret}^\n{error}\n\n")
        })
        .collect();
    expect_test::expect_file!["mistakes.golden"].assert_eq(&answered);
}

/// What operators type while zones of a cluster are down, with prompts, pipes and comments as they
/// copy them, and what each is understood as. What is not modelled is said to be real.
#[test]
fn commands_of_an_incident_are_understood_as_recorded() {
    let recorded = include_str!("incident.golden");
    let mut lines = recorded.lines().peekable();
    let mut answered = String::new();
    while let Some(line) = lines.next() {
        let Some(first) = line.strip_prefix("> ") else { continue };
        let mut typed = vec![first];
        typed.extend(iter::from_fn(|| lines.next_if(|line| line.starts_with("> "))?.get(2..)));
        let commands: Vec<String> = split_pasted(&typed).collect();
        let [command] = commands.as_slice() else { panic!("{commands:?} are several") };
        let answer = match parse(command) {
            Ok(request) => {
                assert_eq!(parse(&request.to_string()).as_ref(), Ok(&request));
                request.to_string()
            }
            Err(error) => {
                // pd-ctl itself cannot read a list with spaces in it.
                let is_right = matches!(
                    error.problem,
                    Problem::NotModelled(_)
                        | Problem::UnreadSql { .. }
                        | Problem::TopologySection(_)
                        | Problem::GoNumber { .. }
                );
                assert!(is_right, "{command}: {error}");
                error.to_string()
            }
        };
        for line in typed {
            answered += &format!("> {line}\n");
        }
        answered += &format!("{answer}\n\n");
    }
    expect_test::expect_file!["incident.golden"].assert_eq(&answered);
}

#[test]
fn a_log_is_read_with_the_usual_programs() {
    for (line, printed) in [
        ("ssh tikv-2 tail /tikv/2/log/tikv.log", "ssh tikv-2 tail -n 10 /tikv/2/log/tikv.log"),
        ("ssh tikv-2 tail tikv.log -100", "ssh tikv-2 tail -n 100 tikv.log"),
        (
            "ssh tikv-2 'sudo grep -i \"store is\" tikv.log | tail'",
            "ssh tikv-2 cat tikv.log | grep -i 'store is' | tail -n 10",
        ),
        (
            "ssh tikv-2 sudo journalctl -xeu tikv-20160.service",
            "ssh tikv-2 journalctl -u tikv-20160",
        ),
        ("ssh tikv-2 ls -la /tikv/2/data/", "ssh tikv-2 ls /tikv/2/data"),
        ("less tikv.log", "cat tikv.log"),
        ("help logs", "help ssh"),
    ] {
        let request = parse(line).expect(line);
        assert_eq!(request.to_string(), printed);
        assert_eq!(parse(printed), Ok(request));
    }
    for line in [
        "ssh tikv-2 tail -f tikv.log",
        "ssh tikv-2 cat a.log tikv.log",
        "ssh tikv-2 journalctl --since today",
        "ssh tikv-2 ls",
    ] {
        let problem = parse(line).map_err(|error| error.problem);
        assert!(matches!(problem, Err(Problem::NotModelled(_))), "{line}: {problem:?}");
    }
}

/// What an operator knows from the real tools is never called wrong, and no hint destroys data.
#[test]
fn what_is_real_but_not_modelled_is_named_with_what_comes_nearest() {
    let real = [
        "member leader transfer pd-2",
        "config set label-property reject-leader dc west",
        "tikv-ctl bad-ssts --db /data/tikv/db --pd 10.0.1.11:2379",
        "tikv-ctl ldb --db=/data/tikv/db unsafe_remove_sst_file 417",
        "quit",
        "hot write",
        "help hot",
        "pd-ctl hot --help",
        "dmesg",
        "ping tikv-1",
        "ssh tikv-1 iostat -x 1",
        "systemctl daemon-reload",
        "curl http://tidb:10080/regions/20",
        "config set replication-mode dr-auto-sync pause-region-split true",
        "operator history",
        "operator add transfer-region 10 1 leader 2 follower 3 follower",
        "scheduler add label-scheduler",
        "pd-ctl scheduler add transfer-witness-leader-scheduler",
        "config show label-property",
        "ADMIN CHECK TABLE tpcc.stock;",
        "SELECT * FROM information_schema.cluster_info;",
        "SELECT * FROM tpcc.stock LIMIT 1;",
        "tiup cluster edit-config prod",
        "tikv-ctl --data-dir /tikv/5/data bad-regions",
    ];
    for line in real {
        let answer = parse(line).expect_err(line).to_string();
        let nearest = answer.strip_prefix(
            "The real tool has this command, but the simulation does not. The closest \
             simulated command is ",
        );
        let nearest = nearest.unwrap_or_else(|| panic!("{line}: {answer}"));
        let destroys = ["lose ", "DROP", "unsafe", "remove-tombstone", "delete", "pd-recover"];
        assert!(!destroys.iter().any(|word| nearest.contains(word)), "{line}: {nearest}");
    }
}

#[test]
fn valid_sql_never_gets_an_error_of_tidb() {
    let peers = "information_schema.tikv_region_peers";
    let valid = [
        "CREATE TABLE c (id INT) PLACEMENT POLICY=p;".to_owned(),
        "CREATE TABLE c (id INT) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;".to_owned(),
        "CREATE TABLE c (id INT) PARTITION BY HASH(id) PARTITIONS 4;".to_owned(),
        "CREATE TABLE c (id INT COMMENT 'a (b') ENGINE=InnoDB;".to_owned(),
        "CREATE TABLE c LIKE a;".to_owned(),
        "CREATE DATABASE d /*!40100 DEFAULT CHARACTER SET utf8mb4 */;".to_owned(),
        "CREATE USER u;".to_owned(),
        "CREATE PLACEMENT POLICY p VOTERS=3;".to_owned(),
        "DROP TABLE a, b;".to_owned(),
        "DROP TABLE IF /* it */ EXISTS a;".to_owned(),
        "ALTER TABLE a;".to_owned(),
        "SHOW TABLE STATUS;".to_owned(),
        "SPLIT TABLE a BY ('7');".to_owned(),
        "SELECT COUNT(*);".to_owned(),
        format!("SELECT * FROM {peers} WHERE is_leader;"),
        format!("SELECT * FROM {peers} WHERE is_leader = TRUE;"),
        format!("SELECT * FROM {peers} WHERE NOT is_leader = 1;"),
        format!("SELECT * FROM {peers} WHERE store_id = peer_id;"),
        format!("SELECT * FROM {peers} ORDER BY 1;"),
        format!("SELECT store_id FROM {peers} GROUP BY store_id;"),
        format!("SELECT address FROM {peers} NATURAL JOIN information_schema.tikv_store_status;"),
    ];
    for line in valid {
        let problem = parse(&line).expect_err(&line).problem;
        assert!(matches!(problem, Problem::UnreadSql { .. }), "{line}: {problem}");
    }
}

#[test]
fn arguments_that_the_tool_refuses_make_a_command_that_can_be_saved() {
    for (line, answer) in [
        ("store limit all 500 add-peer", "rate should less than 200.000000 for all"),
        ("store limit 1 0", "rate should be a number that > 0."),
        ("store --state Up,Down | grep id", "Unknown state: Down"),
        ("store --state=Disconnected --jq=.count", "Unknown state: Disconnected"),
        ("unsafe remove-failed-stores 1 --auto-detect", "no need to specify failed store ids"),
        ("unsafe remove-failed-stores 1 --plan-execution-timeout=0", "a positive integer"),
        ("member delete name east", "not found, pd: east"),
        ("split table a.b between () and (1) regions 4", "lower value count should be 1"),
        ("split table a.b between (0) and (1, 2) regions 4", "upper value count should be 1"),
        ("split table a.b by (9223372036854775808)", "overflows bigint"),
    ] {
        let request = parse(line).expect(line);
        let Request::Command(sim::Command::Invalid(command)) = &request else {
            panic!("{line} is read as {request}");
        };
        assert!(command.answer.contains(answer), "{line}: {}", command.answer);
        assert!(request.is_real(), "{line}");
        assert_eq!(parse(&request.to_string()).as_ref(), Ok(&request));
    }
    for misspelled in
        ["store limit all 500 ad-peer", "store --state Down,Uq", "split table a by () x"]
    {
        assert!(parse(misspelled).is_err(), "{misspelled}");
    }
}

#[test]
fn a_dash_in_place_of_a_hyphen_is_named() {
    for line in ["tiup cluster scale-in demo –N 10.0.1.4:20160", "pd-ctl –u 10.0.1.11:2379 store"]
    {
        assert!(parse(line).expect_err(line).to_string().contains("a hyphen"), "{line}");
    }
}

#[test]
fn a_typo_is_not_called_a_real_command() {
    for line in ["tiup clutser display", "tiup cluster scaleout prod scale-out.yml"] {
        let answer = parse(line).expect_err(line).to_string();
        assert!(!answer.contains("Real"), "{line}: {answer}");
    }
}

#[test]
fn every_command_of_the_help_is_known() {
    for syntax in commands::all_syntaxes() {
        let alone = parse(syntax.words).map_err(|error| error.problem);
        let unknown =
            matches!(alone, Err(Problem::UnknownCommand { .. } | Problem::NoCommand { .. }));
        assert!(!unknown, "{} is not known", syntax.words);
    }
}

/// `help TOPIC` in a release that has every command.
fn help_on(topic: &str) -> String {
    let recovery_abort = sim::release::RecoveryAbort::Offered;
    let behaviors = sim::ReleaseBehaviors { recovery_abort, ..sim::Release::V8_5_8.behaviors() };
    commands::help_on(topic, &behaviors, text::Lang::En)
}

#[test]
fn help_is_short_and_tells_real_commands_from_those_of_the_simulator() {
    let answer = |line: &str| match parse(line) {
        Ok(Request::Query(Query::HelpOn(topic))) => help_on(&topic),
        other => panic!("{line}: {other:?}"),
    };
    for lang in text::Lang::ALL {
        assert!(commands::help(lang).lines().count() <= 10);
    }
    for syntax in commands::syntaxes() {
        let usage = format!("  {}  # ", syntax.usage());
        let answer = answer(&format!("help {}", syntax.words));
        let (real, own) = answer.split_once("Only in the simulator").unwrap_or((&answer, ""));
        let part = if syntax.tool() == CommandTool::Simulator { own } else { real };
        assert!(part.contains(&usage), "{usage}: {answer}");
    }
    assert_eq!(answer("df --help").lines().count(), 2);
    for (line, is_real) in [("stop store 1", false), ("df -h", true), ("DROP TABLE a.b", true)] {
        assert_eq!(parse(line).expect(line).is_real(), is_real, "{line}");
    }
}

#[test]
fn only_a_line_for_pd_ctl_is_answered_as_by_pd_ctl() {
    let answer = |line| parse(line).expect_err(line).to_string();
    assert_eq!(answer("frobnicate"), "`frobnicate` is not a command of this console");
    assert_eq!(answer("pd-ctl frobnicate"), "unknown command \"frobnicate\" for \"pd-ctl\"");
}

#[test]
fn commands_for_tests_are_read_but_not_suggested() {
    assert!(parse("tikv-test put 1").is_ok());
    assert!(help_on("drop").contains("MsgSnapshot"));
    assert!(!help_on("all").contains("tikv-test"));
    assert!(!parse("tikv-tes").expect_err("it is no command").to_string().contains("tikv-test"));
}

mod slow {
    use super::*;

    #[test]
    fn no_line_makes_the_parser_panic() {
        let pieces =
            ["store", "1,2", "wait", "until", "`", ";", "@", "--timeout", "=", "99999999999"];
        let more = [
            "alter",
            "select",
            "split table a.b by (",
            "create table a.b (",
            ")",
            "*",
            "a.b",
            "停",
            "5s",
            "load",
            "/s",
            "pd-ctl",
            "tiup",
            "-u",
        ];
        let words: Vec<&str> = pieces.into_iter().chain(more).collect();
        for a in &words {
            for b in &words {
                for c in &words {
                    for line in
                        [format!("{a} {b} {c}"), format!("{a}{b} {c}"), format!("{a} {b}{c}")]
                    {
                        let answer = parse(&line);
                        if let Err(error) = &answer {
                            assert!(error.column <= line.chars().count() + 1, "{line}: {error:?}");
                        }
                    }
                }
            }
        }
    }
}

#[test]
fn config_set_takes_a_name_with_its_section() {
    for (with_section, short) in [
        ("replication.location-labels dc,rack", "location-labels dc,rack"),
        ("replication.max-replicas 5", "max-replicas 5"),
        ("schedule.leader-schedule-limit 7", "leader-schedule-limit 7"),
        ("replication-mode.replication-mode dr-auto-sync", "replication-mode dr-auto-sync"),
        ("replication-mode.dr-auto-sync.dr south", "replication-mode dr-auto-sync dr south"),
    ] {
        let request = parse(&format!("pd-ctl config set {short}")).expect(short);
        assert_eq!(parse(&format!("pd-ctl config set {with_section}")).as_ref(), Ok(&request));

        let (name, value) = with_section.split_once(' ').expect("it has a value");
        let curl = format!(r#"curl http://pd:2379/pd/api/v1/config -d '{{"{name}":"{value}"}}'"#);
        assert_eq!(parse(&curl), Ok(request), "{curl}");
    }
}

#[test]
fn a_name_in_the_wrong_section_gets_the_error_of_pd() {
    for (name, error) in [
        ("schedule.max-replicas", "config item max-replicas not found"),
        ("replication.leader-schedule-limit", "config item leader-schedule-limit not found"),
        ("schedule.nothing", "config item nothing not found"),
        ("replication-mode.label-key", "config item [label-key] not found"),
        ("replica.max-replicas", "config prefix replica not found"),
    ] {
        let problem = parse(&format!("pd-ctl config set {name} 5")).expect_err(name).problem;
        assert_eq!(problem, Problem::PdAnswer(format!("Failed to set config: [400] \"{error}\"")));
    }
    for name in
        ["log.level", "schedule.enable-witness", "replication-mode.dr-auto-sync.pause-region-split"]
    {
        let problem = parse(&format!("pd-ctl config set {name} true")).expect_err(name).problem;
        assert!(matches!(problem, Problem::NotModelled(_)), "{name}: {problem:?}");
    }
}
