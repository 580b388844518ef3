//! Finds the Region weights (`pd-ctl store weight`) under which PD's balancer leaves a sample as it
//! is.
//!
//! Most samples need none. But a store that is alone in its zone has to share a Region with many
//! others, and so holds more replicas than they do. PD would move those replicas within seconds,
//! and with them the worst cases that the survival table has announced.

use sim::StoreId;
use sim::setting::RATIO_ONE;
use sim::sorted::SortedMap;

use super::cover::CoveringRegions;

/// By how many thousandths PD's scores may deviate from the number of replicas. A fuller disk
/// counts slightly more for each.
const SCORE_DEVIATION: u64 = 5;

#[derive(Clone, Copy)]
struct StoreLoad {
    replicas: u64,
    /// In thousandths.
    weight: u64,
}

impl StoreLoad {
    /// Whether the balancer would move a replica from this store to `target`: the store scores
    /// higher even with one replica less, and `target` with one more. PD: `shouldBalance`.
    fn is_fuller_than(self, target: StoreLoad) -> bool {
        let deviation = if self.weight == target.weight { 0 } else { SCORE_DEVIATION };
        (self.replicas - 1) * target.weight * (RATIO_ONE + deviation)
            > (target.replicas + 1) * self.weight * RATIO_ONE
    }
}

/// The stores that need a weight other than 1, with that weight in thousandths.
pub(super) fn balancing_weights(covers: &[&CoveringRegions]) -> SortedMap<StoreId, u64> {
    let mut loads: SortedMap<StoreId, StoreLoad> = SortedMap::new();
    let mut possible_moves = Vec::new();
    for cover in covers {
        for store in cover.placer().stores() {
            loads.entry(*store).or_insert(StoreLoad { replicas: 0, weight: RATIO_ONE });
        }
        for region in cover.regions() {
            for store in region {
                loads.get_mut(store).expect("it is a store of the placer").replicas += 1;
            }
            possible_moves.extend(cover.placer().possible_moves(region));
        }
    }

    // A weight lowers a store's score to that of the target, which can make it a target in turn.
    while let Some((from, to)) =
        possible_moves.iter().find(|(from, to)| loads[from].is_fuller_than(loads[to]))
    {
        let (StoreLoad { replicas, weight }, target) = (loads[from], loads[to]);
        let matching_weight = (replicas * target.weight).div_ceil(target.replicas.max(1));
        // The weight has to grow, or the loop would not end.
        loads.insert(*from, StoreLoad { replicas, weight: matching_weight.max(weight + 1) });
    }

    let changed = loads.iter().filter(|(_, load)| load.weight != RATIO_ONE);
    changed.map(|(store, load)| (*store, load.weight)).collect()
}
