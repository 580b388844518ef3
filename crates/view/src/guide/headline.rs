//! The headline of a live cluster: the last action, and its outcome.

use sim::command::MachineCommand;
use sim::{AddOperator, ClientRequest, Command, PdCommand, StoreId, TikvTest};
use text::text;

use super::choice::stores_name;
use super::sentence::awaits_replica;
use super::verdict::{Finding, Health, Verdict, table_names};
use crate::state::cluster_view::{AskState, Standing};
use crate::{ClusterView, Lang};

/// An action in a few words, from its commands. It also labels the time line.
#[expect(clippy::wildcard_enum_match_arm, reason = "rare commands share a label")]
pub fn action_label(commands: &[&Command], view: &ClusterView, lang: Lang) -> Option<String> {
    if commands.contains(&&Command::Pd(PdCommand::RecoverPd)) {
        return Some(match commands.last()? {
            Command::Machine(MachineCommand::Restart(_)) => text!(lang, "did-lose-records-restart"),
            _ => text!(lang, "did-lose-records"),
        });
    }
    let name = |ids: &[StoreId]| stores_name(view, ids, lang);
    Some(match commands.last()? {
        Command::StopStores(ids) => text!(lang, "did-stop", stores = name(ids)),
        Command::StartStores(ids) => text!(lang, "did-start", stores = name(ids)),
        Command::Machine(MachineCommand::Restart(ids)) => {
            let several = text!(lang, "guide-stores", count = commands.len());
            let stores = if commands.len() == 1 { name(ids) } else { several };
            text!(lang, "did-restart", stores)
        }
        Command::AddStores(stores) => text!(lang, "did-add", count = stores.len()),
        Command::LoseDisk(store) => text!(lang, "did-lose-disk", store),
        Command::Machine(MachineCommand::FillDisk { store, percent: 0 }) => {
            text!(lang, "did-free-disk", store)
        }
        Command::Machine(MachineCommand::FillDisk { store, .. }) => {
            text!(lang, "did-fill-disk", store)
        }
        Command::Tiup(tiup) => format!("TiUP {}", tiup.action.name()),
        Command::Cut(_) => text!(lang, "did-cut"),
        Command::Delay { .. } | Command::SetMessageFaults { .. } => text!(lang, "did-network"),
        Command::Heal(_) => text!(lang, "did-heal"),
        Command::SetLoad { .. } | Command::SetReads { .. } | Command::SetQueries { .. } => {
            text!(lang, "did-load")
        }
        Command::SetTiflashReplica { count, .. } => text!(lang, "did-tiflash", count),
        Command::TikvTest(TikvTest::Request { request: ClientRequest::Put, .. }) => {
            text!(lang, "did-write")
        }
        Command::Pd(PdCommand::StopPd) => text!(lang, "did-stop", stores = "PD"),
        Command::Pd(PdCommand::StartPd) => text!(lang, "did-start", stores = "PD"),
        Command::Pd(PdCommand::LosePdLeader) => text!(lang, "did-lose-pd-leader"),
        Command::Pd(PdCommand::RemoveFailedStores { .. }) => text!(lang, "bar-recovery"),
        Command::Pd(PdCommand::DeleteStore(store)) => text!(lang, "did-scale-in", store),
        Command::Pd(PdCommand::SplitRegion { .. }) => text!(lang, "did-split"),
        Command::Pd(PdCommand::AddOperator(AddOperator::RemovePeer { .. })) => {
            text!(lang, "did-remove", count = commands.len())
        }
        Command::Pd(PdCommand::AddOperator(AddOperator::TransferLeader { .. })) => {
            text!(lang, "did-lead")
        }
        _ => text!(lang, "did-command"),
    })
}

/// A cluster with its verdict, and the name of its release.
pub type Judged<'a> = (&'a ClusterView, &'a Verdict, String);

/// The headline after an action. It speaks of the cluster that is worst off, and names its release
/// if another cluster has a different outcome.
pub fn headline(action: &str, clusters: &[Judged<'_>], lang: Lang) -> String {
    let outcomes =
        clusters.iter().map(|(view, verdict, name)| (outcome(view, verdict, lang), name));
    let Some(((rank, outcome), release)) = outcomes.clone().min() else { return action.into() };
    // Which cluster is quicker is chance, and says nothing about its release.
    let is_passing = matches!(rank, Rank::Recovering | Rank::Electing | Rank::Degraded);
    match is_passing || outcomes.into_iter().all(|((other, _), _)| other == rank) {
        true => text!(lang, "guide-headline", action, outcome),
        false => text!(lang, "guide-headline-in", action, outcome, release),
    }
}

/// The kinds of outcomes, the most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Recovering,
    NoMajority,
    Electing,
    Outage,
    Lookups,
    Blocked,
    DeadLearners,
    Degraded,
    Healthy,
}

/// The outcome as a clause.
fn outcome(view: &ClusterView, verdict: &Verdict, lang: Lang) -> (Rank, String) {
    let is_unknown =
        |store| view.matrix.lane(store).is_none_or(|lane| lane.standing == Standing::Unknown);
    let mut arcs = view.matrix.arcs.iter();
    let loops = arcs.any(|arc| arc.state == AskState::Asking && is_unknown(arc.to));
    let finding = &verdict.leading;
    if *finding == Finding::Recovering {
        (Rank::Recovering, text!(lang, "outcome-recovering"))
    } else if let Finding::NoMajority { .. } = finding {
        (Rank::NoMajority, text!(lang, "outcome-no-majority"))
    } else if verdict.is_electing() {
        (Rank::Electing, text!(lang, "outcome-electing"))
    } else if *finding == Finding::PdSilent {
        (Rank::Outage, text!(lang, "outcome-pd"))
    } else if verdict.health == Health::Unavailable || matches!(finding, Finding::Unregistered(_)) {
        (Rank::Outage, verdict.finding(lang))
    } else if loops && view.headline.dead_peers == 0 {
        (Rank::Lookups, text!(lang, "outcome-orphaned"))
    } else if loops {
        (Rank::Lookups, text!(lang, "outcome-lookups"))
    } else if let Finding::DeadLearners { tables, region, .. } = finding {
        let is_stuck = view.pd.operators.iter().all(|operator| operator.region != *region);
        let (count, tables) = (tables.len(), table_names(tables, lang));
        match awaits_replica(view, finding) {
            true if count == 1 && is_stuck => {
                (Rank::Blocked, text!(lang, "outcome-blocked", tables))
            }
            true => (Rank::Blocked, verdict.finding(lang)),
            false => (Rank::DeadLearners, text!(lang, "outcome-dead-learners")),
        }
    } else if verdict.health == Health::Degraded {
        (Rank::Degraded, text!(lang, "outcome-degraded"))
    } else {
        (Rank::Healthy, text!(lang, "outcome-healthy"))
    }
}
