//! The reasons for which a command is refused. Their texts copy the errors of the real tools
//! (pd-ctl, tikv-ctl, TiUP, TiDB) where those have one.

use std::fmt;

use crate::base::ids::{PdMemberId, RegionId, StoreId};
use crate::base::limits::{Limit, MAX_PER_MINUTE};
use crate::base::region::{Peer, PeerRole};
use crate::base::release::AnswerWords;
use crate::proto::command::MemberKey;
use crate::proto::config_error::ConfigError;
use crate::proto::fault::FaultError;
use crate::proto::host::HostError;
use crate::proto::policy::PolicyError;
use crate::proto::request::SqlError;
use crate::proto::tiup::TiupError;

/// Why a command was not carried out. Nothing has changed. The text is what the real tool prints
/// where it has one, and the page shows it unchanged.
#[derive(Clone, PartialEq, Eq)]
pub enum Refusal {
    /// The cluster has no machine with this store.
    UnknownStore(StoreId),
    /// The process is not running.
    StoreNotRunning(StoreId),
    /// The process is already running.
    StoreRunning(StoreId),
    /// A Tombstone or erased store may not come back: TiKV ends at once with this error.
    StoreBuried(StoreId),
    /// A disk can only be lost while its process is stopped.
    DiskInUse(StoreId),
    /// An invalid command to inject or remove a fault.
    Fault(FaultError),
    /// A store cannot be started or added.
    Start(StartError),
    /// PD is not in the state that the command needs.
    Pd(PdError),
    /// PD does not accept a change of its configuration.
    Config(ConfigError),
    /// No such table.
    UnknownTable(String),
    /// TiDB refuses a statement on a table, a database or a placement policy.
    Table(TableError),
    /// More than one request per millisecond.
    LoadTooHigh {
        /// The kind of request: writes, reads or queries.
        what: &'static str,
        per_minute: u64,
    },
    /// pd-ctl's answer where no store is named.
    NoStoreSpecified,
    /// PD: ErrUnsafeRecoveryIsRunning.
    RecoveryRunning,
    /// This release's pd-ctl has no command for online unsafe recovery.
    NoOnlineRecovery,
    /// pd-ctl 5.3 to 6.0 has the command, as an experiment that is not modelled.
    RecoveryNotModelled,
    /// pd-ctl of a release without `abort` reads the word as the list of failed stores.
    NoAbort,
    /// pd-ctl of a release that does not have this flag yet.
    UnknownFlag(&'static str),
    /// PD: ErrUnsafeRecoveryInvalidInput, there is no recovery to abort.
    NoRecoveryRunning,
    /// PD: ErrUnsafeRecoveryInvalidInput, a store that PD has no record of.
    FailedStoreUnknown(StoreId),
    /// PD: ErrUnsafeRecoveryInvalidInput, a store heard from within 20 s.
    FailedStoreConnected(StoreId),
    /// PD's answer to `store remove-tombstone` while its region cache still has regions there.
    TombstonesHoldRegions(Vec<StoreId>),
    /// PD: ErrStoreNotFound.
    StoreNotInPd(StoreId),
    /// PD: ErrStoreNotFound, to `store limit`.
    NoStoreToLimit(StoreId),
    /// PD: ErrStoreRemoved, a tombstone takes no peer.
    StoreAlreadyRemoved(StoreId),
    /// PD: ErrStoreUnhealthy, a store that was not heard from for 10 minutes takes no peer.
    StoreUnhealthy(StoreId),
    /// PD's answer to `store delete`, as pd-ctl prints it.
    StoreDelete { store: StoreId, fault: StoreStateError },
    /// PD's answer to `store cancel-delete`, as pd-ctl prints it.
    StoreCancelDelete { store: StoreId, fault: StoreStateError },
    /// `transfer-region` needs peer roles when placement rules are on, as they always are here.
    TransferRegionWithoutRoles,
    /// PD has no such region in its cache.
    RegionNotInPd(RegionId),
    /// PD's HTTP API is asked to delete a region that is not in its cache.
    NoRegionToDelete(RegionId),
    /// PD: the region has no peer on the store.
    NoPeerOnStore { region: RegionId, store: StoreId },
    /// PD: the store already has a peer of the region.
    PeerOnStore { region: RegionId, store: StoreId },
    /// PD: the region already has an operator of the same or a higher priority.
    OperatorExists(RegionId),
    /// PD: the region has no operator to cancel.
    NoOperator(RegionId),
    /// PD: a region cannot be split in the middle of a change of membership.
    SplitInJointState,
    /// PD: regions cannot be merged in the middle of a change of membership.
    MergeInJointState,
    /// PD: ErrRegionAbnormalPeer: a region to be merged has down or pending members, or does not
    /// fit its rules.
    AbnormalPeer(RegionId),
    /// PD: ErrRegionNotAdjacent.
    NotAdjacent,
    /// PD: the region has no voter on the store that is to lead it.
    NoVoterOnStore { region: RegionId, store: StoreId },
    /// PD's operator builder rejects the requested change.
    CannotBuild { region: RegionId, fault: OperatorBuildError },
    /// PD: ErrSchedulerExisted.
    SchedulerExists,
    /// PD: ErrSchedulerNotFound.
    SchedulerNotFound,
    /// The region has no leader that could change it.
    NoLeader(RegionId),
    /// kvproto: `errorpb.RecoveryInProgress`. A force leader serves no reads and writes.
    RecoveryInProgress(RegionId),
    /// `max-replicas` must be at least 1.
    MaxReplicasZero,
    /// The isolation level has to be one of the location labels.
    IsolationLevel,
    /// TiDB: more replicas than TiFlash stores.
    TooManyTiflashReplicas {
        wanted: u64,
        /// TiFlash stores PD knows that are not Tombstone.
        stores: u64,
    },
    /// PD would try to make a voter on TiFlash, which is not modelled.
    VoterOnTiflash(StoreId),
    /// `tikv-ctl` cannot change a store's disk.
    Disk { store: StoreId, fault: TikvCtlError },
    /// An error of TiUP.
    Tiup(TiupError),
    /// A shell command fails on a host.
    Host(HostError),
    /// No file of this name was written.
    NoFile(String),
    /// The file has another kind of content than the command needs.
    WrongFile(String),
    /// No node has this address.
    UnknownAddress(String),
    /// The tool refuses the command's arguments, with this error.
    InvalidArguments(String),
    /// The cluster would outgrow the simulation.
    Limit(Limit),
}

/// Why `tikv-ctl` cannot change a store's disk. TiKV: `src/server/debug.rs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TikvCtlError {
    /// The store runs, and has locked its disk.
    InUse,
    /// The store's disk is empty.
    NoData,
    /// `remove-fail-stores`: the store itself is in the list of failed stores.
    IsFailed,
    NoRegion(RegionId),
    /// `recreate-region`: PD does not know the Region.
    NothingToRecreate(RegionId),
    /// `recreate-region`: the store has a Region with the same range as the new one of this ID.
    StillExists(RegionId),
    /// `recreate-region`: this Region of the store has some of the keys.
    Overlap(RegionId),
    /// `tombstone`: PD does not know the Region.
    NotInPd(RegionId),
    /// `tombstone`: the store has never had the Region.
    NoLocalState {
        region: RegionId,
        /// With `--force`, the error has another text.
        force: bool,
    },
    /// `tombstone`: the members that PD knows are no newer than the store's.
    SameMembers(RegionId),
    /// `tombstone`: PD still lists the peer.
    StillMember(RegionId),
}

impl TikvCtlError {
    /// Writes the error as `tikv-ctl` prints it for the disk of `store`.
    fn write(self, f: &mut fmt::Formatter<'_>, store: StoreId) -> fmt::Result {
        match self {
            Self::InUse => write!(
                f,
                "error while open kvdb: Storage Engine IO error: While lock file: \
                 /tikv/{store}/data/db/LOCK: Resource temporarily unavailable"
            ),
            Self::NoData => write!(f, "/tikv/{store}/data/db: No such file or directory"),
            Self::IsFailed => write!(f, "{REMOVE_FAIL_STORES} Store {store} in the failed list"),
            Self::NothingToRecreate(region) => write!(f, "no such region {region} on PD"),
            Self::StillExists(id) => {
                write!(f, "{RECREATE_REGION} \"region still exists id: {id}\"")
            }
            Self::Overlap(id) => write!(f, "{RECREATE_REGION} \"region overlap with id: {id}\""),
            Self::NotInPd(region) => write!(f, "no such region in pd: {region}"),
            Self::NoLocalState { region, force: true } => {
                write!(f, "region: {region}, error: \"{region} region local state not exists\"")
            }
            Self::NoLocalState { region, force: false } => {
                write!(f, "region: {region}, error: \"Can't find RegionLocalState\"")
            }
            Self::SameMembers(region) => write!(
                f,
                "region: {region}, error: \"invalid conf_ver: please make sure you have removed \
                 the peer by PD\""
            ),
            Self::StillMember(region) => {
                write!(f, "region: {region}, error: \"The peer is still in target peers\"")
            }
            Self::NoRegion(region) => {
                write!(f, "{REMOVE_FAIL_STORES} No such region {region} on the store")
            }
        }
    }
}

const RECREATE_REGION: &str = "Debugger::recreate_region:";
const REMOVE_FAIL_STORES: &str = "Debugger::remove_fail_stores:";

/// Why PD cannot build an operator. PD: `pkg/schedule/operator/builder.go`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperatorBuildError {
    /// PD knows no leader of the region.
    NoLeader,
    /// The region is in the middle of a change of membership.
    InJointState,
    NoVoterLeft,
    /// The peer that is to lead is down, or lacks data.
    Unhealthy(StoreId),
    /// The target store already has a peer of the region.
    AlreadyThere {
        /// The role of the peer to add.
        role: PeerRole,
        /// The existing peer.
        there: Peer,
    },
    /// The region is already in the requested state.
    NoStep,
}

impl fmt::Display for OperatorBuildError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        /// The role as protobuf prints it. `Voter` is the default value, which protobuf omits.
        fn role_field(role: PeerRole) -> String {
            let name = role.name();
            if role == PeerRole::Voter { String::new() } else { format!("role:{name} ") }
        }
        match self {
            Self::NoLeader => f.write_str("cannot build operator for region with no leader"),
            Self::InJointState => {
                f.write_str("cannot build operator for region which is in joint state")
            }
            Self::NoVoterLeft => f.write_str("cannot create operator: target peers have no voter"),
            Self::Unhealthy(store) => write!(f, "cannot transfer leader to {store}: unhealthy"),
            Self::AlreadyThere { role, there: existing } => {
                let store = existing.store;
                write!(f, "cannot add peer store_id:{store} {}: ", role_field(*role))?;
                write!(f, "already have peer id:{} store_id:{store} ", existing.id)?;
                f.write_str(&role_field(existing.role))
            }
            Self::NoStep => f.write_str("no operator step is built"),
        }
    }
}

impl Refusal {
    /// The error text as a release of PD words it. Up to 7.3, some errors lack their
    /// `[PD:…:Err…]` prefix.
    pub fn text(&self, words: AnswerWords) -> String {
        let text = self.to_string();
        let is_bare_in_old_releases = matches!(
            self,
            Self::StoreCancelDelete { fault: StoreStateError::NotFound, .. }
                | Self::NoStoreToLimit(_)
                | Self::RegionNotInPd(_)
                | Self::OperatorExists(_)
                | Self::AbnormalPeer(_)
                | Self::NotAdjacent
        );
        match words {
            AnswerWords::Bare if is_bare_in_old_releases => without_error_name(&text),
            AnswerWords::Bare | AnswerWords::StrayQuote | AnswerWords::Full => text,
        }
    }

    /// The error of [`Refusal::RegionNotInPd`] as the answer to a query, which has the status 404.
    pub fn text_of_missing_region(region: RegionId, words: AnswerWords) -> String {
        let text = format!("[404] \"{}\"", region_not_found(region));
        if words == AnswerWords::Bare { without_error_name(&text) } else { text }
    }
}

fn region_not_found(region: RegionId) -> String {
    format!("[PD:region:ErrRegionNotFound]region {region} not found")
}

/// Removes the name from an error of PD: `[PD:region:ErrRegionNotFound]region 7 not found` becomes
/// `region 7 not found`.
pub fn without_error_name(text: &str) -> String {
    if let Some((before, rest)) = text.split_once("[PD:")
        && let Some((_name, after)) = rest.split_once(']')
    {
        return format!("{before}{after}");
    }
    text.to_owned()
}

/// The same text as `Display`, so that each refusal needs only one.
impl fmt::Debug for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownStore(store) => {
                write!(f, "this cluster has no store {store}")
            }
            Self::StoreNotRunning(store) => write!(f, "store {store} is already stopped"),
            Self::StoreRunning(store) => write!(f, "store {store} is already running"),
            Self::StoreBuried(store) => {
                write!(f, "store {store} cannot start: PD answers it \"store is tombstone\"")
            }
            Self::DiskInUse(store) => {
                write!(f, "store {store} is running; only a stopped store can lose its disk")
            }
            Self::Limit(limit) => write!(f, "RegionScope does not simulate {limit}"),
            Self::InvalidArguments(answer) => f.write_str(answer),
            Self::Tiup(fault) => fault.fmt(f),
            Self::Host(fault) => fault.fmt(f),
            Self::NoFile(name) => write!(f, "open {name}: no such file or directory"),
            Self::WrongFile(name) => write!(f, "{name} is a file for another command"),
            Self::Fault(refusal) => refusal.fmt(f),
            Self::Start(fault) => fault.fmt(f),
            Self::Pd(fault) => fault.fmt(f),
            Self::UnknownTable(table) => write_unknown_table(f, table),
            Self::Table(fault) => fault.fmt(f),
            Self::LoadTooHigh { what, per_minute } => write_rate_too_high(f, what, *per_minute),
            Self::NoStoreSpecified => f.write_str("Failed store ids are not specified"),
            Self::RecoveryRunning => write_http_failure(f, 500, format_args!("{RECOVERY_RUNNING}")),
            Self::NoOnlineRecovery => f.write_str("unknown command \"unsafe\" for \"pd-ctl\""),
            Self::RecoveryNotModelled => f.write_str(
                "`unsafe remove-failed-stores` is not simulated before 6.1. It is experimental in \
                 5.3 to 6.0, and older releases do not have it",
            ),
            Self::NoAbort => f.write_str("strconv.ParseUint: parsing \"abort\": invalid syntax"),
            Self::UnknownFlag(flag) => write!(f, "unknown flag: {flag}"),
            Self::NoRecoveryRunning => write_http_failure(
                f,
                400,
                format_args!("{INVALID_INPUT} no ongoing unsafe recovery"),
            ),
            Self::FailedStoreUnknown(store) => write_invalid_input(f, *store, "doesn't exist"),
            Self::FailedStoreConnected(store) => {
                write_invalid_input(f, *store, "is up and connected")
            }
            Self::TombstonesHoldRegions(stores) => write_tombstones_hold_regions(f, stores),
            Self::StoreNotInPd(store) | Self::NoStoreToLimit(store) => write_http_failure(
                f,
                500,
                format_args!("[PD:core:ErrStoreNotFound]store {store} not found"),
            ),
            Self::StoreAlreadyRemoved(store) => {
                let text = format_args!("[PD:core:ErrStoreRemoved]store {store} has been removed");
                write_http_failure(f, 500, text)
            }
            Self::StoreUnhealthy(store) => write_http_failure(
                f,
                500,
                format_args!("[PD:core:ErrStoreUnhealthy]store {store} is unhealthy"),
            ),
            Self::StoreDelete { store, fault } => fault.write(f, "delete", *store),
            Self::StoreCancelDelete { store, fault: StoreStateError::NotFound } => {
                write!(f, "Failed to get store: [404] ")?;
                write!(f, "\"[PD:core:ErrStoreNotFound]store {store} not found\"")
            }
            Self::StoreCancelDelete { store, fault: StoreStateError::NotOffline } => {
                write!(f, "store {store} is not offline")
            }
            Self::StoreCancelDelete { store, fault } => fault.write(f, "cancel delete", *store),
            Self::RegionNotInPd(region) => {
                write_http_failure(f, 500, format_args!("{}", region_not_found(*region)))
            }
            Self::NoPeerOnStore { store, .. } => {
                write_http_failure(f, 500, format_args!("region has no peer in store {store}"))
            }
            Self::NoRegionToDelete(_) => f.write_str("\"failed to get target region from cache\""),
            Self::PeerOnStore { store, .. } => {
                write_http_failure(f, 500, format_args!("region already has peer in store {store}"))
            }
            Self::NoVoterOnStore { store, .. } => {
                write_http_failure(f, 500, format_args!("region has no voter in store {store}"))
            }
            Self::CannotBuild { fault, .. } => write_http_failure(f, 500, format_args!("{fault}")),
            Self::VoterOnTiflash(store) => write!(
                f,
                "store {store} is a TiFlash store. PD would try to put a voter there, which is \
                 not simulated"
            ),
            Self::Disk { store, fault } => fault.write(f, *store),
            Self::UnknownAddress(address) => write!(f, "this cluster has no node {address}"),
            Self::OperatorExists(_) => {
                write_http_failure(f, 500, format_args!("{ADD_OPERATOR} maybe already have one"))
            }
            Self::NoOperator(_) => {
                f.write_str("[500] \"[PD:operator:ErrOperatorNotFound]operator not found\"")
            }
            Self::SplitInJointState => write_http_failure(
                f,
                500,
                format_args!("cannot split region which is in joint state"),
            ),
            Self::MergeInJointState => write_http_failure(
                f,
                500,
                format_args!("cannot merge regions which are in joint state"),
            ),
            Self::AbnormalPeer(region) => write_http_failure(
                f,
                500,
                format_args!("[PD:region:ErrRegionAbnormalPeer]region {region} has abnormal peer"),
            ),
            Self::NotAdjacent => write_http_failure(
                f,
                500,
                format_args!("[PD:region:ErrRegionNotAdjacent]two regions are not adjacent"),
            ),
            Self::TransferRegionWithoutRoles => {
                write_http_failure(f, 500, format_args!("{NO_ROLES}"))
            }
            Self::SchedulerExists => write_http_failure(
                f,
                500,
                format_args!("[PD:scheduler:ErrSchedulerExisted]scheduler existed"),
            ),
            Self::SchedulerNotFound => {
                f.write_str("[404] \"[PD:scheduler:ErrSchedulerNotFound]scheduler not found\"")
            }
            Self::NoLeader(region) => write!(f, "region {region} has no leader"),
            Self::RecoveryInProgress(region) => write_recovery_in_progress(f, *region),
            Self::Config(fault) => write!(f, "{fault}"),
            Self::IsolationLevel => f.write_str(
                "Failed to set config: [400] \"isolation-level must be one of location-labels or \
                 empty\"",
            ),
            Self::MaxReplicasZero => f.write_str(
                "Failed to set config: [400] \"[PD:placement:ErrRuleContent]invalid rule content, \
                 invalid count 0\"",
            ),
            Self::TooManyTiflashReplicas { wanted, stores } => {
                write_too_many_replicas(f, *wanted, *stores)
            }
        }
    }
}

const ADD_OPERATOR: &str = "[PD:operator:ErrAddOperator]failed to add operator,";
const RECOVERY_RUNNING: &str =
    "[PD:unsaferecovery:ErrUnsafeRecoveryIsRunning]unsafe recovery is running";
const NO_ROLES: &str =
    "transfer region without peer role is not supported when placement rules enabled";
const INVALID_INPUT: &str = "[PD:unsaferecovery:ErrUnsafeRecoveryInvalidInput]invalid input";

/// Writes an HTTP error response of PD as pd-ctl prints it.
fn write_http_failure(
    f: &mut fmt::Formatter<'_>,
    status: u16,
    body: fmt::Arguments<'_>,
) -> fmt::Result {
    write!(f, "Failed! [{status}] \"{body}\"")
}

fn write_recovery_in_progress(f: &mut fmt::Formatter<'_>, region: RegionId) -> fmt::Result {
    write!(f, "region {region} is in the recovery progress")
}

fn write_rate_too_high(
    f: &mut fmt::Formatter<'_>,
    request_kind: &str,
    per_minute: u64,
) -> fmt::Result {
    write!(
        f,
        "{per_minute} {request_kind} a minute per Region are too many; at most {MAX_PER_MINUTE}"
    )
}

fn write_invalid_input(f: &mut fmt::Formatter<'_>, store: StoreId, reason: &str) -> fmt::Result {
    write_http_failure(f, 500, format_args!("{INVALID_INPUT} store {store} {reason}"))
}

fn write_tombstones_hold_regions(f: &mut fmt::Formatter<'_>, stores: &[StoreId]) -> fmt::Result {
    let stores: Vec<String> = stores.iter().map(StoreId::to_string).collect();
    write!(f, "Failed to remove tombstone store [500] \"failed stores: {}\"", stores.join(", "))
}

/// Why a request to PD fails, or why PD cannot be started, stopped or recovered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdError {
    /// PD has no leader, and answers 503.
    NoLeader,
    /// PD's processes are stopped, so pd-ctl cannot connect.
    Stopped,
    /// PD's processes are already running: their ports and directories are taken.
    Running,
    MemberRunning(PdMemberId),
    MemberStopped(PdMemberId),
    /// The member has been removed, or was never added.
    NoSuchMember(PdMemberId),
    /// `member delete` names none of PD's members.
    NoMemberToDelete(MemberKey),
    /// Without this member, the running members would be no majority. etcd: `mayRemoveMember`.
    MemberNeeded(MemberKey),
    /// TiDB cannot reach PD.
    UnreachableFromTidb,
    /// PD's disks can only be lost while its processes are stopped.
    DisksInUse,
    /// PD: ErrNotBootstrapped, a new PD that no store has joined.
    NotBootstrapped,
    /// PD has another cluster ID than the stores.
    OtherCluster,
    /// pd-recover's answer if PD's disks are not empty. By a slip of the tool, it is also the
    /// answer if `--from-old-member` finds them empty.
    AlreadyBootstrapped,
    /// `--alloc-id` would let PD hand out IDs a second time, which is not modelled.
    AllocIdTooSmall {
        /// The largest id that was handed out.
        least: u64,
    },
}

/// Writes an error of etcd as `member delete` prints it. PD: `etcdutil.go:RemoveEtcdMember`.
fn write_member_not_deleted(
    f: &mut fmt::Formatter<'_>,
    key: MemberKey,
    error: &str,
) -> fmt::Result {
    let member = match key {
        MemberKey::Name(id) => id.name(),
        MemberKey::Id(id) => id.to_string(),
    };
    write!(
        f,
        "Failed to delete member {member}: [500] \"[PD:etcd:ErrEtcdMemberRemove]etcdserver: \
         {error}: etcdserver: {error}\""
    )
}

impl fmt::Display for PdError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::DisksInUse => "PD is running; only a stopped PD can lose its disks",
            Self::NotBootstrapped => NOT_BOOTSTRAPPED,
            Self::OtherCluster => OTHER_CLUSTER,
            Self::AlreadyBootstrapped => "failed to recover: the cluster is already bootstrapped",
            Self::AllocIdTooSmall { least } => {
                return write!(
                    f,
                    "IDs up to {least} are in use; `--alloc-id` has to be {least} or more"
                );
            }
            Self::NoLeader => "Failed! [503] no leader",
            Self::Stopped => "Failed! dial tcp: connect: connection refused",
            Self::Running => "PD is already running",
            Self::MemberRunning(id) => return write!(f, "PD member {id} is already running"),
            Self::MemberStopped(id) => return write!(f, "PD member {id} is already stopped"),
            Self::NoSuchMember(id) => return write!(f, "PD has no member {id}"),
            Self::NoMemberToDelete(MemberKey::Name(id)) => {
                let name = id.name();
                let error = format!("[404] \"not found, pd: {name}\"");
                return write!(f, "Failed to delete member {name}: {error}");
            }
            Self::NoMemberToDelete(key) => {
                return write_member_not_deleted(f, *key, "member not found");
            }
            Self::MemberNeeded(key) => {
                return write_member_not_deleted(f, *key, "unhealthy cluster");
            }
            Self::UnreachableFromTidb => return SqlError::PdServerTimeout.fmt(f),
        })
    }
}

const NOT_BOOTSTRAPPED: &str = "Failed! [500] \"[PD:cluster:ErrNotBootstrapped]TiKV cluster not \
                                bootstrapped, please start TiKV first\"";
const OTHER_CLUSTER: &str = "PD has another cluster's ID, so no store talks to it";

/// Why a store cannot be started or added.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StartError {
    /// Its disk has a Region whose voters were all removed.
    NoVoter {
        store: StoreId,
        /// The first such Region.
        region: RegionId,
    },
    /// PD: another store in service has registered the address; tikv-server ends with this.
    DuplicatedAddress {
        store: StoreId,
        address: String,
        /// The store that has registered the address.
        by: StoreId,
        is_offline: bool,
    },
    /// PD: the labels do not pass `strictly-match-label`.
    Labels(ConfigError),
    /// Another store's process already listens on the address.
    AddressInUse { address: String, by: StoreId },
    /// A store with this ID exists, or existed.
    Exists(StoreId),
    /// PD belongs to another cluster.
    ClusterIdMismatch {
        /// The cluster ID on the store's disk.
        local: u64,
        /// PD's cluster ID.
        remote: u64,
    },
    /// An empty store would bootstrap a new cluster on a new PD.
    WouldBootstrap(StoreId),
    /// The store lost its disk, and its machine has started as another store.
    Replaced {
        /// The id that is gone with the disk.
        store: StoreId,
        /// The id its machine has now.
        by: StoreId,
    },
}

impl From<StartError> for Refusal {
    fn from(error: StartError) -> Refusal {
        Refusal::Start(error)
    }
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoVoter { store, region } => {
                write!(f, "store {store} cannot start: Region {region} on its disk has no voter")
            }
            Self::DuplicatedAddress { store, address, by, is_offline } => write!(
                f,
                "duplicated store address: id:{store} address:\"{address}\" , already registered \
                 by id:{by} address:\"{address}\" {}",
                if *is_offline { "state:Offline " } else { "" }
            ),
            Self::ClusterIdMismatch { local, remote } => write!(
                f,
                "cluster ID mismatch, local {local} != remote {remote}, you are trying to connect \
                 to another cluster, please reconnect to the correct PD"
            ),
            Self::Labels(fault) => fault.fmt(f),
            Self::WouldBootstrap(store) => {
                write!(f, "store {store} is empty and would create a new cluster on this PD")
            }
            Self::AddressInUse { address, by } => {
                write!(f, "store {by} already listens on {address}")
            }
            Self::Exists(store) => write!(f, "the store ID {store} is in use or was used before"),
            Self::Replaced { store, by } => {
                write!(f, "store {store} lost its disk; its machine now runs store {by}")
            }
        }
    }
}

/// The minimum number of rows per region in `SPLIT TABLE … BETWEEN`. TiDB: `minRegionStepValue`.
pub(crate) const MIN_SPLIT_STEP: u64 = 1_000;
/// The maximum number of regions in `SPLIT TABLE … BETWEEN`. TiDB: `split-region-max-num`.
pub(crate) const MAX_SPLIT_REGIONS: u64 = 1_000;

/// Why TiDB refuses a statement on a table, a database or a placement policy. The text is TiDB's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableError {
    /// A table of this name already exists.
    Exists(String),
    /// A table is named without its database, before any `USE`.
    NoDatabase,
    /// The table to drop does not exist.
    Unknown(String),
    /// There is no such database.
    UnknownSchema(String),
    /// A database that is to get TiFlash replicas has no tables.
    EmptySchema(String),
    /// One of TiDB's own databases is to get TiFlash replicas.
    TiflashForSystemSchema,
    /// A database of this name already exists.
    SchemaExists(String),
    /// The lower bound of `BETWEEN` is not below the upper bound.
    NotAscending {
        lower: i64,
        /// The row after the last.
        upper: i64,
    },
    /// Regions of `BETWEEN` would be too narrow.
    TooNarrow {
        /// How many rows each would have.
        step: u64,
    },
    /// More regions than TiDB creates in one statement.
    TooManyRegions,
    /// `REGIONS 0`.
    NoRegions,
    /// A placement policy of this name already exists.
    PolicyExists(String),
    /// There is no such placement policy.
    UnknownPolicy(String),
    /// The policy to drop is still used by a table.
    PolicyInUse(String),
    /// The policy's options are invalid.
    Policy(PolicyError),
    /// PD refuses the placement rules that TiDB derives from the statement.
    RulesRefused(ConfigError),
}

impl From<TableError> for Refusal {
    fn from(error: TableError) -> Refusal {
        Refusal::Table(error)
    }
}

impl fmt::Display for TableError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const RANGES: &str = "ERROR 8212 (HY000): Failed to split region ranges:";
        match self {
            Self::Exists(table) => write!(f, "ERROR 1050 (42S01): Table '{table}' already exists"),
            Self::NoDatabase => f.write_str("ERROR 1046 (3D000): No database selected"),
            Self::Unknown(table) => write!(f, "ERROR 1051 (42S02): Unknown table '{table}'"),
            Self::UnknownSchema(schema) => {
                write!(f, "ERROR 1049 (42000): Unknown database '{schema}'")
            }
            Self::EmptySchema(schema) => write!(f, "ERROR 1049 (42000): Empty database '{schema}'"),
            Self::TiflashForSystemSchema => f.write_str(
                "ERROR 8200 (HY000): Unsupported `set TiFlash replica` settings for system table \
                 and memory table",
            ),
            Self::SchemaExists(schema) => {
                write!(f, "ERROR 1007 (HY000): Can't create database '{schema}'; database exists")
            }
            Self::NotAscending { lower, upper } => {
                write!(f, "{RANGES} lower value {lower} should less than the upper value {upper}")
            }
            Self::TooNarrow { step } => write!(
                f,
                "{RANGES} the region size is too small, expected at least {MIN_SPLIT_STEP}, \
                 but got {step}"
            ),
            Self::TooManyRegions => write!(
                f,
                "ERROR 1105 (HY000): Split table region num exceeded the limit {MAX_SPLIT_REGIONS}"
            ),
            Self::NoRegions => {
                f.write_str("ERROR 1105 (HY000): Split table region num should more than 0")
            }
            Self::PolicyExists(policy) => {
                write!(f, "ERROR 8238 (HY000): Placement policy '{policy}' already exists")
            }
            Self::UnknownPolicy(policy) => {
                write!(f, "ERROR 8239 (HY000): Unknown placement policy '{policy}'")
            }
            Self::PolicyInUse(policy) => {
                write!(f, "ERROR 8241 (HY000): Placement policy '{policy}' is still in use")
            }
            Self::Policy(error) => write!(f, "ERROR 1105 (HY000): {error}"),
            // TiDB passes on the body of PD's answer. TiDB: `infosync.ErrHTTPServiceError`.
            Self::RulesRefused(error) => write!(f, "ERROR 8243 (HY000): \"{error}\""),
        }
    }
}

/// Why PD refuses `store delete` or `store cancel-delete`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreStateError {
    /// PD: ErrStoreNotFound.
    NotFound,
    /// PD: ErrStoreRemoved, it is a Tombstone.
    Removed,
    /// PD: ErrStoreDestroyed, it was deleted with `force`.
    Destroyed,
    /// There is no deletion to cancel: the store is Up or a Tombstone.
    NotOffline,
    /// PD: ErrStoresNotEnough.
    NotEnough {
        /// Up TiKV stores that would be left.
        up: u64,
        /// `max-replicas`.
        need: u64,
    },
    /// PD: ErrNoStoreForRegionLeader, `evict-leader-scheduler` is set on all remaining stores.
    NoLeaderStore,
}

impl StoreStateError {
    /// Writes pd-ctl's message for a failed `action`, with the status and body of PD's answer.
    /// PD: `server/api/store.go:responseStoreErr`.
    fn write(self, f: &mut fmt::Formatter<'_>, action: &str, store: StoreId) -> fmt::Result {
        write!(f, "Failed to {action} store {store}: ")?;
        match self {
            StoreStateError::NotFound => {
                write!(f, "[404] \"[PD:core:ErrStoreNotFound]store {store} not found\"")
            }
            StoreStateError::Removed => {
                write!(f, "[410] \"[PD:core:ErrStoreRemoved]store {store} has been removed\"")
            }
            StoreStateError::Destroyed => {
                write!(f, "[400] \"[PD:core:ErrStoreDestroyed]store {store} has been ")?;
                write!(f, "physically destroyed\"")
            }
            StoreStateError::NotOffline => write!(f, "it is not offline"),
            StoreStateError::NotEnough { up, need } => {
                write!(f, "[400] \"[PD:core:ErrStoresNotEnough]can not remove store {store} ")?;
                write!(f, "since the number of up stores would be {up} while need {need}\"")
            }
            StoreStateError::NoLeaderStore => {
                write!(f, "[400] \"[PD:core:ErrNoStoreForRegionLeader]can not remove store ")?;
                write!(f, "{store} since there are no extra up store to store the leader\"")
            }
        }
    }
}

fn write_unknown_table(f: &mut fmt::Formatter<'_>, table: &str) -> fmt::Result {
    let (schema, name) = table.split_once('.').unwrap_or(("test", table));
    write!(f, "ERROR 1146 (42S02): Table '{schema}.{name}' doesn't exist")
}

fn write_too_many_replicas(f: &mut fmt::Formatter<'_>, wanted: u64, stores: u64) -> fmt::Result {
    write!(f, "ERROR 1105 (HY000): the tiflash replica count: {wanted} should be less than the ")?;
    write!(f, "total tiflash server count: {stores}")
}
