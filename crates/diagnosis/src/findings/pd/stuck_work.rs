//! The causes and cures for routine work that two samples show to be stuck: a store that does not
//! fill up, or the new peer of a move that stays behind.

use sim::health::{Code, HealthFinding};
use sim::setting::SchedulerKind;

use crate::cure::commands::PlannedCommand;
use crate::cure::note::{NoteValue, note};
use crate::facts::balancing;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// Names the setting or scheduler that holds the work up, or else says where to look. A backup tool
/// or a colleague may have stopped the scheduler on purpose, so no script restores it.
pub(crate) fn explain(context: ExplainContext<'_>, observation: &HealthFinding) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let unfilled = balancing::stores_due_to_fill(snapshot, facts);
    if !observation.stores.iter().any(|store| unfilled.contains(store)) {
        let note =
            note!("step-read-store-logs", stores = NoteValue::short_list(&observation.stores));
        return Explanation::new(Prognosis::Unknown)
            .because([Cause::NoProgress])
            .cured_by([PlannedCommand::by_hand(note)]);
    }

    let scheduling = &facts.scheduling;
    let held_up_by =
        |code| Explanation { follows_from: Some(code), ..Explanation::new(Prognosis::WithOthers) };
    if context.has_finding(Code::SchedulingHalted) {
        return held_up_by(Code::SchedulingHalted);
    }
    if scheduling.region_limit == Some(0) {
        return held_up_by(Code::LimitZero);
    }

    let balancer = SchedulerKind::BalanceRegion.name();
    let restore = |verb: &str| PlannedCommand::ByHand {
        note: note!("step-restore-balancer"),
        command: format!("pd-ctl scheduler {verb} {balancer}"),
    };
    let (prognosis, cause, step) = if scheduling.missing_balancers.contains(&balancer) {
        (Prognosis::Stays, Cause::BalancerMissing, restore("add"))
    } else if scheduling.paused_schedulers.iter().any(|name| name == balancer) {
        // A pause has a time limit, unless it is renewed.
        (Prognosis::Unknown, Cause::BalancerPaused, restore("resume"))
    } else if snapshot.paused_schedulers.is_none() {
        let save = "pd-ctl scheduler show --status paused > schedulers-paused.json";
        (Prognosis::Unknown, Cause::NoProgress, PlannedCommand::SaveOutput(save.to_owned()))
    } else {
        (
            Prognosis::Stays,
            Cause::NoProgress,
            PlannedCommand::by_hand(note!("step-check-balancing")),
        )
    };
    Explanation::new(prognosis).because([cause]).cured_by([step])
}
