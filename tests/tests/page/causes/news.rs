//! Good news has a reason and a scope, harm comes first, and history looks like history.

use figure::drawing::{Color, Drawing};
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
    assert!(narration.sentence.contains("TiFlash 4 has to ask the leader"), "{narration:?}");
}

#[test]
fn a_repair_names_the_event_that_has_ended_the_fault() {
    for (incident, lines, reason) in [
        (
            "tikv-18872",
            "stop store 2",
            "writes paused, so nothing canceled the snapshot for TiKV 3",
        ),
        (
            "tikv-18458",
            "add store 504 tiflash zone dc2",
            "PD replaced the learner of the lost TiFlash 502 with one on TiFlash 504",
        ),
        ("pd-10350", "add store 6 tikv", "PD moved all replicas off TiKV 4"),
        ("cache-masks-the-change", "start store 4", "TiKV 4 has registered with PD"),
        ("tikv-19980", "restart store 1,2,3,4,5,6", "a restart cleared the blacklist"),
    ] {
        let sentence = after(incident, lines, 180).narrate_with_symptom().sentence;
        assert!(sentence.contains(&format!("The problem is gone, because {reason}")), "{sentence}");
    }
}

#[test]
fn the_repair_of_one_region_counts_the_others_of_the_shown_table() {
    let mut play = Play::at_end_of("tikv-18440", 0);
    play.enter("pd-ctl operator add remove-peer 52973 503", 90);

    let verdict = Verdict::from_view(&play.view);
    let cluster = NarratedCluster {
        shown_tables: &["tpcc.stock".to_owned()],
        ..play.narrated("it", &verdict, Some(RegionId(52973)))
    };

    assert_eq!(
        Narration::new(&[cluster], Lang::En).headline,
        "Region 52973 is repaired; 4 remain."
    );
}

#[test]
fn a_store_that_stops_during_a_move_is_not_told_as_a_spare_voter() {
    let mut play = Play::at_end_of("cache-masks-the-change", 0);
    play.enter("start store 4", 0);
    while play.view.matrix.rows.iter().all(|row| row.replica_on(sim::StoreId(4)).is_none()) {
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
    assert!(panels.iter().all(|panel| panel.bubble.is_none()));
}

#[test]
fn a_mistaken_decision_does_not_turn_green_with_the_repair() {
    let picture = picture(&after("pd-10350", "add store 6 tikv", 180));
    let drawing = Drawing::from_picture(&picture, Lang::En);

    let colors = [0, 1].map(|panel| {
        let mut items = drawing.items.iter();
        items.rfind(|item| item.panel_index() == panel && item.part() == "bubble")?.colors().next()
    });

    assert_eq!(colors, [Some(Color::Ink), Some(Color::Whole)]);
}
