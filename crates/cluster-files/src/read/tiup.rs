//! Parses `tiup cluster display`. It has no store IDs, so it cannot replace PD's list of stores.

use sim::store::{Engine, StoreStatus};
use sim::tiup::host_and_port;

/// A row of a TiKV or TiFlash node.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct DisplayedNode {
    /// TiUP's ID: the host, and the first of the ports.
    pub(super) id: String,
    pub(super) engine: Engine,
    ports: Vec<String>,
    /// `None` for `N/A`.
    pub(super) status: Option<StoreStatus>,
}

/// Parses the line above the table that names the cluster.
pub(super) fn parse_cluster_name(line: &str) -> Option<String> {
    Some(super::to_printable(line.trim().strip_prefix("Cluster name:")?.trim()))
}

/// Whether the line is the header of the table of nodes.
pub(super) fn is_table_header(line: &str) -> bool {
    line.split_whitespace().take(3).eq(["ID", "Role", "Host"])
}

/// Whether the line is the one below that table. Without it, rows may be missing.
pub(super) fn is_table_footer(line: &str) -> bool {
    line.trim_start().starts_with("Total nodes:")
}

/// Parses the row of a PD member into its node ID and its status, which is empty unless it is Up.
pub(super) fn parse_pd_member(line: &str) -> Option<(&str, &str)> {
    let mut words = line.split_whitespace();
    let id = words.next().filter(|id| has_port(id))?;
    let is_pd_row = words.next() == Some("pd") && words.any(are_ports);
    if !is_pd_row {
        return None;
    }
    Some((id, words.find(|word| word.starts_with("Up")).unwrap_or_default()))
}

fn has_port(id: &str) -> bool {
    id.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
}

fn are_ports(word: &str) -> bool {
    word.contains('/') && word.split('/').all(|port| port.parse::<u16>().is_ok())
}

impl DisplayedNode {
    /// Parses the row of a TiKV or TiFlash node. The columns after `Ports` differ between releases
    /// of TiUP, so the status is the first word there that names one.
    pub(super) fn parse(line: &str) -> Option<DisplayedNode> {
        let mut words = line.split_whitespace();
        let id = words.next().filter(|id| has_port(id))?;
        let engine = match words.next()? {
            "tikv" => Engine::TiKv,
            "tiflash" => Engine::TiFlash,
            _ => return None,
        };
        let ports = words.find(|word| are_ports(word))?;
        let status = |word: &str| StoreStatus::ALL.into_iter().find(|status| status.name() == word);
        Some(DisplayedNode {
            id: super::to_printable(id),
            engine,
            ports: ports.split('/').map(str::to_owned).collect(),
            status: words.find_map(status),
        })
    }

    /// Whether a store with this address is this node.
    pub(super) fn has_address(&self, address: &str) -> bool {
        let (host, port) = host_and_port(address);
        let (node_host, _) = host_and_port(&self.id);
        host == node_host && self.ports.iter().any(|node_port| node_port == port)
    }
}
