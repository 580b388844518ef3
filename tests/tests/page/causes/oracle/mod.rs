//! Judges the narrator's words by the run. The oracle reads the English text, the events and the
//! simulated machines. It uses neither a view nor the health rules, on which the narrator relies.
//!
//! Start at [`objections`]. `mechanisms` has the evidence for each mechanism, `changes` that for
//! each statement of change, and `tests` the cases that both have to reject.

#![allow(clippy::wildcard_enum_match_arm, reason = "each rule looks for a few kinds of events")]

mod changes;
mod mechanisms;
mod tests;

use std::sync::Arc;

use sim::fault::Fault;
use sim::region::{Peer, PeerRole, Region};
use sim::store::Engine;
use sim::{Cluster, Command, EventKind, RegionId, StoreId};
use view::narrator::Narration;

use super::Play;

/// A run, narrowed to the subject of one statement.
#[derive(Clone)]
struct RunEvidence<'a> {
    cluster: &'a Cluster,
    /// The index of the last action's first event.
    action_start: usize,
    /// `None` if the statement is about all Regions.
    region: Option<RegionId>,
    /// The stores that the statement names. Without any, it may be about each.
    stores: Vec<StoreId>,
}

/// The parts of a narration that the run does not bear out. `shown` is the enlarged Region.
pub(super) fn objections(
    play: &Play,
    narration: &Narration,
    shown: Option<RegionId>,
) -> Vec<String> {
    let words = format!("{} {}", narration.headline, narration.sentence);
    // Without an action, the narrator tells the condition of the whole cluster.
    let is_about_shown = play.action_start().is_some() && !narration.headline.contains("Regions");
    let region = named_region(&narration.headline).or(if is_about_shown { shown } else { None });
    let evidence = RunEvidence::new(play, region, named_stores(&words));

    let mut objections = evidence.unfounded_changes(&words);
    // The words on a symptom take the place of the sentence that the mechanism explains.
    if let Some(mechanism) = narration.mechanism
        && !narration.tells_symptom
        && !evidence.shows(mechanism)
    {
        objections.push(format!("nothing shows {mechanism:?}"));
    }
    objections
}

fn named_region(text: &str) -> Option<RegionId> {
    numbers_after(text, &["Region"]).first().copied().map(RegionId)
}

fn named_stores(text: &str) -> Vec<StoreId> {
    numbers_after(text, &["TiKV", "TiFlash", "store"]).into_iter().map(StoreId).collect()
}

/// The numbers that follow one of the `nouns`, as in "TiKV 1" or "TiKV 1 and 2".
fn numbers_after(text: &str, nouns: &[&str]) -> Vec<u64> {
    let words: Vec<&str> = text.split(|letter: char| !letter.is_alphanumeric()).collect();
    let mut numbers = Vec::new();
    for (index, word) in words.iter().enumerate() {
        if let [.., noun, _, "and"] | [.., noun] = &words[..index]
            && nouns.contains(noun)
            && let Ok(number) = word.parse()
        {
            numbers.push(number);
        }
    }
    numbers
}

impl<'a> RunEvidence<'a> {
    fn new(play: &'a Play, region: Option<RegionId>, stores: Vec<StoreId>) -> RunEvidence<'a> {
        let action_start = play.action_start().unwrap_or(0);
        RunEvidence { cluster: play.cluster(), action_start, region, stores }
    }

    fn is_region(&self, region: RegionId) -> bool {
        self.region.is_none_or(|subject| subject == region)
    }

    fn is_store(&self, store: StoreId) -> bool {
        self.stores.is_empty() || self.stores.contains(&store)
    }

    fn in_any_region(&self) -> RunEvidence<'a> {
        RunEvidence { region: None, ..self.clone() }
    }

    fn since_action(&self, is_evidence: impl Fn(&EventKind) -> bool) -> bool {
        self.cluster.events()[self.action_start..].iter().any(|event| is_evidence(&event.kind))
    }

    fn was_commanded(&self, is_evidence: impl Fn(&Command) -> bool) -> bool {
        self.since_action(|kind| matches!(kind, EventKind::Commanded(done) if is_evidence(done)))
    }

    /// The subject's Regions, including those of which no replica runs.
    fn regions(&self) -> Vec<Arc<Region>> {
        let cluster = self.cluster;
        if let Some(id) = self.region
            && let Some(region) =
                cluster.newest_region(id).or(cluster.pd().region(id).map(|info| &info.region))
        {
            return vec![region.clone()];
        }
        let running = cluster.region_ids().filter_map(|id| cluster.newest_region(id)).cloned();
        running.chain(cluster.leaderless()).filter(|region| self.is_region(region.id)).collect()
    }

    fn has_member(&self, is_evidence: impl Fn(&Region, Peer) -> bool) -> bool {
        let mut regions = self.regions().into_iter();
        regions.any(|region| region.peers.iter().any(|peer| is_evidence(&region, *peer)))
    }

    fn has_voter_on(&self, is_evidence: impl Fn(StoreId) -> bool) -> bool {
        self.has_member(|_, peer| peer.role != PeerRole::Learner && is_evidence(peer.store))
    }

    fn is_tiflash(&self, id: StoreId) -> bool {
        self.cluster.store(id).is_some_and(|store| store.meta().engine == Engine::TiFlash)
    }

    fn is_running(&self, id: StoreId) -> bool {
        self.cluster.store(id).is_some_and(|store| store.is_running())
    }

    /// Whether a store is stopped, has a fault worse than a slow link, or cannot be looked up.
    fn is_impaired(&self, id: StoreId) -> bool {
        let mut blacklisted = self.cluster.stores().flat_map(|store| store.client().blacklist());
        let mut faults = self.cluster.faults().into_iter();
        !self.is_running(id)
            || faults.any(|fault| fault.concerns(id) && !matches!(fault, Fault::Delay(..)))
            || blacklisted.any(|store| store == id)
            || !self.cluster.pd().stores().contains_key(&id)
    }

    /// Whether one of the `stores` has won an election of the subject since the action.
    fn was_elected(&self) -> bool {
        self.since_action(|kind| {
            matches!(kind, EventKind::BecameLeader { region, peer, .. }
                if self.is_region(*region) && self.is_store(peer.store))
        })
    }

    fn on_any_store(&self) -> RunEvidence<'a> {
        RunEvidence { stores: Vec::new(), ..self.clone() }
    }

    fn has_started(&self) -> bool {
        self.since_action(|kind| matches!(kind, EventKind::StoreStarted(id) if self.is_store(*id)))
    }

    fn has_returned(&self) -> bool {
        self.has_started()
            || self.since_action(|kind| match kind {
                EventKind::StoreResumed(store) => self.is_store(*store),
                EventKind::Commanded(Command::Heal(Some(links))) => {
                    let healed = Fault::Cut(links.clone());
                    self.stores.is_empty() || self.stores.iter().any(|id| healed.concerns(*id))
                }
                _ => matches!(kind, EventKind::Commanded(Command::Heal(None))),
            })
    }

    fn has_got_snapshot(&self) -> bool {
        self.since_action(|kind| {
            matches!(kind, EventKind::SnapshotApplied { region, store, .. }
                if self.is_region(*region) && self.is_store(*store))
        })
    }

    fn have_members_changed(&self) -> bool {
        self.since_action(|kind| {
            matches!(kind, EventKind::MembershipChanged { region, .. } if self.is_region(region.id))
        })
    }

    fn was_leader_forced(&self) -> bool {
        self.since_action(|kind| {
            matches!(kind, EventKind::ForceLeaderEntered { region, .. } if self.is_region(*region))
        })
    }
}
