//! The table for a running cluster, and its comparison with a topology beside it.

use cluster_files::{Reader, Snapshot};
use diagnosis::survival::{ReplicationSettings, SettingDifference, TopologyInput};
use diagnosis::{Report, ReportOptions};
use serde_json::json;
use tests::topologies::three_zones;
use view::Lang;

use super::{check, perform, play, scenario, table};

fn read(files: &[&str]) -> Snapshot {
    let mut reader = Reader::default();
    for (index, file) in files.iter().enumerate() {
        reader.read(&format!("file-{index}"), file.as_bytes()).expect("it is in memory");
    }
    reader.finish()
}

/// PD's answers for three stores with these hosts and labels, which share one Region.
fn answers(stores: [(&str, &str); 3]) -> String {
    let store = |(id, (host, labels)): (u64, (&str, &str))| {
        let labels = labels.split_whitespace().filter_map(|label| label.split_once('='));
        let labels: Vec<_> =
            labels.map(|(key, value)| json!({ "key": key, "value": value })).collect();
        let address = format!("{host}:{}", 20_160 + id);
        json!({
            "store": { "id": id, "address": address, "labels": labels, "state_name": "Up" },
            "status": { "last_heartbeat_ts": "2027-01-08T10:00:00Z" },
        })
    };
    let stores: Vec<_> = (1..).zip(stores).map(store).collect();
    let peers = [1, 2, 3].map(|store| json!({ "id": 10 + store, "store_id": store }));
    let region = json!({
        "id": 9, "start_key": "", "end_key": "", "epoch": { "conf_ver": 5, "version": 1 },
        "peers": peers, "leader": peers[0], "approximate_size": 1,
    });
    format!(
        "{:#}\n{:#}",
        json!({ "count": 3, "stores": stores }),
        json!({ "count": 1, "regions": [region] })
    )
}

/// The snapshot as it is read from its masked file.
fn masked(snapshot: Snapshot) -> Snapshot {
    let mut file = Vec::new();
    cluster_files::write(&snapshot.masked(), &mut file).expect("it is in memory");
    read(&[str::from_utf8(&file).expect("it is text")])
}

fn rows(snapshot: &Snapshot) -> Vec<String> {
    let report = Report::new(snapshot, &ReportOptions::default());
    table(&report.survival().expect("every Region has its majority").0)
}

#[test]
fn hosts_and_labels_compare_without_case() {
    let snapshot =
        read(&[&answers([("n1", "zone=east"), ("n2", "zone=East"), ("n3", "zone=west")])]);
    for snapshot in [snapshot.clone(), snapshot.masked()] {
        assert!(rows(&snapshot)[1].starts_with("Any one zone | ✕"), "{:?}", rows(&snapshot));
    }
    let snapshot = read(&[&answers([("kv-1", ""), ("KV-1", ""), ("kv-2", "")])]);
    assert!(rows(&snapshot)[0].contains("only if kv-1 fails"), "{:?}", rows(&snapshot));
    let rows = rows(&masked(snapshot));
    assert!(rows[0].contains("only if HOST_OF_STORE_1 fails"), "{rows:?}");
}

#[test]
fn a_pod_is_no_machine() {
    let pods = [0, 1, 2].map(|number| format!("db-tikv-{number}.db-tikv-peer.prod.svc"));
    let first_row = |labels: [&str; 3]| {
        let stores = [0, 1, 2].map(|index| (&*pods[index], labels[index]));
        rows(&read(&[&answers(stores)])).remove(0)
    };
    assert!(first_row(["host=a", "host=a", "host=b"]).contains("only if a fails"));
    assert!(first_row(["host=a", "host=b", "host=c"]).starts_with("Any one machine | ✓"));
    assert!(first_row(["", "", ""]).starts_with("Any one machine | ? Not known"));
}

#[test]
fn a_masked_pod_is_no_machine_either() {
    let pod = |role, number| format!("db-{role}-{number}.db-{role}-peer.prod.svc");
    let pods = [0, 1, 2].map(|number| pod("tikv", number));
    let member = |number| {
        let url = format!("http://{}:2379", pod("pd", number));
        json!({ "name": "pd", "member_id": number + 1, "client_urls": [url], "health": true })
    };
    let health = format!("{:#}", json!([0, 1, 2].map(member)));
    let masked_rows = |labels: [&str; 3]| {
        let stores = [0, 1, 2].map(|index| (&*pods[index], labels[index]));
        let snapshot = masked(read(&[&answers(stores), &health]));
        assert_eq!(snapshot.pd_members.len(), 3);
        rows(&snapshot)
    };

    let unlabeled = masked_rows(["", "", ""]);
    assert_eq!(unlabeled[0].matches("| ? Not known").count(), 2, "{unlabeled:?}");
    let shared = masked_rows(["host=a", "host=a", "host=b"]);
    assert!(shared[0].starts_with("Any one machine | ? Not known"), "{shared:?}");
    assert!(shared[1].contains("| ✕ All rows unavailable"), "{shared:?}");
    let apart = masked_rows(["host=a", "host=b", "host=c"]);
    assert!(apart[0].starts_with("Any one machine | ✓ All rows available | ?"), "{apart:?}");
}

#[test]
fn a_masked_cluster_keeps_the_places_from_its_topology() {
    let stores = answers([("node-1", "zone=east"), ("node-2", "zone=west"), ("node-3", "zone=up")]);
    let apart = "tikv_servers: [{ host: node-1 }, { host: node-2 }, { host: node-3 }]\n";
    let shared = "tikv_servers: [{ host: node-1, port: 20161, manage_host: node-m }, \
                  { host: node-2, port: 20162, manage_host: node-m }, { host: node-3 }]\n";
    let on_stores = "pd_servers: [{ host: node-1 }, { host: node-2 }, { host: node-3 }]\n";
    let in_one_zone = "pd_servers: [{ host: node-4, config: { labels: { zone: east } } }, \
                       { host: node-1 }, { host: node-3 }]\n";
    let one_tso = "global: { pd_mode: ms }\ntso_servers: [{ host: node-5 }]\n";
    let marks = |snapshot: &Snapshot| -> Vec<String> {
        let is_mark = |c: &char| "✓✕?".contains(*c);
        rows(snapshot).iter().map(|row| row.chars().filter(is_mark).collect()).collect()
    };

    // The marks of TiKV and PD, for any one machine and for any one zone.
    for (topology, expected) in [
        (format!("{apart}{on_stores}"), ["✓✓", "✓✓"]),
        // The stores on the shared machine are in two zones, so that of its members is not known.
        (format!("{shared}{on_stores}"), ["✕✕", "✓?"]),
        (format!("{apart}{in_one_zone}"), ["✓✓", "✓✕"]),
        (format!("{apart}{on_stores}{one_tso}"), ["✓✕", "✓?"]),
    ] {
        let original = read(&[&stores, &topology]);
        let masked = masked(original.clone());
        assert_eq!(marks(&original)[..2], expected, "{topology}");
        assert_eq!(marks(&masked), marks(&original), "{topology}");
        let content = format!("{masked:?}");
        assert!(!content.contains("node-") && !content.contains("\"east\""), "{content}");
    }
}

#[test]
fn a_label_that_pd_ignores_has_a_row_and_a_note() {
    let stores =
        answers([("n1", "hall=a host=1"), ("n2", "hall=a host=2"), ("n3", "hall=b host=3")]);
    let settings = r#"{"max-replicas": 3, "location-labels": "host", "isolation-level": ""}"#;
    let snapshot = read(&[&stores, settings]);
    assert!(rows(&snapshot)[1].starts_with("Any one hall | ✕"), "{:?}", rows(&snapshot));
    let (_, notes) =
        Report::new(&snapshot, &ReportOptions::default()).survival().expect("it has one");
    assert!(notes[0].starts_with("PD ignores the label `hall`"), "{notes:?}");
}

#[test]
fn a_report_names_each_setting_in_which_pd_differs_from_the_topology() {
    let stores = answers([("n1", ""), ("n2", ""), ("n3", "")]);
    let settings = r#"{
        "replication": {"max-replicas": 3, "location-labels": "host", "isolation-level": ""},
        "schedule": {"max-store-down-time": "30m0s", "replica-schedule-limit": 64}
    }"#;
    let own = "  pd:\n    schedule: { max-store-down-time: 1800s, replica-schedule-limit: 8 }\n";
    let snapshot = read(&[&stores, settings, &three_zones(1).replace("  pd:\n", own)]);
    let problems = Report::new(&snapshot, &ReportOptions::default()).problem_texts();
    let differences: Vec<_> =
        problems.iter().filter(|text| text.contains("in the topology")).collect();
    assert_eq!(differences.len(), 2, "{problems:?}");
    assert!(differences[0].contains("`pd-ctl config set location-labels zone,host`"));
    assert!(differences[1].contains("`pd-ctl config set schedule.replica-schedule-limit 8`"));
}

/// PD refuses `location-labels` that lack its `isolation-level`, so the order matters.
#[test]
fn pd_accepts_the_commands_that_remove_the_differences() {
    let file = |(replicas, labels, level): (u64, &str, &str)| {
        let settings = format!("max-replicas: {replicas}, isolation-level: '{level}'");
        let own = format!("  pd:\n    replication: {{ {settings} }}\n");
        three_zones(2).replace("zone, host]", &format!("{labels}]")).replace("  pd:\n", &own)
    };
    let all = [(3, "", ""), (5, "zone,host", "zone"), (3, "host", "host"), (3, "zone,host", "")];
    for (in_pd, in_file) in all.into_iter().flat_map(|first| all.map(|second| (first, second))) {
        let (replicas, labels, level) = in_pd;
        let answer = json!({
            "max-replicas": replicas, "location-labels": labels, "isolation-level": level,
        });
        let differences =
            SettingDifference::find_all(&read(&[&answer.to_string(), &file(in_file)]));
        assert_eq!(differences.is_empty(), in_pd == in_file);

        let mut cluster = play(&scenario(&check(&file(in_pd)), None));
        for difference in &differences {
            assert!(difference.text(Lang::En).contains(difference.name));
            difference.commands.iter().for_each(|command| perform(&mut cluster, command));
        }
        let rule = cluster.pd().default_rule();
        let wanted = ReplicationSettings::from_topology(&check(&file(in_file)).topology);
        assert_eq!(
            (rule.count, &rule.location_labels, &rule.isolation_level),
            (wanted.max_replicas, &wanted.location_labels, &wanted.isolation_level)
        );
    }
}

#[test]
fn a_placement_rule_of_the_operator_keeps_a_topology_from_being_judged_alone() {
    let is_judged_alone = |constraints| {
        let rules = json!([{
            "group_id": "pd", "id": "default", "start_key": "", "end_key": "", "role": "voter",
            "count": 3, "location_labels": ["zone"], "label_constraints": constraints,
        }]);
        TopologyInput::from_snapshot(&read(&[&rules.to_string(), &three_zones(3)])).is_some()
    };
    assert!(is_judged_alone(json!([])));
    assert!(!is_judged_alone(json!([{ "key": "zone", "op": "in", "values": ["a"] }])));
}
