//! The distance Key ranges draws what PD and each store believe, and counts what has no room.

use figure::Story;
use figure::drawing::Drawing;
use figure::story::step_view::SceneFormat;
use scenario::Scenario;
use sim::region::{Key, Region};
use sim::{RegionId, StoreId};
use view::Lang;
use view::picture::{
    BarNote, ClickTarget, CutLabel, KeyRanges, Panel, PanelInput, Picture, PictureFocus,
    RaftDetail, RangeBar, Size, recompose,
};
use view::scene::{Grade, Scene, ZoomLevel};

use super::labels::{DESKTOP, Play, STOCK};
use super::play_story;

const PHONE: Size = Size::new(364, 338);

fn ranges(panel: &Panel) -> &KeyRanges {
    panel.key_ranges.as_ref().expect("the panel shows key ranges")
}

/// The bars of a store's lane; none if it has no lane.
fn bars_on(panel: &Panel, store: u64) -> &[RangeBar] {
    let lane = panel.columns.iter().position(|column| column.stores.contains(&StoreId(store)));
    lane.map_or(&[], |lane| &ranges(panel).lanes[lane].bars)
}

/// Bars in short, such as `1001 0..1 v51 Broken FromStorage | none 1..2 Broken`.
fn summary(bars: &[RangeBar]) -> String {
    let summarize = |bar: &RangeBar| {
        let mut words = vec![bar.region.map_or("none".to_owned(), |region| region.to_string())];
        words.push(format!("{:?}", bar.parts));
        words.extend(bar.version.map(|version| format!("v{version}")));
        if bar.grade != Grade::Neutral {
            words.push(format!("{:?}", bar.grade));
        }
        words.extend(bar.note.map(|note| format!("{note:?}")));
        words.join(" ")
    };
    bars.iter().map(summarize).collect::<Vec<_>>().join(" | ")
}

fn words(picture: &Picture) -> String {
    Drawing::from_picture(picture, Lang::En).texts().collect::<Vec<_>>().join(" | ")
}

/// The key ranges of the table `shop.stock`, from its first row on.
fn stock(play: &Play) -> Scene {
    let table = play.view.matrix.row(STOCK).and_then(|row| row.table_id);
    Scene::with_zoom(ZoomLevel::KeyRanges { table, from_row: None })
}

/// The picture that follows `previous` on a live page.
fn continued(play: &Play, previous: &Picture, size: Size) -> Picture {
    let detail = RaftDetail::default();
    let input = PanelInput { cluster: 0, view: &play.view, detail: &detail, heading: None };
    let arrangement = previous.arrangement.as_deref();
    recompose(arrangement, &[input], &previous.scene, &PictureFocus::default(), size)
}

#[test]
fn the_pictures_alone_tell_how_pd_loses_a_recovered_region() {
    let story = play_story("recovered-region-refused");
    let picture = |step: usize| story.steps[step].picture(SceneFormat::Wide.size(), Lang::En);

    let missed = &picture(0).panels[0];
    assert_eq!(ranges(missed).cuts, [CutLabel::FirstRow, CutLabel::Row(1_000), CutLabel::LastRow]);
    assert_eq!(summary(bars_on(missed, 3)), "20 0..2 v50 AtRisk BeforeSplit");
    assert_eq!(ranges(missed).hidden_stores.count, 2);

    let recovered = &picture(1).panels[0];
    assert_eq!(summary(bars_on(recovered, 1)), "1001 0..1 v51 | 20 1..2 v51");

    let restarted = picture(2);
    let [faulty, fixed] = &restarted.panels[..] else { panic!("it compares two releases") };
    assert_eq!(ranges(faulty).cuts, ranges(fixed).cuts);
    assert!(!faulty.decisions.is_empty() && !fixed.decisions.is_empty());
    for format in SceneFormat::ALL {
        let words = words(&story.steps[2].picture(format.size(), Lang::En)).to_lowercase();
        for part in ["no region", "reject", "1001 · v", "20 · v"] {
            assert!(words.contains(part), "{format:?} has no “{part}”: {words}");
        }
    }

    let spoken = Drawing::from_picture(&restarted, Lang::En).summary;
    assert!(spoken.contains("No Region: rows from 1000 on"), "{spoken}");
    let cause = story.steps[2].panels[0].cause_chain.last().expect("Why? has a chain of causes");
    assert!(cause.en.contains("1001"), "{}", cause.en);

    assert_eq!(
        [missed, recovered, faulty, fixed].map(|panel| summary(&ranges(panel).pd_bars)),
        [
            "1001 0..1 v51 AtRisk | 20 1..2 v51 AtRisk",
            "20 0..2 v50",
            "1001 0..1 v51 Broken FromStorage | none 1..2 Broken",
            "20 0..2 v50",
        ]
    );
}

#[test]
fn a_region_that_was_created_empty_says_so_above_the_old_learners() {
    let story = play_story("pd-5044");
    let picture = story.steps[3].picture(SceneFormat::Wide.size(), Lang::En);
    let notes = |panel: usize, store: u64| -> Vec<Option<BarNote>> {
        bars_on(&picture.panels[panel], store).iter().map(|bar| bar.note).collect()
    };

    assert_eq!(notes(0, 5), [Some(BarNote::CreatedEmpty)]);
    assert_eq!(notes(0, 4), [Some(BarNote::Blocks(RegionId(1006))); 2]);
    assert_eq!(notes(1, 4), [Some(BarNote::CreatedEmpty)]);
    for step in &story.steps[2..] {
        for format in SceneFormat::ALL {
            let words = words(&step.picture(format.size(), Lang::En));
            assert!(words.contains("empty") && words.contains("old"), "{format:?}: {words}");
        }
    }

    // The loss of all rows is not green, even where the new learner has found its place.
    for panel in &picture.panels {
        assert_eq!(ranges(panel).pd_bars[0].grade, Grade::AtRisk);
    }
    let tints: Vec<_> = picture.panels.iter().map(|panel| panel.tint).collect();
    assert_eq!(tints, [Some(Grade::Broken), Some(Grade::AtRisk)]);
}

#[test]
fn each_bar_is_what_its_holder_has_through_a_partition_a_split_and_a_recovery() {
    let mut play = Play::after("");
    let scene = stock(&play);
    let table = play.view.matrix.row(STOCK).and_then(|row| row.table_id).expect("it has a table");
    let (start, end) = Key::row_range(table);
    let lines = [
        "pd-ctl operator add split-region 60",
        "cut 5 1,2",
        "pd-ctl operator add split-region 60",
        "stop store 1,2",
        "heal; wait 30s; pd-ctl unsafe remove-failed-stores 1,2",
        "wait 40s",
    ];

    let mut outdated_bars = 0;
    for line in lines {
        play.enter(line);
        for ms in [5, 50, 2_000, 8_000] {
            play.wait(ms);
            let picture = play.picture(&scene, DESKTOP);
            let panel = &picture.panels[0];
            let compare = |bars: &[RangeBar], mut held: Vec<&Region>| {
                held.retain(|region| {
                    !region.peers.is_empty() && region.overlaps_range(&start, &end)
                });
                held.sort_by_key(|region| region.start.clone());
                let row_of = |key: &Key| key.row().map(|row| CutLabel::Row(row.cast_signed()));
                let expected = held.iter().map(|region| {
                    let from = row_of(&region.start).unwrap_or(CutLabel::FirstRow);
                    (region.id, from, row_of(&region.end).unwrap_or(CutLabel::LastRow))
                });
                let cuts = &ranges(panel).cuts;
                let replicas = bars.iter().filter(|bar| bar.note != Some(BarNote::Dead));
                let drawn = replicas.filter_map(|bar| {
                    Some((bar.region?, cuts[bar.parts.start], cuts[bar.parts.end]))
                });
                assert_eq!(drawn.collect::<Vec<_>>(), expected.collect::<Vec<_>>(), "{line}");
            };

            let listed = play.cluster().pd().regions().map(|info| &*info.region);
            compare(&ranges(panel).pd_bars, listed.collect());
            for store in play.cluster().stores() {
                let on_disk: Vec<_> = store.local_regions().collect();
                let bars = bars_on(panel, store.id().0);
                compare(bars, on_disk.iter().map(|region| &**region).collect());
                outdated_bars +=
                    bars.iter().filter(|bar| bar.note == Some(BarNote::BeforeSplit)).count();
            }
            for size in [DESKTOP, PHONE] {
                let drawing = Drawing::from_picture(&play.picture(&scene, size), Lang::En);
                assert_eq!(tests::drawing::faults(&drawing, size), [""; 0], "{line}");
            }
        }
    }
    assert!(outdated_bars > 0);
}

#[test]
fn a_merge_and_a_failure_move_no_cut_and_no_lane() {
    let mut play = Play::after("pd-ctl operator add split-region 60; wait 10s");
    let before = play.picture(&stock(&play), DESKTOP);
    let halves = &ranges(&before.panels[0]).pd_bars;
    let left = halves[0].region.expect("PD lists the new Region");
    assert_eq!(summary(halves), format!("{left} 0..1 | 60 1..2"));

    play.enter(&format!("pd-ctl operator add merge-region {left} 60; wait 30s; stop store 1,2"));
    let after = continued(&play, &before, DESKTOP);

    let [before, after] = [&before.panels[0], &after.panels[0]];
    assert_eq!(ranges(after).cuts, [CutLabel::FirstRow, CutLabel::Unlabeled, CutLabel::LastRow]);
    assert_eq!(ranges(after).pd_bars.iter().map(|bar| bar.parts.len()).collect::<Vec<_>>(), [2]);
    assert_eq!(after.layout, before.layout);
}

#[test]
fn a_dead_learner_has_a_dashed_bar_until_it_is_removed() {
    let mut play = Play::after("cut 5 1,2; wait 20s; stop store 1,2,502; heal; wait 30s");
    play.enter("pd-ctl unsafe remove-failed-stores 1,2,502; wait 3m");
    let picture = play.picture(&stock(&play), DESKTOP);

    assert_eq!(summary(bars_on(&picture.panels[0], 503)), "60 0..1 Broken Dead");
    assert!(words(&picture).contains("Region 60 · dead, but still a member"));
    for size in [DESKTOP, PHONE] {
        let drawing = Drawing::from_picture(&play.picture(&stock(&play), size), Lang::En);
        assert_eq!(tests::drawing::faults(&drawing, size), [""; 0]);
    }

    play.enter("pd-ctl operator add remove-peer 60 503; wait 2m");
    let picture = play.picture(&stock(&play), DESKTOP);
    assert!(!words(&picture).contains("dead"), "{}", words(&picture));
}

#[test]
fn merges_leave_no_window_without_labels_or_half_empty() {
    let mut play = Play::after("SPLIT TABLE shop.stock BETWEEN (0) AND (30000) REGIONS 30");
    play.enter("heal; wait 90s");
    let mut picture = play.picture(&stock(&play), PHONE);
    let size = ranges(&picture.panels[0]).pd_bars.len();

    play.enter("pd-ctl config set split-merge-interval 1s");
    play.enter("pd-ctl config set max-merge-region-size 200");
    for _ in 0..120 {
        play.wait(5_000);
        picture = continued(&play, &picture, PHONE);
        let shown = ranges(&picture.panels[0]);
        let labels = shown.cuts.iter().filter(|cut| **cut != CutLabel::Unlabeled).count();
        assert!(shown.cuts[0] != CutLabel::Unlabeled, "{:?}", shown.cuts);
        assert!(shown.cuts.last() != Some(&CutLabel::Unlabeled), "{:?}", shown.cuts);
        assert!(shown.hidden_parts.is_none() || 2 * (labels - 1) > size, "{:?}", shown.cuts);
    }

    let shown = ranges(&picture.panels[0]);
    assert!(shown.pd_bars.len() <= size && shown.hidden_parts.is_none(), "{shown:?}");
}

#[test]
fn the_parts_that_do_not_fit_are_counted_with_their_faults_and_can_all_be_reached() {
    let mut play = Play::after("SPLIT TABLE shop.stock BETWEEN (0) AND (30000) REGIONS 30");
    play.enter("heal; wait 90s");
    let mut scene = stock(&play);
    let mut seen = Vec::new();
    for _ in 0..30 {
        let picture = play.picture(&scene, PHONE);
        let shown = ranges(&picture.panels[0]);
        let hidden = shown.hidden_parts.expect("a phone has no room for thirty");
        assert_eq!((shown.pd_bars.len() + hidden.count, hidden.broken), (30, 0));
        seen.extend(shown.pd_bars.iter().filter_map(|bar| bar.region));

        let controls = Drawing::from_picture(&picture, Lang::En).controls;
        let more = controls.iter().find(|control| control.label.contains("more ranges"));
        let target = more.and_then(|control| ClickTarget::parse(&control.target.to_string()));
        let Some(ClickTarget::KeyRanges(table, from_row)) = target else { panic!("{target:?}") };
        scene.zoom = ZoomLevel::KeyRanges { table: Some(table), from_row };
    }
    seen.sort();
    seen.dedup();
    assert_eq!(seen.len(), 30);

    play.enter("stop store 1; wait 30s");
    let picture = play.picture(&scene, DESKTOP);
    let shown = ranges(&picture.panels[0]);
    let amber = shown.pd_bars.iter().filter(|bar| bar.grade == Grade::AtRisk).count();
    assert_eq!(amber + shown.hidden_parts.expect("some are hidden").at_risk, 30);

    play.enter("stop store 2; wait 30s");
    let picture = play.picture(&scene, DESKTOP);
    let count = ranges(&picture.panels[0]).hidden_parts.expect("some are hidden").count;
    let line = format!("{count} more ranges, {count} failing");
    assert!(words(&picture).contains(&line), "{}", words(&picture));
}

#[test]
fn a_stopped_store_without_these_rows_is_counted_as_a_fault() {
    let mut play = Play::after("pd-ctl config set region-schedule-limit 0; add store 9 tikv");
    play.enter("wait 15s; stop store 9");

    let words = words(&play.picture(&stock(&play), DESKTOP));

    assert!(words.contains("not shown, 1 with a fault"), "{words}");
}

#[test]
fn a_look_line_opens_a_region_or_the_ranges() {
    let file = |look: &str| {
        format!("scenario own\nstore 1,2,3 tikv\ntable a.b regions 2\nstep\n{look}\nwait 1s\n")
    };
    let shown = |look: &str| {
        let scenario = Scenario::parse("own.scn", &file(look)).expect("it is valid");
        assert_eq!(scenario.steps[0].scenes[0].to_string(), look);
        Story::from_scenario(&scenario).steps[0].picture(DESKTOP, Lang::En).panels.remove(0)
    };

    let with_ranges = shown("look a.b on 1 open ranges by routes");
    assert_eq!(ranges(&with_ranges).pd_bars.len(), 2);
    assert!(with_ranges.region_detail.is_none());

    let second = *ranges(&with_ranges).regions[1].regions.first().expect("a row has a Region");
    let with_region = shown(&format!("look a.b on 1 open {second}"));
    assert!(with_region.key_ranges.is_none());
    assert_eq!(with_region.region_detail.expect("it is open").row.regions[0], second);

    let error = Scenario::parse("own.scn", &file("look a.b on 1 open range")).expect_err("a typo");
    assert!(error.to_string().contains("or `ranges`"), "{error}");
}

mod slow {
    use super::*;

    #[test]
    fn the_rows_that_a_tombstone_takes_along_can_be_counted() {
        let story = play_story("live-store-tombstone");
        for format in SceneFormat::ALL {
            let picture = story.steps[3].picture(format.size(), Lang::En);
            let broken = |panel: &Panel| {
                let drawn = ranges(panel).pd_bars.iter().filter(|bar| bar.grade == Grade::Broken);
                let hidden = ranges(panel).hidden_parts.map_or(0, |hidden| hidden.broken);
                drawn.map(|bar| bar.parts.len()).sum::<usize>() + hidden
            };
            assert_eq!(picture.panels.iter().map(broken).collect::<Vec<_>>(), [8, 0], "{format:?}");
            assert_eq!(words(&picture).matches("Start refused").count(), 1, "{format:?}");
        }
    }
}
