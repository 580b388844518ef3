//! The judge's state during an exercise: each cluster as it was at the start, and the results of
//! periodic samples. From these it derives the harms: damage that the exercise does not allow.
//!
//! The sampling times depend only on the run's recorded inputs, and a moment is sampled just before
//! the clock leaves it. So the page, which advances by frames, and a replay reach the same verdict.
//! The *story* is the scenario's non-optional steps, which lead up to the exercise.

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

/// The sampling interval is the time since the last activity divided by this, but at least a
/// second. A month of waiting thus costs fewer than a thousand samples.
const SAMPLES_PER_QUIET_TIME: u64 = 60;

/// The judge's state for an exercise that has begun.
pub(in crate::run) struct Watch {
    /// The index in [`Run::issued`] of the first request after the start.
    pub(super) first: usize,
    pub(in crate::run) next: Millis,
    /// The latest moment at which a command was given or TiUP was at work.
    active_at: Millis,
    /// By cluster index.
    pub(super) worlds: Vec<Seen>,
}

/// The judge's observations of one cluster.
pub(super) struct Seen {
    pub(super) since: Millis,
    /// Whether the goals were met at the start.
    pub(super) was_met: bool,
    /// Since when every sample has found the goals met; `None` if the latest has not.
    pub(super) met_since: Option<Millis>,
    /// Whether the goals were reached within the time limit, and then held.
    is_on_time: bool,
    tables: Vec<TableAtStart>,
    running: Vec<StoreId>,
    lost_before: u64,
    failed_before: u64,
    /// For each ban of the exercise, whether a sample has found its `never` state.
    pub(super) broken: Vec<Option<Breach>>,
    pub(super) commands: Commands,
    pub(super) outages: Outages,
    /// The downtime up to the latest sample.
    downtime_ms: u64,
    /// The time of the latest sample, if a table was unwritable in it.
    down_at: Option<Millis>,
}

/// The first sighting of a state that a `never` rule forbids.
#[derive(Clone, Copy)]
pub(super) struct Breach {
    /// The index in [`Run::issued`] of the learner's command behind the latest event before it.
    pub(super) command: Option<usize>,
}

struct TableAtStart {
    id: TableId,
    name: String,
    was_writable: bool,
    /// Whether clients were sending writes to it.
    was_written: bool,
}

impl Run {
    /// Starts the judge if the steps before the exercise are done.
    pub(in crate::run) fn watch_if_begun(&mut self) {
        if self.exercise_start().is_some() {
            self.begin_watch();
        }
    }

    /// Tells the judge that a command is about to be applied, so that it can blame harms on it.
    pub(in crate::run) fn watch_command(&mut self, origin: Origin) {
        // The last wait of the story changes nothing, so the learner may already act during it.
        if self.watch.is_none() && origin == Origin::Console && self.is_in_last_wait() {
            self.begin_watch();
        }
        let now = self.now();
        let Some(judge) = &mut self.watch else { return };

        // Sample this moment, and return to the shortest sampling interval.
        judge.active_at = now;
        judge.next = now;

        let is_learners = origin.step().is_none_or(|step| self.scenario.steps[step].optional);
        let request_index = is_learners.then_some(self.issued.len());
        for (observed, simulated) in judge.worlds.iter_mut().zip(&self.worlds) {
            observed.commands.note(simulated.cluster.events(), request_index);
        }
    }

    /// Whether the active wait is the last line before the exercise.
    fn is_in_last_wait(&self) -> bool {
        let Some(wait) = &self.waiting else { return false };
        let Origin::Step { line: wait_line, .. } = self.issued[wait.issued].origin else {
            return false;
        };
        let story = &self.scenario.steps[..self.scenario.exercise_step()];
        let lines = story.iter().filter(|step| !step.optional).flat_map(|step| &step.lines);
        lines.last().is_some_and(|last| last.number == wait_line)
    }

    /// Starts the judge, unless it has started or the scenario has no exercise.
    fn begin_watch(&mut self) {
        if self.watch.is_some() {
            return;
        }
        let Some(exercise) = &self.scenario.exercise else { return };

        let now = self.now();
        let observations =
            self.worlds.iter().map(|simulated| Seen::at_start(exercise, &simulated.cluster));
        self.watch = Some(Watch {
            first: self.issued.len(),
            next: now,
            active_at: now,
            worlds: observations.collect(),
        });
    }

    /// Samples all clusters if a sample is due. Call it just before the clock advances.
    pub(in crate::run) fn sample(&mut self) {
        let now = self.now();
        let Some(judge) = &mut self.watch else { return };
        let Some(exercise) = &self.scenario.exercise else { return };
        if now < judge.next {
            return;
        }
        for (observed, simulated) in judge.worlds.iter_mut().zip(&self.worlds) {
            observed.sample(exercise, &simulated.cluster);
        }

        // Sample less often the longer nothing has been done.
        if self.worlds[0].cluster.tiup().is_busy() {
            judge.active_at = now;
        }
        let quiet_ms = now.since(judge.active_at);
        judge.next = now.after(SECOND.max(quiet_ms / SAMPLES_PER_QUIET_TIME));
    }
}

impl Seen {
    /// Records the cluster's state at the start of the exercise, as the baseline for harms.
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

    /// Updates the downtime, the outages, the broken `never` rules and the state of the goals.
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
        let has_held = self.met_since.is_some_and(|since| now.since(since) >= exercise.hold_ms());
        if has_held && !self.is_late(exercise, now) {
            self.is_on_time = true;
        }
        self.met_since = is_met.then(|| self.met_since.unwrap_or(now));
    }

    /// The total time up to `now` in which some table was unwritable.
    pub(super) fn downtime_ms(&self, now: Millis) -> u64 {
        self.downtime_ms + self.down_at.map_or(0, |at| now.since(at))
    }

    /// Whether the outage with which the exercise began has by itself lasted longer than `max_ms`.
    pub(super) fn is_slow(&self, max_ms: u64, now: Millis) -> bool {
        let was_down = self.tables.iter().any(|table| !table.was_writable);
        was_down && self.downtime_ms(now) > max_ms + self.outages.total_ms()
    }

    pub(super) fn lost_writes(&self, cluster: &Cluster) -> u64 {
        cluster.client_stats().lost().saturating_sub(self.lost_before)
    }

    /// Whether reaching the goals has taken longer than the `within` rule allows.
    fn is_late(&self, exercise: &Exercise, now: Millis) -> bool {
        let taken_ms = self.met_since.unwrap_or(now).since(self.since);
        !self.is_on_time && exercise.rules.within_ms.is_some_and(|max_ms| taken_ms > max_ms)
    }

    /// The harms that cannot be undone, except for forbidden commands.
    pub(super) fn final_harms(&self, exercise: &Exercise, cluster: &Cluster) -> Vec<Harm> {
        let rules = &exercise.rules;
        let now = cluster.now();
        let mut harms = Vec::new();

        for table in &self.tables {
            if !table.exists(cluster) && !rules.dropped.contains(&table.name) {
                harms.push(Harm::DroppedTable(table.name.clone()));
            }
        }
        if self.lost_writes(cluster) > rules.lost_writes {
            harms.push(Harm::LostWrites);
        }
        for ((ban, reason), breach) in rules.bans.iter().zip(&self.broken) {
            if breach.is_some() {
                harms.push(Harm::Banned(ban.clone(), reason.clone()));
            }
        }

        // The remaining limits apply only if the exercise sets them.
        let failed = cluster.client_stats().given_up(RequestKind::Write) - self.failed_before;
        if let Some(max) = rules.failures
            && failed > max
        {
            harms.push(Harm::Failures(max));
        }
        if let Some(max_ms) = rules.downtime_ms
            && self.downtime_ms(now) > max_ms
        {
            harms.push(Harm::Downtime(max_ms));
        }
        if let Some(max_ms) = rules.outage_ms
            && self.outages.total_ms() > max_ms
        {
            harms.push(Harm::Outage(max_ms));
        }
        if let Some(max_ms) = rules.within_ms
            && self.is_late(exercise, now)
        {
            harms.push(Harm::Late(max_ms));
        }
        harms
    }

    /// The harms that the learner can still undo.
    pub(super) fn present_harms(&self, exercise: &Exercise, cluster: &Cluster) -> Vec<Harm> {
        let stopped = self.running.iter().copied().filter(|id| {
            let is_running = cluster.store(*id).is_some_and(|store| store.is_running());
            !is_running && !is_removed(cluster, *id) && !exercise.allows_stopped(*id)
        });
        let mut harms: Vec<Harm> = stopped.map(Harm::StoppedStore).collect();

        if self
            .kept_tables(cluster)
            .any(|table| table.was_written && !is_written(cluster, table.id))
        {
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

    /// The initial tables that have not been dropped.
    fn kept_tables(&self, cluster: &Cluster) -> impl Iterator<Item = &TableAtStart> {
        self.tables.iter().filter(|table| table.exists(cluster))
    }
}

impl TableAtStart {
    /// Compares the ID too, because a dropped table can be recreated under the same name.
    fn exists(&self, cluster: &Cluster) -> bool {
        cluster.tidb().table(&self.name).is_some_and(|table| table.id == self.id)
    }
}

impl Exercise {
    /// Whether a rule allows that this store is stopped, or a goal demands it.
    fn allows_stopped(&self, store: StoreId) -> bool {
        let demands_stop = |goal: &Check| match (&goal.condition, goal.holds) {
            (Condition::Disconnected(stores) | Condition::Down(stores), true)
            | (Condition::Running(stores), false) => stores.contains(&store),
            _ => false,
        };
        self.rules.stopped.contains(&store) || self.goals.iter().any(demands_stop)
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
    rates.any(|(kind, id, rate)| kind == RequestKind::Write && id == table && rate > 0)
}

/// Whether the store has left the cluster, so that stopping it is no harm.
fn is_removed(cluster: &Cluster, store: StoreId) -> bool {
    cluster.pd().stores().get(&store).is_none_or(|record| record.state == StoreState::Tombstone)
}
