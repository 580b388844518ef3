//! The texts for the behaviors that differ between releases: the question that each decides, a
//! label for each of its values, and the issue, pull request or version that the value comes from.

pub use sim::release::ReleaseBehavior;
use sim::{Release, ReleaseBehaviors};

use crate::Lang;

/// The description of one value of a behavior.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BehaviorValueText {
    /// The value in a few words.
    pub label: &'static str,
    /// The issue, pull request or version that the value comes from.
    pub source: &'static str,
}

/// The texts for one behavior.
struct BehaviorTexts {
    behavior: ReleaseBehavior,
    /// The text key of the question that the behavior decides.
    question: &'static str,
    /// Each value's label and source. A label is a text key, or a literal that needs no
    /// translation.
    values: &'static [(&'static str, &'static str)],
}

/// The texts for all behaviors. Each behavior's values are listed in the order of its enum.
const BEHAVIOR_TEXTS: [BehaviorTexts; ReleaseBehavior::ALL.len()] = [
    BehaviorTexts {
        behavior: ReleaseBehavior::LearnersOnDemotion,
        question: "behavior-learners-on-demotion",
        values: &[("value-kept-as-members", "tikv#18458"), ("value-removed", "tikv#18760")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::OrphanedPeers,
        question: "behavior-orphaned-peers",
        values: &[("value-ignored", "pd#9624"), ("value-orphans-listed", "pd#9554")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::NotFound,
        question: "behavior-not-found",
        values: &[
            ("value-retries-forever", "tikv#17875"),
            ("value-blacklists-the-store", "tikv#18023"),
            ("value-retries-logs-less", "tikv#19993"),
            ("value-refreshes-stores-and-members", "tikv#18440, proposed"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::NotFoundLine,
        question: "behavior-not-found-line",
        values: &[("value-absent", "7.4"), ("INFO", "tikv#15677")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::UnknownStoreReply,
        question: "behavior-unknown-store-reply",
        values: &[("value-grpc-error", "6.1.6"), ("value-response-header", "pd#5310")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::TombstoneAnswer,
        question: "behavior-tombstone-answer",
        values: &[
            ("value-retries-forever", "tikv#9590"),
            ("value-blacklists-the-tombstone", "tikv#9593"),
            ("value-blacklists-it-by-the-error-type", "tikv#15677"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::Reconnect,
        question: "behavior-reconnect",
        values: &[("value-1-s-to-5-s", "6.3"), ("value-5-s", "tikv#13677")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::Connections,
        question: "behavior-connections",
        values: &[("value-one", "8.5.3"), ("value-by-cpu-cores-up-to-four", "8.5.4")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::RaftQueue,
        question: "behavior-raft-queue",
        values: &[("4096", "5.0.3"), ("8192", "5.0.4"), ("16384", "tikv#17821")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::ConnectTimeoutLog,
        question: "behavior-connect-timeout-log",
        values: &[("ERROR", "8.5.3"), ("WARN", "tikv#18746")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::DownMembers,
        question: "behavior-down-members",
        values: &[("value-keep-it-awake", "tikv#19070"), ("value-are-left-out", "tikv#19082")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::SnapshotCancel,
        question: "behavior-snapshot-cancel",
        values: &[
            ("value-when-the-log-is-cut", "tikv#18873"),
            ("value-when-other-peers-are-ahead", "tikv#18872"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::OnlineRecovery,
        question: "behavior-online-recovery",
        values: &[
            ("value-not-available", "5.2"),
            ("value-experiment", "5.3"),
            ("value-in-stages", "6.1"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::RecoveryTimeout,
        question: "behavior-recovery-timeout",
        values: &[("value-is-ignored", "pd#6107"), ("value-ends-it", "pd#6108")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::TiflashReports,
        question: "behavior-tiflash-reports",
        values: &[("value-not-collected", "pd#5044"), ("value-collected", "pd#5045")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::ResidualJoint,
        question: "behavior-residual-joint",
        values: &[("value-never-reports", "tikv#12644"), ("value-reports", "tikv#12657")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::ForcedCommit,
        question: "behavior-forced-commit",
        values: &[("value-voters-and-learners", "tikv#18197"), ("value-voters-only", "tikv#18211")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::ForcedProposals,
        question: "behavior-forced-proposals",
        values: &[
            ("value-membership-changes", "tikv#15580"),
            ("value-merge-rollback-too", "tikv#15578"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::FailedStoresFrom,
        question: "behavior-failed-stores-from",
        values: &[
            ("value-not-available", "pd#5403"),
            ("value-voters", "pd#6690"),
            ("value-all-peers", "pd#6691"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::DetectedStores,
        question: "behavior-detected-stores",
        values: &[("value-detected-withheld", "pd#5753"), ("value-detected-sent", "pd#5754")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::LeaderChoice,
        question: "behavior-leader-choice",
        values: &[("value-log", "8.0"), ("value-log-and-applied-index", "pd#7920")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::PlanResend,
        question: "behavior-plan-resend",
        values: &[("value-40-s", "8.5.6"), ("value-60-s", "8.5.7")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::RecoveryFlags,
        question: "behavior-recovery-flags",
        values: &[("value-not-available", "8.5.6"), ("value-available", "pd#10639")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::OverlapCheck,
        question: "behavior-overlap-check",
        values: &[("value-overlap-partial", "8.5.6"), ("value-overlap-complete", "pd#10639")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::LastRegionStore,
        question: "behavior-last-region-store",
        values: &[("value-tikv-or-tiflash", "8.5.6"), ("value-tikv-only", "pd#10639")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::LastRegionListing,
        question: "behavior-last-region-listing",
        values: &[("value-last-region-omitted", "8.5.6"), ("value-last-region-listed", "pd#10639")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::RecoveryAbort,
        question: "behavior-recovery-abort",
        values: &[("value-not-available", "pd#10640"), ("value-available", "pd#10641")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::ShowWords,
        question: "behavior-show-words",
        values: &[
            ("value-one-string", "6.2"),
            ("value-with-details", "6.3"),
            ("value-with-details-capitalized", "7.2"),
            ("value-with-created-regions", "pd#6869"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::OrphanRules,
        question: "behavior-orphan-rules",
        values: &[
            ("value-if-all-other-peers-are-healthy", "6.5.0"),
            ("value-also-unhealthy-ones-of-two", "6.1.4, 6.5.1"),
            ("value-also-if-replicas-are-in-excess", "pd#6831"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::StoreDeleteCheck,
        question: "behavior-store-delete-check",
        values: &[
            ("value-no-stores", "6.0"),
            ("value-all-stores", "6.1"),
            ("value-tikv-stores", "pd#9919, pd#10349"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::MissingLearner,
        question: "behavior-missing-learner",
        values: &[("value-after-it", "pd#10924"), ("value-before-it", "pd#10928")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::EmptyStore,
        question: "behavior-empty-store",
        values: &[
            ("value-no-region-is-cached-there", "8.5.8"),
            ("value-and-the-cache-is-complete", "proposed"),
            ("value-its-cached-regions-have-no-size", "pd#9333"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::TombstoneHeartbeats,
        question: "behavior-tombstone-heartbeats",
        values: &[("value-accepted", "8.5.8"), ("value-skipped", "pd#11127")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::StoredRegions,
        question: "behavior-stored-regions",
        values: &[
            ("value-makes-older-heartbeats-stale", "every release"),
            ("value-gives-way-to-any-heartbeat", "proposed"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::AvailableWhen,
        question: "behavior-available-when",
        values: &[
            ("value-one-learner", "6.1"),
            ("value-all-its-learners", "7.x"),
            ("value-one-learner-counting-all", "tidb#67935"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::ReplicaChange,
        question: "behavior-replica-change",
        values: &[
            ("value-immediately", "every release"),
            ("value-after-a-health-check", "tikv#18440, proposed"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::AnswerWords,
        question: "behavior-answer-words",
        values: &[
            ("value-success-alone", "7.3"),
            ("value-pd-words-stray-quote", "pd#6927"),
            ("value-pd-words", "pd#8309"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::DefaultSchedulers,
        question: "behavior-default-schedulers",
        values: &[
            ("value-balance-only", "6.0"),
            ("split-bucket", "6.1"),
            ("balance-witness", "7.1"),
            ("evict-slow-store", "8.0"),
            ("evict-stopping-store", "8.5.5"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::StoreCounting,
        question: "behavior-store-counting",
        values: &[
            ("value-store-counting-on-region-heartbeat", "pd#4953"),
            ("value-store-counting-continuous", "pd#5652"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::LostPeerRemoval,
        question: "behavior-lost-peer-removal",
        values: &[
            ("value-lost-peer-removal-with-heartbeat", "pd#5279"),
            ("value-lost-peer-removal-times-out", "pd#5279"),
            ("value-lost-peer-removal-at-once", "pd#5315"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::RestartLabels,
        question: "behavior-restart-labels",
        values: &[
            ("value-restart-labels-merged", "pd#6468"),
            ("value-restart-labels-replaced", "pd#6467"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::EngineLabel,
        question: "behavior-engine-label",
        values: &[("value-engine-checked", "pd#8480"), ("value-engine-skipped", "pd#8486")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::StoreFields,
        question: "behavior-store-fields",
        values: &[("state", "5.4.3"), ("node_state", "6.0.0")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::DisconnectedPeers,
        question: "behavior-disconnected-peers",
        values: &[
            ("value-disconnected-peers-healthy", "pd#7249"),
            ("value-disconnected-peers-unhealthy", "pd#7240"),
            ("value-disconnected-peers-replaced-if-pending", "pd#7342"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::SecondOrphan,
        question: "behavior-second-orphan",
        values: &[
            ("value-second-orphan-kept", "pd#7581"),
            ("value-second-orphan-removed", "pd#7584"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::SingleReplica,
        question: "behavior-single-replica",
        values: &[
            ("value-single-replica-stuck", "pd#7808"),
            ("value-single-replica-replaced", "pd#7996"),
            ("value-single-replica-replaced-anywhere", "6.1"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::RuleSwap,
        question: "behavior-rule-swap",
        values: &[("value-rule-swap-stuck", "pd#7185"), ("value-rule-swap-swaps", "pd#7219")],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::OldTombstones,
        question: "behavior-old-tombstones",
        values: &[
            ("value-old-tombstones-kept", "pd#5348"),
            ("value-old-tombstones-erased", "pd#5726"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::PdCommands,
        question: "behavior-pd-commands",
        values: &[
            ("store delete", "6.0"),
            ("store cancel-delete", "pd#4100"),
            ("store label --delete", "pd#5510"),
            ("admin/storage/region", "7.3"),
            ("evict-leader batch", "8.3"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::DownTiflash,
        question: "behavior-down-tiflash",
        values: &[
            ("value-down-tiflash-blocks", "tidb#38484"),
            ("value-down-tiflash-skipped", "tidb#40872"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::VoterChangeCheck,
        question: "behavior-voter-change-check",
        values: &[
            ("value-voter-change-check-logs", "tikv#16174"),
            ("value-voter-change-check-heartbeats", "tikv#16486"),
        ],
    },
    BehaviorTexts {
        behavior: ReleaseBehavior::PrimaryRegionRoles,
        question: "behavior-primary-region",
        values: &[
            ("value-primary-region-followers", "tidb#37251"),
            ("value-primary-region-voters", "tidb#37565"),
        ],
    },
];

/// The question that a behavior decides.
pub fn question(behavior: ReleaseBehavior, lang: Lang) -> &'static str {
    lang.text(texts_of(behavior).question)
}

/// The label and the source of each value of a behavior, in the order of its enum.
pub fn values(behavior: ReleaseBehavior, lang: Lang) -> Vec<BehaviorValueText> {
    let describe = |&(label_key, source)| BehaviorValueText { label: lang.text(label_key), source };
    texts_of(behavior).values.iter().map(describe).collect()
}

/// The pull request that makes the difference between two values of a behavior, given as indexes.
/// Returns it with the index of the value that it introduced, or `None` if none is known.
/// Where a value took several pull requests, commas separate them.
pub fn pull_request(
    behavior: ReleaseBehavior,
    first: usize,
    second: usize,
) -> Option<(&'static str, usize)> {
    // Of two values, the buggy one cites the bug report as its source, and the fixed one cites the
    // pull request. Usually the fixed value is the later one. In a regression, the later value is
    // the buggy one, so the pull request is found at the earlier value.
    const REGRESSIONS: [ReleaseBehavior; 3] = [
        ReleaseBehavior::SnapshotCancel,
        ReleaseBehavior::RestartLabels,
        ReleaseBehavior::SecondOrphan,
    ];
    // These sources belong to later values, but are issues and not pull requests.
    const LATER_REPORTS: [&str; 3] = ["pd#6690", "pd#5279", "tikv#18440, proposed"];

    let index = if REGRESSIONS.contains(&behavior) { first.min(second) } else { first.max(second) };
    let (_, source) = texts_of(behavior).values[index];
    // A source without `#` is a version number.
    let is_pull_request = source.contains('#') && !LATER_REPORTS.contains(&source);
    is_pull_request.then_some((source, index))
}

fn texts_of(behavior: ReleaseBehavior) -> &'static BehaviorTexts {
    BEHAVIOR_TEXTS
        .iter()
        .find(|texts| texts.behavior == behavior)
        .expect("every knob has words, a test says")
}

/// The first release that has exactly these behaviors, if any does.
pub fn release_with_behaviors(behaviors: &ReleaseBehaviors) -> Option<Release> {
    Release::ALL.into_iter().find(|release| release.behaviors() == *behaviors)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_value_has_words() {
        for behavior in ReleaseBehavior::ALL.iter().copied() {
            for lang in Lang::ALL {
                assert_eq!(values(behavior, lang).len(), behavior.values(), "{behavior:?}");
                assert!(!question(behavior, lang).is_empty());
            }
        }
    }

    #[test]
    fn a_release_is_known_by_its_behaviors() {
        assert_eq!(release_with_behaviors(&Release::V8_5_7.behaviors()), Some(Release::V8_5_7));
        let mixed = ReleaseBehavior::PlanResend.set(Release::V8_5_2.behaviors(), 1);
        assert_eq!(release_with_behaviors(&mixed), None);
    }
}
