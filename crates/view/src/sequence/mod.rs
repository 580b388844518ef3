//! The view *Messages*, as plain data: what PD and the stores have sent each other about one
//! Region. Every arrow stands for messages in a [`Recording`], and none is inferred from an event.
//!
//! Start at [`Sequence::new`]. `classify` gives each message its [`Gist`], `fold` joins them into
//! [`Arrow`]s, and `align` gives compared clusters the same rows. `picture` then lays out as many
//! rows as fit. A [`MessageCard`] has the `fields` and the `cause` of a selected message, and
//! `decision` finds the decisions that get a box among the arrows. An `excerpt` has only the few
//! rows that explain one decision.
//!
//! An *episode* is the time from one action of the user, or step of a scenario, to the next. A
//! sequence begins with the last one, and nothing is folded across two.

mod gist;
mod classify;
mod fold;
mod row;
mod align;
pub mod words;
mod fields;
mod cause;
mod card;
mod decision;
mod excerpt;

use std::ops::{Range, RangeInclusive};

use sim::fault::Node;
use sim::recorded::{Fate, MessageId};
use sim::sorted::{SortedSet, StableSort};
use sim::store::Engine;
use sim::{Millis, Recording, RegionId, StoreId};

use crate::words::names::store_name;
use crate::words::names::{StoreHosts, store_hosts};
use crate::{ClusterView, Lang};
pub use card::MessageCard;
use classify::{Classified, classify};
pub use decision::region_of_decision;
pub use excerpt::AnsweredCommand;
pub use fields::{Field, FieldValue, protocol_name};
pub use fold::{Arrow, Leg};
pub use gist::{Gist, MemberChanges, PlanTask, Topic};
pub use row::{MessageRef, RowItem, RowRef, SequenceRow};

/// With the routine unfolded, the newest rows are made of this many messages. They change with
/// every frame, and a long episode has tens of thousands.
const MAX_NEWEST_UNFOLDED: usize = 400;

/// The rows of one or more clusters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sequence {
    pub region: RegionId,
    /// The moment at which the rows begin, unless they show an earlier write. In an excerpt, the
    /// moment of its first decision.
    pub since: Millis,
    pub reading: Reading,
    /// The stores that need a lane for the rows, in the order of their cards.
    pub stores: Vec<SequenceStore>,
    pub hosts: StoreHosts,
    pub sides: Vec<SequenceSide>,
    /// Each has the items in the order of `sides`.
    pub rows: Vec<SequenceRow>,
    /// Whether it was made by [`Sequence::excerpt`].
    pub is_excerpt: bool,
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
    /// Those before this row, or else the last ones, of the whole run.
    Before(Option<RowRef>),
    /// Those after this row.
    After(RowRef),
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
        let boxes: Vec<Vec<RowItem>> =
            inputs.iter().map(|input| decision::boxes(input, inputs, since..=until)).collect();
        let mut rows = rows_by_episode(&messages, &boxes, episodes, until, reading.is_unfolded);

        // A healthy Region has no news, and would show nothing. Its last write shows Raft at work.
        if rows.is_empty() {
            let writes: Vec<_> =
                inputs.iter().map(|input| last_write(input.recording, since, until)).collect();
            rows = rows_by_episode(&writes, &boxes, &[], until, true);
            // A write from before `since` is in the rows now, so it must not count as earlier.
            for (own, write) in messages.iter_mut().zip(writes) {
                own.extend(write.into_iter().filter(|write| write.message.sent_at < since));
            }
        }

        let side = |(index, input): (usize, &SideInput<'_>)| {
            let arrows = rows.iter().filter_map(|row| row[index].as_ref()?.arrow());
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
            is_excerpt: false,
        }
    }

    /// The arrows of all rows and sides.
    pub fn arrows(&self) -> impl Iterator<Item = &Arrow> {
        self.rows.iter().flatten().flatten().filter_map(RowItem::arrow)
    }

    /// The index in `sides` of the cluster with this index in the run.
    pub fn side_of(&self, cluster: usize) -> Option<usize> {
        self.sides.iter().position(|side| side.cluster == cluster)
    }

    /// The index of the row that has this message or decision.
    pub fn index_of(&self, wanted: RowRef) -> Option<usize> {
        let (RowRef::Message(MessageRef { cluster, .. }) | RowRef::Decision { cluster, .. }) =
            wanted;
        let side = self.side_of(cluster)?;
        self.rows.iter().position(|row| match (&row[side], wanted) {
            (Some(RowItem::Arrow(arrow)), RowRef::Message(message)) => {
                arrow.messages.contains(&message.id)
            }
            (Some(RowItem::Decision { index, .. }), RowRef::Decision { index: wanted, .. }) => {
                *index == wanted
            }
            _ => false,
        })
    }

    /// Names the row at `index` by its first message or decision.
    pub fn row_ref(&self, index: usize) -> Option<RowRef> {
        self.rows.get(index)?.iter().zip(&self.sides).find_map(|(item, side)| {
            let cluster = side.cluster;
            match item.as_ref()? {
                RowItem::Arrow(arrow) => {
                    Some(RowRef::Message(MessageRef { cluster, id: arrow.messages[0] }))
                }
                RowItem::Decision { index, .. } => {
                    Some(RowRef::Decision { cluster, index: *index })
                }
                _ => None,
            }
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
            Page::Before(Some(next)) => self.index_of(next).map(|row| row.saturating_sub(capacity)),
            Page::After(previous) => self.index_of(previous).map(|row| row + 1),
        };
        let start = start.map_or(last_start, |start| start.min(last_start));
        start..self.rows.len().min(start + capacity)
    }

    /// The first row from `moment` on in which the clusters differ. If there is none, the
    /// difference is one of repetitions, whose row stands where they began.
    fn row_at(&self, moment: Millis) -> Option<usize> {
        let differs = |row: &SequenceRow| row.iter().flatten().any(RowItem::differs);
        let is_later =
            |row: &SequenceRow| row.iter().flatten().any(|item| item.at() >= Some(moment));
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

/// Folds and aligns each episode on its own. `messages` and `boxes` have a list for each cluster.
fn rows_by_episode(
    messages: &[Vec<Classified<'_>>],
    boxes: &[Vec<RowItem>],
    episodes: &[Millis],
    until: Millis,
    is_unfolded: bool,
) -> Vec<SequenceRow> {
    let mut remaining: Vec<&[Classified<'_>]> = messages.iter().map(Vec::as_slice).collect();
    let mut rows = Vec::new();
    let mut start = Millis::ZERO;
    for end in episodes.iter().copied().filter(|end| *end <= until).chain([until.after(1)]) {
        let mut sides = Vec::new();
        for (rest, boxes) in remaining.iter_mut().zip(boxes) {
            let count = rest.partition_point(|classified| classified.message.sent_at < end);
            let (episode, later) = rest.split_at(count);
            *rest = later;

            // A box stands above the messages of its millisecond, which carry the decision out.
            let is_in_episode = |item: &&RowItem| (Some(start)..Some(end)).contains(&item.at());
            let mut items: Vec<RowItem> = boxes.iter().filter(is_in_episode).cloned().collect();
            items.extend(fold::fold(episode, until, is_unfolded).into_iter().map(RowItem::Arrow));
            items.stable_sort_by_key(RowItem::at);
            sides.push(items);
        }
        rows.extend(align::align(sides));
        start = end;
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
    let mut unplaced = SortedSet::new();
    for node in rows.iter().flatten().flatten().flat_map(RowItem::nodes) {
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
