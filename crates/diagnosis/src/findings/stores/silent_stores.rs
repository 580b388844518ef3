//! Finds in the logs and in TiUP's topology why a store is *silent*, that is sends PD no
//! heartbeats, so that a start is advised only where it can help.

use cluster_snapshot::topology::NodeListing;
use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::health::log::{LogMatch, LogMessage};
use sim::health::{Code, Facts, HealthFinding};
use sim::ids::HOUR;
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreMeta, StoreStatus};
use text::{short_list, text};

use super::disks;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::note::note;
use crate::cure::waits::StepWait;
use crate::facts::given_up;
use crate::findings::regions::outages;
use crate::findings::{Cause, CureDraft, CureKind, ExplainContext, Explanation, Prognosis};

/// Why a start would not bring a store back.
enum StartObstacle<'a> {
    /// It was given up, and must not run again.
    GivenUp,
    /// It was started, and found its data directory empty.
    FoundNoData(&'a LogMatch),
    /// TiUP has no such node any more.
    NotDeployed,
    /// A file of its data is damaged.
    Damaged(&'a LogMatch),
    /// Its process is starting already.
    Starting,
    /// Its process runs, and looks for PD at addresses where no member is.
    StalePdAddresses(&'a LogMatch),
}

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
                Some(StartObstacle::GivenUp) => {
                    plan.obstacles.push(match given_up::log_as_only_evidence(context, store) {
                        Some(log) => Cause::GivenUpInLog { store, log: log.to_owned() },
                        None => Cause::GivenUp(store),
                    })
                }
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
        plan.full.extend(plan.to_start.iter().filter(|id| disks::was_full(snapshot, **id)));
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
            if !self.must_check_mount && outages::suffice(context, &with_space, &self.to_start) {
                return outages::start_for_majority(context, &with_space).into();
            }
            if !self.full.is_empty() {
                steps.push(make_room);
            }
            if !self.to_start.is_empty() {
                steps.extend(outages::start_for_majority(context, &self.to_start));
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

/// Whether the files leave hope that a silent store comes back with its data.
pub(crate) fn can_come_back(snapshot: &Snapshot, facts: &Facts<'_>, id: StoreId) -> bool {
    match start_obstacle(snapshot, facts, id) {
        Some(StartObstacle::GivenUp | StartObstacle::NotDeployed | StartObstacle::Damaged(_)) => {
            false
        }
        Some(
            StartObstacle::FoundNoData(_)
            | StartObstacle::Starting
            | StartObstacle::StalePdAddresses(_),
        )
        | None => true,
    }
}

/// Why starting the silent store `id` would not help, if the files show a reason.
fn start_obstacle<'a>(
    snapshot: &'a Snapshot,
    facts: &Facts<'_>,
    id: StoreId,
) -> Option<StartObstacle<'a>> {
    if given_up::GivenUpStores::new(snapshot, facts.recovery.as_ref()).certain.contains(&id) {
        return Some(StartObstacle::GivenUp);
    }
    let store = snapshot.stores.get(&id)?;
    if is_removed_from_topology(snapshot, store) {
        return Some(StartObstacle::NotDeployed);
    }

    let logged = |message| logged_since_heartbeat(snapshot, store, message);
    if let Some(log_match) = logged(LogMessage::AddressHeld(id)) {
        return Some(StartObstacle::FoundNoData(log_match));
    }

    let is_member = |address: &String| {
        snapshot.pd_members.contains_key(address) || snapshot.listed_pd_members.contains(address)
    };
    // Check whether the store looks for PD only at addresses where PD has no member.
    let knows_members = !snapshot.pd_members.is_empty() || !snapshot.listed_pd_members.is_empty();
    if let Some(failures) = logged(LogMessage::PdConnectFailed)
        && knows_members
        && !failures.details.iter().any(is_member)
    {
        return Some(StartObstacle::StalePdAddresses(failures));
    }

    // A log does not name its store, so these messages count only if this is the one silent TiKV
    // store.
    let silent = facts.stores.values().filter(|other| other.is_silent());
    let silent_tikv = silent.filter(|other| other.meta.engine == Engine::TiKv);
    let is_only_silent_tikv = silent_tikv.map(|other| other.meta.id).eq([id]);
    if !is_only_silent_tikv {
        return None;
    }
    if let Some(log_match) = logged(LogMessage::DuplicateAddress) {
        return Some(StartObstacle::FoundNoData(log_match));
    }
    if let Some(log_match) = logged(LogMessage::DamagedFile) {
        return Some(StartObstacle::Damaged(log_match));
    }

    // The store counts as starting only if it has started once, and recently. A process that has
    // started several times, or long ago, was killed or hangs.
    let start = logged(LogMessage::Starting)?;
    let lasted_ms = facts.now_ms?.saturating_sub(start.last_ms?);
    (start.count == 1 && lasted_ms < HOUR).then_some(StartObstacle::Starting)
}

/// Whether `scale-in --force` has taken the store's node out of TiUP's topology, which leaves the
/// store Offline in PD, or in service if PD has refused to delete it.
fn is_removed_from_topology(snapshot: &Snapshot, store: &Store) -> bool {
    // Only the stores that are Up can show that a list without its command is not filtered.
    let is_any_up = snapshot.stores.values().any(|other| other.status == Some(StoreStatus::Up));
    is_any_up && snapshot.node_listing(store) == NodeListing::Unlisted
}

/// Finds a `message` that was logged since the store's last heartbeat: older lines cannot tell why
/// it is silent. A line without a time counts as recent.
fn logged_since_heartbeat<'a>(
    snapshot: &'a Snapshot,
    store: &Store,
    message: LogMessage,
) -> Option<&'a LogMatch> {
    let is_recent =
        |line: &LogMatch| line.last_ms.is_none_or(|ms| Some(ms) >= store.last_heartbeat);
    snapshot.log_matches.iter().find(|line| line.message == message && is_recent(line))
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
    lost_zones(context, silent).or_else(|| super::down_nodes::lost_hosts(context, silent))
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
