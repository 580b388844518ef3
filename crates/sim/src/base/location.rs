//! Where a cluster's nodes are: which of them fail together, and what their hosts are called.
//!
//! A *location label*, such as `zone`, divides the nodes into *groups*. As in PD, a group is its
//! whole path of labels: rack `r1` of another zone is another rack.

use crate::base::sorted::SortedMap;
use crate::base::store::StoreMeta;

/// A node's labels, by their keys.
pub type Labels = SortedMap<String, String>;

/// The location labels of TiDB's documentation, the widest first.
pub const USUAL_LABELS: [&str; 7] = ["region", "zone", "dc", "idc", "rack", HOST_LABEL, "disk"];

/// The usual label for a machine.
pub const HOST_LABEL: &str = "host";

/// The labels that name a machine. TiDB Operator gives a store those of its Kubernetes node.
const HOST_LABELS: [&str; 2] = [HOST_LABEL, "kubernetes.io/hostname"];

pub fn is_host_label(label: &str) -> bool {
    HOST_LABELS.iter().any(|name| name.eq_ignore_ascii_case(label))
}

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

/// The name of a node's machine; `None` if that is not known. Several Pods can run on one machine,
/// and only their labels tell which.
pub fn machine_of<'a>(address: &'a str, labels: &'a Labels) -> Option<&'a str> {
    let (host, _port) = address.rsplit_once(':')?;
    if !is_pod(host) {
        return Some(host);
    }
    HOST_LABELS.iter().map(|key| label_value(labels, key)).find(|value| !value.is_empty())
}

/// Whether a host is a Pod of Kubernetes, such as `db-tikv-0.db-tikv-peer.prod.svc`. TiDB Operator
/// names the Service in the second part `CLUSTER-COMPONENT-peer`.
pub fn is_pod(host: &str) -> bool {
    let parts: Vec<&str> = host.split('.').collect();
    parts.get(1).is_some_and(|service| service.ends_with("-peer")) || parts.get(3) == Some(&"svc")
}

/// Gives names that differ only in case the spelling that came first. DNS ignores the case of
/// hosts, and PD that of labels (`CompareLocation`).
#[derive(Default)]
pub struct Spellings {
    /// By the label's key and the name, both in lowercase. Hosts have an empty key.
    first: SortedMap<(String, String), String>,
}

impl Spellings {
    pub fn host(&mut self, host: &str) -> String {
        self.spell("", host)
    }

    pub fn labels(&mut self, labels: &Labels) -> Labels {
        labels.iter().map(|(key, value)| (key.clone(), self.spell(key, value))).collect()
    }

    fn spell(&mut self, key: &str, name: &str) -> String {
        let lowercase = (key.to_ascii_lowercase(), name.to_ascii_lowercase());
        self.first.entry(lowercase).or_insert_with(|| name.to_owned()).clone()
    }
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
pub(crate) mod tests {
    use super::*;
    use crate::base::ids::StoreId;
    use crate::base::store::Engine;

    fn labels(text: &str) -> Labels {
        let pairs = text.split_whitespace().filter_map(|pair| pair.split_once('='));
        pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
    }

    pub(crate) fn store(host: &str, text: &str) -> StoreMeta {
        let address = format!("{host}:20160");
        StoreMeta { id: StoreId(1), engine: Engine::TiKv, address, labels: labels(text) }
    }

    pub(crate) fn two_cities() -> [StoreMeta; 4] {
        [
            store("n1", "region=cn zone=bj dc=bja rack=r1 host=h1"),
            store("n2", "region=cn zone=bj dc=bja rack=r1 host=h2"),
            store("n3", "region=cn zone=bj dc=bjb rack=r1 host=h1"),
            store("n4", "region=cn zone=sh dc=sha rack=r1 host=h1"),
        ]
    }

    #[test]
    fn a_pod_is_on_the_machine_of_its_label() {
        let pod = "db-tikv-0.db-tikv-peer.prod.svc:20160";
        assert_eq!(machine_of(pod, &labels("host=node-a")), Some("node-a"));
        assert_eq!(machine_of(pod, &labels("zone=a")), None);
        assert_eq!(machine_of("kv-1.example:20160", &labels("host=h1")), Some("kv-1.example"));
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
