//! What the loss of more would cost, beside the plan for just that loss; and labels that do not
//! fit.

use std::collections::BTreeSet;

use cluster_files::Snapshot;
use diagnosis::Plan;
use diagnosis::recovery::tolerance::{self, Loss, Mislabeled};
use sim::StoreId;

/// Nine TiKV in two zones.
fn snapshot() -> Snapshot {
    crate::before("06-8.5.7")
}

#[test]
fn each_loss_costs_what_its_plan_says() {
    let snapshot = snapshot();
    let levels = Plan::of(&snapshot, Some(&BTreeSet::new())).tolerance(&snapshot);
    let labels: Vec<_> =
        levels.iter().map(|level| (level.label.as_deref(), level.groups)).collect();
    assert_eq!(labels, [(Some("zone"), 2), (None, 9)], "each store is a host of its own");
    let mut compared = 0;
    for level in &levels {
        let lost_with = |groups: &[String]| {
            let is_in = |store: &StoreId| {
                let group = match &level.label {
                    Some(label) => snapshot.stores[store].meta.label(label).to_owned(),
                    None => store.to_string(),
                };
                groups.contains(&group)
            };
            let failed: BTreeSet<StoreId> = snapshot.stores.keys().copied().filter(is_in).collect();
            Plan::of(&snapshot, Some(&failed)).regions.lost()
        };
        for Loss { groups, regions, .. } in &level.one {
            assert_eq!(lost_with(groups), *regions, "{groups:?}");
        }
        let alone = |group: &String| {
            let is_it = |loss: &&Loss| loss.groups == [group.clone()];
            level.one.iter().find(is_it).map_or(0, |loss| loss.regions)
        };
        for Loss { groups, regions, .. } in &level.two {
            let more = lost_with(groups) - groups.iter().map(alone).sum::<usize>();
            assert_eq!(more, *regions, "{groups:?}");
        }
        compared += level.one.len() + level.two.len();
    }
    assert!(20 < compared, "{compared} losses");
}

/// As PD compares places, from the widest label on. PD: `CompareLocation`.
#[test]
fn racks_of_the_same_name_in_two_zones_are_two() {
    let mut snapshot = snapshot();
    for store in snapshot.stores.values_mut() {
        store.meta.labels.insert("rack".to_owned(), "r1".to_owned());
    }
    let levels = Plan::of(&snapshot, Some(&BTreeSet::new())).tolerance(&snapshot);
    let racks = levels.iter().find(|level| level.label.as_deref() == Some("rack"));
    let racks = racks.expect("the stores have racks");
    assert_eq!(racks.groups, 2);
    assert_eq!(racks.one, levels[0].one.iter().map(in_rack).collect::<Vec<_>>());
}

fn in_rack(zone: &Loss) -> Loss {
    let groups = zone.groups.iter().map(|zone| format!("{zone}/r1")).collect();
    Loss { groups, ..zone.clone() }
}

#[test]
fn labels_that_do_not_fit_are_found() {
    let mut snapshot = snapshot();
    assert_eq!(tolerance::mislabeled(&snapshot), []);
    let two = snapshot.stores.get_mut(&StoreId(2)).expect("it was recorded");
    two.meta.address = "10.0.1.1:20161".to_owned();
    let three = snapshot.stores.get_mut(&StoreId(3)).expect("it was recorded");
    three.meta.labels.remove("zone");
    let [one, two, three] = [1, 2, 3].map(StoreId);
    let machine = "10.0.1.1".to_owned();
    let on_machine = |label: &str| Mislabeled::OneMachine {
        label: label.to_owned(),
        machine: machine.clone(),
        stores: vec![one, two],
    };
    let missing = Mislabeled::Missing { label: "zone".to_owned(), stores: vec![three] };
    let found = tolerance::mislabeled(&snapshot);
    assert_eq!(found, [missing, on_machine("zone"), on_machine("host")]);
}
