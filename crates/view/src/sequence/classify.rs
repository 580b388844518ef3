//! Gives each recorded message its gist, and decides whether it is *routine*: it is not dropped,
//! and is no *news*, which is what a reader would look for.

use sim::fault::Node;
use sim::message::RegionHeartbeat;
use sim::recorded::{Fate, MessageContent, RecordedMessage};
use sim::sorted::{SortedMap, SortedSet, StableSort};
use sim::{Millis, Recording, StoreId};

use super::gist::{Gist, PlanTask};

pub(super) struct Classified<'a> {
    pub(super) message: &'a RecordedMessage,
    /// Its fate at the shown moment.
    pub(super) fate: Fate,
    pub(super) gist: Gist,
    pub(super) is_routine: bool,
}

/// What PD and the stores have told each other so far.
#[derive(Default)]
struct Conversation<'a> {
    /// The last Region heartbeat that was not dropped.
    known_region: Option<&'a RegionHeartbeat>,
    was_heartbeat_dropped: bool,
    /// Each asker and target whose last lookup gave no address.
    failed_lookups: SortedSet<(Node, StoreId)>,
    /// The step and the gist of each store's last report.
    reports: SortedMap<Node, (u64, Gist)>,
}

/// The messages that were sent from `since` up to `until`, in the order of time.
pub(super) fn classify(recording: &Recording, since: Millis, until: Millis) -> Vec<Classified<'_>> {
    let mut conversation = Conversation::default();
    let mut list: Vec<Classified<'_>> = Vec::new();
    for message in recording.messages().filter(|message| message.sent_at <= until) {
        // Earlier messages matter only for what PD knows. Most are between peers.
        let is_earlier = message.sent_at < since;
        if is_earlier && matches!(message.content, MessageContent::Peer { .. }) {
            continue;
        }
        let fate = message.fate.as_of(until);
        let (gist, is_news) = conversation.read(message, fate);
        if is_earlier {
            continue;
        }

        // Only the answer to a lookup shows whether the question was worth a row.
        if is_news
            && matches!(gist, Gist::Address(..))
            && let Some(question) =
                list.iter_mut().rfind(|earlier| Some(earlier.message.id) == message.trigger)
        {
            question.is_routine = false;
        }
        let is_routine = !is_news && fate.drop_reason().is_none();
        list.push(Classified { message, fate, gist, is_routine });
    }

    // A lookup that is retried after a pause is recorded before the pause.
    if !list.is_sorted_by_key(|classified| classified.message.sent_at) {
        list.stable_sort_by_key(|classified| classified.message.sent_at);
    }
    list
}

/// Gives a row to the routine messages to or from PD that another cluster drops. The reader of a
/// comparison then sees the same heartbeat rejected on one side, and accepted on the other.
pub(super) fn reveal_counterparts(sides: &mut [Vec<Classified<'_>>]) {
    let mut dropped: Vec<(usize, (Node, Node), Gist, Millis)> = Vec::new();
    for (side, messages) in sides.iter().enumerate() {
        for own in
            messages.iter().filter(|own| own.involves_pd() && own.fate.drop_reason().is_some())
        {
            let is_known = dropped
                .iter()
                .any(|(known_side, link, gist, _)| *known_side == side && own.is_like(*link, gist));
            if !is_known {
                dropped.push((side, own.link(), own.gist.clone(), own.message.sent_at));
            }
        }
    }

    for (dropping_side, link, gist, since) in dropped {
        let others = sides.iter_mut().enumerate().filter(|(side, _)| *side != dropping_side);
        for other in others.flat_map(|(_, messages)| messages) {
            if other.message.sent_at >= since && other.is_like(link, &gist) {
                other.is_routine = false;
            }
        }
    }
}

impl Classified<'_> {
    /// Its sender and its receiver.
    pub(super) fn link(&self) -> (Node, Node) {
        (self.message.from, self.message.to)
    }

    pub(super) fn involves_pd(&self) -> bool {
        !matches!(self.message.content, MessageContent::Peer { .. })
    }

    fn is_like(&self, link: (Node, Node), gist: &Gist) -> bool {
        self.link() == link && self.gist.is_alike(gist)
    }
}

impl<'a> Conversation<'a> {
    /// Returns the gist of the next message, and whether it is news.
    fn read(&mut self, message: &'a RecordedMessage, fate: Fate) -> (Gist, bool) {
        let is_dropped = fate.drop_reason().is_some();
        let gist = match &message.content {
            MessageContent::Peer { body, .. } => {
                let gist = Gist::from_peer_body(body);
                let is_news = !gist.is_routine_between_peers();
                return (gist, is_news);
            }
            MessageContent::RegionHeartbeat(heartbeat) => {
                return self.read_heartbeat(heartbeat, is_dropped);
            }
            MessageContent::Report { step, peer } => {
                let gist = peer.as_ref().map_or(Gist::NoReplica, |peer| Gist::Report {
                    last_index: peer.last_index,
                    is_forced: peer.is_force_leader,
                });
                let is_news = !is_dropped && self.read_report(message.from, *step, &gist);
                return (gist, is_news);
            }
            MessageContent::Plan(plan) => {
                let last_report = self.reports.get(&message.to);
                let is_forced = last_report.is_some_and(|(_, report)| is_of_forced_leader(report));
                let gist = Gist::from_plan(plan, is_forced);
                let is_news = gist != Gist::Plan(PlanTask::Report);
                return (gist, is_news);
            }
            MessageContent::GetStore(target) => {
                if is_dropped {
                    self.failed_lookups.insert((message.from, *target));
                }
                return (Gist::Lookup(vec![*target]), false);
            }
            MessageContent::StoreAddress(target, answer) => {
                // The first address after a failure is news, too.
                let lookup = (message.to, *target);
                let had_failed = self.failed_lookups.remove(&lookup);
                if answer.is_err() || is_dropped {
                    self.failed_lookups.insert(lookup);
                }
                let gist = Gist::Address(vec![*target], answer.as_ref().err().copied());
                return (gist, had_failed || answer.is_err());
            }

            // The rest is always news.
            MessageContent::OperatorStep(order) => Gist::from_order(&order.step, self.known_region),
            MessageContent::AskSplit { .. } => Gist::AskSplit,
            MessageContent::SplitIds(ids) => {
                Gist::SplitIds(ids.iter().flatten().map(|id| id.region).collect())
            }
            MessageContent::GetAllStores => Gist::AskStores,
            MessageContent::AllStores(_) => Gist::AllStores,
            MessageContent::MemberQuestion(question) => Gist::AskMember(question.member.store),
        };
        (gist, true)
    }

    /// A heartbeat is news if it reports a change, or is the first that PD accepts again.
    fn read_heartbeat(&mut self, heartbeat: &'a RegionHeartbeat, is_dropped: bool) -> (Gist, bool) {
        let gist = Gist::from_heartbeat(heartbeat, self.known_region);
        let is_news = self.was_heartbeat_dropped || !matches!(gist, Gist::RegionHeartbeat { .. });
        self.was_heartbeat_dropped = is_dropped;
        if !is_dropped {
            self.known_region = Some(heartbeat);
        }
        (gist, is_news)
    }

    /// Returns whether a report is news. A store's first one in a recovery is, and each one of a
    /// forced leader, for which the recovery waits. So is the report that a replica is gone.
    fn read_report(&mut self, store: Node, step: u64, gist: &Gist) -> bool {
        let Some((last_step, last)) = self.reports.insert(store, (step, gist.clone())) else {
            return true;
        };
        // Each recovery counts its steps anew.
        let is_new_recovery = step < last_step;
        is_new_recovery
            || is_of_forced_leader(gist)
            || is_of_forced_leader(&last)
            || !gist.is_same_kind(&last)
    }
}

fn is_of_forced_leader(report: &Gist) -> bool {
    matches!(report, Gist::Report { is_forced: true, .. })
}
