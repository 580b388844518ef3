//! The file and the link of a trainer's own course.

use course::{Course, Handout, Lesson, Progress, ProgressStatus};
use scenario::{OpenedRun, without_comments};

use super::{LESSON, changed, lesson};

/// Version 1 of the format. Trainers hold such files, so this text must always open.
fn saved() -> String {
    let head = "regionscope course 1\ntitle 值班 <b>\n\n== lesson\nscenario majority\n";
    format!("{head}\n== lesson\n{LESSON}")
}

fn read(text: &str) -> Result<Course, String> {
    Course::from_file_or_link(text).expect("it is a course").map_err(|why| why.en)
}

#[test]
fn a_course_is_the_same_as_file_and_link_however_it_was_saved() {
    let course = read(&saved()).expect("it opens");
    assert_eq!(
        course.lessons,
        [Lesson::built_in("majority").expect("it is there"), lesson(LESSON)]
    );
    assert_eq!((course.title.as_str(), course.to_string()), ("值班 <b>", saved()));
    let link = course.to_link().expect("it is short");
    let (front, back) = link.split_at(70);
    let uncommented = read(&without_comments(&saved())).expect("it opens");
    for (text, course) in [
        (format!("\r\n{}\r\n\r\n", saved().replace('\n', "\r\n")), &course),
        (saved().trim_end().to_owned(), &course),
        (format!("https://example.org/course/?class#{front}\n> {back}."), &uncommented),
    ] {
        assert_eq!(
            Handout::from_file_or_link(&text),
            Ok(Handout::Course(course.clone())),
            "{text}"
        );
    }
    assert!(
        OpenedRun::from_link(&link).is_err_and(|why| why.to_string().contains("holds a course"))
    );
    assert!(read(front).is_err_and(|why| why.contains("incomplete")));
}

#[test]
fn mistakes_are_reported_at_their_line_of_the_course() {
    for (from, to, reason) in [
        ("course 1", "course 3", "newer RegionScope"),
        ("course 1", "course", "Line 1: a course begins"),
        ("\n== lesson\nscenario majority", "\nscenario majority", "Line 4: a course begins"),
        ("scenario majority", "scenario minority", "Line 5: "),
        ("minutes 5", "minutes few", "Line 13: "),
    ] {
        let why = read(&saved().replace(from, to)).expect_err(to);
        assert!(why.contains(reason), "{to}: {why}");
    }
}

#[test]
fn a_reworded_lesson_keeps_its_place_and_another_of_the_same_id_gets_its_own() {
    let mut course = read(&saved()).expect("it opens");
    let key = course.lessons[1].key();
    course.add(changed("Two stores stop", "Renamed"));
    course.add(changed("wait 10s", "wait 11s"));
    let entries = course.to_part().lessons;
    assert_eq!((entries.len(), &entries[1].id, &*entries[1].title.en), (3, &key, "Renamed"));
    assert_ne!(entries[2].id, key);
}

/// The key of a lesson covers its simulated release, which for 7.0.0 was 7.1.0 in build 89ff3086.
#[test]
fn progress_and_addresses_with_a_former_key_find_their_lesson() {
    let [own, former] =
        ["7.0.0", "7.1.0"].map(|it| changed("releases 8.5.8", &format!("releases {it}")));
    let course = Course { title: String::new(), lessons: vec![own.clone()] };
    let mut progress = Progress::new("Ann");
    progress.finish_lesson(&former.key(), ProgressStatus::Solved);
    assert_eq!(
        course.migrate_progress(&progress).lesson(&own.key()).status,
        ProgressStatus::Solved
    );
    assert_eq!(course.lesson(&former.key()), Some(&own));
    assert_eq!(course.lesson(&lesson(LESSON).key()), None);
}

#[test]
fn a_course_that_no_link_can_hold_asks_for_a_file() {
    let long = changed("# A lesson", &format!("#{}", " long".repeat(250_000)));
    let course = Course { title: String::new(), lessons: vec![long] };
    assert!(course.to_link().is_err_and(|why| why.en.contains("as a file")));
    assert_eq!(read(&course.to_string()), Ok(course));
}

#[test]
fn a_course_is_no_larger_than_a_scenario_file() {
    let comment = format!("#{}\n", "x".repeat(scenario::MAX_FILE_BYTES / 2));
    let lesson = format!("== lesson\n{comment}{LESSON}");
    let why = read(&format!("regionscope course 1\n{lesson}{lesson}")).err().unwrap_or_default();
    assert!(why.contains("at most 8 MiB"), "{why}");
}
