//! The storage and links of earlier versions show in the page what their manifests in
//! `tests/compat` say.

use std::convert::Infallible;

use course::{Course, ProgressStatus, stable_hash};
use serde_json::{Value, json};
use view::words::clock::Elapsed;

use super::classroom::{opened, until, visit};
use super::course_tab::CourseTab;
use super::manifest::{self, ManifestEntry, fixture, strings};
use super::tab::{MemoryArea, Tab};
use super::*;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::answers::ReplayBudget;
use crate::choices::classroom::hand_in_all::HandInAllMsg;
use crate::choices::classroom::package::Enrollment;
use crate::choices::classroom::progress::ProgressMsg;
use crate::choices::classroom::trainer::TrainerMsg;

fn check_each(kind: &str, mut observe: impl FnMut(&ManifestEntry) -> Value) {
    manifest::check_each(kind, |entry| Ok::<_, Infallible>(observe(entry)));
}

/// The facts of the run on the screen.
fn screen_facts(model: &Model) -> Value {
    let file = model.runs.saved_run().to_file();
    let (_, record) = file.split_once("\nrun\n").expect("a run file has this line");
    let bookmarks = model.runs.current.bookmarks.iter();
    let attempt = model.state().attempt().map(|attempt| {
        json!({
            "is_solved": attempt.is_solved(),
            "commands": attempt.command_count,
            "goals_met": attempt.goals_met,
            "harms": attempt.harms.iter().map(|harm| format!("{harm:?}")).collect::<Value>(),
        })
    });
    json!({
        "id": model.runs.run().scenario().id,
        "record": record,
        "bookmarks": bookmarks.map(|mark| Elapsed(mark.at).to_string()).collect::<Value>(),
        "attempt": attempt,
        "shows_exercise": model.state().has_exercise_in_panel(),
        "commands_go_to": format!("{:?}", model.state().target_clusters()),
        "notices": model.choices.share.run_notices.len(),
        "has_named_cause": model.runs.run().named_cause().is_some(),
        "is_at_end": model.runs.playback.cursor.is_none(),
    })
}

/// Opens each run of a tab, except the run of tikv-18440 with which a new tab opens. Returns the
/// facts of each by its number, and their sorted scenarios.
fn open_each_run(tab: &mut Tab) -> Value {
    let (runs, unreadable) = journal::read(&tab.download());
    assert!(unreadable.is_empty());
    let mut facts = json!({});
    let mut ids = Vec::new();
    for run in runs.iter().filter(|run| run.scenario.id != "tikv-18440") {
        tab.switch(run.number);
        facts["run"][run.number.to_string()] = screen_facts(&tab.model);
        ids.push(tab.model.runs.run().scenario().id.clone());
    }
    ids.sort();
    facts["scenarios"] = ids.into();
    facts
}

/// Opens a link for a class, enters the name that it asks for, and names the page that follows.
fn page_of_class_link(link: &str) -> String {
    let request = link.strip_prefix("https://example.org/course/").expect("it is of the course");
    let (query, fragment) = request.split_once('#').unwrap_or((request, ""));
    let mut model = opened(query, fragment);
    assert!(matches!(model.choices.classroom.page, Some(CoursePage::NamePrompt)), "{query}");
    send(&mut model, ProgressMsg::NameInput("learner-1".into()).into());
    send(&mut model, ProgressMsg::SubmitName.into());
    until(&mut model, |model| !model.is_replaying());
    assert_eq!(model.choices.classroom.error, None);
    match &model.choices.classroom.page {
        Some(CoursePage::Overview) => "overview".to_owned(),
        Some(CoursePage::Lesson(_)) => model.runs.run().scenario().id.clone(),
        Some(CoursePage::Drill(on_call)) => on_call.drill.key.expect("it is built in").to_string(),
        Some(
            CoursePage::NamePrompt
            | CoursePage::Cards(_)
            | CoursePage::Dealing(_)
            | CoursePage::Trainer(_)
            | CoursePage::Editor(_),
        )
        | None => {
            panic!("{query}")
        }
    }
}

/// A tab with the own course that a link holds.
fn open_own_course(shared: &MemoryArea, link: &str) -> CourseTab {
    let address = link.trim().strip_prefix("https://example.org/course/");
    CourseTab::new(shared, address.expect("it is of the course"))
}

/// The keys that a SCORM package has stored below `prefix`, as its page sees them.
fn package_storage(storage: &str, prefix: &str) -> MemoryArea {
    let all: serde_json::Map<String, Value> = serde_json::from_str(storage).expect("it is JSON");
    let own =
        all.iter().filter_map(|(key, value)| Some((key.strip_prefix(prefix)?, value.clone())));
    MemoryArea::from_json(&own.collect::<Value>().to_string())
}

#[test]
fn a_learning_platform_gets_its_results_back_and_the_student_the_runs() {
    check_each("platform_visit", |entry| {
        let cmi: Value = serde_json::from_str(&entry.text()).expect("it is JSON");
        let value = |name: &str| cmi[name].as_str().expect("the platform has it").to_owned();
        let suspend_data = value("cmi.suspend_data");
        let (attempt, record) = suspend_data.split_once(';').expect("it names its attempt");
        let course_file = entry.text_of("course").unwrap_or_default();

        let mut model = opened("", "");
        let enrollment = Enrollment {
            student: value("cmi.core.student_name"),
            pass_mark: 60,
            record: record.to_owned(),
            has_credit: true,
            status: value("cmi.core.lesson_status"),
            score: value("cmi.core.score.raw").parse().expect("it is a whole number"),
        };
        model.choices.classroom.open_package(&course_file, Some(enrollment));
        let report = model.choices.classroom.platform_report("").expect("it has a platform");
        let report: Value = serde_json::from_str(&report).expect("it is JSON");

        let objectives = report["objectives"].as_array().expect("it is a list");
        let saved_objectives = (0..).map_while(|index| {
            let id = cmi.get(format!("cmi.objectives.{index}.id"))?;
            Some(json!({ "id": id, "status": cmi[format!("cmi.objectives.{index}.status")] }))
        });
        let lost: Value = saved_objectives.filter(|saved| !objectives.contains(saved)).collect();

        let course = Course::from_file_or_link(&course_file).and_then(Result::ok);
        let course_id = course.map_or(0, |course| stable_hash(&course.to_part().title.en));
        let student_id = value("cmi.core.student_id").replace('/', "%2F");
        let prefix = format!("scorm/{course_id:016x}/{student_id}/{attempt}/");
        let storage = entry.text_of("storage").expect("it has a `storage`");

        let mut facts = open_each_run(&mut Tab::new(&package_storage(&storage, &prefix)));
        facts["lost_objectives"] = lost;
        facts["report"] = report;
        facts
    });
}

/// Opens **Teach a class** with the storage of an entry, or enters its course and answers there.
fn open_trainer(entry: &ManifestEntry) -> CourseTab {
    if let Some(session) = entry.text_of("session") {
        let mut tab = CourseTab::new(&MemoryArea::from_json(&entry.text()), "");
        tab.session = MemoryArea::from_json(&session);
        return tab.at("?page=trainer");
    }
    let mut tab = CourseTab::new(&MemoryArea::default(), "?page=trainer");
    tab.send(TrainerMsg::OpenHandout(Ok(entry.text_of("course").expect("it has a `course`"))));
    tab.send(TrainerMsg::SetPastedAnswers(entry.text()));
    tab.send(TrainerMsg::Check(ReplayBudget::Usual));
    tab
}

/// The rows of a class's CSV file, from the name to the number of hints.
fn csv_results(csv: &str) -> Vec<Vec<&str>> {
    // A cell with several commands has line breaks, so not every line begins a row.
    let rows = csv.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit()));
    rows.map(|row| row.split(',').skip(1).take(5).collect()).collect()
}

fn trainer_csv(tab: &CourseTab) -> String {
    let table = tab.trainer().answers.table.as_ref().expect("the answers are checked");
    table.to_csv(view::Lang::En, "")
}

#[test]
fn stored_attempts_are_handed_in_with_their_hints() {
    let shared = MemoryArea::from_json(&fixture("bf39e856", "local-storage.json"));
    let mut student = open_own_course(&shared, &fixture("bf39e856", "own-course-link.txt"));
    student.send(HandInAllMsg::RunsRead(Tab::new(&shared).download()));
    student.send(HandInAllMsg::Download);

    let mut trainer = CourseTab::new(&shared, "?page=trainer");
    trainer.send(TrainerMsg::AddAnswerFile("all.txt".into(), Ok(student.download)));

    let saved = fixture("bf39e856", "regionscope-class.csv");
    assert_eq!(csv_results(&trainer_csv(&trainer)), csv_results(&saved)[3..]);
}

#[test]
fn a_link_says_so_only_if_it_ends_differently() {
    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste(include_str!("../../../../tests/inputs/ends-differently.link"));
    let notes = &tab.model.choices.share.run_notices;
    assert!(notes.iter().any(|note| note.en.contains("ends differently")), "{notes:?}");
    tab.send(Msg::Share(ShareMsg::Show));
    let link = tab.model.choices.share.link.clone();
    assert!(scenario::OpenedRun::from_link(&link).is_ok_and(|opened| opened.outcome.is_some()));
    tab.paste(&link);
    assert!(
        tab.model
            .choices
            .share
            .run_notices
            .iter()
            .all(|note| !note.en.contains("ends differently"))
    );
}

#[test]
fn a_file_that_is_chosen_in_the_wrong_place_says_where_it_opens() {
    let runs = &fixture("bf39e856", "regionscope-runs.txt");
    let errors = [
        course::Progress::from_file(runs).err(),
        course::Handout::from_file_or_link(runs).err(),
        course::files::Submission::all_in_file("runs.txt", runs).remove(0).opened.err(),
    ];
    for error in errors {
        assert!(error.as_ref().is_some_and(|error| error.en.contains("“Share”")), "{error:?}");
    }

    let mut tab = Tab::new(&MemoryArea::default());
    let choose = |text: &str| Msg::Share(ShareMsg::FileChosen("a.txt".into(), Ok(text.into())));
    tab.send(choose(&fixture("bf39e856", "progress-learner-2.txt")));
    let error = tab.model.choices.share.open_error.clone().expect("it is refused");
    assert!(error.en.contains("“Your progress”"), "{error:?}");
    tab.send(choose(&fixture("bf39e856", "own-lesson-link.txt")));
    assert_eq!(tab.model.runs.run().scenario().id, "restart-a-store");
}

mod slow {
    use super::*;

    #[test]
    fn own_courses_lessons_and_drafts_stay_in_the_browser() {
        check_each("own_texts", |entry| {
            let shared = MemoryArea::from_json(&entry.text());
            let files = strings(&entry.table["files"]);
            let name_or_text = |text: &str| {
                let file = files.iter().find(|file| fixture(&entry.commit, file) == text);
                json!(file.copied().unwrap_or(text))
            };
            let texts: Value =
                CourseTab::new(&shared, "").texts().into_iter().map(name_or_text).collect();

            let editor = entry.get("editor").map(|address| {
                let tab = CourseTab::new(&shared, address);
                let editor = tab.editor();
                json!({
                    "title": editor.field(course::author::DraftField::Title),
                    "shows_form": !editor.shows_text(),
                })
            });
            json!({ "texts": texts, "editor": editor })
        });
    }

    #[test]
    fn the_solved_links_of_the_first_release_are_solved_after_play() {
        let links = include_str!("../../../../tests/compat/c5760fc/solved-links.txt");
        assert_eq!(links.lines().count(), 3);
        for link in links.lines() {
            let mut tab = Tab::new(&MemoryArea::default());
            tab.paste(link);

            send(&mut tab.model, Msg::TogglePlay);

            crate::tests::guide::watch(&mut tab.model, |model| {
                let attempt = model.state().attempt().expect("the link opens in its exercise");
                model.state().is_solved_and_settled(&attempt)
            });
        }
    }

    #[test]
    fn stored_runs_open() {
        check_each("stored_runs", |entry| {
            let mut tab = Tab::new(&MemoryArea::from_json(&entry.text()));
            assert_eq!(tab.model.choices.saving.unreadable, None);
            let listed = tab.model.runs.other_scenarios().concat().len();

            let mut facts = open_each_run(&mut tab);
            facts["listed"] = json!(listed);
            facts
        });
    }

    #[test]
    fn pasted_runs_open_inside_or_outside_their_exercise() {
        // One tab opens them all, so that a run which inherits the previous one's exercise fails.
        let mut tab = Tab::new(&MemoryArea::default());
        check_each("pasted_run", |entry| {
            tab.paste(&entry.text());
            screen_facts(&tab.model)
        });
    }

    #[test]
    fn the_trainer_judges_stored_and_pasted_answers() {
        check_each("trainer", |entry| {
            let tab = open_trainer(entry);
            let csv = trainer_csv(&tab);
            if let Some(saved) = entry.text_of("saved_table") {
                assert_eq!(csv_results(&csv), csv_results(&saved));
            }

            let table = tab.trainer().answers.table.as_ref().expect("the answers are checked");
            let rows = table.rows().iter().zip(csv_results(&csv)).map(|(row, cells)| {
                json!({
                    "result": format!("{:?}", row.result),
                    "reason": row.reason.en,
                    "duplicate_of": row.duplicate_of,
                    "csv": cells.join(","),
                })
            });
            rows.collect()
        });
    }

    #[test]
    fn class_links_ask_for_a_name_and_then_open_their_page() {
        check_each("class_link", |entry| entry.text().lines().map(page_of_class_link).collect());
    }

    #[test]
    fn a_download_opens_with_its_first_run_and_adds_the_others() {
        check_each("download", |entry| {
            let (runs, unreadable) = journal::read(&entry.text());
            assert!(unreadable.is_empty());
            let mut tab = Tab::new(&MemoryArea::default());
            tab.paste(&entry.text());
            let first = screen_facts(&tab.model);

            let mut facts = open_each_run(&mut tab);
            facts["first"] = first;
            facts["in_file"] = runs
                .iter()
                .map(|run| json!({ "id": run.scenario.id, "inputs": run.record.inputs.len() }))
                .collect();
            facts
        });
    }

    #[test]
    fn a_changed_lesson_continues_its_run_or_offers_the_earlier_one() {
        check_each("lesson_visit", |entry| {
            let shared = MemoryArea::from_json(&entry.text());
            let runs = Tab::new(&shared).download();
            let mut model = opened("", "").with_restored_runs(&runs, PreviousExit::TabClosed);
            model.choices.classroom.read_student(&shared);
            visit(&mut model, entry.get("address").expect("it has an `address`"), "");
            replay(&mut model);

            let link = model.choices.classroom.earlier_version_link.as_ref();
            let earlier = link.map(|link| scenario::SavedRun::from_link(link).expect("it opens"));
            let revision = scenario::revision::current(&model.runs.run().scenario().id);
            let mut facts = screen_facts(&model);
            if let Some(link) = link {
                let mut lab = Tab::new(&MemoryArea::default());
                lab.paste(&format!("https://example.org/lab/#{link}"));
                facts["earlier_attempt"] = screen_facts(&lab.model)["attempt"].clone();
            }
            facts["earlier_run"] =
                json!(earlier.map_or("none".to_owned(), |saved| saved.scenario.id));
            facts["is_revised"] = json!(revision > scenario::revision::DEFAULT_REVISION);
            facts
        });
    }

    #[test]
    fn progress_opens_from_storage_and_from_its_file() {
        check_each("learner", |entry| {
            let is_storage = entry.from.ends_with(".json");
            let shared = if is_storage {
                MemoryArea::from_json(&entry.text())
            } else {
                MemoryArea::default()
            };
            let mut tab = match entry.text_of("course") {
                Some(link) => open_own_course(&shared, &link),
                None => CourseTab::new(&shared, ""),
            };
            if let Some(name) = entry.get("name") {
                tab.sign_in(name);
            }
            if !is_storage {
                tab.send(ProgressMsg::Load(Ok(entry.text())));
            }

            let room = &tab.model.choices.classroom;
            let progress = room.students.progress();
            let lessons = room.parts.iter().flat_map(|part| &part.lessons);
            let with_status = |status| {
                let ids = lessons.clone().map(|lesson| lesson.id.as_str());
                ids.filter(|id| progress.lesson(id).status == status).collect::<Value>()
            };
            let drills = progress.drills().map(|(key, status)| format!("{key}: {status:?}"));
            json!({
                "name": room.students.name(),
                "lessons": lessons.clone().count(),
                "solved": with_status(ProgressStatus::Solved),
                "begun": with_status(ProgressStatus::Begun),
                "drills": drills.collect::<Value>(),
            })
        });
    }
}
