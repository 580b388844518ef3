//! One store: its process, PD's record, whom it talks to, its peers.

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

fn process(cluster: &Cluster, store: &Store, lang: Lang) -> Block {
    let id = store.id();
    let mut block = Block::new(format!("store {id} · {}", store.meta().engine.name()));
    let (word, tone) = match (store.is_running(), cluster.is_paused(id)) {
        (true, true) => ("inspect-stalled", Tone::Bad),
        (true, false) => ("inspect-running", Tone::Good),
        (false, _) if store.has_lost_disk() => ("inspect-disk-lost", Tone::Bad),
        (false, _) => ("inspect-stopped", Tone::Bad),
    };
    block
        .fact(lang.text("inspect-process"), toned(lang.text(word), tone))
        .ask(Question::Process(id));
    if let Some(by) = store.replaced_by() {
        block.fact(lang.text("inspect-replaced-by"), plain(by)).of(EntityRef::Store(by));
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

fn record(cluster: &Cluster, id: StoreId, lang: Lang) -> Block {
    let mut block = Block::new(lang.text("inspect-pd-record"));
    let Some(record) = cluster.pd().stores().get(&id) else {
        let value = toned(lang.text("inspect-no-record"), Tone::Bad);
        block.fact(lang.text("inspect-state"), value).ask(Question::Record(id));
        return block;
    };
    block.fact(lang.text("inspect-state"), status(record, cluster.now())).ask(Question::Record(id));
    block.fact(lang.text("inspect-last-heartbeat"), heartbeat(record, cluster.now(), lang));
    let regions = format!("{} ({})", cluster.pd().region_count_on(id), record.region_count);
    block.fact(lang.text("inspect-regions"), plain(regions));
    block
}

/// PD's name for the state of a store.
pub(super) fn status(record: &StoreRecord, now: Millis) -> Value {
    let status = record.status(now);
    let tone = match status {
        StoreStatus::Up => Tone::Good,
        StoreStatus::Offline => Tone::Busy,
        StoreStatus::Disconnected | StoreStatus::Down | StoreStatus::Tombstone => Tone::Bad,
    };
    toned(status.name(), tone)
}

/// How long ago PD heard of a store.
pub(super) fn heartbeat(record: &StoreRecord, now: Millis, lang: Lang) -> Value {
    match record.last_heartbeat {
        Some(at) => plain(format!("{} {}", seconds(now.since(at)), lang.text("inspect-ago"))),
        None => plain(lang.text("inspect-never")),
    }
}

fn resolver(cluster: &Cluster, store: &Store, lang: Lang) -> Block {
    let words = ["inspect-address", "inspect-age", "inspect-connection"];
    let mut block =
        Block::with_columns(lang.text("inspect-resolver"), &words.map(|word| lang.text(word)));
    let client = store.client();
    let mut targets = SortedSet::from_iter(client.blacklist());
    targets.extend(store.resolver().entries().map(|(id, _)| id));
    targets.extend(client.connections().map(|(id, _)| id.target));
    for target in targets {
        let entry = store.resolver().entries().find(|(id, _)| *id == target);
        let age = entry.map(|(_, entry)| cluster.now().since(entry.resolved_at));
        let age = match age {
            Some(age) if age < REFRESH_MS => plain(seconds(age)),
            Some(age) => toned(seconds(age), Tone::Busy),
            None => plain("–"),
        };
        let address = some(entry.map(|(_, entry)| &entry.address));
        let (link, is_lost) = connection(cluster, store, target, lang);
        let row = block.row(format!("→ {target}"), vec![address, age, link]);
        row.of(EntityRef::Store(target));
        if is_lost {
            row.ask(Question::Resolve(store.id(), target));
        }
    }
    if block.rows.is_empty() {
        block.note = Some(lang.text("inspect-nothing").to_owned());
    }
    block
}

/// How the connections to a store are, in words, and whether an address lookup fails.
fn connection(cluster: &Cluster, store: &Store, target: StoreId, lang: Lang) -> (Value, bool) {
    let client = store.client();
    if client.blacklist().any(|listed| listed == target) {
        return (toned(lang.text("resolver-blacklisted"), Tone::Bad), true);
    }
    let all: Vec<&Connection> = client.connections_to(target).collect();
    let Some(worst) = all.iter().max_by_key(|connection| trouble(&connection.phase)) else {
        return (plain(lang.text("inspect-no-connection")), false);
    };
    let mut value = match &worst.phase {
        Phase::Established { .. } => toned(lang.text("inspect-connected"), Tone::Good),
        Phase::Connecting { .. } => toned(lang.text("connecting"), Tone::Busy),
        Phase::Resolving => toned(lang.text("resolver-asking-pd"), Tone::Busy),
        Phase::BackingOff { until } => {
            let why = phrases::resolve_error(worst.last_error, lang);
            let again = phrases::retry_in(*until, cluster.now(), lang);
            toned(format!("{why} ×{} · {again}", worst.failures), Tone::Bad)
        }
    };
    let queued: usize = all.iter().map(|connection| connection.queued()).sum();
    if 0 < queued {
        value.text = format!("{} · {queued} {}", value.text, lang.text("inspect-queued"));
    }
    if client.is_paused(target) {
        value.text = format!("{} · {}", value.text, lang.text("inspect-paused"));
    }
    (value, worst.is_resolve_loop())
}

fn trouble(phase: &Phase) -> u8 {
    match phase {
        Phase::Established { .. } => 0,
        Phase::Connecting { .. } => 1,
        Phase::Resolving => 2,
        Phase::BackingOff { .. } => 3,
    }
}

/// The regions it has peers of, by what the peers are; and those it should have and does not.
fn peers(cluster: &Cluster, store: &Store, lang: Lang) -> Block {
    let id = store.id();
    let mut block = Block::new(lang.text("inspect-peers"));
    let (mut leads, mut voters, mut learners) = (Vec::new(), Vec::new(), Vec::new());
    for peer in store.peers() {
        let role = peer.region().peer(peer.id()).map(|member| member.role);
        match role {
            _ if peer.is_leader() => leads.push(peer.region_id()),
            Some(sim::region::PeerRole::Learner) => learners.push(peer.region_id()),
            Some(_) | None => voters.push(peer.region_id()),
        }
    }
    let counted = |regions: &[RegionId]| {
        plain(match regions.is_empty() {
            true => "0".to_owned(),
            false => format!("{} · {}", regions.len(), list(regions.iter().take(40))),
        })
    };
    block.fact(lang.text("inspect-leads"), counted(&leads));
    block.fact(lang.text("inspect-voters"), counted(&voters));
    block.fact(lang.text("inspect-learners"), counted(&learners));
    let tombstones: Vec<RegionId> =
        cluster.region_ids().filter(|region| store.tombstone_of(*region).is_some()).collect();
    block.fact(lang.text("inspect-tombstones"), counted(&tombstones));
    let lost = cluster.dead_peers().into_iter().filter(|(_, peer, _)| peer.store == id);
    let lost: Vec<RegionId> = lost.map(|(region, _, _)| region).collect();
    if let Some(first) = lost.first() {
        let value = Value { tone: Tone::Bad, ..counted(&lost) };
        block.fact(lang.text("inspect-missing-members"), value).ask(Question::Member(*first, id));
    }
    block
}
