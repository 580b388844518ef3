//! Topology files for the tests and the bench.

use std::fmt::Write;

use sim::prng::Prng;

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

/// [`three_zones`] with two TiFlash stores.
pub fn three_zones_with_tiflash(stores_per_zone: usize) -> String {
    three_zones(stores_per_zone)
        + "tiflash_servers: [{ host: flash-a1.pay.example }, { host: flash-b1.pay.example }]\n"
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

/// TiKV stores in uneven zones and racks, on up to `most_machines` machines that they may share
/// with each other, with TiFlash and with PD. There are at most 30 stores. PD has one of the
/// `pd_counts` of members, as far as the machines suffice.
pub fn random(prng: &mut Prng, most_machines: u64, pd_counts: &[usize]) -> String {
    let mut hosts = Vec::new();
    let mut tikv = String::new();
    let mut room = 30;
    for number in 0..prng.between(3, most_machines) {
        let labels = format!("zone: z{}, rack: r{}, host: n{number}", prng.below(4), prng.below(2));
        let store_count = prng.one_of(&[1, 1, 2]).min(room);
        room -= store_count;
        for port in 20_160..20_160 + store_count {
            tikv += &format!("  - host: n{number}\n    port: {port}\n");
            tikv += &format!("    config: {{ server.labels: {{ {labels} }} }}\n");
        }
        hosts.push(format!("n{number}"));
    }
    let mut servers = |counts: &[usize]| {
        let count = prng.one_of(counts);
        let entries =
            prng.some_of(&hosts, count).into_iter().map(|host| format!("{{ host: {host} }}"));
        entries.collect::<Vec<_>>().join(", ")
    };
    let (pd, tiflash) = (servers(pd_counts), servers(&[0, 1, 2, 3]));

    let labels = prng.one_of(&["", "zone", "zone, host", "zone, rack, host"]);
    let level = if labels.is_empty() { "" } else { prng.one_of(&["", "", "zone"]) };
    let replicas = prng.one_of(&[1, 2, 3, 3, 3, 4, 5, 5]);
    format!(
        "server_configs:\n  pd:\n    replication:\n      location-labels: [{labels}]\n      \
         isolation-level: '{level}'\n      max-replicas: {replicas}\n\
         pd_servers: [{pd}]\ntiflash_servers: [{tiflash}]\ntikv_servers:\n{tikv}"
    )
}
