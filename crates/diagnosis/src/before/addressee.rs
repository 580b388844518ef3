//! Checks that a command is meant for the cluster of the files: by TiUP's name of the cluster, a
//! Pod's namespace, and the addresses of PD.

use std::collections::BTreeSet;

use ::commands::{Invocation, TiupCall};
use cluster_snapshot::topology::url_address;
use sim::tiup::{host_and_port, is_pd_node_id};
use text::{short_list, text};

use super::selection::is_on_host;
use super::{Safety, SafetyCheck, Unchecked};

pub(super) fn check_addressee(check: &mut SafetyCheck<'_>) {
    let invocation = &check.intent.invocation;
    if let Invocation::Tiup(call) = invocation {
        check_cluster_name(check, call.cluster.as_deref());
        check_pd_nodes(check, call);
    } else if let Invocation::DeletePod { pod, namespace: Some(namespace) } = invocation {
        check_namespace(check, pod, namespace);
    }
    check_pd_urls(check, invocation.pd_urls());
}

fn check_cluster_name(check: &mut SafetyCheck<'_>, named: Option<&str>) {
    let text = match (named, &check.snapshot.cluster_name) {
        (None, _) => text!(check.lang, "before-no-cluster-name"),
        (Some(other), Some(name)) if other != name => {
            text!(check.lang, "before-other-cluster", name, other)
        }
        (Some(_), Some(_)) => return,
        (Some(_), None) => {
            check.not_checked.insert(Unchecked::ClusterName);
            return;
        }
    };
    check.add_reason(Safety::Unknown, text);
}

fn check_namespace(check: &mut SafetyCheck<'_>, pod: &str, namespace: &str) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    // A Pod's host is `POD.SERVICE.NAMESPACE`, and may go on with `.svc`.
    let is_named = |address: &String| {
        is_on_host(pod, address) && host_and_port(address).0.split('.').nth(2) == Some(namespace)
    };
    let stores = snapshot.stores.values().map(|store| &store.meta.address);
    let mut addresses = stores.chain(snapshot.pd_members.keys()).chain(&snapshot.listed_pd_members);
    if !addresses.any(is_named) {
        check.add_reason(Safety::Unknown, text!(lang, "before-other-namespace", namespace));
    }
}

/// Checks that each node of `-N` with PD's port is one that TiUP or PD lists.
fn check_pd_nodes(check: &mut SafetyCheck<'_>, call: &TiupCall) {
    let (ids, _roles) = call.nodes.filters();
    let SafetyCheck { snapshot, lang, .. } = *check;
    for id in
        ids.iter().filter(|id| is_pd_node_id(id) && !snapshot.topology.nodes.contains_key(*id))
    {
        if snapshot.pd_members.is_empty() && snapshot.listed_pd_members.is_empty() {
            check.add_reason(Safety::Unknown, text!(lang, "before-unlisted-member", node = id));
        }
        check_pd_address(check, id, |member| member == id);
    }
}

/// Checks the `urls` at which a command looks for PD. The machine of a loopback address depends on
/// where the command runs, so only its port can be compared.
fn check_pd_urls(check: &mut SafetyCheck<'_>, urls: &[String]) {
    for address in urls.iter().map(|url| url_address(url)) {
        let (host, port) = host_and_port(address);
        let is_loopback = matches!(host, "127.0.0.1" | "localhost" | "[::1]");
        check_pd_address(check, address, |member| {
            member == address || (is_loopback && host_and_port(member).1 == port)
        });
    }
}

/// Checks that one of PD's members `is_meant` by the `address`, if the files list any.
fn check_pd_address(check: &mut SafetyCheck<'_>, address: &str, is_meant: impl Fn(&str) -> bool) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let members = snapshot.pd_members.keys().chain(&snapshot.listed_pd_members);
    let members: BTreeSet<&str> = members.map(String::as_str).collect();
    if !members.is_empty() && !members.iter().copied().any(is_meant) {
        let members = short_list(lang, &members.iter().collect::<Vec<_>>());
        check.add_reason(Safety::Unknown, text!(lang, "before-other-pd", address, members));
    }
}
