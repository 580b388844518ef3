//! A library scenario changes its cluster or commands only by a new revision.

use anyhow::{Context, Result};
use scenario::revision::essential_script;
use scenario::{OpenedRun, SavedRun, Scenario, library, revision, variant};
use tests::project;

const CHECKSUMS: &str = include_str!("../../../crates/scenario/revisions/checksums.txt");

fn checksum_line(id: &str, number: u64) -> Option<String> {
    let mut crc = flate2::Crc::new();
    crc.update(essential_script(revision::load(id, number)?).as_bytes());
    // Answers to a lesson or drill also depend on the values of its variants.
    if variant::has_variants(library::source_text(id)?) {
        for variant in 1..=3 {
            crc.update(essential_script(revision::load_variant(id, number, variant)?).as_bytes());
        }
    }
    Some(format!("{id} {number} {:08x}", crc.sum()))
}

#[test]
fn no_revision_changes_and_each_has_a_checksum() -> Result<()> {
    let listed: Vec<&str> = CHECKSUMS.lines().filter(|line| !line.starts_with('#')).collect();
    for line in &listed {
        let words: Vec<&str> = line.split(' ').collect();
        let (id, number) = (words[0], words[1].parse()?);
        assert!(
            checksum_line(id, number).as_deref() == Some(line),
            "revision {number} of {id} has changed, and links depend on it. Keep the previous file \
             as crates/scenario/revisions/{id}.{number}.scn: see CONTRIBUTING.md"
        );
    }
    let mut missing = Vec::new();
    let course = library::LESSONS.iter().chain(library::DRILLS).copied();
    let clusters = library::cluster_titles().map(|(id, _)| id);
    for id in library::story_ids().chain(clusters).chain(course).chain(library::tour_ids()) {
        let numbers = revision::DEFAULT_REVISION..=revision::current(id);
        missing.extend(numbers.filter_map(|number| checksum_line(id, number)));
    }
    missing.retain(|line| !listed.contains(&line.as_str()));

    // `UPDATE_EXPECT` only appends. A changed revision has already failed above.
    let new_lines: String = missing.into_iter().map(|line| line + "\n").collect();
    let path = project::root().join("crates/scenario/revisions/checksums.txt");
    expect_test::expect_file![path].assert_eq(&format!("{CHECKSUMS}{new_lines}"));
    Ok(())
}

#[test]
fn revisions_equal_the_files_of_their_commits() -> Result<()> {
    for (commit, number, count) in [("55eb78a", 1, 12), ("c5760fc", 2, 17)] {
        let mut compared = 0;
        for file in project::files(&format!("tests/compat/{commit}/scenarios"), ".scn")? {
            let original = Scenario::parse(&file.path, &file.text)?;
            if let Some(kept) = revision::load(&original.id, number) {
                assert_eq!(essential_script(kept), essential_script(original), "{}", file.path);
                compared += 1;
            }
        }
        assert_eq!(compared, count, "{commit}");
    }
    Ok(())
}

#[test]
fn rewording_needs_no_revision_but_other_changes_do() -> Result<()> {
    let text = library::source_text("pd-10350").context("it is in the library")?;
    let is_same = |from: &str, to: &str| -> Result<bool> {
        assert!(text.contains(from), "{from}");
        let changed = Scenario::parse("changed", &text.replace(from, to))?;
        Ok(essential_script(changed) == essential_script(Scenario::parse("original", text)?))
    };
    assert!(is_same(" en ", " en Reworded ")?);
    assert!(is_same("\nstep\n", "\n# A comment.\nstep\n")?);
    assert!(!is_same("wait 30s", "wait 90s")?);
    assert!(!is_same("\nstep\n", "\nstep\nstep\n")?);
    assert!(!is_same("zone dc1", "zone dc2")?);
    assert!(!is_same("not store 4 is Offline", "store 4 is Up")?);
    Ok(())
}

#[test]
fn an_earlier_revision_is_announced_and_survives_sharing() -> Result<()> {
    let query = "?incident=pd-10350&a=8.5.8&at=60000&rev=1";
    let opened = OpenedRun::from_query(query)?.context("it names a run")?;
    assert!(opened.saved.to_file().contains("pd-ctl store delete 1540"));
    assert!(opened.notices()[0].en.contains("revision 1 of pd-10350"));
    let restored = SavedRun::from_file("stored", &opened.saved.to_file())?;
    assert_eq!(restored.to_query().as_deref(), Some(query));
    assert_eq!(OpenedRun::from_link(&restored.to_link())?, opened);
    let newer =
        OpenedRun::from_file("link", "scenario pd-10350 revision 99").expect_err("it is new");
    assert!(newer.to_string().contains("newer RegionScope"), "{newer}");
    Ok(())
}

#[test]
fn only_rewording_keeps_a_scenario_in_the_library() -> Result<()> {
    let mut scenario = library::load("pd-10350").context("it is in the library")?;
    scenario.title.en.push_str(", reworded");
    assert!(revision::original(&scenario).is_some());
    scenario.exercise.as_mut().context("it has an exercise")?.goals.pop();
    assert_eq!(revision::original(&scenario), None);
    Ok(())
}

#[test]
fn a_typed_version_is_saved_and_matches_answers_that_name_its_release() -> Result<()> {
    let lesson = |version: &str| {
        let head = "scenario own\nstore 1,2,3 tikv\ntable a.b regions 1\nstep\ntitle en Upgrade";
        Scenario::parse("own", &format!("{head}\n    tiup cluster upgrade prod v{version}\n"))
    };
    for version in ["8.5.6", "8.5.6-hotfix"] {
        let link = SavedRun::at_start(lesson(version)?).to_link();
        let file = SavedRun::from_link(&link)?.to_file();
        assert!(file.contains(&format!("upgrade prod v{version}\n")), "{file}");
        assert!(essential_script(lesson(version)?).ends_with("upgrade regionscope v8.5.5"));
    }
    let request = |version| lesson(version).map(|own| own.steps[0].lines[0].request.clone());
    assert_eq!(request("8.5.6")?, request("8.5.5")?);
    assert_ne!(request("8.5.6")?, request("8.5.8")?);
    Ok(())
}
