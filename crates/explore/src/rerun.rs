//! Plays a run again with any release behaviors (`ReleaseBehaviors`) and any seed, and returns its
//! outcome.

use scenario::{ClusterConfig, Replay, Request, Run, RunRecord, SavedRun, Scenario, Wait};
use sim::config_error::ConfigError;
use sim::sorted::SortedSet;
use sim::{Cluster, EquivalentBehaviors, Millis, Refusal, Release, ReleaseBehaviors, Setup};

use crate::idle_time::{ProgressWatch, play_until_at_rest};
use crate::outcome::{Settling, current_harms};
use crate::script::ScriptAction;
use crate::{HarmKind, OutcomeFact, RunOutcome};

/// A run that can be simulated in any release.
pub(crate) trait Playable: Sync {
    /// Plays the run from the start. `seed_index` 0 is the run's own seed.
    fn play(&self, behaviors: ReleaseBehaviors, seed_index: u64) -> PlayResult;
}

/// The result of playing a run with one setting of the knobs.
pub(crate) struct PlayResult {
    pub(crate) outcome: RunOutcome,
    /// All settings of the knobs with which the run ends in exactly the same state.
    pub(crate) equivalent_behaviors: EquivalentBehaviors,
    #[cfg(test)]
    pub(crate) fingerprint: u64,
}

impl PlayResult {
    pub(crate) fn new(cluster: &Cluster, outcome: RunOutcome) -> PlayResult {
        PlayResult {
            outcome,
            equivalent_behaviors: cluster.equivalent_behaviors(),
            #[cfg(test)]
            fingerprint: cluster.fingerprint(),
        }
    }
}

/// A scenario or a saved run, for a [`Comparison`](crate::Comparison).
pub struct Rerun {
    scenario: Scenario,
    record: RunRecord,
    /// Whether the run consists of the scenario's steps, and not of recorded inputs. It then lasts
    /// until every wait has ended, but may skip the idle time after that.
    awaits_script: bool,
    /// The release that the user runs. A comparison plays its line first.
    pub own_release: Release,
}

impl Rerun {
    /// Repeats what was done to the first cluster of a run, or all steps if the run has not begun.
    pub fn from_saved(saved: SavedRun) -> Rerun {
        let SavedRun { scenario, mut record, .. } = saved;
        let awaits_script = record.start_all_steps(&scenario);
        record.keep_clusters(1);
        let own_release = record.clusters.first().map_or(scenario.releases[0], |config| {
            config.release.unwrap_or_else(|| Release::closest_to_behaviors(&config.behaviors))
        });
        Rerun { scenario, record, awaits_script, own_release }
    }

    /// Plays all steps of a story, but not the idle time between the last step and its `end`.
    pub fn from_story(story: &Scenario) -> Rerun {
        let mut saved = SavedRun::at_start(Scenario { end: Millis::ZERO, ..story.clone() });
        // For a scenario of the tour, `at_start` records the first step as played. Clear that, or
        // `from_saved` would take the run for one that has begun, and not play the other steps.
        saved.record.inputs = Vec::new();
        saved.record.until = Millis::ZERO;
        Rerun::from_saved(saved)
    }

    /// The minimum simulated time that the run takes in each release: its recorded length, or the
    /// sum of its steps' fixed waits if they are still to be played.
    pub fn min_duration(&self) -> Millis {
        if !self.awaits_script {
            return self.record.until;
        }
        let mut waited = Millis::ZERO;
        let steps = self.scenario.steps.iter().filter(|step| !step.optional);
        for line in steps.flat_map(|step| &step.lines) {
            if let Request::Wait(Wait::For(ms)) = line.request {
                waited = waited.after(ms);
            }
        }
        waited
    }

    /// The outcome in one release, with the run's own seed.
    pub fn outcome(&self, release: Release) -> RunOutcome {
        self.outcome_with(release.behaviors())
    }

    /// The outcome with any mixture of behaviors, with the run's own seed.
    pub fn outcome_with(&self, behaviors: ReleaseBehaviors) -> RunOutcome {
        self.play(behaviors, 0).outcome
    }
}

impl Playable for Rerun {
    /// Replays the recorded inputs, lets the cluster settle, and returns its lasting harms.
    fn play(&self, behaviors: ReleaseBehaviors, seed_index: u64) -> PlayResult {
        let seed = self.record.seed.wrapping_add(seed_index);
        let record = RunRecord {
            seed,
            clusters: vec![ClusterConfig::from_behaviors(behaviors)],
            ..self.record.clone()
        };
        let begun = Replay::begin(self.scenario.clone(), record);
        let (mut run, mut replay) = begun.expect("a run that was opened can be replayed");
        let mut watch = ProgressWatch::default();
        while let Some(until) = replay.perform_due_inputs(&mut run) {
            if self.awaits_script && run.is_idle() {
                break;
            }
            // Advance a minute at a time, to stop early if the release lacks a command.
            run.advance(until.min(run.now().after(sim::ids::MINUTE)));
            watch.observe(&run.clusters()[0].cluster);
            if let Some(command) = unsupported_command(&run) {
                return PlayResult::new(
                    &run.clusters()[0].cluster,
                    RunOutcome::NotApplicable(command),
                );
            }
        }
        let mut facts_at_rest = None;
        if self.awaits_script {
            run.finish_script();
            facts_at_rest = play_until_at_rest(&mut run, self.record.until, watch);
        }

        // Let the cluster settle, so that only lasting harms count.
        let mut facts = facts_at_rest.unwrap_or_else(|| settle(&mut run));
        let cluster = &run.clusters()[0].cluster;
        if let Some(command) = unsupported_command(&run) {
            return PlayResult::new(cluster, RunOutcome::NotApplicable(command));
        }
        add_past_events(&run, 0, &mut facts);
        PlayResult::new(cluster, RunOutcome::Ends(facts))
    }
}

/// Advances a run until the harms of its only cluster stop changing, and returns those harms.
fn settle(run: &mut Run) -> SortedSet<OutcomeFact> {
    let mut settling = Settling::begin(&run.clusters()[0].cluster);
    while let Some(until) = settling.next_sample_at(run.now()) {
        run.advance(until);
        settling.take_sample(&run.clusters()[0].cluster);
        // A run that has reached its maximum time or history size cannot advance any further.
        if run.limit().is_some() {
            break;
        }
    }
    settling.finish()
}

/// The facts about one cluster of a run at this moment. Unlike those of a [`RunOutcome`], some of
/// them may pass. Only a caller that has watched the run knows whether lookups have failed lately.
pub fn current_facts(
    run: &Run,
    cluster_index: usize,
    have_lookups_failed: bool,
) -> SortedSet<OutcomeFact> {
    let mut facts = current_harms(&run.clusters()[cluster_index].cluster, have_lookups_failed);
    add_past_events(run, cluster_index, &mut facts);
    facts
}

/// Adds the facts about what happened during the run: refused commands, and lost Regions.
fn add_past_events(run: &Run, cluster_index: usize, facts: &mut SortedSet<OutcomeFact>) {
    for (request, _) in refusals(run, cluster_index) {
        facts.insert(OutcomeFact { kind: HarmKind::Refused, subject: request.to_string() });
    }

    // A Region that was recreated empty has lost its rows, even if nobody wrote to it in the run.
    let cluster = &run.clusters()[cluster_index].cluster;
    for table in cluster.tidb().tables() {
        if cluster.client_stats().created_empty_in(table.id) > 0 {
            facts.insert(OutcomeFact { kind: HarmKind::LostWrites, subject: table.name.clone() });
        }
    }
}

/// The requests that a cluster has refused, each with the reason.
fn refusals(run: &Run, cluster_index: usize) -> impl Iterator<Item = (&Request, &Refusal)> {
    run.issued().iter().filter_map(move |issued| {
        let Some(scenario::ConsoleOutcome::Refused(refusal)) = &issued.outcomes[cluster_index]
        else {
            return None;
        };
        Some((&issued.request, refusal))
    })
}

/// The first command of the run that the release lacks, or that is not simulated in it.
fn unsupported_command(run: &Run) -> Option<String> {
    refusals(run, 0)
        .find(|(_, refusal)| is_unsupported(refusal))
        .map(|(request, _)| request.to_string())
}

/// Whether a command is refused because of the release, and not because of the cluster's state.
fn is_unsupported(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::NoOnlineRecovery
            | Refusal::RecoveryNotModelled
            | Refusal::NoAbort
            | Refusal::UnknownFlag(_)
            | Refusal::Config(ConfigError::NotInRelease { .. })
    )
}

/// A sequence of actions that a search tries. It is played on a bare cluster, which is quicker
/// than a `Run`.
pub(crate) struct Sequence<'a> {
    pub(crate) setup: &'a Setup,
    pub(crate) seed: u64,
    /// The actions that set the cluster up and let it warm up.
    pub(crate) prelude: &'a [ScriptAction],
    pub(crate) actions: &'a [ScriptAction],
}

impl Playable for Sequence<'_> {
    /// Applies the actions, lets the cluster settle, and returns its lasting harms. A refusal is
    /// not itself part of the outcome here, since random commands are often refused. Nor is a
    /// Region that was recreated empty, since the `expect` lines of a search's finding cannot state
    /// that.
    fn play(&self, behaviors: ReleaseBehaviors, seed_index: u64) -> PlayResult {
        let cluster = Cluster::new(self.setup, behaviors, self.seed.wrapping_add(seed_index));
        let mut cluster = cluster.expect("the search has checked its cluster");
        for action in self.prelude.iter().chain(self.actions) {
            if action.apply(&mut cluster).is_err_and(|refusal| is_unsupported(&refusal)) {
                return PlayResult::new(&cluster, RunOutcome::NotApplicable(action.to_string()));
            }
        }

        let mut settling = Settling::begin(&cluster);
        while let Some(until) = settling.next_sample_at(cluster.now()) {
            cluster.advance(until);
            settling.take_sample(&cluster);
        }
        PlayResult::new(&cluster, RunOutcome::Ends(settling.finish()))
    }
}
