//! Findings and the verdict on a cluster. The health rules report single *cases*, such as one down
//! peer. A *finding* groups all cases with the same [`Code`].

use std::collections::BTreeSet;

use super::facts::{Facts, RegionFacts};
use super::rules::{self, Case};
use crate::base::ids::{RegionId, StoreId, TableId};
use crate::base::region::PeerRole;
use crate::base::sorted::{SortedMap, StableSort};
use crate::base::store::Engine;
use crate::proto::placement::DEFAULT_MAX_REPLICAS;

/// Declares each code once, with its stable name and its severity.
macro_rules! codes {
    ($($(#[$doc:meta])* $code:ident: $name:literal, $severity:ident;)+) => {
        /// A kind of finding, the most important first.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Code {
            $($(#[$doc])* $code,)+
        }

        impl Code {
            pub const ALL: &[Code] = &[$(Code::$code),+];

            /// The name that scripts rely on. It never changes.
            pub fn name(self) -> &'static str {
                match self { $(Code::$code => $name,)+ }
            }

            /// The key of its name in `findings.ftl`.
            pub fn name_key(self) -> &'static str {
                match self { $(Code::$code => concat!("code-", $name),)+ }
            }

            /// The key of its meaning in `findings.ftl`.
            pub fn meaning_key(self) -> &'static str {
                match self { $(Code::$code => concat!("means-", $name),)+ }
            }

            /// How serious a finding of this kind is.
            pub fn severity(self) -> Severity {
                match self { $(Code::$code => Severity::$severity,)+ }
            }
        }
    };
}

codes! {
    /// Too few of PD's own members run to elect a leader.
    PdNoMajority: "pd-no-majority", Unavailable;
    /// PD knows no cluster: it has lost its data, or no store has ever started.
    PdNotBootstrapped: "pd-not-bootstrapped", Unavailable;
    /// PD has stores, and no Region has reported to it.
    PdNoRegions: "pd-no-regions", Unavailable;
    /// A store that was given up reports to PD, or its own log shows that it runs.
    GivenUpStoreRuns: "given-up-store-runs", Degraded;
    /// Unsafe recovery waits for a dead store, or takes far longer than usual.
    RecoveryHangs: "recovery-hangs", Degraded;
    /// Unsafe recovery is running.
    RecoveryRunning: "recovery-running", Degraded;
    /// Too few voters of a Region answer to elect a leader.
    NoMajority: "no-majority", Unavailable;
    /// Too few voters of a Region have disk space, or its full leader has no working successor.
    WritesRefused: "writes-refused", Unavailable;
    /// A Region has its majority, and no working leader that is known.
    NoLeader: "no-leader", Unavailable;
    /// Rows of a table belong to no Region.
    RowsWithoutRegion: "rows-without-region", Unavailable;
    /// PD rejects the heartbeats of a Region because of an obsolete Region in its storage.
    RegionRefused: "region-refused", Unavailable;
    /// Unsafe recovery has failed, and Regions still have members on the failed stores.
    RecoveryFailed: "recovery-failed", Degraded;
    /// PD does not answer, so TiDB gets no timestamps.
    PdUnavailable: "pd-unavailable", Unavailable;
    /// A member of PD is down, and the others have a majority.
    PdMemberDown: "pd-member-down", Degraded;
    /// A store advertises an address that no other node can connect to.
    AddressUnusable: "address-unusable", Degraded;
    /// Stores in service advertise the same address.
    AddressShared: "address-shared", Degraded;
    /// A store runs, and PD has no record of it.
    StoreUnregistered: "store-unregistered", Degraded;
    /// A TiFlash learner is still a member although its living store has destroyed it.
    DeadLearner: "dead-learner", Degraded;
    /// A table has fewer working TiFlash replicas than it wants.
    TiflashMissing: "tiflash-replica-missing", Degraded;
    /// Queries wait for TiFlash learners that are far behind.
    TiflashBehind: "tiflash-behind", Degraded;
    /// PD has had no heartbeat of a Region.
    RegionUnreported: "region-unreported", Degraded;
    /// A store's disk is so full that it refuses writes.
    DiskFull: "disk-full", Degraded;
    /// A store's disk is past `low-space-ratio`.
    LowSpace: "low-space", Degraded;
    /// A Region has fewer working voters than its rules ask for.
    FewReplicas: "few-replicas", Degraded;
    /// A store in service has stopped, hangs, or does not reach PD.
    StoreDown: "store-down", Degraded;
    /// A member will never answer: its store was removed, or does not have it.
    DeadPeer: "dead-peer", Degraded;
    /// A leader does not hear from a member on a living store.
    DownPeer: "down-peer", Degraded;
    /// The snapshots for a pending member are canceled again and again.
    SnapshotCanceled: "snapshot-canceled", Degraded;
    /// A member has not answered its leader yet, or needs a snapshot.
    PendingPeer: "pending-peer", Degraded;
    /// A living Offline store may become a Tombstone when an unsafe recovery finishes.
    OfflineAtRisk: "offline-at-risk", Degraded;
    /// A store is being scaled in.
    StoreOffline: "store-offline", Degraded;
    /// A Region has enough voters, but not on the stores or as far apart as a rule asks.
    RuleUnmet: "rule-unmet", Degraded;
    /// A store's disk answers late.
    StoreSlow: "store-slow", Degraded;
    /// Nodes that are not known to have stopped cannot connect to each other.
    NetworkFault: "network-fault", Degraded;
    /// A store mistakes a live store for a Tombstone, and no longer connects to it.
    StoreBlacklisted: "store-blacklisted", Degraded;
    /// A store keeps asking PD for an address, without success.
    AddressLookup: "address-lookup-fails", Degraded;
    /// Fresh errors keep naming a store that is a Tombstone, or that PD does not know.
    RemovedStoreErrors: "removed-store-errors", Degraded;
    /// A store cannot start because PD refuses it, or because it does not reach a working PD.
    StartRefused: "start-refused", Degraded;
    /// A store's process ended with a fatal error.
    StorePanic: "store-panic", Degraded;
    /// A log has a fatal error that no other finding covers, and no successful start after it.
    FatalError: "fatal-error", Degraded;
    /// A log has a fresh line about a full disk that PD's figures do not show.
    NoSpaceLeft: "no-space-left", Degraded;
    /// TiUP shows a PD, TiKV, TiFlash or TiDB node as Down or N/A, and no other finding says why.
    NodeDown: "node-down", Degraded;
    /// TiUP still has the node of a store that was given up.
    GivenUpNodeDeployed: "given-up-node-deployed", Degraded;
    /// Only one of PD and TiUP lists a PD node, and that node is not known to be down.
    PdMembersDiffer: "pd-members-differ", Degraded;
    /// `halt-scheduling` is set.
    SchedulingHalted: "scheduling-halted", Degraded;
    /// A schedule limit is 0.
    LimitZero: "schedule-limit-zero", Degraded;
    /// An evict-leader scheduler keeps leaders off a store.
    EvictLeader: "evict-leader", Degraded;
    /// PD itself keeps leaders off a store that it has found slow.
    SlowStoreEvicted: "slow-store-evicted", Degraded;
    /// Two samples show no progress in work that is no fault by itself, such as a scale-out.
    WorkStuck: "work-stuck", Degraded;
    /// A tool has printed an error. That is no fault in itself, but rules out an all-clear.
    ToolError: "tool-error", Note;
    /// PD is changing a Region, or has yet to hear of its change.
    OperatorRunning: "operator-running", Note;
    /// PD's leader is new, and has not heard from all stores and Regions.
    PdLeaderNew: "pd-leader-new", Note;
    /// A store has started a short time ago.
    StoreRestarted: "store-restarted", Note;
    /// The stores run different releases.
    MixedReleases: "mixed-releases", Note;
    /// One machine has so many voters of a Region that the Region depends on it.
    SharedMachine: "shared-machine", Note;
    /// `isolation-level` is set, and no placement rule enforces it.
    IsolationIgnored: "isolation-ignored", Note;
    /// A replication setting differs from the default placement rule, which is what PD follows.
    SettingsDisagree: "settings-disagree", Note;
    /// PD has a TiFlash rule that belongs to no table or partition with TiFlash replicas.
    LeftoverRule: "leftover-tiflash-rule", Note;
    /// The scale-in of a node has finished, and TiUP still lists it.
    NodeToPrune: "node-to-prune", Note;
    /// The labels force far more replicas onto some stores than onto others.
    UnevenStores: "uneven-stores", Note;
    /// A running TiKV store has many voters, and leads no Region.
    StoreWithoutLeaders: "store-without-leaders", Note;
    /// A store is Up, and its labels match no placement rule.
    StoreWithoutRule: "store-without-rule", Note;
    /// PD lacks a scheduler that balances Regions or leaders.
    BalancerMissing: "balancer-missing", Note;
    /// A scheduler of PD is paused.
    SchedulerPaused: "scheduler-paused", Note;
    /// Stores stay empty because nearly all Regions are, and PD does not balance those.
    EmptyRegions: "empty-regions", Note;
    /// TiUP shows a node of another role, such as Grafana, as Down or N/A.
    OtherNodeDown: "other-node-down", Note;
    /// An unsafe recovery has lost data, or may have left rows and indexes that do not match.
    RecoveryDamage: "recovery-damage", Note;
    /// An operator of PD timed out.
    OperatorTimeout: "operator-timeout", Note;
    /// PD did not remove the record of a Tombstone that still has peers.
    TombstoneKept: "tombstone-kept", Note;
    /// A Region has more peers on TiKV than its rules ask for, and no operator.
    SurplusPeers: "surplus-peers", Note;
    /// A log has errors that no rule explains.
    UnexplainedErrors: "unexplained-errors", Note;
    /// A log has errors that have ended, or that are expected.
    PastErrors: "past-errors", Note;
    /// A file is about a subject that no rule checks.
    OutOfScope: "out-of-scope", Note;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// Worth knowing, but not a fault.
    Note,
    /// It needs attention.
    Degraded,
    /// Some keys cannot be read or written.
    Unavailable,
}

/// The verdict on a cluster, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Health {
    /// There is no fault, and enough is known to say so.
    Healthy,
    /// Too little is known. This is never the verdict on a simulated cluster.
    Unknown,
    /// Something needs attention, and no Region is known to be unavailable.
    Degraded,
    /// Some keys cannot be read or written.
    Unavailable,
}

/// A part of the cluster that the rules can check only if it was given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CheckSubject {
    Stores,
    Regions,
    /// The TiFlash replicas that tables want.
    Tiflash,
    Placement,
    Disks,
    Limits,
    Schedulers,
    PdMembers,
    /// The logs, which alone show failing address lookups.
    Logs,
    /// The state of DR Auto-Sync, in a cluster that uses it. No rule judges that.
    DrAutoSync,
}

/// All cases with one code, and the stores, Regions and tables that they concern.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HealthFinding {
    pub code: Code,
    /// The stores at fault, ascending.
    pub stores: Vec<StoreId>,
    /// The Regions that are affected, in the order of their keys.
    pub regions: Vec<RegionId>,
    /// The tables of those Regions, ascending.
    pub tables: Vec<TableId>,
    /// The working and the wanted voters of the Region with the fewest, for
    /// [`Code::FewReplicas`].
    pub voters: Option<(u64, u64)>,
    /// The indices of its evidence in [`Facts::log_matches`].
    pub log_matches: Vec<usize>,
}

/// Everything that the rules find.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    pub health: Health,
    /// The findings in the order of their codes.
    pub findings: Vec<HealthFinding>,
    /// The subjects that could not be checked, each with whether it is essential: an unchecked
    /// essential subject rules out [`Health::Healthy`].
    pub unchecked: Vec<(CheckSubject, bool)>,
}

impl Health {
    /// The name in JSON, and in the attribute `data-verdict`.
    pub fn name(self) -> &'static str {
        match self {
            Health::Healthy => "healthy",
            Health::Unknown => "unknown",
            Health::Degraded => "degraded",
            Health::Unavailable => "unavailable",
        }
    }
}

impl Severity {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Severity::Note => "note",
            Severity::Degraded => "degraded",
            Severity::Unavailable => "unavailable",
        }
    }
}

impl CheckSubject {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            CheckSubject::Stores => "stores",
            CheckSubject::Regions => "regions",
            CheckSubject::Tiflash => "tiflash",
            CheckSubject::Placement => "placement",
            CheckSubject::Disks => "disks",
            CheckSubject::Limits => "limits",
            CheckSubject::Schedulers => "schedulers",
            CheckSubject::PdMembers => "pd-members",
            CheckSubject::Logs => "logs",
            CheckSubject::DrAutoSync => "dr-auto-sync",
        }
    }
}

impl Diagnosis {
    /// Applies all health rules, in time proportional to the number of peers.
    pub fn from_facts(cluster: &Facts<'_>) -> Diagnosis {
        let mut builders: SortedMap<Code, FindingBuilder> = SortedMap::new();
        rules::check_all(cluster, &mut |case| {
            builders.entry(case.code).or_default().add_case(cluster, &case);
        });
        let findings: Vec<HealthFinding> =
            builders.into_iter().map(|(code, builder)| builder.finish(code)).collect();
        let unchecked = unchecked_subjects(cluster);

        // Logs show only the past, so they allow no verdict on the cluster's current state. The
        // input shows the present if it has an answer of PD (even "not bootstrapped"), TiUP's list
        // of PD members, or TiDB's status of a TiFlash replica.
        let is_only_logs = cluster.is_pd_serving.is_none()
            && cluster.pd_members.is_none()
            && findings.iter().all(|finding| finding.code != Code::PdNotBootstrapped)
            && cluster.tables.iter().all(|table| table.is_tiflash_ready.is_none());
        let lacks_essentials = unchecked.iter().any(|(_, is_essential)| *is_essential);
        let worst = findings.iter().map(|finding| finding.code.severity()).max();
        let health = match worst {
            _ if is_only_logs => Health::Unknown,
            Some(Severity::Unavailable) => Health::Unavailable,
            Some(Severity::Degraded) => Health::Degraded,
            _ if lacks_essentials => Health::Unknown,
            Some(Severity::Note) | None => Health::Healthy,
        };
        Diagnosis { health, findings, unchecked }
    }

    pub fn finding(&self, code: Code) -> Option<&HealthFinding> {
        self.findings.iter().find(|finding| finding.code == code)
    }

    /// The Regions that accept no writes, each with the code that says why.
    pub(crate) fn outages(&self) -> SortedMap<RegionId, Code> {
        let mut outages = Vec::new();
        for finding in &self.findings {
            if finding.code.severity() == Severity::Unavailable {
                outages.extend(finding.regions.iter().map(|region| (*region, finding.code)));
            }
        }

        // A Region may have several codes. The most important code sorts first, and `dedup_by_key`
        // keeps the first entry of each Region.
        outages.stable_sort();
        outages.dedup_by_key(|(region, _)| *region);
        outages.into_iter().collect()
    }
}

/// Collects the cases of one finding.
#[derive(Default)]
struct FindingBuilder {
    stores: BTreeSet<StoreId>,
    regions: Vec<RegionId>,
    /// Regions that only a log names.
    logged_regions: BTreeSet<RegionId>,
    tables: BTreeSet<TableId>,
    voters: Option<(u64, u64)>,
    log_matches: Vec<usize>,
}

impl FindingBuilder {
    /// Adds the store, table, log lines and Region of a case to the finding.
    fn add_case(&mut self, cluster: &Facts<'_>, case: &Case<'_>) {
        self.stores.extend(case.store);
        self.tables.extend(case.table);
        // Keep the voter counts of the Region with the fewest working voters.
        self.voters = self.voters.into_iter().chain(case.voters).min();
        if let Some((index, log_match)) = case.log_match {
            self.log_matches.push(index);
            self.logged_regions.extend(log_match.message.region());
        }

        // The cases of one Region are consecutive, so checking the last one avoids duplicates.
        if let Some(facts) = case.region
            && self.regions.last() != Some(&facts.region.id)
        {
            self.regions.push(facts.region.id);
            // All tables in the Region are affected, except by a TiFlash fault: that concerns only
            // the tables that want a TiFlash replica, and `case.table` names those.
            if !matches!(case.code, Code::DeadLearner | Code::TiflashMissing) {
                self.tables.extend(cluster.tables_of(facts).iter().map(|table| table.id));
            }
        }
    }

    /// The finding of the kind `code`, from all cases that were added.
    fn finish(mut self, code: Code) -> HealthFinding {
        // Regions from log lines are listed only if the rules found none in PD's data.
        if self.regions.is_empty() {
            self.regions.extend(self.logged_regions);
        }
        HealthFinding {
            code,
            stores: self.stores.into_iter().collect(),
            regions: self.regions,
            tables: self.tables.into_iter().collect(),
            voters: self.voters,
            log_matches: self.log_matches,
        }
    }
}

/// The subjects that the facts do not cover, each with whether it is essential: without an
/// essential subject, the cluster cannot be called healthy.
fn unchecked_subjects(cluster: &Facts<'_>) -> Vec<(CheckSubject, bool)> {
    const ESSENTIAL: bool = true;
    const OPTIONAL: bool = false;

    let stores = || cluster.stores.values().filter(|store| !store.is_removed());
    let mut unchecked = Vec::new();

    if !cluster.knows_stores || stores().any(|store| store.is_running().is_none()) {
        unchecked.push((CheckSubject::Stores, ESSENTIAL));
    }
    if !cluster.knows_regions {
        unchecked.push((CheckSubject::Regions, ESSENTIAL));
    }
    if !cluster.knows_tiflash {
        // TiFlash replicas are essential only if a store could hold one.
        let has_tiflash =
            stores().any(|store| store.meta.engine == Engine::TiFlash && !store.is_compute);
        unchecked.push((CheckSubject::Tiflash, has_tiflash));
    }
    if !cluster.knows_rules {
        // Without the rules and `max-replicas`, a Region with fewer than three voters may be as
        // configured, or may have lost some. The rules are essential to tell which.
        let has_few_voters = |facts: &RegionFacts<'_>| {
            let voters = facts.region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
            (voters.count() as u64) < DEFAULT_MAX_REPLICAS
        };
        let may_lack_voters =
            cluster.max_replicas.is_none() && cluster.regions.iter().any(has_few_voters);
        unchecked.push((CheckSubject::Placement, may_lack_voters));
    }

    // The remaining subjects are never essential.
    if cluster.stores.is_empty() || stores().any(|store| store.is_up() && store.space.is_none()) {
        unchecked.push((CheckSubject::Disks, OPTIONAL));
    }
    let scheduling = &cluster.scheduling;
    let limits = [scheduling.leader_limit, scheduling.region_limit, scheduling.replica_limit];
    if limits.contains(&None) {
        unchecked.push((CheckSubject::Limits, OPTIONAL));
    }
    if scheduling.has_evict_leader.is_none() {
        unchecked.push((CheckSubject::Schedulers, OPTIONAL));
    }
    if cluster.pd_members.is_none() {
        unchecked.push((CheckSubject::PdMembers, OPTIONAL));
    }
    if !cluster.knows_logs {
        unchecked.push((CheckSubject::Logs, OPTIONAL));
    }
    unchecked
}
