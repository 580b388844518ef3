//! The diagnosis as `regionscope diagnose --json` prints it. Fields may be added; these keep their
//! meaning.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use sim::{RegionId, StoreId};
use text::Lang;

use super::{Report, replica_stages};
use crate::cure::commands::PlannedCommand;
use crate::cure::gate::with_gates;
use crate::cure::safeguards::Cure;
use crate::findings::sample_diff::{ChangePace, SampleDiff};
use crate::findings::{Finding, Prognosis};

const FORMAT: u32 = 1;

/// The report as JSON.
pub fn diagnosis(report: &Report<'_>) -> Value {
    let unchecked = report.unchecked.iter().map(|unchecked| {
        json!({
            "subject": unchecked.subject.name(),
            "essential": unchecked.is_essential,
            "command": unchecked.command(),
        })
    });
    let versions = report.snapshot.stores.values().map(|store| store.version.as_str());
    let versions: BTreeSet<_> = versions.filter(|version| !version.is_empty()).collect();
    let mut output = json!({
        "format": FORMAT,
        "verdict": report.health.name(),
        "summary": report.headline(),
        "findings": findings(report),
        "unchecked": Value::from_iter(unchecked),
        "read": {
            "stores": report.snapshot.stores.len(),
            "regions": report.snapshot.regions.len(),
            "logs": report.snapshot.logs_read,
            "version": report.snapshot.version(),
            "time": report.time().map(|time| time.to_string()),
            "old": report.is_over_an_hour_old(),
            "releases": versions,
            "problems": report.problem_texts(),
        },
    });

    if let Some(diff) = &report.sample_diff {
        output["motion"] = sample_diff_json(diff);
    }
    output
}

/// The progress of each ongoing change, such as a scale-in, since an earlier sample.
fn sample_diff_json(diff: &SampleDiff) -> Value {
    let changes = diff.changes.iter().map(|change| {
        let left_s = if let ChangePace::Moving(ms) = change.pace { Some(ms / 1_000) } else { None };
        json!({
            "kind": change.kind.name(),
            "store": change.store.map(|store| store.0),
            "state": change.pace.name(),
            "seconds_left": left_s,
            "text": change.text,
        })
    });
    json!({"seconds": diff.elapsed_ms / 1_000, "changes": Value::from_iter(changes)})
}

pub(crate) fn findings(report: &Report<'_>) -> Value {
    report.findings.iter().map(|finding| finding_json(finding, report)).collect()
}

/// One finding, with its evidence, its causes and all its cures.
fn finding_json(finding: &Finding, report: &Report<'_>) -> Value {
    let lang = report.lang;
    // A user's script may run `commands` without anybody reading them, so that field never holds a
    // cure that gives up a store.
    let harmless_cure = finding.recommended_cure().filter(|cure| cure.gives_up.is_empty());
    let commands =
        harmless_cure.iter().flat_map(|cure| with_gates(&cure.steps)).map(|step| step.command());
    let cures = finding
        .cures
        .iter()
        .enumerate()
        .map(|(index, cure)| cure_json(cure, finding.cure_number(index), lang));
    let mut object = json!({
        "code": finding.code.name(),
        "severity": finding.code.severity().name(),
        "follows_from": finding.follows_from.map(|code| code.name()),
        "muted": report.is_muted(finding),
        "summary": finding.summary(lang),
        "meaning": finding.meaning,
        "stores": store_ids(&finding.stores),
        "regions": region_ids(&finding.regions),
        "tables": finding.tables,
        "evidence": finding.evidence.texts(report.wording()),
        "causes": finding.cause_texts(report.wording()),
        "ends_by_itself": match finding.prognosis {
            Prognosis::ByItself => Some(true),
            Prognosis::Stays | Prognosis::WithOthers => Some(false),
            Prognosis::Usually | Prognosis::Unknown => None,
        },
        "commands": Value::from_iter(commands.filter(|command| !command.is_empty())),
        "cures": cures.collect::<Value>(),
        "fixed_in": finding.fixed_in,
        "fix": finding.fix,
        "incident": finding.incident,
    });
    if !finding.replica_stages.is_empty() {
        object["replica_stages"] = replica_stages::json(finding, report.wording());
    }
    object
}

/// A cure: the stores that it gives up, and its steps. A manual step has no `command`, and only a
/// wait has `until`, the answer that ends it, and a deadline.
fn cure_json(cure: &Cure, number: usize, lang: Lang) -> Value {
    let step = |step: &PlannedCommand| {
        json!({
            "tool": step.tool().name(),
            "command": Some(step.command()).filter(|command| !command.is_empty()),
            "note": step.note(lang),
            "until": step.until().map(|until| until.text(lang)),
            "timeout_minutes": step.deadline().map(|deadline| deadline.minutes),
            "if_late": step.deadline().map(|deadline| deadline.text(lang)),
        })
    };
    let steps = Value::from_iter(with_gates(&cure.steps).iter().map(step));
    json!({"number": number, "gives_up": store_ids(&cure.gives_up), "steps": steps})
}

pub(crate) fn store_ids(ids: &[StoreId]) -> Value {
    ids.iter().map(|id| id.0).collect()
}

pub(crate) fn region_ids(ids: &[RegionId]) -> Value {
    ids.iter().map(|id| id.0).collect()
}
