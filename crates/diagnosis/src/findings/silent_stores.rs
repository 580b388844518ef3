//! Finds in the logs and in TiUP's topology why a store is *silent*, that is sends PD no
//! heartbeats, so that a start is advised only where it can help.

use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::health::log::{LogMatch, LogMessage};
use sim::health::{Code, Facts, HealthFinding};
use sim::ids::HOUR;
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreMeta, StoreStatus};
use text::{short_list, text};

use super::{ExplainContext, Explanation, Prognosis, give_up, given_up};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::waits::StepWait;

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
    /// Its process runs, and looks for PD at these addresses, where no member is.
    StalePdAddresses(&'a [String]),
}

/// If the first cure begins by starting stores, rewrites it for those that a start would not help,
/// and adds the reasons to the causes.
pub(super) fn refine_start_cure(context: ExplainContext<'_>, explanation: &mut Explanation) {
    let ExplainContext { snapshot, lang, .. } = context;
    let Some(first) = explanation.cures.first() else { return };
    let Some(DeployTask::Start(stores)) = first.steps[0].task() else { return };

    // Each store is started, restarted, waited for, or left to the cure that gives it up.
    let mut to_start = Vec::new();
    let mut to_restart = Vec::new();
    let mut to_await = Vec::new();
    let mut causes = Vec::new();
    let mut must_check_mount = false;
    let has_failed =
        context.has_finding(Code::StorePanic) || context.has_finding(Code::StartRefused);
    for &id in stores {
        let store = snapshot.describe_store(id, lang);
        match start_obstacle(snapshot, context.facts, id) {
            Some(StartObstacle::Starting) if has_failed => to_start.push(id),
            None => to_start.push(id),
            Some(StartObstacle::GivenUp) => {
                causes.push(match super::given_up::log_as_only_evidence(context, id) {
                    Some(log) => text!(lang, "cause-given-up-in-log", store, log),
                    None => text!(lang, "cause-given-up", store),
                })
            }
            Some(StartObstacle::FoundNoData(log_match)) => {
                causes.push(text!(lang, "cause-found-no-data", store, log = log_match.file));
                must_check_mount = true;
                to_start.push(id);
            }
            Some(StartObstacle::NotDeployed) => {
                causes.push(text!(lang, "cause-not-deployed", store))
            }
            Some(StartObstacle::Damaged(log_match)) => {
                causes.push(text!(lang, "cause-damaged", store, log = log_match.file));
            }
            Some(StartObstacle::Starting) => {
                causes.push(text!(lang, "cause-starting", store));
                to_await.push(id);
            }
            Some(StartObstacle::StalePdAddresses(addresses)) => {
                causes.push(text!(lang, "cause-old-pd", addresses = short_list(lang, addresses)));
                to_restart.push(id);
            }
        }
    }
    if causes.is_empty() {
        return;
    }

    // If every store is starting already, the finding may end without any action.
    if to_await.len() == stores.len() {
        explanation.prognosis = Prognosis::Unknown;
    }
    causes.dedup();
    // A known cause replaces the guess that the stores may still run and serve.
    explanation.causes.retain(|cause| cause != lang.text("cause-may-serve"));
    explanation.causes.splice(0..0, causes);

    let mut steps = revival_steps(context, &to_start, to_restart, to_await);
    if must_check_mount {
        steps.insert(0, PlannedCommand::CheckMount);
    }
    // The cure's later steps assumed that all stores are back, so they are dropped.
    if steps.is_empty() {
        explanation.cures.remove(0);
    } else {
        explanation.cures[0].steps = steps;
    }
}

/// The steps that start some stores and restart others, then wait for those and for `to_await`.
fn revival_steps(
    context: ExplainContext<'_>,
    to_start: &[StoreId],
    to_restart: Vec<StoreId>,
    mut to_await: Vec<StoreId>,
) -> Vec<PlannedCommand> {
    let snapshot = context.snapshot;
    let mut steps = Vec::new();
    if !to_start.is_empty() {
        steps = PlannedCommand::start_stores(snapshot, to_start);
    }
    if !to_restart.is_empty() {
        steps.push(DeployTask::Restart(to_restart.clone()).into_step(snapshot));
        to_await.extend(to_restart);
    }

    // PD never shows an Offline store as Up.
    to_await.retain(|id| snapshot.stores[id].status != Some(StoreStatus::Offline));
    if !to_await.is_empty() {
        steps.push(StepWait::Up(to_await).into());
    }
    steps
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
    let store = snapshot.stores.get(&id)?;
    if given_up::GivenUpStores::new(snapshot, facts.recovery.as_ref()).certain.contains(&id) {
        return Some(StartObstacle::GivenUp);
    }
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
    if let Some(LogMatch { details, .. }) = logged(LogMessage::PdConnectFailed)
        && knows_members
        && !details.iter().any(is_member)
    {
        return Some(StartObstacle::StalePdAddresses(details));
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
    is_any_up && give_up::has_left_topology(snapshot, store)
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
pub(super) fn explain_crash(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let mut messages =
        observation.log_matches.iter().map(|index| context.snapshot.log_matches[*index].message);
    let explanation = Explanation::new(Prognosis::Stays);
    if !messages.any(|message| message == LogMessage::DamagedFile) {
        return explanation;
    }
    explanation
        .because([text!(context.lang, "cause-replace")])
        .cured_by(context.save_missing_lists())
}

/// A summary such as `zone z1 is down`, if the `silent` stores are exactly those of some zones. The
/// widest location label stands for the zone.
pub(super) fn lost_zones(context: ExplainContext<'_>, silent: &[StoreId]) -> Option<String> {
    let ExplainContext { facts, lang, .. } = context;
    let rule = facts.rules.all().iter().find(|rule| rule.is_default());
    let label = rule.and_then(|rule| rule.location_labels.first()).map_or("zone", String::as_str);

    // Group the stores by zone, and keep the zones that have a silent store.
    let mut zones: SortedMap<&str, Vec<&StoreMeta>> = SortedMap::new();
    for store in facts.stores.values().filter(|store| !store.is_removed()) {
        zones.entry(store.meta.label(label)).or_default().push(store.meta);
    }
    let zone_count = zones.len();
    let is_silent = |store: &&StoreMeta| silent.contains(&store.id);
    zones.retain(|_, stores| stores.iter().any(is_silent));

    // A zone counts as lost if all its stores are silent, and it has more than one: for a single
    // store, its own name says more.
    let is_lost = |(zone, stores): (&&str, &Vec<&StoreMeta>)| {
        !zone.is_empty() && stores.len() > 1 && stores.iter().all(is_silent)
    };
    // If every zone is affected, the cause is not the failure of a zone.
    let affects_only_some_zones = !zones.is_empty() && zones.len() < zone_count;
    if !facts.knows_stores || !affects_only_some_zones || !zones.iter().all(is_lost) {
        return None;
    }
    let values = short_list(lang, &zones.keys().collect::<Vec<_>>());
    Some(text!(lang, "summary-zones", label, values, count = zones.len()))
}
