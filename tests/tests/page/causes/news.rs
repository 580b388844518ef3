//! Good news has a reason and a scope, harm comes first, and history looks like history.

use figure::drawing::{Color, Drawing, Shape};
use view::picture::{PanelInput, Picture, PictureFocus, RaftDetail, Size, compose};

use super::releases::Pair;
use super::*;

fn after(incident: &str, lines: &str, seconds: u64) -> Pair {
    let mut pair = Pair::at_end_of(incident);
    pair.enter(lines, seconds);
    pair
}

fn picture(pair: &Pair) -> Picture {
    let detail = &RaftDetail::default();
    let inputs = [0, 1].map(|cluster| PanelInput {
        cluster,
        view: pair.views()[cluster],
        detail,
        heading: None,
    });
    compose(&inputs, &pair.last_scene(), &PictureFocus::default(), Size::new(1_345, 579))
}

#[test]
fn an_only_voter_that_is_cut_off_costs_analytics_and_wins_no_election() {
    let narration = after("pd-5044", "cut 5 1,2,3,4,pd", 30).narrate_with_symptom();

    assert_eq!(narration.headline, "TiKV 5 is cut off, and analytics fail in Fix too.");
    assert!(narration.sentence.contains("TiKV 5 is cut off from"), "{narration:?}");
}

#[test]
fn a_refused_learner_is_labeled_above_its_own_store_and_not_above_those_on_the_way() {
    let mut pair = after("pd-5044", "add store 6 tikv zone dc2", 1);
    pair.enter("add store 7 tikv zone dc2", 1);
    // The story ends on key ranges, and the label is drawn when the reader opens the Region.
    let mut scene = pair.last_scene();
    scene.zoom = view::scene::ZoomLevel::Region(sim::RegionId(1006));
    let view = pair.views()[0];
    let detail = &RaftDetail::from_cluster(pair.cluster(0), view, &scene);
    let input = PanelInput { cluster: 0, view, detail, heading: None };

    let picture = compose(&[input], &scene, &PictureFocus::default(), Size::new(932, 474));

    let drawing = Drawing::from_picture(&picture, Lang::En);
    let mut labels = drawing.items.iter().filter(|item| item.part() == "delivery-label");
    let label_x = labels.find_map(|item| {
        let Shape::Text(text) = &item.shape else { return None };
        Some(text.area().span.middle())
    });
    let panel = &picture.panels[0];
    let column = panel.columns.iter().position(|column| column.stores == [sim::StoreId(4)]);
    let card = panel.layout.cards[column.expect("TiFlash 4 has a card")];
    assert!(label_x.is_some_and(|x| card.left < x && x < card.right()), "{label_x:?}, {card:?}");
}

#[test]
fn a_repair_names_the_event_that_has_ended_the_fault() {
    for (incident, lines, reason) in [
        (
            "tikv-18872",
            "stop store 2",
            "writes paused for a while, so nothing canceled the snapshot for TiKV 3",
        ),
        ("tikv-18458", "add store 504 tiflash zone dc2", "PD added a new learner on TiFlash 504"),
        ("pd-10350", "add store 6 tikv", "PD moved all replicas off TiKV 4"),
        ("cache-masks-the-change", "start store 4", "TiKV 4 has registered, so PD knows"),
        ("tikv-19980", "restart store 1,2,3,4,5,6", "a restart clears a store's blacklist"),
    ] {
        let sentence = after(incident, lines, 180).narrate_with_symptom().sentence;
        assert!(sentence.contains(&format!("The problem is gone, because {reason}")), "{sentence}");
    }
}

#[test]
fn the_repair_of_one_region_counts_the_others_of_the_shown_tables() {
    let mut play = Play::at_end_of("tikv-18440", 0);
    play.enter("pd-ctl operator add remove-peer 52973 503", 90);

    assert_eq!(
        play.narrate_with_symptom().headline,
        "Region 52973 is repaired; 8 are still broken."
    );
}

#[test]
fn a_store_that_stops_during_a_move_is_not_told_as_a_spare_voter() {
    let mut play = Play::at_end_of("cache-masks-the-change", 0);
    play.enter("start store 4", 0);
    while play.view().matrix.rows.iter().all(|row| row.replica_on(sim::StoreId(4)).is_none()) {
        play.wait(100);
    }

    play.enter("stop store 4", 0);

    let headline = play.narrate(None).headline;
    assert!(headline.starts_with("TiKV 4 stopped while PD was copying Region"), "{headline}");
}

#[test]
fn a_stopped_pd_neither_answers_nor_speaks() {
    let panels = picture(&after("tikv-9590", "stop pd", 7)).panels;
    let answers = panels.iter().map(|panel| Some(panel.lookup.clone()?.answer));
    let no_answer = Err(sim::message::GetStoreError::Unreachable);
    assert_eq!(answers.collect::<Vec<_>>(), [Some(no_answer), None]);

    let panels = picture(&after("pd-10350", "stop pd", 1)).panels;
    assert!(panels.iter().all(|panel| panel.decisions.is_empty()));
}

#[test]
fn a_mistaken_decision_does_not_turn_green_with_the_repair() {
    let picture = picture(&after("pd-10350", "add store 6 tikv", 180));
    let drawing = Drawing::from_picture(&picture, Lang::En);

    let colors = [0, 1].map(|panel| {
        let mut items = drawing.items.iter();
        let line = items.find(|item| item.panel_index() == panel && item.part() == "decision")?;
        let figure::drawing::Shape::Text(text) = &line.shape else { return None };
        text.emphasis.first().map(|(_, color)| *color)
    });

    assert_eq!(colors, [Some(Color::Ink), Some(Color::Whole)]);
}

#[test]
fn a_recreated_region_stays_listed_when_its_voter_stops() {
    let pair = after("pd-5044", "stop store 5", 10);

    for view in pair.views() {
        let regions: Vec<_> = view.matrix.rows.iter().map(|row| row.region.0).collect();
        assert_eq!(regions, [1006, 1004, 1002]);
    }
}

#[test]
fn a_stop_gets_no_credit_for_lookups_that_had_ended_before() {
    for repair in ["start store 4", "restart store 1"] {
        let mut pair = after("tikv-17875", repair, 30);
        pair.enter("stop store 1", 30);

        let sentence = pair.narrate_with_symptom().sentence;
        assert!(!sentence.contains("only because"), "{repair}: {sentence}");
    }
}

#[test]
fn a_repair_by_fewer_replicas_names_its_price() {
    let pair = after("pd-10350", "pd-ctl config set max-replicas 2", 120);

    let sentence = pair.narrate_with_symptom().sentence;
    assert!(sentence.contains("But PD wants only 2 replicas"), "{sentence}");
}

#[test]
fn a_dropped_table_needs_no_new_replica() {
    let sentence = after("pd-9624", "DROP TABLE test.orders", 15).narrate_with_symptom().sentence;

    assert!(sentence.starts_with("Bug: Writes go on"), "{sentence}");
}

#[test]
fn the_decision_passes_from_a_restarted_store_to_one_that_still_has_its_blacklist() {
    let line = picture(&after("tikv-19980", "restart store 4", 40)).panels[0].decisions[0];

    assert_eq!(line.actor(), sim::fault::Node::Store(sim::StoreId(5)));
}

#[test]
fn a_refused_start_ends_with_the_record_of_its_tombstone() {
    let mut play = Play::at_end_of("live-store-tombstone", 0);
    play.enter("refused: start store 6", 5);
    assert_eq!(play.view().refused_starts.len(), 1);

    play.enter("pd-ctl store remove-tombstone", 5);

    assert_eq!(play.view().refused_starts.len(), 0);
}

#[test]
fn regions_that_elect_leaders_after_the_whole_repair_are_not_called_broken() {
    let mut play = after("tikv-19980", "tiup cluster restart prod -R tikv", 0);

    let mut told = String::new();
    for _ in 0..60 {
        play.wait(500);
        told += &play.narrate_with_symptom().sentence;
    }

    assert!(
        told.contains("because a restart clears a store's blacklist. The remaining "),
        "{told}"
    );
    assert!(!told.contains("still broken"), "{told}");
}

#[test]
fn a_region_with_a_voter_out_of_reach_is_available_but_not_repaired() {
    let sentence = after("tikv-19980", "restart store 4", 40).narrate_with_symptom().sentence;

    assert!(sentence.contains("This Region is available again, because a restart"), "{sentence}");
}

#[test]
fn a_move_off_a_store_that_has_only_just_stopped_is_no_repair() {
    let mut mechanisms = Vec::new();
    // PD fills the new store one replica at a time, so some of these stops meet a move off TiKV 1.
    for seconds in [0, 5, 10, 15] {
        let mut play = Play::at_end_of("pd-10350", 1);
        play.enter("add store 9 tikv", seconds);
        play.enter("stop store 1", 40);
        let narrations = play.view().matrix.rows.iter().map(|row| play.narrate(Some(row.region)));
        let moves = narrations.filter(|told| told.headline.starts_with("PD replaced TiKV 1's"));
        mechanisms.extend(moves.map(|told| told.mechanism));
    }

    mechanisms.dedup();
    assert_eq!(mechanisms, [None], "PD has not given TiKV 1 up");
}

#[test]
fn taking_back_ones_own_outage_is_not_told_as_the_repair_of_the_incident() {
    let mut pair = after("tikv-19980", "restart store 1,2,3,4,5,6", 90);
    pair.enter("stop store 1,2,3,4,5,6", 60);

    pair.enter("start store 1,2,3,4,5,6", 90);

    let sentence = pair.narrate_with_symptom().sentence;
    assert!(sentence.starts_with("Bug: Every Region takes writes."), "{sentence}");
}

#[test]
fn a_tombstone_that_pd_keeps_is_not_said_to_be_erased() {
    let [bug, fix] = [0, 1].map(|release| {
        let mut play = Play::at_end_of("tikv-18458", release);
        play.enter("pd-ctl store remove-tombstone", 2);
        play.narrate(None)
    });

    // With the bug, a stuck replica has the headline.
    assert!(bug.sentence.starts_with("PD kept its record of TiFlash 502. "), "{}", bug.sentence);
    assert_eq!(fix.headline, "PD erased its records of the Tombstone stores.");
}

#[test]
fn of_two_started_stores_only_the_one_that_reaches_pd_is_back() {
    let mut play = Play::at_end_of(library::PLAYGROUND, 0);
    play.enter("stop store 1,2,5; cut 2 pd", 40);

    play.enter("start store 1,2", 40);

    assert_eq!(play.narrate(STOCK).headline, "TiKV 1 is back. Writes still fail.");
}

#[test]
fn only_the_started_stores_with_a_member_are_said_to_catch_up() {
    let mut play = Play::at_end_of("tikv-19980", 1);
    play.enter("stop store 1,4", 40);

    play.enter("start store 1,4", 15);

    let headline = play.narrate(Some(RegionId(130))).headline;
    assert!(headline.starts_with("TiKV 4 "), "{headline}");
}

mod slow {
    use super::*;

    #[test]
    fn removing_the_learner_in_both_releases_tells_the_harm_to_the_fixed_one() {
        let mut pair = after("tikv-18440", "pd-ctl operator add remove-peer 52973 503", 0);

        let mut headlines = String::new();
        for _ in 0..20 {
            pair.wait(500);
            headlines += &pair.narrate_with_symptom().headline;
        }

        assert!(headlines.contains("and analytics fail in Fix too."), "{headlines}");
    }
}
