//! The plan: how the Regions stand while stores are dead, and what a recovery would do to them.

use std::collections::BTreeSet;

use sim::health::quorum::{self, Standing};
use sim::health::recovery::{Obstacle, Recovery, RecoveryAction};
use sim::region::{Peer, PeerRole};
use sim::sorted::Order;
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use crate::recovery::bring_back::{BringBack, Patterns, WithoutSet};
use crate::recovery::tables::{self, OutsideLoss, TableLoss};
use crate::recovery::tolerance::{self, Level};
use crate::recovery::warning::Warning;
use cluster_files::{Problem, Snapshot};

/// What follows from the members of the Regions alone, while some stores have failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The recovery that gives up the failed stores.
    pub recovery: Recovery,
    /// How many TiKV and TiFlash stores are in service after it.
    left: [u64; 2],
    /// The failed stores, ascending.
    pub failed: Vec<StoreId>,
    /// Whether the operator has named the failed stores.
    pub is_explicit: bool,
    /// Stores that PD does not hear from and that are not among the failed ones: the plan holds if
    /// they come back. Ascending.
    pub assumed_to_return: Vec<StoreId>,
    /// Tombstones and unlisted stores on which Regions have members. Ascending.
    pub gone: Vec<StoreId>,
    /// Unlisted stores that [`Plan::bring_back`] counts on, because the listed ones are not enough.
    /// PD lets a store without a record register again. Ascending. PD: `checkStore`.
    pub may_return: Vec<StoreId>,
    /// How many Regions stand how.
    pub regions: RegionCounts,
    /// The Regions in [`Standing::MajorityLost`], ascending.
    pub majority_lost: Vec<RegionId>,
    /// The Regions in [`Standing::AllVotersLost`], ascending.
    pub all_voters_lost: Vec<RegionId>,
    /// The Regions of both lists that a recovery replaces by empty ones, ascending.
    pub emptied: Vec<RegionId>,
    /// Whether what TiDB knows of its tables is lost with them: the keys that begin with `m`. TiDB:
    /// `pkg/meta/meta.go`, `mMetaPrefix`.
    pub loses_metadata: bool,
    /// The Regions of which only witnesses are alive, ascending: no living store has their data.
    pub only_witnesses: Vec<RegionId>,
    /// The Regions without a majority of which a witness is alive beside other TiKV replicas,
    /// ascending. PD may choose it as the leader, since it compares only the logs. TiKV accepts no
    /// change of the members from a witness, so the recovery cannot finish.
    /// PD: `selectLeader`. TiKV: `pre_propose_raft_command`.
    pub with_witness: Vec<RegionId>,
    /// The Regions that have their majority only if a peer answers that PD shows as down, although
    /// its store lives. A recovery does not help them: PD counts failed stores, and no single
    /// peers. Ascending. PD: `canElectLeader`.
    pub majority_in_doubt: Vec<RegionId>,
    /// The Regions without a majority whose living TiKV replicas are all down or pending: they may
    /// lack more than the last writes, or have no data yet. Ascending.
    pub data_in_doubt: Vec<RegionId>,
    /// The Regions that have their majority, but no leader in the files. Ascending.
    pub without_leader: Vec<RegionId>,
    /// The Regions with a voter that is down although its store is alive. Ascending.
    pub with_down_voter: Vec<RegionId>,
    /// The Regions with a pending voter that is not down, on a living store. Ascending.
    pub with_pending_voter: Vec<RegionId>,
    /// Which stores to bring back instead.
    pub bring_back: BringBack,
    /// Every table that has a Region, by its id.
    pub tables: Vec<TableLoss>,
    /// What is lost outside tables.
    pub outside_tables: OutsideLoss,
}

/// How many Regions stand how. Together they are all Regions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RegionCounts {
    pub untouched: usize,
    pub degraded: usize,
    pub majority_lost: usize,
    pub all_voters_lost: usize,
}

/// What the plan comes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Majorities {
    NoMajorityLost,
    MajorityLost,
    /// Stores, Regions or leaders are missing, or dead stores were not named, so nobody can say
    /// that no Region has.
    NotEnoughData,
}

/// Prints the names of all tables.
pub const TABLE_NAMES: &str = "SELECT TABLE_SCHEMA, TABLE_NAME, TIDB_TABLE_ID \
    FROM information_schema.tables WHERE TABLE_TYPE = 'BASE TABLE'";

/// Prints the names of all partitions, whose IDs are in the keys of partitioned tables.
pub const PARTITION_NAMES: &str = "SELECT TABLE_SCHEMA, TABLE_NAME, PARTITION_NAME, \
    TIDB_PARTITION_ID FROM information_schema.partitions";

impl Plan {
    /// The one command whose output would help most, if any would.
    pub fn next_command(&self, snapshot: &Snapshot) -> Option<String> {
        let asked = snapshot.problems.iter().find_map(Problem::command);
        let asked = asked.or_else(|| self.lacks_names(snapshot).then_some(TABLE_NAMES));
        asked.map(str::to_owned).or_else(|| self.log_command(snapshot))
    }

    /// The command that collects the stores' logs. A plan in which no Region is lost needs none.
    pub fn log_command(&self, snapshot: &Snapshot) -> Option<String> {
        if self.regions.lost() == 0 {
            return None;
        }
        crate::cure::shell::log_command(snapshot)
    }

    /// Whether the names of tables would help: of those that lose something, if any Region does.
    pub fn lacks_names(&self, snapshot: &Snapshot) -> bool {
        let is_meant = |table: &TableLoss| 0 < table.hit || self.regions.lost() == 0;
        snapshot.table_names.is_empty() && self.tables.iter().any(is_meant)
    }

    /// The plan for a cluster in which exactly the stores `failed` have failed. Without them they
    /// are those that PD does not hear from.
    pub fn of(snapshot: &Snapshot, failed: Option<&BTreeSet<StoreId>>) -> Plan {
        let facts = crate::facts::of(snapshot);
        let (is_explicit, unheard) = (failed.is_some(), snapshot.unheard());
        let failed = failed.unwrap_or(&unheard).clone();
        let recovery = Recovery::of(&facts, &failed);
        let mut regions = RegionCounts::default();
        let (mut majority_lost, mut all_voters_lost) = (Vec::new(), Vec::new());
        let (mut emptied, gone) = (Vec::new(), recovery.gone.clone());
        let (mut only_witnesses, mut with_witness) = (Vec::new(), Vec::new());
        let (mut majority_in_doubt, mut data_in_doubt) = (Vec::new(), Vec::new());
        let mut patterns = Patterns::new();
        let (mut with_down_voter, mut with_pending_voter) = (Vec::new(), Vec::new());
        let is_running = |store| recovery.is_alive(store) && !unheard.contains(&store);
        for (region, action) in snapshot.regions.iter().zip(&recovery.actions) {
            let (standing, shortages) = quorum::standing(region, |store| !recovery.is_alive(store));
            match standing {
                Standing::Untouched => regions.untouched += 1,
                Standing::Degraded => regions.degraded += 1,
                Standing::MajorityLost => majority_lost.push(region.id),
                Standing::AllVotersLost => all_voters_lost.push(region.id),
            }
            let living = || region.peers.iter().filter(|peer| recovery.can_lead(&facts, **peer));
            let is_witness = |peer: &Peer| snapshot.witnesses.contains(&peer.id);
            let is_down = |peer: &Peer| snapshot.down_peers.contains(&peer.id);
            let is_late = |peer: &Peer| is_down(peer) || snapshot.pending_peers.contains(&peer.id);
            let votes = |peer: &&Peer| peer.role != PeerRole::Learner && is_running(peer.store);
            let late = || region.peers.iter().filter(|peer| is_late(peer)).filter(votes);
            with_down_voter.extend(late().any(is_down).then_some(region.id));
            with_pending_voter.extend((!late().all(is_down)).then_some(region.id));
            match action {
                RecoveryAction::None if living().any(is_down) => {
                    // A dead store that is assumed to return brings its peers back.
                    let is_down = |peer: &Peer| is_down(peer) && is_running(peer.store);
                    let is_silent = |store| {
                        !recovery.is_alive(store)
                            || region.peer_on(store).as_ref().is_some_and(is_down)
                    };
                    let (_, shortages) = quorum::standing(region, is_silent);
                    majority_in_doubt.extend((!shortages.is_empty()).then_some(region.id));
                }
                RecoveryAction::None => {}
                RecoveryAction::ForceLeader => {
                    with_witness.extend(living().any(is_witness).then_some(region.id));
                    data_in_doubt.extend(living().all(is_late).then_some(region.id));
                }
                RecoveryAction::CreateEmpty => emptied.push(region.id),
                RecoveryAction::Fail => only_witnesses.push(region.id),
            }
            if !shortages.is_empty() {
                *patterns.entry(shortages).or_default() += 1;
            }
        }
        let without_leader = snapshot.with_ranges().iter().filter(|region| {
            !snapshot.leaders.contains_key(&region.id)
                && quorum::has_majority(region, |peer| is_running(peer.store))
        });
        let mut without_leader: Vec<RegionId> = without_leader.map(|region| region.id).collect();
        for list in [
            &mut without_leader,
            &mut with_down_voter,
            &mut with_pending_voter,
            &mut majority_lost,
            &mut all_voters_lost,
            &mut emptied,
            &mut only_witnesses,
            &mut with_witness,
            &mut majority_in_doubt,
            &mut data_in_doubt,
        ] {
            list.order();
        }
        regions.majority_lost = majority_lost.len();
        regions.all_voters_lost = all_voters_lost.len();
        let (tables, outside_tables) = tables::losses(snapshot, &recovery.actions);
        let loses_metadata = recovery.obstacles.contains(&Obstacle::MetadataLost);
        let is_listed = |id: &StoreId| {
            facts.stores.get(id).map_or(facts.stores.is_empty(), |store| !store.is_removed())
        };
        let mut returnable: Vec<StoreId> = failed.iter().copied().filter(is_listed).collect();
        let mut bring_back = BringBack::of(&patterns, &returnable);
        let mut may_return = Vec::new();
        if matches!(bring_back.without_set, Some(WithoutSet::Beyond { .. })) {
            let unlisted = gone.iter().copied().filter(|id| !snapshot.stores.contains_key(id));
            let is_removed =
                |id: &StoreId| facts.recovery.iter().any(|shown| shown.has_removed(*id));
            may_return = unlisted.filter(|id| !is_removed(id)).collect();
        }
        if !may_return.is_empty() {
            returnable.extend(&may_return);
            returnable.order();
            bring_back = BringBack::of(&patterns, &returnable);
        }
        Plan {
            is_explicit,
            may_return,
            assumed_to_return: unheard.difference(&failed).copied().collect(),
            gone,
            regions,
            majority_lost,
            all_voters_lost,
            emptied,
            loses_metadata,
            only_witnesses,
            with_witness,
            majority_in_doubt,
            data_in_doubt,
            without_leader,
            with_down_voter,
            with_pending_voter,
            bring_back,
            tables,
            outside_tables,
            failed: failed.into_iter().collect(),
            left: [Engine::TiKv, Engine::TiFlash]
                .map(|it| recovery.left(&facts, it).count() as u64),
            recovery,
        }
    }
}

impl Plan {
    /// How many stores of an engine are in service after the recovery.
    pub fn left(&self, engine: Engine) -> u64 {
        self.left[usize::from(engine == Engine::TiFlash)]
    }

    /// The stores that the recovery gives up, ascending.
    pub fn given_up(&self) -> Vec<StoreId> {
        let all: BTreeSet<StoreId> = self.failed.iter().chain(&self.gone).copied().collect();
        all.into_iter().collect()
    }

    pub fn verdict(&self, snapshot: &Snapshot) -> Majorities {
        if snapshot.stores.is_empty() || snapshot.regions.is_empty() {
            Majorities::NotEnoughData
        } else if 0 < self.regions.lost() {
            Majorities::MajorityLost
        } else if self.assumed_to_return.is_empty() && self.knows_all(snapshot) {
            Majorities::NoMajorityLost
        } else {
            Majorities::NotEnoughData
        }
    }

    /// Whether every Region has its majority once the stores in [`Plan::assumed_to_return`] are
    /// back. Until then the verdict is [`Majorities::NotEnoughData`].
    pub fn has_majorities_after_return(&self, snapshot: &Snapshot) -> bool {
        !self.assumed_to_return.is_empty() && self.regions.lost() == 0 && self.knows_all(snapshot)
    }

    /// The cost of further failures; empty unless every Region is known to have its majority.
    pub fn tolerance(&self, snapshot: &Snapshot) -> Vec<Level> {
        match self.regions.lost() == 0 && self.knows_all(snapshot) {
            true => tolerance::levels(snapshot, &self.recovery),
            false => Vec::new(),
        }
    }

    /// The IDs of the tables or partitions that are hit and have no name, so no SQL is given.
    pub(crate) fn unnamed(&self, snapshot: &Snapshot) -> Vec<TableId> {
        let hit = self.tables.iter().filter(|table| 0 < table.hit).map(|table| table.id);
        hit.filter(|id| !snapshot.table_names.contains_key(id)).collect()
    }

    fn knows_all(&self, snapshot: &Snapshot) -> bool {
        snapshot.is_complete() && !Warning::all(snapshot, self).iter().any(Warning::hides_harm)
    }
}

impl RegionCounts {
    /// How many Regions cannot elect a leader.
    pub fn lost(self) -> usize {
        self.majority_lost + self.all_voters_lost
    }
}
