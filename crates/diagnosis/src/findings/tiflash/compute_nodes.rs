//! The advice for peers on TiFlash compute nodes, which cannot hold a replica. The rules of a
//! placement policy let PD put them there, because they exclude only `engine=tiflash`
//! (tiflash#9750, tidb#58633).

use sim::StoreId;
use sim::health::{Code, HealthFinding};
use sim::placement::{LabelOp, Rule};
use sim::sorted::SortedSet;

use crate::cure::commands::PlannedCommand;
use crate::cure::note::note;
use crate::facts::regions_on;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// The steps that TiFlash's maintainers advise.
const ISSUE_LINK: &str = "https://github.com/pingcap/tiflash/issues/9750";

/// Those of the `stores` that are compute nodes with peers.
pub(crate) fn with_peers(context: ExplainContext<'_>, stores: &[StoreId]) -> Vec<StoreId> {
    let Some(dead_peers) = context.diagnosis.finding(Code::DeadPeer) else { return Vec::new() };
    let is_compute =
        |id: &StoreId| context.facts.stores.get(id).is_some_and(|store| store.is_compute);
    stores.iter().copied().filter(|id| is_compute(id) && dead_peers.stores.contains(id)).collect()
}

/// The explanation for an observation about such nodes, in place of the usual one. A node that has
/// crashed on its peers would crash again, so no start is advised.
pub(crate) fn explain(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Option<Explanation> {
    let facts = context.facts;
    let nodes = with_peers(context, &observation.stores);
    if nodes.is_empty() {
        return None;
    }
    let cause = Cause::PeersOnComputeNodes(nodes.clone());
    if observation.code == Code::StoreDown && nodes == observation.stores {
        return Some(Explanation::new(Prognosis::WithOthers).because([cause]));
    }
    if observation.code != Code::DeadPeer {
        return None;
    }

    let mut names = SortedSet::new();
    for region in regions_on(facts, &nodes) {
        let rules = facts.rules.at(&region.region.start).iter();
        for (group, id) in rules.filter(|rule| admits_compute_nodes(rule)).map(|rule| rule.name()) {
            names.insert(format!("{group}/{id}"));
        }
    }
    let names: Vec<_> = names.into_iter().collect();
    let mut explanation = Explanation::new(Prognosis::Stays).because([cause]);
    if !names.is_empty() {
        explanation.causes.push(Cause::RulesAdmitComputeNodes(names));
    }
    let reset = note!("step-reset-policy", link = ISSUE_LINK);
    Some(explanation.cured_by([PlannedCommand::by_hand(reset)]))
}

/// Whether a rule excludes some engines, but not that of compute nodes. A rule that does not name
/// the label `engine` admits no store that has it. PD: `MatchLabelConstraints`.
fn admits_compute_nodes(rule: &Rule) -> bool {
    let mut on_engine =
        rule.constraints.iter().filter(|constraint| constraint.key == "engine").peekable();
    on_engine.peek().is_some()
        && on_engine.all(|constraint| {
            constraint.op == LabelOp::NotIn
                && !constraint.values.iter().any(|value| value == "tiflash_compute")
        })
}
