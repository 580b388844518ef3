//! The advice for connections that fail. A test of the network names the links that the evidence
//! shows to be broken: any other link may work, and would clear the network wrongly.

use sim::StoreId;
use sim::health::log::LogMessage;
use sim::health::{Code, HealthFinding, LeaderState};
use sim::sorted::{SortedMap, SortedSet};

use crate::cure::commands::PlannedCommand;
use crate::cure::note::{NoteValue, StepNote, note};
use crate::cure::shell;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// Whether the files show that all stores to which connections fail have been alive since.
pub(crate) fn are_unreachable_stores_alive(context: ExplainContext<'_>) -> bool {
    let ExplainContext { facts, diagnosis, .. } = context;
    let mut stores =
        diagnosis.finding(Code::NetworkFault).into_iter().flat_map(|fault| &fault.stores);
    stores.all(|id| facts.is_running(*id) == Some(true)) && facts.possibly_dead_stores().is_empty()
}

/// Explains failing connections. The network is to blame only if the stores are known to run.
/// Otherwise newer files from PD tell whether they do.
pub(crate) fn explain_network_fault(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let facts = context.facts;
    if are_unreachable_stores_alive(context) {
        let checks = check_steps(context, observation, &observation.stores);
        return Explanation::new(Prognosis::Stays).cured_by(checks);
    }
    let explanation = Explanation::new(Prognosis::Unknown);
    let possibly_dead: Vec<_> = facts.possibly_dead_stores().into_iter().collect();
    if possibly_dead.is_empty() {
        return explanation.cured_by(context.save_missing_lists());
    }
    explanation
        .because([Cause::NoHeartbeatSince(possibly_dead)])
        .cured_by([PlannedCommand::by_hand(note!("step-save-pd-again"))])
}

/// The steps that test the connections to `stores`, from where the observation shows them to fail.
pub(crate) fn check_steps(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
    stores: &[StoreId],
) -> Vec<PlannedCommand> {
    let ExplainContext { snapshot, lang, .. } = context;
    let connect = |id: &StoreId| shell::connect_command(snapshot, *id);
    let check = |stores: &[StoreId], note: StepNote| {
        let command = stores.iter().map(connect).collect::<Vec<_>>().join("; ");
        PlannedCommand::CheckNetwork { stores: stores.to_vec(), command, note }
    };

    // A log does not name its store, but the operator knows which machine it is from.
    let mut targets_by_log: SortedMap<&str, Vec<StoreId>> = SortedMap::new();
    for log_match in observation.log_matches.iter().map(|index| &snapshot.log_matches[*index]) {
        if let LogMessage::ConnectFailed(store) = log_match.message {
            targets_by_log.entry(&log_match.file).or_default().push(store);
        }
    }
    if !targets_by_log.is_empty() {
        let check_log = |(log, targets): (&str, Vec<StoreId>)| {
            let stores = snapshot.describe_stores(&targets, lang);
            check(&targets, note!("step-check-logged-links", log, stores))
        };
        return targets_by_log.into_iter().map(check_log).collect();
    }

    let leaders = leaders_of_lagging_peers(context, observation, stores);
    let note = if let Some(leader) =
        leaders.iter().find(|id| !stores.contains(id)).or(leaders.first())
    {
        let stores = NoteValue::short_list(stores);
        let back = connect(leader);
        note!("step-check-leaders-links", stores, leaders = NoteValue::short_list(&leaders), back)
    } else {
        note!("step-check-network", stores = NoteValue::short_list(stores))
    };
    vec![check(stores, note)]
}

/// The stores whose leaders report a peer on one of the `stores` as down or pending.
fn leaders_of_lagging_peers(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
    stores: &[StoreId],
) -> Vec<StoreId> {
    let mut leaders = SortedSet::new();
    for listed in context.regions_of(observation) {
        let mut peers = listed.region.peers.iter().filter(|peer| stores.contains(&peer.store));
        if let LeaderState::Reported(leader) = listed.leader
            && peers.any(|peer| context.facts.peer_facts(peer.id).is_behind())
        {
            leaders.insert(leader);
        }
    }
    leaders.into_iter().collect()
}
