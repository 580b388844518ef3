//! The causes of silent nodes, as the files show them. A start is advised only where it can help.

use sim::StoreId;
use sim::health::log::{Message, Sighting};
use sim::health::{Code, Observation};
use sim::ids::HOUR;
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreMeta, StoreStatus};
use text::{list, text};

use super::{Context, Cure, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::Task;
use crate::cure::waits::Wait;

/// Why a start would not bring a store back.
enum Obstacle<'a> {
    /// TiUP has no such node any more.
    NotDeployed,
    /// A file of its data is damaged.
    Damaged(&'a Sighting),
    /// Its process is starting already.
    Starting,
    /// Its process runs, and looks for PD at these addresses, where no member is.
    KnowsNoMember(&'a [String]),
}

/// Fits a cure that begins by starting stores to what the files show about each of them.
pub(super) fn fit_start(context: Context<'_>, explanation: &mut Explanation) {
    let Context { input, lang, .. } = context;
    let Some(first) = explanation.cures.first() else { return };
    let Some(Task::Start(stores)) = first.steps[0].task() else { return };

    // Each store is started, restarted, waited for, or left to the cure that gives it up.
    let (mut to_start, mut to_restart, mut to_await) = (Vec::new(), Vec::new(), Vec::new());
    let mut causes = Vec::new();
    for &id in stores {
        let store = input.described(id, lang);
        match obstacle(context, id) {
            None => to_start.push(id),
            Some(Obstacle::NotDeployed) => causes.push(text!(lang, "cause-not-deployed", store)),
            Some(Obstacle::Damaged(sighting)) => {
                causes.push(text!(lang, "cause-damaged", store, log = sighting.file));
            }
            Some(Obstacle::Starting) => {
                causes.push(text!(lang, "cause-starting", store));
                to_await.push(id);
            }
            Some(Obstacle::KnowsNoMember(addresses)) => {
                causes.push(text!(lang, "cause-old-pd", addresses = list(lang, addresses)));
                to_restart.push(id);
            }
        }
    }
    if causes.is_empty() {
        return;
    }
    if to_await.len() == stores.len() {
        explanation.prognosis = Prognosis::Unknown;
    }
    causes.dedup();
    // That they may run and serve is no longer a guess that is worth making.
    explanation.causes.retain(|cause| cause != lang.text("cause-may-serve"));
    explanation.causes.splice(0..0, causes);

    // The steps after the start were meant for stores that are back, so they go with it.
    let mut steps = Vec::new();
    if !to_start.is_empty() {
        steps = PlannedCommand::start(input, &to_start);
    }
    if !to_restart.is_empty() {
        steps.push(Task::Restart(to_restart.clone()).on(input));
        to_await.extend(to_restart);
    }
    to_await.retain(|id| input.stores[id].status != Some(StoreStatus::Offline));
    if !to_await.is_empty() {
        steps.push(Wait::Up(to_await).into());
    }
    if steps.is_empty() {
        explanation.cures.remove(0);
    } else {
        explanation.cures[0] = Cure { steps, ..explanation.cures[0].clone() };
    }
}

fn obstacle(context: Context<'_>, id: StoreId) -> Option<Obstacle<'_>> {
    let Context { input, facts, .. } = context;
    let store = input.stores.get(&id)?;

    // `scale-in --force` leaves a store Offline. A list that lacks running stores was filtered.
    let mut up = input.stores.values().filter(|it| it.status == Some(StoreStatus::Up)).peekable();
    let has_all_nodes = up.peek().is_some() && up.all(|it| it.node.is_some());
    if has_all_nodes && store.node.is_none() && store.status == Some(StoreStatus::Offline) {
        return Some(Obstacle::NotDeployed);
    }

    // Only lines from after its last heartbeat can tell why a store is silent.
    let logged = |message: Message| {
        let is_later = |it: &Sighting| it.last_ms.is_none_or(|ms| Some(ms) >= store.last_heartbeat);
        input.sightings.iter().find(|it| it.message == message && is_later(it))
    };
    let is_member = |address: &String| {
        input.pd_members.contains_key(address) || input.listed_pd_members.contains(address)
    };
    if let Some(Sighting { details, .. }) = logged(Message::PdConnectFailed)
        && input.pd_members.len() + input.listed_pd_members.len() > 0
        && !details.iter().any(is_member)
    {
        return Some(Obstacle::KnowsNoMember(details));
    }

    // A log does not say whose it is, so these count only where one TiKV store is silent.
    let silent = facts.stores.values().filter(|it| it.is_silent());
    if !silent.filter(|it| it.meta.engine == Engine::TiKv).map(|it| it.meta.id).eq([id]) {
        return None;
    }
    if let Some(sighting) = logged(Message::DamagedFile) {
        return Some(Obstacle::Damaged(sighting));
    }
    // A process that begins again and again, or began long ago, was killed or hangs.
    let start = logged(Message::Starting)?;
    let lasted_ms = facts.now_ms?.saturating_sub(start.last_ms?);
    let has_failed = context.has(Code::StorePanic) || context.has(Code::StartRefused);
    (start.count == 1 && lasted_ms < HOUR && !has_failed).then_some(Obstacle::Starting)
}

/// A crash for a damaged file is cured by replacing the store, which PD's answers have to name.
pub(super) fn crashed(context: Context<'_>, found: &Observation) -> Explanation {
    let mut messages = found.sightings.iter().map(|at| context.input.sightings[*at].message);
    let explanation = Explanation::new(Prognosis::Stays);
    if !messages.any(|message| message == Message::DamagedFile) {
        return explanation;
    }
    explanation.because([text!(context.lang, "cause-replace")]).cured_by(context.missing_answers())
}

/// Names the zones, if the silent stores are exactly those of some zones: `zone z1 is down`. The
/// widest location label stands for the zone.
pub(super) fn lost_zones(context: Context<'_>, silent: &[StoreId]) -> Option<String> {
    let Context { facts, lang, .. } = context;
    let rule = facts.rules.all().iter().find(|rule| rule.is_default());
    let label = rule.and_then(|rule| rule.location_labels.first()).map_or("zone", String::as_str);
    let mut zones: SortedMap<&str, Vec<&StoreMeta>> = SortedMap::new();
    for store in facts.stores.values().filter(|store| !store.is_removed()) {
        zones.entry(store.meta.label(label)).or_default().push(store.meta);
    }
    let count = zones.len();
    let is_silent = |store: &&StoreMeta| silent.contains(&store.id);
    zones.retain(|_, stores| stores.iter().any(is_silent));

    // A single store says more than its zone, and the silence of all has another cause.
    let is_lost = |(zone, stores): (&&str, &Vec<&StoreMeta>)| {
        !zone.is_empty() && stores.len() > 1 && stores.iter().all(is_silent)
    };
    if !facts.knows_stores || zones.is_empty() || zones.len() == count || !zones.iter().all(is_lost)
    {
        return None;
    }
    let values = list(lang, &Vec::from_iter(zones.keys()));
    Some(text!(lang, "summary-zones", label, values, count = zones.len()))
}
