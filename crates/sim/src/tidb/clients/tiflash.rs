//! Queries that only TiFlash may answer, as under `tidb_isolation_read_engines = 'tiflash'`.

use crate::base::sorted::SortedMap;

use crate::base::ids::{StoreId, TableId};
use crate::base::region::{Key, Peer, PeerRole, Region};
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

    let start = Key::record_prefix(table);
    let end = Key::table_prefix(TableId(table.0 + 1));
    let mut regions = pd.regions_in(&start, &end).peekable();
    let is_known = regions.peek().is_some();
    if is_known && regions.all(|info| is_served(&info.region, stores, ctx)) {
        Ok(())
    } else {
        Err(SqlError::TiflashServerTimeout)
    }
}

/// Whether a learner of the Region can serve a read. TiFlash asks the leader for a read index, so
/// there has to be a leader, and not a force leader, which serves no requests.
pub(crate) fn is_served(
    region: &Region,
    stores: &SortedMap<StoreId, Store>,
    ctx: &Context,
) -> bool {
    let leads = |peer: &&PeerFsm| peer.is_leader() && peer.force_leader().is_none();
    let peers = stores.values().filter_map(|store| store.peer(region.id));
    let Some(leader) = peers.filter(leads).max_by_key(|peer| peer.term()) else { return false };
    let mut learners = region.peers.iter().filter(|peer| peer.role == PeerRole::Learner);
    learners.any(|learner| can_learner_serve(*learner, leader, stores, ctx))
}

/// Whether a learner can serve a read. TiFlash waits until it has applied up to the leader's read
/// index, so the learner must be that far already, or be receiving and applying the log.
fn can_learner_serve(
    learner: Peer,
    leader: &PeerFsm,
    stores: &SortedMap<StoreId, Store>,
    ctx: &Context,
) -> bool {
    let id = learner.store;
    let machines = &ctx.machines;
    // The learner's store has to answer, and to hold that very peer with its data.
    let store = stores.get(&id).filter(|store| store.is_running() && !machines.is_stalled(id));
    let peer = store.and_then(|store| store.peer(leader.region_id()));
    let Some(peer) = peer.filter(|peer| peer.id() == learner.id && peer.is_initialized()) else {
        return false;
    };

    let is_replicating = leader
        .progress()
        .iter()
        .any(|progress| progress.peer == learner.id && progress.state == ProgressState::Replicate);
    let is_up_to_date = peer.applied_index() >= leader.commit_index();
    is_up_to_date || (is_replicating && !machines.is_apply_paused(id))
}
