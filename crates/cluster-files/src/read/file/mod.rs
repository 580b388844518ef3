//! Reads one file or paste: passes each line to its parser, and notes what is missing or damaged.
//!
//! An *answer* is the output of one command, and a paste may have several. A list is *cut* if a
//! part of it is missing. A file is *used* if it adds anything to the snapshot.
//! A *masked* file is an anonymised export that this crate has written. The parser's `origin` is
//! the command, or else the file name, that says what the current answer is about.

pub(super) mod archive;
mod json_values;
pub(super) mod tidb_rows;
mod tiup_nodes;
mod topology_file;

use std::collections::BTreeMap;
use std::io::{self, Read};

use sim::RegionId;
use sim::placement::Rule;

use super::logs::log_sources::LogSources;
use super::origin::AnswerOrigin;
use super::parsed_region::ParsedRegion;
use super::pd_ctl::{pd, rules, settings};
use super::syntax::crash;
use super::syntax::encoding::DecodingReader;
use super::syntax::json::{self, Tape};
use super::syntax::line::{self, LineKind};
use super::syntax::source::ByteSource;
use super::syntax::table::{self, TableParser};
use super::tikv_ctl::{self, RaftLogDump};
use super::tiup::{self, DisplayHeader, DisplayedNode};
use super::{Reader, tool_errors};
use crate::errors::KnownError;
use crate::problem::{ContentKind, DamageCause, ExportFault, FileLine, ListKind, LogDamage};
use crate::{Problem, RecoveryStage};
use json_values::{AnswerContents, MaskedState};
use tiup_nodes::NodeTable;

/// The state of reading one file. `json_values`, `rows` and `display` have more of its methods.
pub(crate) struct FileParser<'a> {
    pub(crate) name: &'a str,
    pub(crate) reader: &'a mut Reader,
    /// Whether anything in it could be used.
    pub(crate) is_used: bool,
    /// Whether an answer was cut that is not a list of stores, Regions, tables or rules.
    pub(crate) is_cut: bool,
    /// Whether TiUP's table of nodes has begun and not ended.
    pub(crate) is_in_node_table: bool,
    pub(crate) node_table: NodeTable,
    /// Whether some of its bytes are no text.
    is_garbled: bool,
    /// Whether a line looks like a tool's error.
    has_error: bool,
    /// Whether a tool has certainly failed. That counts even beside the answers of other commands.
    pub(crate) has_failed_command: bool,
    /// Whether a line is PD's answer that it lacks a feature.
    has_missing_feature: bool,
    /// How many lines or values are of each kind that cannot be used.
    unused_counts: BTreeMap<ContentKind, u64>,
    /// For each list that is cut, the first line where that shows.
    cut_lines: BTreeMap<ListKind, u64>,
    /// For each kind of list, the first one that has fewer entries than its `count` field says.
    pub(crate) short_lists: BTreeMap<ListKind, Problem>,
    /// For each list, how many entries could not be read, and the line of the first.
    unreadable: BTreeMap<ListKind, (u64, u64)>,
    /// The first line with each kind of damage.
    damage_lines: BTreeMap<DamageCause, u64>,
    /// The list that the last entry belonged to. A cut is attributed to this list.
    pub(crate) current_list: Option<ListKind>,
    pub(crate) origin: AnswerOrigin,
    /// The contents of the outermost JSON value so far.
    pub(crate) current_answer: AnswerContents,
    /// The Regions that are being assembled from rows of `tikv_region_peers`.
    pub(crate) regions_from_rows: BTreeMap<RegionId, ParsedRegion>,
    /// Whether the file has a result of `information_schema.tiflash_replica`, cut or not.
    pub(crate) has_tiflash_replicas: bool,
    /// The placement rules from the file's unfiltered lists.
    pub(crate) listed_rules: Vec<Rule>,
    pub(crate) recovery: Vec<RecoveryStage>,
    pub(crate) dump: RaftLogDump,
    pub(crate) masked_state: MaskedState,
    pub(crate) logs: LogSources,
    /// The line of the first JSON value that has lines of a log in it.
    pub(crate) packed_log_line: Option<u64>,
}

/// Reads a plain file to its end. `head` is a copy of the first bytes of `input`.
pub(crate) fn read(
    reader: &mut Reader,
    name: &str,
    head: &[u8],
    input: &mut dyn Read,
) -> io::Result<()> {
    reader.file_names.push(name.to_owned());
    let mut file = FileParser::new(reader, name);
    let mut text = DecodingReader::new(head, input);
    let mut source = ByteSource::new(&mut text);
    let is_text = match line::binary_kind(head) {
        // A crash or a rotation can leave zero bytes in a log, whose other lines still count.
        Some(ContentKind::Binary) if name.ends_with(".log") => true,
        Some(kind) => {
            file.note_unused(kind);
            false
        }
        None => true,
    };
    if is_text {
        file.read_lines(&mut source);
    }

    let last_line = source.line();
    let result = source.finish();
    file.is_garbled = text.is_garbled && is_text;
    // After a read error, the rest of the file is missing.
    if result.is_err() {
        file.note_cut(last_line);
    }
    // A masked file that lacks its end line was cut.
    if file.masked_state == MaskedState::Open {
        file.cut_lines.entry(ListKind::Regions).or_insert(last_line);
    }
    file.finish();
    result
}

/// Lists a file as unused without reading it.
pub(crate) fn skip(reader: &mut Reader, name: &str, kind: ContentKind) {
    reader.file_names.push(name.to_owned());
    reader.unused_files.entry(kind).or_default().push(name.to_owned());
}

/// Whether a line looks like columns in an SQL query: a comma is followed by a space, another
/// comma or the end of the line.
fn looks_like_query_columns(line: &[u8]) -> bool {
    let mut after_commas = line.trim_ascii_end().split(|byte| *byte == b',').skip(1);
    after_commas.any(|part| matches!(part, [] | [b' ', ..]))
}

impl<'a> FileParser<'a> {
    fn new(reader: &'a mut Reader, name: &'a str) -> FileParser<'a> {
        FileParser {
            name,
            reader,
            is_used: false,
            is_cut: false,
            is_in_node_table: false,
            node_table: NodeTable::default(),
            is_garbled: false,
            has_error: false,
            has_failed_command: false,
            has_missing_feature: false,
            unused_counts: BTreeMap::new(),
            cut_lines: BTreeMap::new(),
            short_lists: BTreeMap::new(),
            unreadable: BTreeMap::new(),
            damage_lines: BTreeMap::new(),
            current_list: None,
            origin: AnswerOrigin::new(name),
            current_answer: AnswerContents::default(),
            regions_from_rows: BTreeMap::new(),
            has_tiflash_replicas: false,
            listed_rules: Vec::new(),
            recovery: Vec::new(),
            dump: RaftLogDump::default(),
            masked_state: MaskedState::Unmasked,
            logs: LogSources::default(),
            packed_log_line: None,
        }
    }

    /// Classifies each line and passes it to its parser, until the input ends.
    fn read_lines(&mut self, source: &mut ByteSource<'_>) {
        let mut tape = Tape::default();
        let mut table = TableParser::default();
        while let Some(next_byte) = source.peek() {
            // The rest of a masked file from a later version could be misunderstood.
            if self.masked_state == MaskedState::NewerFormat {
                break;
            }
            if source.skip_colour() {
                continue;
            }

            let line = source.line();
            let is_last = source.is_at_line_start() && source.is_in_last_line();
            let kind = self.classify_next(source, next_byte, &mut table, is_last);
            // A piece of a log's line can pass for JSON, or for the row of a table.
            if matches!(kind, LineKind::Json(_) | LineKind::Row)
                && source.is_at_line_start()
                && self.logs.check_other_row(source.peek_line(), line)
            {
                source.skip_line();
                continue;
            }

            match kind {
                LineKind::Blank => source.skip_line(),
                LineKind::Json(offset) => {
                    // JSON ends an open table, which then has no row count. `offset` bytes of
                    // other text precede the value.
                    self.end_table(&mut table, None, line);
                    (0..offset).for_each(|_| source.skip());
                    self.read_json(source, &mut tape);
                }
                // tikv-ctl's text form of a Region is read by converting it to JSON.
                LineKind::RegionInfo(offset) => {
                    (0..offset).for_each(|_| source.skip());
                    match tikv_ctl::region_info_to_json(&source.take_line()) {
                        Some(json) => {
                            self.read_json(&mut ByteSource::new(&mut json.as_bytes()), &mut tape)
                        }
                        None => self.note_unreadable(ListKind::Regions, line),
                    }
                }
                // `...` stands for lines that were left out.
                LineKind::Ellipsis => {
                    self.note_cut(line);
                    self.logs.add_ellipsis(&source.take_line(), line);
                }
                LineKind::Row => {
                    let text = source.take_line();
                    table.parse_line(&text, is_last, &mut |event| {
                        self.handle_table_event(event, line)
                    });
                }
                LineKind::Other(kind @ (ContentKind::TikvLog | ContentKind::PdLog)) => {
                    let text = source.take_line();
                    self.logs.track_source(&text);
                    if !self.scan_line(kind, &text, line) {
                        self.note_unused(kind);
                    }
                }
                LineKind::Other(kind) => {
                    self.handle_other_line(kind, &source.take_line(), &mut table, line)
                }
            }
        }
        // After a final line feed, the source counts one line more than the input has.
        let last_line = source.line().saturating_sub(1).max(1);
        self.end_table(&mut table, None, last_line);
    }

    /// Looks for known messages in a line, and returns whether it was understood.
    fn scan_line(&mut self, kind: ContentKind, text: &str, line: u64) -> bool {
        self.logs.handle_line(kind, text, (self.name, line), &mut self.reader.log_copy_bytes)
    }

    /// Decides which parser gets the input that begins with `next_byte`. `is_last` says that this
    /// is the last line of the file.
    fn classify_next(
        &self,
        source: &mut ByteSource<'_>,
        next_byte: u8,
        table: &mut TableParser,
        is_last: bool,
    ) -> LineKind {
        let is_at_start = source.is_at_line_start();
        // The columns in a query that is spread over lines must not pass for a CSV header.
        let is_query = !table.is_open()
            && self.origin.is_in_query()
            && looks_like_query_columns(source.peek_line());

        if !is_at_start {
            // Only a JSON value can end in the middle of a line.
            line::classify_after_value(next_byte)
        } else if next_byte == b'n'
            && source.peek_line().trim_ascii() == b"null"
            && self.origin.mentions_word("paused")
        {
            // Older releases of PD print this if no scheduler is paused.
            LineKind::Json(0)
        } else if !is_query && table.claims_line(source.peek_line(), is_last) {
            LineKind::Row
        } else {
            line::classify(source.peek_line())
        }
    }

    /// Ends the open table, if any, and with it the answer to the last command. `row_count` is
    /// from the client's line `3 rows in set`.
    fn end_table(&mut self, table: &mut TableParser, row_count: Option<u64>, line: u64) {
        // The table parser calls back only if a table was open.
        let mut was_open = false;
        table.end(row_count, &mut |event| {
            was_open = true;
            self.handle_table_event(event, line);
        });
        if was_open {
            self.origin.end_answer();
        }
    }

    /// Reads one JSON value, and notes a cut if it is too large or damaged.
    fn read_json(&mut self, source: &mut ByteSource<'_>, tape: &mut Tape) {
        let line = source.line();
        // A closing bracket outside any value means that the beginning of the list was cut.
        if source.is_next(b"]") || source.is_next(b"}") {
            self.note_cut(line);
        }
        let is_within_limits = json::read(source, tape, &mut |value| self.handle_value(value));
        if !is_within_limits {
            self.note_unused(ContentKind::Json);
            self.note_cut(line);
        }
        if let Some((cause, line)) = tape.damage.take() {
            self.note_damage(cause, line);
            self.note_cut(line);
        }
    }

    /// Handles a line that is neither JSON, nor a table row, nor from a log of TiKV, PD or TiDB.
    fn handle_other_line(
        &mut self,
        kind: ContentKind,
        text: &str,
        table: &mut TableParser,
        line: u64,
    ) {
        let text = &line::without_colours(text);
        self.track_node_table(text);
        self.logs.track_source(text);

        if let Some(count) = table::parse_row_count(text) {
            self.handle_row_count(count, table, line);
        } else if let Some(row) = DisplayedNode::parse(text) {
            self.add_node(row);
        } else if let Some(header) = DisplayHeader::parse(text) {
            self.add_display_header(header);
        } else if let Some(addresses) = tiup::parse_prunable_addresses(text) {
            self.reader.stores.prunable_addresses.extend(addresses);
        } else if let Some(parsed) = settings::parse_no_evict_leader(text, &self.origin) {
            self.reader.settings.add(parsed);
            self.is_used = true;
        } else if self.handle_tool_panic(text) || self.scan_line(kind, text, line) {
            self.origin.end_answer();
            self.is_used = true;
        } else {
            // The line has no data, but may be the command of the next answer.
            if kind != ContentKind::Log && tool_errors::is_tool_error(text) {
                self.has_error = true;
                // Prose and the lines of a log can begin like an error, too.
                self.has_failed_command |= self.origin.awaits_answer_of_tool()
                    || (tool_errors::is_certain_error(text) && !self.logs.has_log());
            }
            self.has_missing_feature |= tool_errors::is_missing_feature(text);
            if line::is_command(text) {
                self.end_table(table, None, line);
            }
            self.origin.handle_line(text);
            if line::is_command(text) {
                self.reader.filtered_lists.extend(self.origin.filtered_list());
            }
            self.note_unused(kind);
        }
    }

    /// Records the panic of a tool as that tool's error, since no node has crashed. Returns whether
    /// the line begins such a panic.
    fn handle_tool_panic(&mut self, text: &str) -> bool {
        if !crash::begins_panic(text) || self.name.ends_with("_stderr.log") {
            return false;
        }
        // A tool that has printed an error has ended.
        let follows_tool = !self.has_error
            && self.origin.command_contains_any(&["tikv-ctl", "pd-ctl", "tiup ctl"]);
        let Some(error) = KnownError::from_panic(text, follows_tool) else { return false };
        self.logs.current().tool_messages.push(error.message());
        true
    }

    /// Handles the line with which MySQL's client ends a result: `3 rows in set`, or `Empty set`.
    fn handle_row_count(&mut self, count: u64, table: &mut TableParser, line: u64) {
        // `Empty set` is useful in one case: it says that no table has a TiFlash replica.
        let is_empty_replica_list = count == 0
            && self.origin.mentions("tiflash")
            && self.origin.mentions("replica")
            && !self.origin.is_filtered_query();
        self.end_table(table, Some(count), line);
        self.has_tiflash_replicas |= is_empty_replica_list;
        self.is_used |= is_empty_replica_list;

        self.note_unused(if count == 0 { ContentKind::EmptyAnswer } else { ContentKind::Text });
        self.origin.end_answer();
    }

    pub(crate) fn file_line(&self, line: u64) -> FileLine {
        FileLine { file: self.name.to_owned(), line }
    }

    /// Counts a line or value that adds nothing to the snapshot.
    pub(crate) fn note_unused(&mut self, kind: ContentKind) {
        *self.unused_counts.entry(kind).or_default() += 1;
    }

    /// Notes that something is missing in the list that is being read.
    pub(crate) fn note_cut(&mut self, line: u64) {
        if let Some(list) = self.current_list {
            self.cut_lines.entry(list).or_insert(line);
        }
    }

    pub(crate) fn note_unreadable(&mut self, list: ListKind, line: u64) {
        let (count, _first_line) = self.unreadable.entry(list).or_insert((0, line));
        *count += 1;
    }

    pub(crate) fn note_damage(&mut self, cause: DamageCause, line: u64) {
        self.damage_lines.entry(cause).or_insert(line);
    }

    fn is_intact(&self, list: ListKind) -> bool {
        !self.cut_lines.contains_key(&list) && !self.unreadable.contains_key(&list)
    }

    fn has_damage(&self) -> bool {
        !self.damage_lines.is_empty() || self.packed_log_line.is_some() || self.logs.has_damage()
    }

    /// Why the file lacks the answer that it was meant to have. `None` if it has the answer, or
    /// seems to be an unrelated file.
    fn export_fault(&self) -> Option<ExportFault> {
        if self.is_garbled {
            Some(ExportFault::Garbled)
        } else if self.is_cut || self.is_in_node_table {
            Some(ExportFault::Cut)
        } else if self.has_failed_command {
            Some(ExportFault::Error)
        } else if self.is_used || self.has_damage() {
            // Damage is reported as a problem of its own.
            None
        } else if self.has_error {
            Some(ExportFault::Error)
        } else if !self.origin.is_named_like_export() || self.has_missing_feature {
            None
        } else if self.unused_counts.is_empty() {
            Some(ExportFault::Empty)
        } else if self.unused_counts.keys().all(|kind| kind.is_unidentified()) {
            Some(ExportFault::OtherForm)
        } else {
            None
        }
    }

    /// The problems with this file's lists, and the damage found in it.
    fn problems(&self) -> Vec<Problem> {
        let mut problems: Vec<Problem> = self.short_lists.values().cloned().collect();
        for (&of, &(count, line)) in &self.unreadable {
            problems.push(Problem::Unreadable { of, place: self.file_line(line), count });
        }
        // A cut matters only if something of the file went into the snapshot.
        if self.is_used {
            for (&of, &line) in &self.cut_lines {
                problems.push(Problem::Cut { of, place: self.file_line(line) });
            }
        }
        for (&cause, &line) in &self.damage_lines {
            problems.push(Problem::Damaged { place: self.file_line(line), cause });
        }
        if let Some(line) = self.packed_log_line {
            let place = self.file_line(line);
            problems.push(Problem::DamagedLog { place, damage: LogDamage::Packed });
        }
        problems
    }

    /// Hands over the Regions that were assembled from rows of `tikv_region_peers`. Their rows can
    /// be anywhere in the file, so the Regions are complete only at its end.
    fn finish_regions_from_rows(&mut self) {
        for (_, parsed) in std::mem::take(&mut self.regions_from_rows) {
            if pd::are_valid_peers(&parsed.region.peers) {
                self.reader.regions.push(parsed);
            } else {
                // No single row is at fault, so point at the first line of the file.
                self.note_unreadable(ListKind::Regions, 1);
            }
        }
    }

    /// Hands the file's results and problems over to the reader.
    fn finish(mut self) {
        self.finish_regions_from_rows();
        self.end_node_table(None);
        self.is_used |= self.logs.has_log();

        // A diagnosis may conclude that a table has no TiFlash replica, or that no rule exists,
        // only from a list that is known to be complete.
        let has_replicas = self.has_tiflash_replicas && self.is_intact(ListKind::Tables);
        let has_rules =
            self.is_intact(ListKind::Rules) && rules::cover_all_keys(&self.listed_rules);

        let mut problems = self.problems();
        let fault = self.export_fault();
        if let Some(fault) = fault {
            problems.push(Problem::FailedExport { file: self.name.to_owned(), fault });
        }
        if self.logs.has_overflowed() {
            problems.push(Problem::Dropped { file: self.name.to_owned() });
        }

        let has_damage = self.has_damage();
        let FileParser { name, reader, logs, dump, .. } = self;
        reader.snapshot.problems.extend(problems);
        reader.snapshot.has_tiflash_replicas |= has_replicas;
        reader.snapshot.has_all_rules |= has_rules;
        let logs = logs.finish(name, &mut reader.log_copy_bytes);
        reader.logs.extend(logs);
        reader.recoveries.push(self.recovery);
        if !dump.logs.is_empty() {
            reader.dumps.push((name.to_owned(), dump));
        }

        reader.used_files += usize::from(self.is_used || has_damage);
        // List an unused file, unless a problem already explains it.
        if !self.is_used && !has_damage && fault.is_none() {
            reader
                .unused_files
                .entry(main_kind(self.unused_counts))
                .or_default()
                .push(name.to_owned());
        }
    }
}

/// The kind of content that best describes an unused file, given the count of each kind in it.
/// Plain text ranks last, because prompts and prose surround everything.
fn main_kind(counts: BTreeMap<ContentKind, u64>) -> ContentKind {
    let rank = |(kind, count): &(ContentKind, u64)| {
        (kind.explains_unused_file(), *kind != ContentKind::Text, *count, *kind)
    };
    counts.into_iter().max_by_key(rank).map_or(ContentKind::Empty, |(kind, _)| kind)
}
