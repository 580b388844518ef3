//! Describes the simulation's events in one sentence each, and rates their importance.

mod significance;

use diagnosis::words::issue_text;
pub use diagnosis::words::stage_text;
use sim::sorted::SortedMap;
use std::fmt::Display;
use std::rc::Rc;

use sim::event::{BlockedReason, DestroyReason, ForceLeaderRefusal, OperatorEnd, ResolveVerdict};
use sim::message::{GetStoreError, PeerChange};
use sim::release::{LearnersOnDemotion, OrphanedPeers};
use sim::{Cluster, Event, EventKind as E, ReleaseBehaviors, TableId};
use text::text;

use crate::Lang;
use crate::state::cluster_view::ClusterView;
use crate::words::names::{Naming, StoreHosts, store_hosts};

pub use significance::{EventFailure, Importance, Significance, is_listed, significance};

/// An event's description, with the event's importance.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventSentence {
    pub text: String,
    pub importance: Importance,
}

/// The names that events lack: those of the tables, of the stores' hosts, and of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TableNames {
    tables: SortedMap<TableId, Rc<str>>,
    pub(crate) hosts: StoreHosts,
    cluster: Option<Rc<str>>,
}

impl TableNames {
    pub fn from_view(view: &ClusterView) -> TableNames {
        let tables = view.tables.iter().map(|table| (table.id, table.name.clone()));
        TableNames {
            tables: tables.collect(),
            hosts: store_hosts(view),
            cluster: view.cluster_name.clone(),
        }
    }

    pub fn from_cluster(cluster: &Cluster) -> TableNames {
        let tables = cluster.tidb().tables();
        let tables = tables.map(|table| (table.id, table.name.as_str().into()));
        let hosts = StoreHosts::from_cluster(cluster);
        TableNames { tables: tables.collect(), hosts, cluster: cluster.name().map(Rc::from) }
    }

    /// Puts the author's name for the cluster into the TiUP commands that a sentence quotes.
    fn with_cluster_name(&self, sentence: &str) -> String {
        commands::with_cluster_name(sentence, self.cluster.as_deref())
    }

    /// The name of a table, or its ID if the table was dropped.
    pub fn table(&self, id: TableId, lang: Lang) -> String {
        let unnamed = || text!(lang, "unnamed-table", id);
        self.tables.get(&id).map_or_else(unnamed, |name| name.to_string())
    }
}

pub fn describe(event: &Event, names: &TableNames, lang: Lang) -> EventSentence {
    let text = event_text(&event.kind, names, lang);
    EventSentence { text, importance: significance(&event.kind).importance }
}

/// The sentence for an event in the list of events.
fn event_text(kind: &E, names: &TableNames, lang: Lang) -> String {
    let named = names.hosts.naming(lang);
    match kind {
        E::Commanded(command) => {
            names.with_cluster_name(&commands::describe_command(command, named))
        }
        E::StoreStarted(store) => text!(named, "event-store-started", store),
        E::StoreStopped(store, _) => text!(named, "event-store-stopped", store),
        E::StorePanicked { store, region, .. } => {
            text!(named, "event-store-panicked", store, region)
        }
        E::StorePaused(store) => text!(named, "event-store-paused", store),
        E::StoreWaitsForPd(store) => text!(named, "event-store-waits-for-pd", store),
        E::StoreStartFailed { store, error } => {
            text!(named, "event-store-start-failed", store, error)
        }
        E::StoreHeartbeatRefused { store, .. } => {
            text!(named, "event-store-heartbeat-refused", store)
        }
        E::SplitBrain { region, store, other } => {
            text!(named, "event-split-brain", region, store, target = other)
        }
        E::StoreResumed(store) => text!(named, "event-store-resumed", store),
        E::DiskLost(store) => text!(named, "event-disk-lost", store),
        E::BecameLeader { region, peer, term } => {
            text!(named, "event-became-leader", region, store = peer.store, term)
        }
        E::SteppedDown { region, store, .. } => text!(named, "event-stepped-down", region, store),
        // A membership change without changes leaves the joint state.
        E::MembershipChanged { region, changes, .. } if changes.is_empty() => {
            text!(lang, "event-joint-left", region = region.id)
        }
        E::MembershipChanged { region, changes, .. } => {
            let changes = join_with_commas(
                changes.iter().map(|change| describe_member_change(change, named)),
            );
            text!(lang, "event-members-changed", region = region.id, changes)
        }
        E::RegionSplit { region, new, .. } => {
            let count = new.len();
            let new = join_with_commas(new.iter().map(|region| region.id));
            text!(lang, "event-region-split", region = region.id, count, new)
        }
        E::MergePrepared { region, target, .. } => {
            text!(lang, "event-merge-prepared", region = region.id, target)
        }
        E::RegionsMerged { region, source, .. } => {
            text!(lang, "event-regions-merged", region = region.id, source)
        }
        E::MergeRolledBack { region, .. } => {
            text!(lang, "event-merge-rolled-back", region = region.id)
        }
        E::SplitRefused { region, .. } => text!(lang, "event-split-refused", region),
        E::PeerCreated { region, peer, store } => {
            text!(named, "event-peer-created", region, peer, store)
        }
        E::SnapshotCanceled { region, store, to } => {
            text!(named, "event-snapshot-canceled", region, store, target = to)
        }
        E::SnapshotApplied { region, store, .. } => {
            text!(named, "event-snapshot-applied", region, store)
        }
        E::PeerDestroyed { region, peer, store, why } => {
            let reason = lang.text(match why {
                DestroyReason::Removed => "destroyed-removed",
                DestroyReason::NotAMember => "destroyed-not-a-member",
                DestroyReason::Recovery => "destroyed-by-recovery",
                DestroyReason::Merged => "destroyed-merged",
            });
            text!(named, "event-peer-destroyed", region, peer, store, reason)
        }
        E::TombstoneRefused { region, peer, store } => {
            text!(named, "event-tombstone-refused", region, peer, store)
        }
        E::EntriesLost { region, from, to } => text!(lang, "event-entries-lost", region, from, to),
        E::Resolved { store, target, address, .. } => {
            text!(named, "event-resolved", store, target, address)
        }
        E::PdRequestFailed { store, target, attempt, .. } => {
            text!(named, "event-pd-request-failed", store, target, attempt)
        }
        E::ResolveFailed { store, target, error, verdict, .. } => {
            let error = lang.text(match error {
                GetStoreError::NotFound => "resolve-not-found",
                GetStoreError::Tombstone => "resolve-tombstone",
                GetStoreError::Unreachable => "resolve-unreachable",
            });
            match verdict {
                ResolveVerdict::Blacklisted => {
                    text!(named, "event-resolve-blocked", store, target, error)
                }
                ResolveVerdict::RetryLoud
                | ResolveVerdict::RetryWarned
                | ResolveVerdict::RetryQuiet => {
                    text!(named, "event-resolve-failed", store, target, error)
                }
            }
        }
        E::Connected { store, target, address } => {
            text!(named, "event-connected", store, target, address)
        }
        E::ConnectTimedOut { store, target, address } => {
            text!(named, "event-connect-timed-out", store, target, address)
        }
        E::ConnectionAborted { store, target, .. } => {
            text!(named, "event-connection-aborted", store, target)
        }
        E::UnreachableBroadcast { store, unreachable } => {
            text!(named, "event-unreachable", store, target = unreachable)
        }
        E::StoreStatusChanged { store, from, to } => {
            text!(named, "event-store-status", store, from = from.name(), to = to.name())
        }
        E::PdLeaderLost => lang.text("event-pd-leader-lost").to_owned(),
        E::PdLeaderElected => lang.text("event-pd-leader-elected").to_owned(),
        E::StoreForgotten(store) => text!(named, "event-store-forgotten", store),
        E::StoreRegistered(store) => text!(named, "event-store-registered", store),
        E::DiskUsageChanged { store, space, .. } => {
            let percent = space.used_percent();
            if space.usage() == sim::disk::DiskUsage::Normal {
                text!(named, "event-disk-normal", store, percent)
            } else {
                text!(named, "event-disk-full", store, percent)
            }
        }
        E::OperatorNotSent { region, store } => {
            text!(named, "event-operator-not-sent", region, store)
        }
        E::StoreServing(store) => text!(named, "event-store-serving", store),
        E::TombstoneKept(store) => text!(named, "event-tombstone-kept", store),
        E::StoreReplaced { store, by } => text!(named, "event-store-replaced", store, target = by),
        E::StoreErased(store) => text!(named, "event-store-erased", store),
        E::DrStateSwitched { state, .. } => text!(lang, "event-dr-state", state = state.name()),
        E::ReplicationUpdated { store, available, .. } if available.is_empty() => {
            text!(named, "event-sends-to-all", store)
        }
        E::ReplicationUpdated { store, available, .. } => {
            text!(named, "event-sends-to-some", store, stores = join_with_commas(available))
        }
        E::MaxReplicasSet(count) => text!(lang, "event-max-replicas", count),
        E::RegionCacheReset => lang.text("event-region-cache-reset").to_owned(),
        E::HeartbeatRefused { region, by } => {
            text!(lang, "event-heartbeat-refused", region, by)
        }
        E::LeaderKnown { region, leader, .. } => {
            text!(named, "event-leader-known", region, store = leader.store)
        }
        E::PeerDown { region, peer } => {
            text!(named, "event-peer-down", region, peer = peer.id, store = peer.store)
        }
        E::OperatorCreated { region, name, steps } => {
            text!(
                lang,
                "event-operator-created",
                region,
                name = name.name(),
                steps = join_with_commas(steps)
            )
        }
        E::OperatorEnded { region, name, status } => {
            let status = lang.text(match status {
                OperatorEnd::Success => "operator-success",
                OperatorEnd::Canceled => "operator-canceled",
                OperatorEnd::Replaced => "operator-replaced",
                OperatorEnd::Expired => "operator-expired",
                OperatorEnd::Timeout => "operator-timeout",
            });
            text!(lang, "event-operator-ended", region, name = name.name(), status)
        }
        E::RepairBlocked { region, peer, why } => {
            let reason = describe_blocked_reason(*why, lang);
            text!(named, "event-repair-blocked", region, peer = peer.id, store = peer.store, reason)
        }
        E::RepairUnblocked(region) => text!(lang, "event-repair-unblocked", region),
        E::RecoveryStage { stage: entered, .. } => {
            text!(lang, "event-recovery-stage", stage = stage_text(*entered, lang))
        }
        E::PlanSent { store, .. } => text!(named, "event-plan-sent", store),
        E::StoreReported { store, .. } => text!(named, "event-store-reported", store),
        E::ForceLeaderRefused { region, store, why, .. } => {
            let reason = lang.text(match why {
                ForceLeaderRefusal::NotInitialized => "force-leader-not-initialized",
                ForceLeaderRefusal::AlreadyLeader => "force-leader-already-leader",
                ForceLeaderRefusal::LeaderLease => "force-leader-lease",
                ForceLeaderRefusal::HasQuorum => "force-leader-quorum",
                ForceLeaderRefusal::CannotCampaign | ForceLeaderRefusal::VoteFailed { .. } => {
                    "force-leader-vote"
                }
            });
            text!(named, "event-force-leader-refused", region, store, reason)
        }
        E::ForceLeaderEntered { region, store, failed_store_runs: None, .. } => {
            text!(named, "event-force-leader", region, store)
        }
        E::ForceLeaderEntered { region, store, failed_store_runs: Some(failed), .. } => {
            text!(named, "event-force-leader-conflict", region, store, target = failed)
        }
        E::ForceLeaderExited { region, store } => {
            text!(named, "event-force-leader-exited", region, store)
        }
        E::DemotionProposed { region, store, changes } => {
            text!(named, "event-demotion-proposed", region, store, count = changes.len())
        }
        E::LearnerSkipped { region, peer } => {
            text!(named, "event-learner-skipped", region, peer = peer.id, store = peer.store)
        }
        E::OrphanIgnored { region, peer } => {
            text!(named, "event-orphan-ignored", region, peer = peer.id, store = peer.store)
        }
        E::EmptyRegionCreated(region) => {
            text!(lang, "event-empty-region-created", region = region.id)
        }
        E::ReplicaChangeHeld { table, count, issues } => {
            let issues = join_with_commas(
                issues.iter().map(|issue| issue_text(issue, names.hosts.naming(lang))),
            );
            text!(
                lang,
                "event-replica-change-held",
                table = names.table(*table, lang),
                count,
                issues
            )
        }
        E::TableCreated { table, name } => text!(lang, "event-table-created", table, name),
        E::TableDropped { name, .. } => text!(lang, "event-table-dropped", name),
        E::TableSplit { table, regions } => {
            text!(lang, "event-table-split", table = names.table(*table, lang), regions)
        }
        E::TableDestroyed { table, .. } => text!(lang, "event-table-destroyed", table),
        E::ReplicaRuleSet { table, count } => {
            text!(lang, "event-replica-rule-set", table = names.table(*table, lang), count)
        }
        E::TableAvailable(table) => {
            text!(lang, "event-table-available", table = names.table(*table, lang))
        }
        E::TableNotReady { table, progress_bp, missing, .. } => {
            let table = names.table(*table, lang);
            let percent = progress_bp / 100;
            text!(lang, "event-table-not-ready", table, percent, missing = missing.len())
        }
        E::TiupEnded { action, error: None } => text!(lang, "event-tiup-finished", action),
        E::TiupEnded { action, error: Some(error) } => {
            text!(lang, "event-tiup-failed", action, error)
        }
        E::InvariantBroken(invariant) => text!(lang, "event-invariant-broken", invariant),
    }
}

/// Describes one change of a membership change.
fn describe_member_change(change: &PeerChange, named: Naming<'_>) -> String {
    let peer = change.peer().id;
    let store = change.peer().store;
    match change {
        PeerChange::AddVoter(_) => text!(named, "member-to-voter", peer, store),
        PeerChange::AddLearner(_) => text!(named, "member-to-learner", peer, store),
        PeerChange::Remove(_) => text!(named, "member-removed", peer, store),
    }
}

fn join_with_commas(parts: impl IntoIterator<Item: Display>) -> String {
    let parts: Vec<String> = parts.into_iter().map(|part| part.to_string()).collect();
    parts.join(", ")
}

/// Describes why PD cannot repair a Region.
pub fn describe_blocked_reason(reason: BlockedReason, lang: Lang) -> &'static str {
    lang.text(match reason {
        BlockedReason::PeerDownStoreUp => "blocked-store-up",
        BlockedReason::NoStoreToReplace => "blocked-no-store-to-replace",
        BlockedReason::NoStoreToAdd => "blocked-no-store-to-add",
        BlockedReason::OrphanKeptWhileUnhealthy => "blocked-orphan-kept",
    })
}

/// Given an event in which a buggy cluster left a learner behind, describes what a cluster with
/// `behaviors` does instead. `None` for other events, or if `behaviors` lack the fix as well.
pub fn describe_fixed(buggy_event: &E, behaviors: &ReleaseBehaviors, lang: Lang) -> Option<String> {
    if let E::OrphanIgnored { region, peer } = buggy_event
        && behaviors.orphaned_peers == OrphanedPeers::List
    {
        return Some(text!(lang, "event-orphan-listed", region, peer = peer.id));
    }
    if let E::LearnerSkipped { region, peer } = buggy_event
        && behaviors.learners_on_demotion == LearnersOnDemotion::Remove
    {
        let (peer, store) = (peer.id, peer.store);
        return Some(text!(lang, "event-learner-removed", region, peer, store));
    }
    None
}

#[cfg(test)]
mod tests {
    use sim::region::{Peer, PeerRole};
    use sim::{Millis, PeerId, RegionId, Release, StoreId};

    use super::*;

    #[test]
    fn where_one_cluster_ignores_an_orphan_the_other_lists_it() {
        let peer = Peer { id: PeerId(52902), store: StoreId(503), role: PeerRole::Learner };
        let ignored = E::OrphanIgnored { region: RegionId(52894), peer };
        let fixed = describe_fixed(&ignored, &Release::V8_5_8.behaviors(), Lang::En);
        assert!(fixed.is_some_and(|text| text.contains("lists learner 52902")));
        assert_eq!(describe_fixed(&ignored, &Release::V8_5_2.behaviors(), Lang::En), None);
    }

    #[test]
    fn a_store_that_panics_is_a_failure_with_a_sentence() {
        let message = "to_commit 9 is out of range [last_index 7]".to_owned();
        let kind = E::StorePanicked { store: StoreId(5), region: RegionId(7), message };
        assert_eq!(significance(&kind).failure, Some(EventFailure::Single));
        let event = Event::new(Millis::ZERO, kind, Vec::new());
        let sentence = describe(&event, &TableNames::default(), Lang::En);
        assert!(sentence.text.starts_with("Store 5 panicked"), "{}", sentence.text);
        assert_eq!(sentence.importance, Importance::Major);
    }
}
