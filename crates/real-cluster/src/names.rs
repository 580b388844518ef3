//! The addresses of the stores and the names of the tables in a run of a real cluster.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Snapshot;
use commands::words::{self, Words};
use sim::location::host_and_port;
use sim::setup::PdPlace;
use sim::store::{Engine, StoreMeta};
use sim::{Setup, StoreId, TableId};

/// The real names that a run keeps. All others are made from IDs, so the default keeps none.
#[derive(Default)]
pub struct KeptNames {
    addresses: BTreeMap<StoreId, String>,
    tables: BTreeMap<TableId, String>,
    is_wanted: bool,
}

impl KeptNames {
    /// The names in a snapshot that a scenario can hold: those without odd characters, each once.
    pub fn from_snapshot(snapshot: &Snapshot) -> KeptNames {
        let mut names = KeptNames { is_wanted: true, ..KeptNames::default() };
        let mut taken = BTreeSet::new();
        // Of two stores that have had the same address, the later one keeps it.
        for (id, store) in snapshot.stores.iter().rev() {
            let address = &store.meta.address;
            if is_plain_address(address) && address.contains(':') && taken.insert(address.clone()) {
                names.addresses.insert(*id, address.clone());
            }
        }
        for (id, name) in &snapshot.table_names {
            // A partition is called `shop.orders p0`.
            let name = name.replace(' ', "_");
            if let Some(Ok(name)) = Words::new(1, &name).next().map(words::table_name)
                && taken.insert(name.clone())
            {
                names.tables.insert(*id, name);
            }
        }
        names
    }

    /// Whether the user has asked for the real names.
    pub(crate) fn is_wanted(&self) -> bool {
        self.is_wanted
    }

    pub(crate) fn address(&self, store: StoreId, engine: Engine) -> String {
        let kept = self.addresses.get(&store).cloned();
        kept.unwrap_or_else(|| StoreMeta::default_address(store, engine))
    }

    /// The name of a table or partition.
    pub(crate) fn table(&self, table: TableId) -> String {
        self.tables.get(&table).cloned().unwrap_or_else(|| format!("db.table_{table}"))
    }
}

/// Those of a cluster's `hosts` that have no store and no member of PD in `setup`, each once. The
/// scenario lists them, so that Share can replace them in the author's texts.
pub(crate) fn other_hosts<'a>(setup: &Setup, hosts: impl Iterator<Item = &'a str>) -> Vec<String> {
    // An IPv6 address has brackets in a node's address, and none in a topology file.
    let normalize = |host: &str| host.trim_matches(['[', ']']).to_ascii_lowercase();
    let of_stores = setup.stores.iter().map(|store| host_and_port(&store.meta.address).0);
    let of_members = setup.pd_places.values().filter_map(PdPlace::host);
    let mut known: BTreeSet<String> = of_stores.chain(of_members).map(normalize).collect();

    let mut others = Vec::new();
    for host in hosts {
        if is_plain_address(host) && known.insert(normalize(host)) {
            others.push(host.to_owned());
        }
    }
    others
}

/// Whether a scenario can hold this host or address as one word.
fn is_plain_address(address: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.:[]".contains(c);
    !address.is_empty() && address.chars().all(is_plain)
}
