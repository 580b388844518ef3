//! From what an operator has at hand to a [`Snapshot`]: kinds are recognised by content.
//!
//! [`Reader::read`] goes through a file once. `archive` unpacks it, `encoding` decodes it, `source`
//! gives it a buffer at a time, and `line` tells `file` what each line is. `json` and `table` take
//! apart what has a structure, and `values` and `rows` tell what that is. `pd`, `settings`,
//! `tikv_ctl`, `tiup` and `log` know the fields of each tool. At the end, `members`, `stores`,
//! `regions` and `rules` decide what is left of several descriptions, `new_leader` takes back what
//! PD cannot know yet, and `whole` checks them against each other.

mod archive;
mod encoding;
mod file;
mod json;
mod line;
mod log;
mod members;
mod new_leader;
mod origin;
mod pd;
mod regions;
mod rows;
mod rules;
mod settings;
mod source;
mod stores;
mod table;
mod tikv_ctl;
mod tiup;
mod units;
mod values;
mod whole;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead};

use sim::region::{PeerRole, Region};
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use crate::keys::keyspace_and_table;
use crate::{Problem, RecoveryStage, Snapshot, Store};
pub(crate) use archive::{FILES, LAYERS, UNPACKED_BYTES, ZIP_BYTES};
pub use encoding::decode;
pub use line::Kind;
use members::FoundMembers;
use regions::{Contradictions, Detail, Found, Range};
use rows::Name;
use rules::FoundRules;
use settings::Settings;
pub(crate) use settings::Stated;
use stores::FoundStores;
use tikv_ctl::Dump;

/// Reads files and pastes, in any order, and puts together what they say of one cluster.
#[derive(Default)]
pub struct Reader {
    /// What needs no further thought.
    snapshot: Snapshot,
    /// In the order in which they were read, older versions of the same Region too.
    regions: Vec<Found>,
    /// From `tikv_region_status`.
    ranges: BTreeMap<RegionId, Range>,
    stores: FoundStores,
    members: FoundMembers,
    rules: FoundRules,
    settings: Settings,
    names: BTreeMap<TableId, Name>,
    /// The stages in each file.
    recoveries: Vec<Vec<RecoveryStage>>,
    /// With the names of their files.
    dumps: Vec<(String, Dump)>,
    /// The names of all files, in the order in which they were read.
    files: Vec<String>,
    /// The reports that PD was still waiting for in an earlier sample.
    earlier: Option<new_leader::Silence>,
    /// In how many files something could be used.
    used: usize,
    /// The files in which nothing could be used.
    not_used: BTreeMap<Kind, Vec<String>>,
}

impl Reader {
    /// Reads a file, an archive or a paste to its end. Problems name it by `name`.
    ///
    /// # Errors
    /// If `input` cannot be read to its end; what came before has been read.
    pub fn read(&mut self, name: &str, mut input: impl BufRead) -> io::Result<()> {
        archive::read(self, name, &mut input)
    }

    /// A reader for a later sample of the same cluster. Whatever has not reported to PD's leader in
    /// both samples is really silent.
    pub fn after(earlier: &Snapshot) -> Reader {
        Reader { earlier: new_leader::Silence::of(earlier), ..Reader::default() }
    }

    /// In how many files something could be used so far.
    pub fn count_used(&self) -> usize {
        self.used
    }

    /// What was understood, and what is missing.
    pub fn finish(mut self) -> Snapshot {
        std::mem::take(&mut self.members).finish(&mut self.snapshot);
        self.stores.merge(&mut self.snapshot);
        let has_rows = self.finish_regions();
        self.stores.finish(&mut self.snapshot);
        self.finish_logs();
        let Reader { mut snapshot, mut recoveries, .. } = self;
        self.rules.finish(&mut snapshot);
        self.settings.finish(&mut snapshot);
        // The file with the latest stage comes last.
        let latest = |stages: &[RecoveryStage]| stages.iter().map(|it| it.time.clone()).max();
        recoveries.sort_by_cached_key(|stages| (latest(stages), stages.len(), stages.clone()));
        recoveries.dedup();
        snapshot.recovery = recoveries.concat();
        snapshot.sightings.sort();
        add_names(&mut snapshot, self.names);
        find_keyspaces(&mut snapshot);
        add_tiflash_rules(&mut snapshot);
        inherit_tiflash_replicas(&mut snapshot);

        let new_leader = new_leader::doubt(&mut snapshot, self.earlier.as_ref());
        snapshot.problems.extend(new_leader);
        snapshot.problems.extend(whole::missing(&snapshot));
        snapshot.problems.extend(has_rows.then(|| whole::missing_rows(&snapshot)).flatten());
        for (kind, mut files) in self.not_used {
            files.sort();
            snapshot.problems.push(Problem::NotUsed { kind, files });
        }
        snapshot.problems.sort();
        snapshot.problems.dedup();
        snapshot
    }

    /// Moves the Regions into the snapshot. Returns whether some are known only from rows of SQL.
    fn finish_regions(&mut self) -> bool {
        let (snapshot, found) = (&mut self.snapshot, &mut self.regions);
        regions::join(found, &std::mem::take(&mut self.ranges));
        let Contradictions { regions: differing, changed } =
            regions::keep_newest(found, &snapshot.unheard());
        let mut unplaced: Vec<Found> =
            found.extract_if(.., |found| found.detail < Detail::Range).collect();
        let outdated = regions::without_overlaps(found);
        snapshot.without_range = unplaced.len();
        found.append(&mut unplaced);
        let without_roles = found.iter().filter(|found| !found.has_roles).count();
        let without_marks = found.iter().filter(|found| !found.has_marks).count();
        let has_rows = found.iter().any(|found| found.is_from_rows);

        let (mut leaders, mut down) = (Vec::new(), Vec::new());
        let (mut pending, mut witnesses) = (Vec::new(), Vec::new());
        for found in found.iter_mut().filter(|found| !found.has_roles) {
            learn_roles(&mut found.region, &snapshot.stores);
        }
        snapshot.regions = regions::packed(found);
        let unreported = found.iter().filter(|found| found.is_unreported);
        let mut unreported = Vec::from_iter(unreported.map(|found| found.region.id));
        unreported.sort_unstable();
        snapshot.unreported = unreported.into_iter().collect();
        for found in std::mem::take(found) {
            leaders.extend(found.leader.map(|leader| (found.region.id, leader)));
            down.extend(found.down);
            pending.extend(found.pending);
            witnesses.extend(found.witnesses);
        }
        // What is in order is quick to put into a map or set.
        leaders.sort_unstable();
        down.sort_unstable();
        pending.sort_unstable();
        witnesses.sort_unstable();
        snapshot.leaders = leaders.into_iter().collect();
        snapshot.down_peers = down.iter().map(|(peer, _)| *peer).collect();
        snapshot.down_seconds = down.into_iter().filter_map(|(id, it)| Some((id, it?))).collect();
        snapshot.pending_peers = pending.into_iter().collect();
        snapshot.witnesses = witnesses.into_iter().collect();

        if !differing.is_empty() {
            snapshot.problems.push(Problem::RegionsDiffer { regions: differing });
        }
        let named = |files: [u32; 2]| files.map(|file| self.files[file as usize].clone());
        let changed = changed.into_iter().map(|(files, regions)| (regions, named(files)));
        if let Some((regions, files)) = changed.max() {
            snapshot.problems.push(Problem::TwoMoments { files, regions });
        }
        if !outdated.is_empty() {
            snapshot.problems.push(Problem::Outdated { regions: outdated });
        }
        if 0 < without_roles {
            snapshot.problems.push(Problem::NoRoles { count: without_roles });
        }
        if 0 < without_marks {
            snapshot.problems.push(Problem::NoMarks { count: without_marks });
        }
        if 0 < snapshot.without_range {
            snapshot.problems.push(Problem::NoRanges { count: snapshot.without_range });
        }
        has_rows
    }

    fn finish_logs(&mut self) {
        for (file, dump) in std::mem::take(&mut self.dumps) {
            match dump.store(&file) {
                Some(store) => {
                    let logs = dump.logs.into_iter().map(|(region, log)| ((region, store), log));
                    logs.for_each(|(replica, log)| keep_max(&mut self.snapshot.logs, replica, log));
                }
                None => {
                    let stores = dump.stores.into_iter().collect();
                    self.snapshot.problems.push(Problem::WhichStore { file, stores });
                }
            }
        }
    }
}

/// A text without control characters: a terminal would obey them.
fn printable(text: &str) -> String {
    text.replace(char::is_control, "\u{FFFD}")
}

/// Of two values for one key keeps the greater, so that the order of the files does not matter.
fn keep_max<K: Ord, V: Ord>(map: &mut BTreeMap<K, V>, key: K, value: V) {
    if map.get(&key).is_none_or(|known| *known < value) {
        map.insert(key, value);
    }
}

/// Where the roles of the members are not known, those on TiFlash are learners.
fn learn_roles(region: &mut Region, stores: &BTreeMap<StoreId, Store>) {
    for peer in &mut region.peers {
        if stores.get(&peer.store).is_some_and(|store| store.meta.engine == Engine::TiFlash) {
            peer.role = PeerRole::Learner;
        }
    }
}

fn add_names(snapshot: &mut Snapshot, names: BTreeMap<TableId, Name>) {
    for (id, Name { partition, database, table, .. }) in names {
        let suffix = partition.as_ref().map(|it| format!(" {it}")).unwrap_or_default();
        snapshot.table_names.insert(id, format!("{database}.{table}{suffix}"));
        snapshot.partitions.extend(partition.map(|partition| (id, partition)));
        snapshot.dotted_databases.extend(database.contains('.').then_some((id, database)));
    }
}

/// Finds the keyspaces that have tables. PD 8.x has Regions at the bounds of keyspaces without any.
fn find_keyspaces(snapshot: &mut Snapshot) {
    let starts = || snapshot.with_ranges().iter().map(|region| &region.start);
    let keyspaces: Vec<u32> = starts().filter_map(keyspace_and_table).map(|(id, _)| id).collect();
    let (Some(first), Some(last)) = (keyspaces.first(), keyspaces.last()) else { return };
    if first == last && starts().all(|key| key.table().is_none()) {
        snapshot.keyspace = Some(*first);
    } else {
        snapshot.problems.push(Problem::Keyspaces { count: keyspaces.len() });
        let ids: BTreeSet<TableId> =
            snapshot.with_ranges().iter().filter_map(|it| snapshot.table_of(&it.start)).collect();
        snapshot.has_keyspaces = true;
        for id in ids {
            if let (Some(keyspace), table) = snapshot.keyspace_of(id) {
                snapshot.table_names.insert(id, format!("keyspace {keyspace} / table {table}"));
            }
        }
    }
    snapshot.has_keyspaces = true;
}

/// A rule of TiFlash gives the number of replicas where `tiflash_replica` does not.
fn add_tiflash_rules(snapshot: &mut Snapshot) {
    for at in 0..snapshot.rules.len() {
        let table = snapshot.table_of(&snapshot.rules[at].start);
        let rule = &mut snapshot.rules[at];
        rule.table = table;
        if let (Some(table), "tiflash") = (table, rule.group.id.as_str()) {
            snapshot.tiflash_replicas.entry(table).or_insert(rule.count);
            if !rule.location_labels.is_empty() {
                let labels = || rule.location_labels.clone();
                snapshot.tiflash_labels.entry(table).or_insert_with(labels);
            }
        }
    }
}

/// `tiflash_replica` lists a partitioned table under its own ID, which no key has.
fn inherit_tiflash_replicas(snapshot: &mut Snapshot) {
    let wanted = snapshot.tiflash_replicas.iter();
    let by_name: BTreeMap<(&str, &str), u64> =
        wanted.filter_map(|(id, count)| Some((snapshot.database_and_name(*id)?, *count))).collect();
    let open = snapshot.partitions.keys().filter(|id| !snapshot.tiflash_replicas.contains_key(id));
    let inherited: Vec<_> = open
        .filter_map(|id| Some((*id, *by_name.get(&snapshot.database_and_name(*id)?)?)))
        .collect();
    snapshot.tiflash_replicas.extend(inherited);
}
