//! The commands that read a node's log on its host: `journalctl`, and `cat`, `tail`, `grep` and the
//! like with a file such as `tikv.log`.

use sim::host::HostSelector;

use super::{parse_flags, parse_path, parse_unit, query_on_unnamed_host};
use crate::read::error::{ParseError, Problem};
use crate::read::shell;
use crate::read::words::Words;
use crate::request::Request;
use crate::request::filter::LineFilter;
use crate::request::query::{HostQuery, LogSource, Query};

/// The programs that print a whole file.
const PRINTERS: [&str; 3] = ["cat", "less", "more"];

/// The programs that take a file in place of a pipe.
const FILTERS: [&str; 5] = ["egrep", "grep", "head", "tail", "wc"];

fn is_log_path(text: &str) -> bool {
    text.ends_with(".log")
}

pub(super) fn reads_log_file(words: &Words<'_>) -> bool {
    let Some(program) = words.peek() else { return false };
    let is_reader = PRINTERS.contains(&program.text) || FILTERS.contains(&program.text);
    is_reader && words.rest().any(|word| is_log_path(word.text))
}

/// Parses a line that [`reads_log_file`]. A filter other than `tail` becomes a pipe, so
/// `grep ERROR tikv.log` is `cat tikv.log | grep ERROR`.
pub(super) fn parse_file_reader(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let program = words.next_word("expect-command")?;
    let not_modelled = || {
        let nearest =
            if program.text == "tail" { "tail tikv.log" } else { "cat tikv.log | grep …" };
        program.error(Problem::NotModelled(format!("ssh HOST {nearest}")))
    };

    // Take the file out. The other arguments are those that the program has after a pipe.
    let mut arguments = words.shell_arguments();
    let file_index = arguments.iter().rposition(|argument| is_log_path(&argument.text));
    let file = arguments.remove(file_index.ok_or_else(not_modelled)?);
    let source = LogSource::File(parse_path(file.word())?);
    if PRINTERS.contains(&program.text) && arguments.is_empty() {
        return query_on_unnamed_host(HostQuery::Log { source, last_lines: None });
    }

    let mut filter_line = program.text.to_owned();
    for argument in &arguments {
        filter_line += &format!(" {}", shell::quoted_if_needed(&argument.text));
    }
    let filter = LineFilter::parse(&filter_line).ok_or_else(not_modelled)?;
    if let LineFilter::Tail(count) = filter {
        return query_on_unnamed_host(HostQuery::Log { source, last_lines: Some(count) });
    }
    let whole_log = Query::Host(HostSelector::Unnamed, HostQuery::Log { source, last_lines: None });
    Ok(Request::Query(Query::Piped(Box::new(whole_log), vec![filter])))
}

pub(super) fn parse_journalctl(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let nearest = "ssh HOST journalctl -u tikv-20160 -n 20";
    let known = "--unit|-u= --lines|-n= --no-pager --pager-end|-e --catalog|-x";
    let flags = parse_flags(words, known, nearest)?;
    if !flags.positional.is_empty() || flags.count("--unit") > 1 {
        return Err(words.error_at_end(Problem::NotModelled(nearest.to_owned())));
    }

    let source = LogSource::Journal(flags.value("--unit").map(parse_unit).transpose()?);
    let mut last_lines = None;
    if let Some(count) = flags.value("--lines") {
        last_lines = Some(count.text.parse().map_err(|_| count.expected("expect-number"))?);
    }
    query_on_unnamed_host(HostQuery::Log { source, last_lines })
}
