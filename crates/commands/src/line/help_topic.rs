//! Parses `help`, and finds the commands that its topic names. It is in no family, because it
//! searches every family's table.

use crate::grammar::menu_item::{MenuGroup::Inspect, MenuItemSpec, MenuKind, offer, show};
use crate::grammar::syntax::{CommandTool, Syntax, other};
use crate::grammar::{not_modelled, when};
use crate::line::catalog::syntaxes;
use crate::read::error::{ParseError, Problem};
use crate::read::words::Words;
use crate::request::Request;
use crate::request::query::Query;

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("help", "[TEXT…]", "command-help", |words| parse_topic(words)),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Cluster], Inspect, "command-help", when::always, |_| show(Query::Help)),
];

/// Further words of a topic are ignored.
const MAX_TOPIC_WORDS: usize = 8;

/// Parses the topic after `help` or before `--help`. Trailing words that match no command, such as
/// IDs, are dropped.
pub(crate) fn parse_topic(words: &Words<'_>) -> Result<Request, ParseError> {
    let Some(first) = words.peek() else { return Ok(Request::Query(Query::Help)) };
    // People who ask for the logs do not mean `pd-ctl log`, which sets PD's log level. Logs are
    // read with `ssh`.
    if matches!(first.text, "log" | "logs") {
        return Ok(Request::Query(Query::HelpOn("ssh".to_owned())));
    }

    let topic = longest_known_topic(words);
    reject_unsimulated_command(words, topic.len())?;
    if topic.is_empty() {
        return Err(first.error(Problem::NoCommand { word: first.text.to_owned(), near: vec![] }));
    }
    Ok(Request::Query(Query::HelpOn(topic.join(" "))))
}

/// As many of the first `words`, in lower case, as still match a command. Empty if none does.
fn longest_known_topic(words: &Words<'_>) -> Vec<String> {
    let mut topic: Vec<String> =
        words.rest().take(MAX_TOPIC_WORDS).map(|word| word.text.to_lowercase()).collect();
    while !topic.is_empty() && commands_matching(&topic.join(" ")).is_empty() {
        topic.pop();
    }
    topic
}

/// Fails if the `words` name a real command that is not simulated, such as `pd-ctl region
/// topread`. Only its first `topic_len` words are a topic, and their help would not describe it.
fn reject_unsimulated_command(words: &Words<'_>, topic_len: usize) -> Result<(), ParseError> {
    // `not_modelled` lists commands without `pd-ctl`, so skip that word, and count one fewer.
    let mut command = words.clone();
    let simulated_words =
        if command.skip("pd-ctl") { topic_len.saturating_sub(1) } else { topic_len };
    not_modelled::check(&command, simulated_words)
}

/// The commands that help lists for `topic`: those of the tool that it names, or else those whose
/// usage contains its words in sequence.
pub(crate) fn commands_matching(topic: &str) -> Vec<&'static Syntax> {
    // The spaces make the topic match whole words only.
    let padded_topic = format!(" {topic} ");
    let is_meant = |syntax: &&Syntax| match topic {
        "all" => true,
        "sql" => syntax.tool() == CommandTool::Sql,
        "shell" => syntax.tool() == CommandTool::Shell,
        "simulator" => syntax.tool() == CommandTool::Simulator,
        _ => {
            // Ignore placeholders, which are in capitals, so that `help store` does not match every
            // `STORE` argument. SQL's keywords are in capitals, too, so there all words stay.
            let is_placeholder = |word: &&str| word.starts_with(|c: char| c.is_ascii_uppercase());
            let usage = syntax.usage().replace(['[', ']', '|', ';'], " ");
            let mut parts: Vec<&str> = usage.split_whitespace().collect();
            if syntax.tool() != CommandTool::Sql {
                parts.retain(|word| !is_placeholder(word));
            }
            format!(" {} ", parts.join(" ")).to_lowercase().contains(&padded_topic)
        }
    };
    syntaxes().filter(is_meant).collect()
}
