//! Brings back *silent* stores, which send PD no heartbeats. It advises a start only if that can
//! help.

use sim::StoreId;
use sim::health::log::{LogMatch, LogMessage};
use sim::health::{Code, HealthFinding};
use sim::sorted::SortedMap;
use sim::store::{StoreMeta, StoreStatus};
use text::{short_list, text};

use super::{disks, down_nodes, given_up_stores, majority_start};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::drafts::{CureDraft, CureKind};
use crate::cure::note::note;
use crate::cure::waits::StepWait;
use crate::facts::disk_space;
use crate::facts::start_obstacles::{StartObstacle, start_obstacle};
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// How to bring silent stores back. Each is started, restarted, waited for, or left to the cure
/// that gives it up.
#[derive(Default)]
pub(crate) struct StartPlan {
    to_start: Vec<StoreId>,
    to_restart: Vec<StoreId>,
    to_await: Vec<StoreId>,
    /// Those of `to_start` whose disks were full at their last heartbeat.
    full: Vec<StoreId>,
    must_check_mount: bool,
    /// Whether a store has kept PD's old addresses through a restart.
    must_correct_pd_addresses: bool,
    /// Whether the finding may end without any action.
    are_all_starting: bool,
    /// Why a mere start would not bring some of the stores back.
    obstacles: Vec<Cause>,
}

/// The end of a cure that starts stores.
pub(crate) enum AfterStart {
    AwaitUp,
    /// It waits only until the Regions have their majority, so that it does not fail at a store
    /// that no Region needs.
    AwaitMajority,
    /// It goes on with a step that needs all of the stores, unless one of them has an obstacle.
    Then(Box<PlannedCommand>),
}

impl StartPlan {
    pub(crate) fn new(context: ExplainContext<'_>, stores: &[StoreId]) -> StartPlan {
        let snapshot = context.snapshot;
        let has_failed =
            context.has_finding(Code::StorePanic) || context.has_finding(Code::StartRefused);
        let mut plan = StartPlan::default();
        for &store in stores {
            match start_obstacle(snapshot, context.facts, store) {
                Some(StartObstacle::Starting) if has_failed => plan.to_start.push(store),
                None => plan.to_start.push(store),
                Some(StartObstacle::GivenUp) => plan.obstacles.push(
                    match given_up_stores::log_as_only_evidence(context, store) {
                        Some(log) => Cause::GivenUpInLog { store, log: log.to_owned() },
                        None => Cause::GivenUp(store),
                    },
                ),
                Some(StartObstacle::FoundNoData(LogMatch { file: log, .. })) => {
                    plan.obstacles.push(Cause::FoundNoData { store, log: log.clone() });
                    plan.must_check_mount = true;
                    plan.to_start.push(store);
                }
                Some(StartObstacle::NotDeployed) => plan.obstacles.push(Cause::NotDeployed(store)),
                Some(StartObstacle::Damaged(LogMatch { file: log, .. })) => {
                    plan.obstacles.push(Cause::DamagedData { store, log: log.clone() });
                }
                Some(StartObstacle::Starting) => {
                    plan.obstacles.push(Cause::Starting(store));
                    plan.to_await.push(store);
                }
                Some(StartObstacle::StalePdAddresses(failures)) => {
                    plan.obstacles.push(Cause::StalePdAddresses(failures.details.clone()));
                    plan.must_correct_pd_addresses |= failures.has_survived_restart;
                    plan.to_restart.push(store);
                }
            }
        }
        plan.obstacles.dedup();
        plan.full.extend(plan.to_start.iter().filter(|id| disk_space::was_full(snapshot, **id)));
        plan.are_all_starting = !stores.is_empty() && plan.to_await.len() == stores.len();
        plan
    }

    pub(crate) fn has_obstacles(&self) -> bool {
        !self.obstacles.is_empty()
    }

    /// Adds the draft of the start to an explanation. The obstacles become its first causes.
    pub(crate) fn add_to(
        self,
        context: ExplainContext<'_>,
        mut explanation: Explanation,
        after: AfterStart,
    ) -> Explanation {
        if self.are_all_starting && explanation.prognosis == Prognosis::Stays {
            explanation.prognosis = Prognosis::Unknown;
        }
        let draft = CureDraft::new(CureKind::Start, self.steps(context, after));
        if !self.full.is_empty() {
            explanation.causes.insert(0, Cause::DiskWasFull(self.full));
        }
        explanation.causes.splice(0..0, self.obstacles);
        explanation.with_draft(draft)
    }

    fn steps(&self, context: ExplainContext<'_>, after: AfterStart) -> Vec<PlannedCommand> {
        let snapshot = context.snapshot;
        let mut others = [&self.to_await[..], &self.to_restart].concat();
        let awaits_majority = others.is_empty() && matches!(after, AfterStart::AwaitMajority);
        let mut with_space = self.to_start.clone();
        with_space.retain(|id| !self.full.contains(id));

        let mut steps = Vec::new();
        if self.must_check_mount {
            steps.push(PlannedCommand::CheckMount);
        }
        let make_room = disks::make_room_step(snapshot, Code::DiskFull, self.full.clone());
        if awaits_majority {
            // Making room takes time, so leave the full stores out if the others are enough.
            if !self.must_check_mount
                && majority_start::suffice(context, &with_space, &self.to_start)
            {
                return majority_start::start_for_majority(context, &with_space).into();
            }
            if !self.full.is_empty() {
                steps.push(make_room);
            }
            if !self.to_start.is_empty() {
                steps.extend(majority_start::start_for_majority(context, &self.to_start));
            }
            return steps;
        }

        if !with_space.is_empty() {
            steps.extend(PlannedCommand::start_stores(snapshot, &with_space));
        }
        if !self.full.is_empty() {
            steps.push(make_room);
            steps.extend(PlannedCommand::start_stores(snapshot, &self.full));
        }
        if self.must_correct_pd_addresses {
            steps.push(PlannedCommand::by_hand(note!("step-correct-pd-addresses")));
        }
        if !self.to_restart.is_empty() {
            steps.push(DeployTask::Restart(self.to_restart.clone()).into_step(snapshot));
        }
        // PD never shows an Offline store as Up.
        others.retain(|id| snapshot.stores[id].status != Some(StoreStatus::Offline));
        if !others.is_empty() {
            steps.push(StepWait::Up(others).into());
        }

        if let AfterStart::Then(step) = after
            && !self.has_obstacles()
        {
            steps.push(*step);
        }
        steps
    }
}

/// Explains a store that has panicked. If a damaged file is the cause, the store has to be
/// replaced; the cure asks for PD's lists, which show which store it is.
pub(crate) fn explain_crash(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let mut messages =
        observation.log_matches.iter().map(|index| context.snapshot.log_matches[*index].message);
    let explanation = Explanation::new(Prognosis::Stays);
    if !messages.any(|message| message == LogMessage::DamagedFile) {
        return explanation;
    }
    explanation.because([Cause::NeedsReplacing]).cured_by(context.save_missing_lists())
}

/// A summary that names the zones or else the hosts that the `silent` stores have taken down whole.
pub(crate) fn lost_location(context: ExplainContext<'_>, silent: &[StoreId]) -> Option<String> {
    lost_zones(context, silent).or_else(|| down_nodes::lost_hosts(context, silent))
}

/// A summary such as `zone z1 is down`, if all stores of some zones are among the `silent`
/// ones. The widest location label stands for the zone.
fn lost_zones(context: ExplainContext<'_>, silent: &[StoreId]) -> Option<String> {
    let ExplainContext { facts, lang, .. } = context;
    let rule = facts.rules.main_voter_rule();
    let label = rule.and_then(|rule| rule.location_labels.first()).map_or("zone", String::as_str);

    let mut zones: SortedMap<&str, Vec<&StoreMeta>> = SortedMap::new();
    for store in facts.stores.values().filter(|store| !store.is_removed()) {
        zones.entry(store.meta.label(label)).or_default().push(store.meta);
    }
    let zone_count = zones.len();

    // A zone counts as lost if all its stores are silent, and it has more than one: for a single
    // store, its own name says more.
    zones.retain(|zone, stores| {
        !zone.is_empty() && stores.len() > 1 && stores.iter().all(|meta| silent.contains(&meta.id))
    });
    // If every zone is lost, the cause is not the failure of a zone.
    if !facts.knows_stores || zones.is_empty() || zones.len() == zone_count {
        return None;
    }
    let values = short_list(lang, &zones.keys().collect::<Vec<_>>());
    Some(text!(lang, "summary-zones", label, values, count = zones.len()))
}
