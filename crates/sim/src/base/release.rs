//! The behaviors in which releases differ. Each [`Release`] maps to [`ReleaseBehaviors`], with one
//! field for each behavior; files and flags call a behavior a *knob*.
//!
//! The simulation never compares versions. Each behavior is read only where it has an effect,
//! through a [`BehaviorReader`](crate::BehaviorReader). Versions and pull requests are those
//! at which TiKV, PD or TiDB changed. A *line* is a major and minor version, such as 8.5.
//!
//! To add a release, add a value to `releases!`; if nothing changed in it, raise the last patch
//! release of the one before.

use std::fmt;

use crate::base::version::Version;

/// The enum of one behavior's values.
pub trait BehaviorValue: Copy + PartialEq + 'static {
    const BEHAVIOR: ReleaseBehavior;
    /// Its values, in the order of the numbers that saved runs hold. A new one goes to the end.
    const ALL: &[Self];
}

/// Declares each behavior once: its field in [`ReleaseBehaviors`], its enum, and the variant of
/// [`ReleaseBehavior`] by which it is listed, read and set without naming its type.
macro_rules! behaviors {
    ($(
        $(#[$field_doc:meta])*
        $field:ident: $(#[$enum_doc:meta])* $name:ident {
            $($(#[$value_doc:meta])* $value:ident,)+
        }
    )+) => {
        $(
            $(#[$enum_doc])*
            #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
            pub enum $name {
                $($(#[$value_doc])* $value,)+
            }

            impl BehaviorValue for $name {
                const BEHAVIOR: ReleaseBehavior = ReleaseBehavior::$name;
                const ALL: &[$name] = &[$($name::$value),+];
            }
        )+

        /// Every behaviour that differs by release.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub struct ReleaseBehaviors {
            $($(#[$field_doc])* pub $field: $name,)+
        }

        /// One field of [`ReleaseBehaviors`], whatever its type.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum ReleaseBehavior {
            $($(#[$field_doc])* $name,)+
        }

        impl ReleaseBehavior {
            pub const ALL: &[ReleaseBehavior] = &[$(ReleaseBehavior::$name),+];

            /// The name of its field.
            pub fn field(self) -> &'static str {
                match self { $(ReleaseBehavior::$name => stringify!($field),)+ }
            }

            /// The number of its values.
            pub fn values(self) -> usize {
                match self { $(ReleaseBehavior::$name => $name::ALL.len(),)+ }
            }

            /// The index of this behavior's value in `behaviors`.
            pub fn get(self, behaviors: &ReleaseBehaviors) -> usize {
                match self { $(ReleaseBehavior::$name => behaviors.$field as usize,)+ }
            }

            /// `behaviors` with this one set to the value at `index`; unchanged if there is none.
            pub fn set(self, behaviors: ReleaseBehaviors, index: usize) -> ReleaseBehaviors {
                let mut new = behaviors;
                match self {
                    $(ReleaseBehavior::$name => {
                        new.$field = $name::ALL.get(index).copied().unwrap_or(behaviors.$field);
                    })+
                }
                new
            }
        }
    };
}

behaviors! {
    /// TiKV's handling of a learner in PD's demotion list.
    learners_on_demotion:
    /// TiKV's handling of a learner in PD's demotion list.
    LearnersOnDemotion {
        /// Skips it: it stays a member for ever. Up to 8.5.4 (tikv#18458).
        Keep,
        /// Removes it in the same joint change. From 8.5.5 (tikv#18760).
        Remove,
    }
    /// Whether PD lists members that live on a store which no longer has them.
    orphaned_peers:
    /// Whether PD's demotion list names orphaned peers: members on a store that is alive but
    /// reported no such peer.
    OrphanedPeers {
        /// Only peers on failed stores are listed. Up to 8.5.4 (pd#9624).
        Ignore,
        /// They are listed too. From 8.5.5 (pd#9554).
        List,
    }
    /// A raft client's behavior when PD does not know a store.
    not_found:
    /// A raft client's behavior when PD answers that it does not know the store.
    NotFound {
        /// Tries again every 5 s for ever, with an ERROR line each time. Up to 8.5.6 (tikv#17875).
        Retry,
        /// Takes it for a tombstone and never dials it again until restart. 8.5.7 (tikv#18023).
        Blacklist,
        /// Tries again every 5 s, with at most one WARN line a minute. From 8.5.8 (tikv#19993).
        RetryAndWarn,
        /// Asks PD for its whole list of stores and for the region's membership; a peer whose store
        /// PD has given up is taken out. Proposed for tikv#18440, in no release.
        Refresh,
    }
    /// Whether the resolver says at INFO that PD does not know a store.
    not_found_line:
    /// The line `resolve store not found` of the resolver itself.
    NotFoundLine {
        /// There is none. Up to 7.4, and again from 8.5.8 (tikv#19993).
        Absent,
        /// At level INFO. From 7.5.0 (tikv#15677).
        Info,
    }
    /// How PD answers that it does not know a store.
    unknown_store_reply:
    /// How PD answers `GetStore` for a store it does not know.
    UnknownStoreReply {
        /// By an error of gRPC itself: the client takes PD for broken and tries ten more times,
        /// while every other question waits. Up to 6.1.6.
        GrpcError,
        /// By an error in the reply's header, at once. From 6.1.7 and 6.2 (pd#5310).
        Header,
    }
    /// A raft client's handling of PD's answer that a store is a tombstone.
    tombstone:
    /// A raft client's handling of PD's answer that a store is a tombstone.
    TombstoneAnswer {
        /// An error like any other: it tries again for ever. 5.0.0-rc (tikv#9590).
        Retry,
        /// Blacklists the store; the error is recognised by its text. From 5.0 (tikv#9593).
        RemovedText,
        /// Blacklists the store by the error's type. From 7.5.0 (tikv#15677).
        Typed,
    }
    /// How long a connection task waits before it tries again.
    reconnect:
    /// How long a connection task waits before it tries again.
    Reconnect {
        /// A second longer each time, up to 5 s. Up to 6.1.6 and 6.3.
        Growing,
        /// 5 s, or not at all if it has not tried for as long. From 6.1.7 and 6.4 (tikv#13677).
        FiveSeconds,
    }
    /// How many connections two stores have.
    connections:
    /// How many connections a store keeps to another. TiKV: `grpc-raft-conn-num`.
    Connections {
        /// One. Up to 8.5.3.
        One,
        /// By the number of cores, up to four; a region always takes the same. From 8.5.4.
        ByCores,
    }
    /// How many messages wait at most for one store.
    raft_queue:
    /// How many messages wait at most for one store. TiKV: `raft-client-queue-size`.
    RaftQueue {
        /// 4096. Up to 5.0.3 and 5.1.0.
        Holds4096,
        /// 8192. From 5.0.4, 5.1.1 and 5.2.
        Holds8192,
        /// 16384. From 7.5.5 and 8.5.0 (tikv#17821).
        Holds16384,
    }
    /// The level of the log lines about connections that fail.
    connect_timeout_log:
    /// The level of `wait connect timeout`, `connection aborted` and `connection abort`.
    ConnectTimeoutLog {
        /// ERROR. Up to 8.5.3.
        Error,
        /// WARN. From 8.5.4 (tikv#18746).
        Warn,
    }
    /// Whether a region with members that are down can hibernate.
    down_members:
    /// The effect of members that are down on a leader that would hibernate.
    DownMembers {
        /// They never agree, and keep their region awake. Up to 8.5.4 (tikv#19070).
        KeepAwake,
        /// They are left out, if the others are a quorum. From 8.5.5 (tikv#19082).
        LeftOut,
    }
    /// When a leader cancels a snapshot that it is still generating.
    snapshot_cancel:
    /// When a leader cancels a snapshot that it is still generating.
    SnapshotCancel {
        /// Once the log no longer reaches back to it. Up to 8.5.1, and from 8.5.5 (tikv#18873).
        WhenLogIsCut,
        /// Also once the other members are ahead of it, so again and again while clients write.
        /// 8.5.2 to 8.5.4 (tikv#18872).
        WhenOutdated,
    }
    /// Whether the cluster can be recovered online, and in stages.
    online_recovery:
    /// Whether PD recovers a running cluster in stages.
    OnlineRecovery {
        /// It does not: `tikv-ctl` on stopped stores is all there is. Up to 5.2.
        Absent,
        /// There is an experiment of that name in two phases, which is not modelled. 5.3 to 6.0.
        Experiment,
        /// `pd-ctl unsafe remove-failed-stores`. From 6.1.
        Staged,
    }
    /// The condition that ends a recovery that waits for ever for a store.
    recovery_timeout:
    /// PD's behavior when a recovery exceeds its timeout.
    RecoveryTimeout {
        /// Keeps the error and waits on, until every store has reported. The same holds for a
        /// heartbeat from a failed store. 6.1.4, 6.1.5, 6.4, 6.5.0, 6.5.1 and 6.6 (pd#6107).
        Ignored,
        /// Asks the force leaders to step down, and fails. All others (pd#6108).
        Kept,
    }
    /// Whether PD's recovery waits for and uses what TiFlash stores report.
    tiflash_reports:
    /// Whether PD's recovery looks at TiFlash stores.
    TiflashReports {
        /// It does not, so TiFlash keeps the learners of lost Regions. Development builds of May
        /// 2022, before 6.1.0 (pd#5044).
        Skipped,
        /// It does, and destroys TiFlash learners that hold the newest log. From 6.1.0 (pd#5045).
        Collected,
    }
    /// The remainder of a demotion that has only to leave a joint state.
    residual_joint:
    /// A force leader's behavior when leaving an older joint state was all there was to demote.
    ResidualJoint {
        /// Keeps its recovery state for ever, and its store never reports. Builds before 6.1.0
        /// (tikv#12644).
        NeverReports,
        /// Clears the state, and the store reports. From 6.1.0 (tikv#12657).
        Reports,
    }
    /// Whose logs hold back what a force leader commits.
    forced_commit:
    /// Whose logs hold back the commit index of a force leader.
    ForcedCommit {
        /// Every peer that is not failed, learners too. Up to 7.5.6 and 8.5.1 (tikv#18197).
        AllPeers,
        /// Voters only. From 8.5.2 and 7.5.7 (tikv#18211).
        VotersOnly,
    }
    /// The proposals that may be made to a force leader.
    forced_proposals:
    /// The proposals that a force leader accepts besides membership changes.
    ForcedProposals {
        /// Nothing: a merge it has prepared cannot be taken back. Up to 6.5.4, 7.1.1 and 7.3
        /// (tikv#15580).
        MembershipOnly,
        /// The rollback of a merge. From 6.5.5, 7.1.2 and 7.4 (tikv#15578).
        RollbackMergeToo,
    }
    /// From which peers PD concludes which stores have failed when none are named.
    failed_stores_from:
    /// Which of a region's failed peers PD lists: on auto-detect their stores are those a force
    /// leader takes for granted; and they are the ones to demote. PD: `getFailedPeers`.
    FailedStoresFrom {
        /// Voters, and there is no auto-detect: the command names the stores. Up to 6.2 (pd#5403).
        Command,
        /// Voters: a store that only held learners is overlooked. Up to 6.5.3, 7.1.0 and 7.2
        /// (pd#6690).
        Voters,
        /// All peers. From 6.5.4, 7.1.1 and 7.3 (pd#6691).
        AllPeers,
    }
    /// Whether a force leader learns which stores `--auto-detect` has found.
    detected_stores:
    /// Whether PD's plan names the failed stores that it has detected itself.
    DetectedStores {
        /// It names none, so TiKV waits for their votes and the recovery times out. 6.3 and 6.4
        /// (pd#5753).
        Withheld,
        /// It does. From 6.5.0 (pd#5754).
        Sent,
    }
    /// The criteria that make one report's log newer than another's.
    leader_choice:
    /// The criteria that PD compares besides the log when it chooses whom to force to lead.
    LeaderChoice {
        /// Only term, last index and commit index. Before 8.1.
        Log,
        /// The applied index too. From 8.1 (pd#7920).
        AppliedToo,
    }
    /// How long PD waits for a report before it sends a plan again.
    plan_resend:
    /// How long PD waits for a store's report before it sends the plan again.
    PlanResend {
        /// 40 s. Up to 8.5.6.
        After40s,
        /// 60 s. From 8.5.7 (pd#10639).
        After60s,
    }
    /// Whether a recovery takes `--plan-execution-timeout` and `--disable-paranoid-check`.
    recovery_flags:
    /// Whether a recovery takes `--plan-execution-timeout` and `--disable-paranoid-check`.
    RecoveryFlags {
        /// pd-ctl knows neither flag. Up to 8.5.6.
        Absent,
        /// It takes both. From 8.5.7 (pd#10639).
        Offered,
    }
    /// Which peers PD notices in a range for which a recovery is to create an empty Region.
    overlap_check:
    /// Which peers PD's *paranoid check* notices in a range for which a recovery is to create an
    /// empty Region. Such a peer fails the recovery.
    OverlapCheck {
        /// Only a peer that begins or ends in the range, and none in the range after the last
        /// Region. Up to 8.5.6.
        Partial,
        /// Every peer with keys in the range. From 8.5.7 (pd#10639).
        Complete,
    }
    /// Where a recovery creates the empty Region at the end of the key space.
    last_region_store:
    /// Where a recovery creates the empty Region at the end of the key space.
    LastRegionStore {
        /// On the store that has reported the Region before it, which may be TiFlash. Up to 8.5.6.
        AnyEngine,
        /// On a TiKV store, like any other empty Region. From 8.5.7 (pd#10639).
        TikvOnly,
    }
    /// Whether a recovery lists the empty Region that it has created at the end of the key space.
    last_region_listing:
    /// Whether a recovery lists the empty Region that it has created at the end of the key space.
    LastRegionListing {
        /// It lists only the other empty Regions. Up to 8.5.6.
        Omitted,
        /// It lists all of them. From 8.5.7 (pd#10639).
        Listed,
    }
    /// Whether a recovery can be aborted, and how its rounds are numbered.
    recovery_abort:
    /// Whether a recovery can be aborted. Its steps are numbered so that no report of an earlier
    /// run can be taken for one of this.
    RecoveryAbort {
        /// It cannot, and each run counts its steps from 1. Up to 26.3 (pd#10640).
        Absent,
        /// `abort`, and no step number is used twice. From 26.9 (pd#10641).
        Offered,
    }
    /// The words of `unsafe remove-failed-stores show`.
    show_words:
    /// The texts in which recovery shows its stages.
    ShowWords {
        /// One string a stage. Up to 6.2.
        OneString,
        /// With details, in small letters. 6.3 to 7.1.
        Details,
        /// With details. 7.2 and 7.3.
        Capitals,
        /// The last stage also lists the empty Regions that were created. From 7.4 (pd#6869).
        CreatedRegions,
    }
    /// When PD removes members that no rule asks for.
    orphan_rules:
    /// When PD removes orphans: members that no rule asks for.
    OrphanRules {
        /// Only when every member that a rule asks for is healthy. Up to 6.1.3 and 6.5.0.
        WhenHealthy,
        /// Also unhealthy ones while there are two. From 6.1.4, 6.5.1 and 6.6.
        UnhealthyToo,
        /// Also superfluous healthy ones while there are two, and in exchange for a lost peer. From
        /// 6.5.4, 7.1.2 and 7.3 (pd#6831).
        SurplusToo,
    }
    /// Which stores `store delete` counts.
    store_delete_check:
    /// Of which stores as many as `max-replicas` have to be left by `store delete`.
    StoreDeleteCheck {
        /// None: it is accepted in any case. Up to 6.0.
        Unchecked,
        /// All that are Up, TiFlash stores too: a TiKV store can be deleted whose peers have no
        /// place to go. 6.1 to 8.5. PD: `checkReplicaBeforeOfflineStore`.
        AllStores,
        /// TiKV stores, and only if one of them leaves. From 26.3 (pd#9919, pd#10349).
        /// PD: `checkTikvReplicaBeforeOfflineStore`.
        TikvStores,
    }
    /// When a region gets a TiFlash learner that it lacks.
    missing_learner:
    /// When a region gets a TiFlash learner that it lacks, while it has a peer on an Offline store.
    MissingLearner {
        /// Once that peer has been replaced, since the rule for voters comes first. Up to 26.3
        /// (pd#10924).
        AfterOfflinePeer,
        /// Before. From 26.9 (pd#10928).
        First,
    }
    /// When PD takes an Offline store for empty.
    empty_store:
    /// When PD takes an Offline store for empty and marks it as Tombstone.
    EmptyStore {
        /// When no region of its cache has a peer there, also while a recovery has just cleared the
        /// cache. Up to 9.0.0-beta.1, and again from 26.9 (pd#11644).
        ByCache,
        /// Only while its cache has a region for each key. Proposed, in no release.
        ByCompleteCache,
        /// When the regions that its cache has there add up to size 0. A region that a new PD
        /// leader has only loaded from storage has that size, too. 26.3, and master until
        /// November 2026 (pd#9333).
        ByCachedSize,
    }
    /// PD's handling of region heartbeats from a store that it has marked as Tombstone.
    tombstone_heartbeats:
    /// PD's handling of region heartbeats from a store that it has marked as Tombstone, and that
    /// runs all the same.
    TombstoneHeartbeats {
        /// It accepts them, and moves the store's peers away. Up to 26.3.
        Accepted,
        /// It skips them. From 26.9 (pd#11127).
        Skipped,
    }
    /// PD's handling of regions that it has only read from its storage.
    stored_regions:
    /// Whether a region that PD has only read from its storage makes a heartbeat stale.
    StoredRegions {
        /// It does, if its version is newer. Every release.
        Binding,
        /// It does not: what a leader reports takes its place. Proposed, in no release.
        Replaceable,
    }
    /// When TiDB calls a table's TiFlash replica available.
    available_when:
    /// When TiDB calls a table's TiFlash replica available.
    AvailableWhen {
        /// When every region has one, which is also all that PROGRESS counts. In files of 6.1.
        OneReplica,
        /// When every region has as many as were asked for. In files of 7.x and 8.x; at which
        /// release it began is not known.
        AllReplicas,
        /// When every region has one, while PROGRESS counts all replicas. From 26.9 (tidb#67935).
        OneReplicaCountingAll,
    }
    /// When a change of a table's replica count is carried out.
    replica_change:
    /// When `ALTER TABLE … SET TIFLASH REPLICA` is carried out.
    ReplicaChange {
        /// At once. Every release.
        AtOnce,
        /// Once a health check of the table passes, unless it takes every replica away. Proposed
        /// for tikv#18440, in no release.
        WhenConverged,
    }
    /// How pd-ctl and PD word what they answer.
    answer_words:
    /// How pd-ctl and PD word what they answer.
    AnswerWords {
        /// `Success!` alone, and most errors without the name that PD has for them. Up to 7.3.
        Bare,
        /// PD's own words after `Success!`, with a quotation mark too many. 7.4 to 8.1 (pd#8309).
        StrayQuote,
        /// PD's own words. From 8.2, in which TiKV's log also says `raft_server` for `node`.
        Full,
    }
    /// Which schedulers PD runs unasked.
    default_schedulers:
    /// Which schedulers PD runs unasked, besides those that balance leaders, regions and hot spots.
    /// PD: `DefaultSchedulers`.
    DefaultSchedulers {
        /// No other. Up to 6.0, and 7.5.5 to 7.5.8 (pd#8892).
        Balance,
        /// `split-bucket`. 6.1 to 6.6.
        SplitBucket,
        /// `balance-witness` and `transfer-witness-leader`. 7.0 to 7.5.4.
        Witness,
        /// `evict-slow-store`. From 8.0.
        EvictSlowStore,
        /// `evict-stopping-store` too. From 8.5.5.
        EvictStoppingStore,
    }
    /// When PD updates the counts that `pd-ctl store` shows.
    store_counting:
    /// When PD updates the counts that `pd-ctl store` shows.
    StoreCounting {
        /// When a Region of the store is reported. After a restart of PD, a store that has only
        /// Regions without a leader shows 0. Up to 6.4 (pd#4953).
        OnRegionHeartbeat,
        /// All the time. From 6.5.0 (pd#5652).
        Continuous,
    }
    /// When PD sends the removal of a peer whose store it has no record of.
    lost_peer_removal:
    /// When PD sends the removal of a peer whose store it has no record of.
    LostPeerRemoval {
        /// Only in answer to a Region heartbeat. 5.3 to 5.4, and 6.1.4 to 6.1.7.
        WithHeartbeat,
        /// The same, but the operator times out after 10 s, and heartbeats are a minute apart.
        /// 6.0 to 6.1.3, and 6.2 (pd#5279).
        TimesOut,
        /// Like any other operator. Up to 5.2, and from 6.3 (pd#5315).
        AtOnce,
    }
    /// The effect of a store's restart on labels that were set with pd-ctl.
    restart_labels:
    /// The effect of a store's restart on labels that were set with pd-ctl.
    RestartLabels {
        /// They stay, unless its configuration has the same key. All others (pd#6468).
        Merged,
        /// They are lost. 6.3 to 6.5.2, 6.6 and 7.0 (pd#6467).
        Replaced,
    }
    /// Whether `strictly-match-label` takes `engine` for a location label.
    engine_label:
    /// Whether `strictly-match-label` takes `engine` for a location label.
    EngineLabel {
        /// It does, and PD refuses every TiFlash store. Up to 6.5.10, 7.1.5, 7.5.3, 8.1.1 and 8.2
        /// (pd#8480).
        Checked,
        /// It is left out. From 6.5.11, 7.1.6, 7.5.4, 8.1.2 and 8.3 (pd#8486).
        Skipped,
    }
    /// The fields in which PD reports the state of a store.
    store_fields:
    /// The fields in which PD reports the state of a store.
    StoreFields {
        /// `state`, which pd-ctl prints unless it is 0. Up to 5.4.
        State,
        /// `node_state` too, and pd-ctl hides `state`. From 6.0.
        NodeState,
    }
    /// How a peer on a Disconnected store counts when PD removes orphans.
    disconnected_peers:
    /// How a peer on a Disconnected store counts when PD removes orphans.
    DisconnectedPeers {
        /// As healthy until its leader reports it, so PD may remove a live peer and keep a dead
        /// one. Up to 6.5.5, 7.1.2 and 7.4 (pd#7249).
        Healthy,
        /// As unhealthy. If the peer is pending, an orphan takes its place only once it is down.
        /// From 6.5.6, 7.1.3 and 7.5.0 (pd#7240).
        Unhealthy,
        /// As unhealthy, and an orphan takes its place even if it is pending. From 8.0 (pd#7342).
        ReplacedIfPending,
    }
    /// Whether PD removes a second healthy orphan of a Region that has no peer to spare.
    second_orphan:
    /// Whether PD removes a second healthy orphan of a Region that has no peer to spare.
    SecondOrphan {
        /// It does not. All others (pd#7581).
        Kept,
        /// It does. 6.5.3 to 6.5.6, 7.1.1 to 7.1.3, and 7.2 to 7.5.0 (pd#7584).
        Removed,
    }
    /// Whether PD replaces the only peer of a rule that has an isolation level.
    single_replica:
    /// Whether PD replaces the only peer of a rule that has an isolation level.
    SingleReplica {
        /// It finds no store. From 6.2.0 up to 6.5.9, 7.1.5, 7.5.1 and 8.1.0 (pd#7808).
        Stuck,
        /// It does, on a store that is isolated from the old one. From 6.5.10, 7.1.6, 7.5.2 and
        /// 8.1.1 (pd#7996).
        Replaced,
        /// It does, on any store. Before 6.2.0 (pd#5135).
        ReplacedAnywhere,
    }
    /// PD's behavior if the only store for one rule has a peer that counts for another.
    rule_swap:
    /// PD's behavior if the only store for one rule has a peer that counts for another.
    RuleSwap {
        /// Nothing: the rule is never met. Up to 6.5.12, 7.1.2 and 7.4 (pd#7185).
        Stuck,
        /// It moves that peer. From 7.1.3 and 7.5.0 (pd#7219).
        Swaps,
    }
    /// PD's handling of the record of a Tombstone that has been silent for 30 days.
    old_tombstones:
    /// PD's handling of the record of a Tombstone that has been silent for 30 days.
    OldTombstones {
        /// Keeps it. Up to 6.4.
        Kept,
        /// Erases it. From 6.5.0 (pd#5726).
        Erased,
    }
    /// The latest addition to the commands of pd-ctl and the routes of PD.
    pd_commands:
    /// The latest addition to the commands of pd-ctl and the routes of PD.
    PdCommands {
        /// None of the following. Up to 6.0.
        Basic,
        /// `store cancel-delete`. From 6.1 (pd#4100).
        CancelDelete,
        /// `store label --delete`. From 6.3 (pd#5510).
        DeleteLabel,
        /// `DELETE admin/storage/region/ID`. From 7.3.
        DeleteStoredRegion,
        /// The `batch` of evict-leader. From 8.3.
        EvictBatch,
    }
    /// The behavior of TiDB's poll of replicas when a Down or Offline TiFlash store is silent.
    down_tiflash:
    /// The behavior of TiDB's poll of replicas when a Down or Offline TiFlash store is silent.
    DownTiflash {
        /// Gives up, so that no table becomes available (tidb#38484).
        Blocks,
        /// Skips the store. From 6.5.4 and 6.6 (tidb#40872), and assumed before 6.0.
        Skipped,
    }
    /// The check that a leader makes before it changes the voters of its Region.
    voter_change_check:
    /// The check that a leader makes before it changes the voters of its Region.
    VoterChangeCheck {
        /// That a majority of the new voters can follow the log. Up to 6.5.12, 7.1.3, 7.5.0 and
        /// 7.6.
        Logs,
        /// Also that the voters which have answered lately stay a majority. From 7.1.4, 7.5.1 and
        /// 8.0 (tikv#16174, tikv#16486).
        HeartbeatsToo,
    }
    /// The roles in the placement rules of a policy with `PRIMARY_REGION`.
    primary_region_roles:
    /// The roles that TiDB gives to the replicas inside and outside a policy's primary region.
    PrimaryRegionRoles {
        /// Voters inside and followers outside, so PD moves no leader out of it. Up to 6.2
        /// (tidb#37251).
        VotersAndFollowers,
        /// The leader inside, and voters everywhere. From 6.3 (tidb#37565).
        LeaderAndVoters,
    }
}

impl ReleaseBehavior {
    /// The behaviors that pd#10639 changed together with [`PlanResend`]. In every release, the
    /// value of each has the same index as that of `PlanResend`.
    pub const CHANGED_WITH_PLAN_RESEND: [ReleaseBehavior; 4] = [
        ReleaseBehavior::RecoveryFlags,
        ReleaseBehavior::OverlapCheck,
        ReleaseBehavior::LastRegionStore,
        ReleaseBehavior::LastRegionListing,
    ];
}

impl PlanResend {
    pub fn interval_ms(self) -> u64 {
        match self {
            PlanResend::After40s => 40_000,
            PlanResend::After60s => 60_000,
        }
    }
}

impl RaftQueue {
    /// The maximum number of queued messages.
    pub fn capacity(self) -> usize {
        match self {
            RaftQueue::Holds4096 => 4096,
            RaftQueue::Holds8192 => 8192,
            RaftQueue::Holds16384 => 16384,
        }
    }
}

/// Declares each release once: its name, the last patch release that behaves like it, and the
/// behaviors in which it differs from the release that it is `like`.
macro_rules! releases {
    ($(
        $(#[$doc:meta])*
        $release:ident: $name:literal $(to $last:literal)? $(, like $base:ident)? {
            $($behavior:ident: $value:expr,)*
        }
    )+) => {
        /// A release of TiKV and PD that the playground knows: one for each set of behaviours.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Release {
            $($(#[$doc])* $release,)+
        }

        impl Release {
            /// All releases, oldest first; unreleased code comes last.
            pub const ALL: [Release; [$($name),+].len()] = [$(Release::$release),+];

            /// Its version number without a leading v.
            pub fn name(self) -> &'static str {
                match self { $(Release::$release => $name,)+ }
            }

            /// The last patch release that behaves like it, if there are others.
            pub fn last_equivalent_patch(self) -> Option<&'static str> {
                let last: &[&str] = match self { $(Release::$release => &[$($last)?],)+ };
                last.first().copied()
            }

            pub fn behaviors(self) -> ReleaseBehaviors {
                match self {
                    $(Release::$release => ReleaseBehaviors {
                        $($behavior: $value,)*
                        $(..Release::$base.behaviors())?
                    },)+
                }
            }
        }
    };
}

releases! {
    /// Before tombstones were recognised (tikv#9590). 4.0 has no loop that reconnects.
    V5_0_0Rc: "5.0.0-rc" {
        learners_on_demotion: LearnersOnDemotion::Keep,
        orphaned_peers: OrphanedPeers::Ignore,
        not_found: NotFound::Retry,
        not_found_line: NotFoundLine::Absent,
        unknown_store_reply: UnknownStoreReply::GrpcError,
        tombstone: TombstoneAnswer::Retry,
        reconnect: Reconnect::Growing,
        connections: Connections::One,
        raft_queue: RaftQueue::Holds4096,
        connect_timeout_log: ConnectTimeoutLog::Error,
        down_members: DownMembers::KeepAwake,
        snapshot_cancel: SnapshotCancel::WhenLogIsCut,
        online_recovery: OnlineRecovery::Absent,
        recovery_timeout: RecoveryTimeout::Kept,
        tiflash_reports: TiflashReports::Skipped,
        residual_joint: ResidualJoint::NeverReports,
        forced_commit: ForcedCommit::AllPeers,
        forced_proposals: ForcedProposals::MembershipOnly,
        failed_stores_from: FailedStoresFrom::Command,
        detected_stores: DetectedStores::Sent,
        leader_choice: LeaderChoice::Log,
        plan_resend: PlanResend::After40s,
        recovery_flags: RecoveryFlags::Absent,
        overlap_check: OverlapCheck::Partial,
        last_region_store: LastRegionStore::AnyEngine,
        last_region_listing: LastRegionListing::Omitted,
        recovery_abort: RecoveryAbort::Absent,
        show_words: ShowWords::OneString,
        orphan_rules: OrphanRules::WhenHealthy,
        store_delete_check: StoreDeleteCheck::Unchecked,
        missing_learner: MissingLearner::AfterOfflinePeer,
        empty_store: EmptyStore::ByCache,
        tombstone_heartbeats: TombstoneHeartbeats::Accepted,
        stored_regions: StoredRegions::Binding,
        available_when: AvailableWhen::OneReplica,
        replica_change: ReplicaChange::AtOnce,
        answer_words: AnswerWords::Bare,
        default_schedulers: DefaultSchedulers::Balance,
        store_counting: StoreCounting::OnRegionHeartbeat,
        lost_peer_removal: LostPeerRemoval::AtOnce,
        restart_labels: RestartLabels::Merged,
        engine_label: EngineLabel::Checked,
        store_fields: StoreFields::State,
        disconnected_peers: DisconnectedPeers::Healthy,
        second_orphan: SecondOrphan::Kept,
        single_replica: SingleReplica::ReplacedAnywhere,
        rule_swap: RuleSwap::Stuck,
        old_tombstones: OldTombstones::Kept,
        pd_commands: PdCommands::Basic,
        down_tiflash: DownTiflash::Skipped,
        voter_change_check: VoterChangeCheck::Logs,
        primary_region_roles: PrimaryRegionRoles::VotersAndFollowers,
    }
    /// Tombstones are blacklisted (tikv#9593).
    V5_2_4: "5.2.4", like V5_0_0Rc {
        tombstone: TombstoneAnswer::RemovedText,
        raft_queue: RaftQueue::Holds8192,
    }
    /// Online recovery as an experiment.
    V5_4_3: "5.4.3", like V5_2_4 {
        lost_peer_removal: LostPeerRemoval::WithHeartbeat,
        online_recovery: OnlineRecovery::Experiment,
    }
    /// Stores have a node state.
    V6_0_0: "6.0.0", like V5_4_3 {
        down_tiflash: DownTiflash::Blocks,
        lost_peer_removal: LostPeerRemoval::TimesOut,
        store_fields: StoreFields::NodeState,
    }
    /// Builds with the first staged recovery, such as 6.2.0-alpha: TiFlash is overlooked.
    Before6_1_0: "before-6.1.0", like V6_0_0 {
        online_recovery: OnlineRecovery::Staged,
        store_delete_check: StoreDeleteCheck::AllStores,
        default_schedulers: DefaultSchedulers::SplitBucket,
        pd_commands: PdCommands::CancelDelete,
    }
    /// Staged recovery (pd#5045, tikv#12657).
    V6_1_0: "6.1.0" to "6.1.3", like Before6_1_0 {
        tiflash_reports: TiflashReports::Collected,
        residual_joint: ResidualJoint::Reports,
    }
    /// Recovery does not end at its timeout (pd#6107).
    V6_1_4: "6.1.4" to "6.1.5", like V6_1_0 {
        lost_peer_removal: LostPeerRemoval::WithHeartbeat,
        recovery_timeout: RecoveryTimeout::Ignored,
        orphan_rules: OrphanRules::UnhealthyToo,
    }
    /// Recovery ends at its timeout again (pd#6108).
    V6_1_6: "6.1.6", like V6_1_4 {
        recovery_timeout: RecoveryTimeout::Kept,
    }
    /// An unknown store is reported in the header (pd#5310); reconnects every 5 s (tikv#13677).
    V6_1_7: "6.1.7", like V6_1_6 {
        unknown_store_reply: UnknownStoreReply::Header,
        reconnect: Reconnect::FiveSeconds,
    }
    /// As 6.1.0, but an unknown store is reported in the header (pd#5310), and the isolation
    /// filter accepts no store for a rule's only peer (pd#7808).
    V6_2_0: "6.2.0", like V6_1_0 {
        single_replica: SingleReplica::Stuck,
        unknown_store_reply: UnknownStoreReply::Header,
    }
    /// Auto-detect (pd#5403), which does not work yet (pd#5753).
    V6_3_0: "6.3.0", like V6_2_0 {
        primary_region_roles: PrimaryRegionRoles::LeaderAndVoters,
        failed_stores_from: FailedStoresFrom::Voters,
        detected_stores: DetectedStores::Withheld,
        show_words: ShowWords::Details,
        lost_peer_removal: LostPeerRemoval::AtOnce,
        restart_labels: RestartLabels::Replaced,
        pd_commands: PdCommands::DeleteLabel,
    }
    /// Recovery does not end at its timeout (pd#6107); reconnects every 5 s (tikv#13677).
    V6_4_0: "6.4.0", like V6_3_0 {
        recovery_timeout: RecoveryTimeout::Ignored,
        reconnect: Reconnect::FiveSeconds,
    }
    /// Auto-detect works (pd#5754).
    V6_5_0: "6.5.0", like V6_4_0 {
        detected_stores: DetectedStores::Sent,
        store_counting: StoreCounting::Continuous,
        old_tombstones: OldTombstones::Erased,
    }
    /// Of two orphans, an unhealthy one is removed.
    V6_5_1: "6.5.1", like V6_5_0 {
        orphan_rules: OrphanRules::UnhealthyToo,
    }
    /// Recovery ends at its timeout (pd#6108).
    V6_5_2: "6.5.2", like V6_5_1 {
        recovery_timeout: RecoveryTimeout::Kept,
    }
    /// Labels survive a restart (pd#6468), and a second healthy orphan goes (pd#6574).
    V6_5_3: "6.5.3", like V6_5_2 {
        restart_labels: RestartLabels::Merged,
        second_orphan: SecondOrphan::Removed,
    }
    /// Failed learners count (pd#6691), a healthy orphan replaces a lost peer (pd#6831).
    V6_5_4: "6.5.4", like V6_5_3 {
        down_tiflash: DownTiflash::Skipped,
        failed_stores_from: FailedStoresFrom::AllPeers,
        orphan_rules: OrphanRules::SurplusToo,
    }
    /// A force leader rolls a merge back (tikv#15578).
    V6_5_5: "6.5.5", like V6_5_4 {
        forced_proposals: ForcedProposals::RollbackMergeToo,
    }
    /// Peers on Disconnected stores count as unhealthy (pd#7249).
    V6_5_6: "6.5.6", like V6_5_5 {
        disconnected_peers: DisconnectedPeers::Unhealthy,
    }
    /// A healthy orphan goes only if the Region can spare it (pd#7581).
    V6_5_7: "6.5.7" to "6.5.9", like V6_5_6 {
        second_orphan: SecondOrphan::Kept,
    }
    /// The only peer of a rule with an isolation level is replaced (pd#7996).
    V6_5_10: "6.5.10", like V6_5_7 {
        single_replica: SingleReplica::Replaced,
    }
    /// The label `engine` is no location label (pd#8486).
    V6_5_11: "6.5.11" to "6.5.12", like V6_5_10 {
        engine_label: EngineLabel::Skipped,
    }
    /// As 6.5.1, but TiDB skips a TiFlash store that is Down (tidb#40872).
    V6_6_0: "6.6.0", like V6_5_1 {
        down_tiflash: DownTiflash::Skipped,
    }
    /// Recovery ends at its timeout (pd#6108), and TiDB waits for all replicas of a table.
    V7_0_0: "7.0.0", like V6_6_0 {
        recovery_timeout: RecoveryTimeout::Kept,
        available_when: AvailableWhen::AllReplicas,
        default_schedulers: DefaultSchedulers::Witness,
    }
    /// Labels survive a restart (pd#6468).
    V7_1_0: "7.1.0", like V7_0_0 {
        restart_labels: RestartLabels::Merged,
    }
    /// Failed learners count (pd#6691).
    V7_1_1: "7.1.1", like V7_1_0 {
        second_orphan: SecondOrphan::Removed,
        failed_stores_from: FailedStoresFrom::AllPeers,
    }
    /// A force leader rolls a merge back (tikv#15578), a healthy orphan replaces a lost peer
    /// (pd#6831).
    V7_1_2: "7.1.2", like V7_1_1 {
        forced_proposals: ForcedProposals::RollbackMergeToo,
        orphan_rules: OrphanRules::SurplusToo,
    }
    /// Peers on Disconnected stores count as unhealthy (pd#7249), and rules swap peers (pd#7219).
    V7_1_3: "7.1.3", like V7_1_2 {
        disconnected_peers: DisconnectedPeers::Unhealthy,
        rule_swap: RuleSwap::Swaps,
    }
    /// A healthy orphan goes only if the Region can spare it (pd#7581), and a leader keeps the
    /// voters that its majority needs (tikv#16174).
    V7_1_4: "7.1.4" to "7.1.5", like V7_1_3 {
        voter_change_check: VoterChangeCheck::HeartbeatsToo,
        second_orphan: SecondOrphan::Kept,
    }
    /// The only peer of a rule with an isolation level is replaced (pd#7996), and the label
    /// `engine` is no location label (pd#8486).
    V7_1_6: "7.1.6", like V7_1_4 {
        single_replica: SingleReplica::Replaced,
        engine_label: EngineLabel::Skipped,
    }
    /// As 7.1.0, but a second healthy orphan goes (pd#6574).
    V7_2_0: "7.2.0", like V7_1_0 {
        second_orphan: SecondOrphan::Removed,
        show_words: ShowWords::Capitals,
    }
    /// Failed learners count (pd#6691), a healthy orphan replaces a lost peer (pd#6831).
    V7_3_0: "7.3.0", like V7_2_0 {
        failed_stores_from: FailedStoresFrom::AllPeers,
        orphan_rules: OrphanRules::SurplusToo,
        pd_commands: PdCommands::DeleteStoredRegion,
    }
    /// A force leader rolls a merge back (tikv#15578).
    V7_4_0: "7.4.0", like V7_3_0 {
        forced_proposals: ForcedProposals::RollbackMergeToo,
        show_words: ShowWords::CreatedRegions,
        answer_words: AnswerWords::StrayQuote,
    }
    /// Typed errors of the resolver (tikv#15677).
    V7_5_0: "7.5.0", like V7_1_3 {
        pd_commands: PdCommands::DeleteStoredRegion,
        tombstone: TombstoneAnswer::Typed,
        not_found_line: NotFoundLine::Info,
        show_words: ShowWords::CreatedRegions,
        answer_words: AnswerWords::StrayQuote,
    }
    /// A healthy orphan goes only if the Region can spare it (pd#7581), and a leader keeps the
    /// voters that its majority needs (tikv#16174).
    V7_5_1: "7.5.1", like V7_5_0 {
        voter_change_check: VoterChangeCheck::HeartbeatsToo,
        second_orphan: SecondOrphan::Kept,
    }
    /// The only peer of a rule with an isolation level is replaced (pd#7996).
    V7_5_2: "7.5.2" to "7.5.3", like V7_5_1 {
        single_replica: SingleReplica::Replaced,
    }
    /// The label `engine` is no location label (pd#8486).
    V7_5_4: "7.5.4", like V7_5_2 {
        engine_label: EngineLabel::Skipped,
    }
    /// More messages wait (tikv#17821), and no scheduler for witnesses runs (pd#8892).
    V7_5_5: "7.5.5" to "7.5.6", like V7_5_4 {
        default_schedulers: DefaultSchedulers::Balance,
        raft_queue: RaftQueue::Holds16384,
    }
    /// Learners do not hold back a forced commit (tikv#18793).
    V7_5_7: "7.5.7" to "7.5.8", like V7_5_5 {
        forced_commit: ForcedCommit::VotersOnly,
    }
    /// As 7.5.1, with other default schedulers. An orphan replaces a pending peer on a Disconnected
    /// store (pd#7342).
    V8_0_0: "8.0.0", like V7_5_1 {
        disconnected_peers: DisconnectedPeers::ReplacedIfPending,
        default_schedulers: DefaultSchedulers::EvictSlowStore,
    }
    /// Recovery compares applied indices (pd#7920).
    V8_1_0: "8.1.0", like V8_0_0 {
        leader_choice: LeaderChoice::AppliedToo,
    }
    /// The only peer of a rule with an isolation level is replaced (pd#7996).
    V8_1_1: "8.1.1", like V8_1_0 {
        single_replica: SingleReplica::Replaced,
    }
    /// The label `engine` is no location label (pd#8486).
    V8_1_2: "8.1.2", like V8_1_1 {
        engine_label: EngineLabel::Skipped,
    }
    /// As 8.1.1, but pd-ctl prints PD's words as they are (pd#8309).
    V8_2_0: "8.2.0", like V8_1_1 {
        answer_words: AnswerWords::Full,
    }
    /// The label `engine` is no location label (pd#8486), and evict-leader has a `batch`.
    V8_3_0: "8.3.0", like V8_2_0 {
        engine_label: EngineLabel::Skipped,
        pd_commands: PdCommands::EvictBatch,
    }
    /// The first of the 8.5 line.
    V8_5_0: "8.5.0" to "8.5.1", like V8_3_0 {
        raft_queue: RaftQueue::Holds16384,
    }
    /// The release tikv#18440 was reported on.
    V8_5_2: "8.5.2" to "8.5.3", like V8_5_0 {
        forced_commit: ForcedCommit::VotersOnly,
        snapshot_cancel: SnapshotCancel::WhenOutdated,
    }
    /// Several connections between two stores (tikv#18735).
    V8_5_4: "8.5.4", like V8_5_2 {
        connections: Connections::ByCores,
        connect_timeout_log: ConnectTimeoutLog::Warn,
    }
    /// Learners leave in the demotion (tikv#18760, pd#9554).
    V8_5_5: "8.5.5" to "8.5.6", like V8_5_4 {
        learners_on_demotion: LearnersOnDemotion::Remove,
        orphaned_peers: OrphanedPeers::List,
        default_schedulers: DefaultSchedulers::EvictStoppingStore,
        down_members: DownMembers::LeftOut,
        snapshot_cancel: SnapshotCancel::WhenLogIsCut,
    }
    /// An unknown store is blacklisted (tikv#18023), and a recovery checks its empty Regions more
    /// thoroughly (pd#10639).
    V8_5_7: "8.5.7", like V8_5_5 {
        not_found: NotFound::Blacklist,
        plan_resend: PlanResend::After60s,
        recovery_flags: RecoveryFlags::Offered,
        overlap_check: OverlapCheck::Complete,
        last_region_store: LastRegionStore::TikvOnly,
        last_region_listing: LastRegionListing::Listed,
    }
    /// An unknown store is asked for again, quietly (tikv#19993).
    V8_5_8: "8.5.8", like V8_5_7 {
        not_found: NotFound::RetryAndWarn,
        not_found_line: NotFoundLine::Absent,
    }
    /// Blacklists an unknown store, and keeps learners in the demotion.
    V9_0_0Beta1: "9.0.0-beta.1", like V8_5_2 {
        not_found: NotFound::Blacklist,
    }
    /// PD's new line of May 2026: recovery as in 8.5.5, and another check of `store delete`
    /// (pd#9919). TiKV has no tag of that name; it is taken as its master was then.
    V26_3_0: "26.3.0" to "26.3.5", like V8_5_5 {
        not_found: NotFound::Blacklist,
        store_delete_check: StoreDeleteCheck::TikvStores,
        empty_store: EmptyStore::ByCachedSize,
    }
    /// PD's line of December 2026: TiFlash learners come first (pd#10928), and an Offline store is
    /// empty only without Regions, as in 8.5 (pd#11644). TiKV has no tag of that name; it is taken
    /// as its master was then.
    V26_9_0: "26.9.0" to "26.9.1", like V8_5_8 {
        recovery_abort: RecoveryAbort::Offered,
        store_delete_check: StoreDeleteCheck::TikvStores,
        missing_learner: MissingLearner::First,
        tombstone_heartbeats: TombstoneHeartbeats::Skipped,
        available_when: AvailableWhen::OneReplicaCountingAll,
    }
    /// The state of August 2026, before pd#11644. Stories and saved runs name it, so it does not
    /// follow the branch.
    Master: "master", like V26_9_0 {
        empty_store: EmptyStore::ByCachedSize,
    }
    /// No release: 8.5.2 with the cures that were proposed for tikv#18440, and with those that
    /// `docs/findings` proposes for PD.
    Proposed: "proposed", like V8_5_2 {
        not_found: NotFound::Refresh,
        empty_store: EmptyStore::ByCompleteCache,
        stored_regions: StoredRegions::Replaceable,
        replica_change: ReplicaChange::WhenConverged,
    }
}

/// How well a release of the table matches one that is not in the table itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReleaseMatch {
    /// Both behave the same.
    Same,
    /// The requested release is newer than the table, so its changes are unknown.
    Newer,
    /// The table does not record the requested release's changes; the closest release substitutes.
    NotRecorded,
}

/// Exceptions to the rule that a missing line is represented by the first release of the line
/// before. Here PD's recovery or its rule checker is closer to another release.
const SUBSTITUTES: [(&str, Release, ReleaseMatch); 2] = [
    ("7.6.0", Release::V7_5_1, ReleaseMatch::NotRecorded),
    // It has no tag, but saved runs name it.
    ("9.0.0-beta.2", Release::V9_0_0Beta1, ReleaseMatch::Same),
];

impl Release {
    /// The newest published release with long-term support. The table goes on after it, with
    /// interim releases and unreleased code.
    pub fn latest() -> Release {
        let latest = Release::ALL.into_iter().rfind(|release| !release.is_interim());
        latest.expect("the table has releases with long-term support")
    }

    /// The release of this name, e.g. `8.5.2` or `v8.5.2`, or its closest substitute.
    pub fn from_name(name: &str) -> Option<Release> {
        Release::closest(name).map(|(release, _)| release)
    }

    /// The release that differs from `behaviors` in the fewest behaviors; the newest of several.
    pub fn closest_to_behaviors(behaviors: &ReleaseBehaviors) -> Release {
        // `PlanResend` counts for all of pd#10639. Five differences from one pull request would
        // make 8.5.8 without it report itself as 8.5.5.
        let mut counted = ReleaseBehavior::ALL.to_vec();
        counted.retain(|behavior| !ReleaseBehavior::CHANGED_WITH_PLAN_RESEND.contains(behavior));

        let difference_count = |release: &Release| {
            let in_release = release.behaviors();
            let differs =
                |behavior: &&ReleaseBehavior| behavior.get(&in_release) != behavior.get(behaviors);
            counted.iter().filter(differs).count()
        };
        Release::ALL.into_iter().rev().min_by_key(difference_count).expect("there are releases")
    }

    /// The known release that represents the one of this name, and how well it matches. `None` if
    /// the name is no version, or one that is too old to simulate.
    pub fn closest(given: &str) -> Option<(Release, ReleaseMatch)> {
        let name = given.strip_prefix('v').unwrap_or(given);
        // Links saved by earlier versions of this program use this name.
        let name = if name == "6.1.0-rc" { Release::Before6_1_0.name() } else { name };
        if let Some(exact) = Release::ALL.into_iter().find(|release| release.name() == name) {
            return Some((exact, ReleaseMatch::Same));
        }
        // A few names have a fixed substitute.
        if let Some((_, release, release_match)) =
            SUBSTITUTES.into_iter().find(|(other, ..)| *other == name)
        {
            return Some((release, release_match));
        }

        // Otherwise go by the version number, preferring a release of the same line.
        let (wanted, suffix) = Version::parse_with_suffix(given)?;
        if wanted < Version::OLDEST_SIMULATED || !is_valid_suffix(suffix) {
            return None;
        }
        Release::closest_in_line(wanted, !suffix.is_empty())
            .or_else(|| Release::closest_in_other_line(wanted))
    }

    /// The newest release of `wanted`'s line that is not newer than `wanted`. Lines are never
    /// compared by number alone: 7.5.7 has fixes that 8.5.1 lacks. A suffix, as in `9.0.0-beta.3`
    /// or `7.5.6-hotfix`, counts as changes that are not recorded.
    fn closest_in_line(wanted: Version, has_suffix: bool) -> Option<(Release, ReleaseMatch)> {
        let (_, release) = Release::numbered()
            .rfind(|(version, _)| version.line() == wanted.line() && *version <= wanted)?;
        // The table knows a release up to its last patch. A later patch may behave differently.
        let is_in_table =
            Version::parse_plain(release.last_patch()).is_some_and(|last| wanted <= last);
        let release_match = if !is_in_table {
            ReleaseMatch::Newer
        } else if has_suffix {
            ReleaseMatch::NotRecorded
        } else {
            ReleaseMatch::Same
        };
        Some((release, release_match))
    }

    /// The substitute for a version whose own line has no known release up to it. That is the first
    /// release (x.y.0) of the nearest earlier line, because the fixes in that line's later patches
    /// need not be in `wanted`.
    fn closest_in_other_line(wanted: Version) -> Option<(Release, ReleaseMatch)> {
        let first_of_previous_line =
            Release::numbered().rfind(|(version, _)| version.patch == 0 && *version <= wanted);
        if let Some((_, release)) = first_of_previous_line {
            let is_newer_than_all = Release::numbered().all(|(version, _)| version < wanted);
            let release_match =
                if is_newer_than_all { ReleaseMatch::Newer } else { ReleaseMatch::NotRecorded };
            return Some((release, release_match));
        }

        // Of 5.x, the table has only the last releases of two lines, so take the next newer one.
        let (_, next) = Release::numbered().find(|(version, _)| *version > wanted)?;
        Some((next, ReleaseMatch::NotRecorded))
    }

    /// The releases that can substitute for a version number, with their own numbers, oldest first.
    fn numbered() -> impl DoubleEndedIterator<Item = (Version, Release)> {
        // 5.0.0 has a fix that its release candidate lacks (tikv#9593).
        let releases = Release::ALL.into_iter().filter(|release| *release != Release::V5_0_0Rc);
        releases.filter_map(|release| Some((Version::parse(release.name())?, release)))
    }

    /// Whether the release lies between the lines with long-term support, which include 5.4 here.
    /// Nobody should upgrade to such a release for a fix.
    pub fn is_interim(self) -> bool {
        const LTS: [(u32, u32); 7] = [(5, 4), (6, 1), (6, 5), (7, 1), (7, 5), (8, 1), (8, 5)];
        Version::parse_plain(self.name()).is_none_or(|version| !LTS.contains(&version.line()))
    }

    /// Whether its pd-ctl accepts the beginning of a subcommand, as it does before 8.3 (pd#8414).
    /// This is no release behavior, because a cluster only ever gets the whole command.
    pub fn accepts_abbreviations(self) -> bool {
        self < Release::V8_3_0
    }

    /// Whether its PD orders even a single change of members in the field `change_peer_v2`, as it
    /// does from 6.3 on (pd#5408). This is no release behavior, because both fields have the same
    /// effect.
    pub fn orders_every_change_as_v2(self) -> bool {
        self >= Release::V6_3_0
    }

    /// Whether only PD has tags of its name, and TiKV has none.
    pub fn is_pd_only(self) -> bool {
        matches!(self, Release::V26_3_0 | Release::V26_9_0)
    }

    /// The line of a release with long-term support, such as `8.5`.
    pub fn line(self) -> Option<&'static str> {
        let (line, _) = self.name().rsplit_once('.')?;
        (!self.is_interim()).then_some(line)
    }

    /// The number of the last patch release that behaves like it. An upgrade goes to that one,
    /// which has fixes that the table does not record.
    pub fn last_patch(self) -> &'static str {
        self.last_equivalent_patch().unwrap_or(self.name())
    }

    /// The newest release of its line with long-term support. Only such a release is advised: an
    /// earlier one can have a change that was reverted, as 8.5.7 has (tikv#19980).
    pub fn newest_of_line(self) -> Option<Release> {
        let line = self.line()?;
        Release::ALL.into_iter().rfind(|other| other.line() == Some(line))
    }

    /// The version of this name, if it is a later patch release that behaves like one of the table,
    /// as 7.5.6 does like 7.5.5. A name whose behaviors are only a guess is none.
    pub fn later_patch(name: &str) -> Option<Version> {
        let version = Version::parse_plain(name)?;
        let (release, release_match) = Release::closest(name)?;
        let is_later = Version::parse_plain(release.name()).is_some_and(|first| first < version);
        (is_later && release_match == ReleaseMatch::Same).then_some(version)
    }

    /// Its name for a user who has named these `versions`: the one that it stands for, if any.
    pub fn name_among(self, versions: &[Version]) -> String {
        let mut names = versions.iter().map(Version::to_string);
        let own = names.find(|name| Release::from_name(name) == Some(self));
        own.unwrap_or_else(|| self.name().to_owned())
    }

    /// The names of the patch releases that it stands for, oldest first.
    pub fn patches(self) -> Vec<String> {
        match [self.name(), self.last_patch()].map(Version::parse_plain) {
            [Some(first), Some(last)] => (first.patch..=last.patch)
                .map(|patch| Version { patch, ..first }.to_string())
                .collect(),
            _ => vec![self.name().to_owned()],
        }
    }

    /// The range of patch releases that behave the same: `8.5.2–8.5.3`.
    pub fn range(self) -> String {
        match self.last_equivalent_patch() {
            Some(last) => format!("{}–{last}", self.name()),
            None => self.name().to_owned(),
        }
    }
}

/// Whether a suffix, such as `-beta.1`, is empty or can be part of a release's name.
fn is_valid_suffix(suffix: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || ".-_".contains(c);
    suffix != "-" && suffix.chars().all(is_allowed)
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_lead_back_to_their_release() {
        for release in Release::ALL {
            assert_eq!(Release::closest(release.name()), Some((release, ReleaseMatch::Same)));
        }
        assert_eq!(Release::from_name("v8.5.2"), Some(Release::V8_5_2));
    }

    /// A release behaves as the newest one of its line that is not newer.
    #[test]
    fn every_patch_release_is_known() {
        let expected = [
            ("5.1.4", Release::V5_2_4, ReleaseMatch::NotRecorded),
            ("5.3.1", Release::V5_4_3, ReleaseMatch::NotRecorded),
            ("6.1.5", Release::V6_1_4, ReleaseMatch::Same),
            ("6.5.12", Release::V6_5_11, ReleaseMatch::Same),
            ("7.1.5", Release::V7_1_4, ReleaseMatch::Same),
            ("7.5.3", Release::V7_5_2, ReleaseMatch::Same),
            ("7.5.8", Release::V7_5_7, ReleaseMatch::Same),
            ("7.5.9", Release::V7_5_7, ReleaseMatch::Newer),
            ("8.5.1", Release::V8_5_0, ReleaseMatch::Same),
            ("v8.5.3", Release::V8_5_2, ReleaseMatch::Same),
            ("8.5.6", Release::V8_5_5, ReleaseMatch::Same),
            ("8.5.9", Release::V8_5_8, ReleaseMatch::Newer),
            ("26.3.5", Release::V26_3_0, ReleaseMatch::Same),
            ("26.3.6", Release::V26_3_0, ReleaseMatch::Newer),
            ("26.4.0", Release::V26_3_0, ReleaseMatch::NotRecorded),
            ("v26.9.1", Release::V26_9_0, ReleaseMatch::Same),
            ("26.10.0", Release::V26_9_0, ReleaseMatch::Newer),
            ("7.6.0", Release::V7_5_1, ReleaseMatch::NotRecorded),
            ("8.4.0", Release::V8_3_0, ReleaseMatch::NotRecorded),
            ("9.0.0-beta.2", Release::V9_0_0Beta1, ReleaseMatch::Same),
            ("v9.0.0-beta.3", Release::V9_0_0Beta1, ReleaseMatch::Newer),
            ("9.0.0", Release::V9_0_0Beta1, ReleaseMatch::Newer),
            ("27.0.0-rc.1", Release::V26_9_0, ReleaseMatch::Newer),
            ("8.5.0-alpha", Release::V8_5_0, ReleaseMatch::NotRecorded),
            ("7.5.6-20250401-1a2b3c4", Release::V7_5_5, ReleaseMatch::NotRecorded),
        ];
        for (name, release, likeness) in expected {
            assert_eq!(Release::closest(name), Some((release, likeness)), "{name}");
        }
        for wrong in
            ["", "8.5", "8.5.x", "8.5.+2", "8.5.2.1", "4.0.16", "3.0.0", "8.5.2-", "8.5.2-é"]
        {
            assert_eq!(Release::closest(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn the_latest_release_is_the_highest_patch_with_long_term_support() {
        let latest = Release::latest();
        let number = |release: Release| Version::parse_plain(release.last_patch());
        for release in Release::ALL.into_iter().filter(|release| !release.is_interim()) {
            assert!(number(release) <= number(latest), "{release} is newer than {latest}");
        }
        assert_eq!(latest.newest_of_line(), Some(latest));
        for unsupported in [Release::V9_0_0Beta1, Release::V26_9_0, Release::Master] {
            assert_ne!(latest, unsupported);
        }
    }

    #[test]
    fn a_line_ends_with_its_newest_patch_release() {
        let newest = |release: Release| release.newest_of_line().map(Release::last_patch);
        assert_eq!(newest(Release::V6_5_0), Some("6.5.12"));
        assert_eq!(newest(Release::V7_5_2), Some("7.5.8"));
        assert_eq!(newest(Release::V8_5_7), Some("8.5.8"));
        assert_eq!(newest(Release::V8_3_0), None);
    }

    /// Where one release says that others behave like it, the next of its line follows them, and
    /// differs.
    #[test]
    fn no_patch_release_is_left_out_or_there_twice() {
        for pair in Release::ALL.windows(2) {
            let [Some(before), Some(next)] =
                [pair[0], pair[1]].map(|r| Version::parse_plain(r.name()))
            else {
                continue;
            };
            let last = pair[0].last_equivalent_patch().and_then(Version::parse).unwrap_or(before);
            if before.line() == next.line() {
                assert_eq!(last.patch + 1, next.patch, "{} and {}", pair[0], pair[1]);
                assert_ne!(pair[0].behaviors(), pair[1].behaviors(), "{} and {}", pair[0], pair[1]);
            }
        }
    }

    /// Asserts the value of a behavior in the release before a change, and in the one that has it.
    #[track_caller]
    fn assert_change<B: BehaviorValue + PartialEq + fmt::Debug>(
        before: (&str, B),
        after: (&str, B),
    ) {
        for (name, expected) in [before, after] {
            let release = Release::from_name(name).expect("a release");
            assert_eq!(B::ALL[B::BEHAVIOR.get(&release.behaviors())], expected, "{name}");
        }
    }

    #[test]
    fn behaviors_change_with_the_release_that_has_the_pull_request() {
        // tikv#18746
        assert_change(("8.5.3", ConnectTimeoutLog::Error), ("8.5.4", ConnectTimeoutLog::Warn));
        // tikv#17821
        assert_change(("7.5.4", RaftQueue::Holds8192), ("7.5.5", RaftQueue::Holds16384));
        assert_change(("8.1.2", RaftQueue::Holds8192), ("8.5.0", RaftQueue::Holds16384));
        // pd#5403
        assert_change(("6.2.0", FailedStoresFrom::Command), ("6.3.0", FailedStoresFrom::Voters));
        // pd#6691
        assert_change(("6.5.3", FailedStoresFrom::Voters), ("6.5.4", FailedStoresFrom::AllPeers));
        assert_change(("7.1.0", FailedStoresFrom::Voters), ("7.1.1", FailedStoresFrom::AllPeers));
        assert_change(("7.2.0", FailedStoresFrom::Voters), ("7.3.0", FailedStoresFrom::AllPeers));
        // PD: `rule_checker.go:fixOrphanPeers`
        assert_change(("6.1.3", OrphanRules::WhenHealthy), ("6.1.4", OrphanRules::UnhealthyToo));
        assert_change(("6.5.0", OrphanRules::WhenHealthy), ("6.5.1", OrphanRules::UnhealthyToo));
        // pd#6831
        assert_change(("6.5.3", OrphanRules::UnhealthyToo), ("6.5.4", OrphanRules::SurplusToo));
        assert_change(("7.1.1", OrphanRules::UnhealthyToo), ("7.1.2", OrphanRules::SurplusToo));
        // PD: `unsafe_recovery_controller.go`
        assert_change(("6.2.0", ShowWords::OneString), ("6.3.0", ShowWords::Details));
        assert_change(("7.1.6", ShowWords::Details), ("7.2.0", ShowWords::Capitals));
        // pd#5310
        assert_change(
            ("6.1.6", UnknownStoreReply::GrpcError),
            ("6.1.7", UnknownStoreReply::Header),
        );
        // tikv#13677
        assert_change(("6.1.6", Reconnect::Growing), ("6.1.7", Reconnect::FiveSeconds));
        assert_change(("6.3.0", Reconnect::Growing), ("6.4.0", Reconnect::FiveSeconds));
        // tikv#15578
        assert_change(
            ("6.5.4", ForcedProposals::MembershipOnly),
            ("6.5.5", ForcedProposals::RollbackMergeToo),
        );
        assert_change(
            ("7.1.1", ForcedProposals::MembershipOnly),
            ("7.1.2", ForcedProposals::RollbackMergeToo),
        );
        assert_change(
            ("7.3.0", ForcedProposals::MembershipOnly),
            ("7.4.0", ForcedProposals::RollbackMergeToo),
        );
        // pd#6107
        assert_change(("6.1.3", RecoveryTimeout::Kept), ("6.1.4", RecoveryTimeout::Ignored));
        // pd#6108
        assert_change(("6.1.5", RecoveryTimeout::Ignored), ("6.1.6", RecoveryTimeout::Kept));
        // pd#6107
        assert_change(("6.3.0", RecoveryTimeout::Kept), ("6.4.0", RecoveryTimeout::Ignored));
        // pd#6108
        assert_change(("6.5.1", RecoveryTimeout::Ignored), ("6.5.2", RecoveryTimeout::Kept));
        assert_change(("6.6.0", RecoveryTimeout::Ignored), ("7.0.0", RecoveryTimeout::Kept));
        // tikv#19082
        assert_change(("8.5.4", DownMembers::KeepAwake), ("8.5.5", DownMembers::LeftOut));
        // PD: `checkReplicaBeforeOfflineStore`
        assert_change(
            ("5.4.3", StoreDeleteCheck::Unchecked),
            ("6.1.0", StoreDeleteCheck::AllStores),
        );
        // pd#10349
        assert_change(
            ("8.5.8", StoreDeleteCheck::AllStores),
            ("26.3.0", StoreDeleteCheck::TikvStores),
        );
        // pd#5045
        assert_change(("5.4.3", OnlineRecovery::Experiment), ("6.1.0", OnlineRecovery::Staged));
        // tikv#18760
        assert_change(("8.5.4", LearnersOnDemotion::Keep), ("8.5.5", LearnersOnDemotion::Remove));
        // pd#5652
        assert_change(
            ("6.1.7", StoreCounting::OnRegionHeartbeat),
            ("6.5.0", StoreCounting::Continuous),
        );
        // pd#5726
        assert_change(("6.1.7", OldTombstones::Kept), ("6.5.0", OldTombstones::Erased));
        // pd#6468
        assert_change(("6.5.2", RestartLabels::Replaced), ("6.5.3", RestartLabels::Merged));
        // pd#7249
        assert_change(
            ("6.5.5", DisconnectedPeers::Healthy),
            ("6.5.6", DisconnectedPeers::Unhealthy),
        );
        assert_change(
            ("7.1.2", DisconnectedPeers::Healthy),
            ("7.1.3", DisconnectedPeers::Unhealthy),
        );
        // pd#7342
        assert_change(
            ("7.5.8", DisconnectedPeers::Unhealthy),
            ("8.0.0", DisconnectedPeers::ReplacedIfPending),
        );
        // pd#6574
        assert_change(("6.5.2", SecondOrphan::Kept), ("6.5.3", SecondOrphan::Removed));
        // pd#7581
        assert_change(("6.5.6", SecondOrphan::Removed), ("6.5.7", SecondOrphan::Kept));
        // pd#6574
        assert_change(("7.1.0", SecondOrphan::Kept), ("7.1.1", SecondOrphan::Removed));
        // pd#7581
        assert_change(("7.1.3", SecondOrphan::Removed), ("7.1.4", SecondOrphan::Kept));
        assert_change(("7.5.0", SecondOrphan::Removed), ("7.5.1", SecondOrphan::Kept));
        // PD: `isolationFilter.Target`
        assert_change(("6.1.7", SingleReplica::ReplacedAnywhere), ("6.2.0", SingleReplica::Stuck));
        // pd#7996
        assert_change(("6.5.9", SingleReplica::Stuck), ("6.5.10", SingleReplica::Replaced));
        assert_change(("7.1.5", SingleReplica::Stuck), ("7.1.6", SingleReplica::Replaced));
        assert_change(("7.5.1", SingleReplica::Stuck), ("7.5.2", SingleReplica::Replaced));
        assert_change(("8.1.0", SingleReplica::Stuck), ("8.1.1", SingleReplica::Replaced));
        // pd#5754
        assert_change(("6.4.0", DetectedStores::Withheld), ("6.5.0", DetectedStores::Sent));
        // PD: `evict_leader.go`
        assert_change(("8.2.0", PdCommands::DeleteStoredRegion), ("8.3.0", PdCommands::EvictBatch));
        // PD: `store_command.go`
        assert_change(("5.4.3", StoreFields::State), ("6.0.0", StoreFields::NodeState));
        // pd#8486
        assert_change(("6.5.10", EngineLabel::Checked), ("6.5.11", EngineLabel::Skipped));
        assert_change(("7.1.5", EngineLabel::Checked), ("7.1.6", EngineLabel::Skipped));
        assert_change(("7.5.3", EngineLabel::Checked), ("7.5.4", EngineLabel::Skipped));
        assert_change(("8.1.1", EngineLabel::Checked), ("8.1.2", EngineLabel::Skipped));
        assert_change(("8.2.0", EngineLabel::Checked), ("8.3.0", EngineLabel::Skipped));
        // tikv#16174
        for (before, after) in [("7.1.3", "7.1.4"), ("7.5.0", "7.5.1"), ("6.5.12", "8.0.0")] {
            assert_change(
                (before, VoterChangeCheck::Logs),
                (after, VoterChangeCheck::HeartbeatsToo),
            );
        }
        // pd#7219
        assert_change(("7.1.2", RuleSwap::Stuck), ("7.1.3", RuleSwap::Swaps));
        // pd#10639
        assert_change(("8.5.6", OverlapCheck::Partial), ("8.5.7", OverlapCheck::Complete));
        assert_change(("26.3.5", OverlapCheck::Partial), ("26.9.0", OverlapCheck::Complete));
        // pd#10641
        assert_change(("26.3.5", RecoveryAbort::Absent), ("26.9.0", RecoveryAbort::Offered));
        // pd#10928
        assert_change(
            ("26.3.5", MissingLearner::AfterOfflinePeer),
            ("26.9.0", MissingLearner::First),
        );
        // pd#11127
        assert_change(
            ("26.3.5", TombstoneHeartbeats::Accepted),
            ("26.9.0", TombstoneHeartbeats::Skipped),
        );
        // pd#11644
        assert_change(("26.3.5", EmptyStore::ByCachedSize), ("26.9.0", EmptyStore::ByCache));
    }

    /// Saved runs that name only `plan_resend` rely on this.
    #[test]
    fn each_release_has_all_of_pd_10639_or_nothing() {
        for release in Release::ALL {
            let behaviors = release.behaviors();
            let expected = ReleaseBehavior::PlanResend.get(&behaviors);
            for behavior in ReleaseBehavior::CHANGED_WITH_PLAN_RESEND {
                assert_eq!(behavior.get(&behaviors), expected, "{release}: {behavior:?}");
            }
        }
    }

    #[test]
    fn every_value_of_a_behavior_can_be_set_and_some_release_has_it() {
        let oldest = Release::V5_0_0Rc.behaviors();
        for behavior in ReleaseBehavior::ALL {
            for value in 0..behavior.values() {
                assert_eq!(behavior.get(&behavior.set(oldest, value)), value, "{behavior:?}");
                let has = |release: Release| behavior.get(&release.behaviors()) == value;
                assert!(Release::ALL.into_iter().any(has), "{behavior:?} {value}");
            }
            assert_eq!(behavior.set(oldest, 99), oldest);
        }
    }
}
