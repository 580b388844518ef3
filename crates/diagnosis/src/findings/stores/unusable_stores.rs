//! Says which labels keep every placement rule off a store.

use sim::StoreId;
use sim::health::HealthFinding;
use sim::sorted::SortedMap;

use crate::facts::unusable_stores::candidate_rules;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// Names the label that reserves each store, or else says that it meets no rule's constraints. It
/// offers no cure, since a store may be set aside on purpose.
pub(crate) fn explain(context: ExplainContext<'_>, observation: &HealthFinding) -> Explanation {
    let rules = candidate_rules(context.facts);
    let mut stores_by_label: SortedMap<Option<&str>, Vec<StoreId>> = SortedMap::new();
    for id in &observation.stores {
        let store = context.facts.stores[id].meta;
        let label = rules.iter().find_map(|rule| rule.reserving_label(store));
        stores_by_label.entry(label).or_default().push(*id);
    }

    let causes = stores_by_label.into_iter().map(|(label, stores)| match label {
        Some(label) => Cause::ReservedByLabel { label: label.to_owned(), stores },
        None => Cause::MeetsNoConstraints(stores),
    });
    Explanation::new(Prognosis::Stays).because(causes)
}
