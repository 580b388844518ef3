//! Finds the row of the grammar for a line, and builds the error with suggestions if there is none.

use sim::sorted::StableSort;

use crate::families::pd::config::unknown_option_error;
use crate::families::sql::tables;
use crate::grammar::syntax::{CommandTool, Syntax};
use crate::read::error::{Expected, ParseError, Problem};
use crate::read::suggest::unknown_command;
use crate::read::words::Words;
use crate::request::Request;

/// Parses a line that is not SQL, with the row of `known` that matches the most fixed words.
pub(crate) fn parse_command(
    words: &mut Words<'_>,
    known: &[&Syntax],
    is_for_pd_ctl: bool,
) -> Result<Request, ParseError> {
    match longest_match(words, known.iter().copied()) {
        Some((length, syntax)) => {
            for _ in 0..length {
                words.next();
            }
            let parse = syntax.parse.unwrap_or(tables::parse_statement);
            parse(words)
        }
        None => {
            let mut error = unknown_command_error(words, known);
            // Without `pd-ctl` in front, the word may be meant for any program, so pd-ctl's
            // error would mislead.
            if let Problem::UnknownCommand { word, of, near } = &error.problem
                && of == "pd-ctl"
                && !is_for_pd_ctl
            {
                error.problem = Problem::NoCommand { word: word.clone(), near: near.clone() };
            }
            Err(error)
        }
    }
}

/// The row of `known` that matches the most fixed words of the line, and the number of those words.
pub(crate) fn longest_match<'a>(
    words: &Words<'_>,
    known: impl Iterator<Item = &'a Syntax>,
) -> Option<(usize, &'a Syntax)> {
    let first = words.peek()?.text;
    let candidates = known.filter(|syntax| syntax.words.starts_with(first));
    let begun = candidates.filter_map(|syntax| Some((syntax.matched_length(words)?, syntax)));
    begun.max_by_key(|(length, _)| *length)
}

/// The error for a line that matches no row. Consumes words while they still begin some command, so
/// that the error points at the first wrong one.
fn unknown_command_error(words: &mut Words<'_>, known: &[&Syntax]) -> ParseError {
    let mut matched_words = String::new();
    let mut candidates = known.to_vec();
    for index in 0.. {
        let next = fixed_words_at(&candidates, index);
        let Some(word) = words.peek().filter(|word| next.iter().any(|next| next == word.text))
        else {
            return wrong_word_error(&matched_words, next, &candidates, words);
        };
        candidates.retain(|syntax| syntax.words.split(' ').nth(index) == Some(word.text));
        matched_words += if matched_words.is_empty() { "" } else { " " };
        matched_words += word.text;
        words.next();
    }
    unreachable!("a line has an end")
}

/// The distinct fixed words that these commands have at `index`. SQL keywords are in lower case.
fn fixed_words_at(known: &[&Syntax], index: usize) -> Vec<String> {
    let mut next: Vec<String> = Vec::new();
    for syntax in known {
        let word = syntax.words.split(' ').nth(index).map(|word| match syntax.tool() {
            CommandTool::Sql => word.to_ascii_lowercase(),
            CommandTool::PdCtl
            | CommandTool::Tiup
            | CommandTool::Shell
            | CommandTool::Simulator => word.to_owned(),
        });
        if let Some(word) = word
            && !next.contains(&word)
        {
            next.push(word);
        }
    }
    next
}

/// The error for a missing or wrong word after `group`, the words matched so far. `candidates` are
/// the commands that begin with `group`, and `next` are their possible next words.
fn wrong_word_error(
    group: &str,
    next: Vec<String>,
    candidates: &[&Syntax],
    words: &Words<'_>,
) -> ParseError {
    let is_pd_ctl = candidates.iter().all(|syntax| syntax.tool() == CommandTool::PdCtl);
    match words.peek() {
        Some(word) if group.is_empty() => {
            unknown_command(word, "pd-ctl", &first_words_to_suggest(word.text, candidates))
        }
        // pd-ctl passes any option of `config set` on, so the error is PD's.
        _ if group == "config set" => unknown_option_error(words),
        Some(word) if is_pd_ctl => unknown_command(word, &format!("pd-ctl {group}"), &next),
        // pd-ctl prints its usage if a subcommand is missing.
        None if is_pd_ctl => {
            let placeholder = match group {
                "member leader" => "<subcommand>",
                "operator add" => "<operator>",
                "scheduler add" => "<scheduler>",
                _ => "[command]",
            };
            words.error_at_end(Problem::Usage {
                message: None,
                usage: format!("{group} {placeholder}"),
            })
        }
        Some(word) if group == "tikv-test" => unknown_command(word, group, &next),
        // For the other tools, list the words that may come next, with an example.
        Some(_) | None => {
            let example = candidates.first().map_or(String::new(), |syntax| syntax.example());
            words.expected(Expected::OneOf(next, example))
        }
    }
}

/// The sorted first words of the `commands` that may be suggested for an unknown first word.
/// Any command of pd-ctl may be. Many others inject faults, so they are suggested only if their
/// first two letters are those of `typed`, and never if they destroy data.
fn first_words_to_suggest(typed: &str, commands: &[&Syntax]) -> Vec<String> {
    let typed = typed.to_ascii_lowercase();
    let begins_alike =
        |syntax: &Syntax| syntax.words.to_ascii_lowercase().get(..2) == typed.get(..2);
    let destroys = |syntax: &Syntax| {
        let first = syntax.words.split(' ').next().unwrap_or_default();
        ["drop", "lose"].contains(&first.to_ascii_lowercase().as_str())
    };
    let may_suggest = |syntax: &&Syntax| {
        syntax.tool() == CommandTool::PdCtl || (begins_alike(syntax) && !destroys(syntax))
    };

    let suggested: Vec<&Syntax> = commands.iter().copied().filter(may_suggest).collect();
    let mut first_words = fixed_words_at(&suggested, 0);
    first_words.stable_sort();
    first_words
}
