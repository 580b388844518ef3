//! The console's `save` replaces its own files and no others.

use std::fs;

use anyhow::Result;

use crate::outcome;
use crate::shell::{CAPS, regionscope};

const SCENARIO: &str = include_str!("../lost.scn");

#[test]
fn files_of_other_origin_are_kept() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("mine");
    let run = "\nrun\n    cluster 8.5.2\n    until 1s\n";
    let runs = [format!("# Mine\n{SCENARIO}{run}"), format!("scenario own-cluster\n{run}")];
    for content in ["notes", SCENARIO, &runs[0], &runs[1]] {
        fs::write(&path, content)?;
        let (status, text) =
            outcome(regionscope(CAPS, "console", "save mine").current_dir(&folder));
        assert!(status == Some(1) && text.contains("mine: it already exists"), "{text}");
        assert_eq!(fs::read_to_string(&path)?, content);
    }
    Ok(())
}

#[test]
fn a_script_can_save_to_the_same_name_again() -> Result<()> {
    let folder = tempfile::tempdir()?;
    fs::write(folder.path().join("lost.scn"), SCENARIO)?;
    // As `mktemp` leaves it.
    fs::write(folder.path().join("out"), "")?;
    for (seconds, call) in (11..).zip(["console", "console lost.scn", "console 18440", "console"]) {
        let input = format!("wait {seconds}s\nsave out");
        let (status, text) = outcome(regionscope(CAPS, call, &input).current_dir(&folder));
        assert_eq!(status, Some(0), "{text}");
        let saved = fs::read_to_string(folder.path().join("out"))?;
        assert!(saved.contains(&format!("wait {seconds}s")), "{saved}");
    }
    Ok(())
}

#[cfg(target_os = "linux")]
#[test]
fn a_write_that_fails_halfway_keeps_the_earlier_run() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let save = |setup| outcome(regionscope(setup, "console", "save out").current_dir(&folder));
    assert_eq!(save(CAPS).0, Some(0));
    let earlier = fs::read_to_string(folder.path().join("out"))?;
    let (status, text) = save("trap '' XFSZ; ulimit -f 1");
    assert!(status == Some(1) && text.contains("cannot write out: "), "{text}");
    assert_eq!(fs::read_to_string(folder.path().join("out"))?, earlier);
    assert_eq!(fs::read_dir(&folder)?.count(), 1);
    Ok(())
}

#[test]
fn a_saved_library_scenario_is_kept_once_somebody_has_changed_it() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("out");
    let save = || outcome(regionscope(CAPS, "console", "save out").current_dir(&folder));
    assert_eq!(save().0, Some(0));
    let edited = fs::read_to_string(&path)?.replace("\nend 1h\n", "\nend 2h\n");
    fs::write(&path, &edited)?;
    let (status, text) = save();
    assert!(status == Some(1) && text.contains("already exists"), "{text}");
    assert_eq!(fs::read_to_string(&path)?, edited);
    Ok(())
}

#[test]
fn an_answer_or_an_edited_run_is_replaced_only_by_force() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("out");
    let console = |input| outcome(regionscope(CAPS, "console", input).current_dir(&folder));
    assert!(!console("save out").1.contains("replaced"));
    assert!(console("save out").1.contains("replaced the earlier run in out"));

    let own = fs::read_to_string(&path)?;
    for (content, reason) in [
        (format!("{own}    learner Ann\n"), "is a student's answer"),
        (format!("{own}# A note\n"), "was edited"),
        (format!("# A note\n{own}"), "was edited"),
        (own.replacen("title en ", "title en My ", 1), "was edited"),
        (own.replace("\n    until ", "\n    at 9m stop store 1\n    until 9m"), "was edited"),
    ] {
        fs::write(&path, &content)?;
        let (status, text) = console("save out");
        assert!(status == Some(1) && text.contains(reason) && text.contains("--force"), "{text}");
        assert_eq!(fs::read_to_string(&path)?, content);
        assert_eq!(console("save --force out").0, Some(0));
        assert_eq!(fs::read_to_string(&path)?, own);
    }

    fs::write(&path, "notes")?;
    assert_eq!(console("save --force out").0, Some(1));
    Ok(())
}

#[test]
fn converted_line_ends_are_no_edit() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("out");
    let save = || outcome(regionscope(CAPS, "console", "save out").current_dir(&folder));
    assert_eq!(save().0, Some(0));
    let own = fs::read_to_string(&path)?;
    let edited = format!("{own}# A note\n");
    let without_checksum = scenario::SavedRun::from_file("", SCENARIO)?.to_file();

    for (content, words) in
        [(own, "replaced the"), (without_checksum, "no checksum"), (edited, "was edited")]
    {
        fs::write(&path, content.replace('\n', "\r\n"))?;
        let (_, text) = save();
        assert!(text.contains(words), "{text}");
    }
    Ok(())
}
