//! The evidence for a finding's *prognosis*. A finding is said to end by itself only if the files
//! show the work under way, or two samples show progress. Otherwise the report says how long such
//! work usually takes, and what to do after that time.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::health::{Code, Diagnosis, HealthFinding, RegionFacts, Severity};
use sim::store::Engine;

use super::sample_diff::{ChangePace, SampleDiff};
use super::{Cause, ExplainContext, Explanation, Finding, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::cure::drafts::CureKind;
use crate::cure::note::{NoteValue, note};
use crate::facts::{regions_on, tiup_nodes};

/// How a finding has gone since an earlier sample.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Course {
    Advances,
    Stuck,
    /// It is stuck, and follows from a finding that somebody has to act on.
    HeldUp,
}

/// The findings that PD's checkers repair with operators.
pub(super) const REPAIRED_BY_PD: [Code; 5] =
    [Code::FewReplicas, Code::RuleUnmet, Code::DeadPeer, Code::TiflashMissing, Code::StoreOffline];

/// The findings whose progress two samples can show.
fn can_progress(code: Code) -> bool {
    REPAIRED_BY_PD.contains(&code) || matches!(code, Code::PendingPeer | Code::DownPeer)
}

/// Weakens the prognosis that PD will repair an observation, unless an operator is at work on it.
pub(super) fn require_evidence(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
    prognosis: Prognosis,
) -> Prognosis {
    if prognosis != Prognosis::ByItself || !REPAIRED_BY_PD.contains(&observation.code) {
        return prognosis;
    }
    let has_repair = |region: &RegionFacts<'_>| has_repair_operator(context.snapshot, region);
    let is_under_way = if observation.code == Code::StoreOffline {
        let is_drained = |store: &StoreId| regions_on(context.facts, &[*store]).any(has_repair);
        observation.stores.iter().all(is_drained)
    } else {
        context.regions_of(observation).any(has_repair)
    };
    if is_under_way { Prognosis::ByItself } else { Prognosis::Usually }
}

/// Whether a Region has an operator that comes from a checker of replicas, and not from balancing.
/// PD: `rule_checker.go`, `replica_checker.go`.
pub(super) fn has_repair_operator(snapshot: &Snapshot, region: &RegionFacts<'_>) -> bool {
    let words = ["rule", "orphan", "replica", "fix-", "better-location"];
    let name = snapshot.operators.as_ref().and_then(|all| all.get(&region.region.id));
    name.is_some_and(|name| words.iter().any(|word| name.contains(word)))
}

/// The key of the sentences on how long a finding usually lasts, and what to do after that time.
pub(super) fn usual_course_key(code: Code) -> &'static str {
    if code == Code::StoreOffline {
        "ends-usually-scale-in"
    } else if code == Code::TiflashMissing {
        "ends-usually-tiflash"
    } else if code == Code::EvictLeader {
        "ends-usually-eviction"
    } else if code == Code::DownPeer {
        "ends-usually-start"
    } else {
        "ends-usually-repair"
    }
}

impl Finding {
    /// Whether the first cure is needed only if the finding outlasts its usual time.
    pub(crate) fn is_cure_premature(&self) -> bool {
        self.prognosis == Prognosis::Usually
            && self.cures.first().is_some_and(|cure| cure.kind != CureKind::Wait)
    }

    /// Whether the report asks for a second sample to judge the finding.
    fn awaits_second_sample(&self) -> bool {
        // A start, a rolling restart and an eviction may take an hour. Whether an unreachable store
        // has died is settled by the later files alone.
        let has_own_test = matches!(
            self.code,
            Code::StoreDown | Code::EvictLeader | Code::SlowStoreEvicted | Code::NetworkFault
        ) || self.cures.iter().any(|cure| cure.kind == CureKind::Start);
        let is_judged = self.code.severity() > Severity::Note || self.code == Code::SurplusPeers;
        is_judged
            && !has_own_test
            && matches!(self.prognosis, Prognosis::Usually | Prognosis::Unknown)
    }
}

/// The course of each finding that two samples settle. `earlier` diagnoses the `earlier_files`.
pub(crate) fn courses(
    context: ExplainContext<'_>,
    diff: &SampleDiff,
    earlier_files: &Snapshot,
    earlier: &Diagnosis,
) -> Vec<(Code, Course)> {
    // A recovery halts scheduling, so every finding lasts until its end. Calling them stuck would
    // invite aborting it.
    if context.facts.is_recovering() {
        return Vec::new();
    }

    let findings = context.explain_all();
    let mut courses = Vec::new();
    for finding in &findings {
        if matches!(finding.prognosis, Prognosis::Stays | Prognosis::WithOthers) {
            continue;
        }
        // Each part of the finding, such as a store or a table, has its own pace.
        let paces =
            if can_progress(finding.code) { diff.paces_of(finding, earlier) } else { Vec::new() };
        let is_stuck = if paces.is_empty() {
            let before = earlier.finding(finding.code);
            finding.awaits_second_sample()
                && diff.is_conclusive()
                && before.is_some_and(|before| has_lasted(context, finding, earlier_files, before))
        } else {
            paces.contains(&ChangePace::Stuck)
        };
        let is_moving =
            !paces.is_empty() && paces.iter().all(|pace| matches!(pace, ChangePace::Moving(_)));

        let cause = findings.iter().find(|cause| Some(cause.code) == finding.follows_from);
        if is_stuck && cause.is_some_and(|cause| cause.prognosis == Prognosis::Stays) {
            courses.push((finding.code, Course::HeldUp));
        } else if is_stuck {
            courses.push((finding.code, Course::Stuck));
        } else if is_moving && finding.code != Code::DownPeer {
            // That some down peers have returned would say nothing about the others.
            courses.push((finding.code, Course::Advances));
        }
    }
    courses
}

/// Whether a finding is the same fault as the observation `before` in the `earlier` files, and has
/// not shrunk.
fn has_lasted(
    context: ExplainContext<'_>,
    finding: &Finding,
    earlier: &Snapshot,
    before: &HealthFinding,
) -> bool {
    if finding.code == Code::NodeDown {
        let down: Vec<_> = tiup_nodes::nodes_of(context.snapshot, finding.code).collect();
        return tiup_nodes::nodes_of(earlier, finding.code).all(|node| down.contains(&node));
    }
    if !before.stores.is_empty() || !before.regions.is_empty() {
        return before.stores.iter().all(|store| finding.stores.contains(store))
            && before.regions.iter().all(|region| finding.regions.binary_search(region).is_ok());
    }

    // Only logs show the fault. They keep their old lines, so it takes a new one.
    let last_logged_ms = |snapshot: &Snapshot, observation: &HealthFinding| {
        let indices = observation.log_matches.iter();
        indices.filter_map(|index| snapshot.log_matches[*index].last_ms).max()
    };
    let now = context.diagnosis.finding(finding.code);
    now.and_then(|now| last_logged_ms(context.snapshot, now)) > last_logged_ms(earlier, before)
}

/// Draws the conclusion from an observation's course. If it is stuck, waiting is no cure.
pub(super) fn follow_course(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
    mut explanation: Explanation,
) -> Explanation {
    explanation.prognosis = match context.course(observation.code) {
        None => return explanation,
        Some(Course::Advances) => {
            return Explanation { prognosis: Prognosis::ByItself, ..explanation };
        }
        Some(Course::Stuck) => Prognosis::Stays,
        Some(Course::HeldUp) => Prognosis::WithOthers,
    };
    let is_repair = can_progress(observation.code);
    let cause = if is_repair { Cause::NoProgress } else { Cause::Lasts };
    explanation.causes.insert(0, cause);
    explanation.drafts.retain(|draft| draft.kind != CureKind::Wait);
    if !is_repair || !explanation.drafts.is_empty() {
        return explanation;
    }

    // No cure is left, so say where the reason for the standstill is logged.
    let mut steps = Vec::new();
    let stores = stores_with_lagging_peers(context, observation);
    if !stores.is_empty() {
        let note = note!("step-read-store-logs", stores = NoteValue::short_list(&stores));
        steps.push(PlannedCommand::by_hand(note));
    }
    steps.push(PlannedCommand::ByHand {
        note: note!("step-read-operators"),
        command: "pd-ctl operator show".to_owned(),
    });
    explanation.cured_by(steps)
}

/// The stores with pending or down peers of an observation's Regions. For TiFlash replicas, only
/// TiFlash stores count.
fn stores_with_lagging_peers(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Vec<StoreId> {
    let facts = context.facts;
    let mut stores = BTreeSet::new();
    for peer in context.regions_of(observation).flat_map(|listed| &listed.region.peers) {
        let Some(engine) = facts.engine(peer.store) else { continue };
        let is_concerned = observation.code != Code::TiflashMissing || engine == Engine::TiFlash;
        if is_concerned && facts.peer_facts(peer.id).is_behind() {
            stores.insert(peer.store);
        }
    }
    stores.into_iter().collect()
}
