//! The texts about a command that was carried out: the real tool's reply, and a sentence about its
//! effect.

use sim::command::MachineCommand;
use sim::{Command, PdCommand, StoreId};
use text::text;

use crate::line::named::with_member_names;
use crate::line::print::{command_line, machine_line};
use crate::link_clauses::{cut_clause, delay_clause, message_fault_clause, route};
use crate::naming::Naming;
use crate::read::words::{List, Size, Span};
use crate::request::Request;

/// The real tool's output after it has accepted a command. Empty for SQL.
pub fn reply(command: &sim::Command) -> &'static str {
    // One row of the grammar sets the limit of one store or of all, but the replies differ.
    if let sim::Command::Pd(sim::PdCommand::SetStoreLimit { store: None, .. }) = command {
        return "Success! Set store limit successfully.";
    }
    Request::Command(command.clone()).syntax().map_or("", |syntax| syntax.reply)
}

/// A sentence about a command that was carried out. It describes the effect of a fault, and quotes
/// any other command.
pub fn describe_command(command: &Command, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    let names = &|ids: &[StoreId]| naming.stores(ids);
    match command {
        Command::StopStores(stores) => text!(naming, "store-stopped", stores = List(stores)),
        Command::StartStores(stores) => text!(naming, "store-started", stores = List(stores)),
        Command::AddStores(stores) => {
            let ids: Vec<StoreId> = stores.iter().map(|meta| meta.id).collect();
            let engine = stores.first().map_or("", |meta| meta.engine.name());
            text!(naming, "store-added", stores = List(&ids), engine)
        }
        Command::LoseDisk(store) => text!(naming, "disk-lost", store),
        Command::Machine(command) => describe_machine_command(command, naming),
        Command::Cut(links) if links.both_ways => lang.capitalized(cut_clause(links, names, lang)),
        Command::Cut(links) => text!(naming, "links-cut", route = route(links, names, lang)),
        Command::Delay { links, by_ms } => {
            lang.capitalized(delay_clause(links, *by_ms, names, lang))
        }
        Command::SetMessageFaults { links, message_faults, percent } => {
            lang.capitalized(message_fault_clause(links, *message_faults, *percent, names, lang))
        }
        Command::Heal(None) => lang.text("all-healed").to_owned(),
        Command::Heal(Some(links)) => {
            text!(naming, "links-healed", route = route(links, names, lang))
        }
        Command::SetLoad { writes_per_minute: 0, .. } => lang.text("writes-stopped").to_owned(),
        Command::SetLoad { .. } => lang.text("writes-started").to_owned(),
        Command::SetReads { reads_per_minute: 0, .. } => lang.text("reads-stopped").to_owned(),
        Command::SetReads { .. } => lang.text("reads-started").to_owned(),
        Command::SetQueries { queries_per_minute: 0, .. } => {
            lang.text("queries-stopped").to_owned()
        }
        Command::SetQueries { .. } => lang.text("queries-started").to_owned(),
        Command::Pd(pd_command) => describe_pd_command(pd_command, naming)
            .unwrap_or_else(|| quote_command(command, naming)),
        Command::SetBehaviors(_) => lang.text("behavior-changed").to_owned(),
        Command::SetTiflashReplica { .. }
        | Command::ChangeTiflashReplicas(_)
        | Command::Table(_)
        | Command::Tiup(_)
        | Command::File(_) => quote_command(command, naming),
        Command::TikvTest(_) | Command::Invalid(_) => quote_command(command, naming),
    }
}

fn quote_command(command: &Command, naming: Naming<'_>) -> String {
    let line = naming.pd.map_or_else(|| command_line(command), |pd| with_member_names(command, pd));
    text!(naming, "command-ran", command = line)
}

/// The effect of a command on a machine, in a sentence.
fn describe_machine_command(command: &MachineCommand, naming: Naming<'_>) -> String {
    match command {
        MachineCommand::Restart(stores) => text!(naming, "store-restarted", stores = List(stores)),
        MachineCommand::Lose(stores) => {
            text!(naming, "machines-lost", stores = List(stores), count = stores.len())
        }
        MachineCommand::Pause(stores) => text!(naming, "store-paused", stores = List(stores)),
        MachineCommand::Resume(stores) => text!(naming, "store-resumed", stores = List(stores)),
        MachineCommand::PauseApply(store) => text!(naming, "apply-paused", store),
        MachineCommand::ResumeApply(store) => text!(naming, "apply-resumed", store),
        MachineCommand::SlowDisk { store, by_ms: 0 } => text!(naming, "disk-normal", store),
        MachineCommand::SlowDisk { store, by_ms } => {
            text!(naming, "disk-slow", store, span = Span(*by_ms))
        }
        MachineCommand::SkewClock { store, by_ms: 0 } => text!(naming, "clock-right", store),
        MachineCommand::SkewClock { store, by_ms } => {
            let span = Span(by_ms.unsigned_abs());
            match *by_ms < 0 {
                true => text!(naming, "clock-behind", store, span),
                false => text!(naming, "clock-ahead", store, span),
            }
        }
        MachineCommand::FillDisk { store, percent: 0 } => text!(naming, "disk-freed", store),
        MachineCommand::FillDisk { store, percent } => text!(naming, "disk-filled", store, percent),
        MachineCommand::ResizeDisk { store, mib } => {
            text!(naming, "disk-resized", store, size = Size(*mib))
        }
        MachineCommand::UnmountDisk(store) => text!(naming, "disk-unmounted", store),
        MachineCommand::MountDisks(stores) => text!(naming, "disk-mounted", stores = List(stores)),
        MachineCommand::OnHost(..)
        | MachineCommand::RemoveFailStores(_)
        | MachineCommand::RecreateRegion { .. }
        | MachineCommand::Tombstone { .. } => {
            text!(naming, "command-ran", command = machine_line(command, None))
        }
    }
}

/// The commands on PD's processes, each with the key of the sentence about it.
const SENTENCES: &[(PdCommand, &str)] = &[
    (PdCommand::StopPd, "pd-stopped"),
    (PdCommand::StartPd, "pd-started"),
    (PdCommand::LosePdLeader, "pd-leader-lost"),
    (PdCommand::LosePdDisks, "pd-disks-lost"),
    (PdCommand::DeployPd, "pd-deployed"),
];

/// A sentence about a fault or restart of PD's processes. `None` for all other commands.
fn describe_pd_command(command: &PdCommand, naming: Naming<'_>) -> Option<String> {
    let lang = naming.lang;
    if let PdCommand::StopMembers(members) = command {
        return Some(text!(
            lang,
            "pd-members-stopped",
            members = naming.pd_names_or_numbers(members)
        ));
    }
    if let PdCommand::StartMembers(members) = command {
        return Some(text!(
            lang,
            "pd-members-started",
            members = naming.pd_names_or_numbers(members)
        ));
    }
    if let PdCommand::LoseMemberMachines(members) = command {
        return Some(text!(
            lang,
            "pd-machines-lost",
            members = naming.pd_names_or_numbers(members),
            count = members.len()
        ));
    }
    let (_, key) = SENTENCES.iter().find(|(known, _)| known == command)?;
    Some(lang.text(key).to_owned())
}
