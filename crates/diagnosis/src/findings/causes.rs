//! The *causes* of findings, as values. A report compares and selects these values, and words them
//! last. Each variant means what its text `cause-…` in `diagnosis.ftl` says.

use sim::disk::GIB;
use sim::health::recovery::RecoveryObstacle;
use sim::placement::LabelConstraint;
use sim::store::Engine;
use sim::tiup::TiupRole;
use sim::{RegionId, StoreId, TableId};
use text::{Lang, short_list, text};

use crate::cure::safeguards::CureRefusal;
use crate::facts::damage::DamagePart;
use crate::facts::room::RoomShortage;
use crate::recovery::plan::TABLE_NAMES_QUERY;
use crate::recovery::warning::PlanWarning;
use crate::words::{Wording, join_sentences, obstacle_text};

/// A reason for a finding in this cluster, or a warning that belongs to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    // Why PD finds no place for a replica. A rule is named as `GROUP/ID`.
    FewStores { engine: Engine, rule: String, count: u64 },
    Constraints { rule: String, count: u64, constraints: Vec<LabelConstraint> },
    Isolation { rule: String, level: String, count: u64 },
    LowSpace(Vec<StoreId>),
    LikelyLowSpace(Vec<StoreId>),
    ReservedStores { rule: String, stores: Vec<StoreId>, labels: Vec<String> },
    ReservedByLabel { label: String, stores: Vec<StoreId> },
    MeetsNoConstraints(Vec<StoreId>),
    GroupOverridesTiflash { group: String, index: u64 },
    RuleOverridesTiflash { id: String },
    CheckerBug { rule: String, issues: Vec<&'static str> },
    StoreNotChosen { rule: String },
    LearnerInTheWay(StoreId),
    LeftoverLearners(Vec<(RegionId, StoreId)>),
    LeftoverRules(Vec<TableId>),
    AssumedRules,
    AssumedGroups(Vec<String>),
    ReleaseNotModelled(String),
    RuleStopsBalancing,

    // What else holds up a repair or a scale-in.
    SchedulingHalted,
    ReplicaLimitZero,
    EvictedTargets(Vec<StoreId>),
    UnavailableRegions(Vec<RegionId>),
    SilentStores(Vec<StoreId>),
    PeersKept,
    PlacementRulesOff,
    NoTiflashRule(Vec<String>),
    BehindOfflinePeer,
    MovesTimeOut,
    EpochBehind { region: RegionId, log: String },
    StoreLimit,
    NoRoom(RoomShortage),
    BalancerPaused,
    BalancerMissing,
    NoProgress,
    Lasts,

    // Why a store is silent, and whether a start can help.
    Drained(Vec<StoreId>),
    LeavesAnyway,
    DiskWasFull(Vec<StoreId>),
    NotDeployed(StoreId),
    FoundNoData { store: StoreId, log: String },
    DamagedData { store: StoreId, log: String },
    NeedsReplacing,
    CrashLoop { log: String, quote: String },
    Starting(StoreId),
    StalePdAddresses(Vec<String>),
    AddressInUse(StoreId),
    EmptyDirectory,
    CannotReachPd,
    NoHeartbeatSince(Vec<StoreId>),

    // What a fault of stores does to Regions that have their majority.
    DrAutoSyncMayStall,
    LostIsolation { label: String, locations: Vec<String>, regions: usize },
    NoRoomToIsolate(Vec<StoreId>),

    // Lost majorities, and recoveries.
    MayStillServe,
    MaybeStaleRegion,
    LostOrObsolete,
    LoggedAsRecovered,
    TombstoneByMistake(Vec<StoreId>),
    MaybeTombstoneByMistake(Vec<StoreId>),
    RecoveryWaits(Vec<StoreId>),
    RecoveryTimedOut(Vec<StoreId>),
    NamedStoreRan(StoreId),
    NoRecoveryPlan,
    Damage(DamagePart),
    TiflashLearnerAhead,
    AutoDetectFails,
    RegionSkipped,
    MaybeSplit,
    TableNamesMissing,

    // Stores that were given up.
    GivenUp(StoreId),
    GivenUpInLog { store: StoreId, log: String },
    MarkedDestroyed(StoreId),
    NamedByRecovery(StoreId),
    RunsUnseenByPd,
    RunsWithoutNode,
    SomeTombstoneRuns { log: String },
    RecoveryOnlyLogged,
    NeedGivenUpStores(Vec<RegionId>),
    KeepGivenUpStopped(Vec<StoreId>),
    KeepGivenUpData,
    CopyBeforeRemoval,
    NodesMayReturn,
    TombstoneNodes { nodes: Vec<String>, may_be_needed: bool },

    // Peers that are down or behind, and address lookups.
    MaybeNetwork,
    JustStarted,
    DownTiflashLearner,
    LongDownLearners,
    VotersBehind(Vec<StoreId>),
    PeersOnComputeNodes(Vec<StoreId>),
    RulesAdmitComputeNodes(Vec<String>),
    PeersOnRemovedStores(Vec<RegionId>),
    HarmlessLookups,
    LookupsSurvivedRestart { log: String },
    RestartUnsafe,

    // Disks and leaders.
    FilledByOtherFiles,
    FilledByOwnData,
    WritesNeedSilentStores,
    SlowStoreNeeded,
    UnevenLocations { label: String },
    EvictsSlowStore,
    RollingRestart,
    MaybeEvicted,
    MaybeEvictedAsSlow,

    // PD's own members, and TiUP's nodes.
    UnstartedMember(u64),
    MembersWithoutNode(Vec<String>),
    NodesWithoutMember(Vec<String>),
    NoStoreJoined,
    NoClusterId,
    PdLostData { cluster_id: u64 },
    NodesWithoutStore(Vec<String>),
    OtherRelease { deployed: String, running: String },
    UpDespiteTimeout(TiupRole),
    TiupAwaitsClosedPort,

    // Why a cure is missing, or needs care.
    RecoveryObstacle(RecoveryObstacle),
    PlanWarning(PlanWarning),
    CureWithheld(CureRefusal),
}

impl Cause {
    /// Whether only the full report has it, because it is background and no warning.
    pub(crate) fn is_background(&self) -> bool {
        *self == Cause::StoreLimit
    }

    /// The cause in a sentence or two.
    pub fn text(&self, wording: Wording<'_>) -> String {
        let Wording { lang, is_brief, .. } = wording;
        match self {
            Self::MayStillServe if is_brief => text!(lang, "summary-may-serve"),
            // The two queries in the full text would fill a quarter of the screen.
            Self::PlanWarning(PlanWarning::Unnamed(_)) if is_brief => {
                text!(lang, "summary-unnamed-tables")
            }
            Self::FewStores { engine, rule, count } => {
                text!(lang, "cause-few-stores", engine = engine.name(), rule, count)
            }
            Self::Constraints { rule, count, constraints } => text!(
                lang,
                "cause-constraints",
                rule,
                count,
                constraints = list_constraints(constraints, lang)
            ),
            Self::Isolation { rule, level, count } => {
                text!(lang, "cause-isolation", rule, level, count)
            }
            Self::LowSpace(stores) => {
                text!(lang, "cause-low-space", stores = short_list(lang, stores))
            }
            Self::ReservedStores { rule, stores, labels } => {
                let labels = short_list(lang, labels);
                text!(lang, "cause-reserved", rule, labels, stores = wording.stores(stores))
            }
            Self::ReservedByLabel { label, stores } => {
                text!(lang, "cause-reserved-by-label", label, stores = wording.stores(stores))
            }
            Self::MeetsNoConstraints(stores) => {
                text!(lang, "cause-meets-no-constraints", stores = wording.stores(stores))
            }
            Self::GroupOverridesTiflash { group, index } => {
                text!(lang, "cause-group-overrides", group, index)
            }
            Self::RuleOverridesTiflash { id } => text!(lang, "cause-rule-overrides", id),
            Self::CheckerBug { rule, issues } => {
                text!(lang, "cause-checker", rule, issues = short_list(lang, issues))
            }
            Self::StoreNotChosen { rule } => text!(lang, "cause-store-not-chosen", rule),
            Self::LikelyLowSpace(stores) => {
                text!(lang, "cause-likely-low-space", stores = short_list(lang, stores))
            }
            Self::LeftoverLearners(learners) => {
                let name = |(region, store): &(RegionId, StoreId)| {
                    text!(lang, "cause-learner-place", region, store)
                };
                let names: Vec<String> = learners.iter().map(name).collect();
                text!(lang, "cause-leftover-learners", learners = short_list(lang, &names))
            }
            Self::LearnerInTheWay(store) => text!(lang, "cause-learner-in-the-way", store),
            Self::LeftoverRules(tables) => {
                text!(lang, "cause-leftover-rule", tables = short_list(lang, tables))
            }
            Self::AssumedRules => text!(lang, "cause-assumed-rules"),
            Self::AssumedGroups(groups) => {
                text!(lang, "cause-assumed-groups", groups = short_list(lang, groups))
            }
            Self::ReleaseNotModelled(release) => text!(lang, "cause-release-not-modelled", release),
            Self::RuleStopsBalancing => text!(lang, "cause-rule-stops-balancing"),
            Self::SchedulingHalted => text!(lang, "cause-halted"),
            Self::ReplicaLimitZero => text!(lang, "cause-limit"),
            Self::EvictedTargets(stores) => {
                text!(lang, "cause-evicted-target", stores = wording.stores(stores))
            }
            Self::UnavailableRegions(regions) => {
                text!(lang, "cause-unavailable", regions = short_list(lang, regions))
            }
            Self::SilentStores(stores) => {
                text!(lang, "cause-silent", stores = short_list(lang, stores))
            }
            Self::PeersKept => text!(lang, "cause-kept"),
            Self::PlacementRulesOff => text!(lang, "cause-rules-off"),
            Self::NoTiflashRule(tables) => {
                text!(lang, "cause-no-rule", tables = short_list(lang, tables))
            }
            Self::BehindOfflinePeer => text!(lang, "cause-behind-offline"),
            Self::MovesTimeOut => text!(lang, "cause-moves-time-out"),
            Self::EpochBehind { region, log } => {
                text!(lang, "cause-epoch-behind", region, log = wording.log(log))
            }
            Self::StoreLimit => text!(lang, "cause-store-limit"),
            Self::NoRoom(shortage) => {
                let stores = short_list(lang, &shortage.stores);
                let room = shortage.room_mib / GIB;
                let needed = shortage.needed_mib.div_ceil(GIB);
                text!(lang, "cause-no-room", stores, room, needed)
            }
            Self::BalancerPaused => text!(lang, "cause-balancer-paused"),
            Self::BalancerMissing => text!(lang, "cause-balancer-missing"),
            Self::NoProgress => text!(lang, "cause-no-progress"),
            Self::Lasts => text!(lang, "cause-lasts"),
            Self::Drained(stores) => {
                text!(lang, "cause-drained", stores = wording.stores(stores))
            }
            Self::LeavesAnyway => text!(lang, "cause-leaves-anyway"),
            Self::DiskWasFull(stores) => {
                text!(lang, "cause-was-full", stores = wording.stores(stores))
            }
            Self::NotDeployed(id) => {
                text!(lang, "cause-not-deployed", store = wording.stores(&[*id]))
            }
            Self::FoundNoData { store, log } => text!(
                lang,
                "cause-found-no-data",
                store = wording.stores(&[*store]),
                log = wording.log(log)
            ),
            Self::DamagedData { store, log } => text!(
                lang,
                "cause-damaged",
                store = wording.stores(&[*store]),
                log = wording.log(log)
            ),
            Self::UpDespiteTimeout(role) => {
                text!(lang, "cause-up-despite-timeout", role = role.name())
            }
            Self::TiupAwaitsClosedPort => text!(lang, "cause-tiup-closed-port"),
            Self::NeedsReplacing => text!(lang, "cause-replace"),
            Self::CrashLoop { log, quote } => {
                text!(lang, "cause-crash-loop", log = wording.log(log), quote)
            }
            Self::Starting(id) => text!(lang, "cause-starting", store = wording.stores(&[*id])),
            Self::StalePdAddresses(addresses) => {
                text!(lang, "cause-old-pd", addresses = short_list(lang, addresses))
            }
            Self::AddressInUse(id) => {
                text!(lang, "cause-address-in-use", store = wording.stores(&[*id]))
            }
            Self::EmptyDirectory => text!(lang, "cause-empty-directory"),
            Self::CannotReachPd => text!(lang, "cause-pd-works"),
            Self::NoHeartbeatSince(stores) => {
                text!(lang, "cause-no-heartbeat-since", stores = wording.stores(stores))
            }
            Self::DrAutoSyncMayStall => text!(lang, "cause-dr-auto-sync"),
            Self::LostIsolation { label, locations, regions } => {
                let locations = short_list(lang, locations);
                text!(lang, "cause-lost-isolation", label, locations, count = regions)
            }
            Self::NoRoomToIsolate(stores) => {
                text!(lang, "cause-no-room-to-isolate", stores = wording.stores(stores))
            }
            Self::MayStillServe => text!(lang, "cause-may-serve"),
            Self::MaybeStaleRegion => text!(lang, "cause-maybe-stale"),
            Self::LostOrObsolete => text!(lang, "cause-lost-or-obsolete"),
            Self::LoggedAsRecovered => text!(lang, "cause-logged-as-recovered"),
            Self::TombstoneByMistake(stores) => {
                text!(lang, "cause-tombstone-by-mistake", stores = short_list(lang, stores))
            }
            Self::MaybeTombstoneByMistake(stores) => {
                text!(lang, "cause-maybe-tombstone-by-mistake", stores = wording.stores(stores))
            }
            Self::RecoveryWaits(stores) => text!(
                lang,
                "cause-recovery-waits",
                stores = short_list(lang, stores),
                count = stores.len()
            ),
            Self::RecoveryTimedOut(stores) => {
                text!(lang, "cause-recovery-timed-out", stores = wording.stores(stores))
            }
            Self::NamedStoreRan(id) => {
                text!(lang, "cause-named-store-ran", store = wording.stores(&[*id]))
            }
            Self::NoRecoveryPlan => text!(lang, "cause-no-recovery-plan"),
            Self::Damage(part) => part.text(wording),
            Self::TiflashLearnerAhead => text!(lang, "cause-tiflash-ahead"),
            Self::AutoDetectFails => text!(lang, "cause-auto-detect"),
            Self::RegionSkipped => text!(lang, "cause-region-skipped"),
            Self::MaybeSplit => text!(lang, "cause-maybe-split"),
            Self::TableNamesMissing => {
                text!(lang, "cause-names-missing", query = TABLE_NAMES_QUERY)
            }
            Self::GivenUp(id) => text!(lang, "cause-given-up", store = wording.stores(&[*id])),
            Self::GivenUpInLog { store, log } => text!(
                lang,
                "cause-given-up-in-log",
                store = wording.stores(&[*store]),
                log = wording.log(log)
            ),
            Self::MarkedDestroyed(id) => {
                text!(lang, "cause-marked-destroyed", store = wording.stores(&[*id]))
            }
            Self::NamedByRecovery(id) => {
                text!(lang, "cause-named-by-recovery", store = wording.stores(&[*id]))
            }
            Self::RunsUnseenByPd => text!(lang, "cause-runs-unseen"),
            Self::RunsWithoutNode => text!(lang, "cause-runs-without-node"),
            Self::SomeTombstoneRuns { log } => {
                text!(lang, "cause-some-tombstone-runs", log = wording.log(log))
            }
            Self::RecoveryOnlyLogged => text!(lang, "cause-only-logged"),
            Self::NeedGivenUpStores(regions) => {
                text!(lang, "cause-needs-given-up", regions = short_list(lang, regions))
            }
            Self::KeepGivenUpStopped(stores) => {
                text!(lang, "cause-keep-given-up-stopped", stores = short_list(lang, stores))
            }
            Self::KeepGivenUpData => text!(lang, "cause-keep-given-up-data"),
            Self::CopyBeforeRemoval => text!(lang, "caution-copy-first"),
            Self::NodesMayReturn => text!(lang, "cause-nodes-may-return"),
            Self::TombstoneNodes { nodes, may_be_needed } => {
                let nodes = text!(lang, "cause-tombstone-nodes", nodes = short_list(lang, nodes));
                let advice = if *may_be_needed {
                    lang.text("before-keep-data")
                } else {
                    lang.text("cause-force-tombstone-nodes")
                };
                join_sentences(&nodes, advice, lang)
            }
            Self::MaybeNetwork => text!(lang, "cause-maybe-network"),
            Self::JustStarted => text!(lang, "cause-just-started"),
            Self::DownTiflashLearner => text!(lang, "cause-down-learner"),
            Self::LongDownLearners => text!(lang, "cause-long-down-learners"),
            Self::VotersBehind(stores) => {
                text!(lang, "cause-voters-behind", stores = short_list(lang, stores))
            }
            Self::PeersOnComputeNodes(stores) => {
                text!(lang, "cause-compute-peers", stores = short_list(lang, stores))
            }
            Self::RulesAdmitComputeNodes(rules) => {
                text!(lang, "cause-compute-rules", rules = short_list(lang, rules))
            }
            Self::PeersOnRemovedStores(regions) => {
                text!(lang, "cause-members-left", regions = short_list(lang, regions))
            }
            Self::HarmlessLookups => text!(lang, "cause-harmless-lookups"),
            Self::LookupsSurvivedRestart { log } => {
                text!(lang, "cause-lookups-survived", log = wording.log(log))
            }
            Self::RestartUnsafe => text!(lang, "cause-restart-unsafe"),
            Self::FilledByOtherFiles => text!(lang, "cause-other-files"),
            Self::FilledByOwnData => text!(lang, "cause-own-data"),
            Self::WritesNeedSilentStores => text!(lang, "cause-writes-need-silent"),
            Self::SlowStoreNeeded => text!(lang, "cause-slow-needed"),
            Self::UnevenLocations { label } => text!(lang, "cause-uneven", label),
            Self::EvictsSlowStore => text!(lang, "cause-evicts-slow"),
            Self::RollingRestart => text!(lang, "cause-rolling"),
            Self::MaybeEvicted => text!(lang, "cause-maybe-evicted"),
            Self::MaybeEvictedAsSlow => text!(lang, "cause-maybe-evicted-as-slow"),
            Self::MembersWithoutNode(members) => {
                text!(lang, "cause-member-without-node", members = short_list(lang, members))
            }
            Self::NodesWithoutMember(nodes) => {
                text!(lang, "cause-node-without-member", nodes = short_list(lang, nodes))
            }
            Self::UnstartedMember(id) => text!(lang, "cause-unstarted", id),
            Self::NoStoreJoined => text!(lang, "cause-no-store-joined"),
            Self::NoClusterId => text!(lang, "cause-no-cluster-id"),
            Self::PdLostData { cluster_id } => text!(lang, "cause-pd-lost-data", id = cluster_id),
            Self::NodesWithoutStore(nodes) => {
                text!(lang, "cause-node-without-store", nodes = short_list(lang, nodes))
            }
            Self::OtherRelease { deployed, running } => {
                text!(lang, "cause-tiup-release", deployed, running)
            }
            Self::RecoveryObstacle(obstacle) => obstacle_text(obstacle, lang),
            Self::PlanWarning(warning) => warning.text(lang),
            Self::CureWithheld(refusal) => refusal.text(lang).unwrap_or_default().to_owned(),
        }
    }
}

/// Label constraints as in `zone in z1|z2, disk exists`.
fn list_constraints(constraints: &[LabelConstraint], lang: Lang) -> String {
    let describe = |LabelConstraint { key, op, values }: &LabelConstraint| {
        format!("{key} {} {}", op.name(), values.join("|")).trim_end().to_owned()
    };
    short_list(lang, &constraints.iter().map(describe).collect::<Vec<_>>())
}
