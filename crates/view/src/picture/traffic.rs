//! The messages in a picture. Each dot is a message that the simulation has sent.
//!
//! A message takes a few milliseconds, so its dot takes longer than it did, and waits for the dot
//! that caused it: a write first travels from the application to the leader, and an answer follows
//! its request. Messages that find their edge taken are left out.

use sim::fault::Node;
use sim::traffic::{Content, Message};
use sim::{Cluster, Millis, StoreId};

use super::columns::running;
use super::{Panel, PdActivity};
use crate::scene::{Layer, Layers};
use crate::state::links::LinkFault;

/// The viewer's milliseconds for which a dot moves at least. One with a label takes longer, so that
/// it can be read.
const FLIGHT_MS: f64 = 480.0;
const LABELED_FLIGHT_MS: f64 = 900.0;

/// The time that a write takes from the application to the leader.
const APP_FLIGHT_MS: f64 = 300.0;

/// How long after its arrival a message is still shown, in simulated milliseconds.
const RECENT_MS: u64 = 1_000;

/// A message that takes this long moves with the simulated clock.
const SLOW_MS: u64 = 100;

/// How far the arrival of a slow dot may be off before it changes its pace: this share of the time
/// that is left, and so many of the viewer's milliseconds.
const DRIFT: f64 = 0.15;
const DRIFT_MS: f64 = 30.0;

const MOST_DOTS: usize = 36;

/// The most messages on one edge of a close view: an election has four.
const LONGEST_EXCHANGE: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    /// Tells it from the other dots of its panel, for as long as it flies.
    pub id: u64,
    pub route: Route,
    /// Its kind, and the index that it is about.
    pub content: Content,
    /// How far it is, from 0 to 1.
    pub progress: f64,
    /// Whether a slow link holds it up.
    pub is_slow: bool,
    /// `None` in a still picture.
    pub leg: Option<Leg>,
}

/// How a dot goes on from where it is, as far as that is known.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Leg {
    /// The progress that it reaches. Below 1, it stays there until the simulation has caught up.
    pub to: f64,
    /// The viewer's time until it sets out, during which it is not seen.
    pub waits_ms: f64,
    pub lasts_ms: f64,
    /// How often the dot has changed its pace.
    pub changes: u32,
}

impl Dot {
    /// Whether it has yet to set out.
    pub fn is_waiting(&self) -> bool {
        self.leg.is_some_and(|leg| 0.0 < leg.waits_ms)
    }
}

/// The way of a message, by columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    /// From the application to the leader in a close view.
    FromApp(usize),
    /// From a store to PD.
    ToPd(usize),
    /// From PD to a store.
    FromPd(usize),
    /// From one store to another, along the n-th row.
    Row(usize, usize, usize),
    /// From one store to another, along an arc of a close view.
    Arc(usize, usize),
}

/// The moving messages of one panel.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    seen: u64,
    at: Millis,
    flights: Vec<Flight>,
    /// The newest write that has left the application.
    written: u64,
    /// The number of flights so far.
    begun: u64,
    /// The simulated time that has passed in one of the viewer's milliseconds, at the last step.
    speed: f64,
}

#[derive(Clone, Copy, Debug)]
struct Flight {
    id: u64,
    message: Message,
    /// Whether it is the application's request that led to `message`.
    is_from_app: bool,
    /// The viewer's time since the dot set out; negative while it waits.
    age_ms: f64,
    duration_ms: f64,
    /// `Some` on a slow link.
    pace: Option<Pace>,
}

/// The way of a dot that moves with the simulated clock, for as long as that keeps its speed.
#[derive(Clone, Copy, Debug)]
struct Pace {
    progress: f64,
    /// The viewer's time until it arrives; `None` while the clock stands.
    left_ms: Option<f64>,
    changes: u32,
}

impl Traffic {
    /// Moves the dots on by `wall_ms` of the viewer's time, and adds new messages.
    pub fn advance(&mut self, cluster: &Cluster, wall_ms: f64, panel: &Panel, layers: Layers) {
        let (log, now) = (cluster.traffic(), cluster.now());
        if now < self.at || log.total() < self.seen {
            *self = Traffic { begun: self.begun, ..Traffic::default() };
        }
        if 0.0 < wall_ms && 0 < self.seen {
            self.speed = now.since(self.at) as f64 / wall_ms;
        }
        self.flights.retain_mut(|flight| {
            flight.pass(wall_ms);
            flight.progress(now) < 1.0
        });
        for message in log.since(self.seen).filter(|message| is_recent(message, now)) {
            let Some(route) = route(message, panel, layers) else { continue };
            let is_close = matches!(route, Route::Arc(..));
            if is_close && self.is_new_write(message, cluster) {
                let flight = self.new_flight(message, APP_FLIGHT_MS);
                self.flights.push(Flight { is_from_app: true, ..flight });
            }
            self.admit(message, is_close, layers);
        }
        for flight in self.flights.iter_mut().filter(|flight| flight.is_slow()) {
            flight.keep_pace(now, self.speed);
        }
        (self.seen, self.at) = (log.total(), now);
    }

    /// The dots of a panel that are under way, or wait to set out.
    pub fn dots(&self, panel: &Panel, layers: Layers) -> Vec<Dot> {
        let dot = |flight: &Flight| {
            let mut route = route(&flight.message, panel, layers)?;
            if flight.is_from_app {
                let Route::Arc(leader, _) = route else { return None };
                route = Route::FromApp(leader);
            }
            let (content, is_slow) = (flight.message.content, flight.is_slow());
            let (progress, leg) = flight.leg(self.at);
            Some(Dot { id: flight.id, route, content, progress, is_slow, leg: Some(leg) })
        };
        self.flights.iter().filter_map(dot).collect()
    }

    fn new_flight(&mut self, message: &Message, duration_ms: f64) -> Flight {
        self.begun += 1;
        let (id, message) = (self.begun, *message);
        Flight { id, message, is_from_app: false, age_ms: 0.0, duration_ms, pace: None }
    }

    /// The log entries whose blocks have not landed, each with the store that it is bound for.
    pub fn entries_in_flight(&self) -> Vec<(StoreId, u64)> {
        let entry = |flight: &Flight| {
            let Message { from, to, content, .. } = flight.message;
            match (if flight.is_from_app { from } else { to }, content) {
                (Node::Store(store), Content::Entries(index)) => Some((store, index)),
                _ => None,
            }
        };
        self.flights.iter().filter_map(entry).collect()
    }

    /// Whether a message is the first to carry a client's write, and the application is free.
    fn is_new_write(&mut self, message: &Message, cluster: &Cluster) -> bool {
        let (Content::Entries(index), Some(region)) = (message.content, message.region) else {
            return false;
        };
        let is_write = cluster.leader_of(region).is_some_and(|leader| leader.is_write(index));
        let is_newest = cluster.leader_of(region).is_some_and(|it| it.last_index() == index);
        is_write
            && is_newest
            && std::mem::replace(&mut self.written, index) != index
            && !self.flights.iter().any(|flight| flight.is_from_app)
    }

    fn admit(&mut self, message: &Message, is_close: bool, layers: Layers) {
        let on_edge = |it: &Flight| !it.is_from_app && edge(&it.message) == edge(message);
        let importance = importance(message.content);
        // A request takes the edge from less important messages.
        if !is_answer(message.content) {
            self.flights
                .retain(|it| !on_edge(it) || importance <= self::importance(it.message.content));
        }
        let is_labeled = importance > 1 || layers.has(Layer::Raft) && is_close;
        let duration_ms = if is_labeled { LABELED_FLIGHT_MS } else { FLIGHT_MS };
        let mut flight = self.new_flight(message, duration_ms);
        let mut ahead = self.flights.iter().filter(|flight| on_edge(flight));
        let (count, last) = (ahead.clone().count(), ahead.next_back());
        let remainder = |flight: &Flight| (flight.age_ms - flight.duration_ms).min(0.0);
        let continues = |last: &Flight| {
            let is_exchange = is_close && importance > 1 && count < LONGEST_EXCHANGE;
            last.message.to == message.from
                && (is_answer(message.content) || is_exchange)
                && self::importance(last.message.content) == importance
        };
        match last {
            // A slow link has several entries on it at once.
            _ if flight.is_slow() && is_close && count < LONGEST_EXCHANGE => {}
            Some(last) if continues(last) => flight.age_ms = remainder(last),
            Some(_) => return,
            None if is_answer(message.content) && !flight.is_slow() => return,
            None if importance <= 1 && self.flights.len() >= MOST_DOTS => return,
            None => {}
        }
        let request = self.flights.iter().find(|it| it.is_from_app);
        if let Some(request) = request.filter(|it| it.message.content == message.content) {
            flight.age_ms = remainder(request);
        }
        self.flights.push(flight);
    }
}

impl Flight {
    fn is_slow(&self) -> bool {
        !self.is_from_app && is_slow(&self.message)
    }

    fn pass(&mut self, wall_ms: f64) {
        self.age_ms += wall_ms;
        let flown_ms = self.age_ms.clamp(0.0, wall_ms);
        if let Some(Pace { progress, left_ms: Some(left_ms), .. }) = &mut self.pace {
            let share = if flown_ms < *left_ms { flown_ms / *left_ms } else { 1.0 };
            *progress += (1.0 - *progress) * share;
            *left_ms *= 1.0 - share;
        }
    }

    /// Aims a slow dot at the moment when its message arrives, if the clock goes on at `speed`.
    fn keep_pace(&mut self, now: Millis, speed: f64) {
        let least_ms = self.duration_ms - self.age_ms.max(0.0);
        let due_ms = if self.message.arrives_at <= now {
            Some(least_ms)
        } else if 0.0 < speed {
            let waits_ms = (-self.age_ms).max(0.0);
            Some(least_ms.max(self.message.arrives_at.since(now) as f64 / speed - waits_ms))
        } else {
            None
        };
        // After a pause, a message is already some way along.
        let is_under_way = 0.0 <= self.age_ms && now < self.message.arrives_at;
        let progress = if is_under_way { simulated_progress(&self.message, now) } else { 0.0 };
        let pace = self.pace.get_or_insert(Pace { progress, left_ms: due_ms, changes: 0 });
        let is_on_time = match (pace.left_ms, due_ms) {
            (Some(left_ms), Some(due_ms)) => (left_ms - due_ms).abs() < DRIFT * due_ms + DRIFT_MS,
            (left_ms, due_ms) => left_ms == due_ms,
        };
        if !is_on_time {
            pace.left_ms = due_ms;
            pace.changes += 1;
        }
    }

    /// Where its dot is, and how that goes on.
    fn leg(&self, now: Millis) -> (f64, Leg) {
        let waits_ms = (-self.age_ms).max(0.0);
        if let Some(Pace { progress, left_ms, changes }) = self.pace {
            let to = if left_ms.is_some() { 1.0 } else { progress };
            return (progress, Leg { to, waits_ms, lasts_ms: left_ms.unwrap_or(0.0), changes });
        }
        let (progress, to) = (self.progress(now).max(0.0), self.limit(now));
        (progress, Leg { to, waits_ms, lasts_ms: (to - progress) * self.duration_ms, changes: 0 })
    }

    fn progress(&self, now: Millis) -> f64 {
        (self.age_ms / self.duration_ms).min(self.limit(now))
    }

    /// How far the dot may be: it never arrives before its message.
    fn limit(&self, now: Millis) -> f64 {
        if self.is_from_app || self.message.arrives_at <= now {
            1.0
        } else if self.is_slow() {
            simulated_progress(&self.message, now)
        } else {
            0.8
        }
    }
}

fn is_slow(message: &Message) -> bool {
    message.arrives_at.since(message.sent_at) >= SLOW_MS
}

fn simulated_progress(message: &Message, now: Millis) -> f64 {
    now.since(message.sent_at) as f64 / message.arrives_at.since(message.sent_at) as f64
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
        Content::Snapshot => 3,
        _ => 2,
    }
}

/// The way of a message; `None` if it cannot arrive, or the scene does not show it.
fn route(message: &Message, panel: &Panel, layers: Layers) -> Option<Route> {
    let is_routine = importance(message.content) == 0 || matches!(message.content, Content::Has(_));
    if !layers.has(Layer::Messages) || is_routine && !layers.has(Layer::Raft) {
        return None;
    }
    let column = |store| running(&panel.columns, store);
    let (from, to) = match (message.from, message.to) {
        (Node::Store(from), Node::Store(to)) => (from, to),
        _ if panel.pd == Some(PdActivity::Silent) => return None,
        (Node::Store(from), Node::Pd) => return column(from).map(Route::ToPd),
        (Node::Pd, Node::Store(to)) => return column(to).map(Route::FromPd),
        (Node::Pd, Node::Pd) => return None,
    };
    let (at, row) =
        panel.rows().enumerate().find(|(_, row)| row.regions.first() == message.region.as_ref())?;
    let is_cut =
        |store| row.members.iter().any(|it| it.store == store && it.link == Some(LinkFault::Cut));
    let (start, end) = (column(from)?, column(to)?);
    if start == end || panel.columns[start].is_cut_from(&panel.columns[end]) {
        return None;
    }
    let leads = |store| row.members.iter().any(|it| it.store == store && it.mark.leads());
    if leads(from) && is_cut(to) || leads(to) && is_cut(from) {
        return None;
    }
    Some(if panel.opened.is_some() { Route::Arc(start, end) } else { Route::Row(start, end, at) })
}

/// The requests for a still picture: all entries on slow links, and on each other edge the most
/// important recent one.
pub(super) fn latest(cluster: &Cluster) -> Vec<Message> {
    let (now, mut latest, mut slow) = (cluster.now(), sim::sorted::SortedMap::new(), Vec::new());
    let recent = cluster.traffic().since(0).filter(|message| is_recent(message, now));
    for message in recent.filter(|message| !is_answer(message.content)) {
        let has_arrived = message.arrives_at <= now;
        let is_entries = matches!(message.content, Content::Entries(_));
        if has_arrived && (is_entries || message.content == Content::Snapshot) {
            // These are on the replica's log by now.
            continue;
        }
        if is_entries && is_slow(message) {
            slow.push(*message);
            continue;
        }
        let kept = latest.entry(edge(message)).or_insert(*message);
        if importance(kept.content) <= importance(message.content) {
            *kept = *message;
        }
    }
    latest.into_values().chain(slow).collect()
}

/// The dots of a still picture. Only a close view has room for them.
pub(super) fn still(messages: &[Message], now: Millis, panel: &Panel, layers: Layers) -> Vec<Dot> {
    let mut dots: Vec<Dot> = Vec::new();
    for message in messages {
        let Some(route @ Route::Arc(..)) = route(message, panel, layers) else { continue };
        if dots.iter().filter(|dot| dot.route == route).count() < LONGEST_EXCHANGE {
            let is_slow = is_slow(message) && now < message.arrives_at;
            // A dot at either end of its arc would cover a replica.
            let progress =
                if is_slow { 0.25 + 0.55 * simulated_progress(message, now) } else { 0.5 };
            let (id, content) = (dots.len() as u64, message.content);
            dots.push(Dot { id, route, content, progress, is_slow, leg: None });
        }
    }
    dots
}
