//! Writes a *cure*, the steps that end a finding, as a Bash script. The script waits where the cure
//! waits, and stops at the first failure with its reason. It runs only commands that the tests run
//! against a simulated cluster, and shows the others. Its functions (`need`, `step`, `run`,
//! `expect`, `check`, `await`, `confirm`, `sql`, `stop`) are defined in `script.sh`.

use std::collections::BTreeSet;

use sim::store::Engine;
use text::Lang;

use crate::cure::commands::{PlannedCommand, StepTool};
use crate::cure::deploy::DeployTask;
use crate::cure::waits::ExpectedAnswer;
use crate::findings::Cure;

/// The variables of `script.sh` that hold its messages, with the keys of those.
const MESSAGES: [(&str, &str); 8] = [
    ("missing", "script-missing"),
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
    // The script begins with `script.sh`, in which the translated messages replace a marker.
    let messages = MESSAGES.map(|(name, key)| format!("{name}={}", shell_quote(lang.text(key))));
    let mut lines = vec![include_str!("script.sh").replace("# TEXTS", &messages.join("\n"))];

    // The steps form the function `cure`, which is called after the startup checks.
    lines.push("cure() {".to_owned());
    for (steps, number) in cure.numbered_steps(lang).into_iter().zip(1..) {
        lines.push(format!("    step {number} {}", shell_quote(&steps[0].note(lang))));
        lines.extend(group_lines(steps, lang).into_iter().map(|line| format!("    {line}")));
    }
    lines.push("}\n".to_owned());

    lines.extend(startup_checks(cure, lang));
    lines.push("cure".to_owned());
    lines.push(format!("printf '\\n%s\\n' {}\n", shell_quote(lang.text("script-done"))));
    lines.join("\n")
}

/// The script's lines that stop it before its first step, rather than halfway through the cure, if
/// a placeholder is left, or a variable or a program that a command needs is missing.
fn startup_checks(cure: &Cure, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    let executed: Vec<_> = cure.steps.iter().filter(|step| is_run_by_script(step)).collect();

    // The script searches the text of its own function `cure` for the placeholders.
    let unfilled: BTreeSet<_> = executed.iter().flat_map(|step| placeholders(step)).collect();
    if !unfilled.is_empty() {
        // The pattern has `[C]LUSTER_NAME` for `CLUSTER_NAME`, so that it stays as it is when the
        // operator replaces that word throughout the script.
        let words = unfilled.iter().map(|word| format!("[{}]{}", &word[..1], &word[1..]));
        let pattern = shell_quote(&words.collect::<Vec<_>>().join("|"));
        lines.push(format!("left=$(declare -f cure | grep -owE {pattern} | sort -u) || :"));
        let message = shell_quote(lang.text("script-replace"));
        lines.push(format!("[[ -z $left ]] || printf '%s\\n' {message} \"$left\" >&2"));
        lines.push("[[ -z $left ]] || exit 64".to_owned());
    }

    // `${NAME:?}` ends the script if the variable is unset or empty.
    if executed.iter().any(|step| step.command().starts_with("pd-ctl")) {
        lines.push("need \"${PD_CTL:?}\"".to_owned());
    }
    if executed.iter().any(|step| step.tool() == StepTool::Sql) {
        lines.push("need \"${MYSQL:?}\"".to_owned());
    }
    let programs: BTreeSet<_> = executed.iter().flat_map(|step| programs(step)).collect();
    lines.extend(programs.into_iter().map(|program| format!("need {program}")));
    lines
}

/// The programs that a step runs, apart from pd-ctl and the SQL client.
fn programs(step: &PlannedCommand) -> Vec<&'static str> {
    let command = step.command();
    let mut programs = vec!["curl", "pd-recover", "tikv-ctl", "tiup"];
    programs.retain(|program| command.split(' ').next() == Some(program));
    // pd-ctl runs jq too. Without it, it prints an error and ends with the status 0.
    if command.contains("--jq=") || command.contains("| jq ") {
        programs.push("jq");
    }
    programs
}

/// The script's lines for consecutive steps of one kind, with the confirmations around them.
fn group_lines(steps: &[PlannedCommand], lang: Lang) -> Vec<String> {
    let confirm = |key| format!("confirm {}", shell_quote(lang.text(key)));
    let first = &steps[0];
    let mut lines = Vec::new();
    if !is_run_by_script(first) {
        // Show the commands, if there are any, and leave them to the operator.
        let commands =
            steps.iter().map(PlannedCommand::command).filter(|command| !command.is_empty());
        lines.extend(commands.map(|command| format!("echo {}", shell_quote(&command))));
        lines.push(confirm(if lines.is_empty() { "script-go-on" } else { "script-by-hand" }));
        return lines;
    }

    if needs_confirmation(first) {
        lines.push(confirm("script-go-on"));
    }
    for step in steps {
        lines.extend(step_lines(step, lang));
    }
    // The operator has to look for lost nodes in the output.
    if matches!(first.task(), Some(DeployTask::CheckTopology | DeployTask::FindLost)) {
        lines.push(confirm("script-go-on"));
    }
    lines
}

/// The script's lines for one step that it runs itself.
fn step_lines(step: &PlannedCommand, lang: Lang) -> Vec<String> {
    let mut command = step.command();
    if step.tool() == StepTool::Sql {
        command = format!("sql {}", shell_quote(&command));
    }

    if let PlannedCommand::Check(check) = step {
        return vec![
            format!("query() {{ {command}; }}"),
            format!("check {}", answer_pattern(check.expected())),
        ];
    }

    // A wait repeats its query until the answer matches. A second pattern means failure.
    if let (Some(until), Some(deadline)) = (step.until(), step.deadline()) {
        let mut patterns = answer_pattern(until);
        // A recovery has failed if PD says so, with or without a capital depending on the release.
        // "No on-going recovery" is a failure too: PD has a new leader, which has forgotten it.
        if matches!(step, PlannedCommand::AwaitRecovery(_)) {
            patterns += " 'recovery [Ff]ailed|No on-going recovery'";
        }
        return vec![
            format!("query() {{ {command}; }}"),
            format!("if_late={}", shell_quote(&deadline.text(lang))),
            format!("await {} {} {patterns}", deadline.minutes, deadline.interval_s),
        ];
    }

    let line = if let Some(pattern) = expected_output(step) {
        format!("expect {} {command}", shell_quote(pattern))
    } else if matches!(step.task(), Some(DeployTask::Remove { .. })) {
        // The removal fails if the nodes are gone already, so the operator may go on.
        format!("{command} || confirm {}", shell_quote(lang.text("script-removed-already")))
    } else if matches!(step.task(), Some(DeployTask::Disable(_) | DeployTask::StopLost(_))) {
        format!("{command} || confirm {}", shell_quote(lang.text("script-unreachable")))
    } else if command.starts_with("echo ") {
        // The command is redirected to a file, which would also catch what `run` prints.
        format!("{command} || stop \"$failed\"")
    } else {
        format!("run {command}")
    };
    vec![line]
}

/// The quoted pattern for the answer that ends a wait or passes a check.
fn answer_pattern(answer: ExpectedAnswer) -> String {
    shell_quote(match answer {
        ExpectedAnswer::True => "^true$",
        ExpectedAnswer::Row => ".",
        ExpectedAnswer::Says(words) => words,
    })
}

/// The pattern that a step's output must match, for a tool whose exit status does not show failure.
fn expected_output(step: &PlannedCommand) -> Option<&'static str> {
    use PlannedCommand as Step;
    if matches!(step, Step::FindRegion(_)) {
        // The Region may be deleted from PD afterwards only if the store does not have it. For a
        // destroyed replica, tikv-ctl prints an empty list, and in old releases nothing.
        Some(r#"NOT_FOUND|NotFound|Tombstone|"region_infos": \{\}|^$"#)
    } else if matches!(step, Step::RecoverPd(_)) {
        Some("recover success")
    } else if matches!(step, Step::DeleteStore(_)) {
        // TiUP's scale-in, or freeing the address, may have deleted the store already.
        Some("Success!|has been removed|physically destroyed|ErrStoreNotFound")
    } else if matches!(step, Step::RemoveTombstones) {
        // PD names the Tombstones that it keeps. The check that follows tells if that matters.
        Some("Success!|failed stores")
    } else if step.command().starts_with("pd-ctl") && *step != Step::ShowOperators {
        Some("Success!")
    } else {
        None
    }
}

/// Whether the script runs a step itself, rather than showing it. Steps that the simulation cannot
/// test are only shown: it has no indexes, log files or Kubernetes. An offline repair is typed on
/// other machines, and only the operator knows whether an address has to be freed.
fn is_run_by_script(step: &PlannedCommand) -> bool {
    use PlannedCommand::{ByHand, CheckTable, FreeAddress, RepairOffline, SaveOutput};
    let is_shown = matches!(step, ByHand { .. } | CheckTable(_) | SaveOutput(_))
        || matches!(step, FreeAddress(_) | RepairOffline { .. })
        || (step.is_for_tidb_operator() && !step.is_wait());
    step.tool() != StepTool::Manual && !is_shown
}

/// Whether the step's note asks the operator to decide or do something before it runs.
fn needs_confirmation(step: &PlannedCommand) -> bool {
    use PlannedCommand::{CancelDelete, DeleteTiflashRule};
    step.is_destructive()
        || matches!(step, PlannedCommand::Deploy(deployed) if deployed.caution.is_some())
        || step.is_for_tidb_operator()
        || matches!(step, DeleteTiflashRule(_) | CancelDelete { is_kubernetes: true, .. })
        || matches!(
            step.task(),
            Some(
                DeployTask::Stop(_)
                    | DeployTask::RestartAll
                    | DeployTask::Reload(Engine::TiFlash, _)
            )
        )
}

/// The placeholders in a step's command: words that stand for something that the files do not name.
fn placeholders(step: &PlannedCommand) -> Vec<String> {
    let command = step.command();
    let is_placeholder = |word: &&str| {
        // In SQL, look only for `LABEL` and for `db.table_N`, as masked files name their tables.
        // Any other word may be a real name, even one such as `NEW_ORDER`.
        if step.tool() == StepTool::Sql {
            return word.starts_with("db.table_") || *word == "LABEL";
        }
        PLACEHOLDERS.iter().any(|placeholder| {
            word == placeholder || (placeholder.ends_with('_') && word.starts_with(placeholder))
        })
    };
    let words = command.split(|c: char| !c.is_ascii_alphanumeric() && !"_.".contains(c));
    words.filter(is_placeholder).map(str::to_owned).collect()
}

/// Quotes a text as one word that the shell does not interpret.
fn shell_quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}
