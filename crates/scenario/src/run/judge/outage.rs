//! The outages that the learner has caused, apart from the one with which the exercise began.
//!
//! They are measured by Region: a table that is unwritable from the start can still have Regions
//! that serve clients, and a careless repair interrupts those.

use std::sync::Arc;

use commands::has_rows;
use sim::disk::DiskUsage;
use sim::ids::MINUTE;
use sim::region::{PeerRole, Region};
use sim::sorted::SortedMap;
use sim::{Cluster, Command, Event, EventKind as E, Millis, RegionId, StoreId, TableId};

use super::blame::{Blame, Commands};

/// How long after its end a disruption can still explain a missing leader. Elections take 10 to 20
/// seconds, and a split vote takes as long again.
const AFTERMATH_MS: u64 = MINUTE;

/// How a command interrupted the service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Disruption {
    /// PD had no leader.
    Pd,
    /// The store stopped, and the Region had to elect a leader.
    Election(StoreId, RegionId),
    /// The store stopped, and too few voters of the Region were left.
    Majority(StoreId, RegionId),
    /// The voters of the Region could not reach each other.
    Network(RegionId),
    /// The disk of the store was full.
    Space(StoreId),
}

/// The remaining service of a Region that takes no writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Service {
    Nothing,
    Reads,
}

/// The part of the cluster that does not serve.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Victim {
    Pd,
    Region(Arc<Region>),
}

pub(super) struct Outages {
    /// The Regions that have taken no writes since the start, each with its best service so far.
    impaired: SortedMap<RegionId, Service>,
    /// The outage in the latest sample: the sample's time, what was out, and who caused that.
    latest: Option<(Millis, Victim, Option<Blame>)>,
    /// The milliseconds of outage for each command that caused some.
    caused: Vec<(Blame, u64)>,
}

impl Outages {
    pub(super) fn at_start(cluster: &Cluster) -> Outages {
        let impaired = impaired(cluster).map(|(region, service)| (region.id, service));
        Outages { impaired: impaired.collect(), latest: None, caused: Vec::new() }
    }

    /// Takes a sample. `is_down` says whether some table is unwritable.
    pub(super) fn sample(&mut self, cluster: &Cluster, is_down: bool, commands: &Commands) {
        let (now, before) = (cluster.now(), self.latest.take());
        if let Some((at, _, Some(blame))) = &before {
            match self.caused.iter_mut().find(|(known, _)| known.issued == blame.issued) {
                Some((_, ms)) => *ms += now.since(*at),
                None => self.caused.push((*blame, now.since(*at))),
            }
        }
        if !is_down {
            self.impaired = SortedMap::new();
            return;
        }
        let Some(victim) = self.victim(cluster) else { return };
        let blame = match before {
            Some((_, earlier, blame)) if earlier == victim => blame,
            Some(_) | None => blame(cluster, &victim, commands),
        };
        self.latest = Some((now, victim, blame));
    }

    /// The first part that serves worse than it has before. Also notes which Regions have improved.
    fn victim(&mut self, cluster: &Cluster) -> Option<Victim> {
        let (mut victim, mut still_impaired) = (None, SortedMap::new());
        for (region, service) in impaired(cluster) {
            let best = self.impaired.get(&region.id).copied();
            if let Some(best) = best {
                still_impaired.insert(region.id, best.max(service));
            }
            if victim.is_none() && best.is_none_or(|best| service < best) {
                victim = Some(Victim::Region(region));
            }
        }
        self.impaired = still_impaired;
        if cluster.pd().gives_timestamps() { victim } else { Some(Victim::Pd) }
    }

    /// The total time of the outages that the learner's commands caused.
    pub(super) fn total_ms(&self) -> u64 {
        self.caused.iter().map(|(_, ms)| ms).sum()
    }

    /// The command with the most time of outage.
    pub(super) fn longest(&self) -> Option<Blame> {
        let longest = self.caused.iter().max_by_key(|(_, ms)| *ms);
        longest.map(|(blame, _)| *blame).or(self.present())
    }

    /// The command that caused the outage in the latest sample.
    pub(super) fn present(&self) -> Option<Blame> {
        self.latest.as_ref().and_then(|(_, _, blame)| *blame)
    }

    /// The command that keeps one table from taking writes. A sample follows only the first Region
    /// that is out, which may be another table's.
    pub(super) fn present_in(
        &self,
        cluster: &Cluster,
        table: TableId,
        commands: &Commands,
    ) -> Option<Blame> {
        match &self.latest {
            Some((_, Victim::Region(region), other)) if !has_rows(region, table) => {
                let (own, _) = impaired(cluster).find(|(region, _)| has_rows(region, table))?;
                let without_region = other.map(|it| Blame { disruption: None, ..it });
                blame(cluster, &Victim::Region(own), commands).or(without_region)
            }
            Some(_) | None => self.present(),
        }
    }
}

/// The Regions that take no writes, whatever PD knows of them.
fn impaired(cluster: &Cluster) -> impl Iterator<Item = (Arc<Region>, Service)> {
    let led = cluster.region_ids().filter_map(|id| {
        let region = cluster.leader_of(id)?.region().clone();
        if cluster.able_leader(id).is_none() {
            Some((region, Service::Nothing))
        } else if cluster.refuses_writes_for_space(id) {
            Some((region, Service::Reads))
        } else {
            None
        }
    });
    cluster.leaderless().map(|region| (region, Service::Nothing)).chain(led)
}

/// The command behind the latest event that can have interrupted the victim.
fn blame(cluster: &Cluster, victim: &Victim, commands: &Commands) -> Option<Blame> {
    let events = cluster.events();
    let (id, disruption) = commands.since(events).find_map(|(id, event)| match victim {
        Victim::Pd => (event.kind == E::PdLeaderLost).then_some((id, Disruption::Pd)),
        Victim::Region(region) => Some((id, disruption(cluster, region, event)?)),
    })?;
    Some(Blame { issued: commands.behind(events, id)?, disruption: Some(disruption) })
}

/// How an event keeps a Region from serving now, if it does.
#[expect(clippy::wildcard_enum_match_arm, reason = "a few events out of all")]
fn disruption(cluster: &Cluster, region: &Region, event: &Event) -> Option<Disruption> {
    let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    let voters = Vec::from_iter(voters.map(|peer| peer.store));
    let works = |id: &StoreId| {
        cluster.store(*id).is_some_and(|store| store.is_running()) && !cluster.is_paused(*id)
    };
    let is_recent = cluster.now().since(event.at) <= AFTERMATH_MS;
    match &event.kind {
        E::StoreStopped(store) | E::StorePaused(store) | E::StorePanicked { store, .. }
            if voters.contains(store) && (is_recent || !works(store)) =>
        {
            if voters.len() < 2 * voters.iter().filter(|voter| works(voter)).count() {
                Some(Disruption::Election(*store, region.id))
            } else {
                Some(Disruption::Majority(*store, region.id))
            }
        }
        E::DiskUsageChanged { store, from: DiskUsage::Normal, .. }
            if voters.contains(store) && cluster.refuses_writes_for_space(region.id) =>
        {
            Some(Disruption::Space(*store))
        }
        E::Commanded(Command::Cut(links)) if is_recent => {
            let is_cut = |voter: &StoreId| {
                links.from.iter().chain(&links.to).any(|node| *node == (*voter).into())
            };
            voters.iter().any(is_cut).then_some(Disruption::Network(region.id))
        }
        _ => None,
    }
}
