//! Checks the versions that a command names: the target of an upgrade, the release in the name of a
//! patch's package, and the version of the tool itself.

use sim::release::ReleaseMatch;
use sim::store::{Engine, StoreStatus};
use sim::{Release, Version};
use text::text;

use super::{Safety, SafetyCheck, Unchecked};
use crate::facts::bugs;
use crate::findings::Cause;
use crate::releases::{approximated_pd, compare_versions, intermediate_line};

/// TiUP's own versions are 0.x and 1.x, and those of the TiDB that it deploys are higher.
const LAST_TIUP_MAJOR: u32 = 1;

/// A running TiFlash cannot be upgraded across this line. PingCAP: "Upgrade TiDB Using TiUP".
const TIFLASH_OFFLINE_LINE: (u32, u32) = (5, 3);

pub(super) fn check_versions(check: &mut SafetyCheck<'_>) {
    check_tool_version(check);
    check_upgrade(check);
    check_package(check);
}

/// Checks that the model has the cluster's own release, for an answer that rests on PD's decisions.
/// For example, 5.2.4 stands for 5.0.1, which cannot move replicas out of a removed zone (pd#3705).
pub(super) fn check_pd_is_modelled(check: &mut SafetyCheck<'_>) {
    let snapshot = check.snapshot;
    if let Some(name) = approximated_pd(snapshot) {
        check.add_cause(Safety::Unknown, &Cause::ReleaseNotModelled(name.to_owned()));
    } else if snapshot.version().is_none() {
        check.not_checked.insert(Unchecked::PdVersion);
    }
}

/// Checks that the versions of TiUP and TiDB are not mixed up, as in `tiup cluster:v8.5.2`.
fn check_tool_version(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { intent, lang, .. } = *check;
    for (name, needs_tiup_version) in [("cluster:VERSION", true), ("ctl:VERSION", false)] {
        let Some(argument) = intent.argument(name) else { continue };
        let Some(version) = Version::parse(&argument.value) else { continue };
        let is_tiup_version = version.major <= LAST_TIUP_MAJOR;
        if is_tiup_version != needs_tiup_version {
            let word = argument.written();
            check.add_reason(Safety::Unsafe, text!(lang, "before-no-such-tool", word));
        }
    }
}

/// Checks that an upgrade goes to a newer release that can be installed, on a supported path.
fn check_upgrade(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, intent, lang, .. } = *check;
    // `check_arguments` reports a target that is not a valid version.
    let target = intent.tiup_call().and_then(|call| call.version);
    let Some((operand, target)) = intent.argument("VERSION").zip(target) else { return };
    let release = &operand.value;

    // After an interrupted upgrade, the stores run different releases.
    let in_service =
        snapshot.stores.values().filter(|store| store.status != Some(StoreStatus::Tombstone));
    let running = in_service.map(|store| store.version.as_str());
    let Some(oldest) = running.clone().filter_map(Version::parse).min() else {
        return check.add_reason(Safety::Unknown, text!(lang, "before-own-version-unknown"));
    };
    // TiUP compares with its own record of the version, which a patch does not change.
    let names = running.chain(snapshot.topology.version.as_deref());
    if let Some(own) = names.max_by(|a, b| compare_versions(a, b))
        && compare_versions(release, own).is_lt()
    {
        return check.add_reason(Safety::Unsafe, text!(lang, "before-downgrade", own));
    }

    let is_pre_release = release.contains('-');
    match Release::closest(release) {
        Some((known, ReleaseMatch::Same)) if known.is_pd_only() => {
            check.add_reason(Safety::Unknown, text!(lang, "before-no-tikv-release", release));
        }
        Some((_, ReleaseMatch::Same)) if !is_pre_release => {
            check_known_harm(check, target);
            check_upgrade_path(check, oldest, target);
        }
        Some(_) | None => {
            check.add_reason(Safety::Unknown, text!(lang, "before-unknown-release", release));
        }
    }
}

/// Rejects a release with the bug tikv#19980, such as 8.5.7.
fn check_known_harm(check: &mut SafetyCheck<'_>, release: Version) {
    let simulated = Release::from_name(&release.to_string());
    if simulated.is_some_and(|simulated| bugs::BLACKLIST.is_in_release(simulated)) {
        check.add_reason(Safety::Unsafe, text!(check.lang, "before-harmful-release", release));
    }
}

fn check_upgrade_path(check: &mut SafetyCheck<'_>, own: Version, release: Version) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    if let Some((major, minor)) = intermediate_line(own, release) {
        let line = format!("{major}.{minor}");
        check.add_reason(Safety::Unknown, text!(lang, "before-upgrade-path", own, release, line));
    }

    let crosses_line = own.line() < TIFLASH_OFFLINE_LINE && release.line() >= TIFLASH_OFFLINE_LINE;
    if crosses_line && !snapshot.reporting_stores(Engine::TiFlash).is_empty() {
        check.add_reason(Safety::Unsafe, text!(lang, "before-tiflash-offline-upgrade"));
    }
}

/// Checks the release in the name of a package. A wrong package reaches all selected nodes, even if
/// the first fails to start with it. TiUP: `manager/patch.go:Patch`.
fn check_package(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, facts, intent, lang, .. } = *check;
    let Some((package, nodes)) = intent.argument("PACKAGE").zip(intent.effect.nodes()) else {
        return;
    };
    let current = snapshot.version().and_then(Version::parse);
    let Some((named, own)) = version_in_file_name(&package.value).zip(current) else { return };

    // Other components, such as Grafana, have version numbers of their own.
    let (stores, _unmatched) = nodes.resolve_stores(snapshot);
    if stores.is_empty() && !nodes.includes_pd(snapshot) && !nodes.names_tidb(snapshot) {
        return;
    }

    let patches_tikv = stores.iter().any(|store| facts.engine(*store) == Some(Engine::TiKv));
    if named.line() != own.line() {
        let line = named.line_name();
        check.add_reason(Safety::Unsafe, text!(lang, "before-other-package", line, own));
    } else if patches_tikv && named != own {
        check_known_harm(check, named);
    }
}

/// The version of TiDB in a name such as `tikv-v8.5.2-linux-amd64.tar.gz` or `pd_v8.5.tgz`.
fn version_in_file_name(path: &str) -> Option<Version> {
    let parse = |word: &str| {
        let word = word.trim_matches('.');
        // Two numbers are a version only after a `v`: `centos-7.9` is none.
        match word.rsplit_once('v') {
            Some((_, number)) => {
                Version::parse(number).or_else(|| Version::parse(&format!("{number}.0")))
            }
            None => Version::parse(word),
        }
    };
    let name = path.rsplit('/').next()?.to_ascii_lowercase();
    let words = name.split(|c: char| !c.is_ascii_digit() && !".v".contains(c));
    // A number after a `v` goes first, as in `tikv-centos7.9.2009-v8.5.2`.
    let (marked, bare): (Vec<&str>, Vec<&str>) = words.partition(|word| word.contains('v'));
    // Neither a hotfix's own number, such as 1.0.2, nor a date, such as 2026.05.06, is a release.
    marked
        .into_iter()
        .chain(bare)
        .filter_map(parse)
        .find(|version| (2..100).contains(&version.major))
}
