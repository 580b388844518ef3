//! The evidence and the advice for *gaps*: keys that still have no Region in PD long after an
//! unsafe recovery.

use sim::health::Code;
use sim::store::Engine;

use crate::cure::commands::PlannedCommand;
use crate::cure::note::note;
use crate::cure::shell;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// The offline repairs of a single Region, `unsafe-recover` and `recreate-region`.
const TIKV_CTL_GUIDE: &str = "https://docs.pingcap.com/tidb/stable/tikv-control";

/// Advises looking for the missing Regions on the stores. A recovery leaves a Region alone if most
/// of its voters' stores are alive, even if those stores no longer have the voters.
/// PD: `unsafe_recovery_controller.go:canElectLeader`.
pub(crate) fn explain_gaps(context: ExplainContext<'_>) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let explanation = Explanation::new(Prognosis::Stays);
    if !facts.has_lasting_gaps {
        return explanation;
    }
    // A store that became Tombstone by mistake may have these keys, and has a finding of its own.
    if context.has_finding(Code::RegionUnreported) {
        return Explanation::new(Prognosis::WithOthers);
    }

    let caution = shell::dumps_destroyed_replicas(snapshot).then_some("step-find-keys-destroyed");
    let note = note!("step-find-keys").with_caution(caution);
    let mut steps = Vec::new();
    for store in context.running_stores(Engine::TiKv) {
        let Some(command) = shell::dump_logs_command(snapshot, &snapshot.stores[&store].meta)
        else {
            steps.push(PlannedCommand::by_hand(note!("step-find-keys-offline")));
            break;
        };
        steps.push(PlannedCommand::ByHand { note: note.clone(), command });
    }
    steps.push(PlannedCommand::by_hand(note!("step-repair-keys", link = TIKV_CTL_GUIDE)));
    explanation.because([Cause::RegionSkipped, Cause::MaybeSplit]).cured_by(steps)
}
