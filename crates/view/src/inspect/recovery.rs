//! The Recovery tab: the stages of unsafe recovery with their times, each store's plan and report,
//! and the output of `pd-ctl unsafe remove-failed-stores show`.

use sim::Cluster;
use sim::event::RecoveryStage;
use sim::message::RecoveryPlan;
use sim::pd::unsafe_recovery::StoreProgress;
use tool_output::WallClock;
use tool_output::answer;

use super::{
    InspectorBlock, Tone, comma_list, plain_cell, short_store_label, store_label, toned_cell,
};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;
use crate::words::clock::Elapsed;
use crate::words::phrases;

pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<InspectorBlock> {
    vec![
        stages_block(cluster, lang),
        plans_block(cluster, lang).folded(lang.text("inspect-plans")),
        show_output_block(cluster).folded(lang.text("inspect-fold-output")),
    ]
}

/// The block with the recovery's current stage, its history, the failed stores, and its error or
/// deadline.
fn stages_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let recovery = cluster.pd().recovery();
    let stage = recovery.stage();
    let mut block = InspectorBlock::new(lang.text("inspect-stages"));
    let row = block.add_fact(lang.text("inspect-state"), stage_cell(stage, lang));
    if stage != RecoveryStage::Idle {
        row.add_question(Question::Recovery);
    }

    // Add the history. The labels of a block must be unique, so entries with the same time of day
    // are joined into one row.
    for output in recovery.show(cluster.now()) {
        let Some(time) = output.time else { continue };
        let label = WallClock::at(time).time_of_day();
        match block.rows.last_mut() {
            Some(row) if row.label == label => row.cells[0].text += &format!(" · {}", output.info),
            _ => {
                block
                    .add_fact(label, plain_cell(output.info))
                    .add_question(Question::RecoveryAt(time));
            }
        }
    }

    let failed: Vec<String> =
        recovery.failed_stores().map(|id| short_store_label(cluster, id)).collect();
    if !failed.is_empty() {
        block.add_fact("failed stores", plain_cell(comma_list(failed)));
    }
    if let Some(error) = recovery.error() {
        block.add_fact(lang.text("inspect-error"), toned_cell(error, Tone::Bad));
    }
    if stage.is_running() {
        block.add_fact(lang.text("inspect-deadline"), plain_cell(Elapsed(recovery.deadline())));
    }
    block
}

/// The cell for a recovery stage. In English it has PD's name for the stage, and a description if
/// that adds anything.
fn stage_cell(stage: RecoveryStage, lang: Lang) -> super::InspectorCell {
    let tone = match stage {
        RecoveryStage::Idle => Tone::Plain,
        RecoveryStage::Finished => Tone::Good,
        RecoveryStage::Failed => Tone::Bad,
        _ => Tone::Busy,
    };
    let description = phrases::stage_text(stage, lang);
    let text = if description.eq_ignore_ascii_case(stage.name()) {
        stage.name().to_owned()
    } else if lang == Lang::En {
        format!("{} · {description}", stage.name())
    } else {
        description.to_owned()
    };
    toned_cell(text, tone)
}

/// The block with each store's plan in the current stage, and whether the store has reported back.
fn plans_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let recovery = cluster.pd().recovery();
    let columns = [lang.text("inspect-plan"), lang.text("inspect-report")];
    let mut block = InspectorBlock::with_columns(lang.text("inspect-plans"), &columns);
    if recovery.stage().is_running() {
        for (id, progress) in recovery.progress() {
            let (progress_key, tone) = match progress {
                StoreProgress::NotDispatched => ("inspect-not-sent", Tone::Plain),
                StoreProgress::Dispatched => ("inspect-sent", Tone::Busy),
                StoreProgress::Reported => ("inspect-reported", Tone::Good),
            };
            let plan = plan_summary(recovery.plans().get(&id), lang);
            let cells = vec![plain_cell(plan), toned_cell(lang.text(progress_key), tone)];
            block.add_row(store_label(cluster, id), cells).link_to(EntityRef::Store(id));
        }
    }
    super::pd::with_note_if_empty(block, lang)
}

/// Summarizes a store's plan as each operation with the number and the IDs of its Regions, such as
/// `force leader 3: 10, 20, 30`. Without a plan, the store only has to report.
fn plan_summary(plan: Option<&RecoveryPlan>, lang: Lang) -> String {
    let Some(plan) = plan else { return lang.text("inspect-only-report").to_owned() };
    let mut parts = Vec::new();
    let mut add_part = |operation_key: &'static str, regions: Vec<String>| {
        if !regions.is_empty() {
            parts.push(format!(
                "{} {}: {}",
                lang.text(operation_key),
                regions.len(),
                comma_list(regions)
            ));
        }
    };

    let forced = plan.force_leader.iter().flat_map(|forced| &forced.enter_force_leaders);
    add_part("inspect-forces", forced.map(ToString::to_string).collect());
    add_part(
        "inspect-demotes",
        plan.demotes.iter().map(|demote| demote.region.to_string()).collect(),
    );
    add_part("inspect-destroys", plan.tombstones.iter().map(ToString::to_string).collect());
    add_part("inspect-creates", plan.creates.iter().map(|region| region.id.to_string()).collect());

    if parts.is_empty() { lang.text("inspect-only-report").to_owned() } else { parts.join("; ") }
}

/// The block with the output of pd-ctl's `show` command, or with its error.
fn show_output_block(cluster: &Cluster) -> InspectorBlock {
    let output = match answer::recovery(cluster) {
        Ok(json) => json,
        Err(refusal) => refusal,
    };
    let heading = "pd-ctl unsafe remove-failed-stores show";
    InspectorBlock { tool_output: Some(output), ..InspectorBlock::new(heading) }
}
