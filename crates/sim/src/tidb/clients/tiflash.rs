//! Queries that only TiFlash may answer, as under `tidb_isolation_read_engines = 'tiflash'`.

use crate::base::sorted::SortedMap;

use crate::base::ids::{StoreId, TableId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::pd::Pd;
use crate::proto::request::SqlError;
use crate::tidb::Tidb;
use crate::tikv::raftstore::{PeerFsm, ProgressState, Store};
use crate::world::context::Context;

/// Whether TiFlash can answer a query over a whole table now. A learner serves if its process
/// answers, it has the region, and what is committed reaches it: TiFlash asks the leader for a read
/// index and waits until it has applied that far, which an up-to-date replica has in milliseconds.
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
    let (start, end) = (Key::record_prefix(table), Key::table_prefix(TableId(table.0 + 1)));
    let mut regions = pd.regions_in(&start, &end).peekable();
    let is_known = regions.peek().is_some();
    if is_known && regions.all(|info| is_served(&info.region, stores, ctx)) {
        Ok(())
    } else {
        Err(SqlError::TiflashServerTimeout)
    }
}

pub(crate) fn is_served(
    region: &Region,
    stores: &SortedMap<StoreId, Store>,
    ctx: &Context,
) -> bool {
    let leads = |peer: &&PeerFsm| peer.is_leader() && peer.force_leader().is_none();
    let peers = stores.values().filter_map(|store| store.peer(region.id));
    let Some(leader) = peers.filter(leads).max_by_key(|peer| peer.term()) else { return false };
    let learners = region.peers.iter().filter(|peer| peer.role == PeerRole::Learner);
    learners.into_iter().any(|learner| serves(*learner, leader, stores, ctx))
}

fn serves(
    learner: Peer,
    leader: &PeerFsm,
    stores: &SortedMap<StoreId, Store>,
    ctx: &Context,
) -> bool {
    let (id, machines) = (learner.store, &ctx.machines);
    let store = stores.get(&id).filter(|store| store.is_running() && !machines.is_stalled(id));
    let peer = store.and_then(|store| store.peer(leader.region_id()));
    let Some(peer) = peer.filter(|peer| peer.id() == learner.id && peer.is_initialized()) else {
        return false;
    };
    let is_fed = leader
        .progress()
        .iter()
        .any(|progress| progress.peer == learner.id && progress.state == ProgressState::Replicate);
    leader.commit_index() <= peer.applied_index() || (is_fed && !machines.is_applier_held(id))
}
