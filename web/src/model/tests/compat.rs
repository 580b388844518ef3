//! The storage and links of earlier versions open whole.

use course::ProgressStatus;
use course::class::Assessment::{self, NotSolved, Solved};
use course::drill::DrillKey;
use view::words::clock::Elapsed;

use super::classroom::{opened, until, visit};
use super::course_tab::CourseTab;
use super::tab::{MemoryArea, Tab};
use super::*;
use crate::model::choices::classroom::CoursePage;
use crate::model::choices::classroom::answers::ReplayBudget;
use crate::model::choices::classroom::hand_in_all::HandInAllMsg;
use crate::model::choices::classroom::progress::ProgressMsg;
use crate::model::choices::classroom::trainer::TrainerMsg;
use crate::model::runs::storage::StorageArea;

macro_rules! fixture {
    ($path:literal) => {
        include_str!(concat!("../../../../tests/", $path))
    };
}

#[test]
fn the_four_runs_of_55eb78a_survive_the_migration() {
    let shared = MemoryArea::from_json(fixture!("compat/55eb78a/local-storage.json"));
    let session = MemoryArea::from_json(fixture!("compat/55eb78a/session-storage.json"));
    let mut tab = Tab::load(&shared, &session, None);
    assert!(tab.shows("stop store 6"));
    assert_eq!(tab.model.runs.current.bookmarks[0].name, "before the recovery");
    assert_eq!(tab.model.state().branch_rows().len(), 2);
    tab.send(TICK);

    let mut tab = Tab::new(&shared);
    assert_eq!(tab.model.choices.saving.unreadable, None);
    let runs = journal::read(&tab.download()).0.split_off(1);
    assert_eq!(runs.len(), 4);
    assert!(runs.iter().any(|run| run.scenario.title.en == "Small world"));
    tab.switch(runs.iter().find(|run| run.scenario.id == "tikv-9590").expect("it is kept").number);
    let notes = &tab.model.choices.share.run_notices;
    assert!(notes.iter().any(|note| note.en.contains("5.0.0-rc")), "{notes:?}");
}

#[test]
fn a_link_says_so_only_if_it_ends_differently() {
    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste(fixture!("inputs/ends-differently.link"));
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

/// The scenarios of the runs that 89ff3086 stored, in the order of their numbers.
const RUNS_OF_89FF3086: [&str; 9] = [
    "playground",
    "own-cluster",
    "pd-9624",
    "scale-in",
    "scale-out",
    "bring-it-back",
    "rolling-restart",
    "drill-disks-lost",
    "own-lesson",
];

#[test]
fn the_nine_stored_runs_of_89ff3086_open() {
    let mut tab = Tab::new(&MemoryArea::from_json(fixture!("compat/89ff3086/local-storage.json")));
    assert_eq!(tab.model.choices.saving.unreadable, None);
    assert_eq!(tab.model.runs.other_scenarios().concat().len(), 9);
    for (number, id) in (1..).zip(RUNS_OF_89FF3086) {
        tab.switch(number);
        assert_eq!(tab.model.runs.run().scenario().id, id);
        let moments = tab.model.runs.current.bookmarks.iter().map(|it| Elapsed(it.at).to_string());
        assert_eq!(moments.collect::<String>(), if number == 2 { "00:00:28.6" } else { "" });
    }
}

#[test]
fn the_download_of_89ff3086_holds_its_stored_runs_and_an_untouched_playground() {
    let download = fixture!("compat/89ff3086/regionscope-runs.txt");
    let (mut runs, unreadable) = journal::read(download);
    assert!(unreadable.is_empty());
    let first = runs.remove(0);
    assert_eq!((&*first.scenario.id, first.record.inputs.len()), ("playground", 1), "its warm-up");
    assert_eq!(runs.iter().map(|run| &run.scenario.id).collect::<Vec<_>>(), RUNS_OF_89FF3086);

    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste(download);
    let has = |id| tab.model.runs.find_last_saved(|run| run.scenario.id == id).is_some();
    assert_eq!(RUNS_OF_89FF3086.map(has), [true; 9]);
}

#[test]
fn answers_of_89ff3086_show_their_results_in_the_lab() {
    let mut tab = Tab::new(&MemoryArea::default());
    let results = fixture!("compat/89ff3086/hand-ins.txt").lines().map(|link| {
        tab.paste(link);
        let attempt = tab.model.state().attempt().expect("it is an exercise");
        (attempt.is_solved(), attempt.command_count)
    });
    assert_eq!(
        results.collect::<Vec<_>>(),
        [(true, 4), (true, 3), (true, 2), (false, 1), (true, 1)]
    );
}

#[test]
fn an_answer_of_89868bde_opens_at_its_end() {
    let link = fixture!("compat/89868bde/hand-ins.txt").lines().nth(1).expect("it has four");
    assert!(scenario::SavedRun::from_link(link).is_ok_and(|saved| saved.viewed_at.is_some()));
    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste(link);
    assert_eq!(
        (tab.model.runs.run().named_cause().is_some(), tab.model.runs.playback.cursor),
        (true, None)
    );
}

#[test]
fn a_lesson_and_a_drill_that_have_changed_since_89ff3086_offer_the_earlier_run() {
    let shared = MemoryArea::from_json(fixture!("compat/89ff3086/local-storage.json"));
    let runs = Tab::new(&shared).download();
    for (query, earlier) in [
        ("?lesson=bring-it-back", Some("bring-it-back")),
        ("?drill=7", Some("drill-disks-lost")),
        ("?lesson=scale-out", None),
    ] {
        let mut model = opened("", "").with_restored_runs(&runs, PreviousExit::TabClosed);
        model.choices.classroom.read_learner(&shared);
        visit(&mut model, query, "");
        let link = model.choices.classroom.earlier_version_link;
        let saved = link.map(|link| scenario::SavedRun::from_link(&link).expect("it opens"));
        assert_eq!(saved.map(|saved| saved.scenario.id).as_deref(), earlier, "{query}");
    }
}

#[test]
fn lessons_of_bf3e6be5_continue_their_runs_although_their_solutions_have_changed() {
    let shared = storage_of_bf3e6be5();
    let runs = Tab::new(&shared).download();
    for (id, command_count) in [("convergence", 3), ("unsafe-recovery", 2)] {
        let mut model = opened("", "").with_restored_runs(&runs, PreviousExit::TabClosed);
        model.choices.classroom.read_learner(&shared);
        visit(&mut model, &format!("?lesson={id}"), "");
        replay(&mut model);

        assert!(scenario::revision::current(id) > 2, "{id} is as it was");
        assert_eq!(model.choices.classroom.earlier_version_link, None, "{id}");
        let attempt = model.state().attempt().expect("the run has reached the task");
        assert_eq!(attempt.command_count, command_count, "{id}");
    }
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
        Some(CoursePage::Drill(on_call)) => on_call.drill.key.to_string(),
        Some(
            CoursePage::NamePrompt
            | CoursePage::Cards(_)
            | CoursePage::Trainer(_)
            | CoursePage::Editor(_),
        )
        | None => {
            panic!("{query}")
        }
    }
}

#[test]
fn class_links_of_89ff3086_ask_for_a_name_and_then_open_their_page() {
    let pages = fixture!("compat/89ff3086/class-links.txt").lines().map(page_of_class_link);
    assert_eq!(pages.collect::<Vec<_>>(), ["overview", "scale-in", "drill 82025", "own-lesson"]);
}

#[test]
fn the_progress_file_of_89ff3086_loads() {
    let mut model = opened("", "");
    let file = fixture!("compat/89ff3086/regionscope-progress.txt");
    send(&mut model, ProgressMsg::Load(Ok(file.into())).into());
    let progress = model.choices.classroom.learners.progress();
    assert_eq!(progress.learner, "learner-1");
    let lessons = model.choices.classroom.parts.iter().flat_map(|part| &part.lessons);
    assert_eq!(
        lessons.filter(|it| progress.lesson(&it.id).status == ProgressStatus::Solved).count(),
        3
    );
    assert_eq!(progress.lesson("rolling-restart").status, ProgressStatus::Begun);
    assert_eq!(
        progress.drills().collect::<Vec<_>>(),
        [(DrillKey::Drill(7), ProgressStatus::Solved)]
    );
}

#[test]
fn the_drafts_and_the_progress_of_89ff3086_open_whether_or_not_there_is_room_to_move_them() {
    for has_room in [true, false] {
        let shared = MemoryArea::from_json(fixture!("compat/89ff3086/local-storage.json"));
        if !has_room {
            shared.quota.set(Some(shared.used()));
        }
        for _ in 0..2 {
            let tab = CourseTab::new(&shared, "?page=write");
            assert_eq!(tab.editor().text, fixture!("compat/89ff3086/own-lesson.scn"));
            let (texts, room) = (tab.texts(), &tab.model.choices.classroom);
            assert!(texts.len() == 2 && texts[1].starts_with("scenario earlier-draft"));
            let progress = room.learners.progress().to_string();
            let saved = fixture!("compat/89ff3086/regionscope-progress.txt");
            assert_eq!(progress, saved.replace("progress 1", "progress 2"));
            assert!(!room.has_unsaved_work() && room.learners.storage_error.is_none());
        }
        for key in ["course", "lesson-draft", "lesson-draft-before"] {
            assert_eq!(shared.get(&format!("regionscope.{key}")).is_none(), has_room, "{key}");
        }
    }
}

fn storage_of_89868bde() -> MemoryArea {
    MemoryArea::from_json(fixture!("compat/89868bde/local-storage.json"))
}

/// The scenarios of the runs that 89868bde stored, sorted.
const RUNS_OF_89868BDE: [&str; 6] = [
    "drill-disks-unmounted",
    "drill-disks-unmounted",
    "retire-a-store",
    "retire-a-store",
    "retire-node",
    "tour-replica",
];

/// Opens each run of a tab except that of its page, and returns their scenarios, sorted.
fn open_each_run(tab: &mut Tab) -> Vec<String> {
    let (runs, unreadable) = journal::read(&tab.download());
    assert!(unreadable.is_empty());
    let mut ids = Vec::new();
    for run in runs.iter().filter(|run| run.scenario.id != "tikv-18440") {
        tab.switch(run.number);
        ids.push(tab.model.runs.run().scenario().id.clone());
    }
    ids.sort();
    ids
}

#[test]
fn the_download_of_89868bde_opens_with_the_runbook_and_adds_the_other_runs() {
    let download = fixture!("compat/89868bde/regionscope-runs.txt");
    let runs = journal::read(download).0;
    assert_eq!(runs.len(), 7);
    assert_eq!((&*runs[1].scenario.id, runs[1].record.inputs.len()), ("playground", 1));

    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste(download);
    assert_eq!(tab.model.runs.run().scenario().id, "retire-node");
    assert!(tab.shows("stop store 3"));
    let mut ids = open_each_run(&mut tab);
    ids.retain(|id| id != "playground");
    assert_eq!(ids, RUNS_OF_89868BDE);
}

#[test]
fn class_links_of_89868bde_ask_for_a_name_and_then_open_their_page() {
    let pages = fixture!("compat/89868bde/class-links.txt").lines().map(page_of_class_link);
    assert_eq!(pages.collect::<Vec<_>>(), ["overview", "scale-in", "ticket 5", "ticket 27377"]);
}

/// A tab with the own course that a link holds.
fn open_own_course(shared: &MemoryArea, link: &str) -> CourseTab {
    let address = link.trim().strip_prefix("https://example.org/course/");
    CourseTab::new(shared, address.expect("it is of the course"))
}

fn own_course_of_89868bde(shared: &MemoryArea) -> CourseTab {
    open_own_course(shared, fixture!("compat/89868bde/own-course-link.txt"))
}

/// For each lesson of the tab's course, whether the learner has solved it.
fn solved_lessons(tab: &CourseTab) -> Vec<bool> {
    let room = &tab.model.choices.classroom;
    let lessons = room.parts.iter().flat_map(|part| &part.lessons);
    lessons
        .map(|it| room.learners.progress().lesson(&it.id).status == ProgressStatus::Solved)
        .collect()
}

/// The learner's drills, each with whether it is solved.
fn drills(tab: &CourseTab) -> Vec<(DrillKey, bool)> {
    let drills = tab.model.choices.classroom.learners.progress().drills();
    drills.map(|(number, status)| (number, status == ProgressStatus::Solved)).collect()
}

#[test]
fn the_progress_file_of_89868bde_loads() {
    let mut tab = own_course_of_89868bde(&MemoryArea::default());
    tab.sign_in("learner-2");
    tab.send(ProgressMsg::Load(Ok(fixture!("compat/89868bde/progress-learner-2.txt").into())));
    assert_eq!(solved_lessons(&tab), [false, true, false]);
    assert_eq!(drills(&tab), [(DrillKey::Ticket(7), true)]);
}

#[test]
fn both_learners_of_89868bde_keep_their_progress() {
    let shared = storage_of_89868bde();
    let mut overview = CourseTab::new(&shared, "");
    assert_eq!(overview.model.choices.classroom.learners.name(), "learner-2");
    assert_eq!(drills(&overview), [(DrillKey::Ticket(7), true)]);
    overview.sign_in("learner-1");
    assert_eq!(drills(&overview), [(DrillKey::Ticket(7), false)]);

    for name in ["learner-1", "learner-2"] {
        let mut tab = own_course_of_89868bde(&shared);
        tab.sign_in(name);
        assert_eq!(solved_lessons(&tab), [false, true, false], "{name}");
    }
}

/// The results that **Teach a class** shows for the answers to a course.
fn results_for_trainer(course: &str, answers: &str) -> Vec<Assessment> {
    let mut tab = CourseTab::new(&MemoryArea::default(), "?page=trainer");
    tab.send(TrainerMsg::OpenHandout(Ok(course.into())));
    tab.send(TrainerMsg::SetPastedAnswers(answers.into()));
    tab.send(TrainerMsg::Check(ReplayBudget::Usual));

    let table = tab.trainer().answers.table.as_ref().expect("the answers are checked");
    table.rows().iter().map(|row| row.result).collect()
}

#[test]
fn the_trainer_judges_the_answers_of_89868bde() {
    let course = fixture!("compat/89868bde/own-course.txt");
    let answers = fixture!("compat/89868bde/hand-ins.txt");
    assert_eq!(results_for_trainer(course, answers), [Solved, NotSolved, Solved, Solved]);
}

fn storage_of_079480ee() -> MemoryArea {
    MemoryArea::from_json(fixture!("compat/079480ee/local-storage.json"))
}

/// The scenarios of the runs that 079480ee stored, sorted.
const RUNS_OF_079480EE: [&str; 9] = [
    "drill-disks-full",
    "drill-disks-full",
    "replace-a-pd-member",
    "replace-a-pd-member",
    "replace-pd",
    "tikv-17875",
    "tikv-18197",
    "tour-lookups",
    "tour-replica",
];

#[test]
fn the_download_of_079480ee_opens_with_the_runbook_and_adds_the_other_runs() {
    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste(fixture!("compat/079480ee/regionscope-runs.txt"));
    assert_eq!(tab.model.runs.run().scenario().id, "replace-pd");
    assert!(tab.shows("stop store 3"));
    assert_eq!(tab.model.runs.current.bookmarks[0].at, sim::Millis(120_000));
    assert_eq!(open_each_run(&mut tab), RUNS_OF_079480EE);
}

#[test]
fn class_links_of_079480ee_ask_for_a_name_and_then_open_their_page() {
    let pages = fixture!("compat/079480ee/class-links.txt").lines().map(page_of_class_link);
    assert_eq!(pages.collect::<Vec<_>>(), ["overview", "full-disk", "ticket 30"]);
}

#[test]
fn the_trainer_judges_the_answers_of_079480ee() {
    let course = fixture!("compat/079480ee/own-course.txt");
    let answers = fixture!("compat/079480ee/hand-ins.txt");
    assert_eq!(results_for_trainer(course, answers), [Solved, NotSolved, Solved, Solved]);
}

fn storage_of_dac5397d() -> MemoryArea {
    MemoryArea::from_json(fixture!("compat/dac5397d/local-storage.json"))
}

fn storage_of_bf39e856() -> MemoryArea {
    MemoryArea::from_json(fixture!("compat/bf39e856/local-storage.json"))
}

fn storage_of_8ea83bac() -> MemoryArea {
    MemoryArea::from_json(fixture!("compat/8ea83bac/local-storage.json"))
}

fn storage_of_dd354009() -> MemoryArea {
    MemoryArea::from_json(fixture!("compat/dd354009/local-storage.json"))
}

fn storage_of_bf3e6be5() -> MemoryArea {
    MemoryArea::from_json(fixture!("compat/bf3e6be5/local-storage.json"))
}

#[test]
fn stored_runs_since_89868bde_open() {
    for (storage, expected) in [
        (storage_of_89868bde(), &RUNS_OF_89868BDE[..]),
        (storage_of_079480ee(), &RUNS_OF_079480EE),
        (
            storage_of_dac5397d(),
            &[
                "drill-disks-lost",
                "drill-disks-lost",
                "give-up-two-stores",
                "handover",
                "tour-no-slow-link",
                "tour-replica",
            ],
        ),
        (
            storage_of_bf39e856(),
            &[
                "bring-it-back",
                "drill-disks-lost",
                "restart-a-store",
                "silent-voter",
                "tour-replica",
            ],
        ),
        (storage_of_8ea83bac(), &["pd-10350", "pd-9624", "playground", "scale-out"]),
        (storage_of_dd354009(), &["pd-10350", "pd-9624", "scale-out"]),
        (
            storage_of_bf3e6be5(),
            &["convergence", "live-store-tombstone", "pd-10924", "pd-5044", "unsafe-recovery"],
        ),
        (
            MemoryArea::from_json(fixture!("compat/66e96601/local-storage.json")),
            &["convergence", "live-store-tombstone", "own-cluster", "pd-6107"],
        ),
    ] {
        let mut tab = Tab::new(&storage);
        assert_eq!(tab.model.choices.saving.unreadable, None);
        assert_eq!(open_each_run(&mut tab), expected);
    }
}

#[test]
fn downloads_since_dac5397d_open_with_their_story_and_add_the_other_runs() {
    for (download, id, command, bookmark_seconds, all_ids) in [
        (
            fixture!("compat/dac5397d/regionscope-runs.txt"),
            "handover",
            "transfer-leader 30 3",
            50,
            ["handover", "tour-no-slow-link", "tour-replica"],
        ),
        (
            fixture!("compat/bf39e856/regionscope-runs.txt"),
            "silent-voter",
            "transfer-leader 30 2",
            60,
            ["drill-disks-lost", "silent-voter", "tour-replica"],
        ),
    ] {
        let mut tab = Tab::new(&MemoryArea::default());
        tab.paste(download);

        assert_eq!(tab.model.runs.run().scenario().id, id);
        assert!(tab.shows(command));
        assert_eq!(tab.model.runs.current.bookmarks[0].at.0 / 1000, bookmark_seconds);
        assert_eq!(open_each_run(&mut tab), all_ids);
    }
}

#[test]
fn class_links_since_dac5397d_ask_for_a_name_and_then_open_their_page() {
    for (links, own_lesson, expected) in [
        (
            fixture!("compat/dac5397d/class-links.txt"),
            fixture!("compat/dac5397d/own-lesson-link.txt"),
            ["overview", "unsafe-recovery", "ticket 10", "give-up-two-stores"],
        ),
        (
            fixture!("compat/bf39e856/class-links.txt"),
            fixture!("compat/bf39e856/own-lesson-link.txt"),
            ["overview", "bring-it-back", "ticket 5", "restart-a-store"],
        ),
    ] {
        let pages = links.lines().chain([own_lesson.trim()]).map(page_of_class_link);
        assert_eq!(pages.collect::<Vec<_>>(), expected);
    }
}

#[test]
fn progress_since_079480ee_opens_from_storage_and_from_its_file() {
    for (storage, link, file, name, solved, finished_drills) in [
        (
            storage_of_079480ee(),
            fixture!("compat/079480ee/own-course-link.txt"),
            fixture!("compat/079480ee/progress-learner-2.txt"),
            "学员 2",
            &[false, true, false][..],
            &[(DrillKey::Ticket(30), true)][..],
        ),
        (
            storage_of_dac5397d(),
            fixture!("compat/dac5397d/own-course-link.txt"),
            fixture!("compat/dac5397d/progress-learner-2.txt"),
            "学员 2",
            &[false, true],
            &[(DrillKey::Ticket(10), true)],
        ),
        (
            storage_of_bf39e856(),
            fixture!("compat/bf39e856/own-course-link.txt"),
            fixture!("compat/bf39e856/progress-learner-2.txt"),
            "learner-2",
            &[true, false],
            &[],
        ),
    ] {
        let mut from_file = open_own_course(&MemoryArea::default(), link);
        from_file.sign_in(name);
        from_file.send(ProgressMsg::Load(Ok(file.into())));

        for tab in [from_file, open_own_course(&storage, link)] {
            assert_eq!(tab.model.choices.classroom.learners.name(), name);
            assert_eq!(solved_lessons(&tab), solved);
            assert_eq!(drills(&tab), finished_drills);
        }
    }
}

#[test]
fn the_trainer_judges_the_answers_of_dac5397d() {
    let course = fixture!("compat/dac5397d/own-course.txt");
    let answers = fixture!("compat/dac5397d/hand-ins.txt");
    assert_eq!(results_for_trainer(course, answers), [NotSolved, Solved, Solved]);
}

/// The rows of a class's CSV file, from the name to the number of hints.
fn csv_results(csv: &str) -> Vec<Vec<&str>> {
    csv.lines().skip(1).map(|row| row.split(',').skip(1).take(5).collect()).collect()
}

fn trainer_csv(tab: &CourseTab) -> String {
    let table = tab.trainer().answers.table.as_ref().expect("the answers are checked");
    table.to_csv(view::Lang::En, "")
}

#[test]
fn the_stored_answers_of_bf39e856_give_the_table_that_its_trainer_saved() {
    let mut tab = CourseTab::new(&storage_of_bf39e856(), "");
    tab.session = MemoryArea::from_json(fixture!("compat/bf39e856/session-storage.json"));
    let tab = tab.at("?page=trainer");

    let saved = csv_results(fixture!("compat/bf39e856/regionscope-class.csv"));
    assert_eq!(csv_results(&trainer_csv(&tab)), saved);
    let rows = tab.trainer().answers.table.as_ref().expect("the answers are checked").rows();
    assert_eq!(rows[3].duplicate_of, Some(3));
    assert!(rows[4].reason.en.contains("bank.accounts"), "{:?}", rows[4].reason);
}

#[test]
fn the_stored_attempts_of_bf39e856_are_handed_in_with_their_hints() {
    let shared = storage_of_bf39e856();
    let mut learner = open_own_course(&shared, fixture!("compat/bf39e856/own-course-link.txt"));
    learner.send(HandInAllMsg::RunsRead(Tab::new(&shared).download()));
    learner.send(HandInAllMsg::Download);

    let mut trainer = CourseTab::new(&shared, "?page=trainer");
    trainer.send(TrainerMsg::AddAnswerFile("all.txt".into(), Ok(learner.download)));

    let saved = csv_results(fixture!("compat/bf39e856/regionscope-class.csv"));
    assert_eq!(csv_results(&trainer_csv(&trainer)), saved[3..]);
}

#[test]
fn runs_of_8ea83bac_with_a_command_after_the_story_open_in_their_exercise() {
    let links: Vec<_> = fixture!("compat/8ea83bac/links.txt").lines().collect();
    let mut tab = Tab::new(&MemoryArea::default());

    for run in [links[0], fixture!("compat/8ea83bac/after-last-step.scn")] {
        tab.paste(run);
        assert!(tab.model.state().has_exercise_in_panel());
        let harms = tab.model.state().attempt().expect("the exercise is open").harms;
        assert_eq!(harms, [scenario::Harm::StoppedStore(sim::StoreId(4))]);
        assert_eq!(tab.model.choices.share.run_notices, []);
    }

    for run in [links[1], fixture!("compat/8ea83bac/exercise-begun.scn")] {
        tab.paste(run);
        assert!(tab.model.state().has_exercise_in_panel());
        assert_eq!(tab.model.state().attempt().expect("the exercise is open").goals_met, [false]);
        assert_eq!(tab.model.state().target_clusters(), ClusterTarget::One(0));
    }
}

#[test]
fn the_stored_playground_of_8ea83bac_keeps_its_bookmark() {
    let mut tab = Tab::new(&storage_of_8ea83bac());
    tab.switch(3);

    assert!(tab.shows("in b stop store 2"));
    assert_eq!(Elapsed(tab.model.runs.current.bookmarks[0].at).to_string(), "00:01:22.6");
}

#[test]
fn the_learners_and_the_trainers_since_8ea83bac_keep_their_results() {
    for (storage, session) in [
        (storage_of_8ea83bac(), fixture!("compat/8ea83bac/session-storage.json")),
        (storage_of_dd354009(), fixture!("compat/dd354009/session-storage.json")),
    ] {
        let mut tab = CourseTab::new(&storage, "");
        let learners = &tab.model.choices.classroom.learners;
        assert_eq!(learners.name(), "learner-1");
        assert_eq!(learners.progress().lesson("scale-out").status, ProgressStatus::Solved);
        assert_eq!(solved_lessons(&tab).into_iter().filter(|is_solved| *is_solved).count(), 1);

        tab.session = MemoryArea::from_json(session);
        let csv = trainer_csv(&tab.at("?page=trainer"));
        let expected = [r#""learner-1""#, r#""Scale out""#, r#""solved""#, "3", "1"];
        assert_eq!(csv_results(&csv)[0], expected);
    }
}

#[test]
fn the_learner_and_the_trainer_of_bf3e6be5_keep_their_results() {
    let mut tab = CourseTab::new(&storage_of_bf3e6be5(), "");
    assert_eq!(tab.model.choices.classroom.learners.name(), "learner-1");
    assert_eq!(solved_lessons(&tab).into_iter().filter(|is_solved| *is_solved).count(), 2);

    tab.session = MemoryArea::from_json(fixture!("compat/bf3e6be5/session-storage.json"));
    let csv = trainer_csv(&tab.at("?page=trainer"));
    assert_eq!(csv.matches(r#""solved""#).count(), 2, "{csv}");
}

#[test]
fn runs_of_dd354009_open_inside_or_outside_their_exercise() {
    let links: Vec<_> = fixture!("compat/dd354009/links.txt").lines().collect();
    let mut tab = Tab::new(&MemoryArea::default());

    for run in [links[0], fixture!("compat/dd354009/exercise-closed.scn")] {
        tab.paste(run);
        assert!(!tab.model.state().has_exercise_in_panel());
        assert_eq!(tab.model.state().target_clusters(), ClusterTarget::All);
    }

    for run in [links[1], fixture!("compat/dd354009/exercise-open.scn")] {
        tab.paste(run);
        assert!(tab.model.state().has_exercise_in_panel());
        assert_eq!(tab.model.state().attempt().expect("the exercise is open").goals_met, [false]);
        assert_eq!(tab.model.state().target_clusters(), ClusterTarget::One(0));
    }
}

#[test]
fn a_file_that_is_chosen_in_the_wrong_place_says_where_it_opens() {
    let runs = fixture!("compat/bf39e856/regionscope-runs.txt");
    let errors = [
        course::Progress::from_file(runs).err(),
        course::Handout::from_file_or_link(runs).err(),
        course::class::Submission::all_in_file("runs.txt", runs).remove(0).opened.err(),
    ];
    for error in errors {
        assert!(error.as_ref().is_some_and(|error| error.en.contains("“Share”")), "{error:?}");
    }

    let mut tab = Tab::new(&MemoryArea::default());
    let choose = |text: &str| Msg::Share(ShareMsg::FileChosen("a.txt".into(), Ok(text.into())));
    tab.send(choose(fixture!("compat/bf39e856/progress-learner-2.txt")));
    let error = tab.model.choices.share.open_error.clone().expect("it is refused");
    assert!(error.en.contains("“Your progress”"), "{error:?}");
    tab.send(choose(fixture!("compat/bf39e856/own-lesson-link.txt")));
    assert_eq!(tab.model.runs.run().scenario().id, "restart-a-store");
}

mod slow {
    use super::*;

    #[test]
    fn own_courses_and_lessons_since_079480ee_stay_in_the_browser() {
        for (storage, course, lesson) in [
            (
                storage_of_079480ee(),
                fixture!("compat/079480ee/own-course.txt"),
                fixture!("compat/079480ee/own-lesson.scn"),
            ),
            (
                storage_of_dac5397d(),
                fixture!("compat/dac5397d/own-course.txt"),
                fixture!("compat/dac5397d/own-lesson.scn"),
            ),
            (
                storage_of_bf39e856(),
                fixture!("compat/bf39e856/own-course.txt"),
                fixture!("compat/bf39e856/own-lesson.scn"),
            ),
        ] {
            assert_eq!(CourseTab::new(&storage, "").texts(), [course, lesson]);
        }
    }

    #[test]
    fn the_seven_runs_of_c5760fc_survive_the_migration() {
        let shared = MemoryArea::from_json(fixture!("compat/c5760fc/local-storage.json"));
        // There is no room for both formats at once.
        shared.quota.set(Some(shared.used() * 3 / 2));
        let mut tab = Tab::new(&shared);
        tab.go_back();
        assert_eq!(tab.model.runs.run().scenario().title.en, "Zone \"z1\" <lost> & found");
        assert_eq!(tab.model.runs.run().now(), sim::Millis(1_629_872));
        assert_eq!(shared.get("regionscope.run"), None);

        let mut tab = Tab::new(&shared);
        assert_eq!(tab.model.choices.saving.unreadable, None);
        let solved = [(1, "pd-10350", 1), (2, "tikv-18440", 9), (3, "tikv-19980", 1)];
        for (number, id, commands) in solved {
            tab.switch(number);
            assert_eq!(tab.model.runs.run().scenario().id, id);
            // The goals still have to hold. The run of tikv-19980 was also saved 14 s into an
            // upgrade, which took no time in that version.
            tab.enter("wait 5m");
            for _ in 0..5_000 {
                if tab.model.state().attempt().is_some_and(|attempt| !attempt.is_solved()) {
                    super::super::frame(&mut tab.model);
                }
            }
            let attempt = tab.model.state().attempt().expect("it is an exercise");
            assert_eq!((attempt.is_solved(), attempt.command_count), (true, commands), "{id}");
        }
        tab.switch(4);
        assert!(tab.shows("stop store 3") && tab.model.state().branch_rows().len() == 2);
        let links: Vec<_> = fixture!("compat/c5760fc/links.txt").lines().collect();
        for (number, bookmarks) in [(5, "00:14:35.2"), (6, ""), (7, "00:27:09.8")] {
            tab.switch(number);
            let linked =
                scenario::SavedRun::from_link(links[number as usize - 5]).expect("it opens");
            // The page adds whether the exercise is open, which that version did not say.
            let record =
                scenario::RunRecord { exercise: None, ..tab.model.runs.run().record().clone() };
            assert_eq!(record, linked.record, "run {number}");
            let moments =
                tab.model.runs.current.bookmarks.iter().map(|it| Elapsed(it.at).to_string());
            assert_eq!(moments.collect::<String>(), bookmarks);
        }
    }

    #[test]
    fn the_own_course_and_lessons_of_89868bde_stay_in_the_browser() {
        let shared = storage_of_89868bde();
        let unfinished = "scenario unfinished-draft\ntitle en An unfinished draft\nreleases 8.5.8\n\
                          store 1,2,3 tik";
        let drafted = fixture!("compat/89868bde/lesson-from-run.scn");
        let course = fixture!("compat/89868bde/own-course.txt");
        let lesson = fixture!("compat/89868bde/own-lesson.scn");
        assert_eq!(CourseTab::new(&shared, "").texts(), [unfinished, drafted, course, lesson]);

        let tab = CourseTab::new(&shared, "?page=write&own=lesson-181230653d");
        let editor = tab.editor();
        assert_eq!(editor.draft.as_ref().map(|form| &*form.title), Some("Draft from a run"));
        assert!(editor.form_matches_text && !editor.shows_text);
    }
}
