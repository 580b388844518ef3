//! `help`: a short overview by tool, and the commands that match some words.

use text::Lang;

use crate::error::{ParseError, Problem};
use crate::request::{Query, Request};
use crate::syntax::{CommandTool, Syntax};
use crate::words::Words;
use crate::{not_modelled, syntaxes};

/// The real tools, with their names in the overview.
const REAL: [(CommandTool, &str); 4] = [
    (CommandTool::PdCtl, "pd-ctl"),
    (CommandTool::Tiup, "tiup cluster"),
    (CommandTool::Sql, "SQL"),
    (CommandTool::Shell, "shell"),
];

/// Further words of a topic are ignored.
const MAX_TOPIC_WORDS: usize = 8;

/// Parses the topic after `help` or before `--help`. Trailing words that match no command, such as
/// IDs, are dropped.
pub(crate) fn parse_topic(words: &Words<'_>) -> Result<Request, ParseError> {
    let Some(first) = words.peek() else { return Ok(Request::Query(Query::Help)) };
    let mut topic: Vec<String> =
        words.rest().take(MAX_TOPIC_WORDS).map(|word| word.text.to_lowercase()).collect();
    while !topic.is_empty() && commands_matching(&topic.join(" ")).is_empty() {
        topic.pop();
    }

    // Fail if the words name a real command that is not simulated, and that is longer than the
    // topic. The table of such commands omits `pd-ctl`, so do not count that word.
    let mut command = words.clone();
    let has_pd_ctl = command.skip("pd-ctl");
    let matched_words = topic.len().saturating_sub(usize::from(has_pd_ctl));
    not_modelled::check(&command, matched_words)?;
    if topic.is_empty() {
        return Err(first.error(Problem::NoCommand { word: first.text.to_owned(), near: vec![] }));
    }
    Ok(Request::Query(Query::HelpOn(topic.join(" "))))
}

/// The commands that help lists for `topic`: those of the tool that it names, or else those whose
/// usage contains its words in sequence.
fn commands_matching(topic: &str) -> Vec<&'static Syntax> {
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

/// The overview of `help`: each tool with the first words of its commands.
pub fn help(lang: Lang) -> String {
    let mut lines = vec![lang.text("help-real").to_owned()];
    for (tool, name) in REAL {
        lines.push(format!("  {name}: {}", first_words(tool)));
    }
    lines.push(lang.text("help-simulator").to_owned());
    lines.push(format!("  {}", first_words(CommandTool::Simulator)));
    lines.extend(["help-more", "help-pipes"].map(|key| lang.text(key).to_owned()));
    lines.join("\n")
}

/// The different words with which the commands of a tool begin. For `ssh`, they are the programs
/// that it runs.
fn first_words(tool: CommandTool) -> String {
    let mut first_words: Vec<String> = Vec::new();
    for syntax in syntaxes().filter(|syntax| syntax.tool() == tool) {
        let usage = syntax.usage().replace("sudo ", "");
        let words: Vec<&str> = usage.split(' ').collect();
        let first = match words[..] {
            ["pd-ctl", word, ..] | ["tiup", _, word, ..] => word.to_owned(),
            ["ssh", _, program, ..] => format!("ssh HOST {program}"),
            _ => words[0].to_owned(),
        };
        if !first_words.contains(&first) {
            first_words.push(first);
        }
    }
    first_words.join(", ")
}

/// The text of `help WORDS`: the usage and the effect of each command, the real ones first.
pub fn help_on(topic: &str, lang: Lang) -> String {
    let (simulated, real): (Vec<&Syntax>, _) = commands_matching(topic)
        .into_iter()
        .partition(|syntax| syntax.tool() == CommandTool::Simulator);
    let mut lines = Vec::new();
    for (heading, group) in [("help-real", real), ("help-simulator", simulated)] {
        if !group.is_empty() {
            lines.push(lang.text(heading).to_owned());
        }
        lines.extend(group.iter().map(|syntax| help_line(&syntax.usage(), syntax, lang)));
    }
    lines.join("\n")
}

/// The examples that `help` shows above its overview in a lesson: the first of each kind among the
/// lesson's `commands`, each on a line. Empty if there are none.
pub fn lesson_help(commands: &[Request], lang: Lang) -> String {
    let mut text = String::new();
    let mut listed = Vec::new();
    for request in commands {
        let Some(syntax) = request.syntax() else { continue };
        if listed.contains(&syntax) {
            continue;
        }

        if listed.is_empty() {
            text = format!("{}\n", lang.text("help-here"));
        }
        listed.push(syntax);
        text += &format!("{}\n", help_line(&request.to_string(), syntax, lang));
    }
    text
}

/// A command with its effect as a comment, so that the line can be pasted.
fn help_line(command: &str, syntax: &Syntax, lang: Lang) -> String {
    format!("  {command}  # {}", lang.text(syntax.help))
}
