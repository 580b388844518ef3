//! The picture holds still: cards and rows keep their places through failures and steps.

use std::rc::Rc;

use figure::drawing::{ControlRole, Drawing, Shape};
use figure::story::step_view::SceneFormat;
use scenario::library;
use sim::ids::{MINUTE, SECOND};
use sim::{RegionId, StoreId};
use view::picture::{
    Arrangement, ClickTarget, Panel, PanelInput, Picture, PictureFocus, Presence, RaftDetail, Size,
    recompose,
};
use view::scene::{Layer, Scene, SceneSubject, ZoomLevel};
use view::{ClusterView, EntityRef, Lang};

use super::labels::Play;
use super::play_story;

/// The lab's picture in a window of 1366×768, and the same above the open drawer.
const LAB: Size = Size::new(932, 474);
const ABOVE_DRAWER: Size = Size::new(932, 300);

/// A picture that is composed again and again, as on a live page.
struct LivePicture {
    size: Size,
    scene: Scene,
    focus: PictureFocus,
    arrangement: Option<Rc<Arrangement>>,
}

impl LivePicture {
    fn new(size: Size) -> LivePicture {
        let (scene, focus) = Default::default();
        LivePicture { size, scene, focus, arrangement: None }
    }

    fn show(&mut self, views: &[&ClusterView]) -> Picture {
        let detail = &RaftDetail::default();
        let input = |(cluster, &view)| PanelInput { cluster, view, detail, heading: None };
        let inputs: Vec<_> = views.iter().enumerate().map(input).collect();
        let previous = self.arrangement.as_deref();
        let picture = recompose(previous, &inputs, &self.scene, &self.focus, self.size);
        self.arrangement.clone_from(&picture.arrangement);
        picture
    }

    fn panel(&mut self, play: &Play) -> Panel {
        self.show(&[&play.view]).panels.remove(0)
    }
}

fn cards(panel: &Panel) -> Vec<Vec<u64>> {
    let ids = |stores: &[StoreId]| stores.iter().map(|store| store.0).collect();
    panel.columns.iter().map(|column| ids(&column.stores)).collect()
}

fn rows(panel: &Panel) -> Vec<Vec<RegionId>> {
    panel.rows().map(|row| row.regions.clone()).collect()
}

fn has_switch(picture: &Picture, store: u64) -> bool {
    Drawing::from_picture(picture, Lang::En).controls.iter().any(|control| {
        matches!(control.role, ControlRole::Switch(_))
            && control.target == ClickTarget::Switch(vec![StoreId(store)])
    })
}

#[test]
fn failures_and_elections_move_no_card_and_no_row() {
    for size in [LAB, ABOVE_DRAWER] {
        for line in ["stop store 1", "cut 2 1,5,502,503,pd", "stop store 1,2,502", "pause store 5"]
        {
            let (mut play, mut live) = (Play::after(""), LivePicture::new(size));
            let before = live.panel(&play);
            play.enter(line);
            let replicas = play.view.matrix.rows.iter().flat_map(|row| row.replicas());
            assert!(replicas.filter(|replica| !replica.is_working()).count() > 0, "{line}");
            for _ in 0..20 {
                play.wait(2 * SECOND);
                let after = live.panel(&play);
                assert_eq!(after.layout, before.layout, "{line}");
                assert_eq!(after.rows().count(), before.rows().count(), "{line}");
                assert!(size != LAB || rows(&after) == rows(&before), "{line}");
            }
        }
    }
}

#[test]
fn rows_that_fit_at_the_smallest_text_survive_a_lower_picture() {
    let play = Play::after("");
    let both = [&play.view, &play.view];
    let mut saved_heights = 0;
    for height in (ABOVE_DRAWER.height..LAB.height).step_by(6) {
        let lower = Size::new(LAB.width, height);
        let mut live = LivePicture::new(LAB);
        let before = rows(&live.panel(&play));
        live.size = lower;

        let continued = rows(&live.show(&both).panels[0]);

        let fresh = rows(&LivePicture::new(lower).show(&both).panels[0]);
        saved_heights += usize::from(continued == before && fresh != before);
        assert_eq!(rows(&live.show(&both).panels[0]), continued, "the next picture at {height}");
    }
    assert!(saved_heights > 0, "the rows are regrouped wherever a new picture groups them");
}

#[test]
fn a_shared_row_shows_its_worst_regions_and_counts_the_others() {
    let (mut play, mut live) = (Play::with_eight_stores(), LivePicture::new(LAB));
    let before = live.panel(&play);
    play.enter("stop store 1");
    let after = live.panel(&play);

    assert!(before.rows().all(|row| row.regions.len() > 1));
    assert_eq!(after.rows().count(), before.rows().count());
    let hidden = after.hidden_regions.expect("indexes have no rows");
    let broken = after.rows().filter(|row| !row.accepts_writes);
    let shown_broken: usize = broken.map(|row| row.regions.len()).sum();
    assert!(shown_broken > 0);
    let totals = after.rows().map(|row| row.regions.len() + row.hidden_in_row);
    assert!(totals.eq(before.rows().map(|row| row.regions.len())));
    assert_eq!(shown_broken + hidden.broken, play.view.matrix.outages.len());
    assert_eq!(rows(&after).concat().len() + hidden.regions, 30);
}

#[test]
fn a_selected_region_does_not_hide_the_failed_ones_of_its_row() {
    let (mut play, mut live) = (Play::with_eight_stores(), LivePicture::new(LAB));
    live.panel(&play);
    play.enter("stop store 1");
    let failed = live.panel(&play).rows().find(|row| !row.accepts_writes).cloned();
    let failed = failed.expect("TiKV 1 led a Region").regions[0];

    let matrix = &play.view.matrix;
    let table = matrix.row(failed).expect("it exists").table_id;
    let mut siblings = matrix.rows.iter().filter(|row| row.table_id == table && !row.is_index);
    let working = siblings.find(|row| matrix.accepts_writes(row)).expect("others lead too").region;
    live.focus.selected = Some(EntityRef::Region(working));
    let shown = rows(&live.panel(&play)).concat();
    assert!(shown.contains(&failed) && shown.contains(&working), "{shown:?}");
}

#[test]
fn a_hidden_region_gets_a_row_when_it_is_named_and_keeps_it() {
    let play = Play::with_eight_stores();
    let before = LivePicture::new(LAB).panel(&play);
    let mut regions = play.view.matrix.rows.iter().map(|row| row.region);
    let hidden = regions.find(|id| !rows(&before).concat().contains(id)).expect("some are hidden");

    let part = Some(EntityRef::Region(hidden));
    for (focus, gets_row) in [
        (PictureFocus { selected: part, ..PictureFocus::default() }, true),
        (PictureFocus { headline_region: Some(hidden), ..PictureFocus::default() }, true),
        (PictureFocus { hovered: part, ..PictureFocus::default() }, false),
    ] {
        let mut live = LivePicture::new(LAB);
        live.panel(&play);
        live.focus = focus;
        live.panel(&play);
        live.focus = PictureFocus::default();
        assert_eq!(rows(&live.panel(&play)).concat().contains(&hidden), gets_row);
    }
}

#[test]
fn zooming_moves_no_card_and_emphasis_widens_none() {
    let (play, mut live) = (Play::with_eight_stores(), LivePicture::new(LAB));
    let whole = live.panel(&play).layout.cards;
    live.scene = Scene::with_zoom(ZoomLevel::Region(RegionId(52973)));
    live.scene.stores = vec![StoreId(503)];
    assert_eq!(live.panel(&play).layout.cards, whole);
    assert!(whole.iter().all(|card| card.width == whole[0].width));
}

#[test]
fn eight_stores_fit_side_by_side_in_the_lab() {
    let play = Play::with_eight_stores();
    let picture = LivePicture::new(LAB).show(&[&play.view, &play.view]);
    assert!(picture.panels.iter().all(|panel| panel.columns.len() == 8));
}

#[test]
fn a_new_store_and_a_new_region_keep_their_places_at_earlier_moments() {
    let (mut play, mut live) = (Play::after(""), LivePicture::new(Size::new(1_345, 700)));
    let earlier = play.view.clone();
    let before = live.panel(&play);
    play.enter("add store 6 tikv zone dc2; SPLIT TABLE shop.orders BY (100); wait 1s");
    let after = live.panel(&play);
    assert_eq!(cards(&after), [[1], [2], [502], [5], [6], [503]]);
    assert_eq!(after.rows().count(), before.rows().count() + 1);

    let past = live.show(&[&earlier]);
    assert_eq!(past.panels[0].layout, after.layout);
    assert_eq!(past.panels[0].columns[4].presence, Presence::Absent);
    assert_eq!(past.panels[0].rows().filter(|row| row.regions.is_empty()).count(), 1);
    assert!(past.has_vacant_place() && !has_switch(&past, 6));
}

#[test]
fn a_store_that_only_one_cluster_has_gets_a_card_in_both_panels() {
    let (plain, grown) = (Play::after(""), Play::after("add store 6 tikv zone dc2"));
    let picture = LivePicture::new(LAB).show(&[&plain.view, &grown.view]);
    assert_eq!(cards(&picture.panels[0]), cards(&picture.panels[1]));
    let presences = picture.panels.iter().map(|panel| panel.columns[4].presence);
    assert_eq!(presences.collect::<Vec<_>>(), [Presence::Absent, Presence::Deployed]);
}

#[test]
fn a_lost_zone_folds_only_in_a_new_arrangement_and_unfolds_when_a_store_starts() {
    let (mut play, mut live) = (Play::after(""), LivePicture::new(LAB));
    live.show(&[&play.view, &play.view]);
    play.enter("stop store 1,2,502");
    assert_eq!(live.show(&[&play.view, &play.view]).panels[0].columns.len(), 5);

    let mut live = LivePicture::new(LAB);
    assert!(live.show(&[&play.view, &play.view]).panels[0].columns[0].is_lost_zone);
    play.enter("start store 2");
    assert_eq!(live.show(&[&play.view, &play.view]).panels[0].columns.len(), 5);
}

#[test]
fn a_store_leaves_a_shared_card_when_it_stops_and_does_not_return() {
    let (mut play, mut live) = (Play::with_eight_stores(), LivePicture::new(Size::new(364, 474)));
    assert_eq!(cards(&live.panel(&play)), [vec![1, 2, 9], vec![502], vec![5, 6, 8], vec![503]]);
    for line in ["stop store 6", "start store 6"] {
        play.enter(line);
        let expected = [vec![1, 2, 9], vec![502], vec![5, 8], vec![6], vec![503]];
        assert_eq!(cards(&live.panel(&play)), expected, "{line}");
    }
}

#[test]
fn a_pruned_node_loses_its_switch_and_one_that_was_given_up_keeps_it() {
    let mut play = Play::after("add store 6 tikv zone dc1; wait 30s");
    let node = &play.view.matrix.store(StoreId(2)).expect("it exists").address;
    play.enter(&format!("tiup cluster scale-in prod -N {node}"));
    play.enter("wait until store 2 is Tombstone for at most 30m");
    let mut live = LivePicture::new(LAB);
    let tombstone = live.show(&[&play.view]);
    play.enter("tiup cluster prune prod");
    play.wait(MINUTE);
    let pruned = live.show(&[&play.view]);

    assert!(has_switch(&tombstone, 2) && !has_switch(&pruned, 2));
    assert_eq!(pruned.panels[0].columns[1].presence, Presence::Destroyed);
    assert_eq!(pruned.panels[0].layout.cards, tombstone.panels[0].layout.cards);
}

#[test]
fn the_members_of_pd_keep_their_order_through_an_election() {
    let mut scene = Scene::default();
    scene.layers = scene.layers.with(Layer::Components, true);
    let places = |play: &Play| -> Vec<f64> {
        let drawing = Drawing::from_picture(&play.picture(&scene, LAB), Lang::En);
        let mut texts = drawing.items.iter().filter_map(|item| {
            let Shape::Text(text) = &item.shape else { return None };
            Some(text)
        });
        let place = |name| texts.find(|text| text.content == name).expect(name).position.0;
        ["pd-1", "pd-2", "pd-3"].map(place).into()
    };
    assert_eq!(places(&Play::after("stop pd 1; wait 30s")), places(&Play::after("")));
}

/// Whether the rules of `view::picture::arrangement` let a step arrange its cards anew.
fn may_arrange_anew(before: &Picture, after: &Picture) -> bool {
    let lookups =
        |scene: &Scene| (scene.subject == SceneSubject::Lookups).then(|| scene.stores.clone());
    let folded = |picture: &Picture| {
        picture.panels[0].columns.iter().filter(|column| column.is_lost_zone).count()
    };
    // Panels side by side are too narrow to keep the gutter beside a close-up.
    let has_other_gutter =
        after.panels.len() > 1 && before.scene.region().is_some() != after.scene.region().is_some();
    before.panels.len() != after.panels.len()
        || lookups(&before.scene) != lookups(&after.scene)
        || folded(after) < folded(before)
        || has_other_gutter
        // Key ranges have a lane for each store, where the other distances have a column.
        || before.scene.zoom.is_key_ranges() != after.scene.zoom.is_key_ranges()
}

mod slow {
    use super::*;

    #[test]
    fn cards_keep_their_places_in_each_story_lesson_and_act_of_the_tour() {
        let ids = library::incident_ids().chain(library::tour_ids());
        let mut steady_steps = 0;
        for id in ids.chain(library::LESSONS.iter().copied()) {
            let story = play_story(id);
            for size in [SceneFormat::Wide.size(), Size::new(1_276, 460), LAB] {
                let pictures = story.steps.iter().map(|step| step.picture(size, Lang::En));
                steady_steps += check_steps(&pictures.collect::<Vec<_>>(), id);
            }
        }
        assert!(steady_steps > 0);
    }

    /// Checks the pictures of a story's steps. Returns the number of steps that move no card.
    fn check_steps(pictures: &[Picture], id: &str) -> usize {
        for (step, picture) in pictures.iter().enumerate() {
            let first = &picture.panels[0];
            for panel in &picture.panels {
                assert_eq!(cards(panel), cards(first), "{id}, step {step}");
                assert_eq!(panel.layout, first.layout, "{id}, step {step}");
                let mut running = panel.columns.iter().filter(|column| column.is_running);
                assert!(running.all(|column| column.stores.len() == 1), "{id}, step {step}");
            }
        }

        let mut steady_steps = 0;
        for (step, [before, after]) in pictures.array_windows().enumerate() {
            if may_arrange_anew(before, after) {
                continue;
            }
            let (before, after) = (&before.panels[0], &after.panels[0]);
            let mut kept_cards = cards(after);
            kept_cards.retain(|card| cards(before).contains(card));
            assert_eq!(kept_cards, cards(before), "{id}, after step {step}");
            // Only a new store makes the others move aside.
            if after.columns.len() == before.columns.len() {
                assert_eq!(after.layout.cards, before.layout.cards, "{id}, after step {step}");
                steady_steps += 1;
            }
        }
        steady_steps
    }
}
