//! The Store tab: one store's process, its record in PD, its connections, and its peers.

use commands::NodeNames;
use sim::sorted::SortedSet;

use sim::pd::records::stores::StoreRecord;
use sim::raft_client::{Connection, Phase, REFRESH_MS};
use sim::raftstore::Store;
use sim::store::StoreStatus;
use sim::{Cluster, Millis, RegionId, StoreId};

use super::{
    InspectorBlock, InspectorCell, Tone, cell_or_dash, comma_list, format_seconds, plain_cell,
    short_store_label, store_label, toned_cell,
};
use crate::state::entity::EntityRef;
use crate::state::links::{FaultyLink, LinkFault};
use crate::why::Question;
use crate::words::phrases;
use crate::{ClusterView, Lang};

/// The most Region IDs that one cell lists.
const MAX_LISTED_REGIONS: usize = 40;

/// The tab's blocks for a store. For an ID that no machine has, there is only PD's record.
pub(super) fn blocks(
    cluster: &Cluster,
    view: &ClusterView,
    id: StoreId,
    lang: Lang,
) -> Vec<InspectorBlock> {
    let Some(store) = cluster.store(id) else { return vec![record_block(cluster, id, lang)] };
    let process = lang.text("inspect-fold-process");
    vec![
        resolver_block(cluster, store, lang),
        cache_ages_block(cluster, store, lang).folded(lang.text("inspect-age")),
        peers_block(cluster, view, store, lang).folded(lang.text("inspect-fold-regions")),
        process_block(cluster, store, lang).folded(process),
        record_block(cluster, id, lang).folded(process),
    ]
}

/// The block on the store's process: whether it runs, its injected faults, its address and labels.
fn process_block(cluster: &Cluster, store: &Store, lang: Lang) -> InspectorBlock {
    let id = store.id();
    let mut block = InspectorBlock::new(store_label(cluster, id));
    let (state_key, tone) = match (store.is_running(), cluster.is_paused(id)) {
        (true, true) => ("inspect-stalled", Tone::Bad),
        (true, false) => ("inspect-running", Tone::Good),
        (false, _) if store.has_lost_machine() => ("inspect-machine-lost", Tone::Bad),
        (false, _) if store.has_lost_disk() => ("inspect-disk-lost", Tone::Bad),
        (false, _) => ("inspect-stopped", Tone::Bad),
    };
    block
        .add_fact(lang.text("inspect-process"), toned_cell(lang.text(state_key), tone))
        .add_question(Question::Process(id));

    if let Some(successor) = store.replaced_by() {
        block
            .add_fact(
                lang.text("inspect-replaced-by"),
                plain_cell(short_store_label(cluster, successor)),
            )
            .link_to(EntityRef::Store(successor));
    }
    let faults = cluster.faults().into_iter().filter(|fault| fault.concerns(id));
    let mut faults: Vec<String> = faults.map(|fault| fault.to_string()).collect();
    if !faults.is_empty() {
        let names = NodeNames::from_cluster(cluster);
        faults = faults.iter().map(|fault| names.with_names_in(fault)).collect();
        block.add_fact(lang.text("inspect-faults"), toned_cell(faults.join("; "), Tone::Bad));
    }

    block.add_fact(lang.text("inspect-address"), plain_cell(&store.meta().address));
    let labels =
        cluster.store_meta(store).labels.iter().map(|(key, value)| format!("{key}={value}"));
    block.add_fact(lang.text("inspect-labels"), plain_cell(comma_list(labels)));
    block
}

/// The block on PD's record of a store: its status, last heartbeat and Region count.
fn record_block(cluster: &Cluster, id: StoreId, lang: Lang) -> InspectorBlock {
    let mut block = InspectorBlock::new(lang.text("inspect-pd-record"));
    let Some(record) = cluster.pd().stores().get(&id) else {
        let value = toned_cell(lang.text("inspect-no-record"), Tone::Bad);
        block.add_fact(lang.text("inspect-state"), value).add_question(Question::Record(id));
        return block;
    };
    block
        .add_fact(lang.text("inspect-state"), status_cell(record, cluster.now()))
        .add_question(Question::Record(id));
    block
        .add_fact(lang.text("inspect-last-heartbeat"), heartbeat_cell(record, cluster.now(), lang));
    // The count from PD's Region cache, followed by the one that the store last reported.
    let regions = format!("{} ({})", cluster.pd().region_count_on(id), record.region_count);
    block.add_fact(lang.text("inspect-regions"), plain_cell(regions));
    block
}

/// The cell with PD's name for the status of a store.
pub(super) fn status_cell(record: &StoreRecord, now: Millis) -> InspectorCell {
    let status = record.status(now);
    let tone = match status {
        StoreStatus::Up => Tone::Good,
        StoreStatus::Offline => Tone::Busy,
        StoreStatus::Disconnected | StoreStatus::Down | StoreStatus::Tombstone => Tone::Bad,
    };
    toned_cell(status.name(), tone)
}

/// How long ago PD received the store's last heartbeat.
pub(super) fn heartbeat_cell(record: &StoreRecord, now: Millis, lang: Lang) -> InspectorCell {
    match record.last_heartbeat {
        Some(time) => {
            plain_cell(format!("{} {}", format_seconds(now.since(time)), lang.text("inspect-ago")))
        }
        None => plain_cell(lang.text("inspect-never")),
    }
}

/// The block with a row for each store that `store` talks to: the cached address, and the
/// state of the connection.
fn resolver_block(cluster: &Cluster, store: &Store, lang: Lang) -> InspectorBlock {
    let columns = [lang.text("inspect-address"), lang.text("inspect-connection")];
    let mut block = InspectorBlock::with_columns(lang.text("inspect-resolver"), &columns);

    // List every store that is blacklisted, has a cached address, or has a connection.
    let client = store.client();
    let mut targets: SortedSet<_> = client.blacklist().collect();
    targets.extend(store.resolver().entries().map(|(id, _)| id));
    targets.extend(client.connections().map(|(id, _)| id.target));

    let links = FaultyLink::from_faults(&cluster.faults());
    for target in targets {
        let cached = store.resolver().entries().find(|(id, _)| *id == target);
        let address = cell_or_dash(cached.map(|(_, entry)| &entry.address));
        let (state, is_lookup_failing) = connection_cell(cluster, store, target, &links, lang);
        let row = block.add_row(store_label(cluster, target), vec![address, state]);
        row.link_to(EntityRef::Store(target));
        if is_lookup_failing {
            row.add_question(Question::Resolve(store.id(), target));
        }
    }
    if block.rows.is_empty() {
        block.note = Some(lang.text("inspect-cache-empty").to_owned());
    }
    block
}

/// The block with the age of each cached address. One that is due for a new lookup is marked.
fn cache_ages_block(cluster: &Cluster, store: &Store, lang: Lang) -> InspectorBlock {
    let mut block = InspectorBlock::new(lang.text("inspect-age"));
    for (target, entry) in store.resolver().entries() {
        let age_ms = cluster.now().since(entry.resolved_at);
        let tone = if age_ms < REFRESH_MS { Tone::Plain } else { Tone::Busy };
        block.add_fact(store_label(cluster, target), toned_cell(format_seconds(age_ms), tone));
    }
    super::pd::with_note_if_empty(block, lang)
}

/// Describes the worst of the connections from `store` to `target`. The flag says whether the
/// lookup of the target's address keeps failing, or has ended on the blacklist.
fn connection_cell(
    cluster: &Cluster,
    store: &Store,
    target: StoreId,
    links: &[FaultyLink],
    lang: Lang,
) -> (InspectorCell, bool) {
    let client = store.client();
    if client.blacklist().any(|listed| listed == target) {
        return (toned_cell(lang.text("resolver-blacklisted"), Tone::Bad), true);
    }
    let connections: Vec<&Connection> = client.connections_to(target).collect();
    let Some(worst) = connections.iter().max_by_key(|connection| phase_severity(&connection.phase))
    else {
        return (plain_cell(lang.text("inspect-no-connection")), false);
    };

    let mut value = match &worst.phase {
        Phase::Established { .. } => established_cell(cluster, store.id(), target, links, lang),
        Phase::Connecting { .. } => toned_cell(lang.text("connecting"), Tone::Busy),
        Phase::Resolving => toned_cell(lang.text("resolver-asking-pd"), Tone::Busy),
        Phase::BackingOff { until } => {
            let error = phrases::resolve_error(worst.last_error, lang);
            let retry = phrases::retry_in(*until, cluster.now(), lang);
            toned_cell(format!("{error} ×{} · {retry}", worst.failures), Tone::Bad)
        }
    };

    let queued: usize = connections.iter().map(|connection| connection.queued()).sum();
    if queued > 0 {
        value.text = format!("{} · {queued} {}", value.text, lang.text("inspect-queued"));
    }
    if client.is_paused(target) {
        value.text = format!("{} · {}", value.text, lang.text("inspect-paused"));
    }
    (value, worst.is_resolve_loop())
}

/// Describes a connection that the store `from` takes for established. A dead one stays so until a
/// keepalive ping times out.
fn established_cell(
    cluster: &Cluster,
    from: StoreId,
    to: StoreId,
    links: &[FaultyLink],
    lang: Lang,
) -> InspectorCell {
    let does_target_answer =
        cluster.store(to).is_some_and(Store::is_running) && !cluster.is_paused(to);
    let (key, tone) = match FaultyLink::find(links, from.into(), to.into()) {
        Some(LinkFault::Cut) => ("inspect-cut-unnoticed", Tone::Bad),
        _ if cluster.is_paused(from) => ("inspect-stalled", Tone::Bad),
        _ if !does_target_answer => ("inspect-silent-unnoticed", Tone::Bad),
        Some(LinkFault::DropsAll(_)) => ("inspect-connected-dropping", Tone::Bad),
        Some(LinkFault::Unreliable) => ("inspect-connected-unreliable", Tone::Busy),
        Some(LinkFault::Slow(_)) => ("inspect-connected-slow", Tone::Busy),
        None => ("inspect-connected", Tone::Good),
    };
    toned_cell(lang.text(key), tone)
}

/// Ranks the phases of a connection: the higher, the further from being established.
fn phase_severity(phase: &Phase) -> u8 {
    match phase {
        Phase::Established { .. } => 0,
        Phase::Connecting { .. } => 1,
        Phase::Resolving => 2,
        Phase::BackingOff { .. } => 3,
    }
}

/// The block that lists a store's Regions by the role of its peer. It also lists the tombstones,
/// and the Regions whose member on this store is dead.
fn peers_block(cluster: &Cluster, view: &ClusterView, store: &Store, lang: Lang) -> InspectorBlock {
    let id = store.id();
    let believed = view.matrix.regions_led_only_in_belief(id);
    let mut leaders = Vec::new();
    let mut voters = Vec::new();
    let mut learners = Vec::new();
    for peer in store.peers().filter(|peer| !believed.contains(&peer.region_id())) {
        let role = peer.region().peer(peer.id()).map(|member| member.role);
        if peer.is_leader() {
            leaders.push(peer.region_id());
        } else if role == Some(sim::region::PeerRole::Learner) {
            learners.push(peer.region_id());
        } else {
            voters.push(peer.region_id());
        }
    }
    let tombstones: Vec<RegionId> =
        cluster.region_ids().filter(|region| store.tombstone_of(*region).is_some()).collect();

    let mut block = InspectorBlock::new(lang.text("inspect-peers"));
    let is_waiting_on_disk =
        |region: &RegionId| !store.is_running() && store.region_on_disk(*region).is_some();
    if store.is_running() {
        block.add_fact(lang.text("inspect-leads"), regions_cell(&leaders));
        if !believed.is_empty() {
            block.add_fact(lang.text("picture-thinks-it-leads"), regions_cell(&believed));
        }
        block.add_fact(lang.text("inspect-voters"), regions_cell(&voters));
        block.add_fact(lang.text("inspect-learners"), regions_cell(&learners));
    } else {
        let on_disk: Vec<RegionId> = cluster.region_ids().filter(is_waiting_on_disk).collect();
        block.add_fact(lang.text("inspect-on-disk"), regions_cell(&on_disk));
    }
    block.add_fact(lang.text("inspect-tombstones"), regions_cell(&tombstones));

    let dead_peers = cluster
        .dead_peers()
        .into_iter()
        .filter(|(region, peer, _)| peer.store == id && !is_waiting_on_disk(region));
    let with_dead_peer: Vec<RegionId> = dead_peers.map(|(region, _, _)| region).collect();
    if let Some(first) = with_dead_peer.first() {
        let value = InspectorCell { tone: Tone::Bad, ..regions_cell(&with_dead_peer) };
        block
            .add_fact(lang.text("inspect-missing-members"), value)
            .add_question(Question::Member(*first, id));
    }
    block
}

/// The number of Regions, followed by the first of their IDs.
fn regions_cell(regions: &[RegionId]) -> InspectorCell {
    if regions.is_empty() {
        return plain_cell("0");
    }
    plain_cell(format!(
        "{} · {}",
        regions.len(),
        comma_list(regions.iter().take(MAX_LISTED_REGIONS))
    ))
}
