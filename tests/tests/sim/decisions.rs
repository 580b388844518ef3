//! The record of decisions, in the incidents of the library.

use std::fmt::Write;

use scenario::{ClusterConfig, Run, Scenario, library};
use sim::decision::Decision;
use sim::{Release, ReleaseBehaviors};

/// The decisions of a whole run that a cluster with the `other` behaviors would not have made.
fn decisions(scenario: &Scenario, own: ReleaseBehaviors, other: ReleaseBehaviors) -> Vec<Decision> {
    let mut run = Run::new(scenario.clone(), &[ClusterConfig::from_behaviors(own)], None)
        .expect("its cluster is right");
    run.run_to_end();
    let all = run.clusters()[0].cluster.decisions().iter();
    all.filter(|decision| decision.differs_in(&other)).copied().collect()
}

fn incidents() -> impl Iterator<Item = (Scenario, [Release; 2])> {
    library::incident_ids().map(|id| {
        let scenario = library::load(id).expect("it is in the library");
        let releases = scenario.releases.pair().expect("an incident has a bug and its fix");
        (scenario, releases)
    })
}

mod slow {
    use super::*;

    #[test]
    fn each_incident_records_what_its_releases_decide() {
        let mut printed = String::new();
        for (scenario, [faulty, fixed]) in incidents() {
            for (own, other) in [(faulty, fixed), (fixed, faulty)] {
                writeln!(printed, "{} in {}", scenario.id, own.name()).expect("it is a string");
                let mut firsts: Vec<Decision> = Vec::new();
                for decision in decisions(&scenario, own.behaviors(), other.behaviors()) {
                    if firsts.iter().all(|first| first.choice != decision.choice) {
                        firsts.push(decision);
                    }
                }
                for Decision { at, actor, subject, choice, .. } in firsts {
                    writeln!(printed, "    {} ms: {actor} {subject:?} {choice:?}", at.0)
                        .expect("it is a string");
                }
            }
        }
        tests::golden::compare("decisions.golden", &printed);
    }

    /// The two runs act alike up to the first decision, so both meet the same question.
    #[test]
    fn the_other_value_decides_otherwise_at_the_same_moment() {
        for (scenario, releases) in incidents() {
            let [faulty, fixed] = releases.map(Release::behaviors);
            let first = decisions(&scenario, faulty, fixed)[0];
            let changed = first.behavior.set(faulty, first.behavior.get(&fixed));
            let other = decisions(&scenario, changed, faulty)[0];

            let question = |decision: Decision| (decision.at, decision.actor, decision.subject);
            assert_eq!(question(other), question(first), "{}", scenario.id);
            assert_ne!(other.choice, first.choice, "{}", scenario.id);
        }
    }
}
