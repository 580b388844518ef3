//! Random runs. A seed determines a [`RandomPlan`]: a small cluster, and a sequence of faults and
//! commands. Tests run hundreds of seeds, also in wasm: the same seed has to end with the same
//! fingerprint everywhere.
//!
//! A plan is generated before the run and does not depend on it, so it can be printed, shortened
//! and played in time slices of any size. The sweep plays plans that begin with a healthy cluster,
//! repairs the cluster afterwards as an administrator would ([`convergence`]), and classifies what
//! is still wrong ([`anomaly`]). [`shrink`] reduces a failing plan. Start at `SweepRun`.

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

pub use explore::script::ScriptAction;
use explore::script::ScriptGenerator;
use sim::ids::SECOND;
use sim::invariants::Violation;
use sim::prng::Prng;
use sim::{Cluster, Millis, Release, Setup};

use setup_generator::{InitialHealth, SetupGenerator};

/// How a random run ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunResult {
    /// The digest of the whole run.
    pub fingerprint: u64,
    /// The invariants it broke: none, unless the simulation has a defect.
    pub violations: Vec<Violation>,
    pub events: usize,
}

/// Runs the plan of this seed. A few milliseconds of real time.
pub fn random_run(seed: u64) -> RunResult {
    RandomPlan::from_seed(seed).run(SECOND)
}

/// One number for the fingerprints of all these seeds, for comparing many runs at once.
pub fn digest(seeds: std::ops::Range<u64>) -> u64 {
    // FNV-1a, a whole fingerprint at a time.
    let fold =
        |digest: u64, fingerprint: u64| (digest ^ fingerprint).wrapping_mul(0x0000_0100_0000_01B3);
    const FNV_OFFSET_BASIS: u64 = 0xCBF2_9CE4_8422_2325;
    seeds.map(|seed| random_run(seed).fingerprint).fold(FNV_OFFSET_BASIS, fold)
}

/// A cluster, and the actions to apply to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RandomPlan {
    /// The seed it was drawn from, and that the cluster is given.
    pub seed: u64,
    pub setup: Setup,
    /// The release it begins with.
    pub release: Release,
    /// The waits, commands and upgrades, in order.
    pub actions: Vec<ScriptAction>,
}

/// Writes the actions as lines of a scenario, where the grammar has them.
impl fmt::Display for RandomPlan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "# seed {}, {}", self.seed, self.release)?;
        self.actions.iter().try_for_each(|action| writeln!(f, "{action}"))
    }
}

impl RandomPlan {
    /// The plan of a seed, with any initial state, a random release and upgrades on the way.
    pub fn from_seed(seed: u64) -> RandomPlan {
        let mut prng = Prng::new(seed);
        let release = prng.one_of(&Release::ALL);
        let setup = SetupGenerator { prng: &mut prng, health: InitialHealth::Anything }.setup();
        let actions = ScriptGenerator::generate_actions(&mut prng, &setup, seed, true);
        RandomPlan { seed, setup, release, actions }
    }

    /// The plan of a seed in the sweep: a cluster that is healthy at first and stays on one
    /// release. The same seed gives the same cluster and actions under every release.
    pub fn for_release(seed: u64, release: Release) -> RandomPlan {
        let mut prng = Prng::new(seed);
        let setup = SetupGenerator { prng: &mut prng, health: InitialHealth::Healthy }.setup();
        let actions = ScriptGenerator::generate_actions(&mut prng, &setup, seed, false);
        RandomPlan { seed, setup, release, actions }
    }

    /// Runs the plan, checking every invariant after each `slice_ms` milliseconds.
    ///
    /// # Panics
    /// If `slice_ms` is 0.
    pub fn run(&self, slice_ms: u64) -> RunResult {
        let cluster = self.play_through(slice_ms);
        RunResult {
            fingerprint: cluster.fingerprint(),
            violations: cluster.violations().to_vec(),
            events: cluster.events().len(),
        }
    }

    /// Plays the plan in time slices of `slice_ms`, and returns the cluster at its end.
    fn play_through(&self, slice_ms: u64) -> Cluster {
        assert!(slice_ms > 0, "time has to pass");
        let cluster = Cluster::new(&self.setup, self.release.behaviors(), self.seed);
        let mut cluster = cluster.expect("a drawn setup keeps the rules of setups");
        for action in &self.actions {
            match action {
                ScriptAction::Wait(ms) => advance(&mut cluster, *ms, slice_ms),
                // A plan may contain commands that are refused; other tests cover refusals.
                ScriptAction::Command(_) | ScriptAction::Upgrade(_) => {
                    _ = action.apply(&mut cluster)
                }
            }
        }
        cluster
    }
}

/// Advances the cluster by `ms`, in slices of at most `slice_ms`.
fn advance(cluster: &mut Cluster, ms: u64, slice_ms: u64) {
    let until = cluster.now().after(ms);
    while cluster.now() < until {
        let next = Millis(cluster.now().0.saturating_add(slice_ms));
        cluster.advance(next.min(until));
    }
}
