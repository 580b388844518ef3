//! Assesses an unsafe recovery before it is run: its effect on each Region, the reasons not to run
//! it (*obstacles*), and its commands. A recovery cannot be undone, so every doubt is an obstacle.
//!
//! The *failed* stores are those that the operator wants to give up. The *gone* stores are already
//! out of the cluster (Tombstones, or unknown to PD), but Regions still have members on them.

use std::collections::BTreeSet;

use super::facts::{Facts, LeaderState, ProcessState, RecoveryFacts, StoreFacts, StoreRecordState};
use super::quorum::has_majority;
use crate::base::ids::{RegionId, StoreId};
use crate::base::region::{Peer, Region};
use crate::base::release::{DetectedStores, FailedStoresFrom, OnlineRecovery};
use crate::base::store::{Engine, StoreStatus};
use crate::proto::event::RecoveryStage;

/// The assessment of a recovery that gives up certain stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryAssessment {
    /// The stores that count as failed, ascending.
    pub failed: Vec<StoreId>,
    /// Dead Tombstones and stores without a record on which Regions have members, ascending.
    pub gone: Vec<StoreId>,
    /// The effect on each Region, in the order of [`Facts::regions`].
    pub actions: Vec<RecoveryAction>,
    /// The reasons not to begin it. Some are doubts that matter even if no majority is lost.
    pub obstacles: Vec<RecoveryObstacle>,
    /// The stores that its command names, ascending: the failed ones and the Tombstones among the
    /// gone. PD refuses a command that names a store without a record.
    pub named_stores: Vec<StoreId>,
    /// Its commands; none if no Region needs it, if one is running, or if there is an obstacle.
    pub steps: Vec<RecoveryStep>,
}

/// The effect of a recovery on one Region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecoveryAction {
    /// Nothing: it can elect a leader itself.
    None,
    /// One of its living replicas becomes the leader by force. PD: `generateForceLeaderPlan`.
    ForceLeader,
    /// No living TiKV store has a replica, and TiFlash cannot lead: an empty Region takes its
    /// place. PD: `generateCreateEmptyRegionPlan`.
    CreateEmpty,
    /// The recovery cannot help: only witnesses are alive, and they have no data.
    Fail,
}

/// A reason not to begin a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecoveryObstacle {
    /// It is not known which stores are alive, or which of them vote.
    StoresInDoubt,
    /// These Offline stores do not count as failed, and nothing shows that they are alive.
    OfflineInDoubt {
        stores: Vec<StoreId>,
        /// How many Regions have no majority if they are dead.
        lost: usize,
    },
    /// No TiKV store is alive: a recovery could not finish, nor be undone.
    NoTikvStore,
    /// The definitions of all tables are lost with the failed stores: the keys that begin with
    /// `m`. TiDB: `pkg/meta/meta.go`, `mMetaPrefix`.
    MetadataLost,
    /// The release has no `unsafe remove-failed-stores`, or only its experimental version.
    NoRecovery,
    /// The Regions without a majority are only PD's copies from before an earlier recovery.
    AlreadyRecovered,
    /// Only witnesses of these Regions are alive.
    OnlyWitnesses(Vec<RegionId>),
    /// PD hears from these stores, so it refuses to give them up.
    StillUp(Vec<StoreId>),
    /// These failed stores are Offline, and nothing shows that they are dead. PD would mark them as
    /// Tombstone at once. PD: `RemoveFailedStores`.
    OfflineNamed(Vec<StoreId>),
    /// These unlisted stores lead Regions. PD learns leaders only from stores that it has a record
    /// of, so they are Tombstones or the list is filtered. `--auto-detect` helps in neither case.
    UnlistedLeaders(Vec<StoreId>),
}

/// One command of a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecoveryStep {
    /// Cancels the deletion of a live Offline store. Otherwise PD might mark it as Tombstone after
    /// the recovery, with all its data.
    CancelDelete(StoreId),
    /// Gives up these stores, all at once.
    RemoveFailedStores(Vec<StoreId>),
    /// Gives up the stores that PD has no record of, once the step before has finished.
    AutoDetect,
}

impl RecoveryAction {
    /// Whether no data of the Region is left.
    pub fn loses_all_data(self) -> bool {
        match self {
            RecoveryAction::CreateEmpty | RecoveryAction::Fail => true,
            RecoveryAction::ForceLeader | RecoveryAction::None => false,
        }
    }
}

impl RecoveryObstacle {
    /// Whether the obstacle is a doubt about which stores are alive, which makes any forecast a
    /// guess.
    pub fn is_doubt(&self) -> bool {
        use RecoveryObstacle::{OfflineInDoubt, StoresInDoubt, UnlistedLeaders};
        matches!(self, StoresInDoubt | OfflineInDoubt { .. } | UnlistedLeaders(_))
    }
}

impl RecoveryFacts {
    /// Whether this recovery ran with `--auto-detect`, which names no stores. It gives up the
    /// Tombstones, and every store that PD does not list.
    pub fn is_auto_detected(&self) -> bool {
        self.stage != RecoveryStage::Idle && self.named_stores.is_empty()
    }
}

impl Facts<'_> {
    /// The stores in service that are stopped: the default choice of stores to give up.
    pub fn failed_stores(&self) -> BTreeSet<StoreId> {
        let has_failed = |store: &&StoreFacts<'_>| match store.process {
            Some(process) => process == ProcessState::Stopped,
            None => store.is_running() == Some(false),
        };
        let in_service = self.stores.values().filter(|store| !store.is_removed());
        in_service.filter(has_failed).map(|store| store.meta.id).collect()
    }

    /// Whether a store is out of the cluster, and does not run. Without a store list, none is.
    fn is_gone(&self, id: StoreId) -> bool {
        match self.stores.get(&id) {
            Some(store) => {
                store.is_removed()
                    && store.process.is_none_or(|process| process == ProcessState::Stopped)
            }
            None => !self.stores.is_empty(),
        }
    }

    /// Whether PD is known to have a record of a store. `pd-ctl store` leaves out Tombstones, so an
    /// unlisted store counts if an earlier recovery named it: that made it a Tombstone.
    fn has_pd_record(&self, id: StoreId) -> bool {
        let is_listed =
            self.stores.get(&id).is_some_and(|store| store.record != StoreRecordState::Missing);
        is_listed || self.recovery.iter().any(|earlier| earlier.named_stores.contains(&id))
    }
}

impl RecoveryAssessment {
    /// Assesses the recovery that gives up exactly the stores in `failed`.
    pub fn new(cluster: &Facts<'_>, failed: &BTreeSet<StoreId>) -> RecoveryAssessment {
        // Of the stores that are out of the cluster, only those with members matter.
        let members = cluster.regions.iter().flat_map(|facts| &facts.region.peers);
        let mut gone = BTreeSet::new();
        gone.extend(members.map(|peer| peer.store).filter(|store| cluster.is_gone(*store)));
        let mut recovery = RecoveryAssessment {
            failed: failed.iter().copied().collect(),
            gone: gone.into_iter().collect(),
            actions: Vec::new(),
            obstacles: Vec::new(),
            named_stores: Vec::new(),
            steps: Vec::new(),
        };

        // Each field is derived from the earlier ones: the obstacles from the actions, and the
        // commands from both. A command can only name stores that PD has a record of.
        let regions = cluster.regions.iter();
        recovery.actions =
            regions.map(|facts| recovery.action_for(cluster, facts.region)).collect();
        recovery.obstacles = recovery.find_obstacles(cluster);

        let given_up: BTreeSet<StoreId> = failed.iter().chain(&recovery.gone).copied().collect();
        recovery.named_stores =
            given_up.into_iter().filter(|store| cluster.has_pd_record(*store)).collect();

        if recovery.is_needed() && recovery.obstacles.is_empty() && !cluster.is_recovering() {
            recovery.steps = recovery.plan_steps(cluster);
        }
        recovery
    }

    /// Whether a Region has lost its majority with the failed and the gone stores.
    pub fn is_needed(&self) -> bool {
        self.actions.iter().any(|action| *action != RecoveryAction::None)
    }

    /// Whether a store is neither failed nor gone.
    pub fn is_alive(&self, store: StoreId) -> bool {
        self.failed.binary_search(&store).is_err() && self.gone.binary_search(&store).is_err()
    }

    /// Whether a peer could become the force leader. TiFlash cannot lead.
    pub fn can_lead(&self, cluster: &Facts<'_>, peer: Peer) -> bool {
        self.is_alive(peer.store) && cluster.engine(peer.store) != Some(Engine::TiFlash)
    }

    /// The stores of an engine that are still in service after the recovery.
    pub fn remaining_stores<'s, 'a>(
        &'s self,
        cluster: &'s Facts<'a>,
        engine: Engine,
    ) -> impl Iterator<Item = &'s StoreFacts<'a>> {
        let stores =
            cluster.stores.values().filter(|store| !store.is_removed() && !store.is_compute);
        stores.filter(move |store| store.meta.engine == engine && self.is_alive(store.meta.id))
    }

    /// Predicts what the recovery does with a Region, from the peers that survive.
    fn action_for(&self, cluster: &Facts<'_>, region: &Region) -> RecoveryAction {
        if has_majority(region, |peer| self.is_alive(peer.store)) {
            return RecoveryAction::None;
        }

        // The majority is lost, so the outcome depends on the peers that could lead.
        let candidates = || region.peers.iter().filter(|peer| self.can_lead(cluster, **peer));
        if candidates().next().is_none() {
            RecoveryAction::CreateEmpty
        } else if candidates().all(|peer| cluster.peer_facts(peer.id).is_witness) {
            // A witness votes, but has no data that it could serve.
            RecoveryAction::Fail
        } else {
            RecoveryAction::ForceLeader
        }
    }

    /// Lists the reasons not to run this recovery. `self.actions` must be filled in.
    fn find_obstacles(&self, cluster: &Facts<'_>) -> Vec<RecoveryObstacle> {
        let is_needed = self.is_needed();
        let suspect = self.suspect_stores(cluster);
        let mut obstacles = Vec::new();

        // Is it certain which stores are alive?
        if is_needed && !cluster.knows_stores {
            obstacles.push(RecoveryObstacle::StoresInDoubt);
        }
        if !suspect.offline_in_doubt.is_empty() {
            let stores = suspect.offline_in_doubt;
            let survives = |peer: Peer| self.is_alive(peer.store) && !stores.contains(&peer.store);
            let lost = cluster.regions.iter().filter(|facts| !has_majority(facts.region, survives));
            obstacles.push(RecoveryObstacle::OfflineInDoubt { lost: lost.count(), stores });
        }

        obstacles.extend(self.obstacles_to_success(cluster));

        // Would the command give up a store that may be alive?
        if !suspect.still_up.is_empty() {
            obstacles.push(RecoveryObstacle::StillUp(suspect.still_up));
        }
        if !suspect.offline_named.is_empty() {
            obstacles.push(RecoveryObstacle::OfflineNamed(suspect.offline_named));
        }
        let unlisted_leaders = self.unlisted_leaders(cluster);
        if !unlisted_leaders.is_empty() {
            obstacles.push(RecoveryObstacle::UnlistedLeaders(unlisted_leaders));
        }
        obstacles
    }

    /// The reasons why this recovery could not produce a working cluster, even if the right stores
    /// are given up. An unknown store list or release gets the benefit of the doubt.
    fn obstacles_to_success(&self, cluster: &Facts<'_>) -> Vec<RecoveryObstacle> {
        let is_needed = self.is_needed();
        let mut obstacles = Vec::new();

        let may_have_tikv =
            cluster.stores.is_empty() || self.remaining_stores(cluster, Engine::TiKv).count() > 0;
        if is_needed && !may_have_tikv {
            obstacles.push(RecoveryObstacle::NoTikvStore);
        }
        if self.loses_metadata(cluster) {
            obstacles.push(RecoveryObstacle::MetadataLost);
        }

        let may_be_supported = cluster
            .behaviors
            .is_none_or(|behaviors| behaviors.online_recovery == OnlineRecovery::Staged);
        if is_needed && !may_be_supported {
            obstacles.push(RecoveryObstacle::NoRecovery);
        }
        if is_needed && self.concerns_only_obsolete_regions(cluster) {
            obstacles.push(RecoveryObstacle::AlreadyRecovered);
        }
        let only_witnesses = self.regions_with_only_witnesses(cluster);
        if !only_witnesses.is_empty() {
            obstacles.push(RecoveryObstacle::OnlyWitnesses(only_witnesses));
        }
        obstacles
    }

    fn concerns_only_obsolete_regions(&self, cluster: &Facts<'_>) -> bool {
        let obsolete = cluster.obsolete_regions();
        cluster.regions.iter().zip(&self.actions).all(|(facts, action)| {
            *action == RecoveryAction::None || obsolete.contains(&facts.region.id)
        })
    }

    /// Finds the stores about which this recovery may be wrong: those that it keeps although they
    /// may be dead, and those that it gives up although they may be alive.
    fn suspect_stores(&self, cluster: &Facts<'_>) -> SuspectStores {
        let mut suspect = SuspectStores::default();
        for (&id, store) in &cluster.stores {
            // An Offline store keeps its state when it dies, so only its heartbeats can tell.
            let is_offline = store.status() == Some(StoreStatus::Offline);
            let is_kept = self.is_alive(id);
            if is_kept {
                let is_surely_alive = store.is_connected == Some(true) && !store.is_destroyed;
                if is_offline && !is_surely_alive {
                    suspect.offline_in_doubt.push(id);
                }
            } else if store.status() == Some(StoreStatus::Up) {
                suspect.still_up.push(id);
            } else {
                // Without data on heartbeats, only a forced deletion shows that the store is dead.
                let may_be_alive = store.is_connected.unwrap_or(!store.is_destroyed);
                if is_offline && may_be_alive {
                    suspect.offline_named.push(id);
                }
            }
        }
        suspect
    }

    /// Whether a Region that holds table definitions would lose all its data.
    fn loses_metadata(&self, cluster: &Facts<'_>) -> bool {
        let holds_metadata = |region: &Region| {
            cluster.metadata_ranges.iter().any(|(start, end)| region.overlaps_range(start, end))
        };
        cluster.regions.iter().zip(&self.actions).any(|(facts, action)| {
            facts.has_range && action.loses_all_data() && holds_metadata(facts.region)
        })
    }

    /// The Regions of which only witnesses survive, by ascending ID.
    fn regions_with_only_witnesses(&self, cluster: &Facts<'_>) -> Vec<RegionId> {
        let actions = cluster.regions.iter().zip(&self.actions);
        let failing = actions.filter(|(_, action)| **action == RecoveryAction::Fail);
        let ids: BTreeSet<RegionId> = failing.map(|(facts, _)| facts.region.id).collect();
        ids.into_iter().collect()
    }

    /// The stores that lead a Region although PD does not list them, so that they may be alive.
    /// A list that includes the Tombstones, or an earlier recovery, would explain their absence.
    fn unlisted_leaders(&self, cluster: &Facts<'_>) -> Vec<StoreId> {
        let is_unexplained = |store: &StoreId| {
            !cluster.knows_tombstones
                && !cluster.stores.contains_key(store)
                && !cluster.given_up_stores.contains(store)
                && !cluster.recovery.iter().any(RecoveryFacts::is_auto_detected)
                && cluster.regions.iter().any(|facts| facts.leader == LeaderState::Reported(*store))
        };
        self.gone.iter().copied().filter(is_unexplained).collect()
    }

    /// The commands of the recovery, in the order in which the operator has to run them.
    fn plan_steps(&self, cluster: &Facts<'_>) -> Vec<RecoveryStep> {
        let mut steps = Vec::new();
        // PD might mark a live Offline store as Tombstone when the recovery finishes.
        for store in cluster.stores.values() {
            if store.status() == Some(StoreStatus::Offline) && self.is_alive(store.meta.id) {
                steps.push(RecoveryStep::CancelDelete(store.meta.id));
            }
        }
        if !self.named_stores.is_empty() {
            steps.push(RecoveryStep::RemoveFailedStores(self.named_stores.clone()));
        }

        // Stores without a record cannot be named, and need `--auto-detect`. PD has it from 6.3
        // (pd#5403), and passes the detected stores to TiKV from 6.5.
        let can_auto_detect = cluster.behaviors.is_none_or(|behaviors| {
            behaviors.failed_stores_from != FailedStoresFrom::Command
                && behaviors.detected_stores == DetectedStores::Sent
        });
        if can_auto_detect && self.gone.iter().any(|store| !self.named_stores.contains(store)) {
            steps.push(RecoveryStep::AutoDetect);
        }
        steps
    }
}

/// The stores behind the obstacles of the same names.
#[derive(Default)]
struct SuspectStores {
    still_up: Vec<StoreId>,
    offline_named: Vec<StoreId>,
    offline_in_doubt: Vec<StoreId>,
}
