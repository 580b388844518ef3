//! Placement cases: a region with its stores, labels and rules, and the operator that the real PD
//! made for it. The model's rule checker has to make the same one.

use std::sync::Arc;

use serde::Deserialize;
use sim::ids::{HOUR, MINUTE};
use sim::pd::checkers::decision::CheckerInput;
use sim::pd::records::region_tree::RegionInfo;
use sim::pd::records::stores::StoreRecord;
use sim::placement::{LabelConstraint, LabelOp, Rule, RuleGroup, RuleRole};
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::store::{DOWN_AFTER, Engine, StoreMeta, StoreState};
use sim::{Millis, PeerId, RegionId, Release, StoreId};

use super::case::Labels;
use super::{CaseResult, CaseStatus, difference};

/// The moment of every decision: late enough for a store to have been silent for two hours.
const NOW: Millis = Millis(3 * HOUR);

#[derive(Debug, Deserialize)]
pub(super) struct PlacementFile {
    cases: Vec<Case>,
}

#[derive(Debug, Deserialize)]
struct Case {
    name: String,
    stores: Vec<CaseStore>,
    rules: Vec<CaseRule>,
    peers: Vec<CasePeer>,
    leader_store: u64,
    expected: Option<Expected>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseStore {
    id: u64,
    engine: CaseEngine,
    #[serde(default)]
    labels: Labels,
    state: CaseState,
    region_size_mb: u64,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum CaseEngine {
    Tikv,
    Tiflash,
}

#[derive(Clone, Copy, Debug, Deserialize)]
enum CaseState {
    Up,
    Offline,
    /// Silent for a minute.
    Disconnected,
    /// Silent for two hours.
    Down,
}

/// A rule in PD's own form, for the whole key space.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseRule {
    group_id: String,
    id: String,
    #[serde(default)]
    index: u64,
    #[serde(default, rename = "override")]
    overrides: bool,
    role: String,
    count: u64,
    #[serde(default)]
    label_constraints: Vec<CaseConstraint>,
    #[serde(default)]
    location_labels: Vec<String>,
    #[serde(default)]
    isolation_level: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseConstraint {
    key: String,
    op: String,
    #[serde(default)]
    values: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CasePeer {
    id: u64,
    store_id: u64,
    role: CaseRole,
    #[serde(default)]
    down: bool,
    #[serde(default)]
    pending: bool,
}

#[derive(Clone, Copy, Debug, Deserialize)]
enum CaseRole {
    Voter,
    Learner,
    IncomingVoter,
    DemotingVoter,
}

#[derive(Debug, Deserialize)]
struct Expected {
    operator: String,
    steps: Vec<String>,
}

impl PlacementFile {
    /// Runs the model on each case.
    pub(super) fn outcomes(&self) -> Vec<CaseResult> {
        self.cases.iter().map(Case::outcome).collect()
    }
}

impl Case {
    /// Compares the model's operator and steps with PD's.
    fn outcome(&self) -> CaseResult {
        let name = self.name.clone();
        let expected = self.expected.as_ref().map_or_else(Vec::new, |expected| {
            std::iter::once(&expected.operator).chain(&expected.steps).cloned().collect()
        });
        let status = match self.decide() {
            Err(unknown) => CaseStatus::Skipped(format!("PD has no {unknown}")),
            Ok(got) => match difference::lines("operator", expected, got) {
                None => CaseStatus::Passed,
                Some(difference) => CaseStatus::Failed(vec![difference]),
            },
        };
        CaseResult { name, status }
    }

    /// The name of the model's operator, then its steps; empty if it makes none. An error names a
    /// role or constraint that PD does not have.
    fn decide(&self) -> Result<Vec<String>, String> {
        let mut rules = self.rules.iter().map(CaseRule::rule).collect::<Result<Vec<_>, _>>()?;
        // PD's default rule exists whatever other rules were written.
        if !rules.iter().any(|rule| rule.name() == ("pd", "default")) {
            rules.push(Rule::pd_default(3));
        }

        let records = self.stores.iter().map(|store| (StoreId(store.id), store.record()));
        let sizes = self.stores.iter().map(|store| (StoreId(store.id), store.region_size_mb));
        let input = CheckerInput {
            now: NOW,
            behaviors: Release::V8_5_7.behaviors(),
            stores: records.collect(),
            held_mib: sizes.collect(),
            rules,
        };

        let Some((name, steps)) = input.next_operator(&self.region()) else {
            return Ok(Vec::new());
        };
        let mut lines = vec![name.name().to_owned()];
        lines.extend(steps.iter().map(ToString::to_string));
        Ok(lines)
    }

    /// The case's region as PD's cache would have it; it covers all keys.
    fn region(&self) -> RegionInfo {
        let peer = |peer: &CasePeer| Peer {
            id: PeerId(peer.id),
            store: StoreId(peer.store_id),
            role: match peer.role {
                CaseRole::Voter => PeerRole::Voter,
                CaseRole::Learner => PeerRole::Learner,
                CaseRole::IncomingVoter => PeerRole::IncomingVoter,
                CaseRole::DemotingVoter => PeerRole::DemotingVoter,
            },
        };
        let region = Region {
            id: RegionId(100),
            start: Key::default(),
            end: Key::default(),
            epoch: RegionEpoch { version: 1, conf_ver: 1 },
            peers: self.peers.iter().map(peer).collect(),
        };
        let down = self.peers.iter().filter(|peer| peer.down);
        RegionInfo {
            leader: region.peer_on(StoreId(self.leader_store)),
            region: Arc::new(region),
            term: 6,
            down_peers: down.map(|down| (peer(down), 2 * HOUR / 1_000)).collect(),
            pending_peers: self.peers.iter().filter(|peer| peer.pending).map(peer).collect(),
            approximate_size_mib: 50,
            approximate_keys: 0,
            replication: None,
            recreated: false,
            is_stored: false,
            replaceable: false,
            has_refused: false,
            last_heartbeat: NOW,
        }
    }
}

impl CaseStore {
    /// PD's record of the store, with a last heartbeat that gives it the case's state.
    fn record(&self) -> StoreRecord {
        let (state, silence) = match self.state {
            CaseState::Up => (StoreState::Up, 0),
            CaseState::Offline => (StoreState::Offline, 0),
            CaseState::Disconnected => (StoreState::Up, MINUTE),
            CaseState::Down => (StoreState::Up, 2 * HOUR),
        };
        let engine = match self.engine {
            CaseEngine::Tikv => Engine::TiKv,
            CaseEngine::Tiflash => Engine::TiFlash,
        };

        StoreRecord {
            meta: StoreMeta {
                id: StoreId(self.id),
                engine,
                address: String::new(),
                labels: self.labels.clone().into_iter().collect(),
            },
            state,
            preparing: false,
            started: Millis::ZERO,
            physically_destroyed: false,
            down_after_ms: DOWN_AFTER,
            last_heartbeat: Some(Millis(NOW.0 - silence)),
            region_count: 0,
            space: Default::default(),
            weights: Default::default(),
            last_event: None,
        }
    }
}

impl CaseRule {
    /// The rule. An error names a role or constraint that PD does not have.
    fn rule(&self) -> Result<Rule, String> {
        let role = RuleRole::ALL.into_iter().find(|role| role.name() == self.role);
        let constraint = |written: &CaseConstraint| -> Result<LabelConstraint, String> {
            let op = LabelOp::ALL.into_iter().find(|op| op.name() == written.op);
            let op = op.ok_or_else(|| format!("constraint `{}`", written.op))?;
            Ok(LabelConstraint { key: written.key.clone(), op, values: written.values.clone() })
        };
        Ok(Rule {
            group: RuleGroup { id: self.group_id.clone(), index: 0, overrides: false },
            id: self.id.clone(),
            index: self.index,
            overrides: self.overrides,
            role: role.ok_or_else(|| format!("role `{}`", self.role))?,
            constraints: self.label_constraints.iter().map(constraint).collect::<Result<_, _>>()?,
            location_labels: self.location_labels.clone(),
            isolation_level: self.isolation_level.clone(),
            ..Rule::pd_default(self.count)
        })
    }
}
