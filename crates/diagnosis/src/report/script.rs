//! A cure as a Bash script that waits where the cure waits, and stops at the first failure.

use std::collections::BTreeSet;

use text::{Lang, text};

use crate::cure::commands::{PlannedCommand, Tool};
use crate::cure::waits::Until;
use crate::findings::Cure;

/// The beginnings of the words that an operator has to replace in a command.
const PLACEHOLDERS: [&str; 9] = [
    "CLUSTER_NAME",
    "PD_ADDRESS",
    "NEW_",
    "ADDRESS_OF_",
    "HOST_OF_",
    "DATA_DIR_OF_",
    "CURRENT_TIME",
    "NAMESPACE",
    "POD",
];

/// The whole script. It asks before a step that gives up stores or is done by hand.
pub fn script(cure: &Cure, lang: Lang) -> String {
    let mut lines = vec![include_str!("script.sh").to_owned()];
    let shell = cure.steps.iter().filter(|step| step.tool() == Tool::Shell);
    let commands = Vec::from_iter(shell.map(PlannedCommand::command));
    let words = commands.iter().flat_map(|it| it.split(|c: char| !c.is_alphanumeric() && c != '_'));
    let open = BTreeSet::from_iter(
        words.filter(|word| PLACEHOLDERS.iter().any(|it| word.starts_with(it))),
    );
    if !open.is_empty() {
        let words = Vec::from_iter(open).join(", ");
        lines
            .push(format!("echo {} >&2; exit 64\n", quoted(&text!(lang, "script-replace", words))));
    }
    for (steps, number) in cure.numbered(lang).into_iter().zip(1..) {
        let note = quoted(&format!("{number}. {}", steps[0].note(lang)));
        // What follows a look at the stores depends on what it shows.
        let is_look = matches!(steps[0], PlannedCommand::FindRegion(_));
        let must_ask = steps[0].gives_up() || steps[0].tool() == Tool::Manual;
        lines.push(format!("{} {note}", if must_ask { "confirm" } else { "echo" }));
        lines.extend(steps.iter().filter(|step| step.tool() != Tool::Manual).map(line));
        if is_look {
            lines.push(format!("confirm {}", quoted(lang.text("script-go-on"))));
        }
        lines.push(String::new());
    }
    lines.join("\n")
}

fn line(step: &PlannedCommand) -> String {
    let mut command = step.command();
    if step.tool() == Tool::Sql {
        command = format!("sql {}", quoted(&command));
    }
    match step.until() {
        None => command,
        Some(Until::True) => format!("until [[ $({command}) == true ]]; do sleep 10; done"),
        Some(Until::Row) => format!("until [[ -n $({command}) ]]; do sleep 10; done"),
        Some(Until::Says(words)) => format!(
            "until answer=$({command} || :); [[ $answer == *{}* ]]; do\n    \
             [[ $answer != *'recovery failed'* ]] || {{ echo \"$answer\"; exit 1; }}\n    \
             sleep 10\ndone",
            quoted(words)
        ),
    }
}

/// A text as one word that the shell does not interpret.
fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}
