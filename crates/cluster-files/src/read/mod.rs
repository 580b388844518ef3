//! Reads an operator's files and pastes into a [`Snapshot`]. Each is recognised by its content.
//!
//! From the bottom up:
//!
//! 1. `syntax` turns bytes into lines, JSON values and tables.
//! 2. `origin` tracks the command that printed them.
//! 3. `pd_ctl`, `tikv_ctl`, `tiup` and `logs` know the fields of each program.
//! 4. `merge` combines what several files say of one store or Region, and compares the files.
//! 5. `file` makes one pass over a file, and adds each answer to what has been read.
//!
//! Start at [`Reader::read`], which calls `file`. [`Reader::finish`] calls `merge`.

mod syntax;
mod origin;
mod parsed_region;
mod pd_answer;
mod tool_errors;
mod pd_ctl;
mod tikv_ctl;
mod tiup;
mod logs;
mod merge;
mod file;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead};

use cluster_snapshot::keys::keyspace_and_table;
use cluster_snapshot::planned_nodes::PlannedNodes;
use sim::region::{PeerRole, Region};
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use crate::problem::ContentKind;
use crate::{PartialList, Problem, RecoveryStage, Snapshot, Store};
use file::archive;
use file::tidb_rows::ParsedTableName;
use logs::log_sources::SourceLog;
use logs::{log_merge, log_rotation};
use merge::pd_members::PdMemberMerger;
use merge::regions::Contradictions;
use merge::stores::StoreMerger;
use merge::{cross_checks, cut_peers, new_leader, partial_lists, regions};
use parsed_region::{ParsedRegion, RegionDetailLevel, RegionRange};
pub use pd_answer::PdAnswer;
use pd_ctl::rules::RuleMerger;
pub(crate) use pd_ctl::settings::ParsedSettings;
use pd_ctl::settings::SettingsMerger;
pub use syntax::encoding::{decode, decode_ascii, decode_beginning};
use tikv_ctl::RaftLogDump;

/// Reads files and pastes, in any order, and merges them into a snapshot of one cluster.
#[derive(Default)]
pub struct Reader {
    /// The result. Until `finish`, it has only the facts that need no merging.
    snapshot: Snapshot,
    /// Every description of a Region in the order of reading, including older epochs.
    regions: Vec<ParsedRegion>,
    /// From `tikv_region_status`.
    ranges: BTreeMap<RegionId, RegionRange>,
    stores: StoreMerger,
    pd_members: PdMemberMerger,
    rules: RuleMerger,
    settings: SettingsMerger,
    /// The lists that some file has below a filter.
    filtered_lists: BTreeSet<PartialList>,
    logs: Vec<SourceLog>,
    /// The memory that the copies of those logs take.
    log_copy_bytes: usize,
    table_names: BTreeMap<TableId, ParsedTableName>,
    /// The stages of an unsafe recovery, file by file.
    recoveries: Vec<Vec<RecoveryStage>>,
    /// The Raft log positions that tikv-ctl printed, each with the name of its file.
    dumps: Vec<(String, RaftLogDump)>,
    /// The names of all files, in the order in which they were read.
    file_names: Vec<String>,
    /// The reports that PD was still waiting for in an earlier sample.
    earlier_sample: Option<new_leader::EarlierSample>,
    pd_answers: BTreeSet<PdAnswer>,
    /// The number of files that had usable content.
    used_files: usize,
    /// The names of the files without usable content, by the kind of content that they have.
    unused_files: BTreeMap<ContentKind, Vec<String>>,
}

impl Reader {
    /// Reads a file, an archive or a paste to its end. Problems name it by `name`.
    ///
    /// # Errors
    /// If `input` cannot be read to its end; what came before has been read.
    pub fn read(&mut self, name: &str, mut input: impl BufRead) -> io::Result<()> {
        archive::read(self, &to_printable(name), &mut input)
    }

    /// Makes this the reader of a later sample (export) of the same cluster. A new PD leader needs
    /// time to hear from every store and Region. One that has not reported in `earlier` either has
    /// had that time, so this reader takes it for silent.
    pub fn follow(&mut self, earlier: &Snapshot) {
        self.earlier_sample = new_leader::EarlierSample::from_snapshot(earlier);
    }

    /// A new reader that [follows](Reader::follow) an `earlier` sample.
    pub fn for_later_sample(earlier: &Snapshot) -> Reader {
        let mut reader = Reader::default();
        reader.follow(earlier);
        reader
    }

    /// The kinds of PD's answers that were read since the last call.
    pub fn take_pd_answers(&mut self) -> BTreeSet<PdAnswer> {
        std::mem::take(&mut self.pd_answers)
    }

    /// The number of files so far that had usable content, or damage that the snapshot names.
    pub fn used_file_count(&self) -> usize {
        self.used_files + self.snapshot.topology_files.files.len()
    }

    /// Whether one of the files so far is a topology.
    pub fn has_topology(&self) -> bool {
        !self.snapshot.topology_files.files.is_empty()
    }

    /// Merges everything that was read into a snapshot, whose `problems` say what is missing.
    pub fn finish(mut self) -> Snapshot {
        // Stores and Regions depend on each other. Merging Regions needs the stores' engines and
        // states, so the stores are merged first, and completed once the Regions are known.
        self.stores.merge(&mut self.snapshot);
        let regions_from_rows = self.finish_regions();
        self.stores.finish(&mut self.snapshot);
        std::mem::take(&mut self.pd_members).finish(&mut self.snapshot);
        self.stores.add_unmatched_tiup_nodes(&mut self.snapshot);
        self.add_log_positions();

        let Reader { mut snapshot, recoveries, .. } = self;
        snapshot.topology_files.are_only_input = self.used_files == 0
            && snapshot.problems.is_empty()
            && !snapshot.topology_files.files.is_empty();
        // Keep a masked file's planned nodes: a topology's hosts would not match its placeholders.
        if snapshot.planned_nodes.is_empty()
            && let Some(topology) = snapshot.topology_files.topology()
        {
            snapshot.planned_nodes = PlannedNodes::from_topology(topology);
        }
        self.rules.finish(&mut snapshot);
        self.settings.finish(&mut snapshot);
        snapshot.recovery = join_recovery_stages(recoveries);
        partial_lists::add_filtered(&mut snapshot, self.filtered_lists);
        let logs = log_rotation::join_pieces(self.logs, &mut snapshot.problems);
        log_merge::add_logs(&mut snapshot, &logs);

        // Tables are known from SQL results, from the Regions' keys, and from placement rules.
        add_table_names(&mut snapshot, self.table_names);
        find_keyspaces(&mut snapshot);
        add_tiflash_replicas_from_rules(&mut snapshot);
        inherit_tiflash_replicas(&mut snapshot);

        // Last, report what is doubtful, missing or unused.
        let new_leader_problems =
            new_leader::discard_doubtful_states(&mut snapshot, self.earlier_sample.as_ref());
        snapshot.problems.extend(new_leader_problems);
        if !regions_from_rows.is_empty() {
            snapshot.problems.extend(cross_checks::check_peer_rows(&snapshot));
            cut_peers::drop_short_regions(&mut snapshot, &regions_from_rows);
        }
        snapshot.problems.extend(cross_checks::find_problems(&snapshot));
        if snapshot.rangeless_region_count > 0 {
            snapshot.problems.push(Problem::NoRanges { count: snapshot.rangeless_region_count });
        }
        for (kind, mut files) in self.unused_files {
            files.sort();
            snapshot.problems.push(Problem::NotUsed { kind, files });
        }
        snapshot.problems.sort();
        snapshot.problems.dedup();
        snapshot
    }

    /// Merges the descriptions of Regions into the snapshot, and reports what they lack. Returns
    /// the Regions whose peers are known only from the rows of an SQL result.
    fn finish_regions(&mut self) -> BTreeSet<RegionId> {
        let snapshot = &mut self.snapshot;

        // Reduce the descriptions to one for each Region.
        let mut parsed = std::mem::take(&mut self.regions);
        regions::join_ranges(&mut parsed, &std::mem::take(&mut self.ranges));
        // After a recovery, a store may keep a Region that can never elect a leader.
        let is_finished =
            |stage: &RecoveryStage| stage.info.eq_ignore_ascii_case("unsafe recovery finished");
        if !self.dumps.is_empty() && self.recoveries.iter().flatten().any(is_finished) {
            regions::drop_unlisted(&mut parsed);
        }
        let contradictions = regions::keep_newest(&mut parsed, &snapshot.silent_stores());

        // Regions without a key range cannot be checked for overlaps, and go to the end.
        let mut without_range: Vec<ParsedRegion> =
            parsed.extract_if(.., |region| region.detail < RegionDetailLevel::Range).collect();
        let outdated = regions::remove_overlaps(&mut parsed);
        snapshot.rangeless_region_count = without_range.len();
        parsed.append(&mut without_range);

        let without_roles = parsed.iter().filter(|region| !region.has_roles).count();
        let without_status = parsed.iter().filter(|region| !region.has_peer_status).count();
        let from_rows = parsed.iter().filter(|parsed| parsed.is_from_rows);
        let regions_from_rows = from_rows.map(|parsed| parsed.region.id).collect();
        add_regions(snapshot, parsed);

        let problems = contradiction_problems(contradictions, outdated, &self.file_names);
        snapshot.problems.extend(problems);

        // Report the details that no file gives.
        if without_roles > 0 {
            snapshot.problems.push(Problem::NoRoles { count: without_roles });
        }
        if without_status > 0 {
            snapshot.problems.push(Problem::NoPeerStatus { count: without_status });
        }
        regions_from_rows
    }

    /// Adds the Raft log positions that tikv-ctl printed. Its output does not say on which store it
    /// ran, so a file whose store cannot be inferred becomes a problem instead.
    fn add_log_positions(&mut self) {
        for (file, dump) in std::mem::take(&mut self.dumps) {
            match dump.identify_store(&file) {
                Some(store) => {
                    for (region, position) in dump.logs {
                        insert_max(&mut self.snapshot.log_positions, (region, store), position);
                    }
                }
                None => {
                    let stores = dump.candidate_stores.into_iter().collect();
                    self.snapshot.problems.push(Problem::WhichStore { file, stores });
                }
            }
        }
    }
}

/// The problems that report where the files contradict each other about Regions. `outdated` are the
/// Regions that were dropped because they overlap one with a newer epoch.
fn contradiction_problems(
    contradictions: Contradictions,
    outdated: Vec<RegionId>,
    file_names: &[String],
) -> Vec<Problem> {
    let Contradictions { differing, changed } = contradictions;
    let mut problems = Vec::new();
    if !differing.is_empty() {
        problems.push(Problem::RegionsDiffer { regions: differing });
    }

    // Regions change between two files that were saved at different moments. Only the pair of
    // files with the most changed Regions is reported.
    let names = |indexes: [u32; 2]| indexes.map(|index| file_names[index as usize].clone());
    let changed = changed.into_iter().map(|(files, count)| (count, names(files)));
    if let Some((regions, files)) = changed.max() {
        problems.push(Problem::TwoMoments { files, regions });
    }

    if !outdated.is_empty() {
        problems.push(Problem::Outdated { regions: outdated });
    }
    problems
}

/// Joins the unsafe recovery stages of all files, without duplicate files. The file with the latest
/// stage comes last, whatever the order in which the files were read.
fn join_recovery_stages(mut stages_by_file: Vec<Vec<RecoveryStage>>) -> Vec<RecoveryStage> {
    let latest_time =
        |stages: &[RecoveryStage]| stages.iter().map(|stage| stage.time.clone()).max();
    stages_by_file.sort_by_cached_key(|stages| (latest_time(stages), stages.len(), stages.clone()));
    stages_by_file.dedup();
    stages_by_file.concat()
}

/// Moves the merged Regions into the snapshot, which keeps their leaders and the status of their
/// peers in maps and sets of its own.
fn add_regions(snapshot: &mut Snapshot, mut parsed_regions: Vec<ParsedRegion>) {
    for parsed in parsed_regions.iter_mut().filter(|parsed| !parsed.has_roles) {
        mark_tiflash_learners(&mut parsed.region, &snapshot.stores);
    }
    snapshot.regions = regions::compact_copies(&parsed_regions);

    let mut unreported = Vec::new();
    let mut sizes = Vec::new();
    let mut leaders = Vec::new();
    let mut down = Vec::new();
    let mut pending = Vec::new();
    let mut witnesses = Vec::new();
    for parsed in parsed_regions {
        if parsed.is_unreported {
            unreported.push(parsed.region.id);
        } else if let Some(mib) = parsed.size_mib {
            sizes.push((parsed.region.id, u64::from(mib)));
        }
        if let Some(leader) = parsed.leader {
            leaders.push((parsed.region.id, leader));
        }
        down.extend(parsed.down);
        pending.extend(parsed.pending);
        witnesses.extend(parsed.witnesses);
    }

    // A sorted map or set is built fastest from sorted input.
    unreported.sort_unstable();
    sizes.sort_unstable();
    leaders.sort_unstable();
    down.sort_unstable();
    pending.sort_unstable();
    witnesses.sort_unstable();
    snapshot.unreported_regions = unreported.into_iter().collect();
    snapshot.region_sizes_mib = sizes.into_iter().collect();
    snapshot.leaders = leaders.into_iter().collect();
    snapshot.down_peers = down.iter().map(|(peer, _)| *peer).collect();
    snapshot.down_seconds =
        down.into_iter().filter_map(|(peer, seconds)| Some((peer, seconds?))).collect();
    snapshot.pending_peers = pending.into_iter().collect();
    snapshot.witnesses = witnesses.into_iter().collect();
}

/// Whether a character steers a terminal or a viewer instead of being shown: a control character,
/// one of Unicode's `Bidi_Control`, which can reverse the rest of a line, or the separator of lines
/// or paragraphs.
pub fn is_unprintable(c: char) -> bool {
    let is_direction_mark = matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}');
    let is_embedding_or_isolate = matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let is_separator = matches!(c, '\u{2028}' | '\u{2029}');
    c.is_control() || is_direction_mark || is_embedding_or_isolate || is_separator
}

/// Makes other people's text safe to print, by replacing each [unprintable](is_unprintable)
/// character.
pub fn to_printable(text: &str) -> String {
    text.replace(is_unprintable, "\u{FFFD}")
}

/// Inserts `value` unless the key has a greater one, so that the order of files does not matter.
fn insert_max<K: Ord, V: Ord>(map: &mut BTreeMap<K, V>, key: K, value: V) {
    if map.get(&key).is_none_or(|known| *known < value) {
        map.insert(key, value);
    }
}

/// Makes the peers on TiFlash stores learners. For Regions that were given without roles.
fn mark_tiflash_learners(region: &mut Region, stores: &BTreeMap<StoreId, Store>) {
    for peer in &mut region.peers {
        if stores.get(&peer.store).is_some_and(|store| store.meta.engine == Engine::TiFlash) {
            peer.role = PeerRole::Learner;
        }
    }
}

/// Names each table `database.table`, and each partition `database.table partition`.
fn add_table_names(snapshot: &mut Snapshot, names: BTreeMap<TableId, ParsedTableName>) {
    for (id, ParsedTableName { partition, database, table, .. }) in names {
        let suffix = partition.as_ref().map(|name| format!(" {name}")).unwrap_or_default();
        snapshot.table_names.insert(id, format!("{database}.{table}{suffix}"));
        if let Some(partition) = partition {
            snapshot.partitions.insert(id, partition);
        }
        // A full name is normally split at its first dot. That fails if the database's name has a
        // dot itself, so such a name is stored separately.
        if database.contains('.') {
            snapshot.dotted_databases.insert(id, database);
        }
    }
}

/// Records in the snapshot whether its tables are in keyspaces (the key prefixes that separate
/// tenants). Only keyspaces with tables count: PD 8.x also has Regions at the bounds of empty ones.
fn find_keyspaces(snapshot: &mut Snapshot) {
    let start_keys = || snapshot.regions_with_ranges().iter().map(|region| &region.start);
    let keyspaces: Vec<u32> =
        start_keys().filter_map(keyspace_and_table).map(|(keyspace, _)| keyspace).collect();
    let (Some(first), Some(last)) = (keyspaces.first(), keyspaces.last()) else { return };

    // The keys are sorted, so equal first and last keyspaces mean that there is only one.
    // `Key::table` recognises the keys of tables outside any keyspace.
    let are_all_in_one_keyspace = first == last && start_keys().all(|key| key.table().is_none());
    snapshot.has_keyspaces = true;
    if are_all_in_one_keyspace {
        snapshot.keyspace = Some(*first);
    } else {
        snapshot.problems.push(Problem::Keyspaces { count: keyspaces.len() });
        name_tables_by_keyspace(snapshot);
    }
}

/// Names each table in a keyspace by its IDs, as in `keyspace 1 / table 100`. Table IDs repeat
/// across keyspaces, so the names from SQL cannot be used. `has_keyspaces` must be set already,
/// because `keyspace_of` depends on it.
fn name_tables_by_keyspace(snapshot: &mut Snapshot) {
    let regions = snapshot.regions_with_ranges().iter();
    let ids: BTreeSet<TableId> =
        regions.filter_map(|region| snapshot.table_of(&region.start)).collect();
    for id in ids {
        if let (Some(keyspace), table) = snapshot.keyspace_of(id) {
            snapshot.table_names.insert(id, format!("keyspace {keyspace} / table {table}"));
        }
    }
}

/// Sets the table of each placement rule. A rule of the group `tiflash` also gives its table's
/// replica count and location labels, unless `information_schema.tiflash_replica` did.
fn add_tiflash_replicas_from_rules(snapshot: &mut Snapshot) {
    for index in 0..snapshot.rules.len() {
        let table = snapshot.table_of(&snapshot.rules[index].start);
        let rule = &mut snapshot.rules[index];
        rule.table = table;
        if let (Some(table), "tiflash") = (table, rule.group.id.as_str()) {
            snapshot.tiflash_replicas.entry(table).or_insert_with(|| {
                snapshot.tiflash_tables_from_rules.insert(table);
                rule.count
            });
            if !rule.location_labels.is_empty() {
                let labels = || rule.location_labels.clone();
                snapshot.tiflash_labels.entry(table).or_insert_with(labels);
            }
        }
    }
}

/// Gives each partition the TiFlash replica count of its table. `tiflash_replica` lists a
/// partitioned table under the table's ID, but keys have the IDs of the partitions.
fn inherit_tiflash_replicas(snapshot: &mut Snapshot) {
    let counts = &snapshot.tiflash_replicas;
    let counts_by_name: BTreeMap<(&str, &str), u64> = counts
        .iter()
        .filter_map(|(id, count)| Some((snapshot.database_and_name(*id)?, *count)))
        .collect();

    let mut inherited = Vec::new();
    for partition in snapshot.partitions.keys().filter(|id| !counts.contains_key(id)) {
        if let Some(table_name) = snapshot.database_and_name(*partition)
            && let Some(count) = counts_by_name.get(&table_name)
        {
            inherited.push((*partition, *count));
        }
    }
    snapshot.tiflash_replicas.extend(inherited);
}
