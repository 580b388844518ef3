//! The causes and cures for stores that are down or leaving, and for their address lookups.
//! Each `explain_` function handles one kind of *observation* of the health rules. A *shortfall* is
//! a placement rule for which PD finds too few stores.

use std::collections::BTreeSet;

use sim::health::log::{LogMatch, LogMessage};
use sim::health::placement::Hindrance;
use sim::health::{Code, HealthFinding, LeaderState, RegionFacts, StoreFacts, StoreRecordState};
use sim::ids::MINUTE;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};

use super::shortfalls::leftover_table;
use super::silent_stores::{AfterStart, StartPlan};
use super::{down_nodes, lack_of_room, shortfalls};
use crate::cure::commands::{NamedTable, PlannedCommand};
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::drafts::CureKind;
use crate::cure::note::{NoteValue, note};
use crate::cure::waits::StepWait;
use crate::facts::given_up::GivenUpStores;
use crate::facts::missing_input::MissingInput;
use crate::facts::placement::{PlacementBlockers, evicted_targets};
use crate::facts::stop_harm::{has_healthy_majority, is_rolling_restart_safe};
use crate::facts::{bugs, regions_on};
use crate::findings::outlook::Course;
use crate::findings::pd::settings;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis, repair_obstacles};
use crate::recovery::give_up;
use crate::releases::approximated_pd;

/// Explains stores that are down. The first cure starts them. The second, for stores that are lost
/// for good, lets PD replace their replicas. During their scale-in, waiting comes before both.
pub(crate) fn explain_down_stores(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, plan, .. } = context;
    let can_start = |id: &StoreId| facts.stores.get(id).is_some_and(|store| !store.is_destroyed);
    let startable: Vec<StoreId> = observation.stores.iter().copied().filter(can_start).collect();
    let prognosis = if startable.is_empty() { Prognosis::WithOthers } else { Prognosis::Stays };
    let mut explanation = Explanation::new(prognosis);
    let given_up = GivenUpStores::new(snapshot, facts.recovery.as_ref());
    let drained: Vec<_> =
        startable.iter().copied().filter(|id| given_up.seems_drained(*id)).collect();
    if !drained.is_empty() {
        explanation.causes.push(Cause::Drained(drained));
    }
    if !startable.is_empty() {
        if leave_unhindered(context, &observation.stores) {
            explanation = await_scale_in(context, &observation.stores, explanation);
        }
        let start = StartPlan::new(context, &startable);
        explanation = start.add_to(context, explanation, AfterStart::AwaitUp);
    }

    // The second cure removes the stores. It is not advised on incomplete files, or while a Region
    // has no majority, since PD cannot move the replicas of such a Region.
    let lacks_majority = plan.recovery.is_needed() || context.has_finding(Code::NoMajority);
    if lacks_majority || !facts.knows_stores || !facts.knows_regions {
        return explanation;
    }
    explanation.cured_if_lost(
        observation.stores.clone(),
        give_up::drain_steps(snapshot, facts, &observation.stores),
    )
}

/// Advises waiting for the scale-in of the `dead` stores, if the files show that PD can finish it.
/// Without its rules and its limit, only progress between two samples does.
fn await_scale_in(
    context: ExplainContext<'_>,
    dead: &[StoreId],
    explanation: Explanation,
) -> Explanation {
    let advances = context.course(Code::StoreOffline) == Some(Course::Advances);
    if !advances && repair_obstacles::repair_prognosis(context) != Prognosis::ByItself {
        return Explanation { prognosis: Prognosis::Unknown, ..explanation };
    }
    Explanation { prognosis: Prognosis::WithOthers, ..explanation }
        .because([Cause::LeavesAnyway])
        .cured_by_waiting(StepWait::drained(dead))
}

/// Whether all of the `dead` stores are being scaled in, and nothing in the files keeps PD from
/// finishing that without them: it copies their replicas from the leaders.
fn leave_unhindered(context: ExplainContext<'_>, dead: &[StoreId]) -> bool {
    let facts = context.facts;
    let Some(scale_in) = context.diagnosis.finding(Code::StoreOffline) else { return false };
    if !dead.iter().all(|store| scale_in.stores.contains(store))
        || repair_obstacles::has_unfit_store(context)
        || repair_obstacles::has_outage(context)
        || context.course(Code::StoreOffline) == Some(Course::Stuck)
        || lack_of_room::find_shortage(context, scale_in).is_some()
    {
        return false;
    }

    // Queries fail until a Region's only TiFlash replica is rebuilt, and a start ends that sooner.
    let lacks_tiflash = |listed: &RegionFacts<'_>| {
        let mut peers = listed.region.peers.iter();
        peers.clone().any(|peer| facts.engine(peer.store) == Some(Engine::TiFlash))
            && !peers.any(|peer| facts.serves_tiflash(*peer))
    };
    let drafts = explain_offline_stores(context, scale_in).drafts;
    drafts.iter().any(|draft| draft.kind == CureKind::Wait)
        && !regions_on(facts, dead).any(lacks_tiflash)
}

/// Explains Offline stores that PD may mark as Tombstone after a recovery. During the recovery, the
/// cure cancels their scale-in. Before it, the recovery's own steps do that.
pub(crate) fn explain_offline_at_risk(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let stores = if context.facts.is_recovering() { &observation.stores[..] } else { &[] };
    Explanation::new(Prognosis::WithOthers)
        .cured_by(
            stores.iter().map(|store| PlannedCommand::cancel_delete(context.snapshot, *store)),
        )
        .with_bug(&bugs::LIVE_TOMBSTONE)
}

/// Explains a scale-in: names the rule, label, disk or limit that keeps the stores Offline.
pub(crate) fn explain_offline_stores(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let facts = context.facts;
    if !facts.knows_stores || !facts.knows_regions {
        return explain_scale_in_without_regions(context, observation);
    }

    // Causes that other findings cover: settings, and Regions without a leader.
    let regions = || regions_on(facts, &observation.stores);
    let mut causes: Vec<_> = settings::blocking_setting(facts).into_iter().collect();
    let leaderless = context.regions_without_leader(regions());
    if !leaderless.is_empty() {
        causes.push(Cause::UnavailableRegions(leaderless));
    }

    // Ask PD's rule checker whether it finds a place for every replica.
    let is_leaving = |store: &StoreId| observation.stores.contains(store);
    let blockers = PlacementBlockers::check_regions(facts, regions())
        .retain_shortfalls(|shortfall| shortfall.leaving.iter().any(is_leaving));
    if !blockers.shortfalls.is_empty() {
        return explain_blocked_scale_in(context, observation, &blockers, causes);
    }
    if blockers.kept_peers.iter().any(|(_, store)| is_leaving(store)) {
        causes.push(Cause::PeersKept);
    }
    if !causes.is_empty() {
        return Explanation::new(Prognosis::WithOthers).because(causes);
    }
    let evicted = evicted_targets(facts, &observation.stores);
    if evicted.is_chosen {
        let explanation = Explanation::new(Prognosis::WithOthers);
        return Explanation { follows_from: Some(Code::EvictLeader), ..explanation }
            .because([Cause::EvictedTargets(evicted.stores)]);
    }
    if let Some(cause) = outdated_epoch_cause(context, regions()) {
        return Explanation::new(Prognosis::Unknown).because([cause]);
    }
    if has_unexplained_timeouts(context, &observation.stores) {
        return Explanation::new(Prognosis::Unknown).because([Cause::MovesTimeOut]);
    }

    // Nothing is in the way, so the scale-in only takes time.
    let waits = StepWait::drained(&observation.stores);
    Explanation::new(repair_obstacles::repair_prognosis(context))
        .because([Cause::StoreLimit])
        .because(
            approximated_pd(context.snapshot)
                .map(|name| Cause::ReleaseNotModelled(name.to_owned())),
        )
        .cured_by_waiting(waits)
}

/// Explains a scale-in by the stores, the rules and the settings alone. Fewer TiFlash replicas are
/// not advised here, since that deletes data.
fn explain_scale_in_without_regions(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    // A store on which PD counts no Region is about to become a Tombstone, whatever the rules say.
    let may_have_replicas =
        |id: &StoreId| facts.stores.get(id).is_none_or(|store| store.region_count != Some(0));
    let blockers = PlacementBlockers::from_stores(facts, &observation.stores)
        .retain_shortfalls(|shortfall| shortfall.leaving.iter().any(may_have_replicas));
    let setting = settings::blocking_setting(facts);
    if blockers.shortfalls.is_empty() {
        let is_held_up = setting.is_some() && observation.stores.iter().any(may_have_replicas);
        let prognosis = if is_held_up { Prognosis::WithOthers } else { Prognosis::Unknown };
        let leaving: Vec<_> =
            observation.stores.iter().copied().filter(may_have_replicas).collect();
        return Explanation::new(prognosis)
            .because(setting)
            .because(likely_lack_of_space(context, &leaving))
            .cured_by(context.save_missing_lists());
    }

    Explanation::new(Prognosis::Stays)
        .because(blockers.causes(snapshot, facts))
        .because(setting)
        .cured_by(cancel_steps(context, observation, &blockers))
        .cured_by_adding(snapshot, blockers.new_stores(facts))
}

/// The TiKV stores that are low on space, if too few others stay for all replicas of a Region. Only
/// the list of Regions would prove that a replica of the `leaving` stores has to go there.
fn likely_lack_of_space(context: ExplainContext<'_>, leaving: &[StoreId]) -> Option<Cause> {
    let ExplainContext { snapshot, facts, .. } = context;
    if !facts.knows_stores || leaving.iter().all(|id| facts.engine(*id) != Some(Engine::TiKv)) {
        return None;
    }
    // PD exempts a store with few Regions from `low-space-ratio`, but not once it has taken more.
    let (low, roomy): (Vec<&StoreFacts<'_>>, Vec<_>) =
        facts.up_stores(Engine::TiKv).partition(|store| store.is_past_space_ratio);
    let replicas = facts.max_replicas.unwrap_or_else(|| snapshot.max_replicas());
    if low.is_empty() || roomy.len() as u64 >= replicas {
        return None;
    }
    Some(Cause::LikelyLowSpace(low.iter().map(|store| store.meta.id).collect()))
}

/// The steps that cancel the scale-in of the stuck stores. Only one that still runs can stay.
fn cancel_steps(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
    blockers: &PlacementBlockers,
) -> Vec<PlannedCommand> {
    let ExplainContext { snapshot, facts, .. } = context;
    let is_stuck =
        |id: &StoreId| blockers.shortfalls.iter().any(|shortfall| shortfall.leaving.contains(id));
    let can_stay =
        observation.stores.iter().filter(|id| is_stuck(id) && facts.is_running(**id) == Some(true));
    can_stay.map(|id| PlannedCommand::cancel_delete(snapshot, *id)).collect()
}

/// For how long after a store's last heartbeat the operators that needed it may time out. PD gives
/// a step that copies a Region at least ten minutes. PD: `operator/step.go`, `SlowStepWaitTime`.
const LAST_TIMEOUT_MS: u64 = 15 * MINUTE;

/// Whether operators have timed out, other than just after the death of one of the `leaving`
/// stores. The operators of its scale-in do not need a dead store.
fn has_unexplained_timeouts(context: ExplainContext<'_>, leaving: &[StoreId]) -> bool {
    let ExplainContext { snapshot, facts, diagnosis, .. } = context;
    let Some(timeouts) = diagnosis.finding(Code::OperatorTimeout) else { return false };
    let dead = leaving.iter().filter(|id| facts.is_running(**id) == Some(false));
    let deaths: Vec<u64> = dead.filter_map(|id| snapshot.stores.get(id)?.last_heartbeat).collect();
    let follows_death = |ms: u64| {
        deaths.iter().any(|died| (*died..died.saturating_add(LAST_TIMEOUT_MS)).contains(&ms))
    };
    let mut times = timeouts.log_matches.iter().map(|index| snapshot.log_matches[*index].last_ms);
    times.any(|ms| !ms.is_some_and(follows_death))
}

/// The first of the `regions` of which a store keeps having an older epoch than its
/// clients, who get theirs from PD.
fn outdated_epoch_cause<'a>(
    context: ExplainContext<'_>,
    regions: impl Iterator<Item = &'a RegionFacts<'a>>,
) -> Option<Cause> {
    let ids: BTreeSet<RegionId> = regions.map(|region_facts| region_facts.region.id).collect();
    context.snapshot.log_matches.iter().find_map(|log_match| {
        let LogMessage::EpochBehind(region) = log_match.message else { return None };
        let is_current = log_match.keeps_repeating() && log_match.is_fresh(context.facts.now_ms);
        (is_current && ids.contains(&region))
            .then(|| Cause::EpochBehind { region, log: log_match.file.clone() })
    })
}

/// Explains a scale-in for whose replicas PD finds no place. The cures delete a leftover TiFlash
/// rule, or else cancel the scale-in, add stores, or ask for fewer TiFlash replicas.
fn explain_blocked_scale_in(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
    blockers: &PlacementBlockers,
    other_causes: Vec<Cause>,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    if blockers.wait_for_down_learners() {
        let causes = [blockers.causes(snapshot, facts), other_causes].concat();
        return Explanation::new(Prognosis::WithOthers).because(causes);
    }
    let leftover = blockers.shortfalls.iter().filter_map(|short| leftover_table(short, facts));
    let leftover = Vec::from_iter(leftover.collect::<BTreeSet<_>>());
    if !leftover.is_empty() {
        return Explanation::new(Prognosis::Stays)
            .because([Cause::LeftoverRules(leftover.clone())])
            .cured_by(
                leftover
                    .into_iter()
                    .map(|table| PlannedCommand::delete_tiflash_rule(snapshot, table)),
            );
    }

    let rules = blockers.shortfalls.iter().map(|shortfall| &shortfall.rule);
    let tables =
        rules.filter(|rule| rule.engine() == Engine::TiFlash).filter_map(|rule| rule.table);
    let fewer_replicas =
        shortfalls::fewer_tiflash_replicas(context, &NamedTable::from_ids(snapshot, tables));

    // Before pd#9919, PD counts TiFlash stores when it checks that enough TiKV stores are left.
    let lacks_tikv_stores = blockers.shortfalls.iter().any(|shortfall| {
        shortfall.hindrance == Hindrance::TooFewStores && shortfall.rule.is_default()
    });
    let is_miscounted = lacks_tikv_stores && facts.up_stores(Engine::TiFlash).next().is_some();
    Explanation::new(Prognosis::Stays)
        .because(blockers.causes(snapshot, facts))
        .because(other_causes)
        .cured_by(cancel_steps(context, observation, blockers))
        .cured_by_adding(snapshot, blockers.new_stores(facts))
        .cured_by(fewer_replicas)
        .cured_by(blockers.unreserve_step())
        .best_cured_by(blockers.remove_learner_steps(snapshot))
        .with_bug(if is_miscounted { bugs::DELETE_CHECK.if_affects(snapshot) } else { None })
}

/// Advises restarting the TiKV stores: only that clears the blacklist of stores that they take for
/// Tombstones. TiKV: `raft_client.rs`, `tombstone_stores`.
pub(crate) fn explain_blacklisted_store(context: ExplainContext<'_>) -> Explanation {
    // Without healthy majorities, a rolling restart would wait for leaders that cannot move.
    let steps = if is_rolling_restart_safe(context.facts) {
        context.reload_steps(&[Engine::TiKv])
    } else {
        context
            .task_on_running_stores(Engine::TiKv, DeployTask::Restart)
            .into_iter()
            .collect::<Vec<_>>()
    };
    Explanation::new(Prognosis::Stays).cured_by(steps).with_bug(&bugs::BLACKLIST)
}

/// Explains stores that look up the address of a removed store without end. Only a restart ends
/// that loop, and only once no Region has a peer on the removed store.
pub(crate) fn explain_address_lookups(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let facts = context.facts;
    if facts.has_no_regions {
        return Explanation::new(Prognosis::WithOthers);
    }
    if !facts.knows_stores || !facts.knows_regions {
        let explanation =
            Explanation::new(Prognosis::Unknown).cured_by(context.save_missing_lists());
        return explanation.with_bug(&bugs::DEAD_LEARNERS);
    }
    let Some(bug) = lookup_loop_bug(context, observation) else {
        return Explanation::new(Prognosis::Unknown).cured_by([down_nodes::look_step(context)]);
    };

    // While Regions have peers on the removed stores, the lookups would resume after a restart.
    let regions: Vec<RegionId> =
        regions_on(facts, &observation.stores).map(|region_facts| region_facts.region.id).collect();
    let mut explanation = Explanation::new(Prognosis::Stays).with_bug(bug);
    if !regions.is_empty() {
        explanation.causes.push(Cause::PeersOnRemovedStores(regions));
        // If dead learners were found, their cure runs first and lets PD remove these peers, so the
        // restart can still be advised.
        if !context.has_finding(Code::DeadLearner) {
            return explanation;
        }
    }

    let mut steps = Vec::new();
    if let Some(lookups) = find_log_of_stale_replica(context) {
        explanation.causes.push(Cause::LookupsSurvivedRestart { log: lookups.file.clone() });
        let stores = NoteValue::short_list(&observation.stores);
        steps.push(PlannedCommand::by_hand(note!("step-find-stale-replica", stores)));
    } else if are_lookups_harmless(context, observation) {
        explanation.causes.push(Cause::HarmlessLookups);
    }
    if !is_rolling_restart_safe(facts) || context.has_finding(Code::StoreSlow) {
        return explanation.because([Cause::RestartUnsafe]);
    }
    // Restart both engines: a log does not name its store, and TiFlash's proxy has the same
    // resolver.
    steps.extend(context.reload_steps(&[Engine::TiKv, Engine::TiFlash]));
    explanation.cured_by(steps)
}

/// The log lines that show a store with a stale replica: it looks up a removed store even after a
/// restart, although no Region in PD has a peer there. A new process can only have that store's ID
/// from one of its replicas, as in tikv#18121.
pub(crate) fn find_log_of_stale_replica(context: ExplainContext<'_>) -> Option<&LogMatch> {
    let observation = context.diagnosis.finding(Code::AddressLookup)?;
    // If PD still lists a peer on the store, that explains the lookups.
    if !are_lookups_harmless(context, observation) {
        return None;
    }
    let mut matches =
        observation.log_matches.iter().map(|index| &context.snapshot.log_matches[*index]);
    matches.find(|lookups| lookups.has_survived_restart)
}

/// Whether the failing lookups are only for removed stores, on which no Region has a peer.
pub(crate) fn are_lookups_harmless(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> bool {
    let facts = context.facts;
    let is_removed = |id: &StoreId| facts.stores.get(id).is_none_or(|store| store.is_removed());
    facts.knows_stores
        && facts.knows_regions
        && observation.stores.iter().all(is_removed)
        && regions_on(facts, &observation.stores).next().is_none()
}

/// The bug that makes stores repeat a lookup. It depends on whether PD has erased the record of the
/// store that is looked up, or has it as Tombstone. `None` if neither is known.
///
/// For a real cluster the logged errors tell, and for a simulation the failed lookups themselves.
fn lookup_loop_bug(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Option<&'static bugs::KnownBug> {
    let ExplainContext { snapshot, facts, .. } = context;
    let messages =
        || observation.log_matches.iter().map(|index| snapshot.log_matches[*index].message);
    let is_looked_up = |record| {
        facts
            .failed_lookups
            .iter()
            .any(|lookup| !lookup.is_blacklisted && facts.store_record(lookup.target) == record)
    };

    let is_erased = is_looked_up(StoreRecordState::Missing)
        || messages().any(|message| matches!(message, LogMessage::StoreNotFound(_)));
    if is_erased {
        return Some(&bugs::LOOKUP_LOOP);
    }
    // `ResolveFailed` does not say why the lookup failed. Any other message means a Tombstone.
    let is_tombstone = is_looked_up(StoreRecordState::Status(StoreStatus::Tombstone))
        || messages().any(|message| !matches!(message, LogMessage::ResolveFailed(_)));
    is_tombstone.then_some(&bugs::TOMBSTONE_LOOP)
}

impl<'a> ExplainContext<'a> {
    /// The running stores of an engine. Commands name them one by one, because TiUP's topology may
    /// still have removed stores, which `restart -R tikv` would start with their old data.
    pub(crate) fn running_stores(self, engine: Engine) -> Vec<StoreId> {
        let stores = self.facts.stores.values().filter(|store| store.meta.engine == engine);
        stores.filter(|store| store.is_running() == Some(true)).map(|store| store.meta.id).collect()
    }

    /// The step that applies a `task` to the running stores of an engine; `None` if none runs.
    pub(crate) fn task_on_running_stores(
        self,
        engine: Engine,
        task: impl FnOnce(Vec<StoreId>) -> DeployTask,
    ) -> Option<PlannedCommand> {
        let stores = self.running_stores(engine);
        if stores.is_empty() { None } else { Some(task(stores).into_step(self.snapshot)) }
    }

    /// The steps that restart the running stores one by one. The topology is checked first, because
    /// `reload` refreshes the configuration on every machine, whatever `-N` says. TiUP:
    /// `manager/reload.go`.
    fn reload_steps(self, engines: &[Engine]) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        if !is_kubernetes(self.snapshot) {
            steps.push(DeployTask::CheckTopology.into_step(self.snapshot));
        }
        for &engine in engines {
            steps.extend(
                self.task_on_running_stores(engine, |stores| DeployTask::Reload(engine, stores)),
            );
        }
        steps
    }

    /// Those of these Regions that have no working leader.
    fn regions_without_leader(
        self,
        regions: impl Iterator<Item = &'a RegionFacts<'a>>,
    ) -> Vec<RegionId> {
        let is_led = |region: &RegionFacts<'_>| {
            matches!(region.leader, LeaderState::Reported(_))
                && has_healthy_majority(self.facts, region, &[])
        };
        regions
            .filter(|region| !is_led(region))
            .map(|region_facts| region_facts.region.id)
            .collect()
    }

    /// The steps that save PD's lists of stores and Regions, where the files lack them.
    pub(crate) fn save_missing_lists(self) -> Vec<PlannedCommand> {
        // A PD that is not bootstrapped has neither list.
        if self.has_finding(Code::PdNotBootstrapped) {
            return Vec::new();
        }
        MissingInput::new(self.snapshot, self.facts).steps()
    }
}
