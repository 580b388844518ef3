//! PD's bar tells a member that its list lacks from a Region of which it has no list at all.

use figure::drawing::{Drawing, Shape};
use figure::story::step_view::SceneFormat;
use sim::RegionId;
use sim::ids::SECOND;
use view::Lang;
use view::picture::Size;
use view::scene::{Scene, SceneSubject};
use view::state::missing_record::MissingRecord;

use super::labels::{CLOSE, DESKTOP, Play, STOCK};
use super::play_from_close_by;

fn words(drawing: &Drawing) -> String {
    drawing.texts().collect::<Vec<_>>().join(" | ")
}

#[test]
fn after_a_recovery_pd_says_once_that_it_waits_for_the_leaders_report() {
    let mut play = Play::after("stop store 1,2; wait 30s; pd-ctl unsafe remove-failed-stores 1,2");
    let one_list = Scene::with_zoom(CLOSE);
    let two_lists = Scene { subject: SceneSubject::States, ..one_list.clone() };

    let mut frames_without_record = 0;
    for _ in 0..120 {
        play.wait(SECOND);
        let has_record = play.cluster().pd().region(STOCK).is_some();
        frames_without_record += usize::from(!has_record);
        for scene in [&one_list, &two_lists] {
            for size in [DESKTOP, Size::new(364, 474)] {
                let drawing = Drawing::from_picture(&play.picture(scene, size), Lang::En);
                let words = words(&drawing);
                let reasons = words.matches("a leader's report").count();
                assert_eq!(reasons, usize::from(!has_record), "{words}");
                assert!(has_record || !words.contains("not listed"), "{words}");
                assert_eq!(tests::drawing::faults(&drawing, size), [""; 0]);
            }
        }
    }
    assert!((1..120).contains(&frames_without_record));
}

#[test]
fn a_member_that_pds_list_lacks_is_not_listed() {
    // PD learns of a new member a moment after the leader has added it.
    let mut play = Play::after(
        "pd-ctl config set region-schedule-limit 0; add store 6 tikv; wait 15s; \
         pd-ctl operator add add-learner 60 6",
    );
    let is_unlisted = (0..5_000).any(|_| {
        play.wait(1);
        let row = play.view.matrix.row(STOCK).expect("the Region exists");
        row.cells.iter().any(|cell| cell.member.is_some() && cell.in_pd.is_none())
    });

    assert!(is_unlisted);
    assert_eq!(play.texts(CLOSE).matches("not listed").count(), 1, "{}", play.texts(CLOSE));
}

#[test]
fn pds_bar_has_the_stored_region_for_which_it_rejects_a_report() {
    let story = play_from_close_by("recovered-region-refused", 20);
    let last = story.steps.last().expect("the story has steps");

    let picture = last.picture(SceneFormat::Wide.size(), Lang::En);
    let details = picture.panels.iter().filter_map(|panel| panel.region_detail.as_ref());
    let reasons: Vec<_> = details.map(|detail| detail.missing_record).collect();
    assert_eq!(reasons, [Some(MissingRecord::RejectedFor(RegionId(1001))), None]);

    for format in SceneFormat::ALL {
        let words = words(&last.drawing(format.size(), Lang::En)).to_lowercase();
        for part in ["has no record", "newer region 1001", "✕ re"] {
            assert_eq!(words.matches(part).count(), 1, "{format:?}, {part}: {words}");
        }
        assert!(!words.contains("not listed"), "{format:?}: {words}");
    }
    let cause = last.panels[0].cause_chain.last().expect("Why? has a chain of causes");
    assert!(cause.en.contains("1001"), "{}", cause.en);
}

mod slow {
    use super::*;

    #[test]
    fn each_store_has_its_record_above_its_card_and_tombstones_look_alike() {
        let story = play_from_close_by("live-store-tombstone", 130);
        for step in &story.steps {
            for format in SceneFormat::ALL {
                let drawing = step.drawing(format.size(), Lang::En);
                let items = || drawing.items.iter().filter(|item| item.panel_index() == 0);
                let mut middles = Vec::new();
                for item in items().filter(|item| item.part() == "record") {
                    if let Shape::Box(area, _) = item.shape {
                        middles.push(area.span.middle());
                    }
                }

                let cards = &step.picture(format.size(), Lang::En).panels[0].layout.cards;
                assert_eq!(middles.len(), cards.len(), "{format:?}");
                for (x, card) in middles.iter().zip(cards) {
                    assert!((card.left..card.right()).contains(x), "{format:?}: {x}, {card:?}");
                }
                let struck_out = items().filter(|item| item.part() == "struck").count();
                assert!([0, 3].contains(&struck_out), "{format:?}: {struck_out}");
            }
        }
    }

    #[test]
    fn each_record_in_two_lists_names_its_store() {
        let story = play_from_close_by("live-store-tombstone", 130);
        for step in &story.steps[2..] {
            for format in SceneFormat::ALL {
                let drawing = step.drawing(format.size(), Lang::En);
                let is_cryptic = |text: &str| {
                    ["!", "Tombstone", "not listed"].contains(&text) || text.ends_with('?')
                };
                let words = words(&drawing);
                assert!(!drawing.texts().any(is_cryptic), "{format:?}: {words}");
                assert!(words.contains("6: Tombstone"), "{format:?}: {words}");
            }
        }
    }
}
