//! The addresses of the stores and the names of the tables in a run of a real cluster.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Snapshot;
use commands::words::{self, Words};
use sim::store::{Engine, StoreMeta};
use sim::{StoreId, TableId};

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
            let is_plain =
                address.chars().all(|c| c.is_ascii_alphanumeric() || "-_.:[]".contains(c));
            if is_plain && address.contains(':') && taken.insert(address.clone()) {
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
