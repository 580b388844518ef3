//! The findings of the diagnosis, and the obstacles to a recovery, in words.

use sim::diagnosis::Code;
use sim::diagnosis::recovery::Obstacle;
use text::{Lang, text};

/// How many IDs or names a sentence lists at most.
const LISTED: usize = 10;

/// A kind of finding, as a clause without a full stop.
pub fn name(code: Code, lang: Lang) -> &'static str {
    lang.text(keys(code).0)
}

/// What a kind of finding means for the cluster, in a sentence or two.
pub fn meaning(code: Code, lang: Lang) -> &'static str {
    lang.text(keys(code).1)
}

fn keys(code: Code) -> (&'static str, &'static str) {
    match code {
        Code::RecoveryHangs => ("code-recovery-hangs", "means-recovery-hangs"),
        Code::RecoveryRunning => ("code-recovery-running", "means-recovery-running"),
        Code::NoMajority => ("code-no-majority", "means-no-majority"),
        Code::WritesRefused => ("code-writes-refused", "means-writes-refused"),
        Code::NoLeader => ("code-no-leader", "means-no-leader"),
        Code::RowsWithoutRegion => ("code-rows-without-region", "means-rows-without-region"),
        Code::RegionRefused => ("code-region-refused", "means-region-refused"),
        Code::RecoveryFailed => ("code-recovery-failed", "means-recovery-failed"),
        Code::PdUnavailable => ("code-pd-unavailable", "means-pd-unavailable"),
        Code::StoreUnregistered => ("code-store-unregistered", "means-store-unregistered"),
        Code::DeadLearner => ("code-dead-learner", "means-dead-learner"),
        Code::TiflashMissing => ("code-tiflash-replica-missing", "means-tiflash-replica-missing"),
        Code::RegionUnreported => ("code-region-unreported", "means-region-unreported"),
        Code::DiskFull => ("code-disk-full", "means-disk-full"),
        Code::LowSpace => ("code-low-space", "means-low-space"),
        Code::FewReplicas => ("code-few-replicas", "means-few-replicas"),
        Code::StoreDown => ("code-store-down", "means-store-down"),
        Code::DeadPeer => ("code-dead-peer", "means-dead-peer"),
        Code::DownPeer => ("code-down-peer", "means-down-peer"),
        Code::SnapshotCanceled => ("code-snapshot-canceled", "means-snapshot-canceled"),
        Code::PendingPeer => ("code-pending-peer", "means-pending-peer"),
        Code::OfflineAtRisk => ("code-offline-at-risk", "means-offline-at-risk"),
        Code::StoreOffline => ("code-store-offline", "means-store-offline"),
        Code::StoreSlow => ("code-store-slow", "means-store-slow"),
        Code::RuleUnmet => ("code-rule-unmet", "means-rule-unmet"),
        Code::NetworkFault => ("code-network-fault", "means-network-fault"),
        Code::StoreBlacklisted => ("code-store-blacklisted", "means-store-blacklisted"),
        Code::AddressLookup => ("code-address-lookup-fails", "means-address-lookup-fails"),
        Code::StartRefused => ("code-start-refused", "means-start-refused"),
        Code::StorePanic => ("code-store-panic", "means-store-panic"),
        Code::SchedulingHalted => ("code-scheduling-halted", "means-scheduling-halted"),
        Code::LimitZero => ("code-schedule-limit-zero", "means-schedule-limit-zero"),
        Code::EvictLeader => ("code-evict-leader", "means-evict-leader"),
        Code::OperatorRunning => ("code-operator-running", "means-operator-running"),
        Code::OperatorTimeout => ("code-operator-timeout", "means-operator-timeout"),
        Code::TombstoneKept => ("code-tombstone-kept", "means-tombstone-kept"),
        Code::PastErrors => ("code-past-errors", "means-past-errors"),
    }
}

/// Why no unsafe recovery is advised.
pub fn obstacle(obstacle: &Obstacle, lang: Lang) -> String {
    match obstacle {
        Obstacle::StoresInDoubt => text!(lang, "warn-stores-in-doubt"),
        Obstacle::OfflineInDoubt { stores, lost } => {
            text!(lang, "warn-offline-in-doubt", stores = list(lang, stores), lost)
        }
        Obstacle::NoTikvStore => text!(lang, "warn-no-tikv-store"),
        Obstacle::MetadataLost => text!(lang, "warn-metadata-lost"),
        Obstacle::NoRecovery => text!(lang, "warn-no-recovery"),
        Obstacle::OnlyWitnesses(regions) => {
            text!(lang, "warn-only-witnesses", regions = list(lang, regions))
        }
        Obstacle::StillUp(stores) => text!(lang, "warn-still-up", stores = list(lang, stores)),
        Obstacle::OfflineNamed(stores) => {
            text!(lang, "warn-offline-named", stores = list(lang, stores))
        }
        Obstacle::UnlistedLeaders(stores) => {
            text!(lang, "warn-unlisted-leaders", stores = list(lang, stores))
        }
    }
}

/// The first items of a list, and how many more there are.
pub fn list(lang: Lang, items: &[impl ToString]) -> String {
    let first: Vec<String> = items.iter().take(LISTED).map(ToString::to_string).collect();
    let first = first.join(", ");
    match items.len().checked_sub(LISTED) {
        None | Some(0) => first,
        Some(more) => text!(lang, "plan-and-more", first, more),
    }
}
