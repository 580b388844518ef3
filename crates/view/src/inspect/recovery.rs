//! Unsafe recovery: its stages with their times, each store's plan and report, and what
//! `pd-ctl unsafe remove-failed-stores show` prints.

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

fn stages(cluster: &Cluster, lang: Lang) -> Block {
    let recovery = cluster.pd().recovery();
    let stage = recovery.stage();
    let mut block = Block::new(lang.text("inspect-stages"));
    let tone = match stage {
        RecoveryStage::Idle => Tone::Plain,
        RecoveryStage::Finished => Tone::Good,
        RecoveryStage::Failed => Tone::Bad,
        _ => Tone::Busy,
    };
    let text = match phrases::stage(stage, lang) {
        words if words.eq_ignore_ascii_case(stage.name()) => stage.name().to_owned(),
        words if lang == Lang::En => format!("{} · {words}", stage.name()),
        words => words.to_owned(),
    };
    let row = block.fact(lang.text("inspect-state"), toned(text, tone));
    if stage != RecoveryStage::Idle {
        row.ask(Question::Recovery);
    }
    for output in recovery.show(cluster.now()) {
        if let Some(at) = output.time {
            let time = WallClock::at(at).time();
            match block.rows.last_mut().filter(|row| row.label == time) {
                Some(row) => row.cells[0].text += &format!(" · {}", output.info),
                None => {
                    block.fact(time, plain(output.info)).ask(Question::RecoveryAt(at));
                }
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

fn plans(cluster: &Cluster, lang: Lang) -> Block {
    let recovery = cluster.pd().recovery();
    let words = ["inspect-plan", "inspect-report"];
    let mut block =
        Block::with_columns(lang.text("inspect-plans"), &words.map(|word| lang.text(word)));
    if recovery.stage().is_running() {
        for (id, progress) in recovery.progress() {
            let (word, tone) = match progress {
                StoreProgress::NotDispatched => ("inspect-not-sent", Tone::Plain),
                StoreProgress::Dispatched => ("inspect-sent", Tone::Busy),
                StoreProgress::Reported => ("inspect-reported", Tone::Good),
            };
            let plan = printed(recovery.plans().get(&id), lang);
            let cells = vec![plain(plan), toned(lang.text(word), tone)];
            block.row(format!("store {id}"), cells).of(EntityRef::Store(id));
        }
    }
    super::pd::or_nothing(block, lang)
}

/// What a plan orders, e.g. `force leader 3: 10, 20, 30`.
fn printed(plan: Option<&RecoveryPlan>, lang: Lang) -> String {
    let Some(plan) = plan else { return lang.text("inspect-only-report").to_owned() };
    let mut parts = Vec::new();
    let mut part = |word: &'static str, regions: Vec<String>| {
        if !regions.is_empty() {
            parts.push(format!("{} {}: {}", lang.text(word), regions.len(), list(regions)));
        }
    };
    let forced = plan.force_leader.iter().flat_map(|forced| &forced.enter_force_leaders);
    part("inspect-forces", forced.map(ToString::to_string).collect());
    part("inspect-demotes", plan.demotes.iter().map(|demote| demote.region.to_string()).collect());
    part("inspect-destroys", plan.tombstones.iter().map(ToString::to_string).collect());
    part("inspect-creates", plan.creates.iter().map(|region| region.id.to_string()).collect());
    if parts.is_empty() { lang.text("inspect-only-report").to_owned() } else { parts.join("; ") }
}

fn shown(cluster: &Cluster) -> Block {
    let code = match answer::recovery(cluster) {
        Ok(json) => json,
        Err(refusal) => refusal,
    };
    let heading = "pd-ctl unsafe remove-failed-stores show";
    Block { code: Some(code), ..Block::new(heading) }
}
