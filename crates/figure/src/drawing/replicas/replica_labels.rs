//! Names a replica's role, and describes replicas and their rows for tooltips and screen readers.
//! *Wordings* are alternative texts, longest first.

use sim::store::Engine;
use text::text;
use view::Lang;
use view::judgement::ReplicaState;
use view::picture::{Column, RoleLabel, Row, RowMember};
use view::state::participation::Participation;
use view::words::faults::texts;

/// The wordings of a replica's role or state. `is_renewed` says that it replaces a destroyed one.
pub(crate) fn role(member: &RowMember, is_renewed: bool, lang: Lang) -> Vec<String> {
    let keys: &[&'static str] = match member.state {
        _ if member.role_label != RoleLabel::Exact => plain_role_keys(member),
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
        ReplicaState::Stray => &["picture-stray", "picture-stray-short"],
        ReplicaState::Down => &["picture-down"],
        ReplicaState::Stopped => &["picture-stopped"],
        ReplicaState::Dead => &["picture-dead", "picture-dead-short"],
    };
    texts(keys, lang)
}

/// The text keys of a replica's role in a scene that leaves out jargon, or the roles altogether.
fn plain_role_keys(member: &RowMember) -> &'static [&'static str] {
    match member.state {
        ReplicaState::Stopped => &["picture-stopped"],
        _ if member.role_label == RoleLabel::Omitted => &["picture-data", "picture-data-short"],
        state if state.leads() => &["picture-leader"],
        ReplicaState::Follower | ReplicaState::Leaderless => &["picture-follower"],
        // A new voter begins as a learner, which would only confuse a newcomer.
        ReplicaState::Learner if member.engine == Engine::TiFlash => &["picture-learner"],
        _ => &["picture-plain-copy"],
    }
}

/// Whether a member's leadership is only its own belief, because it is cut off or replaced.
pub(crate) fn only_thinks_it_leads(member: &RowMember) -> bool {
    match member.state {
        ReplicaState::ReplacedLeader => true,
        ReplicaState::StrandedLeader => member.participation == Participation::CutOff,
        _ => false,
    }
}

/// `None` if the scene leaves out the Regions' IDs.
pub(crate) fn region_name(row: &Row, lang: Lang) -> Option<String> {
    match row.regions[..] {
        _ if row.is_id_omitted => None,
        [region] => Some(format!("Region {region}")),
        _ => Some(text!(lang, "picture-regions", count = row.regions.len())),
    }
}

/// A list of `facts` about a row, after the name of its Region.
fn with_region_name(row: &Row, facts: &[String], lang: Lang) -> String {
    match region_name(row, lang) {
        Some(name) => format!("{name}: {}", lang.list(facts)),
        None => lang.list(facts),
    }
}

/// A replica's role and its store. `cards` have the stores' own names, if there are any.
pub(crate) fn role_on_store(member: &RowMember, cards: &[Column], lang: Lang) -> String {
    let named_card = cards.iter().find(|card| card.has_own_name() && card.stores == [member.store]);
    let store = match named_card {
        Some(card) => card.name(),
        None => format!("{} {}", member.engine.name(), member.store),
    };
    text!(lang, "picture-member", role = role(member, false, lang)[0], store)
}

pub(crate) fn describe_member(
    row: &Row,
    member: &RowMember,
    cards: &[Column],
    lang: Lang,
) -> String {
    let mut parts = vec![role_on_store(member, cards, lang)];
    if only_thinks_it_leads(member) {
        parts.push(text!(lang, "picture-thinks-it-leads"));
    }
    if leads_some(member) {
        parts.push(text!(lang, "picture-leads", count = member.leader_count));
    }
    with_region_name(row, &parts, lang)
}

pub(crate) fn describe_row(row: &Row, cards: &[Column], lang: Lang) -> String {
    let members: Vec<String> =
        row.members.iter().map(|member| role_on_store(member, cards, lang)).collect();
    with_region_name(row, &members, lang)
}

/// Whether a member leads some of its row's Regions, but not all.
pub(crate) fn leads_some(member: &RowMember) -> bool {
    member.state == ReplicaState::Follower && member.leader_count > 0
}
