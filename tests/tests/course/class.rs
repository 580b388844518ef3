//! Answers in pasted text, and their table.

use anyhow::Result;
use course::class::{AcceptedLessons, Assessment, ResultsTable};
use course::files::{Submission, find_submissions};
use course::{Course, HandIn, Lesson, Progress, answer_file, answer_link};
use scenario::Run;
use tests::project;
use view::Lang;

use super::{LESSON, answer, assert_recorded, changed, lesson, saved};

fn table(exercise: Option<Lesson>, pasted: &str) -> ResultsTable {
    let mut table = ResultsTable::new(match exercise {
        Some(exercise) => AcceptedLessons::Only(vec![exercise]),
        None => AcceptedLessons::WithLibrary(Vec::new()),
    });
    find_submissions(pasted).iter().for_each(|submission| table.add(submission));
    table
}

/// The cells of each row, without the exercise.
fn printed(table: &ResultsTable) -> String {
    let line = |mut cells: Vec<String>| {
        cells.remove(2);
        cells.join(" | ").trim_end_matches([' ', '|']).to_owned() + "\n"
    };
    table.rows().iter().map(|row| line(row.cells(Lang::En).into())).collect()
}

pub(super) fn link(run: &Run, student: &str) -> String {
    let hand_in = HandIn { student: student.to_owned(), ..HandIn::default() };
    answer_link(&saved(run), &hand_in).expect("it is short")
}

/// The run of a student who starts the first stopped store.
pub(super) fn solved(lesson: &Lesson, name: &str) -> Run {
    let scenario = lesson.scenario_for_student(name).expect("it has this variant");
    let store = scenario.setup.stores[0].meta.id;
    answer(scenario, &format!("start store {store}"))
}

#[test]
fn a_signed_answer_in_the_variant_of_no_name_is_replayed() -> Result<()> {
    let lesson = lesson(LESSON);
    let nameless = solved(&lesson, "");
    let helped = HandIn { student: "Bo".into(), hints: 0, saw_solution: true };
    let pasted = [
        link(&nameless, "Ann"),
        answer_link(&saved(&nameless), &helped).expect("it is short"),
        link(&answer(lesson.scenario(0)?, "wait 5s"), "Cy"),
        link(&solved(&lesson, "Ann"), "Di"),
        link(&nameless, ""),
    ];

    let table = table(Some(lesson), &pasted.join("\n"));

    let results: Vec<_> = table.rows().iter().map(|row| (row.result, &*row.reason.en)).collect();
    assert!(results[2].1.starts_with("Still to achieve"), "{results:?}");
    let expected = [
        (Assessment::Solved, "Solved without a name"),
        (
            Assessment::Solved,
            "Solved without a name. The student saw the solution or the cause first",
        ),
        (Assessment::NotSolved, results[2].1),
        (Assessment::NotSolved, "This answer is for another student's variant"),
        (Assessment::Solved, ""),
    ];
    assert_eq!(results, expected);
    Ok(())
}

#[test]
fn every_form_of_a_handout_is_named_and_is_no_answer() {
    let lesson = lesson(LESSON);
    let course = Course { title: String::new(), lessons: vec![lesson.clone()] };
    let queries = [
        "?class.".to_owned(),
        "?lesson=majority&class".to_owned(),
        "?ticket=5&amp;class".to_owned(),
        format!("?class#{}", lesson.to_link().expect("it is short")),
        format!("?class#{}", course.to_link().expect("it is short")),
    ];
    let chat = queries.map(|query| format!("Trainer: https://example.org/course/{query}\n"));

    let mut table = table(None, &chat.concat());
    table.add(&Submission::from_file("lesson.scn", LESSON));
    table.add(&Submission::from_file("course.txt", &course.to_string()));

    let results: Vec<_> = table.rows().iter().map(|row| row.result).collect();
    assert_eq!(results, [Assessment::Handout; 7]);
    assert_eq!(table.answers().count(), 0);
}

#[test]
fn an_attempt_without_commands_and_a_link_without_its_run_are_no_handouts() -> Result<()> {
    let lesson = lesson(LESSON);
    let idle = link(&answer(lesson.scenario(0)?, ""), "");

    let table = table(Some(lesson), &format!("{idle}\nhttps://example.org/class/lab/"));

    let results: Vec<_> = table.answers().map(|row| row.result).collect();
    assert_eq!(results, [Assessment::NotSolved, Assessment::Unreadable]);
    Ok(())
}

#[test]
fn courses_and_progress_are_read_with_any_line_ends() {
    let course = Course { title: "On call".into(), lessons: vec![lesson(LESSON)] };
    let progress = Progress::new("Ann");

    for line_end in ["\r", "\r\n"] {
        let file = course.to_string().replace('\n', line_end);
        assert_eq!(Course::from_file_or_link(&file), Some(Ok(course.clone())));

        let file = progress.to_string().replace('\n', line_end);
        assert_eq!(Progress::parse(&file), Ok(progress.clone()));
    }
}

mod slow {
    use super::*;

    #[test]
    fn runs_that_repaired_nothing_fail_and_a_reworded_one_passes() -> Result<()> {
        let mut table = table(None, "");
        let files = project::files("tests/inputs/answers", "")?;
        for file in &files {
            let name = file.path.rsplit('/').next().unwrap_or_default();
            if name.starts_with("verify-") || name.starts_with("solved-") {
                table.add(&Submission::from_file(name, &file.text));
            }
        }
        for query in ["?incident=pd-10924&at=7200000", "?incident=pd-10350&at=700000&cure=1"] {
            table.add(&Submission::from_file(query, query));
        }
        assert_recorded("no-repair", &printed(&table));
        Ok(())
    }

    #[test]
    fn honest_answers_of_the_last_release_pass() {
        let mut table = table(None, include_str!("../../compat/c5760fc/solved-links.txt"));
        let file = include_str!("../../compat/c5760fc/runs/solved-tikv-18440.scn");
        table.add(&Submission::from_file("solved.scn", file));
        assert_eq!(
            table.rows().iter().map(|row| row.result).collect::<Vec<_>>(),
            [Assessment::Solved; 4]
        );
    }

    /// A saved run names the release that was simulated. Build 89ff3086 had none of the first
    /// column.
    #[test]
    fn an_answer_keeps_its_lesson_when_its_release_gets_an_entry_of_its_own() {
        for (written, simulated, result) in [
            ("6.4.0", "6.5.0", Assessment::Solved),
            ("v8.4.0", "8.1.1", Assessment::Solved),
            ("7.5.4 6.5.12", "7.5.2 6.5.10", Assessment::Solved),
            ("6.4.0", "6.4.0", Assessment::Solved),
            ("6.4.0", "7.1.0", Assessment::NotChecked),
        ] {
            let [own, answered] =
                [written, simulated].map(|it| changed("releases 8.5.8", &format!("releases {it}")));
            let table = table(Some(own), &link(&solved(&answered, "Ann"), "Ann"));
            assert_eq!(table.rows()[0].result, result, "{written} as {simulated}");
        }
    }

    #[test]
    fn a_run_with_an_earlier_wording_is_handed_in_as_a_short_link() -> Result<()> {
        let file = include_str!("../../inputs/answers/solved-with-reworded-title.scn");
        let link = answer_link(&scenario::SavedRun::from_file("stored", file)?, &HandIn::default());
        assert!(link.as_ref().is_ok_and(|link| link.len() < 200), "{link:?}");
        Ok(())
    }

    #[test]
    fn a_cut_link_has_its_own_row() {
        let pasted = include_str!("../../inputs/answers/class-with-a-cut-link.txt");
        assert_recorded("cut-link", &printed(&table(None, pasted)));
    }

    #[test]
    fn an_answer_to_a_trainers_exercise_needs_that_exercise() -> Result<()> {
        let text = include_str!("../../inputs/answers/replace-a-store.scn");
        let run = answer(lesson(text).scenario(0)?, "add store 4 tikv; pd-ctl store delete 3");
        let result = |exercise: Option<String>| {
            printed(&table(exercise.map(|text| lesson(&text)), &saved(&run).to_link()))
        };
        let results = [
            result(Some(text.to_owned())),
            result(Some(text.replace(" en ", " en Reworded "))),
            result(Some(format!("{text}forbid add store\n"))),
            result(Some(text.replace("store 3 is", "store 2 is"))),
            result(Some(LESSON.to_owned())),
            result(None),
        ];
        assert_recorded("own-exercise", &results.concat());
        Ok(())
    }

    #[test]
    fn copies_other_variants_and_shown_solutions_are_reported() -> Result<()> {
        let lesson = lesson(LESSON);
        let ann = solved(&lesson, "Ann");
        let mut played = Run::at_exercise_start(lesson.scenario_for_student("Cy")?);
        played.start_step(played.scenario().solution_step().expect("it has one"));
        let helped = HandIn { student: "Di".into(), hints: 2, saw_solution: true };
        // Ann's command names a store that Bob's variant does not have.
        let typed = format!("refused: {}", ann.issued().last().expect("Ann has typed").request);
        // A copy of the lesson without the rule is judged by the trainer's rules all the same.
        let lax = changed("never not running {C}", "").scenario(0)?;
        let lax = answer(lax, "stop store 3; wait 5s; start store 1,2,3");
        let pasted = [
            format!("Ann: {}", link(&ann, "Ann")),
            format!("Bob: {}", link(&ann, "Ann")),
            link(&ann, "Bob"),
            link(&answer(lesson.scenario_for_student("Bob")?, &typed), "Bob"),
            link(&played, "Cy"),
            answer_link(&saved(&solved(&lesson, "Di")), &helped).expect("it is short"),
            link(&lax, ""),
        ];
        let mut table = table(Some(lesson.clone()), &pasted.join("\n"));
        table.add(&Submission::from_file(
            "a.scn",
            &answer_file(&saved(&solved(&lesson, "Di")), &helped),
        ));
        assert_recorded("copies", &printed(&table));
        let replay = scenario::SavedRun::from_link(
            table.rows()[0].replay_link.as_ref().expect("it has one"),
        )?;
        assert!(ann.record().is_prefix_of(&replay.record), "it goes on until the verdict");
        assert_eq!(replay.scenario.title, ann.scenario().title);
        Ok(())
    }

    #[test]
    fn names_and_links_are_found_as_chats_show_them() {
        let code = link(&solved(&lesson(LESSON), ""), "");
        let (front, back) = code.split_at(60);
        let url = "https://example.org/course/#";
        let pasted = format!(
            "Trainer  9:00 AM\nPlease use v8.5.8. See https://example.org/docs\n\n\
             Ann Lee  10:32 AM\nhere is mine: {url}{code} thanks!\n\
             [25/12/2026, 10:33:05] Bob: <{url}{code}|{url}v2.eN…>\n\
             张三 2026-12-25 10:34:00\n做完了{url}{code}。谢谢\n\
             李四：{url}{code}\n\
             Cy\n10:35\n> {url}{front}\n> {back}\n\
             Di: {url}{front}…\n\
             Ed {code}\tFay {code}\r\
             Gus — Today at 10:40 AM\n[{url}v2.eN…]({url}{code})\n\
             {url}{front}\nHal: https://example.org/course/?lesson=majority\n\
             {url}{code} Ida\n"
        );
        let line = |it: &Submission| format!("{} {:?} {}\n", it.line, it.sender, it.opened.is_ok());
        assert_recorded("chat", &find_submissions(&pasted).iter().map(line).collect::<String>());
        assert_eq!(find_submissions("no links here, only v8.5.8"), []);
    }

    #[test]
    fn every_link_gets_a_row_whatever_stands_between_two() {
        let run = solved(&lesson(LESSON), "");
        let students = |found: Vec<Submission>| -> Vec<String> {
            let opened = found.into_iter().map(|submission| submission.opened.ok());
            opened.map(|opened| opened.map(|run| run.hand_in.student).unwrap_or_default()).collect()
        };
        let gaps = ["", "，", "、", ",", ";", "|", "/", "-", "_", "和", "and", "%0A", "\\n", "\n"];
        for gap in gaps.into_iter().chain(["\",\"", "\"},{\"text\":\""]) {
            for url in ["", "https://example.org/lab/#"] {
                let text = format!("{url}{}{gap}{url}{}", link(&run, "Ann"), link(&run, "Bob"));
                assert_eq!(students(find_submissions(&text)), ["Ann", "Bob"], "{url} {gap}");
                assert_eq!(students(Submission::all_in_file("chat", &text)), ["Ann", "Bob"]);
            }
        }
    }

    #[test]
    fn links_in_one_word_keep_their_senders_and_a_label_is_no_answer() {
        let url = format!("https://example.org/lab/#{}", link(&solved(&lesson(LESSON), ""), ""));
        let short = "https://example.org/lab/?incident=pd-10350";
        for (text, senders) in [
            (format!("张三：{url}，{url}；李四：{url}"), &["张三", "张三", "李四"][..]),
            (format!("Ann:{short},{short}&at=1000,{url}"), &["Ann"; 3]),
            (format!("Ann:{short}，{}", url.split_once('#').expect("a link").1), &["Ann"; 2]),
            (format!("Ann: [{url}]({url})"), &["Ann"]),
            (format!("Ann: [https://example.org/lab/…]({url})"), &["Ann"]),
        ] {
            let found = find_submissions(&text);
            assert!(found.iter().all(|submission| submission.opened.is_ok()), "{text}");
            assert_eq!(found.iter().map(|found| &found.sender).collect::<Vec<_>>(), senders);
        }
    }

    #[test]
    fn names_stay_text_in_csv() {
        let lesson = lesson(LESSON);
        let names = ["=1+1", "@SUM(A1)", "007", "Lee, \"Ann\"", "李明"];
        let links = names.map(|name| link(&solved(&lesson, name), name));
        let csv = table(Some(lesson), &links.join("\n")).to_csv(Lang::En, "https://example.org/");
        assert!(csv.starts_with('\u{feff}') && csv.matches("\r\n").count() == 6, "{csv}");
        let lines = csv[3..].lines().map(|line| line.split("#v2.").next().unwrap_or_default());
        assert_recorded("csv", &lines.collect::<Vec<_>>().join("\n"));
    }

    #[test]
    fn a_name_holds_no_formula_for_a_spreadsheet_with_another_separator() {
        for (name, cell) in [
            ("Ann;=1+1;", "Ann;'=1+1;"),
            ("Ann;\"@A1", "Ann;'\"\"@A1"),
            ("Ann\t+1\n-1", "Ann\t'+1\n'-1"),
            ("Ann; Bo-1", "Ann; Bo-1"),
        ] {
            let mut table = ResultsTable::new(AcceptedLessons::Only(Vec::new()));
            table.add(&Submission::from_file(name, ""));
            let csv = table.to_csv(Lang::En, "");
            assert!(csv.contains(&format!("1,\"{cell}\",")), "{csv}");
        }
    }

    #[test]
    fn an_answer_that_outlasts_its_budget_is_not_checked_and_the_next_one_is() {
        let lesson = lesson(LESSON);
        let honest = solved(&lesson, "");
        let mut long = saved(&honest);
        long.record.until = long.record.until.after(sim::ids::DAY);
        let mut table =
            ResultsTable::with_budget(AcceptedLessons::Only(vec![lesson]), Some(50_000));
        let pasted = format!("{}\n{}", long.to_link(), link(&honest, ""));
        find_submissions(&pasted).into_iter().for_each(|answer| table.enqueue(answer));
        let mut slices = 0;
        while table.rows().is_empty() {
            table.work_slice();
            slices += 1;
        }
        assert!(slices > 3 && table.is_over_budget(), "{slices}");
        while table.waiting_count() > 0 {
            table.work_slice();
        }
        let results: Vec<_> = table.rows().iter().map(|row| row.result).collect();
        assert_eq!(results, [Assessment::NotChecked, Assessment::Solved]);
        assert!(table.rows()[0].reason.en.contains("budget"));
    }
}
