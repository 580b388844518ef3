//! Tests of the renaming of runs and stories.

use std::mem::discriminant;

use super::*;
use crate::run::ClusterTarget;

/// Its names are also keywords, ordinary words, replacements, or differ only in case.
const CLUSTER: &str = "\
scenario outage
releases 8.5.8
location-labels zone,cage,host
names hosts
cluster-name pay-prod
pd-members 3
pd 1 zone a address pay-pd-a1.fra.example.net:2379 name boss
pd 2 zone b address pay-kv-b1.fra.example.net:2379
pd 3 zone zone-1 address 10.0.7.1:2379
store 1 tikv zone a label cage 1 label host pay-kv-a1 address pay-kv-a1.fra.example.net:20160
store 2 tikv zone a label cage 1 label host pay-kv-a1 address pay-kv-a1.fra.example.net:20161
store 3 tikv zone b label cage 1 label host h7 address pay-kv-b1.fra.example.net:20160
store 4 tikv zone B label cage 2 label host h8 address 10.0.7.10:20160
store 5 tikv zone zone-1 label cage 2 label host h9 address pay-kv-c1.fra.example.net:20160
store 6 tiflash zone b label engine tiflash address pay-flash.fra.example.net:3930
table pay.store regions 2
table pay.card_auth tiflash 1
";

fn renamed(lines: &str) -> Scenario {
    let scenario = Scenario::parse("test", &format!("{CLUSTER}{lines}"));
    scenario.unwrap_or_else(|error| panic!("{error}")).renamed()
}

#[test]
fn the_cluster_gets_plain_names() {
    let file = renamed("").to_string();
    let cluster = file.lines().skip_while(|line| !line.starts_with("cluster-name"));
    let lines: Vec<&str> = cluster.take_while(|line| !line.starts_with("region")).collect();
    expect_test::expect![[r#"
        cluster-name cluster-1
        max-replicas 3
        location-labels zone,label1,host
        names hosts
        pd-members 3
        pd 1 zone zone-1 address pd-1:2379 name pd-1
        pd 2 zone zone-2 address tikv-3:2379
        pd 3 zone zone-3 address pd-3:2379
        store 1 tikv label host tikv-1 label label1 label1-1 zone zone-1 address tikv-1:20160
        store 2 tikv label host tikv-1 label label1 label1-1 zone zone-1 address tikv-1:20161
        store 3 tikv label host tikv-3 label label1 label1-1 zone zone-2 address tikv-3:20160
        store 4 tikv label host tikv-4 label label1 label1-2 zone Zone-2 address tikv-4:20160
        store 5 tikv label host tikv-5 label label1 label1-2 zone zone-3 address tikv-5:20160
        store 6 tiflash label engine tiflash zone zone-2 address tiflash-6:3930
        table 101 db1.table2
        table 102 db1.table1 tiflash 1 available"#]]
    .assert_eq(&lines.join("\n"));
}

#[test]
fn a_text_loses_its_names_and_keeps_its_ordinary_words() {
    for (text, expected) in [
        ("Zone a fails, and a store stops.", "zone-1 fails, and a store stops."),
        ("In zone b, type `stop zone a`.", "In zone-2, type `stop zone zone-1`."),
        ("可用区 a 故障，在可用区 b 和 a 可用区恢复", "zone-1 故障，在 zone-2 和 zone-1 恢复"),
        ("Zones a and b: plan B, 2 of 3.", "Zones zone-1 and zone-2: plan B, 2 of 3."),
        ("Table store is pay.store, or `store`.", "Table table2 is db1.table2, or `table2`."),
        ("Card_auth doesn't pay-load a payment.", "table1 doesn't db1-load a payment."),
        ("PAY-KV-A1:20161 is in cage a/1.", "tikv-1:20161 is in label1 zone-1/label1-1."),
        ("10.0.7.1 is not 10.0.7.10 or 10.9.9.9.", "pd-3 is not tikv-4 or node-1."),
        ("Boss asks pay-sql.ams.example.net.", "pd-1 asks node-1."),
        ("pay-kv-old7 replaces pay-kv-a1-data.", "node-1 replaces tikv-1-data."),
        ("At 10:07:30, fd00:7::1: raft::Ready", "At 10:07:30, node-1: raft::Ready"),
        ("zone-1 of pay-prod", "zone-3 of cluster-1"),
        ("a可用区的pay-kv-c1和card_auth表有1个store", "zone-1的tikv-5和table1表有1个store"),
    ] {
        assert_eq!(renamed(&format!("step\ntext zh {text}\n wait 1s")).steps[0].text.zh, expected);
    }
}

#[test]
fn a_line_and_its_default_title_keep_nothing_of_what_was_written() {
    let line = "pd-ctl -u http://admin.corp.example:2379 store label 1 zone=b";
    let step = &renamed(&format!("step\n {line}")).steps[0];
    assert_eq!(step.lines[0].written, "pd-ctl store label 1 zone=zone-2");
    assert_eq!(step.title.en, step.lines[0].written);
    assert!(!step.has_title());
}

#[test]
fn a_manual_command_loses_its_hosts_its_users_and_its_comment() {
    for (command, expected) in [
        ("ssh alice@bastion.corp.io  # ticket 4711", "ssh node-1"),
        ("ssh pay-kv-a1 'echo #1'", "ssh tikv-1 'echo #1'"),
        (
            "curl -d @a.json https://al:pw@alerts.corp.io/alerts",
            "curl -d @a.json https://node-1/alerts",
        ),
        (
            "br backup --pd=meta:2379 -s s3://vault/full",
            "br backup --pd=node-1:2379 -s s3://node-2/full",
        ),
        ("mysql -h sql.corp.io -e 'SELECT @@version'", "mysql -h node-1 -e 'SELECT @@version'"),
        ("ADMIN CHECK TABLE pay.store; -- for Bob", "ADMIN CHECK TABLE db1.table2;"),
    ] {
        let scenario = renamed(&format!("step\n manual # ask Bob\n manual {command}\n wait 1s"));
        assert_eq!(scenario.steps[0].manual_commands, [(0, expected.to_owned())]);
    }
}

#[test]
fn a_name_that_only_a_query_or_an_invalid_command_has_is_replaced() {
    let select = "SELECT * FROM information_schema.tiflash_replica WHERE";
    for (line, ending) in [
        (format!("{select} TABLE_SCHEMA = 'billing';"), "= 'db1';"),
        (format!("{select} TABLE_NAME IN ('store', 'taxes');"), "IN ('table2', 'table3');"),
        (format!("{select} TABLE_NAME LIKE 'tax%';"), "LIKE 'table3%';"),
        ("ssh 10.0.7.10 cat tikv.log | grep pay-kv-old7".to_owned(), "grep node-1"),
        ("pd-ctl member delete name retired".to_owned(), "delete name node-1"),
    ] {
        let scenario = renamed(&format!("step\n {line}"));
        let written = &scenario.steps[0].lines[0].written;
        assert!(written.ends_with(ending), "{written}");
    }
}

#[test]
fn a_text_loses_the_owner_of_the_domain_and_an_address_without_its_brackets() {
    let text = "scenario s\nnames hosts\nstore 1 tikv address kv1.acme.com.cn:20160\n\
        store 2 tikv address [fd00::2]:20160\nstore 3 tikv address kv3.acme.com.cn:20160\n\
        step\ntext en Acme loses fd00::2.\n wait 1s";
    let scenario = Scenario::parse("test", text).expect("it is valid").renamed();
    assert_eq!(scenario.steps[0].text.en, "example loses tikv-2.");
}

#[test]
fn a_text_loses_a_host_that_is_not_simulated() {
    let lines = "other-host sql-finch.acme.internal\nstep\ntext en sql-finch waits.\n wait 1s";
    let scenario = renamed(lines);
    assert_eq!(scenario.steps[0].text.en, "node-1 waits.");
    assert!(!scenario.to_string().contains("other-host"));
}

#[test]
fn zones_are_numbered_in_the_order_of_their_stores() {
    let text = "scenario s\nnames hosts\nstore 1 tikv zone frankfurt\n\
        store 2 tikv zone dublin\nstore 3 tikv zone warsaw";
    let stores = Scenario::parse("test", text).expect("it is valid").renamed().setup.stores;
    let zones: Vec<&str> = stores.iter().map(|store| store.meta.label("zone")).collect();
    assert_eq!(zones, ["zone-1", "zone-2", "zone-3"]);
}

#[test]
fn an_id_is_replaced_if_it_or_the_title_has_a_name() {
    assert_eq!(renamed("title en An outage").id, "outage");
    assert_eq!(renamed("title en The outage of pay-prod").id, "story");
    let named = CLUSTER.replace("scenario outage", "scenario card-auth-outage\ntitle en Outage");
    assert_eq!(Scenario::parse("test", &named).expect("it is valid").renamed().id, "story");
}

#[test]
fn a_host_that_is_called_like_a_replacement_stays_apart() {
    let text = "scenario s\nnames hosts\nstore 1 tikv address tikv-2:20160\n\
        store 2 tikv address kv.example:20160\nstore 3 tikv address kv3.example:20160\n\
        step\n ssh tikv-3 lsblk";
    let stores = Scenario::parse("test", text).expect("it is valid").renamed().setup.stores;
    let addresses: Vec<&str> = stores.iter().map(|store| store.meta.address.as_str()).collect();
    assert_eq!(addresses, ["tikv-2:20160", "node-1:20160", "node-2:20160"]);
}

#[test]
fn rules_keep_their_order() {
    let ids = ["a", "dc1", "default", "dr", "r1", "r10", "r2", "r3", "r4", "r5", "r6", "west"];
    let query = |id| format!(" pd-ctl config placement-rules show --group=pd --id={id}\n");
    let scenario = renamed(&format!("step\n{}", ids.map(query).concat()));
    let lines: Vec<&String> = scenario.steps[0].lines.iter().map(|line| &line.written).collect();
    assert!(lines.is_sorted_by(|a, b| a < b), "{lines:?}");
    assert!(lines[2].ends_with("default") && lines[11].ends_with("user-11"), "{lines:?}");
}

/// Commands of each family that takes names, of which some are refused.
const COMMANDS: &str = r#"load pay.store 1/s
pd-ctl config set isolation-level zone
pd-ctl config set replication-mode dr-auto-sync primary 1
pd-ctl config set replication-mode dr-auto-sync label-key cage
CREATE PLACEMENT POLICY gold CONSTRAINTS="[-zone=B, +cage=1]" SURVIVAL_PREFERENCES="[cage]";
ALTER TABLE pay.store PLACEMENT POLICY = gold;
CREATE DATABASE fraud;
USE fraud;
CREATE TABLE fraud.alerts (id BIGINT PRIMARY KEY);
ALTER TABLE alerts SET TIFLASH REPLICA 1 LOCATION LABELS "cage";
ALTER TABLE pay.missing SET TIFLASH REPLICA 1;
SELECT * FROM information_schema.tiflash_replica WHERE TABLE_SCHEMA = 'pay';
echo 'tikv_servers: [{host: spare.fra.example.net}]' > pay-prod.yaml
tiup cluster scale-out pay-prod pay-prod.yaml
add store 9 tikv zone paris address 10.0.7.99:20160
pd-ctl store label 5 zone=b
ssh pay-kv-a1.fra.example.net sudo systemctl stop tikv-20161
ssh pay-kv-z9.fra.example.net sudo systemctl stop tikv-20160
ssh pay-kv-b1.fra.example.net cat tikv.log | grep pay-kv-a1
tikv-ctl --db /data/pay-prod/db raft region --all-regions
tiup cluster restart pay-prod -N pay-kv-c1.fra.example.net:20160
tiup cluster scale-in pay-prod -N pay-pd-a1.fra.example.net:2379
tiup cluster scale-in pay-prod -N pay-flash.fra.example.net:9000 --force
wait until writable pay.store"#;

#[test]
fn a_renamed_run_has_no_name_and_ends_alike() {
    let rule = r#"{"group_id":"fraud-rules","id":"paris-copy","role":"learner","count":1,
        "label_constraints":[{"key":"zone","op":"in","values":["B"]}]}"#
        .replace(['\n', ' '], "");
    let set_rule = format!("curl -X POST -d '{rule}' http://127.0.0.1:2379/pd/api/v1/config/rule");
    let start = SavedRun::at_start(Scenario::parse("test", CLUSTER).expect("it is valid"));
    let mut run = Run::replay(start.scenario.clone(), &start.record).expect("it is its record");
    for line in [set_rule.as_str()].into_iter().chain(COMMANDS.lines()) {
        run.issue(commands::parse(line).expect(line), ClusterTarget::All);
        run.advance(run.now().after(20_000));
    }
    let saved = SavedRun { record: run.record().clone(), ..start };

    let original_file = saved.to_file();
    let link = RenamedRun::new(saved, SavedScreen::default()).to_link(&run).expect("it is short");
    let file = crate::file_from_link(&link).expect("it is a link");
    for name in ["pay", "example", "10.0.7", "cage", "boss", "gold", "fraud", "alerts", "paris"] {
        assert!(original_file.contains(name) && !file.contains(name), "{name} in {file}");
    }

    let opened = SavedRun::from_link(&link).expect("it is a link");
    let replayed = Run::replay(opened.scenario, &opened.record).expect("it is its record");
    let refusals = |run: &Run| -> Vec<bool> {
        let outcomes = run.issued().iter().map(|issued| &issued.outcomes[0]);
        outcomes.map(|outcome| matches!(outcome, Some(crate::ConsoleOutcome::Refused(_)))).collect()
    };
    assert_eq!(refusals(&replayed), refusals(&run), "{file}");

    // A cluster's fingerprint would include the names of its labels and policies.
    let history = |run: &Run| -> Vec<_> {
        let events = run.clusters()[0].cluster.events().iter();
        events.map(|event| (event.at, discriminant(&event.kind), event.causes.clone())).collect()
    };
    assert!(history(&replayed) == history(&run), "{file}");
}
