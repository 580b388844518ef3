//! Shell commands that contain text from the files. Operators paste them, and the files may come
//! from someone else, so text that a shell would interpret is replaced by a placeholder.

use std::fmt::Display;

use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::tiup::{TiupRole, host_and_port, node_id};
use sim::{RegionId, StoreId, Version};

use super::command_text::{CommandText, format_command};
use super::deploy::{DeployedNode, is_kubernetes};
use cluster_snapshot::{Placeholder, Problem, Snapshot, Store};

/// The end of a TiFlash store's address in PD, if it has the default port.
const TIFLASH_DEFAULT_PORT_SUFFIX: &str = ":3930";

/// Whether the text is one word to a shell, and no option. IPv6 addresses need the brackets.
fn is_plain(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || ".-_:[]".contains(c);
    !text.is_empty() && !text.starts_with('-') && text.chars().all(is_allowed)
}

fn address_or_placeholder(store: StoreId, address: &str) -> CommandText {
    plain_or(address, Placeholder::StoreAddress(store))
}

/// A store's address in PD, or a placeholder.
pub(super) fn store_address(store: &StoreMeta) -> CommandText {
    address_or_placeholder(store.id, &store.address)
}

/// The text if a shell takes it for one word, or else a placeholder.
pub(super) fn plain_or(text: &str, placeholder: Placeholder) -> CommandText {
    if is_plain(text) { CommandText::from_files(text) } else { placeholder.into() }
}

/// The client address of a member of PD, or a placeholder.
pub(super) fn member_address(address: &str) -> CommandText {
    plain_or(address, Placeholder::MemberAddress)
}

/// The URL of a healthy member of PD, or one with a placeholder. A Pod's address resolves only
/// inside Kubernetes, and with TLS the operator has to add certificates to the command.
pub fn pd_url(snapshot: &Snapshot) -> CommandText {
    let any_host = CommandText::from(Placeholder::AnyPdHost);
    if snapshot.pd_uses_tls {
        return format_command!("https://{any_host}:2379", any_host);
    }
    let healthy = snapshot.pd_members.iter().find(|(address, is_up)| **is_up && is_plain(address));
    match healthy {
        Some((address, _)) if !is_kubernetes(snapshot) => {
            let address = member_address(address);
            format_command!("http://{address}", address)
        }
        Some(_) | None => format_command!("http://{any_host}:2379", any_host),
    }
}

/// The URL below which PD's API is.
pub fn pd_api(snapshot: &Snapshot) -> CommandText {
    let url = pd_url(snapshot);
    format_command!("{url}/pd/api/v1", url)
}

/// A store's data directory, or a placeholder.
pub(crate) fn data_dir(snapshot: &Snapshot, store: StoreId) -> CommandText {
    let node = snapshot.stores.get(&store).and_then(|store| store.node.as_ref());
    let path = node.and_then(|id| snapshot.topology.nodes.get(id)?.data_dir.as_ref());
    match path {
        Some(path) if is_plain(&path.replace('/', "")) => path.as_str().into(),
        Some(_) | None => Placeholder::DataDir(store).into(),
    }
}

/// The command that tries to connect to the port at which a store answers other stores.
pub(crate) fn connect_command(snapshot: &Snapshot, id: StoreId) -> String {
    let address = snapshot.stores.get(&id).map(|store| debug_address(snapshot, &store.meta));
    let (host, port) = host_and_port(address.as_ref().map_or("", CommandText::as_str));
    let host = host.trim_matches(['[', ']']);
    match port.parse::<u16>() {
        Ok(port) if is_plain(host) => format!("nc -zv -w 5 {host} {port}"),
        Ok(_) | Err(_) => {
            format!("nc -zv -w 5 {} {}", Placeholder::StoreHost(id), Placeholder::Port)
        }
    }
}

/// A condition of jq: whether the `field` has one of the `values`.
pub(super) fn jq_is_any_of(field: &str, values: impl IntoIterator<Item = impl Display>) -> String {
    let tests: Vec<String> =
        values.into_iter().map(|value| format!("{field} == {value}")).collect();
    if tests.is_empty() { "false".to_owned() } else { tests.join(" or ") }
}

/// The name from `tiup cluster display`, or a placeholder.
pub(super) fn cluster_name(snapshot: &Snapshot) -> CommandText {
    plain_or(snapshot.cluster_name.as_deref().unwrap_or_default(), Placeholder::ClusterName)
}

/// TiUP's IDs of these stores and members of PD, as `-N` takes them.
pub(crate) fn node_ids(snapshot: &Snapshot, stores: &[StoreId], members: &[String]) -> CommandText {
    let node = |id: &StoreId| -> CommandText {
        let Some(store) = snapshot.stores.get(id) else {
            return Placeholder::StoreAddress(*id).into();
        };
        if let Some(node) = &store.node {
            return address_or_placeholder(*id, node);
        }
        // Without `tiup cluster display`, derive the ID. For TiKV it is the store's address (TiUP:
        // `BaseInstance.ID`). For TiFlash it has another port than the address in PD. That port is
        // assumed to be the default only if the port in PD is the default too.
        let meta = &store.meta;
        if meta.engine == Engine::TiKv || meta.address.ends_with(TIFLASH_DEFAULT_PORT_SUFFIX) {
            address_or_placeholder(*id, &node_id(meta.engine, &meta.address))
        } else {
            Placeholder::StoreAddress(*id).into()
        }
    };
    let members = members.iter().map(|id| member_address(id));
    CommandText::join(stores.iter().map(node).chain(members), ",")
}

/// The command that disables and stops a store's service without TiUP, which names the service
/// after the role and the port in the node's ID.
pub(super) fn stop_on_host_command(snapshot: &Snapshot, store: StoreId) -> CommandText {
    let DeployedNode { role, id, .. } = DeployedNode::from_store(snapshot, store);
    let address = snapshot.stores.get(&store).map_or("", |store| &store.meta.address);
    let (host, _port) = host_and_port(address);
    let (_host, port) = host_and_port(id.as_str());
    stop_service_command(role, host, port, Placeholder::StoreHost(store))
}

/// The command that disables and stops a service. `fallback` replaces a host that is not plain.
pub(crate) fn stop_service_command(
    role: TiupRole,
    host: &str,
    port: &str,
    fallback: Placeholder,
) -> CommandText {
    let host = plain_or(host.trim_matches(['[', ']']), fallback);
    let port = plain_or(port, Placeholder::Port);
    let role = role.name();
    format_command!(
        "ssh {host} 'sudo systemctl disable {role}-{port} && sudo systemctl stop {role}-{port}'",
        host,
        port
    )
}

/// The command that starts the nodes with these IDs of TiUP.
pub(crate) fn start_nodes_command(snapshot: &Snapshot, ids: &[&String]) -> String {
    let name = cluster_name(snapshot);
    let ids = CommandText::join(ids.iter().map(|id| plain_or(id, Placeholder::NodeAddress)), ",");
    format_command!("tiup cluster start {name} -N {ids}", name, ids).into_string()
}

/// The address at which a store answers other stores and tikv-ctl.
fn debug_address(snapshot: &Snapshot, store: &StoreMeta) -> CommandText {
    let given = snapshot.stores.get(&store.id).and_then(|store| store.peer_address.as_deref());
    match given {
        Some(given) if store.engine == Engine::TiFlash => address_or_placeholder(store.id, given),
        Some(_) | None => address_or_placeholder(store.id, &store.peer_address()),
    }
}

/// The command that prints a running store's replica of a Region. Before 7.1.6, 7.5.2 and 8.1.1,
/// tikv-ctl prints no state, so a destroyed replica has to be skipped. TiKV:
/// `executor.rs:dump_region_info`.
pub(crate) fn find_region_command(
    snapshot: &Snapshot,
    store: &StoreMeta,
    region: RegionId,
) -> CommandText {
    let host = debug_address(snapshot, store);
    format_command!("tikv-ctl --host {host} raft region -r {region} --skip-tombstone", host)
}

/// The command that saves the Regions and log positions of a running store. From 6.5 on, tikv-ctl
/// stops after 16 Regions unless it has `--limit`. `None` for a release without `--all-regions`,
/// whose tikv-ctl panics when it is asked for the Regions of a running store.
pub(crate) fn dump_logs_command(snapshot: &Snapshot, store: &StoreMeta) -> Option<String> {
    if !dumps_regions_as_json(snapshot) {
        return None;
    }
    let flags = if dumps_destroyed_replicas(snapshot) {
        " --all-regions"
    } else {
        " --all-regions --skip-tombstone --limit 0"
    };
    let host = debug_address(snapshot, store).into_string();
    Some(format!("tikv-ctl --host {host} raft region{flags} > {}.json", store.id))
}

/// Whether a dump has to include destroyed replicas. Before 6.5, `--skip-tombstone` makes tikv-ctl
/// return at the first of them, without an error and before it has printed anything.
pub(crate) fn dumps_destroyed_replicas(snapshot: &Snapshot) -> bool {
    snapshot.is_older_than(Version::TIKV_CTL_REGION_LIMIT) == Some(true)
}

fn dumps_regions_as_json(snapshot: &Snapshot) -> bool {
    snapshot.version().and_then(Version::parse).is_none_or(Version::dumps_regions_as_json)
}

/// The cluster's version, if it is safe to put into a shell command.
pub fn version(snapshot: &Snapshot) -> Option<&str> {
    snapshot.version().filter(|version| is_plain(version))
}

/// The command that dumps the Raft log positions of the next running store for which they are
/// missing or incomplete. TiFlash answers too, at the address for its peers. tidb-engine-ext:
/// `proxy_server/src/run.rs:create_debug`.
pub fn log_command(snapshot: &Snapshot) -> Option<String> {
    let has_logs = |id: StoreId| snapshot.log_positions.keys().any(|(_, store)| *store == id);
    let is_up = |store: &&Store| store.status == Some(StoreStatus::Up);
    let running = snapshot.stores.values().filter(is_up).filter(|store| !store.is_compute);
    let running = running.map(|store| &store.meta);
    let is_incomplete = |id: StoreId| {
        snapshot
            .problems
            .iter()
            .any(|problem| matches!(problem, Problem::ShortDump { store, .. } if *store == id))
    };

    // Missing dumps come before incomplete ones, and TiKV before TiFlash.
    let candidates = running.filter(|meta| !has_logs(meta.id) || is_incomplete(meta.id));
    let next =
        candidates.min_by_key(|meta| (is_incomplete(meta.id), meta.engine == Engine::TiFlash))?;
    dump_logs_command(snapshot, next)
}
