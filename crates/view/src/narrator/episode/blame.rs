//! Decides whether the user's last action is to blame for Regions that accept no writes.

use sim::sorted::SortedSet;
use sim::{Event, EventId, EventKind};

use super::Episode;
use super::action::Action;
use crate::judgement::{FailingRegions, OutageCause};
use crate::state::cluster_view::RegionRow;
use crate::state::participation::{Participation, Replica};
use crate::why::Question;

/// The origin of an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OutageBlame {
    Action,
    /// The Region failed in the same way before the action.
    EarlierFault,
    /// Nothing connects the outage with the action.
    Unknown,
}

impl OutageBlame {
    /// The blame for the first of the `failing` Regions, which stands for all.
    pub(super) fn new(episode: &Episode<'_>, failing: FailingRegions) -> OutageBlame {
        if episode.earlier_outage(failing.first) == Some(failing.cause) {
            return OutageBlame::EarlierFault;
        }
        let matrix = &episode.view.matrix;
        let Some(row) = matrix.row(failing.first) else { return OutageBlame::Unknown };
        let mut disabled_voters =
            row.voters().filter(|voter| is_disabled_by_action(episode, row, *voter));

        let is_caused = match (failing.cause, &episode.action) {
            // PD's timeout changes only its own records.
            (_, Action::MarkDown(_)) => false,
            (OutageCause::NoMajority, _) => {
                disabled_voters.next().is_some() || episode.finished_removal(row.region).is_some()
            }
            (OutageCause::MissingSnapshot(_), _) => disabled_voters.next().is_some(),
            (OutageCause::FullDisks, Action::FillDisk { .. }) => true,
            (OutageCause::FullDisks, _) => {
                disabled_voters.any(|voter| !matrix.is_disk_full(voter.store))
            }
            (OutageCause::Election, _) => {
                disabled_voters.any(|voter| row.leader == Some(voter.store))
                    || is_caused_by_action(episode, Question::Leader(row.region))
            }
            (OutageCause::StalledLeader(leader), Action::TransferLeader(_, target)) => {
                leader == *target
            }
            (
                OutageCause::StalledLeader(_)
                | OutageCause::EntriesDropped
                | OutageCause::Other(_)
                | OutageCause::Unreported,
                _,
            ) => false,
        };
        if is_caused { OutageBlame::Action } else { OutageBlame::Unknown }
    }
}

/// Whether a voter has ceased to work because of the action.
fn is_disabled_by_action(episode: &Episode<'_>, row: &RegionRow, voter: Replica) -> bool {
    let earlier = episode.earlier_row(row.region).and_then(|row| row.replica_on(voter.store));
    if earlier.is_some_and(|earlier| earlier.participation == Participation::Gone) {
        return false;
    }
    if voter.participation.is_out_of_reach() {
        // No event follows from a cut or a pause. But only the user causes these, so it is enough
        // that the voter worked before the action.
        return earlier.is_some_and(Replica::is_working);
    }
    !voter.is_working() && is_caused_by_action(episode, Question::Process(voter.store))
}

/// Whether the recorded causes lead from the answer to `question` back to a command of the action.
fn is_caused_by_action(episode: &Episode<'_>, question: Question) -> bool {
    let events = &episode.cluster.events[..episode.view.event_count];
    let answer = question.answer(events);
    answer.is_some_and(|effect| has_command_among_causes(events, effect, episode.first_event()))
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
