//! `precheck`, *Why?* and the playground offer the cures that `diagnose` prints for the same state.

use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::safeguards::Cure;
use diagnosis::simulated::{PlayableCure, StoppedStores, playable_cures};
use sim::health::Code;
use tests::exam::{self, cases::Case};
use tests::operator::cluster;

/// The commands that change the cluster. Files leave doubts that take a check first, and their logs
/// may show only some of the links to test.
fn changes(steps: &[PlannedCommand]) -> Vec<String> {
    let steps = steps.iter().filter(|step| !matches!(step, PlannedCommand::CheckNetwork { .. }));
    let changes = steps.filter(|step| exam::changes_cluster(step)).map(PlannedCommand::command);
    changes.filter(|command| !command.is_empty()).collect()
}

/// Whether a simulated cluster's cure changes the same as a `printed` one. After a recovery the
/// simulation diagnoses again, so its cure ends there.
fn is_same(playable: &PlayableCure, printed: &Cure) -> bool {
    let own = changes(&playable.steps);
    let has_same_changes = if playable.steps.iter().any(PlannedCommand::is_recovery) {
        changes(&printed.steps).starts_with(&own)
    } else {
        changes(&printed.steps) == own
    };
    has_same_changes && playable.gives_up == printed.gives_up
}

/// The faults that a simulation knows at once, and that files show only if logs name them.
const ONLY_IN_LOGS: [Code; 2] = [Code::NetworkFault, Code::AddressLookup];

mod random {
    use super::*;

    #[test]
    fn a_simulated_cluster_gets_the_cures_of_its_files() {
        const SEEDS: u64 = 120;
        let seeds = seeds::sample(20, SEEDS);
        let mut compared = Vec::new();
        for seed in seeds.clone() {
            let case = Case::from_seed(seed);
            let mut run = case.run();
            let (_, findings) = exam::diagnose(&mut run);
            let all = [StoppedStores::Return, StoppedStores::Lost]
                .map(|stopped| playable_cures(cluster(&run), stopped));
            for cure in all.concat() {
                let Some(finding) = findings.iter().find(|finding| finding.code == cure.code)
                else {
                    assert!(ONLY_IN_LOGS.contains(&cure.code), "{}: no {:?}", case.name, cure.code);
                    continue;
                };
                let is_printed = finding.cures.iter().any(|printed| is_same(&cure, printed));
                assert!(is_printed, "{}: {cure:#?} is not among {:#?}", case.name, finding.cures);
                compared.push(cure.code);
            }
        }
        if !seeds::include_all(&seeds, SEEDS) {
            return;
        }
        for code in [Code::NoMajority, Code::StoreDown, Code::DeadLearner, Code::DiskFull] {
            assert!(compared.contains(&code), "no case has {code:?}");
        }
    }
}
