//! The reasons, other than an unmet goal, why an exercise is not solved: the student did damage, or
//! the run did not start as prescribed.

use commands::NodeNames;
use commands::words::Span;
use sim::{Release, StoreId};
use text::{Lang, text};

use crate::bilingual::Text;
use crate::file::{Ban, KeptReplicas, ReplicaKind};

/// Damage beyond what an exercise allows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Harm {
    /// An initial table was dropped. A new one of the same name does not have its rows.
    DroppedTable(String),
    LostWrites,
    /// A `forbid` or `never` rule was broken; with the author's reason, which may be empty.
    Banned(Ban, Text),
    /// The goals were not reached within this limit, in milliseconds.
    Late(u64),
    /// Tables were unwritable for longer than this limit, in milliseconds.
    Downtime(u64),
    /// The student's commands interrupted clients for longer than this limit, in milliseconds.
    Outage(u64),
    /// Clients gave up more writes than this limit.
    Failures(u64),
    /// One command has started the nodes of these stores, which an unsafe recovery had given up.
    StartedGivenUp(Vec<StoreId>),
    /// An unsafe recovery has given up this stopped store, which a goal needs to run.
    GaveUpNeeded(StoreId),
    /// One command has destroyed replicas of these working stores before PD had replaced them.
    DestroyedReplicas(Vec<StoreId>),
    /// A store that ran at the start is stopped.
    StoppedStore(StoreId),
    /// Clients no longer write to a table.
    StoppedWrites,
    /// A table that was writable at the start is not.
    Unwritable(String),
    /// A Region has fewer live replicas than this rule asks for.
    FewReplicas(KeptReplicas),
    /// The configuration gives a Region fewer replicas than this rule asks for.
    FewReplicasConfigured(KeptReplicas),
}

impl Harm {
    /// Whether it cannot be undone.
    pub fn is_final(&self) -> bool {
        !matches!(
            self,
            Harm::StoppedStore(_)
                | Harm::StoppedWrites
                | Harm::Unwritable(_)
                | Harm::FewReplicas(_)
                | Harm::FewReplicasConfigured(_)
        )
    }

    /// A sentence for the student, which calls the stores by their `names`.
    pub fn text(&self, names: &NodeNames, lang: Lang) -> String {
        match self {
            Harm::DroppedTable(table) => text!(lang, "harm-dropped", table),
            Harm::LostWrites => text!(lang, "exercise-lost-writes"),
            Harm::Banned(_, reason) if !reason.is_empty() => reason.get(lang).to_owned(),
            Harm::Banned(Ban::Command(command), _) => text!(lang, "harm-forbidden", command),
            Harm::Banned(Ban::State(state), _) => text!(lang, "harm-never", state),
            Harm::Late(ms) => text!(lang, "harm-late", time = Span(*ms)),
            Harm::Downtime(ms) => text!(lang, "harm-downtime", time = Span(*ms)),
            Harm::Outage(ms) => text!(lang, "harm-outage", time = Span(*ms)),
            Harm::Failures(most) => text!(lang, "harm-failures", most),
            Harm::StartedGivenUp(stores) => {
                text!(lang, "harm-given-up", stores = names.stores_with_ids(stores))
            }
            Harm::GaveUpNeeded(store) => {
                text!(lang, "harm-gave-up-needed", store = names.store_with_id(*store))
            }
            Harm::DestroyedReplicas(stores) => {
                text!(lang, "harm-destroyed-replicas", stores = names.stores_with_ids(stores))
            }
            Harm::StoppedStore(store) => {
                text!(lang, "exercise-stopped", store = names.store_with_id(*store))
            }
            Harm::StoppedWrites => text!(lang, "harm-stopped-writes"),
            Harm::Unwritable(table) => text!(lang, "harm-unwritable", table),
            Harm::FewReplicas(KeptReplicas { kind, at_least: count }) => match kind {
                ReplicaKind::Voters => text!(lang, "harm-few-voters", count),
                ReplicaKind::Tiflash(table) => text!(lang, "harm-few-tiflash", table, count),
            },
            Harm::FewReplicasConfigured(KeptReplicas { kind, at_least: count }) => match kind {
                ReplicaKind::Voters => text!(lang, "harm-few-voters-configured", count),
                ReplicaKind::Tiflash(table) => {
                    text!(lang, "harm-few-tiflash-configured", table, count)
                }
            },
        }
    }
}

/// How a run deviates from the start that its exercise prescribes. Such a run does not count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StartMismatch {
    /// It did not start in this release, or its behavior was changed without an upgrade.
    OtherRelease(Release),
    OtherSeed,
    /// This command was carried out before the exercise began.
    EarlyCommand(String),
    /// The steps were repeated, reordered, or delayed until nothing was left to do.
    OtherSteps,
}

impl StartMismatch {
    /// A sentence for the student.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            StartMismatch::OtherRelease(release) => text!(lang, "foul-release", release),
            StartMismatch::OtherSeed => text!(lang, "foul-seed"),
            StartMismatch::EarlyCommand(command) => text!(lang, "foul-early", command),
            StartMismatch::OtherSteps => text!(lang, "foul-steps"),
        }
    }
}
