//! Parses the lines of a scenario file that define the initial cluster into a [`Setup`].
//!
//! ```text
//! cores COUNT
//! location-labels KEY,…
//! names hosts
//! pd-members COUNT
//! pd MEMBER,… [zone Z] [label KEY VALUE]… [address HOST:PORT] [name NAME]
//! store ID,… tikv|tiflash [zone Z] [address HOST:PORT] [heartbeat SPAN] [label KEY VALUE]…
//!     [capacity SIZE] [offline|tombstone] [stopped]
//! table [ID] DB.NAME,… [tiflash COUNT] [available] [regions COUNT] [size MIB]
//! sample
//! region ID RANGE [leader STORE] [version N] [conf_ver N] [size MIB]
//!     voters PEERS [learners PEERS] [missing STORES] [destroyed PEER@STORE…]
//!     [ahead WRITES@STORE…]
//! ```
//!
//! RANGE is one of `table T rows A..B` (either end may be left out: the table's first row, its
//! end), `table T index` (what precedes the rows), `before T`, `after T`, `keys HEX..HEX`.
//! PEERS are `PEER@STORE`, or just `STORE`: then the ID is one more than the previous peer's, or
//! than the Region's for the first peer, as PD allocates IDs when a Region splits.
//!
//! A file lists all Regions or none. If it lists none, `layout` generates them from the tables.
//!
//! The parse functions take a line's first word as `keyword`, and the rest as `words`. Strings such
//! as `"expect-zone"` are the text keys of error messages. A field named `…_at` holds the position
//! in the file at which an item was defined, for errors that are found later.

use sim::sorted::SortedMap;

use sim::limits::{Limit, MAX_PD_MEMBERS, MAX_WRITES_AHEAD};
use sim::location::{Labels, is_label_key};
use sim::placement::DEFAULT_MAX_REPLICAS;
use sim::region::{Key, Peer, PeerRole, Region};
use sim::setup::{PdPlace, RegionSetup, StoreSetup, TableSetup};
use sim::store::{Engine, StoreMeta, StoreState};
use sim::{PeerId, RegionId, Setup, SetupError, StoreId, TableId};

use super::layout::{INITIAL_EPOCH, generate_regions, healthy_region, region_size_mib};
use super::names::MEMBER_NAME;
use super::reader::duplicate_error;
use commands::words::{self, Word, Words, number, table_name};
use commands::{NodeNames, ParseError, Problem};

/// The setup parsed so far. The `…_at` fields remember where each item was defined, for errors.
#[derive(Default)]
pub(super) struct SetupParser {
    setup: Setup,
    /// The `regions COUNT` of each table that has one.
    region_counts: SortedMap<TableId, u64>,
    region_counts_at: Option<Position>,
    /// The size of each Region in MiB, for the tables that have `size MIB`.
    region_sizes: SortedMap<TableId, u64>,
    max_replicas_at: Option<Position>,
    cores_at: Option<Position>,
    raft_log_gc_count_limit_at: Option<Position>,
    stores_at: SortedMap<StoreId, Position>,
    tables_at: SortedMap<TableId, Position>,
    regions_at: SortedMap<RegionId, Position>,
    peers_at: SortedMap<PeerId, Position>,
}

/// A line and a column in the file.
type Position = (usize, usize);

fn position_of(word: Word<'_>) -> Position {
    (word.line, word.column)
}

/// Parses the number of a setting that may appear only once, and records the position of its
/// `keyword` in `defined_at`. `expected` is the text key of the error for an invalid number.
fn parse_single_setting(
    defined_at: &mut Option<Position>,
    keyword: Word<'_>,
    mut words: Words<'_>,
    expected: &'static str,
) -> Result<u64, ParseError> {
    if defined_at.replace(position_of(keyword)).is_some() {
        return Err(duplicate_error(keyword));
    }
    let number = words.quantity(expected)?;
    words.expect_end()?;
    Ok(number)
}

/// Whether the text of a scenario or run file has the line `sample`.
pub(crate) fn is_sample(text: &str) -> bool {
    text.lines().any(|line| line.split_whitespace().next() == Some("sample"))
}

impl SetupParser {
    /// The names of the nodes that have been defined so far.
    pub(super) fn node_names(&self) -> NodeNames {
        NodeNames::for_file(&self.setup, None)
    }

    /// Parses the rest of `max-replicas COUNT`.
    pub(super) fn parse_max_replicas(
        &mut self,
        keyword: Word<'_>,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        self.setup.max_replicas =
            parse_single_setting(&mut self.max_replicas_at, keyword, words, "expect-replicas")?;
        Ok(())
    }

    /// Parses the rest of `cores COUNT`: the CPU cores of each TiKV machine. From 8.5.4 on, TiKV
    /// derives from them the number of connections that it opens to each other store.
    pub(super) fn parse_cores(
        &mut self,
        keyword: Word<'_>,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        self.setup.cores =
            parse_single_setting(&mut self.cores_at, keyword, words, "expect-cores")?;
        Ok(())
    }

    /// Parses the rest of `raft-log-gc-count-limit COUNT`: the number of entries at which a leader
    /// truncates its Raft log even though a follower still lacks them.
    pub(super) fn parse_raft_log_gc_count_limit(
        &mut self,
        keyword: Word<'_>,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        let defined_at = &mut self.raft_log_gc_count_limit_at;
        self.setup.raft_log_gc_count_limit =
            Some(parse_single_setting(defined_at, keyword, words, "expect-entries")?);
        Ok(())
    }

    /// Parses the rest of `location-labels KEY,…`.
    pub(super) fn parse_location_labels(
        &mut self,
        keyword: Word<'_>,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        if !self.setup.location_labels.is_empty() {
            return Err(duplicate_error(keyword));
        }
        let expected = "expect-location-labels";
        let list = parse_name(&mut words, expected)?;
        for key in list.text.split(',') {
            if !is_label_key(key) {
                return Err(list.expected(expected));
            }
            if self.setup.location_labels.iter().any(|earlier| earlier == key) {
                return Err(list.error(Problem::Twice(key.to_owned())));
            }
            self.setup.location_labels.push(key.to_owned());
        }
        words.expect_end()
    }

    /// Parses the rest of `names hosts`.
    pub(super) fn parse_names(
        &mut self,
        keyword: Word<'_>,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        if self.setup.names_hosts {
            return Err(duplicate_error(keyword));
        }
        words.expect_keywords("hosts", "names hosts")?;
        self.setup.names_hosts = true;
        words.expect_end()
    }

    /// Parses the rest of `sample`.
    pub(super) fn parse_sample(
        &mut self,
        keyword: Word<'_>,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        if self.setup.is_sample {
            return Err(duplicate_error(keyword));
        }
        self.setup.is_sample = true;
        words.expect_end()
    }

    /// Parses the rest of `pd-members COUNT`.
    pub(super) fn parse_pd_members(
        &mut self,
        keyword: Word<'_>,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let expected = "expect-pd-member-count";
        let word = words.next_word(expected)?;
        let count = number(word, word.text, expected)?;
        if !(1..=MAX_PD_MEMBERS).contains(&count) {
            return Err(word.expected(expected));
        }
        if self.setup.pd_members.replace(count).is_some() {
            return Err(duplicate_error(keyword));
        }
        words.expect_end()
    }

    /// Parses the rest of `pd MEMBER,… PROPERTY…`.
    pub(super) fn parse_pd(
        &mut self,
        keyword: Word<'_>,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let expected = "expect-pd-parts";
        let members = words.pd_members()?;
        if words.is_empty() {
            return Err(words.expected(expected));
        }
        let mut place = PdPlace::default();
        while let Some(word) = words.next() {
            match word.text {
                "zone" | "label" => parse_label(&mut place.labels, word, &mut words)?,
                "address" => {
                    let address = parse_name(&mut words, "expect-file-address")?;
                    place.address = Some(address.text.to_owned());
                }
                MEMBER_NAME => {
                    let name = words.next_word("expect-member-name")?;
                    if !commands::is_plain_name(name.text) {
                        return Err(name.expected("expect-member-name"));
                    }
                    place.name = Some(name.text.to_owned());
                }
                _ => return Err(word.expected(expected)),
            }
        }

        for member in members {
            if let Some(name) = &place.name
                && self.setup.pd_places.values().any(|other| other.name == place.name)
            {
                return Err(keyword.error(Problem::Twice(name.clone())));
            }
            let mut others = self.setup.pd_places.values();
            if let Some(address) = &place.address
                && others.any(|other| other.address == place.address)
            {
                return Err(keyword.error(Problem::Twice(address.clone())));
            }
            if self.setup.pd_places.insert(member, place.clone()).is_some() {
                return Err(keyword.error(Problem::Twice(format!("pd {member}"))));
            }
        }
        Ok(())
    }

    /// Parses the rest of `store ID,… tikv|tiflash [PROPERTY]…`, and adds one store for each ID.
    pub(super) fn parse_store(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        // Errors about the whole line are reported at its first word.
        let first_word = words.clone().next_word("expect-store")?;
        let ids = words.stores()?;
        let engine_word = words.next_word("expect-engine")?;
        let engine = match engine_word.text {
            "tikv" => Engine::TiKv,
            "tiflash" => Engine::TiFlash,
            _ => return Err(engine_word.expected("expect-engine")),
        };

        // All stores of the line share these properties. Each gets its own ID below, and an empty
        // address stands for the store's default address.
        let meta =
            StoreMeta { id: ids[0], engine, address: String::new(), labels: SortedMap::new() };
        let mut template =
            StoreSetup { meta, state: StoreState::Up, running: true, heartbeat_phase_ms: None };
        while let Some(word) = words.next() {
            // The setup keeps capacities apart from the stores' other properties.
            if word.text == "capacity" {
                let mib = words.size()?;
                self.setup.capacities_mib.extend(ids.iter().map(|id| (*id, mib)));
            } else {
                parse_store_property(&mut template, word, &mut words)?;
            }
        }

        for id in ids {
            self.stores_at.insert(id, position_of(first_word));
            let mut store = template.clone();
            store.meta.id = id;
            if store.meta.address.is_empty() {
                store.meta.address = StoreMeta::default_address(id, engine);
            }
            self.setup.stores.push(store);
        }
        check_limit(self.setup.stores.len(), Limit::Stores, first_word)?;
        Ok(())
    }

    /// Parses the rest of `table [ID] DB.NAME,… [PROPERTY]…`. The tables get consecutive IDs.
    pub(super) fn parse_table(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let first_word = words.clone().next_word("expect-table")?;
        let first_id = self.parse_first_table_id(first_word, &mut words)?;

        let list = words.next_word("expect-table")?;
        let names = list.text.split(',').map(|text| table_name(Word { text, ..list }));
        let names: Vec<String> = names.collect::<Result<_, _>>()?;
        let ids = || (first_id.0..).map(TableId).take(names.len());

        // The properties apply to every table of the line.
        let mut tiflash_replicas = 0;
        let mut available = false;
        while let Some(word) = words.next() {
            match word.text {
                "tiflash" => tiflash_replicas = words.quantity("expect-tiflash-replicas")?,
                "available" => available = true,
                "regions" => {
                    let count = words.quantity("expect-region-count")?;
                    self.region_counts.extend(ids().map(|id| (id, count)));
                    self.region_counts_at = Some(position_of(word));
                }
                "size" => {
                    let mib = words.quantity("expect-region-mib")?;
                    self.region_sizes.extend(ids().map(|id| (id, mib)));
                }
                _ => return Err(word.expected("expect-table-part")),
            }
        }

        check_limit(self.setup.tables.len() + names.len(), Limit::Tables, first_word)?;
        for (id, name) in ids().zip(names) {
            // Tables without an ID of their own count on, possibly past the largest one.
            Limit::Ids
                .check(id.0)
                .map_err(|limit| first_word.error(Problem::ClusterLimit(limit)))?;
            self.tables_at.insert(id, position_of(first_word));
            self.setup.tables.push(TableSetup { id, name, tiflash_replicas, available });
        }
        Ok(())
    }

    /// Parses the optional ID at the start of a `table` line. `next_word` is the first of `words`.
    /// Without an ID, the numbering continues after the previous table.
    fn parse_first_table_id(
        &self,
        next_word: Word<'_>,
        words: &mut Words<'_>,
    ) -> Result<TableId, ParseError> {
        let has_id = next_word.text.bytes().all(|byte| byte.is_ascii_digit());
        if !has_id {
            let previous_table = self.setup.tables.last();
            return Ok(previous_table.map_or(FIRST_TABLE, |table| next_table_id(table.id)));
        }
        let id_word = words.next_word("expect-table")?;
        Ok(TableId(words::id(id_word, id_word.text, "expect-table")?))
    }

    /// Parses the rest of `region ID RANGE [PROPERTY]…`, and adds the Region.
    pub(super) fn parse_region(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let id_word = words.clone().next_word("expect-region")?;
        let id = words.region()?;
        self.regions_at.insert(id, position_of(id_word));
        let (start, end) = self.parse_range(&mut words)?;

        // Begin with the defaults, which the properties then override.
        let size_mib = region_size_mib(&start, &self.region_sizes);
        let region = Region { id, start, end, epoch: INITIAL_EPOCH, peers: Vec::new() };
        let mut setup = healthy_region(region, size_mib);

        while let Some(word) = words.next() {
            self.parse_region_property(&mut setup, word, &mut words)?;
        }
        if setup.region.peers.is_empty() {
            return Err(words.expected("expect-voters"));
        }
        self.setup.regions.push(setup);
        check_limit(self.setup.regions.len(), Limit::Regions, id_word)?;
        Ok(())
    }

    /// Parses a Region's RANGE into its start key and end key. An empty key means unbounded.
    fn parse_range(&self, words: &mut Words<'_>) -> Result<(Key, Key), ParseError> {
        let expected = "expect-range";
        let word = words.next_word(expected)?;
        match word.text {
            "table" => {
                let table = self.parse_known_table(words)?;
                // A table's index keys sort before its rows.
                if words.skip("index") {
                    return Ok((Key::table_prefix(table), Key::record_prefix(table)));
                }
                words.expect_word("rows", "expect-rows-or-index")?;
                parse_row_range(table, words)
            }
            "before" => Ok((Key::default(), Key::table_prefix(self.parse_known_table(words)?))),
            "after" => Ok((
                Key::table_prefix(next_table_id(self.parse_known_table(words)?)),
                Key::default(),
            )),
            "keys" => words.keys(),
            _ => Err(word.expected(expected)),
        }
    }

    /// Parses the name of a table that an earlier line has defined.
    fn parse_known_table(&self, words: &mut Words<'_>) -> Result<TableId, ParseError> {
        let word = words.next_word("expect-table")?;
        let name = table_name(word)?;
        let table = self.setup.tables.iter().find(|table| table.name == name);
        table.map(|table| table.id).ok_or_else(|| word.error(Problem::UnknownTable(name)))
    }

    /// Parses the value of the Region property that `word` names, and stores it in `setup`.
    fn parse_region_property(
        &mut self,
        setup: &mut RegionSetup,
        word: Word<'_>,
        words: &mut Words<'_>,
    ) -> Result<(), ParseError> {
        match word.text {
            "leader" => setup.leader = Some(words.store()?),
            "version" => setup.region.epoch.version = words.quantity("expect-version")?,
            "conf_ver" => setup.region.epoch.conf_ver = words.quantity("expect-conf-ver")?,
            "size" => setup.size_mib = words.quantity("expect-region-mib")?,
            "voters" => self.parse_peers(&mut setup.region, PeerRole::Voter, words)?,
            "learners" => self.parse_peers(&mut setup.region, PeerRole::Learner, words)?,
            // Stores that the Region lists, but that do not have their replica.
            "missing" => setup.missing = words.stores()?.into_iter().collect(),
            // A peer that this store has destroyed, and of which it keeps a tombstone.
            "destroyed" => {
                let word = words.next_word(EXPECT_PEER)?;
                let (id, store) = parse_peer(word)?;
                let id = id.ok_or_else(|| word.expected("expect-destroyed"))?;
                if setup.tombstones.insert(store, id).is_some() {
                    return Err(word.error(Problem::Twice(format!("store {store}"))));
                }
            }
            // A store whose Raft log has more writes than the others.
            "ahead" => {
                let word = words.next_word("expect-ahead")?;
                let (writes, store) = parse_writes_ahead(word)?;
                if setup.ahead.insert(store, writes).is_some() {
                    return Err(word.error(Problem::Twice(format!("store {store}"))));
                }
            }
            _ => return Err(word.expected("expect-region-part")),
        }
        Ok(())
    }

    /// Parses one or more peers, up to the first word that does not start with a digit, and adds
    /// them to `region`.
    fn parse_peers(
        &mut self,
        region: &mut Region,
        role: PeerRole,
        words: &mut Words<'_>,
    ) -> Result<(), ParseError> {
        let mut word = words.next_word(EXPECT_PEER)?;
        loop {
            let (id, store) = parse_peer(word)?;
            // A peer without an ID gets the one after the previous peer's, or after the Region's.
            let previous_id = region.peers.last().map_or(region.id.0, |peer| peer.id.0);
            let id = id.unwrap_or(PeerId(previous_id.saturating_add(1)));
            self.peers_at.insert(id, position_of(word));
            region.peers.push(Peer { id, store, role });
            check_limit(region.peers.len(), Limit::Replicas, word)?;

            let has_next_peer = words
                .peek()
                .is_some_and(|next| next.text.starts_with(|c: char| c.is_ascii_digit()));
            if !has_next_peer {
                return Ok(());
            }
            word = words.next_word(EXPECT_PEER)?;
        }
    }

    /// Applies the defaults, generates Regions if the file lists none, and validates the setup.
    /// An error that no single line causes is reported at `end_of_file`.
    pub(super) fn finish(mut self, end_of_file: Position) -> Result<Setup, ParseError> {
        if self.max_replicas_at.is_none() {
            self.setup.max_replicas = DEFAULT_MAX_REPLICAS;
        }

        // If the cluster is too large, report that at a `regions COUNT` or the `max-replicas` line,
        // since these are what multiplies the number of peers.
        let (line, column) = self.region_counts_at.or(self.max_replicas_at).unwrap_or(end_of_file);
        let too_large = |limit| ParseError { line, column, problem: Problem::ClusterLimit(limit) };
        if self.setup.regions.is_empty() {
            generate_regions(&mut self.setup, &self.region_counts, &self.region_sizes)
                .map_err(too_large)?;
        } else if let Some((line, column)) = self.region_counts_at {
            // `regions COUNT` conflicts with Regions that are listed one by one.
            let what = "expect-no-region-count".into();
            let problem = Problem::Expected { what, found: Some("regions".to_owned()) };
            return Err(ParseError { line, column, problem });
        }

        self.setup.check_limits().map_err(too_large)?;
        match self.setup.check() {
            Ok(()) => Ok(self.setup),
            Err(error) => {
                let (line, column) = self.error_position(&error).unwrap_or(end_of_file);
                Err(ParseError { line, column, problem: Problem::Setup(error) })
            }
        }
    }

    /// The position of the definition that `error` is about; the later one if two conflict.
    /// `None` if no single line is at fault.
    fn error_position(&self, error: &SetupError) -> Option<Position> {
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

/// The default ID of the first table. TiDB's own tables have lower IDs.
const FIRST_TABLE: TableId = TableId(101);

const MAX_NAME_CHARS: usize = 120;

/// Parses a free-form name, such as a zone or an address, and limits its length. `expected` is the
/// text key of the error for a missing name.
fn parse_name<'a>(words: &mut Words<'a>, expected: &'static str) -> Result<Word<'a>, ParseError> {
    let word = words.next_word(expected)?;
    if word.text.chars().count() > MAX_NAME_CHARS {
        return Err(word.error(Problem::Limit { what: "limit-name", most: MAX_NAME_CHARS }));
    }
    Ok(word)
}

fn check_limit(count: usize, limit: Limit, word: Word<'_>) -> Result<(), ParseError> {
    limit.check(count as u64).map_err(|limit| word.error(Problem::ClusterLimit(limit)))
}

/// Parses the value of the store property that `word` names, and stores it in `store`.
fn parse_store_property(
    store: &mut StoreSetup,
    word: Word<'_>,
    words: &mut Words<'_>,
) -> Result<(), ParseError> {
    match word.text {
        "zone" | "label" => parse_label(&mut store.meta.labels, word, words)?,
        "address" => {
            parse_name(words, "expect-file-address")?.text.clone_into(&mut store.meta.address);
        }
        "heartbeat" => store.heartbeat_phase_ms = Some(words.span()?),
        "offline" => store.state = StoreState::Offline,
        "tombstone" => store.state = StoreState::Tombstone,
        "stopped" => store.running = false,
        _ => return Err(word.expected("expect-store-parts")),
    }
    Ok(())
}

/// Parses the rest of `zone Z` or of `label KEY VALUE`, whichever `keyword` begins, into `labels`.
fn parse_label(
    labels: &mut Labels,
    keyword: Word<'_>,
    words: &mut Words<'_>,
) -> Result<(), ParseError> {
    let (key, value) = if keyword.text == "zone" {
        (keyword, parse_name(words, "expect-zone")?)
    } else {
        (parse_name(words, "expect-label-pair")?, parse_name(words, "expect-label-value")?)
    };
    labels.insert(key.text.to_owned(), value.text.to_owned());
    Ok(())
}

/// The text key of the error for an invalid peer.
const EXPECT_PEER: &str = "expect-file-peer";

/// Parses `PEER@STORE`, such as `52974@1`, or a store ID alone.
fn parse_peer(word: Word<'_>) -> Result<(Option<PeerId>, StoreId), ParseError> {
    match word.text.split_once('@') {
        Some((id, store)) => {
            let peer = PeerId(words::id(word, id, EXPECT_PEER)?);
            Ok((Some(peer), StoreId(words::id(word, store, EXPECT_PEER)?)))
        }
        None => Ok((None, StoreId(words::id(word, word.text, EXPECT_PEER)?))),
    }
}

/// Parses `WRITES@STORE`, such as `2@503`: by how many writes that store's Raft log is ahead.
fn parse_writes_ahead(word: Word<'_>) -> Result<(u64, StoreId), ParseError> {
    let expected = "expect-ahead";
    let (writes, store) = word.text.split_once('@').ok_or_else(|| word.expected(expected))?;
    let writes = number(word, writes, expected)?;
    if writes > MAX_WRITES_AHEAD {
        let problem = Problem::Limit { what: "limit-writes", most: MAX_WRITES_AHEAD as usize };
        return Err(word.error(problem));
    }
    Ok((writes, StoreId(words::id(word, store, expected)?)))
}

fn next_table_id(table: TableId) -> TableId {
    TableId(table.0.saturating_add(1))
}

/// Parses `A..B`, in row numbers, into a key range. An omitted bound is the table's own.
fn parse_row_range(table: TableId, words: &mut Words<'_>) -> Result<(Key, Key), ParseError> {
    let expected = "expect-rows";
    let word = words.next_word(expected)?;
    let Some((from, to)) = word.text.split_once("..") else {
        return Err(word.expected(expected));
    };
    let start = match from {
        "" => Key::record_prefix(table),
        row => Key::record(table, number(word, row, expected)?),
    };
    let end = match to {
        "" => Key::table_prefix(next_table_id(table)),
        row => Key::record(table, number(word, row, expected)?),
    };
    Ok((start, end))
}
