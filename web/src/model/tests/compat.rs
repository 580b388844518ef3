//! The storage and links of earlier versions open whole.

use view::words::clock::Elapsed;

use super::super::storage::Area;
use super::tab::{MemoryArea, Tab};
use super::*;

macro_rules! fixture {
    ($path:literal) => {
        include_str!(concat!("../../../../tests/", $path))
    };
}

#[test]
fn the_seven_runs_of_c5760fc_survive_the_migration() {
    let shared = MemoryArea::from_json(fixture!("compat/c5760fc/local-storage.json"));
    // There is no room for both formats at once.
    shared.quota.set(Some(shared.used() * 3 / 2));
    let mut tab = Tab::new(&shared);
    tab.go_back();
    assert_eq!(tab.model.run().scenario().title.en, "Zone \"z1\" <lost> & found");
    assert_eq!(shared.get("regionscope.run"), None);

    let mut tab = Tab::new(&shared);
    assert_eq!(tab.model.saving.unreadable, None);
    let solved = [(1, "pd-10350", 1), (2, "tikv-18440", 9), (3, "tikv-19980", 1)];
    for (number, id, commands) in solved {
        tab.switch(number);
        assert_eq!(tab.model.run().scenario().id, id);
        // The goals still have to hold. The run of tikv-19980 was also saved 14 s into an upgrade,
        // which took no time in that version.
        tab.enter("wait 5m");
        for _ in 0..5_000 {
            if tab.model.attempt().is_some_and(|attempt| !attempt.is_solved()) {
                super::frame(&mut tab.model);
            }
        }
        let attempt = tab.model.attempt().expect("it is an exercise");
        assert_eq!((attempt.is_solved(), attempt.commands), (true, commands), "{id}");
    }
    tab.switch(4);
    assert!(tab.shows("stop store 3") && tab.model.branch_rows().len() == 2);
    let links: Vec<_> = fixture!("compat/c5760fc/links.txt").lines().collect();
    for (number, bookmarks) in [(5, "00:14:35.2"), (6, ""), (7, "00:27:09.8")] {
        tab.switch(number);
        let linked = scenario::Saved::from_link(links[number as usize - 5]).expect("it opens");
        assert_eq!(*tab.model.run().record(), linked.record, "run {number}");
        let moments = tab.model.runs.shown.bookmarks.iter().map(|it| Elapsed(it.at).to_string());
        assert_eq!(moments.collect::<String>(), bookmarks);
    }
}

#[test]
fn the_four_runs_of_55eb78a_survive_the_migration() {
    let shared = MemoryArea::from_json(fixture!("compat/55eb78a/local-storage.json"));
    let session = MemoryArea::from_json(fixture!("compat/55eb78a/session-storage.json"));
    let mut tab = Tab::load(&shared, &session, None);
    assert!(tab.shows("stop store 6"));
    assert_eq!(tab.model.runs.shown.bookmarks[0].name, "before the recovery");
    assert_eq!(tab.model.branch_rows().len(), 2);
    tab.send(TICK);

    let mut tab = Tab::new(&shared);
    assert_eq!(tab.model.saving.unreadable, None);
    let runs = journal::read(&tab.download()).0.split_off(1);
    assert_eq!(runs.len(), 4);
    assert!(runs.iter().any(|run| run.scenario.title.en == "Small world"));
    tab.switch(runs.iter().find(|run| run.scenario.id == "tikv-9590").expect("it is kept").number);
    let notes = &tab.model.share.notes;
    assert!(notes.iter().any(|note| note.en.contains("5.0.0-rc")), "{notes:?}");
}

#[test]
fn a_link_says_so_only_if_it_ends_differently() {
    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste(fixture!("inputs/ends-differently.link"));
    let notes = &tab.model.share.notes;
    assert!(notes.iter().any(|note| note.en.contains("ends differently")), "{notes:?}");
    tab.send(Msg::Share(ShareMsg::Show));
    let link = tab.model.share.link.clone();
    assert!(scenario::Opened::from_link(&link).is_ok_and(|opened| opened.outcome.is_some()));
    tab.paste(&link);
    assert!(tab.model.share.notes.iter().all(|note| !note.en.contains("ends differently")));
}
