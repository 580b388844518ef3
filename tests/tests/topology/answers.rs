//! What the table and its headline say of typical topologies.

use tests::topologies::three_zones;
use view::Lang;

use super::{check, table};

/// The headline and the sentences below it.
fn answer(file: &str) -> String {
    let survival = check(file).survival;
    [vec![survival.headline(Lang::En)], survival.sentences_below_headline(Lang::En)]
        .concat()
        .join(" ")
}

fn rows(file: &str) -> Vec<String> {
    table(&check(file).survival)
}

/// Three machines with a member of PD each, and TiKV stores with these hosts and labels.
fn with_stores(location_labels: &str, stores: &[(&str, &str)]) -> String {
    let mut file = format!(
        "server_configs: {{ pd: {{ replication.location-labels: [{location_labels}] }} }}
pd_servers: [{{ host: n1 }}, {{ host: n2 }}, {{ host: n3 }}]
tikv_servers:\n"
    );
    for (port, (host, labels)) in (20_160..).zip(stores) {
        let config = format!("{{ server.labels: {{ {labels} }} }}");
        file += &format!("  - {{ host: {host}, port: {port}, config: {config} }}\n");
    }
    file
}

#[test]
fn three_zones_survive_any_one() {
    let file = three_zones(3)
        + "tiflash_servers:
  - { host: flash-a1.pay.example, learner_config: { server.labels: { zone: a } } }
  - { host: kv-b1.pay.example }";
    assert_eq!(
        answer(&file),
        "TiKV, PD and TiFlash survive the loss of any one zone. \
         If two machines fail, for example kv-a1 and kv-b1, some rows become unavailable."
    );
    let expected = [
        "Any one machine | ✓ All rows available | ✓ Stays up | ✓ Stays up",
        "Any one zone | ✓ All rows available | ✓ Stays up | ✓ Stays up",
        "Two machines (worst case) | ✕ Some rows unavailable, for example if kv-a1 and kv-b1 fail \
         | ✕ Stops, for example if pd-a1 and pd-b1 fail \
         | ✕ Stops, for example if kv-b1 and flash-a1 fail",
        "Two zones (worst case) | ✕ All rows unavailable, for example if zone a and zone b fail \
         | ✕ Stops, for example if zone a and zone b fail \
         | ✕ Stops, for example if zone a and zone b fail",
    ];
    assert_eq!(rows(&file), expected);
}

#[test]
fn a_label_that_pd_ignores_has_a_red_row() {
    for labels in ["[]", "[host]"] {
        let file = three_zones(2).replace("[zone, host]", labels);
        assert_eq!(
            answer(&file),
            "If one zone fails, for example zone a, some rows become unavailable. \
             TiKV and PD survive the loss of any one machine."
        );
        assert!(check(&file).notes(Lang::En)[0].starts_with("PD ignores the label `zone`"));
    }
}

#[test]
fn a_label_of_any_name_has_a_row_and_is_not_taken_for_a_term() {
    let stores = [("n1", "Region: x"), ("n2", "Region: x"), ("n3", "Region: y")];
    assert!(answer(&with_stores("Region", &stores)).starts_with("If “region” x fails, all rows"));

    let stores = [("n1", "feed: x"), ("n2", "feed: x"), ("n3", "feed: y")];
    assert!(answer(&with_stores("", &stores)).starts_with("If feed x fails, all rows"));
}

#[test]
fn the_headline_names_a_machine_alone_only_if_no_other_stops_anything() {
    let stores = "tikv_servers: [{ host: n1 }, { host: n2 }, { host: N2, port: 1 }, { host: n3 }]";
    assert_eq!(
        answer(&format!("pd_servers: [{{ host: n2 }}]\n{stores}")),
        "If n2 fails, some rows become unavailable."
    );
    assert_eq!(
        answer(&format!("pd_servers: [{{ host: n3 }}]\n{stores}")),
        "If one machine fails, for example n2, some rows become unavailable."
    );
}

#[test]
fn the_headline_names_the_loss_of_a_city_although_each_data_center_is_survived() {
    let mut file = "server_configs:
  pd: { replication: { location-labels: [zone, dc, rack], max-replicas: 5 } }
pd_servers: [{ host: p1 }, { host: p2 }, { host: p3 }]
tikv_servers:\n"
        .to_owned();
    // Each rack's name occurs in several data centers.
    let places = [
        ("east", "e1", 1),
        ("east", "e1", 2),
        ("east", "e2", 1),
        ("east", "e2", 2),
        ("west", "w1", 1),
    ];
    for (zone, dc, rack) in places {
        let labels = format!("zone: {zone}, dc: {dc}, rack: r{rack}");
        file +=
            &format!("  - {{ host: {dc}-{rack}, config: {{ server.labels: {{ {labels} }} }} }}\n");
    }
    assert_eq!(
        answer(&file),
        "If zone east fails, all rows become unavailable. \
         TiKV and PD survive the loss of any one machine."
    );
    let expected = [
        "Any one machine | ✓ All rows available | ✓ Stays up",
        "Any one rack | ✓ All rows available \
         | ? Not known, the rack of at least one PD node is not given",
        "Any one dc | ✓ All rows available \
         | ? Not known, the dc of at least one PD node is not given",
        "Any one zone | ✕ All rows unavailable, only if zone east fails \
         | ? Not known, the zone of at least one PD node is not given",
    ];
    assert_eq!(rows(&file)[..4], expected);
}

#[test]
fn tidb_has_a_column_and_stops_the_cluster_like_the_others() {
    let tidb = "tidb_servers: [{ host: kv-b1.pay.example }, { host: kv-b2.pay.example }]";
    let file = three_zones(2) + tidb;
    assert!(answer(&file).starts_with("If zone b fails, no TiDB server is left"));
    assert!(rows(&file)[1].ends_with("| ✓ Stays up | ✕ Stops, only if zone b fails"));

    let unplaced = three_zones(2) + "tidb_servers: [{ host: sql-1 }, { host: sql-2 }]";
    assert!(answer(&unplaced).starts_with(
        "TiKV and PD survive the loss of any one zone. \
         It is not known whether TiDB survives the loss of one zone. \
         The cluster survives the loss of any one machine."
    ));
}

#[test]
fn the_whole_cluster_survives_only_if_tidb_was_judged() {
    let tidb = "tidb_servers: [{ host: kv-a1.pay.example }, { host: kv-b1.pay.example }]";
    for (tidb, survivors) in [
        (tidb, "The cluster survives"),
        ("tidb_servers: []", "TiKV and PD survive"),
        ("", "TiKV and PD survive"),
    ] {
        let headline = check(&(three_zones(2) + tidb)).survival.headline(Lang::En);
        assert_eq!(headline, format!("{survivors} the loss of any one zone."));
    }
}

#[test]
fn the_loss_of_tiflash_does_not_hide_that_of_the_rows() {
    let tiflash = "tiflash_servers: [{ host: kv-a1.pay.example }]";
    assert_eq!(
        answer(&(three_zones(2) + tiflash)),
        "If kv-a1 fails, some or all queries can no longer use TiFlash. \
         TiKV and PD survive the loss of any one zone."
    );
    let two_zones = three_zones(2).replace("zone: c", "zone: b") + tiflash;
    assert!(answer(&two_zones).contains("rows become unavailable"), "{}", answer(&two_zones));
}

#[test]
fn separate_tso_servers_count_in_the_column_of_pd() {
    let with_tso =
        |servers| format!("global: {{ pd_mode: ms }}\n{}tso_servers: [{servers}]", three_zones(1));
    let one = with_tso("{ host: kv-a1.pay.example }");
    assert!(
        answer(&one).starts_with("If kv-a1 fails, no timestamp (TSO) server is left"),
        "{}",
        answer(&one)
    );
    let two = with_tso("{ host: kv-a1.pay.example }, { host: kv-b1.pay.example }");
    assert!(answer(&two).starts_with("TiKV and PD survive the loss of any one zone."));
    assert!(rows(&with_tso(""))[0].ends_with("? Not known, the TSO nodes are not listed"));
}

#[test]
fn a_store_of_unknown_place_leaves_the_answer_open() {
    let file = three_zones(2) + "  - host: stray.pay.example\n";
    assert!(answer(&file).starts_with(
        "TiKV and PD survive the loss of any one machine. \
         It is not known whether TiKV survives the loss of one zone."
    ));
}

#[test]
fn a_disk_is_part_of_its_machine() {
    let labels: Vec<(String, String)> = (0..6)
        .map(|store| (1 + store / 2, store % 2))
        .map(|(host, disk)| (format!("n{host}"), format!("host: h{host}, disk: d{disk}")))
        .collect();
    let stores: Vec<(&str, &str)> = labels.iter().map(|(host, own)| (&**host, &**own)).collect();
    let file = with_stores("host, disk", &stores);
    let expected = [
        "Any one disk | ✓ All rows available | ✓ Stays up",
        "Any one machine | ✓ All rows available | ✓ Stays up",
    ];
    assert_eq!(rows(&file)[..2], expected);
    assert_eq!(check(&file).notes(Lang::En), [""; 0]);
}

#[test]
fn stores_with_one_manage_host_are_on_one_machine() {
    let file = "pd_servers: [{ host: p1 }, { host: p2 }, { host: p3 }]
tikv_servers: [{ host: n1, manage_host: m }, { host: n2, manage_host: m }, { host: n3 }]";
    assert_eq!(answer(file), "If m fails, all rows become unavailable.");
    let levels = check(file).tolerance();
    assert_eq!(levels[0].single_losses[0].groups, ["m"]);
}

#[test]
fn an_excerpt_without_pd_is_judged_for_tikv_alone() {
    let file = three_zones(1);
    let (before, after) = (file.split_once("pd_servers:"), file.split_once("tikv_servers:"));
    let excerpt =
        format!("{}tikv_servers:{}", before.expect("it has PD").0, after.expect("and TiKV").1);
    assert!(answer(&excerpt).starts_with(
        "TiKV survives the loss of any one zone. It is not known whether PD survives"
    ));
}

#[test]
fn labels_in_the_wrong_order_do_not_split_a_zone() {
    let labels: Vec<(String, String)> = (0..9)
        .map(|store| (format!("kv-{store}"), format!("zone: z{}, rack: r{}", store / 3, store % 3)))
        .collect();
    let stores: Vec<(&str, &str)> = labels.iter().map(|(host, own)| (&**host, &**own)).collect();
    let rows = rows(&with_stores("rack, zone", &stores));
    assert!(rows.iter().any(|row| row.starts_with("Any one zone | ✕")), "{rows:?}");
}

#[test]
fn a_member_of_pd_is_placed_by_all_labels_of_a_group() {
    let with_members = |location_labels, members: [&str; 3]| {
        let stores = [
            ("kv-1", "zone: a, rack: r1, host: h1"),
            ("kv-2", "zone: a, rack: r2, host: h2"),
            ("kv-3", "zone: b, rack: r1, host: h3"),
        ];
        let mut file = with_stores(location_labels, &stores);
        for (number, labels) in (1..).zip(members) {
            let member = format!("{{ host: n{number}, config: {{ labels: {{ {labels} }} }} }}");
            file = file.replace(&format!("{{ host: n{number} }}"), &member);
        }
        rows(&file)
    };

    // Both zones have a rack r1.
    let rows = with_members("zone, rack", ["zone: a, rack: r1", "rack: r1", "zone: b, rack: r1"]);
    assert!(rows[1].ends_with("the rack of at least one PD node is not given"), "{rows:?}");

    let rows = with_members("host", ["host: h1", "host: h1", "host: h2"]);
    assert!(rows[1].ends_with("✕ Stops, only if host h1 fails"), "{rows:?}");
}
