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
