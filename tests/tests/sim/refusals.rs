//! Wrong input never harms a run: what is refused is refused in the real tool's words where it has
//! some, and the clusters go on as if nothing had been asked.

use scenario::{ClusterTarget, ConsoleOutcome, Request, Run, Scenario, library, parse};
use sim::ids::{MINUTE, SECOND};
use sim::{Cluster, Command, Millis, PdCommand, Refusal, Release, StoreId};
use tests::named_stores;
use view::Lang;
use view::why::{CausePath, refused};
use view::words::narration::TableNames;

const RELEASES: [Release; 2] = [Release::V8_5_2, Release::V8_5_8];

/// What is asked while the incident runs: in seconds from its start, the line, and the answer.
/// Zone one fails after 15 s, recovery runs from 55 s to about 95 s, tombstones are erased then.
const REFUSED: &[(u64, &str, &str)] = &[
    // What the simulation itself has to say.
    (5, "stop store 77", "this cluster has no store 77"),
    (5, "stop store 1,77", "this cluster has no store 77"),
    (5, "start store 77", "this cluster has no store 77"),
    (5, "start store 1", "store 1 is already running"),
    (5, "lose disk of 1", "store 1 is running; only a stopped store can lose its disk"),
    (5, "cut 1,2 5,2", "store 2 is on both sides; name two groups without a common store"),
    (5, "cut 1 77", "this cluster has no store 77"),
    (5, "delay 77 1 2s", "this cluster has no store 77"),
    (5, "delay 1 1 2s", "store 1 is on both sides; name two groups without a common store"),
    (5, "load all 1001/s", "60060 writes a minute per Region are too many; at most 60000"),
    (16, "stop store 1", "store 1 is already stopped"),
    (16, "stop store 5,1", "store 1 is already stopped"),
    (60, "start store 1", "store 1 cannot start: PD answers it \"store is tombstone\""),
    (
        17,
        "start store 2",
        "duplicated store address: id:54002 address:\"10.0.1.2:20160\" , already registered by \
         id:2 address:\"10.0.1.2:20160\" ",
    ),
    (16, "add store 2 tikv address 10.0.1.9:1", "the store ID 2 is in use or was used before"),
    (
        16,
        "add store 77 tikv address 10.0.2.5:20160",
        "duplicated store address: id:77 address:\"10.0.2.5:20160\" , already registered by \
         id:5 address:\"10.0.2.5:20160\" ",
    ),
    (
        5,
        "operator add transfer-region 52973 5 6 8",
        "Failed! [500] \"transfer region without peer role is not supported when placement rules \
         enabled\"",
    ),
    (
        5,
        "operator add transfer-peer 52973 1 5",
        "Failed! [500] \"cannot add peer store_id:5 : already have peer id:52975 store_id:5 \"",
    ),
    (
        5,
        "operator add add-peer 52973 503",
        "Failed! [500] \"region already has peer in store 503\"",
    ),
    (5, "start pd", "PD is already running"),
    // MySQL's errors.
    (5, "load tpcc.nothing 1/s", "ERROR 1146 (42S02): Table 'tpcc.nothing' doesn't exist"),
    (
        5,
        "ALTER TABLE tpcc.nothing SET TIFLASH REPLICA 1;",
        "ERROR 1146 (42S02): Table 'tpcc.nothing' doesn't exist",
    ),
    (
        5,
        "ALTER TABLE tpcc.stock SET TIFLASH REPLICA 3;",
        "ERROR 1105 (HY000): the tiflash replica count: 3 should be less than the total tiflash \
         server count: 2",
    ),
    (
        60,
        "ALTER TABLE tpcc.stock SET TIFLASH REPLICA 2;",
        "ERROR 1105 (HY000): the tiflash replica count: 2 should be less than the total tiflash \
         server count: 1",
    ),
    (5, "CREATE TABLE tpcc.stock;", "ERROR 1050 (42S01): Table 'tpcc.stock' already exists"),
    (5, "CREATE TABLE nowhere.t;", "ERROR 1049 (42000): Unknown database 'nowhere'"),
    (5, "DROP TABLE tpcc.nothing;", "ERROR 1051 (42S02): Unknown table 'tpcc.nothing'"),
    (
        5,
        "SPLIT TABLE tpcc.nothing BY (7);",
        "ERROR 1146 (42S02): Table 'tpcc.nothing' doesn't exist",
    ),
    (
        5,
        "SPLIT TABLE tpcc.stock BETWEEN (0) AND (100) REGIONS 10;",
        "ERROR 8212 (HY000): Failed to split region ranges: the region size is too small, expected \
         at least 1000, but got 10",
    ),
    (
        5,
        "SPLIT TABLE tpcc.stock BETWEEN (2) AND (1) REGIONS 10;",
        "ERROR 8212 (HY000): Failed to split region ranges: lower value 2 should less than the \
         upper value 1",
    ),
    (
        5,
        "SPLIT TABLE tpcc.stock BETWEEN (0) AND (1000000000) REGIONS 1001;",
        "ERROR 1105 (HY000): Split table region num exceeded the limit 1000",
    ),
    (
        5,
        "SPLIT TABLE tpcc.stock BETWEEN (0) AND (1000000000) REGIONS 0;",
        "ERROR 1105 (HY000): Split table region num should more than 0",
    ),
    // PD's answers as pd-ctl prints them: unsafe recovery.
    (
        5,
        "unsafe remove-failed-stores 77",
        "Failed! [500] \"[PD:unsaferecovery:ErrUnsafeRecoveryInvalidInput]invalid input store 77 \
         doesn't exist\"",
    ),
    (
        5,
        "unsafe remove-failed-stores 1,502",
        "Failed! [500] \"[PD:unsaferecovery:ErrUnsafeRecoveryInvalidInput]invalid input store 1 \
         is up and connected\"",
    ),
    (
        60,
        "unsafe remove-failed-stores 1,2,9,502",
        "Failed! [500] \"[PD:unsaferecovery:ErrUnsafeRecoveryIsRunning]unsafe recovery is \
         running\"",
    ),
    (
        100,
        "unsafe remove-failed-stores 1,2,9,502",
        "Failed! [500] \"[PD:unsaferecovery:ErrUnsafeRecoveryInvalidInput]invalid input store 1 \
         doesn't exist\"",
    ),
    // Stores.
    (
        60,
        "store remove-tombstone",
        "Failed to remove tombstone store [500] \"failed stores: 1, 2, 9, 502\"",
    ),
    (
        5,
        "store delete 77",
        "Failed to delete store 77: [404] \"[PD:core:ErrStoreNotFound]store 77 not found\"",
    ),
    (
        60,
        "store delete 1",
        "Failed to delete store 1: [410] \"[PD:core:ErrStoreRemoved]store 1 has been removed\"",
    ),
    (60, "store cancel-delete 1", "store 1 is not offline"),
    (
        100,
        "store delete 1",
        "Failed to delete store 1: [404] \"[PD:core:ErrStoreNotFound]store 1 not found\"",
    ),
    // Operators.
    (
        5,
        "operator add remove-peer 77 1",
        "Failed! [500] \"[PD:region:ErrRegionNotFound]region 77 not found\"",
    ),
    (5, "operator add remove-peer 52973 77", "Failed! [500] \"region has no peer in store 77\""),
    (
        5,
        "operator add add-learner 52973 503",
        "Failed! [500] \"region already has peer in store 503\"",
    ),
    (
        5,
        "operator add add-learner 52973 77",
        "Failed! [500] \"[PD:core:ErrStoreNotFound]store 77 not found\"",
    ),
    (
        5,
        "operator add transfer-leader 52973 503",
        "Failed! [500] \"region has no voter in store 503\"",
    ),
    (
        5,
        "operator add transfer-leader 52927 77",
        "Failed! [500] \"region has no voter in store 77\"",
    ),
    (
        5,
        "operator add remove-peer 53042 8",
        "Failed! [500] \"[PD:operator:ErrAddOperator]failed to add operator, maybe already have \
         one\"",
    ),
    (5, "operator remove 52973", "[500] \"[PD:operator:ErrOperatorNotFound]operator not found\""),
];

/// What both runs are given beside the script, so that there is something to refuse.
const CARRIED_OUT: &[(u64, &str)] =
    &[(5, "operator add remove-peer 53042 8"), (16, "lose disk of 2")];

#[test]
fn what_is_refused_is_reported_in_the_real_tool_s_words_and_changes_nothing() {
    let (mut plain, mut asked) = (incident(), incident());
    let mut moments: Vec<u64> = REFUSED.iter().map(|(at, _, _)| *at).collect();
    moments.sort_unstable();
    moments.dedup();
    for moment in moments {
        for run in [&mut plain, &mut asked] {
            run.advance(Millis(moment * SECOND));
            for (_, line) in CARRIED_OUT.iter().filter(|(at, _)| *at == moment) {
                assert_eq!(ask(run, line), vec![Some(ConsoleOutcome::Done); 2], "{line}");
            }
        }
        for (_, line, answer) in REFUSED.iter().filter(|(at, _, _)| *at == moment) {
            let answers: Vec<String> = ask(&mut asked, line).iter().map(refusal).collect();
            assert_eq!(answers, [*answer; 2], "after {moment} s: {line}");
            assert_same(&asked, &plain, line);
        }
    }
    for minute in 2..20 {
        plain.advance(Millis(minute * MINUTE));
        asked.advance(Millis(minute * MINUTE));
        assert_same(&asked, &plain, "later");
    }
}

/// What is asked, when, and the sentence that a *Why?* on the refusal begins with.
const BLAMED: &[(u64, &str, &str)] = &[
    (16, "stop store 1", "Store 1 stopped"),
    (60, "start store 1", "PD changed the state of store 1 from "),
    (60, "store remove-tombstone", "PD changed the state of store 1 from "),
    (
        60,
        "unsafe remove-failed-stores 1,2,9,502",
        "Unsafe recovery collects reports from the stores",
    ),
    (60, "store delete 1", "PD changed the state of store 1 from "),
    (100, "store delete 1", "PD removed the record of store 1"),
    (100, "unsafe remove-failed-stores 1,2,9,502", "PD removed the record of store 1"),
];

#[test]
fn a_refusal_that_something_led_to_can_be_asked_why() {
    let mut run = incident();
    for (at, line, begins) in BLAMED {
        run.advance(Millis(at * SECOND));
        let Some(ConsoleOutcome::Refused(refusal)) = ask(&mut run, line)[0].clone() else {
            panic!("{line} is not refused");
        };
        let cluster = &run.clusters()[0].cluster;
        let events = cluster.events();
        let asked = refused::question(&refusal, events);
        let asked = asked.unwrap_or_else(|| panic!("after {at} s: nothing led to `{line}`"));
        let event = asked.answer(events).expect("a question is asked only where it is answered");
        let names = TableNames::from_cluster(cluster);
        let path = CausePath::new(events, event, &cluster.behaviors(), &names, Lang::En);
        assert!(path.causes[0].text.starts_with(begins), "{line}: {:?}", path.causes);
        assert!(path.causes.len() > 1, "{line}: it has no causes: {:?}", path.causes);
    }
}

#[test]
fn nothing_is_blamed_for_what_was_wrong_from_the_start() {
    let mut run = incident();
    run.advance(Millis(5 * SECOND));
    for line in ["stop store 77", "store delete 77", "operator remove 52973", "start store 1"] {
        let Some(ConsoleOutcome::Refused(refusal)) = ask(&mut run, line)[0].clone() else {
            panic!("{line} is not refused");
        };
        let asked = refused::question(&refusal, run.clusters()[0].cluster.events());
        assert_eq!(asked, None, "{line}");
        for lang in Lang::ALL {
            assert!(!refused::refusal_hint(&refusal).text(true, lang).is_empty(), "{line}");
        }
    }
}

/// What may stand in backquotes below a refusal beside commands: the names of options and programs.
const NAMES: &[&str] = &[
    "$",
    "exclusive",
    "--alloc-id",
    "--cluster-id",
    "--from-old-member",
    "1000/s",
    "CONSTRAINTS",
    "PRIMARY_REGION",
    "REGIONS",
    "unsafe remove-failed-stores",
    "max-replicas",
    "pd-recover",
    "tikv-ctl",
];

/// A command that changes something is advice, and that is tried first.
#[test]
fn the_texts_below_refusals_only_name_commands_that_show_something() {
    let texts = view::Lang::ALL.map(view::Lang::sources);
    let lines = texts.into_iter().flatten().flat_map(str::lines);
    let is_told = |line: &&str| line.starts_with("instead-") || line.starts_with("refused-");
    let mut queries = 0;
    for line in lines.filter(is_told) {
        for quoted in line.split('`').skip(1).step_by(2).filter(|quoted| !NAMES.contains(quoted)) {
            let request = parse(&quoted.replace('…', "1"));
            // Writing a file changes nothing in the cluster.
            let writes_file = quoted.starts_with("echo ") && request.is_ok();
            assert!(writes_file || matches!(request, Ok(Request::Query(_))), "{line}: {request:?}");
            queries += 1;
        }
    }
    assert!(queries > 40, "{queries}");
}

#[test]
fn one_wrong_store_among_right_ones_refuses_the_whole_command() {
    let mut run = incident();
    run.advance(Millis(16 * SECOND));
    let five = |run: &Run| {
        let store = run.clusters()[0].cluster.store(StoreId(5)).expect("it is in the file");
        store.is_running()
    };
    assert!(refusal(&ask(&mut run, "stop store 5,1")[0]).contains("already stopped"));
    assert!(five(&run), "store 5 goes on");
}

#[test]
fn what_the_grammar_cannot_say_is_refused_too() {
    let scenario = library::load("tikv-18440").expect("it is in the library");
    let behaviors = Release::V8_5_2.behaviors();
    let mut cluster =
        Cluster::new(&scenario.setup, behaviors, scenario.seed).expect("its cluster is right");
    cluster.advance(Millis(5 * SECOND));
    let nobody = Command::Pd(PdCommand::RemoveFailedStores {
        stores: Vec::new(),
        auto_detect: false,
        timeout_s: None,
        options: sim::RecoveryOptions::default(),
    });
    assert_refused(&mut cluster, &nobody, "Failed store ids are not specified");
    let none = Command::Pd(PdCommand::SetMaxReplicas(0));
    let answer = "Failed to set config: [400] \"[PD:placement:ErrRuleContent]invalid rule content, \
                  invalid count 0\"";
    assert_refused(&mut cluster, &none, answer);
}

#[test]
fn a_region_s_only_voter_stays_and_leads() {
    let tiny = edited("voters 1 2", "voters 1");
    let scenario = Scenario::parse("tiny.scn", &tiny).expect("it is right");
    let mut run = Run::from_releases(scenario, &RELEASES, None).expect("its cluster is right");
    run.advance(Millis(5 * SECOND));
    let before = fingerprints(&run);
    let answers = ask(&mut run, "operator add remove-peer 10 1");
    let expected = "Failed! [500] \"cannot create operator: target peers have no voter\"";
    assert_eq!(answers.iter().map(refusal).collect::<Vec<_>>(), [expected; 2]);
    assert_eq!(fingerprints(&run), before);
}

#[test]
fn lines_that_cannot_be_read_never_reach_a_run() {
    let printed = |line: &str| parse(line).expect_err("it is wrong").to_string();
    assert_eq!(
        printed("unsafe remove-failed-stores"),
        "Failed store ids are not specified\nUsage:\n  pd-ctl unsafe remove-failed-stores \
         [<store_id1>,<store_id2>,...] [flags]"
    );
    assert_eq!(
        printed("unsafe remove-failed-stores 1,x"),
        "strconv.ParseUint: parsing \"x\": \
         invalid syntax"
    );
    assert_eq!(
        printed("pd-ctl stroe 502"),
        "unknown command \"stroe\" for \"pd-ctl\"\n\nDid you mean this?\n\tstore"
    );
    assert_eq!(printed("store five"), "store_id should be a number");
    assert!(printed("store limit 1 0.5").contains("a whole number"));
    assert!(commands::parse("store limit 1 800").is_ok());
    assert!(printed("ALTER TABLE tpcc.stock SET TIFLASH REPLICA -1;").starts_with(
        "ERROR 1064 (42000): You have an error in your SQL syntax; check the manual that \
         corresponds to your TiDB version for the right syntax to use line 1 column "
    ));
}

#[test]
fn a_scenario_file_that_cannot_be_read_says_where() {
    let printed = |from: &str, to: &str| {
        let error = Scenario::parse("tiny.scn", &edited(from, to)).expect_err("it is wrong");
        error.to_string()
    };
    assert_eq!(
        printed("stop store 1", "stop stores 1"),
        "tiny.scn:18:10: expected a machine or a group (such as a zone) of this cluster, or \
         store IDs, as in `stop zone b` or `stop store 1`, but found `stores`"
    );
    assert_eq!(
        printed("store 2 tikv", "store 2 tikw"),
        "tiny.scn:10:9: expected `tikv` or `tiflash`, but found `tikw`"
    );
    assert_eq!(
        printed("leader 1", "leader 3"),
        "tiny.scn:12:8: Region 10 cannot have its leader on store 3: the store must be running and \
         have a voter"
    );
    assert_eq!(
        printed("seed 7", "sede 7"),
        "tiny.scn:6:1: expected `scenario`, `title`, `opening`, `layout`, \
         `seed`, `end`, `releases`, `max-replicas`, `location-labels`, `cores`, \
         `raft-log-gc-count-limit`, `cluster-name`, `other-host`, `names`, `pd-members`, `pd`, \
         `store`, `table`, `sample`, `region` or `step`, but found `sede`"
    );
}

const TINY: &str = "\
scenario tiny
title en A
title zh 甲
opening en B
opening zh 乙
seed 7
end 10m
max-replicas 1
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
store 3 tiflash address 10.0.0.3:3930
region 10 keys .. leader 1 voters 1 2
step
title en C
title zh 丙
text en D
text zh 丁
    stop store 1
";

fn edited(from: &str, to: &str) -> String {
    assert!(TINY.contains(from), "the file has no `{from}`");
    TINY.replacen(from, to, 1)
}

/// The incident in both clusters, with its whole script to come.
fn incident() -> Run {
    let scenario = named_stores::tikv_18440();
    let mut run = Run::from_releases(scenario, &RELEASES, None).expect("its cluster is right");
    run.start_all_steps();
    run
}

fn ask(run: &mut Run, line: &str) -> Vec<Option<ConsoleOutcome>> {
    let request = parse(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    let asked = run.issue(request, ClusterTarget::All).expect("a command is answered at once");
    run.issued()[asked].outcomes.clone()
}

fn refusal(outcome: &Option<ConsoleOutcome>) -> String {
    match outcome {
        Some(ConsoleOutcome::Refused(refusal)) => refusal.to_string(),
        other => panic!("it was to be refused, but: {other:?}"),
    }
}

fn assert_refused(cluster: &mut Cluster, command: &Command, answer: &str) {
    let before = (cluster.fingerprint(), changes(cluster));
    let refused: Refusal = cluster.apply(command).expect_err("it is wrong");
    assert_eq!(refused.to_string(), answer);
    assert_eq!((cluster.fingerprint(), changes(cluster)), before);
}

/// The number of events, without the log lines of stores that PD has refused.
fn changes(cluster: &Cluster) -> usize {
    let kinds = cluster.events().iter().map(|event| &event.kind);
    kinds.filter(|kind| !matches!(kind, sim::EventKind::StoreStartFailed { .. })).count()
}

fn fingerprints(run: &Run) -> Vec<u64> {
    run.clusters().iter().map(|member| member.cluster.fingerprint()).collect()
}

#[track_caller]
fn assert_same(asked: &Run, plain: &Run, what: &str) {
    assert_eq!(fingerprints(asked), fingerprints(plain), "{what}: a cluster is not as before");
    for (a, b) in asked.clusters().iter().zip(plain.clusters()) {
        assert_eq!(changes(&a.cluster), changes(&b.cluster), "{what}");
    }
}
