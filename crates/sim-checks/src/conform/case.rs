//! The JSON format of unsafe recovery cases, and its conversion to the simulator's types.
//!
//! Cases, stores and reports may carry notes in extra fields. Members, epochs, logs, plans and
//! commands may not: an unknown field there is a typo, which would silently drop a value.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use serde::Deserialize;
use serde_json::Value;
use sim::event::RecoveryStage;
use sim::message::{DemotePlan, ForceLeaderPlan, PeerReport, RecoveryPlan};
use sim::region::{self, Key, PeerRole, RegionEpoch};
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreState};
use sim::{Millis, PeerId, RegionId, Release, StoreId};

use super::format;

/// The labels of a store as a file has them.
pub(super) type Labels = BTreeMap<String, String>;

#[derive(Debug, Deserialize)]
pub struct CaseFile {
    pub cases: Vec<Case>,
}

#[derive(Debug, Deserialize)]
pub struct Case {
    /// The name of the test in PD.
    pub name: String,
    pub kind: Kind,
    /// The release of PD that the case is from; master by default.
    #[serde(default)]
    pub release: CaseRelease,
    /// The stores PD knows.
    #[serde(default)]
    pub stores: Vec<CaseStore>,
    /// The command that starts the recovery.
    #[serde(default)]
    pub command: CaseCommand,
    /// The first reports of each alive store.
    #[serde(default)]
    pub initial_reports: BTreeMap<u64, Vec<CaseReport>>,
    /// The expected result. Its shape depends on the kind.
    #[serde(default)]
    pub expected: Expected,
    /// A second run, described step by step, in which something fails.
    #[serde(default)]
    pub script: Vec<ScriptStep>,
    /// The same run under other releases.
    #[serde(default)]
    pub variants_derived_not_in_test: Vec<Variant>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub struct CaseRelease(pub Release);

impl Default for CaseRelease {
    fn default() -> CaseRelease {
        CaseRelease(Release::Master)
    }
}

impl TryFrom<String> for CaseRelease {
    type Error = String;

    fn try_from(name: String) -> Result<CaseRelease, String> {
        let release = Release::from_name(&name).map(CaseRelease);
        release.ok_or_else(|| format!("`{name}` is no release of PD that is known here"))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// As data: reports in, stages, plans and reports out.
    EndToEnd,
    /// As steps in prose.
    Scripted,
    /// As input and output of one function.
    Unit,
}

/// As the file has it.
impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Kind::EndToEnd => "end_to_end",
            Kind::Scripted => "scripted",
            Kind::Unit => "unit",
        })
    }
}

/// A store that PD knows. By default it has never sent a heartbeat.
#[derive(Debug, Deserialize)]
pub struct CaseStore {
    pub id: u64,
    engine: CaseEngine,
    #[serde(default)]
    node_state: NodeState,
    /// Whether an operator has said that its disks are gone for good.
    #[serde(default)]
    pub physically_destroyed: bool,
    /// In words; `just now` if it was heard from.
    #[serde(default)]
    last_heartbeat: String,
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
enum NodeState {
    Preparing,
    #[default]
    Serving,
    Removing,
    Removed,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum CaseEngine {
    Tikv,
    Tiflash,
}

impl CaseStore {
    pub fn engine(&self) -> Engine {
        match self.engine {
            CaseEngine::Tikv => Engine::TiKv,
            CaseEngine::Tiflash => Engine::TiFlash,
        }
    }

    pub fn state(&self) -> StoreState {
        match self.node_state {
            NodeState::Preparing | NodeState::Serving => StoreState::Up,
            NodeState::Removing => StoreState::Offline,
            NodeState::Removed => StoreState::Tombstone,
        }
    }

    /// The time of its last heartbeat; a case's clock stays at zero.
    pub fn last_heartbeat(&self) -> Option<Millis> {
        self.last_heartbeat.starts_with("just now").then_some(Millis::ZERO)
    }
}

/// `unsafe remove-failed-stores`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CaseCommand {
    /// The stores given up.
    #[serde(default)]
    pub failed_stores: Vec<u64>,
    /// Seconds.
    pub timeout_s: Option<u64>,
    #[serde(default)]
    pub auto_detect: bool,
}

/// One step of a script, in prose but for the stage it leads to.
#[derive(Debug, Deserialize)]
pub struct ScriptStep {
    #[serde(default, rename = "do")]
    action: String,
    /// The stage that the recovery is in afterwards.
    pub expect_stage: Option<CaseStage>,
}

impl ScriptStep {
    /// The store that is to fail in this step: `store 2 does NOT become force leader`.
    pub fn store_that_does_not_lead(&self) -> Option<StoreId> {
        let action = self.action.to_ascii_lowercase();
        let (before, _) = action.split_once(" does not become force leader")?;
        let (_, id) = before.rsplit_once("store ")?;
        id.parse().ok().map(StoreId)
    }
}

/// A stage, by the name it has in PD.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub struct CaseStage(pub RecoveryStage);

impl TryFrom<String> for CaseStage {
    type Error = String;

    fn try_from(name: String) -> Result<CaseStage, String> {
        let has_name = |stage: &RecoveryStage| stage.name() == name;
        let names = || RecoveryStage::ALL.map(RecoveryStage::name).join(", ");
        let stage = RecoveryStage::ALL.into_iter().find(has_name);
        stage.map(CaseStage).ok_or_else(|| format!("`{name}` is no stage; those are {}", names()))
    }
}

fn stages(stages: &[CaseStage]) -> Vec<RecoveryStage> {
    stages.iter().map(|stage| stage.0).collect()
}

/// The expected course and result of a recovery.
#[derive(Debug, Default, Deserialize)]
pub struct Expected {
    #[serde(default)]
    stage_sequence: Vec<CaseStage>,
    stage_sequence_with_injected_failure: Option<Vec<CaseStage>>,
    #[serde(default)]
    plans_by_stage: Vec<StagePlans>,
    /// The final reports of each store.
    #[serde(default)]
    pub final_reports: BTreeMap<u64, Vec<CaseReport>>,
}

impl Expected {
    /// The stages in order.
    pub fn stages(&self) -> Vec<RecoveryStage> {
        stages(&self.stage_sequence)
    }

    /// How the stages begin when one store does not become force leader at first.
    pub fn stages_with_fault(&self) -> Option<Vec<RecoveryStage>> {
        self.stage_sequence_with_injected_failure.as_deref().map(stages)
    }

    /// The plans of the stages that have any.
    pub fn plans(&self) -> Vec<(RecoveryStage, SortedMap<StoreId, RecoveryPlan>)> {
        let plans = |stage: &StagePlans| {
            let plans = stage.store_plans.iter();
            plans.map(|(store, plan)| (StoreId(*store), plan.plan())).collect()
        };
        self.plans_by_stage.iter().map(|stage| (stage.stage.0, plans(stage))).collect()
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct StagePlans {
    stage: CaseStage,
    store_plans: BTreeMap<u64, CasePlan>,
}

/// The run under other releases.
#[derive(Debug, Deserialize)]
#[serde(try_from = "AnyVariant")]
pub struct Variant {
    /// Which fixes they have, in words that name their pull requests.
    pub variant: String,
    stage_sequence: Vec<CaseStage>,
    /// All demotions, by ascending store id.
    demotes: Vec<CaseDemote>,
    /// `final_peers_of_N`: the members of region N in the end.
    final_peers: BTreeMap<RegionId, Vec<CasePeer>>,
}

impl Variant {
    /// The stages in order.
    pub fn stages(&self) -> Vec<RecoveryStage> {
        stages(&self.stage_sequence)
    }

    /// All demotions, by ascending store id.
    pub fn demotes(&self) -> Vec<DemotePlan> {
        self.demotes.iter().map(CaseDemote::plan).collect()
    }

    /// The members that some regions must have in the end.
    pub fn final_peers(&self) -> impl Iterator<Item = (RegionId, Vec<region::Peer>)> {
        self.final_peers.iter().map(|(region, peers)| (*region, peers_of(peers)))
    }
}

/// A variant as the file has it, with its `final_peers_of_N` fields still unparsed.
#[derive(Deserialize)]
struct AnyVariant {
    variant: String,
    stage_sequence: Vec<CaseStage>,
    demotes: Vec<CaseDemote>,
    #[serde(flatten)]
    rest: BTreeMap<String, Value>,
}

impl TryFrom<AnyVariant> for Variant {
    type Error = String;

    fn try_from(raw: AnyVariant) -> Result<Variant, String> {
        let mut final_peers = BTreeMap::new();
        for (name, peers) in raw.rest {
            let Some(region) = name.strip_prefix("final_peers_of_") else { continue };
            let region = region.parse().map_err(|_| format!("`{name}`: expected a region id"))?;
            let peers = Vec::deserialize(peers).map_err(|error| format!("`{name}`: {error}"))?;
            final_peers.insert(RegionId(region), peers);
        }
        let AnyVariant { variant, stage_sequence, demotes, .. } = raw;
        Ok(Variant { variant, stage_sequence, demotes, final_peers })
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CasePeer {
    id: u64,
    store_id: u64,
    #[serde(default)]
    role: CaseRole,
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
enum CaseRole {
    #[default]
    Voter,
    Learner,
    IncomingVoter,
    DemotingVoter,
}

/// Converts a case's members to the simulator's.
fn peers_of(peers: &[CasePeer]) -> Vec<region::Peer> {
    let role = |role: CaseRole| match role {
        CaseRole::Voter => PeerRole::Voter,
        CaseRole::Learner => PeerRole::Learner,
        CaseRole::IncomingVoter => PeerRole::IncomingVoter,
        CaseRole::DemotingVoter => PeerRole::DemotingVoter,
    };
    let peer = |peer: &CasePeer| region::Peer {
        id: PeerId(peer.id),
        store: StoreId(peer.store_id),
        role: role(peer.role),
    };
    peers.iter().map(peer).collect()
}

/// A region in a report or a plan, checked to have a valid range.
#[derive(Debug, Deserialize)]
#[serde(try_from = "AnyRegion")]
pub struct CaseRegion(AnyRegion);

#[derive(Debug, Deserialize)]
struct AnyRegion {
    region_id: u64,
    start_key: CaseKey,
    end_key: CaseKey,
    #[serde(default)]
    epoch: CaseEpoch,
    #[serde(default)]
    peers: Vec<CasePeer>,
}

impl TryFrom<AnyRegion> for CaseRegion {
    type Error = String;

    fn try_from(raw: AnyRegion) -> Result<CaseRegion, String> {
        let CaseKey(start) = &raw.start_key;
        let CaseKey(end) = &raw.end_key;
        if end.is_empty() || start < end {
            return Ok(CaseRegion(raw));
        }
        let (start, end) = (format::key(start), format::key(end));
        Err(format!(
            "region {} begins at {start} and ends at {end}: expected a later end_key, or \"\" for \
             no end",
            raw.region_id
        ))
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseEpoch {
    conf_ver: u64,
    version: u64,
}

impl CaseRegion {
    fn region(&self) -> region::Region {
        let CaseRegion(AnyRegion { region_id, start_key, end_key, epoch, peers }) = self;
        let (CaseKey(start), CaseKey(end)) = (start_key, end_key);
        region::Region {
            id: RegionId(*region_id),
            start: start.clone(),
            end: end.clone(),
            epoch: RegionEpoch { version: epoch.version, conf_ver: epoch.conf_ver },
            peers: peers_of(peers),
        }
    }
}

/// A key, written as its own bytes, or in hexadecimal after `hex:`.
#[derive(Debug, Deserialize)]
#[serde(try_from = "String")]
struct CaseKey(Key);

impl TryFrom<String> for CaseKey {
    type Error = String;

    fn try_from(text: String) -> Result<CaseKey, String> {
        let Some(hex) = text.strip_prefix("hex:") else {
            return Ok(CaseKey(Key::new(text.as_bytes())));
        };
        let key = Key::from_hex(hex);
        key.map(CaseKey).ok_or_else(|| format!("{text} is not hexadecimal after `hex:`"))
    }
}

#[derive(Debug, Deserialize)]
pub struct CaseReport {
    #[serde(flatten)]
    region: CaseRegion,
    raft: CaseRaft,
    #[serde(default)]
    is_force_leader: bool,
    #[serde(default)]
    has_commit_merge: bool,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseRaft {
    term: u64,
    last_index: u64,
    commit: u64,
    #[serde(default)]
    applied: u64,
}

impl CaseReport {
    pub fn report(&self) -> PeerReport {
        PeerReport {
            region: Arc::new(self.region.region()),
            term: self.raft.term,
            last_index: self.raft.last_index,
            commit: self.raft.commit,
            applied: self.raft.applied,
            is_force_leader: self.is_force_leader,
            has_commit_merge: self.has_commit_merge,
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CasePlan {
    force_leader: Option<CaseForceLeader>,
    #[serde(default)]
    creates: Vec<CaseRegion>,
    #[serde(default)]
    tombstones: Vec<u64>,
    #[serde(default)]
    demotes: Vec<CaseDemote>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseForceLeader {
    #[serde(default)]
    failed_stores: Vec<u64>,
    #[serde(default)]
    enter_force_leaders: Vec<u64>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseDemote {
    region_id: u64,
    failed_voters: Vec<CasePeer>,
}

impl CaseDemote {
    fn plan(&self) -> DemotePlan {
        let failed_voters = peers_of(&self.failed_voters);
        DemotePlan { region: RegionId(self.region_id), failed_voters }
    }
}

impl CasePlan {
    /// The plan, without a step.
    pub fn plan(&self) -> RecoveryPlan {
        RecoveryPlan {
            step: 0,
            force_leader: self.force_leader.as_ref().map(|plan| ForceLeaderPlan {
                failed_stores: plan.failed_stores.iter().copied().map(StoreId).collect(),
                enter_force_leaders: plan
                    .enter_force_leaders
                    .iter()
                    .copied()
                    .map(RegionId)
                    .collect(),
            }),
            creates: self.creates.iter().map(CaseRegion::region).collect(),
            tombstones: self.tombstones.iter().copied().map(RegionId).collect(),
            demotes: self.demotes.iter().map(CaseDemote::plan).collect(),
        }
    }
}
