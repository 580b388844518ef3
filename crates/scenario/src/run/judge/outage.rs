//! Measures the outages that the student's commands cause during an exercise, apart from the outage
//! with which it began, and attributes each to a command (a [`Blame`]).
//!
//! They are measured by Region: a table that is unwritable from the start can still have Regions
//! that serve clients, and a careless repair interrupts those.
//! A *failed part* is the component that has stopped serving clients: PD, or one Region.

use std::sync::Arc;

use commands::has_rows;
use sim::disk::DiskUsage;
use sim::health::Code;
use sim::health::quorum::has_majority;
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

impl Blame {
    fn is_for_election(self) -> bool {
        matches!(self.disruption, Some(Disruption::Election(..)))
    }

    fn is_for_lost_majority(self) -> bool {
        matches!(self.disruption, Some(Disruption::Majority(..)))
    }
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
    /// `None` if no command of the student caused the outage.
    blame: Option<Blame>,
}

/// The outages of one cluster during an exercise.
pub(super) struct Outages {
    /// The Regions that have taken no writes since the start, each with its best service so far.
    unwritable_since_start: SortedMap<RegionId, RemainingService>,
    /// The latest sample, if it found an outage.
    latest: Option<OutageSample>,
    /// The milliseconds of outage for each command that caused some.
    ms_by_command: Vec<(Blame, u64)>,
}

impl Outages {
    pub(super) fn at_start(cluster: &Cluster) -> Outages {
        let regions = unwritable_regions(cluster).map(|(region, service)| (region.id, service));
        Outages {
            unwritable_since_start: regions.collect(),
            latest: None,
            ms_by_command: Vec::new(),
        }
    }

    /// Adds the time since the previous sample to the outage that was in progress, and records
    /// whether PD or a Region is out now, and which command is to blame for that.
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
            self.charge_command(*blame, now.since(*at));
        }

        // While all tables are writable, clients notice no outage, so there is none to look for.
        // The initial outage is over, too, and no longer excuses any Region that fails later.
        if !has_unwritable_table {
            self.unwritable_since_start = SortedMap::new();
            return;
        }

        let Some(failed_part) = self.find_failed_part(cluster) else { return };
        // An outage that continues keeps its cause, unless the Region was electing a leader, and
        // has lost its majority since.
        let has_lost_majority_since = |previous: &OutageSample| {
            previous.blame.is_some_and(Blame::is_for_election)
                && matches!(&failed_part, FailedPart::Region(region)
                    if !has_working_majority(cluster, region))
        };
        let blame = match previous {
            Some(previous)
                if previous.part == failed_part && !has_lost_majority_since(&previous) =>
            {
                previous.blame
            }
            Some(_) | None => find_blame(cluster, &failed_part, commands),
        };
        self.latest = Some(OutageSample { at: now, part: failed_part, blame });
    }

    /// Adds `outage_ms` to the total outage time of the blamed command.
    fn charge_command(&mut self, blame: Blame, outage_ms: u64) {
        let mut totals = self.ms_by_command.iter_mut();
        match totals.find(|(known, _)| known.request_index == blame.request_index) {
            Some((known, total_ms)) => {
                *total_ms += outage_ms;
                // TiUP stops one store after the other, so the worse effect can come later.
                if known.is_for_election() && blame.is_for_lost_majority() {
                    *known = blame;
                }
            }
            None => self.ms_by_command.push((blame, outage_ms)),
        }
    }

    /// Finds the part that is out: PD if it gives no timestamps, or else a Region that serves
    /// worse than it has at some time during the exercise. One without a majority comes first.
    ///
    /// Also updates `unwritable_since_start`. Those Regions are not the student's fault, unless one
    /// that has served reads stops doing even that.
    fn find_failed_part(&mut self, cluster: &Cluster) -> Option<FailedPart> {
        let mut failed_regions = Vec::new();
        let mut still_unwritable = SortedMap::new();
        for (region, service) in unwritable_regions(cluster) {
            let has_got_worse = match self.unwritable_since_start.get(&region.id).copied() {
                Some(best_service) => {
                    still_unwritable.insert(region.id, best_service.max(service));
                    service < best_service
                }
                // The Region has taken writes during the exercise, and no longer does.
                None => true,
            };
            if has_got_worse {
                failed_regions.push(region);
            }
        }
        self.unwritable_since_start = still_unwritable;

        if !cluster.pd().gives_timestamps() {
            return Some(FailedPart::Pd);
        }
        worst_region(cluster, failed_regions.into_iter()).map(FailedPart::Region)
    }

    /// The total time of the outages that the student's commands caused.
    pub(super) fn total_ms(&self) -> u64 {
        self.ms_by_command.iter().map(|(_, ms)| ms).sum()
    }

    /// The command that has caused the most outage time. Elections end by themselves, and many
    /// exercises allow for one, so they are passed over if a Region has lost its majority.
    pub(super) fn blame_for_worst(&self) -> Option<Blame> {
        let totals = || self.ms_by_command.iter();
        let was_majority_lost = totals().any(|(blame, _)| blame.is_for_lost_majority());
        let longest = totals()
            .filter(|(blame, _)| !(was_majority_lost && blame.is_for_election()))
            .max_by_key(|(_, ms)| *ms);
        longest.map(|(blame, _)| *blame).or(self.current_blame())
    }

    /// The command that caused the outage in the latest sample.
    pub(super) fn current_blame(&self) -> Option<Blame> {
        self.latest.as_ref()?.blame
    }

    /// The command that keeps `table` from taking writes. A sample tracks only the worst Region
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
        let unwritable = unwritable_regions(cluster).map(|(region, _)| region);
        let region = worst_region(cluster, unwritable.filter(|region| has_rows(region, table)))?;
        // Fall back to the sample's command, without the details about the other table's Region.
        let fallback = sampled_blame.map(|blame| Blame { disruption: None, ..blame });
        find_blame(cluster, &FailedPart::Region(region), commands).or(fallback)
    }
}

/// The Regions that take no writes, whatever PD knows of them, and whether they still serve reads.
fn unwritable_regions(cluster: &Cluster) -> impl Iterator<Item = (Arc<Region>, RemainingService)> {
    let with_leader = cluster.outages().into_iter().filter_map(|(id, code)| {
        let region = cluster.leader_of(id)?.region().clone();
        if matches!(code, Code::NoMajority | Code::NoLeader) {
            Some((region, RemainingService::Nothing))
        } else if matches!(code, Code::WritesRefused | Code::StoreDown) {
            Some((region, RemainingService::Reads))
        } else {
            None
        }
    });
    cluster.leaderless().map(|region| (region, RemainingService::Nothing)).chain(with_leader)
}

/// The first of `regions` that has lost its majority, or else the first of all.
fn worst_region(
    cluster: &Cluster,
    regions: impl Iterator<Item = Arc<Region>>,
) -> Option<Arc<Region>> {
    regions.min_by_key(|region| has_working_majority(cluster, region))
}

fn has_working_majority(cluster: &Cluster, region: &Region) -> bool {
    has_majority(region, |voter| is_working(cluster, voter.store))
}

fn is_working(cluster: &Cluster, id: StoreId) -> bool {
    cluster.store(id).is_some_and(|store| store.is_running()) && !cluster.is_paused(id)
}

/// Finds the latest event that can have interrupted `part`, and the student's command behind it.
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
    // Once a stopped store is back, or after a link is cut, the Region soon elects a leader. So
    // these events explain a missing leader only for as long as an election can take.
    let is_recent = cluster.now().since(event.at) <= AFTERMATH_MS;

    match &event.kind {
        // A voter's store has stopped, and either is still out or did so recently.
        E::StoreStopped(store, _) | E::StorePaused(store) | E::StorePanicked { store, .. }
            if voters.contains(store) && (is_recent || !is_working(cluster, *store)) =>
        {
            if has_working_majority(cluster, region) {
                Some(Disruption::Election(*store, region.id))
            } else {
                Some(Disruption::Majority(*store, region.id))
            }
        }
        // A voter's disk began to fill up, and the Region still refuses writes for lack of space.
        E::DiskUsageChanged { store, from: DiskUsage::Normal, .. }
            if voters.contains(store)
                && cluster.outages().get(&region.id) == Some(&Code::WritesRefused) =>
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
