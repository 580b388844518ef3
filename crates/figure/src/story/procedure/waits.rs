//! Words the waits of a procedure as instructions to an operator.

use scenario::{Bound, ClusterMeasure, Condition, Wait};
use sim::StoreId;
use sim::ids::{MINUTE, SECOND};
use text::{Lang, text};
use view::state::cluster_view::StoreView;
use view::words::phrases;

/// A wait as a sentence. Short times are given in seconds, and longer ones in minutes.
pub(super) fn instruction(wait: &Wait, lang: Lang) -> String {
    match wait {
        Wait::Until { condition, .. } => wait_instruction(condition, lang),
        Wait::For(ms) if *ms < 2 * MINUTE => {
            text!(lang, "cure-wait-seconds", count = ms.div_ceil(SECOND))
        }
        Wait::For(ms) => text!(lang, "cure-wait-minutes", count = ms.div_ceil(MINUTE)),
    }
}

/// Adds the host to the first of `stores` that the sentence names, as in "tikv-4 (store 4)".
pub(super) fn with_host(sentence: String, stores: &[&StoreView], lang: Lang) -> String {
    for (store, host) in stores.iter().map(|store| (store.id, store.host())) {
        let Some((before, after)) = sentence.split_once(&format!("store {store}")) else {
            continue;
        };
        // "store 4" also begins "store 41" and "store 4,5".
        if !after.starts_with(|c: char| c.is_ascii_digit() || c == ',' || c == '、') {
            return format!("{before}{}{after}", text!(lang, "story-host-of-store", host, store));
        }
    }
    sentence
}

/// The instruction to wait until `condition` holds, as a sentence. Most conditions reuse their
/// wording as an exercise's goal; common ones where that does not fit have their own text.
fn wait_instruction(condition: &Condition, lang: Lang) -> String {
    let with_stores = |key, ids: &[StoreId]| {
        let stores = lang.list(&ids.iter().map(StoreId::to_string).collect::<Vec<_>>());
        lang.format(key, &[("count", &ids.len()), ("stores", &stores)])
    };
    let should_hold = true;
    let goal = phrases::describe_goal(condition, should_hold, lang.into());
    match condition {
        Condition::Running(ids) => with_stores("cure-wait-running", ids),
        Condition::Down(ids) => with_stores("cure-wait-down", ids),
        Condition::Disconnected(ids) => with_stores("cure-wait-disconnected", ids),
        Condition::Within(measure, bound) => {
            let bound = describe_bound(bound, lang);
            match measure {
                ClusterMeasure::Leaders(store) => text!(lang, "cure-wait-leaders", store, bound),
                ClusterMeasure::Regions(store) => text!(lang, "cure-wait-regions", store, bound),
                ClusterMeasure::Replicas(table) => text!(lang, "cure-wait-replicas", table, bound),
                ClusterMeasure::Zones(table) => text!(lang, "cure-wait-zones", table, bound),
                ClusterMeasure::Progress(table) => text!(lang, "cure-wait-progress", table, bound),
                ClusterMeasure::Operators => text!(lang, "cure-wait-operators", bound),
                _ => text!(lang, "cure-wait-for", goal),
            }
        }
        // The goal is inserted after "Wait until". These goals begin with a name, which keeps its
        // capital letter. All others get a lower-case first letter in English.
        Condition::Healthy(_)
        | Condition::Available(_)
        | Condition::Alert(_)
        | Condition::PdHasLeader
        | Condition::PdMembersRun(_)
        | Condition::TiupFinished => text!(lang, "cure-wait-until", goal),
        _ => {
            let mut goal = goal;
            if lang == Lang::En {
                goal[..1].make_ascii_lowercase();
            }
            text!(lang, "cure-wait-until", goal)
        }
    }
}

/// A bound on a count, in words, such as "at least 3".
fn describe_bound(bound: &Bound, lang: Lang) -> String {
    match *bound {
        // A count cannot be negative, so "at most 0" is simply "0".
        Bound::AtMost(0) => 0.to_string(),
        Bound::Exactly(count) => count.to_string(),
        Bound::AtMost(count) => text!(lang, "goal-at-most", count),
        Bound::AtLeast(count) => text!(lang, "goal-at-least", count),
    }
}

#[cfg(test)]
mod tests {
    use scenario::Request;

    use super::*;

    #[test]
    fn a_wait_reads_as_a_sentence() {
        for (condition, sentence) in [
            ("running 2", "store 2 runs"),
            ("down 2,3", "PD shows stores 2, 3 as Down"),
            ("leaders on 2 at most 0", "the leader count of store 2 is 0"),
            (
                "zones a.b at least 3",
                "the number of zones with a replica is at least 3 for each Region of a.b",
            ),
            ("available a.b", "TiDB reports the TiFlash replicas of a.b as available"),
        ] {
            let Ok(Request::Wait(Wait::Until { condition, .. })) =
                scenario::parse(&format!("wait until {condition}"))
            else {
                panic!("{condition} is no condition");
            };
            assert_eq!(wait_instruction(&condition, Lang::En), format!("Wait until {sentence}"));
        }
    }
}
