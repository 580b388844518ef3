//! From what an operator has at hand to a [`Snapshot`]: kinds are recognised by content.
//!
//! [`Reader::read`] goes through a text once. `source` gives it a buffer at a time, `line` tells
//! what a line is, `json` and `table` take apart what has a structure, `pd` and `tikv_ctl` know the
//! fields, and `stores` and `regions` decide what is left of several descriptions.

mod file;
mod json;
mod line;
mod pd;
mod regions;
mod source;
mod stores;
mod table;
mod tikv_ctl;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead};

use sim::StoreId;
use sim::placement::{Rule, RuleGroup};
use sim::region::{PeerRole, Region};
use sim::store::{Engine, StoreStatus};

use crate::{Problem, Snapshot, Store};
pub use line::Kind;
use regions::{Contradictions, Detail, Found};
use stores::FoundStores;
use tikv_ctl::Dump;

/// Reads files and pastes, in any order, and puts together what they say of one cluster.
#[derive(Default)]
pub struct Reader {
    /// What needs no further thought.
    snapshot: Snapshot,
    /// In the order in which they were read, older versions of the same Region too.
    regions: Vec<Found>,
    stores: FoundStores,
    /// By their groups' ids and their own.
    rules: BTreeMap<(String, String), Rule>,
    rule_groups: BTreeMap<String, RuleGroup>,
    /// With the names of their files.
    dumps: Vec<(String, Dump)>,
    /// The names of all files, in the order in which they were read.
    files: Vec<String>,
    /// The files in which nothing could be used.
    not_used: BTreeMap<Kind, Vec<String>>,
}

/// By so many Regions the number of a store may differ, however few it has.
const FEW_REGIONS: u64 = 5;

impl Reader {
    /// Reads a file or paste to its end. Problems name it by `name`.
    ///
    /// # Errors
    /// If `input` cannot be read to its end; what came before has been read.
    pub fn read(&mut self, name: &str, mut input: impl BufRead) -> io::Result<()> {
        self.files.push(name.to_owned());
        file::read(self, name, &mut input)
    }

    /// In how many files nothing could be used so far.
    pub fn count_not_used(&self) -> usize {
        self.not_used.values().map(Vec::len).sum()
    }

    /// What was understood, and what is missing.
    pub fn finish(mut self) -> Snapshot {
        self.finish_regions();
        let has_tombstones = self.stores.has_tombstones();
        std::mem::take(&mut self.stores).finish(&mut self.snapshot);
        self.finish_logs();
        let Reader { mut snapshot, rules, rule_groups, not_used, .. } = self;
        snapshot.rules = rules.into_values().collect();
        for rule in &mut snapshot.rules {
            if let Some(group) = rule_groups.get(&rule.group.id) {
                rule.group = group.clone();
            }
            if let (Some(table), "tiflash") = (rule.table, rule.group.id.as_str()) {
                snapshot.tiflash_replicas.entry(table).or_insert(rule.count);
            }
        }
        inherit_tiflash_replicas(&mut snapshot);
        let problems = missing(&snapshot, has_tombstones);
        snapshot.problems.extend(problems);
        let not_used = not_used.into_iter().map(|(kind, files)| Problem::NotUsed { kind, files });
        snapshot.problems.extend(not_used);
        snapshot.problems.sort();
        snapshot
    }

    fn finish_regions(&mut self) {
        let (snapshot, found) = (&mut self.snapshot, &mut self.regions);
        let Contradictions { regions: differing, changed } = regions::keep_newest(found);
        let mut unplaced: Vec<Found> =
            found.extract_if(.., |found| found.detail < Detail::Range).collect();
        let outdated = regions::without_overlaps(found);
        let without_roles = unplaced.iter().filter(|found| found.detail == Detail::Stores).count();
        snapshot.without_range = unplaced.len();
        found.append(&mut unplaced);

        let (mut leaders, mut down) = (Vec::new(), Vec::new());
        let (mut pending, mut witnesses) = (Vec::new(), Vec::new());
        for mut found in std::mem::take(found) {
            if found.detail == Detail::Stores {
                learn_roles(&mut found.region, &self.stores.by_id);
            }
            leaders.extend(found.leader.map(|leader| (found.region.id, leader)));
            down.extend(found.down);
            pending.extend(found.pending);
            witnesses.extend(found.witnesses);
            snapshot.regions.push(found.region);
        }
        // What is in order is quick to put into a map or set.
        leaders.sort_unstable();
        down.sort_unstable();
        pending.sort_unstable();
        witnesses.sort_unstable();
        snapshot.leaders = leaders.into_iter().collect();
        snapshot.down_peers = down.into_iter().collect();
        snapshot.pending_peers = pending.into_iter().collect();
        snapshot.witnesses = witnesses.into_iter().collect();

        if !differing.is_empty() {
            snapshot.problems.push(Problem::RegionsDiffer { regions: differing });
        }
        if let Some((files, regions)) = changed.into_iter().max_by_key(|(_, regions)| *regions) {
            let files = files.map(|file| self.files[file as usize].clone());
            snapshot.problems.push(Problem::TwoMoments { files, regions });
        }
        if !outdated.is_empty() {
            snapshot.problems.push(Problem::Outdated { regions: outdated });
        }
        if 0 < without_roles {
            snapshot.problems.push(Problem::NoRoles { count: without_roles });
        }
        if 0 < snapshot.without_range {
            snapshot.problems.push(Problem::NoRanges { count: snapshot.without_range });
        }
    }

    fn finish_logs(&mut self) {
        for (file, dump) in std::mem::take(&mut self.dumps) {
            match dump.store(&file) {
                Some(store) => {
                    let logs = dump.logs.into_iter().map(|(region, log)| ((region, store), log));
                    self.snapshot.logs.extend(logs);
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

/// Where only the stores of the members are known, those on TiFlash are learners.
fn learn_roles(region: &mut Region, stores: &BTreeMap<StoreId, Store>) {
    for peer in &mut region.peers {
        if stores.get(&peer.store).is_some_and(|store| store.meta.engine == Engine::TiFlash) {
            peer.role = PeerRole::Learner;
        }
    }
}

/// `tiflash_replica` lists a partitioned table under its own ID, which no key has.
fn inherit_tiflash_replicas(snapshot: &mut Snapshot) {
    let wanted = snapshot.tiflash_replicas.iter();
    let by_name: BTreeMap<&str, u64> =
        wanted.filter_map(|(id, count)| Some((snapshot.whole_table(*id)?, *count))).collect();
    let open = snapshot.partitions.keys().filter(|id| !snapshot.tiflash_replicas.contains_key(id));
    let inherited: Vec<_> =
        open.filter_map(|id| Some((*id, *by_name.get(snapshot.whole_table(*id)?)?))).collect();
    snapshot.tiflash_replicas.extend(inherited);
}

/// Stores with log positions for only some of their peers. A down or pending peer may have no log.
fn short_dumps(snapshot: &Snapshot) -> impl Iterator<Item = Problem> {
    let mut counts: BTreeMap<StoreId, (usize, usize)> = BTreeMap::new();
    for (_, store) in snapshot.logs.keys() {
        counts.entry(*store).or_default().0 += 1;
    }
    for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
        if let Some((_, count)) = counts.get_mut(&peer.store)
            && !snapshot.down_peers.contains(&peer.id)
            && !snapshot.pending_peers.contains(&peer.id)
        {
            *count += 1;
        }
    }
    let short = counts.into_iter().filter(|(_, (read, count))| read < count);
    short.map(|(store, (read, count))| Problem::ShortDump { store, read, count })
}

/// What the whole does not say.
fn missing(snapshot: &Snapshot, has_tombstones: bool) -> Vec<Problem> {
    let mut problems = Vec::new();
    if snapshot.stores.is_empty() {
        problems.push(Problem::NoStores);
    }
    if snapshot.regions.is_empty() {
        problems.push(Problem::NoRegions);
    }
    let with_ranges = snapshot.with_ranges();
    let gaps = regions::gaps(with_ranges);
    if 0 < gaps {
        problems.push(Problem::Gaps { count: gaps });
    }
    // TiDB's API v2 puts `x` and the keyspace's id, three bytes, before each key. PD 8.x has
    // Regions that begin at such an id without any table.
    let is_in_keyspace =
        |region: &&Region| matches!(region.start.bytes(), [b'x', _, _, _, b't', ..]);
    let keyspaces = with_ranges.iter().filter(is_in_keyspace).count();
    if 0 < keyspaces {
        problems.push(Problem::Keyspaces { count: keyspaces });
    }
    let without_state = snapshot.stores.values().filter(|store| store.status.is_none());
    let stores: Vec<StoreId> = without_state.map(|store| store.meta.id).collect();
    if !stores.is_empty() {
        problems.push(Problem::UnknownStates { stores });
    }
    let members = snapshot.regions.iter().flat_map(|region| &region.peers);
    let unknown = members.filter(|peer| !snapshot.stores.contains_key(&peer.store));
    let unknown: BTreeSet<StoreId> = unknown.map(|peer| peer.store).collect();
    if !snapshot.stores.is_empty() && !unknown.is_empty() {
        let stores = unknown.into_iter().collect();
        problems.push(match has_tombstones {
            true => Problem::ErasedStores { stores },
            false => Problem::UnknownStores { stores },
        });
    }
    problems.extend(short_dumps(snapshot));
    problems.extend(contradictions(snapshot, 0 < gaps));
    problems
}

/// Where stores and Regions are of different clusters or moments: nobody can say who is alive.
fn contradictions(snapshot: &Snapshot, has_gaps: bool) -> impl Iterator<Item = Problem> {
    let up = snapshot.stores.values().filter(|store| store.status == Some(StoreStatus::Up));
    // Each with its peers, and how many of them are down. The stores stand by their IDs.
    let mut counts: Vec<(&Store, u64, u64)> = up.map(|store| (store, 0, 0)).collect();
    for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
        if let Ok(at) = counts.binary_search_by_key(&peer.store, |(store, ..)| store.meta.id) {
            counts[at].1 += 1;
            counts[at].2 += u64::from(snapshot.down_peers.contains(&peer.id));
        }
    }
    // Those of a Region without a leader are reported by nobody.
    let is_down = |&(_, peers, down): &(&Store, u64, u64)| 1 < down && peers <= 10 * down;
    // Regions split, merge and move while two files are saved.
    let is_whole = !has_gaps && !snapshot.regions.is_empty() && snapshot.without_range == 0;
    let is_other = |&(store, peers, _): &(&Store, u64, u64)| {
        is_whole
            && store.region_count.is_some_and(|said| {
                FEW_REGIONS < said.abs_diff(peers) && said.max(peers) < 5 * said.abs_diff(peers)
            })
    };
    let those = |is_meant: &dyn Fn(&(&Store, u64, u64)) -> bool| {
        let stores = counts.iter().filter(|one| is_meant(one)).map(|(store, ..)| store.meta.id);
        Some(stores.collect::<Vec<StoreId>>()).filter(|stores| !stores.is_empty())
    };
    let down = those(&is_down).map(|stores| Problem::ReportedDown { stores });
    let other = those(&is_other).map(|stores| Problem::OtherCounts { stores });
    [down, other].into_iter().flatten()
}
