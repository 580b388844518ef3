//! The answer of `--before` as lines of text, and as JSON.

use serde_json::{Value, json};
use text::{Lang, short_list, text};

use super::SafetyVerdict;
use crate::report::Report;
use crate::report::json::{region_ids, store_ids};
use crate::report::lines::{BODY_INDENT, ITEM_INDENT, Line, LineStyle, Lines, NO_INDENT};

/// Whether a command is safe, with the reasons, followed by the cluster's health.
pub fn lines(verdict: &SafetyVerdict, report: &Report<'_>) -> Vec<Line> {
    let lang = report.lang;
    let mut lines = Lines::default();
    lines.add(NO_INDENT, LineStyle::Heading, verdict.headline(lang));
    for reason in &verdict.reasons {
        lines.bullet(BODY_INDENT, &reason.text);
        if !reason.tables.is_empty() {
            let tables = short_list(lang, &reason.tables);
            lines.add(
                ITEM_INDENT,
                LineStyle::Prose,
                format!("{}: {tables}", text!(lang, "diagnosis-tables")),
            );
        }
    }
    for problem in report.problem_texts() {
        lines.bullet(BODY_INDENT, &problem);
    }
    if let Some(line) = verdict.not_checked_line(lang) {
        lines.add(BODY_INDENT, LineStyle::Prose, line);
    }

    lines.blank();
    lines.add(NO_INDENT, LineStyle::Prose, report.headline());
    let origin = report.origin();
    if !origin.is_empty() {
        lines.add(NO_INDENT, LineStyle::Prose, origin.join(" · "));
    }
    lines.lines
}

/// The report as JSON, with the verdict and its reasons in the field `before`.
pub fn json(verdict: &SafetyVerdict, report: &Report<'_>) -> Value {
    let mut output = crate::report::json::diagnosis(report);
    output["before"] = safety_json(verdict, report.lang);
    output
}

fn safety_json(verdict: &SafetyVerdict, lang: Lang) -> Value {
    let reasons = verdict.reasons.iter().map(|reason| {
        json!({
            "answer": reason.safety.name(),
            "text": reason.text,
            "stores": store_ids(&reason.stores),
            "regions": region_ids(&reason.regions),
            "tables": reason.tables,
        })
    });
    let not_checked = verdict
        .not_checked
        .iter()
        .map(|subject| json!({"code": subject.code(), "text": subject.text(lang)}));
    json!({
        "command": verdict.command,
        "answer": verdict.safety.name(),
        "reasons": Value::from_iter(reasons),
        "not_checked": not_checked.collect::<Value>(),
    })
}
