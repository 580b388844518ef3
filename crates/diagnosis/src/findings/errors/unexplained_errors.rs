//! The advice for errors in logs that no rule explains.

use sim::health::{Code, HealthFinding};

use crate::cure::commands::PlannedCommand;
use crate::cure::note::note;
use crate::findings::{ExplainContext, Explanation, Prognosis};

/// Explains errors that keep naming removed stores. The process that logs them is to blame only if
/// no other finding says why it still uses those stores.
pub(crate) fn explain_removed_stores(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    // A running store that PD has no record of logs such errors about itself.
    if let Some(unregistered) = context.diagnosis.finding(Code::StoreUnregistered)
        && unregistered.stores == observation.stores
    {
        let follows_from = Some(Code::StoreUnregistered);
        return Explanation { follows_from, ..Explanation::new(Prognosis::WithOthers) };
    }
    if context.has_finding(Code::AddressLookup) {
        return Explanation::new(Prognosis::WithOthers);
    }
    let step = PlannedCommand::by_hand(note!("step-find-stale-process"));
    Explanation::new(Prognosis::Unknown).cured_by([step])
}
