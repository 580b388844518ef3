//! What is read of files and pastes, and what is said about it.

mod cases;
mod damage;
mod facts;
mod forms;
mod logs;
mod samples;
mod shapes;
mod spellings;
mod written;

use cluster_files::{Problem, Snapshot};
use sim::PeerId;
use sim::region::{Peer, PeerRole, Region};
use sim::store::Engine;
use text::Lang;

/// A snapshot in short lines: what a test compares.
fn summary(snapshot: &Snapshot) -> String {
    let mut lines = Vec::new();
    for (id, store) in &snapshot.stores {
        let engine = match store.meta.engine {
            Engine::TiKv => "",
            Engine::TiFlash => " TiFlash",
        };
        let status = store.status.map_or("state unknown", |status| status.name());
        let count = |what: &str, count: Option<u64>| count.map(|count| format!(" {count} {what}"));
        let regions = count("Regions", store.region_count).unwrap_or_default();
        let leaders = count("leaders", store.leader_count).unwrap_or_default();
        lines.push(format!("store {id}{engine} {status}{regions}{leaders}"));
    }
    match snapshot.regions.len() {
        0..=20 => lines.extend(snapshot.regions.iter().map(|found| region(snapshot, found))),
        many => lines.push(format!("{many} Regions")),
    }
    lines.extend(snapshot.table_names.iter().map(|(id, name)| format!("table {id} {name}")));
    for (id, count) in &snapshot.tiflash_replicas {
        lines.push(format!("table {id}: {count} TiFlash replicas wanted"));
    }
    for rule in &snapshot.rules {
        let (group, id) = rule.name();
        lines.push(format!("rule {group}/{id}: {} {}", rule.count, rule.role.name()));
    }
    let stores: std::collections::BTreeSet<_> =
        snapshot.log_positions.keys().map(|(_, id)| id).collect();
    for id in stores {
        let count = snapshot.log_positions.keys().filter(|(_, store)| store == id).count();
        lines.push(format!("logs of store {id}: {count}"));
    }
    for stage in &snapshot.recovery {
        let count = stage.actions.values().map(Vec::len).sum::<usize>() + stage.details.len();
        lines.push(format!("stage {:?} with {count} lines", stage.info));
    }
    // Most files have only one of both.
    // Most samples of one Region are shorter than PD's shape: `facts` tests that notice.
    let is_missing = |problem: &&Problem| {
        matches!(problem, Problem::NoStores | Problem::NoRegions | Problem::NoPeerStatus { .. })
    };
    let problems = snapshot.problems.iter().filter(|problem| !is_missing(problem));
    lines.extend(problems.map(|problem| format!("! {}", problem.text(Lang::En))));
    lines.join("\n")
}

/// A Region with the stores of its members: `*` leads, `L` is a learner, `I` and `D` change their
/// role, `!` is down, `?` is pending, `W` is a witness.
fn region(snapshot: &Snapshot, region: &Region) -> String {
    let member = |peer: &Peer| {
        let role = match peer.role {
            PeerRole::Voter => "",
            PeerRole::Learner => "L",
            PeerRole::IncomingVoter => "I",
            PeerRole::DemotingVoter => "D",
        };
        let mark = |is: bool, mark: &'static str| if is { mark } else { "" };
        let is_known = peer.id != PeerId(0);
        let leads = is_known && snapshot.leaders.get(&region.id) == Some(&peer.id);
        let (down, pending) = (&snapshot.down_peers, &snapshot.pending_peers);
        let marks = [
            mark(leads, "*"),
            mark(down.contains(&peer.id), "!"),
            mark(pending.contains(&peer.id), "?"),
            mark(snapshot.witnesses.contains(&peer.id), "W"),
        ];
        format!(" {}{role}{}", peer.store, marks.concat())
    };
    format!("region {}:{}", region.id, region.peers.iter().map(member).collect::<String>())
}
