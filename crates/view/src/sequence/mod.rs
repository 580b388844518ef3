//! The view *Messages*, as plain data: what PD and the stores have sent each other about one
//! Region. Every arrow stands for messages in a [`Recording`], and none is inferred from an event.
//!
//! Start at [`Sequence::new`]. `classify` gives each message its [`Gist`], `fold` joins them into
//! [`Arrow`]s, and `align` gives compared clusters the same rows. `picture` then lays out as many
//! rows as fit. A [`MessageCard`] has the `fields` and the `cause` of a selected message, and
//! `decision` finds the Region whose messages show a release's decision.
//!
//! An *episode* is the time from one action of the user, or step of a scenario, to the next. A
//! sequence begins with the last one, and nothing is folded across two.

mod gist;
mod classify;
mod fold;
mod align;
pub mod words;
mod fields;
mod cause;
mod card;
mod decision;

use std::ops::{Range, RangeInclusive};

use sim::fault::Node;
use sim::recorded::{Fate, MessageId};
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{Millis, Recording, RegionId, StoreId};

use crate::words::names::store_name;
use crate::words::names::{StoreHosts, store_hosts};
use crate::{ClusterView, Lang};
pub use align::SequenceRow;
pub use card::MessageCard;
use classify::{Classified, classify};
pub use decision::{region_of_decision, shows_in_messages};
pub use fields::{Field, FieldValue, protocol_name};
pub use fold::{Arrow, Leg};
pub use gist::{Gist, MemberChanges, PlanTask, Topic};

/// With the routine unfolded, the newest rows are made of this many messages. They change with
/// every frame, and a long episode has tens of thousands.
const MAX_NEWEST_UNFOLDED: usize = 400;

/// The rows of one or more clusters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sequence {
    pub region: RegionId,
    /// The moment at which the rows begin, unless they show an earlier write.
    pub since: Millis,
    pub reading: Reading,
    /// The stores that have sent or been sent a message of the rows, in the order of their cards.
    pub stores: Vec<SequenceStore>,
    pub hosts: StoreHosts,
    pub sides: Vec<SequenceSide>,
    /// Each has the arrows in the order of `sides`.
    pub rows: Vec<SequenceRow>,
}

/// What the reader has asked for. The default is the newest rows, with the routine folded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    pub page: Page,
    pub is_unfolded: bool,
    pub selected: Option<MessageRef>,
}

/// Which rows are shown, if not all fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Page {
    /// The last ones of the last episode.
    #[default]
    Newest,
    /// Those around the first difference from this moment on.
    Around(Millis),
    /// Those before the row of this message, or else the last ones, of the whole run.
    Before(Option<MessageRef>),
    /// Those after the row of this message.
    After(MessageRef),
}

/// A message of one cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRef {
    /// The cluster's index in the run.
    pub cluster: usize,
    pub id: MessageId,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SequenceStore {
    pub id: StoreId,
    pub name: String,
    pub engine: Option<Engine>,
    pub zone: String,
    /// The clusters in which it is stopped at the shown moment.
    pub stopped_in: Vec<usize>,
}

/// The messages of one cluster that are in no row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SequenceSide {
    /// The cluster's index in the run.
    pub cluster: usize,
    /// The number of kept messages from before the rows.
    pub earlier: usize,
    /// Whether still earlier ones had to make room in the recording.
    pub has_forgotten: bool,
    /// The number of routine messages that are folded away, and their kinds.
    pub routine: usize,
    pub routine_topics: Vec<Topic>,
}

/// The data from which one cluster's side is made.
#[derive(Clone, Copy)]
pub struct SideInput<'a> {
    /// The cluster's index in the run.
    pub cluster: usize,
    pub recording: &'a Recording,
    pub view: &'a ClusterView,
}

impl Sequence {
    /// The rows as they are at `until`. `episodes` has the start of each episode, ascending.
    pub fn new(
        inputs: &[SideInput<'_>],
        episodes: &[Millis],
        until: Millis,
        reading: Reading,
    ) -> Sequence {
        let start_of_episode = |moment: Millis| {
            episodes.iter().copied().rfind(|start| *start <= moment).unwrap_or(Millis::ZERO)
        };
        let since = match reading.page {
            Page::Newest if reading.is_unfolded => {
                start_of_episode(until).max(start_of_newest(inputs, until))
            }
            Page::Newest => start_of_episode(until),
            Page::Around(moment) => start_of_episode(moment),
            Page::Before(_) | Page::After(_) => Millis::ZERO,
        };
        Sequence::between(inputs, episodes, since..=until, reading)
    }

    /// Like [`Sequence::new`], but with all rows of `times`.
    pub fn between(
        inputs: &[SideInput<'_>],
        episodes: &[Millis],
        times: RangeInclusive<Millis>,
        reading: Reading,
    ) -> Sequence {
        let (since, until) = times.into_inner();
        let mut messages: Vec<Vec<Classified<'_>>> =
            inputs.iter().map(|input| classify(input.recording, since, until)).collect();
        classify::reveal_counterparts(&mut messages);
        let mut rows = rows_by_episode(&messages, episodes, until, reading.is_unfolded);

        // A healthy Region has no news, and would show nothing. Its last write shows Raft at work.
        if rows.is_empty() {
            let writes: Vec<_> =
                inputs.iter().map(|input| last_write(input.recording, since, until)).collect();
            rows = rows_by_episode(&writes, &[], until, true);
            // A write from before `since` is in the rows now, so it must not count as earlier.
            for (own, write) in messages.iter_mut().zip(writes) {
                own.extend(write.into_iter().filter(|write| write.message.sent_at < since));
            }
        }

        let side = |(index, input): (usize, &SideInput<'_>)| {
            let arrows = rows.iter().filter_map(|row| row[index].as_ref());
            SequenceSide::new(input, &messages[index], arrows, until)
        };
        Sequence {
            region: inputs[0].recording.region(),
            since,
            reading,
            stores: stores_in(&rows, inputs),
            hosts: store_hosts(inputs[0].view),
            sides: inputs.iter().enumerate().map(side).collect(),
            rows,
        }
    }

    /// The index in `sides` of the cluster with this index in the run.
    pub fn side_of(&self, cluster: usize) -> Option<usize> {
        self.sides.iter().position(|side| side.cluster == cluster)
    }

    /// The index of the row that has this message.
    pub fn row_of(&self, message: MessageRef) -> Option<usize> {
        let side = self.side_of(message.cluster)?;
        let has_it = |arrow: &Arrow| arrow.messages.contains(&message.id);
        self.rows.iter().position(|row| row[side].as_ref().is_some_and(has_it))
    }

    /// The first message in the row at `index`.
    pub fn message_in_row(&self, index: usize) -> Option<MessageRef> {
        self.rows.get(index)?.iter().zip(&self.sides).find_map(|(arrow, side)| {
            Some(MessageRef { cluster: side.cluster, id: arrow.as_ref()?.messages[0] })
        })
    }

    /// The indices of the rows to show, if there is room for `capacity`.
    pub fn page(&self, capacity: usize) -> Range<usize> {
        let last_start = self.rows.len().saturating_sub(capacity);
        let start = match self.reading.page {
            Page::Newest | Page::Before(None) => None,
            // Two of five rows show what has led to the difference.
            Page::Around(moment) => {
                self.row_at(moment).map(|row| row.saturating_sub(capacity * 2 / 5))
            }
            Page::Before(Some(message)) => {
                self.row_of(message).map(|row| row.saturating_sub(capacity))
            }
            Page::After(message) => self.row_of(message).map(|row| row + 1),
        };
        let start = start.map_or(last_start, |start| start.min(last_start));
        start..self.rows.len().min(start + capacity)
    }

    /// The first row from `moment` on in which the clusters differ. If there is none, the
    /// difference is one of repetitions, whose row stands where they began.
    fn row_at(&self, moment: Millis) -> Option<usize> {
        let differs = |row: &SequenceRow| row.iter().flatten().any(|arrow| arrow.differs);
        let is_later = |row: &SequenceRow| row.iter().flatten().any(|arrow| arrow.at >= moment);
        let first_later = self.rows.iter().position(|row| is_later(row) && differs(row));
        first_later
            .or_else(|| self.rows.iter().rposition(differs))
            .or_else(|| self.rows.iter().position(is_later))
    }

    /// The name of PD, or that on a store's card.
    pub fn name_of(&self, node: Node) -> String {
        let Node::Store(id) = node else { return "PD".to_owned() };
        let store = self.stores.iter().find(|store| store.id == id);
        store.map_or_else(|| id.to_string(), |store| store.name.clone())
    }
}

impl SequenceSide {
    /// Counts what the `arrows` leave out, of the `messages` that they were made from and of the
    /// earlier ones.
    fn new<'a>(
        input: &SideInput<'_>,
        messages: &[Classified<'_>],
        arrows: impl Iterator<Item = &'a Arrow>,
        until: Millis,
    ) -> SequenceSide {
        let in_arrows: SortedSet<MessageId> =
            arrows.flat_map(|arrow| &arrow.messages).copied().collect();
        let mut routine = 0;
        let mut routine_topics = Vec::new();
        for folded in messages.iter().filter(|folded| !in_arrows.contains(&folded.message.id)) {
            routine += 1;
            gist::insert_sorted(&mut routine_topics, folded.gist.topic());
        }

        let sent = input.recording.messages().filter(|message| message.sent_at <= until).count();
        SequenceSide {
            cluster: input.cluster,
            earlier: sent - messages.len(),
            has_forgotten: input.recording.forgotten() > 0,
            routine,
            routine_topics,
        }
    }
}

/// Folds and aligns each episode on its own. `messages` has a list for each cluster.
fn rows_by_episode(
    messages: &[Vec<Classified<'_>>],
    episodes: &[Millis],
    until: Millis,
    is_unfolded: bool,
) -> Vec<SequenceRow> {
    let mut remaining: Vec<&[Classified<'_>]> = messages.iter().map(Vec::as_slice).collect();
    let mut rows = Vec::new();
    for end in episodes.iter().copied().filter(|end| *end <= until).chain([until.after(1)]) {
        let mut sides = Vec::new();
        for rest in &mut remaining {
            let count = rest.partition_point(|classified| classified.message.sent_at < end);
            let (episode, later) = rest.split_at(count);
            sides.push(fold::fold(episode, until, is_unfolded));
            *rest = later;
        }
        rows.extend(align::align(sides));
    }
    rows
}

/// The messages that have copied the Region's last write by `until`, and their answers. The write
/// may be from before `since`. Under load one is always on its way, and its arrows would flicker,
/// so the last one that has ended is preferred.
fn last_write(recording: &Recording, since: Millis, until: Millis) -> Vec<Classified<'_>> {
    // Reading the whole recording is slower, so that is the second attempt.
    for start in [since, Millis::ZERO] {
        let mut messages = classify(recording, start, until);
        let write_index = |classified: &Classified<'_>| match classified.gist {
            Gist::Write { index } | Gist::Appended { index } => Some(index),
            _ => None,
        };
        let underway = messages.iter().filter(|classified| classified.fate == Fate::Underway);
        let first_underway = underway.filter_map(write_index).min().unwrap_or(u64::MAX);
        let writes =
            messages.iter().filter(|classified| matches!(classified.gist, Gist::Write { .. }));
        let mut indexes = writes.filter_map(write_index).rev();
        let last = indexes.clone().find(|index| *index < first_underway).or_else(|| indexes.next());
        if let Some(index) = last {
            let gists = [Gist::Write { index }, Gist::Appended { index }];
            messages.retain(|classified| gists.contains(&classified.gist));
            return messages;
        }
    }
    Vec::new()
}

/// The moment from which no cluster has sent many more than [`MAX_NEWEST_UNFOLDED`] messages.
fn start_of_newest(inputs: &[SideInput<'_>], until: Millis) -> Millis {
    let start_in = |input: &SideInput<'_>| {
        let mut times = input
            .recording
            .messages()
            .rev()
            .map(|message| message.sent_at)
            .filter(|at| *at <= until);
        times.nth(MAX_NEWEST_UNFOLDED)
    };
    inputs.iter().filter_map(start_in).max().unwrap_or(Millis::ZERO)
}

fn stores_in(rows: &[SequenceRow], inputs: &[SideInput<'_>]) -> Vec<SequenceStore> {
    let legs = rows.iter().flatten().flatten().flat_map(|arrow| &arrow.legs);
    let mut unplaced = SortedSet::new();
    for node in legs.flat_map(|leg| [leg.from, leg.to]) {
        if let Node::Store(id) = node {
            unplaced.insert(id);
        }
    }

    // A member can be on a store that has no card, because it never existed in this run.
    let with_cards =
        inputs.iter().flat_map(|input| input.view.matrix.stores.iter().map(|store| store.id));
    let mut ids: Vec<StoreId> = with_cards.filter(|id| unplaced.remove(id)).collect();
    ids.extend(unplaced.iter());

    let describe = |id: StoreId| {
        let is_stopped = |input: &&SideInput<'_>| {
            input.view.matrix.store(id).is_none_or(|store| store.is_stopped())
        };
        let view =
            inputs.iter().map(|input| input.view).find(|view| view.matrix.store(id).is_some());
        let store = view.and_then(|view| view.matrix.store(id));
        SequenceStore {
            id,
            // The name on a card is the same in every language.
            name: view.map_or_else(|| id.to_string(), |view| store_name(view, id, Lang::En)),
            engine: store.map(|store| store.engine),
            zone: store.map(|store| store.zone.clone()).unwrap_or_default(),
            stopped_in: inputs.iter().filter(is_stopped).map(|input| input.cluster).collect(),
        }
    };
    ids.into_iter().map(describe).collect()
}
