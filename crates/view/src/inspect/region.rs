//! The Region tab: one Region's key range, Raft state, epochs, and PD's view of it.

use sim::pd::region_tree::RegionInfo;
use sim::region::{Key, Region, RegionEpoch};
use sim::{Cluster, RegionId};

use super::{Block, Tone, list, plain, raft, seconds, some, toned};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;
use crate::words::phrases;

/// The tab's blocks for a Region. If no store has a peer of it, there is only a note.
pub(super) fn blocks(cluster: &Cluster, id: RegionId, lang: Lang) -> Vec<Block> {
    let Some(newest) = cluster.newest_region(id).cloned() else {
        let mut block = Block::new(format!("Region {id}"));
        block.note = Some(lang.text("inspect-no-peer").to_owned());
        return vec![block];
    };
    let mut blocks = vec![range(cluster, &newest, lang), raft::peers(cluster, &newest, lang)];
    blocks.extend(raft::progress(cluster, id, lang));
    blocks.push(raft::configuration(&newest, lang));
    blocks.push(epochs(cluster, &newest, lang));
    blocks.push(in_pd(cluster, id, lang));
    blocks
}

/// The block with a Region's basic facts: table, key range, size, leader, lost writes and merge.
fn range(cluster: &Cluster, region: &Region, lang: Lang) -> Block {
    let mut block = Block::new(lang.text("inspect-range"));
    if let Some(id) = region.start.table() {
        let table = cluster.tidb().tables().find(|table| table.id == id);
        let name = table.map_or_else(|| format!("t{id}"), |table| table.name.clone());
        block.fact("table", plain(name)).of(EntityRef::Table(id));
    }
    // An empty key means that the range is unbounded on that side.
    let key_cell =
        |key: &Key, infinity: &str| if key.is_empty() { plain(infinity) } else { plain(key) };
    block.fact(lang.text("inspect-start-key"), key_cell(&region.start, "−∞"));
    block.fact(lang.text("inspect-end-key"), key_cell(&region.end, "+∞"));

    let leader = cluster.leader_of(region.id);
    match leader {
        Some(leader) => {
            block.fact(lang.text("inspect-size"), plain(format!("{} MiB", leader.size_mib())));
            if 0 < leader.rows() {
                block.fact(lang.text("inspect-rows"), plain(leader.rows()));
            }
            let value = format!("store {} · term {}", leader.store(), leader.term());
            let row = block.fact(lang.text("inspect-epoch-leader"), plain(value));
            row.of(EntityRef::Peer(region.id, leader.store())).ask(Question::Leader(region.id));
        }
        None => {
            let value = toned(lang.text("inspect-no-leader"), Tone::Bad);
            block.fact(lang.text("inspect-epoch-leader"), value).ask(Question::Leader(region.id));
        }
    }

    let lost_writes = cluster.client_stats().lost_of(region.id);
    if lost_writes > 0 {
        block.fact(lang.text("inspect-lost"), toned(lost_writes, Tone::Bad));
    }
    if let Some(target) = leader.and_then(|leader| leader.merging_into()) {
        let row = block.fact(lang.text("inspect-merging"), toned(target, Tone::Busy));
        row.of(EntityRef::Region(target));
    }
    block
}

/// The block with a Region's epoch according to the leader, PD and each store's disk. An epoch that
/// differs from the `newest` one is marked as bad.
fn epochs(cluster: &Cluster, newest: &Region, lang: Lang) -> Block {
    let id = newest.id;
    let mut block = Block::new(lang.text("inspect-epoch"));
    let epoch_cell = |epoch: RegionEpoch| {
        let tone = if epoch == newest.epoch { Tone::Plain } else { Tone::Bad };
        toned(format!("{} · {}", epoch.version, epoch.conf_ver), tone)
    };

    if let Some(leader) = cluster.leader_of(id) {
        block.fact(lang.text("inspect-epoch-leader"), epoch_cell(leader.region().epoch));
    }
    let in_pd = match cluster.pd().region(id) {
        Some(info) => epoch_cell(info.epoch()),
        None => toned(lang.text("inspect-not-in-cache"), Tone::Bad),
    };
    block.fact(lang.text("inspect-epoch-pd"), in_pd);
    for store in cluster.stores() {
        if let Some(region) = store.region_on_disk(id) {
            let row = block.fact(format!("store {}", store.id()), epoch_cell(region.epoch));
            row.of(EntityRef::Store(store.id()));
        }
    }
    block
}

/// The block with PD's view of a Region: its last heartbeat, how it fits the placement rules, its
/// operator, and any blocked repair.
fn in_pd(cluster: &Cluster, id: RegionId, lang: Lang) -> Block {
    let mut block = Block::new(lang.text("inspect-pd-plans"));
    let pd = cluster.pd();
    let Some(info) = pd.region(id) else {
        block.note = Some(lang.text("inspect-not-in-cache").to_owned());
        return block;
    };

    let leader = info.leader.map(|leader| format!("store {}", leader.store));
    block.fact(lang.text("inspect-epoch-leader"), some(leader));
    let age = seconds(cluster.now().since(info.last_heartbeat));
    block.fact(
        lang.text("inspect-last-heartbeat"),
        plain(format!("{age} {}", lang.text("inspect-ago"))),
    );

    let peers_cell = |peers: Vec<String>| {
        if peers.is_empty() { plain("–") } else { toned(list(peers), Tone::Bad) }
    };
    let down = info.down_peers.iter().map(|(peer, age)| format!("{} ({age} s)", peer.store));
    block.fact(lang.text("inspect-down-peers"), peers_cell(down.collect()));
    let pending = info.pending_peers.iter().map(|peer| peer.store.to_string());
    block.fact(lang.text("inspect-pending-peers"), peers_cell(pending.collect()));
    fit(&mut block, cluster, info, lang);

    if let Some(operator) = pd.operator(id) {
        let step_index = operator.current_step.min(operator.steps.len() - 1);
        let step = format!("{}: {}", operator.name.name(), operator.steps[step_index]);
        block
            .fact(lang.text("inspect-operator"), toned(step, Tone::Busy))
            .ask(Question::Operator(id));
    }
    for (peer, reason) in pd.blockages(id) {
        let label = format!("{} · store {}", lang.text("inspect-blocked"), peer.store);
        let value = toned(phrases::blocked(reason, lang), Tone::Bad);
        block.fact(label, value).ask(Question::Repair(id));
    }
    block
}

/// Adds a row for each placement rule with the peers that fulfill it, and one for the orphan peers,
/// which no rule needs.
fn fit(block: &mut Block, cluster: &Cluster, info: &RegionInfo, lang: Lang) {
    let Some(fit) = cluster.pd().fit(info) else { return };
    for rule_fit in &fit.rule_fits {
        let rule = rule_fit.rule;
        let stores = list(rule_fit.peers.iter().map(|peer| peer.store));
        let tone = if rule_fit.is_satisfied() { Tone::Good } else { Tone::Bad };
        let value = toned(format!("{}/{} · {stores}", rule_fit.peers.len(), rule.count), tone);
        block.fact(format!("{} {}", lang.text("inspect-fit"), rule.id), value);
    }
    if !fit.orphans.is_empty() {
        let orphans = list(fit.orphans.iter().map(|peer| format!("{} @ {}", peer.id, peer.store)));
        block.fact(lang.text("inspect-orphans"), toned(orphans, Tone::Bad));
    }
}
