//! The grammar of the console. [`parse`] turns a typed line into a [`Request`], whose `Display`
//! prints it again. [`Invocation`] reads a line that is meant for a real cluster, and keeps which
//! cluster it names.
//!
//! Lines are typed as on a real cluster. pd-ctl's commands may have `pd-ctl` in front, or the
//! longer `tiup ctl:v8.5.2 pd -u http://…`. SQL is case-insensitive.
//!
//! # Where things are
//!
//! The folders are layers, and each imports only those before it:
//!
//! - `naming`: the names of stores in texts;
//! - `link_clauses`: the words for faults of the network;
//! - `nodes`: the nodes that a name, a host or a group stands for;
//! - `read`: words, flags, a shell's quoting, JSON, YAML and errors;
//! - `request`: the parsed form of a line, as data;
//! - `grammar`: the types of the tables that describe commands, such as [`Syntax`];
//! - `families`: those tables and their parsers, in one folder for each tool;
//! - `line`: parsing and printing a whole line, whichever tool it is for;
//! - `console`: completion, help, menus and the status of a wait.
//!
//! Two modules of `families` call [`parse`] despite this order: `host` parses the command after
//! `ssh`, and `pd::curl` translates a call into a line of pd-ctl. [`look`] is in no layer, and
//! imports none.
//!
//! # One line
//!
//! For `pd-ctl store 502 | grep state`, `line::parse` splits off the pipe and skips `pd-ctl`.
//! `line::lookup` finds the row `store` of `families::pd::queries`, whose parser reads `502` into
//! [`Query::Store`]. `line::pipes` then attaches the [`LineFilter`].
//!
//! # Adding a command
//!
//! Copy a row of `SYNTAX` in the module of `families` that has the related commands, and a row of
//! `OFFERS` to put it into a menu. The compiler asks for the arms that print the new request, and
//! for its row in `line::recognize`. List a new module's tables in `line::catalog`.

pub mod link_clauses;
mod naming;
mod nodes;
mod read;
mod request;
mod grammar;
mod families;
mod line;
mod console;

pub mod look;

pub use console::complete::{Candidate, Completion, CompletionNames, complete};
pub use console::help::{help, help_on, lesson_help};
pub use console::menu;
pub use console::status::{
    ConditionStatus, has_rows, holds, live_tiflash_replicas, live_voters, measure_value,
    wait_status,
};
pub use families::files::file_text;
pub use families::files::rule_json::{bundle_json, rule_json};
pub use families::pd::abbreviations::SubcommandMatching;
pub use families::pd::config_change::ConfigChange;
pub use families::simulator::waits::parse_condition;
pub use families::tiup::{cluster_name, is_plain_name, with_cluster_name};
pub use grammar::arguments;
pub use grammar::pattern::Slot;
pub use grammar::syntax::{CommandTool, Syntax, is_real};
pub use line::catalog::{all_syntaxes, syntaxes};
pub use line::describe::{describe_command, reply};
pub use line::named::print_for_cluster;
pub use line::parse::{parse, parse_for_releases, parse_line};
pub use line::pasted::{is_commented_command, split_pasted, without_comment, without_prompt};
pub use naming::{Naming, StoreHosts};
pub use nodes::{NodeNames, Process};
pub use read::error::{Expected, ParseError, Problem};
pub use read::words;
pub use request::filter::LineFilter;
pub use request::invocation::{Invocation, TiupCall, TiupVerb};
pub use request::measure::{Bound, ClusterMeasure};
pub use request::query::{
    ConfigQuery, HostQuery, LogSource, MemberQuery, Query, TikvCtlTarget, TopRegionsBy,
};
pub use request::select::{Select, SqlComparison};
pub use request::wait::{Condition, DEFAULT_LIMIT_MS, Wait};
pub use request::{ConsoleOutcome, Request};
