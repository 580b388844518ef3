//! The messages in a picture. Each dot is a message that the simulation has sent.
//!
//! A message takes a few milliseconds, so its dot takes longer than it did, and an answer waits for
//! the dot of its request. Messages that find their edge taken are left out.

use std::rc::Rc;

use sim::fault::Node;
use sim::traffic::{Content, Message};
use sim::{Cluster, Millis};

use super::columns::running;
use super::{ColumnLink, PdActivity, Picture};
use crate::state::links::LinkFault;

/// The shortest time for which a dot moves, in the viewer's milliseconds. One with a label takes
/// longer, so that it can be read.
const FLIGHT_MS: f64 = 550.0;
const LABELED_FLIGHT_MS: f64 = 900.0;

/// How long after its arrival a message is still shown, in simulated milliseconds.
const RECENT_MS: u64 = 1_000;

/// A message that takes this long moves with the simulated clock.
const SLOW_MS: u64 = 100;

/// The most dots outside the opened Region.
const MOST_DOTS: usize = 36;

/// The most messages that wait for one edge of the opened Region: an election has four.
const LONGEST_EXCHANGE: usize = 4;

/// A message in the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    /// Its way.
    pub route: Route,
    /// What it says.
    pub content: Content,
    /// How far it is, from 0 to 1.
    pub progress: f64,
}

/// The way of a message, by columns.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Route {
    /// From a store to PD.
    ToPd(usize),
    /// From PD to a store.
    FromPd(usize),
    /// From one store to another, along the row at this height.
    Row(usize, usize, f64),
    /// From one store to another, along an arc of the opened Region.
    Arc(usize, usize),
}

/// The moving messages of one cluster.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    seen: u64,
    at: Millis,
    flights: Vec<Flight>,
    dots: Rc<[Dot]>,
}

#[derive(Clone, Copy, Debug)]
struct Flight {
    message: Message,
    /// The viewer's time since the dot set out; negative while it waits.
    age_ms: f64,
    duration_ms: f64,
}

impl Traffic {
    /// Moves the dots on by `wall_ms` of the viewer's time, and adds new messages.
    pub fn advance(&mut self, cluster: &Cluster, wall_ms: f64, picture: &Picture) {
        let (log, now) = (cluster.traffic(), cluster.now());
        if now < self.at || log.total() < self.seen {
            *self = Traffic::default();
        }
        self.flights.retain_mut(|flight| {
            flight.age_ms += wall_ms;
            flight.progress(now) < 1.0
        });
        for message in log.since(self.seen).filter(|message| is_recent(message, now)) {
            if let Some(route) = route(message, picture) {
                self.admit(message, matches!(route, Route::Arc(..)));
            }
        }
        (self.seen, self.at) = (log.total(), now);
        let moving = self.flights.iter().filter(|flight| 0.0 <= flight.age_ms);
        let dots = moving.filter_map(|flight| {
            let (route, content) = (route(&flight.message, picture)?, flight.message.content);
            Some(Dot { route, content, progress: flight.progress(now) })
        });
        self.dots = dots.collect();
    }

    /// The dots as of the last [`advance`](Traffic::advance).
    pub fn dots(&self) -> Rc<[Dot]> {
        self.dots.clone()
    }

    fn admit(&mut self, message: &Message, is_labeled: bool) {
        let on_edge = |flight: &Flight| edge(&flight.message) == edge(message);
        let importance = importance(message.content);
        if !is_answer(message.content) {
            self.flights.retain(|flight| {
                !on_edge(flight) || importance <= self::importance(flight.message.content)
            });
        }
        let mut ahead = self.flights.iter().filter(|flight| on_edge(flight));
        let (count, last) = (ahead.clone().count(), ahead.next_back());
        let is_next = |last: &Flight| {
            let continues = is_labeled && 1 < importance && count < LONGEST_EXCHANGE;
            last.message.to == message.from
                && (is_answer(message.content) || continues)
                && self::importance(last.message.content) == importance
        };
        let has_room = is_labeled || 1 < importance || self.flights.len() < MOST_DOTS;
        let is_slow = SLOW_MS <= message.arrives_at.since(message.sent_at);
        let age_ms = match last {
            None if has_room && (is_slow || !is_answer(message.content)) => 0.0,
            Some(last) if is_next(last) => (last.age_ms - last.duration_ms).min(0.0),
            Some(_) | None => return,
        };
        let duration_ms = if is_labeled { LABELED_FLIGHT_MS } else { FLIGHT_MS };
        self.flights.push(Flight { message: *message, age_ms, duration_ms });
    }
}

impl Flight {
    /// A dot never arrives before its message.
    fn progress(&self, now: Millis) -> f64 {
        let Message { sent_at, arrives_at, .. } = self.message;
        let simulated = match arrives_at.since(sent_at) {
            _ if arrives_at <= now => 1.0,
            ..SLOW_MS => 0.8,
            takes => now.since(sent_at) as f64 / takes as f64,
        };
        (self.age_ms / self.duration_ms).min(simulated)
    }
}

fn edge(message: &Message) -> (Option<sim::RegionId>, Node, Node) {
    (message.region, message.from.min(message.to), message.from.max(message.to))
}

fn is_recent(message: &Message, now: Millis) -> bool {
    now <= message.arrives_at.after(RECENT_MS)
}

fn is_answer(content: Content) -> bool {
    use Content::{Address, Granted, Has, HeartbeatResponse, NoAddress, Rejected};
    matches!(content, Has(_) | Granted | Rejected | HeartbeatResponse | Address | NoAddress)
}

/// A more important message takes an edge from a less important one.
fn importance(content: Content) -> u8 {
    match content {
        Content::Heartbeat | Content::HeartbeatResponse | Content::Commit(_) => 0,
        Content::Entries(_) | Content::Has(_) => 1,
        Content::RequestVote
        | Content::RequestPreVote
        | Content::Granted
        | Content::Rejected
        | Content::TransferLeader
        | Content::Lookup
        | Content::Address
        | Content::NoAddress
        | Content::Order
        | Content::Report => 2,
        Content::Snapshot => 3,
    }
}

/// The way of a message; `None` if it cannot arrive, or its Region does not stand for a row.
fn route(message: &Message, picture: &Picture) -> Option<Route> {
    let column = |node| running(&picture.columns, node);
    let Some(region) = message.region else {
        let route = column(message.from).map(Route::ToPd).or(column(message.to).map(Route::FromPd));
        return route.filter(|_| picture.pd != PdActivity::Silent);
    };
    let row = picture.rows().find(|row| row.regions[0] == region)?;
    let (from, to) = (column(message.from)?, column(message.to)?);
    let cut = ColumnLink { fault: LinkFault::Cut, ends: (from.min(to), from.max(to)) };
    let is_opened = picture.opened.as_ref().is_some_and(|opened| opened.row.regions[0] == region);
    let route =
        if is_opened { Route::Arc(from, to) } else { Route::Row(from, to, row.band.middle()) };
    (from != to && !picture.links.contains(&cut)).then_some(route)
}

/// The most important recent request on each edge; of equal ones, the newest.
pub(super) fn latest(cluster: &Cluster) -> Vec<Message> {
    let mut latest = sim::sorted::SortedMap::new();
    let recent = cluster.traffic().since(0).filter(|message| is_recent(message, cluster.now()));
    // A snapshot is drawn as a replica that fills, which is wrong once it has arrived.
    let is_over =
        |one: &Message| one.content == Content::Snapshot && one.arrives_at <= cluster.now();
    for message in recent.filter(|message| !is_answer(message.content) && !is_over(message)) {
        let kept = latest.entry(edge(message)).or_insert(*message);
        if importance(kept.content) <= importance(message.content) {
            *kept = *message;
        }
    }
    latest.into_values().collect()
}

/// The messages as arrows. Outside the opened Region, heartbeats would only be clutter.
pub(super) fn arrows(messages: &[Message], picture: &Picture) -> Vec<Dot> {
    let arrow = |message: &Message| {
        let (route, content) = (route(message, picture)?, message.content);
        let progress = match route {
            Route::Row(..) | Route::ToPd(_) if importance(content) == 0 => return None,
            // Half a column before the receiver, where no mark is.
            Route::Row(from, to, _) => 1.0 - 0.38 / from.abs_diff(to) as f64,
            Route::Arc(..) => 0.5,
            Route::ToPd(_) | Route::FromPd(_) => 0.7,
        };
        Some(Dot { route, content, progress })
    };
    messages.iter().filter_map(arrow).collect()
}
