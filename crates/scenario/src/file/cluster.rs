//! The cluster of a scenario file: `max-replicas`, `cores`, `pd`, `store`, `table` and `region`.
//!
//! ```text
//! cores COUNT
//! pd MEMBER,… zone Z
//! store ID,… tikv|tiflash [zone Z] [address HOST:PORT] [heartbeat SPAN] [label KEY VALUE]…
//!     [capacity SIZE] [offline|tombstone] [stopped]
//! table [ID] DB.NAME,… [tiflash COUNT] [available] [regions COUNT] [size MIB]
//! region ID RANGE [leader STORE] [version N] [conf_ver N] [size MIB]
//!     voters PEERS [learners PEERS] [missing STORES] [destroyed PEER@STORE…]
//!     [ahead WRITES@STORE…]
//! ```
//!
//! RANGE is one of `table T rows A..B` (either end may be left out: the table's first row, its
//! end), `table T index` (what precedes the rows), `before T`, `after T`, `keys HEX..HEX`.
//! PEERS are `PEER@STORE`, or just `STORE`: then the ids count on from the peer before, and from
//! the region's id for the first, as PD hands them out when it splits a region.
//!
//! A file lists every region or none: then `layout` makes them, as many as the tables say.

use sim::sorted::{SortedMap, SortedSet};

use sim::limits::{Limit, MAX_WRITES_AHEAD};
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::store::{Engine, StoreMeta, StoreState};
use sim::{PeerId, RegionId, Setup, SetupError, StoreId, TableId};

use super::layout::{lay_out, size_at};
use super::reader::twice;
use commands::words::{self, Word, Words, number, table_name};
use commands::{ParseError, Problem};

/// What has been read of the cluster so far, and where each thing was defined.
#[derive(Default)]
pub(super) struct Cluster {
    setup: Setup,
    /// Tables that say how many regions they have, with the place of the word.
    region_counts: SortedMap<TableId, u64>,
    region_counts_at: Option<Place>,
    /// Tables that say how large each of their Regions is, in MiB.
    region_sizes: SortedMap<TableId, u64>,
    max_replicas_at: Option<Place>,
    cores_at: Option<Place>,
    raft_log_gc_count_limit_at: Option<Place>,
    stores_at: SortedMap<StoreId, Place>,
    tables_at: SortedMap<TableId, Place>,
    regions_at: SortedMap<RegionId, Place>,
    peers_at: SortedMap<PeerId, Place>,
}

/// Line and column.
type Place = (usize, usize);

fn place(word: Word<'_>) -> Place {
    (word.line, word.column)
}

/// The number on a line that a file may have once; `at` keeps where it stands.
fn once(
    at: &mut Option<Place>,
    first: Word<'_>,
    mut words: Words<'_>,
    expected: &'static str,
) -> Result<u64, ParseError> {
    if at.replace(place(first)).is_some() {
        return Err(twice(first));
    }
    let number = words.quantity(expected)?;
    words.finish()?;
    Ok(number)
}

impl Cluster {
    pub(super) fn max_replicas(
        &mut self,
        first: Word<'_>,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        self.setup.max_replicas = once(&mut self.max_replicas_at, first, words, "expect-replicas")?;
        Ok(())
    }

    /// The cores of each TiKV's machine; unless told, as few as make one connection.
    pub(super) fn cores(&mut self, first: Word<'_>, words: Words<'_>) -> Result<(), ParseError> {
        self.setup.cores = once(&mut self.cores_at, first, words, "expect-cores")?;
        Ok(())
    }

    /// After how many entries a leader cuts its log although a member lacks them.
    pub(super) fn raft_log_gc_count_limit(
        &mut self,
        first: Word<'_>,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        let at = &mut self.raft_log_gc_count_limit_at;
        self.setup.raft_log_gc_count_limit = Some(once(at, first, words, "expect-entries")?);
        Ok(())
    }

    /// Puts members of PD into a zone.
    pub(super) fn pd(&mut self, first: Word<'_>, mut words: Words<'_>) -> Result<(), ParseError> {
        let members = words.pd_members()?;
        words.keyword("zone", "pd 1 zone z1")?;
        let zone = name(&mut words, "expect-zone")?;
        for member in members {
            if self.setup.pd_zones.insert(member, zone.text.to_owned()).is_some() {
                return Err(first.error(Problem::Twice(format!("pd {member}"))));
            }
        }
        words.finish()
    }

    pub(super) fn store(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let at = words.clone().word("expect-store")?;
        let ids = words.stores()?;
        let kind = words.word("expect-engine")?;
        let engine = match kind.text {
            "tikv" => Engine::TiKv,
            "tiflash" => Engine::TiFlash,
            _ => return Err(kind.expected("expect-engine")),
        };
        let (address, labels) = (String::new(), SortedMap::new());
        let meta = StoreMeta { id: ids[0], engine, address, labels };
        let state = StoreState::Up;
        let mut store = StoreSetup { meta, state, running: true, heartbeat_phase_ms: None };
        while let Some(word) = words.next() {
            if word.text == "capacity" {
                let mib = words.size()?;
                self.setup.capacities_mib.extend(ids.iter().map(|id| (*id, mib)));
            } else {
                store_property(&mut store, word, &mut words)?;
            }
        }
        for id in ids {
            self.stores_at.insert(id, place(at));
            let mut store = store.clone();
            store.meta.id = id;
            if store.meta.address.is_empty() {
                store.meta.address = StoreMeta::usual_address(id, engine);
            }
            self.setup.stores.push(store);
        }
        limit(self.setup.stores.len(), Limit::Stores, at)?;
        Ok(())
    }

    pub(super) fn table(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let at = words.clone().word("expect-table")?;
        let has_id = at.text.bytes().all(|byte| byte.is_ascii_digit());
        let first = match (has_id, self.setup.tables.last()) {
            (true, _) => TableId(words::id(words.word("expect-table")?, at.text, "expect-table")?),
            (false, Some(table)) => next(table.id),
            (false, None) => FIRST_TABLE,
        };
        let names = words.word("expect-table")?;
        let names = names.text.split(',').map(|text| table_name(Word { text, ..names }));
        let names: Vec<String> = names.collect::<Result<_, _>>()?;
        let ids = || (first.0..).map(TableId).take(names.len());
        let (mut tiflash_replicas, mut available) = (0, false);
        while let Some(word) = words.next() {
            match word.text {
                "tiflash" => tiflash_replicas = words.quantity("expect-tiflash-replicas")?,
                "available" => available = true,
                "regions" => {
                    let count = words.quantity("expect-region-count")?;
                    self.region_counts.extend(ids().map(|id| (id, count)));
                    self.region_counts_at = Some(place(word));
                }
                "size" => {
                    let mib = words.quantity("expect-region-mib")?;
                    self.region_sizes.extend(ids().map(|id| (id, mib)));
                }
                _ => return Err(word.expected("expect-table-part")),
            }
        }
        limit(self.setup.tables.len() + names.len(), Limit::Tables, at)?;
        for (id, name) in ids().zip(names) {
            self.tables_at.insert(id, place(at));
            self.setup.tables.push(TableSetup { id, name, tiflash_replicas, available });
        }
        Ok(())
    }

    pub(super) fn region(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let at = words.clone().word("expect-region")?;
        let id = words.region()?;
        self.regions_at.insert(id, place(at));
        let (start, end) = self.range(&mut words)?;
        let size_mib = size_at(&start, &self.region_sizes);
        let epoch = RegionEpoch { version: 1, conf_ver: 1 };
        let region = Region { id, start, end, epoch, peers: Vec::new() };
        let mut setup = RegionSetup {
            region,
            leader: None,
            missing: SortedSet::new(),
            tombstones: SortedMap::new(),
            ahead: SortedMap::new(),
            size_mib,
        };
        while let Some(word) = words.next() {
            self.region_property(&mut setup, word, &mut words)?;
        }
        if setup.region.peers.is_empty() {
            return Err(words.expected("expect-voters"));
        }
        self.setup.regions.push(setup);
        limit(self.setup.regions.len(), Limit::Regions, at)?;
        Ok(())
    }

    fn range(&self, words: &mut Words<'_>) -> Result<(Key, Key), ParseError> {
        let what = "expect-range";
        let word = words.word(what)?;
        match word.text {
            "table" => {
                let table = self.known_table(words)?;
                if words.skip("index") {
                    return Ok((Key::table_prefix(table), Key::record_prefix(table)));
                }
                words.demand("rows", "expect-rows-or-index")?;
                rows(table, words)
            }
            "before" => Ok((Key::default(), Key::table_prefix(self.known_table(words)?))),
            "after" => Ok((Key::table_prefix(next(self.known_table(words)?)), Key::default())),
            "keys" => words.keys(),
            _ => Err(word.expected(what)),
        }
    }

    fn known_table(&self, words: &mut Words<'_>) -> Result<TableId, ParseError> {
        let word = words.word("expect-table")?;
        let name = table_name(word)?;
        let table = self.setup.tables.iter().find(|table| table.name == name);
        table.map(|table| table.id).ok_or_else(|| word.error(Problem::UnknownTable(name)))
    }

    fn region_property(
        &mut self,
        setup: &mut RegionSetup,
        word: Word<'_>,
        words: &mut Words<'_>,
    ) -> Result<(), ParseError> {
        let what = "expect-region-part";
        match word.text {
            "leader" => setup.leader = Some(words.store()?),
            "version" => setup.region.epoch.version = words.quantity("expect-version")?,
            "conf_ver" => setup.region.epoch.conf_ver = words.quantity("expect-conf-ver")?,
            "size" => setup.size_mib = words.quantity("expect-region-mib")?,
            "voters" => self.peers(&mut setup.region, PeerRole::Voter, words)?,
            "learners" => self.peers(&mut setup.region, PeerRole::Learner, words)?,
            "missing" => setup.missing = words.stores()?.into_iter().collect(),
            "destroyed" => {
                let word = words.word(PEER)?;
                let (id, store) = peer(word)?;
                let id = id.ok_or_else(|| word.expected("expect-destroyed"))?;
                if setup.tombstones.insert(store, id).is_some() {
                    return Err(word.error(Problem::Twice(format!("store {store}"))));
                }
            }
            "ahead" => {
                let word = words.word("expect-ahead")?;
                let (writes, store) = writes_on(word)?;
                if setup.ahead.insert(store, writes).is_some() {
                    return Err(word.error(Problem::Twice(format!("store {store}"))));
                }
            }
            _ => return Err(word.expected(what)),
        }
        Ok(())
    }

    /// One peer at least; goes on while words look like peers.
    fn peers(
        &mut self,
        region: &mut Region,
        role: PeerRole,
        words: &mut Words<'_>,
    ) -> Result<(), ParseError> {
        let mut word = words.word(PEER)?;
        loop {
            let (id, store) = peer(word)?;
            let before = region.peers.last().map_or(region.id.0, |peer| peer.id.0);
            let id = id.unwrap_or(PeerId(before.saturating_add(1)));
            self.peers_at.insert(id, place(word));
            region.peers.push(Peer { id, store, role });
            limit(region.peers.len(), Limit::Replicas, word)?;
            match words.peek() {
                Some(more) if more.text.starts_with(|c: char| c.is_ascii_digit()) => {
                    word = words.word(PEER)?;
                }
                Some(_) | None => return Ok(()),
            }
        }
    }

    /// The cluster, if it can be built; otherwise the error at the line that causes it.
    pub(super) fn finish(mut self, end: Place) -> Result<Setup, ParseError> {
        if self.max_replicas_at.is_none() {
            self.setup.max_replicas = DEFAULT_MAX_REPLICAS;
        }
        let (line, column) = self.region_counts_at.or(self.max_replicas_at).unwrap_or(end);
        let too_large = |limit| ParseError { line, column, problem: Problem::ClusterLimit(limit) };
        if self.setup.regions.is_empty() {
            lay_out(&mut self.setup, &self.region_counts, &self.region_sizes).map_err(too_large)?;
        } else if let Some((line, column)) = self.region_counts_at {
            let what = "expect-no-region-count".into();
            let problem = Problem::Expected { what, found: Some("regions".to_owned()) };
            return Err(ParseError { line, column, problem });
        }
        self.setup.check_limits().map_err(too_large)?;
        match self.setup.check() {
            Ok(()) => Ok(self.setup),
            Err(error) => {
                let (line, column) = self.place_of(&error).unwrap_or(end);
                Err(ParseError { line, column, problem: Problem::Setup(error) })
            }
        }
    }

    /// Where the thing was defined that an error is about: the later one, where it is about two.
    fn place_of(&self, error: &SetupError) -> Option<Place> {
        match error {
            SetupError::DuplicateStore(store) | SetupError::HeartbeatPhase(store) => {
                self.stores_at.get(store)
            }
            SetupError::DuplicateAddress(a, b) => self.stores_at.get(a).max(self.stores_at.get(b)),
            SetupError::DuplicatePeer(peer) => self.peers_at.get(peer),
            SetupError::DuplicateTable(table) => self.tables_at.get(table),
            SetupError::Overlap(a, b) => self.regions_at.get(a).max(self.regions_at.get(b)),
            SetupError::DuplicateRegion(region)
            | SetupError::EmptyRange(region)
            | SetupError::NoVoter(region)
            | SetupError::TwoPeersOnStore(region, _)
            | SetupError::VoterOnTiFlash(region, _)
            | SetupError::LeaderCannotLead(region, _) => self.regions_at.get(region),
            SetupError::NoTikvStore => None,
            SetupError::NoReplicas => self.max_replicas_at.as_ref(),
        }
        .copied()
    }
}

/// The id of the first table that has none: below it TiDB has tables of its own.
const FIRST_TABLE: TableId = TableId(101);

/// PD's default.
const DEFAULT_MAX_REPLICAS: u64 = 3;

/// The longest name, in characters.
const LONGEST_NAME: usize = 120;

/// A name that people gave to something.
fn name<'a>(words: &mut Words<'a>, what: &'static str) -> Result<Word<'a>, ParseError> {
    let word = words.word(what)?;
    match word.text.chars().nth(LONGEST_NAME) {
        Some(_) => {
            let problem = Problem::Limit { what: "limit-name", most: LONGEST_NAME };
            Err(word.error(problem))
        }
        None => Ok(word),
    }
}

fn limit(count: usize, limit: Limit, at: Word<'_>) -> Result<(), ParseError> {
    limit.check(count as u64).map_err(|limit| at.error(Problem::ClusterLimit(limit)))
}

fn store_property(
    store: &mut StoreSetup,
    word: Word<'_>,
    words: &mut Words<'_>,
) -> Result<(), ParseError> {
    let what = "expect-store-parts";
    match word.text {
        "zone" => {
            let zone = name(words, "expect-zone")?;
            store.meta.labels.insert("zone".to_owned(), zone.text.to_owned());
        }
        "label" => {
            let key = name(words, "expect-label-pair")?;
            let value = name(words, "expect-label-value")?;
            store.meta.labels.insert(key.text.to_owned(), value.text.to_owned());
        }
        "address" => {
            name(words, "expect-file-address")?.text.clone_into(&mut store.meta.address);
        }
        "heartbeat" => store.heartbeat_phase_ms = Some(words.span()?),
        "offline" => store.state = StoreState::Offline,
        "tombstone" => store.state = StoreState::Tombstone,
        "stopped" => store.running = false,
        _ => return Err(word.expected(what)),
    }
    Ok(())
}

const PEER: &str = "expect-file-peer";

/// `52974@1` or `1`.
fn peer(word: Word<'_>) -> Result<(Option<PeerId>, StoreId), ParseError> {
    match word.text.split_once('@') {
        Some((id, store)) => {
            let peer = PeerId(words::id(word, id, PEER)?);
            Ok((Some(peer), StoreId(words::id(word, store, PEER)?)))
        }
        None => Ok((None, StoreId(words::id(word, word.text, PEER)?))),
    }
}

/// `2@503`.
fn writes_on(word: Word<'_>) -> Result<(u64, StoreId), ParseError> {
    let what = "expect-ahead";
    let (writes, store) = word.text.split_once('@').ok_or_else(|| word.expected(what))?;
    let writes = number(word, writes, what)?;
    if MAX_WRITES_AHEAD < writes {
        let problem = Problem::Limit { what: "limit-writes", most: MAX_WRITES_AHEAD as usize };
        return Err(word.error(problem));
    }
    Ok((writes, StoreId(words::id(word, store, what)?)))
}

fn next(table: TableId) -> TableId {
    TableId(table.0.saturating_add(1))
}

/// `A..B` in row numbers; an end left out is the table's own.
fn rows(table: TableId, words: &mut Words<'_>) -> Result<(Key, Key), ParseError> {
    let what = "expect-rows";
    let word = words.word(what)?;
    let Some((from, to)) = word.text.split_once("..") else {
        return Err(word.expected(what));
    };
    let start = match from {
        "" => Key::record_prefix(table),
        row => Key::record(table, number(word, row, what)?),
    };
    let end = match to {
        "" => Key::table_prefix(next(table)),
        row => Key::record(table, number(word, row, what)?),
    };
    Ok((start, end))
}
