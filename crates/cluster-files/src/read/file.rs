//! One file or paste: hands each line to its reader, and notes what is missing or damaged.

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

/// What one file has shown so far.
pub(super) struct File<'a> {
    pub(super) name: &'a str,
    pub(super) all: &'a mut Reader,
    /// Whether anything in it could be used.
    pub(super) is_used: bool,
    /// Whether an answer is cut that is none of the lists.
    pub(super) is_cut: bool,
    /// Whether TiUP's table of nodes has begun and not ended.
    is_in_nodes: bool,
    /// Whether a line is a tool's error.
    has_error: bool,
    /// How many lines or values are of each kind that cannot be used.
    others: BTreeMap<Kind, u64>,
    /// The first line in which something is missing.
    cut: BTreeMap<ListOf, u64>,
    /// The first list of each kind that has fewer entries than it says.
    pub(super) too_short: BTreeMap<ListOf, Problem>,
    /// How many entries could not be read, and the line of the first.
    unreadable: BTreeMap<ListOf, (u64, u64)>,
    /// The first line with each kind of damage.
    causes: BTreeMap<Cause, u64>,
    /// What was read last.
    pub(super) list: Option<ListOf>,
    pub(super) origin: Origin,
    /// What the JSON value that is being read has had in it.
    pub(super) current: List,
    /// Regions whose members stand in rows of a table.
    pub(super) rows: BTreeMap<RegionId, Found>,
    /// Whether it has a result of `tiflash_replica`, cut or not.
    pub(super) has_replicas: bool,
    /// The rules of its unfiltered lists.
    pub(super) listed_rules: Vec<Rule>,
    pub(super) recovery: Vec<RecoveryStage>,
    pub(super) dump: Dump,
    pub(super) masked: Masked,
    pub(super) log: Log,
}

/// Reads a file to its end. `head` is the beginning of `input`.
pub(super) fn read(
    all: &mut Reader,
    name: &str,
    head: &[u8],
    input: &mut dyn Read,
) -> io::Result<()> {
    all.files.push(name.to_owned());
    let mut file = File {
        name,
        all,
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
    };
    let mut text = Decoded::new(head, input);
    let mut source = Source::new(&mut text);
    match line::no_text(head) {
        Some(kind) if text::Encoding::utf16(head).is_none() => file.note_other(kind),
        Some(_) | None => file.lines(&mut source),
    }
    let line = source.line();
    let result = source.finish();
    if result.is_err() {
        file.note_cut(line);
    }
    if file.masked == Masked::Open {
        file.cut.entry(ListOf::Regions).or_insert(line);
    }
    file.finish();
    result
}

impl File<'_> {
    fn lines(&mut self, source: &mut Source<'_>) {
        let (mut tape, mut table) = (Tape::default(), Table::default());
        while let Some(next) = source.peek().filter(|_| self.masked != Masked::Newer) {
            if source.skip_colour() {
                continue;
            }
            let (line, is_at_start) = (source.line(), source.is_at_line_start());
            let is_last = is_at_start && source.is_in_last_line();
            // The columns in a query that is spread over lines look like a header of CSV.
            let is_query = !table.is_open()
                && self.origin.is_in_query()
                && source
                    .rest_of_line()
                    .trim_ascii_end()
                    .split(|byte| *byte == b',')
                    .skip(1)
                    .any(|it| matches!(it, [] | [b' ', ..]));
            let kind = match is_at_start {
                true if is_query => line::kind(source.rest_of_line()),
                true if table.claims(source.rest_of_line(), is_last) => Line::Row,
                true => line::kind(source.rest_of_line()),
                false => line::rest(next),
            };
            match kind {
                Line::Blank => source.skip_line(),
                Line::Json(begin) => {
                    self.end_table(&mut table, None, line);
                    (0..begin).for_each(|_| source.skip());
                    self.json(source, &mut tape);
                }
                Line::RegionInfo(begin) => {
                    (0..begin).for_each(|_| source.skip());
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

    /// Ends the table, if there is one, and so the answer to the last command.
    fn end_table(&mut self, table: &mut Table, count: Option<u64>, line: u64) {
        let mut has_ended = false;
        table.end(count, &mut |event| {
            has_ended = true;
            self.table_event(event, line);
        });
        if has_ended {
            self.origin.answered();
        }
    }

    fn json(&mut self, source: &mut Source<'_>, tape: &mut Tape) {
        let line = source.line();
        // The beginning of the list was cut.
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

    /// A line that is neither JSON, nor a row, nor from a log.
    fn other(&mut self, kind: Kind, text: &str, table: &mut Table, line: u64) {
        let text = &line::without_colours(text);
        if tiup::is_head(text) || tiup::is_total(text) {
            self.is_in_nodes = tiup::is_head(text);
        }
        if let Some(count) = table::row_count(text) {
            let is_of_replicas = count == 0
                && self.origin.says("tiflash")
                && self.origin.says("replica")
                && !self.origin.is_filtered_query();
            self.end_table(table, Some(count), line);
            self.has_replicas |= is_of_replicas;
            self.is_used |= is_of_replicas;
            self.note_other(if count == 0 { Kind::EmptyAnswer } else { Kind::Text });
            self.origin.answered();
        } else if let Some(node) = Node::read(text) {
            self.all.stores.nodes.insert(node);
            self.is_used = true;
        } else if let Some(name) = tiup::cluster_name(text) {
            let known = &mut self.all.snapshot.cluster_name;
            *known = known.take().max(Some(name));
        } else if let Some((id, status)) = tiup::pd_member(text) {
            self.all.members.add_row(id, status);
            self.is_used = true;
        } else if let Some(stated) = settings::without_evict_leader(text, &self.origin) {
            self.all.settings.add(stated);
            self.is_used = true;
        } else if self.log.other(kind, text) {
            self.origin.answered();
            self.is_used = true;
        } else {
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
        self.unreadable.entry(list).or_insert((0, line)).0 += 1;
    }

    pub(super) fn note_cause(&mut self, cause: Cause, line: u64) {
        self.causes.entry(cause).or_insert(line);
    }

    fn is_intact(&self, list: ListOf) -> bool {
        !self.cut.contains_key(&list) && !self.unreadable.contains_key(&list)
    }

    /// Why the file lacks the answer that it was meant to have. Other files are only unrelated.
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

    fn finish(mut self) {
        for (_, found) in std::mem::take(&mut self.rows) {
            match pd::are_members(&found.region.peers) {
                true => self.all.regions.push(found),
                false => self.note_unreadable(ListOf::Regions, 1),
            }
        }
        self.is_used |= self.log.is_read;
        let has_replicas = self.has_replicas && self.is_intact(ListOf::Tables);
        let has_rules = self.is_intact(ListOf::Rules) && rules::cover_all_keys(&self.listed_rules);

        let place = |line| self.place(line);
        let mut problems: Vec<Problem> = self.too_short.values().cloned().collect();
        for (&of, &(count, line)) in &self.unreadable {
            problems.push(Problem::Unreadable { of, place: place(line), count });
        }
        for (&of, &line) in self.cut.iter().filter(|_| self.is_used) {
            problems.push(Problem::Cut { of, place: place(line) });
        }
        for (&cause, &line) in &self.causes {
            problems.push(Problem::Damaged { place: place(line), cause });
        }

        let fault = self.export_fault();
        if let Some(fault) = fault {
            problems.push(Problem::FailedExport { file: self.name.to_owned(), fault });
        }

        let File { name, all, log, dump, .. } = self;
        all.snapshot.problems.extend(problems);
        if log.has_overflowed {
            all.snapshot.problems.push(Problem::Dropped { file: name.to_owned() });
        }
        all.snapshot.has_tiflash_replicas |= has_replicas;
        all.snapshot.has_all_rules |= has_rules;
        all.snapshot.logs_read += usize::from(log.is_read);
        all.snapshot.sightings.extend(log.finish(name));
        all.recoveries.push(self.recovery);
        if !dump.logs.is_empty() {
            all.dumps.push((name.to_owned(), dump));
        }
        all.used += usize::from(self.is_used);
        if !self.is_used && self.causes.is_empty() && fault.is_none() {
            // Prompts and prose are around everything.
            let rank = |(kind, count): &(Kind, u64)| {
                (kind.names_a_cause(), *kind != Kind::Text, *count, *kind)
            };
            let kind = self.others.into_iter().max_by_key(rank).map_or(Kind::Empty, |it| it.0);
            all.not_used.entry(kind).or_default().push(name.to_owned());
        }
    }
}
