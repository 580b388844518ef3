//! What the loss of more would cost, beside the plan for just that loss; and labels that do not
//! fit.

use std::collections::BTreeSet;

use cluster_files::Snapshot;
use diagnosis::FailurePlan;
use diagnosis::recovery::mislabeled::{Mislabeled, find_mislabeled_stores};
use diagnosis::recovery::tolerance::GroupLoss;
use sim::StoreId;

/// Nine TiKV in two zones.
fn snapshot() -> Snapshot {
    crate::before("06-8.5.7")
}

#[test]
fn each_loss_costs_what_its_plan_says() {
    let snapshot = snapshot();
    let levels = FailurePlan::new(&snapshot, Some(&BTreeSet::new())).tolerance(&snapshot);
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
            FailurePlan::new(&snapshot, Some(&failed)).regions.lost()
        };
        for GroupLoss { groups, regions, .. } in &level.single_losses {
            assert_eq!(lost_with(groups), *regions, "{groups:?}");
        }
        let alone = |group: &String| {
            let is_it = |loss: &&GroupLoss| loss.groups == [group.clone()];
            level.single_losses.iter().find(is_it).map_or(0, |loss| loss.regions)
        };
        for GroupLoss { groups, regions, .. } in &level.pair_losses {
            let more = lost_with(groups) - groups.iter().map(alone).sum::<usize>();
            assert_eq!(more, *regions, "{groups:?}");
        }
        compared += level.single_losses.len() + level.pair_losses.len();
    }
    assert!(compared > 20, "{compared} losses");
}

/// As PD compares places, from the widest label on. PD: `CompareLocation`.
#[test]
fn racks_of_the_same_name_in_two_zones_are_two() {
    let mut snapshot = snapshot();
    for store in snapshot.stores.values_mut() {
        store.meta.labels.insert("rack".to_owned(), "r1".to_owned());
    }
    let levels = FailurePlan::new(&snapshot, Some(&BTreeSet::new())).tolerance(&snapshot);
    let racks = levels.iter().find(|level| level.label.as_deref() == Some("rack"));
    let racks = racks.expect("the stores have racks");
    assert_eq!(racks.groups, 2);
    assert_eq!(
        racks.single_losses,
        levels[0].single_losses.iter().map(in_rack).collect::<Vec<_>>()
    );
}

fn in_rack(zone: &GroupLoss) -> GroupLoss {
    let groups = zone.groups.iter().map(|zone| format!("{zone}/r1")).collect();
    GroupLoss { groups, ..zone.clone() }
}

#[test]
fn labels_that_do_not_fit_are_found() {
    let mut snapshot = snapshot();
    assert_eq!(find_mislabeled_stores(&snapshot), []);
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
    let found = find_mislabeled_stores(&snapshot);
    assert_eq!(found, [missing, on_machine("zone"), on_machine("host")]);
}
