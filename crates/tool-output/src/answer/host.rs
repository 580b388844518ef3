//! The output of shell commands about a host's disks and services: `df`, `lsblk`, `/etc/fstab` and
//! `systemctl status`. A lost disk has been replaced by an empty one, which is mounted. An
//! unmounted disk is listed by `lsblk` but not by `df`. [`host_files`] has logs and directories.

use commands::{HostQuery, LineFilter, LogSource};
use sim::disk::{DiskSpace, GIB, TIB};
use sim::host::{HostError, HostSelector, data_dir};
use sim::{Cluster, Host, Refusal};
use text::{Lang, text};

use super::{host_files, refused};

/// The root disk, which is the same on all hosts.
const ROOT_DISK: DiskSpace =
    DiskSpace { capacity_mib: 40 * GIB, used_mib: 0, available_mib: 34 * GIB };

/// A made-up size for the files of a store without replicas. Only a lost disk is empty.
const EMPTY_STORE_MIB: u64 = 12;

/// Runs a query on the selected hosts. Only `tiup cluster exec` can select more than one; it puts a
/// heading above the output of each.
/// TiUP: `pkg/cluster/manager/exec.go`.
pub(super) fn answer(
    cluster: &Cluster,
    selected: &HostSelector,
    query: &HostQuery,
    lang: Lang,
) -> Result<String, String> {
    let refuse = |refusal: Refusal| refused(cluster, &refusal, lang);
    let mut hosts = cluster.hosts(selected).map_err(refuse)?;

    // Leave out the hosts that lack the unit or the file which the query names.
    let source = if let HostQuery::Piped(source, _) = query { source } else { query };
    match source {
        HostQuery::Status(unit) | HostQuery::Log { source: LogSource::Journal(Some(unit)), .. } => {
            hosts.retain(|host| host.is_active(unit).is_some());
            if hosts.is_empty() {
                return Err(refuse(HostError::NoUnit(unit.clone()).into()));
            }
        }
        HostQuery::Log { source: source @ LogSource::File(path), .. } => {
            hosts.retain(|host| !host_files::logs(host, source).is_empty());
            if hosts.is_empty() {
                return Err(text!(lang, "refused-no-log", path));
            }
        }
        HostQuery::List(path) => {
            hosts.retain(|host| host_files::list(host, path).is_some());
            if hosts.is_empty() {
                return Err(text!(lang, "refused-no-directory", path));
            }
        }
        HostQuery::Log { source: LogSource::Journal(None), .. }
        | HostQuery::Df(_)
        | HostQuery::Lsblk
        | HostQuery::Fstab
        | HostQuery::Piped(..) => {}
    }

    if let HostSelector::Exec(_) = selected {
        let sections = hosts.iter().map(|host| {
            let output = host_output(cluster, host, query);
            format!("Outputs of {} on {}:\nstdout:\n{output}", query.text(), host.name)
        });
        return Ok(sections.collect::<Vec<_>>().join("\n\n"));
    }
    match hosts.as_slice() {
        [host] => Ok(host_output(cluster, host, query)),
        _ => {
            let names = hosts.iter().map(|host| host.name.clone()).collect();
            Err(refuse(HostError::Ambiguous(names).into()))
        }
    }
}

/// The output of a query on one host.
fn host_output(cluster: &Cluster, host: &Host<'_>, query: &HostQuery) -> String {
    let lines = match query {
        HostQuery::Df(path) => df(cluster, host, path.as_deref()),
        HostQuery::Lsblk => lsblk(cluster, host),
        HostQuery::Fstab => fstab(host),
        HostQuery::Status(unit) => systemctl_status(host, unit),
        HostQuery::List(path) => host_files::list(host, path).unwrap_or_default(),
        HostQuery::Log { source, last_lines } => {
            host_files::read_log(cluster, host, source, *last_lines)
        }
        HostQuery::Piped(source, filters) => {
            return LineFilter::apply_all(filters, &host_output(cluster, host, source));
        }
    };
    lines.join("\n")
}

/// The output of `df -h`: all mounted file systems, or only the one that holds `path`.
fn df(cluster: &Cluster, host: &Host<'_>, path: Option<&str>) -> Vec<String> {
    // The device, space and mount point of each file system.
    let mut mounted = vec![("sda".to_owned(), ROOT_DISK, "/".to_owned())];
    for (disk, store) in host.disks().filter(|(_, store)| !store.is_unmounted()) {
        let mut space = cluster.disk(store.id()).expect("the store is the cluster's");
        // Even a store without replicas has some files on its disk.
        if !store.has_lost_disk() {
            let max_available_mib = space.capacity_mib.saturating_sub(EMPTY_STORE_MIB);
            space.available_mib = space.available_mib.min(max_available_mib);
        }
        mounted.push((disk, space, data_dir(store.id())));
    }

    // A path belongs to the nearest mount point above it, or else to the root disk.
    if let Some(path) = path {
        let is_above = |directory: &str| format!("{path}/").starts_with(&format!("{directory}/"));
        let nearest = mounted.iter().rposition(|(.., directory)| is_above(directory));
        mounted = vec![mounted.swap_remove(nearest.unwrap_or(0))];
    }

    let mut lines = vec!["Filesystem      Size  Used Avail Use% Mounted on".to_owned()];
    for (disk, DiskSpace { capacity_mib, available_mib, .. }, directory) in mounted {
        let used_mib = capacity_mib - available_mib;
        let [size, used, free] = [capacity_mib, used_mib, available_mib].map(human_size);
        let percent = (used_mib * 100).div_ceil(capacity_mib.max(1));
        lines.push(format!(
            "/dev/{disk:<9} {size:>5} {used:>5} {free:>5} {percent:>3}% {directory}"
        ));
    }
    lines
}

/// The output of `lsblk`: the root disk, then each store's data disk, mounted or not.
fn lsblk(cluster: &Cluster, host: &Host<'_>) -> Vec<String> {
    let row = |name: &str, major_minor: &str, mib: u64, directory: &str| {
        let size = human_size(mib).replace(".0", "");
        format!("{name:<7} {major_minor:<7}  0 {size:>5}  0 disk {directory}").trim_end().to_owned()
    };
    let heading = "NAME    MAJ:MIN RM  SIZE RO TYPE MOUNTPOINT".to_owned();
    let mut lines = vec![heading, row("sda", "  8:0", ROOT_DISK.capacity_mib, "/")];
    for (index, (disk, store)) in host.disks().enumerate() {
        let space = cluster.disk(store.id()).expect("the store is the cluster's");
        let directory = if store.is_unmounted() { String::new() } else { data_dir(store.id()) };
        lines.push(row(&disk, &format!("259:{index}"), space.capacity_mib, &directory));
    }
    lines
}

/// The lines of `/etc/fstab`, with the mount options that TiDB's documentation asks for. With
/// `nofail`, a host boots even if its data disk is not ready.
fn fstab(host: &Host<'_>) -> Vec<String> {
    let mut lines = vec!["/dev/sda / ext4 defaults 0 1".to_owned()];
    for (disk, store) in host.disks() {
        let directory = data_dir(store.id());
        lines.push(format!("/dev/{disk} {directory} ext4 defaults,nodelalloc,noatime,nofail 0 2"));
    }
    lines
}

/// The first lines of `systemctl status`.
fn systemctl_status(host: &Host<'_>, unit: &str) -> Vec<String> {
    let is_running = host.is_active(unit) == Some(true);
    let state = if is_running { "active (running)" } else { "inactive (dead)" };
    let component = unit.split('-').next().unwrap_or_default();
    vec![format!("● {unit}.service - {component} service"), format!("   Active: {state}")]
}

/// A size as `df -h` prints it: rounded up, with a decimal place below 10.
fn human_size(mib: u64) -> String {
    let units = [("T", TIB), ("G", GIB), ("M", 1)];
    let Some((name, unit)) = units.into_iter().find(|(_, unit)| mib >= *unit) else {
        return "0".to_owned();
    };
    let tenths = (mib * 10).div_ceil(unit);
    if tenths < 100 {
        format!("{}.{}{name}", tenths / 10, tenths % 10)
    } else {
        format!("{}{name}", mib.div_ceil(unit))
    }
}
