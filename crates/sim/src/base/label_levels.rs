//! The ways in which the stores' labels divide a cluster into groups that can fail together.
//!
//! A zone fails as a whole whether or not PD knows about zones. So every label counts here, and not
//! only PD's `location-labels`. Start at [`dividing_levels`].

use crate::base::location::{
    HOST_LABEL, Labels, USUAL_LABELS, group_name, is_host_label, machine_of,
};
use crate::base::sorted::SortedSet;
use crate::base::store::{SPECIAL_USE, StoreMeta};

/// The labels that say what a store is for, and not where it is.
const PURPOSE_LABELS: [&str; 4] = ["engine", "engine_role", "exclusive", SPECIAL_USE];

/// The groups of one label, such as the racks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelLevel {
    /// The wider labels whose values are part of a group's name, and then the label itself.
    path: Vec<String>,
}

impl LabelLevel {
    /// The level of a label whose values name the groups by themselves.
    pub fn widest(label: &str) -> LabelLevel {
        LabelLevel { path: vec![label.to_owned()] }
    }

    pub fn label(&self) -> &str {
        self.path.last().expect("a path has at least the label itself")
    }

    /// The labels that name a group, the widest first.
    pub fn path(&self) -> &[String] {
        &self.path
    }

    /// The name of a node's group, such as `z1/r1`. `None` if the node lacks the label.
    pub fn group_of(&self, labels: &Labels) -> Option<String> {
        group_name(labels, &self.path)
    }

    /// Whether each of its groups lies in one group of the `wider` level.
    pub fn is_inside(&self, wider: &LabelLevel) -> bool {
        self != wider && wider.path.iter().all(|label| self.path.contains(label))
    }

    /// Whether its groups are parts of a machine, such as disks.
    pub fn is_inside_machine(&self) -> bool {
        self.path.iter().rev().skip(1).any(|label| is_host_label(label))
    }

    /// Whether it is the label `host`, and its groups are exactly the machines of these nodes. Each
    /// node is given by the name of its machine, and its labels.
    pub fn repeats_machines<'a>(&self, nodes: impl Iterator<Item = (&'a str, &'a Labels)>) -> bool {
        let mut groups = SortedSet::new();
        let mut machines = SortedSet::new();
        let mut combinations = SortedSet::new();
        for (machine, labels) in nodes {
            let Some(group) = self.group_of(labels) else { continue };
            groups.insert(group.to_ascii_lowercase());
            machines.insert(machine.to_ascii_lowercase());
            combinations.insert(format!("{group} {machine}").to_ascii_lowercase());
        }
        is_host_label(self.label())
            && combinations.len() == machines.len()
            && combinations.len() == groups.len()
    }

    /// [`Self::repeats_machines`] for stores.
    pub(crate) fn repeats_machines_of(&self, stores: &[&StoreMeta]) -> bool {
        self.repeats_machines(stores.iter().map(|StoreMeta { address, labels, .. }| {
            (machine_of(address, labels).unwrap_or(address), labels)
        }))
    }
}

/// How many groups the stores form. PD compares the values without regard to case.
fn count_groups(path: &[String], stores: &[&StoreMeta]) -> usize {
    let names = stores.iter().filter_map(|store| group_name(&store.labels, path));
    names.map(|name| name.to_ascii_lowercase()).collect::<SortedSet<_>>().len()
}

/// A level for each label that some store has, the widest first.
pub fn label_levels(location_labels: &[String], stores: &[&StoreMeta]) -> Vec<LabelLevel> {
    let of_stores = stores.iter().flat_map(|store| store.labels.keys()).map(String::as_str);
    let ignored = USUAL_LABELS.into_iter().chain(of_stores.filter(|key| says_where(key)));

    let mut levels: Vec<LabelLevel> = Vec::new();
    for label in location_labels.iter().map(String::as_str).chain(ignored) {
        let is_known = levels.iter().any(|level| level.label().eq_ignore_ascii_case(label));
        if is_known || stores.iter().all(|store| store.label(label).is_empty()) {
            continue;
        }
        let earlier = levels.iter().map(LabelLevel::label);
        let wider = earlier.filter(|other| lies_inside(label, other, location_labels, stores));
        let level = LabelLevel { path: wider.chain([label]).map(str::to_owned).collect() };
        levels.insert(position_by_width(&level, &levels, stores), level);
    }
    levels
}

/// Whether the groups of `label` lie inside those of an `earlier` label, so that rack `r1` of
/// another zone is another rack. In doubt they do not: a group that is taken for smaller than it is
/// would make its loss look harmless.
fn lies_inside(
    label: &str,
    earlier: &str,
    location_labels: &[String],
    stores: &[&StoreMeta],
) -> bool {
    // PD wants the widest label first. The names overrule that, because people get it wrong.
    let is_ordered_by_pd = location_labels.iter().any(|other| other == label);
    let (Some(depth), Some(earlier_depth)) = (usual_depth(label), usual_depth(earlier)) else {
        return is_ordered_by_pd;
    };
    if depth != earlier_depth {
        return depth > earlier_depth;
    }
    let both = [earlier, label].map(str::to_owned);
    is_ordered_by_pd || count_groups(&both, stores) == count_groups(&both[1..], stores)
}

/// How narrow the groups of a usual label are. Some clusters have zones in their data centers, and
/// others data centers in their zones.
fn usual_depth(label: &str) -> Option<u8> {
    match label.to_ascii_lowercase().as_str() {
        "region" => Some(0),
        "zone" | "dc" | "idc" => Some(1),
        "rack" => Some(2),
        HOST_LABEL => Some(3),
        "disk" => Some(4),
        _ => None,
    }
}

fn says_where(label: &str) -> bool {
    !label.starts_with('$') && !PURPOSE_LABELS.iter().any(|other| other.eq_ignore_ascii_case(label))
}

/// Where a new level belongs: after those that it lies in, and before the first with more groups.
fn position_by_width(new: &LabelLevel, levels: &[LabelLevel], stores: &[&StoreMeta]) -> usize {
    let last_wider = levels.iter().rposition(|old| new.path.iter().any(|key| key == old.label()));
    let first_allowed = last_wider.map_or(0, |index| index + 1);
    let group_count = count_groups(&new.path, stores);
    let is_narrower = |index: &usize| {
        let old = &levels[*index];
        is_host_label(old.label()) || count_groups(&old.path, stores) > group_count
    };
    (first_allowed..levels.len()).find(is_narrower).unwrap_or(levels.len())
}

/// The levels that are worth telling apart: each divides the stores further than the wider labels
/// of its path do.
pub fn dividing_levels(location_labels: &[String], stores: &[&StoreMeta]) -> Vec<LabelLevel> {
    let mut dividing: Vec<LabelLevel> = Vec::new();
    for level in label_levels(location_labels, stores) {
        let is_dividing = |label: &&String| dividing.iter().any(|wider| wider.label() == *label);
        let mut path: Vec<String> = level.path.iter().filter(is_dividing).cloned().collect();
        let wider_count = count_groups(&path, stores).max(1);
        path.push(level.label().to_owned());
        let level = LabelLevel { path };

        // Stores with several addresses and one `host` share a machine, as virtual machines can.
        let joins_all_stores = level.path.len() == 1
            && is_host_label(level.label())
            && !level.repeats_machines_of(stores);
        if count_groups(&level.path, stores) > wider_count || joins_all_stores {
            dividing.push(level);
        }
    }
    dividing
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::location::tests::{store, two_cities};

    fn paths(location_labels: &[&str], stores: &[StoreMeta]) -> Vec<String> {
        let location_labels: Vec<String> = location_labels.iter().map(|&key| key.into()).collect();
        let levels = dividing_levels(&location_labels, &stores.iter().collect::<Vec<_>>());
        levels.iter().map(|level| level.path.join("/")).collect()
    }

    #[test]
    fn only_labels_that_divide_the_stores_further_count() {
        assert_eq!(paths(&[], &two_cities()), ["zone", "zone/dc", "zone/dc/host"]);
    }

    #[test]
    fn a_label_that_pd_ignores_has_a_level_by_its_width() {
        let stores = [
            store("n1", "site=x rack=r1 host=h1 specialUse=a"),
            store("n2", "site=x rack=r2 host=h2 specialUse=b"),
            store("n3", "site=y rack=r3 host=h3"),
        ];
        assert_eq!(paths(&["rack", "host"], &stores), ["site", "rack"]);
    }

    #[test]
    fn a_label_lies_in_no_narrower_one_and_in_none_that_it_crosses() {
        let stores = [
            store("n1", "zone=z1 dc=d1 rack=r1"),
            store("n2", "zone=z1 dc=d2 rack=r2"),
            store("n3", "zone=z2 dc=d1 rack=r1"),
        ];
        assert_eq!(paths(&["rack", "zone"], &stores), ["rack", "zone", "dc"]);
    }

    #[test]
    fn a_disk_of_another_host_is_another_disk() {
        let stores = [
            store("n1", "host=h1 disk=d1"),
            store("n1", "host=h1 disk=d2"),
            store("n2", "host=h2 disk=d1"),
        ];
        assert_eq!(paths(&["host", "disk"], &stores), ["host", "host/disk"]);
    }

    #[test]
    fn values_that_differ_only_in_case_divide_nothing() {
        assert!(paths(&["zone"], &[store("n1", "zone=east"), store("n2", "zone=East")]).is_empty());
    }

    #[test]
    fn one_host_label_on_several_addresses_is_a_group() {
        assert_eq!(paths(&[], &[store("n1", "host=h"), store("n2", "host=h")]), ["host"]);
    }
}
