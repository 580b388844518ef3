//! The translated texts for findings, health issues, and the stages and obstacles of a recovery.

use cluster_snapshot::Snapshot;
use commands::Naming;
use sim::StoreId;
use sim::event::RecoveryStage;
use sim::health::recovery::RecoveryObstacle;
use sim::health::{Code, HealthIssue};
use sim::region::{Peer, RegionEpoch};
use text::{Lang, short_list, text};

/// The context for turning causes and evidence into sentences.
#[derive(Clone, Copy)]
pub struct Wording<'a> {
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) lang: Lang,
    /// Whether the sentences are for the short report.
    pub(crate) is_brief: bool,
}

impl<'a> Wording<'a> {
    pub fn full(snapshot: &'a Snapshot, lang: Lang) -> Wording<'a> {
        Wording { snapshot, lang, is_brief: false }
    }

    pub fn brief(snapshot: &'a Snapshot, lang: Lang) -> Wording<'a> {
        Wording { snapshot, lang, is_brief: true }
    }

    /// Stores as an operator knows them: `TiKV 1 (10.0.1.1:20160)`.
    pub(crate) fn stores(self, ids: &[StoreId]) -> String {
        self.snapshot.describe_stores(ids, self.lang)
    }

    /// The name of a log. The short report leaves its folders out, unless they tell logs apart.
    pub(crate) fn log(self, path: &str) -> &str {
        let has_same_name = |other: &String| other != path && base_name(other) == base_name(path);
        let needs_path = !self.is_brief || self.snapshot.log_paths.iter().any(has_same_name);
        if needs_path { path } else { base_name(path) }
    }
}

fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

/// The name of a kind of finding, as a clause without a full stop.
pub fn code_name(code: Code, lang: Lang) -> &'static str {
    lang.text(code.name_key())
}

/// The meaning of a kind of finding for the cluster, in a sentence or two.
pub fn code_meaning(code: Code, lang: Lang) -> &'static str {
    lang.text(code.meaning_key())
}

/// How many names [`few_names`] lists.
const MAX_NAMES: usize = 3;

/// Names as a sentence lists them: `a`, `a and b`, `a, b and c`, or `a, b, c and 2 more`.
pub(crate) fn few_names(names: &[String], lang: Lang) -> String {
    match names {
        [] | [_] => lang.list(names),
        [first @ .., last] if names.len() <= MAX_NAMES => {
            text!(lang, "plan-page-and", first = lang.list(first), second = last)
        }
        _ => {
            let first = lang.list(&names[..MAX_NAMES]);
            text!(lang, "plan-and-more", first, more = names.len() - MAX_NAMES)
        }
    }
}

/// Adds the full stop that most texts lack. A text with an SQL query gets none, so that the query
/// can be copied.
pub fn sentence(text: &str, lang: Lang) -> String {
    if text.contains("SELECT ") { text.to_owned() } else { with_full_stop(text, lang) }
}

fn with_full_stop(text: &str, lang: Lang) -> String {
    if text.ends_with(['.', '。', ':', '：', ';']) {
        return text.to_owned();
    }
    text!(lang, "sentence-ended", text)
}

/// The words that name something else in a sentence about a cluster.
const TERMS: [&str; 7] = ["region", "store", "replica", "peer", "leader", "table", "row"];

/// What a group of a location label is called. Only `zone` is translated. A label such as `Region`
/// gets quotation marks, so that nobody takes it for TiKV's term.
pub fn label_name(label: &str, lang: Lang) -> String {
    let label = label.to_ascii_lowercase();
    if label == "zone" {
        text!(lang, "label-zone")
    } else if TERMS.contains(&label.as_str()) {
        text!(lang, "label-quoted", label)
    } else {
        text!(lang, "label-other", label)
    }
}

/// Makes a clause the start of a sentence. In Chinese, the English terms keep their case.
pub(crate) fn capitalize(clause: &str, lang: Lang) -> String {
    let mut text = clause.to_owned();
    if let (Lang::En, Some(first)) = (lang, text.get_mut(..1)) {
        first.make_ascii_uppercase();
    }
    text
}

/// Continues a text with the `next` sentence.
pub fn join_sentences(first: &str, next: &str, lang: Lang) -> String {
    text!(lang, "sentences-joined", first = with_full_stop(first, lang), next)
}

/// Why no unsafe recovery is advised.
pub fn obstacle_text(obstacle: &RecoveryObstacle, lang: Lang) -> String {
    match obstacle {
        RecoveryObstacle::StoresInDoubt => text!(lang, "warn-stores-in-doubt"),
        RecoveryObstacle::OfflineInDoubt { stores, lost } => {
            text!(lang, "warn-offline-in-doubt", stores = short_list(lang, stores), lost)
        }
        RecoveryObstacle::AlreadyRecovered => text!(lang, "warn-already-recovered"),
        RecoveryObstacle::NoTikvStore => text!(lang, "warn-no-tikv-store"),
        RecoveryObstacle::MetadataLost => text!(lang, "warn-metadata-lost"),
        RecoveryObstacle::NoRecovery => text!(lang, "warn-no-recovery"),
        RecoveryObstacle::OnlyWitnesses(regions) => {
            text!(lang, "warn-only-witnesses", regions = short_list(lang, regions))
        }
        RecoveryObstacle::StillUp(stores) => {
            text!(lang, "warn-still-up", stores = short_list(lang, stores))
        }
        RecoveryObstacle::OfflineNamed(stores) => {
            text!(lang, "warn-offline-named", stores = short_list(lang, stores))
        }
        RecoveryObstacle::UnlistedLeaders(stores) => {
            text!(lang, "warn-unlisted-leaders", stores = short_list(lang, stores))
        }
    }
}

/// Describes a health issue in one sentence.
pub fn issue_text(issue: &HealthIssue, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    match issue {
        HealthIssue::PdSilent => lang.text("issue-pd-silent").to_owned(),
        HealthIssue::NoLeader { region, quorum_lost: true, .. } => {
            text!(lang, "issue-no-quorum", region)
        }
        HealthIssue::NoLeader { region, quorum_lost: false, .. } => {
            text!(lang, "issue-no-leader", region)
        }
        HealthIssue::CannotCommit(region) => text!(lang, "issue-cannot-commit", region),
        HealthIssue::UnknownToPd(region) => text!(lang, "issue-unknown-to-pd", region),
        HealthIssue::RefusedByPd { region, by } => text!(lang, "issue-refused-by-pd", region, by),
        HealthIssue::RowsWithoutRegion => lang.text("issue-rows-without-region").to_owned(),
        HealthIssue::OfflineStoreAtRisk(store) => text!(naming, "issue-offline-at-risk", store),
        HealthIssue::LookedUpInVain { by, store } => {
            text!(naming, "issue-lookup", by = naming.store(*by), store)
        }
        HealthIssue::Disagreement { region, pd, leader } => {
            let epoch = |epoch: &RegionEpoch| format!("{}/{}", epoch.version, epoch.conf_ver);
            text!(lang, "issue-epochs", region, pd = epoch(pd), leader = epoch(leader))
        }
        HealthIssue::StoreNotUp { region, peer, status: None } => {
            text!(lang, "issue-store-unknown", member = describe_peer(*region, *peer, naming))
        }
        HealthIssue::StoreNotUp { region, peer, status: Some(status) } => {
            let member = describe_peer(*region, *peer, naming);
            text!(lang, "issue-store-not-up", member, status = status.name())
        }
        HealthIssue::PeerDown { region, peer, seconds } => {
            text!(lang, "issue-peer-down", member = describe_peer(*region, *peer, naming), seconds)
        }
        HealthIssue::PeerPending { region, peer } => {
            text!(lang, "issue-peer-pending", member = describe_peer(*region, *peer, naming))
        }
        HealthIssue::HeartbeatStale { store, silent_ms: Some(ms) } => {
            text!(naming, "issue-heartbeat-late", store, seconds = ms / 1_000)
        }
        HealthIssue::HeartbeatStale { store, silent_ms: None } => {
            text!(naming, "issue-heartbeat-never", store)
        }
        HealthIssue::DiskFull(store) => text!(naming, "issue-disk-full", store),
        HealthIssue::RecoveryRuns(running) => {
            text!(lang, "issue-recovery", stage = stage_text(*running, lang))
        }
        HealthIssue::OperatorUnderWay { region, name } => {
            text!(lang, "issue-operator", region, operator = name.name())
        }
    }
}

fn describe_peer(region: sim::RegionId, peer: Peer, naming: Naming<'_>) -> String {
    let Peer { id, store, role } = peer;
    text!(naming, "issue-member", region, peer = id, store, role = role.name())
}

/// Describes a stage of unsafe recovery, in words that follow the recovery's name in a sentence.
pub fn stage_text(stage: RecoveryStage, lang: Lang) -> &'static str {
    lang.text(match stage {
        RecoveryStage::Idle => "recovery-idle",
        RecoveryStage::CollectReport => "recovery-collect-report",
        RecoveryStage::TombstoneTiFlashLearner => "recovery-tombstone-tiflash",
        RecoveryStage::ForceLeaderForCommitMerge => "recovery-force-leader-for-merge",
        RecoveryStage::ForceLeader => "recovery-force-leader",
        RecoveryStage::DemoteFailedVoter => "recovery-demote",
        RecoveryStage::CreateEmptyRegion => "recovery-create-empty",
        RecoveryStage::ExitForceLeader => "recovery-exit-force-leader",
        RecoveryStage::Finished => "recovery-finished",
        RecoveryStage::Failed => "recovery-failed",
    })
}
