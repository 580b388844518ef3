//! PD's cluster id, and rebuilding PD after the loss of all its disks. `pd-recover` gives a new PD
//! the old one's cluster id and a floor for its ids. The stores bring the rest: their records when
//! they start, and their regions with heartbeats. Placement rules, `max-replicas`, the states of
//! stores and DR Auto-Sync are lost.
//! PD: `tools/pd-recover/main.go:recoverFromNewPDCluster`.

use super::leader::{PdState, PdStorage};
use crate::base::ids::{EventId, StoreId};
use crate::base::limits::Limit;
use crate::pd::Pd;
use crate::pd::checkers::merge_checker::MergeChecker;
use crate::pd::lost_stores::LostStores;
use crate::pd::placement::rules::RuleSet;
use crate::pd::records::scheduler_config::Schedulers;
use crate::pd::replication::Replication;
use crate::proto::command::{Halt, PdCommand};
use crate::proto::placement::{DEFAULT_MAX_REPLICAS, Rule};
use crate::proto::refusal::{PdError, Refusal, StartError};
use crate::proto::setting::ScheduleConfig;

/// The cluster's id, which every store has on its disk. PD derives it from the time of its first
/// start and a random number. PD: `initOrGetClusterID`.
pub const CLUSTER_ID: u64 = 1_746_496_800 << 32 | 0x2F35_11CA;
/// The id that a PD with empty disks gives itself.
pub const NEW_CLUSTER_ID: u64 = CLUSTER_ID + (3_600 << 32);

/// Which cluster's metadata is on PD's disks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::pd) enum Identity {
    /// That of the simulated cluster.
    #[default]
    Own,
    /// A new PD that has not been bootstrapped.
    New,
    /// The arguments of `pd-recover`, which PD reads at its next start.
    Given { cluster_id: u64, alloc_id: u64 },
}

impl PdCommand {
    /// Whether it is `pd-recover`, which works on a PD that refuses all other requests.
    pub(in crate::pd) fn is_recovery_tool(&self) -> bool {
        matches!(self, PdCommand::RecoverPd | PdCommand::RebuildPd { .. })
    }
}

impl PdStorage {
    /// The id of the bootstrapped cluster that PD serves after its next start.
    fn current_cluster(&self) -> Option<u64> {
        match self.identity {
            Identity::Own => Some(CLUSTER_ID),
            Identity::New => None,
            Identity::Given { cluster_id, .. } => Some(cluster_id),
        }
    }

    fn has_cluster(&self, cluster_id: u64) -> bool {
        self.current_cluster() == Some(cluster_id) || self.replaced_clusters.contains(&cluster_id)
    }

    /// Writes the arguments of `pd-recover`. The keys of the previous cluster stay under its id, so
    /// the tool cannot go back to it.
    pub(in crate::pd) fn write_identity(&mut self, cluster_id: u64, alloc_id: u64) {
        self.replaced_clusters.extend(self.current_cluster());
        self.identity = Identity::Given { cluster_id, alloc_id };
    }
}

impl Pd {
    /// The cluster ID that PD read when it started. `pd-recover` changes only the one on disk.
    pub fn cluster_id(&self) -> u64 {
        self.cluster_id
    }

    /// Whether PD has lost its disks, and `pd-recover` has not run since.
    pub fn has_empty_disks(&self) -> bool {
        self.storage.identity == Identity::New
    }

    /// Why PD answers no request; `None` if it does.
    pub fn unavailable_reason(&self) -> Option<PdError> {
        match (self.state, self.storage.identity) {
            (PdState::Serving, _) => None,
            (PdState::Electing(_) | PdState::NoMajority, _) => Some(PdError::NoLeader),
            (PdState::Stopped, _) => Some(PdError::Stopped),
            (PdState::ClusterIdMismatch, Identity::New) => Some(PdError::NotBootstrapped),
            (PdState::ClusterIdMismatch, Identity::Own | Identity::Given { .. }) => {
                Some(PdError::OtherCluster)
            }
        }
    }

    /// Checks `pd-recover`. It refuses only a `cluster_id` that PD's disks already have a cluster
    /// for, so any other id replaces that of a healthy PD. The simulation also refuses an
    /// `alloc_id` that would hand out the stores' ids again.
    pub(in crate::pd) fn check_rebuild(
        &self,
        cluster_id: u64,
        alloc_id: u64,
    ) -> Result<(), Refusal> {
        // `alloc_id` must be at least the highest id that has been allocated.
        let least = self.ids.peek() - 1;
        if self.storage.has_cluster(cluster_id) {
            Err(Refusal::Pd(PdError::AlreadyBootstrapped))
        } else if cluster_id == CLUSTER_ID && alloc_id < least {
            Err(Refusal::Pd(PdError::AllocIdTooSmall { least }))
        } else {
            Limit::Ids.check(alloc_id).map_err(Refusal::Limit)
        }
    }

    /// Checks `pd-recover --from-old-member`, which needs an old member's disk.
    pub(in crate::pd) fn check_recover(&self) -> Result<(), Refusal> {
        match self.storage.identity {
            Identity::Own | Identity::Given { .. } => Ok(()),
            // The tool has the same message for a cluster that is not bootstrapped.
            Identity::New => Err(Refusal::Pd(PdError::AlreadyBootstrapped)),
        }
    }

    pub(in crate::pd) fn lose_disks(&mut self, cause: EventId) {
        self.storage = PdStorage::lost_by(cause);
        self.members.deploy();
    }

    /// Reads the cluster id from disk, as a new leader does. With another id than the stores', PD
    /// refuses all their requests.
    pub(in crate::pd) fn load_identity(&mut self) {
        match self.storage.identity {
            Identity::Own => {}
            // A PD with empty disks starts a cluster of its own.
            Identity::New => {
                self.forget_configuration();
                self.cluster_id = NEW_CLUSTER_ID;
                self.state = PdState::ClusterIdMismatch;
            }
            // `pd-recover` has run. It helps only if it was given the stores' cluster id.
            Identity::Given { cluster_id, alloc_id } => {
                self.cluster_id = cluster_id;
                if cluster_id == CLUSTER_ID {
                    self.storage.identity = Identity::Own;
                    self.ids.advance_past(alloc_id);
                } else {
                    self.state = PdState::ClusterIdMismatch;
                }
            }
        }
    }

    /// Resets all settings to their defaults: they were lost with PD's disks.
    fn forget_configuration(&mut self) {
        self.rules = RuleSet::new(vec![Rule::pd_default(DEFAULT_MAX_REPLICAS)]);
        self.replication = Replication::default();
        self.lost_stores = LostStores::default();
        self.config = ScheduleConfig::default();
        self.halt = Halt::Active;
        self.schedulers = Schedulers::default();
        self.merge_checker = MergeChecker::default();
    }

    /// Checks that a store can start against this PD, which may have another cluster's id. `empty`
    /// says that the store has no data: it would then bootstrap PD's new cluster, which is refused.
    ///
    /// # Errors
    /// The error with which tikv-server exits.
    pub(crate) fn check_identity(&self, store: StoreId, empty: bool) -> Result<(), StartError> {
        match self.cluster_id {
            CLUSTER_ID => Ok(()),
            _ if empty => Err(StartError::WouldBootstrap(store)),
            remote => Err(StartError::ClusterIdMismatch { local: CLUSTER_ID, remote }),
        }
    }

    /// Feeds the identity into the run's fingerprint, unless it is the cluster's own.
    pub(in crate::pd) fn digest_identity(&self, fold: &mut impl FnMut(u64)) {
        match self.storage.identity {
            Identity::Own => {}
            Identity::New => fold(1),
            Identity::Given { cluster_id, alloc_id } => fold(cluster_id ^ alloc_id),
        }
    }
}
