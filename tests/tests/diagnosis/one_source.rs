//! `precheck`, *Why?* and the playground offer the cures that `diagnose` prints for the same state.

use diagnosis::cure::commands::PlannedCommand;
use diagnosis::simulated::{StoppedStores, playable_cures};
use sim::health::Code;
use tests::exam::{self, cases::Case};
use tests::operator::cluster;

/// The commands that change the cluster. Files leave doubts that take a check first.
fn changes(steps: &[PlannedCommand]) -> Vec<String> {
    let changes =
        steps.iter().filter(|step| exam::changes_cluster(step)).map(PlannedCommand::command);
    changes.filter(|command| !command.is_empty()).collect()
}

mod random {
    use super::*;

    #[test]
    fn a_simulated_cluster_gets_the_cures_of_its_files() {
        const SEEDS: u64 = 120;
        let seeds = seeds::range(30, SEEDS);
        let mut compared = Vec::new();
        for seed in seeds.clone() {
            let case = Case::from_seed(seed);
            let mut run = case.run();
            let (_, findings) = exam::diagnose(&mut run);
            let all = [StoppedStores::Return, StoppedStores::Lost]
                .map(|it| playable_cures(cluster(&run), it));
            for cure in all.concat().into_iter().filter(|cure| !cure.steps.is_empty()) {
                // Files do not show every fault, such as a cut link, nor every cause.
                let finding = findings.iter().find(|it| it.code == cure.code);
                let Some(finding) = finding.filter(|it| !it.cures.is_empty()) else { continue };
                // After a recovery the simulation diagnoses again, so its cure ends there.
                let own = changes(&cure.steps);
                let is_printed =
                    finding.cures.iter().any(|it| changes(&it.steps).starts_with(&own));
                assert!(is_printed, "{}: {own:?} is not among {:#?}", case.name, finding.cures);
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
