//! Collects the causes of one harm. A fault is a cause only if it hits something that the harm
//! depends on: a stopped TiFlash store is no cause of failing writes. Start at [`Need`].

use sim::StoreId;
use sim::fault::Node;
use sim::sorted::{SortedMap, SortedSet};
use sim::store::Engine;

use super::cause::{Cause, StoreTrouble as T};
use super::links::link_troubles;
use super::stores::{absence, replica_trouble, staying_stores, store_troubles};
use super::without_repeats;
use crate::ClusterView;
use crate::judgement::rules::UnmetRule;
use crate::state::cluster_view::{LookupState, RegionRow, StatusInPd};
use crate::state::missing_record::MissingRecord;
use crate::state::participation::Replica;

/// What a harm lacks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    /// Voters that confirm writes.
    Votes,
    /// TiFlash learners that follow their leaders.
    Learners,
    /// Stores that report to PD.
    Reports,
    /// Stores and links without any fault.
    Everything,
}

impl Need {
    fn is_hit_by(self, trouble: T) -> bool {
        match trouble {
            _ if self == Need::Everything => true,
            T::MachineLost | T::DiskLost | T::Removed | T::Unmounted => true,
            T::Stopped | T::WaitsForPd | T::Paused => true,
            T::OldLearners | T::DeadLearners | T::DeadReplicas => self != Need::Reports,
            T::SnapshotsCanceled | T::SnapshotMissing => self != Need::Reports,
            // Only TiKV refuses writes before its disk is entirely full.
            T::DiskFull => self == Need::Votes,
            // A voter that applies nothing still confirms entries. `add_members` adds the leaders.
            T::ApplyPaused => self == Need::Learners,
            T::Unheard => self == Need::Reports,
            T::Unregistered | T::SlowDisk | T::NoSuccessor => false,
            T::TiflashDiskFull | T::LowSpace => false,
            T::AwaitedLearner | T::ReportOverdue => false,
        }
    }
}

/// Collects causes. Stores with the same trouble become one cause.
pub(super) struct Search<'a> {
    view: &'a ClusterView,
    pub(super) troubles: SortedMap<T, SortedSet<StoreId>>,
    /// The stores whose link to PD matters.
    reporters: SortedSet<StoreId>,
    /// The causes that are less grave than any trouble of a store, in their order.
    pub(super) others: Vec<Cause>,
}

impl<'a> Search<'a> {
    pub(super) fn new(view: &'a ClusterView) -> Search<'a> {
        Search { view, troubles: SortedMap::new(), reporters: SortedSet::new(), others: Vec::new() }
    }

    pub(super) fn add_trouble(&mut self, trouble: T, store: StoreId) {
        self.troubles.entry(trouble).or_default().insert(store);
    }

    pub(super) fn add_store(&mut self, id: StoreId, need: Need) {
        let Some(store) = self.view.matrix.store(id) else { return };
        for trouble in store_troubles(store, self.view) {
            if need.is_hit_by(trouble) {
                self.add_trouble(trouble, id);
            }
        }
        if matches!(need, Need::Reports | Need::Everything) || store.waits_for_pd() {
            self.reporters.insert(id);
        }
    }

    /// Adds what keeps the members of some Regions from meeting a need.
    pub(super) fn add_members(&mut self, rows: &[&RegionRow], need: Need) {
        let view = self.view;
        let mut stores = SortedSet::new();
        for row in rows {
            for (cell, store) in view.matrix.members(row) {
                let is_needed = match need {
                    Need::Votes => cell.replica().is_some_and(|replica| replica.is_voter),
                    Need::Learners => store.engine == Engine::TiFlash,
                    Need::Reports | Need::Everything => true,
                };
                if !is_needed {
                    continue;
                }
                stores.insert(store.id);
                if let Some(trouble) = replica_trouble(row, cell, store, view) {
                    self.add_trouble(trouble, store.id);
                }
            }
            if let Some(leader) = view.matrix.stalled_leader(row) {
                self.add_trouble(T::ApplyPaused, leader.id);
            }
        }
        for store in stores {
            self.add_store(store, need);
        }

        let is_needed: fn(Replica, Replica) -> bool = match need {
            Need::Votes => |from, to| from.is_voter && to.is_voter,
            Need::Learners => |from, to| from.is_voter != to.is_voter,
            Need::Reports | Need::Everything => |_, _| true,
        };
        for (trouble, links) in link_troubles(&view.matrix) {
            if rows.iter().any(|row| trouble.hinders(&links, row, &view.matrix, is_needed)) {
                self.others.push(Cause::Link(trouble, links));
            }
        }
        self.add_missing_addresses(rows, is_needed);
    }

    /// Adds the reasons why one running member of a Region has no address for another.
    fn add_missing_addresses(
        &mut self,
        rows: &[&RegionRow],
        is_needed: fn(Replica, Replica) -> bool,
    ) {
        let matrix = &self.view.matrix;
        for lookup in matrix.failing_lookups() {
            let (from, to) = (lookup.from, lookup.to);
            let separates_members = rows.iter().any(|row| {
                let ends = row.replica_on(from).zip(row.replica_on(to));
                ends.is_some_and(|(from, to)| to.participation.is_running() && is_needed(from, to))
            });
            if !separates_members {
                continue;
            }
            if lookup.state == LookupState::Blacklisted {
                self.others.push(Cause::Blacklisted { from, to });
            } else if matrix.store(to).is_some_and(|store| store.pd_status == StatusInPd::Unknown) {
                self.add_trouble(T::Unregistered, to);
            } else {
                self.reporters.insert(from);
            }
        }
    }

    /// Adds the Region from PD's storage in whose favor PD rejects a report of the `rows`.
    pub(super) fn add_stored_region(&mut self, rows: &[&RegionRow]) {
        let stored = rows.iter().find_map(|row| match self.view.missing_record(row)? {
            MissingRecord::RejectedFor(region) => Some(region),
            MissingRecord::Unreported => None,
        });
        self.others.extend(stored.map(Cause::StoredRegion));
    }

    /// Adds the reasons why PD finds no stores of an engine for `wanted` replicas.
    pub(super) fn add_store_shortage(&mut self, engine: Engine, wanted: u64) {
        let view = self.view;
        for store in view.matrix.stores.iter().filter(|store| store.engine == engine) {
            if absence(store, view) != Some(T::Removed) {
                self.add_store(store.id, Need::Reports);
            }
        }
        let staying = staying_stores(engine, view);
        let count = staying.len() as u64;

        // Where a rule asks for certain places, the mere number of stores says too little.
        let mut unmet = Vec::new();
        if engine == Engine::TiKv {
            unmet = UnmetRule::all(view, &staying);
            unmet.retain(UnmetRule::is_about_labels);
        }
        if unmet.is_empty() && count < wanted {
            self.others.push(Cause::TooFewStores { engine, count, wanted });
        }
        self.others.extend(unmet.into_iter().map(Cause::UnmetRule));
    }

    pub(super) fn finish(self) -> Vec<Cause> {
        let Search { view, troubles, reporters, others } = self;
        let mut causes = Vec::new();
        for (trouble, mut stores) in troubles {
            // Name all lost stores, and not only those behind this harm: "3 stores are lost" would
            // read as the total.
            let lost = stores_on_lost_machines(trouble, view);
            if lost.iter().any(|id| stores.contains(id)) {
                stores.extend(lost);
            }
            causes.push(Cause::Store(trouble, stores.into_iter().collect()));
        }

        let has_reporter = |nodes: &[Node]| {
            reporters
                .iter()
                .any(|id| nodes.contains(&Node::Store(*id)) && view.matrix.is_started(*id))
        };
        for (trouble, links) in link_troubles(&view.matrix) {
            if (links.to.contains(&Node::Pd) && has_reporter(&links.from))
                || (links.from.contains(&Node::Pd) && has_reporter(&links.to))
            {
                causes.push(Cause::Link(trouble, links));
            }
        }
        without_repeats(causes.into_iter().chain(others))
    }
}

/// The stores whose machines are lost, and which are absent for this reason.
fn stores_on_lost_machines(reason: T, view: &ClusterView) -> Vec<StoreId> {
    let lost = view.matrix.stores.iter().filter(|store| store.has_lost_machine);
    lost.filter(|store| absence(store, view) == Some(reason)).map(|store| store.id).collect()
}
