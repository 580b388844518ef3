//! The course: lessons, progress, drills, a class and the editor.

use course::class::Assessment;
use course::drill::{Mark, Number};
use course::{Lesson, Status};
use scenario::story::InputMode;
use view::guide::{fitting, switch};
use view::picture::Target as Part;
use view::scene::Layer;

use super::course_tab::CourseTab;
use super::tab::MemoryArea;
use super::*;
use crate::model::classroom::Page;
use crate::model::classroom::answers::Budget;
use crate::model::classroom::drill::{DrillMsg, PARTITION, refusal_in_drill};
use crate::model::classroom::editor::{Checked, EXAMPLE, Editor, EditorMsg, Field};
use crate::model::classroom::lesson::{LessonMsg, Stage};
use crate::model::classroom::progress::ProgressMsg;
use crate::model::classroom::trainer::TrainerMsg;
use crate::model::viewing::ViewMsg;

pub(super) fn visit(model: &mut Model, query: &str, fragment: &str) {
    (model.mode, model.classroom.page) = (Mode::Course, Some(Page::Overview));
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
    Lesson::parse(EXAMPLE).expect("the example is a lesson").link().expect("it has a link")
}

/// A tenth of a second, with the messages that its end asks for.
fn tick(model: &mut Model) {
    send(model, Msg::Frame(100.0));
    while model.work() {}
    for effect in model.end_frame().effects {
        if let Effect::Then(msg) = effect {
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
    panic!("{}: stuck at {:?}, {:?}", model.run().scenario().id, model.stage(), model.attempt());
}

/// Runs until the page waits for the learner.
fn settle(model: &mut Model) {
    let is_at_task = |model: &Model| model.is_in_exercise() && !model.is_replaying();
    until(model, |model| !model.wants_frames() || is_at_task(model));
}

pub(super) fn lesson(model: &mut Model, msg: LessonMsg) {
    send(model, msg.into());
    settle(model);
}

/// Goes through the checklist, if the page has one.
pub(super) fn tick_all(model: &mut Model) {
    let checklist = model.classroom.sitting().and_then(|sitting| sitting.checklist);
    for (item, is_ticked) in checklist.iter().flat_map(|it| it.ticked).enumerate() {
        if !is_ticked {
            send(model, LessonMsg::Tick(item).into());
        }
    }
}

pub(super) fn solve(model: &mut Model) {
    let scenario = model.run().scenario().clone();
    for line in &scenario.steps[scenario.solution().expect("it has a solution")].lines {
        tick_all(model);
        type_line(model, &line.request.to_string());
        until(model, |model| model.run().is_idle());
    }
    until(model, |model| model.is_solved() && !model.wants_frames());
}

pub(super) fn last_answer(model: &Model) -> &str {
    &model.console.entries.last().expect("something was typed").text
}

#[test]
fn step_is_predicted_played_and_explained_and_then_comes_the_task() {
    let mut model = opened("", &example_link());
    assert_eq!(model.stage(), Some(Stage::Before(1)), "the set-up has played by itself");
    let (start, fingerprint) = (model.run().now(), model.world(0).fingerprint);
    for msg in [LessonMsg::Continue.into(), Msg::TogglePlay, TICK, Msg::PlayAll] {
        send(&mut model, msg);
        settle(&mut model);
    }
    type_line(&mut model, "stop store 3");
    assert_eq!(last_answer(&model), "First choose your prediction.");
    assert_eq!((model.run().now(), model.world(0).fingerprint), (start, fingerprint));

    lesson(&mut model, LessonMsg::Predict(0));
    lesson(&mut model, LessonMsg::Continue);
    assert_eq!((model.stage(), model.run().right_choice(1)), (Some(Stage::After(1)), Some(1)));
    assert_eq!(model.run().now().since(start), 30_000);
    assert_eq!(model.attempt(), None);
    lesson(&mut model, LessonMsg::Continue);
    assert_eq!(model.attempt().expect("the task has begun").met, [false, false]);
    assert!(!model.can_undo(), "the steps cannot be undone");

    let start = model.run().now();
    (0..20).for_each(|_| tick(&mut model));
    assert_eq!(model.run().now().since(start), 2_000, "the clock does not wait for the learner");
    solve(&mut model);
    assert!(!model.attempt().expect("the task has begun").is_played);
    assert!(model.classroom.learners.progress().is_empty(), "it is no lesson of the course");
}

#[test]
fn each_step_that_looks_at_the_monitoring_opens_it_whatever_the_learner_chose_before() {
    let shows = |model: &Model| model.viewing.scene.layers.has(Layer::Monitoring);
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
    let (view, allowed, lang) = (model.world(0), model.allowed, model.lang);
    let stores = || view.matrix.lanes.iter().map(|lane| lane.store);
    let regions = || view.matrix.rows.iter().map(|row| row.region);
    let peers = regions().flat_map(|region| stores().map(move |it| EntityRef::Peer(region, it)));
    let things = stores().map(EntityRef::Store).chain(regions().map(EntityRef::Region));
    let things = Vec::from_iter(things.chain(peers).chain([EntityRef::Pd]));
    let menus = things.iter().flat_map(|thing| fitting(view, Some(*thing), allowed, lang));
    let bar = model.guide.bar.buttons.iter();
    let bar =
        bar.flat_map(|it| it.choices(view, model.viewing.scene.region(), allowed, lang)).flatten();
    let mut choices = stores().filter_map(|it| switch(view, &[it], lang)).chain(menus).chain(bar);
    let mut more = things.iter().flat_map(|thing| model.overlay_context().actions_on(Some(*thing)));
    choices.any(|choice| choice.requests.contains(request)) || more.any(|it| it.request == *request)
}

#[test]
fn each_lesson_of_the_course_can_be_taken_in_the_page() {
    let mut model = opened("", "");
    let mut count = 0;
    let parts = course::parts();
    while let Some(course::Entry { id, .. }) = model.classroom.learners.progress().next(&parts) {
        visit(&mut model, &format!("?lesson={id}"), "");
        let scenario = model.run().scenario().clone();
        while let Some(Stage::Before(step) | Stage::After(step)) = model.stage() {
            send(&mut model, LessonMsg::Predict(0).into());
            tick_all(&mut model);
            let action = scenario.steps[step].action();
            match action.filter(|_| model.stage() == Some(Stage::Before(step))) {
                Some(action) => {
                    let is_typed = scenario.input == InputMode::Commands;
                    assert!(is_typed || is_clickable(&model, action), "{id}: {action}");
                    type_line(&mut model, &action.to_string());
                    assert!(model.run().is_started(step), "{id}: {action}");
                }
                None => send(&mut model, LessonMsg::Continue.into()),
            }
            if model.is_in_step() {
                send(&mut model, LessonMsg::Continue.into());
            }
            settle(&mut model);
        }
        assert_eq!(model.classroom.learners.progress().lesson(id).status, Status::Begun);
        send(&mut model, Msg::Step(scenario.solution()));
        until(&mut model, |model| !model.wants_frames());
        assert_eq!(model.classroom.learners.progress().lesson(id).status, Status::Played, "{id}");
        count += 1;
    }
    assert!(18 <= count, "{count}");
}

#[test]
fn other_clicks_than_the_steps_action_are_refused() {
    let text = EXAMPLE.replace("stop store {A},{B}", "stop store {A}\n    stop store {B}");
    let text = text.replace("result en", "act en Stop it.\nresult en");
    let mut model =
        opened("", &Lesson::parse(&text).expect("it is a lesson").link().expect("it has a link"));
    lesson(&mut model, LessonMsg::Predict(1));
    for (store, stage) in [(2, Stage::Before(1)), (1, Stage::Playing(1))] {
        send(&mut model, ScreenMsg::Touch(Part::Switch(vec![sim::StoreId(store)]), 0, None).into());
        assert_eq!(model.stage(), Some(stage));
        assert_eq!(model.overlays.menu.take().is_some(), store == 2, "a note says why");
    }
}

#[test]
fn reload_continues_the_task_and_remembers_the_help() {
    let mut model = opened("", &example_link());
    lesson(&mut model, LessonMsg::ToTask);
    type_line(&mut model, "start store 1");
    let effects = model.update(Msg::Exercise(ExerciseMsg::SawSolution)).effects;
    let [Effect::Remember(_, help)] = effects.as_slice() else { panic!("{effects:?}") };

    let mut again = opened("", "").restored(&model.runs.journal(&[]), Ended::Closed);
    again.classroom.memory.help.clone_from(help);
    visit(&mut again, "", &example_link());
    assert_eq!(
        (again.stage(), again.attempt().expect("the task has begun").commands),
        (Some(Stage::Task), 1)
    );
    assert!(again.exercise.saw_solution && again.notice.is_none());
    lesson(&mut again, LessonMsg::Restart);
    assert_eq!(again.stage(), Some(Stage::Before(1)));
}

#[test]
fn a_reworded_lesson_continues_its_run_and_a_changed_one_begins_anew() {
    let mut model = opened("", &example_link());
    lesson(&mut model, LessonMsg::ToTask);
    type_line(&mut model, "start store 1");
    let stored = model.runs.journal(&[]);
    for (old, new, stage) in [
        ("title en ", "title en Reworded: ", Stage::Task),
        ("wait 15s", "wait 16s", Stage::Before(1)),
    ] {
        let edited = Lesson::parse(&EXAMPLE.replace(old, new)).expect("it is a lesson");
        let mut again = opened("", "").restored(&stored, Ended::Closed);
        visit(&mut again, "", &edited.link().expect("it has a link"));
        assert_eq!(again.stage(), Some(stage), "{new}");
        assert!(again.run().scenario().to_string().contains(new));
        assert_eq!(again.classroom.earlier_run.is_some(), stage != Stage::Task, "{new}");
    }
}

#[test]
fn wrong_address_opens_the_overview_with_the_reason() {
    let drill = format!("?lesson={}", course::drill::causes()[0].0);
    for (query, fragment) in
        [("?lesson=x", ""), ("?drill=x", ""), ("?page=x", ""), (&drill, ""), ("", "v2.AAAA")]
    {
        let room = opened(query, fragment).classroom;
        assert!(matches!(room.page, Some(Page::Overview)) && room.problem.is_some(), "{query}");
    }
}

#[test]
fn drill_hides_its_cause_until_the_debrief() {
    let mut model = opened("?drill=7", "");
    for line in ["faults", "faults | grep store", "precheck shop.orders"] {
        type_line(&mut model, line);
        assert!(last_answer(&model).starts_with("A real cluster has no"), "{line}");
    }
    let before = model.run().record().clone();
    for msg in [Msg::Seek(Seek::Moment(Millis::ZERO)), Msg::Branch(BranchMsg::Undo)] {
        send(&mut model, msg);
    }
    send(&mut model, menu::MenuMsg::OpenHeld.into());
    assert_eq!((model.playback.cursor, model.run().record()), (None, &before));
    assert_eq!((model.overlays.menu.is_some(), model.guide.pace.awaited), (false, None));

    type_line(&mut model, "pd-ctl store delete 1");
    assert!(last_answer(&model).starts_with("Name the cause"));
    assert_eq!(model.run().record(), &before);
    send(&mut model, DrillMsg::Name(Number::Drill(7).kind()).into());

    solve(&mut model);
    assert!(model.activity().hides_cluster());
    send(&mut model, DrillMsg::Finish.into());
    assert!(!model.activity().hides_cluster());
    assert_eq!(model.classroom.learners.progress().drill(Number::Drill(7)), Status::Solved);
    assert!(model.playback.cursor.is_some() && model.playback.clock.is_playing(), "it replays");
    let marks = |model: &Model| {
        let (_, review) = model.classroom.on_call()?.debrief.as_ref()?;
        review.is_done().then(|| Vec::from_iter(review.commands().iter().map(|it| it.mark)))
    };
    while marks(&model).is_none() {
        send(&mut model, DrillMsg::Review.into());
    }
    assert_eq!(marks(&model), Some(vec![Mark::Useful]));
}

#[test]
fn a_drill_refuses_the_simulators_commands_and_takes_its_own_solutions() {
    let mut model = opened("?ticket=12", "");
    send(&mut model, DrillMsg::Name("drill-slow-store").into());
    let before = model.run().record().clone();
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
    send(&mut model, DrillMsg::Name(PARTITION).into());
    type_line(&mut model, "heal");
    assert!(last_answer(&model).starts_with("Tell the network team"));
    assert_eq!(model.run().record().inputs.len(), before.inputs.len() + 1, "only the other cause");

    for id in library::DRILLS {
        let steps = library::load(id).expect("it is listed").steps;
        for line in steps.iter().filter(|step| step.optional).flat_map(|step| &step.lines) {
            assert_eq!(refusal_in_drill(&line.request, Some(id)), None, "{id}: {}", line.request);
        }
    }
}

#[test]
fn a_restart_after_the_first_change_is_a_second_attempt() {
    let number = Number::Ticket(5);
    for (line, status) in
        [("pd-ctl health", Status::Solved), ("tiup cluster start regionscope", Status::Assisted)]
    {
        let mut tab = CourseTab::new(&MemoryArea::default(), &number.query());
        tab.send(DrillMsg::Name(PARTITION));
        type_line(&mut tab.model, line);
        tab.send(DrillMsg::Restart);
        assert!(tab.model.console.entries.is_empty());
        let stored = tab.at("").model.classroom.learners.progress().drill(number);
        assert_eq!(stored.is_helped(), status == Status::Assisted, "{line}");

        tab.send(DrillMsg::Name(number.kind()));
        solve(&mut tab.model);
        tab.send(DrillMsg::Finish);
        assert_eq!(tab.model.classroom.learners.progress().drill(number), status, "{line}");
        tab.send(Msg::Exercise(ExerciseMsg::CopyAnswer));
        let link = tab.model.exercise.answer.clone().and_then(Result::ok).expect("it has a link");
        let answer = scenario::Opened::from_link(&link).expect("it opens");
        assert_eq!(answer.hand_in.saw_solution, status == Status::Assisted, "{line}");
        assert_eq!(answer.saved.looked_at, None, "although the debrief looks back");
    }
}

#[test]
fn a_task_without_a_picture_begins_with_an_empty_console() {
    let mut model = opened("?lesson=first-five-minutes", "");
    type_line(&mut model, "tiup cluster display regionscope");
    assert!(model.console.entries[0].is_table());
    lesson(&mut model, LessonMsg::ToTask);
    assert_eq!(*model.console.entries, []);
}

#[test]
fn each_drill_opens_with_something_from_its_cluster() {
    let kinds = (0..60).map(|seed| (Number::Ticket(seed).kind(), seed));
    let mut quiet = Vec::new();
    for (kind, seed) in std::collections::BTreeMap::from_iter(kinds) {
        let model = opened(&Number::Ticket(seed).query(), "");
        let opening = &model.classroom.on_call().expect("it is a drill").opening;
        let pasted = opening.pasted.as_ref().map_or("", |(_, answer)| answer);
        if opening.alerts.is_empty() && !pasted.starts_with("ERROR") {
            assert!(!pasted.is_empty(), "{kind}");
            quiet.push(kind.trim_start_matches("drill-"));
        }
    }
    // No alert rule of TiDB's documentation notices these, so their tickets quote a tool.
    assert_eq!(quiet, ["leaders-evicted", "scheduling-off", "tiflash-count", "too-few-stores"]);
}

#[test]
fn a_solution_that_was_seen_stays_assisted_on_a_new_page() {
    let number = Number::Ticket(5);
    let mut first = opened(&number.query(), "");
    send(&mut first, DrillMsg::Finish.into());
    visit(&mut first, "?lesson=majority", "");
    lesson(&mut first, LessonMsg::ToTask);
    send(&mut first, Msg::Exercise(ExerciseMsg::SawSolution));

    let mut model = opened("", "");
    let kept = first.classroom.learners.progress().clone();
    model.classroom.learners.note(|progress| progress.merge(kept));
    visit(&mut model, &number.query(), "");
    send(&mut model, DrillMsg::Name(number.kind()).into());
    solve(&mut model);
    send(&mut model, DrillMsg::Finish.into());
    visit(&mut model, "?lesson=majority", "");
    lesson(&mut model, LessonMsg::ToTask);
    solve(&mut model);
    let progress = model.classroom.learners.progress();
    assert_eq!([progress.drill(number), progress.lesson("majority").status], [Status::Assisted; 2]);
    send(&mut model, Msg::Exercise(ExerciseMsg::CopyAnswer));
    let link = model.exercise.answer.clone().and_then(Result::ok).expect("it has a link");
    assert!(scenario::Opened::from_link(&link).expect("it opens").hand_in.saw_solution);
}

#[test]
fn the_lab_opens_and_names_a_drill_only_on_request() {
    let mut drill = opened("?drill=7", "");
    type_line(&mut drill, "pd-ctl store");
    let (stored, id) = (drill.runs.journal(&[]), &drill.run().scenario().id);
    for (ended, notice) in [(Ended::Left, Some(Notice::DrillKept)), (Ended::Closed, None)] {
        let mut lab = page().restored(&stored, ended);
        assert_eq!((lab.run().scenario().id.as_str(), lab.notice), ("tikv-18440", notice));
        let number = lab.runs.last_saved(|run| run.scenario.id == *id).expect("it is kept");
        let name = lab.runs.saved(number).expect("it is kept").name(Lang::En);
        assert_eq!(name, "On call · drill 7");
        send(&mut lab, Msg::Branch(BranchMsg::Switch(number)));
        assert_eq!(lab.run().scenario().id, *id);
    }
}

#[test]
fn name_selects_the_variant_and_the_trainer_checks_the_answer() {
    let mut model = opened("?class", &example_link());
    assert!(matches!(model.classroom.page, Some(Page::Name)));
    send(&mut model, ProgressMsg::NameInput(" Li Ming ".into()).into());
    send(&mut model, ProgressMsg::SubmitName.into());
    assert_eq!(model.run().scenario().variant, course::variant_of("Li Ming"));
    lesson(&mut model, LessonMsg::ToTask);
    let mut chat = String::new();
    for _ in 0..2 {
        send(&mut model, Msg::Exercise(ExerciseMsg::CopyAnswer));
        chat += &format!(
            "10:02 Li Ming: {}\n",
            model.exercise.answer.clone().expect("it was handed in").expect("it has a link")
        );
        if !model.is_solved() {
            solve(&mut model);
        }
    }

    let mut model = opened("?page=trainer", &example_link());
    send(&mut model, TrainerMsg::Input(chat).into());
    send(&mut model, TrainerMsg::Check(Budget::Usual).into());
    let Some(Page::Trainer(trainer)) = &model.classroom.page else { panic!("another page") };
    assert_eq!(trainer.link("course/"), Ok(format!("course/?class#{}", example_link())));
    let table = trainer.answers.table.as_ref().expect("it is checked");
    let rows = Vec::from_iter(table.rows().iter().map(|it| (it.name.as_str(), it.result)));
    assert_eq!(rows, [("Li Ming", Assessment::NotSolved), ("Li Ming", Assessment::Solved)]);
}

fn editor(model: &Model) -> &Editor {
    let Some(Page::Editor(editor)) = &model.classroom.page else { panic!("another page") };
    editor
}

fn findings(model: &mut Model) -> Vec<(usize, String)> {
    send(model, EditorMsg::Check.into());
    assert!(matches!(editor(model).checked, Checked::Found(_)), "{}", editor(model).text);
    editor(model).problems(Lang::En)
}

#[test]
fn editor_makes_a_lesson_from_a_run_and_keeps_the_earlier_text() {
    let mut run =
        Model::new(library::load("own-cluster").expect("it is in the library"), &[Release::V8_5_8]);
    replay(&mut run);
    for line in ["wait 20s", "stop store 1", "wait 30s", "start store 1", "wait 30s"] {
        type_line(&mut run, line);
        until(&mut run, |model| model.run().is_idle());
    }
    let mut model = opened("?page=write", "");
    assert_eq!(findings(&mut model), [], "the example is a good lesson");
    let wrong = EXAMPLE.replace("    wait 15s", "    wait soon");
    send(&mut model, EditorMsg::Input(wrong.clone()).into());
    assert_eq!(editor(&model).problems(Lang::En)[0].0, 12);

    let fragment = run.saved().link();
    let address = Address { query: "?page=write".into(), fragment, ..Address::default() };
    send(&mut model, Msg::Address(AddressMsg::Fragment(address)));
    send(&mut model, EditorMsg::Fill(Field::Title, "<b>Restart</b>".into()).into());
    send(&mut model, EditorMsg::TaskFrom(2).into());
    assert_eq!(findings(&mut model), [], "{}", editor(&model).text);
    let parsed = editor(&model).parsed.as_ref().expect("the text is a lesson");
    assert_eq!(parsed.title.en, "<b>Restart</b>");
    assert_eq!(model.classroom.shelf.items()[1].text, wrong);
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
        let before = model.run().now();
        send(&mut model, Msg::Guide(GuideMsg::Skip));
        (0..8).for_each(|_| tick(&mut model));
        assert!(60_000 <= model.run().now().since(before), "{:?}", model.run().now());
    }
}

#[test]
fn a_typed_wait_is_echoed_and_over_before_the_next_command() {
    let mut model = at_task("zones-and-labels");
    type_line(&mut model, "wait 35m");
    assert_eq!(model.console.entries.last().map(|it| it.line.as_str()), Some("wait 35m"));
    (0..10).for_each(|_| tick(&mut model));
    assert!(model.run().is_idle(), "{:?}", model.run().now());
}
