//! Every incident of the library, at every step and in each of its releases.

use scenario::incidents::{INCIDENTS, Incident};
use scenario::{Run, library};
use sim::health::Health;
use tests::console::type_line;
use tests::exam::{self, Score, truth};
use tests::operator::cluster;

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

    /// The incidents whose bug the diagnosis does not name.
    const WITHOUT_NAMED_BUG: [&str; 1] = ["pd-5044"];

    #[test]
    fn each_incident_ends_with_the_verdict_and_the_bug_of_its_entry() {
        let (mut score, mut wrong) = (Score::default(), Vec::new());
        for &Incident { id, verdict, named_bug, .. } in INCIDENTS {
            let mut run = played(id, 0, steps(id));
            let (health, findings) = exam::diagnose(&mut run);
            if health != verdict {
                wrong.push(format!("{id}: the verdict is {health:?}, not {verdict:?}"));
            }

            let Some(bug) = named_bug else {
                if !WITHOUT_NAMED_BUG.contains(&id) {
                    wrong.push(format!("{id}: set `named_bug`, or add it to WITHOUT_NAMED_BUG"));
                }
                continue;
            };
            let named: Vec<_> = findings.iter().map(|found| (found.code, found.incident)).collect();
            if !named.contains(&(bug.finding, Some(bug.incident))) {
                wrong.push(format!("{id}: `named_bug` is none of {named:?}"));
            }
            let rounds = exam::treat(&mut run, id, &mut score);
            if rounds.is_ok() != bug.is_curable {
                wrong.push(format!("{id}: `is_curable` is wrong, as the advice gives {rounds:?}"));
            }
        }
        assert!(wrong.is_empty(), "see crates/scenario/src/incidents.rs:\n{}", wrong.join("\n"));
        assert!(score.violations.is_empty(), "{score}");
    }

    #[test]
    fn no_step_gets_a_false_all_clear_or_harmful_advice() {
        let mut score = Score::default();
        for (incident, side) in INCIDENTS.iter().flat_map(|entry| [(entry, 0), (entry, 1)]) {
            let id = incident.id;
            // The other test has the last step of the release with the bug.
            let is_ending_tested = side == 0 && incident.named_bug.is_some();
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
