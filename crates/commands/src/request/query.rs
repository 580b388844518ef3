//! [`Query`] and its parts: the requests that read the cluster and change nothing.

use sim::clients::ReadFrom;
use sim::host::HostSelector;
use sim::pd::records::region_check::RegionCheck;
use sim::region::Key;
use sim::store::StoreState;
use sim::tiup::NodeSelector;
use sim::{RegionId, StoreId};

use crate::request::filter::LineFilter;
use crate::request::select::Select;

/// A read-only request. Another crate computes the answer, in the real tool's format.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Query {
    /// `pd-ctl store [--state=…]`: the stores in these states; those that are Up or Offline where
    /// none is named.
    Stores(Vec<StoreState>),
    /// `pd-ctl store check disconnected`: the stores that PD shows by this name, which may be none
    /// that it knows.
    StoresShown(String),
    /// `pd-ctl store 502`: one store.
    Store(StoreId),
    /// `pd-ctl region`: every region in PD's cache.
    Regions,
    /// `pd-ctl region 52973`: one region as PD's cache has it.
    Region(RegionId),
    /// `pd-ctl region key 7480…`: the region that holds an encoded key.
    RegionOfKey(Key),
    /// `pd-ctl region store 502`: the regions with a member on a store.
    RegionsOnStore(StoreId),
    /// `pd-ctl region check miss-peer`: the regions with which something is the matter.
    RegionsWith(RegionCheck),
    /// `pd-ctl region sibling 52973`: the regions before and after it.
    Siblings(RegionId),
    /// `pd-ctl region scan`: every region in PD's cache, by their keys.
    RegionsByKey,
    /// `pd-ctl region topsize 10`: so many regions with the most of something.
    TopRegions(TopRegionsBy, u64),
    /// `pd-ctl store limit`: how many peers a minute PD adds to and removes from each store.
    StoreLimits,
    /// `pd-ctl … --jq='.count'`: what jq makes of an answer in JSON.
    Jq {
        /// The question.
        query: Box<Query>,
        /// jq's filter.
        filter: String,
    },
    /// `pd-ctl operator show [admin]`: every operator under way, or those of a kind.
    Operators(Option<String>),
    /// `pd-ctl operator check 52973`: the operator of one region.
    Operator(RegionId),
    /// `pd-ctl unsafe remove-failed-stores show`: the stages of unsafe recovery so far.
    Recovery,
    /// `pd-ctl config show replication`: how many replicas there are to be.
    Replication,
    /// `pd-ctl config placement-rules show [--group=tiflash]`: the placement rules.
    PlacementRules(Option<String>),
    /// `pd-ctl config placement-rules show --region=52973`: those that apply to a region.
    RulesOfRegion(RegionId),
    /// `pd-ctl scheduler show`.
    Schedulers,
    /// `pd-ctl config placement-rules rule-group show`: the groups of placement rules.
    RuleGroups,
    /// `SELECT … FROM information_schema.…`: the tables on stores, regions and replicas.
    Select(Select),
    /// `SHOW TABLE tpcc.stock REGIONS`: the regions of a table.
    TableRegions {
        table: String,
        /// `\G`: a line a column.
        vertical: bool,
    },
    /// `tiup cluster display`: every node and its state.
    Nodes(NodeSelector),
    /// `tiup cluster audit`: the output of TiUP's latest command.
    TiupOutput,
    /// PD's own members.
    Members(MemberQuery),
    /// `ssh tikv-3 df -h`: a look at a host.
    Host(HostSelector, HostQuery),
    /// `cat scale-out.yml`: a simulated file.
    File(String),
    /// PD's configuration.
    Config(ConfigQuery),
    /// `… | grep Down | wc -l`: the lines of an answer, after each filter in turn.
    Piped(Box<Query>, Vec<LineFilter>),
    /// `tikv-ctl … raft region …`: what lies on a store's disk.
    RaftRegion {
        at: TikvCtlTarget,
        /// The region; all where none is named.
        region: Option<RegionId>,
    },
    /// `SELECT COUNT(*) FROM tpcc.stock`: the rows that clients have inserted.
    CountRows {
        table: String,
        /// `/*+ READ_FROM_STORAGE(TIFLASH[stock]) */`, or none.
        from: ReadFrom,
    },
    /// `precheck tpcc.stock`: what speaks against changing a table's replicas now.
    Precheck(String),
    /// `alerts`: the alerts that fire, and those that are pending.
    Alerts,
    /// `metrics pd`: the gauges that PD exports about regions and stores.
    PdMetrics,
    /// `faults`: what people have done to networks and machines and not undone.
    Faults,
    /// `curl http://pd:2379/pd/api/v1/replication_mode/status`: DR Auto-Sync, for which pd-ctl has
    /// no command.
    ReplicationStatus,
    /// `metrics store 5`: what the store's process counts of its resolves and dropped messages;
    /// `metrics`: of every store that runs.
    Metrics(Option<StoreId>),
    /// `help`: an overview of what can be typed.
    Help,
    /// `help store`, `pd-ctl store --help`: the commands with these words.
    HelpOn(String),
}

impl Query {
    /// The jq filter, and the line filters that follow it. The caller applies them, because jq is
    /// not part of the simulation.
    pub fn jq(&self) -> Option<(&str, &[LineFilter])> {
        if let Query::Piped(query, filters) = self {
            return query.jq().map(|(filter, _)| (filter, filters.as_slice()));
        }
        let Query::Jq { filter, .. } = self else { return None };
        Some((filter, &[]))
    }

    /// The question whose answer is filtered, or else this one.
    pub(crate) fn source_mut(&mut self) -> &mut Query {
        if let Query::Jq { query, .. } | Query::Piped(query, _) = self {
            return query.source_mut();
        }
        self
    }

    /// Whether PD answers the query, and not TiDB, a host or the simulator.
    pub fn asks_pd(&self) -> bool {
        match self {
            Query::Stores(_)
            | Query::StoresShown(_)
            | Query::Store(_)
            | Query::Regions
            | Query::Region(_)
            | Query::RegionOfKey(_)
            | Query::RegionsOnStore(_)
            | Query::RegionsWith(_)
            | Query::Siblings(_)
            | Query::RegionsByKey
            | Query::TopRegions(..)
            | Query::StoreLimits
            | Query::Operators(_)
            | Query::Operator(_)
            | Query::Recovery
            | Query::Replication
            | Query::PlacementRules(_)
            | Query::RulesOfRegion(_)
            | Query::RuleGroups
            | Query::Config(_)
            | Query::Schedulers
            | Query::PdMetrics
            | Query::ReplicationStatus => true,
            Query::Jq { query, .. } | Query::Piped(query, _) => query.asks_pd(),
            Query::Select(_)
            | Query::TableRegions { .. }
            | Query::Nodes(_)
            | Query::Members(_)
            | Query::TiupOutput
            | Query::Host(..)
            | Query::File(_)
            | Query::RaftRegion { .. }
            | Query::CountRows { .. }
            | Query::Precheck(_)
            | Query::Faults
            | Query::Alerts
            | Query::Metrics(_)
            | Query::Help
            | Query::HelpOn(_) => false,
        }
    }
}

/// Whether pd-ctl's command for this query has the flag `--jq`.
pub(crate) fn has_jq_flag(query: &Query) -> bool {
    example_filter(query).is_some()
}

/// An example filter for the query. `None` if pd-ctl has no `--jq` for it: only queries of stores
/// and Regions do.
pub(crate) fn example_filter(query: &Query) -> Option<&'static str> {
    if let Query::Stores(_) | Query::StoresShown(_) = query {
        return Some(".stores[].store.address");
    }
    if let Query::Store(_) = query {
        return Some(".store.address");
    }
    if let Query::Region(_) = query {
        return Some(".peers");
    }
    let has_regions = matches!(
        query,
        Query::Regions | Query::RegionsWith(_) | Query::RegionsByKey | Query::TopRegions(..)
    );
    has_regions.then_some(".regions[].id")
}

/// The quantity by which `region top…` ranks Regions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TopRegionsBy {
    /// Mebibytes.
    Size,
    Keys,
    /// Changes of its members.
    ConfVer,
    /// Splits and merges.
    Version,
}

impl TopRegionsBy {
    /// pd-ctl's word.
    pub fn name(self) -> &'static str {
        match self {
            TopRegionsBy::Size => "topsize",
            TopRegionsBy::Keys => "topkeys",
            TopRegionsBy::ConfVer => "topconfver",
            TopRegionsBy::Version => "topversion",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConfigQuery {
    /// The settings for replication and scheduling.
    All,
    Schedule,
    /// Those of DR Auto-Sync.
    ReplicationMode,
    ClusterVersion,
    Cluster,
    Labels,
    /// The stores whose leaders are evicted.
    EvictLeader,
    PausedSchedulers,
    /// Enables placement rules. It changes nothing, since they are always on here.
    EnableRules,
    Rule {
        group: String,
        id: String,
    },
    RuleGroup(String),
    Bundle(String),
    Bundles,
}

/// A question to PD about its own members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberQuery {
    /// `pd-ctl member`: lists a dead member like a living one.
    All,
    /// `pd-ctl member leader show`.
    Leader,
    /// `pd-ctl health`: tells which members answer.
    Health,
}

/// A read-only shell command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostQuery {
    /// `df -h`: the mounted file systems, or the one that holds a directory.
    Df(Option<String>),
    /// `lsblk`: the disks, mounted or not.
    Lsblk,
    /// `cat /etc/fstab`: where each disk belongs.
    Fstab,
    /// `systemctl status UNIT`.
    Status(String),
    /// `ls DIR`.
    List(String),
    /// `cat`, `tail` or `journalctl`.
    Log {
        source: LogSource,
        /// The number of lines at the end that are shown; `None` for the whole log.
        last_lines: Option<usize>,
    },
    /// A pipe within the command of `tiup cluster exec`, which each host runs for itself.
    Piped(Box<HostQuery>, Vec<LineFilter>),
}

/// How a shell command names a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogSource {
    /// The path of a file such as `tikv.log`.
    File(String),
    /// The journal of a systemd unit, or of all units of the host.
    Journal(Option<String>),
}

impl LogSource {
    /// The command that prints this log, or its `last_lines`.
    fn command(&self, last_lines: Option<usize>) -> String {
        let count_flag = last_lines.map(|count| format!(" -n {count}")).unwrap_or_default();
        match self {
            LogSource::File(path) if last_lines.is_none() => format!("cat {path}"),
            LogSource::File(path) => format!("tail{count_flag} {path}"),
            LogSource::Journal(Some(unit)) => format!("journalctl -u {unit}{count_flag}"),
            LogSource::Journal(None) => format!("journalctl{count_flag}"),
        }
    }
}

impl HostQuery {
    /// The command as the host's shell gets it.
    pub fn text(&self) -> String {
        match self {
            HostQuery::Df(None) => "df -h".to_owned(),
            HostQuery::Df(Some(directory)) => format!("df -h {directory}"),
            HostQuery::Lsblk => "lsblk".to_owned(),
            HostQuery::Fstab => "cat /etc/fstab".to_owned(),
            HostQuery::Status(unit) => format!("systemctl status {unit}"),
            HostQuery::List(directory) => format!("ls {directory}"),
            HostQuery::Log { source, last_lines } => source.command(*last_lines),
            HostQuery::Piped(query, filters) => {
                filters.iter().fold(query.text(), |line, filter| format!("{line} | {filter}"))
            }
        }
    }
}

/// The store on which `tikv-ctl` works.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TikvCtlTarget {
    /// `--data-dir`: a store's, whether it runs or not.
    Store(StoreId),
    /// `--data-dir` with a path that has no store ID.
    Directory(HostSelector, String),
    /// `--host`: that of the store which listens there.
    Host(String),
}
