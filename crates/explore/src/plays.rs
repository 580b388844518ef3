//! Caches the outcomes of a run, so that releases that behave the same in it share one simulation.
//!
//! Each simulation reports all the knob settings with which it would have gone the same way. Any
//! other setting is simulated from the start: raft-rs cannot clone a node, so a copy from before
//! the first difference would cost as much as simulating up to it.

use std::sync::{Mutex, MutexGuard};

use sim::Knobs;

use crate::Outcome;
use crate::rerun::{Play, Playable};

/// The outcomes of one run so far. Threads share the cache, and their order affects no outcome.
pub(crate) struct Plays<'a, P> {
    run: &'a P,
    /// Each result with the index of its seed.
    known: Mutex<Vec<(u64, Play)>>,
}

impl<'a, P: Playable> Plays<'a, P> {
    pub(crate) fn of(run: &'a P) -> Self {
        Plays { run, known: Mutex::default() }
    }

    /// The outcome with these behaviors, simulated unless it is cached. `seed_index` 0 is the run's
    /// own seed.
    pub(crate) fn outcome(&self, knobs: Knobs, seed_index: u64) -> Outcome {
        let is_match =
            |(index, result): &&(u64, Play)| *index == seed_index && result.alike.contains(&knobs);
        if let Some((_, result)) = self.known().iter().find(is_match) {
            return result.outcome.clone();
        }

        let result = self.run.play(knobs, seed_index);
        let outcome = result.outcome.clone();
        self.known().push((seed_index, result));
        outcome
    }

    fn known(&self) -> MutexGuard<'_, Vec<(u64, Play)>> {
        self.known.lock().expect("nothing panics with the lock")
    }
}

#[cfg(test)]
mod tests {
    use scenario::{Saved, library};
    use sim::Release;
    use sim::prng::Prng;

    use super::*;
    use crate::Rerun;
    use crate::rerun::Sequence;
    use crate::script::Script;

    /// Plays a run from the start in each of these releases, and holds every play against each
    /// other that it claims to serve. Returns the number of such pairs.
    fn shared_plays(run: &impl Playable, releases: &[Release], name: &str) -> usize {
        let plays = Vec::from_iter(releases.iter().map(|it| (it, run.play(it.knobs(), 0))));
        let mut shared = 0;
        for (release, play) in &plays {
            for (other, own) in &plays {
                if release != other && play.alike.contains(&other.knobs()) {
                    let [claimed, real] = [play, own].map(|it| (it.fingerprint, &it.outcome));
                    assert_eq!(claimed, real, "{name}: {release} does not stand for {other}");
                    shared += 1;
                }
            }
        }
        shared
    }

    #[test]
    fn a_shared_play_of_a_random_sequence_is_that_of_each_release() {
        let setup = library::load(library::PLAYGROUND).expect("it is in the library").setup;
        let (mut shared, mut pairs) = (0, 0);
        for seed in seeds::range(3, 16) {
            let actions = Script::ordinary(&mut Prng::new(seed), &setup);
            let sequence = Sequence { setup: &setup, seed, prelude: &[], actions: &actions };
            shared += shared_plays(&sequence, &Release::ALL, &format!("seed {seed}"));
            pairs += Release::ALL.len() * (Release::ALL.len() - 1);
        }
        assert!(pairs / 10 < shared && shared < pairs, "{shared} of {pairs} pairs share a play");
    }

    /// A run also waits for conditions, which read the cluster from outside.
    #[test]
    fn a_shared_play_of_an_incident_is_that_of_each_release() {
        for id in ["pd-9624", "tikv-17875", "pd-10350"] {
            let run = Rerun::of(Saved::opening(library::load(id).expect("it is in the library")));
            assert!(0 < shared_plays(&run, &Release::ALL, id), "{id}");
        }
    }
}
