//! Writes a *cure*, the steps that end a finding, as a Bash script. The script waits where the cure
//! waits, and stops at the first failure with its reason. It runs only commands that the tests run
//! against a simulated cluster, and shows the others. Its functions (`step`, `run`, `expect`,
//! `await`, `confirm`, `sql`, `stop`) are defined in `script.sh`.

use std::collections::BTreeSet;

use sim::store::Engine;
use text::Lang;

use crate::cure::commands::{PlannedCommand, Tool};
use crate::cure::deploy::Task;
use crate::cure::waits::Until;
use crate::findings::Cure;

/// The variables of `script.sh` that hold its messages, with the keys of those.
const MESSAGES: [(&str, &str); 7] = [
    ("stopped", "script-stopped"),
    ("declined", "script-declined"),
    ("failed", "script-failed"),
    ("unexpected", "script-unexpected"),
    ("not_recovered", "script-not-recovered"),
    ("too_late", "script-too-late"),
    ("waiting", "script-waiting"),
];

/// The words that an operator has to replace in a shell command. Those that end in `_` go on with a
/// number or a label's name.
const PLACEHOLDERS: [&str; 8] =
    ["CLUSTER_NAME", "ALLOC_ID", "PD_ADDRESS", "LABEL", "VALUE", "NEW_", "ADDRESS_OF_", "HOST_OF_"];

/// The whole script. It asks before a step that deletes data or depends on what the operator sees.
pub fn script(cure: &Cure, lang: Lang) -> String {
    let messages = MESSAGES.map(|(name, key)| format!("{name}={}", quoted(lang.text(key))));
    let mut lines = vec![include_str!("script.sh").replace("# TEXTS", &messages.join("\n"))];

    lines.push("cure() {".to_owned());
    for (steps, number) in cure.numbered(lang).into_iter().zip(1..) {
        lines.push(format!("    step {number} {}", quoted(&steps[0].note(lang))));
        lines.extend(of_steps(steps, lang).into_iter().map(|line| format!("    {line}")));
    }
    lines.push("}\n".to_owned());

    // Check for placeholders and unset variables at the start, not halfway through the cure.
    let executed = Vec::from_iter(cure.steps.iter().filter(|step| is_run(step)));
    let unfilled = BTreeSet::from_iter(executed.iter().flat_map(|step| placeholders(step)));
    if !unfilled.is_empty() {
        // The brackets keep the pattern out of the operator's search and replace.
        let words = unfilled.iter().map(|word| format!("[{}]{}", &word[..1], &word[1..]));
        let pattern = quoted(&Vec::from_iter(words).join("|"));
        lines.push(format!("left=$(declare -f cure | grep -owE {pattern} | sort -u) || :"));
        let message = quoted(lang.text("script-replace"));
        lines.push(format!("[[ -z $left ]] || printf '%s\\n' {message} \"$left\" >&2"));
        lines.push("[[ -z $left ]] || exit 64".to_owned());
    }
    if executed.iter().any(|step| step.command().starts_with("pd-ctl")) {
        lines.push(": \"${PD_CTL:?}\"".to_owned());
    }
    if executed.iter().any(|step| step.tool() == Tool::Sql) {
        lines.push(": \"${MYSQL:?}\"".to_owned());
    }
    lines.push("cure".to_owned());
    lines.push(format!("printf '\\n%s\\n' {}\n", quoted(lang.text("script-done"))));
    lines.join("\n")
}

/// The script's lines for consecutive steps of one kind, with the confirmations around them.
fn of_steps(steps: &[PlannedCommand], lang: Lang) -> Vec<String> {
    let confirm = |key| format!("confirm {}", quoted(lang.text(key)));
    let first = &steps[0];
    let mut lines = Vec::new();
    if !is_run(first) {
        // Show the commands, if there are any, and leave them to the operator.
        let commands =
            steps.iter().map(PlannedCommand::command).filter(|command| !command.is_empty());
        lines.extend(commands.map(|command| format!("echo {}", quoted(&command))));
        lines.push(confirm(if lines.is_empty() { "script-go-on" } else { "script-by-hand" }));
        return lines;
    }

    if has_condition(first) {
        lines.push(confirm("script-go-on"));
    }
    for step in steps {
        lines.extend(of_step(step, lang));
    }
    // The operator has to look for dead machines in the output.
    if first.task() == Some(&Task::CheckTopology) {
        lines.push(confirm("script-go-on"));
    }
    lines
}

/// The script's lines for one step that it runs itself.
fn of_step(step: &PlannedCommand, lang: Lang) -> Vec<String> {
    let mut command = step.command();
    if step.tool() == Tool::Sql {
        command = format!("sql {}", quoted(&command));
    }
    // A wait repeats its query until the answer matches. A second pattern means failure.

    if let Some(until) = step.until() {
        let mut patterns = quoted(match until {
            Until::True => "^true$",
            Until::Row => ".",
            Until::Says(words) => words,
        });
        // Releases differ in the capital. A new leader of PD knows of no recovery.
        if matches!(step, PlannedCommand::Show(_)) {
            patterns += " 'recovery [Ff]ailed|No on-going recovery'";
        }
        let (minutes, pause_s) = step.patience();
        return vec![
            format!("query() {{ {command}; }}"),
            format!("await {minutes} {pause_s} {patterns}"),
        ];
    }

    vec![if let Some(pattern) = expected(step) {
        format!("expect {} {command}", quoted(pattern))
    } else if matches!(step.task(), Some(Task::Remove { .. })) {
        format!("{command} || confirm {}", quoted(lang.text("script-removed-already")))
    } else if command.starts_with("echo ") {
        format!("{command} || stop \"$failed\"")
    } else {
        format!("run {command}")
    }]
}

/// The pattern that a step's output must match, for a tool whose exit status does not show failure.
fn expected(step: &PlannedCommand) -> Option<&'static str> {
    use PlannedCommand as Step;
    if matches!(step, Step::FindRegion(_)) {
        Some("NOT_FOUND|NotFound|Tombstone")
    } else if matches!(step, Step::RecoverPd(_)) {
        Some("recover success")
    } else if matches!(step, Step::Delete(_)) {
        // TiUP's scale-in may have drained the store already.
        Some("Success!|has been removed")
    } else if step.command().starts_with("pd-ctl") && *step != Step::ShowOperators {
        Some("Success!")
    } else {
        None
    }
}

/// Whether the script runs a step itself, rather than showing it. Steps that the simulation cannot
/// test are only shown: it has no indexes, log files or Kubernetes. An offline repair is typed on
/// other machines.
fn is_run(step: &PlannedCommand) -> bool {
    use PlannedCommand::{CheckTable, RepairOffline, Save};
    let is_shown = matches!(step, CheckTable(_) | RepairOffline { .. } | Save(_))
        || step.is_for_operator() && step.until().is_none();
    step.tool() != Tool::Manual && !is_shown
}

/// Whether the step's note asks the operator to decide or do something before it runs.
fn has_condition(step: &PlannedCommand) -> bool {
    use PlannedCommand::{CancelDelete, DeleteTiflashRule};
    step.is_destructive()
        || step.is_for_operator()
        || matches!(step, DeleteTiflashRule(_) | CancelDelete { is_kubernetes: true, .. })
        || matches!(
            step.task(),
            Some(Task::Stop(_) | Task::RestartAll | Task::Reload(Engine::TiFlash, _))
        )
}

/// The placeholders in a step's command: words that stand for something that the files do not name.
fn placeholders(step: &PlannedCommand) -> Vec<String> {
    let command = step.command();
    let is_placeholder = |word: &&str| {
        // Masked files name tables `db.table_N`. Other names in SQL are real, even `NEW_ORDER`.
        if step.tool() == Tool::Sql {
            return word.starts_with("db.table_") || *word == "LABEL";
        }
        PLACEHOLDERS.iter().any(|placeholder| {
            word == placeholder || placeholder.ends_with('_') && word.starts_with(placeholder)
        })
    };
    let words = command.split(|c: char| !c.is_ascii_alphanumeric() && !"_.".contains(c));
    words.filter(is_placeholder).map(str::to_owned).collect()
}

/// Quotes a text as one word that the shell does not interpret.
fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}
