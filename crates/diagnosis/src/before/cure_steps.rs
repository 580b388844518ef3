//! Recognises a command as a step of one of the report's own cures. Alone, such a step may be
//! unsafe: the steps around it check its premise, and add what it needs.

use std::mem::discriminant;

use cluster_snapshot::Snapshot;
use text::{Lang, text};

use super::ProposedCommand;
use super::intent::CommandEffect;
use super::selection::NodeSelection;
use crate::cure::commands::PlannedCommand;
use crate::report::Report;
use crate::report::lines::cure_flag;
use crate::words::join_sentences;

/// Says of which cure the `command` is a step, and what has to come before it; `None` if of none.
pub(super) fn describe_cure_step(report: &Report<'_>, command: &ProposedCommand) -> Option<String> {
    let Report { snapshot, lang, .. } = *report;
    let is_command = |step: &PlannedCommand| {
        !step.only_looks()
            && ProposedCommand::parse(&step.command(), lang)
                .is_ok_and(|other| do_the_same(command, &other, snapshot))
    };
    for finding in &report.findings {
        for (index, cure) in finding.cures.iter().enumerate() {
            let steps = cure.numbered_steps();
            if let Some(position) = steps.iter().position(|group| group.iter().any(is_command)) {
                let condition = steps[position][0]
                    .deletion_condition(lang)
                    .or_else(|| cure.brief_condition(lang));
                let flag = cure_flag(finding, index);
                return Some(describe(&flag, condition, &steps[..position], lang));
            }
        }
    }
    None
}

/// Whether two commands have the same effect on the same nodes, however they are spelled.
fn do_the_same(a: &ProposedCommand, b: &ProposedCommand, snapshot: &Snapshot) -> bool {
    let members = |nodes: &NodeSelection| -> Vec<&String> {
        snapshot.pd_members.keys().filter(|id| nodes.has_pd_member(id)).collect()
    };
    let has_same_subject = match (&a.effect, &b.effect) {
        (CommandEffect::UnsafeRecovery(a), CommandEffect::UnsafeRecovery(b)) => {
            a.iter().all(|id| b.contains(id)) && b.iter().all(|id| a.contains(id))
        }
        (a, b) => match a.nodes().zip(b.nodes()) {
            Some((a, b)) => {
                a.resolve_stores(snapshot) == b.resolve_stores(snapshot) && members(a) == members(b)
            }
            None => a == b,
        },
    };
    // TiUP's scale-in also deletes a node's data, which `store delete` does not.
    has_same_subject
        && discriminant(&a.effect) == discriminant(&b.effect)
        && a.tiup_call().is_some() == b.tiup_call().is_some()
        && a.is_forced() == b.is_forced()
}

/// The sentences on the step that follows the `earlier` ones in the cure with this `flag`.
fn describe(
    flag: &str,
    condition: Option<String>,
    earlier: &[&[PlannedCommand]],
    lang: Lang,
) -> String {
    let mut text = text!(lang, "before-cure-step", number = earlier.len() + 1, flag);
    if let Some(condition) = condition {
        text = join_sentences(&text, &text!(lang, "before-cure-condition", condition), lang);
    }
    if earlier.is_empty() {
        return text;
    }

    let name = |(steps, number): (&&[PlannedCommand], usize)| {
        text!(lang, "before-numbered-step", number, purpose = steps[0].purpose(lang))
    };
    let steps = lang.list(&earlier.iter().zip(1..).map(name).collect::<Vec<_>>());
    join_sentences(&text, &text!(lang, "before-cure-earlier", count = earlier.len(), steps), lang)
}
