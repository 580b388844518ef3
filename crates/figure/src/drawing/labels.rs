//! The labels of a drawing, and its descriptions for tooltips and screen readers.
//!
//! Many functions return *wordings*: alternative texts, longest first, of which the drawing takes
//! the first that fits. A `Column` is a store's card, which may stand for several stores.

use sim::event::{BlockedReason, OperatorName, RecoveryStage};
use sim::message::GetStoreError;
use sim::store::{Engine, StoreStatus};
use sim::traffic::TrafficContent;
use text::text;
use view::Lang;
use view::guide::{Verdict, health_text, short_reason};
use view::picture::{
    CacheEntry, CacheState, Column, FaultBadge, HiddenRegions, Panel, PdActivity, PdBelief,
    PdEntryStatus, ReplicaState, Row, RowMember, ShownLookup, TableBlock,
};
use view::scene::{Amount, ContrastMeasure, Grade, Measurement};
use view::state::cluster_view::StatusInPd;
use view::state::links::LinkFault;
use view::state::missing_record::MissingRecord;
use view::state::participation::Participation;
pub(crate) use view::words::faults::{fault_badge, link_fault};
use view::words::faults::{status_name, texts};

use super::canvas::item::Color;
use super::close_view::log_summary::LogOffset;

/// The text of the large value by which panels are compared, and the label below it.
pub(crate) fn value_and_label(value: Measurement, lang: Lang) -> (String, String) {
    let work_or_fail =
        |do_work: bool| lang.text(if do_work { "service-work" } else { "service-fail" }).to_owned();
    // `count` is the number that the label needs: for its plural form, or as a store's ID. It is 0
    // where the label needs none.
    let (amount, count) = match value.amount {
        Amount::Nothing => ("–".to_owned(), 0),
        Amount::Count(count) => (count.to_string(), count),
        Amount::All => (text!(lang, "service-all"), 0),
        Amount::Writes(region, do_work) => {
            return (work_or_fail(do_work), text!(lang, "service-writes", region));
        }
        Amount::Queries(do_work) => return (work_or_fail(do_work), text!(lang, "service-queries")),
        Amount::Unresponsive => (text!(lang, "service-unresponsive"), 0),
        Amount::Waiting => (text!(lang, "service-waiting"), 0),
        Amount::DeadLearners(count) => {
            return (count.to_string(), text!(lang, "measure-dead-learners", count));
        }
        Amount::Percent(percent) => (format!("{percent}%"), 0),
        Amount::OutOf(count, wanted) => (format!("{count}/{wanted}"), 0),
        Amount::Stage(RecoveryStage::Finished) => (text!(lang, "large-finished"), 0),
        Amount::Stage(RecoveryStage::Failed) => (text!(lang, "large-failed"), 0),
        Amount::Stage(RecoveryStage::Idle) => (text!(lang, "large-idle"), 0),
        Amount::Stage(_) => (text!(lang, "large-running"), 0),
        Amount::StoreStatus(store, state) => (status_name(state, lang).to_owned(), store.0),
        Amount::Held(true) => (text!(lang, "large-held"), 0),
        Amount::Hanging => (text!(lang, "large-hangs"), 0),
        Amount::Held(false) => (text!(lang, "large-accepted"), 0),
        Amount::Health(health) => (health_text(health, lang).to_owned(), 0),
    };
    let label = match value.measure {
        ContrastMeasure::Recovery => text!(lang, "measure-recovery"),
        ContrastMeasure::Unavailable => text!(lang, "measure-unavailable", count),
        ContrastMeasure::Change => text!(lang, "measure-change"),
        ContrastMeasure::Tiflash => text!(lang, "measure-tiflash"),
        ContrastMeasure::Stopped => text!(lang, "measure-stopped", count),
        ContrastMeasure::Dead => text!(lang, "measure-dead", count),
        ContrastMeasure::Lost => text!(lang, "measure-lost", count),
        ContrastMeasure::State => text!(lang, "measure-state", store = count),
        ContrastMeasure::Routes => text!(lang, "measure-routes", count),
        ContrastMeasure::Blacklisted => text!(lang, "measure-blacklisted", count),
        ContrastMeasure::Lookups => text!(lang, "measure-lookups", count),
        ContrastMeasure::LogLines => text!(lang, "measure-log-lines", count),
        ContrastMeasure::Voters => text!(lang, "measure-voters"),
        ContrastMeasure::Verdict if value.is_outage_elsewhere => text!(lang, "measure-elsewhere"),
        ContrastMeasure::Verdict => match value.reason {
            Some(code) => short_reason(code, lang).to_owned(),
            None => text!(lang, "measure-verdict"),
        },
    };
    (amount, label)
}

/// The symbol that shows a grade without relying on its color.
pub(crate) fn grade_sign(grade: Grade) -> char {
    match grade {
        Grade::Good => '✓',
        Grade::Neutral => '–',
        Grade::AtRisk => '△',
        Grade::Broken => '✕',
    }
}

/// One of a verdict's `words`, after the sign of its health.
pub(crate) fn signed_verdict(verdict: &Verdict, words: &str) -> String {
    format!("{} {words}", grade_sign(verdict.health.into()))
}

/// The wordings for the number of a panel's Regions that have no row. They are "more" only if some
/// Region has one.
pub(crate) fn hidden_regions(hidden: HiddenRegions, panel: &Panel, lang: Lang) -> [String; 3] {
    let count = hidden.regions;
    if panel.rows().next().is_none() {
        let all = text!(lang, "picture-verdict-regions", count);
        return [all.clone(), all.clone(), all];
    }
    [
        text!(lang, "picture-rest", count),
        text!(lang, "picture-rest-short", count),
        format!("+{count}"),
    ]
}

/// The worst problem among the Regions that have no row, if there is one.
pub(crate) fn hidden_regions_problem(hidden: HiddenRegions, lang: Lang) -> Option<(Grade, String)> {
    if hidden.broken > 0 {
        Some((Grade::Broken, text!(lang, "picture-rest-broken", count = hidden.broken)))
    } else if hidden.at_risk > 0 {
        Some((Grade::AtRisk, text!(lang, "picture-rest-at-risk", count = hidden.at_risk)))
    } else {
        None
    }
}

/// The color and the wordings of PD's remark on what it is doing.
pub(crate) fn pd_remark(activity: PdActivity, lang: Lang) -> (Color, Vec<String>) {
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
        PdActivity::AwaitsReport(store) => {
            let long = text!(lang, "picture-pd-awaits-report", store);
            return (Color::Warn, vec![long, text!(lang, "picture-pd-awaits-report-short", store)]);
        }
        PdActivity::RecoveryFoundNothing => {
            (Color::Broken, &["picture-pd-found-nothing", "picture-pd-found-nothing-short"])
        }
        PdActivity::RecoveryFailed => (Color::Broken, &["picture-pd-recovery-failed"]),
        PdActivity::RecoveryTimedOut => (Color::Broken, &["picture-pd-recovery-timed-out"]),
        PdActivity::ChangeHeld { unknown: Some(store), dead: Some(dead) } => {
            let long = text!(lang, "picture-pd-gap-and-dead", store, dead);
            let short = text!(lang, "picture-pd-gap-and-dead-short", store, dead);
            return (Color::Warn, vec![long, short]);
        }
        PdActivity::ChangeHeld { unknown: Some(store), dead: None } => {
            let long = text!(lang, "picture-pd-gap", store);
            return (Color::Warn, vec![long, text!(lang, "picture-pd-gap-short", store)]);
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
        let (_, wordings) = pd_remark(activity, lang);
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
        let stores: Vec<String> = listed.map(|entry| entry.store.to_string()).collect();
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

/// Whether PD would accept a card's stores if they started again.
pub(crate) fn can_return(column: &Column) -> bool {
    !matches!(
        column.pd_status,
        Some(StatusInPd::Unknown | StatusInPd::Known(StoreStatus::Tombstone))
    )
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

/// The wordings of something that PD still believes, from "PD still thinks: Up" to "Up?".
fn pd_belief(belief: PdBelief, lang: Lang) -> Vec<String> {
    let belief = match belief {
        PdBelief::Status(status) => status.name(),
        PdBelief::LowSpace => lang.text("picture-low-space"),
        PdBelief::DownPeer => lang.text("picture-down-peer"),
        PdBelief::PendingPeer => lang.text("picture-pending-peer"),
    };
    vec![
        text!(lang, "picture-still-thinks", belief),
        text!(lang, "picture-still-thinks-short", belief),
        format!("{belief}?"),
    ]
}

/// The wordings of a store's entry in PD's list of a Region's members, if PD has an outdated belief
/// about the store or misses its heartbeats.
pub(crate) fn member_status(column: &Column, lang: Lang) -> Option<Vec<String>> {
    let [store] = column.stores[..] else { return None };
    // A belief omits the store's ID, or it would read as the store's belief and not as PD's. The
    // entry stands above the store's card, so the ID is not needed.
    if let Some(belief) = column.pd_belief {
        return Some(pd_belief(belief, lang));
    }
    let status = column.pd_status.filter(|status| status.is_silent())?;
    Some(vec![text!(lang, "picture-state-of", stores = store, state = status.name())])
}

/// A long and a short wording of `state` that also name the stores of `columns`, which have it.
pub(crate) fn status_with_store_names(columns: &[Column], state: &str, lang: Lang) -> Vec<String> {
    let stores: Vec<_> = columns.iter().flat_map(|column| &column.stores).collect();
    let (long, short) = match (columns, &stores[..]) {
        ([zone], _) if zone.is_lost_zone => {
            (text!(lang, "picture-stores-of", zone = zone.zone), zone.zone.clone())
        }
        (_, [store]) => (format!("store {store}"), store.to_string()),
        (_, [first, second]) => {
            (text!(lang, "picture-stores", count = 2), format!("{first},{second}"))
        }
        _ => {
            let counted = text!(lang, "picture-stores", count = stores.len());
            (counted, format!("×{}", stores.len()))
        }
    };
    // Both wordings become sentences. For a store that PD does not know, there is no state to name.
    let named = |stores: String| match columns[0].pd_status {
        Some(StatusInPd::Unknown) => text!(lang, "picture-no-record-of", stores),
        _ => text!(lang, "picture-state-of", stores, state),
    };
    vec![named(long), named(short)]
}

/// Describes a card: whether its store runs, its state in PD, its disk and its faults.
pub(crate) fn describe_store(column: &Column, lang: Lang) -> String {
    let mut facts =
        texts(&[if column.is_running { "picture-running" } else { "picture-stopped" }], lang);
    if column.is_start_refused {
        facts.push(text!(lang, "picture-start-refused"));
    }
    if let Some(status) = column.pd_status {
        facts.push(text!(lang, "picture-in-pd", state = status_name(status, lang)));
    }
    facts.push(text!(lang, "picture-disk", percent = column.disk_percent));
    let longest_wording = |badge: &FaultBadge| fault_badge(*badge, lang).swap_remove(0);
    facts.extend(column.badges.iter().map(longest_wording));
    format!("{}: {}", column.name(), lang.list(&facts))
}

/// The wordings of a replica's role or state. `is_renewed` says that it replaces a destroyed one.
pub(crate) fn role(member: &RowMember, is_renewed: bool, lang: Lang) -> Vec<String> {
    let keys: &[&'static str] = match member.state {
        _ if member.participation == Participation::Paused => &["picture-paused"],
        ReplicaState::Leader => &["picture-leader"],
        ReplicaState::StrandedLeader if member.is_stalled => {
            &["picture-stalled", "picture-stalled-short"]
        }
        ReplicaState::StrandedLeader => &["picture-stranded", "picture-stranded-short"],
        ReplicaState::ReplacedLeader | ReplicaState::StrayLeader => &["picture-replaced"],
        ReplicaState::ForceLeader => &["picture-force-leader", "picture-force-leader-short"],
        ReplicaState::Follower | ReplicaState::Leaderless if member.is_candidate => {
            &["picture-candidate"]
        }
        ReplicaState::Follower | ReplicaState::Leaderless => &["picture-follower"],
        ReplicaState::Learner if is_renewed => &["picture-new-learner", "picture-learner"],
        ReplicaState::Learner => &["picture-learner"],
        ReplicaState::Joint => &["picture-joint"],
        ReplicaState::CutOff => &["picture-unreached"],
        ReplicaState::Pending => &["picture-pending"],
        ReplicaState::Stray => &["picture-stray"],
        ReplicaState::Down => &["picture-down"],
        ReplicaState::Stopped => &["picture-stopped"],
        ReplicaState::Dead => &["picture-dead"],
    };
    texts(keys, lang)
}

/// The note below a replica's role in the close view of a Region. It gives the replica's Raft term
/// if `shows_terms`, or else says that its log is ahead or behind, or else explains the role.
/// Returns whether the note is a warning, and its wordings.
pub(crate) fn role_note(
    row: &Row,
    member: &RowMember,
    log_offset: Option<LogOffset>,
    shows_terms: bool,
    lang: Lang,
) -> Option<(bool, Vec<String>)> {
    if shows_terms && let Some(wordings) = term_note(member, lang) {
        return Some((false, wordings));
    }

    if only_thinks_it_leads(member) {
        return Some((
            true,
            texts(&["picture-thinks-it-leads", "picture-thinks-it-leads-short"], lang),
        ));
    }
    if let Some(LogOffset::BehindBy(count)) = log_offset {
        let wordings = vec![
            text!(lang, "picture-entries-behind", count),
            text!(lang, "picture-behind-by", count),
            format!("−{count}"),
        ];
        return Some((true, wordings));
    }
    if let Some(key) = out_of_reach_note(row, member) {
        return Some((true, texts(&[key], lang)));
    }

    let has_leader = row.members.iter().any(|other| other.state.leads());
    if has_leader && member.state == ReplicaState::Follower && member.is_disk_full {
        return Some((true, texts(&["picture-no-room", "picture-no-room-short"], lang)));
    }

    // The long wordings are used only where they are true. That of a log that is ahead says "cannot
    // lead", which matters only while writes fail. That of a log that is behind says "a voter",
    // which a learner is not. The leader's says that it takes writes.
    let keys: &[&'static str] = match (log_offset, member.state) {
        (Some(LogOffset::Ahead), _) if row.accepts_writes => &["picture-ahead-short"],
        (Some(LogOffset::Ahead), _) => {
            &["picture-ahead", "picture-ahead-medium", "picture-ahead-short"]
        }
        (Some(_), _) if member.is_learner => &["picture-behind-short"],
        (Some(_), _) => &["picture-behind", "picture-behind-short"],
        (None, _) if member.participation == Participation::Paused => &["picture-down-means"],
        (None, ReplicaState::Leader) if !row.accepts_writes => &["picture-leader-commits-none"],
        (None, ReplicaState::Leader) => &["picture-leader-means"],
        (None, ReplicaState::StrandedLeader) if member.is_stalled => &["picture-not-applying"],
        (None, ReplicaState::StrandedLeader | ReplicaState::ReplacedLeader) => {
            &["picture-stranded-means"]
        }
        (None, ReplicaState::ForceLeader) => &["picture-force-leader-means"],
        (None, ReplicaState::Follower | ReplicaState::Leaderless) if member.is_candidate => {
            &["picture-candidate-means"]
        }
        (None, ReplicaState::Follower) => &["picture-follower-means"],
        (None, ReplicaState::Leaderless) => &["picture-leaderless-means"],
        (None, ReplicaState::Learner) if member.engine == Engine::TiFlash => {
            &["picture-tiflash-means", "picture-tiflash-means-short", "picture-learner-means"]
        }
        (None, ReplicaState::Learner) => &["picture-learner-means"],
        (None, ReplicaState::Joint) => &["picture-joint-means"],
        (None, ReplicaState::CutOff) => &["picture-leaderless-means"],
        // A replica can catch up only from a leader.
        (None, ReplicaState::Pending) if !has_leader => &["picture-leaderless-means"],
        // The state comes from the leader's last report, which may be older than the log.
        (None, ReplicaState::Pending) if has_leaders_log(row, member) => {
            &["picture-pending-done", "picture-pending-done-short"]
        }
        (None, ReplicaState::Pending) => &["picture-pending-means", "picture-behind-short"],
        (None, ReplicaState::Stray | ReplicaState::StrayLeader) => &["picture-stray-means"],
        (None, ReplicaState::Down) => &["picture-down-means"],
        (None, ReplicaState::Dead) => &["picture-dead-means"],
        (None, ReplicaState::Stopped) => return None,
    };
    let is_warning = log_offset.is_some();
    Some((is_warning, texts(keys, lang)))
}

/// The note for the other replicas that the symbol of `member` stands for, if its card has any.
pub(crate) fn shared_card_note(row: &Row, member: &RowMember, lang: Lang) -> Option<String> {
    let on_card = row.members.iter().filter(|other| other.column == member.column);
    let others: Vec<&RowMember> = on_card.filter(|other| other.store != member.store).collect();
    let count = others.len();
    let are_all = |state: ReplicaState| others.iter().all(|other| other.state == state);
    if others.is_empty() {
        None
    } else if are_all(member.state) {
        Some(text!(lang, "picture-on-stores", count = count + 1))
    } else if are_all(ReplicaState::Follower) {
        Some(text!(lang, "picture-and-followers", count))
    } else {
        Some(text!(lang, "picture-and-replicas", count))
    }
}

/// Whether a member's leadership is only its own belief, because it is cut off or replaced.
fn only_thinks_it_leads(member: &RowMember) -> bool {
    match member.state {
        ReplicaState::ReplacedLeader => true,
        ReplicaState::StrandedLeader => member.participation == Participation::CutOff,
        _ => false,
    }
}

/// Whether a member is in its leader's term, and its log is known to be as long.
fn has_leaders_log(row: &Row, member: &RowMember) -> bool {
    let leader = row.members.iter().find(|other| other.state.leads());
    let logs = leader.and_then(|leader| leader.log).zip(member.log);
    logs.is_some_and(|(leaders, own)| {
        own.term == leaders.term && own.last_index >= leaders.last_index
    })
}

/// The text key of the note for a member that a working leader does not reach, or that is behind
/// on an unreliable link.
fn out_of_reach_note(row: &Row, member: &RowMember) -> Option<&'static str> {
    let is_working_member = !member.state.is_unresponsive() && !member.state.is_stray();
    let is_on_faulty_link = member.link_fault == Some(LinkFault::Unreliable);
    if !(member.participation.is_out_of_reach() || is_on_faulty_link) || !is_working_member {
        return None;
    }
    let leader = row.members.iter().find(|other| other.state == ReplicaState::Leader)?;
    let last_index = member.log.map_or(0, |log| log.last_index);
    let is_behind = leader.log.is_some_and(|log| log.commit_index > last_index);
    match (member.participation.is_out_of_reach(), is_behind) {
        (true, _) => Some("picture-no-entries"),
        (false, true) => Some("picture-behind-short"),
        (false, false) => None,
    }
}

/// The wordings of a replica's Raft term. `None` if it has no term yet, or does not respond.
fn term_note(member: &RowMember, lang: Lang) -> Option<Vec<String>> {
    let log = member.log?;
    if log.term == 0 || member.state.is_unresponsive() {
        return None;
    }
    let term = text!(lang, "picture-term", term = log.term);
    let asleep = text!(lang, "picture-asleep", term);
    Some(if log.is_hibernated { vec![asleep, term] } else { vec![term] })
}

/// The name of a block of rows: its caption, its table without the database, or "3 tables".
pub(crate) fn table_name(block: &TableBlock, lang: Lang) -> String {
    if let Some(caption) = &block.caption {
        return caption.name.clone();
    }
    match &block.tables[..] {
        [] => lang.text("picture-no-table").to_owned(),
        [(_, name)] => {
            let table = name.split_once('.').map_or(&**name, |(_, table)| table);
            if block.has_other_data {
                text!(lang, "picture-table-and-other", table)
            } else {
                table.to_owned()
            }
        }
        tables => text!(lang, "picture-tables", count = tables.len()),
    }
}

/// A line of a table's status.
pub(crate) struct StatusLine {
    pub(crate) grade: Grade,
    pub(crate) wordings: Vec<String>,
}

/// The status lines of a block (the rows of one or several tables): writes, then TiFlash, then lost
/// rows, or else lost writes if `shows_losses`. A block that comes from a real cluster's files has
/// a caption instead, and its only line is the fault that the caption names.
pub(crate) fn table_status(block: &TableBlock, shows_losses: bool, lang: Lang) -> Vec<StatusLine> {
    if let Some(caption) = &block.caption {
        let status = |(grade, wordings)| StatusLine { grade, wordings };
        return caption.fault.clone().into_iter().map(status).collect();
    }
    if block.tables.is_empty() {
        return Vec::new();
    }

    let writes = lang.text("picture-writes");
    let mut lines = vec![if block.accepts_writes {
        StatusLine { grade: Grade::Good, wordings: vec![format!("✓ {writes}")] }
    } else {
        let mut wordings = if block.accepts_some_writes {
            texts(&["picture-some-fail", "picture-some-fail-short"], lang)
        } else {
            texts(&["picture-writes-fail"], lang)
        };
        wordings.push(format!("✕ {writes}"));
        StatusLine { grade: Grade::Broken, wordings }
    }];

    if let Some(mut tiflash) = tiflash_status(block, lang) {
        // The narrowest gutter has no room for a space after the sign.
        tiflash.wordings.push(format!("{}TiFlash", grade_sign(tiflash.grade)));
        lines.push(tiflash);
    }
    if block.has_lost_rows {
        let wordings = texts(&["picture-rows-lost"], lang);
        lines.push(StatusLine { grade: Grade::AtRisk, wordings });
    } else if shows_losses && block.lost_writes > 0 {
        lines.push(StatusLine {
            grade: Grade::AtRisk,
            wordings: lost_writes(block.lost_writes, lang),
        });
    }
    lines
}

/// The status line of a block's TiFlash replicas, if it has any.
fn tiflash_status(block: &TableBlock, lang: Lang) -> Option<StatusLine> {
    let (percent, is_available) = block.tiflash?;
    // A read from TiFlash needs the Region's leader, just as a write does. So while writes fail,
    // calling the replica "available" would mislead, and the line is left out.
    if is_available && !block.accepts_writes {
        return None;
    }

    // TiDB does not count a copy on a store that is being scaled in, although it still works.
    if !is_available && block.has_leaving_tiflash_copy {
        let mut wordings =
            texts(&["picture-tiflash-leaving", "picture-tiflash-leaving-short"], lang);
        wordings.push(format!("{} TiFlash", grade_sign(Grade::AtRisk)));
        return Some(StatusLine { grade: Grade::AtRisk, wordings });
    }

    // TiDB's progress lags, and "0%" would contradict the learners in the picture.
    let is_available = is_available || (block.has_all_tiflash_copies && block.is_tiflash_in_use);
    if !is_available && block.has_all_tiflash_copies {
        let mut wordings = texts(&["picture-tiflash-copied", "picture-tiflash-copied-short"], lang);
        wordings.push(format!("{} TiFlash", grade_sign(Grade::AtRisk)));
        return Some(StatusLine { grade: Grade::AtRisk, wordings });
    }

    // TiDB's progress counts all wanted copies, so 50% would be read as half of the rows.
    if !is_available && let Some((count, wanted)) = block.partial_tiflash_copies {
        let wordings = vec![
            text!(lang, "picture-tiflash-copies", count, wanted),
            text!(lang, "picture-tiflash-copies-short", count, wanted),
            format!("TiFlash {count}/{wanted}"),
            format!("{} TiFlash", grade_sign(Grade::AtRisk)),
        ];
        return Some(StatusLine { grade: Grade::AtRisk, wordings });
    }

    // A replica that is not available is broken at 0% of progress, and otherwise only at risk.
    let (grade, long) = match (is_available, percent) {
        (true, _) if block.is_tiflash_unresponsive => {
            (Grade::Broken, text!(lang, "picture-tiflash-fails"))
        }
        (true, _) => (Grade::Good, "✓ TiFlash".to_owned()),
        (false, 0) => (Grade::Broken, text!(lang, "picture-tiflash-share", percent)),
        (false, _) => (Grade::AtRisk, text!(lang, "picture-tiflash-share", percent)),
    };
    let mut wordings = vec![long, format!("{} TiFlash", grade_sign(grade))];
    if !is_available {
        wordings.insert(1, format!("TiFlash {percent}%"));
    }
    Some(StatusLine { grade, wordings })
}

pub(crate) fn lost_writes(count: u64, lang: Lang) -> Vec<String> {
    vec![text!(lang, "picture-lost", count), text!(lang, "picture-lost-short", count)]
}

/// The ID of a row's Region, or the number of its Regions if it stands for several.
pub(crate) fn row_number(row: &Row) -> String {
    let shown = row.regions.len();
    match row.regions[..] {
        // Without the total, it would seem that the row had lost Regions.
        _ if row.hidden_in_row > 0 => format!("{shown}/{}", shown + row.hidden_in_row),
        [region] => region.to_string(),
        _ => format!("×{shown}"),
    }
}

pub(crate) fn region_name(row: &Row, lang: Lang) -> String {
    match row.regions[..] {
        [region] => format!("Region {region}"),
        _ => text!(lang, "picture-regions", count = row.regions.len()),
    }
}

pub(crate) fn role_on_store(member: &RowMember, lang: Lang) -> String {
    let store = format!("{} {}", member.engine.name(), member.store);
    text!(lang, "picture-member", role = role(member, false, lang)[0], store)
}

pub(crate) fn describe_member(row: &Row, member: &RowMember, lang: Lang) -> String {
    let mut parts = vec![role_on_store(member, lang)];
    if only_thinks_it_leads(member) {
        parts.push(text!(lang, "picture-thinks-it-leads"));
    }
    if super::overview::leader_share::leads_some(member) {
        parts.push(text!(lang, "picture-leads", count = member.leader_count));
    }
    format!("{}: {}", region_name(row, lang), lang.list(&parts))
}

pub(crate) fn describe_row(row: &Row, lang: Lang) -> String {
    let members: Vec<String> =
        row.members.iter().map(|member| role_on_store(member, lang)).collect();
    format!("{}: {}", region_name(row, lang), lang.list(&members))
}

pub(crate) fn cache_name(column: &Column, lang: Lang) -> String {
    text!(lang, "picture-cache-of", store = column.name())
}

/// The wordings of an address cache's entry, from `502 → host` down to `502 ✓`.
pub(crate) fn cache_entry(entry: &CacheEntry, lang: Lang) -> Vec<String> {
    let host = entry.host.as_str();
    // The state in words, and as a short sign. If room is short, a colored entry drops its
    // address, and keeps the words that explain its color.
    let (long, short) = match entry.state {
        CacheState::Retrying(seconds) => {
            let retry = text!(lang, "picture-cache-retry", seconds);
            let long = text!(lang, "picture-cache-failed-retry", retry);
            (vec![long, retry, text!(lang, "picture-cache-failed")], "?")
        }
        CacheState::Asking => (texts(&["picture-cache-asking"], lang), "?"),
        CacheState::Blacklisted => (texts(&["picture-cache-blacklisted"], lang), "✕"),
        CacheState::GivenUp => (texts(&["picture-cache-given-up"], lang), "✕"),
        CacheState::Dialing => {
            let mut long = vec![text!(lang, "picture-cache-dialing", host)];
            long.extend(texts(&["picture-cache-no-answer", "picture-cache-silent"], lang));
            (long, "…")
        }
        CacheState::Stale => {
            let long = text!(lang, "picture-cache-stale", host);
            (
                vec![long, text!(lang, "picture-cache-outdated")],
                lang.text("picture-cache-stale-short"),
            )
        }
        CacheState::Healthy => (vec![host.to_owned()], "✓"),
    };
    let mut wordings: Vec<String> =
        long.iter().map(|state| format!("{} → {state}", entry.target)).collect();
    if let Some(shortest) = long.last()
        && entry.state != CacheState::Healthy
    {
        wordings.push(format!("{}: {shortest}", entry.target));
    }
    wordings.extend([format!("{} → {short}", entry.target), format!("{} {short}", entry.target)]);
    wordings
}

/// The wordings of an address lookup's request, and those of PD's response. With `with_count`, a
/// repeated error says how often it came.
pub(crate) fn lookup(lookup: &ShownLookup, with_count: bool, lang: Lang) -> [Vec<String>; 2] {
    let answer = match &lookup.answer {
        Ok(address) => address.clone(),
        Err(_) if lookup.is_answer_outdated => text!(lang, "picture-was-not-found"),
        Err(GetStoreError::NotFound) => text!(lang, "picture-not-found"),
        Err(GetStoreError::Tombstone) => "Tombstone".to_owned(),
        Err(_) => text!(lang, "picture-no-answer"),
    };

    // The longest wording adds that the store has stopped asking, or how often it has failed.
    let mut answers = vec![answer.clone()];
    if let Some(final_state) = lookup.final_state {
        let state = match final_state {
            CacheState::Blacklisted => lang.text("picture-cache-blacklisted"),
            _ => lang.text("picture-cache-given-up"),
        };
        answers.insert(0, text!(lang, "picture-answered-once", answer, state));
    } else if with_count && lookup.answer.is_err() && lookup.failures >= 2 {
        answers.insert(0, text!(lang, "picture-answered-times", answer, count = lookup.failures));
    }

    let requests = vec![
        text!(lang, "picture-where", store = lookup.target),
        text!(lang, "picture-where-short", store = lookup.target),
        format!("{}?", lookup.target),
    ];
    [requests, answers]
}

/// The label of a message between peers, if it has one. Log entries and the answers to them have
/// one only `with_indexes`.
pub(crate) fn message_label(
    content: TrafficContent,
    with_indexes: bool,
    lang: Lang,
) -> Option<String> {
    Some(match content {
        TrafficContent::Entries(index) if with_indexes => text!(lang, "picture-entry", index),
        TrafficContent::Has(index) if with_indexes => text!(lang, "picture-has", index),
        TrafficContent::LacksEntries if with_indexes => text!(lang, "picture-lacks-entries"),
        TrafficContent::RequestVote => text!(lang, "picture-vote"),
        TrafficContent::RequestPreVote => text!(lang, "picture-pre-vote"),
        TrafficContent::Granted => text!(lang, "picture-granted"),
        TrafficContent::VoteRefused => text!(lang, "picture-vote-refused"),
        TrafficContent::Snapshot => text!(lang, "picture-snapshot"),
        TrafficContent::TransferLeader => text!(lang, "picture-transfer"),
        _ => return None,
    })
}
