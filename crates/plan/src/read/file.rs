//! One file or paste: what each of its lines and values adds to what is known.

use std::collections::BTreeMap;
use std::io::{self, BufRead};

use sim::region::{Peer, PeerRole};
use sim::store::StoreStatus;
use sim::{PeerId, RegionId, StoreId, TableId};

use super::json::{self, Tape, Value};
use super::line::{self, Kind, Line};
use super::regions::{Detail, Found};
use super::source::Source;
use super::table::{PrintedRow, Table};
use super::tikv_ctl::{self, Dump};
use super::{Reader, pd};
use crate::problem::{ListOf, Place};
use crate::{LogPosition, Problem, RecoveryStage, Store};

/// What one file has shown so far.
struct File<'a> {
    name: &'a str,
    all: &'a mut Reader,
    /// Whether anything in it could be used.
    is_used: bool,
    /// How many lines or values are of each kind that cannot be used.
    others: BTreeMap<Kind, u64>,
    /// The first line in which something is missing.
    cut: BTreeMap<ListOf, u64>,
    /// The first list of each kind that has fewer entries than it says.
    too_short: BTreeMap<ListOf, Problem>,
    /// How many entries could not be read, and the line of the first.
    unreadable: BTreeMap<ListOf, (u64, u64)>,
    /// What was read last.
    list: Option<ListOf>,
    /// Whether the list that is being read has a store that is Up.
    has_store_up: bool,
    /// Regions whose members stand in rows of a table.
    rows: BTreeMap<RegionId, Found>,
    dump: Dump,
}

/// Reads a file to its end.
pub(super) fn read(all: &mut Reader, name: &str, input: &mut dyn BufRead) -> io::Result<()> {
    let mut source = Source::new(input);
    let mut file = File {
        name,
        all,
        is_used: false,
        others: BTreeMap::new(),
        cut: BTreeMap::new(),
        too_short: BTreeMap::new(),
        unreadable: BTreeMap::new(),
        list: None,
        has_store_up: false,
        rows: BTreeMap::new(),
        dump: Dump::default(),
    };
    match line::no_text(source.rest_of_line()) {
        Some(kind) => file.note_other(kind),
        None => file.lines(&mut source),
    }
    file.finish();
    source.finish()
}

impl File<'_> {
    fn lines(&mut self, source: &mut Source<'_>) {
        let (mut tape, mut table) = (Tape::default(), Table::default());
        while let Some(next) = source.peek() {
            if source.skip_colour() {
                continue;
            }
            let line = source.line();
            let kind = match source.is_at_line_start() {
                // A cell after `\G` may hold JSON, as `LABEL` does.
                true if table.is_stacked_cell(source.rest_of_line()) => Line::Row,
                true => line::kind(source.rest_of_line()),
                false => line::rest(next),
            };
            match kind {
                Line::Blank => source.skip_line(),
                Line::Json(begin) => {
                    (0..begin).for_each(|_| source.skip());
                    // The beginning of the list was cut.
                    if source.is_next(b"]") || source.is_next(b"}") {
                        self.note_cut(line);
                    }
                    if !json::read(source, &mut tape, &mut |value| self.value(value)) {
                        self.note_other(Kind::Json);
                        self.note_cut(line);
                    }
                }
                Line::RegionInfo(begin) => {
                    (0..begin).for_each(|_| source.skip());
                    match tikv_ctl::region_info(&source.take_line()) {
                        Some(json) => self.json(&json),
                        None => self.note_unreadable(ListOf::Regions, line),
                    }
                }
                Line::LeftOut => {
                    self.note_cut(line);
                    source.skip_line();
                }
                Line::Other(kind) if !table.is_stacked() => {
                    self.note_other(kind);
                    source.skip_line();
                }
                Line::Row | Line::Other(_) => {
                    if let Some(row) = table.line(&source.take_line()) {
                        self.row(&row);
                        if !row.is_whole() {
                            self.note_cut(line);
                        }
                    }
                }
            }
        }
        if let Some(row) = table.end() {
            self.row(&row);
        }
    }

    /// Takes in a piece of JSON that was made from something else.
    fn json(&mut self, text: &str) {
        let mut text = text.as_bytes();
        json::read(&mut Source::new(&mut text), &mut Tape::default(), &mut |it| self.value(it));
    }

    fn place(&self, line: u64) -> Place {
        Place { file: self.name.to_owned(), line }
    }

    fn note_other(&mut self, kind: Kind) {
        *self.others.entry(kind).or_default() += 1;
    }

    /// Notes that something is missing in the list that is being read.
    fn note_cut(&mut self, line: u64) {
        if let Some(list) = self.list {
            self.cut.entry(list).or_insert(line);
        }
    }

    fn note_unreadable(&mut self, list: ListOf, line: u64) {
        self.unreadable.entry(list).or_insert((0, line)).0 += 1;
    }

    /// Takes in a piece of JSON, if it is of a kind that is known by one of its fields.
    fn value(&mut self, value: Value<'_>) -> bool {
        let known = value.children().find_map(|member| match member.name() {
            b"peers" | b"peer_stores" => Some(File::region as fn(&mut Self, Value<'_>) -> bool),
            b"store" | b"address" | b"addr" | b"state_name" => Some(File::store),
            b"stores" | b"regions" | b"region_infos" => Some(File::list),
            b"region_local_state" => Some(File::replica),
            b"rule" | b"group_id" => Some(File::rule),
            b"info" => Some(File::recovery_stage),
            _ => None,
        });
        let is_taken = match known {
            Some(take) => take(self, value),
            None => self.recovery_line(value),
        };
        self.is_used |= is_taken;
        if !is_taken && value.is_outermost() {
            self.note_other(if value.text().is_some() { Kind::Text } else { Kind::Json });
        }
        is_taken
    }

    fn region(&mut self, value: Value<'_>) -> bool {
        self.list = Some(ListOf::Regions);
        match pd::region(value) {
            Some(mut found) => {
                found.file_of_pd = u32::try_from(self.all.files.len() - 1).ok();
                self.all.regions.push(found);
            }
            None => self.note_unreadable(ListOf::Regions, value.line()),
        }
        self.may_go_on(value);
        true
    }

    /// One that stands alone and has no end was cut from the output of a command.
    fn may_go_on(&mut self, value: Value<'_>) {
        if value.is_outermost() && !value.is_whole() {
            self.note_cut(value.line());
        }
    }

    fn store(&mut self, value: Value<'_>) -> bool {
        let store = pd::store(value);
        let is_store = store.is_some();
        if let Some(store) = store {
            self.list = Some(ListOf::Stores);
            self.has_store_up |= !value.is_outermost() && store.status == Some(StoreStatus::Up);
            self.all.stores.add(store, pd::has_labels(value));
            self.may_go_on(value);
        }
        is_store
    }

    /// The object around a list, whose elements were taken before.
    fn list(&mut self, value: Value<'_>) -> bool {
        let names = [
            ("stores", ListOf::Stores),
            ("regions", ListOf::Regions),
            ("region_infos", ListOf::Regions),
        ];
        let count = value.get("count").and_then(Value::number);
        let mut is_list = count == Some(0);
        // Go prints an empty list as `null`.
        self.all.stores.has_empty_list |=
            is_list && value.children().any(|member| member.name() == b"stores");
        for (name, of) in names {
            let Some(list) = value.get(name).filter(|list| list.text().is_none()) else { continue };
            is_list = true;
            self.list = Some(of);
            if of == ListOf::Stores {
                self.store_list(list, count);
            }
            let (place, read) = (self.place(value.line()), list.len());
            match count {
                Some(count) if read < count => {
                    let problem = Problem::CountTooHigh { of, place, count, read };
                    self.too_short.entry(of).or_insert(problem);
                }
                Some(_) | None if !list.is_whole() => self.note_cut(value.line()),
                Some(_) | None => {}
            }
        }
        is_list
    }

    /// Notes whether a list can be that of all stores. Entries that are left in it were not read.
    fn store_list(&mut self, list: Value<'_>, count: Option<u64>) {
        let mut is_whole = list.is_whole() && count.is_none_or(|count| count <= list.len());
        for entry in list.children().filter(|entry| entry.text().is_none() && entry.is_whole()) {
            self.note_unreadable(ListOf::Stores, entry.line());
            is_whole = false;
        }
        self.all.stores.has_whole_list |= std::mem::take(&mut self.has_store_up) && is_whole;
    }

    fn replica(&mut self, value: Value<'_>) -> bool {
        self.list = Some(ListOf::Regions);
        match tikv_ctl::replica(value) {
            _ if tikv_ctl::is_empty(value) => {}
            Some(replica) => {
                self.dump.add(&replica);
                self.all.regions.push(replica.found);
            }
            None => self.note_unreadable(ListOf::Regions, value.line()),
        }
        true
    }

    /// A rule, or the group around some.
    fn rule(&mut self, value: Value<'_>) -> bool {
        if let Some(rule) = pd::rule(value) {
            let (group, id) = rule.name();
            self.all.rules.insert((group.to_owned(), id.to_owned()), rule);
            return true;
        }
        let group = pd::rule_group(value);
        let is_group = group.is_some();
        self.all.rule_groups.extend(group.map(|group| (group.id.clone(), group)));
        is_group
    }

    fn recovery_stage(&mut self, value: Value<'_>) -> bool {
        let stage: Option<RecoveryStage> = pd::recovery_stage(value);
        let is_stage = stage.is_some();
        self.all.snapshot.recovery.extend(stage);
        is_stage
    }

    /// A line of a stage whose beginning was cut.
    fn recovery_line(&mut self, value: Value<'_>) -> bool {
        let line = value.string().filter(|line| line.contains(" demotes peers "));
        let Some(line) = line.filter(|_| value.is_whole() && value.is_outermost()) else {
            return false;
        };
        let stages = &mut self.all.snapshot.recovery;
        if stages.last().is_none_or(|stage| !stage.info.is_empty()) {
            stages.push(RecoveryStage::default());
        }
        stages.last_mut().expect("one was added").details.push(line);
        true
    }

    /// Takes from a row of `information_schema` what its columns give.
    fn row(&mut self, row: &PrintedRow<'_>) {
        let is_used = [
            self.row_of_table(row),
            self.row_of_peer(row),
            self.row_of_store(row),
            self.row_of_log(row),
        ];
        if is_used.contains(&Some(())) {
            self.is_used = true;
        } else {
            self.note_other(Kind::Table);
        }
    }

    /// `tables`, `partitions` and `tiflash_replica`; in old releases `tikv_region_peers`, too.
    fn row_of_table(&mut self, row: &PrintedRow<'_>) -> Option<()> {
        let snapshot = &mut self.all.snapshot;
        // The keys of a partitioned table have the ids of its partitions.
        let id = TableId(row.number(&["TIDB_PARTITION_ID", "TIDB_TABLE_ID", "TABLE_ID"])?);
        let replicas = row.number(&["REPLICA_COUNT"]).filter(|count| *count <= pd::MEMBERS as u64);
        snapshot.tiflash_replicas.extend(replicas.map(|count| (id, count)));
        let (schema, name) =
            (row.string(&["TABLE_SCHEMA", "DB_NAME"])?, row.string(&["TABLE_NAME"])?);
        let mut name = format!("{schema}.{name}");
        if let Some(partition) = row.string(&["PARTITION_NAME"]) {
            name = format!("{name} {partition}");
            snapshot.partitions.insert(id, partition);
        }
        snapshot.table_names.insert(id, name);
        Some(())
    }

    /// `tikv_region_peers`.
    fn row_of_peer(&mut self, row: &PrintedRow<'_>) -> Option<()> {
        let region = RegionId(row.number(&["REGION_ID"])?);
        let id = PeerId(row.number(&["PEER_ID"])?);
        let store = StoreId(row.number(&["STORE_ID"])?);
        self.list = Some(ListOf::Regions);
        let is = |column: &str| row.number(&[column]) == Some(1);
        let role = if is("IS_LEARNER") { PeerRole::Learner } else { PeerRole::Voter };
        let new = || Found::new(pd::members(region, Vec::new()), Detail::Rows);
        let found = self.rows.entry(region).or_insert_with(new);
        // Old releases have a row for each index of a table.
        if found.region.peer(id).is_some() || pd::MEMBERS < found.region.peers.len() {
            return Some(());
        }
        found.region.peers.push(Peer { id, store, role });
        if is("IS_LEADER") {
            found.leader = Some(id);
        }
        match row.get(&["STATUS"]) {
            Some("DOWN") => found.down.push(id),
            Some("PENDING") => found.pending.push(id),
            Some(_) | None => {}
        }
        Some(())
    }

    /// `tikv_store_status`.
    fn row_of_store(&mut self, row: &PrintedRow<'_>) -> Option<()> {
        let id = StoreId(row.number(&["STORE_ID"])?);
        let address = row.string(&["ADDRESS"])?;
        let mut meta = pd::store_meta(id, address.clone(), None);
        let labels = row.unquoted(&["LABEL"]).unwrap_or_default();
        let mut labels = labels.as_bytes();
        let mut has_labels = labels == b"null";
        json::read(&mut Source::new(&mut labels), &mut Tape::default(), &mut |value| {
            if value.is_outermost() {
                meta = pd::store_meta(id, address.clone(), Some(value));
                has_labels |= pd::are_labels(value);
            }
            false
        });
        self.list = Some(ListOf::Stores);
        if let Some(heartbeat) = row.millis(&["LAST_HEARTBEAT_TS"]) {
            let latest = self.all.stores.local_heartbeats.entry(id).or_default();
            *latest = heartbeat.max(*latest);
        }
        let store = Store {
            meta,
            status: pd::store_status(row.get(&["STORE_STATE_NAME"]).unwrap_or_default()),
            version: row
                .string(&["VERSION"])
                .unwrap_or_default()
                .trim_start_matches('v')
                .to_owned(),
            last_heartbeat: None,
            is_destroyed: false,
            region_count: row.number(&["REGION_COUNT"]),
            leader_count: row.number(&["LEADER_COUNT"]),
        };
        self.all.stores.add(store, has_labels);
        Some(())
    }

    /// How far a log is, as [`Snapshot::write`](crate::Snapshot::write) writes it.
    fn row_of_log(&mut self, row: &PrintedRow<'_>) -> Option<()> {
        let [region, store] = [row.number(&["REGION_ID"])?, row.number(&["STORE_ID"])?];
        let log = LogPosition {
            term: row.number(&["TERM"])?,
            last_index: row.number(&["LAST_INDEX"])?,
            commit: row.number(&["COMMIT_INDEX"])?,
            applied: row.number(&["APPLIED_INDEX"])?,
        };
        self.all.snapshot.logs.insert((RegionId(region), StoreId(store)), log);
        Some(())
    }

    fn finish(mut self) {
        for (_, found) in std::mem::take(&mut self.rows) {
            match pd::are_members(&found.region.peers) {
                true => self.all.regions.push(found),
                false => self.note_unreadable(ListOf::Regions, 1),
            }
        }
        self.all.snapshot.problems.extend(std::mem::take(&mut self.too_short).into_values());
        for (of, (count, line)) in std::mem::take(&mut self.unreadable) {
            let place = self.place(line);
            self.all.snapshot.problems.push(Problem::Unreadable { of, place, count });
        }
        for (of, line) in std::mem::take(&mut self.cut) {
            let place = self.place(line);
            self.all.snapshot.problems.extend(self.is_used.then_some(Problem::Cut { of, place }));
        }
        if !self.dump.logs.is_empty() {
            self.all.dumps.push((self.name.to_owned(), self.dump));
        }
        if !self.is_used {
            // Prompts and prose are around everything.
            let most = self
                .others
                .into_iter()
                .max_by_key(|(kind, count)| (*kind != Kind::Text, *count, *kind));
            let kind = most.map_or(Kind::Empty, |(kind, _)| kind);
            self.all.not_used.entry(kind).or_default().push(self.name.to_owned());
        }
    }
}
