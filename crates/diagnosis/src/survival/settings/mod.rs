//! PD's and TiKV's settings, as far as they matter for what a cluster survives.
//!
//! The table follows the three of [`replication::ReplicationSettings`], which the user can change.
//! `effects` sorts all others by what they can do to a green cell, and `dr_auto_sync` judges that
//! mode. `differences` compares a topology with PD's own answers, and `commands` gives the settings
//! to a simulated PD.

pub(super) mod commands;
pub(super) mod differences;
pub(super) mod dr_auto_sync;
pub(super) mod effects;
pub(super) mod replication;

use tiup_topology::Topology;

/// The setting that turns DR Auto-Sync on.
pub(super) const DR_MODE: &str = "replication-mode.replication-mode";

/// The value that a topology gives a setting, if all nodes get the same one.
fn value_of<'a>(topology: &'a Topology, name: &str) -> Option<&'a str> {
    let setting = topology.settings.iter().find(|setting| setting.name == name)?;
    if setting.differs_among_nodes { None } else { setting.value.as_deref() }
}

/// The command that changes a setting in a running PD.
fn set_command(name: &str, value: &str) -> String {
    format!("pd-ctl config set {name} {}", shell_word(value))
}

/// A setting's value as one word of a shell. A label may begin with `$`.
pub(crate) fn shell_word(value: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./,".contains(c);
    if !value.is_empty() && value.chars().all(is_plain) {
        value.to_owned()
    } else {
        format!("'{}'", value.replace('\'', "'\\''"))
    }
}
