//! The first lines of `regionscope contrast`: the harm in which the two clusters differ at the end.

use explore::{HarmKind, OutcomeFact};
use scenario::Run;
use sim::Millis;
use sim::event::RecoveryStage;
use sim::ids::SECOND;
use view::Lang;

use super::names::ClusterName;

/// Address lookups count as failing if one has failed so recently. A store retries every 5 s, and
/// in old releases each try can take more than 10 s.
const RECENT_MS: u64 = 30 * SECOND;

/// Watches a run for failed address lookups, which a cluster's final state only counts in total.
#[derive(Default)]
pub(super) struct LookupWatch {
    failure_counts: [u64; 2],
    last_failures: [Option<Millis>; 2],
}

impl LookupWatch {
    pub(super) fn observe(&mut self, run: &Run) {
        for (index, simulated) in run.clusters().iter().enumerate() {
            let count = simulated.cluster.failed_resolves();
            if count > self.failure_counts[index] {
                self.last_failures[index] = Some(run.now());
            }
            self.failure_counts[index] = count;
        }
    }

    fn is_failing(&self, cluster_index: usize, now: Millis) -> bool {
        self.last_failures[cluster_index].is_some_and(|at| now.since(at) <= RECENT_MS)
    }
}

/// A sentence for each cluster that has a harm which the other lacks. If neither has, one sentence
/// about both. The sentences describe the last moment, because `--until` can stop a run anywhere.
pub(super) fn sentences(run: &Run, lookups: &LookupWatch, names: &[ClusterName; 2]) -> Vec<String> {
    let facts = [0, 1]
        .map(|index| explore::current_facts(run, index, lookups.is_failing(index, run.now())));

    let mut sentences = Vec::new();
    for (own, other) in [(0, 1), (1, 0)] {
        let own_facts = leading_facts(facts[own].difference(&facts[other]).collect());
        let Some(fact) = own_facts.first() else { continue };
        let statement = statement(&own_facts);
        let [here, there] = [own, other].map(|index| &names[index].place);
        sentences.push(if is_about_recovery(fact.kind) {
            recovery_sentence(run, names)
        } else if fact.kind == HarmKind::Unavailable {
            format!("{statement} {here}, but can {there}.")
        } else {
            format!("{statement} {here}, but not {there}.")
        });
    }
    // A recovery that hangs in one cluster and fails in the other gives the same sentence twice.
    sentences.dedup();

    if sentences.is_empty() {
        let common_facts = leading_facts(facts[0].iter().filter(|fact| fact.is_harm()).collect());
        let [first, second] = names.each_ref().map(|name| &name.place);
        sentences.push(format!("{}, both {first} and {second}.", statement(&common_facts)));
    }
    split_brain_sentence(run, names).into_iter().chain(sentences).collect()
}

/// Says which clusters have had split brain. That comes first, because writes may still work.
fn split_brain_sentence(run: &Run, names: &[ClusterName; 2]) -> Option<String> {
    let mut places = Vec::new();
    for (simulated, name) in run.clusters().iter().zip(names) {
        if simulated.cluster.split_brain().next().is_some() {
            places.push(name.place.as_str());
        }
    }
    if places.is_empty() {
        return None;
    }
    Some(format!("A Region has had two leaders {}: split brain.", places.join(" and ")))
}

/// The facts of the one kind that tells most. That is the worst, except that a recovery which does
/// not finish goes before the tables that it leaves unwritable. `facts` must be sorted.
fn leading_facts(mut facts: Vec<&OutcomeFact>) -> Vec<&OutcomeFact> {
    if facts.iter().any(|fact| is_about_recovery(fact.kind)) {
        facts.retain(|fact| fact.kind != HarmKind::Unavailable);
    }
    let worst = facts.first().map(|fact| fact.kind);
    facts.retain(|fact| Some(fact.kind) == worst);
    facts
}

fn is_about_recovery(kind: HarmKind) -> bool {
    matches!(kind, HarmKind::RecoveryStuck | HarmKind::RecoveryFailed)
}

/// Words facts of one kind. If there are none, says that writes work.
fn statement(facts: &[&OutcomeFact]) -> String {
    let Some(first) = facts.first() else { return "Every table can be written".to_owned() };
    let subjects = OutcomeFact::list_subjects(facts, Lang::En);
    match first.kind {
        HarmKind::LostWrites => format!("Rows of {subjects} are lost"),
        HarmKind::Unavailable => format!("{subjects} cannot be written"),
        HarmKind::RecoveryStuck => "Unsafe recovery is still running".to_owned(),
        HarmKind::RecoveryFailed => "Unsafe recovery fails".to_owned(),
        HarmKind::TiflashMissing if facts.len() == 1 => {
            format!("{subjects} lacks a TiFlash replica")
        }
        HarmKind::TiflashMissing => format!("{subjects} lack TiFlash replicas"),
        HarmKind::StuckStore => "A store is still Offline".to_owned(),
        HarmKind::LaggingMembers => "A replica is still behind its leader".to_owned(),
        HarmKind::DeadMembers if first.is_about_members_on_lost_stores() => {
            "Regions still list members on lost stores".to_owned()
        }
        HarmKind::DeadMembers => {
            let stores = if facts.len() == 1 { "store" } else { "stores" };
            format!("Destroyed replicas on {stores} {subjects} are still listed")
        }
        HarmKind::Lookups => "Address lookups still fail".to_owned(),
        HarmKind::Refused => format!("`{}` is refused", first.subject),
    }
}

/// Says how far unsafe recovery has got in each cluster.
fn recovery_sentence(run: &Run, names: &[ClusterName; 2]) -> String {
    let [first, second] = [0, 1].map(|index| {
        let stage = run.clusters()[index].cluster.pd().recovery().stage();
        let verb = if stage.is_running() {
            "is still running"
        } else if stage == RecoveryStage::Finished {
            "finishes"
        } else if stage == RecoveryStage::Failed {
            "fails"
        } else {
            "is not running"
        };
        format!("{verb} {}", names[index].place)
    });
    format!("Unsafe recovery {first}, and {second}.")
}
