//! A snapshot as a file that [`Reader`](crate::Reader) reads again: what PD and TiDB would print,
//! one after the other.

use std::collections::BTreeSet;
use std::io::{self, Write};

use serde::Serialize;
use serde_json::{Map, Value, json};
use sim::PeerId;
use sim::disk::DiskSpace;
use sim::placement::{LabelConstraint, Rule};
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};

use crate::marks::{End, FORMAT, Mark, StoredSighting};
use crate::read::Stated;
use crate::{LogPosition, Problem, RecoveryStage, Snapshot, Store};

impl Snapshot {
    /// Writes stores, Regions, placement rules and the stages of a recovery as PD gives them, then
    /// tables. Lines of its own keep the notices and the other facts.
    ///
    /// # Errors
    /// If `out` cannot be written.
    pub fn write(&self, out: &mut impl Write) -> io::Result<()> {
        write_mark(out, Mark::Format(FORMAT))?;
        for problem in self.problems.iter().filter(|problem| is_of_the_files(problem)) {
            write_mark(out, Mark::Notice(shortened(problem.clone())))?;
        }
        write_list(out, "stores", self.stores.values().map(|store| self.store_json(store)))?;
        let (regions, with_ranges) = (self.regions.iter().enumerate(), self.with_ranges().len());
        write_list(out, "regions", regions.map(|(at, it)| self.region_json(it, at < with_ranges)))?;
        for rule in &self.rules {
            writeln!(out, "{}", rule_json(rule))?;
        }
        for stage in &self.recovery {
            writeln!(out, "{}", stage_json(stage))?;
        }
        self.write_tables(out)?;
        writeln!(out, "REGION_ID\tSTORE_ID\tTERM\tLAST_INDEX\tCOMMIT_INDEX\tAPPLIED_INDEX")?;
        for ((region, store), log) in &self.logs {
            let LogPosition { term, last_index, commit, applied } = log;
            writeln!(out, "{region}\t{store}\t{term}\t{last_index}\t{commit}\t{applied}")?;
        }
        for sighting in &self.sightings {
            write_mark(out, Mark::Sighting(StoredSighting::of(sighting)))?;
        }
        let end = End {
            has_tombstones: self.has_tombstones,
            has_tiflash_replicas: self.has_tiflash_replicas,
            has_all_rules: self.has_all_rules,
            logs_read: self.logs_read.try_into().unwrap_or(u32::MAX),
            settings: Stated::of(self),
            pd_members: self.pd_members.clone(),
            listed_pd_members: self.listed_pd_members.clone(),
            unstarted_pd_members: self.unstarted_pd_members.clone(),
            shows_pd_leader: self.shows_pd_leader,
            nodes: self.nodes.iter().map(|(id, it)| (id.clone(), it.name().to_owned())).collect(),
        };
        write_mark(out, Mark::End(Box::new(end)))
    }

    fn write_tables(&self, out: &mut impl Write) -> io::Result<()> {
        let ids = self.table_names.keys().chain(self.tiflash_replicas.keys());
        for id in ids.chain(self.tiflash_progress.keys()).collect::<BTreeSet<_>>() {
            let (name, progress) = (self.database_and_name(*id), self.tiflash_progress.get(id));
            let fraction = |bp: u64| format!("{}.{:04}", bp / 10_000, bp % 10_000);
            let row = json!({
                "TABLE_ID": id.0,
                "TABLE_SCHEMA": name.map(|(database, _)| database),
                "TABLE_NAME": name.map(|(_, table)| table),
                "PARTITION_NAME": self.partitions.get(id),
                "REPLICA_COUNT": self.tiflash_replicas.get(id),
                "LOCATION_LABELS": self.tiflash_labels.get(id).map(|labels| labels.join(",")),
                "AVAILABLE": progress.map(|it| it.is_available),
                "PROGRESS": progress.map(|it| fraction(it.progress_bp)),
            });
            writeln!(out, "{row}")?;
        }
        Ok(())
    }

    fn region_json(&self, region: &Region, has_range: bool) -> RegionJson {
        let id = region.id.0;
        let is_guessed = !has_range
            && region.peers.iter().all(|peer| peer.id == PeerId(0))
            && self.problems.iter().any(|problem| matches!(problem, Problem::NoRoles { .. }));
        if is_guessed {
            let peer_stores = region.peers.iter().map(|peer| peer.store.0).collect();
            return RegionJson { id, peer_stores, ..RegionJson::default() };
        }
        let marked = |marks: &SortedSet<PeerId>| -> Vec<PeerJson> {
            let peers = region.peers.iter().filter(|peer| marks.contains(&peer.id));
            peers.map(|peer| self.peer_json(peer)).collect()
        };
        let leader = self.leaders.get(&region.id).and_then(|leader| region.peer(*leader));
        RegionJson {
            id,
            range: has_range.then(|| RangeJson {
                start_key: region.start.to_string(),
                end_key: region.end.to_string(),
                epoch: EpochJson { conf_ver: region.epoch.conf_ver, version: region.epoch.version },
            }),
            peer_stores: Vec::new(),
            peers: region.peers.iter().map(|peer| self.peer_json(peer)).collect(),
            leader: leader.map(|peer| self.peer_json(&peer)),
            down_peers: marked(&self.down_peers)
                .into_iter()
                .map(|peer| DownJson {
                    down_seconds: self.down_seconds.get(&PeerId(peer.id)).copied(),
                    peer,
                })
                .collect(),
            pending_peers: marked(&self.pending_peers),
            approximate_size: self.unreported.contains(&region.id).then_some(0),
        }
    }

    fn peer_json(&self, peer: &Peer) -> PeerJson {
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
            is_witness: self.witnesses.contains(&peer.id),
        }
    }

    fn store_json(&self, store: &Store) -> Value {
        let meta = &store.meta;
        let engine = if store.is_compute { "tiflash_compute" } else { "tiflash" };
        let tiflash = (meta.engine == Engine::TiFlash).then_some(("engine", engine));
        let labels = meta.labels.iter().map(|(key, value)| (key.as_str(), value.as_str()));
        let label = |(key, value)| json!({ "key": key, "value": value });
        let heartbeat =
            |has_zone| store.last_heartbeat.filter(|_| self.now_ms.is_some() == has_zone);
        let fields = json!({
            "id": meta.id.0,
            "address": meta.address,
            "labels": tiflash.into_iter().chain(labels).map(label).collect::<Value>(),
            "engine_assumed": (!store.has_labels).then_some(true),
            "version": store.version,
            "last_heartbeat": heartbeat(true).map(|millis| millis.saturating_mul(1_000_000)),
            "local_heartbeat_ms": heartbeat(false),
            "start_timestamp": store.started_ms.map(|millis| millis / 1_000),
            "peer_address": store.peer_address,
            "tiup_node": store.node,
            "physically_destroyed": store.is_destroyed.then_some(true),
            "state_name": store.status.map(StoreStatus::name),
        });
        let size = |mib: fn(DiskSpace) -> u64| store.space.map(|it| format!("{}MiB", mib(it)));
        let capacity =
            if store.is_unreported { Some("0B".to_owned()) } else { size(|it| it.capacity_mib) };
        let status = json!({
            "capacity": capacity,
            "is_busy": store.is_busy.then_some(true),
            "available": size(|space| space.available_mib),
            "used_size": size(|space| space.used_mib),
            "leader_count": store.leader_count,
            "region_count": store.region_count,
            "slow_score": store.slow_score,
        });
        json!({ "store": without_nulls(fields), "status": without_nulls(status) })
    }
}

fn write_mark(out: &mut impl Write, mark: Mark) -> io::Result<()> {
    writeln!(out, r#"{{"regionscope":{}}}"#, serde_json::to_string(&mark)?)
}

/// Whether only the original files show a problem. The others are found again when the written file
/// is read, and go away when more files are added to it.
fn is_of_the_files(problem: &Problem) -> bool {
    match problem {
        Problem::Archive { .. }
        | Problem::Damaged { .. }
        | Problem::CountTooHigh { .. }
        | Problem::Cut { .. }
        | Problem::Unreadable { .. }
        | Problem::NoRoles { .. }
        | Problem::NoMarks { .. }
        | Problem::MissingRows { .. }
        | Problem::UncheckedRows
        | Problem::StatesConflict { .. }
        | Problem::StoresDiffer { .. }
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

/// The reader takes no single value with as many IDs as a large cluster has Regions.
fn shortened(mut problem: Problem) -> Problem {
    if let Problem::RegionsDiffer { regions } | Problem::Outdated { regions } = &mut problem {
        regions.truncate(100_000);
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
    for (at, entry) in entries.enumerate() {
        writeln!(out, "{}", if at == 0 { "" } else { "," })?;
        out.write_all(&serde_json::to_vec(&entry)?)?;
    }
    writeln!(out, "\n]}}")
}

/// Regions have types of their own, because a `Value` allocates for every field.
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

fn rule_json(rule: &Rule) -> Value {
    let constraint =
        |it: &LabelConstraint| json!({ "key": it.key, "op": it.op.name(), "values": it.values });
    json!({
        "group_id": rule.group.id,
        "group_index": rule.group.index,
        "group_override": rule.group.overrides,
        "rules": [{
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
        }],
    })
}

fn stage_json(stage: &RecoveryStage) -> Value {
    let actions = stage.actions.iter().map(|(id, lines)| (format!("store {id}"), json!(lines)));
    let actions: Map<String, Value> = actions.collect();
    json!({ "info": stage.info, "time": stage.time, "actions": actions, "details": stage.details })
}
