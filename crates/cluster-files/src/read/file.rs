//! Reads one file or paste: passes each line to its parser, and notes what is missing or damaged.
//!
//! An *answer* is the output of one command, and a paste may have several. A list is *cut* if a
//! part of it is missing. A file is *used* if it adds anything to the snapshot.

use std::collections::BTreeMap;
use std::io::{self, Read};

use sim::RegionId;
use sim::placement::Rule;

use super::encoding::Decoded;
use super::json::{self, Tape};
use super::line::{self, Kind, Line};
use super::log::Log;
use super::origin::{self, Origin};
use super::regions::Found;
use super::source::Source;
use super::table::{self, Table};
use super::tikv_ctl::{self, Dump};
use super::tiup::{self, Node};
use super::values::{List, Masked};
use super::{Reader, pd, rules, settings};
use crate::problem::{Cause, ExportFault, ListOf, Place};
use crate::{Problem, RecoveryStage};

/// The state of reading one file. `json_values` and `rows` have more of its methods.
pub(super) struct File<'a> {
    pub(super) name: &'a str,
    pub(super) all: &'a mut Reader,
    /// Whether anything in it could be used.
    pub(super) is_used: bool,
    /// Whether an answer was cut that is not a list of stores, Regions, tables or rules.
    pub(super) is_cut: bool,
    /// Whether TiUP's table of nodes has begun and not ended.
    is_in_nodes: bool,
    /// Whether a line is a tool's error.
    has_error: bool,
    /// How many lines or values are of each kind that cannot be used.
    others: BTreeMap<Kind, u64>,
    /// For each list that is cut, the first line where that shows.
    cut: BTreeMap<ListOf, u64>,
    /// For each kind of list, the first one that has fewer entries than its `count` field says.
    pub(super) too_short: BTreeMap<ListOf, Problem>,
    /// For each list, how many entries could not be read, and the line of the first.
    unreadable: BTreeMap<ListOf, (u64, u64)>,
    /// The first line with each kind of damage.
    causes: BTreeMap<Cause, u64>,
    /// The list that the last entry belonged to. A cut is attributed to this list.
    pub(super) list: Option<ListOf>,
    pub(super) origin: Origin,
    /// What the outermost JSON value has contained so far.
    pub(super) current: List,
    /// The Regions that are being assembled from rows of `tikv_region_peers`.
    pub(super) rows: BTreeMap<RegionId, Found>,
    /// Whether the file has a result of `information_schema.tiflash_replica`, cut or not.
    pub(super) has_replicas: bool,
    /// The placement rules from the file's unfiltered lists.
    pub(super) listed_rules: Vec<Rule>,
    pub(super) recovery: Vec<RecoveryStage>,
    pub(super) dump: Dump,
    pub(super) masked: Masked,
    pub(super) log: Log,
}

/// Reads a plain file to its end. `head` is a copy of the first bytes of `input`.
pub(super) fn read(
    reader: &mut Reader,
    name: &str,
    head: &[u8],
    input: &mut dyn Read,
) -> io::Result<()> {
    reader.files.push(name.to_owned());
    let mut file = File::new(reader, name);
    let mut text = Decoded::new(head, input);
    let mut source = Source::new(&mut text);
    match line::no_text(head) {
        // UTF-16 looks binary because of its zero bytes.
        Some(kind) if text::Encoding::utf16(head).is_none() => file.note_other(kind),
        Some(_) | None => file.lines(&mut source),
    }

    let last_line = source.line();
    let result = source.finish();
    if result.is_err() {
        file.note_cut(last_line);
    }
    // A masked file that lacks its end line was cut.
    if file.masked == Masked::Open {
        file.cut.entry(ListOf::Regions).or_insert(last_line);
    }
    file.finish();
    result
}

/// Whether a line looks like columns in an SQL query: a comma is followed by a space, another
/// comma or the end of the line.
fn looks_like_query_columns(line: &[u8]) -> bool {
    let mut after_commas = line.trim_ascii_end().split(|byte| *byte == b',').skip(1);
    after_commas.any(|part| matches!(part, [] | [b' ', ..]))
}

impl<'a> File<'a> {
    fn new(reader: &'a mut Reader, name: &'a str) -> File<'a> {
        File {
            name,
            all: reader,
            is_used: false,
            is_cut: false,
            is_in_nodes: false,
            has_error: false,
            others: BTreeMap::new(),
            cut: BTreeMap::new(),
            too_short: BTreeMap::new(),
            unreadable: BTreeMap::new(),
            causes: BTreeMap::new(),
            list: None,
            origin: Origin::new(name),
            current: List::default(),
            rows: BTreeMap::new(),
            has_replicas: false,
            listed_rules: Vec::new(),
            recovery: Vec::new(),
            dump: Dump::default(),
            masked: Masked::No,
            log: Log::default(),
        }
    }

    /// Classifies each line and passes it to its parser, until the input ends.
    fn lines(&mut self, source: &mut Source<'_>) {
        let mut tape = Tape::default();
        let mut table = Table::default();
        while let Some(next_byte) = source.peek() {
            if self.masked == Masked::Newer {
                break;
            }
            if source.skip_colour() {
                continue;
            }

            let line = source.line();
            let is_at_start = source.is_at_line_start();
            let is_last = is_at_start && source.is_in_last_line();
            // The columns in a query that is spread over lines must not pass for a CSV header.
            let is_query = !table.is_open()
                && self.origin.is_in_query()
                && looks_like_query_columns(source.rest_of_line());
            let kind = if !is_at_start {
                line::rest(next_byte)
            } else if !is_query && table.claims(source.rest_of_line(), is_last) {
                Line::Row
            } else {
                line::kind(source.rest_of_line())
            };

            match kind {
                Line::Blank => source.skip_line(),
                Line::Json(offset) => {
                    self.end_table(&mut table, None, line);
                    (0..offset).for_each(|_| source.skip());
                    self.json(source, &mut tape);
                }
                Line::RegionInfo(offset) => {
                    (0..offset).for_each(|_| source.skip());
                    match tikv_ctl::region_info(&source.take_line()) {
                        Some(json) => self.json(&mut Source::new(&mut json.as_bytes()), &mut tape),
                        None => self.note_unreadable(ListOf::Regions, line),
                    }
                }
                Line::LeftOut => {
                    self.note_cut(line);
                    source.skip_line();
                }
                Line::Row => {
                    let text = source.take_line();
                    table.line(&text, is_last, &mut |event| self.table_event(event, line));
                }
                Line::Other(kind @ (Kind::TikvLog | Kind::PdLog)) => {
                    if !self.log.line(kind, &source.take_line()) {
                        self.note_other(kind);
                    }
                }
                Line::Other(kind) => self.other(kind, &source.take_line(), &mut table, line),
            }
        }
        self.end_table(&mut table, None, source.line().saturating_sub(1).max(1));
    }

    /// Ends the open table, if any, and with it the answer to the last command. `row_count` is
    /// from the client's line `3 rows in set`.
    fn end_table(&mut self, table: &mut Table, row_count: Option<u64>, line: u64) {
        let mut has_ended = false;
        table.end(row_count, &mut |event| {
            has_ended = true;
            self.table_event(event, line);
        });
        if has_ended {
            self.origin.answered();
        }
    }

    /// Reads one JSON value, and notes a cut if it is too large or damaged.
    fn json(&mut self, source: &mut Source<'_>, tape: &mut Tape) {
        let line = source.line();
        // A closing bracket outside any value means that the beginning of the list was cut.
        if source.is_next(b"]") || source.is_next(b"}") {
            self.note_cut(line);
        }
        if !json::read(source, tape, &mut |value| self.value(value)) {
            self.note_other(Kind::Json);
            self.note_cut(line);
        }
        if let Some((cause, line)) = tape.damage.take() {
            self.note_cause(cause, line);
            self.note_cut(line);
        }
    }

    /// Handles a line that is neither JSON, nor a table row, nor from a log of TiKV, PD or TiDB.
    fn other(&mut self, kind: Kind, text: &str, table: &mut Table, line: u64) {
        let text = &line::without_colours(text);
        if tiup::is_head(text) || tiup::is_total(text) {
            self.is_in_nodes = tiup::is_head(text);
        }

        if let Some(count) = table::row_count(text) {
            // `Empty set` is useful in one case: it says that no table has a TiFlash replica.
            let is_empty_replica_list = count == 0
                && self.origin.says("tiflash")
                && self.origin.says("replica")
                && !self.origin.is_filtered_query();
            self.end_table(table, Some(count), line);
            self.has_replicas |= is_empty_replica_list;
            self.is_used |= is_empty_replica_list;
            self.note_other(if count == 0 { Kind::EmptyAnswer } else { Kind::Text });
            self.origin.answered();
        } else if let Some(node) = Node::read(text) {
            self.all.stores.nodes.insert(node);
            self.is_used = true;
        } else if let Some(name) = tiup::cluster_name(text) {
            // The greater name wins, so that the order of the files does not matter.
            let cluster_name = &mut self.all.snapshot.cluster_name;
            *cluster_name = cluster_name.take().max(Some(name));
        } else if let Some((id, status)) = tiup::pd_member(text) {
            self.all.members.add_row(id, status);
            self.is_used = true;
        } else if let Some(parsed) = settings::without_evict_leader(text, &self.origin) {
            self.all.settings.add(parsed);
            self.is_used = true;
        } else if self.log.other(kind, text) {
            self.origin.answered();
            self.is_used = true;
        } else {
            // The line has no data, but may be the command of the next answer.
            self.has_error |= kind != Kind::Log && line::is_error(text);
            if origin::is_command(text) {
                self.end_table(table, None, line);
            }
            self.origin.line(text);
            self.note_other(kind);
        }
    }

    pub(super) fn place(&self, line: u64) -> Place {
        Place { file: self.name.to_owned(), line }
    }

    /// Counts a line or value that adds nothing to the snapshot.
    pub(super) fn note_other(&mut self, kind: Kind) {
        *self.others.entry(kind).or_default() += 1;
    }

    /// Notes that something is missing in the list that is being read.
    pub(super) fn note_cut(&mut self, line: u64) {
        if let Some(list) = self.list {
            self.cut.entry(list).or_insert(line);
        }
    }

    pub(super) fn note_unreadable(&mut self, list: ListOf, line: u64) {
        let (count, _first_line) = self.unreadable.entry(list).or_insert((0, line));
        *count += 1;
    }

    pub(super) fn note_cause(&mut self, cause: Cause, line: u64) {
        self.causes.entry(cause).or_insert(line);
    }

    fn is_intact(&self, list: ListOf) -> bool {
        !self.cut.contains_key(&list) && !self.unreadable.contains_key(&list)
    }

    /// Why the file lacks the answer that it was meant to have. `None` if it has the answer, or
    /// seems to be an unrelated file.
    fn export_fault(&self) -> Option<ExportFault> {
        if self.is_cut || self.is_in_nodes {
            Some(ExportFault::Cut)
        } else if self.is_used || !self.causes.is_empty() {
            None
        } else if self.has_error {
            Some(ExportFault::Error)
        } else if self.others.is_empty() && self.origin.is_export() {
            Some(ExportFault::Empty)
        } else {
            None
        }
    }

    /// The problems with this file's lists, and the damage found in it.
    fn problems(&self) -> Vec<Problem> {
        let mut problems: Vec<Problem> = self.too_short.values().cloned().collect();
        for (&of, &(count, line)) in &self.unreadable {
            problems.push(Problem::Unreadable { of, place: self.place(line), count });
        }
        if self.is_used {
            for (&of, &line) in &self.cut {
                problems.push(Problem::Cut { of, place: self.place(line) });
            }
        }
        for (&cause, &line) in &self.causes {
            problems.push(Problem::Damaged { place: self.place(line), cause });
        }
        problems
    }

    /// Hands the file's results and problems over to the reader.
    fn finish(mut self) {
        // Only now are all rows of each Region known.
        for (_, parsed) in std::mem::take(&mut self.rows) {
            if pd::are_members(&parsed.region.peers) {
                self.all.regions.push(parsed);
            } else {
                self.note_unreadable(ListOf::Regions, 1);
            }
        }
        self.is_used |= self.log.is_read;
        let has_replicas = self.has_replicas && self.is_intact(ListOf::Tables);
        let has_rules = self.is_intact(ListOf::Rules) && rules::cover_all_keys(&self.listed_rules);

        let mut problems = self.problems();
        let fault = self.export_fault();
        if let Some(fault) = fault {
            problems.push(Problem::FailedExport { file: self.name.to_owned(), fault });
        }
        if self.log.has_overflowed {
            problems.push(Problem::Dropped { file: self.name.to_owned() });
        }

        let File { name, all: reader, log, dump, .. } = self;
        reader.snapshot.problems.extend(problems);
        reader.snapshot.has_tiflash_replicas |= has_replicas;
        reader.snapshot.has_all_rules |= has_rules;
        reader.snapshot.logs_read += usize::from(log.is_read);
        reader.snapshot.sightings.extend(log.finish(name));
        reader.recoveries.push(self.recovery);
        if !dump.logs.is_empty() {
            reader.dumps.push((name.to_owned(), dump));
        }

        reader.used += usize::from(self.is_used);
        // List an unused file, unless a problem already explains it.
        if !self.is_used && self.causes.is_empty() && fault.is_none() {
            reader.not_used.entry(main_kind(self.others)).or_default().push(name.to_owned());
        }
    }
}

/// The kind of content that best describes an unused file, given the count of each kind in it.
/// Plain text ranks last, because prompts and prose surround everything.
fn main_kind(counts: BTreeMap<Kind, u64>) -> Kind {
    let rank =
        |(kind, count): &(Kind, u64)| (kind.names_a_cause(), *kind != Kind::Text, *count, *kind);
    counts.into_iter().max_by_key(rank).map_or(Kind::Empty, |(kind, _)| kind)
}
