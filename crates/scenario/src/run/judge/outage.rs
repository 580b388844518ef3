//! Measures the outages that the learner's commands cause during an exercise, apart from the outage
//! with which it began, and attributes each to a command (a [`Blame`]).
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

use super::blame::{Blame, CommandLog};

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
enum RemainingService {
    Nothing,
    Reads,
}

/// The part of the cluster that has stopped serving clients.
#[derive(Clone, Debug, PartialEq, Eq)]
enum FailedPart {
    Pd,
    Region(Arc<Region>),
}

/// One sample in which a part of the cluster served worse than before.
struct OutageSample {
    at: Millis,
    part: FailedPart,
    /// `None` if no command of the learner caused the outage.
    blame: Option<Blame>,
}

/// The outages of one cluster during an exercise.
pub(super) struct Outages {
    /// The Regions that have taken no writes since the start, each with its best service so far.
    impaired: SortedMap<RegionId, RemainingService>,
    /// The latest sample, if it found an outage.
    latest: Option<OutageSample>,
    /// The milliseconds of outage for each command that caused some.
    ms_by_command: Vec<(Blame, u64)>,
}

impl Outages {
    pub(super) fn at_start(cluster: &Cluster) -> Outages {
        let regions = unwritable_regions(cluster).map(|(region, service)| (region.id, service));
        Outages { impaired: regions.collect(), latest: None, ms_by_command: Vec::new() }
    }

    /// Adds the time since the previous sample to the outage that was in progress, and records
    /// which part of the cluster is out now.
    pub(super) fn sample(
        &mut self,
        cluster: &Cluster,
        has_unwritable_table: bool,
        commands: &CommandLog,
    ) {
        let now = cluster.now();
        let previous = self.latest.take();

        // Charge the time since the previous sample to the command that was to blame then.
        if let Some(OutageSample { at, blame: Some(blame), .. }) = &previous {
            let elapsed_ms = now.since(*at);
            let mut totals = self.ms_by_command.iter_mut();
            match totals.find(|(known, _)| known.request_index == blame.request_index) {
                Some((_, total_ms)) => *total_ms += elapsed_ms,
                None => self.ms_by_command.push((*blame, elapsed_ms)),
            }
        }

        // Once all tables are writable, the initial outage is over.
        if !has_unwritable_table {
            self.impaired = SortedMap::new();
            return;
        }

        let Some(part) = self.find_failed_part(cluster) else { return };
        // An outage that continues keeps its cause.
        let blame = match previous {
            Some(previous) if previous.part == part => previous.blame,
            Some(_) | None => find_blame(cluster, &part, commands),
        };
        self.latest = Some(OutageSample { at: now, part, blame });
    }

    /// Finds the part that is out: PD if it gives no timestamps, or else the first Region that
    /// serves worse than it has at some time during the exercise.
    ///
    /// Also updates `impaired`: the best service so far of each Region that has been unwritable
    /// since the start. Such a Region is not the learner's fault unless its service gets worse.
    fn find_failed_part(&mut self, cluster: &Cluster) -> Option<FailedPart> {
        let mut degraded = None;
        let mut still_impaired = SortedMap::new();
        for (region, service) in unwritable_regions(cluster) {
            // `None` for a Region that has taken writes during the exercise.
            let best_service = self.impaired.get(&region.id).copied();
            if let Some(best_service) = best_service {
                still_impaired.insert(region.id, best_service.max(service));
            }
            if degraded.is_none() && best_service.is_none_or(|best_service| service < best_service)
            {
                degraded = Some(FailedPart::Region(region));
            }
        }
        self.impaired = still_impaired;
        if cluster.pd().gives_timestamps() { degraded } else { Some(FailedPart::Pd) }
    }

    /// The total time of the outages that the learner's commands caused.
    pub(super) fn total_ms(&self) -> u64 {
        self.ms_by_command.iter().map(|(_, ms)| ms).sum()
    }

    /// The command that has caused the most outage time.
    pub(super) fn blame_for_longest(&self) -> Option<Blame> {
        let longest = self.ms_by_command.iter().max_by_key(|(_, ms)| *ms);
        longest.map(|(blame, _)| *blame).or(self.current_blame())
    }

    /// The command that caused the outage in the latest sample.
    pub(super) fn current_blame(&self) -> Option<Blame> {
        self.latest.as_ref()?.blame
    }

    /// The command that keeps `table` from taking writes. A sample tracks only the first Region
    /// that is out, which may be another table's.
    pub(super) fn current_blame_for_table(
        &self,
        cluster: &Cluster,
        table: TableId,
        commands: &CommandLog,
    ) -> Option<Blame> {
        let Some(OutageSample { part: FailedPart::Region(sampled), blame: sampled_blame, .. }) =
            &self.latest
        else {
            // Either there is no outage, or PD is out, which affects every table.
            return self.current_blame();
        };
        if has_rows(sampled, table) {
            return *sampled_blame;
        }

        // The sampled Region is another table's, so examine a Region of this table.
        let (region, _) =
            unwritable_regions(cluster).find(|(region, _)| has_rows(region, table))?;
        // Fall back to the sample's command, without the details about the other table's Region.
        let fallback = sampled_blame.map(|blame| Blame { disruption: None, ..blame });
        find_blame(cluster, &FailedPart::Region(region), commands).or(fallback)
    }
}

/// The Regions that take no writes, whatever PD knows of them, and whether they still serve reads.
fn unwritable_regions(cluster: &Cluster) -> impl Iterator<Item = (Arc<Region>, RemainingService)> {
    let with_leader = cluster.region_ids().filter_map(|id| {
        let region = cluster.leader_of(id)?.region().clone();
        if cluster.working_leader_store(id).is_none() {
            Some((region, RemainingService::Nothing))
        } else if cluster.refuses_writes_for_space(id) {
            Some((region, RemainingService::Reads))
        } else {
            None
        }
    });
    cluster.leaderless().map(|region| (region, RemainingService::Nothing)).chain(with_leader)
}

/// Finds the latest event that can have interrupted `part`, and the learner's command behind it.
fn find_blame(cluster: &Cluster, part: &FailedPart, commands: &CommandLog) -> Option<Blame> {
    let events = cluster.events();
    let (id, disruption) =
        commands.events_newest_first(events).find_map(|(id, event)| match part {
            FailedPart::Pd => (event.kind == E::PdLeaderLost).then_some((id, Disruption::Pd)),
            FailedPart::Region(region) => Some((id, disruption_by_event(cluster, region, event)?)),
        })?;
    Some(Blame { request_index: commands.cause_of(events, id)?, disruption: Some(disruption) })
}

/// How an event keeps a Region from serving now, if it does.
#[expect(clippy::wildcard_enum_match_arm, reason = "a few events out of all")]
fn disruption_by_event(cluster: &Cluster, region: &Region, event: &Event) -> Option<Disruption> {
    let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    let voters: Vec<StoreId> = voters.map(|peer| peer.store).collect();
    let is_working = |id: &StoreId| {
        cluster.store(*id).is_some_and(|store| store.is_running()) && !cluster.is_paused(*id)
    };
    // A store that is back, or a cut link, explains a missing leader only during the election.
    let is_recent = cluster.now().since(event.at) <= AFTERMATH_MS;

    match &event.kind {
        E::StoreStopped(store) | E::StorePaused(store) | E::StorePanicked { store, .. }
            if voters.contains(store) && (is_recent || !is_working(store)) =>
        {
            let working_voters = voters.iter().filter(|voter| is_working(voter)).count();
            let has_majority = 2 * working_voters > voters.len();
            if has_majority {
                Some(Disruption::Election(*store, region.id))
            } else {
                Some(Disruption::Majority(*store, region.id))
            }
        }
        // A voter's disk began to fill up, and the Region still refuses writes for lack of space.
        E::DiskUsageChanged { store, from: DiskUsage::Normal, .. }
            if voters.contains(store) && cluster.refuses_writes_for_space(region.id) =>
        {
            Some(Disruption::Space(*store))
        }
        // A recent network cut involves a voter's store.
        E::Commanded(Command::Cut(links)) if is_recent => {
            let is_cut = |voter: &StoreId| {
                links.from.iter().chain(&links.to).any(|node| *node == (*voter).into())
            };
            voters.iter().any(is_cut).then_some(Disruption::Network(region.id))
        }
        _ => None,
    }
}
