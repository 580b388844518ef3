//! Shell commands for the hosts of a cluster. They name a service, a device or a directory, and
//! [`Cluster::resolve`](crate::Cluster::resolve) finds the stores that are meant.

use std::fmt;

use crate::base::ids::StoreId;
use crate::proto::command::{Command, MachineCommand};
use crate::proto::refusal::Refusal;
use crate::proto::tiup::NodeSelector;

/// Where a shell command runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostSelector {
    /// The command was typed without a host, which is enough if it fits only one.
    Unnamed,
    /// `ssh HOST …`.
    Ssh(String),
    /// `tiup cluster exec`: the hosts of these nodes. Its `-N` names hosts.
    Exec(NodeSelector),
}

/// A shell command that changes something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostAction {
    /// `mount`, with a device, a directory or both; `mount -a` with neither.
    Mount(Vec<String>),
    /// `systemctl stop tikv-20160`: the verb and the unit.
    Systemctl(ServiceVerb, String),
    /// `tikv-ctl --data-dir` with a path that has no store ID. The command is for [`ANY_STORE`].
    TikvCtl(String, Box<MachineCommand>),
}

/// The placeholder for the store of a `tikv-ctl` command until its directory is resolved. No real
/// store has this ID, because PD counts from 1.
pub const ANY_STORE: StoreId = StoreId(0);

impl HostAction {
    /// The command that runs this action on `hosts`.
    pub fn on(self, hosts: HostSelector) -> Command {
        Command::Machine(MachineCommand::OnHost(hosts, self))
    }
}

/// The subcommands of `systemctl` that change a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceVerb {
    Start,
    /// Stops the service without evicting its leaders first.
    Stop,
    /// Stops the service if it runs, and starts it.
    Restart,
}

impl ServiceVerb {
    pub const ALL: [ServiceVerb; 3] = [Self::Start, Self::Stop, Self::Restart];

    /// The subcommand as it is typed.
    pub fn name(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Stop => "stop",
            Self::Restart => "restart",
        }
    }
}

/// The data directory of a store, on which its disk is mounted.
pub fn data_dir(store: StoreId) -> String {
    format!("/tikv/{store}/data")
}

/// Why a shell command fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostError {
    /// No node of the cluster is on this host.
    Unknown(String),
    /// SSH does not reach this host.
    Unreachable(String),
    /// The command was typed without a host, and fits all of these hosts.
    Ambiguous(Vec<String>),
    /// The path given to `tikv-ctl` does not tell which store is meant.
    AmbiguousDirectory(String),
    /// systemd has no unit of this name.
    NoUnit(String),
    /// `/etc/fstab` has no line for this device or directory.
    NotInFstab(String),
    /// The device is mounted on this directory already.
    Mounted(String, String),
    /// The store's process has files open on its disk.
    Busy(StoreId),
}

impl From<HostError> for Refusal {
    fn from(error: HostError) -> Refusal {
        Refusal::Host(error)
    }
}

impl fmt::Display for HostError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown(host) => write!(f, "no node has the host name {host}"),
            Self::Unreachable(host) => {
                write!(f, "ssh: connect to host {host} port 22: Connection timed out")
            }
            Self::Ambiguous(hosts) => {
                write!(
                    f,
                    "put ssh HOST in front, because the command could run on any of these: {}",
                    hosts.join(", ")
                )
            }
            Self::AmbiguousDirectory(path) => {
                write!(f, "{path} does not tell which store is meant; use /tikv/STORE/data")
            }
            Self::NoUnit(unit) => write!(f, "Unit {unit}.service not found."),
            Self::NotInFstab(name) => write!(f, "mount: {name}: can't find in /etc/fstab."),
            Self::Mounted(device, directory) => {
                write!(f, "mount: {directory}: {device} already mounted on {directory}.")
            }
            Self::Busy(store) => write!(f, "umount: {}: target is busy.", data_dir(*store)),
        }
    }
}
