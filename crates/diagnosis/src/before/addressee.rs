//! Checks that a command is meant for the cluster of the files: by TiUP's name of the cluster, a
//! Pod's namespace, and the addresses of PD.

use std::collections::BTreeSet;

use ::commands::Invocation;
use cluster_snapshot::topology::url_address;
use sim::tiup::host_and_port;
use text::{short_list, text};

use super::selection::is_on_host;
use super::{Safety, SafetyCheck};

pub(super) fn check_addressee(check: &mut SafetyCheck<'_>) {
    let invocation = &check.intent.invocation;
    if let Invocation::Tiup(call) = invocation {
        check_cluster_name(check, call.cluster.as_deref());
    } else if let Invocation::DeletePod { pod, namespace: Some(namespace) } = invocation {
        check_namespace(check, pod, namespace);
    }
    check_pd_urls(check, invocation.pd_urls());
}

fn check_cluster_name(check: &mut SafetyCheck<'_>, named: Option<&str>) {
    let Some(name) = &check.snapshot.cluster_name else { return };
    let text = match named {
        Some(other) if other == name => return,
        Some(other) => text!(check.lang, "before-other-cluster", name, other),
        None => text!(check.lang, "before-no-cluster-name", name),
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

/// Checks that the `urls` at which a command looks for PD are those of its members, if the files
/// list any. A loopback address depends on where the command runs, as pd-ctl's default does.
fn check_pd_urls(check: &mut SafetyCheck<'_>, urls: &[String]) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let members = snapshot.pd_members.keys().chain(&snapshot.listed_pd_members);
    let members: BTreeSet<&str> = members.map(String::as_str).collect();
    if members.is_empty() {
        return;
    }
    for address in urls.iter().map(|url| url_address(url)) {
        let (host, _port) = host_and_port(address);
        if !members.contains(address) && !matches!(host, "127.0.0.1" | "localhost" | "[::1]") {
            let members = short_list(lang, &members.iter().collect::<Vec<_>>());
            check.add_reason(Safety::Unknown, text!(lang, "before-other-pd", address, members));
        }
    }
}
