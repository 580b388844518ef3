//! The *evidence* for a finding: sentences that say what the cluster's files show about it.

use text::{Lang, rough_duration, short_list, text};

use crate::words::issue_text;
use sim::StoreId;
use sim::disk::GIB;
use sim::health::log::{LogMatch, LogMessage};
use sim::health::{Code, HealthFinding, HealthIssue, StoreRecordState};
use sim::region::Peer;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::tidb::PROGRESS_FULL;

use super::{
    ExplainContext, disks, down_nodes, given_up, key_gaps, pd_members, settings, unexplained_errors,
};
use crate::{MajorityVerdict, RecoveryProgress};
use cluster_snapshot::errors::KnownError;
use cluster_snapshot::{LastError, Problem, Snapshot};

/// How many lines of one kind are given.
const MAX_EXAMPLES: usize = 3;
/// How many stores or tables get a line each.
const MAX_LISTED: usize = 10;

/// The evidence that tells most, in parts that the short report can merge or leave out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct BriefEvidence {
    pub(crate) of_stores: Vec<StoreEvidence>,
    pub(crate) other: Vec<String>,
}

/// A sentence about one store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StoreEvidence {
    pub(crate) id: StoreId,
    pub(crate) sentence: String,
    /// If the sentence is about the store's state: PD's record, and whether it died on a full disk.
    pub(crate) state: Option<(StoreRecordState, bool)>,
}

/// The evidence for an observation of the health rules, in full and in brief: the state of its
/// peers, settings or stores, then the matching log lines.
pub(super) fn collect_evidence(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> (Vec<String>, BriefEvidence) {
    let lang = context.lang;
    let of_stores = store_evidence(context, observation);
    let general = general_lines(context, observation);
    let stores =
        first_lines(of_stores.iter().map(|store| store.sentence.clone()), MAX_LISTED, lang);

    let full = [general.clone(), stores, log_lines(context, observation, |_| true)].concat();
    // A quote takes several lines, and of these messages it repeats what their words say.
    let adds_to_words = |message| {
        use LogMessage::{AddressHeld, DuplicateAddress, RefusedAsTombstone};
        !matches!(message, AddressHeld(_) | DuplicateAddress | RefusedAsTombstone)
    };
    let other = [general, log_lines(context, observation, adds_to_words)].concat();
    (full, BriefEvidence { of_stores, other })
}

/// A sentence about each store of an observation, if its code is about single stores.
#[expect(clippy::wildcard_enum_match_arm, reason = "it only presents")]
fn store_evidence(context: ExplainContext<'_>, observation: &HealthFinding) -> Vec<StoreEvidence> {
    let ExplainContext { snapshot, facts, lang, .. } = context;
    let describe = |&id: &StoreId| {
        let mut state = None;
        let sentence = match observation.code {
            Code::DiskFull | Code::LowSpace | Code::WritesRefused => disk_usage(snapshot, id, lang),
            Code::StoreSlow => slow_score(snapshot, id, lang),
            Code::StoreRestarted => store_uptime(snapshot, id, lang),
            Code::UnevenStores | Code::EmptyRegions => replica_count(snapshot, id, lang),
            Code::StoreWithoutLeaders => {
                Some(text!(lang, "evidence-no-leaders", store = snapshot.describe_store(id, lang)))
            }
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
            | Code::AddressLookup => {
                state = Some((facts.store_record(id), disks::was_full(snapshot, id)));
                store_state(context, id)
            }
            _ => None,
        };
        Some(StoreEvidence { id, sentence: sentence?, state })
    };
    observation.stores.iter().filter_map(describe).collect()
}

/// The evidence that is neither about a single store nor from a log.
#[expect(clippy::wildcard_enum_match_arm, reason = "it only presents")]
fn general_lines(context: ExplainContext<'_>, observation: &HealthFinding) -> Vec<String> {
    let ExplainContext { snapshot, lang, .. } = context;
    let mut lines: Vec<String> = match observation.code {
        Code::RecoveryHangs | Code::RecoveryRunning | Code::RecoveryFailed => {
            let progress = RecoveryProgress::from_snapshot(snapshot);
            progress.iter().map(|progress| progress.stage_text(lang)).collect()
        }
        Code::DeadLearner | Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer => {
            first_lines(down_and_pending_peers(context, observation), MAX_EXAMPLES, lang)
        }
        Code::FewReplicas => {
            let voters = observation
                .voters
                .map(|(count, wanted)| text!(lang, "evidence-voters", count, wanted));
            voters.into_iter().collect()
        }
        Code::SchedulingHalted => {
            vec![text!(lang, "evidence-setting", name = "halt-scheduling", value = true)]
        }
        Code::LimitZero => settings::zero_limits(context.facts)
            .map(|limit| text!(lang, "evidence-setting", name = limit.name(), value = 0))
            .collect(),
        Code::PdNoMajority | Code::PdMemberDown => {
            let unstarted = snapshot.unstarted_pd_members.iter();
            let unstarted = unstarted.map(|id| text!(lang, "evidence-member-unstarted", id));
            let shared = snapshot.shared_pd_addresses.iter().map(|(address, ids)| {
                let ids = short_list(lang, &ids.iter().collect::<Vec<_>>());
                text!(lang, "evidence-shared-address", ids, address)
            });
            down_member_lines(snapshot, lang).into_iter().chain(unstarted).chain(shared).collect()
        }
        Code::PdLeaderNew => new_pd_leader_lines(snapshot, lang),
        Code::MixedReleases => vec![running_releases(snapshot, lang)],
        Code::RecoveryDamage => {
            let details = snapshot.recovery.last().into_iter().flat_map(|stage| &stage.details);
            first_lines(details.cloned(), MAX_EXAMPLES, lang)
        }
        Code::StoreDown | Code::StoreOffline => {
            first_lines(tiup_node_lines(snapshot, observation.code, lang), MAX_LISTED, lang)
        }
        Code::IsolationIgnored => {
            let value = snapshot.config.isolation_level.clone().unwrap_or_default();
            vec![text!(lang, "evidence-setting", name = "isolation-level", value)]
        }
        Code::NodeDown | Code::OtherNodeDown => {
            first_lines(down_nodes::evidence(snapshot, observation.code, lang), MAX_LISTED, lang)
        }
        Code::BalancerMissing => {
            let names = context.facts.scheduling.missing_balancers.iter();
            names.map(|name| text!(lang, "evidence-no-scheduler", name)).collect()
        }
        Code::PdNoRegions => vec![text!(lang, "evidence-no-regions")],
        Code::GivenUpNodeDeployed => {
            let nodes = given_up::deployed_nodes(snapshot, context.facts.recovery.as_ref());
            let nodes: Vec<_> = nodes.into_iter().map(|(node, _)| node).collect();
            vec![text!(lang, "evidence-still-deployed", nodes = short_list(lang, &nodes))]
        }
        Code::EvictLeader => vec![text!(lang, "evidence-scheduler")],
        Code::RowsWithoutRegion => {
            first_lines(key_gaps::gap_lines(snapshot, lang).into_iter(), MAX_LISTED, lang)
        }
        _ => Vec::new(),
    };

    if matches!(observation.code, Code::DeadLearner | Code::TiflashMissing) {
        lines.extend(first_lines(
            tiflash_progress_lines(snapshot, observation, lang),
            MAX_LISTED,
            lang,
        ));
    }
    lines
}

/// The evidence from logs. `is_quoted` tells which messages get the line that the log has.
fn log_lines(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
    is_quoted: fn(LogMessage) -> bool,
) -> Vec<String> {
    let ExplainContext { snapshot, lang, .. } = context;
    if observation.code == Code::UnexplainedErrors {
        return unexplained_errors::evidence(snapshot, observation, lang);
    }
    let describe = |index: &usize| {
        let log_match = &snapshot.log_matches[*index];
        let summary = describe_log_match(context, log_match);
        match &log_match.quote {
            Some(quote) if is_quoted(log_match.message) => {
                text!(lang, "evidence-quote", summary, quote)
            }
            Some(_) | None => summary,
        }
    };
    // The lines about removed stores have long quotes, which are much alike.
    let limit = if observation.code == Code::RemovedStoreErrors { 1 } else { MAX_LISTED };
    let mut lines = first_lines(observation.log_matches.iter().map(describe), limit, lang);
    if observation.code == Code::StoreDown {
        let errors = last_errors_of_silent_stores(snapshot);
        let errors = errors
            .map(|LastError { file, quote, .. }| text!(lang, "evidence-last-error", file, quote));
        lines.extend(first_lines(errors, MAX_EXAMPLES, lang));
    }
    lines
}

/// Names the members of PD that are down. A member answers TiUP only while PD has a leader, so if
/// all look down, some may run.
fn down_member_lines(snapshot: &Snapshot, lang: Lang) -> Vec<String> {
    let down = pd_members::down_members(snapshot);
    if down.len() > 1 && down.len() == snapshot.pd_members.len() {
        return vec![text!(lang, "evidence-no-member-up", members = short_list(lang, &down))];
    }
    down.into_iter().map(|member| text!(lang, "evidence-member-down", member)).collect()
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
        silent.iter().any(|id| snapshot.stores[id].meta.engine == error.engine && !connects_to(*id))
    })
}

/// Quotes nodes from `tiup cluster display`: the Offline ones for the code `StoreOffline`, and the
/// others for `StoreDown`.
fn tiup_node_lines(snapshot: &Snapshot, code: Code, lang: Lang) -> impl Iterator<Item = String> {
    let wants_offline = code == Code::StoreOffline;
    let nodes = snapshot.nodes.iter();
    nodes
        .filter(move |(_, state)| (**state == StoreStatus::Offline) == wants_offline)
        .map(move |(node, state)| text!(lang, "evidence-node", node, state = state.name()))
}

/// The first `limit` lines, followed by one that says how many more there are.
fn first_lines(mut lines: impl Iterator<Item = String>, limit: usize, lang: Lang) -> Vec<String> {
    let mut first: Vec<String> = lines.by_ref().take(limit).collect();
    let more = lines.count();
    if more > 0 {
        first.push(text!(lang, "evidence-more", more));
    }
    first
}

/// Describes a store's status in PD, and for how long it has been silent and whether its disk
/// was full by then; `None` if the files do not tell.
fn store_state(context: ExplainContext<'_>, id: StoreId) -> Option<String> {
    let ExplainContext { snapshot, facts, lang, .. } = context;
    let Some(store_facts) = facts.stores.get(&id) else {
        // PD does not list the store. If the list includes Tombstones, its record was erased.
        // Otherwise it may be a Tombstone too. Without a reliable list, nothing can be said.
        return match (facts.knows_stores, facts.knows_tombstones) {
            (false, _) => None,
            (true, true) => Some(text!(lang, "evidence-store-erased", id)),
            (true, false) => Some(text!(lang, "evidence-store-removed", id)),
        };
    };

    let store = snapshot.describe_store(id, lang);
    let state = store_facts.status()?.name();
    let summary = match store_facts.silent_ms {
        Some(ms) if store_facts.is_silent() => {
            text!(lang, "evidence-store-silent", store, state, time = rough_duration(ms))
        }
        Some(_) | None => text!(lang, "evidence-store", store, state),
    };
    if !store_facts.is_silent() || !disks::was_full(snapshot, id) {
        return Some(summary);
    }
    let disk = snapshot.stores[&id].space?;
    let available = disk.available_mib / GIB;
    Some(text!(lang, "evidence-was-full", summary, available, capacity = disk.capacity_mib / GIB))
}

/// Names the stores and counts the Regions that have not yet reported to PD's new leader.
fn new_pd_leader_lines(snapshot: &Snapshot, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    for problem in &snapshot.problems {
        let Problem::NewLeader { stores, regions } = problem else { continue };
        if !stores.is_empty() {
            lines.push(text!(lang, "evidence-unheard-stores", stores = short_list(lang, stores)));
        }
        if *regions > 0 {
            lines.push(text!(lang, "evidence-unheard-regions", count = regions));
        }
    }
    lines
}

/// Each release that stores run, with its engine: `TiKV 8.5.2, TiFlash 8.5.2`.
pub(crate) fn running_releases(snapshot: &Snapshot, lang: Lang) -> String {
    let stores =
        snapshot.stores.values().filter(|store| store.status != Some(StoreStatus::Tombstone));
    let known = stores.filter(|store| !store.version.is_empty());
    let all: SortedSet<_> = known.map(|store| (store.meta.engine, &store.version)).collect();
    let name = |(engine, version): (Engine, _)| format!("{} {version}", engine.name());
    short_list(lang, &all.into_iter().map(name).collect::<Vec<_>>())
}

fn store_uptime(snapshot: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let time =
        rough_duration(snapshot.now_ms?.saturating_sub(snapshot.stores.get(&id)?.started_ms?));
    Some(text!(lang, "evidence-started", store = snapshot.describe_store(id, lang), time))
}

/// Describes a store's disk in GiB: its free space, and how much the store's own data and other
/// files take.
fn disk_usage(snapshot: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let disk = snapshot.stores.get(&id)?.space?;
    let store = snapshot.describe_store(id, lang);
    let available = disk.available_mib / GIB;
    let capacity = disk.capacity_mib / GIB;
    let own = disk.used_mib / GIB;
    let other = (disk.capacity_mib - disk.available_mib).saturating_sub(disk.used_mib) / GIB;
    Some(text!(lang, "evidence-space", store, available, capacity, own, other))
}

fn replica_count(snapshot: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let count = snapshot.stores.get(&id)?.region_count?;
    Some(text!(lang, "evidence-replicas", store = snapshot.describe_store(id, lang), count))
}

fn slow_score(snapshot: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let score = snapshot.stores.get(&id)?.slow_score?;
    Some(text!(lang, "evidence-slow", store = snapshot.describe_store(id, lang), score))
}

/// Describes the first few down or pending peers on the observation's stores. There may be a
/// million, so the rest is not looked at.
fn down_and_pending_peers<'a>(
    context: ExplainContext<'a>,
    observation: &'a HealthFinding,
) -> impl Iterator<Item = String> + 'a {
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
        .map(move |issue| issue_text(&issue, context.lang))
}

/// Quotes the rows of `information_schema.tiflash_replica` for the observation's tables.
fn tiflash_progress_lines<'a>(
    snapshot: &'a Snapshot,
    observation: &'a HealthFinding,
    lang: Lang,
) -> impl Iterator<Item = String> + 'a {
    observation.tables.iter().filter_map(move |id| {
        let count = snapshot.tiflash_replicas.get(id)?;
        let row = snapshot.tiflash_progress.get(id)?;
        let table = snapshot.table_label(*id, lang);
        let available = u8::from(row.is_available);
        let progress = row.progress_bp as f64 / PROGRESS_FULL as f64;
        Some(text!(lang, "evidence-table", table, count, available, progress))
    })
}

/// Says which message a log file contains, and how often.
fn describe_log_match(context: ExplainContext<'_>, log_match: &LogMatch) -> String {
    let ExplainContext { snapshot, plan, lang, .. } = context;
    let details = short_list(lang, &log_match.details);
    let message = match log_match.message {
        LogMessage::StoreNotFound(store) => text!(lang, "log-store-not-found", store),
        LogMessage::TidbStoreNotFound(store) => text!(lang, "log-tidb-store-not-found", store),
        LogMessage::StoreTombstone(store) => text!(lang, "log-store-tombstone", store),
        LogMessage::ResolveFailed(store) => text!(lang, "log-resolve-failed", store),
        LogMessage::ConnectFailed(store) => text!(lang, "log-connect-failed", store),
        LogMessage::DestroyedPeer(region) => text!(lang, "log-destroyed-peer", region),
        LogMessage::SnapshotCanceled(region) => text!(lang, "log-snapshot-canceled", region),
        LogMessage::DiskFull => text!(lang, "log-disk-full"),
        // Nothing needs the store's data any more, and a cure may delete it.
        LogMessage::RefusedAsTombstone
            if plan.without_leader.is_empty()
                && plan.verdict(snapshot) == MajorityVerdict::NoMajorityLost =>
        {
            text!(lang, "log-refused-and-unneeded")
        }
        LogMessage::RefusedAsTombstone => text!(lang, "log-refused-as-tombstone"),
        LogMessage::DuplicateAddress => text!(lang, "log-duplicate-address"),
        LogMessage::AddressHeld(store) => text!(lang, "log-address-held", store),
        LogMessage::RefusedForLabels => text!(lang, "log-refused-for-labels"),
        LogMessage::RefusedForRelease => text!(lang, "log-refused-for-release"),
        LogMessage::RefusedWithoutRules => text!(lang, "log-refused-without-rules"),
        LogMessage::HeartbeatRefused(store) => text!(lang, "log-heartbeat-refused", store),
        LogMessage::WriteRefused(store) => text!(lang, "log-write-refused", store),
        LogMessage::ClusterIdMismatch => text!(lang, "log-cluster-id"),
        LogMessage::PdUnreachable => text!(lang, "log-pd-unreachable"),
        LogMessage::PdConnectFailed => text!(lang, "log-pd-connect-failed", addresses = details),
        LogMessage::Starting => text!(lang, "log-starting"),
        LogMessage::DamagedFile if details.is_empty() => text!(lang, "log-damaged-data"),
        LogMessage::DamagedFile => text!(lang, "log-damaged-file", files = details),
        LogMessage::TiflashBehind => text!(lang, "log-tiflash-behind"),
        LogMessage::NotBootstrapped | LogMessage::CommonError(_) | LogMessage::OutOfScope(_) => {
            let known = KnownError::from_message(log_match.message)
                .expect("its table has made the message");
            lang.text(known.key).to_owned()
        }
        LogMessage::VoterDemoted(store) | LogMessage::ReachableVoterDemoted(store) => {
            text!(lang, "log-voter-demoted", store)
        }
        LogMessage::ErrorNamesStore(store) => text!(lang, "log-error-names-store", store),
        LogMessage::UnexplainedError | LogMessage::EpochBehind(_) => text!(lang, "log-unexplained"),
        LogMessage::NoSpaceLeft => text!(lang, "log-no-space"),
        LogMessage::Panic | LogMessage::Fatal => text!(lang, "log-panic"),
        LogMessage::OperatorTimeout(region) => text!(lang, "log-operator-timeout", region),
        LogMessage::TombstoneKept(store) => text!(lang, "log-tombstone-kept", store),
        LogMessage::TiflashNotReady(table) => {
            text!(lang, "log-tiflash-not-ready", table = snapshot.table_label(table, lang))
        }
    };
    text!(lang, "evidence-log", file = log_match.file, count = log_match.count, message)
}
