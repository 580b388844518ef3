//! The stage of any episode in which the writes of its subject fail. The headline blames the action
//! only if the action has caused the failure.

use sim::health::Code;
use sim::sorted::SortedSet;
use sim::{Event, EventId, EventKind, RegionId};
use text::text;

use super::action::Action;
use super::replicas::VoterCount;
use super::{Episode, Mechanism, Rank, Statement, recovery};
use crate::guide::narrator::sentence::{
    explain_no_majority, explain_pd_outage, stopped_voter_questions,
};
use crate::state::cluster_view::MemberRole;
use crate::state::flags::StoreFault;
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
    let Episode { view, lang, ref done, .. } = *episode;
    if view.is_recovering() {
        let running = recovery::running_stage(episode);
        return Some(Statement {
            clause: text!(lang, "episode-recovery-goes-on", done),
            ..running
        });
    }
    if !view.pd.gives_timestamps {
        return Some(pd_stage(episode));
    }

    let failing = failing_regions(episode)?;
    Some(match failing.code {
        Code::NoMajority => no_majority_stage(episode, &failing),
        Code::NoLeader => stalled_leader_stage(episode, failing.first)
            .unwrap_or_else(|| election_stage(episode, &failing)),
        Code::WritesRefused => {
            let clause = match episode.action {
                Action::FillDisk { .. } => text!(lang, "episode-writes-stop", done),
                _ => unexplained_clause(episode),
            };
            let sentence = text!(lang, "now-no-space");
            Statement::stuck(clause, sentence, Mechanism::DiskSpace).with_rank(Rank::Outage)
        }
        code => {
            let sentence = diagnosis::words::code_meaning(code, lang).to_owned();
            Statement::stuck(unexplained_clause(episode), sentence, Mechanism::Majority)
                .with_rank(Rank::Outage)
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
    let Episode { lang, ref done, .. } = *episode;
    match episode.action {
        // Nothing is known about these, so the failure may be older or newer than the action.
        Action::Tiup { .. } | Action::Other(_) => text!(lang, "episode-writes-fail", done),
        _ => text!(lang, "episode-writes-still-fail", done),
    }
}

/// The stage in which TiDB gets no timestamps from PD.
fn pd_stage(episode: &Episode<'_>) -> Statement {
    let Episode { view, lang, ref done, .. } = *episode;
    let has_majority = 2 * view.pd.running_members().count() > view.pd.members.len();
    let has_leader = view.pd.members.iter().any(|member| member.role == MemberRole::Leader);

    let stage = if has_majority && !has_leader {
        let clause = match episode.action {
            Action::StartPd => text!(lang, "episode-pd-starting"),
            Action::LosePdRecords => text!(lang, "episode-pd-rebuilding"),
            _ => text!(lang, "episode-pd-electing", done),
        };
        Statement::under_way(clause, text!(lang, "episode-pd-election"), Mechanism::Timestamps)
            .with_rank(Rank::Electing)
    } else {
        let clause = match episode.action {
            Action::StopPd | Action::PdMembers { are_started: false, .. } => {
                text!(lang, "episode-pd-silent", done)
            }
            _ => text!(lang, "episode-pd-still-silent", done),
        };
        Statement::stuck(clause, explain_pd_outage(view, lang), Mechanism::Timestamps)
            .with_rank(Rank::Outage)
    };
    stage.with_question(Question::Pd)
}

fn no_majority_stage(episode: &Episode<'_>, failing: &FailingRegions) -> Statement {
    let Episode { view, lang, ref done, .. } = *episode;
    let is_cut = view.matrix.has_cut_link();
    let is_caused = match episode.action {
        Action::Isolate(_) | Action::CutLinks(_) => is_cut,
        Action::Pause(ref stores) => {
            stores.iter().any(|store| view.matrix.has_member(failing.first, *store))
        }
        _ => is_caused_by_action(episode, &stopped_voter_questions(view, failing.first)),
    };

    let clause = match episode.open_row {
        _ if !is_caused => unexplained_clause(episode),
        // In a partition, each side has its own count of voters.
        Some(_) if is_cut => text!(lang, "episode-no-side-has-majority", done),
        Some(row) => {
            let VoterCount { working, total } = VoterCount::in_row(row, view);
            text!(lang, "episode-voters-left", done, working, total)
        }
        None => text!(lang, "episode-no-majority", done, count = failing.count),
    };
    let events = &episode.cluster.events[..view.event_count];
    let sentence = explain_no_majority(view, failing.first, events, lang);
    Statement {
        clause,
        sentence: sentence.text,
        mechanism: Mechanism::Majority,
        question: sentence.why,
        rank: Rank::NoMajority,
    }
}

/// The stage in which a Region's leader applies no entries. It still sends heartbeats, so there is
/// no election. `None` if the Region has no such leader.
fn stalled_leader_stage(episode: &Episode<'_>, region: RegionId) -> Option<Statement> {
    let matrix = &episode.view.matrix;
    let leader = matrix.store(matrix.row(region)?.leader?)?;
    if !leader.faults.contains(&StoreFault::HeldApplier) {
        return None;
    }
    let store = episode.store_name(leader.id);
    let sentence = text!(episode.lang, "episode-leader-not-applying", store);
    let stage = Statement::stuck(unexplained_clause(episode), sentence, Mechanism::Election);
    Some(stage.with_rank(Rank::Outage))
}

fn election_stage(episode: &Episode<'_>, failing: &FailingRegions) -> Statement {
    let lang = episode.lang;
    // After PD has lost its records, it is the restart of the stores that costs the leaders.
    let done = match episode.action {
        Action::LosePdRecords => lang.text("done-stores-restarted"),
        _ => &episode.done,
    };
    let FailingRegions { first: region, count, .. } = *failing;
    let question = Question::Leader(region);
    let is_caused = matches!(episode.action, Action::Isolate(_) | Action::CutLinks(_))
        || is_caused_by_action(episode, &[question]);

    let (clause, sentence) = if is_caused && episode.elapsed_ms() < LEADER_LOST_MS {
        (
            text!(lang, "episode-leader-lost", done, region, count),
            text!(lang, "episode-writes-wait"),
        )
    } else {
        (text!(lang, "episode-election", done, region, count), text!(lang, "now-election"))
    };
    Statement::under_way(clause, sentence, Mechanism::Election)
        .with_rank(Rank::Electing)
        .with_question(question)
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
