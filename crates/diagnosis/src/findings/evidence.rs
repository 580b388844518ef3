//! The *evidence* for a finding: sentences that say what the cluster's files show about it.

use text::{Lang, list, roughly, text};

use crate::words::issue_words;
use sim::StoreId;
use sim::disk::GIB;
use sim::health::log::{Message, Sighting};
use sim::health::{Code, HealthIssue, Observation};
use sim::region::Peer;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::tidb::PROGRESS_FULL;

use super::{Context, members, settings};
use crate::Progress;
use cluster_files::errors::Known;
use cluster_files::{Problem, Snapshot};

/// How many lines of one kind are given.
const EXAMPLES: usize = 3;
/// How many stores or tables get a line each.
const MOST_LISTED: usize = 10;

/// The evidence for an observation of the health rules: the state of its stores, peers or settings,
/// then the matching log lines.
pub(super) fn of(context: Context<'_>, observation: &Observation) -> Vec<String> {
    let Context { snapshot, lang, .. } = context;
    let states = || observation.stores.iter().filter_map(|store| state(context, *store));
    let per_store = |describe: fn(&Snapshot, StoreId, Lang) -> Option<String>| {
        let lines = observation.stores.iter().filter_map(|store| describe(snapshot, *store, lang));
        some(lines, MOST_LISTED, lang)
    };

    let mut lines: Vec<String> = match observation.code {
        Code::RecoveryHangs | Code::RecoveryRunning | Code::RecoveryFailed => {
            let stage = Progress::of(snapshot).map(|progress| progress.stage_text(lang));
            stage.into_iter().chain(some(states(), MOST_LISTED, lang)).collect()
        }
        Code::DiskFull | Code::LowSpace | Code::WritesRefused => per_store(space),
        Code::DeadLearner | Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer => {
            let stores = some(states(), EXAMPLES, lang);
            [some(peers(context, observation), EXAMPLES, lang), stores].concat()
        }
        Code::StoreSlow => per_store(slowness),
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
            .map(|(name, _)| text!(lang, "evidence-setting", name, value = 0))
            .collect(),
        Code::PdNoMajority | Code::PdMemberDown => {
            let line = |member| text!(lang, "evidence-member-down", member);
            let unstarted = snapshot.unstarted_pd_members.iter();
            let unstarted = unstarted.map(|id| text!(lang, "evidence-member-unstarted", id));
            members::silent(snapshot).into_iter().map(line).chain(unstarted).collect()
        }
        Code::PdLeaderNew => new_leader(snapshot, lang),
        Code::MixedReleases => vec![releases(snapshot, lang)],
        Code::StoreRestarted => per_store(start),
        Code::RecoveryDamage => {
            let details = snapshot.recovery.last().into_iter().flat_map(|stage| &stage.details);
            some(details.cloned(), EXAMPLES, lang)
        }
        Code::StoreDown | Code::StoreOffline => {
            let matches_code = |(_, state): &(&String, &StoreStatus)| {
                (**state == StoreStatus::Offline) == (observation.code == Code::StoreOffline)
            };
            let nodes = snapshot.nodes.iter().filter(matches_code);
            let nodes =
                nodes.map(|(node, state)| text!(lang, "evidence-node", node, state = state.name()));
            some(states().chain(nodes), MOST_LISTED, lang)
        }
        Code::IsolationIgnored => {
            let value = snapshot.config.isolation_level.clone().unwrap_or_default();
            vec![text!(lang, "evidence-setting", name = "isolation-level", value)]
        }
        Code::UnevenStores => per_store(replicas),
        Code::EvictLeader => vec![text!(lang, "evidence-scheduler")],
        Code::NoMajority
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
        | Code::AddressLookup => some(states(), MOST_LISTED, lang),
        Code::RowsWithoutRegion
        | Code::PdUnavailable
        | Code::TiflashMissing
        | Code::RegionUnreported
        | Code::RuleUnmet
        | Code::StorePanic
        | Code::PdNotBootstrapped
        | Code::TiflashBehind
        | Code::ToolError
        | Code::OutOfScope
        | Code::OperatorRunning
        | Code::OperatorTimeout
        | Code::TombstoneKept
        | Code::PastErrors => Vec::new(),
    };

    if matches!(observation.code, Code::DeadLearner | Code::TiflashMissing) {
        lines.extend(some(tables(snapshot, observation, lang), MOST_LISTED, lang));
    }
    let log_lines = observation
        .sightings
        .iter()
        .map(|index| logged(snapshot, &snapshot.sightings[*index], lang));
    lines.extend(some(log_lines, MOST_LISTED, lang));
    lines
}

/// The first `limit` lines, followed by one that says how many more there are.
fn some(mut lines: impl Iterator<Item = String>, limit: usize, lang: Lang) -> Vec<String> {
    let mut first: Vec<String> = lines.by_ref().take(limit).collect();
    let more = lines.count();
    if more > 0 {
        first.push(text!(lang, "evidence-more", more));
    }
    first
}

/// Describes a store's status in PD, and for how long it has been silent; `None` if the files do
/// not tell.
fn state(context: Context<'_>, id: StoreId) -> Option<String> {
    let Context { snapshot, facts, lang, .. } = context;
    let Some(store_facts) = facts.stores.get(&id) else {
        // PD does not list the store. Unless Tombstones were listed too, it may be one.
        return match (facts.knows_stores, facts.knows_tombstones) {
            (false, _) => None,
            (true, true) => Some(text!(lang, "evidence-store-erased", id)),
            (true, false) => Some(text!(lang, "evidence-store-removed", id)),
        };
    };

    let store = snapshot.described(id, lang);
    let state = store_facts.status()?.name();
    Some(match store_facts.silent_ms {
        Some(ms) if store_facts.is_silent() => {
            text!(lang, "evidence-store-silent", store, state, time = roughly(ms))
        }
        Some(_) | None => text!(lang, "evidence-store", store, state),
    })
}

/// Names the stores and counts the Regions that have not yet reported to PD's new leader.
fn new_leader(snapshot: &Snapshot, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    for problem in &snapshot.problems {
        let Problem::NewLeader { stores, regions } = problem else { continue };
        if !stores.is_empty() {
            lines.push(text!(lang, "evidence-unheard-stores", stores = list(lang, stores)));
        }
        if *regions > 0 {
            lines.push(text!(lang, "evidence-unheard-regions", count = regions));
        }
    }
    lines
}

/// Each release that stores run, with its engine: `TiKV 8.5.2, TiFlash 8.5.2`.
pub(crate) fn releases(snapshot: &Snapshot, lang: Lang) -> String {
    let stores =
        snapshot.stores.values().filter(|store| store.status != Some(StoreStatus::Tombstone));
    let known = stores.filter(|store| !store.version.is_empty());
    let all = SortedSet::from_iter(known.map(|store| (store.meta.engine, &store.version)));
    let name = |(engine, version): (Engine, _)| format!("{} {version}", engine.name());
    list(lang, &Vec::from_iter(all.into_iter().map(name)))
}

fn start(snapshot: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let time = roughly(snapshot.now_ms?.saturating_sub(snapshot.stores.get(&id)?.started_ms?));
    Some(text!(lang, "evidence-started", store = snapshot.described(id, lang), time))
}

/// Describes a store's disk in GiB: its free space, and how much the store's own data and other
/// files take.
fn space(snapshot: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let disk = snapshot.stores.get(&id)?.space?;
    let store = snapshot.described(id, lang);
    let available = disk.available_mib / GIB;
    let capacity = disk.capacity_mib / GIB;
    let own = disk.used_mib / GIB;
    let other = (disk.capacity_mib - disk.available_mib).saturating_sub(disk.used_mib) / GIB;
    Some(text!(lang, "evidence-space", store, available, capacity, own, other))
}

fn replicas(snapshot: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let count = snapshot.stores.get(&id)?.region_count?;
    Some(text!(lang, "evidence-replicas", store = snapshot.described(id, lang), count))
}

fn slowness(snapshot: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let score = snapshot.stores.get(&id)?.slow_score?;
    Some(text!(lang, "evidence-slow", store = snapshot.described(id, lang), score))
}

/// Describes the first few down or pending peers on the observation's stores. There may be a
/// million, so the rest is not looked at.
fn peers<'a>(
    context: Context<'a>,
    observation: &'a Observation,
) -> impl Iterator<Item = String> + 'a {
    let issue = move |region, peer: Peer| {
        let facts = context.facts.peer(peer.id);
        if let Some(seconds) = facts.down_s {
            return Some(HealthIssue::PeerDown { region, peer, seconds });
        }
        facts.is_pending.then_some(HealthIssue::PeerPending { region, peer })
    };
    context
        .regions(observation)
        .flat_map(|facts| facts.region.peers.iter().map(|peer| (facts.region.id, *peer)))
        .filter(|(_, peer)| observation.stores.contains(&peer.store))
        .filter_map(move |(region, peer)| issue(region, peer))
        .take(EXAMPLES)
        .map(move |issue| issue_words(&issue, context.lang))
}

/// Quotes the rows of `information_schema.tiflash_replica` for the observation's tables.
fn tables<'a>(
    snapshot: &'a Snapshot,
    observation: &'a Observation,
    lang: Lang,
) -> impl Iterator<Item = String> + 'a {
    observation.tables.iter().filter_map(move |id| {
        let count = snapshot.tiflash_replicas.get(id)?;
        let row = snapshot.tiflash_progress.get(id)?;
        let table = snapshot.name_of_table(*id, lang);
        let available = u8::from(row.is_available);
        let progress = row.progress_bp as f64 / PROGRESS_FULL as f64;
        Some(text!(lang, "evidence-table", table, count, available, progress))
    })
}

/// Says which message a log file contains, and how often.
fn logged(snapshot: &Snapshot, sighting: &Sighting, lang: Lang) -> String {
    let details = list(lang, &sighting.details);
    let message = match sighting.message {
        Message::StoreNotFound(store) => text!(lang, "log-store-not-found", store),
        Message::StoreTombstone(store) => text!(lang, "log-store-tombstone", store),
        Message::ResolveFailed(store) => text!(lang, "log-resolve-failed", store),
        Message::ConnectFailed(store) => text!(lang, "log-connect-failed", store),
        Message::DestroyedPeer(region) => text!(lang, "log-destroyed-peer", region),
        Message::SnapshotCanceled(region) => text!(lang, "log-snapshot-canceled", region),
        Message::DiskFull => text!(lang, "log-disk-full"),
        Message::RefusedAsTombstone => text!(lang, "log-refused-as-tombstone"),
        Message::DuplicateAddress => text!(lang, "log-duplicate-address"),
        Message::AddressHeld(store) => text!(lang, "log-address-held", store),
        Message::RefusedForLabels => text!(lang, "log-refused-for-labels"),
        Message::RefusedForRelease => text!(lang, "log-refused-for-release"),
        Message::RefusedWithoutRules => text!(lang, "log-refused-without-rules"),
        Message::HeartbeatRefused(store) => text!(lang, "log-heartbeat-refused", store),
        Message::WriteRefused(store) => text!(lang, "log-write-refused", store),
        Message::ClusterIdMismatch => text!(lang, "log-cluster-id"),
        Message::PdUnreachable => text!(lang, "log-pd-unreachable"),
        Message::PdConnectFailed => text!(lang, "log-pd-connect-failed", addresses = details),
        Message::Starting => text!(lang, "log-starting"),
        Message::DamagedFile if details.is_empty() => text!(lang, "log-damaged-data"),
        Message::DamagedFile => text!(lang, "log-damaged-file", files = details),
        Message::TiflashBehind => text!(lang, "log-tiflash-behind"),
        Message::NotBootstrapped | Message::CommonError(_) | Message::OutOfScope(_) => {
            let known = Known::of(sighting.message).expect("its table has made the message");
            lang.text(known.key).to_owned()
        }
        Message::Panic => text!(lang, "log-panic"),
        Message::OperatorTimeout(region) => text!(lang, "log-operator-timeout", region),
        Message::TombstoneKept(store) => text!(lang, "log-tombstone-kept", store),
        Message::TiflashNotReady(table) => {
            text!(lang, "log-tiflash-not-ready", table = snapshot.name_of_table(table, lang))
        }
    };
    text!(lang, "evidence-log", file = sighting.file, count = sighting.count, message)
}
