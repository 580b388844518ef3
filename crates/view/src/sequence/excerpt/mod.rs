//! An *excerpt* is a sequence of a few rows that explains one decision of two releases: at most two
//! things that led to it, a box for each decider, and at most three things that follow from it and
//! differ. Start at [`Sequence::excerpt`]; `consequences` finds the rows below the boxes.
//!
//! No story chooses its rows. They follow from the decision's actor, subject and time.

mod consequences;

use sim::decision::{Decision, DecisionSubject};
use sim::fault::Node;
use sim::recorded::Fate;
use sim::release::ReleaseBehavior;
use sim::{Command, Millis, Refusal};

use super::classify::{self, Classified, classify};
use super::decision::is_about_region;
use super::{Arrow, Gist, Reading, RowItem, Sequence, SequenceRow, SequenceSide, SideInput};
use crate::words::names::store_hosts;

/// The most rows above the boxes.
const MAX_CAUSES: usize = 2;

/// A command that both clusters were given.
#[derive(Clone, Debug)]
pub struct AnsweredCommand {
    pub at: Millis,
    pub command: Command,
    /// For each cluster; `None` where it was accepted.
    pub refusals: [Option<Refusal>; 2],
}

impl Sequence {
    /// The excerpt about the first decision of the `behaviors` in the recorded Region. `commands`
    /// are those of the whole run, which ends at `until`. `None` unless both clusters have met such
    /// a decision.
    pub fn excerpt(
        inputs: &[SideInput<'_>; 2],
        behaviors: &[ReleaseBehavior],
        commands: &[AnsweredCommand],
        until: Millis,
    ) -> Option<Sequence> {
        let decisions = [0, 1].map(|side| decisions_of_fix(inputs, side, behaviors));
        let firsts = first_shared_question(&decisions)?;

        let mut rows = causes(inputs, firsts, commands);
        let later = consequences::rows(inputs, firsts, &rows, commands, until);
        let boxes = decision_rows(&decisions, firsts[0]);
        rows.extend(merge_by_time(boxes, later));

        let side = |input: &SideInput<'_>| SequenceSide {
            cluster: input.cluster,
            earlier: 0,
            has_forgotten: false,
            routine: 0,
            routine_topics: Vec::new(),
        };
        // A dark lane would say that its store is stopped in all rows, which span a long time.
        let mut stores = super::stores_in(&rows, inputs);
        for store in &mut stores {
            store.stopped_in.clear();
        }
        Some(Sequence {
            region: inputs[0].recording.region(),
            since: firsts[0].at,
            reading: Reading::default(),
            stores,
            hosts: store_hosts(inputs[0].view),
            sides: inputs.iter().map(side).collect(),
            rows,
            is_excerpt: true,
        })
    }
}

/// A decision, with its index in its cluster's record.
type RecordedDecision = (usize, Decision);

/// The decisions of `behaviors` about the recorded Region that the other side would not have made.
fn decisions_of_fix(
    inputs: &[SideInput<'_>; 2],
    side: usize,
    behaviors: &[ReleaseBehavior],
) -> Vec<RecordedDecision> {
    let SideInput { recording, view, .. } = inputs[side];
    let other = &inputs[1 - side].view.behaviors;
    let is_of_fix = |(_, decision): &RecordedDecision| {
        behaviors.contains(&decision.behavior)
            && decision.differs_in(other)
            && is_about_region(decision, recording)
    };
    view.decisions.iter().copied().enumerate().filter(is_of_fix).collect()
}

/// Each side's answer to the first question that both have met.
fn first_shared_question([left, right]: &[Vec<RecordedDecision>; 2]) -> Option<[Decision; 2]> {
    left.iter().find_map(|(_, own)| {
        let (_, other) = right.iter().find(|(_, other)| other.answers_same_question(own))?;
        Some([*own, *other])
    })
}

/// A row for `first`, and one for each further behavior that decides about its subject. In
/// tikv#18440, PD's plan names the dead learner, and then the forced leader removes it.
fn decision_rows(decisions: &[Vec<RecordedDecision>; 2], first: Decision) -> Vec<SequenceRow> {
    let mut questions = vec![first];
    for (_, decision) in decisions.iter().flatten() {
        let is_new = questions.iter().all(|known| known.behavior != decision.behavior);
        if is_new && decision.subject == first.subject {
            questions.push(*decision);
        }
    }

    let item = |own: &[RecordedDecision], question: &Decision| match own
        .iter()
        .find(|(_, decision)| decision.answers_same_question(question))
    {
        Some(&(index, decision)) => RowItem::Decision { decision, index },
        None => RowItem::Undecided(question.actor),
    };
    let row = |question: &Decision| decisions.iter().map(|own| Some(item(own, question))).collect();
    questions.iter().map(row).collect()
}

/// The rows of what the actor had last learned: its last messages since the last command, and
/// that command if there is room and the actor is the one that got it.
fn causes(
    inputs: &[SideInput<'_>; 2],
    decisions: [Decision; 2],
    commands: &[AnsweredCommand],
) -> Vec<SequenceRow> {
    let last_command = commands.iter().rfind(|command| command.at <= decisions[0].at);
    let since = last_command.map_or(Millis::ZERO, |command| command.at);
    let mut messages =
        [0, 1].map(|side| classify(inputs[side].recording, since, decisions[side].at));
    classify::reveal_counterparts(&mut messages);
    let store = named_store(&decisions);
    let [left, right] = [0, 1].map(|side| last_arrows(&messages[side], &decisions[side], store));

    // A cause needs its counterpart in the other release, so a message without one is left out.
    let mut rows: Vec<SequenceRow> = Vec::new();
    for (mut left, mut right) in left.into_iter().zip(right) {
        left.differs = !left.is_alike(&right);
        right.differs = left.differs;
        rows.push(vec![Some(RowItem::Arrow(left)), Some(RowItem::Arrow(right))]);
    }
    if let Some(AnsweredCommand { at, command: command @ Command::Pd(_), .. }) = last_command
        && decisions[0].actor == Node::Pd
        && rows.len() < MAX_CAUSES
    {
        rows.push(vec![Some(RowItem::Command { at: *at, command: command.clone() }); 2]);
    }
    rows.reverse();
    rows
}

/// The store that was decided about. Only one of the choices may name it, as in "I waited for the
/// learner on 503".
fn named_store(decisions: &[Decision; 2]) -> Option<Node> {
    decisions.iter().find_map(Decision::store).map(Node::Store)
}

/// The last news on each of the last links that can have led to `decision`, newest first.
fn last_arrows(
    messages: &[Classified<'_>],
    decision: &Decision,
    store: Option<Node>,
) -> Vec<Arrow> {
    let mut last: Vec<&Classified<'_>> = Vec::new();
    for message in messages.iter().rev() {
        if can_lead_to(message, decision, store)
            && last.iter().all(|later| later.link() != message.link())
        {
            last.push(message);
        }
    }
    last.into_iter().take(MAX_CAUSES).map(Arrow::from_message).collect()
}

/// Whether a message is news that has reached the actor, or that the actor has sent to the `store`
/// about which it decides.
fn can_lead_to(message: &Classified<'_>, decision: &Decision, store: Option<Node>) -> bool {
    if message.is_routine || message.message.sent_at >= decision.at {
        return false;
    }
    if matches!(message.gist, Gist::Lookup(_) | Gist::Address(..)) {
        return is_lookup_of_subject(message, decision);
    }
    let (from, to) = message.link();
    let has_arrived = matches!(message.fate, Fate::Delivered(_) | Fate::Discarded(..));
    (to == decision.actor && has_arrived) || (from == decision.actor && Some(to) == store)
}

/// Whether a message is the actor's lookup of the store that it decides about, or PD's answer.
fn is_lookup_of_subject(message: &Classified<'_>, decision: &Decision) -> bool {
    let (asker, targets) = match &message.gist {
        Gist::Lookup(targets) => (message.message.from, targets),
        Gist::Address(targets, _) => (message.message.to, targets),
        _ => return false,
    };
    asker == decision.actor && decision.subject == DecisionSubject::Store(targets[0])
}

/// Puts each box before the first of the `later` rows that is not earlier.
fn merge_by_time(boxes: Vec<SequenceRow>, later: Vec<SequenceRow>) -> Vec<SequenceRow> {
    let mut later = later.into_iter().peekable();
    let mut rows = Vec::new();
    for row in boxes {
        while let Some(earlier) = later.next_if(|next| start_of(next) < start_of(&row)) {
            rows.push(earlier);
        }
        rows.push(row);
    }
    rows.extend(later);
    rows
}

/// The earliest time in a row.
fn start_of(row: &SequenceRow) -> Option<Millis> {
    row.iter().flatten().filter_map(RowItem::at).min()
}
