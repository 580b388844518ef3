//! Records the messages of one Region, if someone has asked for that. The simulation never reads
//! the recording, and while there is none, each hook costs one comparison.
//!
//! A message is recorded when it is sent, and gets its fate later. Its ID travels with it for that:
//! in the `Envelope` between peers, and in a `Scheduled::Recorded` to or from PD.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::base::ids::{EventId, Millis, RegionId, StoreId};
use crate::base::region::Region;
use crate::base::release::{Release, ReleaseBehaviors};
use crate::base::sorted::SortedSet;
use crate::proto::event::{EventLog, EventSubject};
use crate::proto::fault::Node;
use crate::proto::message::RecoveryPlan;
use crate::proto::recorded::{DropReason, Fate, MessageContent, MessageId, RecordedMessage};
use crate::proto::setup::Setup;
use crate::runtime::event_queue::Scheduled;

/// The most messages that a recording keeps, which take about 8 MB. The oldest go first.
pub const MAX_RECORDED_MESSAGES: usize = 32_768;

/// The messages about one Region, in the order of their IDs.
#[derive(Debug)]
pub struct Recording {
    region: RegionId,
    /// The release that behaves most like the cluster now.
    release: Release,
    messages: VecDeque<RecordedMessage>,
    forgotten: u64,
    /// The Region as a leader last reported it. The stores of these members take part in its
    /// recovery, even if they have lost their peers.
    members: Option<Arc<Region>>,
    /// Each sender and receiver between which a peer of the Region has sent. The sender's lookups
    /// of that receiver are recorded, also after the member is gone: they may well go on.
    links: SortedSet<(StoreId, StoreId)>,
    /// The message whose handler is running.
    handling: Option<MessageId>,
}

/// The simulation's hooks into a [`Recording`]. Without one, they do nothing.
#[derive(Debug, Default)]
pub(crate) struct Recorder(Option<Box<Recording>>);

/// A message before it has an ID.
pub(crate) struct SentMessage {
    pub(crate) from: Node,
    pub(crate) to: Node,
    pub(crate) content: MessageContent,
    pub(crate) cause: Option<EventId>,
}

impl Recording {
    pub fn region(&self) -> RegionId {
        self.region
    }

    /// The kept messages, oldest first.
    pub fn messages(&self) -> impl DoubleEndedIterator<Item = &RecordedMessage> + Clone {
        self.messages.iter()
    }

    /// `None` if the message has been forgotten, or not been sent yet.
    pub fn get(&self, id: MessageId) -> Option<&RecordedMessage> {
        self.messages.get(self.position(id)?)
    }

    /// The number of messages that had to make room for newer ones.
    pub fn forgotten(&self) -> u64 {
        self.forgotten
    }

    /// Each sender and receiver between which a peer of the Region has sent a message.
    pub fn links(&self) -> impl Iterator<Item = (StoreId, StoreId)> {
        self.links.iter().copied()
    }

    fn position(&self, id: MessageId) -> Option<usize> {
        usize::try_from(id.0.checked_sub(self.forgotten)?).ok()
    }

    fn push(&mut self, sent_at: Millis, message: SentMessage) -> MessageId {
        let SentMessage { from, to, content, cause } = message;
        if let (Node::Store(from), Node::Store(to)) = (from, to) {
            self.links.insert((from, to));
        }
        if let MessageContent::RegionHeartbeat(heartbeat) = &content {
            self.members = Some(heartbeat.region.clone());
        }

        if self.messages.len() == MAX_RECORDED_MESSAGES {
            self.messages.pop_front();
            self.forgotten += 1;
        }
        let id = MessageId(self.forgotten + self.messages.len() as u64);
        let (fate, trigger) = (Fate::Underway, self.handling);
        let release = self.release;
        let message =
            RecordedMessage { id, from, to, sent_at, release, content, fate, trigger, cause };
        self.messages.push_back(message);
        id
    }

    fn has_member_on(&self, store: StoreId) -> bool {
        self.members.as_ref().is_some_and(|region| region.peer_on(store).is_some())
    }

    /// The message in an item for PD or from it, if it concerns the Region.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are timers")]
    fn pd_message(&self, item: &Scheduled, events: &EventLog) -> Option<SentMessage> {
        let to_pd = |store: StoreId, content, cause| {
            Some(SentMessage { from: store.into(), to: Node::Pd, content, cause })
        };
        let from_pd = |store: StoreId, content, cause| {
            Some(SentMessage { from: Node::Pd, to: store.into(), content, cause })
        };

        match item {
            Scheduled::RegionHeartbeat(heartbeat) if heartbeat.region.id == self.region => {
                let content = MessageContent::RegionHeartbeat(heartbeat.clone());
                to_pd(heartbeat.leader.store, content, heartbeat.cause)
            }
            Scheduled::OperatorStep(request) if request.region == self.region => {
                let content = MessageContent::OperatorStep(request.clone());
                from_pd(request.target.store, content, Some(request.cause))
            }
            Scheduled::AskSplit(request, sender) if request.region.id == self.region => {
                let (region, split_count) = (request.region.clone(), request.keys.len());
                to_pd(sender.store, MessageContent::AskSplit { region, split_count }, request.cause)
            }
            Scheduled::SplitAnswer(request, ids, asker) if request.region.id == self.region => {
                from_pd(asker.store, MessageContent::SplitIds(ids.clone()), request.cause)
            }

            Scheduled::StoreHeartbeat(heartbeat, _) => {
                let report = heartbeat.report.as_ref()?;
                let peer = report.peer_reports.iter().find(|peer| peer.region.id == self.region);
                if peer.is_none() && !self.has_member_on(heartbeat.store) {
                    return None;
                }
                let content = MessageContent::Report { step: report.step, peer: peer.cloned() };
                to_pd(heartbeat.store, content, events.latest(EventSubject::Recovery))
            }
            Scheduled::StoreResponse(response, receiver) => {
                let plan = part_of_plan(response.plan.as_ref()?, self.region);
                if !has_task(&plan) && !self.has_member_on(receiver.store) {
                    return None;
                }
                from_pd(receiver.store, MessageContent::Plan(Box::new(plan)), response.cause)
            }

            Scheduled::GetStore { timer, .. }
                if self.links.contains(&(timer.store, timer.target)) =>
            {
                // A store looks up an address at its start, and after it has lost a connection.
                let cause = events.latest(EventSubject::Process(timer.target));
                to_pd(timer.store, MessageContent::GetStore(timer.target), cause)
            }
            Scheduled::StoreAnswer(timer, answer)
                if self.links.contains(&(timer.store, timer.target)) =>
            {
                let content = MessageContent::StoreAddress(timer.target, (**answer).clone());
                from_pd(timer.store, content, events.latest(EventSubject::Record(timer.target)))
            }
            // The list of all stores is this Region's business only after one of its own lookups.
            // It is asked for on the answer to a lookup, so `handling` is set if that was recorded.
            Scheduled::AskStores(asker) if self.handling.is_some() => {
                to_pd(asker.store, MessageContent::GetAllStores, None)
            }
            Scheduled::StoreList(asker, stores) if self.handling.is_some() => {
                let ids = stores.iter().map(|(store, _)| *store).collect();
                from_pd(asker.store, MessageContent::AllStores(ids), None)
            }
            Scheduled::AskMember(question, asker) if question.region == self.region => {
                to_pd(*asker, MessageContent::MemberQuestion(**question), Some(question.cause))
            }
            _ => None,
        }
    }
}

/// A plan without its tasks for other Regions.
fn part_of_plan(plan: &RecoveryPlan, region: RegionId) -> RecoveryPlan {
    let mut part = plan.clone();
    if let Some(force_leader) = &mut part.force_leader {
        force_leader.enter_force_leaders.retain(|id| *id == region);
    }
    part.creates.retain(|created| created.id == region);
    part.tombstones.retain(|id| *id == region);
    part.demotes.retain(|demotion| demotion.region == region);
    part
}

fn has_task(plan: &RecoveryPlan) -> bool {
    plan.force_leader.as_ref().is_some_and(|order| !order.enter_force_leaders.is_empty())
        || !plan.creates.is_empty()
        || !plan.tombstones.is_empty()
        || !plan.demotes.is_empty()
}

impl Recorder {
    /// A recorder for a cluster that is about to start from `setup`.
    pub(crate) fn for_region(
        region: RegionId,
        setup: &Setup,
        behaviors: &ReleaseBehaviors,
    ) -> Recorder {
        let initial = setup.regions.iter().find(|initial| initial.region.id == region);
        Recorder(Some(Box::new(Recording {
            region,
            release: Release::closest_to_behaviors(behaviors),
            messages: VecDeque::new(),
            forgotten: 0,
            members: initial.map(|initial| Arc::new(initial.region.clone())),
            links: SortedSet::new(),
            handling: None,
        })))
    }

    /// Notes an upgrade, for the messages that are sent from now on.
    pub(crate) fn set_behaviors(&mut self, behaviors: &ReleaseBehaviors) {
        if let Some(recording) = &mut self.0 {
            recording.release = Release::closest_to_behaviors(behaviors);
        }
    }

    pub(crate) fn recording(&self) -> Option<&Recording> {
        self.0.as_deref()
    }

    pub(crate) fn records(&self, region: RegionId) -> bool {
        self.0.as_ref().is_some_and(|recording| recording.region == region)
    }

    pub(crate) fn record(&mut self, sent_at: Millis, message: SentMessage) -> Option<MessageId> {
        Some(self.0.as_mut()?.push(sent_at, message))
    }

    /// Records the second copy of a message that a fault duplicates.
    pub(crate) fn duplicate(&mut self, id: Option<MessageId>) -> Option<MessageId> {
        let recording = self.0.as_mut()?;
        let RecordedMessage { from, to, sent_at, content, cause, .. } = recording.get(id?)?.clone();
        Some(recording.push(sent_at, SentMessage { from, to, content, cause }))
    }

    /// Records an item for PD or from it, if it concerns the Region. Returns the item to queue.
    pub(crate) fn track(&mut self, sent_at: Millis, item: Scheduled, log: &EventLog) -> Scheduled {
        let Some(recording) = &mut self.0 else { return item };
        match recording.pd_message(&item, log) {
            Some(message) => Scheduled::Recorded(recording.push(sent_at, message), Box::new(item)),
            None => item,
        }
    }

    /// Records an item for PD or from it that a cut link swallows.
    pub(crate) fn track_lost(&mut self, sent_at: Millis, item: Scheduled, log: &EventLog) {
        let id = self.track(sent_at, item, log).recorded_as();
        self.set_fate(id, Fate::Lost(sent_at, DropReason::LinkCut));
    }

    /// Sets the fate of a message, if it was recorded and is still kept.
    pub(crate) fn set_fate(&mut self, id: Option<MessageId>, fate: Fate) {
        if let Some(id) = id
            && let Some(recording) = &mut self.0
            && let Some(position) = recording.position(id)
        {
            recording.messages[position].fate = fate;
        }
    }

    /// Notes that a message has arrived. Until [`Recorder::end_handling`], it is the trigger of
    /// all that is sent.
    pub(crate) fn begin_handling(&mut self, id: MessageId, now: Millis) {
        self.set_fate(Some(id), Fate::Delivered(now));
        if let Some(recording) = &mut self.0 {
            recording.handling = Some(id);
        }
    }

    pub(crate) fn end_handling(&mut self) {
        if let Some(recording) = &mut self.0 {
            recording.handling = None;
        }
    }

    /// The recorded message whose handler is running.
    pub(crate) fn handling(&self) -> Option<MessageId> {
        self.0.as_ref()?.handling
    }
}
