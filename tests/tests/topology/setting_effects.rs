//! What a topology's further settings do to the table.

use tests::topologies::{three_zones, two_sites};
use view::Lang;

use super::{check, table};

const GREEN: &str = "Any one machine | ✓ All rows available | ✓ Stays up";

fn with_setting(setting: &str) -> String {
    three_zones(2).replace("  pd:\n", &format!("  pd:\n    {setting}\n"))
}

#[test]
fn a_harmless_setting_is_named_and_changes_no_cell() {
    for setting in ["schedule.leader-schedule-limit: 0", "schedule.replica-schedule-limit: 8"] {
        let check = check(&with_setting(setting));
        let (name, _) = setting.split_once(':').expect("it has a value");
        assert_eq!(table(&check.survival)[0], GREEN);
        assert_eq!(check.unjudged_names(), [name]);
        let texts = check.unjudged_texts(Lang::En);
        assert!(texts[0].starts_with("Placement rules") && texts[2].contains(name), "{texts:?}");
    }
}

#[test]
fn each_setting_for_timing_is_named_and_changes_no_cell() {
    assert!(tiup_topology::timing_settings().any(|name| name == "raftstore.raft-heartbeat-ticks"));
    for name in tiup_topology::timing_settings() {
        let file = if name.starts_with("raftstore.") {
            three_zones(2).replace("  pd:\n", &format!("  tikv:\n    {name}: 1\n  pd:\n"))
        } else {
            with_setting(&format!("{name}: 1"))
        };
        let check = check(&file);
        assert_eq!(table(&check.survival)[0], GREEN, "{name}");
        assert_eq!(check.unjudged_names(), [name]);
    }
}

#[test]
fn a_setting_that_could_turn_a_cell_red_makes_it_unknown_and_leaves_red_cells_red() {
    for setting in [
        "schedule.replica-schedule-limit: 0",
        "schedule.enable-location-replacement: false",
        "replication.max-replica: 1",
    ] {
        let (name, _) = setting.split_once(':').expect("it has a value");
        let rows = table(&check(&with_setting(setting)).survival);
        assert_eq!(
            rows[0],
            format!(
                "Any one machine | ? Not known, RegionScope cannot predict the effect of \
             `{name}` | ✓ Stays up"
            )
        );
        assert!(rows[2].starts_with("Two machines (worst case) | ✕"), "{rows:?}");
    }
}

#[test]
fn strictly_match_label_is_applied() {
    let strict = with_setting("replication.strictly-match-label: true");
    assert_eq!(table(&check(&strict).survival)[0], GREEN);
    assert_eq!(check(&strict).unjudged_names(), [""; 0]);

    let check = check(&strict.replace(", host: b1", ""));
    assert!(
        table(&check.survival)[0].contains(
            "RegionScope cannot predict the effect of `replication.strictly-match-label`"
        )
    );
    let notes = check.notes(Lang::En);
    assert!(notes[0].starts_with("PD refuses") && notes[0].ends_with(": kv-b1.pay.example:20160"));
}

#[test]
fn dr_auto_sync_is_green_only_if_each_region_has_the_replicas_that_pd_assumes() {
    let fitting = check(&two_sites(2, 1));
    assert_eq!(table(&fitting.survival)[0], GREEN);
    assert!(fitting.notes(Lang::En)[0].contains("a replica in site south"));

    // Without placement rules, some Regions get two replicas in the south.
    let loose = check(&two_sites(2, 2));
    assert!(table(&loose.survival)[0].contains("? Not known, DR Auto-Sync may stall writes"));
}
