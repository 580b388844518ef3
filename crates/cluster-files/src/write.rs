//! Writes a snapshot as one file that [`Reader`](crate::Reader) can read again. It imitates the
//! output of PD and TiDB, and uses metadata lines for the facts that those do not print.

use std::collections::BTreeSet;
use std::io::{self, Write};

use serde::Serialize;
use serde_json::{Map, Value, json};
use sim::disk::DiskSpace;
use sim::placement::{LabelConstraint, Rule};
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{PeerId, RegionId};

use crate::metadata::{EndLine, FORMAT_VERSION, MetadataLine, StoredLogMatch};
use crate::read::ParsedSettings;
use crate::{LogPosition, Problem, RecoveryStage, Snapshot, Store};

/// Writes stores, Regions, placement rules and the stages of a recovery as PD prints them, then
/// tables and Raft log positions. Metadata lines around them keep problems and other facts.
///
/// # Errors
/// If `out` cannot be written.
pub fn write(snapshot: &Snapshot, out: &mut impl Write) -> io::Result<()> {
    write_metadata(out, MetadataLine::Format(FORMAT_VERSION))?;
    // A `Notice` stores a problem of the original input files.
    for problem in snapshot.problems.iter().filter(|problem| needs_storing(problem)) {
        write_metadata(out, MetadataLine::Notice(truncate_region_list(problem.clone())))?;
    }

    write_list(out, "stores", snapshot.stores.values().map(|store| store_json(snapshot, store)))?;
    // The Regions whose key ranges are known come first.
    let regions_with_ranges = snapshot.regions_with_ranges().len();
    let regions = snapshot.regions.iter().enumerate();
    let regions =
        regions.map(|(index, region)| region_json(snapshot, region, index < regions_with_ranges));
    write_list(out, "regions", regions)?;
    for rule in &snapshot.rules {
        // Assumed settings of a group must not become facts.
        if snapshot.assumed_rule_groups.contains(&rule.group.id) {
            writeln!(out, "{}", rule_json(rule))?;
        } else {
            writeln!(out, "{}", bundle_json(rule))?;
        }
    }
    for stage in &snapshot.recovery {
        writeln!(out, "{}", stage_json(stage))?;
    }
    write_tables(snapshot, out)?;
    write_log_positions(snapshot, out)?;

    // A `Sighting` stores a known message that was found in a log.
    for log_match in &snapshot.log_matches {
        write_metadata(out, MetadataLine::Sighting(StoredLogMatch::from_log_match(log_match)))?;
    }
    write_metadata(out, MetadataLine::End(Box::new(end_line(snapshot))))
}

/// Writes the replicas' Raft log positions as a tab-separated table.
fn write_log_positions(snapshot: &Snapshot, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "REGION_ID\tSTORE_ID\tTERM\tLAST_INDEX\tCOMMIT_INDEX\tAPPLIED_INDEX")?;
    for ((region, store), position) in &snapshot.log_positions {
        let LogPosition { term, last_index, commit, applied } = position;
        writeln!(out, "{region}\t{store}\t{term}\t{last_index}\t{commit}\t{applied}")?;
    }
    Ok(())
}

/// The facts that have no place in PD's or TiDB's output, for the file's last line.
fn end_line(snapshot: &Snapshot) -> EndLine {
    let nodes = snapshot.nodes.iter().map(|(id, status)| (id.clone(), status.name().to_owned()));
    EndLine {
        has_tombstones: snapshot.has_tombstones,
        has_tiflash_replicas: snapshot.has_tiflash_replicas,
        has_all_rules: snapshot.has_all_rules,
        logs_read: snapshot.logs_read.try_into().unwrap_or(u32::MAX),
        settings: ParsedSettings::from_snapshot(snapshot),
        pd_members: snapshot.pd_members.clone(),
        listed_pd_members: snapshot.listed_pd_members.clone(),
        pd_versions: snapshot.pd_versions.clone(),
        pd_member_ids: snapshot.pd_member_ids.clone(),
        unstarted_pd_members: snapshot.unstarted_pd_members.clone(),
        shared_pd_addresses: snapshot.shared_pd_addresses.clone(),
        shows_pd_leader: snapshot.shows_pd_leader,
        pd_utc_offset_s: snapshot.pd_utc_offset_s,
        pd_or_tidb_logs: snapshot.pd_or_tidb_logs.try_into().unwrap_or(u32::MAX),
        other_logs_read: snapshot.other_logs_read.try_into().unwrap_or(u32::MAX),
        quiet_logs: snapshot.quiet_logs.try_into().unwrap_or(u32::MAX),
        old_logs: snapshot.old_logs.clone(),
        old_tikv_logs: snapshot.old_tikv_logs.try_into().unwrap_or(u32::MAX),
        nodes: nodes.collect(),
        topology: snapshot.topology.clone(),
        planned_nodes: snapshot.planned_nodes.clone(),
        has_empty_region_list: snapshot.has_empty_region_list,
        partial_lists: Some(snapshot.partial_lists.clone()),
        are_pd_members_assumed: snapshot.are_pd_members_assumed,
    }
}

/// Writes the name and the TiFlash replicas of each table as an SQL row in JSON.
fn write_tables(snapshot: &Snapshot, out: &mut impl Write) -> io::Result<()> {
    let ids = snapshot.table_names.keys().chain(snapshot.tiflash_replicas.keys());
    for id in ids.chain(snapshot.tiflash_progress.keys()).collect::<BTreeSet<_>>() {
        let name = snapshot.database_and_name(*id);
        let progress = snapshot.tiflash_progress.get(id);
        // A count that only a rule gave is read from that rule again.
        let is_listed = !snapshot.tiflash_tables_from_rules.contains(id);
        // The progress is kept in ten-thousandths, and TiDB prints it as a fraction.
        let fraction = |points: u64| format!("{}.{:04}", points / 10_000, points % 10_000);
        let row = json!({
            "TABLE_ID": id.0,
            "TABLE_SCHEMA": name.map(|(database, _)| database),
            "TABLE_NAME": name.map(|(_, table)| table),
            "PARTITION_NAME": snapshot.partitions.get(id),
            "REPLICA_COUNT": snapshot.tiflash_replicas.get(id).filter(|_| is_listed),
            "LOCATION_LABELS": snapshot.tiflash_labels.get(id).map(|labels| labels.join(",")),
            "AVAILABLE": progress.map(|progress| progress.is_available),
            "PROGRESS": progress.map(|progress| fraction(progress.progress_bp)),
        });
        writeln!(out, "{row}")?;
    }
    Ok(())
}

/// A Region as `pd-ctl region` prints it. `has_range` says that its keys and epoch are known.
fn region_json(snapshot: &Snapshot, region: &Region, has_range: bool) -> RegionJson {
    let RegionId(id) = region.id;
    // If the input listed only the stores of the peers, the reader gave each peer the ID 0 and
    // guessed its role. Write only the stores then, so that the guesses do not become facts.
    let has_only_stores = !has_range
        && region.peers.iter().all(|peer| peer.id == PeerId(0))
        && snapshot.problems.iter().any(|problem| matches!(problem, Problem::NoRoles { .. }));
    if has_only_stores {
        let peer_stores = region.peers.iter().map(|peer| peer.store.0).collect();
        return RegionJson { id, peer_stores, ..RegionJson::default() };
    }

    let peers_among = |ids: &SortedSet<PeerId>| -> Vec<PeerJson> {
        let peers = region.peers.iter().filter(|peer| ids.contains(&peer.id));
        peers.map(|peer| peer_json(snapshot, peer)).collect()
    };
    let leader = snapshot.leaders.get(&region.id).and_then(|leader| region.peer(*leader));
    RegionJson {
        id,
        range: has_range.then(|| RangeJson {
            start_key: region.start.to_string(),
            end_key: region.end.to_string(),
            epoch: EpochJson { conf_ver: region.epoch.conf_ver, version: region.epoch.version },
        }),
        peer_stores: Vec::new(),
        peers: region.peers.iter().map(|peer| peer_json(snapshot, peer)).collect(),
        leader: leader.map(|peer| peer_json(snapshot, &peer)),
        down_peers: peers_among(&snapshot.down_peers)
            .into_iter()
            .map(|peer| DownJson {
                down_seconds: snapshot.down_seconds.get(&PeerId(peer.id)).copied(),
                peer,
            })
            .collect(),
        pending_peers: peers_among(&snapshot.pending_peers),
        // The size 0 is how PD shows a Region that has not reported to its current leader.
        approximate_size: if snapshot.unreported_regions.contains(&region.id) {
            Some(0)
        } else {
            snapshot.region_sizes_mib.get(&region.id).copied()
        },
    }
}

/// A peer as PD prints it. `role` is kvproto's number, which is left out for a voter.
fn peer_json(snapshot: &Snapshot, peer: &Peer) -> PeerJson {
    PeerJson {
        role_name: peer.role.name(),
        id: peer.id.0,
        store_id: peer.store.0,
        role: match peer.role {
            PeerRole::Voter => None,
            PeerRole::Learner => Some(1),
            PeerRole::IncomingVoter => Some(2),
            PeerRole::DemotingVoter => Some(3),
        },
        is_learner: peer.role == PeerRole::Learner,
        is_witness: snapshot.witnesses.contains(&peer.id),
    }
}

/// A store as `pd-ctl store` prints it. The fields `engine_assumed`, `local_heartbeat_ms` and
/// `tiup_node` are not PD's: they keep what was learned from other sources.
fn store_json(snapshot: &Snapshot, store: &Store) -> Value {
    let meta = &store.meta;

    // Without `now_ms`, the heartbeats came from SQL, and have no time zone.
    let (heartbeat_ms, local_heartbeat_ms) = match snapshot.now_ms {
        Some(_) => (store.last_heartbeat, None),
        None => (None, store.last_heartbeat),
    };
    let fields = json!({
        "id": meta.id.0,
        "address": meta.address,
        "labels": labels_json(store),
        "engine_assumed": (!store.has_labels).then_some(true),
        "version": store.version,
        // PD gives the heartbeat in nanoseconds, and the start in seconds.
        "last_heartbeat": heartbeat_ms.map(|millis| millis.saturating_mul(1_000_000)),
        "local_heartbeat_ms": local_heartbeat_ms,
        "start_timestamp": store.started_ms.map(|millis| millis / 1_000),
        "peer_address": store.peer_address,
        "tiup_node": store.node,
        "physically_destroyed": store.is_destroyed.then_some(true),
        "state_name": store.status.map(StoreStatus::name),
    });
    json!({ "store": without_nulls(fields), "status": without_nulls(status_json(store)) })
}

/// A store's labels as PD lists them. For TiFlash, they begin with the label `engine`.
fn labels_json(store: &Store) -> Value {
    let label = |key: &str, value: &str| json!({ "key": key, "value": value });
    let mut labels = Vec::new();
    if store.meta.engine == Engine::TiFlash {
        let engine = if store.is_compute { "tiflash_compute" } else { "tiflash" };
        labels.push(label("engine", engine));
    }
    labels.extend(store.meta.labels.iter().map(|(key, value)| label(key, value)));
    Value::Array(labels)
}

/// The `status` object of a store in `pd-ctl store`. Unknown figures are `null`.
fn status_json(store: &Store) -> Value {
    let size = |mib: fn(DiskSpace) -> u64| store.space.map(|space| format!("{}MiB", mib(space)));
    // `0B` is how PD shows a store that has not reported to its current leader.
    let capacity =
        if store.is_unreported { Some("0B".to_owned()) } else { size(|space| space.capacity_mib) };
    json!({
        "capacity": capacity,
        "is_busy": store.is_busy.then_some(true),
        "available": size(|space| space.available_mib),
        "used_size": size(|space| space.used_mib),
        "leader_count": store.leader_count,
        "region_count": store.region_count,
        "slow_score": store.slow_score,
        "region_weight": store.region_weight_percent.map(|percent| percent as f64 / 100.0),
    })
}

fn write_metadata(out: &mut impl Write, line: MetadataLine) -> io::Result<()> {
    writeln!(out, r#"{{"regionscope":{}}}"#, serde_json::to_string(&line)?)
}

/// Whether a problem has to be stored, because only the original files show it. The others are
/// found again when the written file is read, and go away when more files are added to it.
fn needs_storing(problem: &Problem) -> bool {
    match problem {
        Problem::Archive { .. }
        | Problem::Damaged { .. }
        | Problem::DamagedLog { .. }
        | Problem::CountTooHigh { .. }
        | Problem::Cut { .. }
        | Problem::Unreadable { .. }
        | Problem::NoRoles { .. }
        | Problem::NoPeerStatus { .. }
        | Problem::MissingRows { .. }
        | Problem::UncheckedRows
        | Problem::FilteredStores
        | Problem::StatesConflict { .. }
        | Problem::StoresDiffer { .. }
        | Problem::ScaleInEnded { .. }
        | Problem::RegionsDiffer { .. }
        | Problem::TwoMoments { .. }
        | Problem::Outdated { .. }
        | Problem::WhichStore { .. }
        | Problem::Dropped { .. }
        | Problem::FailedExport { .. }
        | Problem::NotUsed { .. } => true,
        Problem::NoStores
        | Problem::NoRegions
        | Problem::NewLeader { .. }
        | Problem::Gaps { .. }
        | Problem::NoRanges { .. }
        | Problem::UnknownStores { .. }
        | Problem::ErasedStores { .. }
        | Problem::UnknownStates { .. }
        | Problem::UnknownEngines { .. }
        | Problem::ReportedDown { .. }
        | Problem::OtherCounts { .. }
        | Problem::Keyspaces { .. }
        | Problem::ShortDump { .. } => false,
    }
}

/// Shortens a problem's list of Regions, since the reader limits the size of a single JSON value.
fn truncate_region_list(mut problem: Problem) -> Problem {
    const MAX_REGIONS: usize = 100_000;
    if let Problem::RegionsDiffer { regions } | Problem::Outdated { regions } = &mut problem {
        regions.truncate(MAX_REGIONS);
    }
    problem
}

/// Writes one of PD's lists with an entry in each line. Only one entry is in memory at a time.
fn write_list(
    out: &mut impl Write,
    name: &str,
    entries: impl ExactSizeIterator<Item = impl Serialize>,
) -> io::Result<()> {
    write!(out, r#"{{"count":{},"{name}":["#, entries.len())?;
    for (index, entry) in entries.enumerate() {
        writeln!(out, "{}", if index == 0 { "" } else { "," })?;
        out.write_all(&serde_json::to_vec(&entry)?)?;
    }
    writeln!(out, "\n]}}")
}

/// A Region in PD's JSON. It has a type of its own, because a `Value` allocates for every field.
#[derive(Default, Serialize)]
struct RegionJson {
    id: u64,
    #[serde(flatten)]
    range: Option<RangeJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    peer_stores: Vec<u64>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    peers: Vec<PeerJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    leader: Option<PeerJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    down_peers: Vec<DownJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pending_peers: Vec<PeerJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    approximate_size: Option<u64>,
}

#[derive(Serialize)]
struct RangeJson {
    start_key: String,
    end_key: String,
    epoch: EpochJson,
}

#[derive(Serialize)]
struct EpochJson {
    conf_ver: u64,
    version: u64,
}

#[derive(Serialize)]
struct PeerJson {
    role_name: &'static str,
    id: u64,
    store_id: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    role: Option<u8>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_learner: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_witness: bool,
}

#[derive(Serialize)]
struct DownJson {
    peer: PeerJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    down_seconds: Option<u64>,
}

fn without_nulls(mut object: Value) -> Value {
    if let Some(fields) = object.as_object_mut() {
        fields.retain(|_, value| !value.is_null());
    }
    object
}

/// A rule inside its group, so that the group's settings are written, too.
fn bundle_json(rule: &Rule) -> Value {
    json!({
        "group_id": rule.group.id,
        "group_index": rule.group.index,
        "group_override": rule.group.overrides,
        "rules": [rule_json(rule)],
    })
}

fn rule_json(rule: &Rule) -> Value {
    let constraint = |LabelConstraint { key, op, values }: &LabelConstraint| {
        json!({
            "key": key,
            "op": op.name(),
            "values": values,
        })
    };
    json!({
        "group_id": rule.group.id,
        "id": rule.id,
        "index": rule.index,
        "override": rule.overrides,
        "start_key": rule.start.to_string(),
        "end_key": rule.end.to_string(),
        "role": rule.role.name(),
        "count": rule.count,
        "label_constraints": rule.constraints.iter().map(constraint).collect::<Value>(),
        "location_labels": rule.location_labels,
        "isolation_level": rule.isolation_level,
    })
}

fn stage_json(stage: &RecoveryStage) -> Value {
    let actions = stage.actions.iter().map(|(id, lines)| (format!("store {id}"), json!(lines)));
    let actions: Map<String, Value> = actions.collect();
    json!({ "info": stage.info, "time": stage.time, "actions": actions, "details": stage.details })
}
