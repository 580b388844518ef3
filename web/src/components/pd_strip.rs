//! PD in one strip: unsafe recovery's stages and plans, operators, repairs that are stuck.

use sim::event::RecoveryStage;
use text::text;
use view::state::cluster_view::{PdPanel, PlanProgress, Recovery};
use view::words::clock::WallClock;
use view::words::phrases;
use view::{EntityRef, Lang};
use yew::{Callback, Html, classes, html};

use super::sends;
use super::term::term;
use crate::model::Msg;

/// The stages that a strip shows, in PD's order.
const STAGES: [RecoveryStage; 7] = [
    RecoveryStage::CollectReport,
    RecoveryStage::TombstoneTiFlashLearner,
    RecoveryStage::ForceLeaderForCommitMerge,
    RecoveryStage::ForceLeader,
    RecoveryStage::DemoteFailedVoter,
    RecoveryStage::CreateEmptyRegion,
    RecoveryStage::ExitForceLeader,
];

/// PD's strip.
pub(crate) fn pd_strip(
    pd: &PdPanel,
    selected: Option<EntityRef>,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let is_held = selected == Some(EntityRef::Pd);
    html! {
        <div class={classes!("pd", is_held.then_some("held"))} data-pd="">
            <button type="button" class="link" data-term="pd"
                aria-pressed={is_held.to_string()}
                onclick={sends(send, Msg::Select(Some(EntityRef::Pd)))}
                onmouseenter={sends(send, Msg::Hover(Some(EntityRef::Pd)))}
                onmouseleave={sends(send, Msg::Hover(None))}>{ "PD" }</button>
            { recovery(&pd.recovery, lang) }
            if !pd.recovery.stage.is_running() {
                { operators(pd, lang) }
                { blocked(pd, lang) }
            }
        </div>
    }
}

fn recovery(recovery: &Recovery, lang: Lang) -> Html {
    let stage = recovery.stage;
    let text = match stage {
        RecoveryStage::Idle => lang.text("recovery-none").to_owned(),
        RecoveryStage::Finished | RecoveryStage::Failed => {
            let time = WallClock::at(recovery.since).time();
            format!("{} {}", stage.name(), &time[..8])
        }
        RecoveryStage::CollectReport
        | RecoveryStage::TombstoneTiFlashLearner
        | RecoveryStage::ForceLeaderForCommitMerge
        | RecoveryStage::ForceLeader
        | RecoveryStage::DemoteFailedVoter
        | RecoveryStage::CreateEmptyRegion
        | RecoveryStage::ExitForceLeader => stage.name().to_owned(),
    };
    html! {
        <div class="recovery">
            <span class="mute">
                { term("unsafe-recovery", lang.text("recovery")) }
            </span>
            <span class="stages" aria-hidden="true">
                { for STAGES.into_iter().map(|s| light(s, recovery, lang)) }
            </span>
            <span class={classes!("stage", stage.is_running().then_some("running"))}
                title={phrases::stage(stage, lang)}>{ text }</span>
            if stage.is_running() {
                { for recovery.stores.iter().map(|progress| {
                    let (class, sign) = match progress.progress {
                        PlanProgress::NotDispatched => ("plan", ""),
                        PlanProgress::Dispatched => ("plan sent", "…"),
                        PlanProgress::Reported => ("plan ok", "✓"),
                    };
                    html! { <span {class}>{ progress.store.0 }{ sign }</span> }
                }) }
            }
        </div>
    }
}

fn light(stage: RecoveryStage, recovery: &Recovery, lang: Lang) -> Html {
    // Another PD leader knows nothing of a recovery before it.
    let was_entered = recovery.stage != RecoveryStage::Idle && recovery.stages.contains(&stage);
    let class = classes!(
        "light",
        was_entered.then_some("on"),
        (recovery.stage == stage).then_some("running"),
    );
    html! { <i {class} title={format!("{}: {}", stage.name(), phrases::stage(stage, lang))}></i> }
}

fn operators(pd: &PdPanel, lang: Lang) -> Html {
    let list: Vec<String> = pd
        .operators
        .iter()
        .map(|o| format!("{} {}: {}", o.region, o.name.name(), o.steps.join(", ")))
        .collect();
    html! {
        if !list.is_empty() {
            <span class="tag accent" title={list.join("\n")}>
                { text!(lang, "operators", count = list.len()) }
            </span>
        }
    }
}

fn blocked(pd: &PdPanel, lang: Lang) -> Html {
    let list: Vec<String> = pd
        .blocked
        .iter()
        .map(|b| format!("{} ({}): {}", b.region, b.peer, phrases::blocked(b.why, lang)))
        .collect();
    html! {
        if !list.is_empty() {
            <span class="tag bad" title={list.join("\n")}>
                { text!(lang, "repairs-blocked", count = list.len()) }
            </span>
        }
    }
}
