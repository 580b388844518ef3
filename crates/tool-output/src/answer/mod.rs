//! What the real tools answer to questions about a cluster: pd-ctl's JSON and TiDB's tables.
//!
//! Names and order of fields are the real ones, so that what reads the tools' output reads this.
//! What has no meaning here is left out where the tools leave it out too (a version, a hash), and
//! 0 elsewhere (flows).

mod advice;
mod config;
mod faults;
mod members;
mod host;
mod pd;
mod precheck;
mod refused;
mod region;
mod sql;
mod store;
mod tikv_ctl;
mod tiup;

use commands::{LineFilter, Query};
use sim::command::MachineCommand;
use sim::host::HostAction;
use sim::release::AnswerWords;
use sim::setting::LabelChange;
use sim::{Cluster, Command, Event, EventId, EventKind, PdCommand, Refusal, Scheduler, StoreId};
use text::Lang;

use crate::alerts::Alerts;
use crate::metrics as store_metrics;

pub use advice::{AdviceText, text as advice_text};
pub use diagnosis::simulated::Advisor;
pub use faults::faults;
pub(crate) use pd::stage_json;
pub use pd::{
    metrics, operator, operators, placement_rules, recovery, recovery_json, replication,
    replication_status, rule_groups, rules_of_region, schedulers, without_pd,
};

pub use precheck::{IssueText, Precheck, precheck};
pub use refused::refused;
pub use region::{
    region, region_of_key, regions, regions_by_key, regions_on, regions_with, siblings, top_regions,
};
pub use sql::{count_rows, select, table_regions};
pub use store::{store, store_limits, stores, stores_shown};
pub use tikv_ctl::raft_region;

/// What the real tool prints about `command`, which `cluster` has carried out.
///
/// # Errors
/// PD's refusal, where it carries out a part and then refuses the rest.
pub fn accepted(cluster: &Cluster, command: &Command, lang: Lang) -> Result<String, Refusal> {
    // A shell command cannot be resolved again, since it has changed what it would find.
    if let Command::Machine(MachineCommand::OnHost(_, action)) = command {
        return match action {
            HostAction::TikvCtl(_, edit) => {
                accepted(cluster, &Command::Machine(*edit.clone()), lang)
            }
            HostAction::Mount(_) | HostAction::Systemctl(..) => Ok("ok".to_owned()),
        };
    }
    let command = &*cluster.resolve(command)?;
    if let Command::Machine(MachineCommand::Restart(stores)) = command {
        check_started(cluster, stores)?;
    }
    if let Command::Tiup(_) = command {
        return tiup::accepted(cluster, lang);
    }
    if let Command::Machine(command) = command
        && let Some(answer) = tikv_ctl::accepted(cluster, command)
    {
        return Ok(answer);
    }
    if let Command::Pd(PdCommand::SetStoreLabels { store, change: LabelChange::Delete(key) }) =
        command
    {
        return Ok(format!("Success! \"The label {key} is deleted for store {store}.\""));
    }
    if let Command::Table(command) = command {
        return Ok(sql::table_command(cluster, command));
    }
    if let Command::SetTiflashReplica { table, .. } = command {
        return Ok(sql::replicas_altered(cluster, table, lang));
    }
    if *command == Command::Pd(PdCommand::RemoveTombstone) {
        return store::remove_tombstone(cluster);
    }
    let reply = match is_second_eviction(cluster, command) {
        true => "Success! The scheduler has been applied to the store.",
        false => commands::reply(command),
    };
    let has_words = reply.starts_with("Success! ");
    Ok(match cluster.knobs().answer_words {
        AnswerWords::Bare if has_words => "Success!".to_owned(),
        AnswerWords::StrayQuote if has_words => format!("{reply}\""),
        AnswerWords::Bare | AnswerWords::StrayQuote | AnswerWords::Full => reply.to_owned(),
    })
}

/// The error of a store that has not come back from its restart.
fn check_started(cluster: &Cluster, stores: &[StoreId]) -> Result<(), Refusal> {
    let latest = cluster.events().iter().rev().map(|event| &event.kind);
    for kind in latest.take_while(|kind| !matches!(kind, EventKind::Commanded(_))) {
        if let EventKind::StoreStartFailed { store, error } = kind
            && stores.contains(store)
        {
            return Err(Refusal::clone(error));
        }
    }
    Ok(())
}

/// Whether evict-leader ran already for one store when it was asked for. PD has one such scheduler.
fn is_second_eviction(cluster: &Cluster, command: &Command) -> bool {
    let Command::Pd(PdCommand::AddScheduler(Scheduler::EvictLeader(_))) = command else {
        return false;
    };
    let is_it = |event: &Event| event.kind == EventKind::Commanded(command.clone());
    let asked = cluster.events().iter().rposition(is_it).map(|id| EventId(id as u64));
    cluster.pd().evicting_since() != asked
}

/// The answer to a question.
/// The filter of `--jq` is left to the caller: see [`Query::jq`].
///
/// # Errors
/// The real tool's error, for example where PD does not answer.
pub fn query(cluster: &Cluster, asked: &Query, lang: Lang) -> Result<String, String> {
    if let Some(silence) = without_pd(cluster).filter(|_| asked.asks_pd()) {
        return Err(silence);
    }
    let qualified = |table| cluster.tidb().qualified(table).map_err(|fault| fault.to_string());
    Ok(match asked {
        Query::Stores(states) => stores(cluster, states),
        Query::StoresShown(status) => stores_shown(cluster, status)?,
        Query::Store(id) => store(cluster, *id)?,
        Query::StoreLimits => store_limits(cluster),
        Query::Regions => regions(cluster),
        Query::RegionsByKey => regions_by_key(cluster),
        Query::Siblings(id) => siblings(cluster, *id)?,
        Query::TopRegions(top, count) => top_regions(cluster, *top, *count),
        // jq is not the simulation's: who asks has it.
        Query::Jq { query: of, .. } => query(cluster, of, lang)?,
        Query::Region(id) => region(cluster, *id),
        Query::RegionOfKey(key) => region_of_key(cluster, key),
        Query::RegionsOnStore(store) => regions_on(cluster, *store),
        Query::RegionsWith(check) => regions_with(cluster, *check),
        Query::Operators(kind) => operators(cluster, kind.as_deref()),
        Query::Operator(region) => operator(cluster, *region)?,
        Query::Recovery => recovery(cluster)?,
        Query::Faults => faults(cluster, lang),
        Query::Replication => replication(cluster),
        Query::PlacementRules(group) => placement_rules(cluster, group.as_deref()),
        Query::RulesOfRegion(region) => rules_of_region(cluster, *region)?,
        Query::Schedulers => schedulers(cluster),
        Query::RuleGroups => rule_groups(cluster),
        Query::Select(asked) => select(cluster, asked)?,
        Query::TableRegions { table, vertical } => {
            table_regions(cluster, &qualified(table)?, *vertical)?
        }
        Query::Nodes(nodes) => tiup::display(cluster, nodes),
        Query::Members(asked) => members::answer(cluster, *asked)?,
        Query::TiupOutput => tiup::output(cluster, lang),
        Query::Host(hosts, asked) => {
            host::answer(cluster, hosts, asked).map_err(|error| refused(cluster, &error, lang))?
        }
        Query::File(name) => match cluster.file(name) {
            Some(document) => commands::file_text(document),
            None => return Err(format!("cat: {name}: No such file or directory")),
        },
        Query::Config(asked) => config::answer(cluster, asked)?,
        Query::Piped(of, _) if of.jq().is_some() => query(cluster, of, lang)?,
        Query::Piped(of, filters) => LineFilter::apply_all(filters, &query(cluster, of, lang)?),
        Query::RaftRegion { at, region } => raft_region(cluster, at, *region, lang)?,
        Query::CountRows { table, from } => count_rows(cluster, &qualified(table)?, *from)?,
        Query::Precheck(table) => precheck(cluster, table, lang)?,
        Query::Alerts => {
            let last = cluster.monitor().samples().next_back();
            Alerts::of(last.map(|sample| sample.alerts.as_slice()), lang).text()
        }
        Query::PdMetrics => metrics(cluster),
        Query::ReplicationStatus => replication_status(cluster),
        Query::Metrics(store) => store_metrics::text(cluster, *store, lang)?,
        Query::Help => commands::help(lang),
        Query::HelpOn(topic) => commands::help_on(topic, lang),
    })
}

/// JSON indented by two spaces, as pd-ctl prints it.
fn pretty(value: &serde_json::Value) -> String {
    format!("{value:#}")
}
