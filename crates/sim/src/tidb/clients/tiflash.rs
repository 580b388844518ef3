//! Queries that only TiFlash may answer, as under `tidb_isolation_read_engines = 'tiflash'`.

use crate::base::sorted::SortedMap;

use crate::base::ids::{StoreId, TableId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::base::store::Engine;
use crate::pd::Pd;
use crate::proto::request::SqlError;
use crate::runtime::context::Context;
use crate::tidb::Tidb;
use crate::tikv::raftstore::{PeerFsm, ProgressState, Store};

/// Runs a query over a whole table. It succeeds if the table's replica is AVAILABLE, PD gives a
/// timestamp, and a learner can serve each of its Regions.
pub(crate) fn query(
    table: TableId,
    tidb: &Tidb,
    pd: &Pd,
    stores: &SortedMap<StoreId, Store>,
    ctx: &Context,
) -> Result<(), SqlError> {
    let is_available = tidb.tables().any(|known| known.id == table && known.available);
    if !is_available {
        return Err(SqlError::NoAccessPath);
    }
    if !pd.gives_timestamps() {
        return Err(SqlError::PdServerTimeout);
    }

    let (start, end) = Key::row_range(table);
    let mut regions = pd.regions_in(&start, &end).peekable();
    let is_known = regions.peek().is_some();
    if is_known && regions.all(|info| is_served(&info.region, stores, ctx)) {
        Ok(())
    } else {
        Err(SqlError::TiflashServerTimeout)
    }
}

/// A learner's reaction to a read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LearnerRead {
    Served,
    /// The learner is gone or out of touch, so the read goes to another replica.
    PassedOn,
    /// The learner waits for its log to be applied until the query fails.
    TimedOut,
}

/// Whether the learners of the Region can serve a read. TiFlash asks the leader for a read index,
/// so there has to be a leader, and not a force leader, which serves no requests.
///
/// TiDB spreads a query over all replicas, and does not know how far each has applied. So one that
/// lags fails the query, even if another is up to date (tiflash#10316).
pub(crate) fn is_served(
    region: &Region,
    stores: &SortedMap<StoreId, Store>,
    ctx: &Context,
) -> bool {
    let leads = |peer: &&PeerFsm| peer.is_leader() && peer.force_leader().is_none();
    let peers = stores.values().filter_map(|store| store.peer(region.id));
    let Some(leader) = peers.filter(leads).max_by_key(|peer| peer.term()) else { return false };
    let learners = region.peers.iter().filter(|peer| peer.role == PeerRole::Learner);
    let reads: Vec<LearnerRead> =
        learners.map(|learner| read_from(*learner, leader, stores, ctx)).collect();
    reads.contains(&LearnerRead::Served) && !reads.contains(&LearnerRead::TimedOut)
}

/// TiFlash waits until it has applied up to the leader's read index. To serve a read, the learner
/// must be that far already, or be receiving and applying the log.
fn read_from(
    learner: Peer,
    leader: &PeerFsm,
    stores: &SortedMap<StoreId, Store>,
    ctx: &Context,
) -> LearnerRead {
    let id = learner.store;
    let machines = &ctx.machines;
    // The learner's store has to answer, and to hold that very peer with its data.
    let store = stores.get(&id).filter(|store| store.is_running() && !machines.is_stalled(id));
    let peer = store.and_then(|store| store.peer(leader.region_id()));
    let Some(peer) = peer.filter(|peer| peer.id() == learner.id && peer.is_initialized()) else {
        return LearnerRead::PassedOn;
    };

    if peer.applied_index() >= leader.commit_index() {
        return LearnerRead::Served;
    }
    // A learner on TiKV, which a placement rule can ask for, gets no queries that could time out.
    let is_tiflash = store.is_some_and(|store| store.meta().engine == Engine::TiFlash);
    if machines.is_apply_paused(id) {
        return if is_tiflash { LearnerRead::TimedOut } else { LearnerRead::PassedOn };
    }
    let is_replicating = leader
        .progress()
        .iter()
        .any(|progress| progress.peer == learner.id && progress.state == ProgressState::Replicate);
    if is_replicating { LearnerRead::Served } else { LearnerRead::PassedOn }
}
