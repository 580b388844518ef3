//! What the table says of typical topologies.

use diagnosis::survival::TopologyCheck;
use tests::topologies::three_zones;
use view::Lang;

use super::check;

/// The headline, and each row with its cells.
fn table(check: &TopologyCheck) -> Vec<String> {
    let survival = &check.survival;
    let rows = survival.rows.iter().map(|row| {
        format!("{} | {}", row.title(Lang::En), survival.cell_texts(row, Lang::En).join(" | "))
    });
    [survival.headline(Lang::En)].into_iter().chain(rows).collect()
}

#[test]
fn three_zones_survive_any_one() {
    let tiflash = "tiflash_servers:
  - { host: flash-a1.pay.example, learner_config: { server.labels: { zone: a } } }
  - { host: kv-b1.pay.example }";
    let expected = [
        "It survives the loss of any one zone.",
        "Any one machine | ✓ Keep their majority | ✓ Keeps its majority | ✓ A copy is left",
        "Any one zone | ✓ Keep their majority | ✓ Keeps its majority | ✓ A copy is left",
        "Two machines, at worst | ✕ Some lose it: kv-a1 and kv-b1 | ✕ Loses it: pd-a1 and pd-b1 \
         | ✕ Can lose all copies: kv-b1 and flash-a1",
        "Two zones, at worst | ✕ All lose it: zone a and zone b | ✕ Loses it: zone a and zone b \
         | ✕ Can lose all copies: zone a and zone b",
    ];
    assert_eq!(table(&check(&(three_zones(3) + tiflash))), expected);
}

#[test]
fn labels_do_nothing_without_location_labels() {
    let check = check(&three_zones(2).replace("replication.location-labels", "log.unrelated"));
    let table = table(&check);
    assert_eq!(table[0], "It survives the loss of any one machine.");
    assert!(table[2].starts_with("Any one zone | ✕ Some lose it: for example zone a"), "{table:?}");
    assert!(check.notes(Lang::En)[0].starts_with("PD ignores the stores' labels"));
}

#[test]
fn two_stores_without_labels_on_a_machine_can_hold_a_majority() {
    let table = table(&check(
        "pd_servers: [{ host: p1 }, { host: p2 }, { host: p3 }]
tikv_servers: [{ host: n1 }, { host: n2 }, { host: n2, port: 20161 }, { host: n3 }]",
    ));
    assert_eq!(table[0], "Losing one machine can stop writes: only n2.");
}

#[test]
fn five_replicas_in_two_cities_survive_a_data_center_and_only_the_smaller_city() {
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
    let expected = [
        "Its Regions survive the loss of any one dc.",
        "Any one machine | ✓ Keep their majority | ✓ Keeps its majority",
        "Any one rack | ✓ Keep their majority | ? Not known",
        "Any one dc | ✓ Keep their majority | ? Not known",
        "Any one zone | ✕ All lose it: only zone east | ? Not known",
    ];
    assert_eq!(table(&check(&file))[..5], expected);
}

#[test]
fn a_failure_that_takes_all_tidb_servers_is_not_called_survived() {
    let tidb = "tidb_servers: [{ host: kv-b1.pay.example }, { host: kv-b2.pay.example }]";
    let check = check(&(three_zones(2) + tidb));
    assert_eq!(table(&check)[0], "It survives the loss of any one machine.");
    let limit = check.survival.limit(Lang::En).expect("there is more to say");
    assert!(limit.starts_with("Its Regions survive the loss of any one zone. Losing"), "{limit}");
    let notes = check.notes(Lang::En);
    assert!(notes.iter().any(|note| note.starts_with("Without zone b, no TiDB")), "{notes:?}");
}

#[test]
fn a_store_of_unknown_place_leaves_the_answer_open() {
    let table = table(&check(&(three_zones(2) + "  - host: stray.pay.example\n")));
    assert_eq!(table[0], "It survives the loss of any one machine.");
    assert!(table[2].starts_with("Any one zone | ? Not known"), "{table:?}");
}
