//! Pictures of small and large clusters.

use sim::command::MachineCommand;
use sim::region::Key;
use sim::traffic::TrafficContent;
use sim::{Cluster, Command, Millis, RegionId, Release, Setup, StoreId, TableId};

use super::*;
use crate::Projector;
use crate::judgement::{RegionHealth, region_health};
use crate::scene::{Amount, Grade, SceneOverrides};
use crate::state::project::testing::{region, two_tables};

const PAGE: Size = Size::new(1_000, 480);
const FRAME: Size = Size::new(320, 240);

fn started(setup: &Setup) -> Cluster {
    let mut cluster =
        Cluster::new(setup, Release::V8_5_8.behaviors(), 1).expect("the setup is sound");
    cluster.advance(Millis(5_000));
    cluster
}

/// The largest cluster without a map: ten stores in three zones, and 200 Regions.
fn large() -> Setup {
    let mut setup = two_tables();
    let store = |id: u64| {
        let mut store = setup.stores[id as usize % 3].clone();
        (store.meta.id, store.meta.address) = (StoreId(id), format!("10.0.0.{id}:20160"));
        store
    };
    setup.stores = (1..=10).map(store).collect();
    let one = |n: u64| {
        let key = |n: u64| Key::record(TableId(1), n);
        let stores = [1 + n % 3, 4 + n % 4, 8 + n / 12 % 3];
        region(100 + 10 * n, &stores, key(n), key(n + 1))
    };
    setup.regions = (0..200).map(one).collect();
    setup
}

fn stop(cluster: &mut Cluster, stores: &[u64]) {
    let stores = stores.iter().copied().map(StoreId).collect();
    cluster.apply(&Command::StopStores(stores)).expect("the stores run");
}

fn panel(cluster: &Cluster, scene: &Scene, size: Size) -> Panel {
    let view = Projector::default().project(cluster);
    let side = PanelInput {
        cluster: 0,
        view: &view,
        detail: &RaftDetail::from_cluster(cluster, &view, scene),
        heading: None,
    };
    compose(&[side], scene, &PictureFocus::default(), size).panels.remove(0)
}

/// Keys without a Region would make the cluster unavailable by themselves.
fn without_gaps() -> Setup {
    let mut setup = two_tables();
    setup.regions[0].region.start = Key::default();
    setup.regions[2].region.start = Key::table_prefix(TableId(2));
    setup.regions[2].region.end = Key::default();
    setup
}

fn close_to(region: u64) -> Scene {
    Scene::with_zoom(ZoomLevel::Region(RegionId(region)))
}

fn cut(cluster: &mut Cluster, from: &[u64], to: &[u64]) {
    let ids = |ids: &[u64]| ids.iter().copied().map(StoreId).collect::<Vec<_>>();
    let links = sim::fault::Links::between(&ids(from), &ids(to));
    cluster.apply(&Command::Cut(links)).expect("the stores exist");
}

#[test]
fn a_leader_without_a_majority_is_stranded_and_takes_no_writes() {
    let mut cluster = started(&two_tables());
    stop(&mut cluster, &[3, 4]);
    let panel = panel(&cluster, &Scene::default(), PAGE);
    let writes: Vec<bool> = panel.blocks.iter().map(|block| block.accepts_writes).collect();
    assert_eq!(writes, [true, false]);
    let marks: Vec<ReplicaState> =
        panel.blocks[1].rows[0].members.iter().map(|one| one.state).collect();
    assert_eq!(marks, [ReplicaState::StrandedLeader, ReplicaState::Stopped, ReplicaState::Stopped]);
}

#[test]
fn each_side_of_a_partition_is_a_group_and_a_single_cut_link_is_named() {
    let mut cluster = started(&two_tables());
    cut(&mut cluster, &[1], &[2]);
    let columns = panel(&cluster, &Scene::default(), PAGE).columns;
    assert!(columns.iter().all(|column| column.partition == 0));
    assert_eq!(columns[1].badges, [FaultBadge::NoLink(StoreId(1))]);

    cut(&mut cluster, &[1], &[3, 4]);
    cut(&mut cluster, &[4], &[2, 3]);
    let panel = panel(&cluster, &Scene::default(), PAGE);
    let groups: Vec<usize> = panel.columns.iter().map(|column| column.partition).collect();
    assert_eq!(groups, [1, 0, 0, 2]);
    let is_cut_off = |at: usize| panel.columns[at].badges == [FaultBadge::CutOff];
    assert_eq!([0, 1, 2, 3].map(is_cut_off), [true, false, false, true]);
    let on_first = panel.rows().flat_map(|row| &row.members).filter(|it| it.column == 0);
    let marks: Vec<_> = on_first.map(|member| member.state).collect();
    assert!(
        marks.contains(&ReplicaState::StrandedLeader) && !marks.contains(&ReplicaState::Leader)
    );
}

#[test]
fn many_regions_are_folded_without_losing_or_mixing_regions() {
    let mut cluster = started(&large());
    stop(&mut cluster, &[1, 4]);
    let view = Projector::default().project(&cluster);
    let rows = view.matrix.rows.iter();
    let broken =
        rows.filter(|row| region_health(row, &view.matrix) == RegionHealth::Broken).count();
    assert!(broken > 0);
    for size in [PAGE, FRAME, Size::new(0, 0)] {
        let panel = panel(&cluster, &Scene::default(), size);
        assert_eq!(panel.columns.iter().map(|one| one.stores.len()).sum::<usize>(), 10);
        let rest = panel.hidden_regions.unwrap_or_default();
        let shown: usize = panel.rows().map(|row| row.regions.len()).sum();
        assert_eq!(shown + rest.regions, 200);
        let shown_broken = panel.rows().filter(|row| row.health == RegionHealth::Broken);
        let shown_broken: usize = shown_broken.map(|row| row.regions.len()).sum();
        assert!(shown_broken > 0, "broken Regions come forward");
        assert_eq!(shown_broken + rest.broken, broken);
        let column = |store| panel.columns.iter().position(|one| one.stores.contains(&store));
        for row in panel.rows() {
            let drawn: Vec<_> = row.members.iter().map(|member| Some(member.column)).collect();
            for region in &row.regions {
                let peers = &cluster.newest_region(*region).expect("it has a peer").peers;
                let mut real: Vec<_> = peers.iter().map(|peer| column(peer.store)).collect();
                real.sort();
                assert_eq!(drawn, real);
            }
        }
    }
}

#[test]
fn a_contrast_compares_row_by_row_and_by_the_value_that_differs() {
    let (healthy, mut broken) = (started(&large()), started(&large()));
    stop(&mut broken, &[1, 4]);
    let views = [&healthy, &broken].map(|cluster| Projector::default().project(cluster));
    assert!(look_alike(&views[0], &views[0]) && !look_alike(&views[0], &views[1]));
    let detail = RaftDetail::default();
    let sides = [0, 1].map(|at| PanelInput {
        cluster: at,
        view: &views[at],
        detail: &detail,
        heading: None,
    });
    let panels = compose(&sides, &Scene::default(), &PictureFocus::default(), PAGE).panels;
    let rows = |at: usize| panels[at].rows().map(|row| &row.regions).collect::<Vec<_>>();
    assert_eq!(rows(0), rows(1));
    let [good, bad] = [0, 1].map(|at| panels[at].measurement.expect("it is a contrast"));
    assert_eq!(
        (good.measure, good.amount, good.grade),
        (ContrastMeasure::Unavailable, Amount::Count(0), Grade::Good)
    );
    assert_eq!(bad.grade, Grade::Broken);
}

#[test]
fn an_election_can_be_followed_and_watching_it_changes_nothing() {
    let (mut watched, mut unwatched) = (started(&two_tables()), started(&two_tables()));
    stop(&mut watched, &[1]);
    stop(&mut unwatched, &[1]);
    let (mut traffic, mut seen, mut longest_wait) = (Traffic::default(), Vec::new(), 0);
    let scene = close_to(10);
    while watched.now() < Millis(45_000) {
        watched.advance(watched.now().after(200));
        let panel = panel(&watched, &scene, PAGE);
        traffic.advance(&watched, 200.0, &panel, scene.layers);
        let dots = traffic.dots(&panel, scene.layers);
        let on_arcs =
            dots.iter().filter(|dot| !dot.is_waiting() && matches!(dot.route, DotRoute::Arc(..)));
        seen.extend(on_arcs.map(|dot| dot.content));
        let members = panel.region_detail.expect("the Region exists").row.members;
        let logs: Vec<ReplicaLog> = members.iter().filter_map(|member| member.log).collect();
        assert_eq!(logs.len(), 3, "a stopped store keeps its log");
        longest_wait =
            logs.iter().filter_map(|log| log.election_timer).fold(longest_wait, |a, b| a.max(b.0));
    }
    seen.dedup();
    let election = [
        TrafficContent::RequestPreVote,
        TrafficContent::Granted,
        TrafficContent::RequestVote,
        TrafficContent::Granted,
    ];
    assert!(seen.windows(4).any(|four| four == election), "{seen:?}");
    assert!(longest_wait >= 9);
    unwatched.advance(watched.now());
    assert_eq!(watched.fingerprint(), unwatched.fingerprint());
}

#[test]
fn in_the_whole_cluster_no_vote_flies_in_a_region_that_has_its_leader() {
    let (mut cluster, scene) = (started(&two_tables()), Scene::default());
    let mut traffic = Traffic::default();
    stop(&mut cluster, &[1]);
    let mut votes_seen = 0;
    while cluster.now() < Millis(45_000) {
        cluster.advance(cluster.now().after(1));
        let is_election_message = |content| {
            matches!(content, TrafficContent::RequestPreVote | TrafficContent::RequestVote)
        };
        // Only the moments of an election are drawn, which keeps the test quick.
        let now = cluster.now();
        let mut recent = cluster.traffic().since(0).filter(|sent| now <= sent.sent_at.after(50));
        if !recent.any(|message| is_election_message(message.content)) {
            continue;
        }

        let panel = panel(&cluster, &scene, PAGE);
        traffic.advance(&cluster, 1.0, &panel, scene.layers);
        for dot in traffic.dots(&panel, scene.layers) {
            if let DotRoute::Row(_, _, index) = dot.route
                && is_election_message(dot.content)
            {
                votes_seen += 1;
                let row = panel.rows().nth(index).expect("a dot has a row");
                assert!(!row.accepts_writes, "at {now:?}: {dot:?}");
            }
        }
    }
    assert!(votes_seen > 0);
}

#[test]
fn a_write_travels_from_the_application_and_lands_when_its_block_arrives() {
    let (mut cluster, scene) = (started(&two_tables()), close_to(10));
    let (mut traffic, shown) = (Traffic::default(), panel(&cluster, &scene, PAGE));
    traffic.advance(&cluster, 2_000.0, &shown, scene.layers);
    let put = sim::TikvTest::Request { region: RegionId(10), request: sim::ClientRequest::Put };
    cluster.apply(&Command::TikvTest(put)).expect("the Region has a leader");
    cluster.advance(cluster.now().after(50));

    // Each entry is the ways of the dots, and the stores whose block has not landed.
    let (mut stages, mut ends) = (Vec::new(), sim::sorted::SortedMap::new());
    for step in 0..12 {
        traffic.advance(&cluster, 100.0, &shown, scene.layers);
        let dots = traffic.dots(&shown, scene.layers);
        for dot in &dots {
            let leg = dot.motion.expect("it flies");
            let end = (leg.to, (100.0 * f64::from(step) + leg.delay_ms + leg.duration_ms).round());
            assert_eq!(*ends.entry(dot.id).or_insert(end), end, "a flight is handed over once");
        }
        let routes: Vec<_> = dots.iter().filter(|it| !it.is_waiting()).map(|it| it.route).collect();
        stages.push((routes, traffic.entries_in_flight().len()));
    }
    stages.dedup();
    let to_followers = vec![DotRoute::Arc(0, 1), DotRoute::Arc(0, 2)];
    assert_eq!(stages, [(vec![DotRoute::FromApp(0)], 3), (to_followers, 2), (Vec::new(), 0)]);
}

#[test]
fn a_dot_on_a_slow_link_changes_its_pace_only_with_the_clock() {
    let (mut cluster, scene) = (started(&two_tables()), close_to(10));
    let links = sim::fault::Links::between(&[StoreId(1)], &[StoreId(2)]);
    cluster.apply(&Command::Delay { links, by_ms: 4_000 }).expect("the stores exist");
    let (mut traffic, shown) = (Traffic::default(), panel(&cluster, &scene, PAGE));
    traffic.advance(&cluster, 100.0, &shown, scene.layers);
    let put = sim::TikvTest::Request { region: RegionId(10), request: sim::ClientRequest::Put };
    cluster.apply(&Command::TikvTest(put)).expect("the Region has a leader");

    // Lets half a second of the viewer's time pass. Returns the changes, and the tenths left.
    let mut watch = |speed: u64| {
        for _ in 0..5 {
            cluster.advance(cluster.now().after(100 * speed));
            traffic.advance(&cluster, 100.0, &shown, scene.layers);
        }
        let leg = traffic.dots(&shown, scene.layers).iter().find(|dot| dot.is_slow)?.motion?;
        Some((leg.pace_changes, (leg.duration_ms / 100.0).round()))
    };
    assert_eq!([watch(1), watch(1)], [Some((0, 35.0)), Some((0, 30.0))]);
    assert_eq!(watch(0), Some((1, 0.0)));
    assert_eq!(watch(2), Some((2, 10.0)));
}

#[test]
fn a_scene_about_lookups_spells_out_the_newest_one() {
    let mut cluster = started(&two_tables());
    stop(&mut cluster, &[3]);
    cluster.advance(Millis(80_000));
    assert_eq!(panel(&cluster, &Scene::default(), PAGE).lookup, None);
    let scene =
        Scene { subject: SceneSubject::Lookups, stores: vec![StoreId(1)], ..Scene::default() };
    let panel = panel(&cluster, &scene, PAGE);
    let lookup = panel.lookup.expect("the address of store 3 has expired");
    assert_eq!((lookup.target, lookup.answer), (StoreId(3), Ok("10.0.0.3:20160".to_owned())));
    assert_eq!(panel.columns[0].cache[0].state, CacheState::Dialing);
}

#[test]
fn the_visitors_distance_and_layers_hold_in_every_scene() {
    let mut choice = SceneOverrides::default();
    assert_eq!(choice.apply_to(close_to(10)), close_to(10));
    choice.set_layer(Layer::Disks, true);
    choice.set_layer(Layer::Messages, false);
    choice.zoom = Some(ZoomLevel::Cluster);
    for scene in [close_to(10), Scene::default()] {
        let chosen = choice.apply_to(scene);
        assert_eq!(chosen.zoom, ZoomLevel::Cluster);
        assert_eq!(chosen.layers.iter().collect::<Vec<_>>(), [Layer::Disks]);
    }
}

#[test]
fn targets_are_read_as_they_are_written() {
    let all = "switch:5 switch:1,2 store:5 stores:1,2 pd table:1 region:3 peer:3:5 cache:5:2 \
        link:5 more cell:7:3 member:2";
    for text in all.split(' ') {
        assert_eq!(
            ClickTarget::parse(text).map(|target| target.to_string()).as_deref(),
            Some(text)
        );
    }
    for text in ["", "stores:", "switch:-1", "peer:3", "pd:1"] {
        assert_eq!(ClickTarget::parse(text), None);
    }
}

#[test]
fn full_disks_are_shown_and_stop_writes_once_they_are_a_majority() {
    let mut cluster = started(&without_gaps());
    for (store, health) in [(1, Health::Degraded), (2, Health::Unavailable)] {
        let fill = MachineCommand::FillDisk { store: StoreId(store), percent: 100 };
        cluster.apply(&Command::Machine(fill)).expect("the store exists");
        let picture = panel(&cluster, &Scene::default(), PAGE);
        assert_eq!(
            picture.columns[0].badges,
            [FaultBadge::DiskFull],
            "without the layer, a sign says it"
        );
        let view = Projector::default().project(&cluster);
        assert!(Scene::for_free_play(&[&view], ZoomLevel::Cluster).layers.has(Layer::Disks));
        let percents = picture.columns.iter().map(|column| column.disk_percent);
        assert_eq!(percents.sum::<u64>(), 100 * store);
        assert_eq!(picture.blocks[0].accepts_writes, health != Health::Unavailable);
        assert_eq!(Verdict::from_view(&view).health, health);
    }
}

#[test]
fn a_stopped_member_of_pd_is_shown_and_writes_stop_with_its_majority() {
    use crate::state::cluster_view::MemberRole::{Follower, Leader, Leaderless, Stopped};
    let mut cluster = started(&without_gaps());
    let staged = Scene { is_authored: true, ..Scene::default() };
    assert_eq!(panel(&cluster, &staged, PAGE).components, None);
    for (member, roles, code, health) in [
        (3, [Leader, Follower, Stopped], None, Health::Degraded),
        (1, [Stopped, Leaderless, Stopped], Some(9001), Health::Unavailable),
    ] {
        let stop = sim::PdCommand::StopMembers(vec![sim::PdMemberId(member)]);
        cluster.apply(&stop.into()).expect("the member runs");
        let view = Projector::default().project(&cluster);
        assert_eq!(Verdict::from_view(&view).health, health);
        for scene in [&staged, &Scene::for_free_play(&[&view], ZoomLevel::Cluster)] {
            let picture = panel(&cluster, scene, PAGE);
            assert_eq!(picture.blocks[0].accepts_writes, code.is_none());
            let shown = picture.components.expect("it appears by itself");
            assert_eq!(shown.members.iter().map(|it| it.role).collect::<Vec<_>>(), roles);
            assert_eq!(shown.error.map(|error| error.code()), code);
        }
    }
}

#[test]
fn cards_count_their_replicas_and_leaders_even_when_folded() {
    let cluster = started(&large());
    let columns = panel(&cluster, &Scene::default(), FRAME).columns;
    assert!(columns.len() < 10, "the stores are folded");
    assert_eq!(columns.iter().map(|column| column.replicas).sum::<usize>(), 600);
    assert_eq!(columns.iter().map(|column| column.leaders).sum::<usize>(), 200);
}
