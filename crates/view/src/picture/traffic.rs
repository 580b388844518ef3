//! The messages in a picture. Each *dot* is a message that the simulation has sent, and a *flight*
//! is the state of a moving dot.
//!
//! A message takes a few simulated milliseconds, so its dot is slowed down in *wall time*, the
//! user's real time. A dot also waits for the dot that caused it: a write first travels from the
//! application to the leader, and an answer follows its request. An *edge* is a pair of nodes
//! within one Region; a message whose edge is busy is left out. Only a *slow* dot, on a delayed
//! link, follows the simulated clock. A *close-up* shows a single Region.

use sim::fault::Node;
use sim::traffic::{TrafficContent, TrafficMessage};
use sim::{Cluster, Millis, StoreId};

use super::columns::running_store_column;
use super::{Panel, Part, PdActivity, Prominence, RegionDetail, Row};
use crate::judgement::ReplicaState;
use crate::scene::{Layer, Layers, Omission, Scene, SceneSubject};
use crate::state::cluster_view::StatusInPd;
use crate::state::links::LinkFault;

/// The minimum wall time of a flight. A dot with a label takes longer, so that it can be read.
const FLIGHT_MS: f64 = 480.0;
const LABELED_FLIGHT_MS: f64 = 900.0;

/// The time that a write takes from the application to the leader.
const APP_FLIGHT_MS: f64 = 300.0;

/// How long after its arrival a message is still shown, in simulated milliseconds.
const RECENT_MS: u64 = 1_000;

/// A message that takes this long moves with the simulated clock.
const SLOW_MS: u64 = 100;

/// How far the arrival of a slow dot may be off before it changes its pace: this share of the
/// remaining time, plus this many milliseconds of wall time.
const DRIFT: f64 = 0.15;
const DRIFT_MS: f64 = 30.0;

const MAX_DOTS: usize = 36;

/// The most messages on one edge of a close-up: an election has four.
const LONGEST_EXCHANGE: usize = 4;

/// The progress at which a fast dot waits until its message has arrived in the simulation.
const WAITING_PROGRESS: f64 = 0.8;

/// In a still picture, slow dots are spread over this part of their arc, because a dot at either
/// end would cover a replica.
const STILL_PROGRESS_START: f64 = 0.25;
const STILL_PROGRESS_SPAN: f64 = 0.55;

/// A message as it is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    /// Unique among the dots of its panel, for as long as it flies.
    pub id: u64,
    pub route: DotRoute,
    /// Its kind, and the index that it is about.
    pub content: TrafficContent,
    /// How far it is, from 0 to 1.
    pub progress: f64,
    /// Whether a slow link holds it up.
    pub is_slow: bool,
    /// `None` in a still picture.
    pub motion: Option<DotMotion>,
}

/// How a dot moves on from its current position, as far as that is known.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DotMotion {
    /// The progress that it reaches. Below 1, it stays there until the simulation has caught up.
    pub to: f64,
    /// The wall time until it sets out, during which it is hidden.
    pub delay_ms: f64,
    pub duration_ms: f64,
    /// How often the dot has changed its pace.
    pub pace_changes: u32,
}

impl Dot {
    /// Whether it has yet to set out.
    pub fn is_waiting(&self) -> bool {
        self.motion.is_some_and(|leg| leg.delay_ms > 0.0)
    }
}

/// The path of a dot. Stores are given as column indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DotRoute {
    /// From the application to the leader in a close-up.
    FromApp(usize),
    /// From a store to PD.
    ToPd(usize),
    /// From PD to a store.
    FromPd(usize),
    /// From one store to another, along the row with the third index.
    Row(usize, usize, usize),
    /// From one store to another, along an arc of a close-up.
    Arc(usize, usize),
}

/// The moving messages of one panel.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    messages_seen: u64,
    at: Millis,
    flights: Vec<Flight>,
    /// The log index of the newest write that has left the application.
    last_write_index: u64,
    /// The number of flights so far.
    flights_started: u64,
    /// Simulated milliseconds per millisecond of wall time, in the last step.
    speed: f64,
}

#[derive(Clone, Copy, Debug)]
struct Flight {
    id: u64,
    message: TrafficMessage,
    /// Whether it is the application's request that led to `message`.
    is_from_app: bool,
    /// The wall time since the dot set out; negative while it waits.
    age_ms: f64,
    duration_ms: f64,
    /// `Some` on a slow link.
    pace: Option<SlowDotPace>,
}

/// The movement of a slow dot. It stays valid while the simulated clock keeps its speed.
#[derive(Clone, Copy, Debug)]
struct SlowDotPace {
    progress: f64,
    /// The wall time until it arrives; `None` while the simulation is paused.
    left_ms: Option<f64>,
    changes: u32,
}

/// The kinds of messages that a panel draws, if it has the layer of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShownMessages {
    between_stores: bool,
    with_pd: bool,
    /// The failed lookups of the scene's own stores, each with its question.
    failed_lookups: bool,
}

impl ShownMessages {
    /// While a step plays, a message about anything but its subject would draw the eye away: votes
    /// in a step about PD's records, or address lookups in a step about a Region's replicas.
    pub(super) fn for_scene(scene: &Scene, close_up: Option<&RegionDetail>) -> ShownMessages {
        let has_pd = !scene.omitted.includes(Omission::Pd);
        if !scene.awaits_result {
            return ShownMessages { between_stores: true, with_pd: has_pd, failed_lookups: false };
        }
        // Lookups belong to a step about PD's records while the record of a member is missing.
        let mut entries = close_up.iter().flat_map(|detail| &detail.pd_entries);
        let shows_missing_record = scene.shows_both_pd_lists()
            && entries.any(|entry| entry.store_status == StatusInPd::Unknown);
        ShownMessages {
            between_stores: matches!(scene.subject, SceneSubject::Tables(_)),
            with_pd: has_pd && (scene.layers.has(Layer::Caches) || shows_missing_record),
            failed_lookups: shows_missing_record,
        }
    }

    /// A map shows only the messages of the Region that is drawn on it.
    pub(super) fn for_map(scene: &Scene) -> ShownMessages {
        ShownMessages { with_pd: false, ..ShownMessages::for_scene(scene, None) }
    }
}

impl Traffic {
    /// Moves the dots on by `wall_ms` of wall time, and adds dots for the cluster's new messages.
    pub fn advance(&mut self, cluster: &Cluster, wall_ms: f64, panel: &Panel, layers: Layers) {
        let log = cluster.traffic();
        let now = cluster.now();
        // Start over if the run has gone back in time. The IDs of dots stay unique.
        if now < self.at || log.total() < self.messages_seen {
            *self = Traffic { flights_started: self.flights_started, ..Traffic::default() };
        }
        // The first call has no earlier time to measure the speed from.
        if wall_ms > 0.0 && self.messages_seen > 0 {
            self.speed = now.since(self.at) as f64 / wall_ms;
        }

        // Move the existing dots, and drop those that have arrived.
        self.flights.retain_mut(|flight| {
            flight.advance(wall_ms);
            flight.progress(now) < 1.0
        });

        // Add a dot for each new message. In a close-up, a new write also gets a dot from the
        // application to the leader.
        for message in log.since(self.messages_seen).filter(|message| is_recent(message, now)) {
            let Some(route) = route(message, panel, layers) else { continue };
            let is_close_up = matches!(route, DotRoute::Arc(..));
            if is_close_up && self.claim_new_write(message, cluster) {
                let flight = self.new_flight(message, APP_FLIGHT_MS);
                self.flights.push(Flight { is_from_app: true, ..flight });
            }
            if let Some(question) = question_before(message, route, panel) {
                self.launch_if_room(&question, is_close_up, layers);
            }
            self.launch_if_room(message, is_close_up, layers);
        }

        // An election is over before its dots arrive, so drop them once the Region accepts writes.
        // A close-up keeps them, because there the page pauses at each vote.
        if panel.region_detail.is_none() {
            self.flights.retain(|flight| !is_vote_without_effect(&flight.message, panel));
        }

        // Keep the slow dots in step with the simulated clock, whose speed may have changed.
        for flight in self.flights.iter_mut().filter(|flight| flight.is_slow()) {
            flight.adjust_pace(now, self.speed);
        }
        self.messages_seen = log.total();
        self.at = now;
    }

    /// The dots of a panel that are under way, or wait to set out.
    pub fn dots(&self, panel: &Panel, layers: Layers) -> Vec<Dot> {
        let dot = |flight: &Flight| {
            let mut route = route(&flight.message, panel, layers)?;
            if flight.is_from_app {
                // The application's request goes to the sender of the message, which is the leader.
                let DotRoute::Arc(leader, _) = route else { return None };
                route = DotRoute::FromApp(leader);
            }
            let (progress, motion) = flight.motion(self.at);
            Some(Dot {
                id: flight.id,
                route,
                content: flight.message.content,
                progress,
                is_slow: flight.is_slow(),
                motion: Some(motion),
            })
        };
        let shown = self.flights.iter().filter(|flight| !is_losing_vote(&flight.message, panel));
        shown.filter_map(dot).collect()
    }

    /// A flight with the next ID, which sets out at once and takes `duration_ms` of wall time.
    fn new_flight(&mut self, message: &TrafficMessage, duration_ms: f64) -> Flight {
        self.flights_started += 1;
        Flight {
            id: self.flights_started,
            message: *message,
            is_from_app: false,
            age_ms: 0.0,
            duration_ms,
            pace: None,
        }
    }

    /// The log entries whose dots have not arrived, each as the receiving store and the log index.
    pub fn entries_in_flight(&self) -> Vec<(StoreId, u64)> {
        let entry = |flight: &Flight| {
            let TrafficMessage { from, to, content, .. } = flight.message;
            // The application's request goes to the leader, which is the sender of the message.
            let receiver = if flight.is_from_app { from } else { to };
            match (receiver, content) {
                (Node::Store(store), TrafficContent::Entries(index)) => Some((store, index)),
                _ => None,
            }
        };
        self.flights.iter().filter_map(entry).collect()
    }

    /// Whether to draw a dot from the application for this message: it is the first to carry the
    /// newest client write, and no other such dot is under way. Records the write as seen.
    fn claim_new_write(&mut self, message: &TrafficMessage, cluster: &Cluster) -> bool {
        let (TrafficContent::Entries(index), Some(region)) = (message.content, message.region)
        else {
            return false;
        };
        let Some(leader) = cluster.leader_of(region) else { return false };
        let is_newest_write = leader.is_write(index) && leader.last_index() == index;
        if !is_newest_write || self.last_write_index == index {
            return false;
        }
        self.last_write_index = index;
        !self.flights.iter().any(|flight| flight.is_from_app)
    }

    /// Starts a flight for a message, unless its edge is busy or the picture is crowded.
    fn launch_if_room(&mut self, message: &TrafficMessage, is_close_up: bool, layers: Layers) {
        let is_on_edge =
            |flight: &Flight| !flight.is_from_app && edge(&flight.message) == edge(message);
        let importance = importance(message.content);
        // Anything above routine heartbeats and replication, such as an election or a snapshot.
        let is_control = importance > Importance::Replication;

        // A request displaces less important messages from its edge. An answer displaces nothing.
        if !is_answer(message.content) {
            self.flights.retain(|other| {
                !is_on_edge(other) || self::importance(other.message.content) >= importance
            });
        }

        let is_labeled = is_control || layers.has(Layer::Raft) && is_close_up;
        let duration_ms = if is_labeled { LABELED_FLIGHT_MS } else { FLIGHT_MS };
        let mut flight = self.new_flight(message, duration_ms);

        // On a busy edge, only a reply to the last message may queue behind it. In a close-up, the
        // next request of an exchange counts as a reply too, such as the vote after a pre-vote.
        let mut on_edge = self.flights.iter().filter(|flight| is_on_edge(flight));
        let has_room = on_edge.clone().count() < LONGEST_EXCHANGE;
        let is_reply_to = |last: &Flight| {
            let is_exchange = is_close_up && is_control && has_room;
            last.message.to == message.from
                && (is_answer(message.content) || is_exchange)
                && self::importance(last.message.content) == importance
        };
        match on_edge.next_back() {
            // A slow link has several entries on it at once.
            _ if flight.is_slow() && is_close_up && has_room => {}
            Some(last) if is_reply_to(last) => flight.wait_for(last),
            // The edge is busy with an unrelated message.
            Some(_) => return,
            // The edge is empty, so the request was not drawn, and its answer would make no sense.
            None if is_answer(message.content) && !flight.is_slow() => return,
            // A crowded picture leaves out routine messages.
            None if !is_control && self.flights.len() >= MAX_DOTS => return,
            None => {}
        }

        // The leader passes a write on only after the application's dot has reached it.
        if let Some(request) = self.flights.iter().find(|other| other.is_from_app)
            && request.message.content == message.content
        {
            flight.wait_for(request);
        }
        self.flights.push(flight);
    }
}

impl Flight {
    fn is_slow(&self) -> bool {
        !self.is_from_app && is_slow(&self.message)
    }

    /// Delays this flight until `earlier` has arrived.
    fn wait_for(&mut self, earlier: &Flight) {
        self.age_ms = (earlier.age_ms - earlier.duration_ms).min(0.0);
    }

    /// Lets `wall_ms` of wall time pass. A slow dot covers the same share of its remaining path as
    /// of its remaining time.
    fn advance(&mut self, wall_ms: f64) {
        self.age_ms += wall_ms;
        let flown_ms = self.age_ms.clamp(0.0, wall_ms);
        if let Some(SlowDotPace { progress, left_ms: Some(left_ms), .. }) = &mut self.pace {
            let share = if flown_ms < *left_ms { flown_ms / *left_ms } else { 1.0 };
            *progress += (1.0 - *progress) * share;
            *left_ms *= 1.0 - share;
        }
    }

    /// Aims a slow dot at the moment when its message arrives, if the clock goes on at `speed`.
    fn adjust_pace(&mut self, now: Millis, speed: f64) {
        // The dot takes at least its usual duration. A negative age is the wait before it sets out.
        let min_left_ms = self.duration_ms - self.age_ms.max(0.0);
        // The wall time in which the dot should arrive: the message's remaining simulated time
        // divided by `speed`, without the wait. It is unknown while the simulation is paused.
        let due_ms = if now >= self.message.arrives_at {
            Some(min_left_ms)
        } else if speed > 0.0 {
            let delay_ms = (-self.age_ms).max(0.0);
            Some(min_left_ms.max(self.message.arrives_at.since(now) as f64 / speed - delay_ms))
        } else {
            None
        };

        // Give a new dot its first pace. It starts where its message is by now, which may be some
        // way along the link.
        let is_under_way = self.age_ms >= 0.0 && now < self.message.arrives_at;
        let progress = if is_under_way { simulated_progress(&self.message, now) } else { 0.0 };
        let pace = self.pace.get_or_insert(SlowDotPace { progress, left_ms: due_ms, changes: 0 });

        // Tolerate a small drift, so that the pace does not change in every frame.
        let is_on_time = match (pace.left_ms, due_ms) {
            (Some(left_ms), Some(due_ms)) => (left_ms - due_ms).abs() < DRIFT * due_ms + DRIFT_MS,
            (left_ms, due_ms) => left_ms == due_ms,
        };
        if !is_on_time {
            pace.left_ms = due_ms;
            pace.changes += 1;
        }
    }

    /// The dot's current progress, and how it moves on from there.
    fn motion(&self, now: Millis) -> (f64, DotMotion) {
        // A negative age is the wait before the dot sets out.
        let waits_ms = (-self.age_ms).max(0.0);
        // A slow dot follows its pace. While the simulation is paused, it stays where it is.
        if let Some(SlowDotPace { progress, left_ms, changes }) = self.pace {
            let to = if left_ms.is_some() { 1.0 } else { progress };
            let duration_ms = left_ms.unwrap_or(0.0);
            let motion = DotMotion { to, delay_ms: waits_ms, duration_ms, pace_changes: changes };
            return (progress, motion);
        }

        // Any other dot moves evenly, as far as its message allows.
        let progress = self.progress(now).max(0.0);
        let to = self.max_progress(now);
        (
            progress,
            DotMotion {
                to,
                delay_ms: waits_ms,
                duration_ms: (to - progress) * self.duration_ms,
                pace_changes: 0,
            },
        )
    }

    fn progress(&self, now: Millis) -> f64 {
        (self.age_ms / self.duration_ms).min(self.max_progress(now))
    }

    /// The furthest that the dot may be, from 0 to 1. The dot of a simulated message must not
    /// arrive before that message does.
    fn max_progress(&self, now: Millis) -> f64 {
        // The application's request has nothing to wait for: it reached the leader before the
        // leader sent `message`.
        if self.is_from_app || now >= self.message.arrives_at {
            1.0
        } else if self.is_slow() {
            simulated_progress(&self.message, now)
        } else {
            WAITING_PROGRESS
        }
    }
}

/// The question to which PD has sent this `answer`, if the panel draws that lookup. The simulation
/// logs only the answer.
fn question_before(
    answer: &TrafficMessage,
    route: DotRoute,
    panel: &Panel,
) -> Option<TrafficMessage> {
    let DotRoute::FromPd(column) = route else { return None };
    let is_drawn = panel.shown_messages.failed_lookups && !panel.columns[column].is_dimmed;
    if !is_drawn || answer.content != TrafficContent::NoAddress {
        return None;
    }
    let content = TrafficContent::Lookup;
    Some(TrafficMessage {
        from: answer.to,
        to: answer.from,
        content,
        arrives_at: answer.sent_at,
        ..*answer
    })
}

fn is_slow(message: &TrafficMessage) -> bool {
    message.arrives_at.since(message.sent_at) >= SLOW_MS
}

fn simulated_progress(message: &TrafficMessage, now: Millis) -> f64 {
    now.since(message.sent_at) as f64 / message.arrives_at.since(message.sent_at) as f64
}

fn edge(message: &TrafficMessage) -> (Option<sim::RegionId>, Node, Node) {
    (message.region, message.from.min(message.to), message.from.max(message.to))
}

fn is_recent(message: &TrafficMessage, now: Millis) -> bool {
    now <= message.arrives_at.after(RECENT_MS)
}

/// Whether a message is a vote or a request for one, in a Region that the panel shows as accepting
/// writes.
fn is_vote_without_effect(message: &TrafficMessage, panel: &Panel) -> bool {
    let is_in_row = |row: &Row| row.regions.first() == message.region.as_ref();
    message.content.is_vote() && panel.rows().any(|row| is_in_row(row) && row.accepts_writes)
}

/// Whether a close-up shows a working leader, and this vote or request for one did not elect it.
/// Such a message would seem to say that the leader has lost.
fn is_losing_vote(message: &TrafficMessage, panel: &Panel) -> bool {
    let mut members = panel.region_detail.iter().flat_map(|detail| &detail.row.members);
    let Some(leader) = members.find(|member| member.state == ReplicaState::Leader) else {
        return false;
    };
    let leader = Node::Store(leader.store);
    match message.content {
        TrafficContent::RequestPreVote | TrafficContent::RequestVote => message.from != leader,
        TrafficContent::Granted => message.to != leader,
        TrafficContent::VoteRefused => true,
        _ => false,
    }
}

fn is_answer(content: TrafficContent) -> bool {
    use TrafficContent::{
        Address, Granted, Has, HeartbeatResponse, LacksEntries, NoAddress, VoteRefused,
    };
    matches!(
        content,
        Has(_) | LacksEntries | Granted | VoteRefused | HeartbeatResponse | Address | NoAddress
    )
}

/// A more important message displaces a less important one from its edge. The least comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Heartbeat,
    Replication,
    /// Elections, lookups and all other messages that are not routine.
    Control,
    Snapshot,
}

fn importance(content: TrafficContent) -> Importance {
    match content {
        TrafficContent::Heartbeat
        | TrafficContent::HeartbeatResponse
        | TrafficContent::Commit(_) => Importance::Heartbeat,
        TrafficContent::Entries(_) | TrafficContent::Has(_) | TrafficContent::LacksEntries => {
            Importance::Replication
        }
        TrafficContent::Snapshot => Importance::Snapshot,
        _ => Importance::Control,
    }
}

/// The path of a message's dot; `None` if the message cannot arrive, or the scene does not show it.
fn route(message: &TrafficMessage, panel: &Panel, layers: Layers) -> Option<DotRoute> {
    // Heartbeats and the answers to entries are drawn only with the Raft layer.
    let is_routine = importance(message.content) == Importance::Heartbeat
        || matches!(message.content, TrafficContent::Has(_) | TrafficContent::LacksEntries);
    if !layers.has(Layer::Messages) || is_routine && !layers.has(Layer::Raft) {
        return None;
    }

    let column = |store| running_store_column(&panel.columns, store);
    let (from, to) = match (message.from, message.to) {
        (Node::Store(_), Node::Store(_)) if !panel.shown_messages.between_stores => return None,
        (Node::Store(from), Node::Store(to)) => (from, to),
        // All remaining arms are messages to or from PD, which get no dot while PD is down.
        _ if !panel.shown_messages.with_pd => return None,
        _ if panel.pd_activity.is_some_and(PdActivity::is_outage) => return None,
        (Node::Store(from), Node::Pd) => return column(from).map(DotRoute::ToPd),
        (Node::Pd, Node::Store(to)) => return column(to).map(DotRoute::FromPd),
        (Node::Pd, Node::Pd) => return None,
    };

    // A row shows the messages of its first Region only.
    let (row_index, row) =
        panel.rows().enumerate().find(|(_, row)| row.regions.first() == message.region.as_ref())?;
    let (start, end) = (column(from)?, column(to)?);
    // No dot is drawn within one merged card, or across a network partition.
    if start == end || panel.columns[start].is_cut_from(&panel.columns[end]) {
        return None;
    }

    // The leader keeps canceling this member's snapshots, so none of them is seen to arrive.
    let mut canceled = panel.region_detail.iter().flat_map(|detail| &detail.canceled_snapshots);
    if message.content == TrafficContent::Snapshot && canceled.any(|(store, _)| *store == to) {
        return None;
    }

    // A message between the leader and a member is lost if their link is cut.
    let is_cut_from_leader = |store| {
        row.members
            .iter()
            .any(|member| member.store == store && member.link_fault == Some(LinkFault::Cut))
    };
    let is_leader =
        |store| row.members.iter().any(|member| member.store == store && member.state.leads());
    if is_leader(from) && is_cut_from_leader(to) || is_leader(to) && is_cut_from_leader(from) {
        return None;
    }
    Some(if panel.region_detail.is_some() {
        DotRoute::Arc(start, end)
    } else {
        DotRoute::Row(start, end, row_index)
    })
}

/// The messages to draw in a picture without animation: all log entries on slow links, and on each
/// other edge the most important recent message. Answers are left out.
pub(super) fn messages_for_still(cluster: &Cluster) -> Vec<TrafficMessage> {
    let now = cluster.now();
    let mut by_edge = sim::sorted::SortedMap::new();
    let mut slow = Vec::new();
    let recent = cluster.traffic().since(0).filter(|message| is_recent(message, now));
    for message in recent.filter(|message| !is_answer(message.content)) {
        let has_arrived = now >= message.arrives_at;
        let is_entries = matches!(message.content, TrafficContent::Entries(_));
        if has_arrived && (is_entries || message.content == TrafficContent::Snapshot) {
            // The replica's log already shows these entries, or this snapshot.
            continue;
        }
        if is_entries && is_slow(message) {
            slow.push(*message);
            continue;
        }
        // Of equally important messages, the later one wins.
        let best = by_edge.entry(edge(message)).or_insert(*message);
        if importance(message.content) >= importance(best.content) {
            *best = *message;
        }
    }
    by_edge.into_values().chain(slow).collect()
}

/// The dots of a picture without animation. Only a close-up has room for them.
pub(super) fn still_dots(
    messages: &[TrafficMessage],
    now: Millis,
    panel: &Panel,
    layers: Layers,
) -> Vec<Dot> {
    let mut dots: Vec<Dot> = Vec::new();
    for message in messages {
        // A request for votes that stands still would say that the election is not over.
        if is_losing_vote(message, panel) || is_vote_without_effect(message, panel) {
            continue;
        }
        let Some(route @ DotRoute::Arc(from, to)) = route(message, panel, layers) else { continue };
        // An equal replica has no line for its messages to be on.
        let is_equal =
            |column| panel.prominence(Part::Replica { row: 0, column }) < Prominence::Context;
        if is_equal(from) || is_equal(to) {
            continue;
        }
        // An arc has room for only a few dots.
        if dots.iter().filter(|dot| dot.route == route).count() < LONGEST_EXCHANGE {
            let is_slow = is_slow(message) && now < message.arrives_at;
            let progress = if is_slow {
                STILL_PROGRESS_START + STILL_PROGRESS_SPAN * simulated_progress(message, now)
            } else {
                // Halfway along the arc.
                0.5
            };
            let id = dots.len() as u64;
            dots.push(Dot { id, route, content: message.content, progress, is_slow, motion: None });
        }
    }
    dots
}
