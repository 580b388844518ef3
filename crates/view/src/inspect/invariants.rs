//! The Invariants tab: whether each invariant holds and, if not, where it is violated.

use sim::Cluster;
use sim::invariants::{self, Invariant, InvariantKind, Violation};

use super::{InspectorBlock, Tone, plain_cell, short_store_label, toned_cell};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;

pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<InspectorBlock> {
    let unmet = invariants::liveness_violations(cluster);
    let safety = invariants_block(
        cluster,
        InvariantKind::Safety,
        "inspect-safety",
        cluster.violations(),
        lang,
    );
    let liveness =
        invariants_block(cluster, InvariantKind::Liveness, "inspect-liveness", &unmet, lang);
    if cluster.violations().is_empty() {
        vec![liveness, safety.folded(lang.text("inspect-safety"))]
    } else {
        vec![safety, liveness]
    }
}

/// The block with a row for each invariant of one `kind`. A violated invariant shows its first
/// violation, and the number of further ones.
fn invariants_block(
    cluster: &Cluster,
    kind: InvariantKind,
    heading_key: &'static str,
    violations: &[Violation],
    lang: Lang,
) -> InspectorBlock {
    let mut block = InspectorBlock::new(lang.text(heading_key));
    // A safety violation is final, but a liveness condition may still come true.
    let (violated_key, violated_tone) = match kind {
        InvariantKind::Safety => ("inspect-broken", Tone::Bad),
        InvariantKind::Liveness => ("inspect-not-now", Tone::Busy),
    };

    for invariant in invariants::ALL.into_iter().filter(|invariant| invariant.kind() == kind) {
        let label = lang.text(name_key(invariant));
        let source = invariant.source();
        let mut matching = violations.iter().filter(|violation| violation.invariant == invariant);
        let Some(first) = matching.next() else {
            let text = format!("{} · {source}", lang.text("inspect-holds"));
            block.add_fact(label, toned_cell(text, Tone::Good));
            continue;
        };

        let mut text = format!("{}{}", lang.text(violated_key), location_suffix(cluster, first));
        let more = matching.count();
        if more > 0 {
            text.push_str(&format!(" (+{more})"));
        }
        let row = block.add_fact(label, toned_cell(format!("{text} · {source}"), violated_tone));
        row.entity = violation_subject(first);
        row.why = question(first);
    }
    // A placeholder, in case there is no invariant of this kind.
    if block.rows.is_empty() {
        block.add_fact("–", plain_cell("–"));
    }
    block
}

/// The Region and the store of a violation, as far as it names them: ` · Region 4 · store 1`.
fn location_suffix(cluster: &Cluster, violation: &Violation) -> String {
    let region = violation.region.map(|region| format!(" · Region {region}"));
    let store =
        violation.store.map(|store| format!(" · store {}", short_store_label(cluster, store)));
    [region, store].into_iter().flatten().collect()
}

/// The part of the cluster in which the violation occurred.
fn violation_subject(violation: &Violation) -> Option<EntityRef> {
    match (violation.region, violation.store) {
        (Some(region), Some(store)) => Some(EntityRef::Peer(region, store)),
        (Some(region), None) => Some(EntityRef::Region(region)),
        (None, Some(store)) => Some(EntityRef::Store(store)),
        (None, None) => None,
    }
}

/// The *Why?* question for a violation. Only safety violations are recorded as events, so for a
/// liveness violation the question is about the affected peer, Region or store.
fn question(violation: &Violation) -> Option<Question> {
    match violation.invariant.kind() {
        InvariantKind::Safety => Some(Question::Invariant(violation.invariant)),
        InvariantKind::Liveness => match (violation.region, violation.store) {
            (Some(region), Some(store)) => Some(Question::Member(region, store)),
            (Some(region), None) => Some(Question::Repair(region)),
            (None, Some(store)) => Some(Question::Record(store)),
            (None, None) => None,
        },
    }
}

/// The text key of the invariant's name.
fn name_key(invariant: Invariant) -> &'static str {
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
