//! The lines of the files that a finding rests on, in words.

use text::{Lang, list, roughly, text};

use crate::words::issue_words;
use sim::StoreId;
use sim::disk::GIB;
use sim::health::log::{Message, Sighting};
use sim::health::{Code, HealthIssue, Observation};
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

pub(super) fn of(context: Context<'_>, found: &Observation) -> Vec<String> {
    let Context { input, lang, .. } = context;
    let states = || found.stores.iter().filter_map(|store| state(context, *store));
    let mut lines: Vec<String> = match found.code {
        Code::RecoveryHangs | Code::RecoveryRunning | Code::RecoveryFailed => {
            let stage = Progress::of(input).map(|shown| shown.stage_text(lang));
            stage.into_iter().chain(some(states(), MOST_LISTED, lang)).collect()
        }
        Code::DiskFull | Code::LowSpace | Code::WritesRefused => some(
            found.stores.iter().filter_map(|store| space(input, *store, lang)),
            MOST_LISTED,
            lang,
        ),
        Code::DeadLearner | Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer => {
            let stores = some(states(), EXAMPLES, lang);
            [some(peers(context, found), EXAMPLES, lang), stores].concat()
        }
        Code::StoreSlow => {
            some(found.stores.iter().filter_map(|it| slowness(input, *it, lang)), MOST_LISTED, lang)
        }
        Code::FewReplicas => {
            let voters =
                found.voters.map(|(count, wanted)| text!(lang, "evidence-voters", count, wanted));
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
            let unstarted = input.unstarted_pd_members.iter();
            let unstarted = unstarted.map(|id| text!(lang, "evidence-member-unstarted", id));
            members::silent(input).into_iter().map(line).chain(unstarted).collect()
        }
        Code::PdLeaderNew => new_leader(input, lang),
        Code::MixedReleases => vec![releases(input, lang)],
        Code::StoreRestarted => {
            some(found.stores.iter().filter_map(|it| start(input, *it, lang)), MOST_LISTED, lang)
        }
        Code::RecoveryDamage => {
            let details = input.recovery.last().into_iter().flat_map(|stage| &stage.details);
            some(details.cloned(), EXAMPLES, lang)
        }
        Code::StoreDown | Code::StoreOffline => {
            let is_meant = |(_, state): &(&String, &StoreStatus)| {
                (**state == StoreStatus::Offline) == (found.code == Code::StoreOffline)
            };
            let nodes = input.nodes.iter().filter(is_meant);
            let nodes =
                nodes.map(|(node, state)| text!(lang, "evidence-node", node, state = state.name()));
            some(states().chain(nodes), MOST_LISTED, lang)
        }
        Code::IsolationIgnored => {
            let value = input.config.isolation_level.clone().unwrap_or_default();
            vec![text!(lang, "evidence-setting", name = "isolation-level", value)]
        }
        Code::UnevenStores => {
            some(found.stores.iter().filter_map(|it| replicas(input, *it, lang)), MOST_LISTED, lang)
        }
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
    if matches!(found.code, Code::DeadLearner | Code::TiflashMissing) {
        lines.extend(some(tables(input, found, lang), MOST_LISTED, lang));
    }
    let sightings = found.sightings.iter().map(|at| logged(input, &input.sightings[*at], lang));
    lines.extend(some(sightings, MOST_LISTED, lang));
    lines
}

/// The first lines, and how many more there are.
fn some(mut lines: impl Iterator<Item = String>, most: usize, lang: Lang) -> Vec<String> {
    let mut first: Vec<String> = lines.by_ref().take(most).collect();
    let more = lines.count();
    if more > 0 {
        first.push(text!(lang, "evidence-more", more));
    }
    first
}

fn state(context: Context<'_>, id: StoreId) -> Option<String> {
    let Context { input, facts, lang, .. } = context;
    let Some(known) = facts.stores.get(&id) else {
        return match (facts.knows_stores, facts.knows_tombstones) {
            (false, _) => None,
            (true, true) => Some(text!(lang, "evidence-store-erased", id)),
            (true, false) => Some(text!(lang, "evidence-store-removed", id)),
        };
    };
    let (store, state) = (input.described(id, lang), known.status()?.name());
    Some(match known.silent_ms.filter(|_| known.is_silent()) {
        Some(ms) => text!(lang, "evidence-store-silent", store, state, time = roughly(ms)),
        None => text!(lang, "evidence-store", store, state),
    })
}

fn new_leader(input: &Snapshot, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    for problem in &input.problems {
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
pub(crate) fn releases(input: &Snapshot, lang: Lang) -> String {
    let stores = input.stores.values().filter(|it| it.status != Some(StoreStatus::Tombstone));
    let known = stores.filter(|store| !store.version.is_empty());
    let all = SortedSet::from_iter(known.map(|store| (store.meta.engine, &store.version)));
    let name = |(engine, version): (Engine, _)| format!("{} {version}", engine.name());
    list(lang, &Vec::from_iter(all.into_iter().map(name)))
}

fn start(input: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let time = roughly(input.now_ms?.saturating_sub(input.stores.get(&id)?.started_ms?));
    Some(text!(lang, "evidence-started", store = input.described(id, lang), time))
}

fn space(input: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let disk = input.stores.get(&id)?.space?;
    let (available, capacity) = (disk.available_mib / GIB, disk.capacity_mib / GIB);
    let (store, own) = (input.described(id, lang), disk.used_mib / GIB);
    let other = (disk.capacity_mib - disk.available_mib).saturating_sub(disk.used_mib) / GIB;
    Some(text!(lang, "evidence-space", store, available, capacity, own, other))
}

fn replicas(input: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let count = input.stores.get(&id)?.region_count?;
    Some(text!(lang, "evidence-replicas", store = input.described(id, lang), count))
}

fn slowness(input: &Snapshot, id: StoreId, lang: Lang) -> Option<String> {
    let score = input.stores.get(&id)?.slow_score?;
    Some(text!(lang, "evidence-slow", store = input.described(id, lang), score))
}

/// The first down and pending peers. A million of them would take long to put into words.
fn peers<'a>(context: Context<'a>, found: &'a Observation) -> impl Iterator<Item = String> + 'a {
    let members = context
        .regions(found)
        .flat_map(|it| it.region.peers.iter().map(|peer| (it.region.id, *peer)));
    let issues = members.filter(|(_, peer)| found.stores.contains(&peer.store)).filter_map(
        move |(region, peer)| {
            let marks = context.facts.peer(peer.id);
            let down = marks.down_s.map(|seconds| HealthIssue::PeerDown { region, peer, seconds });
            down.or(marks.is_pending.then_some(HealthIssue::PeerPending { region, peer }))
        },
    );
    issues.take(EXAMPLES).map(move |issue| issue_words(&issue, context.lang))
}

fn tables<'a>(
    input: &'a Snapshot,
    found: &'a Observation,
    lang: Lang,
) -> impl Iterator<Item = String> + 'a {
    found.tables.iter().filter_map(move |id| {
        let (count, shown) = (input.tiflash_replicas.get(id)?, input.tiflash_progress.get(id)?);
        let (table, available) = (input.name_of_table(*id, lang), u8::from(shown.is_available));
        let progress = shown.progress_bp as f64 / PROGRESS_FULL as f64;
        Some(text!(lang, "evidence-table", table, count, available, progress))
    })
}

fn logged(input: &Snapshot, sighting: &Sighting, lang: Lang) -> String {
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
            text!(lang, "log-tiflash-not-ready", table = input.name_of_table(table, lang))
        }
    };
    text!(lang, "evidence-log", file = sighting.file, count = sighting.count, message)
}
