//! What was cut is never taken for complete. Random damage is tested in `diagnosis`, which also
//! makes a report of whatever was read.

use cluster_files::Snapshot;
use sim::StoreId;

use crate::samples::read;
use crate::samples::shapes::{REGIONS, STORES};
use crate::summary;

mod slow {
    use super::*;

    #[test]
    fn what_was_cut_is_never_taken_for_complete() {
        let whole = summary(&read(&[("it", REGIONS.as_bytes()), ("stores", STORES.as_bytes())]));
        let indented =
            REGIONS.replace(",\"", ",\n  \"").replace("[{", "[\n{").replace("}]", "}\n]");
        for text in [REGIONS, &indented] {
            for at in 0..text.len() {
                for part in [&text[..at], &text[at..]] {
                    let snapshot = read(&[("it", part.as_bytes()), ("stores", STORES.as_bytes())]);
                    let understood = summary(&snapshot);
                    assert!(!snapshot.is_complete() || understood == whole, "{part}\n{understood}");
                }
            }
        }
    }

    /// A cluster that was given in full, but for its stores.
    #[test]
    fn a_store_that_was_cut_off_is_missed() {
        let whole = read(&[("it", STORES.as_bytes()), ("regions", REGIONS.as_bytes())]);
        for at in 0..STORES.len() {
            for part in [&STORES[..at], &STORES[at..]] {
                let snapshot = read(&[("it", part.as_bytes()), ("regions", REGIONS.as_bytes())]);
                let states = |snapshot: &Snapshot| -> Vec<_> {
                    snapshot.stores.iter().map(|(id, store)| (*id, store.status)).collect()
                };
                let is_known = |id: &StoreId| snapshot.stores.contains_key(id);
                let is_said = !whole.stores.keys().all(is_known) && !snapshot.problems.is_empty();
                let is_same = states(&snapshot) == states(&whole);
                assert!(!snapshot.is_complete() || is_same || is_said, "{part}");
            }
        }
    }
}
