//! Topology files for the tests and the bench.

use std::fmt::Write;

/// A cluster in the zones `a`, `b` and `c`, with hosts such as `kv-a1.pay.example`. Each zone has
/// `stores_per_zone` TiKV stores and a member of PD.
pub fn three_zones(stores_per_zone: usize) -> String {
    let mut file =
        "server_configs:\n  pd:\n    replication.location-labels: [zone, host]\n".to_owned();
    file += "pd_servers:\n";
    for zone in ["a", "b", "c"] {
        let _ = writeln!(
            file,
            "  - host: pd-{zone}1.pay.example\n    config:\n      labels: {{ zone: {zone} }}"
        );
    }
    file += "tikv_servers:\n";
    for zone in ["a", "b", "c"] {
        for number in 1..=stores_per_zone {
            let _ = writeln!(file, "  - host: kv-{zone}{number}.pay.example\n    config:");
            let _ = writeln!(file, "      server.labels: {{ zone: {zone}, host: {zone}{number} }}");
        }
    }
    file
}

/// A cluster with DR Auto-Sync, two of three replicas in the site `north`, and one in `south`. The
/// sites have these numbers of TiKV stores.
pub fn two_sites(north: usize, south: usize) -> String {
    let mut file = "server_configs:
  pd:
    replication.location-labels: [site, host]
    replication-mode:
      replication-mode: dr-auto-sync
      dr-auto-sync:
        { label-key: site, primary: north, dr: south, primary-replicas: 2, dr-replicas: 1 }
pd_servers: [{ host: north1 }, { host: north2 }, { host: south1 }]
tikv_servers:\n"
        .to_owned();
    for (site, count) in [("north", north), ("south", south)] {
        for host in (1..=count).map(|number| format!("{site}{number}")) {
            let labels = format!("server.labels: {{ site: {site}, host: {host} }}");
            let _ = writeln!(file, "  - {{ host: {host}, config: {{ {labels} }} }}");
        }
    }
    file
}
