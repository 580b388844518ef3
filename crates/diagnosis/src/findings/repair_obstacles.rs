//! Whether PD can repair replicas by itself, and what its repairs wait for.

use sim::StoreId;
use sim::health::{Code, Severity, StoreFacts};
use sim::store::StoreStatus;

use super::pd::settings;
use super::{Cause, ExplainContext, Explanation, Prognosis};

/// Whether PD's rule checker can finish a repair by itself. That takes known rules and limit, and
/// fit stores. The module `outlook` then checks that the repair has begun.
pub(crate) fn repair_prognosis(context: ExplainContext<'_>) -> Prognosis {
    let facts = context.facts;
    if facts.knows_rules && facts.scheduling.replica_limit.is_some() && !has_unfit_store(context) {
        Prognosis::ByItself
    } else {
        Prognosis::Unknown
    }
}

/// Whether an operator may have to wait for a store that is silent, cut off, slow or full.
pub(crate) fn has_unfit_store(context: ExplainContext<'_>) -> bool {
    let is_awaited =
        |store: &StoreFacts<'_>| store.is_silent() && store.status() != Some(StoreStatus::Offline);
    context.facts.stores.values().any(is_awaited) || fault_of_running_store(context).is_some()
}

/// The first finding that may make an operator wait for a store that reports to PD.
pub(crate) fn fault_of_running_store(context: ExplainContext<'_>) -> Option<Code> {
    let faults = [
        Code::AddressShared,
        Code::DiskFull,
        Code::DownPeer,
        Code::NetworkFault,
        Code::StoreBlacklisted,
        Code::StoreSlow,
    ];
    faults.into_iter().find(|code| context.has_finding(*code))
}

/// The explanation for a repair that waits for a setting, for the `silent` stores, or for the end
/// of an outage; `None` if it waits for none of these.
pub(crate) fn waiting_for_others(
    context: ExplainContext<'_>,
    silent: &[StoreId],
) -> Option<Explanation> {
    let mut causes: Vec<_> = settings::blocking_setting(context.facts).into_iter().collect();
    if !silent.is_empty() {
        causes.push(Cause::SilentStores(silent.to_vec()));
    }
    if causes.is_empty() && !has_outage(context) {
        return None;
    }
    Some(Explanation::new(Prognosis::WithOthers).because(causes))
}

/// Whether Regions lack a leader. That is cured first, and changes what else is needed. Refused
/// writes are as severe, but their Regions still have leaders.
pub(crate) fn has_outage(context: ExplainContext<'_>) -> bool {
    let mut codes = context.diagnosis.findings.iter().map(|finding| finding.code);
    codes.any(|code| code.severity() == Severity::Unavailable && code != Code::WritesRefused)
}
