//! The search for the stores to bring back stays within its limit of effort.

use std::collections::BTreeSet;

use diagnosis::recovery::bring_back::{BringBack, ShortagePatterns};
use sim::StoreId;
use sim::health::quorum::VoterShortage;

/// Regions with this many voters on 30 failed stores and 2 living ones.
fn patterns(regions: u64, voters: usize, seed: u64) -> ShortagePatterns {
    let mut drawn = seed;
    let mut patterns = ShortagePatterns::new();
    for _ in 0..regions {
        let mut stores = BTreeSet::new();
        while stores.len() < voters {
            drawn = drawn.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            stores.insert(StoreId((drawn >> 33) % 32));
        }
        let dead: Vec<StoreId> = stores.into_iter().filter(|store| store.0 < 30).collect();
        if let Some(missing @ 1..) = dead.len().checked_sub((voters - 1) / 2) {
            *patterns.entry(vec![VoterShortage { dead, missing }]).or_default() += 1;
        }
    }
    patterns
}

mod slow {
    use super::*;

    #[test]
    fn thirty_failed_stores_do_not_reach_the_limit() {
        let stores: Vec<StoreId> = (0..30).map(StoreId).collect();
        for voters in [3, 5] {
            for regions in [10, 100, 1_000, 3_000] {
                let patterns = patterns(regions, voters, regions);
                let found = BringBack::new(&patterns, &stores);
                assert_eq!(found.no_set_reason, None, "{regions} Regions with {voters} voters");
            }
        }
    }
}
