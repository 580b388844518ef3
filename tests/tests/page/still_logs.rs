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
