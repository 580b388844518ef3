//! A student's progress as text.

use course::drill::DrillKey::{Drill, Ticket};
use course::{LessonProgress, Progress, ProgressStatus, built_in_parts};

/// Version 1 of the format. Students hold such files, so this text must always open.
const SAVED: &str = "regionscope progress 1\nlearner 李 Ming\nlesson from-the-future begun 2\n\
                     lesson majority solved 3\nlesson scale-in played 0\ndrill 5 failed\n\
                     drill 17 solved\n";

#[test]
fn a_saved_file_opens_whole() {
    let progress = Progress::parse(SAVED).expect("it opens");
    assert_eq!(progress.student, "李 Ming");
    assert_eq!(
        progress.lesson("majority"),
        LessonProgress { step: 3, status: ProgressStatus::Solved }
    );
    assert_eq!(
        progress.drills().collect::<Vec<_>>(),
        [(Drill(5), ProgressStatus::Shown), (Drill(17), ProgressStatus::Solved)]
    );
    assert_eq!(progress.to_string(), SAVED.replace("progress 1", "progress 2"));
    let edited = format!("\r\n{}\r\n", SAVED.replace('\n', " \r\n"));
    assert_eq!(Progress::parse(&edited), Ok(progress));
}

#[test]
fn version_2_keeps_tickets_and_assisted_results() {
    let saved = "regionscope progress 2\nlesson majority shown 3\nlesson scale-in assisted 0\n\
                 drill 5 solved\nticket 5 assisted\nticket 6 failed\n";
    let progress = Progress::parse(saved).expect("it opens");
    let results = [Drill(5), Ticket(5), Ticket(6)].map(|number| progress.drill(number));
    assert_eq!(results, [ProgressStatus::Solved, ProgressStatus::Assisted, ProgressStatus::Shown]);
    assert_eq!(progress.to_string(), saved);
}

#[test]
fn other_texts_are_refused_with_a_reason() {
    for (text, reason) in [
        ("", "not a progress file"),
        ("scenario majority\n", "not a progress file"),
        ("regionscope progress 3\n", "newer RegionScope"),
        (&SAVED[..SAVED.len() - 3], "Line 7"),
    ] {
        assert!(Progress::parse(text).expect_err(text).en.contains(reason), "{text}");
    }
}

#[test]
fn no_result_is_lost_by_merging_or_starting_over() {
    let mut progress = Progress::default();
    progress.finish_lesson("scale-in", ProgressStatus::Solved);
    progress.finish_drill(Drill(5), ProgressStatus::Solved);
    progress.merge(Progress::parse(SAVED).expect("it opens"));
    progress.record_step("majority", 0);
    progress.finish_lesson("majority", ProgressStatus::Played);
    assert_eq!(
        progress.lesson("majority"),
        LessonProgress { step: 0, status: ProgressStatus::Solved }
    );
    assert_eq!(progress.lesson("scale-in").status, ProgressStatus::Solved);
    assert_eq!([5, 17].map(|seed| progress.drill(Drill(seed))), [ProgressStatus::Solved; 2]);
}

#[test]
fn continue_leads_to_the_first_unfinished_lesson() {
    let mut progress = Progress::default();
    progress.student = "two\nlines".to_owned();
    let parts = built_in_parts();
    for lesson in parts.iter().flat_map(|part| &part.lessons) {
        progress.record_step(&lesson.id, 1);
        assert_eq!(progress.next_lesson(&parts), Some(lesson));
        progress.finish_lesson(&lesson.id, ProgressStatus::Played);
    }
    assert_eq!(progress.next_lesson(&parts), None);
    assert_eq!(Progress::parse(&progress.to_string()).expect("it opens").student, "two lines");
}
