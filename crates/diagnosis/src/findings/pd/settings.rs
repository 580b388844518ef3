//! The causes and cures for settings and schedulers that hold PD back.

use cluster_snapshot::Snapshot;
use sim::Version;
use sim::health::{Code, Facts, HealthFinding};

use crate::cure::commands::PlannedCommand;
use crate::cure::note::note;
use crate::cure::settings::SchedulingSetting;
use crate::facts::repairs_off::RepairsOff;
use crate::facts::slow_eviction;
use crate::facts::slow_eviction::SCHEDULER;
use crate::findings::{Cause, ExplainContext, Explanation, Finding, Prognosis};

pub(crate) fn explain_halted_scheduling() -> Explanation {
    let resume = PlannedCommand::SetConfig(SchedulingSetting::Halt);
    Explanation::new(Prognosis::Stays).cured_by([resume])
}

pub(crate) fn explain_zero_limits(context: ExplainContext<'_>) -> Explanation {
    let restore = zero_limits(context.facts).map(PlannedCommand::SetConfig);
    Explanation::new(Prognosis::Stays).cured_by(restore)
}

/// Advises removing the evict-leader scheduler, except from slow stores, where it is itself the
/// cure.
pub(crate) fn explain_evict_leader(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let slow = context.diagnosis.finding(Code::StoreSlow).map_or(&[][..], |slow| &slow.stores);
    let not_slow: Vec<_> =
        observation.stores.iter().copied().filter(|store| !slow.contains(store)).collect();
    if not_slow.is_empty() && !slow.is_empty() {
        return Explanation::new(Prognosis::WithOthers).because([Cause::EvictsSlowStore]);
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
        Explanation::new(Prognosis::Usually).because([Cause::RollingRestart])
    } else {
        Explanation::new(Prognosis::Stays)
    };
    explanation.cured_by(removals)
}

/// Asks for the schedulers and their stores, if the files lack them: an eviction is the likeliest
/// cause.
pub(crate) fn explain_store_without_leaders(context: ExplainContext<'_>) -> Explanation {
    let explanation = Explanation::new(Prognosis::Unknown);
    if slow_eviction::is_unchecked(context.snapshot) && !context.has_finding(Code::EvictLeader) {
        return explanation
            .because([Cause::MaybeEvictedAsSlow])
            .cured_by([slow_eviction_step(context.snapshot)]);
    }
    if context.facts.scheduling.has_evict_leader.is_some() {
        return explanation;
    }
    let save = PlannedCommand::SaveOutput("pd-ctl scheduler show > scheduler.json".to_owned());
    explanation.because([Cause::MaybeEvicted]).cured_by([save])
}

/// Whether [`explain_evict_leader`] has put the eviction down to a rolling restart that still runs.
pub(crate) fn suspects_rolling_restart(findings: &[Finding]) -> bool {
    findings
        .iter()
        .any(|finding| finding.code == Code::EvictLeader && finding.prognosis == Prognosis::Usually)
}

/// The schedule limits that are 0. The one that stops repairs and scale-ins comes first.
pub(crate) fn zero_limits(facts: &Facts<'_>) -> impl Iterator<Item = SchedulingSetting> {
    let given = &facts.scheduling;
    let limits = [
        (SchedulingSetting::ReplicaLimit, given.replica_limit),
        (SchedulingSetting::LeaderLimit, given.leader_limit),
        (SchedulingSetting::RegionLimit, given.region_limit),
    ];
    limits.into_iter().filter(|(_, limit)| *limit == Some(0)).map(|(setting, _)| setting)
}

/// The setting that keeps PD from adding and removing replicas, if one does.
pub(crate) fn blocking_setting(facts: &Facts<'_>) -> Option<Cause> {
    RepairsOff::from_facts(facts).map(setting_cause)
}

pub(crate) fn setting_cause(setting: RepairsOff) -> Cause {
    match setting {
        RepairsOff::Halted => Cause::SchedulingHalted,
        RepairsOff::LimitZero => Cause::ReplicaLimitZero,
    }
}

/// The step that shows whether PD has evicted a store.
fn slow_eviction_step(snapshot: &Snapshot) -> PlannedCommand {
    if snapshot.is_older_than(Version::LISTS_SLOW_STORES) == Some(false) {
        PlannedCommand::SaveOutput(format!(
            "pd-ctl scheduler config {SCHEDULER} > evict-slow-store.json"
        ))
    } else {
        PlannedCommand::by_hand(note!("step-search-slow-eviction"))
    }
}
