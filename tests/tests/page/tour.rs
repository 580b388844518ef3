//! The tour's words are true of its runs, however long the visitor takes between two clicks, and
//! its frames move from one scene to the next.

use explore::Comparison;
use figure::Story;
use figure::drawing::{Color, Drawing, Movement, Shape, svg_file};
use scenario::{ConsoleOutcome, Run, RunInput, SavedRun, library};
use sim::health::HealthScope;
use sim::ids::{MINUTE, SECOND};
use sim::{RegionId, Release, StoreId, TableId};
use view::picture::{PanelInput, PictureFocus, RaftDetail, Size, compose};
use view::{ClusterView, Lang, Projector};

const SIZE: Size = Size::new(1_345, 579);

/// Clicks through a file of the tour, with a pause before and after each click. Returns the
/// drawing of each side after each click.
fn clicked(id: &str, pause: u64) -> (Run, Vec<Vec<Drawing>>) {
    let saved = SavedRun::at_start(library::load(id).expect("it is in the library"));
    let mut run = Run::replay(saved.scenario, &saved.record).expect("it can be run");
    let mut beats = vec![drawings(&run, 0)];
    run.advance(run.now().after(pause));
    while let Some(step) = run.next_step() {
        run.perform(RunInput::StartStep(step));
        run.finish_script();
        run.advance(run.now().after(pause));
        beats.push(drawings(&run, step));
    }
    let outcomes = run.issued().iter().flat_map(|issued| issued.outcomes.iter().flatten());
    let failed = outcomes
        .filter(|it| matches!(it, ConsoleOutcome::Refused(_) | ConsoleOutcome::NotReached(_)));
    assert_eq!(failed.collect::<Vec<_>>(), [&ConsoleOutcome::Done; 0], "{id}, pause {pause}");
    (run, beats)
}

fn views(run: &Run) -> Vec<ClusterView> {
    run.clusters().iter().map(|member| Projector::default().project(&member.cluster)).collect()
}

/// A step's scene as a contrast, split into its sides.
fn drawings(run: &Run, step: usize) -> Vec<Drawing> {
    let scene = figure::story::staging::scene_for_step(run.scenario(), &run.scenario().steps[step]);
    let scene = scene.expect("it has a look");
    let (views, members) = (views(run), run.clusters());
    let details =
        [0, 1].map(|at| RaftDetail::from_cluster(&members[at].cluster, &views[at], &scene));
    let sides = [0, 1].map(|at| PanelInput {
        cluster: at,
        view: &views[at],
        detail: &details[at],
        heading: None,
    });
    let whole = Drawing::from_picture(
        &compose(&sides, &scene, &PictureFocus::default(), Size::new(2_600, 700)),
        Lang::En,
    );
    let side = |side| {
        let mut drawing = whole.clone();
        drawing.items.retain(|item| item.panel_index() == side);
        drawing
    };
    vec![side(0), side(1)]
}

#[track_caller]
fn assert_shows(drawing: &Drawing, words: &[&str], context: u64) {
    let texts = drawing.texts().collect::<Vec<_>>().join(" ");
    for words in words {
        assert!(texts.contains(words), "pause {context}: no “{words}” in {texts}");
    }
}

#[test]
fn three_clicks_show_why_the_replica_stays_away_at_any_pace() {
    for pause in [0, 333, 1_900, 7_050, 25_000, 2 * MINUTE, 11 * MINUTE] {
        let (run, beats) = clicked("tour-replica", pause);
        assert_eq!(beats.len(), 4);
        assert_shows(&beats[0][0], &["Leader", "Follower", "Learner", "slow link"], pause);
        assert_shows(&beats[1][0], &["but behind", "is ahead", "Writes fail"], pause);
        assert_shows(&beats[2][0], &["Dead"], pause);
        assert_shows(&beats[3][0], &["0%", "Dead", "still listed"], pause);
        assert_shows(&beats[3][1], &["100%", "New learner", "off my list"], pause);
        let lost: Vec<_> = views(&run).iter().map(|view| view.totals.lost_writes).collect();
        assert_eq!(lost, [2, 2], "pause {pause}: both releases lost the last two writes");
    }
}

#[test]
fn the_repair_brings_the_replica_back_and_leaves_the_fixed_release_alone() {
    let learner_in_fixed = |run: &Run| {
        let view = &views(run)[1];
        let row = view.matrix.row(RegionId(60)).expect("the Region stays");
        let mut members = view.matrix.members(row);
        members.find(|(_, store)| store.id == StoreId(503)).map(|(cell, _)| cell.member)
    };
    for pause in [0, 1_900, 25_000, 11 * MINUTE] {
        let (mut run, _) = clicked("tour-replica", pause);
        let learner = learner_in_fixed(&run);
        run.start_step(4);
        run.finish_script();
        let sides = drawings(&run, 4);
        for side in &sides {
            assert_shows(side, &["100%", "New learner", "so I replaced it"], pause);
            assert!(
                side.texts().all(|text| text != "502" && !text.starts_with("Dead")),
                "pause {pause}"
            );
        }
        assert!(learner.is_some() && learner_in_fixed(&run) == learner, "pause {pause}");
    }
}

#[test]
fn without_the_slow_link_the_learner_survives_at_any_pace() {
    // The load writes once a second. Some of these clicks come while a write is under way.
    for pause in (498..506).chain([0, 25_000, 11 * MINUTE]) {
        let (run, beats) = clicked(library::TOUR_EXPERIMENT, pause);
        let mut texts = beats.iter().flatten().flat_map(Drawing::texts);
        let untrue = texts
            .find(|text| ["Dead", "ahead", "slow link"].iter().any(|word| text.contains(word)));
        assert_eq!(untrue, None, "pause {pause}");
        for view in views(&run) {
            assert_eq!(view.totals.lost_writes, 0, "pause {pause}");
        }
        assert_shows(&beats[3][0], &["100%"], pause);
        assert!(beats[3].iter().flat_map(Drawing::texts).all(|text| text != "New learner"));
    }
}

#[test]
fn the_three_causes_have_the_same_names_and_order_everywhere() {
    let acts = library::tour_ids().filter_map(library::load).filter(|part| !part.causes.is_empty());
    let names: Vec<_> = acts.map(|act| act.title).collect();
    let incident = library::load("tikv-18440").expect("it is in the library");
    assert_eq!((names.len(), incident.causes.len()), (3, 3));

    for (lang, pages) in [
        (Lang::En, ["README.md", "docs/playground.md"]),
        (Lang::Zh, ["docs/zh/README.md", "docs/zh/playground.md"]),
    ] {
        for (name, cause) in names.iter().zip(&incident.causes) {
            assert!(cause.text.get(lang).starts_with(name.get(lang)), "{}", cause.text.get(lang));
        }
        for page in pages {
            let text = std::fs::read_to_string(tests::project::root().join(page));
            let text = text.expect("the page exists").replace('\n', " ").to_lowercase();
            let place = |name: &scenario::Text| text.find(&name.get(lang).to_lowercase());
            let places: Vec<_> = names.iter().map(place).collect();
            assert!(places[0].is_some() && places.is_sorted(), "{page}: {places:?}");
        }
    }
}

#[test]
fn only_the_bar_of_releases_warns_of_8_5_7() {
    let act = library::load("tour-replica").expect("it is in the library");
    let questions = Comparison::for_first_act().question_views(&act, &act.releases, Lang::En);
    let rows = questions.iter().flat_map(|question| &question.rows);
    let avoided: Vec<_> = rows.filter_map(|row| Some((row.name.as_str(), row.avoided?))).collect();
    assert_eq!(avoided, [("8.5", (Release::V8_5_7, "tikv-19980"))]);
    for id in library::tour_ids() {
        assert!(library::source_text(id).is_some_and(|text| !text.contains("8.5.7")), "{id}");
    }
}

#[test]
fn the_names_of_pds_lists_keep_a_chinese_word_on_one_line() {
    let story = Story::from_scenario(&library::load("tour-check").expect("it is in the library"));
    for step in &story.steps {
        for size in [SIZE, Size::new(1_196, 440), Size::new(366, 508)] {
            assert!(step.drawing(size, Lang::Zh).texts().all(|line| line != "员"), "{size:?}");
        }
    }
}

#[test]
fn the_releases_part_and_join_without_colliding() {
    let story = Story::from_scenario(&library::load("tour-replica").expect("it is in the library"));
    let [single, split] = [2, 3].map(|step| story.steps[step].drawing(SIZE, Lang::En));
    let places_of_names = |drawing: &Drawing| -> Vec<_> {
        let visible = drawing.items.iter().filter(|item| item.opacity > 0.0);
        let texts = visible.filter_map(|item| match &item.shape {
            Shape::Text(text) => Some(text),
            Shape::Box(..) | Shape::Glyph(..) | Shape::Curve(_) | Shape::Tear(_) => None,
        });
        texts
            .filter(|text| text.content.starts_with("TiKV 8.5"))
            .map(|text| text.position.1)
            .collect()
    };
    let resting_places = [places_of_names(&single), places_of_names(&split)].concat();

    for (before, after) in [(&single, &split), (&split, &single)] {
        let movement = Movement::between(before, after);
        for tenth in 0..10 {
            let frame = movement.frame(f64::from(tenth) / 10.0);
            let is_at_rest = |y: &f64| resting_places.iter().any(|rest| (rest - y).abs() < 1.0);
            assert!(places_of_names(&frame).iter().all(is_at_rest), "{tenth}: a name slides");

            // The second panel shows only while the first keeps to its half.
            let visible = || frame.items.iter().filter(|item| item.opacity > 0.0);
            let crosses_middle = visible().filter(|item| item.panel_index() == 0).any(|item| {
                matches!(item.shape, Shape::Box(area, _) if area.span.right() > frame.width / 2.0)
            });
            assert!(!crosses_middle || visible().all(|item| item.panel_index() == 0), "{tenth}");
        }
    }
}

#[test]
fn the_second_act_counts_the_same_lookups_and_ends_them() {
    for pause in [0, 40 * SECOND] {
        let (run, beats) = clicked("tour-lookups", pause);
        assert_shows(&beats[1][0], &["Where is TiFlash 502?", "Not found", "Zone dc1"], pause);
        assert_shows(&beats[2][0], &["[ERROR] [\"resolve store address failed\"]"], pause);
        assert_shows(&beats[2][1], &["[WARN] [\"store is not found in PD"], pause);
        assert!(views(&run)[0].tables[0].is_tiflash_ready(), "the lookups keep no replica away");
        let arcs: Vec<_> = views(&run).iter().map(|view| view.matrix.failed_lookups[0]).collect();
        assert_eq!(arcs[0].count, arcs[1].count, "8.5.8 asks just as often");
        assert!(5 * arcs[1].logged < arcs[0].logged, "{arcs:?}");

        let (run, beats) = clicked("tour-lookups-cure", pause);
        assert_shows(&beats[0][0], &["Not found", "failed lookups"], pause);
        assert_shows(&beats[0][1], &["1 failed lookup ", "Not found: stopped asking"], pause);
        let mut texts = beats.iter().flatten().flat_map(Drawing::texts);
        assert_eq!(texts.find(|text| text.contains("outdated")), None, "no address has changed");
        assert_eq!(
            views(&run)[0].matrix.main_failing_lookup(),
            None,
            "the restart ends the lookups"
        );
    }
}

#[test]
fn the_third_act_holds_the_change_back_and_repairs_the_table() {
    for pause in [0, 40 * SECOND] {
        let (run, beats) = clicked("tour-check", pause);
        assert_shows(&beats[0][0], &["Members of Region 60", "502 Tombstone 5 5 503 503"], pause);
        assert_shows(&beats[1][0], &["502 No record 5 5 503 503"], pause);
        assert_shows(&beats[2][0], &["Hangs", "Dead"], pause);
        assert_shows(
            &beats[2][1],
            &["Warned", "no record of TiFlash 502, and TiFlash 503 is dead"],
            pause,
        );
        let is_check_frame = |item: &&figure::drawing::DrawingItem| {
            matches!(item.shape, Shape::Box(..)) && item.colors().eq([Color::Warn])
        };
        assert_eq!(beats[2][1].items.iter().filter(is_check_frame).count(), 2, "pause {pause}");
        assert_shows(&beats[3][0], &["known to PD 5 5 503 503"], pause);
        let is_repaired =
            |view: &ClusterView| view.tables[0].is_tiflash_ready() && view.totals.dead_peers == 0;
        assert!(views(&run).iter().all(is_repaired), "pause {pause}");
    }
}

#[test]
fn the_health_check_names_the_members_that_the_third_act_removes() {
    let saved = SavedRun::at_start(library::load("tour-check").expect("it is in the library"));
    let mut run = Run::replay(saved.scenario, &saved.record).expect("it can be run");
    for step in [1, 2] {
        run.perform(RunInput::StartStep(step));
        run.finish_script();
    }
    let issues = run.clusters()[1].cluster.health_of(HealthScope::Table(TableId(106)));
    for store in [502, 503] {
        assert!(issues.iter().any(|it| it.is_caused_by(StoreId(store))), "{store}: {issues:?}");
    }
}

#[test]
fn the_first_act_keeps_its_surprise_and_explains_itself_on_a_phone() {
    let story = Story::from_scenario(&library::load("tour-replica").expect("it is in the library"));
    for size in [SIZE, Size::new(366, 508)] {
        let said = |step: usize| {
            story.steps[step].drawing(size, Lang::En).texts().collect::<Vec<_>>().join(" ")
        };
        for words in ["(scheduler)", "analytics", "is one write", "Your app"] {
            assert!(said(0).contains(words), "{size:?}: no “{words}” in {}", said(0));
        }
        for words in ["2 writes lost", "Analytics fail"] {
            assert!(said(2).contains(words), "{size:?}: no “{words}” in {}", said(2));
        }
        assert!(!said(2).contains("till listed"), "PD answers before it is asked");
        assert!((0..4).all(|step| !said(step).contains("more Region")));
    }
}

/// The drawings before and after unsafe recovery.
fn around_the_recovery() -> [Drawing; 2] {
    let story = Story::from_scenario(&library::load("tour-replica").expect("it is in the library"));
    [1, 2].map(|step| Drawing::from_picture(&story.steps[step].picture(SIZE, Lang::En), Lang::En))
}

#[test]
fn frames_lead_from_one_scene_to_the_next_without_a_jump() {
    let [before, after] = around_the_recovery();
    assert_eq!(Movement::between(&before, &after).frame(1.0), after);
    assert!(before.needs_movement_to(&after) && !after.needs_movement_to(&after));
    let visible = |drawing: &Drawing| {
        let shapes = drawing.items.iter().filter(|item| item.opacity > 0.0);
        let mut boxes: Vec<_> = shapes
            .filter(|item| matches!(item.shape, Shape::Box(..)))
            .map(|it| format!("{:.1?}", it.shape))
            .collect();
        boxes.sort();
        boxes
    };
    assert_eq!(visible(&Movement::between(&before, &after).frame(0.0)), visible(&before));

    // The learner breaks into four pieces, and the two writes that only it had fall.
    let middle = Movement::between(&before, &after).frame(0.5);
    assert_eq!(middle, Movement::between(&before, &after).frame(0.5));
    let pieces = middle.items.iter().filter(|item| format!("{:?}", item.shape).contains("Shard"));
    assert_eq!(pieces.count(), 4);
    let lost_tops =
        |drawing: &Drawing| {
            let blocks =
                drawing.items.iter().filter(|it| it.colors().eq([Color::WarnTint, Color::Warn]));
            blocks
                .filter_map(|it| {
                    if let Shape::Box(area, _) = it.shape { Some(area.band.top) } else { None }
                })
                .collect::<Vec<_>>()
        };
    let (was, is) = (lost_tops(&before), lost_tops(&middle));
    assert!(was.len() == 2 && is.len() == 2 && was[0] < is[0], "{was:?} {is:?}");
}

#[test]
fn a_text_that_gives_way_to_a_longer_or_shorter_one_stays_in_its_place() {
    let [short, _] = around_the_recovery();
    let mut long = short.clone();
    for item in &mut long.items {
        if let Shape::Text(text) = &mut item.shape {
            text.content += " and more words";
        }
    }
    let placed_texts = |drawing: &Drawing| -> Vec<String> {
        let texts = drawing.items.iter().filter_map(|item| {
            let Shape::Text(text) = &item.shape else { return None };
            Some(format!("{} at {:.3?}", text.content, text.position))
        });
        texts.collect()
    };
    let at_rest = [placed_texts(&short), placed_texts(&long)].concat();
    assert!(!at_rest.is_empty());

    for (before, after) in [(&short, &long), (&long, &short)] {
        for progress in [0.1, 0.4, 0.6] {
            for text in placed_texts(&Movement::between(before, after).frame(progress)) {
                assert!(at_rest.contains(&text), "{text} has moved at {progress}");
            }
        }
    }
}

#[test]
fn tracks_show_what_the_frames_show_unless_a_shape_changes_its_form() {
    let [before, recovered] = around_the_recovery();
    assert_eq!(Movement::between(&before, &recovered).tracks(), None);

    // One box goes, and the last one sinks by 8 pixels.
    let mut after = before.clone();
    let is_box = |item: &figure::drawing::DrawingItem| matches!(item.shape, Shape::Box(..));
    after.items.remove(before.items.iter().position(is_box).expect("it has cards"));
    let last = after.items.iter().rposition(is_box).expect("it has more");
    if let Shape::Box(area, _) = &mut after.items[last].shape {
        area.band.top += 8.0;
    }
    let movement = Movement::between(&before, &after);
    let (mut played, tracks) =
        (movement.frame(0.0), movement.tracks().expect("all keep their form"));
    assert_eq!(tracks.len(), 2);
    for track in tracks {
        let (item, middle) = (&mut played.items[track.item], track.poses[track.poses.len() / 2]);
        let Shape::Box(area, _) = &mut item.shape else { panic!("{item:?} has a track") };
        area.band.top += middle.offset.1;
        item.opacity = middle.opacity;
    }
    assert_eq!(svg_file("", "", &played), svg_file("", "", &movement.frame(0.5)));
}

#[test]
fn a_frame_is_a_file_that_needs_nothing_else() {
    let [before, after] = around_the_recovery();
    let file = svg_file("<b>", "a & b", &Movement::between(&before, &after).frame(0.5));
    assert!(file.contains("&lt;b&gt;") && file.contains("a &amp; b") && file.contains("opacity="));
    for outside in ["href", "url(", "var(", "<script", "<image", "NaN"] {
        assert!(!file.contains(outside), "{outside}");
    }
}
