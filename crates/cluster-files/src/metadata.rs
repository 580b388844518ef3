//! The metadata lines of a masked file, `{"regionscope":…}`, for facts that no tool of TiKV prints.
//! The names of the variants and fields, also those of [`Problem`], are part of the stored format.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::planned_nodes::PlannedNodes;
use serde::{Deserialize, Serialize};
use sim::tiup::TiupRole;
use sim::{RegionId, StoreId, TableId};

use crate::errors::{KnownError, separate_store_zero};
use crate::read::ParsedSettings;
use crate::topology::{DisplayScope, Topology};
use crate::{LogMatch, LogMessage, PartialList, Problem};

/// The version of the masked files that are written. Version 1 had no metadata lines.
pub(crate) const FORMAT_VERSION: u64 = 16;

/// The first version with metadata lines. Later ones only add problems, messages and fields.
pub(crate) const FIRST_VERSIONED_FORMAT: u64 = 2;

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum MetadataLine {
    /// The first line.
    Format(u64),
    /// A problem of the original files that the masked file itself does not have.
    Notice(Problem),
    /// The lines of one log that have a known message.
    Sighting(StoredLogMatch),
    /// The last line, so that a file that was cut never claims to be complete.
    End(Box<EndLine>),
}

/// The fields of the snapshot that a masked file stores in its last line.
#[derive(Serialize, Deserialize)]
pub(crate) struct EndLine {
    pub(crate) has_tombstones: bool,
    pub(crate) has_tiflash_replicas: bool,
    pub(crate) has_all_rules: bool,
    pub(crate) logs_read: u32,
    pub(crate) settings: ParsedSettings,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) pd_members: BTreeMap<String, bool>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) listed_pd_members: BTreeSet<String>,
    /// Missing before format 11.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) pd_versions: BTreeSet<String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) pd_member_ids: BTreeMap<String, u64>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) unstarted_pd_members: BTreeSet<u64>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) shared_pd_addresses: BTreeMap<String, BTreeSet<u64>>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) shows_pd_leader: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) pd_utc_offset_s: Option<i32>,
    #[serde(default)]
    pub(crate) other_logs_read: u32,
    #[serde(default)]
    pub(crate) pd_or_tidb_logs: u32,
    #[serde(default)]
    pub(crate) quiet_logs: u32,
    /// Missing before format 15.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) old_logs: Vec<String>,
    #[serde(default)]
    pub(crate) old_tikv_logs: u32,
    /// The state of each TiUP node, by its ID.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) nodes: BTreeMap<String, String>,
    #[serde(default)]
    pub(crate) topology: Topology,
    /// Missing before format 16.
    #[serde(default, skip_serializing_if = "PlannedNodes::is_empty")]
    pub(crate) planned_nodes: PlannedNodes,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) has_empty_region_list: bool,
    /// `None` before format 12.
    pub(crate) partial_lists: Option<BTreeSet<PartialList>>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) are_pd_members_assumed: bool,
}

impl EndLine {
    /// Before format 12, a file does not say which of its lists are whole. This fills in what its
    /// other facts prove.
    pub(crate) fn infer_whole_lists(&mut self) {
        if self.partial_lists.is_some() {
            return;
        }
        let partial_lists = self.partial_lists.insert(BTreeSet::new());

        // The scope is that of the widest output. Rows of several roles may be from several
        // outputs.
        let topology = &mut self.topology;
        let roles: BTreeSet<_> = topology.nodes.values().map(|node| &node.role_name).collect();
        if topology.scope == Some(DisplayScope::SomeRoles) && roles.len() == 1 {
            topology.whole_roles = roles.into_iter().cloned().collect();
        }

        // Unless `pd-ctl member` confirms them, members that all have a row may be only those rows.
        let members = &self.pd_members;
        let have_rows = members.keys().all(|id| topology.nodes.contains_key(id));
        let may_be_rows = !members.is_empty() && (have_rows || self.shows_pd_leader);
        if !may_be_rows || !self.listed_pd_members.is_empty() {
            return;
        }
        if topology.scope.is_none() || topology.is_partial_in(TiupRole::Pd) {
            partial_lists.insert(PartialList::PdMembers);
        } else {
            self.are_pd_members_assumed = true;
        }
    }
}

/// A log match whose message is stored as a name and the ID of its store, Region or table.
#[derive(Serialize, Deserialize)]
pub(crate) struct StoredLogMatch {
    message: String,
    id: u64,
    file: String,
    count: u64,
    /// Missing before format 7.
    since_ms: Option<u64>,
    last_ms: Option<u64>,
    log_end_ms: Option<u64>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    details: Vec<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_survived_restart: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    role: Option<String>,
}

/// Each message with its stored name. Those about a store, Region or table get this ID. The common
/// errors are not here: they are stored under their keys.
fn named_messages(id: u64) -> [(&'static str, LogMessage); 41] {
    [
        ("store-not-found", LogMessage::StoreNotFound(StoreId(id))),
        ("store-tombstone", LogMessage::StoreTombstone(StoreId(id))),
        ("tidb-store-not-found", LogMessage::TidbStoreNotFound(StoreId(id))),
        ("resolve-failed", LogMessage::ResolveFailed(StoreId(id))),
        ("connect-failed", LogMessage::ConnectFailed(StoreId(id))),
        ("destroyed-peer", LogMessage::DestroyedPeer(RegionId(id))),
        ("snapshot-canceled", LogMessage::SnapshotCanceled(RegionId(id))),
        ("disk-full", LogMessage::DiskFull),
        ("refused-as-tombstone", LogMessage::RefusedAsTombstone),
        ("duplicate-address", LogMessage::DuplicateAddress),
        ("address-held", LogMessage::AddressHeld(StoreId(id))),
        ("refused-for-labels", LogMessage::RefusedForLabels),
        ("refused-for-release", LogMessage::RefusedForRelease),
        ("refused-without-rules", LogMessage::RefusedWithoutRules),
        ("heartbeat-refused", LogMessage::HeartbeatRefused(StoreId(id))),
        ("heartbeat-failed", LogMessage::HeartbeatFailed(StoreId(id))),
        ("tombstone-stopped", LogMessage::TombstoneStopped(StoreId(id))),
        ("write-refused", LogMessage::WriteRefused(StoreId(id))),
        ("cluster-id-mismatch", LogMessage::ClusterIdMismatch),
        ("pd-unreachable", LogMessage::PdUnreachable),
        ("pd-connect-failed", LogMessage::PdConnectFailed),
        ("starting", LogMessage::Starting),
        ("damaged-file", LogMessage::DamagedFile),
        ("panic", LogMessage::Panic),
        ("fatal", LogMessage::Fatal),
        ("no-space-left", LogMessage::NoSpaceLeft),
        ("tiflash-behind", LogMessage::TiflashBehind),
        ("operator-timeout", LogMessage::OperatorTimeout(RegionId(id))),
        ("tombstone-kept", LogMessage::TombstoneKept(StoreId(id))),
        ("stays-offline", LogMessage::StaysOffline(StoreId(id))),
        ("evicted-as-slow", LogMessage::EvictedAsSlow(StoreId(id))),
        ("slow-network", LogMessage::SlowNetwork(StoreId(id))),
        ("tiflash-not-ready", LogMessage::TiflashNotReady(TableId(id))),
        ("voter-demoted", LogMessage::VoterDemoted(StoreId(id))),
        ("reachable-voter-demoted", LogMessage::ReachableVoterDemoted(StoreId(id))),
        ("removed-offline", LogMessage::RemovedOffline(StoreId(id))),
        ("offline-removal-tried", LogMessage::OfflineRemovalTried(StoreId(id))),
        ("hides-recovered-region", LogMessage::HidesRecoveredRegion(RegionId(id))),
        ("unexplained-error", LogMessage::UnexplainedError),
        ("error-names-store", LogMessage::ErrorNamesStore(StoreId(id))),
        ("epoch-behind", LogMessage::EpochBehind(RegionId(id))),
    ]
}

impl StoredLogMatch {
    /// Converts a log match to its stored form, in which the message is a name and a subject's ID.
    pub(crate) fn from_log_match(log_match: &LogMatch) -> StoredLogMatch {
        // A quoted line can contain anything, so it is never stored.
        let LogMatch { message, file, count, since_ms, last_ms, log_end_ms, details, .. } =
            log_match.clone();
        let id = if let LogMessage::TiflashNotReady(TableId(id)) = message {
            id
        } else if let Some(StoreId(id)) = message.store() {
            id
        } else if let Some(RegionId(id)) = message.region() {
            id
        } else {
            // The message is not about a store, Region or table.
            0
        };

        // A message without a name of its own is a common error, and is stored under its key.
        let name = match named_messages(id).into_iter().find(|(_, named)| *named == message) {
            Some((name, _)) => Some(name),
            None => KnownError::from_message(message).map(|error| error.key),
        };
        let message = name.expect("each message has a name").to_owned();
        StoredLogMatch {
            message,
            id,
            file,
            count,
            since_ms,
            last_ms,
            log_end_ms,
            details,
            has_survived_restart: log_match.has_survived_restart,
            role: log_match.role.map(|role| role.name().to_owned()),
        }
    }

    /// `None` if the message's name is unknown.
    pub(crate) fn into_log_match(self) -> Option<LogMatch> {
        let StoredLogMatch {
            message, id, file, count, since_ms, last_ms, log_end_ms, details, ..
        } = self;
        let message = match named_messages(id).into_iter().find(|(name, _)| *name == message) {
            Some((_, message)) => separate_store_zero(message),
            None => KnownError::from_key(&message)?.message(),
        };
        Some(LogMatch {
            message,
            file,
            count,
            since_ms,
            last_ms,
            log_end_ms,
            details,
            has_survived_restart: self.has_survived_restart,
            role: TiupRole::ALL.into_iter().find(|role| Some(role.name()) == self.role.as_deref()),
            quote: None,
            frequent_errors: Vec::new(),
        })
    }
}
