//! Data under the storage keys of earlier formats moves to today's keys, and nothing is lost.

use view::words::clock::Elapsed;

use super::course_tab::CourseTab;
use super::manifest::fixture;
use super::tab::{MemoryArea, Tab};
use super::*;
use crate::runs::storage::StorageArea;

#[test]
fn runs_move_from_the_storage_of_the_tab_to_that_of_the_browser() {
    let shared = MemoryArea::from_json(&fixture("55eb78a", "local-storage.json"));
    let session = MemoryArea::from_json(&fixture("55eb78a", "session-storage.json"));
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
fn drafts_and_shared_progress_open_whether_or_not_there_is_room_to_move_them() {
    for has_room in [true, false] {
        let shared = MemoryArea::from_json(&fixture("89ff3086", "local-storage.json"));
        if !has_room {
            shared.quota.set(Some(shared.used()));
        }
        for _ in 0..2 {
            let tab = CourseTab::new(&shared, "?page=write");
            assert_eq!(tab.editor().text, fixture("89ff3086", "own-lesson.scn"));
            let (texts, room) = (tab.texts(), &tab.model.choices.classroom);
            assert!(texts.len() == 2 && texts[1].starts_with("scenario earlier-draft"));
            let progress = room.students.progress().to_string();
            let saved = fixture("89ff3086", "regionscope-progress.txt");
            assert_eq!(progress, saved.replace("progress 1", "progress 2"));
            assert!(!room.has_unsaved_work() && room.students.storage_error.is_none());
        }
        for key in ["course", "lesson-draft", "lesson-draft-before"] {
            assert_eq!(shared.get(&format!("regionscope.{key}")).is_none(), has_room, "{key}");
        }
    }
}

mod slow {
    use super::*;

    #[test]
    fn runs_under_one_key_get_a_key_each() {
        let shared = MemoryArea::from_json(&fixture("c5760fc", "local-storage.json"));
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
        let links = fixture("c5760fc", "links.txt");
        let links: Vec<_> = links.lines().collect();
        for (number, bookmarks) in [(5, "00:14:35.2"), (6, ""), (7, "00:27:09.8")] {
            tab.switch(number);
            let linked =
                scenario::SavedRun::from_link(links[number as usize - 5]).expect("it opens");
            // The page adds whether the exercise is open, which that version did not say.
            let record =
                scenario::RunRecord { exercise: None, ..tab.model.runs.run().record().clone() };
            assert_eq!(record, linked.record, "run {number}");
            let moments =
                tab.model.runs.current.bookmarks.iter().map(|mark| Elapsed(mark.at).to_string());
            assert_eq!(moments.collect::<String>(), bookmarks);
        }
    }
}
