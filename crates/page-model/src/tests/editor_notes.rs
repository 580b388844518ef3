//! The editor hides nothing of a draft: its fields, its notes, its questions and its links.

use course::author::{DraftField, SectionId};
use scenario::SavedRun;
use scenario::story::StoryLayout;

use super::course_tab::CourseTab;
use super::editor::{OUTAGE, editor_for, editor_for_file, playground_run, scripts, set, story};
use super::*;
use crate::choices::classroom::editor::{Acceptance, Edit, EditorMsg, OutputMsg, StorySource};

fn copy_of(id: &str) -> CourseTab {
    editor_for(&SavedRun::at_start(library::load(id).expect("it is in the library")))
}

/// The section of each note, with the key of its first button.
fn offers(tab: &CourseTab) -> Vec<(SectionId, &'static str)> {
    let notes = tab.editor().notes(Lang::En);
    notes.iter().map(|note| (note.section, note.fixes[0].0)).collect()
}

fn click_first_fix(tab: &mut CourseTab) {
    let (_, edit) = tab.editor().notes(Lang::En).remove(0).fixes.remove(0);
    tab.send(edit);
}

#[test]
fn an_edited_copy_shows_all_that_is_outdated_and_one_click_drops_each() {
    let mut tab = copy_of("tikv-19980");
    set(&mut tab, DraftField::Commands(2), "start store 1,2,3,4,5,6\nwait 60s");
    set(&mut tab, DraftField::StepTitle(2), "All stores start at once");
    set(&mut tab, DraftField::StepTitle(3), "Both releases have leaders");

    let mut tab = tab.reloaded();
    let expected = [
        (SectionId::Head, "editor-drop-dial"),
        (SectionId::Step(3), "editor-drop-expectation"),
        (SectionId::Step(2), "editor-drop-verdict"),
        (SectionId::Step(3), "editor-drop-verdict"),
        (SectionId::Step(2), "editor-drop-translation"),
        (SectionId::Step(3), "editor-drop-translation"),
    ];
    assert_eq!(offers(&tab), expected);
    assert_eq!(tab.editor().acceptance(), Acceptance::Rejected);

    for _ in expected {
        click_first_fix(&mut tab);
    }

    assert_eq!((offers(&tab), tab.editor().acceptance()), (Vec::new(), Acceptance::Accepted));
    let story = story(&tab);
    let last = &story.steps[3];
    assert_eq!(last.title.get(Lang::Zh), "Both releases have leaders");
    assert!(last.scenes[0].outcome.is_none() && last.scenes[1].outcome.is_some());
    assert!(!last.scenes[0].sentence.zh.is_empty(), "an untouched translation stays");
    assert_eq!(story.expectations.len(), 2);
}

#[test]
fn a_refusal_a_check_and_a_view_each_have_a_fix_at_their_step() {
    let mut tab = editor_for_file(
        "scenario own\nreleases 8.5.8\nstore 1,2,3 tikv\ntable a.t\n\
         step\ntitle en One\ntitle en step\nlook all on 9\n    stop store 77\n\
         step\ntitle en Two\n    stop store 1\n    check running 1\n",
    );
    // This joins two lines, so the later ones get other numbers.
    set(&mut tab, DraftField::StepTitle(0), "First");
    let expected = [
        (SectionId::Step(0), "editor-expect-refusal"),
        (SectionId::Step(0), "editor-reset-view"),
        (SectionId::Step(1), "editor-drop-check"),
    ];
    assert_eq!(offers(&tab), expected);

    for _ in expected {
        click_first_fix(&mut tab);
    }

    let steps = "step\ntitle en First\nlook all on 1,2,3\n    stop store 77\n    check refused\n\
                 step\ntitle en Two\n    stop store 1\n";
    assert!(tab.editor().text.ends_with(steps), "{}", tab.editor().text);
    assert_eq!(tab.editor().acceptance(), Acceptance::Accepted);
}

#[test]
fn every_text_of_the_library_has_a_field() {
    for id in library::story_ids().chain(library::LESSONS.iter().copied()) {
        let source = library::source_text(id).expect("it is in the library");
        let mut draft = course::author::StoryDraft::from_text(source, Lang::En);
        let mut fields = vec![DraftField::Title, DraftField::Opening, DraftField::Task];
        fields.push(DraftField::Hints);
        for index in 0..draft.steps().len() {
            use DraftField::{Sentence, StepText, StepTitle};
            fields.extend([StepTitle(index), Sentence(index), StepText(index)]);
        }
        for section in draft.section_ids() {
            let texts = Lang::ALL.into_iter().flat_map(|lang| draft.other_texts(section, lang));
            fields.extend(texts.map(|text| DraftField::Prose(text.id)));
        }

        let shown: String = fields.iter().map(|field| draft.field(*field)).collect();
        draft.varies = false;
        for line in draft.to_text().lines().filter(|line| !line.trim_start().starts_with('#')) {
            let Some((_, words)) = line.split_once(" en ").or(line.split_once(" zh ")) else {
                continue;
            };
            assert!(shown.contains(words.trim()), "{id} hides: {line}");
        }
    }
}

#[test]
fn a_verdict_and_its_translation_are_edited_in_their_fields() {
    let mut tab = copy_of("tikv-19980");
    let verdict_field = |tab: &CourseTab, lang| {
        let texts = tab.editor().other_texts(SectionId::Step(3), lang);
        let verdict = texts.iter().find(|text| text.id.name.keyword == "whole");
        DraftField::Prose(verdict.expect("it has a field").id)
    };
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| verdict_field(&tab, lang));

    tab.send(EditorMsg::SetField(english, String::new()));
    assert_eq!(verdict_field(&tab, Lang::En), english, "an emptied field stays while it is in use");
    set(&mut tab, english, "Fine");
    assert_eq!(offers(&tab), [(SectionId::Step(3), "editor-drop-translation")]);
    set(&mut tab, chinese, "正常");

    assert_eq!(offers(&tab), []);
    let (_, words) = story(&tab).steps[3].scenes[1].outcome.clone().expect("it has a verdict");
    assert_eq!([words.en, words.zh], ["Fine", "正常"]);
}

#[test]
fn a_story_is_not_accepted_until_its_later_steps_are_judged() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    let model = &mut tab.model;
    model.update(EditorMsg::SetField(DraftField::Commands(1), "stop store 2".into()).into());
    while model.is_editor_picture_outdated() {
        model.work_slice();
    }
    assert_eq!(tab.editor().acceptance(), Acceptance::Checking);

    tab.send(EditorMsg::EndTyping);

    assert_eq!(tab.editor().acceptance(), Acceptance::Rejected, "{}", tab.editor().text);
}

#[test]
fn an_edit_of_a_slow_story_plays_only_its_step_and_gets_the_same_picture() {
    let steps = "step\ntitle en Wait\nlook all on 1\n    wait 5m\n".repeat(8);
    let head = "scenario slow\nreleases 8.5.8\nstore 1,2,3 tikv\ntable a.t regions 10\n";
    let mut tab = editor_for_file(&format!("{head}{steps}"));
    let slices_until_picture = |tab: &mut CourseTab, msg: EditorMsg| {
        tab.model.update(msg.into());
        // The author pauses.
        tab.model.update(Msg::Frame(1_000.0));
        let mut count = 0;
        while tab.model.is_editor_picture_outdated() {
            tab.model.work_slice();
            count += 1;
        }
        count
    };
    let from_start = slices_until_picture(&mut tab, EditorMsg::Select(7));
    tab.send(EditorMsg::EndTyping);

    for commands in ["stop store 1", "stop store 2"] {
        let edit = EditorMsg::SetField(DraftField::Commands(7), commands.into());
        let count = slices_until_picture(&mut tab, edit);
        assert!(count < from_start / 2, "{commands}: {count} of {from_start} slices");
    }

    let edited = story(&tab);
    let mut replayed = Run::from_releases((*edited).clone(), &edited.releases, None).expect("runs");
    replayed.start_all_steps();
    replayed.finish_script();
    let fingerprint = |run: &Run| run.clusters()[0].cluster.fingerprint();
    assert_eq!(fingerprint(tab.model.runs.run()), fingerprint(&replayed));
}

#[test]
fn deleting_asks_first_and_removing_a_task_returns_its_steps() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    let steps = scripts(&tab);
    set(&mut tab, DraftField::StepTitle(3), "My words");
    tab.send(Edit::AddTask);

    for edit in [Edit::Delete, Edit::SetTaskStart(Some(2)), Edit::RemoveTask] {
        let text = tab.editor().text.clone();
        tab.send(EditorMsg::Propose(edit.clone()));
        assert_eq!(tab.editor().question.as_ref().map(|question| &question.edit), Some(&edit));
        tab.send(EditorMsg::CancelQuestion);
        assert!(tab.editor().question.is_none() && tab.editor().text == text, "{edit:?}");
    }

    tab.send(Edit::SetTaskStart(Some(2)));
    assert_eq!(scripts(&tab).len(), 1);
    tab.send(Edit::RemoveTask);
    assert_eq!(scripts(&tab), steps);
    assert!(story(&tab).steps[3].has_title());
}

/// Only a command tells that the word in its title is the cluster's name.
const OWN_CLUSTER: &str = "scenario outage\ntitle en kestrel is down\nreleases 8.5.8\nnames hosts\n\
    store 1 tikv address kv-ash:20160\nstore 2 tikv address kv-elm:20160\n\
    store 3 tikv address kv-oak:20160\ntable shop.orders\n\
    step\ntitle en A store stops\nlook all on 1\n    tiup cluster stop kestrel -N kv-ash:20160\n\
    step\ntitle en Time passes\nlook all on 1\n    wait 5s\n";

fn shared_title(tab: &CourseTab) -> String {
    tab.editor().shared().expect("the story has no error").scenario.title.en.clone()
}

#[test]
fn the_clusters_name_outlives_the_last_command_that_has_it() {
    let without_name = OWN_CLUSTER.replace("tiup cluster stop kestrel -N", "stop store");
    for msg in [
        EditorMsg::SetField(DraftField::Commands(0), "stop store 1".to_owned()),
        EditorMsg::Edit(Edit::Delete),
        EditorMsg::Input(without_name),
    ] {
        let mut tab = editor_for_file(OWN_CLUSTER);
        tab.send(msg);
        tab.send(EditorMsg::EndTyping);
        assert!(!tab.editor().text.contains("tiup"));
        assert_eq!(tab.editor().field(DraftField::ClusterName), "kestrel");
        assert_eq!(shared_title(&tab), "cluster-1 is down");
    }
}

#[test]
fn a_field_names_the_cluster() {
    let mut tab =
        editor_for_file(&OWN_CLUSTER.replace("tiup cluster stop kestrel -N", "stop store"));
    set(&mut tab, DraftField::ClusterName, "kestrel");
    assert_eq!(shared_title(&tab), "cluster-1 is down");

    set(&mut tab, DraftField::ClusterName, "");
    assert!(!tab.editor().text.contains("cluster-name"));
}

#[test]
fn escape_dismisses_a_question() {
    let mut tab = editor_for_file(OWN_CLUSTER);
    tab.send(EditorMsg::Propose(Edit::Delete));
    assert!(tab.editor().question.is_some());

    tab.send(ScreenMsg::Escape);
    assert!(tab.editor().question.is_none());
    assert_eq!(tab.editor().draft.steps().len(), 2);
}

#[test]
fn comments_and_explanations_stay_with_their_commands() {
    let steps = "step\n# first\ntext en One\n    stop store 1\n    wait 1s\n\
                 step\n# second\ntext en Two\n    start store 1\n    wait 1s\n";
    let mut tab =
        editor_for_file(&format!("scenario own\nreleases 8.5.8\nstore 1,2,3 tikv\n{steps}"));

    for edit in [Edit::AddTask, Edit::SetTaskStart(Some(0)), Edit::RemoveTask] {
        tab.send(edit);
    }
    let explanations = [0, 1].map(|index| tab.editor().field(DraftField::StepText(index)));
    assert_eq!(explanations, ["One", "Two"]);

    tab.send(EditorMsg::Select(1));
    tab.send(Edit::JoinWithPrevious);
    let text = &tab.editor().text;
    assert!(text.contains("# first") && text.contains("# second"), "{text}");
}

#[test]
fn the_editor_says_what_only_figure_would_find() {
    let mut tab = editor_for_file(
        "scenario index\nreleases 8.5.8\nstore 1,2,3 tikv\nstep\ntitle en Count\n    wait 15s\n    \
         pd-ctl store --jq=.count\n    check answer has 3\n",
    );
    let expected = [
        (SectionId::Step(0), "editor-drop-check"),
        (SectionId::Head, "editor-change-id"),
        (SectionId::Head, "editor-add-views"),
    ];
    assert_eq!((offers(&tab), tab.editor().acceptance()), (expected.into(), Acceptance::Rejected));

    for _ in expected {
        click_first_fix(&mut tab);
    }

    assert_eq!((offers(&tab), tab.editor().acceptance()), (Vec::new(), Acceptance::Accepted));
}

#[test]
fn the_id_follows_the_title_until_it_is_chosen_or_given_out() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    assert_eq!(story(&tab).layout, StoryLayout::Talk);
    let mut id_after = |field, value: &str| {
        set(&mut tab, field, value);
        tab = tab.reloaded();
        story(&tab).id.clone()
    };
    assert_eq!(id_after(DraftField::Title, "Two stores fail!"), "two-stores-fail");
    assert_eq!(id_after(DraftField::Id, "INC 7"), "inc-7");
    assert_eq!(id_after(DraftField::Title, "A long night"), "inc-7");
    assert_eq!(id_after(DraftField::Id, ""), "a-long-night");

    tab.send(Edit::SetLayout(StoryLayout::Automatic));
    tab.send(OutputMsg::SaveFile);
    tab.send(EditorMsg::Undo);
    set(&mut tab, DraftField::Title, "Another title");
    assert_eq!(tab.editor().file_name(".scn"), "a-long-night.scn");
}

#[test]
fn an_embedded_story_keeps_its_id() {
    let mut tab = editor_for(&playground_run(OUTAGE));
    set(&mut tab, DraftField::Title, "A long night");
    tab.send(OutputMsg::Embed);
    set(&mut tab, DraftField::Title, "Another title");
    assert_eq!(story(&tab).id, "a-long-night");
}

#[test]
fn no_link_has_a_comment_and_the_own_link_opens_the_own_draft() {
    let file = "# secret\nscenario own\nreleases 8.5.8\nstore 1,2,3 tikv\n\
                step\ntitle en Issue #1\n    # secret\n    wait 1s\n";
    let mut tab = editor_for_file(file);
    let parsed = tab.editor().parsed.as_ref().expect("it has no error");
    let link = parsed.link.clone().expect("it is short");
    let course_link = scenario::course_to_link(file).expect("it is short");

    let in_course = scenario::course_from_link(&course_link).expect("it is a course's link");
    for text in [scenario::file_from_link(&link), in_course] {
        let text = text.expect("it opens");
        assert!(!text.contains("secret") && text.contains("Issue #1"), "{text}");
    }

    tab.send(EditorMsg::Open(StorySource::File(Ok(format!("#{link}")))));
    assert_eq!(tab.texts(), [file]);
}

#[test]
fn a_story_without_steps_says_that_it_has_no_pictures() {
    let mut tab = editor_for_file("scenario own\nreleases 8.5.8\nstore 1,2,3 tikv\n");
    // The draft begins with a step that waits for the first elections.
    tab.send(Edit::Delete);

    let effects = tab.model.update(OutputMsg::SavePictures.into()).effects;

    let is_download = |effect: &Effect| matches!(effect, Effect::DownloadPngArchive { .. });
    assert!(!effects.iter().any(is_download), "{effects:?}");
    assert!(tab.editor().error.as_ref().is_some_and(|error| error.en.contains("no steps")));
}
