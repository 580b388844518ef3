//! Folds one cluster's messages into *arrows*, each of which takes a row. A message joins an
//! earlier arrow in these cases:
//!
//! - It is dropped on its way between peers, like earlier ones of its sender and for that reason.
//! - It repeats the last message of its kind on its link.
//! - It says the same as the one just before, to another receiver or from another sender.
//! - It is a lookup like those that its store or another has just made, or such an answer of PD.
//!
//! An arrow stays where its first message put it, so the rows hold still as time passes. The one
//! exception is a message that has waited on a blocked link: it gets its row once it has arrived.

use sim::Millis;
use sim::fault::Node;
use sim::ids::SECOND;
use sim::recorded::{DropReason, Fate, MessageId};

use super::classify::Classified;
use super::gist::{Gist, Topic, insert_sorted};

/// Equal messages within this many milliseconds are one broadcast, or the answers to one.
const BROADCAST_MS: u64 = 100;
/// Links that begin to lose messages within this time share an arrow, and so do stores that begin
/// to look an address up. A leader sends a heartbeat every 2 s, and a store asks every 5 s.
const ONSET_MS: u64 = 5 * SECOND;
/// A lookup goes on if it was repeated within this time. Its longest pause is PD's timeout of 20 s.
const ONGOING_MS: u64 = 30 * SECOND;

/// One or more messages in a row. They have one sender or one receiver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub gist: Gist,
    /// When its first message was sent.
    pub at: Millis,
    last_at: Millis,
    pub legs: Vec<Leg>,
    pub drop_reason: Option<DropReason>,
    /// In the order of time.
    pub messages: Vec<MessageId>,
    /// Whether it is a lookup that is still being repeated.
    pub is_ongoing: bool,
    /// Whether it stands for a message that is sent many more times. Only an excerpt has such.
    pub is_repeated: bool,
    /// Whether another cluster has no such arrow.
    pub differs: bool,
}

/// The messages of an arrow from one sender to one receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leg {
    pub from: Node,
    pub to: Node,
    pub count: usize,
    /// Whether none of them has arrived or been dropped yet.
    pub is_underway: bool,
}

type Link = (Node, Node);

#[derive(Default)]
struct Folder {
    arrows: Vec<Arrow>,
    /// The indices of the arrows that a repetition would join. A link has one per kind of gist.
    latest: Vec<(Link, usize)>,
    /// The indices of the arrows of dropped messages. A link between peers has one for each reason.
    losses: Vec<(Link, usize)>,
}

/// The arrows for `messages`, as of `until`. Routine ones get an arrow only if `is_unfolded`.
pub(super) fn fold(messages: &[Classified<'_>], until: Millis, is_unfolded: bool) -> Vec<Arrow> {
    let mut folder = Folder::default();
    for message in messages {
        folder.add(message, is_unfolded);
    }
    for arrow in &mut folder.arrows {
        arrow.is_ongoing = arrow.gist.topic() == Topic::Lookups
            && arrow.last_at > arrow.at.after(BROADCAST_MS)
            && until <= arrow.last_at.after(ONGOING_MS);
    }
    folder.arrows
}

impl Folder {
    fn add(&mut self, new: &Classified<'_>, is_unfolded: bool) {
        if !new.involves_pd() {
            if let Some(reason) = new.fate.drop_reason() {
                return self.add_dropped(new, reason);
            }
            let is_blocked = |(link, index): &(Link, usize)| {
                *link == new.link() && self.arrows[*index].drop_reason.is_some_and(blocks_link)
            };
            if new.fate != Fate::Underway {
                self.losses.retain(|loss| !is_blocked(loss));
            } else if let Some(&(_, index)) = self.losses.iter().rfind(|loss| is_blocked(loss)) {
                // It waits for a connection that keeps failing. A row of its own would come and go
                // every five seconds. It is counted once it has been dropped.
                self.arrows[index].messages.push(new.message.id);
                return;
            }
        }

        if !new.is_routine {
            self.add_news(new);
        } else if is_unfolded {
            self.add_to_broadcast(new);
        }
    }

    fn add_dropped(&mut self, new: &Classified<'_>, reason: DropReason) {
        let has_reason = |index: usize| self.arrows[index].drop_reason == Some(reason);
        let of_link =
            self.losses.iter().find(|(link, index)| *link == new.link() && has_reason(*index));
        if let Some(&(_, index)) = of_link {
            return self.arrows[index].add(new);
        }

        let of_sender = self.losses.iter().rfind(|((from, _), index)| {
            *from == new.message.from
                && has_reason(*index)
                && new.message.sent_at <= self.arrows[*index].at.after(ONSET_MS)
        });
        let index = self.join_or_begin(of_sender.map(|(_, index)| *index), new);
        self.losses.push((new.link(), index));
    }

    fn add_news(&mut self, new: &Classified<'_>) {
        let slot = self.latest.iter().position(|(link, index)| {
            *link == new.link() && self.arrows[*index].gist.is_same_kind(&new.gist)
        });
        if let Some(slot) = slot {
            let (_, index) = self.latest[slot];
            let arrow = &self.arrows[index];
            // A store's lookups of several addresses share an arrow.
            let is_repetition = arrow.gist == new.gist || new.gist.topic() == Topic::Lookups;
            if is_repetition
                && arrow.drop_reason == new.fate.drop_reason()
                && !self.has_later_answer(index, new)
            {
                return self.arrows[index].add(new);
            }
            self.latest.swap_remove(slot);
        }
        let index = match self.lookup_of_other_store(new) {
            Some(index) => self.join_or_begin(Some(index), new),
            None => self.add_to_broadcast(new),
        };
        self.latest.push((new.link(), index));
    }

    /// Whether PD has answered differently about the same store, after the arrow at `index`. Its
    /// old answer then needs a new row, or the other one would seem to be its last.
    fn has_later_answer(&self, index: usize, new: &Classified<'_>) -> bool {
        let Gist::Address(targets, _) = &new.gist else { return false };
        let later =
            self.latest.iter().filter(|(link, other)| *link == new.link() && *other > index);
        later.map(|(_, other)| &self.arrows[*other].gist).any(
            |gist| matches!(gist, Gist::Address(answered, _) if answered.contains(&targets[0])),
        )
    }

    /// The arrow of the lookups that other stores have just begun to make, or of PD's answers.
    fn lookup_of_other_store(&self, new: &Classified<'_>) -> Option<usize> {
        if new.gist.topic() != Topic::Lookups {
            return None;
        }
        self.latest.iter().map(|(_, index)| *index).find(|index| {
            let arrow = &self.arrows[*index];
            arrow.gist.is_same_kind(&new.gist)
                && arrow.drop_reason == new.fate.drop_reason()
                && new.message.sent_at <= arrow.at.after(ONSET_MS)
        })
    }

    /// Adds a leg to an arrow that says the same, or else begins an arrow. Returns its index.
    fn add_to_broadcast(&mut self, new: &Classified<'_>) -> usize {
        let (from, to) = new.link();
        let fits = |arrow: &Arrow| {
            let shares_an_end = arrow.legs.iter().all(|leg| leg.from == from && leg.to != to)
                || arrow.legs.iter().all(|leg| leg.to == to && leg.from != from);
            shares_an_end && arrow.gist == new.gist && arrow.drop_reason == new.fate.drop_reason()
        };
        // The last arrow may be of any age, since joining it keeps the order of the rows true.
        let is_recent = |index: &usize| {
            index + 1 == self.arrows.len()
                || new.message.sent_at <= self.arrows[*index].at.after(BROADCAST_MS)
        };
        let mut recent = (0..self.arrows.len()).rev().take_while(is_recent);
        let index = recent.find(|index| fits(&self.arrows[*index]));
        self.join_or_begin(index, new)
    }

    fn join_or_begin(&mut self, index: Option<usize>, new: &Classified<'_>) -> usize {
        let index = index.unwrap_or_else(|| {
            self.arrows.push(Arrow::empty_like(new));
            self.arrows.len() - 1
        });
        self.arrows[index].add(new);
        index
    }
}

/// Whether a link that drops one message for this reason drops all, until one arrives again.
fn blocks_link(reason: DropReason) -> bool {
    !matches!(reason, DropReason::InjectedFault | DropReason::Canceled | DropReason::RangeOverlaps)
}

impl Arrow {
    /// The arrow of a single message.
    pub(super) fn from_message(message: &Classified<'_>) -> Arrow {
        let mut arrow = Arrow::empty_like(message);
        arrow.add(message);
        arrow
    }

    fn empty_like(first: &Classified<'_>) -> Arrow {
        Arrow {
            gist: first.gist.clone(),
            at: first.message.sent_at,
            last_at: first.message.sent_at,
            legs: Vec::new(),
            drop_reason: first.fate.drop_reason(),
            messages: Vec::new(),
            is_ongoing: false,
            is_repeated: false,
            differs: false,
        }
    }

    fn add(&mut self, new: &Classified<'_>) {
        self.messages.push(new.message.id);
        self.last_at = new.message.sent_at;

        let (from, to) = new.link();
        let is_underway = new.fate == Fate::Underway;
        match self.legs.binary_search_by_key(&(from, to), |leg| (leg.from, leg.to)) {
            Ok(index) => {
                self.legs[index].count += 1;
                self.legs[index].is_underway &= is_underway;
            }
            Err(index) => self.legs.insert(index, Leg { from, to, count: 1, is_underway }),
        }

        // The gist has to stay true of all the messages.
        match (&mut self.gist, &new.gist) {
            (Gist::Lookup(stores), Gist::Lookup(more))
            | (Gist::Address(stores, _), Gist::Address(more, _)) => {
                more.iter().for_each(|store| insert_sorted(stores, *store));
            }
            (Gist::Several(topics), gist) => insert_sorted(topics, gist.topic()),
            (own, gist) if *own != *gist => {
                let mut topics = vec![own.topic()];
                insert_sorted(&mut topics, gist.topic());
                *own = Gist::Several(topics);
            }
            _ => {}
        }
    }

    /// The most messages that it has on one link.
    pub fn count(&self) -> usize {
        self.legs.iter().map(|leg| leg.count).max().unwrap_or(0)
    }

    /// Whether another cluster's arrow is the same, apart from times, IDs and counts. Losses on a
    /// blocked link are alike whatever was lost, since that says nothing about a release.
    pub(super) fn is_alike(&self, other: &Arrow) -> bool {
        if self.drop_reason != other.drop_reason {
            return false;
        }
        if self.is_on_blocked_link() {
            return self.links().any(|link| other.links().any(|other| other == link));
        }
        self.links().eq(other.links())
            && self.is_underway() == other.is_underway()
            && self.is_ongoing == other.is_ongoing
            && self.gist.is_alike(&other.gist)
    }

    /// Whether none of its messages has arrived or been dropped yet.
    pub fn is_underway(&self) -> bool {
        self.legs.iter().all(|leg| leg.is_underway)
    }

    fn links(&self) -> impl Iterator<Item = Link> {
        self.legs.iter().map(|leg| (leg.from, leg.to))
    }

    fn is_on_blocked_link(&self) -> bool {
        self.drop_reason.is_some_and(blocks_link)
            && self.legs[0].from != Node::Pd
            && self.legs[0].to != Node::Pd
    }
}
