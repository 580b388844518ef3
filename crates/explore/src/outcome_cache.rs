//! Caches the outcomes of a run, so that releases that behave the same in it share one simulation.
//!
//! Each simulation reports all the knob settings with which it would have gone the same way. Any
//! other setting is simulated from the start: raft-rs cannot clone a node, so a copy from before
//! the first difference would cost as much as simulating up to it.

use std::sync::{Mutex, MutexGuard};

use sim::ReleaseBehaviors;

use crate::RunOutcome;
use crate::rerun::{PlayResult, Playable};

/// The outcomes of one run so far. Threads share the cache, and their order affects no outcome.
pub(crate) struct OutcomeCache<'a, P> {
    run: &'a P,
    /// Each result with the index of its seed.
    known: Mutex<Vec<(u64, PlayResult)>>,
}

impl<'a, P: Playable> OutcomeCache<'a, P> {
    pub(crate) fn new(run: &'a P) -> Self {
        OutcomeCache { run, known: Mutex::default() }
    }

    /// The outcome with these behaviors, simulated unless it is cached. `seed_index` 0 is the run's
    /// own seed.
    pub(crate) fn outcome(&self, behaviors: ReleaseBehaviors, seed_index: u64) -> RunOutcome {
        let is_match = |(index, result): &&(u64, PlayResult)| {
            *index == seed_index && result.equivalent_behaviors.contains(&behaviors)
        };
        if let Some((_, result)) = self.known().iter().find(is_match) {
            return result.outcome.clone();
        }

        let result = self.run.play(behaviors, seed_index);
        let outcome = result.outcome.clone();
        self.known().push((seed_index, result));
        outcome
    }

    fn known(&self) -> MutexGuard<'_, Vec<(u64, PlayResult)>> {
        self.known.lock().expect("nothing panics with the lock")
    }
}

#[cfg(test)]
mod tests {
    use scenario::{SavedRun, library};
    use sim::Release;
    use sim::prng::Prng;

    use super::*;
    use crate::Rerun;
    use crate::rerun::Sequence;
    use crate::script::ScriptGenerator;

    /// Plays a run from the start in each of these releases, and holds every play against each
    /// other that it claims to serve. Returns the number of such pairs.
    fn shared_plays(run: &impl Playable, releases: &[Release], name: &str) -> usize {
        let plays: Vec<_> = releases.iter().map(|it| (it, run.play(it.behaviors(), 0))).collect();
        let mut shared = 0;
        for (release, play) in &plays {
            for (other, own) in &plays {
                if release != other && play.equivalent_behaviors.contains(&other.behaviors()) {
                    let [claimed, real] = [play, own].map(|it| (it.fingerprint, &it.outcome));
                    assert_eq!(claimed, real, "{name}: {release} does not stand for {other}");
                    shared += 1;
                }
            }
        }
        shared
    }

    mod slow {
        use super::*;

        /// A run also waits for conditions, which read the cluster from outside.
        #[test]
        fn a_shared_play_of_an_incident_is_that_of_each_release() {
            for id in ["pd-9624", "tikv-17875", "pd-10350"] {
                let run = Rerun::from_saved(SavedRun::at_start(
                    library::load(id).expect("it is in the library"),
                ));
                assert!(shared_plays(&run, &Release::ALL, id) > 0, "{id}");
            }
        }
    }

    mod random {
        use super::*;

        #[test]
        fn a_shared_play_of_a_random_sequence_is_that_of_each_release() {
            let setup = library::load(library::PLAYGROUND).expect("it is in the library").setup;
            let (mut shared, mut pairs) = (0, 0);
            for seed in seeds::range(16) {
                let actions = ScriptGenerator::generate_ordinary(&mut Prng::new(seed), &setup);
                let sequence = Sequence { setup: &setup, seed, prelude: &[], actions: &actions };
                shared += shared_plays(&sequence, &Release::ALL, &format!("seed {seed}"));
                pairs += Release::ALL.len() * (Release::ALL.len() - 1);
            }
            assert!(
                pairs / 10 < shared && shared < pairs,
                "{shared} of {pairs} pairs share a play"
            );
        }
    }
}
