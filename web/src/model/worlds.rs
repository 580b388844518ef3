//! Changes the clusters that a run compares: their releases and behaviors, and their number. Each
//! change edits the run's record, and replays the run from it.

use scenario::{ClusterConfig, MOST_WORLDS, Record, RunInput, Target};
use sim::Release;
use view::words::knob::{Knob, release_of};

use super::session::OnReady;
use super::{Model, Notice, Session, Update};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WorldMsg {
    /// Add a copy of the cluster at this index.
    Copy(usize),
    /// Remove the cluster at this index. The run that has it is saved, for Undo.
    Remove(usize),
}

impl Model {
    /// Adds or removes a cluster, and replays the run.
    pub(super) fn change_worlds(&mut self, msg: WorldMsg) -> Update {
        let mut record = self.runs.shown.record().into_owned();
        let count = record.worlds.len();
        match msg {
            WorldMsg::Copy(cluster) if cluster < count && count < MOST_WORLDS => {
                record.worlds.push(record.worlds[cluster]);
                copy_actions(&mut record, cluster, count);
                self.viewing.wants_both = true;
                self.show_worlds(record)
            }
            WorldMsg::Remove(cluster) if cluster < count && count > 1 => {
                record.worlds.remove(cluster);
                forget_actions(&mut record, cluster);
                self.console.target = None;

                // The run with the cluster is saved, so that Undo can bring it back.
                let old_number = self.runs.shown.number;
                let session = self.session_of(record);
                self.change_run(|runs| runs.show_beside(session));
                self.notice = Some(Notice::Removed(old_number));
                Update { redraw: true, effects: vec![self.kept()] }
            }
            WorldMsg::Copy(_) | WorldMsg::Remove(_) => Update::nothing(),
        }
    }

    pub(super) fn set_release(&mut self, cluster: usize, release: Release) -> Update {
        self.set_knobs(cluster, ClusterConfig::from_release(release))
    }

    /// Sets one behavior of a cluster to its value at `value_index`. The cluster then counts as the
    /// release that has these behaviors, or else as a mixture.
    pub(super) fn set_knob(
        &mut self,
        cluster: usize,
        behavior: Knob,
        value_index: usize,
    ) -> Update {
        let Some(config) = self.runs.shown.knobs().get(cluster).copied() else {
            return Update::nothing();
        };
        let behaviors = behavior.set(config.behaviors, value_index);
        self.set_knobs(cluster, ClusterConfig { release: release_of(&behaviors), behaviors })
    }

    /// Gives a cluster another release or other behaviors, and replays the run.
    fn set_knobs(&mut self, cluster: usize, config: ClusterConfig) -> Update {
        let mut record = self.runs.shown.record().into_owned();
        let Some(recorded) = record.worlds.get_mut(cluster) else { return Update::nothing() };
        *recorded = config;

        // An exercise needs the scenario's faulty release in the first cluster.
        if cluster == 0 {
            let faulty_release = self.runs.shown.scenario.releases[0];
            let warning = Notice::ExerciseNeeds(faulty_release);
            if config.release == Some(faulty_release) {
                self.notice.take_if(|notice| *notice == warning);
            } else if self.shows_exercise() {
                self.notice = Some(warning);
            }
        }
        self.show_worlds(record)
    }

    /// Replaces the current run with that of `record`, which has other clusters.
    fn show_worlds(&mut self, record: Record) -> Update {
        let session = self.session_of(record);
        self.change_run(|runs| runs.replace(session));
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// A new session with the current scenario and bookmarks, but another record.
    fn session_of(&self, record: Record) -> Session {
        let shown = &self.runs.shown;
        let mut session = Session::open(shown.scenario.clone(), record, OnReady::default());
        session.bookmarks = shown.bookmarks.clone();
        session
    }
}

/// Repeats each input that is only for the cluster `original` for its new `copy`, too.
fn copy_actions(record: &mut Record, original: usize, copy: usize) {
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
fn forget_actions(record: &mut Record, removed: usize) {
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

/// The index of the one cluster that an input is for. `None` if it is for all.
fn single_cluster(input: &mut RunInput) -> Option<&mut usize> {
    match input {
        RunInput::Issue { target: Target::One(cluster), .. }
        | RunInput::SetKnobs { world: cluster, .. } => Some(cluster),
        RunInput::StartStep(_)
        | RunInput::Issue { target: Target::All, .. }
        | RunInput::NameCause(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use scenario::Input;
    use sim::Millis;

    use super::*;

    fn record(targets: &[Target]) -> Record {
        let request = scenario::parse("stop store 6").expect("it is in the grammar");
        let action =
            |target: &Target| RunInput::Issue { request: request.clone(), target: *target };
        let input = |target| Input { at: Millis(5), action: action(target) };
        Record {
            scenario: String::new(),
            seed: 0,
            worlds: Vec::new(),
            inputs: targets.iter().map(input).collect(),
            until: Millis(5),
        }
    }

    #[test]
    fn a_copy_has_done_what_its_model_did() {
        let mut copied = record(&[Target::One(0), Target::All, Target::One(1)]);
        copy_actions(&mut copied, 1, 2);
        let expected = [Target::One(0), Target::All, Target::One(1), Target::One(2)];
        assert_eq!(copied, record(&expected));
    }

    #[test]
    fn without_a_world_the_others_did_what_they_did() {
        let mut left = record(&[Target::One(0), Target::All, Target::One(1), Target::One(2)]);
        forget_actions(&mut left, 1);
        assert_eq!(left, record(&[Target::One(0), Target::All, Target::One(1)]));
    }
}
