//! `check` on the whole course, and `verify` with an exercise of one's own.

use std::fs;

use anyhow::Result;
use course::{Course, HandIn};
use expect_test::{expect, expect_file};
use scenario::{ClusterTarget, Run, RunInput, SavedRun, deal, library};

use crate::outcome;
use crate::shell::{CAPS, regionscope};

const ANSWERS: &str = "../../../tests/inputs/answers";

fn assert_works(ids: &[&str], variants: &str) {
    let arguments = format!("check {variants} {}", ids.join(" "));
    let (status, text) = outcome(&mut regionscope("true", &arguments, ""));
    assert_eq!(status, Some(0), "{text}");
    assert_eq!(text.lines().filter(|line| line.starts_with("ok ")).count(), ids.len(), "{text}");
}

#[test]
fn check_reports_flaws_and_unmet_checks_with_their_lines() -> Result<()> {
    let lesson =
        fs::read_to_string(format!("{}/tests/{ANSWERS}/lesson.scn", env!("CARGO_MANIFEST_DIR")))?;
    let flawed = lesson.replace("start store {A},{B}", "start store {B}\n    check refused");
    let (status, text) = outcome(&mut regionscope(CAPS, "check - --variant 4", &flawed));
    assert_eq!(status, Some(1));
    expect_file!["check.golden"].assert_eq(&text);
    Ok(())
}

#[test]
fn verify_prints_a_row_for_each_answer_to_an_own_exercise() -> Result<()> {
    let exercise = format!("{ANSWERS}/replace-a-store.scn");
    let text = fs::read_to_string(format!("{}/tests/{exercise}", env!("CARGO_MANIFEST_DIR")))?;
    let run = "run\ncluster 8.5.2\nat 0s step 1\nat 20s add store 4 tikv\n\
               at 21s pd-ctl store delete 3\nuntil 21s\n";
    let link = scenario::SavedRun::from_file("", &format!("{text}{run}"))?.to_link();
    let verify = |flags: &str, input: &str| {
        outcome(&mut regionscope(CAPS, &format!("verify --exercise {exercise} {flags} -"), input))
    };
    assert_eq!(verify("", &link).0, Some(0));
    assert_eq!(verify("", &link[..80]).0, Some(64));
    let pasted = format!("李明: {link}\nBob\u{1b}[2J: {}\nlost.scn\nCy: {link}\n", &link[..80]);
    let (status, table) = verify("", &pasted);
    assert_eq!(status, Some(1));
    expect_file!["verify.golden"].assert_eq(&table);
    let (_, csv) = verify("--csv --page https://example.org/", &pasted);
    assert_eq!(csv.matches("\"https://example.org/#v2.").count(), 3, "{csv}");

    let (status, students) = verify("--by-student --pass 100", &pasted);
    assert_eq!(status, Some(0), "{students}");
    assert_eq!(students.matches("100%   passed").count(), 2, "{students}");
    assert!(
        students.contains("Checked at 20") && students.contains("2 answers are not scored"),
        "{students}"
    );

    let handout = format!("Trainer: {}\n", scenario::file_to_link(&text)?);
    let (status, table) = verify("", &format!("{handout}Cy: {link}"));
    assert!(status == Some(0) && table.contains("handed out"), "{table}");
    assert_eq!(verify("", &handout).0, Some(1), "no answer is solved");

    let (_, text) = verify("", &(handout.replace("Trainer", "Bo") + &handout));
    assert!(text.contains("instead of an answer: Bo, Trainer"), "{text}");

    let (_, table) = verify("", &pasted.replace('\n', "\r"));
    expect_file!["verify.golden"].assert_eq(&table);
    Ok(())
}

#[test]
fn check_reports_rows_that_belong_to_no_region() {
    let lesson = library::source_text("remove-tiflash");
    let flawed = lesson.expect("it is in the course").replace("{U} rows ..", "{U} rows 0..");
    let (status, text) = outcome(&mut regionscope(CAPS, "check - --variant 0", &flawed));
    assert_eq!(status, Some(1));
    assert!(text.contains("Some rows of shop.items belong to no Region"), "{text}");
}

/// A small lesson with this `look` line, these lines in its exercise, and this solution.
fn check_small_lesson(look: &str, task: &str, solution: &str) -> (Option<i32>, String) {
    let lesson = format!(
        "scenario small\nstore 1,2,3 tikv\ntable db.t\n\
         step\n{look}\n    wait 20s\n    stop store 1,2\n    wait 1m\n\
         exercise\n{task}\n    writable db.t\n\
         solution\n    {solution}\n    wait until writable db.t\n"
    );
    outcome(&mut regionscope(CAPS, "check -", &lesson))
}

#[test]
fn check_refuses_a_solution_that_the_page_would_refuse() {
    let start = "start store 1,2";
    for (task, solution, refused) in [
        ("debrief", start, None),
        ("find out", start, None),
        ("find out\ndebrief", "tiup cluster start prod", None),
        ("find out\ndebrief", start, Some(start)),
        ("find out drill-stores-crashed", start, Some(start)),
        ("find out", "faults\n    start store 1,2", Some("faults")),
    ] {
        let (status, text) = check_small_lesson("look all on 1", task, solution);
        assert_eq!(status, Some(i32::from(refused.is_some())), "{task}: {text}");
        if let Some(line) = refused {
            assert!(text.contains(&format!("a student cannot enter `{line}`")), "{text}");
        }
    }
}

#[test]
fn check_refuses_a_look_that_names_nothing() {
    for (look, flaw) in [
        ("look db.nope on 1,2 open ranges", "line 5: look: there is no table db.nope"),
        ("look all on 7", "line 5: look: there is no store 7, only 1, 2, 3"),
        ("look all on 1 open 77", "line 5: look: there is no Region 77"),
    ] {
        let (status, text) = check_small_lesson(look, "find out", "start store 1,2");
        assert!(status == Some(1) && text.contains(flaw), "{text}");
    }

    let solution = "start store 1,2\nlook all on 7";
    let (status, text) = check_small_lesson("look all on 1", "find out", solution);
    assert!(status == Some(1) && text.contains("there is no store 7"), "{text}");
}

#[test]
fn verify_takes_a_course_as_file_or_link_and_does_not_check_what_it_lacks() -> Result<()> {
    const OWN: &str = "../../../tests/inputs/own-course";
    let read =
        |name| fs::read_to_string(format!("{}/tests/{OWN}/{name}", env!("CARGO_MANIFEST_DIR")));
    let lessons = [read("lesson-3.scn")?, read("move-zone.scn")?].join("== lesson\n");
    let file = format!("regionscope course 1\n== lesson\n{lessons}");
    let link = scenario::course_to_link(&file).expect("it is short");
    let chat = read("chat.txt")?;
    let solved = chat.split_whitespace().find(|word| word.contains("#v2.")).expect("it has links");
    let verify = |exercises: &str, input: &str| {
        outcome(&mut regionscope(CAPS, &format!("verify {exercises} '{solved}'"), input))
    };
    let other = format!("--exercise {OWN}/lesson-3.scn");
    assert_eq!(verify("--exercise -", &file).0, Some(0));
    assert_eq!(verify(&format!("--exercise {link} --no-budget"), "").0, Some(0));
    assert_eq!(verify(&format!("{other} --exercise {OWN}/move-zone.scn"), "").0, Some(0));
    let (status, table) = verify(&other, "");
    assert!(status == Some(1) && table.contains("not checked"), "{table}");
    let (status, error) = verify(&format!("--exercise {}", &link[..80]), "");
    assert!(status == Some(64) && error.contains("the course cannot be opened"), "{error}");
    Ok(())
}

const DRILLS_COURSE: &str = "\
    regionscope course 2\n== drills drill-stores-crashed drill-pd-member-lost\n\
    scenario drills-on-cluster\nreleases 8.5.8\nnames hosts\nsample\n\
    store 1,2,3 tikv\ntable card.ledger\n";

#[test]
fn check_plays_each_cause_of_a_course_and_refuses_one_that_does_not_fit() {
    let check = |course: &str| {
        let link = scenario::course_to_link(course).expect("it is short");
        outcome(&mut regionscope(CAPS, &format!("check {link}"), ""))
    };
    let (status, text) = check(&DRILLS_COURSE.replace("drill-stores-crashed ", ""));
    assert!(status == Some(0) && text.contains("drill-pd-member-lost"), "{text}");

    let (status, error) = check(&DRILLS_COURSE.replace("stores-crashed", "tiflash-stopped"));
    assert!(status == Some(64) && error.contains("does not fit the course's cluster"), "{error}");
}

#[test]
fn verify_lists_each_student_by_the_causes_on_the_courses_cluster() -> Result<()> {
    let lessons =
        Course::from_file_or_link(DRILLS_COURSE).and_then(Result::ok).expect("it opens").lessons;
    let cluster = lessons[0].drill_cluster().expect("it has host names");
    let dealt = deal::deal(&cluster, "drill-stores-crashed", 7).expect("it fits");
    let mut run = Run::at_exercise_start(dealt.clone());
    run.perform(RunInput::NameCause(dealt.id.clone()));
    for line in ["wait 2m", "tiup cluster start pay"] {
        run.issue(scenario::parse(line)?, ClusterTarget::All);
        run.finish_script();
    }
    let saved = SavedRun { scenario: dealt, record: run.record().clone(), viewed_at: None };
    let hand_in = HandIn { student: "Ann".into(), ..HandIn::default() };
    let link = course::answer_link(&saved, &hand_in).expect("it is short");
    let verify = |flags: &str| {
        let arguments = format!("verify --exercise - --by-student {flags} '{link}'");
        outcome(&mut regionscope(CAPS, &arguments, DRILLS_COURSE))
    };

    let (status, text) = verify("");
    assert_eq!(status, Some(1), "{text}");
    expect![[r#"
        Name  Cause                                          Passed         Time to repair  Downtime
        Ann   Stores were stopped, and their data is intact  first attempt  02:02           02:02
        Ann   A member of PD is not running                  not yet
    "#]]
    .assert_eq(text.split_once("\n\n").expect("it has two tables").1);

    let (status, csv) = verify("--pass 50 --csv");
    assert_eq!(status, Some(0), "{csv}");
    let [headings, row] = csv.lines().collect::<Vec<_>>()[..] else { panic!("{csv}") };
    assert!(headings.ends_with("PD is not running: downtime in seconds\""), "{headings}");
    assert!(row.ends_with(r#"Z","first attempt",122,122,"not yet","","""#), "{row}");
    Ok(())
}

#[test]
fn check_refuses_a_course_without_lessons() {
    let link = scenario::course_to_link("regionscope course 1\n").expect("it is short");
    let (status, error) = outcome(&mut regionscope(CAPS, &format!("check {link}"), ""));
    assert!(status == Some(64) && error.contains("the course has no lessons"), "{error}");
}

mod slow {
    use super::*;

    #[test]
    fn every_lesson_works_as_written_and_in_another_variant() {
        assert_works(library::LESSONS, "--variants 2");
    }

    #[test]
    fn every_kind_of_drill_works() {
        assert_works(library::DRILLS, "--variants 2");
    }
}

#[test]
fn verify_reads_a_file_with_links_as_a_chat() {
    let chat = "../../../tests/compat/c5760fc/solved-links.txt";
    let (status, text) = outcome(&mut regionscope(CAPS, &format!("verify --csv {chat}"), ""));
    assert_eq!((status, text.matches("\"solved\"").count()), (Some(0), 3), "{text}");
}

#[test]
fn a_failed_start_names_every_store_that_has_not_started() {
    let input = "stop store 1,2\nlose disk of 1\nlose disk of 2\ntiup cluster start regionscope";
    let (_, text) = outcome(&mut regionscope(CAPS, "console", input));
    assert!(text.contains("None of stores 1,2 has started"), "{text}");
}
