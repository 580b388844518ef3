//! Abbreviated subcommands of pd-ctl, such as `config placement-rule show`. Older releases accept
//! any beginning that only one subcommand has. PD: `EnablePrefixMatching` in `pdctl/ctl.go`.
//!
//! A request does not remember the abbreviation. Saved runs hold the full names, and so mean the
//! same in every release.

use sim::Release;

use crate::read::words::Words;

/// Commands of pd-ctl 8.2, each with all its subcommands. Those that are not simulated are listed
/// too, because they make a beginning ambiguous. PD: `tools/pd-ctl/pdctl/command`.
#[rustfmt::skip] // Keeps the rows of the table compact.
const SUBCOMMANDS: &[(&str, &str)] = &[
    ("", "cluster completion config exit health help hot keyspace keyspace-group label log member \
        min-resolved-ts operator ping plugin region resource-manager scheduler \
        service-gc-safepoint store stores tso unsafe"),
    ("cluster", "status"),
    ("config", "delete placement-rules set show"),
    ("config placement-rules", "disable enable load rule-bundle rule-group save show"),
    ("config placement-rules rule-bundle", "delete get load save set"),
    ("config placement-rules rule-group", "delete set show"),
    ("config set", "cluster-version label-property replication-mode"),
    ("config show", "all cluster-version label-property replication replication-mode schedule \
        server"),
    ("label", "isolation store"),
    ("member", "delete leader leader_priority"),
    ("member delete", "id name"),
    ("member leader", "resign show transfer"),
    ("operator", "add check history remove show"),
    ("operator add", "add-learner add-peer merge-region remove-peer scatter-region split-region \
        transfer-leader transfer-peer transfer-region"),
    ("region", "check key keys keyspace range-holes scan sibling store topconfver topcpu topkeys \
        topread topsize topversion topwrite"),
    ("scheduler", "add config describe pause remove resume show"),
    ("scheduler add", "balance-hot-region-scheduler balance-leader-scheduler \
        balance-region-scheduler balance-witness-scheduler evict-leader-scheduler \
        evict-slow-store-scheduler evict-slow-trend-scheduler grant-hot-region-scheduler \
        grant-leader-scheduler label-scheduler random-merge-scheduler scatter-range \
        shuffle-hot-region-scheduler shuffle-leader-scheduler shuffle-region-scheduler \
        split-bucket-scheduler transfer-witness-leader-scheduler"),
    ("scheduler config", "balance-hot-region-scheduler balance-leader-scheduler \
        evict-leader-scheduler evict-slow-store-scheduler evict-slow-trend-scheduler \
        grant-hot-region-scheduler grant-leader-scheduler shuffle-hot-region-scheduler \
        shuffle-region-scheduler split-bucket-scheduler"),
    ("scheduler config evict-leader-scheduler", "add-store delete-store"),
    ("store", "cancel-delete check delete label limit limit-scene remove-tombstone weight"),
    ("store cancel-delete", "addr"),
    ("store delete", "addr"),
    ("unsafe", "remove-failed-stores"),
    ("unsafe remove-failed-stores", "show"),
];

/// How the subcommands of pd-ctl may be typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SubcommandMatching {
    Exact,
    UniquePrefix,
}

impl SubcommandMatching {
    /// The matching that works in all of these releases.
    pub fn from_releases(releases: impl IntoIterator<Item = Release>) -> SubcommandMatching {
        if releases.into_iter().all(Release::accepts_abbreviations) {
            SubcommandMatching::UniquePrefix
        } else {
            SubcommandMatching::Exact
        }
    }

    /// Replaces the abbreviated subcommands at the start of `words` by their names.
    pub(crate) fn expand(self, words: &mut Words<'_>, is_for_pd_ctl: bool) {
        if self == SubcommandMatching::Exact {
            return;
        }
        let mut command: Vec<&str> = Vec::new();
        for word in words.rest_mut() {
            let Some(name) = find_subcommand(&command.join(" "), word.text) else { return };
            // Without `pd-ctl` in front, the first word may be the simulator's: `heal` is not
            // short for `health`.
            if command.is_empty() && !is_for_pd_ctl && name != word.text {
                return;
            }
            word.text = name;
            command.push(name);
        }
    }
}

/// The subcommand of `command` that is named `typed`, or else the only one that begins with it.
/// cobra: `findNext`.
fn find_subcommand(command: &str, typed: &str) -> Option<&'static str> {
    let (_, names) = SUBCOMMANDS.iter().find(|(parent, _)| *parent == command)?;
    let candidates: Vec<&str> = names.split(' ').filter(|name| name.starts_with(typed)).collect();
    match candidates[..] {
        [only] if !typed.is_empty() => Some(only),
        _ => candidates.into_iter().find(|name| *name == typed),
    }
}
