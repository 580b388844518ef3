//! Files that contradict each other are no all-clear, and a file's kind is read from its command.

use diagnosis::before::Safety;
use sim::health::{Code, Health};

use super::situation::{FIVE, Situation};

fn sound() -> Situation {
    Situation::after(FIVE, "wait 1s")
}

/// Puts a command line above the content of a file.
fn below_command(mut situation: Situation, name: &str, command: &str) -> Situation {
    let (_, text) = situation.files.iter_mut().find(|(file, _)| file == name).expect(name);
    *text = format!("{command}\n{text}");
    situation
}

#[test]
fn two_stores_with_one_peer_address_are_a_fault() {
    let shared = sound().edit("tiflash-7:20170", "tiflash-6:20170");
    shared.answers(
        "ALTER TABLE shop.items SET TIFLASH REPLICA 1",
        Safety::Unsafe,
        "share an address",
    );
    assert!(shared.evidence(Code::AddressShared)[0].contains("tiflash-6:20170"));
    assert_eq!(shared.health(), Health::Degraded);
    assert_eq!(shared.masked().finding(Code::AddressShared).stores.len(), 2);
}

#[test]
fn a_new_store_may_have_the_address_of_a_tombstone() {
    let lines = "pd-ctl store delete 5; wait until store 5 is Tombstone; wait 1m";
    let mut reused = Situation::after(FIVE, lines).without_logs();
    let tombstones = tests::console::type_line(&mut reused.run, "pd-ctl store --state Tombstone");
    reused.files.push(("old.json".to_owned(), tombstones));
    for (_, text) in &mut reused.files {
        *text = text.replace("tikv-5:", "tikv-4:");
    }
    assert_eq!(reused.health(), Health::Healthy);
}

#[test]
fn a_list_of_stores_that_its_command_filters_gives_no_verdict() {
    for (command, health) in [
        ("pd-ctl store --state Up", Health::Unknown),
        ("pd-ctl store check Up", Health::Unknown),
        ("tiup ctl:v8.5.2 pd -u http://pd-1:2379 label store zone east", Health::Unknown),
        ("pd-ctl -u http://pd-1:2379 \\\n  label store zone east", Health::Unknown),
        ("pd-ctl store --state Up,Offline --jq='.stores |= .[:7]'", Health::Unknown),
        ("pd-ctl store 2>&1 | ./east-only", Health::Unknown),
        ("pd-ctl store --new-flag", Health::Unknown),
        ("curl 'http://pd-1:2379/pd/api/v1/labels/stores?name=zone&value=east'", Health::Unknown),
        ("./pd-ctl --pd=http://pd-1:2379 -d store | jq -c . | tee all.json", Health::Healthy),
        ("pd-ctl -u http://pd-1:2379 \\\n  store", Health::Healthy),
        ("ssh pd-1 'pd-ctl sto' > all.json # before the upgrade", Health::Healthy),
        ("pd-ctl store; pd-ctl region", Health::Healthy),
        ("my-pd-ctl prod stores", Health::Healthy),
        ("./export.sh prod", Health::Healthy),
        ("curl http://pd-1:2379/pd/api/v1/stores?state=0", Health::Unknown),
        ("pd-ctl store --state Up,Offline,Tombstone", Health::Healthy),
        ("curl 'http://pd-1:2379/pd/api/v1/stores?state=0&state=1'", Health::Healthy),
    ] {
        let listed = below_command(sound(), "store.json", &format!("$ {command}"));
        assert_eq!(listed.health(), health, "{command}");
        assert_eq!(listed.masked().health(), health, "{command}, masked");
    }
}

#[test]
fn no_list_is_complete_below_an_unknown_filter() {
    let known_lists = |situation: &Situation| {
        let input = tests::operator::read(&situation.files);
        [
            !input.pd_members.is_empty(),
            input.has_all_rules,
            input.schedulers.is_some(),
            input.operators.is_some(),
        ]
    };
    let lists = [
        ("health.json", "health"),
        ("rules.json", "config placement-rules show"),
        ("scheduler.json", "scheduler show"),
        ("operator.json", "operator show"),
    ];
    for (index, (file, subcommand)) in lists.into_iter().enumerate() {
        for (program, is_complete) in [(".", true), (".[:3]", false)] {
            let command = format!("$ pd-ctl {subcommand} | jq '{program}'");
            let saved = below_command(Situation::after(FIVE, "wait 1s"), file, &command);
            assert_eq!(known_lists(&saved)[index], is_complete, "{command}");
        }
    }
}

#[test]
fn some_members_are_not_taken_for_all_of_pd() {
    let down = r#"[{"member_id": 3, "client_urls": ["http://pd-3:2379"], "health": false}]"#;
    let paste = format!("$ pd-ctl health | jq '.[2:]'\n{down}");
    let saved = Situation::after(FIVE, "wait 1s").without("health.json").with("paste", &paste);
    assert_eq!(saved.health(), Health::Unknown);
}

#[test]
fn neither_the_prompt_nor_the_host_decides_what_an_answer_is() {
    for command in
        ["[vagrant@tiup ~]$ pd-ctl", "root@grant-1:~# pd-ctl", "$ pd-ctl -u http://grant-1:2379"]
    {
        let evicted =
            Situation::after(FIVE, "pd-ctl scheduler add evict-leader-scheduler 2; wait 9s");
        let command = format!("{command} scheduler config evict-leader-scheduler");
        let pasted =
            below_command(evicted.without("scheduler.json"), "evict-leader.json", &command);
        assert_eq!(pasted.finding(Code::EvictLeader).stores, [sim::StoreId(2)], "{command}");
    }
}

#[test]
fn a_setting_that_differs_from_the_default_rule_gets_a_note() {
    assert!(!sound().short().contains("settings-disagree"));
    let differing = sound().edit("\"max-replicas\": 3", "\"max-replicas\": 5");
    assert!(
        differing
            .short()
            .contains("`max-replicas` is 5, but the rule pd/default has a replica count of 3")
    );
    assert_eq!(differing.health(), Health::Healthy);
}

#[test]
fn a_tiflash_rule_is_left_over_only_if_no_listed_table_can_own_it() {
    let listing = |rows: &str| {
        let header = "TABLE_SCHEMA\tTABLE_NAME\tTABLE_ID\tREPLICA_COUNT\n";
        let without_names = sound().without("tiflash_replica.txt").without("names.txt");
        let count = rows.lines().count();
        without_names.with("tiflash_replica.txt", &format!("{header}{rows}{count} rows in set\n"))
    };
    assert!(listing("").short().contains("tiflash/table-45-r"));
    assert!(listing("").masked().short().contains("tiflash/table-45-r"));
    // The second table has no rule of its own, so 45 may be one of its partitions.
    for rows in ["shop\torders\t45\t2\n", "shop\tevents\t44\t2\n"] {
        assert!(!listing(rows).printed().contains("leftover-tiflash-rule"), "{rows}");
    }
}

#[test]
fn a_finished_scale_in_leads_to_prune() {
    let lines = "tiup cluster scale-in prod -N tikv-5:20160; \
        wait until store 5 is Tombstone; wait 1m";
    let report = Situation::after(FIVE, lines).with_display("").short();
    assert!(report.starts_with("Healthy") && report.contains("· 6 stores"), "{report}");
    assert!(report.contains("tikv-5:20160. `tiup cluster prune` removes"), "{report}");
}

#[test]
fn the_messages_of_old_releases_are_recognised() {
    let alone = |name: &str, text: &str| {
        let mut situation = sound();
        situation.files.clear();
        situation.with(name, text)
    };
    let refusal = "2019/03/18 10:23:46.510 ERRO util.rs:336: fail to request: \"duplicated store \
        address: id:32 address:\\\"a:20160\\\" , already registered by id:1\"\n";
    assert!(alone("tikv.log", refusal).evidence(Code::StartRefused)[0].contains("Store 1 has"));

    let warning = "[2021/05/28 14:25:58.996 +08:00] [WARN] [cluster.go:1100] [\"store may not turn \
        into Tombstone\"] [store=\"id:5 state:Offline \"]\n";
    assert!(alone("pd.log", warning).evidence(Code::StoreOffline)[0].contains("store 5 may stay"));

    let answer = "[500]:\"region has no peer in store 5\"\n";
    assert!(alone("answer.txt", answer).evidence(Code::ToolError)[0].contains("has no peer"));
}

#[test]
fn a_coloured_line_in_the_json_of_docker_is_read() {
    let level = r"[\u001b[31mFATAL\u001b[0m]";
    let line = &format!(r#"{{"log":"[2025/05/06 10:00:01.000 +08:00] {level} [lib.rs:1] [x]"}}"#);
    let crashed =
        Situation::after(FIVE, "stop store 1; wait 1m").without_logs().with("tikv.log", line);
    assert!(crashed.evidence(Code::StorePanic)[0].contains("the process has ended or hangs"));
}

#[test]
fn an_offline_store_is_dead_if_an_empty_node_has_started_at_its_address() {
    let setup = "max-replicas 1\nstore 1 tikv\ntable db.t regions 2";
    let lost =
        Situation::after(setup, "stop store 1; lose disk of 1; wait 5m; start store 1; wait 5s");
    assert_eq!(lost.edit("\"Disconnected\"", "\"Offline\"").health(), Health::Unavailable);
}
