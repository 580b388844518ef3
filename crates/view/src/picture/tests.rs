//! Pictures of small and large clusters.

use sim::command::MachineCommand;
use sim::region::Key;
use sim::traffic::Content;
use sim::{Cluster, Command, Millis, RegionId, Release, Setup, StoreId, TableId};

use super::*;
use crate::Projector;
use crate::guide::{Health, Verdict};
use crate::state::project::testing::{region, two_tables};

const PAGE: Size = Size { width: 660, height: 480 };
const FRAME: Size = Size { width: 320, height: 230 };

fn started(setup: &Setup) -> Cluster {
    let mut cluster = Cluster::new(setup, Release::V8_5_8.knobs(), 1).expect("the setup is sound");
    cluster.advance(Millis(5_000));
    cluster
}

/// 40 stores in three zones, and 300 Regions.
fn large() -> Setup {
    let mut setup = two_tables();
    let store = |id: u64| {
        let mut store = setup.stores[id as usize % 3].clone();
        (store.meta.id, store.meta.address) = (StoreId(id), format!("10.0.0.{id}:20160"));
        store
    };
    setup.stores = (1..=40).map(store).collect();
    let one = |n: u64| {
        let key = |n: u64| Key::record(TableId(1), n);
        let stores = [1 + n % 13, 14 + n % 11, 25 + n % 16];
        region(100 + 10 * n, &stores, key(n), key(n + 1))
    };
    setup.regions = (0..300).map(one).collect();
    setup
}

fn stop(cluster: &mut Cluster, stores: &[u64]) {
    let stores = stores.iter().copied().map(StoreId).collect();
    cluster.apply(&Command::StopStores(stores)).expect("the stores run");
}

fn picture(cluster: &Cluster, focus: &Focus, size: Size) -> Picture {
    let view = Projector::default().project(cluster);
    compose(&[(&view, &Detail::of(cluster, focus.open))], focus, size).remove(0)
}

fn opening(region: u64) -> Focus {
    Focus { open: Some(RegionId(region)), ..Focus::default() }
}

#[test]
fn a_leader_without_a_majority_takes_no_writes() {
    let mut cluster = started(&two_tables());
    stop(&mut cluster, &[3, 4]);
    let picture = picture(&cluster, &Focus::default(), PAGE);
    let writes: Vec<bool> = picture.blocks.iter().map(|block| block.accepts_writes).collect();
    assert_eq!(writes, [true, false]);
    let marks: Vec<Mark> = picture.blocks[1].rows[0].members.iter().map(|one| one.mark).collect();
    assert_eq!(marks, [Mark::Leader, Mark::Stopped, Mark::Stopped]);
}

#[test]
fn a_large_cluster_is_folded_without_losing_or_mixing_regions() {
    let mut cluster = started(&large());
    stop(&mut cluster, &[1, 14]);
    for size in [PAGE, FRAME, Size { width: 0, height: 0 }] {
        let picture = picture(&cluster, &Focus::default(), size);
        assert!(picture.columns.len() <= size.most_columns());
        assert_eq!(picture.columns.iter().map(|one| one.stores.len()).sum::<usize>(), 40);
        let shown: usize = picture.rows().map(|row| row.regions.len()).sum();
        assert_eq!(shown + picture.rest.map_or(0, |rest| rest.regions), 300);
        assert!(picture.blocks[0].rows[0].is_failing, "what is broken comes first");
        let column = |store| picture.columns.iter().position(|one| one.stores.contains(&store));
        for row in picture.rows() {
            assert!(row.band.bottom() <= picture.layout.rows.bottom() + 0.01);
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
fn two_clusters_compare_row_by_row() {
    let (healthy, mut broken) = (started(&large()), started(&large()));
    stop(&mut broken, &[1]);
    let [a, b] = [&healthy, &broken].map(|cluster| Projector::default().project(cluster));
    assert!(look_alike(&a, &a) && !look_alike(&a, &b));
    let detail = Detail::default();
    let pictures = compose(&[(&a, &detail), (&b, &detail)], &Focus::default(), PAGE);
    let rows = |at: usize| Vec::from_iter(pictures[at].rows().map(|row| (&row.regions, row.band)));
    assert_eq!(rows(0), rows(1));
}

#[test]
fn an_election_can_be_followed_and_watching_it_changes_nothing() {
    let (mut watched, mut unwatched) = (started(&two_tables()), started(&two_tables()));
    stop(&mut watched, &[1]);
    stop(&mut unwatched, &[1]);
    let (mut traffic, mut seen, mut longest_wait) = (Traffic::default(), Vec::new(), 0);
    while watched.now() < Millis(45_000) {
        watched.advance(watched.now().after(200));
        let picture = picture(&watched, &opening(10), PAGE);
        traffic.advance(&watched, 200.0, &picture);
        let dots = traffic.dots();
        let on_arcs = dots.iter().filter(|dot| matches!(dot.route, Route::Arc(..)));
        seen.extend(on_arcs.map(|dot| dot.content));
        let logs = picture.opened.expect("the Region exists").logs;
        assert_eq!(logs.len(), 3, "a stopped store keeps its log");
        longest_wait =
            logs.iter().filter_map(|log| log.timer).fold(longest_wait, |a, b| a.max(b.0));
    }
    seen.dedup();
    let election =
        [Content::RequestPreVote, Content::Granted, Content::RequestVote, Content::Granted];
    assert!(seen.windows(4).any(|four| four == election), "{seen:?}");
    assert!(9 <= longest_wait);
    unwatched.advance(watched.now());
    assert_eq!(watched.fingerprint(), unwatched.fingerprint());
}

#[test]
fn the_address_of_a_stopped_store_expires_and_is_looked_up_again() {
    let mut cluster = started(&two_tables());
    stop(&mut cluster, &[3]);
    let (mut left, mut lookups) = (Vec::new(), Vec::new());
    while cluster.now() < Millis(80_000) {
        cluster.advance(cluster.now().after(1_000));
        let picture = picture(&cluster, &Focus::default(), PAGE);
        let entry = picture.columns[0].cache.iter().find(|entry| entry.target == StoreId(3));
        left.push(entry.expect("store 1 has sent to store 3").seconds_left);
        lookups.extend(picture.lookup.map(|lookup| lookup.answer));
    }
    assert!(left.windows(2).any(|pair| pair[0] <= 1 && 58 < pair[1]), "{left:?}");
    assert!(lookups.contains(&Ok("10.0.0.3:20160".to_owned())));
}

#[test]
fn targets_are_read_as_they_are_written() {
    for text in "switch:5 store:5 stores:1,2 pd table:1 region:3 peer:3:5 cache:5:2".split(' ') {
        assert_eq!(Target::parse(text).map(|target| target.to_string()).as_deref(), Some(text));
    }
    for text in ["", "stores:", "switch:-1", "peer:3", "pd:1"] {
        assert_eq!(Target::parse(text), None);
    }
}

#[test]
fn full_disks_are_shown_and_stop_writes_once_they_are_a_majority() {
    // Keys without a Region would make the cluster unavailable by themselves.
    let mut setup = two_tables();
    setup.regions[0].region.start = Key::default();
    setup.regions[2].region.start = Key::table_prefix(TableId(2));
    setup.regions[2].region.end = Key::default();
    let mut cluster = started(&setup);
    for (store, health) in [(1, Health::Degraded), (2, Health::Unavailable)] {
        let fill = MachineCommand::FillDisk { store: StoreId(store), percent: 100 };
        cluster.apply(&Command::Machine(fill)).expect("the store exists");
        let picture = picture(&cluster, &Focus::default(), PAGE);
        let percents = picture.columns.iter().map(|column| column.disk_percent);
        assert_eq!(percents.sum::<u64>(), 100 * store);
        assert_ne!(
            picture.blocks[0].accepts_writes,
            cluster.refuses_writes_for_space(RegionId(10))
        );
        assert_eq!(Verdict::of(&Projector::default().project(&cluster)).health, health);
    }
}
