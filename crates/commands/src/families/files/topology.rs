//! The topology file of `tiup cluster scale-out`. Hosts, ports and labels count; directories and
//! other settings are ignored. TiUP: `pkg/cluster/spec/{pd,tikv,tiflash}.go`.

use sim::file::FileContent;
use sim::store::Engine;
use sim::tiup::{NewNode, host_and_port};

use crate::read::error::{ParseError, Problem};
use crate::read::json::DocumentField;

/// The names in the file of an engine's list, port and configuration, and the default port.
const SECTIONS: [(Engine, &str, &str, &str, u64); 2] = [
    (Engine::TiKv, "tikv_servers", "port", "config", 20_160),
    (Engine::TiFlash, "tiflash_servers", "flash_service_port", "learner_config", 3_930),
];

/// Parses a topology that adds either TiKV and TiFlash stores, or members of PD. Other components
/// are not simulated.
pub(crate) fn parse(file: DocumentField<'_>) -> Result<FileContent, ParseError> {
    // Each component has a section, such as `tikv_servers`.
    let mut section_names: Vec<_> = file.entries()?.into_iter().map(|(key, _)| key).collect();
    section_names.retain(|key| key.ends_with("_servers"));
    let is_store_section = |key: &String| SECTIONS.iter().any(|(_, section, ..)| section == key);

    // An empty list of PD members falls through to the error at the end.
    if section_names == ["pd_servers"] {
        let hosts = file.get("pd_servers").list(host)?;
        if !hosts.is_empty() {
            return Ok(FileContent::PdTopology(hosts));
        }
    } else if let Some(section) = section_names.iter().find(|name| !is_store_section(name)) {
        return Err(file.argument.error(Problem::TopologySection(section.clone())));
    }

    let mut nodes = Vec::new();
    for (engine, section, port_key, config_key, default_port) in SECTIONS {
        nodes.extend(file.get(section).list(|node| {
            let host = host(node)?;
            let port = node.get(port_key).number_or(default_port)?;
            let address = format!("{host}:{port}");
            let labels = label_entries(node.get(config_key))?;
            let labels = labels.into_iter().map(|(key, value)| Ok((key, value.name()?)));
            Ok(NewNode { engine, address, labels: labels.collect::<Result<_, ParseError>>()? })
        })?);
    }

    if nodes.is_empty() {
        Err(file.expected("expect-topology"))
    } else {
        Ok(FileContent::Topology(nodes))
    }
}

/// The names and values of the labels in a node's configuration. YAML can nest the key
/// `server.labels.NAME` in three ways, and all are accepted.
fn label_entries(
    config: DocumentField<'_>,
) -> Result<Vec<(String, DocumentField<'_>)>, ParseError> {
    // `server.labels: { zone: z1 }`
    let mut labels = config.get("server.labels").entries()?;
    // `server: { labels: { zone: z1 } }`
    labels.extend(config.get("server").get("labels").entries()?);
    // `server.labels.zone: z1`
    labels.extend(config.entries()?.into_iter().filter_map(|(key, value)| {
        let key = key.strip_prefix("server.labels.")?;
        key.starts_with(char::is_alphanumeric).then(|| (key.to_owned(), value))
    }));
    Ok(labels)
}

fn host(node: DocumentField<'_>) -> Result<String, ParseError> {
    let host = node.get("host");
    if host.is_absent() { Err(node.expected("expect-topology")) } else { host.name() }
}

/// Prints a YAML scalar, in quotation marks if it has a character that YAML would interpret.
fn scalar(text: &str) -> String {
    if text.contains(['[', ']', ':']) { format!("\"{text}\"") } else { text.to_owned() }
}

/// A file with members of PD, in one line.
pub(crate) fn pd_text(hosts: &[String]) -> String {
    let entries: Vec<_> =
        hosts.iter().map(|host| format!("{{ host: {} }}", scalar(host))).collect();
    format!("pd_servers: [{}]", entries.join(", "))
}

/// Prints a topology of stores as YAML on one line, without default ports.
pub(crate) fn text(nodes: &[NewNode]) -> String {
    let mut sections = Vec::new();
    for (engine, section, port_key, config_key, default_port) in SECTIONS {
        let entry = |node: &NewNode| {
            let (host, port) = host_and_port(&node.address);
            let mut fields = format!("host: {}", scalar(host));
            if port != default_port.to_string() {
                fields += &format!(", {port_key}: {port}");
            }
            let labels = node.labels.iter().map(|(k, v)| format!("{}: {}", scalar(k), scalar(v)));
            let labels = labels.collect::<Vec<_>>().join(", ");
            if !labels.is_empty() {
                fields += &format!(", {config_key}: {{ server.labels: {{ {labels} }} }}");
            }
            format!("{{ {fields} }}")
        };
        let entries: Vec<_> =
            nodes.iter().filter(|node| node.engine == engine).map(entry).collect();
        if !entries.is_empty() {
            sections.push(format!("{section}: [{}]", entries.join(", ")));
        }
    }

    // On one line, a map with several keys needs braces.
    match sections.as_slice() {
        [only] => only.clone(),
        both => format!("{{{}}}", both.join(", ")),
    }
}
