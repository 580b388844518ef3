//! Words the stage of any episode in which the writes of its subject fail. The episode's situation
//! says why they fail, and its [`OutageBlame`] whether the headline may name the action as the
//! cause.

use diagnosis::words::code_meaning;
use sim::command::TableCommand;
use sim::health::Code;
use sim::{Command, RegionId, StoreId};
use text::text;

use super::action::Action;
use super::blame::OutageBlame;
use super::replicas::has_member_on;
use super::{Episode, Mechanism, Statement, Urgency, new_store_in_outage, pd_outage, recovery};
use crate::judgement::{FailingRegions, Outage, OutageCause, WaitReason};
use crate::narrator::condition::first_write_pending;
use crate::narrator::lost_majority::explain_no_majority;
use crate::state::cluster_view::SpaceState;
use crate::state::participation::{Participation, Replica, VoterCount};
use crate::why::Question;

/// How long the headline says that a leader was lost, before it speaks of the election.
const LEADER_LOST_MS: u64 = 3_000;

/// Tells why the writes of the episode's subject fail. `None` if they work.
pub(super) fn stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { lang, ref action_clause, ref situation, .. } = *episode;
    if situation.waits_for == Some(WaitReason::Recovery) {
        let running = recovery::running_stage(episode);
        let clause = text!(lang, "episode-recovery-goes-on", done = action_clause);
        return Some(Statement { clause, ..running }.repeating_action());
    }
    let Some(outage) = situation.outage else { return first_write_pending(episode.cluster, lang) };
    let stage = match outage {
        Outage::NoTimestamps => pd_outage::stage(episode),
        Outage::Regions(failing) => {
            new_store_in_outage::explain(episode, failing, regions_stage(episode, failing))
        }
        Outage::Other(code) => plain_stage(episode, code_meaning(code, episode.lang)),
    };
    Some(stage.repeating_action())
}

fn regions_stage(episode: &Episode<'_>, failing: FailingRegions) -> Statement {
    let blame = OutageBlame::new(episode, failing);
    match failing.cause {
        OutageCause::NoMajority => no_majority_stage(episode, failing, blame),
        OutageCause::FullDisks => full_disks_stage(episode, failing.first, blame),
        OutageCause::StalledLeader(leader) => stalled_leader_stage(episode, leader, blame),
        OutageCause::EntriesDropped => {
            let stage = plain_stage(episode, episode.lang.text("now-entries-dropped"));
            Statement { mechanism: Some(Mechanism::Majority), ..stage }
        }
        OutageCause::MissingSnapshot(voter) => {
            let store = episode.store_name(voter);
            let sentence = text!(episode.lang, "episode-voter-needs-snapshot", store);
            Statement { mechanism: Some(Mechanism::Majority), ..plain_stage(episode, &sentence) }
        }
        OutageCause::Election => election_stage(episode, failing, blame),
        OutageCause::Unreported => unreported_stage(episode, failing),
        OutageCause::Other(code) => plain_stage(episode, code_meaning(code, episode.lang)),
    }
}

/// Says only that writes fail, and the `reason`.
fn plain_stage(episode: &Episode<'_>, reason: &str) -> Statement {
    Statement::unexplained(unexplained_clause(episode), reason.to_owned())
        .with_urgency(Urgency::Outage)
}

/// Says what was done, and that writes fail, without blaming the one for the other.
fn unexplained_clause(episode: &Episode<'_>) -> String {
    let Episode { lang, ref action_clause, .. } = *episode;
    let has_failed_before = matches!(episode.action, Action::MarkDown(_))
        || episode.earlier_outage_codes().next().is_some();
    if has_failed_before {
        text!(lang, "episode-writes-still-fail", done = action_clause)
    } else {
        text!(lang, "episode-writes-fail", done = action_clause)
    }
}

fn full_disks_stage(episode: &Episode<'_>, region: RegionId, blame: OutageBlame) -> Statement {
    let clause = match blame {
        OutageBlame::Action => full_disks_clause(episode, region),
        OutageBlame::EarlierFault | OutageBlame::Unknown => unexplained_clause(episode),
    };
    let sentence = explain_full_disks(episode, region);
    Statement::stuck(clause, sentence, Mechanism::DiskSpace).with_urgency(Urgency::Outage)
}

/// Says that writes stop because of all the disks that are full, not only the last one.
fn full_disks_clause(episode: &Episode<'_>, region: RegionId) -> String {
    // With a voter out of action, the full disks are not the only reason.
    if has_absent_voter(episode, region) && !has_majority_with_room(episode, region) {
        return text!(episode.lang, "episode-too-few-have-room", done = episode.action_clause);
    }

    let stores = episode.view.matrix.stores.iter();
    let full: Vec<StoreId> = stores
        .filter(|store| store.disk_space == SpaceState::Full && !store.is_stopped())
        .map(|store| store.id)
        .collect();
    text!(
        episode.lang,
        "episode-disks-full",
        stores = episode.store_names(&full),
        count = full.len()
    )
}

/// Explains why a Region with too many full disks takes no writes, although it may have a leader
/// with room.
fn explain_full_disks(episode: &Episode<'_>, region: RegionId) -> String {
    let Episode { view, lang, .. } = *episode;
    let leader = episode.open_row.and_then(|row| view.matrix.store(row.leader?));
    let Some(leader) = leader.filter(|leader| leader.disk_space != SpaceState::Full) else {
        return text!(lang, "now-no-space");
    };
    let store = episode.store_name(leader.id);
    // A leader that has lost a voter may still count on it, and then goes on appending writes.
    if has_absent_voter(episode, region) {
        text!(lang, "episode-leader-cannot-commit", store)
    } else {
        text!(lang, "episode-leader-has-room", store)
    }
}

fn has_majority_with_room(episode: &Episode<'_>, region: RegionId) -> bool {
    let matrix = &episode.view.matrix;
    let has_room = |id| matrix.store(id).is_some_and(|store| store.disk_space != SpaceState::Full);
    matrix
        .row(region)
        .is_some_and(|row| row.has_majority(|voter| voter.is_working() && has_room(voter.store)))
}

fn has_absent_voter(episode: &Episode<'_>, region: RegionId) -> bool {
    episode.view.matrix.row(region).is_some_and(|row| !row.voters().all(Replica::is_working))
}

/// Says that a replica of `region` is removed, if the action asked for that and PD has done it.
pub(super) fn removal_clause(episode: &Episode<'_>, region: RegionId) -> Option<String> {
    let store = episode.store_name(episode.finished_removal(region)?);
    Some(text!(episode.lang, "done-removed", store))
}

fn no_majority_stage(
    episode: &Episode<'_>,
    failing: FailingRegions,
    blame: OutageBlame,
) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let removal = removal_clause(episode, failing.first);
    let action_clause = removal.as_ref().unwrap_or(&episode.action_clause);
    let is_caused = blame == OutageBlame::Action;

    // The picture counts all Regions that take no writes, also those that still have a majority.
    let unavailable = view.matrix.outages.len();
    let has_other_outages = episode.open_row.is_none() && unavailable > failing.count;

    let clause = match episode.open_row {
        _ if !is_caused => unexplained_clause(episode),
        // In a partition, each side has its own count of voters.
        Some(row) if row.voters().any(|voter| voter.participation == Participation::CutOff) => {
            text!(lang, "episode-no-side-has-majority", done = action_clause)
        }
        Some(row) if row.voters().count() == 1 => {
            text!(lang, "episode-only-voter-gone", done = action_clause)
        }
        Some(row) => {
            let VoterCount { working, total } = row.voter_count();
            text!(lang, "episode-voters-left", done = action_clause, working, total)
        }
        None if has_other_outages => {
            text!(lang, "episode-regions-fail", done = action_clause, count = unavailable)
        }
        None => text!(
            lang,
            "episode-no-majority",
            done = action_clause,
            region = failing.first,
            count = failing.count
        ),
    };
    let events = &episode.cluster.events[..view.event_count];
    let mut sentence =
        explain_no_majority(view, failing.first, &episode.situation.repairs, events, lang);
    let mut mechanism = sentence.mechanism.unwrap_or(Mechanism::Majority);
    if let Action::MarkDown(stores) = &episode.action
        && view.matrix.row(failing.first).is_some_and(|row| has_member_on(row, stores, view))
    {
        sentence.text = text!(lang, "episode-no-majority-to-rebuild");
        sentence.advice = None;
        mechanism = Mechanism::DownWithoutMajority;
    } else if is_caused && has_other_outages {
        let count = failing.count;
        sentence.text = text!(lang, "episode-some-lost-majority", count, sentence = sentence.text);
    }
    Statement {
        advice: sentence.advice,
        question: sentence.why,
        urgency: Urgency::NoMajority,
        ..Statement::stuck(clause, sentence.text, mechanism)
    }
}

/// The stage after a recovery in which a Region has a leader, but clients cannot find it.
fn unreported_stage(episode: &Episode<'_>, failing: FailingRegions) -> Statement {
    let Episode { lang, ref action_clause, .. } = *episode;
    let clause = match episode.open_row {
        Some(_) => text!(lang, "episode-writes-still-wait", done = action_clause),
        None => text!(lang, "episode-some-writes-still-wait", done = action_clause),
    };
    let FailingRegions { first: region, count, .. } = failing;
    let sentence = text!(lang, "episode-pd-forgot-regions", region, count);
    Statement::under_way(clause, sentence, Mechanism::Heartbeats)
        .with_urgency(Urgency::Electing)
        .with_question(Question::Recovery)
}

fn stalled_leader_stage(episode: &Episode<'_>, leader: StoreId, blame: OutageBlame) -> Statement {
    let store = episode.store_name(leader);
    let sentence = text!(episode.lang, "episode-leader-not-applying", store);
    let clause = match blame {
        OutageBlame::Action => text!(episode.lang, "episode-leads-but-stalled", store),
        OutageBlame::EarlierFault | OutageBlame::Unknown => unexplained_clause(episode),
    };
    Statement::stuck(clause, sentence, Mechanism::Apply).with_urgency(Urgency::Outage)
}

fn election_stage(episode: &Episode<'_>, failing: FailingRegions, blame: OutageBlame) -> Statement {
    let Episode { lang, ref action_clause, .. } = *episode;
    let FailingRegions { first: region, count, .. } = failing;
    let question = Question::Leader(region);
    let is_pd_rebuilt = matches!(episode.action, Action::LosePdRecords | Action::RebuildPd);
    if is_pd_rebuilt && episode.earlier_outage(region).is_none() {
        let clause = text!(lang, "episode-restarted-to-register");
        let stage = Statement::under_way(
            clause,
            text!(lang, "episode-restart-costs-leaders"),
            Mechanism::StoreRecords,
        );
        return stage.with_urgency(Urgency::Electing).with_question(question);
    }

    let is_repair = matches!(episode.action, Action::Start(_) | Action::RestoreLinks(_));
    // The action is not to blame for leaders that were missing before it.
    let had_leaders = episode.earlier_outage_codes().all(|code| code != Code::NoLeader);
    let has_just_lost_leaders =
        blame == OutageBlame::Action && had_leaders && episode.elapsed_ms() < LEADER_LOST_MS;
    let (clause, sentence) = if has_just_lost_leaders {
        (
            text!(lang, "episode-leader-lost", done = action_clause, region, count),
            text!(lang, "episode-writes-wait"),
        )
    } else if blame == OutageBlame::EarlierFault && !is_repair {
        (
            text!(lang, "episode-election-goes-on", done = action_clause, region, count),
            text!(lang, "now-election"),
        )
    } else {
        let sentence =
            lang.text(if is_repair { "episode-election-takes-time" } else { "now-election" });
        (text!(lang, "episode-election", done = action_clause, region, count), sentence.to_owned())
    };
    let sentence = match episode.action {
        // A new Region does not wait for a timer.
        Action::Other(Command::Table(TableCommand::Split { .. })) => {
            text!(lang, "episode-table-split")
        }
        _ => explain_lack_of_room(episode, region).unwrap_or(sentence),
    };
    Statement::under_way(clause, sentence, Mechanism::Election)
        .with_urgency(Urgency::Electing)
        .with_question(question)
}

/// Says that a new leader will not bring a Region's writes back, because too few of its voters have
/// room. `None` if enough have.
fn explain_lack_of_room(episode: &Episode<'_>, region: RegionId) -> Option<String> {
    let matrix = &episode.view.matrix;
    let row = matrix.row(region)?;
    if row.has_majority(|voter| voter.is_working() && !matrix.is_disk_full(voter.store)) {
        return None;
    }
    let full = row.voters().find(|voter| voter.is_working() && matrix.is_disk_full(voter.store))?;
    let store = episode.store_name(full.store);
    Some(text!(episode.lang, "episode-leader-is-not-enough", store))
}
