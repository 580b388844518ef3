//! The lines by which a script sees that a stop, a start or a removal has taken effect. They call
//! the functions of `script_results.sh`.

use text::Lang;

use super::script::{confirm, shell_quote, with_messages};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployStep, DeployTask, DeployedNode};

/// The variables of `script_results.sh` that hold its messages, with the keys of those.
const MESSAGES: [(&str, &str); 9] = [
    ("not_done", "script-not-done"),
    ("on_host", "script-on-host"),
    ("as_user", "script-as-user"),
    ("not_listed", "script-not-listed"),
    ("still_listed", "script-still-listed"),
    ("check_stopped", "script-check-stopped"),
    ("check_disabled", "script-check-disabled"),
    ("check_started", "script-check-started"),
    ("check_removed", "script-check-removed"),
];

/// The functions that the lines of this module call.
pub(super) fn functions(lang: Lang) -> String {
    with_messages(include_str!("script_results.sh"), &MESSAGES, lang)
}

/// The shell lines that check whether consecutive steps of one kind have taken effect. If a check
/// is left to the operator, they ask whether to go on, unless these steps are the last.
pub(super) fn result_lines(steps: &[PlannedCommand], is_last: bool, lang: Lang) -> Vec<String> {
    let PlannedCommand::Deploy(first) = &steps[0] else { return Vec::new() };
    if first.may_fail_partly && matches!(first.task, DeployTask::Upgrade(_)) {
        // The script sets `has_failed` if the step's command fails. The function `unchecked` prints
        // the advice, and repeats it at the script's end.
        let advice = shell_quote(lang.text("script-finish-upgrade"));
        return vec![format!("[[ $has_failed == no ]] || unchecked {advice}")];
    }

    let mut checks = Vec::new();
    for step in steps {
        let PlannedCommand::Deploy(step) = step else { continue };
        checks.extend(step.nodes.iter().filter_map(|node| node_check(step, node)));
    }
    if checks.is_empty() {
        return checks;
    }

    // A check that cannot tell the result sets `is_unchecked`.
    let mut lines = vec!["is_unchecked=no".to_owned()];
    // The checks look for their nodes in `topology`, the output of `tiup cluster display`. A stop
    // on the host is for a node that TiUP does not list.
    if matches!(first.task, DeployTask::StopOnHost(_)) {
        lines.push("topology=".to_owned());
    } else {
        lines.push(format!("read_topology {}", shell_quote(first.cluster_name.as_str())));
    }
    lines.extend(checks);
    if !is_last {
        lines.push(format!("[[ $is_unchecked == no ]] || {}", confirm("script-unchecked", lang)));
    }
    lines
}

/// The call that checks a step's result for one of its nodes.
fn node_check(step: &DeployStep, node: &DeployedNode) -> Option<String> {
    let id = shell_quote(node.id.as_str());
    let role = node.role.name();
    let before = if node.is_reporting { "reporting" } else { "silent" };
    Some(match step.task {
        DeployTask::Stop(_) | DeployTask::StopTiflash(_) => {
            format!("verify_stop {role} {id} {before} any")
        }
        DeployTask::StopLost(_) | DeployTask::StopOnHost(_) => {
            format!("verify_stop {role} {id} {before} disabled")
        }
        // Not every store has to start, and the next step waits for those that do.
        DeployTask::Start(_) if step.may_fail_partly => return None,
        DeployTask::Start(_)
        | DeployTask::StartPd(_)
        | DeployTask::Restart(_)
        | DeployTask::Reload(..) => format!("verify_start {role} {id} ActiveState=active"),
        DeployTask::Enable(_) => format!("verify_start {role} {id} UnitFileState=enabled"),
        DeployTask::Remove { .. } => format!("verify_removal {id}"),
        // `Disable` is checked with its `StopLost`, and the others name no node.
        DeployTask::Disable(_)
        | DeployTask::FindLost
        | DeployTask::RestartAll
        | DeployTask::Upgrade(_)
        | DeployTask::ScaleOut(..)
        | DeployTask::ScaleOutPd
        | DeployTask::Display
        | DeployTask::CheckTopology => return None,
    })
}
