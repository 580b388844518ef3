//! The diagnosis as `regionscope diagnose --json` prints it. Fields may be added; these keep their
//! meaning.

use std::collections::BTreeSet;

use text::Lang;

use crate::words::meaning;
use serde_json::{Value, json};
use sim::{RegionId, StoreId};

use super::motion::Pace;
use crate::Report;
use crate::before::Gate;
use crate::cure::commands::PlannedCommand;
use crate::findings::{Cure, Finding, Prognosis};

const FORMAT: u32 = 1;

/// The report, with the answer about a command if one was asked for.
pub fn diagnosis(report: &Report<'_>, gate: Option<&Gate>) -> Value {
    let unchecked = report.unchecked.iter().map(|it| {
        json!({"subject": it.subject.name(), "essential": it.is_essential, "command": it.command()})
    });
    let versions = report.input.stores.values().map(|store| store.version.as_str());
    let versions = BTreeSet::from_iter(versions.filter(|version| !version.is_empty()));
    let mut all = json!({
        "format": FORMAT,
        "verdict": report.health.name(),
        "summary": report.headline(),
        "findings": findings(report),
        "unchecked": Value::from_iter(unchecked),
        "read": {
            "stores": report.input.stores.len(),
            "regions": report.input.regions.len(),
            "logs": report.input.logs_read,
            "version": report.input.version(),
            "time": report.time().map(|time| time.to_string()),
            "old": report.is_old,
            "releases": versions,
            "problems": report.problems,
        },
    });
    if let Some(motion) = &report.motion {
        let changes = motion.changes.iter().map(|change| {
            let left_s = if let Pace::Moving(ms) = change.pace { Some(ms / 1_000) } else { None };
            json!({
                "kind": change.kind.name(),
                "store": change.store.map(|store| store.0),
                "state": change.pace.name(),
                "seconds_left": left_s,
                "text": change.text,
            })
        });
        let (seconds, changes) = (motion.elapsed_ms / 1_000, Value::from_iter(changes));
        all["motion"] = json!({"seconds": seconds, "changes": changes});
    }
    if let Some(gate) = gate {
        let reasons = gate.reasons.iter().map(|reason| {
            json!({
                "answer": reason.safety.name(),
                "text": reason.text,
                "stores": stores(&reason.stores),
                "regions": regions(&reason.regions),
                "tables": reason.tables,
            })
        });
        let (answer, reasons) = (gate.safety.name(), Value::from_iter(reasons));
        all["before"] = json!({"command": gate.command, "answer": answer, "reasons": reasons});
    }
    all
}

pub(crate) fn findings(report: &Report<'_>) -> Value {
    report.findings.iter().map(|it| finding(it, report)).collect()
}

fn finding(finding: &Finding, report: &Report<'_>) -> Value {
    let lang = report.lang;
    // A script may run these, so they never give up a store.
    let first = finding.cures.first().filter(|cure| cure.gives_up.is_empty());
    let commands = first.iter().flat_map(|cure| &cure.steps).map(PlannedCommand::command);
    json!({
        "code": finding.code.name(),
        "severity": finding.code.severity().name(),
        "follows_from": finding.follows_from.map(|code| code.name()),
        "muted": report.is_muted(finding),
        "summary": finding.summary(lang),
        "meaning": meaning(finding.code, lang),
        "stores": stores(&finding.stores),
        "regions": regions(&finding.regions),
        "tables": finding.tables,
        "evidence": finding.evidence,
        "causes": finding.causes,
        "ends_by_itself": match finding.prognosis {
            Prognosis::ByItself => Some(true),
            Prognosis::Stays | Prognosis::WithOthers => Some(false),
            Prognosis::Unknown => None,
        },
        "commands": Value::from_iter(commands.filter(|command| !command.is_empty())),
        "cures": Value::from_iter(finding.cures.iter().map(|it| cure(it, lang))),
        "fixed_in": finding.fixed_in,
        "fix": finding.fix,
        "incident": finding.incident,
    })
}

fn cure(cure: &Cure, lang: Lang) -> Value {
    let step = |step: &PlannedCommand| {
        json!({
            "tool": step.tool().name(),
            "command": Some(step.command()).filter(|command| !command.is_empty()),
            "note": step.note(lang),
            "until": step.until().map(|until| until.text(lang)),
        })
    };
    let steps = Value::from_iter(cure.steps.iter().map(step));
    json!({"gives_up": stores(&cure.gives_up), "steps": steps})
}

fn stores(ids: &[StoreId]) -> Value {
    ids.iter().map(|id| id.0).collect()
}

fn regions(ids: &[RegionId]) -> Value {
    ids.iter().map(|id| id.0).collect()
}
