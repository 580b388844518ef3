//! A store's log changes on screen only when it changes.

use figure::drawing::{Color, DrawingItem, Shape};
use sim::StoreId;
use sim::ids::SECOND;
use view::EntityRef;
use view::picture::ClickTarget;

use super::labels::{CLOSE, Play, STOCK};

/// The blocks in a store's card.
fn blocks(play: &Play, store: u64) -> Vec<DrawingItem> {
    let drawing = play.drawing(CLOSE);
    let target = ClickTarget::Entity(EntityRef::Peer(STOCK, StoreId(store)));
    let replica = drawing.controls.iter().find(|control| control.target == target);
    let card = replica.expect("the store has a replica").area;
    let is_block = |item: &&DrawingItem| {
        let Shape::Box(area, _) = item.shape else { return false };
        let is_inside =
            area.overlaps(card) && area.band.top > card.band.middle() - area.band.height;
        is_inside
            && item
                .colors()
                .any(|color| [Color::KvTint, Color::FlashTint, Color::Warn].contains(&color))
    };
    drawing.items.iter().filter(is_block).cloned().collect()
}

#[test]
fn a_replica_that_receives_nothing_keeps_its_blocks_and_says_how_far_behind_it_is() {
    for (store, fault) in [
        (1, "cut 1 2,5,502,503,pd"),
        (2, "cut 2 1,5"),
        (2, "pause store 2"),
        (2, "drop 100% MsgAppend 1 2"),
        (2, "fill disk of 2 to 100%"),
        (502, "cut 502 1,2,5"),
    ] {
        let mut play = Play::after(&format!("{fault}; wait 10s"));
        let looks = |play: &Play| -> Vec<_> {
            blocks(play, store)
                .into_iter()
                .map(|block| (block.colors().collect::<Vec<_>>(), block.shape))
                .collect()
        };
        let before = looks(&play);
        assert!(before.len() >= 4, "{fault}: {before:?}");

        for _ in 0..60 {
            play.wait(2 * SECOND);
            assert_eq!(looks(&play), before, "{fault} at {:?}", play.view.at);
        }

        let cluster = play.cluster();
        let peer =
            cluster.store(StoreId(store)).and_then(|store| store.peer(STOCK)).expect("it runs");
        let kept = if store == 1 { peer.commit_index() } else { peer.last_index() };
        let behind = cluster.leader_of(STOCK).expect("a majority is left").commit_index() - kept;
        assert!(
            play.texts(CLOSE).contains(&format!("| {behind} entries behind")),
            "{fault}: {}",
            play.texts(CLOSE)
        );
    }
}

#[test]
fn a_replica_that_is_behind_has_fewer_blocks_than_a_follower_beside_a_stranded_leader() {
    let play = Play::after("drop 100% MsgAppend 1 5; wait 30s; cut 1 2,5,502,503; wait 5s");
    let solid_count = |store| {
        let blocks = blocks(&play, store);
        blocks.iter().filter(|block| block.colors().any(|color| color == Color::KvTint)).count()
    };

    assert!(solid_count(5) < solid_count(2), "{} and {}", solid_count(5), solid_count(2));
}

#[test]
fn the_uncommitted_writes_of_a_deposed_leader_stay_until_they_are_replaced() {
    let last_term = |play: &Play| {
        let peer = play.cluster().store(StoreId(1))?.peer(STOCK)?;
        peer.term_at(peer.last_index())
    };
    let amber_count = |play: &Play| {
        blocks(play, 1)
            .iter()
            .filter(|block| block.colors().any(|color| color == Color::Warn))
            .count()
    };
    let mut play = Play::after("cut 1 2,5,502,503,pd; wait 1m");
    let old_term = last_term(&play);

    play.enter("heal");
    for _ in 0..300 {
        assert_eq!(amber_count(&play) > 0, last_term(&play) == old_term, "{:?}", play.view.at);
        // Missing entries are amber too. Its own writes stand on blocks that it has.
        let has_committed =
            blocks(&play, 1).iter().any(|block| block.colors().any(|color| color == Color::KvTint));
        assert!(has_committed || last_term(&play) != old_term, "{:?}", play.view.at);
        play.wait(100);
    }
    assert_ne!(last_term(&play), old_term);
}

#[test]
fn a_leader_that_is_cut_off_has_as_many_committed_blocks_as_its_follower() {
    let mut play = Play::after("heal; wait 5s; cut 1 2,5,502,503,pd");
    for _ in 0..8 {
        play.wait(SECOND);
        assert!(play.blocks_on(1) > 0);
        assert_eq!(play.blocks_on(1), play.blocks_on(2), "{:?}", play.view.at);
    }
    assert!(play.texts(CLOSE).contains(" uncommitted"));
}

#[test]
fn a_full_follower_falls_further_behind_a_leader_that_cannot_commit_without_it() {
    let mut play = Play::after("fill disk of 2 to 100%; wait 10s; stop store 5");
    let last_index = |play: &Play, store| {
        let peer = play.cluster().store(StoreId(store)).and_then(|store| store.peer(STOCK));
        peer.expect("it runs").last_index()
    };
    let mut counts = Vec::new();
    for _ in 0..2 {
        play.wait(5 * SECOND);
        let behind = last_index(&play, 1) - last_index(&play, 2);
        let texts = play.texts(CLOSE);
        assert!(texts.contains(&format!("| {behind} entries behind")), "{behind}: {texts}");
        counts.push(behind);
    }
    assert!(counts[0] < counts[1], "{counts:?}");
}

#[test]
fn a_survivor_lacks_the_same_writes_after_the_disks_that_had_them_are_lost() {
    let mut play = Play::after("cut 5 1,2; wait 20s; stop store 1,2,502,503; heal; wait 30s");
    let note = |play: &Play| {
        let drawing = play.drawing(CLOSE);
        drawing.texts().find(|text| text.ends_with("entries behind")).map(str::to_owned)
    };
    let note_before = note(&play);
    assert!(note_before.is_some());

    play.enter("lose disk of 1; lose disk of 2; lose disk of 502; lose disk of 503");

    assert_eq!(note(&play), note_before);
    let is_missing = |block: &DrawingItem| block.colors().any(|color| color == Color::Warn);
    assert!(blocks(&play, 5).iter().any(is_missing));
}

#[test]
fn many_missing_entries_are_one_gap_with_their_number() {
    let play = Play::after("cut 2 1,5; wait 10s");
    let is_missing = |block: &&DrawingItem| block.colors().any(|color| color == Color::Warn);
    let drawing = play.drawing(CLOSE);
    let behind = drawing.texts().find_map(|text| text.strip_suffix(" entries behind"));

    assert_eq!(blocks(&play, 2).iter().filter(is_missing).count(), 1);
    let label = format!("{} entries", behind.expect("TiKV 2 is behind"));
    assert!(drawing.texts().any(|text| text == label), "{}", play.texts(CLOSE));
}
