//! The grammar of the console. [`parse`] turns a typed line into a [`Request`], whose `Display`
//! prints it again. Start at `parse_request`, which dispatches on the kind of line.
//!
//! Commands are grouped into families, one module each. A family has a table `SYNTAX`, whose rows
//! ([`Syntax`]) drive parsing, completion, `help` and "did you mean"; a table `OFFERS` of menu
//! items; and functions that print its commands. To add a command, copy a row of each table, and
//! add an arm in `recognize`. Rows name their texts by keys of the crate `text`.
//!
//! Lines are typed as on a real cluster. pd-ctl's commands may have `pd-ctl` in front, or the
//! longer `tiup ctl:v8.5.2 pd -u http://…`. SQL is case-insensitive.
//!
//! [`Invocation`] reads a line that is meant for a real cluster, and keeps which cluster it names.

// The families.
#[path = "families/simulator/clients.rs"]
mod clients;
#[path = "families/pd/config_queries.rs"]
mod config_queries;
#[path = "families/pd/curl.rs"]
mod curl;
#[path = "families/files/mod.rs"]
mod files;
#[path = "request/grep.rs"]
mod grep;
#[path = "console/help.rs"]
mod help;
#[path = "families/host/mod.rs"]
mod host;
#[path = "line/jq.rs"]
mod jq;
#[path = "request/measure.rs"]
mod measure;
#[path = "families/simulator/network.rs"]
mod network;
#[path = "families/pd/operators.rs"]
mod operators;
#[path = "families/pd/admin.rs"]
mod pd;
#[path = "families/pd/config.rs"]
mod pd_config;
#[path = "line/pipes.rs"]
mod pipes;
#[path = "families/pd/members.rs"]
mod pd_members;
#[path = "families/pd/queries.rs"]
mod queries;
#[path = "families/pd/recovery.rs"]
mod recovery;
#[path = "families/sql/policies.rs"]
mod policies;
#[path = "families/pd/rules.rs"]
mod rules;
#[path = "families/pd/schedulers.rs"]
mod schedulers;
#[path = "families/sql/select.rs"]
mod select;
#[path = "families/pd/store_config.rs"]
mod store_config;
#[path = "families/simulator/stores.rs"]
mod stores;
#[path = "families/sql/tables.rs"]
mod tables;
#[path = "families/host/tikv_ctl.rs"]
mod tikv_ctl;
#[path = "families/simulator/tikv_test.rs"]
mod tikv_test;
#[path = "families/tiup/mod.rs"]
mod tiup;
#[path = "families/simulator/waits.rs"]
mod waits;

#[path = "families/pd/abbreviations.rs"]
mod abbreviations;
#[path = "grammar/arguments.rs"]
pub mod arguments;
#[path = "console/complete.rs"]
mod complete;
#[path = "read/error.rs"]
mod error;
#[path = "read/flags.rs"]
mod flags;
#[path = "line/invocation.rs"]
mod invocation;
#[path = "read/json.rs"]
mod json;
pub mod look;
#[path = "grammar/menu_item.rs"]
pub mod menu;
#[path = "grammar/not_modelled.rs"]
mod not_modelled;
#[path = "line/pasted.rs"]
mod pasted;
#[path = "grammar/pattern.rs"]
mod pattern;
#[path = "line/recognize.rs"]
mod recognize;
#[path = "request/mod.rs"]
mod request;
#[path = "families/files/rule_json.rs"]
mod rule_json;
#[path = "read/shell.rs"]
mod shell;
#[path = "families/sql/statement.rs"]
mod statement;
#[path = "console/status.rs"]
mod status;
#[path = "grammar/syntax.rs"]
mod syntax;
#[path = "families/tiup/call.rs"]
mod tiup_call;
#[path = "families/files/topology.rs"]
mod topology;
#[path = "read/words.rs"]
pub mod words;
#[path = "read/yaml.rs"]
mod yaml;

use menu::MenuItemSpec;
use words::{Word, Words};

pub use abbreviations::SubcommandMatching;
pub use complete::{Candidate, Completion, CompletionNames, complete};
pub use config_queries::ConfigQuery;
pub use error::{Expected, ParseError, Problem};
pub use files::file_text;
pub use help::{help, help_on, lesson_help};
pub use host::HostQuery;
pub use invocation::Invocation;
pub use measure::{Bound, ClusterMeasure};
pub use pasted::{is_commented_command, split_pasted, without_prompt};
pub use pattern::Slot;
pub use pd_members::MemberQuery;
pub use pipes::LineFilter;
pub use queries::TopRegionsBy;
pub use request::{
    Condition, ConsoleOutcome, DEFAULT_LIMIT_MS, Query, Request, Wait, describe_command,
};
pub use rule_json::{bundle_json, rule_json};
pub use select::{Select, SqlComparison};
pub use status::{
    ConditionStatus, has_rows, holds, live_tiflash_replicas, live_voters, measure_value,
    wait_status,
};
pub use syntax::{CommandTool, Syntax, is_real};
pub use tikv_ctl::TikvCtlTarget;
pub use tiup::{cluster_name, with_cluster_name};
pub use tiup_call::{TiupCall, TiupVerb};
pub use waits::parse_condition;

/// How each command is typed, in the order in which `help` lists them.
const SYNTAX: &[&[Syntax]] = &[
    stores::SYNTAX,
    tiup::SYNTAX,
    host::SYNTAX,
    files::SYNTAX,
    tikv_ctl::SYNTAX,
    network::SYNTAX,
    clients::SYNTAX,
    queries::SYNTAX,
    config_queries::SYNTAX,
    pd_members::SYNTAX,
    pd::SYNTAX,
    curl::SYNTAX,
    schedulers::SYNTAX,
    store_config::SYNTAX,
    operators::BY_IDS,
    operators::SYNTAX,
    pd_config::SYNTAX,
    rules::SYNTAX,
    recovery::SYNTAX,
    tables::SYNTAX,
    policies::SYNTAX,
    select::SYNTAX,
    waits::SYNTAX,
    tikv_test::SYNTAX,
];

/// The items of all menus, in their order within a group.
const OFFERS: &[&[MenuItemSpec]] = &[
    stores::OFFERS,
    network::OFFERS,
    clients::OFFERS,
    pd_members::OFFERS,
    pd::OFFERS,
    store_config::OFFERS,
    operators::OFFERS,
    pd_config::OFFERS,
    recovery::OFFERS,
    queries::OFFERS,
    config_queries::OFFERS,
    schedulers::OFFERS,
    rules::OFFERS,
    tikv_ctl::OFFERS,
    tiup::OFFERS,
    host::OFFERS,
    tables::OFFERS,
    policies::OFFERS,
    select::OFFERS,
    waits::OFFERS,
];

/// How each command is typed, in the order in which `help` lists them.
pub fn syntaxes() -> impl Iterator<Item = &'static Syntax> {
    syntaxes_for("")
}

/// The whole grammar, including the commands that `help` does not list.
pub fn all_syntaxes() -> impl Iterator<Item = &'static Syntax> {
    SYNTAX.iter().flat_map(|family| family.iter())
}

/// The commands that `line` can mean.
fn syntaxes_for(line: &str) -> impl Iterator<Item = &'static Syntax> + use<> {
    all_syntaxes().filter(is_visible_for(line))
}

/// Returns a filter for the commands that `line` can mean. Those of `tikv-test` serve tests and old
/// saved runs, so they are hidden until that word is typed.
fn is_visible_for(line: &str) -> impl Fn(&&Syntax) -> bool + use<> {
    let wants_test = line.split_whitespace().next() == Some("tikv-test");
    move |syntax| wants_test || !syntax.words.starts_with("tikv-test")
}

/// The real tool's output after it has accepted a command. Empty for SQL.
pub fn reply(command: &sim::Command) -> &'static str {
    // One row of the grammar sets the limit of one store or of all, but the replies differ.
    if let sim::Command::Pd(sim::PdCommand::SetStoreLimit { store: None, .. }) = command {
        return "Success! Set store limit successfully.";
    }
    Request::Command(command.clone()).syntax().map_or("", |syntax| syntax.reply)
}

/// Reads one line, whose subcommands are written in full.
///
/// # Errors
/// Where the line goes wrong and what would be right; the real tool's answer where it has one.
pub fn parse(line: &str) -> Result<Request, ParseError> {
    parse_line(1, line, SubcommandMatching::Exact)
}

/// Parses a line as the tools of these `releases` read it. The request does not remember a spelling
/// that only old tools accept, so a saved run means the same in every release.
///
/// # Errors
/// As [`parse`].
pub fn parse_for_releases(
    line_number: usize,
    line: &str,
    releases: &[sim::Release],
) -> Result<Request, ParseError> {
    let line = tikv_ctl::with_current_flags(line, releases);
    parse_line(line_number, &line, SubcommandMatching::from_releases(releases.iter().copied()))
}

/// Parses the line with this `line_number` of a file.
///
/// # Errors
/// As [`parse`].
pub fn parse_line(
    line_number: usize,
    line: &str,
    matching: SubcommandMatching,
) -> Result<Request, ParseError> {
    // Refuse a line that is too long, or has invisible characters.
    Words::check_line(line_number, line)?;
    let request = parse_request(line_number, line, matching)?;

    // Inline JSON or YAML is printed with all its fields, so it can outgrow the typed line. Saved
    // runs hold the printed line, which therefore has to pass the same check.
    if may_contain_json_or_yaml(line) {
        Words::check_line(line_number, &request.to_string())
            .map_err(|error| ParseError { column: 1, ..error })?;
    }
    Ok(request)
}

/// Whether the line has a JSON object, or a key of a TiUP topology such as `tikv_servers`.
fn may_contain_json_or_yaml(line: &str) -> bool {
    line.contains('{') || line.contains("_servers")
}

/// Parses a line of any kind: SQL, a pipeline, or a single command. `number` is the line number for
/// errors.
fn parse_request(
    number: usize,
    line: &str,
    matching: SubcommandMatching,
) -> Result<Request, ParseError> {
    let mut words = Words::new(number, line);
    if words.is_empty() {
        return Err(words.error_at_end(Problem::Empty));
    }

    if tables::is_sql(&words) {
        // Refuse real statements that are not simulated. No simulated one has matched words yet.
        let matched_words = 0;
        not_modelled::check(&words, matched_words)?;
        return tables::parse_statement(&mut words);
    }
    check_hyphens(&words)?;

    // Pipes and `--jq` are split off first, and the rest is parsed as a line of its own.
    let error_at = |column, problem| ParseError { line: number, column, problem };
    if let Some((command, programs)) = shell::split_at(line, '|') {
        if let Some(joined) = piped_into_pd_ctl(command, programs) {
            return parse_request(number, &joined, matching)
                .map_err(|error| error_at(1, error.problem));
        }
        let pipe_column = command.chars().count() + 1;
        let request = parse_line(number, command, matching)?;
        if request.is_invalid() {
            return Ok(request);
        }
        return pipes::pipe_into(request, programs)
            .map_err(|problem| error_at(pipe_column, problem));
    }
    if let Some((command, filter)) = jq::split_off_filter(line) {
        let request = parse_line(number, &command, matching)?;
        if request.is_invalid() {
            return Ok(request);
        }
        return jq::with_filter(request, filter).map_err(|problem| error_at(1, problem));
    }
    parse_single_command(number, line, words, matching)
}

/// A flag that was copied from an article may have a dash in place of its hyphen. The two look
/// almost the same, so this gets an error of its own.
fn check_hyphens(words: &Words<'_>) -> Result<(), ParseError> {
    match words.rest().find(|word| word.text.starts_with(['–', '—'])) {
        Some(word) => Err(word.expected("expect-hyphen")),
        None => Ok(()),
    }
}

/// Parses a line without SQL, pipes or `--jq`: a request for help, a command of tikv-ctl or the
/// shell, or another row of the grammar. `words` are those of `line`, and `number` is its number.
fn parse_single_command(
    number: usize,
    line: &str,
    mut words: Words<'_>,
    matching: SubcommandMatching,
) -> Result<Request, ParseError> {
    words.unquote();
    words.strip_path();
    if let Some(topic) = help_topic(&words, matching) {
        return help::parse_topic(&Words::new(number, &topic)).map_err(|error| ParseError {
            line: number,
            column: 1,
            problem: error.problem,
        });
    }

    let is_for_pd_ctl = skip_pd_ctl(&mut words)?;
    matching.expand(&mut words, is_for_pd_ctl);
    parse_by_grammar(line, &mut words, is_for_pd_ctl)
}

/// Parses the `words` of `line` that are left after pd-ctl's name and flags, if it has those.
fn parse_by_grammar(
    line: &str,
    words: &mut Words<'_>,
    is_for_pd_ctl: bool,
) -> Result<Request, ParseError> {
    // Of `tiup ctl:VERSION tikv`, only `tikv` is left, which stands for tikv-ctl.
    if words.skip("tikv") {
        return tikv_ctl::parse(words);
    }
    if !is_for_pd_ctl && let Some(request) = host::parse_local(words) {
        return request;
    }

    // If a real command that is not simulated matches more words than any row of the grammar, say
    // that it is not simulated instead of misreading the line.
    let candidates =
        syntaxes_for(line).filter(|syntax| !is_for_pd_ctl || syntax.tool() == CommandTool::PdCtl);
    let candidates: Vec<&Syntax> = candidates.collect();
    let matched_words =
        syntax::longest_match(words, candidates.iter().copied()).map_or(0, |(length, _)| length);
    not_modelled::check(words, matched_words)?;
    syntax::parse_command(words, &candidates, is_for_pd_ctl)
}

/// If the line asks a tool for help (`--help`, `pd-ctl help`, or `pd-ctl` alone), returns the words
/// of the command that it asks about.
fn help_topic(words: &Words<'_>, matching: SubcommandMatching) -> Option<String> {
    let mut rest = words.clone();
    let is_for_pd_ctl = skip_pd_ctl(&mut rest).ok()?;
    matching.expand(&mut rest, is_for_pd_ctl);
    let has_help_command = is_for_pd_ctl && (rest.is_empty() || rest.skip("help"));
    let mut topic: Vec<&str> = rest.rest().map(|word| word.text).collect();

    // `-h` asks only these tools for help. To `df`, for example, it means human-readable sizes.
    let h_means_help = is_for_pd_ctl || matches!(topic[..], ["tiup" | "tikv-ctl", ..]);
    let help_flag = topic.pop_if(|last| *last == "--help" || h_means_help && *last == "-h");
    if !has_help_command && help_flag.is_none() {
        return None;
    }

    // Put `pd-ctl` back in front, so that the topic matches only its commands.
    if is_for_pd_ctl && !topic.is_empty() {
        topic.insert(0, "pd-ctl");
    }
    Some(topic.join(" "))
}

/// Rewrites `echo 'store 1' | pd-ctl` as `pd-ctl store 1`, because pd-ctl appends its input to its
/// arguments. `None` for any other pipeline.
fn piped_into_pd_ctl(command: &str, program: &str) -> Option<String> {
    let mut echo = Words::new(1, command);
    let mut tool = Words::new(1, program);
    invocation::skip_launchers(&mut tool).ok()?;
    if !echo.skip("echo") || skip_pd_ctl(&mut tool) != Ok(true) {
        return None;
    }

    let input: Vec<String> = echo.shell_arguments().into_iter().map(|word| word.text).collect();
    // Insert the input after pd-ctl's own arguments, before any later pipe.
    let pd_ctl = shell::split_at(program, '|').map_or(program, |(first, _)| first);
    let later_pipes = &program[pd_ctl.len()..];
    Some(format!("{pd_ctl} {} {later_pipes}", input.join(" ")))
}

/// Consumes pd-ctl's name and the flags for connecting to PD, and returns whether the line is for
/// pd-ctl. The simulation has only one PD, so those flags are ignored.
fn skip_pd_ctl(words: &mut Words<'_>) -> Result<bool, ParseError> {
    let is_for_pd_ctl = skip_pd_ctl_name(words)?;
    if is_for_pd_ctl {
        parse_pd_ctl_flags(words)?;
    }
    Ok(is_for_pd_ctl)
}

/// Consumes `pd-ctl` or `tiup ctl:VERSION pd`, and returns whether it was there. Of
/// `tiup ctl:VERSION tikv`, leaves `tikv` to be read.
fn skip_pd_ctl_name(words: &mut Words<'_>) -> Result<bool, ParseError> {
    // Look ahead on a copy, so that another `tiup` command stays unconsumed.
    let mut ahead = words.clone();
    let is_ctl = |word: Word<'_>| word.text == "ctl" || word.text.starts_with("ctl:");
    if !(ahead.skip("tiup") && ahead.next().is_some_and(is_ctl)) {
        return Ok(words.skip("pd-ctl"));
    }

    *words = ahead;
    if words.peek().is_some_and(|word| word.text == "tikv") {
        return Ok(false);
    }
    words.expect_word("pd", "expect-tiup-pd")?;
    Ok(true)
}

/// Consumes pd-ctl's flags for connecting to PD, wherever they stand, and returns the URLs of `-u`.
fn parse_pd_ctl_flags(words: &mut Words<'_>) -> Result<Vec<String>, ParseError> {
    let url_lists = words.take_flags(&["-u", "--pd"], "expect-pd-address")?;
    words.take_flags(&["--cacert", "--cert", "--key"], "expect-flag-value")?;
    // If only pd-ctl's own switches remain, drop them, too: the line has no command.
    let global_flags = ["-i", "--interact", "-d", "--detach", "-h", "--help"];
    if words.rest().all(|word| global_flags.contains(&word.text)) {
        while words.next().is_some() {}
    }

    // Any other flag before the command is unknown.
    if let Some(flag) = words.peek().filter(|word| word.text.starts_with('-')) {
        return Err(flag.error(Problem::UnknownFlag(flag.text.to_owned())));
    }
    Ok(url_lists.iter().flat_map(|list| list.text.split(',')).map(str::to_owned).collect())
}
