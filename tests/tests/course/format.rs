//! The lines of a lesson file, its variants, and the check of a lesson.

use anyhow::Result;
use course::{Lesson, check_lesson, variant_for_name};
use scenario::revision::essential_script;
use scenario::{Run, SavedRun, Scenario, without_comments};

use super::{LESSON, assert_recorded, changed, lesson};

#[test]
fn a_lesson_is_printed_with_all_its_parts() -> Result<()> {
    let printed = lesson(LESSON).scenario(7)?.to_string();
    assert_eq!(Scenario::parse("printed", &printed)?.to_string(), printed);
    assert_recorded("printed", &printed);
    Ok(())
}

#[test]
fn the_simulation_decides_a_prediction_at_the_end_of_its_step() -> Result<()> {
    let run = Run::at_exercise_start(lesson(LESSON).scenario(0)?);
    assert_eq!(run.right_choices(1), [1], "the next step has changed the answer since");
    let both = changed("    stop store {A}\n", "    stop store {A},{C}\n");
    assert_eq!(Run::at_exercise_start(both.scenario(0)?).right_choices(1), [0]);
    let action = run.scenario().steps[1].student_request().map(ToString::to_string);
    assert_eq!(action.as_deref(), Some("stop store 1"));
    assert_eq!(run.scenario().steps[2].student_request(), None);
    Ok(())
}

/// Saved answers name their variant by these numbers.
#[test]
fn names_and_numbers_keep_their_variants() -> Result<()> {
    let text = "scenario x\nvary A,B from 1..99\nvary C,D from 1..99 in order\n\
                vary E,F from 1..99 in a row\nvary G from {A},{B}\n\
                title en {A} {B} {C} {D} {E} {F} {G} {H} {\"a\":{A}}\nstore 1 tikv\n";
    let mut lines = String::new();
    for name in ["", "Ann Lee", "Bob", "李明"] {
        let title = lesson(text).scenario_for_student(name)?.title.en;
        lines += &format!("{name}: {} {title}\n", variant_for_name(name));
    }
    let pinned = [
        r#": 0 1 2 1 2 1 2 1 {H} {"a":1}"#,
        r#"Ann Lee: 883 18 78 3 88 88 89 78 {H} {"a":18}"#,
        r#"Bob: 9051 25 4 25 87 30 31 25 {H} {"a":25}"#,
        r#"李明: 2169 93 92 19 47 30 31 92 {H} {"a":93}"#,
    ];
    assert_eq!(lines.lines().collect::<Vec<_>>(), pinned);
    assert_eq!(variant_for_name(" ann\u{200b}  LEE\n"), variant_for_name("Ann Lee"));
    Ok(())
}

#[test]
fn both_spellings_of_an_accent_are_one_student_and_keep_their_variants() {
    let (composed, decomposed) = ("Jos\u{e9}", "Jose\u{301}");
    assert_eq!(course::student_key(composed), course::student_key(decomposed));

    for (name, key) in [(composed, "jos\u{e9}"), (decomposed, "jose\u{301}")] {
        assert_eq!(u64::from(variant_for_name(name)), course::stable_hash(key) % 9_999 + 1);
    }
}

#[test]
fn a_link_keeps_the_variants_of_a_lesson() {
    let majority = Lesson::built_in("majority").expect("it is a lesson");
    let uncommented = lesson(&without_comments(LESSON));
    for (lesson, linked) in [(lesson(LESSON), uncommented), (majority.clone(), majority)] {
        let link =
            format!("https://example.org/course/?class#{}", lesson.to_link().expect("short"));
        assert_eq!(Lesson::from_link(&link), Ok(linked));
    }
}

#[test]
fn a_variant_of_the_library_has_a_short_link_and_survives_a_file() -> Result<()> {
    let saved = SavedRun::at_exercise_start(
        Lesson::built_in("majority").expect("it is a lesson").scenario(77)?,
    );
    assert!(saved.to_link().len() < 200, "{}", saved.to_link());
    assert_eq!(saved.to_query(), None, "a short address has no variant");
    assert_eq!(SavedRun::from_link(&saved.to_link())?, saved);
    assert_eq!(SavedRun::from_file("stored", &saved.to_file())?, saved);
    Ok(())
}

#[test]
fn prose_rules_and_mistakes_are_no_part_of_the_script() -> Result<()> {
    let original = essential_script(lesson(LESSON).scenario(3)?);
    for (from, to, is_same) in [
        (" en ", " en Reworded ", true),
        ("minutes 5", "minutes 9", true),
        ("when refused", "when not refused", true),
        ("\nmistake\n", "within 1h\nmistake\n    heal\nmistake\n", true),
        ("    running {A}\n", "    running {B}\n", false),
        ("1..30", "1..31", false),
    ] {
        assert_eq!(essential_script(changed(from, to).scenario(3)?) == original, is_same, "{to}");
    }
    Ok(())
}

#[test]
fn a_lesson_opens_as_editors_save_it() -> Result<()> {
    let (_, uncommented) = LESSON.split_once('\n').expect("it has lines");
    let windows = uncommented.replace('\n', "\r\n");
    assert_eq!(lesson(&windows).scenario(3)?, lesson(uncommented).scenario(3)?);
    let emoji = "👩\u{200d}💻";
    assert_eq!(changed("Two stores stop", emoji).scenario(3)?.title.en, emoji);
    assert!(Lesson::parse(&LESSON.replace("wait 10s", "wait\u{200d} 10s")).is_err());
    Ok(())
}

#[test]
fn an_error_names_its_line() {
    let mut errors = String::new();
    for (from, to) in [
        ("vary A,B,C from 1..30", "vary A,B,C from 1..2"),
        ("vary A,B,C from 1..30", "vary A,B,C from 1..99999999999"),
        ("vary A,B,C", "vary A,B,c"),
        ("vary T", "vary A"),
        ("in order", "in turn"),
        ("minutes 5", "variant -1"),
        ("input commands", "input voice"),
        ("ask en", "text en"),
        ("choice en No\nchoice zh 不能\n", ""),
        ("stop store {B}", "stop store {D}"),
        ("hint en That was refused.\n", ""),
        ("hint en Which stores?", "say en Too early"),
        ("never not running {C}", "allow everything"),
        ("never not running {C}", "hold 1m\nhold 2m"),
        ("\nexercise\n", "\nsolution\n"),
    ] {
        let error = Lesson::parse(&LESSON.replace(from, to)).expect_err(to);
        errors += &format!("{}: {}\n", error.line, error.problem);
    }
    assert_recorded("errors", &errors);
}

#[test]
fn the_check_finds_each_kind_of_flaw() {
    assert_eq!(check_lesson(&lesson(LESSON), &[0, 1]), []);
    let mut found = String::new();
    for (from, to) in [
        ("term region", "term regoin"),
        ("Which stores?", "Store {D}?"),
        ("if not writable {T}", "if all regions led"),
        ("    stop store {A}\n", "    wait 1s\n    stop store {A}\n"),
        ("    writable {T}\n    running {A}\nsay", "    running {C}\nsay"),
        ("    writable {T}\n    running {A}\nsay", "    down {A}\nsay"),
        ("\nsolution\n", "\nmistake\n"),
        ("start store {A},{B}", "start store {B}"),
        ("    start store {B}\n", "    start store {A}\n"),
        ("start store {A},{B}", "tiup cluster start demo"),
    ] {
        for finding in check_lesson(&changed(from, to), &[0]) {
            let message = finding.message.en.split(" It has").next().unwrap_or_default();
            found += &format!("{}: {}: {message}\n", to.trim().replace('\n', ";"), finding.line);
        }
    }
    assert_recorded("flaws", &found);
}

#[test]
fn a_step_that_is_named_after_its_command_has_no_title() -> anyhow::Result<()> {
    let text = "scenario x\nstore 1 tikv\nstep\n    wait 12s\nstep\ntitle zh 等待\n    wait 1s\n";
    let scenario = scenario::Scenario::parse("x.scn", text)?;
    // A saved run has the command in a `title` line.
    let saved = scenario::Scenario::parse("x.scn", &scenario.to_string())?;
    for scenario in [scenario, saved] {
        assert_eq!(
            scenario.steps.iter().map(|it| it.has_title()).collect::<Vec<_>>(),
            [false, true]
        );
    }
    Ok(())
}

#[test]
fn a_remark_on_real_clusters_is_kept_and_changes_no_answer() -> Result<()> {
    let remark = "reality en It takes\nreality en hours.\nreality zh 需要数小时。\n";
    let plain = lesson(LESSON).scenario(0)?;
    let remarked = changed("\nsolution\n", &format!("\nsolution\n{remark}")).scenario(0)?;

    let reread = Scenario::parse("printed", &remarked.to_string())?;
    let reality = &reread.steps[reread.solution_step().expect("it has one")].reality;
    assert_eq!([&reality.en, &reality.zh], ["It takes hours.", "需要数小时。"]);
    assert_eq!(essential_script(remarked), essential_script(plain));
    Ok(())
}
