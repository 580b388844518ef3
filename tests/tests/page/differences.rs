//! In a comparison, what both releases have alike recedes, and a color means the same everywhere.

use figure::drawing::{Drawing, Shape, Weight, svg_file};
use figure::story::step_view::SceneFormat;
use figure::{PlayedStep, Story};
use scenario::{Scenario, library};
use sim::StoreId;
use view::Lang;
use view::picture::{Panel, Part, PdEntryStatus, Picture, Prominence};
use view::scene::Grade;

use super::play_story;

fn last_step(id: &str) -> PlayedStep {
    play_story(id).steps.last().expect("it has steps").clone()
}

fn wide(step: &PlayedStep) -> Picture {
    step.picture(SceneFormat::Wide.size(), Lang::En)
}

fn column_of(store: u64, panel: &Panel) -> usize {
    let position = panel.columns.iter().position(|column| column.stores.contains(&StoreId(store)));
    position.expect("it has a card")
}

/// The prominence of the replica that a close-up has on a store.
fn replica_on(store: u64, panel: &Panel) -> Prominence {
    panel.prominence(Part::Replica { row: 0, column: column_of(store, panel) })
}

/// The texts of this weight in the first panel.
fn texts(drawing: &Drawing, weight: Weight) -> Vec<&str> {
    let mut texts = Vec::new();
    for item in drawing.items.iter().filter(|item| item.panel_index() == 0) {
        if let Shape::Text(text) = &item.shape
            && item.weight == weight
        {
            texts.push(text.content.as_str());
        }
    }
    texts
}

#[test]
fn only_the_learner_and_its_entries_stand_out_in_18458() {
    let picture = wide(&last_step("tikv-18458"));

    for panel in &picture.panels {
        assert_eq!([5, 6, 8].map(|store| replica_on(store, panel)), [Prominence::Equal; 3]);
        assert_eq!(replica_on(503, panel), Prominence::Differs);
        assert_eq!(panel.prominence(Part::Card(column_of(502, panel))), Prominence::EqualFault);
    }
    let stale_entry = Part::Member(StoreId(502), PdEntryStatus::Stale);
    assert_eq!(picture.panels[0].prominence(stale_entry), Prominence::Differs);

    let drawing = Drawing::from_picture(&picture, Lang::En);
    for (weight, text) in [
        (Weight::Full, "Dead"),
        (Weight::Full, "TiFlash 503"),
        (Weight::Pale, "TiKV 5"),
        (Weight::Pale, "dc1"),
        (Weight::Hidden, "Follower"),
    ] {
        // "Dead replica" is shortened where it does not fit.
        let is_text = |drawn: &&str| drawn.trim_end_matches(" replica") == text;
        assert!(texts(&drawing, weight).iter().any(is_text), "{text} is not {weight:?}");
    }
}

#[test]
fn receding_moves_nothing_and_keeps_all_controls() {
    let mut picture = wide(&last_step("tikv-18458"));
    let receded = Drawing::from_picture(&picture, Lang::En);
    picture.panels.iter_mut().for_each(|panel| panel.parts.clear());
    let full = Drawing::from_picture(&picture, Lang::En);

    assert!(full.items.iter().all(|item| item.weight == Weight::Full));
    assert!(full.items.iter().map(|item| &item.shape).eq(receded.items.iter().map(|it| &it.shape)));
    assert_eq!(full.controls, receded.controls);
}

#[test]
fn a_fault_that_a_decision_is_about_does_not_recede() {
    let picture = wide(&last_step("tikv-18197"));

    for panel in &picture.panels {
        assert_eq!(replica_on(503, panel), Prominence::Context);
    }
}

#[test]
fn nothing_recedes_during_a_play_or_between_equal_sides() {
    let step = last_step("tikv-18458");
    let recedes = |step: &PlayedStep| wide(step).panels.iter().any(Panel::shows_differences);
    assert!(recedes(&step));

    let mut playing = step.clone();
    playing.scene.awaits_result = true;
    assert!(!recedes(&playing));
    let mut free_play = step.clone();
    free_play.scene.shows_decisions = false;
    free_play.scene.shows_replica_counts = false;
    assert!(!recedes(&free_play));
    let mut equal = step.clone();
    equal.panels[1] = equal.panels[0].clone();
    assert!(!recedes(&equal));
}

#[test]
fn an_own_story_needs_no_keyword() {
    let file = "scenario own\nreleases 8.5.8 master\nstore 1,2,3 tikv\nstore 7,8 tiflash\n\
                table shop.orders regions 1\nstep\nwait 20s\npd-ctl store delete 3\nwait 1m\n";
    let story = Story::from_scenario(&Scenario::parse("own.scn", file).expect("it is valid"));

    let picture = wide(&story.steps[0]);

    let panel = &picture.panels[0];
    assert_eq!(panel.prominence(Part::Record(column_of(3, panel))), Prominence::Differs);
    assert_eq!(panel.prominence(Part::Card(column_of(1, panel))), Prominence::Equal);
}

#[test]
fn a_screen_reader_hears_the_differences_of_both_sides_first() {
    let drawing = Drawing::from_picture(&wide(&last_step("tikv-18458")), Lang::En);

    let (first, whole) = drawing.summary.split_once("The whole picture").expect("it follows");
    assert!(first.starts_with("What differs. TiKV 8.5.2"), "{first}");
    for words in ["PD lists 502, whose replica is gone", "TiKV 8.5.5", "I removed the dead"] {
        assert!(first.contains(words), "no “{words}” in {first}");
    }
    assert!(!first.contains("Follower") && whole.contains("Follower"), "{}", drawing.summary);
}

#[test]
fn a_sentence_that_is_true_of_both_sides_is_not_told_as_a_difference() {
    let drawing = Drawing::from_picture(&wide(&last_step("pd-10350")), Lang::En);

    let (first, _) = drawing.summary.split_once("The whole picture").expect("it follows");
    assert!(first.contains("Offline in PD") && first.contains("Up in PD"), "{first}");
    assert!(!first.contains("PD lists 4"), "{first}");
}

#[test]
fn an_exported_picture_recedes_and_has_the_decisions() {
    let file = svg_file("", "", &Drawing::from_picture(&wide(&last_step("pd-10350")), Lang::En));

    assert!(file.contains("}.p-omitted { display: none; }") && file.contains(" p-omitted\""));
    assert!(file.contains(">TiFlash stores too</tspan> and <tspan"), "{file}");
}

mod slow {
    use super::*;

    #[test]
    fn each_story_ends_on_a_difference_and_in_the_colors_of_the_rule() {
        for id in library::incident_ids() {
            let picture = wide(&last_step(id));
            let [faulty, fixed] = &picture.panels[..] else { panic!("{id} has two sides") };

            let has = |prominence| faulty.parts.iter().any(|(_, own)| *own == prominence);
            // There, only the outcome of the recovery differs, and by chance the leader.
            let has_difference = id != "tikv-12644";
            assert_eq!(faulty.shows_differences(), has_difference, "{id}");
            assert_eq!(has(Prominence::Equal), has_difference, "{id}");
            assert!(faulty.tint >= Some(Grade::AtRisk), "{id}: {:?}", faulty.tint);
            let expected = match id {
                // A Region was created empty.
                "pd-5044" => Grade::AtRisk,
                // Queries on TiFlash still fail.
                "tikv-18197" => Grade::Neutral,
                _ => Grade::Good,
            };
            assert_eq!(fixed.tint, Some(expected), "{id}");
        }
    }
}
