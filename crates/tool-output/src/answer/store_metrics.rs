//! The `metrics` query: a store's counters of address resolves and dropped messages, in
//! Prometheus's text format. TiKV: `src/server/metrics.rs`.

use std::fmt::Write as _;

use sim::raftstore::Store;
use sim::{Cluster, Refusal, StoreId};
use text::Lang;

use crate::answer::refused;

/// The counters of `only_store`, or else of every running store.
///
/// # Errors
/// The requested store does not exist or is not running.
pub fn text(cluster: &Cluster, only_store: Option<StoreId>, lang: Lang) -> Result<String, String> {
    if let Some(id) = only_store {
        let refuse = |refusal| refused(cluster, &refusal, lang);
        let store = cluster.store(id).ok_or_else(|| refuse(Refusal::UnknownStore(id)))?;
        if !store.is_running() {
            return Err(refuse(Refusal::StoreNotRunning(id)));
        }
    }

    let is_selected =
        |store: &&Store| store.is_running() && only_store.is_none_or(|id| id == store.id());
    let stores: Vec<&Store> = cluster.stores().filter(is_selected).collect();
    let mut out = String::new();
    write_metric(&mut out, "tikv_server_resolve_store_total", "counter", &stores, resolve_samples);
    write_metric(
        &mut out,
        "tikv_server_report_failure_msg_total",
        "counter",
        &stores,
        failure_samples,
    );
    write_metric(
        &mut out,
        "regionscope_orphaned_resolve_loop",
        "gauge",
        &stores,
        orphaned_resolve_loops,
    );
    Ok(out.trim_end().to_owned())
}

/// The labels other than `instance`, already formatted, and the value.
type MetricSample = (String, u64);

/// Writes one metric: its `# TYPE` line, then the samples of each store.
fn write_metric(
    out: &mut String,
    name: &str,
    kind: &str,
    stores: &[&Store],
    samples: impl Fn(&Store) -> Vec<MetricSample>,
) {
    writeln!(out, "# TYPE {name} {kind}").expect("writing to a String cannot fail");
    for store in stores {
        let instance = &store.meta().address;
        for (labels, value) in samples(store) {
            writeln!(out, "{name}{{instance=\"{instance}\",{labels}}} {value}")
                .expect("writing to a String cannot fail");
        }
    }
}

/// The store's address resolves, by result.
fn resolve_samples(store: &Store) -> Vec<MetricSample> {
    let counts = store.client().metrics().resolves;
    let sample = |name: &str, value| (format!("type=\"{name}\""), value);
    vec![
        sample("success", counts.success),
        sample("failed", counts.failed),
        sample("tombstone", counts.tombstone),
        sample("not_found", counts.not_found),
    ]
}

fn failure_samples(store: &Store) -> Vec<MetricSample> {
    let failures = store.client().metrics().failures();
    let sample = |(kind, to, count): (sim::raft_client::FailureType, StoreId, u64)| {
        (format!("type=\"{}\",store_id=\"{to}\"", kind.name()), count)
    };
    failures.map(sample).collect()
}

/// Not a TiKV metric: the stores whose address this store keeps resolving, although none of its
/// Regions has a peer there.
fn orphaned_resolve_loops(store: &Store) -> Vec<MetricSample> {
    store.orphaned_resolve_loops().into_iter().map(|to| (format!("store_id=\"{to}\""), 1)).collect()
}
