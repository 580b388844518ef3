//! The tour's words are true of its runs, however long the visitor takes between two clicks, and
//! its frames move from one scene to the next.

use figure::Story;
use figure::drawing::{Color, Drawing, Movement, Shape, svg_file};
use scenario::{ConsoleOutcome, Run, RunInput, SavedRun, library};
use sim::health::HealthScope;
use sim::ids::{MINUTE, SECOND};
use sim::{StoreId, TableId};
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
    run.clusters().iter().map(|world| Projector::default().project(&world.cluster)).collect()
}

/// A step's scene as a contrast, split into its sides.
fn drawings(run: &Run, step: usize) -> Vec<Drawing> {
    let scene = figure::staging::scene_for_step(run.scenario(), &run.scenario().steps[step]);
    let scene = scene.expect("it has a look");
    let (views, worlds) = (views(run), run.clusters());
    let details =
        [0, 1].map(|at| RaftDetail::from_cluster(&worlds[at].cluster, &views[at], &scene));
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
        assert_shows(&beats[3][0], &["0%", "Dead", "Still listed"], pause);
        assert_shows(&beats[3][1], &["100%", "New learner", "Old one unlisted"], pause);
        let lost: Vec<_> = views(&run).iter().map(|view| view.totals.lost_writes).collect();
        assert_eq!(lost, [2, 2], "pause {pause}: both releases lost the last two writes");
    }
}

#[test]
fn the_second_act_counts_the_same_lookups_and_ends_them() {
    for pause in [0, 40 * SECOND] {
        let (run, beats) = clicked("tour-lookups", pause);
        assert_shows(&beats[1][0], &["Where is store 502?", "Not found", "Zone dc1"], pause);
        assert_shows(&beats[2][0], &["[ERROR] [\"resolve store address failed\"]"], pause);
        assert_shows(&beats[2][1], &["[WARN] [\"store is not found in PD"], pause);
        assert!(views(&run)[0].tables[0].is_tiflash_ready(), "the lookups keep no replica away");
        let arcs: Vec<_> = views(&run).iter().map(|view| view.matrix.failed_lookups[0]).collect();
        assert_eq!(arcs[0].count, arcs[1].count, "8.5.8 asks just as often");
        assert!(5 * arcs[1].logged < arcs[0].logged, "{arcs:?}");

        let (run, beats) = clicked("tour-lookups-cure", pause);
        assert_shows(&beats[0][0], &["Not found", "failed lookups"], pause);
        assert_shows(&beats[0][1], &["1 failed lookup ", "Not found: given up"], pause);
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
        assert_shows(&beats[2][0], &["Accepted", "Dead"], pause);
        assert_shows(&beats[2][1], &["Held back", "Health check: no record of 502"], pause);
        assert_shows(&beats[3][0], &["it knows 5 5 503 503"], pause);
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
            story.moments[step].drawing(size, Lang::En).texts().collect::<Vec<_>>().join(" ")
        };
        for words in ["the scheduler", "analytics", "is one write", "Your app"] {
            assert!(said(0).contains(words), "{size:?}: no “{words}” in {}", said(0));
        }
        for words in ["2 writes lost", "Analytics fail"] {
            assert!(said(2).contains(words), "{size:?}: no “{words}” in {}", said(2));
        }
        assert!(!said(2).contains("Still listed"), "PD answers before it is asked");
        assert!((0..4).all(|step| !said(step).contains("more Region")));
    }
}

/// The drawings before and after unsafe recovery.
fn around_the_recovery() -> [Drawing; 2] {
    let story = Story::from_scenario(&library::load("tour-replica").expect("it is in the library"));
    [1, 2].map(|step| Drawing::from_picture(&story.moments[step].picture(SIZE, Lang::En), Lang::En))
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
