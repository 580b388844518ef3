//! The glossary: the technical terms on the screen, and their meanings.

use sim::sorted::StableSort;

use crate::Lang;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GlossaryEntry {
    /// The ID by which elements of the page refer to the entry.
    pub id: &'static str,
    /// The term itself; terms stay English.
    pub term: &'static str,
    /// The text key of the meaning.
    key: &'static str,
}

impl GlossaryEntry {
    pub fn meaning(&self, lang: Lang) -> &'static str {
        lang.text(self.key)
    }
}

pub fn find(id: &str) -> Option<&'static GlossaryEntry> {
    GLOSSARY.iter().find(|entry| entry.id == id)
}

/// The IDs of RegionScope's own terms, which appear only in the lab (the page's full interface).
const LAB_ONLY_TERMS: [&str; 4] = ["invariant", "fingerprint", "knob", "divergence"];

/// The glossary in alphabetical order. RegionScope's own terms are listed only in the lab.
pub fn alphabetical(is_lab: bool) -> Vec<&'static GlossaryEntry> {
    let is_listed = |entry: &&GlossaryEntry| is_lab || !LAB_ONLY_TERMS.contains(&entry.id);
    let mut entries: Vec<&GlossaryEntry> = GLOSSARY.iter().filter(is_listed).collect();
    entries.stable_sort_by_key(|entry| entry.term.to_lowercase());
    entries
}

const fn entry(id: &'static str, term: &'static str, key: &'static str) -> GlossaryEntry {
    GlossaryEntry { id, term, key }
}

/// All entries, the basic ones first.
pub const GLOSSARY: [GlossaryEntry; 52] = [
    entry("tikv", "TiKV", "term-tikv"),
    entry("tidb", "TiDB", "term-tidb"),
    entry("tiflash-engine", "TiFlash", "term-tiflash-engine"),
    entry("tiup", "TiUP", "term-tiup"),
    entry("raft", "Raft", "term-raft"),
    entry("store", "store", "term-store"),
    entry("region", "Region", "term-region"),
    entry("replica", "replica", "term-replica"),
    entry("tiflash", "TiFlash replica", "term-tiflash"),
    entry("peer", "peer", "term-peer"),
    entry("leader", "leader", "term-leader"),
    entry("follower", "follower", "term-follower"),
    entry("voter", "voter", "term-voter"),
    entry("learner", "learner", "term-learner"),
    entry("quorum", "quorum", "term-quorum"),
    entry("joint", "joint consensus", "term-joint"),
    entry("dead-peer", "dead peer", "term-dead-peer"),
    entry("stray", "stray peer", "term-stray"),
    entry("epoch", "Region epoch", "term-epoch"),
    entry("term", "term", "term-term"),
    entry("log-index", "log index", "term-log-index"),
    entry("progress", "progress", "term-progress"),
    entry("snapshot", "snapshot", "term-snapshot"),
    entry("hibernate", "hibernated Region", "term-hibernate"),
    entry("pending", "pending peer", "term-pending"),
    entry("down", "down peer", "term-down"),
    entry("pd", "PD", "term-pd"),
    entry("heartbeat", "heartbeat", "term-heartbeat"),
    entry("operator", "operator", "term-operator"),
    entry("scheduler", "scheduler", "term-scheduler"),
    entry("placement-rule", "placement rule", "term-placement-rule"),
    entry("blocked-repair", "blocked repair", "term-blocked-repair"),
    entry("up", "Up", "term-up"),
    entry("disconnected", "Disconnected", "term-disconnected"),
    entry("store-down", "Down", "term-store-down"),
    entry("offline", "Offline", "term-offline"),
    entry("tombstone", "Tombstone", "term-tombstone"),
    entry("erased", "erased store", "term-erased"),
    entry("resolver", "address resolver", "term-resolver"),
    entry("address-cache", "address cache", "term-address-cache"),
    entry("resolve-loop", "resolve loop", "term-resolve-loop"),
    entry("blacklist", "blacklist", "term-blacklist"),
    entry("unsafe-recovery", "unsafe recovery", "term-unsafe-recovery"),
    entry("force-leader", "force leader", "term-force-leader"),
    entry("stage", "recovery stage", "term-stage"),
    entry("plan", "recovery plan", "term-plan"),
    entry("tiflash-replica", "tiflash_replica", "term-tiflash-replica"),
    entry("invariant", "invariant", "term-invariant"),
    entry("fingerprint", "fingerprint", "term-fingerprint"),
    entry("knob", "behavior", "term-knob"),
    entry("divergence", "divergence", "term-divergence"),
    entry("lost-write", "lost write", "term-lost-write"),
];

#[cfg(test)]
mod tests {
    use super::*;

    /// TiKV: `src/server/raft_client.rs:start`. Neither messages nor members keep the loop going.
    #[test]
    fn a_resolve_loop_is_due_to_a_connection_and_has_three_ends() {
        let printed = find("resolve-loop").expect("it is a term").meaning(Lang::En);
        for part in ["once opened a connection", "Tombstone", "blacklisted", "restarts"] {
            assert!(printed.contains(part), "{printed}");
        }
        assert!(!printed.contains("member"), "{printed}");
    }

    /// PD: `pkg/unsaferecovery/unsafe_recovery_controller.go`, the stages from `CollectReport` on.
    #[test]
    fn the_stages_of_a_recovery_are_explained_in_their_order() {
        let printed = find("stage").expect("it is a term").meaning(Lang::En);
        let parts =
            ["collect reports", "TiFlash learners", "force leaders", "demote failed voters"];
        let parts =
            parts.into_iter().chain(["create empty", "end the forced leadership", "finish"]);
        let places: Vec<Option<usize>> = parts.map(|part| printed.find(part)).collect();
        assert!(places.iter().all(Option::is_some) && places.is_sorted(), "{printed}: {places:?}");
    }

    #[test]
    fn only_the_lab_lists_the_terms_of_the_simulator() {
        let has = |is_lab, term| alphabetical(is_lab).iter().any(|entry| entry.term == term);
        for term in ["TiDB", "TiUP", "Down", "Disconnected", "scheduler"] {
            assert!(has(false, term) && has(true, term), "{term}");
        }
        for term in ["fingerprint", "invariant", "divergence", "behavior"] {
            assert!(!has(false, term) && has(true, term), "{term}");
        }
    }

    #[test]
    fn each_term_has_one_short_meaning_in_both_languages() {
        for (at, entry) in GLOSSARY.iter().enumerate() {
            assert_eq!(find(entry.id), Some(entry), "{} stands twice", entry.id);
            let before = &GLOSSARY[..at];
            assert!(before.iter().all(|other| other.term != entry.term), "{}", entry.term);
            for lang in Lang::ALL {
                let length = entry.meaning(lang).chars().count();
                assert!((8..=200).contains(&length), "{} takes {length} letters", entry.id);
            }
            assert_ne!(entry.meaning(Lang::En), entry.meaning(Lang::Zh), "{}", entry.id);
        }
        assert_eq!(find("no such term"), None);
    }
}
