//! The evidence and the advice for errors in logs that no rule explains.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::health::log::FrequentError;
use sim::health::{Code, HealthFinding};
use text::{Lang, text};

use super::{ExplainContext, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;

/// Counts the errors of each log, and quotes its most frequent ones. The stores of a cluster tend
/// to log the same errors, so each is quoted only once.
pub(super) fn evidence(
    snapshot: &Snapshot,
    observation: &HealthFinding,
    lang: Lang,
) -> Vec<String> {
    let logs = || observation.log_matches.iter().map(|index| &snapshot.log_matches[*index]);
    let counts: Vec<String> = logs()
        .map(|log| text!(lang, "evidence-errors-in", count = log.count, file = log.file))
        .collect();
    let mut lines = vec![lang.list(&counts)];

    let mut quoted = BTreeSet::new();
    for log in logs() {
        for FrequentError { pattern, count, quote } in &log.frequent_errors {
            if quoted.insert(pattern) {
                lines.push(text!(lang, "evidence-log", file = log.file, count, message = quote));
            }
        }
    }
    lines
}

/// Explains errors that keep naming removed stores. The process that logs them is to blame only if
/// no other finding says why it still uses those stores.
pub(super) fn explain_removed_stores(context: ExplainContext<'_>) -> Explanation {
    if context.has_finding(Code::AddressLookup) {
        return Explanation::new(Prognosis::WithOthers);
    }
    let step = PlannedCommand::by_hand(text!(context.lang, "step-find-stale-process"));
    Explanation::new(Prognosis::Unknown).cured_by([step])
}
