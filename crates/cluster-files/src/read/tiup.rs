//! Parses `tiup cluster display`, as text or as JSON. It has no store IDs, so it cannot replace
//! PD's list of stores.

use sim::Version;
use sim::store::StoreStatus;
use sim::tiup::host_and_port;

use super::origin::list_command::pipe_keeps_all_entries;
use super::syntax::line::is_command;
use crate::read::syntax::json::Value;
use crate::topology::{DisplayScope, TiupNode};

/// The flags of `tiup cluster display` that are known to leave out no node.
const UNFILTERING_FLAGS: [&str; 15] = [
    "--format",
    "--versions",
    "--uptime",
    "--process",
    "--numa",
    "--manage-host",
    "--status-timeout",
    "--ssh",
    "--ssh-timeout",
    "--wait-timeout",
    "--native-ssh",
    "--concurrency",
    "-c",
    "--yes",
    "-y",
];

/// A row of the table of nodes.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct DisplayedNode {
    /// TiUP's ID: the host, and the first of the ports.
    pub(crate) id: String,
    pub(crate) node: TiupNode,
    ports: Vec<String>,
    /// Whether it is PD's leader, whose status is `Up|L`.
    pub(crate) is_leader: bool,
}

/// The nodes that a command line of `tiup cluster display` asks for; `None` for any other line.
pub(crate) fn parse_display_command(line: &str) -> Option<DisplayScope> {
    let (program, arguments) = line.split_once(" display")?;
    let (arguments, pipe) = arguments.split_once('|').unwrap_or((arguments, "cat"));
    // After a backslash, the next line may have a filter.
    let scope = if arguments.contains('\\') || !pipe_keeps_all_entries(pipe) {
        DisplayScope::SomeNodes
    } else {
        let flags = arguments.split_whitespace().filter(|word| word.starts_with('-'));
        flags.map(scope_of_flag).min().unwrap_or(DisplayScope::All)
    };

    // An alias can show a filter, but not that there is none.
    let is_filtering_alias = is_command(line) && scope == DisplayScope::SomeNodes;
    (program.contains("tiup") || is_filtering_alias).then_some(scope)
}

/// The nodes that are listed despite a flag. An unknown flag may leave out any node.
fn scope_of_flag(flag: &str) -> DisplayScope {
    let name = flag.split_once('=').map_or(flag, |(name, _)| name);
    if UNFILTERING_FLAGS.contains(&name) {
        DisplayScope::All
    } else if name.starts_with("-R") || name == "--role" {
        DisplayScope::SomeRoles
    } else {
        DisplayScope::SomeNodes
    }
}

/// The facts about the whole cluster, which stand above the table of nodes.
#[derive(Default)]
pub(crate) struct DisplayHeader {
    pub(crate) name: Option<String>,
    pub(crate) version: Option<String>,
    pub(crate) uses_tls: bool,
}

impl DisplayHeader {
    /// Parses a line with one of these facts.
    pub(crate) fn parse(line: &str) -> Option<DisplayHeader> {
        let (label, value) = line.trim().split_once(':')?;
        let mut header = DisplayHeader::default();
        match label {
            "Cluster name" => header.name = Some(crate::read::to_printable(value.trim())),
            "Cluster version" => header.version = Some(parse_version(value)?),
            "TLS encryption" if value.contains("enabled") => header.uses_tls = true,
            _ => return None,
        }
        Some(header)
    }

    /// Reads the object `cluster_meta`.
    pub(crate) fn from_json(meta: Value<'_>) -> DisplayHeader {
        let field = |name| meta.get(name).and_then(Value::string);
        DisplayHeader {
            name: field("cluster_name"),
            version: field("cluster_version").and_then(|text| parse_version(&text)),
            uses_tls: field("tls_enabled").is_some_and(|text| text == "true"),
        }
    }
}

/// A version with its suffix, and without the `v`. `None` for a name such as `nightly`.
fn parse_version(text: &str) -> Option<String> {
    let (version, suffix) = Version::parse_with_suffix(text.split_whitespace().next()?)?;
    Some(crate::read::to_printable(&format!("{version}{suffix}")))
}

/// Whether the line is the header of the table of nodes.
pub(crate) fn is_table_header(line: &str) -> bool {
    line.split_whitespace().take(3).eq(["ID", "Role", "Host"])
}

/// Parses the line below that table, which says how many rows TiUP has printed.
pub(crate) fn parse_total_nodes(line: &str) -> Option<usize> {
    let count = line.trim_start().strip_prefix("Total nodes:")?.trim_start();
    count.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

/// Parses the line after `There are some nodes can be pruned:`. It has the addresses of stores,
/// which for TiFlash are not node IDs. TiUP: `operation/destroy.go:DestroyClusterTombstone`.
pub(crate) fn parse_prunable_addresses(line: &str) -> Option<Vec<String>> {
    let list = line.trim().strip_prefix("Nodes: [")?.strip_suffix(']')?;
    Some(list.split_whitespace().map(str::to_owned).collect())
}

/// The column `Data Dir` of a row. Only the `Deploy Dir` right after it shows that it is whole.
fn parse_data_dir(row: &str) -> Option<String> {
    let mut words = row.split_whitespace().skip_while(|word| !word.starts_with('/'));
    let data_dir = words.next()?;
    words.next()?.starts_with('/').then(|| crate::read::to_printable(data_dir))
}

/// A word of the column `Status`. Early releases of TiUP, such as 1.0.4, have words of their own
/// for the members of PD. TiUP: `meta/topology.go:PDSpec.Status`.
fn parse_status(word: &str) -> Option<StoreStatus> {
    match word {
        "Healthy" => Some(StoreStatus::Up),
        "Unhealthy" => Some(StoreStatus::Down),
        _ => StoreStatus::ALL.into_iter().find(|status| status.name() == word),
    }
}

fn has_port(id: &str) -> bool {
    id.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
}

fn are_ports(word: &str) -> bool {
    word.contains('/') && word.split('/').all(|port| port.parse::<u16>().is_ok())
}

impl DisplayedNode {
    /// Parses the row of a node. The columns after `Ports` differ between releases of TiUP, so the
    /// status is the first word there that names one.
    pub(crate) fn parse(line: &str) -> Option<DisplayedNode> {
        let mut words = line.split_whitespace();
        let id = words.next().filter(|id| has_port(id))?;
        let role_name = crate::read::to_printable(words.next()?);
        let (host, port) = host_and_port(id);
        let repeats_host = words.clone().any(|word| word == host);
        let ports = words.find(|word| are_ports(word) || (repeats_host && *word == port))?;

        let mut flags = words.flat_map(|word| word.split('|'));
        let node = TiupNode {
            role_name,
            status: flags.find_map(parse_status),
            data_dir: parse_data_dir(line),
            is_prunable: false,
        };
        // Without a known role, only the column `Host` tells a row from other text.
        if node.role().is_none() && !repeats_host {
            return None;
        }
        Some(DisplayedNode {
            id: crate::read::to_printable(id),
            node,
            ports: ports.split('/').map(str::to_owned).collect(),
            is_leader: flags.any(|flag| flag == "L"),
        })
    }

    /// Reads an element of `instances`, whose fields are the cells of a row.
    /// TiUP: `manager/display.go:InstInfo`.
    pub(crate) fn from_json(instance: Value<'_>) -> Option<DisplayedNode> {
        let cell = |name| instance.get(name).and_then(Value::string);
        let mut cells =
            vec![cell("id")?, cell("role")?, cell("host")?, cell("ports")?, cell("status")?];
        cells.extend(cell("data_dir"));
        cells.extend(cell("deploy_dir"));
        DisplayedNode::parse(&cells.join(" "))
    }

    /// Whether a store with this address is this node.
    pub(crate) fn has_address(&self, address: &str) -> bool {
        let (host, port) = host_and_port(address);
        let (node_host, _) = host_and_port(&self.id);
        host == node_host && self.ports.iter().any(|node_port| node_port == port)
    }
}
