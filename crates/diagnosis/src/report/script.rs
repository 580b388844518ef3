//! Writes a *cure*, the steps that end a finding, as a Bash script. The script waits where the cure
//! waits, and stops at the first failure with its reason. In a terminal, it first offers to run a
//! failed command again. It runs only commands that the tests run against a simulated cluster, and
//! shows the others. Its functions, such as `step`, `run` and `check`, are defined in `script.sh`.

use std::collections::BTreeSet;

use text::{Lang, text};

use super::script_results;
use super::script_results::result_lines;
use crate::cure::commands::{PlannedCommand, StepTool};
use crate::cure::cost::describe_cost;
use crate::cure::deploy::DeployTask;
use crate::cure::gate::with_gates;
use crate::cure::safeguards::Cure;
use crate::cure::traits::{ScriptMode, StepEffect, StepProgram, SuccessSign};
use crate::cure::waits::ExpectedAnswer;

/// The variables of `script.sh` that hold its messages, with the keys of those.
const MESSAGES: [(&str, &str); 20] = [
    ("all_done", "script-done"),
    ("left_to_check", "script-left-to-check"),
    ("not_confirmed", "script-not-confirmed"),
    ("silent", "script-silent"),
    ("returned", "script-returned"),
    ("way_on", "script-way-on"),
    ("missing", "script-missing"),
    ("stopped", "script-stopped"),
    ("declined", "script-declined"),
    ("failed", "script-failed"),
    ("unexpected", "script-unexpected"),
    ("not_recovered", "script-not-recovered"),
    ("too_late", "script-too-late"),
    ("waiting", "script-waiting"),
    ("again", "script-again"),
    ("check_again", "script-check-again"),
    ("added_by_hand", "script-added-by-hand"),
    ("login_help", "script-login"),
    ("current_login", "script-current-login"),
    ("other_login", "script-other-login"),
];

/// The words of the array `login`. Before 4.4, Bash takes an empty array for an unset variable.
const LOGIN_FLAGS: &str = r#"${login[@]+"${login[@]}"}"#;

/// The whole script. It asks before a step that deletes data or depends on what the operator sees.
pub fn script(cure: &Cure, lang: Lang) -> String {
    let mut lines = vec![with_messages(include_str!("script.sh"), &MESSAGES, lang)];
    let groups = cure.numbered_steps();
    if groups.iter().any(|steps| !result_lines(steps, true, lang).is_empty()) {
        lines.push(script_results::functions(lang));
    }

    // The steps form the function `cure`, which is called after the startup checks.
    lines.push("cure() {".to_owned());
    let condition = text!(lang, "script-condition-line", condition = cure.heading(0, lang));
    // A first step that has a gate asks by itself.
    if let Some(cost) = describe_cost(&cure.steps, lang)
        && cure.steps[0].gate().is_none()
    {
        let question = [say(&condition), say(&cost), confirm("script-condition", lang)];
        lines.extend(question.map(|line| format!("    {line}")));
    }
    let mut follows_check = false;
    for (steps, number) in groups.iter().zip(1..) {
        lines.push(format!("    step {number} {}", shell_quote(&steps[0].note(lang))));
        let mut group = group_lines(steps, &condition, follows_check, lang);
        group.extend(result_lines(steps, number == groups.len(), lang));

        // A check guards only the step that follows it. Later steps may make it false.
        let is_check = matches!(steps[0], PlannedCommand::Check(_));
        if !is_check && (follows_check || steps[0].gate().is_some()) {
            group.push("forget_gates".to_owned());
        }
        lines.extend(group.iter().map(|line| format!("    {line}")));
        follows_check = is_check;
    }
    lines.push("}\n".to_owned());

    lines.extend(startup_checks(cure, lang));
    if cure.steps.iter().any(runs_scale_out) {
        lines.push(r#"set_login "${SCALE_OUT_LOGIN:-}""#.to_owned());
        lines.push("show_login".to_owned());
    }
    if cure.steps.iter().all(|step| success_if_run(step).is_none()) {
        lines.push(format!("all_done={}", shell_quote(lang.text("script-only-shown"))));
    }
    lines.push("cure".to_owned());
    lines.push("finish\n".to_owned());
    lines.join("\n")
}

/// A part of the script, in which variables with the translated `messages` replace a marker.
pub(super) fn with_messages(source: &str, messages: &[(&str, &'static str)], lang: Lang) -> String {
    let variables =
        messages.iter().map(|(name, key)| format!("{name}={}", shell_quote(lang.text(key))));
    source.replace("# TEXTS", &variables.collect::<Vec<_>>().join("\n"))
}

/// The script's lines that stop it before its first step, rather than halfway through the cure, if
/// a placeholder is left, or a variable or a program that a command needs is missing.
fn startup_checks(cure: &Cure, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    let mut executed = with_gates(&cure.steps);
    executed.retain(|step| success_if_run(step).is_some());

    // The script searches the text of its own function `cure` for the placeholders.
    let mut unfilled: BTreeSet<String> = BTreeSet::new();
    for step in &executed {
        unfilled.extend(step.command_text().placeholders().iter().map(ToString::to_string));
    }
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

    let programs: BTreeSet<_> = executed.iter().flat_map(needed_programs).collect();
    lines.extend(programs.into_iter().map(|program| format!("need {program}")));
    lines
}

/// The arguments of `need` for a step. `${NAME:?}` ends the script if the variable is unset or
/// empty.
fn needed_programs(step: &PlannedCommand) -> &'static [&'static str] {
    const PD_CTL: &str = r#""${PD_CTL:?}""#;
    match step.traits().program {
        StepProgram::PdCtl => &[PD_CTL],
        // Without jq, pd-ctl prints an error and ends with the status 0.
        StepProgram::PdCtlWithJq => &[PD_CTL, "jq"],
        StepProgram::Sql => &[r#""${MYSQL:?}""#],
        StepProgram::PdRecover => &["pd-recover"],
        StepProgram::TikvCtl => &["tikv-ctl"],
        StepProgram::Tiup => &["tiup"],
        StepProgram::Ssh => &["ssh"],
        StepProgram::Curl => &["curl"],
        StepProgram::Shell | StepProgram::Manual => &[],
    }
}

/// How the script tells that a step has worked; `None` if it leaves the step to the operator.
fn success_if_run(step: &PlannedCommand) -> Option<SuccessSign> {
    let traits = step.traits();
    match (traits.effect, traits.script_mode) {
        (StepEffect::Ungated(_), _) | (_, ScriptMode::Show | ScriptMode::Offer) => None,
        (_, ScriptMode::Run(success) | ScriptMode::AskAndRun(success)) => Some(success),
    }
}

/// Whether the script runs TiUP's `scale-out` in this step. That logs in to the new hosts as the
/// current user, unless it has other flags. TiUP v1.16.5: `cluster/command/scale_out.go`.
fn runs_scale_out(step: &PlannedCommand) -> bool {
    matches!(step.task(), Some(DeployTask::ScaleOut(..) | DeployTask::ScaleOutPd))
        && !step.is_for_tidb_operator()
}

/// The script's lines for consecutive steps of one kind, with the questions around them.
fn group_lines(
    steps: &[PlannedCommand],
    condition: &str,
    follows_check: bool,
    lang: Lang,
) -> Vec<String> {
    let traits = steps[0].traits();
    let is_optional = traits.script_mode == ScriptMode::Offer;
    let is_gated = follows_check || steps[0].gate().is_some();
    let commands = steps
        .iter()
        .map(|step| script_command(step, is_gated))
        .filter(|command| !command.is_empty());
    let shown: Vec<String> = commands.map(|command| say(&format!("    {command}"))).collect();

    let mut lines = Vec::new();
    if let StepEffect::Irreversible(_, gate) = traits.effect {
        lines.push(say(&match steps[0].deletion_condition(lang) {
            Some(condition) => text!(lang, "script-condition-line", condition),
            None => condition.to_owned(),
        }));
        lines.extend(describe_cost(steps, lang).as_deref().map(say));
        lines.push(say(&text!(lang, "script-nodes", nodes = lang.list(gate.nodes()))));
        lines.extend(shown.clone());
        if is_optional {
            lines.push(format!("if ask {}; then", shell_quote(lang.text("script-optional"))));
        } else {
            lines.push(confirm("script-condition", lang));
        }
        // The answer may take an hour, so the gate follows it.
        for check in gate.steps() {
            lines.push(say(&check.note(lang)));
            lines.extend(query_lines(&check, &check.command(), lang));
        }
    } else if let ScriptMode::AskAndRun(_) = traits.script_mode {
        // Only the commands name their tables or hosts.
        if matches!(traits.program, StepProgram::Sql | StepProgram::Ssh) {
            lines.extend(shown.clone());
        }
        lines.push(confirm("script-go-on", lang));
    }

    let Some(success) = success_if_run(&steps[0]) else {
        let question = if steps[0].gate().is_some() {
            "script-by-hand-now"
        } else if shown.is_empty() {
            "script-go-on"
        } else {
            "script-by-hand"
        };
        lines.extend(shown);
        lines.push(confirm(question, lang));
        if is_optional {
            lines.push("fi".to_owned());
        }
        return lines;
    };
    lines.extend(run_lines(steps, success, is_gated, lang));
    lines
}

/// The lines that run consecutive steps of one kind. Any question follows the last of them, so that
/// none lies between a gate and a command.
fn run_lines(
    steps: &[PlannedCommand],
    success: SuccessSign,
    is_gated: bool,
    lang: Lang,
) -> Vec<String> {
    let mut lines: Vec<_> =
        steps.iter().flat_map(|step| step_lines(step, success, is_gated, lang)).collect();
    if let SuccessSign::StatusOrAsk(key) = success {
        lines.push(format!("[[ $has_failed == no ]] || {}", confirm(key, lang)));
    }
    if success == SuccessSign::Reviewed {
        lines.push(confirm("script-go-on", lang));
    }
    lines
}

fn say(text: &str) -> String {
    format!("say {}", shell_quote(text))
}

/// The line that asks the question with this text key.
pub(super) fn confirm(key: &'static str, lang: Lang) -> String {
    format!("confirm {}", shell_quote(lang.text(key)))
}

/// A step's command as the script runs it. After a gate, TiUP must not ask again: a node could
/// return while the question waits. TiUP: `manager/scale_in.go`, `skipConfirm`.
fn script_command(step: &PlannedCommand, is_gated: bool) -> String {
    if is_gated && step.traits().program == StepProgram::Tiup {
        return format!("{} --yes", step.command());
    }
    step.command()
}

/// The script's lines for one step that it runs itself.
fn step_lines(
    step: &PlannedCommand,
    success: SuccessSign,
    is_gated: bool,
    lang: Lang,
) -> Vec<String> {
    let mut command = script_command(step, is_gated);
    if step.tool() == StepTool::Sql {
        command = format!("sql {}", shell_quote(&command));
    }

    if runs_scale_out(step) {
        return vec![format!(
            "until attempt {command} {LOGIN_FLAGS}; do prepare_scale_out_retry || break; done"
        )];
    }

    let line = match success {
        SuccessSign::Answer => return query_lines(step, &command, lang),
        SuccessSign::Status | SuccessSign::Reviewed => format!("run {command}"),
        SuccessSign::StatusOrAsk(_) => format!("{command} || has_failed=yes"),
        // The file would also catch what `run` prints.
        SuccessSign::FileWritten => format!("until {command}; do prepare_retry \"$failed\"; done"),
        SuccessSign::Prints(pattern) => format!("expect {} {command}", shell_quote(pattern)),
    };
    vec![line]
}

/// The script's lines for a check or a wait.
fn query_lines(step: &PlannedCommand, command: &str, lang: Lang) -> Vec<String> {
    let query = format!("query() {{ {command}; }}");
    if let PlannedCommand::Check(check) = step {
        return vec![query, format!("check {}", answer_pattern(check.expected()))];
    }

    // A wait repeats its query until the answer matches. A second pattern means failure.
    let (until, deadline) = step.until().zip(step.deadline()).expect("any other query is a wait");
    let mut patterns = answer_pattern(until);
    // A recovery has failed if PD says so, with or without a capital depending on the release.
    // "No on-going recovery" is a failure too: PD has a new leader, which has forgotten it.
    if matches!(step, PlannedCommand::AwaitRecovery(_)) {
        patterns += " 'recovery [Ff]ailed|No on-going recovery'";
    }
    vec![
        query,
        format!("if_late={}", shell_quote(&deadline.text(lang))),
        format!("await {} {} {patterns}", deadline.minutes, deadline.interval_s),
    ]
}

/// The quoted pattern for the answer that ends a wait or passes a check.
fn answer_pattern(answer: ExpectedAnswer) -> String {
    shell_quote(match answer {
        ExpectedAnswer::True => "^true$",
        ExpectedAnswer::Row => ".",
        ExpectedAnswer::Says(words) => words,
    })
}

/// Quotes a text as one word that the shell does not interpret.
pub(super) fn shell_quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}
