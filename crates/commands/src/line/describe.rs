//! The texts about a command that was carried out: the real tool's reply, and a sentence about its
//! effect.

use sim::command::MachineCommand;
use sim::fault::{Links, MessageFault, MessageFaults};
use sim::{Command, PdCommand, StoreId};
use text::{Lang, text};

use crate::line::print::{command_line, machine_line};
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
pub fn describe_command(command: &Command, lang: Lang) -> String {
    match command {
        Command::StopStores(stores) => text!(lang, "store-stopped", stores = List(stores)),
        Command::StartStores(stores) => text!(lang, "store-started", stores = List(stores)),
        Command::AddStores(stores) => {
            let ids: Vec<StoreId> = stores.iter().map(|meta| meta.id).collect();
            let engine = stores.first().map_or("", |meta| meta.engine.name());
            text!(lang, "store-added", stores = List(&ids), engine)
        }
        Command::LoseDisk(store) => text!(lang, "disk-lost", store),
        Command::Machine(command) => describe_machine_command(command, lang),
        Command::Cut(links) => text!(lang, "links-cut", links),
        Command::Delay { links, by_ms } => describe_delay(links, *by_ms, lang),
        Command::SetMessageFaults { links, message_faults, percent } => {
            describe_message_faults(links, *message_faults, *percent, lang)
        }
        Command::Heal(None) => lang.text("all-healed").to_owned(),
        Command::Heal(Some(links)) => text!(lang, "links-healed", links),
        Command::SetLoad { writes_per_minute: 0, .. } => lang.text("writes-stopped").to_owned(),
        Command::SetLoad { .. } => lang.text("writes-started").to_owned(),
        Command::SetReads { reads_per_minute: 0, .. } => lang.text("reads-stopped").to_owned(),
        Command::SetReads { .. } => lang.text("reads-started").to_owned(),
        Command::SetQueries { queries_per_minute: 0, .. } => {
            lang.text("queries-stopped").to_owned()
        }
        Command::SetQueries { .. } => lang.text("queries-started").to_owned(),
        Command::Pd(pd_command) => {
            describe_pd_command(pd_command, lang).unwrap_or_else(|| quote_command(command, lang))
        }
        Command::SetBehaviors(_) => lang.text("behavior-changed").to_owned(),
        Command::SetTiflashReplica { .. }
        | Command::ChangeTiflashReplicas(_)
        | Command::Table(_)
        | Command::Tiup(_)
        | Command::File(_) => quote_command(command, lang),
        Command::TikvTest(_) | Command::Invalid(_) => quote_command(command, lang),
    }
}

fn quote_command(command: &Command, lang: Lang) -> String {
    text!(lang, "command-ran", command = command_line(command))
}

/// The effect of a command on a machine, in a sentence.
fn describe_machine_command(command: &MachineCommand, lang: Lang) -> String {
    match command {
        MachineCommand::Restart(stores) => text!(lang, "store-restarted", stores = List(stores)),
        MachineCommand::Pause(stores) => text!(lang, "store-paused", stores = List(stores)),
        MachineCommand::Resume(stores) => text!(lang, "store-resumed", stores = List(stores)),
        MachineCommand::PauseApply(store) => text!(lang, "apply-paused", store),
        MachineCommand::ResumeApply(store) => text!(lang, "apply-resumed", store),
        MachineCommand::SlowDisk { store, by_ms: 0 } => text!(lang, "disk-normal", store),
        MachineCommand::SlowDisk { store, by_ms } => {
            text!(lang, "disk-slow", store, span = Span(*by_ms))
        }
        MachineCommand::SkewClock { store, by_ms: 0 } => text!(lang, "clock-right", store),
        MachineCommand::SkewClock { store, by_ms } => {
            let span = Span(by_ms.unsigned_abs());
            match *by_ms < 0 {
                true => text!(lang, "clock-behind", store, span),
                false => text!(lang, "clock-ahead", store, span),
            }
        }
        MachineCommand::FillDisk { store, percent: 0 } => text!(lang, "disk-freed", store),
        MachineCommand::FillDisk { store, percent } => text!(lang, "disk-filled", store, percent),
        MachineCommand::ResizeDisk { store, mib } => {
            text!(lang, "disk-resized", store, size = Size(*mib))
        }
        MachineCommand::UnmountDisk(store) => text!(lang, "disk-unmounted", store),
        MachineCommand::MountDisks(stores) => text!(lang, "disk-mounted", stores = List(stores)),
        MachineCommand::OnHost(..)
        | MachineCommand::RemoveFailStores(_)
        | MachineCommand::RecreateRegion { .. }
        | MachineCommand::Tombstone { .. } => {
            text!(lang, "command-ran", command = machine_line(command, None))
        }
    }
}

/// How long messages are delayed from now on, in a sentence.
fn describe_delay(links: &Links, by_ms: u64, lang: Lang) -> String {
    match by_ms {
        0 => text!(lang, "links-not-delayed", links),
        _ => text!(lang, "links-delayed", links, span = Span(by_ms)),
    }
}

/// Which messages are faulty from now on, in a sentence.
fn describe_message_faults(
    links: &Links,
    faults: MessageFaults,
    percent: u64,
    lang: Lang,
) -> String {
    let kind = faults.kind.map_or(String::new(), |kind| format!("{}, ", kind.name()));
    let region = faults.region.map_or(String::new(), |region| format!("region {region}, "));
    let messages = format!("{kind}{region}{links}");
    match faults.message_fault {
        MessageFault::Drop => text!(lang, "messages-dropped", percent, of = messages),
        MessageFault::Duplicate => text!(lang, "messages-duplicated", percent, of = messages),
        MessageFault::Reorder => text!(lang, "messages-reordered", percent, of = messages),
    }
}

/// The commands on PD's processes, each with the key of the sentence about it.
const SENTENCES: &[(PdCommand, &str)] = &[
    (PdCommand::StopPd, "pd-stopped"),
    (PdCommand::StartPd, "pd-started"),
    (PdCommand::LosePdLeader, "pd-leader-lost"),
    (PdCommand::LosePdDisks, "pd-disks-lost"),
];

/// A sentence about a fault or restart of PD's processes. `None` for all other commands.
fn describe_pd_command(command: &PdCommand, lang: Lang) -> Option<String> {
    if let PdCommand::StopMembers(members) = command {
        return Some(text!(lang, "pd-members-stopped", members = List(members)));
    }
    if let PdCommand::StartMembers(members) = command {
        return Some(text!(lang, "pd-members-started", members = List(members)));
    }
    if let PdCommand::LoseMemberMachines(members) = command {
        return Some(text!(
            lang,
            "pd-machines-lost",
            members = List(members),
            count = members.len()
        ));
    }
    let (_, key) = SENTENCES.iter().find(|(known, _)| known == command)?;
    Some(lang.text(key).to_owned())
}
