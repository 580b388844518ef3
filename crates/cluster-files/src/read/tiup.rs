//! `tiup cluster display`. It has no store IDs, so it cannot replace PD's list of stores.

use sim::store::{Engine, StoreStatus};
use sim::tiup::host_and_port;

/// A row of a TiKV or TiFlash node.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Node {
    /// TiUP's ID: the host, and the first of the ports.
    pub(super) id: String,
    pub(super) engine: Engine,
    ports: Vec<String>,
    /// `None` for `N/A`.
    pub(super) status: Option<StoreStatus>,
}

/// Reads the line above the table that names the cluster.
pub(super) fn cluster_name(line: &str) -> Option<String> {
    Some(super::printable(line.trim().strip_prefix("Cluster name:")?.trim()))
}

/// Whether it is the head of the table of nodes.
pub(super) fn is_head(line: &str) -> bool {
    line.split_whitespace().take(3).eq(["ID", "Role", "Host"])
}

/// Whether it is the line below that table, without which rows may be missing.
pub(super) fn is_total(line: &str) -> bool {
    line.trim_start().starts_with("Total nodes:")
}

/// Reads the row of a member of PD: its node ID, and its status if that begins with `Up`.
pub(super) fn pd_member(line: &str) -> Option<(&str, &str)> {
    let mut words = line.split_whitespace();
    let id = words.next().filter(|id| has_port(id))?;
    words.next().filter(|role| *role == "pd")?;
    words.find(|word| are_ports(word))?;
    Some((id, words.find(|word| word.starts_with("Up")).unwrap_or_default()))
}

fn has_port(id: &str) -> bool {
    id.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
}

fn are_ports(word: &str) -> bool {
    word.contains('/') && word.split('/').all(|port| port.parse::<u16>().is_ok())
}

impl Node {
    /// Reads a row. The columns after `Ports` differ between releases of TiUP.
    pub(super) fn read(line: &str) -> Option<Node> {
        let mut words = line.split_whitespace();
        let id = words.next().filter(|id| has_port(id))?;
        let engine = match words.next()? {
            "tikv" => Engine::TiKv,
            "tiflash" => Engine::TiFlash,
            _ => return None,
        };
        let ports = words.find(|word| are_ports(word))?;
        let status = |word: &str| StoreStatus::ALL.into_iter().find(|it| it.name() == word);
        Some(Node {
            id: super::printable(id),
            engine,
            ports: ports.split('/').map(str::to_owned).collect(),
            status: words.find_map(status),
        })
    }

    /// Whether a store with this address is this node.
    pub(super) fn has_address(&self, address: &str) -> bool {
        let (host, port) = host_and_port(address);
        host == host_and_port(&self.id).0 && self.ports.iter().any(|own| own == port)
    }
}
