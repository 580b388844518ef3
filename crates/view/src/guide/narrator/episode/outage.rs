//! The stage of any episode in which the writes of its subject fail. The headline blames the action
//! only if the action has caused the failure.

use sim::command::TableCommand;
use sim::fault::{Links, Node};
use sim::health::Code;
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{Command, Event, EventId, EventKind, RegionId, StoreId};
use text::text;

use super::action::Action;
use super::other_commands::drops_all_messages;
use super::replicas::{VoterCount, has_member_on, member_stores};
use super::{Episode, Mechanism, Statement, Urgency, pd_outage, recovery};
use crate::guide::narrator::sentence::{explain_no_majority, stopped_voter_questions};
use crate::state::cluster_view::{SpaceState, StoreView};
use crate::why::Question;

/// How long the headline says that a leader was lost, before it speaks of the election.
const LEADER_LOST_MS: u64 = 3_000;

/// The Regions of an episode's subject that accept no writes for the same reason.
struct FailingRegions {
    code: Code,
    first: RegionId,
    count: usize,
}

/// Tells why the writes of the episode's subject fail. `None` if they work.
pub(super) fn stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    if view.is_recovering() {
        let running = recovery::running_stage(episode);
        return Some(Statement {
            clause: text!(lang, "episode-recovery-goes-on", done = action_clause),
            ..running
        });
    }
    if !view.pd.gives_timestamps {
        return Some(pd_outage::stage(episode));
    }

    let failing = failing_regions(episode)?;
    Some(match failing.code {
        Code::NoMajority => no_majority_stage(episode, &failing),
        Code::NoLeader => {
            stalled_leader_stage(episode).unwrap_or_else(|| election_stage(episode, &failing))
        }
        Code::WritesRefused => {
            let clause = match episode.action {
                _ if episode.earlier_outage(failing.first) == Some(Code::WritesRefused) => {
                    unexplained_clause(episode)
                }
                Action::FillDisk { .. } => full_disks_clause(episode, failing.first),
                _ if has_taken_voter_with_room(episode, failing.first) => {
                    text!(lang, "episode-too-few-have-room", done = action_clause)
                }
                _ => unexplained_clause(episode),
            };
            let sentence = explain_full_disks(episode, failing.first);
            Statement::stuck(clause, sentence, Mechanism::DiskSpace).with_urgency(Urgency::Outage)
        }
        Code::RegionUnreported => unreported_stage(episode, &failing),
        code => {
            let sentence = diagnosis::words::code_meaning(code, lang).to_owned();
            Statement::stuck(unexplained_clause(episode), sentence, Mechanism::Majority)
                .with_urgency(Urgency::Outage)
        }
    })
}

/// The Regions of the subject with the most important reason to accept no writes.
fn failing_regions(episode: &Episode<'_>) -> Option<FailingRegions> {
    let outages =
        || episode.view.matrix.outages.iter().filter(|(region, _)| episode.is_about(**region));
    let (&first, &code) = outages().min_by_key(|(region, code)| (**code, **region))?;
    let count = outages().filter(|(_, other)| **other == code).count();
    Some(FailingRegions { code, first, count })
}

/// Says what was done, and that writes fail, without blaming the one for the other.
fn unexplained_clause(episode: &Episode<'_>) -> String {
    let Episode { lang, ref action_clause, .. } = *episode;
    let mut regions = episode.subject_rows().iter().map(|row| row.region);
    let has_failed_before = matches!(episode.action, Action::MarkDown(_))
        || regions.any(|region| episode.earlier_outage(region).is_some());
    if has_failed_before {
        text!(lang, "episode-writes-still-fail", done = action_clause)
    } else {
        text!(lang, "episode-writes-fail", done = action_clause)
    }
}

/// Whether the action has stopped one of a Region's voters, or put it out of reach, while its disk
/// had room.
fn has_taken_voter_with_room(episode: &Episode<'_>, region: RegionId) -> bool {
    let Some(row) = episode.view.matrix.row(region) else { return false };
    let is_taken = |id: StoreId| match &episode.action {
        Action::Stop(stores) | Action::ScaleInByForce(stores) => stores.contains(&id),
        Action::LoseDisk(store) => *store == id,
        other => is_put_out_of_reach(other, id),
    };
    let voters = episode.stores(&member_stores(row, Engine::TiKv, episode.view));
    voters.iter().any(|store| is_taken(store.id) && store.disk_space != SpaceState::Full)
}

/// Says that writes stop because of all the disks that are full, not only the last one.
fn full_disks_clause(episode: &Episode<'_>, region: RegionId) -> String {
    // With a voter out of action, the full disks are not the only reason.
    if has_absent_voter(episode, region) {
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

fn has_absent_voter(episode: &Episode<'_>, region: RegionId) -> bool {
    let voters = episode.view.matrix.row(region).map(|row| VoterCount::in_row(row, episode.view));
    voters.is_some_and(|voters| voters.working < voters.total)
}

/// Says that a replica of `region` is removed, if the action asked for that and PD has done it.
/// The removal needed a majority, so the Region cannot have lost its majority before the action.
pub(super) fn removal_clause(episode: &Episode<'_>, region: RegionId) -> Option<String> {
    let Action::RemoveReplicas(replicas) = &episode.action else { return None };
    let removed = episode.removed_replicas();
    let (_, store) =
        replicas.iter().find(|replica| replica.0 == region && removed.contains(replica))?;
    Some(text!(episode.lang, "done-removed", store = episode.store_name(*store)))
}

fn no_majority_stage(episode: &Episode<'_>, failing: &FailingRegions) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let is_cut =
        view.matrix.row(failing.first).is_some_and(|row| view.matrix.has_cut_between_voters(row));
    let removal = removal_clause(episode, failing.first);
    let action_clause = removal.as_ref().unwrap_or(&episode.action_clause);
    let had_majority = episode.earlier_outage(failing.first) != Some(Code::NoMajority);
    let has_taken_voter = removal.is_some()
        || has_lost_majority_by_reach(episode, failing.first)
        || is_caused_by_action(episode, &stopped_voter_questions(view, failing.first));
    let is_marked_down = matches!(episode.action, Action::MarkDown(_));
    let is_caused = had_majority && has_taken_voter && !is_marked_down;

    // The picture counts all Regions that take no writes, also those that still have a majority.
    let unavailable = view.matrix.outages.len();
    let has_other_outages = episode.open_row.is_none() && unavailable > failing.count;

    let clause = match episode.open_row {
        _ if !is_caused => unexplained_clause(episode),
        // In a partition, each side has its own count of voters.
        Some(_) if is_cut => text!(lang, "episode-no-side-has-majority", done = action_clause),
        Some(row) => {
            let VoterCount { working, total } = VoterCount::in_row(row, view);
            text!(lang, "episode-voters-left", done = action_clause, working, total)
        }
        None if has_other_outages => {
            text!(lang, "episode-regions-fail", done = action_clause, count = unavailable)
        }
        None => text!(lang, "episode-no-majority", done = action_clause, count = failing.count),
    };
    let events = &episode.cluster.events[..view.event_count];
    let mut sentence = explain_no_majority(view, failing.first, events, lang);
    let mut mechanism = Mechanism::Majority;
    if let Action::MarkDown(stores) = &episode.action
        && view.matrix.row(failing.first).is_some_and(|row| has_member_on(row, stores, view))
    {
        sentence.text = text!(lang, "episode-no-majority-to-rebuild");
        mechanism = Mechanism::DownWithoutMajority;
    } else if is_caused && has_other_outages {
        let count = failing.count;
        sentence.text = text!(lang, "episode-some-lost-majority", count, sentence = sentence.text);
    }
    Statement {
        clause,
        sentence: sentence.text,
        mechanism,
        question: sentence.why,
        urgency: Urgency::NoMajority,
    }
}

/// The stage after a recovery in which a Region has a leader, but clients cannot find it.
fn unreported_stage(episode: &Episode<'_>, failing: &FailingRegions) -> Statement {
    let Episode { lang, ref action_clause, .. } = *episode;
    let clause = match episode.open_row {
        Some(_) => text!(lang, "episode-writes-still-wait", done = action_clause),
        None => text!(lang, "episode-some-writes-still-wait", done = action_clause),
    };
    let FailingRegions { first: region, count, .. } = *failing;
    let sentence = text!(lang, "episode-pd-forgot-regions", region, count);
    Statement::under_way(clause, sentence, Mechanism::Heartbeats)
        .with_urgency(Urgency::Electing)
        .with_question(Question::Recovery)
}

/// The stage in which a Region's leader applies no entries. It still sends heartbeats, so there is
/// no election. `None` if the subject has no such leader.
fn stalled_leader_stage(episode: &Episode<'_>) -> Option<Statement> {
    let leader =
        episode.subject_rows().iter().find_map(|row| episode.view.matrix.stalled_leader(row))?;
    let store = episode.store_name(leader.id);
    let sentence = text!(episode.lang, "episode-leader-not-applying", store);
    let clause = match episode.action {
        Action::TransferLeader(_, target) if target == leader.id => {
            text!(episode.lang, "episode-leads-but-stalled", store)
        }
        _ => unexplained_clause(episode),
    };
    let stage = Statement::stuck(clause, sentence, Mechanism::Apply);
    Some(stage.with_urgency(Urgency::Outage))
}

fn election_stage(episode: &Episode<'_>, failing: &FailingRegions) -> Statement {
    let Episode { lang, ref action_clause, .. } = *episode;
    let FailingRegions { first: region, count, .. } = *failing;
    let question = Question::Leader(region);
    if matches!(episode.action, Action::LosePdRecords | Action::RebuildPd) {
        let clause = text!(lang, "episode-restarted-to-register");
        let stage = Statement::under_way(
            clause,
            text!(lang, "episode-restart-costs-leaders"),
            Mechanism::StoreRecords,
        );
        return stage.with_urgency(Urgency::Electing).with_question(question);
    }

    let leader = episode.view.matrix.row(region).and_then(|row| row.leader);
    let is_caused = leader.is_some_and(|leader| is_put_out_of_reach(&episode.action, leader))
        || is_caused_by_action(episode, &[question]);

    let is_repair = matches!(episode.action, Action::Start(_) | Action::RestoreLinks(_));
    // The action is not to blame for leaders that were missing before it.
    let mut regions = episode.view.matrix.outages.keys().filter(|other| episode.is_about(**other));
    let had_leaders = regions.all(|other| episode.earlier_outage(*other) != Some(Code::NoLeader));
    let has_just_lost_leaders = is_caused && had_leaders && episode.elapsed_ms() < LEADER_LOST_MS;
    let (clause, sentence) = if has_just_lost_leaders {
        (
            text!(lang, "episode-leader-lost", done = action_clause, region, count),
            text!(lang, "episode-writes-wait"),
        )
    } else if episode.earlier_outage(region) == Some(Code::NoLeader) && !is_caused && !is_repair {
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
    let view = episode.view;
    let voters = episode.stores(&member_stores(view.matrix.row(region)?, Engine::TiKv, view));
    let answering = voters.iter().filter(|store| {
        !store.is_stopped() && !store.is_paused() && !view.matrix.is_isolated(store.id)
    });
    let (full, with_room): (Vec<&StoreView>, Vec<&StoreView>) =
        answering.partition(|store| store.disk_space == SpaceState::Full);
    if 2 * with_room.len() > voters.len() {
        return None;
    }
    let store = episode.store_name(full.first()?.id);
    Some(text!(episode.lang, "episode-leader-is-not-enough", store))
}

/// Whether the action has frozen a store, or has cut it off from another store. No event
/// records what follows from that, so the recorded causes do not lead back to such an action.
fn is_put_out_of_reach(action: &Action, store: StoreId) -> bool {
    match action {
        Action::Isolate(isolated, _) => *isolated == store,
        Action::Pause(stores) => stores.contains(&store),
        Action::CutLinks(Links { from, to, .. }) => {
            let is_store = |node: &Node| *node != Node::Pd;
            let is_between_stores = from.iter().any(is_store) && to.iter().any(is_store);
            is_between_stores && from.iter().chain(to).any(|node| *node == Node::Store(store))
        }
        Action::Other(Command::SetMessageFaults { links, message_faults, percent }) => {
            drops_all_messages(links, *message_faults, *percent)
                && links.from.contains(&Node::Store(store))
        }
        _ => false,
    }
}

/// Whether most voters of a Region run, and the action has put one of them out of reach.
fn has_lost_majority_by_reach(episode: &Episode<'_>, region: RegionId) -> bool {
    let Some(row) = episode.view.matrix.row(region) else { return false };
    let voters = episode.stores(&member_stores(row, Engine::TiKv, episode.view));
    let running: Vec<_> = voters.iter().filter(|store| !store.is_stopped()).collect();
    2 * running.len() > voters.len()
        && running.iter().any(|store| is_put_out_of_reach(&episode.action, store.id))
}

/// Whether the recorded causes lead from the answer to one of the `questions` back to a command of
/// the action.
fn is_caused_by_action(episode: &Episode<'_>, questions: &[Question]) -> bool {
    let events = &episode.cluster.events[..episode.view.event_count];
    let mut answers = questions.iter().filter_map(|question| question.answer(events));
    answers.any(|effect| has_command_among_causes(events, effect, episode.first_event()))
}

/// Searches the direct and indirect causes of `effect` for a command that is no older than the
/// event `earliest`. Causes precede their effects, so older events need not be followed.
fn has_command_among_causes(events: &[Event], effect: EventId, earliest: EventId) -> bool {
    let mut to_visit = vec![effect];
    let mut visited = SortedSet::new();
    while let Some(id) = to_visit.pop() {
        if id < earliest || !visited.insert(id) {
            continue;
        }
        let event = &events[id.0 as usize];
        if matches!(event.kind, EventKind::Commanded(_)) {
            return true;
        }
        to_visit.extend(event.causes.iter().copied());
    }
    false
}
