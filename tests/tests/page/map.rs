//! A large cluster is a map, and at the other distances only the stores that take part.

use std::collections::BTreeSet;
use std::fmt::Write;

use figure::drawing::{ControlRole, Drawing, Shape};
use page_model::choices::screen::ScreenMsg;
use page_model::choices::viewing::ViewMsg;
use sim::{RegionId, Release, StoreId};
use tests::screen::Screen;
use tests::script::cluster_of;
use view::judgement::worst_regions;
use view::picture::{
    CellState, ClickTarget, ClusterMap, LayoutRect, PanelInput, Picture, PictureFocus, Presence,
    RaftDetail, Size, TileDetail, recompose,
};
use view::scene::{Scene, SceneSubject, ZoomLevel};
use view::state::cluster_view::RegionRow;
use view::{ClusterView, EntityRef, Lang};

const LAPTOP: Size = Size::new(1_276, 460);
const PHONE: Size = Size::new(364, 474);
const SIZES: [Size; 5] =
    [Size::new(1_800, 720), LAPTOP, Size::new(932, 276), PHONE, Size::new(320, 240)];

/// A cluster in three zones with two racks each. Each machine has two stores: 1 and 2 are in zone
/// `a`, 3 and 4 in `b`, 5 and 6 in `c`, and so on.
fn cluster(store_count: usize, region_count: usize) -> Screen {
    let mut lines = "names hosts\nlocation-labels zone,rack,host\n".to_owned();
    for store in 1..=store_count {
        let machine = (store - 1) / 2;
        let (zone, rack) = (["a", "b", "c"][machine % 3], machine / 3 % 2);
        let _ = writeln!(
            lines,
            "store {store} tikv zone {zone} label rack r{rack} label host kv-{machine} \
             address kv-{machine}.pay.example:{}",
            20_160 + store % 2,
        );
    }
    lines += "pd 1 zone a\npd 2 zone b\npd 3 zone c\n";
    let _ = write!(lines, "table 100 shop.orders regions {region_count}");
    let mut screen = Screen::opening(cluster_of("large", &lines), &[Release::V8_5_8]);
    screen.enter("wait 15s");
    screen
}

fn picture(
    previous: Option<&Picture>,
    views: &[&ClusterView],
    scene: &Scene,
    size: Size,
) -> Picture {
    let detail = &RaftDetail::default();
    let input = |(cluster, &view)| PanelInput { cluster, view, detail, heading: None };
    let inputs: Vec<_> = views.iter().enumerate().map(input).collect();
    let arrangement = previous.and_then(|previous| previous.arrangement.as_deref());
    recompose(arrangement, &inputs, scene, &PictureFocus::default(), size)
}

fn whole(screen: &Screen, size: Size) -> Picture {
    picture(None, &[screen.view(0)], &Scene::default(), size)
}

fn map_of(picture: &Picture) -> &ClusterMap {
    picture.panels[0].map.as_ref().expect("the cluster is large")
}

fn tile_of(picture: &Picture, store: u64) -> LayoutRect {
    let mut columns = picture.panels[0].columns.iter();
    let index = columns.position(|column| column.stores == [StoreId(store)]);
    map_of(picture).layout.packing.tiles[index.expect("each store has a tile")]
}

/// Stops two voters of the table's first Region, and returns that Region with those stores.
fn stop_majority(screen: &mut Screen) -> (RegionId, [StoreId; 2]) {
    let mut rows = screen.view(0).matrix.rows.iter();
    let row = rows.find(|row| row.table.is_some() && !row.is_index).expect("the table has rows");
    let voters: Vec<StoreId> = row.voters().map(|voter| voter.store).collect();
    let (region, stores) = (row.region, [voters[0], voters[1]]);
    screen.enter(&format!("stop store {},{}; wait 40s", stores[0], stores[1]));
    (region, stores)
}

#[test]
fn the_map_begins_above_ten_stores_or_200_regions() {
    let is_map = |screen: &Screen| whole(screen, LAPTOP).panels[0].map.is_some();
    let mut screen = cluster(10, 4);
    assert!(!is_map(&screen));
    screen.enter("add store 11 tikv zone a");
    assert!(is_map(&screen));

    // Two more Regions have the keys before and after the rows of the table.
    let mut screen = cluster(6, 198);
    assert_eq!(screen.view(0).matrix.rows.len(), 200);
    assert!(!is_map(&screen));
    screen.enter("CREATE TABLE shop.items");
    screen.enter("wait 5s");
    assert!(is_map(&screen));
}

#[test]
fn each_store_and_region_can_be_seen_and_reached_at_any_size() {
    let mut found = Vec::new();
    for store_count in [12, 30, 300] {
        let mut screen = cluster(store_count, 60);
        let (_, stopped) = stop_majority(&mut screen);
        let view = screen.view(0);
        for (size, lang) in SIZES.into_iter().zip(Lang::ALL.into_iter().cycle()) {
            let place = format!("{store_count} stores in {size:?}");
            let picture = whole(&screen, size);
            let drawing = Drawing::from_picture(&picture, lang);
            let faults = tests::drawing::faults(&drawing, size);
            found.extend(faults.into_iter().map(|fault| format!("{place}: {fault}")));

            let label_of = |store| {
                let target = ClickTarget::Entity(EntityRef::Store(store));
                let control = drawing.controls.iter().find(|control| control.target == target);
                &control.expect("each store has a button").label
            };
            for store in view.matrix.stores.iter() {
                let name = store.host_name.as_deref().expect("the stores go by their hosts");
                assert!(label_of(store.id).starts_with(name), "{place}");
            }
            assert!(label_of(stopped[0]).contains(lang.text("picture-stopped")), "{place}");

            let map = map_of(&picture);
            let names = drawing.items.iter().filter(|item| item.part() == "name").count();
            let has_names = map.layout.tile_detail > TileDetail::Bare;
            assert_eq!(names, if has_names { store_count } else { 0 }, "{place}");

            let cells = || map.strips.iter().flat_map(|strip| &strip.cells);
            let regions: usize = cells().map(|cell| cell.region_count).sum();
            assert_eq!(regions, view.matrix.rows.len(), "{place}");
            let failing = cells().filter(|cell| cell.state == CellState::NoWrites);
            let failing: usize = failing.map(|cell| cell.count_in_state).sum();
            assert_eq!(failing, view.matrix.outages.len(), "{place}");
        }
    }
    assert_eq!(found, [""; 0]);
}

#[test]
fn tiles_stand_in_their_frames_and_those_of_one_machine_touch() {
    let picture = whole(&cluster(12, 12), LAPTOP);
    let packing = &map_of(&picture).layout.packing;
    let is_within = |inner: &LayoutRect, outer: &LayoutRect| {
        outer.span.left <= inner.span.left
            && inner.span.right() <= outer.span.right()
            && outer.band.top <= inner.band.top
            && inner.band.bottom() <= outer.band.bottom()
    };
    let mut names = Vec::new();
    for frame in &packing.frames {
        assert!(frame.tiles.iter().all(|tile| is_within(&packing.tiles[*tile], &frame.place)));
        names.extend(frame.group.as_ref().map(|(_, value)| value.as_str()));
    }
    // Each rack has only one machine, which needs no frame.
    assert_eq!(names, ["a", "b", "c"]);
    for (member, zone) in packing.members.iter().zip(&packing.frames) {
        assert!(is_within(member, &zone.place));
    }
    assert!((tile_of(&picture, 1).span.right() - tile_of(&picture, 2).span.left).abs() < 0.01);

    let picture = whole(&cluster(24, 12), LAPTOP);
    let texts: Vec<String> =
        Drawing::from_picture(&picture, Lang::En).texts().map(str::to_owned).collect();
    assert_eq!(texts.iter().filter(|text| *text == "rack r1").count(), 3, "{texts:?}");
}

#[test]
fn shortened_names_still_differ() {
    let mut lines = "names hosts\n".to_owned();
    for store in 0..12 {
        let (engine, zone) = (["tikv", "tiflash"][store / 9], ["a", "b", "c"][store % 3]);
        let host = format!("{}-payments-frankfurt-{zone}{}", &engine[2..], store % 9 / 3);
        let _ = writeln!(lines, "store {} {engine} zone {zone} address {host}:3930", store + 1);
    }
    lines += "table 100 shop.orders regions 12";
    let mut screen = Screen::opening(cluster_of("long", &lines), &[Release::V8_5_8]);
    screen.enter("wait 15s");
    let drawing = Drawing::from_picture(&whole(&screen, PHONE), Lang::En);

    let distinct: BTreeSet<&str> = drawing.texts().filter(|text| text.contains('…')).collect();
    assert_eq!(distinct.len(), 12, "{distinct:?}");
}

#[test]
fn a_table_that_is_cut_short_begins_with_the_regions_in_trouble() {
    let mut screen = cluster(12, 30);
    screen.enter("stop store 12; wait 30s");
    let matrix = &screen.view(0).matrix;
    let is_hit = |row: &RegionRow| row.replica_on(StoreId(12)).is_some();
    let hit_count = matrix.rows.iter().filter(|row| is_hit(row)).count();
    assert!(hit_count > 0 && !matrix.rows[..hit_count].iter().all(|row| is_hit(row)));

    let rows = worst_regions(matrix, hit_count);
    assert_eq!(rows.iter().filter(|row| is_hit(row)).count(), hit_count);
}

#[test]
fn no_tile_moves_through_a_failure_or_a_look_back() {
    let mut screen = cluster(12, 30);
    let earlier = screen.view(0).clone();
    screen.enter("add store 13 tikv zone a; wait 1s");
    let before = whole(&screen, LAPTOP);
    stop_majority(&mut screen);
    screen.enter("fill disk of 12; stop pd 2; wait 30s");

    let after = picture(Some(&before), &[screen.view(0)], &Scene::default(), LAPTOP);
    assert_eq!(map_of(&after).layout, map_of(&before).layout);
    assert_eq!(map_of(&whole(&screen, LAPTOP)).layout, map_of(&before).layout);

    let past = picture(Some(&after), &[&earlier], &Scene::default(), LAPTOP);
    assert_eq!(map_of(&past).layout, map_of(&before).layout);
    let absent = past.panels[0].columns.iter().filter(|column| column.presence == Presence::Absent);
    assert_eq!(absent.count(), 1);
}

#[test]
fn two_releases_have_two_maps_with_the_same_places() {
    let mut screen = cluster(12, 30);
    let healthy = screen.view(0).clone();
    stop_majority(&mut screen);
    let picture = picture(None, &[&healthy, screen.view(0)], &Scene::default(), LAPTOP);
    let maps = [0, 1].map(|index| picture.panels[index].map.as_ref().expect("it is large"));
    assert_eq!(maps[0].layout, maps[1].layout);
    assert_eq!(maps.map(|map| map.counts().contains_key(&CellState::NoWrites)), [false, true]);
    assert_eq!(tests::drawing::faults(&Drawing::from_picture(&picture, Lang::En), LAPTOP), [""; 0]);
}

#[test]
fn a_click_on_a_cell_draws_its_region_and_one_on_a_tile_marks_its_regions() {
    let mut screen = cluster(12, 30);
    screen.send(ScreenMsg::Resized(LAPTOP).into());
    let click = |screen: &mut Screen, target: ClickTarget| {
        screen.send(ScreenMsg::ClickPicture(target, 0, None).into());
        let has_motion = false;
        screen.model.draw_scene(0.0, has_motion);
        screen.model.shown.picture().picture().expect("it was drawn").clone()
    };

    let row = screen.view(0).matrix.rows[7].clone();
    let picture = click(&mut screen, ClickTarget::Cell { place: 7, region: row.region });
    let drawn = &map_of(&picture).region.as_ref().expect("a Region is selected").row;
    assert_eq!(drawn.regions, [row.region]);
    let drawing = Drawing::from_picture(&picture, Lang::En);
    let replicas = drawing.controls.iter().filter(|c| matches!(c.role, ControlRole::Replica(_)));
    assert_eq!(replicas.count(), 3);

    screen.send(ViewMsg::OneRegion.into());
    assert_eq!(screen.model.shown.focus().scene.region(), Some(row.region));
    screen.send(ViewMsg::WholeCluster.into());

    let picture = click(&mut screen, ClickTarget::Entity(EntityRef::Store(StoreId(3))));
    let cells: Vec<_> = map_of(&picture).strips.iter().flat_map(|strip| &strip.cells).collect();
    assert!(cells.iter().any(|cell| cell.is_on_selected_store));
    for cell in cells {
        let has_member = screen.view(0).matrix.has_member(cell.region, StoreId(3));
        assert_eq!(cell.is_on_selected_store, has_member, "{cell:?}");
    }
}

#[test]
fn the_other_distances_draw_only_the_stores_that_take_part() {
    let mut screen = cluster(30, 40);
    let (region, _) = stop_majority(&mut screen);
    let view = screen.view(0);
    let members: Vec<Vec<StoreId>> = view
        .matrix
        .row(region)
        .map(|row| row.replicas().map(|replica| vec![replica.store]).collect())
        .expect("the Region exists");

    for size in [LAPTOP, PHONE] {
        let close_up = picture(None, &[view], &Scene::with_zoom(ZoomLevel::Region(region)), size);
        let panel = &close_up.panels[0];
        let cards: Vec<_> = panel.columns.iter().map(|column| column.stores.clone()).collect();
        assert_eq!(cards, members);
        assert_eq!(panel.undrawn_stores.len(), 27);
        let drawing = Drawing::from_picture(&close_up, Lang::En);
        assert!(drawing.summary.contains("Stores: 30"), "{}", drawing.summary);
        // The zones of the stopped stores have others that run.
        let mut zones = drawing.items.iter().filter(|item| item.part() == "zone");
        assert!(zones.all(|zone| zone.colors().eq([figure::drawing::Color::Sunk])));

        let ranges = picture(None, &[view], &Scene::with_zoom(ZoomLevel::KEY_RANGES), size);
        let panel = &ranges.panels[0];
        assert!(panel.columns.iter().all(|column| column.has_own_name()));
        assert!(
            !panel.key_ranges.as_ref().expect("it is drawn").hidden_stores.has_replica_in_window
        );
    }

    let lookups = Scene { subject: SceneSubject::Lookups, ..Scene::default() };
    let lookups = picture(None, &[view], &lookups, LAPTOP);
    assert!(lookups.panels[0].map.is_none() && lookups.panels[0].columns.len() <= 3);
}

#[test]
fn a_card_has_its_name_at_any_width() {
    let mut lines = "names hosts\n".to_owned();
    for (store, zone) in (1..=9).zip(["fra", "ams", "par"].into_iter().cycle()) {
        let _ = writeln!(lines, "store {store} tikv zone {zone} address kv-{zone}-0{store}:20160");
    }
    lines += "store 10 tiflash zone ams address flash-ams:3930\ntable 100 shop.orders";
    let screen = Screen::opening(cluster_of("hosts", &lines), &[Release::V8_5_8]);
    for width in (700..1_300).step_by(20) {
        let picture = whole(&screen, Size::new(width, 460));
        let drawing = Drawing::from_picture(&picture, Lang::En);
        let names = drawing.items.iter().filter(|item| {
            item.part() == "name"
                && matches!(&item.shape, Shape::Text(text) if text.content.len() > 1)
        });
        assert_eq!(names.count(), picture.panels[0].columns.len(), "{width} px");
    }
}
