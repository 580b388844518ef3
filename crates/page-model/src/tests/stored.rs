//! No run is lost to another tab, a crash, or a full or damaged storage.

use super::tab::{MemoryArea, Tab};
use super::*;
use crate::runs::storage::StorageArea;

const PRECIOUS: &str = "CREATE TABLE test.precious;";
const OTHER: &str = "CREATE TABLE test.other;";
const BOOKMARK: Msg = Msg::Bookmark(BookmarkMsg::Toggle);

/// A storage, and a tab in which one command was typed.
fn with_work() -> (MemoryArea, Tab) {
    let shared = MemoryArea::default();
    let mut tab = Tab::new(&shared);
    tab.send(Msg::OpenScenario("own-cluster".into()));
    tab.enter(PRECIOUS);
    (shared, tab)
}

#[test]
fn two_tabs_continue_one_run_in_different_ways() {
    let (shared, mut first) = with_work();
    let mut second = Tab::new(&shared);
    second.go_back();
    second.enter(OTHER);
    first.enter("stop store 2");
    assert_eq!(shared.keys().len(), 2, "each replaced the common beginning");
    assert!(second.reloaded().shows(OTHER));
    let mut third = Tab::new(&shared);
    third.go_back();
    assert!(third.shows("stop store 2"), "the newest is offered");
    let other = third.model.runs.branches().next().expect("the other is a branch").number;
    third.switch(other);
    assert!(third.shows(OTHER));
}

#[test]
fn a_full_storage_warns_until_a_removal_makes_room() {
    let (shared, mut tab) = with_work();
    let first = tab.model.runs.current.number;
    shared.quota.set(Some(shared.used()));
    tab.send(Msg::Restart);
    assert!(!tab.model.choices.saving.shows_warning(), "there is no new work yet");
    tab.enter(OTHER);
    assert!(tab.model.choices.saving.shows_warning());
    assert!(shared.contains(PRECIOUS) && tab.reloaded().shows(OTHER));
    tab.send(Msg::Branch(BranchMsg::Delete(first)));
    assert!(shared.contains(OTHER) && !tab.model.choices.saving.shows_warning());
}

#[test]
fn a_failed_save_keeps_the_previous_one_and_offers_a_file_that_opens() {
    let used = with_work().0.used();
    for quota in [0, used, used + 20] {
        let (shared, mut tab) = with_work();
        shared.quota.set(Some(quota));
        tab.enter(OTHER);
        tab.send(BOOKMARK);
        assert!(tab.model.choices.saving.shows_warning() && shared.contains(PRECIOUS), "{quota}");
        let mut elsewhere = Tab::new(&MemoryArea::default());
        elsewhere.paste(&tab.download());
        assert!(elsewhere.shows(OTHER) && is_bookmarked(&elsewhere.model));
    }
}

#[test]
fn a_full_session_storage_does_not_bring_back_an_older_state() {
    let (_, mut tab) = with_work();
    tab.session.quota.set(Some(0));
    tab.enter(OTHER);
    let mut tab = tab.reloaded();
    tab.go_back();
    assert!(tab.shows(OTHER));
}

#[test]
fn only_viewed_runs_make_room() {
    let (shared, mut tab) = with_work();
    for seed in 100..160 {
        tab.paste(&format!("?incident=pd-10350&at=100&seed={seed}"));
        if seed < 130 {
            tab.enter(OTHER);
        }
    }
    let is_kept = |seed: &u32| shared.contains(&format!("seed {seed}\n"));
    assert_eq!(
        (100..160).filter(|seed| !is_kept(seed)).collect::<Vec<_>>(),
        [130, 131, 132, 133, 134]
    );
    assert!(shared.contains(PRECIOUS));
}

#[test]
fn unreadable_text_stays_until_the_user_removes_it() {
    let damages: [fn(&str) -> String; 3] = [
        |value| value.replace("cluster 8.5.8", "cluster 99.marker"),
        |value| format!("{}# marker", value.split("\nrun\n").next().expect("it has a head")),
        |_| "{marker".to_owned(),
    ];
    for (damage, is_legacy) in damages.into_iter().flat_map(|it| [(it, false), (it, true)]) {
        let (shared, _) = with_work();
        let (key, value) = shared.entries.borrow_mut().pop_first().expect("the run is stored");
        shared.set(if is_legacy { "regionscope.run" } else { &key }, &damage(&value));
        Tab::new(&shared).enter(OTHER);
        let mut tab = Tab::new(&shared);
        assert!(tab.model.choices.saving.unreadable.is_some() && tab.download().contains("marker"));
        tab.send(Msg::Saving(SavingMsg::RemoveUnreadable));
        assert!(!shared.contains("marker") && shared.contains(OTHER));
    }
}

#[test]
fn a_pasted_scenario_is_kept_before_it_is_played() {
    let (shared, mut tab) = with_work();
    tab.paste("scenario mine\nmax-replicas 1\nstore 1 tikv\ntable a.b\n");
    assert_eq!(tab.model.choices.notice, None, "the history lists the run before it");
    tab.send(Msg::OpenScenario("pd-10350".into()));
    let mut tab = Tab::new(&shared);
    tab.go_back();
    assert_eq!(tab.model.runs.run().scenario().id, "mine");
}

#[test]
fn a_run_keeps_its_bookmarks_when_its_own_link_is_opened() {
    let (_, mut tab) = with_work();
    tab.send(BOOKMARK);
    tab.send(Msg::Share(ShareMsg::CopyLink));
    tab.paste(&tab.model.choices.share.link.clone());
    assert!(is_bookmarked(&tab.reloaded().model));
}

#[test]
fn an_address_opens_without_a_notice_and_keeps_the_earlier_work_as_a_branch() {
    let address = Address { query: "?incident=own-cluster".into(), ..Address::default() };
    let mut tab = Tab::new(&with_work().0);
    tab.send(Msg::Address(AddressMsg::Open(address.clone())));
    assert_eq!(tab.model.choices.notice, None);
    let earlier = tab.model.runs.branches().next_back().expect("it is a branch").number;
    tab.switch(earlier);
    tab.send(Msg::Address(AddressMsg::Fragment(Address { fragment: "world-0".into(), ..address })));
    assert!(tab.shows(PRECIOUS), "the skip link does not open the query again");
}

#[test]
fn repeated_crashes_open_less_and_remove_nothing() {
    for (crashes, notice) in
        [(1, Some(Notice::RestoredAfterCrash)), (2, Some(Notice::SkippedAfterCrash)), (3, None)]
    {
        let (shared, mut tab) = with_work();
        tab.enter(OTHER);
        let mut tab = Tab::load(&shared, &tab.session, Some(crashes));
        assert_eq!(tab.model.choices.notice, notice);
        assert_eq!(tab.model.choices.saving.unreadable.is_some(), crashes == 3);
        assert_eq!((tab.shows(PRECIOUS), tab.shows(OTHER)), (crashes == 1, false));
        tab.enter("stop store 1");
        assert!(shared.contains(OTHER), "after {crashes} crashes");
    }
}

mod slow {
    use super::*;

    #[test]
    fn no_order_of_actions_in_three_tabs_loses_a_command() {
        let shared = MemoryArea::default();
        let mut tabs = [(); 3].map(|()| Tab::new(&shared));
        let (mut random, mut typed) = (sim::prng::Prng::new(26), Vec::new());
        let step_count = if seeds::wants_whole_sweeps() { 200 } else { 80 };
        for step in 0..step_count {
            let tab = &mut tabs[random.below(3)];
            match random.below(8) {
                0 => *tab = tab.reloaded(),
                1 => *tab = Tab::new(&shared),
                2 => tab.send(Msg::Branch(BranchMsg::Undo)),
                3 => tab.send(BOOKMARK),
                4 | 5 => tab.send(Msg::Branch(BranchMsg::Switch(random.below(6) as u32))),
                _ => {
                    let line = format!("CREATE TABLE test.t{step};");
                    tab.enter(&line);
                    typed.push(line);
                }
            }
            assert_eq!(typed.iter().find(|line| !shared.contains(line)), None, "step {step}");
        }
    }
}
