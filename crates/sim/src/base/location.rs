//! Where a cluster's nodes are: which of them fail together, and what their hosts are called.
//!
//! A *location label*, such as `zone`, divides the nodes into *groups*. As in PD, a group is its
//! whole path of labels: rack `r1` of another zone is another rack.

use crate::base::sorted::{SortedMap, SortedSet};
use crate::base::store::StoreMeta;

/// A node's labels, by their keys.
pub type Labels = SortedMap<String, String>;

/// The labels that tell where a store is if PD has no `location-labels`: those of TiDB's
/// documentation, the widest first.
pub const USUAL_LABELS: [&str; 6] = ["region", "zone", "dc", "idc", "rack", HOST_LABEL];

/// The usual label for a machine.
pub const HOST_LABEL: &str = "host";

/// Splits `host:port`. The port is empty if the address has none.
pub fn host_and_port(address: &str) -> (&str, &str) {
    address.rsplit_once(':').unwrap_or((address, ""))
}

/// The value of a label; empty if there is none. PD: `GetLabelValue`.
pub fn label_value<'a>(labels: &'a Labels, key: &str) -> &'a str {
    let matching = labels.iter().find(|(label, _)| label.eq_ignore_ascii_case(key));
    matching.map_or("", |(_, value)| value)
}

/// Whether PD accepts the key of a label. PD: `ValidateLabels`.
pub fn is_label_key(key: &str) -> bool {
    // A key may begin with `$`. The rest must begin and end with a letter or digit.
    let name = key.strip_prefix('$').unwrap_or(key);
    let is_alphanumeric = |c: char| c.is_ascii_alphanumeric();
    is_label_value(name) && name.starts_with(is_alphanumeric) && name.ends_with(is_alphanumeric)
}

/// Whether PD accepts the value of a label. PD: `ValidateLabels`.
pub fn is_label_value(value: &str) -> bool {
    value.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c))
}

/// The name of a node's group, such as `z1/r1` for the `path` zone, rack. `None` if the node lacks
/// the last label of the path.
pub fn group_name(labels: &Labels, path: &[String]) -> Option<String> {
    if label_value(labels, path.last()?).is_empty() {
        return None;
    }
    let values = path.iter().map(|key| label_value(labels, key));
    Some(values.filter(|value| !value.is_empty()).collect::<Vec<_>>().join("/"))
}

/// The labels that are worth telling apart: each divides the stores further than the wider ones do.
/// They are taken from PD's `location_labels` or, if it has none, from [`USUAL_LABELS`]. The label
/// `host` is left out if it only repeats the stores' machines.
pub fn dividing_labels(location_labels: &[String], stores: &[&StoreMeta]) -> Vec<String> {
    let usual = USUAL_LABELS.map(str::to_owned);
    let candidates = if location_labels.is_empty() { &usual[..] } else { location_labels };

    let mut path: Vec<String> = Vec::new();
    let mut wider_count = 1;
    for label in candidates {
        path.push(label.clone());
        let mut groups = SortedSet::new();
        let mut machines = SortedSet::new();
        let mut combinations = SortedSet::new();
        for store in stores {
            let Some(group) = group_name(&store.labels, &path) else { continue };
            let (machine, _port) = host_and_port(&store.address);
            groups.insert(group.clone());
            machines.insert(machine);
            combinations.insert((group, machine));
        }

        let is_one_per_machine =
            combinations.len() == groups.len() && combinations.len() == machines.len();
        if groups.len() <= wider_count || (label == HOST_LABEL && is_one_per_machine) {
            path.pop();
        } else {
            wider_count = groups.len();
        }
    }
    path
}

/// Whether some of the stores lack one of these labels that others have.
pub fn has_gaps_in_labels(labels: &[String], stores: &[&StoreMeta]) -> bool {
    labels.iter().any(|label| {
        let labeled = stores.iter().filter(|store| !store.label(label).is_empty()).count();
        (1..stores.len()).contains(&labeled)
    })
}

/// The labels of `path` for a node that need not have them all, such as a member of PD. A label
/// that it lacks is that of the stores on its `host`. A wider label also follows from a narrower
/// one: a node in the data center `bja` is in the zone that the stores of `bja` are in.
pub fn locate(host: &str, own: &Labels, path: &[String], stores: &[&StoreMeta]) -> Labels {
    let mut located = Labels::new();
    for key in path.iter().rev() {
        let on_host = stores.iter().filter(|store| host_and_port(&store.address).0 == host);
        let nearby = stores.iter().filter(|store| {
            !located.is_empty() && located.iter().all(|(key, value)| store.label(key) == value)
        });
        let value = match label_value(own, key) {
            "" => agreed_value(on_host, key).or_else(|| agreed_value(nearby, key)),
            value => Some(value.to_owned()),
        };
        if let Some(value) = value {
            located.insert(key.clone(), value);
        }
    }
    located
}

/// The value of a label, if those of the stores that have it agree.
fn agreed_value<'a>(stores: impl Iterator<Item = &'a &'a StoreMeta>, key: &str) -> Option<String> {
    let mut values = stores.map(|store| store.label(key)).filter(|value| !value.is_empty());
    let first = values.next()?;
    values.all(|value| value == first).then(|| first.to_owned())
}

/// Shortens the names of a cluster's hosts by the parts that all of them share:
/// `prod-kv-a1.pay.example` and `prod-pd-a1.pay.example` become `kv-a1` and `pd-a1`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HostNames {
    prefix: String,
    suffix: String,
}

impl HostNames {
    pub fn new(hosts: &[&str]) -> HostNames {
        // An IP address stays whole: its last number alone would read like a store's ID.
        let names: Vec<&str> = hosts.iter().copied().filter(|host| is_name(host)).collect();
        let Some(first) = names.first() else { return HostNames::default() };

        // The longest domain that all have.
        let mut domains = first.match_indices('.').map(|(dot, _)| &first[dot..]);
        let suffix = domains.find(|domain| names.iter().all(|name| name.ends_with(domain)));
        let suffix = suffix.unwrap_or_default();

        // The longest beginning that leaves a name of each: `node-1` does not become `1`.
        let leaves_name = |prefix: &str, name: &str| {
            let rest = name.strip_suffix(suffix).and_then(|name| name.strip_prefix(prefix));
            rest.is_some_and(is_name)
        };
        let mut prefixes = first.rmatch_indices(['-', '.']).map(|(end, _)| &first[..=end]);
        let prefix = prefixes.find(|prefix| names.iter().all(|name| leaves_name(prefix, name)));
        HostNames { prefix: prefix.unwrap_or_default().to_owned(), suffix: suffix.to_owned() }
    }

    /// The short name of a host. One that lacks the shared parts stays whole.
    pub fn shorten<'a>(&self, host: &'a str) -> &'a str {
        let rest = host.strip_suffix(&self.suffix).and_then(|rest| rest.strip_prefix(&self.prefix));
        rest.filter(|rest| is_name(rest)).unwrap_or(host)
    }
}

/// Whether a host is given by its name, and not by an IP address.
fn is_name(host: &str) -> bool {
    host.starts_with(char::is_alphabetic)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::StoreId;
    use crate::base::store::Engine;

    fn labels(text: &str) -> Labels {
        let pairs = text.split_whitespace().filter_map(|pair| pair.split_once('='));
        pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
    }

    fn store(host: &str, text: &str) -> StoreMeta {
        let address = format!("{host}:20160");
        StoreMeta { id: StoreId(1), engine: Engine::TiKv, address, labels: labels(text) }
    }

    fn two_cities() -> [StoreMeta; 4] {
        [
            store("n1", "region=cn zone=bj dc=bja rack=r1 host=h1"),
            store("n2", "region=cn zone=bj dc=bja rack=r1 host=h2"),
            store("n3", "region=cn zone=bj dc=bjb rack=r1 host=h1"),
            store("n4", "region=cn zone=sh dc=sha rack=r1 host=h1"),
        ]
    }

    #[test]
    fn only_labels_that_divide_the_stores_further_count() {
        assert_eq!(dividing_labels(&[], &two_cities().each_ref()), ["zone", "dc"]);
    }

    #[test]
    fn a_node_is_where_its_labels_or_the_stores_on_its_host_say() {
        let stores = two_cities();
        let path = ["zone", "dc"].map(str::to_owned);
        let place = |host, own| locate(host, &labels(own), &path, &stores.each_ref());
        assert_eq!(place("n3", ""), labels("zone=bj dc=bjb"));
        assert_eq!(place("n9", "dc=sha"), labels("zone=sh dc=sha"));
        assert_eq!(place("n9", "zone=sh"), labels("zone=sh"));
        assert_eq!(place("n9", ""), labels(""));
    }

    #[test]
    fn hosts_lose_the_parts_that_all_share() {
        for (hosts, expected) in [
            (["prod-kv-a1.pay.example", "prod-pd-a1.pay.example"], ["kv-a1", "pd-a1"]),
            (["kv.a.example", "kv.b.example"], ["a", "b"]),
            (["node-1", "node-2"], ["node-1", "node-2"]),
            (["10.0.1.1", "10.0.2.1"], ["10.0.1.1", "10.0.2.1"]),
        ] {
            let names = HostNames::new(&hosts);
            assert_eq!(hosts.map(|host| names.shorten(host)), expected);
        }
    }
}
