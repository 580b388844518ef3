//! What a red cell of TiKV says would help.

use tests::topologies::three_zones;
use view::Lang;

use super::check;

/// The advice in the row with this title.
fn advice(file: &str, title: &str) -> Option<String> {
    let check = check(file);
    let mut rows = check.survival.rows.iter().zip(check.advice());
    let (row, advice) =
        rows.find(|(row, _)| row.title(Lang::En) == title).expect("it has that row");
    Some(check.advice_text(&advice?, row, Lang::En))
}

fn with_setting(file: &str, setting: &str) -> String {
    file.replace("  pd:\n", &format!("  pd:\n    replication.{setting}\n"))
}

#[test]
fn a_green_cell_has_none() {
    assert_eq!(advice(&three_zones(2), "Any one zone"), None);
}

#[test]
fn more_replicas_come_with_their_cost() {
    assert_eq!(
        advice(&three_zones(2), "Two machines (worst case)").as_deref(),
        Some(
            "With 5 replicas, all rows would stay available. TiKV then needs 67% more disk space."
        )
    );
}

#[test]
fn a_missing_label_is_added_in_its_place_and_names_the_loss_that_it_widens() {
    let file = three_zones(3).replace("[zone, host]", "[host]");
    assert_eq!(
        advice(&file, "Any one zone").as_deref(),
        Some(
            "With `zone` added to `location-labels`, all rows would stay available. TiKV \
             then needs no extra disk space. But if zone a and zone b then failed, all rows \
             would become unavailable instead of only some."
        )
    );
    let Some(diagnosis::survival::Advice::Change(change)) = &check(&file).advice()[1] else {
        panic!("a change helps");
    };
    assert_eq!(change.settings.location_labels, ["zone", "host"]);
}

#[test]
fn two_changes_are_named_if_one_is_not_enough() {
    let file = with_setting(&three_zones(2), "isolation-level: zone");
    let advice = advice(&file, "Two machines (worst case)").expect("the cell is red");
    let start = "With 5 replicas and replicas allowed to share a location (clear PD’s \
                 `isolation-level`), all rows";
    assert!(advice.starts_with(start), "{advice}");
}

#[test]
fn too_few_groups_are_named_as_the_obstacle() {
    assert_eq!(
        advice(&three_zones(2), "Two zones (worst case)").as_deref(),
        Some("No setting helps. TiKV would need at least 5 zones, but is spread over only 3.")
    );
}

/// Five replicas on five machines survive any two of them. But three would be in one zone.
#[test]
fn a_change_that_turns_another_cell_red_is_not_advised() {
    let file = three_zones(1)
        + "  - { host: kv-a2, config: { server.labels: { zone: a, host: a2 } } }
  - { host: kv-a3, config: { server.labels: { zone: a, host: a3 } } }";
    assert_eq!(advice(&file, "Any one zone"), None);
    let advice = advice(&file, "Two machines (worst case)").expect("the cell is red");
    assert!(advice.starts_with("RegionScope found no setting that prevents this"), "{advice}");
}
