//! The output of the real tools for a simulated cluster: pd-ctl, tikv-ctl, SQL, TiUP and the shell.
//!
//! Start at [`query`] for requests that only read, [`command_output`] for commands that the cluster
//! has carried out, and [`refused()`] for those that it has refused. Each submodule covers one tool
//! or subject.
//!
//! Fields have their real names and order, so that scripts written for the real tools can read this
//! output. Values that are not simulated are omitted where the tools may omit them too (a version,
//! a hash), and 0 elsewhere (read and write flows).

mod advice;
mod config;
mod faults;
mod help;
mod members;
mod host;
mod host_files;
mod pd;
mod precheck;
mod refused;
mod region;
mod sql;
mod store;
pub mod store_metrics;
mod tikv_ctl;
pub(crate) mod tiup;

use commands::{LineFilter, Query};
use sim::command::MachineCommand;
use sim::host::HostAction;
use sim::release::AnswerWords;
use sim::setting::LabelChange;
use sim::{
    Cluster, Command, Event, EventId, EventKind, PdCommand, Refusal, Scheduler, StoreId, TableScope,
};
use text::Lang;

use crate::alerts::Alerts;

pub use advice::{AdviceText, text as advice_text};
pub use faults::faults;
pub use pd::{
    metrics, operator, operators, pd_unavailable_error, placement_rules, recovery, recovery_json,
    replication, replication_status, rule_groups, rules_of_region, schedulers,
};

pub use precheck::{IssueText, Precheck, precheck};
pub use refused::refused;
pub use region::{
    region, region_of_key, regions, regions_by_key, regions_on, regions_with, siblings, top_regions,
};
pub use sql::{count_rows, select, table_regions};
pub use store::{store, store_limits, stores, stores_with_status};
pub use tikv_ctl::raft_region;

/// The real tool's output for `command`, which `cluster` has just carried out.
///
/// # Errors
/// The command succeeded only in part, or a store that it restarted has failed to start.
pub fn command_output(cluster: &Cluster, command: &Command, lang: Lang) -> Result<String, Refusal> {
    // Do not resolve a shell command again: running it has changed the state that it refers to.
    if let Command::Machine(MachineCommand::OnHost(_, action)) = command {
        return match action {
            HostAction::TikvCtl(_, edit) => {
                command_output(cluster, &Command::Machine(*edit.clone()), lang)
            }
            HostAction::Mount(_) | HostAction::Systemctl(..) => Ok("ok".to_owned()),
        };
    }

    // Some commands have an output of their own, which depends on their effect.
    let command = &*cluster.resolve(command)?;
    if let Command::Machine(MachineCommand::Restart(stores)) = command {
        check_started(cluster, stores)?;
    }
    // `start pd` is also `tiup cluster start -R pd`, which starts what it reaches and then fails.
    if *command == Command::Pd(PdCommand::StartPd) {
        let members = cluster.pd().members();
        members.check_tiup_reaches(members.listed_by_tiup())?;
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
        return Ok(sql::table_command_reply(cluster, command));
    }
    if let Some(change) = command.tiflash_change() {
        return Ok(match &change.scope {
            TableScope::Table(table) => sql::set_replica_reply(cluster, table, lang),
            TableScope::Database(_) => sql::database_replicas_reply(cluster, &change.scope),
        });
    }
    if *command == Command::Pd(PdCommand::RemoveTombstone) {
        return store::remove_tombstone(cluster);
    }

    // All others have a fixed reply, whose success message pd-ctl prints differently by release.
    let reply = if is_second_eviction(cluster, command) {
        "Success! The scheduler has been applied to the store."
    } else {
        commands::reply(command)
    };
    let has_message = reply.starts_with("Success! ");
    Ok(match cluster.behaviors().answer_words {
        AnswerWords::Bare if has_message => "Success!".to_owned(),
        AnswerWords::StrayQuote if has_message => format!("{reply}\""),
        AnswerWords::Bare | AnswerWords::StrayQuote | AnswerWords::Full => reply.to_owned(),
    })
}

/// Returns the error of any of `stores` that has failed to start since the latest command.
fn check_started(cluster: &Cluster, stores: &[StoreId]) -> Result<(), Refusal> {
    let newest_first = cluster.events().iter().rev().map(|event| &event.kind);
    for kind in newest_first.take_while(|kind| !matches!(kind, EventKind::Commanded(_))) {
        if let EventKind::StoreStartFailed { store, error } = kind
            && stores.contains(store)
        {
            return Err(Refusal::clone(error));
        }
    }
    Ok(())
}

/// Whether `command` added a store to an evict-leader scheduler that already existed. PD has only
/// one such scheduler, for all stores.
fn is_second_eviction(cluster: &Cluster, command: &Command) -> bool {
    let Command::Pd(PdCommand::AddScheduler(Scheduler::EvictLeader(_))) = command else {
        return false;
    };
    let is_this_command = |event: &Event| event.kind == EventKind::Commanded(command.clone());
    let command_event =
        cluster.events().iter().rposition(is_this_command).map(|index| EventId(index as u64));
    // `evicting_since` is the event of the command that created the scheduler.
    cluster.pd().evicting_since() != command_event
}

/// The output of a read-only request. The caller applies the `--jq` filter: see [`Query::jq`].
///
/// # Errors
/// The real tool's error, for example where PD does not answer.
pub fn query(cluster: &Cluster, request: &Query, lang: Lang) -> Result<String, String> {
    if request.asks_pd()
        && let Some(error) = pd_unavailable_error(cluster)
    {
        return Err(error);
    }

    let qualified = |table| cluster.tidb().qualified_name(table).map_err(|error| error.to_string());
    Ok(match request {
        Query::Stores(states) => stores(cluster, states),
        Query::StoresShown(status) => stores_with_status(cluster, status)?,
        Query::Store(id) => store(cluster, *id)?,
        Query::StoreLimits => store_limits(cluster),
        Query::Regions => regions(cluster),
        Query::RegionsByKey => regions_by_key(cluster),
        Query::Siblings(id) => siblings(cluster, *id)?,
        Query::TopRegions(top, count) => top_regions(cluster, *top, *count),
        // The caller applies the `--jq` filter.
        Query::Jq { query: inner, .. } => query(cluster, inner, lang)?,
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
        Query::Select(statement) => select(cluster, statement)?,
        Query::TableRegions { table, vertical } => {
            table_regions(cluster, &qualified(table)?, *vertical)?
        }
        Query::Nodes(nodes) => tiup::display(cluster, nodes),
        Query::Members(subquery) => members::answer(cluster, *subquery)?,
        Query::TiupOutput => tiup::output(cluster, lang),
        Query::Host(hosts, subquery) => host::answer(cluster, hosts, subquery, lang)?,
        Query::File(name) => match cluster.file(name) {
            Some(document) => commands::file_text(document),
            None => return Err(format!("cat: {name}: No such file or directory")),
        },
        Query::Config(subquery) => config::answer(cluster, subquery)?,
        // Line filters come after jq, so with jq the caller applies them, too.
        Query::Piped(inner, _) if inner.jq().is_some() => query(cluster, inner, lang)?,
        Query::Piped(inner, filters) => {
            LineFilter::apply_all(filters, &query(cluster, inner, lang)?)
        }
        Query::RaftRegion { at, region } => raft_region(cluster, at, *region, lang)?,
        Query::CountRows { table, from } => count_rows(cluster, &qualified(table)?, *from)?,
        Query::Precheck(table) => precheck(cluster, table, lang)?,
        Query::Alerts => {
            let last = cluster.monitor().samples().next_back();
            Alerts::new(last.map(|sample| sample.alerts.as_slice()), lang).text()
        }
        Query::PdMetrics => metrics(cluster),
        Query::ReplicationStatus => replication_status(cluster),
        Query::Metrics(store) => store_metrics::text(cluster, *store, lang)?,
        Query::Help => help::answer(cluster, None, lang),
        Query::HelpOn(topic) => help::answer(cluster, Some(topic), lang),
    })
}

/// JSON indented by two spaces, as pd-ctl prints it.
fn pretty_json(value: &serde_json::Value) -> String {
    format!("{value:#}")
}
