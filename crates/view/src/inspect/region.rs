//! The Region tab: one Region's key range, Raft state, epochs, and PD's view of it.

use sim::pd::records::region_tree::RegionInfo;
use sim::region::{Key, Region, RegionEpoch};
use sim::{Cluster, RegionId};

use super::{
    InspectorBlock, Tone, cell_or_dash, comma_list, format_seconds, members, plain_cell, raft,
    store_label, toned_cell,
};
use crate::state::entity::EntityRef;
use crate::why::Question;
use crate::words::phrases;
use crate::{ClusterView, Lang};

/// The tab's blocks for a Region. There are none if no store has a peer of it.
pub(super) fn blocks(
    cluster: &Cluster,
    view: &ClusterView,
    id: RegionId,
    lang: Lang,
) -> Vec<InspectorBlock> {
    let (Some(newest), Some(row)) = (cluster.newest_region(id), view.matrix.row(id)) else {
        return Vec::new();
    };
    let sources = lang.text("inspect-fold-sources");
    let raft_state = lang.text("inspect-fold-raft");
    let mut blocks = vec![
        members::members_block(cluster, view, row, lang),
        members::sources_block(cluster, &view.matrix, row, lang).folded(sources),
        raft::configuration_block(cluster, newest, lang).folded(sources),
        epochs_block(cluster, newest, lang).folded(sources),
        raft::peers_block(cluster, newest, lang).folded(raft_state),
    ];
    blocks.extend(raft::progress_block(cluster, id, lang).map(|block| block.folded(raft_state)));
    blocks.push(pd_block(cluster, id, lang).folded(lang.text("inspect-pd-plans")));
    blocks.push(overview_block(cluster, newest, lang).folded(lang.text("inspect-fold-keys")));
    blocks
}

/// The block with a Region's basic facts: table, key range, size, leader, lost writes and merge.
fn overview_block(cluster: &Cluster, region: &Region, lang: Lang) -> InspectorBlock {
    let mut block = InspectorBlock::new(lang.text("inspect-range"));
    if let Some(id) = region.start.table() {
        let table = cluster.tidb().tables().find(|table| table.id == id);
        let name = table.map_or_else(|| format!("t{id}"), |table| table.name.clone());
        block.add_fact("table", plain_cell(name)).link_to(EntityRef::Table(id));
    }
    // An empty key means that the range is unbounded on that side.
    let key_cell = |key: &Key, infinity: &str| {
        if key.is_empty() { plain_cell(infinity) } else { plain_cell(key) }
    };
    block.add_fact(lang.text("inspect-start-key"), key_cell(&region.start, "−∞"));
    block.add_fact(lang.text("inspect-end-key"), key_cell(&region.end, "+∞"));

    let leader = cluster.leader_of(region.id);
    match leader {
        Some(leader) => {
            block.add_fact(
                lang.text("inspect-size"),
                plain_cell(format!("{} MiB", leader.size_mib())),
            );
            if leader.rows() > 0 {
                block.add_fact(lang.text("inspect-rows"), plain_cell(leader.rows()));
            }
            let value =
                format!("{} · term {}", store_label(cluster, leader.store()), leader.term());
            let row = block.add_fact(lang.text("inspect-epoch-leader"), plain_cell(value));
            row.link_to(EntityRef::Peer(region.id, leader.store()))
                .add_question(Question::Leader(region.id));
        }
        None => {
            let value = toned_cell(lang.text("inspect-no-leader"), Tone::Bad);
            block
                .add_fact(lang.text("inspect-epoch-leader"), value)
                .add_question(Question::Leader(region.id));
        }
    }

    let lost_writes = cluster.client_stats().lost_in_region(region.id);
    if lost_writes > 0 {
        block.add_fact(lang.text("inspect-lost"), toned_cell(lost_writes, Tone::Bad));
    }
    if let Some(target) = leader.and_then(|leader| leader.merging_into()) {
        let row = block.add_fact(lang.text("inspect-merging"), toned_cell(target, Tone::Busy));
        row.link_to(EntityRef::Region(target));
    }
    block
}

/// The block with a Region's epoch according to the leader, PD and each store's disk. An epoch that
/// differs from the `newest` one is marked as bad.
fn epochs_block(cluster: &Cluster, newest: &Region, lang: Lang) -> InspectorBlock {
    let id = newest.id;
    let mut block = InspectorBlock::new(lang.text("inspect-epoch"));
    let epoch_cell = |epoch: RegionEpoch| {
        let tone = if epoch == newest.epoch { Tone::Plain } else { Tone::Bad };
        toned_cell(format!("{} · {}", epoch.version, epoch.conf_ver), tone)
    };

    if let Some(leader) = cluster.leader_of(id) {
        block.add_fact(lang.text("inspect-epoch-leader"), epoch_cell(leader.region().epoch));
    }
    let in_pd = match cluster.pd().region(id) {
        Some(info) => epoch_cell(info.epoch()),
        None => toned_cell(lang.text("inspect-not-in-cache"), Tone::Bad),
    };
    block.add_fact(lang.text("inspect-epoch-pd"), in_pd);
    for store in cluster.stores() {
        if let Some(region) = store.region_on_disk(id) {
            let row = block.add_fact(store_label(cluster, store.id()), epoch_cell(region.epoch));
            row.link_to(EntityRef::Store(store.id()));
        }
    }
    block
}

/// The block with PD's view of a Region: its last heartbeat, how it fits the placement rules, its
/// operator, and any blocked repair.
fn pd_block(cluster: &Cluster, id: RegionId, lang: Lang) -> InspectorBlock {
    let mut block = InspectorBlock::new(lang.text("inspect-pd-plans"));
    let pd = cluster.pd();
    let Some(info) = pd.region(id) else {
        block.note = Some(lang.text("inspect-not-in-cache").to_owned());
        return block;
    };

    let leader = info.leader.map(|leader| store_label(cluster, leader.store));
    block.add_fact(lang.text("inspect-epoch-leader"), cell_or_dash(leader));
    let age = format_seconds(cluster.now().since(info.last_heartbeat));
    block.add_fact(
        lang.text("inspect-last-heartbeat"),
        plain_cell(format!("{age} {}", lang.text("inspect-ago"))),
    );

    let peers_cell = |peers: Vec<String>| {
        if peers.is_empty() { plain_cell("–") } else { toned_cell(comma_list(peers), Tone::Bad) }
    };
    let down = info
        .down_peers
        .iter()
        .map(|(peer, age)| format!("{} ({age} s)", store_label(cluster, peer.store)));
    block.add_fact(lang.text("inspect-down-peers"), peers_cell(down.collect()));
    let pending = info.pending_peers.iter().map(|peer| store_label(cluster, peer.store));
    block.add_fact(lang.text("inspect-pending-peers"), peers_cell(pending.collect()));
    add_rule_fit_rows(&mut block, cluster, info, lang);

    if let Some(operator) = pd.operator(id) {
        // After its last step, an operator's `current_step` is past the end. Show the last then.
        let step_index = operator.current_step.min(operator.steps.len() - 1);
        let step = format!("{}: {}", operator.name.name(), operator.steps[step_index]);
        block
            .add_fact(lang.text("inspect-operator"), toned_cell(step, Tone::Busy))
            .add_question(Question::Operator(id));
    }
    for (peer, reason) in pd.blockages(id) {
        let label =
            format!("{} · {}", lang.text("inspect-blocked"), store_label(cluster, peer.store));
        let value = toned_cell(phrases::describe_blocked_reason(reason, lang), Tone::Bad);
        block.add_fact(label, value).add_question(Question::Repair(id));
    }
    block
}

/// Adds a row for each placement rule with the peers that fulfill it, and one for the orphan peers,
/// which no rule needs.
fn add_rule_fit_rows(block: &mut InspectorBlock, cluster: &Cluster, info: &RegionInfo, lang: Lang) {
    let Some(fit) = cluster.pd().fit(info) else { return };
    for rule_fit in &fit.rule_fits {
        let rule = rule_fit.rule;
        let stores = comma_list(rule_fit.peers.iter().map(|peer| store_label(cluster, peer.store)));
        let tone = if rule_fit.is_satisfied() { Tone::Good } else { Tone::Bad };
        let value = toned_cell(format!("{}/{} · {stores}", rule_fit.peers.len(), rule.count), tone);
        block.add_fact(format!("{} {}", lang.text("inspect-fit"), rule.id), value);
    }
    if !fit.orphans.is_empty() {
        let orphans = comma_list(fit.orphans.iter().map(|peer| raft::peer_label(cluster, peer)));
        block.add_fact(lang.text("inspect-orphans"), toned_cell(orphans, Tone::Bad));
    }
}
