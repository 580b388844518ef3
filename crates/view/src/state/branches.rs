//! Describes how the outcomes of two branches of a run differ. A branch is an alternative history
//! of the run: `here` is the end of the current branch, and `there` is the end of the other one.

use text::text;

use crate::Lang;
use crate::state::cluster_view::{ClusterView, TableView};
use crate::state::timeline::Frame;

/// One sentence for each cluster, on the differences that the database's users would notice.
pub fn describe_differences(there: &Frame, here: &Frame, lang: Lang) -> Vec<String> {
    there
        .clusters
        .iter()
        .zip(&here.clusters)
        .map(|(view_there, view_here)| describe_difference(view_there, view_here, lang))
        .collect()
}

/// Lists the TiFlash replicas that only one branch has available, and the totals that differ.
fn describe_difference(there: &ClusterView, here: &ClusterView, lang: Lang) -> String {
    let mut parts = Vec::new();

    let missing_there = tables_awaiting_tiflash(there);
    let missing_here = tables_awaiting_tiflash(here);
    let subtract = |names: &[&str], others: &[&str]| -> Vec<String> {
        names.iter().filter(|name| !others.contains(name)).map(|name| name.to_string()).collect()
    };
    let worse = subtract(&missing_there, &missing_here);
    if !worse.is_empty() {
        parts.push(text!(lang, "branch-replicas-missing", tables = worse.join(", ")));
    }
    let better = subtract(&missing_here, &missing_there);
    if !better.is_empty() {
        parts.push(text!(lang, "branch-replicas-available", tables = better.join(", ")));
    }

    // Each total in the other branch, in the current branch, and the text key of its name.
    let (other, current) = (&there.totals, &here.totals);
    let numbers = [
        (other.leaderless_regions as u64, current.leaderless_regions as u64, "count-leaderless"),
        (other.dead_peers as u64, current.dead_peers as u64, "count-dead-peers"),
        (other.failed_resolves, current.failed_resolves, "count-failed-resolves"),
        (other.failed_writes, current.failed_writes, "count-failed-writes"),
        (other.lost_writes, current.lost_writes, "count-lost"),
    ];
    for (there, here, label_key) in numbers {
        if there != here {
            parts.push(text!(lang, "branch-count", what = lang.text(label_key), there, here));
        }
    }

    if parts.is_empty() {
        return lang.text("branch-no-difference").to_owned();
    }
    parts.join(" · ")
}

fn tables_awaiting_tiflash(view: &ClusterView) -> Vec<&str> {
    let is_missing = |table: &&TableView| table.wants_tiflash() && !table.is_tiflash_ready();
    view.tables.iter().filter(is_missing).map(|table| &*table.name).collect()
}
