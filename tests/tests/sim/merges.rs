//! Splits and merges at any moment of many faults: no invariant is broken, and in the end every
//! store has the same regions and no merge is under way. Single cases are in `scripts/split` and
//! `scripts/merge`.

use sim::ids::{MINUTE, SECOND};
use sim::prng::Prng;
use sim::region::Region;
use sim::{Release, StoreId, TableId};
use tests::rig::Rig;

/// The table that regions 20 and 30 are of.
const TABLE: TableId = TableId(45);

const CLUSTER: &str = "\
max-replicas 3
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
store 3 tikv address 10.0.0.3:20160
store 7 tiflash address 10.0.0.7:3930
table 45 test.t tiflash 1
region 10 keys ..7480000000000000FF2D5F720000000000FA voters 1 2 3
region 20 table test.t rows ..4000 leader 1 size 90 voters 1 2 3 learners 7
region 30 table test.t rows 4000.. leader 2 voters 1 2 3 learners 7
region 40 after test.t voters 1 2 3
";

/// The cluster 20 s after its start.
fn started(seed: u64) -> Rig {
    let mut rig = Rig::new(CLUSTER, Release::V8_5_8.behaviors(), seed);
    rig.wait(20 * SECOND);
    rig
}

/// The regions of the table's rows that a running store has peers of, by range.
fn regions_on(rig: &Rig, store: u64) -> Vec<Region> {
    let store = rig.cluster.store(StoreId(store)).expect("it is there");
    let peers = store.peers().filter(|peer| peer.is_initialized());
    let mut regions: Vec<Region> = peers.map(|peer| (**peer.region()).clone()).collect();
    regions.retain(|region| region.start.table() == Some(TABLE));
    regions.sort_by(|a, b| a.start.cmp(&b.start));
    regions
}

/// Every store has the same regions; each has a leader, and none is being merged.
fn assert_settled(rig: &Rig, hint: &str) {
    let all = regions_on(rig, 1);
    for store in [2, 3, 7] {
        assert_eq!(regions_on(rig, store), all, "{hint}, store {store}");
    }
    for region in &all {
        let leader = rig.cluster.leader_of(region.id);
        let leader = leader.unwrap_or_else(|| panic!("{hint}: nobody leads {}", region.id));
        assert_eq!(leader.merging_into(), None, "{hint}: {} is being merged", region.id);
    }
    let is_whole = all.windows(2).all(|pair| pair[0].end == pair[1].start);
    assert!(is_whole, "{hint}: {all:?}");
}

/// A command or a fault; many are refused.
fn action(rig: &Rig, prng: &mut Prng) -> String {
    let known: Vec<u64> = rig
        .cluster
        .pd()
        .regions()
        .filter(|info| info.region.start.table() == Some(TABLE))
        .map(|info| info.region.id.0)
        .collect();
    let region = if known.is_empty() { 20 } else { prng.one_of(&known) };
    let other = if known.is_empty() { 30 } else { prng.one_of(&known) };
    let store = prng.one_of(&[1, 2, 3]);
    let peer = prng.one_of(&[1, 2, 3, 7]);
    match prng.below(14) {
        0 | 1 => format!("operator add split-region {region} --policy=scan"),
        2..=5 => format!("operator add merge-region {region} {other}"),
        6 => format!("operator remove {region}"),
        7 => format!("operator add transfer-leader {region} {store}"),
        8 => format!("stop store {peer}"),
        9 => format!("start store {peer}"),
        10 => format!("cut {store} {}", prng.one_of(&["7", "1", "2,7", "3"])),
        11 => format!("drop MsgAppend region {region} {store} {peer}"),
        12 => format!("delay {store} {peer} {}ms", 100 + prng.below(4_000)),
        _ => "heal".to_owned(),
    }
}

fn random_faults(seed: u64) {
    let mut prng = Prng::new(seed);
    let mut rig = started(seed);
    rig.ask("load test.t 2/s");
    for _ in 0..40 {
        let line = action(&rig, &mut prng);
        // A refusal is as good: it leaves no trace.
        let _refused = rig.try_ask(&line).is_err();
        let most = prng.one_of(&[50, 3 * SECOND, 30 * SECOND]);
        rig.wait(prng.between(1, most));
    }
    rig.ask("heal");
    for store in [1, 2, 3, 7] {
        let _runs = rig.try_ask(&format!("start store {store}")).is_err();
    }
    rig.wait(25 * MINUTE);
    assert_settled(&rig, &format!("seed {seed}"));
}

#[test]
fn a_merge_survives_a_crash_of_a_leader_at_any_moment() {
    for ms in (0..60).chain((60..4_000).step_by(130)) {
        let mut rig = started(5);
        rig.ask("operator add merge-region 20 30");
        rig.wait(ms);
        let store = if ms % 2 == 0 { 1 } else { 2 };
        rig.ask(&format!("stop store {store}"));
        rig.wait(MINUTE);
        rig.ask(&format!("start store {store}"));
        rig.wait(2 * MINUTE);
        assert_settled(&rig, &format!("after {ms} ms"));
    }
}

mod random {
    use super::*;

    #[test]
    fn splits_and_merges_end_well_under_random_faults() {
        seeds::range(20).for_each(|seed| random_faults(seed + 1));
    }
}
