//! Random runs: from a seed alone a small cluster, and a string of commands that operators, bad
//! luck and mistakes could bring upon it. Tests take hundreds of seeds through it and compare, also
//! natively with wasm: the same seed has to end at the same fingerprint everywhere.
//!
//! The plan is made before the run and does not look at it, so a plan can be printed, shortened and
//! played in slices of any size. The sweep plays plans that begin with a whole
//! cluster, lets operators repair it afterwards ([`convergence`]), and judges what it has come to
//! ([`anomaly`]); where something fails, [`shrink`] looks for less that fails the same way.

mod detection;
mod setup_generator;
pub mod anomaly;
pub mod limits;
pub mod convergence;
pub mod shrink;
pub mod summary;

#[cfg(test)]
mod tests;

use std::fmt;

pub use explore::script::Action;
use explore::script::Script;
use sim::ids::SECOND;
use sim::invariants::Broken;
use sim::prng::Prng;
use sim::{Cluster, Millis, Release, Setup};

use setup_generator::{Beginning, SetupGenerator};

/// How a random run ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunResult {
    /// The digest of the whole run.
    pub fingerprint: u64,
    /// The invariants it broke: none, unless the simulation has a defect.
    pub broken: Vec<Broken>,
    pub events: usize,
}

/// Runs the plan of this seed. A few milliseconds of real time.
pub fn random_run(seed: u64) -> RunResult {
    Plan::of(seed).run(SECOND)
}

/// One number for the fingerprints of all these seeds, for comparing many runs at once.
pub fn digest(seeds: std::ops::Range<u64>) -> u64 {
    // FNV-1a, a whole fingerprint at a time.
    let fold = |digest: u64, print: u64| (digest ^ print).wrapping_mul(0x0000_0100_0000_01B3);
    seeds.map(|seed| random_run(seed).fingerprint).fold(0xCBF2_9CE4_8422_2325, fold)
}

/// A cluster and what is to happen to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The seed it was drawn from, and that the cluster is given.
    pub seed: u64,
    pub setup: Setup,
    /// The release it begins with.
    pub release: Release,
    /// What happens, one after the other.
    pub actions: Vec<Action>,
}

/// Writes the actions as lines of a scenario, where the grammar has them.
impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "# seed {}, {}", self.seed, self.release)?;
        self.actions.iter().try_for_each(|action| writeln!(f, "{action}"))
    }
}

impl Plan {
    pub fn of(seed: u64) -> Plan {
        let mut prng = Prng::new(seed);
        let release = prng.one_of(&Release::ALL);
        let setup = SetupGenerator { prng: &mut prng, beginning: Beginning::Anything }.setup();
        let actions = Script::draw(&mut prng, &setup, seed, true);
        Plan { seed, setup, release, actions }
    }

    /// The plan that this seed stands for in the sweep: a cluster that is whole at first and stays
    /// on one release. The same seed means the same cluster and actions under every release.
    pub fn under(seed: u64, release: Release) -> Plan {
        let mut prng = Prng::new(seed);
        let setup = SetupGenerator { prng: &mut prng, beginning: Beginning::Whole }.setup();
        let actions = Script::draw(&mut prng, &setup, seed, false);
        Plan { seed, setup, release, actions }
    }

    /// Runs it, looking at every invariant each time that `slice_ms` milliseconds have
    /// passed.
    ///
    /// # Panics
    /// If `slice_ms` is 0.
    pub fn run(&self, slice_ms: u64) -> RunResult {
        let cluster = self.play_through(slice_ms);
        RunResult {
            fingerprint: cluster.fingerprint(),
            broken: cluster.broken_invariants().to_vec(),
            events: cluster.events().len(),
        }
    }

    /// The cluster at the end of the plan.
    fn play_through(&self, slice_ms: u64) -> Cluster {
        assert!(0 < slice_ms, "time has to pass");
        let cluster = Cluster::new(&self.setup, self.release.knobs(), self.seed);
        let mut cluster = cluster.expect("a drawn setup keeps the rules of setups");
        for action in &self.actions {
            match action {
                Action::Wait(ms) => advance(&mut cluster, *ms, slice_ms),
                // Refused commands are part of the plan; what they may not do is tested.
                Action::Command(_) | Action::Upgrade(_) => _ = action.apply(&mut cluster),
            }
        }
        cluster
    }
}

fn advance(cluster: &mut Cluster, ms: u64, slice_ms: u64) {
    let until = cluster.now().after(ms);
    while cluster.now() < until {
        let next = Millis(cluster.now().0.saturating_add(slice_ms));
        cluster.advance(next.min(until));
    }
}
