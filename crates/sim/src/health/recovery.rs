//! Unsafe recovery of a cluster: what it would do to each Region, what forbids it, and its
//! commands in their order. It cannot be undone, so every doubt is an obstacle.

use std::collections::BTreeSet;

use super::facts::{Facts, Leader, Process, Record, RecoveryFacts, RegionFacts, StoreFacts};
use super::quorum::has_majority;
use crate::base::ids::{RegionId, StoreId};
use crate::base::region::{Peer, Region};
use crate::base::release::{DetectedStores, FailedStoresFrom, OnlineRecovery};
use crate::base::store::{Engine, StoreStatus};
use crate::proto::event::RecoveryStage;

/// The recovery that gives up certain stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recovery {
    /// The stores that count as failed, ascending.
    pub failed: Vec<StoreId>,
    /// Dead Tombstones and stores without a record on which Regions have members, ascending.
    pub gone: Vec<StoreId>,
    /// What it does to each Region, in the order of [`Facts::regions`].
    pub actions: Vec<RecoveryAction>,
    /// The reasons not to begin it. Some are doubts that matter even if no majority is lost.
    pub obstacles: Vec<Obstacle>,
    /// The stores that its command names, ascending: the failed ones and the Tombstones among the
    /// gone. PD refuses a command that names a store without a record.
    pub named: Vec<StoreId>,
    /// Its commands; none if no Region needs it, if one is running, or if there is an obstacle.
    pub steps: Vec<RecoveryStep>,
}

/// What a recovery does with a Region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecoveryAction {
    /// Nothing: it can elect a leader itself.
    None,
    /// One of its living replicas becomes the leader by force. PD: `generateForceLeaderPlan`.
    ForceLeader,
    /// No living TiKV store has a replica, and TiFlash cannot lead: an empty Region takes its
    /// place. PD: `generateCreateEmptyRegionPlan`.
    CreateEmpty,
    /// Nothing that helps: only witnesses are alive, and they have no data.
    Fail,
}

/// A reason not to begin a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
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
    /// The release has no `unsafe remove-failed-stores`, or only an experiment of that name.
    NoRecovery,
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

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecoveryStep {
    /// Keeps an Offline store. PD might mark it as Tombstone afterwards, with all that it holds.
    CancelDelete(StoreId),
    /// Gives up these stores, all at once.
    RemoveFailedStores(Vec<StoreId>),
    /// Gives up the stores that PD has no record of, once the step before has finished.
    AutoDetect,
}

impl RecoveryAction {
    /// Whether no data of the Region is left.
    pub fn loses_all(self) -> bool {
        match self {
            RecoveryAction::CreateEmpty | RecoveryAction::Fail => true,
            RecoveryAction::ForceLeader | RecoveryAction::None => false,
        }
    }
}

impl Obstacle {
    /// Whether it is not known which stores are alive, so that any forecast would be a guess.
    pub fn is_doubt(&self) -> bool {
        use Obstacle::{OfflineInDoubt, StoresInDoubt, UnlistedLeaders};
        matches!(self, StoresInDoubt | OfflineInDoubt { .. } | UnlistedLeaders(_))
    }
}

impl RecoveryFacts {
    /// Whether this recovery has given up a store that PD does not list. With `--auto-detect`, it
    /// gives up all of them.
    pub fn has_removed(&self, store: StoreId) -> bool {
        self.stage != RecoveryStage::Idle && (self.named.is_empty() || self.named.contains(&store))
    }
}

impl Facts<'_> {
    /// The stores in service that count as failed, unless the operator says otherwise.
    pub fn failed_stores(&self) -> BTreeSet<StoreId> {
        let has_failed = |store: &&StoreFacts<'_>| match store.process {
            Some(process) => process == Process::Stopped,
            None => store.runs() == Some(false),
        };
        let in_service = self.stores.values().filter(|store| !store.is_removed());
        in_service.filter(has_failed).map(|store| store.meta.id).collect()
    }

    /// Whether a store is out of the cluster, and does not run.
    fn is_gone(&self, id: StoreId) -> bool {
        match self.stores.get(&id) {
            Some(store) => {
                store.is_removed() && store.process.is_none_or(|it| it == Process::Stopped)
            }
            None => !self.stores.is_empty(),
        }
    }
}

impl Recovery {
    /// The recovery in which exactly the stores `failed` have failed.
    pub fn of(cluster: &Facts<'_>, failed: &BTreeSet<StoreId>) -> Recovery {
        let members = cluster.regions.iter().flat_map(|facts| &facts.region.peers);
        let mut gone = BTreeSet::new();
        gone.extend(members.map(|peer| peer.store).filter(|store| cluster.is_gone(*store)));
        let mut recovery = Recovery {
            failed: failed.iter().copied().collect(),
            gone: gone.into_iter().collect(),
            actions: Vec::new(),
            obstacles: Vec::new(),
            named: Vec::new(),
            steps: Vec::new(),
        };
        let regions = cluster.regions.iter();
        recovery.actions = regions.map(|facts| recovery.action(cluster, facts.region)).collect();
        recovery.obstacles = recovery.find_obstacles(cluster);
        // `pd-ctl store` leaves out Tombstones, but a recovery that was begun has named them.
        let has_record = |store: &StoreId| {
            let is_listed =
                cluster.stores.get(store).is_some_and(|it| it.record != Record::Missing);
            is_listed || cluster.recovery.iter().any(|shown| shown.named.contains(store))
        };
        let given_up: BTreeSet<StoreId> = failed.iter().chain(&recovery.gone).copied().collect();
        recovery.named = given_up.into_iter().filter(has_record).collect();
        if recovery.is_needed() && recovery.obstacles.is_empty() && !cluster.is_recovering() {
            recovery.steps = recovery.find_steps(cluster);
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

    /// Whether a peer could become the leader by force.
    pub fn can_lead(&self, cluster: &Facts<'_>, peer: Peer) -> bool {
        self.is_alive(peer.store) && cluster.engine(peer.store) != Some(Engine::TiFlash)
    }

    /// The stores of an engine that are in service afterwards.
    pub fn left<'s, 'a>(
        &'s self,
        cluster: &'s Facts<'a>,
        engine: Engine,
    ) -> impl Iterator<Item = &'s StoreFacts<'a>> {
        let stores = cluster.stores.values().filter(|it| !it.is_removed() && !it.is_compute);
        stores.filter(move |store| store.meta.engine == engine && self.is_alive(store.meta.id))
    }

    fn action(&self, cluster: &Facts<'_>, region: &Region) -> RecoveryAction {
        if has_majority(region, |peer| self.is_alive(peer.store)) {
            return RecoveryAction::None;
        }
        let living = || region.peers.iter().filter(|peer| self.can_lead(cluster, **peer));
        if living().next().is_none() {
            RecoveryAction::CreateEmpty
        } else if living().all(|peer| cluster.peer(peer.id).is_witness) {
            RecoveryAction::Fail
        } else {
            RecoveryAction::ForceLeader
        }
    }

    fn find_obstacles(&self, cluster: &Facts<'_>) -> Vec<Obstacle> {
        let (mut still_up, mut offline_named, mut in_doubt) = (Vec::new(), Vec::new(), Vec::new());
        for (id, store) in &cluster.stores {
            match (store.status(), self.is_alive(*id), store.is_heard) {
                (Some(StoreStatus::Up), false, _) => still_up.push(*id),
                (Some(StoreStatus::Offline), false, Some(true)) => offline_named.push(*id),
                (Some(StoreStatus::Offline), false, None) if !store.is_destroyed => {
                    offline_named.push(*id);
                }
                (Some(StoreStatus::Offline), true, Some(true)) if !store.is_destroyed => {}
                (Some(StoreStatus::Offline), true, _) => in_doubt.push(*id),
                _ => {}
            }
        }
        let in_doubt = some(in_doubt).map(|stores| {
            let lives = |peer: Peer| self.is_alive(peer.store) && !stores.contains(&peer.store);
            let lost = cluster.regions.iter().filter(|facts| !has_majority(facts.region, lives));
            Obstacle::OfflineInDoubt { lost: lost.count(), stores }
        });
        let fates = || cluster.regions.iter().zip(&self.actions);
        let mut without_data = fates().filter(|(it, action)| it.has_range && action.loses_all());
        let loses_metadata = without_data.any(|(RegionFacts { region, .. }, _)| {
            let mut ranges = cluster.definitions.iter();
            ranges.any(|(start, end)| {
                region.start < *end && (region.end.is_empty() || *start < region.end)
            })
        });
        let witnessed = fates().filter(|(_, action)| **action == RecoveryAction::Fail);
        let witnessed: BTreeSet<RegionId> = witnessed.map(|(facts, _)| facts.region.id).collect();
        let is_needed = self.is_needed();
        let has_tikv = cluster.stores.is_empty() || self.left(cluster, Engine::TiKv).count() > 0;
        let is_offered =
            cluster.knobs.is_none_or(|it| it.online_recovery == OnlineRecovery::Staged);
        let all = [
            (is_needed && !cluster.knows_stores).then_some(Obstacle::StoresInDoubt),
            in_doubt,
            (is_needed && !has_tikv).then_some(Obstacle::NoTikvStore),
            loses_metadata.then_some(Obstacle::MetadataLost),
            (is_needed && !is_offered).then_some(Obstacle::NoRecovery),
            some(witnessed.into_iter().collect()).map(Obstacle::OnlyWitnesses),
            some(still_up).map(Obstacle::StillUp),
            some(offline_named).map(Obstacle::OfflineNamed),
            some(self.unlisted_leaders(cluster)).map(Obstacle::UnlistedLeaders),
        ];
        all.into_iter().flatten().collect()
    }

    /// Unlisted stores that lead a Region, unless the Tombstones or a recovery account for them.
    fn unlisted_leaders(&self, cluster: &Facts<'_>) -> Vec<StoreId> {
        let is_unexplained = |store: &StoreId| {
            !cluster.knows_tombstones
                && !cluster.stores.contains_key(store)
                && !cluster.recovery.iter().any(|shown| shown.has_removed(*store))
                && cluster.regions.iter().any(|facts| facts.leader == Leader::Reported(*store))
        };
        self.gone.iter().copied().filter(is_unexplained).collect()
    }

    fn find_steps(&self, cluster: &Facts<'_>) -> Vec<RecoveryStep> {
        let offline =
            cluster.stores.values().filter(|it| it.status() == Some(StoreStatus::Offline));
        let kept = offline.map(|store| store.meta.id).filter(|store| self.is_alive(*store));
        let mut steps: Vec<RecoveryStep> = kept.map(RecoveryStep::CancelDelete).collect();
        steps.extend(some(self.named.clone()).map(RecoveryStep::RemoveFailedStores));
        // PD can detect failed stores from 6.3 (pd#5403), and tells TiKV of them from 6.5.
        let detects = cluster.knobs.is_none_or(|it| {
            it.failed_stores_from != FailedStoresFrom::Command
                && it.detected_stores == DetectedStores::Sent
        });
        if detects && self.gone.iter().any(|store| !self.named.contains(store)) {
            steps.push(RecoveryStep::AutoDetect);
        }
        steps
    }
}

fn some<T>(items: Vec<T>) -> Option<Vec<T>> {
    (!items.is_empty()).then_some(items)
}
