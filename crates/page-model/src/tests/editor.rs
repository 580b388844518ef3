//! The story editor, and the story that its link tells.

use course::author::{DraftField, SectionId};
use scenario::{SavedRun, Scenario};
use view::picture::ClickTarget;
use view::scene::ZoomLevel;

use super::course_tab::CourseTab;
use super::guide::watch;
use super::tab::MemoryArea;
use super::tour::{BROKEN, WHOLE, at_the_contrast, click, filled_label, large_values, open_link};
use super::*;
use crate::choices::classroom::editor::{Acceptance, Edit, EditorMsg, OutputMsg, StorySource};
use crate::choices::tour::TourMsg;
use crate::choices::viewing::ViewMsg;
use crate::runs::storage::StorageArea;

pub(super) const OUTAGE: &str =
    "stop store 1; wait 40s; stop store 2; wait 40s; start store 1,2; wait 1m";

/// A run on the playground's cluster. A line that begins with `a:` goes to the first cluster only.
pub(super) fn playground_run(lines: &str) -> SavedRun {
    let saved = SavedRun::at_start(library::load(library::PLAYGROUND).expect("it is built in"));
    let mut run = Run::replay(saved.scenario.clone(), &saved.record).expect("it is its record");
    for line in lines.split("; ") {
        let (line, target) = match line.strip_prefix("a: ") {
            Some(line) => (line, ClusterTarget::One(0)),
            None => (line, ClusterTarget::All),
        };
        run.issue(scenario::parse(line).expect(line), target);
        run.finish_script();
    }
    SavedRun { record: run.record().clone(), ..saved }
}

pub(super) fn editor_for(run: &SavedRun) -> CourseTab {
    CourseTab::new(&MemoryArea::default(), &format!("?page=write#{}", run.to_link()))
}

pub(super) fn editor_for_file(text: &str) -> CourseTab {
    let mut tab = CourseTab::new(&MemoryArea::default(), "?page=write");
    tab.send(EditorMsg::Open(StorySource::File(Ok(text.to_owned()))));
    tab
}

pub(super) fn set(tab: &mut CourseTab, field: DraftField, value: &str) {
    tab.send(EditorMsg::SetField(field, value.to_owned()));
    tab.send(EditorMsg::EndTyping);
}

pub(super) fn story(tab: &CourseTab) -> Rc<Scenario> {
    let editor = tab.editor();
    editor.parsed.as_ref().unwrap_or_else(|_| panic!("{}", editor.text)).scenario.clone()
}

pub(super) fn scripts(tab: &CourseTab) -> Vec<String> {
    let script = |step: &scenario::Step| {
        step.lines.iter().map(|line| line.written.as_str()).collect::<Vec<_>>().join("; ")
    };
    story(tab).steps.iter().skip(1).filter(|step| !step.optional).map(script).collect()
}

/// The front page with the link of the editor's story.
fn reader(tab: &CourseTab) -> Model {
    open_link(&format!("#{}", scenario::file_to_link(&tab.editor().text).expect("it has a link")))
}

#[test]
fn each_action_becomes_a_step_with_the_narrators_words_and_a_view_of_it() {
    let tab = editor_for(&playground_run(
        "stop store 77; stop store 1; wait 300ms; stop store 502; wait 40250ms; \
         start store 1; wait 1m",
    ));

    let expected = ["stop store 1; wait 300ms; stop store 502; wait 40s", "start store 1; wait 1m"];
    assert_eq!(scripts(&tab), expected);
    let step = &story(&tab).steps[1];
    assert!(step.scenes[0].to_string().starts_with("look all on 1,502"), "{}", step.scenes[0]);
    assert!(step.has_title() && !step.scenes[0].sentence.is_empty(), "{}", tab.editor().text);
    assert_eq!(tab.model.shown.narration().headline, step.title.en);
    assert!(tab.editor().text.contains("region 10 before shop.orders"), "the cluster is short");
    assert_eq!((story(&tab).releases.names(), &tab.editor().notice), (vec!["8.5.2"], &None));
}

#[test]
fn a_wait_is_rounded_in_the_direction_that_keeps_every_outcome() {
    let saved = playground_run("stop store 1; wait until disconnected 1");
    let run = Run::replay(saved.scenario, &saved.record).expect("it is its record");
    let wait_ms = run.now().since(run.issued().last().expect("it has waited").at);
    assert!(!wait_ms.is_multiple_of(1_000), "{wait_ms}");

    let tab =
        editor_for(&playground_run(&format!("stop store 1; wait {wait_ms}ms; heal; wait 60500ms")));

    // A shorter wait would end before PD notices the store.
    let rounded_up = format!("stop store 1; wait {}s", wait_ms.div_ceil(1_000));
    assert_eq!(scripts(&tab), [rounded_up, "heal; wait 1m".into()]);
}

#[test]
fn a_run_with_a_command_for_one_cluster_becomes_the_story_of_that_cluster_and_says_so() {
    let tab = editor_for(&playground_run("a: stop store 1; wait 30s"));

    assert_eq!(story(&tab).releases.names(), ["8.5.2"]);
    assert_eq!(scripts(&tab), ["stop store 1; wait 30s"]);
    assert!(tab.editor().notice.as_ref().is_some_and(|notice| notice.en.contains("8.5.2")));
}

#[test]
fn typing_words_plays_nothing_again() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    for field in [DraftField::Title, DraftField::StepTitle(1), DraftField::Sentence(1)] {
        tab.model.update(EditorMsg::SetField(field, "My words ".into()).into());
        assert!(!tab.model.is_replaying(), "{field:?}");
        assert_eq!(tab.editor().field(field), "My words ");
    }
    let narration = tab.model.shown.narration();
    assert_eq!([&narration.headline, &narration.sentence], ["My words"; 2]);
}

#[test]
fn untouched_words_follow_an_edit_and_own_words_get_a_note_that_survives_a_reload() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    set(&mut tab, DraftField::StepTitle(2), "Writes stop");
    let old_sentence = tab.editor().field(DraftField::Sentence(2));
    let is_outdated = |tab: &CourseTab| {
        tab.editor().draft.steps()[2].outdated_outcome(&tab.editor().results[2]).is_some()
    };
    assert!(!is_outdated(&tab));

    set(&mut tab, DraftField::Commands(1), "load all 1/s");

    let mut tab = tab.reloaded();
    assert_eq!(tab.editor().field(DraftField::StepTitle(2)), "Writes stop");
    assert_ne!(tab.editor().field(DraftField::Sentence(2)), old_sentence);
    assert!(is_outdated(&tab));
    tab.send(Edit::ConfirmWords(2));
    assert!(!is_outdated(&tab));
}

#[test]
fn a_step_says_that_its_command_is_refused_or_does_not_parse() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    set(&mut tab, DraftField::Commands(2), "stop store 77");
    let note = tab.editor().notes(Lang::En).remove(0);
    assert!(note.section == SectionId::Step(2) && note.message.contains("`stop store 77` fails"));

    set(&mut tab, DraftField::Wait(2), "soon");
    let editor = tab.editor();
    assert_eq!(editor.notes(Lang::En)[0].section, SectionId::Step(2));
    assert_eq!(tab.reloaded().editor().text, editor.text);
}

#[test]
fn acting_inserts_a_step_and_a_change_of_distance_becomes_its_view() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    let switch = ClickTarget::Switch(vec![sim::StoreId(502)]);
    tab.send(ScreenMsg::ClickPicture(switch, 0, None));
    assert_eq!((scripts(&tab)[1].as_str(), tab.editor().selected), ("stop store 502; wait 1m", 2));

    tab.send(ViewMsg::OneRegion);

    let region = story(&tab).steps[2].scenes[0].open_region.expect("the view is a close-up");
    assert_eq!(tab.model.shown.focus().scene.zoom, ZoomLevel::Region(region));
    tab.send(ViewMsg::Messages);
    assert!(story(&tab).steps[2].scenes[0].shows_sequence, "{}", tab.editor().text);
    tab.send(EditorMsg::Select(1));
    assert_eq!(tab.model.shown.focus().scene.zoom, ZoomLevel::Cluster);
}

#[test]
fn a_task_makes_a_lesson_that_passes_the_check_also_with_other_store_ids() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    tab.send(Edit::AddTask);
    set(&mut tab, DraftField::Hints, "Look at store 1\n\nStart it");
    set(&mut tab, DraftField::StepText(3), "Both have their data");
    tab.send(Edit::SetTaskStart(Some(3)));
    assert_eq!(scripts(&tab), ["stop store 1; wait 40s", "stop store 2; wait 40s"]);
    let solution = "solution\ntext en Both have their data\n    start store 1,2\n    wait 1m\n";
    assert!(tab.editor().text.contains(solution), "{}", tab.editor().text);

    for varies in [false, true] {
        tab.send(OutputMsg::Check);
        assert_eq!(tab.editor().problems(Lang::En), [], "{}", tab.editor().text);
        assert_eq!(tab.editor().text.contains("start store {S1},{S2}"), varies);
        let again = tab.reloaded();
        assert_eq!(again.editor().text, tab.editor().text);
        assert_eq!(again.editor().draft.varies, varies);
        tab.send(Edit::ToggleVariants);
    }
}

#[test]
fn a_library_story_opens_as_a_copy_that_keeps_what_the_form_does_not_show() {
    let source = library::source_text("pd-10350").expect("it is in the library");
    let saved = SavedRun::at_start(library::load("pd-10350").expect("it is in the library"));
    let mut tab = editor_for(&saved);
    let id = story(&tab).id.clone();
    assert!(id != "pd-10350" && !tab.editor().shows_text());
    assert_eq!(tab.editor().text, source.replace("scenario pd-10350", &format!("scenario {id}")));
    // One of its releases refuses a command, which is the point of the story.
    assert_eq!(tab.editor().notes(Lang::En), []);
    assert_eq!(tab.editor().acceptance(), Acceptance::Accepted);

    tab.send(EditorMsg::Select(0));
    tab.send(Edit::InsertStep(Vec::new()));

    let moved = |cause: &scenario::story::IncidentCause| cause.step + usize::from(cause.step > 0);
    let causes: Vec<usize> = story(&tab).causes.iter().map(|cause| cause.step).collect();
    assert_eq!(causes, saved.scenario.causes.iter().map(moved).collect::<Vec<_>>());
    assert_eq!(story(&tab).expectations.len(), saved.scenario.expectations.len());

    tab.send(EditorMsg::Select(causes[0]));
    tab.send(Edit::Delete);
    let others = causes.iter().filter(|step| **step != causes[0]);
    assert_eq!(story(&tab).causes.len(), others.count());
}

#[test]
fn joining_two_steps_keeps_the_authors_words() {
    for (index, field) in [(1, DraftField::StepText(1)), (2, DraftField::StepText(2))] {
        let mut tab = editor_for(&playground_run(OUTAGE));
        set(&mut tab, field, "My words");
        tab.send(EditorMsg::Select(2));

        tab.send(Edit::JoinWithPrevious);

        assert_eq!(scripts(&tab)[0], "stop store 1; wait 40s; stop store 2; wait 40s");
        assert_eq!(tab.editor().field(DraftField::StepText(1)), "My words", "of step {index}");
    }
}

#[test]
fn an_old_form_becomes_a_second_lesson_only_if_its_text_was_edited() {
    const ID: &str = "lesson-181230653d";
    let storage = include_str!("../../../../tests/compat/89868bde/local-storage.json");
    let storage: serde_json::Value = serde_json::from_str(storage).expect("it is JSON");
    let key = format!("regionscope.own.{ID}");
    let stored = storage[&key].as_str().expect("the fixture has the draft");
    let (_, text) = stored.split_once("\n\n").expect("the text follows the form");
    let texts_after_opening = |value: &str| {
        let shared = MemoryArea::default();
        shared.set(&key, value);
        let tab = CourseTab::new(&shared, &format!("?page=write&own={ID}")).reloaded();
        let without_id = |text: &str| text.split_once('\n').expect("it has lines").1.to_owned();
        tab.texts().into_iter().map(without_id).collect::<Vec<_>>()
    };
    let (_, body) = text.split_once('\n').expect("it has lines");

    assert_eq!(texts_after_opening(stored), [body]);

    let edit = |text: &str| text.replace("title en Draft from", "title en Edited from");
    assert_eq!(texts_after_opening(&edit(stored)), [edit(body), body.to_owned()]);
}

#[test]
fn a_reader_who_edits_the_story_gets_its_setup_its_summary_and_its_steps() {
    let mut author = editor_for(&playground_run(OUTAGE));
    set(&mut author, DraftField::Opening, "Two of three");
    let model = reader(&author);
    assert_eq!(model.shown.narration().sentence, "Two of three");

    let tab = editor_for(&model.runs.saved_run());

    assert!(tab.editor().draft.is_setup(0), "{}", tab.editor().text);
    assert_eq!(scripts(&tab), scripts(&author));
    assert_eq!(tab.editor().field(DraftField::Opening), "Two of three");
}

#[test]
fn a_story_of_more_than_fifty_steps_opens_as_text() {
    let shows_text = |count: usize| {
        let steps = "step\ntitle en Wait\n    wait 1s\n".repeat(count);
        let text = format!("scenario long\nreleases 8.5.8\nstore 1,2,3 tikv\n{steps}");
        editor_for_file(&text).editor().shows_text()
    };
    assert_eq!([50, 51].map(shows_text), [false, true]);
}

#[test]
fn the_pictures_are_a_slide_for_each_step() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    set(&mut tab, DraftField::StepTitle(3), "The end");

    let effects = tab.model.update(OutputMsg::SavePictures.into()).effects;

    let [Effect::DownloadPngArchive { pictures, .. }, ..] = &effects[..] else {
        panic!("{effects:?}")
    };
    assert_eq!(pictures.len(), 3);
    // As in `render` and in addresses, the setup step counts too.
    assert!(pictures[2].0.ends_with("-4.png") && pictures[2].1.contains("The end"));
}

#[test]
fn a_story_made_from_the_tours_clicks_still_shows_the_bug() {
    let tab = editor_for(&at_the_contrast().runs.saved_run());
    let mut model = reader(&tab);

    while filled_label(&model) == "Next" {
        click(&mut model);
    }

    assert_eq!(model.state().tour_progress(), (3, 4), "{}", tab.editor().text);
    assert_eq!(large_values(&mut model), [BROKEN, WHOLE], "{}", tab.editor().text);
}

#[test]
fn a_reader_pages_through_a_story_whose_clock_waits_and_can_take_over() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    for index in 1..=3 {
        set(&mut tab, DraftField::StepTitle(index), &format!("Step {index}"));
    }
    let mut model = reader(&tab);
    let page = |model: &mut Model, msg: TourMsg| {
        send(model, msg.into());
        watch(model, |model| !model.has_work());
        (model.shown.narration().headline.clone(), model.runs.run().now().0 / 1_000)
    };
    assert_eq!(page(&mut model, TourMsg::PreviousStep), ("My story".into(), 48));
    assert_eq!(page(&mut model, TourMsg::NextStep), ("Step 1".into(), 88));
    assert_eq!(page(&mut model, TourMsg::NextStep), ("Step 2".into(), 128));
    assert_eq!(page(&mut model, TourMsg::PreviousStep), ("Step 1".into(), 88));

    let link = model.saved_screen().to_link(&model.runs.saved_run(), model.runs.run());
    let mut next_reader = open_link(&format!("#{}", link.expect("it is short")));
    assert_eq!(page(&mut next_reader, TourMsg::NextStep), ("Step 2".into(), 128));

    type_line(&mut model, "stop store 5");
    frame(&mut model);
    assert!(!model.state().is_on_tour() && model.runs.playback.clock.is_playing());
    assert_eq!(page(&mut model, TourMsg::Return), ("Step 1".into(), 88));

    for _ in 0..3 {
        page(&mut model, TourMsg::NextStep);
    }
    assert_eq!(page(&mut model, TourMsg::NextStep), ("Step 3".into(), 188));
    assert_eq!(filled_label(&model), "Start over");
}

#[test]
fn the_embeds_picture_is_the_storys_opening_whichever_step_is_selected() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    set(&mut tab, DraftField::Title, "Our outage");
    set(&mut tab, DraftField::Opening, "Two of three");

    let [first, second] = [1, 2].map(|step| {
        tab.send(EditorMsg::Select(step));
        tab.send(OutputMsg::OpenMenu);
        tab.editor().posters.clone().expect("they have been drawn")
    });

    assert_eq!(first, second);
    for poster in first {
        assert!(poster.contains(">Our outage<") && poster.contains(">Two of three<"), "{poster}");
    }
}

mod slow {
    use super::*;

    #[test]
    fn every_edit_is_undone_and_redone() {
        let mut tab = editor_for(&playground_run(OUTAGE));
        let edits: [Msg; 10] = [
            EditorMsg::SetField(DraftField::Wait(1), "5s".into()).into(),
            Edit::MoveDown.into(),
            Edit::MoveUp.into(),
            ViewMsg::KeyRanges.into(),
            Edit::InsertStep(vec!["stop store 5".into()]).into(),
            Edit::JoinWithPrevious.into(),
            Edit::Delete.into(),
            Edit::AddTask.into(),
            Edit::ToggleVariants.into(),
            EditorMsg::Input("scenario broken".into()).into(),
        ];
        let mut texts = Vec::new();
        for edit in edits {
            texts.push(tab.editor().text.clone());
            tab.send(edit.clone());
            assert_ne!(texts.last(), Some(&tab.editor().text), "{edit:?}");
        }

        for text in texts.iter().rev() {
            tab.send(Msg::Branch(BranchMsg::Undo));
            assert_eq!(&tab.editor().text, text);
        }
        assert!(!tab.model.state().can_undo());
        tab.send(Msg::Branch(BranchMsg::Redo));
        assert_eq!(tab.editor().text, texts[1]);
    }
}
