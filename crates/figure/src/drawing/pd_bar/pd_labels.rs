//! The labels in PD's bar: its remark, and the states of stores and members. Also describes the bar
//! for tooltips and screen readers.
//!
//! *Wordings* are alternative texts, longest first. A `Column` is a store's card, which may stand
//! for several stores.

use sim::event::{BlockedReason, OperatorName, RecoveryStage};
use sim::store::StoreStatus;
use text::text;
use view::Lang;
use view::picture::{Column, Panel, PdActivity, PdBelief, PdEntryStatus};
use view::state::cluster_view::StatusInPd;
use view::state::missing_record::MissingRecord;
use view::words::faults::{status_name, texts};
use view::words::names::Naming;

use crate::drawing::canvas::item::Color;

/// The color and the wordings of PD's remark on what it is doing.
pub(crate) fn pd_remark(activity: PdActivity, naming: Naming<'_>) -> (Color, Vec<String>) {
    let lang = naming.lang;
    let (color, keys): (Color, &[&'static str]) = match activity {
        PdActivity::Unavailable => (Color::Broken, &["picture-pd-silent"]),
        PdActivity::WrongClusterId => (Color::Broken, &["picture-pd-wrong-id"]),
        PdActivity::Recovery(stage) => {
            let stage = lang.text(stage_key(stage));
            return (
                Color::Warn,
                vec![text!(lang, "picture-pd-recovery", stage), stage.to_owned()],
            );
        }
        PdActivity::Recovering => (Color::Warn, &["picture-plain-recovery"]),
        PdActivity::AwaitsReport(store) => {
            let long = text!(naming, "picture-pd-awaits-report", store);
            return (
                Color::Warn,
                vec![long, text!(naming, "picture-pd-awaits-report-short", store)],
            );
        }
        PdActivity::RecoveryFoundNothing => {
            (Color::Broken, &["picture-pd-found-nothing", "picture-pd-found-nothing-short"])
        }
        PdActivity::RecoveryFailed => (Color::Broken, &["picture-pd-recovery-failed"]),
        PdActivity::RecoveryTimedOut => (Color::Broken, &["picture-pd-recovery-timed-out"]),
        PdActivity::ChangeHeld { unknown: Some(store), dead: Some(dead) } => {
            let dead = naming.store(dead);
            let long = text!(naming, "picture-pd-gap-and-dead", store, dead);
            let short = text!(naming, "picture-pd-gap-and-dead-short", store, dead);
            return (Color::Warn, vec![long, short]);
        }
        PdActivity::ChangeHeld { unknown: Some(store), dead: None } => {
            let long = text!(naming, "picture-pd-gap", store);
            return (Color::Warn, vec![long, text!(naming, "picture-pd-gap-short", store)]);
        }
        PdActivity::ChangeHeld { unknown: None, .. } => {
            (Color::Warn, &["picture-pd-held", "picture-pd-held-short"])
        }
        PdActivity::LearnerInTheWay(_) => {
            (Color::Broken, &["picture-pd-listed", "picture-pd-listed-short"])
        }
        PdActivity::LearnerAdded(_) => {
            (Color::Whole, &["picture-pd-added", "picture-pd-added-short"])
        }
        PdActivity::Halted => (Color::Warn, &["picture-pd-halted"]),
        PdActivity::Operator(OperatorName::BalanceRegion, _) => {
            (Color::Soft, &["picture-pd-balancing", "picture-pd-moving"])
        }
        PdActivity::Operator(name, _) => (Color::Soft, &[operator_key(name)]),
        PdActivity::Blocked(
            BlockedReason::NoStoreToReplace | BlockedReason::NoStoreToAdd,
            engine,
        ) => {
            let long = text!(lang, "picture-pd-no-engine", engine = engine.name());
            return (Color::Warn, vec![long, text!(lang, "picture-pd-no-store")]);
        }
        PdActivity::Blocked(BlockedReason::PeerDownStoreUp, _) => {
            (Color::Warn, &["picture-pd-store-up"])
        }
        PdActivity::Blocked(BlockedReason::OrphanKeptWhileUnhealthy, _) => {
            (Color::Warn, &["picture-pd-orphan-kept"])
        }
    };
    (color, texts(keys, lang))
}

/// The text key that says what PD is doing with an operator of this name.
fn operator_key(name: OperatorName) -> &'static str {
    use OperatorName as O;
    match name {
        O::AddRulePeer | O::AdminAddLearner | O::AdminAddPeer => "picture-pd-adding",
        O::RemoveOrphanPeer
        | O::RemoveUnhealthyOrphanPeer
        | O::RemoveReplacedOrphanPeer
        | O::RemoveLostPeer
        | O::AdminRemovePeer => "picture-pd-removing",
        O::ReplaceDownPeerWithOrphanPeer | O::ReplaceRuleDownPeer | O::ReplaceRuleOfflinePeer => {
            "picture-pd-replacing"
        }
        O::ReplaceRuleSwapFitPeer
        | O::MoveToBetterLocation
        | O::BalanceRegion
        | O::AdminMovePeer => "picture-pd-moving",
        O::FixPeerRole | O::FixFollowerRole | O::FixDemoteVoter | O::LeaveJointState => {
            "picture-pd-roles"
        }
        O::FixLeaderRole | O::BalanceLeader | O::EvictLeader | O::AdminTransferLeader => {
            "picture-pd-leaders"
        }
        O::AdminSplitRegion | O::RuleSplitRegion => "picture-pd-splitting",
        O::AdminMergeRegion | O::MergeRegion => "picture-pd-merging",
    }
}

/// The text key that names a stage of unsafe recovery.
fn stage_key(stage: RecoveryStage) -> &'static str {
    match stage {
        RecoveryStage::Idle | RecoveryStage::CollectReport => "picture-stage-collect",
        RecoveryStage::TombstoneTiFlashLearner => "picture-stage-tombstone",
        RecoveryStage::ForceLeaderForCommitMerge => "picture-stage-merge",
        RecoveryStage::ForceLeader => "picture-stage-force",
        RecoveryStage::DemoteFailedVoter => "picture-stage-demote",
        RecoveryStage::CreateEmptyRegion => "picture-stage-create",
        RecoveryStage::ExitForceLeader | RecoveryStage::Finished | RecoveryStage::Failed => {
            "picture-stage-exit"
        }
    }
}

/// "PD", with its remark if it has one. The members' stores follow if PD's bar may show some of
/// them only as a count, such as "×3".
pub(crate) fn describe_pd(panel: &Panel, lang: Lang) -> String {
    let mut description = "PD".to_owned();
    if let Some(activity) = panel.pd_activity {
        let (_, wordings) = pd_remark(activity, panel.hosts.naming(lang));
        description += &format!(": {}", wordings[0]);
    }
    if let Some(detail) = &panel.region_detail
        && let Some(reason) = detail.missing_record
    {
        let said = match reason {
            MissingRecord::Unreported => {
                text!(lang, "picture-pd-unreported", region = detail.row.regions[0])
            }
            MissingRecord::RejectedFor(region) => {
                let stored = text!(lang, "picture-pd-stored", region);
                format!("{stored}. {}", lang.text("picture-pd-rejected"))
            }
        };
        return format!("{description}. {said}");
    }
    if let Some(detail) = &panel.region_detail
        && detail.pd_entries.iter().any(|entry| panel.columns[entry.column].stores.len() > 1)
    {
        let listed = detail
            .pd_entries
            .iter()
            .filter(|entry| matches!(entry.status, PdEntryStatus::Correct | PdEntryStatus::Stale));
        let stores: Vec<String> =
            listed.map(|entry| panel.hosts.naming(lang).store(entry.store)).collect();
        if !stores.is_empty() {
            let members = text!(lang, "picture-in-member-list", remark = lang.list(&stores));
            description += &format!(". {members}");
        }
    }
    description
}

/// The wordings of a card's entry in PD's bar: the IDs of its stores, or else their zone or number.
pub(crate) fn store_ids(column: &Column, lang: Lang) -> Vec<String> {
    let ids = column.id_label();
    if !ids.starts_with('×') {
        return vec![ids];
    }
    let counted = text!(lang, "picture-stores", count = column.stores.len());
    if column.is_lost_zone { vec![column.zone.clone(), counted, ids] } else { vec![counted, ids] }
}

/// The color and wordings of the state that a card's stores have in PD; `None` if their states
/// differ. `is_subject` says that the scene is about PD's records of the stores.
pub(crate) fn store_status(
    column: &Column,
    is_subject: bool,
    lang: Lang,
) -> Option<(Color, Vec<String>)> {
    // A missing report in an unsafe recovery is shown in place of the state.
    if column.is_report_overdue {
        return Some((
            Color::Warn,
            texts(&["picture-owes-report", "picture-owes-report-short"], lang),
        ));
    }
    let state = column.pd_status?;
    if let Some(belief) = column.pd_belief {
        return Some((Color::Warn, pd_belief(belief, lang)));
    }
    let color = match state {
        StatusInPd::Known(StoreStatus::Up) => Color::Whole,
        StatusInPd::Known(StoreStatus::Disconnected | StoreStatus::Offline) => Color::Warn,
        // A store that was removed from PD is harmless (gray) if it holds no replicas, or does not
        // run. Only a scene about PD's records also flags a stopped, unknown store with replicas.
        StatusInPd::Known(StoreStatus::Tombstone) if column.replicas == 0 => Color::Soft,
        StatusInPd::Known(StoreStatus::Tombstone) if !column.is_running => Color::Soft,
        StatusInPd::Unknown if !column.is_running && (!is_subject || column.replicas == 0) => {
            Color::Soft
        }
        StatusInPd::Known(StoreStatus::Down | StoreStatus::Tombstone) | StatusInPd::Unknown => {
            Color::Broken
        }
    };
    Some((color, vec![status_name(state, lang).to_owned()]))
}

/// The wordings of something that PD still believes, from "PD thinks it is Up" to "Up?".
fn pd_belief(belief: PdBelief, lang: Lang) -> Vec<String> {
    let name = match belief {
        PdBelief::Status(status) => status.name(),
        PdBelief::LowSpace => lang.text("picture-low-space"),
        PdBelief::DownPeer => lang.text("picture-down-peer"),
        PdBelief::PendingPeer => lang.text("picture-pending-peer"),
    };
    let longest = match belief {
        // A new leader of PD shows stores as Disconnected that never were.
        PdBelief::Status(StoreStatus::Disconnected) => text!(lang, "picture-no-heartbeat-yet"),
        PdBelief::Status(_) => text!(lang, "picture-thinks-status", status = name),
        PdBelief::LowSpace | PdBelief::DownPeer | PdBelief::PendingPeer => {
            text!(lang, "picture-still-thinks", belief = name)
        }
    };
    vec![longest, text!(lang, "picture-still-thinks-short", belief = name), format!("{name}?")]
}

/// A sentence that names the stores of `columns`, which share an outdated status in PD.
pub(crate) fn outdated_status(columns: &[Column], naming: Naming<'_>) -> Option<String> {
    let first = columns.first().filter(|column| !column.is_report_overdue)?;
    let Some(PdBelief::Status(status)) = first.pd_belief else { return None };
    let mut ids: Vec<_> = columns.iter().flat_map(|column| &column.stores).copied().collect();
    ids.sort();
    let (lang, stores, count) = (naming.lang, naming.stores(&ids), ids.len());
    Some(if status == StoreStatus::Disconnected {
        text!(lang, "picture-no-heartbeat-yet-of", stores, count)
    } else {
        text!(lang, "picture-still-thinks-of", stores, count, status = status.name())
    })
}

/// The wordings of a store's entry in PD's list of a Region's members, if PD has an outdated belief
/// about the store or misses its heartbeats.
pub(crate) fn member_status(column: &Column, naming: Naming<'_>) -> Option<Vec<String>> {
    let [store] = column.stores[..] else { return None };
    // A belief omits the store's ID, or it would read as the store's belief and not as PD's. The
    // entry stands above the store's card, so the ID is not needed.
    if let Some(belief) = column.pd_belief {
        return Some(pd_belief(belief, naming.lang));
    }
    let status = column.pd_status.filter(|status| status.is_silent())?;
    Some(vec![text!(naming, "picture-state-of", stores = store, state = status.name())])
}

/// Wordings of `state`, longest first, that also name the stores of `columns`, which have it.
pub(crate) fn status_with_store_names(
    columns: &[Column],
    state: &str,
    naming: Naming<'_>,
) -> Vec<String> {
    let lang = naming.lang;
    let ids: Vec<_> = columns.iter().flat_map(|column| &column.stores).copied().collect();
    let stores: Vec<String> = ids.iter().map(|id| naming.store(*id)).collect();
    let (long, short) = match (columns, &stores[..]) {
        ([zone], _) if zone.is_lost_zone => {
            (text!(lang, "picture-stores-of", zone = zone.zone), zone.zone.clone())
        }
        (_, [store]) => (naming.stores(&ids), store.clone()),
        (_, [first, second]) => {
            (text!(lang, "picture-stores", count = 2), format!("{first},{second}"))
        }
        _ => {
            let counted = text!(lang, "picture-stores", count = stores.len());
            (counted, format!("×{}", stores.len()))
        }
    };
    // All wordings become sentences. For a store that PD does not know, there is no state to name.
    let named = |stores: String| match columns[0].pd_status {
        Some(StatusInPd::Unknown) => text!(lang, "picture-no-record-of", stores),
        _ => text!(lang, "picture-state-of", stores, state),
    };
    let mut wordings = vec![named(long), named(short)];
    // Beside "store 8", the number in "2 stores" reads as an ID.
    if ids.len() == 2 && !columns[0].is_lost_zone {
        wordings.insert(0, named(naming.stores(&ids)));
    }
    wordings
}
