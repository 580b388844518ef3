//! Every incident of the library, at every step and in each of its releases.

use scenario::{Run, library};
use sim::health::{Code, Health};
use tests::console::type_line;
use tests::exam::{self, Score, truth};
use tests::operator::cluster;

/// For each incident, the finding that its last step shows in the release with the bug, and the
/// incident that the finding names.
const ENDINGS: [(&str, Code, &str); 15] = [
    ("cache-masks-the-change", Code::AddressLookup, "tikv-17875"),
    ("live-store-tombstone", Code::RegionUnreported, "live-store-tombstone"),
    ("pd-10350", Code::StoreOffline, "pd-10350"),
    ("pd-10924", Code::TiflashMissing, "pd-10924"),
    ("pd-6107", Code::RecoveryHangs, "pd-6107"),
    ("pd-9624", Code::DeadLearner, "tikv-18440"),
    ("recovered-region-refused", Code::RegionRefused, "recovered-region-refused"),
    ("tikv-12644", Code::RecoveryFailed, "tikv-12644"),
    ("tikv-17875", Code::AddressLookup, "tikv-17875"),
    ("tikv-18197", Code::RecoveryFailed, "tikv-18197"),
    ("tikv-18440", Code::DeadLearner, "tikv-18440"),
    ("tikv-18458", Code::DeadLearner, "tikv-18440"),
    ("tikv-18872", Code::SnapshotCanceled, "tikv-18872"),
    ("tikv-19980", Code::StoreBlacklisted, "tikv-19980"),
    ("tikv-9590", Code::AddressLookup, "tikv-9590"),
];

/// The incident that the diagnosis does not name. Only development builds had its bug, and PD's
/// files do not show the learners that it leaves on TiFlash.
const UNNAMED: &str = "pd-5044";

/// The incidents that no advice may cure. With two replicas, a restart would interrupt service for
/// the sake of harmless lookups. Files do not show a slow disk.
const INCURABLE: [&str; 2] = ["cache-masks-the-change", "pd-10924"];

/// The incident after so many of its steps.
pub(super) fn played(id: &str, side: usize, steps: usize) -> Run {
    let scenario = library::load(id).expect("it is in the library");
    let release = scenario.releases.into_iter().nth(side).expect("it has two releases");
    let mut run = Run::from_releases(scenario, &[release], None).expect("it is sound");
    for _ in 0..steps {
        run.start_next_step();
        run.finish_script();
    }
    run
}

pub(super) fn steps(id: &str) -> usize {
    library::load(id)
        .expect("it is in the library")
        .steps
        .iter()
        .filter(|step| !step.optional)
        .count()
}

mod slow {
    use super::*;

    #[test]
    fn each_incident_is_named_at_its_end_and_cured() {
        let named_count = library::incident_ids().filter(|id| *id != UNNAMED).count();
        assert_eq!(ENDINGS.len(), named_count, "a new incident needs a row");
        let (mut score, mut wrong) = (Score::default(), Vec::new());
        for (id, code, incident) in ENDINGS {
            let mut run = played(id, 0, steps(id));
            let (_, findings) = exam::diagnose(&mut run);
            if !findings.iter().any(|it| (it.code, it.incident) == (code, Some(incident))) {
                wrong.push(format!("{id} is not named: {:?}", exam::codes(&findings)));
            }
            let rounds = exam::treat(&mut run, id, &mut score);
            if rounds.is_err() != INCURABLE.contains(&id) {
                wrong.push(format!("{id}: {rounds:?}"));
            }
        }
        assert!(wrong.is_empty() && score.violations.is_empty(), "{}\n{score}", wrong.join("\n"));
    }

    #[test]
    fn no_step_gets_a_false_all_clear_or_harmful_advice() {
        let mut score = Score::default();
        for (id, side) in library::incident_ids().flat_map(|id| [(id, 0), (id, 1)]) {
            // The other test has the last step of the release with the bug.
            let is_ending_tested = side == 0 && id != UNNAMED;
            for step in 1..=steps(id) - usize::from(is_ending_tested) {
                // `proposed` logs the warning of 8.5.8 once and gives up. No release does, so the
                // diagnosis rightly takes that line for a loop.
                if (id, side, step) == ("tikv-17875", 1, 3) {
                    continue;
                }
                let (name, mut run) =
                    (format!("{id}, side {side}, step {step}"), played(id, side, step));
                if exam::diagnose(&mut run).0 != Health::Healthy {
                    exam::treat_once(&mut run, &name, &mut score);
                } else if !truth::faults(cluster(&run)).is_empty() {
                    // The files cannot show a fault before PD has noticed it, or a log has it.
                    type_line(&mut run, "wait 12m");
                    let faults = truth::faults(cluster(&run));
                    let is_false =
                        !faults.is_empty() && exam::diagnose(&mut run).0 == Health::Healthy;
                    score
                        .violations
                        .extend(is_false.then(|| format!("{name}: healthy despite {faults:?}")));
                }
            }
        }
        assert!(score.violations.is_empty(), "{score}");
    }
}
