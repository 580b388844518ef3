//! The stage of any episode in which the writes of its subject fail. The headline says what was
//! done and how writes fail, and the subject's explanation says why.

use sim::Command;
use sim::command::TableCommand;
use sim::health::Code;
use text::text;

use super::action::Action;
use super::{Episode, Mechanism, Statement, Urgency, pd_outage, recovery};
use crate::judgement::{Cause, Explanation, FailingRegions, Harm, Outage, OutageKind};
use crate::narrator::condition::first_write_pending;
use crate::narrator::explained::{after_causes, headline_with_cause};
use crate::state::participation::{Participation, VoterCount};
use crate::why::Question;

/// How long the headline says that a leader was lost, before it speaks of the election.
const LEADER_LOST_MS: u64 = 3_000;

/// `None` if the subject's writes work.
pub(super) fn stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    let Some(found) = Explanation::gravest(view, episode.subject()) else {
        return first_write_pending(episode.cluster, lang);
    };
    let stage = match found.harm {
        Harm::Recovering => {
            let clause = text!(lang, "episode-recovery-goes-on", done = action_clause);
            Statement { clause, ..recovery::running_stage(episode) }
        }
        Harm::Outage(Outage::NoTimestamps) => pd_outage::stage(episode, &found),
        Harm::Outage(Outage::Regions(failing)) => match failing.kind {
            OutageKind::Election => election_stage(episode, failing, &found),
            OutageKind::Unreported => unreported_stage(episode, failing),
            _ => lasting_stage(episode, failing, &found),
        },
        Harm::Outage(Outage::Other(_)) => episode.explained(neutral_clause(episode), &found),
        _ => return first_write_pending(episode.cluster, lang),
    };
    Some(stage.repeating_action())
}

/// Says what was done, and that writes fail, without blaming the one for the other.
fn neutral_clause(episode: &Episode<'_>) -> String {
    let Episode { lang, ref action_clause, .. } = *episode;
    let has_failed_before = matches!(episode.action, Action::MarkDown(_))
        || episode.earlier_outage_codes().next().is_some();
    if has_failed_before {
        text!(lang, "episode-writes-still-fail", done = action_clause)
    } else {
        text!(lang, "episode-writes-fail", done = action_clause)
    }
}

/// The stage in which Regions take no writes until the user repairs them.
fn lasting_stage(episode: &Episode<'_>, failing: FailingRegions, found: &Explanation) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let removed = episode.finished_removal(failing.first);
    let removal = removed.map(|id| text!(lang, "done-removed", store = episode.store_name(id)));
    // PD's timeout changes only its own records.
    let is_new = !matches!(episode.action, Action::MarkDown(_))
        && episode.earlier_outage(failing.first) != Some(failing.kind)
        && (removal.is_some() || episode.has_new_cause(&found.causes));

    let done = removal.as_ref().unwrap_or(&episode.action_clause);
    let clause = match (failing.kind, found.causes.first_chunk::<1>()) {
        // The filled button repairs the gravest cause first, so the headline names it, even if it
        // is older than the action.
        (_, Some(gravest))
            if is_new && episode.cluster.allows_advice && !episode.has_new_cause(gravest) =>
        {
            let words = |cause| text!(lang, "episode-two-causes", cause, done);
            headline_with_cause(&gravest[0], &words, view, lang)
        }
        (OutageKind::NoMajority, _) if is_new => no_majority_clause(episode, failing, done),
        (OutageKind::NoSpace, _) if is_new => text!(lang, "episode-too-few-have-room", done),
        _ => neutral_clause(episode),
    };
    let stage = episode.explained(clause, found);

    // After these actions, the user expects PD to move replicas.
    let mechanism = match episode.action {
        Action::AddStores(_) => Mechanism::MemberChange,
        Action::MarkDown(_) if failing.kind == OutageKind::NoMajority => {
            Mechanism::DownWithoutMajority
        }
        _ => return stage,
    };
    let sentence = after_causes(&found.causes, lang.text("episode-cannot-move"), view, lang);
    Statement { sentence, advice: None, mechanism: Some(mechanism), ..stage }
}

/// Says that what was `done` has cost the `failing` Regions their majority.
fn no_majority_clause(episode: &Episode<'_>, failing: FailingRegions, done: &str) -> String {
    let lang = episode.lang;
    // The picture counts all Regions that take no writes, also those that still have a majority.
    let unavailable = episode.view.matrix.outages.len();
    match episode.open_row {
        // In a partition, each side has its own count of voters.
        Some(row) if row.voters().any(|voter| voter.participation == Participation::CutOff) => {
            text!(lang, "episode-no-side-has-majority", done)
        }
        Some(row) if row.voters().count() == 1 => text!(lang, "episode-only-voter-gone", done),
        Some(row) => {
            let VoterCount { working, total } = row.voter_count();
            text!(lang, "episode-voters-left", done, working, total)
        }
        None if unavailable > failing.count => {
            text!(lang, "episode-regions-fail", done, count = unavailable)
        }
        None => {
            text!(lang, "episode-no-majority", done, region = failing.first, count = failing.count)
        }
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

fn election_stage(
    episode: &Episode<'_>,
    failing: FailingRegions,
    found: &Explanation,
) -> Statement {
    let Episode { view, lang, action_clause: ref done, .. } = *episode;
    let FailingRegions { first: region, count, .. } = failing;
    let earlier = episode.earlier_outage(region);
    let is_repair = matches!(episode.action, Action::Start(_) | Action::RestoreLinks(_));
    // The action is not to blame for leaders that were missing before it.
    let has_just_lost_leaders = episode.elapsed_ms() < LEADER_LOST_MS
        && episode.earlier_row(region).is_some()
        && earlier.is_none()
        && episode.earlier_outage_codes().all(|code| code != Code::NoLeader);

    let waiting = text!(lang, "episode-election", done, region, count);
    let mut mechanism = Mechanism::Election;
    let (clause, rule) = match episode.action {
        Action::LosePdRecords | Action::RebuildPd | Action::RebuildPdFrom(_)
            if earlier.is_none() =>
        {
            mechanism = Mechanism::StoreRecords;
            (text!(lang, "episode-restarted-to-register"), "episode-restart-costs-leaders")
        }
        // A new Region does not wait for a timer.
        Action::Other(Command::Table(TableCommand::Split { .. })) => {
            (waiting, "episode-table-split")
        }
        _ if is_repair => (waiting, "episode-election-takes-time"),
        _ if has_just_lost_leaders => {
            (text!(lang, "episode-leader-lost", done, region, count), "episode-writes-wait")
        }
        _ if earlier == Some(OutageKind::Election) => {
            (text!(lang, "episode-election-goes-on", done, region, count), "now-election")
        }
        _ => (waiting, "now-election"),
    };

    let causes = if found.causes.iter().all(Cause::is_absence) { &[][..] } else { &found.causes };
    let rule = if causes.is_empty() { rule } else { "episode-election-may-not-help" };
    Statement::under_way(clause, after_causes(causes, lang.text(rule), view, lang), mechanism)
        .with_urgency(Urgency::Electing)
        .with_question(Question::Leader(region))
}
