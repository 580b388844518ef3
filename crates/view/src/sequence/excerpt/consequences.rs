//! Finds what follows from a decision and differs: the commands that the releases answer
//! differently, and the messages that only one of them sends until the run ends.
//!
//! Messages are compared within *channels*, such as PD's orders to the leader. A channel gives at
//! most one row, its first difference, so that one long exchange does not fill all rows.

use sim::Millis;
use sim::decision::Decision;
use sim::fault::Node;
use sim::ids::SECOND;
use sim::recorded::Fate;
use sim::sorted::StableSort;

use super::{AnsweredCommand, is_lookup_of_subject, named_store, start_of};
use crate::sequence::classify::{Classified, classify};
use crate::sequence::{Arrow, Gist, RowItem, SequenceRow, SideInput, Topic};

/// The most rows below the boxes.
const MAX_CONSEQUENCES: usize = 3;

/// News that is sent this often is sent "again and again". Less can be an ordinary retry.
const MIN_REPETITIONS: usize = 4;

/// Messages of the two releases share a row only if they are sent within this time of each other.
const MAX_GAP_MS: u64 = 60 * SECOND;

#[derive(Clone, Copy, PartialEq)]
struct Channel {
    exchange: Exchange,
    /// Whether PD sends, or between peers the actor.
    is_outgoing: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Exchange {
    /// Between the actor and PD, about the address of the decision's store.
    Lookups,
    /// The reports and plans of unsafe recovery.
    Recovery,
    /// Between PD and the Region's leader. Which store leads is chance, and makes no difference.
    Scheduling,
    /// Between the actor and the store that it has decided about.
    Raft,
}

/// The messages of one cluster that say the same in one channel, and have the same fate.
struct Statement<'a> {
    channel: Channel,
    first: &'a Classified<'a>,
    count: usize,
}

/// The rows in the order of time. `causes` are the rows above the boxes.
pub(super) fn rows(
    inputs: &[SideInput<'_>; 2],
    decisions: [Decision; 2],
    causes: &[SequenceRow],
    commands: &[AnsweredCommand],
    until: Millis,
) -> Vec<SequenceRow> {
    let messages = [0, 1].map(|side| classify(inputs[side].recording, decisions[side].at, until));
    let statements = [0, 1].map(|side| statements(&messages[side], &decisions, side));

    let mut channels: Vec<Channel> = Vec::new();
    for statement in statements.iter().flatten() {
        if !channels.contains(&statement.channel) {
            channels.push(statement.channel);
        }
    }
    let mut differences: Vec<Difference<'_>> =
        channels.iter().filter_map(|channel| Difference::find(*channel, &statements)).collect();
    differences.stable_sort_by_key(Difference::rank);

    // An answer is what the operator sees, so it comes before any message.
    let later_commands = commands.iter().filter(|command| command.at >= decisions[0].at);
    let answers = later_commands.filter_map(answer_row);
    let mut rows = Vec::new();
    for row in answers.chain(differences.iter().map(|difference| difference.row(causes))) {
        if rows.len() < MAX_CONSEQUENCES
            && let Some(index) = place_in_order(&rows, &row)
        {
            rows.insert(index, row);
        }
    }
    rows
}

/// The index at which `new` keeps both sides of `rows` in the order of time, if there is one.
fn place_in_order(rows: &[SequenceRow], new: &SequenceRow) -> Option<usize> {
    let keeps_order = |index: &usize| {
        [0, 1].into_iter().all(|side| {
            let with_new = rows[..*index].iter().chain([new]).chain(&rows[*index..]);
            with_new.filter_map(|row| row[side].as_ref()?.at()).is_sorted()
        })
    };
    let by_start = rows.iter().take_while(|row| start_of(row) <= start_of(new)).count();
    [by_start].into_iter().chain(0..=rows.len()).find(keeps_order)
}

/// `None` unless one cluster has accepted the command, and the other has refused it.
fn answer_row(AnsweredCommand { at, command, refusals }: &AnsweredCommand) -> Option<SequenceRow> {
    if refusals[0].is_some() == refusals[1].is_some() {
        return None;
    }
    let answers = refusals.iter().cloned();
    Some(
        answers
            .map(|refusal| Some(RowItem::Answer { at: *at, command: command.clone(), refusal }))
            .collect(),
    )
}

/// What one side says after its decision, in the order in which it first says it.
fn statements<'a>(
    messages: &'a [Classified<'a>],
    decisions: &[Decision; 2],
    side: usize,
) -> Vec<Statement<'a>> {
    let mut statements: Vec<Statement<'a>> = Vec::new();
    for message in messages {
        let Some(channel) = channel_of(message, decisions, side) else { continue };
        let new = Statement { channel, first: message, count: 1 };
        match statements.iter_mut().find(|known| known.is_alike(&new)) {
            Some(known) => known.count += 1,
            None => statements.push(new),
        }
    }
    statements
}

/// `None` for a message that says nothing about the decision.
fn channel_of(message: &Classified<'_>, decisions: &[Decision; 2], side: usize) -> Option<Channel> {
    let decision = &decisions[side];
    let store = named_store(decisions);
    let (from, to) = message.link();
    let is_party = |node: Node| node == decision.actor || Some(node) == store;
    let is_lost_elsewhere = message.fate.drop_reason().is_some() && !is_party(to);
    if message.fate == Fate::Underway || is_lost_elsewhere {
        return None;
    }

    let exchange = match &message.gist {
        // A timer sends it, ten minutes after a failure.
        Gist::DownPeers(_) => return None,
        // The repeated question already shows that the answer stays the same.
        Gist::Address(_, Some(_)) => return None,
        Gist::Lookup(_) | Gist::Address(..) if is_lookup_of_subject(message, decision) => {
            Exchange::Lookups
        }
        Gist::Lookup(_) | Gist::Address(..) => return None,
        gist if gist.topic() == Topic::Recovery => Exchange::Recovery,
        _ if message.involves_pd() => Exchange::Scheduling,
        _ if is_party(from) && is_party(to) => Exchange::Raft,
        _ => return None,
    };
    let sender = if exchange == Exchange::Raft { decision.actor } else { Node::Pd };
    Some(Channel { exchange, is_outgoing: from == sender })
}

impl Statement<'_> {
    fn is_alike(&self, other: &Statement<'_>) -> bool {
        self.has_same_ends(other)
            && self.first.gist.is_alike(&other.first.gist)
            && self.first.fate.drop_reason() == other.first.fate.drop_reason()
    }

    fn has_same_ends(&self, other: &Statement<'_>) -> bool {
        self.channel == other.channel
            && (self.channel.exchange == Exchange::Scheduling
                || self.first.link() == other.first.link())
    }

    fn arrow(&self) -> Arrow {
        let mut arrow = Arrow::from_message(self.first);
        arrow.differs = true;
        arrow.is_repeated = !self.first.is_routine && self.count >= MIN_REPETITIONS;
        arrow
    }
}

/// What each side says where a channel first differs. At least one side says something.
struct Difference<'a> {
    statements: [Option<&'a Statement<'a>>; 2],
}

impl<'a> Difference<'a> {
    fn find(channel: Channel, statements: &'a [Vec<Statement<'a>>; 2]) -> Option<Difference<'a>> {
        let [left, right] = statements.each_ref().map(|own| -> Vec<&Statement<'_>> {
            own.iter().filter(|statement| statement.channel == channel).collect()
        });
        // Of two messages that are far apart, the later one does not stand in for the earlier one.
        let mut uniques = (first_unique(&left, &right), first_unique(&right, &left));
        if let (Some(in_left), Some(in_right)) = uniques {
            let left_at = left[in_left].first.message.sent_at;
            let right_at = right[in_right].first.message.sent_at;
            if left_at.after(MAX_GAP_MS) < right_at {
                uniques = (Some(in_left), None);
            } else if right_at.after(MAX_GAP_MS) < left_at {
                uniques = (None, Some(in_right));
            }
        }

        let statements = match uniques {
            (None, None) => return None,
            (Some(index), None) => [Some(left[index]), counterpart(left[index], &right)],
            (None, Some(index)) => [counterpart(right[index], &left), Some(right[index])],
            (Some(in_left), Some(in_right)) => [Some(left[in_left]), Some(right[in_right])],
        };
        Some(Difference { statements })
    }

    /// News comes before routine, and then the earlier difference before the later one.
    fn rank(&self) -> Option<(bool, Millis)> {
        let firsts = self.statements.iter().flatten().map(|statement| statement.first);
        firsts.map(|first| (first.is_routine, first.message.sent_at)).min()
    }

    fn row(&self, causes: &[SequenceRow]) -> SequenceRow {
        let item = |side: usize| {
            if let Some(statement) = self.statements[side] {
                return Some(RowItem::Arrow(statement.arrow()));
            }
            let arrow = self.statements[1 - side]?.arrow();
            let mut earlier = causes.iter().filter_map(|row| row[side].as_ref()?.arrow());
            let was_sent_before = earlier.any(|earlier| earlier.gist.is_alike(&arrow.gist));
            Some(RowItem::Unsent { arrow, was_sent_before })
        };
        vec![item(0), item(1)]
    }
}

/// The index of the first statement that the `other` side never makes. News is preferred.
fn first_unique(own: &[&Statement<'_>], other: &[&Statement<'_>]) -> Option<usize> {
    let is_unique = |index: &usize| !other.iter().any(|other| other.is_alike(own[*index]));
    (0..own.len()).filter(is_unique).min_by_key(|index| own[*index].first.is_routine)
}

/// What the `other` side says in place of the `unique` statement: the same with another fate, or
/// the nearest one of its kind within a second. In pd#10924, both releases add a learner on the
/// TiKV store, but the fix adds one on TiFlash first.
fn counterpart<'a>(
    unique: &Statement<'_>,
    other: &[&'a Statement<'a>],
) -> Option<&'a Statement<'a>> {
    let gist = &unique.first.gist;
    let gap = |other: &&Statement<'_>| {
        other.first.message.sent_at.0.abs_diff(unique.first.message.sent_at.0)
    };
    let candidates = || other.iter().copied().filter(|other| other.has_same_ends(unique));
    let of_kind = candidates().filter(|other| other.first.gist.is_same_kind(gist));
    let nearest = of_kind.min_by_key(gap).filter(|other| gap(other) <= SECOND);
    candidates().find(|other| other.first.gist.is_alike(gist)).or(nearest)
}
