//! Shell commands that contain text from the files. Operators paste them, and the files may come
//! from someone else, so text that a shell would interpret is replaced by a placeholder.

use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::tiup::node_id;
use sim::{RegionId, StoreId};

use cluster_files::{Problem, Snapshot, Store, mask};

/// Whether the text is one word to a shell, and no option. IPv6 addresses need the brackets.
fn is_plain(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || ".-_:[]".contains(c);
    !text.is_empty() && !text.starts_with('-') && text.chars().all(is_allowed)
}

fn address(store: StoreId, address: &str) -> String {
    if is_plain(address) { address.to_owned() } else { mask::address(store) }
}

/// The text if a shell takes it for one word, or else a placeholder.
pub(super) fn plain_or<'a>(text: &'a str, placeholder: &'a str) -> &'a str {
    if is_plain(text) { text } else { placeholder }
}

/// The name from `tiup cluster display`, or a placeholder.
pub(super) fn cluster_name(snapshot: &Snapshot) -> &str {
    plain_or(snapshot.cluster_name.as_deref().unwrap_or_default(), "CLUSTER_NAME")
}

/// TiUP's IDs of these stores and members of PD. TiUP knows a TiKV node by its address
/// (`BaseInstance.ID`), and a TiFlash node by a port that only `tiup cluster display` shows. Where
/// TiFlash has its default port in PD, that port is taken for the default one, too.
pub(super) fn nodes(snapshot: &Snapshot, stores: &[StoreId], members: &[String]) -> String {
    let node = |id: &StoreId| {
        let store = snapshot.stores.get(id);
        let is_usual = |it: &&StoreMeta| it.engine == Engine::TiKv || it.address.ends_with(":3930");
        let usual = store.map(|store| &store.meta).filter(is_usual);
        let usual = usual.map(|meta| node_id(meta.engine, &meta.address));
        address(*id, &store.and_then(|store| store.node.clone()).or(usual).unwrap_or_default())
    };
    let members = members.iter().map(|id| plain_or(id, "ADDRESS_OF_MEMBER").to_owned());
    Vec::from_iter(stores.iter().map(node).chain(members)).join(",")
}

/// The address at which a store answers tikv-ctl.
fn debug_address(snapshot: &Snapshot, store: &StoreMeta) -> String {
    let given = snapshot.stores.get(&store.id).and_then(|store| store.peer_address.as_deref());
    match given {
        Some(given) if store.engine == Engine::TiFlash => address(store.id, given),
        Some(_) | None => address(store.id, &store.peer_address()),
    }
}

/// The command that prints a running store's replica of a Region.
pub(crate) fn find_region(snapshot: &Snapshot, store: &StoreMeta, region: RegionId) -> String {
    format!("tikv-ctl --host {} raft region -r {region}", debug_address(snapshot, store))
}

/// The command that saves the log positions of a running store. From 6.5 on, tikv-ctl stops after
/// 16 Regions by default; earlier releases have no `--limit`. TiKV: `cmd.rs:RaftCmd::Region`.
pub(crate) fn dump_logs(snapshot: &Snapshot, store: &StoreMeta) -> String {
    let (id, host) = (store.id, debug_address(snapshot, store));
    let limit = if snapshot.is_before((6, 5)) == Some(true) { "" } else { " --limit 0" };
    format!("tikv-ctl --host {host} raft region --all-regions --skip-tombstone{limit} > {id}.json")
}

/// The cluster's version, if it is safe to put into a shell command.
pub fn version(snapshot: &Snapshot) -> Option<&str> {
    snapshot.version().filter(|version| is_plain(version))
}

/// What prints how far the logs are on a running store of which that is not known, TiKV first.
/// Only where Regions have lost their majority does it matter. TiFlash answers, too, at the
/// address for its peers. tidb-engine-ext: `proxy_server/src/run.rs:create_debug`.
pub fn log_command(snapshot: &Snapshot) -> Option<String> {
    let is_known = |id: StoreId| snapshot.logs.keys().any(|(_, store)| *store == id);
    let lives = |store: &&Store| store.status == Some(StoreStatus::Up);
    let running = snapshot.stores.values().filter(lives).filter(|store| !store.is_compute);
    let running = running.map(|store| &store.meta);
    let is_short = |id: StoreId| {
        snapshot
            .problems
            .iter()
            .any(|it| matches!(it, Problem::ShortDump { store, .. } if *store == id))
    };
    let wanted = running.filter(|meta| !is_known(meta.id) || is_short(meta.id));
    let next = wanted.min_by_key(|meta| (is_short(meta.id), meta.engine == Engine::TiFlash))?;
    Some(dump_logs(snapshot, next))
}
