//! A file that RegionScope wrote is opened, or refused with the command or page that opens it.

use crate::manifest;
use crate::{call, command, outcome};

fn run(line: &str) -> (Option<i32>, String) {
    let (status, text) = outcome(&mut command(&manifest::folder("bf39e856"), line));
    (status, text.split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
fn a_file_with_one_link_opens_as_its_run() {
    let play =
        |input| call(&manifest::folder("bf39e856"), &format!("run --until 1s --json {input}"));
    for (link, same_run) in [
        ("own-lesson-link.txt", "own-lesson.scn"),
        ("- < own-lesson-link.txt", "own-lesson.scn"),
        ("embed-codes.txt", "playground-run.scn"),
    ] {
        let output = play(link);
        assert!(output.status.success(), "{link}: {output:?}");
        assert!(output.stdout == play(same_run).stdout, "{link}");
    }
}

#[test]
fn a_file_of_another_kind_is_refused_with_what_opens_it() {
    let all = &["run", "check", "verify"][..];
    for (subcommands, file, advice) in [
        (all, "regionscope-runs.txt", "under “Share”"),
        (all, "progress-learner-2.txt", "under “Your progress”"),
        (all, "masked.txt", "regionscope diagnose"),
        (all, "snapshot", "regionscope diagnose"),
        (all, "snapshot/store.json", "regionscope diagnose"),
        (all, "talk.png", "an image"),
        (all, "../../../docs/pictures/crates.svg", "in a browser"),
        (all, "json/check.txt", "no link"),
        (&["run", "search"], "own-course.txt", "regionscope check"),
        (&["run", "search"], "own-course-link.txt", "regionscope check"),
        (&["run", "check"], "regionscope-answers-learner2.txt", "regionscope verify"),
        (&["run", "check"], "regionscope-class.csv", "regionscope verify"),
    ] {
        for subcommand in subcommands {
            let (status, text) = run(&format!("{subcommand} {file}"));
            assert!(status == Some(64) && text.contains(advice), "{subcommand} {file}: {text}");
        }
    }
}

#[test]
fn a_diagnosis_says_what_opens_a_file_that_it_skips() {
    for (line, advice) in
        [("diagnose talk-run.scn", "regionscope run"), ("plan own-course.txt", "regionscope check")]
    {
        let (status, text) = run(line);
        assert!(status == Some(2) && text.contains(advice), "{line}: {text}");
    }
}

#[test]
fn a_lesson_is_found_among_words_but_a_log_is_no_link() {
    let link = include_str!("../../../../tests/compat/bf39e856/own-lesson-link.txt").trim();
    assert!(course::Handout::from_file_or_link(&format!("Try {link} by Friday!")).is_ok());
    assert!(course::FileKind::from_text("[WARN] GET /keys?rev=5").may_be_cluster_data());
}
