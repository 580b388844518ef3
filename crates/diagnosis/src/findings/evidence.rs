//! The *evidence* for a finding: what the cluster's files show about it, as values. A report
//! compares and selects these values, and words them last, in `report::evidence_text`.

use cluster_snapshot::{LastError, Problem, Snapshot};
use sim::disk::GIB;
use sim::health::log::{FrequentError, LogMessage};
use sim::health::{Code, HealthFinding, HealthIssue};
use sim::ids::{MINUTE, SECOND};
use sim::region::{Key, Peer};
use sim::sorted::SortedSet;
use sim::store::StoreStatus;
use sim::{StoreId, TableId};

use super::ExplainContext;
use super::pd::settings;
use crate::facts::contradictions::SettingDisagreement;
use crate::facts::crash_loops::loop_of_store;
use crate::facts::last_copies::{UNKNOWN_STORES, last_copy_risk};
use crate::facts::recovery_account::RecoveryAccount;
use crate::facts::{contradictions, disk_space, given_up, member_lists, region_gaps, tiup_nodes};
use crate::recovery::progress::RecoveryProgress;

/// How many examples of one kind are given.
const MAX_EXAMPLES: usize = 3;

/// How many stores or tables get a line each.
pub(crate) const MAX_LISTED: usize = 10;

/// All evidence for one finding, in the order in which it is shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FindingEvidence {
    /// The state of its peers, settings, nodes and tables.
    pub(crate) general: Vec<Evidence>,
    pub(crate) of_stores: Vec<StoreEvidence>,
    pub(crate) of_logs: Vec<Evidence>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StoreEvidence {
    pub(crate) id: StoreId,
    pub(crate) fact: StoreFact,
}

/// A fact about one store. Its figures are rounded as they are printed, so two stores are alike
/// exactly if their facts are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StoreFact {
    State {
        status: StoreStatus,
        silent_ms: Option<u64>,
        /// The disk of a silent store, if it was full at the last heartbeat.
        full_disk: Option<DiskFigures>,
    },
    /// PD's list lacks it, although that list has the Tombstones.
    Erased,
    /// PD's list lacks it, and it may be a Tombstone.
    Unlisted,
    Disk(DiskFigures),
    SlowScore(u64),
    Uptime {
        ms: u64,
    },
    Replicas(u64),
    NoLeaders,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DiskFigures {
    pub(crate) available_gib: u64,
    pub(crate) capacity_gib: u64,
    pub(crate) own_data_gib: u64,
    pub(crate) other_files_gib: u64,
}

/// A piece of evidence that is not about a single store. An `index` is one into the snapshot's
/// `log_matches`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Evidence {
    /// So many more of the kind before it are left out.
    More(usize),

    RecoveryStage(RecoveryProgress),
    /// A line of PD's account of a recovery.
    RecoveryDetail(String),
    RecoveryFinished {
        ms_ago: u64,
    },
    KeyGap {
        start: Key,
        end: Key,
    },

    Peer(HealthIssue),
    Voters {
        count: u64,
        wanted: u64,
    },
    /// The table's row in `information_schema.tiflash_replica`.
    TiflashProgress(TableId),
    NoRegions,
    UnheardRegions(usize),
    UnheardStores(Vec<StoreId>),
    SharedAddress {
        address: String,
        stores: Vec<StoreId>,
    },
    /// The releases that the stores run.
    Releases,

    Setting {
        name: &'static str,
        value: String,
    },
    SettingDisagrees(SettingDisagreement),
    LeftoverRule(TableId),
    EvictLeaderScheduler,
    MissingScheduler(&'static str),
    PausedSchedulers(Vec<String>),

    DownMember(String),
    /// A member answers TiUP only while PD has a leader, so some of these may run.
    NoMemberUp(Vec<String>),
    UnstartedMember(u64),
    SharedMemberAddress {
        address: String,
        ids: Vec<u64>,
    },

    NodeState {
        id: String,
        status: StoreStatus,
    },
    DownNode {
        id: String,
        role: String,
        status: Option<StoreStatus>,
    },
    GivenUpNodes(Vec<String>),
    NodesToPrune(Vec<String>),

    Log {
        index: usize,
        /// Whether every Region has a leader without the store that wrote the log.
        is_store_unneeded: bool,
    },
    LastError(LastError),
    /// How many unexplained errors each of these logs has.
    ErrorCounts {
        indices: Vec<usize>,
    },
    FrequentError {
        index: usize,
        error: FrequentError,
    },
}

/// The evidence for an observation of the health rules.
pub(super) fn collect_evidence(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> FindingEvidence {
    let of_store = |&id: &StoreId| {
        Some(StoreEvidence { id, fact: store_fact(context, observation.code, id)? })
    };
    FindingEvidence {
        general: general_evidence(context, observation),
        of_stores: observation.stores.iter().filter_map(of_store).collect(),
        of_logs: log_evidence(context, observation),
    }
}

/// The fact about a store that matters for a code, if the code is about single stores.
#[expect(clippy::wildcard_enum_match_arm, reason = "it only presents")]
fn store_fact(context: ExplainContext<'_>, code: Code, id: StoreId) -> Option<StoreFact> {
    let snapshot = context.snapshot;
    let store = snapshot.stores.get(&id);
    match code {
        Code::DiskFull | Code::LowSpace | Code::WritesRefused => {
            disk_figures(snapshot, id).map(StoreFact::Disk)
        }
        Code::StoreSlow | Code::SlowStoreEvicted => store?.slow_score.map(StoreFact::SlowScore),
        Code::StoreRestarted => {
            let ms = snapshot.now_ms?.saturating_sub(store?.started_ms?);
            Some(StoreFact::Uptime { ms: as_printed(ms) })
        }
        Code::UnevenStores | Code::EmptyRegions | Code::StoreWithoutRule => {
            context.facts.stores.get(&id)?.region_count.map(StoreFact::Replicas)
        }
        Code::StoreWithoutLeaders => Some(StoreFact::NoLeaders),
        Code::RecoveryHangs
        | Code::RecoveryRunning
        | Code::RecoveryFailed
        | Code::DeadLearner
        | Code::DownPeer
        | Code::SnapshotCanceled
        | Code::PendingPeer
        | Code::StoreDown
        | Code::StoreOffline
        | Code::NoMajority
        | Code::NoLeader
        | Code::RegionRefused
        | Code::StoreUnregistered
        | Code::DeadPeer
        | Code::OfflineAtRisk
        | Code::NetworkFault
        | Code::StoreBlacklisted
        | Code::StartRefused
        | Code::AddressUnusable
        | Code::SharedMachine
        | Code::GivenUpStoreRuns
        | Code::RemovedStoreErrors
        | Code::AddressLookup => store_state(context, id),
        _ => None,
    }
}

/// A duration without the part that `text::rough_duration` leaves out.
pub(crate) fn as_printed(ms: u64) -> u64 {
    let unit = if ms < MINUTE { SECOND } else { MINUTE };
    ms - ms % unit
}

/// A store's status in PD, for how long it has been silent, and whether its disk was full by then.
/// `None` if the files do not tell.
fn store_state(context: ExplainContext<'_>, id: StoreId) -> Option<StoreFact> {
    let ExplainContext { snapshot, facts, .. } = context;
    let Some(store) = facts.stores.get(&id) else {
        let absence = if facts.knows_tombstones { StoreFact::Erased } else { StoreFact::Unlisted };
        return facts.knows_stores.then_some(absence);
    };
    let was_full = store.is_silent() && disk_space::was_full(snapshot, id);
    Some(StoreFact::State {
        status: store.status()?,
        silent_ms: store.silent_ms.filter(|_| store.is_silent()).map(as_printed),
        full_disk: disk_figures(snapshot, id).filter(|_| was_full),
    })
}

fn disk_figures(snapshot: &Snapshot, id: StoreId) -> Option<DiskFigures> {
    let disk = snapshot.stores.get(&id)?.space?;
    let taken_mib = disk.capacity_mib - disk.available_mib;
    Some(DiskFigures {
        available_gib: disk.available_mib / GIB,
        capacity_gib: disk.capacity_mib / GIB,
        own_data_gib: disk.used_mib / GIB,
        other_files_gib: taken_mib.saturating_sub(disk.used_mib) / GIB,
    })
}

/// The evidence that is neither about a single store nor from a log.
#[expect(clippy::wildcard_enum_match_arm, reason = "it only presents")]
fn general_evidence(context: ExplainContext<'_>, observation: &HealthFinding) -> Vec<Evidence> {
    let ExplainContext { snapshot, facts, .. } = context;
    let setting = |name, value: &str| Evidence::Setting { name, value: value.to_owned() };
    let node_ids = |nodes: Vec<(&String, _)>| nodes.into_iter().map(|(id, _)| id.clone()).collect();
    match observation.code {
        Code::RecoveryHangs | Code::RecoveryRunning | Code::RecoveryFailed => {
            Vec::from_iter(RecoveryProgress::from_snapshot(snapshot).map(Evidence::RecoveryStage))
        }
        Code::RecoveryDamage => {
            let details = snapshot.recovery.last().into_iter().flat_map(|stage| &stage.details);
            first_few(details.cloned().map(Evidence::RecoveryDetail), MAX_EXAMPLES)
        }
        Code::RowsWithoutRegion => key_gap_evidence(snapshot),
        Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer => {
            lagging_peers(context, observation)
        }
        Code::DeadLearner => {
            [lagging_peers(context, observation), tiflash_progress(snapshot, observation)].concat()
        }
        Code::TiflashMissing => tiflash_progress(snapshot, observation),
        Code::FewReplicas => Vec::from_iter(
            observation.voters.map(|(count, wanted)| Evidence::Voters { count, wanted }),
        ),
        Code::PdNoRegions => vec![Evidence::NoRegions],
        Code::PdLeaderNew => unheard_by_new_leader(snapshot),
        Code::AddressShared => {
            let shared = contradictions::shared_addresses(snapshot).into_iter();
            let shared = shared.map(|(address, stores)| Evidence::SharedAddress {
                address: address.to_owned(),
                stores: stores.into_iter().collect(),
            });
            first_few(shared, MAX_LISTED)
        }
        Code::MixedReleases => vec![Evidence::Releases],
        Code::SchedulingHalted => vec![setting("halt-scheduling", "true")],
        Code::LimitZero => {
            settings::zero_limits(facts).map(|limit| setting(limit.name(), "0")).collect()
        }
        Code::IsolationIgnored => {
            let level = snapshot.config.isolation_level.as_deref().unwrap_or_default();
            vec![setting("isolation-level", level)]
        }
        Code::SettingsDisagree => {
            let settings = contradictions::disagreeing_settings(snapshot);
            settings.into_iter().map(Evidence::SettingDisagrees).collect()
        }
        Code::LeftoverRule => {
            let tables = facts.leftover_tiflash_rules.iter().copied();
            first_few(tables.map(Evidence::LeftoverRule), MAX_LISTED)
        }
        Code::EvictLeader => vec![Evidence::EvictLeaderScheduler],
        Code::SchedulerPaused => {
            vec![Evidence::PausedSchedulers(facts.scheduling.paused_schedulers.clone())]
        }
        Code::BalancerMissing => {
            let names = facts.scheduling.missing_balancers.iter().copied();
            names.map(Evidence::MissingScheduler).collect()
        }
        Code::PdNoMajority | Code::PdMemberDown => member_evidence(snapshot),
        Code::StoreDown | Code::StoreOffline => {
            let wants_offline = observation.code == Code::StoreOffline;
            let nodes = snapshot.nodes.iter();
            let nodes =
                nodes.filter(|(_, status)| (**status == StoreStatus::Offline) == wants_offline);
            let states = nodes.map(|(id, &status)| Evidence::NodeState { id: id.clone(), status });
            first_few(states, MAX_LISTED)
        }
        Code::NodeDown | Code::OtherNodeDown => {
            let nodes = tiup_nodes::nodes_of(snapshot, observation.code).map(|(id, node)| {
                Evidence::DownNode {
                    id: id.clone(),
                    role: node.role_name.clone(),
                    status: node.status,
                }
            });
            first_few(nodes, MAX_LISTED)
        }
        Code::GivenUpNodeDeployed => {
            let nodes = given_up::deployed_nodes(snapshot, facts.recovery.as_ref());
            vec![Evidence::GivenUpNodes(node_ids(nodes))]
        }
        Code::NodeToPrune => {
            let nodes = contradictions::tombstone_nodes(snapshot, facts);
            vec![Evidence::NodesToPrune(node_ids(nodes))]
        }
        _ => Vec::new(),
    }
}

/// The first `limit` pieces, followed by one that says how many more there are.
fn first_few(mut all: impl Iterator<Item = Evidence>, limit: usize) -> Vec<Evidence> {
    let mut first: Vec<Evidence> = all.by_ref().take(limit).collect();
    if let more @ 1.. = all.count() {
        first.push(Evidence::More(more));
    }
    first
}

/// When the recovery has finished, and the keys that have had no Region since.
fn key_gap_evidence(snapshot: &Snapshot) -> Vec<Evidence> {
    let Some(ms_ago) = RecoveryAccount::finished_ms_ago(snapshot) else { return Vec::new() };
    let gaps =
        region_gaps::gaps(snapshot).into_iter().map(|(start, end)| Evidence::KeyGap { start, end });
    first_few([Evidence::RecoveryFinished { ms_ago }].into_iter().chain(gaps), MAX_LISTED)
}

/// The members of PD that are down, have never started, or share an address.
fn member_evidence(snapshot: &Snapshot) -> Vec<Evidence> {
    let down = member_lists::down_members(snapshot);
    let mut evidence = if down.len() > 1 && down.len() == snapshot.pd_members.len() {
        vec![Evidence::NoMemberUp(down)]
    } else {
        down.into_iter().map(Evidence::DownMember).collect()
    };
    evidence.extend(snapshot.unstarted_pd_members.iter().copied().map(Evidence::UnstartedMember));
    for (address, ids) in &snapshot.shared_pd_addresses {
        let ids = ids.iter().copied().collect();
        evidence.push(Evidence::SharedMemberAddress { address: address.clone(), ids });
    }
    evidence
}

/// The stores and Regions that have not yet reported to PD's new leader.
fn unheard_by_new_leader(snapshot: &Snapshot) -> Vec<Evidence> {
    let mut evidence = Vec::new();
    for problem in &snapshot.problems {
        let Problem::NewLeader { stores, regions } = problem else { continue };
        if !stores.is_empty() {
            evidence.push(Evidence::UnheardStores(stores.clone()));
        }
        if *regions > 0 {
            evidence.push(Evidence::UnheardRegions(*regions));
        }
    }
    evidence
}

/// The first few down or pending peers on the observation's stores. There may be a million, so the
/// rest is not looked at.
fn lagging_peers(context: ExplainContext<'_>, observation: &HealthFinding) -> Vec<Evidence> {
    let issue = move |region, peer: Peer| {
        let facts = context.facts.peer_facts(peer.id);
        if let Some(seconds) = facts.down_s {
            return Some(HealthIssue::PeerDown { region, peer, seconds });
        }
        facts.is_pending.then_some(HealthIssue::PeerPending { region, peer })
    };
    context
        .regions_of(observation)
        .flat_map(|region_facts| {
            region_facts.region.peers.iter().map(|peer| (region_facts.region.id, *peer))
        })
        .filter(|(_, peer)| observation.stores.contains(&peer.store))
        .filter_map(move |(region, peer)| issue(region, peer))
        .take(MAX_EXAMPLES)
        .map(Evidence::Peer)
        .collect()
}

/// The observation's tables that `information_schema.tiflash_replica` has rows for.
fn tiflash_progress(snapshot: &Snapshot, observation: &HealthFinding) -> Vec<Evidence> {
    let has_row = |id: &TableId| {
        snapshot.tiflash_replicas.contains_key(id) && snapshot.tiflash_progress.contains_key(id)
    };
    let tables = observation.tables.iter().copied().filter(has_row);
    first_few(tables.map(Evidence::TiflashProgress), MAX_LISTED)
}

fn log_evidence(context: ExplainContext<'_>, observation: &HealthFinding) -> Vec<Evidence> {
    let ExplainContext { snapshot, facts, .. } = context;
    if observation.code == Code::UnexplainedErrors {
        return unexplained_errors(snapshot, &observation.log_matches);
    }

    let is_store_unneeded = last_copy_risk(facts, UNKNOWN_STORES).is_none();
    let lines =
        observation.log_matches.iter().map(|&index| Evidence::Log { index, is_store_unneeded });
    // The lines about removed stores have long quotes, which are much alike.
    let limit = if observation.code == Code::RemovedStoreErrors { 1 } else { MAX_LISTED };
    let mut evidence = first_few(lines, limit);
    if observation.code == Code::StoreDown {
        let errors = last_errors_of_silent_stores(snapshot).cloned();
        evidence.extend(first_few(errors.map(Evidence::LastError), MAX_EXAMPLES));
    }
    evidence
}

/// The number of errors in each log, and its most frequent ones. The stores of a cluster tend to
/// log the same errors, so each is given only once.
fn unexplained_errors(snapshot: &Snapshot, indices: &[usize]) -> Vec<Evidence> {
    let mut evidence = vec![Evidence::ErrorCounts { indices: indices.to_vec() }];
    let mut patterns = SortedSet::new();
    for &index in indices {
        for error in &snapshot.log_matches[index].frequent_errors {
            if patterns.insert(&error.pattern) {
                evidence.push(Evidence::FrequentError { index, error: error.clone() });
            }
        }
    }
    evidence
}

/// The last errors of the logs that a silent store may have written. A log does not name its store,
/// but it shows the engine, and no store connects to itself.
fn last_errors_of_silent_stores(snapshot: &Snapshot) -> impl Iterator<Item = &LastError> {
    let silent = snapshot.silent_stores();
    snapshot.last_errors.iter().filter(move |error| {
        let connects_to = |id: StoreId| {
            snapshot.log_matches.iter().any(|log_match| {
                log_match.file == error.file && log_match.message == LogMessage::ConnectFailed(id)
            })
        };
        // Do not repeat an error that the finding about a crash loop already quotes.
        let is_quoted = |id: StoreId| {
            loop_of_store(snapshot, id)
                .is_some_and(|crashes| crashes.quote.as_ref() == Some(&error.quote))
        };
        silent.iter().any(|id| {
            snapshot.stores[id].meta.engine == error.engine && !connects_to(*id) && !is_quoted(*id)
        })
    })
}
