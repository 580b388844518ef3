//! Parse errors: the position in the line, the problem, and its message.
//!
//! Where the real tool has a message for the mistake, that is used unchanged: cobra's for pd-ctl
//! (`unknown command … for "pd-ctl"`, `Usage: …`), and TiDB's for SQL.

use std::fmt;

use sim::fault::MessageKind;
use sim::limits::Limit;
use sim::{Millis, SetupError};
use text::{Lang, text};
use tiup_topology::yaml::YamlError;

/// A line that could not be read. Nothing was done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The line, from 1. Always 1 for a line typed alone.
    pub line: usize,
    /// The first character of what is wrong, from 1; one past the end where something is missing.
    pub column: usize,
    pub problem: Problem,
}

#[derive(Clone, PartialEq, Eq)]
pub enum Problem {
    /// Nothing was typed.
    Empty,
    /// No such command at this place. pd-ctl's text, with its suggestion.
    UnknownCommand {
        word: String,
        /// The command it was typed to, e.g. `pd-ctl operator`.
        of: String,
        near: Vec<String>,
    },
    /// The first word of a line is no command of any tool here.
    NoCommand { word: String, near: Vec<String> },
    /// pd-ctl got the wrong arguments; it prints a message if it has one, and its usage.
    Usage {
        /// e.g. `Failed store ids are not specified`.
        message: Option<&'static str>,
        /// e.g. `unsafe remove-failed-stores [<store_id1>,<store_id2>,...] [flags]`.
        usage: String,
    },
    /// pd-ctl answers this and nothing else, e.g. `store_id should be a number`.
    PdCtl(&'static str),
    /// pd-ctl or PD answers this, which repeats what was typed.
    PdAnswer(String),
    /// pd-ctl could not read a number; the text is Go's.
    GoNumber {
        word: String,
        /// Whether it is a number, but too large.
        out_of_range: bool,
    },
    /// A flag that pd-ctl does not have here.
    UnknownFlag(String),
    /// SQL that the console cannot read, and that TiDB may well accept.
    UnreadSql {
        /// The word at which the console gives up.
        word: String,
        /// The nearest simulated statement.
        nearest: String,
    },
    /// TiDB's ERROR 1064, for a statement that is certainly wrong.
    SqlSyntax {
        /// Where TiDB's scanner stood: after the offending word.
        column: usize,
        /// The statement from the offending word on.
        near: String,
    },
    /// Malformed JSON, and what is wrong with it.
    Json(String),
    /// Malformed YAML in a simulated file.
    Yaml(Box<YamlError>),
    /// TiDB's ERROR 1054: the table has no such column.
    UnknownColumn {
        column: String,
        /// TiDB's name for the part of the statement, such as `where clause`.
        clause: &'static str,
    },
    /// Something else should stand here.
    Expected {
        /// The expected input, with an example.
        what: Expected,
        /// The text found there; `None` at the end of the line.
        found: Option<String>,
    },
    /// No message between peers has this name.
    NoMessage(String),
    /// The cluster's stores have names, but none has this one.
    NoNamedStore(String),
    /// The real tool has this command, but the simulation does not. Holds the nearest simulated
    /// command.
    NotModelled(String),
    /// A section of a topology that the simulated TiUP cannot add, or not together with the others.
    TopologySection(String),
    /// A number, but too large to count with.
    TooLarge {
        number: String,
        /// The largest one that is read, with its unit.
        most: String,
    },
    /// A cluster is larger than the simulation allows.
    ClusterLimit(Limit),
    /// The same thing is named twice.
    Twice(String),
    /// A character that has no shape, or changes how its neighbours are laid out.
    Invisible(char),
    /// There is more of something than can be read.
    Limit {
        /// Of what: the key of its plural.
        what: &'static str,
        most: usize,
    },
    /// A scenario file lacks a part: how it is written, or the key of a text.
    Missing(&'static str),
    /// A scenario file has only CR at the ends of its lines.
    CrLineEnds,
    /// A scenario's region names a table that is not listed above it.
    UnknownTable(String),
    /// The cluster that a scenario file describes cannot be built.
    Setup(SetupError),
    /// A run is of another scenario than the one that it is to be replayed with.
    OtherScenario {
        /// The run's.
        recorded: String,
        /// The other one.
        given: String,
    },
    /// A run starts a step that its scenario does not have; counted from 0.
    NoSuchStep(usize),
    /// A run has an input for a cluster that it does not have; counted from 0.
    NoSuchCluster(usize),
    /// The inputs of a run are not in the order of time.
    OutOfOrder(Millis),
}

/// The expected input at a place of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expected {
    /// The input that the text of this key describes.
    Text(&'static str),
    /// One of these words, as in an example.
    OneOf(Vec<String>, String),
}

impl From<&'static str> for Expected {
    fn from(key: &'static str) -> Expected {
        Expected::Text(key)
    }
}

impl Expected {
    /// Describes what was expected, for use in an error message.
    fn text(&self, lang: Lang) -> String {
        match self {
            Expected::Text(key) => lang.text(key).to_owned(),
            Expected::OneOf(words, example) => {
                text!(lang, "expect-one-of", words = one_of(words, lang), example)
            }
        }
    }
}

/// The names that `MSG` stands for in a command's usage.
pub(crate) fn message_kinds() -> String {
    let names: Vec<&str> = MessageKind::ALL.iter().map(|kind| kind.name()).collect();
    names.join(", ")
}

/// Joins words for a message: "`a`, `b` or `c`".
fn one_of(words: &[String], lang: Lang) -> String {
    let quoted: Vec<String> = words.iter().map(|word| format!("`{word}`")).collect();
    match quoted.split_last() {
        Some((last, rest)) if !rest.is_empty() => {
            let rest = rest.join(", ");
            text!(lang, "list-or", rest, last)
        }
        Some(_) | None => quoted.join(""),
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.problem.fmt(f)
    }
}

impl std::error::Error for ParseError {}

/// As people read it, so that the page needs no second text for each.
impl fmt::Debug for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Lang::En))
    }
}

impl std::error::Error for Problem {}

impl Problem {
    /// The text key of a hint, for errors whose own message suggests nothing.
    pub fn hint_key(&self) -> Option<&'static str> {
        let is_unknown = matches!(
            self,
            Self::UnknownCommand { near, .. } | Self::NoCommand { near, .. } if near.is_empty()
        );
        is_unknown.then_some("instead-help")
    }

    /// The error, in words. The output of the real tools is the same in all languages.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Self::Empty => lang.text("problem-empty").to_owned(),
            Self::UnknownCommand { word, of, near } => {
                let suggestions = match near.is_empty() {
                    true => String::new(),
                    false => format!("\n\nDid you mean this?\n\t{}", near.join("\n\t")),
                };
                format!("unknown command \"{word}\" for \"{of}\"{suggestions}")
            }
            Self::NoCommand { word, near } if near.is_empty() => {
                text!(lang, "problem-no-command", word)
            }
            Self::NoCommand { word, near } => {
                text!(lang, "problem-no-command-near", word, near = one_of(near, lang))
            }
            Self::Usage { message, usage } => {
                let message = message.map_or(String::new(), |message| format!("{message}\n"));
                format!("{message}Usage:\n  pd-ctl {usage}")
            }
            Self::PdCtl(text) => (*text).to_owned(),
            Self::PdAnswer(text) => text.clone(),
            Self::GoNumber { word, out_of_range } => {
                let why = if *out_of_range { "value out of range" } else { "invalid syntax" };
                format!("strconv.ParseUint: parsing \"{word}\": {why}")
            }
            Self::UnknownFlag(flag) => format!("unknown flag: {flag}"),
            Self::SqlSyntax { column, near } => format!(
                "ERROR 1064 (42000): You have an error in your SQL syntax; check the manual that \
                 corresponds to your TiDB version for the right syntax to use line 1 column \
                 {column} near \"{near}\""
            ),
            Self::Json(error) => text!(lang, "invalid-json", error),
            Self::Yaml(error) => {
                text!(lang, "problem-yaml", line = error.line, cause = error.cause.text(lang))
            }
            Self::UnreadSql { word, nearest } => text!(lang, "problem-unread-sql", word, nearest),
            Self::UnknownColumn { column, clause } => {
                format!("ERROR 1054 (42S22): Unknown column '{column}' in '{clause}'")
            }
            Self::Expected { what, found: Some(found) } => {
                text!(lang, "problem-expected", what = what.text(lang), found)
            }
            Self::Expected { what, found: None } => {
                text!(lang, "problem-expected-more", what = what.text(lang))
            }
            Self::NoMessage(word) => {
                text!(lang, "problem-no-message", word, kinds = message_kinds())
            }
            Self::NoNamedStore(word) => text!(lang, "problem-no-named-store", word),
            Self::TopologySection(section) => text!(lang, "problem-topology-section", section),
            Self::NotModelled(nearest) => text!(lang, "problem-not-modelled", nearest),
            Self::TooLarge { number, most } => {
                let problem = text!(lang, "problem-too-large", number);
                text!(lang, "problem-with-limit", problem, most)
            }
            Self::ClusterLimit(limit) => {
                text!(
                    lang,
                    "problem-limit",
                    most = limit.maximum(),
                    what = lang.text(limit_unit_key(*limit))
                )
            }
            Self::Twice(what) => text!(lang, "problem-twice", what),
            Self::Invisible(c) => {
                text!(lang, "problem-invisible", code = format!("U+{:04X}", u32::from(*c)))
            }
            Self::Limit { what, most } => {
                text!(lang, "problem-limit", most, what = lang.text(what))
            }
            Self::Missing(what) => text!(lang, "problem-missing", what = lang.text(what)),
            Self::CrLineEnds => lang.text("problem-cr-line-ends").to_owned(),
            Self::UnknownTable(table) => text!(lang, "problem-unknown-table", table),
            Self::Setup(error) => setup_error_text(error, lang),
            Self::OtherScenario { recorded, given } => {
                text!(lang, "replay-other-scenario", recorded, given)
            }
            Self::NoSuchStep(step) => text!(lang, "replay-no-step", step = step + 1),
            Self::NoSuchCluster(cluster) => {
                text!(lang, "replay-no-cluster", cluster = cluster + 1)
            }
            Self::OutOfOrder(at) => text!(lang, "replay-out-of-order", ms = at.0),
        }
    }
}

/// The key of the text that names a limit's unit.
fn limit_unit_key(limit: Limit) -> &'static str {
    match limit {
        Limit::Stores => "limit-stores",
        Limit::Tables => "limit-tables",
        Limit::Regions => "limit-regions",
        Limit::Replicas => "limit-replicas",
        Limit::Peers => "limit-peers",
        Limit::PeerPairs => "limit-peer-pairs",
        Limit::History => "limit-history",
        Limit::RuleCount => "limit-rule-count",
        Limit::Ids => "limit-ids",
    }
}

/// Why the cluster that a file describes cannot be built.
fn setup_error_text(error: &SetupError, lang: Lang) -> String {
    use SetupError as E;
    let twice = |what: String| text!(lang, "problem-twice", what);
    match error {
        E::DuplicateStore(store) => twice(format!("store {store}")),
        E::DuplicateRegion(region) => twice(format!("Region {region}")),
        E::DuplicatePeer(peer) => twice(format!("peer {peer}")),
        E::DuplicateTable(table) => twice(format!("table {table}")),
        E::DuplicateAddress(a, b) => text!(lang, "setup-same-address", a, b),
        E::EmptyRange(region) => text!(lang, "setup-empty-range", region),
        E::Overlap(a, b) => text!(lang, "setup-overlap", a, b),
        E::TwoPeersOnStore(region, store) => text!(lang, "setup-two-peers", region, store),
        E::VoterOnTiFlash(region, store) => text!(lang, "setup-voter-on-tiflash", region, store),
        E::NoVoter(region) => text!(lang, "setup-no-voter", region),
        E::LeaderCannotLead(region, store) => text!(lang, "setup-leader", region, store),
        E::NoTikvStore => lang.text("setup-no-tikv-store").to_owned(),
        E::NoReplicas => lang.text("setup-no-replicas").to_owned(),
        E::HeartbeatPhase(store) => text!(lang, "setup-heartbeat", store),
    }
}
