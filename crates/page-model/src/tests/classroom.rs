//! The course: lessons, progress, drills, a class and the editor.

use course::author::DraftField;
use course::class::{AcceptedLessons, Assessment, ResultsTable};
use course::drill::{CommandRating, DrillKey};
use course::files::Submission;
use course::hidden::{self, PARTITION_CAUSE};
use course::{Lesson, ProgressStatus};
use scenario::story::InputMode;
use view::guide::{toggle_stores, top_actions};
use view::picture::ClickTarget as Part;
use view::scene::Layer;

use super::course_tab::CourseTab;
use super::tab::MemoryArea;
use super::*;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::answers::ReplayBudget;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::drill::DrillMsg;
use crate::choices::classroom::editor::{
    CheckState, EXAMPLE, Edit, EditorMsg, OutputMsg, StoryEditor,
};
use crate::choices::classroom::lesson::{LessonMsg, LessonStage};
use crate::choices::classroom::progress::ProgressMsg;
use crate::choices::classroom::trainer::TrainerMsg;
use crate::choices::menu::MenuMsg;
use crate::choices::viewing::ViewMsg;

pub(super) fn visit(model: &mut Model, query: &str, fragment: &str) {
    (model.choices.mode, model.choices.classroom.page) =
        (LayoutMode::Course, Some(CoursePage::Overview));
    let (page, query, fragment) = ("https://h/course/".into(), query.into(), fragment.into());
    send(model, Msg::Address(AddressMsg::Open(Address { page, query, fragment })));
    settle(model);
}

pub(super) fn opened(query: &str, fragment: &str) -> Model {
    let mut model =
        Model::new(library::load("own-cluster").expect("it is in the library"), &[Release::V8_5_8]);
    visit(&mut model, query, fragment);
    model
}

fn example_link() -> String {
    Lesson::parse(EXAMPLE).expect("the example is a lesson").to_link().expect("it has a link")
}

/// A tenth of a second, with the messages that its end asks for.
fn tick(model: &mut Model) {
    send(model, Msg::Frame(100.0));
    while model.work_slice() {}
    for effect in model.end_frame().effects {
        if let Effect::Send(msg) = effect {
            send(model, msg);
        }
    }
}

pub(super) fn until(model: &mut Model, done: impl Fn(&Model) -> bool) {
    for _ in 0..3_000 {
        if done(model) {
            return;
        }
        tick(model);
    }
    panic!(
        "{}: stuck at {:?}, {:?}",
        model.runs.run().scenario().id,
        model.state().lesson_stage(),
        model.state().attempt()
    );
}

/// Runs until the page waits for the student.
fn settle(model: &mut Model) {
    let is_at_task = |model: &Model| model.state().is_in_exercise() && !model.is_replaying();
    until(model, |model| !model.wants_frames() || is_at_task(model));
}

pub(super) fn lesson(model: &mut Model, msg: LessonMsg) {
    send(model, msg.into());
    settle(model);
}

/// Goes through the checklist, if the page has one.
pub(super) fn tick_all(model: &mut Model) {
    let checklist = model.choices.classroom.lesson().and_then(|sitting| sitting.checklist);
    for (item, is_ticked) in checklist.iter().flat_map(|it| it.ticked).enumerate() {
        if !is_ticked {
            send(model, LessonMsg::ToggleChecklistItem(item).into());
        }
    }
}

pub(super) fn solve(model: &mut Model) {
    let scenario = model.runs.run().scenario().clone();
    for line in &scenario.steps[scenario.solution_step().expect("it has a solution")].lines {
        tick_all(model);
        type_line(model, &line.request.to_string());
        until(model, |model| model.runs.run().is_idle());
    }
    until(model, |model| model.state().is_solved() && !model.wants_frames());
}

pub(super) fn last_answer(model: &Model) -> &str {
    &model.choices.console.entries.last().expect("something was typed").text
}

#[test]
fn step_is_predicted_played_and_explained_and_then_comes_the_task() {
    let mut model = opened("", &example_link());
    assert_eq!(
        model.state().lesson_stage(),
        Some(LessonStage::Before(1)),
        "the set-up has played by itself"
    );
    let (start, fingerprint) = (model.runs.run().now(), model.runs.cluster_view(0).fingerprint);
    for msg in [LessonMsg::Continue.into(), Msg::TogglePlay, TICK, Msg::PlayAll] {
        send(&mut model, msg);
        settle(&mut model);
    }
    type_line(&mut model, "stop store 3");
    assert_eq!(last_answer(&model), "First choose your prediction.");
    assert_eq!(
        (model.runs.run().now(), model.runs.cluster_view(0).fingerprint),
        (start, fingerprint)
    );

    lesson(&mut model, LessonMsg::Predict(0));
    lesson(&mut model, LessonMsg::Continue);
    assert_eq!(
        (model.state().lesson_stage(), model.runs.run().right_choice(1)),
        (Some(LessonStage::After(1)), Some(1))
    );
    assert_eq!(model.runs.run().now().since(start), 30_000);
    assert_eq!(model.state().attempt(), None);
    lesson(&mut model, LessonMsg::Continue);
    assert_eq!(model.state().attempt().expect("the task has begun").goals_met, [false, false]);
    assert!(!model.state().can_undo(), "the steps cannot be undone");

    let start = model.runs.run().now();
    (0..20).for_each(|_| tick(&mut model));
    assert_eq!(
        model.runs.run().now().since(start),
        2_000,
        "the clock does not wait for the student"
    );
    solve(&mut model);
    assert!(!model.state().attempt().expect("the task has begun").is_solution_played);
    assert!(model.choices.classroom.recorded_status().is_solved(), "a course may get it later");
}

#[test]
fn a_task_shows_failing_lookups_only_if_its_lesson_is_about_them() {
    let hasty_scale_in = [
        "add store 90 tikv",
        "tiup cluster scale-in regionscope -N tikv-2:20160",
        "wait until store 2 is Tombstone",
        "tiup cluster prune regionscope",
    ];
    for (query, lines, is_shown) in
        [("?lesson=scale-in", &hasty_scale_in[..], false), ("?lesson=address-cache", &[], true)]
    {
        let mut model = opened(query, "");
        lesson(&mut model, LessonMsg::ToTask);
        for line in lines {
            type_line(&mut model, line);
            until(&mut model, |model| model.runs.run().is_idle());
        }
        until(&mut model, |model| {
            model.runs.cluster_view(0).matrix.refused_lookups().next().is_some()
        });
        assert_eq!(model.shown.focus().scene.layers.has(Layer::Caches), is_shown, "{query}");

        solve(&mut model);
        assert!(!model.shown.focus().scene.layers.has(Layer::Caches), "{query}");
    }
}

#[test]
fn each_step_that_looks_at_the_monitoring_opens_it_whatever_the_student_chose_before() {
    let shows = |model: &Model| model.shown.focus().scene.layers.has(Layer::Monitoring);
    let mut model = opened("?lesson=first-five-minutes", "");
    assert!(shows(&model));
    send(&mut model, ViewMsg::WholeCluster.into());
    assert!(!shows(&model), "a distance brings the picture back");
    for msg in [LessonMsg::Predict(0), LessonMsg::Continue] {
        lesson(&mut model, msg);
    }
    assert!(!shows(&model), "the choice holds for the step");
    lesson(&mut model, LessonMsg::Continue);
    assert!(shows(&model));
}

/// Whether a switch, a menu of the picture or the action bar offers a request.
fn is_clickable(model: &Model, request: &Request) -> bool {
    let (view, allowed, lang) =
        (model.runs.cluster_view(0), model.choices.allowed_actions, model.choices.lang);
    let stores = || view.matrix.stores.iter().map(|lane| lane.id);
    let regions = || view.matrix.rows.iter().map(|row| row.region);
    let peers = regions().flat_map(|region| stores().map(move |it| EntityRef::Peer(region, it)));
    let things = stores().map(EntityRef::Store).chain(regions().map(EntityRef::Region));
    let things: Vec<_> = things.chain(peers).chain([EntityRef::Pd]).collect();
    let menus = things.iter().flat_map(|thing| top_actions(view, Some(*thing), allowed, lang));
    let bar = model.shown.action_bar().buttons.iter();
    let bar = bar
        .flat_map(|it| it.actions(view, model.shown.focus().scene.region(), allowed, lang))
        .flatten();
    let mut choices =
        stores().filter_map(|it| toggle_stores(view, &[it], lang)).chain(menus).chain(bar);
    let mut more = things.iter().flat_map(|thing| model.overlay_context().actions_on(Some(*thing)));
    choices.any(|choice| choice.requests.contains(request)) || more.any(|it| it.request == *request)
}

#[test]
fn other_clicks_than_the_steps_action_are_refused() {
    let text = EXAMPLE.replace("stop store {A},{B}", "stop store {A}\n    stop store {B}");
    let text = text.replace("result en", "act en Stop it.\nresult en");
    let mut model = opened(
        "",
        &Lesson::parse(&text).expect("it is a lesson").to_link().expect("it has a link"),
    );
    lesson(&mut model, LessonMsg::Predict(1));
    for (store, stage) in [(2, LessonStage::Before(1)), (1, LessonStage::Playing(1))] {
        send(
            &mut model,
            ScreenMsg::ClickPicture(Part::Switch(vec![sim::StoreId(store)]), 0, None).into(),
        );
        assert_eq!(model.state().lesson_stage(), Some(stage));
        assert_eq!(model.choices.overlays.menu.take().is_some(), store == 2, "a note says why");
    }
}

#[test]
fn reload_continues_the_task_and_remembers_the_help() {
    let mut model = opened("", &example_link());
    lesson(&mut model, LessonMsg::ToTask);
    type_line(&mut model, "start store 1");
    let effects = model.update(Msg::Exercise(ExerciseMsg::SawSolution)).effects;
    let [Effect::SyncProgress, Effect::PersistValue(_, help)] = effects.as_slice() else {
        panic!("{effects:?}")
    };

    let mut again =
        opened("", "").with_restored_runs(&model.runs.journal(&[]), PreviousExit::TabClosed);
    again.choices.classroom.stored.help.clone_from(help);
    visit(&mut again, "", &example_link());
    assert_eq!(
        (
            again.state().lesson_stage(),
            again.state().attempt().expect("the task has begun").command_count
        ),
        (Some(LessonStage::Task), 1)
    );
    assert!(again.choices.exercise.saw_solution && again.choices.notice.is_none());
    lesson(&mut again, LessonMsg::Restart);
    assert_eq!(again.state().lesson_stage(), Some(LessonStage::Before(1)));
}

#[test]
fn a_reworded_lesson_continues_its_run_and_a_changed_one_begins_anew() {
    let mut model = opened("", &example_link());
    lesson(&mut model, LessonMsg::ToTask);
    type_line(&mut model, "start store 1");
    let stored = model.runs.journal(&[]);
    for (old, new, stage) in [
        ("title en ", "title en Reworded: ", LessonStage::Task),
        ("wait 15s", "wait 16s", LessonStage::Before(1)),
    ] {
        let edited = Lesson::parse(&EXAMPLE.replace(old, new)).expect("it is a lesson");
        let mut again = opened("", "").with_restored_runs(&stored, PreviousExit::TabClosed);
        visit(&mut again, "", &edited.to_link().expect("it has a link"));
        assert_eq!(again.state().lesson_stage(), Some(stage), "{new}");
        assert!(again.runs.run().scenario().to_string().contains(new));
        assert_eq!(
            again.choices.classroom.earlier_version_link.is_some(),
            stage != LessonStage::Task,
            "{new}"
        );
    }
}

#[test]
fn wrong_address_opens_the_overview_with_the_reason() {
    let drill = format!("?lesson={}", course::drill::causes()[0].0);
    for (query, fragment) in
        [("?lesson=x", ""), ("?drill=x", ""), ("?page=x", ""), (&drill, ""), ("", "v2.AAAA")]
    {
        let room = opened(query, fragment).choices.classroom;
        assert!(matches!(room.page, Some(CoursePage::Overview)) && room.error.is_some(), "{query}");
    }
}

#[test]
fn drill_hides_its_cause_until_the_debrief() {
    let mut model = opened("?drill=7", "");
    for line in ["faults", "faults | grep store", "precheck shop.orders"] {
        type_line(&mut model, line);
        assert!(last_answer(&model).starts_with("A real cluster has no"), "{line}");
    }
    let before = model.runs.run().record().clone();
    for msg in [Msg::Seek(SeekTarget::Moment(Millis::ZERO)), Msg::Branch(BranchMsg::Undo)] {
        send(&mut model, msg);
    }
    send(&mut model, MenuMsg::OpenForSelection.into());
    assert_eq!((model.runs.playback.cursor, model.runs.run().record()), (None, &before));
    assert_eq!((model.choices.overlays.menu.is_some(), model.runs.pace.awaited), (false, None));

    type_line(&mut model, "pd-ctl store delete 1");
    assert!(last_answer(&model).starts_with("Name the cause"));
    assert_eq!(model.runs.run().record(), &before);
    send(&mut model, DrillMsg::NameCause(DrillKey::Drill(7).scenario_id()).into());

    solve(&mut model);
    assert!(model.state().activity().hides_cluster());
    send(&mut model, DebriefMsg::Open.into());
    assert!(!model.state().activity().hides_cluster());
    assert_eq!(
        model.choices.classroom.students.progress().drill(DrillKey::Drill(7)),
        ProgressStatus::Solved
    );
    assert!(
        model.runs.playback.cursor.is_some() && model.runs.playback.clock.is_playing(),
        "it replays"
    );
    let marks = |model: &Model| {
        let review = &model.choices.classroom.debrief()?.review;
        review.is_done().then(|| review.commands().iter().map(|it| it.rating).collect::<Vec<_>>())
    };
    while marks(&model).is_none() {
        send(&mut model, DebriefMsg::Review.into());
    }
    assert_eq!(marks(&model), Some(vec![CommandRating::Precaution, CommandRating::Useful]));
}

#[test]
fn a_drill_refuses_the_simulators_commands_and_takes_its_own_solutions() {
    let mut model = opened("?ticket=12", "");
    send(&mut model, DrillMsg::NameCause("drill-slow-store").into());
    let before = model.runs.run().record().clone();
    for line in [
        "slow disk of 2 by 0ms",
        "fill disk of 2 to 0%",
        "resize disk of 2 to 64GiB",
        "mount disk of 2",
        "start store 2",
        "start pd 1",
        "add store 70 tikv",
        "heal",
        "heal 2 pd",
        "load off",
    ] {
        type_line(&mut model, line);
        assert!(last_answer(&model).starts_with("A real cluster has no"), "{line}");
    }
    send(&mut model, DrillMsg::NameCause(PARTITION_CAUSE).into());
    type_line(&mut model, "heal");
    assert!(last_answer(&model).starts_with("Tell the network team"));
    assert_eq!(
        model.runs.run().record().inputs.len(),
        before.inputs.len() + 1,
        "only the other cause"
    );

    for id in library::DRILLS {
        let drill = library::load(id).expect("it is listed");
        for line in drill.steps.iter().filter(|step| step.optional).flat_map(|step| &step.lines) {
            assert_eq!(
                hidden::refusal(&drill, &line.request, Some(id)),
                None,
                "{id}: {}",
                line.request
            );
        }
    }
}

#[test]
fn a_restart_after_the_first_change_is_a_second_attempt() {
    let number = DrillKey::Ticket(5);
    for (line, status) in [
        ("pd-ctl health", ProgressStatus::Solved),
        ("tiup cluster start regionscope", ProgressStatus::Solved),
        ("pd-ctl store limit all 20", ProgressStatus::Assisted),
    ] {
        let mut tab = CourseTab::new(&MemoryArea::default(), &number.to_query());
        tab.send(DrillMsg::NameCause(PARTITION_CAUSE));
        type_line(&mut tab.model, line);
        tab.send(DrillMsg::Restart);
        assert!(tab.model.choices.console.entries.is_empty());
        let stored = tab.at("").model.choices.classroom.students.progress().drill(number);
        assert_eq!(stored.saw_solution(), status == ProgressStatus::Assisted, "{line}");

        tab.send(DrillMsg::NameCause(number.scenario_id()));
        solve(&mut tab.model);
        tab.send(DebriefMsg::Open);
        assert_eq!(tab.model.choices.classroom.students.progress().drill(number), status, "{line}");
        tab.send(Msg::Exercise(ExerciseMsg::CopyAnswer));
        let link = tab
            .model
            .choices
            .exercise
            .answer_link
            .clone()
            .and_then(Result::ok)
            .expect("it has a link");
        let answer = scenario::OpenedRun::from_link(&link).expect("it opens");
        assert_eq!(answer.hand_in.saw_solution, status == ProgressStatus::Assisted, "{line}");
        assert_eq!(answer.saved.viewed_at, None, "although the debrief looks back");
    }
}

#[test]
fn a_drill_takes_a_start_before_the_cause_is_named_and_no_other_change() {
    for (line, is_taken) in [
        ("tiup cluster start regionscope -N tikv-17:20160", true),
        ("tiup cluster start regionscope", true),
        ("tiup cluster start regionscope -R pd", true),
        ("ssh tikv-17 sudo systemctl start tikv-20160", true),
        ("ssh tikv-17 sudo systemctl restart tikv-20160", false),
        ("tiup cluster restart regionscope -N tikv-17:20160", false),
        ("tiup cluster scale-out regionscope <(echo 'tikv_servers: [{host: new-1}]')", false),
    ] {
        let mut model = opened("?ticket=7", "");
        let input_count = model.runs.run().record().inputs.len();

        type_line(&mut model, line);

        assert_eq!(last_answer(&model).starts_with("Name the cause"), !is_taken, "{line}");
        assert_eq!(model.runs.run().record().inputs.len() > input_count, is_taken, "{line}");
        assert!(!model.runs.run().is_repair_begun(), "{line}");
    }
}

#[test]
fn a_restart_after_starting_a_given_up_store_is_a_second_attempt() {
    let number = DrillKey::Drill(101);
    assert_eq!(number.scenario_id(), "drill-dead-learners");
    let mut model = opened(&number.to_query(), "");
    type_line(&mut model, "tiup cluster start regionscope");
    until(&mut model, |model| model.state().attempt().is_some_and(|attempt| attempt.is_lost()));

    send(&mut model, DrillMsg::Restart.into());

    assert!(model.choices.classroom.students.progress().drill(number).saw_solution());
}

#[test]
fn a_lesson_that_was_solved_without_a_name_is_handed_in_with_or_without_one() {
    let mut model = opened("?lesson=majority", "");
    lesson(&mut model, LessonMsg::ToTask);
    solve(&mut model);
    assert!(model.state().can_hand_in());

    for name in ["", "Ann"] {
        send(&mut model, ProgressMsg::NameInput(name.into()).into());
        send(&mut model, Msg::Exercise(ExerciseMsg::CopyAnswer));

        let link = model.choices.exercise.answer_link.clone().and_then(Result::ok);
        let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(Vec::new()));
        table.add(&Submission::from_file("", &link.expect("it has a link")));
        let row = &table.rows()[0];
        assert_eq!((row.name.as_str(), row.result), (name, Assessment::Solved));
    }
}

#[test]
fn a_task_without_a_picture_begins_with_an_empty_console() {
    let mut model = opened("?lesson=first-five-minutes", "");
    type_line(&mut model, "tiup cluster display regionscope");
    assert!(model.choices.console.entries[0].is_table());
    lesson(&mut model, LessonMsg::ToTask);
    assert_eq!(*model.choices.console.entries, []);
}

#[test]
fn a_solution_that_was_seen_stays_assisted_on_a_new_page() {
    let number = DrillKey::Ticket(5);
    let mut first = opened(&number.to_query(), "");
    send(&mut first, DebriefMsg::Open.into());
    visit(&mut first, "?lesson=majority", "");
    lesson(&mut first, LessonMsg::ToTask);
    send(&mut first, Msg::Exercise(ExerciseMsg::SawSolution));

    let mut model = opened("", "");
    let kept = first.choices.classroom.students.progress().clone();
    model.choices.classroom.students.update_progress(|progress| progress.merge(kept));
    visit(&mut model, &number.to_query(), "");
    send(&mut model, DrillMsg::NameCause(number.scenario_id()).into());
    solve(&mut model);
    send(&mut model, DebriefMsg::Open.into());
    visit(&mut model, "?lesson=majority", "");
    lesson(&mut model, LessonMsg::ToTask);
    solve(&mut model);
    let progress = model.choices.classroom.students.progress();
    assert_eq!(
        [progress.drill(number), progress.lesson("majority").status],
        [ProgressStatus::Assisted; 2]
    );
    send(&mut model, Msg::Exercise(ExerciseMsg::CopyAnswer));
    let link =
        model.choices.exercise.answer_link.clone().and_then(Result::ok).expect("it has a link");
    assert!(scenario::OpenedRun::from_link(&link).expect("it opens").hand_in.saw_solution);
}

#[test]
fn the_lab_opens_and_names_a_drill_only_on_request() {
    let mut drill = opened("?drill=7", "");
    type_line(&mut drill, "pd-ctl store");
    let (stored, id) = (drill.runs.journal(&[]), &drill.runs.run().scenario().id);
    for (ended, notice) in
        [(PreviousExit::Left, Some(Notice::DrillSaved)), (PreviousExit::TabClosed, None)]
    {
        let mut lab = page().with_restored_runs(&stored, ended);
        assert_eq!(
            (lab.runs.run().scenario().id.as_str(), lab.choices.notice),
            ("tikv-18440", notice)
        );
        let number = lab.runs.find_last_saved(|run| run.scenario.id == *id).expect("it is kept");
        let name = lab.runs.saved(number).expect("it is kept").name(Lang::En);
        assert_eq!(name, "On call · drill 7");
        send(&mut lab, Msg::Branch(BranchMsg::Switch(number)));
        assert_eq!(lab.runs.run().scenario().id, *id);
    }
}

#[test]
fn name_selects_the_variant_and_the_trainer_checks_the_answer() {
    let mut model = opened("?class", &example_link());
    assert!(matches!(model.choices.classroom.page, Some(CoursePage::NamePrompt)));
    send(&mut model, ProgressMsg::NameInput(" Li Ming ".into()).into());
    send(&mut model, ProgressMsg::SubmitName.into());
    assert_eq!(model.runs.run().scenario().variant, course::variant_for_name("Li Ming"));
    lesson(&mut model, LessonMsg::ToTask);
    let mut chat = String::new();
    for _ in 0..2 {
        send(&mut model, Msg::Exercise(ExerciseMsg::CopyAnswer));
        chat += &format!(
            "10:02 Li Ming: {}\n",
            model
                .choices
                .exercise
                .answer_link
                .clone()
                .expect("it was handed in")
                .expect("it has a link")
        );
        if !model.state().is_solved() {
            solve(&mut model);
        }
    }

    let mut model = opened("?page=trainer", &example_link());
    send(&mut model, TrainerMsg::SetPastedAnswers(chat).into());
    send(&mut model, TrainerMsg::Check(ReplayBudget::Usual).into());
    let Some(CoursePage::Trainer(trainer)) = &model.choices.classroom.page else {
        panic!("another page")
    };
    assert_eq!(trainer.link("course/"), Ok(format!("course/?class#{}", example_link())));
    let table = trainer.answers.table.as_ref().expect("it is checked");
    let rows: Vec<_> = table.rows().iter().map(|it| (it.name.as_str(), it.result)).collect();
    assert_eq!(rows, [("Li Ming", Assessment::NotSolved), ("Li Ming", Assessment::Solved)]);
}

fn editor(model: &Model) -> &StoryEditor {
    let Some(CoursePage::Editor(editor)) = &model.choices.classroom.page else {
        panic!("another page")
    };
    editor
}

fn findings(model: &mut Model) -> Vec<(usize, String)> {
    send(model, OutputMsg::Check.into());
    assert!(matches!(editor(model).check_state, CheckState::Done(_)), "{}", editor(model).text);
    editor(model).problems(Lang::En)
}

#[test]
fn editor_makes_a_lesson_from_a_run_and_keeps_the_earlier_text() {
    let mut run =
        Model::new(library::load("own-cluster").expect("it is in the library"), &[Release::V8_5_8]);
    replay(&mut run);
    for line in ["wait 20s", "stop store 1", "wait 30s", "start store 1", "wait 30s"] {
        type_line(&mut run, line);
        until(&mut run, |model| model.runs.run().is_idle());
    }
    let mut model = opened("?page=write", "");
    assert_eq!(findings(&mut model), [], "the example is a good lesson");
    let wrong = EXAMPLE.replace("    wait 15s", "    wait soon");
    send(&mut model, EditorMsg::Input(wrong.clone()).into());
    assert_eq!(editor(&model).problems(Lang::En)[0].0, 13);

    let fragment = run.runs.saved_run().to_link();
    let address = Address { query: "?page=write".into(), fragment, ..Address::default() };
    send(&mut model, Msg::Address(AddressMsg::Fragment(address)));
    send(&mut model, EditorMsg::SetField(DraftField::Title, "<b>Restart</b>".into()).into());
    send(&mut model, Edit::AddTask.into());
    send(&mut model, Edit::SetTaskStart(Some(2)).into());
    replay(&mut model);
    assert_eq!(findings(&mut model), [], "{}", editor(&model).text);
    let parsed = editor(&model).parsed.as_ref().expect("the text is a lesson");
    assert_eq!(parsed.scenario.title.en, "<b>Restart</b>");
    assert_eq!(model.choices.classroom.own_lessons.items()[1].text, wrong);
}

fn at_task(id: &str) -> Model {
    let mut model = opened(&format!("?lesson={id}"), "");
    lesson(&mut model, LessonMsg::ToTask);
    model
}

#[test]
fn skip_passes_a_minute_although_pd_pauses_between_moves() {
    let mut model = at_task("scale-out");
    type_line(&mut model, "add store 50 tikv");
    for _ in 0..3 {
        let before = model.runs.run().now();
        send(&mut model, Msg::Guide(GuideMsg::Skip));
        (0..8).for_each(|_| tick(&mut model));
        assert!(model.runs.run().now().since(before) >= 60_000, "{:?}", model.runs.run().now());
    }
}

#[test]
fn a_typed_wait_is_echoed_and_over_before_the_next_command() {
    let mut model = at_task("zones-and-labels");
    type_line(&mut model, "wait 35m");
    assert_eq!(model.choices.console.entries.last().map(|it| it.line.as_str()), Some("wait 35m"));
    (0..10).for_each(|_| tick(&mut model));
    assert!(model.runs.run().is_idle(), "{:?}", model.runs.run().now());
}

mod slow {
    use super::*;

    #[test]
    fn each_lesson_of_the_course_can_be_taken_in_the_page() {
        let mut model = opened("", "");
        let mut count = 0;
        let parts = course::built_in_parts();
        while let Some(course::OutlineEntry { id, .. }) =
            model.choices.classroom.students.progress().next_lesson(&parts)
        {
            visit(&mut model, &format!("?lesson={id}"), "");
            let scenario = model.runs.run().scenario().clone();
            while let Some(LessonStage::Before(step) | LessonStage::After(step)) =
                model.state().lesson_stage()
            {
                send(&mut model, LessonMsg::Predict(0).into());
                tick_all(&mut model);
                let action = scenario.steps[step].student_request();
                match action
                    .filter(|_| model.state().lesson_stage() == Some(LessonStage::Before(step)))
                {
                    Some(action) => {
                        let is_typed = scenario.input_mode == InputMode::Commands;
                        assert!(is_typed || is_clickable(&model, action), "{id}: {action}");
                        type_line(&mut model, &action.to_string());
                        assert!(model.runs.run().is_step_started(step), "{id}: {action}");
                    }
                    None => send(&mut model, LessonMsg::Continue.into()),
                }
                if model.state().is_lesson_step_playing() {
                    send(&mut model, LessonMsg::Continue.into());
                }
                settle(&mut model);
            }
            assert_eq!(
                model.choices.classroom.students.progress().lesson(id).status,
                ProgressStatus::Begun
            );
            send(&mut model, Msg::PlayStep(scenario.solution_step()));
            until(&mut model, |model| !model.wants_frames());
            assert_eq!(
                model.choices.classroom.students.progress().lesson(id).status,
                ProgressStatus::Played,
                "{id}"
            );
            count += 1;
        }
        assert!(count >= 19, "{count}");
    }

    #[test]
    fn each_drill_opens_with_something_from_its_cluster() {
        let kinds = (0..60).map(|seed| (DrillKey::Ticket(seed).scenario_id(), seed));
        let mut quiet = Vec::new();
        for (kind, seed) in std::collections::BTreeMap::from_iter(kinds) {
            let model = opened(&DrillKey::Ticket(seed).to_query(), "");
            let opening = &model.choices.classroom.drill().expect("it is a drill").symptoms;
            let pasted = opening.ticket_query.as_ref().map_or("", |(_, answer)| answer);
            if opening.alerts.is_empty() && !pasted.starts_with("ERROR") {
                assert!(!pasted.is_empty(), "{kind}");
                quiet.push(kind.trim_start_matches("drill-"));
            }
        }
        // No alert rule of TiDB's documentation notices these, so their tickets quote a tool.
        assert_eq!(quiet, ["leaders-evicted", "scheduling-off", "tiflash-count", "too-few-stores"]);
    }
}
