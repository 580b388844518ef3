//! The lines that PD and TiKV log when they start. Runbooks search them for the times of restarts,
//! and for the two arguments of `pd-recover`.
//!
//! Unlike other lines, these depend on earlier events, and no event marks the first start.

use sim::pd::membership::identity::{CLUSTER_ID, NEW_CLUSTER_ID};
use sim::pd::membership::leader::ALLOC_ID_SAFE_GUARD;
use sim::region::Region;
use sim::sorted::SortedMap;
use sim::store::Engine;
use sim::{Cluster, Command, Event, EventKind as E, Millis, PdCommand, Release, StoreId, Version};

use super::{Fields, LineBuilder, LogFile, LogLine};

/// PD reserves this many IDs at a time, and logs the last of them. PD: `id.go:allocStep`.
const ALLOC_STEP: u64 = 1_000;

/// The start-up lines of a run.
pub(super) struct StartupLines {
    /// Those of the cluster's first start.
    pub(super) initial: Vec<LogLine>,
    /// The later ones, by the index of the event whose lines they precede.
    pub(super) before_event: SortedMap<usize, Vec<LogLine>>,
}

impl StartupLines {
    pub(super) fn from_cluster(cluster: &Cluster) -> StartupLines {
        let release = Release::closest_to_behaviors(&cluster.behaviors());
        let mut disk = PdDisk {
            cluster_id: None,
            last_reserved_id: 0,
            release_line: Version::parse(release.name()).map_or((u32::MAX, 0), Version::line),
        };
        let mut initial = disk.start_lines(Millis::ZERO, CLUSTER_ID);
        initial.push(disk.reserve_ids(Millis::ZERO, cluster.highest_initial_id()));
        for store in &cluster.setup().stores {
            initial.extend(store_start_lines(cluster, store.meta.id, Millis::ZERO));
        }

        let mut before_event = SortedMap::new();
        for (index, event) in cluster.events().iter().enumerate() {
            let lines = match &event.kind {
                E::StoreStarted(store) => store_start_lines(cluster, *store, event.at),
                _ => disk.follow(event, cluster.events()),
            };
            if !lines.is_empty() {
                before_event.insert(index, lines);
            }
        }
        StartupLines { initial, before_event }
    }
}

/// TiKV: `lib.rs:log_tikv_info` and `server.rs:connect_to_pd_cluster`. TiFlash's lines about Raft
/// come from its proxy, which is a fork of TiKV.
fn store_start_lines(cluster: &Cluster, id: StoreId, at: Millis) -> Vec<LogLine> {
    let log = LineBuilder { at, file: LogFile::Store(id) };
    let is_tiflash = cluster.store(id).is_some_and(|store| store.meta().engine == Engine::TiFlash);
    let welcome = if is_tiflash { "Welcome To RaftStore Proxy" } else { "Welcome to TiKV" };
    vec![
        log.info("lib.rs:88", welcome, &[]),
        log.info("server.rs:434", "connect to PD cluster", &[("cluster_id", &CLUSTER_ID)]),
    ]
}

/// The two values on PD's disks that its start-up lines show.
struct PdDisk {
    /// `None` while the disks are empty.
    cluster_id: Option<u64>,
    last_reserved_id: u64,
    /// The major and minor version, which decide the wording.
    release_line: (u32, u32),
}

impl PdDisk {
    /// Applies one of the run's `events` to the disks, and returns what PD logs about that.
    fn follow(&mut self, event: &Event, events: &[Event]) -> Vec<LogLine> {
        let at = event.at;
        match &event.kind {
            E::Commanded(Command::Pd(command)) => self.follow_command(command, at),
            E::PdLeaderElected => {
                // The steps of TiUP have no events. An election that TiUP has caused directly, and
                // not through the loss of a leader, follows its start of PD.
                let is_started_by_tiup = event.causes.iter().any(|cause| {
                    matches!(events[cause.0 as usize].kind, E::Commanded(Command::Tiup(_)))
                });
                let mut lines = Vec::new();
                if is_started_by_tiup {
                    lines = self.start_lines(at, NEW_CLUSTER_ID);
                }
                // Each new leader reserves IDs of its own. PD: `server.go:campaignLeader`.
                lines.push(self.reserve_ids(at, 0));
                lines
            }
            E::RegionSplit { new, .. } => {
                self.cover_id(at, new.iter().map(|region| highest_id(region)).max().unwrap_or(0))
            }
            E::MembershipChanged { region, .. } => self.cover_id(at, highest_id(region)),
            E::StoreRegistered(store) => self.cover_id(at, store.0),
            _ => Vec::new(),
        }
    }

    fn follow_command(&mut self, command: &PdCommand, at: Millis) -> Vec<LogLine> {
        match *command {
            PdCommand::StartPd
            | PdCommand::StartMembers(_)
            | PdCommand::ForceNewPdCluster
            | PdCommand::ForceNewPdClusterOn(_) => return self.start_lines(at, NEW_CLUSTER_ID),
            PdCommand::LosePdDisks => {
                self.cluster_id = None;
                self.last_reserved_id = 0;
            }
            PdCommand::DeployPd => {
                self.follow_command(&PdCommand::LosePdDisks, at);
                return self.start_lines(at, NEW_CLUSTER_ID);
            }
            PdCommand::RebuildPd { cluster_id, alloc_id } => {
                self.cluster_id = Some(cluster_id);
                self.last_reserved_id = alloc_id;
            }
            PdCommand::RecoverPd => self.last_reserved_id += ALLOC_ID_SAFE_GUARD,
            _ => {}
        }
        Vec::new()
    }

    /// The first lines of PD's process. With empty disks, it gives itself the ID `new_id`.
    fn start_lines(&mut self, at: Millis, new_id: u64) -> Vec<LogLine> {
        let log = LineBuilder { at, file: LogFile::Pd };
        // From 8.5 on, only the very first start logs `init cluster id`.
        // PD: `cluster_id.go:InitClusterID`.
        let (source, message) = match (self.release_line >= (8, 5), self.cluster_id) {
            (true, Some(_)) => ("cluster_id.go:43", "existed cluster id"),
            (true, None) => ("cluster_id.go:53", "init cluster id"),
            (false, _) => ("server.go:428", "init cluster id"),
        };
        let cluster_id = *self.cluster_id.get_or_insert(new_id);
        vec![
            log.info("versioninfo.go:98", "Welcome to Placement Driver (PD)", &[]),
            log.info(source, message, &[("cluster-id", &cluster_id)]),
        ]
    }

    /// Reserves further IDs, if the cluster has come to use `id` beyond the reserved ones.
    fn cover_id(&mut self, at: Millis, id: u64) -> Vec<LogLine> {
        if id <= self.last_reserved_id {
            return Vec::new();
        }
        vec![self.reserve_ids(at, id)]
    }

    /// Reserves the next IDs, at least up to `id`. PD: `id.go:rebaseLocked`.
    fn reserve_ids(&mut self, at: Millis, id: u64) -> LogLine {
        let end = id.next_multiple_of(ALLOC_STEP).max(self.last_reserved_id + ALLOC_STEP);
        self.last_reserved_id = end;

        let log = LineBuilder { at, file: LogFile::Pd };
        let message = "idAllocator allocates a new id";
        if self.release_line < (6, 3) {
            return log.info("id.go:122", message, &[("alloc-id", &end)]);
        }
        let fields: Fields<'_> =
            &[("new-end", &end), ("new-base", &(end - ALLOC_STEP)), ("label", &"idalloc")];
        log.info("id.go:175", message, fields)
    }
}

fn highest_id(region: &Region) -> u64 {
    region.peers.iter().map(|peer| peer.id.0).fold(region.id.0, u64::max)
}
