//! The diagnosis's *cures*, the steps that end a finding, for a simulated cluster: `precheck`,
//! *Why?* and the playground offer them.
//!
//! Nothing here chooses a cure for a finding: [`crate::findings`] does, as for a real cluster. This
//! module only translates its steps. Start at [`playable_cures`]. [`awaited_replicas`] and
//! [`TableCheck`] ask the judgements on TiFlash replicas about a simulated cluster.

mod action;
mod input;
mod replica_stages;
mod requests;
mod table_check;

use ::commands::Request;
pub use action::CureAction;
use cluster_snapshot::Snapshot;
pub use replica_stages::awaited_replicas;
use sim::health::{Code, Diagnosis, Facts, Severity};
use sim::sorted::StableSort;
use sim::{Cluster, RegionId, StoreId};
pub use table_check::TableCheck;
use text::Lang;

use crate::cure::commands::PlannedCommand;
use crate::cure::drafts::CureKind;
use crate::findings::tiflash::stages::from_files::JudgedFiles;
use crate::findings::{CodeTraits, ExplainContext, Finding, order_by_cause};
use crate::recovery::give_up;
use crate::recovery::plan::FailurePlan;

/// A cure that a simulated cluster can carry out now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlayableCure {
    /// The finding that it cures.
    pub code: Code,
    pub stores: Vec<StoreId>,
    /// The Regions of that finding, ascending.
    pub regions: Vec<RegionId>,
    pub action: CureAction,
    /// The stopped stores that it brings back.
    pub starts: Vec<StoreId>,
    /// The stores that it takes out of the cluster for good.
    pub gives_up: Vec<StoreId>,
    /// The steps as `diagnose` prints them.
    pub steps: Vec<PlannedCommand>,
    /// The same as commands and waits.
    pub requests: Vec<Request>,
}

/// An assumption about the stopped stores that still have their disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoppedStores {
    /// They can be started again.
    Return,
    /// They are lost for good.
    Lost,
}

/// The first cure of each finding that can be carried out, the most urgent first.
pub fn playable_cures(cluster: &Cluster, stopped: StoppedStores) -> Vec<PlayableCure> {
    // The cures go through PD. TiUP stops and starts stores by itself, and they would race with it.
    if !cluster.pd().is_serving() || cluster.tiup().is_busy() {
        return Vec::new();
    }

    // The cures were written for a real cluster, and read a snapshot of its files. Add to the facts
    // what those files would say about an earlier recovery, and build such a snapshot.
    let mut facts = cluster.facts();
    let destroyed = regions_with_destroyed_peers(&facts);
    if let Some(recovery) = &mut facts.recovery {
        recovery.named_stores = cluster.replaced_stores().collect();
        recovery.destroyed_learner_regions = destroyed;
    }
    let snapshot = input::snapshot_from_cluster(cluster, &facts);

    // Of each finding's cures, take the first that translates into commands of the simulation.
    let translator = requests::CureTranslator { cluster, snapshot: &snapshot, stopped };
    let diagnosis = Diagnosis::from_facts(&facts);
    let findings = findings_with_cures(&snapshot, &facts, &diagnosis);
    let mut playable_cures = Vec::new();
    for finding in &findings {
        // A simulated disk can be enlarged at once, which is quicker than adding stores.
        let lacks_space = matches!(finding.code, Code::DiskFull | Code::LowSpace);
        let mut cures =
            finding.cures.iter().filter(|cure| !lacks_space || cure.kind != CureKind::AddStores);
        playable_cures.extend(cures.find_map(|cure| translator.playable(finding, cure)));
    }
    playable_cures.stable_sort_by_key(PlayableCure::urgency_rank);
    playable_cures
}

/// The findings of a simulated cluster with their cures, causes before their effects. Findings of
/// the lowest severity, `Note`, are left out.
fn findings_with_cures(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    diagnosis: &Diagnosis,
) -> Vec<Finding> {
    // An unsafe recovery is among the cures for a lost majority, so work out its steps first.
    let plan = FailurePlan::new(snapshot, Some(&facts.failed_stores()));
    let recovery_steps = give_up::steps_until_recovered(snapshot, facts, &plan);

    let replica_stages = JudgedFiles { snapshot, facts, diagnosis }.replica_stages();
    // Only the cures' commands are used, so the language does not matter.
    let context = ExplainContext {
        snapshot,
        facts,
        diagnosis,
        plan: &plan,
        recovery_steps: &recovery_steps,
        forecast: None,
        courses: &[],
        replica_stages: &replica_stages,
        lang: Lang::En,
    };
    let serious =
        diagnosis.findings.iter().filter(|finding| finding.code.severity() > Severity::Note);
    order_by_cause(serious.map(|finding| context.explain_without_evidence(finding)).collect())
}

/// The Regions with a peer that its store has destroyed, ascending.
fn regions_with_destroyed_peers(facts: &Facts<'_>) -> Vec<RegionId> {
    let regions = facts.regions.iter().map(|region_facts| region_facts.region);
    let regions = regions
        .filter(|region| region.peers.iter().any(|peer| facts.peer_facts(peer.id).is_destroyed));
    let mut ids: Vec<_> = regions.map(|region| region.id).collect();
    ids.stable_sort();
    ids
}

impl PlayableCure {
    /// Whether it only brings processes, links or disk space back. That may be all that it takes.
    pub fn restores(&self) -> bool {
        self.gives_up.is_empty() && CodeTraits::from_code(self.code).cure_restores
    }

    /// Lower is more urgent: restoring machines, then ending outages, then the settings that hold
    /// PD back, then the rest.
    fn urgency_rank(&self) -> u8 {
        if self.restores() {
            0
        } else if self.code.severity() == Severity::Unavailable {
            1
        } else if matches!(self.code, Code::SchedulingHalted | Code::LimitZero) {
            2
        } else {
            3
        }
    }
}
