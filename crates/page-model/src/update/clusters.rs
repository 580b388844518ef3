//! Changes the clusters that a run compares: their releases and behaviors, and their number. Each
//! change edits the run's record, and replays the run from it.

use scenario::{ClusterConfig, ClusterTarget, MAX_CLUSTERS, RunInput, RunRecord};
use sim::Release;
use view::words::behavior::{ReleaseBehavior, release_with_behaviors};

use crate::Model;
use crate::choices::notice::Notice;
use crate::messages::{ClusterMsg, Update};
use crate::runs::session::{AfterReplay, Session};

impl Model {
    /// Adds or removes a cluster, and replays the run.
    pub(crate) fn handle_clusters(&mut self, msg: ClusterMsg) -> Update {
        let mut record = self.runs.current.record().into_owned();
        let count = record.clusters.len();
        match msg {
            ClusterMsg::Copy(cluster) if cluster < count && count < MAX_CLUSTERS => {
                let copy = count;
                record.clusters.push(record.clusters[cluster]);
                copy_cluster_inputs(&mut record, cluster, copy);
                // Show the clusters side by side, although the copy still looks like its original.
                self.choices.viewing.wants_both = true;
                self.replay_with_record(record)
            }
            ClusterMsg::Remove(cluster) if cluster < count && count > 1 => {
                record.clusters.remove(cluster);
                remove_cluster_inputs(&mut record, cluster);
                // The console's target is an index, which may now mean another cluster.
                self.choices.console.target = None;

                // The run with the cluster is saved, so that Undo can bring it back.
                let old_number = self.runs.current.number;
                let session = self.session_with_record(record);
                self.change_run(|runs| runs.show_keeping_previous(session));
                self.choices.notice = Some(Notice::ClusterRemoved(old_number));
                Update { redraw: true, effects: vec![self.persist_runs()] }
            }
            // The cluster does not exist, or there would be too many clusters, or none.
            ClusterMsg::Copy(_) | ClusterMsg::Remove(_) => Update::nothing(),
        }
    }

    pub(crate) fn set_release(&mut self, cluster: usize, release: Release) -> Update {
        self.set_behaviors(cluster, ClusterConfig::from_release(release))
    }

    /// Sets one behavior of a cluster to its value at `value_index`. The cluster then counts as the
    /// release that has these behaviors, or else as a mixture.
    pub(crate) fn set_behavior(
        &mut self,
        cluster: usize,
        behavior: ReleaseBehavior,
        value_index: usize,
    ) -> Update {
        let Some(config) = self.runs.current.behaviors().get(cluster).copied() else {
            return Update::nothing();
        };
        let behaviors = behavior.set(config.behaviors, value_index);
        self.set_behaviors(
            cluster,
            ClusterConfig { release: release_with_behaviors(&behaviors), behaviors, version: None },
        )
    }

    /// Gives a cluster another release or other behaviors, and replays the run.
    fn set_behaviors(&mut self, cluster: usize, config: ClusterConfig) -> Update {
        let mut record = self.runs.current.record().into_owned();
        let Some(recorded) = record.clusters.get_mut(cluster) else { return Update::nothing() };
        *recorded = config;

        // An exercise needs the scenario's faulty release in the first cluster. Warn if that
        // cluster gets another release, and withdraw the warning when it gets the faulty one back.
        if cluster == 0 {
            let faulty_release = self.runs.current.scenario.releases[0];
            let warning = Notice::ExerciseNeedsRelease(faulty_release);
            if config.release == Some(faulty_release) {
                self.choices.notice.take_if(|notice| *notice == warning);
            } else if self.state().shows_exercise() {
                self.choices.notice = Some(warning);
            }
        }
        self.replay_with_record(record)
    }

    /// Replaces the current run with that of `record`, which has other clusters.
    fn replay_with_record(&mut self, record: RunRecord) -> Update {
        let session = self.session_with_record(record);
        self.change_run(|runs| runs.replace(session));
        Update { redraw: true, effects: vec![self.persist_runs()] }
    }

    /// A new session with the current scenario and bookmarks, but another record.
    fn session_with_record(&self, record: RunRecord) -> Session {
        let shown = &self.runs.current;
        let mut session = Session::open(shown.scenario.clone(), record, AfterReplay::default());
        session.bookmarks = shown.bookmarks.clone();
        session.keeps_names = shown.keeps_names;
        session
    }
}

/// Repeats each input that is only for the cluster `original` for its new `copy`, too.
fn copy_cluster_inputs(record: &mut RunRecord, original: usize, copy: usize) {
    let mut inputs = Vec::with_capacity(record.inputs.len());
    for input in record.inputs.drain(..) {
        let mut repeated = input.clone();
        inputs.push(input);
        if let Some(cluster) = single_cluster(&mut repeated.action)
            && *cluster == original
        {
            *cluster = copy;
            inputs.push(repeated);
        }
    }
    record.inputs = inputs;
}

/// Drops the inputs that were only for the `removed` cluster, and renumbers the clusters after it.
fn remove_cluster_inputs(record: &mut RunRecord, removed: usize) {
    record.inputs.retain_mut(|input| {
        let Some(cluster) = single_cluster(&mut input.action) else { return true };
        if *cluster == removed {
            return false;
        }
        if *cluster > removed {
            *cluster -= 1;
        }
        true
    });
}

/// The index of the one cluster that an input is for, to be changed in place. `None` if the input
/// is for all clusters.
fn single_cluster(input: &mut RunInput) -> Option<&mut usize> {
    match input {
        RunInput::Issue { target: ClusterTarget::One(cluster), .. }
        | RunInput::SetBehaviors { cluster_index: cluster, .. } => Some(cluster),
        RunInput::StartStep(_)
        | RunInput::Issue { target: ClusterTarget::All, .. }
        | RunInput::NameCause(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use scenario::RecordedInput;
    use sim::Millis;

    use super::*;

    fn record(targets: &[ClusterTarget]) -> RunRecord {
        let request = scenario::parse("stop store 6").expect("it is in the grammar");
        let action =
            |target: &ClusterTarget| RunInput::Issue { request: request.clone(), target: *target };
        let input = |target| RecordedInput { at: Millis(5), action: action(target) };
        RunRecord {
            scenario_id: String::new(),
            seed: 0,
            clusters: Vec::new(),
            inputs: targets.iter().map(input).collect(),
            until: Millis(5),
            exercise: None,
        }
    }

    #[test]
    fn a_copy_has_done_what_its_model_did() {
        let mut copied =
            record(&[ClusterTarget::One(0), ClusterTarget::All, ClusterTarget::One(1)]);
        copy_cluster_inputs(&mut copied, 1, 2);
        let expected = [
            ClusterTarget::One(0),
            ClusterTarget::All,
            ClusterTarget::One(1),
            ClusterTarget::One(2),
        ];
        assert_eq!(copied, record(&expected));
    }

    #[test]
    fn without_a_cluster_the_others_did_what_they_did() {
        let mut left = record(&[
            ClusterTarget::One(0),
            ClusterTarget::All,
            ClusterTarget::One(1),
            ClusterTarget::One(2),
        ]);
        remove_cluster_inputs(&mut left, 1);
        assert_eq!(
            left,
            record(&[ClusterTarget::One(0), ClusterTarget::All, ClusterTarget::One(1)])
        );
    }
}
