//! Evaluates a scenario's `check` line, as soon as the request before it is done.

use scenario::{Claim, LineCheck, Request, Wait, holds};
use sim::{Cluster, Release};
use tool_output::log;

/// Whether `check` applies to a run that has begun in `release`.
pub fn applies_to(check: &LineCheck, release: Option<Release>) -> bool {
    check.releases.is_empty() || release.is_some_and(|release| check.releases.contains(&release))
}

/// Whether `check` is met after its request has got this `answer`.
pub fn is_met(check: &LineCheck, answer: &str, has_failed: bool, cluster: &Cluster) -> bool {
    let is_true = match &check.claim {
        Claim::Condition(condition) => holds(condition, cluster),
        Claim::Refused(text) => has_failed && contains_ignoring_layout(answer, text),
        Claim::Answer(text) => contains_ignoring_layout(answer, text),
        Claim::Log(file, text) => {
            let mut lines = log::all_lines(cluster).filter(|line| line.file == *file);
            lines.any(|line| contains_ignoring_layout(&line.without_time(), text))
        }
    };
    // `check.holds` is false for `check not ...`.
    is_true == check.holds
}

/// Whether `check` expects `request` to fail: it claims a refusal, or it denies the very condition
/// that the request waits for.
pub fn expects_failure(check: &LineCheck, request: &Request) -> bool {
    match (&check.claim, request) {
        (Claim::Refused(_), _) => check.holds,
        (Claim::Condition(denied), Request::Wait(Wait::Until { condition, .. })) => {
            !check.holds && denied == condition
        }
        _ => false,
    }
}

/// Whether `text` contains `part`. Each run of white space in `text` counts as one space, so that
/// the layout of tables and JSON does not matter.
fn contains_ignoring_layout(text: &str, part: &str) -> bool {
    text.split_whitespace().collect::<Vec<_>>().join(" ").contains(part)
}
