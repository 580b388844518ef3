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
    /// YAML reads a value of this label as a number, a date, a truth value or null.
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
            if !is_string(value) {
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

/// Whether Go's YAML library reads a value as a string. go-yaml: `resolve`.
fn is_string(node: &Node) -> bool {
    let Value::Scalar { text, is_string: false } = &node.value else { return !node.is_null() };
    let is_word = ["true", "True", "TRUE", "false", "False", "FALSE"].contains(&text.as_str())
        || [".nan", ".NaN", ".NAN"].contains(&text.as_str())
        || [".inf", ".Inf", ".INF"].contains(&text.strip_prefix('-').unwrap_or(text));
    !(is_word || node.is_null() || is_number(text) || is_date(text))
}

/// Whether a text is a number such as `7`, `1_1`, `0x1f` or `1e3`.
fn is_number(text: &str) -> bool {
    if !text.starts_with(|c: char| c.is_ascii_digit() || "-.".contains(c)) {
        return false;
    }
    let plain = text.replace('_', "").to_ascii_lowercase();
    let unsigned = plain.strip_prefix('-').unwrap_or(&plain);
    let has_radix = [("0x", 16), ("0o", 8), ("0b", 2)].into_iter().any(|(prefix, radix)| {
        let digits = unsigned.strip_prefix(prefix);
        digits.is_some_and(|digits| u64::from_str_radix(digits, radix).is_ok())
    });
    // Rust also parses `-inf` and `-nan`, which are text in YAML.
    has_radix || plain.parse().is_ok_and(f64::is_finite)
}

/// Whether a text is a date such as `2024-01-02`. A label cannot have the colons of a time.
fn is_date(text: &str) -> bool {
    let parts: Vec<&str> = text.split('-').collect();
    let [year, month, day] = parts[..] else { return false };
    let is_up_to = |part: &str, most: u8| {
        part.len() <= 2 && part.parse().is_ok_and(|number| (1..=most).contains(&number))
    };
    year.len() == 4 && year.parse::<u16>().is_ok() && is_up_to(month, 12) && is_up_to(day, 31)
}
