//! The commands of `tiup cluster`, and its errors. TiUP is modelled after v1.16.5.

use std::fmt;

use crate::base::ids::PdMemberId;
pub use crate::base::location::host_and_port;
use crate::base::release::Release;
use crate::base::sorted::SortedMap;
use crate::base::store::{Engine, StoreMeta, TIFLASH_PORT};
use crate::proto::command::Command;
use crate::proto::refusal::Refusal;

/// `tiup cluster …`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TiupCommand {
    pub action: TiupAction,
    pub nodes: NodeSelector,
}

impl From<TiupCommand> for Command {
    fn from(command: TiupCommand) -> Command {
        Command::Tiup(command)
    }
}

impl Command {
    /// `tiup cluster upgrade`, without flags.
    pub fn upgrade(release: Release) -> Command {
        TiupAction::Upgrade(release.into(), Rolling::default()).on(NodeSelector::All)
    }

    /// The target, if this is `tiup cluster upgrade`.
    pub fn upgraded_to(&self) -> Option<&UpgradeTarget> {
        let Command::Tiup(TiupCommand { action: TiupAction::Upgrade(target, _), .. }) = self else {
            return None;
        };
        Some(target)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TiupAction {
    /// Stops TiFlash, TiKV and PD, in this order.
    Stop,
    /// Starts PD, TiKV and TiFlash, in this order.
    Start,
    /// Stops all selected nodes, and then starts them. No leader is evicted.
    Restart,
    /// Restarts one node after the other.
    Reload(Rolling),
    /// Restarts one node after the other, into another release.
    Upgrade(UpgradeTarget, Rolling),
    /// Asks PD to take stores offline. Members of PD are deleted and destroyed at once.
    ScaleIn {
        /// Also destroys the nodes at once, whatever PD answers.
        force: bool,
    },
    /// Deploys and starts nodes.
    ScaleOut(Vec<NewNode>),
    /// Deploys members of PD on these hosts, and lets them join.
    ScaleOutPd(Vec<String>),
    /// Destroys the scaled-in nodes that have become Tombstone.
    Prune {
        /// Goes on when a machine is unreachable.
        force: bool,
    },
}

impl TiupAction {
    /// The command that applies this action to `nodes`.
    pub fn on(self, nodes: NodeSelector) -> Command {
        TiupCommand { action: self, nodes }.into()
    }

    /// The subcommand of `tiup cluster`.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Stop => "stop",
            Self::Start => "start",
            Self::Restart => "restart",
            Self::Reload(_) => "reload",
            Self::Upgrade(..) => "upgrade",
            Self::ScaleIn { .. } => "scale-in",
            Self::ScaleOut(_) | Self::ScaleOutPd(_) => "scale-out",
            Self::Prune { .. } => "prune",
        }
    }

    /// Whether TiUP has to copy files to a node's machine, and so fails unless it reaches it.
    /// TiUP: `manager/reload.go`, `manager/upgrade.go`, `manager/scale_in.go`.
    pub fn must_copy_files_to(&self, is_node_selected: bool) -> bool {
        match self {
            // The configuration of all nodes is refreshed, whichever are selected.
            Self::Reload(rolling) => !rolling.force,
            // Even with `--force`, an upgrade gives every machine new monitoring agents.
            Self::Upgrade(..) | Self::ScaleOut(_) | Self::ScaleOutPd(_) => true,
            Self::ScaleIn { force } => !force && !is_node_selected,
            Self::Stop | Self::Start | Self::Restart | Self::Prune { .. } => false,
        }
    }

    /// Whether TiUP refuses the command while the cluster runs. TiUP: `manager/upgrade.go:Upgrade`.
    pub fn needs_stopped_cluster(&self) -> bool {
        matches!(self, Self::Upgrade(_, rolling) if rolling.skip_restart && !rolling.force)
    }

    /// Whether the command has `--force`.
    pub fn is_forced(&self) -> bool {
        match self {
            Self::Reload(rolling) | Self::Upgrade(_, rolling) => rolling.force,
            Self::ScaleIn { force } | Self::Prune { force } => *force,
            Self::Stop | Self::Start | Self::Restart | Self::ScaleOut(_) | Self::ScaleOutPd(_) => {
                false
            }
        }
    }
}

/// The version that an upgrade installs.
#[derive(Clone, Debug, Eq)]
pub struct UpgradeTarget {
    /// The version as it was typed, without its `v`, such as 8.5.6.
    pub version: String,
    /// The release that is simulated for it, such as 8.5.5.
    pub release: Release,
}

impl From<Release> for UpgradeTarget {
    fn from(release: Release) -> UpgradeTarget {
        UpgradeTarget { version: release.name().to_owned(), release }
    }
}

/// Versions that are simulated alike are equal. Runs that were saved before RegionScope 0.10.0
/// name only the release, and still have to match the commands of their lesson.
impl PartialEq for UpgradeTarget {
    fn eq(&self, other: &UpgradeTarget) -> bool {
        self.release == other.release
    }
}

/// The flags of a rolling restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rolling {
    /// `--force`: evicts no leaders, and goes on after errors, but not past an unreachable machine.
    pub force: bool,
    /// `--transfer-timeout`: seconds after which a store is restarted even if it still has leaders.
    pub transfer_timeout_s: u64,
    /// `reload --skip-restart` or `upgrade --offline`: only files are replaced.
    pub skip_restart: bool,
}

impl Rolling {
    /// Whether each TiKV node hands over its leaders before its restart. TiUP first asks the node's
    /// process for their number, and so fails at a stopped one. TiUP: `spec/tikv.go:PreRestart`.
    pub fn evicts_leaders(self, deployed_tikv_nodes: usize) -> bool {
        !self.force && !self.skip_restart && deployed_tikv_nodes > 1
    }
}

impl Default for Rolling {
    fn default() -> Rolling {
        Rolling { force: false, transfer_timeout_s: 600, skip_restart: false }
    }
}

/// An entry of a topology file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewNode {
    pub engine: Engine,
    /// The address that it registers with PD.
    pub address: String,
    /// `server.labels`.
    pub labels: SortedMap<String, String>,
}

/// A component that TiUP manages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TiupRole {
    Pd,
    Tidb,
    Tiflash,
    Tikv,
}

impl TiupRole {
    pub const ALL: [TiupRole; 4] =
        [TiupRole::Pd, TiupRole::Tidb, TiupRole::Tiflash, TiupRole::Tikv];

    pub fn from_engine(engine: Engine) -> TiupRole {
        match engine {
            Engine::TiKv => TiupRole::Tikv,
            Engine::TiFlash => TiupRole::Tiflash,
        }
    }

    /// TiUP's name.
    pub fn name(self) -> &'static str {
        match self {
            TiupRole::Pd => "pd",
            TiupRole::Tidb => "tidb",
            TiupRole::Tiflash => "tiflash",
            TiupRole::Tikv => "tikv",
        }
    }
}

/// The nodes that a TiUP command selects with `-N` (node IDs) and `-R` (roles).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeSelector {
    All,
    /// `-N 10.0.1.5:20160,…`.
    At(Vec<String>),
    /// `-R tikv,…`.
    Roles(Vec<TiupRole>),
    /// Both flags: the nodes that match both.
    Both(Vec<String>, Vec<TiupRole>),
}

impl NodeSelector {
    /// The values of `-N` and `-R`. An empty list selects everything.
    pub fn filters(&self) -> (&[String], &[TiupRole]) {
        match self {
            NodeSelector::All => (&[], &[]),
            NodeSelector::At(ids) => (ids, &[]),
            NodeSelector::Roles(roles) => (&[], roles),
            NodeSelector::Both(ids, roles) => (ids, roles),
        }
    }

    /// The same selection, with each node ID replaced by what `translate` makes of it.
    #[must_use]
    pub fn with_ids(&self, translate: impl Fn(&str) -> String) -> NodeSelector {
        let mut translated = self.clone();
        if let NodeSelector::At(ids) | NodeSelector::Both(ids, _) = &mut translated {
            for id in ids {
                *id = translate(id);
            }
        }
        translated
    }

    /// Whether a node of this role is selected, where `has_id` recognizes its ID.
    pub fn includes(&self, role: TiupRole, has_id: impl Fn(&str) -> bool) -> bool {
        let (ids, roles) = self.filters();
        (roles.is_empty() || roles.contains(&role))
            && (ids.is_empty() || ids.iter().any(|id| has_id(id)))
    }

    /// Whether any member of PD is selected.
    pub fn includes_pd(&self) -> bool {
        self.includes(TiupRole::Pd, is_pd_node_id)
    }

    /// Whether this member of the simulated PD is selected.
    pub fn includes_member(&self, member: PdMemberId) -> bool {
        self.includes(TiupRole::Pd, |id| id == member.address() || is_whole_pd(id))
    }

    /// Whether TiDB is asked for by its role or its ID, and not just as a part of the cluster.
    pub fn names_tidb(&self) -> bool {
        let (ids, roles) = self.filters();
        roles.contains(&TiupRole::Tidb) || ids.iter().any(|id| id == TIDB_ID)
    }
}

/// The node ID of the one TiDB that all clients connect to.
pub const TIDB_ID: &str = "tidb-1:4000";

/// Whether a node ID names a member of some PD, going by its port.
pub fn is_pd_node_id(id: &str) -> bool {
    id.ends_with(":2379")
}

/// Whether a node ID stands for all members of the simulated PD. Saved runs name PD by any host.
pub fn is_whole_pd(id: &str) -> bool {
    is_pd_node_id(id) && !id.starts_with("pd-")
}

/// TiUP's ID of the store at an address. TiFlash is named by its `tcp_port`, which PD does not
/// know: it is taken to be as far from 9000 as the service port is from its default.
/// TiUP: `pkg/cluster/spec/tiflash.go:GetMainPort`.
pub fn node_id(engine: Engine, address: &str) -> String {
    let (host, port) = host_and_port(address);
    match (engine, port.parse::<u16>()) {
        (Engine::TiFlash, Ok(port)) => format!("{host}:{}", port.wrapping_add(9000 - TIFLASH_PORT)),
        (Engine::TiFlash, Err(_)) | (Engine::TiKv, _) => address.to_owned(),
    }
}

/// Whether `id`, a value of `-N`, names this node. Saved runs also name TiFlash by its other ports.
pub fn has_node_id(node: &StoreMeta, id: &str) -> bool {
    node.listens_at(id) || node_id(node.engine, &node.address) == id
}

/// An error that TiUP itself reports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TiupError {
    /// SSH does not reach this host.
    Unreachable(String),
    /// `scale-in` does not know this node ID.
    NotInTopology(String),
    /// `scale-in` would leave no TiKV node.
    LastTikv,
    /// `scale-in` would leave no member of PD.
    LastPd,
    /// `scale-out` names an address that another node already has.
    PortConflict(TiupRole, String),
    /// The TiKV on this host serves no metrics, from which TiUP counts its leaders.
    NoLeaderCount(String),
    /// PD has no store at this address.
    NoStore(String),
    /// The node with this ID did not open its port.
    StartTimeout(String),
    /// `upgrade --offline` while the cluster is running.
    NotStopped,
    /// A rolling restart has `--transfer-timeout 0`.
    ZeroTimeout,
    /// Too many commands run at once for the simulation.
    Busy,
}

impl From<TiupError> for Refusal {
    fn from(error: TiupError) -> Refusal {
        Refusal::Tiup(error)
    }
}

impl fmt::Display for TiupError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let error = match self {
            Self::Unreachable(host) => {
                format!("Failed to execute command over SSH for 'tidb@{host}:22'")
            }
            Self::NotInTopology(id) => {
                format!("failed to scale in: cannot find node id '{id}' in topology")
            }
            Self::LastTikv => "failed to scale in: cannot delete all TiKV servers".to_owned(),
            Self::LastPd => "failed to scale in: cannot delete all PD servers".to_owned(),
            Self::PortConflict(role, address) => {
                let (host, port) = host_and_port(address);
                let field = match role {
                    TiupRole::Pd => "client_port",
                    TiupRole::Tiflash => "flash_service_port",
                    TiupRole::Tidb | TiupRole::Tikv => "port",
                };
                // TiUP names both nodes by role and host, and so prints the same setting twice.
                let setting = format!("{}_servers:{host}.{field}", role.name());
                format!("port conflict for '{port}' between '{setting}' and '{setting}'")
            }
            Self::NoLeaderCount(host) => format!(
                "failed to get leader count {host}: metric \
                 tikv_raftstore_region_count{{type=\"leader\"}} not found"
            ),
            Self::NoStore(address) => format!("no store matching address \"{address}\" found"),
            Self::StartTimeout(id) => {
                let (host, port) = host_and_port(id);
                format!(
                    "failed to start: {host}: timed out waiting for port {port} to be started \
                     after 2m0s"
                )
            }
            Self::NotStopped => "cluster is running and cannot be upgraded offline".to_owned(),
            Self::ZeroTimeout => {
                "error getting PD leader, timeout (0s) must be greater than 0".to_owned()
            }
            // This is the simulator's own limit, so it lacks TiUP's prefix.
            Self::Busy => return f.write_str("too many TiUP commands are running already"),
        };
        write!(f, "Error: {error}")
    }
}
