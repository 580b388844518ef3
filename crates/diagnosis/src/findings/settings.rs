//! The causes and cures for settings and schedulers that hold PD back.

use sim::ScheduleConfig;
use sim::health::{Code, Facts, HealthFinding};
use text::{Lang, text};

use super::{ExplainContext, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;

pub(super) fn explain_halted_scheduling() -> Explanation {
    let resume = PlannedCommand::SetConfig("halt-scheduling", false.to_string());
    Explanation::new(Prognosis::Stays).cured_by([resume])
}

pub(super) fn explain_zero_limits(context: ExplainContext<'_>) -> Explanation {
    let restore = |(name, default): (_, u64)| PlannedCommand::SetConfig(name, default.to_string());
    Explanation::new(Prognosis::Stays).cured_by(zero_limits(context.facts).map(restore))
}

/// Advises removing the evict-leader scheduler, except from slow stores, where it is itself the
/// cure.
pub(super) fn explain_evict_leader(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let slow = context.diagnosis.finding(Code::StoreSlow).map_or(&[][..], |slow| &slow.stores);
    let not_slow: Vec<_> =
        observation.stores.iter().copied().filter(|store| !slow.contains(store)).collect();
    if not_slow.is_empty() && !slow.is_empty() {
        return Explanation::new(Prognosis::WithOthers)
            .because([text!(context.lang, "cause-evicts-slow")]);
    }
    let removals = if not_slow.is_empty() {
        // The files do not name the evicted stores, so remove the scheduler for all of them.
        vec![PlannedCommand::RemoveEvictLeader(None)]
    } else {
        not_slow.into_iter().map(|store| PlannedCommand::RemoveEvictLeader(Some(store))).collect()
    };

    // A rolling restart or upgrade evicts leaders, and may still be running.
    let is_rolling =
        context.has_finding(Code::MixedReleases) || context.has_finding(Code::StoreRestarted);
    let explanation = if is_rolling {
        Explanation::new(Prognosis::Usually).because([text!(context.lang, "cause-rolling")])
    } else {
        Explanation::new(Prognosis::Stays)
    };
    explanation.cured_by(removals)
}

/// The names of the schedule limits that are 0, each with PD's default.
pub(super) fn zero_limits(facts: &Facts<'_>) -> impl Iterator<Item = (&'static str, u64)> {
    let given = &facts.scheduling;
    let default = ScheduleConfig::default();
    let limits = [
        ("leader-schedule-limit", given.leader_limit, default.leader_schedule_limit),
        ("region-schedule-limit", given.region_limit, default.region_schedule_limit),
        ("replica-schedule-limit", given.replica_limit, default.replica_schedule_limit),
    ];
    limits
        .into_iter()
        .filter(|(_, limit, _)| *limit == Some(0))
        .map(|(name, _, default)| (name, default))
}

/// A sentence on the setting that keeps PD from adding and removing replicas, if one does.
pub(crate) fn blocking_setting(facts: &Facts<'_>, lang: Lang) -> Option<String> {
    if facts.scheduling.is_halted == Some(true) {
        return Some(text!(lang, "cause-halted"));
    }
    (facts.scheduling.replica_limit == Some(0)).then(|| text!(lang, "cause-limit"))
}
