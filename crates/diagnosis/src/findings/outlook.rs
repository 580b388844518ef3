//! The evidence for a finding's *prognosis*. A finding is said to end by itself only if the files
//! show the work under way, or two samples show progress. Otherwise the report says how long such
//! work usually takes, and what to do after that time.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::health::{Code, HealthFinding, RegionFacts};
use sim::store::Engine;
use text::{Lang, short_list, text};

use super::{Cure, ExplainContext, Finding, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::facts::regions_on;
use crate::report::sample_diff::ChangePace;

/// The findings that PD's checkers repair with operators.
const REPAIRED_BY_PD: [Code; 5] =
    [Code::FewReplicas, Code::RuleUnmet, Code::DeadPeer, Code::TiflashMissing, Code::StoreOffline];

/// The findings whose progress two samples can show.
pub(crate) fn can_progress(code: Code) -> bool {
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
    let has_repair = |region: &RegionFacts<'_>| {
        let operators = context.snapshot.operators.as_ref();
        operators.and_then(|all| all.get(&region.region.id)).is_some_and(|name| is_repair(name))
    };
    let is_under_way = if observation.code == Code::StoreOffline {
        let is_drained = |store: &StoreId| regions_on(context.facts, &[*store]).any(has_repair);
        observation.stores.iter().all(is_drained)
    } else {
        context.regions_of(observation).any(has_repair)
    };
    if is_under_way { Prognosis::ByItself } else { Prognosis::Usually }
}

/// Whether an operator of this name comes from a checker of replicas, and not from balancing.
/// PD: `rule_checker.go`, `replica_checker.go`.
fn is_repair(name: &str) -> bool {
    ["rule", "orphan", "replica", "fix-", "better-location"].iter().any(|word| name.contains(word))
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

/// Whether a cure has no steps but waits, and the checks for them.
fn only_waits(cure: &Cure) -> bool {
    cure.steps.iter().all(|step| step.is_wait() || matches!(step, PlannedCommand::Check(_)))
}

impl Finding {
    /// Whether the first cure is needed only if the finding outlasts its usual time.
    pub(crate) fn is_cure_premature(&self) -> bool {
        self.prognosis == Prognosis::Usually
            && self.cures.first().is_some_and(|cure| !only_waits(cure))
    }

    /// Updates the prognosis from two samples. `paces` has the progress of each part of the
    /// finding, such as a store or a table. If one part is stuck, somebody has to act.
    pub(crate) fn apply_paces(&mut self, paces: &[ChangePace], snapshot: &Snapshot, lang: Lang) {
        if paces.is_empty() || matches!(self.prognosis, Prognosis::Stays | Prognosis::WithOthers) {
            return;
        }
        if paces.contains(&ChangePace::Stuck) {
            return self.mark_stuck(snapshot, lang);
        }
        // That some down peers have returned says nothing about the others.
        let is_moving = paces.iter().all(|pace| matches!(pace, ChangePace::Moving(_)));
        if is_moving && self.code != Code::DownPeer {
            self.prognosis = Prognosis::ByItself;
        }
    }

    /// Says that the finding stays, and replaces a cure that only waits by a look at the logs.
    fn mark_stuck(&mut self, snapshot: &Snapshot, lang: Lang) {
        self.prognosis = Prognosis::Stays;
        self.causes.insert(0, text!(lang, "cause-no-progress"));
        self.cures.retain(|cure| !only_waits(cure));
        if !self.cures.is_empty() {
            return;
        }

        let mut steps = Vec::new();
        let stores = self.stores_with_lagging_peers(snapshot);
        if !stores.is_empty() {
            let note = text!(lang, "step-read-store-logs", stores = short_list(lang, &stores));
            steps.push(PlannedCommand::by_hand(note));
        }
        steps.push(PlannedCommand::ByHand {
            note: text!(lang, "step-read-operators"),
            command: "pd-ctl operator show".to_owned(),
        });
        self.cures.push(Cure { gives_up: Vec::new(), is_retry: false, steps });
    }

    /// The stores with pending or down peers of the finding's Regions. For TiFlash replicas, only
    /// TiFlash stores count.
    fn stores_with_lagging_peers(&self, snapshot: &Snapshot) -> Vec<StoreId> {
        let regions = snapshot.regions.iter();
        let regions = regions.filter(|region| self.regions.binary_search(&region.id).is_ok());
        let mut stores = BTreeSet::new();
        for peer in regions.flat_map(|region| &region.peers) {
            let is_behind =
                snapshot.pending_peers.contains(&peer.id) || snapshot.down_peers.contains(&peer.id);
            let Some(store) = snapshot.stores.get(&peer.store) else { continue };
            let is_concerned =
                self.code != Code::TiflashMissing || store.meta.engine == Engine::TiFlash;
            if is_behind && is_concerned {
                stores.insert(peer.store);
            }
        }
        stores.into_iter().collect()
    }
}
