//! The stories keep their drawing, and it shows what their texts name.

use figure::drawing::{Color, Shape};
use figure::story::step_view::SceneFormat;
use figure::{PlayedStep, Story};
use scenario::{Scenario, Step, library};
use view::Lang;
use view::judgement::Health;
use view::picture::Panel;
use view::scene::{Grade, SceneSubject};

use super::{play_from_close_by, play_story};

/// All texts of a step's drawing, with a space between two.
fn words(step: &PlayedStep, format: SceneFormat) -> String {
    step.drawing(format.size(), Lang::En).texts().collect::<Vec<_>>().join(" ")
}

fn assert_drawn(step: &PlayedStep, format: SceneFormat, expected: &[&str]) {
    let words = words(step, format);
    for part in expected {
        assert!(words.contains(part), "{format:?} has no “{part}”: {words}");
    }
}

/// The number of shapes of one kind in each of two panels.
fn count_parts(step: &PlayedStep, part: &str) -> [usize; 2] {
    let drawing = step.drawing(SceneFormat::Wide.size(), Lang::En);
    let items = || drawing.items.iter().filter(|item| item.part() == part);
    [0, 1].map(|panel| items().filter(|item| item.panel_index() == panel).count())
}

#[derive(Debug, PartialEq)]
enum DrawingKind {
    OneRegion,
    KeyRanges,
    Lookup,
    WholeCluster,
}

fn drawing_kind(step: &Step) -> DrawingKind {
    let scene =
        figure::story::staging::scene_from_looks(&step.scenes).expect("each step has a look");
    if scene.subject == SceneSubject::Lookups {
        DrawingKind::Lookup
    } else if scene.region().is_some() {
        DrawingKind::OneRegion
    } else if scene.zoom.is_key_ranges() {
        DrawingKind::KeyRanges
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
        assert!(kinds.len() > 1, "{} needs a second step that is not optional", scenario.id);
        assert!(
            changes <= 1 || scenario.id == "tikv-18440",
            "{}: choose `look` lines that change the kind of drawing at most once: {kinds:?}",
            scenario.id
        );
        transitions += kinds.len() - 1;
        all_changes += changes;
    }
    assert!(
        transitions > 40 && 4 * all_changes <= transitions,
        "{all_changes} of {transitions} steps change the kind of drawing, and a quarter may. \
         Give a new story one kind throughout"
    );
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
        assert_drawn(&story.steps[0], format, &["TiKV 3", "10.0.1.13", "TiFlash 6", "10.0.1.21"]);
    }
}

#[test]
fn a_verdict_says_when_a_scale_in_is_stuck_and_counts_regions_once() {
    let scale_in = play_story("pd-10350");
    let verdict = scale_in.steps[2].panels[0].verdict.text(Lang::En);
    assert!(verdict.contains("TiKV 4 stays Offline"), "{verdict}");

    let file = "scenario outage\nstore 1,2,3 tikv\ntable shop.orders regions 4\n\n\
        step\n    stop store 1,2\n    wait 30s\n";
    let outage = Story::from_scenario(&Scenario::parse("outage.scn", file).expect("it is sound"));
    let words = words(&outage.steps[0], SceneFormat::Wide);
    assert!(words.contains("no majority") && !words.contains("Regions have"), "{words}");
}

#[test]
fn the_loss_of_all_rows_is_drawn_and_is_not_green() {
    let story = play_from_close_by("pd-5044", 1006);
    let [.., recovered, emptied] = &story.steps[..] else { panic!("it has four steps") };
    for format in SceneFormat::ALL {
        assert_drawn(recovered, format, &["rows lost"]);
        // Two small panels have no room for the label, so their caption has to say it.
        let is_small = matches!(format, SceneFormat::Low | SceneFormat::Narrow);
        let phrase = if is_small { "New replica, but the rows are lost" } else { "rows lost" };
        assert_drawn(emptied, format, &[phrase]);
        let picture = emptied.picture(format.size(), Lang::En);
        let details = picture.panels.iter().filter_map(|panel| panel.region_detail.as_ref());
        assert_eq!(details.map(|detail| detail.has_lost_rows).collect::<Vec<_>>(), [true, true]);
        let tints: Vec<_> = picture.panels.iter().map(|panel| panel.tint).collect();
        assert_eq!(tints, [Some(Grade::Broken), Some(Grade::AtRisk)]);
    }
    assert_drawn(emptied, SceneFormat::Wide, &["all old rows lost"]);
}

#[test]
fn old_learners_are_drawn_with_the_new_one_that_they_keep_out() {
    let story = play_from_close_by("pd-5044", 1006);
    for step in &story.steps[2..] {
        assert_drawn(step, SceneFormat::Wide, &["Old learners", "30, 40", "refused"]);
        assert_eq!(count_parts(step, "delivery"), [2, 0]);
        for format in SceneFormat::ALL {
            assert_drawn(step, format, &["Old", "New"]);
        }
    }
}

#[test]
fn learners_that_are_left_over_from_lost_regions_are_no_outage() {
    let story = play_story("pd-5044");
    let view = &story.steps[3].panels[0].view;

    assert!(view.can_write_everywhere());
    assert_eq!(view.totals.leaderless_regions, 0);
    assert!(!words(&story.steps[3], SceneFormat::Wide).contains("Writes fail"));
}

#[test]
fn an_outcome_that_is_marked_broken_is_never_green() {
    let file = "scenario vanishing\nreleases 5.4.3 8.5.8\nstore 1,2,3 tikv\n\
        table shop.orders regions 3\n\nstep\ntitle en A store is added\n\
        look 5.4.3 all on 3 by state\nbroken en Store 3 vanishes\n\
        look 8.5.8 all on 3\nwhole en Four stores\n\
        wait 20s\npd-ctl store delete 3\nadd store 4 tikv\nwait 5m\n";
    let story = Story::from_scenario(&Scenario::parse("talk.scn", file).expect("it is sound"));
    let step = &story.steps[0];
    assert!(step.panels.iter().all(|panel| panel.verdict.health == Health::Healthy));

    let picture = step.picture(SceneFormat::Wide.size(), Lang::En);

    let grades = |panel: &Panel| (panel.measurement.map(|value| value.grade), panel.tint);
    assert_eq!(grades(&picture.panels[0]), (Some(Grade::Neutral), Some(Grade::Broken)));
    assert_eq!(grades(&picture.panels[1]), (Some(Grade::Good), Some(Grade::Good)));
}

#[test]
fn a_halt_that_both_releases_share_is_not_told_of_one_alone() {
    let file = |last_lines: &str| {
        format!(
            "scenario halted\nreleases 8.5.2 8.5.8\nstore 1,2,3 tikv\ntable shop.orders\n\n\
             step\ntitle en A halt\nlook 8.5.2 all on 1\nlook 8.5.8 all on 2\n\
             wait 20s\npd-ctl config set halt-scheduling true\n{last_lines}"
        )
    };
    let play = |last_lines| {
        Story::from_scenario(&Scenario::parse("halt.scn", &file(last_lines)).expect("it is sound"))
    };
    let halts =
        |step: &PlayedStep| words(step, SceneFormat::Wide).matches("Scheduling is halted").count();
    let mut step = play("").steps.remove(0);
    assert_eq!(halts(&step), 2);

    // The first release now has a more important remark.
    let recovering = play("stop store 3\nwait 30s\npd-ctl unsafe remove-failed-stores 3\n");
    step.panels[0] = recovering.steps[0].panels[0].clone();

    assert!(step.panels[0].view.is_recovering());
    assert_eq!(halts(&step), 0);
}

mod slow {
    use super::*;

    #[test]
    fn pds_bar_says_what_it_lists_in_every_format() {
        for id in library::incident_ids() {
            let story = play_story(id);
            for (played, step) in story.steps.iter().zip(&story.scenario.steps) {
                let expected: &[&str] = match drawing_kind(step) {
                    _ if played.scene.shows_both_pd_lists() => &["Members", "Stores"],
                    DrawingKind::OneRegion => &["lists the replicas"],
                    DrawingKind::KeyRanges => &["PD lists"],
                    DrawingKind::Lookup => &["address"],
                    DrawingKind::WholeCluster => &["lists the stores"],
                };
                for format in SceneFormat::ALL {
                    assert_drawn(played, format, expected);
                }
            }
        }
    }

    #[test]
    fn a_canceled_snapshot_is_drawn_only_in_the_release_that_cancels_it() {
        let story = play_story("tikv-18872");
        assert_drawn(&story.steps[0], SceneFormat::Wide, &["the leader has deleted the entries"]);
        let step = &story.steps[1];
        assert_eq!(count_parts(step, "delivery"), [2, 0]);
        assert_drawn(step, SceneFormat::Wide, &["100 snapshots canceled"]);
        for format in SceneFormat::ALL {
            assert_eq!(words(step, format).matches("I canceled the snapshot").count(), 1);
            let mut alone = step.clone();
            alone.panels.truncate(1);
            assert_drawn(&alone, format, &["100 snapshots canceled"]);
        }
    }

    #[test]
    fn a_blacklist_between_running_members_is_drawn_in_their_region() {
        let story = play_story("tikv-19980");
        assert_drawn(&story.steps[2], SceneFormat::Wide, &["5, 6", "is blacklisted"]);
        for format in SceneFormat::ALL {
            assert_drawn(&story.steps[2], format, &["Where is", "Was not found"]);
            assert_drawn(&story.steps[3], format, &["I blacklisted"]);
            for lang in Lang::ALL {
                let drawing = story.steps[2].drawing(format.size(), lang);
                let names_both =
                    |text: &str| ["5, 6", "5,6", "5、6"].iter().any(|ids| text.contains(ids));
                let mut notes = drawing.items.iter().filter(|item| item.part() == "note");
                let is_drawn = notes.any(
                    |note| matches!(&note.shape, Shape::Text(text) if names_both(&text.content)),
                );
                assert!(is_drawn, "{format:?} {lang:?} lacks the blacklist");
            }
        }
        let picture = story.steps[3].picture(SceneFormat::Wide.size(), Lang::En);
        assert_eq!(picture.panels[1].region_detail.as_ref().expect("a close-up").blacklists, []);
    }

    #[test]
    fn every_story_opens_on_a_working_cluster() {
        for id in library::incident_ids() {
            let mut scenario = super::super::without_cures(id);
            scenario.steps.truncate(1);
            let opening = Story::from_scenario(&scenario).start.expect("the story has a step");

            let drawing = opening.drawing(SceneFormat::Wide.size(), Lang::En);
            let mut colors = drawing.items.iter().flat_map(|item| item.colors());
            assert!(colors.all(|color| color != Color::Broken), "{id} opens on something red");
            assert_eq!(opening.panels[0].verdict.health, Health::Healthy, "{id}");
        }
    }

    #[test]
    fn a_refused_start_is_drawn_and_the_stores_regions_stay_counted() {
        let story = play_from_close_by("live-store-tombstone", 130);
        for format in SceneFormat::ALL {
            let refusals =
                |step: usize| words(&story.steps[step], format).matches("Start refused").count();
            assert_eq!([refusals(2), refusals(3)], [0, 1], "{format:?}");
        }
        assert_eq!(words(&story.steps[3], SceneFormat::Wide).matches("14 more Regions").count(), 2);
    }

    #[test]
    fn a_scene_about_states_also_lists_the_stores_that_are_up() {
        let story = play_story("tikv-17875");
        for format in SceneFormat::ALL {
            assert_drawn(&story.steps[0], format, &[": Up", "Tombstone"]);
        }
    }

    #[test]
    fn a_phone_explains_its_shared_cards_and_names_the_region() {
        let story = play_story("tikv-18440");
        let phone = SceneFormat::Narrow;
        // The three followers in dc2 are counted in their symbol, and named in PD's bar.
        assert_drawn(&story.steps[1], phone, &["×3 ", "and 2 followers"]);
        assert_drawn(&story.steps[3], phone, &["on 3 stores", "No record"]);
        assert_eq!(words(&story.steps[1], phone).matches("5,6,8").count(), 2);
        assert!(!words(&story.steps[3], phone).contains('?'));
        assert_drawn(&story.steps[4], phone, &["Region 52973"]);
        assert_drawn(&story.steps[5], phone, &["Region 52808"]);
    }

    #[test]
    fn the_main_story_marks_another_region_and_explains_its_counts() {
        let story = play_story("tikv-18440");
        let is_marked = story.steps.iter().map(|step| step.scene.is_other_region);
        let marked: Vec<usize> =
            (1..).zip(is_marked).filter(|(_, is)| *is).map(|(step, _)| step).collect();
        assert_eq!(marked, [6, 7]);
        assert_drawn(&story.steps[5], SceneFormat::Wide, &["Region 52808 of table “item”"]);
        assert_drawn(&story.steps[7], SceneFormat::Wide, &["log lines in all"]);
        for format in SceneFormat::ALL {
            assert_eq!(
                words(&story.steps[6], format).matches("2 → 0 → 1").count(),
                2,
                "{format:?}"
            );
            assert_drawn(&story.steps[6], format, &["listed", "so I added no"]);
        }
        assert_eq!(words(&story.steps[7], SceneFormat::Wide).matches("502: ").count(), 2);
        assert_eq!(count_parts(&story.steps[8], "leads"), [0, 0]);
    }

    #[test]
    fn the_followers_do_not_seem_to_get_the_write_of_a_destroyed_learner() {
        let story = play_story("tikv-18440");
        let blocks = |step: &PlayedStep| {
            let drawing = step.drawing(SceneFormat::Wide.size(), Lang::En);
            let blocks = drawing.items.iter().filter(|item| item.part() == "block");
            blocks.filter(|block| block.colors().any(|color| color == Color::KvTint)).count()
        };

        // Step 3 has the learner ahead, and in step 5 it is destroyed.
        assert!(blocks(&story.steps[2]) > 0);
        assert_eq!(blocks(&story.steps[4]), blocks(&story.steps[2]));
    }

    #[test]
    fn only_a_leader_that_waits_for_a_dead_learner_has_a_line_to_it() {
        let story = play_story("tikv-18197");
        let red_links = |step: &PlayedStep| {
            let drawing = step.drawing(SceneFormat::Wide.size(), Lang::En);
            let links = drawing.items.iter().filter(|item| item.part() == "link");
            links.filter(|link| link.colors().any(|color| color == Color::Broken)).count()
        };

        assert_eq!([red_links(&story.steps[2]), red_links(&story.steps[3])], [1, 0]);
    }

    #[test]
    fn why_names_no_other_region_than_the_one_that_is_drawn() {
        let story = play_story("tikv-18197");
        let panels = story.steps.iter().flat_map(|step| &step.panels);
        let causes: Vec<&str> =
            panels.flat_map(|panel| &panel.cause_chain).map(|cause| cause.en.as_str()).collect();

        assert!(causes.iter().any(|cause| cause.contains("Region 140")), "{causes:?}");
        assert!(!causes.iter().any(|cause| cause.contains("Region 150")), "{causes:?}");
    }

    #[test]
    fn pds_addresses_tell_a_tombstone_from_a_missing_record() {
        // The story shows PD's addresses only from step 2, when the Tombstone's record is gone.
        let mut scenario = library::load("tikv-17875").expect("it is in the library");
        scenario.steps[0].scenes = scenario.steps[1].scenes.clone();
        let story = Story::from_scenario(&scenario);
        assert_drawn(&story.steps[0], SceneFormat::Wide, &["4: Tombstone"]);
        assert_drawn(&story.steps[1], SceneFormat::Wide, &["4: No record"]);
        assert!(!words(&story.steps[1], SceneFormat::Wide).contains("more Regions"));
    }
}
