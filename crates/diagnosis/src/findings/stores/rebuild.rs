//! The outlook for the replicas on silent stores if nobody acts: whether and when PD rebuilds them
//! on other stores, and what one more failure would cost until then.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::health::{Code, Facts, HealthFinding, RegionFacts};
use sim::ids::MINUTE;
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreStatus};
use sim::{StoreId, TableId};
use text::{Lang, rough_duration, text};

use crate::facts::capacity::capacity_by_group;
use crate::facts::placement::PlacementBlockers;
use crate::facts::stop_harm::has_healthy_majority;
use crate::facts::{regions_on, room};
use crate::findings::outlook::{Course, has_repair_operator};
use crate::findings::pd::settings;
use crate::findings::{Cause, ExplainContext, repair_obstacles};
use crate::words::{Wording, few_names, join_sentences};

/// PD's default `max-store-down-time`.
pub(crate) const DEFAULT_MAX_STORE_DOWN_MS: u64 = 30 * MINUTE;

/// TiKV's default `max-peer-down-duration`. PD replaces only a peer that its leader reports as
/// down, so a shorter `max-store-down-time` does not make it start earlier.
/// PD: `rule_checker.go:fixRulePeer`.
const PEER_DOWN_MS: u64 = 10 * MINUTE;

/// The outlook for the replicas of silent stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RebuildOutlook {
    pub stage: RebuildStage,
    /// How many of their Regions lose their majority if one more store fails.
    pub regions_at_risk: usize,
    /// The tables that lose their last TiFlash replica of such a Region if one more store fails.
    pub tiflash_tables_at_risk: Vec<TableId>,
}

/// How far PD is with rebuilding the replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RebuildStage {
    /// PD still waits for the stores to return.
    Starts {
        in_ms: u64,
        /// Whether the files lack a setting or the rules, so that PD's defaults stand in.
        assumes_defaults: bool,
    },
    /// The wait is over and nothing is in the way, but the files show no operator.
    Due,
    UnderWay {
        regions_left: usize,
    },
    /// The stores have no replica left, and no Region lacks voters.
    Done,
    /// The stores have no replica left, but Regions lack voters, as after an offline repair. The
    /// worst has `count` of the `wanted` ones.
    VotersMissing {
        count: u64,
        wanted: u64,
    },
    /// The replicas stay missing until somebody acts.
    Blocked(Vec<Cause>),
    /// `count` of the `total` replicas stay missing until somebody acts.
    PartlyBlocked {
        count: usize,
        total: usize,
        causes: Vec<Cause>,
        /// The stage of the other replicas.
        others: Box<RebuildStage>,
    },
    Unknown(RebuildDoubt),
}

/// Why the files do not show whether PD can rebuild the replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RebuildDoubt {
    IncompleteFiles,
    /// PD's replica checker then does the work. It has switches of its own, which are not read.
    PlacementRulesOff,
    /// Another finding may hold PD up.
    OtherFault(Code),
    /// Some Regions lack a healthy majority, or have a peer that PD would not remove.
    UnhealthyRegions,
    LittleRoom,
    /// The time of a store's last heartbeat is missing, or does not fit its state.
    UnknownSilence,
}

/// A Region's replica on a silent store.
struct SilentReplica<'a> {
    listed: &'a RegionFacts<'a>,
    store: StoreId,
}

/// The outlook for an observation of silent stores. `None` for any other, and while PD does not
/// schedule at all, which a graver finding says.
pub(crate) fn outlook(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Option<RebuildOutlook> {
    let facts = context.facts;
    let stores = &observation.stores[..];
    let is_pd_out =
        context.has_finding(Code::PdNoMajority) || context.has_finding(Code::PdUnavailable);
    let is_compute = |id: &StoreId| facts.stores.get(id).is_some_and(|store| store.is_compute);
    if observation.code != Code::StoreDown
        || is_pd_out
        || facts.is_recovering()
        || stores.iter().all(is_compute)
    {
        return None;
    }

    let mut regions_at_risk = 0;
    let mut tables = BTreeSet::new();
    for region in regions_on(facts, stores).filter(|_| facts.knows_stores) {
        regions_at_risk += usize::from(has_no_spare_voter(facts, region));
        if has_no_spare_tiflash_learner(facts, region, stores) {
            tables.extend(facts.tiflash_tables_of(region).map(|table| table.id));
        }
    }
    let tiflash_tables_at_risk = tables.into_iter().collect();
    Some(RebuildOutlook { stage: stage(context, stores), regions_at_risk, tiflash_tables_at_risk })
}

/// Whether a Region has a majority, but would lose it with one of its voters.
fn has_no_spare_voter(facts: &Facts<'_>, region: &RegionFacts<'_>) -> bool {
    let mut voters = region.region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    has_healthy_majority(facts, region, &[])
        && voters.any(|peer| !has_healthy_majority(facts, region, &[peer.store]))
}

/// Whether the `silent` stores have left a Region with exactly one working TiFlash learner.
fn has_no_spare_tiflash_learner(
    facts: &Facts<'_>,
    region: &RegionFacts<'_>,
    silent: &[StoreId],
) -> bool {
    let peers = || region.region.peers.iter().copied();
    let is_lost = |peer: Peer| {
        silent.contains(&peer.store) && facts.engine(peer.store) == Some(Engine::TiFlash)
    };
    peers().any(is_lost) && peers().filter(|peer| facts.serves_tiflash(*peer)).count() == 1
}

fn stage(context: ExplainContext<'_>, silent: &[StoreId]) -> RebuildStage {
    let facts = context.facts;
    let knows_cluster = facts.knows_stores && facts.knows_regions;
    let mut replicas = Vec::new();
    for listed in regions_on(facts, silent) {
        let peers = listed.region.peers.iter().filter(|peer| silent.contains(&peer.store));
        replicas.extend(peers.map(|peer| SilentReplica { listed, store: peer.store }));
    }
    if knows_cluster && replicas.is_empty() {
        let shortage = context.diagnosis.finding(Code::FewReplicas);
        return match shortage.and_then(|finding| finding.voters) {
            Some((count, wanted)) => RebuildStage::VotersMissing { count, wanted },
            None => RebuildStage::Done,
        };
    }
    if let Some(setting) = settings::blocking_setting(facts) {
        return RebuildStage::Blocked(vec![setting]);
    }
    if !knows_cluster {
        return RebuildStage::Unknown(RebuildDoubt::IncompleteFiles);
    }

    // PD cannot change a Region without a majority. For the others, the checks of a scale-in apply,
    // since PD's rule checker treats both cases alike.
    let is_unavailable = |listed: &RegionFacts<'_>| {
        context.has_finding(Code::NoMajority) && !has_healthy_majority(facts, listed, &[])
    };
    let (unavailable, available): (Vec<_>, Vec<_>) =
        regions_on(facts, silent).partition(|listed| is_unavailable(listed));
    let blockers = PlacementBlockers::check_regions(facts, available.into_iter())
        .retain_shortfalls(|shortfall| shortfall.leaving.iter().any(|id| silent.contains(id)));
    let mut causes = blockers.causes(context.snapshot, facts);
    if !unavailable.is_empty() {
        let ids = unavailable.iter().map(|listed| listed.region.id).collect();
        causes.insert(0, Cause::UnavailableRegions(ids));
    }
    if causes.is_empty() {
        return unblocked_stage(context, &replicas, &blockers);
    }

    let total = replicas.len();
    let (blocked, others): (Vec<_>, Vec<_>) = replicas.into_iter().partition(|replica| {
        is_unavailable(replica.listed)
            || blockers.unreplaced_peers.contains(&(replica.listed.region.id, replica.store))
    });
    if others.is_empty() {
        return RebuildStage::Blocked(causes);
    }
    let others = Box::new(unblocked_stage(context, &others, &blockers));
    RebuildStage::PartlyBlocked { count: blocked.len(), total, causes, others }
}

/// The stage of `replicas` for which PD finds other stores.
fn unblocked_stage(
    context: ExplainContext<'_>,
    replicas: &[SilentReplica<'_>],
    blockers: &PlacementBlockers,
) -> RebuildStage {
    let ExplainContext { snapshot, facts, .. } = context;
    let regions = || replicas.iter().map(|replica| replica.listed);
    let stores: BTreeSet<_> = replicas.iter().map(|replica| replica.store).collect();
    let stores: Vec<_> = stores.into_iter().collect();

    if snapshot.config.has_placement_rules == Some(false) {
        return RebuildStage::Unknown(RebuildDoubt::PlacementRulesOff);
    }
    if let Some(code) = repair_obstacles::fault_of_running_store(context) {
        return RebuildStage::Unknown(RebuildDoubt::OtherFault(code));
    }
    if context.course(Code::StoreOffline) == Some(Course::Stuck) {
        return RebuildStage::Unknown(RebuildDoubt::OtherFault(Code::StoreOffline));
    }
    let have_majorities = regions().all(|listed| has_healthy_majority(facts, listed, &[]));
    if !have_majorities || !blockers.kept_peers.is_empty() {
        return RebuildStage::Unknown(RebuildDoubt::UnhealthyRegions);
    }
    if may_lack_room(snapshot, facts, &stores) {
        return RebuildStage::Unknown(RebuildDoubt::LittleRoom);
    }

    let waits: Option<Vec<u64>> = stores.iter().map(|id| wait_ms(snapshot, facts, *id)).collect();
    match waits.and_then(|waits| waits.into_iter().min()) {
        None => RebuildStage::Unknown(RebuildDoubt::UnknownSilence),
        Some(0) if regions().any(|region| has_repair_operator(snapshot, region)) => {
            let ids: BTreeSet<_> = regions().map(|listed| listed.region.id).collect();
            RebuildStage::UnderWay { regions_left: ids.len() }
        }
        Some(0) => RebuildStage::Due,
        Some(in_ms) => {
            let knows_settings = snapshot.config.max_store_down_ms.is_some() && facts.knows_rules;
            RebuildStage::Starts { in_ms, assumes_defaults: !knows_settings }
        }
    }
}

/// Whether the other disks may be too small for the data of the `stores`.
fn may_lack_room(snapshot: &Snapshot, facts: &Facts<'_>, stores: &[StoreId]) -> bool {
    capacity_by_group(snapshot, facts, stores).iter().any(|group| group.stores_lacking() > 0)
        || !room::overflows_after_scale_in(snapshot, facts, stores).is_empty()
}

/// How much longer PD waits for a silent store; `None` if the files do not tell.
fn wait_ms(snapshot: &Snapshot, facts: &Facts<'_>, id: StoreId) -> Option<u64> {
    let store = facts.stores.get(&id)?;
    match store.status()? {
        // PD does not wait for a store that is being scaled in.
        StoreStatus::Offline | StoreStatus::Tombstone => Some(0),
        StoreStatus::Down => Some(store.silent_ms.map_or(0, |ms| PEER_DOWN_MS.saturating_sub(ms))),
        StoreStatus::Up | StoreStatus::Disconnected => {
            let limit_ms = snapshot.config.max_store_down_ms.unwrap_or(DEFAULT_MAX_STORE_DOWN_MS);
            // A store that is silent for longer would be Down, so the files contradict each other.
            limit_ms.max(PEER_DOWN_MS).checked_sub(store.silent_ms?)
        }
    }
}

impl RebuildDoubt {
    fn text(self, lang: Lang) -> String {
        match self {
            Self::IncompleteFiles => text!(lang, "rebuild-unknown-files"),
            Self::PlacementRulesOff => text!(lang, "rebuild-unknown-rules-off"),
            Self::OtherFault(code) => text!(lang, "rebuild-unknown-fault", code = code.name()),
            Self::UnhealthyRegions => text!(lang, "rebuild-unknown-regions"),
            Self::LittleRoom => text!(lang, "rebuild-unknown-room"),
            Self::UnknownSilence => text!(lang, "rebuild-unknown-silence"),
        }
    }
}

impl RebuildOutlook {
    /// The causes that its text names.
    pub(crate) fn causes(&self) -> &[Cause] {
        use RebuildStage::{Blocked, PartlyBlocked};
        if let Blocked(causes) | PartlyBlocked { causes, .. } = &self.stage { causes } else { &[] }
    }

    /// The outlook in a few sentences, which belong on one line.
    pub fn text(&self, wording: Wording<'_>) -> String {
        let Wording { snapshot, lang, .. } = wording;
        let stage = match self.stage {
            RebuildStage::Starts { in_ms, assumes_defaults } => {
                let time = rough_duration(in_ms.next_multiple_of(MINUTE));
                if assumes_defaults {
                    text!(lang, "rebuild-starts-by-default", time)
                } else {
                    text!(lang, "rebuild-starts", time)
                }
            }
            RebuildStage::Due => text!(lang, "rebuild-due"),
            RebuildStage::UnderWay { regions_left } => {
                text!(lang, "rebuild-under-way", count = regions_left)
            }
            RebuildStage::Done => text!(lang, "rebuild-done"),
            RebuildStage::VotersMissing { count, wanted } => {
                text!(lang, "rebuild-voters-missing", count, wanted)
            }
            RebuildStage::Blocked(_) => text!(lang, "rebuild-blocked"),
            RebuildStage::PartlyBlocked { count, total, .. } => {
                text!(lang, "rebuild-partly-blocked", count, total)
            }
            RebuildStage::Unknown(doubt) => {
                text!(lang, "rebuild-unknown", reason = doubt.text(lang))
            }
        };

        let mut sentences: Vec<_> = self.causes().iter().map(|cause| cause.text(wording)).collect();
        if let RebuildStage::PartlyBlocked { others, .. } = &self.stage {
            sentences.push(describe_others(others, lang));
        }
        if self.regions_at_risk > 0 {
            sentences.push(text!(lang, "rebuild-risks-writes", count = self.regions_at_risk));
        }
        if !self.tiflash_tables_at_risk.is_empty() {
            let tables =
                few_names(&snapshot.table_labels(&self.tiflash_tables_at_risk, lang), lang);
            sentences.push(text!(lang, "rebuild-risks-tiflash", tables));
        }
        sentences.iter().fold(stage, |text, next| join_sentences(&text, next, lang))
    }
}

/// The sentence about the replicas that are not blocked.
fn describe_others(stage: &RebuildStage, lang: Lang) -> String {
    if let RebuildStage::Starts { in_ms, assumes_defaults } = *stage {
        let time = rough_duration(in_ms.next_multiple_of(MINUTE));
        if assumes_defaults {
            text!(lang, "rebuild-others-start-by-default", time)
        } else {
            text!(lang, "rebuild-others-start", time)
        }
    } else if let RebuildStage::Unknown(doubt) = stage {
        text!(lang, "rebuild-others-unknown", reason = doubt.text(lang))
    } else {
        text!(lang, "rebuild-others-now")
    }
}
