//! Requests that have just failed to help. Neither the filled button nor the narrator's advice
//! repeats them.

use commands::Request;
use sim::health::Code;
use sim::{Command, PdCommand};

use crate::ClusterView;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setback<'a> {
    /// A request that the clusters have refused.
    Refused(&'a Request),
    /// The requests of an action after which one cluster has the same faults as before.
    Ineffective { cluster_index: usize, requests: Vec<&'a Request> },
}

impl Setback<'_> {
    /// Whether the `next` action would only repeat the setback in the cluster at `index`.
    pub(crate) fn is_repeated_by(&self, next: &[Request], index: usize) -> bool {
        match self {
            // A command can be checked before it is suggested, unless it follows a wait. So only
            // then does a refusal say more than the cluster's state does.
            Setback::Refused(request) => {
                matches!(next.first(), Some(Request::Wait(_))) && next.contains(request)
            }
            Setback::Ineffective { cluster_index, requests } => {
                let next: Vec<&Request> = next.iter().collect();
                *cluster_index == index
                    && is_same_repair(without_outer_waits(requests), without_outer_waits(&next))
            }
        }
    }
}

/// Trims leading and trailing waits. A wait between commands matters: in tikv#18440, setting 0
/// TiFlash replicas and then 1 helps only with such a wait.
fn without_outer_waits<'a>(mut requests: &'a [&'a Request]) -> &'a [&'a Request] {
    while let [Request::Wait(_), rest @ ..] | [rest @ .., Request::Wait(_)] = requests {
        requests = rest;
    }
    requests
}

fn is_same_repair(tried: &[&Request], next: &[&Request]) -> bool {
    use PdCommand::RemoveFailedStores;
    match (tried, next) {
        // A second recovery counts as a new repair only if it gives up more stores.
        (
            [Request::Command(Command::Pd(RemoveFailedStores { stores, auto_detect, .. }))],
            [Request::Command(Command::Pd(RemoveFailedStores { stores: named, .. }))],
        ) => {
            *auto_detect || (!named.is_empty() && named.iter().all(|store| stores.contains(store)))
        }
        _ => tried == next,
    }
}

/// Whether a cluster has the same faults in both views. The findings lag behind the machines and
/// the links, so those are compared too. After an upgrade, the same repair may work.
pub fn has_same_faults(before: &ClusterView, after: &ClusterView) -> bool {
    let findings = |view: &ClusterView| -> Vec<(Code, usize)> {
        let faults = view.findings.faults.iter();
        let lasting = faults.filter(|fault| fault.code != Code::RecoveryFailed);
        lasting.map(|fault| (fault.code, fault.region_count)).collect()
    };
    findings(before) == findings(after)
        && before.behaviors == after.behaviors
        && before.pd.repairs_off == after.pd.repairs_off
        && before.matrix.stores == after.matrix.stores
        && before.matrix.faults == after.matrix.faults
        && before.pd.members == after.pd.members
}
