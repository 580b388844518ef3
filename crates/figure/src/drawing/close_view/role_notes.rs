//! Chooses the note below a replica's role. *Wordings* are alternative texts, longest first.

use sim::store::Engine;
use text::text;
use view::Lang;
use view::judgement::ReplicaState;
use view::picture::{RoleLabel, Row, RowMember};
use view::state::links::LinkFault;
use view::state::participation::Participation;
use view::words::faults::texts;

use super::log_summary::LogOffset;
use crate::drawing::replicas::replica_labels::only_thinks_it_leads;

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

    match member.role_label {
        RoleLabel::Exact => {}
        RoleLabel::Plain => {
            let key = plain_note(row, member, log_offset)?;
            return Some((log_offset.is_some(), texts(&[key], lang)));
        }
        RoleLabel::Omitted => return None,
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
    // which a learner is not. Those of a leader and a follower speak of writes.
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
        (None, ReplicaState::Follower) if !row.accepts_writes => &["picture-follower-means-short"],
        (None, ReplicaState::Follower) => {
            &["picture-follower-means", "picture-follower-means-short"]
        }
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

/// The text key of the note in a scene that leaves out jargon.
fn plain_note(
    row: &Row,
    member: &RowMember,
    log_offset: Option<LogOffset>,
) -> Option<&'static str> {
    Some(match member.state {
        _ if log_offset == Some(LogOffset::Ahead) => "picture-plain-ahead",
        _ if log_offset.is_some() => "picture-plain-behind",
        _ if member.is_candidate => "picture-candidate-means",
        ReplicaState::Leader if row.accepts_writes => "picture-leader-means",
        ReplicaState::StrandedLeader if !member.is_stalled => "picture-stranded-means",
        ReplicaState::ForceLeader => "picture-force-leader-means",
        ReplicaState::Follower => "picture-plain-follower-means",
        ReplicaState::Leaderless | ReplicaState::CutOff => "picture-leaderless-means",
        ReplicaState::Learner if member.engine == Engine::TiFlash => "picture-learner-means",
        ReplicaState::Pending => "picture-pending-means",
        ReplicaState::Down | ReplicaState::Dead => "picture-down-means",
        _ => return None,
    })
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
