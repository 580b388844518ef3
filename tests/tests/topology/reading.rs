//! Topology files as people write and save them.

use cluster_files::Reader;
use tiup_topology::{LabelRefusal, Topology};
use view::Lang;

use tests::topologies::three_zones;

const PD: &str = "pd_servers:\n  - host: pd\n";

fn parse(file: &str) -> Topology {
    Topology::parse(file).unwrap_or_else(|error| panic!("{}", error.text("t.yaml", Lang::En)))
}

#[test]
fn keys_may_be_dotted_nested_merged_or_shared() {
    let plain = parse(&format!(
        "{PD}tikv_servers:\n  - host: kv\n    config:\n      server.labels: {{ zone: a, rack: r1 }}"
    ));
    assert_eq!((plain.stores[0].label("zone"), plain.stores[0].label("rack")), ("a", "r1"));
    for rest in [
        "config: { server: { labels: { zone: a, rack: r1 } } }",
        "config: { server.labels.zone: a, server: { labels.rack: r1 } }",
        "<<: { config: { server.labels: { zone: a, rack: r1 } }, host: other }",
        "config: { server.labels: { <<: { zone: a, rack: r9 }, rack: r1 } }",
        "config:\n      server.labels: {\n        zone: a,\n        rack: r1\n      }",
        "config: { server.labels.rack: r1 }\nserver_configs: { tikv: { server.labels.zone: a } }",
    ] {
        let topology = parse(&format!("{PD}tikv_servers:\n  - host: kv\n    {rest}"));
        assert_eq!(topology.stores, plain.stores, "{rest}");
    }
}

#[test]
fn meta_yaml_has_the_release_and_may_have_stores_that_are_leaving() {
    let file = three_zones(1) + "  - host: old\n    offline: true\n";
    let nested: String = file.lines().map(|line| format!("    {line}\n")).collect();
    let meta = parse(&format!(
        "user: tidb\ntidb_version: v7.5.6\nlast_ops_ver: |-\n    1.16\ntopology:\n{nested}"
    ));
    let mut expected = Topology { version: Some("7.5.6".into()), ..parse(&three_zones(1)) };
    expected.hosts.insert("old".to_owned());
    assert_eq!(meta, expected);
}

#[test]
fn files_as_people_save_them_give_the_same_topology() {
    let file = three_zones(2);
    let utf16 = format!("\u{feff}{file}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let shown = "[tidb@ops ~]$ tiup cluster show-config prod\n\
                 Starting component `cluster`: /home/tidb/tiup-cluster show-config prod\n";
    let forms: [Vec<u8>; 10] = [
        file.replace('\n', "\r").into(),
        file.replace('\n', "\r\n").into(),
        format!("\u{feff}{file}").into(),
        utf16,
        [b"# \xc9\xfa\xb2\xfa\xbc\xaf\xc8\xba\n", file.as_bytes()].concat(),
        // One character of GBK, and a comment in Latin-1.
        [b"# \xb1\xed\n", file.as_bytes()].concat(),
        [b"# caf\xe9 \n", file.as_bytes()].concat(),
        format!("---\n{file}...\n").into(),
        format!("---\n{file}---\n").into(),
        format!("{shown}{file}").into(),
    ];
    for (index, bytes) in forms.iter().enumerate() {
        let mut reader = Reader::default();
        reader.read("prod.txt", &bytes[..]).expect("it is in memory");
        let snapshot = reader.finish();
        let read = snapshot.topology_files.alone().map(|file| &file.content);
        assert_eq!(read, Some(&Ok(parse(&file))), "form {index}");
    }
}

#[test]
fn an_error_names_its_line_and_its_cause() {
    let mut laughs = "a0: &a0 [x, x, x, x, x, x, x, x]\n".to_owned();
    for level in 1..12 {
        laughs +=
            &format!("a{level}: &a{level} [{}]\n", vec![format!("*a{}", level - 1); 8].join(", "));
    }
    let kv = "tikv_servers:\n  - host: kv\n";
    for (rest, expected) in [
        (format!("{kv}\tport: 1"), "line 5: it is indented with a tab"),
        (format!("{kv}    port:\u{a0}1\n    a: b"), "line 5: it has a no-break space"),
        (format!("{kv}    host: kv2"), "line 5: the key `host` is given twice"),
        (format!("{kv}   port: 1"), "line 5: this is not valid YAML"),
        (format!("{kv}    port: http"), "line 5: `port` has to be a number"),
        (format!("{kv}  - host: kv"), "line 5: a second node has the address kv:20160"),
        (format!("{kv}  - host: kv2:20160"), "line 5: each entry of `tikv_servers` needs a `host`"),
        (
            format!("{kv}    config: {{ server.labels: zone=a }}"),
            "line 5: `server.labels` has to be a map",
        ),
        (
            format!("{kv}    config: {{ server.labels.zone: a b }}"),
            "line 5: PD would refuse the label",
        ),
        (
            format!("{kv}server_configs: {{ pd: {{ replication.isolation-level: dc }} }}"),
            "line 5: `replication.iso",
        ),
        (format!("{kv}{laughs}"), "with its aliases expanded, it needs more than 32 MiB"),
        (format!("{kv}x: {}{}", "[".repeat(40), "]".repeat(40)), "more than 32 levels deep"),
        (
            format!("{kv}server_config:\n  pd: {{}}"),
            "line 5: TiUP 1.17 does not accept the key `server_config`",
        ),
        (
            format!("{kv}server_configs: {{ PD: {{}} }}"),
            "line 5: TiUP 1.17 does not accept the key `PD`",
        ),
        (format!("{kv}    configs: {{}}"), "line 5: TiUP 1.17 does not accept the key `configs`"),
        (
            format!("{kv}    config:\n      tiflash_servers:"),
            "line 6: `tiflash_servers` is indented",
        ),
        (format!("{kv}---\nserver_configs: {{}}"), "line 6: a second YAML document"),
        (
            format!("{kv}server_configs: {{ pd: {{ Replication.max-replicas: 1 }} }}"),
            "line 5: write `Replication.max-replicas` in lowercase",
        ),
        (
            format!("{kv}    config:\n      a.b: 1\n      a: {{ b: 2 }}"),
            "`a.b` has different values in lines 6 and 7",
        ),
        (format!("{kv}---\nkind: TidbCluster"), "it is a manifest of TiDB Operator"),
        (format!("{kv}x: {}", "[".repeat(200)), "line 5: "),
        (String::new(), "it has no `tikv_servers`, so it is an excerpt or a file for"),
    ] {
        let error = Topology::parse(&format!("{PD}{rest}")).expect_err(&rest);
        let message = error.text("t.yaml", Lang::En);
        assert!(message.contains(expected), "{rest}\n{message}");
    }
}

#[test]
fn more_than_300_stores_are_refused() {
    assert_eq!(parse(&three_zones(100)).stores.len(), 300);
    let error = Topology::parse(&(three_zones(100) + "  - host: one-more")).expect_err("301");
    assert!(
        error.text("t.yaml", Lang::En).contains("at most 300 stores, and this cluster has 301")
    );
}

#[test]
fn meta_yaml_may_have_no_unknown_key_either() {
    for (rest, key) in [("topolgy: {}", "topolgy"), ("topology:\n  pd: {}", "pd")] {
        let error = Topology::parse(&format!("user: tidb\ntidb_version: v8.5.2\n{rest}"));
        let message = error.expect_err(rest).text("meta.yaml", Lang::En);
        assert!(message.contains(&format!("does not accept the key `{key}`")), "{message}");
    }
}

#[test]
fn a_label_is_a_string_as_in_the_yaml_library_of_tiup() {
    let is_string = |value: &str| {
        let config = format!("{{ server.labels.zone: {value} }}");
        let topology = parse(&format!("{PD}tikv_servers: [{{ host: kv, config: {config} }}]"));
        !topology.label_refusals.contains(&LabelRefusal::NotText("zone".into()))
    };
    for value in ["1_1", "0x1f", "0o7", "-0b1", "1e3", ".5", ".inf", "2024-01-02", "True", "null"] {
        assert!(!is_string(value), "{value}");
    }
    for value in ["'1'", "!!str 1", "_1", "1-1", "10.0.1.1", "0xg", "-inf", "2024-13-02", "yes"] {
        assert!(is_string(value), "{value}");
    }
}

#[test]
fn what_tiup_would_refuse_is_said_and_read_anyway() {
    let topology = parse(
        "pd_servers:
  - { host: pd, config: { replication.location-labels: [zone] } }
tikv_servers:
  - { host: n1, config: { server.labels: { zone: 1, disk: ssd } } }
  - { host: n2 }
  - { host: n2, port: 20161 }",
    );
    let expected = [
        LabelRefusal::SetOnMember,
        LabelRefusal::NotLocationLabel("disk".into()),
        LabelRefusal::NotText("zone".into()),
        LabelRefusal::UnlabeledOnSharedHosts(vec!["n2".into()]),
    ];
    assert_eq!(topology.label_refusals, expected);
    assert_eq!(parse(&three_zones(2)).label_refusals, []);
}

#[test]
fn settings_that_move_replicas_are_simulated_or_listed() {
    let check = super::check(&format!(
        "{PD}tikv_servers:
  - {{ host: kv, config: {{ raftstore.raft-min-election-timeout-ticks: 1000, log.level: warn }} }}
server_configs:
  pd:
    schedule: {{ max-store-down-time: 10m, hot-region-schedule-limit: 8 }}
    replication.enable-placement-rules: true
    label-property: {{ reject-leader: [{{ key: dc, value: far }}] }}"
    ));
    assert_eq!(check.setting_commands(), ["pd-ctl config set max-store-down-time 10m"]);
    let listed: Vec<_> =
        check.unsimulated_settings().iter().map(|setting| &*setting.name).collect();
    let expected = [
        "schedule.hot-region-schedule-limit",
        "label-property.reject-leader",
        "raftstore.raft-min-election-timeout-ticks",
    ];
    assert_eq!(listed, expected);
}

#[test]
fn the_console_names_the_line_of_a_mistake_in_a_pasted_file() {
    let paste = |body: &str| {
        let text = format!("cat > t.yml <<EOF\n---\ntikv_servers:\n{body}EOF");
        let command = commands::split_pasted(text.lines()).next().expect("it is one command");
        commands::parse(&command).expect_err("it is refused").to_string()
    };
    assert!(
        paste("  - host: a\n\tport: 1\n")
            .starts_with("line 4 of the file: it is indented with a tab")
    );
    assert!(
        paste(&"  - host: 10.0.1.1\n".repeat(2_000)).contains("characters in a simulated file")
    );
}

mod slow {
    use super::*;

    #[test]
    fn a_refusal_at_a_limit_names_that_limit() {
        let list = |count, item: &dyn Fn(usize) -> String| {
            (0..count).map(item).collect::<Vec<_>>().join(", ")
        };
        let store =
            |rest: String| format!("{PD}tikv_servers: [{{ host: kv, config: {{ {rest} }} }}]");
        let long = "k".repeat(101);
        for (file, expected) in [
            (format!("{PD}tikv_servers: [{{ host: {long} }}]"), "at most 100 characters in a host"),
            (store(format!("server.labels.zone: {long}")), "at most 100 characters in a host"),
            (store(format!("{long}: {{ {long}: 1 }}")), "at most 200 characters in the full name"),
            (store(list(33, &|n| format!("server.labels.l{n}: v"))), "at most 32 labels"),
            (store(list(1_001, &|n| format!("log.k{n}: v"))), "at most 1000 settings"),
            (
                format!("{PD}tikv_servers: [{}]", list(1_001, &|n| format!("{{ host: kv{n} }}"))),
                "`tikv_servers` has too many nodes",
            ),
            (three_zones(1) + &"# padding\n".repeat(420_000), "at most 4 MiB"),
        ] {
            let mut reader = Reader::default();
            reader.read("t.yaml", file.as_bytes()).expect("it is in memory");
            let snapshot = reader.finish();
            let content = &snapshot.topology_files.alone().expect(expected).content;
            let message = content.as_ref().expect_err(expected).text("t.yaml", Lang::En);
            assert!(message.contains(expected), "{message}");
        }
    }
}
