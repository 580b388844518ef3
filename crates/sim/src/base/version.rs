//! The version numbers of TiKV, PD and their tools. [`Version`] is the only reader of them.
//!
//! A difference between releases that the simulation acts on is a release behavior, in
//! `release.rs`. One that only matters to the advice for a real cluster is a constant here.

use std::fmt;

/// A version number, such as 8.5.2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    pub major: u32,
    pub minor: u32,
    pub patch: u32,
}

impl Version {
    /// Nothing older can be simulated: 4.0 has no loop that reconnects.
    pub const OLDEST_SIMULATED: Version = Version::first_of_line(5, 0);
    /// tikv-ctl takes `--data-dir` in place of `--db`.
    pub const TIKV_CTL_DATA_DIR: Version = Version::first_of_line(5, 1);
    /// `pd-ctl unsafe remove-failed-stores` makes an offline repair unnecessary.
    pub const ONLINE_RECOVERY: Version = Version::first_of_line(6, 1);
    /// `tikv-ctl raft region` has `--limit`, and its `--skip-tombstone` no longer ends the whole
    /// dump. TiKV: `cmd.rs:RaftCmd::Region`, `executor.rs:dump_region_info`.
    pub const TIKV_CTL_REGION_LIMIT: Version = Version::first_of_line(6, 5);
    /// PD balances empty Regions in a cluster of up to 100 Regions, instead of 50.
    /// PD: `InitClusterRegionThreshold`.
    pub const HIGHER_EMPTY_REGION_THRESHOLD: Version = Version::first_of_line(6, 6);
    /// `unsafe remove-failed-stores --auto-detect` works. It exists from 6.3 on (pd#5753).
    pub const WORKING_AUTO_DETECT: Version = Version::first_of_line(6, 5);
    /// PD's API can delete a Region from its storage. PD: `server/api/router.go`.
    pub const DELETE_STORED_REGION: Version = Version::first_of_line(7, 3);
    /// The configuration of evict-slow-store-scheduler lists the evicted stores. Before, the list
    /// is always `null`. PD: `evict_slow_store.go:listConfig`.
    pub const LISTS_SLOW_STORES: Version = Version { major: 8, minor: 5, patch: 5 };

    const fn first_of_line(major: u32, minor: u32) -> Version {
        Version { major, minor, patch: 0 }
    }

    /// The number in a name such as `8.5.2` or `v8.5.2-hotfix`.
    pub fn parse(name: &str) -> Option<Version> {
        Version::parse_with_suffix(name).map(|(version, _suffix)| version)
    }

    /// The number in a name without a suffix, which is how published releases are named.
    pub fn parse_plain(name: &str) -> Option<Version> {
        let (version, suffix) = Version::parse_with_suffix(name)?;
        suffix.is_empty().then_some(version)
    }

    /// Splits `v9.0.0-beta.1` into 9.0.0 and `-beta.1`. As in semantic versioning, a suffix begins
    /// with `-` or `+`.
    pub fn parse_with_suffix(name: &str) -> Option<(Version, &str)> {
        let name = name.strip_prefix('v').unwrap_or(name);
        let (number, suffix) = name.split_at(name.find(['-', '+']).unwrap_or(name.len()));

        let mut parts = number.split('.');
        let major = parts.next()?.parse().ok()?;
        let minor = parts.next()?.parse().ok()?;
        let patch = parts.next()?.parse().ok()?;
        parts.next().is_none().then_some((Version { major, minor, patch }, suffix))
    }

    /// The major and minor version. The patch releases of one line only get fixes.
    pub fn line(self) -> (u32, u32) {
        (self.major, self.minor)
    }

    /// Whether `tikv-ctl raft region` has `--all-regions`, and prints JSON. Both came with 5.3.0,
    /// and with 5.0.4 in its line. TiKV: `dump_region_info` in tikv-ctl.
    pub fn dumps_regions_as_json(self) -> bool {
        self.line() >= (5, 3) || (self.line() == (5, 0) && self.patch >= 4)
    }

    /// Whether TiDB gives TiFlash replicas to a table with a placement policy (tidb#37171).
    pub fn allows_tiflash_with_policy(self) -> bool {
        self.line() >= (6, 3) || (self.line() == (6, 1) && self.patch >= 2)
    }

    /// The line as it is written: `8.5`.
    pub fn line_name(self) -> String {
        format!("{}.{}", self.major, self.minor)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.major, self.minor, self.patch)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_has_three_numbers_and_may_have_a_prefix_and_a_suffix() {
        let version = Version { major: 8, minor: 5, patch: 2 };
        for (name, suffix) in [("8.5.2", ""), ("v8.5.2-rc.1", "-rc.1"), ("8.5.2+a-b", "+a-b")] {
            assert_eq!(Version::parse_with_suffix(name), Some((version, suffix)), "{name}");
            assert_eq!(Version::parse_plain(name).is_some(), suffix.is_empty(), "{name}");
        }
        for name in ["", "8.5", "8.5.x", "8.5.+2", "8.5.2.1", "vv8.5.2", "before-6.1.0"] {
            assert_eq!(Version::parse(name), None, "{name}");
        }
    }

    #[test]
    fn versions_are_ordered_by_their_numbers() {
        let versions = ["6.5.9", "6.5.10", "6.6.0", "26.3.0"].map(Version::parse);
        assert!(versions[0].is_some() && versions.is_sorted_by(|older, newer| older < newer));
    }
}
