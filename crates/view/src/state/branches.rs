//! What two branches of a run differ in at their ends, in one sentence a world.

use text::text;

use crate::Lang;
use crate::state::cluster_view::{ClusterView, TableRow};
use crate::state::timeline::Frame;

/// How each world of `there` differs from the same world `here`, in what users would feel.
pub fn differences(there: &Frame, here: &Frame, lang: Lang) -> Vec<String> {
    there.worlds.iter().zip(&here.worlds).map(|(a, b)| difference(a, b, lang)).collect()
}

fn difference(there: &ClusterView, here: &ClusterView, lang: Lang) -> String {
    let mut parts = Vec::new();
    let (sick, well) = (unavailable(there), unavailable(here));
    let only = |these: &[&str], those: &[&str]| -> Vec<String> {
        these.iter().filter(|name| !those.contains(name)).map(|name| name.to_string()).collect()
    };
    let worse = only(&sick, &well);
    if !worse.is_empty() {
        parts.push(text!(lang, "branch-replicas-missing", tables = worse.join(", ")));
    }
    let better = only(&well, &sick);
    if !better.is_empty() {
        parts.push(text!(lang, "branch-replicas-available", tables = better.join(", ")));
    }
    let (a, b) = (&there.headline, &here.headline);
    let numbers = [
        (a.leaderless as u64, b.leaderless as u64, "count-leaderless"),
        (a.dead_peers as u64, b.dead_peers as u64, "count-dead-peers"),
        (a.failed_resolves, b.failed_resolves, "count-failed-resolves"),
        (a.refused, b.refused, "count-failed-writes"),
        (a.lost, b.lost, "count-lost"),
    ];
    for (there, here, what) in numbers {
        if there != here {
            parts.push(text!(lang, "branch-count", what = lang.text(what), there, here));
        }
    }
    if parts.is_empty() {
        return lang.text("branch-no-difference").to_owned();
    }
    parts.join(" · ")
}

fn unavailable(view: &ClusterView) -> Vec<&str> {
    let is_missing = |table: &&TableRow| table.is_wanted() && !table.is_ready();
    view.tables.iter().filter(is_missing).map(|table| &*table.name).collect()
}
