//! Chooses the new names. Different names of one kind get different ones, and numbers follow the
//! order of the old names, so that whatever is sorted by name keeps its order. The values of labels
//! follow the order of the stores instead, as the picture does. PD only compares them for equality.

use sim::Setup;
use sim::location::{HostNames, host_and_port, is_host_label};
use sim::setup::PdPlace;
use sim::sorted::{SortedMap, SortedSet, StableSort};
use sim::store::StoreMeta;

use super::found::{FoundNames, without_domain};
use super::kind::NameKind;

/// PD sorts rules by the IDs of their groups and by their own, and the order decides which rule
/// gets a peer (`compareRule`). So a new ID has to sort between the same built-in IDs as the old.
/// Each entry is the lower bound of old IDs, and the beginning of the new ones.
const RULE_GROUP_STEMS: [(&str, &str); 4] =
    [("", "Group-"), ("TiDB_DDL_", "group-"), ("pd", "rules-"), ("tiflash", "user-")];
const RULE_STEMS: [(&str, &str); 3] = [("", "custom-"), ("default", "rule-"), ("table", "user-")];

#[derive(Default)]
pub(super) struct Replacements {
    /// By the kind and the normalized form of the old name. Built-in names have no entry.
    pub(super) names: SortedMap<(NameKind, String), Replacement>,
}

pub(super) struct Replacement {
    pub(super) new_name: String,
    pub(super) old_spellings: Vec<String>,
}

impl Replacements {
    pub(super) fn new(found: &FoundNames, setup: &Setup) -> Replacements {
        let mut replacements = Replacements::default();
        replacements.name_hosts_after_nodes(found, setup);
        replacements.name_host_labels_after_hosts(found, setup);

        // The keys of labels come before their values, whose new names begin with them.
        let kinds: SortedSet<&NameKind> = found.spellings.keys().map(|(kind, _)| kind).collect();
        for kind in kinds {
            replacements.number_other_names(found, kind, setup);
        }
        replacements
    }

    /// The new name for one spelling of an old name.
    pub(super) fn new_name(&self, kind: NameKind, name: &str) -> String {
        if kind == NameKind::Table
            && let Some((database, table)) = name.split_once('.')
        {
            let database = self.new_name(NameKind::Database, database);
            return format!("{database}.{}", self.new_name(NameKind::Table, table));
        }
        let normalized = kind.normalize(name);
        let Some(replacement) = self.names.get(&(kind, normalized)) else { return name.to_owned() };
        let index = replacement.old_spellings.iter().position(|spelling| spelling == name);
        nth_spelling(&replacement.new_name, index.unwrap_or_default())
    }

    /// Gives a name its replacement, unless it has one already or is built in.
    fn insert(&mut self, found: &FoundNames, kind: NameKind, name: &str, new_name: String) {
        let key = (kind.clone(), kind.normalize(name));
        if let Some(spellings) = found.spellings.get(&key)
            && !kind.is_built_in(name)
            && !self.names.contains_key(&key)
        {
            self.names.insert(key, Replacement { new_name, old_spellings: spellings.clone() });
        }
    }

    /// Gives each host the default name of its first store, or else of its only member of PD.
    fn name_hosts_after_nodes(&mut self, found: &FoundNames, setup: &Setup) {
        let mut preferred_names = Vec::new();
        for StoreMeta { id, engine, address, .. } in setup.stores.iter().map(|store| &store.meta) {
            let default_address = StoreMeta::default_address(*id, *engine);
            preferred_names
                .push((host_and_port(address).0, host_and_port(&default_address).0.to_owned()));
        }
        for (member, place) in &setup.pd_places {
            let Some(host) = place.host() else { continue };
            // Commands name a member as `pd-N:2379`, which could be another one on a shared host.
            if setup.pd_places.values().filter(|other| other.host() == Some(host)).count() == 1 {
                preferred_names.push((host, member.name()));
            }
        }

        for (host, new_name) in preferred_names {
            // A host that has this name already keeps it.
            if !found.spellings.contains_key(&(NameKind::Host, new_name.clone())) {
                self.insert(found, NameKind::Host, host, new_name);
            }
        }
    }

    /// Gives a label `host` the new name of its store's host, if it repeats the old name or is
    /// used on no other host.
    fn name_host_labels_after_hosts(&mut self, found: &FoundNames, setup: &Setup) {
        let host_names = host_names(setup);
        let mut used = SortedSet::new();
        for store in &setup.stores {
            let (host, _port) = host_and_port(&store.meta.address);
            let names = [host, host_names.shorten(host), without_domain(host)];
            let new_name = self.new_name(NameKind::Host, host).to_ascii_lowercase();
            for (key, value) in store.meta.labels.iter().filter(|(key, _)| is_host_label(key)) {
                let kind = NameKind::label_value(key);
                let repeats_host = names.iter().any(|name| name.eq_ignore_ascii_case(value));
                let is_on_other_host = setup.stores.iter().any(|other| {
                    other.meta.label(key).eq_ignore_ascii_case(value)
                        && host_and_port(&other.meta.address).0 != host
                });
                if (repeats_host || !is_on_other_host)
                    && NameKind::Host.is_built_in(&new_name)
                    && used.insert((kind.clone(), new_name.clone()))
                {
                    self.insert(found, kind, value, new_name.clone());
                }
            }
        }
    }

    /// Numbers the names of one kind that have no replacement yet.
    fn number_other_names(&mut self, found: &FoundNames, kind: &NameKind, setup: &Setup) {
        let mut names = Vec::new();
        for (key, spellings) in found.spellings.iter().filter(|((other, _), _)| other == kind) {
            if !kind.is_built_in(&spellings[0]) && !self.names.contains_key(key) {
                names.push(&spellings[0]);
            }
        }

        if let NameKind::LabelValue(key) = kind {
            let first_store_with = |value: &str| {
                let stores = setup.stores.iter().map(|store| &store.meta);
                let labelled = stores.filter(|store| store.label(key).eq_ignore_ascii_case(value));
                labelled.map(|store| store.id.0).min()
            };
            names.stable_sort_by_key(|value| first_store_with(value).unwrap_or(u64::MAX));
        }

        // Without leading zeros, 10 would sort before 2.
        let width = names.len().to_string().len();
        for (number, name) in (1..).zip(names) {
            let new_name = format!("{}{number:0width$}", self.stem(kind, name));
            self.insert(found, kind.clone(), name, new_name);
        }
    }

    /// The part of a new name that comes before its number.
    fn stem(&self, kind: &NameKind, name: &str) -> String {
        let in_same_range = |stems: &[(&str, &'static str)]| {
            stems.iter().rfind(|(bound, _)| *bound <= name).map_or("", |(_, stem)| *stem)
        };
        let stem = match kind {
            NameKind::Host => "node-",
            // PD places replicas on a store with such a label only if a rule asks for the label.
            NameKind::LabelKey if name.starts_with('$') => "$label",
            NameKind::LabelKey => "label",
            NameKind::LabelValue(key) => {
                let new_key = self.new_name(NameKind::LabelKey, key).to_ascii_lowercase();
                let last_part = new_key.rsplit(['/', '$']).next().unwrap_or_default();
                return format!("{last_part}-");
            }
            NameKind::Database => "db",
            NameKind::Table => "table",
            NameKind::Cluster => "cluster-",
            NameKind::Policy => "policy",
            NameKind::RuleGroup => in_same_range(&RULE_GROUP_STEMS),
            NameKind::Rule => in_same_range(&RULE_STEMS),
        };
        stem.to_owned()
    }
}

/// The way in which the screen shortens the hosts of a cluster.
pub(super) fn host_names(setup: &Setup) -> HostNames {
    let of_stores = setup.stores.iter().map(|store| host_and_port(&store.meta.address).0);
    let of_members = setup.pd_places.values().filter_map(PdPlace::host);
    HostNames::new(&of_stores.chain(of_members).collect::<Vec<_>>())
}

/// Varies the case of `name`: `zone-2`, `Zone-2`, `zOne-2`. PD ignores case when it compares
/// locations, and not when it matches a rule's labels. So names that differ only in case have to
/// get replacements that do.
fn nth_spelling(name: &str, index: usize) -> String {
    let mut bits = index;
    let mut spelling = String::new();
    for letter in name.chars() {
        spelling.push(if bits % 2 == 1 { letter.to_ascii_uppercase() } else { letter });
        if letter.is_ascii_alphabetic() {
            bits /= 2;
        }
    }
    spelling
}
