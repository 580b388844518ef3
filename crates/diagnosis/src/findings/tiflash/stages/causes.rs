//! Finds out why a stage does not go on. Each function tries the causes in the order in which they
//! have to be cured, and returns `None` if the facts show none.

use sim::event::OperatorName;
use sim::fault::Node;
use sim::health::placement::{Hindrance, Shortfall};
use sim::health::{Code, ProcessState, RegionFacts, SpaceState, StoreFacts};
use sim::region::Peer;
use sim::release::{DownTiflash, MissingLearner};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{Release, ReleaseBehaviors, StoreId};

use super::judge::{AwaitingTable, StageJudge};
use super::{StageCause, StoreAbsence};
use crate::facts::placement::PlacementBlockers;
use crate::facts::repairs_off::RepairsOff;
use crate::findings::tiflash::overrides::{TiflashOverrides, tiflash_count_at};

impl<'a> StageJudge<'a> {
    /// Why PD's rules ask for fewer learners than the table does, in some part of its rows.
    pub(super) fn rule_cause(self, table: &AwaitingTable) -> Option<StageCause> {
        if self.are_rules_off {
            return Some(StageCause::RulesOff);
        }
        let rules = &self.facts.rules;
        let wanted = table.count?;
        for owner in self.row_owners(table) {
            let keys = rules.boundaries_in(&owner.rows_start, &owner.end);
            let fewest = keys.into_iter().map(|key| tiflash_count_at(rules, key)).min()?;
            if fewest >= wanted {
                continue;
            }
            return Some(if !TiflashOverrides::find(rules, &[owner.id]).tables.is_empty() {
                StageCause::RuleOverridden
            } else if fewest == 0 {
                StageCause::NoRule
            } else {
                StageCause::RuleAsksForFewer
            });
        }
        None
    }

    /// Why PD does not give the `lacking` Regions their `wanted` number of learners.
    pub(super) fn learners_cause(
        self,
        lacking: &[&'a RegionFacts<'a>],
        wanted: u64,
    ) -> Option<StageCause> {
        if self.facts.is_pd_serving == Some(false) {
            return Some(StageCause::PdSilent);
        }
        if self.facts.is_recovering() {
            return Some(StageCause::RecoveryRuns);
        }
        // An operator that exists already runs under any setting.
        if let Some(setting) = RepairsOff::from_facts(self.facts)
            && lacking.iter().any(|region| !region.has_operator)
        {
            return Some(StageCause::Setting(setting));
        }
        if let Some(cause) = self.store_shortage(lacking, wanted) {
            return Some(cause);
        }
        if self.is_any_without_majority(lacking.iter().copied()) {
            return Some(StageCause::NoMajority);
        }
        let is_behind_move = lacking.iter().any(|region| self.is_behind_offline_peer(region));
        is_behind_move.then_some(StageCause::EarlierMove)
    }

    /// Why the listed learners in `behind` do not follow their leaders.
    pub(super) fn data_cause(self, behind: &[(&'a RegionFacts<'a>, Peer)]) -> Option<StageCause> {
        let stores_where = |holds: &dyn Fn(&RegionFacts<'_>, Peer) -> bool| {
            let mut stores = SortedSet::new();
            for (region, learner) in behind {
                if holds(region, *learner) {
                    stores.insert(learner.store);
                }
            }
            stores.into_iter().collect::<Vec<StoreId>>()
        };

        let dead_regions = self.regions_of(Code::DeadLearner);
        let dead = stores_where(&|region, learner| {
            dead_regions.contains(&region.region.id)
                && self.is_named_by(Code::DeadLearner, learner.store)
        });
        if !dead.is_empty() {
            return Some(StageCause::DeadLearners(dead));
        }

        let silent = stores_where(&|_, learner| !answers(&self.facts.stores[&learner.store]));
        if !silent.is_empty() {
            return self.absent_stores(silent);
        }

        let not_applying = stores_where(&|_, learner| {
            self.facts.stores[&learner.store].process == Some(ProcessState::NotApplying)
        });
        if !not_applying.is_empty() {
            return Some(StageCause::StoresAbsent(StoreAbsence::NotApplying, not_applying));
        }

        let dropped = stores_where(&|region, learner| self.is_data_dropped(region, learner));
        if !dropped.is_empty() {
            return Some(StageCause::MessagesDropped(dropped));
        }

        // Files show a cut link only by the failed connections in a log.
        let cut_off = stores_where(&|region, learner| {
            let is_from_files = self.facts.stores[&learner.store].process.is_none();
            self.is_cut_off(region, learner)
                || (is_from_files && self.is_named_by(Code::NetworkFault, learner.store))
        });
        if !cut_off.is_empty() {
            return Some(StageCause::CutOff(cut_off));
        }

        let regions = behind.iter().map(|(region, _)| *region);
        self.is_any_without_majority(regions).then_some(StageCause::NoMajority)
    }

    /// Why TiDB cannot count the replicas. It asks every TiFlash store, also one without a learner
    /// of the table. TiDB: `infosync.getTiFlashPeerWithoutLagCount`.
    pub(super) fn poll_cause(self) -> Option<StageCause> {
        if self.facts.is_pd_serving == Some(false) {
            return Some(StageCause::PdSilent);
        }
        let skips_down_stores = self.behaviors().down_tiflash == DownTiflash::Skipped;
        let is_awaited = |store: &&StoreFacts<'_>| {
            let is_down = matches!(store.status(), Some(StoreStatus::Down | StoreStatus::Offline));
            !(answers(store) || (is_down && skips_down_stores))
        };
        let awaited = self.tiflash_stores().filter(is_awaited);
        self.absent_stores(awaited.map(|store| store.meta.id).collect())
    }

    /// The lack of stores that the list of stores proves, for files without the table's Regions.
    pub(super) fn shortage_by_stores(self, table: &AwaitingTable) -> Option<StageCause> {
        let shortfalls = PlacementBlockers::from_stores(self.facts, &[]).shortfalls;
        let is_of_table = |shortfall: &&Shortfall| {
            let rule = &shortfall.rule;
            rule.engine() == Engine::TiFlash && rule.table.is_some_and(|id| table.ids.contains(&id))
        };
        self.hindrance_cause(&shortfalls.iter().find(is_of_table)?.hindrance)
    }

    /// Why PD finds no store for a learner of the `lacking` Regions.
    fn store_shortage(self, lacking: &[&'a RegionFacts<'a>], wanted: u64) -> Option<StageCause> {
        let stores_where = |holds: fn(&StoreFacts<'_>) -> bool| {
            let stores = self.stores_in_service().filter(|store| holds(store));
            stores.map(|store| store.meta.id).collect::<Vec<StoreId>>()
        };
        let silent = stores_where(|store| store.is_silent());
        let usable = stores_where(|store| {
            !store.is_silent() && store.space.is_none_or(|space| space == SpaceState::Enough)
        });

        // If the silent stores would be enough, their return is the cure.
        let is_out_of_stores = |region: &&'a RegionFacts<'a>| {
            let free = usable.iter().filter(|id| region.region.peer_on(**id).is_none()).count();
            ((self.listed_learners(region).count() + free) as u64) < wanted
        };
        let silent_count = silent.len() as u64;
        if silent_count > 0
            && silent_count + usable.len() as u64 >= wanted
            && lacking.iter().any(is_out_of_stores)
        {
            return self.absent_stores(silent);
        }

        // The model of PD's rule checker takes every stopped store for lost.
        let away_count = stores_where(|store| store.is_running() == Some(false)).len() as u64;
        let blockers = PlacementBlockers::check_regions(self.facts, lacking.iter().copied());
        let shortfall = blockers.shortfalls.iter().find(|shortfall| {
            shortfall.rule.engine() == Engine::TiFlash && shortfall.missing > away_count
        })?;
        self.hindrance_cause(&shortfall.hindrance)
    }

    fn hindrance_cause(self, hindrance: &Hindrance) -> Option<StageCause> {
        match hindrance {
            Hindrance::TooFewStores => {
                Some(StageCause::TooFewStores(self.stores_in_service().count() as u64))
            }
            Hindrance::LowSpace(stores) => Some(StageCause::LowSpace(stores.clone())),
            Hindrance::Constraints | Hindrance::Isolation | Hindrance::Reserved(_) => {
                Some(StageCause::LabelsDoNotFit)
            }
            // The first two concern only rules for voters, and the last one names no reason.
            Hindrance::DownLearner(_) | Hindrance::LeftoverLearner(_) | Hindrance::Checker => None,
        }
    }

    /// Whether the Region's one operator moves a peer off an Offline TiKV store, in a release that
    /// adds a missing learner only afterwards.
    fn is_behind_offline_peer(self, region: &RegionFacts<'_>) -> bool {
        let is_on_offline_tikv = |peer: &Peer| {
            self.facts.stores.get(&peer.store).is_some_and(|store| {
                store.meta.engine == Engine::TiKv && store.status() == Some(StoreStatus::Offline)
            })
        };
        region.has_operator
            && region.operator != Some(OperatorName::AddRulePeer)
            && region.region.peers.iter().any(is_on_offline_tikv)
            && self.behaviors().missing_learner == MissingLearner::AfterOfflinePeer
    }

    /// The cause that names those of the `stores` which are absent in the same way as the first.
    fn absent_stores(self, mut stores: Vec<StoreId>) -> Option<StageCause> {
        let absence = self.absence(*stores.first()?);
        stores.retain(|id| self.absence(*id) == absence);
        Some(StageCause::StoresAbsent(absence, stores))
    }

    fn absence(self, id: StoreId) -> StoreAbsence {
        let store = Node::Store(id);
        let link_to_pd = (store.min(Node::Pd), store.max(Node::Pd));
        match self.facts.stores[&id].process {
            Some(ProcessState::Stopped) => StoreAbsence::Stopped,
            Some(ProcessState::Paused) => StoreAbsence::Frozen,
            _ if self.facts.cut_links.contains(&link_to_pd) => StoreAbsence::CutFromPd,
            Some(
                ProcessState::Running | ProcessState::NotApplying | ProcessState::WaitingForPd,
            )
            | None => StoreAbsence::Silent,
        }
    }

    /// The TiFlash stores that can hold replicas, unless PD has removed them.
    fn tiflash_stores(self) -> impl Iterator<Item = &'a StoreFacts<'a>> {
        self.facts.stores.values().filter(|store| {
            store.meta.engine == Engine::TiFlash && !store.is_compute && !store.is_removed()
        })
    }

    /// The TiFlash stores that stay in the cluster, alive or not.
    fn stores_in_service(self) -> impl Iterator<Item = &'a StoreFacts<'a>> {
        self.tiflash_stores().filter(|store| store.status() != Some(StoreStatus::Offline))
    }

    fn is_any_without_majority(
        self,
        mut regions: impl Iterator<Item = &'a RegionFacts<'a>>,
    ) -> bool {
        let lost = self.regions_of(Code::NoMajority);
        regions.any(|region| lost.contains(&region.region.id))
    }

    fn regions_of(self, code: Code) -> SortedSet<sim::RegionId> {
        let finding = self.diagnosis.finding(code);
        finding.into_iter().flat_map(|finding| finding.regions.iter().copied()).collect()
    }

    fn is_named_by(self, code: Code, store: StoreId) -> bool {
        self.diagnosis.finding(code).is_some_and(|finding| finding.stores.contains(&store))
    }

    fn behaviors(self) -> ReleaseBehaviors {
        self.facts.behaviors.unwrap_or(Release::latest().behaviors())
    }
}

/// Whether a store may answer a leader or TiDB. One that has only lost its link to PD does.
fn answers(store: &StoreFacts<'_>) -> bool {
    store.is_running() != Some(false) && store.process != Some(ProcessState::Paused)
}
