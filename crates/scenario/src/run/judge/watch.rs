//! The judge's memory: the cluster at the start of the exercise, and samples since then.
//!
//! Samples are taken at moments that follow from the record alone, as the clock leaves them. So
//! the page, which advances by frames, and a replay come to the same verdict.

use commands::Condition;
use sim::clients::RequestKind;
use sim::ids::SECOND;
use sim::store::StoreState;
use sim::{Cluster, Millis, StoreId, TableId};

use super::Harm;
use super::blame::Commands;
use super::outage::Outages;
use crate::file::{Ban, Check, Exercise};
use crate::run::{Origin, Run, holds, met};

/// Samples are a second apart for a minute after a command, and then this part of the time since.
/// A month of waiting so costs fewer than a thousand samples.
const SAMPLES_PER_QUIET_TIME: u64 = 60;

/// An exercise that has begun.
pub(in crate::run) struct Watch {
    /// The place in [`Run::issued`] of the first request after the start.
    pub(super) first: usize,
    /// The moment of the next sample.
    pub(in crate::run) next: Millis,
    /// The latest moment at which a command was given or TiUP was at work.
    active_at: Millis,
    pub(super) worlds: Vec<Seen>,
}

/// The observations in one world.
pub(super) struct Seen {
    /// The start of the exercise.
    pub(super) since: Millis,
    /// Whether the goals were met at the start.
    pub(super) was_met: bool,
    /// The first of the latest samples in which the goals were met.
    pub(super) met_since: Option<Millis>,
    /// Whether the goals were reached within the time limit, and then held.
    is_on_time: bool,
    tables: Vec<TableAtStart>,
    running: Vec<StoreId>,
    lost_before: u64,
    failed_before: u64,
    /// For each ban of the exercise, the first sample that has shown its state.
    pub(super) broken: Vec<Option<Breach>>,
    pub(super) commands: Commands,
    pub(super) outages: Outages,
    /// The downtime up to the latest sample.
    downtime_ms: u64,
    /// The latest sample, if a table was unwritable in it.
    down_at: Option<Millis>,
}

/// A state that the exercise rules out was seen.
#[derive(Clone, Copy)]
pub(super) struct Breach {
    /// The place in [`Run::issued`] of the command behind the last event before it.
    pub(super) command: Option<usize>,
}

struct TableAtStart {
    id: TableId,
    name: String,
    was_writable: bool,
    was_written: bool,
}

impl Run {
    /// Begins to watch the exercise if the steps before it are done.
    pub(in crate::run) fn watch_if_begun(&mut self) {
        if self.exercise_start().is_some() {
            self.begin_watch();
        }
    }

    /// Prepares for a command that is about to be carried out.
    pub(in crate::run) fn watch_command(&mut self, origin: Origin) {
        // The last wait of the story changes nothing, so a reader may already act during it.
        if self.watch.is_none() && origin == Origin::Console && self.is_in_last_wait() {
            self.begin_watch();
        }
        let now = self.now();
        let is_own = origin.step().is_none_or(|step| self.scenario.steps[step].optional);
        if let Some(watch) = &mut self.watch {
            (watch.active_at, watch.next) = (now, now);
            for (seen, world) in watch.worlds.iter_mut().zip(&self.worlds) {
                seen.commands.note(world.cluster.events(), is_own.then_some(self.issued.len()));
            }
        }
    }

    fn is_in_last_wait(&self) -> bool {
        let story = &self.scenario.steps[..self.scenario.exercise_step()];
        let lines = story.iter().filter(|step| !step.optional).flat_map(|step| &step.lines);
        let waits = self.waiting.as_ref().map(|waiting| self.issued[waiting.issued].origin);
        let last = lines.last().map(|line| line.number);
        matches!(waits, Some(Origin::Step { line, .. }) if Some(line) == last)
    }

    fn begin_watch(&mut self) {
        let (None, Some(exercise)) = (&self.watch, &self.scenario.exercise) else { return };
        let worlds = self.worlds.iter().map(|world| Seen::at_start(exercise, &world.cluster));
        let (first, now) = (self.issued.len(), self.now());
        self.watch = Some(Watch { first, next: now, active_at: now, worlds: worlds.collect() });
    }

    /// Takes the sample that is due. The clock is about to leave the present moment.
    pub(in crate::run) fn sample(&mut self) {
        let now = self.now();
        let watch = self.watch.as_mut().filter(|watch| watch.next <= now);
        let (Some(watch), Some(exercise)) = (watch, &self.scenario.exercise) else { return };
        for (seen, world) in watch.worlds.iter_mut().zip(&self.worlds) {
            seen.sample(exercise, &world.cluster);
        }
        if self.worlds[0].cluster.tiup().is_busy() {
            watch.active_at = now;
        }
        watch.next = now.after(SECOND.max(now.since(watch.active_at) / SAMPLES_PER_QUIET_TIME));
    }
}

impl Seen {
    fn at_start(exercise: &Exercise, cluster: &Cluster) -> Seen {
        let tables = cluster.tidb().tables().map(|table| TableAtStart {
            id: table.id,
            name: table.name.clone(),
            was_writable: is_writable(cluster, &table.name),
            was_written: is_written(cluster, table.id),
        });
        let running = cluster.stores().filter(|store| store.is_running());
        Seen {
            since: cluster.now(),
            was_met: !met(&exercise.goals, cluster).contains(&false),
            met_since: None,
            is_on_time: false,
            tables: tables.collect(),
            running: running.map(|store| store.id()).collect(),
            lost_before: cluster.client_stats().lost(),
            failed_before: cluster.client_stats().given_up(RequestKind::Write),
            broken: vec![None; exercise.rules.bans.len()],
            commands: Commands::default(),
            outages: Outages::at_start(cluster),
            downtime_ms: 0,
            down_at: None,
        }
    }

    fn sample(&mut self, exercise: &Exercise, cluster: &Cluster) {
        let now = cluster.now();
        self.downtime_ms = self.downtime_ms(now);
        let is_down = self.kept_tables(cluster).any(|table| !is_writable(cluster, &table.name));
        self.down_at = is_down.then_some(now);
        self.outages.sample(cluster, is_down, &self.commands);
        for (breach, (ban, _)) in self.broken.iter_mut().zip(&exercise.rules.bans) {
            if breach.is_none() && matches!(ban, Ban::State(state) if is_so(state, cluster)) {
                let command = self.commands.behind_latest(cluster.events(), |_| true);
                *breach = Some(Breach { command });
            }
        }
        // TiUP's next steps are commands that have not taken effect yet.
        let is_met = !cluster.tiup().is_busy()
            && exercise.goals.iter().all(|goal| is_so(goal, cluster))
            && self.present_harms(exercise, cluster).is_empty();
        self.is_on_time |= self.met_since.is_some_and(|since| {
            exercise.hold_ms() <= now.since(since) && !self.is_late(exercise, now)
        });
        self.met_since = is_met.then(|| self.met_since.unwrap_or(now));
    }

    pub(super) fn downtime_ms(&self, now: Millis) -> u64 {
        self.downtime_ms + self.down_at.map_or(0, |at| now.since(at))
    }

    /// Whether the outage with which the exercise began has by itself lasted longer than `most`.
    pub(super) fn is_slow(&self, most: u64, now: Millis) -> bool {
        let was_down = self.tables.iter().any(|table| !table.was_writable);
        was_down && most + self.outages.total_ms() < self.downtime_ms(now)
    }

    pub(super) fn lost_writes(&self, cluster: &Cluster) -> u64 {
        cluster.client_stats().lost().saturating_sub(self.lost_before)
    }

    fn is_late(&self, exercise: &Exercise, now: Millis) -> bool {
        let taken = self.met_since.unwrap_or(now).since(self.since);
        !self.is_on_time && exercise.rules.within_ms.is_some_and(|within| within < taken)
    }

    /// The harms that cannot be undone, except for forbidden commands.
    pub(super) fn final_harms(&self, exercise: &Exercise, cluster: &Cluster) -> Vec<Harm> {
        let (rules, now) = (&exercise.rules, cluster.now());
        let dropped = self
            .tables
            .iter()
            .filter(|table| !table.exists(cluster) && !rules.dropped.contains(&table.name));
        let mut harms: Vec<Harm> = dropped.map(|it| Harm::DroppedTable(it.name.clone())).collect();
        if rules.lost_writes < self.lost_writes(cluster) {
            harms.push(Harm::LostWrites);
        }
        let broken = rules.bans.iter().zip(&self.broken).filter(|(_, breach)| breach.is_some());
        harms.extend(broken.map(|((ban, reason), _)| Harm::Banned(ban.clone(), reason.clone())));
        let failed = cluster.client_stats().given_up(RequestKind::Write) - self.failed_before;
        harms.extend(rules.failures.filter(|most| *most < failed).map(Harm::Failures));
        let downtime = rules.downtime_ms.filter(|most| *most < self.downtime_ms(now));
        harms.extend(downtime.map(Harm::Downtime));
        let outage = rules.outage_ms.filter(|most| *most < self.outages.total_ms());
        harms.extend(outage.map(Harm::Outage));
        harms.extend(rules.within_ms.filter(|_| self.is_late(exercise, now)).map(Harm::Late));
        harms
    }

    /// The harms that the learner can still undo.
    pub(super) fn present_harms(&self, exercise: &Exercise, cluster: &Cluster) -> Vec<Harm> {
        let stopped = self.running.iter().copied().filter(|id| {
            let runs = cluster.store(*id).is_some_and(|store| store.is_running());
            !runs && !is_removed(cluster, *id) && !exercise.allows_stopped(*id)
        });
        let mut harms: Vec<Harm> = stopped.map(Harm::StoppedStore).collect();
        if self.kept_tables(cluster).any(|it| it.was_written && !is_written(cluster, it.id)) {
            harms.push(Harm::StoppedWrites);
        }
        let unwritable = self.kept_tables(cluster).filter(|table| {
            table.was_writable
                && !exercise.decides_writability(&table.name)
                && !is_writable(cluster, &table.name)
        });
        harms.extend(unwritable.map(|table| Harm::Unwritable(table.name.clone())));
        harms
    }

    fn kept_tables(&self, cluster: &Cluster) -> impl Iterator<Item = &TableAtStart> {
        self.tables.iter().filter(|table| table.exists(cluster))
    }
}

impl TableAtStart {
    fn exists(&self, cluster: &Cluster) -> bool {
        cluster.tidb().table(&self.name).is_some_and(|table| table.id == self.id)
    }
}

impl Exercise {
    /// Whether a rule allows that this store is stopped, or a goal demands it.
    fn allows_stopped(&self, store: StoreId) -> bool {
        let demands = |goal: &Check| match (&goal.condition, goal.holds) {
            (Condition::Disconnected(stores) | Condition::Down(stores), true)
            | (Condition::Running(stores), false) => stores.contains(&store),
            _ => false,
        };
        self.rules.stopped.contains(&store) || self.goals.iter().any(demands)
    }

    /// Whether a rule or a goal says if this table has to be writable.
    fn decides_writability(&self, table: &str) -> bool {
        let decides = |goal: &Check| match (&goal.condition, goal.holds) {
            (Condition::Writable(name), _) => name == table,
            (condition, holds) => *condition == Condition::AllLed && !holds,
        };
        self.rules.unwritable.iter().any(|name| name == table) || self.goals.iter().any(decides)
    }
}

fn is_so(check: &Check, cluster: &Cluster) -> bool {
    holds(&check.condition, cluster) == check.holds
}

fn is_writable(cluster: &Cluster, table: &str) -> bool {
    holds(&Condition::Writable(table.to_owned()), cluster)
}

fn is_written(cluster: &Cluster, table: TableId) -> bool {
    let mut rates = cluster.clients().rates();
    rates.any(|(kind, of, rate)| kind == RequestKind::Write && of == table && 0 < rate)
}

/// A store that has left the cluster is meant to be stopped.
fn is_removed(cluster: &Cluster, store: StoreId) -> bool {
    cluster.pd().stores().get(&store).is_none_or(|record| record.state == StoreState::Tombstone)
}
