//! Withdrawn cures and stories are recognized in every saved form, and their successors are not.

use anyhow::{Context, Result};
use figure::Story;
use scenario::withdrawn::Withdrawals;
use scenario::{SavedRun, Scenario, library, revision};
use tests::project;

const SPLIT_BRAIN: &str = include_str!("../../compat/bf3e6be5/cure-live-store-tombstone.scn");

/// `story`, or a cure's number, for each withdrawn part.
fn withdrawn_parts(scenario: &Scenario) -> Vec<String> {
    let number = |step| scenario.steps[..=step].iter().filter(|step| step.optional).count();
    let withdrawals = Withdrawals::from_scenario(scenario);
    let numbers = withdrawals.all().map(|withdrawal| withdrawal.step.map(number));
    numbers.map(|number| number.map_or("story".to_owned(), |number| number.to_string())).collect()
}

#[test]
fn these_parts_of_all_revisions_are_withdrawn() -> Result<()> {
    let mut found = Vec::new();
    let course = library::LESSONS.iter().chain(library::DRILLS).copied();
    for id in library::incident_ids().chain(course) {
        for number in revision::DEFAULT_REVISION..=revision::current(id) {
            // An edited file in any variant has to be recognized by its commands.
            let mut scenario = revision::load_variant(id, number, 3).context("it is kept")?;
            scenario.seed += 1;
            for part in withdrawn_parts(&scenario) {
                assert!(number < revision::current(id), "{id} still has the withdrawn {part}");
                found.push(format!("{id}.{number}:{part}"));
            }
        }
    }
    assert_eq!(
        found.join(" "),
        "tikv-18440.2:4 pd-5044.2:story tikv-18197.2:3 tikv-18197.3:3 tikv-18197.4:3 \
         tikv-9590.2:2 tikv-17875.2:2 tikv-17875.3:2 cache-masks-the-change.2:2 \
         cache-masks-the-change.3:2 tikv-19980.2:2 live-store-tombstone.2:1 \
         live-store-tombstone.3:1 recovered-region-refused.2:1 tikv-18872.2:2 pd-6107.2:2 \
         pd-6107.3:2 convergence.2:1 rolling-restart.2:1 tiflash-learners.2:1 unsafe-recovery.2:1 \
         drill-disks-full.4:2 drill-disks-full.5:2 drill-disks-lost.2:1 drill-partition.3:2 \
         drill-partition.4:2"
    );
    Ok(())
}

#[test]
fn the_files_of_the_oldest_formats_are_recognized_like_their_revisions() -> Result<()> {
    for (commit, number, expected_count) in [("55eb78a", 1, 3), ("c5760fc", 2, 11)] {
        let mut count = 0;
        for file in project::files(&format!("tests/compat/{commit}/scenarios"), ".scn")? {
            let scenario = Scenario::parse(&file.path, &file.text)?;
            let Some(kept) = revision::load(&scenario.id, number) else { continue };
            let parts = withdrawn_parts(&scenario);
            assert_eq!(parts, withdrawn_parts(&kept), "{}", file.path);
            count += parts.len();
        }
        assert_eq!(count, expected_count, "{commit}");
    }
    Ok(())
}

#[test]
fn a_cure_is_recognized_by_the_id_and_all_of_its_commands() -> Result<()> {
    let erase = "    pd-ctl store remove-tombstone\n";
    for (old, new, count) in [
        ("title en ", "title en Reworded ", 1),
        ("scenario live-store-tombstone", "scenario my-own", 0),
        (erase, "", 0),
        (erase, &format!("    manual systemctl disable tikv-20160\n{erase}"), 0),
        ("at most 20m\n", "at most 20m\n    pd-ctl store\n", 0),
    ] {
        let saved = SavedRun::from_file("edited", &SPLIT_BRAIN.replace(old, new))?;
        assert_eq!(withdrawn_parts(&saved.scenario).len(), count, "{new}");
    }
    Ok(())
}

#[test]
fn the_figure_of_an_old_file_has_the_warning() -> Result<()> {
    let story = |id| revision::load(id, 2).map(|old| Story::from_scenario(&old)).context(id);
    assert!(story("pd-5044")?.opening.en.starts_with("This story was withdrawn"));

    let cures = story("tikv-9590")?.cures;
    let warns = cures.iter().map(|cure| cure.text.en.starts_with("Do not use this repair"));
    assert_eq!(warns.collect::<Vec<_>>(), [false, true]);
    Ok(())
}
