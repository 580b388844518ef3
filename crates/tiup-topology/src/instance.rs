//! Reads the nodes of a topology's sections. TiUP calls a node an instance.

use sim::location::Spellings;

use crate::error::{ErrorCause, TopologyError};
use crate::schema::Section;
use crate::yaml::{Node, Value};
use crate::{MAX_NAME_CHARS, MAX_NODES};

const DEFAULT_SSH_PORT: u16 = 22;

/// The ways in which Go's YAML library lets a file switch an option on.
const TRUE_WORDS: [&str; 4] = ["true", "yes", "y", "on"];

/// One entry of a section.
pub(crate) struct Instance<'a> {
    pub(crate) node: &'a Node,
    /// As an address has it: an IPv6 address is in brackets.
    pub(crate) host: String,
    pub(crate) address: String,
    /// Where TiUP logs in to deploy it: its `manage_host`, or else its host.
    pub(crate) ssh_host: String,
    pub(crate) ssh_port: u16,
}

pub(crate) struct InstanceReader<'a> {
    root: &'a Node,
    global_ssh_port: u16,
    /// `kv-1` and `KV-1` are one host.
    spellings: Spellings,
}

impl<'a> InstanceReader<'a> {
    pub(crate) fn new(root: &'a Node) -> Result<InstanceReader<'a>, TopologyError> {
        let global_ssh_port = match root.get("global") {
            Some(global) => read_port(global, "ssh_port", DEFAULT_SSH_PORT)?,
            None => DEFAULT_SSH_PORT,
        };
        Ok(InstanceReader { root, global_ssh_port, spellings: Spellings::default() })
    }

    pub(crate) fn read(&mut self, section: &Section) -> Result<Vec<Instance<'a>>, TopologyError> {
        let Some(list) = self.root.get(section.name) else { return Ok(Vec::new()) };
        let Value::List(nodes) = &list.value else {
            return Err(ErrorCause::NotList(section.name).at(list));
        };
        if nodes.len() > MAX_NODES {
            return Err(ErrorCause::TooManyNodes(section.name).at(list));
        }

        let mut instances = Vec::new();
        for node in nodes {
            let instance = self.read_instance(node, section)?;
            // `meta.yaml` marks a store that is being scaled in. PD is moving its data away.
            let offline = node.get("offline").and_then(Node::text).unwrap_or_default();
            if !TRUE_WORDS.iter().any(|word| word.eq_ignore_ascii_case(offline)) {
                instances.push(instance);
            }
        }
        Ok(instances)
    }

    fn read_instance(
        &mut self,
        node: &'a Node,
        section: &Section,
    ) -> Result<Instance<'a>, TopologyError> {
        let bad_host = ErrorCause::BadHost(section.name);
        if node.entries().is_empty() {
            return Err(bad_host.at(node));
        }
        section.check_node(node)?;

        let host = self.read_host(node.get("host").unwrap_or(node), bad_host)?;
        let ssh_host = match node.get("manage_host").filter(|host| host.text() != Some("")) {
            Some(manage_host) => self.read_host(manage_host, ErrorCause::BadManageHost)?,
            None => host.clone(),
        };
        let port = read_port(node, section.port_key, section.default_port)?;
        let ssh_port = read_port(node, "ssh_port", self.global_ssh_port)?;
        Ok(Instance { node, address: format!("{host}:{port}"), host, ssh_host, ssh_port })
    }

    fn read_host(&mut self, node: &Node, if_invalid: ErrorCause) -> Result<String, TopologyError> {
        let host = node.text().unwrap_or_default();
        if !is_host(host) {
            return Err(if_invalid.at(node));
        }
        if host.len() > MAX_NAME_CHARS {
            return Err(ErrorCause::LongName.at(node));
        }

        let host = if host.contains(':') { format!("[{host}]") } else { host.to_owned() };
        Ok(self.spellings.host(&host))
    }
}

fn read_port(parent: &Node, key: &'static str, default: u16) -> Result<u16, TopologyError> {
    let Some(node) = parent.get(key) else { return Ok(default) };
    let port = node.text().and_then(|text| text.parse::<u16>().ok());
    let port = port.ok_or_else(|| ErrorCause::BadPort(key).at(node))?;
    // TiUP takes 0 for the default.
    Ok(if port == 0 { default } else { port })
}

/// Whether `text` is a host's name or an IP address, without a port.
pub(crate) fn is_host(text: &str) -> bool {
    let has_valid_chars = text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.:".contains(c));
    // An IPv6 address has several colons. With one, a port was written into the host.
    let has_port = text.matches(':').count() == 1;
    !text.is_empty() && !text.starts_with('-') && has_valid_chars && !has_port
}
