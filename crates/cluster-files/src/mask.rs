//! Stand-ins for addresses, keys and names, so that a snapshot and all that is said of it can go
//! into a ticket. The same cluster gets the same stand-ins each time.

use std::collections::{BTreeMap, BTreeSet};
use std::slice;

use sim::placement::Rule;
use sim::region::Key;
use sim::tiup::host_and_port;
use sim::{StoreId, TableId};

use crate::keys::{in_keyspace, keyspace_and_table};
use crate::{Message, Problem, Snapshot, Store};

/// Words in the ids of rules and their groups that PD and TiDB choose. Others are people's own.
const WORDS: [&str; 13] = [
    "pd",
    "default",
    "tiflash",
    "table",
    "r",
    "rule",
    "TiDB",
    "DDL",
    "GLOBAL",
    "META",
    "meta",
    "index",
    "partition",
];

/// The shortest encoded key, in hexadecimal. No id is that long.
const KEY: usize = 18;

/// What stands for a store's address in a command, so that it is plain that it has to be replaced.
pub fn address(store: StoreId) -> String {
    format!("ADDRESS_OF_STORE_{store}")
}

/// What stands for the address of each store, in their order. Those on one machine keep a host in
/// common, since labels may say otherwise.
fn addresses(stores: &BTreeMap<StoreId, Store>) -> Vec<String> {
    let mut first_on: BTreeMap<&str, StoreId> = BTreeMap::new();
    let masked = stores.iter().map(|(id, store)| {
        let parts = store.meta.address.rsplit_once(':');
        match parts.and_then(|(host, port)| Some((host, port.parse::<u16>().ok()?))) {
            Some((host, port)) => {
                format!("HOST_OF_STORE_{}:{port}", first_on.entry(host).or_insert(*id))
            }
            None => address(*id),
        }
    });
    masked.collect()
}

impl Snapshot {
    /// The same cluster without anything that tells whose it is: addresses, the values of labels,
    /// the names of tables and files, and keys. What keys have in common stays: their order and
    /// their tables.
    #[must_use]
    pub fn masked(mut self) -> Snapshot {
        self.cluster_name = None;
        self.mask_recovery();
        self.mask_nodes();
        self.tombstone_nodes.clear();
        self.mask_stores();
        self.mask_keys();
        self.mask_tables();
        self.mask_schedulers();
        let groups = self.rules.iter().map(|rule| rule.group.id.clone());
        let names: BTreeSet<String> =
            groups.chain(self.rules.iter().map(|rule| rule.id.clone())).collect();
        let own: Vec<&String> = names.iter().filter(|name| !is_usual(name)).collect();
        for rule in &mut self.rules {
            for name in [&mut rule.group.id, &mut rule.id] {
                if let Ok(at) = own.binary_search(&&*name) {
                    *name = format!("rule-{}", at + 1);
                }
            }
        }
        let mut files: Vec<String> = Vec::new();
        let of_logs = self.sightings.iter_mut().map(|sighting| &mut sighting.file);
        for file in self.problems.iter_mut().flat_map(files_of).chain(of_logs) {
            let known = files.iter().position(|known| known == file);
            let at = known.unwrap_or(files.len());
            if known.is_none() {
                files.push(file.clone());
            }
            *file = format!("file {}", at + 1);
        }
        self.sightings.sort();
        self
    }

    /// The members of PD, the addresses at which stores look for them, and TiUP's other nodes. One
    /// on the machine of a store keeps a host in common with it.
    fn mask_nodes(&mut self) {
        let of_logs = self.sightings.iter().filter(|it| it.message == Message::PdConnectFailed);
        let mut all = BTreeSet::from_iter(of_logs.flat_map(|it| it.details.clone()));
        all.extend(self.pd_members.keys().chain(&self.listed_pd_members).cloned());
        all.extend(self.nodes.keys().cloned());
        let mask = |id: &String| {
            let (host, port) = host_and_port(id);
            let port = port.parse::<u16>().unwrap_or_default();
            let store = self.stores.values().find(|it| host_and_port(&it.meta.address).0 == host);
            match store {
                Some(store) => format!("HOST_OF_STORE_{}:{port}", store.meta.id),
                None => {
                    let role = if self.nodes.contains_key(id) { "NODE" } else { "PD" };
                    format!("HOST_OF_{role}_{}:{port}", all.iter().filter(|it| *it <= id).count())
                }
            }
        };
        let members = self.pd_members.iter().map(|(id, is_up)| (mask(id), *is_up)).collect();
        let listed = self.listed_pd_members.iter().map(mask).collect();
        let nodes = self.nodes.iter().map(|(id, state)| (mask(id), *state)).collect();
        for sighting in &mut self.sightings {
            if sighting.message == Message::PdConnectFailed {
                sighting.details = sighting.details.iter().map(mask).collect();
            }
        }
        (self.pd_members, self.listed_pd_members, self.nodes) = (members, listed, nodes);
    }

    /// A table and its partitions keep a name in common, which has the table's ID if that is known.
    fn mask_tables(&mut self) {
        let mut first: BTreeMap<(&str, &str), (bool, TableId)> = BTreeMap::new();
        let named =
            || self.table_names.keys().filter_map(|id| Some((*id, self.database_and_name(*id)?)));
        for (id, name) in named() {
            let rank = (self.partitions.contains_key(&id), id);
            first.entry(name).and_modify(|known| *known = rank.min(*known)).or_insert(rank);
        }
        let tables: Vec<(TableId, TableId)> =
            named().map(|(id, name)| (id, first[&name].1)).collect();
        for (id, table) in tables {
            let mut name = format!("db.table_{table}");
            if let Some(partition) = self.partitions.get_mut(&id) {
                *partition = format!("partition_{id}");
                name = format!("{name} {partition}");
            }
            self.table_names.insert(id, name);
        }
        self.dotted_databases.clear();
    }

    /// A scatter-range scheduler and its operators have the name of a range, often a table's.
    fn mask_schedulers(&mut self) {
        let mask = |name: &str| match name.starts_with("scatter-range") {
            true => "scatter-range".to_owned(),
            false => name.to_owned(),
        };
        if let Some(names) = &mut self.schedulers {
            *names = names.iter().map(|name| mask(name)).collect();
        }
        for name in self.operators.iter_mut().flat_map(BTreeMap::values_mut) {
            *name = mask(name);
        }
    }

    /// What PD says of a recovery may have addresses, and the keys of Regions that it created.
    fn mask_recovery(&mut self) {
        let masked = addresses(&self.stores);
        let known = self.stores.values().map(|store| store.meta.address.clone());
        let addresses: Vec<(String, String)> = known.zip(masked).collect();
        let mask = |line: &mut String| {
            for (address, masked) in addresses.iter().filter(|(address, _)| !address.is_empty()) {
                *line = line.replace(address, masked);
            }
            let is_key = |word: &&str| {
                KEY <= word.len() && word.bytes().all(|byte| byte.is_ascii_hexdigit())
            };
            let words = line.split(|c: char| !c.is_ascii_alphanumeric()).filter(is_key);
            for key in words.map(str::to_owned).collect::<Vec<_>>() {
                *line = line.replace(&key, "KEY");
            }
            let words = line.split(|c: char| !c.is_alphanumeric() && !"._-".contains(c));
            for name in words.filter(is_name).map(str::to_owned).collect::<Vec<_>>() {
                *line = line.replace(&name, "NAME");
            }
        };
        for stage in &mut self.recovery {
            mask(&mut stage.info);
            let lines = stage.actions.values_mut().flatten();
            lines.chain(&mut stage.details).for_each(&mask);
        }
    }

    /// Each value of a label becomes the label's name and a number.
    fn mask_stores(&mut self) {
        let mut values: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        let of_stores = self.stores.values().flat_map(|store| &store.meta.labels);
        for (label, value) in of_stores {
            values.entry(label.clone()).or_default().insert(value.clone());
        }
        let constraints = self.rules.iter().flat_map(|rule| &rule.constraints);
        for constraint in constraints.filter(|constraint| constraint.key != "engine") {
            let of_label = values.entry(constraint.key.clone()).or_default();
            of_label.extend(constraint.values.iter().cloned());
        }
        let mask = |label: &str, value: &mut String| {
            let at = values.get(label).map(|values| values.range(..value.clone()).count());
            if let Some(at) = at {
                *value = format!("{label}-{}", at + 1);
            }
        };
        let addresses = addresses(&self.stores);
        for (store, address) in self.stores.values_mut().zip(addresses) {
            let host = address.rsplit_once(':').map_or(address.as_str(), |(host, _)| host);
            for other in [&mut store.peer_address, &mut store.node].into_iter().flatten() {
                let port = other.rsplit_once(':').and_then(|(_, port)| port.parse::<u16>().ok());
                *other = port.map_or(host.to_owned(), |port| format!("{host}:{port}"));
            }
            store.meta.address = address;
            for (label, value) in &mut store.meta.labels {
                mask(label, value);
            }
        }
        for constraint in self.rules.iter_mut().flat_map(|rule| &mut rule.constraints) {
            constraint.values.iter_mut().for_each(|value| mask(&constraint.key, value));
        }
    }

    /// Each key becomes its place among those of the same table, or with the same first byte. The
    /// first key of a table and of its rows stay, so that TiFlash covers the same Regions.
    fn mask_keys(&mut self) {
        let of_rule = |rule: &Rule| [rule.start.clone(), rule.end.clone()];
        let of_regions = self.regions.iter().flat_map(|it| [it.start.clone(), it.end.clone()]);
        let mut keys: Vec<Key> = of_regions.chain(self.rules.iter().flat_map(of_rule)).collect();
        keys.sort_unstable();
        keys.dedup();
        let mut masks: Vec<Key> = Vec::with_capacity(keys.len());
        let mut place = 0;
        for (at, key) in keys.iter().enumerate() {
            let group = |key: &Key| (self.table_of(key), kept(key, self.has_keyspaces).to_vec());
            let is_same = |other: &Key| group(other) == group(key);
            let is_next = at.checked_sub(1).is_some_and(|before| is_same(&keys[before]));
            place = if is_next { place + 1 } else { 1 };
            masks.push(mask(key, place, self.has_keyspaces));
        }
        let replace = |key: &mut Key| {
            let at = keys.binary_search(key).expect("all keys were collected");
            *key = masks[at].clone();
        };
        for region in &mut self.regions {
            replace(&mut region.start);
            replace(&mut region.end);
        }
        for rule in &mut self.rules {
            replace(&mut rule.start);
            replace(&mut rule.end);
        }
    }
}

/// The bytes of a key outside tables that stay: the first, or a keyspace and the first in it.
fn kept(key: &Key, has_keyspaces: bool) -> &[u8] {
    let bytes = key.bytes();
    let length = if has_keyspaces && bytes.starts_with(b"x") { 5 } else { 1 };
    &bytes[..bytes.len().min(length)]
}

fn mask(key: &Key, place: u64, has_keyspaces: bool) -> Key {
    let (keyspace, table) = match keyspace_and_table(key).filter(|_| has_keyspaces) {
        Some((keyspace, table)) => (Some(keyspace), Some(table)),
        None => (None, key.table()),
    };
    let whole = |key: Key| keyspace.map_or_else(|| key.clone(), |it| in_keyspace(it, &key));
    let Some(table) = table else {
        let kept = kept(key, has_keyspaces);
        let is_all = key.is_empty() || has_keyspaces && kept.starts_with(b"x") && kept.len() < 5;
        return if is_all { key.clone() } else { Key::new(&[kept, &place.to_be_bytes()].concat()) };
    };
    let rows = whole(Key::record_prefix(table));
    match key {
        _ if *key == rows || *key == whole(Key::table_prefix(table)) => key.clone(),
        _ if *key < rows => whole(Key::index(table, place)),
        _ => whole(Key::record(table, place)),
    }
}

/// Whether a word of a sentence names a machine or a table, such as `10.0.1.1` or `shop.orders`.
fn is_name(word: &&str) -> bool {
    let parts = word.trim_matches('.').split('.');
    let has_letter = word.contains(char::is_alphabetic);
    parts.count() >= if has_letter { 2 } else { 4 }
}

/// Whether PD or TiDB has chosen this name, such as `table-45-r`.
fn is_usual(name: &str) -> bool {
    let is_number = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
    name.split(['-', '_']).all(|word| WORDS.contains(&word) || is_number(word))
}

fn files_of(problem: &mut Problem) -> &mut [String] {
    match problem {
        Problem::CountTooHigh { place, .. }
        | Problem::Cut { place, .. }
        | Problem::Damaged { place, .. }
        | Problem::Unreadable { place, .. } => slice::from_mut(&mut place.file),
        Problem::WhichStore { file, .. }
        | Problem::Archive { file, .. }
        | Problem::FailedExport { file, .. }
        | Problem::Dropped { file } => slice::from_mut(file),
        Problem::NotUsed { files, .. } => files,
        Problem::TwoMoments { files, .. } => files,
        Problem::NoStores
        | Problem::NoRegions
        | Problem::NewLeader { .. }
        | Problem::Gaps { .. }
        | Problem::NoRanges { .. }
        | Problem::NoRoles { .. }
        | Problem::NoMarks { .. }
        | Problem::MissingRows { .. }
        | Problem::UncheckedRows
        | Problem::UnknownStores { .. }
        | Problem::UnknownStates { .. }
        | Problem::ReportedDown { .. }
        | Problem::OtherCounts { .. }
        | Problem::StatesConflict { .. }
        | Problem::StoresDiffer { .. }
        | Problem::RegionsDiffer { .. }
        | Problem::Outdated { .. }
        | Problem::ErasedStores { .. }
        | Problem::ShortDump { .. }
        | Problem::UnknownEngines { .. }
        | Problem::Keyspaces { .. } => &mut [],
    }
}
