//! The settings, machines and further servers of a topology, as TiUP would deploy them.

use tiup_topology::Topology;
use view::Lang;

const NODES: &str = "pd_servers: [{ host: pd }]\ntikv_servers: [{ host: kv }]\n";

fn parse(file: &str) -> Topology {
    Topology::parse(file).unwrap_or_else(|error| panic!("{}", error.text("t.yaml", Lang::En)))
}

fn refusal(file: &str) -> String {
    Topology::parse(file).expect_err(file).text("t.yaml", Lang::En)
}

fn setting_names(topology: &Topology) -> Vec<&str> {
    topology.settings.iter().map(|setting| &*setting.name).collect()
}

#[test]
fn a_nodes_own_setting_wins_over_the_shared_one() {
    let topology = parse(
        "server_configs:
  pd: { replication.max-replicas: 3, schedule: { low-space-ratio: 0.7, high-space-ratio: 0.6 } }
  tikv: { raftstore.capacity: 1TB }
pd_servers:
  - { host: a, config: &own { replication: { max-replicas: 1 }, schedule.low-space-ratio: 0.9 } }
  - { host: b, config: *own }
tikv_servers:
  - { host: a }
  - { host: b, config: { raftstore.capacity: 2TB } }",
    );
    assert_eq!(topology.max_replicas, 1);
    let settings = topology.settings.iter().map(|setting| {
        (&*setting.name, setting.value.as_deref(), setting.line, setting.differs_among_nodes)
    });
    let expected = [
        ("schedule.high-space-ratio", Some("0.6"), 2, false),
        ("schedule.low-space-ratio", Some("0.9"), 5, false),
        ("raftstore.capacity", Some("1TB"), 3, true),
    ];
    assert_eq!(settings.collect::<Vec<_>>(), expected);
}

#[test]
fn members_must_agree_on_the_default_rule() {
    let with_second_member = |setting: &str| {
        format!(
            "server_configs: {{ pd: {{ replication.location-labels: [zone] }} }}
tikv_servers: [{{ host: kv }}]
pd_servers:
  - host: a
  - host: b
    config: {{ {setting} }}"
        )
    };
    for (setting, expected) in [
        ("replication.max-replicas: 5", "`replication.max-replicas` (lines 4 and 6)"),
        ("replication.location-labels: [dc]", "`replication.location-labels` (lines 1 and 6)"),
        ("replication.isolation-level: zone", "`replication.isolation-level` (lines 4 and 6)"),
    ] {
        let message = refusal(&with_second_member(setting));
        assert!(message.contains(expected), "{message}");
    }
    assert_eq!(parse(&with_second_member("replication.max-replicas: 3")).max_replicas, 3);
}

#[test]
fn settings_that_decide_or_look_like_it_are_listed_and_ordinary_ones_are_not() {
    let topology = parse(&format!(
        "{NODES}server_configs:
  pd:
    log.level: warn
    replication-mode: {{ replication-mode: dr-auto-sync, dr-auto-sync.label-key: dc }}
    replication.max-replica: 1
    replicaton.max-replicas: 1
  tikv:
    storage: {{ block-cache.capacity: 8GB, scheduler-concurrency: 1, reserve-space: 0 }}
    raftstore.apply-pool-size: 4
    pd.retry-interval: 1s
    server.label.zone: a
  tidb: {{ lease: 45s, isolation-read.engines: [tikv], pd.replication.max-replicas: 1 }}
  tiflash: {{ logger.level: info, storage.main.capacity: [1] }}
  tiflash-learner: {{ raftstore.capacity: 1GB }}
  scheduling: {{ schedule.leader-schedule-limit: 0 }}
  cdc: {{ debug.scheduler.region-threshold: 1 }}"
    ));
    let expected = [
        "replication-mode.dr-auto-sync.label-key",
        "replication-mode.replication-mode",
        "replication.max-replica",
        "pd.replicaton.max-replicas",
        "storage.reserve-space",
        "tikv.server.label.zone",
        "tiflash.storage.main.capacity",
        "tiflash-learner.raftstore.capacity",
        "tidb.pd.replication.max-replicas",
        "scheduling.schedule.leader-schedule-limit",
    ];
    assert_eq!(setting_names(&topology), expected);
}

#[test]
fn tso_servers_count_only_if_pd_gives_out_no_timestamps() {
    let tso = "tso_servers: [{ host: t1 }]\n";
    let ms = "global: { pd_mode: ms }\n";
    let switching =
        "server_configs: { pd: { micro-service.enable-tso-dynamic-switching: true } }\n";
    let release = |version: &str| format!("component_versions: {{ pd: {version} }}\n");
    for (rest, expected) in [
        (tso.to_owned(), None),
        (format!("{ms}{tso}"), Some(vec!["t1:3379"])),
        (ms.to_owned(), Some(vec![])),
        (format!("{ms}{tso}{switching}"), Some(vec!["t1:3379"])),
        (format!("{ms}{tso}{switching}{}", release("v8.5.8")), Some(vec!["t1:3379"])),
        (format!("{ms}{tso}{switching}{}", release("v9.0.0-beta.1")), None),
    ] {
        let topology = parse(&format!("{NODES}{rest}"));
        let servers = topology.tso_servers.as_ref();
        let addresses = servers.map(|all| all.iter().map(|server| &*server.address).collect());
        assert_eq!(addresses, expected, "{rest}");
        let is_unjudged = topology.unjudged_sections.contains(&"tso_servers".to_owned());
        assert_eq!(is_unjudged, expected.is_none(), "{rest}");
    }
}

#[test]
fn a_scenario_lists_the_hosts_that_it_does_not_simulate() {
    let file = "pd_servers: [{ host: meta }]\n\
        tikv_servers: [{ host: kv1, manage_host: door }, { host: kv2 }, { host: kv3 }]\n\
        tidb_servers: [{ host: sql-finch }, { host: kv1 }]\ncdc_servers: [{ host: feed }]\n\
        monitoring_servers: [{ host: watch }]";
    let scenario = super::scenario(&super::check(file), None);
    assert_eq!(scenario.other_hosts, ["door", "feed", "sql-finch", "watch"]);
}

#[test]
fn sections_with_unread_content_are_named() {
    let topology = parse(&format!(
        "{NODES}global: {{ user: tidb }}\ncdc_servers: [{{ host: c }}]\ntiproxy_servers: []\n\
         grafana_servers:\nmonitoring_servers: [{{ host: m }}]"
    ));
    assert_eq!(topology.unjudged_sections, ["cdc_servers", "monitoring_servers"]);
}

#[test]
fn hosts_with_one_login_are_one_machine() {
    let machines = |stores: &str| {
        let file = format!("pd_servers: [{{ host: a }}]\ntikv_servers: [{stores}]");
        let machines = parse(&file).machines;
        let pairs = machines.iter().map(|(address, machine)| format!("{address}={machine}"));
        pairs.collect::<Vec<_>>().join(" ")
    };
    // The member of PD has no `manage_host`, but shares its host with a store that has one.
    assert_eq!(
        machines("{ host: a, manage_host: m }, { host: b, manage_host: M }, { host: c }"),
        "a:20160=m a:2379=m b:20160=m"
    );
    assert_eq!(machines("{ host: b, manage_host: a }"), "b:20160=a");
    assert_eq!(machines("{ host: a, manage_host: m }, { host: b, manage_host: n }"), "");

    // A gateway forwards each of its ports to another machine.
    let behind_gateway =
        |host, port| format!("{{ host: {host}, manage_host: g, ssh_port: {port} }}");
    let stores = [behind_gateway("b", 1), behind_gateway("c", 2), behind_gateway("d", 2)];
    assert_eq!(machines(&stores.join(", ")), "d:20160=c");
}

#[test]
fn hosts_get_one_spelling() {
    let file = "pd_servers: [{ host: N1 }]\ntikv_servers: [{ host: n1 }, { host: N1, port: 1 }]";
    let topology = parse(file);
    assert_eq!(topology.stores[1].address, "n1:1");
    assert_eq!(topology.pd_members[0].address, "n1:2379");
    let message = refusal(&file.replace(", port: 1", ""));
    assert!(message.contains("a second node has the address n1:20160"), "{message}");
}

#[test]
fn an_excerpt_with_pds_settings_needs_no_members() {
    let stores = "tikv_servers: [{ host: a }, { host: b }, { host: c }]\n";
    let check = super::check(&format!(
        "{stores}server_configs: {{ pd: {{ replication.max-replicas: 1 }} }}"
    ));
    assert_eq!((check.topology.pd_members.len(), check.topology.max_replicas), (0, 1));
    assert_eq!(super::scenario(&check, None).setup.stores.len(), 3);
    assert!(refusal(stores).contains("it has no `pd_servers`"));
}
