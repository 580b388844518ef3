//! A learner's progress as text.

use course::{LessonProgress, Progress, Status, parts};

/// Version 1 of the format. Learners hold such files, so this text must always open.
const SAVED: &str = "regionscope progress 1\nlearner 李 Ming\nlesson from-the-future begun 2\n\
                     lesson majority solved 3\nlesson scale-in played 0\ndrill 5 failed\n\
                     drill 17 solved\n";

#[test]
fn a_saved_file_opens_whole() {
    let progress = Progress::parse(SAVED).expect("it opens");
    assert_eq!(progress.learner, "李 Ming");
    assert_eq!(progress.lesson("majority"), LessonProgress { step: 3, status: Status::Solved });
    assert_eq!(Vec::from_iter(progress.drills()), [(5, false), (17, true)]);
    assert_eq!(progress.to_string(), SAVED);
    let edited = format!("\u{feff}\r\n{}\r\n", SAVED.replace('\n', " \r\n"));
    assert_eq!(Progress::parse(&edited), Ok(progress));
}

#[test]
fn other_texts_are_refused_with_a_reason() {
    for (text, reason) in [
        ("", "not a progress file"),
        ("scenario majority\n", "not a progress file"),
        ("regionscope progress 2\n", "newer RegionScope"),
        (&SAVED[..SAVED.len() - 3], "Line 7"),
    ] {
        assert!(Progress::parse(text).expect_err(text).en.contains(reason), "{text}");
    }
}

#[test]
fn no_result_is_lost_by_merging_or_starting_over() {
    let mut progress = Progress::default();
    progress.finish("scale-in", false);
    progress.finish_drill(5, true);
    progress.merge(Progress::parse(SAVED).expect("it opens"));
    progress.reach("majority", 0);
    progress.finish("majority", true);
    assert_eq!(progress.lesson("majority"), LessonProgress { step: 0, status: Status::Solved });
    assert_eq!(progress.lesson("scale-in").status, Status::Solved);
    assert_eq!(Vec::from_iter(progress.drills()), [(5, true), (17, true)]);
}

#[test]
fn continue_leads_to_the_first_unfinished_lesson() {
    let mut progress = Progress::default();
    progress.learner = "two\nlines".to_owned();
    let parts = parts();
    for lesson in parts.iter().flat_map(|part| &part.lessons) {
        progress.reach(&lesson.id, 1);
        assert_eq!(progress.next(&parts), Some(lesson));
        progress.finish(&lesson.id, true);
    }
    assert_eq!(progress.next(&parts), None);
    assert_eq!(Progress::parse(&progress.to_string()).expect("it opens").learner, "two lines");
}
