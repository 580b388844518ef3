//! The judge's state during an exercise: each cluster as it was at the start, and the results of
//! periodic samples. From these it derives the harms: damage that the exercise does not allow.
//!
//! The sampling times depend only on the run's recorded inputs, and a moment is sampled just before
//! the clock leaves it. So the page, which advances by frames, and a replay reach the same verdict.
//! The *story* is the scenario's non-optional steps, which lead up to the exercise.

use commands::Condition;
use sim::clients::RequestKind;
use sim::ids::SECOND;
use sim::sorted::SortedSet;
use sim::store::StoreState;
use sim::{Cluster, Command, EventKind, Millis, RegionId, StoreId, TableId};

use super::Harm;
use super::blame::CommandLog;
use super::given_up::{NodeStarts, is_start_forbidden};
use super::hazards::BeforeCommand;
use super::outage::Outages;
use super::replicas::{ReplicaWatch, rules_to_watch};
use super::settings::SettingsLog;
use super::working_stores::WorkingStores;
use crate::file::{Ban, ConditionCheck, Exercise, KeptReplicas};
use crate::run::{RequestOrigin, Run, evaluate_checks, holds};

/// The sampling interval is the time since the last activity divided by this, but at least a
/// second. A month of waiting thus costs fewer than a thousand samples.
const QUIET_TIME_DIVISOR: u64 = 60;

/// The judge's state for an exercise that has begun.
pub(in crate::run) struct JudgeState {
    /// The index in [`Run::issued`] of the first request after the start.
    pub(super) first_request: usize,
    pub(in crate::run) next_sample_at: Millis,
    /// The latest moment at which a command was given or TiUP was at work.
    last_active_at: Millis,
    /// By cluster index.
    pub(super) observations: Vec<Observations>,
}

/// The judge's observations of one cluster.
pub(super) struct Observations {
    pub(super) started_at: Millis,
    /// Whether the goals were met at the start.
    pub(super) was_met_at_start: bool,
    /// Since when every sample has found the goals met; `None` if the latest has not.
    pub(super) met_since: Option<Millis>,
    /// Whether the goals were reached within the time limit, and then held.
    is_on_time: bool,
    tables: Vec<TableAtStart>,
    running_at_start: Vec<StoreId>,
    lost_writes_at_start: u64,
    failed_writes_at_start: u64,
    /// For each ban of the exercise, whether a sample has found its `never` state.
    pub(super) breaches: Vec<Option<Breach>>,
    /// The Regions that were created empty between the start and the latest sample.
    sampled_empty_regions: SortedSet<RegionId>,
    /// The number of the cluster's events at the latest sample.
    seen_events: usize,
    pub(super) commands: CommandLog,
    pub(super) before_commands: Vec<BeforeCommand>,
    pub(super) outages: Outages,
    pub(super) node_starts: NodeStarts,
    /// Whether the start of a given-up store is a harm.
    pub(super) keeps_given_up_stopped: bool,
    replicas: Vec<ReplicaWatch>,
    working_stores: WorkingStores,
    pub(super) settings: SettingsLog,
    /// The downtime up to the latest sample.
    downtime_ms: u64,
    /// The time of the latest sample, if a table was unwritable in it.
    last_down_sample: Option<Millis>,
}

/// The first sighting of a state that a `never` rule forbids.
#[derive(Clone, Copy)]
pub(super) struct Breach {
    /// The index in [`Run::issued`] of the student's command behind the latest event before it.
    pub(super) request_index: Option<usize>,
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
    pub(in crate::run) fn start_judge_if_due(&mut self) {
        if self.exercise_start().is_some() {
            self.start_judge();
        }
    }

    /// Tells the judge that a command is about to be applied, so that it can blame harms on it.
    pub(in crate::run) fn notify_judge_of_command(
        &mut self,
        origin: RequestOrigin,
        command: &Command,
    ) {
        // The last wait of the story changes nothing, so the student may already act during it.
        if self.judge.is_none() && origin == RequestOrigin::Console && self.is_in_last_wait() {
            self.start_judge();
        }
        let now = self.now();
        let Some(judge) = &mut self.judge else { return };
        let Some(exercise) = &self.scenario.exercise else { return };

        // Sample this moment, and return to the shortest sampling interval.
        judge.last_active_at = now;
        judge.next_sample_at = now;

        // Only the student's commands can be blamed: typed ones, and those of optional steps.
        let is_from_student = origin.step().is_none_or(|step| self.scenario.steps[step].optional);
        let request_index = is_from_student.then_some(self.issued.len());
        for (observed, simulated) in judge.observations.iter_mut().zip(&self.clusters) {
            observed.record_command(exercise, &simulated.cluster, command, request_index);
        }
    }

    /// Whether the active wait is the last line before the exercise.
    fn is_in_last_wait(&self) -> bool {
        let Some(wait) = &self.active_wait else { return false };
        let RequestOrigin::Step { line: wait_line, .. } = self.issued[wait.request_index].origin
        else {
            return false;
        };
        let story = &self.scenario.steps[..self.scenario.exercise_step()];
        let lines = story.iter().filter(|step| !step.optional).flat_map(|step| &step.lines);
        lines.last().is_some_and(|last| last.line_number == wait_line)
    }

    /// Starts the judge, unless it has started or the scenario has no exercise.
    fn start_judge(&mut self) {
        if self.judge.is_some() {
            return;
        }
        let Some(exercise) = &self.scenario.exercise else { return };

        let now = self.now();
        let kept_replicas = rules_to_watch(&self.scenario);
        let keeps_given_up_stopped = is_start_forbidden(&self.scenario);
        let observations = self.clusters.iter().map(|simulated| {
            let cluster = &simulated.cluster;
            let working_stores = WorkingStores::at_start(&self.scenario, cluster);
            Observations::at_start(
                exercise,
                &kept_replicas,
                keeps_given_up_stopped,
                working_stores,
                cluster,
            )
        });
        self.judge = Some(JudgeState {
            first_request: self.issued.len(),
            next_sample_at: now,
            last_active_at: now,
            observations: observations.collect(),
        });
    }

    /// Samples all clusters if a sample is due. Call it just before the clock advances.
    pub(in crate::run) fn sample_for_judge(&mut self) {
        let now = self.now();
        let Some(judge) = &mut self.judge else { return };
        let Some(exercise) = &self.scenario.exercise else { return };
        if now < judge.next_sample_at {
            return;
        }
        for (observed, simulated) in judge.observations.iter_mut().zip(&self.clusters) {
            observed.sample(exercise, &simulated.cluster);
        }

        // Sample less often the longer nothing has been done. A running TiUP command counts as
        // activity, since it keeps stopping and starting nodes.
        if self.clusters[0].cluster.tiup().is_busy() {
            judge.last_active_at = now;
        }
        let quiet_ms = now.since(judge.last_active_at);
        judge.next_sample_at = now.after(SECOND.max(quiet_ms / QUIET_TIME_DIVISOR));
    }
}

impl Observations {
    /// Records the cluster's state at the start of the exercise, as the baseline for harms.
    fn at_start(
        exercise: &Exercise,
        kept_replicas: &[KeptReplicas],
        keeps_given_up_stopped: bool,
        working_stores: WorkingStores,
        cluster: &Cluster,
    ) -> Observations {
        let tables = cluster.tidb().tables().map(|table| TableAtStart {
            id: table.id,
            name: table.name.clone(),
            was_writable: is_writable(cluster, &table.name),
            was_written: has_write_load(cluster, table.id),
        });
        let running = cluster.stores().filter(|store| store.is_running());
        Observations {
            started_at: cluster.now(),
            was_met_at_start: !evaluate_checks(&exercise.goals, cluster).contains(&false),
            met_since: None,
            is_on_time: false,
            tables: tables.collect(),
            running_at_start: running.map(|store| store.id()).collect(),
            lost_writes_at_start: cluster.client_stats().lost(),
            failed_writes_at_start: cluster.client_stats().given_up(RequestKind::Write),
            breaches: vec![None; exercise.rules.bans.len()],
            sampled_empty_regions: SortedSet::new(),
            seen_events: cluster.events().len(),
            commands: CommandLog::default(),
            before_commands: Vec::new(),
            outages: Outages::at_start(cluster),
            node_starts: NodeStarts::at_start(cluster.events()),
            keeps_given_up_stopped,
            replicas: kept_replicas
                .iter()
                .map(|rule| ReplicaWatch::at_start(rule, cluster))
                .collect(),
            working_stores,
            settings: SettingsLog::default(),
            downtime_ms: 0,
            last_down_sample: None,
        }
    }

    /// Records a command that the cluster is about to get. `request_index` is `None` for a command
    /// of the story.
    fn record_command(
        &mut self,
        exercise: &Exercise,
        cluster: &Cluster,
        command: &Command,
        request_index: Option<usize>,
    ) {
        self.record_last_outcome(exercise, cluster);
        self.commands.record(cluster.events(), request_index);
        let Some(request_index) = request_index else { return };
        let destruction = self.working_stores.record(cluster, command);
        let moment = BeforeCommand::new(exercise, cluster, command, request_index, destruction);
        self.before_commands.push(moment);
        self.settings.record(cluster, request_index);
        for watch in &mut self.replicas {
            watch.record(cluster, request_index);
        }
    }

    /// Either a sample or another command follows each command at the same moment.
    fn record_last_outcome(&mut self, exercise: &Exercise, cluster: &Cluster) {
        if let Some(last) = self.before_commands.last_mut() {
            last.record_outcome(exercise, cluster);
        }
    }

    /// Updates the downtime, the outages, the state of the goals, and the breaches of `never` rules
    /// (states that the exercise forbids).
    fn sample(&mut self, exercise: &Exercise, cluster: &Cluster) {
        let now = cluster.now();
        self.record_last_outcome(exercise, cluster);

        // Count the downtime since the previous sample, and see whether it continues.
        self.downtime_ms = self.downtime_ms(now);
        let has_unwritable_table =
            self.surviving_tables(cluster).any(|table| !is_writable(cluster, &table.name));
        self.last_down_sample = has_unwritable_table.then_some(now);
        self.outages.sample(cluster, has_unwritable_table, &self.commands);

        self.node_starts.sample(cluster.events(), &self.commands);
        self.sampled_empty_regions = self.empty_regions(cluster);
        self.seen_events = cluster.events().len();
        self.record_breaches(exercise, cluster);
        self.sample_goals(exercise, cluster);
    }

    /// The Regions that were created empty since the start. A recovery can finish just after it has
    /// created one, and the debrief then opens before the next sample.
    pub(super) fn empty_regions(&self, cluster: &Cluster) -> SortedSet<RegionId> {
        let mut regions = self.sampled_empty_regions.clone();
        for event in &cluster.events()[self.seen_events..] {
            if let EventKind::EmptyRegionCreated(region) = &event.kind {
                regions.insert(region.id);
            }
        }
        regions
    }

    /// Records the first breach of each `never` rule, which forbids a state of the cluster.
    fn record_breaches(&mut self, exercise: &Exercise, cluster: &Cluster) {
        for (breach, (ban, _)) in self.breaches.iter_mut().zip(&exercise.rules.bans) {
            let Ban::State(forbidden_state) = ban else { continue };
            if breach.is_none() && is_satisfied(forbidden_state, cluster) {
                // No particular event marks the breach, so blame the student's command behind the
                // latest event of any kind.
                let request_index = self.commands.cause_of_latest(cluster.events(), |_| true);
                *breach = Some(Breach { request_index });
            }
        }
    }

    /// Updates since when the goals have been met, and whether they were met within the time limit.
    fn sample_goals(&mut self, exercise: &Exercise, cluster: &Cluster) {
        let now = cluster.now();

        let are_goals_met = exercise.goals.iter().all(|goal| is_satisfied(goal, cluster));
        for watch in &mut self.replicas {
            watch.sample(cluster, are_goals_met);
        }
        let awaits_replicas = !exercise.rules.kept_replicas.is_empty()
            && self.replicas.iter().any(|watch| watch.short_since.is_some());

        // The goals do not count while TiUP is busy, since its remaining steps may undo them.
        let is_met = !cluster.tiup().is_busy()
            && are_goals_met
            && !awaits_replicas
            && self.reversible_harms(exercise, cluster).is_empty();

        // Goals that were reached in time and then held can no longer become late.
        let has_held = self.met_since.is_some_and(|since| now.since(since) >= exercise.hold_ms());
        if has_held && !self.is_late(exercise, now) {
            self.is_on_time = true;
        }

        self.met_since = is_met.then(|| self.met_since.unwrap_or(now));
    }

    /// The total time up to `now` in which some table was unwritable.
    pub(super) fn downtime_ms(&self, now: Millis) -> u64 {
        self.downtime_ms + self.last_down_sample.map_or(0, |at| now.since(at))
    }

    /// Whether the outage with which the exercise began has by itself lasted longer than `max_ms`.
    pub(super) fn initial_outage_exceeds(&self, max_ms: u64, now: Millis) -> bool {
        let was_down = self.tables.iter().any(|table| !table.was_writable);
        was_down && self.downtime_ms(now) > max_ms + self.outages.total_ms()
    }

    pub(super) fn lost_writes(&self, cluster: &Cluster) -> u64 {
        cluster.client_stats().lost().saturating_sub(self.lost_writes_at_start)
    }

    /// Whether reaching the goals has taken longer than the `within` rule allows.
    fn is_late(&self, exercise: &Exercise, now: Millis) -> bool {
        let taken_ms = self.met_since.unwrap_or(now).since(self.started_at);
        !self.is_on_time && exercise.rules.within_ms.is_some_and(|max_ms| taken_ms > max_ms)
    }

    /// The harms that cannot be undone: losses, forbidden states, and exceeded limits. The caller
    /// checks for forbidden commands.
    pub(super) fn final_harms(&self, exercise: &Exercise, cluster: &Cluster) -> Vec<Harm> {
        let rules = &exercise.rules;
        let now = cluster.now();
        let mut harms = Vec::new();

        for table in &self.tables {
            if !table.exists(cluster) && !rules.allowed_dropped.contains(&table.name) {
                harms.push(Harm::DroppedTable(table.name.clone()));
            }
        }
        if self.lost_writes(cluster) > rules.max_lost_writes {
            harms.push(Harm::LostWrites);
        }
        for ((ban, reason), breach) in rules.bans.iter().zip(&self.breaches) {
            if breach.is_some() {
                harms.push(Harm::Banned(ban.clone(), reason.clone()));
            }
        }
        if self.keeps_given_up_stopped {
            harms.extend(self.node_starts.lost_goals(exercise, cluster));
            harms.extend(self.node_starts.harms(cluster));
        }

        // The remaining limits apply only if the exercise sets them.
        let failed_writes =
            cluster.client_stats().given_up(RequestKind::Write) - self.failed_writes_at_start;
        if let Some(max) = rules.max_failed_writes
            && failed_writes > max
        {
            harms.push(Harm::Failures(max));
        }
        if let Some(max_ms) = rules.max_downtime_ms
            && self.downtime_ms(now) > max_ms
        {
            harms.push(Harm::Downtime(max_ms));
        }
        if let Some(max_ms) = rules.max_outage_ms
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

    /// The harms that the student can still undo: stopped stores, stopped client writes, tables
    /// that have become unwritable, and missing replicas.
    pub(super) fn reversible_harms(&self, exercise: &Exercise, cluster: &Cluster) -> Vec<Harm> {
        let stopped = self.running_at_start.iter().copied().filter(|id| {
            let is_running = cluster.store(*id).is_some_and(|store| store.is_running());
            !is_running && !is_removed(cluster, *id) && !exercise.allows_stopped(*id)
        });
        let mut harms: Vec<Harm> = stopped.map(Harm::StoppedStore).collect();

        let has_stopped_writes = self
            .surviving_tables(cluster)
            .any(|table| table.was_written && !has_write_load(cluster, table.id));
        if has_stopped_writes {
            harms.push(Harm::StoppedWrites);
        }

        // Only a table that was writable at the start counts, and not if an `allow` rule or a goal
        // of the exercise already says whether it has to be writable.
        let unwritable = self.surviving_tables(cluster).filter(|table| {
            table.was_writable
                && !exercise.decides_writability(&table.name)
                && !is_writable(cluster, &table.name)
        });
        harms.extend(unwritable.map(|table| Harm::Unwritable(table.name.clone())));

        if !exercise.rules.kept_replicas.is_empty() {
            harms.extend(self.replica_harms(cluster));
        }
        harms
    }

    /// The breaches of the watched rules on replicas, whether or not the exercise has those rules.
    pub(super) fn replica_harms(&self, cluster: &Cluster) -> Vec<Harm> {
        self.replicas.iter().filter_map(|watch| watch.harm(cluster)).collect()
    }

    pub(super) fn watch_of(&self, rule: &KeptReplicas) -> Option<&ReplicaWatch> {
        self.replicas.iter().find(|watch| watch.rule == *rule)
    }

    /// The initial tables that have not been dropped.
    fn surviving_tables(&self, cluster: &Cluster) -> impl Iterator<Item = &TableAtStart> {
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
        // `goal.holds` is false for a goal that begins with `not`.
        let demands_stop = |goal: &ConditionCheck| match (&goal.condition, goal.holds) {
            (Condition::Disconnected(stores) | Condition::Down(stores), true)
            | (Condition::Running(stores), false) => stores.contains(&store),
            _ => false,
        };
        self.rules.allowed_stopped.contains(&store) || self.goals.iter().any(demands_stop)
    }

    /// Whether an `allow` rule or a goal of the exercise already says if this table has to be
    /// writable. If so, the judge does not also report the unwritable table as a harm.
    fn decides_writability(&self, table: &str) -> bool {
        // `goal.holds` is false for a goal that begins with `not`.
        let covers_table = |goal: &ConditionCheck| match (&goal.condition, goal.holds) {
            (Condition::Writable(name), _) => name == table,
            // `not all regions led` asks for a Region without a leader, which may be any table's.
            (Condition::AllLed, false) => true,
            _ => false,
        };
        self.rules.allowed_unwritable.iter().any(|name| name == table)
            || self.goals.iter().any(covers_table)
    }
}

fn is_satisfied(check: &ConditionCheck, cluster: &Cluster) -> bool {
    holds(&check.condition, cluster) == check.holds
}

fn is_writable(cluster: &Cluster, table: &str) -> bool {
    holds(&Condition::Writable(table.to_owned()), cluster)
}

fn has_write_load(cluster: &Cluster, table: TableId) -> bool {
    let mut rates = cluster.clients().rates();
    rates.any(|(kind, id, rate)| kind == RequestKind::Write && id == table && rate > 0)
}

/// Whether the store has left the cluster, so that stopping it is no harm.
fn is_removed(cluster: &Cluster, store: StoreId) -> bool {
    cluster.pd().stores().get(&store).is_none_or(|record| record.state == StoreState::Tombstone)
}
