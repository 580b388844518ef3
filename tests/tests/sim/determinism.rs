//! The same seed and the same commands make the same run: again, in slices of any size, and on
//! every machine. No seed breaks an invariant.

use std::collections::BTreeSet;

use scenario::{Run, RunRecord, library};
use sim::Millis;
use sim::ids::MINUTE;
use sim_checks::sweep::{RandomPlan, digest, random_run};
use tests::golden;

/// Seeds whose fingerprints are compared, also natively with wasm.
const COMPARED: std::ops::Range<u64> = 0..200;
/// The number of seeds whose invariants are looked at. `cargo xtask sweep` looks at many more.
const CHECKED: u64 = 500;

mod slow {
    use super::*;

    #[test]
    fn runs_are_as_recorded() {
        let printed = format!(
            "# The digest of the random runs of seeds {} to {}, the same natively and in wasm.\n\
             # Recorded by `UPDATE_EXPECT=1 cargo test -p tests determinism`.\n{:016x}\n",
            COMPARED.start,
            COMPARED.end - 1,
            digest(COMPARED)
        );
        golden::compare("sweep.txt", &printed);
    }

    #[test]
    fn the_incident_is_the_same_when_it_is_played_again_from_its_record() {
        let scenario = || library::load("tikv-18440").expect("it is in the library");
        for seed in [None, Some(1)] {
            let run = Run::from_releases(scenario(), &scenario().releases, seed);
            let mut run = run.expect("it is right");
            run.start_all_steps();
            while run.now() < Millis(20 * MINUTE) {
                run.advance(run.now().after(7_001));
            }
            let record: &RunRecord = run.record();
            let again = Run::replay(scenario(), record).expect("it was just recorded");
            assert_eq!(again.now(), run.now());
            for (a, b) in again.clusters().iter().zip(run.clusters()) {
                assert_eq!(a.cluster.fingerprint(), b.cluster.fingerprint(), "{:?}", b.release);
                assert_eq!(a.cluster.events(), b.cluster.events(), "{:?}", b.release);
            }
        }
    }
}

mod random {
    use super::*;

    #[test]
    fn no_seed_breaks_an_invariant() {
        for seed in seeds::sample(100, CHECKED) {
            let outcome = random_run(seed);
            assert!(
                outcome.violations.is_empty(),
                "{}\n{:?}",
                RandomPlan::from_seed(seed),
                outcome.violations
            );
            assert!(outcome.events > 0, "seed {seed}: nothing happened");
        }
    }

    #[test]
    fn the_seed_changes_a_run_and_the_slicing_of_time_does_not() {
        let mut fingerprints = BTreeSet::new();
        for seed in seeds::range(COMPARED.end).step_by(5) {
            let plan = RandomPlan::from_seed(seed);
            let whole = plan.run(u64::MAX);
            assert!(fingerprints.insert(whole.fingerprint), "seed {seed} repeats another's run");
            for slice_ms in [9, 130, 16_667] {
                assert_eq!(plan.run(slice_ms), whole, "seed {seed}, slices of {slice_ms} ms");
            }
        }
    }
}
