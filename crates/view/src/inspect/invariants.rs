//! Every invariant by name, whether it holds, and what witnesses that it does not.

use sim::Cluster;
use sim::invariants::{self, Broken, Invariant, Kind};

use super::{Block, Tone, plain, toned};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;

pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<Block> {
    let unmet = invariants::unmet(cluster);
    let safety = of_kind(Kind::Safety, "inspect-safety", cluster.broken_invariants(), lang);
    vec![safety, of_kind(Kind::Liveness, "inspect-liveness", &unmet, lang)]
}

fn of_kind(kind: Kind, heading: &'static str, broken: &[Broken], lang: Lang) -> Block {
    let mut block = Block::new(lang.text(heading));
    let (sign, tone) = match kind {
        Kind::Safety => ("inspect-broken", Tone::Bad),
        Kind::Liveness => ("inspect-not-now", Tone::Busy),
    };
    for invariant in invariants::ALL.into_iter().filter(|invariant| invariant.kind() == kind) {
        let mut against = broken.iter().filter(|broken| broken.invariant == invariant);
        let first = against.next();
        let held = format!("{} · {}", lang.text("inspect-holds"), invariant.source());
        let value = match first {
            None => toned(held, Tone::Good),
            Some(found) => {
                let mut text = format!("{}{}", lang.text(sign), place(found));
                if let more @ 1.. = against.count() {
                    text.push_str(&format!(" (+{more})"));
                }
                toned(format!("{text} · {}", invariant.source()), tone)
            }
        };
        let row = block.fact(lang.text(name(invariant)), value);
        if let Some(found) = first {
            row.thing = witness(found);
            row.why = question(found);
        }
    }
    if block.rows.is_empty() {
        block.fact("–", plain("–"));
    }
    block
}

/// Where it is broken, as far as it is in one place.
fn place(broken: &Broken) -> String {
    let region = broken.region.map(|region| format!(" · Region {region}"));
    let store = broken.store.map(|store| format!(" · store {store}"));
    [region, store].into_iter().flatten().collect()
}

/// The thing that shows it.
fn witness(broken: &Broken) -> Option<EntityRef> {
    match (broken.region, broken.store) {
        (Some(region), Some(store)) => Some(EntityRef::Peer(region, store)),
        (Some(region), None) => Some(EntityRef::Region(region)),
        (None, Some(store)) => Some(EntityRef::Store(store)),
        (None, None) => None,
    }
}

fn question(broken: &Broken) -> Option<Question> {
    match broken.invariant.kind() {
        Kind::Safety => Some(Question::Invariant(broken.invariant)),
        Kind::Liveness => match (broken.region, broken.store) {
            (Some(region), Some(store)) => Some(Question::Member(region, store)),
            (Some(region), None) => Some(Question::Repair(region)),
            (None, Some(store)) => Some(Question::Record(store)),
            (None, None) => None,
        },
    }
}

/// The key of the invariant's name.
fn name(invariant: Invariant) -> &'static str {
    match invariant {
        Invariant::OneLeaderPerTerm => "invariant-one-leader-per-term",
        Invariant::LeaderCompleteness => "invariant-leader-completeness",
        Invariant::StateMachineSafety => "invariant-state-machine-safety",
        Invariant::EpochMonotone => "invariant-epoch-monotone",
        Invariant::CommitMonotone => "invariant-commit-monotone",
        Invariant::OneVoterPerStore => "invariant-one-voter-per-store",
        Invariant::OneRegionPerKey => "invariant-one-region-per-key",
        Invariant::EveryKeyHasRegion => "invariant-every-key-has-region",
        Invariant::JointByConfChange => "invariant-joint-by-conf-change",
        Invariant::DestroyedStaysAway => "invariant-destroyed-stays-away",
        Invariant::PdNotAhead => "invariant-pd-not-ahead",
        Invariant::AcknowledgedKept => "invariant-acknowledged-kept",
        Invariant::NoDeadPeers => "invariant-no-dead-peers",
        Invariant::TablesAvailable => "invariant-tables-available",
        Invariant::EveryKeyLed => "invariant-every-key-led",
        Invariant::KnownStoresResolve => "invariant-known-stores-resolve",
        Invariant::NoLiveStoreBlacklisted => "invariant-no-live-store-blacklisted",
        Invariant::OperatorsEnd => "invariant-operators-end",
        Invariant::SleepersWake => "invariant-sleepers-wake",
        Invariant::RecoveryEnds => "invariant-recovery-ends",
    }
}
