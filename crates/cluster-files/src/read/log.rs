//! Logs in the unified log format or as JSON, and the errors of tools, one line at a time.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::{DateTime, date};
use sim::{RegionId, StoreId, TableId};

use super::line::Kind;
use super::{members, printable};
use crate::errors::Known;
use crate::{Message, Sighting};

/// How many stores, Regions or tables are kept for each kind of message in one file.
const SUBJECTS: usize = 1_000;

/// How many details are kept for one message.
const DETAILS: usize = 10;

/// A TiFlash learner that lacks so many entries is catching up. Under writes, each lacks a few.
const FAR_BEHIND: u64 = 1_000;

/// The messages that still hold at the current line of one file.
#[derive(Default)]
pub(super) struct Log {
    /// Whether a line in one of the two formats was read.
    pub(super) is_read: bool,
    /// Whether a message was left out, because its kind had [`SUBJECTS`] subjects already.
    pub(super) has_overflowed: bool,
    /// By the message with the subject 0, so that a flood of one kind cannot push out another.
    seen: BTreeMap<Message, BTreeMap<Message, Lines>>,
    /// "resolve store not found", and the failed requests of PD's client. They accompany the line
    /// about the lookup where that is logged, and so count only without it.
    hints: BTreeMap<StoreId, Lines>,
    end_ms: Option<u64>,
}

#[derive(Default)]
struct Lines {
    count: u64,
    last_ms: Option<u64>,
    details: BTreeSet<String>,
}

impl Lines {
    fn add(&mut self, at: Option<u64>) {
        (self.count, self.last_ms) = (self.count + 1, at.or(self.last_ms));
    }
}

const LOOKUPS: [fn(StoreId) -> Message; 3] =
    [Message::StoreNotFound, Message::StoreTombstone, Message::ResolveFailed];

const FAILED_STARTS: [Message; 11] = [
    Message::AddressHeld(StoreId(0)),
    Message::RefusedForLabels,
    Message::RefusedForRelease,
    Message::RefusedWithoutRules,
    Message::RefusedAsTombstone,
    Message::DuplicateAddress,
    Message::ClusterIdMismatch,
    Message::PdUnreachable,
    Message::Starting,
    Message::DamagedFile,
    Message::Panic,
];

impl Log {
    /// Takes in a line of TiKV, PD or TiDB. Returns whether it has one of the two formats.
    pub(super) fn line(&mut self, kind: Kind, line: &str) -> bool {
        let Some(message) = message(line) else { return false };
        let at = time(line);
        (self.is_read, self.end_ms) = (true, at.or(self.end_ms));
        if kind == Kind::TikvLog {
            self.of_tikv(message, line, at);
        } else {
            self.of_pd_or_tidb(message, line, at);
        }
        true
    }

    /// Takes in a line of TiFlash's own log, or of no log. Returns whether it is of use.
    pub(super) fn other(&mut self, kind: Kind, line: &str) -> bool {
        if kind != Kind::Log {
            let Some(known) = Known::in_line(line) else { return false };
            self.add_plain(known.message(), None);
            return true;
        }
        let Some(message) = message(line) else { return false };
        let at = time(line);
        self.end_ms = at.or(self.end_ms);
        self.of_tiflash(message, at).is_some()
    }

    /// TiFlash: `Region::waitIndex`.
    fn of_tiflash(&mut self, message: &str, at: Option<u64>) -> Option<()> {
        let (region, wait) = message.split_once("wait learner index")?;
        let is_behind = if region.ends_with("need to ") {
            let applied = region.rsplit_once("index")?.1.trim_start_matches([' ', '=']);
            let wanted = number(wait.trim_start_matches([':', ' ']))?;
            wanted.saturating_sub(number(applied)?) >= FAR_BEHIND
        } else {
            wait.contains(" timeout")
        };
        if is_behind {
            self.add_plain(Message::TiflashBehind, at);
        }
        Some(())
    }

    fn of_tikv(&mut self, message: &str, line: &str, at: Option<u64>) -> Option<()> {
        let is = |begin: &str| message.starts_with(begin);
        let store = || field(line, "store_id").map(StoreId);
        let named = || number(line.split_once("invalid store ID ")?.1).map(StoreId);
        let region = || field(line, "region_id").map(RegionId);
        if is("resolve store address failed") {
            let kind = match () {
                () if line.contains("StoreTombstone(") || line.contains("has been removed") => {
                    Message::StoreTombstone
                }
                () if line.contains("invalid store ID") => Message::StoreNotFound,
                () => Message::ResolveFailed,
            };
            // A line that was cut before its last field still names the store in the error.
            self.add(kind, store().or_else(named)?, StoreId(0), at);
        } else if is("store is not found in PD, retrying resolve") {
            self.add(Message::StoreNotFound, store()?, StoreId(0), at);
        } else if is("request failed") && line.contains("duplicated store address") {
            self.add_duplicate(line, at);
        } else if is("store heartbeat failed") && line.contains(" not found") {
            let (_, store) = line.split_once(" not found")?.0.rsplit_once("store ")?;
            self.add(Message::HeartbeatRefused, StoreId(store.parse().ok()?), StoreId(0), at);
        } else if is("resolve store not found") || is("request failed") {
            let store = if is("request failed") { named() } else { store() }?;
            if self.hints.len() < SUBJECTS || self.hints.contains_key(&store) {
                self.hints.entry(store).or_default().add(at);
            } else {
                self.has_overflowed = true;
            }
        } else if is("resolve store address ok") {
            let store = store()?;
            self.hints.remove(&store);
            LOOKUPS.into_iter().for_each(|kind| self.end(kind(StoreId(0)), kind(store)));
        } else if is("wait connect timeout") || is("connection abort") {
            self.add_failed_connection(store()?, at);
        } else if is("connection established") {
            self.end(Message::ConnectFailed(StoreId(0)), Message::ConnectFailed(store()?));
        } else if is("tombstone peer receives a stale message") {
            self.add(Message::DestroyedPeer, region()?, RegionId(0), at);
        } else if is("canceled generating snap") {
            self.add(Message::SnapshotCanceled, region()?, RegionId(0), at);
        } else if is("disk usage ") {
            match message.split_once("->")?.1 {
                to if to.starts_with("Normal") => drop(self.seen.remove(&Message::DiskFull)),
                to if to.starts_with("Al") => self.add_plain(Message::DiskFull, at),
                _ => {}
            }
        } else if is("validate PD endpoints failed") {
            self.add_plain(Message::PdUnreachable, at);
        } else if is("failed to connect to PD member") {
            let url = line.rsplit_once("endpoints")?.1.trim_start_matches(['=', ':', '"', '\\']);
            let address = url.split(['"', '\\', ' ']).next()?.trim_end().trim_end_matches(']');
            self.add_detail(Message::PdConnectFailed, Some(members::address(address)), at);
        } else if is("connected to PD leader") {
            self.seen.remove(&Message::PdConnectFailed);
        } else if is("Welcome to TiKV") {
            self.end_process();
            self.add_plain(Message::Starting, at);
        } else if is("listening on addr") {
            // Older releases do not say that they are ready.
            self.seen.remove(&Message::Starting);
        } else if is("TiKV is ready to serve") {
            self.end_process();
            self.seen.retain(|kind, _| !FAILED_STARTS.contains(kind));
        } else if is_fatal(line) {
            self.seen.remove(&Message::Starting);
            self.add_fatal(line, at);
        } else if line.contains("[<unknown>]") {
            // Older releases of TiFlash name no source file.
            self.of_tiflash(message, at);
        }
        Some(())
    }

    fn add_fatal(&mut self, line: &str, at: Option<u64>) {
        if line.contains("duplicated store address") {
            return self.add_duplicate(line, at);
        }
        let message = fatal(line);
        let mut words = line.split(|c: char| !c.is_ascii_alphanumeric() && c != '.');
        let detail = if message == Message::DamagedFile {
            words.map(|word| word.trim_end_matches('.')).find(|word| word.ends_with(".sst"))
        } else if message == Message::ClusterIdMismatch {
            words.find(|word| *word == "local");
            words.next().filter(|id| id.parse::<u64>().is_ok())
        } else {
            None
        };
        self.add_detail(message, detail, at);
    }

    fn of_pd_or_tidb(&mut self, message: &str, line: &str, at: Option<u64>) -> Option<()> {
        let is = |begin: &str| message.starts_with(begin);
        let table = || field(line, "tableID").map(TableId);
        if is("operator timeout") {
            self.add(
                Message::OperatorTimeout,
                RegionId(field(line, "region-id")?),
                RegionId(0),
                at,
            );
        } else if is("skip removing tombstone") {
            let store = StoreId(number(message.split_once("id:")?.1)?);
            self.add(Message::TombstoneKept, store, StoreId(0), at);
        } else if is("tikv reports `DiskFull`") {
            let store = StoreId(number(line.split_once("store_id:")?.1)?);
            self.add(Message::WriteRefused, store, StoreId(0), at);
        } else if is("Tiflash replica is not available") {
            self.add(Message::TiflashNotReady, table()?, TableId(0), at);
        } else if is("Tiflash replica is available") {
            self.end(Message::TiflashNotReady(TableId(0)), Message::TiflashNotReady(table()?));
        } else if is_fatal(line) || is("Welcome to ") {
            // Other lines repeat the errors of clients, which the files of PD explain better.
            self.add_plain(Known::in_line(line)?.message(), at);
        }
        Some(())
    }

    fn add<T>(&mut self, kind: impl Fn(T) -> Message, subject: T, zero: T, at: Option<u64>) {
        let (seen, message) = (self.seen.entry(kind(zero)).or_default(), kind(subject));
        if seen.len() < SUBJECTS || seen.contains_key(&message) {
            seen.entry(message).or_default().add(at);
        } else {
            self.has_overflowed = true;
        }
    }

    /// PD's refusal names the store that has the address, unless the line was cut before that.
    fn add_duplicate(&mut self, line: &str, at: Option<u64>) {
        match line.split_once("already registered by id:").and_then(|(_, rest)| number(rest)) {
            Some(holder) => self.add(Message::AddressHeld, StoreId(holder), StoreId(0), at),
            None => self.add_plain(Message::DuplicateAddress, at),
        }
    }

    /// One break is logged for each connection, and by some releases twice. Retries are 5 s apart,
    /// so lines within a second count once.
    fn add_failed_connection(&mut self, store: StoreId, at: Option<u64>) {
        let failures = self.seen.get(&Message::ConnectFailed(StoreId(0)));
        let last = failures.and_then(|all| all.get(&Message::ConnectFailed(store))?.last_ms);
        if last.zip(at).is_none_or(|(last, at)| at.abs_diff(last) >= 1_000) {
            self.add(Message::ConnectFailed, store, StoreId(0), at);
        }
    }

    pub(super) fn add_plain(&mut self, message: Message, at: Option<u64>) {
        self.add(|()| message, (), (), at);
    }

    fn add_detail(&mut self, message: Message, detail: Option<&str>, at: Option<u64>) {
        let lines = self.seen.entry(message).or_default().entry(message).or_default();
        lines.add(at);
        if lines.details.len() < DETAILS {
            lines.details.extend(detail.map(printable));
        }
    }

    fn end(&mut self, kind: Message, message: Message) {
        if let Some(seen) = self.seen.get_mut(&kind) {
            seen.remove(&message);
        }
    }

    /// A new process has no connections and no cached addresses. It registers with PD, and takes
    /// its disk for free without a line about that.
    fn end_process(&mut self) {
        self.hints.clear();
        self.seen.remove(&Message::DiskFull);
        self.seen.remove(&Message::PdConnectFailed);
        let others: [fn(_) -> _; 2] = [Message::ConnectFailed, Message::HeartbeatRefused];
        for kind in LOOKUPS.into_iter().chain(others) {
            self.seen.remove(&kind(StoreId(0)));
        }
    }

    /// The messages that hold at the end of the file.
    pub(super) fn finish(self, file: &str) -> impl Iterator<Item = Sighting> {
        let mut seen: BTreeMap<Message, Lines> = self.seen.into_values().flatten().collect();
        let explained: BTreeSet<Message> = seen.keys().copied().collect();
        for (store, lines) in self.hints {
            if !LOOKUPS.iter().any(|kind| explained.contains(&kind(store))) {
                seen.insert(Message::StoreNotFound(store), lines);
            }
        }
        seen.into_iter().map(move |(message, Lines { count, last_ms, details })| Sighting {
            message,
            file: file.to_owned(),
            count,
            last_ms,
            log_end_ms: self.end_ms,
            details: details.into_iter().collect(),
        })
    }
}

/// A line from its message on. Kubernetes puts a backslash before each quote.
fn message(line: &str) -> Option<&str> {
    let is_json = line.trim_start().starts_with('{');
    let json = || line.split_once("\"message\":").or_else(|| line.split_once("\\\"message\\\":"));
    // `[TIME] [LEVEL] [SOURCE] [MESSAGE]`.
    let text = || line.splitn(4, "] [").nth(3);
    let rest = is_json.then(json).flatten().map(|(_, rest)| rest).or_else(text)?;
    Some(rest.trim_start_matches([' ', '\\', '"']))
}

/// The number in `[name=7]`, `"name":7` or `"name":"7"`.
fn field(line: &str, name: &str) -> Option<u64> {
    line.rmatch_indices(name).find_map(|(at, _)| {
        let rest = line[at + name.len()..].trim_start_matches(['\\', '"']);
        let value = rest.strip_prefix(['=', ':']).filter(|_| line[..at].ends_with(['[', '"']))?;
        number(value.trim_start_matches([' ', '\\', '"']))
    })
}

/// The number that a text begins with. One that ends with the line may have been cut.
fn number(text: &str) -> Option<u64> {
    text[..text.find(|c: char| !c.is_ascii_digit())?].parse().ok()
}

fn is_fatal(line: &str) -> bool {
    ["] [FATAL] [", "\"level\":\"FATAL\"", "\\\"level\\\":\\\"FATAL"]
        .iter()
        .any(|level| line.contains(level))
}

fn fatal(line: &str) -> Message {
    let causes = [
        ("StoreTombstone", Message::RefusedAsTombstone),
        // PD: `cluster.go:checkStoreLabels`, `checkStoreVersion`; `grpc_service.go:PutStore`.
        ("key matching the label was not found", Message::RefusedForLabels),
        ("label configuration is incorrect", Message::RefusedForLabels),
        ("version should compatible", Message::RefusedForRelease),
        ("placement rules is disabled", Message::RefusedWithoutRules),
        ("cluster ID mismatch", Message::ClusterIdMismatch),
        // RocksDB's status for a file that fails its checks.
        ("Corruption: ", Message::DamagedFile),
    ];
    let cause = causes.into_iter().find(|(words, _)| line.contains(words));
    cause.map_or(Message::Panic, |(_, message)| message)
}

/// The first time such as `2025/05/06 10:04:41.004 +08:00`, in Unix milliseconds.
fn time(line: &str) -> Option<u64> {
    const SHAPE: &[u8] = b"0000/00/00 00:00:00.000 +00:00";
    let fits = |(byte, shape): (&u8, &u8)| match shape {
        b'0' => byte.is_ascii_digit(),
        b'+' => matches!(byte, b'+' | b'-'),
        _ => byte == shape,
    };
    let text = line.as_bytes().windows(SHAPE.len()).find(|it| it.iter().zip(SHAPE).all(fits))?;
    let digits = |from: usize, to: usize| {
        text[from..to].iter().fold(0_i16, |sum, digit| sum * 10 + i16::from(digit - b'0'))
    };
    let [month, day, hour, minute, second] = [5, 8, 11, 14, 17].map(|at| digits(at, at + 2) as i8);
    let local = DateTime::new(digits(0, 4), month, day, hour, minute, second, 0).ok()?;
    let offset = i64::from(digits(25, 27) * 60 + digits(28, 30)) * 60;
    let offset = if text[24] == b'-' { -offset } else { offset };
    let seconds = local.duration_since(date(1970, 1, 1).into()).as_secs() - offset;
    (seconds * 1_000 + i64::from(digits(20, 23))).try_into().ok()
}
