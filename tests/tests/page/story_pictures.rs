//! The stories keep their drawing, and it shows what their texts name.

use figure::moment::SceneFormat;
use figure::{Moment, Story};
use scenario::{Scenario, Step, library};
use view::Lang;
use view::scene::{Grade, SceneSubject};

fn play_story(id: &str) -> Story {
    Story::from_scenario(&library::load(id).expect(id))
}

/// All texts of a moment's drawing, with a space between two.
fn words(moment: &Moment, format: SceneFormat) -> String {
    moment.drawing(format.size(), Lang::En).texts().collect::<Vec<_>>().join(" ")
}

fn assert_drawn(moment: &Moment, format: SceneFormat, expected: &[&str]) {
    let words = words(moment, format);
    for part in expected {
        assert!(words.contains(part), "{format:?} has no “{part}”: {words}");
    }
}

#[derive(Debug, PartialEq)]
enum DrawingKind {
    OneRegion,
    Lookup,
    WholeCluster,
}

fn drawing_kind(step: &Step) -> DrawingKind {
    let scene = figure::staging::scene_from_looks(&step.scenes).expect("each step has a look");
    if scene.subject == SceneSubject::Lookups {
        DrawingKind::Lookup
    } else if scene.region().is_some() {
        DrawingKind::OneRegion
    } else {
        DrawingKind::WholeCluster
    }
}

#[test]
fn the_stories_rarely_change_their_kind_of_drawing() {
    let mut transitions = 0;
    let mut all_changes = 0;
    for scenario in library::incident_ids().filter_map(library::load) {
        let steps = scenario.steps.iter().filter(|step| !step.optional);
        let kinds: Vec<DrawingKind> = steps.map(drawing_kind).collect();
        let changes = kinds.windows(2).filter(|pair| pair[0] != pair[1]).count();
        assert!(kinds.len() > 1, "{} has a single step", scenario.id);
        assert!(changes <= 1 || scenario.id == "tikv-18440", "{}: {kinds:?}", scenario.id);
        transitions += kinds.len() - 1;
        all_changes += changes;
    }
    assert!(transitions > 40 && 4 * all_changes <= transitions, "{all_changes} of {transitions}");
}

#[test]
fn a_card_with_a_host_says_its_engine() {
    let file = "scenario hosts
store 1 tikv address 10.0.1.11:20160
store 2 tikv address 10.0.1.12:20160
store 3 tikv address 10.0.1.13:20160
store 4 tikv address 10.0.1.14:20160
store 5 tikv address 10.0.1.15:20160
store 6 tiflash address 10.0.1.21:3930
table shop.orders tiflash 1

step
title en Stop a node
    tiup cluster stop prod -N 10.0.1.13:20160
";
    let story = Story::from_scenario(&Scenario::parse("hosts.scn", file).expect("it is sound"));
    for format in [SceneFormat::Wide, SceneFormat::Medium, SceneFormat::Low] {
        assert_drawn(&story.moments[0], format, &["TiKV 3", "10.0.1.13", "TiFlash 6", "10.0.1.21"]);
    }
}

#[test]
fn a_verdict_says_when_a_scale_in_is_stuck_and_counts_regions_once() {
    let scale_in = play_story("pd-10350");
    let verdict = scale_in.moments[2].panels[0].verdict.text(Lang::En);
    assert!(verdict.contains("store 4 stays Offline"), "{verdict}");

    let file = "scenario outage\nstore 1,2,3 tikv\ntable shop.orders regions 4\n\n\
        step\n    stop store 1,2\n    wait 30s\n";
    let outage = Story::from_scenario(&Scenario::parse("outage.scn", file).expect("it is sound"));
    let words = words(&outage.moments[0], SceneFormat::Wide);
    assert!(words.contains("no majority") && !words.contains("Regions have"), "{words}");
}

#[test]
fn the_loss_of_all_rows_is_drawn_and_is_not_green() {
    let story = play_story("pd-5044");
    let [.., recovered, emptied] = &story.moments[..] else { panic!("it has four steps") };
    for format in SceneFormat::ALL {
        assert_drawn(recovered, format, &["rows"]);
        assert_drawn(emptied, format, &["rows"]);
        let picture = emptied.picture(format.size(), Lang::En);
        let details = picture.panels.iter().filter_map(|panel| panel.region_detail.as_ref());
        assert_eq!(details.map(|detail| detail.has_lost_rows).collect::<Vec<_>>(), [true, true]);
        let tints: Vec<_> = picture.panels.iter().map(|panel| panel.tint).collect();
        assert_eq!(tints, [Some(Grade::Broken), Some(Grade::AtRisk)]);
    }
    assert_drawn(emptied, SceneFormat::Wide, &["all old rows lost"]);
}

#[test]
fn learners_that_are_left_over_from_lost_regions_are_no_outage() {
    let story = play_story("pd-5044");
    let view = &story.moments[3].panels[0].view;

    assert!(view.can_write_everywhere());
    assert_eq!(view.totals.leaderless_regions, 0);
    assert!(!words(&story.moments[3], SceneFormat::Wide).contains("Writes fail"));
}

mod slow {
    use super::*;

    #[test]
    fn pds_bar_says_what_it_lists_in_every_format() {
        for id in library::incident_ids() {
            let story = play_story(id);
            for (moment, step) in story.moments.iter().zip(&story.scenario.steps) {
                let expected: &[&str] = match drawing_kind(step) {
                    _ if moment.scene.shows_both_pd_lists() => &["Members", "Stores"],
                    DrawingKind::OneRegion => &["lists the members"],
                    DrawingKind::Lookup => &["address"],
                    DrawingKind::WholeCluster => &["lists the stores"],
                };
                for format in SceneFormat::ALL {
                    assert_drawn(moment, format, expected);
                }
            }
        }
    }

    #[test]
    fn a_canceled_snapshot_is_drawn_only_in_the_release_that_cancels_it() {
        let moment = &play_story("tikv-18872").moments[1];
        for format in SceneFormat::ALL {
            assert_eq!(words(moment, format).matches("I canceled the snapshot").count(), 1);
            let mut alone = moment.clone();
            alone.panels.truncate(1);
            assert_drawn(&alone, format, &["Snapshot canceled"]);
        }
    }

    #[test]
    fn a_blacklist_between_running_members_is_drawn_in_their_region() {
        let story = play_story("tikv-19980");
        assert_drawn(&story.moments[2], SceneFormat::Wide, &["5, 6", "is blacklisted"]);
        assert_drawn(&story.moments[2], SceneFormat::Wide, &["✕ blacklisted"]);
        for format in SceneFormat::ALL {
            assert_drawn(&story.moments[3], format, &["I blacklisted it"]);
        }
        let picture = story.moments[3].picture(SceneFormat::Wide.size(), Lang::En);
        assert_eq!(picture.panels[1].region_detail.as_ref().expect("a close-up").blacklists, []);
    }

    #[test]
    fn a_shared_card_on_a_phone_counts_its_replicas() {
        let picture = words(&play_story("tikv-18440").moments[1], SceneFormat::Narrow);
        // The three followers in dc2: once in PD's bar, and once in their symbol.
        assert!(picture.matches("×3").count() >= 2, "{picture}");
    }

    #[test]
    fn two_lists_show_a_member_that_pd_has_forgotten_above_its_tombstone() {
        let moment = &play_story("live-store-tombstone").moments[2];
        for format in SceneFormat::ALL {
            assert_drawn(moment, format, &["not listed Tombstone"]);
        }
    }

    #[test]
    fn pds_addresses_tell_a_tombstone_from_a_missing_record() {
        // The story shows PD's addresses only from step 2, when the Tombstone's record is gone.
        let mut scenario = library::load("tikv-17875").expect("it is in the library");
        scenario.steps[0].scenes = scenario.steps[1].scenes.clone();
        let story = Story::from_scenario(&scenario);
        assert_drawn(&story.moments[0], SceneFormat::Wide, &["4: Tombstone"]);
        assert_drawn(&story.moments[1], SceneFormat::Wide, &["4: No record"]);
        assert!(!words(&story.moments[1], SceneFormat::Wide).contains("more Regions"));
    }
}
