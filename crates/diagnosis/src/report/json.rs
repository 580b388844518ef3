//! The diagnosis as `regionscope diagnose --json` prints it. Fields may be added; these keep their
//! meaning.

use std::collections::BTreeSet;

use text::Lang;

use crate::words::code_meaning;
use serde_json::{Value, json};
use sim::{RegionId, StoreId};

use super::sample_diff::ChangePace;
use crate::Report;
use crate::before::SafetyVerdict;
use crate::cure::commands::PlannedCommand;
use crate::findings::{Cure, Finding, Prognosis};

const FORMAT: u32 = 1;

/// The report as JSON, with the `safety` of a command if `--before` asked for it.
pub fn diagnosis(report: &Report<'_>, safety: Option<&SafetyVerdict>) -> Value {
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
            "old": report.is_old,
            "releases": versions,
            "problems": report.problems,
        },
    });

    if let Some(diff) = &report.sample_diff {
        let changes = diff.changes.iter().map(|change| {
            let left_s =
                if let ChangePace::Moving(ms) = change.pace { Some(ms / 1_000) } else { None };
            json!({
                "kind": change.kind.name(),
                "store": change.store.map(|store| store.0),
                "state": change.pace.name(),
                "seconds_left": left_s,
                "text": change.text,
            })
        });
        output["motion"] =
            json!({"seconds": diff.elapsed_ms / 1_000, "changes": Value::from_iter(changes)});
    }

    if let Some(safety) = safety {
        let reasons = safety.reasons.iter().map(|reason| {
            json!({
                "answer": reason.safety.name(),
                "text": reason.text,
                "stores": store_ids(&reason.stores),
                "regions": region_ids(&reason.regions),
                "tables": reason.tables,
            })
        });
        output["before"] = json!({
            "command": safety.command,
            "answer": safety.safety.name(),
            "reasons": Value::from_iter(reasons),
        });
    }
    output
}

pub(crate) fn findings(report: &Report<'_>) -> Value {
    report.findings.iter().map(|each| finding_json(each, report)).collect()
}

/// One finding, with its evidence, its causes and all its cures.
fn finding_json(finding: &Finding, report: &Report<'_>) -> Value {
    let lang = report.lang;
    // Scripts may run `commands` unseen, so it never holds a cure that gives up a store.
    let harmless_cure = finding.cures.first().filter(|cure| cure.gives_up.is_empty());
    let commands = harmless_cure.iter().flat_map(|cure| &cure.steps).map(PlannedCommand::command);
    json!({
        "code": finding.code.name(),
        "severity": finding.code.severity().name(),
        "follows_from": finding.follows_from.map(|code| code.name()),
        "muted": report.is_muted(finding),
        "summary": finding.summary(lang),
        "meaning": code_meaning(finding.code, lang),
        "stores": store_ids(&finding.stores),
        "regions": region_ids(&finding.regions),
        "tables": finding.tables,
        "evidence": finding.evidence,
        "causes": finding.causes,
        "ends_by_itself": match finding.prognosis {
            Prognosis::ByItself => Some(true),
            Prognosis::Stays | Prognosis::WithOthers => Some(false),
            Prognosis::Unknown => None,
        },
        "commands": Value::from_iter(commands.filter(|command| !command.is_empty())),
        "cures": Value::from_iter(finding.cures.iter().map(|each| cure_json(each, lang))),
        "fixed_in": finding.fixed_in,
        "fix": finding.fix,
        "incident": finding.incident,
    })
}

fn cure_json(cure: &Cure, lang: Lang) -> Value {
    let step = |step: &PlannedCommand| {
        json!({
            "tool": step.tool().name(),
            "command": Some(step.command()).filter(|command| !command.is_empty()),
            "note": step.note(lang),
            "until": step.until().map(|until| until.text(lang)),
        })
    };
    let steps = Value::from_iter(cure.steps.iter().map(step));
    json!({"gives_up": store_ids(&cure.gives_up), "steps": steps})
}

fn store_ids(ids: &[StoreId]) -> Value {
    ids.iter().map(|id| id.0).collect()
}

fn region_ids(ids: &[RegionId]) -> Value {
    ids.iter().map(|id| id.0).collect()
}
