//! The Store tab: one store's process, its record in PD, its connections, and its peers.

use sim::sorted::SortedSet;

use sim::pd::stores::StoreRecord;
use sim::raft_client::{Connection, Phase, REFRESH_MS};
use sim::raftstore::Store;
use sim::store::StoreStatus;
use sim::{Cluster, Millis, RegionId, StoreId};

use super::{Block, Tone, Value, list, plain, seconds, some, toned};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;
use crate::words::phrases;

/// The most Region IDs that one cell lists.
const MAX_LISTED_REGIONS: usize = 40;

/// The tab's blocks for a store. For an ID that no machine has, there is only PD's record.
pub(super) fn blocks(cluster: &Cluster, id: StoreId, lang: Lang) -> Vec<Block> {
    let mut blocks = Vec::new();
    if let Some(store) = cluster.store(id) {
        blocks.push(process(cluster, store, lang));
    }
    blocks.push(record(cluster, id, lang));
    if let Some(store) = cluster.store(id) {
        blocks.push(resolver(cluster, store, lang));
        blocks.push(peers(cluster, store, lang));
    }
    blocks
}

/// The block on the store's process: whether it runs, its injected faults, its address and labels.
fn process(cluster: &Cluster, store: &Store, lang: Lang) -> Block {
    let id = store.id();
    let mut block = Block::new(format!("store {id} · {}", store.meta().engine.name()));
    let (state_key, tone) = match (store.is_running(), cluster.is_paused(id)) {
        (true, true) => ("inspect-stalled", Tone::Bad),
        (true, false) => ("inspect-running", Tone::Good),
        (false, _) if store.has_lost_disk() => ("inspect-disk-lost", Tone::Bad),
        (false, _) => ("inspect-stopped", Tone::Bad),
    };
    block
        .fact(lang.text("inspect-process"), toned(lang.text(state_key), tone))
        .ask(Question::Process(id));

    if let Some(successor) = store.replaced_by() {
        block
            .fact(lang.text("inspect-replaced-by"), plain(successor))
            .of(EntityRef::Store(successor));
    }
    let faults = cluster.faults().into_iter().filter(|fault| fault.concerns(id));
    let faults: Vec<String> = faults.map(|fault| fault.to_string()).collect();
    if !faults.is_empty() {
        block.fact(lang.text("inspect-faults"), toned(faults.join("; "), Tone::Bad));
    }

    block.fact(lang.text("inspect-address"), plain(&store.meta().address));
    let labels =
        cluster.store_meta(store).labels.iter().map(|(key, value)| format!("{key}={value}"));
    block.fact(lang.text("inspect-labels"), plain(list(labels)));
    block
}

/// The block on PD's record of a store: its status, last heartbeat and Region count.
fn record(cluster: &Cluster, id: StoreId, lang: Lang) -> Block {
    let mut block = Block::new(lang.text("inspect-pd-record"));
    let Some(record) = cluster.pd().stores().get(&id) else {
        let value = toned(lang.text("inspect-no-record"), Tone::Bad);
        block.fact(lang.text("inspect-state"), value).ask(Question::Record(id));
        return block;
    };
    block.fact(lang.text("inspect-state"), status(record, cluster.now())).ask(Question::Record(id));
    block.fact(lang.text("inspect-last-heartbeat"), heartbeat(record, cluster.now(), lang));
    // The count from PD's Region cache, followed by the one that the store last reported.
    let regions = format!("{} ({})", cluster.pd().region_count_on(id), record.region_count);
    block.fact(lang.text("inspect-regions"), plain(regions));
    block
}

/// The cell with PD's name for the status of a store.
pub(super) fn status(record: &StoreRecord, now: Millis) -> Value {
    let status = record.status(now);
    let tone = match status {
        StoreStatus::Up => Tone::Good,
        StoreStatus::Offline => Tone::Busy,
        StoreStatus::Disconnected | StoreStatus::Down | StoreStatus::Tombstone => Tone::Bad,
    };
    toned(status.name(), tone)
}

/// How long ago PD received the store's last heartbeat.
pub(super) fn heartbeat(record: &StoreRecord, now: Millis, lang: Lang) -> Value {
    match record.last_heartbeat {
        Some(time) => plain(format!("{} {}", seconds(now.since(time)), lang.text("inspect-ago"))),
        None => plain(lang.text("inspect-never")),
    }
}

/// The block with a row for each store that `store` talks to: the cached address, its age, and the
/// state of the connection.
fn resolver(cluster: &Cluster, store: &Store, lang: Lang) -> Block {
    let columns =
        [lang.text("inspect-address"), lang.text("inspect-age"), lang.text("inspect-connection")];
    let mut block = Block::with_columns(lang.text("inspect-resolver"), &columns);

    let client = store.client();
    let mut targets = SortedSet::from_iter(client.blacklist());
    targets.extend(store.resolver().entries().map(|(id, _)| id));
    targets.extend(client.connections().map(|(id, _)| id.target));

    for target in targets {
        let cached = store.resolver().entries().find(|(id, _)| *id == target);
        let age = match cached.map(|(_, entry)| cluster.now().since(entry.resolved_at)) {
            Some(age_ms) if age_ms < REFRESH_MS => plain(seconds(age_ms)),
            // The address is old enough to be looked up again.
            Some(age_ms) => toned(seconds(age_ms), Tone::Busy),
            None => plain("–"),
        };
        let address = some(cached.map(|(_, entry)| &entry.address));
        let (state, is_lookup_failing) = connection(cluster, store, target, lang);
        let row = block.row(format!("→ {target}"), vec![address, age, state]);
        row.of(EntityRef::Store(target));
        if is_lookup_failing {
            row.ask(Question::Resolve(store.id(), target));
        }
    }
    if block.rows.is_empty() {
        block.note = Some(lang.text("inspect-nothing").to_owned());
    }
    block
}

/// Describes the worst of the connections from `store` to `target`. The flag says whether the
/// lookup of the target's address keeps failing, or has ended on the blacklist.
fn connection(cluster: &Cluster, store: &Store, target: StoreId, lang: Lang) -> (Value, bool) {
    let client = store.client();
    if client.blacklist().any(|listed| listed == target) {
        return (toned(lang.text("resolver-blacklisted"), Tone::Bad), true);
    }
    let connections: Vec<&Connection> = client.connections_to(target).collect();
    let Some(worst) = connections.iter().max_by_key(|connection| trouble(&connection.phase)) else {
        return (plain(lang.text("inspect-no-connection")), false);
    };

    let mut value = match &worst.phase {
        Phase::Established { .. } => toned(lang.text("inspect-connected"), Tone::Good),
        Phase::Connecting { .. } => toned(lang.text("connecting"), Tone::Busy),
        Phase::Resolving => toned(lang.text("resolver-asking-pd"), Tone::Busy),
        Phase::BackingOff { until } => {
            let error = phrases::resolve_error(worst.last_error, lang);
            let retry = phrases::retry_in(*until, cluster.now(), lang);
            toned(format!("{error} ×{} · {retry}", worst.failures), Tone::Bad)
        }
    };

    let queued: usize = connections.iter().map(|connection| connection.queued()).sum();
    if 0 < queued {
        value.text = format!("{} · {queued} {}", value.text, lang.text("inspect-queued"));
    }
    if client.is_paused(target) {
        value.text = format!("{} · {}", value.text, lang.text("inspect-paused"));
    }
    (value, worst.is_resolve_loop())
}

/// Ranks the phases of a connection: the higher, the further from being established.
fn trouble(phase: &Phase) -> u8 {
    match phase {
        Phase::Established { .. } => 0,
        Phase::Connecting { .. } => 1,
        Phase::Resolving => 2,
        Phase::BackingOff { .. } => 3,
    }
}

/// The block that lists a store's Regions by the role of its peer. It also lists the tombstones,
/// and the Regions whose member on this store is dead.
fn peers(cluster: &Cluster, store: &Store, lang: Lang) -> Block {
    let id = store.id();
    let mut leaders = Vec::new();
    let mut voters = Vec::new();
    let mut learners = Vec::new();
    for peer in store.peers() {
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

    let mut block = Block::new(lang.text("inspect-peers"));
    block.fact(lang.text("inspect-leads"), regions_cell(&leaders));
    block.fact(lang.text("inspect-voters"), regions_cell(&voters));
    block.fact(lang.text("inspect-learners"), regions_cell(&learners));
    block.fact(lang.text("inspect-tombstones"), regions_cell(&tombstones));

    let dead_peers = cluster.dead_peers().into_iter().filter(|(_, peer, _)| peer.store == id);
    let with_dead_peer: Vec<RegionId> = dead_peers.map(|(region, _, _)| region).collect();
    if let Some(first) = with_dead_peer.first() {
        let value = Value { tone: Tone::Bad, ..regions_cell(&with_dead_peer) };
        block.fact(lang.text("inspect-missing-members"), value).ask(Question::Member(*first, id));
    }
    block
}

/// The number of Regions, followed by the first of their IDs.
fn regions_cell(regions: &[RegionId]) -> Value {
    if regions.is_empty() {
        return plain("0");
    }
    plain(format!("{} · {}", regions.len(), list(regions.iter().take(MAX_LISTED_REGIONS))))
}
