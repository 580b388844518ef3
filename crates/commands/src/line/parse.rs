//! Parses a line of the console into a [`Request`]. Start at [`parse_request`], which dispatches on
//! the kind of line.

use crate::families::host::{self, launchers, tikv_ctl};
use crate::families::pd::abbreviations::SubcommandMatching;
use crate::families::pd::config_path;
use crate::families::pd::prefix::skip_pd_ctl;
use crate::families::sql::tables;
use crate::grammar::not_modelled;
use crate::grammar::syntax::{CommandTool, Syntax};
use crate::line::catalog::syntaxes_for;
use crate::line::{help_topic, jq, lookup, pipes};
use crate::read::error::{ParseError, Problem};
use crate::read::shell;
use crate::read::words::Words;
use crate::request::Request;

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
pub(crate) fn check_hyphens(words: &Words<'_>) -> Result<(), ParseError> {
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
    if let Some(topic) = asked_help_topic(&words, matching) {
        return help_topic::parse_topic(&Words::new(number, &topic)).map_err(|error| ParseError {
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
pub(crate) fn parse_by_grammar(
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
    config_path::remove_section(words)?;

    // If a real command that is not simulated matches more words than any row of the grammar, say
    // that it is not simulated instead of misreading the line.
    let candidates =
        syntaxes_for(line).filter(|syntax| !is_for_pd_ctl || syntax.tool() == CommandTool::PdCtl);
    let candidates: Vec<&Syntax> = candidates.collect();
    let matched_words =
        lookup::longest_match(words, candidates.iter().copied()).map_or(0, |(length, _)| length);
    not_modelled::check(words, matched_words)?;
    lookup::parse_command(words, &candidates, is_for_pd_ctl)
}

/// If the line asks a tool for help (`--help`, `pd-ctl help`, or `pd-ctl` alone), returns the words
/// of the command that it asks about.
fn asked_help_topic(words: &Words<'_>, matching: SubcommandMatching) -> Option<String> {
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
pub(crate) fn piped_into_pd_ctl(command: &str, program: &str) -> Option<String> {
    let mut echo = Words::new(1, command);
    let mut tool = Words::new(1, program);
    launchers::skip_launchers(&mut tool).ok()?;
    if !echo.skip("echo") || skip_pd_ctl(&mut tool) != Ok(true) {
        return None;
    }

    let input: Vec<String> = echo.shell_arguments().into_iter().map(|word| word.text).collect();
    // Insert the input after pd-ctl's own arguments, before any later pipe.
    let pd_ctl = shell::split_at(program, '|').map_or(program, |(first, _)| first);
    let later_pipes = &program[pd_ctl.len()..];
    Some(format!("{pd_ctl} {} {later_pipes}", input.join(" ")))
}
