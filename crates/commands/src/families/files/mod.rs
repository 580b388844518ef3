//! Simulated files, such as topologies and placement rules, that commands read. `echo '…' > FILE`
//! writes one, and `<(echo '…')` gives one inline, as in Bash.
//!
//! Start at [`command_with_file`], which handles a command's file argument. [`topology`] and
//! [`rule_json`](mod@rule_json) read and write the two formats.

pub(crate) mod rule_json;
pub(crate) mod topology;

use serde_json::Value;
use sim::Command;
use sim::file::{FileCommand, FileContent, FileReader};
use sim::host::HostSelector;

use crate::families::files::rule_json::{bundle_json, parse_bundle, parse_rule, rule_json};
use crate::grammar::syntax::{Syntax, other};
use crate::read::error::{ParseError, Problem};
use crate::read::flags::{Flags, plain_name};
use crate::read::json::{self, DocumentField};
use crate::read::shell::{self, INLINE_FILE};
use crate::read::words::{Word, Words};
use crate::read::yaml;
use crate::request::query::{HostQuery, Query};
use crate::request::{Request, ok_command};

pub(crate) const SYNTAX: &[Syntax] = &[
    other("echo", "TEXT… > FILE", "command-write-file", parse_echo),
    other("cat", "FILE", "command-cat", cat),
];

/// Parses the arguments of `echo TEXT > FILE`.
fn parse_echo(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let flags = Flags::parse(words, "-e -n")?;
    let (content, name) = match flags.positional.as_slice() {
        [content, redirect, name] if redirect.text == ">" => (content, name.word()),
        // `>FILE`, without a space.
        [content, name] if name.text.starts_with('>') => {
            (content, Word { text: &name.text[1..], ..name.word() })
        }
        _ => return Err(words.error_at_end(Problem::NotModelled("echo '…' > …".to_owned()))),
    };
    // With `-e`, echo turns `\n` into a line break.
    let text =
        if flags.has("-e") { content.text.replace("\\n", "\n") } else { content.text.clone() };
    let document = parse_document(Word { text: &text, ..content.word() })?;
    ok_command(Command::File(FileCommand::Write(file_name(name)?, Box::new(document))))
}

/// Parses the argument of `cat`: a host's `/etc/fstab`, or a simulated file.
fn cat(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let file = words.next_word("expect-file-name")?;
    // Writing with `cat > FILE`, and reading several files, are not simulated.
    if file.text == ">" || !words.is_empty() {
        return Err(file.error(Problem::NotModelled("echo '…' > FILE".to_owned())));
    }
    if file.text == "/etc/fstab" {
        return Ok(Request::Query(Query::Host(HostSelector::Unnamed, HostQuery::Fstab)));
    }
    Ok(Request::Query(Query::File(file_name(file)?)))
}

/// The last part of a path, since simulated files have no directories.
pub(crate) fn file_name(path: Word<'_>) -> Result<String, ParseError> {
    plain_name(Word { text: path.text.rsplit('/').next().unwrap_or_default(), ..path })
}

/// The request that gives `file` to `reader`, the tool that reads it (`scale-out`, or one of
/// pd-ctl's commands for placement rules). `file` is a file name, or `<(echo CONTENT)`.
pub(crate) fn command_with_file(reader: FileReader, file: Word<'_>) -> Result<Request, ParseError> {
    let inline_text = file.text.strip_prefix(INLINE_FILE).and_then(|rest| rest.strip_suffix(')'));
    let Some(inline_text) = inline_text else {
        // A named file is only read when the command is carried out.
        let read = FileCommand::Read(file_name(file)?, reader);
        return Ok(Request::Command(Command::File(read)));
    };

    let content = parse_document(Word { text: inline_text.trim(), ..file })?;
    match reader.command(content) {
        Some(accepted) => ok_command(accepted),
        // The content is of the wrong kind for this reader.
        None if reader == FileReader::ScaleOut => Err(file.expected("expect-topology")),
        None => Err(file.expected("expect-rules")),
    }
}

/// Parses a file's content as JSON or YAML, and infers from its shape whether it holds rules,
/// bundles or a topology.
fn parse_document(file: Word<'_>) -> Result<FileContent, ParseError> {
    // Try JSON first, then YAML. Report JSON's error only for a text that looks like JSON: it
    // begins with a bracket, and has none of a topology's unquoted `…_servers:` keys.
    let is_json =
        file.text.trim_start().starts_with(['[', '{']) && !file.text.contains("_servers:");
    let value = &match json::parse(file) {
        Err(_) if !is_json => {
            let value = yaml::parse(file)?;
            if !value.is_object() {
                return Err(file.expected("expect-topology"));
            }
            value
        }
        parsed => parsed?,
    };

    // A bundle is a group of placement rules with the group's settings.
    let field = DocumentField { value, argument: file };
    let is_bundle = |value: &Value| value.get("rules").is_some();
    Ok(match value.as_array() {
        Some(list) if list.iter().any(is_bundle) => FileContent::Bundles(field.list(parse_bundle)?),
        Some(_) => FileContent::Rules(field.list(|rule| parse_rule(rule, ""))?),
        None if is_bundle(value) => FileContent::Bundle(parse_bundle(field)?),
        // A single rule is refused, since a file of rules has to be a list.
        None if value.get("group_id").is_some() => return Err(field.expected("expect-rules")),
        None => topology::parse(field)?,
    })
}

fn quoted_content(document: &FileContent) -> String {
    shell::quoted(&file_text(document))
}

/// The content of a simulated file: the parts that count, on one line.
pub fn file_text(document: &FileContent) -> String {
    match document {
        FileContent::Topology(nodes) => topology::text(nodes),
        FileContent::PdTopology(hosts) => topology::pd_text(hosts),
        FileContent::Rules(rules) => rules.iter().map(rule_json).collect::<Value>().to_string(),
        FileContent::Bundle(bundle) => bundle_json(bundle).to_string(),
        FileContent::Bundles(all) => all.iter().map(bundle_json).collect::<Value>().to_string(),
    }
}

/// Prints the command of `reader` with `document` as an inline file.
pub(crate) fn inline_line(reader: FileReader, document: &FileContent) -> String {
    reader_line(reader, &format!("{INLINE_FILE} {})", quoted_content(document)))
}

/// Prints the command that hands `file` to `reader`.
fn reader_line(reader: FileReader, file: &str) -> String {
    let subcommand = match reader {
        FileReader::ScaleOut => return format!("tiup cluster scale-out regionscope {file}"),
        FileReader::SaveRules => "save",
        FileReader::SetBundle => "rule-bundle set",
        FileReader::SaveBundles { partial: false } => "rule-bundle save",
        FileReader::SaveBundles { partial: true } => "rule-bundle save --partial",
    };
    format!("pd-ctl config placement-rules {subcommand} --in {file}")
}

/// The text of a command that names a file.
pub(crate) fn line(command: &FileCommand) -> String {
    match command {
        FileCommand::Write(name, document) => format!("echo {} > {name}", quoted_content(document)),
        FileCommand::Read(name, reader) => reader_line(*reader, name),
    }
}
