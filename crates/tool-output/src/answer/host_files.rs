//! The files of a simulated host: the log of each node, and the data directory of each store.

use commands::LogSource;
use sim::host::data_dir;
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::tiup::TiupRole;
use sim::{Cluster, Host, NodeLog};

use crate::log::{self, LogFile};

/// Some of the entries in the data directory of a real TiKV.
const TIKV_ENTRIES: [&str; 5] = ["LOCK", "db", "import", "last_tikv.toml", "snap"];

/// Some of the entries in the data directory of a real TiFlash.
const TIFLASH_ENTRIES: [&str; 2] = ["flash", "tmp"];

/// The only entry of an empty ext4 file system.
const LOST_AND_FOUND: &str = "lost+found";

/// The output of `ls`. `None` unless `path` is the data directory of a store on this host.
pub(super) fn list(host: &Host<'_>, path: &str) -> Option<Vec<String>> {
    let (_, store) = host.disks().find(|(_, store)| data_dir(store.id()) == path)?;
    // Without its disk, the mount point is an empty directory of the root disk.
    if store.is_unmounted() {
        return Some(Vec::new());
    }

    let mut entries = vec![LOST_AND_FOUND];
    if !store.has_lost_disk() {
        match store.meta().engine {
            Engine::TiKv => entries.extend(TIKV_ENTRIES),
            Engine::TiFlash => entries.extend(TIFLASH_ENTRIES),
        }
    }
    entries.stable_sort();
    Some(entries.into_iter().map(str::to_owned).collect())
}

/// The logs on a host that `source` names. A file is found by its name, in any directory.
pub(super) fn logs(host: &Host<'_>, source: &LogSource) -> Vec<NodeLog> {
    let mut logs: Vec<NodeLog> = host.logs().collect();
    match source {
        LogSource::Journal(None) => {}
        LogSource::Journal(Some(unit)) => logs.retain(|log| log.unit == *unit),
        LogSource::File(path) => {
            let name = path.rsplit('/').next().unwrap_or_default();
            logs.retain(|log| file_names(log.role).contains(&name));
            // Several nodes may share the host. A directory of the path can then name one.
            if logs.iter().any(|log| is_named_in(path, log)) {
                logs.retain(|log| is_named_in(path, log));
            }
        }
    }
    logs
}

/// A real TiFlash writes the lines about Raft into the second of its files.
fn file_names(role: TiupRole) -> &'static [&'static str] {
    match role {
        TiupRole::Pd => &["pd.log"],
        TiupRole::Tidb => &["tidb.log"],
        TiupRole::Tiflash => &["tiflash.log", "tiflash_tikv.log"],
        TiupRole::Tikv => &["tikv.log"],
    }
}

/// Whether a directory in `path` is the node's unit or its store's ID, as in
/// `/tidb-deploy/tikv-20161/log/tikv.log` or `/tikv/7/log/tikv.log`.
fn is_named_in(path: &str, log: &NodeLog) -> bool {
    let is_store_id = |part| matches!(log.file, LogFile::Store(id) if id.to_string() == part);
    path.split('/').any(|part| part == log.unit || is_store_id(part))
}

/// The lines of the logs that `source` names, or only the `last_lines`.
pub(super) fn read_log(
    cluster: &Cluster,
    host: &Host<'_>,
    source: &LogSource,
    last_lines: Option<usize>,
) -> Vec<String> {
    let files: Vec<LogFile> = logs(host, source).into_iter().map(|log| log.file).collect();

    // Read from the end, so that `tail` does not build the lines of a whole long run.
    let newest_first = log::all_lines(cluster).rev();
    let mut lines: Vec<String> = newest_first
        .filter(|line| files.contains(&line.file))
        .take(last_lines.unwrap_or(usize::MAX))
        .map(|line| line.with_clock_skew(cluster).to_string())
        .collect();
    lines.reverse();
    lines
}
