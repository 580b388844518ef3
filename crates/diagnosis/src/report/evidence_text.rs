//! Words the evidence of findings as sentences. A quoted log line is never changed.

use cluster_snapshot::errors::KnownError;
use cluster_snapshot::{LastError, Snapshot};
use sim::health::log::{FrequentError, LogMatch, LogMessage};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::tidb::PROGRESS_FULL;
use text::{Lang, rough_duration, short_list, text};

use crate::facts::contradictions::SettingDisagreement;
use crate::facts::crash_loops::shows_damaged_pd;
use crate::findings::evidence::{
    DiskFigures, Evidence, FindingEvidence, MAX_LISTED, StoreEvidence, StoreFact,
};
use crate::words::{Wording, issue_text};

impl FindingEvidence {
    /// All of the evidence, in a sentence for each piece.
    pub fn texts(&self, wording: Wording<'_>) -> Vec<String> {
        let mut texts: Vec<_> = self.general.iter().map(|piece| piece.text(wording)).collect();
        texts.extend(self.of_stores.iter().take(MAX_LISTED).map(|store| store.text(wording)));
        if let more @ 1.. = self.of_stores.len().saturating_sub(MAX_LISTED) {
            texts.push(Evidence::More(more).text(wording));
        }
        texts.extend(self.of_logs.iter().map(|piece| piece.text(wording)));
        texts
    }
}

impl StoreEvidence {
    pub(super) fn text(self, wording: Wording<'_>) -> String {
        let lang = wording.lang;
        let StoreEvidence { id, fact } = self;
        let store = wording.stores(&[id]);
        match fact {
            StoreFact::State { status, silent_ms, full_disk } => {
                let state = status.name();
                let summary = match silent_ms.map(rough_duration) {
                    Some(time) => text!(lang, "evidence-store-silent", store, state, time),
                    None => text!(lang, "evidence-store", store, state),
                };
                let Some(disk) = full_disk else { return summary };
                let DiskFigures { available_gib: available, capacity_gib: capacity, .. } = disk;
                text!(lang, "evidence-was-full", summary, available, capacity)
            }
            StoreFact::Erased => text!(lang, "evidence-store-erased", id),
            StoreFact::Unlisted => text!(lang, "evidence-store-removed", id),
            StoreFact::Disk(disk) => {
                let DiskFigures { available_gib: available, capacity_gib: capacity, .. } = disk;
                let DiskFigures { own_data_gib: own, other_files_gib: other, .. } = disk;
                text!(lang, "evidence-space", store, available, capacity, own, other)
            }
            StoreFact::SlowScore(score) => text!(lang, "evidence-slow", store, score),
            StoreFact::Uptime { ms } => {
                text!(lang, "evidence-started", store, time = rough_duration(ms))
            }
            StoreFact::Replicas(count) => text!(lang, "evidence-replicas", store, count),
            StoreFact::NoLeaders => text!(lang, "evidence-no-leaders", store),
        }
    }
}

impl Evidence {
    pub(super) fn text(&self, wording: Wording<'_>) -> String {
        let Wording { snapshot, lang, .. } = wording;
        let log_name = |index: usize| wording.log(&snapshot.log_matches[index].file);
        match self {
            Self::More(more) => text!(lang, "evidence-more", more),
            Self::RecoveryStage(progress) => progress.stage_text(lang),
            Self::RecoveryDetail(line) => line.clone(),
            Self::RecoveryFinished { ms_ago } => {
                text!(lang, "evidence-recovery-finished", time = rough_duration(*ms_ago))
            }
            Self::KeyGap { start, end } => text!(lang, "evidence-gap", start, end),
            Self::Peer(issue) => issue_text(issue, lang.into()),
            Self::Voters { count, wanted } => text!(lang, "evidence-voters", count, wanted),
            Self::TiflashProgress(id) => {
                let table = snapshot.table_label(*id, lang);
                let count = snapshot.tiflash_replicas[id];
                let row = snapshot.tiflash_progress[id];
                let available = u8::from(row.is_available);
                let progress = row.progress_bp as f64 / PROGRESS_FULL as f64;
                text!(lang, "evidence-table", table, count, available, progress)
            }
            Self::NoRegions => text!(lang, "evidence-no-regions"),
            Self::UnheardRegions(count) => text!(lang, "evidence-unheard-regions", count),
            Self::UnheardStores(stores) if stores.len() == 1 => {
                text!(lang, "evidence-unheard-store", store = short_list(lang, stores))
            }
            Self::UnheardStores(stores) => {
                text!(lang, "evidence-unheard-stores", stores = short_list(lang, stores))
            }
            Self::SharedAddress { address, stores } => {
                text!(
                    lang,
                    "evidence-shared-store-address",
                    address,
                    stores = wording.stores(stores)
                )
            }
            Self::Releases => running_releases(snapshot, lang),
            Self::Setting { name, value } => text!(lang, "evidence-setting", name, value),
            Self::SettingDisagrees(SettingDisagreement::ReplicaCount { setting, rule }) => {
                text!(lang, "evidence-other-count", setting, rule)
            }
            Self::SettingDisagrees(SettingDisagreement::LocationLabels { setting, rule }) => {
                text!(
                    lang,
                    "evidence-other-labels",
                    setting = setting.join(","),
                    rule = rule.join(",")
                )
            }
            Self::LeftoverRule(table) => text!(lang, "evidence-leftover-rule", table),
            Self::EvictLeaderScheduler => text!(lang, "evidence-scheduler"),
            Self::MissingScheduler(name) => text!(lang, "evidence-no-scheduler", name),
            Self::PausedSchedulers(names) => {
                text!(lang, "evidence-paused", names = short_list(lang, names))
            }
            Self::DownMember(member) => text!(lang, "evidence-member-down", member),
            Self::NoMemberUp(members) => {
                text!(lang, "evidence-no-member-up", members = short_list(lang, members))
            }
            Self::UnstartedMember(id) => text!(lang, "evidence-member-unstarted", id),
            Self::SharedMemberAddress { address, ids } => {
                text!(lang, "evidence-shared-address", ids = short_list(lang, ids), address)
            }
            Self::NodeState { id, status } => {
                text!(lang, "evidence-node", node = id, state = status.name())
            }
            Self::DownNode { id, role, status: Some(status) } => {
                text!(lang, "evidence-node-down", role, id, state = status.name())
            }
            Self::DownNode { id, role, status: None } => {
                text!(lang, "evidence-node-without-state", role, id)
            }
            Self::GivenUpNodes(nodes) => {
                text!(lang, "evidence-still-deployed", nodes = short_list(lang, nodes))
            }
            Self::NodesToPrune(nodes) => {
                text!(lang, "evidence-to-prune", nodes = short_list(lang, nodes))
            }
            Self::Log { index, is_store_unneeded } => {
                describe_log_match(&snapshot.log_matches[*index], *is_store_unneeded, wording)
            }
            Self::LastError(LastError { file, quote, .. }) => {
                text!(lang, "evidence-last-error", file = wording.log(file), quote)
            }
            Self::ErrorCounts { indices } => {
                let describe = |&index: &usize| {
                    let count = snapshot.log_matches[index].count;
                    text!(lang, "evidence-errors-in", count, file = log_name(index))
                };
                lang.list(&indices.iter().map(describe).collect::<Vec<_>>())
            }
            Self::FrequentError { index, error: FrequentError { count, quote, .. } } => {
                text!(lang, "evidence-log", file = log_name(*index), count, message = quote)
            }
        }
    }
}

/// Each release that stores run, with its engine: `TiKV 8.5.2, TiFlash 8.5.2`.
pub(super) fn running_releases(snapshot: &Snapshot, lang: Lang) -> String {
    let stores =
        snapshot.stores.values().filter(|store| store.status != Some(StoreStatus::Tombstone));
    let known = stores.filter(|store| !store.version.is_empty());
    let all: SortedSet<_> = known.map(|store| (store.meta.engine, &store.version)).collect();
    let name = |(engine, version): (Engine, _)| format!("{} {version}", engine.name());
    short_list(lang, &all.into_iter().map(name).collect::<Vec<_>>())
}

/// Says which message a log contains and how often, and quotes its line.
fn describe_log_match(
    log_match: &LogMatch,
    is_store_unneeded: bool,
    wording: Wording<'_>,
) -> String {
    use LogMessage::{AddressHeld, DuplicateAddress, RefusedAsTombstone};
    let Wording { snapshot, lang, is_brief } = wording;
    let details = short_list(lang, &log_match.details);
    let is_up =
        |id| snapshot.stores.get(&id).is_some_and(|store| store.status == Some(StoreStatus::Up));
    let message = match log_match.message {
        LogMessage::StoreNotFound(store) => text!(lang, "log-store-not-found", store),
        LogMessage::TidbStoreNotFound(store) => text!(lang, "log-tidb-store-not-found", store),
        LogMessage::StoreTombstone(store) if is_up(store) => {
            text!(lang, "log-up-store-tombstone", store)
        }
        LogMessage::StoreTombstone(store) => text!(lang, "log-store-tombstone", store),
        LogMessage::ResolveFailed(store) => text!(lang, "log-resolve-failed", store),
        LogMessage::ConnectFailed(store) => text!(lang, "log-connect-failed", store),
        LogMessage::DestroyedPeer(region) => text!(lang, "log-destroyed-peer", region),
        LogMessage::SnapshotCanceled(region) => text!(lang, "log-snapshot-canceled", region),
        LogMessage::DiskFull => text!(lang, "log-disk-full"),
        // Nothing needs the store's data any more, and a cure may delete it.
        LogMessage::RefusedAsTombstone if is_store_unneeded => {
            text!(lang, "log-refused-and-unneeded")
        }
        LogMessage::RefusedAsTombstone => text!(lang, "log-refused-as-tombstone"),
        LogMessage::DuplicateAddress => text!(lang, "log-duplicate-address"),
        LogMessage::AddressHeld(store) => text!(lang, "log-address-held", store),
        LogMessage::RefusedForLabels => text!(lang, "log-refused-for-labels"),
        LogMessage::RefusedForRelease => text!(lang, "log-refused-for-release"),
        LogMessage::RefusedWithoutRules => text!(lang, "log-refused-without-rules"),
        LogMessage::HeartbeatRefused(store) => text!(lang, "log-heartbeat-refused", store),
        LogMessage::HeartbeatFailed(store) => text!(lang, "log-heartbeat-failed", store),
        LogMessage::TombstoneStopped(_) => text!(lang, "log-tombstone-stopped"),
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
        LogMessage::RemovedOffline(store) | LogMessage::OfflineRemovalTried(store) => {
            text!(lang, "log-removed-offline", store)
        }
        LogMessage::HidesRecoveredRegion(region) => text!(lang, "log-hides-recovered", region),
        LogMessage::ErrorNamesStore(store) => text!(lang, "log-error-names-store", store),
        LogMessage::UnexplainedError | LogMessage::EpochBehind(_) => text!(lang, "log-unexplained"),
        LogMessage::NoSpaceLeft => text!(lang, "log-no-space"),
        LogMessage::Fatal if shows_damaged_pd(log_match) => text!(lang, "log-damaged-pd"),
        LogMessage::Panic | LogMessage::Fatal => text!(lang, "log-panic"),
        LogMessage::OperatorTimeout(region) => text!(lang, "log-operator-timeout", region),
        LogMessage::TombstoneKept(store) => text!(lang, "log-tombstone-kept", store),
        LogMessage::EvictedAsSlow(store) => text!(lang, "log-evicted-as-slow", store),
        LogMessage::SlowNetwork(store) => text!(lang, "log-slow-network", store),
        LogMessage::StaysOffline(store) => text!(lang, "log-stays-offline", store),
        LogMessage::TiflashNotReady(table) => {
            text!(lang, "log-tiflash-not-ready", table = snapshot.table_label(table, lang))
        }
    };
    let file = wording.log(&log_match.file);
    let summary = text!(lang, "evidence-log", file, count = log_match.count, message);

    // A quote takes several lines, and of these messages it repeats what their words say.
    let is_repetition =
        matches!(log_match.message, AddressHeld(_) | DuplicateAddress | RefusedAsTombstone);
    match &log_match.quote {
        Some(quote) if !(is_brief && is_repetition) => {
            text!(lang, "evidence-quote", summary, quote)
        }
        Some(_) | None => summary,
    }
}
