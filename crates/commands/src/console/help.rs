//! `help`: a short overview by tool, and the commands that match some words.

use sim::ReleaseBehaviors;
use text::{Lang, text};

use crate::families::pd::recovery;
use crate::grammar::syntax::{CommandTool, Syntax};
use crate::line::catalog::syntaxes;
use crate::line::help_topic::commands_matching;
use crate::read::error::message_kinds;
use crate::request::Request;

/// The real tools, with their names in the overview.
const REAL: [(CommandTool, &str); 4] = [
    (CommandTool::PdCtl, "pd-ctl"),
    (CommandTool::Tiup, "tiup cluster"),
    (CommandTool::Sql, "SQL"),
    (CommandTool::Shell, "shell"),
];

/// The overview of `help`: each tool with the first words of its commands.
pub fn help(lang: Lang) -> String {
    let mut lines = vec![lang.text("help-real").to_owned()];
    for (tool, name) in REAL {
        lines.push(format!("  {name}: {}", first_words(tool)));
    }
    lines.push(lang.text("help-simulator").to_owned());
    lines.push(format!("  {}", first_words(CommandTool::Simulator)));
    lines.extend(["help-groups", "help-more", "help-pipes"].map(|key| lang.text(key).to_owned()));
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

/// The text of `help WORDS`: the usage and the effect of each command, the real ones first. It
/// offers no command of unsafe recovery that the release with these `behaviors` lacks.
pub fn help_on(topic: &str, behaviors: &ReleaseBehaviors, lang: Lang) -> String {
    let mut commands = commands_matching(topic);
    commands.retain(|syntax| !recovery::is_missing_from(syntax, behaviors));
    if commands.is_empty() {
        return text!(lang, "help-not-in-release");
    }

    let takes_message = commands.iter().any(|syntax| syntax.usage().contains("[MSG]"));
    let (simulated, real): (Vec<&Syntax>, _) =
        commands.into_iter().partition(|syntax| syntax.tool() == CommandTool::Simulator);
    let mut lines = Vec::new();
    for (heading, group) in [("help-real", real), ("help-simulator", simulated)] {
        if !group.is_empty() {
            lines.push(lang.text(heading).to_owned());
        }
        lines.extend(group.iter().map(|syntax| help_line(&syntax.usage(), syntax, lang)));
    }
    if takes_message {
        lines.push(text!(lang, "help-messages", kinds = message_kinds()));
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
