//! Prints a [`Request`] as it is typed. Printing round-trips: `parse(&request.to_string())` is
//! `request`.

use std::fmt;

use sim::command::MachineCommand;
use sim::host::{HostAction, HostSelector, data_dir};
use sim::{Command, StoreId};

use crate::families::host::{self, tikv_ctl};
use crate::families::pd::curl::STATUS_URL;
use crate::families::pd::print::pd_line;
use crate::families::simulator::{clients, network, stores, tikv_test};
use crate::families::sql::tables;
use crate::families::tiup::options::node_flags;
use crate::families::{files, tiup};
use crate::grammar::syntax::is_real;
use crate::read::shell;
use crate::read::words::{List, Size, Span};
use crate::request::Request;
use crate::request::query::{Query, has_jq_flag};

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Command(command) => f.write_str(&command_line(command)),
            Request::Query(query) => f.write_str(&query_line(query)),
            Request::Wait(wait) => wait.fmt(f),
        }
    }
}

impl Request {
    /// Whether it is typed like this on a real cluster. The simulator's own commands are not.
    pub fn is_real(&self) -> bool {
        is_real(&self.to_string())
    }
}

/// Prints a command as it is typed. This is not `Display`, because `sim` does not know the grammar.
pub(crate) fn command_line(command: &Command) -> String {
    match command {
        Command::StopStores(stores) => stores::stop(stores),
        Command::StartStores(stores) => stores::start(stores),
        Command::AddStores(stores) => stores::add(stores),
        Command::LoseDisk(store) => stores::lose_disk(*store),
        Command::Machine(command) => machine_line(command, None),
        Command::Cut(links) => network::cut(links),
        Command::Delay { links, by_ms } => network::delay(links, *by_ms),
        Command::SetMessageFaults { links, message_faults, percent } => {
            network::message_faults(links, *message_faults, *percent)
        }
        Command::Heal(links) => network::heal(links.as_ref()),
        Command::SetLoad { tables, writes_per_minute } => {
            clients::line("load", tables, *writes_per_minute)
        }
        Command::SetReads { tables, reads_per_minute } => {
            clients::line("read", tables, *reads_per_minute)
        }
        Command::SetQueries { tables, queries_per_minute } => {
            clients::line("query", tables, *queries_per_minute)
        }
        Command::SetTiflashReplica { .. } | Command::ChangeTiflashReplicas(_) => {
            tables::set_tiflash_replica(
                &command.tiflash_change().expect("it sets TiFlash replicas"),
            )
        }
        Command::Table(command) => tables::line(command),
        Command::Pd(command) => pd_line(command),
        Command::Tiup(command) => tiup::line(command),
        Command::File(command) => files::line(command),
        // This command cannot be typed: release behaviors are chosen from a list on the page, and
        // saved runs store them in a line of their own. So print only a comment.
        Command::SetBehaviors(_) => "# behavior".to_owned(),
        Command::TikvTest(action) => tikv_test::line(action),
        Command::Invalid(command) => command.line.clone(),
    }
}

/// The text of a command to a machine. `path` is the `--data-dir` of `tikv-ctl`, if it was given
/// without a store ID.
pub(crate) fn machine_line(command: &MachineCommand, path: Option<&str>) -> String {
    let directory = |store: StoreId| path.map_or_else(|| data_dir(store), str::to_owned);
    match command {
        MachineCommand::Restart(stores) => format!("restart store {}", List(stores)),
        MachineCommand::Lose(stores) => format!("lose machine of {}", List(stores)),
        MachineCommand::Pause(stores) => format!("pause store {}", List(stores)),
        MachineCommand::Resume(stores) => format!("resume store {}", List(stores)),
        MachineCommand::PauseApply(store) => format!("pause apply of {store}"),
        MachineCommand::ResumeApply(store) => format!("resume apply of {store}"),
        MachineCommand::SlowDisk { store, by_ms } => {
            format!("slow disk of {store} by {}", Span(*by_ms))
        }
        MachineCommand::SkewClock { store, by_ms } => {
            let sign = if *by_ms < 0 { "-" } else { "" };
            format!("skew clock of {store} by {sign}{}", Span(by_ms.unsigned_abs()))
        }
        MachineCommand::FillDisk { store, percent } => {
            format!("fill disk of {store} to {percent}%")
        }
        MachineCommand::ResizeDisk { store, mib } => {
            format!("resize disk of {store} to {}", Size(*mib))
        }
        MachineCommand::UnmountDisk(store) => format!("unmount disk of {store}"),
        MachineCommand::MountDisks(stores) => format!("mount disk of {}", List(stores)),
        MachineCommand::OnHost(hosts, action) => host_action_line(hosts, action),
        MachineCommand::RecreateRegion { store, region } => {
            let directory = directory(*store);
            format!("tikv-ctl --data-dir {directory} recreate-region -p pd:2379 -r {region}")
        }
        MachineCommand::Tombstone { store, regions, force } => {
            // With `-p`, tikv-ctl would ask PD in spite of `--force`, so only one is printed.
            let (pd, force) = if *force { ("", " --force") } else { (" -p pd:2379", "") };
            let directory = directory(*store);
            let regions = List(regions);
            format!("tikv-ctl --data-dir {directory} tombstone{pd} -r {regions}{force}")
        }
        MachineCommand::RemoveFailStores(removal) => {
            tikv_ctl::line(removal, &directory(removal.store))
        }
    }
}

/// The text of a shell command that changes something.
fn host_action_line(hosts: &HostSelector, action: &HostAction) -> String {
    let command = match action {
        HostAction::Mount(names) if names.is_empty() => "sudo mount -a".to_owned(),
        HostAction::Mount(names) => format!("sudo mount {}", names.join(" ")),
        HostAction::Systemctl(verb, unit) => format!("sudo systemctl {} {unit}", verb.name()),
        HostAction::TikvCtl(path, command) => machine_line(command, Some(path)),
    };
    host::line(hosts, &command)
}

/// Prints a query as it is typed.
pub(crate) fn query_line(query: &Query) -> String {
    match query {
        Query::Stores(states) if states.is_empty() => "pd-ctl store".to_owned(),
        Query::Stores(states) => {
            let names: Vec<&str> = states.iter().map(|state| state.name()).collect();
            format!("pd-ctl store --state={}", names.join(","))
        }
        Query::StoresShown(status) => format!("pd-ctl store check {status}"),
        Query::Store(store) => format!("pd-ctl store {store}"),
        Query::Regions => "pd-ctl region".to_owned(),
        Query::Region(region) => format!("pd-ctl region {region}"),
        Query::RegionOfKey(key) => format!("pd-ctl region key {key}"),
        Query::RegionsOnStore(store) => format!("pd-ctl region store {store}"),
        Query::RegionsWith(check) => format!("pd-ctl region check {}", check.name()),
        Query::Operators(None) => "pd-ctl operator show".to_owned(),
        Query::Operators(Some(kind)) => format!("pd-ctl operator show {kind}"),
        Query::Operator(region) => format!("pd-ctl operator check {region}"),
        Query::Recovery => "pd-ctl unsafe remove-failed-stores show".to_owned(),
        Query::Replication => "pd-ctl config show replication".to_owned(),
        Query::PlacementRules(None) => "pd-ctl config placement-rules show".to_owned(),
        Query::PlacementRules(Some(group)) => {
            format!("pd-ctl config placement-rules show --group={group}")
        }
        Query::RulesOfRegion(region) => {
            format!("pd-ctl config placement-rules show --region={region}")
        }
        Query::RuleGroups => "pd-ctl config placement-rules rule-group show".to_owned(),
        Query::Schedulers => "pd-ctl scheduler show".to_owned(),
        Query::ReplicationStatus => format!("curl {STATUS_URL}"),
        Query::Siblings(region) => format!("pd-ctl region sibling {region}"),
        Query::RegionsByKey => "pd-ctl region scan".to_owned(),
        Query::TopRegions(top, count) => format!("pd-ctl region {} {count}", top.name()),
        Query::StoreLimits => "pd-ctl store limit".to_owned(),
        Query::Jq { query, filter } => jq_line(query, filter),
        Query::Select(select) => select.to_string(),
        Query::TableRegions { table, vertical } => {
            format!("SHOW TABLE {table} REGIONS{}", if *vertical { "\\G" } else { ";" })
        }
        Query::Nodes(nodes) => format!("tiup cluster display{}", node_flags(nodes)),
        Query::TiupOutput => "tiup cluster audit".to_owned(),
        Query::Host(hosts, query) => host::line(hosts, &query.text()),
        Query::File(name) => format!("cat {name}"),
        Query::Config(query) => query.line(),
        Query::Members(query) => query.line().to_owned(),
        Query::Piped(query, filters) => {
            filters.iter().fold(query_line(query), |line, filter| format!("{line} | {filter}"))
        }
        Query::RaftRegion { at, region } => tikv_ctl::raft_region_line(at, *region),
        Query::CountRows { table, from } => tables::count_rows(table, *from),
        Query::Precheck(table) => format!("precheck {table}"),
        Query::Faults => "faults".to_owned(),
        Query::Alerts => "alerts".to_owned(),
        Query::PdMetrics => "metrics pd".to_owned(),
        Query::Metrics(None) => "metrics".to_owned(),
        Query::Metrics(Some(store)) => format!("metrics store {store}"),
        Query::Help => "help".to_owned(),
        Query::HelpOn(topic) => format!("help {topic}"),
    }
}

/// Prints a filtered query: with `--jq` where pd-ctl has that flag, and otherwise with a pipe.
pub(crate) fn jq_line(query: &Query, filter: &str) -> String {
    let separator = if has_jq_flag(query) { "--jq=" } else { "| jq " };
    format!("{} {separator}{}", query_line(query), shell::quoted(filter))
}
