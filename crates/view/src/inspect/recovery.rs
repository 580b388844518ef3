//! The Recovery tab: the stages of unsafe recovery with their times, each store's plan and report,
//! and the output of `pd-ctl unsafe remove-failed-stores show`.

use sim::Cluster;
use sim::event::RecoveryStage;
use sim::message::RecoveryPlan;
use sim::pd::unsafe_recovery::StoreProgress;
use tool_output::WallClock;
use tool_output::answer;

use super::{Block, Tone, list, plain, toned};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;
use crate::words::clock::Elapsed;
use crate::words::phrases;

pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<Block> {
    vec![stages(cluster, lang), plans(cluster, lang), shown(cluster)]
}

/// The block with the recovery's current stage, its history, the failed stores, and its error or
/// deadline.
fn stages(cluster: &Cluster, lang: Lang) -> Block {
    let recovery = cluster.pd().recovery();
    let stage = recovery.stage();
    let mut block = Block::new(lang.text("inspect-stages"));
    let row = block.fact(lang.text("inspect-state"), stage_cell(stage, lang));
    if stage != RecoveryStage::Idle {
        row.ask(Question::Recovery);
    }

    // The history has one row per displayed time, because the labels of a block must be unique.
    for output in recovery.show(cluster.now()) {
        let Some(time) = output.time else { continue };
        let label = WallClock::at(time).time();
        match block.rows.last_mut() {
            Some(row) if row.label == label => row.cells[0].text += &format!(" · {}", output.info),
            _ => {
                block.fact(label, plain(output.info)).ask(Question::RecoveryAt(time));
            }
        }
    }

    let failed: Vec<String> = recovery.failed_stores().map(|id| id.to_string()).collect();
    if !failed.is_empty() {
        block.fact("failed stores", plain(list(failed)));
    }
    if let Some(error) = recovery.error() {
        block.fact(lang.text("inspect-error"), toned(error, Tone::Bad));
    }
    if stage.is_running() {
        block.fact(lang.text("inspect-deadline"), plain(Elapsed(recovery.deadline())));
    }
    block
}

/// The cell for a recovery stage. In English it has PD's name for the stage, and a description if
/// that adds anything.
fn stage_cell(stage: RecoveryStage, lang: Lang) -> super::Value {
    let tone = match stage {
        RecoveryStage::Idle => Tone::Plain,
        RecoveryStage::Finished => Tone::Good,
        RecoveryStage::Failed => Tone::Bad,
        _ => Tone::Busy,
    };
    let description = phrases::stage(stage, lang);
    let text = if description.eq_ignore_ascii_case(stage.name()) {
        stage.name().to_owned()
    } else if lang == Lang::En {
        format!("{} · {description}", stage.name())
    } else {
        description.to_owned()
    };
    toned(text, tone)
}

/// The block with each store's plan in the current stage, and whether the store has reported back.
fn plans(cluster: &Cluster, lang: Lang) -> Block {
    let recovery = cluster.pd().recovery();
    let columns = [lang.text("inspect-plan"), lang.text("inspect-report")];
    let mut block = Block::with_columns(lang.text("inspect-plans"), &columns);
    if recovery.stage().is_running() {
        for (id, progress) in recovery.progress() {
            let (progress_key, tone) = match progress {
                StoreProgress::NotDispatched => ("inspect-not-sent", Tone::Plain),
                StoreProgress::Dispatched => ("inspect-sent", Tone::Busy),
                StoreProgress::Reported => ("inspect-reported", Tone::Good),
            };
            let plan = printed(recovery.plans().get(&id), lang);
            let cells = vec![plain(plan), toned(lang.text(progress_key), tone)];
            block.row(format!("store {id}"), cells).of(EntityRef::Store(id));
        }
    }
    super::pd::or_nothing(block, lang)
}

/// Summarizes a store's plan as each operation with the number and the IDs of its Regions, such as
/// `force leader 3: 10, 20, 30`. Without a plan, the store only has to report.
fn printed(plan: Option<&RecoveryPlan>, lang: Lang) -> String {
    let Some(plan) = plan else { return lang.text("inspect-only-report").to_owned() };
    let mut parts = Vec::new();
    let mut add_part = |operation_key: &'static str, regions: Vec<String>| {
        if !regions.is_empty() {
            parts.push(format!(
                "{} {}: {}",
                lang.text(operation_key),
                regions.len(),
                list(regions)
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
fn shown(cluster: &Cluster) -> Block {
    let code = match answer::recovery(cluster) {
        Ok(json) => json,
        Err(refusal) => refusal,
    };
    let heading = "pd-ctl unsafe remove-failed-stores show";
    Block { code: Some(code), ..Block::new(heading) }
}
