//! Gives a topology's settings to a simulated PD.

use commands::Request;
use sim::{Command, PdCommand};
use tiup_topology::{Setting, Topology};

use super::dr_auto_sync::normalize_mode;
use super::{DR_MODE, set_command};

/// The commands for the settings that a scenario has no line for.
pub(in crate::survival) fn setting_commands(topology: &Topology) -> Vec<String> {
    // DR Auto-Sync begins with the options that it has at that moment, so the mode comes last.
    let (mode, others): (Vec<&Setting>, Vec<&Setting>) =
        topology.settings.iter().partition(|setting| setting.name == DR_MODE);
    let parsed = others.into_iter().chain(mode).filter_map(simulated_command);

    let mut commands: Vec<String> =
        parsed.map(|command| Request::Command(Command::Pd(command)).to_string()).collect();
    if !topology.isolation_level.is_empty() {
        commands.push(set_command("isolation-level", &topology.isolation_level));
    }
    commands
}

/// The command that gives the simulated PD a setting. `None` if the simulation does not follow it.
pub(in crate::survival) fn simulated_command(setting: &Setting) -> Option<PdCommand> {
    if setting.differs_among_nodes {
        return None;
    }
    let command = parse_setting(&setting.name, setting.value.as_ref()?)?;
    let is_only_stored = matches!(
        command,
        PdCommand::Set(
            sim::Setting::HotRegionScheduleLimit(_)
                | sim::Setting::MaxPendingPeerCount(_)
                | sim::Setting::MaxSnapshotCount(_)
        )
    );
    (!is_only_stored).then_some(command)
}

/// Reads a setting by its full name, as the console does. `None` if the console refuses it.
pub(super) fn parse_setting(name: &str, value: &str) -> Option<PdCommand> {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-.".contains(c);
    if !name.chars().all(is_plain) {
        return None;
    }
    let value = if name == DR_MODE { normalize_mode(value) } else { value.to_owned() };
    if let Ok(Request::Command(Command::Pd(command))) = commands::parse(&set_command(name, &value))
    {
        Some(command)
    } else {
        None
    }
}
