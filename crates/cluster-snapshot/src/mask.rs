//! Masks a snapshot: replaces addresses, keys and names by placeholders, so that it and its
//! diagnosis can go into a ticket. The same cluster gets the same placeholders each time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::slice;

use sim::location::is_pod;
use sim::region::Key;
use sim::store::{SPECIAL_USE, SPECIAL_USES};
use sim::tiup::host_and_port;
use sim::{StoreId, TableId};

use crate::created_regions::CreatedRegion;
use crate::keys::{in_keyspace, keyspace_and_table};
use crate::topology_files::TopologyFiles;
use crate::{LogMessage, Placeholder, Problem, Snapshot, Store};

/// The words that PD and TiDB use in the IDs of rules and groups. Any other word is a user's.
const SYSTEM_RULE_WORDS: [&str; 13] = [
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

/// The length of the shortest encoded key in hexadecimal. No ID is that long.
const MIN_KEY_DIGITS: usize = 18;

/// The bytes that stay of a key in a keyspace: `x`, the keyspace's ID, and the first byte in it.
const KEYSPACE_PREFIX_BYTES: usize = 5;

/// The label's name with the number of its `value` among all its `values`, such as `zone-2`.
///
/// PD takes `east` and `East` for one place, while a rule's constraint tells them apart. So they
/// get one number, and still differ in case: `zone-2` and `ZONE-2`.
fn masked_label_value(label: &str, value: &str, values: &BTreeSet<String>) -> String {
    let places: BTreeSet<String> = values.iter().map(|other| other.to_ascii_lowercase()).collect();
    let number = places.range(..value.to_ascii_lowercase()).count() + 1;
    let last_spelling = values.iter().rfind(|other| other.eq_ignore_ascii_case(value));
    if last_spelling.is_some_and(|last| last != value) {
        format!("{}-{number}", label.to_ascii_uppercase())
    } else {
        format!("{label}-{number}")
    }
}

fn is_of_pod(address: &str) -> bool {
    is_pod(host_and_port(address).0)
}

/// The part of an address that one placeholder stands for: the host, or all of a Pod's address. It
/// is in lowercase, because DNS ignores case.
fn replaced_part(address: &str) -> String {
    let part = if is_of_pod(address) { address } else { host_and_port(address).0 };
    part.to_ascii_lowercase()
}

/// A masked address. A Pod's has no port: like the real one, it then names no machine, and several
/// Pods are not taken for as many machines.
fn masked_address(address: &str, placeholder: &Placeholder) -> String {
    if is_of_pod(address) {
        return placeholder.to_string();
    }
    format!("{placeholder}:{}", host_and_port(address).1.parse::<u16>().unwrap_or_default())
}

/// The placeholder for the [`replaced_part`] of each store's address. Stores on one machine keep a
/// common host, named after the first of them, since their labels may not show that.
fn store_placeholders(stores: &BTreeMap<StoreId, Store>) -> BTreeMap<String, Placeholder> {
    let mut placeholders = BTreeMap::new();
    for (id, store) in stores.iter().filter(|(_, store)| has_port(&store.meta.address)) {
        let address = &store.meta.address;
        let placeholder = if is_of_pod(address) {
            Placeholder::StoreAddress(*id)
        } else {
            Placeholder::StoreHost(*id)
        };
        placeholders.entry(replaced_part(address)).or_insert(placeholder);
    }
    placeholders
}

fn has_port(address: &str) -> bool {
    host_and_port(address).1.parse::<u16>().is_ok()
}

/// The masked address of each store, in the order of their IDs.
fn masked_addresses(stores: &BTreeMap<StoreId, Store>) -> Vec<String> {
    let placeholders = store_placeholders(stores);
    let mut masked = Vec::new();
    for (id, store) in stores {
        let address = &store.meta.address;
        if has_port(address) {
            masked.push(masked_address(address, &placeholders[&replaced_part(address)]));
        } else {
            // Without a valid `host:port`, there is no host to share.
            masked.push(Placeholder::StoreAddress(*id).to_string());
        }
    }
    masked
}

/// The placeholder for the [`replaced_part`] of each address. Hosts without a store are numbered in
/// their sorted order, as in `HOST_OF_PD_2` and `HOST_OF_NODE_1`.
fn masked_hosts(snapshot: &Snapshot) -> BTreeMap<String, Placeholder> {
    let host = |address: &String| replaced_part(address);
    let mut masked = store_placeholders(&snapshot.stores);

    let planned = &snapshot.planned_nodes;
    let members = snapshot.pd_members.keys().chain(&snapshot.listed_pd_members);
    let members = members.chain(planned.pd_members.keys());
    let mut pd_hosts: BTreeSet<String> =
        members.chain(snapshot.shared_pd_addresses.keys()).map(host).collect();
    for log_match in &snapshot.log_matches {
        if log_match.message == LogMessage::PdConnectFailed {
            pd_hosts.extend(log_match.details.iter().map(host));
        }
    }
    let mut node_hosts: BTreeSet<String> =
        snapshot.nodes.keys().chain(snapshot.topology.nodes.keys()).map(host).collect();
    node_hosts.extend(planned.servers().map(|(address, _)| host(address)));
    for (address, machine) in &planned.machines {
        node_hosts.extend([host(address), machine.to_ascii_lowercase()]);
    }

    let mut number_hosts = |mut hosts: BTreeSet<String>, placeholder: fn(u64) -> Placeholder| {
        hosts.retain(|host| !masked.contains_key(host));
        for (host, number) in hosts.into_iter().zip(1..) {
            masked.insert(host, placeholder(number));
        }
    };
    number_hosts(pd_hosts, Placeholder::PdHost);
    number_hosts(node_hosts, Placeholder::NodeHost);
    masked
}

impl Snapshot {
    /// The same cluster without anything that identifies its owner: addresses, label values, the
    /// names of tables and files, and keys. Keys keep their order and their tables.
    #[must_use]
    pub fn masked(mut self) -> Snapshot {
        self.cluster_name = None;
        self.topology_files = TopologyFiles::default();
        // The first two steps need the stores' real addresses.
        self.mask_recovery();
        self.mask_nodes();
        self.remove_quotes();
        self.mask_stores();
        self.mask_keys();
        self.mask_tables();
        self.mask_schedulers();
        self.mask_rule_names();
        self.mask_file_names();
        self
    }

    /// Masks only the keys, which can contain the values of rows. All names stay.
    #[must_use]
    pub fn with_masked_keys(mut self) -> Snapshot {
        self.mask_keys();
        self
    }

    /// Removes the quoted lines of logs, which can contain addresses, keys and SQL in any form.
    fn remove_quotes(&mut self) {
        self.last_errors.clear();
        for log_match in &mut self.log_matches {
            log_match.quote = None;
            log_match.frequent_errors.clear();
        }
    }

    /// Replaces the IDs that users gave to placement rules and groups by `rule-1`, `rule-2`, ...
    fn mask_rule_names(&mut self) {
        let groups = self.rules.iter().map(|rule| rule.group.id.clone());
        let names: BTreeSet<String> =
            groups.chain(self.rules.iter().map(|rule| rule.id.clone())).collect();
        let user_names: Vec<&String> =
            names.iter().filter(|name| !is_system_rule_name(name)).collect();
        let mask = |name: &String| match user_names.binary_search(&name) {
            Ok(index) => format!("rule-{}", index + 1),
            Err(_) => name.clone(),
        };
        for rule in &mut self.rules {
            rule.group.id = mask(&rule.group.id);
            rule.id = mask(&rule.id);
        }
        self.assumed_rule_groups = self.assumed_rule_groups.iter().map(mask).collect();
    }

    /// Replaces the file names in problems and log matches by `file 1`, `file 2`, ...
    fn mask_file_names(&mut self) {
        self.log_paths.clear();
        let mut real_names: Vec<String> = Vec::new();
        let log_files = self.log_matches.iter_mut().map(|log_match| &mut log_match.file);
        let log_files = log_files.chain(&mut self.old_logs);
        for file in self.problems.iter_mut().flat_map(file_names_mut).chain(log_files) {
            let index = real_names.iter().position(|name| name == file).unwrap_or_else(|| {
                real_names.push(file.clone());
                real_names.len() - 1
            });
            *file = format!("file {}", index + 1);
        }
        // The new names may sort differently.
        self.log_matches.sort();
        self.old_logs.sort();
    }

    /// Masks the addresses of PD's members, those that stores failed to reach PD at, and those of
    /// TiUP's other nodes. Nodes on one machine keep a common host.
    fn mask_nodes(&mut self) {
        let hosts = masked_hosts(self);
        let mask = |address: &String| masked_address(address, &hosts[&replaced_part(address)]);

        let members = self.pd_members.iter().map(|(id, is_up)| (mask(id), *is_up)).collect();
        let listed = self.listed_pd_members.iter().map(mask).collect();
        let shared = self.shared_pd_addresses.iter();
        let shared = shared.map(|(address, ids)| (mask(address), ids.clone())).collect();
        let nodes = self.nodes.iter().map(|(id, state)| (mask(id), *state)).collect();
        for log_match in &mut self.log_matches {
            if log_match.message == LogMessage::PdConnectFailed {
                log_match.details = log_match.details.iter().map(mask).collect();
            }
        }
        self.pd_members = members;
        self.listed_pd_members = listed;
        // A member's ID is a hash of its peer URL, from which its address could be guessed.
        self.pd_member_ids.clear();
        self.pd_uses_tls = false;
        self.shared_pd_addresses = shared;
        self.nodes = nodes;
        self.tombstone_nodes = self.tombstone_nodes.iter().map(mask).collect();
        // `mask_stores` masks the labels, together with those of the stores.
        self.planned_nodes = self.planned_nodes.renamed(
            |address| masked_address(address, &hosts[&replaced_part(address)]),
            |machine| hosts[&machine.to_ascii_lowercase()].to_string(),
            |key, value| (key.to_owned(), value.to_owned()),
        );

        for (id, mut node) in std::mem::take(&mut self.topology.nodes) {
            // Any word can stand in the column of roles.
            if node.component().is_none() {
                node.role_name = "other".to_owned();
            }
            node.data_dir = None;
            self.topology.nodes.insert(mask(&id), node);
        }
    }

    /// Renames tables to `db.table_ID`. A table and its partitions keep a common name, which has
    /// the table's ID if that is known, and otherwise that of the first partition.
    fn mask_tables(&mut self) {
        let named_tables =
            || self.table_names.keys().filter_map(|id| Some((*id, self.database_and_name(*id)?)));

        // Choose one ID for each real name: the least `(is_partition, id)`, which prefers the table
        // itself to its partitions.
        let mut best_ids: BTreeMap<(&str, &str), (bool, TableId)> = BTreeMap::new();
        for (id, name) in named_tables() {
            let is_partition = self.partitions.contains_key(&id);
            let candidate = (is_partition, id);
            let best = best_ids.entry(name).or_insert(candidate);
            *best = candidate.min(*best);
        }

        // Collect the renames first, since the real names are borrowed from the snapshot.
        let mut renames = Vec::new();
        for (id, name) in named_tables() {
            let (_, id_in_name) = best_ids[&name];
            renames.push((id, id_in_name));
        }

        for (id, id_in_name) in renames {
            let mut name = Placeholder::Table(id_in_name).to_string();
            if let Some(partition) = self.partitions.get_mut(&id) {
                *partition = format!("partition_{id}");
                name = format!("{name} {partition}");
            }
            self.table_names.insert(id, name);
        }
        // The masked database name has no dot.
        self.dotted_databases.clear();
    }

    /// Removes the range's name, often a table's, from scatter-range schedulers and operators.
    fn mask_schedulers(&mut self) {
        let mask = |name: &str| {
            let masked = if name.starts_with("scatter-range") { "scatter-range" } else { name };
            masked.to_owned()
        };
        for names in self.schedulers.iter_mut().chain(&mut self.paused_schedulers) {
            *names = names.iter().map(|name| mask(name)).collect();
        }
        for name in self.operators.iter_mut().flat_map(BTreeMap::values_mut) {
            *name = mask(name);
        }
    }

    /// Masks PD's output about a recovery, which may have addresses and keys. The actions that
    /// give the range of a created Region are left to `mask_keys`.
    fn mask_recovery(&mut self) {
        let real_addresses = self.stores.values().map(|store| store.meta.address.clone());
        let replacements: Vec<(String, String)> =
            real_addresses.zip(masked_addresses(&self.stores)).collect();
        for stage in &mut self.recovery {
            mask_recovery_line(&mut stage.info, &replacements);
            let actions = stage.actions.values_mut().flatten().filter(|action| {
                CreatedRegion::parse(action).is_none_or(|region| region.keys.is_none())
            });
            for line in actions.chain(&mut stage.details) {
                mask_recovery_line(line, &replacements);
            }
        }
    }

    /// Masks the stores' addresses, the labels of all nodes, and the label constraints of rules.
    /// Each label value becomes the label's name and a number, such as `zone-2`.
    fn mask_stores(&mut self) {
        let label_values = self.label_values();
        let mask_label = |label: &str, value: &mut String| {
            // PD gives these values a meaning, and they identify nobody.
            let is_special_use =
                label.eq_ignore_ascii_case(SPECIAL_USE) && SPECIAL_USES.contains(&value.as_str());
            if is_special_use || label == "engine" {
                return;
            }
            if let Some(values) = label_values.get(label) {
                *value = masked_label_value(label, value, values);
            }
        };

        let addresses = masked_addresses(&self.stores);
        let mut peer_addresses: BTreeMap<String, String> = BTreeMap::new();
        for (store, address) in self.stores.values_mut().zip(addresses) {
            let real_peer_address = store.peer_address.clone();
            // The store's other addresses get the same host, and keep their ports.
            let host = address.rsplit_once(':').map_or(address.as_str(), |(host, _)| host);
            for other in [&mut store.peer_address, &mut store.node].into_iter().flatten() {
                let port = other.rsplit_once(':').and_then(|(_, port)| port.parse::<u16>().ok());
                *other = port.map_or(host.to_owned(), |port| format!("{host}:{port}"));
            }
            // Stores that share a peer address still do so afterwards, even on different hosts.
            if let Some((real, masked)) = real_peer_address.zip(store.peer_address.take()) {
                store.peer_address = Some(peer_addresses.entry(real).or_insert(masked).clone());
            }
            store.meta.address = address;
            for (label, value) in &mut store.meta.labels {
                mask_label(label, value);
            }
        }
        self.planned_nodes =
            self.planned_nodes.renamed(str::to_owned, str::to_owned, |key, value| {
                let mut value = value.to_owned();
                mask_label(key, &mut value);
                (key.to_owned(), value)
            });
        for constraint in self.rules.iter_mut().flat_map(|rule| &mut rule.constraints) {
            constraint.values.iter_mut().for_each(|value| mask_label(&constraint.key, value));
        }
    }

    /// All values of each label, on nodes and in the constraints of rules.
    fn label_values(&self) -> BTreeMap<String, BTreeSet<String>> {
        let mut values: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for (label, value) in self.stores.values().flat_map(|store| &store.meta.labels) {
            values.entry(label.clone()).or_default().insert(value.clone());
        }
        for (label, value) in self.planned_nodes.servers().flat_map(|(_, labels)| labels) {
            values.entry(label.clone()).or_default().insert(value.clone());
        }
        let constraints = self.rules.iter().flat_map(|rule| &rule.constraints);
        for constraint in constraints {
            let known_values = values.entry(constraint.key.clone()).or_default();
            known_values.extend(constraint.values.iter().cloned());
        }
        values
    }

    /// Replaces each key of a Region or rule by its rank in its group: the keys of the same table,
    /// or with the same first byte. That keeps the order of all keys.
    fn mask_keys(&mut self) {
        let region_keys = self.regions.iter().flat_map(|region| [&region.start, &region.end]);
        let rule_keys = self.rules.iter().flat_map(|rule| [&rule.start, &rule.end]);
        let mut keys: Vec<Key> = region_keys.chain(rule_keys).cloned().collect();
        for range in self.created_regions().filter_map(|region| region.keys) {
            keys.extend([range.start, range.end]);
        }
        keys.sort_unstable();
        keys.dedup();

        // Rank each key within its group, counting from 1. A group's keys are adjacent.
        let group = |key: &Key| (self.table_of(key), kept_prefix(key, self.has_keyspaces).to_vec());
        let mut masked_keys: Vec<Key> = Vec::with_capacity(keys.len());
        let mut rank = 0;
        for (index, key) in keys.iter().enumerate() {
            let continues_group = index > 0 && group(&keys[index - 1]) == group(key);
            rank = if continues_group { rank + 1 } else { 1 };
            masked_keys.push(mask_key(key, rank, self.has_keyspaces));
        }

        let replace = |key: &mut Key| {
            let index = keys.binary_search(key).expect("all keys were collected");
            *key = masked_keys[index].clone();
        };
        for region in &mut self.regions {
            replace(&mut region.start);
            replace(&mut region.end);
        }
        for rule in &mut self.rules {
            replace(&mut rule.start);
            replace(&mut rule.end);
        }
        for action in
            self.recovery.iter_mut().flat_map(|stage| stage.actions.values_mut().flatten())
        {
            if let Some(CreatedRegion { id, keys: Some(Range { mut start, mut end }) }) =
                CreatedRegion::parse(action)
            {
                replace(&mut start);
                replace(&mut end);
                *action = format!(r#"create region {id}: start_key:"{start}" end_key:"{end}""#);
            }
        }
    }
}

/// Masks one line of PD's output: first the stores' addresses, which `replacements` pairs with
/// their placeholders, then anything that looks like a key, a host or a table.
fn mask_recovery_line(line: &mut String, replacements: &[(String, String)]) {
    for (address, masked) in replacements.iter().filter(|(address, _)| !address.is_empty()) {
        *line = line.replace(address, masked);
    }

    // A long word of hexadecimal digits is a key.
    let is_key = |word: &&str| {
        word.len() >= MIN_KEY_DIGITS && word.bytes().all(|byte| byte.is_ascii_hexdigit())
    };
    let keys = line.split(|c: char| !c.is_ascii_alphanumeric()).filter(is_key);
    for key in keys.map(str::to_owned).collect::<Vec<_>>() {
        *line = line.replace(&key, "KEY");
    }

    let words = line.split(|c: char| !c.is_alphanumeric() && !"._-".contains(c));
    for name in words.filter(is_host_or_table_name).map(str::to_owned).collect::<Vec<_>>() {
        *line = line.replace(&name, "NAME");
    }
}

/// The bytes that masking keeps of a key outside any table: its first byte, after any keyspace.
fn kept_prefix(key: &Key, has_keyspaces: bool) -> &[u8] {
    let bytes = key.bytes();
    let length = if has_keyspaces && bytes.starts_with(b"x") { KEYSPACE_PREFIX_BYTES } else { 1 };
    &bytes[..bytes.len().min(length)]
}

/// Replaces a key by one that has only its prefix and `rank`, its position among the keys with that
/// prefix. The first key of a table and of its rows are not replaced: placement rules begin at such
/// keys, and must still cover the same Regions.
fn mask_key(key: &Key, rank: u64, has_keyspaces: bool) -> Key {
    let (keyspace, table) = match keyspace_and_table(key) {
        Some((keyspace, table)) if has_keyspaces => (Some(keyspace), Some(table)),
        Some(_) | None => (None, key.table()),
    };
    let Some(table) = table else {
        // Outside tables, the unbounded key and the bounds of keyspaces reveal nothing, and stay.
        let prefix = kept_prefix(key, has_keyspaces);
        let is_keyspace_bound =
            has_keyspaces && prefix.starts_with(b"x") && prefix.len() < KEYSPACE_PREFIX_BYTES;
        if key.is_empty() || is_keyspace_bound {
            return key.clone();
        }
        return Key::new(&[prefix, &rank.to_be_bytes()].concat());
    };

    let with_keyspace = |key: Key| match keyspace {
        Some(keyspace) => in_keyspace(keyspace, &key),
        None => key,
    };
    // A table's index keys come before its rows, so keep the key on its side of the first row.
    let first_row = with_keyspace(Key::record_prefix(table));
    if *key == first_row || *key == with_keyspace(Key::table_prefix(table)) {
        key.clone()
    } else if *key < first_row {
        with_keyspace(Key::index(table, rank))
    } else {
        with_keyspace(Key::record(table, rank))
    }
}

/// Whether a word of a sentence names a machine or a table, such as `10.0.1.1` or `shop.orders`.
fn is_host_or_table_name(word: &&str) -> bool {
    let parts = word.trim_matches('.').split('.');
    let has_letter = word.contains(char::is_alphabetic);
    // A name such as `shop.orders` has at least two parts. A word without letters needs the four of
    // an IP address, so that a version such as `8.5.2` is not masked.
    let min_parts = if has_letter { 2 } else { 4 };
    parts.count() >= min_parts
}

/// Whether PD or TiDB has chosen this name of a rule or group, such as `table-45-r`.
fn is_system_rule_name(name: &str) -> bool {
    let is_number = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
    name.split(['-', '_']).all(|word| SYSTEM_RULE_WORDS.contains(&word) || is_number(word))
}

/// The file names in a problem, so that they can be masked.
fn file_names_mut(problem: &mut Problem) -> &mut [String] {
    match problem {
        Problem::CountTooHigh { place, .. }
        | Problem::Cut { place, .. }
        | Problem::Damaged { place, .. }
        | Problem::DamagedLog { place, .. }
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
        | Problem::NoPeerStatus { .. }
        | Problem::MissingRows { .. }
        | Problem::UncheckedRows
        | Problem::FilteredStores
        | Problem::UnknownStores { .. }
        | Problem::UnknownStates { .. }
        | Problem::ReportedDown { .. }
        | Problem::OtherCounts { .. }
        | Problem::StatesConflict { .. }
        | Problem::StoresDiffer { .. }
        | Problem::ScaleInEnded { .. }
        | Problem::RegionsDiffer { .. }
        | Problem::Outdated { .. }
        | Problem::ErasedStores { .. }
        | Problem::ShortDump { .. }
        | Problem::UnknownEngines { .. }
        | Problem::Keyspaces { .. } => &mut [],
    }
}
