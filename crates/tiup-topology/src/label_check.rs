//! The check of the labels that TiUP makes before it deploys a cluster, unless it is given
//! `--no-labels`. TiUP: `CheckTiKVLabels`, `LocationLabels`, `TiKVSpec.Labels`.

use sim::location::host_and_port;
use text::{Lang, short_list, text};

use crate::config::Config;
use crate::yaml::{Node, Value};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LabelRefusal {
    /// A member of PD has `replication.location-labels` in its own `config`.
    SetOnMember,
    /// YAML reads a value of this label as a number or a truth value.
    NotText(String),
    /// TiKV stores have this label, and `replication.location-labels` lacks it.
    NotLocationLabel(String),
    /// These hosts have several TiKV stores, and not all of them have labels.
    UnlabeledOnSharedHosts(Vec<String>),
}

impl LabelRefusal {
    pub fn text(&self, lang: Lang) -> String {
        match self {
            LabelRefusal::SetOnMember => text!(lang, "topology-refuses-member"),
            LabelRefusal::NotText(label) => text!(lang, "topology-refuses-number", label),
            LabelRefusal::NotLocationLabel(label) => text!(lang, "topology-refuses-label", label),
            LabelRefusal::UnlabeledOnSharedHosts(hosts) => {
                text!(lang, "topology-refuses-unlabeled", hosts = short_list(lang, hosts))
            }
        }
    }
}

/// Checks the TiKV stores, each given by its address and its own `config`. TiUP does not look at
/// labels in `server_configs`.
pub(crate) fn check_tikv_labels(
    stores: &[(&str, &Config<'_>)],
    location_labels: &[String],
) -> Vec<LabelRefusal> {
    let mut refusals = Vec::new();
    let mut add = |refusal| {
        if !refusals.contains(&refusal) {
            refusals.push(refusal);
        }
    };
    let mut unlabeled_hosts: Vec<String> = Vec::new();
    for (address, config) in stores {
        let labels = config.below("server.labels");
        for (key, value) in &labels {
            if is_number_or_truth_value(value) {
                add(LabelRefusal::NotText((*key).to_owned()));
            }
            if !location_labels.iter().any(|label| label == key) {
                add(LabelRefusal::NotLocationLabel((*key).to_owned()));
            }
        }

        let (host, _port) = host_and_port(address);
        let on_host = stores.iter().filter(|(other, _)| host_and_port(other).0 == host);
        let is_listed = unlabeled_hosts.iter().any(|listed| listed == host);
        if labels.is_empty() && on_host.count() > 1 && !is_listed {
            unlabeled_hosts.push(host.to_owned());
        }
    }
    if !unlabeled_hosts.is_empty() {
        add(LabelRefusal::UnlabeledOnSharedHosts(unlabeled_hosts));
    }
    refusals
}

fn is_number_or_truth_value(node: &Node) -> bool {
    let Value::Scalar { text, is_quoted: false } = &node.value else { return false };
    // Rust would also parse `inf` and `nan`, which are text in YAML.
    let is_number = text.contains(|c: char| c.is_ascii_digit()) && text.parse::<f64>().is_ok();
    is_number || ["true", "True", "TRUE", "false", "False", "FALSE"].contains(&text.as_str())
}
